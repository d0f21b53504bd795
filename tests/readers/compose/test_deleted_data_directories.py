"""kafkalint detects the directories that a broker container's command deletes at every start."""

import pytest


@pytest.mark.parametrize(
    ("command", "emptied"),
    [
        ("rm -rf /data/* && exec kafka-server-start.sh /s", ["/data"]),
        ("rm -r /data /logs; kafka-server-start.sh /s", ["/data", "/logs"]),
        ("rm -rf $${DIR}/log; kafka-server-start.sh /s", []),
        ("rm -f /data/lock; kafka-server-start.sh /s", []),
        ("[ -e /new ] && rm -rf /data; kafka-server-start.sh /s", []),
        ("test -e /old || rm -rf /data; kafka-server-start.sh /s", []),
        ("if true; then echo; rm -rf /data; fi; kafka-server-start.sh /s", []),
        ("true # rm -rf /data\nkafka-server-start.sh /s", []),
    ],
)
def test_only_deletion_at_every_start_counts(broker, command, emptied):
    node = broker(f"command: [sh, -c, {command!r}]".replace("\\n", "\n\n     "))
    assert [directory.data for directory in node.container.emptied] == emptied
