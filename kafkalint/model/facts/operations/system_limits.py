"""Limits of a broker's container or service unit: open files and the time to stop.

Kafka's documentation on its operating system has the numbers. Java raises the soft limit of open
files to the hard one when it starts, so only the hard one counts.
"""

from __future__ import annotations

from collections.abc import Iterable

from kafkalint.core.record import field
from kafkalint.core.values import Value, absent
from kafkalint.model import Cluster, Entity
from kafkalint.model.facts import subject
from kafkalint.model.facts.nodes import brokers
from kafkalint.syntax.numbers import whole_number

_NEEDED = {"LimitNOFILE": 100_000, "TimeoutStopSec": 30}
_UNLIMITED = 1 << 62


class SystemLimit(Entity):
    """A limit as it is written for the processes of `owner`, a node or its service unit.

    `name` is the setting of systemd, or "ulimits" of a container.
    """

    owner: Entity = field(kw_only=True)
    value: Value[int] = field(kw_only=True)
    needed: int = _NEEDED["LimitNOFILE"]


@subject("system-limit")
def system_limits(cluster: Cluster) -> Iterable[SystemLimit]:
    """Yield the limits of the operating system that these files set."""
    for node in brokers(cluster):
        files = node.container.open_files if node.container else absent()
        if not files.is_absent:
            yield SystemLimit("ulimits", files.origins[0], owner=node, value=files)
    for service in cluster.related_services:
        for key in _NEEDED.keys() & service.settings.keys():
            value = service.settings[key].map(_limit)
            needed = _NEEDED[key]
            yield SystemLimit(key, value.origins[0], owner=service, value=value, needed=needed)


def _limit(text: str) -> int:
    """Parse the hard limit of "1024:524288"; "infinity", "5min" and 0 count as unlimited."""
    number = whole_number(text.rpartition(":")[2].strip().removesuffix("s"))
    return _UNLIMITED if number is None or number <= 0 else number
