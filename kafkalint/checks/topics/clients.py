"""Checks of quotas, record sizes, mirrors and Connect workers."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.values import absent, all_origins
from kafkalint.model import Cluster, Mirror, RelatedService
from kafkalint.model.facts.storage.amounts import format_bytes
from kafkalint.model.facts.topics.record_sizes import RecordFlow, largest

_KEEPS_NAMES = "IdentityReplicationPolicy"
"""With any other policy, MirrorMaker 2 tells copies by the source in their names."""
_BATCH = 16384
"""batch.size of producers (ProducerConfig): one full batch uses up such a quota for a second."""
_OF_CONNECT = ("config.storage.topic", "offset.storage.topic", "status.storage.topic")


@check
def low_quotas(cluster: Cluster) -> Problems:
    """Yield the quotas that a single batch of records exceeds."""
    for name, rate in cluster.quotas.items():
        if rate.is_unknown:
            yield rate
        elif rate.or_else(_BATCH) < _BATCH:
            yield Problem("quota-low", rate.origins, name, rate=format_bytes(int(rate.data)))


@check
def record_sizes(flow: RecordFlow) -> Problems:
    """Yield the limits that are lower than the largest record of the flow."""
    size = flow.sent.need()
    for code, limit in (("broker-limit", flow.accepted), ("producer-limit", flow.request)):
        if not limit.is_known:
            yield limit
        elif limit.data < size:
            own = () if limit.is_default else limit.origins
            origins = (*own, *largest(flow).origins, *flow.sent.origins)
            yield Problem(code, origins, sent=format_bytes(size), limit=limit.map(format_bytes))


@check
def shared_connect_topics(service: RelatedService) -> Problems:
    """Yield the Connect workers of other groups that use the same internal topics."""
    own = service.settings
    group = own.get("group.id", absent()).or_else("")
    for other in service.cluster.related_services if group else ():
        other_group = other.settings.get("group.id", absent()).or_else("")
        pairs = [(own.get(key, absent()), other.settings.get(key, absent())) for key in _OF_CONNECT]
        shared = [pair for pair in pairs if pair[0].or_else("") and pair[0].data == pair[1].data]
        if shared and other_group and other_group != group:
            origins = all_origins(value for pair in shared for value in pair)
            yield Problem(
                "topics-shared",
                origins,
                other_group,
                other=other,
                topics=[topic for topic, _ in shared],
            )


@check
def mirror_loops(cluster: Cluster) -> Problems:
    """Yield the mirrors that copy records back to their source."""
    for mirror in filter(_keeps_names, cluster.mirrors):
        if mirror.source.source_id == cluster.source_id and _overlap(mirror, mirror):
            yield Problem("same-cluster", (mirror.anchor,), mirror.name)
            continue
        for other in mirror.reverse:
            if _keeps_names(other) and _overlap(mirror, other):
                # Both clusters report the loop under the same item, which merges their findings.
                item = ", ".join(sorted({mirror.name, other.name}))
                yield Problem("identity-policy", all_origins((mirror.policy, other.policy)), item)


def _keeps_names(mirror: Mirror) -> bool:
    return _KEEPS_NAMES in str(mirror.policy.or_else(""))


def _overlap(one: Mirror, other: Mirror) -> bool:
    """Return whether both select the same topic. Raises Undecided for unknown patterns."""
    texts = [mirror.topics.get() for mirror in (one, other)]
    first, second = (
        {name.strip() for name in (".*" if text is None else text).replace("|", ",").split(",")}
        - {""}
        for text in texts
    )
    return bool(first and second) and (".*" in first | second or not first.isdisjoint(second))
