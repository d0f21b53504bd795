"""Reader for Prometheus, Grafana and Datadog alerts and Prometheus scrape targets."""

from kafkalint.core.regex import regex
from kafkalint.readers.interface import Traits, reader

NAME = "prometheus"

_ENDINGS = (".yaml", ".yml", ".rules", ".rule", ".tpl", ".j2", ".tmpl", ".template")
_SERVER = regex(rb"kind:[ \"'\[]*(?:Prometheus(?:Agent)?|ThanosRuler)\b")
_KIND = regex(rb"\nkind: *[\"']?(\w*)")
_SERVICE = regex(rb"kind: *[\"']?Service\b")
_COLLECTOR = regex(
    rb"kafka(?:[-_](?:lag-)?exporter|_connect_str|Server:|Exporter:\s+kafka:|metrics|_metrics[:/])|kminion|burrow"
    rb"|ad\.datadoghq\.com/|com\.datadoghq\.ad\."
)
UNIT_ENDINGS = (".service", ".service.j2")
SCRIPT_ENDINGS = (".sh", ".sh.j2", ".sh.tpl", ".tftpl")


def claims(path: str, content: bytes) -> bool:
    """Return whether the file may define alerts, routes, scrape jobs or exporters.

    Alert files need not mention Kafka, because disk alerts are relevant too.
    """
    if path.lower().endswith(".json"):
        return b'"query"' in content and b' alert"' in content and b"kafka" in content
    if path.endswith(SCRIPT_ENDINGS):
        return b"--kafka.server" in content
    if not path.lower().endswith((*_ENDINGS, *UNIT_ENDINGS)):
        return False
    if _has_only_definitions(content):
        return False
    if b"strimzi.io/" in content and _SERVICE.search(content):
        return True  # A ServiceMonitor may reach Strimzi's pods through it.
    if b"kafka" in content and _COLLECTOR.search(content):
        return b"openAPIV3Schema" not in content or has_rules(content)
    return has_rules(content)


def _has_only_definitions(content: bytes) -> bool:
    """Return whether every resource is a CRD, whose schema has all the keywords of its kind."""
    if b"openAPIV3Schema" not in content:
        return False
    return set(_KIND.findall(b"\n" + content)) == {b"CustomResourceDefinition"}


def has_rules(content: bytes) -> bool:
    """Return whether YAML may configure Prometheus, alerts, their routes or the JMX exporter."""
    if _may_configure_server(content) or _may_define_scrape_targets(content):
        return True
    if b"DatadogMonitor" in content and b"kafka" in content:
        return True
    if b"expr:" in content:
        is_grafana_rule = b"condition:" in content and b"datasourceUid" in content
        return is_grafana_rule or b"alert:" in content
    return _may_define_routes(content) or _may_configure_jmx_exporter(content)


def _may_configure_server(content: bytes) -> bool:
    if _SERVER.search(content) and b"openAPIV3Schema" not in content:
        return True
    return b"prometheusSpec:" in content


def _may_define_scrape_targets(content: bytes) -> bool:
    # "ndpoints:" matches both `endpoints` and `podMetricsEndpoints`.
    is_monitor = b"Monitor" in content and b"ndpoints:" in content
    if is_monitor and (b"strimzi" in content or b"kafka" in content):
        return True
    return b"job_name:" in content and b"_configs:" in content


def _may_define_routes(content: bytes) -> bool:
    return b"receivers:" in content and (b"route:" in content or b"contactPoints:" in content)


def _may_configure_jmx_exporter(content: bytes) -> bool:
    has_patterns = b"rules:" in content and b"pattern" in content
    return (has_patterns or b"ObjectNames:" in content) and b"kafka." in content


read = reader("kafkalint.readers.alerts.alerting_rules")
TRAITS = Traits(group=lambda file: None, needs_clusters=True)
"""All units are read together, because routes and exporter rules apply across them."""
