"""Template functions for paths and URLs, which Sprig takes from Go's `path` and `net/url`."""

import posixpath
from urllib.parse import unquote, urlsplit

from kafkalint.core.regex import regex
from kafkalint.syntax.go_templates.data import unknown_result

_URL_TEXT = regex(r"(?:[!-$&-~]|%[0-9A-Fa-f]{2})*+")
_AUTHORITY = regex(
    r"(?:(?P<userinfo>[\w.~-]*(?::[\w.~-]*)?)@)?"
    r"(?P<host>(?:(?P<name>[\w.~-]*)|\[(?P<address>[0-9A-Fa-f:.]+)\])(?::[0-9]*)?)"
)


def clean(path: str) -> str:
    """Return the shortest equivalent path, like `path.Clean`."""
    return posixpath.normpath(path).replace("//", "/")  # POSIX keeps two leading slashes.


def base(path: str) -> str:
    """Return the last element of a path, like `path.Base`."""
    if not path:
        return "."
    return posixpath.basename(path.rstrip("/")) or "/"


def directory(path: str) -> str:
    """Return all but the last element of a path, like `path.Dir`."""
    return clean(posixpath.dirname(path))


def extension(path: str) -> str:
    """Return the last element of a path from its last dot on, like `path.Ext`."""
    _, dot, suffix = posixpath.basename(path).rpartition(".")
    return dot + suffix if dot else ""


def url_parts(url: str) -> dict[str, str] | str:
    """Split a URL like `urlParse`; the result is unknown if Go may reject or re-encode a part."""
    parts = urlsplit(url)
    authority = _AUTHORITY.fullmatch(parts.netloc)
    first_segment = parts.path.partition("/")[0]
    is_ambiguous = not parts.scheme and (":" in first_segment or url.startswith("///"))
    if authority is None or is_ambiguous or not _URL_TEXT.fullmatch(url):
        return unknown_result("urlParse")
    is_opaque = bool(parts.scheme and first_segment)
    return {
        "scheme": parts.scheme,
        "userinfo": authority["userinfo"] or "",
        "host": authority["host"],
        "hostname": authority["name"] or authority["address"] or "",
        "path": "" if is_opaque else unquote(parts.path),
        "opaque": parts.path if is_opaque else "",
        "query": parts.query,
        "fragment": unquote(parts.fragment),
    }
