"""The readiness requirements with their wording, statuses and verdicts."""

from collections.abc import Collection, Container, Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from functools import cache
from typing import Any

from kafkalint.core.package_data import read_data
from kafkalint.core.phrases import Reason
from kafkalint.core.requirement_ids import REQUIREMENT_IDS, RequirementId
from kafkalint.engine.rules import rule_file
from kafkalint.model.inputs import Caveat

type EvidenceValue = int | str | Reason | tuple[str | Reason, ...]

GUIDE = "guide"
"""The selector for the violations of all requirements."""


@dataclass(frozen=True)
class Requirement:
    """One requirement of the guide for production clusters.

    Attributes:
        abbreviation: The title in a matrix that is too wide for the terminal; "" if it is short.
        synonyms: Other words for it, for which `explain` shows it too.
        guide: The sections of the guide that ask for it.
        violated_by: The condition under which a failure violates it, by "rule" or "rule/code".
        shown_first: The rules whose violations explain it better than worse ones of other rules.
    """

    id: RequirementId
    title: str
    abbreviation: str
    synonyms: tuple[str, ...]
    guide: tuple[str, ...]
    why: str
    met: str
    not_met: str
    violated_by: Mapping[str, str] = field(compare=False)
    shown_first: tuple[str, ...]

    @property
    def rules(self) -> tuple[str, ...]:
        """The ids of the rules whose findings can violate it."""
        return tuple(dict.fromkeys(name.partition("/")[0] for name in self.violated_by))

    def condition(self, rule_id: str, code: str) -> str | None:
        """Return the expression that decides whether a failure violates it; None if it cannot."""
        return self.violated_by.get(f"{rule_id}/{code}") or self.violated_by.get(rule_id)


@cache
def wording() -> Mapping[str, Any]:
    """Return the English texts, by the sections of `requirements.yaml`, such as `hints`."""
    return rule_file.parse_packaged(read_data("schemas", "data", "requirements.yaml").decode())


@cache
def load() -> Mapping[RequirementId, Requirement]:
    """Return the requirements by id, in the order of the checklist."""
    loaded = {}
    for name in REQUIREMENT_IDS:
        entry = wording()["requirements"][name]
        loaded[name] = Requirement(
            id=name,
            title=entry["title"],
            abbreviation=entry.get("abbreviation", ""),
            synonyms=tuple(entry.get("synonyms", ())),
            guide=tuple(entry["guide"]),
            why=entry["why"],
            met=entry["met"],
            not_met=entry["not-met"],
            violated_by=entry["violated-by"],
            shown_first=tuple(entry.get("shown-first", ())),
        )
    return loaded


@cache
def of_rule(rule_id: str) -> tuple[Requirement, ...]:
    """Return the requirements that the findings of a rule can violate."""
    return tuple(requirement for requirement in load().values() if rule_id in requirement.rules)


@cache
def selectors() -> frozenset[str]:
    """Return the names that stand for violations wherever a rule's id is valid."""
    return frozenset((*load(), GUIDE))


def selected(select: Collection[str], ignore: Collection[str]) -> list[RequirementId]:
    """Return the requirements that `select` names, itself or by a rule, and `ignore` does not."""
    names = []
    for entry in load().values():
        own_names = {GUIDE, entry.id}
        is_selected = not select or not {*own_names, *entry.rules}.isdisjoint(select)
        if is_selected and own_names.isdisjoint(ignore):
            names.append(entry.id)
    return names


def in_order(ids: Container[str]) -> tuple[RequirementId, ...]:
    """Return the ids of requirements in the order of the checklist."""
    return tuple(name for name in load() if name in ids)


class Status(StrEnum):
    """Whether a deployment meets a requirement."""

    MET = "met"
    NOT_MET = "not-met"
    UNKNOWN = "unknown"


@dataclass(frozen=True)
class Assessment:
    """The status of one requirement, which depends only on the deployment.

    Attributes:
        evidence: The key of the text in `requirements.yaml` that describes what was seen.
            It is "" if the requirement is not met, because the violations are the evidence.
        values: The values for the placeholders of that text and of the hint.
        hint: The key of the text that says how to decide an unknown status; otherwise "".
        caveat: The key or command without which an unknown status would be met.
        qualifiers: The keys of the texts that say what a met status rests on.
    """

    status: Status
    evidence: str = ""
    values: Mapping[str, EvidenceValue] = field(default_factory=dict)
    hint: str = ""
    caveat: Caveat | None = None
    qualifiers: tuple[str, ...] = ()

    @property
    def is_declared(self) -> bool:
        """Whether the status comes from a declaration in the configuration file."""
        return self.evidence == "declared"

    @property
    def lacks_alerts(self) -> bool:
        """Whether the status is unknown because the cluster has no alerts in the files."""
        return self.evidence in ("no-alerts", "no-lag-alert")


type Checklist = Mapping[RequirementId, Assessment]
"""The assessments of one cluster by requirement id, in the order of the report."""
