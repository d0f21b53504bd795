"""Take snapshots of a running cluster and audit them, as `kafkalint live` does."""

import contextlib
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

from harness.cluster import properties_text
from harness.installation import Kafka
from kafkalint import audit
from kafkalint.engine.report import Report
from kafkalint.engine.rules import vocabulary
from kafkalint.model import Cluster
from kafkalint.network import cluster_reading as live
from kafkalint.network.client import properties
from kafkalint.network.client import settings as client_settings
from kafkalint.network.client.connection_settings import Sasl, Settings, Tls
from kafkalint.readers.live import model, notices
from kafkalint.readers.live.snapshot import Snapshot

TIMEOUT = 180.0  # generous, for a busy machine
CALL_SECONDS = 60.0
ATTEMPTS = 5


class FindingKey(NamedTuple):
    """A finding's rule id, and the resource that it is about, such as "topic orders"."""

    rule: str
    subject: str


def connection_settings(client: dict[str, str]) -> Settings:
    """Convert a confluent-kafka client config to kafkalint's connection settings."""
    ca_file = client.get("ssl.ca.location")
    sasl = None
    if "sasl.username" in client:
        sasl = Sasl(client["sasl.mechanism"], client["sasl.username"], client["sasl.password"])
    return Settings(
        tuple(client["bootstrap.servers"].split(",")),
        client.get("security.protocol", "PLAINTEXT"),
        Tls(authorities=Path(ca_file).read_text() if ca_file else None),
        sasl,
    )


def settings_via_file(client: dict[str, str], directory: Path) -> Settings:
    """Write a client config to client.properties, and load it as `--command-config` does."""
    path = directory / "client.properties"
    path.write_text(properties_text(client))
    return client_settings.settings((), properties.load(str(path), ()))


def snapshot_of(client: dict[str, str]) -> Snapshot:
    """Return a snapshot of the cluster that a confluent-kafka client config points to."""
    return take_snapshot(connection_settings(client))


def take_snapshot(settings: Settings) -> Snapshot:
    """Return a snapshot of a cluster, retrying if it is unreachable or a request times out.

    kafkalint allows only a few seconds for connecting, which a busy machine may exceed.
    """
    for _ in range(ATTEMPTS - 1):
        with contextlib.suppress(live.UnreachableCluster):
            snapshot = live.take(settings, TIMEOUT, CALL_SECONDS)
            has_timed_out = any(refusal.kind == "timeout" for refusal in snapshot.refusals)
            if snapshot.complete and not has_timed_out:
                return snapshot
    return live.take(settings, TIMEOUT, CALL_SECONDS)


def audit_snapshot(snapshot: Snapshot) -> Report:
    """Return the report that `kafkalint live --from-snapshot --pedantic` gives for a snapshot."""
    options = audit.Options(environment="production", pedantic=True)
    return audit.audit_clusters(
        [model.cluster(snapshot)], notices.snapshot_notices(snapshot), options
    )


def audit_running(client: dict[str, str]) -> Report:
    """Take a snapshot with a confluent-kafka client config, and audit it."""
    return audit_snapshot(snapshot_of(client))


def findings_of(client: dict[str, str]) -> frozenset[FindingKey]:
    """Audit a running cluster; return a `FindingKey` for each finding, whatever its severity."""
    return finding_keys(audit_running(client))


def parse_cluster(files: Iterable[Path], kafka: Kafka) -> Cluster:
    """Return kafkalint's model of the one cluster that properties files describe."""
    vocabulary.load()
    options = audit.Options(kafka_version=kafka.release.minor)
    [cluster], problems, *_ = audit.read_clusters([str(file) for file in files], options)
    assert not problems
    return cluster


def finding_keys(report: Report) -> frozenset[FindingKey]:
    return frozenset(FindingKey(finding.rule.id, finding.subject) for finding in report.active)
