"""What the renderings of one release have in common.

A manifest is rendered for an installation and for an upgrade, to find what depends on the release.
Most manifests and named templates read nothing that differs, so one rendering of them is enough.
"""

from collections.abc import Callable, ItemsView, Iterator, Mapping, ValuesView
from typing import Any


class Sharing:
    """Counts what may differ between renderings, and keeps the output that has none of it.

    Attributes:
        reads: How often templates have read something that depends on the release or the manifest.
        is_changed: Whether a template has changed its context or the definitions.
        outputs: The text of each named template that gives the same for all contexts of a chart.
    """

    def __init__(self) -> None:
        self.reads = 0
        self.is_changed = False
        self.outputs: dict[str, str] = {}

    def record_read(self) -> None:
        """Record that a template has read something that differs between renderings."""
        self.reads += 1

    def record_change(self) -> None:
        """Share nothing more, because the contexts may now differ anywhere."""
        self.is_changed = True
        self.outputs = {}

    def is_common_since(self, reads: int) -> bool:
        """Return whether every rendering would have done the same since there were `reads`."""
        return self.reads == reads and not self.is_changed

    def watched(self, entries: Mapping[str, Any]) -> dict[str, Any]:
        """Return a map, such as `.Release`, of which every read is recorded."""
        return _WatchedMap(entries, self.record_read)


class _WatchedMap(dict[str, Any]):
    def __init__(self, entries: Mapping[str, Any], on_read: Callable[[], None]) -> None:
        super().__init__(entries)
        self._on_read = on_read

    def get(self, key: str, default: Any = None) -> Any:
        self._on_read()
        return super().get(key, default)

    def __getitem__(self, key: str) -> Any:
        self._on_read()
        return super().__getitem__(key)

    def __iter__(self) -> Iterator[str]:
        # With this method, `dict(…)`, `|` and `**` copy through `__getitem__`.
        self._on_read()
        return super().__iter__()

    def items(self) -> ItemsView[str, Any]:  # type: ignore[override]
        self._on_read()
        return super().items()

    def values(self) -> ValuesView[Any]:  # type: ignore[override]
        self._on_read()
        return super().values()

    def __repr__(self) -> str:
        self._on_read()
        return super().__repr__()
