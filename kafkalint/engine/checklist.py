"""The readiness checklist of a cluster: a status for each requirement, and the verdict."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum

EvidenceValue = int | str | tuple[str, ...]


class Status(StrEnum):
    """Whether a deployment meets a requirement."""

    MET = "met"
    NOT_MET = "not-met"
    UNKNOWN = "unknown"


class Verdict(StrEnum):
    """Whether a cluster is fit for its environment, from worst to best."""

    NOT_READY = "not-ready"
    UNCONFIRMED = "unconfirmed"
    READY = "ready"


@dataclass(frozen=True)
class Assessment:
    """The status of one requirement, which depends only on the deployment.

    Attributes:
        evidence: The key of the text in `requirements.yaml` that describes what was seen.
        values: The values for the placeholders of that text and of the hint.
        hint: The key of the text that says how to decide an unknown status, or where to find the
            findings for one that is not met; otherwise "".
    """

    status: Status
    evidence: str
    values: Mapping[str, EvidenceValue] = field(default_factory=dict)
    hint: str = ""

    @property
    def is_declared(self) -> bool:
        """Whether the status comes from a declaration in the configuration file."""
        return self.evidence == "declared"


Checklist = Mapping[str, Assessment]
"""The assessments of one cluster by requirement id, in the order of the report."""
