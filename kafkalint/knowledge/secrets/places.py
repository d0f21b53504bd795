"""The places at which files declare secrets, and the values that come from them.

A conversion or a count can drop the mark of a sensitive value, but it keeps the origins.
"""

from collections.abc import Iterable
from functools import cache

from kafkalint.core.values import Origin, Value


class SecretPlaces:
    """The locations that readers passed to `conceal_at`. One without a span is a whole file."""

    def __init__(self, places: Iterable[Origin] = ()) -> None:
        self._by_path: dict[str, list[Origin]] = {}
        for place in places:
            self._by_path.setdefault(place.path, []).append(place)
        self._covers = cache(self._find)  # Many topics share a variable.

    def is_secret(self, value: Value[object]) -> bool:
        """Return whether a value is sensitive, or anything that decides it is written in secret."""
        if value.sensitive or not self._by_path:
            return value.sensitive
        if value.is_default or value.is_absent:  # Their origins show where they could be set.
            return False
        links = (link for origin in value.origins for link in origin.chain)
        return any(self._covers(link) for link in links if link.path in self._by_path)

    def _find(self, link: Origin) -> bool:
        return any(place.span is None or place.contains(link) for place in self._by_path[link.path])
