"""kafkalint reports restarts and replacements from Terraform, CloudFormation or Pulumi edits."""

import re
from collections.abc import Mapping
from textwrap import indent

import pytest
from checked_changes import ChangeResult, CheckChange
from invocation import Cli, run_cli
from machine_stacks import TEMPLATE, ZONE, boot_script, instance_values, plan, terraform

from kafkalint.model.fingerprint import digest

pytestmark = pytest.mark.slow

POSSIBLE = "may-replace"
MSK = """\
terraform {
  backend "s3" {
    key     = "orders.tfstate"
    profile = "deploy"
  }
}
provider "aws" { region = "eu-west-1" }
provider "aws" {
  alias  = "certificates"
  region = "us-east-1"
}
variable "subnets" {}
resource "aws_vpc" "main" { cidr_block = "10.0.0.0/16" }
resource "aws_security_group" "kafka" {
  description = "Brokers"
  vpc_id      = aws_vpc.main.id
  tags        = { Team = "shop" }
}
resource "aws_security_group" "web" { description = "Storefront" }
resource "aws_msk_cluster" "orders" {
  cluster_name           = "orders"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  broker_node_group_info {
    instance_type   = "kafka.m5.large"
    client_subnets  = slice(var.subnets, 0, 3)
    security_groups = [aws_security_group.kafka.id]
  }
  encryption_info { encryption_at_rest_kms_key_arn = "arn:aws:kms:eu-west-1:1:key/1" }
}
"""
VOLUMES = f"""
resource "aws_ebs_volume" "data" {{
  count             = 3
  availability_zone = {ZONE}
  encrypted         = false
  size              = 100
}}
resource "aws_volume_attachment" "data" {{
  count       = 3
  instance_id = aws_instance.node[count.index].id
  volume_id   = aws_ebs_volume.data[count.index].id
}}
"""
CLOUDFORMATION = f"""\
Parameters:
  Image:
    Description: The image
    Type: AWS::SSM::Parameter::Value<AWS::EC2::Image::Id>
    Default: /images/stable
Mappings:
  Regions:
    eu-west-1: {{Key: ireland}}
    us-east-1: {{Key: virginia}}
Resources:
  Network:
    Type: AWS::EC2::VPC
    Properties: {{CidrBlock: 10.0.0.0/16}}
  Subnet:
    Type: AWS::EC2::Subnet
    Properties: {{VpcId: !Ref Network}}
  Placement:
    Type: AWS::EC2::PlacementGroup
    Properties: {{Strategy: spread}}
  Broker:
    Type: AWS::EC2::Instance
    Properties:
      ImageId: !Ref Image
      InstanceType: m7i.large
      KeyName: !FindInMap [Regions, !Ref "AWS::Region", Key]
      PlacementGroupName: !Ref Placement
      PrivateIpAddress:
        Fn::ImportValue: first-address
      SubnetId: !Ref Subnet
      UserData:
        Fn::Base64: |
{indent(boot_script(1, "a"), " " * 10)}
"""
PULUMI = f"""\
name: orders
runtime: yaml
variables:
  image:
    fn::invoke:
      function: aws:ec2:getAmi
      arguments: {{nameRegex: stable}}
resources:
  ireland:
    type: pulumi:providers:aws
    properties: {{region: eu-west-1}}
  subnet:
    type: aws:ec2:Subnet
    properties: {{cidrBlock: 10.0.0.0/24}}
  broker:
    type: aws:ec2:Instance
    options:
      provider: ${{ireland}}
    properties:
      ami: ${{image.id}}
      subnetId: ${{subnet.id}}
      userData: |
{indent(boot_script(1, "a"), " " * 8)}
"""


def edit(check_change: CheckChange, files: Mapping[str, str], old: str, new: str) -> ChangeResult:
    head = {path: text.replace(old, new) for path, text in files.items()}
    assert head != files
    return check_change(files, head)


def effects(result: ChangeResult) -> str:
    names = []
    for change in result.changes:
        is_possible_replacement = "can replace cluster" in str(change["message"])
        if is_possible_replacement:
            assert (change["effect"], change["possible"]) == ("deletes-data", True)
        names.append(POSSIBLE if is_possible_replacement else str(change["effect"]))
    return " ".join(dict.fromkeys(names))


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("Brokers", "Kafka brokers", "deletes-data"),
        ('description = "Brokers"', "", "deletes-data"),
        ("10.0.0.0/16", "10.1.0.0/16", "deletes-data"),
        ('"Brokers"', '"Kafka"\n  lifecycle { prevent_destroy = true }', "refused"),
        ('"Brokers"', '"Kafka"\n  lifecycle { ignore_changes = [description] }', ""),
        ("aws_vpc.main.id", '"vpc-1"', POSSIBLE),
        ("aws_vpc.main.id", '"vpc-1"\n  lifecycle { prevent_destroy = true }', "refused"),
        ('"Brokers"', '"Brokers"\n  ingress { from_port = 9098 }', "unchecked"),
        ("0, 3", "3, 6", POSSIBLE),
        ("0, 3", "0, # the first\n 3", ""),
        ('"eu-west-1"', '"eu-west-2"', POSSIBLE),
        ("  cluster_name", "  provider = aws.certificates\n  cluster_name", POSSIBLE),
        ("orders.tfstate", "kafka.tfstate", POSSIBLE),
        ("us-east-1", "us-east-2", ""),
        ("deploy", "release", ""),
        ("shop", "checkout", ""),
        ("Storefront", "Web", ""),
        ("  encryption_info", "# encryption_info", ""),
        ("m5.large", "m5.xlarge", "restarts"),
    ],
)
def test_managed_cluster(check_change: CheckChange, old: str, new: str, expected: str) -> None:
    assert effects(edit(check_change, {"main.tf": MSK}, old, new)) == expected


def test_ignored_argument_passes_on_no_replacement(check_change: CheckChange) -> None:
    ignored = "  lifecycle { ignore_changes = [broker_node_group_info] }\n  cluster_name"
    files = {"main.tf": MSK.replace("  cluster_name", ignored)}

    # The group itself is still replaced, while the brokers use it.
    assert effects(edit(check_change, files, "Brokers", "Kafka")) == "unchecked"


def test_moved_dependency_is_the_same_resource(check_change: CheckChange) -> None:
    head = MSK.replace('"main"', '"shop"').replace("aws_vpc.main", "aws_vpc.shop")
    head += "moved {\n  from = aws_vpc.main\n  to = aws_vpc.shop\n}\n"

    assert effects(check_change({"main.tf": MSK}, {"main.tf": head})) == ""


@pytest.mark.parametrize(
    ("argument", "rest", "expected"),
    [
        ('ami = "OLD"', "", "deletes-data"),
        ('ami = "OLD"\nlifecycle { prevent_destroy = true }', "", "refused"),
        ('ami = "OLD"\nlifecycle { ignore_changes = all }', "", ""),
        ('iam_instance_profile = "OLD"', "", "unchecked"),
        ("ami = data.aws_ami.a.id", 'data "aws_ami" "a" { tags = { Name = "OLD" } }', POSSIBLE),
        ("ami = sort(data.ids.a.ids)[0]", 'data "ids" "a" { name = "OLD" }', POSSIBLE),
        ("ami = data.state.a.outputs.OLD", 'data "state" "a" {}', POSSIBLE),
        ("ami = module.image.id", 'module "image" { source = "acme/OLD/aws" }', "unchecked"),
        ("ami = local.ids[var.region]", 'locals { ids = { a = "OLD", b = "x" } }', POSSIBLE),
        ("ami = lookup(local.ids, var.region)", 'locals { ids = { a = "OLD" } }', POSSIBLE),
        ('ami = var.is_arm ? local.arm : "x"', 'locals { arm = "OLD" }', POSSIBLE),
        ("ami = try(var.image.id, local.id)", 'locals { id = "OLD" }', POSSIBLE),
        ("ami = coalesce(var.image, var.id)", 'variable "id" { default = "OLD" }', POSSIBLE),
        ("ami = module.image.id", 'module "image" { image_tag = "OLD" }', "unchecked"),
        ("ami = [for a in var.ids : local.id][0]", 'locals { id = "OLD" }', POSSIBLE),
        ("ami = local.OLD", "locals { OLD = var.image }", ""),
        ('tags = { Name = "OLD" }', "", ""),
    ],
)
def test_machines(check_change: CheckChange, argument: str, rest: str, expected: str) -> None:
    result = edit(check_change, terraform(placement=argument, rest=rest), "OLD", "NEW")

    assert effects(result) == expected
    assert result.status == (expected in ("deletes-data", "refused"))


@pytest.mark.parametrize(
    ("argument", "expected", "status"),
    [
        ("", "stops-clients restarts", 0),
        ("user_data_replace_on_change = true", "deletes-data restarts", 1),
        ("lifecycle { ignore_changes = [user_data] }", "", 0),
    ],
)
def test_edited_script(
    check_change: CheckChange, argument: str, expected: str, status: int
) -> None:
    files = terraform(placement=argument, rack="var.rack")

    result = edit(check_change, files, "log.dirs", "num.partitions=6\nlog.dirs")

    assert (effects(result), result.status) == (expected, status)


@pytest.mark.parametrize(
    ("resource_type", "argument", "value"),
    [
        ("google_compute_instance", "metadata_startup_script", TEMPLATE),
        ("azurerm_linux_virtual_machine", "custom_data", f"base64encode({TEMPLATE})"),
    ],
)
def test_any_edit_of_the_script_replaces_machines_of_other_clouds(
    check_change: CheckChange, resource_type: str, argument: str, value: str
) -> None:
    files = terraform(placement="", user_data=value, rack="var.rack")
    main = files["main.tf"].replace("aws_instance", resource_type).replace("user_data", argument)

    result = edit(check_change, files | {"main.tf": main}, "cat >", "# Settings\ncat >")

    assert (effects(result), result.status) == ("deletes-data", 1)


@pytest.mark.parametrize(
    ("old", "new", "expected", "status"),
    [
        ("ami-1", "ami-2", "deletes-data", 0),
        ("= false", "= true", "deletes-data", 1),
        (VOLUMES, "", "deletes-data unchecked", 1),
        ("= 100", "= 200", "", 0),
        ("= 100", "= 50", "unchecked", 0),
    ],
    ids=["machine", "replaced", "removed", "larger", "smaller"],
)
def test_separate_volumes(
    check_change: CheckChange, old: str, new: str, expected: str, status: int
) -> None:
    result = edit(check_change, terraform(placement='ami = "ami-1"', rest=VOLUMES), old, new)

    assert (effects(result), result.status) == (expected, status)


def test_block_device_is_lost_with_its_machine(check_change: CheckChange) -> None:
    files = terraform(placement='ami = "ami-1"\nebs_block_device { device_name = "/dev/sdf" }')

    assert edit(check_change, files, "ami-1", "ami-2").status == 1


def test_resizing_one_machine_is_a_restart(check_change: CheckChange) -> None:
    one = 'count.index == 0 ? "m6i.xlarge" : "m6i.large"'

    assert effects(edit(check_change, terraform(), '"m6i.large"', one)) == "restarts"


def test_plan_shows_machines_that_stop(cli: Cli) -> None:
    before = [values | {"instance_type": "m7i.large"} for values in instance_values()]
    after = [values | {"instance_type": "m7i.xlarge"} for values in instance_values()]
    result = cli("check", "plan.json", "--format=json", files=plan(after, before))

    (change,) = result.json["changes"]
    assert (change["effect"], change["possible"]) == ("stops-clients", True)


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("10.0.0.0/16", "10.1.0.0/16", "deletes-data"),
        ("m7i.large", "m7i.xlarge", "stops-clients"),
        ("m7i.large", "m7g.large", "stops-clients"),
        ("/images/stable", "/images/next", POSSIBLE),
        ("ireland", "dublin", POSSIBLE),
        ("spread", "cluster", "unchecked"),
        ("first-address", "second-address", POSSIBLE),
        ("The image", "The brokers' image", ""),
    ],
)
def test_cloudformation(check_change: CheckChange, old: str, new: str, expected: str) -> None:
    assert effects(edit(check_change, {"stack.yaml": CLOUDFORMATION}, old, new)) == expected


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("10.0.0.0/24", "10.0.1.0/24", "deletes-data"),
        ("stable", "next", POSSIBLE),
        ("eu-west-1", "eu-west-2", POSSIBLE),
        ("region:", "profile: deploy, region:", "unchecked"),
        ("runtime:", "description: Orders\nruntime:", ""),
    ],
)
def test_pulumi(check_change: CheckChange, old: str, new: str, expected: str) -> None:
    assert effects(edit(check_change, {"Pulumi.yaml": PULUMI}, old, new)) == expected


def test_possible_replacement_does_not_accept_an_unknown_requirement(
    check_change: CheckChange,
) -> None:
    result = check_change(
        terraform(), terraform(placement="availability_zone = var.zones[count.index]")
    )

    assert POSSIBLE in effects(result)
    assert result.status == 3


@pytest.mark.parametrize("argument", ["ami", "iam_instance_profile"])
@pytest.mark.parametrize("output_format", ["text", "json", "sarif", "markdown", "html"])
def test_reports_show_no_value_and_no_hash(
    cli: Cli, check_change: CheckChange, argument: str, output_format: str
) -> None:
    edit(check_change, terraform(placement=f'{argument} = "walrus-1"'), "walrus-1", "walrus-2")

    report = cli("check", "--since", "HEAD~", "--format", output_format, "--full").stdout
    assert argument in report.replace("\\", "")
    assert "walrus" not in report
    assert digest("walrus-2")[:8] not in report


@pytest.mark.parametrize("rest", ["# Empty.\n", MSK], ids=["alone", "beside a cluster"])
def test_removed_call_of_an_unread_module_is_not_checked(
    check_change: CheckChange, rest: str
) -> None:
    call = 'module "kafka" { source = "git::https://git.example.com/msk.git" }\n'

    assert "not fully checked" in edit(check_change, {"main.tf": call + rest}, call, "").comment


def test_cluster_with_another_name_needs_no_migration(check_change: CheckChange) -> None:
    head = MSK.replace('= "orders"', '= "events"').replace("3.9.x", "3.9.x.kraft")

    assert effects(check_change({"main.tf": MSK}, {"main.tf": head})) == "deletes-data"


def test_ignored_script_leaves_other_effects_with_the_cluster(check_change: CheckChange) -> None:
    files = terraform(placement='ami = "ami-1"\nlifecycle { ignore_changes = [user_data] }')

    comment = edit(check_change, files, "ami-1", "ami-2").comment

    assert "**replaces" in comment
    assert "no data loss" not in comment


def test_variable_may_have_the_value_that_a_script_had(check_change: CheckChange) -> None:
    files = terraform(placement="user_data_replace_on_change = true", rack='"east"')

    assert "deletes-data" not in effects(edit(check_change, files, '"east"', "var.rack"))


@pytest.mark.parametrize("old", ["orders.tfstate", "eu-west-1", "../images"])
def test_terragrunt_unit_is_compared(check_change: CheckChange, old: str) -> None:
    unit = """\
remote_state { config = { key = "orders.tfstate" } }
generate "provider" { contents = "provider \\"aws\\" { region = \\"eu-west-1\\" }" }
dependency "images" { config_path = "../images" }
inputs = { ami = dependency.images.outputs.id }
"""
    files = terraform(placement="ami = var.ami", rack='"a"', rest='variable "ami" {}')

    assert effects(edit(check_change, files | {"terragrunt.hcl": unit}, old, "other")) == POSSIBLE


@pytest.mark.parametrize(
    ("argument", "rest", "expected"),
    [
        (
            "subnet_id = aws_subnet.a.id",
            'resource "aws_subnet" "a" { vpc_id = data.aws_vpc.a.id }',
            POSSIBLE,
        ),
        (
            "subnet_id = data.aws_subnet.a.id",
            'data "aws_subnet" "a" { vpc_id = data.aws_vpc.a.id }',
            POSSIBLE,
        ),
        ("subnet_id = module.a.id", 'module "a" { flow_logs_of = data.aws_vpc.a.id }', "unchecked"),
        (
            "security_groups = [aws_security_group.a.name]",
            'resource "aws_security_group" "a" {\nname = "a"\nvpc_id = data.aws_vpc.a.id\n}',
            "",
        ),
        ("iam_instance_profile = data.aws_vpc.a.id", "", "unchecked"),
        ("subnet_id = data.aws_vpc.a.id\nlifecycle { ignore_changes = [subnet_id] }", "", ""),
        ("subnet_id = data.aws_vpc.a.id\nlifecycle { prevent_destroy = true }", "", "refused"),
    ],
    ids=["resource", "data source", "module", "name", "in place", "ignored", "protected"],
)
def test_data_source_replaces_only_through_replacing_arguments(
    check_change: CheckChange, argument: str, rest: str, expected: str
) -> None:
    source = 'data "aws_vpc" "a" { tags = { Name = "OLD" } }'

    result = edit(
        check_change, terraform(placement=argument, rest=f"{rest}\n{source}"), "OLD", "NEW"
    )

    assert (effects(result), result.status) == (expected, 0)


@pytest.mark.parametrize(
    ("resource", "reference"),
    [
        ("{type: 'pulumi:pulumi:StackReference', properties: {name: OLD}}", "outputs.subnet"),
        ("{type: 'aws:ec2:Subnet', get: {id: OLD}}", "id"),
    ],
)
def test_pulumi_lookup(check_change: CheckChange, resource: str, reference: str) -> None:
    program = PULUMI.replace("subnet.id", f"network.{reference}")
    program = program.replace("resources:", f"resources:\n  network: {resource}")

    assert effects(edit(check_change, {"Pulumi.yaml": program}, "OLD", "NEW")) == POSSIBLE


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ('name = "kafka"', 'name_prefix = "kafka"', "deletes-data"),
        ('name_prefix = "kafka-"', 'name = "kafka"', "deletes-data"),
        ('name_prefix = "kafka-"', 'name = "kafka-20240102030405060700000001"', POSSIBLE),
        ('name_prefix = "kafka-"', "name = var.name", POSSIBLE),
        ("", 'name = "kafka"', POSSIBLE),
        ('name = "kafka"', "", ""),
    ],
)
def test_name_and_prefix_of_a_group(
    check_change: CheckChange, old: str, new: str, expected: str
) -> None:
    base = MSK.replace('"Brokers"', f'"Brokers"\n{old}')
    head = MSK.replace('"Brokers"', f'"Brokers"\n{new}')

    assert effects(check_change({"main.tf": base}, {"main.tf": head})) == expected


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("m7i.large", "m7g.large", "deletes-data"),
        ("m7g.large", "m7a.large", "deletes-data"),
        ("m6g.large", "r8g.large", "stops-clients"),
        ("m7i.large", "${var.family}.large", "stops-clients"),
        ("m7g.large", "large", "stops-clients"),
    ],
)
def test_processor_architecture(
    check_change: CheckChange, old: str, new: str, expected: str
) -> None:
    assert effects(edit(check_change, terraform(instance_type=old), old, new)) == expected


SUBNETS = """
resource "aws_vpc" "main" { cidr_block = "10.0.0.0/16" }
resource "aws_subnet" "private" {
  count      = 3
  vpc_id     = aws_vpc.main.id
  cidr_block = "10.0.${count.index}.0/24"
}
"""
IN_SUBNETS = "subnet_id = aws_subnet.private[count.index].id"
PROTECTED = "\n  lifecycle { prevent_destroy = true }"


def fixes_of_last_commit() -> str:
    findings = run_cli("check", "--since", "HEAD~", "--format=json").json["findings"]
    return "\n".join(finding["fix"] for finding in findings if finding["new"])


@pytest.mark.parametrize(
    ("files", "names", "expected"),
    [
        ({"main.tf": MSK}, "kafka", "deletes-data"),
        ({"main.tf": MSK}, "main", "deletes-data"),
        ({"main.tf": MSK}, "main|kafka", "deletes-data"),
        ({"main.tf": MSK.replace('"3.9.x"', f'"3.9.x"{PROTECTED}')}, "kafka", "refused"),
        (terraform(placement=IN_SUBNETS, rest=SUBNETS), "main|private", "deletes-data"),
        (terraform(placement=IN_SUBNETS + PROTECTED, rest=SUBNETS), "private", "refused"),
    ],
)
def test_advised_moved_blocks_prevent_the_replacement(
    check_change: CheckChange, files: dict[str, str], names: str, expected: str
) -> None:
    renamed = re.sub(rf'(aws_\w+(?:\.|" "))({names})\b', r"\1new_\2", files["main.tf"])
    assert effects(check_change(files, {"main.tf": renamed})) == expected

    blocks = re.findall(r"moved \{.*?\}", fixes_of_last_commit(), re.DOTALL)

    assert effects(check_change(files, {"main.tf": "\n".join([renamed, *blocks])})) == ""


@pytest.mark.parametrize(("old", "new"), [("Brokers", "Kafka"), ("3.9.x", "3.8.x")])
def test_move_is_not_advised_if_the_replacement_remains(
    check_change: CheckChange, old: str, new: str
) -> None:
    renamed = MSK.replace('"kafka"', '"brokers"').replace("group.kafka", "group.brokers")

    result = check_change({"main.tf": MSK}, {"main.tf": renamed.replace(old, new)})

    assert effects(result) == "deletes-data"
    assert "moved" not in fixes_of_last_commit()


def test_advised_alias_prevents_the_replacement(check_change: CheckChange) -> None:
    renamed = PULUMI.replace("subnet:", "private:").replace("subnet.id", "private.id")
    assert (
        effects(check_change({"Pulumi.yaml": PULUMI}, {"Pulumi.yaml": renamed})) == "deletes-data"
    )
    assert "name `subnet` to the `aliases` option of `private`" in fixes_of_last_commit()

    aliased = renamed.replace("private:", "private:\n    options: {aliases: [{name: subnet}]}")

    assert effects(check_change({"Pulumi.yaml": PULUMI}, {"Pulumi.yaml": aliased})) == ""
