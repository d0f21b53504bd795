"""Reports in Korean: complete where the table is, English elsewhere, and within the page."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml

from kafkalint import reporters
from kafkalint.cli import run
from kafkalint.engine import catalogue, causes, requirements
from kafkalint.reporters import _language
from kafkalint.reporters.text.paint import columns

CHECKOUT = Path(__file__).parents[2]
TABLE = yaml.safe_load((CHECKOUT / "schemas/data/ko.yaml").read_text(encoding="utf-8"))
PHRASES = {str(english): str(korean) for english, korean in TABLE["phrases"].items()}
BROKER = "broker.id=1\nlog.dirs=/tmp/kafka\nzookeeper.connect=zk1:2181,zk2:2181,zk3:2181\n"


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    (tmp_path / "server.properties").write_text(BROKER)
    monkeypatch.chdir(tmp_path)
    return tmp_path


def test_translations_refer_to_existing_text() -> None:
    assert set(TABLE["causes"]) <= {cause.id for cause in causes.load() if cause.title}


def test_checklist_is_translated_completely_and_keeps_its_values() -> None:
    english, korean = requirements.wording(), TABLE["readiness"]
    assert korean["requirements"].keys() == english["requirements"].keys()
    for section in ("evidence", "hints"):
        assert korean[section].keys() == english[section].keys()
        for key, text in english[section].items():
            values = re.compile(r"\{[^}]+\}")
            assert set(values.findall(korean[section][key])) == set(values.findall(text)), key


def test_every_phrase_is_still_written_somewhere() -> None:
    """One that reports no longer use, or word in another way, has to change in the table too."""
    files = [*(CHECKOUT / "kafkalint").rglob("*.py"), *(CHECKOUT / "kafkalint").rglob("*.html")]
    words = {
        word for path in files for word in re.findall(r"[\w§-]+", path.read_text(encoding="utf-8"))
    }
    gone = {
        phrase: word
        for phrase in PHRASES
        for word in re.findall(r"[\w§-]+", re.sub(r"\{\}|\b\d+\b", "", phrase))
        if not {word, word.removesuffix("s")} & words
    }
    assert not gone


@pytest.mark.parametrize("phrase", PHRASES)
def test_phrases_are_not_duplicated(phrase: str) -> None:
    english = phrase.replace("{}", "x")
    with _language.use_language("ko"):
        korean = _language.say(english)
        assert korean != english
        assert _language.say(korean) == korean


@pytest.mark.parametrize("width", [80, 100])
def test_screen_fits_its_width(
    width: int, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(CHECKOUT)
    monkeypatch.setenv("COLUMNS", str(width))
    run(["check", "--lang", "ko", "--env", "production", "examples/webshop"])
    lines = capsys.readouterr().out.splitlines()
    assert "프로덕션" in lines[0]
    prose = [line for line in lines if not line.endswith("/server.properties")]  # paths stay whole
    assert [line for line in prose if columns(line) > width] == []


def test_rule_without_translation_is_reported_in_english(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    like = (CHECKOUT / "rules/storage/log-dirs-in-tmp.yaml").read_text(encoding="utf-8")
    like = like[: like.index("\nko:")] + like[like.index("\nexamples:") :]
    (folder / "rules").mkdir()
    (folder / "rules/own-rule.yaml").write_text(like.replace("log-dirs-in-tmp", "own-rule"))
    rules = catalogue.load(["rules"], ["own-rule"])

    run(["check", "--lang", "ko", "--rules", "rules", "--select", "own-rule", "server.properties"])
    assert "is in /tmp" in " ".join(capsys.readouterr().out.split())
    run(["explain", "--lang", "ko", "--rules", "rules", "own-rule"])
    assert rules[0].title in capsys.readouterr().out


@pytest.mark.parametrize(
    ("environment", "options", "is_korean"),
    [
        ({"LANG": "ko_KR.UTF-8"}, [], True),
        ({"LANG": "ko_KR.UTF-8", "LC_ALL": "C.UTF-8"}, [], False),
        ({"LANG": "ko_KR.UTF-8"}, ["--lang", "en"], False),
        ({"LANG": "de_DE.UTF-8"}, [], False),
        ({"LANG": "C", "KAFKALINT_LANG": "ko"}, [], True),
        *(
            ({"LANG": "ko_KR.UTF-8"}, ["--format", name], name in reporters.TRANSLATED)
            for name in reporters.names()
        ),
    ],
)
def test_locale_chooses_the_language_of_reports_for_people(
    folder: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
    environment: dict[str, str],
    options: list[str],
    is_korean: bool,
) -> None:
    for name in ("LC_ALL", "LC_MESSAGES", "LANG"):
        monkeypatch.delenv(name, raising=False)
    for name, value in environment.items():
        monkeypatch.setenv(name, value)
    run(["check", *options, "server.properties"])
    assert bool(re.search("[가-힣]", capsys.readouterr().out)) == is_korean
    assert _language.current() == "en"
