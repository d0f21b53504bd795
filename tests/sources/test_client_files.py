"""Configuration of clients that stands by itself."""

from __future__ import annotations

from pathlib import Path

import pytest
from folders import write

from kafkalint.cli import run

MSK = "b-1.orders.a1b2c3.c2.kafka.eu-west-1.amazonaws.com"
SCRAM = "  sasl:\n    enabled: true\n    mechanism: SCRAM-SHA-512\n"
CONSOLE = f"kafka:\n  brokers:\n    - {MSK}:9096\n{SCRAM}  tls:\n    enabled: "
EXPORTER = f"kafkaServer:\n  - {MSK}:9098\nsasl:\n  enabled: true\ntls:\n  enabled: "
CLIENT = f"bootstrap.servers={MSK}:9096\nsecurity.protocol="


@pytest.mark.parametrize(
    ("name", "text", "right", "wrong"),
    [
        ("config.yml", CONSOLE, "true", "false"),
        ("values.yaml", EXPORTER, "true", "false"),
        ("client.properties", CLIENT, "SASL_SSL", "SASL_PLAINTEXT"),
    ],
)
def test_only_a_client_that_cannot_connect_is_reported(
    name: str, text: str, right: str, wrong: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    for setting, is_wrong in ((right, False), (wrong, True)):
        write(tmp_path, {name: f"{text}{setting}\n"})
        run(["check", str(tmp_path)])
        assert ("\nhigh[" in capsys.readouterr().out) is is_wrong
