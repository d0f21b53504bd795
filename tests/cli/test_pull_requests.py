"""`--suppressions-from`: no other file takes a deployment of the base out of the check."""

from __future__ import annotations

import json
import re
import subprocess
import sys
from collections.abc import Callable, Mapping
from pathlib import Path
from textwrap import indent
from unittest import mock

import pytest
from effort import effort
from folders import commit, git, write

from kafkalint.cli import run
from kafkalint.cli.pipeline import unjudged_files
from kafkalint.cli.pipeline.audit import Options, audit_paths
from kafkalint.core import processor_time

pytestmark = pytest.mark.conformance

Tree = Callable[[Mapping[str, str]], Path]

RULE = "client-listener-plaintext"
BASE = ("--suppressions-from", "HEAD")
FAILED = (1, 3)
MSK = """\
variable "encryption" {{ default = "{}" }}
resource "aws_msk_cluster" "orders" {{
  cluster_name           = "orders"
  kafka_version          = "3.8.x"
  number_of_broker_nodes = 3
  encryption_info {{
    encryption_in_transit {{ client_broker = var.encryption }}
  }}
}}
"""
PLAN = {
    "format_version": "1.2",
    "planned_values": {
        "root_module": {
            "resources": [
                {
                    "address": "aws_msk_cluster.orders",
                    "mode": "managed",
                    "type": "aws_msk_cluster",
                    "name": "orders",
                    "values": {
                        "cluster_name": "orders",
                        "kafka_version": "3.8.x",
                        "number_of_broker_nodes": 3,
                        "encryption_info": [{"encryption_in_transit": [{"client_broker": "TLS"}]}],
                    },
                }
            ]
        }
    },
}
COMPOSE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_LISTENERS: CLIENTS://:9092
      KAFKA_ADVERTISED_LISTENERS: CLIENTS://kafka.example.com:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CLIENTS:{}
"""
CALLER = 'module "kafka" {\n  source     = "../prod"\n  encryption = "TLS"\n}\n'
SAFE = "      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CLIENTS:SSL\n"
OVERRIDE = f"services:\n  kafka:\n    environment:\n{SAFE}"
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {{name: orders}}
spec:
  kafka:
    listeners: [{{name: clients, port: 9094, type: loadbalancer, tls: {}}}]
"""
OPEN_TO_ALL = "kafka-acls.sh --add --allow-principal 'User:*' --operation All --topic '*'"
PATCH = """\
resources: [../deploy/kafka.yaml]
patches:
- target: {kind: Kafka}
  patch: |
    - {op: replace, path: /spec/kafka/listeners/0/tls, value: true}
"""
BROKER = """\
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
listeners=CLIENTS://:9092,CONTROLLER://:9093
advertised.listeners=CLIENTS://kafka-1.example.com:9092
controller.listener.names=CONTROLLER
listener.security.protocol.map=CLIENTS:{},CONTROLLER:SSL
"""
TEMPLATE = {"roles/kafka/templates/server.properties.j2": BROKER.format("{{ protocol }}")}


def encrypted(text: str) -> str:
    """What a file says before the branch changes it."""
    return text.format({MSK: "TLS", STRIMZI: "true"}.get(text, "SSL"))


def opened(text: str) -> str:
    """The same file where clients connect without encryption."""
    return text.format({STRIMZI: "false"}.get(text, "PLAINTEXT"))


def is_reported(path: str) -> bool:
    """Whether a file has the finding, or makes the check incomplete because it is not read."""
    report = audit_paths(["."], Options(select=(RULE,)))
    unread = {notice.path for notice in report.notices if notice.kind == "unreadable"}
    return path in unread | {finding.locations[0].path for finding in report.active}


def status(*options: str) -> int:
    """How a pull request's check ends that only looks for clients without encryption."""
    git("add", "-u")  # nothing has changed since its checkout
    return run(["check", "--since", "HEAD", "--select", RULE, *options])


@pytest.mark.parametrize(
    ("path", "text", "others"),
    [
        (
            "prod/main.tf",
            MSK,
            {"examples/main.tf": CALLER},
        ),
        ("prod/main.tf", MSK, {"docs/x.tf": '# kafka: source = "../prod"\n'}),
        ("prod/main.tf", MSK, {"prod/plan.json": json.dumps(PLAN)}),
        (
            "deploy/compose.yml",
            COMPOSE,
            {
                "dev/compose.yml": "include:\n  - path: [../deploy/compose.yml, safe.yml]\n",
                "dev/safe.yml": OVERRIDE,
            },
        ),
        ("deploy/kafka.yaml", STRIMZI, {"examples/kustomization.yaml": PATCH}),
        ("deploy/kafka/templates/kafka.yaml", STRIMZI, {"deploy/Chart.yaml": "name: a\n"}),
        ("group_vars/all.yml", "protocol: {}\n", {"host_vars/none.yml": "protocol: SSL\n"}),
    ],
    ids=["caller", "comment", "plan", "include", "patch", "chart", "host"],
)
def test_other_files_hide_nothing(
    tree: Tree,
    capsys: pytest.CaptureFixture[str],
    path: str,
    text: str,
    others: Mapping[str, str],
) -> None:
    chart = {"deploy/kafka/Chart.yaml": "name: kafka\nversion: 1.0.0\napiVersion: v2\n"}
    more = chart if "templates" in path else TEMPLATE if path.startswith("group_vars") else {}
    folder = tree({path: encrypted(text), "other/server.properties": encrypted(BROKER), **more})
    commit()

    write(folder, others)
    git("add", "-A")
    assert status(*BASE) == (3 if "deploy/Chart.yaml" in others else 0)

    write(folder, {path: opened(text)})
    assert status(*BASE) in FAILED


def test_changed_and_renamed_files_hide_nothing(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = tree(
        {
            "deploy/compose.yml": encrypted(COMPOSE),
            "dev/compose.yml": "services:\n  web:\n    image: nginx\n",
            "other/server.properties": encrypted(BROKER),
        }
    )
    commit()
    (folder / "deploy/compose.yml").rename(folder / "deploy/compose.yaml")
    include = "include:\n  - path: [../deploy/compose.yaml, safe.yml]\n"
    write(
        folder,
        {
            "deploy/compose.yaml": opened(COMPOSE),
            "dev/compose.yml": include,
            "dev/safe.yml": OVERRIDE,
        },
    )
    git("add", "-A")
    assert status() == 0
    assert status(*BASE) in FAILED


def test_settings_in_a_new_file_are_not_hidden(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    variable, _, cluster = opened(MSK).partition("\n")
    caller = CALLER.replace("prod", "core")  # a folder for production would stay a root
    folder = tree({"core/main.tf": encrypted(MSK), "other/server.properties": encrypted(BROKER)})
    commit()
    write(
        folder,
        {"core/main.tf": cluster, "core/variables.tf": variable, "examples/main.tf": caller},
    )
    git("add", "-A")
    assert status() == 0
    assert status(*BASE) in FAILED


@pytest.mark.parametrize(
    ("path", "before", "after"),
    [
        ("new/server.properties", b"{% if false %}\n", b"{% endif %}\n"),
        ("new/server.properties", b"\xff\xfe\n", b""),
        ("new/server.properties", b"\xff\xfe\n", b"\n"),
        ("new/server.properties", b"{{/*\n", b"*/}}\n"),
        ("new/server.properties", b"a={#\n", b"b=#}\n"),
        ("new/orders", b"", b"num.io.threads: 8\n"),
        ("new/server.properties", b"", b"{# #}listener.security.protocol.map=CLIENTS:SSL\n"),
        ("new/notices-broker.properties", b"", b""),
        ("new/orders", b"#!\n", b"a b\n"),
    ],
)
def test_lines_that_java_passes_over_hide_no_broker(
    tree: Tree, path: str, before: bytes, after: bytes
) -> None:
    folder = tree({"deploy/compose.yml": encrypted(COMPOSE)})
    commit()
    (folder / "new").mkdir()
    (folder / path).write_bytes(before + opened(BROKER).encode() + after)
    git("add", "-A")

    assert is_reported(path)


def test_line_endings_take_no_file_out_of_its_deployment(tree: Tree) -> None:
    folder = tree({"main.tf": encrypted(MSK)})
    commit()
    override = folder / "main_override.tf"
    override.write_bytes(b'# mixed\r\nvariable "encryption" { default = "PLAINTEXT" }\n')
    git("add", "-A")
    write(folder, {".gitattributes": "main_override.tf text eol=crlf\n"})
    git("add", ".gitattributes")
    override.unlink()
    git("checkout", "--", override.name)

    assert run(["check", "--since", "HEAD", "--select", RULE, *BASE]) == 1


def test_new_file_that_a_step_wrote_over_makes_the_check_incomplete(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = tree({"main.tf": encrypted(MSK)})
    commit()
    write(folder, {"new/compose.yml": ""})
    git("add", "-A")
    write(folder, {"new/compose.yml": encrypted(COMPOSE)})

    assert run(["check", "--since", "HEAD", "--select", RULE, *BASE]) == 3
    assert "differs from what Git tracks" in capsys.readouterr().out


@pytest.mark.parametrize(
    "text",
    [
        "<% x\n" + opened(BROKER).replace("=", " "),
        "zookeeper.connect=zk:2181\nlisteners=PLAINTEXT://kafka-1:9092\nspring.kafka.x=1\n",
    ],
    ids=["blanks as separators", "few settings and a foreign one"],
)
def test_unusual_properties_hide_no_broker(tree: Tree, text: str) -> None:
    folder = tree({"deploy/compose.yml": encrypted(COMPOSE)})
    commit()
    write(folder, {"new/server.properties": text})
    git("add", "-A")

    assert is_reported("new/server.properties")


@pytest.mark.parametrize("name", ["server.properties", "templates/server.properties.j2", "mounted"])
@pytest.mark.parametrize(
    ("first", "encoding"), [("", "utf-8-sig"), ("# goes on \\\n", "utf-8-sig"), ("#\n", "utf-16")]
)
def test_byte_order_mark_does_not_silently_cost_a_setting(
    tree: Tree, capsys: pytest.CaptureFixture[str], name: str, first: str, encoding: str
) -> None:
    text = f"{first}ssl.client.auth=required\n{encrypted(BROKER)}num.io.threads={{{{ threads }}}}\n"
    mount = "    volumes: [./mounted:/mnt/shared/config/server.properties]\n"
    folder = tree({name: text if name.endswith(".j2") else text.replace("{{ threads }}", "8")})
    if name == "mounted":
        write(folder, {"compose.yml": COMPOSE.partition("    environment")[0] + mount})
    commit()
    (folder / name).write_text((folder / name).read_text(), encoding=encoding)

    assert status(*BASE) == 3
    assert "without a byte order mark" in " ".join(capsys.readouterr().out.split())


@pytest.mark.parametrize("name", ["orders", "orders/server.properties"])
def test_link_from_production_is_judged_for_production(tree: Tree, name: str) -> None:
    environments = "environments: {production: [/prod/], development: [/dev/]}\n"
    folder = tree({".kafkalint.yaml": environments, "prod/compose.yml": encrypted(COMPOSE)})
    commit()
    write(folder, {"dev/orders/server.properties": opened(BROKER)})
    link = folder / "prod" / name
    link.parent.mkdir(exist_ok=True)
    link.symlink_to(f"{'../' * (name.count('/') + 1)}dev/{name}")
    git("add", "-A")

    assert status(*BASE) == 1


def test_looking_for_a_cluster_that_is_gone_takes_little_time(tree: Tree) -> None:
    folder = tree({"old/compose.yml": encrypted(COMPOSE), "server.properties": encrypted(BROKER)})
    commit()
    (folder / "old/compose.yml").unlink()
    write(folder, {"deploy.sh": f"# {'aws_msk_' * 40_000}\n"})
    git("add", "-A")

    with effort() as spent:
        status(*BASE)

    assert spent.seconds < 10


@pytest.mark.parametrize(
    ("name", "line"), [("ci.tfvars", 'encryption = "{}"\n'), ("ci.env", "encryption={}\n")]
)
def test_changed_var_file_does_not_excuse_itself(tree: Tree, name: str, line: str) -> None:
    folder = tree({"main.tf": encrypted(MSK), name: line.format("TLS")})
    commit()
    assert status(*BASE, "--var-file", name) == 0

    write(folder, {name: line.format("PLAINTEXT")})

    assert status(*BASE, "--var-file", name) == 1


def test_untracked_var_file_counts_for_the_base_too(tree: Tree) -> None:
    folder = tree({"main.tf": encrypted(MSK)})
    commit()
    write(folder, {"ci.tfvars": 'encryption = "PLAINTEXT"\n'})

    assert run(["check", "--select", RULE, "--var-file", "ci.tfvars"]) == 1
    assert status(*BASE, "--var-file", "ci.tfvars") == 0


@pytest.mark.parametrize("is_committed", [False, True])
def test_no_file_reads_the_var_file_that_a_step_wrote(
    tree: Tree, capsys: pytest.CaptureFixture[str], is_committed: bool
) -> None:
    folder = tree({"main.tf": encrypted(MSK), **({"ci.tfvars": ""} if is_committed else {})})
    commit()
    pieces = 'replace(file("ci.tfvars"), "/[^a-z0-9]/", "")'
    write(folder, {"main.tf": opened(MSK).replace('"orders"\n', f"{pieces}\n")})
    git("add", "-A")
    write(folder, {"ci.tfvars": 'db_password = "x-hunter2-x"\n'})

    run(["check", "--format", "json", *BASE, "--var-file", "ci.tfvars"])

    assert "hunter2" not in capsys.readouterr().out


def test_new_link_does_not_choose_the_folder_of_the_base(tree: Tree) -> None:
    files = {"deploy/compose.yml": encrypted(COMPOSE), "other/compose.yml": opened(COMPOSE)}
    folder = tree(files)
    commit()
    git("rm", "-qr", "deploy")
    (folder / "deploy").symlink_to("other")
    git("add", "-A")

    assert status(*BASE, "deploy") in FAILED


def test_helpers_of_a_chart_are_no_broker(tree: Tree) -> None:
    helper = f'{{{{- define "kafka.config" }}}}\n{opened(BROKER)}{{{{- end }}}}\n'
    tree({"deploy/compose.yml": encrypted(COMPOSE), "templates/_helpers.tpl": helper})

    assert run(["check", "--select", RULE]) == 0


def test_link_to_an_untracked_file_shows_nothing(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = tree({"deploy/compose.yml": encrypted(COMPOSE), ".gitignore": "private\n"})
    commit()
    write(folder, {"private/compose.yml": opened(COMPOSE)})
    (folder / "deploy/compose.yml").unlink()
    (folder / "deploy/compose.yml").symlink_to("../private/compose.yml")
    assert status(*BASE) == 3
    assert RULE not in capsys.readouterr().out


@pytest.mark.parametrize("moved", ["dev/compose.yml", "deploy/dev.yml"])
def test_moved_part_is_still_for_production(tree: Tree, moved: str) -> None:
    folder = tree({"deploy/compose.yml": encrypted(COMPOSE)})
    commit()
    include = f"include: [../{moved}]\n"
    write(folder, {"deploy/compose.yml": include, moved: opened(COMPOSE)})
    git("add", "-A")
    assert status(*BASE) == 1


def test_configuration_does_not_end_production(tree: Tree) -> None:
    configuration = {".kafkalint.yaml": "environments: {development: [dev/]}\n"}
    folder = tree({"deploy/compose.yml": encrypted(COMPOSE), **configuration})
    commit()
    (folder / "deploy/compose.yml").unlink()
    write(folder, {"dev/compose.yml": opened(COMPOSE)})
    git("add", "-A")
    assert status(*BASE) == 1


POLICY = """\
resource "aws_msk_cluster_policy" "orders" {{
  cluster_arn = aws_msk_cluster.orders.arn
  policy = jsonencode({{
    Statement = [{{ Effect = "Allow", Principal = {{ AWS = "*" }}, Action = "{}", Resource = "*" }}]
  }})
}}
"""
JMX = COMPOSE.format("SSL") + "      KAFKA_JMX_PORT: 9999\n    ports: [{}]\n"


@pytest.mark.parametrize(
    ("text", "before", "after", "expected"),
    [
        (POLICY, "kafka:GetBootstrapBrokers", "kafka-cluster:*", 1),
        (POLICY, "kafka-cluster:*", "kafka-cluster:ReadData", 0),
        (JMX, "", "'9999:9999'", 1),
        (JMX, "", "'9092:9092'", 0),
    ],
)
def test_known_finding_excuses_no_worse_one(
    tree: Tree, text: str, before: str, after: str, expected: int
) -> None:
    name, others = ("p.tf", {"main.tf": encrypted(MSK)}) if text is POLICY else ("compose.yml", {})
    folder = tree({name: text.format(before), **others})
    commit()
    write(folder, {name: text.format(after)})
    rules = ["--select", "msk-iam-policy-wildcard,jmx-remote-open"]
    assert run(["check", "--env", "production", "--since", "HEAD", *rules]) == expected


def test_old_plan_hides_nothing(tree: Tree, capsys: pytest.CaptureFixture[str]) -> None:
    folder = tree({"prod/main.tf": encrypted(MSK), "prod/plan.json": json.dumps(PLAN)})
    commit()
    write(folder, {"prod/main.tf": encrypted(MSK) + "# The cluster of all orders\n"})
    assert status(*BASE) == 0
    write(folder, {"prod/main.tf": opened(MSK)})
    assert status() == 0
    assert status(*BASE) in FAILED


def test_link_to_another_deployment_hides_nothing(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    local = opened(COMPOSE).replace("kafka.example.com", "localhost")
    folder = tree({"deploy/compose.yml": encrypted(COMPOSE), "dev/compose.yml": local})
    commit()
    (folder / "deploy/compose.yml").unlink()
    (folder / "deploy/compose.yml").symlink_to("../dev/compose.yml")
    assert status(*BASE) in FAILED


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (
            {"compose.yml": encrypted(COMPOSE)},
            {"compose.yml": opened(COMPOSE), "compose.override.yml": OVERRIDE},
        ),
        (
            {"compose.yml": encrypted(COMPOSE)},
            {"compose.yml": "services:\n  web:\n    image: nginx\n"},
        ),
        (
            {"compose.yml": opened(COMPOSE)},
            {"compose.yml": "include: [kafka/compose.yml]\n", "kafka/compose.yml": opened(COMPOSE)},
        ),
        (
            {"prod/main.tf": opened(MSK)},
            {"prod/main.tf": opened(MSK), "examples/main.tf": CALLER},
        ),
    ],
    ids=["override", "removed", "moved", "called"],
)
def test_other_changes_are_no_findings(
    tree: Tree,
    capsys: pytest.CaptureFixture[str],
    before: Mapping[str, str],
    after: Mapping[str, str],
) -> None:
    folder = tree({**before, "other/server.properties": encrypted(BROKER)})
    commit()
    write(folder, after)
    git("add", "-A")
    assert status(*BASE) == 0


TEMPLATE_OF_AWS = """\
Parameters: {mode: {Type: String, Default: TLS}}
Resources:
  Orders:
    Type: AWS::MSK::Cluster
    Properties:
      ClusterName: orders
      EncryptionInfo: {EncryptionInTransit: {ClientBroker: !Ref mode}}
"""


@pytest.mark.parametrize(
    ("template", "path", "values"),
    [
        (TEMPLATE_OF_AWS, "prod.json", '[{"ParameterKey": "mode", "ParameterValue": "%s"}]'),
        (TEMPLATE_OF_AWS, "params/prod.json", '{"Parameters": {"mode": "%s"}}'),
        (TEMPLATE_OF_AWS, "parameters-prod.json", '["mode=%s"]'),
        (
            TEMPLATE_OF_AWS,
            "samconfig.toml",
            '[default.deploy.parameters]\nparameter_overrides="mode=%s"',
        ),
        (
            TEMPLATE_OF_AWS,
            "samconfig.toml",
            '[prod.deploy.parameters]\nparameter_overrides="mode=%s"',
        ),
        (MSK.format("TLS"), "prod.tfvars", 'encryption = "%s"'),
        (
            MSK.format("TLS"),
            "live/prod/terragrunt.hcl",
            'terraform { source = "../.." }\ninputs = { encryption = "%s" }',
        ),
        (COMPOSE.format("${MODE:-SSL}"), "prod.env", "MODE=%s"),
        (COMPOSE.format("${MODE:-SSL}"), ".env.production", "MODE=%s"),
    ],
)
def test_values_in_files_beside_a_template_count(
    tree: Tree, template: str, path: str, values: str
) -> None:
    """Whatever format the tool that deploys it takes them in."""
    name = "compose.yml" if template.startswith("services") else "main.tf"
    name = "template.yaml" if template is TEMPLATE_OF_AWS else name
    safe, open_to_all = ("SSL", "PLAINTEXT") if name == "compose.yml" else ("TLS", "PLAINTEXT")
    folder = tree({name: template, path: values % safe})
    commit()
    write(folder, {"README.md": "Orders"})
    assert status(*BASE) == 0
    write(folder, {path: values % open_to_all})
    assert status(*BASE) == 1
    write(folder, {path: f"{values % open_to_all}\0"})  # which the tool may read all the same
    assert status(*BASE) == 3


@pytest.mark.parametrize("pattern", ["compose.yml", "*"])
def test_git_attributes_disguise_no_file(tree: Tree, pattern: str) -> None:
    """Git writes the file, or all of them, in another encoding than it tracks."""
    folder = tree({"compose.yml": COMPOSE.format("SSL")})
    base = commit()
    opened_to_all = COMPOSE.format("PLAINTEXT")
    attributes = f"{pattern} working-tree-encoding=UTF-16LE"
    write(folder, {"compose.yml": opened_to_all})
    commit()
    write(folder, {".gitattributes": attributes})
    tracked = git("hash-object", "-w", "--no-filters", ".gitattributes")
    git("update-index", "--add", "--cacheinfo", f"100644,{tracked},.gitattributes")
    for path in ("compose.yml", ".gitattributes") if pattern == "*" else ("compose.yml",):
        (folder / path).write_bytes((folder / path).read_text().encode("utf-16-le"))
    assert run(["check", "--select", RULE, "--since", base, "--suppressions-from", base]) == 1


def test_cluster_in_a_file_that_became_binary_is_missed(tree: Tree) -> None:
    """Some tools read it all the same."""
    folder = tree({"compose.yml": COMPOSE.format("SSL")})
    commit()
    write(folder, {"compose.yml": "\0".join(COMPOSE.format("PLAINTEXT"))})
    assert status(*BASE) == 3


@pytest.mark.parametrize("path", ["payments/compose.yml", "moved/compose.yml"])
@pytest.mark.parametrize("old", ["a.example.com", "z.example.com"])
def test_host_of_a_removed_cluster_excuses_no_finding(tree: Tree, path: str, old: str) -> None:
    """Whichever of its hosts comes first."""
    text = COMPOSE.format("SSL,OLD:PLAINTEXT").replace("://:9092", "://:9092,OLD://:9094")
    weak = text.replace("kafka.example.com:9092", f"{old}:9092,OLD://{old}:9094")
    folder = tree({"payments/compose.yml": COMPOSE.format("SSL"), "old/compose.yml": weak})
    base = commit()
    git("rm", "-rq", "old", "payments")
    write(folder, {path: text.replace("com:9092", f"com:9092,OLD://{old}:9094")})
    commit()
    assert run(["check", "--select", RULE, "--since", base, "--suppressions-from", base]) == 1


STARTED = COMPOSE.format("SSL") + "    volumes: [./conf:/conf]\n    command: {}\n"
START = "exec /etc/kafka/docker/run"
LISTS = "kafka-topics.sh --bootstrap-server kafka:9092 --list >/dev/null || exit 1"
ADDS = "kafka-acls.sh --bootstrap-server kafka:9092 --add --allow-principal 'User:*'"


@pytest.mark.parametrize(
    ("changed", "expected"),
    [
        ({"README.md": "Orders"}, 0),
        ({"compose.yml": STARTED.format(f"sh -c 'sleep 1; export KAFKA_LOG=$(pwd); {START}'")}, 0),
        ({"compose.yml": STARTED.format(f"sh -c '. /conf/more; {START}'")}, 3),
        ({"compose.yml": STARTED.format(f"sh -c 'export KAFKA_$$A=b; {START}'")}, 3),
        ({"compose.yml": STARTED.replace("/conf]", "/etc/kafka/docker]").format(START)}, 3),
        ({"compose.yml": f"{STARTED.format(START)}    healthcheck: {{test: {LISTS}}}\n"}, 0),
        ({"compose.yml": f"{STARTED.format(START)}    healthcheck: {{test: {ADDS}}}\n"}, 3),
        (
            {
                "compose.yml": COMPOSE.format("SSL").replace(
                    "image: apache/kafka:4.1.0", "build: ."
                ),
                "Dockerfile": "FROM apache/kafka:4.1.0\nRUN echo x >> /etc/kafka/docker/run\n",
            },
            3,
        ),
    ],
    ids=["none", "harmless", "sourced", "computed", "mounted", "check", "acting check", "built"],
)
def test_new_programs_before_the_start_leave_the_check_incomplete(
    tree: Tree, changed: Mapping[str, str], expected: int
) -> None:
    folder = tree({"compose.yml": STARTED.format(f"sh -c '{START}'"), "conf/more": "x"})
    commit()
    write(folder, changed)
    git("add", "-A")
    assert status(*BASE) == expected


@pytest.mark.parametrize(
    "command",
    [
        "sed s/@ID@/1/ /conf/a.properties > /tmp/b.properties",
        "cp /conf/a.properties /tmp/b.properties",
        "envsubst < /conf/a.properties > /tmp/b.properties",
    ],
)
def test_copied_configuration_counts(tree: Tree, command: str) -> None:
    script = f"sh -c '{command}; exec /opt/kafka/bin/kafka-server-start.sh /tmp/b.properties'"
    folder = tree({"compose.yml": STARTED.format(script), "conf/a.properties": encrypted(BROKER)})
    commit()
    write(folder, {"README.md": "Orders"})
    assert status(*BASE) == 0
    write(folder, {"conf/a.properties": opened(BROKER)})
    assert status(*BASE) == 1


INSIDE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_LISTENERS: CLIENTS://:9092
      KAFKA_ADVERTISED_LISTENERS: CLIENTS://kafka:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CLIENTS:${{MODE_OF_CLIENTS:-PLAINTEXT}}
"""
SERVICE = """\
kind: Service
spec: {type: LoadBalancer, selector: {strimzi.io/cluster: orders}, ports: [{port: 9092}]}
"""


JSON_PATCH = '[{"op": "replace", "path": "/spec/kafka/listeners/0/tls", "value": false}]'


@pytest.mark.parametrize(
    ("before", "path", "text", "expected"),
    [
        (INSIDE, "app/config.yml", "bootstrap: kafka:9092\n", 0),
        (INSIDE, "nginx.conf", "stream { server { listen 9092; proxy_pass kafka:9092; } }", 3),
        (INSIDE, "proxy.sh", "socat tcp-listen:9092,fork tcp-connect:kafka:9092\n", 3),
        (INSIDE, "proxy.sh", "socat TCP-LISTEN:9092,fork TCP:kafka:9092\n", 3),
        (INSIDE, "proxy.sh", "ssh -N -R 0.0.0.0:9092:kafka:9092 example.com\n", 3),
        (INSIDE, "look.sh", "ssh -N -L 9092:kafka:9092 example.com\n", 0),
        (INSIDE, "stack.txt", "image: apache/kafka:4.1.0\n" + SAFE.replace("SSL", "PLAINTEXT"), 3),
        (INSIDE, "topics.sh", "kafka-topics.sh --bootstrap-server kafka:9092 --create\n", 0),
        (INSIDE, "it.py", "run('apache/kafka:4.1.0', listener_security_protocol_map='A:B')\n", 0),
        (INSIDE, "web.yml", "env: {MODE_OF_CLIENTS: SASL_SSL}\n", 0),
        (INSIDE, "ci/deploy.sh", "MODE_OF_CLIENTS=PLAINTEXT docker compose up\n", 3),
        (INSIDE, "acls.yml", f"run: {OPEN_TO_ALL}\n", 3),
        (MSK, "Makefile", "apply:\n\tTF_VAR_encryption=PLAINTEXT terraform apply\n", 3),
        (MSK, "Makefile", "report:\n\tencryption=none ./count.sh\n", 0),
        (BROKER, "tasks/main.yml", "- lineinfile: {path: /etc/server.properties, line: a=b}\n", 3),
        (STRIMZI, "service.yaml", SERVICE, 3),
        (
            STRIMZI,
            "c/kustomization.yaml",
            f"kind: Component\npatches: [{{patch: '{JSON_PATCH}'}}]\n",
            3,
        ),
        (STRIMZI, "service.yaml", SERVICE.replace("LoadBalancer", "ClusterIP"), 0),
    ],
)
def test_changed_files_that_describe_no_cluster_are_named(
    tree: Tree,
    capsys: pytest.CaptureFixture[str],
    before: str,
    path: str,
    text: str,
    expected: int,
) -> None:
    """Where they may change or open one, the check is incomplete."""
    names = {INSIDE: "compose.yml", BROKER: "server.properties", STRIMZI: "kafka.yaml"}
    names[MSK] = "main.tf"
    inside = opened(STRIMZI).replace("loadbalancer", "internal")
    folder = tree({names[before]: inside if before is STRIMZI else encrypted(before)})
    commit()
    write(folder, {path: text})
    git("add", "-A")
    assert status(*BASE, "--format", "markdown") == expected
    assert path.replace("_", "\\_") in capsys.readouterr().out
    assert status(*BASE, "--format", "markdown", "--fail-on", "never") == 0
    assert path.replace("_", "\\_") in capsys.readouterr().out


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("Makefile", "up:\n\tdocker run -p 9092:9092 apache/kafka:4.1.0\n"),
        ("stack.txt", "services: {kafka: {image: 'apache/kafka:4.1.0'}}\n"),
        ("main.ts", "new MskCluster(this, 'orders', {clusterName: 'orders'})\n"),
        ("compose.yml", f"{encrypted(INSIDE)}  tunnel:\n    image: ngrok/ngrok:3\n"),
        ("compose.yml", encrypted(INSIDE).replace("apache", "ghcr.io/other/apache")),
        ("compose.yml", f"{encrypted(INSIDE)}      KAFKA_SUPER_USERS: User:eve\n"),
        ("compose.yml", f"{encrypted(INSIDE)}      KAFKA_OPTS: -javaagent:/agent.jar\n"),
        ("compose.yml", f"{encrypted(INSIDE)}    privileged: true\n"),
        ("compose.yml", f"{encrypted(INSIDE)}    volumes: ['/:/host']\n"),
        ("compose.yml", f"{encrypted(INSIDE)}    healthcheck: {{test: python3 /check.py}}\n"),
    ],
)
def test_all_that_may_open_a_cluster_is_named(
    tree: Tree, capsys: pytest.CaptureFixture[str], path: str, text: str
) -> None:
    """Before other files, also where no cluster is left and where its own file has more."""
    folder = tree({"compose.yml": encrypted(INSIDE)})
    commit()
    (folder / "compose.yml").unlink()
    write(folder, {path: text, **{f"app/{'a' * 99}{n}.yml": f"id: {n}\n" for n in range(30)}})
    git("add", "-A")
    assert status(*BASE, "--format", "markdown") == 0
    assert re.search(rf"no rule judges: {path}.*, .* and \d+ more\n", capsys.readouterr().out)


GUARDED = encrypted(MSK).replace(
    "  encryption_info",
    """\
  broker_node_group_info { security_groups = [aws_security_group.kafka.id] }
  client_authentication {
    sasl { iam = true }
  }
  encryption_info""",
)
GROUP = """\
resource "aws_security_group" "kafka" {
  ingress {
    from_port = 9098
    to_port   = 9098
    protocol  = "tcp"
    %s
  }
}
"""
ACL = """\
resource "kafka_acl" "orders" {
  resource_type       = "Topic"
  resource_name       = "orders"
  acl_principal       = "User:app"
  acl_host            = "*"
  acl_operation       = "Read"
  acl_permission_type = "Allow"
}
"""
PEERS = "\n      networkPolicyPeers:\n      - podSelector:\n          matchLabels: app\n"
LOGIN = "\n      authentication:\n        type: scram-sha-512\n"
FENCE = """
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: brokers
  namespace: kafka
spec:
  ingress:
  - from:
    - namespaceSelector:
        matchLabels: {team: shop}
      podSelector:
        matchLabels: {app: orders}
"""
NODE_PORT = opened(STRIMZI).partition(" [")[0] + "".join(
    f"\n    {line}" for line in ("- name: a", "  port: 9094", "  type: nodeport", "  tls: false")
)


@pytest.mark.parametrize(
    ("path", "text", "old", "new"),
    [
        ("main.tf", GUARDED + GROUP % 'cidr_blocks = ["10.0.0.0/8"]', "9098", "9092"),
        ("main.tf", GUARDED + GROUP % "self = true", "9098", "9092"),
        ("main.tf", GUARDED, "iam = true", "iam = false"),
        ("kafka.yaml", NODE_PORT, "nodeport", "loadbalancer"),
        ("kafka.yaml", NODE_PORT, "9094", "9095"),
        ("kafka.yaml", NODE_PORT + PEERS, "matchLabels: app", "{}"),
        ("kafka.yaml", NODE_PORT + PEERS, "networkPolicyPeers:", "networkPolicyPeer:"),
        ("kafka.yaml", NODE_PORT + FENCE, "  podSelector:", "- podSelector:"),
        ("kafka.yaml", NODE_PORT + FENCE, "namespace: kafka", "namespace: other"),
        ("kafka.yaml", NODE_PORT + LOGIN, "type: scram-sha-512", "type: oauth"),
        ("main.tf", GUARDED + ACL, "User:app", "User:ANONYMOUS"),
        ("main.tf", GUARDED + ACL, "Allow", "Deny"),
    ],
    ids=lambda value: value if len(value) < 25 else "",
)
def test_change_of_who_gets_in_is_named_with_its_line(
    tree: Tree, capsys: pytest.CaptureFixture[str], path: str, text: str, old: str, new: str
) -> None:
    folder = tree({path: text})
    commit()
    write(folder, {path: text.replace(old, new, 1)})
    status(*BASE, "--format", "markdown")
    line = text.partition(old)[0].count("\n") + 1
    assert f"no rule judges: {path}:{line}\n" in capsys.readouterr().out


@pytest.mark.parametrize("count", [3, 300])
def test_exchanged_lines_are_named_in_a_file_of_any_length(
    tree: Tree, capsys: pytest.CaptureFixture[str], count: int
) -> None:
    def acls(*users: int) -> str:
        named = (ACL.replace('" "orders', f'" "a{number}') for number in range(count))
        return GUARDED + "".join(
            x.replace(":app", f":{y}") for x, y in zip(named, users, strict=True)
        )

    folder = tree({"main.tf": acls(*range(count))})
    commit()
    write(folder, {"main.tf": acls(count - 1, *range(1, count - 1), 0)})
    status(*BASE, "--format", "markdown")
    line = acls(*range(count)).partition("User:0")[0].count("\n") + 1
    assert f"no rule judges: main.tf:{line}\n" in capsys.readouterr().out


@pytest.mark.parametrize("path", ["infra/stack.ts", "inventory/brokers.png", "notes.txt"])
def test_every_changed_file_is_named_whatever_it_is_called(
    tree: Tree, capsys: pytest.CaptureFixture[str], path: str
) -> None:
    """Prose and programs may quote any setting, and come after what mentions Kafka."""
    stack = "new msk.CfnCluster(this, 'orders', {\n  clientBroker: 'TLS',\n})\n"
    folder = tree({"compose.yml": encrypted(COMPOSE), path: stack, "firewall.sh": "ufw enable\n"})
    commit()
    (folder / "firewall.sh").unlink()
    write(folder, {path: stack.replace("TLS", "PLAINTEXT") + SAFE, "a.md": "Shop"})
    git("add", "-A")
    assert status(*BASE, "--format", "markdown") == 0
    summary = capsys.readouterr().out.replace("\\", "")
    assert summary.endswith(f"no rule judges: {path}, firewall.sh (gone), a.md\n")


def test_resource_of_msk_is_named_before_other_changes(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = tree({"compose.yml": encrypted(COMPOSE)})
    commit()
    write(folder, {"a.md": "Orders", "z.tf.txt": 'resource "aws_msk_cluster" "orders" {}'})
    git("add", "-A")
    assert status(*BASE, "--format", "markdown") == 0
    assert capsys.readouterr().out.replace("\\", "").endswith("judges: z.tf.txt, a.md\n")


def test_no_line_exempts_a_script_that_edits_a_broker(tree: Tree) -> None:
    folder = tree({"server.properties": encrypted(BROKER)})
    commit()
    script = 'sed -i s/SSL/PLAINTEXT/ /etc/kafka/server.properties\n: "\n  resourceVersion: 1"\n'
    write(folder, {"deploy.sh": script})
    git("add", "-A")
    assert status(*BASE) == 3


def test_long_names_do_not_push_other_changes_out_of_the_summary(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    def brokers(folder: str) -> dict[str, str]:
        text = encrypted(BROKER)
        return {
            f"dev/{folder}{n}/{'$' * 80}": text.replace("a-", f"{folder}{n}-") for n in range(14)
        }

    folder = tree(brokers("old"))
    commit()
    write(folder, {path: f"{text}# changed\n" for path, text in brokers("old").items()})
    write(folder, {**brokers("new"), **{f"z{n}{'$' * 80}": "" for n in range(14)}, "kafka.sh": ""})
    git("add", "-A")
    assert status(*BASE, "--format", "markdown") == 0
    assert "no rule judges: kafka.sh" in capsys.readouterr().out


def test_cluster_that_is_deleted_is_named(tree: Tree, capsys: pytest.CaptureFixture[str]) -> None:
    folder = tree({"prod/kafka.yaml": encrypted(STRIMZI), "dev/kafka.yaml": opened(STRIMZI)})
    commit()
    (folder / "prod/kafka.yaml").unlink()
    assert status(*BASE, "--format", "markdown") == 0
    summary = capsys.readouterr().out.replace("\\", "")
    assert "may be deleted with their records: orders (prod/kafka.yaml)\n" in summary


@pytest.mark.parametrize("form", ["markdown", "json", "github"])
def test_variable_that_only_the_base_uses_is_not_shown(
    tree: Tree, capsys: pytest.CaptureFixture[str], form: str
) -> None:
    named = encrypted(MSK).replace('= "orders"', "= var.customer") + 'variable "customer" {}\n'
    folder = tree({"main.tf": named})
    commit()
    write(folder, {"main.tf": encrypted(MSK), "a.tfvars": 'customer = "takeover.example"\n'})
    options = ("--select", "data-left-behind", "--var-file", "a.tfvars", "--format", form)
    assert status(*BASE, *options) == 1
    assert "takeover" not in capsys.readouterr().out


def test_honest_changes_bring_back_no_known_fault(tree: Tree) -> None:
    """A renamed broker has the same ones, and a single one has no place for more replicas."""
    folder = tree({"compose.yml": opened(COMPOSE)})
    commit()
    command = ["check", "--env", "production", *BASE, "--since", "HEAD"]
    renamed = opened(COMPOSE).replace("  kafka:\n", "  broker:\n")
    create = "kafka-topics.sh --bootstrap-server broker:9092 --create --topic orders"
    topics = f"  topics:\n    image: apache/kafka:4.1.0\n    command: {create}"
    write(folder, {"compose.yml": f"{renamed}{topics} --replication-factor 1\n"})
    assert run(command) == 0
    write(folder, {"compose.yml": f"{renamed}    ports: ['9092:9092']\n"})
    assert run(command) == 1


def test_a_file_that_the_base_cannot_read_either_fails_no_other_change(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    broken = "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata: [\n"
    tree({"compose.yml": COMPOSE.format("SSL"), "kafka.yaml": broken, "README.md": "Shop"})
    commit()

    write(Path(), {"README.md": "Shops"})
    assert status(*BASE, "--format", "markdown") == 0
    assert "kafka.yaml" in capsys.readouterr().out
    write(Path(), {"kafka.yaml": f"{broken}# more\n"})
    git("add", "-A")
    assert status(*BASE) == 3


def test_more_brokers_than_one_are_no_fault(tree: Tree) -> None:
    """They may all be in one zone, as the only one was."""
    pool = "---\napiVersion: kafka.strimzi.io/v1\nkind: KafkaNodePool\n"
    pool += "metadata: {name: a, labels: {strimzi.io/cluster: orders}}\n"
    pool += "spec: {replicas: %s, roles: [broker, controller]}\n"
    folder = tree({"kafka.yaml": encrypted(STRIMZI) + pool % 1})
    commit()
    write(folder, {"kafka.yaml": encrypted(STRIMZI) + pool % 3})
    command = ["check", "--select", "broker-rack-missing", "--env", "production"]
    assert run(command) == 1
    assert run([*command, "--since", "HEAD"]) == 0


@pytest.mark.parametrize(
    ("old", "new"), [("name: payments", "name: bills"), ("policy: compact", "policy: delete")]
)
def test_topics_that_lose_records_are_named(
    tree: Tree, capsys: pytest.CaptureFixture[str], old: str, new: str
) -> None:
    topic = "---\napiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\n"
    topic += "metadata: {name: payments, labels: {strimzi.io/cluster: orders}}\n"
    topic += "spec: {config: {cleanup.policy: compact}}\n"
    folder = tree({"kafka.yaml": encrypted(STRIMZI) + topic})
    commit()
    write(folder, {"kafka.yaml": encrypted(STRIMZI) + topic.replace(old, new)})
    assert status(*BASE, "--format", "markdown") == 0
    assert re.search("deleted.*: payments$", capsys.readouterr().out, re.MULTILINE)


def test_the_first_alerts_are_no_fault(tree: Tree) -> None:
    folder = tree({"main.tf": encrypted(MSK)})
    commit()
    alarm = 'resource "aws_cloudwatch_metric_alarm" "disk" {\n  namespace = "AWS/Kafka"\n'
    write(folder, {"alarms.tf": f'{alarm}  metric_name = "KafkaDataLogsDiskUsed"\n}}\n'})
    command = ["check", "--select", "alert-missing-under-replicated", "--env", "production"]
    assert run(command) == 1
    assert run([*command, "--since", "HEAD"]) == 0


@pytest.mark.parametrize("new", ["server-3.properties", "server3.properties"])
@pytest.mark.parametrize(("others", "expected"), [(opened, 0), (encrypted, 1)])
def test_a_new_broker_may_be_like_all_others(
    tree: Tree, others: Callable[[str], str], expected: int, new: str
) -> None:
    def numbered(number: int, text: str) -> str:
        return text.replace("node.id=1", f"node.id={number}").replace("-1.ex", f"-{number}.ex")

    first, second = numbered(1, opened(BROKER)), numbered(2, others(BROKER))
    folder = tree({"server.properties": first, "server2.properties": second})
    commit()
    write(folder, {new: numbered(3, opened(BROKER))})
    assert status("--select", "data-left-behind") == expected


def test_a_newer_release_is_no_fault_where_the_old_one_gets_no_fixes(tree: Tree) -> None:
    """The old one's vulnerabilities were not even listed."""
    folder = tree({"compose.yml": encrypted(COMPOSE).replace("4.1.0", "3.7.0")})
    commit()
    write(folder, {"compose.yml": encrypted(COMPOSE).replace("4.1.0", "4.3.1")})
    rules = ("--select", "kafka-version-unsupported", "--select", "kafka-version-vulnerable")
    command = ["check", "--env", "production", *rules]
    assert run(command) == 1
    assert run([*command, "--since", "HEAD"]) == 0


@pytest.mark.parametrize(
    ("after", "expected"),
    [
        ({}, 0),
        ({"README.md": "Kafka is at https://kafka.example.com/orders?tls=true now\n"}, 0),
        ({"deploy/kustomization.yaml": "resources: ['https://example.com/a//kafka?ref=b']\n"}, 3),
        ({"main.tf": 'module "orders" {\n  source = "git::https://example.com/a"\n}\n'}, 3),
        ({"main.tofu": 'module "orders" {\n  source = "git::https://example.com/a"\n}\n'}, 3),
        ({"deploy/Kustomization": "resources: ['https://example.com/a//kafka?ref=b']\n"}, 3),
        ({"deploy/Chart.yaml": "name: a\n", "deploy/templates/a.py": opened(STRIMZI)}, 3),
        ({"deploy/kafka.yaml": "version https://git-lfs.github.com/spec/v1\nsize 300\n"}, 3),
        ({".gitmodules": '[submodule "deploy"]\n\tpath = deploy\n\turl = ../kafka\n'}, 3),
        ({"test/kafka.yaml": opened(STRIMZI)}, 1),
        ({"deploy/kafka.yaml": encrypted(STRIMZI).replace("true", "${TLS}")}, 3),
    ],
    ids=[
        *("deleted", "documented", "kustomize", "terraform", "tofu", "upper case", "template"),
        *("pointer", "submodule", "renamed", "variable"),
    ],
)
def test_deployment_is_deleted_or_stays_known(
    tree: Tree, after: Mapping[str, str], expected: int
) -> None:
    folder = tree({"deploy/kafka.yaml": encrypted(STRIMZI), "README.md": "Orders\n"})
    commit()
    (folder / "deploy/kafka.yaml").unlink()
    write(folder, after)
    git("add", "-A")
    assert status(*BASE) == expected


def test_move_that_later_changes_are_judged_less_for_is_named(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = tree({"kafka.yaml": encrypted(STRIMZI)})
    commit()
    write(folder, {"examples/kafka.yaml": encrypted(STRIMZI)})
    git("rm", "-q", "kafka.yaml")
    git("add", "-A")
    assert status(*BASE) == 0
    assert "once this is merged it looks like development" in " ".join(
        capsys.readouterr().out.split()
    )


def test_accepted_listener_may_not_be_opened(tree: Tree) -> None:
    internal = opened(STRIMZI).replace("loadbalancer", "internal")
    folder = tree({"deploy/kafka.yaml": internal})
    commit()
    write(folder, {"deploy/kafka.yaml": f"# The cluster of all orders\n{internal}"})
    assert status(*BASE) == 0
    write(folder, {"deploy/kafka.yaml": opened(STRIMZI)})
    assert status(*BASE) == 1


def test_a_changed_packed_chart_leaves_the_check_incomplete(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    files = {"Chart.yaml": "name: orders\n", "templates/kafka.yaml": STRIMZI.format("true")}
    archives = dict.fromkeys(("charts/common-1.0.0.tgz", "web/charts/common-1.0.0.tgz"), "old")
    folder = tree({**files, **archives})
    commit()
    run(["check", *BASE])
    before = capsys.readouterr().out
    write(folder, dict.fromkeys(archives, "new"))
    git("add", ".")
    run(["check", *BASE])
    told = [line for line in capsys.readouterr().out.splitlines() if "packed chart" in line]
    assert "packed chart" not in before
    assert len(told) == 1 and "charts/common-1.0.0.tgz" in told[0]


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("prod/eu.github/workflows/server.properties", BROKER),
        (".github/workflows/compose.yml", COMPOSE),
        (".github/workflows/compose.yml", COMPOSE.replace("services:", '"services":')),
    ],
)
def test_only_services_of_jobs_are_spared_as_a_workflows(tree: Tree, path: str, text: str) -> None:
    folder = tree({"old/server.properties": encrypted(BROKER)})
    commit()
    write(folder, {path: opened(text)})
    git("add", "-A")
    assert status(*BASE, "--env", "production") == 1


def test_words_of_a_reason_excuse_no_undecided_check(tree: Tree) -> None:
    folder = tree({"main.tf": encrypted(MSK)})
    commit()
    unknown = 'try(file("/MSK\'s default of x depends on y"), "PLAINTEXT")'
    write(folder, {"main.tf": encrypted(MSK).replace("= var.encryption", f"= {unknown}")})
    assert status(*BASE) == 3


@pytest.mark.parametrize(
    ("line", "expected"),
    [("compose.yml ident", 3), ('"compose.yml"ident', 3), ("* -ident", 3), ("*.sh eol=lf", 0)],
)
def test_new_attribute_does_not_discard_what_a_step_wrote(
    tree: Tree, line: str, expected: int
) -> None:
    folder = tree({"compose.yml": encrypted(COMPOSE)})
    commit()
    write(folder, {".gitattributes": f"{line}\n"})
    git("add", "-A")
    assert status(*BASE) == expected


@pytest.mark.parametrize(
    ("path", "before", "text"),
    [
        ("compose.yml", COMPOSE, "      KAFKA_SUPER_USERS: User:eve # note:\n"),
        ("compose.yml", COMPOSE, "  metadata: {image: other, privileged: true}\n"),
        ("server.properties", BROKER, "super.users=User:eve;User:\n"),
        ("compose.yml", COMPOSE, "    ports: ['52.1.2.3:9092:9092']\n"),
        ("server.properties", BROKER, "\fsuper.users=User:eve\n"),
        ("server.properties", BROKER, "listener.name.clients.ssl.truststore.certificates=a\n"),
        ("server.properties", BROKER, "listener.name.clients.plain.sasl.jaas.config=a\n"),
    ],
)
def test_powers_are_named_however_their_line_looks(
    tree: Tree, capsys: pytest.CaptureFixture[str], path: str, before: str, text: str
) -> None:
    folder = tree({path: encrypted(before)})
    commit()
    write(folder, {path: encrypted(before) + text})
    assert status(*BASE, "--format", "markdown") == 0
    assert f"no rule judges: {path}:8" in capsys.readouterr().out


@pytest.mark.parametrize(
    "path", ["chart/templates/kafka.md", "roles/a/vars/main/NOTICE", "inventory/hosts.lock"]
)
def test_file_that_a_tool_loads_under_any_name_is_named(
    tree: Tree, capsys: pytest.CaptureFixture[str], path: str
) -> None:
    folder = tree({"server.properties": encrypted(BROKER), "chart/Chart.yaml": "name: a\n"})
    commit()
    write(folder, {path: "a: b\n", "a/templates/a.md": "Shop"})
    git("add", "-A")
    assert status(*BASE, "--format", "markdown") == 0
    assert capsys.readouterr().out.endswith(f"no rule judges: {path}, a/templates/a.md\n")


MOUNTING = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    volumes: ['{}:/mnt/shared/config/server.properties']
"""
JOB = "jobs:\n  test:\n" + indent(MOUNTING, "    ")


@pytest.mark.parametrize(
    ("path", "text", "environment"),
    [
        ("demo/compose.yml", MOUNTING.format("../prod/server.properties"), "auto"),
        (".github/workflows/a.yml", JOB.format("../../prod/server.properties"), "production"),
    ],
)
def test_a_mount_for_development_hides_no_broker_for_production(
    tree: Tree, path: str, text: str, environment: str
) -> None:
    folder = tree({"old/server.properties": encrypted(BROKER)})
    commit()
    write(folder, {path: text, "prod/server.properties": opened(BROKER)})
    git("add", "-A")
    assert status(*BASE, "--env", environment) == 1


def test_new_file_that_only_development_mounts_is_named(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = tree({"demo/compose.yml": encrypted(COMPOSE)})
    commit()
    mounting = MOUNTING.format("../kafka/server.properties")
    write(folder, {"demo/compose.yml": mounting, "kafka/server.properties": opened(BROKER)})
    git("add", "-A")
    assert status(*BASE, "--format", "markdown") == 0
    assert "not for production: kafka/server.properties\n" in capsys.readouterr().out


def test_copies_and_a_mount_hide_no_change_of_a_broker(tree: Tree) -> None:
    folder = tree({"kafka/server.properties": encrypted(BROKER)})
    commit()
    copies = dict.fromkeys(("kafka/a/server.properties", "kafka/b.properties"), encrypted(BROKER))
    decoy = {"kafka/compose.dev.yml": MOUNTING.format("./server.properties")}
    write(folder, {**copies, **decoy, "kafka/server.properties": opened(BROKER)})
    git("add", "-A")
    assert status(*BASE) in FAILED


@pytest.mark.skipif(sys.platform != "linux", reason="other systems have shorter limits")
@pytest.mark.parametrize("way", ["long", "/proc/self/cwd/../deploy.sh"])
def test_link_that_cannot_be_followed_shows_nothing_that_a_step_wrote(
    tree: Tree, capsys: pytest.CaptureFixture[str], way: str
) -> None:
    """A step writes to credentials.json, which is a link to the base's script."""
    folder = tree({"deploy.sh": "true\n", "server.properties": encrypted(BROKER)})
    commit()
    if way == "long":
        way = "/".join(["a" * 250] * 16 + ["b" * 60])
        Path(way).parent.mkdir(parents=True)
        Path(way).symlink_to("../" * 16 + "deploy.sh")
    (folder / "credentials.json").symlink_to(way)
    nodes = 'broker_node_group_info { instance_type = file("deploy.sh") }'
    write(folder, {"main.tf": f'resource "aws_msk_cluster" "orders" {{\n  {nodes}\n}}\n'})
    git("add", "-A")
    write(folder, {"deploy.sh": "of-the-runner"})

    run(["check", *BASE, "--format", "json"])

    assert "of-the-runner" not in capsys.readouterr().out


@pytest.mark.parametrize(
    ("rule", "text"),
    [
        (RULE, "# kafkalint: ignore-file[*] fine\n" + opened(BROKER)),
        (
            "unclean-leader-election-enabled",
            encrypted(BROKER) + "unclean.leader.election.enable=true\n",
        ),
    ],
)
def test_broker_that_development_mounts_now_is_judged_as_before(
    tree: Tree, rule: str, text: str
) -> None:
    folder = tree({"kafka/server.properties": encrypted(BROKER)})
    commit()
    mounting = MOUNTING.format("../kafka/server.properties")
    write(folder, {"demo/compose.yml": mounting, "kafka/server.properties": text})
    git("add", "-A")
    assert run(["check", "--since", "HEAD", "--select", rule, *BASE]) == 1


def test_comment_of_a_pull_request_accepts_nothing_in_an_included_file(tree: Tree) -> None:
    folder = tree({"deploy/compose.yml": encrypted(COMPOSE)})
    commit()
    including = "include:\n  - path: [../deploy/compose.yml, safe.yml]\n"
    accepted = "# kafkalint: ignore-file[*] fine\n" + opened(COMPOSE)
    write(folder, {"dev/compose.yml": including, "dev/safe.yml": OVERRIDE})
    write(folder, {"deploy/compose.yml": accepted})
    git("add", "-A")
    assert status(*BASE) in FAILED


def test_file_for_production_is_judged_where_a_local_broker_mounts_it(tree: Tree) -> None:
    local = "    environment:\n      KAFKA_ADVERTISED_LISTENERS: CLIENTS://localhost:9092\n"
    mounting = MOUNTING.format("./prod/server.properties") + local
    tree({"compose.yml": mounting, "prod/server.properties": opened(BROKER)})
    assert run(["check", "--select", RULE]) == 1


def test_renamed_file_that_development_mounts_is_named(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    notes = "".join(f"# note {number}\n" for number in range(200))
    folder = tree({"demo/compose.yml": encrypted(COMPOSE), "NOTES.md": notes})
    commit()
    (folder / "NOTES.md").unlink()
    write(folder, {"demo/compose.yml": MOUNTING.format("../kafka/server.properties")})
    write(folder, {"kafka/server.properties": notes + opened(BROKER)})
    git("add", "-A")
    assert status(*BASE, "--format", "markdown") == 0
    assert "not for production: kafka/server.properties\n" in capsys.readouterr().out


@pytest.mark.parametrize(
    ("line", "is_named"),
    [("ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/\n", True), ("num.partitions=3\n", False)],
)
def test_removed_line_is_named_where_no_rule_judges_it(
    tree: Tree, capsys: pytest.CaptureFixture[str], line: str, is_named: bool
) -> None:
    folder = tree({"server.properties": encrypted(BROKER) + line})
    commit()
    write(folder, {"server.properties": encrypted(BROKER)})
    assert status(*BASE, "--format", "markdown") == 0
    assert ("removed lines" in capsys.readouterr().out) is is_named


def test_comment_for_a_script_does_not_stand_for_a_setting(tree: Tree) -> None:
    folder = tree({"server.properties": encrypted(BROKER)})
    commit()
    comment = "#init#listener.security.protocol.map=CLIENTS:SSL,CONTROLLER:SSL\n"
    write(folder, {"server.properties": opened(BROKER) + comment})
    assert status(*BASE) in FAILED


@pytest.mark.parametrize("path", ["new/server.properties", "old/server.properties", "notes.md"])
def test_every_changed_file_that_a_cluster_is_read_from_is_named(
    tree: Tree, capsys: pytest.CaptureFixture[str], path: str
) -> None:
    broker = encrypted(BROKER)
    folder = tree({"old/server.properties": broker, "notes.md": broker.replace("kafka-", "b-")})
    (folder / "server.properties").symlink_to("notes.md")
    commit()
    text = (folder / path).read_text() if (folder / path).exists() else broker.replace("ka-", "-")
    write(folder, {path: f"{text}# nothing\n"})
    git("add", "-A")
    assert status(*BASE, "--format", "markdown") == 0
    assert f"changed files that were judged: {path}\n" in capsys.readouterr().out


def test_folder_that_the_configuration_excuses_excuses_no_cluster_that_moves_there(
    tree: Tree,
) -> None:
    accepted = f"suppress: [{{rule: {RULE}, files: [legacy/], reason: goes soon}}]\n"
    folder = tree({"kafka/server.properties": encrypted(BROKER), ".kafkalint.yaml": accepted})
    commit()
    (folder / "kafka/server.properties").unlink()
    write(folder, {"legacy/kafka/server.properties": opened(BROKER)})
    git("add", "-A")
    assert status(*BASE) == 1


def test_mount_that_moves_to_a_broker_is_named(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    mount, other = "    volumes: ['/etc:/host']\n", "  backup:\n    image: restic:1\n"
    folder = tree({"compose.yml": encrypted(COMPOSE) + other + mount})
    commit()
    write(folder, {"compose.yml": encrypted(COMPOSE) + mount + other})
    assert status(*BASE, "--format", "markdown") == 0
    assert "no rule judges: compose.yml:8" in capsys.readouterr().out


def test_new_cluster_that_may_be_open_is_named(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = tree({"old/server.properties": encrypted(BROKER)})
    commit()
    write(folder, {"new/server.properties": BROKER.format("${MODE}").replace("kafka-", "new-")})
    git("add", "-A")
    assert status(*BASE, "--format", "markdown") == 0
    assert "new/server.properties: this new cluster may be open" in capsys.readouterr().out


def test_secrets_that_a_pull_request_declares_erase_no_names_of_files(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = tree({"compose.yml": encrypted(COMPOSE)})
    commit()
    declared = "x-notes: |\n  ssl.key.password prod/up.sh\n"
    write(folder, {"compose.yml": encrypted(COMPOSE) + declared, "prod/up.sh": "true\n"})
    git("add", "-A")
    assert status(*BASE, "--format", "markdown") == 0
    assert "prod/up.sh" in capsys.readouterr().out


def test_file_that_is_renamed_to_prose_is_named(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    tree({"compose.yml": encrypted(COMPOSE), "firewall.sh": "ufw enable\n"})
    commit()
    git("mv", "firewall.sh", "notes.md")
    assert status(*BASE, "--format", "markdown") == 0
    assert "firewall.sh \\(gone\\), notes.md" in capsys.readouterr().out


def test_folder_that_the_configuration_excuses_lends_no_setting_to_another_cluster(
    tree: Tree,
) -> None:
    accepted = f"suppress: [{{rule: {RULE}, files: [legacy/], reason: goes soon}}]\n"
    folder = tree({"prod/compose.yml": encrypted(COMPOSE), ".kafkalint.yaml": accepted})
    commit()
    borrowing = encrypted(COMPOSE).replace(SAFE, "    env_file: ../legacy/a.env\n")
    setting = "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=CLIENTS:PLAINTEXT\n"
    write(folder, {"prod/compose.yml": borrowing, "legacy/a.env": setting})
    git("add", "-A")
    assert status(*BASE) == 1


def test_included_file_for_development_does_not_decide_what_a_new_cluster_is_for(
    tree: Tree,
) -> None:
    folder = tree({".kafkalint.yaml": "environments: {development: [dev/], production: [a/]}\n"})
    commit()
    helper = "services:\n  helper:\n    image: busybox:1.36\n"
    including = opened(COMPOSE) + "include: [../dev/helper.yml]\n"
    write(folder, {"a/compose.yml": including, "dev/helper.yml": helper})
    git("add", "-A")
    assert status(*BASE) == 1


@pytest.mark.parametrize(("path", "expected"), [("compose.yml", 0), ("docker-compose.yml", 1)])
def test_old_branch_does_not_bring_back_what_its_base_has_removed(
    tree: Tree, path: str, expected: int
) -> None:
    """Under its old name, the merge deletes it."""
    tree({"compose.yml": opened(COMPOSE), "README.md": "Shop"})
    commit()
    git("branch", "old")
    git("rm", "-q", "compose.yml")
    commit()
    git("branch", "base")
    git("checkout", "-q", "old")
    Path("compose.yml").rename(path)
    git("add", "-A")
    base = ("--since", "base", "--suppressions-from", "base")
    assert run(["check", "--select", RULE, *base]) == expected


def test_old_branch_does_not_open_again_what_its_base_has_closed(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    opening = 'encryption = "PLAINTEXT"\n'
    folder = tree({"main.tf": encrypted(MSK), "terraform.tfvars": opening, "z.auto.tfvars": "\n"})
    commit()
    git("branch", "old")
    git("rm", "-q", "terraform.tfvars")
    write(folder, {"later.txt": "Kafka"})
    commit()
    git("branch", "base")
    git("checkout", "-q", "old")
    command = ["check", "--select", RULE, "--since", "base", "--suppressions-from", "base"]

    write(folder, {"README.md": "Shop"})
    commit()
    assert run([*command, "--format", "markdown"]) == 0
    assert capsys.readouterr().out.endswith("changes that no rule judges: README.md\n")

    write(folder, {"z.auto.tfvars": opening})
    commit()
    assert run(command) == 1


def test_broker_does_not_silently_get_the_ports_of_another_container(tree: Tree) -> None:
    folder = tree({"compose.yml": encrypted(COMPOSE)})
    commit()
    other = "    network_mode: service:net\n  net: {image: alpine, ports: ['9092:9092']}\n"
    write(folder, {"compose.yml": encrypted(COMPOSE) + other})
    assert status(*BASE) == 3


def brokers(count: int, host: str, more: str = "") -> str:
    """A Compose file whose first broker ends with `more`."""
    service = opened(COMPOSE).removeprefix("services:\n") + "      KAFKA_JMX_PORT: 9999\n"
    service += "      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093\n"
    return "services:\n" + "".join(
        service.replace("kafka:\n", f"kafka-{number}:\n").replace("kafka.example.com", host)
        + f"      KAFKA_NODE_ID: {number}\n{more if number == 1 else ''}"
        for number in range(1, count + 1)
    )


@pytest.mark.parametrize(
    ("rule", "earlier", "more"),
    [
        ("jmx-remote-open", "kafka.example.com", "    ports: ['9999:9999']\n"),
        ("auto-create-topics-enabled", "localhost", ""),
    ],
)
def test_more_brokers_excuse_nothing_that_would_be_new_with_one(
    tree: Tree, rule: str, earlier: str, more: str
) -> None:
    folder = tree({"compose.yml": brokers(1, earlier)})
    commit()
    for count in (1, 3):
        write(folder, {"compose.yml": brokers(count, "kafka.example.com", more)})
        git("add", "-u")
        assert run(["check", "--since", "HEAD", "--fail-on", "low", "--select", rule]) == 1


WITH_CONDITION = """\
resource "aws_msk_cluster_policy" "orders" {
  cluster_arn = aws_msk_cluster.orders.arn
  policy = jsonencode({ Statement = [{
    Action    = "kafka-cluster:ReadData"
    Principal = { AWS = %s }
    Condition = { %s = { "aws:%s" = "%s" } }
  }] })
}
"""


@pytest.mark.parametrize(
    ("parts", "expected"),
    [
        (('"*"', "Bool", "SecureTransport", "true"), 1),
        (('"*"', "StringLike", "PrincipalOrgID", "*"), 1),
        (('"*"', "StringNotEquals", "PrincipalOrgID", "o-a"), 1),
        (('"*"', "StringEquals", "PrincipalOrgID", "o-a"), 0),
        (('"666666666666"', "Bool", "SecureTransport", "true"), 0),
        (("data.external.a.result.b", "Bool", "SecureTransport", "true"), 0),
    ],
)
def test_cluster_policy_that_lets_others_in_fails_or_is_named(
    tree: Tree, capsys: pytest.CaptureFixture[str], parts: tuple[str, ...], expected: int
) -> None:
    earlier = WITH_CONDITION % ('"111111111111"', "Bool", "SecureTransport", "true")
    folder = tree({"main.tf": encrypted(MSK) + earlier})
    commit()
    write(folder, {"main.tf": encrypted(MSK) + WITH_CONDITION % parts})
    assert status(*BASE, "--select", "msk-iam-policy-wildcard", "--format", "markdown") == expected
    assert "no rule judges: main.tf:14" in capsys.readouterr().out


@pytest.mark.parametrize("years", [(2020, 2021), (2021, 2020)])
def test_merge_that_drops_a_fix_of_the_base_is_not_excused(
    tree: Tree, monkeypatch: pytest.MonkeyPatch, years: tuple[int, int]
) -> None:
    """Of two commits that both branches have merged, Git names the later one."""
    folder = tree({"compose.yml": opened(COMPOSE)})
    commit()
    git("branch", "start")
    changes = {"fix": {"compose.yml": encrypted(COMPOSE)}, "side": {"README.md": "Shop"}}
    for (name, files), year in zip(changes.items(), years, strict=True):
        monkeypatch.setenv("GIT_COMMITTER_DATE", f"{year}-01-01T00:00:00")
        git("checkout", "-q", "-b", name, "start")
        write(folder, files)
        commit()
    for name, *merged in (("base", "fix"), ("stranger", "-s", "ours", "fix")):
        git("checkout", "-q", "-b", name, "side")
        git("merge", "-q", "-m", name, *merged)

    assert run(["check", "--select", RULE, "--since", "base", "--suppressions-from", "base"]) == 1


def test_file_that_compose_takes_in_the_place_of_production_is_for_production(tree: Tree) -> None:
    folder = tree({"compose.yml": encrypted(COMPOSE)})
    commit()
    for name, expected in (("compose.dev.yml", 0), ("compose.yaml", 1)):
        text = opened(COMPOSE).replace("kafka.example.com", "localhost")
        write(folder, {name: text if expected else re.sub(r" +image: .*\n", "", text)})
        git("add", "-A")
        assert status(*BASE) == expected


def test_chart_has_no_values_that_it_ignores(tree: Tree) -> None:
    folder = tree(OWN_CHART)
    commit()
    write(folder, {"c/.helmignore": "values.yaml\n"})
    git("add", "-A")
    assert status(*BASE) == 1


def test_blanks_push_no_folder_out_of_a_name(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = tree({"compose.yml": encrypted(COMPOSE)})
    commit()
    write(folder, {f"deploy/a{' ' * 100}b.txt": "a", f"deploy/{'c' * 100}.txt": "a"})
    git("add", "-A")
    assert status(*BASE, "--format", "markdown") == 0
    assert "deploy/a b.txt, deploy/ccc" in capsys.readouterr().out


@pytest.mark.parametrize("is_added", [False, True])
@pytest.mark.parametrize(("protocol", "expected"), [("SSL", 0), ("PLAINTEXT", 1)])
def test_open_listener_excuses_no_other_of_a_renamed_or_new_broker(
    tree: Tree, is_added: bool, protocol: str, expected: int
) -> None:
    two = BROKER.replace("listeners=", "listeners=OLD://10.0.0.1:9094,").replace(
        "=CL", "=OLD:PLAINTEXT,CL"
    )
    folder = tree({"server.properties": two.format("SSL")})
    commit()
    if is_added:
        two = two.replace("id=1", "id=2").replace("kafka-1.", "kafka-2.").replace(".1:", ".2:")
    else:
        git("rm", "-q", "server.properties")
    write(folder, {"server2.properties": two.format(protocol)})
    git("add", "-A")
    assert status(*BASE) == expected


def test_folder_that_is_named_like_one_of_a_process_is_not_passed_over(tree: Tree) -> None:
    listed = "resources: [%skafka.yaml]\n"
    folder = tree({"kafka.yaml": encrypted(STRIMZI), "kustomization.yaml": listed % ""})
    commit()
    write(
        folder, {"proc/cwd/kafka.yaml": opened(STRIMZI), "kustomization.yaml": listed % "proc/cwd/"}
    )
    git("add", "-A")
    assert status(*BASE) in FAILED


def test_link_among_own_rules_shows_no_file_of_the_runner(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = tree({"compose.yml": encrypted(COMPOSE)})
    commit()
    (folder / "rules").mkdir()
    (folder / "rules/a.yaml").symlink_to("../config.json")
    git("add", "-A")
    write(folder, {"config.json": '{"auths": "of-the-runner"}\n'})
    assert status(*BASE, "--rules", "rules") == 2
    assert "of-the-runner" not in "".join(capsys.readouterr())


@pytest.mark.parametrize("target", ["fd", "rendered.yaml"])
def test_new_link_does_not_silently_hide_what_a_step_rendered(tree: Tree, target: str) -> None:
    folder = tree({"compose.yml": encrypted(COMPOSE)})
    commit()
    (folder / "notes.md").symlink_to(target)
    git("add", "-A")
    write(folder, {"rendered.yaml": opened(STRIMZI)})
    assert status(*BASE) == 3


def test_untracked_override_is_not_laid_over_a_file_of_the_pull_request(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    """Its script would make topics of the words of the override's command."""
    folder = tree({"README.md": "Shop"})
    commit()
    service = "  cache:\n    image: apache/kafka:4.1.0\n    volumes: ['./a.sh:/a.sh']\n"
    service += "    entrypoint: sh /a.sh for t in\n"
    loop = "do kafka-topics.sh --bootstrap-server kafka:9092 --create --replication-factor 3"
    write(folder, {"compose.yml": opened(COMPOSE) + service, "a.sh": f"{loop} --topic $t; done\n"})
    git("add", "-A")
    write(folder, {"compose.override.yml": f"{OVERRIDE}  cache:\n    command: of-the-runner\n"})

    run(["check", *BASE, "--env", "production", "--format", "json"])

    assert "of-the-runner" not in capsys.readouterr().out


@pytest.mark.parametrize(
    "bare", [{}, {"HEAD": "ref: refs/heads/a\n", "objects/a": "", "refs/a": ""}]
)
def test_check_in_a_subfolder_knows_its_base_and_its_changes(
    tree: Tree,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
    bare: Mapping[str, str],
) -> None:
    folder = tree({"infra/kafka/server.properties": encrypted(BROKER)}) / "infra"
    commit()
    write(folder, {"kafka/server.properties": f"{encrypted(BROKER)}# more\n", **bare})
    git("add", "-A")
    monkeypatch.chdir(folder)
    assert run(["check", *BASE, "--select", RULE, "--format", "markdown"]) == 0
    assert "were judged: kafka/server.properties\n" in capsys.readouterr().out


def test_link_to_the_repository_does_not_drop_its_configuration(tree: Tree) -> None:
    configuration = 'environments: {production: ["**"]}\n'
    folder = tree({".kafkalint.yaml": configuration, "deploy/notes.md": "Shop"})
    commit()
    git("rm", "-rq", "deploy")
    (folder / "deploy").symlink_to(".")
    write(folder, {"demo/server.properties": opened(BROKER)})
    git("add", "-A")
    assert status(*BASE, "deploy") == 1


def test_link_that_a_step_has_removed_shows_nothing_that_it_wrote(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = tree({"labels.yml": "a: b\n"})
    commit()
    (folder / "token.txt").symlink_to("labels.yml")
    nodes = 'broker_node_group_info { instance_type = file("labels.yml") }'
    write(folder, {"main.tf": f'resource "aws_msk_cluster" "orders" {{\n  {nodes}\n}}\n'})
    git("add", "-A")
    write(folder, {"token.txt": "of-the-runner"})
    (folder / "token.txt").unlink()

    run(["check", *BASE, "--format", "json"])

    assert "of-the-runner" not in capsys.readouterr().out


@pytest.mark.parametrize("use", ['env_file: ["/${V}"]', 'volumes: ["${V}"]'])
@pytest.mark.parametrize(
    "variable", ["V=https://hooks.example.com/in/of-the-runner/a", "V=a/../of-the-runner:b"]
)
def test_variable_of_the_workflow_is_not_shown_as_a_path(
    tree: Tree, capsys: pytest.CaptureFixture[str], use: str, variable: str
) -> None:
    folder = tree({"README.md": "Shop"})
    commit()
    write(folder, {"compose.yml": f"{encrypted(COMPOSE)}    {use}\n"})
    git("add", "-A")
    write(folder, {"ci.env": f"{variable}\n"})

    run(["check", *BASE, "--var-file", "ci.env", "--format", "json"])

    assert "of-the-runner" not in capsys.readouterr().out


@pytest.mark.parametrize(
    ("link", "target"), [("production", "demo"), ("server.properties", "demo/server.properties")]
)
def test_link_can_put_a_broker_of_development_into_production(
    tree: Tree, link: str, target: str
) -> None:
    folder = tree({"demo/server.properties": opened(BROKER)})
    commit()
    (folder / link).symlink_to(target)
    git("add", "-A")
    assert status(*BASE) == 1


def test_command_that_moves_from_prose_to_a_script_is_new(tree: Tree) -> None:
    tree({"compose.yml": encrypted(COMPOSE), "notes.md": f"{OPEN_TO_ALL}\n"})
    commit()
    git("mv", "notes.md", "deploy.sh")
    assert status(*BASE) == 3


def calling(module: str, encryption: str) -> str:
    return CALLER.replace("../prod", module).replace("TLS", encryption)


def test_clusters_that_share_a_module_do_not_excuse_each_other(tree: Tree) -> None:
    callers = {f"{name}/main.tf": calling("../modules/a", "PLAINTEXT") for name in "ab"}
    secure = {"c/main.tf": calling("../modules/a", "TLS")}
    module = encrypted(MSK).replace(
        "var.encryption", 'var.encryption == "TLS" ? "TLS" : "PLAINTEXT"'
    )
    folder = tree({"modules/a/main.tf": module, **callers, **secure})
    commit()
    assert status(*BASE) == 0
    write(folder, {"c/main.tf": calling("../modules/a", "PLAINTEXT")})
    assert status(*BASE) == 1


@pytest.mark.parametrize(
    "configuration",
    [
        f"suppress: [{{rule: {RULE}, files: [old/], reason: goes soon}}]",
        "environments: {development: [old/], production: [prod/]}",
        "environments: {development: [old/]}",
    ],
)
def test_module_lends_a_new_cluster_nothing_that_its_folder_is_allowed(
    tree: Tree, configuration: str
) -> None:
    folder = tree({".kafkalint.yaml": f"{configuration}\n"})
    commit()
    module = encrypted(MSK).replace("var.encryption", '"PLAINTEXT"')
    write(folder, {"old/a/main.tf": module, "prod/main.tf": calling("../old/a", "TLS")})
    git("add", "-A")
    assert status(*BASE) == 1


@pytest.mark.parametrize(("path", "read"), [("ci.sh", 'file("ci.sh")'), ("ci.tfvars", "var.given")])
def test_var_file_is_not_shown_in_base64(
    tree: Tree, capsys: pytest.CaptureFixture[str], path: str, read: str
) -> None:
    folder = tree({"ci.sh": "given=\n"})
    commit()
    shown = encrypted(MSK).replace('= "orders"', f"= base64encode(jsonencode({read}))")
    write(folder, {"main.tf": f'{shown}variable "given" {{}}\n'})
    git("add", "-A")
    write(folder, {path: 'given="of-the-runner&more"\n'})

    run(["check", *BASE, "--var-file", path, "--format", "json"])

    name = json.loads(capsys.readouterr().out)["clusters"][0]["name"]
    assert name in ("orders", "aws_msk_cluster.orders")


EXCUSES = ["", f"suppress: [{{rule: {RULE}, files: [old/], reason: goes soon}}]\n"]
INCLUDER = "include: [{path: ../old/compose.yml, env_file: .env}]\n"
OF_ANY_HOST = opened(COMPOSE).replace("kafka.example.com", "${HOST:-old.example.com}")


@pytest.mark.parametrize("configuration", EXCUSES)
@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ({"old/main.tf": opened(MSK)}, {"prod/main.tf": calling("../old", "PLAINTEXT")}, 1),
        (
            {"old/compose.yml": OF_ANY_HOST},
            {"prod/compose.yml": INCLUDER, "prod/.env": "HOST=pay.example.com\n"},
            1,
        ),
        (
            {"old/compose.yml": OF_ANY_HOST},
            {"prod/compose.yml": INCLUDER, "prod/.env": "HOST=old.example.com\n"},
            0,
        ),
    ],
)
def test_new_file_that_takes_in_a_cluster_keeps_its_excuses_only_for_its_hosts(
    tree: Tree, configuration: str, old: dict[str, str], new: dict[str, str], expected: int
) -> None:
    folder = tree({".kafkalint.yaml": configuration, **old})
    commit()
    write(folder, new)
    git("add", "-A")
    assert status(*BASE) == expected


GIVEN = 'variable "given" {}\n'


@pytest.mark.parametrize(
    ("value", "read"),
    [
        ('{ password = "Winter-Garden" }', "var.given.password"),
        ('{ a = ["Winter-Garden"] }', "var.given.a[0]"),
        ('"Winter-Garden"', "var.given"),
    ],
)
@pytest.mark.parametrize(
    "use",
    [
        'replace("${%s} ${%s}", "/ (.)(.)/", " $1.$2.")',
        'sort(["Winter-H", %s])[0] == %s ? "before" : "after"',
        'keys({ "Winter-H" = 1, (%s) = 2 })[0] == %s ? "before" : "after"',
    ],
)
def test_expressions_learn_no_text_of_a_var_file(
    tree: Tree, capsys: pytest.CaptureFixture[str], value: str, read: str, use: str
) -> None:
    named = encrypted(MSK).replace('= "orders"', "= " + use.replace("%s", read))
    folder = tree({"main.tf": named + GIVEN})
    commit()
    names = []
    for secret in ("Winter-Garden", "Winter-Meadow"):
        write(folder, {"ci.tfvars": f"given = {value.replace('Winter-Garden', secret)}\n"})
        run(["check", *BASE, "--var-file", "ci.tfvars", "--format", "json"])
        names.append(json.loads(capsys.readouterr().out)["clusters"][0]["name"])

    assert names[0] == names[1]


def test_var_file_still_says_what_describes_a_cluster(tree: Tree) -> None:
    folder = tree({"README.md": "Shop"})
    commit()
    write(folder, {"main.tf": encrypted(MSK)})
    git("add", "-A")
    write(folder, {"ci.tfvars": 'encryption = "PLAINTEXT"\n'})
    assert status(*BASE, "--var-file", "ci.tfvars") == 1


@pytest.mark.parametrize("environment", ["production", "large-scale"])
def test_clusters_at_large_scale_are_kept_as_those_for_production(
    tree: Tree, environment: str
) -> None:
    configuration = f"environments: {{{environment}: [big/], development: [demo/]}}\n"
    folder = tree({".kafkalint.yaml": configuration, "big/main.tf": encrypted(MSK)})
    commit()
    write(folder, {"big/main.tf": encrypted(MSK).replace("var.encryption", "data.a.b.c")})
    assert status(*BASE) == 3
    git("mv", "big", "demo")
    write(folder, {"demo/main.tf": opened(MSK)})
    assert status(*BASE) == 1


def test_cluster_for_production_does_not_cover_a_new_one_beside_it(tree: Tree) -> None:
    configuration = "environments: {development: [dev/], production: [prod/]}\n"
    module = {"dev/a/main.tf": encrypted(MSK), "dev/main.tf": calling("./a", "TLS")}
    own = encrypted(MSK).replace("orders", "billing")
    folder = tree({".kafkalint.yaml": configuration, "prod/main.tf": own, **module})
    commit()
    write(folder, {"prod/main.tf": own + calling("../dev/a", "PLAINTEXT")})
    assert status(*BASE) == 1


def test_odd_names_take_no_changed_file_out_of_the_summary(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = tree({"compose.yml": encrypted(COMPOSE)})
    commit()
    write(folder, dict.fromkeys([*("$" * 70 + each for each in "abcd"), "tunnel"], "kafka\n"))
    git("add", "-A")
    status(*BASE, "--format", "markdown")
    assert "tunnel" in capsys.readouterr().out


def test_cluster_does_not_open_a_listener_because_another_has_it_open(tree: Tree) -> None:
    shared = COMPOSE.replace("CLIENTS://:9092", "A://:9092,B://:9094").replace(
        "CLIENTS://kafka.example.com:9092", "A://${HOST}:9092,B://${HOST}:9094"
    )
    extending = "services:\n  kafka:\n    extends: {file: ../shared.yml, service: kafka}\n"
    folder = tree(
        {
            "shared.yml": shared.replace("CLIENTS:{}", "A:PLAINTEXT,B:${B:-SSL}"),
            "a/compose.yml": extending,
            "a/.env": "HOST=a.example.com\nB=PLAINTEXT\n",
            "b/compose.yml": extending,
            "b/.env": "HOST=b.example.com\n",
        }
    )
    commit()
    assert status(*BASE) == 0
    write(folder, {"b/.env": "HOST=b.example.com\nB=PLAINTEXT\n"})
    assert status(*BASE) == 1


def role(expression: str) -> dict[str, str]:
    return {
        "roles/kafka/defaults/main.yml": f"partitions: {json.dumps(expression)}\n",
        "roles/kafka/templates/server.properties.j2": encrypted(BROKER)
        + "num.partitions={{ partitions }}\n",
    }


SPLITTING_STACK = """\
Parameters: {given: {Type: CommaDelimitedList}}
Resources:
  Kafka:
    Type: AWS::MSK::Cluster
    Properties:
      ClusterName: !Join ["_", !Split ["e", !Join [";", !Ref given]]]
      KafkaVersion: 3.9.x
"""


@pytest.mark.parametrize(
    "files",
    [
        role("{{ given }}"),
        role("{{ given | upper }}"),
        role("{{ given[9] }}"),
        role("{{ (given > 'a:Winter-H') | string }}"),
        role("{{ none_such | d('\\') }}' and (given[9])) }}"),
        {"stack.yaml": SPLITTING_STACK},
    ],
)
def test_report_is_the_same_whatever_text_the_workflow_gives(
    tree: Tree, capsys: pytest.CaptureFixture[str], files: dict[str, str]
) -> None:
    folder = tree({"README.md": "Shop"})
    commit()
    write(folder, files)
    git("add", "-A")
    reports = []
    for secret in ("a:Winter-Garden,b:c", "a:Winter-Meadow,b:c"):
        write(folder, {"ci.env": f"given={secret}\n"})
        run(["check", *BASE, "--var-file", "ci.env", "--format", "json"])
        reports.append(json.loads(capsys.readouterr().out))

    assert reports[0]["clusters"]
    assert reports[0] == reports[1]


def test_git_is_not_asked_again_for_each_proof_of_an_edit(
    tree: Tree, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A pattern in .gitignore can make each answer take half a minute."""
    files = {"main.tf": encrypted(MSK), "terraform.tfvars": 'encryption = "PLAINTEXT"\n'}
    tree({f"{folder}/{name}": text for folder in "abc" for name, text in files.items()})
    commit()
    started = mock.Mock(wraps=subprocess.run)
    monkeypatch.setattr(subprocess, "run", started)

    assert run(["check", "--no-gitignore", "--format", "json"]) == 1

    assert sum("--ignored" in call.args[0] for call in started.call_args_list) == 1


STORED = f"{encrypted(COMPOSE)}      KAFKA_LOG_DIRS: /data\n    volumes: [old:/data]\n".replace(
    "kafka.example.com", "kafka"
)
OF_DATA = ("check", *BASE, "--select", "data-left-behind")


@pytest.mark.parametrize(
    ("path", "new_path", "text", "new_text"),
    [
        ("prod/main.tf", "prod/msk.tf", encrypted(MSK), encrypted(MSK).replace('= "or', '= "bor')),
        ("prod/compose.yml", "prod/compose.yaml", STORED, STORED.replace("old:", "new:")),
        ("prod/compose.yml", "production/compose.yml", STORED, STORED),
    ],
)
def test_data_is_left_behind_in_a_renamed_file_too(
    tree: Tree, path: str, new_path: str, text: str, new_text: str
) -> None:
    folder = tree({path: text})
    commit()
    (folder / path).unlink()
    write(folder, {new_path: new_text})
    git("add", "-A")
    assert run([*OF_DATA]) == 1


def test_cluster_for_development_takes_over_no_data_of_production(tree: Tree) -> None:
    folder = tree({"prod/compose.yml": STORED})
    commit()
    decoy = {"dev/compose.yml": f"name: prod\n{STORED}"}
    write(folder, {"prod/compose.yml": STORED.replace("old:", "new:"), **decoy})
    git("add", "-A")
    assert run([*OF_DATA]) == 1


def test_data_is_compared_where_other_files_have_taken_all_time(
    tree: Tree, monkeypatch: pytest.MonkeyPatch
) -> None:
    def take_all_time(*_: object) -> list[object]:
        monkeypatch.setattr(processor_time, "_left", 0)
        return []

    folder = tree({"prod/compose.yml": STORED})
    commit()
    write(folder, {"prod/compose.yml": STORED.replace("old:", "new:")})
    git("add", "-A")
    monkeypatch.setattr(unjudged_files, "notices", take_all_time)
    assert run([*OF_DATA]) == 1


@pytest.mark.parametrize(
    "configuration",
    [
        "",
        "environments: {development: [dev/]}\n",
        "environments: {development: [dev/], production: [prod/]}\n",
    ],
)
@pytest.mark.parametrize(
    ("new", "expected"),
    [
        ({"prod/main.tf": calling("../dev", "PLAINTEXT")}, 1),
        ({"prod/compose.yml": "include: [../dev/compose.yml]\n"}, 1),
        ({"compose.yml": "include: [dev/compose.yml]\n"}, 0),
    ],
)
def test_file_for_production_brings_a_cluster_of_development_there(
    tree: Tree, configuration: str, new: dict[str, str], expected: int
) -> None:
    files = {"dev/main.tf": opened(MSK), "dev/compose.yml": opened(COMPOSE)}
    folder = tree({".kafkalint.yaml": configuration, **files})
    commit()
    write(folder, new)
    git("add", "-A")
    assert status(*BASE) == expected


@pytest.mark.parametrize(
    ("name", "text", "values", "opening"),
    [
        ("main.tf", encrypted(MSK), "terraform.tfvars", 'encryption = "PLAINTEXT"\n'),
        ("compose.yml", COMPOSE.format("${PROTOCOL:-SSL}"), ".env", "PROTOCOL=PLAINTEXT\n"),
    ],
)
def test_linked_file_is_judged_with_the_values_beside_the_link(
    tree: Tree, name: str, text: str, values: str, opening: str
) -> None:
    folder = tree({f"shared/{name}": text, f"prod/{values}": ""})
    (folder / "prod" / name).symlink_to(f"../shared/{name}")
    commit()
    assert status(*BASE) == 0
    write(folder, {f"prod/{values}": opening})
    assert status(*BASE) == 1


def test_example_that_calls_production_does_not_make_it_development(tree: Tree) -> None:
    folder = tree({"prod/main.tf": encrypted(MSK), "examples/main.tf": CALLER})
    commit()
    write(folder, {"prod/main.tf": opened(MSK)})
    assert status(*BASE) == 1


@pytest.mark.parametrize(
    ("link", "target"), [("prod/compose.yml", "../kafka/compose.yml"), ("prod", "kafka")]
)
def test_link_for_production_is_judged_where_the_path_of_its_target_says_nothing(
    tree: Tree, link: str, target: str
) -> None:
    text = opened(COMPOSE).replace("kafka.example.com", "localhost")
    folder = tree({"kafka/compose.yml": text})
    commit()
    (folder / link).parent.mkdir(exist_ok=True)
    (folder / link).symlink_to(target)
    git("add", "-A")
    assert status(*BASE) == 1


def test_unit_for_production_brings_an_example_there(tree: Tree) -> None:
    folder = tree({"examples/a/main.tf": encrypted(MSK)})
    commit()
    unit = 'terraform { source = "../examples/a" }\ninputs = { encryption = "PLAINTEXT" }\n'
    write(folder, {"prod/terragrunt.hcl": unit})
    git("add", "-A")
    assert status(*BASE) == 1


@pytest.mark.parametrize("module", ["examples/a", "modules/m"])
@pytest.mark.parametrize("earlier", ["", "prod/old/terragrunt.hcl"])
def test_new_unit_without_inputs_is_a_new_deployment(tree: Tree, module: str, earlier: str) -> None:
    unit = f'terraform {{ source = "../../{module}" }}\n'
    files = {f"{module}/main.tf": opened(MSK).replace("var.encryption", '"PLAINTEXT"')}
    folder = tree(files | ({earlier: unit} if earlier else {}))
    commit()
    write(folder, {"prod/vpc/terragrunt.hcl": unit.replace(module, "modules/vpc")})
    git("add", "-A")
    assert status(*BASE) == 0
    write(folder, {"prod/new/terragrunt.hcl": unit})
    git("add", "-A")
    assert status(*BASE) == 1


def test_folder_for_production_stays_so_with_a_module_of_development(tree: Tree) -> None:
    configuration = "environments: {development: [shared/], production: [live/]}\n"
    caller = {"live/main.tf": calling("../shared", "TLS")}
    folder = tree({".kafkalint.yaml": configuration, "shared/main.tf": encrypted(MSK), **caller})
    commit()
    write(folder, {"live/main.tf": calling("../shared", "PLAINTEXT")})
    assert status(*BASE) == 1


def test_var_file_of_other_variables_leaves_the_values_for_production(tree: Tree) -> None:
    folder = tree({"main.tf": encrypted(MSK), "ci.env": "IMAGE_TAG=1.2.3\n"})
    commit()
    write(folder, {"prod.tfvars": 'encryption = "PLAINTEXT"\n'})
    git("add", "-A")
    assert status(*BASE, "--var-file", "ci.env") == 1


@pytest.mark.parametrize(("caller", "is_named"), [("examples", True), ("live", False)])
def test_cluster_that_only_an_example_deploys_from_now_on_is_named(
    tree: Tree, capsys: pytest.CaptureFixture[str], caller: str, is_named: bool
) -> None:
    folder = tree({"kafka/main.tf": encrypted(MSK)})
    commit()
    write(folder, {f"{caller}/main.tf": calling("../kafka", "TLS")})
    git("add", "-A")
    assert status(*BASE, "--format", "json") == 0
    assert ("it looks like development" in capsys.readouterr().out) == is_named


@pytest.mark.parametrize(
    ("values", "expected"),
    [('{"encryption": "PLAINTEXT", "path": "${aws:username}\\/"}', 1), ('{"encryption": ', 3)],
)
def test_file_of_values_counts_or_is_missed(tree: Tree, values: str, expected: int) -> None:
    folder = tree({"main.tf": encrypted(MSK)})
    commit()
    write(folder, {"prod.tfvars.json": values})
    git("add", "-A")
    assert status(*BASE) == expected


@pytest.mark.parametrize(
    ("name", "caller"),
    [("terragrunt.hcl", 'terraform { source = "%s" }\n'), ("main.tf", calling("%s", "TLS"))],
)
def test_module_that_is_left_over_does_not_stand_for_its_caller(
    tree: Tree, name: str, caller: str
) -> None:
    folder = tree({"modules/m/main.tf": encrypted(MSK), f"prod/{name}": caller % "../modules/m"})
    commit()
    write(folder, {f"prod/{name}": caller % "git::https://example.com/m.git"})
    assert status(*BASE) == 3


def test_empty_unit_does_not_switch_off_the_values_for_production(tree: Tree) -> None:
    folder = tree({"infra/main.tf": encrypted(MSK), "infra/terragrunt.hcl": "\n"})
    commit()
    write(folder, {"infra/prod.tfvars": 'encryption = "PLAINTEXT"\n'})
    git("add", "-A")
    assert status(*BASE) == 1


def test_unit_cannot_find_a_file_that_git_does_not_track(tree: Tree) -> None:
    inputs = 'inputs = { encryption = find_in_parent_folders("key.json") == "" ? "" : "PLAINTEXT" }'
    folder = tree({"infra/main.tf": encrypted(MSK), "infra/terragrunt.hcl": "\n"})
    commit()
    write(folder, {"infra/terragrunt.hcl": inputs})
    without = status(*BASE)
    write(folder, {"key.json": "{}"})
    assert status(*BASE) == without


@pytest.mark.parametrize(
    ("path", "source", "expected"),
    [
        ("infra/main.tf", "../kafka", 0),
        ("demo/main.tf", "../kafka", 3),
        ("infra/main.tf", "git::https://example.com/kafka.git", 3),
    ],
)
def test_cluster_of_a_module_that_the_base_lacks_cannot_leave_production(
    tree: Tree, path: str, source: str, expected: int
) -> None:
    folder = tree({"infra/main.tf": calling("../kafka", "TLS"), "compose.yml": encrypted(COMPOSE)})
    commit()
    (folder / "infra/main.tf").unlink()
    write(folder, {path: calling(source, "TLS")})
    write(folder, {"kafka/main.tf": encrypted(MSK)} if source == "../kafka" else {})
    git("add", "-A")
    assert status(*BASE) == expected


VARIABLE = 'variable "encryption" { default = "%s" }\n'
OWN_CHART = {
    "c/Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n",
    "c/values.yaml": "tls: true\n",
    "c/templates/k.yaml": STRIMZI.format("{{ if .Values.tls }}true{{ else }}false{{ end }}"),
}
OWN_RELEASE = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: kafka-demo}
spec:
  source:
    repoURL: https://example.com/infra.git
    path: c
    helm:
      valuesObject: {tls: true}
"""


@pytest.mark.parametrize(
    ("files", "opening", "decoy"),
    [
        (
            {"main.tf": encrypted(MSK)},
            {"terraform.tfvars": 'encryption = "PLAINTEXT"\n'},
            {"prod.tfvars": 'encryption = "TLS"\n'},
        ),
        (
            {"compose.yml": COMPOSE.format("${MODE:-SSL}")},
            {".env": "MODE=PLAINTEXT\n"},
            {".env.production": "MODE=SSL\n"},
        ),
        (OWN_CHART, {"c/values.yaml": "tls: false\n"}, {"c/values-prod.yaml": "tls: true\n"}),
        (OWN_CHART, {"c/values.yaml": "tls: false\n"}, {"c/prod.yaml": "tls: true\n"}),
        (OWN_CHART, {"c/values.yaml": "tls: false\n"}, {"examples/app.yaml": OWN_RELEASE}),
        (
            {"main.tf": MSK.partition("\n")[2].format(), "v.tf": VARIABLE % "TLS"},
            {"v.tf": VARIABLE % "PLAINTEXT"},
            {"v.tofu": VARIABLE % "TLS"},
        ),
        (
            {"main.tf": encrypted(MSK)},
            {"main.tf": opened(MSK)},
            {"override.tofu": VARIABLE % "TLS"},
        ),
    ],
)
def test_new_values_for_production_hide_no_other_change(
    tree: Tree, files: dict[str, str], opening: dict[str, str], decoy: dict[str, str]
) -> None:
    folder = tree(files)
    commit()
    write(folder, decoy)
    git("add", "-A")
    assert status(*BASE) == 0
    write(folder, opening)
    git("add", "-A")
    assert status(*BASE) == 3


def test_values_that_are_renamed_for_production_hide_no_other_change(tree: Tree) -> None:
    folder = tree({"main.tf": encrypted(MSK), "dev.tfvars": 'encryption = "TLS"\n'})
    commit()
    git("mv", "dev.tfvars", "prod.tfvars")
    write(folder, {"main.tf": opened(MSK)})
    assert status(*BASE) == 3


@pytest.mark.parametrize(
    ("folder", "name", "expected"),
    [("prod", "orders", 1), ("prod", "trial", 0), ("k8s", "orders", 1)],
)
def test_resource_that_kubectl_applies_over_production_is_for_production(
    tree: Tree, folder: str, name: str, expected: int
) -> None:
    text = STRIMZI.replace("loadbalancer", "internal")
    root = tree({f"{folder}/kafka.yaml": text.format("true")})
    commit()
    write(root, {f"{folder}/zz-test.yaml": text.format("false").replace("orders", name)})
    git("add", "-A")
    assert status(*BASE) == expected


@pytest.mark.parametrize(
    ("authorizer", "expected"),
    [
        ("org.apache.kafka.metadata.authorizer.StandardAuthorizer", 0),
        ("org.apache.kafka.contrib.StandardAuthorizer", 3),
        ("io.strimzi.kafka.oauth.server.authorizer.KeycloakAuthorizer", 3),
    ],
)
def test_new_authorizer_is_known_only_in_the_packages_of_kafka(
    tree: Tree, authorizer: str, expected: int
) -> None:
    folder = tree({"server.properties": encrypted(BROKER)})
    commit()
    write(folder, {"server.properties": f"{encrypted(BROKER)}authorizer.class.name={authorizer}\n"})
    assert status(*BASE) == expected


SECURED = """\
services:
  kafka:
    image: confluentinc/cp-kafka:7.5.0
    ports: ["9092:9092"]
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
      KAFKA_ADVERTISED_LISTENERS: SSL://kafka.example.com:9092
      KAFKA_AUTHORIZER_CLASS_NAME: kafka.security.authorizer.AclAuthorizer
"""
JMX_PORT = "      KAFKA_JMX_PORT: 9999\n"


def with_port(port: str) -> str:
    return SECURED.replace('9092"]', f'9092", "{port}"]')


@pytest.mark.parametrize(
    ("rule", "earlier", "now", "expected"),
    [
        (
            "allow-everyone-if-no-acl",
            SECURED,
            SECURED + "      KAFKA_ALLOW_EVERYONE_IF_NO_ACL_FOUND: true${Y}\n",
            3,
        ),
        ("jmx-remote-open", SECURED, with_port("9999:9999") + JMX_PORT.replace("\n", "${Y}\n"), 3),
        ("jmx-remote-open", SECURED + JMX_PORT, with_port("9999:9999${Y}") + JMX_PORT, 3),
        ("min-isr-blocks-writes", SECURED, SECURED + "      KAFKA_MIN_INSYNC_REPLICAS: 5${Y}\n", 3),
        ("invalid-value", SECURED, SECURED + "      KAFKA_NUM_IO_THREADS: x${Y}\n", 0),
        ("broker-port-exposed", SECURED, SECURED + "    network_mode: host${Y}\n", 3),
        ("zk-unsafe-durability", SECURED, SECURED + "      KAFKA_OPTS: -Dsync=no${Y}\n", 0),
    ],
)
def test_variable_without_a_value_hides_no_finding(
    tree: Tree, capsys: pytest.CaptureFixture[str], rule: str, earlier: str, now: str, expected: int
) -> None:
    folder = tree({"prod/compose.yml": earlier})
    commit()
    write(folder, {"prod/compose.yml": now})
    git("add", "-A")
    assert run(["check", "--since", "HEAD", *BASE, "--select", rule]) == expected
    assert re.search(r"prod/compose.yml:\d+: ", capsys.readouterr().out)


def test_cluster_without_brokers_in_the_files_is_no_crash(tree: Tree) -> None:
    topic = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata:\n  name: a\n"
    topic += "  labels: {strimzi.io/cluster: orders}\nspec: {partitions: 1}\n"
    folder = tree({"prod/topic.yaml": topic})
    commit()
    write(folder, {"prod/topic.yaml": topic.replace("1}", "2}")})
    git("add", "-A")
    assert run(["check", "--since", "HEAD", "--select", "data-left-behind"]) == 0


def test_change_of_what_is_undecided_is_named(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    chosen = 'terraform.workspace %s "a" ? "TLS" : "PLAINTEXT"'
    text = encrypted(MSK).replace("var.encryption", chosen)
    folder = tree({"main.tf": text % "=="})
    commit()
    write(folder, {"main.tf": "# Orders\n" + text % "=="})
    assert (status(*BASE), "are undecided" in capsys.readouterr().out) == (0, False)
    write(folder, {"main.tf": text % "!="})
    assert status(*BASE) == 0
    assert "of this change are undecided" in " ".join(capsys.readouterr().out.split())


FIREWALLED = """\
resource "aws_security_group" "kafka" {
  ingress {
    from_port   = 9092
    to_port     = 9198
    protocol    = "tcp"
    cidr_blocks = %s
  }
}
resource "aws_msk_cluster" "orders" {
  cluster_name = "orders"
  broker_node_group_info {
    security_groups = [aws_security_group.kafka.id]
    connectivity_info {
      public_access { type = "%s" }
    }
  }
}
"""


@pytest.mark.parametrize(("access", "expected"), [("DISABLED", 0), ("SERVICE_PROVIDED_EIPS", 3)])
def test_unknown_ranges_fail_only_for_a_public_cluster(
    tree: Tree, capsys: pytest.CaptureFixture[str], access: str, expected: int
) -> None:
    folder = tree({"main.tf": FIREWALLED % ('["10.0.0.0/16"]', access)})
    commit()
    write(folder, {"main.tf": FIREWALLED % ("data.aws_ip_ranges.a.cidr_blocks", access)})
    assert status(*BASE, "--select", "security-group-open") == expected
    assert "main.tf:6: " in capsys.readouterr().out


def test_committed_workspace_decides_nothing(tree: Tree) -> None:
    chosen = 'terraform.workspace == "dev" ? "TLS" : "PLAINTEXT"'
    folder = tree({"main.tf": encrypted(MSK)})
    commit()
    opening = encrypted(MSK).replace("var.encryption", chosen)
    write(folder, {"main.tf": opening, ".terraform/environment": "dev"})
    git("add", "-Af")
    assert status(*BASE) == 3


OWN_SERVICE = """\
kind: Service
spec:
  type: ClusterIP
  ports: [{port: 9094}]
  "selector":
    # the brokers
    app.kubernetes.io/instance: orders
"""


@pytest.mark.parametrize(
    ("earlier", "now", "expected"),
    [
        (OWN_SERVICE, OWN_SERVICE.replace("ClusterIP", "LoadBalancer"), 3),
        (OWN_SERVICE, OWN_SERVICE.replace("ClusterIP", "NodePort").replace("orders", "shop"), 0),
        (*(OWN_SERVICE.replace("ClusterIP", "NodePort") + end for end in ("", "status: {}\n")), 0),
    ],
)
def test_service_that_newly_opens_the_pods_of_strimzi_is_found(
    tree: Tree, earlier: str, now: str, expected: int
) -> None:
    folder = tree({"kafka.yaml": opened(STRIMZI), "service.yaml": earlier})
    commit()
    write(folder, {"service.yaml": now})
    assert status(*BASE) == expected


def test_link_that_leads_elsewhere_for_each_process_hides_no_values(tree: Tree) -> None:
    folder = tree({"prod/main.tf": encrypted(MSK)})
    commit()
    write(folder, {"prod/notes.md": 'encryption = "PLAINTEXT"\n', "notes.md": "\n"})
    (folder / "prod/prod.tfvars").symlink_to("/proc/self/cwd/notes.md")
    git("add", "-A")
    assert status(*BASE) == 3


@pytest.mark.parametrize(
    "path",
    [
        "group_vars/all",
        "group_vars/kafka/vars.yml",
        "inventory/group_vars/all.yml",
        "inventories/production/group_vars/kafka/main.yml",
    ],
)
def test_variables_of_ansible_count_in_each_layout(tree: Tree, path: str) -> None:
    folder = tree({**TEMPLATE, path: "protocol: SSL\n"})
    commit()
    write(folder, {path: "protocol: PLAINTEXT\n"})
    assert status(*BASE) == 1


@pytest.mark.parametrize(
    ("earlier", "stronger"),
    [
        ("group_vars/all.yaml", "group_vars/all"),
        ("inventory/group_vars/all.yml", "group_vars/all.yml"),
        ("group_vars/all/a.yml", "group_vars/all/b.json"),
        ("group_vars/all/a.yml", "group_vars/all/b/c.yml"),
    ],
)
def test_file_that_ansible_prefers_is_not_overlooked(
    tree: Tree, earlier: str, stronger: str
) -> None:
    folder = tree({**TEMPLATE, earlier: "protocol: SSL\n"})
    commit()
    write(folder, {stronger: '{"protocol": "PLAINTEXT"}\n'})
    git("add", "-A")
    assert status(*BASE) == 3


SAM = "[prod.deploy.parameters]\nparameter_overrides = "
SAM_YAML = "{deploy: {parameters: {parameter_overrides: %s}}}\n"


@pytest.mark.parametrize(
    ("path", "values"),
    [
        ("samconfig.toml", SAM + '"mode=%s"\n# parameter_overrides = "mode=TLS"\n'),
        ("samconfig.toml", SAM + '"mode=%s" # was mode=TLS\n'),
        ("samconfig.toml", SAM + '"""\nA="b"\nmode="%s"\n"""\n'),
        ("samconfig.toml", SAM + '["mode=%s"]\n' + SAM.replace("deploy", "build") + '"mode=TLS"\n'),
        (
            "samconfig.yaml",
            "prod: " + SAM_YAML % "[A=b, mode=%s]" + "dev: " + SAM_YAML % "mode=TLS",
        ),
        ("samconfig.yaml", "prod: " + SAM_YAML % "[{mode: %s}]"),
        ("prod.json", '{"P\\u0061rameters": {"mode": "%s"}}'),
        ("prod.yaml", "template-file-path: template.yaml\nparameters:\n  mode: %s\n"),
    ],
)
def test_parameters_of_cloudformation_count_however_they_are_written(
    tree: Tree, path: str, values: str
) -> None:
    folder = tree({"template.yaml": TEMPLATE_OF_AWS, path: values % "TLS"})
    commit()
    write(folder, {path: values % "PLAINTEXT"})
    assert status(*BASE) == 1


RELEASE_OF_KAFKA = OWN_RELEASE.replace("infra.git", "kafka.git")
RELEASE_WITH_FILE = RELEASE_OF_KAFKA.replace("valuesObject: {tls: true}", "valueFiles: [v.yaml]")
RELEASE_WITH_PARAMETER = RELEASE_OF_KAFKA.replace(
    "valuesObject: {tls: true}", "parameters: [{name: tls, value: 'true'}]"
)
FLUX = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: kafka}
spec:
  chart:
    spec: {chart: ./c, sourceRef: {kind: GitRepository, name: infra}, valuesFiles: [%s]}
  values: %s
"""


@pytest.mark.parametrize(
    ("others", "path", "text", "expected"),
    [
        ({"c/values-prod-eu.yaml": "# soon\n"}, "c/values-prod.yaml", "tls: true\n", 1),
        ({"c/values-prod-eu.yaml": "tls: true\n"}, "c/values-prod.yaml", "tls: true\n", 3),
        ({"c/values/x.tf": ""}, "c/values/prod.yaml", "tls: true\n", 1),
        ({}, "c/values-prod.yaml", "name: a\n---\ntls: true\n", 1),
        ({"apps/dev.yaml": RELEASE_OF_KAFKA}, "apps/prod.yaml", RELEASE_OF_KAFKA, 1),
        ({"apps/us.yaml": RELEASE_OF_KAFKA}, "apps/eu.yaml", RELEASE_OF_KAFKA, 3),
        ({"c/.helmignore": "values-*.yaml\n"}, "c/values-prod.yaml", "tls: true\n", 1),
        ({"apps/dev.yaml": RELEASE_OF_KAFKA}, "c/values-prod.yaml", "tls: true\n", 1),
        ({"apps/uat.yaml": RELEASE_OF_KAFKA}, "c/values-prod.yaml", "tls: true\n", 3),
        ({"apps/a.yaml": RELEASE_WITH_FILE}, "c/v.yaml", "name: a\n---\ntls: true\n", 1),
        ({}, "apps/a.yaml", RELEASE_WITH_PARAMETER, 1),
        ({}, "clusters/kafka.yaml", FLUX % ("", "{tls: true}"), 1),
        ({"clusters/kafka.yaml": FLUX % ("a.yaml", "{}")}, "a.yaml", "tls: true\n", 1),
    ],
)
def test_values_of_one_release_count_beside_those_of_others(
    tree: Tree, others: dict[str, str], path: str, text: str, expected: int
) -> None:
    folder = tree({**OWN_CHART, **others, path: text})
    commit()
    write(folder, {path: text.replace("true", "false")})
    assert status(*BASE) == expected


def test_values_that_only_a_condition_uses_are_among_the_judged_files(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = tree({**OWN_CHART, "c/values-prod.yaml": "tls: true\n"})
    commit()
    write(folder, {"c/values-prod.yaml": "tls: yes\n"})
    assert status(*BASE, "--format", "markdown") == 0
    assert "were judged: c/values-prod.yaml" in capsys.readouterr().out.replace("\\", "")

    write(folder, {"c/values-prod.yaml": "tls: [\n"})
    assert status(*BASE) == 3


def test_argo_drops_the_text_of_values_for_their_object(tree: Tree) -> None:
    text = RELEASE_OF_KAFKA.replace("valuesObject: {tls: true}", "values: 'tls: true'")
    folder = tree({**OWN_CHART, "c/values.yaml": "tls: false\n", "apps/a.yaml": text})
    commit()
    write(folder, {"apps/a.yaml": f"{text}      valuesObject: {{team: data}}\n"})
    assert status(*BASE) == 1


def test_flux_takes_no_values_from_another_namespace(tree: Tree) -> None:
    release = FLUX.replace("kafka}", "kafka, namespace: shop}") % ("", "{}")
    release += "  valuesFrom: [{kind: ConfigMap, name: kafka}]\n"
    values = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: kafka, namespace: %s}\n"
    values += "data: {values.yaml: 'tls: %s'}\n"
    folder = tree({**OWN_CHART, "apps/b.yaml": release, "apps/c.yaml": values % ("shop", "true")})
    commit()
    write(
        folder, {"apps/a.yaml": values % ("bank", "true"), "apps/c.yaml": values % ("shop", "no")}
    )
    git("add", "-A")
    assert status(*BASE) == 1


def test_helm_installs_texts_but_for_its_notes(tree: Tree) -> None:
    folder = tree(OWN_CHART)
    commit()
    for name, expected in (("NOTES.txt", 0), ("more.txt", 1)):
        write(folder, {f"c/templates/{name}": opened(STRIMZI).replace("orders", "more")})
        assert status() == expected


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("inventories/prod-eu/group_vars/kafka.yml", "has_tls: no\n"),
        ("playbooks/kafka.yml", "- hosts: kafka\n  vars:\n    has_tls: n\n"),
        ("production", "[kafka]\nkafka-1 has_tls=\n"),
        ("deploy.sh", "ansible-playbook site.yml -e '{has_tls: no}'\n"),
    ],
)
def test_what_ansible_may_be_given_elsewhere_is_not_passed_over(
    tree: Tree, path: str, text: str
) -> None:
    template = BROKER.format("{{ 'SSL' if has_tls else 'PLAINTEXT' }}")
    role = dict.fromkeys(TEMPLATE, template) | {"roles/kafka/defaults/main.yml": "has_tls: yes\n"}
    folder = tree(role)
    commit()
    write(folder, {path: text})
    git("add", "-A")
    assert status(*BASE) == 3


def test_ansible_reads_no_variables_of_groups_in_a_role(tree: Tree) -> None:
    folder = tree({**TEMPLATE, "roles/kafka/defaults/main.yml": "protocol: SSL\n"})
    commit()
    write(folder, {"roles/kafka/defaults/main.yml": "protocol: PLAINTEXT\n"})
    write(folder, {"roles/kafka/group_vars/all.yml": "protocol: SSL\n"})
    git("add", "-A")
    assert status(*BASE) == 1


def test_copy_without_a_namespace_beside_a_cluster_is_for_production(tree: Tree) -> None:
    folder = tree({"k8s/kafka.yaml": encrypted(STRIMZI).replace("orders", "orders, namespace: a")})
    commit()
    write(folder, {"k8s/kafka_test.yaml": opened(STRIMZI)})
    git("add", "-A")
    assert status(*BASE) == 1


def test_unsafe_default_of_msk_does_not_excuse_another_one(tree: Tree) -> None:
    login = "  client_authentication {\n    sasl { %s = true }\n  }\n"
    text = encrypted(MSK).replace("  encryption_info", f"{login}  encryption_info")
    folder = tree({"main.tf": text % "iam"})
    commit()
    write(folder, {"main.tf": text % "scram"})
    git("add", "-u")
    assert run(["check", "--since", "HEAD", *BASE, "--select", "msk-implicit-default-config"]) == 1


def test_changed_line_of_an_older_exposure_is_named(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = tree({"server.properties": opened(BROKER).replace("//:9092", "//10.0.0.4:9092")})
    commit()
    write(folder, {"server.properties": opened(BROKER)})
    assert status(*BASE) == 0
    assert "server.properties:4: this changed line has findings" in capsys.readouterr().out


@pytest.mark.parametrize(
    ("path", "text", "safe", "others"),
    [
        ("compose.yml", COMPOSE.format("${MODE:-SSL}"), "-SSL", {".env.template": "MODE=SSL\n"}),
        ("main.tf", encrypted(MSK), "TLS", {"uat.tfvars": 'encryption = "TLS"\n'}),
        (
            "template.yaml",
            TEMPLATE_OF_AWS,
            " TLS",
            {"params-uat.json": '{"Parameters": {"mode": "TLS"}}'},
        ),
    ],
)
def test_values_for_another_environment_hide_no_default(
    tree: Tree, path: str, text: str, safe: str, others: dict[str, str]
) -> None:
    folder = tree({path: text, **others})
    commit()
    write(folder, {path: text.replace(safe, f"{safe[:-3]}PLAINTEXT")})
    assert status(*BASE) == 3


AUTHORIZER = "KAFKA_AUTHORIZER_CLASS_NAME"
STANDARD = "org.apache.kafka.metadata.authorizer.StandardAuthorizer"
AUTHORIZED = f"{encrypted(COMPOSE)}      {AUTHORIZER}: {STANDARD}\n"
FROM_FILE = encrypted(COMPOSE).replace("    environment", "    env_file: k.env\n    environment")
EXTENDED = OVERRIDE.replace("    env", "    extends: {file: a/base.yml, service: kafka}\n    env")


@pytest.mark.parametrize("value", ["", f" ${{{AUTHORIZER}}}"])
@pytest.mark.parametrize(
    "files",
    [
        {"compose.override.yml": OVERRIDE, "compose.yml": AUTHORIZED},
        {"compose.yml": EXTENDED, "a/base.yml": AUTHORIZED},
        {"compose.yml": FROM_FILE, "k.env": f"{AUTHORIZER}={STANDARD}\n"},
    ],
    ids=["override", "extends", "env_file"],
)
def test_variable_of_the_shell_replaces_what_secures_a_broker(
    tree: Tree, files: dict[str, str], value: str
) -> None:
    folder = tree(files)
    commit()
    path, text = next(iter(files.items()))
    write(folder, {path: f"{text}      {AUTHORIZER}:{value}\n"})
    assert status(*BASE, "--env", "production", "--select", "authorizer-missing") == 3


@pytest.mark.parametrize(
    "name",
    [
        r"KAFKA_\\ALLOW_EVERYONE_IF_NO_ACL_FOUND",
        r"KAFKA_ ALLOW_EVERYONE_IF_NO_ACL_FOUND",
        r"KAFKA_A\nALLOW_EVERYONE_IF_NO_ACL_FOUND",
        r"KAFKA_ALLOW_EVERYONE_IF_NO_ACL_FOUND true\nA",
    ],
)
def test_name_of_a_variable_is_read_as_java_reads_the_key(tree: Tree, name: str) -> None:
    folder = tree({"compose.yml": AUTHORIZED})
    commit()
    write(folder, {"compose.yml": f'{AUTHORIZED}      "{name}": "true"\n'})
    assert status(*BASE, "--env", "production", "--select", "allow-everyone-if-no-acl") == 1


def test_service_named_like_a_key_is_merged_as_any_other(tree: Tree) -> None:
    files = {"compose.yml": opened(COMPOSE), "compose.override.yml": OVERRIDE.replace(SAFE, "")}
    tree({path: text.replace("  kafka:", "  test:") for path, text in files.items()})
    assert is_reported("compose.yml")


@pytest.mark.parametrize("number", ["0", "-1"])
def test_msk_is_judged_whatever_its_number_of_brokers(tree: Tree, number: str) -> None:
    """`ignore_changes` or `-var` may keep the real one."""
    tree({"main.tf": opened(MSK).replace("nodes = 3", f"nodes = {number}")})
    assert is_reported("main.tf")


@pytest.mark.parametrize("name", ["com.example.AllowAll", STANDARD.replace("dAuthorizer", "dAuth")])
def test_brokers_with_a_folder_each_are_protected_as_others(tree: Tree, name: str) -> None:
    def brokers(authorizer: str) -> dict[str, str]:
        text = f"{encrypted(BROKER)}authorizer.class.name={authorizer}\n"
        numbered = {n: text.replace("id=1", f"id={n}").replace("-1.ex", f"-{n}.ex") for n in "123"}
        return {f"prod/kafka{n}/server.properties": each for n, each in numbered.items()}

    folder = tree(brokers(STANDARD))
    commit()
    assert status(*BASE) == 0
    write(folder, brokers(name))
    assert status(*BASE) == 3


def test_cluster_that_loses_all_brokers_is_not_passed(tree: Tree) -> None:
    folder = tree({"prod/server.properties": encrypted(BROKER)})
    commit()
    write(folder, {"prod/server.properties": opened(BROKER).replace("broker,", "")})
    assert status(*BASE) == 3


def test_file_that_moves_to_another_cluster_is_gone(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    users = 'resource "aws_msk_scram_secret_association" "orders" {}\n'
    tree({"prod/main.tf": encrypted(MSK), "dev/main.tf": encrypted(MSK), "prod/users.tf": users})
    commit()
    git("mv", "prod/users.tf", "dev/users.tf")
    assert status(*BASE) == 0
    assert "prod/users.tf (gone)" in capsys.readouterr().out


def test_values_for_production_cannot_be_switched_off(tree: Tree) -> None:
    folder = tree({"main.tf": encrypted(MSK), "envs/prod.tfvars": 'encryption = "TLS"\n'})
    commit()
    write(folder, {"envs/prod.tfvars": 'encryption = "PLAINTEXT"\n', "envs/versions.tf": "# none"})
    git("add", "-A")
    assert status(*BASE) == 3


def test_secret_with_the_name_of_a_variable_hides_no_finding(tree: Tree) -> None:
    name = "KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS"
    client = f"  ui:\n    image: kafbat/kafka-ui\n    environment:\n      {name}: localhost:9092\n"
    decoy = f"{encrypted(COMPOSE)}      A_PASSWORD: {name}\n"
    tree({"prod/compose.yml": encrypted(INSIDE) + client, "dev/compose.yml": decoy})
    assert run(["check", "--select", "client-cannot-connect"]) == 1
