"""The addresses and ports of brokers in outputs.

They prove nothing by themselves, but they can rule out a name, and identify a self-managed cluster.
"""

from collections.abc import Iterator
from dataclasses import dataclass

from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.model.facts.listeners.resolution import PROTOCOLS
from kafkalint.readers.cloud.outputs import vocabulary
from kafkalint.readers.cloud.outputs.document import Document, KeyPath
from kafkalint.readers.cloud.outputs.vocabulary import Meaning

PLAINTEXT_PORT = 9092
"""The port of Kafka's default listener, which is PLAINTEXT."""

_ADDRESS = regex(
    r"(?a)(?<![^\s,;\"'=\[])(?:(?P<scheme>[A-Za-z][\w+-]{0,40})://)?"
    r"(?P<host>[\w.-]{0,253}+|\[[\da-fA-F:]{2,45}\]):(?P<port>\d{2,5})(?![\w:.-])"
)
_PORT = regex(r"(?a)\d{2,5}")
_OTHER_SCHEMES = ("HTTP", "HTTPS", "SSH")


@dataclass(frozen=True)
class BrokerAddress:
    """A host and port in the value at `path`.

    Attributes:
        host: It is "" if the output has only a port.
        protocol: The security protocol in front of the host, or "".
        is_certain: Whether its output's name shows that it is a broker's. Otherwise only its port
            or protocol suggests that.
    """

    path: KeyPath
    value: Value[object]
    host: str
    port: int
    protocol: str = ""
    is_certain: bool = True

    @property
    def text(self) -> str:
        """The address as a client needs it."""
        return f"{self.host}:{self.port}"

    @property
    def output(self) -> KeyPath:
        """The path of the string or list that holds it."""
        if isinstance(self.path[-1], int):
            return self.path[:-1]
        return self.path


def find(document: Document) -> Iterator[BrokerAddress]:
    """Yield the addresses and ports that can be those of brokers."""
    for path, value in document.items():
        if not isinstance(value.data, str | int):
            continue
        keys = [step for step in path if isinstance(step, str)]
        if _is_properties(keys) or "." in keys[-1]:
            continue  # The model has the listeners of broker settings.
        is_certain = vocabulary.is_about_brokers(keys)
        for address in _in_value(path, value, keys, is_certain):
            if is_certain or address.port == PLAINTEXT_PORT or address.protocol:
                yield address


def _is_properties(keys: list[str]) -> bool:
    term = vocabulary.term_at(keys)
    return term is not None and term.meaning is Meaning.PROPERTIES


def _in_value(
    path: KeyPath, value: Value[object], keys: list[str], is_certain: bool
) -> Iterator[BrokerAddress]:
    text = str(value.data)
    has_port_key = any({"port", "ports"}.intersection(vocabulary.words(key)) for key in keys[-2:])
    if has_port_key and _PORT.fullmatch(text):
        yield BrokerAddress(path, value, "", int(text), is_certain=is_certain)
    for match in _ADDRESS.finditer(text):
        scheme = (match["scheme"] or "").upper()
        if scheme in _OTHER_SCHEMES:
            continue
        protocol = scheme if scheme in PROTOCOLS else ""
        host = match["host"].lower()
        yield BrokerAddress(path, value, host, int(match["port"]), protocol, is_certain)
