"""Checks that Terraform's Kafka provider protects its credentials."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.hosts import is_loopback
from kafkalint.core.values import known
from kafkalint.model import RelatedService
from kafkalint.model.addresses import servers


@check
def provider_tls(provider: RelatedService) -> Problems:
    """Yield the settings of Mongey's provider that expose its credentials on the network."""
    settings, unset = provider.settings, known("")
    addresses = settings.get("bootstrap.servers", unset).or_else("")
    if addresses and all(is_loopback(address.host) for address in servers(addresses)[0]):
        return
    if (skip := settings.get("skip_tls_verify", unset)).or_else("") == "true":
        yield Problem("verification-disabled", skip.origins)
    tls = settings.get("tls_enabled", unset)
    if tls.or_else("") == "false" and any(name.startswith("sasl_") for name in settings):
        yield Problem("tls-disabled", tls.origins)
