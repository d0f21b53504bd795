"""Load the examples that meet every requirement, and find the requirements that edits break."""

from pathlib import Path

from invocation import audit_files

from kafkalint.core.requirement_ids import REQUIREMENT_IDS
from kafkalint.engine.requirements import Status

EXAMPLES = Path(__file__).parents[2] / "examples"
CREATE = "kafka-topics.sh --bootstrap-server kafka-1.example.com:9092 --create --topic orders"
ONE_REPLICA = f"{CREATE} --replication-factor 1"
LOWER_MIN_ISR = "kafka-configs.sh --alter --broker-defaults --add-config min.insync.replicas=1"
ALL_UNKNOWN = dict.fromkeys(REQUIREMENT_IDS, "unknown")
MIN_ISR_UNKNOWN = {"min-isr": "unknown"}
DURABILITY_UNKNOWN = {"replication": "unknown", "min-isr": "unknown"}


def example(name: str, directory: str = "") -> dict[str, str]:
    """Return the files of `examples/<name>`, with `directory` as a prefix of their paths."""
    root = EXAMPLES / name
    files = [path for path in root.rglob("*") if path.is_file()]
    return {str(directory / path.relative_to(root)): path.read_text() for path in files}


def unmet_requirements(directory: str = "") -> dict[str, str]:
    """Audit the working directory, and return the statuses other than "met", by requirement.

    `directory` selects the cluster if there are several.
    """
    report = audit_files(select=("guide",))
    (cluster,) = [
        cluster for cluster in report.kafka_clusters if cluster.anchor.path.startswith(directory)
    ]
    checklist = report.checklist_of(cluster)
    return {name: row.status.value for name, row in checklist.items() if row.status != Status.MET}
