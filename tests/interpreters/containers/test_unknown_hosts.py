"""kafkalint treats a computed host name, or a placeholder such as `<host>`, as an unknown host."""

from pathlib import Path

import pytest
import yaml
from directories import write

from kafkalint.audit import Options, read_clusters
from kafkalint.model import Cluster
from kafkalint.model.facts.listeners.resolution import listeners

pytestmark = pytest.mark.usefixtures("tree")


ZOOKEEPER = {"image": "zookeeper:3.9", "ports": ["2181:2181"]}


def broker(**settings: str) -> dict[str, object]:
    environment = {f"KAFKA_{key.upper()}": value for key, value in settings.items()}
    return {"image": "confluentinc/cp-kafka:7.6.0", "environment": environment}


def read_projects(*projects: dict[str, object]) -> tuple[Cluster, ...]:
    for number, services in enumerate(projects):
        write(Path(), {f"node{number}/compose.yml": yaml.safe_dump({"services": services})})
    return read_clusters(["."], Options()).clusters


def exported_protocols(advertised: str) -> list[str]:
    script = f"export KAFKA_ADVERTISED_LISTENERS={advertised} && /etc/confluent/docker/run"
    service = broker(zookeeper_connect="zk:2181")
    service["command"] = ["bash", "-c", script.replace("$", "$$")]
    (cluster,) = read_projects({"kafka": service})
    found = listeners(cluster.nodes[0])
    assert all(listener.advertised_host.is_unknown for listener in found)
    return [listener.protocol.or_else("unknown") for listener in found]


@pytest.mark.parametrize("quote", ["", '"'])
@pytest.mark.parametrize(
    "host",
    ["${NAME}.kafka", "$ip", '"$IP"', "`hostname -i`", "$(curl http://meta:80/ip | cut -d, -f1)"],
)
def test_computed_host_leaves_the_protocol_known(host: str, quote: str) -> None:
    advertised = f"{quote}SSL://{host}:9093,PLAINTEXT://{host}:$((31090 + $ID)){quote}"
    assert exported_protocols(advertised) == ["SSL", "PLAINTEXT"]


@pytest.mark.parametrize(
    "advertised", ["$ALL", "$NAME://$IP:9093", "SSL://$IP:9093$MORE", "SSL://$IP:9093,$more"]
)
def test_computed_listener_is_unknown(advertised: str) -> None:
    assert "unknown" in exported_protocols(advertised)


@pytest.mark.parametrize(
    "host",
    [
        "<zk host>",
        "<1번 서버>",
        "<主机>",
        "<होस्ट>",
        "<адрес>",
        "<주소(사설)>",
        "〈ホスト〉",
        "${ZK}",
    ],
)
def test_zookeeper_at_a_placeholder_may_serve_more_brokers(host: str) -> None:
    (cluster,) = read_projects({"zk": ZOOKEEPER, "kafka": broker(zookeeper_connect=f"{host}:2181")})
    assert "may be on any host" in str(cluster.gaps.unknown_nodes_reason)


def test_voter_at_a_placeholder_may_be_another_machine() -> None:
    voters = "1@<first>:9093,2@<second>:9093,3@<third>:9093"
    service = broker(
        node_id="1", process_roles="broker,controller", controller_quorum_voters=voters
    )
    service["ports"] = ["9093:9093"]
    (cluster,) = read_projects({"kafka": service})
    assert "<second>" in str(cluster.gaps.unknown_nodes_reason)


@pytest.mark.parametrize(("second_id", "count"), [("2", 1), ("1", 2)])
def test_neighbours_with_blanks_join_if_their_ids_differ(second_id: str, count: int) -> None:
    advertised = "PLAINTEXT://<this host>:9092"
    first = broker(broker_id="1", zookeeper_connect="<zk>:2181", advertised_listeners=advertised)
    second = broker(
        broker_id=second_id, zookeeper_connect="<node0>:2181", advertised_listeners=advertised
    )
    assert len(read_projects({"zk": ZOOKEEPER, "kafka": first}, {"kafka": second})) == count
