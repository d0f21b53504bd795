"""How a Terraform provider that logs in to Kafka protects its connection."""

from __future__ import annotations

from kafkalint.containers.addresses import servers
from kafkalint.facts.listeners.service_urls import Failure
from kafkalint.model import RelatedService
from kafkalint.model.hosts import is_private
from kafkalint.regex import regex
from kafkalint.values import all_origins, known

_OF_MSK = regex(r"\.kafka(?:-serverless)?\.[a-z0-9-]+\.amazonaws\.com")
_MECHANISMS = {"96": "scram-sha512", "98": "aws-iam"}
"""What the Kafka provider has to log in with, by how the port of Amazon MSK ends."""


def refused_provider(related_service: RelatedService) -> Failure | None:
    """A Terraform provider that uses TLS on a port without it, or the other way round."""
    settings = related_service.settings
    listed, tls = settings.get("bootstrap.servers"), settings["tls_enabled"]
    if listed is None or not listed.is_known or tls.or_else("") not in ("true", "false"):
        return None
    is_unprepared = tls.is_default and len(settings) == 2  # neither a certificate nor a login
    for address in servers(listed.data)[0]:
        if is_unprepared and address.port == "9092" and is_private(address.host):
            reason = f" at {address.host}:{address.port}: TLS is on unless tls_enabled is false"
            return Failure(related_service.name, reason, listed.origins)
        if not _OF_MSK.search(address.host):
            continue
        mechanism, wanted = settings.get("sasl_mechanism"), _MECHANISMS.get(address.port[-2:], "")
        if (mechanism or wanted) and (mechanism or known("plain")).or_else(wanted) != wanted:
            needs = f"needs sasl_mechanism {wanted}" if wanted else "accepts no sasl_mechanism"
            reason = f" at {address.host}:{address.port}: this port of Amazon MSK {needs}"
            return Failure(related_service.name, reason, listed.origins)
        is_plain = address.port == "9092"
        if is_plain == (tls.data == "true"):
            needs = "accepts no TLS, but tls_enabled is true" if is_plain else "needs TLS"
            why = "" if is_plain else ", but tls_enabled is false"
            reason = f" at {address.host}:{address.port}: this port of Amazon MSK {needs}{why}"
            return Failure(related_service.name, reason, all_origins((tls, listed)))
    return None
