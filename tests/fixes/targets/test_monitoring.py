"""`fix` writes exporters, scrape jobs and alerts that meet the monitoring requirement."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

import prometheus_alerts
import pytest
import yaml
from directories import Tree, all_files
from invocation import Audit, Cli, audit_files, run_cli

from kafkalint.checks.monitoring.alerts import is_monitored
from kafkalint.engine.rules.problem_type import Severity

pytestmark = pytest.mark.usefixtures("tree")

NODE = """\
process.roles=broker,controller
node.id={0}
controller.quorum.voters=1@mq1.lan:9093,2@mq2.lan:9093,3@mq3.lan:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
log.dirs=/var/lib/kafka
"""
VMS = {f"mq{number}.properties": NODE.format(number) for number in (1, 2, 3)}
COMPOSE = """\
networks: {data: {}}
services:
  mq:
    image: apache/kafka:4.1.0
    networks: [data]
    healthcheck: {test: "/opt/kafka/bin/kafka-topics.sh --bootstrap-server mq:9092 --list"}
    environment:
      - KAFKA_NODE_ID=1
      - KAFKA_PROCESS_ROLES=broker,controller
      - KAFKA_CONTROLLER_QUORUM_VOTERS=1@mq:9093
      - KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER
      - KAFKA_INTER_BROKER_LISTENER_NAME=APPS
      - KAFKA_LISTENERS=HOST://:9094,APPS://:9092,CONTROLLER://:9093
      - KAFKA_ADVERTISED_LISTENERS=HOST://localhost:9094,APPS://mq:9092
      - KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=HOST:PLAINTEXT,APPS:PLAINTEXT,CONTROLLER:PLAINTEXT
"""
SCRAM = COMPOSE.replace("APPS:PLAINTEXT", "APPS:SASL_SSL") + (
    "      - KAFKA_SASL_ENABLED_MECHANISMS=SCRAM-SHA-256\n"
)
UNENCRYPTED_SCRAM = SCRAM.replace("SASL_SSL", "SASL_PLAINTEXT") + (
    "      - KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL=SCRAM-SHA-256\n"
    "      - KAFKA_OPTS=-Djava.security.auth.login.config=/etc/mq/jaas.conf\n"
    "    volumes: [/etc/mq:/etc/mq:ro]\n"
)
MUTUAL_TLS = COMPOSE.replace("APPS:PLAINTEXT", "APPS:SSL") + (
    "      - KAFKA_SSL_CLIENT_AUTH=required\n"
)
EXPORTER = """\
  lag:
    image: danielqsj/kafka-exporter:v1.9.0
    networks: [data]
    command: --kafka.server=mq:9092 --web.listen-address :9400
"""
PROMETHEUS = """\
  metrics:
    image: prom/prometheus:v3.5.0
    command: [--config.file=/config/main.yml]
    volumes: ["./ops:/config:ro"]
"""
JOBS = """\
rule_files: [/config/*.rules.yml]
scrape_configs:
- {job_name: kafka, static_configs: [{targets: ["localhost:9090"]}]}
"""
RULES = "groups: [{name: mq, rules: [{alert: Lag, expr: kafka_consumergroup_lag > 1000}]}]\n"
POD = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mq}
spec:
  template:
    spec:
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          env: [{name: KAFKA_OPTS, value: "-javaagent:/jmx_prometheus.jar=7071:/rules.yml"}]
"""


def fix(*options: str) -> dict[str, bytes]:
    """Run `fix --select monitoring --write`, and return the contents of all files."""
    assert run_cli("fix", "--select", "monitoring", "--write", *options).status in (0, 1)
    return {str(path): path.read_bytes() for path in Path().rglob("*") if path.is_file()}


def assert_fix_adds_monitoring(files: Mapping[str, str], *options: str) -> None:
    """Assert that one `fix` run meets the monitoring requirement without new findings."""
    before = {finding.name for finding in audit_files(files).findings}
    written = fix(*options)
    after = audit_files()
    assert is_monitored(*after.kafka_clusters)
    serious = {finding.name for finding in after.active if finding.severity >= Severity.MEDIUM}
    assert serious <= before
    assert fix(*options) == written


def load(name: str) -> Any:
    return yaml.safe_load(Path(name).read_text())


def jobs(name: str = "prometheus.yml") -> dict[str, list[str]]:
    scrape_configs = load(name)["scrape_configs"]
    return {job["job_name"]: job["static_configs"][0]["targets"] for job in scrape_configs}


@pytest.mark.slow
def test_new_vms_get_both_exporters() -> None:
    assert_fix_adds_monitoring(VMS, "--new")
    assert jobs() == {
        "kafka": ["mq1.lan:7071", "mq2.lan:7071", "mq3.lan:7071"],
        "kafka-exporter": ["localhost:9308"],
    }
    assert "--kafka.server=mq1.lan:9092" in Path("kafka-exporter.service").read_text()


@pytest.mark.slow
def test_exporter_unit_does_not_hide_the_default_heap_of_the_brokers(audit: Audit) -> None:
    unit = "[Service]\nExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/mq1.properties\n"
    assert_fix_adds_monitoring({**VMS, "kafka.service": unit})
    assert [option.data for option in audit().clusters[0].nodes[0].jvm_options] == ["-Xmx1G"]


@pytest.mark.slow
def test_running_brokers_are_not_changed() -> None:
    assert_fix_adds_monitoring({"compose.yml": COMPOSE})
    assert Path("compose.yml").read_text().startswith(COMPOSE)
    assert jobs() == {"kafka-exporter": ["kafka-exporter:9308"]}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("compose", "argument"),
    [(SCRAM, "--sasl.mechanism=scram-sha256"), (MUTUAL_TLS, "--tls.key-file=")],
    ids=["scram", "mutual-tls"],
)
def test_exporter_and_its_snippet_follow_the_listener(
    audit: Audit, compose: str, argument: str
) -> None:
    findings = audit({"compose.yml": compose}).findings
    (advice,) = (finding.fix for finding in findings if finding.rule.id == "no-metrics-pipeline")
    snippet = "\n".join(line for line in advice.splitlines() if line.startswith("    "))
    assert_fix_adds_monitoring({}, "--new")
    written = load("compose.yml")["services"]["kafka-exporter"]
    assert written == yaml.safe_load(snippet)["kafka-exporter"] | {"networks": ["data"]}
    assert argument in snippet
    assert written["command"][:2] == ["--kafka.server=mq:9092", "--tls.enabled"]


@pytest.mark.slow
@pytest.mark.parametrize("compose", [COMPOSE, UNENCRYPTED_SCRAM], ids=["plaintext", "sasl"])
def test_exporter_snippet_fits_the_secured_listener(audit: Audit, cli: Cli, compose: str) -> None:
    findings = audit({"compose.yml": compose}).findings
    (advice,) = (finding.fix for finding in findings if finding.rule.id == "no-metrics-pipeline")
    snippet = "\n".join(line for line in advice.splitlines() if line.startswith("    "))
    cli("fix", "--new", "--write", "--select", "tls,monitoring")
    written = load("compose.yml")["services"]["kafka-exporter"]
    assert written == yaml.safe_load(snippet)["kafka-exporter"] | {"networks": ["data"]}
    assert "--tls.enabled" in snippet
    assert "mq:9096" in advice


@pytest.mark.slow
def test_existing_exporter_prometheus_and_rules_are_extended() -> None:
    compose = (COMPOSE + EXPORTER + PROMETHEUS).replace("\n", "\r\n")
    assert_fix_adds_monitoring(
        {"compose.yml": compose, "ops/main.yml": JOBS, "ops/mq.rules.yml": RULES}, "--new"
    )
    services = load("compose.yml")["services"]
    assert [*services] == ["mq", "lag", "metrics"]
    assert services["metrics"]["networks"] == ["default", "data"]
    assert [*jobs("ops/main.yml").values()] == [["localhost:9090"], ["lag:9400"]]
    assert ".jar" not in Path("compose.yml").read_text()
    assert load("ops/main.yml")["rule_files"] == ["/config/*.rules.yml"]


@pytest.mark.slow
def test_exporter_that_only_an_alert_names_is_added() -> None:
    assert_fix_adds_monitoring({"compose.yml": COMPOSE, "rules.yml": RULES}, "--new")
    volumes = load("compose.yml")["services"]["prometheus"]["volumes"]
    assert "./rules.yml:/etc/prometheus/rules.yml:ro" in volumes
    assert "kafka-exporter" in jobs()


def test_second_run_on_a_single_file_changes_nothing() -> None:
    Path("compose.yml").write_text(COMPOSE)
    written = fix("compose.yml", "--new")
    assert "kafka-alerts.yml" in written
    assert fix("compose.yml", "--new") == written


@pytest.mark.slow
@pytest.mark.slow
def test_added_exporter_follows_a_sasl_listener_to_tls(cli: Cli) -> None:
    files = {"compose.yml": UNENCRYPTED_SCRAM}
    cli("fix", "--new", "--write", files=files)
    assert ":?" not in Path("compose.yml").read_text()

    steps = cli("fix", "--new", "--write", "--select", "tls").stderr

    command = load("compose.yml")["services"]["kafka-exporter"]["command"]
    assert command[-2:] == ["--tls.enabled", "--tls.ca-file=/etc/kafka/tls/ca.crt"]
    assert "grant User:kafka-exporter --cluster" in steps


def test_exporter_password_goes_to_no_tracked_file(cli: Cli) -> None:
    files = {"compose.yml": SCRAM, ".env": "TAG=4.1\n"}

    steps = " ".join(cli("fix", "--select", "monitoring", files=files).stderr.split())

    assert "in every shell that runs Docker Compose" in steps
    assert "./.env" not in steps


def test_exporter_acls_are_granted_from_a_broker(cli: Cli) -> None:
    result = cli("fix", "--new", "--select", "tls,monitoring", files={"compose.yml": COMPOSE})
    command = result.stderr.partition("The exporter's ACLs")[2]
    assert "docker compose exec" in command
    assert "--command-config /etc/kafka/tls/client.properties" in command
    assert "User:CN=kafka-exporter" in command


@pytest.mark.slow
@pytest.mark.parametrize(("allows_everyone", "has_wildcard"), [("true", False), ("false", True)])
def test_exporter_gets_an_acl_on_all_topics_only_if_they_are_closed(
    cli: Cli, allows_everyone: str, has_wildcard: bool
) -> None:
    authorizer = "org.apache.kafka.metadata.authorizer.StandardAuthorizer"
    compose = MUTUAL_TLS + (
        f"      - KAFKA_AUTHORIZER_CLASS_NAME={authorizer}\n"
        f"      - KAFKA_ALLOW_EVERYONE_IF_NO_ACL_FOUND={allows_everyone}\n"
    )

    result = cli("fix", "--select", "monitoring", files={"compose.yml": compose})

    step = " ".join(result.stderr.partition("The exporter's ACLs")[2].split())
    assert ("--cluster --topic '*'" in step) == has_wildcard
    assert ("locks out the other clients" in step) != has_wildcard


def test_unsupported_mechanism_is_explained(cli: Cli) -> None:
    Path("compose.yml").write_text(SCRAM.replace("SCRAM-SHA-256", "OAUTHBEARER"))
    result = cli("fix", "--select", "monitoring", "--write")

    assert result.status in (0, 1)
    assert all_files() == ["compose.yml"]
    assert "kafka_exporter needs a listener" in result.stderr


@pytest.mark.slow
def test_kubernetes_gets_a_rule_resource(tree: Tree, cli: Cli) -> None:
    tree({"mq.yaml": POD, "kustomization.yaml": "resources: [mq.yaml]\n"})
    result = cli("fix", "--select", "monitoring", "--write")

    assert result.status in (0, 1)
    assert "kafka-alerts.yml" not in all_files()  # Two of three alerts would not suffice.
    assert fix("--env=development") == fix("--env=development")
    assert load("kafka-alerts.yml")["kind"] == "PrometheusRule"
    assert load("kustomization.yaml")["resources"] == ["mq.yaml", "kafka-alerts.yml"]
    assert "An exporter that publishes consumer lag" in result.stderr


_PARTITION, _GROUP = '{topic="a",partition="0"}', '{consumergroup="g",topic="a",partition="0"}'
SERIES = {
    "kafka_server_replicamanager_underreplicatedpartitions": ("0x60", "0x10 2x50"),
    "kafka_server_replicamanager_underminisrpartitioncount": ("0x60", "0x10 2x50"),
    "kafka_server_kafkaserver_brokerstate": ("3x60", "3x10"),
    "kafka_controller_kafkacontroller_offlinepartitionscount": ("0x60", "0x10 2x50"),
    "kafka_controller_kafkacontroller_activecontrollercount": ("1x60", "1x10 0x50"),
    "kafka_controller_kafkacontroller_fencedbrokercount": ("0x60", "0x10 1x50"),
    "kafka_log_logmanager_offlinelogdirectorycount": ("0x60", "0x10 1x50"),
    "kafka_brokers": ("3x60", "3x10 2x50"),
    f"kafka_topic_partition_under_replicated_partition{_PARTITION}": ("0x60", "0x10 1x50"),
    f"kafka_topic_partition_replicas{_PARTITION}": ("3x60", "3x60"),
    f"kafka_topic_partition_leader{_PARTITION}": ("1x60", "1x10"),
    f"kafka_consumergroup_lag{_GROUP}": ("5x60", "0+9x60"),
    f"kafka_consumergroup_current_offset{_GROUP}": ("0+9x60", "7x60"),
}
"""Each metric's samples in promtool's notation: in a healthy cluster, and in an outage."""


@pytest.mark.conformance
@pytest.mark.parametrize("options", [(), ("--new",)], ids=["running", "new"])
def test_written_alerts_fire_only_in_an_outage(
    tree: Tree, options: tuple[str, ...], tmp_path: Path
) -> None:
    tree(VMS)
    fix(*options)
    assert prometheus_alerts.configuration_problems(Path("prometheus.yml")) == ""
    (rule_file,) = load("prometheus.yml")["rule_files"]
    alerts = load(rule_file)["groups"][0]["rules"]
    for is_outage in (False, True):
        series = {name: values[is_outage] for name, values in SERIES.items()}
        assert {*prometheus_alerts.firing(series, tmp_path, *alerts)} == {is_outage}


@pytest.mark.slow
def test_only_rules_are_written_among_the_rules() -> None:
    files = {f"brokers/{name}": text for name, text in VMS.items()}
    files |= {"rules/mq.yml": RULES, ".kafkalint.yaml": "alerts: [rules]"}

    assert_fix_adds_monitoring(files, "--new")

    assert [path.name for path in Path("rules").iterdir()] == ["mq.yml"]
    assert load("brokers/prometheus.yml")["rule_files"] == ["../rules/mq.yml"]


@pytest.mark.slow
@pytest.mark.parametrize("networks", ["[[data]]", "[{data: {}}]", "[null]", "data", "7"])
def test_networks_that_are_no_names_are_explained(cli: Cli, networks: str) -> None:
    compose = COMPOSE.replace("networks: [data]", f"networks: {networks}")

    result = cli("fix", "--select", "monitoring", files={"compose.yml": compose})

    assert result.status != 70
    assert "must list only names" in " ".join(result.stderr.split())
