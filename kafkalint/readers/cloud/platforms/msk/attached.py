"""The assignment of topics, secrets, policies and connectors to the MSK clusters of a stack."""

from dataclasses import replace
from typing import NamedTuple

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Value, any_of
from kafkalint.interpreters.stacks.resource import Resource, Stack, of_type, referenced_name
from kafkalint.interpreters.stacks.typed_arguments import belongs_to, read_settings, switch, text
from kafkalint.model import RelatedService, Topic
from kafkalint.model.managed import Connector, Credential, Grant, Managed
from kafkalint.readers.cloud.platforms import _kafka
from kafkalint.readers.cloud.platforms.msk import iam, scram

_TOPIC = "aws_msk_topic"
_CONNECTOR = "aws_mskconnect_connector"
CONNECTOR_SERVERS = ("kafka_cluster", "apache_kafka_cluster", "bootstrap_servers")
"""The path of the argument with the brokers of a connector."""
_LOG_DESTINATIONS = ("cloudwatch_logs", "firehose", "s3")


class Parts(NamedTuple):
    """Everything that belongs to one cluster, and the resources that define it."""

    topics: tuple[Topic, ...] = ()
    connector_topics: tuple[Topic, ...] = ()
    credentials: tuple[Credential, ...] = ()
    unknown_credentials_reason: Reason = NO_REASON
    grants: tuple[Grant, ...] = ()
    connectors: tuple[Connector, ...] = ()
    users: tuple[RelatedService, ...] = ()
    resources: tuple[Resource, ...] = ()

    def added_to(self, managed: Managed) -> Managed:
        """Return `managed` with the grants, credentials and connectors."""
        return replace(
            managed,
            grants=self.grants,
            credentials=self.credentials,
            unknown_credentials_reason=self.unknown_credentials_reason,
            connectors=self.connectors,
        )


def cluster_parts(stack: Stack, cluster: Resource, is_only_cluster: bool) -> Parts:
    """Return the parts of a cluster. The only one in a stack also gets the unassigned parts."""
    attached = [
        resource
        for resource in _with_cluster_arn(stack)
        if belongs_to(resource.value("cluster_arn"), cluster, is_only_cluster)
    ]
    producers = [
        connector
        for connector in stack.of_type(_CONNECTOR)
        if _connects_to(connector, cluster, is_only_cluster)
    ]
    return _parts(stack, [*attached, *producers], is_only_cluster)


def _connects_to(connector: Resource, cluster: Resource, is_only_cluster: bool) -> bool:
    servers = connector.value(*CONNECTOR_SERVERS)
    is_derived = referenced_name(servers).startswith(f"{cluster.address}.")
    return is_derived or belongs_to(servers, cluster, is_only_cluster)


def all_parts(stack: Stack) -> Parts:
    """Return the parts in a stack, whichever cluster they belong to."""
    attached = [*_with_cluster_arn(stack), *stack.of_type(_CONNECTOR)]
    return _parts(stack, attached, is_only_cluster=True)


def _with_cluster_arn(stack: Stack) -> list[Resource]:
    return list(stack.of_type(_TOPIC, *scram.ASSOCIATION_TYPES, iam.CLUSTER_POLICY))


def _parts(stack: Stack, attached: list[Resource], is_only_cluster: bool) -> Parts:
    """Convert the resources that are attached to a cluster by its ARN or its brokers."""
    # Connectors and identity policies have no `cluster_arn` that could assign them.
    connectors: list[Resource] = []
    identity_policies: list[Resource] = []
    if is_only_cluster:
        connectors += stack.of_type(_CONNECTOR)
        identity_policies += stack.of_type(*iam.IDENTITY_POLICY_TYPES)

    grants: list[Grant] = []
    for policy in of_type(attached, iam.CLUSTER_POLICY):
        grants += iam.grants(stack, policy)
    granting_policies = []
    for policy in identity_policies:
        if policy_grants := list(iam.grants(stack, policy)):
            grants += policy_grants
            granting_policies.append(policy)

    connector_topics: list[Topic] = []
    for connector in of_type(attached, _CONNECTOR):
        worker = _worker_settings(stack, connector)
        connector_topics += _kafka.created_topics(connector, "connector_configuration", worker)

    associations = of_type(attached, *scram.ASSOCIATION_TYPES)
    associated = scram.associated_secrets(stack, associations)
    users = list(scram.users(stack, associated.secrets, is_only_cluster))
    return Parts(
        topics=tuple(map(_topic, of_type(attached, _TOPIC))),
        connector_topics=tuple(connector_topics),
        credentials=tuple(scram.credentials(stack, associated.secrets, associations)),
        unknown_credentials_reason=associated.incomplete_reason or stack.incomplete_reason,
        grants=tuple(grants),
        connectors=tuple(map(_connector, connectors)),
        users=tuple(user.service for user in users),
        resources=(*attached, *connectors, *granting_policies, *(user.resource for user in users)),
    )


def _topic(resource: Resource) -> Topic:
    return _kafka.topic(
        resource,
        topic_name=resource.value("name"),
        partitions=resource.value("partition_count"),
        replicas=resource.value("replication_factor"),
        settings=resource.value("configs"),
    )


def _worker_settings(stack: Stack, connector: Resource) -> dict[str, Value[str]]:
    arn = connector.value("worker_configuration", "arn")
    configuration = stack.find(arn, "aws_mskconnect_worker_configuration")
    if configuration is None:
        return {}
    return read_settings(
        configuration.value("properties_file_content"), phrase("part.its-settings")
    ).settings


def _connector(resource: Resource) -> Connector:
    return Connector(
        str(text(resource.value("name")).or_else(resource.address)),
        resource.anchor,
        encryption=text(resource.value("kafka_cluster_encryption_in_transit", "encryption_type")),
        authentication=text(
            resource.value("kafka_cluster_client_authentication", "authentication_type")
        ),
        logs_delivered=delivers_logs(resource, "log_delivery", "worker_log_delivery"),
    )


def delivers_logs(resource: Resource, *path: str) -> Value[bool]:
    """Return whether the block at `path` of a cluster or connector enables a log destination."""
    return any_of(
        switch(resource.value(*path, destination, "enabled")) for destination in _LOG_DESTINATIONS
    )
