"""What texts for people call the platforms."""

from __future__ import annotations

from kafkalint.knowledge.orchestrators import ORCHESTRATORS

PLATFORMS = {
    **{name: each.title for name, each in ORCHESTRATORS.items()},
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
