"""One difference between a running cluster and its files, and the values that it shows."""

from __future__ import annotations

from typing import Any

from kafkalint.core.values import HIDDEN, Origin, Value, absent, all_origins, known
from kafkalint.core.visible import visible
from kafkalint.knowledge.config_commands import alter_arguments
from kafkalint.model import Entity
from kafkalint.model.facts import fact

CHANGED = "changed-while-running"
UNAPPLIED = "never-applied"
ONLY_WRITTEN = "only-in-the-files"
ONLY_RUNNING = "only-in-the-cluster"
_EXISTS = "there"


class Difference(Entity):
    """A difference between files and cluster: what differs (`name`) and `how`.

    `written` is the value in the files, `running` the one in the cluster; absent if not set there.
    `kind` is "broker-setting", "stored-min-isr", "topic-setting", "partitions", "replicas",
    "broker-count", "node", "topic" or "acl". `source` is "default" if the running value is the
    brokers' default. `tool` applies the files (see `deployment_tool`), or is "container" or
    "process" for a broker that has to be restarted. `key` is the setting, and `target` is
    how kafka-configs.sh names what has it ("--entity-type topics --entity-name x"); "" for none.
    """

    how: str = CHANGED
    written: Value[Any] = absent()
    running: Value[Any] = absent()
    kind: str = "broker-setting"
    source: str = ""
    tool: str = ""
    key: str = ""
    target: str = ""


def difference(
    name: str, how: str, written: Value[Any], running: Value[Any], **more: str
) -> Difference:
    """Create a difference, located in the file if possible."""
    place = _origins(how, written, running)[0]
    return Difference(name, place, how=how, written=written, running=running, **more)


def only_written(name: str, entity: Entity, kind: str) -> Difference:
    """Create a difference for a topic, ACL or node that exists only in the files."""
    return difference(
        name,
        ONLY_WRITTEN,
        known(_EXISTS, entity.anchor),
        absent(),
        kind=kind,
        tool=deployment_tool(entity),
    )


def only_running(name: str, entity: Entity, kind: str) -> Difference:
    """Create a difference for a topic, ACL or node that exists only in the cluster."""
    return difference(name, ONLY_RUNNING, absent(), known(_EXISTS, entity.anchor), kind=kind)


def deployment_tool(written: Entity) -> str:
    """Return the tool that applies the entity to the cluster, or "" if none is known."""
    path, cluster = written.anchor.path, getattr(written, "cluster", None)
    if path.endswith((".tf", ".tf.json", ".hcl")):
        return "terraform"
    if cluster is not None and cluster.platform == "strimzi":
        return "strimzi"
    return "stack" if cluster is not None and cluster.managed is not None else ""


def _origins(how: str, written: Value[Any], running: Value[Any]) -> tuple[Origin, ...]:
    """Return the locations of a difference, the editable one in the file first."""
    return running.origins if how == ONLY_RUNNING else all_origins([written, running])


@fact
def is_consistent(difference: Difference) -> Value[bool]:
    """Return False, with the locations of both values."""
    return known(False, *_origins(difference.how, difference.written, difference.running))


@fact
def running_value(difference: Difference) -> str:
    """Return the value in the cluster, in parentheses; "" for a topic, broker or ACL."""
    value = HIDDEN if difference.running.sensitive else difference.running.data
    return "" if value == _EXISTS else f" ({value})"


@fact
def alteration(difference: Difference) -> Value[str]:
    """Return the kafka-configs.sh command that applies the files' value; absent if none."""
    written = difference.written
    alter = ""
    if difference.how == CHANGED:
        alter = alter_arguments(difference.key, None)
    elif written.is_known and not written.sensitive:
        alter = alter_arguments(difference.key, visible(str(written.data)))
    if not difference.target or not alter:
        return absent(difference.anchor)
    return known(f"kafka-configs.sh {difference.target} {alter}")
