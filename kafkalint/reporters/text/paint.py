"""Styling and wrapping of terminal text, on top of rich."""

import io
import re
from collections.abc import Callable, Iterable, Iterator, Sequence

from rich.cells import cell_len as columns
from rich.color import ColorSystem
from rich.console import Console, RenderableType
from rich.segment import Segment
from rich.text import Text
from rich.theme import Theme

from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.reporters import Style
from kafkalint.reporters.prose import parts

__all__ = ["MAX_PROSE", "Paint", "columns", "fitted", "padded"]

THEME = Theme(
    {
        "critical": "bold magenta",
        "high": "red",
        "medium": "yellow",
        "low": "cyan",
        "good": "green",
        "gutter": "blue",
        "code": "cyan",
        "met": "green",
        "not-met": "red",
        "unknown": "dim",
        "ready": "bold green",
        "not-ready": "bold red",
        "unconfirmed": "bold yellow",
    }
)
MAX_PROSE = 100
"""The most columns that prose fills, however wide the terminal is."""

_UNBREAKABLE = "\ue001"  # one column wide; `visible` escapes it in all input
_CODE_SPAN = regex(r"`[^`]+`")
_SPACE = regex(r"\s")
_BEFORE_PROMPT = regex(
    r"(?<!\s)\s+(?=[^\x00-\x7f\w\s]{0,9}"  # such as marks that take no room
    r"(?:[$#%>\u2190-\u21ff\u2794-\u27ff]|(?:why|fix|next|이유|조치|다음):?\s))"
    r"|(?<=\s[$#%>])\s+",
    re.IGNORECASE,
)
"""Spaces at which a line break would let text from a file look like a command or advice."""


def fitted(text: str, width: int) -> str:
    """Return `text` in at most `width` columns, with an ellipsis where it was shortened."""
    line = Text(text)
    line.truncate(width, overflow="ellipsis")
    return line.plain


def padded(text: str, width: int) -> str:
    """Return `text` with the spaces that fill `width` columns."""
    return text + " " * (width - columns(text))


class Paint:
    """Renders text as lines for one output stream, with or without colour.

    Args:
        style: The width, and whether to use colour.
        hide: Removes secrets. It runs before wrapping, which could split a secret.
    """

    def __init__(self, style: Style, hide: Callable[[str], str] = str) -> None:
        self._hide = hide
        self.color = style.color
        self.width = max(40, style.width)
        self.page = min(self.width, MAX_PROSE)
        self._console = Console(file=io.StringIO(), width=self.width, theme=THEME, markup=False)

    def __call__(self, text: str, style: str) -> str:
        """Return `text` in a style of rich or of `THEME`."""
        return self._line([Segment(text, self._console.get_style(style))])

    def text(self, text: str, style: str = "") -> Text:
        """Return untrusted `text` as one paragraph without secrets and control characters.

        What stands between backticks is never wrapped, so that it can be copied. Unless the whole
        text has a style, it is in colour.
        """
        safe = _SPACE.sub(" ", visible(self._hide(text), keep="\n\t"))
        safe = _CODE_SPAN.sub(lambda span: span[0].replace(" ", _UNBREAKABLE), safe)
        result = Text.assemble((_BEFORE_PROMPT.sub(_UNBREAKABLE, safe), style))
        if not style:
            for span in _CODE_SPAN.finditer(result.plain):
                result.stylize("code", *span.span())
        return result

    def unbroken(self, text: str, style: str = "") -> Text:
        """Return untrusted `text` so that no line ends at one of its spaces."""
        return Text.assemble((self.text(text).plain.replace(" ", _UNBREAKABLE), style))

    def with_settings(self, text: str) -> Text:
        """Return untrusted `text` so that no line ends within a `key: value`."""
        return Text.assemble(self.text(text).plain.replace(": ", f":{_UNBREAKABLE}"))

    def note(self, text: str) -> Text:
        """Return a dim remark in parentheses that stays on one line; nothing if `text` is empty."""
        return Text(" ") + self.unbroken(f"({text})", "dim") if text else Text()

    def wrap(self, text: str | Text, indent: int, hanging: int | None = None) -> list[str]:
        """Return `text` as lines, indented by `indent` and from the second on by `hanging`.

        A word that is longer than a line stays whole, so that paths and URLs can be copied.
        """
        body = self.text(text) if isinstance(text, str) else text
        if not body.plain.strip():
            return []
        hanging = indent if hanging is None else hanging
        first = self._wrapped(body, self.page - indent)[0]
        rest = body[len(body) - len(body.plain[len(first) :].lstrip()) :]
        others = self._wrapped(rest, self.page - hanging) if rest.plain else []
        return [self._indented(first, indent), *(self._indented(line, hanging) for line in others)]

    def _indented(self, line: Text, indent: int) -> str:
        return " " * indent + self._line(line.render(self._console))

    def _wrapped(self, text: Text, width: int) -> list[Text]:
        text.overflow = "ignore"
        lines = list(text.wrap(self._console, max(width, 10)))
        for line in lines:
            line.rstrip()
        return lines

    def render(self, renderable: RenderableType, indent: int = 0) -> list[str]:
        """Return the lines of a table or another renderable of rich."""
        options = self._console.options.update_width(self.width - indent)
        lines = self._console.render_lines(renderable, options, pad=False)
        return [(" " * indent + self._line(line)).rstrip() for line in lines]

    def _line(self, segments: Iterable[Segment]) -> str:
        return "".join(map(self._painted, segments)).replace(_UNBREAKABLE, " ")

    def _painted(self, segment: Segment) -> str:
        if self.color and segment.style:
            return segment.style.render(segment.text, color_system=ColorSystem.STANDARD)
        return segment.text

    def prose(self, text: str, indent: int) -> list[str]:
        """Return `text` wrapped after `indent` spaces, with its configuration lines as written."""
        lines: list[str] = []
        for is_code, group in parts(text):
            if is_code:
                lines += [f"{' ' * (indent + 2)}{visible(line)}".rstrip() for line in group]
            else:
                lines += self.wrap(group[0], indent)
        return lines

    def titled(self, title: str, body: Sequence[str]) -> Iterator[str]:
        """Yield a blank line, a heading and `body`; nothing if `body` is empty."""
        if body:
            yield ""
            yield from self.wrap(self.text(title, "bold"), 0)
            yield from body

    def rule(self) -> str:
        """Return a line across the page."""
        return self("─" * self.page, "dim")
