"""A cluster in a few words: what runs it, how many nodes, for which environment it is judged."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable
from datetime import UTC, datetime

from kafkalint.facts.nodes import node_roles
from kafkalint.facts.quorum import voters
from kafkalint.findings import Environment, Finding, Severity
from kafkalint.model import Cluster
from kafkalint.reporters._language import say
from kafkalint.reporters.text.paint import Paint, plural
from kafkalint.safety.visible import visible, visible_name


def headline(cluster: Cluster) -> list[str]:
    """ "compose.yml", "Kafka 3.9", "3 brokers", "orders", the least important last.

    Of a running cluster: its ID, when it was read, how many brokers are up, and an address.
    """
    path, name = visible_name(cluster.path), visible_name(cluster.name)
    running = cluster.running
    if running is None:
        is_named = cluster.id == cluster.name and "#" not in name  # by the user
        parts = [name if is_named else path or name, *version(cluster), *members(cluster)]
        return parts if name in parts or name.startswith(f"{path}#") else [*parts, name]
    taken = running.taken_at
    time = f"live at {datetime.fromtimestamp(taken, UTC):%H:%M} UTC" if taken else "live"
    return [name, time, *_up(cluster), *map(visible, running.bootstrap[:1]), *version(cluster)]


def _up(cluster: Cluster) -> list[str]:
    """ "2 of 3 brokers up" where some are down, else the members."""
    brokers = node_roles.brokers(cluster)
    up = [node for node in brokers if node.is_up.or_else(True)]
    if len(up) == len(brokers):
        return members(cluster)
    return [say(f"{len(up)} of {plural(len(brokers), 'broker')} up")]


def version(cluster: Cluster) -> list[str]:
    """ "Kafka 3.9"; empty where the version is unknown."""
    number = node_roles.kafka_version(cluster)
    if number.is_known:
        return [f"Kafka {visible(number.data)}"]
    return []


def members(cluster: Cluster) -> list[str]:
    """ "3 brokers", "3 ZooKeeper servers"; empty where no node is described.

    A platform that decides by itself how many brokers it runs has one node that stands for all.
    """
    brokers, controllers = node_roles.brokers(cluster), node_roles.controllers(cluster)
    combined = {id(node) for node in brokers} & {id(node) for node in controllers}
    zookeepers = node_roles.zookeepers(cluster)
    members = []
    decides = cluster.managed is not None and cluster.managed.brokers.is_absent
    numbers = [] if decides and len(brokers) == 1 else [node_roles.copies(node) for node in brokers]
    if numbers and all(number.is_known for number in numbers):
        kind = "broker and controller" if len(combined) == len(brokers) else "broker"
        kinds = "brokers and controllers" if len(combined) == len(brokers) else "brokers"
        members.append(plural(sum(number.data for number in numbers), kind, kinds))
    if len(controllers) > len(combined) or (combined and len(combined) < len(brokers)):
        members.append(plural(len(controllers), "controller"))
    if zookeepers:  # one file may be that of all servers
        votes = voters.quorum(cluster)
        listed = votes.size.or_else(0) if votes is not None and votes.kind == "zookeeper" else 0
        members.append(plural(max(listed, len(zookeepers)), "ZooKeeper server"))
    return members


def severities(counts: Counter[Severity], paint: Paint) -> str:
    """ "2 critical, 1 high", most severe first."""
    return ", ".join(
        paint(say(f"{counts[severity]} {severity.word}"), severity.word)
        for severity in reversed(Severity)
        if counts[severity] > 0
    )


def badness(findings: Iterable[Finding]) -> list[int]:
    """How many findings there are of each severity, the worst first: what is greater is worse."""
    counts = Counter(finding.severity for finding in findings)
    return [counts[severity] for severity in reversed(Severity)]


def in_short(findings: Iterable[Finding], paint: Paint) -> str:
    """ "6 critical, 7 high, 3 others"."""
    counts = Counter(finding.severity for finding in findings)
    serious = Counter({each: counts[each] for each in (Severity.CRITICAL, Severity.HIGH)})
    others = counts.total() - serious.total()
    if not serious.total():
        return severities(counts, paint)
    summary = severities(serious, paint)
    return f"{summary}, {plural(others, 'other')}" if others else summary


def judged_for(environment: Environment, findings: Collection[Finding], paint: Paint) -> str:
    """Why a cluster with these `findings` was judged for an environment, and what another does."""
    name, reason = say(environment.name), say(environment.reason)
    if not environment.other:
        return say(f"Judged for {name} ({reason}).")
    line = environment.origin.line if environment.origin else 0
    place = f" (line {line})" if line else ""
    change = other_choice([environment], findings, paint)
    return say(f"Judged for {name}: {reason}{place}. {change}".rstrip())


def other_choice(
    environments: Collection[Environment], findings: Collection[Finding], paint: Paint
) -> str:
    """What the other choice would change for the clusters of these `environments`."""
    if not findings and all(not each.other_counts for each in environments):
        return ""
    other, counts = "", Counter[Severity]()
    for environment in environments:
        other = environment.other
        counts.update(environment.other_counts)
    if other == "production":
        counts.subtract(finding.severity for finding in findings)
        serious = Counter({each: counts[each] for each in (Severity.CRITICAL, Severity.HIGH)})
        added = severities(serious, paint) or plural(max(0, counts.total()), "minor finding")
        return say(f"--env production adds {added}.")
    if any(finding.also_in for finding in findings):
        return ""  # the counts are those of each cluster by itself
    return say(f"--env {other} leaves {counts.total()} of {len(findings)}.")
