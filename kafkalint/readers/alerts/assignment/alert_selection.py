"""Whether the metric and the labels of an alert select a cluster."""

from fnmatch import fnmatchcase

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, known, unknown
from kafkalint.knowledge.signals import Publisher, exporter_of
from kafkalint.model import Alert, Cluster
from kafkalint.model.facts.monitoring import namespace_of, publisher_of
from kafkalint.readers.alerts.assignment.proximity import cluster_environment
from kafkalint.readers.alerts.metric_alerts import partial_text
from kafkalint.syntax.datadog_query import ANY_TAG
from kafkalint.syntax.placeholders import placeholder
from kafkalint.workspace.environment_files import environment_of

_NAMESPACE_LABELS = ("namespace", "kubernetes_namespace", "kube_namespace")
_DATADOG_NAME_TAGS = ("cluster", "cluster_name", "kafka_cluster", "kafka_cluster_name")
_PLAIN_NAMES = regex(r"[\w|-]+")
_ARN = regex(r"arn:[^/]*:cluster/([^/]+)/.*")


def selects(alert: Alert, cluster: Cluster) -> Value[bool]:
    """Return whether an alert selects a cluster; absent if it would accept any cluster."""
    selected = _selects_by_metric(alert, cluster)
    if not selected.is_false and _may_be_in_other_region(alert, cluster):
        anchor = alert.anchor
        return unknown(phrase("monitoring.other-region", path=anchor.path, line=anchor.line))
    return selected


def _may_be_in_other_region(alert: Alert, cluster: Cluster) -> bool:
    """Compare the regions, because CloudWatch has a cluster's metrics only in its own."""
    if alert.system != "cloudwatch" or not alert.metric.is_known or cluster.provisioned is None:
        return False
    region = cluster.provisioned.region
    if region.is_known and alert.region.is_known:
        return region.data != alert.region.data
    if not alert.shares_stack_with(cluster):
        return False  # Unresolved inputs are comparable only within a stack.
    return region.known_part != alert.region.known_part or region.reason != alert.region.reason


def _selects_by_metric(alert: Alert, cluster: Cluster) -> Value[bool]:
    publisher = publisher_of(alert)
    if publisher and cluster.nodes and cluster.platform not in publisher.platforms:
        return known(False)
    is_available = _has_broker_metric(cluster, alert.metric.or_else(""))
    if not is_available.is_true:
        return is_available
    if alert.cluster_address:
        return known(
            alert.shares_stack_with(cluster) and _address(cluster) == alert.cluster_address
        )

    if publisher:
        selected = _selects_managed(alert, cluster, publisher)
    else:
        selected = _selects_by_convention(alert, cluster)
    if selected.is_absent:
        return _selects_environment(alert, cluster)
    return selected


def cluster_selector(alert: Alert) -> Value[str]:
    """Return the name or ID by which an alert on a platform's metric selects its cluster."""
    publisher = publisher_of(alert)
    if publisher is None:
        return absent()
    for label in (*publisher.name_labels, *publisher.id_labels):
        if label in alert.dimensions:
            return alert.dimensions[label]
    return absent()


def _has_broker_metric(cluster: Cluster, metric: str) -> Value[bool]:
    """Return whether a managed service lets users read a metric, if only its brokers have it."""
    if cluster.managed is None:
        return known(True)
    if metric.startswith("kafka.replication."):  # The Datadog Agent reads these over JMX.
        return known(False)
    is_scraped = exporter_of(metric) in ("jmx", "msk") or metric.startswith("aws.msk.")
    if is_scraped and cluster.managed.open_monitoring.is_false:
        return unknown(phrase("monitoring.open-monitoring-off"))
    return known(True)


def _address(cluster: Cluster) -> str:
    return cluster.provisioned.address if cluster.provisioned else ""


def _selects_managed(alert: Alert, cluster: Cluster, publisher: Publisher) -> Value[bool]:
    """Compare the labels that the platform sets itself, so that a difference is certain."""
    for label in publisher.name_labels:
        excluded = alert.exclusions.get(label, "")
        if not placeholder(excluded) and _matches(alert, excluded, cluster.name):
            return known(False)
    selector = cluster_selector(alert)
    if selector.is_absent or (
        alert.system != "cloudwatch" and selector.known_part in ("*", ".*", ".+")
    ):
        return absent()

    has_known_name = _address(cluster) not in ("", cluster.name)
    if has_known_name and publisher.name_labels:
        pattern = _ARN.sub(r"\1", partial_text(selector))
        if pattern and not _matches(alert, pattern, cluster.name):
            return known(False)
        if selector.is_known and not placeholder(pattern):
            return known(True)
    if selector.is_unknown:
        return selector.propagate()
    return unknown(phrase("monitoring.maybe-selected", selected=str(selector.known_part)))


def _matches(alert: Alert, pattern: str, name: str) -> bool:
    """Return whether a name may match the value of a label. A placeholder matches anything."""
    if alert.system == "cloudwatch" and not placeholder(pattern):
        return pattern == name
    while tag := placeholder(pattern):
        pattern = pattern.replace(tag, "*")
    pattern = pattern.strip("^()$").replace(".*", "*").replace(".+", "?*")
    # Datadog converts tags to lower case.
    return any(fnmatchcase(name.lower(), part) for part in pattern.lower().split("|"))


def _selects_by_convention(alert: Alert, cluster: Cluster) -> Value[bool]:
    """Compare labels that users can set freely, so that a difference only raises a doubt."""
    identity = dict.fromkeys(_NAMESPACE_LABELS, namespace_of(cluster))
    if cluster.platform == "strimzi":
        identity["strimzi_io_cluster"] = cluster.name
    if alert.system == "datadog":
        identity |= dict.fromkeys(_DATADOG_NAME_TAGS, cluster.name)

    result: Value[bool] = absent()
    for label, actual in identity.items():
        if not actual:
            continue
        if actual in alert.exclusions.get(label, "").split("|"):
            return unknown(phrase("monitoring.excluded", label=label, actual=actual))
        dimension = alert.dimensions.get(label, absent())
        if dimension.is_unknown:
            return dimension.propagate()
        selected = dimension.or_else("")
        if not _PLAIN_NAMES.fullmatch(selected.strip(".*")):
            continue
        if not _matches(alert, selected, actual):
            reason = phrase("monitoring.other-label", label=label, selected=selected, actual=actual)
            return unknown(reason)
        result = known(True)
    return result


def _selects_environment(alert: Alert, cluster: Cluster) -> Value[bool]:
    """Return an unknown value if an alert without a cluster's name may still exclude it."""
    if alert.unknown_dimensions_reason:
        return unknown(alert.unknown_dimensions_reason)
    if ANY_TAG in alert.dimensions:
        return alert.dimensions[ANY_TAG].propagate()
    actual = cluster_environment(cluster)
    for label in ("env", "environment"):
        selected = alert.dimensions.get(label, absent()).or_else("")
        if environment_of(selected) not in ("", actual):
            reason = phrase("monitoring.other-label", label=label, selected=selected, actual=actual)
            return unknown(reason)
    return absent()
