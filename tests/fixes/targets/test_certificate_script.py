"""`fix --new` writes a create-certificates.sh that issues certificates, unless the file exists."""

import shutil
import subprocess
from pathlib import Path

import broker_attempts
import pytest
from directories import Tree, commit
from invocation import Cli

pytestmark = pytest.mark.slow

SCRIPT = "bus/create-certificates.sh"
FIX = ("fix", "--new", "--select", broker_attempts.SECURITY)


@pytest.fixture(autouse=True)
def _compose_project(tree: Tree) -> None:
    tree({"bus/compose.yml": broker_attempts.ATTEMPTS["bitnami"]["compose.yml"]})


def output_of(*command: str) -> str:
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


def test_commands_are_in_the_diff_and_not_in_the_steps(cli: Cli) -> None:
    result = cli(*FIX)
    assert f"+++ b/{SCRIPT}" in result.stdout
    assert "+issue_certificate tls/kafdrop kafdrop" in result.stdout
    assert f"sh {SCRIPT}\n" in result.stderr
    assert "openssl" not in result.stderr
    assert f"The diff of {SCRIPT} does not apply" not in result.stderr


def test_existing_script_is_kept(cli: Cli) -> None:
    result = cli(*FIX, "--write", files={SCRIPT: "echo mine\n"})

    assert Path(SCRIPT).read_text() == "echo mine\n"
    assert "sh bus/create-certificates-2.sh\n" in result.stderr


@pytest.mark.parametrize(
    ("has_env_file", "git_state", "gets_password"),
    [
        (False, "none", True),
        (True, "none", False),
        (True, "tracked", False),
        (True, "ignored", True),
    ],
)
def test_password_goes_to_no_tracked_file(
    tree: Tree, cli: Cli, has_env_file: bool, git_state: str, gets_password: bool
) -> None:
    if has_env_file:
        tree({"bus/.env": "HOST=bus.lan\n"})
    if git_state != "none":
        tree({".gitignore": ".env\n" if git_state == "ignored" else ""})
        commit()

    runbook = cli("explain", "no-client-authentication", ".").stdout
    steps = cli(*FIX, "--write").stderr

    export = "read -r TLS_STORE_PASSWORD < bus/tls/store.secret && export TLS_STORE_PASSWORD"
    for commands in (runbook, steps + Path(SCRIPT).read_text()):
        assert (">> .env" in commands) == gets_password
        assert (export in commands) != gets_password


def test_second_run_spares_an_env_file_that_is_tracked_by_then(tree: Tree, cli: Cli) -> None:
    cli(*FIX, "--write")
    tree({"bus/.env": "HOST=bus.lan\n"})
    commit()

    steps = cli("fix", "--new", "--write").stderr

    assert ">> .env" not in Path(SCRIPT).read_text()
    assert "export TLS_STORE_PASSWORD" in steps


@pytest.mark.conformance
@pytest.mark.skipif(not shutil.which("keytool"), reason="there is no keytool")
def test_later_run_issues_a_client_certificate_from_the_same_authority(cli: Cli) -> None:
    cli(*FIX, "--write")
    output_of("sh", SCRIPT)
    first_files = {path: path.read_bytes() for path in Path("bus").rglob("*") if path.is_file()}

    output_of("sh", SCRIPT, "shop")
    with pytest.raises(subprocess.CalledProcessError):
        output_of("sh", SCRIPT, "<user>")

    assert {path: path.read_bytes() for path in first_files} == first_files
    assert not Path("bus/tls/<user>").exists()
    certificates = [f"bus/tls/{name}/tls.crt" for name in ("shop", "kafdrop")]
    output_of("openssl", "verify", "-CAfile", "bus/tls/ca.crt", *certificates)
    store = ("-keystore", "bus/tls/shop/kafka.keystore.jks")
    entries = output_of("keytool", "-list", *store, "-storepass:file", "bus/tls/store.secret")
    assert "PrivateKeyEntry" in entries
