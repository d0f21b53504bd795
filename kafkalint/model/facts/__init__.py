"""Derived facts: what follows from the model, each a typed function with a name.

A fact is a function of one entity, marked with `@fact`; rules read it as a field:
`broker_count(cluster)` is `cluster.broker_count`. It is worked out once for each entity.
A subject is a function from a cluster to the entities of one kind, marked with `@subject`;
rules name that kind in `for:`. Both are found by being in a module of this package.
"""

from __future__ import annotations

import importlib
from collections.abc import Callable, Iterable
from functools import cache
from typing import Any, TypeVar

from kafkalint.core import submodules
from kafkalint.core.values import Undecided
from kafkalint.model import Cluster, Entity

F = TypeVar("F", bound=Callable[[Any], Any])

_NOTHING = object()

FACTS: dict[str, dict[str, Callable[[Any], Any]]] = {}
"""Class name ("Cluster") to fact name to the function."""

SUBJECTS: dict[str, Callable[[Cluster], Iterable[Entity]]] = {}
"""Subject kind ("listener") to the function that lists them."""

_WRITTEN = {
    "acl": ("Acl", "acls", "ACLs in the files, or of the running cluster."),
    "alert": ("Alert", "alerts", "Every alarm and alerting rule that watches the cluster."),
    "connector": ("Connector", "managed.connectors", "MSK Connect connectors of the cluster."),
    "credential": ("Credential", "managed.credentials", "Credentials for a managed cluster."),
    "endpoint": ("Endpoint", "running.endpoints", "Advertised listeners, as test connections see."),
    "grant": ("Grant", "managed.grants", "IAM statements and role bindings of a managed cluster."),
    "group": ("ConsumerGroup", "consumer_groups", "Every consumer group of a running cluster."),
    "ingress": ("Ingress", "ingress", "Inbound security group rules of its machines in a cloud."),
    "node": ("Node", "nodes", "Every broker, controller and server of ZooKeeper."),
    "open-port": ("OpenPort", "running.ports", "Tested administrative ports of a running cluster."),
    "related-service": ("RelatedService", "related_services", "Services next to the Kafka nodes."),
    "resource": ("DeclaredResource", "resources", "Kubernetes resources and Helm releases."),
}
"""Subjects that are a field of the cluster: their class, the field and what they are."""


def fact(function: F) -> F:
    """Make `function` a fact of the class that its only parameter is annotated with.

    Its return annotation is its type in rules: `Value[int]`, `Value[tuple[str, ...]]`,
    an entity, an optional entity or a tuple of entities. A value may raise Undecided, nothing else.
    """
    owner = str(next(iter(function.__annotations__.values())))
    name = function.__name__
    FACTS.setdefault(owner, {})[name] = remembered = _remembered(function, name)
    return remembered


def once(function: F) -> F:
    """Work out once for each entity what `function` says of it; rules do not see it."""
    return _remembered(function, f"{function.__module__}.{function.__name__}")


def _remembered(function: F, key: str) -> F:
    def remembered(entity: Any) -> Any:
        memo = entity.memo
        value = memo.get(key, _NOTHING)
        if value is _NOTHING:
            try:
                value = function(entity)
            except Undecided as undecided:
                value = undecided.value
            memo[key] = value
        return value

    remembered.__name__ = function.__name__
    remembered.__doc__ = function.__doc__
    remembered.__annotations__ = function.__annotations__
    remembered.__wrapped__ = function  # type: ignore[attr-defined]
    return remembered  # type: ignore[return-value]


def subject(kind: str) -> Callable[[F], F]:
    """Make a function the lister of the subjects called `kind`."""

    def register(function: F) -> F:
        SUBJECTS[kind] = function
        return function

    return register


def _written(owner: str, field: str, meaning: str) -> Callable[[Cluster], Iterable[Entity]]:
    def listed(cluster: Cluster) -> Iterable[Entity]:
        part: Any = cluster
        for name in field.split("."):
            part = getattr(part, name, ())
        return part  # type: ignore[no-any-return]

    listed.__doc__, listed.__annotations__["return"] = meaning, f"tuple[{owner}, ...]"
    return listed


SUBJECTS.update({kind: _written(*described) for kind, described in _WRITTEN.items()})


@cache
def load() -> None:
    """Import every module below this package, so that all facts and subjects are known."""
    for package in submodules.names(__path__):
        for name in submodules.names([f"{folder}/{package}" for folder in __path__]):
            importlib.import_module(f"{__name__}.{package}.{name}")


def find(owner: type, name: str) -> Callable[[Any], Any] | None:
    """The fact `name` of things of the class `owner`; None where there is none."""
    load()
    for base in owner.__mro__:
        known = FACTS.get(base.__name__)
        if known is not None and name in known:
            return known[name]
    return None


def is_kind(kind: str) -> bool:
    """Whether rules can be for subjects of this kind."""
    load()
    return kind in SUBJECTS


def subjects(kind: str, cluster: Cluster) -> Iterable[Entity]:
    """What there is of a kind in `cluster`, one for which `is_kind` holds."""
    load()
    return SUBJECTS[kind](cluster)
