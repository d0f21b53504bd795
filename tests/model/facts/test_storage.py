"""Resolving a node's data directories and the storage that holds them."""

from dataclasses import replace

import pytest
from model_builders import HERE, cluster, kafka, mount, with_container, zookeeper

from kafkalint.checks.storage import gets_id_from_zookeeper
from kafkalint.core.phrases import verbatim
from kafkalint.core.values import known, unknown
from kafkalint.engine.rules.vocabulary import load
from kafkalint.model import Directory, Mount, Node
from kafkalint.model.facts.storage.data_directories import (
    directories,
    is_temporary,
    misplaced_mount,
    storage_kind,
)
from kafkalint.model.facts.storage.volumes import (
    kept_path,
    mount_target,
    new_mount,
    shared_with,
    unshared_mount,
)

load()

SOMEWHERE = Mount(
    "volume", known("v", HERE), unknown(verbatim("${WHERE} has no value"), HERE), HERE
)


def only_directory(node: Node) -> Directory:
    cluster(node)
    (found,) = directories(node)
    return found


def broker(path: str = "/var/lib/kafka/data", name: str = "kafka") -> Node:
    return kafka(name, zookeeper__connect="zk:2181", log__dirs=path)


@pytest.mark.parametrize(
    ("path", "mount"),
    [
        ("/var/lib/kafka/data", "kafka-data:/var/lib/kafka/data"),
        ("/srv/logs/", "kafka-logs:/srv/logs/"),
        ("/tmp/kafka-logs", None),
    ],
)
def test_new_volume_is_named_after_node_and_directory(path: str, mount: str | None) -> None:
    assert new_mount(only_directory(with_container(broker(path)))).or_else(None) == mount


@pytest.mark.parametrize(
    ("path", "cleared"),
    [("/tmp", True), ("/tmp/kafka-logs", True), ("/tmpfiles", False), ("/var/lib/kafka", False)],
)
def test_detects_temporary_directories(path: str, cleared: bool) -> None:
    assert is_temporary(only_directory(broker(path))).data is cleared


@pytest.mark.parametrize(
    ("mounts", "image", "kept"),
    [
        ((mount("volume", "v", "/var/lib/kafka/data"),), (), "volume"),
        ((mount("bind", "/srv/k", "/var/lib/kafka"),), (), "host"),
        ((mount("tmpfs", "", "/var/lib/kafka/data"),), (), "memory"),
        ((), ("/var/lib/kafka/data",), "anonymous"),
        ((), (), "container"),
        ((mount("volume", "v", "/var/lib/kafka"),), ("/var/lib/kafka/data",), "hidden"),
        ((mount("volume", "v", "/var/lib/kaf"),), (), "container"),
        ((mount("secret", "s", "/var/lib/kafka/data"),), (), "container"),
    ],
)
def test_resolves_container_storage(
    mounts: tuple[Mount, ...], image: tuple[str, ...], kept: str
) -> None:
    assert (
        storage_kind(only_directory(with_container(broker(), *mounts, image_volumes=image))).data
        == kept
    )


def test_unknown_directory_without_mounts_is_ephemeral() -> None:
    assert storage_kind(only_directory(with_container(broker("${DIR}")))).data == "container"
    held = with_container(broker("${DIR}"), mount("volume", "v", "/srv"))
    assert storage_kind(only_directory(held)).is_unknown


@pytest.mark.parametrize(
    ("mounts", "image", "kept"),
    [
        ((), ("/kafka",), "anonymous"),
        (
            (mount("bind", "/var/run/docker.sock", "/var/run/docker.sock"),),
            ("/kafka",),
            "anonymous",
        ),
        ((mount("bind", "/srv", "/data"),), (), "container"),
        ((mount("volume", "v", "/kafka"),), ("/kafka",), "renamed"),
        ((mount("volume", "v", "/"),), (), "renamed"),
        ((mount("volume", "v", "/kafka/logs-1"),), ("/kafka",), None),
        ((SOMEWHERE,), ("/kafka",), None),
    ],
)
def test_parent_directory_determines_storage(
    mounts: tuple[Mount, ...], image: tuple[str, ...], kept: str | None
) -> None:
    found = storage_kind(
        only_directory(
            with_container(broker("/kafka/logs-${HOSTNAME}"), *mounts, image_volumes=image)
        )
    )
    assert found.or_else(None) == kept


@pytest.mark.parametrize(
    ("path", "cleared"), [("/tmp/${ID}", True), ("/srv/${ID}/logs", False), ("${DIR}/logs", None)]
)
def test_parent_directory_determines_temporary_storage(path: str, cleared: bool | None) -> None:
    assert is_temporary(only_directory(broker(path))).or_else(None) is cleared


def test_a_volume_beside_the_data_misses_it() -> None:
    beside = with_container(broker("/tmp/kafka-logs"), mount("volume", "v", "/var/lib/kafka/data"))
    assert misplaced_mount(only_directory(beside)).data == "/var/lib/kafka/data"
    certificates = with_container(broker(), mount("volume", "certs", "/etc/kafka/secrets"))
    assert misplaced_mount(only_directory(certificates)).data == ""


@pytest.mark.parametrize(
    ("path", "kept", "target"),
    [("/tmp/kafka-logs", "/var/lib/kafka/data", None), ("/srv/kafka", None, "/srv/kafka")],
)
def test_fix_moves_data_out_of_tmp_or_remounts_the_volume(
    path: str, kept: str | None, target: str | None
) -> None:
    beside = only_directory(
        with_container(broker(path), mount("volume", "v", "/var/lib/kafka/data"))
    )
    assert kept_path(beside).or_else(None) == kept
    assert mount_target(beside).or_else(None) == target


def test_data_in_tmp_goes_to_a_new_volume_where_the_image_has_one() -> None:
    apart = only_directory(
        with_container(broker("/tmp/kafka-logs"), image_volumes=("/var/lib/kafka/data",))
    )
    assert kept_path(apart).data == "/var/lib/kafka/data"
    assert new_mount(apart).data == "kafka-data:/var/lib/kafka/data"
    assert kept_path(only_directory(broker("/tmp/kafka-logs"))).is_absent


def test_directory_named_after_the_host_gets_a_lasting_name_in_the_volume_of_the_image() -> None:
    by_host = only_directory(
        with_container(broker("/kafka/kafka-logs-${HOSTNAME}"), image_volumes=("/kafka",))
    )
    assert kept_path(by_host).data == "/kafka/data"
    assert new_mount(by_host).data == "kafka-data:/kafka"


def test_second_broker_on_a_shared_volume_gets_a_separate_one() -> None:
    one = with_container(broker(name="one"), mount("volume", "v", "/var/lib/kafka/data"))
    two = with_container(broker(name="two"), mount("volume", "v", "/var/lib/kafka/data"))
    cluster(one, two)
    assert shared_with(directories(one)[0]).data == "two"
    assert unshared_mount(directories(one)[0]).is_absent
    assert unshared_mount(directories(two)[0]).data == "two-data:/var/lib/kafka/data"


def test_the_same_directory_with_directories_inside_is_not_shared() -> None:
    one = with_container(broker("/data/1", "one"), mount("bind", "/srv", "/data"))
    two = with_container(broker("/data/2", "two"), mount("bind", "/srv", "/data"))
    cluster(one, two)
    assert shared_with(directories(one)[0]).data == ""


def test_zookeeper_keeps_its_files_in_a_directory_of_their_version() -> None:
    data = mount("volume", "d", "/var/lib/zookeeper/data/version-2")
    server = with_container(zookeeper(dataDir="/var/lib/zookeeper/data"), data)
    assert storage_kind(only_directory(server)).data == "volume"
    assert misplaced_mount(only_directory(server)).data == ""
    beside = mount("volume", "d", "/var/lib/zookeeper/data/version-1")
    lost = with_container(zookeeper(dataDir="/var/lib/zookeeper/data"), beside)
    assert storage_kind(only_directory(lost)).data == "container"


@pytest.mark.parametrize(("platform", "is_new"), [("compose", True), ("strimzi", False)])
def test_a_broker_without_its_data_has_its_old_id_where_an_operator_gives_it(
    platform: str, is_new: bool
) -> None:
    node = broker()
    replace(cluster(node), platform=platform)
    assert gets_id_from_zookeeper(node) is is_new
