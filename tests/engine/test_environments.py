"""The environment that `--env auto` chooses for a cluster."""

from pathlib import Path

import pytest
from directories import Tree, write
from invocation import Audit
from portable_cluster import WRITERS, Spec

from kafkalint.audit import Options, read_clusters
from kafkalint.core.values import Origin
from kafkalint.engine import environments
from kafkalint.model import Cluster, Source, Unit

pytestmark = pytest.mark.usefixtures("tree")

BROKER = """\
  {name}:
    image: apache/kafka:4.1.0
    ports: ["9092:9092"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_LISTENERS: INTERNAL://:29092,EXTERNAL://:9092,CONTROLLER://:9093
      KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: >-
        INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_ADVERTISED_LISTENERS: {advertised}
"""


def environment_of(cluster: Cluster) -> environments.Environment:
    """Return the environment that `--env auto` chooses for a cluster that is checked alone."""
    return environments.choose([cluster]).by_cluster[cluster]


def environment_of_compose(path: str, *advertised: str) -> environments.Environment:
    """Return the environment of a Compose file with one broker per `advertised.listeners` value."""
    brokers = [
        BROKER.format(name=f"kafka{n or ''}", advertised=a) for n, a in enumerate(advertised)
    ]
    write(Path(), {path: "services:\n" + "".join(brokers)})
    (cluster,) = read_clusters(["."], Options()).clusters
    return environment_of(cluster)


@pytest.mark.parametrize(
    "host",
    "localhost kafka KAFKA1 host.docker.internal 172.17.0.1 192.168.99.100 169.254.7.7 [fe80::1] "
    "0.0.0.0 bus.localhost ${ADDRESS}".split(),
)
def test_local_address_is_no_evidence(host: str) -> None:
    advertised = f"INTERNAL://kafka:29092,EXTERNAL://{host}:9092"
    environment = environment_of_compose("compose.yml", advertised, advertised)
    assert environment == environments.PRODUCTION_COMPOSE


@pytest.mark.parametrize("path", ["compose.yml", "demo/compose.yml"])
@pytest.mark.parametrize("host", ["kafka.example.com", "10.4.0.7"])
def test_address_of_a_machine_is_production(path: str, host: str) -> None:
    environment = environment_of_compose(
        path, f"INTERNAL://${{ADDRESS}}:29092,EXTERNAL://{host}:9092"
    )
    assert (environment.name, str(environment.reason)) == ("production", f"it advertises {host}")


@pytest.mark.parametrize("platform", ["swarm", "vm"])
def test_containers_on_servers_are_production(platform: str) -> None:
    cluster = Cluster(
        "orders", Origin("demo/kafka.yml"), platform=platform, source=Source(reader="compose")
    )
    assert environment_of(cluster).name == "production"


@pytest.mark.parametrize(
    ("path", "name"),
    [
        ("compose.dev.yml", "development"),
        ("src/integrationTest/compose.yml", "development"),
        ("examples/shop/compose.yml", "development"),
        ("examples/production/compose.yml", "production"),
        ("prod-eu/dev-tools/compose.yml", "production"),
        ("envs/PRD/demo/compose.yml", "production"),
        ("envs/staging/compose.yml", "test"),
        ("envs/pre-prod/compose.yml", "test"),
        ("products/demo/compose.yml", "development"),
    ],
)
def test_words_of_the_path_are_evidence(path: str, name: str) -> None:
    address = "INTERNAL://kafka:29092,EXTERNAL://localhost:9092"
    assert environment_of_compose(path, address).name == name


LOCAL = "services:\n" + BROKER.format(
    name="kafka", advertised="INTERNAL://kafka:29092,EXTERNAL://localhost:9092"
)
TOPIC = 'resource "kafka_topic" "orders" {\n  name = "orders"\n  replication_factor = 3\n}\n'


@pytest.mark.slow
@pytest.mark.parametrize(
    ("others", "expected"),
    [
        ({}, "production"),
        (WRITERS["msk"](Spec()), "development"),
        (WRITERS["properties"](Spec()), "development"),
        ({"prod/compose.yml": LOCAL}, "development"),
        ({"staging/compose.yml": LOCAL}, "production"),
        (WRITERS["properties"](Spec(brokers=1)), "production"),
        ({"prod/topics.tf": TOPIC}, "production"),
    ],
    ids=["alone", "MSK", "machines", "Compose", "staging", "lone property file", "only topics"],
)
def test_compose_is_development_only_beside_production(
    audit: Audit, others: dict[str, str], expected: str
) -> None:
    report = audit({"shop/compose.yml": LOCAL, **others}, environment="auto")
    (cluster,) = (cluster for cluster in report.clusters if "shop/compose.yml" in cluster.files)
    assert len(report.clusters) == (2 if others else 1)
    assert report.environment_of(cluster).name == expected


@pytest.mark.parametrize(("environment", "is_reported"), [("auto", False), ("production", True)])
def test_localhost_is_not_broken_by_assumption(
    audit: Audit, environment: str, is_reported: bool
) -> None:
    findings = audit({"compose.yml": LOCAL}, environment=environment).findings
    assert any(finding.code == "local-only" for finding in findings) == is_reported


def test_attached_file_is_no_evidence() -> None:
    files = ("qa/kafka.yaml", "shared/alerts-prod.yaml")
    cluster = Cluster("orders", Origin(files[0]), files=files, unit=Unit("qa", "qa", files))
    assert environment_of(cluster).name == "test"


def test_env_file_of_a_broker_is_evidence() -> None:
    Path("prod.env").write_text("KAFKA_NUM_PARTITIONS=6\n")
    broker = BROKER.format(name="kafka", advertised="INTERNAL://kafka:29092")
    Path("compose.yml").write_text(f"services:\n{broker}    env_file: prod.env\n")
    (cluster,) = read_clusters(["."], Options()).clusters
    assert environment_of(cluster).name == "production"


@pytest.mark.parametrize(
    ("path", "declared", "expected"),
    [
        ("stacks/orders", "dev", "development"),
        ("stacks/prod", "dev", "production"),
        ("stacks/dev-tools", "prod", "production"),
        ("overlays/test", "", "test"),
        ("stacks/orders", "blue", "production"),
    ],
)
def test_strictest_evidence_of_a_unit_wins(path: str, declared: str, expected: str) -> None:
    cluster = Cluster("orders", Origin("base/main.tf"), unit=Unit(path, path, environment=declared))
    assert environment_of(cluster).name == expected


@pytest.mark.parametrize(
    ("path", "expected"),
    [
        ("e2e/compose.yml", "development"),
        ("kafkaE2E/compose.yml", "development"),
        ("benchmarks/compose.yml", "development"),
        ("compose.ci.yml", "development"),
        ("ci/compose.yml", "production"),
        ("pci/compose.pci.yml", "production"),
        ("7e2e41f/compose.yml", "production"),
        ("prod/compose.ci.yml", "production"),
        ("Shop-DevOps/compose.yml", "production"),
        ("DevSecOps/compose.yml", "production"),
        ("DevOps/kafkaDev/compose.yml", "development"),
    ],
)
def test_development_names_and_their_lookalikes(path: str, expected: str) -> None:
    assert environment_of_compose(path, "INTERNAL://kafka:29092").name == expected


def test_values_for_ci_do_not_replace_the_defaults(tree: Tree) -> None:
    dependency = "{name: kafka, version: 32.1.0, repository: 'https://charts.bitnami.com/bitnami'}"
    chart = {
        "Chart.yaml": f"name: shop\nversion: 1.0.0\ndependencies: [{dependency}]\n",
        "values.yaml": "kafka: {controller: {replicaCount: 3}}\n",
        "values-ci.yaml": "kafka: {controller: {replicaCount: 1}}\n",
    }
    tree(chart)
    clusters = read_clusters(["."], Options()).clusters
    by_path = {cluster.path: environment_of(cluster).name for cluster in clusters}
    assert by_path == {"values.yaml": "production", "values-ci.yaml": "development"}


@pytest.mark.parametrize(
    ("path", "expected"),
    [
        ("docs/compose.yml", "development"),
        ("shop/Documentation/compose/kafka.yml", "development"),
        ("hack/kind/compose.yml", "development"),
        ("docs/staging/compose.yml", "test"),
        ("docs/production/compose.yml", "production"),
        ("docs-service/compose.yml", "production"),
        ("compose.docs.yml", "production"),
    ],
)
def test_only_a_whole_directory_is_documentation(path: str, expected: str) -> None:
    assert environment_of_compose(path, "INTERNAL://kafka:29092").name == expected


def test_devenv_is_for_development() -> None:
    assert (
        environment_of_compose("devenv/compose.yml", "INTERNAL://kafka:29092").name == "development"
    )


MSK = """\
resource "aws_msk_cluster" "dev" {
  cluster_name           = NAME
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
}
"""
NAME_VARIABLE = 'variable "name" {\n  default = "kafka-dev"\n}\n'
CLOUDFORMATION = """\
Parameters:
  Name: {Type: String, Default: kafka-dev}
Resources:
  Dev:
    Type: AWS::MSK::Cluster
    Properties:
      ClusterName: NAME
      NumberOfBrokerNodes: 3
"""
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: NAME
spec:
  kafka: {replicas: 3, listeners: [], storage: {type: ephemeral}}
  zookeeper: {replicas: 3, storage: {type: ephemeral}}
"""
STATEFUL_SET = """\
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: NAME
spec:
  template:
    spec:
      containers: [{name: kafka, image: "apache/kafka:4.1.0"}]
"""
CHART = {
    "Chart.yaml": "apiVersion: v2\nname: events\nversion: 1.0.0\n",
    "values.yaml": "name: dev\n",
    "templates/kafka.yaml": STRIMZI.replace("NAME", "kafka-{{ .Values.name }}"),
}


def environment_of_files(files: dict[str, str]) -> str:
    write(Path(), files)
    (cluster,) = read_clusters(["."], Options()).clusters
    return environment_of(cluster).name


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("dev", "development"),
        ("msk-development-cluster", "development"),
        ("StagingKafka", "test"),
        ("kafka-uat", "test"),
        ("dev-tools", "production"),
        ("kafka-dev-2", "production"),
        ("devices", "production"),
        ("demo", "production"),
        ("kafka-cluster", "production"),
    ],
)
def test_only_the_whole_name_is_evidence(name: str, expected: str) -> None:
    assert environment_of_files({"main.tf": MSK.replace("NAME", f'"{name}"')}) == expected


@pytest.mark.parametrize(
    "files",
    [
        {
            "main.tf": MSK.replace("NAME", "var.name") + NAME_VARIABLE,
            "terraform.tfvars": 'name = "qa"',
        },
        {"msk.yaml": CLOUDFORMATION.replace("NAME", "msk-qa")},
        {"kafka.yaml": STRIMZI.replace("NAME", "qa-cluster")},
        {"kafka.yaml": STATEFUL_SET.replace("NAME", "kafka-qa")},
        {**CHART, "templates/kafka.yaml": STRIMZI.replace("NAME", '"qa-cluster"')},
    ],
    ids=["tfvars", "CloudFormation", "Strimzi", "StatefulSet", "literal in a chart"],
)
def test_deployed_name_is_evidence(files: dict[str, str]) -> None:
    assert environment_of_files(files) == "test"


@pytest.mark.parametrize(
    "files",
    [
        {"main.tf": MSK.replace("NAME", "var.missing")},
        {"main.tf": MSK.replace("NAME", "var.name") + NAME_VARIABLE},
        {"msk.yaml": CLOUDFORMATION.replace("NAME", "orders")},
        {"msk.yaml": CLOUDFORMATION.replace("NAME", "!Ref Name")},
        {"compose.yml": LOCAL.replace("  kafka:", "  kafka-dev:")},
        CHART,
        {**CHART, "templates/kafka.yaml": STRIMZI.replace("NAME", "{{ .Values.name }}")},
        {"prod/kafka.yaml": STRIMZI.replace("NAME", "dev")},
    ],
    ids=[
        "label",
        "variable",
        "logical ID",
        "parameter",
        "service",
        "chart value in the name",
        "chart value",
        "under prod",
    ],
)
def test_other_names_leave_a_cluster_in_production(files: dict[str, str]) -> None:
    assert environment_of_files(files) == "production"


def test_values_file_can_supply_the_name(tree: Tree) -> None:
    template = STRIMZI.replace("NAME", "{{ .Values.name }}")
    tree({**CHART, "templates/kafka.yaml": template, "values-eu.yaml": "name: qa\n"})
    clusters = read_clusters(["."], Options()).clusters
    assert {cluster.name: environment_of(cluster).name for cluster in clusters}["qa"] == "test"


@pytest.mark.parametrize(
    ("reader", "path", "expected"),
    [
        ("ansible", "inventories/vagrant", "development"),
        ("ansible", "hosts-vagrant.ini", "development"),
        ("ansible", "vagrant/inventories/berlin", "production"),
        ("ansible", "prod/vagrant", "production"),
        ("compose", "stack.dev.yml", "development"),
        ("compose", "dev/stack.yml", "production"),
        ("compose", "prod/stack.dev.yml", "production"),
    ],
)
def test_name_of_an_inventory_or_a_swarm_file(reader: str, path: str, expected: str) -> None:
    cluster = Cluster(
        "kafka",
        Origin(path),
        id=path,
        platform="swarm" if reader == "compose" else "vm",
        source=Source(reader=reader),
        unit=Unit(path, path, (path,)),
    )
    assert environment_of(cluster).name == expected


@pytest.mark.parametrize(
    ("inventories", "expected"),
    [
        (["hosts.example"], "production"),
        (["inventory.sample.ini"], "production"),
        (["inventory/sample/hosts.ini"], "production"),
        (["hosts.example", "hosts.sample"], "production"),
        (["hosts.example", "hosts"], "development"),
        (["hosts.example", "inventories/berlin/hosts"], "development"),
        (["dev/hosts.example"], "development"),
        (["examples/hosts"], "development"),
        (["staging/hosts.example"], "test"),
    ],
)
def test_sample_inventory_is_evidence_only_beside_a_real_one(
    tree: Tree, inventories: list[str], expected: str
) -> None:
    tree(
        {
            **dict.fromkeys(inventories, "[kafka]\nk1 id=1\n"),
            "site.yml": "- hosts: kafka\n  roles: [kafka]\n",
            "roles/kafka/tasks/main.yml": "- template: src=server.properties.j2 dest=/etc/kafka/\n",
            "roles/kafka/templates/server.properties.j2": (
                "broker.id={{ id }}\nzookeeper.connect=zk:2181\nlog.dirs=/srv/kafka\n"
            ),
        }
    )
    clusters = read_clusters(["."], Options()).clusters
    (cluster,) = (cluster for cluster in clusters if inventories[0] in cluster.files)
    assert environment_of(cluster).name == expected
