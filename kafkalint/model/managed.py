"""Managed cloud clusters with their network rules, policies and credentials."""

from collections.abc import Mapping
from dataclasses import field

from kafkalint.core.phrases import NO_REASON, Reason
from kafkalint.core.record import Record
from kafkalint.core.requirement_ids import RequirementId
from kafkalint.core.values import Origin, Value, absent
from kafkalint.model.addresses import Address
from kafkalint.model.entity import Entity, EntityIdentity
from kafkalint.model.kinds import CredentialKind, GrantKind

# Our choice: MSK does not document where it truncates, and "orders" is not "orders-archive".
_SHORTEST_TRUNCATED_LABEL = 12


class Ingress(Entity):
    """A rule of a firewall (a security group) that lets an address range in.

    Ports from `from_port` to `to_port`, both included; 0 to 65535 is all of them. `zookeeper`
    where the nodes of the platform's ZooKeeper stand behind the same firewall. `address` is that of
    the resource that declares it.
    """

    address: str = ""
    range: Value[str] = absent()  # "0.0.0.0/0"
    from_port: Value[int] = absent()
    to_port: Value[int] = absent()
    zookeeper: Value[bool] = absent()

    @property
    def identity(self) -> EntityIdentity:
        """Its resource, in which the order of the rules means nothing."""
        return EntityIdentity(owner=self.address)


class Grant(Entity):
    """One statement of an access policy, or a role binding.

    `actions` and `resources` are as they are written, with their wildcards; a role binding's only
    action is its role, its resource the CRN pattern.
    `has_condition` where something may narrow down who gets it. `address` is that of the resource
    that declares it.
    """

    address: str = ""
    kind: GrantKind = "iam-policy"
    principals: Value[tuple[str, ...]] = absent()
    actions: Value[tuple[str, ...]] = absent()
    resources: Value[tuple[str, ...]] = absent()
    has_condition: Value[bool] = absent()
    cluster_references: tuple[str, ...] = ()
    """The placeholders that stand for the ARN of an MSK cluster in `resources`."""

    @property
    def identity(self) -> EntityIdentity:
        """Its resource, in which the order of the statements means nothing."""
        return EntityIdentity(owner=self.address)


class Credential(Entity):
    """A SCRAM secret, an API key or inline credentials.

    `encryption_key` is the customer's own key that keeps it, absent where it is the platform's.
    """

    kind: CredentialKind = "scram-secret"
    label: Value[str] = absent()  # the secret's name
    owner: Value[str] = absent()
    encryption_key: Value[str] = absent()
    json_keys: Value[tuple[str, ...]] = absent()  # of a SCRAM secret's content
    omitted_by: Value[str] = absent()  # an association that sets the list of secrets without it
    scope: Value[str] | None = None
    """The address of an API key's managed resource; None if the key is declared elsewhere."""
    target: Value[str] = absent()  # the address of the cluster for which the key is used


class Connector(Entity):
    """A connector of MSK Connect."""

    encryption: Value[str] = absent()  # "TLS" or "PLAINTEXT", to the cluster
    authentication: Value[str] = absent()  # "IAM" or "NONE"
    logs_delivered: Value[bool] = absent()


class Managed(Record):
    """The declared configuration of a managed cluster.

    `service` is the platform, such as "msk-express" or "confluent-cloud". Platform defaults have
    the provenance PLATFORM. Fields that the platform lacks are absent.

    Attributes:
        capacity: The size of a Dedicated cluster on Confluent Cloud, in CKUs.
        storage_throughput: Whether the throughput of the volumes is provisioned.
        storage_size: The size of each broker's volume in bytes.
    """

    service: str
    name: Value[str] = absent()  # as it is written
    release: Value[str] = absent()  # of MSK, with what follows the minor version: "3.7.x.kraft"
    tier: Value[str] = absent()  # an instance type, or "basic", "standard", "dedicated"…
    availability: Value[str] = absent()  # Confluent Cloud's word for zones
    brokers: Value[int] = absent()  # absent where the platform decides by itself
    min_brokers: int = 0  # the number of brokers whose addresses are known
    capacity: Value[int] = absent()
    zones: Value[int] = absent()
    subnets: Value[int] = absent()  # the number of MSK's client subnets
    encryption_key: Value[str] = absent()  # the customer's own; absent: the platform's
    authentication: dict[str, Value[bool]] = field(default_factory=dict)
    """Whether each of "iam", "scram", "mtls", "unauthenticated", "oauth", "api-key" is enabled.
    "other" is a method that is only known not to be IAM."""
    public: Value[bool] = absent()  # reachable from the internet
    network: Value[str] = absent()  # the platform's private network that contains it
    client_encryption: Value[str] = absent()  # MSK's word for it: "TLS", "TLS_PLAINTEXT"…
    configuration: Value[bool] = absent()  # whether it has a custom configuration
    is_configured_by_module: bool = False  # its remote module creates that configuration
    configuration_name: Value[str] = absent()
    configuration_versions: Value[tuple[str, ...]] = absent()
    configured_settings: dict[str, Value[str]] | None = None  # None if not all are known
    pinned_revision: Value[int] = absent()  # a number, of a configuration in the same files
    monitoring_level: Value[str] = absent()
    open_monitoring: Value[bool] = absent()
    logs_delivered: Value[bool] = absent()
    storage_size: Value[int] = absent()
    storage_throughput: Value[bool] = absent()
    storage_autoscaling: Value[bool] = absent()
    enforces_storage_size: bool = False  # Terraform applies the declared size again
    storage_arguments: dict[str, tuple[Origin, ...]] = field(default_factory=dict)
    bootstrap_references: dict[str, tuple[Origin, ...]] = field(default_factory=dict)
    """The locations that read each `bootstrap_brokers*` attribute of the cluster."""
    tiered_storage: Value[bool] = absent()
    deletion_protection: Value[bool] = absent()
    overridden_settings: dict[str, Value[str]] = field(default_factory=dict)
    """The settings in its configuration for which the platform uses a fixed value."""
    open_ports: Value[tuple[tuple[int, int], ...]] = absent()
    """The first and the last port of every ingress rule, whatever its source."""
    port_rules: tuple[Value[tuple[int, int]], ...] = ()
    """The same for each rule separately, with the origins of both ports."""
    grants: tuple[Grant, ...] = ()
    credentials: tuple[Credential, ...] = ()
    # Why there may be more; empty where all are here.
    unknown_credentials_reason: Reason = NO_REASON
    connectors: tuple[Connector, ...] = ()


class Outputs(Record):
    """The stack outputs from which a cluster was read. Their file is never quoted or edited.

    Attributes:
        tool: "terraform" or "pulumi".
        state_command: The command that checks the whole stack; "" for a self-managed cluster.
        live_command: The command that checks the running cluster.
        files: The files of outputs that describe the cluster.
        cluster_name: Its name, only for comparisons, because it can be sensitive.
        is_name_from_host: Whether the name is only the label in an MSK host name.
        region: The AWS region in its ARN or hosts, only for comparisons; "" if there is none.
        broker_addresses: The addresses of self-managed brokers that are not local, only for
            comparisons. The port is "" if the outputs have only the host.
        names: The outputs that count because of their name, by location.
        cited: Those of them that are part of the proof of each requirement.
        stated: The switches that meet each requirement, if nothing else decides it.
        missing: The outputs that would decide each requirement.
    """

    tool: str
    state_command: str
    live_command: str
    files: tuple[str, ...]
    cluster_name: str = ""
    is_name_from_host: bool = False
    region: str = ""
    broker_addresses: frozenset[Address] = frozenset()
    names: Mapping[Origin, str] = field(default_factory=dict)
    cited: Mapping[RequirementId, tuple[str, ...]] = field(default_factory=dict)
    stated: Mapping[RequirementId, tuple[str, ...]] = field(default_factory=dict)
    missing: Mapping[RequirementId, tuple[str, ...]] = field(default_factory=dict)


def host_label(name: str) -> str:
    """Return the name of an MSK cluster as its host names spell it, before any truncation."""
    return name.replace("-", "").lower()


def is_host_label_of(label: str, name: str) -> bool:
    """Return whether a label in an MSK host name can stand for the cluster of this name."""
    if len(label) < _SHORTEST_TRUNCATED_LABEL:
        return host_label(name) == host_label(label)
    return host_label(name).startswith(host_label(label))
