"""With the project's settings, mypy rejects misuses of `Value` and of the model's `Literal`s."""

import json
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

import pytest

ROOT = Path(__file__).parents[2]

PREAMBLE = """\
from kafkalint.core.values import Value, derive, known
from kafkalint.model import Node, Topic
from kafkalint.model.facts.nodes import roles
from kafkalint.model.facts.settings import effective

def takes_count(count: Value[int]) -> None: ...

def use(topic: Topic, node: Node) -> None:
"""


class Misuse(NamedTuple):
    wrong: str
    corrected: str
    error_code: str


MISUSES = {
    "text method on a number": Misuse(
        "topic.replicas.or_else(0).upper()",
        "topic.replicas.or_else(0).bit_length()",
        "attr-defined",
    ),
    "default of another type": Misuse(
        "topic.replicas.or_else('3')", "topic.replicas.or_else(3)", "call-overload"
    ),
    "absent value ignored": Misuse(
        "topic.replicas.get() + 1", "topic.replicas.need() + 1", "operator"
    ),
    "mapped to another type": Misuse(
        "takes_count(topic.replicas.map(hex))", "takes_count(node.host.map(len))", "arg-type"
    ),
    "data of another type": Misuse(
        "takes_count(node.host.with_data('3'))", "takes_count(node.host.with_data(3))", "arg-type"
    ),
    "known text as a number": Misuse(
        "takes_count(known('3'))", "takes_count(known(3))", "arg-type"
    ),
    "derived from a text": Misuse(
        "derive(lambda a, b: a - b, topic.replicas, node.host)",
        "derive(lambda a, b: a - b, topic.replicas, node.replicas)",
        "operator",
    ),
    "value as a condition": Misuse(
        "1 if node.is_up else 0", "1 if node.is_up.is_true else 0", "truthy-bool"
    ),
    "numeric setting as a text": Misuse(
        "effective(node, 'node.id').data == '1'",
        "effective(node, 'node.id').data == 1",
        "comparison-overlap",
    ),
    "misspelled topic kind": Misuse(
        "topic.kind == 'interal'", "topic.kind == 'internal'", "comparison-overlap"
    ),
    "misspelled role": Misuse(
        "roles(node).need()[0] == 'brokr'",
        "roles(node).need()[0] == 'broker'",
        "comparison-overlap",
    ),
    "invented software": Misuse(
        "Node('a', node.anchor, software='zk')",
        "Node('a', node.anchor, software='zookeeper')",
        "arg-type",
    ),
}


@pytest.fixture(scope="module")
def error_codes(tmp_path_factory) -> dict[str, set[str]]:
    """Run mypy once, and return the error codes of each expression."""
    lines = PREAMBLE.splitlines()
    for misuse in MISUSES.values():
        lines += [f"    {misuse.wrong}", f"    {misuse.corrected}"]
    directory = tmp_path_factory.mktemp("types")
    program = directory / "program.py"
    program.write_text("\n".join(lines))

    options = ["--output=json", "--follow-imports=silent", f"--cache-dir={directory / 'cache'}"]
    command = [sys.executable, "-m", "mypy", *options, program]
    result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert not result.stderr

    codes = {line.strip(): set() for line in lines}
    for output_line in result.stdout.splitlines():
        error = json.loads(output_line)
        codes[lines[error["line"] - 1].strip()].add(error["code"])
    return codes


@pytest.mark.slow
@pytest.mark.parametrize("misuse", MISUSES.values(), ids=MISUSES)
def test_mypy_rejects_the_misuse_and_accepts_its_correction(misuse, error_codes):
    assert misuse.error_code in error_codes[misuse.wrong]
    assert not error_codes[misuse.corrected]
