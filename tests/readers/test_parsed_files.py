"""Files that cannot involve Kafka are not parsed, and indirect references are still followed."""

import runpy
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from directories import Tree

from kafkalint.audit import Options, read_clusters
from kafkalint.readers.helm import local_charts
from kafkalint.syntax import dockerfile, dotenv, hcl, json, properties, yaml

TREE = runpy.run_path(str(Path(__file__).parents[2] / "bench/tree.py"))
SERVICES = "services: {a: {image: 'apache/kafka:4.1.0'}}"
STATEFUL_SET = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: queue}
spec: {template: {spec: {containers: [{name: queue, image: "apache/\\x6bafka:4.1.0"}]}}}
"""


@pytest.fixture(autouse=True)
def _in_repository(tree: Tree) -> None:
    Path(".git").mkdir()


@pytest.fixture
def parsed(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Return a list that records each parser input: its path, or its text if it has no path."""
    inputs: list[str] = []

    def recording(parse: Callable[..., Any]) -> Callable[..., Any]:
        def record(text: Any, *arguments: Any) -> Any:
            inputs.append(getattr(text, "path", text))
            return parse(text, *arguments)

        return record

    for parser in (dockerfile, dotenv, hcl, json, properties, yaml):
        monkeypatch.setattr(parser, "read", recording(parser.read))
    monkeypatch.setattr(local_charts, "parse", recording(local_charts.parse))
    return inputs


def test_repository_without_kafka_is_not_parsed(parsed: list[str]) -> None:
    TREE["write_without_kafka"](Path.cwd(), 200)

    assert read_clusters(["."], Options())[:2] == ((), ())
    assert parsed == []


def test_one_broker_adds_only_its_file_and_alerts(tree: Tree, parsed: list[str]) -> None:
    TREE["write_without_kafka"](Path.cwd(), 100)
    tree({"compose.yml": SERVICES})

    assert len(read_clusters(["."], Options())[0]) == 1
    assert parsed == ["compose.yml", "services/s0/k8s/alerts.yaml"]


@pytest.mark.parametrize(
    ("base", "reference"),
    [
        ("base", "../base"),
        ("base", "./../base/"),
        ("base", '"../b\\x61se"'),
        ("base", "../base/queue.txt"),
        ("shared base", "../shared base"),
        ("기본", "../기본"),
        (".", ".."),
    ],
)
def test_overlay_reaches_kafka_in_its_base(tree: Tree, base: str, reference: str) -> None:
    files = {
        f"{base}/kustomization.yaml": "resources: [queue.txt]",
        f"{base}/queue.txt": STATEFUL_SET,
        "prod/kustomization.yaml": f"resources: [{reference}]",
    }
    tree(files)

    assert len(read_clusters(["prod"], Options())[0]) == 1


@pytest.mark.parametrize(
    "content",
    [
        f"{{\nname: x,\n {SERVICES}}}",
        f"name: x\n---\n  {SERVICES}",
        f"name: x\n--- {{{SERVICES}}}",
        f"name: &key services\n{SERVICES.replace('services', '*key ')}",
        f"{{{{- /*\nlicense: MIT\n*/}}}}\nname: x\n{SERVICES}",
        "{#\nauthor: platform team\n#}\nkafka:\n  image: wurstmeister/kafka\n",
        'kafka:\n  image: wurstmeister/kafka\n  labels: ["first\nnote: second"]\n',
    ],
)
def test_top_level_scalar_hides_no_compose_service(tree: Tree, content: str) -> None:
    tree({"compose.yml": content})

    clusters, notices, *_ = read_clusters(["."], Options())
    is_template = content.startswith(("{{", "{#"))
    assert len(notices if is_template else clusters) == 1


def test_file_that_terragrunt_units_include_is_parsed_once(
    tree: Tree, monkeypatch: pytest.MonkeyPatch
) -> None:
    unit = 'include "root" {\n  path = find_in_parent_folders("root.hcl")\n}\n'
    files = {f"{name}/terragrunt.hcl": unit for name in ("a", "b", "c")}
    files["a/main.tf"] = 'resource "aws_msk_cluster" "this" {}\n'
    tree({**files, "root.hcl": "locals {}\n"})
    paths: list[str] = []
    parse = hcl.reader._parse
    monkeypatch.setattr(
        hcl.reader, "_parse", lambda text, data: paths.append(text.path) or parse(text, data)
    )
    monkeypatch.setattr(hcl.reader, "_recent", hcl.reader._RecentBodies())

    read_clusters(["."], Options())

    assert paths.count("root.hcl") == 1
