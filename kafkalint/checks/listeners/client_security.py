"""TLS and SASL settings that prevent a client from connecting."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.checks import Problem
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, all_origins
from kafkalint.knowledge import jaas
from kafkalint.model import Container, Listener, RelatedService
from kafkalint.model.addresses import servers
from kafkalint.model.facts.authentication.sasl import login_modules, mechanisms, rejected_user
from kafkalint.syntax.placeholders import placeholder

_OF_MSK = regex(r"\.kafka(?:-serverless)?\.[a-z0-9-]+\.amazonaws\.com")
_MECHANISMS = {"96": "scram-sha512", "98": "aws-iam"}
"""What the Kafka provider has to log in with, by how the port of Amazon MSK ends."""
_PARTS = ("", "CLIENT_", "PROPERTIES_")


def own_setting(container: Container, prefix: str, key: str) -> Value[str] | None:
    """Return a setting of the connection whose variables start with `prefix`, or None."""
    names = {f"{prefix}{part}{key}" for part in _PARTS}
    return next(
        (variable.value for variable in container.variables if variable.name in names), None
    )


def rejected_authentication(
    container: Container, prefix: str, listener: Listener
) -> Iterator[Problem]:
    """Yield a problem if the listener rejects the SASL settings in the variables with `prefix`."""
    used, offered = own_setting(container, prefix, "SASL_MECHANISM"), mechanisms(listener)
    if not str(listener.protocol.or_else("")).startswith("SASL") or used is None:
        return
    if used.is_unknown or offered.is_unknown or placeholder(used.data):
        return
    written = own_setting(container, prefix, "SASL_JAAS_CONFIG")
    if used.data not in offered.data:
        yield Problem(
            "mechanism-mismatch",
            all_origins((used, offered)),
            prefix,
            listener=listener,
            used=used.data,
            offered=offered.data,
        )
    elif used.data == "PLAIN" and written and written.is_known:
        accepted, modules = login_modules(listener, "PLAIN"), jaas.modules(written.data)
        if accepted.or_else(()) and (rejected := rejected_user(modules, accepted.data)):
            yield Problem(
                "credentials-rejected",
                all_origins((written, accepted)),
                prefix,
                listener=listener,
                user=rejected[0],
            )


def provider_settings(provider: RelatedService) -> Iterator[Problem]:
    """Yield the TLS and SASL settings of a Terraform provider that do not match the port."""
    settings = provider.settings
    listed, tls = settings.get("bootstrap.servers", absent()), settings["tls_enabled"]
    if not listed.is_known or tls.or_else("") not in ("true", "false"):
        return
    for host, port, _ in servers(listed.data)[0]:
        address, needs_tls = f"{host}:{port}", port != "9092"
        if not _OF_MSK.search(host):
            continue
        mechanism, required = settings.get("sasl_mechanism"), _MECHANISMS.get(port[-2:], "")
        if (mechanism.or_else(required) if mechanism else "") != required:
            yield Problem("provider-mechanism", listed.origins, address=address, required=required)
        if needs_tls != (tls.data == "true"):
            yield Problem(
                "provider-tls",
                all_origins((tls, listed)),
                address=address,
                tls=tls,
                required=needs_tls,
            )
