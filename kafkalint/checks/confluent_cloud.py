"""Checks of clusters, API keys and topics in Confluent Cloud."""

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.comparison import differs
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, all_origins, unknown
from kafkalint.model import Cluster
from kafkalint.model.facts import fact
from kafkalint.model.facts.managed import managed_settings
from kafkalint.model.managed import Credential

SCHEMA_VALIDATION_KEYS = ("confluent.key.schema.validation", "confluent.value.schema.validation")


@check
def cluster_type(cluster: Cluster) -> Problems:
    """Yield a problem for a Basic cluster, or a multi-zone Dedicated cluster with one CKU."""
    tier = managed_settings(cluster).tier
    units = managed_settings(cluster).capacity
    zones = managed_settings(cluster).zones
    if not tier.is_known:
        yield unknown(tier.reason or phrase("unknown.type"), *tier.origins)
    elif tier.data == "basic":
        yield Problem("basic", tier.origins)
    elif tier.data == "dedicated" and not units.is_absent and units.need() < 2 <= zones.need():
        yield Problem("too-few-ckus", all_origins((units, zones)), count=units)


@fact
def multi_zone_availability(cluster: Cluster) -> str:
    """Return the `availability` for three zones in Confluent Cloud: "MULTI_ZONE" or "HIGH".

    The Terraform provider pairs LOW with HIGH and SINGLE_ZONE with MULTI_ZONE, and its examples
    use only HIGH for Enterprise and Freight clusters (confluent_kafka_cluster).
    """
    settings = managed_settings(cluster)
    is_low = settings.availability.or_else("") == "LOW"
    is_high_only = settings.tier.or_else("") in ("enterprise", "freight")
    return "HIGH" if is_low or is_high_only else "MULTI_ZONE"


@check
def api_key_scope(credential: Credential) -> Problems:
    """Yield a problem if a topic or ACL uses an API key that is not valid for its cluster."""
    scope = credential.scope
    target = credential.target
    if scope is None:
        return
    if scope.is_absent:
        yield Problem("cloud-api-key", all_origins((scope, target)))
    elif differs(scope, target):
        yield Problem("other-cluster", all_origins((scope, target)), actual=scope, expected=target)


def schema_validation(cluster: Cluster, key: str, value: Value[str]) -> Problems:
    """Yield a problem if schema validation is enabled on a cluster that is not Dedicated.

    Source: "Use Broker-Side Schema ID Validation on Confluent Cloud", Prerequisites.
    """
    tier = managed_settings(cluster).tier
    is_enabled = value.or_else("").lower() == "true"
    if not is_enabled or cluster.platform != "confluent-cloud":
        return
    if tier.is_known and tier.data != "dedicated":
        origins = (*value.origins, *tier.origins)
        yield Problem("needs-dedicated-cluster", origins, key, tier=tier.data.capitalize())
