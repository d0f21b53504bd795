"""The CloudWatch metrics that show the state of an MSK cluster at the DEFAULT monitoring level.

Source: Amazon MSK developer guide, the metrics of Standard brokers, Express brokers and Serverless.
"""

from kafkalint.knowledge.platforms import Platform

ACTIVE_CONTROLLER = "ActiveControllerCount"
PARTITIONS = "GlobalPartitionCount"
OFFLINE = "OfflinePartitionsCount"
UNDER_MIN_ISR = "UnderMinIsrPartitionCount"
UNDER_REPLICATED = "UnderReplicatedPartitions"
DISK_USED = "KafkaDataLogsDiskUsed"
LAG = "SumOffsetLag"

CLUSTER_DIMENSION = "Cluster Name"
BROKER_DIMENSION = "Broker ID"
GROUP_DIMENSION = "Consumer Group"
TOPIC_DIMENSION = "Topic"

PERIOD_SECONDS = 60
MAX_AGE_MINUTES = 10
"""Our choice: MSK publishes every minute, but data points can arrive several minutes late."""


def is_published(metric: str, platform: Platform) -> bool:
    """Return whether a kind of MSK cluster is known to publish one of these metrics."""
    if metric in (OFFLINE, UNDER_MIN_ISR, UNDER_REPLICATED):
        return platform.publishes_partition_metrics
    if metric in platform.not_emitted:
        return False
    return metric in platform.own_metrics or metric in platform.metrics.get("DEFAULT", ())
