"""Suppressions that a pull request adds, including the entries that its comment suggests."""

import json
from collections.abc import Mapping
from pathlib import Path

import pytest
from directories import Tree, commit, git, write
from invocation import run_cli
from suggested_entries import REASON, apply_suggestions, suggested_suppressions

CONFIGURATION = ".kafkalint.yaml"
KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: shop, namespace: REGION}
spec:
  kafka:
    replicas: 3
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    storage: {type: persistent-claim, size: 9Gi}
    config: {default.replication.factor: 3, min.insync.replicas: 2}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 9Gi}}
  entityOperator: {topicOperator: {}}
"""
BROKER = "broker.id=1\nzookeeper.connect=zk:2181\nlog.dirs=/tmp/kafka\n"
UNREPLICATED = "replicas: 1, config: {min.insync.replicas: 1}"
TOPIC_SET = """\
provider "kafka" {
  bootstrap_servers = ["kafka:9092"]
}
resource "kafka_topic" "all" {
  for_each           = toset(["clicks", "views"])
  name               = each.key
  partitions         = 3
  replication_factor = 1
}
"""
ENTRY = "suppress:\n  - {rule: replication-factor-below-two, reason: they are sent again}\n"


def topic(region: str, name: str, settings: str = "replicas: 3", file: str = "") -> dict[str, str]:
    metadata = f"name: {name}, namespace: {region}, labels: {{strimzi.io/cluster: shop}}"
    return {
        f"{region}/{file or name}.yaml": "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\n"
        f"metadata: {{{metadata}}}\nspec: {{partitions: 6, {settings}}}\n"
    }


class Repository:
    """A Git repository whose branch `base` has two Strimzi clusters with findings."""

    def __init__(self) -> None:
        files = topic("east", "orders")
        for region in ("east", "west"):
            files[f"{region}/kafka.yaml"] = KAFKA.replace("REGION", region)
        self.add_to_main(files)

    def add_to_main(self, files: Mapping[str, str]) -> None:
        self.add(files)
        git("branch", "-f", "base")

    def add(self, files: Mapping[str, str]) -> None:
        write(Path(), files)
        commit()

    def run_check(self, *arguments: str) -> tuple[int, str]:
        result = run_cli("check", "--env=production", *arguments)
        return result.status, result.stdout + result.stderr

    def pull_request(self, *arguments: str) -> tuple[int, str]:
        return self.run_check(
            "--since=base", "--suppressions-from=base", "--format=markdown", *arguments
        )

    def failures(self) -> set[str]:
        """Return the fingerprints of the unsuppressed high and critical findings."""
        findings = json.loads(self.run_check("--format=json")[1])["findings"]
        serious = [finding for finding in findings if finding["severity"] in ("high", "critical")]
        return {finding["fingerprint"] for finding in serious if not finding["suppressed"]}


@pytest.fixture
def repository(tree: Tree) -> Repository:
    return Repository()


NEW_FINDINGS = {
    "topic": topic("east", "clicks", UNREPLICATED),
    "several subjects": {"topics/main.tf": TOPIC_SET},
    "new cluster": {"server.properties": BROKER},
    "pattern syntax in the path": topic("east", "clicks", UNREPLICATED, file="[new] *#1"),
}


@pytest.mark.slow
@pytest.mark.parametrize("change", NEW_FINDINGS)
def test_pasted_entries_pass_the_pull_request_and_the_check_after_its_merge(
    repository: Repository, change: str
) -> None:
    old_failures = repository.failures()
    repository.add(NEW_FINDINGS[change])
    status, comment = repository.pull_request()
    assert status == 1
    assert "Kafkalint-Accept" not in comment

    apply_suggestions(comment)
    commit()
    status, comment = repository.pull_request()

    assert status == 0
    assert "passed, with an accepted finding" in comment
    assert f"accepted: {REASON}" in comment
    assert "ignored" not in comment
    assert repository.failures() == old_failures


@pytest.mark.slow
def test_entry_joins_existing_ones_and_accepts_nothing_in_another_cluster(
    repository: Repository,
) -> None:
    repository.add_to_main({CONFIGURATION: ENTRY.replace("replication-factor-below-two", "tls")})
    repository.add(topic("east", "clicks", UNREPLICATED))
    apply_suggestions(repository.pull_request()[1])
    repository.add(topic("west", "clicks", UNREPLICATED))

    status, comment = repository.pull_request()

    assert status == 1
    assert suggested_suppressions(comment) == [
        '- {rule: replication-factor-below-two, subject: "topic clicks", '
        'files: ["west/clicks.yaml"], reason: REASON}'
    ]


MODULE = """\
variable "replicas" { default = 1 }
provider "kafka" {
  bootstrap_servers = ["kafka:9092"]
}
resource "kafka_topic" "clicks" {
  name               = "clicks"
  partitions         = 3
  replication_factor = var.replicas
}
"""
CALL = 'module "topics" {\n  source = "../topics"\n}\n'


@pytest.mark.slow
def test_entry_for_the_default_of_a_shared_module_names_its_caller(repository: Repository) -> None:
    replicated = CALL.replace("}", "  replicas = 3\n}")
    repository.add_to_main({"topics/main.tf": MODULE, "eu/main.tf": replicated})
    repository.add({"us/main.tf": CALL})
    comment = repository.pull_request()[1]
    assert all('files: ["us/main.tf"]' in entry for entry in suggested_suppressions(comment))

    apply_suggestions(comment)
    commit()
    assert repository.pull_request()[0] == 0


@pytest.mark.slow
def test_new_cluster_with_many_findings_gets_one_entry(repository: Repository) -> None:
    repository.add({"server.properties": BROKER})
    (entry,) = suggested_suppressions(repository.pull_request()[1])
    assert entry.endswith('], files: ["/server.properties"], reason: REASON}')


@pytest.mark.slow
def test_entry_with_the_placeholder_accepts_nothing(repository: Repository) -> None:
    repository.add(topic("east", "clicks", UNREPLICATED))
    (entry,) = suggested_suppressions(repository.pull_request()[1])
    repository.add({CONFIGURATION: f"suppress:\n  {entry}\n"})
    status, comment = repository.pull_request()
    assert status == 1
    assert "it has no reason" in comment


def test_trailer_accepts_no_finding(repository: Repository) -> None:
    write(Path(), topic("east", "clicks", UNREPLICATED))
    git("add", "-A")
    git("commit", "-m", "Kafkalint-Accept: replication-factor-below-two topic clicks: as planned")
    status, comment = repository.pull_request()
    assert status == 1
    assert "findings are accepted in files" in comment


@pytest.mark.slow
@pytest.mark.parametrize("trusted", ["--suppressions-from=base", "--suppressions-from="])
def test_only_an_entry_of_the_base_accepts_an_effect(repository: Repository, trusted: str) -> None:
    entry = {CONFIGURATION: "suppress:\n  - {rule: changes, reason: the topic is unused}\n"}
    git("rm", "east/orders.yaml")
    repository.add(entry | topic("east", "carts"))
    assert repository.pull_request(trusted)[0] == 1

    repository.add_to_main(topic("east", "orders"))
    git("rm", "east/orders.yaml")
    commit()
    assert repository.pull_request(trusted)[0] == 0


def test_suppressed_finding_hides_no_mandatory_one(repository: Repository) -> None:
    policy = "mandatory: [min-isr-too-low]\n"
    repository.add_to_main({CONFIGURATION: policy})
    repository.add({CONFIGURATION: policy + ENTRY, **topic("east", "clicks", UNREPLICATED)})
    status, comment = repository.pull_request()
    assert status == 1
    assert "`min-isr-too-low" in comment
    assert suggested_suppressions(comment) == []


def test_rule_that_the_pull_request_makes_mandatory_cannot_be_suppressed(
    repository: Repository,
) -> None:
    text = f"mandatory: [replication]\n{ENTRY}"
    repository.add({CONFIGURATION: text, **topic("east", "clicks", UNREPLICATED)})
    assert repository.pull_request()[0] == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    "files",
    [
        {CONFIGURATION: ENTRY.replace("two", "too")},
        {CONFIGURATION: "ignore: [log-dirs-in-temp]\n"},
        {f"east/{CONFIGURATION}": ENTRY.replace("two", "too")},
    ],
    ids=["entry", "policy", "nearer file"],
)
def test_invalid_configuration_fails_the_pull_request_that_adds_it(
    repository: Repository, files: dict[str, str]
) -> None:
    repository.add_to_main({CONFIGURATION: "fail-on: high\n"})
    repository.add(files)
    status, output = repository.pull_request("east")
    assert status == 2
    assert "did you mean" in output.lower()


def test_entry_may_name_a_custom_rule_that_the_pull_request_adds(repository: Repository) -> None:
    rule = "id: few-partitions\nfor: topic\nrequire: topic.partitions < 9\nmessage: Too many.\n"
    entry = ENTRY.replace("replication-factor-below-two", "few-partitions")
    repository.add({CONFIGURATION: f"rules: [policy]\n{entry}", "policy/few-partitions.yaml": rule})
    assert repository.pull_request()[0] == 0


def test_pull_request_can_repair_an_invalid_entry(repository: Repository) -> None:
    repository.add_to_main({CONFIGURATION: ENTRY.replace("two", "too")})
    repository.add({CONFIGURATION: ENTRY})
    assert repository.pull_request()[0] == 0


def test_deleting_a_suppression_makes_its_finding_new(repository: Repository) -> None:
    repository.add_to_main({CONFIGURATION: ENTRY, **topic("east", "clicks", UNREPLICATED)})
    git("rm", CONFIGURATION)
    commit()
    assert repository.pull_request()[0] == 1


NARROW = (
    "suppress:\n  - {rule: tls, files: [east/*, '!east/a*'], reason: internal, until: 2999-01-31}\n"
)
COMMENT = "# kafkalint: ignore[tls] it is internal\n"
WEST = KAFKA.replace("REGION", "west")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "is_wider"),
    [
        ({CONFIGURATION: NARROW.replace("2999", "3000")}, True),
        ({CONFIGURATION: NARROW.replace("[east/*", "[east/*, west/")}, True),
        ({CONFIGURATION: NARROW.replace(", '!east/a*'", "")}, True),
        ({CONFIGURATION: NARROW.replace("tls", "[tls, zones]")}, True),
        ({"west/kafka.yaml": COMMENT.replace("ignore", "ignore-file") + WEST}, True),
        ({"west/kafka.yaml": COMMENT + WEST + COMMENT + "\nstatus: {}\n"}, True),
        ({CONFIGURATION: NARROW.replace("2999", "2998").replace("internal", "private")}, False),
        ({"west/kafka.yaml": COMMENT.replace("internal", "private") + WEST}, False),
    ],
)
def test_wider_suppression_gets_no_tick_even_if_it_matches_nothing_yet(
    repository: Repository, files: dict[str, str], is_wider: bool
) -> None:
    repository.add_to_main({CONFIGURATION: NARROW, "west/kafka.yaml": COMMENT + WEST})
    repository.add(files)
    status, comment = repository.pull_request()
    assert status == 0
    assert ("✅" not in comment) is is_wider
    assert ("this change suppresses tls" in comment) is is_wider


@pytest.mark.slow
def test_exclusion_keeps_the_base_branch_complete(repository: Repository) -> None:
    repository.add({"audit/compose.yml": "services:\n  kafka:\n    image: apache/kafka\n}{"})
    status, comment = repository.pull_request()
    assert status == 3

    apply_suggestions(comment)
    git("add", "-A")
    git("commit", "-m", "Kafkalint-Accept: incomplete audit/compose.yml: it is a template")

    assert repository.pull_request()[0] == 0
    assert repository.run_check("--fail-on=never")[0] == 0
