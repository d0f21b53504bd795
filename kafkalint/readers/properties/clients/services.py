"""Property files of the programs beside a broker: Connect, the Schema Registry, the REST Proxy."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from posixpath import basename, join, normpath

from kafkalint.core.errors import InputError
from kafkalint.core.hosts import SERVERS
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent
from kafkalint.knowledge import client_startup, jaas
from kafkalint.model import Cluster, RelatedService
from kafkalint.model.connect_workers import add_connector_protocols, add_worker_defaults
from kafkalint.readers.containers.related_services import is_auditable_alone
from kafkalint.readers.interface import Reading, SourceFile, Workspace
from kafkalint.readers.properties.clients import image_of
from kafkalint.readers.properties.settings import read_settings
from kafkalint.syntax import flat_settings
from kafkalint.syntax.text import Lines, Text

_PROGRAMS = {
    "connect": regex(
        r"(?:connect[\w-]*(?:distributed|standalone)|[\w-]*worker)[\w-]*\.properties\Z"
    ),
    "schema-registry": regex(r"(?:schema-)?registry\.properties\Z"),
    "rest-proxy": regex(r"kafka-rest\.properties\Z"),
    "ksqldb": regex(r"ksql-server\.properties\Z"),
}
"""The file name of each role."""
_NEAR = (".", "../schema-registry", "../kafka-rest", "../ksqldb", "../ksql")
_REMOTE = regex(r"(?!127\.|0\.0\.0\.0)[\w-]+(?:\.[\w-]+)+:\d+\Z")
"""One server that has an address or a full name."""
_STREAMS = {"application.id", "bootstrap.servers", "replication.factor"}
Settings = Sequence[dict[str, Value[str]]]


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Return a cluster for each client that is auditable alone, and all bootstrap addresses."""
    return Reading(
        clusters=[cluster for file in files for cluster in _clusters(file, workspace)],
        client_bootstrap_addresses=[
            address for file in files for address in _remote_addresses(file.text)
        ],
    )


def _remote_addresses(text: Text) -> Iterator[Value[str]]:
    """Yield the remote bootstrap addresses in a configuration file."""
    for match in SERVERS.finditer(text.content):
        line = text.content[text.content.rfind("\n", 0, match.start()) + 1 : match.start()]
        servers = match["servers"].rpartition("://")[2]
        if _REMOTE.match(servers) and "#" not in line:
            yield Value(servers, (Lines(text).origin(*match.span("servers")),))


def _clusters(file: SourceFile, workspace: Workspace) -> Iterator[Cluster]:
    """Yield a cluster without brokers for the service or application that the file configures.

    Yield nothing unless it can be audited alone or sets a replication factor.
    """
    program = service(file.path, workspace)
    if program is None:
        if not image_of(file.path, file.text.content.encode(errors="replace")):
            return
        written = flat_settings.read(file.text, file.path)
        anchor = Lines(file.text).origin(0, 0)
        name = basename(file.path)
        program = RelatedService(
            name,
            anchor,
            settings=_streams_settings(written),
            refusals=tuple(error for part in written for error in client_startup.errors(part)),
            unparsed_jaas=tuple(_unparsed_jaas(written)),
        )
    if is_auditable_alone(program) or _sets_replication_factor(program):
        yield Cluster(
            program.name,
            program.anchor,
            id=file.path,
            related_services=(program,),
            unknown_nodes_reason="the brokers are described elsewhere",
            files=(file.path,),
        )


def _streams_settings(written: Settings) -> dict[str, Value[str]]:
    parts = (part for part in written if "application.id" in part)
    return {key: part[key] for part in parts for key in _STREAMS & part.keys()}


def _unparsed_jaas(written: Settings) -> Iterator[Value[str]]:
    for key, value in (pair for part in written for pair in part.items()):
        login = str(value.data or "").replace('\\"', '"')
        whole = f"{login};" if login.endswith("}") else login  # the variable may have the end
        if key.endswith("jaas.config") and "LoginModule" in login and not jaas.is_valid(whole):
            yield Value(key, value.origins)


def _sets_replication_factor(program: RelatedService) -> bool:
    """Return whether a service with several bootstrap servers sets a replication factor."""
    servers = program.settings.get("bootstrap.servers", absent()).or_else("") or ""
    return "," in servers and any(
        key.endswith("replication.factor") and not value.is_default
        for key, value in program.settings.items()
    )


def services(folders: Iterable[str], workspace: Workspace) -> Iterator[RelatedService]:
    """Yield the services configured near the broker directories `folders`."""
    places = dict.fromkeys(normpath(join(folder, near)) for folder in folders for near in _NEAR)
    for path in (path for place in places for path in workspace.list(place)):
        if related := service(path, workspace):
            yield related


def service(path: str, workspace: Workspace) -> RelatedService | None:
    """Parse a service's property file, or return None if its name is not recognised."""
    for role, name in _PROGRAMS.items():
        if name.match(basename(path)):
            return _service(path, role, workspace)
    return None


def _service(path: str, role: str, workspace: Workspace) -> RelatedService | None:
    try:
        text = workspace.read(path)
        file = read_settings(text, workspace) if text is not None else None
    except InputError:
        return None
    if text is None or file is None or not file.settings:
        return None
    settings = dict(file.settings)
    if role == "connect" and not file.partial:
        add_connector_protocols(settings)
        if "standalone" not in path:
            add_worker_defaults(settings, file.anchor)
    return RelatedService(basename(path), file.anchor, role=role, settings=settings)
