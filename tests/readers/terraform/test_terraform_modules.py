"""Evaluation of Terraform root modules, module calls, variables and resources."""

import random
import re
from contextlib import chdir
from pathlib import Path

import pytest
from terraform_directories import Read

from kafkalint.interpreters.stacks.assembled_text import LocatedText
from kafkalint.interpreters.stacks.resource import Reference

MODULE = """\
variable "brokers" {
  type    = number
  default = 3
}

variable "properties" {
  type    = map(string)
  default = {}
}

resource "aws_msk_cluster" "this" {
  cluster_name           = var.name
  number_of_broker_nodes = var.brokers

  broker_node_group_info {
    client_subnets = var.subnets
  }

  configuration_info {
    arn      = aws_msk_configuration.this.arn
    revision = aws_msk_configuration.this.latest_revision
  }
}

resource "aws_msk_configuration" "this" {
  name              = "${var.name}-configuration"
  server_properties = join("\\n", [for key, value in var.properties : "${key} = ${value}"])
}

output "arn" {
  value = aws_msk_cluster.this.arn
}
"""
VARIABLES = 'variable "name" {}\nvariable "subnets" { type = list(string) }\n'
CALLS = """\
module "orders" {
  source  = "./modules/msk"
  name    = "orders"
  brokers = 6
  subnets = ["subnet-1", "subnet-2", "subnet-3"]
  properties = {
    "auto.create.topics.enable" = false
    "min.insync.replicas"       = 2
  }
}

module "payments" {
  source  = "./modules/msk"
  name    = "payments"
  subnets = ["subnet-1"]
}

resource "aws_cloudwatch_metric_alarm" "disk" {
  alarm_name = "disk"
  dimensions = { "Cluster Name" = module.orders.arn }
}
"""
FILES = {
    "main.tf": CALLS,
    "modules/msk/main.tf": MODULE,
    "modules/msk/variables.tf": VARIABLES,
}


def test_module_is_audited_once_per_call(read: Read) -> None:
    found = read(FILES)

    assert found.stack.name == "."
    assert found.addresses == [
        "aws_cloudwatch_metric_alarm.disk",
        "module.orders.aws_msk_cluster.this",
        "module.orders.aws_msk_configuration.this",
        "module.payments.aws_msk_cluster.this",
        "module.payments.aws_msk_configuration.this",
    ]
    assert found.data("module.orders.aws_msk_cluster.this", "number_of_broker_nodes") == 6
    assert found.data("module.payments.aws_msk_cluster.this", "number_of_broker_nodes") == 3
    assert found.stack.files == ("main.tf", "modules/msk/main.tf", "modules/msk/variables.tf")


def test_value_origins_list_use_before_definition(read: Read) -> None:
    found = read(FILES)
    given = found.value("module.orders.aws_msk_cluster.this", "number_of_broker_nodes")
    default = found.value("module.payments.aws_msk_cluster.this", "number_of_broker_nodes")

    assert [(o.path, o.line) for o in given.origins] == [
        ("modules/msk/main.tf", 13), ("main.tf", 4),
    ]  # fmt: skip
    assert [(o.path, o.line) for o in default.origins] == [
        ("modules/msk/main.tf", 13), ("modules/msk/main.tf", 3), ("main.tf", 12),
    ]  # fmt: skip
    related = found["module.orders.aws_msk_cluster.this"].related
    assert [(o.path, o.line) for o in related] == [("main.tf", 1)]


def test_computed_attribute_is_a_reference(read: Read) -> None:
    found = read(FILES)

    assert found.value(
        "module.orders.aws_msk_cluster.this", "configuration_info", "arn"
    ).data == Reference("module.orders.aws_msk_configuration.this", "arn")
    assert found.value("aws_cloudwatch_metric_alarm.disk", "dimensions").data[
        "Cluster Name"
    ].data == Reference("module.orders.aws_msk_cluster.this", "arn")


def test_properties_generated_from_map_point_at_its_entries(read: Read) -> None:
    found = read(FILES)
    text = found.value("module.orders.aws_msk_configuration.this", "server_properties").data

    assert text == "auto.create.topics.enable = false\nmin.insync.replicas = 2"
    assert isinstance(text, LocatedText)
    assert [(line.path, line.line) for line in text.lines] == [("main.tf", 7), ("main.tf", 8)]


def test_uncalled_module_is_a_root_with_defaults(read: Read) -> None:
    found = read({k: v for k, v in FILES.items() if k != "main.tf"})
    name = found.value("aws_msk_cluster.this", "cluster_name")

    assert found.stack.name == "modules/msk"
    assert found.data("aws_msk_cluster.this", "number_of_broker_nodes") == 3
    assert name.is_unknown and str(name.reason) == "var.name is set when Terraform runs"
    assert (name.origins[-1].path, name.origins[-1].line) == ("modules/msk/variables.tf", 1)


@pytest.mark.parametrize("comment", ["#", "//", "x = 1 #"])
def test_a_comment_calls_no_module(read: Read, comment: str) -> None:
    found = read(
        {
            "msk/main.tf": 'resource "aws_msk_cluster" "orders" {}',
            "docs/main.tf": f'{comment} kafka: source = "../msk"\n',
        }
    )

    assert found.addresses == ["aws_msk_cluster.orders"]


def test_several_directories_are_several_roots(read: Read) -> None:
    found = read(
        {
            "a/main.tf": 'resource "aws_msk_cluster" "a" {}',
            "b/main.tf": 'resource "aws_msk_cluster" "b" {}',
            "c/main.tf": 'resource "aws_s3_bucket" "c" {}',
        }
    )

    assert [stack.name for stack in found.stacks] == ["a", "b"]


def test_root_is_read_when_only_its_child_module_uses_kafka(read: Read) -> None:
    found = read(
        {
            "main.tf": 'module "streaming" {\n  source = "./streaming"\n  size = var.size\n}',
            "variables.tf": 'variable "size" {\n  default = 3\n}',
            "streaming/main.tf": 'module "it" {\n source = "../it"\n  brokers = var.size\n}',
            "streaming/variables.tf": 'variable "size" {}',
            "it/main.tf": 'resource "aws_msk_cluster" "x" {\n  n = var.brokers\n}',
            "it/variables.tf": 'variable "brokers" {}',
        }
    )

    assert found.addresses == ["module.streaming.module.it.aws_msk_cluster.x"]
    assert found.data("module.streaming.module.it.aws_msk_cluster.x", "n") == 3


def test_modules_may_have_count_and_for_each(read: Read) -> None:
    found = read(
        {
            "main.tf": """\
module "each" {
  source   = "./msk"
  for_each = toset(["eu", "us"])
  name     = "kafka-${each.key}"
}
module "two" {
  source = "./msk"
  count  = 2
  name   = "kafka-${count.index}"
}
module "none" {
  source = "./msk"
  count  = 0
  name   = "none"
}
module "perhaps" {
  source = "./msk"
  count  = var.wanted ? 1 : 0
  name   = "perhaps"
}
variable "wanted" {}
output "names" {
  value = [for m in module.each : m.name]
}
resource "aws_sns_topic" "x" {
  name  = join(",", [for m in module.each : m.name])
  other = module.two[1].name
}
""",
            "msk/main.tf": """\
variable "name" {}
resource "aws_msk_cluster" "x" {
  cluster_name = var.name
}
output "name" {
  value = aws_msk_cluster.x.cluster_name
}
""",
        }
    )

    assert found.addresses == [
        "aws_sns_topic.x",
        'module.each["eu"].aws_msk_cluster.x',
        'module.each["us"].aws_msk_cluster.x',
        "module.perhaps[*].aws_msk_cluster.x",
        "module.two[0].aws_msk_cluster.x",
        "module.two[1].aws_msk_cluster.x",
    ]
    assert found.data('module.each["us"].aws_msk_cluster.x', "cluster_name") == "kafka-us"
    assert found.data("aws_sns_topic.x", "name") == "kafka-eu,kafka-us"
    assert found.data("aws_sns_topic.x", "other") == "kafka-1"
    perhaps = found["module.perhaps[*].aws_msk_cluster.x"]
    assert str(perhaps.uncertain) == "var.wanted is set when Terraform runs"
    assert found.data(perhaps.address, "cluster_name") == "perhaps"


def test_resources_may_have_count_and_for_each(read: Read) -> None:
    found = read(
        {
            "main.tf": """\
resource "aws_msk_cluster" "count" {
  count = length(local.names)
  cluster_name = local.names[count.index]
}
resource "aws_msk_cluster" "each" {
  for_each     = local.sizes
  cluster_name = each.key
  number_of_broker_nodes = each.value.brokers
}
resource "aws_msk_cluster" "none" {
  count = var.create ? 1 : 0
}
resource "aws_msk_cluster" "perhaps" {
  count        = var.unknown
  cluster_name = "it"
}
locals {
  names = ["a", "b"]
  sizes = { big = { brokers = 6 }, small = { brokers = 3 } }
}
variable "create" { default = false }
variable "unknown" {}
resource "aws_sns_topic" "x" {
  all   = aws_msk_cluster.count[*].cluster_name
  each  = values(aws_msk_cluster.each)[*].arn
  none  = try(aws_msk_cluster.none[0].arn, "none")
  one   = one(aws_msk_cluster.none[*].arn)
  some  = aws_msk_cluster.perhaps[0].arn
  many  = aws_msk_cluster.perhaps[*].arn
}
"""
        }
    )

    assert found.addresses == [
        "aws_msk_cluster.count[0]",
        "aws_msk_cluster.count[1]",
        'aws_msk_cluster.each["big"]',
        'aws_msk_cluster.each["small"]',
        "aws_msk_cluster.perhaps[*]",
        "aws_sns_topic.x",
    ]
    assert found.data('aws_msk_cluster.each["big"]', "number_of_broker_nodes") == 6
    assert (
        str(found["aws_msk_cluster.perhaps[*]"].uncertain)
        == "var.unknown is set when Terraform runs"
    )
    assert not found["aws_msk_cluster.count[0]"].uncertain
    assert found.data("aws_sns_topic.x", "all") == ["a", "b"]
    assert found.data("aws_sns_topic.x", "none") == "none"
    assert found.value("aws_sns_topic.x", "one").is_absent
    assert [item.data for item in found.value("aws_sns_topic.x", "each").data] == [
        Reference('aws_msk_cluster.each["big"]', "arn"),
        Reference('aws_msk_cluster.each["small"]', "arn"),
    ]
    some = found.value("aws_sns_topic.x", "some")
    assert some.data == Reference("aws_msk_cluster.perhaps[*]", "arn")
    assert found.value("aws_sns_topic.x", "many").is_unknown


def test_an_argument_of_another_resource_is_its_value(read: Read) -> None:
    found = read(
        {
            "main.tf": """\
resource "aws_msk_cluster" "x" {
  cluster_name = "orders"
  broker_node_group_info {
    client_subnets = [aws_subnet.a.id]
  }
}
resource "aws_subnet" "a" {
  availability_zone = "eu-west-1a"
}
resource "aws_cloudwatch_metric_alarm" "x" {
  name    = aws_msk_cluster.x.cluster_name
  subnets = aws_msk_cluster.x.broker_node_group_info[0].client_subnets
  zone    = aws_subnet.a.availability_zone
  brokers = aws_msk_cluster.x.bootstrap_brokers_tls
}
"""
        }
    )
    alarm = "aws_cloudwatch_metric_alarm.x"

    assert found.data(alarm, "name") == "orders"
    assert found.data(alarm, "zone") == "eu-west-1a"
    assert found.value(alarm, "subnets").data[0].data == Reference("aws_subnet.a", "id")
    assert found.value(alarm, "brokers").data == Reference(
        "aws_msk_cluster.x", "bootstrap_brokers_tls"
    )


def test_blocks_are_lists_and_dynamic_ones_are_written_out(read: Read) -> None:
    found = read(
        {
            "main.tf": """\
resource "aws_msk_cluster" "x" {
  logging_info {
    broker_logs {
      s3 {
        enabled = true
      }
    }
  }
  dynamic "client_authentication" {
    for_each = var.scram ? [true] : []
    content {
      sasl {
        scram = client_authentication.value
      }
    }
  }
  dynamic "open_monitoring" {
    for_each = var.unknown ? [1] : []
    content {}
  }
  dynamic "encryption_info" {
    for_each = []
    content {}
  }
  dynamic "rule" {
    for_each = { a = 1, b = 2 }
    iterator = it
    content {
      name  = it.key
      value = it.value
    }
  }
}
variable "scram" { default = true }
variable "unknown" {}
"""
        }
    )
    cluster = found["aws_msk_cluster.x"]

    assert found.data(cluster.address, "logging_info", "broker_logs", "s3", "enabled") is True
    assert found.data(cluster.address, "client_authentication", "sasl", "scram") is True
    assert cluster.value("open_monitoring").is_unknown
    assert [block.data["name"].data for block in cluster.blocks("rule")] == ["a", "b"]
    assert cluster.value("encryption_info").is_absent and not cluster.has("encryption_info")
    assert cluster.value("encryption_info").origins[0].line == 21


def test_parses_syntax_before_terraform_0_12(read: Read) -> None:
    found = read(
        {
            "main.tf": """\
resource "aws_msk_cluster" "x" {
  number_of_broker_nodes = "${length(var.zones)}"
  client_subnets         = ["${aws_subnet.kafka.*.id}"]
  security_groups        = ["${aws_security_group.a.id}", "sg-1"]
  tags                   = "${map("a", "b")}"
}
resource "aws_subnet" "kafka" {
  count             = "${length(var.zones)}"
  availability_zone = "${element(var.zones, count.index)}"
}
resource "aws_security_group" "a" {}
variable "zones" {
  type    = "list"
  default = ["a", "b", "c"]
}
"""
        }
    )

    assert found.data("aws_msk_cluster.x", "number_of_broker_nodes") == 3
    assert [item.data for item in found.value("aws_msk_cluster.x", "client_subnets").data] == [
        Reference(f"aws_subnet.kafka[{n}]", "id") for n in range(3)
    ]
    assert found.value("aws_msk_cluster.x", "security_groups").data[1].data == "sg-1"
    assert found.data("aws_msk_cluster.x", "tags") == {"a": "b"}
    assert found.data("aws_subnet.kafka[2]", "availability_zone") == "c"


def test_lifecycle_guards(read: Read) -> None:
    found = read(
        {
            "main.tf": """\
resource "aws_msk_cluster" "kept" {
  lifecycle {
    prevent_destroy = true
  }
}
resource "aws_msk_cluster" "open" {
  lifecycle {
    create_before_destroy = true
  }
}
"""
        }
    )

    guard = found["aws_msk_cluster.kept"].guards["prevent_destroy"]
    assert guard.data is True and guard.origins[0].line == 3
    assert found["aws_msk_cluster.open"].guards == {}
    assert not found["aws_msk_cluster.open"].arguments


def test_file_names_decide_the_precedence_of_variables_and_overrides(read: Read) -> None:
    found = read(
        {
            "main.tf": 'resource "aws_msk_cluster" "x" {\n  a = var.a\n  b = var.b\n  c = 1\n}',
            "variables.tf": 'variable "a" { default = 1 }\nvariable "b" { default = 1 }',
            "terraform.tfvars": "a = 2\nb = 2\n",
            "z.auto.tfvars": "b = 3\n",
            "a.auto.tfvars.json": '{"b": 4}',
            "example.tfvars": "a = 9\n",
            "main_override.tf": 'resource "aws_msk_cluster" "x" {\n  c = 2\n}',
            "more.tf": 'resource "aws_msk_topic" "t" {\n  name = "t-${var.a}"\n}',
        }
    )

    assert found.data("aws_msk_cluster.x", "a") == 2
    assert found.data("aws_msk_cluster.x", "b") == 3
    assert found.data("aws_msk_cluster.x", "c") == 2
    assert found.data("aws_msk_topic.t", "name") == "t-2"
    origin = found.value("aws_msk_cluster.x", "b").origins[-1]
    assert (origin.path, origin.line) == ("z.auto.tfvars", 1)


VARIABLES = """\
variable "a" { default = 1 }
variable "b" { default = 1 }
resource "aws_msk_cluster" "x" {
  a = var.a
  b = var.b
}
"""


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        ({"prod.tfvars": "a = 2"}, [(2, 1)]),
        ({"terraform.tfvars": "a = 4\nb = 4", "env/prod/x.tfvars": "a = 2"}, [(2, 4)]),
        ({"config/dev.tfvars": "a = 5", "prod.tfvars.json": '{"a": 2}'}, [(2, 1), (5, 1)]),
        ({"common.tfvars": "a = 4\nb = 4", "production.tfvars": "a = 2"}, [(2, 4)]),
        ({"eu-prod.tfvars": "a = 2", "us-prod.tfvars": "b = 5"}, [(1, 5), (2, 1)]),
        ({"env/prod/x.tfvars": "a = 2", "env/prod/y.tfvars": "b = 5"}, [(2, 5)]),
        ({"prod/terraform.tfvars": "a = 2", "dev/terraform.tfvars": "b = 5"}, [(1, 5), (2, 1)]),
        (
            {"prod.tfvars": "a = 2", "prod.secrets.tfvars": "b = 3", "qa.tfvars": "a = 4"},
            [(2, 3), (4, 1)],
        ),
        ({"dev.tfvars": "a = 4"}, [(1, 1), (4, 1)]),
        ({"other.tfvars": "c = 4", "backend.tfvars": "a = 4"}, [(1, 1)]),
        ({"prod/main.tf": "", "prod/prod.tfvars": "a = 4"}, [(1, 1)]),
    ],
)
def test_root_is_evaluated_with_each_set_of_variable_files(
    read: Read, files: dict[str, str], expected: list[tuple[int, int]]
) -> None:
    clusters = [stack.resources[0] for stack in read({"main.tf": VARIABLES, **files}).stacks]

    assert sorted((x.value("a").data, x.value("b").data) for x in clusters) == expected


def test_tofu_file_replaces_tf_file(read: Read) -> None:
    found = read(
        {
            "main.tf": 'resource "aws_msk_cluster" "terraform" {}',
            "main.tofu": 'resource "aws_msk_cluster" "tofu" {}',
        }
    )

    assert found.addresses == ["aws_msk_cluster.tofu"]


def test_malformed_file_is_reported_and_others_are_audited(read: Read) -> None:
    found = read(
        {
            "main.tf": 'resource "aws_msk_cluster" "x" {\n  n = local.brokers\n}',
            "broken.tf": "locals {\n  brokers = = 3\n}\n",
        }
    )

    assert found.addresses == ["aws_msk_cluster.x"]
    assert found.notices[0].startswith("unreadable broken.tf:2 ")
    assert str(found.stack.incomplete_reason) == "broken.tf in the same directory cannot be read"
    value = found.value("aws_msk_cluster.x", "n")
    assert (
        str(value.reason)
        == "local.brokers is not declared: broken.tf in the same directory cannot be read"
    )


def test_module_called_by_malformed_file_is_read_as_root(read: Read) -> None:
    found = read({**FILES, "main.tf": CALLS + "oops = = 1\n"})

    assert [stack.name for stack in found.stacks] == [".", "modules/msk"]
    assert found.addresses == ["aws_msk_cluster.this", "aws_msk_configuration.this"]


def test_modules_and_locals_in_circles_are_unknown(read: Read) -> None:
    found = read(
        {
            "main.tf": """\
locals {
  a = local.b
  b = local.a
}
module "kafka" {
  source = "./a"
}
resource "aws_msk_cluster" "x" {
  n    = local.a
  next = aws_msk_cluster.x.next
}
""",
            "a/main.tf": 'module "kafka" {\n  source = "../b"\n}\n',
            "b/main.tf": 'module "kafka" {\n  source = "../a"\n}\nresource "x" "y" {}\n',
        }
    )

    assert "refers to itself" in str(found.value("aws_msk_cluster.x", "n").reason)
    assert "refers to itself" in str(found.value("aws_msk_cluster.x", "next").reason)
    assert found.addresses == ["aws_msk_cluster.x", "module.kafka.module.kafka.x.y"]


@pytest.mark.parametrize("seed", range(6))
def test_the_order_of_files_and_blocks_changes_nothing(read: Read, seed: int) -> None:
    def arguments_of(files: dict[str, str], directory: str) -> list[str]:
        Path(directory).mkdir()
        with chdir(directory):
            found = read(files)
        return sorted(
            f"{resource.address} {name} {value.data!r} {value.reason}"
            for stack in found.stacks
            for resource in stack.resources
            for name, value in resource.arguments.items()
        )

    def without_locations(lines: list[str]) -> list[str]:
        return [re.sub(r"@ [^>]*>|Span\([^)]*\)", "", line) for line in lines]

    order = random.Random(seed)
    blocks = [f"{block}\n}}\n" for block in CALLS.split("\n}\n") if block.strip()]
    order.shuffle(blocks)
    names = ["a.tf", "b.tf", "c.tf", "d.tf"]
    order.shuffle(names)
    scattered = dict.fromkeys(names, "")
    for number, block in enumerate(blocks):
        scattered[names[number % len(names)]] += block
    items = [*scattered.items(), *list(FILES.items())[1:]]
    order.shuffle(items)

    shuffled = without_locations(arguments_of(dict(items), "shuffled"))
    assert shuffled == without_locations(arguments_of(FILES, "original"))


def test_remote_kafka_modules_are_unknown_and_reported(read: Read) -> None:
    found = read(
        {
            "main.tf": """\
module "vpc" {
  source = "git::https://example.com/network.git"
}
module "kafka" {
  source  = "example/kafka-streaming/aws"
  subnets = module.vpc.subnets
}
module "missing" {
  source = "./modules/msk"
}
resource "aws_msk_cluster" "x" {
  subnets = module.vpc.subnets
}
"""
        }
    )

    assert found.notices == [
        "unreadable main.tf:4 module kafka is not evaluated: example/kafka-streaming/aws is not "
        "installed: run `terraform init` to fetch it, or run "
        "`(terraform init >&2 && "
        "terraform plan -out=tfplan >&2 && terraform show -json tfplan) | kafkalint check -`",
        "unreadable main.tf:8 module missing is not evaluated: no module in modules/msk; "
        "correct its source",
    ]
    assert "is not installed" in str(found.value("aws_msk_cluster.x", "subnets").reason)


def test_user_variables_take_precedence(read: Read) -> None:
    files = {
        "main.tf": 'resource "aws_msk_cluster" "x" {\n  a = var.a\n  b = var.b\n}',
        "variables.tf": 'variable "a" { type = number }\nvariable "b" { type = list(string) }',
        "terraform.tfvars": "a = 2\n",
    }
    found = read(files, {"a": "6", "TF_VAR_a": "7", "TF_VAR_b": '["x", "y"]'})

    assert found.data("aws_msk_cluster.x", "a") == 6
    assert found.data("aws_msk_cluster.x", "b") == ["x", "y"]


def test_user_variable_file_overrides_directory_files(
    read: Read,
) -> None:
    files = {
        "main.tf": 'resource "aws_msk_cluster" "x" {\n  a = var.a\n  b = var.b\n}',
        "variables.tf": 'variable "a" {}\nvariable "b" {}',
        "terraform.tfvars": "a = 2\nb = 2\n",
        "environments/production.tfvars": "\na = 9\n",
        "more.tfvars.json": r'{"b": [1, "${a:b}\/"]}',
    }
    found = read(files, {}, ["environments/production.tfvars", "more.tfvars.json"])

    assert found.data("aws_msk_cluster.x", "a") == 9
    assert found.data("aws_msk_cluster.x", "b") == [1, "${a:b}/"]
    origin = found.value("aws_msk_cluster.x", "a").origins[-1]
    assert (origin.path, origin.line) == ("environments/production.tfvars", 2)


def test_override_merges_lifecycle_by_argument(read: Read) -> None:
    resource = 'resource "aws_msk_cluster" "this" {{\n  lifecycle {{ {} }}\n}}'
    files = {
        "main.tf": resource.format("prevent_destroy = true"),
        "override.tf": resource.format("ignore_changes = [tags]"),
    }
    cluster = read(files)["aws_msk_cluster.this"]
    assert cluster.guards["prevent_destroy"].data is True
    assert cluster.ignored_changes == "tags"
