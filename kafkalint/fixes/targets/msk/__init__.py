"""The steps for Amazon MSK in Terraform."""

from kafkalint.fixes.editing.draft import TargetStep
from kafkalint.fixes.targets.msk import access, alarms, configuration
from kafkalint.model import Cluster


def _is_msk(cluster: Cluster) -> bool:
    is_terraform = cluster.provisioned is not None and cluster.anchor.path.endswith(".tf")
    return is_terraform and cluster.platform.startswith("msk")


def _is_provisioned(cluster: Cluster) -> bool:
    return _is_msk(cluster) and cluster.platform != "msk-serverless"


STEPS = (
    TargetStep(("quorum", "zones"), _is_provisioned, configuration.ask_for_zones, only_asks=True),
    TargetStep(("tls", "authentication", "acls"), _is_msk, access.secure),
    TargetStep(("tls",), _is_provisioned, access.require_tls),
    TargetStep(("replication", "min-isr", "acls"), _is_provisioned, configuration.attach),
    TargetStep(("replication", "min-isr"), _is_provisioned, configuration.replicate),
    TargetStep(("acls",), _is_provisioned, configuration.deny_by_default),
    TargetStep(("monitoring",), _is_msk, alarms.add_actions),
    TargetStep(("monitoring",), _is_msk, alarms.add_alarms),
)
