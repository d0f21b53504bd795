"""Making a value unknown never leads to a stronger conclusion.

Each value of a deployment is replaced in turn by an unresolved variable. That must not crash the
audit, change a requirement's status to anything but unknown, or add a high-severity finding.
"""

import json
import random
import re
import shutil
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

import pytest
import yaml

from kafkalint.audit import Options, audit_paths, find_configuration, load_rules
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.engine.rules.rule import Rule
from kafkalint.syntax import hcl
from kafkalint.syntax.hcl.tree import Body
from kafkalint.syntax.text import Text

pytestmark = pytest.mark.conformance

ROOT = Path(__file__).parents[2]
DEPLOYMENTS = sorted(
    path.relative_to(ROOT).as_posix()
    for parent in ("examples", "tests/deployments")
    for path in (ROOT / parent).iterdir()
    if path.is_dir()
)
SEED = 1
KEYS_PER_DEPLOYMENT = 80

EXCEPTIONS = {
    ("availability_zone", "zones"): "one variable puts all instances of a subnet in one zone",
}
"""By (key, requirement), why the status may change when the key's value becomes a variable."""

ASSIGNMENT = re.compile(r"""(?m)^[ \t]*(?:export )?([\w.-]+)=([^\s"'\\]+)$""")
VARIABLES = {
    ".properties": "${HIDDEN}",
    ".env": "${HIDDEN}",
    ".sh": "$(hidden)",
    ".tftpl": "$(hidden)",
    ".tf": "${var.hidden}",
}
PULUMI_UNKNOWN = "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
LITERAL_KEYS = {"apiVersion", "kind", "Type", "Ref", "Default", "source", "urn", "op"}
"""Structural keys of deployment files, whose values cannot be `${VARIABLE}` references."""


class Mutation(NamedTuple):
    """The offsets of a value in its file, and the variable that replaces it."""

    key: str
    start: int
    end: int
    variable: str


class Outcome(NamedTuple):
    """An audit's conclusions. `statuses` is keyed by cluster id and requirement."""

    statuses: dict[tuple[str, str], str]
    serious: set[str]
    crashes: list[str]
    files: set[str]


def mutations(path: Path) -> Iterator[Mutation]:
    text = path.read_text(encoding="utf-8")
    if variable := VARIABLES.get(path.suffix or path.name):
        for match in ASSIGNMENT.finditer(text):
            yield Mutation(match[1], *match.span(2), variable)
    if path.suffix == ".tf":
        for block in hcl.read(Text(path.name, text)).of_type("resource", "locals", "module"):
            yield from hcl_mutations(block.body)
    if path.suffix in (".yaml", ".yml", ".json") and "templates" not in path.parts:
        for document in yaml.compose_all(text, yaml.SafeLoader):
            yield from yaml_mutations(document, "", unknown_in(text))


def unknown_in(document: str) -> object:
    if "AWS::" in document:
        return {"Fn::ImportValue": "hidden"}
    return PULUMI_UNKNOWN if "urn:pulumi:" in document else "${HIDDEN}"


def hcl_mutations(body: Body) -> Iterator[Mutation]:
    for name, attribute in body.attributes.items():
        yield Mutation(name, attribute.value.start, attribute.value.end, "var.hidden\n")
    for block in body.blocks:
        yield from hcl_mutations(block.body)


def yaml_mutations(node: yaml.Node, key: str, unknown: object) -> Iterator[Mutation]:
    if isinstance(node, yaml.MappingNode):
        for name, child in node.value:
            yield from yaml_mutations(child, str(name.value), unknown)
    elif isinstance(node, yaml.SequenceNode):
        for child in node.value:
            yield from yaml_mutations(child, key, unknown)
    elif isinstance(node, yaml.ScalarNode) and node.value:
        if key == "environment" and "=" in node.value:
            key = node.value.partition("=")[0]
            unknown = f"{key}={unknown}"
        ending = "\n" if node.style in ("|", ">") else ""
        yield Mutation(
            key, node.start_mark.index, node.end_mark.index, json.dumps(unknown) + ending
        )


def sample(files: set[str]) -> list[tuple[Path, Mutation]]:
    """Choose random keys in the files, and one occurrence of each to replace with a variable.

    Sampling by key prevents frequent keys from crowding out rare ones.
    """
    by_key: dict[str, list[tuple[Path, Mutation]]] = {}
    for path in map(Path, sorted(files)):
        for mutation in mutations(path):
            by_key.setdefault(mutation.key, []).append((path, mutation))
    generator = random.Random(SEED)
    keys = sorted(by_key.keys() - LITERAL_KEYS)
    generator.shuffle(keys)
    return [generator.choice(by_key[key]) for key in keys[:KEYS_PER_DEPLOYMENT]]


def audit_outcome(rules: Sequence[Rule]) -> Outcome:
    options = Options(pedantic=True, configuration=find_configuration(["."]))
    report = audit_paths(["."], options, rules)
    outcome = Outcome({}, set(), [crash.message for crash in report.crashes], set())
    for cluster in report.clusters:
        outcome.files.update(cluster.files)
        for requirement, assessment in report.checklist_of(cluster).items():
            outcome.statuses[cluster.id, requirement] = assessment.status.value
    for finding in report.findings:
        if finding.severity >= Severity.HIGH:
            # Compare by requirement, because one of its findings can replace another.
            outcome.serious.update(finding.requirements or [finding.rule.id])
    return outcome


def new_claims(before: Outcome, after: Outcome) -> set[str]:
    claims = {*after.crashes, *(after.serious - before.serious)}
    for (cluster, requirement), status in after.statuses.items():
        previous = before.statuses.get((cluster, requirement), status)
        if status not in (previous, "unknown"):
            claims.add(requirement)
    return claims


@pytest.mark.parametrize("deployment", DEPLOYMENTS)
def test_hiding_a_value_proves_nothing_new(
    deployment: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(shutil.copytree(ROOT / deployment, tmp_path / "infra"))
    rules = load_rules(Options(pedantic=True))
    before = audit_outcome(rules)
    chosen = sample(before.files)
    assert chosen

    violations = []
    for path, (key, start, end, variable) in chosen:
        text = path.read_text(encoding="utf-8")
        path.write_text(text[:start] + variable + text[end:], encoding="utf-8")
        for claim in sorted(new_claims(before, audit_outcome(rules))):
            if (key, claim) not in EXCEPTIONS:
                violations.append(f"{path}: hiding {key} ({text[start:end]}) gives {claim}")
        path.write_text(text, encoding="utf-8")

    assert not violations, "\n".join(violations)
