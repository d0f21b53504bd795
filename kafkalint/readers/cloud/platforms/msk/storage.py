"""The volumes of MSK brokers, and their scaling by Application Auto Scaling."""

from collections.abc import Iterator

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Origin, Value, known, unknown
from kafkalint.interpreters.stacks.resource import Resource, Stack
from kafkalint.interpreters.stacks.typed_arguments import integer, refers_to, switch, text

_GIB = 1 << 30
_GROUP = "broker_node_group_info"
_VOLUME = (_GROUP, "storage_info", "ebs_storage_info")
_STORAGE_DIMENSION = "kafka:broker-storage:VolumeSize"


def volume_size(cluster: Resource) -> Value[int]:
    """Return the size of each broker's volume in bytes."""
    size = cluster.value(*_VOLUME, "volume_size")
    if size.is_absent:
        size = cluster.value(_GROUP, "ebs_volume_size")
    return _bytes(size)


def _bytes(gibibytes: Value[object]) -> Value[int]:
    return integer(gibibytes).map(lambda number: number * _GIB)


def has_provisioned_throughput(cluster: Resource) -> Value[bool]:
    """Return whether the volumes have provisioned throughput."""
    return switch(cluster.value(*_VOLUME, "provisioned_throughput", "enabled"))


def explicit_arguments(cluster: Resource) -> Iterator[tuple[str, tuple[Origin, ...]]]:
    """Yield the name and origins of each storage argument that is known to be set."""
    storage = cluster.value(_GROUP, "storage_info")
    if storage.is_known and storage.data != ():
        yield "storage_info", storage.origins
    if (mode := text(cluster.value("storage_mode"))).is_known:
        yield "storage_mode", mode.origins


def enforces_size(cluster: Resource) -> bool:
    """Return whether Terraform manages the cluster and does not ignore changes of its volumes."""
    ignored = cluster.ignored_changes
    words = ("all", "volume", "broker_node")
    return ignored is not None and not any(word in ignored for word in words)


def autoscaling(
    stack: Stack, cluster: Resource, size: Value[int], is_only_cluster: bool
) -> Value[bool]:
    """Return whether broker storage grows automatically beyond `size` bytes."""
    for target in stack.of_type("aws_appautoscaling_target"):
        if not _is_storage_target(target):
            continue
        resource_id = target.value("resource_id")
        if is_only_cluster or refers_to(resource_id, cluster):
            return _target_grows_storage(stack, cluster, target, size)
        if resource_id.is_unknown:
            return unknown(phrase("msk.other-storage"), target.anchor)

    if stack.incomplete_reason:
        return unknown(stack.incomplete_reason, cluster.anchor)
    size_origins = size.origins if size.is_known else ()
    return known(False, *cluster.places, *size_origins)


def _is_storage_target(target: Resource) -> bool:
    dimension = target.value("scalable_dimension")
    if dimension.is_known:
        return dimension.data == _STORAGE_DIMENSION
    return target.value("service_namespace").or_else("") == "kafka"


def _target_grows_storage(
    stack: Stack, cluster: Resource, target: Resource, size: Value[int]
) -> Value[bool]:
    if target.uncertain:
        return unknown(target.uncertain, target.anchor)
    max_size = _bytes(target.value("max_capacity"))
    if max_size.is_known and size.is_known and max_size.data <= size.data:
        return known(False, *max_size.origins, *size.origins)
    return _has_scaling_policy(stack, cluster, target)


def _has_scaling_policy(stack: Stack, cluster: Resource, target: Resource) -> Value[bool]:
    """Return whether a policy scales the target, which by itself only sets the limits."""
    for policy in stack.of_type("aws_appautoscaling_policy"):
        if policy.value("scalable_dimension").or_else(_STORAGE_DIMENSION) != _STORAGE_DIMENSION:
            continue
        scaled = policy.value("resource_id")
        if scaled.is_absent:
            scaled = policy.value("scaling_target_id")
        has_same_id = scaled.equals(target.value("resource_id"))
        if has_same_id or refers_to(scaled, cluster) or refers_to(scaled, target):
            if policy.uncertain:
                return unknown(policy.uncertain, policy.anchor)
            return known(True, target.anchor)
        if scaled.is_unknown:
            return unknown(phrase("msk.other-scaling-target"), policy.anchor)

    if stack.incomplete_reason:
        return unknown(stack.incomplete_reason, target.anchor)
    return known(False, target.anchor)
