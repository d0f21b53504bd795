"""Recognition of property files by their names and their bytes."""

import re
from collections.abc import Iterable

from kafkalint.core.regex import regex

_PROPERTIES = regex(r"\.(?:properties|props|prop|cfg|conf|config)(?=[._-]|$)")
_OTHER_FORMATS = frozenset(
    """
    adoc bat c cc cpp css csv diff env go gradle groovy gz h hcl html ico ini ipynb jar java jpg js
    json jsonnet kt kts lock log md patch php pl png proto ps1 py pyc rb rs rst scala sh sql svg
    swift tf tfstate tfvars toml ts tsx txt xml yaml yml zip zsh
    bak dpkg-dist dpkg-old old orig rej rpmnew rpmsave save swp
    """.split()
)
"""Other formats, programs, and the left-over copies of editors and package managers."""
_OTHER_NAMES = ("dockerfile", "makefile", ".env", "license", "notice")
_LINE = regex(r"\s*(?:(?:[#!;]|[A-Za-z][\w.-]*\s*=).*)?", re.ASCII)
_ESCAPE = regex(rb"\\(?:u00([2-7][0-9a-fA-F])|\r?\n[ \t\f]*|\r[ \t\f]*|(.))")


def may_be_properties(path: str, content: bytes) -> bool:
    """Return whether the file may be Java properties or a template for them.

    A file without a typical name must contain only `key=value` lines and comments.
    """
    if is_named_properties(path):
        return True
    return all(map(_LINE.fullmatch, content.decode("latin-1").splitlines()))


def mentions(path: str, content: bytes, keys: Iterable[bytes]) -> bool:
    """Return whether the file contains one of `keys`, after resolving Java escapes."""
    if any(key in content for key in keys):
        return True
    if b"\\" not in content or not is_named_properties(path):
        return False
    plain = unescaped(content)
    return any(key in plain for key in keys)


def unescaped(content: bytes) -> bytes:
    """Resolve the ASCII escapes and line continuations in Java properties."""
    return _ESCAPE.sub(_plain, content)


def _plain(escape: re.Match[bytes]) -> bytes:
    """Return the character that an escape stands for, or no bytes if it stands for none."""
    return bytes.fromhex(escape[1].decode()) if escape[1] else escape[2] or b""


def has_other_format_name(path: str) -> bool:
    """Return whether the file name indicates another format or a backup copy."""
    name = path.rpartition("/")[2].lower()
    extension = name.rpartition(".")[2]
    is_other = name.startswith(_OTHER_NAMES) and extension != "properties"
    return extension in _OTHER_FORMATS or is_other or name.endswith("~")


def is_named_properties(path: str) -> bool:
    """Return whether the file name is typical of a property file."""
    if has_other_format_name(path):
        return False
    return _PROPERTIES.search(path.rpartition("/")[2].lower()) is not None
