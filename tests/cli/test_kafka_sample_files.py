"""The unchanged files of a Kafka release, which are one finding."""

from __future__ import annotations

from pathlib import Path

import pytest
from folders import write

from kafkalint.audit import Options, audit_paths


def rules(path: str) -> set[str]:
    return {finding.rule.id for finding in audit_paths([path], Options()).findings}


@pytest.fixture
def sample(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> str:
    from kafkalint.knowledge.images import distribution

    monkeypatch.chdir(tmp_path)
    entries = distribution._files()["kraft/controller.properties"]
    values = {key: distribution.value_at(entry, "3.9") for key, entry in entries.items()}
    text = "".join(f"{key}={value}\n" for key, value in values.items() if value is not None)
    write(tmp_path, {"kafka/config/controller.properties": text})
    return text


def test_sample_directory_produces_one_finding(sample: str) -> None:
    assert rules(".") == {"sample-config-unchanged"}


def test_explicit_sample_file_is_audited_in_detail(sample: str) -> None:
    found = rules("kafka/config/controller.properties")
    assert "log-dirs-in-tmp" in found
    assert "sample-config-unchanged" not in found


def test_changed_sample_is_a_configuration(sample: str, tmp_path: Path) -> None:
    text = sample.replace("node.id=1", "node.id=7")
    write(tmp_path, {"kafka/config/controller.properties": text})
    assert "sample-config-unchanged" not in rules(".")
