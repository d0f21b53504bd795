"""The options that the Helm charts of kafka_exporter derive from their values.

Sources: templates/deployment.yaml of prometheus-community's prometheus-kafka-exporter, and of
kafka-exporter in the exporter's own repository.
"""

from dataclasses import replace

from kafkalint.core.regex import regex
from kafkalint.core.values import known
from kafkalint.model.exporter_options import (
    CERTIFICATE,
    EXPORTER,
    MECHANISM,
    SASL,
    SERVER,
    TLS,
    ExporterOptions,
    parse_options,
)
from kafkalint.syntax.scalar import boolean
from kafkalint.syntax.tree_node import Mapping, Node, Scalar
from kafkalint.workspace import file_search
from kafkalint.workspace.access import Workspace

_SWITCHES = {"tls": TLS, "sasl": SASL}
_OTHER_SOURCES = regex(r"\b(?:valuesFrom|valueFiles)\b")
_SECURITY_VALUES = regex(r"""\b(?:tls|sasl)(?:\.enabled(?!\.)|\.scram|["']? *+[:=])""")
_MANIFEST = regex(r"(?m)^kind:")


def server_list(values: Mapping) -> Node | None:
    """Return the bootstrap addresses if the mapping holds the values of either chart."""
    return values.sequence("kafkaServer") or values.sequence("kafkaExporter", "kafka", "servers")


def options(values: Mapping, *, is_final: bool) -> ExporterOptions | None:
    """Return the options that the values render, or None if they are not those of a chart."""
    servers = server_list(values)
    if servers is None:
        return None
    settings = values.mapping("kafkaExporter") or values
    words = [EXPORTER, *(f"{SERVER}={server}" for server in _texts(servers))]
    for key, option in _SWITCHES.items():
        switch = settings.scalar(key, "enabled")
        is_on = boolean(switch) if switch and not switch.is_null else False
        if is_on is None:
            is_final = False
        elif is_on:
            words.append(option)
    if settings.word("tls", "mountPath") or settings.word("tls", "certFile"):
        words.append(f"{CERTIFICATE}=tls.crt")
    if mechanism := _mechanism(settings):
        words.append(f"{MECHANISM}={mechanism}")
    if extra_arguments := values.get("extraArgs"):
        words += _texts(extra_arguments)

    line = known(" ".join(words), servers.origin)
    parsed = parse_options(line, is_final=is_final and not values.sequence("command"))
    return parsed and replace(parsed, is_from_chart=True)


def _mechanism(settings: Mapping) -> str:
    if settings.word("sasl", "awsiam", "enabled") not in ("", "false"):
        return settings.word("sasl", "awsiam", "mechanism") or "awsiam"
    if settings.word("sasl", "scram", "enabled") not in ("", "false"):
        return settings.word("sasl", "scram", "mechanism")
    return settings.word("sasl", "mechanism") if "kafka" in settings else ""


def _texts(node: Node) -> list[str]:
    return [child.text for child in node.all() if isinstance(child, Scalar) and not child.is_null]


def may_get_other_values(path: str, content: str, workspace: Workspace) -> bool:
    """Return whether another values file, a Secret or a command may set the values of a file.

    Nothing ties such a source to the chart, so any that sets TLS or SASL counts.
    """
    if _OTHER_SOURCES.search(content) or any(f"{key}.enabled" in content for key in _SWITCHES):
        return True
    others = workspace.below(file_search.repository_root(path, workspace))
    return any(
        file_search.mentions(other, _may_set_security, workspace)
        for other in others
        if other != path and not other.endswith(".md")
    )


def _may_set_security(text: str) -> bool:
    if _MANIFEST.search(text) and "kafka-exporter" not in text:
        return False
    return _SECURITY_VALUES.search(text) is not None
