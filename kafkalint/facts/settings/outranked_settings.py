"""Settings without effect: they are set again, in a smaller unit, or for no listener."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.facts import fact
from kafkalint.facts.listeners.resolved_listeners import listeners
from kafkalint.facts.settings.effective_settings import effective
from kafkalint.formats.placeholders import placeholder
from kafkalint.model import Node
from kafkalint.values import Provenance, Value, absent, all_origins, known

_UNITS = {
    "log.retention": ("ms", "minutes", "hours"),
    "log.roll": ("ms", "hours"),
    "log.roll.jitter": ("ms", "hours"),
}
"""KafkaConfig.getLogRetentionTimeMillis, logRollTimeMillis and logRollTimeJitterMillis."""
_MECHANISMS = "sasl.enabled.mechanisms"
_MILLISECONDS = {"ms": 1, "minutes": 60_000, "hours": 3_600_000}


@fact
def outranked_setting(node: Node) -> Value[str]:
    """The settings that have no effect, and which have it instead; "" if there are none."""
    overrides = list(_outranked(node))
    return known(
        "; ".join(each.data for each in overrides), *(all_origins(overrides) or [node.anchor])
    )


def _outranked(node: Node) -> Iterator[Value[str]]:
    for key, old in node.replaced.items():
        new = node.settings[key]
        shown = "" if old.sensitive or new.sensitive else f"={new.data}"
        text = f"{key}{shown and f'={old.data}'} has no effect on {node}"
        yield known(
            f"{text}: it is set again later, to {new.data}" if shown else text,
            *old.origins,
            *new.origins,
        )
    yield from _unused_logins(node)
    for stem, units in _UNITS.items():
        keys = {unit: f"{stem}.{unit}" for unit in units}
        written = [unit for unit in units if _is_written(node, keys[unit])]
        values = [effective(node, keys[unit]) for unit in written]
        if node.defaults is not None or any(not value.is_known for value in values):
            continue  # a running node reports all of them
        times = [
            value.data * _MILLISECONDS[unit] for unit, value in zip(written, values, strict=True)
        ]
        for unit, value, time in zip(written[1:], values[1:], times[1:], strict=True):
            if time != times[0]:
                first = f"{keys[written[0]]}={values[0].data}"
                text = (
                    f"{keys[unit]}={value.data} has no effect on {node}: {first} takes precedence"
                )
                yield known(text, *value.origins, *values[0].origins)


def _unused_logins(node: Node) -> Iterator[Value[str]]:
    """Mechanisms to log in with that no listener asks for."""
    mechanisms = node.settings.get(_MECHANISMS, absent())
    protocols = [str(listener.protocol.or_else("SASL")) for listener in listeners(node)]
    is_chosen = mechanisms.provenance is Provenance.EXPLICIT and mechanisms.data != "GSSAPI"
    if node.cluster.platform == "helm" or placeholder(mechanisms.or_else("") or ""):
        return  # the chart writes its own values, or a template others
    if is_chosen and protocols and not any("SASL" in protocol for protocol in protocols):
        text = f"{_MECHANISMS}={mechanisms.data} has no effect on {node}"
        yield known(f"{text}: no listener has the protocol SASL_SSL", *mechanisms.origins)


def _is_written(node: Node, key: str) -> bool:
    value = node.settings.get(key)
    return value is not None and value.provenance is Provenance.EXPLICIT
