"""A character that only looks like a space or a quote is named, and is not trimmed."""

import pytest
from directories import Tree
from invocation import Cli
from ready_clusters import example

from kafkalint.core.errors import SyntaxProblem
from kafkalint.syntax import hcl, yaml
from kafkalint.syntax.text import Text


def test_no_break_space_in_yaml_is_named() -> None:
    with pytest.raises(SyntaxProblem, match=r"U\+00A0 \(no-break space\)"):
        yaml.read(Text("a.yml", "a:\n  image:\xa0kafka\n  ports:\n"))


def test_typographic_quote_in_hcl_is_named() -> None:
    with pytest.raises(SyntaxProblem, match=r"U\+201C \(left double quotation mark\)"):
        hcl.read(Text("a.tf", "name = \u201corders\u201d\n"))


def test_character_in_a_comment_is_not_blamed() -> None:
    with pytest.raises(SyntaxProblem) as raised:
        yaml.read(Text("a.yml", "# \u201cquoted\u201d\na: [\n"))

    assert "U+" not in str(raised.value)


@pytest.mark.parametrize(
    ("setting", "is_rejected"),
    [
        ("num.io.threads=8\xa0", True),
        ("auto.create.topics.enable=false\xa0", True),
        ("controller.listener.names=CONTROLLER\xa0", True),
        ("num.io.threads=8 \t", False),
        ("broker.rack=zone-a\xa0", False),
    ],
)
def test_values_are_trimmed_as_in_java(
    tree: Tree, cli: Cli, setting: str, is_rejected: bool
) -> None:
    server = example("vms")["kafka-1/server.properties"]
    tree({"server.properties": f"{server}{setting}\n"})

    findings = cli("check", "--select", "invalid-value", "--format", "json").json["findings"]

    assert ["U+00A0" in finding["message"] for finding in findings] == [True] * is_rejected
