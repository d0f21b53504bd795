"""Resources attached to an MSK cluster, such as topics, secrets and IAM policies."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import permutations
from typing import Any, NamedTuple

from kafkalint.core.phrases import NO_REASON, Reason, as_reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent, all_origins, any_of, known, unknown
from kafkalint.model import Cluster, Gaps, RelatedService, Topic
from kafkalint.model.managed import Connector, Credential, Grant, Managed
from kafkalint.readers.cloud.platforms import _kafka
from kafkalint.readers.cloud.platforms.msk import broker_settings
from kafkalint.readers.cloud.resource import (
    Reference,
    Resource,
    Stack,
    referenced_name,
    walk_values,
)
from kafkalint.readers.cloud.typed_arguments import (
    belongs_to,
    integer,
    items,
    name,
    read_json,
    refers_to,
    switch,
    text,
    visible_items,
)

GIB = 1 << 30
_SECRET_PREFIX = "AmazonMSK_"
_ADDRESSES = "bootstrap_brokers"
_STORAGE_DIMENSION = "kafka:broker-storage:VolumeSize"
_SECRETS = ("aws_msk_scram_secret_association", "aws_msk_single_scram_secret_association")
_TOPIC = ("name", "partition_count", "replication_factor", "configs")

WITH_POLICY = (
    "aws_iam_policy",
    "aws_iam_role_policy",
    "aws_iam_user_policy",
    "aws_iam_group_policy",
    "aws_iam_role",
)
_INLINE_POLICIES = (("inline_policy", "policy"), ("policies", "policy_document"))
_JSON_FIELDS = ("Effect", "Action", "Resource", "Principal", "Condition")
_HCL_FIELDS = ("effect", "actions", "resources", "principals", "condition")
_DATA_PLANE = "kafka-cluster:"
_CALLER_KEY = regex(r"(?i)principal|source|vpc|user|federated|[?$]")
"""Global IAM condition keys that restrict the caller or its network, and unknown keys."""


class Parts(NamedTuple):
    """Everything that belongs to one cluster, and the resources that define it."""

    topics: tuple[Topic, ...] = ()
    credentials: tuple[Credential, ...] = ()
    unknown_credentials_reason: Reason = NO_REASON
    grants: tuple[Grant, ...] = ()
    connectors: tuple[Connector, ...] = ()
    users: tuple[RelatedService, ...] = ()
    resources: tuple[Resource, ...] = ()

    @property
    def access(self) -> dict[str, Any]:
        """The access-related fields of `Managed`."""
        return {
            "grants": self.grants,
            "credentials": self.credentials,
            "unknown_credentials_reason": self.unknown_credentials_reason,
            "connectors": self.connectors,
        }


def collect_parts(stack: Stack, cluster: Resource | None, alone: bool) -> Parts:
    """Collect the resources attached to `cluster`, or to an external cluster if it is None.

    If it is the only cluster (`alone`), it also gets the parts of unknown clusters.
    """
    alone = alone or cluster is None
    belongs = [
        resource
        for resource in stack.of_type("aws_msk_topic", *_SECRETS, "aws_msk_cluster_policy")
        if cluster is None or belongs_to(resource.value("cluster_arn"), cluster, alone)
    ]
    connectors = [*stack.of_type("aws_mskconnect_connector")] if alone else []
    cluster_policies = [
        resource for resource in belongs if resource.type == "aws_msk_cluster_policy"
    ]
    policies = [*stack.of_type(*WITH_POLICY)] if alone else []
    granted = [
        (grant, policy)
        for policy in (*cluster_policies, *policies)
        for grant in _policy_grants(stack, policy)
    ]
    associations = [resource for resource in belongs if resource.type in _SECRETS]
    associated, reason = _secrets(stack, associations)
    rivals = _conflicting_associations(stack, associations)
    users = [*_users(stack, associated, alone)]
    return Parts(
        tuple(
            _kafka.topic(topic, *map(topic.value, _TOPIC))
            for topic in belongs
            if topic.type == "aws_msk_topic"
        ),
        tuple(
            _credential(stack, secret, rivals.get(secret.address, absent()))
            for secret in associated
        ),
        reason or stack.partial,
        tuple(grant for grant, _ in granted),
        tuple(map(_connector, connectors)),
        tuple(user for user, _ in users),
        (
            *belongs,
            *connectors,
            *dict.fromkeys(policy for _, policy in granted if policy not in cluster_policies),
            *(version for _, version in users),
        ),
    )


def _secrets(stack: Stack, associations: list[Resource]) -> tuple[list[Resource], Reason]:
    """Return the associated SCRAM secrets, and the reason why there may be more."""
    secrets: list[Resource] = []
    reason = NO_REASON
    for association in associations:
        several = association.value("secret_arn_list")
        value = association.value("secret_arn") if several.is_absent else several
        for item in visible_items(value):
            secret = stack.find(item, "aws_secretsmanager_secret")
            if secret is not None:
                secrets.append(secret)
            else:
                reason = reason or item.reason or as_reason("a secret is not in these files")
    return secrets, reason


def _conflicting_associations(
    stack: Stack, associations: Sequence[Resource]
) -> dict[str, Value[str]]:
    """Map each secret's address to another association that removes it from the cluster.

    Every association replaces the whole list, except single-secret associations.
    """
    rivals = {}
    for one, other in permutations(
        [association for association in associations if not association.uncertain], 2
    ):
        if other.type != _SECRETS[0]:
            continue
        mine = one.value("cluster_arn")
        theirs = other.value("cluster_arn")
        if (mine.data, mine.reason) == (theirs.data, theirs.reason):
            kept = {secret.address for secret in _secrets(stack, [other])[0]}
            for secret in _secrets(stack, [one])[0] if kept else ():
                if secret.address not in kept:
                    rivals[secret.address] = known(other.address, one.anchor, other.anchor)
    return rivals


def _users(
    stack: Stack, associated: list[Resource], alone: bool
) -> Iterator[tuple[RelatedService, Resource]]:
    """Yield the SCRAM users with a password in a secret that is or may be associated."""
    for version in stack.of_type("aws_secretsmanager_secret_version", "aws_secretsmanager_secret"):
        secret: Resource | None = version
        if version.type.endswith("_version"):
            secret = stack.find(version.value("secret_id"), "aws_secretsmanager_secret")
        if secret is None or not (secret in associated or (alone and _is_scram(secret))):
            continue
        held = read_json(version.value("secret_string")).or_else(None)
        if not isinstance(held, dict):
            continue
        password = text(held.get("password", absent()))
        if not password.is_absent:
            user = text(held.get("username", absent())).or_else(version.address)
            place = (password.origins or (version.anchor,))[0]
            settings = {"password": password.as_secret()}
            yield RelatedService(f"user {user}", place, settings=settings), version


def _label(secret: Resource) -> Value[Any]:
    written = secret.value("name")
    return secret.value("name_prefix") if written.is_absent else written


def _is_scram(secret: Resource) -> bool:
    """Return whether the secret's name, even if partly unknown, has MSK's required prefix."""
    value = _label(secret)
    return isinstance(value.known_part, str) and value.known_part.startswith(_SECRET_PREFIX)


def _credential(stack: Stack, secret: Resource, rival: Value[str]) -> Credential:
    label = text(_label(secret))
    if label.is_unknown and isinstance(label.known_part, str):
        begins = label.known_part.partition("${")[0]
        if begins.startswith(_SECRET_PREFIX) or not _SECRET_PREFIX.startswith(begins):
            label = known(str(label.known_part), *label.origins)  # Only the prefix matters.
    return Credential(
        str(label.or_else(secret.address)),
        secret.anchor,
        label=label,
        encryption_key=name(secret.value("kms_key_id")),
        json_keys=_json_keys(stack, secret),
        omitted_by=rival,
    )


def _json_keys(stack: Stack, secret: Resource) -> Value[tuple[str, ...]]:
    for version in stack.of_type("aws_secretsmanager_secret_version"):
        written = version.value("secret_string")
        held = read_json(written).data
        if isinstance(held, dict) and stack.find(version.value("secret_id"), secret.type) is secret:
            return known(tuple(held), *(written.origins or (version.anchor,)))
    return absent()


def _connector(resource: Resource) -> Connector:
    path = ("log_delivery", "worker_log_delivery")
    return Connector(
        str(text(resource.value("name")).or_else(resource.address)),
        resource.anchor,
        encryption=text(resource.value("kafka_cluster_encryption_in_transit", "encryption_type")),
        authentication=text(
            resource.value("kafka_cluster_client_authentication", "authentication_type")
        ),
        logs_delivered=delivers_logs(resource, *path),
    )


def delivers_logs(resource: Resource, *path: str) -> Value[bool]:
    """Return whether logs are delivered to at least one destination."""
    places = ("cloudwatch_logs", "firehose", "s3")
    return any_of([switch(resource.value(*path, place, "enabled")) for place in places])


def bootstrap_references(stack: Stack, cluster: Resource) -> dict[str, tuple[Origin, ...]]:
    """Return the locations that read each `bootstrap_brokers*` attribute of the cluster.

    The key is "" where the whole resource is read.
    """
    places: dict[str, list[Origin]] = {}
    for reader in (*stack.resources, *stack.outputs):
        for value in walk_values(Value(reader.arguments, (reader.anchor,))):
            read = referenced_name(value)
            if not read.startswith(cluster.address):
                continue
            suffix = read.removeprefix(cluster.address)
            if suffix and not suffix.startswith(f".{_ADDRESSES}"):
                continue
            for attribute in suffix.removeprefix(".").split("|"):
                places.setdefault(attribute, []).extend(value.origins or (reader.anchor,))
    return {attribute: tuple(origins) for attribute, origins in places.items()}


def enforces_storage_size(cluster: Resource) -> bool:
    """Return whether Terraform manages the cluster and does not ignore changes of its volumes."""
    ignored = cluster.ignored_changes
    words = ("all", "volume", "broker_node")
    return ignored is not None and not any(word in ignored for word in words)


def autoscaling(stack: Stack, cluster: Resource, size: Value[int], alone: bool) -> Value[bool]:
    """Return whether broker storage grows automatically beyond `size` bytes."""
    for target in stack.of_type("aws_appautoscaling_target"):
        dimension = target.value("scalable_dimension")
        if dimension.or_else(_STORAGE_DIMENSION) != _STORAGE_DIMENSION:
            continue
        if not dimension.is_known and target.value("service_namespace").or_else("") != "kafka":
            continue
        if alone or refers_to(target.value("resource_id"), cluster):
            if target.uncertain:
                return unknown(target.uncertain, target.anchor)
            most = integer(target.value("max_capacity")).map(lambda number: number * GIB)
            if most.is_known and size.is_known and most.data <= size.data:
                return known(False, *most.origins, *size.origins)
            return _has_scaling_policy(stack, cluster, target)
        if target.value("resource_id").is_unknown:
            return unknown("another cluster's storage may be meant", target.anchor)
    if stack.partial:
        return unknown(stack.partial, cluster.anchor)
    return known(False, *cluster.places, *(size.origins if size.is_known else ()))


def _has_scaling_policy(stack: Stack, cluster: Resource, target: Resource) -> Value[bool]:
    """Return whether a policy scales the target, which by itself only sets the limits."""
    for policy in stack.of_type("aws_appautoscaling_policy"):
        if policy.value("scalable_dimension").or_else(_STORAGE_DIMENSION) != _STORAGE_DIMENSION:
            continue
        scaled = policy.value("resource_id")
        if scaled.is_absent:
            scaled = policy.value("scaling_target_id")
        is_own = refers_to(scaled, cluster) or refers_to(scaled, target)
        if is_own or scaled.or_else(None) == target.value("resource_id").or_else(""):
            reason = policy.uncertain
            return unknown(reason, policy.anchor) if reason else known(True, target.anchor)
        if scaled.is_unknown:
            return unknown("the policy may scale another resource", policy.anchor)
    return unknown(stack.partial, target.anchor) if stack.partial else known(False, target.anchor)


def external_cluster(stack: Stack, described: Sequence[Cluster]) -> Iterator[Cluster]:
    """Yield a placeholder cluster for resources that belong to no cluster in the stack.

    If the stack has several clusters, it holds the topics, users and grants that none has.
    """
    if len(described) == 1:
        return
    parts = collect_parts(stack, None, alone=False)
    title = "an MSK cluster that is described elsewhere"
    if described:
        title = "what these MSK clusters share"
        taken = {
            user.anchor for known_cluster in described for user in known_cluster.related_services
        }
        users = tuple(user for user in parts.users if user.anchor not in taken)
        managed = [known_cluster.managed for known_cluster in described if known_cluster.managed]
        covered = {(grant.name, grant.anchor) for service in managed for grant in service.grants}
        grants = tuple(grant for grant in parts.grants if (grant.name, grant.anchor) not in covered)
        assigned = {topic.declared_as for owner in described for topic in owner.declared_topics}
        topics = tuple(topic for topic in parts.topics if topic.declared_as not in assigned)
        parts = Parts(topics, users=users, grants=grants, resources=parts.resources)
    configurations = () if described else [*stack.of_type("aws_msk_configuration")]
    nodes = tuple(broker_settings.rejected_configuration_nodes(configurations))
    if any((nodes, parts.topics, parts.users, parts.grants, parts.credentials, parts.connectors)):
        reason = parts.unknown_credentials_reason or phrase("unknown.cluster-elsewhere")
        parts = parts._replace(unknown_credentials_reason=reason)
        yield Cluster(
            **_kafka.external_cluster_fields(
                stack, title, "msk", parts.resources or [*configurations]
            ),
            platform="msk",
            nodes=nodes,
            gaps=Gaps(unknown_nodes_reason=_kafka.ELSEWHERE),
            declared_topics=parts.topics,
            related_services=parts.users,
            managed=Managed("msk", encryption_key=unknown(_kafka.ELSEWHERE), **parts.access),
        )


# IAM policies.


def _policy_grants(stack: Stack, policy: Resource) -> Iterator[Grant]:
    """Yield the Allow statements with `kafka-cluster:` actions, or all of a cluster policy."""
    is_cluster_policy = policy.type == "aws_msk_cluster_policy"
    statements = (
        statement
        for document in _policy_documents(policy)
        for statement in _statements(stack, document)
    )
    for number, (whole, names) in enumerate(statements, 1):
        missing = absent(*(whole.origins or (policy.anchor,)))
        parts = [whole.data.get(name, missing) for name in names]
        effect, actions, resources, principals, condition = (
            part if part.origins else part.at(missing.origins) for part in parts
        )
        if effect.or_else("Allow") != "Allow":
            continue
        grant = Grant(
            f"statement {number} of {policy.address}",
            missing.origins[0],
            kind="cluster-policy" if is_cluster_policy else "iam-policy",
            principals=_strings(_principals(principals)),
            actions=_strings(actions),
            resources=_strings(resources),
            has_condition=known(any(_narrowing(condition)), *condition.origins),
        )
        named = grant.actions.or_else(())
        if is_cluster_policy or any(action.startswith(_DATA_PLANE) for action in named):
            yield grant


def _policy_documents(policy: Resource) -> Iterator[Value[Any]]:
    """Yield a policy's document, or the inline policy documents of a role."""
    if policy.type != "aws_iam_role":
        yield policy.value("policy")
        return
    for blocks, argument in _INLINE_POLICIES:
        for block in policy.blocks(blocks):
            if block.is_known and argument in block.data:
                yield block.data[argument]


def _statements(stack: Stack, document: Value[Any]) -> Iterator[tuple[Value[Any], tuple[str, ...]]]:
    """Yield each policy statement with the field names of its syntax (JSON or HCL)."""
    if document.is_known and isinstance(document.data, Reference):
        source = stack.find(document, "aws_iam_policy_document")
        listed = source.blocks("statement") if source is not None else ()
        names = _HCL_FIELDS
    else:
        held = document if isinstance(document.known_part, dict) else read_json(document)
        statements = held.known_part.get("Statement") if isinstance(held.known_part, dict) else None
        listed = items(statements or absent()) or ()
        names = _JSON_FIELDS
    for statement in listed:
        if statement.is_known and isinstance(statement.data, dict):
            yield statement, names


def _narrowing(condition: Value[Any]) -> Iterator[bool]:
    """Yield whether each condition may restrict callers; TLS and wildcard tests do not."""
    if isinstance(condition.known_part, dict):
        for operator, tests in condition.known_part.items():
            pairs = (
                tests.known_part.items() if isinstance(tests.known_part, dict) else [("?", tests)]
            )
            yield from (_narrows(operator, key, values) for key, values in pairs)
        return
    for block in items(condition) or ([condition] if condition.is_unknown else ()):
        parts = block.known_part if isinstance(block.known_part, dict) else {}
        operator, key = (_member_text(parts.get(name, absent())) for name in ("test", "variable"))
        yield _narrows(operator, key, parts.get("values", absent()))


def _narrows(operator: str, key: str, values: Value[Any]) -> bool:
    is_for_all = "*" in _strings(values).or_else(()) or "Not" in operator
    return not is_for_all and _CALLER_KEY.search(key) is not None


def _principals(value: Value[Any]) -> Value[Any]:
    """Return the names in `{"AWS": […]}`, or in the blocks of a document."""
    if isinstance(value.known_part, dict):
        held = [*value.known_part.values()]
    elif isinstance(value.known_part, tuple) and any(
        isinstance(b.known_part, dict) for b in value.known_part
    ):
        held = [
            block.known_part.get("identifiers", block)
            if isinstance(block.known_part, dict)
            else block
            for block in value.known_part
        ]
    else:
        return value
    return value.with_data(
        tuple(principal for group in held for principal in items(group) or (group,))
    )


def _strings(value: Value[Any]) -> Value[tuple[str, ...]]:
    """Convert a string or list to a tuple of strings, with "?" for unknown members."""
    members = (value,) if value.is_unknown and isinstance(value.known_part, str) else items(value)
    if members is None:
        return unknown(value.reason, *value.origins)
    if value.is_absent:
        return absent(*value.origins)
    places = all_origins(member if member.origins else value for member in members)
    return known(tuple(map(_member_text, members)), *places)


def _member_text(member: Value[Any]) -> str:
    """Return the text of a member; an unknown one is never treated as a wildcard."""
    if member.is_known and isinstance(member.data, Reference):
        return f"${{{member.data.address}.{member.data.attribute or 'id'}}}"
    return (
        member.known_part if isinstance(member.known_part, str) else str(text(member).or_else("?"))
    )
