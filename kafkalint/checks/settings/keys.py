"""Checks for keys that a broker ignores, or will ignore after an upgrade.

They are misspelled, settings of other programs or of topics, or have been removed.
"""

from collections.abc import Iterable

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.operations.kafka_release import release
from kafkalint.checks.settings.validity import (
    invalid_settings,
    is_at_least,
    is_harmless_leftover,
    is_only_topic_key,
    is_too_new,
    required_version,
    version_origins,
)
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, known, unknown
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.knowledge.definitions import unknown_keys, validation
from kafkalint.model import Cluster, Node, Setting, Variable, platform_of
from kafkalint.model.data_coverage import unknown_definitions_reason
from kafkalint.model.facts import fact, once, subject
from kafkalint.model.facts.nodes import combine_version_results, is_kraft, possible_versions
from kafkalint.model.facts.offered_versions import upgrade_to_at_least
from kafkalint.model.facts.releases import possible_backport, possible_versions_for
from kafkalint.model.facts.settings import is_set
from kafkalint.syntax.placeholders import literal
from kafkalint.syntax.scalar import whole_number

_REPORTED_BY_OTHER_RULES = frozenset({"controller.quorum.bootstrap.servers"})
"""Keys that other rules report if the version does not have them."""

_PLUGIN_SUFFIXES = (
    *(".class", ".class.name", ".classes", ".assignors"),
    *("metric.reporters", "metrics.reporters", "security.providers"),
)
"""Suffixes of settings whose values are class names, which may be plug-ins."""
_OPTION = regex(r"--[a-z]")
_MAX_SUGGESTIONS = 100
_BUILT_IN_PACKAGES = ("org.apache.kafka.", "kafka.", "com.sun.")

_KEYS = regex(r"[\w.-]+(?: and [\w.-]+)*")
_SECURITY_PREFIXES = ("authorizer.", "sasl.", "super.")
"""Security settings, which are unsafe to rename because they may lock out clients or brokers."""
_MILLISECONDS = {"ms": 1, "seconds": 1000, "mins": 60_000, "minutes": 60_000, "hours": 3_600_000}
"""Milliseconds per unit, by key suffix."""

# Features of Confluent Server only; the community edition has other `confluent.` settings.
_CONFLUENT_PREFIXES = (
    "confluent.balancer.",
    "confluent.license",
    "confluent.metadata.",
    "confluent.tier.",
)


@check
def unknown_key(setting: Setting) -> Problems:
    """Yield what a key that brokers do not have was probably meant to be."""
    key = setting.name
    if may_be_read_elsewhere(setting).need():
        return
    if _OPTION.match(key):
        yield Problem("command-line-option", item=key)
    elif unknown_keys.clients(key):
        keys = kafka_settings.relations()["of_brokers"].get(key, [])
        is_needed = len(keys) == 1 and not is_set(setting.node, keys[0])
        yield Problem("client-setting", item=key, broker_keys=keys, is_needed=is_needed)
    elif similar := _similar_key(setting):
        yield Problem("misspelled", item=key, intended=_successor_keys(setting) or [similar])
    else:
        yield Problem("unrecognized", item=key)


@check
def topic_key(setting: Setting) -> Problems:
    """Yield a problem if only topics have the setting."""
    if is_topic_key(setting):
        code = "broker-name-differs" if broker_key(setting) else "no-broker-default"
        yield Problem(code, item=setting.name)


@check
def missing_in_version(setting: Setting) -> Problems:
    """Yield why the node's version lacks the key. An unknown version is assumed to be recent."""
    if not _depends_on_version(setting.name) or _is_exempt(setting):
        return
    backport = _possible_backport(setting)
    if backport.is_unknown:
        yield backport.at(version_origins(setting))
        return
    version = _version_without_key(setting).need()
    if not version:
        return
    if required := required_version(setting):
        upgrade = upgrade_to_at_least(setting.node, required)
        yield _outdated(
            "too-new",
            setting,
            version=version,
            since=required,
            step=upgrade.step,
            product=upgrade.product,
            target=upgrade.version,
            operator=upgrade.operator,
            needs_conversion=upgrade.needs_conversion,
        )
        return
    removed_in = unknown_keys.removed_in(setting.name)
    if removed_in and is_at_least(version, removed_in):
        version = removed_in
    code = "replaced" if _successor_keys(setting) else "removed"
    yield _outdated(code, setting, version=version)


def _depends_on_version(key: str) -> bool:
    """Return whether some Kafka version added or removed the key."""
    exists = kafka_settings.exists_in_any_version(key) or unknown_keys.predates_data(key)
    return exists and bool(kafka_settings.since(key) or unknown_keys.removed_in(key))


def _version_without_key(setting: Setting) -> Value[str]:
    """Return the node's version if it lacks the key, else ""; unknown if the version decides."""
    key = setting.name
    since = kafka_settings.since(key)
    results = []
    for version in possible_versions_for(setting.node, key):
        if not since or is_too_new(setting) or is_at_least(version, since):
            has_key = kafka_settings.definition(key, version) is not None
            results.append("" if has_key else version)
    return combine_version_results(results, setting.node).at(version_origins(setting))


def _possible_backport(setting: Setting) -> Value[str]:
    """Return unknown if the node's build may have a key that its minor version lacks."""
    apache_release = release(setting.node)
    is_vendor_build = apache_release.is_unknown and setting.node.version.is_known
    if is_vendor_build and _comes_with_patch(setting):
        return apache_release  # Vendors backport what Apache Kafka backports, and further.
    return possible_backport(setting.node, setting.name)


def _comes_with_patch(setting: Setting) -> bool:
    return versions.has_patch_level(required_version(setting))


def _is_exempt(setting: Setting) -> bool:
    key = setting.name
    node = setting.node
    return (
        key in _REPORTED_BY_OTHER_RULES
        # Other rules report a node that needs ZooKeeper, and keys that MSK rejects.
        or (key.startswith("zookeeper.") and not is_kraft(node).or_else(False))
        or (platform_of(node.cluster).validates_settings and _is_rejected_by_msk(setting))
        # Cluster Linking encrypts with it.
        or (key.startswith("password.encoder.") and is_of_confluent(node))
    )


@check
def deprecated_key(setting: Setting) -> Problems:
    """Yield a problem if the key is deprecated, unless it is known to be removed already."""
    possible = possible_versions(setting.node)
    since = unknown_keys.deprecated_in(setting.name)
    removed = unknown_keys.removed_in(setting.name)
    if not since or (removed and is_at_least(possible[0], removed)):
        return
    verdicts = []
    for version in possible:
        verdicts.append(since if is_at_least(version, since) else "")
    if combine_version_results(verdicts, setting.node).at(version_origins(setting)).need():
        code = "superseded" if _successor_keys(setting) else "obsolete"
        yield _outdated(code, setting, since=since, removed=removed)


def _outdated(code: str, setting: Setting, **values: object) -> Problem:
    return Problem(
        code,
        version_origins(setting),
        setting.name,
        successors=_successor_keys(setting),
        has_alternative=bool(successor(setting)),
        **values,
    )


def _is_rejected_by_msk(setting: Setting) -> bool:
    """Return whether the key is outside those that an MSK configuration may contain."""
    platform = platform_of(setting.node.cluster)
    return bool(platform.keys) and setting.name not in platform.keys - platform.managed_keys


@fact
def is_unknown_key(setting: Setting) -> bool:
    """Return whether neither brokers, topics nor known plug-ins have a setting of this name.

    Unknown images and MSK have settings of their own. Another image's prefix, which
    makes a key "cfg.…", and a colon in a variable's name have a rule of their own.
    """
    key = setting.name
    container = setting.node.container
    is_elsewhere = (
        key.startswith("cfg.")
        or ":" in key
        or is_only_topic_key(key)
        or unknown_keys.predates_data(key)
    )
    if is_elsewhere or kafka_settings.exists_in_any_version(key) or unknown_keys.owner(key):
        return False
    is_checked = container is None or bool(container.image and container.image.family)
    return is_checked and not platform_of(setting.node.cluster).validates_settings


@fact
def may_be_read_elsewhere(setting: Setting) -> Value[bool]:
    """Return whether another program may read the key; false for a misspelled one."""
    key = setting.name
    node = setting.node
    variable = variable_of(setting)
    if _OPTION.match(key):
        return known(False, setting.anchor)
    if reason := unknown_definitions_reason(node):
        return unknown(reason, setting.anchor)
    if _similar_key(setting) or unknown_keys.clients(key):
        return known(False, setting.anchor)
    other = phrase("setting.other-reader", name=variable.name) if variable else NO_REASON
    if reason := other or _reading_plugin(node) or node.incomplete_reason:
        return unknown(reason, setting.anchor)
    return known(key.startswith("listener.name."), setting.anchor)


@once
def _reading_plugin(node: Node) -> Reason:
    """Return why a plug-in, which sees all settings, may read them; "" without plug-ins."""
    for key, value in node.settings.items():
        if key.endswith(_PLUGIN_SUFFIXES):
            classes = literal(value)
            if classes.is_unknown:
                return classes.reason
            for name in map(str.strip, classes.or_else("").split(",")):
                if "." in name and not name.startswith(_BUILT_IN_PACKAGES):
                    return phrase("setting.plug-in-reader", name=name, key=key)
    return phrase("setting.confluent-server") if is_of_confluent(node) else NO_REASON


@once
def nearest_key(setting: Setting) -> str:
    """Return the key that was probably intended, in the node's version; "" if that is unclear."""
    key = "" if unknown_keys.clients(setting.name) else _similar_key(setting)
    if key and kafka_settings.definition(key, possible_versions(setting.node)[-1]) is None:
        return unknown_keys.replacement_advice(key).instead or key
    return key


def _similar_key(setting: Setting) -> str:
    """Return the key of any Kafka version that an unknown key resembles, or an empty string."""
    return unknown_keys.nearest(setting.name) if setting.name in guessed_keys(setting.node) else ""


@fact
def guessed_keys(node: Node) -> frozenset[str]:
    """Return up to 100 unknown keys to correct; a file with more is unlikely to be Kafka's."""
    keys = [setting.key for setting in invalid_settings(node) if is_unknown_key(setting)]
    return frozenset(keys[:_MAX_SUGGESTIONS])


@fact
def is_topic_key(setting: Setting) -> bool:
    """Return whether only topics have a setting of this name."""
    return is_only_topic_key(setting.name)


@fact
def broker_key(setting: Setting) -> str:
    """Return the broker setting with the default for this topic setting; "" if there is none."""
    return next(iter(kafka_settings.synonyms(setting.name)), "")


@fact
def replacing_keys(setting: Setting) -> Value[str]:
    """Return the comma-separated replacement keys; absent if they cannot take the value."""
    keys = _successor_keys(setting)
    text = replacing_value(setting).need()
    is_free = not any(is_set(setting.node, key) for key in keys)
    if keys and is_free and all(_accepts_value(setting, key, text) for key in keys):
        return known(",".join(keys), setting.anchor)
    return absent(setting.anchor)


def _replacement(setting: Setting) -> str:
    key = nearest_key(setting) or (broker_key(setting) if is_topic_key(setting) else "")
    return key or successor(setting)


def _successor_keys(setting: Setting) -> list[str]:
    """Return the keys that replace the setting; empty if renaming is not enough."""
    replacement = _replacement(setting)
    return replacement.split(" and ") if _KEYS.fullmatch(replacement) else []


def _accepts_value(setting: Setting, key: str, text: str) -> bool:
    newest = possible_versions(setting.node)[-1]
    if kafka_settings.definition(key, newest) is None or key.startswith(_SECURITY_PREFIXES):
        return False
    if key == "log.cleanup.policy" and "compact" in text:  # topics using broker defaults lose data
        return False
    return not validation.rejection_of(key, text, newest)


@fact
def replacing_value(setting: Setting) -> Value[str]:
    """Convert the value for the replacement key: to its unit, or from a host to a listener."""
    replacement = _replacement(setting)
    text = setting.value
    if replacement.endswith("listeners") and "://" not in text.or_else(""):
        return _address(setting, replacement)
    old_unit = _milliseconds_per_unit(setting.name)
    new_unit = _milliseconds_per_unit(replacement)
    if old_unit == new_unit:
        return text
    number = whole_number(text.need().strip())
    if number is None or number < 0:
        return absent(setting.anchor)
    return text.map(lambda _: str(number * old_unit // new_unit))


def _milliseconds_per_unit(key: str) -> int:
    _, _, unit = key.rpartition(".")
    return _MILLISECONDS.get(unit, 1)


def _address(setting: Setting, key: str) -> Value[str]:
    """Build a listener from the legacy host and port keys; absent if `listeners` is set.

    It is absent as well where the old keys still work, since images may ask for them.

    Source: KafkaConfig.advertisedListeners and KafkaConfig.listeners of Kafka 2.8.
    """
    node_settings = setting.node.settings
    newest = possible_versions(setting.node)[-1]
    if "listeners" in node_settings or kafka_settings.definition(setting.name, newest) is not None:
        return absent(setting.anchor)
    prefix = "advertised." if key.startswith("advertised.") else ""
    host_keys = [f"{prefix}host.name", "host.name"]
    if not setting.name.endswith(("port", "host.name")):
        host_keys = [setting.name]  # a misspelled one
    host = next((node_settings[name].need() for name in host_keys if name in node_settings), "")
    ports = (
        node_settings[name].need() for name in (f"{prefix}port", "port") if name in node_settings
    )
    if prefix and not host:
        return absent(setting.anchor)
    return known(f"PLAINTEXT://{host.strip()}:{next(ports, '9092').strip()}", setting.anchor)


@fact
def removable_key(setting: Setting) -> Value[str]:
    """Return the key if it can be removed safely; absent if its value must move elsewhere."""
    if _OPTION.match(setting.name):
        return absent(setting.anchor)
    if _comes_with_patch(setting):  # Such settings mitigate vulnerabilities after the upgrade.
        return absent(setting.anchor)
    keys = _successor_keys(setting)
    is_replaced = bool(keys) and all(is_set(setting.node, key) for key in keys)
    is_moved = replacing_keys(setting).is_known
    if is_moved or is_replaced or is_harmless_leftover(setting) or not _replacement(setting):
        return known(setting.name, setting.anchor)
    return absent(setting.anchor)


def variable_of(setting: Setting) -> Variable | None:
    """Return the last container variable that maps to the key of the setting."""
    return _variables_by_key(setting.node).get(setting.name)


@once
def _variables_by_key(node: Node) -> dict[str, Variable]:
    variables = node.container.variables if node.container else ()
    return {variable.key: variable for variable in variables}


@fact
def written_as(setting: Setting) -> str:
    """Return the key, after the variable that sets it if there is one."""
    name = written_name(setting)
    return name if name == setting.name else f"{name} ({setting.name})"


def written_name(setting: Setting) -> str:
    """Return the variable that sets a setting, or else its key."""
    variable = variable_of(setting)
    if variable is not None and variable.value.origins == setting.value.origins:
        return variable.name
    return setting.name


@fact
def is_of_confluent(node: Node) -> bool:
    """Return whether the node runs Confluent Server, which has additional settings."""
    image = node.container.image if node.container else None
    if image and image.family:
        return image.family in ("cp-server", "cp-enterprise-kafka")
    return any(key.startswith(_CONFLUENT_PREFIXES) for key in node.settings)


def successor(setting: Setting) -> str:
    """Return the replacement of the setting; "" if there is none."""
    if is_too_new(setting):
        return unknown_keys.predecessor(setting.name, possible_versions(setting.node)[-1])
    return unknown_keys.replacement_advice(setting.name).instead


@subject("setting")
def written_settings(cluster: Cluster) -> Iterable[Setting]:
    """Return every setting written for a Kafka node; those of images and platforms are left out."""
    return (
        Setting(key, next(iter(value.origins), node.anchor), node=node, value=value)
        for node in cluster.nodes
        if node.software == "kafka"
        for key, value in node.settings.items()
        if is_set(node, key)
    )
