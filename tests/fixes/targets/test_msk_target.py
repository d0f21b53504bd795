"""`fix --new` makes an MSK cluster in Terraform meet all nine requirements.

The test with the AWS provider needs `terraform` and a large download, so it runs only on request:

    micromamba create -p DIR -c conda-forge terraform-provider-aws
    AWS_PROVIDER_PREFIX=DIR pytest tests/fixes/targets/test_msk_target.py -k provider
"""

import os
import re
import subprocess
from collections.abc import Mapping
from pathlib import Path

import pytest
from invocation import audit_files

from kafkalint.audit import Options
from kafkalint.cli.proposed_edits import fix_paths
from kafkalint.engine import requirements
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.fixes.editing.hcl_edits import keep_alignment
from kafkalint.fixes.rounds import Consent, Outcome
from tests.fixes.targets.msk_attempts import ATTEMPTS, cluster
from tests.support.directories import write

pytestmark = pytest.mark.usefixtures("tree")

PREFIX = os.environ.get("AWS_PROVIDER_PREFIX")
EXPECTED = {
    "first-attempt": {"main.tf": ["replicas = 3", 'encryption = "TLS"']},
    "count-crlf": {"main.tf": ["sasl {"]},
    "several-files": {
        "terraform.tfvars": ['"TLS" # for now'],
        "network.tf": ['"Kafka IAM"', '"ZooKeeper TLS"', "bootstrap_brokers_sasl_iam"],
        "settings.tf": ["factor=3"],
    },
    "variable": {"main.tf": ["${var.copies}", "default = 3"]},
    "rule-objects": {"network.tf": ["first = 9094, last = 9098"]},
    "local-module": {"main.tf": ['"TLS"', "var.msk_alarm_topic_arn"]},
}
"""Strings that must appear exactly once in a fixed file, by deployment and path."""


def fix(files: Mapping[str, str], directory: str = ".") -> Outcome:
    write(Path(directory), files)
    fixed = fix_paths([directory], Options(is_new=True), Consent(unsafe=True), requirements.load())
    for path, content in fixed.contents.items():
        Path(path).write_bytes(content)
    return fixed


def audit_terraform(text: str) -> Report:
    return audit_files({"main.tf": text}, paths=["main.tf"], pedantic=True)


def problems(report: Report, min_severity: Severity = Severity.MEDIUM) -> set[str]:
    return {finding.name for finding in report.active if finding.severity >= min_severity}


def advice(report: Report, rule: str) -> str:
    return next(finding.fix for finding in report.active if finding.rule.id == rule)


@pytest.mark.slow
@pytest.mark.parametrize("name", ATTEMPTS)
def test_attempt_becomes_ready_in_one_run(name: str) -> None:
    fixed, again = fix(ATTEMPTS[name]), fix({})
    assert not fixed.obstacles
    assert not again.contents
    checklist = again.first.checklist_of(*again.first.kafka_clusters)
    assert [key for key, item in checklist.items() if item.status is not Status.MET] == []
    assert problems(again.first) <= problems(fixed.first)
    assert not problems(again.first, Severity.HIGH)
    for content in fixed.contents.values():
        assert content.count(b"\r\n") == (content.count(b"\n") if "crlf" in name else 0)
    assert b"".join(fixed.contents.values()).count(b"OfflinePartitionsCount") <= 1
    for path, texts in EXPECTED.get(name, {}).items():
        assert [text for text in texts if Path(path).read_text().count(text) != 1] == []


@pytest.mark.slow
@pytest.mark.parametrize("brokers", [2, 4])
def test_third_zone_is_requested_and_not_invented(brokers: int) -> None:
    fixed = fix({"main.tf": cluster().replace(', "subnet-3"', "").replace("= 3", f"= {brokers}")})
    assert "three availability zones" in fixed.instructions[0]
    assert not fixed.obstacles
    assert problems(fixed.left) <= problems(fixed.first)
    assert not fix({}).contents


@pytest.mark.slow
def test_unknown_number_of_brokers_gets_its_alarms_once() -> None:
    fixed = fix({"main.tf": cluster().replace("= 3", "= var.size") + 'variable "size" {}\n'})
    assert "msk_main_alarms.tf" in fixed.contents
    assert not fix({}).contents


def test_every_call_of_a_shared_module_passes_the_new_variables() -> None:
    call = 'module "kafka" {\n  source = "../kafka"\n}\n'
    fixed = fix({"eu/main.tf": call, "us/main.tf": call, "kafka/main.tf": cluster()})
    for root in ("eu", "us"):
        assert b"var.msk_alarm_topic_arn" in fixed.contents[f"{root}/main.tf"]


def test_computed_block_is_reported() -> None:
    text = ATTEMPTS["switch"]["main.tf"].replace("var.iam ? [1] : []", "[]")
    assert "client_authentication is a dynamic block" in fix({"main.tf": text}).obstacles[0]


def test_only_aligned_files_are_realigned() -> None:
    edited = b"a = 1 # one\nlong = 22 # two\nlist = [\n]\n"
    aligned = b"a    = 1  # one\nlong = 22 # two\nlist = [\n]\n"
    assert keep_alignment("main.tf", b"a = 1\n", edited) == aligned
    assert keep_alignment("main.tf", b"a = 1\nlong = 2\n", edited) == edited


@pytest.mark.slow
@pytest.mark.parametrize("old", ["2.8.1", "3.7.x.kraft"])
def test_suggested_versions_exist_in_the_same_mode(old: str) -> None:
    text = advice(audit_terraform(cluster().replace("3.9.x", old)), "kafka-version-unsupported")
    expected = problems(audit_terraform(cluster()))
    for version in text.split("(")[1].split(")")[0].replace(" and ", ", ").split(", "):
        assert ("kraft" in version) == ("kraft" in old)
        assert problems(audit_terraform(cluster().replace("3.9.x", version))) <= expected


def with_autoscaling() -> tuple[str, str]:
    """Return an MSK cluster's Terraform without and with kafkalint's suggested autoscaling code."""
    storage = "    storage_info {\n      ebs_storage_info { volume_size = 5000 }\n    }\n"
    before = cluster().replace("    instance_type", f"{storage}    instance_type")
    lines = advice(audit_terraform(before), "msk-storage-autoscaling-missing").splitlines(
        keepends=True
    )
    code = "".join(line for line in lines if line.startswith(" "))
    resources, lifecycle = code.split("# In the aws_msk_cluster resource:")
    return before, before.removesuffix("}\n") + lifecycle + "}\n" + resources


def test_autoscaling_advice_resolves_only_its_finding() -> None:
    before, after = with_autoscaling()
    assert problems(audit_terraform(after)) < problems(audit_terraform(before))


@pytest.mark.skipif(not PREFIX, reason="AWS_PROVIDER_PREFIX is not set")
def test_results_are_formatted_and_valid_for_the_aws_provider() -> None:
    def terraform(*words: str) -> None:
        subprocess.run(["terraform", *words, "-no-color"], check=True)

    for name, files in ATTEMPTS.items():
        fix(files, name)
    terraform("fmt", "-check", "-diff", "-recursive")
    write(Path("autoscaling"), {"main.tf": with_autoscaling()[1]})
    # The published module would have to be downloaded.
    names = sorted({*ATTEMPTS, "autoscaling"} - {"published-module"})
    # One root module calls them all, because the provider is slow to start.
    Path("main.tf").write_text("".join(map(module_call, names)) + 'variable "any" {}\n')
    terraform("init", f"-plugin-dir={PREFIX}/plugins")
    terraform("validate")


def module_call(name: str) -> str:
    text = "".join(path.read_text() for path in Path(name).glob("*.tf"))
    inputs = "".join(
        f"{variable} = var.any\n" for variable in re.findall(r'variable "(\w+)"', text)
    )
    return f'module "{name}" {{\nsource = "./{name}"\n{inputs}}}\n'


@pytest.mark.slow
def test_new_port_is_not_opened_to_any_address() -> None:
    attempt = next(files for files in ATTEMPTS.values() if "10.0.0.0/16" in str(files))
    fixed = fix({path: text.replace("10.0.0.0/16", "0.0.0.0/0") for path, text in attempt.items()})
    written = "".join(path.read_text() for path in Path().glob("*.tf"))
    assert written.count("0.0.0.0/0") == written.count('variable "msk_client_cidr"') == 1
    assert "[var.msk_client_cidr]" in written
    assert "msk_client_cidr" in " ".join(fixed.instructions)
