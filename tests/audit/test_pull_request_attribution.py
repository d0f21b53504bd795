"""A pull request fails its check only for problems that it introduces."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest
from directories import commit, git, write
from invocation import Cli, run_cli

pytestmark = pytest.mark.usefixtures("tree")


CONFIG = ".kafkalint.yaml"
KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus}
spec:
  kafka:
    version: 3.7.0
    replicas: 3
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    storage: {type: persistent-claim, size: 10Gi}
    config:
      min.insync.replicas: 1
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 1Gi}}
"""
TOPIC = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: orders, labels: {strimzi.io/cluster: bus}}
spec:
  partitions: 3
  replicas: 3
"""
COMPOSE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    volumes: [/srv/kafka:/tmp/kraft-combined-logs]
  database:
    image: postgres:17.4
"""
MSK = """\
variable "brokers" {}
resource "aws_msk_cluster" "bus" {
  cluster_name           = "bus"
  kafka_version          = "3.8.x"
  number_of_broker_nodes = var.brokers
}
"""
CHART = """\
name: shop
dependencies:
  - {name: kafka, version: 12.x, repository: "https://charts.bitnami.com/bitnami"}
"""
VALUES = "kafka: {replicaCount: 3}\n"
DURABLE = KAFKA.replace("replicas: 1", "replicas: 2")
OVERLAYS = {
    "base/kafka.yaml": KAFKA,
    "base/kustomization.yaml": "resources: [kafka.yaml]",
    "eu/kustomization.yaml": "namespace: eu\nresources: [../base]",
    "us/kustomization.yaml": "namespace: us\nresources: [../base]",
}


def check_change(base: Mapping[str, str], head: Mapping[str, str]) -> dict[str, Any]:
    """Commit the files `base`, then the edits `head`, and check them as the GitHub Action does.

    An empty text in `head` deletes the file. Return the JSON report with two added keys: "status"
    is the exit status, and "new" has the rule ids of the new findings.
    """
    write(Path(), base)
    revision = commit()
    write(Path(), head)
    for path in (path for path, text in head.items() if not text):
        git("rm", "-f", path)
    commit()
    result = run_cli("check", "--since", revision, "--suppressions-from", revision, "--format=json")
    report = result.json if result.stdout else {}
    new = {finding["rule"] for finding in report.get("findings", ()) if finding["new"]}
    return {**report, "status": result.status, "new": new}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "before", "after"),
    [
        ("prod/compose.yml", COMPOSE, COMPOSE.replace("17.4", "17.5")),
        ("prod/compose.yml", COMPOSE, f"{COMPOSE}  cache:\n    image: redis:8\n"),
        ("kafka.yaml", KAFKA, f"# The bus\n{KAFKA}".replace("\n", "\r\n")),
        ("main.tf", MSK, f'resource "aws_s3_bucket" "logs" {{}}\n{MSK}'),
        ("shop/values.yaml", VALUES, f"web: {{replicas: 2}}\n{VALUES}"),
    ],
    ids=["database", "added service", "line endings", "other resource", "other values"],
)
def test_cluster_with_the_same_model_is_not_affected(path: str, before: str, after: str) -> None:
    report = check_change({path: before, "shop/Chart.yaml": CHART}, {path: after})
    assert (report["status"], {x["affected"] for x in report["clusters"]}) == (0, {False})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("base", "head", "is_new"),
    [
        (KAFKA, {"topic.yaml": TOPIC}, False),
        (KAFKA.replace("min.insync.replicas", "num.partitions"), {"topic.yaml": TOPIC}, False),
        (KAFKA, {"topic.yaml": f"{TOPIC}  config: {{min.insync.replicas: 1}}\n"}, True),
        (DURABLE, {"topic.yaml": TOPIC, "kafka.yaml": KAFKA}, True),
    ],
    ids=["broker setting", "Kafka default", "own setting", "lowered broker setting"],
)
def test_added_topic_is_only_reported_for_changed_settings(
    base: str, head: Mapping[str, str], is_new: bool
) -> None:
    findings = check_change({"kafka.yaml": base}, head)["findings"]
    assert max(x["new"] for x in findings if x["rule"] == "min-isr-too-low") is is_new


def test_topic_with_too_few_replicas_for_the_brokers_is_reported() -> None:
    topic = TOPIC.replace("replicas: 3", "replicas: 2")
    assert check_change({"kafka.yaml": DURABLE}, {"topic.yaml": topic})["status"] == 1


def test_topic_of_one_overlay_does_not_affect_the_other() -> None:
    overlay = "namespace: eu\nresources: [../base, topic.yaml]"
    report = check_change(OVERLAYS, {"eu/kustomization.yaml": overlay, "eu/topic.yaml": TOPIC})
    assert (report["status"], [name[:3] for name in report["affected"]]) == (0, ["eu#"])


@pytest.mark.slow
@pytest.mark.parametrize(("name", "status"), [("dev", 0), ("asia", 1)])
def test_added_overlay_fails_only_in_production(name: str, status: int) -> None:
    report = check_change(OVERLAYS, {f"{name}/kustomization.yaml": "resources: [../base]"})
    assert (report["status"], len(report["affected"])) == (status, 1)


@pytest.mark.slow
@pytest.mark.parametrize(("version", "is_new"), [("12.x", False), ("19.0.0", True)])
def test_defects_of_an_old_release_are_only_new_after_a_downgrade(
    version: str, is_new: bool
) -> None:
    base = {"shop/Chart.yaml": CHART.replace("12.x", version), "shop/values.yaml": VALUES}
    report = check_change(base, {"shop/Chart.yaml": CHART.replace("12.x", "14.x")})
    assert ("kafka-version-unsupported" in report["new"]) is is_new


def test_repository_without_a_cluster_in_either_revision_passes() -> None:
    assert check_change({"README.md": "Shop"}, {"README.md": "Shops"})["status"] == 0


def test_repository_without_a_cluster_gets_no_hints() -> None:
    assert check_change({"cdk.json": "{}"}, {"main.tf": 'variable "region" {}'})["notices"] == []


def test_paths_without_a_cluster_are_not_called_unaffected(cli: Cli) -> None:
    check_change({"docs/index.md": "Shop", "kafka.yaml": DURABLE}, {"kafka.yaml": KAFKA})
    result = cli("check", "docs", "--since", "HEAD~", "--format=markdown")
    assert result.status == 0
    assert "No Kafka cluster was found in the checked paths" in result.stdout


class TestDeclarations:
    BASE: Mapping[str, str] = {
        "a/kafka.yaml": KAFKA,
        CONFIG: "discover: false\nclusters:\n  orders: {path: a}\n",
    }

    def edited(self, old: str, new: str) -> dict[str, str]:
        return {CONFIG: self.BASE[CONFIG].replace(old, new)}

    def test_moved_cluster_is_read_at_the_path_of_each_revision(self) -> None:
        head = {"a/kafka.yaml": "", "b/kafka.yaml": KAFKA, **self.edited("a}", "b}")}
        report = check_change(self.BASE, head)
        assert (report["status"], report["new"]) == (0, set())

    @pytest.mark.slow
    @pytest.mark.parametrize("entry", ["typo}", "a, var-files: [typo.env]}"])
    def test_mistyped_entry_is_no_deletion(self, entry: str) -> None:
        report = check_change(self.BASE, self.edited("a}", entry))
        assert (report["status"], report["new"]) == (3, set())

    @pytest.mark.slow
    @pytest.mark.parametrize(("added", "status"), [({"b/kafka.yaml": KAFKA}, 3), ({}, 1)])
    def test_outdated_entry_is_a_deletion_unless_the_files_moved(
        self, added: Mapping[str, str], status: int
    ) -> None:
        assert check_change(self.BASE, {"a/kafka.yaml": "", **added})["status"] == status

    def test_renamed_entry_keeps_its_findings(self) -> None:
        report = check_change(self.BASE, self.edited("orders", "sales"))
        assert (report["status"], [x["id"] for x in report["clusters"]]) == (0, ["sales"])

    def test_first_configuration_adds_no_finding(self) -> None:
        report = check_change({"a/kafka.yaml": KAFKA}, self.BASE)
        assert (report["status"], [x["id"] for x in report["clusters"]]) == (0, ["orders"])

    @pytest.mark.slow
    @pytest.mark.parametrize("discover", ["true", "false"])
    def test_entry_that_points_to_a_copy_is_incomplete(self, discover: str) -> None:
        base = {**self.BASE, **self.edited("false", discover)}
        head = {"a/kafka.yaml": KAFKA.replace("10Gi", "5Gi"), "b/kafka.yaml": KAFKA}
        report = check_change(base, {**head, CONFIG: base[CONFIG].replace("a}", "b}")})
        assert report["status"]
        assert any("no longer includes a/kafka.yaml" in x["message"] for x in report["notices"])

    @pytest.mark.slow
    @pytest.mark.parametrize(("brokers", "status"), [(3, 0), (2, 3)])
    def test_entry_cannot_drop_an_edited_input(self, brokers: int, status: int) -> None:
        entry = "clusters: {orders: {path: msk, var-files: [eu.vars]}}"
        base = {"msk/main.tf": MSK, "eu.vars": "brokers = 3", CONFIG: entry}
        head = {"eu.vars": f"brokers = {brokers}", "us.vars": "brokers = 3"}
        assert check_change(base, {**head, CONFIG: entry.replace("eu.", "us.")})["status"] == status

    def test_entry_may_point_to_an_overlay_of_its_files(self) -> None:
        base = {**self.BASE, "a/kustomization.yaml": "resources: [kafka.yaml]"}
        head = {"b/kustomization.yaml": "resources: [../a]", **self.edited("a}", "b}")}
        assert check_change(base, head)["status"] == 0

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("path", "rest", "version", "status"),
        [
            ("prod", "}", "3.8.x", 0),
            ("prod", "}", "3.7.x", 1),
            ("prod", "}, environment: development", "3.8.x", 3),
            ("dev", "}, environment: development", "3.8.x", 0),
            ("prod", ", copies: 0}", "3.8.x", 3),
        ],
    )
    def test_inputs_of_a_first_entry_also_describe_the_base(
        self, path: str, rest: str, version: str, status: int
    ) -> None:
        module = MSK.replace('= "bus"', "= var.name\n  count = var.copies")
        module += 'variable "name" { default = "bus" }\nvariable "copies" { default = 1 }\n'
        entry = f"clusters: {{orders: {{path: {path}, variables: {{name: sales{rest}}}}}"
        head = {CONFIG: entry, f"{path}/main.tf": module.replace("3.8.x", version)}
        assert check_change({f"{path}/main.tf": module}, head)["status"] == status

    @pytest.mark.slow
    def test_second_entry_for_a_module_is_a_new_cluster(self) -> None:
        first = "clusters:\n  orders: {path: msk, variables: {brokers: 3}}\n"
        both = first + "  sales: {path: msk, variables: {brokers: 2}}\n"
        report = check_change({"msk/main.tf": MSK, CONFIG: first}, {CONFIG: both})
        assert (report["status"], report["affected"]) == (1, ["sales"])

    @pytest.mark.slow
    def test_added_entry_is_checked(self) -> None:
        head = {"b/kafka.yaml": KAFKA, **self.edited("a}", "a}\n  sales: {path: b}")}
        report = check_change(self.BASE, head)
        assert (report["status"], report["affected"]) == (1, ["sales"])

    @pytest.mark.slow
    @pytest.mark.parametrize("entry", ["{orders: {path: a, environment: development}}", "{}"])
    def test_entry_cannot_exempt_its_own_change(self, entry: str) -> None:
        plaintext = KAFKA.replace("tls: true", "tls: false")
        report = check_change(self.BASE, {CONFIG: f"clusters: {entry}", "a/kafka.yaml": plaintext})
        assert (report["status"], "client-listener-plaintext" in report["new"]) == (1, True)

    def test_changed_variable_has_effects(self) -> None:
        entry = "clusters: {orders: {path: msk, variables: {brokers: 3}}}"
        report = check_change(
            {"msk/main.tf": MSK, CONFIG: entry}, {CONFIG: entry.replace("3", "2")}
        )
        assert report["changes"]

    def test_entry_cannot_read_a_file_of_the_ci_job(self) -> None:
        base = {**self.BASE, ".gitignore": "job.env", "job.env": "TOKEN=secret"}
        assert check_change(base, self.edited("a}", "a, var-files: [job.env]}"))["status"] == 2


@pytest.mark.slow
@pytest.mark.parametrize(("key", "effects"), [("volumes", ["deletes-data"]), ("x-unused", [])])
def test_removed_development_broker_is_listed_only_if_it_has_a_volume(
    key: str, effects: list[str]
) -> None:
    report = check_change(
        {"dev/compose.yml": COMPOSE.replace("volumes", key), "kafka.yaml": KAFKA},
        {"dev/compose.yml": ""},
    )
    assert (report["status"], [change["effect"] for change in report["changes"]]) == (0, effects)


@pytest.mark.slow
def test_topic_for_another_cluster_than_that_of_its_overlay_fails() -> None:
    head = {
        "base/topic.yaml": TOPIC.replace("cluster: bus", "cluster: tram"),
        "base/kustomization.yaml": "resources: [kafka.yaml, topic.yaml]",
    }
    report = check_change(OVERLAYS, head)
    assert (report["status"], report["new"]) == (1, {"strimzi-resource-without-effect"})


@pytest.mark.slow
@pytest.mark.parametrize(("old", "new", "is_new"), [("1", "0", True), ("0", "1", False)])
def test_only_a_worse_problem_of_a_release_is_new(old: str, new: str, is_new: bool) -> None:
    compose = """\
services:
  kafka:
    image: bitnamilegacy/kafka:3.6.{}
    ports: ["9092:9092"]
    environment: [KAFKA_CFG_ZOOKEEPER_CONNECT=zk.example.com:2181]
"""
    report = check_change(
        {"compose.yml": compose.format(old)}, {"compose.yml": compose.format(new)}
    )
    assert any(rule.startswith("kafka-version-") for rule in report["new"]) is is_new
