"""Malicious and malformed files, each with the error that its parser must report.

As a program, it takes the name of a malicious file, parses that file, and prints the peak memory
in megabytes and the error message.
"""

import sys
from collections.abc import Callable
from typing import NamedTuple

from resource_usage import limited_steps, peak_megabytes

from kafkalint.core.errors import KafkalintError
from kafkalint.syntax import dockerfile, dotenv, hcl, json, placeholders, properties, yaml
from kafkalint.syntax.text import Text, decode

type Reader = Callable[[Text], object]

MAX_STEPS = 5_000_000


class Broken(NamedTuple):
    """A malicious or malformed file, and the pattern of its expected error ("" for none)."""

    name: str
    make: Callable[[], bytes]
    error_pattern: str
    reader: Reader = yaml.read


def text(make: Callable[[], str]) -> Callable[[], bytes]:
    return lambda: make().encode()


def aliases_of_aliases() -> str:
    lines = ["l0: &l0 [x, x, x, x, x, x, x, x, x]"]
    lines += [f"l{n}: &l{n} [{', '.join([f'*l{n - 1}'] * 9)}]" for n in range(1, 9)]
    return "\n".join(lines)


def bombs(levels: int) -> str:
    """Return 1,000 YAML documents with nested aliases, each within the size limit by itself."""
    lines = aliases_of_aliases().splitlines()[: levels + 1]
    return "\n---\n".join(["\n".join(lines)] * 1000)


def merges_of_merges() -> str:
    lines = ["l0: &l0 {x: 1}"]
    for n in range(1, 9):
        lines += [f"l{n}: &l{n}", f"  <<: [{', '.join([f'*l{n - 1}'] * 9)}]", f"  k{n}: 1"]
    return "\n".join(lines)


def chain_of_merges() -> str:
    return "\n".join(
        ["l0: &l0 {x: 1}", *(f"l{n}: &l{n} {{<<: *l{n - 1}}}" for n in range(1, 100_000))]
    )


def many_merges(number: int) -> str:
    return "b: &b {c: 1}\na:\n" + "  <<: *b\n" * number


def variables_of_variables() -> str:
    lines = ["FROM apache/kafka", "ENV A0=xxxxxxxxxx"]
    return "\n".join([*lines, *(f"ENV A{n}={f'$A{n - 1}' * 10}" for n in range(1, 12))])


def template_of(reader: Reader) -> Reader:
    return lambda found: reader(placeholders.mask_tags(found))


DEEP = "nested more than 200 levels deep"
MANY = "more than 100,000 entries in one list, map or file"
REFINED = "100,000 blocks, anchors, tags or placeholders"
LARGE = "files like this one are read up to"

DEEP_HCL = "nested too deeply|takes too long to parse"  # depends on the machine's load


HOSTILE = (
    # Small files that expand beyond any memory.
    Broken("alias-bomb.yml", text(aliases_of_aliases), "aliases that expand to over"),
    Broken("merge-bomb.yml", text(merges_of_merges), "aliases that expand to over"),
    Broken("merge-chain.yml", text(chain_of_merges), "merges that add over 200,000 keys"),
    Broken("alias-bombs.yml", text(lambda: bombs(5)), "aliases that expand to over"),
    Broken("self.yml", text(lambda: "a: &a [*a]"), r"\*a is inside &a"),
    Broken("Dockerfile.bomb", text(variables_of_variables), "expand to over", dockerfile.read),
    # Depth.
    Broken("deep-flow.yml", text(lambda: "[" * 100_000), DEEP),
    Broken("deep-flow-mapping.yml", text(lambda: "{a: " * 100_000), DEEP),
    Broken("deep-flow-lines.yml", text(lambda: "[\n" * 1_000_000), DEEP),
    Broken("deep-block.yml", text(lambda: "- " * 100_000), DEEP),
    Broken("deep-keys.yml", text(lambda: "? " * 100_000), DEEP),
    Broken(
        "deep-block-mapping.yml",
        text(lambda: "".join(" " * n + "a:\n" for n in range(4000))),
        DEEP,
    ),
    Broken("deep.json", text(lambda: "[" * 100_000), DEEP, json.read),
    Broken("deep-objects.json", text(lambda: '{"a":' * 100_000), DEEP, json.read),
    # Length.
    Broken("line-of-50-mb.yml", text(lambda: "a: " + "x" * 50_000_000), LARGE),
    Broken("line-of-50-mb.json", text(lambda: '"' + "x" * 50_000_000), LARGE, json.read),
    Broken(
        "line-of-50-mb.properties", text(lambda: "a=" + "x" * 50_000_000), LARGE, properties.read
    ),
    Broken("line-of-9-mb.yml", text(lambda: "a: " + "x" * 9_000_000), ""),
    Broken("quotes-of-9-mb.yml", text(lambda: 'a: "' + "x " * 4_500_000 + '"'), ""),
    Broken("block-of-9-mb.yml", text(lambda: "a: |\n" + "  xxxxxx\n" * 1_000_000), ""),
    Broken("blank-block.yml", text(lambda: "a: |\n" + "\n" * 1_900_000 + "b: c"), ""),
    Broken("comment-of-9-mb.yml", text(lambda: "#" * 9_000_000), ""),
    Broken("many-values.yml", text(lambda: "- a\n" * 1_900_000), MANY),
    Broken("many-values-on-one-line.yml", text(lambda: "[" + "a," * 4_900_000 + "]"), MANY),
    Broken("many-keys.yml", text(lambda: "".join(f"k{n}: v\n" for n in range(800_000))), MANY),
    Broken("many-blocks.yml", text(lambda: "- |\n x\n" * 900_000), REFINED),
    Broken("many-anchors.yml", text(lambda: "- &a x\n" * 1_200_000), REFINED),
    Broken("many-merges.yml", text(lambda: many_merges(900_000)), "100,000 aliases"),
    Broken("many-documents.yml", text(lambda: "---\n" * 2_000_000), MANY),
    Broken("many-values.json", text(lambda: "[" + "1," * 4_900_000), MANY, json.read),
    Broken("many-lines.json", text(lambda: "\n" * 9_900_000), "2,000,000 lines", json.read),
    Broken("many.properties", text(lambda: "a\n" * 450_000), "50,000 entries", properties.read),
    Broken(
        "continued.properties",
        text(lambda: "a=\\\n" + "xxxxxxxxxxxxxxxxxxxx\\\n" * 40_000),
        "continues over too many lines",
        properties.read,
    ),
    Broken(
        "continued-less.properties",
        text(lambda: "a=\\\n" + ("x" * 190 + "\\\n") * 440),
        "",
        properties.read,
    ),
    Broken("backslashes.properties", text(lambda: "\\" * 990_000), "", properties.read),
    Broken("many.env", text(lambda: "A=b\n" * 240_000), "50,000 entries", dotenv.read),
    Broken("comments.env", text(lambda: "#\n" * 490_000), "", dotenv.read),
    Broken(
        "Dockerfile.words",
        text(lambda: "FROM a\nENV " + "A=b " * 240_000),
        "50,000 entries",
        dockerfile.read,
    ),
    Broken("Dockerfile.stages", text(lambda: "FROM a\n" * 140_000), "200 stages", dockerfile.read),
    Broken(
        "many-tags.yml.j2",
        text(lambda: "{{ x }}: {% y %}\n" * 45_000),
        "",
        template_of(yaml.read),
    ),
    Broken(
        "template-of-9-mb.yml.j2", text(lambda: "{{" * 4_500_000), LARGE, template_of(yaml.read)
    ),
    # HCL, for which the parser's error recovery is slow.
    Broken("line-of-50-mb.tf", text(lambda: 'a = "' + "x" * 50_000_000), LARGE, hcl.read),
    Broken("deep-lists.tf", text(lambda: "a = " + "[" * 400_000), DEEP_HCL, hcl.read),
    Broken("deep-blocks.tf", text(lambda: "a {\n" * 60_000 + "}\n" * 60_000), DEEP_HCL, hcl.read),
    Broken("deep-text.tf", text(lambda: "a = " + '"${' * 150_000), DEEP_HCL, hcl.read),
    Broken("minus.tf", text(lambda: "a = " + "-" * 490_000), DEEP_HCL, hcl.read),
    Broken("operators.tf", text(lambda: "a = 1" + "+1" * 240_000), DEEP_HCL, hcl.read),
    Broken("conditions.tf", text(lambda: "a = " + "b?c:" * 120_000 + "d"), DEEP_HCL, hcl.read),
    Broken("attributes.tf", text(lambda: "a=1\n" * 124_000), f"{MANY}|too long", hcl.read),
    Broken("numbers.tf", text(lambda: "a = [" + "1," * 2_900_000), "words and symbols", hcl.read),
    Broken("dots.tf", text(lambda: "a = b" + ".c" * 240_000), DEEP_HCL, hcl.read),
    # A fast machine parses all of it, and a slow one times out.
    Broken(
        "quotes.tf",
        text(lambda: '"' * 490_000),
        "takes too long|too many levels|nested|not valid HCL",
        hcl.read,
    ),
)
SMALL = (
    Broken("bracket.tf", lambda: b"a = 1\nb = [1, 2\nc = 3\n", "broken:3:", hcl.read),
    Broken("heredoc.tf", lambda: b"a = <<EOT\nb\n", "broken:1:5: unterminated heredoc", hcl.read),
    Broken("nothing.tf", lambda: b'a = "${}"\n', "broken:1:6: an empty interpolation", hcl.read),
    Broken("empty.tf", lambda: b"", "", hcl.read),
    Broken(
        "conflict.tf",
        lambda: b"a = 1\n<<<<<<< HEAD\nb = 2\n",
        "broken:2:1: unresolved merge conflict",
        hcl.read,
    ),
    # Binary content and wrong encodings.
    Broken(
        "archive.yml",
        lambda: b"\x1f\x8b\x08\x00\x00\x00\x00\x00\x00\xff",
        "has a NUL byte",
    ),
    Broken("nul.yml", lambda: b"image: apache/kafka\x00\n", "has a NUL byte"),
    Broken("nul.properties", lambda: b"broker.id=1\x00\n", "has a NUL byte", properties.read),
    Broken("utf-16-without-mark.yml", lambda: "a: 1".encode("utf-16-le"), "has a NUL byte"),
    Broken("half-utf-16.yml", lambda: b"\xff\xfea", "not valid UTF-16"),
    Broken("control.yml", lambda: b"a: \x07\n", r"broken:1:4: .* U\+0007 is not allowed"),
    Broken("utf-8-with-mark.yml", lambda: "\ufeffa: ü\n".encode(), ""),
    Broken("utf-16.yml", lambda: "\ufeffa: ü\n".encode("utf-16-be"), ""),
    Broken("latin-1.yml", lambda: "# Größe\na: 1\n".encode("latin-1"), ""),
    Broken("cp932.properties", lambda: "# 設定\na=1\n".encode("cp932"), "", properties.read),
    Broken("windows.yml", lambda: b"a: 1\r\nb:\r\n  - c\r\n", ""),
    Broken("old-mac.properties", lambda: b"a=1\rb=2\r", "", properties.read),
    Broken("empty.yml", lambda: b"", ""),
    Broken("empty.properties", lambda: b"", "", properties.read),
    Broken("empty.json", lambda: b"", "missing value", json.read),
    Broken("Dockerfile.empty", lambda: b"", "no FROM in this Dockerfile", dockerfile.read),
    # Small syntax errors.
    Broken("duplicate-anchors.yml", lambda: b"a: &x 1\nb: &x 2\nc: *x\n", ""),
    Broken(
        "tabs.yml",
        lambda: b"services:\n\tkafka:\n",
        "broken:2:1: .* this line is indented with a tab",
    ),
    Broken("quote.yml", lambda: b"a: 1\nb: 'x\nc: 2\n", "broken:2:4: .* missing closing quote"),
    Broken("bracket.yml", lambda: b"a: [1, 2\nb: 3\n", "broken:1:4: .* unclosed bracket"),
    Broken(
        "conflict.yml",
        lambda: b"a: 1\n<<<<<<< HEAD\nb: 2\n",
        "broken:2:1: unresolved merge conflict",
    ),
    Broken("no-anchor.yml", lambda: b"a: *b\n", r"broken:1:4: \*b refers to &b"),
    Broken("surrogate.yml", lambda: rb'a: "\ud83d\ude00"', "found invalid Unicode character"),
    Broken("surrogate.json", lambda: rb'"\ud83d\ude00"', "", json.read),
    Broken("comma.json", lambda: b"[1,]", "broken:1:4: .* missing value", json.read),
    Broken("quote.json", lambda: b'["a', "broken:1:2: .* unterminated string", json.read),
    Broken(
        "escape.properties",
        lambda: b"a=C:\\users\n",
        "broken:1:5: .*Unicode escape",
        properties.read,
    ),
    Broken("quote.env", lambda: b"A=1\nB='x\n", "broken:2:3: .* missing closing", dotenv.read),
    Broken("script.env", lambda: b"if [ -z $A ]; then\n", "broken:1:9: .* hold '\\$'", dotenv.read),
)


def error_message(broken: Broken, data: bytes) -> str:
    """Parse the data with the file's reader, and return the error message or ""."""
    try:
        broken.reader(decode("broken", data))
    except KafkalintError as error:
        return str(error)
    return ""


if __name__ == "__main__":
    (chosen,) = (broken for broken in HOSTILE if broken.name == sys.argv[1])
    data = chosen.make()
    with limited_steps(MAX_STEPS):
        message = error_message(chosen, data)
    print(f"{peak_megabytes()} {message}")
