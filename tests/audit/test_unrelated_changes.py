"""`--since` audits the base only if a changed file can affect the audit."""

from __future__ import annotations

from pathlib import Path
from unittest import mock

import pytest
from directories import commit, write

from kafkalint.audit import base_revision
from kafkalint.cli import run

BROKER = "broker.id=1\nzookeeper.connect=zk:2181\n"
FILES = {
    "README.md": "Shop\n",
    "vm/server.properties": BROKER,
    "local/compose.yml": "services: {kafka: {image: apache/kafka, env_file: [settings, /x]}}\n",
    "local/settings": "KAFKA_NODE_ID=1\n",
}


@pytest.mark.slow
@pytest.mark.parametrize("is_committed", [True, False])
@pytest.mark.parametrize(
    ("path", "text", "is_related"),
    [
        ("README.md", "Shop with Kafka\n", False),
        ("web/index.html", "<p>", False),
        ("local/settings", "", True),
        ("vm/server.properties", "# retired\n", True),
        ("eu/server.properties", BROKER, True),
    ],
)
def test_base_is_audited_only_for_related_changes(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    path: str,
    text: str,
    is_related: bool,
    is_committed: bool,
) -> None:
    monkeypatch.chdir(tmp_path)
    write(tmp_path, FILES)
    base = commit()
    write(tmp_path, {path: text})
    if is_committed:
        commit()

    with mock.patch.object(base_revision, "audit_paths", wraps=base_revision.audit_paths) as audit:
        status = run(["check", "--since", base, "--select", "replication-factor-below-two"])

    assert audit.called is is_related
    assert is_related or status == 0
