"""kafkalint gives a broker the same environment variables as Docker Compose's own loader."""

import compose_loader
import pytest
from directories import Tree
from invocation import Audit, audit_files

from kafkalint.core.values import Value, absent

pytestmark = pytest.mark.conformance


NAME = "KAFKA_SSL_CLIENT_AUTH"
BASE, OVER = "compose.yml", "compose.override.yml"
EXTENDS = "extends: {file: lib/a.yml, service: kafka}"
REQUIRED, NONE = f"{NAME}=required\n", f"{NAME}=none\n"


def service(*options: str) -> str:
    lines = ("image: apache/kafka:4.1.0", *options)
    return "services:\n  kafka:\n" + "".join(f"    {line}\n" for line in lines)


def with_mapping(value: str, *options: str) -> str:
    return service(*options, "environment:", "  KAFKA_NODE_ID: 1", f"  {NAME}: {value}")


def with_list(*items: str) -> str:
    return service("environment:", *(f"  - {item}" for item in ("KAFKA_NODE_ID=1", *items)))


def without_setting(*options: str) -> str:
    return service(*options, "environment:", "  KAFKA_NODE_ID: 1")


def with_env_file(files: str = "conf/a.env") -> str:
    return without_setting(f"env_file: [{files}]")


SAFE, OPEN = with_mapping("required"), with_mapping("none")
KNOWN = {
    "extends in an override": {BASE: SAFE, OVER: service(EXTENDS), "lib/a.yml": OPEN},
    "extends in both": {
        BASE: without_setting(EXTENDS),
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
        BASE: without_setting(EXTENDS).replace("environment:", "environment: !override"),
        OVER: without_setting(),
        "lib/a.yml": SAFE,
    },
    "!reset": {BASE: SAFE, OVER: with_mapping("!reset null")},
    "!reset over nothing": {BASE: with_mapping("!reset required")},
    "!reset below an override": {BASE: with_mapping("!reset required"), OVER: without_setting()},
    "!reset in a list": {BASE: with_list(f"!reset {NAME}=required")},
    "!reset in a later list": {BASE: SAFE, OVER: with_list(f"!reset {NAME}")},
    "!reset of an env file": {BASE: with_env_file("!reset conf/a.env"), "conf/a.env": REQUIRED},
    "!reset of extends": {
        BASE: without_setting(EXTENDS.replace(": ", ": !reset ", 1)),
        "lib/a.yml": SAFE,
    },
    "!reset of an anchor": {
        BASE: f"x-a: &a !reset {{{NAME}: required}}\n{without_setting()}      <<: *a\n"
    },
    "!reset of a merge": {BASE: SAFE, OVER: f"{without_setting()}      <<: !reset {{}}\n"},
    "!reset of all": {BASE: SAFE, OVER: f'{without_setting()}      "*": !reset null\n'},
    "name from a variable": {BASE: with_list(f"{NAME}=required", f"${{X:-{NAME}}}=none")},
    "item from a variable": {BASE: with_list(f"{NAME}=required", "${X}"), ".env": f"X={NONE}"},
    "blank before a name": {BASE: with_list(f"\xa0{NAME}=required")},
    "name alone in .env": {BASE: with_mapping("${X:-required}"), ".env": "X=none\nX\n"},
    "env file sees .env first": {
        BASE: with_env_file(),
        "conf/a.env": f"X=required\n{NAME}=$X\n",
        ".env": "X=none\n",
    },
    "env file sees the environment": {
        BASE: f"{with_env_file()}      X: none\n",
        "conf/a.env": f"X=required\n{NAME}=$X\n",
    },
    "env file sees earlier ones": {
        BASE: with_env_file("conf/a.env, conf/b.env"),
        "conf/a.env": "X=none\n",
        "conf/b.env": f"{NAME}=${{X:-required}}\n",
    },
    "env file twice": {
        BASE: with_env_file("conf/a.env, conf/b.env, conf/a.env"),
        "conf/a.env": REQUIRED,
        "conf/b.env": NONE,
    },
}
UNKNOWN = {
    "name alone in an env file": {
        BASE: with_env_file(),
        "conf/a.env": REQUIRED + NAME,
        ".env": NONE,
    },
    "null in an override": {BASE: SAFE, OVER: with_mapping("")},
    "null over an env file": {BASE: with_mapping("", "env_file: a.env"), "a.env": REQUIRED},
    "!reset over a list": {BASE: with_list(f"{NAME}=none"), OVER: with_mapping("!reset null")},
    "open name": {BASE: with_list(f"{NAME}=required", f"{NAME}${{X}}=none")},
}


def setting() -> Value[str]:
    clusters = audit_files().clusters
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


def test_quotes_do_not_join_lines_in_a_raw_env_file(tree: Tree) -> None:
    """Only the `docker compose` command supports `format: raw`, so the loader is not compared."""
    text = f'{REQUIRED}A="\n{NONE}B="\n'
    tree({BASE: with_env_file("{path: conf/a.env, format: raw}"), "conf/a.env": text})
    assert setting().data == "none"


def test_extends_in_a_later_document_is_not_silently_merged_otherwise(audit: Audit) -> None:
    files = {BASE: f"{SAFE}---\n{service(EXTENDS)}", "lib/a.yml": OPEN}
    assert "unreadable" in {each.kind for each in audit(files).notices}
