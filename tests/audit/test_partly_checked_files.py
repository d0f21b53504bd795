"""If a file has findings, the warning about its skipped part does not call the file skipped."""

from directories import Tree
from invocation import Audit

KAFKA = """\
  kafka:
    image: confluentinc/cp-kafka:7.6.1
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
"""
ZOOKEEPER = """\
  spare:
    image: confluentinc/cp-zookeeper:7.6.1
    environment: {ZOOKEEPER_CLIENT_PORT: 2181}
"""


def test_unused_service_beside_a_cluster_is_located(audit: Audit) -> None:
    (notice,) = audit({"compose.yml": f"services:\n{KAFKA}{ZOOKEEPER}"}).notices
    assert (notice.path, notice.line) == ("compose.yml", 7)
    assert notice.message.startswith("it is unknown whether a checked cluster uses this ZooKeeper")


def test_only_a_file_without_findings_is_labelled_as_skipped(tree: Tree, audit: Audit) -> None:
    tree(
        {
            "shop/compose.yml": f"services:\n{KAFKA}{ZOOKEEPER}",
            "search/compose.yml": f"services:\n{ZOOKEEPER}",
        }
    )
    notices = audit().notices_and_hints
    assert {notice.path: notice.label.key for notice in notices} == {
        "shop/compose.yml": "notice.partial",
        "search/compose.yml": "notice.skipped",
    }
