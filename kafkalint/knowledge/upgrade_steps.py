"""The steps from ZooKeeper to Kafka 4, for `upgrade`, the check of a change and all advice.

Their order and sources are in `changes/upgrade.json`, and their wording in `phrases.yaml`.
"""

from functools import cache
from typing import Literal, NamedTuple

from kafkalint.core.package_data import json_table
from kafkalint.core.phrases import Reason, phrase

MIGRATION_KEY = "zookeeper.metadata.migration.enable"
PROTOCOL_KEY = "inter.broker.protocol.version"
BRIDGE_RELEASE = "3.9"
"""The last release with ZooKeeper, on which a cluster migrates."""
OLDEST_UPGRADABLE = "3.3"
"""The oldest KRaft release and metadata version from which Kafka 4 supports an upgrade."""

ZOOKEEPER_ONLY_PREFIXES = (
    "zookeeper.",
    "broker.id",
    "reserved.broker.max.id",
    "control.plane.listener.name",
    PROTOCOL_KEY,
)
"""The settings that a broker drops when it switches to KRaft."""

type Phase = Literal[
    "zookeeper", "controllers-waiting", "hybrid", "dual-write", "kraft", "conflict"
]
PHASES: tuple[Phase, ...] = ("zookeeper", "controllers-waiting", "hybrid", "dual-write", "kraft")
"""The phases of a migration in their order. "conflict" is a state that it never passes through."""

StepId = Literal[
    "release-3.9",
    "protocol-3.9",
    "controllers",
    "copy-metadata",
    "brokers-to-kraft",
    "node-pools",
    "migrate",
    "finalize",
    "release",
    "metadata-version",
]
RouteName = Literal["nodes", "strimzi", "msk"]


class UpgradeStep(NamedTuple):
    """One change, which is deployed and verified before the next.

    Attributes:
        number: Its position in its route, from 1.
        phase: The phase that a cluster must have reached before it.
        before: The name of what to check before it.
        after: The name of what shows that it has succeeded.
    """

    number: int
    id: StepId
    phase: Phase
    before: str
    after: str
    is_irreversible: bool = False

    @property
    def precondition(self) -> Reason:
        """What to check before it."""
        return phrase(f"upgrade-check.{self.before}")

    @property
    def verification(self) -> Reason:
        """What shows that it has succeeded."""
        return phrase(f"upgrade-check.{self.after}")

    @property
    def wording(self) -> str:
        """The end of its keys in `phrases.yaml`, in which a dot is a separator."""
        return self.id.replace(".", "-")

    def title(self, release: str) -> Reason:
        """Return what it does, given the name of the release that it concerns: "Kafka 3.9"."""
        return phrase(f"upgrade-step.{self.wording}", release=release)

    def is_early_in(self, phase: Phase) -> bool:
        """Return whether a cluster in a phase of the migration lacks an earlier step."""
        return phase in PHASES[: PHASES.index(self.phase)]


@cache
def route(name: RouteName) -> tuple[UpgradeStep, ...]:
    """Return all steps of a way to run Kafka, in order."""
    entries = json_table("changes", "upgrade.json")[name]["steps"]
    return tuple(UpgradeStep(number, **entry) for number, entry in enumerate(entries, start=1))


def step(step_id: StepId, name: RouteName = "nodes") -> UpgradeStep:
    """Return a step of a route that has it."""
    return next(step for step in route(name) if step.id == step_id)
