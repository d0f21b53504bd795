"""Placeholders for the output of a block whose condition is unknown."""

from collections.abc import Sequence

from kafkalint.core.regex import regex
from kafkalint.syntax.source_map import without_marks

_YAML_ENTRY = regex(r"- |[\w./\"'-]+:(?: |\Z)|\$\{unresolved\.")


def stand_in(branches: Sequence[str], line_start: str, placeholder: str) -> str | None:
    """Return text that stands for the output of any branch.

    Args:
        branches: The output of each branch.
        line_start: The output that precedes the block on its first line.
        placeholder: The text for an unknown value, or for unknown entries on a line of its own.

    Returns:
        None unless the branches are part of one line, or entries of one YAML map or list.
    """
    outputs = [without_marks(branch) for branch in branches]
    filled = [output for output in outputs if output.strip()]
    if not filled:
        return max(outputs, default="")
    if not any("\n" in output for output in filled):
        return placeholder
    margins = {_margins(output, line_start) for output in filled}
    if len(margins) > 1 or (margin := margins.pop()) is None:
        return None
    before, after = margin
    return f"{before}{placeholder}{after}"


def _margins(output: str, line_start: str) -> tuple[str, str] | None:
    """Return the whitespace around sibling YAML entries, or None for any other output."""
    before = output.removesuffix(output.lstrip())
    after = output.removeprefix(output.rstrip())
    indent = f"{line_start}{before}".rpartition("\n")[2]
    if indent.strip():
        return None
    lines = f"{indent}{output.strip()}".split("\n")
    content = [line for line in lines if line.strip()[:1] not in ("", "#")]
    if not content or not _YAML_ENTRY.match(content[0], len(indent)):
        return None
    is_nested = all(line.startswith(indent) for line in content)
    is_complete = not content[-1].endswith(":")
    return (before, after) if is_nested and is_complete else None
