"""Following the advice that a pull request's comment gives for its configuration."""

from __future__ import annotations

import re
import textwrap
from pathlib import Path

REASON = "agreed with the team"

_STEP = re.compile(r"to `(suppress|exclude)` in (\S+?)(?:, with your reason)?:\n\n((?:    .*\n)+)")


def offered(comment: str) -> list[str]:
    """Return the entries of `suppress` that a comment offers."""
    return re.findall(r"- \{rule: .*\}", comment)


def paste(comment: str, directory: Path = Path()) -> None:
    """Add the offered lines to the file that the comment names, below their key if it has that."""
    for key, path, block in _STEP.findall(comment):
        file = directory / path
        text = file.read_text(encoding="utf-8") if file.exists() else ""
        lines = textwrap.dedent(block).replace("REASON", REASON)
        if lines.startswith(f"{key}:"):
            text += lines
        else:
            text = text.replace(f"{key}:\n", f"{key}:\n{textwrap.indent(lines, '  ')}")
        file.write_text(text, encoding="utf-8")
