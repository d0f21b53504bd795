"""The decoded files of an audit, which are also its record of the files that it used."""

from collections.abc import Callable, Iterable

from kafkalint.core.errors import InputError
from kafkalint.syntax.text import Text, decode
from kafkalint.workspace import disk

type LoadResult = Text | InputError | None
"""The text of a file, the reason why it is unreadable, or None if it does not exist."""


class TextCache:
    """The result of loading each file, by report path. It checks no permissions."""

    def __init__(self) -> None:
        self._results: dict[str, LoadResult] = {}
        self._quotable: set[str] = set()

    @classmethod
    def merged(cls, caches: Iterable[TextCache]) -> TextCache:
        """Return a new cache with the first text of each file, or else its last result."""
        merged = cls()
        for cache in caches:
            merged._quotable |= cache._quotable
            for path, result in cache._results.items():
                if not isinstance(merged._results.get(path), Text):
                    merged._results[path] = result
        return merged

    def __contains__(self, path: str) -> bool:
        return path in self._results

    def load(self, path: str, source: Callable[[str], bytes], *, is_quotable: bool) -> LoadResult:
        """Return the cached result for a file, or else decode and cache what `source` returns."""
        if is_quotable:
            self._quotable.add(path)
        if path not in self._results:
            self._results[path] = _load(path, source)
        return self._results[path]

    def take(self, path: str, content: bytes) -> Text:
        """Decode and cache a file that was already read. Raises InputError."""
        self._quotable.add(path)
        result = self._results.get(path)
        if result is None:
            result = self._results[path] = _load_content(path, content)
        if isinstance(result, InputError):
            raise result
        return result

    def take_from(self, path: str, source: Callable[[str], bytes]) -> Text | None:
        """Take what `source` returns, or None for a missing file. Raises InputError.

        Unlike `load`, this always calls `source`, and does not cache its errors.
        """
        try:
            return self.take(path, source(path))
        except FileNotFoundError, NotADirectoryError:
            return None

    def content(self, path: str) -> str | None:
        """Return the text of a file if it was loaded, or else None."""
        result = self._results.get(path)
        return result.content if isinstance(result, Text) else None

    def texts(self) -> list[Text]:
        """Return all files that were loaded."""
        return [result for result in self._results.values() if isinstance(result, Text)]

    def quotable_texts(self) -> list[Text]:
        """Return the loaded files, except those that were only searched for keywords."""
        return [text for text in self.texts() if text.path in self._quotable]

    def used_paths(self, is_forbidden: Callable[[str], object]) -> frozenset[str]:
        """Return the files that were loaded, and the unreadable ones that are not forbidden."""
        paths = set()
        for path, result in self._results.items():
            if isinstance(result, Text) or (result is not None and not is_forbidden(path)):
                paths.add(path)
        return frozenset(paths)

    def hashes(self) -> dict[str, int]:
        """Return a hash of each loaded file, for comparisons within this process."""
        return {path: hash(text) for path in self._results if (text := self.content(path))}


def decode_file(path: str, content: bytes) -> Text:
    """Decode a file within its size limit. Raises the errors of `syntax.text.decode`."""
    return decode(path, content, disk.size_limit(content))


def _load(path: str, source: Callable[[str], bytes]) -> LoadResult:
    try:
        return decode_file(path, source(path))
    except FileNotFoundError, NotADirectoryError:
        return None
    except InputError as error:
        return error


def _load_content(path: str, content: bytes) -> Text | InputError:
    try:
        return decode_file(path, content)
    except InputError as error:
        return error
