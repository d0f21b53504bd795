"""Checks of IAM policies and SCRAM secrets for MSK."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fnmatch import fnmatchcase

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.regex import regex
from kafkalint.core.values import all_origins, unknown
from kafkalint.model import Cluster
from kafkalint.model.facts.managed import managed_settings
from kafkalint.model.managed import Credential, Grant

_ACTIONS = {
    "cluster": ("connect", "describecluster", "altercluster", "writedataidempotently"),
    "topic": ("createtopic", "describetopic", "altertopic", "deletetopic", "readdata", "writedata"),
    "group": ("describegroup", "altergroup", "deletegroup"),
    "transactional-id": ("describetransactionalid", "altertransactionalid"),
}
_REQUIRED_RESOURCE_TYPE = {
    f"kafka-cluster:{action}": kind for kind, actions in _ACTIONS.items() for action in actions
}
_ARN_PART = r"(?:[^:]|::)*"  # such as ${AWS::Region}
_ARN = regex(rf"arn:{_ARN_PART}:kafka:{_ARN_PART}:{_ARN_PART}:({'|'.join(_ACTIONS)})/")
_CLUSTER_ARN = regex(r"\$\{aws_msk_(?:serverless_)?cluster\.[\w\[\]\".-]+\.arn\}")
_HARMLESS = ("connect", "describe")
"""Prefixes of IAM actions that give no access to records or settings."""
_SECRET_PREFIX = "AmazonMSK_"


@check
def wildcards(grant: Grant) -> Problems:
    """Yield a problem if a policy statement allows more than a service needs."""
    if grant.kind == "cluster-policy":
        if "*" in (grant.principals.get() or ()) and not grant.has_condition.get():
            yield Problem("any-principal", grant.principals.origins)
        return
    actions, resources = grant.actions.get() or (), grant.resources.get() or ()
    risky = tuple(filter(_is_risky, actions))
    broad = tuple(filter(_wildcard_scope, resources))
    if risky and (broad or not {"*", "kafka-cluster:*"}.isdisjoint(map(str.lower, risky))):
        yield Problem(
            "broad-access",
            all_origins((grant.actions, grant.resources)),
            actions=risky,
            resources=grant.resources.with_data(broad or resources),
            spans_clusters="account" in map(_wildcard_scope, broad),
        )


def _is_risky(action: str) -> bool:
    service, _, name = action.lower().partition(":")
    return service == "*" or (service == "kafka-cluster" and not name.startswith(_HARMLESS))


def _wildcard_scope(arn: str) -> str | None:
    """Return whether an ARN covers a whole "account" or "cluster", or None if it is narrower."""
    if arn == "*" or arn.endswith(":*") or arn.startswith(("arn:aws:kafka:*:*:*", "arn:*")):
        return "account"
    kind, _, rest = arn.rpartition(":")[2].partition("/")
    parts = rest.split("/")
    if kind == "cluster" or kind not in _ACTIONS or parts[-1] != "*":
        return None
    if parts[0] == "*":
        return "account"
    return None if len(parts) == 2 else "cluster"


@check
def connect_permission(cluster: Cluster) -> Problems:
    """Yield a problem if IAM policies allow actions on the brokers, but not connecting to them."""
    statements = [policy.actions for policy in _iam_policies(cluster)]
    actions = tuple(dict.fromkeys(name for names in statements for name in names.or_else(())))
    is_complete = not any(names.is_unknown for names in statements)
    if actions and is_complete and not _allows(actions, "kafka-cluster:Connect"):
        yield Problem("connect-missing", all_origins(statements), action=actions[0])


@check
def permissions(cluster: Cluster) -> Problems:
    """Yield actions that apply to none of their resources, and consumers without a group."""
    effective: dict[str, Grant] = {}
    mismatched: dict[str, Grant] = {}
    for policy in _iam_policies(cluster):
        kinds = set(map(_resource_type, policy.resources.need()))
        for action in policy.actions.need():
            required = _REQUIRED_RESOURCE_TYPE.get(action.lower())
            if not required or kinds & {required, None}:
                effective.setdefault(action.lower(), policy)
            else:
                mismatched.setdefault(action, policy)
    for action, policy in mismatched.items():
        if not _allows([*effective], action):
            origins = all_origins((policy.resources, policy.actions))
            kind = _REQUIRED_RESOURCE_TYPE[action.lower()]
            yield Problem("resource-type-missing", origins, kind, action=action)
    consumer = effective.get("kafka-cluster:readdata")
    if consumer and not _allows([*effective, *mismatched], "kafka-cluster:AlterGroup"):
        yield Problem("group-action-missing", consumer.actions.origins)


def _iam_policies(cluster: Cluster) -> Iterator[Grant]:
    return (grant for grant in managed_settings(cluster).grants if grant.kind == "iam-policy")


def _allows(patterns: Sequence[str], action: str) -> bool:
    return any(fnmatchcase(action.lower(), pattern.lower()) for pattern in patterns)


def _resource_type(arn: str) -> str | None:
    """Return the resource type of an ARN, or None if it may be any."""
    if match := _ARN.match(arn):
        return match[1]
    return "cluster" if _CLUSTER_ARN.fullmatch(arn) else None


@check
def scram_secret(credential: Credential) -> Problems:
    """Yield the reasons why MSK rejects or drops a SCRAM secret."""
    label, key, association = credential.label, credential.encryption_key, credential.omitted_by
    if association.is_known:
        yield Problem("association-overwritten", association.origins, association=association)
    if not label.is_known:
        yield unknown(label.reason or "the name is not known", *label.origins)
    elif not label.data.startswith(_SECRET_PREFIX):
        yield Problem("name-prefix-missing", label.origins)
    required = ("username", "password")
    if missing := tuple(
        name for name in required if name not in credential.json_keys.or_else(required)
    ):
        yield Problem("json-key-missing", credential.json_keys.origins, keys=missing)
    if key.get() in (None, "alias/aws/secretsmanager"):
        yield Problem("default-kms-key", key.origins)
