"""kafkalint evaluates each terragrunt.hcl with its module, inputs, includes and dependencies.

A module variable's default is used only if all inputs in the terragrunt.hcl are known.
"""

import re
from collections.abc import Mapping

import pytest
from checklists import statuses_of
from directories import Tree
from invocation import Audit, audit_files
from ready_clusters import example, unmet_requirements
from terraform_directories import Read

from kafkalint.engine.findings import AUTO
from kafkalint.engine.report import Report
from kafkalint.readers import terraform

pytestmark = pytest.mark.usefixtures("tree")

MODULE = """\
variable "name" {}
variable "encryption" {
  default = "PLAINTEXT"
}
resource "aws_msk_cluster" "this" {
  cluster_name           = var.name
  number_of_broker_nodes = 1
  encryption_info {
    encryption_in_transit {
      client_broker = var.encryption
    }
  }
}
"""
UNIT = """\
include "root" {
  path = find_in_parent_folders("root.hcl")
}
terraform {
  source = "../../modules//msk"
}
locals {
  env = read_terragrunt_config(find_in_parent_folders("env.hcl"))
}
inputs = merge({ encryption = "TLS" }, local.env.locals)
"""
COMMON = """\
include "common" {
  path = "${dirname(find_in_parent_folders("root.hcl"))}/_envcommon/msk.hcl"
}
"""
RULE = "client-listener-plaintext"
CLUSTER = "aws_msk_cluster.this"


def audit_units(files: Mapping[str, str]) -> Report:
    """Audit the files with the pedantic rules, and detect the environment of each unit."""
    return audit_files(files, environment=AUTO, pedantic=True)


@pytest.mark.parametrize(
    "units",
    [
        {"live/msk/terragrunt.hcl": UNIT},
        {
            "live/msk/terragrunt.hcl": COMMON,
            "_envcommon/msk.hcl": 'terraform {\n  source = "${get_repo_root()}/modules//msk"\n}\n',
        },
        {
            "live/events/terragrunt.hcl": COMMON,
            "_envcommon/msk.hcl": """\
terraform {
  source = "${local.base_source_url}?ref=v1.2.0"
}
locals {
  base_source_url = "git::git@github.com:example/infrastructure.git//modules/msk"
}
""",
        },
        {
            "live/msk/terragrunt.hcl": "inputs = {}\n",
            "live/terragrunt.hcl": """\
terraform {
  source = "${get_repo_root()}/modules//${path_relative_to_include()}"
}
""",
        },
        {"modules/msk/terragrunt.hcl": "inputs = local.msk\n"},
        {
            "live/terragrunt.stack.hcl": """\
unit "kafka" {
  source = "../modules/msk"
  path   = "kafka"
}
"""
        },
    ],
    ids=["plain", "shared", "shared-url", "by-path", "in-place", "stack"],
)
def test_defaults_of_module_called_by_units_are_not_reported(units: dict[str, str]) -> None:
    report = audit_units({"modules/msk/main.tf": MODULE, **units})
    findings = {finding.rule.id for finding in report.findings}

    assert RULE in {undecided.rule.id for undecided in report.undecided}
    assert not findings & {RULE, "no-deletion-protection"}
    assert "broker-count-below-three" in findings
    assert any("terragrunt show -json" in notice.message for notice in report.notices)


def test_default_of_a_module_that_no_unit_calls_is_taken(read: Read) -> None:
    files = {"modules/msk/main.tf": MODULE, "live/vpc/terragrunt.hcl": UNIT.replace("msk", "vpc")}
    value = read(files).value(CLUSTER, "encryption_info", "encryption_in_transit", "client_broker")

    assert value.data == "PLAINTEXT"


def unit(inputs: str) -> str:
    return f'terraform {{\n  source = "../../modules//msk"\n}}\ninputs = {{ {inputs} }}\n'


def plaintext_clusters(report: Report) -> dict[str, str]:
    """Return the environment of each cluster with a plaintext client listener, by its path."""
    findings = [finding for finding in report.findings if finding.rule.id == RULE]
    clusters = [cluster for finding in findings for cluster in finding.clusters]
    return {cluster.path: report.environment_of(cluster).name for cluster in clusters}


def test_each_unit_is_a_cluster_with_its_own_inputs_and_environment() -> None:
    report = audit_units(
        {
            "modules/msk/main.tf": MODULE,
            "dev/msk/terragrunt.hcl": unit('encryption = "PLAINTEXT"'),
            "prod/orders/terragrunt.hcl": unit('encryption = "TLS"'),
            "prod/logs/terragrunt.hcl": unit('encryption = "PLAINTEXT"'),
        }
    )

    environments = {
        cluster.path: report.environment_of(cluster).name for cluster in report.clusters
    }
    assert environments == {
        "dev/msk": "development",
        "prod/logs": "production",
        "prod/orders": "production",
    }
    assert plaintext_clusters(report).keys() - {"dev/msk"} == {"prod/logs"}


@pytest.mark.parametrize("directory", ["prod/msk", "modules/msk"])
def test_variable_file_overrides_inputs(directory: str) -> None:
    report = audit_units(
        {
            "modules/msk/main.tf": MODULE,
            "prod/msk/terragrunt.hcl": unit('encryption = "TLS"'),
            f"{directory}/terraform.tfvars": 'encryption = "PLAINTEXT"\n',
        }
    )

    assert plaintext_clusters(report) == {"prod/msk": "production"}


SOURCE = 'terraform {\n  source = "${get_repo_root()}/modules//msk"\n}\n'
INCLUDE = 'include "root" {\n  path = find_in_parent_folders("root.hcl")\n}\n'
OPEN, SAFE = (f'inputs = {{ encryption = "{protocol}" }}\n' for protocol in ("PLAINTEXT", "TLS"))
ELSEWHERE = 'read_terragrunt_config("env.hcl").locals'
READ = 'read_terragrunt_config("${get_repo_root()}/root.hcl")'
LOCAL_ROOT = "locals { root = get_parent_terragrunt_dir() }\n"
EXTRA = """\
terraform {
  extra_arguments "a" {
    commands = get_terraform_commands_that_need_vars()
    %s
  }
}
"""
VAR_FILES = EXTRA % 'optional_var_files = ["${get_terragrunt_dir()}/../%s"]'
ARGUMENTS = EXTRA % 'arguments = ["%s"]'
REQUIRED = 'required_var_files = ["${get_terragrunt_dir()}/../safe.tfvars"]\n  }'


@pytest.mark.slow
@pytest.mark.parametrize(
    ("own", "shared", "is_open"),
    [
        (SOURCE, "", True),
        (SOURCE + SAFE, "", False),
        (SOURCE + 'locals { e = "TLS" }\ninputs = { encryption = local.e }\n', "", False),
        (SOURCE + "locals { e = local.e }\ninputs = { encryption = local.e }\n", "", None),
        (SOURCE + f'inputs = merge({ELSEWHERE}, {{ encryption = "TLS" }})\n', "", False),
        (INCLUDE, SOURCE + SAFE, False),
        (INCLUDE + OPEN, SOURCE + SAFE, True),
        (INCLUDE + OPEN, SOURCE + f"inputs = {ELSEWHERE}\n", True),
        (INCLUDE, SOURCE + f"inputs = {ELSEWHERE}\n", None),
        (INCLUDE + f"inputs = {ELSEWHERE}\n", SOURCE + SAFE, None),
        (INCLUDE + SOURCE + SAFE, ARGUMENTS % "-lock-timeout=20m", False),
        (INCLUDE + SOURCE + SAFE, ARGUMENTS % "-var=encryption=PLAINTEXT", None),
        (INCLUDE + SOURCE + SAFE, 'locals { a = "-var" }\n' + ARGUMENTS % "${local.a}", None),
        (SOURCE + SAFE + 'generate = { a = { path = "a.auto.tfvars" } }\n', "", None),
        (COMMON, "", False),
        (INCLUDE + SOURCE + SAFE, VAR_FILES % "missing.tfvars", False),
        (INCLUDE + SOURCE + SAFE, VAR_FILES % "open.tfvars", True),
        (INCLUDE + SOURCE + SAFE, VAR_FILES % "${get_env()}.tfvars", None),
        (INCLUDE + SOURCE + SAFE, EXTRA % 'optional_var_files = ["../open.tfvars"]', None),
        (INCLUDE + SOURCE, re.sub(r"get_terraform\S+", "[]", VAR_FILES) % "safe.tfvars", None),
        (INCLUDE + SOURCE, VAR_FILES.replace("}\n", REQUIRED + "\n", 1) % "open.tfvars", True),
        (INCLUDE + ARGUMENTS % "-no-color", SOURCE + VAR_FILES % "safe.tfvars", True),
        (INCLUDE.replace("}", '  merge_strategy = "deep"\n}') + SOURCE, SAFE, False),
        (SOURCE + f"inputs = {READ}.locals\n", 'locals { encryption = "TLS" }\n', False),
        (SOURCE + f"inputs = {READ}.inputs\n", f"inputs = {READ}.inputs\n", None),
        *(
            (INCLUDE + SOURCE.replace("get_repo_root()", root) + SAFE, LOCAL_ROOT, False)
            for root in (
                "get_path_to_repo_root()",
                "path_relative_from_include()",
                "include.root.locals.root",
                'dirname(find_in_parent_folders("modules"))',
            )
        ),
    ],
)
def test_unit_is_evaluated_with_locals_and_includes(
    own: str, shared: str, is_open: bool | None
) -> None:
    files = {"prod/msk/terragrunt.hcl": own, "root.hcl": shared}
    files["prod/open.tfvars"] = 'encryption = "PLAINTEXT"\n'
    files["prod/safe.tfvars"] = 'encryption = "TLS"\n'
    report = audit_units(
        {"modules/msk/main.tf": MODULE, "_envcommon/msk.hcl": SOURCE + SAFE, **files}
    )
    undecided = {item.cluster.path for item in report.undecided if item.rule.id == RULE}

    assert "prod/msk" in {cluster.path for cluster in report.clusters}
    is_reported = "prod/msk" in plaintext_clusters(report)
    assert (None if "prod/msk" in undecided else is_reported) == is_open


@pytest.mark.parametrize(
    ("inputs", "name", "text"),
    [
        (OPEN, ".safe.auto.tfvars", 'encryption = "TLS"\n'),
        (SAFE, "main.tf", MODULE.replace("var.encryption", '"PLAINTEXT"')),
        ("", "other.tf", "locals {}\n"),
        (SAFE, "open.prod_override.tf", MODULE.replace("var.encryption", '"PLAINTEXT"')),
    ],
)
def test_files_beside_a_unit_join_its_module_unless_they_are_hidden(
    inputs: str, name: str, text: str
) -> None:
    beside = {"prod/msk/terragrunt.hcl": SOURCE + inputs, f"prod/msk/{name}": text}
    report = audit_units({"modules/msk/main.tf": MODULE, **beside})

    assert len(report.clusters) == 1
    assert plaintext_clusters(report) == {"prod/msk": "production"}


def test_unit_is_not_taken_for_the_one_in_json_beside_it() -> None:
    units = {"prod/msk/terragrunt.hcl": SOURCE + SAFE, "prod/msk/terragrunt.hcl.json": "{}"}
    report = audit_units({"modules/msk/main.tf": MODULE, **units})

    assert [n.path for n in report.notices if n.kind == "unreadable"] == ["prod/msk/terragrunt.hcl"]


@pytest.mark.parametrize(
    "own",
    [ARGUMENTS % "-var=encryption=PLAINTEXT", 'terraform { exclude_from_copy = ["*vars"] }\n'],
)
def test_files_of_variables_do_not_count_where_a_unit_may_overrule_them(own: str) -> None:
    files = {"prod/msk/terragrunt.hcl": INCLUDE + own, "root.hcl": SOURCE}
    files["prod/msk/terraform.tfvars"] = 'encryption = "TLS"\n'
    report = audit_units({"modules/msk/main.tf": MODULE, **files})

    assert RULE in {item.rule.id for item in report.undecided if item.cluster.path == "prod/msk"}


@pytest.mark.parametrize(
    ("path", "contents", "is_read"),
    [
        ("provider_override.tf", 'provider "aws" {}', True),
        ("tags.tf", "locals {}", True),
        ("tags_override.tf", "locals {}", False),
        ("tags_override.tf.json", '{"locals": {}}', False),
        ("main.tf", 'resource "aws_msk_cluster" "this" {}', False),
    ],
)
def test_unit_that_generates_a_part_of_its_cluster_is_not_read(
    path: str, contents: str, is_read: bool
) -> None:
    generate = f'generate "a" {{\n  path = "{path}"\n  contents = <<EOF\n{contents}\nEOF\n}}\n'
    report = audit_units(
        {"modules/msk/main.tf": MODULE, "prod/msk/terragrunt.hcl": SOURCE + generate}
    )

    assert all(notice.kind != "unreadable" for notice in report.notices) is is_read


@pytest.mark.parametrize(
    ("contents", "is_whole"), [('"terraform {}"', True), ('run_cmd("./pins.sh")', False)]
)
def test_generated_override_without_declarations_keeps_the_inputs(
    contents: str, is_whole: bool
) -> None:
    generate = f'generate "a" {{\n  path = "versions_override.tf"\n  contents = {contents}\n}}\n'
    unit = SOURCE + generate + OPEN
    report = audit_units({"modules/msk/main.tf": MODULE, "prod/msk/terragrunt.hcl": unit})

    assert any("tls" in finding.requirements for finding in report.findings) is is_whole


def test_hidden_file_is_excluded_from_module() -> None:
    report = audit_units(
        {"prod/main.tf": MODULE, "prod/.main.tf": MODULE.replace("PLAINTEXT", "TLS")}
    )

    assert plaintext_clusters(report) == {"prod": "production"}


@pytest.mark.parametrize("source", ["stacks/kafka", "prod/stack"])
def test_source_of_a_unit_is_no_second_cluster(source: str) -> None:
    calling = unit('encryption = "TLS"').replace("modules//msk", source)
    report = audit_units({f"{source}/main.tf": MODULE, "prod/kafka/terragrunt.hcl": calling})

    assert [cluster.path for cluster in report.clusters] == ["prod/kafka"]


def test_root_called_by_unit_is_also_audited_alone() -> None:
    calling = unit('encryption = "TLS"').replace("modules//msk", "prod/kafka")
    report = audit_units({"prod/kafka/main.tf": MODULE, "qa/kafka/terragrunt.hcl": calling})

    assert {cluster.path for cluster in report.clusters} == {"qa/kafka", "prod/kafka"}
    assert plaintext_clusters(report) == {"prod/kafka": "production"}


def test_unit_that_expands_exponentially_is_unreadable() -> None:
    doubled = "".join(f"  l{n + 1} = [local.l{n}, local.l{n}]\n" for n in range(40))
    bomb = f"locals {{\n  l0 = 1\n{doubled}}}\ninputs = {{ a = local.l40 }}\n"
    report = audit_units({"modules/msk/main.tf": MODULE, "prod/msk/terragrunt.hcl": SOURCE + bomb})

    assert not report.crashes
    assert [n.path for n in report.notices if n.kind == "unreadable"] == ["prod/msk/terragrunt.hcl"]


def test_unit_of_a_published_module_with_unknown_inputs_is_reported() -> None:
    source = "tfr:///terraform-aws-modules/msk-kafka-cluster/aws?version=3.1.0"
    report = audit_units(
        {
            "live/events/terragrunt.hcl": UNIT.replace("../../modules//msk", source),
            "live/vpc/terragrunt.hcl": UNIT.replace("msk", "vpc"),
        }
    )

    assert [cluster.path for cluster in report.clusters] == ["live/events"]
    assert [notice.path for notice in report.notices] == ["live/events/terragrunt.hcl"]


def test_other_files_in_hcl_are_not_claimed() -> None:
    lock = b'provider "registry.terraform.io/hashicorp/aws" {\n  version = "5.0.0"\n}\n'
    assert not terraform.claims(".terraform.lock.hcl", lock)
    assert not terraform.claims("policy.hcl", b'path "secret/kafka" {\n  capabilities = []\n}\n')


def test_secret_among_the_locals_is_hidden() -> None:
    own = 'locals { db_password = "Zq8vLm2Xw9RtB4" }\ninputs = { name = local.db_password }\n'
    report = audit_units({"modules/msk/main.tf": MODULE, "prod/msk/terragrunt.hcl": SOURCE + own})

    assert report.findings
    assert not any("Zq8" in finding.message for finding in report.findings)


# Topics of a dependency.


def msk(name: str) -> str:
    return (
        f'resource "aws_msk_cluster" "{name}" {{\n  cluster_name = "{name}"\n}}\n'
        f'output "{name}" {{\n  value = split(",", aws_msk_cluster.{name}.bootstrap_brokers)\n}}\n'
    )


def depends_on(name: str) -> str:
    return f'dependency "{name}" {{\n  config_path = "../{name}"\n}}\n'


def provider(servers: str) -> str:
    return f'provider "kafka" {{\n  bootstrap_servers = {servers}\n}}\n'


def generated(servers: str) -> str:
    return f'generate "kafka" {{\n  contents = <<EOF\n{provider(servers)}EOF\n}}\n'


TARGET = 'variable "target" {}\n'
TOPIC = 'resource "kafka_topic" "refunds" {\n  name = "refunds"\n  replication_factor = 1\n}\n'
TOPICS = TARGET + provider("var.target") + TOPIC
MSK_TOPIC = TARGET + 'resource "aws_msk_topic" "refunds" {\n  cluster_arn = var.target\n}\n'
CLOUD_TOPIC = 'resource "confluent_kafka_topic" "refunds" {\n  topic_name = "refunds"\n}\n'
BOTH = depends_on("orders") + depends_on("pair")
FROM_ORDERS = "inputs = { target = dependency.orders.outputs.orders }\n"
CLUSTER_UNITS = {
    "shared.hcl": BOTH,
    "orders/terragrunt.hcl": "",
    "orders/main.tf": msk("orders"),
    "pair/terragrunt.hcl": "",
    "pair/main.tf": msk("blue") + msk("green"),
    "cloud/terragrunt.hcl": "",
    "cloud/main.tf": 'resource "confluent_kafka_cluster" "this" {\n  display_name = "cloud"\n}\n',
    "relay/terragrunt.hcl": BOTH + FROM_ORDERS,
    "relay/main.tf": TARGET + 'output "kafka" {\n  value = var.target\n}\n',
}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("unit", "module", "owner"),
    [
        (BOTH + FROM_ORDERS, TOPICS, "orders"),
        (BOTH + FROM_ORDERS, MSK_TOPIC, "orders"),
        ('include {\n  path = "../shared.hcl"\n}\n' + FROM_ORDERS, TOPICS, "orders"),
        (BOTH + "inputs = { target = dependency.pair.outputs.green }\n", TOPICS, "green"),
        (BOTH + generated("${jsonencode(dependency.orders.outputs.orders)}"), TOPIC, "orders"),
        (
            depends_on("relay") + "inputs = { target = dependency.relay.outputs.kafka }\n",
            TOPICS,
            "orders",
        ),
        ('dependencies {\n  paths = ["../orders"]\n}\n', TOPICS, "orders"),
        (BOTH + depends_on("cloud"), CLOUD_TOPIC, "cloud"),
    ],
)
def test_topics_belong_to_the_cluster_of_their_dependency(
    unit: str, module: str, owner: str
) -> None:
    report = audit_units({**CLUSTER_UNITS, "topics/terragrunt.hcl": unit, "topics/main.tf": module})

    assert [cluster.name for cluster in report.clusters if cluster.declared_topics] == [owner]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("unit", "module"),
    [
        (depends_on("orders") + 'inputs = { target = ["legacy:9092"] }\n', TOPICS),
        (depends_on("orders") + generated('["legacy:9092"]'), TOPIC),
        (
            depends_on("orders")
            + depends_on("dns")
            + "inputs = { target = dependency.dns.outputs.hosts }\n",
            TOPICS,
        ),
        (depends_on("orders"), CLOUD_TOPIC),
        (depends_on("topics"), TOPICS),
        (BOTH, TOPICS),
        ("", msk("east") + msk("west") + MSK_TOPIC),
    ],
)
def test_topics_that_may_be_for_another_cluster_are_checked_separately(
    unit: str, module: str
) -> None:
    report = audit_units({**CLUSTER_UNITS, "topics/terragrunt.hcl": unit, "topics/main.tf": module})

    assert [cluster.nodes for cluster in report.clusters if cluster.declared_topics] == [()]


def test_declared_cluster_gets_the_topics_of_a_discovered_unit(audit: Audit) -> None:
    topics = {"topics/terragrunt.hcl": BOTH + FROM_ORDERS, "topics/main.tf": TOPICS}

    report = audit(
        {**CLUSTER_UNITS, **topics, ".kafkalint.yaml": "clusters:\n  shop: {path: orders}\n"}
    )

    assert [cluster.id for cluster in report.clusters if cluster.declared_topics] == ["shop"]


def test_subnets_of_a_dependency_prove_no_zones() -> None:
    module = """\
variable "subnets" {}
resource "aws_msk_cluster" "orders" {
  number_of_broker_nodes = 3
  broker_node_group_info { client_subnets = var.subnets }
}
"""
    unit = """\
terraform { source = "../../modules/msk" }
dependency "vpc" { config_path = "../vpc" }
inputs = { subnets = dependency.vpc.outputs.private_subnets }
"""
    statuses = statuses_of({"modules/msk/main.tf": module, "prod/kafka/terragrunt.hcl": unit})
    assert (statuses["zones"], statuses["quorum"]) == ("unknown: dependency.vpc", "met")


def test_unmerged_include_supplies_the_source_but_no_inputs(tree: Tree) -> None:
    module = example("msk")["main.tf"].replace("factor=3", "factor=${var.copies}")
    tree(
        {
            "modules/bus/main.tf": module + 'variable "copies" { default = 1 }\n',
            "shared.hcl": 'locals { source = "../modules//bus" }\ninputs = { copies = 3 }\n',
            "prod/terragrunt.hcl": 'include "shared" {\n  path = "../shared.hcl"\n'
            '  expose = true\n  merge_strategy = "no_merge"\n}\n'
            "terraform { source = include.shared.locals.source }\n",
        }
    )

    assert unmet_requirements()["replication"] == "not-met"
