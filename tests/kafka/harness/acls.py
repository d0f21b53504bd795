"""Build the ACL bindings and filters that confluent-kafka's admin client takes."""

from confluent_kafka.admin import (
    AclBinding,
    AclBindingFilter,
    AclOperation,
    AclPermissionType,
    ResourcePatternType,
    ResourceType,
)

ANY_ACL = AclBindingFilter(
    ResourceType.ANY,
    None,
    ResourcePatternType.ANY,
    None,
    None,
    AclOperation.ANY,
    AclPermissionType.ANY,
)
ALL_RESOURCES = (
    (ResourceType.BROKER, "kafka-cluster"),
    (ResourceType.TOPIC, "*"),
    (ResourceType.GROUP, "*"),
)


def allow(
    principal: str,
    operation: AclOperation,
    resource_type: ResourceType,
    name: str,
    pattern: ResourcePatternType = ResourcePatternType.LITERAL,
    host: str = "*",
) -> AclBinding:
    """Return an ACL that allows a principal to perform an operation on the resource `name`."""
    return AclBinding(
        resource_type, name, pattern, principal, host, operation, AclPermissionType.ALLOW
    )
