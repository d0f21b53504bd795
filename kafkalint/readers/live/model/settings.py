"""Conversion of DescribeConfigs results to explicit values and defaults.

Kafka: ConfigHelper.describeConfigs. Passwords and keys that no ConfigDef has (super.users,
the options of plug-ins) come without their value, set or not by their source.
"""

from collections.abc import Iterator, Mapping

from kafkalint.core.phrases import Argument, Reason, phrase
from kafkalint.core.values import Origin, Provenance, Value, absent, unknown
from kafkalint.knowledge.definitions.settings import default_reason, is_read_once
from kafkalint.model import OverriddenSetting
from kafkalint.readers.live.snapshot import Broker, Config, Snapshot, Topic


def logical_origin(*parts: str) -> Origin:
    """Return a logical origin such as "broker 1 · log.retention.ms"."""
    return Origin("", None, " · ".join(parts))


DEFAULT = "DEFAULT_CONFIG"
OF_TOPIC = "DYNAMIC_TOPIC_CONFIG"
STATIC = "STATIC_BROKER_CONFIG"
DYNAMIC = frozenset({"DYNAMIC_BROKER_CONFIG", "DYNAMIC_DEFAULT_BROKER_CONFIG"})
FOR_ALL = "DYNAMIC_DEFAULT_BROKER_CONFIG"
ALL = "all brokers"


def written(owner: str, configs: Mapping[str, Config]) -> dict[str, Value[str]]:
    """Return the explicit settings of a broker: static or dynamic."""
    return values(owner, {key: c for key, c in configs.items() if c.source != DEFAULT})


def topic_overrides(configs: Mapping[str, Config]) -> dict[str, Config]:
    """Return a topic's own overrides; the rest comes from the brokers."""
    return {key: config for key, config in configs.items() if config.source == OF_TOPIC}


def values(owner: str, configs: Mapping[str, Config]) -> dict[str, Value[str]]:
    """Convert configs to explicit values, omitting nulls that are not hidden secrets."""
    return {
        key: _value(owner, key, config)
        for key, config in configs.items()
        if config.value is not None or config.sensitive
    }


def _value(owner: str, key: str, config: Config) -> Value[str]:
    origin = logical_origin(ALL if config.source == FOR_ALL else owner, key)
    if config.value is None:
        return unknown(_hidden(key), origin).as_secret()
    if _is_unapplied(key, config):
        return unknown(phrase("live.unapplied-setting", key=key), origin)
    return Value(config.value, (origin,), sensitive=config.sensitive)


def _is_unapplied(key: str, config: Config) -> bool:
    """Return whether a dynamic value differs from the one that a listener may still be using."""
    if not is_read_once(key) or config.source not in DYNAMIC:
        return False
    for synonym in config.synonyms:
        if synonym.source not in DYNAMIC:
            return synonym.value != config.value
    return True


def _hidden(key: str) -> Reason:
    return phrase("live.hidden-setting", key=key)


class Defaults(Mapping[str, Value[str]]):
    """The values of keys that are not set, built on demand: most are never read."""

    def __init__(self, owner: str, speaker: Argument, configs: Mapping[str, Config]) -> None:
        """Wrap `configs`; `speaker` is the source of the defaults, such as "Kafka 4.4"."""
        self._owner = owner
        self._speaker = speaker
        self._configs = configs

    def __getitem__(self, key: str) -> Value[str]:
        config = self._configs[key]
        origin = logical_origin(self._owner, key)
        if config.value is None:
            hidden = config.sensitive and config.source != DEFAULT
            return unknown(_hidden(key), origin) if hidden else absent(origin)
        if config.source != DEFAULT:
            return Value(config.value, (origin,))
        reason = default_reason(self._speaker, key, config.value)
        return Value(config.value, (origin,), Provenance.KAFKA, reason)

    def __iter__(self) -> Iterator[str]:
        return iter(self._configs)

    def __len__(self) -> int:
        return len(self._configs)


def overridden_settings(owner: str, configs: Mapping[str, Config]) -> tuple[OverriddenSetting, ...]:
    """Return the static broker settings that a different dynamic value overrides."""
    result = []
    for key, config in configs.items():
        if config.source not in DYNAMIC or config.sensitive:
            continue
        static = next((s for s in config.synonyms if s.source == STATIC and s.name == key), None)
        if static is not None and static.value is not None and static.value != config.value:
            below = Value(static.value, (logical_origin(owner, key, "server.properties"),))
            dynamic = _value(owner, key, config)
            if dynamic.is_known:
                result.append(OverriddenSetting(key, below, dynamic))
    return tuple(result)


def changed(configs: Mapping[str, Config]) -> frozenset[str]:
    """Return the dynamically configured keys, per broker or cluster-wide."""
    return frozenset(key for key, config in configs.items() if config.source in DYNAMIC)


def dynamic_defaults(snapshot: Snapshot) -> dict[str, Value[str]]:
    """Return the settings for all brokers. Without that response, brokers and topics show some."""
    if snapshot.broker_defaults is not None:
        return values(ALL, snapshot.broker_defaults)
    seen = {}
    owners: list[Topic | Broker] = [*(snapshot.topics or ()), *(snapshot.brokers or ())]
    for owner in owners:
        for key, config in (owner.configs or {}).items():
            if config.source == FOR_ALL:
                seen[key] = config
    return values(ALL, seen)
