"""The facts and subjects that rules can name, from all packages that define them."""

import importlib
import pkgutil
from collections.abc import Callable, Iterable
from functools import cache
from typing import Any

from kafkalint import advice, checks
from kafkalint.model import Cluster, Entity, facts
from kafkalint.model.facts import FACTS, SUBJECTS


@cache
def load() -> None:
    """Import every module that may register a fact or a subject."""
    for package in (facts, checks, advice):
        for module in pkgutil.walk_packages(package.__path__, f"{package.__name__}."):
            importlib.import_module(module.name)


def find(owner: type, name: str) -> Callable[[Any], Any] | None:
    """Return the fact `name` of the class `owner` or its bases, or None."""
    load()
    for base in owner.__mro__:
        known = FACTS.get(base.__name__)
        if known is not None and name in known:
            return known[name]
    return None


def is_kind(kind: str) -> bool:
    """Return whether rules can be for subjects of this kind."""
    load()
    return kind in SUBJECTS


def subjects(kind: str, cluster: Cluster) -> Iterable[Entity]:
    """Return the cluster's subjects of a kind, which must satisfy `is_kind`.

    They are listed once, so that they keep their identity and their facts.
    """
    load()
    key = f"subjects of {kind}"
    if key not in cluster.memo:
        cluster.memo[key] = tuple(SUBJECTS[kind](cluster))
    listed: tuple[Entity, ...] = cluster.memo[key]
    return listed
