"""Find Kafka addresses in the configuration files of clients and connectors."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from posixpath import basename

from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.knowledge import versions
from kafkalint.model import Mount
from kafkalint.model.client_security import OBSOLETE_CONNECTOR_SETTING
from kafkalint.readers.containers.compose import services
from kafkalint.readers.containers.compose.service_options import Reader
from kafkalint.readers.containers.files import join
from kafkalint.syntax.escapes import has_keyword
from kafkalint.syntax.text import Lines, Text

_CLASS = '"connector.class"'
_CONNECTORS = ("connect", "connector", "connectors", "kafka-connect", "debezium")
_FORMER = regex(r'"(database\.history\.kafka\.bootstrap\.servers)"')
"""Debezium 2 requires schema.history.internal.kafka.bootstrap.servers instead."""
_LOOPBACK_SETTING = regex(
    r""""(?P<key>[\w.-]*(?<!bootstrap.)(?:host(?:name|s)?|ur[il]s?|endpoint|servers|connection\.string))"
    \s*:\s*"(?P<text>[^"\n]*(?<![\w.-])(?:localhost|127\.0\.0\.1)(?![\w.-])[^"\n]*)\"""",
    re.X,
)
"""A connector setting with a loopback address for a database, registry or other server."""
_CONFIG_FILE = regex(
    r"(?i)\.(?:ya?ml|json|toml|conf|cfg|ini|properties|py|sql|alloy|river)(?:\Z|[\s\"'])"
)
_SERVERS = regex(
    r"""(?imx) ^ [^\#\n]*?
    (?<![a-z]) (?:bootstrap[._-]?servers? | brokers? | (?:metadata\.|kafka_)broker[._]list) ["']?
   \s* (?:=>|[:=,]) \s* (?:-\s+|\[\s*)? ["']? (?: \$\{ [\w.]+ :-? )?
    (?P<servers> [a-z][\w.-]*:\d+ (?:,\s*[a-z][\w.-]*:\d+)* )"""
)
_BEATS_HOSTS = regex(
    r"""(?mx) ^ [ \t]* (?: - [ \t]* module: [ \t]* | output\. )? ["']?kafka["']? :? [ \t]* \n
    (?: (?![ \t]*(?:-[ \t]*module|hosts):) (?:[ \t].*)? \n ){0,50}
    [ \t]+ hosts: \s{0,50} (?:-\s{1,9}|\[\s{0,50})? ["']? (?P<servers> [a-z][\w.-]*:\d+ )"""
)
"""Filebeat's output, or the module of Metricbeat."""
_FLUENT_BROKERS = regex(r"(?im)^[ \t]*brokers[ \t]+(?P<servers>[a-z][\w.-]*:\d+)[ \t]*$")
_IN_FOLDERS = regex(r"\.(?:conf|sql|alloy)\Z|/application\.(?:ya?ml|properties)\Z")
_FOLDERS = regex(r"/(?:pipeline|alloy|etc|conf|config|[\w-]+\.d)/?\Z")
"""Configuration directories of programs such as Logstash and Fluentd."""
_BUILT_IN_EXPORTER = regex(
    r"(?m)^[ \t]*(?:prometheus\.exporter\.kafka\s|kafka_?metrics(?:/[\w-]+)?:|kafka_exporter:)"
)
"""The Kafka exporters of Grafana Alloy, the OpenTelemetry Collector and Grafana Agent."""


def collects_metrics(reader: Reader) -> bool:
    """Return whether a mounted file configures an agent's built-in Kafka exporter."""
    contents = (text.content for text in _mounted(reader) if "kafka" in text.content)
    return any(map(_BUILT_IN_EXPORTER.search, contents))


def read(reader: Reader) -> dict[str, Value[str]]:
    """Return `bootstrap.servers` from a service's mounted files, if they agree on one value."""
    candidates = [
        (match["servers"], text, match.span("servers"))
        for text in _mounted(reader)
        if has_keyword(text.content, ("bootstrap", "broker", "kafka"))
        for expression in (_SERVERS, _BEATS_HOSTS, _FLUENT_BROKERS)
        for match in expression.finditer(text.content)
    ]
    if len({servers for servers, *_ in candidates}) != 1:
        return {}
    servers, text, span = candidates[0]
    return {"bootstrap.servers": Value(servers, (Lines(text).origin(*span),))}


def connectors(reader: Reader) -> Iterator[Text]:
    """Yield the connector JSON files in the project of a Connect worker."""
    project = reader.project
    if not {*project.documents.beside(project.files[0])} <= {*project.files}:
        return  # they may be for another project in this folder
    home = project.path(".", reader.node)
    folders = [home, *(join(home, name) for name in _CONNECTORS)]
    for path in [path for folder in folders for path in project.documents.workspace.list(folder)]:
        text = project.documents.perhaps(path) if path.endswith(".json") else None
        if text and _CLASS in text.content:
            yield text


def connector_settings(reader: Reader, texts: Iterable[Text]) -> dict[str, Value[str]]:
    """Return the bootstrap servers, loopback addresses and obsolete keys in connector files."""
    settings = dict[str, Value[str]]()
    for text in texts:
        for match in _SERVERS.finditer(text.content):
            place = Lines(text).origin(*match.span("servers"))
            settings[f"connector.{len(settings)}.bootstrap.servers"] = Value(
                match["servers"], (place,)
            )
        for match in _LOOPBACK_SETTING.finditer(text.content):
            place = Lines(text).origin(*match.span("text"))
            settings[f"connector.{len(settings)}.{match['key']}"] = Value(match["text"], (place,))
        old = _FORMER.search(text.content) if _is_debezium_2(reader) else None
        if old:
            settings[OBSOLETE_CONNECTOR_SETTING] = Value(
                old[1], (Lines(text).origin(*old.span(1)),)
            )
    return settings


def _is_debezium_2(reader: Reader) -> bool:
    image = services.image(reader)
    is_debezium = image is not None and image.repository.endswith("debezium/connect")
    tag = (image.tag.data or "latest") if image and not image.tag.is_unknown else ""
    return is_debezium and bool(tag) and (versions.parts(tag) or (2, 0)) >= (2, 0)


def _mounted(reader: Reader) -> Iterator[Text]:
    """Yield mounted configuration files, leaving them unconsumed for other readers."""
    documents = reader.project.documents
    command = " ".join(scalar.text for _, scalar in reader.command_line())
    for mount in reader.mounts if "volumes" in reader.node else ():
        source = mount.source.or_else("") if mount.kind == "bind" else ""
        is_read = source and (_is_folder(mount) or _CONFIG_FILE.search(command))
        inside = [
            path
            for path in (documents.workspace.list(source) if is_read else ())
            if (_is_folder(mount) and _IN_FOLDERS.search(path)) or basename(path) in command
        ]
        for path in (source, *inside):
            is_here = _CONFIG_FILE.search(path) and documents.has(path)
            if is_here and (text := documents.perhaps(path)):
                yield text


def _is_folder(mount: Mount) -> bool:
    return bool(_FOLDERS.search(mount.target.or_else("")))
