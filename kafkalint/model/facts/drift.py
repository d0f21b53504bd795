"""Differences between a running cluster and the files that describe it.

A broker reads its file only when it starts. The cluster stores dynamic settings, which override the
file (KIP-226). A value that differs was therefore either changed in the cluster, or changed in the
file without a restart of the broker.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Any, Literal, NamedTuple, TypedDict, Unpack

from kafkalint.core import shell_words
from kafkalint.core.comparison import differs, pair_by_key
from kafkalint.core.values import HIDDEN, Origin, Value, absent, all_origins, known, unknown
from kafkalint.core.visible import visible
from kafkalint.knowledge.config_commands import KEY, THROTTLE_KEYS, alter_arguments
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Acl, Cluster, Entity, Node, Topic, platform_of
from kafkalint.model.authorizer import EVERY_CLIENT, AclEntry
from kafkalint.model.facts import fact, once, subject
from kafkalint.model.facts.authorization import ALLOW_EVERYONE_KEY
from kafkalint.model.facts.broker_differences import config_mismatches
from kafkalint.model.facts.drift_harm import Harm, harm_to_brokers, harm_to_topics, is_lower
from kafkalint.model.facts.health.running_cluster import uses_eligible_replicas
from kafkalint.model.facts.nodes import (
    broker_count,
    brokers,
    dedicated_controllers,
    is_broker,
    is_operated,
    kafka_nodes,
)
from kafkalint.model.facts.settings import effective, is_set
from kafkalint.model.facts.topics import is_set_for_all_brokers
from kafkalint.model.nodes import OverriddenSetting
from kafkalint.syntax.placeholders import placeholder

CHANGED = "changed-while-running"
UNAPPLIED = "never-applied"
ONLY_WRITTEN = "only-in-the-files"
ONLY_RUNNING = "only-in-the-cluster"
_EXISTS = "there"


_IDS = frozenset({"node.id", "broker.id"})
_MIN_ISR = "min.insync.replicas"
_AUTHORIZER_KEYS = (ALLOW_EVERYONE_KEY, "super.users")
_ALL_BROKERS_TARGET = "--entity-type brokers --entity-default"

type _AclIdentity = tuple[str | None, ...]

type DifferenceKind = Literal[
    "broker-setting",
    "stored-min-isr",
    "topic-setting",
    "partitions",
    "replicas",
    "broker-count",
    "node",
    "topic",
    "acl",
]
"""What differs between the files and the running cluster."""


class Difference(Entity):
    """A difference between files and cluster: what differs (`name`) and `how`.

    `written` is the value in the files, `running` the one in the cluster; absent if not set there.
    `source` is "default" if the running value is the
    brokers' default. `tool` applies the files (see `deployment_tool`), or is "container" or
    "process" for a broker that has to be restarted. `key` is the setting, and `target` is
    how kafka-configs.sh names what has it ("--entity-type topics --entity-name x"); "" for none.
    `broker` is the name of the running broker that has the setting. `wrong_side` is the one that
    violates a requirement or has a high finding; the engine sets it after all rules have run.
    `is_kept` is whether the cluster keeps its value when the wrong files are deployed.
    `replacement` is the dynamic value that applies the files; absent to delete the present one.
    `harm` is what giving the cluster the value of the files can do.
    """

    how: str = CHANGED
    written: Value[object] = absent()
    running: Value[object] = absent()
    kind: DifferenceKind = "broker-setting"
    source: str = ""
    tool: str = ""
    key: str = ""
    target: str = ""
    broker: str = ""
    wrong_side: Literal["", "cluster", "files"] = ""
    is_kept: bool = False
    replacement: Value[object] = absent()
    harm: Harm = ""

    def applies_to(self, node: Node) -> bool:
        """Return whether it concerns a running broker."""
        return self.broker == node.name or self.target == _ALL_BROKERS_TARGET

    def is_about(self, node: Node, key: str) -> bool:
        """Return whether it concerns a setting of a running broker, under any of its synonyms."""
        return self.applies_to(node) and self.key in kafka_settings.alternatives(key)

    @property
    def title(self) -> str:
        """Its name, if that is not the key of a setting or the name of a topic."""
        return self.name if self.kind == "broker-count" else ""


class _Details(TypedDict, total=False):
    """The optional fields of a `Difference`."""

    kind: DifferenceKind
    source: str
    tool: str
    key: str
    target: str
    broker: str
    replacement: Value[object]
    harm: Harm


def difference(
    name: str,
    how: str,
    written: Value[object],
    running: Value[object],
    **details: Unpack[_Details],
) -> Difference:
    """Create a difference, located in the file if possible."""
    anchor = _origins(how, written, running)[0]
    return Difference(name, anchor, how=how, written=written, running=running, **details)


def harm_of(entity: Entity) -> Harm:
    """Return the harm of a difference, and "" for any other subject."""
    return entity.harm if isinstance(entity, Difference) else ""


def only_written(name: str, entity: Entity, kind: DifferenceKind) -> Difference:
    """Create a difference for a topic, ACL or node that exists only in the files."""
    return difference(
        name,
        ONLY_WRITTEN,
        known(_EXISTS, entity.anchor),
        absent(),
        kind=kind,
        tool=deployment_tool(entity),
    )


def only_running(name: str, entity: Entity, kind: DifferenceKind) -> Difference:
    """Create a difference for a topic, ACL or node that exists only in the cluster."""
    return difference(name, ONLY_RUNNING, absent(), known(_EXISTS, entity.anchor), kind=kind)


def deployment_tool(entity: Entity) -> str:
    """Return the tool that applies the entity to the cluster, or "" if none is known."""
    path = entity.anchor.path
    cluster = getattr(entity, "cluster", None)
    if path.endswith((".tf", ".tf.json", ".hcl")):
        return "terraform"
    if cluster is not None and cluster.platform == "strimzi":
        return "strimzi"
    return "stack" if cluster is not None and cluster.managed is not None else ""


def _origins(how: str, written: Value[object], running: Value[object]) -> tuple[Origin, ...]:
    """Return the locations of a difference, the editable one in the file first."""
    return running.origins if how == ONLY_RUNNING else all_origins([written, running])


@fact
def is_consistent(difference: Difference) -> Value[bool]:
    """Return False, with the locations of both values."""
    return known(False, *_origins(difference.how, difference.written, difference.running))


@fact
def is_hidden(difference: Difference) -> bool:
    """Return whether the value in the cluster is not shown."""
    return difference.running.sensitive


@fact
def running_value(difference: Difference) -> str:
    """Return the value in the cluster, in parentheses; "" for a topic, broker or ACL."""
    value = HIDDEN if difference.running.sensitive else difference.running.data
    return "" if value == _EXISTS else f" ({value})"


@fact
def alteration(difference: Difference) -> Value[str]:
    """Return the kafka-configs.sh command that applies the files' value.

    The result is absent if there is none, or if it could stop writes or weaken durability.
    """
    replacement = difference.replacement
    alter = ""
    if replacement.is_absent and difference.how == CHANGED:
        alter = alter_arguments(difference.key, None)
    elif replacement.is_known and not replacement.sensitive:
        alter = alter_arguments(difference.key, visible(str(replacement.data)))
    if difference.harm in ("needs-replicas", "weakens-durability"):
        return absent(difference.anchor)
    if not difference.target or not alter:
        return absent(difference.anchor)
    return known(f"kafka-configs.sh {difference.target} {alter}")


@subject("difference")
@fact
def differences(cluster: Cluster) -> tuple[Difference, ...]:
    """Return all differences; none if the cluster is not compared with files."""
    described = cluster.described
    if described is None:
        return ()
    result = [
        *merge_cluster_wide(_broker_differences(described, cluster)),
        *_topic_differences(described, cluster),
    ]
    if described.acls and not cluster.gaps.unknown_acls_reason:
        result += _acl_differences(described, cluster)
    return tuple(result)


def numeric_node_id(node: Node) -> int | None:
    """Return the node.id or broker.id of a node, or None if it is unknown."""
    values = (effective(node, key).or_else(-1) for key in ("node.id", "broker.id"))
    return next((value for value in values if isinstance(value, int) and value >= 0), None)


def _node_in_files(described: Cluster, node: Node) -> Node | None:
    """Return the description of a running node: that with its ID, or one for all of its role."""
    members = kafka_nodes(described)
    if _is_described_by_pools(described):
        pools = brokers(described) if is_broker(node).is_true else dedicated_controllers(described)
        return next(iter(pools), None)
    if _has_one_file_for_all(described, node.cluster):
        return members[0] if node in brokers(node.cluster) else None
    number = numeric_node_id(node)
    matching = (member for member in members if numeric_node_id(member) == number)
    return None if number is None else next(matching, None)


def descriptions(node: Node, described: Cluster) -> list[Node]:
    """Return the node in the files that has a running node's ID, or all that may stand for it."""
    if node.software != "kafka":
        return [member for member in described.nodes if member.name == node.name]
    members = kafka_nodes(described)
    number = numeric_node_id(node)
    with_same_id = [member for member in members if numeric_node_id(member) == number]
    if number is not None and with_same_id:
        return with_same_id

    has_one_file_for_all = len(members) == 1 and bool(described.gaps.unknown_nodes_reason)
    if not has_one_file_for_all:
        members = [member for member in members if numeric_node_id(member) is None]
    is_dedicated_controller = not is_broker(node).is_true
    return [member for member in members if is_broker(member).is_false == is_dedicated_controller]


def _is_described_by_pools(described: Cluster) -> bool:
    has_ids = any(numeric_node_id(node) is not None for node in kafka_nodes(described))
    return is_operated(described) and not has_ids


def _has_one_file_for_all(described: Cluster, running: Cluster) -> bool:
    members = kafka_nodes(described)
    if len(members) != 1 or not described.gaps.unknown_nodes_reason:
        return False
    return numeric_node_id(members[0]) not in map(numeric_node_id, running.nodes)


def _broker_differences(described: Cluster, running: Cluster) -> Iterator[Difference]:
    if not _has_one_file_for_all(described, running):
        yield from _membership_differences(described, running)
    for node in running.nodes:
        # A node that is down has a separate finding.
        if node.is_from_files or node.is_up.is_false:
            continue
        if in_files := _node_in_files(described, node):
            yield from _node_setting_differences(in_files, node)


def _membership_differences(described: Cluster, running: Cluster) -> Iterator[Difference]:
    """Yield the nodes that only one side has, or else a difference in their number."""
    if _is_described_by_pools(described) or described.managed is not None:
        declared = broker_count(described)
        actual = broker_count(running)
        if differs(declared, actual):
            name = "the number of brokers"
            yield difference(name, UNAPPLIED, declared, actual, kind="broker-count")
        return

    nodes_in_files = {numeric_node_id(node): node for node in kafka_nodes(described)}
    if not running.gaps.unknown_nodes_reason:
        yield from _nodes_not_running(nodes_in_files, running)
    if described.gaps.unknown_nodes_reason or None in nodes_in_files:
        return
    for node in brokers(running):
        if numeric_node_id(node) not in nodes_in_files and not node.is_up.is_false:
            yield only_running(node.name, node, "node")


def _nodes_not_running(
    nodes_in_files: Mapping[int | None, Node], running: Cluster
) -> Iterator[Difference]:
    running_ids = {numeric_node_id(node) for node in running.nodes}
    has_quorum = running.running is not None and running.running.has_quorum
    for number, node in nodes_in_files.items():
        would_be_seen = has_quorum or is_broker(node).is_true
        if number is not None and number not in running_ids and would_be_seen:
            yield only_written(f"node {number}", node, "node")


def _topic_differences(described: Cluster, running: Cluster) -> Iterator[Difference]:
    """Yield the topics that only one side has, and what differs between those that both have."""
    declared_topics: dict[str, list[Topic]] = {}  # Several files may declare one topic.
    for topic in described.declared_topics:
        if not topic.unnamed:
            declared_topics.setdefault(topic.name, []).append(topic)
    running_topics = {topic.name: topic for topic in running.declared_topics}
    # A topic whose name is unknown may be any of the running ones.
    has_all_names = all(topic.name in declared_topics for topic in described.declared_topics)
    declares_all = bool(declared_topics) and has_all_names
    generated = ("_", *platform_of(running).generated_topics)
    for name in dict.fromkeys((*declared_topics, *running_topics)):
        declarations = declared_topics.get(name, [])
        actual = running_topics.get(name)
        if actual is None:
            if not running.gaps.unknown_topics_reason:
                yield only_written(f"topic {name}", declarations[0], "topic")
        elif declarations:
            for declared in declarations:
                yield from topic_setting_differences(declared, actual)
        elif declares_all and not name.startswith(generated) and actual.kind == "declared":
            yield only_running(f"topic {name}", actual, "topic")


def _acl_differences(described: Cluster, running: Cluster) -> Iterator[Difference]:
    declared_acls = {_acl_identity(acl): acl for acl in described.acls}
    running_acls = {_acl_identity(acl): acl for acl in running.acls}
    are_all_known = all(None not in identity for identity in declared_acls)
    has_unread_module = any(stack.is_partial for stack in described.source.stacks)
    declares_all = are_all_known and not (has_unread_module or described.gaps.acl_scripts)
    if running.platform == "confluent-cloud":
        _discard_same_accounts(declared_acls, running_acls)
    for identity, declared, actual in pair_by_key(declared_acls, running_acls):
        if declared and not actual and None not in identity:
            yield only_written(f"ACL {declared.name}", declared, "acl")
        elif actual and not declared and declares_all:
            yield only_running(f"ACL {actual.name}", actual, "acl")


def _discard_same_accounts(
    declared: dict[_AclIdentity, Acl], running: dict[_AclIdentity, Acl]
) -> None:
    """Remove the pairs of ACLs that may differ only in how they refer to a service account."""
    unmatched = defaultdict(list)
    for identity, acl in running.items():
        if identity not in declared:
            unmatched[_acl_identity(replace(acl, principal=absent()))].append(acl)
    for identity, acl in list(declared.items()):
        candidates = unmatched[_acl_identity(replace(acl, principal=absent()))]
        matches = [other for other in candidates if _may_be_same_account(acl, other)]
        if matches and identity not in running:
            candidates.remove(matches[0])
            del running[_acl_identity(matches[0])]
            del declared[identity]


def _may_be_same_account(declared: Acl, running: Acl) -> bool:
    # Confluent Cloud reports a number or sa-ID, and the files have the latter or a reference.
    written = declared.principal.or_else(EVERY_CLIENT)
    reported = running.principal.or_else(EVERY_CLIENT)
    if EVERY_CLIENT in (written, reported):
        return False
    return reported.removeprefix("User:").isdecimal() or not written.startswith("User:sa-")


def _acl_identity(acl: Acl) -> _AclIdentity:
    return tuple(getattr(acl, part).or_else(None) for part in ("permission", *AclEntry._fields))


class _EffectiveSetting(NamedTuple):
    """The key that takes precedence among synonyms, with its value."""

    key: str
    value: Value[Any]
    unit: int

    @property
    def amount(self) -> Any:
        """The value in the unit of the first synonym, to compare it."""
        return _comparable_value(self.key, self.value, "broker", self.unit)


def _comparable_value(key: str, value: Value[Any], scope: str, unit: int = 1) -> Any:
    """Parse a value for comparison, so that 0168 equals 168; fall back to its text."""
    parsed = kafka_settings.parse(key, value, scope) if isinstance(value.data, str) else value
    return kafka_settings.scaled(parsed, unit).or_else(str(value.data).strip())


def _compared_keys(described: Node, running: Node) -> list[str]:
    """Return the keys to compare, without those that an operator or managed service sets."""
    in_files = [key for key in described.settings if is_set(described, key)]
    if described.cluster.managed is not None:
        configurable = platform_of(described.cluster).keys
        changed_by_user = [key for key in sorted(running.changed) if key in configurable]
        return in_files + changed_by_user
    if is_operated(described.cluster):
        return [*in_files, ALLOW_EVERYONE_KEY]
    return [*described.settings, *running.settings]


def _node_setting_differences(described: Node, running: Node) -> Iterator[Difference]:
    """Yield the settings of one broker that differ, each once whatever its synonyms."""
    compared = {*_IDS, *THROTTLE_KEYS}
    for key in _compared_keys(described, running):
        if key not in compared:
            synonyms = kafka_settings.alternatives(key)
            compared.update(synonyms)
            for entry in _setting_differences(synonyms, described, running):
                yield replace(entry, key=entry.key or key, broker=running.name)


def _setting_differences(
    synonyms: Mapping[str, int], described: Node, running: Node
) -> Iterator[Difference]:
    expected = _effective_setting(synonyms, described.settings)
    actual = _effective_setting(synonyms, running.settings)
    if expected is None:
        if actual is None or described.incomplete_reason:
            return
        if actual.value.is_known:
            yield from _undeclared_setting(synonyms, actual, described, running)
        elif _is_hidden_and_lost(actual, described, running):
            yield _undeclared_hidden_setting(actual, described, running)
        return
    if not expected.value.is_known or placeholder(str(expected.value.data)):
        return
    actual = actual or _effective_setting(synonyms, running.defaults or {})
    if actual is None:
        if not running.incomplete_reason:
            name = f"{expected.key} of {running.name}"
            not_set = absent(running.anchor)
            yield difference(
                name, UNAPPLIED, expected.value, not_set, tool=_restart_tool(described)
            )
    elif actual.value.is_known and actual.amount != expected.amount:
        yield from _value_difference(expected, actual, described, running)


def _effective_setting(
    synonyms: Mapping[str, int], settings: Mapping[str, Value[Any]]
) -> _EffectiveSetting | None:
    for key, unit in synonyms.items():
        value = settings.get(key)
        if value is not None and not value.is_absent:
            return _EffectiveSetting(key, value, unit)
    return None


def _restart_tool(described: Node) -> str:
    return deployment_tool(described) or ("process" if described.container is None else "container")


def _value_difference(
    expected: _EffectiveSetting, actual: _EffectiveSetting, described: Node, running: Node
) -> Iterator[Difference]:
    key = actual.key
    text = expected.value
    if expected.key != key:
        text = text.map(lambda value: f"{value} ({expected.key})")
    how = UNAPPLIED
    details: _Details = {"tool": _restart_tool(described)}
    if key == _MIN_ISR and uses_eligible_replicas(running.cluster):
        if _is_stored_from(described, actual):
            return
        details = {"kind": "stored-min-isr", "key": key, "target": _ALL_BROKERS_TARGET}
        details["replacement"] = expected.value
    elif key in running.changed:
        how = CHANGED
        details = _revert_arguments(actual, running)
        if _amount_without(actual, running) != expected.amount:
            is_same_unit = expected.unit == actual.unit
            scaled = expected.value.with_data(expected.amount)
            details["replacement"] = expected.value if is_same_unit else scaled
    details["harm"] = harm_to_brokers(running.cluster, key, actual.amount, expected.amount)
    yield difference(f"{key} of {running.name}", how, text, actual.value, **details)


def _amount_without(dynamic: _EffectiveSetting, running: Node) -> object:
    """Return the amount that applies once a dynamic setting is deleted; None if it is unknown.

    That is the cluster-wide value, then the one with which the broker started, and then Kafka's
    default (DynamicBrokerConfig.updateCurrentConfig). The broker does not read its file again.
    """
    synonyms = kafka_settings.alternatives(dynamic.key)
    static = {key: value for key, value in running.settings.items() if key not in running.changed}
    static |= {override.key: override.static for override in running.overridden_settings}
    layers = [static, _kafka_defaults(synonyms, running)]
    if running.cluster.running and not is_set_for_all_brokers(dynamic.value):
        layers.insert(0, dict(running.cluster.running.dynamic_defaults))
    for layer in layers:
        if setting := _effective_setting(synonyms, layer):
            return setting.amount if setting.value.is_known else None
    return None


def _kafka_defaults(keys: Iterable[str], running: Node) -> dict[str, Value[Any]]:
    return {key: kafka_settings.default(key, running.version, "broker") for key in keys}


def _revert_arguments(actual: _EffectiveSetting, running: Node) -> _Details:
    """Return the key and the kafka-configs.sh target needed to revert a dynamic setting."""
    if is_set_for_all_brokers(actual.value):
        return {"key": actual.key, "target": _ALL_BROKERS_TARGET}
    if is_broker(running).is_false:
        return {"key": actual.key}  # Brokers cannot change the settings of one controller.
    target = f"--entity-type brokers --entity-name {numeric_node_id(running)}"
    return {"key": actual.key, "target": target}


def harm_of_setting(owner: Node | Topic, key: str, new: str | None) -> Harm:
    """Return what a dynamic value for a running broker or topic can do. None deletes the value."""
    if isinstance(owner, Topic):
        present = owner.settings.get(key) or (owner.defaults or {}).get(key, absent())
        current = _topic_value(key, present, owner)
        wanted = _topic_value(key, absent() if new is None else known(new), owner)
        return harm_to_topics([owner], key, current, wanted)

    synonyms = kafka_settings.alternatives(key)
    actual = _effective_setting(synonyms, {**(owner.defaults or {}), **owner.settings})
    if actual is None or not actual.value.is_known:
        return harm_to_brokers(owner.cluster, key, None, None)
    wanted = _amount_without(actual, owner)
    if new is not None:
        wanted = _comparable_value(key, known(new), "broker", synonyms[key])
    return harm_to_brokers(owner.cluster, key, actual.amount, wanted)


def _is_stored_from(described: Node, actual: _EffectiveSetting) -> bool:
    """Return whether the stored value comes from another node's file, such as a controller's."""
    texts = [node.settings.get(actual.key, absent()) for node in described.cluster.nodes]
    amounts = [_comparable_value(actual.key, text, "broker") for text in texts if text.is_known]
    return actual.amount in amounts


def _undeclared_setting(
    synonyms: Mapping[str, int], actual: _EffectiveSetting, described: Node, running: Node
) -> Iterator[Difference]:
    """Yield a difference for a non-default setting that is in no file."""
    default = _effective_setting(synonyms, _kafka_defaults(synonyms, running))
    is_stored = actual.key == _MIN_ISR and uses_eligible_replicas(running.cluster)
    is_default = default is not None and (
        not default.value.is_known or default.amount == actual.amount
    )
    if is_default or (is_stored and _is_stored_from(described, actual)):
        return
    how = ONLY_RUNNING
    details: _Details = {"kind": "stored-min-isr" if is_stored else "broker-setting"}
    fallback = default.amount if default else None
    if not is_stored and actual.key in running.changed:
        how = CHANGED
        details = _revert_arguments(actual, running)
        fallback = _amount_without(actual, running)
    details["harm"] = harm_to_brokers(running.cluster, actual.key, actual.amount, fallback)
    name = f"{actual.key} of {running.name}"
    not_set = absent(described.anchor)
    yield difference(name, how, not_set, actual.value, **details)


def _is_hidden_and_lost(actual: _EffectiveSetting, described: Node, running: Node) -> bool:
    if not actual.value.sensitive or actual.key in running.changed:
        return False
    # Images also write their own variables to the file, and Kafka hides every key that it lacks.
    return described.container is None or actual.key in _AUTHORIZER_KEYS


def _undeclared_hidden_setting(
    actual: _EffectiveSetting, described: Node, running: Node
) -> Difference:
    """Return the difference for a setting with which a node started, and whose value it hides."""
    hidden = known(HIDDEN, *actual.value.origins).as_secret()
    name = f"{actual.key} of {running.name}"
    return difference(name, ONLY_RUNNING, absent(described.anchor), hidden)


def merge_cluster_wide(differences: Iterable[Difference]) -> Iterator[Difference]:
    """Merge the per-broker differences that come from one cluster-wide setting."""
    groups: dict[object, list[Difference]] = {}
    for entry in differences:
        identity = (entry.key, entry.how, entry.written.known_part, entry.running.known_part)
        is_cluster_wide = entry.target == _ALL_BROKERS_TARGET
        groups.setdefault(identity if is_cluster_wide else id(entry), []).append(entry)
    for first, *others in groups.values():
        written = first.written.at(all_origins([member.written for member in (first, *others)]))
        name = f"{first.key} of all brokers" if others else first.name
        yield replace(first, name=name, written=written)


def topic_setting_differences(declared: Topic, running: Topic) -> Iterator[Difference]:
    """Yield the partitions, replicas and settings of a topic that differ."""
    tool = deployment_tool(declared)
    # No rule has checked these values of a loose script, so advice must not lower them.
    is_unchecked = declared.as_scripted is not None
    declared = declared.as_scripted or declared
    for entry in _count_differences(declared, running, tool):
        is_weaker = entry.kind == "replicas" and running.replicas.exceeds(declared.replicas)
        yield replace(entry, harm="weakens-durability") if is_unchecked and is_weaker else entry
    yield from _override_differences(declared, running, tool, is_unchecked=is_unchecked)


def _override_differences(
    declared: Topic, running: Topic, tool: str, *, is_unchecked: bool
) -> Iterator[Difference]:
    defaults = running.defaults or {}
    for key, in_files, override in pair_by_key(declared.settings, running.settings):
        actual = override or defaults.get(key, absent())
        if not actual.is_known or key in THROTTLE_KEYS:
            continue
        expected = in_files or absent(declared.anchor)
        if expected.is_absent and declared.incomplete_reason:
            continue
        if not _topic_setting_differs(key, expected, actual, running):
            continue

        current = _comparable_value(key, actual, "topic")
        wanted = _topic_value(key, expected, running)
        harm = harm_to_topics([running], key, current, wanted)
        if is_unchecked and key == _MIN_ISR and is_lower(wanted, current):
            harm = "weakens-durability"
        details: _Details = {"kind": "topic-setting", "tool": tool, "harm": harm}
        details["replacement"] = expected
        how = CHANGED
        if override is None:
            how = UNAPPLIED
            details["source"] = "default"
        if not tool:  # a deployment tool would revert a manual change
            name = shell_words.quote(visible(declared.name))
            details |= {"key": key, "target": f"--entity-type topics --entity-name {name}"}
        yield difference(f"{key} of topic {declared.name}", how, expected, actual, **details)


def _topic_setting_differs(
    key: str, expected: Value[str], actual: Value[str], running: Topic
) -> bool:
    """Return whether a topic's value is known to differ from the files, or else its brokers."""
    if expected.is_absent:
        return bool(_inherited_value(key, running) != _comparable_value(key, actual, "topic"))
    if expected.is_unknown or placeholder(str(expected.data)):
        return False
    return bool(
        _comparable_value(key, expected, "topic") != _comparable_value(key, actual, "topic")
    )


def _count_differences(in_files: Topic, running: Topic, tool: str) -> Iterator[Difference]:
    """Yield differences in partition and replica counts. Kafka never removes partitions."""
    counts: tuple[tuple[DifferenceKind, str, Value[int], Value[int]], ...] = (
        ("partitions", "num.partitions", in_files.partitions, running.partitions),
        ("replicas", "default.replication.factor", in_files.replicas, running.replicas),
    )
    for kind, key, declared, actual in counts:
        if not differs(declared, actual) or declared.data == -1:
            continue
        defaults = [effective(node, key).or_else(None) for node in brokers(running.cluster)]
        is_default = actual.data in defaults
        has_fewer = actual.data < declared.data
        yield difference(
            f"{kind} of topic {in_files.name}",
            UNAPPLIED if is_default or has_fewer else CHANGED,
            declared,
            actual,
            kind=kind,
            source="default" if is_default else "",
            tool=tool if kind == "partitions" and has_fewer else "",
        )


def _topic_value(key: str, value: Value[str], topic: Topic) -> object:
    """Return a topic's own value to compare, or else the one that it would get from its brokers."""
    if value.is_known:
        return _comparable_value(key, value, "topic")
    return _inherited_value(key, topic)


def _inherited_value(key: str, topic: Topic) -> object:
    """Return the comparable value that a topic would get from its brokers; None if unknown."""
    for node in brokers(topic.cluster)[:1]:
        for synonym in kafka_settings.synonyms(key):
            value = effective(node, synonym)
            if value.is_known:
                unit = kafka_settings.factor(key, synonym)
                return _comparable_value(synonym, value, "broker", unit)
    return None


@fact
def dynamic_overrides(node: Node) -> Value[tuple[str, ...]]:
    """Return the settings of the node's file that a dynamic setting overrides, with both values."""
    if node.incomplete_reason:
        return unknown(node.incomplete_reason, node.anchor)
    texts = tuple(
        f"{override.key}={override.static.data} -> {override.dynamic.data}"
        for override in _unreported_overrides(node)
    )
    origins = [
        origin for override in _unreported_overrides(node) for origin in override.dynamic.origins
    ]
    return known(texts, *(dict.fromkeys(origins) or (node.anchor,)))


@fact
def keys_overridden_for_all(node: Node) -> Value[str]:
    """Return the settings of the node's file that a dynamic setting for all brokers overrides.

    The result is absent if none.
    """
    return _deletable(node, for_all=True)


@fact
def keys_overridden_alone(node: Node) -> Value[str]:
    """Return the static settings that a per-broker dynamic setting overrides.

    The result is absent if none.
    """
    return _deletable(node, for_all=False)


def _deletable(node: Node, for_all: bool) -> Value[str]:
    """Return the overridden keys that kafka-configs.sh can delete, separated by commas."""
    broker_prefix = f"{node.name} "
    keys = []
    for override in _unreported_overrides(node):
        origins = override.dynamic.origins
        is_for_all = not any(origin.logical.startswith(broker_prefix) for origin in origins)
        if is_for_all != for_all or not KEY.fullmatch(override.key):
            continue
        if override.key == _MIN_ISR and uses_eligible_replicas(node.cluster):
            continue
        keys.append(override.key)
    return known(",".join(keys), node.anchor) if keys else absent(node.anchor)


def _unreported_overrides(node: Node) -> Iterator[OverriddenSetting]:
    """Yield the overrides that are not a difference from the files or from other brokers."""
    for override in node.overridden_settings:
        if any(entry.is_about(node, override.key) for entry in differences(node.cluster)):
            continue
        if _mismatched_keys(node.cluster).isdisjoint(kafka_settings.alternatives(override.key)):
            yield override


@once
def _mismatched_keys(cluster: Cluster) -> frozenset[str]:
    return frozenset(mismatch.name for mismatch in config_mismatches(cluster))
