"""Parse image references of the form "registry/repository:tag@digest"."""

from functools import lru_cache
from typing import NamedTuple

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, unknown
from kafkalint.knowledge.images import recognise
from kafkalint.model import Image
from kafkalint.syntax.placeholders import literal, placeholder

_LAST_VARIABLE = regex(r"(?<=\w)\$\{\w+\}\Z")
_DIGEST = regex(r"@(sha\d+:[0-9a-fA-F]+)\Z")


def parse_image(reference: Value[str]) -> Image:
    """Parse an image reference, keeping unresolved variables in the repository."""
    origins = reference.origins
    parts = _image_parts(reference.or_else(""))
    tag: Value[str] = absent(*origins)
    if parts.tag:
        tag = literal(Value(parts.tag, origins))
    elif parts.unresolved:
        tag = unknown(phrase("image.maybe-tag", text=parts.unresolved), *origins)
    elif reference.is_unknown:
        tag = unknown(reference.reason, *origins)
    return Image(literal(reference), parts.repository, tag, parts.digest, parts.family)


def repository_of(reference: str) -> str:
    """Return the repository of an image reference, or "" if it is an unresolved variable."""
    return _image_parts(reference).repository


class _Parts(NamedTuple):
    """A parsed image reference; `unresolved` is a variable that may hold the tag."""

    repository: str
    tag: str
    digest: str
    unresolved: str
    family: str


@lru_cache(maxsize=512)
def _image_parts(text: str) -> _Parts:
    digest = _DIGEST.search(text)
    name = text[: digest.start()] if digest else text
    head, colon, tag = name.rpartition(":")
    if not colon or "/" in tag or "}" in tag.split("{", 1)[0]:
        head = name
        tag = ""
    repository = "" if placeholder(head) == head else _without_registry(head)
    is_unresolved = placeholder(head) == head or placeholder(head.rpartition("/")[2])
    unresolved = head if is_unresolved else ""
    bare = _LAST_VARIABLE.sub("", head)  # cp-kafka${TAG}, with the colon in the variable
    if bare != head and recognise(_without_registry(bare)):
        repository = _without_registry(bare)
    family = recognise(repository) if repository else None
    known_as = family.name if family and family.is_described else ""
    return _Parts(repository, tag, digest[1] if digest else "", unresolved, known_as)


def _without_registry(name: str) -> str:
    first, slash, rest = name.partition("/")
    is_host = "." in first or ":" in first or first == "localhost" or placeholder(first)
    return rest if slash and is_host else name
