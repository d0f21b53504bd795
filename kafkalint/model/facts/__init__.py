"""Registry of facts and subjects, which rules use to query the model.

A fact is a function of one entity, marked with `@fact`; rules read it as a field:
`broker_count(cluster)` is `cluster.broker_count`. It is computed once for each entity. A subject is
a function from a cluster to the entities of one kind, marked with `@subject`; rules name that kind
in `for:`. This package has the shared ones; the others are beside their checks.
`engine.rules.vocabulary` discovers them all.
"""

from annotationlib import Format, get_annotations
from collections.abc import Callable, Iterable
from functools import wraps
from types import GenericAlias
from typing import Any

from kafkalint.core.values import Undecided
from kafkalint.model import (
    Acl,
    Alert,
    Cluster,
    ConsumerGroup,
    DeclaredResource,
    Entity,
    Node,
    OpenPort,
    RelatedService,
)
from kafkalint.model.managed import Connector, Credential, Grant, Ingress

_MISSING = object()

FACTS: dict[str, dict[str, Callable[[Any], Any]]] = {}
"""Class name ("Cluster") to fact name to the function."""

SUBJECTS: dict[str, Callable[[Cluster], Iterable[Entity]]] = {}
"""Subject kind ("listener") to the function that lists them."""

_FIELD_SUBJECTS = {
    "acl": (Acl, "acls", "ACLs in the files, or of the running cluster."),
    "alert": (
        Alert,
        "monitoring.alerts",
        "Every alarm and alerting rule that watches the cluster.",
    ),
    "connector": (Connector, "managed.connectors", "MSK Connect connectors of the cluster."),
    "credential": (Credential, "managed.credentials", "Credentials for a managed cluster."),
    "grant": (Grant, "managed.grants", "IAM statements and role bindings of a managed cluster."),
    "group": (ConsumerGroup, "consumer_groups", "Every consumer group of a running cluster."),
    "ingress": (Ingress, "ingress", "Inbound security group rules of its machines in a cloud."),
    "node": (Node, "nodes", "Every broker, controller and server of ZooKeeper."),
    "open-port": (OpenPort, "running.ports", "Tested administrative ports of a running cluster."),
    "related-service": (RelatedService, "related_services", "Services next to the Kafka nodes."),
    "resource": (DeclaredResource, "resources", "Kubernetes resources and Helm releases."),
}
"""Subjects that are fields of the cluster: class, attribute path and description."""


def fact[F: Callable[[Any], Any]](function: F) -> F:
    """Register `function` as a fact of the class that annotates its only parameter.

    Its return annotation is its type in rules: `Value[int]`, `Value[tuple[str, ...]]`,
    an entity, an optional entity or a tuple of entities. A value may raise Undecided, nothing else.
    """
    owner = next(iter(get_annotations(function, format=Format.STRING).values()))
    name = function.__name__
    FACTS.setdefault(owner, {})[name] = memoized = _memoize(function, name)
    return memoized


def once[F: Callable[[Any], Any]](function: F) -> F:
    """Cache the result of `function` per entity, without exposing it to rules."""
    return _memoize(function, f"{function.__module__}.{function.__name__}")


def once_per_key[K, T](function: Callable[[Cluster, K], T]) -> Callable[[Cluster, K], T]:
    """Cache the result of `function` per cluster and second argument."""
    results: Callable[[Cluster], dict[K, T]]
    results = _memoize(lambda _: {}, f"{function.__module__}.{function.__name__}")

    @wraps(function)
    def memoized(cluster: Cluster, key: K) -> T:
        by_key = results(cluster)
        if key not in by_key:
            by_key[key] = function(cluster, key)
        return by_key[key]

    return memoized


def _memoize[F: Callable[[Any], Any]](function: F, key: str) -> F:
    @wraps(function)
    def memoized(entity: Any) -> Any:
        memo = entity.memo
        value = memo.get(key, _MISSING)
        if value is _MISSING:
            try:
                value = function(entity)
            except Undecided as undecided:
                value = undecided.value
            memo[key] = value
        return value

    return memoized  # type: ignore[return-value]


def subject[F: Callable[[Any], Any]](kind: str) -> Callable[[F], F]:
    """Register a function that lists the subjects of the given kind."""

    def register(function: F) -> F:
        SUBJECTS[kind] = function
        return function

    return register


def _field_lister(owner: type, field: str, meaning: str) -> Callable[[Cluster], Iterable[Entity]]:
    def listed(cluster: Cluster) -> Iterable[Entity]:
        part: Any = cluster
        for name in field.split("."):
            part = getattr(part, name, ())
        return part  # type: ignore[no-any-return]

    listed.__doc__ = meaning
    listed.__annotations__["return"] = GenericAlias(Iterable, owner)
    return listed


SUBJECTS.update({kind: _field_lister(*described) for kind, described in _FIELD_SUBJECTS.items()})
