"""Korean reports: translations, the fallback to English, line width and choice of language."""

import re
from pathlib import Path

import pytest
import yaml
from directories import CHECKOUT, Tree
from invocation import Cli

from kafkalint import reporters
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import verbatim
from kafkalint.core.sentences import defaults_to, joined_reasons
from kafkalint.core.unknown_reasons import because
from kafkalint.engine import requirements
from kafkalint.engine.report import Report
from kafkalint.engine.rules import catalogue
from kafkalint.reporters import localization
from kafkalint.reporters.redaction import Redaction
from kafkalint.reporters.text.paint import columns
from kafkalint.syntax.placeholders import no_value

TABLE = yaml.safe_load((CHECKOUT / "schemas/data/ko.yaml").read_text(encoding="utf-8"))
BROKER = "broker.id=1\nlog.dirs=/tmp/kafka\nzookeeper.connect=zk1:2181,zk2:2181,zk3:2181\n"


@pytest.fixture
def directory(tree: Tree) -> Path:
    return tree({"server.properties": BROKER})


def test_translations_refer_to_existing_text() -> None:
    assert all((CHECKOUT / f"schemas/data/platforms/{x}.json").exists() for x in TABLE["platforms"])


def test_checklist_is_translated_completely_and_keeps_its_values() -> None:
    english, korean = requirements.wording(), TABLE
    assert korean["requirements"].keys() == english["requirements"].keys()
    for section in ("evidence", "hints"):
        assert korean[section].keys() == english[section].keys()
        for key, text in english[section].items():
            values = re.compile(r"\{[^}]+\}")
            assert set(values.findall(korean[section][key])) == set(values.findall(text)), key


def test_phrases_are_translated_inside_other_texts() -> None:
    reason = because(verbatim("log.dirs"), no_value("${DIR}"))
    defaults = joined_reasons([defaults_to("Kafka", "a=1"), defaults_to("MSK", "b=2")])
    with localization.use_language("ko"):
        assert localization.localize(reason) == "log.dirs: 이 파일들에는 ${DIR} 값이 없습니다"
        assert localization.localize(defaults) == "Kafka 기본값: a=1; MSK 기본값: b=2"


def test_text_that_only_equals_a_label_is_not_translated() -> None:
    with localization.use_language("ko"):
        assert localization.say("subject.topic", name="production") == "토픽 production"


def test_translation_does_not_restore_a_redacted_value() -> None:
    texts = ("ssl.key.password=Xk29fQ7zLp", "${DIR}")
    notices = [Notice("unresolved", "", 0, no_value(text)) for text in texts]
    report = Redaction((), {}).report(Report("production", "", notices=notices))
    with localization.use_language("ko"):
        assert "Xk29fQ7zLp" not in localization.localize(report.notices[0].text)
        assert not localization.localize(report.notices[1].text).isascii()


def test_warning_about_data_loss_is_translated(cli: Cli, directory: Path) -> None:
    (directory / "server.properties").write_text(f"{BROKER}log.retention.ms=-1\n")
    result = cli("check", "--lang=ko", "--env=production", "--select=retention-unbounded", "--full")
    warning = result.stdout.partition(" 데이터 삭제")[2].partition("\n\n")[0]
    assert re.search("[가-힣]", warning.partition(": ")[2])


@pytest.mark.slow
@pytest.mark.parametrize("width", [80, 100])
def test_screen_fits_its_width(cli: Cli, width: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(CHECKOUT)
    monkeypatch.setenv("COLUMNS", str(width))
    result = cli("check", "--lang", "ko", "--env", "production", "examples/webshop")
    lines = result.stdout.splitlines()
    assert "프로덕션" in lines[-1]
    # Paths and commands stay whole.
    prose = [line for line in lines if not re.search(r"/server.properties$|^  kafkalint ", line)]
    assert [line for line in prose if columns(line) > width] == []


def test_rule_without_translation_is_reported_in_english(cli: Cli, directory: Path) -> None:
    rule_text = (CHECKOUT / "rules/storage/log-dirs-in-tmp.yaml").read_text(encoding="utf-8")
    rule_text = rule_text[: rule_text.index("\nko:")] + rule_text[rule_text.index("\nexamples:") :]
    (directory / "rules").mkdir()
    (directory / "rules/own-rule.yaml").write_text(rule_text.replace("log-dirs-in-tmp", "own-rule"))
    rules = catalogue.load(["rules"], ["own-rule"])

    result = cli(
        "check", "--lang", "ko", "--rules", "rules", "--select", "own-rule", "server.properties"
    )
    assert "stores its data in /tmp" in " ".join(result.stdout.split())
    result = cli("explain", "--lang", "ko", "--rules", "rules", "own-rule")
    assert rules[0].title in result.stdout


@pytest.mark.slow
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
            for name in reporters.FORMATS
        ),
    ],
)
def test_locale_chooses_the_language_of_reports_for_people(
    cli: Cli,
    directory: Path,
    monkeypatch: pytest.MonkeyPatch,
    environment: dict[str, str],
    options: list[str],
    is_korean: bool,
) -> None:
    for name in ("LC_ALL", "LC_MESSAGES", "LANG"):
        monkeypatch.delenv(name, raising=False)
    for name, value in environment.items():
        monkeypatch.setenv(name, value)
    result = cli("check", *options, "server.properties")
    assert bool(re.search("[가-힣]", result.stdout)) == is_korean
    assert localization.current() == "en"
