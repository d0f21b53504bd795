"""Helm chart archives as read-only directories in memory.

The member `log/values.yaml` of `charts/log-1.0.tgz` has the path `charts/log-1.0.tgz/values.yaml`.
No file on disk can have that path, so no fix can edit it.
"""

import gzip
import io
import tarfile
import zlib
from collections.abc import Callable, Iterator, Mapping

from kafkalint.core import render_commands
from kafkalint.core.errors import InputError, LimitExceeded, UnreadableError
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.unknown_reasons import because
from kafkalint.core.visible import visible
from kafkalint.workspace import exclusion

MAX_BYTES = 20_000_000
"""The limit on the decompressed size of one archive.

This and the following limits are our own, against decompression bombs.
"""
MAX_TOTAL_BYTES = 200_000_000
MAX_MEMBERS = 5_000
_MAX_DEPTH = 3
_MAX_NAME = 500
_GZIP = b"\x1f\x8b"


class ChartArchives:
    """The archives that `load` returns; `report` receives those that exceed a limit."""

    def __init__(self, load: Callable[[str], bytes], report: Callable[[Notice], None]) -> None:
        self._load = load
        self._report = report
        self._members: dict[str, dict[str, bytes]] = {}
        self._left = MAX_TOTAL_BYTES

    def around(self, path: str) -> Mapping[str, bytes]:
        """Return the files of the archive that is or contains `path`; none if it is unreadable."""
        stem, suffix, _ = f"{path}/".partition(".tgz/")
        if not suffix or not exclusion.is_packed_chart(archive := f"{stem}.tgz"):
            return {}
        if archive not in self._members:
            self._members[archive] = {}
            try:
                self._members[archive] = dict(self._unpack(archive, self._load(archive)))
            except LimitExceeded as problem:
                message = because(problem.reason, render_commands.helm_archive(archive))
                self._report(Notice("skipped", visible(archive), 0, message))
            except InputError, OSError:
                pass  # the same as a dependency that is not vendored
        return self._members[archive]

    def _unpack(self, archive: str, packed: bytes, depth: int = 1) -> Iterator[tuple[str, bytes]]:
        if depth > _MAX_DEPTH:
            raise LimitExceeded(phrase("limit.archive-depth"))
        for name, content in self._regular_files(packed):
            parts = name.removeprefix("./").split("/")
            is_plain = {"", ".", ".."}.isdisjoint(parts) and visible(name) == name
            if not is_plain or len(parts) < 2 or len(name) > _MAX_NAME or "\\" in name:
                continue
            path = "/".join((archive, *parts[1:]))
            if exclusion.is_packed_chart(path):
                yield from self._unpack(path, content, depth + 1)
            elif not exclusion.skips_file(parts[-1]):
                yield path, content

    def _regular_files(self, packed: bytes) -> Iterator[tuple[str, bytes]]:
        if not packed.startswith(_GZIP):  # such as a pointer of Git LFS
            raise UnreadableError(phrase("file.not-archive"))
        limit = min(MAX_BYTES, self._left)
        self._left -= limit  # first, because a corrupt archive also takes time
        try:
            data = gzip.GzipFile(fileobj=io.BytesIO(packed)).read(limit + 1)
            if len(data) > limit:
                raise LimitExceeded(phrase("limit.archive-size"))
            self._left += limit - len(data)
            with tarfile.open(fileobj=io.BytesIO(data), mode="r:") as members:
                end = 0
                for count, member in enumerate(members, 1):
                    if count > MAX_MEMBERS:
                        raise LimitExceeded(phrase("limit.archive-files", limit=MAX_MEMBERS))
                    # Overlapping members could multiply the size.
                    if member.isfile() and member.size >= 0 and member.offset_data >= end:
                        end = member.offset_data + member.size
                        yield member.name, data[member.offset_data : end]
        except tarfile.TarError, zlib.error, EOFError, ValueError, OverflowError, RecursionError:
            raise UnreadableError(phrase("file.invalid-archive")) from None
