"""Descriptions of one cluster in several files are merged; possibly distinct ones are not."""

from dataclasses import replace

import pytest

from kafkalint.assembly.join import assemble
from kafkalint.core.phrases import NO_REASON, Reason, verbatim
from kafkalint.core.values import Origin, Provenance, Value, unknown
from kafkalint.model import Cluster, Container, Gaps, Node, RelatedService, Topic

ZOOKEEPER = "zk1:2181,zk2:2181,zk3:2181"
ENSEMBLE = {"server.1": "zk1:2888:3888", "server.2": "zk2:2888:3888", "server.3": "zk3:2888:3888"}


def settings(**texts: str) -> dict[str, Value[str]]:
    """Return settings from keywords: `node_id="1"` is node.id=1, and "?" is an unknown value."""
    return {
        key.replace("_", "."): unknown(verbatim("filled in elsewhere"))
        if text == "?"
        else Value(text)
        for key, text in texts.items()
    }


def node(
    path: str, node_settings: dict[str, Value[str]], *names: str, software: str = "kafka"
) -> Node:
    return Node(
        name=names[0] if names else path.rsplit("/", 1)[-1],
        anchor=Origin(path),
        software=software,
        settings=node_settings,
        container=Container(names[0], None, names=names) if names else None,
        files=(path,),
    )


def cluster_of(
    path: str, *nodes: Node, unknown_nodes_reason: Reason = NO_REASON, platform: str = "vm"
) -> Cluster:
    return Cluster(
        name=path,
        anchor=Origin(path),
        id=path,
        platform=platform,
        nodes=nodes,
        gaps=Gaps(unknown_nodes_reason=unknown_nodes_reason),
        files=(path,),
    )


def broker(path: str, **texts: str) -> Cluster:
    """Return the cluster that a single broker's properties file describes."""
    return cluster_of(
        path, node(path, settings(**texts)), unknown_nodes_reason=verbatim("one of many")
    )


def zookeeper(path: str, servers: dict[str, str] | None = None, **texts: str) -> Cluster:
    """Return the cluster that a single ZooKeeper server's configuration file describes."""
    node_settings = settings(**texts) | {key: Value(text) for key, text in (servers or {}).items()}
    return cluster_of(path, node(path, node_settings, software="zookeeper"))


def compose(path: str, *services: str, **texts: str) -> Cluster:
    """Return a Compose cluster: a service "NAME=ID" is a broker, and "NAME" a ZooKeeper server."""
    nodes = []
    for service in services:
        name, _, number = service.partition("=")
        if number:
            nodes.append(node(path, settings(node_id=number, **texts), name))
        else:
            nodes.append(node(path, {}, name, software="zookeeper"))
    return cluster_of(path, *nodes, platform="compose")


def files_of(*clusters: Cluster) -> list[tuple[str, ...]]:
    return [cluster.files for cluster in assemble(clusters)]


def machine(path: str, number: int, connect: str = ZOOKEEPER, **texts: str) -> Cluster:
    """Return a Compose cluster of one broker that uses an external ZooKeeper ensemble."""
    return compose(path, f"kafka{number}={number}", zookeeper_connect=connect, **texts)


class TestComposeFilesForOneMachineEach:
    def test_files_sharing_an_ensemble_are_merged(self) -> None:
        clusters = [machine(f"stack/machine{number}.yml", number) for number in (3, 1, 2)]

        (cluster,) = assemble(clusters)

        assert (cluster.id, cluster.platform) == ("stack/machine1.yml", "compose")
        assert cluster.name == "stack/machine1.yml, stack/machine2.yml, stack/machine3.yml"
        assert cluster.files == tuple(f"stack/machine{number}.yml" for number in (1, 2, 3))
        assert [node.name for node in cluster.nodes] == ["kafka1", "kafka2", "kafka3"]
        assert [node.cluster for node in cluster.nodes] == [cluster] * 3
        assert (
            str(cluster.gaps.unknown_nodes_reason)
            == "the cluster may have more nodes than these files describe"
        )

    def test_advertised_listeners_determine_hosts(self) -> None:
        clusters = [
            machine(f"m{n}.yml", n, advertised_listeners=f"PLAINTEXT://host{n}.example.com:9092")
            for n in (1, 2)
        ]

        (cluster,) = assemble(clusters)

        assert [node.host.data for node in cluster.nodes] == [
            "host1.example.com",
            "host2.example.com",
        ]

    def test_container_names_leave_hosts_unknown(self) -> None:
        clusters = [
            machine(f"m{n}.yml", n, advertised_listeners=f"PLAINTEXT://kafka{n}:9092")
            for n in (1, 2)
        ]

        (cluster,) = assemble(clusters)

        assert all(node.host.is_unknown for node in cluster.nodes)

    def test_swarm_placement_determines_hosts(self) -> None:
        clusters = [
            replace(
                machine(f"m{n}.yml", n, advertised_listeners=f"PLAINTEXT://host{n}:9092"),
                platform="swarm",
            )
            for n in (1, 2)
        ]

        (cluster,) = assemble(clusters)

        assert all(node.host.is_absent for node in cluster.nodes)

    def test_files_in_sibling_directories_are_merged(self) -> None:
        assert len(assemble([machine(f"stack/m{n}/compose.yml", n) for n in (1, 2)])) == 1

    def test_distant_files_are_not_merged(self) -> None:
        assert len(assemble([machine(f"site{n}/kafka/compose.yml", n) for n in (1, 2)])) == 2

    def test_duplicate_node_names_use_paths(self) -> None:
        clusters = [
            compose(f"m{n}/compose.yml", f"kafka={n}", zookeeper_connect=ZOOKEEPER) for n in (1, 2)
        ]

        (cluster,) = assemble(clusters)

        assert [node.name for node in cluster.nodes] == [
            "kafka (m1/compose.yml)",
            "kafka (m2/compose.yml)",
        ]

    def test_the_order_and_the_spaces_of_the_servers_do_not_matter(self) -> None:
        reordered = "zk2:2181, ZK3:2181 ,zk1:2181"

        assert len(assemble([machine("a.yml", 1), machine("b.yml", 2, reordered)])) == 1

    def test_another_ensemble_is_another_cluster(self) -> None:
        other = "other1:2181,other2:2181,other3:2181"

        assert len(assemble([machine("a.yml", 1), machine("b.yml", 2, other)])) == 2

    def test_the_same_ids_are_a_copy_for_another_environment(self) -> None:
        clusters = [
            machine(f"{environment}/kafka{number}.yml", number)
            for environment in ("dev", "prod")
            for number in (1, 2, 3)
        ]

        assert [cluster.id for cluster in assemble(clusters)] == [
            "dev/kafka1.yml",
            "prod/kafka1.yml",
        ]

    def test_duplicate_id_on_another_machine_stays_in_one_cluster(self) -> None:
        clusters = [
            compose(
                f"m{n}.yml",
                f"kafka{n}=1",
                zookeeper_connect=ZOOKEEPER,
                listeners=f"PLAINTEXT://kafka{n}:9092",
            )
            for n in (1, 2)
        ]

        assert len(assemble(clusters)) == 1

    @pytest.mark.parametrize(
        ("listeners", "count"),
        [("PLAINTEXT://k1:9092", 2), ("PLAINTEXT://:9092", 1), ("PLAINTEXT://0.0.0.0:9092", 1)],
    )
    def test_the_same_address_is_the_same_node_if_it_names_a_machine(
        self, listeners: str, count: int
    ) -> None:
        clusters = [machine(f"m{n}.yml", n, advertised_listeners=listeners) for n in (1, 2)]

        assert len(assemble(clusters)) == count

    def test_unknown_ids_and_servers_do_not_merge_clusters(self) -> None:
        clusters = [
            compose("a.yml", "kafka1=1", zookeeper_connect="?"),
            compose("b.yml", "kafka2=2", zookeeper_connect="?"),
            compose("c.yml", "kafka3=?", zookeeper_connect=ZOOKEEPER),
            compose("d.yml", "kafka4=4"),
            compose("e.yml", "kafka5=5", "kafka6=6", zookeeper_connect=ZOOKEEPER),
        ]

        assert len(assemble(clusters)) == 5

    def test_different_chroots_are_separate_clusters(self) -> None:
        clusters = [
            machine(f"{n}.yml", n, f"{ZOOKEEPER}{chroot}")
            for n, chroot in ((1, "/orders"), (2, "/billing"), (3, "/billing/"))
        ]

        assert files_of(*clusters) == [("1.yml",), ("2.yml", "3.yml")]

    def test_different_ensembles_are_separate_clusters(self) -> None:
        texts = {"zookeeper_connect": "zookeeper:2181"}
        clusters = [
            compose("a/compose.yml", "zookeeper", "kafka=1", **texts),
            compose("b/compose.yml", "zookeeper", "kafka=2", **texts),
        ]

        assert len(assemble(clusters)) == 2

    def test_localhost_ensembles_are_separate_clusters(self) -> None:
        assert len(assemble([machine(f"{n}.yml", n, "localhost:2181") for n in (1, 2)])) == 2

    def test_different_platforms_are_not_merged(self) -> None:
        other = broker("b.properties", zookeeper_connect=ZOOKEEPER, broker_id="2")

        assert len(assemble([machine("a.yml", 1), other])) == 2


def test_property_files_are_left_as_their_source_joined_them() -> None:
    clusters = [
        broker(f"{n}.properties", zookeeper_connect=ZOOKEEPER, broker_id=str(n)) for n in (1, 2)
    ]

    assert assemble(clusters) == tuple(clusters)


def test_single_cluster_is_unchanged() -> None:
    cluster = machine("a.yml", 1)

    assert assemble([cluster]) == (cluster,)


class TestEnsembles:
    def test_ensemble_joins_brokers_that_list_its_servers(self) -> None:
        ensemble = zookeeper("roles/zookeeper/files/zoo.cfg", ENSEMBLE)
        brokers = broker(
            "roles/kafka/files/server.properties", zookeeper_connect=ZOOKEEPER, broker_id="1"
        )

        (cluster,) = assemble([ensemble, brokers])

        assert cluster.id == "roles/kafka/files/server.properties"
        assert [node.software for node in cluster.nodes] == ["kafka", "zookeeper"]
        assert str(cluster.gaps.unknown_nodes_reason) == "one of many"

    def test_ensemble_joins_a_broker_template_with_unknown_ids(self) -> None:
        template = broker("kafka/b.properties.j2", zookeeper_connect=ZOOKEEPER, broker_id="?")

        assert len(assemble([template, zookeeper("zookeeper/zoo.cfg", ENSEMBLE)])) == 1

    def test_ensemble_stays_separate_if_brokers_list_another_server(self) -> None:
        ensemble = zookeeper("conf/zoo.cfg", ENSEMBLE)
        brokers = broker("conf/b.properties", zookeeper_connect="zk1:2181,zk9:2181", broker_id="1")

        assert len(assemble([ensemble, brokers])) == 2

    def test_ambiguous_ensembles_stay_separate(self) -> None:
        brokers = broker("conf/b.properties", zookeeper_connect=ZOOKEEPER, broker_id="1")
        ensembles = [zookeeper(f"conf/zoo{n}.cfg", ENSEMBLE) for n in (1, 2)]

        assert len(assemble([brokers, *ensembles])) == 3

    def test_ensemble_shared_by_two_clusters_stays_separate(self) -> None:
        brokers = [
            broker(f"conf/{name}.properties", zookeeper_connect=f"zk1:2181/{name}", broker_id="1")
            for name in ("orders", "billing")
        ]

        assert len(assemble([*brokers, zookeeper("conf/zoo.cfg", ENSEMBLE)])) == 3

    def test_ensemble_in_a_distant_directory_stays_separate(self) -> None:
        ensemble = zookeeper("a/b/c/zoo.cfg", ENSEMBLE)
        brokers = broker("x/b.properties", zookeeper_connect=ZOOKEEPER, broker_id="1")

        assert len(assemble([ensemble, brokers])) == 2

    def test_ensemble_with_an_unknown_server_stays_separate(self) -> None:
        servers = zookeeper("conf/zoo.cfg", ENSEMBLE)
        servers.nodes[0].settings["server.2"] = unknown(verbatim("filled in elsewhere"))
        brokers = broker("conf/b.properties", zookeeper_connect=ZOOKEEPER, broker_id="1")

        assert len(assemble([servers, brokers])) == 2

    def test_separate_compose_ensemble_joins_its_brokers(self) -> None:
        clusters = [
            compose("stack/kafka.yml", "kafka=1", zookeeper_connect="zookeeper:2181"),
            compose("stack/zookeeper.yml", "zookeeper"),
        ]

        assert files_of(*clusters) == [("stack/kafka.yml", "stack/zookeeper.yml")]

    def test_ensemble_joined_by_dns_name_leaves_hosts_unknown(self) -> None:
        servers = compose("zookeeper.yml", "zoo1")
        servers.nodes[0].settings["server.1"] = Value("zk.example.com:2888:3888")
        brokers = compose("kafka.yml", "kafka=1", zookeeper_connect="zk.example.com:2181")

        (cluster,) = assemble([servers, brokers])

        assert all(node.host.is_unknown for node in cluster.nodes)

    def test_ensemble_with_local_brokers_absorbs_no_others(self) -> None:
        clusters = [
            compose("kafka.yml", "zookeeper", "kafka=1", zookeeper_connect="zookeeper:2181"),
            compose("zookeeper.yml", "zookeeper"),
        ]

        assert len(assemble(clusters)) == 2


def test_merge_keeps_non_node_data() -> None:
    one, two = machine("a.yml", 1), machine("b.yml", 2)
    orders = Topic("orders", Origin("a.yml"))
    exporter = RelatedService("exporter", Origin("b.yml"))
    one = replace(one, declared_topics=(orders,), metadata={"cluster.id": Value("a")})
    two = replace(two, related_services=(exporter,), metadata={"cluster.id": Value("b")})

    (cluster,) = assemble([two, one])

    assert cluster.declared_topics == (orders,)
    assert orders.cluster is cluster
    assert cluster.related_services == (exporter,)
    assert cluster.metadata["cluster.id"].data == "a"


class TestIds:
    def test_ids_are_unique_despite_duplicate_descriptions(self) -> None:
        clusters = [broker("a.properties") for _ in range(3)]

        assert [cluster.id for cluster in assemble(clusters)] == [
            "a.properties",
            "a.properties~2",
            "a.properties~3",
        ]

    def test_id_order_is_independent_of_file_order(self) -> None:
        clusters = [broker(f"{name}.properties") for name in "cab"]

        ids = [cluster.id for cluster in assemble(clusters)]

        assert ids == [cluster.id for cluster in assemble(reversed(clusters))]
        assert ids == sorted(ids)


class TestKafkaVersion:
    def test_user_version_overrides_detected_version(self) -> None:
        read = Value("2.8", (Origin("a.properties"),), Provenance.IMAGE)
        cluster = cluster_of("a.yml", node("a.yml", {}), node("b.yml", {}))
        object.__setattr__(cluster.nodes[0], "version", read)

        (assembled,) = assemble([cluster], kafka_version="3.9")

        origins = (Origin("a.properties"), Origin("b.yml"))
        for one, origin in zip(assembled.nodes, origins, strict=True):
            assert one.version.data == "3.9"
            assert one.version.provenance is Provenance.SUPPLIED
            assert one.version.origins == (origin,)
            assert one.cluster is assembled

    def test_kafka_version_does_not_apply_to_zookeeper(self) -> None:
        (assembled,) = assemble([zookeeper("zoo.cfg")], kafka_version="3.9")

        assert assembled.nodes[0].version.is_absent

    def test_detected_version_is_the_default(self) -> None:
        cluster = broker("a.properties")

        assert assemble([cluster]) == (cluster,)
