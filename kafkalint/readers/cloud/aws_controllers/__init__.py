"""Amazon MSK as resources of Kubernetes, which Crossplane or AWS's own controllers create."""

from __future__ import annotations

from collections.abc import Sequence

from kafkalint.core.regex import regex
from kafkalint.readers.interface import Reading, SourceFile, Workspace

NAME = "aws-controllers"
_OF_MSK = regex(rb"kafka\.(?:services\.k8s\.aws|aws\.(?:m\.)?(?:upbound|crossplane)\.io)/")


def claims(path: str, content: bytes) -> bool:
    """Whether a resource in it is of one of the API groups for MSK."""
    return path.endswith((".yaml", ".yml", ".json")) and _OF_MSK.search(content) is not None


def read(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """The clusters that the resources of each folder describe."""
    from kafkalint.readers.cloud.aws_controllers.controlled_clusters import read_manifests

    return read_manifests(files)
