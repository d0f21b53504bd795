"""The error hierarchy and its exit statuses.

    KafkalintError
    ├── UsageError            2   arguments, a client.properties
    │   └── FileError             a rule or .kafkalint.yaml, shown with line, column and caret
    │       └── FileErrors        several of those, from one run
    └── InputError            3   an input that looks like Kafka and cannot be read
        ├── UnreadableError       permissions, encoding, not text
        │   └── UnavailableError  Git lacks an object or does not answer
        ├── SyntaxProblem         invalid syntax
        └── LimitExceeded         too deep, too large or too expensive

Any other exception is a bug in kafkalint and exits with 70.
"""

from __future__ import annotations

import difflib
from collections.abc import Iterable, Sequence

from kafkalint.core.phrases import Reason
from kafkalint.core.visible import visible, visible_name


class KafkalintError(Exception):
    """A problem that the user can fix; `remedy` says how.

    A notice about it takes `text`, which keeps a reason as data. `message` is that text in English.
    """

    exit_status = 2

    def __init__(
        self,
        message: Reason | str,
        *,
        path: str = "",
        line: int = 0,
        column: int = 0,
        remedy: str = "",
    ) -> None:
        super().__init__(message)
        self.text = message
        self.message = str(message)
        self.path = path
        self.line = line
        self.column = column
        self.remedy = remedy

    def __str__(self) -> str:
        location = ":".join(str(part) for part in (self.path, self.line, self.column) if part)
        text = f"{visible_name(location)}: {self.message}" if location else self.message
        return visible(f"{text}\n  {self.remedy}" if self.remedy else text, keep="\n\t")


def did_you_mean(name: str, known: Iterable[str]) -> str:
    """Return "did you mean 'x'?" for the closest of the `known` names, or "" if none is close."""
    names = sorted(known)
    close = difflib.get_close_matches(name, names, n=1)
    close += [candidate for candidate in names if name and candidate.startswith(name)]
    return f"did you mean '{close[0]}'?" if close else ""


class UsageError(KafkalintError):
    """The command, a client.properties or a rule is wrong."""


class FileError(UsageError):
    """A rule or configuration file is invalid; the message shows the location."""


class FileErrors(FileError):
    """Several errors that are reported together.

    Attributes:
        errors: The single errors, each with its own location.
    """

    def __init__(self, errors: Sequence[FileError]) -> None:
        super().__init__(f"found {len(errors)} errors")
        self.errors = errors

    def __str__(self) -> str:
        return "\n\n".join([self.message, *map(str, self.errors)])


def raise_all(errors: Iterable[FileError]) -> None:
    """Raise the distinct errors in the order of their files and lines, if there are any.

    Raises:
        FileError: If there is one.
        FileErrors: If there are several.
    """
    by_text = {str(error): error for error in errors}
    distinct = sorted(by_text.values(), key=lambda error: (error.path, error.line, error.column))
    if len(distinct) == 1:
        raise distinct[0]
    if distinct:
        raise FileErrors(distinct)


class InputError(KafkalintError):
    """An input could not be read; the audit goes on without it and is incomplete."""

    exit_status = 3


class UnreadableError(InputError):
    """The file cannot be opened or is not text."""


class UnavailableError(UnreadableError):
    """Git cannot supply something that a commit contains, so it must not count as absent."""


class SyntaxProblem(InputError):
    """The text is not valid in the syntax that its name promises."""


class LimitExceeded(InputError):
    """The input exceeds a limit on depth, size or steps, although other tools may accept it."""
