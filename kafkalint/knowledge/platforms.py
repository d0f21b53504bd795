"""The platforms that run Kafka, with their behaviour, defaults and limits.

Each has one file, `schemas/data/platforms/<name>.json`, whose keys are the fields of `Platform`.
The key `like` inherits from another file. Settings that a file omits have Kafka's default.
"""

import re
from collections.abc import Mapping
from functools import cache
from types import MappingProxyType
from typing import Any, Literal, NamedTuple

from kafkalint.core import package_data
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.sentences import defaults_to
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import Origin, Provenance, Value, unknown
from kafkalint.knowledge import versions

_NOTHING: Mapping[str, Any] = MappingProxyType({})

PlatformName = Literal[
    "aiven",
    "cfk",
    "compose",
    "confluent-cloud",
    "helm",
    "kafka",
    "koperator",
    "kubernetes",
    "live",
    "msk",
    "msk-express",
    "msk-serverless",
    "strimzi",
    "swarm",
    "vm",
]
"""The names of the files in schemas/data/platforms, which describe the platforms."""


ENCODED = "server_properties"
"""The key that stands for a whole configuration of MSK in Base64."""
MAX_MSK_SUBNETS = 3
"""MSK takes two or three client subnets (developer guide, "Creating a cluster")."""
MSK_UNUSABLE_STATES = ("CREATING", "DELETING", "FAILED")
"""In these, clients cannot produce or consume ("Understand MSK Provisioned cluster states")."""


class Platform(NamedTuple):
    """One way to run Kafka: hosts, an orchestrator, an operator or a managed service."""

    name: PlatformName  # as in `Cluster.platform`, reports and the variants of fixes
    title: str  # "MSK", for messages
    full_title: str = ""  # "Amazon MSK", for headings; `title` if omitted
    family: str = ""  # another platform whose variants of fixes also apply
    as_of: str = ""  # when the sources were checked: "2026-08"
    sources: tuple[str, ...] = ()

    # Where the nodes run. All are false for managed services.
    runs_on_hosts: bool = False  # the user installs each node on a host
    runs_on_docker: bool = False  # as services of a Compose file, on Docker's networks
    runs_on_kubernetes: bool = False
    is_single_host: bool = False  # the containers of one file share a host and its volumes
    has_scheduler: bool = False  # it chooses the hosts, and connects containers across them
    has_open_network: bool = False  # no container network or VPC is known to confine listeners

    # Defaults of containers.
    stop_seconds: float = 0.0  # from SIGTERM to SIGKILL
    stop_default: tuple[str, ...] = ()  # the program and its setting, for messages
    restarts: bool = False  # after a crash
    restart_default: tuple[str, ...] = ()  # if it does not, like `stop_default`
    restart_options: tuple[str, ...] = ()  # the `Container` fields that override it, by precedence
    keeps_anonymous_volumes: bool = False  # a new container gets those of its predecessor
    memory_units: tuple[str, str] = ("m", "g")  # for MiB and GiB

    # What an operator or chart does.
    generates_config: bool = False  # it completes the configuration of every node
    rolls_brokers: bool = False  # it applies a change to one broker at a time
    recreates_for_static_settings: bool = False  # it replaces pods for these, not for dynamic ones
    updates_dynamic_settings: bool = False  # so stored values never override the files
    sets_metadata_version: bool = False  # without kafka-features.sh
    may_use_dynamic_quorum: bool = False  # even if the files suggest a static one
    manages_zookeeper: bool = False  # it enforces mutual TLS, and scales one server at a time
    exporters: tuple[str, ...] = ()  # the sources of metrics that always come with it

    # How its files are written.
    placeholders: str = ""  # the name of the `InputKind` that supplied variables replace
    settings_path: tuple[str, ...] = ()  # the YAML lines above the broker settings
    setting_format: str = ""  # one setting, from {key} and {value} or {quoted}
    groups_acls: bool = False  # a principal's topic and group ACLs are declared together
    has_acl_wildcards: bool = False  # * may stand for a part of a resource name

    # Its resources in Terraform and Pulumi.
    cluster_types: tuple[str, ...] = ()  # the resource types that create a cluster
    resource_prefix: str = ""  # of the types to read from plans and states
    keyword: str = ""  # a word in those types, if they lack "kafka"; other files are not parsed
    terraform_provider: str = ""  # set to read its block as a resource of type "provider.<name>"
    unique_domain: str = ""  # stacks that use the same host below it share a cluster
    pulumi_package: str = ""  # the "package" or "package/module" that stands for the prefix

    # Running clusters of a managed service.
    host_pattern: str = ""  # a regular expression that finds the host names of its brokers
    hides_settings: bool = False  # it abstracts brokers away and omits their settings
    withheld_requests: frozenset[str] = frozenset()  # rejected for all users, except on topics
    internal_listeners: tuple[str, ...] = ()  # the prefixes of the names of its own listeners
    listener_protocols: Mapping[str, str] = _NOTHING  # by name, for brokers that omit them
    own_prefixes: tuple[str, ...] = ()  # of its own topics and groups, which are not audited
    generated_topics: tuple[str, ...] = ()  # the prefixes of those that it creates for customers
    is_aws_service: bool = False  # `live --msk` reads what its brokers do not show
    allows_reassignment: bool = False  # users place replicas, so `kafkalint plan` applies

    # Settings, limits and metrics of a managed service.
    validates_settings: bool = False  # it rejects unknown keys before a broker reads them
    publishes_partition_metrics: bool = False  # offline and under-replicated partitions
    defaults: Mapping[str, str] = _NOTHING  # where the key is not set
    by_zones: Mapping[str, Mapping[str, str]] = _NOTHING  # those that the number of zones decides
    tiered: Mapping[str, str] = _NOTHING  # other defaults with tiered storage
    fixed: Mapping[str, str] = _NOTHING  # cannot be overridden
    keys: frozenset[str] = frozenset()  # documented as allowed in a custom configuration
    managed_keys: frozenset[str] = frozenset()  # reserved by the platform
    ranges: Mapping[str, tuple[int | None, int | None]] = _NOTHING  # least and greatest value
    versions: tuple[str, ...] = ()  # the only ones there are; () where all are
    end_of_support: Mapping[str, str] = _NOTHING  # version to its last day (ISO); "" not announced
    zones: int = 0  # the required number of zones; 0 for any
    brokers: Mapping[str, Mapping[str, Any]] = (
        _NOTHING  # instance type to "partitions", "burstable"
    )
    provides: frozenset[str] = frozenset()  # the readiness requirements that it always meets
    alarms: Mapping[str, str] = _NOTHING  # recommended alarms: signal to metric expression
    metrics: Mapping[str, tuple[str, ...]] = _NOTHING  # monitoring level to what it adds
    metrics_namespace: str = ""  # in CloudWatch
    metrics_dimensions: Mapping[str, tuple[frozenset[str], ...]] = _NOTHING  # of some of them
    lag_statistic: str = "Maximum"  # "Sum" if each partition publishes its own data point
    not_emitted: frozenset[str] = frozenset()  # metrics of a sister platform that it lacks
    own_metrics: frozenset[str] = frozenset()
    topic_keys: frozenset[str] = frozenset()  # that a topic may set; () where all
    topic_defaults: Mapping[str, str] = _NOTHING  # those that no setting of a cluster changes
    topic_ranges: Mapping[str, tuple[int | None, int | None]] = _NOTHING  # least, greatest

    @property
    def has_plain_pods(self) -> bool:
        """Whether users write the Kubernetes workloads, without an operator or public chart."""
        return self.runs_on_kubernetes and not self.generates_config

    def has_host(self, host: str) -> bool:
        """Return whether a host name is that of one of the service's brokers."""
        return bool(self.host_pattern and re.search(self.host_pattern, host.lower().rstrip(".")))

    def owns(self, name: str) -> bool:
        """Return whether a topic or consumer group is the service's own."""
        return name.startswith(self.own_prefixes)


@cache
def platform(name: str) -> Platform:
    """Load the record of a platform such as "msk". Raises FileNotFoundError."""
    loaded = package_data.load_record(Platform, "platforms", name)
    dimensions = {
        metric: tuple(map(frozenset, sets)) for metric, sets in loaded.metrics_dimensions.items()
    }
    return loaded._replace(
        full_title=loaded.full_title or loaded.title, metrics_dimensions=dimensions
    )


def msk_release(minor: str, is_kraft: bool) -> str:
    """Return MSK's name for a minor version from 3.7 on, such as "3.9.x" or "4.0.x.kraft"."""
    return f"{minor}.x" if minor.startswith("3.") and not is_kraft else f"{minor}.x.kraft"


def msk_uses_zookeeper(release: str) -> bool:
    """Return whether an MSK version such as "3.9.x" is known to use ZooKeeper.

    The suffix ".kraft" of the version selects the mode (Amazon MSK developer guide, "KRaft mode").
    """
    return ".kraft" not in release and (versions.parts(release) or (4, 0)) < (4, 0)


def names() -> list[str]:
    """Return the sorted names of all platforms, without loading them."""
    files = (package_data.data_dir("schemas") / "data" / "platforms").glob("*.json")
    return sorted(path.stem for path in files)


@cache
def all_platforms() -> tuple[Platform, ...]:
    """Return all platforms, sorted by name."""
    return tuple(map(platform, names()))


@cache
def cluster_types() -> frozenset[str]:
    """Return the Terraform resource types that create a cluster on a supported platform."""
    return frozenset(kind for known in all_platforms() for kind in known.cluster_types)


@cache
def keywords() -> tuple[str, ...]:
    """Return the words that indicate resources of a supported platform in a file."""
    return ("kafka", *sorted({known.keyword for known in all_platforms() if known.keyword}))


def settings(
    known: Platform, zones: Value[int], is_tiered: Value[bool], *origins: Origin
) -> dict[str, Value[str]]:
    """Return the platform's defaults for keys that are not set, each at `origins`."""
    values = {key: _default(known, key, text, *origins) for key, text in known.defaults.items()}
    for key, text in known.tiered.items():
        if is_tiered.is_unknown:
            reason = phrase("default.by-tiering", platform=known.title, key=key)
            values[key] = unknown(because(reason, is_tiered.reason), *origins)
        elif is_tiered.or_else(False):
            values[key] = _default(known, key, text, *origins)
    for key, by_number in known.by_zones.items():
        values[key] = _by_zones(known, key, by_number, zones, *origins)
    values.update(fixed_settings(known, *origins))
    return values


def topic_defaults(known: Platform, *origins: Origin) -> dict[str, Value[str]]:
    """Return the platform's defaults for the settings of a topic, each at `origins`."""
    return {key: _default(known, key, text, *origins) for key, text in known.topic_defaults.items()}


def fixed_settings(known: Platform, *origins: Origin) -> dict[str, Value[str]]:
    """Return the platform's settings that cannot be overridden."""
    return {
        key: Value(
            text,
            origins,
            Provenance.PLATFORM,
            phrase("platform.fixed", platform=known.title),
        )
        for key, text in known.fixed.items()
    }


def is_undocumented_default(reason: Reason) -> bool:
    """Return whether a value is unknown because the platform does not document its choice."""
    return reason.key == "default.undocumented"


def defaults_by_zones(known: Platform, reason: Reason) -> tuple[str, ...]:
    """Return the documented defaults of a value that is unknown for lack of the number of zones."""
    cause = reason.find("default.by-zones")
    if not cause:
        return ()
    return tuple(known.by_zones.get(str(cause.value("key")), {}).values())


def is_unknown_default(reason: Reason, key: str) -> bool:
    """Return whether the setting `key` is unknown because the platform's default for it is."""
    for part in reason.walk():
        if part.key in ("default.by-tiering", "default.by-zones", "default.undocumented"):
            return part.value("key") == key
    return False


def _default(known: Platform, key: str, text: str, *origins: Origin) -> Value[str]:
    return Value(text, origins, Provenance.PLATFORM, defaults_to(known.title, f"{key}={text}"))


def _by_zones(
    known: Platform,
    key: str,
    by_number: Mapping[str, str],
    zones: Value[int],
    *origins: Origin,
) -> Value[str]:
    if not zones.is_known:
        reason = phrase("default.by-zones", platform=known.title, key=key)
        return unknown(because(reason, zones.reason or phrase("unknown.not-set")), *origins)
    text = by_number.get(str(zones.data))
    if text is None:
        reason = phrase("default.undocumented", platform=known.title, key=key, count=zones.data)
        return unknown(reason, *origins)
    setting = phrase("default.over-zones", setting=f"{key}={text}", count=zones.data)
    reason = defaults_to(known.title, setting)
    places = tuple(dict.fromkeys((*origins, *zones.origins)))
    return Value(text, places, Provenance.PLATFORM, reason)
