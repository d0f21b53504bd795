"""The harness runs secured clusters and dedicated controllers, and handles failing JVMs."""

import signal
from pathlib import Path

import pytest
from confluent_kafka import KafkaError, KafkaException
from confluent_kafka.admin import AdminClient, ConfigResource, NewTopic
from harness import auditing, topologies
from harness.cluster import TIMEOUT, Cluster, describe_config, wait_until
from harness.installation import Kafka
from harness.jvm import HarnessError, Jvm
from harness.pytest_support import add_to_summary
from harness.secured import SecuredCluster

from kafkalint.cli import run
from kafkalint.engine.requirements import Status
from kafkalint.model.facts.availability import stopping
from kafkalint.model.facts.availability.running_losses import losses
from kafkalint.model.facts.nodes import broker_id
from kafkalint.network.cluster_reading import take
from kafkalint.readers.live import model


def stop_gracefully(cluster: Cluster) -> None:
    cluster.stop()
    assert not any(node.jvm and node.jvm.is_running for node in cluster.nodes.values())


def count_broker_settings(admin: AdminClient) -> int:
    return len(describe_config(admin, ConfigResource.Type.BROKER, "1"))


def test_stops_with_dedicated_controllers(newest_kafka: Kafka, tmp_path: Path) -> None:
    # The long session keeps a hung broker in the ISR.
    settings = {"min.insync.replicas": "2", "broker.session.timeout.ms": "60000"}
    with topologies.dedicated_controllers(newest_kafka, tmp_path, settings) as cluster:
        assert cluster.live_brokers() == {1, 2, 3}
        cluster.create_topics(NewTopic("orders", 3, 3))
        bootstrap = cluster.bootstrap_servers.split(",")[0]
        client = auditing.connection_settings(
            {**cluster.client_config, "bootstrap.servers": bootstrap}
        )

        def can_stop(*arguments: object) -> int:
            return run(["can-stop", "--no-config", "--bootstrap", bootstrap, *map(str, arguments)])

        assert can_stop("--wait", TIMEOUT, 1, 101) == 0
        assert can_stop(101, 102) == 1

        jvm = cluster.jvm_of(3)
        jvm.signal(signal.SIGSTOP)
        try:
            hung = model.cluster(take(client, 8, 2))
        finally:
            jvm.signal(signal.SIGCONT)
        assert "broker 3 did not serve kafkalint" in str(stopping.evaluate(hung, ["1"]).unknown)
        assert [loss.uncounted for loss in losses(hung) if loss.kind == "broker"] == [3, 3, 0]

        first, standby, other, *_, active = map(broker_id, stopping.restart_order(hung))
        assert first == 3
        cluster.kill(standby)
        wait_until(lambda: can_stop(other) != 0, "the dead voter is noticed")
        assert can_stop("--wait", TIMEOUT, 1) == 0

        cluster.kill(active)
        (checklist,) = auditing.audit_snapshot(take(client, 5, 2)).checklists.values()
        assert checklist["quorum"].status is not Status.MET
        stop_gracefully(cluster)
    add_to_summary(f"Kafka {newest_kafka.release}: three brokers and three controllers")


@pytest.fixture(scope="module")
def secured(newest_kafka: Kafka, shared_secured: SecuredCluster) -> SecuredCluster:
    add_to_summary(
        f"Kafka {newest_kafka.release}: SASL_SSL (SCRAM, PLAIN), mutual TLS, StandardAuthorizer"
    )
    return shared_secured


class TestSecured:
    @pytest.mark.parametrize("user", ["admin", "operator"])
    def test_super_users_may_do_everything(self, secured: SecuredCluster, user: str) -> None:
        admin = AdminClient(getattr(secured, user))
        assert count_broker_settings(admin) > 100

    def test_client_certificate_authenticates(self, secured: SecuredCluster) -> None:
        metadata = AdminClient(secured.application).list_topics(timeout=TIMEOUT)
        assert set(metadata.brokers) == {1}

    def test_describe_alone_does_not_show_the_configuration(self, secured: SecuredCluster) -> None:
        auditor = AdminClient(secured.auditor)
        assert set(auditor.list_topics(timeout=TIMEOUT).brokers) == {1}
        with pytest.raises(KafkaException, match="authorization failed"):
            count_broker_settings(auditor)

    def test_wrong_password_is_rejected(self, secured: SecuredCluster) -> None:
        errors: list[KafkaError] = []
        config = {**secured.admin, "sasl.password": "guessed", "log_level": "0"}
        client = AdminClient({**config, "error_cb": errors.append})
        wait_until(lambda: bool(client.poll(0.1) and errors), "authentication fails")
        assert errors[0].code() == KafkaError._AUTHENTICATION


def test_startup_failure_includes_kafka_output(newest_kafka: Kafka, tmp_path: Path) -> None:
    settings = {"advertised.listeners": "PLAINTEXT://0.0.0.0:9092"}
    with (
        pytest.raises(HarnessError, match="nonroutable meta-address"),
        topologies.one_node(newest_kafka, tmp_path, settings),
    ):
        pytest.fail("the node started")


def test_unresponsive_jvm_is_terminated(newest_kafka: Kafka, tmp_path: Path) -> None:
    jvm = Jvm(newest_kafka, tmp_path / "log")
    with pytest.raises(HarnessError, match="did not reply within"):
        jvm.read_reply(seconds=0.1)
    assert not jvm.is_running
