"""The wheel contains all rules and schemas, and gives the same output as the checkout."""

import json
import re
import shutil
import subprocess
import sys
import zipfile
from pathlib import Path
from typing import Any

import pytest

pytestmark = pytest.mark.conformance

ADDRESS = "https://example.com/acme/kafkalint"


def run_program(*command: str | Path, cwd: Path) -> str:
    done = subprocess.run(
        [str(part) for part in command],
        cwd=cwd,
        capture_output=True,
        text=True,
        timeout=600,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.fixture(scope="module")
def wheel(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Build the wheel via a source distribution, from only the files of the Docker context."""
    checkout = Path(__file__).parents[2]
    directory, context = tmp_path_factory.mktemp("dist"), tmp_path_factory.mktemp("context")
    ignored = (checkout / ".dockerignore").read_text(encoding="utf-8").splitlines()
    for name in (line[1:] for line in ignored if line.startswith("!")):
        source, target = checkout / name, context / name
        target.parent.mkdir(exist_ok=True)
        (shutil.copytree if source.is_dir() else shutil.copy)(source, target)
    project = context / "pyproject.toml"
    text = project.read_text(encoding="utf-8")
    published = re.sub(r"(?m)^(# )?Repository = .*", f'Repository = "{ADDRESS}"', text)
    project.write_text(published, encoding="utf-8")
    run_program(sys.executable, "-m", "build", "--outdir", directory, context, cwd=directory)
    (built,) = directory.glob("*.whl")
    return built


@pytest.fixture(scope="module")
def installed(wheel: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Install the wheel into a new virtual environment, and return its Python executable."""
    directory = tmp_path_factory.mktemp("environment")
    run_program(sys.executable, "-m", "venv", directory, cwd=directory)
    python = directory / "bin/python"
    run_program(python, "-m", "pip", "install", "--quiet", wheel, cwd=directory)
    return python


def files_below(checkout: Path, directory: str) -> set[str]:
    files = (path for path in (checkout / directory).rglob("*") if path.is_file())
    return {path.relative_to(checkout).as_posix() for path in files}


def test_every_rule_and_schema_is_in_the_wheel(wheel: Path, checkout: Path) -> None:
    with zipfile.ZipFile(wheel) as archive:
        names = {name.removeprefix("kafkalint/shipped/") for name in archive.namelist()}
    assert files_below(checkout, "rules") | files_below(checkout, "schemas") <= names


def test_nothing_else_is_in_the_wheel(wheel: Path) -> None:
    with zipfile.ZipFile(wheel) as archive:
        tops = {name.split("/")[0] for name in archive.namelist()}
    assert {top for top in tops if not top.endswith(".dist-info")} == {"kafkalint"}


def test_the_checkout_has_one_home_for_rules_and_schemas(checkout: Path) -> None:
    assert not (checkout / "kafkalint/shipped").exists()


def test_wheel_lists_the_same_rules(installed: Path, checkout: Path, tmp_path: Path) -> None:
    command = ("-m", "kafkalint", "rules", "--format", "json")
    here = run_program(sys.executable, *command, cwd=checkout)
    assert json.loads(here)["rules"]
    assert run_program(installed, *command, cwd=tmp_path) == here


def test_wheel_produces_the_same_report(installed: Path, checkout: Path, tmp_path: Path) -> None:
    shutil.copytree(checkout / "examples", tmp_path / "examples")
    command = ("-m", "kafkalint", "check", "examples", "--format", "json", "--fail-on", "never")
    here: Any = json.loads(run_program(sys.executable, *command, cwd=checkout))
    there = json.loads(run_program(installed, *command, cwd=tmp_path))
    assert here["findings"]
    for key in ("commit", "commit_date"):  # The copy is in no repository.
        here.pop(key, None)
    assert there == here


def test_sarif_links_to_the_address_in_pyproject(
    installed: Path, checkout: Path, tmp_path: Path
) -> None:
    shutil.copytree(checkout / "examples", tmp_path / "examples")
    command = ("-I", "-m", "kafkalint", "check", "--format", "sarif", "--fail-on", "never")
    (sarif_run,) = json.loads(run_program(installed, *command, cwd=tmp_path))["runs"]
    assert sarif_run["tool"]["driver"]["informationUri"] == ADDRESS


def test_console_script_runs(installed: Path, tmp_path: Path) -> None:
    assert run_program(installed.parent / "kafkalint", "--version", cwd=tmp_path).startswith(
        "kafkalint "
    )
