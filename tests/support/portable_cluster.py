"""Write one description of a cluster as the input files of each supported platform."""

import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field

import yaml

from kafkalint.readers.live import snapshot

UNRESOLVED = "${UNSET}"
"""A reference to an unset variable, which makes a value unknown."""
SNAPSHOT_FILE = "snapshot.json"

RACK = "broker.rack"
REPLICAS = "default.replication.factor"
OFFSETS_REPLICAS = "offsets.topic.replication.factor"
MIN_ISR = "min.insync.replicas"
AUTHORIZER = "authorizer.class.name"
ALLOW_EVERYONE = "allow.everyone.if.no.acl.found"
SUPER_USERS = "super.users"
LOG_DIRS = "log.dirs"
# Listener names. As keys of the settings in a `Spec`, they set the listener's security protocol.
CLIENTS, BROKERS, CONTROLLER = "CLIENTS", "BROKERS", "CONTROLLER"

_DATA_DIRECTORY = "/var/lib/kafka/data"
_READY_SETTINGS = {
    REPLICAS: "3",
    OFFSETS_REPLICAS: "3",
    MIN_ISR: "2",
    AUTHORIZER: "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    ALLOW_EVERYONE: "false",
    SUPER_USERS: "User:CN=kafka",
    LOG_DIRS: _DATA_DIRECTORY,
    CLIENTS: "SASL_SSL",
    BROKERS: "SSL",
    CONTROLLER: "SSL",
}
_PORTS = {CLIENTS: 9092, CONTROLLER: 9093, BROKERS: 9094}
_PROMETHEUS_METRICS = {
    "replicas": "kafka_server_replicamanager_underreplicatedpartitions",
    "offline": "kafka_controller_kafkacontroller_offlinepartitionscount",
    "lag": "kafka_consumergroup_lag",
}


@dataclass(frozen=True)
class Spec:
    """A cluster that meets every requirement, unless an argument overrides a default.

    Attributes:
        brokers: The number of brokers; None for an unresolved number.
        all_brokers: Settings and listener protocols of all brokers; "" unsets a setting.
        last_broker: Overrides for the last broker only.
        bind: The bind address by listener.
        alerts: The conditions that have an alert, such as "lag" for consumer lag.
        alerted_brokers: The number of brokers that the alarms of MSK cover.
    """

    brokers: int | None = 3
    voters: int = 3
    zones: tuple[str, ...] = ("a", "b", "c")
    all_brokers: Mapping[str, str] = field(default_factory=dict)
    last_broker: Mapping[str, str] = field(default_factory=dict)
    bind: Mapping[str, str] = field(default_factory=dict)
    alerts: tuple[str, ...] = ("replicas", "offline", "lag")
    alerted_brokers: int = 3

    @property
    def ids(self) -> range:
        return range(1, (self.brokers or 1) + 1)

    def values(self, broker: int = 1) -> dict[str, str]:
        """Return the settings and listener protocols of one broker."""
        zone = self.zones[(broker - 1) % len(self.zones)]
        overrides = self.last_broker if broker == self.brokers else {}
        return {**_READY_SETTINGS, RACK: zone, **self.all_brokers, **overrides}


def _settings(spec: Spec, broker: int) -> dict[str, str]:
    values = spec.values(broker)
    protocols = [f"{name}:{values.pop(name)}" for name in _PORTS]
    is_voter = broker <= spec.voters
    names = [name for name in _PORTS if is_voter or name != CONTROLLER]
    bound = [f"{name}://{spec.bind.get(name, '')}:{_PORTS[name]}" for name in names]
    advertised = [f"{name}://kafka-{broker}:{_PORTS[name]}" for name in (CLIENTS, BROKERS)]
    voters = [f"{voter}@kafka-{voter}:9093" for voter in range(1, spec.voters + 1)]
    return {
        "node.id": str(broker),
        "process.roles": "broker,controller" if is_voter else "broker",
        "controller.quorum.voters": ",".join(voters),
        "controller.listener.names": CONTROLLER,
        "inter.broker.listener.name": BROKERS,
        "listeners": ",".join(bound),
        "advertised.listeners": ",".join(advertised),
        "listener.security.protocol.map": ",".join(protocols),
        "sasl.enabled.mechanisms": "SCRAM-SHA-512",
        "ssl.client.auth": "required",
        **{key: value for key, value in values.items() if value},
    }


def _alert_rules(spec: Spec) -> dict[str, str]:
    rules = [{"alert": name, "expr": f"{_PROMETHEUS_METRICS[name]} > 0"} for name in spec.alerts]
    return (
        {"alerts.yml": yaml.dump({"groups": [{"name": "kafka", "rules": rules}]})} if rules else {}
    )


def _exporter_options(spec: Spec) -> str:
    protocol = spec.values()[CLIENTS]
    options = ["--kafka.server=kafka-1:9092"]
    if "SSL" in protocol:
        options.append("--tls.enabled --tls.cert-file=lag.crt --tls.key-file=lag.key")
    if "SASL" in protocol:
        options.append("--sasl.enabled --sasl.mechanism=scram-sha512")
    return " ".join(options)


def _properties(spec: Spec) -> dict[str, str]:
    files = _alert_rules(spec)
    if spec.alerts:
        files["lag.service"] = f"ExecStart=/usr/bin/kafka_exporter {_exporter_options(spec)}\n"
    for broker in spec.ids:
        lines = [f"{key}={value}\n" for key, value in _settings(spec, broker).items()]
        files[f"kafka-{broker}/server.properties"] = "".join(lines)
    return files


def _compose(spec: Spec) -> dict[str, str]:
    services: dict[str, object] = {}
    for broker in spec.ids:
        settings = _settings(spec, broker)
        variables = {f"KAFKA_{key.upper().replace('.', '_')}": settings[key] for key in settings}
        variables["KAFKA_OPTS"] = "-javaagent:/opt/jmx_prometheus_javaagent.jar=9404:/opt/jmx.yml"
        services[f"kafka-{broker}"] = {
            "image": "apache/kafka:4.1.0",
            "environment": variables,
            "volumes": [f"/srv/kafka-{broker}:{_DATA_DIRECTORY}"],
        }
    services["lag"] = {
        "image": "danielqsj/kafka-exporter:v1.9.0",
        "command": _exporter_options(spec),
    }
    return {"compose.yml": yaml.dump({"services": services}), **_alert_rules(spec)}


def _strimzi(spec: Spec) -> dict[str, str]:
    values = spec.values()
    protocol = values[CLIENTS]
    listener = {"name": "clients", "port": 9093, "type": "internal", "tls": "SSL" in protocol}
    if protocol == UNRESOLVED:
        listener |= {"tls": UNRESOLVED, "authentication": {"type": UNRESOLVED}}
    elif protocol != "PLAINTEXT":
        listener["authentication"] = {"type": "tls" if protocol == "SSL" else "scram-sha-512"}
    reference = {"configMapKeyRef": {"name": "metrics", "key": "config.yaml"}}
    kafka = {
        "listeners": [listener],
        "config": {
            key: values[key] for key in (REPLICAS, OFFSETS_REPLICAS, MIN_ISR, ALLOW_EVERYONE)
        },
        "metricsConfig": {"type": "jmxPrometheusExporter", "valueFrom": reference},
    }
    if values[RACK]:
        kafka["rack"] = {"topologyKey": "topology.kubernetes.io/zone"}
    if values[AUTHORIZER]:
        kafka["authorization"] = {
            "type": "simple",
            "superUsers": [values[SUPER_USERS].removeprefix("User:")],
        }
    resources = [_resource("Kafka", "bus", {"kafka": kafka, "kafkaExporter": {}})]
    resources += [_node_pool(spec, broker) for broker in spec.ids]
    config_map = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "metrics"}}
    resources.append({**config_map, "data": {"config.yaml": "lowercaseOutputName: true"}})
    return {"kafka.yaml": yaml.dump_all(resources), **_alert_rules(spec)}


def _node_pool(spec: Spec, broker: int) -> dict[str, object]:
    values = spec.values(broker)
    kinds = {_DATA_DIRECTORY: "persistent-claim", UNRESOLVED: UNRESOLVED}
    zone = {"key": "topology.kubernetes.io/zone", "operator": "In", "values": [values[RACK] or "a"]}
    terms = {"nodeSelectorTerms": [{"matchExpressions": [zone]}]}
    affinity = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}}
    pool = {
        "replicas": 1 if spec.brokers else UNRESOLVED,
        "roles": ["broker", "controller"] if broker <= spec.voters else ["broker"],
        "storage": {"type": kinds.get(values[LOG_DIRS], "ephemeral"), "size": "100Gi"},
        "template": {"pod": {} if values[RACK] == UNRESOLVED else {"affinity": affinity}},
    }
    return _resource("KafkaNodePool", f"pool-{broker}", pool)


def _resource(kind: str, name: str, body: Mapping[str, object]) -> dict[str, object]:
    metadata = {"name": name, "labels": {"strimzi.io/cluster": "bus"}}
    return {"apiVersion": "kafka.strimzi.io/v1", "kind": kind, "metadata": metadata, "spec": body}


def _msk(spec: Spec) -> dict[str, str]:
    values = spec.values()
    protocol = values[CLIENTS]
    is_resolved = protocol != UNRESOLVED
    keys = (REPLICAS, OFFSETS_REPLICAS, MIN_ISR, ALLOW_EVERYONE)
    encryption = "TLS" if "SSL" in protocol else "PLAINTEXT"
    subnets = (
        UNRESOLVED if values[RACK] == UNRESOLVED else [f"subnet-{zone}" for zone in spec.zones]
    )
    cluster = {
        "cluster_name": "bus",
        "kafka_version": "3.9.x",
        "number_of_broker_nodes": spec.brokers or UNRESOLVED,
        "broker_node_group_info": {"instance_type": "kafka.m7g.large", "client_subnets": subnets},
        "configuration_info": {
            "arn": "${aws_msk_configuration.bus.arn}",
            "revision": "${aws_msk_configuration.bus.latest_revision}",
        },
        "encryption_info": {
            "encryption_in_transit": {
                "client_broker": encryption if is_resolved else UNRESOLVED,
                "in_cluster": "SSL" in values[BROKERS],
            }
        },
        "client_authentication": {
            "sasl": {"scram": protocol != "PLAINTEXT"},
            "unauthenticated": protocol == "PLAINTEXT" if is_resolved else UNRESOLVED,
        },
    }
    properties = "".join(f"{key}={values[key]}\n" for key in keys)
    blocks = [
        _block('variable "unset"', {}),
        _block('resource "aws_msk_cluster" "bus"', cluster),
        _block('resource "aws_msk_configuration" "bus"', {"server_properties": properties}),
    ]
    for name, alarm in _alarms(spec).items():
        blocks.append(_block(f'resource "aws_cloudwatch_metric_alarm" "{name}"', alarm))
    return {"main.tf": "".join(blocks).replace(UNRESOLVED, "${var.unset}")}


def _block(header: str, body: Mapping[str, object]) -> str:
    text = f"{header} {{\n"
    for key, value in body.items():
        if isinstance(value, dict) and key != "dimensions":
            text += _block(key, value)
        else:
            text += f"{key} = {json.dumps(value)}\n"
    return text + "}\n"


def _alarms(spec: Spec) -> dict[str, dict[str, object]]:
    brokers = [{"Broker ID": str(broker)} for broker in spec.ids[: spec.alerted_brokers]]
    metrics = {
        "replicas": ("UnderReplicatedPartitions", brokers),
        "offline": ("OfflinePartitionsCount", [{}]),
        "lag": ("SumOffsetLag", [{"Consumer Group": "billing", "Topic": "orders"}]),
    }
    alarms: dict[str, dict[str, object]] = {}
    for metric, series in map(metrics.__getitem__, spec.alerts):
        for number, dimensions in enumerate(series):
            alarms[f"{metric}{number}"] = {
                "alarm_name": f"{metric}-{number}",
                "namespace": "AWS/Kafka",
                "metric_name": metric,
                "dimensions": {"Cluster Name": "bus", **dimensions},
                "statistic": "Maximum",
                "comparison_operator": "GreaterThanThreshold",
                "threshold": 0,
                "alarm_actions": ["arn:aws:sns:eu-west-1:111122223333:oncall"],
            }
    return alarms


def _snapshot(spec: Spec) -> dict[str, str]:
    brokers = []
    for broker in spec.ids:
        settings = _settings(spec, broker)
        configs = {
            key: {"value": settings[key], "source": "STATIC_BROKER_CONFIG"} for key in settings
        }
        configs.setdefault(AUTHORIZER, {"value": "", "source": "DEFAULT_CONFIG"})
        is_hidden = any(UNRESOLVED in value for value in settings.values())
        brokers.append(
            {
                "id": broker,
                "host": f"kafka-{broker}",
                "port": 9092,
                "rack": settings.get(RACK),
                "configs": None if is_hidden else configs,
            }
        )
    voters = [{"id": voter, "lag": 0} for voter in range(1, spec.voters + 1)]
    state = {
        "version": snapshot.VERSION,
        "brokers": brokers,
        "quorum": {"leader": 1, "epoch": 4, "high_watermark": 900, "voters": voters},
        "topics": [],
        "acls": [],
    }
    return {SNAPSHOT_FILE: json.dumps(state)}


WRITERS: Mapping[str, Callable[[Spec], dict[str, str]]] = {
    "properties": _properties,
    "compose": _compose,
    "strimzi": _strimzi,
    "msk": _msk,
    "snapshot": _snapshot,
}
"""For each platform, the function that turns a `Spec` into file contents by path."""
