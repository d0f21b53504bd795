"""Settings that need a look: unknown, for topics, removed, deprecated or rejected.

Most settings are plainly valid, and evaluating rules on each of them would be slow. The subject
"invalid-setting" lists only the others, and those whose validity depends on other settings or on
an unknown version.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import lru_cache

from kafkalint.facts import fact, once, subject
from kafkalint.facts.listeners.resolved_listeners import listeners
from kafkalint.facts.msk.msk_clusters import is_rejected_by_msk
from kafkalint.facts.nodes.node_roles import is_kraft
from kafkalint.facts.nodes.possible_versions import agree, possible_versions
from kafkalint.facts.settings.conflicting_settings import conflict, has_checks
from kafkalint.formats.placeholders import placeholder
from kafkalint.kafka import versions
from kafkalint.kafka.definitions import corrections, foreign_keys, history, validation
from kafkalint.kafka.definitions import settings as kafka_settings
from kafkalint.model import Cluster, Node, Setting, Variable
from kafkalint.regex import regex
from kafkalint.values import Origin, Value, known, quotable, unknown

ELSEWHERE = frozenset({"controller.quorum.bootstrap.servers"})
"""Keys that other rules report if the version does not have them."""

_CONFLUENTS = ("confluent.balancer.", "confluent.license", "confluent.metadata.", "confluent.tier.")
_GUARDS = ("authorizer.", "delegation.", "password.", "sasl.", "ssl.", "super.", "zookeeper.set.")
_ADDRESSES = ("zookeeper.connect", "advertised.host.name", "host.name")
"""Settings without a type of their own that stop Kafka if there are quotes around them."""
_QUOTED = regex(r"""\s*(["'])(.+)\1\s*""")
_NO_COMMA = regex(r"(?<=\w)(?:;|[ \t])(?=[A-Za-z0-9.-]{1,253}:\d)")
_TOKEN = regex(r"[A-Z][A-Z0-9]+(?:_[A-Z0-9]+)*")
_NUMBERS = ("int", "short", "long", "double")
_TO_BE_REPLACED = regex(
    r"(?i)\b(to be (overrid|replac|fill|set|defin)|override|(replace|change).?me|fixme|todo)\w*"
)


@subject("invalid-setting")
def all_invalid_settings(cluster: Cluster) -> Iterable[Setting]:
    """Every written setting that may be invalid, deprecated or without effect."""
    return (setting for node in cluster.nodes for setting in invalid_settings(node))


@fact
def invalid_settings(node: Node) -> tuple[Setting, ...]:
    """Written settings of a Kafka node that may be invalid, deprecated or without effect."""
    suspects = []
    for key, value in node.settings.items() if node.software == "kafka" else ():
        if _is_written(key, value, node):
            fits = _fits(key, value.or_else(None), possible_versions(node))
            place = value.origins[0] if value.origins else node.anchor
            setting = Setting(key, place, node=node, value=value)
            if not fits or (has_checks(key) and conflict(setting).or_else(True)):
                suspects.append(setting)
    return tuple(suspects)


def _is_written(key: str, value: Value[str], node: Node) -> bool:
    """Whether a user set it: it has a place of its own, and is not from an image or a platform."""
    if value.is_unknown:
        supplied = f"default of {key} " in value.reason  # which one it is depends on something
        return bool(value.origins) and value.origins[0] != node.anchor and not supplied
    return not (value.is_default or value.is_absent)


@lru_cache(maxsize=8192)
def _fits(key: str, text: str | None, possible: tuple[str, ...]) -> bool:
    """Whether each version has `key`, not deprecated, and accepts `text`."""
    if not kafka_settings.exists_in_any_version(key):
        return not is_only_topic_key(key) and bool(foreign_keys.owner(key))
    if _slip(key, text or "")[0]:
        return False
    deprecated = history.deprecated_in(key)
    if deprecated and _is_from(possible[-1], deprecated):
        return False
    is_literal = text is not None and placeholder(text) is None
    changed = {possible[0], *kafka_settings.history(key)}
    return all(
        kafka_settings.definition(key, version) is not None
        and not (
            validation.fault(key, text or "", version)
            if is_literal
            else validation.is_particular(key, version)
        )
        for version in possible
        if version in changed
    )


def is_only_topic_key(key: str) -> bool:
    """Whether topics have the setting and brokers do not."""
    exists = kafka_settings.exists_in_any_version
    return exists(key, "topic") and not exists(key)


def variable_of(setting: Setting) -> Variable | None:
    """The last container variable that maps to the key of the setting."""
    return _variables_by_key(setting.node).get(setting.name)


@once
def _variables_by_key(node: Node) -> dict[str, Variable]:
    written = node.container.variables if node.container else ()
    return {variable.key: variable for variable in written}


@fact
def written_as(setting: Setting) -> str:
    """The key, after the variable that sets it if there is one."""
    variable = variable_of(setting)
    is_same = variable is not None and variable.value.origins == setting.value.origins
    return f"{variable.name} ({setting.name})" if variable and is_same else setting.name


def _places(setting: Setting) -> tuple[Origin, ...]:
    """The places of the setting and, if written, of the version."""
    version = (one for one in setting.node.version.origins if one != setting.node.anchor)
    return tuple(dict.fromkeys((setting.anchor, *version)))


@fact
def missing_reason(setting: Setting) -> Value[str]:
    """Why the node's version does not have the setting; "" if it does.

    An unknown version is assumed to be recent enough for the setting.
    """
    key, node, came = setting.name, setting.node, kafka_settings.since(setting.name)
    if (
        key in ELSEWHERE
        or not (came or history.removed_in(key))
        # a node that cannot start without ZooKeeper is reported itself
        or (key.startswith("zookeeper.") and is_kraft(node).or_else(False) is False)
        or (is_of_msk(node) and is_rejected_by_msk(setting))
        # Cluster Linking encrypts with it
        or (key.startswith("password.encoder.") and is_of_confluent(node))
    ):
        return known("", *setting.value.origins)
    possible = [
        version
        for version in possible_versions(node)
        if not came or _came_later(setting) or _is_from(version, came)
    ]
    return agree([_absence(key, version) for version in possible], node).at(_places(setting))


def is_of_msk(node: Node) -> bool:
    """Whether MSK validates the settings before any broker reads them."""
    return node.cluster.platform.startswith("msk")


@fact
def is_of_confluent(node: Node) -> bool:
    """Whether it runs Confluent Server, which has additional settings."""
    image = node.container.image if node.container else None
    if image and image.family:
        return image.family in ("cp-server", "cp-enterprise-kafka")
    return any(key.startswith(_CONFLUENTS) for key in node.settings)


def _absence(key: str, version: str) -> str:
    if kafka_settings.definition(key, version) is not None:
        return ""
    gone, came = history.removed_in(key), kafka_settings.since(key)
    if history.is_ancient(key) or (gone and _is_from(version, gone)):
        return f"removed in Kafka {gone}"
    if not kafka_settings.exists_in_any_version(key):
        return ""
    if came and not _is_from(version, came):
        return f"it needs Kafka {came} or later, not {version}"
    return f"not available in Kafka {version}"


def _is_from(version: str, lowest: str) -> bool:
    return (versions.parts(version) or versions.FIRST) >= (versions.parts(lowest) or versions.FIRST)


@fact
def consequence(setting: Setting) -> str:
    """The effect of a setting that was removed, as the rest of a sentence."""
    effect = history.advice(setting.name).left_in
    return f"; {effect}" if effect and not _came_later(setting) else ""


def _came_later(setting: Setting) -> bool:
    """Whether the node's version is too old for the key, not too new."""
    came = kafka_settings.since(setting.name)
    return bool(came) and not _is_from(possible_versions(setting.node)[-1], came)


@fact
def successor(setting: Setting) -> str:
    """The replacement of the setting; "" if there is none."""
    if _came_later(setting):
        return history.predecessor(setting.name, possible_versions(setting.node)[-1])
    return history.advice(setting.name).instead


@fact
def is_harmless_leftover(setting: Setting) -> bool:
    """Whether ignoring it changes nothing, for example because its successors are set."""
    advice = history.advice(setting.name)
    successors = {word for word in advice.instead.split() if "." in word or word == "listeners"}
    are_set = bool(successors) and successors <= setting.node.settings.keys()
    return not _came_later(setting) and (advice.is_harmless or are_set)


@fact
def is_of_minor_importance(setting: Setting) -> bool:
    """Whether it is new, long removed or less important to Kafka, and no security setting."""
    name = kafka_settings.base_key(setting.name)
    if name.startswith(_GUARDS):
        return False
    if _came_later(setting) or history.is_ancient(name):
        return True
    gone = kafka_settings.removed_in(name)
    definition = kafka_settings.definition(name, versions.before(gone) if gone else versions.NEWEST)
    return definition is not None and definition.importance != "high"


@fact
def deprecation(setting: Setting) -> Value[str]:
    """The version that deprecated the setting; "" if it is not deprecated or already removed.

    If the version is unknown, the text also names the one that removed the setting.
    """
    key, possible = setting.name, possible_versions(setting.node)
    since, gone = history.deprecated_in(key), history.removed_in(key)
    if not since or (gone and _is_from(possible[0], gone)):
        return known("", setting.anchor)
    text = f"{since} (removed in {gone})" if gone and _is_from(possible[-1], gone) else since
    texts = [text if _is_from(version, since) else "" for version in possible]
    return agree(texts, setting.node).at(_places(setting))


@fact
def rejection_reason(setting: Setting) -> Value[str]:
    """Why Kafka rejects the value; "" if it accepts it.

    An unknown version is assumed to be recent enough for the setting.
    """
    key, node, value = setting.name, setting.node, setting.value
    open_part = placeholder(value.or_else(""))
    if not value.is_known or open_part:
        if not any(validation.is_particular(key, one) for one in possible_versions(node)):
            return known("", *value.origins)
        reason = f"{'a part of it' if value.sensitive else open_part} has no value in these files"
        return unknown(value.reason or reason, *value.origins)
    if not _is_read(setting):
        return known("", *value.origins)
    text = str(value.data)
    is_token = _TOKEN.fullmatch(text) and kafka_settings.type_of(key) in _NUMBERS
    if is_token or _TO_BE_REPLACED.search(text):  # as in broker.id=BROKER_ID
        reason = f"{text} is a placeholder whose value is not in these files"
        return unknown(reason, *value.origins)
    if slip := _slip(key, text)[0]:
        return known(f"{_shown(setting)} {slip}", setting.anchor)
    possible, came = possible_versions(node), kafka_settings.since(key)
    recent = [each for each in possible if not came or _is_from(each, came)] or possible
    fault = agree([validation.fault(key, text, version) for version in recent], node)
    if fault.or_else(""):
        return known(f"{_shown(setting)} {fault.data}", setting.anchor)
    return conflict(setting) if fault.is_known else fault.at(_places(setting))


def _slip(key: str, text: str) -> tuple[str, str]:
    """What is wrong with an address that Kafka takes as it is, and the text that was meant."""
    if key in _ADDRESSES and (inner := _QUOTED.fullmatch(text)):
        return "has quotes, which become part of the value", inner[2]
    if key == "zookeeper.connect" and _NO_COMMA.search(text):
        return "must have commas between its servers", _NO_COMMA.sub(",", text)
    return "", ""


def _is_read(setting: Setting) -> bool:
    """Whether Kafka reads it: a listener's own key only if the node has that listener."""
    if not setting.name.startswith("listener.name."):
        return True
    name, _, rest = setting.name.removeprefix("listener.name.").partition(".")
    newest = possible_versions(setting.node)[-1]
    names = [listener.name.lower() for listener in listeners(setting.node)]
    return name in names and kafka_settings.definition(rest, newest) is not None


def _shown(setting: Setting) -> str:
    unnamed = f"the value of {setting.name}"
    if setting.value.sensitive:
        return unnamed
    text = " ".join(str(setting.value.data).split()) or '""'
    return quotable(f"{setting.name}={text}", unnamed)


@fact
def intended_value(setting: Setting) -> str:
    """The value that was probably intended; "" if that is unclear."""
    if not setting.value.is_known or setting.value.sensitive:
        return ""
    if meant := _slip(setting.name, str(setting.value.data))[1]:
        return meant
    newest = possible_versions(setting.node)[-1]
    return corrections.meaning(setting.name, str(setting.value.data), newest)


@fact
def correction_hint(setting: Setting) -> str:
    """The likely mistake, in parentheses; "" if that is unclear."""
    own = intended_value(setting)
    if (
        own
        and not _slip(setting.name, str(setting.value.data))[1]
        and corrections.is_commented(str(setting.value.data))
    ):
        return f" (the comment after {own} is part of the value)"
    return f" (probably intended: {own})" if own else ""
