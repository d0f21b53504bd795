"""koperator: clusters as resources of kafka.banzaicloud.io."""

from kafkalint.readers.interface import Traits, reader
from kafkalint.readers.kubernetes import MANIFEST_READERS
from kafkalint.syntax.manifest_files import is_named_manifest

NAME = "koperator"

_API = b"kafka.banzaicloud.io/"


def claims(path: str, content: bytes) -> bool:
    """Return whether the file may contain koperator resources."""
    return _API in content and is_named_manifest(path)


read = reader("kafkalint.readers.kubernetes.koperator.resources")
TRAITS = Traits(context=MANIFEST_READERS)
