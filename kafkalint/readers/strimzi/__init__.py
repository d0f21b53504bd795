"""Resources of the Strimzi operator: Kafka clusters on Kubernetes."""

from kafkalint.core.word_patterns import OnLinesWith
from kafkalint.readers.interface import Traits, reader
from kafkalint.readers.kubernetes import MANIFEST_READERS
from kafkalint.syntax.manifest_files import is_named_manifest

NAME = "strimzi"

_API = b"kafka.strimzi.io/"  # the slash excludes the large CRD files

_ADDRESS = b"-kafka-bootstrap"  # the Service that clients connect to
_OPERATOR = (b"strimzi-kafka-operator", b"strimzi/operator:")  # its chart and its image
_EXPORTER_RULES = OnLinesWith(
    (b"pattern", b"lowercaseoutput", b"metric", b"jmx", b"exporter"),
    rb"pattern|lowercaseOutput|name\"?: [\w\"'.-]{0,100}(?:metric|jmx|exporter)",
)
"""The content or the name of a ConfigMap for the JMX exporter."""
_STATIC_STORAGE = OnLinesWith(
    (b"persistentvolume", b"no-provisioner"),
    rb"kind\"?: *[\"']?PersistentVolume\b|kubernetes\.io/no-provisioner",
)


def claims(path: str, content: bytes) -> bool:
    """Return whether the file may define or refer to Strimzi resources, or hold what they use."""
    if path.endswith(".tf"):
        return b"helm_release" in content and _OPERATOR[0] in content
    if not is_named_manifest(path):
        return False
    if b"ConfigMap" in content and b"kind" in content and _EXPORTER_RULES.search(content):
        return True
    if b"cert-manager.io/v" in content and b"secretName" in content:
        return True
    marks = (_API, _ADDRESS, *_OPERATOR)
    return any(mark in content for mark in marks) or _STATIC_STORAGE.search(content) is not None


read = reader(f"{__name__}.resources", lambda file: "kafka.strimzi.io" in file.text.plain)
# Topics, users and the operator are often in other overlays or releases than their Kafka.
TRAITS = Traits(context=MANIFEST_READERS, group=lambda file: None)
