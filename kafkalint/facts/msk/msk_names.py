"""Names that Amazon MSK refuses."""

from __future__ import annotations

from kafkalint.facts import fact
from kafkalint.facts.managed.platform_duties import of
from kafkalint.kafka.secrets import is_secret
from kafkalint.model import Cluster
from kafkalint.regex import regex
from kafkalint.values import Value, absent, known

_NAME = regex(r"[A-Za-z0-9][A-Za-z0-9-]{0,63}")
_NOT_ALLOWED = regex(r"[^A-Za-z0-9-]+")


@fact
def refused_name(cluster: Cluster) -> Value[str]:
    """The name of the cluster or of its configuration if MSK does not accept it; "" if it does."""
    for name in (of(cluster).name, of(cluster).configuration_name):
        if name.is_known and not _NAME.fullmatch(name.data):
            return name.map(lambda text: text or "(empty)")
    return known("", cluster.anchor)


@fact
def valid_name(cluster: Cluster) -> Value[str]:
    """The name with hyphens in place of what MSK does not accept.

    Absent for one that may hold a secret, which nothing would recognise in that form.
    """
    refused = refused_name(cluster)
    text = str(refused.or_else(""))
    is_shown = not refused.sensitive and not is_secret("cluster", text)
    name = _NOT_ALLOWED.sub("-", text).strip("-")[:64] if is_shown else ""
    return known(name, cluster.anchor) if name else absent(cluster.anchor)
