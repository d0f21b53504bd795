"""kafkalint's CLI commands, such as `check` and `--help`, import only the modules they need."""

import subprocess
import sys
from pathlib import Path

import pytest

CLIENTS = {"kafka", "confluent_kafka", "boto3", "botocore", "aws_msk_iam_sasl_signer"}
PROGRAM = """\
import sys
import pytest
from kafkalint.cli import run
status = run(sys.argv[1:])
print(*sys.modules, file=sys.stderr)
sys.exit(status)
"""


def imported_modules(checkout: Path, *arguments: str) -> set[str]:
    command = [sys.executable, "-c", PROGRAM, *arguments]
    result = subprocess.run(command, cwd=checkout, capture_output=True, text=True, check=True)
    return set(result.stderr.split())


@pytest.mark.slow
def test_check_imports_no_kafka_or_aws_client(checkout: Path) -> None:
    modules = imported_modules(checkout, "check", "examples", "--fail-on=never")

    assert "kafkalint.audit" in modules
    assert modules.isdisjoint(CLIENTS)


def test_help_imports_neither_a_command_nor_the_model(checkout: Path) -> None:
    modules = imported_modules(checkout, "--help")

    assert "kafkalint.cli.group" in modules
    assert modules.isdisjoint({"kafkalint.cli.check", "kafkalint.model"})


@pytest.mark.slow
def test_compose_file_without_commands_imports_no_script_evaluator(checkout: Path) -> None:
    modules = imported_modules(checkout, "check", "examples/webshop/compose.yml", "--fail-on=never")

    assert "kafkalint.interpreters.containers.members" in modules
    assert "kafkalint.interpreters.scripts.files" not in modules
    assert "kafkalint.cli.pages" not in modules
