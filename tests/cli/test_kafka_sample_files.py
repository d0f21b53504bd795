"""Unchanged sample files of a Kafka release are skipped only if there is another cluster."""

import pytest
from directories import Tree
from invocation import Audit, audit_files

SAMPLE = "kafka/config/controller.properties"
MSK = 'resource "aws_msk_cluster" "orders" { number_of_broker_nodes = 3 }'


def cluster_paths(*paths: str) -> set[str]:
    return {cluster.anchor.path for cluster in audit_files(paths=paths).clusters}


@pytest.fixture
def sample(tree: Tree) -> str:
    from kafkalint.knowledge.images import distribution

    entries = distribution._files()["kraft/controller.properties"]
    values = {key: distribution.value_at(entry, "3.9") for key, entry in entries.items()}
    text = "".join(f"{key}={value}\n" for key, value in values.items() if value is not None)
    tree({SAMPLE: text})
    return text


def test_lone_sample_is_audited(audit: Audit, sample: str) -> None:
    findings = audit().findings
    assert "log-dirs-in-tmp" in {finding.rule.id for finding in findings}


def test_sample_beside_a_cluster_gets_only_a_notice(audit: Audit, sample: str) -> None:
    (notice,) = audit({"main.tf": MSK}).notices
    assert (notice.kind, notice.path) == ("skipped", SAMPLE)
    assert cluster_paths(".") == {"main.tf"}


def test_named_sample_is_audited_beside_a_cluster(tree: Tree, sample: str) -> None:
    tree({"main.tf": MSK})
    assert cluster_paths("main.tf", SAMPLE) == {"main.tf", SAMPLE}


def test_changed_sample_is_a_configuration(tree: Tree, sample: str) -> None:
    tree({"main.tf": MSK, SAMPLE: sample.replace("node.id=1", "node.id=7")})
    assert cluster_paths(".") == {"main.tf", SAMPLE}
