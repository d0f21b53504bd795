"""Configuration of user interfaces, exporters and other clients that stands by itself.

Only what is wrong with such a file makes a cluster of it: most of its program is not Kafka's.
"""

from __future__ import annotations

from kafkalint.core.regex import regex
from kafkalint.readers.interface import reader

NAME = "client-files"

_PROGRAMS = {
    "tchiotludo/akhq": rb"akhq:",
    "provectuslabs/kafka-ui": rb"kafka:[ \t]*\r?\n(?:[ \t]*(?:#.*)?\r?\n)*[ \t]+clusters:",
    "spring": rb"(?:spring\.kafka\.|spring:[ \t\r]*\n(?:(?:[ \t#].*)?\n){0,200}?[ \t]+kafka:)",
    "client": rb"[ \t]*(?:(?:[\w-]+\.)?bootstrap\.servers|security\.protocol)[ \t]*[=:]",
}
"""The image of a program, by how a line of its configuration always begins."""
_SHAPES = {image: regex(rb"(?m)\n" + shape) for image, shape in _PROGRAMS.items()}
"""A pattern that begins with a character is found ten times as fast as one that begins with ^."""
_OF_JAVA = ("client", "spring")
"""Programs that are configured by property files."""
_WORDS = (b"ootstrap", b"security.protocol")
_ENDINGS = (".yaml", ".yml", ".properties", ".conf", ".env", ".toml", ".ini", ".cfg")
_REMOTE = regex(
    rb"(?:bootstrap|broker|kafka)[\w.-]{0,40}[\"']?[ \t]{0,9}[=:]\s{0,40}"
    rb"[^\s#][^\n#]{0,99}\.[\w-]{1,63}:\d{4}"
)
"""An address that may be another machine's, behind a name for Kafka's, in lower case."""


def image_of(path: str, content: bytes) -> str:
    """The image whose program reads this file; "" where that is none of these."""
    if not any(word in content for word in _WORDS):
        return ""
    is_of_java = path.endswith(".properties")
    programs = _OF_JAVA if is_of_java else (image for image in _SHAPES if image != "client")
    lines = b"\n" + content
    return next((image for image in programs if _SHAPES[image].search(lines)), "")


def claims(path: str, content: bytes) -> bool:
    """Whether one of the programs reads this file, or any looks for Kafka elsewhere by it."""
    if not path.endswith(_ENDINGS):
        return False
    return bool(image_of(path, content)) or _REMOTE.search(content.lower()) is not None


read = reader(f"{__name__}.program_files")
"""To a cluster that is described elsewhere for each program that does not reach it.

And to the addresses on other machines at which any program looks for Kafka.
"""
