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

A `ReasonError` never reaches the command. If it or any other exception does, that is a bug in
kafkalint, which exits with 70.
"""

import difflib
from collections.abc import Iterable, Sequence
from typing import Self

from kafkalint.core.exit_status import ExitStatus
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.visible import visible, visible_name


class KafkalintError(Exception):
    """A problem that the user can fix; `remedy` says how."""

    exit_status = ExitStatus.USAGE

    def __init__(
        self,
        message: str,
        *,
        path: str = "",
        line: int = 0,
        column: int = 0,
        remedy: str = "",
    ) -> None:
        super().__init__(message)
        self.message = message
        self.path = path
        self.line = line
        self.column = column
        self.remedy = remedy

    def __str__(self) -> str:
        location = ":".join(str(part) for part in (self.path, self.line, self.column) if part)
        text = f"{visible_name(location)}: {self.message}" if location else self.message
        return visible(f"{text}\n  {self.remedy}" if self.remedy else text, keep="\n\t")


class ReasonError(Exception):
    """A failure within an evaluation, which its caller turns into an unknown value or a notice."""

    def __init__(self, reason: Reason) -> None:
        super().__init__(reason)
        self.reason = reason


def reason_of(error: ReasonError | RecursionError) -> Reason:
    """Return the reason of a failed evaluation, which may also have exhausted Python's stack."""
    if isinstance(error, RecursionError):
        return phrase("limit.expression-depth")
    return error.reason


def did_you_mean(name: str, known: Iterable[str]) -> str:
    """Return "did you mean 'x'?" for the closest of the `known` names, or "" if none is close."""
    names = sorted(known)
    close = difflib.get_close_matches(name, names, n=1)
    close += [candidate for candidate in names if name and candidate.startswith(name)]
    return f"did you mean '{close[0]}'?" if close else ""


class UsageError(KafkalintError):
    """The command, a client.properties or a rule is wrong."""

    @classmethod
    def caused_by(cls, problem: KafkalintError, path: str) -> Self:
        """Return the error for a problem in a file without which the command cannot go on."""
        return cls(
            problem.message,
            path=path,
            line=problem.line,
            column=problem.column,
            remedy=problem.remedy,
        )


class FileError(UsageError):
    """A rule or configuration file is invalid; the message shows the location."""


class EncodingError(FileError):
    """One of kafkalint's own files has a value in a legacy encoding, which is never guessed."""

    def __init__(self, path: str, line: int, column: int = 0) -> None:
        super().__init__(
            "this text is not Unicode",
            path=path,
            line=line,
            column=column,
            remedy="Save the file as UTF-8.",
        )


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
    """An input could not be read; the audit goes on without it and is incomplete.

    Attributes:
        reason: The message as data, for the notice that reports it in the user's language.
        is_in_template: Whether the cause is a tag that another tool replaces before the parse.
    """

    exit_status = ExitStatus.INCOMPLETE
    is_in_template = False

    def __init__(
        self, reason: Reason, *, path: str = "", line: int = 0, column: int = 0, remedy: str = ""
    ) -> None:
        super().__init__(str(reason), path=path, line=line, column=column, remedy=remedy)
        self.reason = reason


class UnreadableError(InputError):
    """The file cannot be opened or is not text."""


class UnavailableError(UnreadableError):
    """Git cannot supply something that a commit contains, so it must not count as absent."""


class SyntaxProblem(InputError):
    """The text is not valid in the syntax that its name promises."""


class LimitExceeded(InputError):
    """The input exceeds a limit on depth, size or steps, although other tools may accept it."""
