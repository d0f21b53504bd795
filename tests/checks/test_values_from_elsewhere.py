"""A value supplied at deployment time must not cause a finding or meet a requirement."""

from typing import NamedTuple

import pytest
import yaml
from invocation import Audit, audit_files

from kafkalint.model.facts.racks import zone

pytestmark = pytest.mark.usefixtures("tree")

UNRESOLVED = "${ELSEWHERE}"
type Service = dict[str, object]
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


class AuditSummary(NamedTuple):
    """An audit's rule ids and problem codes, first cluster's statuses, and number of clusters."""

    problems: set[str]
    statuses: dict[str, str]
    clusters: int


def audit_summary(files: dict[str, str]) -> AuditSummary:
    report = audit_files(files, pedantic=True)
    problems = {name for found in report.findings for name in (found.rule.id, found.problem.code)}
    rows = report.checklist_of(report.clusters[0])
    return AuditSummary(
        problems, {str(key): str(row.status) for key, row in rows.items()}, len(report.clusters)
    )


def audit_compose(services: dict[str, Service], value: str = UNRESOLVED) -> AuditSummary:
    text = yaml.safe_dump({"services": services}, default_style='"')
    return audit_summary({"compose.yml": text.replace(UNRESOLVED, value)})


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


def assert_needs_value(services: dict[str, Service], value: str, problem: str) -> None:
    assert problem in audit_compose(services, value).problems
    assert problem not in audit_compose(services).problems


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kafka", "value", "problem"),
    [
        (bitnami(LISTENERS=UNRESOLVED), "PLAINTEXT://${HOST}:9092", "image-refuses-to-start"),
        (bitnami(CONTROLLER_LISTENER_NAMES=UNRESOLVED), "RAFT", "image-refuses-to-start"),
        (legacy(ALLOW_PLAINTEXT_LISTENER=UNRESOLVED), "no", "plaintext-not-allowed"),
        (
            legacy(KAFKA_CFG_LISTENERS=UNRESOLVED, KAFKA_ZOOKEEPER_PROTOCOL="SASL"),
            "PLAINTEXT://:${SSL_PORT}",
            "plaintext-not-allowed",
        ),
        (
            container(
                "confluentinc/cp-kafka:7.8.0", KAFKA_PROCESS_ROLES=UNRESOLVED, CLUSTER_ID="a"
            ),
            "broker",
            "variable-missing",
        ),
        (apache(CONTROLLER_LISTENER_NAMES=UNRESOLVED), "RAFT", "protocol-missing"),
        (
            apache(CONTROLLER_QUORUM_VOTERS="1@node:9093") | {"hostname": UNRESOLVED},
            "other-${N}",
            "host-unknown",
        ),
        (
            apache(CONTROLLER_QUORUM_VOTERS="1@node:9093") | {"extra_hosts": [UNRESOLVED]},
            "other:10.0.0.1",
            "host-unknown",
        ),
        (
            apache(**TLS | {"ADVERTISED_LISTENERS": UNRESOLVED}, SSL_KEYSTORE_FILENAME="a.jks"),
            "A://kafka:1",
            "keystore-missing",
        ),
        (
            apache(
                **TWO_LISTENERS,
                ADVERTISED_LISTENERS=f"PLAINTEXT://kafka:9092,{UNRESOLVED}://a:9094",
            ),
            "OTHER",
            "not-advertised",
        ),
        (
            apache(
                **SASL,
                ADVERTISED_LISTENERS="PLAINTEXT://:9092",
                SSL_ENDPOINT_IDENTIFICATION_ALGORITHM=UNRESOLVED,
            ),
            "https",
            "container-id-with-tls",
        ),
        (apache() | {"image": "example/kafka", "volumes": [UNRESOLVED]}, "/other", "no-volume"),
        (apache() | {"network_mode": "host", "ports": [f"9092:{UNRESOLVED}"]}, "9094", "remapped"),
        (
            apache(ADVERTISED_LISTENERS="PLAINTEXT://:9092")
            | {"hostname": UNRESOLVED, "ports": ["9092:9092"]},
            "",
            "container-id",
        ),
        (
            apache(
                **SASL,
                SASL_ENABLED_MECHANISMS="SCRAM-SHA-512",
                LISTENER_NAME_PLAINTEXT_SCRAM___SHA___512_SASL_SERVER_CALLBACK_HANDLER_CLASS=UNRESOLVED,
            ),
            "",
            "scram-user-missing",
        ),
    ],
)
def test_problem_of_broker_needs_the_value(kafka, value, problem):
    assert_needs_value({"kafka": kafka}, value, problem)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("server", "value", "problem"),
    [
        (container("bitnami/zookeeper:3.9", ZOO_SERVERS=UNRESOLVED), "zk:2888:3888", "zookeeper"),
        (
            container("bitnami/zookeeper:3.9", ZOO_SERVERS=f"zk:2888:3888,{UNRESOLVED}"),
            "${HOST}:2888:3888",
            "zookeeper",
        ),
        (
            container(
                "confluentinc/cp-zookeeper:7.8.0", ZOOKEEPER_SERVERS=f"zk:2888:3888;{UNRESOLVED}"
            ),
            "b:2888:3888",
            "zookeeper",
        ),
        (
            container("zookeeper:3.9", ZOO_SERVERS=UNRESOLVED),
            "server.1=zk:2888:3888;2181",
            "zookeeper",
        ),
        (
            container("zookeeper:3.9", ZOO_SERVERS=f"server.1=zk:2888:3888;{UNRESOLVED}"),
            "2182",
            "wrong-port",
        ),
        (
            container("bitnami/zookeeper:3.9", ZOO_ENABLE_AUTH=UNRESOLVED),
            "no",
            "anonymous-not-allowed",
        ),
        (container("bitnami/zookeeper:3.9", ZOO_ENABLE_AUTH=UNRESOLVED), "no", "anonymous-clients"),
        (container("zookeeper:3.9", JVMFLAGS=UNRESOLVED), "-Xmx${HEAP}", "anonymous-clients"),
        (container("zookeeper:3.9") | {"networks": [UNRESOLVED]}, "other", "unknown-host"),
        (
            container("zookeeper:3.9") | {"ports": [f"{UNRESOLVED}:8080:8080"]},
            "0.0.0.0",
            "admin-server",
        ),
    ],
)
def test_problem_of_zookeeper_needs_the_value(server, value, problem):
    assert_needs_value({"kafka": legacy(), "zk": server}, value, problem)


@pytest.mark.parametrize(
    ("options", "value"),
    [
        ({"ports": [UNRESOLVED]}, "8080:8080"),
        ({"ports": ["8080:8080"], "environment": {"AKHQ_CONFIGURATION": UNRESOLVED}}, "akhq: {}"),
    ],
)
def test_open_console_needs_the_value(options, value):
    console = container("tchiotludo/akhq:0.25.1") | options
    assert_needs_value({"kafka": apache(), "ui": console}, value, "console")


def test_zookeeper_port_from_the_shell_keeps_the_ensemble():
    server = container("bitnami/zookeeper:3.9")
    server["environment"] = ["ZOO_PORT_NUMBER", f"ZOO_SERVERS={SERVERS}"]
    assert "zookeeper" not in audit_compose({"kafka": legacy(), "zk": server}).problems


@pytest.mark.parametrize(
    ("kafka", "requirement"),
    [
        (apache(**TLS, CONTROLLER_QUORUM_VOTERS=UNRESOLVED), "tls"),
        (apache(**TLS | {"LISTENERS": UNRESOLVED}), "tls"),
        (
            apache(
                **SASL,
                SASL_ENABLED_MECHANISMS=UNRESOLVED,
                LISTENER_NAME_PLAINTEXT_OAUTHBEARER_SASL_JAAS_CONFIG="a required;",
            ),
            "authentication",
        ),
    ],
)
def test_requirement_that_depends_on_the_value_is_unknown(kafka, requirement):
    assert audit_compose({"kafka": kafka}).statuses[requirement] == "unknown"


def split_roles(**last_broker: str) -> dict[str, Service]:
    voters = {"CONTROLLER_QUORUM_VOTERS": "1@n1:9093,2@n2:9093,3@n3:9093"}
    controller = voters | {"PROCESS_ROLES": "controller", "LISTENERS": "CONTROLLER://:9093"}
    broker = voters | {"PROCESS_ROLES": "broker", "LISTENERS": "PLAINTEXT://:9092"}
    nodes = [controller, controller, controller, broker, broker, broker | last_broker]
    return {
        f"n{number}": apache(**{"NODE_ID": str(number)} | node)
        for number, node in enumerate(nodes, 1)
    }


def test_container_with_unresolved_voters_may_be_the_third_broker():
    result = audit_compose(split_roles(CONTROLLER_QUORUM_VOTERS=UNRESOLVED))
    assert (result.clusters, result.statuses["quorum"]) == (1, "unknown")


def test_container_with_a_used_id_is_another_cluster():
    assert (
        audit_compose(split_roles(CONTROLLER_QUORUM_VOTERS=UNRESOLVED, NODE_ID="1")).clusters == 2
    )


def test_unknown_replicas_do_not_prove_the_third_broker():
    services = split_roles()
    services["n6"]["scale"] = UNRESOLVED
    assert audit_compose(services).statuses["quorum"] == "unknown"


def test_node_with_only_controller_listeners_is_no_broker():
    services = split_roles(PROCESS_ROLES=UNRESOLVED, LISTENERS="CONTROLLER://:9093")
    assert audit_compose(services).statuses["quorum"] == "not-met"


@pytest.mark.slow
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
def test_unresolved_file_joins_the_cluster_that_it_fits(layout, last, clusters):
    files = {}
    for number, (name, more) in enumerate({"east": "", "north": "", "west": last}.items()):
        identity = f"broker.id={number}\nlisteners=PLAINTEXT://{name}:9092"
        files[layout.format(name)] = f"{identity}\nzookeeper.connect=a:2181,b:2181,c:2181\n{more}\n"
    result = audit_summary(files)
    assert result.clusters == clusters
    assert ("broker-count-below-three" in result.problems) is (clusters == 2)


def test_other_brokers_show_the_ensemble():
    files = {"zoo.cfg": "dataDir=/srv/zk\nclientPort=2181\ntickTime=2000\n"}
    for number, connect in enumerate(["zk:2181", "zk:2181", "zk:2181", "${env:ENSEMBLE}"]):
        text = f"broker.id={number}\nzookeeper.connect={connect}\n"
        files[f"server-{number}.properties"] = text
    result = audit_summary(files)
    assert (result.clusters, result.statuses["quorum"]) == (1, "not-met")


def test_unresolved_zone_constraint_outweighs_the_rack(audit: Audit) -> None:
    placement = {"constraints": [f"node.labels.zone == {UNRESOLVED}"]}
    audit_compose({"kafka": apache(BROKER_RACK="a") | {"deploy": {"placement": placement}}})
    (cluster,) = audit().clusters
    assert zone(cluster.nodes[0]).is_unknown


def test_unresolved_topic_list_may_have_any_replication_factor():
    services = {
        f"kafka{number}": container(
            "wurstmeister/kafka:2.13-2.8.1",
            KAFKA_ZOOKEEPER_CONNECT="zk:2181",
            KAFKA_DEFAULT_REPLICATION_FACTOR="3",
            KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR="3",
            KAFKA_CREATE_TOPICS=UNRESOLVED,
        )
        for number in range(3)
    }
    assert audit_compose(services).statuses["replication"] == "unknown"


def test_broker_id_does_not_decide_unknown_roles() -> None:
    settings = KRAFT | dict.fromkeys(("PROCESS_ROLES", "NODE_ID", "BROKER_ID"), UNRESOLVED)
    environment = {f"KAFKA_{name}": value for name, value in settings.items()}
    service: Service = {"image": "apache/kafka:4.1.0", "environment": environment}

    assert "controller-listener-on-broker" not in audit_compose({"kafka": service}).problems


@pytest.mark.parametrize(("label", "is_reported"), [("web", True), (UNRESOLVED, False)])
def test_unknown_selector_may_find_the_pods(label: str, is_reported: bool) -> None:
    variables = [{"name": f"KAFKA_{name}", "value": value} for name, value in KRAFT.items()]
    container = {"name": "kafka", "image": "apache/kafka:4.1.0", "env": variables}
    pod = {"metadata": {"labels": {"app": "kafka"}}, "spec": {"containers": [container]}}
    service = {"selector": {"app": label}, "ports": [{"port": 9092}, {"port": 9093}]}
    named = {"metadata": {"name": "kafka"}}
    manifests = [
        {"apiVersion": "apps/v1", "kind": "Deployment", **named, "spec": {"template": pod}},
        {"apiVersion": "v1", "kind": "Service", **named, "spec": service},
    ]
    files = {"kafka.yaml": yaml.safe_dump_all(manifests)}

    assert ("service-unreachable" in audit_summary(files).problems) is is_reported
