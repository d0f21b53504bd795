"""Node selection of pods: required labels, zones and spot instances."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.core.hosts import is_zone_label
from kafkalint.core.values import Origin, Value, absent, all_origins, derive, known, unknown
from kafkalint.model.kubernetes.fields import Field

_LABELS = {
    "karpenter.sh/capacity-type": "spot",
    "eks.amazonaws.com/capacitytype": "spot",
    "cloud.google.com/gke-spot": "true",
    "cloud.google.com/gke-preemptible": "true",
    "kubernetes.azure.com/scalesetpriority": "spot",
    "node.kubernetes.io/lifecycle": "spot",
}
"""The spot instance labels of EKS, Karpenter, GKE and AKS, in lower case."""
_REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


def spot_label(pod: Field) -> Value[str]:
    """Return the node label that restricts a pod to spot instances, if any."""
    for value in machine_labels(pod):
        key, _, wanted = value.data.partition(": ")
        if _LABELS.get(key.lower()) == wanted.lower():
            return value
    return absent()


def machine_labels(pod: Field) -> Iterator[Value[str]]:
    """Yield the node labels that a pod requires, such as "kubernetes.io/hostname: n1"."""
    for key, field in pod.get("nodeSelector").entries():
        yield known(f"{key}: {field.word}", field.place)
    terms = pod.get("affinity", "nodeAffinity", _REQUIRED, "nodeSelectorTerms").items()
    alternatives = [dict(_required_labels(term)) for term in terms]
    for key, place in alternatives[0].items() if alternatives else ():
        if all(key in labels for labels in alternatives):
            yield known(key, place)


def allowed_zones(pod: Field) -> Value[tuple[str, ...]]:
    """Return the zones to which a pod's spec confines it; absent if it can run in any.

    The node selector and the required node affinity must both hold. The terms of the affinity are
    alternatives (Kubernetes documentation, "Assigning Pods to Nodes").
    """
    for key, field in pod.get("nodeSelector").entries():
        if is_zone_label(key):
            return field.text().map(lambda zone: (zone,))
    terms = pod.get("affinity", "nodeAffinity", _REQUIRED, "nodeSelectorTerms")
    if terms.reason:
        return unknown(terms.reason, terms.place)
    alternatives = [_zones_of_term(term) for term in terms.items()]
    if not alternatives or any(zones.is_absent for zones in alternatives):
        return absent(pod.place)
    union = derive(lambda *lists: tuple(sorted(set().union(*lists))), *alternatives)
    return union.at(all_origins(alternatives))


def _zones_of_term(term: Field) -> Value[tuple[str, ...]]:
    for expression in term.get("matchExpressions").items():
        if is_zone_label(expression.get("key").word) and expression.get("operator").word == "In":
            values = expression.get("values")
            if values.is_open or not values.items():
                return unknown(values.reason or "the list of zones is not known", values.place)
            return derive(lambda *zones: zones, *(item.text() for item in values.items()))
    return absent(term.place)


def _required_labels(term: Field) -> Iterator[tuple[str, Origin]]:
    for expression in term.get("matchExpressions").items():
        values = [item.word for item in expression.get("values").items()]
        if expression.get("operator").word == "In" and len(values) == 1:
            yield f"{expression.get('key').word}: {values[0]}", expression.place
