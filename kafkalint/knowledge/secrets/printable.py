"""The values of settings that are proven not to be secrets, so that a command may list them."""

from __future__ import annotations

from kafkalint.core.quoting import is_plain_value
from kafkalint.core.regex import regex
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.knowledge.secrets.key_names import is_sensitive

_AUTHORIZER_KEYS = ("super.users", "allow.everyone.if.no.acl.found")
"""Kafka's authorizers read these themselves, so no ConfigDef has them."""
_PRINCIPALS = regex(r"(?:User:[\w .,=@*/-]{1,300}+;?\s*+)++")
_HARMLESS = regex(r"(?i:true|false)|-?\d{1,3}|(?:[a-z]\w*+\.){2,}+[A-Z]\w*+")
"""A boolean, a small number or a class name."""


def is_printable(key: str, text: str, scope: str = "broker") -> bool:
    """Return whether the key and the shape of a setting rule out that its value is a secret.

    Args:
        key: The name of the setting.
        text: Its value.
        scope: "broker" or "topic".
    """
    kind = "string" if key in _AUTHORIZER_KEYS else kafka_settings.type_of(key, scope)
    if kind == "password" or is_sensitive(key):
        return False
    if not kind:
        return bool(_HARMLESS.fullmatch(text))
    return not text or is_plain_value(text) or bool(_PRINCIPALS.fullmatch(text))
