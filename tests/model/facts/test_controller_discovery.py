"""kafkalint predicts which controllers can stop, given those that each broker's settings list."""

import pytest
import yaml
from invocation import Audit
from kraft_snapshots import BOOTSTRAP_SERVERS, VOTERS, kraft, node_settings
from msgspec.structs import replace

from kafkalint.audit import Options, audit_clusters
from kafkalint.engine.report import Report
from kafkalint.model import Cluster
from kafkalint.model.facts.availability import stopping
from kafkalint.readers.live import model
from kafkalint.reporters import _losses


def cluster_with(key: str, value: str) -> Cluster:
    return model.cluster(kraft([1, 2, 3, 4], [1, 2, 3], {key: value}))


def effects_of_losses(report: Report) -> str:
    (cluster,) = report.clusters
    return " ".join(text for _, _, text in _losses.summary(report, cluster))


@pytest.mark.parametrize(
    ("key", "value"),
    [
        (BOOTSTRAP_SERVERS, "kafka-1.example.com:9093"),
        (BOOTSTRAP_SERVERS, "KAFKA-1:9093"),
        (VOTERS, "1@10.0.0.1:9093"),
    ],
)
def test_only_listed_voter_is_not_safe_to_stop(key: str, value: str) -> None:
    cluster = cluster_with(key, value)
    report = audit_clusters([cluster], (), Options("production"))

    assert stopping.evaluate(cluster, ["1"]).is_safe is None
    assert stopping.evaluate(cluster, ["2"]).is_safe
    assert stopping.evaluate(cluster, ["1", "4"]).is_safe
    assert stopping.restart_order(cluster)[0].name == "broker 4"
    assert "may be fenced" in effects_of_losses(report)


@pytest.mark.parametrize("servers", ["kafka-1:9093,kafka-2:9093", "controllers:9093"])
def test_second_voter_or_load_balancer_is_enough(servers: str) -> None:
    assert stopping.evaluate(cluster_with(BOOTSTRAP_SERVERS, servers), ["1"]).is_safe


def test_single_ip_address_may_be_that_of_any_voter() -> None:
    assert (
        stopping.evaluate(cluster_with(BOOTSTRAP_SERVERS, "10.0.0.1:9093"), ["2"]).is_safe is None
    )


def test_voters_need_no_addresses_of_each_other() -> None:
    snapshot = kraft([1, 2, 3], [1, 2, 3], {BOOTSTRAP_SERVERS: "kafka-1:9093"})

    assert stopping.evaluate(model.cluster(snapshot), ["1"]).is_safe


def test_unread_addresses_prove_no_safe_stop() -> None:
    snapshot = kraft([4], [1, 2, 3], {})
    unread = tuple(replace(broker, configs=None) for broker in snapshot.brokers or ())

    stop = stopping.evaluate(model.cluster(replace(snapshot, brokers=unread)), ["1"])

    assert stop.unknown == ("the controller addresses of broker 4 could not be read",)


@pytest.mark.parametrize(
    ("servers", "continues"), [("kafka-1:9093", False), ("kafka-1:9093,kafka-2:9093", True)]
)
def test_files_with_one_listed_voter_do_not_show_that_writes_continue(
    audit: Audit, servers: str, continues: bool
) -> None:
    services = {}
    for number in (1, 2, 3, 4):
        name = f"kafka-{number}"
        settings = node_settings(number, "broker,controller" if number < 4 else "broker", name)
        settings[BOOTSTRAP_SERVERS] = servers
        variables = {f"KAFKA_{key.upper().replace('.', '_')}": settings[key] for key in settings}
        services[name] = {"image": "apache/kafka:4.1.0", "environment": variables}

    effects = effects_of_losses(audit({"compose.yaml": yaml.safe_dump({"services": services})}))

    assert ("writes continue" in effects) is continues
