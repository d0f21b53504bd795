"""A repository cannot relax a policy."""

from pathlib import Path

import pytest
from directories import CHECKOUT, commit, git, write
from invocation import Cli
from policies import (
    CONFIGURATION,
    ENCRYPTED,
    PLAINTEXT,
    POLICY,
    RULE,
    active_rules,
    check,
    check_change,
    commit_base,
    notices,
)

from kafkalint.cli import lsp

pytestmark = pytest.mark.usefixtures("subdirectory")

TLS = "select: [tls]\nmandatory: [tls]\n"
COMMENT = "# kafkalint: ignore-file[*] it is internal\n"
SNAPSHOT = str(CHECKOUT / "tests" / "stored" / "0.1.0" / "snapshot.json")
HOUSE_RULE = """\
id: too-few-brokers
for: cluster
severity: high
require: size(cluster.brokers) >= 5
message: Too few.
"""
HOUSE_POLICY = "rules: [house]\nselect: [house]\nmandatory: [house]\n"
HOUSE_PATH = "house/too-few-brokers.yaml"


@pytest.mark.parametrize(
    ("configuration", "key"),
    [
        ("ignore: [tls]", "ignore"),
        (f"ignore: [{RULE}]", "ignore"),
        ("select: [storage]", "select"),
        ("severity: {tls: 'off'}", "severity"),
        (f"severity: {{{RULE}: low}}", ""),
        ("fail-on: never", "fail-on"),
        ("fail-on: critical", "fail-on"),
        ("suppress: [{rule: tls, reason: it is internal}]", ""),
        ("declared: {tls: a service mesh}", ""),
        ("policy: lax.yaml", ""),
    ],
)
def test_own_settings_do_not_pass_a_violation(configuration: str, key: str) -> None:
    files = {"kafka.yaml": PLAINTEXT, CONFIGURATION: configuration, "lax.yaml": "fail-on: never"}
    write(Path(), {POLICY: TLS, **files})

    result = check()

    assert (result.status, active_rules(result)) == (1, {RULE})
    assert (f"`{key}` cannot relax" in notices(result)) == bool(key)


def test_comment_and_baseline_accept_only_what_is_not_mandatory(cli: Cli) -> None:
    cli("check", "--write-baseline=known.json", files={"kafka.yaml": PLAINTEXT})
    write(Path(), {POLICY: "mandatory: [tls]"})
    assert active_rules(check("--baseline=known.json")) == {RULE}

    write(Path(), {"kafka.yaml": COMMENT + PLAINTEXT})
    assert active_rules(check()) == {RULE}


@pytest.mark.parametrize(
    ("policy", "own", "severity"),
    [
        ("", "critical", "critical"),
        (f"severity: {{{RULE}: low}}", "medium", "medium"),
        (f"severity: {{{RULE}: critical}}", "medium", "critical"),
    ],
)
def test_own_severity_only_raises(policy: str, own: str, severity: str) -> None:
    files = {"kafka.yaml": PLAINTEXT, CONFIGURATION: f"severity: {{{RULE}: {own}}}"}
    write(Path(), {POLICY: TLS + policy, **files})

    assert [finding["severity"] for finding in check().json["findings"]] == [severity]


def test_stricter_threshold_counts() -> None:
    write(Path(), {POLICY: TLS + "fail-on: critical", "kafka.yaml": PLAINTEXT})
    assert check().status == 0

    write(Path(), {CONFIGURATION: "fail-on: high"})
    assert check().status == 1


def test_option_overrides_the_policy() -> None:
    write(Path(), {POLICY: TLS, "kafka.yaml": PLAINTEXT})

    assert check("--fail-on=never").status == 0


@pytest.mark.parametrize("arguments", [(), ("--no-config",), ("--rules=own",)])
def test_its_rules_cannot_be_removed(arguments: tuple[str, ...]) -> None:
    own_rule = HOUSE_RULE.replace("too-few-brokers", "own").replace("5", "1")
    files = {"kafka.yaml": COMMENT + ENCRYPTED, CONFIGURATION: "rules: [own]"}
    write(Path(), {POLICY: HOUSE_POLICY, f"../{HOUSE_PATH}": HOUSE_RULE, **files})
    write(Path(), {"own/own.yaml": own_rule})

    assert active_rules(check(*arguments)) == {"too-few-brokers"}


def test_own_rule_cannot_take_the_id_of_a_required_one() -> None:
    files = {"kafka.yaml": ENCRYPTED, CONFIGURATION: "rules: [house]"}
    write(Path(), {POLICY: HOUSE_POLICY, f"../{HOUSE_PATH}": HOUSE_RULE, **files})
    write(Path(), {HOUSE_PATH: HOUSE_RULE.replace("5", "1")})

    result = check()

    assert result.status == 2
    assert "already used" in result.stderr


@pytest.mark.parametrize(
    ("policy", "message"),
    [
        ("exclude: [prod/]", "policy.yaml:1:1: a policy cannot set 'exclude'"),
        ("mandatory: [tsl]", "tsl"),
        ("suppress: [{rule: tls, reason: why not, files: [a]}]", "cannot name files"),
        ("mandatory: [", "not valid YAML"),
    ],
)
def test_invalid_policy_is_a_usage_error(policy: str, message: str) -> None:
    write(Path(), {POLICY: policy, "kafka.yaml": ENCRYPTED})

    result = check()

    assert result.status == 2
    assert message in result.stderr


def test_missing_policy_is_a_usage_error(cli: Cli) -> None:
    result = cli("check", files={"kafka.yaml": ENCRYPTED, CONFIGURATION: "policy: gone.yaml"})

    assert result.status == 2
    assert "gone.yaml: policy does not exist" in result.stderr


def test_own_kafka_version_does_not_replace_that_of_the_files() -> None:
    versioned = ENCRYPTED.replace("  kafka:\n", "  kafka:\n    version: 3.6.1\n")
    write(Path(), {POLICY: TLS, "kafka.yaml": versioned, CONFIGURATION: "kafka-version: '3.9.1'"})
    assert check().json["clusters"][0]["kafka_version"] == "3.6"

    write(Path(), {"kafka.yaml": ENCRYPTED})
    assert check().json["clusters"][0]["kafka_version"] == "3.9"


class TestOtherCommands:
    @pytest.fixture(autouse=True)
    def from_environment(self, subdirectory: None, monkeypatch: pytest.MonkeyPatch) -> None:
        broker = "broker.id=1\nzookeeper.connect=zk:2181\nlog.dirs=/srv/kafka\n"
        files = {
            POLICY: "mandatory: [storage, unclean-leader-election-enabled]",
            CONFIGURATION: "ignore: [storage, unclean-leader-election-enabled]",
            "server.properties": COMMENT + broker + "unclean.leader.election.enable=true\n",
        }
        write(Path(), files)
        monkeypatch.setenv("KAFKALINT_POLICY", POLICY)

    def test_live(self, cli: Cli) -> None:
        result = cli("live", "--from-snapshot", SNAPSHOT, "--format=json")

        assert "log-dirs-in-tmp" in active_rules(result)

    def test_fix(self, cli: Cli) -> None:
        assert "+unclean.leader.election.enable=false" in cli("fix", "--new").stdout

    def test_editor(self) -> None:
        report = lsp.audit(".", {}).report

        assert "unclean-leader-election-enabled" in {finding.rule.id for finding in report.active}


class TestPullRequest:
    def test_policy_in_the_repository_comes_from_the_base(self) -> None:
        commit_base("", {"kafka.yaml": ENCRYPTED, "policy.yaml": TLS})
        change = {"kafka.yaml": PLAINTEXT, "policy.yaml": "ignore: [tls]"}

        assert check_change(change, "--policy=policy.yaml").status == 1

    def test_invalid_policy_fails_the_change_that_adds_it(self) -> None:
        commit_base("", {"kafka.yaml": ENCRYPTED, "policy.yaml": TLS})

        assert check_change({"policy.yaml": "exclude: [a]"}, "--policy=policy.yaml").status == 2

    @pytest.mark.parametrize(("files", "status"), [({"own.yaml": "bogus: 1"}, 2), ({}, 0)])
    def test_own_policy_is_valid_or_missing(self, files: dict[str, str], status: int) -> None:
        commit_base(TLS, {"kafka.yaml": ENCRYPTED})

        assert check_change({CONFIGURATION: "policy: own.yaml", **files}).status == status

    def test_base_does_not_replace_another_checkout(self) -> None:
        lax = {"org/policy.yaml": "fail-on: never", f"org/{HOUSE_PATH}": "not a rule"}
        commit_base("", lax)
        write(Path(), {"kafka.yaml": ENCRYPTED})
        commit()
        write(Path("org"), {"policy.yaml": HOUSE_POLICY, HOUSE_PATH: HOUSE_RULE})
        commit("org")

        result = check("--policy=org/policy.yaml", "--since=base", "--suppressions-from=base")

        assert (result.status, active_rules(result)) == (1, {"too-few-brokers"})

    def test_link_to_another_checkout_does_not_replace_the_base(self) -> None:
        commit_base("", {"kafka.yaml": ENCRYPTED, "org/policy.yaml": TLS})
        write(Path("../other"), {"policy.yaml": "fail-on: never"})
        commit("../other")
        git("rm", "-qr", "org")
        Path("org").symlink_to("../other")

        assert check_change({"kafka.yaml": PLAINTEXT}, "--policy=org/policy.yaml").status in (1, 2)
