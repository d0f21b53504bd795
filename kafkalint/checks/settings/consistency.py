"""Checks for settings that contradict each other, on one node or between brokers."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.values import Provenance, Value, absent, all_origins
from kafkalint.model import Node
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.settings.broker_differences import ConfigMismatch, origin_of
from kafkalint.model.facts.settings.resolution import effective
from kafkalint.syntax.placeholders import placeholder

_UNITS = {
    "log.retention": ("ms", "minutes", "hours"),
    "log.roll": ("ms", "hours"),
    "log.roll.jitter": ("ms", "hours"),
}
"""KafkaConfig.getLogRetentionTimeMillis, logRollTimeMillis and logRollTimeJitterMillis."""
_MECHANISMS = "sasl.enabled.mechanisms"
_MILLISECONDS = {"ms": 1, "minutes": 60_000, "hours": 3_600_000}


@check
def config_drift(mismatch: ConfigMismatch) -> Problems:
    """Yield the rarest value of a setting that differs between brokers, with the other values."""
    value, *other_values = (text or '""' for text, _ in mismatch.sides)
    yield Problem(
        "values-differ",
        (origin_of(mismatch.name, nodes[0]) for _, nodes in mismatch.sides),
        mismatch.name,
        value=value,
        nodes=mismatch.sides[0][1],
        other_values=other_values,
        other_nodes=[node for _, nodes in mismatch.sides[1:] for node in nodes],
    )


@check
def outranked_settings(node: Node) -> Problems:
    """Yield the settings that are set again, in a smaller unit, or for no listener."""
    for key, old in node.replaced.items():
        new = node.settings[key]
        is_secret = old.sensitive or new.sensitive
        first, last = (
            Value(one.data or '""', one.origins, sensitive=is_secret) for one in (old, new)
        )
        yield Problem("set-twice", all_origins((old, new)), key, value=first, winner=last)
    yield from _unused_mechanisms(node)
    if node.defaults is None:  # a running node reports every unit
        for stem, units in _UNITS.items():
            yield from _coarser_units(
                node, {f"{stem}.{unit}": _MILLISECONDS[unit] for unit in units}
            )


def _coarser_units(node: Node, factors: dict[str, int]) -> Problems:
    values = {key: effective(node, key) for key in factors if _is_written(node, key)}
    if not values or not all(value.is_known for value in values.values()):
        return
    (finest, winner), *others = values.items()
    for key, value in others:
        if value.data * factors[key] != winner.data * factors[finest]:
            origins = all_origins((value, winner))
            yield Problem("finer-unit-set", origins, key, value=value, other=finest, winner=winner)


def _unused_mechanisms(node: Node) -> Problems:
    mechanisms = node.settings.get(_MECHANISMS, absent())
    protocols = [str(listener.protocol.or_else("SASL")) for listener in listeners(node)]
    is_chosen = mechanisms.provenance is Provenance.EXPLICIT and mechanisms.data != "GSSAPI"
    if node.cluster.platform == "helm" or placeholder(mechanisms.or_else("") or ""):
        return  # the chart writes its own values, or a template others
    if is_chosen and protocols and not any("SASL" in protocol for protocol in protocols):
        yield Problem("sasl-unused", mechanisms.origins, value=mechanisms)


def _is_written(node: Node, key: str) -> bool:
    value = node.settings.get(key)
    return value is not None and value.provenance is Provenance.EXPLICIT
