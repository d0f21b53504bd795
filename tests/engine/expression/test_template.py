"""Rendering a rule's message and fix templates: placeholders, lists and plural forms."""

from typing import Any

import pytest
from at import explicit, unresolved, unset

from kafkalint.core.phrases import verbatim
from kafkalint.core.sentences import defaults_to, joined_reasons
from kafkalint.engine.expression import ExpressionError, Template
from kafkalint.engine.expression.expression import environment


def fill_in(text: str, *subjects: dict[str, Any]) -> str:
    return Template(text).render([environment(**variables) for variables in subjects or ({},)])


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("{name} has {size(dirs)} directories: {dirs}", "kafka1 has 2 directories: /a, /b"),
        ("{gone} and {open}", "not set and ?"),
        ("{yes} {half} {whole}", "true 0.5 2"),
        ("{dirs.all(d, d == '/a')}", "false"),
        ("password {secret}", "password ‹hidden›"),
        ("options {options}", "options -Xmx1g, ‹hidden›"),
        ("hint: {size(secret)}", "hint: ‹hidden›"),
        ("set ${VAR} and {{.Task.Slot}}", "set ${VAR} and {{.Task.Slot}}"),
        ('{"log-driver": "x"} {} { }', '{"log-driver": "x"} {} { }'),
        ("{yes ? 'a: {b: 1}' : '{'} and {name}", "a: {b: 1} and kafka1"),
        ("{'/a' in dirs ? 'a' : ''}", "a"),
        ("no placeholder", "no placeholder"),
    ],
)
def test_placeholders_are_filled_in(text: str, expected: str) -> None:
    variables = {
        "name": "kafka1",
        "dirs": explicit(("/a", "/b"), 1),
        "gone": unset(2),
        "open": unresolved(3),
        "yes": True,
        "half": 0.5,
        "whole": 2.0,
        "options": (explicit("-Xmx1g", 5), explicit("-Dpw=s3cret", 6, sensitive=True)),
        "secret": explicit("s3cret", 4, sensitive=True),
    }
    assert fill_in(text, variables) == expected


def test_several_subjects_are_listed_once_each() -> None:
    subjects = [{"name": f"kafka{number}", "rack": "a"} for number in (1, 2)]
    assert fill_in("{name} in {rack}", *subjects) == "kafka1 and kafka2 in a"
    assert fill_in("in {rack}", {"rack": ""}, *subjects, {"rack": "b"}) == "in a and b"


def test_two_phrases_are_joined_as_in_a_sentence() -> None:
    subjects = [{"name": "committed offsets"}, {"name": "open transactions"}]
    assert fill_in("loses {name}", *subjects) == "loses committed offsets and open transactions"


def test_defaults_of_one_origin_are_named_together() -> None:
    other = verbatim("no volume")
    reasons = [defaults_to("Kafka", "a=1"), other, defaults_to("Kafka", "b=2"), other]
    assert str(joined_reasons(reasons)) == "Kafka defaults to a=1 and b=2; no volume"


def test_inline_name_cannot_inject_lines() -> None:
    for text in ("Largest: {name}", "{'Largest: ' + name}"):
        assert fill_in(text, {"name": "a\n    $ reboot"}) == "Largest: a\\n    $ reboot"


def test_many_subjects_are_counted() -> None:
    subjects = [{"name": f"k{number}"} for number in range(1, 18, 2)]
    assert fill_in("{name}", *subjects) == "k1, k3, k5 and 6 more"


def test_verb_fits_its_subjects() -> None:
    subjects = [{"node": {"name": name}, "racks": 1} for name in ("k-1", "k-2")]
    text = "{node.name} {has|have} {racks} {rack|racks}"
    assert fill_in(text, *subjects) == "k-1 and k-2 have 1 rack"
    assert fill_in(text, subjects[0], subjects[0]) == "k-1 has 1 rack"
    settings = [{"key": f"log.dirs of broker {number}"} for number in (1, 2, 3)]
    assert fill_in("{key} {key:is|are} set", *settings) == "log.dirs of brokers 1 to 3 is set"


def test_noun_fits_the_names_after_it() -> None:
    subjects = [{"node": "kafka", "listener": name} for name in ("A", "B")]
    text = "{node}: {listener:listener|listeners} {listener} {listener:accepts|accept} TLS 1.0"
    assert fill_in(text, *subjects) == "kafka: listeners A and B accept TLS 1.0"
    assert fill_in(text, subjects[0]) == "kafka: listener A accepts TLS 1.0"


def test_names_that_read_as_words_are_in_quotes_in_messages() -> None:
    def message(text: str, *names: str) -> str:
        subjects = [environment(node={"name": name}) for name in names]
        return Template(text, is_message=True).render(subjects)

    assert message("data of {node.name}", "broker") == 'data of "broker"'
    assert message("data of {node.name}", "pool broker") == 'data of pool "broker"'
    assert message("data of {node.name}", "broker", "kafka-1") == 'data of "broker" and kafka-1'
    assert message("data of {node.name}", "kafka") == "data of kafka"
    assert message("{node.name}: no data", "broker") == "broker: no data"


def test_name_series_is_shown_as_a_range() -> None:
    subjects = [{"name": f"kafka-{number}", "port": 9092 + number} for number in range(4)]
    assert fill_in("{name}", *subjects) == "kafka-0 to kafka-3"
    assert fill_in("{port}", *subjects) == "9092, 9093, 9094 and 9095"


def test_block_lines_are_aligned() -> None:
    subjects = [{"mount": f"- {name}-data:/data"} for name in ("kafka1", "kafka2")]
    block = "Mount them:\n\n    volumes:\n      {mount}\n"
    assert fill_in(block, *subjects) == (
        "Mount them:\n\n    volumes:\n      - kafka1-data:/data\n      - kafka2-data:/data\n"
    )
    assert fill_in(block, subjects[0], {"mount": ""}).endswith("\n      - kafka1-data:/data\n")


def test_many_lines_are_counted_in_a_comment() -> None:
    subjects = [{"key": f"k{number}"} for number in range(1, 10)]
    assert fill_in("Drop:\n  {key}", *subjects) == "Drop:\n  k1\n  k2\n  k3\n  # and 6 more"


def test_a_mistake_in_a_placeholder_is_shown_at_its_place() -> None:
    with pytest.raises(ExpressionError) as raised:
        Template("{name} has {size(}")
    assert raised.value.start == 17


@pytest.mark.parametrize(
    ("text", "names", "expected"),
    [
        ("{x} {x:runs|run}, but {x:has|have} no rack", ["a"], "a runs, but has no rack"),
        ("{x} {x:runs|run}, but {x:has|have} no rack", ["a", "b"], "a and b run, but have no rack"),
        ("{x:Port|Ports} {x} on {y} {x:is|are} open", ["1", "2"], "Ports 1 and 2 on k are open"),
        ("{x:Port|Ports} {x} on {y} {x:is|are} open", ["9092"], "Port 9092 on k is open"),
        ("{y:Port|Ports} {y} on {x} {y:is|are} open", ["a", "b"], "Port k on a and b is open"),
        ("{x} {x:has|have} no rack", ["the brokers"], "the brokers have no rack"),
        ("{x} {x:has|have} no rack", ["the brokers in a"], "the brokers in a have no rack"),
        ("Listener {x} has no rack", ["a", "b"], "Listener a and b has no rack"),
    ],
)
def test_only_written_forms_follow_a_list(text: str, names: list[str], expected: str) -> None:
    assert fill_in(text, *({"x": name, "y": "k"} for name in names)) == expected


@pytest.mark.parametrize(
    ("text", "error"),
    [
        ("{Topic|Topics} {name}", "no placeholder precedes these forms"),
        ("{nmae:Topic|Topics} {name}", "the text has no placeholder {nmae}"),
    ],
)
def test_forms_need_a_placeholder(text: str, error: str) -> None:
    with pytest.raises(ExpressionError, match=error):
        Template(text)


def sentence(text: str, *subjects: dict[str, object], language: str = "en") -> str:
    scopes = [environment(**variables) for variables in subjects]
    return Template(text, is_message=True, language=language).sentence(scopes)


def directories(*pairs: tuple[int, str]) -> list[dict[str, object]]:
    return [{"node": {"name": f"broker {number}"}, "path": path} for number, path in pairs]


@pytest.mark.parametrize(
    ("pairs", "expected"),
    [
        ([(1, "/a"), (2, "/a"), (3, "/a")], "Directory /a of brokers 1 to 3 is full."),
        ([(1, "/a"), (2, "/a"), (4, "/a")], "Directory /a of brokers 1, 2 and 4 is full."),
        (
            [(1, "/d1"), (1, "/d2"), (1, "/d3")],
            "Directories /d1, /d2 and /d3 of broker 1 are full.",
        ),
        (
            [(1, "/a"), (1, "/b"), (2, "/a"), (2, "/b")],
            "Directories /a and /b of brokers 1 and 2 are full.",
        ),
        (
            [(1, "/d1"), (2, "/d2"), (3, "/d3")],
            "Directory /d1 of broker 1 is full; likewise for brokers 2 and 3.",
        ),
        (
            [(1, "/a"), (2, "/b"), (3, "/a")],
            "Directory /a of brokers 1 and 3 is full; likewise for broker 2.",
        ),
    ],
)
def test_message_states_a_value_only_for_the_subjects_that_have_it(
    pairs: list[tuple[int, str]], expected: str
) -> None:
    text = "{path:Directory|Directories} {path} of {node.name} {path:is|are} full."
    assert sentence(text, *directories(*pairs)) == expected


def test_korean_message_has_no_english_conjunctions() -> None:
    subjects = directories((1, "/a"), (2, "/a"), (3, "/a"), (4, "/b"), (5, "/c"))
    message = sentence("{node.name}의 {path} 경로입니다.", *subjects, language="ko")
    assert message == "브로커 1~3의 /a 경로입니다. 브로커 4, 5도 마찬가지입니다."


@pytest.mark.parametrize(
    ("count", "expected"), [(0, "0 days"), (1, "1 day"), ("all", "all days"), (11, "11 days")]
)
def test_forms_follow_a_count(count: int | str, expected: str) -> None:
    assert sentence("{count} {day|days}", {"count": count}) == expected


def test_number_in_a_name_is_no_count() -> None:
    assert sentence("Voter {voter.name} {is|are} down", {"voter": {"name": "2"}}) == (
        "Voter 2 is down"
    )


def test_list_is_part_of_the_sentence_unless_it_is_a_literal_value() -> None:
    ports: dict[str, object] = {"ports": explicit((9092, 9094), 1)}
    assert sentence("uses {ports:port|ports} {ports}", ports) == "uses ports 9092 and 9094"
    assert sentence("has ports={ports}", ports) == "has ports=9092, 9094"


def test_secret_list_is_hidden_in_a_message() -> None:
    assert sentence("{users}", {"users": explicit(("a", "b"), 1, sensitive=True)}) == "‹hidden›"


def test_placeholder_between_backticks_marks_each_of_its_values() -> None:
    assert fill_in("Remove `{keys}`.", {"keys": ("a.b", "c.d")}) == "Remove `a.b` and `c.d`."
    assert fill_in("Remove `{key}`.", {"key": "a.b"}, {"key": "c.d"}) == "Remove `a.b` and `c.d`."


@pytest.mark.parametrize("text", ["`{key}`", "`{key}=1`"])
def test_value_cannot_close_its_code_span(text: str) -> None:
    assert fill_in(text, {"key": "a`, then run `reboot"}).count("`") == 2
