"""If a variable supplies a bad value, the finding points first at the line that sets it."""

import json
import textwrap
from collections.abc import Mapping
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from directories import Tree, commit, write
from invocation import Cli, audit_files, run_cli

from kafkalint.audit import Inputs, Options, audit_with_sources, with_edits
from kafkalint.engine.findings import Finding

MIN_ISR = "min-isr-too-low"
PLAINTEXT = "client-listener-plaintext"
UNCLEAN = "unclean-leader-election-enabled"
ONE_REPLICA = "replication-factor-below-two"

MODULE = "modules/bus/main.tf"
MSK_MODULE = """\
resource "aws_msk_configuration" "bus" {{
  server_properties = {properties}
}}
resource "aws_msk_cluster" "bus" {{
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  broker_node_group_info {{ client_subnets = ["subnet-a", "subnet-b", "subnet-c"] }}
  configuration_info {{
    arn      = aws_msk_configuration.bus.arn
    revision = aws_msk_configuration.bus.latest_revision
  }}
  encryption_info {{
    encryption_in_transit {{
      client_broker = {encryption}
    }}
  }}
}}
variable "in_sync" {{
  default = {default}
}}
variable "options" {{ default = {{}} }}
"""
USE = f"{MODULE}:3"
TOPIC = """\
resource "kafka_topic" "this" {
  name               = var.name
  partitions         = 6
  replication_factor = var.copies
}
variable "name" {}
variable "copies" { default = 1 }
"""
COMPOSE = """\
services:
  kafka:
    image: confluentinc/cp-kafka:${RELEASE:-7.9.0}
    environment:
      KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: ${UNCLEAN:-false}
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://${HOST:-kafka}:9092
      KAFKA_ZOOKEEPER_CONNECT: zookeeper.example.com:2181
"""
CHART = {
    "bus/Chart.yaml": "apiVersion: v2\nname: bus\nversion: 1.0.0\n",
    "bus/values.yaml": "inSync: 2\ntls: true\nconfig: {}\n",
    "bus/templates/kafka.yaml": """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus}
spec:
  kafka:
    replicas: 3
    listeners:
      - name: main
        port: 9093
        type: internal
        tls: {{ .Values.tls }}
    config:
      default.replication.factor: 3
      min.insync.replicas: {{ .Values.inSync }}
      {{- range $key, $value := .Values.config }}
      {{ $key }}: {{ $value }}
      {{- end }}
""",
}
WRAPPER_CHART = {
    "Chart.yaml": """\
apiVersion: v2
name: bus
version: 1.0.0
dependencies:
  - {name: kafka, version: 30.1.8, repository: "https://charts.bitnami.com/bitnami"}
""",
    "values.yaml": "kafka:\n  extraConfig: |\n    default.replication.factor=3\n",
}
ROLE_TEMPLATE = "roles/kafka/templates/server.properties.j2"
GROUP_VARS = "inventories/prod/group_vars/kafka.yml"
ROLE = {
    "site.yml": "- hosts: kafka\n  roles: [kafka]\n",
    "inventories/prod/hosts.ini": "[kafka]\nk1 id=1\nk2 id=2\nk3 id=3\n",
    "roles/kafka/defaults/main.yml": 'in_sync: 2\nmin_isr: "{{ in_sync }}"\nextra: {}\n',
    "roles/kafka/tasks/main.yml": (
        "- template: {src: server.properties.j2, dest: /etc/kafka/server.properties}\n"
    ),
    ROLE_TEMPLATE: """\
broker.id={{ id }}
zookeeper.connect=z1:2181,z2:2181,z3:2181
default.replication.factor=3
min.insync.replicas={{ min_isr | int }}
{% for key, value in extra.items() %}
{{ key }}={{ value }}
{% endfor %}
""",
}
STACK = """\
Parameters:
  InSync: {Type: Number, Default: 2}
Resources:
  Settings:
    Type: AWS::MSK::Configuration
    Properties:
      ServerProperties: !Sub |
        default.replication.factor=3
        min.insync.replicas=${InSync}
  Cluster:
    Type: AWS::MSK::Cluster
    Properties:
      KafkaVersion: 3.9.x
      NumberOfBrokerNodes: 3
      ConfigurationInfo: {Arn: !Ref Settings, Revision: !GetAtt Settings.LatestRevision.Revision}
"""


def msk_module(
    in_sync: str = "${var.in_sync}",
    *,
    copies: str = "3",
    properties: str = "",
    encryption: str = '"TLS"',
    default: int = 2,
) -> str:
    lines = f"<<-END\n    min.insync.replicas={in_sync}\n    default.replication.factor={copies}"
    properties = properties or f"{lines}\n  END"
    return MSK_MODULE.format(properties=properties, encryption=encryption, default=default)


def module_call(arguments: str = "", source: str = "../modules/bus", name: str = "bus") -> str:
    return f'module "{name}" {{\n  source = "{source}"\n  {arguments}\n}}\n'


BAD_INPUT = {MODULE: msk_module(), "prod/main.tf": module_call("in_sync = 1")}
FROM_VARIABLE = {
    MODULE: msk_module(),
    "prod/main.tf": module_call("in_sync = var.isr") + 'variable "isr" {}\n',
}


def findings(rule: str, inputs: Inputs | None = None) -> list[Finding]:
    report = audit_files(select=(rule,), inputs=inputs or Inputs())
    return list(report.findings)


def lines(finding: Finding) -> list[str]:
    return [f"{location.path}:{location.line}" for location in finding.locations]


def json_report(*arguments: str) -> Any:
    return run_cli("check", "--env", "production", "--format", "json", *arguments).json


class Supplied(NamedTuple):
    """A deployment in which a variable supplies a value that violates a rule.

    `input` is the "path:line" that sets the variable, and `use` the one that reads it.
    `assignment` is the line that the fix should advise.
    """

    files: Mapping[str, str]
    input: str
    use: str
    assignment: str
    rule: str = MIN_ISR


SUPPLIED = {
    "module input": Supplied(BAD_INPUT, "prod/main.tf:3", USE, "in_sync = 2"),
    "nested modules": Supplied(
        {
            MODULE: msk_module(),
            "modules/platform/main.tf": module_call("in_sync = var.isr", "../bus")
            + 'variable "isr" {}',
            "prod/main.tf": module_call("isr = 1", "../modules/platform"),
        },
        "prod/main.tf:3",
        USE,
        "isr = 2",
    ),
    "member of an object": Supplied(
        {
            MODULE: msk_module("${var.options.isr}"),
            "prod/main.tf": module_call("options = {\n isr = 1\n }"),
        },
        "prod/main.tf:4",
        USE,
        "isr = 2",
    ),
    "map of settings": Supplied(
        {
            MODULE: msk_module(properties='join("\\n", [for k, v in var.options : "${k}=${v}"])'),
            "prod/main.tf": module_call(
                'options = {\n"num.partitions" = 6\n"min.insync.replicas" = 1\n}'
            ),
        },
        "prod/main.tf:5",
        f"{MODULE}:2",
        '"min.insync.replicas" = 2',
    ),
    "locals": Supplied(
        {
            MODULE: msk_module("${local.isr}")
            + "locals { isr = min(var.options.most, var.in_sync) }",
            "prod/main.tf": "locals {\n wanted = 1\n}\n"
            + module_call("in_sync = local.wanted\n options = { most = 2 }"),
        },
        "prod/main.tf:2",
        USE,
        "wanted = 2",
    ),
    "variable file": Supplied(
        {**FROM_VARIABLE, "prod/terraform.tfvars": "isr = 1\n"},
        "prod/terraform.tfvars:1",
        USE,
        "isr = 2",
    ),
    "template file": Supplied(
        {
            **BAD_INPUT,
            MODULE: msk_module(
                properties='templatefile("${path.module}/b.tftpl", { n = var.in_sync })'
            ),
            "modules/bus/b.tftpl": "default.replication.factor=3\nmin.insync.replicas=${n}\n",
        },
        "prod/main.tf:3",
        "modules/bus/b.tftpl:2",
        "in_sync = 2",
    ),
    "argument of a resource": Supplied(
        {
            MODULE: msk_module(encryption="var.options.transport"),
            "prod/main.tf": module_call('options = {\n transport = "PLAINTEXT"\n }'),
        },
        "prod/main.tf:4",
        f"{MODULE}:17",
        'transport = "TLS"',
        PLAINTEXT,
    ),
    "chart value": Supplied(
        {**CHART, "bus/values-prod.yaml": "inSync: 1\n"},
        "bus/values-prod.yaml:1",
        "bus/templates/kafka.yaml:14",
        "inSync: 2",
    ),
    "boolean in a map of chart values": Supplied(
        {
            **CHART,
            "bus/values.yaml": "inSync: 2\nconfig: {unclean.leader.election.enable: false}\n",
            "bus/values-prod.yaml": "config:\n  unclean.leader.election.enable: true\n",
        },
        "bus/values-prod.yaml:2",
        "bus/templates/kafka.yaml:16",
        "unclean.leader.election.enable: false",
        UNCLEAN,
    ),
    "group variable": Supplied(
        {**ROLE, GROUP_VARS: "in_sync: 1\n"}, f"{GROUP_VARS}:1", f"{ROLE_TEMPLATE}:4", "in_sync: 2"
    ),
    "dictionary of group variables": Supplied(
        {**ROLE, GROUP_VARS: 'extra:\n  unclean.leader.election.enable: "true"\n'},
        f"{GROUP_VARS}:2",
        f"{ROLE_TEMPLATE}:6",
        "unclean.leader.election.enable: false",
        UNCLEAN,
    ),
    "variable of Compose": Supplied(
        {"compose.yml": COMPOSE, ".env": "UNCLEAN=true\n"},
        ".env:1",
        "compose.yml:5",
        "UNCLEAN=false",
        UNCLEAN,
    ),
    "parameter file": Supplied(
        {"msk.yaml": STACK, "params/prod.yaml": "Parameters:\n  InSync: 1\n"},
        "params/prod.yaml:2",
        "msk.yaml:9",
        "InSync: 2",
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", SUPPLIED)
def test_finding_points_at_the_input_and_its_advice_resolves_it(name: str, tree: Tree) -> None:
    supplied = SUPPLIED[name]
    tree(supplied.files)

    [finding] = findings(supplied.rule)

    assert lines(finding)[0] == supplied.input
    assert supplied.use in lines(finding)[1:]
    verb = "Move clients to TLS, then set" if supplied.rule == PLAINTEXT else "Set"
    assert finding.short_fix.startswith(f"{verb} `{supplied.assignment}`")

    file = Path(finding.locations[0].path)
    text = file.read_text().split("\n")
    number = finding.locations[0].line - 1
    indent = text[number].removesuffix(text[number].lstrip())
    text[number] = indent + supplied.assignment
    file.write_text("\n".join(text))
    assert findings(supplied.rule) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", ["nested modules", "template file", "group variable", "variable of Compose"]
)
def test_edit_changes_only_the_input(name: str, tree: Tree) -> None:
    supplied = SUPPLIED[name]
    tree(supplied.files)

    audit = audit_with_sources(["."], Options("production", select=(supplied.rule,)))
    [finding] = with_edits(audit.report, audit.sources).findings

    [edit] = finding.solution.edits
    assert f"{edit.path}:{edit.line}" == supplied.input
    assert edit.new[0].strip() == supplied.assignment


@pytest.mark.parametrize(
    ("language", "text"),
    [("en", "`in_sync` in prod/main.tf:3"), ("ko", "prod/main.tf:3의 `in_sync`")],
)
def test_full_fix_names_the_input(language: str, text: str, tree: Tree) -> None:
    tree(BAD_INPUT)

    [finding] = findings(MIN_ISR)

    assert text in finding._replace(language=language).with_advice().fix.split("\n\n")[0]
    assert finding.solution.manual == ()


@pytest.mark.parametrize(
    ("module", "advice"),
    [
        (msk_module("${var.in_sync * 1 - 1}"), "Set `min.insync.replicas=2` by changing `in_sync`"),
        (
            msk_module("${var.in_sync - 1}", copies="${var.in_sync + 1}"),
            "Set `min.insync.replicas=2` through a new variable",
        ),
    ],
)
def test_input_gets_no_value_that_would_be_wrong(module: str, advice: str, tree: Tree) -> None:
    tree({MODULE: module, "prod/main.tf": module_call("in_sync = 2")})

    [finding] = findings(MIN_ISR)

    assert finding.short_fix.startswith(advice)


def test_switch_is_an_input_but_a_compared_variable_is_not(tree: Tree) -> None:
    module = msk_module(
        '${var.options.tier == "gold" ? 2 : 1}', encryption='var.options.tls ? "TLS" : "PLAINTEXT"'
    )
    tree(
        {
            MODULE: module,
            "prod/main.tf": module_call('options = {\n tier = "silver"\n tls = false\n }'),
        }
    )

    assert lines(findings(MIN_ISR)[0])[0] == USE
    assert lines(findings(PLAINTEXT)[0])[0] == "prod/main.tf:5"


def test_variable_that_is_only_a_part_of_the_value_is_not_primary(tree: Tree) -> None:
    tree({"compose.yml": COMPOSE, ".env": "HOST=kafka\n"})

    assert lines(findings(PLAINTEXT)[0])[0] == "compose.yml:6"


def test_variable_that_is_the_tag_of_an_image_supplies_the_version(tree: Tree) -> None:
    tree({"compose.yml": COMPOSE, ".env": "RELEASE=6.2.0\n"})

    [finding] = findings("kafka-version-unsupported")

    assert lines(finding)[:2] == [".env:1", "compose.yml:3"]
    assert finding.short_fix.endswith(". The value comes from `RELEASE`.")


def test_wrong_key_is_reported_where_it_is_written(tree: Tree) -> None:
    tree({"compose.yml": COMPOSE + "      KAFKA_NUM_PARTITONS: ${N}\n", ".env": "N=6\n"})

    [finding] = findings("unknown-key")

    assert lines(finding)[0] == "compose.yml:8"
    assert ".env" not in finding.fix


def test_missing_setting_is_not_reported_at_the_input_of_another(tree: Tree) -> None:
    tree({**ROLE, GROUP_VARS: "in_sync: 2\n"})

    paths = {finding.locations[0].path for finding in findings("broker-rack-missing")}

    assert paths == {ROLE_TEMPLATE}


# Shared findings


def test_callers_with_their_own_inputs_get_their_own_findings(tree: Tree) -> None:
    inputs = {"eu": "in_sync = 1", "us": "in_sync = 1", "ap": "in_sync = 2"}
    tree(
        {MODULE: msk_module()}
        | {f"{name}/main.tf": module_call(text) for name, text in inputs.items()}
    )

    reported = [(lines(finding)[0], finding.also_in) for finding in findings(MIN_ISR)]

    assert reported == [("eu/main.tf:3", ()), ("us/main.tf:3", ())]


def test_callers_that_rely_on_the_default_share_a_finding_and_its_fingerprint(tree: Tree) -> None:
    tree({MODULE: msk_module("1"), "eu/main.tf": module_call(), "us/main.tf": module_call()})
    [hard_coded] = findings(MIN_ISR)
    tree({MODULE: msk_module(default=1)})

    [finding] = findings(MIN_ISR)

    assert lines(finding)[0] == f"{MODULE}:22"
    assert len(finding.also_in) == 1
    assert finding.fingerprint == hard_coded.fingerprint


# Inputs that not every checkout has


def test_ignored_variable_file_is_not_primary(tree: Tree) -> None:
    tree({**FROM_VARIABLE, "prod/terraform.tfvars": "isr = 1\n", ".gitignore": "*.tfvars\n"})
    commit()

    [finding] = findings(MIN_ISR)

    assert lines(finding) == ["prod/main.tf:3", "prod/terraform.tfvars:1", USE]
    assert finding.short_fix.startswith("Set `isr = 2` in prod/terraform.tfvars")


@pytest.mark.parametrize(
    ("files", "inputs", "primary"),
    [
        (FROM_VARIABLE, Inputs(var_files=("../site.tfvars",)), "prod/main.tf:3"),
        (CHART, Inputs(values=("../site.yaml",)), "bus/templates/kafka.yaml:14"),
        (WRAPPER_CHART, Inputs(values=("../site-kafka.yaml",)), "values.yaml:1"),
    ],
)
def test_input_outside_the_repository_is_not_primary(
    tree: Tree, files: Mapping[str, str], inputs: Inputs, primary: str, tmp_path: Path
) -> None:
    settings = "default.replication.factor=3\nmin.insync.replicas=1\n"
    write(tmp_path, {"site.tfvars": "isr = 1\n", "site.yaml": "inSync: 1\n"})
    write(
        tmp_path,
        {"site-kafka.yaml": "kafka:\n  extraConfig: |\n" + textwrap.indent(settings, "    ")},
    )
    tree(files)
    commit()

    [finding] = findings(MIN_ISR, inputs)

    assert lines(finding)[0] == primary
    assert " in ../site" in finding.short_fix


# Suppressions, baselines and pull requests


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "location"),
    [
        ("nested modules", "prod/main.tf:3"),
        ("nested modules", "prod/main.tf:1"),
        ("nested modules", "modules/platform/main.tf:3"),
        ("nested modules", "modules/platform/main.tf:1"),
        ("nested modules", USE),
        ("map of settings", f"{MODULE}:2"),
        ("chart value", "bus/values-prod.yaml:1"),
        ("chart value", "bus/templates/kafka.yaml:14"),
        ("group variable", f"{GROUP_VARS}:1"),
        ("group variable", f"{ROLE_TEMPLATE}:4"),
        ("variable of Compose", ".env:1"),
        ("variable of Compose", "compose.yml:5"),
    ],
)
def test_comment_works_at_the_input_the_use_and_the_call(
    name: str, location: str, tree: Tree
) -> None:
    supplied = SUPPLIED[name]
    path, _, line = location.partition(":")
    text = supplied.files[path].split("\n")
    text.insert(int(line) - 1, f"    # kafkalint: ignore[{supplied.rule}] only a cache")
    tree({**supplied.files, path: "\n".join(text)})

    [finding] = findings(supplied.rule)

    assert finding.suppressed == "only a cache"


def test_comment_on_a_call_covers_no_other_call(tree: Tree) -> None:
    calls = [module_call(f'name = "{name}"', "./topic", name) for name in ("cache", "orders")]
    comment = "# kafkalint: ignore-block[replication] only a cache\n"
    tree({"topic/main.tf": TOPIC, "main.tf": comment + "".join(calls)})

    reasons = {finding.subject: finding.suppressed for finding in findings(ONE_REPLICA)}

    assert reasons == {"topic cache": "only a cache", "topic orders": None}


@pytest.mark.parametrize(
    ("pattern", "reason"), [("prod/", "a cache"), ("modules/", "a cache"), ("staging/", None)]
)
def test_configured_suppression_matches_the_input_or_the_use(
    pattern: str, reason: str | None, tree: Tree
) -> None:
    entry = f"suppress: [{{rule: {MIN_ISR}, files: [{pattern}], reason: a cache}}]\n"
    tree({**BAD_INPUT, ".kafkalint.yaml": entry})

    [finding] = json_report("--select", MIN_ISR)["findings"]

    assert finding["suppressed"] == reason


@pytest.mark.parametrize(
    ("place", "is_new"), [("prod/main.tf", False), (MODULE, False), ("README.md", True)]
)
def test_baseline_matches_the_input_or_the_use(place: str, is_new: bool, tree: Tree) -> None:
    tree(BAD_INPUT)
    json_report("--select", MIN_ISR, "--write-baseline", "accepted.json")
    baseline = json.loads(Path("accepted.json").read_text())
    for entry in baseline["findings"]:
        entry["place"] = place
    Path("accepted.json").write_text(json.dumps(baseline))

    [finding] = json_report("--select", MIN_ISR, "--baseline", "accepted.json")["findings"]

    assert finding["new"] is is_new


def test_moving_a_value_into_an_input_makes_no_finding_new(tree: Tree) -> None:
    tree({MODULE: msk_module("1"), "eu/main.tf": module_call(), "us/main.tf": module_call()})
    base = commit()
    caller = module_call("in_sync = 1")
    tree({MODULE: msk_module(), "eu/main.tf": caller, "us/main.tf": caller})

    report = json_report("--select", MIN_ISR, "--since", base)

    assert [finding["new"] for finding in report["findings"]] == [False, False]


def test_annotations_are_at_the_input(cli: Cli, tree: Tree) -> None:
    tree(BAD_INPUT)

    output = cli("check", "--select", MIN_ISR, "--format=github", "--format=sarif=report.sarif")

    assert "file=prod/main.tf,line=3," in output.stdout
    [result] = json.loads(Path("report.sarif").read_text())["runs"][0]["results"]
    primary = result["locations"][0]["physicalLocation"]
    assert primary["artifactLocation"]["uri"] == "prod/main.tf"
    assert primary["region"]["startLine"] == 3
    assert result["relatedLocations"][0]["physicalLocation"]["artifactLocation"]["uri"] == MODULE
