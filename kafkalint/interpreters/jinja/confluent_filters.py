"""The Jinja filters with which the templates of cp-ansible 5 choose security protocols.

They are Python plugins (filter_plugins/filters.py), which kafkalint never runs. An argument for
which releases give different results raises LookupError or TypeError, so the result is unknown.
"""

from collections.abc import Callable, Mapping

type _Listener = Mapping[str, object]

# "scram" means SCRAM-SHA-256 or SCRAM-SHA-512, depending on the release.
_MECHANISMS = {"none": "none", "kerberos": "GSSAPI", "plain": "PLAIN", "oauth": "OAUTHBEARER"}


def _mechanism(sasl_protocol: object) -> str:
    return _MECHANISMS[str(sasl_protocol).lower()]


def _mechanisms(listeners: Mapping[str, _Listener], default: object) -> list[str]:
    return [_mechanism(listener.get("sasl_protocol", default)) for listener in listeners.values()]


def _protocol(sasl_protocol: object, ssl_enabled: object) -> str:
    if not isinstance(ssl_enabled, bool):
        raise TypeError("ssl_enabled is not a boolean")
    transport = "SSL" if ssl_enabled else "PLAINTEXT"
    has_sasl = str(sasl_protocol).lower() == "scram" or _mechanism(sasl_protocol) != "none"
    return f"SASL_{transport}" if has_sasl else transport


def _listener_protocol(listener: _Listener, ssl_enabled: object, sasl_protocol: object) -> str:
    return _protocol(
        listener.get("sasl_protocol", sasl_protocol), listener.get("ssl_enabled", ssl_enabled)
    )


FILTERS: Mapping[str, Callable[..., object]] = {
    "get_sasl_mechanisms": _mechanisms,
    "kafka_protocol": _protocol,
    "kafka_protocol_defaults": _listener_protocol,
    "normalize_sasl_protocol": _mechanism,
}
