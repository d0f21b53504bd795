"""A `Reason` keeps its key in phrases.yaml and its values, and becomes text only when rendered."""

import inspect
import re
from dataclasses import FrozenInstanceError
from pathlib import Path

import pytest

import kafkalint
from kafkalint.core import render_commands
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, joined, phrase, templates, verbatim
from kafkalint.core.unknown_reasons import because, missing_file
from kafkalint.core.values import Undecided, known, unknown
from kafkalint.core.visible import visible
from kafkalint.interpreters.stacks.resource import referenced_name
from kafkalint.reporters.redaction import Redaction


def test_reason_is_a_frozen_record_and_not_a_string() -> None:
    reason = phrase("unknown.not-set")
    assert reason != "not set"
    assert {reason} == {phrase("unknown.not-set")}
    with pytest.raises(FrozenInstanceError):
        reason.key = "unknown.version"


def test_plain_text_becomes_a_reason_on_entry() -> None:
    values = [
        unknown(verbatim("a {loop}")),
        known(1, reason=verbatim("a {loop}")),
        Undecided(verbatim("a {loop}")).value,
    ]
    assert {value.reason for value in values} == {verbatim("a {loop}")}
    assert values[0].reason.render("ko") == "a {loop}"


def test_missing_reason_is_false_and_empty() -> None:
    assert known(1).reason == verbatim("") == joined("; ", []) == NO_REASON
    assert not NO_REASON
    assert str(NO_REASON) == ""


def test_formatting_gives_the_english_text() -> None:
    reason = because(verbatim("log.dirs"), phrase("unknown.not-set"))
    assert f"{reason}" == "log.dirs: not set"


def test_cause_keeps_its_key_values_and_inputs() -> None:
    cause = missing_file("kafka.env")
    reason = because(phrase("unknown.zone", node="kafka-1"), cause)
    assert reason.inputs == cause.inputs
    assert reason.find("unknown.zone").value("node") == "kafka-1"
    assert not reason.find("unknown.rack")


def test_joins_are_equal_whatever_their_nesting() -> None:
    a, b, c = map(verbatim, "abc")
    assert joined("; ", [a, joined("; ", [b, c])]) == joined("; ", [a, b, c])
    assert joined("; ", [a]) == a


@pytest.mark.parametrize("language", ["en", "ko"])
@pytest.mark.parametrize("unsafe", ["ssl.key.password=Xk29fQ7zLp", "\x1b[2J", "##[error]"])
def test_nested_values_are_redacted_and_escaped(unsafe: str, language: str) -> None:
    reason = because(verbatim("listeners"), phrase("unknown.no-value", name=unsafe))
    assert unsafe not in reason.sanitized(Redaction((), {}).text).render(language)


def test_reason_with_a_redacted_value_stays_translatable() -> None:
    reason = because(verbatim("listeners"), phrase("unknown.no-value", name="Xk29fQ7zLp"))
    redacted = reason.sanitized(lambda text: text.replace("Xk29fQ7zLp", "***"))
    assert redacted == because(verbatim("listeners"), phrase("unknown.no-value", name="***"))


def test_secret_that_spans_values_is_redacted_in_every_language() -> None:
    reason = joined("=", [verbatim("password"), phrase("unknown.no-value", name="Xk29fQ7zLp")])
    redacted = reason.sanitized(lambda text: text.replace("password=Xk29fQ7zLp", "***"))
    assert "Xk29fQ7zLp" not in redacted.render("ko")


def test_harmless_reason_stays_translatable() -> None:
    reason = phrase("unknown.no-value", name="${PORT}")
    assert reason.sanitized(Redaction((), {}).text) is reason


def test_escaped_notice_keeps_its_command() -> None:
    text = because(verbatim("a\nb is not read"), render_commands.run("kustomize build prod"))
    notice = Notice("unreadable", "prod", 0, text).sanitized(visible).sanitized(str.upper)
    assert "\n" not in notice.message
    assert render_commands.advised_pipeline(notice) == "kustomize build prod | kafkalint check -"


def test_every_key_that_the_code_decides_by_exists() -> None:
    decision = re.compile(r"(?:reason|notice|advice|part|subject)\.(?:find\(|key )")
    lines = inspect.getsource(referenced_name).splitlines()
    for path in Path(kafkalint.__file__).parent.rglob("*.py"):
        source = path.read_text(encoding="utf-8")
        lines += filter(decision.search, source.splitlines())
    keys = set(re.findall(r'"([a-z]+\.[a-z-]+)"', "\n".join(lines)))
    assert {"advice.run", "terraform.attribute"} <= keys <= set(templates())
