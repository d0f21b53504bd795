"""kafkalint finds the same cluster on VMs, whatever their IaC format and user data encoding."""

import base64
import json
from collections.abc import Callable

import pytest
from checklists import statuses_of
from directories import Tree
from invocation import Audit, Cli
from machine_stacks import (
    SCRIPT,
    TEMPLATE,
    ZONE,
    ZONES,
    boot_script,
    instance_values,
    plan,
    terraform,
)

pytestmark = pytest.mark.usefixtures("tree")

TEMPLATE_FILE = f"""
data "template_file" "boot" {{
  count    = 3
  template = "${{file("boot.sh")}}"
  vars     = {{ id = count.index + 1, rack = {ZONE} }}
}}
"""


def encoded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def cloudformation(user_data: Callable[[int, object], object]) -> dict[str, str]:
    resources: dict[str, object] = {}
    for index in range(3):
        zone = {"Fn::Select": [index, {"Fn::GetAZs": ""}]}
        subnet = {"AvailabilityZone": zone}
        resources[f"Net{index}"] = {"Type": "AWS::EC2::Subnet", "Properties": subnet}
        properties = {
            "SubnetId": {"Ref": f"Net{index}"},
            "UserData": {"Fn::Base64": user_data(index + 1, zone)},
        }
        resources[f"Node{index}"] = {"Type": "AWS::EC2::Instance", "Properties": properties}
    return {"stack.json": json.dumps({"Resources": resources}, indent=1)}


def with_sub(number: int, zone: object) -> object:
    return {"Fn::Sub": [SCRIPT, {"id": str(number), "rack": zone}]}


def with_join(number: int, zone: object) -> object:
    before, after = boot_script(number, "|").split("|")
    return {"Fn::Join": ["", [before, zone, after]]}


def pulumi_program(token: str, zone_key: str, script_key: str) -> dict[str, str]:
    resources = {
        f"node{number}": {
            "type": token,
            "properties": {zone_key: zone, script_key: boot_script(number, zone)},
        }
        for number, zone in enumerate(ZONES, 1)
    }
    return {"Pulumi.yaml": f"name: bus\nruntime: yaml\nresources: {json.dumps(resources)}\n"}


def pulumi_export() -> dict[str, str]:
    resources = [
        {
            "urn": f"urn:pulumi:prod::bus::azure:compute/linuxVirtualMachine::node{number}",
            "type": "azure:compute/linuxVirtualMachine:LinuxVirtualMachine",
            "inputs": {
                "zone": str(number),
                "customData": encoded(boot_script(number, str(number))),
            },
        }
        for number in (1, 2, 3)
    ]
    return {"stack.json": json.dumps({"deployment": {"resources": resources}}, indent=1)}


SOURCES = {
    "templatefile": terraform(),
    "base64encode": terraform(user_data=f"base64encode({TEMPLATE})"),
    "base64gzip": terraform(user_data=f"base64gzip({TEMPLATE})"),
    "trimspace": terraform(user_data=f"trimspace({TEMPLATE})", script=f"\n\n{SCRIPT}"),
    "template_file": terraform(
        user_data="element(data.template_file.boot.*.rendered, count.index)", rest=TEMPLATE_FILE
    ),
    "a file for each machine": {
        "main.tf": terraform(user_data='filebase64("boot/n${count.index}.sh")')["main.tf"],
        **{f"boot/n{index}.sh": boot_script(index + 1, zone) for index, zone in enumerate(ZONES)},
    },
    "plan": plan(instance_values()),
    "Fn::Sub": cloudformation(with_sub),
    "Fn::Join": cloudformation(with_join),
    "Pulumi on AWS": pulumi_program("aws:ec2:Instance", "availabilityZone", "userData"),
    "Pulumi on GCP": pulumi_program("gcp:compute:Instance", "zone", "metadataStartupScript"),
    "Pulumi export on Azure": pulumi_export(),
}


@pytest.mark.slow
@pytest.mark.parametrize("files", SOURCES.values(), ids=list(SOURCES))
def test_source_gives_three_nodes_in_three_zones(audit: Audit, files: dict[str, str]) -> None:
    statuses = statuses_of(files)

    met = {name for name, status in statuses.items() if status == "met"}
    assert met == {"quorum", "zones", "replication", "min-isr", "tls", "storage"}
    assert statuses["monitoring"] == "unknown"
    assert not audit().notices


@pytest.mark.parametrize("name", ["templatefile", "base64encode", "template_file"])
def test_setting_is_located_at_its_line_of_the_script(audit: Audit, name: str) -> None:

    (cluster,) = audit(SOURCES[name]).clusters

    origin = cluster.nodes[0].settings["min.insync.replicas"].origins[0]
    assert (origin.path, origin.line) == ("boot.sh", 14)


def test_script_is_checked_with_the_module_beside_it(audit: Audit) -> None:

    (cluster,) = audit(terraform(), paths=["boot.sh"]).clusters

    assert len(cluster.nodes) == 3


def test_unknown_input_does_not_take_the_value_of_a_shell_variable(audit: Audit) -> None:
    script = SCRIPT.replace("cat >", "copies=3\ncat >").replace("factor=3", "factor=${copies}")
    user_data = TEMPLATE.replace("{ id", "{ copies = var.copies, id")
    files = terraform(user_data=user_data, script=script, rest='variable "copies" {}')

    assert statuses_of(files)["replication"] == "unknown"

    report = audit()
    assessment = report.checklist_of(report.clusters[0])["replication"]
    assert "variables: {copies: VALUE}" in str(assessment.values["entry"])


def test_imported_value_in_a_join_is_unknown(audit: Audit) -> None:
    def user_data(number: int, _zone: object) -> object:
        before, after = boot_script(number, "a").split("factor=3")
        return {"Fn::Join": ["", [before, "factor=", {"Fn::ImportValue": "copies"}, after]]}

    assert statuses_of(cloudformation(user_data))["replication"] == "unknown"
    assert "invalid-value" not in {item.rule.id for item in audit().findings}


@pytest.mark.slow
@pytest.mark.parametrize("default", ['default = "correct horse"', ""])
def test_secret_is_neither_printed_nor_loses_the_script(
    audit: Audit, cli: Cli, default: str
) -> None:
    script = SCRIPT.replace("log.dirs", "num.partitions=${phrase}\nlog.dirs")
    user_data = TEMPLATE.replace("{ id", "{ phrase = var.phrase, id")
    variable = f'variable "phrase" {{\n  sensitive = true\n  {default}\n}}\n'
    files = terraform(user_data=f"base64encode({user_data})", script=script, rest=variable)

    assert statuses_of(files)["zones"] == "met"

    assert "horse" not in cli("check", "--pedantic", "--format=json").stdout
    (cluster,) = audit().clusters
    assert "horse" not in cluster.nodes[0].settings["num.partitions"].or_else("")


def test_script_that_no_machine_runs_is_one_node(audit: Audit) -> None:

    report = audit({"install.sh": boot_script(1, "a") + "echo started\n"})

    assert [len(cluster.nodes) for cluster in report.clusters] == [1]
    assert report.checklist_of(report.clusters[0])["replication"].status.value == "met"
    assert not report.notices


@pytest.mark.slow
@pytest.mark.parametrize("files", [terraform(), {"install.sh": boot_script(1, "a")}])
def test_fix_edits_no_script(tree: Tree, cli: Cli, files: dict[str, str]) -> None:
    files = {path: text.replace("replicas=2", "replicas=1") for path, text in files.items()}
    directory = tree(files)

    cli("fix", "--new")

    assert {path.name: path.read_text() for path in directory.iterdir()} == files


def test_explain_prints_the_settings(cli: Cli) -> None:
    files = terraform(script=SCRIPT.replace("replicas=2", "replicas=1"))

    result = cli("explain", "min-isr", ".", files=files)

    assert "transaction.state.log.min.isr=2" in result.stdout


def test_unread_script_is_not_taken_for_a_property_file(audit: Audit) -> None:

    report = audit({"user-data.tpl": boot_script(1, "a").replace("EOF\n/opt", "EOF\n./tune\n/opt")})

    assert not report.clusters
    assert report.unchecked_deployments == {"user-data.tpl"}


def test_cloudformation_machines_in_one_unknown_subnet_share_a_zone() -> None:
    resources = {
        f"Node{number}": {
            "Type": "AWS::EC2::Instance",
            "Properties": {
                "SubnetId": {"Ref": "Net"},
                "UserData": {"Fn::Base64": boot_script(number, f"rack-{number}")},
            },
        }
        for number in (1, 2, 3)
    }
    template = {"Parameters": {"Net": {"Type": "String"}}, "Resources": resources}

    assert statuses_of({"stack.json": json.dumps(template)})["zones"] == "not-met"


def test_cloudformation_launch_template_is_read() -> None:
    data = {"LaunchTemplateData": {"UserData": {"Fn::Base64": boot_script(1, "a")}}}
    resources = {"Nodes": {"Type": "AWS::EC2::LaunchTemplate", "Properties": data}}

    assert statuses_of({"stack.json": json.dumps({"Resources": resources})})["tls"] == "met"
