"""The Kubernetes cluster and the namespace to which an Argo CD application deploys.

https://argo-cd.readthedocs.io/en/stable/operator-manual/declarative-setup/#applications
"""

from kafkalint.model.inputs import Destination
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.tree_node import Node

_LOCAL_NAME = "in-cluster"
_LOCAL_SERVER = "https://kubernetes.default.svc"
"""The name and the URL that Argo CD gives to the Kubernetes cluster in which it runs."""


def destination_of(application: Node) -> Destination:
    """Return the destination of an Application, with one spelling for each server."""
    node = application.get("spec", "destination") or application
    server = _literal(application, "server").rstrip("/").removesuffix(":443")
    name = _literal(application, "name")
    if name == _LOCAL_NAME or server.removesuffix(".cluster.local") == _LOCAL_SERVER:
        server = _LOCAL_SERVER
    return Destination(node.origin, _literal(application, "namespace"), server, name)


def _literal(application: Node, key: str) -> str:
    text = application.word("spec", "destination", key)
    return "" if placeholder(text) else text
