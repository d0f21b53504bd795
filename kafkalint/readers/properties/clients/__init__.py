"""Reader for standalone configuration of UIs, exporters and other clients.

Such a file yields a cluster only if there is something to audit, since most of it is
unrelated to Kafka.
"""

from __future__ import annotations

from kafkalint.core.regex import regex
from kafkalint.readers.interface import reader
from kafkalint.syntax.escapes import has_keyword

NAME = "client-files"

_PROGRAMS = {
    "tchiotludo/akhq": rb"akhq:",
    "provectuslabs/kafka-ui": rb"kafka:[ \t]*\r?\n(?:[ \t]*(?:#.*)?\r?\n)*[ \t]+clusters:",
    "spring": rb"(?:spring\.kafka\.|spring:[ \t\r]*\n(?:(?:[ \t#].*)?\n){0,200}?[ \t]+kafka:)",
    "client": rb"[ \t]*(?:(?:[\w-]+\.)?bootstrap\.servers|security\.protocol)[ \t]*[=:]",
}
"""For each program's image, a line prefix that identifies its configuration."""
_SHAPES = {image: regex(rb"(?m)\n" + shape) for image, shape in _PROGRAMS.items()}
"""A pattern that begins with a character is found ten times as fast as one that begins with ^."""
_JAVA_PROGRAMS = ("client", "spring")
"""Programs that are configured by property files."""
_WORDS = (b"ootstrap", b"security.protocol")
_ENDINGS = (".yaml", ".yml", ".properties", ".conf", ".env", ".toml", ".ini", ".cfg")
_REMOTE = regex(
    rb"(?:bootstrap|broker|kafka)[\w.-]{0,40}[\"']?[ \t]{0,9}[=:]\s{0,40}"
    rb"[^\s#][^\n#]{0,99}\.[\w-]{1,63}:\d{4}"
)
"""A lower-case Kafka-related key followed by a possibly remote address."""


def image_of(path: str, content: bytes) -> str:
    """Return the image of the program that the file configures, or "" if unrecognised."""
    if not any(word in content for word in _WORDS):
        return ""
    is_properties = path.endswith(".properties")
    programs = (
        _JAVA_PROGRAMS if is_properties else (image for image in _SHAPES if image != "client")
    )
    lines = b"\n" + content
    return next((image for image in programs if _SHAPES[image].search(lines)), "")


def claims(path: str, content: bytes) -> bool:
    """Return whether the file configures a known client or has a remote bootstrap address."""
    if not path.endswith(_ENDINGS) or not has_keyword(content, (*_WORDS, b"broker", b"kafka")):
        return False
    return bool(image_of(path, content)) or _REMOTE.search(content.lower()) is not None


read = reader("kafkalint.readers.properties.clients.services")
