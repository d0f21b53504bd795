"""Mounted files and folders that do not exist, where another one has nearly the same name.

Docker creates an empty folder for each of them. Without such a neighbour, the file may be made
before the containers are, or stay on one machine.
"""

from __future__ import annotations

import posixpath

from kafkalint.core.regex import regex
from kafkalint.readers.containers.compose.projects.documents import Documents

_ALIKE = (
    ("conf", "config", "configs", "configuration", "cfg"),
    ("cert", "certs", "certificates"),
    ("secret", "secrets"),
    ("script", "scripts"),
    ("plugin", "plugins"),
)
"""Names of folders that people take for one another."""
_FILE = regex(r"[^/]+\.(?!d\Z)[A-Za-z]\w{1,9}\Z")
_SIGNS = regex(r"[^a-z0-9]")
_CLOSE = 0.93


def neighbour(documents: Documents, path: str) -> str:
    """The file or folder that was probably meant; "" if `path` exists or nothing is like it."""
    folder, name = posixpath.split(path)
    if documents.workspace.list(path) or documents.has(path):
        return ""
    if not _FILE.match(name):
        alike = next((names for names in _ALIKE if name in names), ())
        paths = (posixpath.join(folder, each) for each in alike)
        return next((each for each in paths if documents.workspace.list(each)), "")
    if documents.workspace.is_ignored(path):
        return ""
    from difflib import get_close_matches  # few mounts need it

    present = {_plain(each): each for each in documents.workspace.list(folder or ".")}
    plain = _plain(path)
    close = get_close_matches(plain, present, 1, _CLOSE)
    is_typo = bool(close) and _digits(close[0]) == _digits(plain)
    return present[close[0]] if is_typo else ""


def _plain(path: str) -> str:
    """The name without signs: kafka-jaas.conf and kafka_jaas.conf look the same."""
    return _SIGNS.sub("", posixpath.basename(path).lower().replace(".yaml", ".yml"))


def _digits(text: str) -> str:
    return "".join(filter(str.isdigit, text))
