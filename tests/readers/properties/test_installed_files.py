"""kafkalint does not warn about paths that it only guessed while looking for a truststore."""

import pytest
from invocation import Audit


@pytest.mark.parametrize("location", ["/etc/kafka/tls/ca.pem", "ca.pem"])
def test_search_for_a_store_reports_no_guessed_path(audit: Audit, location: str) -> None:
    broker = "broker.id=1\nlog.dirs=/srv/kafka\nzookeeper.connect=zk:2181\n"

    report = audit({"server.properties": f"{broker}ssl.truststore.location={location}\n"})

    assert report.clusters
    assert not report.notices
