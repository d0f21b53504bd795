"""Files on a broker's host are searched near its properties."""

from pathlib import Path

import pytest

from kafkalint.audit import Options, audit_paths


@pytest.mark.parametrize("location", ["/etc/kafka/tls/ca.pem", "ca.pem"])
def test_search_for_a_store_reports_no_guessed_path(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, location: str
) -> None:
    monkeypatch.chdir(tmp_path)
    broker = "broker.id=1\nlog.dirs=/srv/kafka\nzookeeper.connect=zk:2181\n"
    Path("server.properties").write_text(f"{broker}ssl.truststore.location={location}\n")

    report = audit_paths(["."], Options())

    assert report.clusters
    assert not report.notices
