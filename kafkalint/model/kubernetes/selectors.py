"""Label selectors of Kubernetes."""

from collections.abc import Mapping

from kafkalint.core.values import Value, all_of, any_of, derive, known, negate, unknown
from kafkalint.model.inputs import Caveat
from kafkalint.model.kubernetes.objects import Field
from kafkalint.syntax.placeholders import FROM_RELEASE, literal
from kafkalint.syntax.tree_node import Scalar

_NAMESPACE_NAME = "kubernetes.io/metadata.name"
"""The only label of a namespace that is known without its manifest."""


def selects(selector: Field, labels: Mapping[str, str]) -> Value[bool]:
    """Return whether a selector matches the labels. An absent selector matches nothing."""
    if selector.is_absent:
        return known(False)
    wanted = selector.get("matchLabels").entries()
    return all_of(
        [
            *(_has_label(labels, key, field) for key, field in wanted),
            *(_holds(item, labels) for item in selector.get("matchExpressions").items()),
        ]
    )


def selects_own_pods(term: Field, labels: Mapping[str, str]) -> Value[bool]:
    """Return whether a spread constraint or an affinity term selects the pods that have it."""
    return all_of([selects(term.get("labelSelector"), labels), includes_own_namespace(term)])


def includes_own_namespace(term: Field) -> Value[bool]:
    """Evaluate `namespaces` and `namespaceSelector` (PodAffinityTerm of the Kubernetes API)."""
    listed = term.get("namespaces")
    selector = term.get("namespaceSelector")
    if reason := listed.reason or selector.reason:
        return unknown(reason, term.place)
    if selector.is_absent and not listed.items():
        return known(True)

    # Whoever applies a resource without a namespace chooses one.
    labels = {_NAMESPACE_NAME: term.owner.namespace or FROM_RELEASE}
    is_listed = any_of(_has_label(labels, _NAMESPACE_NAME, item) for item in listed.items())
    if is_listed.is_unknown:
        is_listed = unknown(Caveat("namespaces", listed.place).reason, listed.place)
    keys = [key for key, _ in selector.get("matchLabels").entries()]
    keys += [key.word for key in selector.find("matchExpressions[].key")]
    if set(keys) <= {_NAMESPACE_NAME}:
        return any_of([is_listed, selects(selector, labels)])
    return any_of([is_listed, unknown(Caveat("namespaceSelector", selector.place).reason)])


def _has_label(labels: Mapping[str, str], key: str, wanted: Field) -> Value[bool]:
    if isinstance(wanted.node, Scalar) and wanted.node.text == labels.get(key):
        return known(True)  # The same placeholder has the same value.
    texts = (Value(key), Value(labels.get(key, "")), wanted.text())
    return derive(lambda _, actual, text: actual == text, *map(literal, texts))


def _holds(expression: Field, labels: Mapping[str, str]) -> Value[bool]:
    key = expression.get("key")
    values = expression.get("values")
    if reason := key.reason or values.reason or expression.get("operator").reason:
        return unknown(reason, expression.place)
    operator: str = expression.get("operator").text().or_else("In")
    if operator in ("Exists", "DoesNotExist"):
        return known((key.word in labels) == (operator == "Exists"))
    is_listed = any_of(_has_label(labels, key.word, item) for item in values.items())
    return is_listed if operator == "In" else negate(is_listed)
