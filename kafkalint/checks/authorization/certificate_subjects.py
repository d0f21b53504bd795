"""The principals into which a listener turns the subjects of certificates."""

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, known, unknown
from kafkalint.knowledge import principal_mapping, versions
from kafkalint.model import Listener
from kafkalint.model.facts.encryption import effective_key
from kafkalint.model.facts.settings import text_of

COMMON_NAME_OR_KERBEROS_PRIMARY = regex(r"(?i)(?<=\bCN=)[^,]+|^[^/@=]++(?=[^@=]*@)")
_ATTRIBUTE = r'(?:CN|OU|O|L|STREET|ST|C|DC|UID|[\d.]++)=(?:\\.|[^,+"\\])*+'
CERTIFICATE_PRINCIPAL = regex(rf"User:{_ATTRIBUTE}(?:[,+]{_ATTRIBUTE})*+")
"""A subject in the form of X500Principal.getName (RFC 2253), which has no space after a comma."""
BUILDER_KEY = "principal.builder.class"
_PRINCIPAL_DEFAULTS = {
    principal_mapping.RULES_KEY: "DEFAULT",
    BUILDER_KEY: "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder",
}
# Our limit on the subjects to which mapping rules are applied, since each may be slow.
_MAX_MAPPED_SUBJECTS = 32


def rewritten_subjects(listener: Listener, users: tuple[str, ...]) -> Value[dict[str, str]]:
    """Return the subjects whose principal on a listener is not in `users`, with that principal."""
    subjects = [user for user in users if CERTIFICATE_PRINCIPAL.fullmatch(user)]
    if not subjects or may_override(listener, BUILDER_KEY):
        return known({})
    if not may_override(listener, principal_mapping.RULES_KEY):
        return known({})
    rules = text_of(listener.node, effective_key(listener, principal_mapping.RULES_KEY))
    if not rules.is_known:
        return rules.propagate()
    not_evaluated = unknown(phrase("security.mapping-rules"), *rules.origins)
    is_list_setting = versions.at_least(listener.node.version, "2.4").is_false  # KAFKA-8860
    if is_list_setting or len(subjects) > _MAX_MAPPED_SUBJECTS:
        return not_evaluated

    rewritten = {}
    for user in subjects:
        subject_name = user.removeprefix("User:")
        name = principal_mapping.mapped_name(rules.data, subject_name)
        if name is None:
            return not_evaluated
        is_unlisted = bool(name) and f"User:{name}" not in users
        if is_unlisted and not principal_mapping.may_produce(rules.data, subject_name):
            rewritten[user] = f"User:{name}"
    return known(rewritten, *rules.origins)


def may_map_subjects(listener: Listener) -> bool:
    """Return whether a certificate's principal on a listener may be other than its subject."""
    return any(may_override(listener, key) for key in _PRINCIPAL_DEFAULTS)


def may_override(listener: Listener, key: str) -> bool:
    """Return whether a key of `_PRINCIPAL_DEFAULTS` may have another value on a listener."""
    value = listener.node.settings.get(effective_key(listener, key))
    if value is not None and value.or_else("").strip() != _PRINCIPAL_DEFAULTS[key]:
        return True
    return bool(listener.node.incomplete_reason)
