"""`monitoring` is unknown if an exporter, selector or scrape job may drop an alert's metric."""

import pytest
from directories import Tree
from invocation import Cli
from monitored_strimzi import KAFKA, RULES, monitoring_status
from ready_clusters import example
from ready_strimzi import audit_example_with, resource, write_example_with

pytestmark = pytest.mark.usefixtures("tree")

ALL_GAUGES = "- pattern: kafka.(\\w+)<type=(.+), name=(.+)><>Value\n  name: kafka_$1_$2_$3\n"
WITH_LABELS = "- pattern: kafka.(\\w+)<type=(.+), name=(.+), (.+)=(.+)><>Value\n"
SERVER_GAUGES = ALL_GAUGES.replace("\\w+", "server")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rules", "option", "expected"),
    [
        (WITH_LABELS + ALL_GAUGES, "", "met"),
        (WITH_LABELS + SERVER_GAUGES, "", "unknown: `rules` at kafka.yaml:"),
        ("- pattern: java.lang<type=(.+)>", "", "unknown: `rules`"),
        (ALL_GAUGES, "includeObjectNames: ['kafka.*:*']", "met"),
        (ALL_GAUGES, "includeObjectNames: ['kafka.server:*']", "unknown: `includeObjectNames`"),
        (ALL_GAUGES, "whitelistObjectNames: ['kafka.*:type=*']", "unknown: `whitelist"),
        (ALL_GAUGES, "excludeObjectNames: ['kafka.server:type=Fetch,*']", "met"),
        (ALL_GAUGES, "excludeObjectNames: ['*:name=Offline*,type=*']", "unknown: `exclude"),
    ],
)
def test_jmx_exporter_must_report_the_metric(rules: str, option: str, expected: str) -> None:
    configuration = f"lowercaseOutputName: true\n{option}\nrules:\n{rules}\n"
    write_example_with(resource("ConfigMap", {"data": {"config.yaml": configuration}}))
    assert monitoring_status().startswith(expected)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("exporter", "selector", "is_met"),
    [
        ({"groupRegex": "^(shop-.*|billing-.*|mail-.*|audit-.*)$"}, "", True),
        ({"groupRegex": "(?i)shop"}, 'consumergroup="Shop"', True),
        ({"groupRegex": "^shop-(eu|us)$"}, 'consumergroup=~"shop-(eu|us)"', True),
        ({"groupRegex": "^shop"}, 'consumergroup=~"shop-.*|shopping"', True),
        ({"groupRegex": "^shop"}, 'consumergroup="billing"', False),
        ({"topicRegex": "^shop"}, 'consumergroup="billing"', True),
        ({"topicRegex": "^(?!__).*"}, "", False),
        ({"topicRegex": "*"}, "", False),
        ({"topicRegex": "^$"}, "", False),
        ({"topicRegex": ".*", "topicExcludeRegex": "^$"}, 'topic="orders"', True),
        ({"topicExcludeRegex": "^__"}, "", True),
        ({"topicExcludeRegex": "order"}, 'topic="orders"', False),
        ({"groupExcludeRegex": ".+"}, "", False),
    ],
)
def test_lag_exporter_must_report_what_is_selected(
    exporter: object, selector: str, is_met: bool
) -> None:
    expression = f"kafka_consumergroup_lag{{{selector}}} > 100"
    rules = resource("PrometheusRule", {"spec.groups.0.rules.2.expr": expression})
    statuses = audit_example_with(resource("Kafka", {"spec.kafkaExporter": exporter}), rules)
    assert statuses == ({} if is_met else {"monitoring": "unknown"})


@pytest.mark.parametrize(
    ("kind", "path", "expected"),
    [
        ("Kafka", "metadata.labels", "the pods of nodes"),
        ("Kafka", "spec.kafkaExporter.template.pod.metadata.labels", "the pods of nodes"),
        ("KafkaNodePool", "spec.template.pod.metadata.labels", "the pods of events-kafka-exporter"),
    ],
)
def test_pods_need_the_label_that_their_monitor_selects(
    kind: str, path: str, expected: str
) -> None:
    monitor = resource("PodMonitor", {"spec.selector.matchLabels": {"scrape": "yes"}})
    write_example_with(resource(kind, {path: {"scrape": "yes"}}), monitor)
    assert monitoring_status().endswith(expected)


def test_label_on_the_kafka_and_its_pool_reaches_all_pods() -> None:
    monitor = resource("PodMonitor", {"spec.selector.matchLabels": {"scrape": "yes"}})
    label: dict[str, object] = {"metadata.labels.scrape": "yes"}
    write_example_with(resource("Kafka", label), resource("KafkaNodePool", label), monitor)
    assert monitoring_status() == "met"


@pytest.mark.slow
def test_fix_adds_a_monitor_that_selects_the_pods(cli: Cli) -> None:
    write_example_with(resource("PodMonitor", {"spec.selector.matchLabels": {"scrape": "yes"}}))
    cli("fix", "--select", "monitoring", "--write")
    assert monitoring_status() == "met"


@pytest.mark.parametrize(
    "job",
    [
        "static_configs: [{targets: ['kafka-console.kafka.svc:8080']}]",
        "static_configs: [{targets: ['strimzi-cluster-operator:8080']}]",
        "kubernetes_sd_configs: [{role: pod}], relabel_configs: "
        "[{action: keep, source_labels: [__meta_kubernetes_pod_label_app], regex: kafka-ui}]",
    ],
)
def test_job_for_a_console_scrapes_no_pod_of_strimzi(tree: Tree, job: str) -> None:
    jobs = f"scrape_configs: [{{job_name: kafka, {job}}}]"
    tree({"kafka.yaml": KAFKA, "rules.yaml": RULES, "prometheus.yml": jobs})
    assert monitoring_status().startswith("unknown: nothing shows that the scrape job")


def test_job_for_a_console_scrapes_no_machine(tree: Tree) -> None:
    targets = "[{targets: ['akhq.example.com:8080', 'localhost:9308']}]"
    jobs = f"scrape_configs: [{{job_name: kafka, static_configs: {targets}}}]"
    tree({**example("vms"), "prometheus.yml": jobs})
    assert monitoring_status().startswith("unknown: the scrape jobs at prometheus.yml:1")


@pytest.mark.parametrize(
    ("service", "expected"),
    [
        ("", "unknown: Prometheus cannot read the JMX port at compose.yaml:7"),
        ("jmx: {image: bitnami/jmx-exporter}", "met"),
    ],
)
def test_jmx_port_needs_an_exporter(tree: Tree, service: str, expected: str) -> None:
    compose = f"""\
services:
  kafka:
    image: confluentinc/cp-kafka:7.9.0
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_JMX_PORT: 9101
  lag: {{image: danielqsj/kafka-exporter, command: "--kafka.server=kafka:9092"}}
  {service}
"""
    tree({"compose.yaml": compose, "alerts.yml": example("vms")["alerts.yml"]})
    assert monitoring_status().startswith(expected)


def test_rules_for_connect_do_not_stand_in_for_those_of_the_brokers() -> None:
    connect = "rules:\n- pattern: kafka.(.+)<type=(.+), a=(.+), b=(.+)><>(.+-total|.+-avg)\n"
    brokers = f"lowercaseOutputName: true\nrules:\n{SERVER_GAUGES}"
    write_example_with(
        resource("ConfigMap", {"data": {"connect.yaml": connect, "config.yaml": brokers}})
    )
    assert monitoring_status().startswith("unknown: `rules`")


def test_user_data_must_not_filter_out_the_controller(tree: Tree) -> None:
    files = example("ec2")
    script = files["user-data.sh.tftpl"].replace("kafka.controller:*", "java.lang:*")
    tree({**files, "user-data.sh.tftpl": script})
    assert monitoring_status().startswith("unknown: `includeObjectNames` at user-data.sh.tftpl:")
