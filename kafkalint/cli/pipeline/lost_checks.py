"""What a pull request keeps from being decided of clusters for production."""

from __future__ import annotations

import os
from collections import Counter, defaultdict
from collections.abc import Iterator
from functools import lru_cache
from itertools import islice
from typing import Any

from kafkalint.cli.pipeline.comparison import PRODUCTION, SEVERE, Comparison
from kafkalint.core.notices import Notice
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, UnknownDefault, Value, unknown
from kafkalint.engine.expression.expression import Expression, allow_work
from kafkalint.engine.expression.tree import Environment
from kafkalint.engine.findings import Report, Severity, Undecided
from kafkalint.knowledge.secrets.detection import is_sensitive
from kafkalint.model import Cluster, Port, Variable
from kafkalint.model.facts.listeners.published_ports import is_in_network_of_another
from kafkalint.model.facts.nodes import brokers
from kafkalint.reporters.redaction import records_and_secrets
from kafkalint.syntax.text import split_lines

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
    "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
)
_split = lru_cache(maxsize=8)(split_lines)  # a file may have thousands of findings
_OPENS_PORTS = ("network_mode", "ports")
_SHARED = "another container publishes its ports"
_MOST_LINES = 5
_REMEDY = "write it in these files, or give it with --var-file"
_PATH = regex(r"(?<!\S)\S*/\S*")  # which may have changed


def newly_unknown(comparison: Comparison, least: Severity) -> list[Notice]:
    """What is no longer known of clusters for production, with one notice for each line."""
    notices = [*_undecided(comparison, least), *_unknown_values(comparison), *_emptied(comparison)]
    first: dict[tuple[str, int], Notice] = {}
    for each in sorted(notices, key=lambda each: each.kind != "unreadable"):
        first.setdefault((each.path, each.line), each)
    return [*first.values()]


def _undecided(comparison: Comparison, least: Severity) -> Iterator[Notice]:
    """What is newly undecided of clusters for production; it may not be what breaks or opens them.

    What breaks a feature that the change brings, such as a login in a file that is not here, is
    only named. So is what the platform refuses.
    """
    earlier = comparison.earlier
    decided = {(each.cluster, each.rule.id) for each in earlier.passed}
    decided |= {(each.cluster, each.rule.id) for each in earlier.findings}
    known = {_check(each, each.cluster) for each in earlier.undecided}
    same = Counter(
        (_check(each, each.cluster), _lines(each, earlier)) for each in earlier.undecided
    )
    lost = defaultdict[tuple[Cluster, bool], list[Undecided]](list)
    for each in comparison.report.undecided:
        before = comparison.production.get(each.cluster)
        if before is None or each.is_default:
            continue  # the platform chooses the value
        check, impacts = _check(each, before), _severe(each, least)
        was_decided = (before, each.rule.id) in decided
        is_grave = any(severity >= least for severity, _ in _outcomes(each))
        may_break = was_decided and each.cluster.managed is None
        written = (check, _lines(each, comparison.report))
        if same[written] > 0:
            same[written] -= 1
        elif impacts or (is_grave and was_decided):
            fails = check not in known and bool(impacts if may_break else impacts - {"broken"})
            lost[each.cluster, fails].append(each)
    for (_, fails), checks in lost.items():
        place, rules = checks[0].locations[0], dict.fromkeys(each.rule.id for each in checks)
        which = f"that {comparison.revision} decides are now" if fails else "of this change are"
        message = f"{checks[0].reason}, so checks {which} undecided ({', '.join(rules)}): {_REMEDY}"
        yield Notice("unreadable" if fails else "compared", place.path, place.line, message)


def _emptied(comparison: Comparison) -> Iterator[Notice]:
    """Clusters whose brokers are gone: no rule on brokers is even undecided then."""
    for now, earlier in comparison.production.items():
        if brokers(earlier) and not brokers(now):
            message = f"{now.name} has no broker to check, although it has in {comparison.revision}"
            yield Notice("unreadable", now.anchor.path, now.anchor.line, message)


def _check(undecided: Undecided, cluster: Cluster) -> tuple[Cluster, str, str]:
    return cluster, undecided.rule.id, _PATH.sub("", undecided.reason)


def _lines(undecided: Undecided, report: Report) -> frozenset[str]:
    return frozenset(_line(place, report) for place in undecided.locations)


def _line(place: Origin, report: Report) -> str:
    """What is written there."""
    lines = _split(report.texts.get(place.path, ""))
    return "".join(lines[place.line - 1 : place.line]).strip()


def _outcomes(undecided: Undecided) -> Iterator[tuple[int, str]]:
    """Each severity that it may have as a finding in production, with its impact."""
    rule = undecided.rule
    yield rule.severity.get(PRODUCTION) or 0, rule.impact
    for each in rule.problem().escalations:
        if any(_may_hold(each.when, subject) for subject in undecided.subjects):
            yield each.severity.get(PRODUCTION) or 0, each.impact or rule.impact


def _may_hold(condition: Expression, subject: Environment) -> bool:
    allow_work(subject)
    return condition.run(subject) is not False


def _severe(undecided: Undecided, least: Severity) -> set[str]:
    """Those of its impacts that may not be left open."""
    outcomes = (each for each in _outcomes(undecided) if each[1] in SEVERE)
    return {impact for severity, impact in outcomes if severity >= max(least, SEVERE[impact])}


def _unknown_values(comparison: Comparison) -> Iterator[Notice]:
    """The first line of each cluster for production with a value that is newly unknown.

    Not every rule that would need it says so. Where it decides which ports are open, none does.
    """
    for now, earlier in comparison.production.items():
        known = Counter(sign for sign, _ in _unknown(earlier))
        new: dict[bool, Value[Any]] = {}
        for sign, value in _unknown(now):
            if known[sign] > 0:
                known[sign] -= 1
            elif os.path.relpath(value.origins[0].path or ".") in comparison.changes:
                new.setdefault(sign not in known and sign[0] in _OPENS_PORTS, value)
        for opens, value in new.items():
            what = "which ports are open is not known" if opens else "it may change what is found"
            message = f"{comparison.report.hide(value.reason)}, so {what}: {_REMEDY}"
            place = value.origins[0]
            yield Notice("unreadable" if opens else "compared", place.path, place.line, message)


def _unknown(cluster: Cluster) -> Iterator[tuple[tuple[str, str], Value[Any]]]:
    """What is written and unknown in it, but for secrets: by its field and the reason."""
    for container in filter(None, (node.container for node in cluster.nodes)):
        if is_in_network_of_another(container):
            yield ("network_mode", ""), unknown(_SHARED, *container.network_mode.origins)
    for record in records_and_secrets([cluster]):
        is_secret = isinstance(record, Variable) and is_sensitive(record.name)
        if is_secret or isinstance(record, Value):
            continue
        for name, held in vars(record).items():
            field = "ports" if isinstance(record, Port) else name
            for value in held.values() if isinstance(held, dict) and name != "memo" else [held]:
                is_written = isinstance(value, Value) and value.origins and not value.sensitive
                if is_written and value.is_unknown and not isinstance(value.reason, UnknownDefault):
                    yield (field, _PATH.sub("", value.reason)), value


def changed_exposures(comparison: Comparison, least: Severity) -> Iterator[Notice]:
    """Changed lines of what exposes a cluster for production, where the base excuses that.

    Not every way of being worse is known, such as another address that a listener binds.
    """
    earlier, report = comparison.earlier, comparison.report
    known = {_line(place, earlier) for each in earlier.findings for place in each.locations}
    is_old = comparison.known(earlier.findings)
    rules = defaultdict[tuple[str, int], dict[str, None]](dict)
    for each in report.active:
        is_grave = each.impact == "exposure" and each.severity >= min(least, Severity.MEDIUM)
        if is_grave and each.cluster in comparison.production and is_old(each):
            changed = (place for place in each.locations if _line(place, report) not in known)
            for place in islice(changed, 1):
                rules[place.path, place.line][each.rule.id] = None
    for (path, line), names in islice(rules.items(), _MOST_LINES):
        message = f"this changed line has findings that are not new ({', '.join(names)})"
        yield Notice("compared", path, line, f"{message}: check that it opens no more")


def new_and_undecided(comparison: Comparison) -> Iterator[Notice]:
    """New clusters for production of which it is not known whether they are open."""
    first: dict[Cluster, Undecided] = {}
    for each in comparison.report.undecided:
        is_new = each.cluster not in comparison.production
        if is_new and "exposure" in _severe(each, Severity.HIGH):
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
