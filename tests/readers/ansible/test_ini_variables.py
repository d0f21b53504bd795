"""Values in an INI inventory are Python literals, or else text."""

import pytest

from kafkalint.readers.ansible.inventory import Inventory
from kafkalint.syntax.text import Text

GROUP = "[kafka]\nk1\n[kafka:vars]\nx={}\n"
HOST = "[kafka]\nk1 x={}\n"
VALUES = [
    (GROUP, "2  # note", 2),
    (GROUP, "False # never", False),
    (GROUP, "false # never", "false # never"),
    (GROUP, "2 ; note", "2 ; note"),
    (GROUP, '"/srv/é" # disk', "/srv/é"),
    (GROUP, "'2'", "2"),
    (GROUP, "'a' b", "'a' b"),
    (GROUP, "-1 # for ever", -1),
    (GROUP, "3.10", 3.1),
    (GROUP, "3.9.1", "3.9.1"),
    (GROUP, "007", "007"),
    (GROUP, "1_000", 1000),
    (GROUP, r"'\d'", r"\d"),
    (GROUP, "{{ y }}", "{{ y }}"),
    (GROUP, "", ""),
    (HOST, "2 # x=3", 2),
    (HOST, "2#note", 2),
    (HOST, '"2 # note"', 2),
    (HOST, "\"'2'\"", "2"),
    (HOST, "'a #b'c", "a #bc"),
    (HOST, r"a\ b", "a b"),
    (HOST, '"a x=3"', "a x=3"),
    (HOST, " y=1", ""),
]


def variable(layout, source):
    inventory = Inventory(Text("hosts.ini", layout.format(source)))
    return (inventory.groups["kafka"].variables | inventory.hosts["k1"].variables)["x"]


@pytest.mark.parametrize(("layout", "source", "expected"), VALUES)
def test_value(layout, source, expected):
    node = variable(layout, source)
    assert (node.text, bool(node.style), node.tag) == (str(expected), isinstance(expected, str), "")


@pytest.mark.parametrize("source", ["1,2", "['a'] # note", "{'a': 1}", "None", "0x" + "f" * 5000])
def test_other_literals_are_unknown(source):
    assert variable(GROUP, source).tag


@pytest.mark.parametrize("source", ["(" * 5000, "-" * 9000 + "1", "1+" * 4000 + "1", "{{ 1 }}"])
def test_expression_that_python_rejects_is_text(source):
    assert variable(GROUP, source).text == source


def test_location_excludes_the_comment():
    span = variable(GROUP, " 12  # note").span
    assert (span.column, span.end_column) == (4, 6)
