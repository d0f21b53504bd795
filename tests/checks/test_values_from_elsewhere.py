"""A value that is supplied elsewhere proves neither a problem of a node nor a requirement."""

from __future__ import annotations

from pathlib import Path
from typing import NamedTuple

import pytest
import yaml

from kafkalint.audit import Options, audit_paths
from kafkalint.model.facts.availability.racks import zone

HIDDEN = "${ELSEWHERE}"
Service = dict[str, object]
KRAFT = {
    "NODE_ID": "1",
    "PROCESS_ROLES": "broker,controller",
    "CONTROLLER_QUORUM_VOTERS": "1@kafka:9093",
    "CONTROLLER_LISTENER_NAMES": "CONTROLLER",
    "LISTENERS": "PLAINTEXT://:9092,CONTROLLER://:9093",
    "ADVERTISED_LISTENERS": "PLAINTEXT://kafka:9092",
}
TLS = {
    "LISTENERS": "SSL://:9092,CONTROLLER://:9093",
    "ADVERTISED_LISTENERS": "SSL://kafka:9092",
    "INTER_BROKER_LISTENER_NAME": "SSL",
    "LISTENER_SECURITY_PROTOCOL_MAP": "SSL:SSL,CONTROLLER:PLAINTEXT",
}
TWO_LISTENERS = {
    "LISTENERS": "PLAINTEXT://:9092,HOST://:9094,CONTROLLER://:9093",
    "LISTENER_SECURITY_PROTOCOL_MAP": "PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT",
}
SASL = {"LISTENER_SECURITY_PROTOCOL_MAP": "PLAINTEXT:SASL_SSL,CONTROLLER:SSL"}
SERVERS = "zk:2888:3888,zk2:2888:3888,zk3:2888:3888"


class Result(NamedTuple):
    """The rules and problem codes of all findings, and the statuses of the first cluster."""

    problems: set[str]
    statuses: dict[str, str]
    clusters: int


def audit(directory: Path) -> Result:
    report = audit_paths([str(directory)], Options(pedantic=True))
    assert not report.crashes
    problems = {name for found in report.findings for name in (found.rule.id, found.problem.code)}
    rows = report.checklist_of(report.clusters[0])
    return Result(
        problems, {str(key): str(row.status) for key, row in rows.items()}, len(report.clusters)
    )


def compose(directory: Path, services: dict[str, Service], value: str = HIDDEN) -> Result:
    text = yaml.safe_dump({"services": services}, default_style='"')
    (directory / "compose.yml").write_text(text.replace(HIDDEN, value))
    return audit(directory)


def container(image: str, **variables: str) -> Service:
    return {"image": image, "environment": variables}


def apache(**settings: str) -> Service:
    variables = {f"KAFKA_{key}": text for key, text in (KRAFT | settings).items()}
    return container("apache/kafka:3.9.1", **variables)


def bitnami(**settings: str) -> Service:
    variables = {f"KAFKA_CFG_{key}": text for key, text in (KRAFT | settings).items()}
    return container("bitnami/kafka:3.8.0", **variables)


def legacy(**variables: str) -> Service:
    return container("bitnami/kafka:2.8.1", KAFKA_CFG_ZOOKEEPER_CONNECT="zk:2181", **variables)


def assert_needs_value(
    directory: Path, services: dict[str, Service], value: str, problem: str
) -> None:
    assert problem in compose(directory, services, value).problems
    assert problem not in compose(directory, services).problems


@pytest.mark.parametrize(
    ("kafka", "value", "problem"),
    [
        (bitnami(LISTENERS=HIDDEN), "PLAINTEXT://${HOST}:9092", "image-refuses-to-start"),
        (bitnami(CONTROLLER_LISTENER_NAMES=HIDDEN), "RAFT", "image-refuses-to-start"),
        (legacy(ALLOW_PLAINTEXT_LISTENER=HIDDEN), "no", "plaintext-not-allowed"),
        (
            legacy(KAFKA_CFG_LISTENERS=HIDDEN, KAFKA_ZOOKEEPER_PROTOCOL="SASL"),
            "PLAINTEXT://:${SSL_PORT}",
            "plaintext-not-allowed",
        ),
        (
            container("confluentinc/cp-kafka:7.8.0", KAFKA_PROCESS_ROLES=HIDDEN, CLUSTER_ID="a"),
            "broker",
            "variable-missing",
        ),
        (apache(CONTROLLER_LISTENER_NAMES=HIDDEN), "RAFT", "protocol-missing"),
        (
            apache(CONTROLLER_QUORUM_VOTERS="1@node:9093") | {"hostname": HIDDEN},
            "other-${N}",
            "host-unknown",
        ),
        (
            apache(CONTROLLER_QUORUM_VOTERS="1@node:9093") | {"extra_hosts": [HIDDEN]},
            "other:10.0.0.1",
            "host-unknown",
        ),
        (
            apache(**TLS | {"ADVERTISED_LISTENERS": HIDDEN}, SSL_KEYSTORE_FILENAME="a.jks"),
            "A://kafka:1",
            "keystore-missing",
        ),
        (
            apache(
                **TWO_LISTENERS, ADVERTISED_LISTENERS=f"PLAINTEXT://kafka:9092,{HIDDEN}://a:9094"
            ),
            "OTHER",
            "not-advertised",
        ),
        (
            apache(
                **SASL,
                ADVERTISED_LISTENERS="PLAINTEXT://:9092",
                SSL_ENDPOINT_IDENTIFICATION_ALGORITHM=HIDDEN,
            ),
            "https",
            "container-id-with-tls",
        ),
        (apache() | {"image": "example/kafka", "volumes": [HIDDEN]}, "/other", "no-volume"),
        (apache() | {"network_mode": "host", "ports": [f"9092:{HIDDEN}"]}, "9094", "remapped"),
        (
            apache(ADVERTISED_LISTENERS="PLAINTEXT://:9092")
            | {"hostname": HIDDEN, "ports": ["9092:9092"]},
            "",
            "container-id",
        ),
        (
            apache(
                **SASL,
                SASL_ENABLED_MECHANISMS="SCRAM-SHA-512",
                LISTENER_NAME_PLAINTEXT_SCRAM___SHA___512_SASL_SERVER_CALLBACK_HANDLER_CLASS=HIDDEN,
            ),
            "",
            "scram-user-missing",
        ),
    ],
)
def test_problem_of_broker_needs_the_value(tmp_path, kafka, value, problem):
    assert_needs_value(tmp_path, {"kafka": kafka}, value, problem)


@pytest.mark.parametrize(
    ("server", "value", "problem"),
    [
        (container("bitnami/zookeeper:3.9", ZOO_SERVERS=HIDDEN), "zk:2888:3888", "zookeeper"),
        (
            container("bitnami/zookeeper:3.9", ZOO_SERVERS=f"zk:2888:3888,{HIDDEN}"),
            "${HOST}:2888:3888",
            "zookeeper",
        ),
        (
            container(
                "confluentinc/cp-zookeeper:7.8.0", ZOOKEEPER_SERVERS=f"zk:2888:3888;{HIDDEN}"
            ),
            "b:2888:3888",
            "zookeeper",
        ),
        (container("zookeeper:3.9", ZOO_SERVERS=HIDDEN), "server.1=zk:2888:3888;2181", "zookeeper"),
        (
            container("zookeeper:3.9", ZOO_SERVERS=f"server.1=zk:2888:3888;{HIDDEN}"),
            "2182",
            "wrong-port",
        ),
        (container("bitnami/zookeeper:3.9", ZOO_ENABLE_AUTH=HIDDEN), "no", "anonymous-not-allowed"),
        (container("bitnami/zookeeper:3.9", ZOO_ENABLE_AUTH=HIDDEN), "no", "anonymous-clients"),
        (container("zookeeper:3.9", JVMFLAGS=HIDDEN), "-Xmx${HEAP}", "anonymous-clients"),
        (container("zookeeper:3.9") | {"networks": [HIDDEN]}, "other", "unknown-host"),
        (
            container("zookeeper:3.9") | {"ports": [f"{HIDDEN}:8080:8080"]},
            "0.0.0.0",
            "admin-server",
        ),
    ],
)
def test_problem_of_zookeeper_needs_the_value(tmp_path, server, value, problem):
    assert_needs_value(tmp_path, {"kafka": legacy(), "zk": server}, value, problem)


@pytest.mark.parametrize(
    ("options", "value"),
    [
        ({"ports": [HIDDEN]}, "8080:8080"),
        ({"ports": ["8080:8080"], "environment": {"AKHQ_CONFIGURATION": HIDDEN}}, "akhq: {}"),
    ],
)
def test_open_console_needs_the_value(tmp_path, options, value):
    console = container("tchiotludo/akhq:0.25.1") | options
    assert_needs_value(tmp_path, {"kafka": apache(), "ui": console}, value, "console")


def test_zookeeper_port_from_the_shell_keeps_the_ensemble(tmp_path):
    server = container("bitnami/zookeeper:3.9")
    server["environment"] = ["ZOO_PORT_NUMBER", f"ZOO_SERVERS={SERVERS}"]
    assert "zookeeper" not in compose(tmp_path, {"kafka": legacy(), "zk": server}).problems


@pytest.mark.parametrize(
    ("kafka", "requirement"),
    [
        (apache(**TLS, CONTROLLER_QUORUM_VOTERS=HIDDEN), "tls"),
        (apache(**TLS | {"LISTENERS": HIDDEN}), "tls"),
        (
            apache(
                **SASL,
                SASL_ENABLED_MECHANISMS=HIDDEN,
                LISTENER_NAME_PLAINTEXT_OAUTHBEARER_SASL_JAAS_CONFIG="a required;",
            ),
            "authentication",
        ),
    ],
)
def test_requirement_that_depends_on_the_value_is_unknown(tmp_path, kafka, requirement):
    assert compose(tmp_path, {"kafka": kafka}).statuses[requirement] == "unknown"


def split_roles(**last_broker: str) -> dict[str, Service]:
    voters = {"CONTROLLER_QUORUM_VOTERS": "1@n1:9093,2@n2:9093,3@n3:9093"}
    controller = voters | {"PROCESS_ROLES": "controller", "LISTENERS": "CONTROLLER://:9093"}
    broker = voters | {"PROCESS_ROLES": "broker", "LISTENERS": "PLAINTEXT://:9092"}
    nodes = [controller, controller, controller, broker, broker, broker | last_broker]
    return {
        f"n{number}": apache(**{"NODE_ID": str(number)} | node)
        for number, node in enumerate(nodes, 1)
    }


def test_container_with_unresolved_voters_may_be_the_third_broker(tmp_path):
    result = compose(tmp_path, split_roles(CONTROLLER_QUORUM_VOTERS=HIDDEN))
    assert (result.clusters, result.statuses["quorum"]) == (1, "unknown")


def test_container_with_a_used_id_is_another_cluster(tmp_path):
    assert (
        compose(tmp_path, split_roles(CONTROLLER_QUORUM_VOTERS=HIDDEN, NODE_ID="1")).clusters == 2
    )


def test_unknown_replicas_do_not_prove_the_third_broker(tmp_path):
    services = split_roles()
    services["n6"]["scale"] = HIDDEN
    assert compose(tmp_path, services).statuses["quorum"] == "unknown"


def test_node_with_only_controller_listeners_is_no_broker(tmp_path):
    services = split_roles(PROCESS_ROLES=HIDDEN, LISTENERS="CONTROLLER://:9093")
    assert compose(tmp_path, services).statuses["quorum"] == "not-met"


@pytest.mark.parametrize("layout", ["{}.properties", "{}/server.properties"])
@pytest.mark.parametrize(
    ("last", "clusters"),
    [
        ("broker.id=${env:ID}", 1),
        ("zookeeper.connect=${env:ENSEMBLE}", 1),
        ("broker.id=${env:ID}\nzookeeper.connect=other:2181", 2),
        ("broker.id=0\nzookeeper.connect=${env:ENSEMBLE}", 2),
    ],
)
def test_unresolved_file_joins_the_cluster_that_it_fits(tmp_path, layout, last, clusters):
    for number, (name, more) in enumerate({"east": "", "north": "", "west": last}.items()):
        file = tmp_path / layout.format(name)
        file.parent.mkdir(exist_ok=True)
        identity = f"broker.id={number}\nlisteners=PLAINTEXT://{name}:9092"
        file.write_text(f"{identity}\nzookeeper.connect=a:2181,b:2181,c:2181\n{more}\n")
    result = audit(tmp_path)
    assert result.clusters == clusters
    assert ("broker-count-below-three" in result.problems) is (clusters == 2)


def test_other_brokers_show_the_ensemble(tmp_path):
    (tmp_path / "zoo.cfg").write_text("dataDir=/srv/zk\nclientPort=2181\ntickTime=2000\n")
    for number, connect in enumerate(["zk:2181", "zk:2181", "zk:2181", "${env:ENSEMBLE}"]):
        text = f"broker.id={number}\nzookeeper.connect={connect}\n"
        (tmp_path / f"server-{number}.properties").write_text(text)
    result = audit(tmp_path)
    assert (result.clusters, result.statuses["quorum"]) == (1, "not-met")


def test_unresolved_zone_constraint_outweighs_the_rack(tmp_path):
    placement = {"constraints": [f"node.labels.zone == {HIDDEN}"]}
    compose(tmp_path, {"kafka": apache(BROKER_RACK="a") | {"deploy": {"placement": placement}}})
    (cluster,) = audit_paths([str(tmp_path)], Options()).clusters
    assert zone(cluster.nodes[0]).is_unknown


def test_unresolved_topic_list_may_have_any_replication_factor(tmp_path):
    services = {
        f"kafka{number}": container(
            "wurstmeister/kafka:2.13-2.8.1",
            KAFKA_ZOOKEEPER_CONNECT="zk:2181",
            KAFKA_DEFAULT_REPLICATION_FACTOR="3",
            KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR="3",
            KAFKA_CREATE_TOPICS=HIDDEN,
        )
        for number in range(3)
    }
    assert compose(tmp_path, services).statuses["replication"] == "unknown"


def test_broker_id_does_not_decide_unknown_roles(tmp_path: Path) -> None:
    settings = KRAFT | dict.fromkeys(("PROCESS_ROLES", "NODE_ID", "BROKER_ID"), HIDDEN)
    environment = {f"KAFKA_{name}": value for name, value in settings.items()}
    service: Service = {"image": "apache/kafka:4.1.0", "environment": environment}

    assert "controller-listener-on-broker" not in compose(tmp_path, {"kafka": service}).problems


@pytest.mark.parametrize(("label", "is_reported"), [("web", True), (HIDDEN, False)])
def test_unknown_selector_may_find_the_pods(tmp_path: Path, label: str, is_reported: bool) -> None:
    variables = [{"name": f"KAFKA_{name}", "value": value} for name, value in KRAFT.items()]
    container = {"name": "kafka", "image": "apache/kafka:4.1.0", "env": variables}
    pod = {"metadata": {"labels": {"app": "kafka"}}, "spec": {"containers": [container]}}
    service = {"selector": {"app": label}, "ports": [{"port": 9092}, {"port": 9093}]}
    named = {"metadata": {"name": "kafka"}}
    manifests = [
        {"apiVersion": "apps/v1", "kind": "Deployment", **named, "spec": {"template": pod}},
        {"apiVersion": "v1", "kind": "Service", **named, "spec": service},
    ]
    (tmp_path / "kafka.yaml").write_text(yaml.safe_dump_all(manifests))

    assert ("service-unreachable" in audit(tmp_path).problems) is is_reported
