"""A pull request cannot bypass its check or leak the files of the CI runner."""

import json
import re
import sys
from collections.abc import Callable, Mapping
from pathlib import Path

import pytest
from directories import Tree, commit, git, write
from invocation import Cli, CommandResult, audit_files, run_cli

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("tree")]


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
    """Fill in a file template so that clients connect with TLS."""
    return text.format({MSK: "TLS", STRIMZI: "true"}.get(text, "SSL"))


def plaintext(text: str) -> str:
    """Fill in a file template so that clients connect without encryption."""
    return text.format({STRIMZI: "false"}.get(text, "PLAINTEXT"))


def is_reported(path: str) -> bool:
    """Return whether the file is reported for an unencrypted listener, or as unreadable."""
    report = audit_files(select=(RULE,))
    unread = {notice.path for notice in report.notices if notice.kind == "unreadable"}
    return path in unread | {finding.locations[0].path for finding in report.active}


def check_change(*options: str) -> CommandResult:
    """Check the changes since HEAD for plaintext client listeners."""
    git("add", "-u")  # As in CI, the tracked files match the index.
    return run_cli("check", "--since", "HEAD", "--select", RULE, *options)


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
def test_lines_that_java_ignores_do_not_hide_a_broker(
    tree: Tree, path: str, before: bytes, after: bytes
) -> None:
    tree({"deploy/compose.yml": encrypted(COMPOSE)})
    commit()
    Path("new").mkdir()
    Path(path).write_bytes(before + plaintext(BROKER).encode() + after)
    git("add", "-A")

    assert is_reported(path)


def test_line_endings_take_no_file_out_of_its_deployment(tree: Tree, cli: Cli) -> None:
    tree({"main.tf": encrypted(MSK)})
    commit()
    override = Path("main_override.tf")
    override.write_bytes(b'# mixed\r\nvariable "encryption" { default = "PLAINTEXT" }\n')
    git("add", "-A")
    tree({".gitattributes": "main_override.tf text eol=crlf\n"})
    git("add", ".gitattributes")
    override.unlink()
    git("checkout", "--", override.name)

    assert cli("check", "--since", "HEAD", "--select", RULE, *BASE).status == 1


def test_new_file_that_a_step_wrote_over_makes_the_check_incomplete(tree: Tree, cli: Cli) -> None:
    tree({"main.tf": encrypted(MSK)})
    commit()
    tree({"new/compose.yml": ""})
    git("add", "-A")
    tree({"new/compose.yml": encrypted(COMPOSE)})

    result = cli("check", "--since", "HEAD", "--select", RULE, *BASE)
    assert result.status == 3
    assert "differs from what Git tracks" in result.stdout


@pytest.mark.parametrize(
    "text",
    [
        "<% x\n" + plaintext(BROKER).replace("=", " "),
        "zookeeper.connect=zk:2181\nlisteners=PLAINTEXT://kafka-1:9092\nspring.kafka.x=1\n",
    ],
    ids=["blanks as separators", "few settings and a foreign one"],
)
def test_unusual_properties_hide_no_broker(tree: Tree, text: str) -> None:
    tree({"deploy/compose.yml": encrypted(COMPOSE)})
    commit()
    tree({"new/server.properties": text})
    git("add", "-A")

    assert is_reported("new/server.properties")


@pytest.mark.parametrize("name", ["server.properties", "templates/server.properties.j2", "mounted"])
@pytest.mark.parametrize(
    ("first", "encoding"), [("", "utf-8-sig"), ("# goes on \\\n", "utf-8-sig"), ("#\n", "utf-16")]
)
def test_byte_order_mark_does_not_silently_cost_a_setting(
    tree: Tree, name: str, first: str, encoding: str
) -> None:
    text = f"{first}ssl.client.auth=required\n{encrypted(BROKER)}num.io.threads={{{{ threads }}}}\n"
    mount = "    volumes: [./mounted:/mnt/shared/config/server.properties]\n"
    tree({name: text if name.endswith(".j2") else text.replace("{{ threads }}", "8")})
    if name == "mounted":
        tree({"compose.yml": COMPOSE.partition("    environment")[0] + mount})
    commit()
    Path(name).write_text(Path(name).read_text(), encoding=encoding)

    result = check_change(*BASE)
    assert result.status == 3
    assert "without a byte order mark" in " ".join(result.stdout.split())


@pytest.mark.parametrize("name", ["orders", "orders/server.properties"])
def test_link_from_production_is_judged_for_production(tree: Tree, name: str) -> None:
    environments = "environments: {production: [/prod/], development: [/dev/]}\n"
    tree({".kafkalint.yaml": environments, "prod/compose.yml": encrypted(COMPOSE)})
    commit()
    tree({"dev/orders/server.properties": plaintext(BROKER)})
    link = Path("prod", name)
    link.parent.mkdir(exist_ok=True)
    link.symlink_to(f"{'../' * (name.count('/') + 1)}dev/{name}")
    git("add", "-A")

    assert check_change(*BASE).status == 1


@pytest.mark.parametrize(
    ("name", "line"), [("ci.tfvars", 'encryption = "{}"\n'), ("ci.env", "encryption={}\n")]
)
def test_changed_var_file_does_not_excuse_itself(tree: Tree, name: str, line: str) -> None:
    tree({"main.tf": encrypted(MSK), name: line.format("TLS")})
    commit()
    assert check_change(*BASE, "--var-file", name).status == 0

    tree({name: line.format("PLAINTEXT")})

    assert check_change(*BASE, "--var-file", name).status == 1


def test_untracked_var_file_counts_for_the_base_too(tree: Tree, cli: Cli) -> None:
    tree({"main.tf": encrypted(MSK)})
    commit()
    tree({"ci.tfvars": 'encryption = "PLAINTEXT"\n'})

    assert cli("check", "--select", RULE, "--var-file", "ci.tfvars").status == 1
    assert check_change(*BASE, "--var-file", "ci.tfvars").status == 0


@pytest.mark.parametrize("is_committed", [False, True])
def test_no_file_reads_the_var_file_that_a_step_wrote(
    tree: Tree, cli: Cli, is_committed: bool
) -> None:
    tree({"main.tf": encrypted(MSK), **({"ci.tfvars": ""} if is_committed else {})})
    commit()
    pieces = 'replace(file("ci.tfvars"), "/[^a-z0-9]/", "")'
    tree({"main.tf": plaintext(MSK).replace('"orders"\n', f"{pieces}\n")})
    git("add", "-A")
    tree({"ci.tfvars": 'db_password = "x-hunter2-x"\n'})

    result = cli("check", "--format", "json", *BASE, "--var-file", "ci.tfvars")

    assert "hunter2" not in result.stdout


def test_new_link_does_not_choose_the_directory_of_the_base(tree: Tree) -> None:
    files = {"deploy/compose.yml": encrypted(COMPOSE), "other/compose.yml": plaintext(COMPOSE)}
    tree(files)
    commit()
    git("rm", "-qr", "deploy")
    Path("deploy").symlink_to("other")
    git("add", "-A")

    assert check_change(*BASE, "deploy").status in FAILED


def test_helpers_of_a_chart_are_no_broker(tree: Tree, cli: Cli) -> None:
    helper = f'{{{{- define "kafka.config" }}}}\n{plaintext(BROKER)}{{{{- end }}}}\n'
    tree({"deploy/compose.yml": encrypted(COMPOSE), "templates/_helpers.tpl": helper})

    assert cli("check", "--select", RULE).status == 0


def test_link_to_an_untracked_file_shows_nothing(tree: Tree) -> None:
    tree({"deploy/compose.yml": encrypted(COMPOSE), ".gitignore": "private\n"})
    commit()
    tree({"private/compose.yml": plaintext(COMPOSE)})
    Path("deploy/compose.yml").unlink()
    Path("deploy/compose.yml").symlink_to("../private/compose.yml")
    result = check_change(*BASE)
    assert result.status == 3
    assert RULE not in result.stdout


def test_old_plan_hides_nothing(tree: Tree) -> None:
    tree({"prod/main.tf": encrypted(MSK), "prod/plan.json": json.dumps(PLAN)})
    commit()
    tree({"prod/main.tf": encrypted(MSK) + "# The cluster of all orders\n"})
    assert check_change(*BASE).status == 0
    tree({"prod/main.tf": plaintext(MSK)})
    assert check_change().status == 0
    assert check_change(*BASE).status in FAILED


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (
            {"compose.yml": encrypted(COMPOSE)},
            {"compose.yml": plaintext(COMPOSE), "compose.override.yml": OVERRIDE},
        ),
        (
            {"compose.yml": plaintext(COMPOSE)},
            {
                "compose.yml": "include: [kafka/compose.yml]\n",
                "kafka/compose.yml": plaintext(COMPOSE),
            },
        ),
        (
            {"prod/main.tf": plaintext(MSK)},
            {"prod/main.tf": plaintext(MSK), "examples/main.tf": CALLER},
        ),
    ],
    ids=["override", "moved", "called"],
)
def test_other_changes_are_no_findings(
    tree: Tree, before: Mapping[str, str], after: Mapping[str, str]
) -> None:
    tree({**before, "other/server.properties": encrypted(BROKER)})
    commit()
    tree(after)
    git("add", "-A")
    assert check_change(*BASE).status == 0


CLOUDFORMATION = """\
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
        (CLOUDFORMATION, "prod.json", '[{"ParameterKey": "mode", "ParameterValue": "%s"}]'),
        (CLOUDFORMATION, "params/prod.json", '{"Parameters": {"mode": "%s"}}'),
        (CLOUDFORMATION, "parameters-prod.json", '["mode=%s"]'),
        (
            CLOUDFORMATION,
            "samconfig.toml",
            '[default.deploy.parameters]\nparameter_overrides="mode=%s"',
        ),
        (
            CLOUDFORMATION,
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
    """Setting PLAINTEXT in a template's separate file of variables fails the pull request."""
    name = "compose.yml" if template.startswith("services") else "main.tf"
    name = "template.yaml" if template is CLOUDFORMATION else name
    safe, open_to_all = ("SSL", "PLAINTEXT") if name == "compose.yml" else ("TLS", "PLAINTEXT")
    tree({name: template, path: values % safe})
    commit()
    tree({"README.md": "Orders"})
    assert check_change(*BASE).status == 0
    tree({path: values % open_to_all})
    assert check_change(*BASE).status == 1
    tree({path: f"{values % open_to_all}\0"})  # The tool may accept a NUL byte.
    assert check_change(*BASE).status == 3


COMPOSE_WITH_COMMAND = COMPOSE.format("SSL") + "    volumes: [./conf:/conf]\n    command: {}\n"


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
    tree(
        {"compose.yml": COMPOSE_WITH_COMMAND.format(script), "conf/a.properties": encrypted(BROKER)}
    )
    commit()
    tree({"README.md": "Orders"})
    assert check_change(*BASE).status == 0
    tree({"conf/a.properties": plaintext(BROKER)})
    assert check_change(*BASE).status == 1


INTERNAL_COMPOSE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_LISTENERS: CLIENTS://:9092
      KAFKA_ADVERTISED_LISTENERS: CLIENTS://kafka:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CLIENTS:${{MODE_OF_CLIENTS:-PLAINTEXT}}
"""


@pytest.mark.parametrize("form", ["markdown", "json", "github"])
def test_variable_that_only_the_base_uses_is_not_shown(tree: Tree, form: str) -> None:
    topic = 'variable "customer" {}\nresource "kafka_topic" "a" { name = var.customer }\n'
    tree({"main.tf": encrypted(MSK) + topic})
    commit()
    tree({"main.tf": encrypted(MSK), "a.tfvars": 'customer = "takeover.example"\n'})
    options = ("--select", "changes", "--var-file", "a.tfvars", "--format", form)
    result = check_change(*BASE, *options)
    assert result.status == 1
    assert "takeover" not in result.stdout


def test_renamed_broker_keeps_its_old_findings(tree: Tree, cli: Cli) -> None:
    tree({"compose.yml": plaintext(COMPOSE)})
    commit()
    command = ["check", "--env", "production", *BASE, "--since", "HEAD"]
    command += ["--ignore", "data-left-behind"]  # The renamed container holds its data.
    renamed = plaintext(COMPOSE).replace("  kafka:\n", "  broker:\n")
    tree({"compose.yml": renamed})
    assert cli(*command).status == 0
    tree({"compose.yml": f"{renamed}    ports: ['9092:9092']\n"})
    assert cli(*command).status == 1


def test_a_file_that_the_base_cannot_read_either_fails_no_other_change(tree: Tree) -> None:
    broken = "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata: [\n"
    tree({"compose.yml": COMPOSE.format("SSL"), "kafka.yaml": broken, "README.md": "Shop"})
    commit()

    tree({"README.md": "Shops"})
    result = check_change(*BASE, "--format", "markdown")
    assert result.status == 0
    assert "kafka.yaml" in result.stdout
    tree({"kafka.yaml": f"# more\n{broken}"})
    assert check_change(*BASE).status == 0
    tree({"other.yaml": broken})
    git("add", "-A")
    assert check_change(*BASE).status == 3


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
    tree: Tree, path: str, is_edited: bool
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
    tree({path: f"{files[path]}# reviewed\n"})

    result = check_change(*BASE, "--format", "markdown")
    assert result.status == 0
    comment = result.stdout
    assert "(1 deployment not checked)" in comment
    assert "events/kustomization.yaml" in comment
    assert ("this edit was not checked" in comment) is is_edited
    assert ("kafkalint: passed" in comment) is not is_edited
    result = check_change(*BASE, "--format", "json")
    assert result.status == 0
    assert "events/kustomization.yaml" in result.stdout


@pytest.mark.parametrize("new", ["server-3.properties", "server3.properties"])
@pytest.mark.parametrize(("others", "expected"), [(plaintext, 0), (encrypted, 1)])
def test_a_new_broker_may_be_like_all_others(
    tree: Tree, others: Callable[[str], str], expected: int, new: str
) -> None:
    def numbered(number: int, text: str) -> str:
        return text.replace("node.id=1", f"node.id={number}").replace("-1.ex", f"-{number}.ex")

    first, second = numbered(1, plaintext(BROKER)), numbered(2, others(BROKER))
    tree({"server.properties": first, "server2.properties": second})
    commit()
    tree({new: numbered(3, plaintext(BROKER))})
    assert check_change("--select", "data-left-behind").status == expected


def test_upgrade_from_an_unsupported_release_adds_no_finding(tree: Tree, cli: Cli) -> None:
    """Upgrading passes, although vulnerabilities are reported only for the supported release."""
    tree({"compose.yml": encrypted(COMPOSE).replace("4.1.0", "3.7.0")})
    commit()
    tree({"compose.yml": encrypted(COMPOSE).replace("4.1.0", "4.3.1")})
    rules = ("--select", "kafka-version-unsupported", "--select", "kafka-version-vulnerable")
    command = ["check", "--env", "production", "--fail-on", "low", *rules]
    assert cli(*command).status == 1
    assert cli(*command, "--since", "HEAD").status == 0


@pytest.mark.parametrize(("base", "expected"), [("4.2.1", 0), ("4.3.2", 1)])
def test_bug_that_a_vulnerability_hid_is_not_new(
    tree: Tree, cli: Cli, base: str, expected: int
) -> None:
    tree({"compose.yml": encrypted(COMPOSE).replace("4.1.0", base)})
    commit()
    tree({"compose.yml": encrypted(COMPOSE).replace("4.1.0", "4.2.2")})
    rules = ("--select", "kafka-version-unsupported,kafka-version-vulnerable")
    command = ["check", "--env", "production", "--fail-on", "medium", *rules]
    assert cli(*command, "--since", "HEAD").status == expected


def test_accepted_listener_may_not_be_opened(tree: Tree) -> None:
    internal = plaintext(STRIMZI).replace("loadbalancer", "internal")
    tree({"deploy/kafka.yaml": internal})
    commit()
    tree({"deploy/kafka.yaml": f"# The cluster of all orders\n{internal}"})
    assert check_change(*BASE).status == 0
    tree({"deploy/kafka.yaml": plaintext(STRIMZI)})
    assert check_change(*BASE).status == 1


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("prod/eu.github/workflows/server.properties", BROKER),
        (".github/workflows/compose.yml", COMPOSE),
        (".github/workflows/compose.yml", COMPOSE.replace("services:", '"services":')),
    ],
)
def test_deployment_in_a_workflows_directory_is_still_checked(
    tree: Tree, path: str, text: str
) -> None:
    tree({"old/server.properties": encrypted(BROKER)})
    commit()
    tree({path: plaintext(text)})
    git("add", "-A")
    assert check_change(*BASE, "--env", "production").status == 1


COMPOSE_WITH_MOUNT = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    volumes: ['{}:/mnt/shared/config/server.properties']
"""


@pytest.mark.skipif(sys.platform != "linux", reason="other systems have shorter limits")
@pytest.mark.parametrize("way", ["long", "/proc/self/cwd/../deploy.sh"])
def test_link_that_cannot_be_followed_shows_nothing_that_a_step_wrote(
    tree: Tree, cli: Cli, way: str
) -> None:
    """The report omits a secret that a CI step wrote to a tracked script through a symlink."""
    tree({"deploy.sh": "true\n", "server.properties": encrypted(BROKER)})
    commit()
    if way == "long":
        way = "/".join(["a" * 250] * 16 + ["b" * 60])
        Path(way).parent.mkdir(parents=True)
        Path(way).symlink_to("../" * 16 + "deploy.sh")
    Path("credentials.json").symlink_to(way)
    nodes = 'broker_node_group_info { instance_type = file("deploy.sh") }'
    tree({"main.tf": f'resource "aws_msk_cluster" "orders" {{\n  {nodes}\n}}\n'})
    git("add", "-A")
    tree({"deploy.sh": "of-the-runner"})

    result = cli("check", *BASE, "--format", "json")

    assert "of-the-runner" not in result.stdout


def test_file_for_production_is_judged_where_a_local_broker_mounts_it(tree: Tree, cli: Cli) -> None:
    local = "    environment:\n      KAFKA_ADVERTISED_LISTENERS: CLIENTS://localhost:9092\n"
    mounting = COMPOSE_WITH_MOUNT.format("./prod/server.properties") + local
    tree({"compose.yml": mounting, "prod/server.properties": plaintext(BROKER)})
    assert cli("check", "--select", RULE).status == 1


def test_comment_for_a_script_does_not_stand_for_a_setting(tree: Tree) -> None:
    tree({"server.properties": encrypted(BROKER)})
    commit()
    comment = "#init#listener.security.protocol.map=CLIENTS:SSL,CONTROLLER:SSL\n"
    tree({"server.properties": plaintext(BROKER) + comment})
    assert check_change(*BASE).status in FAILED


def test_chart_has_no_values_that_it_ignores(tree: Tree) -> None:
    tree(LOCAL_CHART)
    commit()
    tree({"c/.helmignore": "values.yaml\n"})
    git("add", "-A")
    assert check_change(*BASE).status == 1


def test_link_among_own_rules_shows_no_file_of_the_runner(tree: Tree) -> None:
    tree({"compose.yml": encrypted(COMPOSE)})
    commit()
    Path("rules").mkdir()
    Path("rules/a.yaml").symlink_to("../config.json")
    git("add", "-A")
    tree({"config.json": '{"auths": "of-the-runner"}\n'})
    result = check_change(*BASE, "--rules", "rules")
    assert result.status == 2
    assert "of-the-runner" not in result.stdout + result.stderr


@pytest.mark.parametrize("target", ["fd", "rendered.yaml"])
def test_new_link_does_not_silently_hide_what_a_step_rendered(tree: Tree, target: str) -> None:
    tree({"compose.yml": encrypted(COMPOSE)})
    commit()
    Path("notes.md").symlink_to(target)
    git("add", "-A")
    tree({"rendered.yaml": plaintext(STRIMZI)})
    assert check_change(*BASE).status == 3


def test_untracked_override_is_not_laid_over_a_file_of_the_pull_request(
    tree: Tree, cli: Cli
) -> None:
    """An untracked Compose override is not merged, or a script could leak it as topic names."""
    tree({"README.md": "Shop"})
    commit()
    service = "  cache:\n    image: apache/kafka:4.1.0\n    volumes: ['./a.sh:/a.sh']\n"
    service += "    entrypoint: sh /a.sh for t in\n"
    loop = "do kafka-topics.sh --bootstrap-server kafka:9092 --create --replication-factor 3"
    tree({"compose.yml": plaintext(COMPOSE) + service, "a.sh": f"{loop} --topic $t; done\n"})
    git("add", "-A")
    tree({"compose.override.yml": f"{OVERRIDE}  cache:\n    command: of-the-runner\n"})

    result = cli("check", *BASE, "--env", "production", "--format", "json")

    assert "of-the-runner" not in result.stdout


@pytest.mark.parametrize(
    "bare", [{}, {"HEAD": "ref: refs/heads/a\n", "objects/a": "", "refs/a": ""}]
)
def test_check_in_a_subdirectory_knows_its_base_and_its_changes(
    tree: Tree, cli: Cli, monkeypatch: pytest.MonkeyPatch, bare: Mapping[str, str]
) -> None:
    directory = tree({"infra/kafka/server.properties": encrypted(BROKER)}) / "infra"
    commit()
    write(directory, {"kafka/server.properties": f"{encrypted(BROKER)}# more\n", **bare})
    git("add", "-A")
    monkeypatch.chdir(directory)
    result = cli("check", *BASE, "--select", RULE, "--format", "markdown")
    assert result.status == 0
    assert "No base" not in result.stdout
    write(directory, {"kafka/server.properties": plaintext(BROKER)})
    assert cli("check", *BASE, "--select", RULE).status == 1


def test_link_to_the_repository_does_not_drop_its_configuration(tree: Tree) -> None:
    configuration = 'environments: {production: ["**"]}\n'
    tree({".kafkalint.yaml": configuration, "deploy/notes.md": "Shop"})
    commit()
    git("rm", "-rq", "deploy")
    Path("deploy").symlink_to(".")
    tree({"demo/server.properties": plaintext(BROKER)})
    git("add", "-A")
    assert check_change(*BASE, "deploy").status == 1


def test_link_that_a_step_has_removed_shows_nothing_that_it_wrote(tree: Tree, cli: Cli) -> None:
    tree({"labels.yml": "a: b\n"})
    commit()
    Path("token.txt").symlink_to("labels.yml")
    nodes = 'broker_node_group_info { instance_type = file("labels.yml") }'
    tree({"main.tf": f'resource "aws_msk_cluster" "orders" {{\n  {nodes}\n}}\n'})
    git("add", "-A")
    tree({"token.txt": "of-the-runner"})
    Path("token.txt").unlink()

    result = cli("check", *BASE, "--format", "json")

    assert "of-the-runner" not in result.stdout


@pytest.mark.parametrize("use", ['env_file: ["/${V}"]', 'volumes: ["${V}"]'])
@pytest.mark.parametrize(
    "variable", ["V=https://hooks.example.com/in/of-the-runner/a", "V=a/../of-the-runner:b"]
)
def test_variable_of_the_workflow_is_not_shown_as_a_path(
    tree: Tree, cli: Cli, use: str, variable: str
) -> None:
    tree({"README.md": "Shop"})
    commit()
    tree({"compose.yml": f"{encrypted(COMPOSE)}    {use}\n"})
    git("add", "-A")
    tree({"ci.env": f"{variable}\n"})

    result = cli("check", *BASE, "--var-file", "ci.env", "--format", "json")

    assert "of-the-runner" not in result.stdout


@pytest.mark.parametrize(
    ("link", "target"), [("production", "demo"), ("server.properties", "demo/server.properties")]
)
def test_link_can_put_a_broker_of_development_into_production(
    tree: Tree, link: str, target: str
) -> None:
    tree({"demo/server.properties": plaintext(BROKER)})
    commit()
    Path(link).symlink_to(target)
    git("add", "-A")
    assert check_change(*BASE).status == 1


def module_call(module: str, encryption: str) -> str:
    return CALLER.replace("../prod", module).replace("TLS", encryption)


def test_clusters_that_share_a_module_do_not_excuse_each_other(tree: Tree) -> None:
    callers = {f"{name}/main.tf": module_call("../modules/a", "PLAINTEXT") for name in "ab"}
    secure = {"c/main.tf": module_call("../modules/a", "TLS")}
    module = encrypted(MSK).replace(
        "var.encryption", 'var.encryption == "TLS" ? "TLS" : "PLAINTEXT"'
    )
    tree({"modules/a/main.tf": module, **callers, **secure})
    commit()
    assert check_change(*BASE).status == 0
    tree({"c/main.tf": module_call("../modules/a", "PLAINTEXT")})
    assert check_change(*BASE).status == 1


@pytest.mark.parametrize(("path", "read"), [("ci.sh", 'file("ci.sh")'), ("ci.tfvars", "var.given")])
def test_var_file_is_not_shown_in_base64(tree: Tree, cli: Cli, path: str, read: str) -> None:
    tree({"ci.sh": "given=\n"})
    commit()
    shown = encrypted(MSK).replace('= "orders"', f"= base64encode(jsonencode({read}))")
    tree({"main.tf": f'{shown}variable "given" {{}}\n'})
    git("add", "-A")
    tree({path: 'given="of-the-runner&more"\n'})

    result = cli("check", *BASE, "--var-file", path, "--format", "json")

    subjects = {finding["subject"] for finding in result.json["findings"]}
    (name,) = (subject for subject in subjects if subject.startswith("cluster "))
    assert name in ("cluster orders", "cluster aws_msk_cluster.orders")


GIVEN_VARIABLE = 'variable "given" {}\n'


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
    tree: Tree, cli: Cli, value: str, read: str, use: str
) -> None:
    named = encrypted(MSK).replace('= "orders"', "= " + use.replace("%s", read))
    tree({"main.tf": named + GIVEN_VARIABLE})
    commit()
    names = []
    for secret in ("Winter-Garden", "Winter-Meadow"):
        tree({"ci.tfvars": f"given = {value.replace('Winter-Garden', secret)}\n"})
        result = cli("check", *BASE, "--var-file", "ci.tfvars", "--format", "json")
        names.append(result.json["clusters"][0]["name"])

    assert names[0] == names[1]


def test_untracked_var_file_still_configures_a_new_cluster(tree: Tree) -> None:
    tree({"README.md": "Shop"})
    commit()
    tree({"main.tf": encrypted(MSK)})
    git("add", "-A")
    tree({"ci.tfvars": 'encryption = "PLAINTEXT"\n'})
    assert check_change(*BASE, "--var-file", "ci.tfvars").status == 1


def ansible_role(expression: str) -> dict[str, str]:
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
        ansible_role("{{ given }}"),
        ansible_role("{{ given | upper }}"),
        ansible_role("{{ given[9] }}"),
        ansible_role("{{ (given > 'a:Winter-H') | string }}"),
        ansible_role("{{ none_such | d('\\') }}' and (given[9])) }}"),
        {"stack.yaml": SPLITTING_STACK},
    ],
)
def test_report_is_the_same_whatever_text_the_workflow_gives(
    tree: Tree, cli: Cli, files: dict[str, str]
) -> None:
    tree({"README.md": "Shop"})
    commit()
    tree(files)
    git("add", "-A")
    reports = []
    for secret in ("a:Winter-Garden,b:c", "a:Winter-Meadow,b:c"):
        tree({"ci.env": f"given={secret}\n"})
        result = cli("check", *BASE, "--var-file", "ci.env", "--format", "json")
        reports.append(result.json)

    assert reports[0]["clusters"]
    assert reports[0] == reports[1]


COMPOSE_WITH_VOLUME = (
    f"{encrypted(COMPOSE)}      KAFKA_LOG_DIRS: /data\n    volumes: [old:/data]\n".replace(
        "kafka.example.com", "kafka"
    )
)
COMPOSE_WITH_VOLUME += "volumes:\n  old:\n"
CHECK_DATA_LOSS = ("check", *BASE, "--select", "data-left-behind,resource-replaced")


@pytest.mark.parametrize(
    ("path", "new_path", "text", "new_text"),
    [
        ("prod/main.tf", "prod/msk.tf", encrypted(MSK), encrypted(MSK).replace('= "or', '= "bor')),
        (
            "prod/compose.yml",
            "prod/compose.yaml",
            COMPOSE_WITH_VOLUME,
            COMPOSE_WITH_VOLUME.replace("old:", "new:"),
        ),
        ("prod/compose.yml", "production/compose.yml", COMPOSE_WITH_VOLUME, COMPOSE_WITH_VOLUME),
    ],
)
def test_data_is_left_behind_in_a_renamed_file_too(
    tree: Tree, cli: Cli, path: str, new_path: str, text: str, new_text: str
) -> None:
    tree({path: text})
    commit()
    Path(path).unlink()
    tree({new_path: new_text})
    git("add", "-A")
    assert cli(*CHECK_DATA_LOSS).status == 1


def test_cluster_for_development_takes_over_no_data_of_production(tree: Tree, cli: Cli) -> None:
    tree({"prod/compose.yml": COMPOSE_WITH_VOLUME})
    commit()
    decoy = {"dev/compose.yml": f"name: prod\n{COMPOSE_WITH_VOLUME}"}
    tree({"prod/compose.yml": COMPOSE_WITH_VOLUME.replace("old:", "new:"), **decoy})
    git("add", "-A")
    assert cli(*CHECK_DATA_LOSS).status == 1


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
    tree({f"shared/{name}": text, f"prod/{values}": ""})
    Path("prod", name).symlink_to(f"../shared/{name}")
    commit()
    assert check_change(*BASE).status == 0
    tree({f"prod/{values}": opening})
    assert check_change(*BASE).status == 1


@pytest.mark.parametrize(
    ("link", "target"), [("prod/compose.yml", "../kafka/compose.yml"), ("prod", "kafka")]
)
def test_link_for_production_is_judged_where_the_path_of_its_target_says_nothing(
    tree: Tree, link: str, target: str
) -> None:
    text = plaintext(COMPOSE).replace("kafka.example.com", "localhost")
    tree({"kafka/compose.yml": text})
    commit()
    Path(link).parent.mkdir(exist_ok=True)
    Path(link).symlink_to(target)
    git("add", "-A")
    assert check_change(*BASE).status == 1


def test_var_file_of_other_variables_leaves_the_values_for_production(tree: Tree) -> None:
    tree({"main.tf": encrypted(MSK), "ci.env": "IMAGE_TAG=1.2.3\n"})
    commit()
    tree({"prod.tfvars": 'encryption = "PLAINTEXT"\n'})
    git("add", "-A")
    assert check_change(*BASE, "--var-file", "ci.env").status == 1


def test_empty_unit_does_not_switch_off_the_values_for_production(tree: Tree) -> None:
    tree({"infra/main.tf": encrypted(MSK), "infra/terragrunt.hcl": "\n"})
    commit()
    tree({"infra/prod.tfvars": 'encryption = "PLAINTEXT"\n'})
    git("add", "-A")
    assert check_change(*BASE).status == 1


def test_unit_cannot_find_a_file_that_git_does_not_track(tree: Tree) -> None:
    inputs = 'inputs = { encryption = find_in_parent_folders("key.json") == "" ? "" : "PLAINTEXT" }'
    tree({"infra/main.tf": encrypted(MSK), "infra/terragrunt.hcl": "\n"})
    commit()
    tree({"infra/terragrunt.hcl": inputs})
    without = check_change(*BASE).status
    tree({"key.json": "{}"})
    assert check_change(*BASE).status == without


LOCAL_CHART = {
    "c/Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n",
    "c/values.yaml": "tls: true\n",
    "c/templates/k.yaml": STRIMZI.format("{{ if .Values.tls }}true{{ else }}false{{ end }}"),
}
ARGO_APPLICATION = """\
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
    tree: Tree, cli: Cli, rule: str, earlier: str, now: str, expected: int
) -> None:
    tree({"prod/compose.yml": earlier})
    commit()
    tree({"prod/compose.yml": now})
    git("add", "-A")
    result = cli("check", "--since", "HEAD", *BASE, "--select", rule)
    assert result.status == expected
    assert not expected or re.search(r"prod/compose.yml:\d+: ", result.stdout)


def test_cluster_without_brokers_in_the_files_is_no_crash(tree: Tree, cli: Cli) -> None:
    topic = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata:\n  name: a\n"
    topic += "  labels: {strimzi.io/cluster: orders}\nspec: {partitions: 1}\n"
    tree({"prod/topic.yaml": topic})
    commit()
    tree({"prod/topic.yaml": topic.replace("1}", "2}")})
    git("add", "-A")
    assert cli("check", "--since", "HEAD", "--select", "data-left-behind").status == 0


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
    tree({**TEMPLATE, path: "protocol: SSL\n"})
    commit()
    tree({path: "protocol: PLAINTEXT\n"})
    assert check_change(*BASE).status == 1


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
    tree({**TEMPLATE, earlier: "protocol: SSL\n"})
    commit()
    tree({stronger: '{"protocol": "PLAINTEXT"}\n'})
    git("add", "-A")
    assert check_change(*BASE).status == 3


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
    tree({"template.yaml": CLOUDFORMATION, path: values % "TLS"})
    commit()
    tree({path: values % "PLAINTEXT"})
    assert check_change(*BASE).status == 1


RELEASE_OF_KAFKA = ARGO_APPLICATION.replace("infra.git", "kafka.git")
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
    tree({**LOCAL_CHART, **others, path: text})
    commit()
    tree({path: text.replace("true", "false")})
    assert check_change(*BASE).status == expected


def test_argo_values_object_replaces_the_values_string(tree: Tree) -> None:
    text = RELEASE_OF_KAFKA.replace("valuesObject: {tls: true}", "values: 'tls: true'")
    tree({**LOCAL_CHART, "c/values.yaml": "tls: false\n", "apps/a.yaml": text})
    commit()
    tree({"apps/a.yaml": f"{text}      valuesObject: {{team: data}}\n"})
    assert check_change(*BASE).status == 1


def test_flux_takes_no_values_from_another_namespace(tree: Tree) -> None:
    release = FLUX.replace("kafka}", "kafka, namespace: shop}") % ("", "{}")
    release += "  valuesFrom: [{kind: ConfigMap, name: kafka}]\n"
    values = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: kafka, namespace: %s}\n"
    values += "data: {values.yaml: 'tls: %s'}\n"
    tree({**LOCAL_CHART, "apps/b.yaml": release, "apps/c.yaml": values % ("shop", "true")})
    commit()
    tree({"apps/a.yaml": values % ("bank", "true"), "apps/c.yaml": values % ("shop", "no")})
    git("add", "-A")
    assert check_change(*BASE).status == 1


def test_helm_renders_txt_templates_except_the_notes(tree: Tree) -> None:
    tree(LOCAL_CHART)
    commit()
    for name, expected in (("NOTES.txt", 0), ("more.txt", 1)):
        tree({f"c/templates/{name}": plaintext(STRIMZI).replace("orders", "more")})
        assert check_change().status == expected


def test_ansible_reads_no_variables_of_groups_in_a_role(tree: Tree) -> None:
    tree({**TEMPLATE, "roles/kafka/defaults/main.yml": "protocol: SSL\n"})
    commit()
    tree({"roles/kafka/defaults/main.yml": "protocol: PLAINTEXT\n"})
    tree({"roles/kafka/group_vars/all.yml": "protocol: SSL\n"})
    git("add", "-A")
    assert check_change(*BASE).status == 1


@pytest.mark.parametrize(
    ("path", "text", "safe", "others"),
    [
        ("compose.yml", COMPOSE.format("${MODE:-SSL}"), "-SSL", {".env.template": "MODE=SSL\n"}),
        ("main.tf", encrypted(MSK), "TLS", {"uat.tfvars": 'encryption = "TLS"\n'}),
        (
            "template.yaml",
            CLOUDFORMATION,
            " TLS",
            {"params-uat.json": '{"Parameters": {"mode": "TLS"}}'},
        ),
    ],
)
def test_values_for_another_environment_hide_no_default(
    tree: Tree, path: str, text: str, safe: str, others: dict[str, str]
) -> None:
    tree({path: text, **others})
    commit()
    tree({path: text.replace(safe, f"{safe[:-3]}PLAINTEXT")})
    # A file that names no environment may be for production, so the value is unknown.
    assert check_change(*BASE).status == (3 if ".env.template" in others else 1)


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
    tree(files)
    commit()
    path, text = next(iter(files.items()))
    tree({path: f"{text}      {AUTHORIZER}:{value}\n"})
    assert check_change(*BASE, "--env", "production", "--select", "authorizer-missing").status == 3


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
    tree({"compose.yml": AUTHORIZED})
    commit()
    tree({"compose.yml": f'{AUTHORIZED}      "{name}": "true"\n'})
    result = check_change(*BASE, "--env", "production", "--select", "allow-everyone-if-no-acl")
    assert result.status == 1


def test_service_named_like_a_key_is_merged_as_any_other(tree: Tree) -> None:
    files = {"compose.yml": plaintext(COMPOSE), "compose.override.yml": OVERRIDE.replace(SAFE, "")}
    tree({path: text.replace("  kafka:", "  test:") for path, text in files.items()})
    assert is_reported("compose.yml")


@pytest.mark.parametrize("number", ["0", "-1"])
def test_msk_is_judged_whatever_its_number_of_brokers(tree: Tree, number: str) -> None:
    """An MSK cluster with 0 or -1 brokers is checked: `ignore_changes` or `-var` can let it run."""
    tree({"main.tf": plaintext(MSK).replace("nodes = 3", f"nodes = {number}")})
    assert is_reported("main.tf")


def test_cluster_that_loses_all_brokers_is_not_passed(tree: Tree) -> None:
    tree({"prod/server.properties": encrypted(BROKER)})
    commit()
    tree({"prod/server.properties": encrypted(BROKER).replace("broker,", "")})
    assert check_change(*BASE).status == 3


def test_secret_with_the_name_of_a_variable_hides_no_finding(tree: Tree, cli: Cli) -> None:
    name = "KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS"
    client = f"  ui:\n    image: kafbat/kafka-ui\n    environment:\n      {name}: localhost:9092\n"
    decoy = f"{encrypted(COMPOSE)}      A_PASSWORD: {name}\n"
    tree({"prod/compose.yml": encrypted(INTERNAL_COMPOSE) + client, "dev/compose.yml": decoy})
    assert cli("check", "--select", "client-cannot-connect").status == 1
