"""The clusters that the machines of a stack form, and notices for those that are not read."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain, filterfalse

from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, known, unknown
from kafkalint.interpreters.commands import SERVER_FILES, broker_setup, topics
from kafkalint.interpreters.scripts.files import Obstacle
from kafkalint.interpreters.server_files.brokers import MAX_NODES
from kafkalint.interpreters.stacks.resource import Stack
from kafkalint.model import Cluster, Gaps, Node, Source
from kafkalint.model.addresses import VOTERS_KEY, voters
from kafkalint.model.facts.settings import setting_text
from kafkalint.model.inputs import UnreadInput
from kafkalint.model.nodes import Machine
from kafkalint.model.provisioning import without_keys
from kafkalint.readers import unsupported_formats
from kafkalint.readers.interface import Reading
from kafkalint.readers.machines import instances, quorums, unscripted, user_data, zones
from kafkalint.readers.machines.disks import disks_of
from kafkalint.readers.machines.instances import Instance
from kafkalint.syntax.text import Text

_WITHHELD = (
    *("machine.hash", "machine.binary", "terraform.after-apply", "terraform.sensitive"),
    *("stack.after-deployment", "stack.secret"),
)
"""The reasons why a plan, a state, a preview or an export lacks a script."""
_NAMED_AS_BROKER = regex(r"(?i)(?:kafka|broker)s?(?:[-_]?(?:node|server|instance)s?)?[-_]?\d*\Z")
"""A name proves nothing, but it is a reason to mention a machine whose script is withheld."""


def read(stack: Stack) -> Reading:
    """Return the clusters of a stack's machines, with one notice if any of them is not read."""
    groups = quorums.grouped(list(instances.read(stack)))
    unread = [group for group in groups if _obstacle(group) and _is_kafka(group, stack)]
    other_nodes = phrase("quorum.more-nodes") if unread else stack.incomplete_reason

    reading = Reading()
    is_complete = _are_separate(groups) and not other_nodes
    for group in filterfalse(_obstacle, groups):
        reading.clusters.append(_cluster(group, stack, other_nodes, is_complete=is_complete))
    for instance in chain.from_iterable(unread):
        reading.script_edits.update(_script_edits(instance))
    if notice := _unread_notice(unread, stack) or unscripted.notice(stack):
        reading.notices.append(notice)
    return reading


def _unread_notice(groups: Sequence[Sequence[Instance]], stack: Stack) -> Notice | None:
    for group in groups:
        if obstacle := _obstacle(group):
            instance = next((member for member in group if member.obstacle), group[0])
            script = instance.user_data.script.content
            return unsupported_formats.machine_notice(
                instance.block, script, stack.state, obstacle.reason, obstacle.origin
            )
    return None


def _are_separate(groups: Sequence[Sequence[Instance]]) -> bool:
    """Return whether no two groups of brokers may be parts of one cluster."""
    with_brokers = [group for group in groups if _brokers(group)]
    return len(with_brokers) == 1 or all(map(quorums.names_quorum, with_brokers))


def comparable_prior(stack: Stack, clusters: Sequence[Cluster]) -> tuple[Cluster, ...]:
    """Return the clusters before a plan, except those whose machines it keeps but does not show."""
    planned = {resource.address for resource in stack.resources}
    hidden = planned.difference(*map(_addresses, clusters))
    return tuple(cluster for cluster in stack.state.prior if hidden.isdisjoint(_addresses(cluster)))


def _addresses(cluster: Cluster) -> set[str]:
    return {machine.address for machine in cluster.machines}


def _obstacle(group: Sequence[Instance]) -> Obstacle | None:
    if len(group) > MAX_NODES:
        return Obstacle(phrase("machine.too-many", count=MAX_NODES), group[0].resource.anchor)
    return next((instance.obstacle for instance in group if instance.obstacle), None)


def _is_kafka(group: Sequence[Instance], stack: Stack) -> bool:
    """Return whether machines may run brokers, rather than another program and its ZooKeeper."""
    deployed = set[str]().union(*map(_addresses, stack.state.prior))
    for instance in group:
        edits_broker = any(name in SERVER_FILES for name in instance.setup.edits)
        if instance.may_run_broker or edits_broker or instance.resource.address in deployed:
            return True
        reason = instance.obstacle.reason if instance.obstacle else NO_REASON
        is_withheld = any(map(reason.find, _WITHHELD))
        if is_withheld and _NAMED_AS_BROKER.search(without_keys(instance.block)):
            return True
    return False


def _script_edits(instance: Instance) -> Iterator[tuple[str, UnreadInput]]:
    script = instance.user_data.script
    if not instance.setup.edits or broker_setup.has_own_broker(Text("boot.sh", script.content)):
        return
    edit = broker_setup.unread_edit(script.locate(0, 0).path, script.content)
    for name in instance.setup.edits:
        yield name, edit


def _cluster(
    group: Sequence[Instance], stack: Stack, other_nodes: Reason, *, is_complete: bool
) -> Cluster:
    group = sorted(group, key=lambda instance: not any(map(_may_be_broker, instance.setup.nodes)))
    located = _with_comparable_zones(group)
    nodes: list[Node] = []
    reasons: dict[str, Reason] = {}
    for instance in group:
        for node in instance.setup.nodes:
            machine = _machine(instance, node, stack, is_located=instance in located)
            nodes.append(
                replace(node, machine=machine, host=instance.host, replicas=instance.count)
            )
        reasons |= instance.user_data.reasons

    scripts = frozenset[str]().union(*(instance.user_data.files for instance in group))
    commands = (
        effect.run_by(instance.resource.address)
        for instance in group
        for effect in instance.setup.commands
    )
    created = (topic for instance in group for topic in instance.setup.topics)
    missing_nodes = other_nodes or _missing_nodes_reason(nodes)
    return Cluster(
        group[0].block,
        group[0].resource.anchor,
        id=f"{stack.name}#{group[0].block}",
        source=Source(scripts=scripts),
        nodes=tuple(nodes),
        declared_topics=tuple(topics.merged(created)),
        gaps=Gaps(
            unknown_nodes_reason=missing_nodes,
            has_all_brokers=is_complete and _are_counted(_brokers(group)),
            commands=tuple(dict.fromkeys(commands)),
            placeholders=reasons,
        ),
        files=stack.files,
    )


def _brokers(group: Sequence[Instance]) -> list[Instance]:
    return [instance for instance in group if any(map(_may_be_broker, instance.setup.nodes))]


def _are_counted(machines: Sequence[Instance]) -> bool:
    """Return whether `count` or `for_each` creates them all. A lone one may be part of more."""
    resources = [instance.resource for instance in machines]
    sizes = Counter(without_keys(resource.address) for resource in resources)
    for resource in resources:
        if not resource.is_counted and sizes[without_keys(resource.address)] == 1:
            return False
    return bool(resources)


def _missing_nodes_reason(nodes: Sequence[Node]) -> Reason:
    """Return why there may be more nodes, unless the machines hold the whole quorum."""
    if any(node.software == "zookeeper" for node in nodes):
        return NO_REASON
    controllers = [node for node in nodes if "controller" in setting_text(node, "process.roles")]
    if controllers and len(voters(setting_text(controllers[0], VOTERS_KEY))) == len(controllers):
        return NO_REASON
    return phrase("quorum.more-nodes")


def _with_comparable_zones(group: Sequence[Instance]) -> Sequence[Instance]:
    """Return all machines, those of the brokers, or none, such that their zones can be compared."""
    for members in (group, _brokers(group)):
        if zones.are_comparable([instance.zone for instance in members if instance.zone]):
            return members
    return ()


def _machine(instance: Instance, node: Node, stack: Stack, *, is_located: bool) -> Machine:
    resource = instance.resource
    zone: Value[str] = unknown(phrase("machine.zone", name=instance.block), resource.anchor)
    is_rack_zone = False
    if instance.zone and is_located:
        zone = known(instance.zone.name, *instance.zone.origins)
        is_rack_zone = setting_text(node, "broker.rack") in instance.zone.placeholders
    disks = disks_of(resource, stack)
    return Machine(
        resource.address,
        resource.type,
        zone,
        zone_scale=instance.zone.scale if instance.zone else "",
        is_rack_zone=is_rack_zone,
        doubtful_paths=dict(instance.doubtful_paths()),
        has_separate_volume=disks.has_separate_volume,
        volumes=disks.volumes,
        attachments=disks.attachments,
        keeps_disk=disks.keeps_disk,
        script_argument=".".join(user_data.argument_path(resource)),
    )


def _may_be_broker(node: Node) -> bool:
    return node.software == "kafka" and setting_text(node, "process.roles") != "controller"
