"""ACLs and client quotas."""

from typing import Any

import kafka.errors as kafka_errors
import kafka.protocol.admin as messages
from kafka.admin import ACLOperation, ACLPermissionType, ACLResourcePatternType, ResourceType

from kafkalint.network.read_only_client import ApiError, Reader, check, enum_name, refusal
from kafkalint.readers.live.snapshot import Acl, Quota, QuotaEntity, Snapshot

ANY = 1


def fetch_acls(reader: Reader, cluster: Snapshot) -> Snapshot:
    """Fetch all ACLs and record whether the brokers have an authorizer."""
    request = messages.DescribeAclsRequest(
        resource_type_filter=ANY,
        resource_name_filter=None,
        pattern_type_filter=ANY,
        principal_filter=None,
        host_filter=None,
        operation=ANY,
        permission_type=ANY,
    )
    answer = reader.fetch(request)
    error = kafka_errors.for_code(answer.error_code)
    if issubclass(error, kafka_errors.SecurityDisabledError):
        return Snapshot(acls=(), authorizer=False)
    if issubclass(error, kafka_errors.ClusterAuthorizationFailedError):
        failed = refusal("DescribeAcls", "cluster", ApiError(answer.error_code))
        return Snapshot(authorizer=True, refusals=(failed,))
    check(answer.error_code, answer.error_message)
    acls = [_acl(resource, acl) for resource in answer.resources for acl in resource.acls]
    return Snapshot(acls=tuple(acls), authorizer=True)


def _acl(resource: Any, answer: Any) -> Acl:
    return Acl(
        enum_name(ResourceType, resource.resource_type),
        resource.resource_name,
        enum_name(ACLResourcePatternType, resource.pattern_type),
        answer.principal,
        answer.host,
        enum_name(ACLOperation, answer.operation),
        enum_name(ACLPermissionType, answer.permission_type),
    )


def fetch_quotas(reader: Reader, cluster: Snapshot) -> Snapshot:
    """Fetch all client quotas."""
    answer = reader.fetch(messages.DescribeClientQuotasRequest(components=[], strict=False))
    check(answer.error_code, answer.error_message)
    return Snapshot(quotas=tuple(map(_quota, answer.entries or ())))


def _quota(entry: Any) -> Quota:
    entity = tuple(QuotaEntity(part.entity_type, part.entity_name) for part in entry.entity)
    return Quota(entity, {quota.key: quota.value for quota in entry.values})
