"""The SCRAM secrets of an MSK cluster in AWS Secrets Manager, and the users in them."""

from collections.abc import Iterator, Sequence
from itertools import permutations
from typing import NamedTuple

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Value, absent, known
from kafkalint.interpreters.stacks.resource import Resource, Stack
from kafkalint.interpreters.stacks.typed_arguments import name, read_json, text, visible_items
from kafkalint.model import RelatedService
from kafkalint.model.managed import Credential

_LIST_ASSOCIATION = "aws_msk_scram_secret_association"
ASSOCIATION_TYPES = (_LIST_ASSOCIATION, "aws_msk_single_scram_secret_association")

_SECRET = "aws_secretsmanager_secret"
_SECRET_VERSION = "aws_secretsmanager_secret_version"
_REQUIRED_PREFIX = "AmazonMSK_"


class AssociatedSecrets(NamedTuple):
    """The secrets that are associated with a cluster, and the reason why there may be more."""

    secrets: list[Resource]
    incomplete_reason: Reason


class User(NamedTuple):
    """A SCRAM user, and the secret or secret version that holds its password."""

    service: RelatedService
    resource: Resource


def associated_secrets(stack: Stack, associations: Sequence[Resource]) -> AssociatedSecrets:
    """Return the secrets of the stack that the associations list."""
    secrets: list[Resource] = []
    incomplete_reason = NO_REASON
    for association in associations:
        arns = association.value("secret_arn_list")
        if arns.is_absent:
            arns = association.value("secret_arn")
        for arn in visible_items(arns):
            secret = stack.find(arn, _SECRET)
            if secret is not None:
                secrets.append(secret)
            else:
                incomplete_reason = incomplete_reason or arn.reason or phrase("msk.secret-missing")
    return AssociatedSecrets(secrets, incomplete_reason)


def credentials(
    stack: Stack, secrets: Sequence[Resource], associations: Sequence[Resource]
) -> Iterator[Credential]:
    """Yield a credential for each of the secrets that the associations list."""
    conflicts = _conflicting_associations(stack, associations)
    for secret in secrets:
        label = _label(secret)
        yield Credential(
            str(label.or_else(secret.address)),
            secret.anchor,
            label=label,
            encryption_key=name(secret.value("kms_key_id")),
            json_keys=_json_keys(stack, secret),
            omitted_by=conflicts.get(secret.address, absent()),
        )


def _conflicting_associations(
    stack: Stack, associations: Sequence[Resource]
) -> dict[str, Value[str]]:
    """Map each secret's address to another association that removes it from the cluster.

    Every association replaces the whole list, except single-secret associations.
    """
    conflicts = {}
    certain = [association for association in associations if not association.uncertain]
    for association, other in permutations(certain, 2):
        if other.type != _LIST_ASSOCIATION or not _have_same_cluster(association, other):
            continue
        kept = {secret.address for secret in associated_secrets(stack, [other]).secrets}
        if not kept:
            continue
        for secret in associated_secrets(stack, [association]).secrets:
            if secret.address not in kept:
                conflicts[secret.address] = known(other.address, association.anchor, other.anchor)
    return conflicts


def _have_same_cluster(association: Resource, other: Resource) -> bool:
    arn = association.value("cluster_arn")
    other_arn = other.value("cluster_arn")
    return arn.known_part == other_arn.known_part and arn.reason == other_arn.reason


def _name_or_prefix(secret: Resource) -> Value[object]:
    full_name = secret.value("name")
    return secret.value("name_prefix") if full_name.is_absent else full_name


def _label(secret: Resource) -> Value[str]:
    """Return a secret's name. It counts as known if its known start decides MSK's prefix."""
    label = text(_name_or_prefix(secret))
    if label.is_unknown and isinstance(label.partial, str):
        start = label.partial.partition("${")[0]
        if start.startswith(_REQUIRED_PREFIX) or not _REQUIRED_PREFIX.startswith(start):
            return known(str(label.partial), *label.origins)
    return label


def _secret_string(resource: Resource) -> Value[object]:
    """Return the text of a secret. Its write-only form stays out of the state, not out of Git."""
    write_only = resource.value("secret_string_wo")
    return write_only if write_only.is_known else resource.value("secret_string")


def _json_keys(stack: Stack, secret: Resource) -> Value[tuple[str, ...]]:
    for version in stack.of_type(_SECRET_VERSION):
        if stack.find(version.value("secret_id"), secret.type) is not secret:
            continue
        secret_string = _secret_string(version)
        members = read_json(secret_string).known_part
        if isinstance(members, dict):
            return known(tuple(members), *(secret_string.origins or (version.anchor,)))
    return absent()


def users(stack: Stack, secrets: Sequence[Resource], is_only_cluster: bool) -> Iterator[User]:
    """Yield the users with a password in one of a cluster's secrets.

    The only cluster of a stack also gets the users of all other secrets with MSK's prefix.
    """
    for resource in stack.of_type(_SECRET_VERSION, _SECRET):
        secret: Resource | None = resource
        if resource.type == _SECRET_VERSION:
            secret = stack.find(resource.value("secret_id"), _SECRET)
        if secret is None:
            continue
        may_be_associated = secret in secrets or (is_only_cluster and _has_required_prefix(secret))
        if may_be_associated and (service := _user_service(resource)):
            yield User(service, resource)


def _has_required_prefix(secret: Resource) -> bool:
    secret_name = _name_or_prefix(secret).known_part
    return isinstance(secret_name, str) and secret_name.startswith(_REQUIRED_PREFIX)


def _user_service(resource: Resource) -> RelatedService | None:
    """Return the user in the `secret_string` of a resource, or None if it has no password."""
    members = read_json(_secret_string(resource)).known_part
    if not isinstance(members, dict):
        return None
    password = text(members.get("password", absent()))
    if password.is_absent:
        return None
    username = text(members.get("username", absent())).or_else(resource.address)
    anchor = password.origins[0] if password.origins else resource.anchor
    return RelatedService(f"user {username}", anchor, settings={"password": password.as_secret()})
