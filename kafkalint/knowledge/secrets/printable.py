"""The values of settings that are proven not to be secrets, so that a command may list them."""

from kafkalint.core.quoting import is_plain_value
from kafkalint.core.regex import regex
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.knowledge.secrets.key_names import is_sensitive

_AUTHORIZER_KEYS = ("super.users", "allow.everyone.if.no.acl.found")
"""Kafka's authorizers read these themselves, so no ConfigDef has them."""
_PRINCIPALS = regex(r"(?:User:[\w .,=@*/-]{1,300}+;?\s*+)++")
_HARMLESS = regex(r"(?i:true|false)|-?\d{1,3}|(?:[a-z]\w*+\.){2,}+[A-Z]\w*+")
"""A boolean, a small number or a class name."""


def is_broker_key(key: str) -> bool:
    """Return whether a broker or one of Kafka's own authorizers reads a key."""
    return key in _AUTHORIZER_KEYS or kafka_settings.exists_in_any_version(key)


def may_print_reason(key: str, scope: str = "broker") -> bool:
    """Return whether Kafka defines a key, with another type than `password`.

    Only then is the reason for an unknown value safe, because it may quote the value.
    """
    kind = "string" if key in _AUTHORIZER_KEYS else kafka_settings.type_of(key, scope)
    return kind not in ("", "password") and not is_sensitive(key)


def is_password(key: str, scope: str = "broker") -> bool:
    """Return whether the name or the type of a key says that any value of it is a secret."""
    return is_sensitive(key) or kafka_settings.type_of(key, scope) == "password"


def is_plain_list(text: str) -> bool:
    """Return whether a text has only words, numbers, addresses or paths, or only principals."""
    items = text.split(",") if text else ()
    return all(map(is_plain_value, items)) or bool(_PRINCIPALS.fullmatch(text))


def is_printable(key: str, text: str, scope: str = "broker") -> bool:
    """Return whether the key and the shape of a setting rule out that its value is a secret.

    Args:
        key: The name of the setting.
        text: Its value.
        scope: "broker" or "topic".
    """
    if may_print_reason(key, scope):
        return is_plain_list(text)
    return not is_password(key, scope) and bool(_HARMLESS.fullmatch(text))
