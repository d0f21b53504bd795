"""Checks for values that Kafka accepts although they stop or slow a cluster.

`schemas/data/kafka/hazards.json` has the bounds: numbers, or other settings.
"""

from collections.abc import Iterable, Iterator
from dataclasses import field
from functools import cache
from typing import NamedTuple

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.values import Origin, Value, all_origins, known
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Cluster, Node, Setting, Topic
from kafkalint.model.facts import fact, once, subject
from kafkalint.model.facts.settings import effective, is_set
from kafkalint.model.facts.storage.retention import cleanup_policy
from kafkalint.model.facts.topics import topic_setting
from kafkalint.syntax.scalar import whole_number

_OVERHEAD = 12
"""Bytes that message.max.bytes has above other limits by default."""
_TOPIC_KEYS = {"message.max.bytes": "max.message.bytes"}
"""Topic-level equivalents of the broker settings that serve as bounds."""


@check
def hazardous_value(setting: HazardousSetting) -> Problems:
    """Yield the hazard of a node's setting."""
    default = kafka_settings.default(setting.name, setting.node.version).or_else(None)
    yield Problem(
        setting.code.data, setting.code.origins, setting.name, value=setting.value, default=default
    )


class Hazard(NamedTuple):
    """A harmful range of a setting."""

    key: str
    code: str
    below: float | str | None = None
    above: float | str | None = None
    least: int = 1  # lower values have meanings of their own
    advised: str = ""  # where the default is no better
    is_minor: bool = False
    is_needed: bool = False  # data or clients may depend on the value: no fix takes it out
    is_of_topics: bool = False  # another rule checks the broker setting

    def reached(self, node: Node) -> Value[bool]:
        """Return whether the node's value is beyond the bound.

        Of two settings that do not fit, the one that is written is the hazard, else the first.
        """
        bound = self.above if self.below is None else self.below
        if bound is None:
            return known(False)
        value = effective(node, self.key)
        if node.software == "zookeeper":  # which has no types
            value = value.map(lambda text: whole_number(text) or 0)
        limit = effective(node, bound) if isinstance(bound, str) else known(bound)
        is_counted = isinstance(bound, str) and self.above is not None and is_set(node, bound)
        if (
            is_counted
            or not value.is_known
            or isinstance(value.data, str)  # a key of ZooKeeper in the file of a broker
            or not limit.is_known
            or value.data < self.least
        ):
            return known(False)
        low, high = (value, limit) if self.below is not None else (limit, value)
        is_beyond = low.data + (_OVERHEAD if isinstance(bound, str) else 0) < high.data
        return known(is_beyond, *all_origins([value, limit]))

    def holds_for(self, value: float, topic: Topic) -> bool:
        """Return whether a topic-level value is beyond the hazard's bound."""
        low = self.below
        high = self.above
        if low in _TOPIC_KEYS:
            low = topic_setting(topic, _TOPIC_KEYS[str(low)]).or_else(0) - _OVERHEAD
        is_below = isinstance(low, (int, float)) and self.least <= value < low
        return is_below or (isinstance(high, (int, float)) and value > high)


@cache
def _hazards() -> dict[str, list[Hazard]]:
    by_key: dict[str, list[Hazard]] = {}
    for entry in kafka_settings.hazards():
        by_key.setdefault(entry["key"], []).append(Hazard(**entry))
    return by_key


class HazardousSetting(Setting):
    """A setting with the problem code of its value."""

    code: Value[str] = field(kw_only=True)
    advised: str = ""  # what to set instead; "" where that is the default
    is_minor: bool = False
    is_needed: bool = False


@subject("hazardous-setting")
def hazardous_settings(cluster: Cluster) -> Iterable[HazardousSetting]:
    """Return the explicit settings that stop or slow the cluster, each with its worst hazard."""
    return (setting for node in cluster.nodes for setting in _node_hazards(node))


def _node_hazards(node: Node) -> Iterator[HazardousSetting]:
    """Yield the worst hazard of each key that the node sets."""
    for key, hazards in _hazards().items():
        if not is_set(node, key):
            continue
        for hazard in hazards:
            if not hazard.is_of_topics and (reached := hazard.reached(node)).is_true:
                yield _setting(hazard, node, reached.origins)
                break


def _setting(hazard: Hazard, node: Node, places: tuple[Origin, ...]) -> HazardousSetting:
    return HazardousSetting(
        hazard.key,
        places[0],
        node=node,
        value=node.settings[hazard.key],
        code=known(hazard.code, *places),
        advised=hazard.advised,
        is_minor=hazard.is_minor,
        is_needed=hazard.is_needed,
    )


@fact
def removable(hazardous_setting: HazardousSetting) -> str:
    """Return the key if removing the setting is a safe fix, otherwise ""."""
    is_needed = hazardous_setting.is_needed or hazardous_setting.advised
    return "" if is_needed else hazardous_setting.name


@once
def topic_hazards(topic: Topic) -> dict[str, Hazard]:
    """Return the hazards of the topic's settings by key; cleaner hazards need compaction."""
    is_compacted = "compact" in cleanup_policy(topic).or_else(())
    hazards: dict[str, Hazard] = {}
    for key in topic.settings:
        for hazard in _hazards_of_topic_key(key, is_compacted):
            value = topic_setting(topic, key)
            if value.is_known and hazard.holds_for(value.data, topic):
                hazards.setdefault(key, hazard)  # the first of a key is the worst
    return hazards


def _hazards_of_topic_key(key: str, is_compacted: bool) -> Iterator[Hazard]:
    for broker_key in kafka_settings.synonyms(key):
        if is_compacted or not broker_key.startswith("log.cleaner."):
            yield from _hazards().get(broker_key, ())
