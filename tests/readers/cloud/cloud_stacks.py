"""Build in-memory stacks of cloud resources, with a distinct source line for each argument."""

from typing import Any

from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Origin, Span, Value, unknown
from kafkalint.interpreters.stacks.assembled_text import LocatedText
from kafkalint.interpreters.stacks.resource import Reference, Resource, Stack, identities
from kafkalint.model import Cluster
from kafkalint.readers.alerts.assignment.monitoring import attach_alerts
from kafkalint.readers.cloud.platforms import clusters

PATH = "main.tf"


class File:
    """A fake source file that assigns consecutive line numbers to values as their locations."""

    def __init__(self, path: str = PATH) -> None:
        self.path = path
        self.line = 0

    def next_origin(self) -> Origin:
        self.line += 1
        return Origin(self.path, Span(self.line, 1, self.line, 20))

    def value(self, data: Any, origin: Origin) -> Value[Any]:
        """Wrap Python data in `Value` objects with locations; a `Value` keeps its own location."""
        if isinstance(data, Value):
            return data if data.origins else data.at((origin,))
        if isinstance(data, dict):
            return Value({k: self.value(v, self.next_origin()) for k, v in data.items()}, (origin,))
        if isinstance(data, list):
            return Value(tuple(self.value(item, origin) for item in data), (origin,))
        if isinstance(data, str) and "\n" in data:
            return Value(
                LocatedText(data, tuple(self.next_origin() for _ in data.splitlines())), (origin,)
            )
        return Value(data, (origin,))


def stack(*resources: tuple[str, str, dict[str, Any]], **options: Any) -> Stack:
    """Build a stack from (type, name, arguments) tuples; a block is a dict or a list of dicts."""
    file = File()
    built = []
    for kind, name, arguments in resources:
        anchor = file.next_origin()
        guards = arguments.pop("guards", {})
        extra_names = arguments.pop("identities", ())
        values = {key: file.value(data, file.next_origin()) for key, data in arguments.items()}
        address = f"{kind}.{name}"
        names = (*extra_names, *identities(values))
        built.append(Resource(kind, address, anchor, values, guards=guards, identities=names))
    return Stack("infra", Origin(PATH, Span(1, 1, 1, 1)), tuple(built), (PATH,), **options)


def ref(address: str, attribute: str = "arn") -> Reference:
    return Reference(address, attribute)


def var(name: str) -> Value[Any]:
    return unknown(verbatim(f"var.{name} has no value"))


def only_cluster(source: Stack) -> Cluster:
    """Return the only cluster of a stack, with its alerts attached."""
    reading = clusters(source)
    attached = attach_alerts(reading.clusters, reading.alerts)
    assert len(attached) == 1, attached
    return attached[0]


COMPLIANT_PROPERTIES = """auto.create.topics.enable=false
default.replication.factor=3
min.insync.replicas=2
unclean.leader.election.enable=false
allow.everyone.if.no.acl.found=false
log.message.timestamp.after.max.ms=3600000
"""


def compliant_msk(**changes: Any) -> tuple[str, str, dict[str, Any]]:
    """Return a provisioned MSK cluster without findings; pass None to omit an argument."""
    arguments: dict[str, Any] = {
        "cluster_name": "orders",
        "kafka_version": "3.8.x",
        "number_of_broker_nodes": 3,
        "enhanced_monitoring": "PER_BROKER",
        "configuration_info": [
            {
                "arn": ref("aws_msk_configuration.this"),
                "revision": ref("aws_msk_configuration.this", "latest_revision"),
            }
        ],
        "broker_node_group_info": [
            {
                "instance_type": "kafka.m7g.large",
                "client_subnets": [ref(f"aws_subnet.{zone}", "id") for zone in "abc"],
                "security_groups": [ref("aws_security_group.msk", "id")],
                "storage_info": [{"ebs_storage_info": [{"volume_size": 1000}]}],
            }
        ],
        "encryption_info": [
            {
                "encryption_at_rest_kms_key_arn": ref("aws_kms_key.msk"),
                "encryption_in_transit": [{"client_broker": "TLS", "in_cluster": True}],
            }
        ],
        "client_authentication": [{"sasl": [{"iam": True}]}],
        "open_monitoring": [{"prometheus": [{"jmx_exporter": [{"enabled_in_broker": True}]}]}],
        "logging_info": [
            {"broker_logs": [{"cloudwatch_logs": [{"enabled": True, "log_group": "msk"}]}]}
        ],
        "guards": {"prevent_destroy": Value(True)},
    }
    arguments.update(changes)
    return (
        "aws_msk_cluster",
        "this",
        {key: value for key, value in arguments.items() if value is not None},
    )


def supporting_resources(
    properties: str | None = COMPLIANT_PROPERTIES,
) -> list[tuple[str, str, dict[str, Any]]]:
    """Return the subnets, configuration and other resources that `compliant_msk` needs."""
    resources: list[tuple[str, str, dict[str, Any]]] = [
        ("aws_subnet", zone, {"availability_zone": f"eu-central-1{zone}"}) for zone in "abc"
    ]
    if properties is not None:
        resources.append(
            (
                "aws_msk_configuration",
                "this",
                {"name": "orders", "server_properties": properties},
            )
        )
    resources.append(("aws_kms_key", "msk", {"enable_key_rotation": True}))
    resources.append(
        (
            "aws_security_group",
            "msk",
            {
                "ingress": [
                    {
                        "from_port": 9098,
                        "to_port": 9098,
                        "protocol": "tcp",
                        "cidr_blocks": ["10.0.0.0/16"],
                    }
                ]
            },
        )
    )
    resources.append(
        (
            "aws_appautoscaling_target",
            "msk",
            {
                "service_namespace": "kafka",
                "scalable_dimension": "kafka:broker-storage:VolumeSize",
                "resource_id": ref("aws_msk_cluster.this"),
            },
        )
    )
    resources.append(
        ("aws_appautoscaling_policy", "msk", {"resource_id": ref("aws_msk_cluster.this")})
    )
    return resources
