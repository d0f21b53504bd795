"""Docker Compose projects, Swarm stacks, and containers that Ansible starts."""

import codecs
import posixpath
import re

from kafkalint.core.paths import directory_of
from kafkalint.core.regex import regex
from kafkalint.readers.interface import Traits, reader
from kafkalint.syntax.escapes import has_keyword
from kafkalint.syntax.text import Text
from kafkalint.workspace import disk
from kafkalint.workspace.conventions import FileConventions

_FILE_NAME = regex(
    r"\.ya?ml(?:[.\-_][\w.-]+)?$"
    r"|(?:^|[/.\-_])compose(?:\.(?:j2|tmpl|tpl|template|dist|example|sample|erb|in))?$",
    re.IGNORECASE,
)
_DEFAULT_NAME = regex(r"(?i)(?:^|/)(?:docker-)?compose[^/]*\.ya?ml\Z")
_SECTION = regex(rb"\n(?:[\"']?(?:services|include)|<<|[?!&*])")
_PREAMBLE = regex(
    rb"(?:[ \t]*(?:#.*)?\r?\n|---[ \t]*(?:#.*)?\r?\n|%.*\n|[ \t]*\{[{%].*[%}]\}[ \t]*\r?\n)*+"
)
_KEY = regex(rb"[\"']?[\w.-]+[\"']?[ \t]*:(?:[ \t]+([^\s#&!{|>*])|\s)|(- )")
WORKFLOWS = ".github/workflows/"
_STARTED_BY = (b"image", b"build", b"extends")
_INCLUDE = regex(rb"include[\"']?\s*:")
_DOCUMENT_START = regex(rb"\n---(?=\s)")
_TEMPLATE_HEADER = regex(rb"\A\{\{-? ?/\*[^*]*+\*/ ?-?\}\}")
_KAFKA_HINTS = (
    *("kafka", "zoo", "redpanda", "env_file", "extends"),
    *("confluent", "cp-server", "fast-data-dev", "lensesio", "landoop"),  # need no variable
    *("kowl", "akhq", "kafdrop"),
)


class _ComposeConventions(FileConventions):
    def is_loaded_by_name(self, path: str) -> bool:
        return _DEFAULT_NAME.search(path) is not None

    def takes_values_from_directory(self, path: str) -> bool:
        directory = disk.real_path(directory_of(path))
        return disk.exists(posixpath.join(directory, ".env"))


NAME = "compose"
TRAITS = Traits(conventions=_ComposeConventions())


def is_named_compose(path: str) -> bool:
    """Return whether the file name is that of a YAML file or a Compose template."""
    return path.endswith((".yaml", ".yml")) or _FILE_NAME.search(path) is not None


def claims(path: str, content: bytes) -> bool:
    """Return whether a file may be a relevant Compose file, without parsing it.

    Sections and format 1 services are top-level keys, which have the indentation of the first
    key. A key with a scalar value is not a service.
    """
    if not is_named_compose(path):
        return False
    if WORKFLOWS in path and b"services:" in content and b"kafka" in content:
        return True
    content = b"\n" + content.removeprefix(codecs.BOM_UTF8)
    has_sections = b"services" in content or b"include" in content
    if has_sections and _has_only_manifests(content):
        return False
    if has_sections and _begins_a_section(content):
        return True
    if b"docker_container:" in content:  # a task of Ansible
        return _may_be_format_1(content)
    key = _first_key(content)
    if key is None:  # Flow style, indented or templated: top-level keys may start anywhere.
        return has_sections or _may_be_format_1(content)
    return not (key[1] or key[2]) and _may_be_format_1(content)


def may_run_kafka(text: Text) -> bool:
    """Return whether a claimed file may define or import a Kafka, ZooKeeper or Prometheus service.

    Any build, variable, escape or include counts, even if Kafka is never named.
    """
    content = b"\n" + _TEMPLATE_HEADER.sub(b"", text.plain.encode(errors="replace"))
    if WORKFLOWS not in text.path and not _has_compose_document(content):
        return False
    # A Dockerfile, a variable or an escape may bring any of the words.
    words = (*_KAFKA_HINTS, "prometheus", "build", "$", "\\")
    return has_keyword(text.content, words) or _INCLUDE.search(content) is not None


def _has_only_manifests(content: bytes) -> bool:
    return b"\napiVersion:" in content and not _has_compose_document(content)


def _has_compose_document(content: bytes) -> bool:
    documents = _DOCUMENT_START.split(content.replace(b"\r", b"\n"))
    return any(map(_may_have_services, documents))


def _may_have_services(document: bytes) -> bool:
    key = _first_key(document)
    # In format 1, every top-level key is a service and none has a scalar value.
    has_top_level_scalar = (key and key[1]) or b"\napiVersion:" in document
    if not has_top_level_scalar and any(word in document for word in _STARTED_BY):
        return True
    if key:
        return _SECTION.search(document) is not None
    return b"services" in document or _INCLUDE.search(document) is not None


def _first_key(content: bytes) -> re.Match[bytes] | None:
    preamble = _PREAMBLE.match(content)
    return _KEY.match(content, preamble.end() if preamble else 0)


def _begins_a_section(content: bytes) -> bool:
    """Return whether a line starts a section, possibly through a merge key, tag or alias."""
    if b"\r" in content:
        content = content.replace(b"\r", b"\n")
    if b"\nservices:" in content or _SECTION.search(content) is not None:
        return True
    return content.count(b"\n---") > 1 or content.find(b"\n---") > content.find(b":") > 0


def _may_be_format_1(content: bytes) -> bool:
    if not any(word in content for word in _STARTED_BY):
        return False
    return has_keyword(content, map(str.encode, _KAFKA_HINTS))


read = reader("kafkalint.readers.compose.kafka_services", lambda file: may_run_kafka(file.text))
