"""kafkalint reports, selects, suppresses and baselines each problem of a rule separately.

A rule that detects several problems gives each a code, which users write as `rule-id/code`.
"""

import json
from pathlib import Path
from typing import Any

import pytest
from directories import Tree, commit
from invocation import Cli, run_cli

RULE = "zk-ensemble-config-invalid"
PORT = "clientPort=2181\n"
DUPLICATE_SERVER = """\
dataDir=/var/lib/zookeeper
initLimit=10
syncLimit=5
server.1=zk1:2888:3888
server.2=zk1:2888:3888
server.3=zk3:2888:3888
"""
CONFIG = Path("zoo.cfg")


@pytest.fixture(autouse=True)
def project(tree: Tree) -> None:
    CONFIG.write_text(DUPLICATE_SERVER)


def findings_by_code(*options: str) -> dict[str, dict[str, Any]]:
    """Check zoo.cfg, and return the new, unsuppressed findings of `RULE` by their `problem` key."""
    report = run_cli("check", str(CONFIG), "--format", "json", *options).json
    return {
        finding["problem"]: finding
        for finding in report["findings"]
        if finding["rule"] == RULE and finding["new"] and not finding["suppressed"]
    }


def test_every_problem_is_reported_with_its_own_fingerprint() -> None:
    findings = findings_by_code()
    assert findings.keys() == {"client-port-missing", "address-duplicate"}
    assert len({finding["fingerprint"] for finding in findings.values()}) == 2


def test_select_and_ignore_accept_a_code(cli: Cli) -> None:
    assert [*findings_by_code("--select", f"{RULE}/address-duplicate")] == ["address-duplicate"]
    assert [*findings_by_code("--ignore", f"{RULE}/address-duplicate")] == ["client-port-missing"]
    assert cli("check", str(CONFIG), "--select", f"{RULE}/no-such-code").status == 2


def test_comment_suppresses_one_code() -> None:
    comment = f"# kafkalint: ignore-file[{RULE}/client-port-missing] set at deployment\n"
    CONFIG.write_text(comment + DUPLICATE_SERVER)
    assert [*findings_by_code()] == ["address-duplicate"]


def test_configuration_sets_the_severity_of_one_code() -> None:
    Path(".kafkalint.yaml").write_text(f"severity:\n  {RULE}/address-duplicate: low\n")
    severities = {code: finding["severity"] for code, finding in findings_by_code().items()}
    assert severities == {"address-duplicate": "low", "client-port-missing": "critical"}


@pytest.mark.parametrize("base", [("--since", "HEAD"), ("--baseline", "baseline.json")])
def test_old_problem_does_not_hide_a_new_one(cli: Cli, base: tuple[str, str]) -> None:
    CONFIG.write_text(PORT + DUPLICATE_SERVER)
    cli("check", str(CONFIG), "--write-baseline", "baseline.json")
    commit()
    CONFIG.write_text(DUPLICATE_SERVER)
    assert [*findings_by_code(*base)] == ["client-port-missing"]


def test_baseline_entry_without_a_code_accepts_the_whole_rule(cli: Cli) -> None:
    cli(
        "check",
        str(CONFIG),
        "--select",
        f"{RULE}/address-duplicate",
        "--write-baseline",
        "baseline.json",
    )
    baseline = json.loads(Path("baseline.json").read_text())
    del baseline["findings"][0]["problem"]
    Path("baseline.json").write_text(json.dumps(baseline))
    assert findings_by_code("--baseline", "baseline.json") == {}


def test_korean_message_keeps_the_values(cli: Cli) -> None:
    result = cli("check", str(CONFIG), "--lang", "ko", "--select", f"{RULE}/address-duplicate")
    assert "서버 2대가 같은 주소(zk1:2888)" in " ".join(result.stdout.split())
