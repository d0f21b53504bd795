"""`fix` resolves findings without causing others, and Compose's loader and Kafka accept its edits.

The inputs are the rules' examples of bad configurations. Each is fixed once by the rule that it
belongs to, and once by all rules together.
"""

import contextlib
from collections import defaultdict
from collections.abc import Iterator, Mapping
from contextlib import closing
from pathlib import Path
from typing import NamedTuple

import compose_loader
import pytest
from directories import Tree
from fixes.deployments import EVERYTHING, Deployment, deployments
from harness.jvm import Jvm
from harness.pytest_support import add_to_summary, require_kafka
from harness.releases import LAST_WITH_ZOOKEEPER, NEWEST, Release

from kafkalint import audit
from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.fixes import rounds
from kafkalint.model import Node

DEPLOYMENTS = [*deployments(catalogue.built_in())]
assert DEPLOYMENTS

COMPOSE_FILES = ("compose.yml", "compose.override.yml", "stack.yml")
ZOOKEEPER_CONNECT = "zookeeper.connect=zk.example.com:2181\n"
"""The setting that a ZooKeeper-mode broker needs to start, which many rule examples omit."""
MISSING_FILE_ERROR = "Could not read properties from file"
"""Kafka's error when a configuration refers to a file that does not exist on this machine."""


class Variant(NamedTuple):
    """A rule's bad example on disk: "before" fixes, "fixed" by that rule, or "all fixed"."""

    deployment: Deployment
    name: str
    directory: Path

    def __str__(self) -> str:
        return f"{self.deployment.name}, {self.name}"


type NodeFile = tuple[Variant, str]
"""A variant, and the server.properties of one of its nodes."""


type Contents = Mapping[str, bytes]
"""The content of each edited file, by path."""


@pytest.fixture(scope="module")
def edits_by_own_rule() -> dict[str, Contents]:
    """Return the edits that earlier tests have made, by the name of their deployment."""
    return {}


def fix(deployment: Deployment, *select: str) -> rounds.Outcome:
    return rounds.fix(lambda contents: deployment.audit(contents, *select), EVERYTHING)


@pytest.mark.parametrize("deployment", DEPLOYMENTS, ids=lambda deployment: deployment.name)
def test_fix_resolves_the_example_without_new_findings(
    tree: Tree, edits_by_own_rule: dict[str, Contents], deployment: Deployment
) -> None:
    rule, example, files, name = deployment
    tree(files)

    fixed = fix(deployment, rule.id)  # A pedantic rule runs only if selected.

    edits_by_own_rule[name] = fixed.contents
    rule_findings = fixed.first.active
    if not rule_findings:
        assert not deployment.is_as_written
        pytest.skip("the rule does not find it in this format")
    is_staged = all(finding.fix_template.is_staged(finding.subjects) for finding in rule_findings)
    is_as_written = files.keys() == example.files.keys()
    # An example that needs a manual fix may become fixable when converted to another format.
    if is_staged or (example.by_hand and (is_as_written or not fixed.contents)):
        assert fixed.contents == {}
        return
    assert fixed.contents
    before = deployment.check({})
    assert before.crashes == fixed.left.crashes == []
    assert [finding.message for finding in fixed.left.active] == []
    known = {f.name: f.severity for f in sorted(before.active, key=lambda f: f.severity)}
    after = deployment.check(fixed.contents).active
    new = [finding for finding in after if finding.severity > known.get(finding.name, 0)]
    assert [finding.message for finding in new if finding.severity > Severity.LOW] == []
    for path, content in fixed.contents.items():
        assert {*comments(content.decode())} <= {*comments(files[path])}
        assert (b"\r\n" in content) == ("\r\n" in files[path])


def comments(text: str) -> list[str]:
    """Return the text after the last "#" of each line that has one."""
    return [line.rpartition("#")[2] for line in text.splitlines() if "#" in line]


@pytest.fixture(scope="module")
def variants(directory: Path, edits_by_own_rule: dict[str, Contents]) -> list[Variant]:
    """Write each rule's bad examples to disk before and after fixes, and return the copies."""
    return [
        variant
        for number, deployment in enumerate(DEPLOYMENTS)
        for variant in _variants(
            deployment, directory / str(number), edits_by_own_rule.get(deployment.name)
        )
    ]


def _variants(
    deployment: Deployment, directory: Path, own_edits: Contents | None
) -> Iterator[Variant]:
    files = {path: text.encode() for path, text in deployment.files.items()}
    before = _write_files(Variant(deployment, "before", directory / "before"), files)
    yield before
    with contextlib.chdir(before.directory):
        if own_edits is None:
            own_edits = fix(deployment, deployment.rule.id).contents
        all_edits = fix(deployment).contents if deployment.is_as_written else {}
    for name, edits in (("fixed", own_edits), ("all fixed", all_edits)):
        if edits:
            yield _write_files(Variant(deployment, name, directory / name), {**files, **edits})


def _write_files(variant: Variant, files: Mapping[str, bytes]) -> Variant:
    for path, content in files.items():
        target = variant.directory / path
        target.parent.mkdir(parents=True, exist_ok=True)
        target.write_bytes(content)
    return variant


def test_compose_loads_examples_before_and_after_fixes(variants: list[Variant]) -> None:
    projects = {
        str(variant): files
        for variant in variants
        if (
            files := [path for name in COMPOSE_FILES if (path := variant.directory / name).exists()]
        )
    }

    assert len(projects) > 300
    errors = zip(projects, compose_loader.load_errors(projects.values()), strict=True)

    assert {name: error for name, error in errors if error} == {}
    add_to_summary(f"Compose's loader accepts {len(projects)} original and fixed examples")


@pytest.fixture(scope="module")
def nodes_by_release(variants: list[Variant]) -> dict[Release, list[NodeFile]]:
    """Return the fully known nodes of all variants, by the release that validates them."""
    nodes = defaultdict(list)
    for variant in variants:
        for node in _fully_known_nodes(variant):
            nodes[_release_for(node)].append((variant, _properties_text(node)))
    return nodes


@pytest.mark.parametrize("release", [NEWEST, LAST_WITH_ZOOKEEPER], ids=str)
def test_fixes_cause_no_new_kafka_startup_error(
    nodes_by_release: Mapping[Release, list[NodeFile]], release: Release, tmp_path: Path
) -> None:
    nodes = nodes_by_release[release]
    texts = list(dict.fromkeys(text for _, text in nodes))
    assert len(texts) > 30
    with closing(Jvm(require_kafka(release), tmp_path / "log")) as jvm:
        error_by_text = dict(zip(texts, jvm.config_errors(texts), strict=True))
    rejected = [(variant, error_by_text[text]) for variant, text in nodes if error_by_text[text]]
    original_errors = {
        (variant.deployment.name, error) for variant, error in rejected if variant.name == "before"
    }

    assert [
        f"{variant}: {error}"
        for variant, error in rejected
        if variant.name != "before"
        and (variant.deployment.name, error) not in original_errors
        and MISSING_FILE_ERROR not in error
    ] == []
    accepted = {
        text for variant, text in nodes if variant.name != "before" and not error_by_text[text]
    }
    add_to_summary(f"Kafka {release} accepts {len(accepted)} fixed configurations")


def _fully_known_nodes(variant: Variant) -> Iterator[Node]:
    """Yield the self-managed Kafka nodes whose settings are all known."""
    options = audit.Options(kafka_version=variant.deployment.example.kafka_version or None)
    with contextlib.chdir(variant.directory):
        clusters = audit.read_clusters([variant.deployment.example.check or "."], options).clusters
    for cluster in clusters:
        for node in cluster.nodes if not cluster.managed else ():
            is_known = not any(value.is_unknown for value in node.settings.values())
            if node.software == "kafka" and not node.incomplete_reason and is_known:
                yield node


def _release_for(node: Node) -> Release:
    """Return the release to validate a node with: 3.9 for ZooKeeper mode or Kafka 2 and 3."""
    version = node.version.or_else("4")
    is_old = "process.roles" not in node.settings or version.startswith(("2", "3"))
    return LAST_WITH_ZOOKEEPER if is_old else NEWEST


def _properties_text(node: Node) -> str:
    lines = [f"{key}={value.data}\n" for key, value in node.settings.items() if value.is_known]
    return "".join(lines if "process.roles" in node.settings else [ZOOKEEPER_CONNECT, *lines])
