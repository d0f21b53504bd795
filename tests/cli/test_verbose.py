"""`--verbose` explains an audit on standard error, and changes nothing else."""

import logging
import re
from pathlib import Path

import pytest
from action_runner import workflow_commands
from directories import Tree, commit, git
from fake_cluster import CLUSTER_ID, cluster_factory, response_class
from invocation import Cli, run_cli

from kafkalint.cli import check
from kafkalint.cli.group import kafkalint
from kafkalint.workspace import disk

pytestmark = pytest.mark.usefixtures("tree")


SECRET = "Vq7mZp42LxRw"
BROKER = "broker.id=1\nzookeeper.connect=zk:2181\nunclean.leader.election.enable=true\n"
COMPOSE = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n"


def verbose_log(*arguments: str) -> str:
    """Run a command with `--verbose`, and return its standard error."""
    result = run_cli(*arguments, "--verbose")
    assert result.status != 70
    return result.stderr


class TestFiles:
    def test_read_files_have_their_reader(self, tree: Tree) -> None:
        tree(
            {
                "compose.yml": COMPOSE + "    env_file: settings\n",
                "settings": "TZ=UTC\n",
                "web/compose.yml": "services:\n  web:\n    image: nginx\n",
            }
        )

        log = verbose_log("check")

        assert "read compose.yml: as compose\n" in log
        assert "read web/compose.yml: as compose; it defines no part of an audited cluster" in log
        assert "read settings: as context or input of another file" in log
        assert "skipped settings" not in log

    def test_configuration_and_context_are_labelled(self, tree: Tree) -> None:
        broker = "broker.id=1\nlog.dirs=/data\nzookeeper.connect={}:2181\n"
        tree(
            {
                ".kafkalint.yaml": "pedantic: true\n",
                "orders.properties": broker.format("zk-orders"),
                "billing.properties": broker.format("zk-billing"),
            }
        )

        log = verbose_log("check", "orders.properties")

        assert "read .kafkalint.yaml: as the configuration" in log
        assert "read billing.properties: as server.properties; only as context" in log

    @pytest.mark.usefixtures("low_size_limit")
    def test_skipped_files_have_their_reason(self, tree: Tree) -> None:
        tree(
            {
                ".gitignore": "scratch/\nlocal.yml\n",
                "compose.yml": COMPOSE,
                "local.yml": COMPOSE,
                "retired.yml": COMPOSE,
                "scratch/compose.yml": COMPOSE,
                "legacy/compose.yml": COMPOSE,
                "node_modules/queue/compose.yml": COMPOSE,
                "tools/pyvenv.cfg": "home = /usr/bin\n",
                "notes.txt": "Renew the domain.\n",
                "README.md": COMPOSE,
                "dump.json": " " * (disk.MAX_BYTES + 1),
            }
        )
        Path("copy.yml").symlink_to("compose.yml")
        git("init")

        log = verbose_log("check", "--exclude", "legacy/", "--exclude", "retired.*")

        reasons = dict(re.findall(r"(?m)^kafkalint: skipped (\S+): (.*)", log))
        assert "ignored by Git" in reasons["local.yml"]
        assert "ignored by Git" in reasons["scratch/"]
        assert "--exclude" in reasons["retired.yml"]
        assert "--exclude" in reasons["legacy/"]
        assert "dependencies" in reasons["node_modules/"]
        assert "virtual environment" in reasons["tools/"]
        assert "no reader recognizes it" in reasons["notes.txt"]
        assert "extension" in reasons["README.md"]
        assert "files up to" in reasons["dump.json"]
        assert "another name" in reasons["copy.yml"]

    def test_excluded_file_that_another_one_loads_has_both_facts(self, tree: Tree) -> None:
        tree({"compose.yml": "include: [kafka.yml]\n", "kafka.yml": COMPOSE})

        log = verbose_log("check", "--exclude", "kafka.yml")

        assert re.search(r"read kafka.yml: .* of another file; not discovered: .*--exclude", log)

    def test_syntax_error_is_logged(self, tree: Tree) -> None:
        tree({"compose.yml": COMPOSE + "    ports: [9092\n"})

        assert "notice for compose.yml (unreadable): " in verbose_log("check")

    def test_hostile_names_are_escaped(self, tree: Tree) -> None:
        names = ["a\n::error::b.txt", "##[error]c.txt", "\x1b[2J.txt", "\u202eexe.txt", "%s.txt"]
        tree({"server.properties": BROKER, **dict.fromkeys(names, "")})

        log = verbose_log("check")

        assert log.count("kafkalint: skipped ") == len(names)
        assert workflow_commands(log) == []
        for line in log.splitlines():
            assert line.startswith("kafkalint: ")
            assert line.isprintable()


class TestAudit:
    def test_configuration_units_environments_and_stages_are_logged(self, tree: Tree) -> None:
        tree(
            {
                ".kafkalint.yaml": "ignore: [tls]\n"
                "clusters:\n  shop: {path: vm, environment: test}",
                "vm/server.properties": BROKER,
                "demo/compose.yml": COMPOSE,
            }
        )

        log = verbose_log("check")

        assert "configuration: .kafkalint.yaml\n" in log
        assert "option ignore: tls\n" in log
        assert "input shop: vm\n" in log
        assert re.search(r"cluster shop: environment test \(.*\.kafkalint\.yaml", log)
        assert re.search(r"environment development \(.*demo", log)
        stages = re.findall(r"stage (\w+).*: \d+\.\d+ s", log)
        assert stages == ["discover", "read", "read", "link", "evaluate", "write"]

    def test_audit_of_the_base_is_announced(self, tree: Tree) -> None:
        tree({"server.properties": BROKER})
        commit()
        tree({"server.properties": BROKER + "num.partitions=3\n"})

        head, _, base = verbose_log("check", "--since", "HEAD").partition("auditing its files")

        assert "read server.properties" in head
        assert "read server.properties" in base

    @pytest.mark.slow
    @pytest.mark.parametrize("command", ["fix", "fix --new", "init", "check --full"])
    def test_verification_does_not_repeat_the_log(self, tree: Tree, command: str) -> None:
        tree({"server.properties": BROKER})

        assert verbose_log(*command.split()).count("read server.properties") == 1

    @pytest.mark.parametrize("form", ["text", "json", "sarif"])
    def test_output_and_status_are_unchanged(self, tree: Tree, cli: Cli, form: str) -> None:
        tree({"server.properties": BROKER})

        verbose = cli("check", "--format", form, "--verbose")
        plain = cli("check", "--format", form)

        assert plain.status == verbose.status
        assert (plain.stdout, plain.stderr) == (verbose.stdout, "")

    def test_log_ends_after_a_usage_error(self) -> None:
        verbose_log("check", "--fail-on", "sometimes")

        assert logging.getLogger("kafkalint").handlers == []

    def test_every_command_that_audits_has_the_option(self) -> None:
        context = kafkalint.make_context("kafkalint", ["check"])
        for name in set(kafkalint.list_commands(context)) - {"rules"}:
            command = kafkalint.get_command(context, name)
            assert command is not None
            assert "verbose" in [parameter.name for parameter in command.params], name


class TestSecrets:
    def test_supplied_values_are_not_logged(
        self, tree: Tree, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setenv("TF_VAR_name", f"{SECRET}-tf")
        listeners = "KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://${HOST}:9092"
        tree(
            {
                ".kafkalint.yaml": f"clusters: {{a: {{path: vm, variables: {{token: {SECRET}}}}}}}",
                "vm/server.properties": f"{BROKER}ssl.key.password={SECRET}-key\n",
                "compose.yml": f"{COMPOSE}    environment:\n      {listeners}\n",
                "eu/compose.yml": COMPOSE + "    env_file: /${HOST}\n",
                "job.env": f"HOST={SECRET}.shop.com\n",
                "msk/main.tf": 'variable "name" {}\n'
                'resource "aws_msk_cluster" "a" { cluster_name = var.name }\n',
            }
        )

        log = verbose_log("check", "--var-file", "job.env", "--tf-var-env")

        assert "variable files: job.env" in log
        assert SECRET.lower() not in log.lower()

    def test_credentials_in_urls_are_hidden(self, tree: Tree) -> None:
        url = f"https://deploy:{SECRET}@git.shop.com/kafka.git"
        tree({"main.tf": f'module "kafka" {{ source = "git::{url}" }}\n'})

        assert SECRET not in verbose_log("check")
        assert SECRET not in verbose_log("check", url)

    def test_password_is_hidden_even_if_a_broker_advertises_it(self, tree: Tree) -> None:
        client = "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.username=audit\n"
        tree({"client.properties": f"{client}sasl.password={SECRET}\n"})
        metadata = response_class("Metadata")
        broker = metadata.MetadataResponseBroker(node_id=1, host=SECRET, port=9092, rack=None)
        handlers = {
            "Metadata": lambda _: metadata(brokers=[broker], cluster_id=CLUSTER_ID, topics=[]),
            "SaslHandshake": lambda _: response_class("SaslHandshake")(mechanisms=["PLAIN"]),
            "SaslAuthenticate": lambda _: response_class("SaslAuthenticate")(auth_bytes=b""),
        }
        versions = {"SaslHandshake": (0, 1), "SaslAuthenticate": (0, 2)}

        with cluster_factory() as make:
            (address,) = make(handlers=handlers, versions=versions).bootstrap
            log = verbose_log(
                "live",
                f"--bootstrap={address}",
                f"--connect-to={SECRET}:9092=127.0.0.1:1",
                "--command-config=client.properties",
            )

        assert f"request SaslAuthenticate v2 to {address}: " in log
        assert "connection to ‹hidden›:9092 through 127.0.0.1:1" in log
        assert SECRET.lower() not in log.lower()

    @pytest.mark.parametrize("option", [f"sasl.password={SECRET}", f"ssl.key.password {SECRET}"])
    def test_passwords_in_options_are_not_logged(self, option: str) -> None:
        assert SECRET not in verbose_log("live", "--bootstrap=127.0.0.1:1", "-X", *option.split())

    def test_libraries_do_not_log(self) -> None:
        with check.command.make_context("check", ["--verbose"]):
            assert logging.getLogger("kafkalint.audit").isEnabledFor(logging.DEBUG)
            for library in ("kafka", "botocore", "urllib3", "pygls"):
                assert not logging.getLogger(library).isEnabledFor(logging.INFO)
