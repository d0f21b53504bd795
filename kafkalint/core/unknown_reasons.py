"""Common reasons for an unknown value, with the inputs that would make it known."""

from collections.abc import Iterable

from kafkalint.core.missing_inputs import InputKind, MissingInput
from kafkalint.core.phrases import Reason, joined, phrase, verbatim


def lacking(text: Reason, kind: InputKind, name: str) -> Reason:
    """Return a reason that lacks one input."""
    return text.with_inputs([MissingInput(kind, name)])


def missing_file(name: str) -> Reason:
    """Return the reason that a file or a resource is not among the checked files."""
    return lacking(phrase("unknown.file-missing", subject=name), InputKind.FILE, name)


def invalid_value(text: Reason, key: str) -> Reason:
    """Return a reason that only a correction of the setting `key` removes."""
    return lacking(text, InputKind.VALID_VALUE, key)


def unrendered(text: Reason, variables: Iterable[MissingInput] = ()) -> Reason:
    """Return a reason that rendering a template removes, as does supplying its `variables`."""
    return text.with_inputs([*variables, MissingInput(InputKind.RENDERED_FILE, "")])


def not_set_here(key: str, cause: Reason) -> Reason:
    """Return the reason that an unread input may set `key`, with the inputs of the cause."""
    return phrase("unknown.not-set-here", key=key, reason=cause).with_inputs(cause.inputs)


def because(text: Reason, cause: Reason) -> Reason:
    """Return "text: cause" with the inputs of the cause, which formatting would lose."""
    return joined(": ", (text, cause)).with_inputs(cause.inputs)


def is_about(reason: Reason, name: str) -> bool:
    """Return whether a reason is `because(name, ...)`, where `name` is the key of a setting."""
    return reason.parts[0] == verbatim(name)
