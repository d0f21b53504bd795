"""What can go wrong, and the exit status that says so.

    KafkalintError
    ├── UsageError            2   arguments, a client.properties
    │   └── FileError             a rule or .kafkalint.yaml, shown with line, column and caret
    └── InputError            3   an input that looks like Kafka and cannot be read
        ├── UnreadableError       permissions, encoding, not text
        ├── SyntaxProblem         text that is not what its name says
        └── LimitExceeded         deeper, larger or more devious than anything honest

TimeExceeded ends a part of the work that takes too long. Anything else is a bug in kafkalint,
says that it is one, and exits with 70.
"""

from __future__ import annotations

from collections.abc import Iterable

from kafkalint.core.visible import visible, visible_name


class KafkalintError(Exception):
    """A problem that the user can fix; `remedy` says how."""

    exit_status = 2

    def __init__(
        self, message: str, *, path: str = "", line: int = 0, column: int = 0, remedy: str = ""
    ) -> None:
        super().__init__(message)
        self.message = message
        self.path = path
        self.line = line
        self.column = column
        self.remedy = remedy

    def __str__(self) -> str:
        place = ":".join(str(part) for part in (self.path, self.line, self.column) if part)
        text = f"{visible_name(place)}: {self.message}" if place else self.message
        return visible(f"{text}\n  {self.remedy}" if self.remedy else text, keep="\n\t")


def did_you_mean(name: str, known: Iterable[str]) -> str:
    """ "did you mean 'x'?", or "" where nothing that is `known` is close."""
    import difflib

    names = sorted(known)
    close = difflib.get_close_matches(name, names, n=1)
    close += [each for each in names if name and each.startswith(name)]
    return f"did you mean '{close[0]}'?" if close else ""


class UsageError(KafkalintError):
    """The command, a client.properties or a rule is wrong."""


class FileError(UsageError):
    """A file written for kafkalint is wrong; the message shows the place in it."""


class InputError(KafkalintError):
    """An input could not be read; the audit goes on without it and is incomplete."""

    exit_status = 3


class UnreadableError(InputError):
    """The file cannot be opened or is not text."""


class SyntaxProblem(InputError):
    """The text is not valid in the syntax that its name promises."""


class LimitExceeded(InputError):
    """The input is deeper, larger or more devious than anything honest, but other tools read it."""


class TimeExceeded(BaseException):
    """A part of the work takes too much processor time; no `except Exception` may go on with it."""
