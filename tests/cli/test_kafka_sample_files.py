"""The unchanged files of a Kafka release are a reference copy only beside a real cluster."""

from __future__ import annotations

from pathlib import Path

import pytest
from directories import write

from kafkalint.audit import Options, audit_paths

SAMPLE = "kafka/config/controller.properties"
MSK = 'resource "aws_msk_cluster" "orders" { number_of_broker_nodes = 3 }'


def audited(*paths: str) -> set[str]:
    return {cluster.anchor.path for cluster in audit_paths(paths, Options()).clusters}


@pytest.fixture
def sample(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> str:
    from kafkalint.knowledge.images import distribution

    monkeypatch.chdir(tmp_path)
    entries = distribution._files()["kraft/controller.properties"]
    values = {key: distribution.value_at(entry, "3.9") for key, entry in entries.items()}
    text = "".join(f"{key}={value}\n" for key, value in values.items() if value is not None)
    write(tmp_path, {SAMPLE: text})
    return text


def test_lone_sample_is_audited(sample: str) -> None:
    findings = audit_paths(["."], Options()).findings
    assert "log-dirs-in-tmp" in {finding.rule.id for finding in findings}


def test_sample_beside_a_cluster_gets_only_a_notice(sample: str, tmp_path: Path) -> None:
    write(tmp_path, {"main.tf": MSK})
    (notice,) = audit_paths(["."], Options()).notices
    assert (notice.kind, notice.path) == ("skipped", SAMPLE)
    assert audited(".") == {"main.tf"}


def test_named_sample_is_audited_beside_a_cluster(sample: str, tmp_path: Path) -> None:
    write(tmp_path, {"main.tf": MSK})
    assert audited("main.tf", SAMPLE) == {"main.tf", SAMPLE}


def test_changed_sample_is_a_configuration(sample: str, tmp_path: Path) -> None:
    write(tmp_path, {"main.tf": MSK, SAMPLE: sample.replace("node.id=1", "node.id=7")})
    assert audited(".") == {"main.tf", SAMPLE}
