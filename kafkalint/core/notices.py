"""Notices: the information in a report that is not a finding."""

from collections.abc import Callable
from typing import Literal, NamedTuple, Self

from kafkalint.core.phrases import Reason
from kafkalint.core.visible import visible

NO_CLUSTER = "creates no cluster"
"""Marks the notice for a cluster that a count, a condition or a kustomization leaves out."""
MISSING_PATH = "of cluster '{}' does not exist"
"""Ends the notice for a path in the entry of a declared cluster that does not exist."""

NoticeKind = Literal[
    "unreadable",  # an input could not be read, so the audit is incomplete
    "permission",  # a request was denied, so the audit is incomplete
    "skipped",  # an input is excluded on purpose
    "unresolved",  # a value or reference could not be resolved
    "compared",  # the result of a comparison
    "suppression",  # a suppression has no effect
    "base",  # the base revision is missing
    "bug",  # a crash
    "hint",  # what to do if no cluster was found
]
"""What a notice is about."""


class Notice(NamedTuple):
    """A remark about the audit itself."""

    kind: NoticeKind
    path: str
    line: int
    text: Reason | str

    @property
    def message(self) -> str:
        """The text in English."""
        return str(self.text)

    def sanitized(self, sanitize: Callable[[str], str]) -> Self:
        """Return the notice with its text redacted or escaped, like `Reason.sanitized`."""
        message = sanitize(self.message)
        return self if message == self.message else self._replace(text=message)

    def sort_key(self) -> tuple[str, str, int, str]:
        """Return its position in a report."""
        return (self.kind, self.path, self.line, self.message)


def hint(message: Reason | str, path: str = "") -> Notice:
    """Return a notice with a next step for an audit that found no cluster."""
    return Notice("hint", visible(path), 0, message)
