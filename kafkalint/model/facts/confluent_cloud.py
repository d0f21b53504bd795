"""Clusters of Confluent Cloud: their type and API secrets."""

from __future__ import annotations

from kafkalint.core.values import Provenance, Value, known
from kafkalint.model import Cluster
from kafkalint.model.facts import fact
from kafkalint.model.facts.managed import managed_settings
from kafkalint.model.managed import Credential
from kafkalint.syntax.placeholders import placeholder


@fact
def tier(cluster: Cluster) -> Value[str]:
    """Return the cluster type, such as "basic", "standard" or "dedicated"."""
    return managed_settings(cluster).tier


@fact
def has_readable_secret(credential: Credential) -> Value[bool]:
    """Return whether the credential's secret is in the file in clear text."""
    secret = credential.secret
    if secret.is_known and secret.provenance is not Provenance.SUPPLIED:
        return secret.map(lambda text: bool(text.strip()) and placeholder(text) is None)
    return known(False, *secret.origins)
