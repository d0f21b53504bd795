"""The order of a finding's locations: first the line that its owner edits."""

from collections.abc import Callable, Sequence

from kafkalint.core.values import Origin, Span
from kafkalint.model import Cluster

type IsInRepository = Callable[[str], bool]
"""Decides whether every checkout has a file, so that reviews and annotations can show it."""
_FIRST_LINE = Span(1, 1, 1, 1)


def any_file(path: str) -> bool:
    """Take every file for a part of the repository."""
    return True


def locations_of(
    origins: Sequence[Origin], cluster: Cluster, is_in_repository: IsInRepository
) -> tuple[Origin, ...]:
    """Return the plain locations of the deciding values with their inputs and uses.

    Args:
        origins: The origins of the values. The first is that of the offending value.
        cluster: The cluster that has the finding.
        is_in_repository: Whether a file may have the primary location.

    Returns:
        The primary location first. That is the first location in the repository through which
        the offending value passes.
    """
    # A value and a chain can have the same position, but only the former has a logical location.
    by_position = {origin[:2]: origin.plain for origin in reversed(origins)}
    primary = _primary(origins[0], cluster, is_in_repository)
    locations = [by_position.get(primary[:2], primary)]
    for origin in origins:
        lines = {(origin.path, origin.line)}
        for location in origin.chain:
            line = (location.path, location.line)
            if location == origin.plain:
                locations.append(location)
            elif line not in lines:
                lines.add(line)
                locations.append(by_position.get(location[:2], location))
    return tuple(dict.fromkeys(locations))


def _primary(origin: Origin, cluster: Cluster, is_in_repository: IsInRepository) -> Origin:
    candidates = list(origin.chain)
    unit = cluster.unit
    if unit and origin.path in (*unit.values, *unit.var_files):
        # The use may be in a published chart, so the files that install it stand in for that.
        candidates.append(cluster.anchor.plain)
        candidates += [Origin(path, _FIRST_LINE) for path in unit.files]
    if len(candidates) == 1:
        return candidates[0]
    for candidate in candidates:
        if is_in_repository(candidate.path):
            return candidate
    return origin.plain
