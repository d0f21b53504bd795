"""Checks of what provisioning tools and managed services do with changed resources."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.changes.provisioning import new_stack, updates
from kafkalint.checks.changes.version_steps import blocking_problem
from kafkalint.model import Topic, Transition
from kafkalint.model.cluster import UNRESOLVED, Provisioned, without_keys
from kafkalint.model.facts.nodes import brokers

_REJECTIONS = frozenset({"rejected", "volume-shrunk"})


@check
def replacement(transition: Transition) -> Problems:
    """Yield the cluster, or else the topics and ACLs, that would be deleted and created again."""
    base = transition.base
    head = transition.head
    if not transition.must_keep_storage and base.path != head.path:
        return
    yield from _cluster_replacement(transition)
    if _needs_replacement(transition):
        return
    topics = {topic.name: topic for topic in base.declared_topics}
    addresses = {_key(topic.provisioned) for topic in base.declared_topics if topic.provisioned}
    is_ambiguous = len(topics) < len(addresses)  # one name on several external clusters
    for topic in head.declared_topics:
        is_kept = is_ambiguous and topic.provisioned and _key(topic.provisioned) in addresses
        if topic.name in topics and not is_kept:
            yield from _topic_replacement(transition, topics[topic.name], topic)
    kept = {_key(acl.provisioned) for acl in head.acls if acl.provisioned}
    acls = {acl.name: acl for acl in head.acls if acl.permission.or_else("") == "allow"}
    for acl in base.acls:
        old = acl.provisioned
        match = acls.get(acl.name)
        if (
            old
            and match
            and (new := match.provisioned)
            and _key(old) not in kept
            and _is_readdressed(transition, old, new)
            and not _obstacle(transition, old, new)
        ):
            yield Problem(
                "acl-address", [match.anchor], acl.name, before=old.address, after=new.address
            )


def _key(resource: Provisioned) -> tuple[str, str]:
    return resource.stack.path, resource.address


def _needs_replacement(transition: Transition) -> bool:
    return any(problem.code != "unresolved" for problem in _cluster_replacement(transition))


def _cluster_replacement(transition: Transition) -> Iterator[Problem]:
    base = transition.base
    head = transition.head
    if (new := head.provisioned) is None:
        return
    old = base.provisioned or new
    suspects = [update for update in updates(transition) if update.action == "replace"]
    causes = [update for update in suspects if not update.is_possible]
    is_readdressed = _is_readdressed(transition, old, new)
    is_replaced = new.address in new.stack.replaced if new.stack.prior else bool(causes)
    if not is_readdressed and not is_replaced:
        if suspects and not new.stack.prior:
            names = [update.argument for update in suspects]
            yield Problem(
                "unresolved", suspects[0].after.origins, base.name, kind="cluster", arguments=names
            )
        return
    keeps_name = base.name == head.name and old.type != "confluent_kafka_cluster"
    origins = causes[0].after.origins if causes else ()
    if code := _obstacle(transition, old, new, keeps_name):
        yield Problem(code, origins, base.name, kind="cluster", address=old.address)
    elif is_readdressed:
        yield Problem(
            "address", (), base.name, kind="cluster", before=old.address, after=new.address
        )
    elif causes:
        names = [cause.argument for cause in causes]
        yield Problem("argument", origins, base.name, kind="cluster", arguments=names)
    else:
        yield Problem("planned", (), base.name, kind="cluster", address=new.address)


def _topic_replacement(transition: Transition, before: Topic, topic: Topic) -> Iterator[Problem]:
    old = before.provisioned
    new = topic.provisioned
    origins = [topic.anchor]
    if old is None or new is None:
        return
    # The rule for topics reports a replacement that fewer partitions cause.
    shrinks = 0 < topic.partitions.or_else(0) < before.partitions.or_else(0)
    if _is_readdressed(transition, old, new):
        if code := _obstacle(transition, old, new):
            yield Problem(code, origins, topic.name, kind="topic", address=old.address)
        else:
            yield Problem(
                "address", origins, topic.name, kind="topic", before=old.address, after=new.address
            )
    elif new.address in new.stack.replaced and not shrinks:
        yield Problem("planned", origins, topic.name, kind="topic", address=new.address)


def _is_readdressed(transition: Transition, old: Provisioned, new: Provisioned) -> bool:
    """Return whether the tool takes the new declaration for another resource."""
    stack = new_stack(transition, old)
    if stack is None or _key(old) == _key(new) or "[*]" in old.address + new.address:
        return False
    if stack.releases(old.address) or "retain" in old.guards:
        # Another stack may import it with a command.
        return stack.path == new.stack.path and without_keys(new.address) not in stack.imported
    destination = stack.destination(old.address)
    return (stack.path, destination) != (new.stack.path, new.address.removesuffix("[0]"))


def _obstacle(
    transition: Transition, old: Provisioned, new: Provisioned, keeps_name: bool = True
) -> str:
    """Return the problem code for a replacement that does not delete the resource, or ""."""
    tool = new.stack.tool
    is_readdressed = _is_readdressed(transition, old, new)
    # prevent_destroy is not in the state: it protects only while its block exists.
    has_block = not is_readdressed or without_keys(old.address) == without_keys(new.address)
    is_protected = "protect" in old.guards or "service" in old.guards
    if is_protected or (has_block and "prevent_destroy" in new.guards):
        return "protected"
    is_retained = "retain" in old.guards or new.stack.releases(old.address)
    if tool == "cloudformation" and not is_readdressed:
        is_retained = "retain_replaced" in new.guards
    if keeps_name and (is_retained or tool == "cloudformation"):
        return "name-taken"
    return "retained" if is_retained else ""


def _replaces_configuration(transition: Transition) -> bool:
    """Return whether Terraform must replace the MSK configuration by one with the same name.

    The table of version boundaries covers the public modules, whose releases differ in this.
    """
    old = transition.base.managed
    new = transition.head.managed
    resource = transition.head.provisioned
    if not (old and new and resource) or resource.module or resource.stack.tool != "terraform":
        return False
    versions = {x.configuration_versions.or_else((UNRESOLVED,)) for x in (old, new)}
    is_changed = len(versions) > 1 and not any(UNRESOLVED in items for items in versions)
    name = new.configuration_name
    return is_changed and name.is_known and name.data == old.configuration_name.data


@check
def managed_update(transition: Transition) -> Problems:
    """Yield the effects of updating a managed cluster in place."""
    head = transition.head
    if head.provisioned is None or head.managed is None or _needs_replacement(transition):
        return
    changes = [update for update in updates(transition) if update.action != "replace"]
    rejected = [
        update for update in changes if update.action in _REJECTIONS and not update.is_possible
    ]
    if not rejected and blocking_problem(transition):
        return
    if _replaces_configuration(transition):
        yield Problem("configuration-replaced", head.managed.configuration_versions.origins)
        return
    causes = {}
    for action, argument, before, after, is_possible in rejected or changes:
        if action == "restart":
            causes[argument] = after
        else:
            yield Problem(
                action, after.origins, argument, before=before, after=after, is_possible=is_possible
            )
    edited = transition.edited_configuration
    if edited and transition.keeps_revision:
        revision = head.provisioned.arguments["configuration_info.revision"]
        origins = (*next(iter(edited.values())).origins, *revision.origins)
        yield Problem("revision-pinned", origins, keys=list(edited), revision=revision.data[0])
    elif not rejected and not head.provisioned.ignores("configuration_info.revision"):
        causes |= edited
    if causes:
        count = len(brokers(transition.base)) if head.managed.brokers.is_known else "all"
        origins = next(iter(causes.values())).origins
        yield Problem("restart", origins, causes=list(causes), count=count)
