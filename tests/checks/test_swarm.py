"""The replicas, placement and volumes of Swarm services."""

import pytest
from container_builders import cluster_of, node
from invocation import Audit
from model_builders import HERE, mount

from kafkalint.checks import CheckResult
from kafkalint.checks.swarm import has_many_copies, identical_replicas, unpinned_volume
from kafkalint.core.phrases import verbatim
from kafkalint.core.values import known, unknown
from kafkalint.engine.rules.vocabulary import load
from kafkalint.model import Mount, Node
from kafkalint.model.facts.orchestrators import has_placement_label

load()

DATA = mount("volume", "data", "/var/lib/kafka/data")
KAFKA = {"log.dirs": "/var/lib/kafka/data", "zookeeper.connect": "zk:2181", "broker.id": "1"}


def broker(*mounts: Mount, name: str = "kafka", **options: object) -> Node:
    return node(settings={**KAFKA}, name=name, mounts=mounts, **options)  # type: ignore[arg-type]


@pytest.mark.parametrize(("number", "many"), [(1, False), (3, True), (0, False)])
def test_detects_service_with_several_replicas(number: int, many: bool) -> None:
    copied = broker(replicas=known(number, HERE))
    cluster_of(copied)
    assert has_many_copies(copied).data is many


def test_a_global_service_may_have_one_replica() -> None:
    everywhere = broker(
        replicas=unknown(verbatim("one on every machine"), HERE), deploy_mode=known("global", HERE)
    )
    cluster_of(everywhere, platform="swarm")
    assert has_many_copies(everywhere).is_unknown


def test_an_open_number_of_copies() -> None:
    copied = broker(replicas=unknown(verbatim("${N}"), HERE))
    cluster_of(copied)
    assert has_many_copies(copied).is_unknown


@pytest.mark.parametrize(
    ("platform", "options", "shares"),
    [
        ("compose", {}, True),
        ("swarm", {}, False),
        ("swarm", {"constraints": (known("node.hostname == one", HERE),)}, True),
        ("swarm", {"max_replicas_per_node": known(1, HERE)}, False),
        ("swarm", {"deploy_mode": known("global", HERE)}, False),
        ("compose", {"max_replicas_per_node": known(1, HERE)}, True),
    ],
)
def test_copies_on_one_machine_share_its_volumes(
    platform: str, options: dict[str, object], shares: bool
) -> None:
    copied = broker(DATA, **options)
    cluster_of(copied, platform=platform)
    assert ("same-volume" in tuple(identical_replicas(copied).codes)) is shares


def test_a_volume_for_each_task() -> None:
    own = Mount("volume", unknown(verbatim("{{.Task.Slot}}"), HERE), DATA.target, HERE)
    copied = broker(own)
    cluster_of(copied)
    assert tuple(identical_replicas(copied).codes) == ()


@pytest.mark.parametrize(
    ("constraints", "is_unpinned"),
    [
        ((), True),
        (("node.role == manager",), True),
        (("node.hostname != a",), True),
        (("node.hostname == a",), False),
        (("node.id==2ivku8v2gvtg4",), False),
        (("node.labels.kafka == 1",), False),
        (("engine.labels.disk == ssd",), False),
    ],
)
def test_a_task_and_its_volume(constraints: tuple[str, ...], is_unpinned: bool) -> None:
    placed = broker(DATA, constraints=tuple(known(text, HERE) for text in constraints))
    cluster_of(placed, platform="swarm")
    assert (unpinned_volume(placed).codes == ["not-pinned"]) is is_unpinned


def test_shared_label_does_not_pin_a_service() -> None:
    label = (known("node.labels.kafka == true", HERE),)
    one = broker(DATA, name="a", constraints=label)
    two = broker(DATA, name="b", constraints=(known("node.labels.kafka==true", HERE),))
    cluster_of(one, two, platform="swarm")
    assert unpinned_volume(one).codes == ["not-pinned"]
    assert has_placement_label(one)
    server = node("zookeeper", {}, "zk", "zookeeper", constraints=label)
    cluster_of(one, server, platform="swarm")
    one.memo.clear()
    assert unpinned_volume(one) == CheckResult()


def test_a_constraint_that_is_filled_in_elsewhere() -> None:
    placed = broker(DATA, constraints=(unknown(verbatim("${MACHINE}"), HERE),))
    cluster_of(placed, platform="swarm")
    assert unpinned_volume(placed).unknown


@pytest.mark.parametrize(
    "volume",
    [
        Mount("volume", known("data", HERE), DATA.target, HERE, driver="rexray/ebs"),
        Mount("volume", known("data", HERE), DATA.target, HERE, shared_storage=True),
    ],
)
def test_volumes_that_every_machine_reaches(volume: Mount) -> None:
    placed = broker(volume)
    cluster_of(placed, platform="swarm")
    assert unpinned_volume(placed) == CheckResult()


@pytest.mark.parametrize(
    "volume",
    [
        Mount("volume", known("data", HERE), DATA.target, HERE, external=True),
        mount("bind", "/mnt/nfs/kafka", "/var/lib/kafka/data"),
        mount("bind", "/shared/kafka", "/var/lib/kafka/data"),
    ],
)
def test_volumes_that_may_be_anywhere(volume: Mount) -> None:
    placed = broker(volume)
    cluster_of(placed, platform="swarm")
    assert unpinned_volume(placed).unknown


def test_mount_may_hold_data_when_log_directory_is_unknown() -> None:
    placed = node(
        "example/kafka", {}, incomplete_reason=verbatim("the image is unknown"), mounts=(DATA,)
    )
    cluster_of(placed, platform="swarm")
    assert unpinned_volume(placed).unknown


@pytest.mark.parametrize(("network", "is_reported"), [("shared", True), ("host", False)])
def test_voter_on_the_host_network_is_not_hidden(
    audit: Audit, network: str, is_reported: bool
) -> None:
    stack = f"""\
services:
  kafka:
    image: apache/kafka:4.1.0
    networks: [outside]
    deploy: {{placement: {{constraints: [node.hostname == store-1]}}}}
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
    healthcheck: {{test: nc -z localhost 9092}}
networks:
  outside: {{external: true, name: {network}}}
"""

    report = audit({"stack.yml": stack}, select=("kraft-startup-deadlock",))

    assert bool(report.findings) is is_reported
