"""Topic settings that Kafka rejects when a topic is created or changed.

Source: LogConfig.validateNames, validateValues and validate of Kafka 2.8 to 4.4.
"""

from __future__ import annotations

from kafkalint.facts.nodes.node_roles import brokers
from kafkalint.facts.nodes.possible_versions import possible_versions
from kafkalint.facts.settings.effective_settings import effective
from kafkalint.formats.placeholders import placeholder
from kafkalint.kafka import versions
from kafkalint.kafka.definitions import settings
from kafkalint.model import Topic
from kafkalint.values import Value, all_origins, known, unknown

_MIN_LAG, _MAX_LAG = "min.compaction.lag.ms", "max.compaction.lag.ms"
_REMOTE, _REMOTE_SYSTEM = "remote.storage.enable", "remote.log.storage.system.enable"
_OF_OTHERS = ("confluent.", "redpanda.", "automq.", "inkless.", "diskless.", "write.caching")


def settings_problem(topic: Topic) -> Value[str]:
    """Why Kafka rejects the topic's own settings; "" if it accepts them."""
    if topic.cluster.running is not None:
        return known("", topic.anchor)
    unclear: Value[str] | None = None
    possible = _possible(topic)
    for key, value in topic.settings.items():
        problem = _problem(key, value, possible)
        if problem.is_unknown:
            unclear = unclear or problem
        elif problem.data:
            return problem
    for problem in (_lags(topic), _remote(topic)):
        if problem.data:
            return problem
    return unclear or known("", topic.anchor)


def _possible(topic: Topic) -> tuple[str, ...]:
    members = brokers(topic.cluster)
    return possible_versions(members[0]) if members else versions.known_from(versions.OLDEST)


def _problem(key: str, value: Value[str], possible: tuple[str, ...]) -> Value[str]:
    from kafkalint.kafka.definitions import foreign_keys, validation

    if key.startswith(_OF_OTHERS) or foreign_keys.owner(key):
        return known("", *value.origins)
    if not settings.exists_in_any_version(key, "topic"):
        near = foreign_keys.nearest(key, "topic")
        hint = f" (probably intended: {near})" if near else ""
        return known(f"topics have no setting {key}{hint}", *value.origins)
    text = value.data if value.is_known and not placeholder(value.data) else None
    problems = [_version_problem(key, text, version) for version in possible]
    if all(problems) or not any(problems):
        if (
            text is None
            and not problems[-1]
            and validation.is_particular(key, possible[-1], "topic")
        ):
            return unknown(value.reason or f"{key} has no value in these files", *value.origins)
        return known(problems[-1], *value.origins)
    return unknown("the result depends on the Kafka version, which is not known", *value.origins)


def _version_problem(key: str, text: str | None, version: str) -> str:
    from kafkalint.kafka.definitions import validation

    if settings.definition(key, version, "topic") is None:
        return f"Kafka {version} has no setting {key}"
    fault = validation.fault(key, text, version, "topic") if text is not None else ""
    return f"{key}={text} {fault}" if fault else ""


def _lags(topic: Topic) -> Value[str]:
    """The problem of a minimum compaction lag above the maximum."""
    own = [topic.settings[key] for key in (_MIN_LAG, _MAX_LAG) if key in topic.settings]
    least = settings.parse(_MIN_LAG, own[0], "topic") if own else None
    most = settings.parse(_MAX_LAG, own[-1], "topic") if own else None
    if len(own) < 2 or least is None or most is None or not (least.is_known and most.is_known):
        return known("", topic.anchor)
    if least.data <= most.data:
        return known("", *all_origins(own))
    return known(
        f"{_MIN_LAG}={least.data} must not exceed {_MAX_LAG}={most.data}", *all_origins(own)
    )


def _remote(topic: Topic) -> Value[str]:
    """The problem of remote storage that the brokers do not enable (since 3.6)."""
    own = topic.settings.get(_REMOTE)
    if own is None or settings.parse(_REMOTE, own, "topic").or_else(False) is not True:
        return known("", topic.anchor)
    managed = topic.cluster.managed
    if managed is not None and not managed.tiered_storage.is_absent:
        text = f"{_REMOTE}=true needs a cluster with tiered storage"
        tiered = managed.tiered_storage.map(lambda is_on: "" if is_on else text)
        return tiered.at((*own.origins, *tiered.origins))
    systems = [effective(node, _REMOTE_SYSTEM) for node in brokers(topic.cluster)]
    new = all((versions.parts(one) or (0, 0)) >= (3, 6) for one in _possible(topic))
    if systems and new and all(value.is_known and not value.data for value in systems):
        text = f"{_REMOTE}=true needs {_REMOTE_SYSTEM}=true on the brokers"
        return known(text, *own.origins, *all_origins(systems))
    return known("", *own.origins)
