"""A file counts as evidence for a cluster if, and only if, it belongs to that cluster."""

import pytest
from directories import Tree
from invocation import Audit
from monitored_strimzi import statuses

SERVER = """\
process.roles=broker,controller
node.id={id}
controller.quorum.voters=1@mq1.example.com:9093,2@mq2.example.com:9093,3@mq3.example.com:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://mq{id}.example.com:9092
log.dirs=/srv/kafka
"""
MACHINES = {f"mq{id_}/server.properties": SERVER.format(id=id_) for id_ in (1, 2, 3)}
RULES = """\
groups:
  - name: kafka
    rules:
      - {alert: Behind, expr: kafka_server_replicamanager_underreplicatedpartitions > 0}
      - {alert: Offline, expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0}
      - {alert: Lag, expr: kafka_consumergroup_lag > 1000}
"""
PROMETHEUS = """\
rule_files: [rules.yml]
scrape_configs:
  - job_name: kafka
    static_configs: [{targets: [BROKERS]}]
  - job_name: machines
    static_configs: [{targets: ["mq2.example.com:9100", "mq3.example.com:9100"]}]
  - job_name: kafka-exporter
    static_configs: [{targets: ["localhost:9308"]}]
"""


@pytest.mark.parametrize(
    ("hosts", "status"),
    [
        (["mq1.example.com"], "not-met"),
        (["mq1.example.com", "mq2.example.com", "mq3.example.com"], "met"),
        (["mq1.example.com", "10.0.0.2", "10.0.0.3"], "unknown"),
    ],
)
def test_prometheus_scrapes_every_machine(tree: Tree, hosts: list[str], status: str) -> None:
    targets = ", ".join(f'"{host}:7071"' for host in hosts)
    tree({**MACHINES, "rules.yml": RULES, "prometheus.yml": PROMETHEUS.replace("BROKERS", targets)})

    assert statuses("monitoring") == [status]


def scraping(*jobs: tuple[str, str]) -> dict[str, str]:
    """Return alerts and a Prometheus with further jobs, each given by its name and its targets."""
    text = PROMETHEUS.replace("BROKERS", '"mq1.example.com:7071", "mq2:7071"')
    for name, targets in jobs:
        text += f"  - job_name: {name}\n    static_configs: [{{targets: {targets.split()}}}]\n"
    return {"rules.yml": RULES, "prometheus.yml": text}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("job", "targets", "status"),
    [
        ("kafka-controller", "mq3.example.com:7071", "met"),
        ("zookeeper-hosts", "mq3.example.com:7071", "met"),
        ("kafka-third-zone", "mq3.example.com:8080", "met"),
        ("cadvisor", "mq3.example.com:8080", "unknown"),
        ("third-zone", "ip-10-0-3-17.ec2.internal:7071", "unknown"),
        ("kafka-local", "localhost:7072", "unknown"),
        ("agents", "mq1.example.com:8080 mq3.example.com:8080", "unknown"),
        ("shop", "shop.example.com:8080", "not-met"),
        ("kafka-again", "mq1.example.com:7072 mq2.example.com:7071", "not-met"),
    ],
)
def test_host_of_a_target_decides_rather_than_its_job(
    tree: Tree, job: str, targets: str, status: str
) -> None:
    tree({**MACHINES, **scraping((job, targets))})

    assert statuses("monitoring") == [status]


@pytest.mark.parametrize(("target", "status"), [("mq3:7071", "met"), ("shop:80", "not-met")])
def test_zookeeper_mode_brokers_are_counted_by_their_listeners(
    tree: Tree, target: str, status: str
) -> None:
    server = (
        "broker.id={id}\nzookeeper.connect=z1:2181,z2:2181,z3:2181\nlog.dirs=/srv/kafka\n"
        "listeners=PLAINTEXT://mq{id}.example.com:9092\n"
        "advertised.listeners=PLAINTEXT://public{id}.example.org:9092\n"
    )
    brokers = {f"mq{id_}/server.properties": server.format(id=id_) for id_ in (1, 2, 3)}
    tree({**brokers, **scraping(("more", target))})

    assert statuses("monitoring") == [status]


@pytest.mark.parametrize(
    ("hosts", "is_shared"),
    [(("mq2", "mq3"), False), (("public2", "public3"), False), (("mq2", "mq2"), True)],
)
def test_nodes_with_one_id_share_a_directory_only_on_one_host(
    audit: Audit, hosts: tuple[str, str], is_shared: bool
) -> None:
    files = dict(MACHINES)
    for number, host in zip((2, 3), hosts, strict=True):
        server = SERVER.format(id=2).replace("//mq2.", f"//{host}.")
        files[f"mq{number}/server.properties"] = server.replace("9092", f"909{number + 2}")

    rules = {finding.rule.id for finding in audit(files).findings}

    assert "node-id-duplicate" in rules
    assert ("storage-shared-between-brokers" in rules) is is_shared


def test_zookeeper_servers_with_one_id_are_not_placed_on_one_host(audit: Audit) -> None:
    peers = "".join(f"server.{id_}=z{id_}:2888:3888\n" for id_ in (1, 2, 3))
    files = {}
    for number, node_id in ((1, "1"), (2, "2"), (3, "2")):
        files[f"z{number}/zoo.cfg"] = f"dataDir=/srv/zk\nclientPort=218{number}\n{peers}"
        files[f"z{number}/myid"] = node_id

    report = audit(files, paths=[path for path in files if path.endswith(".cfg")])

    rules = {finding.rule.id for finding in report.findings}
    assert "node-id-duplicate" in rules
    assert "storage-shared-between-brokers" not in rules


@pytest.mark.parametrize(
    ("setting", "is_low"),
    [("", True), ("replication.factor=3", False), ("east->west.replication.factor=3", False)],
)
def test_replication_factor_of_a_mirror(audit: Audit, setting: str, is_low: bool) -> None:
    mirror = (
        "clusters=east,west\neast.bootstrap.servers=east.example.org:9092\n"
        f"west.bootstrap.servers=mq1.example.com:9092\neast->west.enabled=true\n{setting}\n"
    )

    report = audit({**MACHINES, "mm2.properties": mirror}, select=("auxiliary-topic-rf-low",))

    assert bool(report.findings) is is_low


@pytest.mark.parametrize(("is_started", "nodes"), [(False, 1), (True, 2)])
def test_file_for_formatting_is_a_node_only_if_it_is_started(
    audit: Audit, is_started: bool, nodes: int
) -> None:
    start = "- command: /opt/kafka/bin/kafka-server-start.sh -daemon /etc/kafka/{}.properties\n"
    tasks = (
        "- template: {src: quorum.properties.j2, dest: /etc/kafka/quorum.properties}\n"
        "- command: /opt/kafka/bin/kafka-storage.sh format -t ID -c /etc/kafka/quorum.properties\n"
        "- template: {src: server.properties.j2, dest: /etc/kafka/server.properties}\n"
    )
    tasks += start.format("server") + (start.format("quorum") if is_started else "")
    server = SERVER.format(id=1)
    files = {
        "inventory.ini": "[kafka]\nmq1.example.com\n",
        "site.yml": "- hosts: kafka\n  roles: [kafka]\n",
        "roles/kafka/tasks/main.yml": tasks,
        "roles/kafka/templates/server.properties.j2": server,
        "roles/kafka/templates/quorum.properties.j2": server.replace("broker,", ""),
    }

    (cluster,) = audit(files).clusters

    assert len(cluster.nodes) == nodes


ZOOKEEPER_CLUSTER = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: kafka}
spec:
  kafka:
    replicas: 3
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    storage: {type: persistent-claim, size: 50Gi}
  zookeeper:
    replicas: 3
    storage: {type: persistent-claim, size: 5Gi}
"""
INSTALL = "helm install operator strimzi/strimzi-kafka-operator"


@pytest.mark.parametrize(
    ("path", "text", "is_refused"),
    [
        ("old/k8s/up.sh", f"{INSTALL} \\\n  --version 0.43.0", False),
        ("old/Makefile", f"up:\n\t{INSTALL} --version $(STRIMZI)", False),
        ("old/k8s/up.sh", "kubectl create -f 'https://strimzi.io/install/latest'", False),
        ("old/k8s/up.sh", f"# {INSTALL} --version 0.43.0", True),
    ],
)
def test_script_beside_a_cluster_installs_its_operator(
    audit: Audit, path: str, text: str, is_refused: bool
) -> None:
    other = "releases:\n  - {name: op, chart: strimzi/strimzi-kafka-operator, version: 0.51.0}\n"
    files = {"old/k8s/kafka.yaml": ZOOKEEPER_CLUSTER, "new/helmfile.yaml": other, path: f"{text}\n"}

    report = audit(files, select=("strimzi-resource-refused",))

    assert bool(report.findings) is is_refused


@pytest.mark.parametrize(("owner", "status"), [("shop", "met"), ("kafka", "unknown")])
def test_invalid_resource_concerns_only_the_cluster_that_it_names(
    tree: Tree, owner: str, status: str
) -> None:
    pool = (
        "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaNodePool\n"
        f"metadata:\n  namespace: kafka\n  labels: {{strimzi.io/cluster: {owner}}}\nspec: [\n"
    )
    tree({"bus/kafka.yaml": ZOOKEEPER_CLUSTER, "other/pool.yaml": pool})

    assert statuses("storage") == [status]
