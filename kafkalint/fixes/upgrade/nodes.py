"""The edits of each step for nodes that no operator or chart configures."""

from collections.abc import Iterator

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Origin
from kafkalint.fixes.upgrade.controllers import joining_brokers, new_controllers
from kafkalint.fixes.upgrade.edit import (
    Edit,
    cluster_id_variable,
    locations,
    settings_edit,
    written_keys,
)
from kafkalint.knowledge import versions
from kafkalint.knowledge.config_commands import ADMIN_FILE
from kafkalint.knowledge.upgrade_steps import (
    BRIDGE_RELEASE,
    MIGRATION_KEY,
    PROTOCOL_KEY,
    ZOOKEEPER_ONLY_PREFIXES,
    StepId,
)
from kafkalint.model import Cluster
from kafkalint.model.addresses import VOTERS_KEY
from kafkalint.model.facts.authentication import can_authenticate
from kafkalint.model.facts.authorization import ACL, AUTHORIZER_KEY, STANDARD, authorizer
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.migration import is_migrating, zookeeper_brokers
from kafkalint.model.facts.nodes import controllers, kafka_nodes
from kafkalint.model.facts.offered_versions import final_release, version_names
from kafkalint.model.facts.releases import exact_release
from kafkalint.model.facts.settings import is_set
from kafkalint.model.facts.tool_options import admin_options
from kafkalint.model.facts.upgrade import present_release

_FIRST_TO_CONVERT_QUORUM = "4.1"
_FIRST_WITH_ZOOKEEPER_3_5 = "2.4"
_LAST_FOR_ZOOKEEPER_3_4 = "3.5"
"""Later brokers cannot use the ZooKeeper 3.4 of releases before 2.4 (upgrade notes of 3.5)."""


def edits(cluster: Cluster, step: StepId, target: str) -> Iterator[Edit]:
    """Yield the instructions for a step on the way to the minor release `target`."""
    members = zookeeper_brokers(cluster)
    match step:
        case "release-3.9":
            yield from _bridge_release(cluster)
        case "protocol-3.9" if members:
            origins = locations(members, PROTOCOL_KEY)
            settings = {PROTOCOL_KEY: BRIDGE_RELEASE}
            yield settings_edit(phrase("upgrade-edit.on-brokers"), members[0], settings, origins)
        case "protocol-3.9":
            yield raise_metadata_version(cluster, BRIDGE_RELEASE)
        case "controllers":
            yield from new_controllers(cluster)
        case "copy-metadata":
            yield from joining_brokers(cluster)
        case "brokers-to-kraft":
            yield from _brokers_to_kraft(cluster)
        case "finalize":
            yield from _finalize(cluster)
        case "release":
            yield _install(cluster, target)
        case _:
            if _converts_quorum(cluster, target):
                yield Edit(phrase("upgrade-edit.dynamic-quorum"))
            yield raise_metadata_version(cluster, target)


def release_locations(cluster: Cluster) -> tuple[Origin, ...]:
    """Return where the files choose the release of each node."""
    versions_of_nodes = (node.version for node in kafka_nodes(cluster))
    origins = (version.origins[0].source for version in versions_of_nodes if version.origins)
    return tuple(dict.fromkeys(origins))


def _bridge_release(cluster: Cluster) -> Iterator[Edit]:
    release = present_release(cluster).data
    unpinned = [node for node in zookeeper_brokers(cluster) if PROTOCOL_KEY not in node.settings]
    if unpinned and versions.is_later(BRIDGE_RELEASE, than=release):
        protocol = release
        if release.startswith("0."):  # Those protocol versions have three numbers.
            numbers = versions.release_numbers(exact_release(unpinned[0]).or_else(release))
            protocol += f".{numbers[2]}" if len(numbers) > 2 else ".<its third number>"
        origins = locations(unpinned, PROTOCOL_KEY)
        text = phrase("upgrade-edit.pin-protocol")
        yield settings_edit(text, unpinned[0], {PROTOCOL_KEY: protocol}, origins)
    if versions.is_later(_FIRST_WITH_ZOOKEEPER_3_5, than=release):
        yield _install(cluster, _LAST_FOR_ZOOKEEPER_3_4)
        yield Edit(phrase("upgrade-edit.old-zookeeper"))
    else:
        yield _install(cluster, BRIDGE_RELEASE)


def _install(cluster: Cluster, minor: str) -> Edit:
    origins = release_locations(cluster)
    final = final_release(cluster)
    if final and versions.is_later(minor, than=final):
        return Edit(phrase("upgrade-edit.other-image", release=minor), origins)
    name = version_names(cluster)[minor]
    if name == f"Kafka {minor}" and not final:
        name = f"Kafka {versions.patch_releases(minor)[-1]}"
    return Edit(phrase("upgrade-edit.install", release=name), origins)


def _brokers_to_kraft(cluster: Cluster) -> Iterator[Edit]:
    members = zookeeper_brokers(cluster)
    broker = members[0]
    settings = {"process.roles": "broker", "node.id": "<its broker.id>"}
    if authorizer(broker).or_else("") == ACL:
        settings[AUTHORIZER_KEY] = STANDARD
    elif authorizer(broker).is_unknown:
        settings[AUTHORIZER_KEY] = "<as-on-the-controllers>"
    origins = locations(members, MIGRATION_KEY)
    removed = sorted(written_keys(members, ZOOKEEPER_ONLY_PREFIXES))
    yield settings_edit(phrase("upgrade-edit.on-brokers"), broker, settings, origins, removed)
    if variable := cluster_id_variable(broker):
        yield Edit(phrase("upgrade-edit.cluster-id", variable=variable))


def _finalize(cluster: Cluster) -> Iterator[Edit]:
    migrating = [node for node in controllers(cluster) if is_migrating(node).is_true]
    origins = locations(migrating, MIGRATION_KEY)
    removed = sorted(written_keys(migrating, ("zookeeper.",)))
    yield settings_edit(phrase("upgrade-edit.on-controllers"), migrating[0], {}, origins, removed)
    yield Edit(phrase("upgrade-edit.retire-zookeeper"))


def _converts_quorum(cluster: Cluster, target: str) -> bool:
    """Return whether `--release-version` may raise kraft.version for a static quorum."""
    if versions.is_later(_FIRST_TO_CONVERT_QUORUM, than=target):
        return False
    return any(is_set(node, VOTERS_KEY) for node in kafka_nodes(cluster))


def raise_metadata_version(cluster: Cluster, minor: str) -> Edit:
    """Return the command that finalizes the upgrade to a release."""
    options = admin_options(cluster)
    if cluster.running is None and _has_secured_listener(cluster):
        options += f" --command-config {ADMIN_FILE}"
    command = f"kafka-features.sh {options} upgrade --release-version {minor}"
    return Edit(phrase("upgrade-edit.features"), lines=[command])


def _has_secured_listener(cluster: Cluster) -> bool:
    """Return whether a tool may need client settings, which files cannot show for sure."""
    found = (listener for node in kafka_nodes(cluster) for listener in listeners(node))
    return any(item.is_client.is_true and can_authenticate(item).is_true for item in found)
