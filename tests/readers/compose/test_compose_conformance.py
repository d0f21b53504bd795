"""However files are combined, a broker has the variable that Compose's own loader gives it."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from pathlib import Path

import compose_loader
import pytest

from kafkalint.audit import Options, audit_paths
from kafkalint.core.values import Value, absent

pytestmark = pytest.mark.conformance

Tree = Callable[[Mapping[str, str]], Path]

NAME = "KAFKA_SSL_CLIENT_AUTH"
BASE, OVER = "compose.yml", "compose.override.yml"
EXTENDS = "extends: {file: lib/a.yml, service: kafka}"
REQUIRED, NONE = f"{NAME}=required\n", f"{NAME}=none\n"


def service(*options: str) -> str:
    lines = ("image: apache/kafka:4.1.0", *options)
    return "services:\n  kafka:\n" + "".join(f"    {line}\n" for line in lines)


def sets(value: str, *options: str) -> str:
    return service(*options, "environment:", "  KAFKA_NODE_ID: 1", f"  {NAME}: {value}")


def lists(*items: str) -> str:
    return service("environment:", *(f"  - {item}" for item in ("KAFKA_NODE_ID=1", *items)))


def others(*options: str) -> str:
    return service(*options, "environment:", "  KAFKA_NODE_ID: 1")


def reads(files: str = "conf/a.env") -> str:
    return others(f"env_file: [{files}]")


SAFE, OPEN = sets("required"), sets("none")
KNOWN = {
    "extends in an override": {BASE: SAFE, OVER: service(EXTENDS), "lib/a.yml": OPEN},
    "extends in both": {
        BASE: others(EXTENDS),
        OVER: service(EXTENDS.replace("a.yml", "b.yml")),
        "lib/a.yml": OPEN,
        "lib/b.yml": service(),
    },
    "override of what is extended": {
        BASE: OPEN.replace("  kafka:", "  model:") + "  kafka: {extends: model}\n",
        OVER: SAFE.replace("  kafka:", "  model:"),
    },
    "include in an override": {BASE: SAFE, OVER: "include: [lib/a.yml]\n", "lib/a.yml": OPEN},
    "two includes": {
        BASE: "include: [lib/a.yml, lib/b.yml]\n",
        "lib/a.yml": OPEN,
        "lib/b.yml": SAFE,
    },
    "!override of what is extended": {
        BASE: others(EXTENDS).replace("environment:", "environment: !override"),
        OVER: others(),
        "lib/a.yml": SAFE,
    },
    "!reset": {BASE: SAFE, OVER: sets("!reset null")},
    "!reset over nothing": {BASE: sets("!reset required")},
    "!reset below an override": {BASE: sets("!reset required"), OVER: others()},
    "!reset in a list": {BASE: lists(f"!reset {NAME}=required")},
    "!reset in a later list": {BASE: SAFE, OVER: lists(f"!reset {NAME}")},
    "!reset of an env file": {BASE: reads("!reset conf/a.env"), "conf/a.env": REQUIRED},
    "!reset of extends": {BASE: others(EXTENDS.replace(": ", ": !reset ", 1)), "lib/a.yml": SAFE},
    "!reset of an anchor": {BASE: f"x-a: &a !reset {{{NAME}: required}}\n{others()}      <<: *a\n"},
    "!reset of a merge": {BASE: SAFE, OVER: f"{others()}      <<: !reset {{}}\n"},
    "!reset of all": {BASE: SAFE, OVER: f'{others()}      "*": !reset null\n'},
    "name from a variable": {BASE: lists(f"{NAME}=required", f"${{X:-{NAME}}}=none")},
    "item from a variable": {BASE: lists(f"{NAME}=required", "${X}"), ".env": f"X={NONE}"},
    "blank before a name": {BASE: lists(f"\xa0{NAME}=required")},
    "name alone in .env": {BASE: sets("${X:-required}"), ".env": "X=none\nX\n"},
    "env file sees .env first": {
        BASE: reads(),
        "conf/a.env": f"X=required\n{NAME}=$X\n",
        ".env": "X=none\n",
    },
    "env file sees the environment": {
        BASE: f"{reads()}      X: none\n",
        "conf/a.env": f"X=required\n{NAME}=$X\n",
    },
    "env file sees earlier ones": {
        BASE: reads("conf/a.env, conf/b.env"),
        "conf/a.env": "X=none\n",
        "conf/b.env": f"{NAME}=${{X:-required}}\n",
    },
    "env file twice": {
        BASE: reads("conf/a.env, conf/b.env, conf/a.env"),
        "conf/a.env": REQUIRED,
        "conf/b.env": NONE,
    },
}
UNKNOWN = {
    "name alone in an env file": {BASE: reads(), "conf/a.env": REQUIRED + NAME, ".env": NONE},
    "null in an override": {BASE: SAFE, OVER: sets("")},
    "null over an env file": {BASE: sets("", "env_file: a.env"), "a.env": REQUIRED},
    "!reset over a list": {BASE: lists(f"{NAME}=none"), OVER: sets("!reset null")},
    "open name": {BASE: lists(f"{NAME}=required", f"{NAME}${{X}}=none")},
}


def setting() -> Value[str]:
    clusters = audit_paths(["."], Options()).clusters
    (node,) = (each for cluster in clusters for each in cluster.nodes if each.name == "kafka")
    return node.settings.get("ssl.client.auth", absent())


@pytest.mark.parametrize("files", KNOWN.values(), ids=list(KNOWN))
def test_environment_matches_compose(tree: Tree, files: dict[str, str]) -> None:
    directory = tree(files)
    project = [directory / name for name in (BASE, OVER) if name in files]
    expected = compose_loader.environment(project, "kafka").get(NAME)
    assert setting().is_absent if expected is None else setting().data == expected


@pytest.mark.parametrize("files", UNKNOWN.values(), ids=list(UNKNOWN))
def test_shell_or_version_dependent_value_is_unknown(tree: Tree, files: dict[str, str]) -> None:
    tree(files)
    assert not setting().is_known
    assert not setting().is_absent


def test_quotes_hold_no_lines_together_in_a_raw_env_file(tree: Tree) -> None:
    """Only the command `docker compose` has this format, and its loader alone does not."""
    text = f'{REQUIRED}A="\n{NONE}B="\n'
    tree({BASE: reads("{path: conf/a.env, format: raw}"), "conf/a.env": text})
    assert setting().data == "none"


def test_extends_in_a_later_document_is_not_silently_merged_otherwise(tree: Tree) -> None:
    tree({BASE: f"{SAFE}---\n{service(EXTENDS)}", "lib/a.yml": OPEN})
    assert "unreadable" in {each.kind for each in audit_paths(["."], Options()).notices}
