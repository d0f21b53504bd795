"""Reader for Amazon MSK resources of Crossplane and AWS Controllers for Kubernetes."""

from __future__ import annotations

from collections.abc import Sequence

from kafkalint.core.regex import regex
from kafkalint.readers.interface import Reading, SourceFile, Workspace

NAME = "aws-controllers"
_MSK_API_GROUP = regex(rb"kafka\.(?:services\.k8s\.aws|aws\.(?:m\.)?(?:upbound|crossplane)\.io)/")


def claims(path: str, content: bytes) -> bool:
    """Return whether a YAML or JSON file mentions an MSK API group."""
    return path.endswith((".yaml", ".yml", ".json")) and _MSK_API_GROUP.search(content) is not None


def read(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Load the MSK clusters that the custom resources in each directory define."""
    from kafkalint.readers.cloud.aws_controllers.clusters import read_manifests

    return read_manifests(files)
