"""Kubernetes manifests that run a Kafka or ZooKeeper image themselves, without an operator."""

from kafkalint.core.regex import regex
from kafkalint.readers.interface import SourceFile, Traits, reader
from kafkalint.readers.kubernetes import MANIFEST_READERS
from kafkalint.syntax.escapes import has_keyword
from kafkalint.syntax.manifest_files import FLUX_API, is_kustomization, is_named_manifest

NAME = "kubernetes"

_IMAGE = regex(
    r"image[\"']?\s*:(?:\s*(?:[&!>|]\S*\s+){0,3}(?!.*\{\{-?\s*(?:include|template)\b)"
    r"(?P<server>\*|.*(?:kafka|zookeeper|zk|confluentinc|broker))|.*)"
)
SERVER_FILE = "server.properties"
"""An image of any name may run the broker that a ConfigMap describes."""

_KEYWORDS = b"kafka zoo confluentinc process.roles broker.id log.dirs listeners".split()
_PORT = regex(rb"port\"?: ?\d?909[2-4]\b")
"""A Service may select brokers by any label."""
_KINDS = regex(
    rb"(?:StatefulSet|Deployment|DaemonSet|ReplicaSet|Pod|Job|CronJob|ConfigMap|Secret"
    rb"|Service|PodDisruptionBudget|PersistentVolume(?:Claim)?|StorageClass|Certificate"
    rb"|Kustomization)(?=[\"']?\s*(?:[\r\n,}#]|\Z))"
)
"""A relevant kind as a whole YAML value, after any key, tag or anchor."""
_WORD_START = regex(rb"(?<![\w./-])")  # at the start of _KINDS, it would be tried at every byte


def claims(path: str, content: bytes) -> bool:
    """Return whether the file may define or patch a broker workload or a related resource."""
    if is_kustomization(path) or (FLUX_API.encode() in content and is_named_manifest(path)):
        return True
    return (
        b"apiVersion" in content
        and is_named_manifest(path)
        and (has_keyword(content, _KEYWORDS) or _PORT.search(content.lower()) is not None)
        and any(_WORD_START.match(content, kind.start()) for kind in _KINDS.finditer(content))
    )


def has_server_image(text: str) -> bool:
    """Return whether a server image or a YAML alias follows an `image` key."""
    return any(image["server"] for image in _IMAGE.finditer(text.lower()))


def may_run_server(file: SourceFile) -> bool:
    """Return whether a manifest has the image or the configuration of a server."""
    text = file.text._replace(content=file.text.code).plain
    return SERVER_FILE in text or has_server_image(text)


read = reader("kafkalint.readers.kubernetes.workloads.manifests", may_run_server)
TRAITS = Traits(context=MANIFEST_READERS)
