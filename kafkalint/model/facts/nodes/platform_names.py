"""Platform display names, and the Helm chart that installs a cluster."""

from __future__ import annotations

from kafkalint.knowledge.orchestrators import ORCHESTRATORS

PLATFORMS = {
    **{name: orchestrator.title for name, orchestrator in ORCHESTRATORS.items()},
    "vm": "self-managed",
    "strimzi": "Strimzi",
    "helm": "Helm",
    "cfk": "Confluent for Kubernetes",
    "koperator": "koperator",
    "msk": "Amazon MSK",
    "msk-express": "Amazon MSK Express",
    "msk-serverless": "Amazon MSK Serverless",
    "confluent-cloud": "Confluent Cloud",
    "aiven": "Aiven for Apache Kafka",
    "kafka": "a cluster described elsewhere",
    "live": "live cluster",
}
