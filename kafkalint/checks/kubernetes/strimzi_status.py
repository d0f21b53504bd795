"""Checks of the status that Strimzi's operators write."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.model import DeclaredResource
from kafkalint.model.kubernetes.strimzi import NotReadyStatus


@check
def not_ready(resource: DeclaredResource) -> Problems:
    """Yield the operator's reason why a resource is not ready."""
    if isinstance(resource, NotReadyStatus):
        reason, message = (resource.condition.get(key) for key in ("reason", "message"))
        detail = ": ".join(filter(None, (reason.word, " ".join(message.word.split()))))
        yield Problem("not-ready", (reason.place,), detail=detail.rstrip(".") or "NotReady")
