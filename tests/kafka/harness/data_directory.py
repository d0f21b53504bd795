"""Create a data directory that kafkalint does not report as temporary, as it does `tmp_path`."""

import contextlib
import os
import shutil
import tempfile
from collections.abc import Iterator
from pathlib import Path

from harness.java import UnavailableError
from harness.locks import cache_directory
from kafkalint.core.phrases import verbatim
from kafkalint.model.facts.storage.data_directories import TEMPORARY

CHECKOUT = Path(__file__).resolve().parents[3]


@contextlib.contextmanager
def non_temporary_directory() -> Iterator[Path]:
    """Yield a new directory outside /tmp, and delete it afterwards. Raises UnavailableError."""
    directory = _create_directory()
    try:
        yield directory
    finally:
        shutil.rmtree(directory, ignore_errors=True)


def _create_directory() -> Path:
    problems = []
    for parent in dict.fromkeys(_candidates()):
        if any(parent.is_relative_to(temporary) for temporary in TEMPORARY):
            problems.append(f"{parent} is a temporary directory")
            continue
        try:
            parent.mkdir(parents=True, exist_ok=True)
            return Path(tempfile.mkdtemp(dir=parent))
        except OSError as error:
            problems.append(f"{parent} is not writable: {error.strerror}")
    raise UnavailableError(verbatim(f"no data directory is usable: {'; '.join(problems)}"))


def _candidates() -> Iterator[Path]:
    """Yield the directories in which to try creating a data directory, in order of preference."""
    yield cache_directory() / "data"
    # A container's user may have no passwd entry, and Windows has no `pwd`.
    with contextlib.suppress(KeyError, ImportError):
        import pwd

        home = Path(pwd.getpwuid(os.getuid()).pw_dir)  # even if HOME is a temporary directory
        yield home / ".cache" / "kafkalint-tests" / "data"
    yield CHECKOUT / ".pytest_cache" / "kafka"
