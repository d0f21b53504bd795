"""Remote JMX as Java configures it (sun.management.jmxremote.ConnectorBootstrap)."""

from collections.abc import Iterable, Mapping

from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, all_of, all_origins, any_of, known, unknown
from kafkalint.model import Node, platform_of
from kafkalint.model.facts import fact
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.scalar import whole_number

_PREFIX = "-Dcom.sun.management."
_WORD = regex(r"(?:\{\{[^{}]{0,300}\}\}|\$\{[^{}]{0,300}\}|\$\([^()]{0,300}\)|\S)++")
_PORT = "jmxremote.port"
_HOST = "jmxremote.host"
_PASSWORD = "jmxremote.authenticate"
_TLS = "jmxremote.ssl"
_CLIENT_CERTIFICATE = "jmxremote.ssl.need.client.auth"
_JAVA_DEFAULTS = {
    _PORT: "",
    _HOST: "",
    _PASSWORD: "true",
    _TLS: "true",
    _CLIENT_CERTIFICATE: "false",
}


@fact
def runs_on_machine(node: Node) -> bool:
    """Return whether the node's ports are those of a machine, without a container between."""
    return node.container is None and platform_of(node.cluster).runs_on_hosts


@fact
def open_jmx_port(node: Node) -> Value[int]:
    """Return the JMX port that other hosts can use without credentials; 0 if there is none."""
    properties = _management_properties(node.jvm_options)
    port = properties[_PORT]
    is_protected = _is_protected(properties)
    if port.or_else(None) == "" or is_protected.or_else(False):
        return known(0, node.anchor)
    is_protected.need()
    number = whole_number(port.need()) or 0
    return known(number, *all_origins([properties[_PASSWORD], port]))


def _is_protected(properties: Mapping[str, Value[str]]) -> Value[bool]:
    def is_enabled(name: str) -> Value[bool]:
        return properties[name].map(lambda text: text.lower() == "true")

    needs_certificate = all_of([is_enabled(_TLS), is_enabled(_CLIENT_CERTIFICATE)])
    is_local = properties[_HOST].map(is_loopback)
    return any_of([is_enabled(_PASSWORD), needs_certificate, is_local])


def _management_properties(options: Iterable[Value[str]]) -> dict[str, Value[str]]:
    """Return the properties of the JMX agent. The last option wins, and overrides its file."""
    properties: dict[str, Value[str]] = {}
    for option in options:
        if option.is_unknown:
            properties[_PASSWORD] = option
            properties.setdefault(_PORT, option)
        for word in _WORD.findall(option.or_else("")):
            name, _, text = word.strip("\"'").partition("=")
            value = option.with_data(text)
            if placeholder(word):
                value = unknown(
                    phrase("unknown.no-value", name=phrase("part.java-option")), *option.origins
                )
            if name.startswith(_PREFIX):
                properties[name.removeprefix(_PREFIX)] = value
            elif value.is_unknown and not name.startswith("-"):  # It stands for whole options.
                properties[_PASSWORD] = value

    if file := properties.get("config.file"):
        unread = unknown(phrase("monitoring.jmx-file-unread"), *file.origins)
        return dict.fromkeys(_JAVA_DEFAULTS, unread) | properties
    defaults = {name: known(text) for name, text in _JAVA_DEFAULTS.items()}
    return defaults | properties
