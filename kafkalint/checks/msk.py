"""Checks of Amazon MSK, with the limits and ports from its developer guide."""

from collections.abc import Iterator, Mapping, Sequence
from fnmatch import fnmatchcase

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.settings.ranges import out_of_range
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, all_origins, any_of, derive, known, unknown
from kafkalint.knowledge import platforms, versions
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.knowledge.definitions import unknown_keys
from kafkalint.knowledge.module_inputs import ModuleInputs, module_inputs
from kafkalint.knowledge.platforms import ENCODED, MAX_MSK_SUBNETS
from kafkalint.knowledge.secrets.detection import is_secret
from kafkalint.model import Cluster, Setting, platform_of
from kafkalint.model.data_coverage import unknown_definitions_reason
from kafkalint.model.facts import fact
from kafkalint.model.facts.managed import has_authentication, managed_settings
from kafkalint.model.facts.monitoring import monitored_elsewhere, watched_signals
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.offered_versions import offered_versions
from kafkalint.model.facts.topics import replication_factor
from kafkalint.model.managed import Connector, Credential, Grant
from kafkalint.syntax.placeholders import literal, placeholder
from kafkalint.syntax.scalar import whole_number

_WITHOUT_PROVISIONED_THROUGHPUT = regex(r"\.(?:t3|m5\.(?:2?x)?large|m7g\.x?large)")
_NO_SUCH_SIZE = regex(r"kafka\.(?:t3\.(?!small$)|m(?:5|7g)\.(?:nano|micro|small|medium)$).*")
_TIERED_STORAGE_SINCE = (3, 6)
_RELEASES = (
    "1.1.1 2.1.0 2.2.1 2.3.1 2.4.1 2.4.1.1 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 "
    "2.8.0 2.8.1 2.8.2.tiered 3.1.1 3.2.0 3.3.1 3.3.2 3.4.0 3.5.1 3.6.0"
).split()
"""All releases up to 3.6. Later ones have the form 3.7.x or 3.7.x.kraft."""
_PATCHED_BY_AWS = regex(r"\d+\.\d+\.x(\.kraft)?")
_VALID_NAME = regex(r"[A-Za-z0-9][A-Za-z0-9-]{0,63}")
_INVALID_CHARACTERS = regex(r"[^A-Za-z0-9-]+")

_PRIVATE_PORTS = range(9092, 9099)
_PUBLIC_PORTS = range(9192, 9199)
_MECHANISMS = {9096: "SASL/SCRAM", 9098: "IAM"}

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
_EXTENDED_CLUSTER_ARN = regex(r"^\$\{[^{}]*\}[:/]|[:/](?:topic|group|transactional-id)/")
"""A suffix after a reference to an ARN, or a second resource type in a literal one."""
_HARMLESS = ("connect", "describe")
"""Prefixes of IAM actions that give no access to records or settings."""
_SECRET_PREFIX = "AmazonMSK_"

# The maximum volume size per broker in the MSK API.
_MAX_VOLUME_GIB = 16_384


@check
def broker_distribution(cluster: Cluster) -> Problems:
    """Yield a problem unless the brokers divide evenly among two or three subnets."""
    count = managed_settings(cluster).brokers
    zones = managed_settings(cluster).zones
    if _is_from_output_name(cluster, count) or _is_from_output_name(cluster, zones):
        return
    if required_zones := platform_of(cluster).zones:
        zones = known(required_zones)
    elif _has_too_many_subnets(cluster):
        subnets = managed_settings(cluster).subnets
        yield Problem("too-many-subnets", subnets.origins, count=subnets)
        return
    if zones.is_unknown and count.or_else(1) % (2 * 3) == 0:
        return  # It fits every number of zones that MSK allows.
    if zones.or_else(2) < 2:
        yield Problem("single-subnet", zones.origins)
    elif count.need() % zones.need():
        balanced = count.data + -count.data % zones.data
        origins = all_origins((count, zones))
        yield Problem("brokers-uneven", origins, count=count, zones=zones.data, balanced=balanced)


def _has_too_many_subnets(cluster: Cluster) -> bool:
    subnets = managed_settings(cluster).subnets
    return subnets.or_else(0) > MAX_MSK_SUBNETS and not _is_from_output_name(cluster, subnets)


def _is_from_output_name(cluster: Cluster, value: Value[int]) -> bool:
    """Return whether an output such as `zones` states a value, which then is no argument of MSK."""
    outputs = cluster.source.outputs
    return outputs is not None and any(origin in outputs.names for origin in value.origins)


@check
def names(cluster: Cluster) -> Problems:
    """Yield the invalid names of a cluster and its configuration."""
    for code, name in (
        ("name-invalid", managed_settings(cluster).name),
        ("configuration-name", managed_settings(cluster).configuration_name),
    ):
        if name.is_known and not _VALID_NAME.fullmatch(name.data):
            # Redaction would not recognise a secret after its characters have been replaced.
            is_hidden = name.sensitive or is_secret("cluster", name.data)
            valid = "" if is_hidden else _INVALID_CHARACTERS.sub("-", name.data).strip("-")[:64]
            yield Problem(code, name.origins, name=name, valid=valid)


@check
def offering(cluster: Cluster) -> Problems:
    """Yield the instance type, release and storage options that MSK does not offer."""
    managed = managed_settings(cluster)
    instance = literal(managed.tier)
    size = managed.storage_size
    throughput = managed.storage_throughput
    if instance.is_known and (
        not instance.data.startswith(("kafka.", "express."))
        or _NO_SUCH_SIZE.fullmatch(instance.data)
    ):
        yield Problem("instance-type-unknown", instance.origins, instance=instance)
    if nearest := _nearest_release(cluster, literal(managed.release).or_else("")):
        yield Problem(
            "version-unknown", managed.release.origins, version=managed.release, nearest=nearest
        )
    if not 0 < size.or_else(1) <= _MAX_VOLUME_GIB << 30:
        yield Problem("volume-size-invalid", size.origins, gibibytes=size.data >> 30)
    if throughput.or_else(False) and _WITHOUT_PROVISIONED_THROUGHPUT.search(instance.or_else("")):
        yield Problem(
            "throughput-unsupported", all_origins((throughput, instance)), instance=instance
        )
    if managed.tiered_storage.or_else(False):
        yield from _tiered_storage(cluster)


def _tiered_storage(cluster: Cluster) -> Problems:
    tiered = managed_settings(cluster).tiered_storage
    instance = managed_settings(cluster).tier
    if ".t3." in instance.or_else(""):
        yield Problem("tiered-storage-instance", all_origins((tiered, instance)), instance=instance)
    for node in brokers(cluster)[:1]:
        minor = versions.parts(node.version.or_else(""))
        if minor and minor < _TIERED_STORAGE_SINCE and minor != (2, 8):
            origins = all_origins((tiered, node.version))
            yield Problem("tiered-storage-version", origins, version=node.version)


def _nearest_release(cluster: Cluster, wanted: str) -> str:
    """Return the nearest supported release that is not older, or "" if MSK has `wanted`."""
    minor = versions.parts(wanted)
    if minor is None or wanted in _RELEASES or _PATCHED_BY_AWS.fullmatch(wanted):
        return ""
    later = (
        release
        for release in offered_versions(cluster)
        if (versions.parts(release) or minor) >= minor
    )
    return next(later, platforms.msk_release(f"{minor[0]}.{minor[1]}", "kraft" in wanted))


@check
def express_arguments(cluster: Cluster) -> Problems:
    """Yield the arguments and settings that Express brokers do not support."""
    managed = managed_settings(cluster)
    platform = platform_of(cluster)
    has_other_zones = managed.zones.or_else(platform.zones) != platform.zones
    if has_other_zones and not _is_from_output_name(cluster, managed.zones):
        yield Problem("subnet-count", managed.zones.origins, count=managed.zones.data)
    elif _has_too_many_subnets(cluster):
        yield Problem("subnet-count", managed.subnets.origins, count=managed.subnets.data)
    for node in brokers(cluster)[:1]:
        version = node.version
        minimum = platform.versions[0]
        if not versions.at_least(version, minimum).or_else(True):
            yield Problem("version-too-old", version.origins, version=version, minimum=minimum)
    inputs = module_inputs(cluster.module.address) if cluster.module else ModuleInputs()
    for argument, origins in managed.storage_arguments.items():
        yield Problem("storage-configured", origins, argument, is_forced=argument in inputs.forced)
    for key, value in managed.overridden_settings.items():
        fixed = platform.fixed[key]
        if literal(value).or_else(fixed).strip().lower() != fixed.lower():
            yield Problem("setting-fixed", value.origins, key, value=value, fixed=fixed)


@check
def required_encryption(cluster: Cluster) -> Problems:
    """Yield the encryption that client authentication requires and the cluster disables."""
    disabled = {}
    for node in cluster.nodes[:1]:
        for listener in node.explicit_listeners or ():
            if not listener.is_client.or_else(True) and listener.protocol.or_else("SSL") != "SSL":
                disabled["in-cluster-unencrypted"] = listener.protocol
    if managed_settings(cluster).client_encryption.or_else("") == "PLAINTEXT":
        disabled["clients-unencrypted"] = managed_settings(cluster).client_encryption
    authentication = has_authentication(cluster)
    for code, encryption in disabled.items():
        if authentication.need():
            yield Problem(code, all_origins((encryption, authentication)))


@check
def broker_setting(setting: Setting) -> Problems:
    """Yield the reason why MSK rejects a setting of a configuration."""
    platform = platform_of(setting.node.cluster)
    key = setting.name
    value = setting.value
    if not platform.keys:
        return
    if key == ENCODED:
        yield Problem("encoded-twice", value.origins)
    elif key in platform.managed_keys:
        yield Problem("key-managed", value.origins)
    elif key not in platform.keys and (reason := unknown_definitions_reason(setting.node)):
        yield unknown(reason, *value.origins)
    elif key not in platform.keys and kafka_settings.exists_in_any_version(key):
        yield Problem("key-undocumented", value.origins, date=platform.as_of)
    elif key not in platform.keys:
        yield Problem("key-unknown", value.origins, similar=unknown_keys.nearest(key) or "")
    elif key in platform.ranges:
        text = value.get() or ""
        if placeholder(text):
            yield unknown(phrase("unknown.no-value", name="it"), *value.origins)
        else:
            yield from out_of_range(key, value, whole_number(text.strip()), platform.ranges[key])


@check
def ports(cluster: Cluster) -> Problems:
    """Yield the served ports that are closed although security groups open other Kafka ports."""
    if not _opens(cluster, *_PRIVATE_PORTS):
        return
    managed = managed_settings(cluster)
    # These decide which ports it serves.
    for setting in (managed.client_encryption, *managed.authentication.values()):
        setting.get()
    origins = managed.open_ports.origins
    private = _served(cluster, _PRIVATE_PORTS)
    public = _served(cluster, _PUBLIC_PORTS)
    if private and not _opens(cluster, *private):
        yield Problem("client-ports-closed", origins, ports=private)
    else:
        for port, mechanism in _MECHANISMS.items():
            if port in private and not _opens(cluster, port, port + 100):
                yield Problem("mechanism-port-closed", origins, mechanism, ports=(port,))
    if public and not _opens(cluster, *public):
        yield Problem("public-ports-closed", origins, ports=public)


def _opens(cluster: Cluster, *numbers: int) -> bool:
    ranges = managed_settings(cluster).open_ports.or_else(())
    return any(first <= port <= last for port in numbers for first, last in ranges)


def _served(cluster: Cluster, candidates: range) -> tuple[int, ...]:
    served = {
        listener.port.or_else(0)
        for node in cluster.nodes[:1]
        for listener in node.explicit_listeners or ()
        if listener.is_client.or_else(False)
    }
    return tuple(port for port in candidates if port in served)


@check
def bootstrap_address(cluster: Cluster) -> Problems:
    """Yield the bootstrap attributes that the stack reads, if all of them are empty."""
    managed = managed_settings(cluster)
    references = managed.bootstrap_references
    if not references:
        return
    enabled = managed.authentication
    has_value = {
        "bootstrap_brokers": managed.client_encryption.map(lambda mode: mode != "TLS"),
        "bootstrap_brokers_tls": any_of([enabled["mtls"], enabled["unauthenticated"]]),
        "bootstrap_brokers_sasl_iam": enabled["iam"],
        "bootstrap_brokers_sasl_scram": enabled["scram"],
    }
    if any(has_value.get(attribute, absent()).or_else(True) for attribute in references):
        return  # Modules commonly export the empty ones too.
    for attribute, origins in references.items():
        yield Problem("attribute-empty", origins, attribute)


@check
def connector_safeguards(connector: Connector) -> Problems:
    """Yield missing encryption and log delivery of an MSK Connect connector."""
    encryption = connector.encryption
    logs = connector.logs_delivered
    if encryption.or_else("").upper() == "PLAINTEXT":
        yield Problem("plaintext", encryption.origins)
    if not logs.or_else(True):
        yield Problem("logs-missing")
    yield from (value for value in (encryption, logs) if value.is_unknown)


@check
def wildcards(grant: Grant) -> Problems:
    """Yield a problem if a policy statement allows more than a service needs."""
    if grant.kind == "cluster-policy":
        if "*" in (grant.principals.get() or ()) and not grant.has_condition.get():
            yield Problem("any-principal", grant.principals.origins)
        return
    actions = grant.actions.get() or ()
    resources = _effective_resources(grant)
    if grant.resources.get() and not resources:
        return
    risky = tuple(filter(_is_risky, actions))
    broad = tuple(filter(_wildcard_scope, resources))
    if risky and (broad or not {"*", "kafka-cluster:*"}.isdisjoint(map(str.lower, risky))):
        spans_clusters = "account" in map(_wildcard_scope, broad)
        yield Problem(
            "broad-access" if spans_clusters else "broad-in-cluster",
            all_origins((grant.actions, grant.resources)),
            actions=risky,
            resources=grant.resources.with_data(broad or resources),
        )


def _effective_resources(grant: Grant) -> tuple[str, ...]:
    listed = grant.resources.get() or ()
    return tuple(arn for arn in listed if not _extends_cluster_arn(arn, grant))


def _is_risky(action: str) -> bool:
    service, _, name = action.lower().partition(":")
    return service == "*" or (service == "kafka-cluster" and not name.startswith(_HARMLESS))


@fact
def gives_full_access(grant: Grant) -> Value[bool]:
    """Return whether a policy statement allows reading and writing all topics, or altering ACLs."""
    actions = grant.actions.get() or ()
    resource_types = []
    if _allows(actions, "kafka-cluster:AlterCluster"):
        resource_types.append("cluster")
    if _allows(actions, "kafka-cluster:ReadData") and _allows(actions, "kafka-cluster:WriteData"):
        resource_types.append("topic")

    results = []
    for resource_type in resource_types:
        for arn in _effective_resources(grant):
            results.append(_covers_all(arn, resource_type))
    return any_of(results)


def _covers_all(arn: str, resource_type: str) -> Value[bool]:
    """Return whether an ARN stands for the cluster, or for all of its topics."""
    if arn != "*" and not arn.startswith("arn:"):
        return unknown(phrase("unknown.no-value", name="Resource"))
    parts = arn.rpartition(":")[2].split("/")
    has_type = fnmatchcase(resource_type, parts[0])
    return known(has_type and (resource_type == "cluster" or parts[-1] == "*"))


def _wildcard_scope(arn: str) -> str | None:
    """Return whether an ARN covers a whole "account" or "cluster", or None if it is narrower."""
    if arn == "*" or arn.endswith((":*", ":*/*", ":*/*/*", ":*/*/*/*")):
        return "account"
    kind, _, rest = arn.rpartition(":")[2].partition("/")
    parts = rest.split("/")
    if kind == "cluster" or kind not in _ACTIONS or parts[-1] != "*":
        return None
    if parts[0] == "*":
        return "account"
    return None if len(parts) == 2 else "cluster"


def _connect_permission(cluster: Cluster) -> Problems:
    """Yield a problem if IAM policies allow actions on the brokers, but not connecting to them."""
    statements = [policy.actions for policy in _iam_policies(cluster)]
    actions = tuple(dict.fromkeys(name for names in statements for name in names.or_else(())))
    is_complete = not any(names.is_unknown for names in statements)
    of_brokers = [name for name in actions if name.lower().startswith("kafka-cluster:")]
    if of_brokers and is_complete and not _allows(actions, "kafka-cluster:Connect"):
        yield Problem("connect-missing", all_origins(statements), action=of_brokers[0])


@check
def permissions(cluster: Cluster) -> Problems:
    """Yield the missing actions, and those that apply to none of their resources."""
    yield from _connect_permission(cluster)
    effective: dict[str, Grant] = {}
    mismatched: dict[str, Grant] = {}
    for policy in _iam_policies(cluster):
        kinds = {_resource_type(arn, policy) for arn in policy.resources.need()}
        for action in policy.actions.need():
            required = _intended_resource_type(action, policy)
            if not required or kinds & {required, None}:
                effective.setdefault(action.lower(), policy)
            else:
                mismatched.setdefault(action, policy)
    yield from _missing_resource_types(
        {action: grant for action, grant in mismatched.items() if not _allows([*effective], action)}
    )
    consumer = effective.get("kafka-cluster:readdata")
    if consumer and not _allows([*effective, *mismatched], "kafka-cluster:AlterGroup"):
        yield Problem("group-action-missing", consumer.actions.origins)


def _missing_resource_types(ineffective: Mapping[str, Grant]) -> Problems:
    """Yield a problem for each type of resource, with its actions, writing and reading first."""
    by_kind: dict[str, list[str]] = {}
    for action in sorted(ineffective, key=_data_actions_first):
        kind = _intended_resource_type(action, ineffective[action])
        by_kind.setdefault(kind, []).append(action)
    for kind, actions in by_kind.items():
        policy = ineffective[actions[0]]
        origins = all_origins((policy.resources, policy.actions))
        of_policy = tuple(action for action in actions if ineffective[action] is policy)
        yield Problem("resource-type-missing", origins, kind, action=of_policy)


def _data_actions_first(action: str) -> tuple[bool, bool]:
    writes = _allows([action], "kafka-cluster:WriteData")
    reads = _allows([action], "kafka-cluster:ReadData")
    return not writes, not reads


def _intended_resource_type(action: str, policy: Grant) -> str:
    """Return the type of resource that an action of a statement needs, or "" if any will do."""
    has_suffix = any(_extends_cluster_arn(arn, policy) for arn in policy.resources.need())
    topic_actions = (name for name, kind in _REQUIRED_RESOURCE_TYPE.items() if kind == "topic")
    if has_suffix and any(_allows([action], name) for name in topic_actions):
        return "topic"
    return _REQUIRED_RESOURCE_TYPE.get(action.lower(), "")


def _iam_policies(cluster: Cluster) -> Iterator[Grant]:
    return (grant for grant in managed_settings(cluster).grants if grant.kind == "iam-policy")


def _allows(patterns: Sequence[str], action: str) -> bool:
    return any(fnmatchcase(action.lower(), pattern.lower()) for pattern in patterns)


def _resource_type(arn: str, grant: Grant) -> str | None:
    """Return the resource type of an ARN, or None if it may be any."""
    if match := _ARN.match(arn):
        return match[1]
    is_cluster = _CLUSTER_ARN.match(arn) or arn.startswith(grant.cluster_references)
    return "cluster" if is_cluster else None


def _extends_cluster_arn(arn: str, grant: Grant) -> bool:
    """Return whether it is a cluster's ARN with a suffix like /topic/*, which matches nothing."""
    return _resource_type(arn, grant) == "cluster" and bool(_EXTENDED_CLUSTER_ARN.search(arn))


@check
def scram_secret(credential: Credential) -> Problems:
    """Yield the reasons why MSK rejects or drops a SCRAM secret."""
    label = credential.label
    key = credential.encryption_key
    association = credential.omitted_by
    if association.is_known:
        yield Problem("association-overwritten", association.origins, association=association)
    if not label.is_known:
        yield unknown(label.reason or phrase("unknown.name"), *label.origins)
    elif not label.data.startswith(_SECRET_PREFIX):
        yield Problem("name-prefix-missing", label.origins)
    required = ("username", "password")
    if missing := tuple(
        name for name in required if name not in credential.json_keys.or_else(required)
    ):
        yield Problem("json-key-missing", credential.json_keys.origins, keys=missing)
    if key.get() in (None, "alias/aws/secretsmanager"):
        yield Problem("default-kms-key", key.origins)


@fact
def is_burstable(cluster: Cluster) -> Value[bool]:
    """Return whether the cluster's brokers run on burstable instances."""
    sizes = platform_of(cluster).brokers
    return managed_settings(cluster).tier.map(
        lambda name: bool(sizes.get(name, {}).get("burstable"))
    )


@fact
def recommended_partitions(cluster: Cluster) -> int:
    """Return the maximum number of replicas that AWS recommends for its brokers; 0 if unknown."""
    size = platform_of(cluster).brokers.get(managed_settings(cluster).tier.or_else(""), {})
    return int(size.get("partitions", 0))


@fact
def replicas_per_broker(cluster: Cluster) -> Value[int]:
    """Return the replicas of the declared topics on each broker, if they are distributed evenly."""
    counted = [
        derive(lambda partitions, replicas: partitions * replicas, part, replication_factor(topic))
        for topic in cluster.declared_topics
        if (part := topic.partitions).is_known
    ]
    replicas = [value for value in counted if value.is_known]
    brokers = managed_settings(cluster).brokers
    return derive(lambda total, *parts: sum(parts) // max(total, 1), brokers, *replicas)


@fact
def fits_recommended_partitions(cluster: Cluster) -> Value[bool]:
    """Return whether the declared topics stay within the number of replicas that AWS recommends."""
    limit = recommended_partitions(cluster)
    if not limit or not cluster.declared_topics:
        return known(True, cluster.anchor)
    return replicas_per_broker(cluster).map(lambda number: number <= limit)


@fact
def sufficient_instance_type(cluster: Cluster) -> Value[str]:
    """Return the smallest M5 or larger size of the same family that has room for its replicas."""
    sizes = platform_of(cluster).brokers

    def smallest(replicas: int, current: str) -> str:
        is_burstable = sizes.get(current, {}).get("burstable")
        family = "kafka.m5." if is_burstable else f"{current.rpartition('.')[0]}."
        room = {name: size.get("partitions", 0) for name, size in sizes.items()}
        fitting = (name for name in room if name.startswith(family) and room[name] >= replicas)
        return next(fitting, "")

    return derive(smallest, replicas_per_broker(cluster), managed_settings(cluster).tier)


@check
def storage_growth(cluster: Cluster) -> Problems:
    """Yield a problem if the storage of the brokers has a fixed size.

    Raises:
        Undecided: It is unknown whether a policy scales the storage.
    """
    autoscaling = managed_settings(cluster).storage_autoscaling
    if autoscaling.need():
        return
    if has_unwatched_disks(cluster):
        yield Problem("disk-unwatched", autoscaling.origins)
    else:
        yield Problem("fixed-size", autoscaling.origins)


def has_unwatched_disks(cluster: Cluster) -> bool:
    """Return whether all alarms of the cluster are known, and none watches disk usage."""
    if not cluster.monitoring.alerts or "disk-space" in monitored_elsewhere(cluster):
        return False
    return watched_signals(cluster)["disk space"].is_false


@fact
def monitors_disk_usage(cluster: Cluster) -> bool:
    """Return whether an alarm watches disk usage, or tiered storage keeps it low."""
    is_tiered = managed_settings(cluster).tiered_storage.is_true
    return is_tiered or watched_signals(cluster)["disk space"].is_true


@fact
def msk_arn_reference(cluster: Cluster) -> str:
    """Return the Terraform expression for the cluster's ARN, in the module that declares it."""
    address = cluster.provisioned.address if cluster.provisioned else "this"
    return f"aws_msk_cluster.{address.rpartition('aws_msk_cluster.')[2]}.arn"


@fact
def msk_storage_limit(cluster: Cluster) -> int:
    """Return a limit for storage autoscaling in GiB: four times the volume size, or 4000."""
    size: int = managed_settings(cluster).storage_size.or_else(1000 << 30)
    # Our choice: room to grow at a bounded cost, since MSK volumes cannot shrink.
    return min(4 * size >> 30, _MAX_VOLUME_GIB)


@fact
def platform_title(cluster: Cluster) -> str:
    """Return the name of the cluster's platform, such as "MSK Serverless"."""
    return platform_of(cluster).title
