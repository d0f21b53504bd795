"""Translation of PyYAML errors into actionable, located messages."""

from __future__ import annotations

from kafkalint.core.errors import LimitExceeded, SyntaxProblem
from kafkalint.core.values import quotable
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.text import Text

_TAGS = ("{{", "{%", "{#", "<%", "<#", "</#")
_QUOTED = "while scanning a quoted scalar"


def problem(text: Text, content: str, error: Exception) -> SyntaxProblem:
    """Convert a PyYAML error to a SyntaxProblem with a suggested fix."""
    mark = getattr(error, "problem_mark", None) or getattr(error, "context_mark", None)
    context_mark = getattr(error, "context_mark", None)
    what = getattr(error, "problem", None) or ""
    context = getattr(error, "context", None) or ""
    if mark is None:
        return _unprintable(text, content, error)
    message, remedy = f"{what} {context}".strip(), ""
    if context == _QUOTED and context_mark is not None and "unexpected" in what:
        mark = context_mark
        message, remedy = "missing closing quote", "Add the closing quote."
    elif content[mark.index : mark.index + 1] == "\t":
        message, remedy = "this line is indented with a tab", "Indent with spaces."
    elif context_mark is not None and "while parsing a flow" in context and "or" in what:
        message = f"unclosed bracket, or missing comma in line {mark.line + 1}"
        mark = context_mark
        remedy = "Close the bracket, or add the comma."
    elif "expected node content" in what:
        message, remedy = "missing value", "Write the value, and close its brackets."
    elif "mapping values are not allowed" in what:
        message = "unexpected colon (a second ': ' in the line, or a key after plain text)"
        remedy = "Quote the value, or fix the indentation."
    elif "could not find expected ':'" in what:
        mark = context_mark or mark
        message, remedy = "expected 'key: value' here", ""
    elif "cannot start any token" in what:
        character = content[mark.index : mark.index + 1]
        message, remedy = f"a value cannot start with {character!r}", "Quote the value."
    tag = placeholder(_line(content, mark.index))
    if tag is not None and tag.startswith(_TAGS):
        message = quotable(f"a template: {tag}", "a template")
        remedy = "Render the template and check the output."
    return _at(text, mark.line + 1, mark.column + 1, f"not valid YAML: {message}", remedy)


def _line(content: str, index: int) -> str:
    """Return the line that contains an offset, truncated to 1,000 characters."""
    start = content.rfind("\n", 0, index) + 1
    end = content.find("\n", index)
    return content[start : end if end >= 0 else len(content)][:1000]


def _unprintable(text: Text, content: str, error: Exception) -> SyntaxProblem:
    """Build the error for a forbidden character, for which PyYAML gives no mark."""
    character = getattr(error, "character", None)
    if isinstance(error, UnicodeEncodeError):
        character = ord(error.object[error.start])
    if not isinstance(character, int):
        return _at(text, 1, 1, f"not valid YAML: {str(error).splitlines()[0]}", "")
    index = max(content.find(chr(character)), 0)
    line = content.count("\n", 0, index) + 1
    column = index - (content.rfind("\n", 0, index) + 1) + 1
    message = f"not valid YAML: character U+{character:04X} is not allowed"
    return _at(text, line, column, message, "Remove it, or save the file as UTF-8.")


def hidden_line(text: Text, content: str, index: int) -> LimitExceeded:
    """Build the error for a line break that Kubernetes and Compose obey but editors hide."""
    line, column = content.count("\n", 0, index) + 1, index - content.rfind("\n", 0, index)
    message = "an invisible line break, after which other tools read more than is seen"
    place = text.span(line, column, line, column)
    remedy = "Remove it, or write a real line break."
    return LimitExceeded(
        message, path=text.path, line=place.line, column=place.column, remedy=remedy
    )


def _at(text: Text, line: int, column: int, message: str, remedy: str) -> SyntaxProblem:
    span = text.span(line, column, line, column)
    return SyntaxProblem(message, path=text.path, line=span.line, column=span.column, remedy=remedy)
