"""Listeners that the operator refuses, by the conditions of its ListenersValidator."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping

from kafkalint.kafka import strimzi_operator
from kafkalint.kubernetes.fields import Field
from kafkalint.sources.strimzi.objections import Objection
from kafkalint.sources.strimzi.strimzi_listeners import StrimziListener
from kafkalint.values import Value, all_origins, known

_WITH_TLS = ("route", "ingress")
_WITH_HOSTS = ("ingress", "tlsroute")


def objections(listeners: list[StrimziListener]) -> Iterator[Objection]:
    """Everything that the operator has against these listeners."""
    for index, listener in enumerate(listeners):
        for other in listeners[:index]:
            yield from _repeated("name", listener.name, other.name)
            yield from _repeated("port", listener.port, other.port)
    for listener in listeners:
        yield from _name_and_port(listener)
        yield from _tls(listener)
        if listener.kind.is_known:
            yield from _misplaced_options(listener, listener.kind.data)
            yield from _hosts(listener, listener.kind.data)


def _repeated(what: str, mine: Value[object], theirs: Value[object]) -> Iterator[Objection]:
    if mine.is_known and theirs.is_known and mine.data == theirs.data:
        text, remedy = f"two listeners have the {what} {mine.data}", f"a {what} of its own"
        yield text, f"Give each listener {remedy}", *all_origins((mine, theirs))


def _name_and_port(listener: StrimziListener) -> Iterator[Objection]:
    name, port = listener.name, listener.port
    if name.is_known and not strimzi_operator.LISTENER_NAME.fullmatch(name.data):
        text = f"listener name {name.data} is not 1 to 11 lower-case letters and digits"
        yield text, "Use lower-case letters and digits, up to 11", *name.origins
    if port.is_known and strimzi_operator.is_refused_port(port.data):
        text = f"port {port.data} of listener {name.or_else('?')} is reserved"
        yield text, "Use a port from 9092 up, but neither 9404 nor 9999", *port.origins


def _tls(listener: StrimziListener) -> Iterator[Objection]:
    """What needs TLS, on a listener that has none."""
    tls, kind, login = listener.tls, listener.kind, listener.authentication
    chain = listener.field.get("configuration", "brokerCertChainAndKey")
    needs: dict[str, Value[object]] = {}
    if kind.or_else("") in _WITH_TLS:
        needs[f"type {kind.data}"] = kind
    if login.or_else("") == "tls":
        needs["authentication of type tls"] = login
    if chain.is_known:
        needs["a certificate of its own"] = known(True, chain.place)
    for what, value in needs.items():
        if tls.is_unknown:
            yield tls, ""
        elif tls.data is False:
            text = f"listener {listener.name.or_else('?')} has {what}, which needs TLS"
            remedy = "Set tls: true on the listener; its clients then have to connect with TLS"
            yield f"{text}, but sets tls: false", remedy, *all_origins((tls, value))


def _misplaced_options(listener: StrimziListener, kind: str) -> Iterator[Objection]:
    """Options for listeners of other types."""
    configuration = listener.field.get("configuration")
    places: list[tuple[Field, Mapping[str, Collection[str]]]] = [
        (configuration, strimzi_operator.listener_options())
    ]
    for address in (configuration.get("bootstrap"), *configuration.get("brokers").items()):
        places.append((address, strimzi_operator.broker_address_options()))
    for parent, allowed in places:
        for key, field in parent.entries():
            if key in allowed and kind not in allowed[key] and not field.is_absent:
                text = f"listener {listener.name.or_else('?')} of type {kind} cannot have {key}"
                kinds = " or ".join(allowed[key])
                yield text, f"Remove {key}: it is for listeners of type {kinds}", field.place


def _hosts(listener: StrimziListener, kind: str) -> Iterator[Objection]:
    """Listeners behind names: each address needs one."""
    if kind not in _WITH_HOSTS:
        return
    configuration = listener.field.get("configuration")
    needed = {"bootstrap.host": configuration.get("bootstrap", "host")}
    if configuration.get("hostTemplate").is_absent:
        needed["hostTemplate"] = configuration.get("brokers")
    if kind == "tlsroute":
        needed["parentRefs"] = configuration.get("parentRefs")
    for key, field in needed.items():
        if field.is_absent:
            text = f"listener {listener.name.or_else('?')} of type {kind} has no {key}"
            yield text, f"Write {key} under its configuration", field.place
