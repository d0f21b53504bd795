"""`fix --new` makes only the edits that readiness requires, and lists the remaining steps."""

import re
from collections.abc import Mapping
from pathlib import Path

import pytest
import yaml
from directories import Tree, commit
from invocation import Cli
from ready_clusters import example

COMPOSE = """\
services:
  ledger:
    image: apache/kafka:3.7.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@ledger:9093
      KAFKA_LISTENERS: PLAINTEXT://ledger:9092,CONTROLLER://ledger:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
"""
MSK = """\
resource "aws_msk_cluster" "ledger" {
  cluster_name           = "ledger"
  kafka_version          = "3.5.1"
  number_of_broker_nodes = 3
  broker_node_group_info {
    instance_type  = "kafka.t3.small"
    client_subnets = ["subnet-a", "subnet-b", "subnet-c"]
  }
}
"""
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: ledger
spec:
  kafka:
    version: 3.7.0
    replicas: 3
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    storage: {type: ephemeral}
  zookeeper: {replicas: 3, storage: {type: ephemeral}}
"""
STRIMZI_4 = """\
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: nodes, labels: {strimzi.io/cluster: ledger}}
spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 100Gi}}
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: ledger
spec:
  kafka:
    version: 4.2.0
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    config:
"""
VM_BROKER = """\
process.roles=broker,controller
controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
log.dirs=/var/lib/kafka
"""
CONSOLE = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: console}
spec:
  template:
    spec:
      containers:
        - name: console
          image: provectuslabs/kafka-ui:v0.7.2
          env:
            - {name: KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS, value: "ledger-kafka-bootstrap:9092"}
"""
CONFLUENT = """\
apiVersion: platform.confluent.io/v1beta1
kind: Kafka
metadata: {name: ledger}
spec:
  replicas: 3
  image: {application: "confluentinc/cp-server:7.9.0"}
  dataVolumeCapacity: 100Gi
"""
CHART = {
    "Chart.yaml": "apiVersion: v2\nname: ledger\nversion: 1.0.0\n",
    "values.yaml": "name: ledger\n",
    "templates/kafka.yaml": STRIMZI.replace("name: ledger", "name: {{ .Values.name }}"),
}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "text", "kept", "creation"),
    [
        ("compose.yml", COMPOSE, "apache/kafka:3.7.0", "kafka-topics.sh"),
        ("main.tf", MSK, "kafka.t3.small", "iam.properties --create"),
        ("kafka.yaml", STRIMZI, "version: 3.7.0", "kind: KafkaTopic"),
    ],
    ids=["compose", "msk", "strimzi"],
)
def test_version_and_size_stay_and_the_steps_have_a_write_and_end_with_the_findings(
    cli: Cli, name: str, text: str, kept: str, creation: str
) -> None:
    selection = ("--select", "tls,acls,kafka-version-unsupported") if name == "compose.yml" else ()
    result = cli("fix", "--new", "--write", *selection, files={name: text})

    assert kept in Path(name).read_text()
    steps = re.split(r"(?m)^ +\d+\. ", result.stderr.partition("A first topic")[2])
    first_write, *_, findings = steps
    assert first_write.index(creation) < first_write.index("kafka-console-producer")
    assert findings.startswith("Fixes for the findings that remain:")
    assert "[kafka-version-unsupported]" in findings


@pytest.mark.slow
def test_steps_wrap_at_the_terminal_width_but_commands_do_not(
    cli: Cli, monkeypatch: pytest.MonkeyPatch
) -> None:
    arguments = ("fix", "--new", "--select", "guide,tls")
    unwrapped = cli(*arguments, files={"compose.yml": COMPOSE}).stderr.splitlines()
    monkeypatch.setenv("COLUMNS", "60")

    lines = cli(*arguments).stderr.splitlines()

    long_lines = [line for line in lines if len(line) > 60]
    assert any("docker compose exec" in line for line in long_lines)
    assert set(long_lines) <= set(unwrapped)
    assert not [line for line in long_lines if re.match(r" +(\d+\. |[a-z]+\[)", line)]


@pytest.mark.slow
def test_setting_in_the_last_step_stays_on_one_line(
    cli: Cli, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("COLUMNS", "42")

    result = cli("fix", "--new", files={"compose.yml": COMPOSE})

    assert "KAFKA_DEFAULT_REPLICATION_FACTOR: 3" in result.stderr.partition("that remain:")[2]


@pytest.mark.slow
def test_password_in_the_env_file_costs_no_requirement(tree: Tree, cli: Cli) -> None:
    files = {name: example("webshop")[name] for name in (".env", "compose.yml")}
    tree({**files, ".gitignore": ".env\n"})
    commit()
    cli("fix", "--new", "--write")

    result = cli("fix", "--new", "--write", "--select", "tls")

    assert ">> .env" in Path("create-certificates.sh").read_text()
    assert "8 of 9 requirements met" in result.stderr


@pytest.mark.parametrize("rule", ["kafka-version-unsupported", "msk-burstable-instance"])
def test_selection_changes_no_version_or_size(cli: Cli, rule: str) -> None:
    result = cli("fix", "--new", "--select", rule, files={"compose.yml": COMPOSE, "main.tf": MSK})
    assert result.stdout == ""
    assert rule in result.stderr


@pytest.mark.slow
def test_withdrawn_image_moves_to_the_same_version(cli: Cli) -> None:
    text = COMPOSE.replace("apache/", "bitnami/").replace("KAFKA_", "KAFKA_CFG_")
    result = cli("fix", "--new", files={"compose.yml": text})
    assert "bitnamilegacy/kafka:3.7.0" in result.stdout
    assert "image-withdrawn" in result.stderr.partition("Also fixed")[2]


@pytest.mark.slow
def test_medium_finding_is_edited_only_if_it_is_selected(cli: Cli) -> None:
    rule = "no-restart-or-healthcheck"
    assert f"medium[{rule}]" in cli("fix", "--new", files={"compose.yml": COMPOSE}).stderr
    assert "+    restart:" in cli("fix", "--new", "--select", rule).stdout


def test_empty_terraform_file_blocks_no_step(cli: Cli) -> None:
    result = cli("fix", "--new", files={"main.tf": MSK, "outputs.tf": ""})
    assert "9 of 9 requirements met" in result.stderr


@pytest.mark.slow
@pytest.mark.parametrize("files", [CHART, {"kafka.yaml": CONFLUENT}], ids=["helm", "confluent"])
def test_unsupported_deployment_is_reported_first(cli: Cli, files: dict[str, str]) -> None:
    result = cli("fix", "--new", files=files)
    assert "cannot write the configuration" in result.stderr.splitlines()[0]
    assert "Not written" not in result.stderr


def test_explain_shows_settings_that_need_more_brokers(cli: Cli) -> None:
    result = cli("explain", "min-isr", ".", files={"compose.yml": COMPOSE})
    assert 'KAFKA_MIN_INSYNC_REPLICAS: "2"' in result.stdout


@pytest.mark.slow
def test_explain_shows_settings_that_wait_for_a_client(cli: Cli) -> None:
    result = cli("explain", "acls", ".", files={"kafka.yaml": f"{STRIMZI}---\n{CONSOLE}"})
    assert "type: simple" in result.stdout
    assert "+    authorization:" not in cli("fix", "--new").stdout


@pytest.mark.slow
@pytest.mark.parametrize("replicas", [1, 2])
@pytest.mark.parametrize("platform", ["vm", "strimzi"])
def test_unused_internal_topics_get_three_replicas(cli: Cli, platform: str, replicas: int) -> None:
    prefixes = ("transaction.state.log", "share.coordinator.state.topic")
    keys = [f"{prefix}.{name}" for prefix in prefixes for name in ("replication.factor", "min.isr")]
    if platform == "vm":
        settings = "".join(f"{key}={replicas}\n" for key in keys)
        files = {f"{id_}.properties": f"node.id={id_}\n{VM_BROKER}{settings}" for id_ in (1, 2, 3)}
    else:
        settings = "".join(f"      {key}: {replicas}\n" for key in keys)
        files = {"kafka.yaml": STRIMZI_4 + settings}

    cli("fix", "--new", "--write", files=files)

    for path in files:
        values = dict(re.findall(r"([\w.]+)(?:=|: )(\d)\n", Path(path).read_text()))
        assert [values[key] for key in keys] == ["3", "2", "3", "2"]


def _brokers_in_two_zones() -> dict[str, str]:
    settings = VM_BROKER + "default.replication.factor=2\n"
    return {
        f"k{node}.properties": f"{settings}node.id={node}\nbroker.rack={zone}\n"
        for node, zone in enumerate("abb", 1)
    }


@pytest.mark.slow
def test_withheld_edit_is_listed_with_its_reason(cli: Cli) -> None:
    result = cli("fix", "--new", files=_brokers_in_two_zones())

    assert "+default.replication.factor=3" not in result.stdout
    assert "Not edited: The edit would cause cannot-lose-one-zone" in result.stderr


@pytest.mark.slow
@pytest.mark.parametrize("line", ["fix", "fix --new"])
@pytest.mark.parametrize(
    "files",
    [_brokers_in_two_zones(), {"compose.yml": COMPOSE}, {"main.tf": MSK}, {"kafka.yaml": STRIMZI}],
    ids=["vms", "compose", "msk", "strimzi"],
)
def test_korean_changes_the_messages_but_not_the_diff(
    cli: Cli, line: str, files: Mapping[str, str]
) -> None:
    english_diff = cli(*line.split(), files=files).stdout

    result = cli(*line.split(), "--lang", "ko", files=files)

    assert result.stdout == english_diff
    assert "발견 항목" in result.stderr
    assert re.findall(r".*\b(?:[Tt]he|is|are|of|with)\b .*", result.stderr) == []


@pytest.mark.slow
@pytest.mark.parametrize("line", ["fix --new --select tls", "explain tls ."])
def test_compose_beside_production_is_skipped_and_listed(cli: Cli, line: str) -> None:
    result = cli(*line.split(), files={"compose.yml": COMPOSE, "prod/kafka.yaml": STRIMZI})
    output = result.stdout + result.stderr
    assert "tls: true" in output
    assert not re.search(r"(?m)^\+.*KAFKA_", output)
    if line.startswith("fix"):
        assert "--env production` includes them)\n  compose.yml\n" in output


@pytest.mark.slow
@pytest.mark.parametrize(
    ("other", "option"), [("prod", "--env production"), ("prod", "--env test"), ("staging", "")]
)
def test_all_clusters_are_edited_if_all_or_none_are_for_production(
    cli: Cli, other: str, option: str
) -> None:
    files = {"dev/kafka.yaml": STRIMZI, f"{other}/kafka.yaml": STRIMZI}
    result = cli("fix", "--new", "--write", "--select", "storage", *option.split(), files=files)
    assert result.stdout.splitlines() == [f"fixed {path}" for path in files]
    assert "Skipped" not in result.stderr


def test_check_does_not_offer_it_for_the_edits_of_a_skipped_cluster(cli: Cli) -> None:
    files = {"dev/kafka.yaml": STRIMZI, "prod/main.tf": MSK.replace(', "subnet-c"', "")}
    result = cli("check", "--full", "--select", "zones", files=files)
    assert "explain zones" in result.stdout
    assert "kafkalint fix --new" not in result.stdout


@pytest.mark.slow
def test_test_stack_is_not_edited_in_place_of_a_skipped_compose_file(cli: Cli) -> None:
    files = {"compose.yml": COMPOSE, "tests/compose.yml": COMPOSE, "staging/kafka.yaml": STRIMZI}
    result = cli("fix", "--new", "--write", "--select", "storage", files=files)
    assert result.stdout.splitlines() == ["fixed staging/kafka.yaml"]


@pytest.mark.slow
@pytest.mark.parametrize("directories", ["./records", "a,b"])
def test_volume_is_mounted_only_at_an_absolute_path(cli: Cli, directories: str) -> None:
    files = {"compose.yml": f"{COMPOSE}      KAFKA_LOG_DIRS: {directories}\n"}

    result = cli("fix", "--new", "--write", "--select", "storage", files=files)

    service = yaml.safe_load(Path("compose.yml").read_text())["services"]["ledger"]
    targets = tuple(volume.partition(":")[2] for volume in service["volumes"])
    assert all(target.startswith("/") for target in targets)
    paths = set(service["environment"]["KAFKA_LOG_DIRS"].split(","))
    assert len(paths) == len(directories.split(","))
    assert all(path.startswith(targets) for path in paths), result.stderr


def test_unknown_number_of_brokers_is_not_called_too_few(cli: Cli) -> None:
    broker = "broker.id=1\nzookeeper.connect=zk:2181\ndefault.replication.factor=1\n"

    result = cli("fix", "--unsafe", "--env", "production", files={"server.properties": broker})

    errors = " ".join(result.stderr.split())
    assert "needs 3 brokers, but their number is unknown" in errors
    assert "too few" not in errors
