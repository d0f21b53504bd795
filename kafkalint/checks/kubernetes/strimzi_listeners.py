"""The conditions of Strimzi's ListenersValidator."""

from __future__ import annotations

from collections.abc import Sequence

from kafkalint.checks import Problem, Problems
from kafkalint.core.values import Value, all_origins
from kafkalint.knowledge import strimzi_operator
from kafkalint.model.kubernetes.fields import Field
from kafkalint.model.kubernetes.strimzi import StrimziListener

_TYPES_WITH_TLS = ("route", "ingress")
_TYPES_WITH_HOSTS = ("ingress", "tlsroute")


def invalid_listeners(listeners: Sequence[StrimziListener]) -> Problems:
    """Yield the problems for which the operator rejects these listeners."""
    yield from _duplicates("name", [listener.name for listener in listeners])
    yield from _duplicates("port", [listener.port for listener in listeners])
    for listener in listeners:
        name, port = listener.name.or_else("?"), listener.port
        if listener.name.is_known and not strimzi_operator.LISTENER_NAME.fullmatch(name):
            yield Problem("listener-name-invalid", listener.name.origins, name)
        if port.is_known and strimzi_operator.is_reserved_port(port.data):
            yield Problem("listener-port-reserved", port.origins, name, port=port)
        yield from _missing_tls(listener, name)
        if listener.kind.is_known:
            configuration = listener.field.get("configuration")
            yield from _unsupported_options(configuration, name, listener.kind.data)
            yield from _missing_options(configuration, name, listener.kind.data)


def _duplicates(key: str, values: Sequence[Value[object]]) -> Problems:
    seen: dict[object, Value[object]] = {}
    for value in values:
        if value.is_known and (first := seen.setdefault(value.data, value)) is not value:
            origins = all_origins((value, first))
            yield Problem("listener-duplicate", origins, f"{key}: {value.data}")


def _missing_tls(listener: StrimziListener, name: str) -> Problems:
    options = {}
    if listener.kind.or_else("") in _TYPES_WITH_TLS:
        options[f"type: {listener.kind.data}"] = listener.kind.origins[0]
    if listener.authentication.or_else("") == "tls":
        options["authentication.type: tls"] = listener.authentication.origins[0]
    if (chain := listener.field.get("configuration", "brokerCertChainAndKey")).is_known:
        options["brokerCertChainAndKey"] = chain.place
    if options and listener.tls.is_unknown:
        yield listener.tls
    elif options and listener.tls.data is False:
        origins = (*listener.tls.origins, *options.values())
        yield Problem("listener-needs-tls", origins, name, options=tuple(options))


def _unsupported_options(configuration: Field, name: str, kind: str) -> Problems:
    parents = [(configuration, strimzi_operator.listener_options())]
    for address in (configuration.get("bootstrap"), *configuration.get("brokers").items()):
        parents.append((address, strimzi_operator.broker_address_options()))
    for parent, allowed in parents:
        for key, field in parent.entries():
            if key in allowed and kind not in allowed[key] and not field.is_absent:
                yield Problem(
                    "listener-option-unsupported",
                    [field.place],
                    f"{name}.{key}",
                    listener=name,
                    kind=kind,
                    option=key,
                    kinds=tuple(allowed[key]),
                )


def _missing_options(configuration: Field, name: str, kind: str) -> Problems:
    if kind not in _TYPES_WITH_HOSTS:
        return
    required = {"bootstrap.host": configuration.get("bootstrap", "host")}
    if configuration.get("hostTemplate").is_absent:
        required["hostTemplate"] = configuration.get("brokers")
    if kind == "tlsroute":
        required["parentRefs"] = configuration.get("parentRefs")
    if missing := tuple(key for key, field in required.items() if field.is_absent):
        origins = [required[key].place for key in missing]
        yield Problem("listener-option-missing", origins, name, kind=kind, options=missing)
