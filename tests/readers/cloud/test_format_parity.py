"""The same MSK deployment gives the same findings in every input format.

Each directory of `deployments/` describes one deployment in these formats:

* Terraform resources and a module call, each with a plan and a state
  (see `maintenance/terraform_plans`);
* Pulumi YAML, its preview and its exported stack;
* a CloudFormation template in YAML and in JSON.

If a format lacks the data for a rule, the rule must be undecided there, and is listed in
`UNDECIDABLE_RULES`.
"""

from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from other_forms import export, preview, template_in_json

from kafkalint.audit import Options, audit_paths
from kafkalint.engine.report import Report

DEPLOYMENTS = Path(__file__).parent / "deployments"
FORMS = {
    "terraform": "main.tf",
    "module": ".",
    "plan": "plan.json",
    "plan-of-module": "plan.json",
    "state": "terraform.tfstate",
    "state-of-module": "terraform.tfstate",
    "pulumi": "Pulumi.yaml",
    "cloudformation": "template.yaml",
    "cloudformation-json": "Kafka.template.json",
    "pulumi-preview": "preview.json",
    "pulumi-export": "stack.json",
}
GENERATED_FORMS = {
    "cloudformation-json": lambda directory: template_in_json(
        directory / "cloudformation/template.yaml"
    ),
    "pulumi-preview": lambda directory: preview(directory / "pulumi/Pulumi.yaml"),
    "pulumi-export": lambda directory: export(directory / "pulumi/Pulumi.yaml"),
}
"""The formats that the tests generate from a YAML source, each with its converter."""

EXPECTED: dict[str, set[tuple[str, str]]] = {
    "secured": {("no-deletion-protection", "medium")},
    "serverless": {("no-deletion-protection", "medium")},
    "express": {
        ("broker-logs-not-retained", "medium"),
        ("data-at-rest-unencrypted", "low"),
        ("msk-monitoring-level-default", "low"),
        ("no-deletion-protection", "medium"),
    },
    "defaults": {
        ("broker-logs-not-retained", "medium"),
        ("data-at-rest-unencrypted", "low"),
        ("msk-burstable-instance", "medium"),
        ("msk-implicit-default-config", "high"),
        ("msk-monitoring-level-default", "low"),
        ("msk-storage-autoscaling-missing", "medium"),
        ("no-deletion-protection", "medium"),
        ("tls-listener-without-client-auth", "high"),
    },
    "scram": {
        ("client-listener-plaintext", "high"),
        ("msk-scram-secret-invalid", "high"),
        ("no-client-authentication", "critical"),
    },
    "public": {
        ("broker-logs-not-retained", "medium"),
        ("msk-public-access", "critical"),
        ("security-group-open", "medium"),
        ("tls-listener-without-client-auth", "high"),
    },
    "alarms": {
        ("alert-metric-not-emitted", "high"),
        ("alert-missing-consumer-lag", "high"),
        ("alert-without-action", "high"),
        ("broker-logs-not-retained", "medium"),
        ("msk-implicit-default-config", "high"),
    },
}
"""The rule ids and severities that each deployment must have; it may have more."""

UNDECIDABLE_IN_STATE = {"data-at-rest-unencrypted"}
"""Rules that a Terraform state cannot decide: a KMS key's ARN does not show if AWS manages it."""
UNDECIDABLE_IN_PLAN = {"no-deletion-protection"}
"""Rules that need `prevent_destroy`, which Terraform writes to neither a plan nor a state."""
UNDECIDABLE_RULES = {
    **dict.fromkeys(("plan", "plan-of-module"), UNDECIDABLE_IN_PLAN),
    **dict.fromkeys(("state", "state-of-module"), UNDECIDABLE_IN_STATE | UNDECIDABLE_IN_PLAN),
}

ADDRESSES = {
    "aws_security_group.kafka": "the security group",
    "securityGroup": "the security group",
    "SecurityGroup": "the security group",
}
"""A common name for each resource whose address differs between the formats."""


@cache
def report(deployment: str, form: str) -> Report:
    directory = DEPLOYMENTS / deployment
    with pytest.MonkeyPatch.context() as patch, TemporaryDirectory() as temporary:
        if form in GENERATED_FORMS:
            (Path(temporary) / FORMS[form]).write_text(GENERATED_FORMS[form](directory))
        patch.chdir(temporary if form in GENERATED_FORMS else directory / form)
        return audit_paths([FORMS[form]], Options(pedantic=True))


def findings(deployment: str, form: str) -> set[tuple[str, str, str]]:
    return {
        (finding.rule.id, finding.severity.word, _subject(finding.subject))
        for finding in report(deployment, form).findings
    }


def undecided(deployment: str, form: str) -> set[tuple[str, str]]:
    return {(item.rule.id, _subject(item.subject)) for item in report(deployment, form).undecided}


def _subject(name: str) -> str:
    for address, common_name in ADDRESSES.items():
        name = name.replace(address, common_name)
    return name


@pytest.mark.slow
@pytest.mark.parametrize("deployment", sorted(EXPECTED))
def test_deployment_has_expected_findings(deployment: str) -> None:
    actual = {(rule, severity) for rule, severity, _ in findings(deployment, "terraform")}

    assert actual >= EXPECTED[deployment]


@pytest.mark.slow
def test_secured_deployment_only_lacks_a_policy_for_its_scaling_target() -> None:
    found = findings("secured", "terraform")

    serious = {rule for rule, severity, _ in found if severity in ("high", "critical")}
    assert not serious
    assert "msk-storage-autoscaling-missing" in {rule for rule, _, _ in found}


@pytest.mark.slow
@pytest.mark.parametrize("form", [form for form in FORMS if form != "terraform"])
@pytest.mark.parametrize("deployment", sorted(EXPECTED))
def test_every_form_gives_the_same_findings(deployment: str, form: str) -> None:
    actual = findings(deployment, form)
    expected = findings(deployment, "terraform")
    missing = expected - actual

    assert actual <= expected
    assert {rule for rule, _, _ in missing} <= UNDECIDABLE_RULES.get(form, set())
    assert {(rule, subject) for rule, _, subject in missing} <= undecided(deployment, form)


@pytest.mark.slow
@pytest.mark.parametrize("form", [form for form in FORMS if form != "terraform"])
@pytest.mark.parametrize("deployment", sorted(EXPECTED))
def test_undecided_checks_match_across_formats(deployment: str, form: str) -> None:
    more = undecided(deployment, form) - undecided(deployment, "terraform")

    assert {rule for rule, _ in more} <= UNDECIDABLE_RULES.get(form, set())


@pytest.mark.slow
@pytest.mark.parametrize("form", sorted(FORMS))
@pytest.mark.parametrize("deployment", sorted(EXPECTED))
def test_nothing_is_left_unread(deployment: str, form: str) -> None:
    audited = report(deployment, form)

    assert len(audited.clusters) == 1
    assert not audited.notices
