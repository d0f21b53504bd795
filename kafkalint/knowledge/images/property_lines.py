"""Lines of a properties file as an image writes them and as Java reads them back."""

from __future__ import annotations

from contextlib import suppress

from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.knowledge.secrets.detection import is_secret

_UNUSUAL = regex(r"[\\\r\n]|\A[^= \t\f]*+[ \t\f]")


def lines(key: str, value: Value[str]) -> list[tuple[str, Value[str]]]:
    """The entries that Java reads where an image printed `key=value` without any escaping.

    One, trimmed, as a rule. A backslash is an escape, though, and a line break ends an entry and
    begins another, in the key as well.
    """
    text = value.data.strip() if value.is_known else ""
    entries = [(key, text)]
    if _UNUSUAL.search(line := f"{key}={text}"):
        from kafkalint.core.errors import SyntaxProblem
        from kafkalint.syntax import properties
        from kafkalint.syntax.text import Text

        with suppress(SyntaxProblem):
            entries = [(each.key, each.value.strip()) for each in properties.read(Text("", line))]
    return [(name, value.with_data(data) if value.is_known else value) for name, data in entries]


def listen_everywhere(advertised: str) -> str:
    """advertised.listeners with every host as 0.0.0.0, as images derive `listeners`.

    Source: get_kafka_listeners in confluentinc/confluent-docker-utils, docker_utils/cub.py;
    docker/resources/common-scripts/configure in apache/kafka.
    """
    first, *others = advertised.split("://")
    return "://".join([first, *(_anywhere(other) for other in others)])


def _anywhere(address: str) -> str:
    """ "host:9092,NEXT" with 0.0.0.0 before its first colon; a placeholder may hold colons."""
    depth = 0
    for index, character in enumerate(address):
        if character == ":" and depth == 0:
            return f"0.0.0.0{address[index:]}"
        depth += {"{": 1, "}": -1}.get(character, 0)
    return address


def conceal(key: str, value: Value[str]) -> Value[str]:
    """The value, marked where its key says that it is a secret."""
    return value.as_secret() if not value.sensitive and is_secret(key, value.data) else value
