"""Template functions give the result that Helm gives, or an unknown value."""

import json
import subprocess
from pathlib import Path

import pytest
import yaml
from directories import write
from tools import require

from kafkalint.core.limits import Budget
from kafkalint.syntax.go_templates import functions
from kafkalint.syntax.go_templates.data import unknown_result
from kafkalint.syntax.go_templates.evaluation import Evaluator
from kafkalint.syntax.go_templates.syntax import TemplateError, parse

RECORDED: dict[str, str] = json.loads(
    Path(__file__).with_name("go_template_functions.json").read_text(encoding="utf-8")
)
"""The recorded output of `helm template`, by Go template expression."""


def evaluate(expression: str) -> str:
    context = {"Files": {"Get": lambda _: ""}}
    return Evaluator({}, Budget()).render(parse(f"{{{{ {expression} }}}}"), context)


@pytest.mark.parametrize("expression", RECORDED)
def test_result_is_that_of_helm(expression: str) -> None:
    assert evaluate(expression) == RECORDED[expression]


@pytest.mark.conformance
def test_recorded_results_and_function_names_match_helm(tmp_path: Path) -> None:
    require("helm")
    results = [f"- {{{{ {expression} | toString | toJson }}}}\n" for expression in RECORDED]
    # Helm rejects an undefined function even if the call never runs.
    calls = [
        f"{{{{ if false }}}}{{{{ {name} }}}}{{{{ end }}}}" for name in functions._UNIMPLEMENTED
    ]
    template = "".join(["results:\n", *results, *calls])
    write(tmp_path, {"Chart.yaml": "name: a\nversion: 1.0.0\n", "templates/a.yaml": template})
    done = subprocess.run(["helm", "template", str(tmp_path)], capture_output=True, check=True)

    assert dict(zip(RECORDED, yaml.safe_load(done.stdout)["results"], strict=True)) == RECORDED


def test_implemented_function_is_not_listed_as_unimplemented() -> None:
    assert not any(map(functions.is_supported, functions._UNIMPLEMENTED))


@pytest.mark.parametrize(
    "expression",
    [
        "hello | default `a`",
        "print `a` hello | replace `a` `b`",
        "has `a` (list hello)",
        "hasKey (dict hello 1) `a`",
        "append hello 1 | len",
        "set hello `a` 1",
        "dig `a` `b` 1 (dict `a` hello)",
        ".Files.Get hello",
    ],
)
def test_value_computed_from_an_unknown_result_is_unknown(expression: str) -> None:
    assert evaluate(expression) == unknown_result("hello")


@pytest.mark.parametrize("expression", ["merge (dict) hello", "set (dict) hello 1"])
def test_unknown_change_of_a_map_stops_the_template(expression: str) -> None:
    with pytest.raises(TemplateError):
        evaluate(expression)


@pytest.mark.parametrize("expression", ["urlParse `10.0.0.1:9092`", "dir (randAlpha 5)"])
def test_input_that_cannot_be_split_gives_an_unknown_result(expression: str) -> None:
    assert evaluate(expression) == unknown_result(expression.split()[0])
