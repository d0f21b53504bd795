"""An alert works only if its metric is exposed, exported and scraped, and its rule is loaded."""

import pytest
from directories import Tree
from invocation import Cli
from monitored_strimzi import KAFKA, MONITOR, RULES, statuses

PROMETHEUS = """\
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata: {name: shared, namespace: kafka}
spec: {%s}
"""
OTHER_MONITORS = "podMonitorSelector: {matchLabels: {owner: web}}"
NAMESPACES = "podMonitorSelector: {}, podMonitorNamespaceSelector: {matchLabels: {%s}}"
EXPRESSION = "podMonitorSelector: {matchExpressions: [{key: owner, operator: %s, values: [data]}]}"
MONITORED = {"kafka.yaml": KAFKA, "rules.yaml": RULES, "monitor.yaml": MONITOR}
IMAGE = "apache/kafka:4.1.1"


@pytest.mark.parametrize(
    ("patterns", "status"),
    [
        ("kafka_server.*, kafka_controller.*", "met"),
        ("'kafka_(server|controller)_.*'", "met"),
        ("kafka_server.*", "not-met"),
        ("kafka_server, kafka_controller", "not-met"),
        ("kafka_server.*, '${MORE_METRICS}'", "unknown"),
        ("'(?!kafka_log).*'", "unknown"),
    ],
)
def test_allow_list_must_match_whole_metric_names(tree: Tree, patterns: str, status: str) -> None:
    kafka = KAFKA.replace("Reporter", f"Reporter, values: {{allowList: [{patterns}]}}")
    tree({**MONITORED, "kafka.yaml": kafka})
    assert statuses("monitoring") == [status]


def test_shared_alert_works_only_for_the_cluster_that_exports_its_metric(tree: Tree) -> None:
    filtered = KAFKA.replace("Reporter", "Reporter, values: {allowList: [kafka_log.*]}")
    other = filtered.replace("orders", "stock")
    tree({"orders.yaml": KAFKA, "stock.yaml": other, "rules.yaml": RULES})
    assert statuses("monitoring") == ["met", "not-met"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("spec", "status"),
    [
        ("podMonitorSelector: {}", "met"),
        ("podMonitorSelector: {matchLabels: {owner: data}}", "met"),
        (OTHER_MONITORS, "not-met"),
        (EXPRESSION % "In", "met"),
        (EXPRESSION % "NotIn", "not-met"),
        (NAMESPACES % "kubernetes.io/metadata.name: kafka", "met"),
        (NAMESPACES % "kubernetes.io/metadata.name: web", "not-met"),
        (NAMESPACES % "tier: backend", "unknown"),
        ("ruleSelector: {matchLabels: {owner: web}}", "not-met"),
        (OTHER_MONITORS + ", additionalScrapeConfigs: {name: jobs, key: jobs.yaml}", "unknown"),
    ],
)
def test_prometheus_must_select_the_monitor_and_the_rule(
    tree: Tree, spec: str, status: str
) -> None:
    tree({**MONITORED, "platform/prometheus.yaml": PROMETHEUS % spec})
    assert statuses("monitoring") == [status]


@pytest.mark.parametrize(
    ("path", "text", "status"),
    [
        ("second.yaml", PROMETHEUS % "podMonitorSelector: {}", "met"),
        ("dev/second.yaml", PROMETHEUS % "podMonitorSelector: {}", "not-met"),
        ("kustomization.yaml", "resources: [kafka.yaml, monitor.yaml]", "unknown"),
        (".kafkalint.yaml", "clusters: {orders: {path: kafka.yaml}}", "not-met"),
    ],
)
def test_excluded_monitor_depends_on_the_other_files(
    tree: Tree, path: str, text: str, status: str
) -> None:
    tree({**MONITORED, "prometheus.yaml": PROMETHEUS % OTHER_MONITORS, path: text})
    assert statuses("monitoring") == [status]


def test_selector_in_the_values_of_kube_prometheus_stack_counts(tree: Tree) -> None:
    values = f"prometheus:\n  prometheusSpec:\n    {OTHER_MONITORS}\n"
    tree({**MONITORED, "metrics/values.yaml": values})
    assert statuses("monitoring") == ["not-met"]


def test_fix_labels_new_resources_for_the_prometheus_in_the_files(tree: Tree, cli: Cli) -> None:
    spec = OTHER_MONITORS + ", ruleSelector: {matchLabels: {role: paging}}"
    tree({"kafka.yaml": KAFKA, "prometheus.yaml": PROMETHEUS % spec})

    cli("fix", "--select", "monitoring", "--write")
    assert statuses("monitoring") == ["met"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("service", "status"),
    [
        (f"image: {IMAGE}", "not-met"),
        ("build: plain", "not-met"),
        ("build: patched", "unknown"),
        (f"image: {IMAGE}, build: absent", "unknown"),
        ("image: registry.example.com/data/kafka:7", "unknown"),
        (f"image: {IMAGE}, env_file: site.env", "unknown"),
        (f"image: {IMAGE}, command: /site/run.sh", "unknown"),
        (f"image: {IMAGE}, command: /site/wrap.sh /etc/kafka/docker/run", "unknown"),
    ],
)
def test_metrics_are_missing_only_if_every_input_was_read(
    tree: Tree, service: str, status: str
) -> None:
    environment = "{KAFKA_PROCESS_ROLES: broker, KAFKA_LISTENERS: 'PLAINTEXT://:9092'}"
    patch = "RUN sed -i 's|-server|-javaagent:/jmx.jar|' /opt/kafka/bin/kafka-run-class.sh"
    files = {
        "compose.yaml": f"services:\n  kafka: {{{service}, environment: {environment}}}\n",
        "plain/Dockerfile": f"FROM {IMAGE}\n",
        "patched/Dockerfile": f"FROM {IMAGE}\n{patch}\n",
    }
    tree(files)
    assert statuses("monitoring") == [status]
    tree({"rules.yaml": RULES})
    assert statuses("monitoring") == [status]


@pytest.mark.parametrize(
    ("job", "status"),
    [
        ("kubernetes_sd_configs: [{role: pod}]", "met"),
        ("kubernetes_sd_configs: [{role: endpoints, namespaces: {names: [kafka]}}]", "met"),
        ("kubernetes_sd_configs: [{role: pod, namespaces: {names: [web]}}]", "not-met"),
        (
            "kubernetes_sd_configs: [{role: pod}]\n    relabel_configs: "
            "[{action: keep, source_labels: [__meta_kubernetes_pod_label_app], regex: web}]",
            "unknown",
        ),
        ("kubernetes_sd_configs: [{role: node}]", "unknown"),
        ("static_configs: [{targets: ['localhost:9090']}]", "unknown"),
    ],
)
def test_scrape_job_counts_only_if_it_looks_for_the_pods(tree: Tree, job: str, status: str) -> None:
    jobs = f"scrape_configs:\n  - job_name: platform\n    {job}\n"
    tree({"kafka.yaml": KAFKA, "rules.yaml": RULES, "prometheus.yml": jobs})
    assert statuses("monitoring") == [status]


@pytest.mark.slow
@pytest.mark.parametrize("kafka_path", ["bus/templates/kafka.yaml", "kafka.yaml"])
@pytest.mark.parametrize(
    ("template", "status"),
    [
        ('{{ .Files.Get "alerts/rules.yaml" }}', "met"),
        ('{{ range $path, $_ := .Files.Glob "alerts/*" }}{{ $.Files.Get $path }}{{ end }}', "met"),
        ('{{ if .Values.alerts }}{{ .Files.Get "alerts/rules.yaml" }}{{ end }}', "unknown"),
        ("", "unknown"),
    ],
)
def test_rule_file_of_a_chart_needs_a_template(
    tree: Tree, kafka_path: str, template: str, status: str
) -> None:
    chart = {
        "bus/Chart.yaml": "{apiVersion: v2, name: bus, version: 1.0.0}",
        "bus/alerts/rules.yaml": RULES,
        "bus/templates/rules.yaml": template,
    }
    tree({**chart, kafka_path: KAFKA})
    assert statuses("monitoring") == [status]


@pytest.mark.parametrize(
    ("expression", "status"),
    [
        ("${QUERY}", "unknown"),
        ("max(${METRIC}) > 0", "unknown"),
        ("{{ offline_query }}", "unknown"),
        ('kafka_controller_kafkacontroller_value{name="${NAME}"} > 0', "unknown"),
        ("node_load1 > ${LIMIT}", "not-met"),
    ],
)
def test_alert_on_an_unknown_metric_may_be_the_missing_one(
    tree: Tree, expression: str, status: str
) -> None:
    offline = "kafka_controller_kafkacontroller_offlinepartitionscount > 0"
    tree({**MONITORED, "rules.yaml": RULES.replace(offline, f"'{expression}'")})
    assert statuses("monitoring") == [status]
