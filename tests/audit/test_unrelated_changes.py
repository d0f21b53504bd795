"""`check --since` audits the base revision only if a changed file can affect the results."""

from unittest import mock

import pytest
from directories import Tree, commit
from invocation import Cli

from kafkalint.audit import base_revision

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
    tree: Tree, cli: Cli, path: str, text: str, is_related: bool, is_committed: bool
) -> None:
    tree(FILES)
    base = commit()
    tree({path: text})
    if is_committed:
        commit()

    with mock.patch.object(base_revision, "audit_paths", wraps=base_revision.audit_paths) as spy:
        result = cli("check", "--since", base, "--select", "replication-factor-below-two")

    assert spy.called is is_related
    assert is_related or result.status == 0
