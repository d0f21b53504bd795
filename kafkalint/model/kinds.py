"""The closed sets of words in the model's entities. Rules read them as strings."""

from typing import Literal, get_args

Software = Literal["kafka", "zookeeper"]
"""The program that a node runs."""

SOFTWARE: tuple[Software, ...] = get_args(Software)

type TopicKind = Literal[
    "declared",  # in the files, or in the running cluster
    "default",  # stands for any topic without overrides
    "connector",  # stands for the topics that Kafka Connect creates for a source connector
    "internal",  # Kafka creates it for itself
]
"""Why a topic is in the model."""

type QuorumKind = Literal[
    "zookeeper",
    "kraft-static",  # the configuration lists the voters
    "kraft-dynamic",  # the configuration lists bootstrap servers
    "kraft-running",  # a running cluster reported the voters
]
"""What keeps the metadata, and how its voters are known."""

type DirectoryPurpose = Literal[
    "log",  # Kafka's partitions
    "metadata",  # KRaft's metadata log
    "snapshot",  # ZooKeeper's dataDir
    "journal",  # ZooKeeper's dataLogDir
]
"""What a node keeps in a data directory."""

type MountKind = Literal[
    "volume",  # a named volume or a claim
    "bind",  # a path of the host
    "anonymous",  # a volume without a name
    "pod",  # deleted with the pod
    "tmpfs",
    "secret",
    "config",
]
"""What is mounted in a container."""

type DefinitionKind = Literal[
    "service",  # of Compose
    "StatefulSet",
    "workload",  # any other Kubernetes workload
    "chart",  # the values for one role
    "strimzi",
    "cfk",
    "koperator",
]
"""What defines a node's container."""

type AlertSystem = Literal["prometheus", "grafana", "datadog", "cloudwatch"]
"""The program that evaluates an alert."""

type Guard = Literal[
    "prevent_destroy",  # Terraform's lifecycle argument
    "protect",  # Pulumi's resource option
    "retain",  # the resource stays if its declaration is removed
    "retain_replaced",  # the old resource stays if it is replaced
    "service",  # the deletion protection of the service itself
]
"""A protection of a resource against deletion."""

type GrantKind = Literal[
    "iam-policy",  # attached to principals elsewhere
    "cluster-policy",  # attached to the cluster; it names its principals
    "role-binding",
]
"""How access to a managed cluster is granted."""

type AuthenticationKind = Literal[
    "iam",
    "scram",
    "mtls",
    "oauth",
    "api-key",
    "unauthenticated",
    "other",  # only known not to be IAM
]
"""How clients authenticate to a managed cluster."""

type CredentialKind = Literal["scram-secret", "api-key", "inline"]
"""The form of the credentials for a managed cluster."""

type BrokerStatus = Literal["up", "hung", "unreachable", "fenced", "down", "unknown"]
"""The state of a broker of a running cluster."""

type TransitionKind = Literal["transition", "removal"]
"""Whether the new version of the files still has a cluster, or removes it."""

type State = Literal[
    "running",
    "stopped",  # it has zero replicas
    "refused",  # the platform rejects it
    "not-deployed",  # only an unused component or an omitted GitOps object applies it
]
"""What a revision of the files makes of a cluster."""

NodeRole = Literal[
    "broker",
    "controller",
    "zookeeper",
    "invalid",  # any other word in process.roles
]
"""What a node does in its cluster."""

NODE_ROLES: tuple[NodeRole, ...] = get_args(NodeRole)

type StorageKind = Literal[
    "volume",  # a named volume or a claim
    "host",  # a directory of the container's host
    "disk",  # of a machine, without a container
    "memory",
    "container",  # the container's own file system
    "pod",  # an emptyDir
    "anonymous",  # a volume that is new for each container, such as one that the image declares
    "hidden",  # such a volume below a mount
    "renamed",  # the path changes with each container
    "cleared",  # a temporary directory
    "emptied",  # deleted by the container's command
]
"""What holds a data directory. Only the first three are persistent."""

type Separation = Literal["required", "preferred", "none"]
"""How firmly Kubernetes keeps the pods of a node on different machines."""

type Exposure = Literal[
    "public",  # published beyond the host
    "network",  # the network of the cluster
    "loopback",  # only the host
]
"""From where a listener can be reached."""

ProvisioningTool = Literal["terraform", "cloudformation", "pulumi"]
"""The program that applies a stack."""
