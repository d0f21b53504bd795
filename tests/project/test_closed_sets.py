"""kafkalint's `Literal` types match its data files; closed_set_checker.py finds misspellings."""

import json
import subprocess
import sys
from pathlib import Path
from typing import get_args

import pytest

from kafkalint.core.environments import ENVIRONMENTS, SHORT_NAMES
from kafkalint.core.package_data import json_table, read_data
from kafkalint.core.requirement_ids import REQUIREMENT_IDS
from kafkalint.engine import requirements
from kafkalint.engine.rules.problem_type import IMPACTS
from kafkalint.knowledge import platforms
from kafkalint.knowledge.roles import ImageRole

ROOT = Path(__file__).parents[2]

HEADER = """\
from kafkalint.engine.findings import Finding
from kafkalint.model import Directory, Node, Topic
from kafkalint.model.facts.nodes import roles
from kafkalint.model.facts.storage.data_directories import storage_kind

KINDS = ("declared", "internl")

def misuse(node: Node, topic: Topic, directory: Directory, finding: Finding) -> None:
"""
MISUSES = [
    'Topic("orders", node.anchor, kind="declard")',
    'topic.kind == "internl"',
    'topic.kind in ("declared", "internl")',
    "topic.kind in KINDS",
    '"brokr" in roles(node).or_else(())',
    'storage_kind(directory).or_else(None) not in {"volume", "dsk"}',
    'node.cluster.platform != "strimsi"',
    '"min_isr" in finding.requirements',
    'finding.effect == "restart"',
]


def test_platform_names_are_those_of_the_data_files():
    assert sorted(get_args(platforms.PlatformName)) == platforms.names()


def test_requirement_ids_are_those_of_the_data_file():
    assert tuple(requirements.wording()["requirements"]) == REQUIREMENT_IDS


def test_images_have_known_roles():
    assert set(json_table("images", "index.json")["companions"]) <= set(get_args(ImageRole))


@pytest.mark.parametrize(
    ("schema", "members"),
    [
        ("rule", IMPACTS),
        ("rule", (*ENVIRONMENTS, "auto")),
        ("config", (*ENVIRONMENTS, *SHORT_NAMES)),
    ],
)
def test_schemas_offer_the_members(schema, members):
    document = json.loads(read_data("schemas", f"{schema}.schema.json"))
    assert f'"enum": {json.dumps(members)}' in json.dumps(document)


@pytest.fixture(scope="module")
def messages(tmp_path_factory):
    planted = tmp_path_factory.mktemp("types") / "planted.py"
    planted.write_text(HEADER + "".join(f"    print({misuse})\n" for misuse in MISUSES))
    command = [
        sys.executable,
        "-P",
        "tests/support/closed_set_checker.py",
        "kafkalint",
        str(planted),
    ]
    result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True)
    return result.stdout.splitlines()


@pytest.mark.conformance
def test_only_the_planted_misuses_are_reported(messages):
    assert [message for message in messages if "planted.py:" not in message] == []
    for line, misuse in enumerate(MISUSES, start=HEADER.count("\n") + 1):
        assert any(f"planted.py:{line}:" in message for message in messages), misuse
