"""What a pull request keeps from being decided of clusters for production."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator

from kafkalint.findings import Notice, Severity, Undecided
from kafkalint.model import Cluster
from kafkalint.pipeline.comparison import PRODUCTION, SEVERE, Comparison
from kafkalint.regex import regex
from kafkalint.values import Value

_CODE = regex(r"principal.*rules$|principal\.builder|authorizer\.class|callback\.handler")
"""Settings that name code or rules which decide who a client is, and what it may do."""
_KNOWN_CODE = (
    "DEFAULT",
    "io.confluent.kafka.",
    "io.strimzi.kafka.oauth.client.Jaas",
    "io.strimzi.kafka.oauth.server.Jaas",
    "io.strimzi.kafka.oauth.server.OAuthKafkaPrincipalBuilder",
    "kafka.security.auth",
    "org.apache.kafka.common.security.",
    "org.apache.kafka.metadata.authorizer.",
)
_PATH = regex(r"(?<!\S)\S*/\S*")  # which may have changed


def undecided(comparison: Comparison, least: Severity) -> Iterator[Notice]:
    """What may break or expose clusters for production, and was decided earlier."""
    earlier = comparison.earlier
    decided = {(each.cluster, each.rule.id) for each in earlier.passed}
    decided |= {(each.cluster, each.rule.id) for each in earlier.findings}
    known = {(each.cluster, each.rule.id, _PATH.sub("", each.reason)) for each in earlier.undecided}
    lost = defaultdict[Cluster, list[Undecided]](list)
    for each in comparison.report.undecided:
        check = (comparison.production.get(each.cluster), each.rule.id)
        severity = each.rule.severity.get(PRODUCTION)
        is_lost = check in decided and (*check, _PATH.sub("", each.reason)) not in known
        is_refused = each.rule.impact == "broken" and each.cluster.managed is not None
        if each.is_default or is_refused:
            continue  # the platform chooses the value, or refuses the change
        if is_lost and severity and severity >= max(least, _least(each.rule.impact)):
            lost[each.cluster].append(each)
    for checks in lost.values():
        place, rules = checks[0].locations[0], dict.fromkeys(each.rule.id for each in checks)
        message = (
            f"{checks[0].reason}, so checks that {comparison.revision} decides are now undecided "
            f"({', '.join(rules)}): write it in these files, or give it with --var-file"
        )
        yield Notice("unreadable", place.path, place.line, message)


def new_and_undecided(comparison: Comparison) -> Iterator[Notice]:
    """New clusters for production of which it is not known whether they are open."""
    first: dict[Cluster, Undecided] = {}
    for each in comparison.report.undecided:
        is_new = each.cluster not in comparison.before and each.rule.impact == "exposure"
        if is_new and (each.rule.severity.get(PRODUCTION) or 0) >= Severity.HIGH:
            first.setdefault(each.cluster, each)
    for cluster, each in first.items():
        if comparison.report.environment_of(cluster).is_production:
            message = f"this new cluster may be open, as {each.rule.id} is undecided: "
            yield Notice("compared", cluster.anchor.path, 0, message + each.reason)


def programs(comparison: Comparison) -> Iterator[Notice]:
    """New programs that may change what was decided earlier before a broker reads it."""
    for now, earlier in comparison.production.items():
        known = {each.data for each in _unfollowed(earlier)}
        new = [each for each in _unfollowed(now) if each.data not in known]
        if new:
            message = (
                f"what runs before or beside {now.name} is new here and may change its "
                f"settings: {comparison.revision} does not have it"
            )
            place = new[0].origins[0]
            yield Notice("unreadable", place.path, place.line, message)


def _unfollowed(cluster: Cluster) -> Iterator[Value[str]]:
    """What runs before and in its nodes that only its authors can tell the effects of."""
    for node in cluster.nodes:
        yield from node.programs
        for key, value in node.settings.items():
            if _CODE.search(key) and not (value.or_else("") or "").startswith(_KNOWN_CODE):
                yield Value(f"{key}={value.data}", value.origins or (node.anchor,))


def _least(impact: str) -> int:
    return SEVERE.get(impact, Severity.CRITICAL + 1)
