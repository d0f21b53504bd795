"""The output of a named Go template is cached until its context changes."""

import pytest

from kafkalint.core.limits import MAX_CHARACTERS, Budget, BudgetExceeded
from kafkalint.core.phrases import phrase
from kafkalint.syntax.go_templates.evaluation import Evaluator
from kafkalint.syntax.go_templates.functions import measure
from kafkalint.syntax.go_templates.syntax import TemplateError, parse

SIZE = '{{ define "size" }}{{ .kafka.size }}{{ end }}'
INCLUDE = '{{ include "size" . }}'


def rendered(text: str, steps: int = 10_000, **context: object) -> str:
    template = parse(text)
    evaluator = Evaluator(template.definitions, Budget(steps))
    return evaluator.render(template, {"kafka": {"size": 1}, **context})


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ('set .kafka "size" 3', "13"),
        ('mergeOverwrite .kafka (dict "size" 3)', "13"),
        ('set . "kafka" (dict "size" 3)', "13"),
        ('set (deepCopy .kafka) "size" 3', "11"),
    ],
)
def test_include_sees_a_changed_context(change: str, expected: str) -> None:
    assert rendered(f"{SIZE}{INCLUDE}{{{{ $_ := {change} }}}}{INCLUDE}") == expected


def test_map_that_joined_the_context_is_watched_too() -> None:
    join = '{{ $new := dict "size" 2 }}{{ $_ := set $new "a" 1 }}{{ $_ := set . "kafka" $new }}'

    assert rendered(SIZE + join + INCLUDE + '{{ $_ := set $new "size" 3 }}' + INCLUDE) == "23"


def test_template_that_changes_the_context_runs_every_time() -> None:
    counter = SIZE.replace("{{ end", '{{ $_ := set .kafka "size" (add1 .kafka.size) }}{{ end')

    assert rendered(counter + INCLUDE * 3) == "123"


def test_other_context_gets_its_own_output() -> None:
    other = '{{ include "size" (dict "kafka" (dict "size" 5)) }}'

    assert rendered(SIZE + INCLUDE + other + INCLUDE) == "151"


def test_repeated_include_costs_its_steps_once() -> None:
    costly = '{{ define "size" }}{{ range until 500 }}{{ end }}1{{ end }}'

    assert rendered(costly + INCLUDE * 100) == "1" * 100


def test_search_for_a_changed_map_counts_against_the_budget() -> None:
    with pytest.raises(BudgetExceeded):
        rendered('{{ set (dict) "a" 1 }}', steps=100, services=[{} for _ in range(200)])


def test_parsed_yaml_is_not_shared() -> None:
    assert rendered('{{ $_ := set (fromYaml "a: b") "a" "c" }}{{ (fromYaml "a: b").a }}') == "b"


@pytest.mark.parametrize(
    ("literal", "expected"),
    [("0x1p10", "1024"), ("0X1.8P+1", "3"), ("-0x1p-2", "-0.25"), ("0e1", "0"), ("017", "15")],
)
def test_number_literals_of_go(literal: str, expected: str) -> None:
    assert rendered(f"{{{{ {literal} }}}}") == expected


@pytest.mark.parametrize("use", ["$loop", "toYaml $loop", "merge (dict) $loop"])
def test_map_that_contains_itself_exhausts_the_budget(use: str) -> None:
    with pytest.raises(BudgetExceeded):
        rendered(f'{{{{ $loop := dict }}}}{{{{ $_ := set $loop "a" $loop }}}}{{{{ {use} }}}}')


def test_shared_parts_are_charged_at_every_occurrence() -> None:
    budget = Budget(steps=100)
    ports = ["9092", 9093]

    measure({"kafka": {"ports": ports}, "proxy": ports, "name": "events"}, budget)

    assert budget.steps == 100 - 3 - 1 - 2 * len(ports)
    assert budget.characters == MAX_CHARACTERS - 2 * len("9092") - len("events")


@pytest.mark.parametrize(
    ("text", "limit"),
    [("a", "limit.steps"), ("a" * 1_000_000, "limit.text")],
    ids=["steps", "text"],
)
def test_endless_data_is_reported_with_the_limit_that_it_reaches_first(
    text: str, limit: str
) -> None:
    endless: list[object] = []
    endless += [endless, text]

    with pytest.raises(BudgetExceeded) as exceeded:
        measure(endless, Budget(steps=1_000))

    assert str(exceeded.value) == str(phrase(limit))


def test_merge_into_a_missing_map_is_rejected() -> None:
    with pytest.raises(TemplateError):
        rendered("{{ mergeOverwrite .missing dict }}")
