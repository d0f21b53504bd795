"""Clusters of Amazon MSK: defaults, limits, access. What MSK supports is in `kafka.platforms`."""

from __future__ import annotations

from typing import Any

from kafkalint.facts import Problems, fact, problem
from kafkalint.facts.managed.platform_duties import of, platform_of
from kafkalint.facts.nodes.node_roles import brokers, is_msk
from kafkalint.facts.topics.topic_list import replication_factor
from kafkalint.formats.numbers import whole_number
from kafkalint.formats.placeholders import placeholder
from kafkalint.kafka import versions
from kafkalint.kafka.definitions import foreign_keys
from kafkalint.kafka.definitions import settings as kafka_settings
from kafkalint.kafka.platforms import ENCODED
from kafkalint.model import Cluster, Setting, Topic
from kafkalint.regex import regex
from kafkalint.values import Undecided, Value, absent, all_origins, any_of, derive, known, negate

_EVERYONE = "allow.everyone.if.no.acl.found"
_RISKY = {
    "unclean.leader.election.enable": "a leader election can lose acknowledged records",
    _EVERYONE: "topics without ACLs are open to every client",
}

_LARGEST_VOLUME = 16_384 << 30
_IS_SMALL = regex(r"\.(?:t3|m5\.(?:2?x)?large|m7g\.x?large)")
"""Brokers that share the throughput of ordinary volumes."""
_WITH_TIERS = (3, 6)
_NO_SUCH_SIZE = regex(r"kafka\.(?:t3\.(?!small$)|m(?:5|7g)\.(?:nano|micro|small|medium)$).*")
_RELEASES = (
    "1.1.1 2.1.0 2.2.1 2.3.1 2.4.1 2.4.1.1 2.5.1 2.6.0 2.6.1 2.6.2 2.6.3 2.7.0 2.7.1 2.7.2 "
    "2.8.0 2.8.1 2.8.2.tiered 3.1.1 3.2.0 3.3.1 3.3.2 3.4.0 3.5.1 3.6.0"
).split()
"""All up to 3.6; later ones are 3.7.x and 3.7.x.kraft (Supported Apache Kafka versions)."""
_PATCHED_BY_AWS = regex(r"\d+\.\d+\.x(\.kraft)?")


@fact
def has_clients_without_iam(cluster: Cluster) -> Value[bool]:
    """Whether clients can connect without IAM; Kafka's ACLs apply only to them."""
    return _uses(cluster, "scram", "mtls", "unauthenticated", otherwise=True)


def _uses(cluster: Cluster, *kinds: str, otherwise: bool) -> Value[bool]:
    """Whether clients log in by one of these kinds; `otherwise` where no file speaks of them."""
    written = of(cluster).authentication
    own = [written[kind] for kind in kinds if kind in written]
    return any_of(own) if own else known(otherwise, cluster.anchor)


@fact
def authenticates_only_by_iam(cluster: Cluster) -> Value[bool]:
    """Whether all clients use IAM, so that Kafka's ACLs do not apply."""
    others = has_clients_without_iam(cluster)
    return known(False, cluster.anchor) if cluster.managed is None else negate(others)


@fact
def has_authentication(cluster: Cluster) -> Value[bool]:
    """Whether any kind of authentication is enabled."""
    return _uses(cluster, "iam", "scram", "mtls", otherwise=False)


@fact
def risky_msk_defaults(cluster: Cluster) -> Value[tuple[str, ...]]:
    """Unsafe defaults of MSK that no configuration overrides."""
    defaults: dict[str, Value[Any]] = {}
    for node in brokers(cluster)[:1]:
        for key in _RISKY:
            value = node.settings.get(key)
            if value is None and node.partial:
                raise Undecided(f"{key} is not set here: {node.partial}", node.anchor)
            is_set = value is not None and value.reason.startswith(f"{key}: ")  # to what it may be
            if value is None or is_set or not (value.is_unknown or value.is_default):
                continue
            # ACLs tell only clients apart that log in with SCRAM or certificates
            matters = key != _EVERYONE or _uses(cluster, "scram", "mtls", otherwise=True).need()
            if matters and value.need() == "true":
                defaults[f"{key}=true"] = value
    return known(tuple(defaults), *(all_origins(defaults.values()) or [cluster.anchor]))


@fact
def msk_default_risks(cluster: Cluster) -> tuple[str, ...]:
    """Each of these defaults with its consequence, as a sentence."""
    keys = [each.partition("=")[0] for each in risky_msk_defaults(cluster).or_else(())]
    return tuple(f"MSK defaults to {key}=true, so {_RISKY[key]}" for key in keys)


@fact
def is_evenly_spread(cluster: Cluster) -> Value[bool]:
    """Whether MSK takes the cluster: two subnets or more, each with the same number of brokers."""
    managed = of(cluster)
    if managed.zones.is_unknown and managed.brokers.or_else(1) % (2 * 3) == 0:
        return known(True, *managed.brokers.origins)  # whichever number of zones MSK allows
    is_even = derive(lambda number, zones: number % zones == 0, managed.brokers, managed.zones)
    return is_even if managed.zones.or_else(2) >= 2 else managed.zones.map(lambda _: False)


@fact
def balanced_broker_count(cluster: Cluster) -> Value[int]:
    """The next number of brokers that its subnets can share evenly; absent if they do."""
    managed, fixed = of(cluster), platform_of(cluster).zones
    zones = known(fixed, cluster.anchor) if fixed else managed.zones
    count = derive(lambda number, zones: -(-number // zones) * zones, managed.brokers, zones)
    return absent(cluster.anchor) if count.or_else(0) == managed.brokers.or_else(0) else count


@fact
def is_burstable(cluster: Cluster) -> Value[bool]:
    """Whether its brokers run on burstable instances."""
    sizes = platform_of(cluster).brokers
    return of(cluster).tier.map(lambda name: bool(sizes.get(name, {}).get("burstable")))


@fact
def burstable_limit(cluster: Cluster) -> str:
    """What burstable brokers do not cope with first, as the rest of a sentence."""
    if _uses(cluster, "iam", otherwise=False).or_else(False):
        return "each broker accepts only 4 new IAM connections per second and slows down under load"
    return "under sustained load they run out of CPU credits and slow down"


@fact
def recommended_partitions(cluster: Cluster) -> int:
    """The maximum number of replicas that AWS recommends for its brokers; 0 if unknown."""
    size = platform_of(cluster).brokers.get(of(cluster).tier.or_else(""), {})
    return int(size.get("partitions", 0))


@fact
def replicas_per_broker(cluster: Cluster) -> Value[int]:
    """Replicas of the declared topics on each broker, if they are distributed evenly."""
    counted = [
        derive(lambda partitions, replicas: partitions * replicas, part, replication_factor(topic))
        for topic in cluster.declared_topics
        if (part := topic.partitions).is_known
    ]
    replicas = [value for value in counted if value.is_known]
    brokers = of(cluster).brokers
    return derive(lambda total, *parts: sum(parts) // max(total, 1), brokers, *replicas)


@fact
def fits_recommended_partitions(cluster: Cluster) -> Value[bool]:
    """Whether the declared topics stay within the number of replicas that AWS recommends."""
    limit = recommended_partitions(cluster)
    if not limit or not cluster.declared_topics:
        return known(True, cluster.anchor)
    return replicas_per_broker(cluster).map(lambda number: number <= limit)


@fact
def sufficient_instance_type(cluster: Cluster) -> Value[str]:
    """The smallest M5 or larger size of the same family that has room for its replicas."""
    sizes = platform_of(cluster).brokers

    def smallest(replicas: int, current: str) -> str:
        is_burstable = sizes.get(current, {}).get("burstable")
        family = "kafka.m5." if is_burstable else f"{current.rpartition('.')[0]}."
        room = {name: size.get("partitions", 0) for name, size in sizes.items()}
        fitting = (name for name in room if name.startswith(family) and room[name] >= replicas)
        return next(fitting, "")

    return derive(smallest, replicas_per_broker(cluster), of(cluster).tier)


@fact
def monitors_disk_usage(cluster: Cluster) -> bool:
    """Whether an alarm watches disk usage, or tiered storage keeps it low."""
    metrics = [alert.metric.or_else("") for alert in cluster.alerts]
    return of(cluster).tiered_storage.or_else(False) or "KafkaDataLogsDiskUsed" in metrics


@fact
def violates_public_access_rules(cluster: Cluster) -> Value[bool]:
    """Whether it lacks logins, TLS or ACLs, which MSK requires for public access."""
    checks = [_uses(cluster, "unauthenticated", otherwise=False)]
    has_acls = _uses(cluster, "scram", "mtls", otherwise=False).or_else(False)
    for node in brokers(cluster)[:1] if has_acls else ():
        if _EVERYONE in node.settings:
            checks.append(node.settings[_EVERYONE].map(lambda text: text.strip().lower() == "true"))
    return any_of(
        [
            *checks,
            *(
                listener.protocol.map(lambda name: name == "PLAINTEXT")
                for node in cluster.nodes
                for listener in node.explicit_listeners or ()
            ),
        ]
    )


@problem
def msk_problem(setting: Setting) -> Problems:
    """Why MSK does not accept the setting in a configuration; "" if it does."""
    platform, key, value = platform_of(setting.node.cluster), setting.name, setting.value
    if not platform.keys:
        return
    text = ""
    if key == ENCODED:
        text = "the text is already Base64 and gets encoded again for MSK: pass it as plain text"
    elif key in platform.managed_keys:
        text = f"{platform.title} manages this setting and does not accept other values"
    elif key not in platform.keys and kafka_settings.exists_in_any_version(key):
        text = f"{platform.title} does not document support for this setting"
        text = f"{text} (as of {platform.as_of})"
    elif key not in platform.keys:
        near = foreign_keys.nearest(key)
        hint = f" (similar: {near})" if near else ""
        text = f"this setting does not exist in any version of Kafka{hint}"
    yield known(text, *value.origins)
    if not text and key in platform.ranges:
        if placeholder(value.get() or ""):
            raise Undecided("it has no value in these files", *value.origins)
        if nearest_accepted_value(setting):
            low, high = platform.ranges[key]
            allowed = f"{low} to {high}" if high is not None else f"{low} or more"
            number = whole_number(value.data.strip())
            yield known(f"MSK accepts {allowed}, not {number}", *value.origins)


@fact
def is_accepted_key(setting: Setting) -> bool:
    """Whether MSK accepts the setting with some value."""
    platform = platform_of(setting.node.cluster)
    return setting.name in platform.keys - platform.managed_keys


@fact
def nearest_accepted_value(setting: Setting) -> str:
    """The limit that its value exceeds; "" if it is within the limits or has none."""
    platform = platform_of(setting.node.cluster)
    number = whole_number(setting.value.or_else("").strip())
    if number is None or not is_accepted_key(setting):
        return ""
    low, high = platform.ranges.get(setting.name, (None, None))
    if low is not None and number < low:
        return str(low)
    return str(high) if high is not None and number > high else ""


@fact
def is_undocumented(setting: Setting) -> bool:
    """Whether Kafka has the setting, but MSK documents neither support nor refusal."""
    platform, key = platform_of(setting.node.cluster), setting.name
    is_documented = key in platform.keys | platform.managed_keys
    return not is_documented and kafka_settings.exists_in_any_version(key)


@fact
def express_conflicts(cluster: Cluster) -> Value[tuple[str, ...]]:
    """Arguments that Express brokers do not support."""
    managed, platform = of(cluster), platform_of(cluster)
    conflicts: dict[str, Value[Any]] = {}
    zones, number = managed.zones, managed.brokers
    if zones.is_known and platform.zones and zones.data != platform.zones:
        conflicts[f"{zones.data} subnets (required: {platform.zones})"] = zones
    if number.is_known and platform.zones and number.data % platform.zones:
        conflicts[f"{number.data} brokers (required: a multiple of {platform.zones})"] = number
    for version in [node.version for node in brokers(cluster)[:1] if platform.versions]:
        if not versions.at_least(version, platform.versions[0]).or_else(True):
            conflicts[f"Kafka {version.data} (minimum: {platform.versions[0]})"] = version
    for what, value in managed.written.items():
        written = f"{what}={value.data}" if value.is_known else what
        fixed = platform.fixed.get(what)
        text = f"{written} (always {fixed})" if fixed else f"{what} (AWS manages their storage)"
        conflicts[text] = value
    return known(tuple(conflicts), *(all_origins(conflicts.values()) or [cluster.anchor]))


@fact
def platform_conflict(topic: Topic) -> Value[tuple[str, ...]]:
    """A setting that the platform does not support, its nearest value and a sentence; or nothing.

    The value is "" if the setting has to go.
    """
    platform, replicas = platform_of(topic.cluster), topic.replicas
    if not platform.topic_keys:
        return known((), topic.anchor)
    for key, value in topic.settings.items():
        if key not in platform.topic_keys and not key.startswith("confluent."):
            return known((key, "", f"{key} cannot be set"), *value.origins)
        least, most = platform.topic_ranges.get(key, (None, None))
        number = kafka_settings.parse(key, value, "topic").or_else(least or most or 0)
        if least is not None and number < least:
            return known((key, str(least), f"{key} cannot be less than {least}"), *value.origins)
        if most is not None and number > most:
            return known((key, str(most), f"{key} cannot be more than {most}"), *value.origins)
    if replicas.or_else(3) not in (-1, 3):
        text = f"the replication factor is always 3, not {replicas.data}"
        return known(("replication.factor", "3", text), *replicas.origins)
    return known((), topic.anchor)


@problem
def refused_size(cluster: Cluster) -> Problems:
    """What MSK does not offer for such brokers, as the rest of a sentence; "" where it does.

    Source: Provisioning storage throughput, Tiered storage, and the limits of the developer guide.
    """
    managed = of(cluster)
    tier, size = managed.tier, managed.storage_size
    if not tier.or_else("kafka.").startswith(("kafka.", "express.")):
        likely = f", only kafka.{tier.data}" if "." in tier.data else ""
        yield known(f'has no instance type "{tier.data}"{likely}', *tier.origins)
    if _NO_SUCH_SIZE.fullmatch(tier.or_else("")):
        yield known(f'has no instance type "{tier.data}"', *tier.origins)
    if offered := _nearest_release(managed.release.or_else("")):
        text = f"has no Kafka {managed.release.data}, only {offered}"
        yield known(text, *managed.release.origins)
    if not 0 < size.or_else(1) <= _LARGEST_VOLUME:
        yield known("only supports volumes of 1 to 16,384 GiB", *size.origins)
    if managed.storage_throughput.or_else(False) and _IS_SMALL.search(tier.or_else("")):
        text = f"does not provision storage throughput for {tier.data}, only for kafka.m5.4xlarge,"
        places = all_origins([managed.storage_throughput, tier])
        yield known(f"{text} kafka.m7g.2xlarge or larger", *places)
    if managed.tiered_storage.or_else(False) and ".t3." in tier.or_else(""):
        places = all_origins([managed.tiered_storage, tier])
        yield known(f"has no tiered storage for {tier.data}", *places)
    for node in brokers(cluster)[:1] if managed.tiered_storage.or_else(False) else ():
        minor = versions.parts(node.version.or_else("")) or _WITH_TIERS
        if minor < _WITH_TIERS and minor != (2, 8):
            places = all_origins([managed.tiered_storage, node.version])
            text = f"has no tiered storage for Kafka {node.version.data}"
            yield known(f"{text}, only for 2.8.2.tiered and 3.6 or later", *places)


def _nearest_release(wanted: str) -> str:
    """What MSK offers of the same minor version, or the next; "" where it has the wanted one."""
    minor = versions.parts(wanted)
    if minor is None or wanted in _RELEASES or _PATCHED_BY_AWS.fullmatch(wanted):
        return ""
    if minor > _WITH_TIERS:
        return f"{minor[0]}.{minor[1]}.x"
    return next(each for each in _RELEASES if (versions.parts(each) or minor) >= minor)


@fact
def encryption_that_logins_need(cluster: Cluster) -> Value[str]:
    """What the cluster turns off although MSK refuses logins without it; else "".

    Source: AWS::MSK::Cluster, ClientAuthentication.
    """
    logins = has_authentication(cluster)
    between = [
        each.protocol.map(lambda name: "" if name == "SSL" else "encryption between brokers")
        for node in cluster.nodes[:1]
        for each in node.explicit_listeners or ()
        if not each.is_client.or_else(True)
    ]
    clients = of(cluster).client_encryption.map(
        lambda kind: "TLS for clients" if kind == "PLAINTEXT" else ""
    )
    for missing in (*between, clients):
        if missing.or_else(""):
            return derive(lambda text, has: text if has else "", missing, logins)
    return known("", cluster.anchor)


@fact
def msk_login_steps(cluster: Cluster) -> tuple[str, str, str]:
    """How access without a login ends: a login beside it, its clients, its end; "" outside MSK."""
    if not is_msk(cluster):
        return "", "", ""
    login, end = "", "Turn off unauthenticated access"
    protocols = _client_protocols(cluster)
    if not has_authentication(cluster).or_else(False):
        login = "Turn on IAM beside unauthenticated access, and open port 9098 in"
        login += " the security group."
        if protocols == {"PLAINTEXT"}:
            login += " IAM needs TLS, so allow TLS beside plaintext (TLS_PLAINTEXT)."
    if "PLAINTEXT" in protocols:
        end += ", and accept only TLS between clients and brokers"
    return login, "Let every client use TLS and log in.", f"{end}."


def _client_protocols(cluster: Cluster) -> set[str | None]:
    listeners = (each for node in cluster.nodes for each in node.explicit_listeners or ())
    return {each.protocol.or_else("") for each in listeners if each.is_client.or_else(True)}
