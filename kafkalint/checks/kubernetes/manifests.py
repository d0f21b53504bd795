"""Checks of what Kustomize or the Kubernetes API rejects, whichever platform a manifest is for."""

from kafkalint.checks import Problem, Problems, check
from kafkalint.model import DeclaredResource
from kafkalint.model.kubernetes.resources import DuplicateKeys, NodeWorkload
from kafkalint.syntax import scalar
from kafkalint.syntax.tree_node import Scalar


@check
def rejected(resource: DeclaredResource) -> Problems:
    """Yield the problems for which a manifest of the cluster cannot be applied."""
    if isinstance(resource, DuplicateKeys):
        for key, origins in resource.keys.items():
            yield Problem("key-duplicate", origins, key)
    elif isinstance(resource, NodeWorkload):
        yield from _mistyped_variables(resource)


def _mistyped_variables(workload: NodeWorkload) -> Problems:
    """Check all containers, since a variable of any of them invalidates the workload."""
    pod = workload.pod
    for variable in (*pod.find("initContainers[].env[]"), *pod.find("containers[].env[]")):
        value = variable.get("value")
        if not value.is_known or not isinstance(value.node, Scalar):
            continue
        if not _is_string(value.node, is_kustomized=workload.is_kustomized):
            yield Problem("variable-not-string", [value.node.origin], variable.get("name").word)


def _is_string(value: Scalar, *, is_kustomized: bool) -> bool:
    """Return whether Kubernetes receives a string.

    kubectl and Helm parse YAML 1.1, in which `yes` and `off` are booleans. Kustomize quotes them.
    """
    if value.tag or scalar.is_text(value):
        return True
    is_word = scalar.boolean(value) is not None and value.text.lower() not in ("true", "false")
    return is_kustomized and is_word
