"""The code in the contributor tutorials works when it is applied to a copy of the project.

A code block with a `title` is added to that file, a `diff` block is applied, and each line of an
`sh` block is a pytest or Python command that must pass. A `text` block is a part of their output.
"""

import os
import re
import shlex
import shutil
import subprocess
import sys
import textwrap
from pathlib import Path

import pytest
from transcripts import BLOCK

PAGES = ("CONTRIBUTING.md", "docs/dev/recipes.md", "docs/dev/built-in-rules.md")
SECTION = re.compile(r"^## (?P<heading>.*?)\n(?P<text>.*?)(?=^## |\Z)", re.M | re.S)
LINE_IN_CODE = re.compile(r"(?<=\.py):\d+")
TUTORIALS = {
    section["heading"]: section["text"]
    for page in PAGES
    for section in SECTION.finditer((Path(__file__).parents[2] / page).read_text(encoding="utf-8"))
    if "```python" in section["text"]
}
assert TUTORIALS


@pytest.fixture
def project(checkout: Path, tmp_path: Path) -> Path:
    for name in ("kafkalint", "rules", "schemas", "tests", "maintenance"):
        shutil.copytree(checkout / name, tmp_path / name)
    shutil.copy(checkout / "pyproject.toml", tmp_path)
    return tmp_path


def run_in(project: Path, *command: str, stdin: str = "") -> str:
    result = subprocess.run(
        command,
        cwd=project,
        env={**os.environ, "PYTHONPATH": str(project)},
        input=stdin.encode(),
        capture_output=True,
        check=False,
    )
    assert result.returncode == 0, (result.stdout + result.stderr).decode(errors="replace")
    return result.stdout.decode(errors="replace")


def apply_tutorial(project: Path, heading: str) -> list[str]:
    """Apply a tutorial's code blocks to the project, and return its shell commands."""
    commands = []
    for block in BLOCK.finditer(TUTORIALS[heading]):
        text = textwrap.dedent(block["text"])
        if block["language"] == "sh":
            commands += text.splitlines()
        elif block["language"] == "diff":
            run_in(project, "git", "apply", stdin=text)
        elif block["language"] != "text":
            assert block["file"], f"this block needs its path as a title:\n{text}"
            with (project / block["file"]).open("a", encoding="utf-8", newline="") as file:
                file.write(text)
    return commands


@pytest.mark.slow
@pytest.mark.parametrize("heading", TUTORIALS)
def test_tutorial_passes_its_tests(heading: str, project: Path) -> None:
    commands = apply_tutorial(project, heading)

    assert commands
    output = ""
    for command in commands:
        program, *arguments = shlex.split(command)
        module = () if program == "python" else ("-m", program)
        output += run_in(project, sys.executable, *module, *arguments)

    for block in BLOCK.finditer(TUTORIALS[heading]):
        if block["language"] == "text":
            assert LINE_IN_CODE.sub("", block["text"].strip()) in LINE_IN_CODE.sub("", output)


@pytest.mark.conformance
def test_tutorials_pass_the_style_and_type_checks(checkout: Path, project: Path) -> None:
    if (checkout / ".mypy_cache").is_dir():  # mypy then checks only what the tutorials affect
        shutil.copytree(checkout / ".mypy_cache", project / ".mypy_cache")
    for heading in TUTORIALS:
        apply_tutorial(project, heading)

    for command in ("ruff check", "ruff format --check", "mypy kafkalint"):
        run_in(project, sys.executable, "-m", *command.split())
