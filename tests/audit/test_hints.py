"""An audit that finds no cluster suggests a command that renders the deployment."""

import json

import pytest
from directories import Tree
from invocation import Audit, Cli, audit_files

from kafkalint.core.render_commands import KUBECTL, PIPE_TO_CHECK, split_pipeline

pytestmark = pytest.mark.usefixtures("tree")


MODULE = 'module "platform" {\n  source = "acme/platform/aws"\n}\n'
TERRAGRUNT_PLAN = "terragrunt plan -out=tfplan >&2 && terragrunt show -json tfplan"
PLAN = "terraform init >&2 && terraform plan -out=tfplan >&2 && terraform show -json tfplan"
PREVIEW = "pulumi preview --json --show-sames"
PROJECT = "name: shop\nruntime: nodejs\n"
LOOKS_FOR = "kafkalint looks for"


def commands(path: str = ".", stdin: bytes | None = None) -> list[str]:
    """Assert that the audit is incomplete, and return the rendering commands that it suggests."""
    report = audit_files(paths=[path], stdin=stdin)
    assert report.incomplete
    pipelines = (split_pipeline(notice.message)[1] for notice in report.notices_and_hints)
    return [pipeline.strip("`").removesuffix(PIPE_TO_CHECK) for pipeline in pipelines if pipeline]


def preview(**summary: int) -> str:
    stack = {"op": "same", "urn": "urn:pulumi:eu::shop::pulumi:pulumi:Stack::shop-eu"}
    return json.dumps({"steps": [stack], "changeSummary": summary})


@pytest.mark.parametrize(
    ("name", "content", "command"),
    [
        ("main.tf", MODULE, f"(cd eu && {PLAN})"),
        ("terragrunt.hcl", "inputs = {}", f"(cd eu && {TERRAGRUNT_PLAN})"),
        ("Pulumi.yaml", PROJECT, f"(cd eu && {PREVIEW})"),
        ("cdk.json", "{}", "(cd eu && cdk synth --quiet) && kafkalint check eu/cdk.out"),
        ("shop.cue", "package shop", "cue export eu/*.cue"),
        ("helmfile.yaml", "releases: []", "helmfile -f eu/helmfile.yaml template"),
        (
            "kustomization.yaml",
            "helmCharts: [{name: platform, releaseName: kafka}]",
            "kustomize build --enable-helm eu",
        ),
    ],
)
def test_sources_get_their_command(tree: Tree, name: str, content: str, command: str) -> None:
    tree({f"eu/{name}": content})
    assert commands() == commands(f"eu/{name}") == [command]


@pytest.mark.parametrize(
    ("name", "content"),
    [
        (
            "Chart.yaml",
            "name: shop\ndependencies: [{name: redis, repository: 'https://a.example'}]",
        ),
        ("Chart.yaml", "name: shop\ndescription: Reads orders from Kafka"),
        ("kustomization.yaml", "helmCharts: [{name: redis}]"),
        ("kustomization.yaml", "namespace: kafka-clients\nresources: []"),
    ],
    ids=["other chart", "complete chart", "other overlay", "complete overlay"],
)
def test_no_command_for_what_cannot_fetch_kafka(tree: Tree, name: str, content: str) -> None:
    tree({f"eu/{name}": content})
    assert commands() == []


@pytest.mark.parametrize(
    ("content", "command"),
    [
        ("\x1b[1mPlan:\x1b[0m 2 to add, 0 to change, 0 to destroy.", f"({PLAN})"),
        ("No changes. Your infrastructure matches the configuration.", f"({PLAN})"),
        ('{"format_version":"1.0"}', f"({PLAN})"),
        ('{"format_version":"1.2","terraform_version":"1.9.0"}', f"({PLAN})"),
        ('{"@module":"terraform.ui","@message":"aws_msk_cluster.kafka: Plan"}', f"({PLAN})"),
        ('# aws_vpc.shop:\nresource "aws_vpc" "shop" {\n}', "terraform show -json"),
        ('brokers = <sensitive>\nname = "shop"\n', "terraform output -json"),
        ("Current stack outputs (1):\n    OUTPUT  VALUE\n", "pulumi stack output --json"),
        ("Previewing update (eu):\n\nResources:\n    7 unchanged\n", PREVIEW),
        (preview(same=7), PREVIEW),
        (preview(create=1, same=7), PREVIEW),
        (preview(same=1), f"{PREVIEW} --stack STACK"),
        ("NAME   READY   WARNINGS\nshop   True\n", KUBECTL),
    ],
)
def test_piped_or_saved_output_gets_one_command(tree: Tree, content: str, command: str) -> None:
    tree({"saved.txt": content})
    assert commands("-", content.encode()) == commands("saved.txt") == commands() == [command]


def test_piped_binary_plan() -> None:
    archive = b"PK\x03\x04" + bytes(26) + b"tfplan"
    assert commands("-", archive) == ["terraform show -json PLANFILE"]


@pytest.mark.parametrize("project", ["", "eu/"])
def test_named_file_leads_to_its_project(tree: Tree, project: str) -> None:
    tree({f"{project}cdk.json": "{}", f"{project}lib/shop.ts": "new Platform(this);"})
    (command,) = commands(f"{project}lib/shop.ts")
    assert "cdk synth" in command


def test_many_modules_get_one_command_for_a_root_module(tree: Tree) -> None:
    tree({"modules/vpc/main.tf": "", "stacks/eu/main.tf": MODULE, "stacks/us/main.tf": MODULE})
    assert commands() == [f"(cd stacks/eu && {PLAN})"]


def test_command_of_a_notice_is_not_repeated(tree: Tree) -> None:
    tree({"Pulumi.yaml": PROJECT + "description: Kafka\n"})
    assert commands() == [PREVIEW]


@pytest.mark.parametrize(("chart", "compose"), [("bus/", "app/"), ("", "")])
def test_unreadable_chart_leaves_the_hints_for_other_sources(
    audit: Audit, chart: str, compose: str
) -> None:
    files = {
        f"{chart}Chart.yaml": TestHelmPrerequisites.CHART,
        f"{chart}templates/bus.yaml": "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\n{{ if }}",
        f"{compose}compose.yaml": "services: {bus: {image: acme/bus}}",
    }
    assert [hint.path for hint in audit(files).hints] == [f"{compose}compose.yaml"]


def test_directory_name_cannot_inject_a_command(tree: Tree) -> None:
    tree({"`id`/cdk.json": "{}"})
    assert commands() == ["(cd DIR && cdk synth --quiet) && kafkalint check DIR/cdk.out"]


def test_jsonnet_library_is_not_an_entry_point(tree: Tree) -> None:
    tree({"bus.libsonnet": "{new():: {apiVersion: 'kafka.strimzi.io/v1', kind: 'Kafka'}}"})
    assert commands() == ["jsonnet MAIN_FILE"]


@pytest.mark.parametrize(
    ("repository", "arguments"),
    [
        ("https://charts.example", "kafka-ha --repo https://charts.example"),
        ("registry.example/charts", "oci://registry.example/charts/kafka-ha"),
        ("acme", "kafka-ha --repo URL"),
    ],
)
def test_remote_chart_needs_no_alias(tree: Tree, repository: str, arguments: str) -> None:
    header = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: bus}\n"
    tree({"bus.yaml": f"{header}spec:\n  source: {{repoURL: '{repository}', chart: kafka-ha}}"})
    assert commands() == [f"helm template bus {arguments}"]


class TestHelmPrerequisites:
    CHART = "name: shop\nkeywords: [kafka]\ndependencies: [{name: base, repository: 'https://a.example/x'}]"

    def test_missing_dependency_is_fetched(self, tree: Tree) -> None:
        tree({"eu/Chart.yaml": self.CHART})
        assert commands() == ["(helm dependency build eu >&2 && helm template eu)"]

    def test_lock_file_needs_its_repositories(self, tree: Tree) -> None:
        tree({"eu/Chart.yaml": self.CHART, "eu/Chart.lock": "dependencies: []"})
        assert commands()[0].startswith("(helm repo add a-example-x https://a.example/x >&2 && ")

    def test_credentials_of_a_repository_are_not_printed(self, tree: Tree) -> None:
        chart = self.CHART.replace("//", "//me:secret@")
        tree({"eu/Chart.yaml": chart, "eu/Chart.lock": "dependencies: []"})
        assert commands()[0].startswith("(helm repo add NAME URL >&2 && ")

    def test_vendored_dependency_is_not_fetched(self, tree: Tree) -> None:
        tree({"eu/Chart.yaml": self.CHART, "eu/charts/base/Chart.yaml": "name: base"})
        assert commands() == []

    def test_local_dependency_is_built_first(self, tree: Tree) -> None:
        parent = self.CHART.replace("shop", "eu").replace(
            "[{", "[{name: shop, repository: 'file://../shop'}, {"
        )
        tree({"eu/Chart.yaml": parent, "shop/Chart.yaml": self.CHART})
        assert "build shop >&2 && helm dependency build eu >&2" in commands()[0]

    def test_only_custom_apis_are_passed(self, tree: Tree) -> None:
        apis = ("policy/v1", "route.openshift.io/v1", "acme.example/v1/Bus")
        guards = (f'{{{{ .Capabilities.APIVersions.Has "{api}" }}}}' for api in apis)
        tree({"eu/Chart.yaml": self.CHART, "eu/templates/bus.yaml": "".join(guards)})
        assert commands()[0].endswith("helm template eu --api-versions acme.example/v1/Bus)")


def test_excluded_sources_get_no_hint(audit: Audit) -> None:
    report = audit({"eu/main.tf": MODULE}, paths=["eu/main.tf"], exclude=("eu",))
    assert not any(hint.path for hint in report.hints)


def test_audit_with_a_cluster_has_no_hints(tree: Tree, audit: Audit) -> None:
    tree({"main.tf": MODULE, "server.properties": "process.roles=broker\nnode.id=1\n"})
    assert audit().hints == ()


def test_disabled_discovery_is_explained(tree: Tree, cli: Cli) -> None:
    tree({".kafkalint.yaml": "discover: false\nclusters: {shop: {path: eu}}", "us/a.tf": MODULE})
    result = cli("check", "us")
    assert result.status == 3
    assert "discover: false" in result.stdout


@pytest.mark.parametrize("name", ["text", "json", "markdown", "sarif", "html"])
def test_reports_show_hints(cli: Cli, name: str) -> None:
    result = cli("check", "--format", name, files={"Pulumi.yaml": PROJECT})
    assert result.status == 3
    assert LOOKS_FOR in result.stdout
    assert PREVIEW + PIPE_TO_CHECK in result.stdout


def test_markdown_shows_skipped_files(tree: Tree, cli: Cli) -> None:
    tree({"Pulumi.yaml": PROJECT + "description: Kafka\n"})
    result = cli("check", "--format", "markdown")
    assert "skipped: Pulumi.yaml" in result.stdout


@pytest.mark.parametrize(
    "arguments",
    [
        "fix",
        "fix --new",
        "init",
        "explain tls .",
        "explain min-isr-too-low .",
        "check --format github",
    ],
)
def test_other_commands_show_hints_as_errors(cli: Cli, arguments: str) -> None:
    result = cli(*arguments.split(), files={"Pulumi.yaml": PROJECT})
    assert result.status in (2, 3)
    assert LOOKS_FOR in result.stderr
    assert PREVIEW + PIPE_TO_CHECK in result.stderr


def test_korean_hint_keeps_its_command_on_one_line(cli: Cli) -> None:
    result = cli("check", "--lang", "ko", files={"Pulumi.yaml": PROJECT})
    assert f"실행하세요:\n  `{PREVIEW}{PIPE_TO_CHECK}`\n" in result.stdout
