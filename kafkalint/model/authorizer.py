"""The decision of Kafka's own authorizers.

Kafka: StandardAuthorizerData.authorize and findResult, AclEntry.supportedOperations.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from ipaddress import ip_network
from operator import or_
from typing import NamedTuple

from kafkalint.model.topics import Acl

EVERY_CLIENT = "User:*"
CLUSTER_RESOURCE = "kafka-cluster"
_CONFIGS = ("describe_configs", "alter_configs")
OPERATIONS = {
    "topic": ("read", "write", "create", "delete", "alter", "describe", *_CONFIGS),
    "group": ("read", "delete", "describe", *_CONFIGS),
    "cluster": ("create", "alter", "describe", "cluster_action", *_CONFIGS, "idempotent_write"),
    "transactional_id": ("write", "describe", "two_phase_commit"),
    "delegation_token": ("describe",),
    "user": ("create_tokens", "describe_tokens"),
}
IMPLIED_BY = {
    "describe": ("read", "write", "delete", "alter"),
    "describe_configs": ("alter_configs",),
}


def is_in_range(host: str, cidr: str) -> bool:
    """Return whether an address or a range lies within a CIDR range."""
    try:
        return "/" in cidr and all(
            ip_network(host, strict=False)[end] in ip_network(cidr, strict=False) for end in (0, -1)
        )
    except ValueError:
        return False


class Resource(NamedTuple):
    """A resource, or a pattern that stands for the resources without a more specific ACL."""

    type: str
    name: str
    pattern: str = "literal"

    @classmethod
    def of(cls, acl: Acl) -> Resource:
        """Return the pattern of an ACL. Raises Undecided if it is unknown."""
        return cls(acl.resource_type.need(), acl.resource_name.need(), acl.pattern.need())

    def covers(self, other: Resource) -> bool:
        """Return whether this pattern is the wildcard, `other` itself or one of its prefixes."""
        if self.pattern == "literal":
            return self in (other, Resource(other.type, "*"))
        return self.type == other.type and other.name.startswith(self.name)

    def matching_patterns(self) -> list[Resource]:
        """Return the patterns that cover it, to look them up in an index."""
        wildcard = Resource(self.type, "*")
        ends = range(1 if self == wildcard else len(self.name) + 1)
        return [wildcard, self, *(Resource(self.type, self.name[:end], "prefixed") for end in ends)]


def may_match(text: str, other: str, *wildcards: str) -> bool:
    """Return whether `text` is `other` or a wildcard, or either is unknown ("")."""
    return not other or text in ("", other, *wildcards)


class AclEntry(NamedTuple):
    """The requests that an ACL applies to; an unknown field is "" and may match anything."""

    principal: str = ""
    operation: str = ""
    resource_type: str = ""
    resource_name: str = ""
    pattern: str = ""
    host: str = ""

    @classmethod
    def of(cls, acl: Acl) -> AclEntry:
        """Return the known fields of an ACL."""
        return cls(*(getattr(acl, name).or_else("") for name in cls._fields))

    def may_cover(
        self, other: AclEntry, implied_by: tuple[str, ...] = (), ranges: bool = False
    ) -> bool:
        """Return whether this entry may apply to every request that `other` applies to.

        `ranges` tells whether the brokers match CIDR ranges (KIP-1276).
        """
        return all(self._coverage(other, ranges, implied_by))

    def overlaps(self, other: AclEntry, ranges: bool) -> bool:
        """Return whether a request exists to which both entries apply."""
        return all(
            map(or_, self._coverage(other, ranges), other._coverage(self, ranges), strict=False)
        )

    def _coverage(
        self, other: AclEntry, ranges: bool, implied_by: tuple[str, ...] = ()
    ) -> Iterator[bool]:
        yield may_match(self.principal, other.principal, EVERY_CLIENT)
        yield may_match(self.operation, other.operation, "all", *implied_by)
        yield may_match(self.host, other.host, "*") or (
            ranges and is_in_range(other.host, self.host)
        )
        resource, theirs = (
            Resource("", entry.resource_name, entry.pattern) for entry in (self, other)
        )
        yield may_match(self.resource_type, other.resource_type, "any") and (
            resource.covers(theirs) or all(map(may_match, resource, theirs, strict=False))
        )


@dataclass(frozen=True)
class Authorizer:
    """Fully known ACLs by pattern and principal, and the settings of the authorizer."""

    acls: Mapping[Resource, Mapping[str, Sequence[Acl]]]
    super_users: frozenset[str] = frozenset()
    allows_everyone: bool = False
    matches_ranges: bool = False

    def has_acls(self, resource: Resource) -> bool:
        """Return whether an ACL of any principal applies to the resource."""
        return any(pattern in self.acls for pattern in resource.matching_patterns())

    def applicable(self, principal: str, resource: Resource) -> list[Acl]:
        """Return the ACLs that apply to the principal on the resource, from any host."""
        return [
            acl
            for pattern in resource.matching_patterns()
            for name in (principal, EVERY_CLIENT)
            for acl in self.acls.get(pattern, {}).get(name, ())
        ]

    def operations(self, principal: str, resource: Resource, host: str = "*") -> tuple[str, ...]:
        """Return the allowed operations; the host "*" is any address that no ACL has."""
        if principal in self.super_users or (self.allows_everyone and not self.has_acls(resource)):
            return OPERATIONS[resource.type]
        acls = [
            acl
            for acl in self.applicable(principal, resource)
            if acl.host.data in ("*", host)
            or (self.matches_ranges and is_in_range(host, acl.host.data))
        ]
        allowed = {acl.operation.data for acl in acls if acl.permission.data == "allow"}
        denied = {acl.operation.data for acl in acls if acl.permission.data == "deny"}
        return tuple(
            name
            for name in OPERATIONS[resource.type]
            if allowed & {"all", name, *IMPLIED_BY.get(name, ())} and not denied & {"all", name}
        )
