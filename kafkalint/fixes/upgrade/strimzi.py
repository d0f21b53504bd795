"""The edits of each step for a `Kafka` resource of Strimzi.

Source: "Migrating to KRaft mode" and "Upgrading Strimzi" in the deploying guide of Strimzi 0.45.
"""

from collections.abc import Iterator

from kafkalint.core.phrases import phrase
from kafkalint.fixes.upgrade.edit import Edit, locations, settings_edit
from kafkalint.fixes.upgrade.nodes import release_locations
from kafkalint.knowledge import strimzi_operator, versions
from kafkalint.knowledge.upgrade_steps import BRIDGE_RELEASE, PROTOCOL_KEY, StepId
from kafkalint.model import Cluster
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.upgrade import format_version, present_release
from kafkalint.model.kubernetes.strimzi import KRAFT, NODE_POOLS, DescribedKafka

_LAST_WITH_ZOOKEEPER = "0.45"
_FIRST_WITH_V1 = "0.49"
_LAST_WITH_V1BETA2 = "0.51"
_FIRST_WITH_METADATA_VERSION = "0.39"


def edits(cluster: Cluster, kafka: DescribedKafka, step: StepId, target: str) -> Iterator[Edit]:
    """Yield the instructions for a step on the way to the minor release `target`."""
    resource = (cluster.anchor,)
    match step:
        case "release-3.9":
            yield from _turn(cluster, kafka, BRIDGE_RELEASE)
        case "protocol-3.9":
            yield _set_format_version(cluster, kafka, BRIDGE_RELEASE)
        case "node-pools":
            yield Edit(phrase("upgrade-edit.broker-pool", name=kafka.resource.name))
            yield Edit(phrase("upgrade-edit.annotate"), resource, [f"{NODE_POOLS}: enabled"])
        case "migrate":
            if not any("controller" in pool.roles.or_else(()) for pool in kafka.pools):
                yield Edit(phrase("upgrade-edit.controller-pool", name=kafka.resource.name))
            yield Edit(phrase("upgrade-edit.annotate"), resource, [f"{KRAFT}: migration"])
        case "finalize":
            yield Edit(phrase("upgrade-edit.annotate"), resource, [f"{KRAFT}: enabled"])
            yield Edit(phrase("upgrade-edit.remove-zookeeper"))
        case "release":
            yield from _turn(cluster, kafka, target)
        case _:
            yield _set_format_version(cluster, kafka, target)


def _set_format_version(cluster: Cluster, kafka: DescribedKafka, version: str) -> Edit:
    text = phrase("upgrade-edit.on-resource")
    if kafka.is_kraft:
        origins = (kafka.kafka.get("metadataVersion").place,)
        return Edit(text, origins, _in_kafka(f'metadataVersion: "{version}"'))
    members = brokers(cluster)
    return settings_edit(
        text, members[0], {PROTOCOL_KEY: version}, locations(members, PROTOCOL_KEY)
    )


def _in_kafka(*fields: str) -> list[str]:
    return ["spec:", "  kafka:", *(f"    {field}" for field in fields)]


def _turn(cluster: Cluster, kafka: DescribedKafka, goal: str) -> Iterator[Edit]:
    """Yield one turn: the newest Kafka of this operator, or the newest operator for this Kafka."""
    operator = kafka.operator
    if not operator.pins or len(operator.releases) > 1 or not operator.is_covered:
        yield Edit(phrase("upgrade-edit.operator-unpinned", release=goal), operator.pins)
        return

    installed = strimzi_operator.releases()[operator.releases[0]]
    offered = [name for name in installed.kafka if not versions.is_later(name, than=goal)]
    # The files may pin a patch release of the operator that lacks the other ones.
    certain = [name for name in offered if name not in installed.required_patch] or offered
    present = brokers(cluster)[0].patch_release.or_else(present_release(cluster).data)
    later_operator = _newest_operator(kafka, present)
    if certain and versions.is_later(certain[-1], than=present):
        yield _pinned_release(cluster, kafka, certain[-1])
    elif later_operator:
        yield from _operator_turn(cluster, kafka, later_operator, present)
    elif offered and versions.release_numbers(offered[-1]) > versions.release_numbers(present):
        yield _pinned_release(cluster, kafka, offered[-1])
    else:
        yield Edit(phrase("upgrade-edit.operator-unpinned", release=goal), operator.pins)


def _operator_turn(
    cluster: Cluster, kafka: DescribedKafka, operator: str, present: str
) -> Iterator[Edit]:
    if kafka.kafka.get("version").is_absent:  # The new operator would upgrade Kafka too.
        yield _pinned_release(cluster, kafka, present)
    if versions.is_later(operator, than=_LAST_WITH_V1BETA2) and kafka.operator.is_before("1.0"):
        yield Edit(phrase("upgrade-edit.convert-resources"))
    yield Edit(phrase("upgrade-edit.operator", operator=operator), kafka.operator.pins)


def _newest_operator(kafka: DescribedKafka, present: str) -> str:
    """Return the newest later operator that can take over the cluster in one step, or ""."""
    limit = ""
    if not kafka.is_kraft:
        limit = _LAST_WITH_ZOOKEEPER
    elif kafka.operator.is_before(_FIRST_WITH_V1):
        limit = _LAST_WITH_V1BETA2  # The conversion needs an operator with both APIs.

    newest = ""
    for name, release in strimzi_operator.releases().items():
        is_reachable = not limit or not versions.is_later(name, than=limit)
        if is_reachable and present in release.kafka and not kafka.operator.is_at_least(name):
            newest = release.required_patch.get(present, name)
    return newest


def _pinned_release(cluster: Cluster, kafka: DescribedKafka, release: str) -> Edit:
    """Return the edit for a Kafka release that keeps the format, so that it can be undone."""
    pinned = format_version(brokers(cluster)[0]).or_else(present_release(cluster).data)
    fields = [f"version: {release}"]
    if not kafka.is_kraft:
        fields += ["config:", f'  {PROTOCOL_KEY}: "{pinned}"']
    elif kafka.operator.is_at_least(_FIRST_WITH_METADATA_VERSION):
        fields.append(f'metadataVersion: "{pinned}"')
    return Edit(phrase("upgrade-edit.on-resource"), release_locations(cluster), _in_kafka(*fields))
