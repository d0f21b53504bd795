"""Checks of pull requests: policy from the base, and no access to files of the runner."""

from __future__ import annotations

import json
import re
import sys
from collections.abc import Callable, Mapping
from pathlib import Path

import pytest
from directories import commit, git, write

from kafkalint.audit import Options, audit_paths
from kafkalint.cli import run

pytestmark = pytest.mark.slow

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
    directory = tree({"deploy/compose.yml": encrypted(COMPOSE)})
    commit()
    (directory / "new").mkdir()
    (directory / path).write_bytes(before + opened(BROKER).encode() + after)
    git("add", "-A")

    assert is_reported(path)


def test_line_endings_take_no_file_out_of_its_deployment(tree: Tree) -> None:
    directory = tree({"main.tf": encrypted(MSK)})
    commit()
    override = directory / "main_override.tf"
    override.write_bytes(b'# mixed\r\nvariable "encryption" { default = "PLAINTEXT" }\n')
    git("add", "-A")
    write(directory, {".gitattributes": "main_override.tf text eol=crlf\n"})
    git("add", ".gitattributes")
    override.unlink()
    git("checkout", "--", override.name)

    assert run(["check", "--since", "HEAD", "--select", RULE, *BASE]) == 1


def test_new_file_that_a_step_wrote_over_makes_the_check_incomplete(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    directory = tree({"main.tf": encrypted(MSK)})
    commit()
    write(directory, {"new/compose.yml": ""})
    git("add", "-A")
    write(directory, {"new/compose.yml": encrypted(COMPOSE)})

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
    directory = tree({"deploy/compose.yml": encrypted(COMPOSE)})
    commit()
    write(directory, {"new/server.properties": text})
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
    directory = tree({name: text if name.endswith(".j2") else text.replace("{{ threads }}", "8")})
    if name == "mounted":
        write(directory, {"compose.yml": COMPOSE.partition("    environment")[0] + mount})
    commit()
    (directory / name).write_text((directory / name).read_text(), encoding=encoding)

    assert status(*BASE) == 3
    assert "without a byte order mark" in " ".join(capsys.readouterr().out.split())


@pytest.mark.parametrize("name", ["orders", "orders/server.properties"])
def test_link_from_production_is_judged_for_production(tree: Tree, name: str) -> None:
    environments = "environments: {production: [/prod/], development: [/dev/]}\n"
    directory = tree({".kafkalint.yaml": environments, "prod/compose.yml": encrypted(COMPOSE)})
    commit()
    write(directory, {"dev/orders/server.properties": opened(BROKER)})
    link = directory / "prod" / name
    link.parent.mkdir(exist_ok=True)
    link.symlink_to(f"{'../' * (name.count('/') + 1)}dev/{name}")
    git("add", "-A")

    assert status(*BASE) == 1


@pytest.mark.parametrize(
    ("name", "line"), [("ci.tfvars", 'encryption = "{}"\n'), ("ci.env", "encryption={}\n")]
)
def test_changed_var_file_does_not_excuse_itself(tree: Tree, name: str, line: str) -> None:
    directory = tree({"main.tf": encrypted(MSK), name: line.format("TLS")})
    commit()
    assert status(*BASE, "--var-file", name) == 0

    write(directory, {name: line.format("PLAINTEXT")})

    assert status(*BASE, "--var-file", name) == 1


def test_untracked_var_file_counts_for_the_base_too(tree: Tree) -> None:
    directory = tree({"main.tf": encrypted(MSK)})
    commit()
    write(directory, {"ci.tfvars": 'encryption = "PLAINTEXT"\n'})

    assert run(["check", "--select", RULE, "--var-file", "ci.tfvars"]) == 1
    assert status(*BASE, "--var-file", "ci.tfvars") == 0


@pytest.mark.parametrize("is_committed", [False, True])
def test_no_file_reads_the_var_file_that_a_step_wrote(
    tree: Tree, capsys: pytest.CaptureFixture[str], is_committed: bool
) -> None:
    directory = tree({"main.tf": encrypted(MSK), **({"ci.tfvars": ""} if is_committed else {})})
    commit()
    pieces = 'replace(file("ci.tfvars"), "/[^a-z0-9]/", "")'
    write(directory, {"main.tf": opened(MSK).replace('"orders"\n', f"{pieces}\n")})
    git("add", "-A")
    write(directory, {"ci.tfvars": 'db_password = "x-hunter2-x"\n'})

    run(["check", "--format", "json", *BASE, "--var-file", "ci.tfvars"])

    assert "hunter2" not in capsys.readouterr().out


def test_new_link_does_not_choose_the_directory_of_the_base(tree: Tree) -> None:
    files = {"deploy/compose.yml": encrypted(COMPOSE), "other/compose.yml": opened(COMPOSE)}
    directory = tree(files)
    commit()
    git("rm", "-qr", "deploy")
    (directory / "deploy").symlink_to("other")
    git("add", "-A")

    assert status(*BASE, "deploy") in FAILED


def test_helpers_of_a_chart_are_no_broker(tree: Tree) -> None:
    helper = f'{{{{- define "kafka.config" }}}}\n{opened(BROKER)}{{{{- end }}}}\n'
    tree({"deploy/compose.yml": encrypted(COMPOSE), "templates/_helpers.tpl": helper})

    assert run(["check", "--select", RULE]) == 0


def test_link_to_an_untracked_file_shows_nothing(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    directory = tree({"deploy/compose.yml": encrypted(COMPOSE), ".gitignore": "private\n"})
    commit()
    write(directory, {"private/compose.yml": opened(COMPOSE)})
    (directory / "deploy/compose.yml").unlink()
    (directory / "deploy/compose.yml").symlink_to("../private/compose.yml")
    assert status(*BASE) == 3
    assert RULE not in capsys.readouterr().out


def test_old_plan_hides_nothing(tree: Tree, capsys: pytest.CaptureFixture[str]) -> None:
    directory = tree({"prod/main.tf": encrypted(MSK), "prod/plan.json": json.dumps(PLAN)})
    commit()
    write(directory, {"prod/main.tf": encrypted(MSK) + "# The cluster of all orders\n"})
    assert status(*BASE) == 0
    write(directory, {"prod/main.tf": opened(MSK)})
    assert status() == 0
    assert status(*BASE) in FAILED


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (
            {"compose.yml": encrypted(COMPOSE)},
            {"compose.yml": opened(COMPOSE), "compose.override.yml": OVERRIDE},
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
    ids=["override", "moved", "called"],
)
def test_other_changes_are_no_findings(
    tree: Tree,
    capsys: pytest.CaptureFixture[str],
    before: Mapping[str, str],
    after: Mapping[str, str],
) -> None:
    directory = tree({**before, "other/server.properties": encrypted(BROKER)})
    commit()
    write(directory, after)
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
    directory = tree({name: template, path: values % safe})
    commit()
    write(directory, {"README.md": "Orders"})
    assert status(*BASE) == 0
    write(directory, {path: values % open_to_all})
    assert status(*BASE) == 1
    write(directory, {path: f"{values % open_to_all}\0"})  # which the tool may read all the same
    assert status(*BASE) == 3


STARTED = COMPOSE.format("SSL") + "    volumes: [./conf:/conf]\n    command: {}\n"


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
    directory = tree(
        {"compose.yml": STARTED.format(script), "conf/a.properties": encrypted(BROKER)}
    )
    commit()
    write(directory, {"README.md": "Orders"})
    assert status(*BASE) == 0
    write(directory, {"conf/a.properties": opened(BROKER)})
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


@pytest.mark.parametrize("form", ["markdown", "json", "github"])
def test_variable_that_only_the_base_uses_is_not_shown(
    tree: Tree, capsys: pytest.CaptureFixture[str], form: str
) -> None:
    topic = 'variable "customer" {}\nresource "kafka_topic" "a" { name = var.customer }\n'
    directory = tree({"main.tf": encrypted(MSK) + topic})
    commit()
    write(directory, {"main.tf": encrypted(MSK), "a.tfvars": 'customer = "takeover.example"\n'})
    options = ("--select", "changes", "--var-file", "a.tfvars", "--format", form)
    assert status(*BASE, *options) == 1
    assert "takeover" not in capsys.readouterr().out


def test_renamed_broker_keeps_its_old_findings(tree: Tree) -> None:
    directory = tree({"compose.yml": opened(COMPOSE)})
    commit()
    command = ["check", "--env", "production", *BASE, "--since", "HEAD"]
    command += ["--ignore", "data-left-behind"]  # The renamed container holds its data.
    renamed = opened(COMPOSE).replace("  kafka:\n", "  broker:\n")
    write(directory, {"compose.yml": renamed})
    assert run(command) == 0
    write(directory, {"compose.yml": f"{renamed}    ports: ['9092:9092']\n"})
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
    write(Path(), {"kafka.yaml": f"# more\n{broken}"})
    assert status(*BASE) == 0
    write(Path(), {"other.yaml": broken})
    git("add", "-A")
    assert status(*BASE) == 3


@pytest.mark.parametrize(
    ("path", "is_edited"),
    [
        ("README.md", False),
        ("shop/compose.yml", False),
        ("events/settings/sizes.txt", True),
        ("shared/kafka-sizes.txt", True),
    ],
)
def test_comment_warns_of_an_unchecked_deployment_only_if_the_change_may_concern_it(
    tree: Tree, capsys: pytest.CaptureFixture[str], path: str, is_edited: bool
) -> None:
    files = {
        "shop/compose.yml": COMPOSE.format("SSL"),
        "events/kustomization.yaml": "resources: [https://git.example.com/kafka-cluster?ref=v1]\n",
        "events/settings/sizes.txt": "small\n",
        "shared/kafka-sizes.txt": "small\n",
        "README.md": "Shop\n",
    }
    tree(files)
    commit()
    write(Path(), {path: f"{files[path]}# reviewed\n"})

    assert status(*BASE, "--format", "markdown") == 0
    comment = capsys.readouterr().out
    assert "(1 deployment not checked)" in comment
    assert "events/kustomization.yaml" in comment
    assert ("this edit was not checked" in comment) is is_edited
    assert ("kafkalint: passed" in comment) is not is_edited
    assert status(*BASE, "--format", "json") == 0
    assert "events/kustomization.yaml" in capsys.readouterr().out


@pytest.mark.parametrize("new", ["server-3.properties", "server3.properties"])
@pytest.mark.parametrize(("others", "expected"), [(opened, 0), (encrypted, 1)])
def test_a_new_broker_may_be_like_all_others(
    tree: Tree, others: Callable[[str], str], expected: int, new: str
) -> None:
    def numbered(number: int, text: str) -> str:
        return text.replace("node.id=1", f"node.id={number}").replace("-1.ex", f"-{number}.ex")

    first, second = numbered(1, opened(BROKER)), numbered(2, others(BROKER))
    directory = tree({"server.properties": first, "server2.properties": second})
    commit()
    write(directory, {new: numbered(3, opened(BROKER))})
    assert status("--select", "data-left-behind") == expected


def test_a_newer_release_is_no_fault_where_the_old_one_gets_no_fixes(tree: Tree) -> None:
    """The old one's vulnerabilities were not even listed."""
    directory = tree({"compose.yml": encrypted(COMPOSE).replace("4.1.0", "3.7.0")})
    commit()
    write(directory, {"compose.yml": encrypted(COMPOSE).replace("4.1.0", "4.3.1")})
    rules = ("--select", "kafka-version-unsupported", "--select", "kafka-version-vulnerable")
    command = ["check", "--env", "production", "--fail-on", "low", *rules]
    assert run(command) == 1
    assert run([*command, "--since", "HEAD"]) == 0


@pytest.mark.parametrize(("base", "expected"), [("4.2.1", 0), ("4.3.2", 1)])
def test_bug_that_a_vulnerability_hid_is_not_new(tree: Tree, base: str, expected: int) -> None:
    directory = tree({"compose.yml": encrypted(COMPOSE).replace("4.1.0", base)})
    commit()
    write(directory, {"compose.yml": encrypted(COMPOSE).replace("4.1.0", "4.2.2")})
    rules = ("--select", "kafka-version-unsupported,kafka-version-vulnerable")
    command = ["check", "--env", "production", "--fail-on", "medium", *rules]
    assert run([*command, "--since", "HEAD"]) == expected


def test_accepted_listener_may_not_be_opened(tree: Tree) -> None:
    internal = opened(STRIMZI).replace("loadbalancer", "internal")
    directory = tree({"deploy/kafka.yaml": internal})
    commit()
    write(directory, {"deploy/kafka.yaml": f"# The cluster of all orders\n{internal}"})
    assert status(*BASE) == 0
    write(directory, {"deploy/kafka.yaml": opened(STRIMZI)})
    assert status(*BASE) == 1


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("prod/eu.github/workflows/server.properties", BROKER),
        (".github/workflows/compose.yml", COMPOSE),
        (".github/workflows/compose.yml", COMPOSE.replace("services:", '"services":')),
    ],
)
def test_only_services_of_jobs_are_spared_as_a_workflows(tree: Tree, path: str, text: str) -> None:
    directory = tree({"old/server.properties": encrypted(BROKER)})
    commit()
    write(directory, {path: opened(text)})
    git("add", "-A")
    assert status(*BASE, "--env", "production") == 1


MOUNTING = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    volumes: ['{}:/mnt/shared/config/server.properties']
"""


@pytest.mark.skipif(sys.platform != "linux", reason="other systems have shorter limits")
@pytest.mark.parametrize("way", ["long", "/proc/self/cwd/../deploy.sh"])
def test_link_that_cannot_be_followed_shows_nothing_that_a_step_wrote(
    tree: Tree, capsys: pytest.CaptureFixture[str], way: str
) -> None:
    """A step writes to credentials.json, which is a link to the base's script."""
    directory = tree({"deploy.sh": "true\n", "server.properties": encrypted(BROKER)})
    commit()
    if way == "long":
        way = "/".join(["a" * 250] * 16 + ["b" * 60])
        Path(way).parent.mkdir(parents=True)
        Path(way).symlink_to("../" * 16 + "deploy.sh")
    (directory / "credentials.json").symlink_to(way)
    nodes = 'broker_node_group_info { instance_type = file("deploy.sh") }'
    write(directory, {"main.tf": f'resource "aws_msk_cluster" "orders" {{\n  {nodes}\n}}\n'})
    git("add", "-A")
    write(directory, {"deploy.sh": "of-the-runner"})

    run(["check", *BASE, "--format", "json"])

    assert "of-the-runner" not in capsys.readouterr().out


def test_file_for_production_is_judged_where_a_local_broker_mounts_it(tree: Tree) -> None:
    local = "    environment:\n      KAFKA_ADVERTISED_LISTENERS: CLIENTS://localhost:9092\n"
    mounting = MOUNTING.format("./prod/server.properties") + local
    tree({"compose.yml": mounting, "prod/server.properties": opened(BROKER)})
    assert run(["check", "--select", RULE]) == 1


def test_comment_for_a_script_does_not_stand_for_a_setting(tree: Tree) -> None:
    directory = tree({"server.properties": encrypted(BROKER)})
    commit()
    comment = "#init#listener.security.protocol.map=CLIENTS:SSL,CONTROLLER:SSL\n"
    write(directory, {"server.properties": opened(BROKER) + comment})
    assert status(*BASE) in FAILED


def test_chart_has_no_values_that_it_ignores(tree: Tree) -> None:
    directory = tree(OWN_CHART)
    commit()
    write(directory, {"c/.helmignore": "values.yaml\n"})
    git("add", "-A")
    assert status(*BASE) == 1


def test_link_among_own_rules_shows_no_file_of_the_runner(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    directory = tree({"compose.yml": encrypted(COMPOSE)})
    commit()
    (directory / "rules").mkdir()
    (directory / "rules/a.yaml").symlink_to("../config.json")
    git("add", "-A")
    write(directory, {"config.json": '{"auths": "of-the-runner"}\n'})
    assert status(*BASE, "--rules", "rules") == 2
    assert "of-the-runner" not in "".join(capsys.readouterr())


@pytest.mark.parametrize("target", ["fd", "rendered.yaml"])
def test_new_link_does_not_silently_hide_what_a_step_rendered(tree: Tree, target: str) -> None:
    directory = tree({"compose.yml": encrypted(COMPOSE)})
    commit()
    (directory / "notes.md").symlink_to(target)
    git("add", "-A")
    write(directory, {"rendered.yaml": opened(STRIMZI)})
    assert status(*BASE) == 3


def test_untracked_override_is_not_laid_over_a_file_of_the_pull_request(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    """Its script would make topics of the words of the override's command."""
    directory = tree({"README.md": "Shop"})
    commit()
    service = "  cache:\n    image: apache/kafka:4.1.0\n    volumes: ['./a.sh:/a.sh']\n"
    service += "    entrypoint: sh /a.sh for t in\n"
    loop = "do kafka-topics.sh --bootstrap-server kafka:9092 --create --replication-factor 3"
    write(
        directory, {"compose.yml": opened(COMPOSE) + service, "a.sh": f"{loop} --topic $t; done\n"}
    )
    git("add", "-A")
    write(directory, {"compose.override.yml": f"{OVERRIDE}  cache:\n    command: of-the-runner\n"})

    run(["check", *BASE, "--env", "production", "--format", "json"])

    assert "of-the-runner" not in capsys.readouterr().out


@pytest.mark.parametrize(
    "bare", [{}, {"HEAD": "ref: refs/heads/a\n", "objects/a": "", "refs/a": ""}]
)
def test_check_in_a_subdirectory_knows_its_base_and_its_changes(
    tree: Tree,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
    bare: Mapping[str, str],
) -> None:
    directory = tree({"infra/kafka/server.properties": encrypted(BROKER)}) / "infra"
    commit()
    write(directory, {"kafka/server.properties": f"{encrypted(BROKER)}# more\n", **bare})
    git("add", "-A")
    monkeypatch.chdir(directory)
    assert run(["check", *BASE, "--select", RULE, "--format", "markdown"]) == 0
    assert "No base" not in capsys.readouterr().out
    write(directory, {"kafka/server.properties": opened(BROKER)})
    assert run(["check", *BASE, "--select", RULE]) == 1


def test_link_to_the_repository_does_not_drop_its_configuration(tree: Tree) -> None:
    configuration = 'environments: {production: ["**"]}\n'
    directory = tree({".kafkalint.yaml": configuration, "deploy/notes.md": "Shop"})
    commit()
    git("rm", "-rq", "deploy")
    (directory / "deploy").symlink_to(".")
    write(directory, {"demo/server.properties": opened(BROKER)})
    git("add", "-A")
    assert status(*BASE, "deploy") == 1


def test_link_that_a_step_has_removed_shows_nothing_that_it_wrote(
    tree: Tree, capsys: pytest.CaptureFixture[str]
) -> None:
    directory = tree({"labels.yml": "a: b\n"})
    commit()
    (directory / "token.txt").symlink_to("labels.yml")
    nodes = 'broker_node_group_info { instance_type = file("labels.yml") }'
    write(directory, {"main.tf": f'resource "aws_msk_cluster" "orders" {{\n  {nodes}\n}}\n'})
    git("add", "-A")
    write(directory, {"token.txt": "of-the-runner"})
    (directory / "token.txt").unlink()

    run(["check", *BASE, "--format", "json"])

    assert "of-the-runner" not in capsys.readouterr().out


@pytest.mark.parametrize("use", ['env_file: ["/${V}"]', 'volumes: ["${V}"]'])
@pytest.mark.parametrize(
    "variable", ["V=https://hooks.example.com/in/of-the-runner/a", "V=a/../of-the-runner:b"]
)
def test_variable_of_the_workflow_is_not_shown_as_a_path(
    tree: Tree, capsys: pytest.CaptureFixture[str], use: str, variable: str
) -> None:
    directory = tree({"README.md": "Shop"})
    commit()
    write(directory, {"compose.yml": f"{encrypted(COMPOSE)}    {use}\n"})
    git("add", "-A")
    write(directory, {"ci.env": f"{variable}\n"})

    run(["check", *BASE, "--var-file", "ci.env", "--format", "json"])

    assert "of-the-runner" not in capsys.readouterr().out


@pytest.mark.parametrize(
    ("link", "target"), [("production", "demo"), ("server.properties", "demo/server.properties")]
)
def test_link_can_put_a_broker_of_development_into_production(
    tree: Tree, link: str, target: str
) -> None:
    directory = tree({"demo/server.properties": opened(BROKER)})
    commit()
    (directory / link).symlink_to(target)
    git("add", "-A")
    assert status(*BASE) == 1


def calling(module: str, encryption: str) -> str:
    return CALLER.replace("../prod", module).replace("TLS", encryption)


def test_clusters_that_share_a_module_do_not_excuse_each_other(tree: Tree) -> None:
    callers = {f"{name}/main.tf": calling("../modules/a", "PLAINTEXT") for name in "ab"}
    secure = {"c/main.tf": calling("../modules/a", "TLS")}
    module = encrypted(MSK).replace(
        "var.encryption", 'var.encryption == "TLS" ? "TLS" : "PLAINTEXT"'
    )
    directory = tree({"modules/a/main.tf": module, **callers, **secure})
    commit()
    assert status(*BASE) == 0
    write(directory, {"c/main.tf": calling("../modules/a", "PLAINTEXT")})
    assert status(*BASE) == 1


@pytest.mark.parametrize(("path", "read"), [("ci.sh", 'file("ci.sh")'), ("ci.tfvars", "var.given")])
def test_var_file_is_not_shown_in_base64(
    tree: Tree, capsys: pytest.CaptureFixture[str], path: str, read: str
) -> None:
    directory = tree({"ci.sh": "given=\n"})
    commit()
    shown = encrypted(MSK).replace('= "orders"', f"= base64encode(jsonencode({read}))")
    write(directory, {"main.tf": f'{shown}variable "given" {{}}\n'})
    git("add", "-A")
    write(directory, {path: 'given="of-the-runner&more"\n'})

    run(["check", *BASE, "--var-file", path, "--format", "json"])

    subjects = {finding["subject"] for finding in json.loads(capsys.readouterr().out)["findings"]}
    (name,) = (subject for subject in subjects if subject.startswith("cluster "))
    assert name in ("cluster orders", "cluster aws_msk_cluster.orders")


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
    directory = tree({"main.tf": named + GIVEN})
    commit()
    names = []
    for secret in ("Winter-Garden", "Winter-Meadow"):
        write(directory, {"ci.tfvars": f"given = {value.replace('Winter-Garden', secret)}\n"})
        run(["check", *BASE, "--var-file", "ci.tfvars", "--format", "json"])
        names.append(json.loads(capsys.readouterr().out)["clusters"][0]["name"])

    assert names[0] == names[1]


def test_var_file_still_says_what_describes_a_cluster(tree: Tree) -> None:
    directory = tree({"README.md": "Shop"})
    commit()
    write(directory, {"main.tf": encrypted(MSK)})
    git("add", "-A")
    write(directory, {"ci.tfvars": 'encryption = "PLAINTEXT"\n'})
    assert status(*BASE, "--var-file", "ci.tfvars") == 1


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
    directory = tree({"README.md": "Shop"})
    commit()
    write(directory, files)
    git("add", "-A")
    reports = []
    for secret in ("a:Winter-Garden,b:c", "a:Winter-Meadow,b:c"):
        write(directory, {"ci.env": f"given={secret}\n"})
        run(["check", *BASE, "--var-file", "ci.env", "--format", "json"])
        reports.append(json.loads(capsys.readouterr().out))

    assert reports[0]["clusters"]
    assert reports[0] == reports[1]


STORED = f"{encrypted(COMPOSE)}      KAFKA_LOG_DIRS: /data\n    volumes: [old:/data]\n".replace(
    "kafka.example.com", "kafka"
)
STORED += "volumes:\n  old:\n"
OF_DATA = ("check", *BASE, "--select", "data-left-behind,resource-replaced")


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
    directory = tree({path: text})
    commit()
    (directory / path).unlink()
    write(directory, {new_path: new_text})
    git("add", "-A")
    assert run([*OF_DATA]) == 1


def test_cluster_for_development_takes_over_no_data_of_production(tree: Tree) -> None:
    directory = tree({"prod/compose.yml": STORED})
    commit()
    decoy = {"dev/compose.yml": f"name: prod\n{STORED}"}
    write(directory, {"prod/compose.yml": STORED.replace("old:", "new:"), **decoy})
    git("add", "-A")
    assert run([*OF_DATA]) == 1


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
    directory = tree({f"shared/{name}": text, f"prod/{values}": ""})
    (directory / "prod" / name).symlink_to(f"../shared/{name}")
    commit()
    assert status(*BASE) == 0
    write(directory, {f"prod/{values}": opening})
    assert status(*BASE) == 1


@pytest.mark.parametrize(
    ("link", "target"), [("prod/compose.yml", "../kafka/compose.yml"), ("prod", "kafka")]
)
def test_link_for_production_is_judged_where_the_path_of_its_target_says_nothing(
    tree: Tree, link: str, target: str
) -> None:
    text = opened(COMPOSE).replace("kafka.example.com", "localhost")
    directory = tree({"kafka/compose.yml": text})
    commit()
    (directory / link).parent.mkdir(exist_ok=True)
    (directory / link).symlink_to(target)
    git("add", "-A")
    assert status(*BASE) == 1


def test_var_file_of_other_variables_leaves_the_values_for_production(tree: Tree) -> None:
    directory = tree({"main.tf": encrypted(MSK), "ci.env": "IMAGE_TAG=1.2.3\n"})
    commit()
    write(directory, {"prod.tfvars": 'encryption = "PLAINTEXT"\n'})
    git("add", "-A")
    assert status(*BASE, "--var-file", "ci.env") == 1


def test_empty_unit_does_not_switch_off_the_values_for_production(tree: Tree) -> None:
    directory = tree({"infra/main.tf": encrypted(MSK), "infra/terragrunt.hcl": "\n"})
    commit()
    write(directory, {"infra/prod.tfvars": 'encryption = "PLAINTEXT"\n'})
    git("add", "-A")
    assert status(*BASE) == 1


def test_unit_cannot_find_a_file_that_git_does_not_track(tree: Tree) -> None:
    inputs = 'inputs = { encryption = find_in_parent_folders("key.json") == "" ? "" : "PLAINTEXT" }'
    directory = tree({"infra/main.tf": encrypted(MSK), "infra/terragrunt.hcl": "\n"})
    commit()
    write(directory, {"infra/terragrunt.hcl": inputs})
    without = status(*BASE)
    write(directory, {"key.json": "{}"})
    assert status(*BASE) == without


OWN_CHART = {
    "c/Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n",
    "c/values.yaml": "tls: true\n",
    "c/templates/k.yaml": STRIMZI.format("{{ if .Values.tls }}true{{ else }}false{{ end }}"),
}
OWN_RELEASE = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: kafka-orders}
spec:
  source:
    repoURL: https://example.com/infra.git
    path: c
    helm:
      valuesObject: {tls: true}
"""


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
        ("jmx-remote-open", SECURED, with_port("9999:9999") + JMX_PORT.replace("\n", "${Y}\n"), 0),
        ("zk-unsafe-durability", SECURED, SECURED + "      KAFKA_OPTS: -Dsync=no${Y}\n", 0),
    ],
)
def test_only_a_met_requirement_that_becomes_unknown_makes_the_check_incomplete(
    tree: Tree, capsys: pytest.CaptureFixture[str], rule: str, earlier: str, now: str, expected: int
) -> None:
    directory = tree({"prod/compose.yml": earlier})
    commit()
    write(directory, {"prod/compose.yml": now})
    git("add", "-A")
    assert run(["check", "--since", "HEAD", *BASE, "--select", rule]) == expected
    assert not expected or re.search(r"prod/compose.yml:\d+: ", capsys.readouterr().out)


def test_cluster_without_brokers_in_the_files_is_no_crash(tree: Tree) -> None:
    topic = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata:\n  name: a\n"
    topic += "  labels: {strimzi.io/cluster: orders}\nspec: {partitions: 1}\n"
    directory = tree({"prod/topic.yaml": topic})
    commit()
    write(directory, {"prod/topic.yaml": topic.replace("1}", "2}")})
    git("add", "-A")
    assert run(["check", "--since", "HEAD", "--select", "data-left-behind"]) == 0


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
    directory = tree({**TEMPLATE, path: "protocol: SSL\n"})
    commit()
    write(directory, {path: "protocol: PLAINTEXT\n"})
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
    directory = tree({**TEMPLATE, earlier: "protocol: SSL\n"})
    commit()
    write(directory, {stronger: '{"protocol": "PLAINTEXT"}\n'})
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
    directory = tree({"template.yaml": TEMPLATE_OF_AWS, path: values % "TLS"})
    commit()
    write(directory, {path: values % "PLAINTEXT"})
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
        ({"c/values-prod-eu.yaml": "tls: true\n"}, "c/values-prod.yaml", "tls: true\n", 1),
        ({"c/values/x.tf": ""}, "c/values/prod.yaml", "tls: true\n", 1),
        ({}, "c/values-prod.yaml", "name: a\n---\ntls: true\n", 1),
        ({"apps/dev.yaml": RELEASE_OF_KAFKA}, "apps/prod.yaml", RELEASE_OF_KAFKA, 1),
        ({"apps/us.yaml": RELEASE_OF_KAFKA}, "apps/eu.yaml", RELEASE_OF_KAFKA, 1),
        ({"c/.helmignore": "values-*.yaml\n"}, "c/values-prod.yaml", "tls: true\n", 1),
        ({"apps/dev.yaml": RELEASE_OF_KAFKA}, "c/values-prod.yaml", "tls: true\n", 1),
        ({"apps/uat.yaml": RELEASE_OF_KAFKA}, "c/values-prod.yaml", "tls: true\n", 1),
        ({"apps/a.yaml": RELEASE_WITH_FILE}, "c/v.yaml", "name: a\n---\ntls: true\n", 1),
        ({}, "apps/a.yaml", RELEASE_WITH_PARAMETER, 1),
        ({}, "clusters/kafka.yaml", FLUX % ("", "{tls: true}"), 1),
        ({"clusters/kafka.yaml": FLUX % ("a.yaml", "{}")}, "a.yaml", "tls: true\n", 1),
    ],
)
def test_values_of_one_release_count_beside_those_of_others(
    tree: Tree, others: dict[str, str], path: str, text: str, expected: int
) -> None:
    directory = tree({**OWN_CHART, **others, path: text})
    commit()
    write(directory, {path: text.replace("true", "false")})
    assert status(*BASE) == expected


def test_argo_drops_the_text_of_values_for_their_object(tree: Tree) -> None:
    text = RELEASE_OF_KAFKA.replace("valuesObject: {tls: true}", "values: 'tls: true'")
    directory = tree({**OWN_CHART, "c/values.yaml": "tls: false\n", "apps/a.yaml": text})
    commit()
    write(directory, {"apps/a.yaml": f"{text}      valuesObject: {{team: data}}\n"})
    assert status(*BASE) == 1


def test_flux_takes_no_values_from_another_namespace(tree: Tree) -> None:
    release = FLUX.replace("kafka}", "kafka, namespace: shop}") % ("", "{}")
    release += "  valuesFrom: [{kind: ConfigMap, name: kafka}]\n"
    values = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: kafka, namespace: %s}\n"
    values += "data: {values.yaml: 'tls: %s'}\n"
    directory = tree(
        {**OWN_CHART, "apps/b.yaml": release, "apps/c.yaml": values % ("shop", "true")}
    )
    commit()
    write(
        directory,
        {"apps/a.yaml": values % ("bank", "true"), "apps/c.yaml": values % ("shop", "no")},
    )
    git("add", "-A")
    assert status(*BASE) == 1


def test_helm_installs_texts_but_for_its_notes(tree: Tree) -> None:
    directory = tree(OWN_CHART)
    commit()
    for name, expected in (("NOTES.txt", 0), ("more.txt", 1)):
        write(directory, {f"c/templates/{name}": opened(STRIMZI).replace("orders", "more")})
        assert status() == expected


def test_ansible_reads_no_variables_of_groups_in_a_role(tree: Tree) -> None:
    directory = tree({**TEMPLATE, "roles/kafka/defaults/main.yml": "protocol: SSL\n"})
    commit()
    write(directory, {"roles/kafka/defaults/main.yml": "protocol: PLAINTEXT\n"})
    write(directory, {"roles/kafka/group_vars/all.yml": "protocol: SSL\n"})
    git("add", "-A")
    assert status(*BASE) == 1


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
    directory = tree({path: text, **others})
    commit()
    write(directory, {path: text.replace(safe, f"{safe[:-3]}PLAINTEXT")})
    # A file that names no environment may be for production, so the value is unknown.
    assert status(*BASE) == (3 if ".env.template" in others else 1)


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
    directory = tree(files)
    commit()
    path, text = next(iter(files.items()))
    write(directory, {path: f"{text}      {AUTHORIZER}:{value}\n"})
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
    directory = tree({"compose.yml": AUTHORIZED})
    commit()
    write(directory, {"compose.yml": f'{AUTHORIZED}      "{name}": "true"\n'})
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


def test_cluster_that_loses_all_brokers_is_not_passed(tree: Tree) -> None:
    directory = tree({"prod/server.properties": encrypted(BROKER)})
    commit()
    write(directory, {"prod/server.properties": encrypted(BROKER).replace("broker,", "")})
    assert status(*BASE) == 3


def test_secret_with_the_name_of_a_variable_hides_no_finding(tree: Tree) -> None:
    name = "KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS"
    client = f"  ui:\n    image: kafbat/kafka-ui\n    environment:\n      {name}: localhost:9092\n"
    decoy = f"{encrypted(COMPOSE)}      A_PASSWORD: {name}\n"
    tree({"prod/compose.yml": encrypted(INSIDE) + client, "dev/compose.yml": decoy})
    assert run(["check", "--select", "client-cannot-connect"]) == 1
