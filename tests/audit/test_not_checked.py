"""A deployment that was not read is never called ready, passed or unaffected."""

import json
from collections.abc import Mapping

import pytest
from directories import Tree, commit, git
from invocation import Audit, Cli, CommandResult, audit_files
from ready_clusters import ALL_UNKNOWN, example, unmet_requirements

PROGRAM = """\
import pulumi_aws as aws

aws.msk.Cluster("events", number_of_broker_nodes=3, client_broker="TLS")
"""
PULUMI = {
    "events/Pulumi.yaml": "name: events\nruntime: python\n",
    "events/__main__.py": PROGRAM,
    "events/regions/sizes.py": "BROKERS = 3\n",
}
MACHINES = """\
resource "aws_instance" "broker" {
  count     = 3
  user_data = file("boot.sh")
}
"""
MACHINES_WITH_SHARED_SCRIPT = MACHINES.replace("boot.sh", "../scripts/boot.sh")
FILE = "/opt/kafka/config/server.properties"
START = f"/opt/kafka/bin/kafka-server-start.sh -daemon {FILE}\n"
SETTINGS = "broker.id=$ID\nzookeeper.connect=zk:2181\n"
UNPACK = "sudo tar -xzf kafka_2.13-3.9.1.tgz -C /opt/kafka\n"
EDIT = f"sed -i 's/^num.partitions=1/num.partitions=6/' {FILE}\n"
PREPARE = "set -eu\ndnf install -y java-21\nmkdir -p /opt/kafka\ncd /opt/kafka\n"
UNREAD = "/usr/local/bin/tune\n"
ENABLE = "sudo systemctl enable --now kafka\n"
BROKER_SCRIPTS = {
    "here-document": f"{PREPARE}cat > {FILE} <<EOF\n{SETTINGS}EOF\n{UNREAD}{START}",
    "tee": f"{PREPARE}sudo tee {FILE} <<EOF\n{SETTINGS}EOF\n{UNREAD}{ENABLE}",
    "edited-sample": f"{UNPACK}cp {FILE} {FILE}.bak\n{EDIT}{START}",
}
BROKEN_COMPOSE = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n   ports: [\n"


@pytest.fixture(autouse=True)
def _wide_terminal(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("COLUMNS", "200")


def last_line(result: CommandResult) -> str:
    return result.stdout.splitlines()[-1]


def unchecked_deployments() -> set[str]:
    return audit_files(select=("guide",)).unchecked_deployments


def test_program_has_one_notice(audit: Audit) -> None:
    (notice,) = audit(PULUMI).notices

    assert (notice.deployment, str(notice.label)) == ("events", "not checked")
    assert "(cd events && pulumi preview" in notice.message


@pytest.mark.parametrize("program", [PROGRAM, "import kafka_stack\n", "import platform\n"])
@pytest.mark.parametrize(
    ("stacks", "option"),
    [
        (["dev", "prod"], " --stack prod"),
        (["non-prod", "preprod", "eu.production"], " --stack eu.production"),
        (["prod-eu", "prod-us"], " --stack STACK"),
        (["dev", "products"], ""),
    ],
)
def test_preview_names_the_production_stack(
    audit: Audit, program: str, stacks: list[str], option: str
) -> None:
    settings = {f"events/Pulumi.{stack}.yaml": "config: {}\n" for stack in stacks}
    report = audit({**PULUMI, **settings, "events/__main__.py": program})

    messages = [notice.message for notice in (*report.notices, *report.hints)]
    offers = [message for message in messages if "pulumi preview" in message]
    assert offers
    assert all(f"--show-sames{option}) |" in message for message in offers)


def test_manifests_of_puppet_count_as_one_deployment(tree: Tree) -> None:
    manifest = "include profile::kafka::broker\n"
    tree({"site/roles/a.pp": manifest, "site/nodes/b.pp": manifest})

    assert unchecked_deployments() == {"site"}


def test_each_stack_that_uses_a_script_is_a_deployment(tree: Tree) -> None:
    shared = {
        "scripts/boot.sh": BROKER_SCRIPTS["tee"],
        "a/main.tf": MACHINES_WITH_SHARED_SCRIPT,
        "b/main.tf": MACHINES_WITH_SHARED_SCRIPT,
    }
    tree({**shared, "web/main.tf": MACHINES, "web/boot.sh": "dnf install -y nginx\n"})

    assert unchecked_deployments() == {"a", "b"}


@pytest.mark.parametrize(
    "resource",
    [
        'module "NAME" {\n  source = "git::https://git.example.com/tf/kafka.git"\n}\n',
        'resource "google_managed_kafka_cluster" "NAME" {\n  location = "us-east1"\n}\n',
        'resource "docker_container" "NAME" {\n  env = ["KAFKA_NODE_ID=1"]\n}\n',
    ],
    ids=["module", "service", "container"],
)
def test_files_of_a_terraform_root_are_one_deployment(tree: Tree, cli: Cli, resource: str) -> None:
    names = ("billing", "logs", "orders")
    tree({f"prod/{name}.tf": resource.replace("NAME", name) for name in names})

    result = cli("check")

    assert result.stdout.count("not checked: ") == 1
    assert last_line(result) == "INCOMPLETE: 1 deployment not checked"
    assert all(f"prod/{name}.tf" in cli("check", "--full").stdout for name in names)


@pytest.mark.parametrize(
    ("name", "is_reported"),
    [
        ("kmsKey", False),
        ("KMSKEY", False),
        ("teamsKeyring", False),
        ("preventHubs", False),
        ("ordersMsk", True),
        ("ordersMSKCluster", True),
        ("orders_msk", True),
    ],
)
def test_program_mentions_a_service_only_as_a_word(
    tree: Tree, audit: Audit, name: str, is_reported: bool
) -> None:
    tree({**PULUMI, "events/__main__.py": f"import shared\n\n{name} = shared.create()\n"})

    assert bool(audit().notices) is is_reported


@pytest.mark.parametrize(
    ("type_key", "deployments"), [("aws:cdk:cloudformation:type", 0), ("Type", 1)]
)
@pytest.mark.parametrize("resource_type", ["AWS::EC2::Instance", "AWS::ECS::TaskDefinition"])
def test_metadata_of_cdk_is_no_deployment(
    tree: Tree, resource_type: str, type_key: str, deployments: int
) -> None:
    construct = {type_key: resource_type, "userData": f"export KAFKA_NODE_ID=1; {START}"}
    tree({"build/tree.json": json.dumps({"children": {"Broker": construct}})})

    assert len(unchecked_deployments()) == deployments


@pytest.mark.parametrize("has_cluster", [True, False])
def test_zookeeper_of_others_is_mentioned_only_without_a_cluster(
    tree: Tree, audit: Audit, has_cluster: bool
) -> None:
    search = "services:\n  zk: {image: 'zookeeper:3.9'}\n  solr: {image: solr, depends_on: [zk]}\n"
    tree({"search/compose.yaml": search, **(example("msk", "msk") if has_cluster else {})})

    assert bool(audit().notices) is not has_cluster


def test_declared_program_has_one_notice(tree: Tree, cli: Cli) -> None:
    tree({**PULUMI, ".kafkalint.yaml": "clusters: {events: {path: events}}\n"})

    assert last_line(cli("check")) == "INCOMPLETE: 1 deployment not checked"


@pytest.mark.parametrize("options", [[], ["--allow-incomplete"], ["--quiet"]])
def test_last_line_counts_what_was_not_checked(tree: Tree, cli: Cli, options: list[str]) -> None:
    tree({**example("vms", "vms"), **PULUMI, "hosts/compose.yaml": BROKEN_COMPOSE})

    assert last_line(cli("check", *options)).startswith("INCOMPLETE: 2 deployments not checked; ")


PUBLISHED_MODULE = 'module "kafka" {\n  source = "acme/msk-cluster/aws"\n}\n'


@pytest.mark.parametrize("directory", ["examples/complete", "envs/staging", "docs/usage"])
def test_deployment_that_is_not_for_production_is_counted_but_passes(
    tree: Tree, cli: Cli, directory: str
) -> None:
    tree({**example("msk", "msk"), f"{directory}/main.tf": PUBLISHED_MODULE})

    result = cli("check", "--env", "auto")

    assert result.status == 0
    assert last_line(result).startswith("PASSED: 1 deployment not checked; the rest is ")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "options", "configuration"),
    [
        ("orders/main.tf", [], "{}"),
        ("orders/load-test.tf", [], "{}"),
        ("examples/prod/main.tf", [], "{}"),
        ("dev/main.tf", ["--env", "production"], "{}"),
        ("dev/main.tf", ["--exclude", "msk"], "{}"),
        ("dev/main.tf", [".", "dev"], "{}"),
        ("dev/main.tf", [], "clusters: {tools: {path: dev}}"),
        ("dev/main.tf", [], "environments: {production: [dev/]}"),
    ],
    ids=["no-word", "file-name", "production", "option", "alone", "named", "declared", "pattern"],
)
def test_deployment_that_may_matter_makes_the_audit_incomplete(
    tree: Tree, cli: Cli, path: str, options: list[str], configuration: str
) -> None:
    tree({**example("msk", "msk"), path: PUBLISHED_MODULE, ".kafkalint.yaml": configuration})

    assert cli("check", "--env", "auto", *options).status == 3


@pytest.mark.parametrize(
    ("output_format", "heading"), [("markdown", "**Incomplete: 1 "), ("html", "<h1>Incomplete: 1 ")]
)
def test_heading_follows_the_last_line(
    tree: Tree, cli: Cli, output_format: str, heading: str
) -> None:
    tree({**example("vms", "vms"), **PULUMI})

    assert heading in cli("check", "--format", output_format).stdout


def test_ready_cluster_does_not_end_a_failed_run(cli: Cli) -> None:
    result = cli("check", "--pedantic", "--fail-on", "low", files=example("vms"))

    assert result.status == 1
    assert last_line(result).startswith("FAILED: ")


def test_unreadable_alert_rules_are_no_deployment(tree: Tree, cli: Cli) -> None:
    rules = "groups:\n- name: kafka\n  rules:\n  - alert: A\n    expr: kafka_up == 0\n   for: [\n"
    tree({**example("vms"), "more-alerts.yml": rules})

    assert "INCOMPLETE: a part was not checked" in cli("check").stdout


@pytest.mark.slow
@pytest.mark.parametrize("files", [{"analytics/main.tf": MACHINES}, {}], ids=["machine", "alone"])
@pytest.mark.parametrize("script", BROKER_SCRIPTS.values(), ids=BROKER_SCRIPTS)
def test_script_with_its_own_broker_belongs_to_no_other_cluster(
    tree: Tree, script: str, files: dict[str, str]
) -> None:
    tree({**example("vms", "vms"), "analytics/boot.sh": script, **files})

    assert unchecked_deployments() == {"analytics" if files else "analytics/boot.sh"}
    assert unmet_requirements("vms") == {}


@pytest.mark.parametrize("files", [{"analytics/main.tf": MACHINES}, {}], ids=["machine", "alone"])
def test_script_that_is_read_belongs_to_no_other_cluster(
    audit: Audit, files: dict[str, str]
) -> None:
    script = BROKER_SCRIPTS["here-document"].replace(UNREAD, "")
    report = audit({**example("vms", "vms"), "analytics/boot.sh": script, **files})

    assert len(report.clusters) == 2
    assert not any(cluster.gaps.caveats for cluster in report.clusters)
    assert not report.notices


@pytest.mark.slow
@pytest.mark.parametrize(
    "script",
    [
        f"{EDIT}sudo systemctl restart kafka\n",
        f"echo num.partitions=6 >> {FILE}\n{START}",
        f"{UNPACK}cp kafka-1/server.properties {FILE}\n{EDIT}{START}",
    ],
    ids=["edit", "append", "install"],
)
def test_script_that_edits_a_known_file_belongs_to_its_cluster(tree: Tree, script: str) -> None:
    tree({**example("vms", "vms"), "vms/deploy.sh": script})

    assert unchecked_deployments() == set()
    assert unmet_requirements("vms") == ALL_UNKNOWN


@pytest.mark.slow
@pytest.mark.parametrize(
    "files",
    [
        {"bin/start.sh": START},
        {"tests/broker.sh": BROKER_SCRIPTS["tee"]},
        {"image/run.sh": BROKER_SCRIPTS["tee"], "image/Dockerfile": "FROM debian\nCOPY run.sh /\n"},
        {".github/scripts/start-kafka.sh": BROKER_SCRIPTS["tee"]},
        {".devcontainer/setup.sh": BROKER_SCRIPTS["tee"]},
        {"scripts/ci-kafka.sh": BROKER_SCRIPTS["tee"]},
    ],
    ids=["only-starts", "test", "image", "workflow", "devcontainer", "ci"],
)
def test_other_scripts_change_no_exit_status(cli: Cli, files: dict[str, str]) -> None:
    assert cli("check", files={**example("msk", "msk"), **files}).status == 0


def test_template_of_a_cluster_resource_is_not_checked(tree: Tree) -> None:
    manifest = (
        "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata:\n  name: logs\n"
        "spec:\n  kafka:\n    listeners: [{{ listeners }}\n"
    )
    tree({**example("msk", "msk"), "logs/kafka.yaml": manifest})

    assert unchecked_deployments() == {"logs/kafka.yaml"}


@pytest.mark.slow
class TestPullRequest:
    @pytest.fixture
    def check_edit(self, tree: Tree, cli: Cli) -> Cli:
        """Return a function that commits an edit and checks it, with Markdown output."""
        tree({**example("vms", "vms"), **PULUMI})
        base = commit()

        def commit_and_check(files: Mapping[str, str], trailer: str = "") -> CommandResult:
            tree(files)
            commit()
            git("commit", "--allow-empty", "-m", f"Accept\n\n{trailer}")
            return cli("check", "--since", base, "--format", "markdown")

        return commit_and_check

    @pytest.mark.parametrize("path", ["events/__main__.py", "events/regions/sizes.py"])
    def test_edit_of_an_unread_program_is_not_called_passed(
        self, check_edit: Cli, path: str
    ) -> None:
        result = check_edit({path: PULUMI[path].replace("3", "1")})

        assert result.status == 0
        assert "this edit was not checked" in result.stdout
        assert "kafkalint: passed" not in result.stdout
        assert "found no change" not in result.stdout

    def test_removal_of_an_unread_program_is_not_called_passed(self, check_edit: Cli) -> None:
        git("rm", "-r", "events")

        assert "this edit was not checked" in check_edit({}).stdout

    def test_code_that_moves_within_a_program_is_not_new(self, check_edit: Cli) -> None:
        result = check_edit({"events/__main__.py": "import msk\n", "events/msk.py": PROGRAM})

        assert result.status == 0
        assert "this edit was not checked" in result.stdout

    @pytest.mark.parametrize("is_script_new", [True, False])
    @pytest.mark.parametrize(("directory", "status"), [("prod", 3), ("dev", 0)])
    def test_added_stack_with_a_shared_script_counts_by_its_own_path(
        self, tree: Tree, cli: Cli, directory: str, status: int, is_script_new: bool
    ) -> None:
        script = {"scripts/boot.sh": BROKER_SCRIPTS["tee"]}
        tree(example("vms", "vms"))
        if not is_script_new:
            tree({**script, "staging/main.tf": MACHINES_WITH_SHARED_SCRIPT})
        base = commit()
        tree({**script, f"{directory}/main.tf": MACHINES_WITH_SHARED_SCRIPT})
        commit()

        result = cli("check", "--since", base, "--format", "markdown")

        assert result.status == status
        assert "kafkalint: passed" not in result.stdout

    def test_moved_program_is_not_new(self, check_edit: Cli) -> None:
        git("mv", "events", "streams")

        assert check_edit({}).status == 0

    def test_unrelated_change_passes_and_counts_the_program(self, check_edit: Cli) -> None:
        heading = check_edit({"web/index.html": "<p>"}).stdout.splitlines()[0]

        assert heading == "### ✅ kafkalint: passed, no known harm found (1 deployment not checked)"

    @pytest.mark.parametrize(
        ("directory", "trailer", "status"),
        [
            ("analytics", "", 3),
            ("analytics", "Kafkalint-Accept: incomplete analytics: audited nightly", 0),
            ("analytics", "Kafkalint-Accept: incomplete analytics/boot.sh: audited nightly", 0),
            ("dev/analytics", "", 0),
        ],
    )
    def test_added_deployment_is_incomplete_if_it_may_be_for_production(
        self, check_edit: Cli, directory: str, trailer: str, status: int
    ) -> None:
        files = {f"{directory}/main.tf": MACHINES, f"{directory}/boot.sh": BROKER_SCRIPTS["tee"]}

        result = check_edit(files, trailer)

        assert result.status == status
        assert "2 deployments not checked" in result.stdout
