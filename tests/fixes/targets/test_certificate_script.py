"""`fix --new` writes a create-certificates.sh that issues certificates, unless the file exists."""

from __future__ import annotations

import shutil
import subprocess
from pathlib import Path

import broker_attempts
import pytest
from directories import Tree
from invocation import Cli

pytestmark = pytest.mark.slow

SCRIPT = "bus/create-certificates.sh"


@pytest.fixture(autouse=True)
def _compose_project(tree: Tree) -> None:
    tree({"bus/compose.yml": broker_attempts.ATTEMPTS["bitnami"]["compose.yml"]})


def output_of(*command: str) -> str:
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


def test_commands_are_in_the_diff_and_not_in_the_steps(cli: Cli) -> None:
    result = cli("fix", "--new")
    assert f"+++ b/{SCRIPT}" in result.stdout
    assert "+issue_certificate tls/kafdrop kafdrop" in result.stdout
    assert f"sh {SCRIPT}\n" in result.stderr
    assert "openssl" not in result.stderr
    assert f"The diff of {SCRIPT} does not apply" not in result.stderr


def test_existing_script_is_kept(cli: Cli) -> None:
    result = cli("fix", "--new", "--write", files={SCRIPT: "echo mine\n"})

    assert Path(SCRIPT).read_text() == "echo mine\n"
    assert "sh bus/create-certificates-2.sh\n" in result.stderr


@pytest.mark.conformance
@pytest.mark.skipif(not shutil.which("keytool"), reason="there is no keytool")
def test_later_run_issues_a_client_certificate_from_the_same_authority(cli: Cli) -> None:
    cli("fix", "--new", "--write")
    output_of("sh", SCRIPT)
    first_files = {path: path.read_bytes() for path in Path("bus").rglob("*") if path.is_file()}

    output_of("sh", SCRIPT, "shop")

    assert {path: path.read_bytes() for path in first_files} == first_files
    certificates = [f"bus/tls/{name}/tls.crt" for name in ("shop", "kafdrop")]
    output_of("openssl", "verify", "-CAfile", "bus/tls/ca.crt", *certificates)
    store = ("-keystore", "bus/tls/shop/kafka.keystore.jks")
    entries = output_of("keytool", "-list", *store, "-storepass:file", "bus/tls/store.secret")
    assert "PrivateKeyEntry" in entries
