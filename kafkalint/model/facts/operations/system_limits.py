"""Limits of the operating system that a broker outgrows: open files, memory maps, time to stop.

Kafka's documentation on its operating system has the numbers. Java raises the soft limit of open
files to the hard one when it starts, so only the hard one counts.
"""

from __future__ import annotations

from collections.abc import Iterable

from kafkalint.core.record import field
from kafkalint.core.values import Provenance, Value, absent
from kafkalint.model import Cluster, Entity
from kafkalint.model.facts import subject
from kafkalint.model.facts.nodes import brokers
from kafkalint.syntax.numbers import whole_number

_NEEDED = {"LimitNOFILE": 100_000, "vm.max_map_count": 262_144, "TimeoutStopSec": 30}
_NEEDED["fs.file-max"] = _NEEDED["LimitNOFILE"]  # of all processes together
_UNLIMITED = 1 << 62
_MAPS = "vm.max_map_count"
_USUAL_MAPS = 65_530
"""DEFAULT_MAX_MAP_COUNT of Linux, which some distributions raise."""


class SystemLimit(Entity):
    """A limit as it is written for the processes of `owner`, a node or a file of its machine.

    `name` is the setting of systemd or the kernel, "ulimits" of a container.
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
    tuned = {
        key: service
        for service in cluster.related_services
        for key in service.settings
        if key.startswith("vm.")
    }
    if tuned and _MAPS not in tuned:
        key, service = next(iter(tuned.items()))
        reason = f"Linux defaults to {_MAPS}={_USUAL_MAPS}"
        place = service.settings[key].origins
        usual = Value(_USUAL_MAPS, place, Provenance.PLATFORM, reason)
        yield SystemLimit(_MAPS, place[0], owner=service, value=usual, needed=_NEEDED[_MAPS])


def _limit(text: str) -> int:
    """Parse the hard limit of "1024:524288"; "infinity", "5min" and 0 count as unlimited."""
    number = whole_number(text.rpartition(":")[2].strip().removesuffix("s"))
    return _UNLIMITED if number is None or number <= 0 else number
