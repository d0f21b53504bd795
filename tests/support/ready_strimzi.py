"""Build and audit variants of `examples/strimzi`, which meets all nine readiness requirements."""

from pathlib import Path
from typing import Any

import yaml
from ready_clusters import example, unmet_requirements


def resource(kind: str, changes: dict[str, object] | None = None) -> dict[str, Any]:
    """Return a resource of `examples/strimzi` with `changes` by dotted path; None removes a key."""
    documents = yaml.safe_load_all("---\n".join(example("strimzi").values()))
    document: dict[str, Any] = next(item for item in documents if item["kind"] == kind)
    for path, value in (changes or {}).items():
        *parents, key = path.split(".")
        parent: Any = document
        for name in parents:
            parent = parent[int(name)] if name.isdigit() else parent.setdefault(name, {})
        if value is None:
            del parent[key]
        else:
            parent[key] = value
    return document


def child_resource(kind: str, spec: dict[str, object], **metadata: object) -> dict[str, Any]:
    """Return a resource, such as a KafkaTopic, that belongs to the cluster in examples/strimzi."""
    defaults = {"name": "orders", "labels": {"strimzi.io/cluster": "events"}}
    header = {"apiVersion": "kafka.strimzi.io/v1", "kind": kind}
    return {**header, "metadata": defaults | metadata, "spec": spec}


def write_example_with(*resources: dict[str, Any]) -> None:
    """Write `examples/strimzi`, in which `resources` replace those of the same kinds."""
    replaced = {document["kind"] for document in resources}
    kinds = ("Kafka", "KafkaNodePool", "ConfigMap", "PodMonitor", "PrometheusRule")
    documents = [*resources, *(resource(kind) for kind in kinds if kind not in replaced)]
    Path("kafka.yaml").write_text(yaml.safe_dump_all(documents, sort_keys=False))


def audit_example_with(*resources: dict[str, Any]) -> dict[str, str]:
    """Write and audit such a variant, and return the statuses other than "met", by requirement."""
    write_example_with(*resources)
    return unmet_requirements()
