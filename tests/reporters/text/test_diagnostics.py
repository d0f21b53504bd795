"""The `--full` text report quotes each finding's setting, hides secrets and fits the terminal."""

import re
from dataclasses import replace
from typing import Any

import pytest

from kafkalint.core.values import Origin, Span, Value
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.engine.rules.problem_type import Severity
from tests.reporters.reports import COMPOSE, PATH, cluster, node, origin_at, render, report, rule


def full_text(report: Report, **style: Any) -> str:
    return render(report, "text", full=True, **style)


def one_finding(text: str, span: Span, path: str = PATH, **values: Value[str]) -> Report:
    """Return a report with one finding, at `span` of a file whose content is `text`."""
    orders = cluster(node("kafka1", 1, **values), path=path)
    finding = Finding(
        rule("log-dirs-in-tmp"),
        Severity.HIGH,
        orders,
        "broker kafka1",
        "the log is in /tmp",
        "",
        (Origin(path, span),),
        "ff",
    )
    return report(clusters=(orders,), findings=(finding,), texts={path: text})


def with_finding(**changed: Any) -> Report:
    """Return the sample report with only its first finding, whose fields `changed` overrides."""
    whole = report()
    return replace(whole, findings=(whole.findings[0]._replace(**changed),))


def quoted_lines(text: str) -> list[str]:
    """Return the lines of a text report that quote a source file."""
    return [line for line in text.split("\n") if re.match(r" +\d* \|", line)]


def test_cluster_heading_shows_platform() -> None:
    heading = "infra/compose.yml · Docker Compose · Kafka 3.7 · 2 brokers · production"
    assert heading in full_text(report()).splitlines()


def test_the_most_severe_comes_first() -> None:
    text = full_text(report())
    assert text.index("client-listener-plaintext") < text.index("min-isr-blocks-writes")


def test_finding_has_message_locations_setting_reason_and_fix() -> None:
    assert (
        "critical[client-listener-plaintext]: listener PLAINTEXT of kafka1 takes clients\n"
        "    without TLS\n"
        "  --> infra/compose.yml:6\n"
        "    6 | KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093\n"
        "      see also infra/compose.yml:2\n"
        "  why: One broker down stops every write. Nobody notices until then.\n"
        "  fix: Use SASL_SSL:\n"
        "         KAFKA_LISTENERS: SASL_SSL://:9092\n"
    ) in full_text(report())


def test_same_problem_of_several_brokers_is_described_once() -> None:
    text = full_text(report())
    assert text.count("high[min-isr-blocks-writes]") == 1
    assert text.count("fix: Set min.insync.replicas to 2.") == 1
    assert "  --> infra/compose.yml:15\n" in text


def test_different_problems_of_one_rule_each_have_their_message_and_fix() -> None:
    orders = cluster(node("kafka1", 2))
    keys = ("log.dirs", "listeners", "node.id")
    findings = tuple(
        Finding(
            rule("invalid-value"),
            Severity.CRITICAL,
            orders,
            f"setting {key} of kafka1",
            f"{key} is rejected",
            f"Correct {key}.",
            (origin_at(line, 3, 9),),
            key,
            short_fix=f"Correct {key}",
        )
        for line, key in enumerate(keys, 1)
    )
    text = full_text(report(clusters=(orders,), findings=findings))
    for key in keys:
        assert f" {key} is rejected\n" in text
        assert f" Correct {key}" in text
    assert text.count("fix:") == 1


def test_a_long_fix_is_shown_to_its_end() -> None:
    text = full_text(with_finding(fix="\n".join(f"key{n}=1" for n in range(30))))
    assert "key29=1" in text


def test_a_suppressed_finding_is_shown_on_demand_with_its_reason() -> None:
    assert "auto-create-topics-enabled" not in full_text(report())
    text = full_text(report(), show=frozenset({"suppressed"}))
    assert "medium[auto-create-topics-enabled]" in text
    assert "suppressed: the test suite needs it until March" in text


def test_passed_and_unknown_checks_are_listed_on_request() -> None:
    text = full_text(report(), show=frozenset({"passed", "unknown"}))
    assert "passed[quorum-even-size] the quorum" in text
    assert "unknown[broker-rack-missing]\n  broker kafka1: RACK is not set" in text


def test_summary_starts_with_notices_and_ends_with_counts() -> None:
    text = full_text(report())
    notice = "\nnot checked: infra/old.properties:3: is not UTF-8 text\n"
    assert text.rindex("-->") < text.index(notice) < text.index("infra/compose.yml · ")
    assert (
        "\n1 finding suppressed: --show suppressed\n"
        "2 problems (1 critical, 1 high) · 3 findings\nNOT READY: "
    ) in text


def test_effects_of_failures_are_listed() -> None:
    text = full_text(report())
    assert "  Losing a broker\n" in text
    assert "  Losing a zone\n" in text


def test_empty_input_is_reported() -> None:
    text = full_text(report(clusters=(), findings=(), undecided=(), passed=(), notices=()))
    assert text == "No Kafka cluster was found.\n"


@pytest.mark.parametrize("width", [60, 80, 100, 120])
def test_prose_keeps_within_the_terminal(width: int) -> None:
    for line in full_text(report(), width=width).split("\n"):
        assert len(line) <= width


def test_colours_appear_only_on_request() -> None:
    assert "\x1b" not in full_text(report())
    assert "\x1b[1;35mcritical[client-listener-plaintext]\x1b[0m" in full_text(report(), color=True)


class TestSecrets:
    def test_a_sensitive_setting_is_not_quoted(self) -> None:
        secret = Value("orders-2019", (origin_at(9, 7, 48),), sensitive=True)
        text = full_text(one_finding(COMPOSE, Span(9, 7, 9, 48), ssl_keystore_password=secret))
        assert "orders-2019" not in text
        assert quoted_lines(text) == []

    def test_value_of_secret_key_is_redacted_for_every_reader(self) -> None:
        for line in (
            "      SOME_UI_PASSWORD: hunter2",
            "- CONNECT_DB_PASSWORD=hunter2",
            "ssl.key.password = hunter2",
            'x=1 username="admin" password="hunter2";',
            "KAFKA_OPTS: -Djavax.net.ssl.keyStorePassword=hunter2 -Dx=y",
            '  user_alice="hunter2";',
            "url: https://admin:hunter2@registry.example/",
        ):
            text = full_text(one_finding(line + "\n", Span(1, 1, 1, len(line) + 1)))
            assert "hunter2" not in text, line

    def test_every_line_of_a_sensitive_block_is_hidden(self) -> None:
        text = "KAFKA_SASL: |\n  first hunter2\n  second hunter2\n"
        secret = Value("x", (Origin(PATH, Span(1, 1, 3, 17)),), sensitive=True)
        for number in (1, 2, 3):
            shown = full_text(one_finding(text, Span(number, 3, number, 9), sasl=secret))
            assert "hunter2" not in shown

    def test_non_secret_text_is_kept(self) -> None:
        line = "delegation.token.max.lifetime.ms=604800000"
        assert line in full_text(one_finding(line, Span(1, 1, 1, len(line) + 1)))


class TestQuotedSetting:
    def test_long_list_continues_on_the_next_row(self) -> None:
        line = "zookeeper.connect=" + ",".join(f"zk-{n}.example.com:2181" for n in range(5))
        rows = quoted_lines(full_text(one_finding(line, Span(1, 1, 1, len(line) + 1)), width=80))
        assert len(rows) == 2
        assert max(map(len, rows)) <= 80
        assert "".join(row.partition("| ")[2] for row in rows) == line

    def test_setting_is_found_after_wide_characters(self) -> None:
        line = "{이름: 주문, rf: 1}"
        column = line.index("rf") + 1
        text = full_text(one_finding(line, Span(1, column, 1, column + 5)))
        assert quoted_lines(text) == ["    1 | rf: 1"]

    def test_value_with_control_characters_is_not_quoted(self) -> None:
        line = "log.dirs=\x1b[2J/tmp"
        assert quoted_lines(full_text(one_finding(line, Span(1, 1, 1, len(line) + 1)))) == []

    def test_a_file_that_is_not_at_hand_is_only_named(self) -> None:
        text = full_text(one_finding("", Span(5, 1, 5, 4)))
        assert "infra/compose.yml:5" in text
        assert quoted_lines(text) == []


def test_code_is_not_wrapped() -> None:
    command = "`kafka-features.sh upgrade --feature kraft.version=1`"
    assert command in full_text(with_finding(message=f"the quorum is static: run {command}"))


def test_messages_cannot_steer_the_terminal() -> None:
    text = full_text(with_finding(message="topic \x1b]0;owned\x07 \u202egnp.exe"))
    assert "owned" in text
    assert not {"\x1b", "\x07", "\u202e"} & set(text)
