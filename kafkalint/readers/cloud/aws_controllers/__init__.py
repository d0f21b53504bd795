"""Reader for Amazon MSK resources of Crossplane and AWS Controllers for Kubernetes."""

from __future__ import annotations

from kafkalint.core.regex import regex
from kafkalint.readers.interface import reader

NAME = "aws-controllers"
_MSK_API_GROUP = regex(rb"kafka\.(?:services\.k8s\.aws|aws\.(?:m\.)?(?:upbound|crossplane)\.io)/")


def claims(path: str, content: bytes) -> bool:
    """Return whether a YAML or JSON file mentions an MSK API group."""
    return path.endswith((".yaml", ".yml", ".json")) and _MSK_API_GROUP.search(content) is not None


read = reader("kafkalint.readers.cloud.aws_controllers.clusters")
