"""Amazon MSK: provisioned clusters (Standard and Express brokers) and serverless ones."""

from __future__ import annotations

from collections.abc import Iterable

from kafkalint.model import Cluster
from kafkalint.readers.cloud.platforms._policies import WITH_POLICY
from kafkalint.readers.cloud.platforms.msk import attached, provisioned, serverless
from kafkalint.readers.cloud.resource import Stack

_CLUSTERS = {"aws_msk_cluster": provisioned, "aws_msk_serverless_cluster": serverless}
TYPES = frozenset(
    {
        *_CLUSTERS,
        *WITH_POLICY,
        "aws_msk_configuration",
        "aws_msk_topic",
        "aws_mskconnect_connector",
        "aws_msk_cluster_policy",
        "aws_msk_scram_secret_association",
    }
)


def clusters(stack: Stack) -> Iterable[Cluster]:
    """Return the MSK clusters, plus one for resources of an external cluster."""
    resources = list(stack.of_type(*_CLUSTERS))
    alone = len(resources) == 1
    described = [_CLUSTERS[resource.type].cluster(stack, resource, alone) for resource in resources]
    return [*described, *attached.cluster(stack, described)]
