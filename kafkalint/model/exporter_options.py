"""The command line of danielqsj/kafka_exporter.

Options are its only way to switch on TLS and SASL. It takes just the password and a few provider
settings from variables. Source: kafka_exporter.go in 1.2.0 to 1.9.0.
"""

from collections.abc import Mapping

from kafkalint.core.record import Record
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value
from kafkalint.model.addresses import Address, find_addresses, port_of
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.scalar import whole_number

EXPORTER = "kafka_exporter"
"""Its name in `schemas/data/alerts.yaml`."""
DEFAULT_PORT = 9308
MECHANISMS = {
    "SCRAM-SHA-512": "scram-sha512",
    "SCRAM-SHA-256": "scram-sha256",
    "PLAIN": "plain",
    "GSSAPI": "gssapi",
    "OAUTHBEARER": "oauthbearer",
    "AWS_MSK_IAM": "awsiam",
}
"""The values of `--sasl.mechanism`, by Kafka's name of the mechanism."""

TLS = "--tls.enabled"
SASL = "--sasl.enabled"
CERTIFICATE = "--tls.cert-file"
MECHANISM = "--sasl.mechanism"
SERVER = "--kafka.server"

_PUBLISHED_IMAGE = regex(r"(?:\A|/)(?:danielqsj|bitnami|bitnamilegacy)/kafka-exporter(?:[:@]|\Z)")
_PROGRAM = regex(r"(?:[^=]*/)?kafka[-_]exporter")
_WORD = regex(r"""(?:\{\{[^{}]{0,300}\}\}|[^\s\\])++""")
_OPTION = regex(r"(?P<name>--[\w.-]+)(?:=(?P<value>.*))?")
_SWITCH = regex(r"enable|handshake|skip-tls-verify|show-all|consumelag|disable|allow-|--no-")
"""In the names of the options that take no value."""


class ExporterOptions(Record):
    """The options of one kafka_exporter.

    Attributes:
        values: The values of each option, by its name with dashes. They may hold a password.
        is_complete: False if a variable, a template, a script or another file may add options.
        is_from_chart: Whether the user sets Helm values instead of options.
    """

    values: Mapping[str, list[str]]
    origins: tuple[Origin, ...]
    is_complete: bool
    is_from_chart: bool = False

    @property
    def servers(self) -> list[Address]:
        """The bootstrap addresses that are written out."""
        return list(find_addresses(" ".join(self.values.get(SERVER, ()))))

    @property
    def mechanism(self) -> str | None:
        """The SASL mechanism in lower case; "" if it is not set, and None if it is unresolved."""
        mechanism = "".join(self.values.get(MECHANISM, ()))
        return None if _is_unresolved(mechanism) else mechanism.lower()

    @property
    def port(self) -> int | None:
        """The port on which it serves metrics, or None if that is unknown."""
        addresses = self.values.get("--web.listen-address")
        if addresses:
            return whole_number(port_of(addresses[-1]))
        return DEFAULT_PORT if self.is_complete else None


def parse_options(line: Value[str], image: str = "", *, is_final: bool) -> ExporterOptions | None:
    """Parse a command line; return None if nothing shows that it is that of kafka_exporter.

    Args:
        line: The entry point and its arguments, or only the arguments of the image's entry point.
        image: The reference of the container's image, or "" outside a container.
        is_final: Whether no other file or build may change the line or the program.
    """
    words = [word.strip("'\"") for word in _WORD.findall(line.or_else(""))]
    starts_program = _PUBLISHED_IMAGE.search(image) is not None
    for index, word in enumerate(words):
        if word.startswith("--"):
            break
        if _PROGRAM.fullmatch(word):
            words = words[index + 1 :]
            starts_program = True
            break

    values, has_other_words = _by_option(words)
    if not starts_program and SERVER not in values:
        return None
    is_complete = is_final and starts_program and not has_other_words and not line.is_unknown
    return ExporterOptions(values, line.origins, is_complete)


def _by_option(words: list[str]) -> tuple[dict[str, list[str]], bool]:
    """Return the values of each option, and whether another word may stand for further options."""
    values: dict[str, list[str]] = {}
    has_other_words = False
    awaiting_value = ""
    for word in words:
        option = _OPTION.fullmatch(word)
        if option is None and awaiting_value:
            values[awaiting_value].append(word)
            awaiting_value = ""
        elif option is None:
            has_other_words = True
        else:
            name, value = option.groups()
            if name in (TLS, SASL):
                name = word  # With a value, even `=true`, it is another word than the switch.
            values.setdefault(name, [])
            if value is not None:
                values[name].append(value.strip("'\""))
            awaiting_value = name if value is None and not _SWITCH.search(name) else ""
    return values, has_other_words


def _is_unresolved(text: str) -> bool:
    return "$" in text or placeholder(text) is not None
