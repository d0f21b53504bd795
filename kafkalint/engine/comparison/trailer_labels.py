"""Short labels for commit trailers. A label is the text between the key and the reason."""

import json
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from hashlib import sha256

_MAX_LENGTH = 64
_MAX_SEPARATE_TRAILERS = 3
_CHECKSUM_LENGTH = 6


@dataclass(frozen=True, order=True)
class Target:
    """A result that fails a check, and that a trailer can accept.

    Attributes:
        kind: The first word of its label: an effect or "incomplete".
        problem: Its rule and code. Only results of one problem share a trailer.
        scope: The names of its clusters; empty if the subject needs none.
    """

    kind: str
    problem: str
    subject: str
    cluster_ids: tuple[str, ...]
    scope: tuple[str, ...] = ()

    @property
    def label(self) -> str:
        """The label that spells out its subject and cluster."""
        label = f"{self.kind} {self.subject}"
        return f"{label} in {self.scope[0]}" if self.scope else label

    @property
    def has_short_label(self) -> bool:
        """Whether `label` is short enough to type and covers all its clusters."""
        return len(self.scope) <= 1 and len(self.label) <= _MAX_LENGTH


def offered_labels(targets: Iterable[Target]) -> dict[Target, str]:
    """Return the label to offer for each target.

    If the labels of one problem would be too many or too long, its targets share one that ends in
    a checksum of their subjects and clusters. Unlike a wildcard, it stops matching when a later
    commit adds a subject or a cluster.
    """
    labels: dict[Target, str] = {}
    for group in _by_problem(targets):
        are_short = all(target.has_short_label for target in group)
        if are_short and len(group) <= _MAX_SEPARATE_TRAILERS:
            labels.update({target: target.label for target in group})
        else:
            labels.update(dict.fromkeys(group, _checksum_label(group)))
    return labels


def _by_problem(targets: Iterable[Target]) -> Iterable[list[Target]]:
    groups: dict[str, list[Target]] = {}
    for target in sorted(set(targets)):
        groups.setdefault(target.problem, []).append(target)
    return groups.values()


def _checksum_label(group: Sequence[Target]) -> str:
    identity = json.dumps([(item.problem, item.subject, item.cluster_ids) for item in group])
    checksum = sha256(identity.encode()).hexdigest()[:_CHECKSUM_LENGTH]
    kind = group[0].kind
    for description in _descriptions(group):
        label = f"{kind} {description} ({checksum})"
        if len(label) <= _MAX_LENGTH:
            return label
    return f"{kind} ({checksum})"


def _descriptions(group: Sequence[Target]) -> list[str]:
    """Return descriptions of the targets for readers of the commit, the most informative first."""
    subjects = sorted({target.subject for target in group})
    subject = min(subjects, key=len)
    if len(subjects) > 1:
        subject += f" and {len(subjects) - 1} more"
    names = sorted({name for target in group for name in target.scope})
    if not names:
        return [subject]
    scope = f"in {names[0]}" if len(names) == 1 else f"in {len(names)} clusters"
    return [f"{subject} {scope}", subject, scope]
