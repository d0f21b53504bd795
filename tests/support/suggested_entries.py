"""Apply the `suppress` and `exclude` entries that a pull request comment suggests."""

import re
import textwrap
from pathlib import Path

REASON = "agreed with the team"

_STEP = re.compile(r"to `(suppress|exclude)` in (\S+?)(?:, with your reason)?:\n\n((?:    .*\n)+)")


def suggested_suppressions(comment: str) -> list[str]:
    """Return the `suppress` entries that kafkalint's pull request comment suggests."""
    return re.findall(r"- \{rule: .*\}", comment)


def apply_suggestions(comment: str, directory: Path = Path()) -> None:
    """Add the suggested entries to the configuration file that the comment refers to."""
    for key, path, block in _STEP.findall(comment):
        file = directory / path
        text = file.read_text(encoding="utf-8") if file.exists() else ""
        lines = textwrap.dedent(block).replace("REASON", REASON)
        if lines.startswith(f"{key}:"):
            text += lines
        else:
            text = text.replace(f"{key}:\n", f"{key}:\n{textwrap.indent(lines, '  ')}")
        file.write_text(text, encoding="utf-8")
