"""Helm charts of Kafka: values files, and the inline values of Argo CD and Flux."""

from kafkalint.core.regex import regex
from kafkalint.core.word_patterns import OnLinesWith
from kafkalint.readers.interface import SourceFile, reader
from kafkalint.readers.kubernetes.helm_files import is_helmfile

NAME = "helm"

_MARKS = regex(
    rb"(?:chart|chartRef|helm|replicaCount|brokers|controller|broker"
    rb"|overrideConfiguration|extraConfig|configurationOverrides|clientProtocol"
    rb"|offsetsTopicReplicationFactor)[\"']?\s*:"
)
_KAFKA_SECTION = OnLinesWith([b"kafka:"], rb"(?m:^) *+kafka:")
_KEY_START = regex(rb"(?<![^\s{,\"'])")  # at the start of _MARKS, it would be tried at every byte
_KAFKA_HINTS = (b"kafka", b"sentry-kubernetes", b"offsetsTopicReplicationFactor")
"""Kafka itself, a chart that bundles it, or a key that only Kafka charts have."""
_TEMPLATE = regex(rb"(?m)^\{\{-")
VALUES_FILE_KEYS = (
    "valuesFile",
    "valuesFiles",
    "valueFiles",
    "values_files",
    "additionalValuesFiles",
)
"""The keys for values files of Kustomize, Skaffold, Fleet, Helmsman, Argo CD and Ansible."""
_VALUES_FILE_KEY = regex(rb"alues?(?:F|_f)iles?:")
CHART_KEYS = ("chartPath", "chart_ref")
"""The keys for the chart of Skaffold and Ansible."""
_CHART_KEY = regex(rb"chart(?:Path|_ref):")
_RESOURCES = (b'helm_release"', b'argocd_application"')
_TOOL_KEYS = (b"apps:", b"helm:", b"targetCustomizations:", b"[apps")
"""The top-level keys of Helmsman and Fleet."""
_DEPENDENCIES = ("Chart.yaml", "requirements.yaml")


def _may_deploy_local_chart(content: bytes) -> bool:
    is_argo = b"argoproj.io/" in content and b"repoURL" in content and b"path:" in content
    is_flux = b"HelmRelease" in content and b"GitRepository" in content
    return is_argo or is_flux or b"ArtifactGenerator" in content


def claims(path: str, content: bytes) -> bool:
    """Return whether the file may set values for a Kafka chart, or pass them to it."""
    return may_hold_values(path, content) or may_pass_values(path, content)


def may_pass_values(path: str, content: bytes) -> bool:
    """Return whether the file may be that of a tool which installs a chart."""
    return may_be_installer(path) and has_installer_keywords(content)


def may_be_installer(path: str) -> bool:
    """Return whether a file has the format of such a tool."""
    return path.endswith((".yaml", ".yml", ".tf", ".toml"))


def has_installer_keywords(content: bytes) -> bool:
    """Return whether a text may have the section of a tool that installs a chart."""
    if any(resource in content for resource in _RESOURCES):
        return True
    if any(sign.search(content) for sign in (_VALUES_FILE_KEY, _CHART_KEY)):
        return True
    return content.startswith(_TOOL_KEYS) or any(b"\n" + key in content for key in _TOOL_KEYS)


def may_hold_values(path: str, content: bytes) -> bool:
    """Return whether the file may be values, a chart or a release that concerns Kafka."""
    if is_helmfile(path):
        return True
    if not path.lower().endswith((".yaml", ".yml")):
        return False
    if _TEMPLATE.search(content[:200]):
        return _may_deploy_local_chart(content)
    if not any(hint in content for hint in _KAFKA_HINTS) and "kafka" not in path:
        return _may_deploy_local_chart(content)
    if "values" in path and b"enabled: true" in content and _KAFKA_SECTION.search(content):
        return True  # It may enable Kafka in a dependency.
    keys = (_KEY_START.match(content, mark.start()) for mark in _MARKS.finditer(content))
    return path.endswith(_DEPENDENCIES) or any(keys) or _may_deploy_local_chart(content)


def may_set_values(file: SourceFile) -> bool:
    """Return whether a file may set Kafka values, rather than just belong to a chart."""
    return bool(file.text.built) or may_hold_values(file.path, file.text.plain.encode())


read = reader("kafkalint.readers.helm.known_charts", may_set_values)
