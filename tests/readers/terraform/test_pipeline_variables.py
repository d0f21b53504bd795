"""A variable that a script or a CI job replaces has the value that it passes, or is unknown."""

import pytest
from deployed_examples import APPLY, STACK
from directories import Tree, commit
from invocation import Cli
from ready_clusters import CREATE, DURABILITY_UNKNOWN, unmet_requirements

VALUES = {"infra/bus/terraform.tfvars": "copies = 3\n"}
WORKFLOW = """\
env:
  TF_VAR_copies: ${{ vars.COPIES }}
jobs:
  JOB:
    defaults:
      run:
        working-directory: ./infra/bus
    steps:
      - run: terraform apply -auto-approve
"""
DECLARATION = "clusters: {bus: {path: infra/bus, variables: {copies: 3}}}\n"
ACTION = """\
jobs:
  ship:
    steps:
      - uses: dflook/terraform-apply@v2
        with: {path: infra/bus, variables: copies = 1}
"""
MATRIX = f"""\
ship:
  variables: {{N: "3"}}
  parallel: {{matrix: [{{N: ["1", "3"]}}]}}
  script: [{APPLY} -var copies=$N]
"""
SAVED_PLAN = """\
plan:
  stage: test
  script: [terraform -chdir=infra/bus plan -var copies=1 -out plan]
"""
GITLAB = """\
.apply:
  script:
    - cd infra/bus
    - terraform apply
JOB:
  extends: .apply
  variables:
    TF_VAR_copies: "1"
"""
REGIONS = {
    "infra/bus/site.tf": 'variable "site" {}\n',
    "infra/bus/east.tfvars": 'site = "east"\n',
    "infra/bus/west.tfvars": 'site = "west"\n',
}


def replication_by_region(cli: Cli) -> dict[str, str]:
    clusters = cli("check", "--select", "guide", "--format", "json").json["clusters"]
    return {
        region: row["status"]
        for region in ("east", "west")
        for cluster in clusters
        for row in cluster["requirements"]
        if region in cluster["id"] and row["id"] == "replication"
    }


@pytest.mark.slow
@pytest.mark.parametrize(
    "files",
    [
        {"up.sh": f"{APPLY} -var 'copies=1'"},
        {"Makefile": "VARS = -var copies=1\napply:\n\tcd infra/bus && terraform apply $(VARS)"},
        {"up.sh": f"{APPLY} -var copies=1", **VALUES},
        {"bin/up": f"#!/bin/sh\n{APPLY} -var copies=1"},
        {"up.sh": "cd infra\ncd bus\n(cd ../web && make)\nterraform apply -var copies=1"},
        {"Makefile": "TF := terraform -chdir=infra/bus\nup:\n\t$(TF) apply -var copies=1"},
        {"up.sh": f"{APPLY} -var copies=1", ".kafkalint.yaml": DECLARATION},
        {"up.sh": f"{APPLY} -var-file=../sizes/$1.tfvars", "infra/sizes/a.tfvars": "copies = 1"},
        {
            "up.sh": f"{APPLY} -var-file=sizes.tfvars -var-file=prod.tfvars",
            "infra/bus/sizes.tfvars": "copies = 1",
            "infra/bus/prod.tfvars": "owner = 1",
            "infra/bus/owner.tf": 'variable "owner" {}',
        },
    ],
)
def test_value_that_every_command_passes_is_evaluated(tree: Tree, files: dict[str, str]) -> None:
    tree({**STACK, **files})

    assert unmet_requirements()["replication"] == "not-met"


@pytest.mark.slow
@pytest.mark.parametrize(
    "files",
    [
        {"up.sh": f"{APPLY} -var copies=1\n{APPLY}"},
        {"up.sh": f"{APPLY} -var copies=1\n{APPLY} -var copies=3", ".kafkalint.yaml": DECLARATION},
        {"up.sh": f"C=3\n. ./settings\n{APPLY} -var copies=$C"},
        {"up.sh": f'{APPLY} "$@"'},
        {"up.sh": f"TF_VAR_copies=1 {APPLY}", ".kafkalint.yaml": DECLARATION},
        {"up.sh": f'if [ "$E" != prod ]; then {APPLY} -var copies=1; fi'},
        {"up.sh": f"N=3\nexport $(xargs < settings)\n{APPLY} -var copies=$N"},
        {"Makefile": f"N = 3\ninclude site.mk\nup:\n\t{APPLY} -var copies=$(N)"},
        {"justfile": f'n := env("N", "3")\nup:\n    {APPLY} -var copies={{{{n}}}}'},
        {".gitlab-ci.yml": MATRIX},
        {".gitlab-ci.yml": SAVED_PLAN},
        {".circleci/config.yml": f"steps:\n  - run: {APPLY} -var copies=<< parameters.n >>"},
        {"up.sh": f"{APPLY} -var-file=elsewhere.tfvars"},
        {"up.sh": f'echo "$VALUES" > infra/bus/terraform.tfvars\n{APPLY}'},
        {"up.ps1": "$env:TF_VAR_copies = 1\nterraform apply"},
        {"up.py": 'run(["terraform", "apply",\n  "-var", f"copies={n}"], cwd="infra/bus")'},
        {"Makefile": f"C = 3\nup:\n\t{APPLY} -var copies=$(C)", "ship.sh": "make up C=1"},
        {"atlantis.yaml": "steps: [{plan: {extra_args: [-var, copies=1]}}]"},
        {".github/workflows/cd.yml": ACTION},
        {"admin/main.tf": 'resource "tfe_variable" "c" {\nkey = "copies"\nvalue = "1"\n}'},
        {"a.tfcomponent.hcl": 'component "a" {\nsource = "./infra/bus"\ninputs = {copies = 1}\n}'},
        {"up.sh": "cd infra/bus\nexport TF_VAR_copies=$COPIES\ntofu plan -out plan"},
        {"infra/bus/Makefile": "export TF_VAR_copies ?= 1\n\napply:\n\t$(TF) apply"},
        {".github/workflows/cd.yml": WORKFLOW.replace("JOB", "ship")},
        {".gitlab-ci.yml": GITLAB.replace("JOB", "prod")},
        {"up.sh": 'cd "$1"\nexport TF_CLI_ARGS="-var copies=1"\nterraform apply'},
        {".gitlab-ci.yml": "include: [terraform.yml]\nvariables: {TF_VAR_copies: 1}"},
    ],
)
def test_replaced_variable_is_unknown(tree: Tree, files: dict[str, str]) -> None:
    tree({**STACK, **files})

    assert unmet_requirements() == DURABILITY_UNKNOWN


@pytest.mark.slow
@pytest.mark.parametrize(
    "files",
    [
        {"up.sh": f"{APPLY} -var copies=3 -var owner=data"},
        {"up.sh": f'{APPLY} -lock-timeout "$WAIT" "$PLAN_FILE"'},
        {"up.sh": f"{APPLY} -var-file=secrets.tfvars"},
        {"Makefile": f"C = 3\nup:\n\t{APPLY} -var copies=$(C)"},
        {"up.sh": f'terraform -chdir=infra/bus plan -out="$OUT"\n{APPLY} "$OUT"'},
        {"up.sh": f"terraform init -backend-config=key=dev/bus\n{APPLY} -var copies=1"},
        {"up.sh": f"{APPLY} -destroy -var copies=1"},
        {"up.sh": f"{APPLY} -var-file=dev.tfvars -var copies=1"},
        {"up.sh": "cd infra/cache\nterraform apply -var copies=1"},
        {"up.sh": f"TF_VAR_copies=1 {APPLY}", **VALUES},
        {"up.sh": f"TF_VAR_copies=1 terraform -chdir=infra/cache apply\n{APPLY}"},
        {"up.sh": f"terraform workspace select dev\n{APPLY} -var copies=1"},
        {"up.sh": f"{APPLY} -var environment=dev -var copies=1"},
        {"infra/bus/Makefile": "dev: export TF_VAR_copies=1\ndev: apply\napply:\n\ttofu apply"},
        {".github/workflows/ci.yml": WORKFLOW.replace("JOB", "staging")},
        {".gitlab-ci.yml": GITLAB.replace("JOB", "dev")},
    ],
)
def test_other_commands_change_nothing(tree: Tree, files: dict[str, str]) -> None:
    tree({**STACK, **files})

    assert unmet_requirements() == {}


@pytest.mark.slow
@pytest.mark.parametrize(
    "text",
    [
        'locals { create = "COMMAND" }',
        'resource "aws_ssm_association" "a" { parameters = { commands = "COMMAND" } }',
    ],
)
def test_command_in_a_string_gets_the_values_of_its_module(tree: Tree, text: str) -> None:
    command = text.replace("COMMAND", f"{CREATE} --replication-factor ${{var.copies - 2}}")
    tree({**STACK, "infra/bus/topics.tf": command})

    assert unmet_requirements() == DURABILITY_UNKNOWN


@pytest.mark.parametrize(
    ("options", "is_met"),
    [
        ("-var-file=live.tfvars -var copies=3", True),
        ("-var copies=3 -var-file=live.tfvars", False),
    ],
)
def test_variable_file_replaces_only_an_earlier_value(
    tree: Tree, options: str, is_met: bool
) -> None:
    tree({**STACK, "infra/bus/live.tfvars": "copies = 1\n", "up.sh": f"{APPLY} {options}\n"})

    assert ("replication" not in unmet_requirements()) == is_met


def test_last_variable_file_tells_the_deployments_apart(tree: Tree, cli: Cli) -> None:
    shared = f"{APPLY} -var-file=sizes.tfvars"
    script = f"{shared} -var-file=east.tfvars -var copies=1\n{shared} -var-file=west.tfvars\n"
    tree({**STACK, **REGIONS, "infra/bus/sizes.tfvars": "copies = 3\n", "up.sh": script})

    assert replication_by_region(cli) == {"east": "not-met", "west": "met"}


@pytest.mark.slow
@pytest.mark.parametrize("option", ["", "-var-file=$FILE", "-var-file=secrets.tfvars"])
def test_command_that_selects_no_deployment_counts_for_each(
    tree: Tree, cli: Cli, option: str
) -> None:
    tree({**STACK, **REGIONS, "up.sh": f"{APPLY} {option} -var copies=$COPIES\n"})

    assert replication_by_region(cli) == {"east": "unknown", "west": "unknown"}


def test_excluded_script_changes_nothing(tree: Tree, cli: Cli) -> None:
    tree({**STACK, "up.sh": f"{APPLY} -var copies=1\n"})

    assert "✓ replication" in cli("check", "--exclude", "up.sh").stdout


@pytest.mark.slow
def test_variables_beyond_the_limit_are_unknown(tree: Tree) -> None:
    commands = (f"export TF_VAR_v{n}=1\nterraform -chdir=s{n} apply -var a=1\n" for n in range(900))
    tree({**STACK, "up.sh": "".join(commands) + APPLY})

    assert unmet_requirements() == DURABILITY_UNKNOWN


def test_report_names_the_line_and_its_hint_decides(tree: Tree, cli: Cli) -> None:
    tree({**STACK, "up.sh": f"#!/bin/sh\n{APPLY} -var copies=$COPIES\n"})
    commit()
    entry = "clusters: {NAME: {path: infra/bus, variables: {copies: VALUE}}}"

    report = cli("check", "infra/bus").stdout
    assert "up.sh:2 sets var.copies" in report
    assert entry in report

    tree({".kafkalint.yaml": entry.replace("VALUE", "3")})
    assert "✓ replication" in cli("check").stdout
