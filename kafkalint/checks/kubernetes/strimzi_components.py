"""Checks of the fields that Strimzi's components share: settings, resources, storage, templates.

The schemas of at least some releases accept these values. They are rejected by the operator, by a
CEL rule of the CRD, or by Kubernetes in the pod or volume claim that the operator creates.
"""

from collections.abc import Iterator, Mapping

from kafkalint.checks import Problem
from kafkalint.checks.kubernetes.strimzi_schema import is_complete, is_literal, is_resolved
from kafkalint.core.errors import InputError
from kafkalint.knowledge.strimzi_operator import Operator
from kafkalint.model.kubernetes.objects import Field, amount, root
from kafkalint.model.kubernetes.strimzi import (
    CLUSTER_LABEL,
    ENTITY_OPERATORS,
    EXTRA_METRICS,
    DescribedKafka,
    StrimziKafka,
    StrimziResource,
    volumes,
)
from kafkalint.syntax import scalar, yaml
from kafkalint.syntax.tree_node import Scalar

_SETTINGS = {
    "Kafka": (
        "spec.kafka.config",
        "spec.zookeeper.config",
        "spec.cruiseControl.config",
        "spec.extraMetrics.config",
    ),
    "KafkaConnect": ("spec.config",),
    "KafkaMirrorMaker2": ("spec.target.config",),
    "KafkaBridge": ("spec.adminClient.config", "spec.consumer.config", "spec.producer.config"),
}
"""The maps that pass through OrderedProperties.addIterablePairs. Topics do accept lists."""
_RESOURCES = {
    "Kafka": (
        "spec.kafka.resources",
        "spec.zookeeper.resources",
        "spec.cruiseControl.resources",
        "spec.kafkaExporter.resources",
        "spec.extraMetrics.resources",
        "spec.entityOperator.topicOperator.resources",
        "spec.entityOperator.userOperator.resources",
    ),
    "KafkaNodePool": ("spec.resources",),
    "KafkaConnect": ("spec.resources", "spec.build.resources"),
    "KafkaMirrorMaker2": ("spec.resources",),
    "KafkaBridge": ("spec.resources",),
}
"""The fields that pass through ModelUtils.validateComputeResources."""
_STORAGE = {
    "Kafka": ("spec.kafka.storage", "spec.zookeeper.storage"),
    "KafkaNodePool": ("spec.storage",),
}
_METRICS = {
    "Kafka": ("spec.kafka.metricsConfig", "spec.cruiseControl.metricsConfig"),
    "KafkaConnect": ("spec.metricsConfig",),
    "KafkaMirrorMaker2": ("spec.metricsConfig",),
}
_RACKS = {
    "Kafka": ("spec.kafka.rack",),
    "KafkaConnect": ("spec.rack",),
    "KafkaMirrorMaker2": ("spec.rack",),
}
_PODS = {
    "Kafka": (
        "spec.kafka.template.pod",
        "spec.zookeeper.template.pod",
        "spec.cruiseControl.template.pod",
        "spec.kafkaExporter.template.pod",
        "spec.extraMetrics.template.pod",
        "spec.entityOperator.template.pod",
    ),
    "KafkaNodePool": ("spec.template.pod",),
    "KafkaConnect": ("spec.template.pod",),
    "KafkaMirrorMaker2": ("spec.template.pod",),
    "KafkaBridge": ("spec.template.pod",),
}
"""The templates whose metadata passes through Util.mergeLabelsOrAnnotations."""
_CONTAINERS = {
    "Kafka": (
        "spec.kafka.template.kafkaContainer",
        "spec.kafka.template.initContainer",
        "spec.zookeeper.template.zookeeperContainer",
        "spec.cruiseControl.template.cruiseControlContainer",
        "spec.kafkaExporter.template.container",
        "spec.extraMetrics.template.container",
        "spec.entityOperator.template.topicOperatorContainer",
        "spec.entityOperator.template.userOperatorContainer",
    ),
    "KafkaNodePool": ("spec.template.kafkaContainer", "spec.template.initContainer"),
    "KafkaConnect": ("spec.template.connectContainer", "spec.template.initContainer"),
    "KafkaMirrorMaker2": ("spec.template.connectContainer", "spec.template.initContainer"),
    "KafkaBridge": ("spec.template.bridgeContainer", "spec.template.initContainer"),
}
"""The templates that pass through TemplateUtils.addAdditionalVolumeMounts, since Strimzi 0.43."""
_EXPORTER_BOOLEANS = (
    "lowercaseOutputName",
    "lowercaseOutputLabelNames",
    "inferCounterTypeFromName",
    "rules[].attrNameSnakeCase",
    "rules[].cache",
)
"""The options that the JMX exporter casts to Boolean (JmxCollector.loadConfig)."""
_MOUNT_PREFIX = "/mnt"
_RESERVED_DOMAIN = "strimzi.io/"


def invalid_components(resource: StrimziResource) -> Iterator[Problem]:
    """Yield the values in a resource that no release of the operator can apply."""
    for path, settings in _effective_fields(resource, _SETTINGS):
        yield from _invalid_settings(path, settings, is_kustomized=resource.is_kustomized)
    for path, resources in _effective_fields(resource, _RESOURCES):
        yield from _invalid_resources(path, resources)
    for path, storage in _effective_fields(resource, _STORAGE):
        yield from _invalid_sizes(path, storage)
    # The schemas require these two fields until other types arrive, and CEL rules after that.
    for path, metrics in _effective_fields(resource, _METRICS):
        if metrics.get("type").word == "jmxPrometheusExporter":
            yield from _missing(path, metrics, "valueFrom")
            yield from _invalid_exporter_booleans(resource, metrics)
    for path, rack in _effective_fields(resource, _RACKS):
        if rack.get("type").is_absent or rack.get("type").word == "topology-label":
            yield from _missing(path, rack, "topologyKey")
    for path, pod in _effective_fields(resource, _PODS):
        yield from _reserved_metadata(path, pod, resource.operator)
    if not resource.operator.is_before("0.43"):
        for path, container in _effective_fields(resource, _CONTAINERS):
            yield from _forbidden_mounts(path, container)


def _effective_fields(
    resource: StrimziResource, paths_by_kind: Mapping[str, tuple[str, ...]]
) -> Iterator[tuple[str, Field]]:
    if resource.manifest.kind not in paths_by_kind:
        return
    ignored = (*_ignored_paths(resource), *_unused_templates(resource))
    for path in paths_by_kind[resource.manifest.kind]:
        field = resource.get(*path.split("."))
        if is_resolved(field) and not path.startswith(ignored):
            yield path, field


def _ignored_paths(resource: StrimziResource) -> Iterator[str]:
    """Yield the fields that KRaft, node pools or the API version may have replaced."""
    if resource.manifest.version != "v1":
        yield "spec.target"
    if not isinstance(resource, StrimziKafka):
        return
    cluster = resource.kafka
    if cluster.is_kraft:
        yield "spec.zookeeper"
    if EXTRA_METRICS not in cluster.lag_exporters:
        yield "spec.extraMetrics"
    if not cluster.lacks_node_pools:
        yield "spec.kafka.storage"
    is_inherited = any(pool.field.get("resources").is_absent for pool in cluster.pools)
    if resource.manifest.version == "v1" or not (cluster.lacks_node_pools or is_inherited):
        yield "spec.kafka.resources"


def _unused_templates(resource: StrimziResource) -> Iterator[str]:
    """Yield the templates from which the operator may create no pod or container."""
    if not _has_init_container(resource):
        yield "spec.template.initContainer"
        yield "spec.kafka.template.initContainer"
    if not isinstance(resource, StrimziKafka):
        return
    for key in ("pod", "kafkaContainer", "initContainer"):
        if not _uses_shared_template(resource.kafka, key):
            yield f"spec.kafka.template.{key}"
    entity_operator = resource.get("spec", "entityOperator")
    unused = [name for name in ENTITY_OPERATORS.values() if not entity_operator.get(name).is_known]
    for name in unused:
        yield f"spec.entityOperator.template.{name}Container"
    if len(unused) == len(ENTITY_OPERATORS):
        yield "spec.entityOperator.template"


def _has_init_container(resource: StrimziResource) -> bool:
    """Return whether its pods look up their Kubernetes node, for a rack or a node port."""
    rack = resource.get("spec", "rack", "topologyKey")
    cluster = resource.kafka
    if cluster is None or resource.manifest.kind not in ("Kafka", "KafkaNodePool"):
        return rack.is_known
    roles = [role.word for role in resource.get("spec", "roles").items()]
    if resource.manifest.kind == "KafkaNodePool" and "broker" not in roles:
        return False
    has_node_port = any(listener.kind.or_else("") == "nodeport" for listener in cluster.listeners)
    return has_node_port or cluster.kafka.get("rack", "topologyKey").is_known


def _uses_shared_template(cluster: DescribedKafka, key: str) -> bool:
    """Return whether a part of `spec.kafka.template` applies with every possible operator."""
    for pool in cluster.pools:
        template = pool.field.get("template")
        override = template.get(key) if cluster.operator.is_at_least("0.49") else template
        if override.is_absent:
            return True
    return not cluster.pools


def _invalid_exporter_booleans(resource: StrimziResource, metrics: Field) -> Iterator[Problem]:
    """Yield the booleans of YAML 1.1, which the operator passes on as strings since 1.4.

    Source: JmxPrometheusExporterModel, and Strimzi's CHANGELOG.md for 1.4.0.
    """
    reference = metrics.get("valueFrom", "configMapKeyRef")
    name = reference.get("name").word
    if not name or not resource.operator.is_at_least("1.4"):
        return
    config_maps = resource.index.config_maps(resource.manifest, name)
    key = reference.get("key").word
    by_config_map = [list(_old_booleans(root(item).get("data", key))) for item in config_maps]
    if by_config_map and all(by_config_map):
        yield from by_config_map[0]


def _old_booleans(file: Field) -> Iterator[Problem]:
    if not isinstance(file.node, Scalar):
        return
    try:
        documents = yaml.read(file.node.embedded_text())
    except InputError:
        return
    for document in documents[:1]:  # The operator ignores the others.
        for path in _EXPORTER_BOOLEANS:
            for field in file._replace(node=document.root).find(path):
                if field.word.lower() in ("yes", "no", "on", "off"):
                    option = path.rpartition(".")[2]
                    correct = "true" if field.boolean().is_true else "false"
                    yield Problem("metrics-boolean-invalid", [field.place], option, correct=correct)


def _reserved_metadata(path: str, pod: Field, operator: Operator) -> Iterator[Problem]:
    # Up to Strimzi 0.33, which has no node pools, only Labels.additionalLabels checks the labels.
    allows_cluster_label = pod.owner.kind != "KafkaNodePool" and not operator.is_at_least("0.34")
    for part in ("labels", "annotations"):
        field = f"{path}.metadata.{part}"
        for key, value in pod.get("metadata", part).entries():
            if allows_cluster_label and part == "labels" and key.startswith(CLUSTER_LABEL):
                continue
            if value.is_known and key.startswith(_RESERVED_DOMAIN):
                item = f"{field}.{key}"
                yield Problem("pod-metadata-reserved", [value.place], item, key=key, field=field)


def _forbidden_mounts(path: str, container: Field) -> Iterator[Problem]:
    for mount in container.find("volumeMounts[].mountPath"):
        if is_literal(mount) and not mount.word.startswith(_MOUNT_PREFIX):
            item = f"{path}={mount.word}"
            yield Problem("mount-outside-mnt", [mount.place], item, directory=mount.word)


def _invalid_settings(path: str, settings: Field, *, is_kustomized: bool) -> Iterator[Problem]:
    for key, value in settings.entries():
        if not is_resolved(value):
            continue
        item = f"{path}.{key}"
        if not isinstance(value.node, Scalar):
            yield Problem("setting-not-scalar", [value.place], item, key=key, field=path)
            continue
        # A strategic merge patch removes the keys without any value, but keeps a written null.
        may_be_removed = is_kustomized and not value.node.text
        if value.is_absent and not may_be_removed:
            yield Problem("setting-null", [value.place], item, key=key, field=path)


def _invalid_resources(path: str, resources: Field) -> Iterator[Problem]:
    for name in ("cpu", "memory"):
        request = resources.get("requests", name)
        limit = resources.get("limits", name)
        yield from _invalid_quantity(f"{path}.requests.{name}", request)
        yield from _invalid_quantity(f"{path}.limits.{name}", limit)
        requested = amount(request.word)
        allowed = amount(limit.word)
        if requested is not None and allowed is not None and requested > allowed:
            yield Problem(
                "request-exceeds-limit",
                (request.place, limit.place),
                f"{path}.requests.{name}",
                request=request.word,
                limit=limit.word,
            )


def _invalid_sizes(path: str, storage: Field) -> Iterator[Problem]:
    is_jbod = storage.get("type").word == "jbod"
    for index, volume in enumerate(volumes(storage)):
        volume_path = f"{path}.volumes[{index}]" if is_jbod else path
        if volume.get("type").word == "persistent-claim":
            yield from _invalid_quantity(f"{volume_path}.size", volume.get("size"))


def _invalid_quantity(path: str, quantity: Field) -> Iterator[Problem]:
    is_text = isinstance(quantity.node, Scalar) and scalar.is_text(quantity.node)
    if is_text and is_literal(quantity) and amount(quantity.word) is None:
        yield Problem("quantity-invalid", [quantity.place], f"{path}={quantity.word}")


def _missing(path: str, mapping: Field, key: str) -> Iterator[Problem]:
    if is_complete(mapping) and mapping.get(key).is_absent:
        yield Problem("field-missing", [mapping.place], f"{path}.{key}")
