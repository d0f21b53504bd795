"""Files as editors save them give the same result as clean ones, or a message with the cause."""

import unicodedata
from pathlib import Path

import pytest

from kafkalint.syntax import text

BROKER = """\
broker.id=0
zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
log.dirs=/tmp/kafka
"""
RULE = """\
id: ours
title: Ours
severity: high
for: cluster
require: "false"
why: Our convention.
fix: Ask us.
message: 운영 전용
"""
FORMS = [("NFC", "NFD"), ("NFD", "NFC")]


def save(path: str, content: str, encoding: str = "cp949") -> None:
    Path(path).parent.mkdir(exist_ok=True)
    Path(path).write_bytes(content.encode(encoding))


@pytest.mark.parametrize(
    ("path", "content", "arguments", "line"),
    [
        (".kafkalint.yaml", "environments:\n  production: [운영/]\n", (), 2),
        (".kafkalint.yaml", "clusters:\n  주문: {path: .}\n", (), 2),
        (
            "ours.yaml",
            "suppress:\n  - rule: storage\n    reason: 전용\n",
            ("--policy", "ours.yaml"),
            3,
        ),
        ("rules/ours.yaml", RULE, ("--rules", "rules"), 8),
        ("known.json", '{"version": 1,\n"files": ["운영"]}', ("--baseline", "known.json"), 2),
    ],
)
def test_value_in_a_legacy_encoding_is_an_error(cli, path, content, arguments, line) -> None:
    save(path, content)

    result = cli("check", *arguments, files={"server.properties": BROKER})

    assert result.status == 2
    assert f"{path}:{line}:" in result.stderr
    assert result.stderr.endswith("Save the file as UTF-8.\n")


def test_comment_in_a_legacy_encoding_is_harmless(cli) -> None:
    content = "# 설정\n".encode("cp949") + "environments: {test: [시험/]}\n".encode()
    Path(".kafkalint.yaml").write_bytes(content)

    result = cli("check", "--format", "json", files={"시험/server.properties": BROKER})

    assert result.json["clusters"][0]["environment"] == "test"


def test_reason_in_a_legacy_encoding_suppresses_and_shows_no_other_letters(cli) -> None:
    comment = "# kafkalint: ignore[log-dirs-in-tmp] 테스트 전용 OPS-7\n"
    save("server.properties", BROKER.replace("log.dirs", f"{comment}log.dirs"))

    result = cli("check", "--select", "log-dirs-in-tmp", "--format", "json")

    assert result.status == 0
    assert "(text that is not saved as UTF-8) OPS-7" in result.stdout


@pytest.mark.parametrize(("on_disk", "written"), FORMS)
@pytest.mark.parametrize(
    "configuration",
    ["environments: {test: [운영/]}", "clusters: {main: {path: 운영/브로커, environment: test}}"],
)
def test_paths_match_in_both_normal_forms(cli, on_disk, written, configuration) -> None:
    files = {
        unicodedata.normalize(on_disk, "운영/브로커/server.properties"): BROKER,
        ".kafkalint.yaml": unicodedata.normalize(written, configuration),
    }

    result = cli("check", "--format", "json", files=files)

    assert [cluster["environment"] for cluster in result.json["clusters"]] == ["test"]


@pytest.mark.parametrize(("on_disk", "written"), FORMS)
def test_argument_matches_in_both_normal_forms(cli, on_disk, written) -> None:
    files = {unicodedata.normalize(on_disk, "운영/server.properties"): BROKER}

    assert cli("check", unicodedata.normalize(written, "운영"), files=files).status == 1


def test_init_writes_hangul(cli) -> None:
    cli("init", files={"운영 서버/server.properties": BROKER})

    assert '"운영 서버' in Path(".kafkalint.yaml").read_text(encoding="utf-8")


@pytest.mark.slow
@pytest.mark.parametrize("word", ["True", "TRUE", "False", "FALSE"])
def test_capitalised_booleans(cli, word) -> None:
    def findings(value: str) -> list[object]:
        files = {"server.properties": BROKER, ".kafkalint.yaml": f"pedantic: {value}"}
        return cli("check", "--format", "json", files=files).json["findings"]

    assert findings(word) == findings(word.lower())


def test_name_like_a_boolean_stays_as_it_is(cli) -> None:
    files = {"True/server.properties": BROKER, ".kafkalint.yaml": "exclude: [True]"}

    assert not cli("check", "--format", "json", files=files).json["clusters"]


def test_file_with_too_many_lines_is_refused(cli, monkeypatch) -> None:
    monkeypatch.setattr(text, "MAX_LINES", 50)
    compose = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n" + "\n" * 50

    result = cli("check", "--env", "production", files={"compose.yml": compose})

    assert result.status == 3
    assert "50 lines" in result.stdout
