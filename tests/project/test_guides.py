"""The tutorial and the guides show real output. The live guide is tested in tests/kafka."""

import re
import runpy
import shutil
from pathlib import Path

import pytest
import yaml
from directories import commit, git
from invocation import Cli
from transcripts import assert_current, output_of, replay

COMMENT = re.compile(r"(?<=<!-- comment -->\n).*(?=<!-- end of comment -->)", re.S)
COPY = re.compile(r"`cp -r (\S+) (\S+)`")
DIFF = re.compile(r"^```diff\n(.*?)^```", re.M | re.S)

pytestmark = pytest.mark.usefixtures("tree")


@pytest.mark.slow
def test_tutorial_reaches_ready(cli: Cli, checkout: Path, update: bool) -> None:
    page = checkout / "docs/tutorial.md"

    assert_current(page, replay(page), update)
    assert cli("check", "--require-ready").status == 0


@pytest.mark.slow
@pytest.mark.parametrize("name", ["README.md", "README.ko.md"])
def test_readme_reaches_ready(cli: Cli, name: str, checkout: Path) -> None:
    page = checkout / name
    ((example, copy),) = COPY.findall(page.read_text(encoding="utf-8"))
    shutil.copytree(checkout / example, copy)
    assert cli("check").status == 1

    replay(page)

    assert cli("check", "--require-ready").status == 0


@pytest.mark.slow
@pytest.mark.parametrize(
    "guide", ["compose", "server-properties", "terraform", "pulumi", "kubernetes"]
)
def test_guide_shows_the_real_report(guide: str, checkout: Path, update: bool) -> None:
    page = checkout / f"docs/guides/{guide}.md"

    current = replay(page)

    assert "NOT READY" in current
    assert_current(page, current, update)


def test_upgrade_guide_shows_the_real_steps(checkout: Path, update: bool) -> None:
    page = checkout / "docs/guides/kafka-4.md"

    current = replay(page)

    assert "Next: step 3 of 8" in current
    assert_current(page, current, update)


@pytest.mark.slow
def test_show_guide_shows_the_real_tables(
    checkout: Path, update: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("transcripts.COLUMNS", 100)
    page = checkout / "docs/guides/show.md"
    git("init")  # Outside a repository, a module must be among the paths.

    current = replay(page)

    assert "Topics have a single replica" in current
    assert_current(page, current, update)


@pytest.mark.slow
def test_adoption_guide_ends_with_a_passing_check(cli: Cli, checkout: Path, update: bool) -> None:
    page = checkout / "docs/guides/existing-repository.md"

    assert_current(page, replay(page), update)
    assert cli("check", "--cluster", "orders", "--show", "accepted").status == 0
    assert cli("check").status == 0


def test_policy_guide_ends_with_an_exception_in_the_register(checkout: Path, update: bool) -> None:
    page = checkout / "docs/guides/policy.md"

    current = replay(page)

    assert "| payments team |" in current
    assert_current(page, current, update)


def test_custom_rules_guide_shows_the_real_finding(checkout: Path, update: bool) -> None:
    page = checkout / "docs/writing-a-rule.md"

    assert_current(page, replay(page), update)


def test_action_guide_shows_the_real_comment(
    checkout: Path, update: bool, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("GITHUB_SHA", raising=False)  # with it, locations become links
    page = checkout / "docs/guides/github-action.md"
    text = replay(page)
    base = commit()
    (change,) = DIFF.findall(text)
    patch = tmp_path / "change.patch"
    patch.write_text(change)
    git("apply", str(patch))
    commit()
    workflow = yaml.safe_load(Path(".github/workflows/kafkalint.yml").read_text())
    inputs = workflow["jobs"]["kafkalint"]["steps"][-1]["with"]

    comment = output_of(
        f"check {inputs['path']} --format markdown --since {base} --suppressions-from {base}"
    )

    assert_current(page, COMMENT.sub(lambda _: f"\n{comment}\n", text), update)


def test_python_example_prints_verdicts_and_findings(checkout: Path, capsys) -> None:
    shutil.copytree(checkout / "examples/first-attempt", "infra")
    Path("infra/compose.yml").write_text("services: {kafka: {image: apache/kafka}")
    replay(checkout / "docs/reference/python.md")

    runpy.run_path("verdicts.py")

    lines = capsys.readouterr().out.splitlines()
    assert lines[:2] == ["orders production not-ready", "  quorum met"]
    assert any(re.fullmatch(r"infra/main.tf:\d+ high allow-everyone-if-no-acl", x) for x in lines)
    assert lines[-1].startswith("infra/compose.yml: ")


def test_suppression_passes_the_check_and_leaves_the_requirement_unmet(
    checkout: Path, cli: Cli
) -> None:
    content = (checkout / "docs/reference/accepting.md").read_text(encoding="utf-8")
    (snippet,) = re.findall(r"```properties\n(.*?)```", content, re.S)
    shutil.copytree(checkout / "examples/vms", "infra")
    for file in Path("infra").glob("*/server.properties"):
        settings = re.sub(r"(?m)^log\.dirs=.*\n", snippet, file.read_text(encoding="utf-8"))
        file.write_text(settings, encoding="utf-8")

    result = cli("check", "--format", "json")

    assert result.status == 0
    (cluster,) = result.json["clusters"]
    assert cluster["verdict"] == "not-ready"
