"""Which properties files are nodes of one cluster, and which are alternative configurations."""

import pytest

from kafkalint.interpreters.server_files import brokers as server_files
from kafkalint.readers.properties.brokers import clusters as loose_files


def combined(number, voters, extra=""):
    return (
        f"process.roles=broker,controller\nnode.id={number}\n"
        f"listeners=PLAINTEXT://:{9090 + number}\n"
        f"controller.quorum.voters={voters}\nlog.dirs=/data/{number}\n{extra}"
    )


def dedicated(role, number, voters):
    return f"process.roles={role}\nnode.id={number}\ncontroller.quorum.voters={voters}\n"


def in_zookeeper(number, connect):
    return f"broker.id={number}\nzookeeper.connect={connect}\nlog.dirs=/data/{number}\n"


def clusters(reading):
    return sorted(sorted(cluster.files) for cluster in reading.clusters)


THREE = "1@kafka1:9093,2@kafka2:9093,3@kafka3:9093"
LOCAL = "1@localhost:9093"
ENSEMBLE = "zk1:2181,zk2:2181,zk3:2181/kafka"


class TestOneCluster:
    def test_nodes_with_the_same_voters_wherever_they_are(self, read):
        reading = read(
            {
                "hosts/alpha/etc/server.properties": combined(2, THREE),
                "hosts/beta/server.properties": combined(1, THREE),
                "other/gamma.properties": combined(3, THREE),
            }
        )
        (cluster,) = reading.clusters
        assert [node.settings["node.id"].data for node in cluster.nodes] == ["1", "2", "3"]
        assert [node.name for node in cluster.nodes] == [
            "hosts/beta/server.properties",
            "hosts/alpha/etc/server.properties",
            "other/gamma.properties",
        ]
        assert "may not be all nodes" in str(cluster.gaps.unknown_nodes_reason)

    def test_the_order_of_the_voters_does_not_matter(self, read):
        turned = ",".join(reversed(THREE.split(",")))
        files = {"a/x.properties": combined(1, THREE), "b/y.properties": combined(2, turned)}
        assert len(read(files).clusters) == 1

    def test_cluster_name_is_relative_to_common_directory(self, read):
        (cluster,) = read(
            {
                "kafka/node1/server.properties": combined(1, THREE),
                "kafka/node2/server.properties": combined(2, THREE),
            }
        ).clusters
        assert cluster.id == "kafka#node1/server.properties,node2/server.properties"
        assert [node.name for node in cluster.nodes] == [
            "node1/server.properties",
            "node2/server.properties",
        ]

    def test_a_broker_and_its_controller_beside_it(self, read):
        files = {
            "config/broker.properties": dedicated("broker", 2, LOCAL),
            "config/controller.properties": dedicated("controller", 1, LOCAL),
        }
        assert clusters(read(files)) == [sorted(files)]

    def test_numbered_files_with_one_zookeeper(self, read):
        files = {f"server-{n}.properties": in_zookeeper(n, "localhost:2181") for n in range(3)}
        assert clusters(read(files)) == [sorted(files)]

    def test_numbered_directories_with_one_zookeeper(self, read):
        files = {f"node{n}/server.properties": in_zookeeper(n, "zk:2181") for n in range(3)}
        assert clusters(read(files)) == [sorted(files)]

    def test_sibling_directories_with_an_ensemble_of_their_own(self, read):
        files = {
            "alpha/server.properties": in_zookeeper(1, ENSEMBLE),
            "beta/server.properties": in_zookeeper(2, ENSEMBLE),
        }
        assert clusters(read(files)) == [sorted(files)]

    def test_dynamic_quorums_with_the_same_addresses_side_by_side(self, read):
        text = (
            "process.roles=broker,controller\nnode.id={}\nlog.dirs=/data\n"
            "controller.quorum.bootstrap.servers=c1:9093,c2:9093\n"
        )
        files = {f"n{n}.properties": text.format(n) for n in (1, 2)}
        assert clusters(read(files)) == [sorted(files)]

    def test_numbered_nodes_that_share_an_id_are_a_mistake_of_one_cluster(self, read):
        files = {
            "server-1.properties": combined(1, THREE),
            "server-2.properties": combined(1, THREE, "listeners=PLAINTEXT://:9192\n"),
        }
        assert clusters(read(files)) == [sorted(files)]


class TestAlternatives:
    def test_variants_of_numbered_files(self, read):
        names = ("server", "server-1", "server-2")
        files = {
            f"config/{name}{variant}.properties": in_zookeeper(n, "localhost:2181")
            for n, name in enumerate(names)
            for variant in ("", ".sasl")
        }
        assert clusters(read(files)) == [
            [f"config/{name}.properties" for name in ("server-1", "server-2", "server")],
            [f"config/{name}.sasl.properties" for name in ("server-1", "server-2", "server")],
        ]

    def test_the_original_kept_beside_each_node(self, read):
        files = {
            f"brokers/b{n}/config/{name}.properties": in_zookeeper(number, "localhost:2181")
            for n in (0, 1)
            for name, number in (("server", n), ("original", 0))
        }
        assert clusters(read(files)) == [
            ["brokers/b0/config/original.properties"],
            ["brokers/b0/config/server.properties", "brokers/b1/config/server.properties"],
            ["brokers/b1/config/original.properties"],
        ]

    def test_the_same_node_twice_is_two_versions_of_it(self, read):
        files = {
            "config/server.properties": combined(1, LOCAL),
            "config/server-tls.properties": combined(1, LOCAL),
        }
        assert clusters(read(files)) == [[path] for path in sorted(files)]

    def test_combined_and_dedicated_configurations_side_by_side(self, read):
        files = {
            "kraft/broker.properties": dedicated("broker", 2, LOCAL),
            "kraft/controller.properties": dedicated("controller", 1, LOCAL),
            "kraft/server.properties": combined(1, LOCAL),
        }
        assert clusters(read(files)) == [
            ["kraft/broker.properties", "kraft/controller.properties"],
            ["kraft/server.properties"],
        ]

    def test_environments_with_the_same_names_in_them(self, read):
        files = {
            f"{place}/node{n}/server.properties": combined(n, THREE)
            for place in ("production", "staging")
            for n in (1, 2, 3)
        }
        assert clusters(read(files)) == [
            [f"{place}/node{n}/server.properties" for n in (1, 2, 3)]
            for place in ("production", "staging")
        ]

    def test_files_in_unrelated_directories_with_localhost(self, read):
        files = {
            "examples/a/server.properties": combined(1, LOCAL),
            "examples/b/server.properties": combined(2, LOCAL),
            "demo/server.properties": in_zookeeper(3, "localhost:2181"),
            "docs/server.properties": in_zookeeper(4, "localhost:2181"),
        }
        assert clusters(read(files)) == [[path] for path in sorted(files)]

    def test_another_chroot_is_another_cluster(self, read):
        files = {
            "a1.properties": in_zookeeper(1, "zk:2181/a"),
            "a2.properties": in_zookeeper(2, "zk:2181/b"),
        }
        assert clusters(read(files)) == [[path] for path in sorted(files)]

    def test_files_without_ids_cannot_be_shown_to_belong_together(self, read):
        text = "log.dirs=/data\nzookeeper.connect=zk:2181\n"
        files = {"server.properties": text, "server-tls.properties": text}
        assert clusters(read(files)) == [[path] for path in sorted(files)]

    def test_templates_of_the_same_placeholders(self, read):
        text = "broker.id={{ id }}\nlog.dirs=/data\nzookeeper.connect={{ zk }}\n"
        files = {"a.properties.j2": text, "b.properties.j2": text}
        assert clusters(read(files)) == [[path] for path in sorted(files)]


def series(*texts, path="broker{}/server.properties"):
    return {path.format(number): text for number, text in enumerate(texts, start=1)}


def advertising(number, address, connect=ENSEMBLE):
    return (
        f"broker.id={number}\nadvertised.listeners=PLAINTEXT://{address}\n"
        f"zookeeper.connect={connect}\nlog.dirs=/data\n"
    )


class TestCopiedFiles:
    """A repeated ID is an error in one cluster if the files are meant to run together."""

    @pytest.mark.parametrize("ids", [(1, 2, 2), (0, 0), (1, 2, 3, 3)])
    def test_brokers_with_own_hosts_and_one_ensemble(self, read, ids):
        files = series(*(advertising(number, f"k{n}:9092") for n, number in enumerate(ids)))
        assert clusters(read(files)) == [sorted(files)]

    def test_brokers_with_own_ports_and_one_ensemble(self, read):
        ids = (1, 2, 3, 3)
        files = series(*(advertising(number, f"k:909{n}") for n, number in enumerate(ids)))
        assert clusters(read(files)) == [sorted(files)]

    def test_brokers_with_own_hosts_and_one_dynamic_quorum(self, read):
        text = (
            "process.roles=broker\nnode.id=7\nlisteners=PLAINTEXT://{}:9092\nlog.dirs=/data\n"
            "controller.quorum.bootstrap.servers=c1:9093,c2:9093,c3:9093\n"
        )
        files = series(text.format("k1"), text.format("k2"))
        assert clusters(read(files)) == [sorted(files)]

    def test_unedited_copy_among_as_many_files_as_voters(self, read):
        files = series(*(combined(number, THREE) for number in (1, 2, 2)))
        assert clusters(read(files)) == [sorted(files)]

    def test_unedited_copy_among_as_many_files_as_zookeeper_servers(self, read):
        files = series(*(in_zookeeper(number, ENSEMBLE) for number in (1, 2, 2)))
        assert clusters(read(files)) == [sorted(files)]

    def test_copied_broker_stays_with_its_controllers(self, read):
        files = series(*(dedicated("broker", number, THREE) for number in (11, 12, 12)))
        controllers = (dedicated("controller", number, THREE) for number in (1, 2, 3))
        files |= series(*controllers, path="controller{}/server.properties")
        assert clusters(read(files)) == [sorted(files)]

    @pytest.mark.parametrize(
        "connect", ["localhost:2181", "localhost:2181,localhost:2182", "zk:2181"]
    )
    def test_sites_with_a_zookeeper_of_their_own_stay_apart(self, read, connect):
        texts = (advertising(0, f"kafka.site{n}.example.com:9092", connect) for n in (1, 2, 3))
        assert len(read(series(*texts, path="site{}/server.properties")).clusters) == 3

    def test_sites_with_the_same_short_zookeeper_names_stay_apart(self, read):
        connect = "zk1:2181,zk2:2181,zk3:2181"
        texts = (advertising(1, f"kafka.dc{n}.example.com:9092", connect) for n in (1, 2))
        assert len(read(series(*texts, path="dc{}/server.properties")).clusters) == 2

    def test_releases_on_different_machines_stay_apart(self, read):
        texts = (advertising(1, f"10.0.0.{n}:9092") for n in (6, 7))
        assert len(read(series(*texts, path="kafka-3.{}/server.properties")).clusters) == 2

    def test_unedited_copy_that_adds_a_fourth_node(self, read):
        files = series(*(combined(number, THREE) for number in (1, 2, 3, 3)))
        assert clusters(read(files)) == [sorted(files)]

    def test_series_with_different_ensembles_stays_apart(self, read):
        ensembles = (ENSEMBLE, ENSEMBLE, ENSEMBLE.replace("/kafka", "/other"))
        texts = (advertising(0, f"k{n}:9092", connect) for n, connect in enumerate(ensembles))
        files = series(*(f"cluster.id=shared\n{text}" for text in texts))
        assert len(read(files).clusters) == 3

    @pytest.mark.parametrize("text", [combined(1, THREE), advertising(1, "k1:9092")])
    def test_one_file_for_each_release_stays_apart(self, read, text):
        files = series(text, text, text, path="kafka-3.{}/server.properties")
        assert len(read(files).clusters) == 3

    def test_steps_that_change_the_listener_of_one_broker_stay_apart(self, read):
        texts = (advertising(1, f"k1:{port}") for port in (9092, 9093, 9094))
        assert len(read(series(*texts, path="step{}/server.properties")).clusters) == 3

    def test_identical_files_that_outnumber_the_voters_stay_apart(self, read):
        files = series(*(combined(number, THREE) for number in (1, 1, 2, 2)))
        assert len(read(files).clusters) == 4


class TestTemplatesOfARole:
    BROKER = "roles/kafka/templates/broker.properties.j2"
    CONTROLLER = "roles/kafka/templates/controller.properties.j2"
    VOTERS = "1@{{ first }}:9093,2@{{ second }}:9093,3@{{ third }}:9093"
    LOOP = "{% for host in groups.voters %}{{ loop.index }}@{{ host }}:9093,{% endfor %}"

    def templates(self, broker_voters, controller_voters):
        return {
            self.BROKER: dedicated("broker", "{{ kafka_id }}", broker_voters),
            self.CONTROLLER: dedicated("controller", "{{ kafka_id }}", controller_voters),
        }

    @pytest.mark.parametrize("voters", [VOTERS, LOOP, "{{ voters }}"])
    def test_same_voter_text_is_one_cluster(self, read, voters):
        assert clusters(read(self.templates(voters, voters))) == [[self.BROKER, self.CONTROLLER]]

    def test_role_at_the_root_of_its_repository(self, read):
        templates = self.templates(self.VOTERS, self.VOTERS)
        files = {path.removeprefix("roles/kafka/"): text for path, text in templates.items()}
        assert len(read(files).clusters) == 2
        assert len(read({**files, "defaults/main.yml": "kafka_port: 9092\n"}).clusters) == 1

    def test_loops_over_different_groups_stay_apart(self, read):
        files = self.templates(self.LOOP, self.LOOP.replace("groups.voters", "groups.others"))
        assert len(read(files).clusters) == 2

    def test_different_roles_stay_apart(self, read):
        files = self.templates(self.VOTERS, self.VOTERS)
        files["roles/other/templates/controller.properties.j2"] = files.pop(self.CONTROLLER)
        assert len(read(files).clusters) == 2

    def test_templates_for_the_same_process_roles_are_alternatives(self, read):
        text = dedicated("broker", "{{ kafka_id }}", self.VOTERS)
        files = {self.BROKER: text, "roles/kafka/templates/broker-tls.properties.j2": text}
        assert len(read(files).clusters) == 2

    def test_default_id_of_both_templates_is_no_duplicate(self, read):
        files = self.templates(self.VOTERS, self.VOTERS)
        (cluster,) = read({**files, "roles/kafka/defaults/main.yml": "kafka_id: 1\n"}).clusters
        assert [node.settings["node.id"].is_unknown for node in cluster.nodes] == [True, True]


class TestHosts:
    def hosts(self, reading):
        return [
            node.host.data if node.host.is_known else node.host.provenance.name
            for cluster in reading.clusters
            for node in cluster.nodes
        ]

    def host(self, read, *lines):
        text = "log.dirs=/data\nnum.partitions=3\n" + "\n".join(lines)
        return self.hosts(read({"server.properties": text}))[0]

    def test_the_voters_name_the_machines(self, read):
        files = {f"{n}.properties": combined(n, THREE) for n in (1, 2, 3)}
        assert self.hosts(read(files)) == ["kafka1", "kafka2", "kafka3"]

    def test_several_voters_on_localhost_are_one_machine(self, read):
        voters = "1@localhost:9093,2@127.0.0.1:9094"
        files = {f"{n}.properties": combined(n, voters) for n in (1, 2)}
        assert self.hosts(read(files)) == ["localhost", "localhost"]

    def test_single_localhost_voter_does_not_identify_host(self, read):
        assert self.hosts(read({"a.properties": combined(1, LOCAL)})) == ["ABSENT"]

    def test_a_broker_is_where_brokers_reach_it(self, read):
        found = self.host(
            read,
            "advertised.listeners=EXTERNAL://lb.example.com:9094,INTERNAL://kafka7:9092",
            "inter.broker.listener.name=INTERNAL",
        )
        assert found == "kafka7"

    @pytest.mark.parametrize(
        ("line", "host"),
        [
            ("advertised.listeners=SSL://kafka7:9093,PLAINTEXT://kafka7:9092", "kafka7"),
            ("advertised.listeners=SSL://a.example.com:9093,PLAINTEXT://b:9092", "ABSENT"),
            ("advertised.listeners=PLAINTEXT://localhost:9092", "ABSENT"),
            ("listeners=PLAINTEXT://0.0.0.0:9092", "ABSENT"),
            ("listeners=PLAINTEXT://:9092", "ABSENT"),
            ("listeners=PLAINTEXT://10.0.0.7:9092", "10.0.0.7"),
            ("listeners=PLAINTEXT://[2001:db8::7]:9092", "2001:db8::7"),
            ("advertised.listeners=PLAINTEXT://${HOST}:9092", "UNKNOWN"),
            ("advertised.host.name=kafka7", "kafka7"),
        ],
    )
    def test_addresses(self, read, line, host):
        assert self.host(read, line) == host


class TestLocalZooKeeper:
    """A ZooKeeper configuration file joins the cluster only if the brokers connect to it."""

    SERVERS = "".join(f"server.{n}=zk{n}:2888:3888\n" for n in (1, 2, 3))
    STANDALONE = "dataDir=/data\nclientPort=2181\n"

    def nodes(self, reading):
        return [(node.software, node.name) for c in reading.clusters for node in c.nodes]

    def test_on_this_machine_with_the_same_port(self, read):
        reading = read(
            {
                "config/server.properties": in_zookeeper(0, "localhost:2181"),
                "config/zookeeper.properties": self.STANDALONE,
            }
        )
        assert self.nodes(reading) == [
            ("kafka", "server.properties"),
            ("zookeeper", "zookeeper.properties"),
        ]
        assert reading.consumed == {"config/zookeeper.properties"}
        assert reading.clusters[0].files == (
            "config/server.properties",
            "config/zookeeper.properties",
        )

    @pytest.mark.parametrize(
        ("connect", "zookeeper"),
        [
            ("localhost:2181", {"zoo.cfg": "dataDir=/data\nclientPort=2182\n"}),
            ("localhost:2181", {"zoo.cfg": STANDALONE + SERVERS}),
            ("localhost:2181", {"zoo.cfg": STANDALONE, "zookeeper.properties": STANDALONE}),
            ("localhost:2181,localhost:2182", {"zoo.cfg": STANDALONE}),
            ("localhost:2181", {"elsewhere/zoo.cfg": STANDALONE}),
            ("zk1:2181", {"zoo.cfg": STANDALONE}),
            ("${ZOOKEEPER}", {"zoo.cfg": STANDALONE}),
        ],
    )
    def test_non_matching_zookeeper_is_not_attached(self, read, connect, zookeeper):
        reading = read({"server.properties": in_zookeeper(0, connect), **zookeeper})
        assert len(self.nodes(reading)) == 1
        assert reading.consumed == set()


def test_node_count_is_limited(read, monkeypatch):
    monkeypatch.setattr(loose_files, "MAX_NODES", 3)
    files = {
        f"server-{n}.properties": f"broker.id={n}\nlog.dirs=/d\nzookeeper.connect=zk:2181\n"
        for n in range(5)
    }
    result = read(files)
    assert [len(cluster.nodes) for cluster in result.clusters] == [3]
    assert [(n.kind, n.path) for n in result.notices] == [("unreadable", "server-3.properties")]


def test_zookeepers_files_are_read_once_for_all_clusters_beside_them(read, monkeypatch):
    looked_at = []
    read_server = server_files.read_server

    def recorded(text, workspace):
        looked_at.append(text.path)
        return read_server(text, workspace)

    monkeypatch.setattr(server_files, "read_server", recorded)
    brokers = {
        f"{name}.properties": f"log.dirs=/{name}\nzookeeper.connect=localhost:2181\n"
        for name in ("orders", "billing", "stock", "audit")
    }
    result = read({**brokers, "zoo.cfg": "dataDir=/zk\nclientPort=2181\n"})
    assert len(result.clusters) == 4
    assert looked_at == ["zoo.cfg"]
