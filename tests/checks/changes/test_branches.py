"""Editing a branch that the known variables do not select is reported as unchecked."""

import pytest
from checked_changes import ChangeResult, CheckChange

MODULE = """\
variable "size" {}
resource "aws_msk_cluster" "bus" {
  number_of_broker_nodes = 3
  broker_node_group_info {
    storage_info {
      ebs_storage_info { volume_size = var.size }
    }
  }
}
"""
ROOT = """\
variable "environment" {}
locals {
  large    = 3000
  sizes    = { dev = 100, prod = 3000 }
  settings = { dev = { bus = 100, database = 20 }, prod = { bus = 3000, database = 500 } }
  selected = merge({ bus = 50 }, local.settings[var.environment])
}
module "bus" {
  source = "./bus"
  size   = SIZE
}
"""
CONDITIONAL = 'var.environment == "prod" ? 3000 : 100'
DEVELOPMENT = {"bus/main.tf": MODULE, "terraform.tfvars": 'environment = "dev"\n'}


def is_unchecked(result: ChangeResult) -> bool:
    return "only for variables that were not checked" in result.comment


@pytest.mark.slow
@pytest.mark.parametrize(
    "expression",
    [
        CONDITIONAL,
        'var.environment == "dev" ? 100 : local.large',
        "local.sizes[var.environment]",
        "lookup({ dev = 100 }, var.environment, 3000)",
        "2 * local.selected.bus",
    ],
)
def test_edit_of_an_unselected_value(check_change: CheckChange, expression: str) -> None:
    root = ROOT.replace("SIZE", expression)

    result = check_change(
        {**DEVELOPMENT, "main.tf": root}, {"main.tf": root.replace("3000", "6000")}
    )

    assert (result.status, is_unchecked(result)) == (0, True)
    assert "6000" not in result.comment


@pytest.mark.slow
@pytest.mark.parametrize(
    ("expression", "old", "new"),
    [
        (CONDITIONAL, "? 3000", "? local.large"),
        (CONDITIONAL, '== "prod" ? 3000 : 100', '!= "prod" ? 100 : 3000'),
        (CONDITIONAL, CONDITIONAL, "local.sizes[var.environment]"),
        ("local.selected.bus", "database = 500", "database = 900"),
        ('local.sizes["dev"]', "3000", "6000"),
    ],
    ids=["moved to a local", "inverted", "as a map", "another member", "fixed key"],
)
def test_edit_without_an_effect(
    check_change: CheckChange, expression: str, old: str, new: str
) -> None:
    root = ROOT.replace("SIZE", expression)

    result = check_change({**DEVELOPMENT, "main.tf": root}, {"main.tf": root.replace(old, new)})

    assert result.comment.startswith("### ✅")


def test_branch_that_another_deployment_selects_has_its_real_effect(
    check_change: CheckChange,
) -> None:
    root = ROOT.replace("SIZE", CONDITIONAL)
    base = {f"envs/{name}.tfvars": f'environment = "{name}"\n' for name in ("dev", "prod")}
    base |= {"bus/main.tf": MODULE, "main.tf": root}

    result = check_change(base, {"main.tf": root.replace("3000", "300")})

    assert [effect for effect, _ in result.effects] == ["refused"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "edited", ["100", CONDITIONAL.replace("3000", "100"), CONDITIONAL.replace("prod", "live")]
)
def test_production_gets_the_value_of_the_other_environments(
    check_change: CheckChange, edited: str
) -> None:
    base = {f"envs/{name}.tfvars": f'environment = "{name}"\n' for name in ("dev", "staging")}
    base |= {"bus/main.tf": MODULE, "main.tf": ROOT.replace("SIZE", CONDITIONAL)}

    assert is_unchecked(check_change(base, {"main.tf": ROOT.replace("SIZE", edited)}))


TEMPLATE = """\
Parameters:
  Stage: {Type: String, Default: dev}
Conditions:
  IsLarge: !Equals [!Ref Stage, large]
Mappings:
  Sizes:
    dev: {Bus: 100, Database: 20}
    large: {Bus: 3000, Database: 500}
Resources:
"""
CLUSTER = """\
  Bus:
    Type: AWS::MSK::Cluster
    Properties:
      ClusterName: bus
      NumberOfBrokerNodes: 3
      Tags: {Tier: !If [IsLarge, gold, bronze]}
      BrokerNodeGroupInfo:
        StorageInfo:
          EBSStorageInfo:
            VolumeSize: SIZE
"""
LOOKUP = "!FindInMap [Sizes, !Ref Stage, Bus]"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("size", "old", "new", "expected"),
    [
        (LOOKUP, "3000", "2000", True),
        (LOOKUP, "large: {Bus", "huge: {Bus", True),
        (LOOKUP, "Bus: 100", "Bus: 200", False),
        (LOOKUP, "500", "400", False),
        (LOOKUP, "gold", "silver", False),
        ("{Fn::FindInMap: [Sizes, {Ref: Stage}, Bus]}", "3000", "2000", True),
        ("!FindInMap [Sizes, dev, Bus]", "3000", "2000", False),
        ("!If [IsLarge, 4000, 100]", "4000", "2000", True),
        ("!If [IsLarge, !FindInMap [Sizes, large, Bus], 100]", "3000", "2000", True),
        ("!If [IsLarge, 4000, 100]", "IsLarge", "IsBig", False),
    ],
)
def test_cloudformation(
    check_change: CheckChange, size: str, old: str, new: str, expected: bool
) -> None:
    template = TEMPLATE + CLUSTER.replace("SIZE", size)

    result = check_change({"bus.yaml": template}, {"bus.yaml": template.replace(old, new)})

    assert is_unchecked(result) is expected


def test_entry_that_a_parent_stack_passes(check_change: CheckChange) -> None:
    parent = TEMPLATE + (
        "  Kafka:\n    Type: AWS::CloudFormation::Stack\n    Properties:\n"
        f"      TemplateURL: bus.yaml\n      Parameters:\n        Size: {LOOKUP}\n"
    )
    nested = "Parameters:\n  Size: {Type: Number}\nResources:\n" + CLUSTER
    base = {"main.yaml": parent, "bus.yaml": nested.replace("SIZE", "!Ref Size")}

    assert is_unchecked(check_change(base, {"main.yaml": parent.replace("3000", "2000")}))
