"""A server file that Ansible installs is a node only if the cluster may run on it."""

import json

import pytest
from checklists import statuses_of
from invocation import Audit

TEMPLATES = "roles/kafka/templates"
INVENTORY = """\
[kafka]
k1 id=1 ansible_host=10.0.0.1
k2 id=2 ansible_host=10.0.0.2
k3 id=3 ansible_host=10.0.0.3
[ensemble]
z1 ansible_host=10.0.1.1
z2 ansible_host=10.0.1.2
z3 ansible_host=10.0.1.3
"""
STANDALONE = "dataDir=/tmp/zookeeper\nclientPort=2181\n"
PEERS = "".join(f"server.{id_}=z{id_}:2888:3888\n" for id_ in (1, 2, 3))
ENSEMBLE = ["z1", "z2", "z3"]
BROKERS = ["k1", "k2", "k3"]


def install(name: str) -> str:
    return f"- template: {{src: {name}.j2, dest: /etc/kafka/{name}}}\n"


def zookeeper_project(connect: str, *, has_ensemble: bool, task: str = "") -> dict[str, str]:
    playbook = "- hosts: kafka\n  roles: [kafka]\n"
    files = {
        "hosts.ini": INVENTORY,
        "site.yml": playbook,
        "roles/kafka/tasks/main.yml": (
            install("server.properties") + install("zookeeper.properties") + task
        ),
        f"{TEMPLATES}/zookeeper.properties.j2": STANDALONE,
        f"{TEMPLATES}/server.properties.j2": (
            f"broker.id={{{{ id }}}}\nlog.dirs=/srv/kafka\nzookeeper.connect={connect}\n"
        ),
    }
    if has_ensemble:
        files["site.yml"] += "- hosts: ensemble\n  roles: [zk]\n"
        files["roles/zk/tasks/main.yml"] = install("zoo.cfg")
        files["roles/zk/templates/zoo.cfg.j2"] = f"dataDir=/srv/zk\nclientPort=2181\n{PEERS}"
    return files


def zookeeper_hosts(audit: Audit, files: dict[str, str]) -> list[str]:
    (cluster,) = audit(files).clusters
    return sorted(node.host.data for node in cluster.nodes if node.software == "zookeeper")


class TestZooKeeper:
    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("connect", "hosts"),
        [
            ("z1:2181,z2:2181,z3:2181/kafka", ENSEMBLE),
            ("z1.example.com:2181", ENSEMBLE),
            ("10.0.1.1:2181,10.0.1.2:2181", ENSEMBLE),
            ("zookeeper.example.com:2181", ENSEMBLE),
            ("localhost:2181", BROKERS),
            ("10.0.0.1:2181", ["k1"]),
            ("{{ lookup('env', 'ZK') }}", BROKERS + ENSEMBLE),
        ],
    )
    def test_cluster_has_the_servers_that_it_may_dial(
        self, audit: Audit, connect: str, hosts: list[str]
    ) -> None:
        assert zookeeper_hosts(audit, zookeeper_project(connect, has_ensemble=True)) == hosts

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("task", "hosts"),
        [
            ("", []),
            ("- command: kafka-topics.sh --zookeeper zk1.example:2181 --list\n", []),
            ("- command: zookeeper-shell.sh a.example:2181 ls /brokers/ids\n", []),
            ("- service: {name: confluent-zookeeper, state: stopped}\n", []),
            ("- docker_container: {name: coordinator, image: 'zookeeper:3.8'}\n", BROKERS),
            ("- include_role: {name: acme.zookeeper}\n", BROKERS),
            ("- service: {name: confluent-zookeeper, state: started}\n", BROKERS),
            ("- command: zookeeper-server-start.sh /etc/kafka/zookeeper.properties\n", BROKERS),
        ],
    )
    def test_standalone_file_under_a_possible_alias_needs_a_start(
        self, audit: Audit, task: str, hosts: list[str]
    ) -> None:
        files = zookeeper_project("a.example:2181,b.example:2181", has_ensemble=False, task=task)

        assert zookeeper_hosts(audit, files) == hosts

    def test_file_that_is_left_out_gets_a_notice(self, audit: Audit) -> None:
        report = audit(zookeeper_project("z1:2181", has_ensemble=True))

        skipped = [notice.path for notice in report.notices if notice.kind == "skipped"]
        assert skipped == [f"{TEMPLATES}/zookeeper.properties.j2"]


QUORUM = """\
node.id={{ id }}
controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
controller.listener.names=CONTROLLER
log.dirs=/srv/kafka
"""
FORMAT = "kafka-storage.sh format -t ID -c"
ON_HOST = f"- command: {FORMAT} /etc/kafka/format.properties\n"
IN_CONTAINER = (
    "- command: docker run -v /etc/kafka/format.properties:/tmp/server.properties acme/bus"
    f" {FORMAT} /tmp/server.properties\n"
)
DIRECTORY = "volumes: ['/etc/kafka:/config']"
MOUNTED = "{volumes: ['./server.properties:/mnt/shared/config/server.properties']}"


def compose_project(task: str, *services: str) -> dict[str, str]:
    names = ("format.properties", "server.properties", "compose.yml")
    entries = "".join(f"  s{index}: {service}\n" for index, service in enumerate(services))
    return {
        "hosts.ini": INVENTORY,
        "site.yml": "- hosts: kafka\n  roles: [kafka]\n",
        "roles/kafka/tasks/main.yml": "".join(map(install, names)) + task,
        f"{TEMPLATES}/format.properties.j2": f"process.roles=controller\n{QUORUM}",
        f"{TEMPLATES}/server.properties.j2": f"process.roles=broker,controller\n{QUORUM}",
        f"{TEMPLATES}/compose.yml.j2": f"services:\n{entries}",
    }


def starting(name: str) -> str:
    return f"{{{DIRECTORY}, command: [kafka-server-start.sh, /config/{name}.properties]}}"


class TestFormatting:
    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("task", "services"),
        [
            (ON_HOST, [MOUNTED]),
            (ON_HOST, [MOUNTED.replace("./", "${CONFIG}/")]),
            (ON_HOST, [f"{{{DIRECTORY}}}"]),
            (IN_CONTAINER, [starting("server")]),
            ("", [f"{{{DIRECTORY}, command: '{FORMAT} /config/format.properties'}}", MOUNTED]),
            (
                "",
                [
                    f"{{{DIRECTORY}, command: [sh, -c, '{FORMAT} /config/format.properties"
                    " && kafka-server-start.sh /config/server.properties']}"
                ],
            ),
        ],
    )
    def test_file_for_formatting_is_no_node_beside_compose(
        self, audit: Audit, task: str, services: list[str]
    ) -> None:
        clusters = audit(compose_project(task, *services)).clusters

        (cluster,) = (cluster for cluster in clusters if cluster.platform != "compose")
        assert [node.name for node in cluster.nodes] == BROKERS

    @pytest.mark.parametrize(
        "service",
        [
            starting("format"),
            starting("$ROLE"),
            "{volumes: [{type: bind, source: ./format.properties, target: /c/server.properties}]}",
        ],
    )
    def test_file_that_another_service_may_start_is_a_duplicate(
        self, audit: Audit, service: str
    ) -> None:
        report = audit(compose_project(ON_HOST, MOUNTED, service), select=("node-id-duplicate",))

        assert report.findings

    def test_file_with_an_id_of_its_own_is_a_node(self, audit: Audit) -> None:
        files = compose_project(ON_HOST, MOUNTED)
        broker = QUORUM.replace("node.id=", "node.id=1")
        files[f"{TEMPLATES}/server.properties.j2"] = f"process.roles=broker\n{broker}"

        (cluster,) = audit(files).clusters

        assert len(cluster.nodes) == 6

    def test_only_file_of_a_host_stays_its_node(self, audit: Audit) -> None:
        service = "{image: apache/kafka, environment: {KAFKA_NODE_ID: '{{ id }}'}}"
        files = compose_project(ON_HOST, service)
        del files[f"{TEMPLATES}/server.properties.j2"]

        paths = [node.anchor.path for cluster in audit(files).clusters for node in cluster.nodes]

        assert f"{TEMPLATES}/format.properties.j2" in paths


SERVER = f"""\
process.roles=broker,controller
{QUORUM}listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://{{{{ inventory_hostname }}}}:9092
default.replication.factor=3
min.insync.replicas=2
"""
CONFIG = "/etc/kafka/server.properties:/mnt/shared/config/server.properties:ro"
DATA = "/var/lib/bus:/srv/kafka"
BIND = {"type": "bind", "source": "/var/lib/bus", "target": "/srv/kafka"}


def container(module: str = "docker_container", **options: object) -> str:
    defaults = {"name": "kafka", "image": "apache/kafka:4.1.0", "network_mode": "host"}
    return f"- {module}: {json.dumps(defaults | options)}\n"


def container_project(task: str) -> dict[str, str]:
    variables = {"conf": "/etc/kafka", "mounted": [CONFIG, DATA], "bus": {"KAFKA_LOG_DIRS": "/x"}}
    return {
        "hosts.ini": INVENTORY,
        "site.yml": "- hosts: kafka\n  roles: [kafka]\n",
        "roles/kafka/defaults/main.yml": json.dumps(variables),
        "roles/kafka/tasks/main.yml": install("server.properties") + task,
        f"{TEMPLATES}/server.properties.j2": SERVER,
    }


@pytest.mark.usefixtures("tree")
class TestContainers:
    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("task", "storage"),
        [
            (container(volumes=[CONFIG]), "not-met"),
            (container(volumes=[CONFIG, DATA]), "met"),
            (container(volumes=[CONFIG, "bus:/srv"]), "met"),
            (container(volumes=[CONFIG, "/var/lib/bus:/var/lib/kafka"]), "not-met"),
            (container(volumes=["{{ conf }}/:/mnt/shared/config"]), "not-met"),
            (container(volumes="{{ mounted }}"), "met"),
            (container(volumes="{{ mounted }}", env="{{ bus }}"), "not-met"),
            (container(volumes=[CONFIG], mounts=[BIND]), "met"),
            (container(volumes=[CONFIG], mounts="{{ from_elsewhere }}"), "unknown"),
            (container(volumes=[CONFIG], mounts="{{ more | default(omit) }}"), "not-met"),
            (container(volumes=[CONFIG, "/var/lib/bus:/srv"], tmpfs=["/srv/kafka"]), "not-met"),
            (container("containers.podman.podman_container", volume=[CONFIG]), "not-met"),
            (
                container("podman_container", volume=CONFIG, mount="type=volume,src=a,dst=/srv"),
                "met",
            ),
            (
                container(
                    image="confluentinc/cp-kafka:7.9.0",
                    volumes=["/etc/kafka:/conf"],
                    command="kafka-server-start /conf/server.properties",
                ),
                "not-met",
            ),
            (
                container(volumes=[CONFIG, DATA]) + "- mount: {path: /var/lib, fstype: tmpfs}\n",
                "unknown: mount -t tmpfs",
            ),
            (container(volumes=[CONFIG, DATA]) + "- mount: {path: /srv, fstype: tmpfs}\n", "met"),
        ],
    )
    def test_container_and_its_file_are_one_cluster(self, task: str, storage: str) -> None:
        statuses = statuses_of(container_project(task))

        assert (statuses["quorum"], statuses["replication"]) == ("met", "met")
        assert statuses["storage"] == storage

    def test_variable_of_the_container_overrides_the_file(self) -> None:
        task = container(volumes=[CONFIG], env={"KAFKA_DEFAULT_REPLICATION_FACTOR": "1"})

        assert statuses_of(container_project(task))["replication"] == "not-met"

    def test_hosts_may_have_a_firewall_and_an_exporter(self, audit: Audit) -> None:
        rules = ("control-port-exposed", "no-metrics-pipeline")

        assert not audit(container_project(container(volumes=[CONFIG])), select=rules).findings

    def test_directory_may_be_an_unresolved_variable(self) -> None:
        files = container_project(container(volumes=[CONFIG]))
        tasks = files["roles/kafka/tasks/main.yml"].replace("/etc/kafka", "{{ root }}")
        files["roles/kafka/tasks/main.yml"] = tasks.replace("dest: {{", "dest: '{{").replace(
            "properties}", "properties'}"
        )

        assert statuses_of(files)["storage"] == "not-met"

    def test_copied_file_of_a_role_without_an_inventory(self) -> None:
        files = {
            "roles/kafka/files/server.properties": SERVER.replace("{{ id }}", "1"),
            "roles/kafka/tasks/main.yml": (
                f"- copy: src=server.properties dest=/etc/kafka\n{container(volumes=[CONFIG])}"
            ),
        }

        assert statuses_of(files)["storage"] == "not-met"

    def test_clients_beside_the_container_stay_in_its_cluster(self, audit: Audit) -> None:
        console = container(name="console", image="provectuslabs/kafka-ui:v0.7.2")

        report = audit(container_project(container(volumes=[CONFIG]) + console))

        (cluster,) = report.clusters
        assert [node.name for node in cluster.nodes] == BROKERS
        assert "console" in [service.name for service in cluster.related_services]
        assert not report.notices

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("task", "storage"),
        [
            (container(name="bus", image="acme/bus", volumes=[CONFIG]), "docker_container"),
            (container(name="bus", image="acme/bus", volumes=[CONFIG, DATA]), ""),
            (f"- command: docker run -d -v {CONFIG} acme/bus\n", "docker run"),
            (f"- command: podman run -d -v {CONFIG} -v {DATA} acme/bus\n", ""),
            (
                "- copy:\n    dest: /etc/kafka/compose.yml\n"
                f"    content: |\n      services:\n        bus: {MOUNTED}\n",
                "docker compose",
            ),
            (container(name="beat", image="acme/beat", volumes=["/etc/kafka:/conf"]), ""),
            (container(name="probe", image="acme/probe", volumes=["/:/host:ro"]), ""),
        ],
    )
    def test_unevaluated_container_needs_a_volume(self, task: str, storage: str) -> None:
        expected = f"unknown: {storage}" if storage else "met"

        assert statuses_of(container_project(task))["storage"] == expected

    def test_file_that_the_image_does_not_read_proves_nothing(self) -> None:
        volumes = ["/etc/kafka/server.properties:/conf/server.properties", DATA]
        files = container_project(container("podman_container", volumes=volumes))

        assert statuses_of(files)["replication"] == "unknown: podman_container"

    def test_container_that_does_not_run_leaves_the_file_on_the_host(self, audit: Audit) -> None:
        task = container("podman_container", volumes=[CONFIG]) + "  when: false\n"

        (cluster,) = audit(container_project(task)).clusters

        assert not any(node.container for node in cluster.nodes)
