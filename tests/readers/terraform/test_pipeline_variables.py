"""A variable that a script or a CI job replaces is unknown."""

from __future__ import annotations

import pytest
from directories import Tree, commit
from invocation import Cli
from ready_clusters import ALL_UNKNOWN, DURABILITY_UNKNOWN, example, unmet_requirements

STACK = example("msk", "infra/bus")
STACK["infra/bus/main.tf"] = STACK["infra/bus/main.tf"].replace("factor=3", "factor=${var.copies}")
STACK["infra/bus/copies.tf"] = 'provider "aws" {}\nvariable "copies" { default = 3 }\n'
APPLY = "terraform -chdir=infra/bus apply"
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


@pytest.mark.slow
@pytest.mark.parametrize(
    "files",
    [
        {"up.sh": f"{APPLY} -var 'copies=1'"},
        {"up.sh": "cd infra/bus\nexport TF_VAR_copies=$COPIES\ntofu plan -out plan"},
        {"infra/bus/Makefile": "export TF_VAR_copies ?= 1\n\napply:\n\t$(TF) apply"},
        {"Makefile": "VARS = -var copies=1\napply:\n\tcd infra/bus && terraform apply $(VARS)"},
        {".github/workflows/cd.yml": WORKFLOW.replace("JOB", "ship")},
        {".gitlab-ci.yml": GITLAB.replace("JOB", "prod")},
        {"up.sh": f"{APPLY} -var copies=1", **VALUES},
        {"bin/up": f"#!/bin/sh\n{APPLY} -var copies=1"},
        {"up.sh": "cd infra\ncd bus\n(cd ../web && make)\nterraform apply -var copies=1"},
        {"up.sh": 'cd "$1"\nexport TF_CLI_ARGS="-var copies=1"\nterraform apply'},
        {"Makefile": "TF := terraform -chdir=infra/bus\nup:\n\t$(TF) apply -var copies=1"},
        {".gitlab-ci.yml": "include: [terraform.yml]\nvariables: {TF_VAR_copies: 1}"},
        {".gitlab-ci.yml": SAVED_PLAN},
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


def test_excluded_script_changes_nothing(tree: Tree, cli: Cli) -> None:
    tree({**STACK, "up.sh": f"{APPLY} -var copies=1\n"})

    assert "✓ replication" in cli("check", "--exclude", "up.sh").stdout


@pytest.mark.slow
def test_script_beyond_the_limit_withholds_every_tick(tree: Tree) -> None:
    commands = (f"export TF_VAR_v{n}=1\nterraform -chdir=s{n} apply -var a=1\n" for n in range(900))
    tree({**STACK, "up.sh": "".join(commands)})

    assert unmet_requirements() == ALL_UNKNOWN


def test_report_names_the_line_and_its_hint_decides(tree: Tree, cli: Cli) -> None:
    tree({**STACK, "up.sh": f"#!/bin/sh\n{APPLY} -var copies=$COPIES\n"})
    commit()
    entry = "clusters: {NAME: {path: infra/bus, variables: {copies: VALUE}}}"

    report = cli("check", "infra/bus").stdout
    assert "up.sh:2 sets var.copies" in report
    assert entry in report

    tree({".kafkalint.yaml": entry.replace("VALUE", "3")})
    assert "✓ replication" in cli("check").stdout
