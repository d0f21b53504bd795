"""kafkalint reads ZooKeeper servers, their ids and their ensembles from files such as zoo.cfg."""

import pytest

from kafkalint.interpreters.property_files.zookeeper_keys import ZOOKEEPER_ONLY_KEYS
from kafkalint.readers.properties import zookeeper

STANDALONE = "tickTime=2000\ndataDir=/var/lib/zookeeper\nclientPort=2181\n"
TIMED = STANDALONE + "initLimit=10\nsyncLimit=5\n"
SERVERS = "".join(f"server.{n}=zk{n}:2888:3888\n" for n in (1, 2, 3))


def only_node(reading):
    (cluster,) = reading.clusters
    (node,) = cluster.nodes
    return node


def clusters(reading):
    return sorted(sorted(cluster.files) for cluster in reading.clusters)


class TestRecognition:
    @pytest.mark.parametrize(
        "name",
        ["zoo.cfg", "config/zookeeper.properties", "zoo.cfg.j2", "ensemble.conf", "etc/zoo_server"],
    )
    def test_file_is_recognised_by_keys_not_name(self, read, name):
        node = only_node(read({name: STANDALONE}))
        assert node.software == "zookeeper"
        assert node.settings["clientPort"].data == "2181"
        assert node.settings["clientPort"].origins[0].logical == "clientPort"

    def test_a_fragment_in_a_file_of_that_name(self, read):
        assert only_node(read({"zoo.cfg": "autopurge.purgeInterval=0\n"}))

    @pytest.mark.parametrize(
        ("name", "content"),
        [
            ("setup.cfg", "[metadata]\nname = a\ndataDir = b\n"),
            ("app.properties", "dataDir=/data\n"),
            ("server.properties", "broker.id=1\ndataDir=/data\nclientPort=2181\n"),
            ("compose.yml", STANDALONE),
            ("zoo.cfg", "#dataDir=/data\n#clientPort=2181\n"),
            ("zoo.cfg.dynamic.next", SERVERS),
        ],
    )
    def test_unrelated_files_are_ignored(self, read, name, content):
        assert read({name: content}).clusters == []

    @pytest.mark.parametrize("key", sorted(ZOOKEEPER_ONLY_KEYS))
    def test_prefilter_has_no_false_negatives(self, key):
        assert zookeeper.claims("zoo.cfg", f"x=1\n{key} = 1\n".encode())

    def test_a_file_that_java_refuses_is_reported(self, read):
        (notice,) = read({"zoo.cfg": "tickTime=1\ndataDir=C:\\users\n"}).notices
        assert (notice.kind, notice.line) == ("unreadable", 2)


class TestServer:
    def test_server_without_server_lines_is_standalone(self, read):
        (cluster,) = read({"zoo.cfg": STANDALONE}).clusters
        assert str(cluster.gaps.unknown_nodes_reason) == ""
        assert (cluster.id, cluster.platform) == ("zoo.cfg", "vm")

    def test_other_ensemble_members_are_undisclosed(self, read):
        (cluster,) = read({"zoo.cfg": TIMED + SERVERS}).clusters
        assert (
            str(cluster.gaps.unknown_nodes_reason)
            == "these files describe 1 of the 3 servers of the ensemble"
        )
        assert cluster.nodes[0].settings["server.2"].data == "zk2:2888:3888"

    @pytest.mark.parametrize("place", ["myid", "data/myid", "zookeeper/myid"])
    def test_server_id_is_read_from_myid(self, read, place):
        node = only_node(read({"zoo.cfg": TIMED + SERVERS, place: "2\n"}))
        assert node.settings["myid"].data == "2"
        assert node.settings["myid"].origins[0].path == place
        assert node.host.data == "zk2"

    def test_non_numeric_myid_is_ignored(self, read):
        assert "myid" not in only_node(read({"zoo.cfg": STANDALONE, "myid": "one\n"})).settings

    def test_dynamic_configuration_is_read_where_it_is_beside(self, read):
        reading = read(
            {
                "conf/zoo.cfg": "tickTime=2000\ndataDir=/data\n"
                "dynamicConfigFile=/opt/zookeeper/conf/zoo.cfg.dynamic\n",
                "conf/zoo.cfg.dynamic": SERVERS.replace("\n", ":participant;2181\n"),
            }
        )
        node = only_node(reading)
        assert node.settings["server.1"].data == "zk1:2888:3888:participant;2181"
        assert node.settings["server.1"].origins[0].path == "conf/zoo.cfg.dynamic"
        assert str(node.incomplete_reason) == ""
        assert reading.consumed == {"conf/zoo.cfg.dynamic"}

    def test_dynamic_configuration_that_is_elsewhere_leaves_it_partial(self, read):
        node = only_node(
            read({"zoo.cfg": "dataDir=/data\ntickTime=2000\ndynamicConfigFile=/etc/zoo.dynamic\n"})
        )
        assert "/etc/zoo.dynamic is not in these files" in str(node.incomplete_reason)

    def test_templated_server_lines_are_not_absent(self, read):
        template = (
            TIMED + "{% for h in groups.zk %}\nserver.{{ loop.index }}={{ h }}:2888:3888\n"
            "{% endfor %}\n"
        )
        node = only_node(read({"templates/zoo.cfg.j2": template}))
        assert "placeholder for settings" in str(node.incomplete_reason)
        assert node.replicas.is_unknown


class TestEnsembles:
    def test_files_with_their_ids_and_the_same_server_lines(self, read):
        files = {f"hosts/h{n}/zoo.cfg": TIMED + SERVERS for n in (1, 2, 3)}
        ids = {f"hosts/h{n}/myid": f"{n}\n" for n in (1, 2, 3)}
        (cluster,) = read(files | ids).clusters
        assert [node.settings["myid"].data for node in cluster.nodes] == ["1", "2", "3"]
        assert [node.host.data for node in cluster.nodes] == ["zk1", "zk2", "zk3"]
        assert str(cluster.gaps.unknown_nodes_reason) == ""

    def test_server_is_identified_by_its_listen_address(self, read):
        hosts = {n: f"server.{n}=zk{n}:2888:3888\n" for n in (1, 2, 3)}
        files = {
            f"conf/zk{n}/zoo.cfg": TIMED
            + "".join({**hosts, n: f"server.{n}=0.0.0.0:2888:3888\n"}.values())
            for n in hosts
        }
        assert clusters(read(files)) == [sorted(files)]

    def test_several_on_one_machine(self, read):
        local = "".join(f"server.{n}=localhost:{n}2888:{n}3888\n" for n in (1, 2))
        files = {
            f"zoo{n}.cfg": f"dataDir=/d{n}\nclientPort=218{n}\ninitLimit=5\n{local}" for n in (1, 2)
        }
        assert clusters(read(files)) == [sorted(files)]

    def test_copies_in_unrelated_directories_are_alternatives(self, read):
        files = {"docs/zoo.cfg": TIMED + SERVERS, "test/resources/zoo.cfg": TIMED + SERVERS}
        assert clusters(read(files)) == [[path] for path in sorted(files)]

    def test_servers_that_run_alone_are_clusters_of_their_own(self, read):
        files = {"a/zoo.cfg": STANDALONE, "a/zoo2.cfg": STANDALONE}
        assert clusters(read(files)) == [[path] for path in sorted(files)]


class TestTemplatedKeys:
    LOOP = "{% for s in servers %}\nserver.{{ s.id }}={{ s.host }}:2888:3888\n{% endfor %}\n"

    def test_literal_prefix_limits_templated_key(self, read):
        node = only_node(read({"zoo.cfg.j2": TIMED + self.LOOP}))
        assert "placeholder for settings" in str(node.incomplete_reason)
        assert "server.1" in node.open_keys
        assert "requireClientAuthScheme" not in node.open_keys

    def test_fully_templated_key_may_be_any_key(self, read):
        more = "{% for k, v in extra.items() %}\n{{ k }}={{ v }}\n{% endfor %}\n"
        assert only_node(read({"zoo.cfg.j2": TIMED + self.LOOP + more})).open_keys is None

    def test_a_dynamic_file_that_is_not_here_has_the_members_alone(self, read):
        node = only_node(read({"zoo.cfg": TIMED + "dynamicConfigFile=/conf/zoo.cfg.dynamic\n"}))
        assert "is not in these files" in str(node.incomplete_reason)
        assert "server.1" in node.open_keys
        assert "autopurge.purgeInterval" not in node.open_keys


def test_image_may_turn_the_admin_server_off(read):
    alone = only_node(read({"zoo.cfg": STANDALONE}))
    built = only_node(
        read({"zoo.cfg": STANDALONE, "Dockerfile": "FROM zookeeper:3.9\nCOPY zoo.cfg /\n"})
    )
    assert (str(alone.incomplete_reason), str(built.incomplete_reason)) == (
        "",
        "the image with this file may set it",
    )
