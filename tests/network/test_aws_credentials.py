"""`kafkalint live --msk` with profiles that botocore cannot use."""

import json
import os
import shlex
import sys
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from botocore import credentials
from botocore.httpsession import URLLib3Session
from invocation import Cli

SECRET = "planted-secret-4711"
KEYS = f"aws_access_key_id=AKIAEXAMPLE\naws_secret_access_key={SECRET}"
ROLE = "role_arn=arn:aws:iam::111122223333:role/audit"
SSO = "sso_start_url=https://sso.invalid\nsso_region=eu-west-1\nsso_account_id=1\nsso_role_name=a"
EXPIRED = {
    "Version": 1,
    "AccessKeyId": "AKIAEXAMPLE",
    "SecretAccessKey": SECRET,
    "Expiration": "2020-01-01T00:00:00Z",
}


def process(code: str) -> str:
    return "credential_process=" + shlex.join([sys.executable, "-c", code])


@pytest.fixture(autouse=True)
def config(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Path:
    """Return the only AWS configuration file. Any request fails the test."""

    def send(_: object, request: Any) -> None:
        pytest.fail(f"unexpected request to {request.url}")

    for name in [name for name in os.environ if name.startswith("AWS_")]:
        monkeypatch.delenv(name)
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    monkeypatch.setenv("AWS_CONFIG_FILE", str(tmp_path / "config"))
    monkeypatch.setenv("AWS_SHARED_CREDENTIALS_FILE", str(tmp_path / "credentials"))
    monkeypatch.setattr(URLLib3Session, "send", send)
    monkeypatch.setattr(credentials, "EC", None)  # as without awscrt
    return tmp_path / "config"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("profile", "expected"),
    [
        ("", "no AWS credentials"),
        ("login_session=arn:aws:iam::111122223333:user/a", "pip install 'botocore[crt]'"),
        (SSO, "aws sso login"),
        ("aws_access_key_id=AKIAEXAMPLE", "missing: aws_secret_access_key"),
        (f"{ROLE}\nsource_profile=gone", '"gone"'),
        (f"{KEYS}\n{SECRET}", "Correct the syntax"),
        ("credential_process=./missing-program", "credential_process"),
        (process(f"raise SystemExit({SECRET!r})"), "credential_process"),
        (process(f"print({SECRET!r})"), "credential_process"),
        (process("print([])"), "credential_process"),
        (process(f"print({json.dumps(EXPIRED)!r})"), "credential_process"),
    ],
)
def test_unusable_profile_gets_advice(cli: Cli, config: Path, profile: str, expected: str) -> None:
    config.write_text(f"[default]\n{profile}\n")

    result = cli("live", "--no-config", "--msk=orders", "--region=eu-west-1")

    output = " ".join((result.stdout + result.stderr).split())
    assert result.status == 3
    assert expected in output
    assert SECRET not in output


@pytest.mark.slow
def test_process_that_fails_on_a_refresh_gets_advice(cli: Cli, config: Path) -> None:
    soon = datetime.now(UTC) + timedelta(minutes=5)  # Every request then refreshes them.
    answers = [json.dumps({**EXPIRED, "Expiration": soon.isoformat()})] * 2 + [SECRET]
    runs = "open('runs', 'a+'); f.write('x'); f.seek(0)"
    code = f"f = {runs}; print({answers!r}[min(len(f.read()), 3) - 1])"
    config.write_text(f"[default]\n{process(code)}\n")

    result = cli("live", "--no-config", "--msk=orders", "--region=eu-west-1")

    assert result.status == 3
    assert "credential_process" in result.stderr
    assert SECRET not in result.stderr


def test_invalid_region_gets_advice(cli: Cli, config: Path) -> None:
    config.write_text(f"[default]\n{KEYS}\n")

    result = cli("live", "--no-config", "--msk=orders", "--region=eu_west_1")

    assert "a name such as eu-west-1" in result.stderr


def test_missing_profile_of_the_environment_is_named(
    cli: Cli, config: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    config.write_text("[profile audit]\n")
    monkeypatch.setenv("AWS_PROFILE", "gone")

    result = cli("live", "--no-config", "--msk=all")

    assert "'gone' does not exist" in result.stderr
    assert "Available profiles: audit" in result.stderr
