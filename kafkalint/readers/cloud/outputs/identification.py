"""The clusters that values identify, whatever their outputs are called."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from enum import Enum, auto
from functools import cached_property

from kafkalint.core.limits import Budget
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.model.managed import host_label, is_host_label_of
from kafkalint.readers.cloud.outputs.document import Document, KeyPath, member_text, members
from kafkalint.readers.cloud.outputs.vocabulary import is_cluster_object


class Kind(Enum):
    """The kinds of values that identify a cluster."""

    ARN = auto()
    MSK_HOST = auto()
    SERVERLESS_HOST = auto()
    CONFLUENT_HOST = auto()
    BROKER_COUNT = auto()


HOSTS = (Kind.MSK_HOST, Kind.SERVERLESS_HOST, Kind.CONFLUENT_HOST)

_START = r"(?a)(?<![\w.-])"
_PORT = r"(?!\.?[\w-])(?::(?P<port>\d{1,5})\b)?"
_AWS_DOMAIN = r"\.(?P<region>[a-z\d-]++)\.(?:amazonaws\.com(?:\.cn)?|api\.aws|on\.aws)"
_PATTERNS = {
    Kind.ARN: regex(
        r"(?a)\b(?P<id>arn:aws[a-z-]*+:kafka:(?P<region>[a-z\d-]++):\d++"
        r":cluster/(?P<name>[\w-]++)/[\w-]++)(?![*?])"
    ),
    Kind.MSK_HOST: regex(
        rf"{_START}(?:b-(?P<broker>\d++)|boot)(?:-\w++)*+\.(?:(?:iam|scram|tls)\.)?"
        rf"(?P<id>(?P<name>[\w-]++)\.\w++)\.c\d++\.kafka{_AWS_DOMAIN}{_PORT}"
    ),
    Kind.SERVERLESS_HOST: regex(
        rf"{_START}(?P<id>(?P<name>boot-[\w-]++))\.c\d++\.kafka-serverless{_AWS_DOMAIN}{_PORT}"
    ),
    Kind.CONFLUENT_HOST: regex(
        rf"{_START}(?:b\d++-)?(?P<id>(?P<name>[pl]kc-\w++))[\w.-]{{1,200}}\.confluent\.cloud{_PORT}"
    ),
}
# Seen in real ARNs, such as "…-s1" and "…-23". Any other suffix proves nothing.
_SERVERLESS_ARN = regex(r"-s\d+\Z")
_PROVISIONED_ARN = regex(r"-\d{1,2}\Z")
_CONFLUENT_ID = regex(r"lkc-\w+")
_NAME = regex(r"[\w -]{1,64}")
_MAX_CLUSTERS = 500  # our choice: joining them takes quadratic time


@dataclass(frozen=True)
class Mention:
    """An ARN, an address or a broker count in the value at `path`.

    Attributes:
        name: The cluster's name as far as the value shows it.
        text: The ARN, or the address with its port.
        id: The part of the text that is the same for the whole cluster.
        broker: The N of a host `b-N`.
        confluent_id: The ID beside a Confluent Cloud host, which several clusters can share.
    """

    kind: Kind
    path: KeyPath
    value: Value[object]
    name: str = ""
    text: str = ""
    id: str = ""
    region: str = ""
    broker: str = ""
    port: int = 0
    confluent_id: str = ""


@dataclass(frozen=True, eq=False)
class Identified:
    """The mentions of one cluster, starting with those of its ARN."""

    mentions: tuple[Mention, ...]

    @property
    def first(self) -> Mention:
        """The mention that identifies it best."""
        return self.mentions[0]

    @cached_property
    def enclosing(self) -> frozenset[KeyPath]:
        """The paths of the values that mention it at any depth."""
        paths = {mention.path for mention in self.mentions}
        return frozenset(path[:depth] for path in paths for depth in range(len(path) + 1))

    @property
    def is_provisioned(self) -> bool:
        """Whether its hosts or the suffix of its ARN rule out MSK Serverless."""
        if self.of_kind(Kind.MSK_HOST):
            return True
        return any(_PROVISIONED_ARN.search(arn.text) for arn in self.of_kind(Kind.ARN))

    @property
    def is_serverless(self) -> bool:
        """Whether its hosts or the suffix of its ARN show MSK Serverless."""
        if self.of_kind(Kind.SERVERLESS_HOST):
            return True
        return any(_SERVERLESS_ARN.search(arn.text) for arn in self.of_kind(Kind.ARN))

    def joined_with(self, other: Identified) -> Identified:
        """Return the cluster with the mentions of both."""
        mentions = sorted(self.mentions + other.mentions, key=lambda mention: mention.kind.value)
        return Identified(tuple(mentions))

    def of_kind(self, *kinds: Kind) -> list[Mention]:
        """Return the mentions of some kinds."""
        return [mention for mention in self.mentions if mention.kind in kinds]


def cluster_budget() -> Budget:
    """Return the limit on the number of clusters in one file."""
    return Budget(_MAX_CLUSTERS, phrase("limit.clusters-in-outputs", limit=_MAX_CLUSTERS))


def identify(document: Document) -> list[Identified]:
    """Return the clusters in a document. Raises BudgetExceeded."""
    budget = cluster_budget()
    clusters: list[Identified] = []
    for group in (*_addressed(document), *_counted(document)):
        budget.spend()
        if group.first.kind is Kind.BROKER_COUNT and _is_attributed(group.first, clusters):
            continue
        owner = _owner(group, clusters)
        if owner is None:
            clusters.append(group)
        else:
            clusters[clusters.index(owner)] = owner.joined_with(group)
    return clusters


def subject_of(path: KeyPath, clusters: Sequence[Identified]) -> Identified | None:
    """Return the one cluster that the object at `path`, or the nearest one around it, identifies.

    Outputs are unrelated, so the top level counts only for an object with a name such as `summary`.
    """
    inside = clusters_in(path, clusters)
    is_named_for_cluster = bool(path) and is_cluster_object(path[-1])
    while not inside and path:
        is_member = len(path) > 1 and isinstance(path[-1], str)
        if not is_member and not is_named_for_cluster:
            return None
        path = path[:-1]
        inside = clusters_in(path, clusters)
    return inside[0] if len(inside) == 1 else None


def clusters_in(path: KeyPath, clusters: Sequence[Identified]) -> list[Identified]:
    """Return the clusters that the value at `path` identifies at any depth."""
    inside = [cluster for cluster in clusters if path in cluster.enclosing]
    # The tags of a whole resource can mention another cluster.
    by_arn = [cluster for cluster in inside if (*path, "arn") in cluster.enclosing]
    return by_arn if path and by_arn else inside


def may_have_name(cluster: Identified, name: str) -> bool:
    """Return whether a cluster has this name, or its mentions show none."""
    if cluster.first.kind in (Kind.SERVERLESS_HOST, Kind.CONFLUENT_HOST):
        return True
    return not cluster.first.name or _has_name(cluster, name)


def may_have_key(cluster: Identified, key: str) -> bool:
    """Return whether a cluster may have this name, or a parallel map has it under this key."""
    return may_have_name(cluster, key) or key in _keys(cluster)


def matches_in_other_files(cluster: Identified, others: Sequence[Identified]) -> list[Identified]:
    """Return the clusters of other files that can be the same one.

    Those with an ARN must be among `others` before one without is looked up.
    """
    candidates = []
    for other in others:
        if not _differ(cluster, other, Kind.ARN) and not _differ(cluster, other, *HOSTS):
            candidates.append(other)
    return _matches_by_address(cluster, candidates) or _matches_by_name(cluster.first, candidates)


def _matches_by_address(cluster: Identified, candidates: Sequence[Identified]) -> list[Identified]:
    arns = _ids(cluster, Kind.ARN)
    return [
        candidate
        for candidate in candidates
        if _has_same_hosts(cluster, candidate) or arns & _ids(candidate, Kind.ARN)
    ]


def _matches_by_name(mention: Mention, candidates: Sequence[Identified]) -> list[Identified]:
    if mention.kind is Kind.MSK_HOST:
        with_arn = [cluster for cluster in candidates if cluster.first.kind is Kind.ARN]
        in_region = [cluster for cluster in with_arn if cluster.first.region == mention.region]
        return _arns_with_label(mention.name, in_region)
    if mention.kind is Kind.BROKER_COUNT and mention.name:
        return [cluster for cluster in candidates if _has_name(cluster, mention.name)]
    return []


def _mentions(document: Document, kind: Kind) -> Iterator[Mention]:
    for path, value in document.items():
        if not isinstance(value.data, str):
            continue
        for match in _PATTERNS[kind].finditer(value.data):
            parts = match.groupdict("")
            port = int(parts.pop("port", "") or 0)
            mention = Mention(kind, path, value, text=match[0], port=port, **parts)
            yield replace(mention, confluent_id=_confluent_id(mention, document))


def _addressed(document: Document) -> Iterator[Identified]:
    """Yield the mentions of each ARN, and then those of each set of hosts."""
    for kind in _PATTERNS:
        groups: dict[tuple[str, str, str], list[Mention]] = {}
        for mention in _mentions(document, kind):
            key = mention.id, mention.region, mention.confluent_id
            groups.setdefault(key, []).append(mention)
        yield from (Identified(tuple(mentions)) for mentions in groups.values())


def _confluent_id(mention: Mention, document: Document) -> str:
    parent = document[mention.path[:-1]].data
    if mention.kind is not Kind.CONFLUENT_HOST or not isinstance(parent, dict):
        return ""
    identifier = str(parent["id"].data) if "id" in parent else ""
    return identifier if _CONFLUENT_ID.fullmatch(identifier) else ""


def _counted(document: Document) -> Iterator[Identified]:
    """Yield the objects with `number_of_broker_nodes`, the innermost first."""
    for path in sorted(document, key=len, reverse=True):
        arguments = members(document[path])
        count = arguments.get("number_of_broker_nodes")
        if count is None or not str(count.data).isdecimal():
            continue
        name = member_text(document[path], "cluster_name")
        if not path or not _NAME.fullmatch(name):
            name = ""
        yield Identified((Mention(Kind.BROKER_COUNT, path, count, name),))


def _is_attributed(count: Mention, clusters: Sequence[Identified]) -> bool:
    """Return whether a broker count is an argument of a cluster that is already identified."""
    msk = [cluster for cluster in clusters if cluster.first.kind is not Kind.CONFLUENT_HOST]
    if any(count.path in cluster.enclosing for cluster in msk):
        return True
    subject = subject_of(count.path, msk)
    if subject is None:
        return False
    if count.path and is_cluster_object(count.path[-1]) and not count.name:
        return True
    if count.name:
        return False
    # Only a cluster that is mentioned directly beside the object counts, not one in its sibling.
    parent = count.path[:-1]
    addresses = subject.of_kind(Kind.ARN, Kind.MSK_HOST)
    return any(mention.path[:-1] == parent for mention in addresses)


def _owner(group: Identified, clusters: Sequence[Identified]) -> Identified | None:
    """Return the cluster to which a group of mentions belongs, or None if it is another one.

    An MSK host joins an ARN by region and name. The enclosing object only breaks ties, and joins
    the hosts of MSK Serverless, which have no name.
    """
    mention = group.first
    if mention.kind is Kind.ARN:
        return None
    if mention.kind is Kind.BROKER_COUNT:
        named = [other for other in clusters if mention.name and _has_name(other, mention.name)]
        return _nearest(group, named)
    if mention.kind is Kind.CONFLUENT_HOST:
        return next((other for other in clusters if _has_same_hosts(group, other)), None)
    without_hosts = [other for other in clusters if other.mentions[-1].kind is Kind.ARN]
    arns = [other for other in without_hosts if other.first.region == mention.region]
    return _arn_of_hosts(group, arns)


def _has_name(cluster: Identified, name: str) -> bool:
    if cluster.first.kind is Kind.MSK_HOST:
        return is_host_label_of(cluster.first.name, name)
    return cluster.first.kind in (Kind.ARN, Kind.BROKER_COUNT) and cluster.first.name == name


def _arn_of_hosts(hosts: Identified, arns: Sequence[Identified]) -> Identified | None:
    if hosts.first.kind is Kind.SERVERLESS_HOST:
        # These hosts have no name, and prove the same for every serverless cluster.
        serverless = [arn for arn in arns if _SERVERLESS_ARN.search(arn.first.text)]
        if serverless:
            return max(serverless, key=lambda arn: _closeness(hosts, arn))
        # An object that holds both deeper down may be a map of different clusters.
        beside = [arn for arn in arns if _objects(hosts) & _objects(arn)]
        return _nearest(hosts, [arn for arn in beside if not arn.is_provisioned])
    return _nearest(hosts, _arns_with_label(hosts.first.name, arns))


def _arns_with_label(label: str, arns: Sequence[Identified]) -> list[Identified]:
    """Return the clusters whose name a host spells exactly, or else those that it truncates."""
    exact = [arn for arn in arns if host_label(arn.first.name) == host_label(label)]
    return exact or [arn for arn in arns if is_host_label_of(label, arn.first.name)]


def _has_same_hosts(one: Identified, other: Identified) -> bool:
    confluent_ids = {mention.confluent_id for mention in one.mentions + other.mentions}
    if len(confluent_ids - {""}) > 1:
        return False
    return not _ids(one, *HOSTS).isdisjoint(_ids(other, *HOSTS))


def _ids(cluster: Identified, *kinds: Kind) -> set[tuple[str, str]]:
    return {(mention.id, mention.region) for mention in cluster.of_kind(*kinds)}


def _differ(one: Identified, other: Identified, *kinds: Kind) -> bool:
    """Return whether both have mentions of these kinds, and none is the same."""
    ids = _ids(one, *kinds)
    other_ids = _ids(other, *kinds)
    return bool(ids and other_ids) and ids.isdisjoint(other_ids)


def _objects(cluster: Identified) -> set[KeyPath]:
    """Return the innermost objects around its mentions, except for the top level."""
    paths = set()
    for mention in cluster.mentions:
        keys = [depth for depth, step in enumerate(mention.path) if isinstance(step, str)]
        paths.add(mention.path[: keys[-1]])
    return paths - {()}


def _nearest(group: Identified, candidates: Sequence[Identified]) -> Identified | None:
    """Return the candidate that is closest to a group; None for a tie."""
    scores = [_closeness(group, candidate) for candidate in candidates]
    if not scores or scores.count(max(scores)) > 1:
        return None
    return candidates[scores.index(max(scores))]


def _closeness(one: Identified, other: Identified) -> tuple[int, int]:
    """Return the depth of the innermost common object, and the number of common keys.

    The keys pair the entries of parallel maps, such as `arns.prod` and `brokers.prod`.
    """
    depth = max(map(len, one.enclosing & other.enclosing))
    return depth, len(_keys(one) & _keys(other))


def _keys(cluster: Identified) -> set[str]:
    return {step for mention in cluster.mentions for step in mention.path if isinstance(step, str)}
