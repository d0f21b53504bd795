"""Build deployments for testing fixes from the violating examples that each rule includes."""

import json
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

import rule_examples as examples

from kafkalint.audit import Audit, Options, audit_with_sources
from kafkalint.core.values import known
from kafkalint.engine.report import Report
from kafkalint.engine.rules.catalogue import built_in
from kafkalint.engine.rules.rule import Example, Rule
from kafkalint.fixes.rounds import Consent
from kafkalint.knowledge import images
from kafkalint.knowledge.images import naming
from kafkalint.syntax import properties
from kafkalint.syntax.text import Text

type Files = Mapping[str, str]

AS_WRITTEN = "as written"

EVERYTHING = Consent(unsafe=True, selected={"house-rule", *(rule.id for rule in built_in())})
"""Consent to all edits, including those that can delete data."""

IMAGES = {
    "confluentinc/cp-kafka:7.9.1": "3.9",
    "apache/kafka:3.9.1": "3.9",
    "bitnamilegacy/kafka:3.9": "3.9",
}


class Deployment(NamedTuple):
    """The files of an example that violates an automatically fixable rule, in one file format."""

    rule: Rule
    example: Example
    files: Files
    name: str

    @property
    def is_as_written(self) -> bool:
        """Whether the files are the rule's example unchanged, not converted to Compose or CRLF."""
        return self.name.endswith(AS_WRITTEN)

    def check(self, contents: Mapping[str, bytes], *select: str) -> Report:
        """Audit the deployment, with `contents` overriding files by path; return the report."""
        return self.audit(contents, *select).report

    def audit(self, contents: Mapping[str, bytes], *select: str) -> Audit:
        """Audit the deployment, and return the report and the source files that fixes edit."""
        options = Options(
            environment=self.example.environment,
            kafka_version=self.example.kafka_version or None,
            select=select,
            contents=contents,
            writes=True,
        )
        audit = audit_with_sources([self.example.check or "."], options)
        # ZooKeeper, alerts and consoles without a cluster are audited only by name.
        return audit if audit.report.clusters else audit_with_sources([*self.files], options)


def deployments(rules: Iterable[Rule]) -> Iterator[Deployment]:
    """Yield the rules' violating examples that have an automatic fix, in each file format."""
    for rule in rules:
        for number, example in enumerate(rule.examples, 1):
            codes = {finding.code for finding in examples.expected_locations(rule, example)}
            fixes = [fix for code in codes for fix in rule.problem(code).fixes.values()]
            if any(fix.entries for fix in fixes) and examples.SNAPSHOT not in example.files:
                for name, files in variants(example, number):
                    yield Deployment(rule, example, files, f"{rule.id}-{number}-{name}")


def variants(example: Example, turn: int) -> Iterator[tuple[str, Files]]:
    """Yield a rule example's files and, for a lone server.properties, CRLF and Compose versions.

    Each image gets only one syntax for its variables (map, list or env file), because edits to a
    syntax do not depend on the image. `turn` rotates which image gets which syntax.
    """
    files = {path: examples.without_markers(text)[0] for path, text in example.files.items()}
    yield AS_WRITTEN, files
    if list(files) != ["server.properties"]:
        return
    settings = {
        entry.key: entry.value
        for entry in properties.read(Text("server.properties", files["server.properties"]))
    }
    yield "with CRLF", {"server.properties": files["server.properties"].replace("\n", "\r\n")}
    for index, (image, version) in enumerate(IMAGES.items(), turn):
        family = images.recognise(image.partition(":")[0])
        assert family is not None
        variables = {
            naming.variable_of(family, key, known(version)): value
            for key, value in settings.items()
        }
        if "" not in variables:
            notations = list(_notations(image, variables))
            yield notations[index % len(notations)]


def _notations(image: str, variables: Mapping[str, str]) -> Iterator[tuple[str, Files]]:
    yield f"{image}, map", {"compose.yml": compose(image, _map(variables))}
    yield f"{image}, list", {"compose.yml": compose(image, _list(variables))}
    lines = (
        f"{key}='{value}'\n" if "$" in value else f"{key}={value}\n"
        for key, value in variables.items()
    )
    project = compose(image, "    env_file: kafka.env\n")
    yield f"{image}, env file", {"compose.yml": project, "kafka.env": "".join(lines)}


def compose(image: str, environment: str) -> str:
    """Return a Compose file with one broker, whose variables are the YAML text `environment`."""
    return f"# brokers\nservices:\n  kafka:\n    image: {image}\n{environment}    hostname: kafka\n"


def _map(variables: Mapping[str, str]) -> str:
    lines = [
        f"      {key}: {json.dumps(_escaped(value))}  # kept\n" for key, value in variables.items()
    ]
    return "    environment:\n" + "".join(lines)


def _list(variables: Mapping[str, str]) -> str:
    lines = [f"      - {key}={_escaped(value)}\n" for key, value in variables.items()]
    return "    environment:\n" + "".join(lines)


def _escaped(value: str) -> str:
    """Escape dollar signs, so that Compose does not interpolate the value."""
    return value.replace("$", "$$")
