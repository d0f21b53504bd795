"""Translation of Strimzi's `spec.kafka` to Kafka settings."""

from __future__ import annotations

from kafkalint.core.values import Value, absent, known, unknown
from kafkalint.knowledge import strimzi_operator, versions
from kafkalint.model.kubernetes.fields import Field, root
from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.model.kubernetes.strimzi import DescribedKafka, Pool
from kafkalint.readers.kubernetes import node_parts
from kafkalint.readers.kubernetes.node_parts import supplied
from kafkalint.readers.kubernetes.strimzi.listeners import listener_settings, read_listeners

_STANDARD = "org.apache.kafka.metadata.authorizer.StandardAuthorizer"
_ZOOKEEPER = "kafka.security.authorizer.AclAuthorizer"
_AUTHORIZERS = {
    "opa": "org.openpolicyagent.kafka.OpaAuthorizer",
    "keycloak": "io.strimzi.kafka.oauth.server.authorizer.KeycloakAuthorizer",
}
_REPORTER = "io.strimzi.kafka.metrics.prometheus.ServerKafkaMetricsReporter"
_AGENT = "-javaagent:/opt/kafka/libs/jmx_prometheus_javaagent.jar"

SUPPLIED = frozenset({"node.id", "broker.id", "log.dirs", "authorizer.class.name"})
"""Settings that the operator generates or derives from fields other than `config`."""


def describe(
    resource: KubernetesObject, pools: tuple[Pool, ...], operator: strimzi_operator.Operator
) -> DescribedKafka:
    """Parse a `Kafka` resource."""
    spec = root(resource).get("spec")
    listeners = read_listeners(spec.get("kafka", "listeners"))
    return DescribedKafka(resource, spec, listeners, operator, pools)


def settings_of(cluster: DescribedKafka) -> dict[str, Value[str]]:
    """Return the effective Kafka settings, without those that the operator ignores."""
    kafka, names = cluster.kafka, [listener.identifier for listener in cluster.listeners]
    settings = {
        key: value
        for key, value in kafka.get("config").texts().items()
        if strimzi_operator.ignores(key, cluster.operator.releases, names) is False
    }
    settings.update(listener_settings(cluster.listeners))
    field, default = kafka.get("authorization"), _STANDARD if cluster.is_kraft else _ZOOKEEPER
    settings |= node_parts.authorization(
        field, lambda kind: _AUTHORIZERS.get(kind, default), user="User:"
    )
    if field.get("type").word == "custom":
        settings["authorizer.class.name"] = field.get("authorizerClass").text()
    rack, metrics = kafka.get("rack"), kafka.get("metricsConfig")
    if not rack.is_absent:
        reason = rack.reason or "each broker reads its zone from the label of its machine"
        settings["broker.rack"] = unknown(reason, rack.place)
    if not cluster.is_kraft:
        settings["process.roles"] = absent(kafka.place)  # whatever a template adds
        settings["zookeeper.ssl.client.enable"] = supplied("true", kafka.place, "Strimzi sets it")
    if metrics.get("type").word == "strimziMetricsReporter":
        settings["metric.reporters"] = known(_REPORTER, metrics.place)
    return settings


def metrics_agent(kafka: Field) -> list[Value[str]]:
    """Return the JVM option for the Prometheus JMX agent, if it is enabled."""
    fields = (kafka.get("metricsConfig"), kafka.get("metrics"))  # now, and in v1beta1
    field = next((candidate for candidate in fields if not candidate.is_absent), None)
    if field is None or field.get("type").word == "strimziMetricsReporter":
        return []
    return [unknown(field.reason, field.place) if field.reason else known(_AGENT, field.place)]


def patch_release(kafka: Field) -> Value[str]:
    """Return `spec.kafka.version`, or else the version that the operator reports."""
    written, running = kafka.get("version"), root(kafka.owner).get("status", "kafkaVersion")
    return (running if written.is_absent and running.is_known else written).text()


def kafka_version(kafka: Field) -> Value[str]:
    """Return the minor Kafka version."""
    written = patch_release(kafka)
    if written.is_absent:
        return unknown(
            "spec.kafka.version is not set: the operator chooses the version", kafka.place
        )
    if written.is_known and not versions.minor(written.data):
        return unknown(f"{written.data} is not a Kafka version", *written.origins)
    return written.map(versions.minor)
