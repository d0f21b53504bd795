"""Confluent for Kubernetes: clusters as resources of platform.confluent.io."""

from kafkalint.readers.interface import Traits, reader
from kafkalint.readers.kubernetes import MANIFEST_READERS
from kafkalint.syntax.manifest_files import is_named_manifest

NAME = "cfk"

_API = b"platform.confluent.io/"


def claims(path: str, content: bytes) -> bool:
    """Return whether the file may contain Confluent for Kubernetes resources."""
    return _API in content and is_named_manifest(path)


read = reader("kafkalint.readers.kubernetes.cfk.resources")
TRAITS = Traits(context=MANIFEST_READERS)
