"""Effective settings of a node: written, set by the image, or defaults of Kafka."""

from typing import Any, overload

from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.unknown_reasons import not_set_here
from kafkalint.core.values import Origin, Provenance, Value, absent, unknown
from kafkalint.knowledge import images
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.knowledge.definitions.typed_keys import BooleanKey, IntegerKey, ListKey, TextKey
from kafkalint.knowledge.images import naming
from kafkalint.model import Listener, Node, Topic
from kafkalint.syntax.placeholders import no_value, placeholder

SYNONYMS = {"node.id": "broker.id", "broker.id": "node.id"}
"""Either stands for the other where that is not written (KafkaConfig.populateSynonyms)."""

_NOT_BY_USERS = (Provenance.IMAGE, Provenance.PLATFORM)


@overload
def effective(node: Node, key: IntegerKey, scope: str = ...) -> Value[int]: ...
@overload
def effective(node: Node, key: BooleanKey, scope: str = ...) -> Value[bool]: ...
@overload
def effective(node: Node, key: ListKey, scope: str = ...) -> Value[tuple[str, ...]]: ...
@overload
def effective(node: Node, key: TextKey, scope: str = ...) -> Value[str]: ...
@overload
def effective(node: Node, key: str, scope: str = ...) -> Value[Any]: ...
def effective(node: Node, key: str, scope: str = "broker") -> Value[Any]:
    """Return the typed value of `key` on `node`: int, float, bool, str or tuple of str.

    An explicit value overrides the image's, which overrides Kafka's default for the version. If
    the version is not known, the oldest and the newest supported one must agree. Rules write
    `broker["min.insync.replicas"]`. Unknown where the text is not of the key's type.

    `scope` selects the setting definitions that give the type and the default.
    """
    memo_key = f"[{key}"
    if memo_key not in node.memo:
        node.memo[memo_key] = _resolve(node, key, scope)
    value: Value[Any] = node.memo[memo_key]
    return value


def _resolve(node: Node, key: str, scope: str) -> Value[Any]:
    raw_value = node.settings.get(key)
    if raw_value is None and key in SYNONYMS and node.software == "kafka":
        raw_value = node.settings.get(SYNONYMS[key])
    if raw_value is not None:
        return kafka_settings.parse(key, raw_value, scope)
    if node.defaults is not None and key in node.defaults:
        return kafka_settings.parse(key, node.defaults[key], scope)
    if node.incomplete_reason and (node.open_keys is None or key in node.open_keys):
        seen = not node.is_up.is_absent  # a running node that does not report it
        reason = node.incomplete_reason if seen else not_set_here(key, node.incomplete_reason)
        return unknown(reason, node.anchor)
    if node.defaults is not None:
        return absent(node.anchor)  # a running broker reports all its settings
    if node.software != "kafka":
        return absent(node.anchor)
    return kafka_settings.default(key, node.version, scope).at((unset_location(node, key),))


def unset_location(node: Node, key: str) -> Origin:
    """Return the line that switched a setting off, or else the location at which it is missing."""
    return node.switched_off.get(key) or node.settings_anchor or node.anchor


def unread_reason(owner: Node | Topic, key: str) -> Reason:
    """Return why a key that is missing from incomplete settings is unknown."""
    state = owner.is_up if isinstance(owner, Node) else owner.placement
    if state.is_absent:  # Only a running cluster reports a state.
        return not_set_here(key, owner.incomplete_reason)
    return phrase("unknown.setting-not-read", key=key, reason=owner.incomplete_reason)


def text_of(node: Node, key: str) -> Value[str]:
    """Return a setting that Kafka's ConfigDef does not have, as text; absent if it is not set."""
    value = node.settings.get(key)
    if value is None:
        is_open = node.incomplete_reason and (node.open_keys is None or key in node.open_keys)
        reason = unread_reason(node, key)
        return unknown(reason, node.anchor) if is_open else absent(node.anchor)
    gap = placeholder(value.or_else(""))
    if gap:
        return unknown(no_value(gap), *value.origins)
    return value.map(str.strip)


@overload
def effective_for(listener: Listener, key: IntegerKey, mechanism: str = ...) -> Value[int]: ...
@overload
def effective_for(listener: Listener, key: BooleanKey, mechanism: str = ...) -> Value[bool]: ...
@overload
def effective_for(
    listener: Listener, key: ListKey, mechanism: str = ...
) -> Value[tuple[str, ...]]: ...
@overload
def effective_for(listener: Listener, key: TextKey, mechanism: str = ...) -> Value[str]: ...
@overload
def effective_for(listener: Listener, key: str, mechanism: str = ...) -> Value[Any]: ...
def effective_for(listener: Listener, key: str, mechanism: str = "") -> Value[Any]:
    """Return the value of `key` for one listener, or for one of its SASL mechanisms.

    The listener's own key wins over the node's: `listener.name.<name>.<key>`, in lower case
    (AbstractConfig.valuesWithPrefixOverride). A mechanism's key has no other form than
    `listener.name.<name>.<mechanism>.<key>`, so nothing stands in for it (ChannelBuilders).
    """
    node = listener.node
    prefixed_key = f"{listener.prefix}{mechanism.lower()}{mechanism and '.'}{key}"
    if mechanism:
        is_open = prefixed_key in node.settings or node.incomplete_reason
        return effective(node, prefixed_key) if is_open else absent(listener.anchor)
    may_be_set = (
        node.incomplete_reason and node.open_keys is not None and prefixed_key in node.open_keys
    )
    if may_be_set and listener.name == "?":
        return unknown(node.incomplete_reason, node.anchor)
    return effective(node, prefixed_key if prefixed_key in node.settings or may_be_set else key)


def setting_text(node: Node, key: str) -> str:
    """Return a setting as it is written, with any placeholders; "" if it is unset or unknown."""
    value = node.settings.get(key)
    if value is None:
        return ""
    return value.or_else("")


def is_set(node: Node, key: str) -> bool:
    """Return whether a user set the key (values set by an image or a platform do not count)."""
    value = node.settings.get(key)
    return value is not None and value.provenance not in _NOT_BY_USERS and key not in node.supplied


def image_family(node: Node) -> images.Family | None:
    """Return the family of the node's container image, or None if it is not recognized."""
    image = node.container.image if node.container else None
    return images.recognise(image.repository) if image and image.repository else None


def variable_of(node: Node, key: str) -> str:
    """Return the variable that sets `key` in the node's container; "" if none does.

    For an unknown image, follow the naming convention of the existing variables.
    """
    family = image_family(node)
    if node.container is None or family is None:
        return ""
    name = naming.variable_of(family, key, node.version)
    is_bitnami = any(
        variable.name.startswith("KAFKA_CFG_") for variable in node.container.variables
    )
    return name if family.is_known or is_bitnami else name.replace("KAFKA_CFG_", "KAFKA_", 1)


def has_mounted_config(node: Node) -> bool:
    """Return whether a mounted file sets the container's listeners, overriding its variables."""
    listeners = node.settings.get("listeners")
    if (
        node.container is None
        or listeners is None
        or listeners.provenance is not Provenance.EXPLICIT
    ):
        return False
    return all(variable.key != "listeners" for variable in node.container.variables)
