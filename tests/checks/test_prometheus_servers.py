"""Prometheus has to load the rule file, and to reach the ports of the exporters."""

import pytest
from invocation import audit_files
from monitored_strimzi import monitoring_status, statuses
from ready_clusters import example

MAY_NOT_LOAD = (
    "unknown: nothing shows that the Prometheus of prometheus.yml:1 has alerts.yml in `rule_files`"
)
CONFIGURATION_MOUNT = "./prometheus.yml:/etc/prometheus/prometheus.yml"
RULE_MOUNT = "./alerts.yml:/etc/prometheus/alerts.yml"
COMPOSE = f"""\
services:
  kafka:
    image: confluentinc/cp-kafka:7.9.0
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_OPTS: -javaagent:/opt/jmx_prometheus_javaagent.jar=7071:/opt/kafka.yml
  lag:
    image: danielqsj/kafka-exporter:v1.9.0
    command: --kafka.server=kafka:9092
  prometheus:
    image: prom/prometheus:v3.8.0
    volumes: ["{CONFIGURATION_MOUNT}", "{RULE_MOUNT}"]
"""
CONFIGURATION = """\
rule_files: [alerts.yml]
scrape_configs:
  - job_name: kafka
    static_configs: [{targets: ["kafka:7071", "lag:9308"]}]
"""
SERVER = "    image: prom/prometheus:v3.8.0\n"


def edited(files: dict[str, str], *replacements: str) -> dict[str, str]:
    """Apply pairs of old and new text to every file."""
    for old, new in zip(replacements[::2], replacements[1::2], strict=True):
        assert any(old in text for text in files.values())
        files = {path: text.replace(old, new) for path, text in files.items()}
    return files


def project(*replacements: str) -> dict[str, str]:
    files = {
        "compose.yml": COMPOSE,
        "prometheus.yml": CONFIGURATION,
        "alerts.yml": example("vms")["alerts.yml"],
    }
    return edited(files, *replacements)


def problems() -> set[str]:
    report = audit_files(select=("alert-metric-not-emitted", "scrape-target-without-metrics"))
    return {finding.problem.code for finding in report.findings}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rule_files", "status"),
    [
        ("rule_files: [./alerts.yml, missing.yml]", "met"),
        ("rule_files: ['/etc/prometheus/rules/*.yml']", "met"),
        ("rule_files: ['{{ rule_directory }}/*']", "met"),
        ("rule_files: []", MAY_NOT_LOAD),
        ("rule_files:", MAY_NOT_LOAD),
        ("rule_files: [alert.yml]", MAY_NOT_LOAD),
        ("rule_files: ['rules/*.yml']", MAY_NOT_LOAD),
        ("rule_files: ['/etc/prometheus/*.rules']", MAY_NOT_LOAD),
    ],
)
def test_rule_files_on_a_machine(tree, rule_files, status):
    tree(edited(example("vms"), "rule_files: [alerts.yml]", rule_files))

    assert monitoring_status() == status
    assert problems() == set()


def test_jobs_of_an_agent_show_nothing_about_rules(tree):
    files = example("vms")
    jobs = files["prometheus.yml"].splitlines()[1:]
    files["prometheus.yml"] = "receivers:\n prometheus:\n  config:\n   " + "\n   ".join(jobs)
    tree(files)

    assert monitoring_status() == "met"


@pytest.mark.slow
@pytest.mark.parametrize(
    "replacements",
    [
        (),
        (f'"{CONFIGURATION_MOUNT}", "{RULE_MOUNT}"', '".:/etc/prometheus"'),
        (RULE_MOUNT, "./alerts.yml:/rules/kafka.yml", "[alerts.yml]", "['/rules/*.yml']"),
        (RULE_MOUNT, "/srv/rules:/rules", "[alerts.yml]", "['/rules/*.yml']"),
        (
            "/etc/prometheus/",
            "/c/",
            SERVER,
            f"{SERVER}    command: --config.file=/c/prometheus.yml\n",
        ),
        ("kafka:9092\n  prom", "kafka:9092 --web.listen-address=:80\n  prom", "9308", "80"),
    ],
)
def test_working_container(tree, replacements):
    tree(project(*replacements))

    assert problems() == set()
    assert monitoring_status() == "met"


@pytest.mark.slow
@pytest.mark.parametrize(
    "replacements",
    [
        ("rule_files: [alerts.yml]\n", ""),
        ("[alerts.yml]", "[rules.yml]"),
        (f', "{RULE_MOUNT}"', ""),
        (RULE_MOUNT, "./alerts.yml:/etc/prometheus/rules/a.yml", "[alerts.yml]", "['*.yml']"),
    ],
)
def test_container_does_not_load_the_rules(tree, replacements):
    tree(project(*replacements))

    assert problems() == {"rule-file-not-loaded"}
    assert monitoring_status() == "not-met"


@pytest.mark.parametrize(
    "replacements",
    [
        ("rule_files: [alerts.yml]\n", "rule_files: []\nremote_write: [{url: 'http://store'}]\n"),
        ("[alerts.yml]", "[]", "  lag:\n", "  ruler: {image: thanosio/thanos}\n  lag:\n"),
    ],
)
def test_another_program_may_evaluate_the_rules(tree, replacements):
    tree(project(*replacements))

    assert monitoring_status() == MAY_NOT_LOAD


@pytest.mark.slow
@pytest.mark.parametrize(
    ("replacements", "cause"),
    [
        (("kafka:7071", "kafka:9092"), "kafka-listener"),
        (("kafka:7071", "kafka:7072"), "exporter-port-differs"),
        (("lag:9308", "lag:9380"), "exporter-port-differs"),
        (("lag:9308", "localhost:9308"), "localhost"),
        (("kafka:7071", "127.0.0.1:7071"), "localhost"),
        (
            (SERVER, f"{SERVER}    networks: [a]\n", "services:", "networks: {a: {}}\nservices:"),
            "other-network",
        ),
    ],
)
def test_container_cannot_scrape(tree, replacements, cause):
    tree(project(*replacements))

    assert problems() == {cause, "targets-without-metrics"}
    assert monitoring_status() == "not-met"


SEPARATE_PROJECT = {
    "compose.yml": "services:\n  prometheus:\n" + COMPOSE.partition("  prometheus:\n")[2]
}


@pytest.mark.parametrize(
    ("replacements", "status"),
    [
        (("localhost", "lag.example.com"), "met"),
        ((), "unknown: the container of Prometheus cannot reach its target localhost:9308"),
        ((f', "{RULE_MOUNT}"', ""), "not-met"),
        (("localhost", "lag.example.com", "./alerts.yml", "./alert.yml"), MAY_NOT_LOAD),
    ],
)
def test_container_beside_machines(tree, replacements, status):
    tree(edited(example("vms") | SEPARATE_PROJECT, *replacements))

    assert monitoring_status().startswith(status)


def test_command_without_the_configuration_proves_no_failure(tree):
    command = f"{SERVER}    command: --web.enable-lifecycle\n"
    tree(project(SERVER, command, "[alerts.yml]", "[]"))

    assert monitoring_status() == MAY_NOT_LOAD


def test_overlay_may_mount_the_rules(tree):
    overlay = f"services: {{prometheus: {{volumes: ['{RULE_MOUNT}']}}}}"
    tree(project(f', "{RULE_MOUNT}"', "") | {"compose.prod.yml": overlay})

    assert problems() == set()


def test_published_port_may_replace_a_failing_target(tree):
    tree(project('"kafka:7071"', '"kafka:9092", "host.docker.internal:17071"'))

    assert problems() == {"kafka-listener"}
    assert monitoring_status().startswith("unknown: kafka:9092 serves no metrics")


def test_wrong_target_beside_the_right_one_leaves_monitoring_met(tree):
    tree(project('"kafka:7071"', '"kafka:9092", "kafka:7071"'))

    assert problems() == {"kafka-listener"}
    assert monitoring_status() == "met"


@pytest.mark.parametrize(
    ("old", "new", "consequence"),
    [
        (":7071", ":9092", "targets-without-metrics"),
        ("2.example.com:7071", "2.example.com:9093", "brokers-unwatched"),
    ],
)
def test_machines_are_scraped_on_a_listener(tree, old, new, consequence):
    tree(edited(example("vms"), old, new))

    assert problems() == {"kafka-listener", consequence}
    assert monitoring_status() == "not-met"


def test_machines_are_scraped_beside_their_agent(tree):
    unit = """\
[Service]
Environment=KAFKA_OPTS=-javaagent:/opt/jmx_prometheus_javaagent.jar=7072:/etc/kafka/jmx.yml
ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
"""
    tree(example("vms") | {f"kafka-{number}/kafka.service": unit for number in (1, 2, 3)})

    assert monitoring_status().endswith("the JMX exporter there listens on port 7072")


def test_user_data_starts_the_agent_on_another_port(tree):
    tree(edited(example("ec2"), ':7071"', ':7072"'))

    assert monitoring_status().endswith("the JMX exporter there listens on port 7071")


@pytest.mark.parametrize(
    ("selector", "status"),
    [
        ('job="kafka-exporter"', "met"),
        ('job=~"kafka.*"', "met"),
        ('job="kafka"', "unknown: the alert at alerts.yml:11 selects the job kafka,"),
        ('job="lag"', "unknown: the alert at alerts.yml:11 selects the job lag,"),
    ],
)
def test_alert_selects_a_job(tree, selector, status):
    tree(edited(example("vms"), "group_lag)", f"group_lag{{{selector}}})"))

    assert monitoring_status().startswith(status)


CLOUD = {
    "main.tf": """\
resource "confluent_kafka_cluster" "orders" {
  display_name = "orders"
  availability = "HIGH"
  standard {}
}
""",
    "alerts.yml": """\
groups:
  - name: kafka
    rules: [{alert: Lag, expr: confluent_kafka_server_consumer_lag_offsets > 1000}]
""",
}


def test_confluent_cloud_needs_a_scrape_job(tree):
    tree(CLOUD)
    assert monitoring_status().startswith("unknown: no scrape job or monitor")

    jobs = CONFIGURATION.replace('"kafka:7071", "lag:9308"', "api.telemetry.confluent.cloud")
    tree({"prometheus.yml": jobs})
    assert monitoring_status() == "met"

    tree({"prometheus.yml": jobs.replace("alerts.yml", "")})
    assert monitoring_status() == MAY_NOT_LOAD


@pytest.mark.slow
@pytest.mark.parametrize(
    ("selector", "expected"),
    [
        ('cluster="payroll"', "unknown"),
        ('kafka_cluster=~"payroll"', "unknown"),
        ('cluster=~"events|payroll"', "met"),
        ('job="kafka/payroll"', "unknown"),
        ('pod=~"payroll-kafka-exporter.*"', "unknown"),
        ('job="kafka/events"', "met"),
        ('cluster="eu-central"', "met"),
        ('topic="payroll"', "met"),
    ],
)
def test_lag_alert_names_another_cluster(tree, selector, expected):
    files = edited(example("strimzi", "events"), "group_lag)", f"group_lag{{{selector}}})")
    tree(files | {"payroll/server.properties": example("vms")["kafka-1/server.properties"]})

    assert statuses("monitoring")[0] == expected
