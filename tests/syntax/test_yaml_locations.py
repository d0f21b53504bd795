"""The source locations of YAML nodes. Lines and columns start at 1 and count code points."""

import pytest
from spans import text_at

from kafkalint.core.errors import LimitExceeded
from kafkalint.core.values import Span
from kafkalint.syntax import properties, yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar, Sequence

COMPOSE = """\
# Brüder 🐳
x-env: &env          # shared
  KAFKA_NODE_ID: 1

services:
  kafka:
    image: "apache/kafka:4.1.0"
    "grüße 🎉": ja   # a comment
    environment: *env
    command: >-
      bash -c
      "x"

    ports: [ 9092, '9093' ]
    volumes:
      - &v data:/var

      - !custom other:/x
"""


def entry(content: str, *keys: str) -> MappingEntry:
    (document,) = yaml.read(Text("compose.yml", content))
    node: Node | None = document.root
    for key in keys[:-1]:
        assert isinstance(node, Mapping)
        node = node.get(key)
    assert isinstance(node, Mapping)
    return node.entries[keys[-1]]


@pytest.mark.parametrize(
    ("keys", "key", "value"),
    [
        (("x-env", "KAFKA_NODE_ID"), "KAFKA_NODE_ID", "1"),
        (("services", "kafka", "image"), "image", '"apache/kafka:4.1.0"'),
        (("services", "kafka", "grüße 🎉"), '"grüße 🎉"', "ja"),
        (("services", "kafka", "command"), "command", '>-\n      bash -c\n      "x"'),
        (("services", "kafka", "ports"), "ports", "[ 9092, '9093' ]"),
    ],
)
def test_keys_and_values_are_where_they_are_written(
    keys: tuple[str, ...], key: str, value: str
) -> None:
    found = entry(COMPOSE, *keys)

    assert text_at(COMPOSE, found.key.span) == key
    assert text_at(COMPOSE, found.value.span) == value


def test_a_block_collection_ends_with_its_last_child() -> None:
    found = entry(COMPOSE, "services")

    assert found.value.span.line == 6
    assert text_at(COMPOSE, found.value.span).endswith("!custom other:/x")
    assert text_at(COMPOSE, entry(COMPOSE, "x-env").value.span) == (
        "&env          # shared\n  KAFKA_NODE_ID: 1"
    )


def test_a_scalar_is_placed_behind_its_anchor_and_its_tag() -> None:
    volumes = entry(COMPOSE, "services", "kafka", "volumes").value

    assert isinstance(volumes, Sequence)
    assert [text_at(COMPOSE, item.span) for item in volumes] == ["data:/var", "other:/x"]


def test_a_value_below_its_tag_is_placed_on_its_own_line() -> None:
    content = "a: &x !t # why\n  value\n"

    assert entry(content, "a").value.span == Span(2, 3, 2, 8)


def test_an_entry_reaches_from_the_key_to_the_end_of_its_value() -> None:
    assert text_at(COMPOSE, entry(COMPOSE, "services", "kafka", "image").origin) == (
        'image: "apache/kafka:4.1.0"'
    )


def test_an_entry_with_a_collection_is_its_key() -> None:
    assert text_at(COMPOSE, entry(COMPOSE, "services", "kafka").origin) == "kafka"


def test_alias_entry_records_key_and_alias_locations() -> None:
    found = entry(COMPOSE, "services", "kafka", "environment")

    assert [text_at(COMPOSE, place) for place in found.origins] == ["environment", "*env"]


def test_a_missing_value_is_an_empty_place_behind_the_key() -> None:
    assert entry("a:\nb: 1\n", "a").value.span == Span(1, 3, 1, 3)


def test_windows_line_ends_count_once() -> None:
    content = "a: 1\r\nb: |\r\n  x\r\n  y\r\nc: 'p\r\n  q'\r\nd: 2\r\n"

    assert text_at(content, entry(content, "b").value.span) == "|\r\n  x\r\n  y"
    assert entry(content, "d").value.span == Span(7, 4, 7, 5)


@pytest.mark.parametrize("character", ["\u2028", "\u2029", "\x85"])
def test_yaml_1_1_line_breaks_do_not_advance_lines(character: str) -> None:
    content = f"# a{character}# b\nc: 'd{character}e'\nf: 1\n"

    assert entry(content, "f").value.span == Span(3, 4, 3, 5)


@pytest.mark.parametrize("character", ["\u2028", "\u2029", "\x85"])
@pytest.mark.parametrize("content", ["a: 1\n# x{}b: 2\nc: 3\n", "a: [1, # x{} 2,\n 3]\n"])
def test_line_that_no_editor_shows_is_refused(content: str, character: str) -> None:
    with pytest.raises(LimitExceeded, match="invisible line break"):
        yaml.read(Text("a.yml", content.format(character)))


def test_byte_order_mark_does_not_shift_columns() -> None:
    assert entry("\ufeffa: 1\n", "a").key.span == Span(1, 1, 1, 2)


LITERAL = """\
data:
  server.properties: |

    # brokers
    broker.id=1
      log.dirs=/a,\\
        /b

  other: x
"""


def test_text_embedded_in_a_literal_block_keeps_its_locations() -> None:
    scalar = entry(LITERAL, "data", "server.properties").value
    assert isinstance(scalar, Scalar)

    entries = properties.read(scalar.embedded_text())

    assert [text_at(LITERAL, item.origin) for item in entries] == [
        "broker.id=1",
        "log.dirs=/a,\\\n        /b",
    ]
    assert scalar.content is not None
    assert (scalar.content.line, scalar.content.indent) == (3, 4)


@pytest.mark.parametrize("header", ["|", "|-", "|+", "|2", "|2-  # comment", "&a !t |"])
def test_every_header_of_a_literal_block_is_understood(header: str) -> None:
    content = f"data:\n  script: {header}\n    first=1\n    second=2\n"
    scalar = entry(content, "data", "script").value
    assert isinstance(scalar, Scalar)

    entries = properties.read(scalar.embedded_text())

    assert [text_at(content, item.origin) for item in entries] == ["first=1", "second=2"]


@pytest.mark.parametrize("written", ["'id=1'", '"id=1"', "id=1"])
def test_text_embedded_in_one_line_keeps_its_location(written: str) -> None:
    content = f"arguments: {written}\n"
    scalar = entry(content, "arguments").value
    assert isinstance(scalar, Scalar)

    (item,) = properties.read(scalar.embedded_text())

    assert text_at(content, item.value_origin) == "1"


@pytest.mark.parametrize("written", [r'"a=1\nid=1"', ">\n  a=1\n\n  id=1\n", "a=1\n\n  id=1"])
def test_folded_or_escaped_text_is_located_at_the_whole_scalar(written: str) -> None:
    content = f"arguments: {written}\n"
    scalar = entry(content, "arguments").value
    assert isinstance(scalar, Scalar)

    for item in properties.read(scalar.embedded_text()):
        assert text_at(content, item.origin) == written.rstrip()


def test_yaml_inside_yaml_is_placed_in_the_file() -> None:
    content = "data:\n  values.yml: |\n    a:\n      - x: |\n          k=v\n    b: [1,\n      2]\n"
    outer = entry(content, "data", "values.yml").value
    assert isinstance(outer, Scalar)

    (document,) = yaml.read(outer.embedded_text())

    assert isinstance(document.root, Mapping)
    items = document.root.sequence("a")
    assert items is not None
    (item,) = items
    assert isinstance(item, Mapping)
    inner = item.scalar("x")
    assert inner is not None
    assert text_at(content, inner.span) == "|\n          k=v"
    assert text_at(content, properties.read(inner.embedded_text())[0].origin) == "k=v"
    flow = document.root.get("b")
    assert flow is not None
    assert text_at(content, flow.span) == "[1,\n      2]"
