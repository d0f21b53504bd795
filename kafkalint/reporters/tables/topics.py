"""The topics of a cluster, with their effective values and the findings about them."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Literal, NamedTuple

from kafkalint.core.values import Origin
from kafkalint.engine import ordering
from kafkalint.engine.findings import Finding
from kafkalint.engine.rules.problem_type import Impact
from kafkalint.model import Topic
from kafkalint.model.commands import PARTITIONS
from kafkalint.model.facts.health.partition_state import topics_affected
from kafkalint.model.facts.proven_values import REPLICAS, proven_topic_value
from kafkalint.model.facts.topics import is_used, topics, topics_by_name
from kafkalint.reporters import localization
from kafkalint.reporters.tables.cells import Cell, Cells

MIN_ISR = "min.insync.replicas"
COLUMNS = (PARTITIONS, REPLICAS, MIN_ISR, "retention.ms", "retention.bytes", "cleanup.policy")

type Status = Literal["at-risk", "unknown", "no-finding"]
_STATUS_ORDER: tuple[Status, ...] = ("at-risk", "unknown", "no-finding")
_THREATS: tuple[Impact, ...] = ("broken", "data-loss", "outage")


@dataclass(frozen=True)
class Risk:
    """A finding, without the message that it shares with other topics."""

    rule: str
    severity: str
    impact: str
    title: str
    location: str
    accepted: bool


@dataclass(frozen=True)
class TopicRow:
    """A topic, with its worst risk first and a value for each of `COLUMNS`."""

    name: str
    kind: str
    location: str
    status: Status
    risks: list[Risk]
    values: dict[str, Cell]


class TopicTable(NamedTuple):
    """The topics of a cluster, the worst first, and the risks that are about none in particular."""

    topics: list[TopicRow]
    risks: list[Risk]


def topic_table(cells: Cells) -> TopicTable:
    """Return the declared topics, the used internal ones and the brokers' defaults."""
    report = cells.report
    cluster = cells.cluster
    reported = report.findings_of(cluster)
    # A topic is at risk also where `check` prints only the cause, or only a failed requirement.
    unlisted = [item for item in (*report.implied, *report.deselected) if item.cluster is cluster]
    shared = [item for item in reported if item.impact in _THREATS and not _topic_names(item)]
    shared.sort(key=ordering.priority)
    return TopicTable(_rows(cells, _by_topic([*reported, *unlisted])), _risks(cells, shared))


def _rows(cells: Cells, findings_by_topic: Mapping[str, list[Finding]]) -> list[TopicRow]:
    cluster = cells.cluster
    undecided_names = _undecided_topics(cells)
    uses = Counter(origin for topic in cluster.declared_topics for origin in set(_origins(topic)))
    ranked = []
    for topic in topics(cluster):
        findings = findings_by_topic.get(topic.name, [])
        if not findings and not is_used(topic):
            continue
        if topic.kind == "internal" and topics_by_name(cluster).get(topic.name, topic) is not topic:
            continue  # The files declare or alter it, which has a row of its own.
        status: Status = "no-finding"
        if findings:
            status = "at-risk"
        elif topic.name in undecided_names or _has_unknown_durability(topic):
            status = "unknown"
        row = TopicRow(
            name=cells.report.hide(topic.name),
            kind="unnamed" if topic.unnamed else topic.kind,
            location=cells.location(_primary_origin(topic, findings, uses)),
            status=status,
            risks=_risks(cells, findings),
            values={key: topic_cell(cells, topic, key) for key in COLUMNS},
        )
        priority = ordering.priority(findings[0]) if findings else ()
        ranked.append(((_STATUS_ORDER.index(status), priority, topic.kind != "declared"), row))
    ranked.sort(key=lambda entry: (entry[0], entry[1].name))
    return [row for _, row in ranked]


def _has_unknown_durability(topic: Topic) -> bool:
    for caveat in topic.cluster.gaps.caveats:
        if "replication" in caveat.requirements or "min-isr" in caveat.requirements:
            return True
    return any(proven_topic_value(topic, key).is_unknown for key in (REPLICAS, MIN_ISR))


def topic_cell(cells: Cells, topic: Topic, key: str) -> Cell:
    """Return the cell of one of `COLUMNS`, or of any other setting."""
    value = proven_topic_value(topic, key)
    if key in (PARTITIONS, REPLICAS):
        return cells.fact(value)
    return cells.setting(key, value, "topic")


def _undecided_topics(cells: Cells) -> set[str]:
    names: set[str] = set()
    for check in cells.report.undecided:
        if check.cluster is cells.cluster and check.rule.kind == "topic":
            names.update(entity.name for entity in check.entities)
    return names


def _origins(topic: Topic) -> list[Origin]:
    """Return where it is declared, and where its values are written."""
    values = (topic.partitions, topic.replicas, *topic.settings.values())
    return [topic.anchor.source, *(value.origins[0].source for value in values if value.origins)]


def _primary_origin(topic: Topic, findings: Sequence[Finding], uses: Counter[Origin]) -> Origin:
    """Return the line of its worst risk, or else a line that is its own: a loop declares many."""
    if topic.cluster.running is not None:
        return topic.anchor
    blamed = [finding.locations[0].source for finding in findings]
    if topic.kind != "declared":
        return next(iter(blamed), topic.anchor)
    own = [origin for origin in _origins(topic) if uses[origin] == 1]
    candidates = [*(origin for origin in blamed if origin in own), *own]
    return next(iter(candidates), topic.anchor)


def _topic_names(finding: Finding) -> set[str]:
    names = {topic.name for topic in finding.entities("topic")}
    for problem in finding.entities("partition-problem"):
        names.update(topics_affected(problem).known_part or ())
    return names


def _by_topic(findings: Iterable[Finding]) -> dict[str, list[Finding]]:
    threats = (finding for finding in findings if finding.impact in _THREATS)
    by_name = defaultdict(list)
    for finding in sorted(threats, key=ordering.priority):
        for name in _topic_names(finding):
            by_name[name].append(finding)
    return by_name


def _risks(cells: Cells, findings: Iterable[Finding]) -> list[Risk]:
    """Return one risk for each problem code."""
    risks: dict[str, Risk] = {}
    for finding in findings:
        if finding.name not in risks:
            risks[finding.name] = Risk(
                rule=finding.rule.id,
                severity=finding.severity.word,
                impact=finding.impact,
                title=finding.rule.problem(finding.code, localization.current()).title,
                location=cells.location(finding.locations[0]),
                accepted=not finding.is_active,
            )
    return list(risks.values())
