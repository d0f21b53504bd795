"""`kafkalint why` repeats the line that it explains, but no secret."""

from __future__ import annotations

from io import BytesIO, TextIOWrapper
from pathlib import Path

import pytest

from kafkalint.cli import run


@pytest.mark.parametrize(
    ("line", "is_shown"),
    [
        ("Authentication failed: Invalid username or password", True),
        ("Authentication failed due to invalid credentials with SASL mechanism PLAIN", True),
        ("TopicAuthorizationException: Not authorized to access topics: [orders]", True),
        ("Invalid value hunter2 for configuration ssl.keystore.password", False),
    ],
)
def test_only_line_that_may_hold_a_secret_is_hidden(
    capsys: pytest.CaptureFixture[str], tmp_path: Path, line: str, is_shown: bool
) -> None:
    assert run(["why", line, str(tmp_path)]) == 0
    assert (line in capsys.readouterr().out) is is_shown


@pytest.mark.parametrize("error", ["java: command not found", "xyzzy"])
def test_broken_configuration_is_shown_for_an_unrelated_or_unknown_error(
    error: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("zoo.cfg").write_text("dataDir=/var/lib/zookeeper\nserver.1=zk1:2888:3888\n")

    assert run(["why", error, "zoo.cfg"]) == 0

    output = capsys.readouterr().out
    assert "Broken in this deployment\n  zoo.cfg:2  zoo.cfg does not set clientPort." in output
    assert "No Kafka deployment" not in output


@pytest.mark.parametrize(
    ("error", "is_found"),
    [
        ("Bind for 0.0.0.0:9092 failed: port is already allocated", True),
        ("[12:30:45,120] BindException: Address already in use (Net.java:555)", True),
        ("java.rmi.server.ExportException: Port already in use: 9999", False),
    ],
)
def test_conflict_on_another_port_is_not_the_cause(
    error: str, is_found: bool, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    environment = "{KAFKA_ZOOKEEPER_CONNECT: zk.example.com}"
    service = f'{{image: wurstmeister/kafka, ports: ["9092:9092"], environment: {environment}}}'
    (tmp_path / "compose.yml").write_text(f"services:\n  a: {service}\n  b: {service}\n")

    assert run(["why", error, str(tmp_path)]) == 0
    assert ("\nFound\n" in capsys.readouterr().out) is is_found


@pytest.mark.parametrize("encoding", ["utf-16", "cp949"])
def test_piped_log_may_have_a_windows_encoding(
    encoding: str,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    log = "전송 실패\r\norg.apache.kafka.common.errors.NotEnoughReplicasException\r\n"
    monkeypatch.setattr("sys.stdin", TextIOWrapper(BytesIO(log.encode(encoding))))

    assert run(["why", "-", str(tmp_path)]) == 0
    assert "Too few replicas are in sync" in capsys.readouterr().out
