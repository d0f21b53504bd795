"""The steps for Amazon MSK in Terraform."""

from __future__ import annotations

from kafkalint.fixes.editing.draft import Step
from kafkalint.fixes.targets.msk import access, alarms, configuration
from kafkalint.model import Cluster


def _is_msk(cluster: Cluster) -> bool:
    is_terraform = cluster.provisioned is not None and cluster.anchor.path.endswith(".tf")
    return is_terraform and cluster.platform.startswith("msk")


def _is_provisioned(cluster: Cluster) -> bool:
    return _is_msk(cluster) and cluster.platform != "msk-serverless"


STEPS = (
    Step(("quorum", "zones"), _is_provisioned, configuration.ask_for_zones, only_asks=True),
    Step(("tls", "authentication", "acls"), _is_msk, access.secure),
    Step(("replication", "min-isr", "acls"), _is_provisioned, configuration.attach),
    Step(("replication", "min-isr"), _is_provisioned, configuration.replicate),
    Step(("acls",), _is_provisioned, configuration.deny_by_default),
    Step(("monitoring",), _is_msk, alarms.add_actions),
    Step(("monitoring",), _is_msk, alarms.add_alarms),
)
