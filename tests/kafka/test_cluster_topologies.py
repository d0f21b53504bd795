"""Clusters with dedicated controllers or with security, and the failures of the harness."""

from __future__ import annotations

import signal
from pathlib import Path

import pytest
from confluent_kafka import KafkaError, KafkaException
from confluent_kafka.admin import AdminClient, ConfigResource, NewTopic
from conftest import Say
from harness import looking, shapes
from harness.cluster import Cluster, wait_until
from harness.host import Host, HostError
from harness.installation import Kafka
from harness.secured import Secured

from kafkalint.cli import run
from kafkalint.engine.requirements import Status
from kafkalint.model.facts.availability import stopping
from kafkalint.model.facts.availability.running_losses import losses
from kafkalint.model.facts.health.partition_state import broker_id
from kafkalint.network.cluster_reading import take
from kafkalint.readers.live import model

SECONDS = 60


def stop(cluster: Cluster) -> None:
    cluster.stop()
    assert not any(node.host and node.host.is_running for node in cluster.nodes.values())


def number_of_keys(admin: AdminClient, broker: int = 1) -> int:
    resource = ConfigResource(ConfigResource.Type.BROKER, str(broker))
    asked = admin.describe_configs([resource], request_timeout=SECONDS)
    return len(asked[resource].result(timeout=SECONDS))


def test_stops_with_dedicated_controllers(newest: Kafka, tmp_path: Path, say: Say) -> None:
    # The long session keeps a hung broker in the ISR.
    settings = {"min.insync.replicas": "2", "broker.session.timeout.ms": "60000"}
    with shapes.three_and_three(newest, tmp_path, settings) as cluster:
        assert cluster.brokers_seen() == {1, 2, 3}
        cluster.make_topics(NewTopic("orders", 3, 3))
        first = cluster.bootstrap_servers.split(",")[0]
        client = looking.settings_of({**cluster.settings, "bootstrap.servers": first})

        def can_stop(*arguments: object) -> int:
            return run(["can-stop", "--no-config", "--bootstrap", first, *map(str, arguments)])

        assert can_stop("--wait", SECONDS, 1, 101) == 0
        assert can_stop(101, 102) == 1

        host = cluster.nodes[3].host
        assert host is not None
        host.signal(signal.SIGSTOP)
        try:
            hung = model.cluster(take(client, 8, 2))
        finally:
            host.signal(signal.SIGCONT)
        assert "broker 3 is needed but unreachable" in stopping.evaluate(hung, ["1"]).unknown
        assert [loss.uncounted for loss in losses(hung) if loss.kind == "broker"] == [3, 3, 0]

        standby, other, *_, active = map(broker_id, stopping.restart_order(hung))
        cluster.kill(standby)
        wait_until(lambda: can_stop(other) != 0, "the dead voter is noticed")
        assert can_stop("--wait", SECONDS, 1) == 0

        cluster.kill(active)
        (checklist,) = looking.judge(take(client, 5, 2)).checklists.values()
        assert checklist["quorum"].status is not Status.MET
        stop(cluster)
    say(f"Kafka {newest.release}: three brokers and three controllers")


@pytest.fixture(scope="module")
def shape(newest: Kafka, untouched: Secured, say: Say) -> Secured:
    say(f"Kafka {newest.release}: SASL_SSL (SCRAM, PLAIN), mutual TLS, StandardAuthorizer")
    return untouched


class TestSecured:
    @pytest.mark.parametrize("who", ["admin", "operator"])
    def test_super_users_may_do_everything(self, shape: Secured, who: str) -> None:
        admin = AdminClient(getattr(shape, who))
        assert number_of_keys(admin) > 100

    def test_a_certificate_makes_a_user(self, shape: Secured) -> None:
        told = AdminClient(shape.application).list_topics(timeout=SECONDS)
        assert set(told.brokers) == {1}

    def test_describe_alone_does_not_show_the_configuration(self, shape: Secured) -> None:
        auditor = AdminClient(shape.auditor)
        assert set(auditor.list_topics(timeout=SECONDS).brokers) == {1}
        with pytest.raises(KafkaException, match="authorization failed"):
            number_of_keys(auditor)

    def test_a_wrong_password_is_turned_away(self, shape: Secured) -> None:
        told: list[KafkaError] = []
        wrong = {**shape.admin, "sasl.password": "guessed", "log_level": "0"}
        stranger = AdminClient({**wrong, "error_cb": told.append})
        wait_until(lambda: bool(stranger.poll(0.1) and told), "a stranger is turned away")
        assert told[0].code() == KafkaError._AUTHENTICATION


def test_startup_failure_includes_kafka_output(newest: Kafka, tmp_path: Path) -> None:
    settings = {"advertised.listeners": "PLAINTEXT://0.0.0.0:9092"}
    with (
        pytest.raises(HostError, match="nonroutable meta-address"),
        shapes.one_node(newest, tmp_path, settings),
    ):
        pytest.fail("it came up")


def test_unresponsive_jvm_is_terminated(newest: Kafka, tmp_path: Path) -> None:
    host = Host(newest, tmp_path / "log")
    with pytest.raises(HostError, match="no answer within"):
        host.answer(seconds=0.1)
    assert not host.is_running
