"""Reading of the files that client settings refer to."""

import errno
import os
from pathlib import Path

from kafkalint.core.errors import KafkalintError, UsageError
from kafkalint.syntax import properties, text

MAX_BYTES = 20_000_000
_JAVA_CREDENTIALS = (
    "sasl.jaas.config",
    "sasl.oauthbearer.client.credentials.client.id",
    "sasl.oauthbearer.client.credentials.client.secret",
)


def read_limited(path: str | Path) -> bytes:
    """Read a file. Raises OSError on failure or if it exceeds MAX_BYTES."""
    with Path(path).open("rb") as file:
        data = file.read(MAX_BYTES + 1)
    if len(data) > MAX_BYTES:
        raise OSError(errno.EFBIG, os.strerror(errno.EFBIG))
    return data


def read_properties(path: str, *, is_client_file: bool = False) -> list[properties.Property]:
    """Parse a properties file as UTF-8. Raises UsageError.

    Java reads a client's file as Latin-1 (Kafka 4.4, `Utils.loadProps`), so the same credentials
    are sent only if its settings for them are read that way. The other settings stay UTF-8, because
    librdkafka and the file system take their bytes as they are.
    """
    try:
        with Path(path).open("rb") as file:
            data = file.read(text.MAX_BYTES + 1)
        entries = properties.read(text.decode(path, data))
        if not is_client_file or data.isascii():
            return entries
        latin_entries = properties.read(text.Text(path, data.decode("latin-1")))
    except OSError as problem:
        raise UsageError(f"cannot be read: {problem.strerror}", path=path) from None
    except KafkalintError as problem:
        raise UsageError.caused_by(problem, path) from None
    return entries + [entry for entry in latin_entries if entry.key in _JAVA_CREDENTIALS]
