"""Decoding a file's bytes to text."""

import codecs

import pytest

from kafkalint.core.errors import LimitExceeded, UnreadableError
from kafkalint.core.visible import visible
from kafkalint.fixes.editing.source_text import Replacement, SourceText
from kafkalint.syntax import properties, yaml
from kafkalint.syntax.text import MAX_BYTES, Lines, Text, decode


@pytest.mark.parametrize(
    ("mark", "encoding"),
    [
        (b"", "utf-8"),
        (codecs.BOM_UTF8, "utf-8"),
        (codecs.BOM_UTF16_LE, "utf-16-le"),
        (codecs.BOM_UTF16_BE, "utf-16-be"),
        (codecs.BOM_UTF32_LE, "utf-32-le"),
        (codecs.BOM_UTF32_BE, "utf-32-be"),
    ],
)
def test_byte_order_mark_selects_encoding_and_is_stripped(mark: bytes, encoding: str) -> None:
    data = mark + "größe: 1 😀\n".encode(encoding)

    text = decode("a.yml", data)

    assert text.content == "größe: 1 😀\n"
    assert bool(text.mark) is bool(mark)


@pytest.mark.parametrize("mark", [b"", codecs.BOM_UTF8])
def test_edit_keeps_a_comment_in_a_legacy_encoding(mark: bytes) -> None:
    comment = "# 똠 복제본 수\n".encode("cp949")
    data = mark + comment + b"a: 1\n"
    source = SourceText("a.yml", data)
    end = len(source.content)

    edited = source.replaced([Replacement("a.yml", 0, end, source.content.replace(": 1", ": 3"))])

    assert yaml.mapping(decode("a.yml", data)).word("a") == "1"
    assert edited == mark + comment + b"a: 3\n"


@pytest.mark.parametrize("line", [b"num.partitions=3\n", b"num.partitions=30\n"])
def test_ascii_after_utf_16_is_unreadable(line: bytes) -> None:
    with pytest.raises(UnreadableError, match="save it as UTF-8"):
        decode("a", "a=1\r\n".encode("utf-16") + line)


def test_other_bytes_are_the_characters_that_java_reads() -> None:
    (entry,) = properties.read(decode("a", "# größe\na=größe\n".encode("latin-1")))

    assert entry.value == "größe"


def test_other_bytes_are_shown_as_no_letter() -> None:
    assert visible(decode("a", "größe".encode("latin-1")).content) == "gr\ufffd\ufffde"


def test_control_characters_in_utf_8_are_left_to_the_format() -> None:
    assert decode("a", b"\x1b[0m\x07").content == "\x1b[0m\x07"


@pytest.mark.parametrize(
    "data",
    [
        b"\x89PNG\r\n\x1a\n\x00\x00",
        b"a: 1\x00\n",
        "a: 1\n".encode("utf-16-le"),
        b"\x1f\x8b\x08\x00\xff\xfe",
    ],
)
def test_binary_content_is_unreadable(data: bytes) -> None:
    with pytest.raises(UnreadableError, match=r"a.bin:\d: not text: it has a NUL byte"):
        decode("a.bin", data)


def test_wrong_byte_order_mark_is_reported() -> None:
    with pytest.raises(UnreadableError, match="not valid UTF-16"):
        decode("a.yml", codecs.BOM_UTF16_LE + b"a")


def test_a_large_file_is_refused_before_it_is_decoded() -> None:
    with pytest.raises(LimitExceeded, match="50 MB; files like this one are read up to 50 MB"):
        decode("a.yml", b"\xff" * (MAX_BYTES + 1))


@pytest.mark.parametrize(
    ("index", "place"), [(0, (1, 1)), (1, (1, 2)), (2, (2, 1)), (5, (3, 1)), (7, (4, 2))]
)
def test_an_index_has_a_line_and_a_column(index: int, place: tuple[int, int]) -> None:
    assert Lines(Text("a", "a\nb\r\n\rc")).place(index) == place


def test_a_text_inside_a_block_is_placed_in_its_file() -> None:
    text = Text("a.yml", "one\ntwo", line=5, column=7, indent=6)

    assert tuple(text.span(1, 1, 2, 4)) == (5, 7, 6, 10)
    assert not text.is_whole


def test_embedded_text_without_positions_is_located_as_a_whole() -> None:
    whole = Text("a.yml", "x").span(3, 1, 4, 2)

    assert Text("a.yml", "one\ntwo", within=whole).span(2, 1, 2, 2) == whole
