"""kafkalint evaluates Terraform expressions to the same values as Terraform.

`functions.json` holds expressions, mostly examples from Terraform's documentation and variations
of them, with the results of Terraform 1.11.4. An installed `terraform` verifies them again.
"""

import json
import random
import re
from pathlib import Path
from typing import Any

import pytest
import terraform_installed

from kafkalint.core.errors import InputError
from kafkalint.interpreters.stacks.resource import plain
from kafkalint.readers.terraform.evaluation import evaluator
from kafkalint.readers.terraform.evaluation.evaluator import evaluate, evaluate_or_unknown
from kafkalint.readers.terraform.evaluation.scope import Scope
from kafkalint.readers.terraform.evaluation.values import EvaluationError
from kafkalint.syntax import hcl
from kafkalint.syntax.text import Text

CASES: list[tuple[str, Any]] = json.loads(
    Path(__file__).with_name("functions.json").read_text(encoding="utf-8")
)
REJECTED = "refused"
LITERALS = (
    re.compile(r'"[^"$%\\]*"|\b[\d.]+\b|\b(?:true|false|null)\b'),
    re.compile(r"(?<![\w)\]])\[[^\[\]]*\]|(?<![$%])\{[^{}]*\}"),
)
"""Patterns for the scalars of an expression, and for its innermost lists and objects."""


def result(source: str) -> Any:
    """Evaluate an expression with kafkalint; return the result in the form of `functions.json`."""
    try:
        value = evaluate(hcl.read_expression(Text("x.tf", source)), Scope())
    except EvaluationError:
        return REJECTED
    assert value.is_known, value
    return {"is": plain(value)}


def strictly_equal(one: Any, other: Any) -> bool:
    """Return whether two values are equal and of the same type: 1 is neither 1.0 nor true."""
    return json.dumps(one, sort_keys=True) == json.dumps(other, sort_keys=True)


@pytest.mark.slow
@pytest.mark.parametrize(("source", "expected"), CASES, ids=[source for source, _ in CASES])
def test_expression_matches_terraform_result(source: str, expected: Any) -> None:
    assert strictly_equal(result(source), expected)


@pytest.mark.slow
@pytest.mark.parametrize("source", [source for source, _ in CASES])
def test_any_operand_may_be_unknown(source: str) -> None:
    for pattern in LITERALS:
        for literal in pattern.finditer(source):
            changed = f"{source[: literal.start()]}timestamp(){source[literal.end() :]}"
            try:
                expression = hcl.read_expression(Text("x.tf", changed))
            except InputError:
                continue  # The match was no operand.

            assert not evaluate_or_unknown(expression, Scope()).is_absent, changed


@pytest.mark.parametrize(
    "source",
    [
        "9007199254740993 % 2 == 1",
        "1/3 != 0.3333333333333333",
        'length("e\\u0301") == 1',
        'yamldecode("a: 010").a == 10',
        'yamldecode("a: 1_000").a == 1000',
        'length(regexall("a*", "baaac")) == 3',
    ],
)
def test_ambiguous_result_is_unknown(source: str) -> None:
    assert evaluate_or_unknown(hcl.read_expression(Text("x.tf", source)), Scope()).is_unknown


def test_letters_are_the_same_however_they_are_written() -> None:
    assert result('"é" == "e\\u0301"') == {"is": True}
    assert result('upper("ß")') == {"is": "ß"}


def test_every_function_of_plain_data_has_a_case() -> None:
    sources = " ".join(source for source, _ in CASES)
    others = {"base64gzip", "file", "filebase64", "fileset", "templatefile"}

    assert {name for name in evaluator.FUNCTIONS if f"{name}(" not in sources} == others


@terraform_installed.needed
def test_recorded_results_match_installed_terraform(tmp_path: Path) -> None:
    valid_cases = [(source, expected["is"]) for source, expected in CASES if expected != REJECTED]
    answers = terraform_installed.values(tmp_path, [source for source, _ in valid_cases])

    different = [
        source
        for (source, expected), answer in zip(valid_cases, answers, strict=True)
        if not strictly_equal(expected, answer)
    ]
    assert different == []


PIECES = (
    *("a=1", "  b", "    ", "", "\t", "${1}", "${~ 1}", "${1 ~}", "${~ 1 ~}", '${"q"}'),
    *("$${n}", "%%{n}", "$$${n}", "$", "%", "\\n", '"', "#c", "//d", "E", "NODE", "EO"),
    *("%{ if true }", "%{ if false ~}", "%{ else }", "%{~ else ~}", "%{ endif }", "%{~ endif ~}"),
    *("%{ for x in [1, 2] }", "%{~ for x in [1, 2] ~}", "%{ endfor }", "%{~ endfor ~}"),
)
CLOSES = {"if": "%{ endif }", "else": "%{ endif }", "for": "%{ endfor }"}


def heredoc(choose: random.Random) -> str:
    """Return a random, syntactically valid heredoc with interpolations and directives."""
    lines: list[str] = []
    opened: list[str] = []
    for _ in range(choose.randint(1, 6)):
        line = " " * choose.choice([0, 0, 2, 4])
        for _ in range(choose.randint(0, 3)):
            piece = choose.choice(PIECES)
            words = piece.strip("%{~ }").split()[:1] if piece.startswith("%{") else []
            for word in words:
                if word in ("if", "for"):
                    opened.append(word)
                elif word == "else" and opened[-1:] == ["if"]:
                    opened[-1] = "else"
                elif word != "else" and opened and CLOSES[opened[-1]].find(word) >= 0:
                    opened.pop()
                else:
                    piece = ""
            if line[-1:] in ("$", "%") and piece[1:2] == "{":
                line += " "  # Otherwise the two would form the escape $${ or %%{.
            line += piece
        lines.append(line)
    lines += [CLOSES[word] for word in reversed(opened)]
    return "\n".join([choose.choice(["<<EOT", "<<-EOT"]), *lines, "EOT", ""])


@pytest.mark.slow
@terraform_installed.needed
@pytest.mark.parametrize("seed", range(8))
def test_heredocs_match_terraform(seed: int, tmp_path: Path) -> None:
    choose = random.Random(seed)
    sources = [heredoc(choose) for _ in range(25)]
    named = "".join(f"  h{number} = {source}" for number, source in enumerate(sources))
    (tmp_path / "main.tf").write_text(f"locals {{\n{named}}}\n")
    answers = terraform_installed.values(tmp_path, [f"local.h{n}" for n in range(len(sources))])

    for source, answer in zip(sources, answers, strict=True):
        assert result(source) == {"is": answer}, source
