"""The picture, commands, tables and links in the READMEs match the real behaviour."""

import io
import re
import runpy
import shlex
import shutil
from pathlib import Path

import pytest
from directories import write
from invocation import Cli
from rich.console import Console
from rich.text import Text
from transcripts import assert_current

from kafkalint.engine import requirements

READMES = ("README.md", "README.ko.md")
MAX_WORDS = 900
"""Counted as `wc -w` does, with code and table borders."""
MAX_FIRST_REPORT_LINES = 50
PICTURED = "kafkalint check infra"
PICTURED_COLUMNS = 80
PICTURED_PROBLEMS = {
    "min.insync.replicas=2": "min.insync.replicas=1\n    allow.everyone.if.no.acl.found=false",
    "client_authentication {": "client_authentication {\n    unauthenticated = true",
}
"""The replacements that give the MSK example the findings in the README's picture."""
CONFLUENT_CLUSTER = 'resource "confluent_kafka_cluster" "orders" {\n  standard {}\n}\n'
SVG = """\
<svg viewBox="0 0 {width} {height}" width="700" xmlns="http://www.w3.org/2000/svg">
<style>
.{unique_id}-matrix {{ font: {char_height}px Menlo, Consolas, "DejaVu Sans Mono", monospace; }}
.{unique_id}-title {{ font: bold 18px sans-serif; }}
{styles}
</style>
<defs>{lines}</defs>
{chrome}
<g transform="translate({terminal_x}, {terminal_y})" class="{unique_id}-matrix">{matrix}</g>
</svg>
"""


@pytest.mark.parametrize(("language", "name"), [("en", "report.svg"), ("ko", "report.ko.svg")])
def test_picture_shows_the_real_report(
    language: str,
    name: str,
    checkout: Path,
    update: bool,
    cli: Cli,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    shutil.copytree(checkout / "examples/msk", "infra")
    cluster = Path("infra/main.tf")
    for old, new in PICTURED_PROBLEMS.items():
        cluster.write_text(cluster.read_text().replace(old, new))
    monkeypatch.setenv("COLUMNS", str(PICTURED_COLUMNS))
    monkeypatch.setenv("KAFKALINT_LANG", language)

    result = cli(*PICTURED.split()[1:], "--color", "always")

    console = Console(record=True, width=PICTURED_COLUMNS, file=io.StringIO(), _environ={})
    console.print(Text.from_ansi(result.stdout.rstrip()))
    svg = console.export_svg(title=PICTURED, code_format=SVG, unique_id="report")
    # rich counts a Korean syllable as one column here, which would make them overlap.
    svg = re.sub(r' textLength="[\d.]+"(?=[^<]*[가-힣])', "", svg)

    picture = checkout / "docs" / name
    if update:
        picture.write_text(svg, encoding="utf-8")
    assert picture.read_text(encoding="utf-8") == svg


@pytest.mark.slow
@pytest.mark.parametrize("example", ["vms", "ec2", "msk", "strimzi"])
def test_example_is_ready_and_has_no_problems(example: str, checkout: Path, cli: Cli) -> None:
    path = str(checkout / "examples" / example)

    result = cli("check", path, "--require-ready", "--fail-on", "medium", "--format", "json")

    assert result.status == 0
    (cluster,) = result.json["clusters"]
    assert (cluster["environment"], cluster["verdict"]) == ("production", "ready")


@pytest.mark.parametrize("name", READMES)
def test_readme_is_short(name: str, checkout: Path) -> None:
    words = (checkout / name).read_text(encoding="utf-8").split()

    assert len(words) <= MAX_WORDS


@pytest.mark.slow
@pytest.mark.parametrize("name", READMES)
def test_first_command_shows_one_checklist_on_a_screen_and_succeeds(
    name: str, checkout: Path, cli: Cli, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(checkout)
    monkeypatch.setenv("COLUMNS", "80")
    content = (checkout / name).read_text(encoding="utf-8")
    arguments = content.partition(".venv/bin/kafkalint ")[2].partition("\n")[0]

    result = cli(*shlex.split(arguments))

    assert result.status == 0
    assert len(result.stdout.splitlines()) <= MAX_FIRST_REPORT_LINES
    checklist = re.findall(r"^[✓✗?] ([a-z-]+) ", result.stdout, re.M)
    assert [row for row in checklist if row != "other"] == list(requirements.load())


@pytest.mark.slow
@pytest.mark.parametrize("name", READMES)
def test_each_way_to_run_kafka_has_a_command_that_finds_its_cluster(
    name: str, checkout: Path, cli: Cli
) -> None:
    shutil.copytree(checkout / "examples/webshop", ".", dirs_exist_ok=True)
    shutil.copytree(checkout / "examples/vms", ".", dirs_exist_ok=True)
    shutil.copytree(checkout / "examples/msk", "terraform/msk")
    write(Path(), {"terraform/confluent/main.tf": CONFLUENT_CLUSTER})
    content = (checkout / name).read_text(encoding="utf-8")

    platforms = []
    for pattern in re.findall(r"\| `kafkalint check (\S+)` \|$", content, re.M):
        paths = [path.as_posix() for path in Path().glob(pattern)]
        (cluster,) = cli("check", *paths, "--format", "json").json["clusters"]
        platforms.append(cluster["platform"])

    assert platforms == ["compose", "vm", "msk", "confluent-cloud"]


@pytest.mark.parametrize("name", READMES)
def test_every_requirement_is_listed_with_its_sections(name: str, checkout: Path) -> None:
    content = (checkout / name).read_text(encoding="utf-8")
    listed = re.findall(r"^\| `([a-z-]+)` \|.*\| (§.*) \|$", content, re.M)
    assert listed == [
        (requirement.id, ", ".join(f"§{section}" for section in requirement.guide))
        for requirement in requirements.load().values()
    ]


@pytest.mark.parametrize("marker", ["try it", "test command"])
def test_commands_are_single_lines(checkout: Path, marker: str) -> None:
    content = (checkout / "README.md").read_text(encoding="utf-8")
    found = re.search(rf"<!-- {marker} -->\n```sh\n(.*?)```", content, re.S)
    assert found
    assert len(found[1].splitlines()) == 1


def test_list_of_rules_is_current(checkout: Path, update: bool) -> None:
    current = runpy.run_path(str(checkout / "maintenance/rules_readme.py"))["page"]()

    assert_current(checkout / "rules/README.md", current, update)
    linked = set(re.findall(r"\]\((\S+\.yaml)\)", current))
    files = (checkout / "rules").glob("*/*.yaml")
    assert linked == {f"{file.parent.name}/{file.name}" for file in files}
