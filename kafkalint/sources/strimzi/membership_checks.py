"""Resources that have no effect: no cluster takes them, or the one that they name cannot."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from kafkalint.formats import flat_settings
from kafkalint.formats.placeholders import placeholder
from kafkalint.kubernetes.fields import Field, root
from kafkalint.kubernetes.objects import KubernetesObject
from kafkalint.model import OperatorCheck
from kafkalint.regex import regex
from kafkalint.sources.strimzi.objections import Objection, check
from kafkalint.sources.strimzi.strimzi_listeners import StrimziListener
from kafkalint.sources.strimzi.strimzi_resources import CLOSE, CLUSTER_LABEL, Resources, distance
from kafkalint.values import Value, known

_BY_RESOURCES = "strimzi.io/use-connector-resources"
_INCLUDED = ("org.apache.kafka.", "io.strimzi.")
_REFERENCE = regex(r"\$\{(file|directory|env|secrets|configmaps):(?![-=?+])[^{}]+\}")
_NO_LABEL = f"it has no label {CLUSTER_LABEL}"
_OPERATORS = {"KafkaTopic": "topicOperator", "KafkaUser": "userOperator"}
_LISTENER_OF = {"tls": "tls", "tls-external": "tls", "scram-sha-512": "scram-sha-512"}


def without_cluster(kafka: KubernetesObject, resources: Resources) -> Iterator[OperatorCheck]:
    """Resources beside `kafka` that name no cluster, or one that no file describes.

    Only those in its own folder: others may be for clusters that are described elsewhere.
    """
    for each in resources.of_kind("KafkaNodePool", *_OPERATORS):
        if resources.closest(each) is not kafka or distance(each, kafka) > 1:
            continue
        label, problem = each.labels.get(CLUSTER_LABEL, ""), ""
        if not label and each.root.path not in resources.labelled:
            problem = _NO_LABEL
        elif label and label not in resources.cluster_names and not placeholder(label):
            problem = f"no Kafka is called {label}"
        if problem:
            place = root(each).get("metadata", "labels", CLUSTER_LABEL).place
            remedy = f"Set the label {CLUSTER_LABEL}: {kafka.name}"
            yield check(each, "without-effect", problem, remedy, place)


def in_other_namespaces(kafka: KubernetesObject, resources: Resources) -> Iterator[OperatorCheck]:
    """Resources that name `kafka` by their label, and are where its operators do not look."""
    for each in resources.of_kind("KafkaNodePool", *_OPERATORS):
        operator = _OPERATORS.get(each.kind, "")
        watched = root(kafka).get("spec", "entityOperator", operator, "watchedNamespace")
        is_elsewhere = (
            resources.closest(each, kafka.name) is None and distance(each, kafka) <= CLOSE
        )
        if each.labels.get(CLUSTER_LABEL) == kafka.name and is_elsewhere and watched.is_absent:
            place = root(each).get("metadata", "namespace").place
            text = f"it is in namespace {each.namespace}, but Kafka {kafka.name} is in"
            text = f"{text} {kafka.namespace}"
            yield check(each, "without-effect", text, f"Put it into {kafka.namespace}", place)


def unlabelled(
    name: str, members: Sequence[KubernetesObject], resources: Resources
) -> Iterator[OperatorCheck]:
    """Topics and users beside those of a cluster that is described elsewhere, without its label."""
    files = {each.root.path for each in members}
    for each in resources.of_kind(*_OPERATORS):
        labels = root(each).get("metadata", "labels")
        label, path = labels.get(CLUSTER_LABEL), each.root.path
        if label.is_absent and path in files and path not in resources.labelled:
            remedy = f"Set the label {CLUSTER_LABEL}: {name}"
            yield check(each, "without-effect", _NO_LABEL, remedy, label.place)


def connectors(worker: KubernetesObject, resources: Resources) -> Iterator[OperatorCheck]:
    """Those beside a `KafkaConnect` that it does not run."""
    is_only = len({each.name for each in resources.of_kind("KafkaConnect")}) == 1
    for each in resources.of_kind("KafkaConnector"):
        label = each.labels.get(CLUSTER_LABEL, "")
        if distance(each, worker) > 1 or placeholder(label) or each.root.path in resources.labelled:
            continue
        if label == worker.name and worker.annotations.get(_BY_RESOURCES, "false") == "false":
            problem = f"KafkaConnect {worker.name} has no annotation {_BY_RESOURCES}"
            remedy = f'Set the annotation {_BY_RESOURCES}: "true" in KafkaConnect {worker.name}'
            yield check(each, "without-effect", problem, remedy, root(worker).place)
        elif label == worker.name and (plugin := _unknown_to_image(worker, each)):
            problem = f"the image of KafkaConnect {worker.name} has no {plugin.data}"
            remedy = (
                f"Add the connector's archive to spec.build of KafkaConnect {worker.name},"
                " or set its spec.image to one that has it"
            )
            yield check(each, "without-effect", problem, remedy, *plugin.origins)
        elif label == worker.name and (reference := _without_provider(worker, each)):
            provider = reference.data[2:].partition(":")[0]
            problem = f"KafkaConnect {worker.name} has no config provider for {reference.data}"
            remedy = (
                f"Name {provider} in config.providers of KafkaConnect {worker.name}, and its class"
            )
            remedy += f" in config.providers.{provider}.class"
            yield check(each, "without-effect", problem, remedy, *reference.origins)
        elif label != worker.name and is_only:
            problem = f"no KafkaConnect is called {label}" if label else f"no label {CLUSTER_LABEL}"
            place = root(each).get("metadata", "labels", CLUSTER_LABEL).place
            remedy = f"Set the label {CLUSTER_LABEL}: {worker.name}"
            yield check(each, "without-effect", problem, remedy, place)


def _unknown_to_image(worker: KubernetesObject, connector: KubernetesObject) -> Value[str] | None:
    """The connector's class, where the workers run Strimzi's own image, which has only Kafka's."""
    spec, plugin = root(worker).get("spec"), root(connector).get("spec", "class").text()
    is_own = all(spec.get(key).is_absent for key in ("image", "build", "template"))
    is_other = "." in plugin.or_else("") and not plugin.data.startswith(_INCLUDED)
    return plugin if is_own and is_other else None


def _without_provider(worker: KubernetesObject, connector: KubernetesObject) -> Value[str] | None:
    """The first reference in a connector's settings that no config provider resolves."""
    listed = root(worker).get("spec", "config").get("config.providers").text()
    names = (listed.or_else("") or "").replace(" ", "").split(",")
    for _, written in flat_settings.below(connector.root):
        for match in _REFERENCE.finditer(written.text):
            if match[1] not in names and not listed.is_unknown:
                return known(match[0], written.origin)
    return None


def topics_and_users(
    spec: Field, members: Sequence[KubernetesObject], listeners: Sequence[StrimziListener]
) -> Iterator[OperatorCheck]:
    """Topics and users of a cluster that has no operator, listener or authorizer for them.

    Those further away may be for a cluster of the same name that is described elsewhere.
    """
    for each in members:
        if distance(each, spec.owner) <= CLOSE:
            for objection in _member(spec, each, listeners):
                yield check(each, "without-effect", *objection)


def _member(
    spec: Field, member: KubernetesObject, listeners: Sequence[StrimziListener]
) -> Iterator[Objection]:
    field, operator = root(member).get("spec"), _OPERATORS[member.kind]
    if spec.get("entityOperator", operator).is_absent:
        remedy = f"Add {operator}: {{}} to spec.entityOperator of the Kafka resource"
        yield f"its Kafka has no entityOperator.{operator}", remedy, root(member).place
        return
    if member.kind != "KafkaUser":
        return
    kind, acls = field.get("authentication", "type"), field.get("authorization")
    wanted = _LISTENER_OF.get(kind.word)
    offered = {each.authentication.or_else("") for each in listeners}
    is_clear = not any(each.authentication.is_unknown for each in listeners)
    if wanted and is_clear and not offered & {wanted, "custom"}:
        what = f"listener has authentication of type {wanted}"
        remedy = f"Add a {what.replace('has', 'with')} to the Kafka resource"
        yield f"no {what}", remedy, kind.place
    if acls.is_known and spec.get("kafka", "authorization").is_absent:
        text = "it has ACLs and its Kafka no authorization: the operator creates no credentials"
        remedy = "Set spec.kafka.authorization to type: simple in the Kafka resource"
        yield text, remedy, acls.place
