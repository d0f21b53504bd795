"""The text of a script with the locations of its parts."""

from collections.abc import Callable
from dataclasses import dataclass

from kafkalint.core.values import Origin
from kafkalint.syntax.text import Lines, Text


@dataclass(frozen=True)
class ScriptSource:
    """A shell script.

    Attributes:
        content: Its text, in which unknown parts are placeholders.
        locate: Returns the location of the text between two offsets.
    """

    content: str
    locate: Callable[[int, int], Origin]

    @classmethod
    def of_text(cls, text: Text) -> ScriptSource:
        """Return the script that is a file or a part of one."""
        return cls(text.content, Lines(text).origin)

    @classmethod
    def at(cls, content: str, origin: Origin) -> ScriptSource:
        """Return a script whose parts all have one location."""
        return cls(content, lambda _start, _end: origin)
