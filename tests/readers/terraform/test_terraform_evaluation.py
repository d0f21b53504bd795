"""kafkalint tracks unknown values, secrets and source locations through Terraform expressions."""

from typing import Any

import pytest
from terraform_directories import Evaluate, Read

from kafkalint.interpreters.stacks.assembled_text import LocatedText
from kafkalint.interpreters.stacks.resource import Reference, plain
from kafkalint.readers.cloud.platforms import clusters

DECLARED = """
variable "size" {}
variable "list" { type = list(string) }
variable "object" { type = any }
resource "aws_kms_key" "key" {}
data "aws_vpc" "main" {}
locals {
  partly = { known = 1, unknown = var.size }
}
"""


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        ("true || var.size > 3", True),
        ("var.size > 3 || true", True),
        ("false && var.size > 3", False),
        ("var.size > 3 && false", False),
        ("var.size > 3 ? 6 : 6", 6),
        ('var.size == null ? "x" : "x"', "x"),
        ("local.partly.known", 1),
        ("length([var.size, var.size])", 2),
        ("length(local.partly)", 2),
        ("keys(local.partly)", ["known", "unknown"]),
        ("[var.size, 2][1]", 2),
        ('lookup(local.partly, "known", 3)', 1),
        ("merge(local.partly, { unknown = 2 })", {"known": 1, "unknown": 2}),
        ("contains([var.size, 3], 3)", True),
        ("[for x in [var.size, 2] : 5]", [5, 5]),
        ("{ for k, v in local.partly : k => 1 }", {"known": 1, "unknown": 1}),
        ("coalesce(null, 5, var.size)", 5),
        ("try({}.missing, 5)", 5),
        ("try(var.size.missing.x, 5) == 5 || true", True),
        ("aws_kms_key.key == null", False),
        ("aws_kms_key.key.arn != null", True),
        ('aws_kms_key.key.arn == ""', False),
        ('"${var.size}-x" != ""', True),
        ('"${var.size}-x" == null', False),
        ("element([1, var.size], 2)", 1),
        ("concat([1], [2], [3])[2]", 3),
        ("one([7])", 7),
        ('length(distinct([{ n = "a${var.size}" }, { n = "b${var.size}" }]))', 2),
        ("slice([var.size, 1, 2], 1, 3)", [1, 2]),
        ("values(local.partly)[0]", 1),
        ("flatten([[1], [2, [3]]])", [1, 2, 3]),
        ("(var.size > 1 ? { a = 1, b = 2 } : { a = 1, b = 3 }).a", 1),
        ('toset(["a", "b"]) == toset(["b", "a"])', True),
    ],
)
def test_irrelevant_unknown_operand_is_ignored(
    source: str, expected: object, evaluate: Evaluate
) -> None:
    value = evaluate(source, DECLARED)

    assert value.is_known, value
    assert plain(value) == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "reason"),
    [
        ("var.size", "var.size is set when Terraform runs"),
        ("var.size + 1", "var.size is set when Terraform runs"),
        ("!var.size", "var.size is set when Terraform runs"),
        ("-var.size", "var.size is set when Terraform runs"),
        ("true && var.size", "var.size is set when Terraform runs"),
        ("var.size > 3 ? 6 : 3", "var.size is set when Terraform runs"),
        ('"${var.size}-x"', "var.size is set when Terraform runs"),
        ("[1, 2][var.size]", "var.size is set when Terraform runs"),
        ("[for x in var.list : x]", "var.list is set when Terraform runs"),
        ("[for x in [1] : x if var.size > 1]", "var.size is set when Terraform runs"),
        ("{ for x in [1] : var.size => x }", "var.size is set when Terraform runs"),
        ("{ (var.size) = 1 }", "var.size is set when Terraform runs"),
        ("var.list[*].x", "var.list is set when Terraform runs"),
        ("var.object.a.b", "var.object is set when Terraform runs"),
        ("length(var.list)", "var.list is set when Terraform runs"),
        ("contains([var.size], 3)", "the list is unknown"),
        ("coalesce(var.size, 5)", "var.size is set when Terraform runs"),
        ("try(var.size, 5)", "var.size is set when Terraform runs"),
        ("can(var.object.x)", "var.object is set when Terraform runs"),
        ("toset([var.size, 1])", "var.size is set when Terraform runs"),
        ("min(1, var.size)", "var.size is set when Terraform runs"),
        ('aws_kms_key.key.arn == "x"', "aws_kms_key.key.arn is known after apply"),
        ("length(aws_kms_key.key.arn)", "aws_kms_key.key.arn is known after apply"),
        ("aws_kms_key.key.tags_all.a", "aws_kms_key.key.tags_all.a is known after apply"),
        ('data.aws_vpc.main == "x"', "data.aws_vpc.main is read when Terraform runs"),
        ("data.aws_vpc.main.id", "data.aws_vpc.main.id is read when Terraform runs"),
        ("terraform.workspace", "terraform.workspace is set when Terraform runs"),
        ('"${var.size}${var.size}" == ""', "var.size is set when Terraform runs"),
        ("timestamp()", "timestamp() is not evaluated"),
        ('provider::aws::arn_parse("x")', "provider::aws::arn_parse() is not evaluated"),
        ('try(cidrhost("10.0.0.0/8", 1), "10.0.0.1")', "cidrhost() is not evaluated"),
        ('can(cidrhost("10.0.0.0/8", 1))', "cidrhost() is not evaluated"),
        ("var.missing", "var.missing is not declared"),
        ("local.missing", "local.missing is not declared"),
        ("aws_vpc.missing.id", "aws_vpc.missing is not declared"),
        ("module.missing.id", "module.missing is not declared"),
        ("each.key", "each.key cannot be used here"),
        ("[1][5]", "a list has no item 5"),
        ("{}.a", "it has no a"),
        ("upper()", "upper() has invalid arguments"),
        ("null.a", "a null has no a"),
        ('"a" + 1', "expected a number"),
        ("self.arn", "self.arn cannot be used here"),
        ("path.elsewhere", "path.elsewhere depends on where Terraform runs"),
        ('file("/etc/passwd")', "/etc/passwd does not exist or is outside the checked directory"),
        ('file("../../../../../etc/passwd")', "etc/passwd does not exist or is outside"),
        ('file("nowhere")', "nowhere does not exist or is outside the checked directory"),
    ],
)
def test_unknown_value_has_a_reason(source: str, reason: str, evaluate: Evaluate) -> None:
    value = evaluate(source, DECLARED)

    assert value.is_unknown, value
    assert reason in str(value.reason)
    assert value.origins[0].line == 2


def test_variables_are_turned_into_their_types(read: Read) -> None:
    found = read(
        {
            "main.tf": """\
variable "number" {
  type    = number
  default = "3"
}
variable "texts" {
  type    = list(string)
  default = [1, true, "x"]
}
variable "cluster" {
  type = object({
    brokers = optional(number, 3)
    name    = string
    logs    = optional(object({ s3 = optional(bool, true) }), {})
    zone    = optional(string)
  })
  default = { name = "orders" }
}
variable "clusters" {
  type    = map(object({ brokers = optional(number, 3) }))
  default = { a = {}, b = { brokers = 6 } }
}
variable "wrong" {
  type    = number
  default = "three"
}
variable "set" {
  type    = set(string)
  default = ["b", "a", "b"]
}
variable "never_null" {
  default  = 3
  nullable = false
}
variable "old" {
  type    = "map"
  default = { a = 1 }
}
resource "aws_msk_cluster" "x" {
  number   = var.number
  texts    = var.texts
  cluster  = var.cluster
  clusters = var.clusters
  wrong    = var.wrong
  set      = var.set
  null     = var.never_null
  old      = var.old.a
}
""",
            "terraform.tfvars": "never_null = null\n",
        }
    )
    cluster = "aws_msk_cluster.x"

    assert found.data(cluster, "number") == 3
    assert found.data(cluster, "texts") == ["1", "true", "x"]
    assert found.data(cluster, "cluster") == {
        "brokers": 3, "name": "orders", "logs": {"s3": True}, "zone": None,
    }  # fmt: skip
    assert found.data(cluster, "clusters") == {"a": {"brokers": 3}, "b": {"brokers": 6}}
    assert str(found.value(cluster, "wrong").reason).startswith("var.wrong: expected a number")
    assert found.data(cluster, "set") == ["a", "b"]
    assert found.data(cluster, "null") == 3
    assert found.data(cluster, "old") == 1


def test_secrets_stay_secret_through_everything(read: Read) -> None:
    found = read(
        {
            "main.tf": """\
variable "password" {
  default   = "hunter2"
  sensitive = true
}
resource "aws_msk_cluster" "x" {
  direct   = var.password
  text     = "user:${var.password}"
  upper    = upper(var.password)
  list     = [var.password, 1]
  choice   = var.password == "x" ? 1 : 2
  lines    = <<-EOT
    a=${var.password}
  EOT
  encoded  = jsonencode({ a = var.password })
  hidden   = sensitive("x")
  shown    = nonsensitive(var.password)
  partly   = "${var.password}${var.unknown}"
  from_out = module.m.secret
}
module "m" {
  source = "./m"
}
variable "unknown" {}
""",
            "m/main.tf": 'output "secret" {\n  value     = "kafka"\n  sensitive = true\n}\n',
        }
    )
    arguments = found["aws_msk_cluster.x"].arguments

    assert arguments["list"].data[0].sensitive and not arguments["list"].data[1].sensitive
    for name in ("direct", "text", "upper", "lines", "encoded", "hidden", "from_out", "choice"):
        assert arguments[name].sensitive, name
    assert not arguments["shown"].sensitive
    assert arguments["partly"].sensitive and arguments["partly"].known_part is None
    assert "hunter2" not in repr([v for k, v in arguments.items() if k not in ("shown", "list")])


HEREDOC = """\
resource "aws_msk_configuration" "x" {
  server_properties = <<-EOT
    auto.create.topics.enable = false
    min.insync.replicas=${var.min}
    # a comment
    default.replication.factor=${local.factor}
    num.partitions=${var.unknown}
    %{ if var.min > 1 }
    unclean.leader.election.enable=false
    %{ endif }
    %{ for name in ["a", "b"] ~}
    ${name}=1
    %{ endfor ~}
  EOT
}
variable "min" { default = 2 }
variable "unknown" {}
locals {
  factor = min(3, 5)
}
"""


def test_heredoc_lines_keep_their_locations(read: Read) -> None:
    value = read({"main.tf": HEREDOC}).value("aws_msk_configuration.x", "server_properties")

    assert value.is_unknown and str(value.reason) == "var.unknown is set when Terraform runs"
    assert isinstance(value.known_part, LocatedText)
    lines = {
        text.strip(): value.known_part.line(number, value.origins[0])
        for number, text in enumerate(value.known_part.split("\n"), 1)
        if text.strip()
    }
    assert {text: origin.line for text, origin in lines.items()} == {
        "auto.create.topics.enable = false": 3,
        "min.insync.replicas=2": 4,
        "# a comment": 5,
        "default.replication.factor=3": 6,
        "num.partitions=${var.unknown}": 7,
        "unclean.leader.election.enable=false": 9,
        "a=1": 12,
        "b=1": 12,
    }
    span = lines["min.insync.replicas=2"].span
    assert span is not None and (span.column, span.end_column) == (5, 35)


TOPICS = """\
resource "kafka_topic" "all" {
  for_each           = { for topic in %s : topic.name => topic }
  name               = each.key
  partitions         = 3
  replication_factor = each.value.copies
  config             = each.value.config
}
"""
TOPICS_YAML = "- name: orders\n  copies: 1\n  config:\n    retention.ms: '-1'\n"
TOPICS_JSON = '[{"name": "orders",\n"copies": 1, "config": {\n\n"retention.ms": "-1"}}]'


@pytest.mark.parametrize(
    ("name", "content", "decoded"),
    [
        ("topics.yaml", TOPICS_YAML, 'yamldecode(file("${path.module}/topics.yaml"))'),
        ("topics.json", TOPICS_JSON, 'jsondecode(file("topics.json"))'),
        ("main.tf", TOPICS_YAML, f"yamldecode(<<-EOT\n{TOPICS_YAML}EOT\n)"),
    ],
)
def test_decoded_values_keep_source_lines(
    read: Read, name: str, content: str, decoded: str
) -> None:
    before = 2 if name == "main.tf" else 0
    topic = read({name: content, "main.tf": TOPICS % decoded})['kafka_topic.all["orders"]']

    def lines_of(*path: str) -> set[int]:
        origins = topic.value(*path).origins
        return {origin.line - before for origin in origins if origin.path == name}

    assert 2 in lines_of("replication_factor")
    assert lines_of("config", "retention.ms") == {4}


FILES = {
    "main.tf": """\
resource "aws_msk_configuration" "plain" {
  server_properties = file("${path.module}/server.properties")
}
resource "aws_msk_configuration" "template" {
  server_properties = templatefile("${path.module}/server.tftpl", {
    min    = 2
    topics = { orders = 3 }
  })
}
resource "aws_msk_configuration" "module" {
  server_properties = module.m.text
}
resource "aws_msk_configuration" "rest" {
  names = fileset(path.module, "*.properties")
  root  = basename(path.cwd)
}
module "m" {
  source = "./m"
}
""",
    "server.properties": "a=1\nmin.insync.replicas=2\n",
    "server.tftpl": "min=${min}\n%{ for name, count in topics ~}\n${name}=${count}\n%{ endfor ~}\n",
    "m/main.tf": 'output "text" {\n  value = file("${path.module}/kafka.properties")\n}\n',
    "m/kafka.properties": "b=2\n",
}


def test_files_beside_are_read(read: Read) -> None:
    found = read(FILES)
    plain = found.value("aws_msk_configuration.plain", "server_properties")
    template = found.value("aws_msk_configuration.template", "server_properties")

    assert plain.data == "a=1\nmin.insync.replicas=2\n"
    assert [(o.path, o.line) for o in plain.data.lines][:2] == [
        ("server.properties", 1), ("server.properties", 2),
    ]  # fmt: skip
    assert template.data == "min=2\norders=3\n"
    assert [(o.path, o.line) for o in template.data.lines] == [
        ("server.tftpl", 1), ("server.tftpl", 3),
    ]  # fmt: skip
    assert found.data("aws_msk_configuration.module", "server_properties") == "b=2\n"
    rest = "aws_msk_configuration.rest"
    assert found.data(rest, "names") == ["server.properties"]
    assert found.value(rest, "root").is_unknown
    assert "server.tftpl" in found.stack.files


def test_policy_resolves_document_blocks(read: Read) -> None:
    found = read(
        {
            "main.tf": """\
data "aws_iam_policy_document" "x" {
  statement {
    actions   = ["kafka-cluster:*"]
    resources = [aws_msk_cluster.c.arn, "*"]
  }
}
resource "aws_msk_cluster" "c" {}
resource "aws_iam_policy" "x" {
  policy = data.aws_iam_policy_document.x.json
}
"""
        }
    )
    (cluster,) = clusters(found.stack).clusters
    assert cluster.managed is not None
    (grant,) = cluster.managed.grants

    assert grant.actions.data == ("kafka-cluster:*",)
    assert grant.resources.data == ("${aws_msk_cluster.c.arn}", "*")
    assert grant.resources.origins[0].line == 4


def test_reference_survives_pass_through_expressions(evaluate: Evaluate) -> None:
    reference = Reference("aws_kms_key.key", "arn")
    sources: dict[str, Any] = {
        "aws_kms_key.key.arn": None,
        "coalesce(aws_kms_key.key.arn, 1)": None,
        "try(aws_kms_key.key.arn, null)": None,
        'lookup({ a = aws_kms_key.key.arn }, "a")': None,
        "true ? aws_kms_key.key.arn : null": None,
        '"${aws_kms_key.key.arn}"': None,
        "tostring(aws_kms_key.key.arn)": None,
        "element([aws_kms_key.key.arn], 0)": None,
        "one([aws_kms_key.key.arn])": None,
        "flatten([[aws_kms_key.key.arn]])[0]": None,
        "[for k in [aws_kms_key.key] : k.arn][0]": None,
        "compact([aws_kms_key.key.arn])[0]": None,
    }

    for source in sources:
        assert evaluate(source, DECLARED).data == reference, source
