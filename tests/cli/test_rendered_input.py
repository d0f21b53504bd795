"""`TOOL | kafkalint check -`, with sample output and with the output of the real tools."""

import json
import os
import re
import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest
import yaml
from directories import Tree

from kafkalint import readers
from kafkalint.core import render_commands
from kafkalint.core.errors import InputError
from kafkalint.core.phrases import Reason
from tests.support.tools import require

pytestmark = pytest.mark.usefixtures("tree")

SECRET = "wN4qLz81TtRb"
KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: ledger}
spec:
  kafka:
    replicas: 3
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    config: {default.replication.factor: 3, min.insync.replicas: 2}
  zookeeper: {replicas: 3}
"""
TOPIC = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: refunds, labels: {strimzi.io/cluster: ledger}}
spec:
  replicas: 1
"""
RESOURCES = [yaml.safe_load(KAFKA), yaml.safe_load(TOPIC)]
HELM_OUTPUT = f"---\n# Source: bank/templates/topic.yaml\n{TOPIC}---\n{KAFKA}"
REPLICAS = "KafkaTopic/refunds spec.replicas"
ONE_REPLICA = "replication-factor-below-two"
COMPOSE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_LOG_DIRS: /data
      KAFKA_DEFAULT_REPLICATION_FACTOR: ${REPLICAS}
      KAFKA_SSL_KEY_PASSWORD: ${PASSWORD}
    volumes: [data:/data, ./client.properties:/etc/client.properties]
volumes: {data: {}}
"""
TERRAFORM = """\
variable "password" { sensitive = true }
resource "aws_msk_configuration" "ledger" {
  server_properties = "min.insync.replicas=1"
}
resource "aws_msk_cluster" "ledger" {
  cluster_name           = "ledger"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  configuration_info {
    arn      = aws_msk_configuration.ledger.arn
    revision = aws_msk_configuration.ledger.latest_revision
  }
}
output "kafka" { value = aws_msk_cluster.ledger }
output "settings" { value = aws_msk_configuration.ledger }
output "brokers" {
  value     = "b-1.ledger.k2m9xq.c4.kafka.eu-north-1.amazonaws.com:9092"
  sensitive = true
}
output "login" {
  value     = var.password
  sensitive = true
}
"""
INSTANCES = """\
variable "zones" { type = list(string) }
variable "replication_factor" {}
variable "min_insync_replicas" { default = 2 }
resource "aws_instance" "kafka" {
  count             = 3
  availability_zone = var.zones[count.index]
  private_ip        = "10.0.${count.index}.10"
}
"""


def check_in_subprocess(*arguments: str, stdin: str = "") -> subprocess.CompletedProcess[str]:
    """Run `kafkalint check` as a process, and assert that it leaks no secret."""
    command = [sys.executable, "-m", "kafkalint", "check", "--env", "production", *arguments]
    result = subprocess.run(command, input=stdin, capture_output=True, text=True, check=False)
    assert result.returncode in (0, 1, 3), result.stdout + result.stderr
    assert SECRET not in result.stdout + result.stderr
    return result


def json_report(*arguments: str, stdin: str = "") -> Any:
    return json.loads(check_in_subprocess(*arguments, "--format", "json", stdin=stdin).stdout)


def addresses(report: Any, rule: str) -> list[str]:
    return [f["locations"][0]["logical"] for f in report["findings"] if f["rule"] == rule]


def statuses(report: Any) -> dict[str, str]:
    (cluster,) = report["clusters"]
    return {row["id"]: row["status"] for row in cluster["requirements"]}


class TestFormats:
    def test_error_lists_the_formats(self) -> None:
        with pytest.raises(
            InputError, match=r"unknown format.*terraform show -json.*helm template"
        ):
            readers.piped_files(b"Error: no stack")

    @pytest.mark.parametrize(
        ("log", "line"),
        [
            (b"Acquiring state lock. This may take a few moments...\n", 1),
            (b"\n[command]/opt/bin/terraform-bin show -json plan\r\nmore\r\n", 2),
        ],
    )
    @pytest.mark.parametrize("document", [b'{"format_version": "1.2"}', b'{\n  "services": {}\n}'])
    def test_log_line_above_json_is_named(self, log: bytes, line: int, document: bytes) -> None:
        with pytest.raises(InputError, match="this line precedes the JSON") as error:
            readers.piped_files(log + document)
        assert error.value.line == line

    @pytest.mark.parametrize("above", [b"# rendered\n---\n", b"apiVersion: v1\n---\n"])
    def test_json_may_be_a_document_of_yaml(self, above: bytes) -> None:
        assert readers.piped_files(above + b'{"services": {}}')

    def test_empty_input_points_to_the_command_before_the_pipe(self) -> None:
        with pytest.raises(InputError, match="the command before the pipe probably failed"):
            readers.piped_files(b" \n")

    @pytest.mark.slow
    def test_inserted_secret_is_not_reported_as_stored(self) -> None:
        report = json_report("-", stdin=COMPOSE.replace("${PASSWORD}", SECRET))
        assert not addresses(report, "secret-in-plaintext")
        assert "secret-in-plaintext" in {entry["rule"] for entry in report["undecided"]}

    @pytest.mark.slow
    def test_piped_compose_project_needs_its_env_file_only_for_variables(self) -> None:
        rendered = "services: {kafka: {image: apache/kafka:4.1.1, environment: {A: $$B}}}\n"
        assert json_report("-", stdin=rendered)["notices"] == []
        (notice,) = json_report("-", stdin=rendered.replace("$$B", "'${B:-1}'"))["notices"]
        assert notice["path"] == ".env"

    def test_utf16_is_recognised(self) -> None:
        assert readers.piped_files(KAFKA.encode("utf-16")) == readers.piped_files(KAFKA.encode())

    @pytest.mark.slow
    @pytest.mark.parametrize(
        "data",
        [RESOURCES, {"kind": "List", "items": RESOURCES}, {"bank": {"all": RESOURCES}}],
        ids=["array", "list", "grouped"],
    )
    def test_json_manifests(self, data: object) -> None:
        assert addresses(json_report("-", stdin=json.dumps(data)), ONE_REPLICA) == [REPLICAS]

    @pytest.mark.slow
    @pytest.mark.parametrize("form", ["plan", "state", "cloudformation"])
    def test_piped_output_equals_the_saved_file(self, form: str, checkout: Path) -> None:
        path = min(checkout.glob(f"tests/readers/cloud/deployments/*/{form}/*"))
        assert statuses(json_report("-", stdin=path.read_text())) == statuses(
            json_report(str(path))
        )


class TestLocations:
    @pytest.mark.slow
    def test_every_format_shows_the_template(self) -> None:
        formats = ["text", "concise", "json", "sarif", "github", "junit", "markdown", "html"]
        options = [f"--format={name}={name}.out" for name in formats]
        check_in_subprocess("-", "--select", ONE_REPLICA, *options, stdin=HELM_OUTPUT)
        for name in formats:
            assert "bank/templates/topic" in Path(f"{name}.out").read_text(), name
        assert "\nledger · " in Path("text.out").read_text()
        assert "file=" not in Path("github.out").read_text()

    @pytest.mark.slow
    def test_source_comment_ends_with_its_document(self) -> None:
        content = HELM_OUTPUT.replace("insync.replicas: 2", "insync.replicas: 1")
        (address,) = addresses(json_report("-", stdin=content), "min-isr-too-low")
        assert address == "Kafka/ledger spec.kafka.config.min.insync.replicas"

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("name", "content", "location"),
        [
            ("all.yaml", HELM_OUTPUT, f"all.yaml:7 (bank/templates/topic.yaml: {REPLICAS})"),
            ("all.json", json.dumps(RESOURCES), f"all.json ({REPLICAS})"),
        ],
        ids=["helm", "one-line"],
    )
    def test_saved_output(self, tree: Tree, name: str, content: str, location: str) -> None:
        tree({name: content})
        assert location in " ".join(
            check_in_subprocess(name, "--select", ONE_REPLICA).stdout.split()
        )

    @pytest.mark.slow
    def test_piped_input_has_no_edits(self, tree: Tree) -> None:
        content = KAFKA.replace("insync.replicas: 2", "insync.replicas: 1")
        tree({"kafka.yaml": content})
        options = ("--full", "--select", "min-isr-too-low")
        assert "  + " in check_in_subprocess("kafka.yaml", *options).stdout
        assert "  + " not in check_in_subprocess("-", *options, stdin=content).stdout


class TestStrimziStatus:
    @pytest.mark.slow
    @pytest.mark.parametrize(("spec", "version"), [("", "3.7"), ("    version: 3.8.0\n", "3.8")])
    def test_supplies_only_an_omitted_version(self, spec: str, version: str) -> None:
        content = KAFKA.replace("  kafka:\n", f"  kafka:\n{spec}") + "status: {kafkaVersion: 3.7.1}"
        assert json_report("-", stdin=content)["clusters"][0]["kafka_version"] == version

    @pytest.mark.slow
    @pytest.mark.parametrize(("condition", "is_pinned"), [("Ready", True), ("NotReady", False)])
    def test_operator_version_is_exact_only_if_ready(self, condition: str, is_pinned: bool) -> None:
        status = {
            "operatorLastSuccessfulVersion": "0.38.0",
            "conditions": [{"type": condition, "status": "True"}],
        }
        content = KAFKA.replace("  kafka:\n", "  kafka:\n    quotas: {type: strimzi}\n")
        report = json_report("-", stdin=content + yaml.safe_dump({"status": status}))
        assert bool(addresses(report, "strimzi-api-removed")) is is_pinned

    @pytest.mark.slow
    @pytest.mark.parametrize("setting", [f'password="{SECRET}"', f"ssl.key.password={SECRET}"])
    def test_secret_in_the_message_is_redacted(self, setting: str) -> None:
        condition = {"type": "NotReady", "status": "True", "message": f"Bad value {setting} here"}
        content = KAFKA + yaml.safe_dump({"status": {"conditions": [condition]}})
        assert "Bad value" in check_in_subprocess("-", "--format", "concise", stdin=content).stdout


class TestCommandsInNotices:
    @pytest.mark.slow
    def test_each_file_gets_its_command_on_one_line(self, tree: Tree) -> None:
        tree(
            {
                "my app/bus.jsonnet": "{apiVersion: 'kafka.strimzi.io/v1', kind: 'Kafka'}",
                "aws/cdk.json": "{}",
                "aws/lib/bus.ts": "import 'aws-cdk-lib';\nnew msk.CfnCluster(this, 'bus');",
                "prod/kustomization.yaml": "resources: [https://example.com/bases/kafka]",
                "eu/helmfile.yaml": "releases: [{name: bus, chart: acme/kafka-cluster}]",
                "eu-west/terragrunt.hcl": 'terraform {\n source = "git::https://a.example/msk"\n}',
                "argo/bus.yaml": "apiVersion: argoproj.io/v1alpha1\nkind: Application\n"
                "metadata: {name: bus}\nspec:\n  source: "
                "{repoURL: 'https://a.example', chart: kafka-ha, targetRevision: 1.2.3}",
            }
        )
        lines = check_in_subprocess("--full").stdout.splitlines()
        pipelines = filter(render_commands.CHECK_COMMAND.fullmatch, map(str.strip, lines))
        commands = {line.strip("`").removesuffix(" | kafkalint check -") for line in pipelines}
        assert commands == {
            "jsonnet 'my app/bus.jsonnet'",
            "(cd aws && cdk synth --quiet) && kafkalint check aws/cdk.out",
            "kustomize build prod",
            "helmfile -f eu/helmfile.yaml template",
            "(cd eu-west && terragrunt plan -out=tfplan >&2 && terragrunt show -json tfplan)",
            "helm template bus kafka-ha --repo https://a.example --version 1.2.3",
        }

    @pytest.mark.parametrize(
        "text", ["--post-renderer=x", "a`id`", "$(id)", "a\nb", "https://me:pw@host", "{{ x }}"]
    )
    def test_unsafe_argument_becomes_a_placeholder(self, text: str) -> None:
        assert render_commands.word(text, "FILE") == "FILE"


def run_render_command(advice: Reason | str) -> str:
    """Run COMMAND from the advice "`COMMAND | kafkalint check -`", and return its output."""
    command = str(advice).split("`")[1].removesuffix(" | kafkalint check -")
    return subprocess.check_output(["sh", "-c", command], text=True)


def stub_aws_provider(resources: Mapping[str, object], checkout: Path) -> dict[str, str]:
    """Build a provider with these resource schemas, and return the environment for OpenTofu."""
    here = Path.cwd()
    Path("schema").write_text(json.dumps({"resources": resources}))
    # The provider is installed from a mirror, so that `tofu init` needs no network.
    version = json.loads(subprocess.check_output(["tofu", "version", "-json"]))
    plugins = here / ".mirror/registry.opentofu.org/hashicorp/aws/1.0.0" / version["platform"]
    mirror = f'filesystem_mirror {{ path = "{here}/.mirror" }}'
    Path("tofurc").write_text(f"provider_installation {{\n{mirror}\n}}")
    subprocess.run(
        ["go", "build", "-buildvcs=false", "-o", plugins / "terraform-provider-aws"],
        cwd=checkout / "maintenance/terraform_plans/provider",
        env={**os.environ, "CGO_ENABLED": "0"},
        check=True,
    )
    return {
        "TF_CLI_CONFIG_FILE": str(here / "tofurc"),
        "RECORDED_SCHEMA": str(here / "schema"),
        "RECORDED_NAME": "registry.opentofu.org/hashicorp/aws",
    }


@pytest.mark.conformance
class TestRealTools:
    @pytest.mark.parametrize(
        ("program", "advice"),
        [
            (
                "helm",
                render_commands.run(
                    render_commands.helm_command("chart", ["eu.yaml"], "bank", namespace="eu")
                ),
            ),
            (
                "helmfile",
                render_commands.run(render_commands.helmfile_command("helmfile.yaml", "", {})),
            ),
        ],
        ids=["helm", "helmfile"],
    )
    def test_helm(self, tree: Tree, program: str, advice: Reason) -> None:
        require(program)
        tree(
            {
                "chart/Chart.yaml": "{apiVersion: v2, name: bank, version: 1.0.0}",
                "chart/values.yaml": "replicas: 3",
                "chart/templates/kafka.yaml": KAFKA,
                "chart/templates/topic.yaml": TOPIC.replace(": 1", ": {{ .Values.replicas }}"),
                "eu.yaml": "replicas: 1",
                "helmfile.yaml": "releases: [{name: bank, chart: ./chart, values: [eu.yaml]}]",
            }
        )
        report = json_report("-", stdin=run_render_command(advice))
        assert addresses(report, ONE_REPLICA) == [f"bank/templates/topic.yaml: {REPLICAS}"]
        assert statuses(report) == statuses(json_report("."))

    def test_helm_with_a_dependency_and_an_api_guard(self, tree: Tree) -> None:
        require("helm")
        guard = '{{ if .Capabilities.APIVersions.Has "kafka.strimzi.io/v1beta2/Kafka" }}'
        tree(
            {
                "bank/Chart.yaml": "apiVersion: v2\nname: bank\nversion: 1.0.0\ndependencies:\n"
                "- {name: bus, version: 1.0.0, repository: 'file://../bus'}",
                "bus/Chart.yaml": "{apiVersion: v2, name: bus, version: 1.0.0}",
                "bus/templates/kafka.yaml": f"{guard}\n{KAFKA}\n{{{{ end }}}}",
                "bus/templates/pool.yaml": "kind: KafkaNodePool\napiVersion: a.example/v1\n"
                'metadata: {name: pool-{{ printf "%x" 255 }}}',
            }
        )
        (notice,) = json_report(".")["notices"]
        assert "kind: Kafka\n" in run_render_command(notice["message"])

    def test_kustomize(self, tree: Tree) -> None:
        require("kustomize")
        kustomization = "namespace: eu\nresources: [all.yaml]"
        tree({"eu/kustomization.yaml": kustomization, "eu/all.yaml": f"{KAFKA}---\n{TOPIC}"})
        report = json_report(
            "-",
            stdin=run_render_command(render_commands.run(render_commands.kustomize_command("eu"))),
        )
        assert addresses(report, ONE_REPLICA) == ["KafkaTopic/eu/refunds spec.replicas"]
        assert statuses(report) == statuses(json_report("."))

    @pytest.mark.parametrize("form", ["yaml", "json"])
    def test_compose(self, tree: Tree, form: str) -> None:
        require("docker-compose")
        variables = f"REPLICAS=1\nPASSWORD={SECRET}"
        tree({"app/compose.yaml": COMPOSE, "app/.env": variables, "app/client.properties": ""})
        output = run_render_command(
            render_commands.run(f"docker-compose config --format {form}", "app")
        )
        piped, source = json_report("-", stdin=output), json_report(".")
        assert SECRET in output
        assert {f["rule"] for f in piped["findings"]} == {f["rule"] for f in source["findings"]}
        assert statuses(piped) == statuses(source)

    def test_opentofu(self, tree: Tree, checkout: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        """A stub replaces the AWS provider, so the test needs no download and no AWS account."""
        require("tofu")
        require("go")
        text, number = ({"type": name, "optional": True} for name in ("string", "number"))
        cluster = {"cluster_name": text, "kafka_version": text, "number_of_broker_nodes": number}
        link = {"nesting": "list", "block": {"attributes": {"arn": text, "revision": number}}}
        configuration = {
            "server_properties": text,
            "arn": {"type": "string", "computed": True},
            "latest_revision": {"type": "number", "computed": True},
        }
        resources = {
            "aws_msk_cluster": {"attributes": cluster, "blocks": {"configuration_info": link}},
            "aws_msk_configuration": {"attributes": configuration},
        }
        tree({"infra/main.tf": TERRAFORM})
        for name, value in stub_aws_provider(resources, checkout).items():
            monkeypatch.setenv(name, value)
        monkeypatch.setenv("TF_VAR_password", SECRET)
        plan = run_render_command(render_commands.plan("infra", "tofu"))
        state = run_render_command(
            render_commands.run("tofu apply tfplan >&2 && tofu show -json", "infra")
        )
        for output in (plan, state):
            report = json_report("-", stdin=output)
            assert statuses(report) == statuses(json_report("infra/main.tf"))
            (address,) = addresses(report, "min-isr-too-low")
            assert address == "aws_msk_configuration.ledger.server_properties"
        assert SECRET in plan
        assert ":1:" not in check_in_subprocess("-", "--full", stdin=plan).stdout

        outputs = run_render_command(render_commands.run("tofu output -json", "infra"))
        decided = statuses(json_report("-", stdin=outputs))
        assert SECRET in outputs
        assert decided["zones"] == "met"
        assert decided["min-isr"] == decided["tls"] == "not-met"
        assert (
            "$(terraform output -raw brokers)"
            in check_in_subprocess("-", "--full", stdin=outputs).stdout
        )

    @pytest.mark.parametrize(
        ("zones", "replicas", "not_met"),
        [("abc", 3, set()), ("aab", 3, {"zones"}), ("abc", 2, {"min-isr"})],
    )
    def test_output_block_of_the_terraform_guide(
        self, tree: Tree, checkout: Path, zones: str, replicas: int, not_met: set[str]
    ) -> None:
        """kafkalint can check the `output` block of docs/guides/terraform.md once it is applied.

        A stub AWS provider supplies the instances that the block refers to.
        """
        require("tofu")
        require("go")
        guide = (checkout / "docs/guides/terraform.md").read_text(encoding="utf-8")
        (block,) = re.findall(r'(?ms)^```hcl\n(output "kafka" .*?)^```', guide)
        tree({"infra/main.tf": INSTANCES, "infra/outputs.tf": block})
        text = {"type": "string", "optional": True}
        attributes = {"availability_zone": text, "private_ip": text}
        environment = stub_aws_provider({"aws_instance": {"attributes": attributes}}, checkout)
        environment["TF_VAR_zones"] = json.dumps([f"eu-west-1{zone}" for zone in zones])
        environment["TF_VAR_replication_factor"] = str(replicas)
        pipeline = (
            "tofu init >&2 && tofu apply -auto-approve >&2 && tofu output -json"
            f" | {sys.executable} -m kafkalint check - --format json"
        )

        result = subprocess.run(
            pipeline,
            shell=True,
            cwd="infra",
            env=os.environ | environment,
            capture_output=True,
            text=True,
            check=False,
        )

        assert result.returncode == bool(not_met), result.stderr
        report = json.loads(result.stdout)
        others = {name: status for name, status in statuses(report).items() if status != "met"}
        assert others == {"monitoring": "unknown"} | dict.fromkeys(not_met, "not-met")
        assert not report["notices"]
