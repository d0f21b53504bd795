"""Property files of the programs beside a broker: Connect, the Schema Registry, the REST Proxy."""

from collections.abc import Iterable, Iterator, Sequence
from posixpath import basename, join, normpath

from kafkalint.core.errors import InputError
from kafkalint.core.phrases import phrase
from kafkalint.core.values import absent
from kafkalint.interpreters.containers.related_services import is_auditable_alone
from kafkalint.interpreters.server_files.settings import read_settings
from kafkalint.model import Cluster, Gaps, RelatedService
from kafkalint.model.clients import add_connector_protocols, add_worker_defaults
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.readers.properties.clients import role_of
from kafkalint.workspace.access import Workspace

# Confluent Platform installs these directories beside etc/kafka/.
_NEAR = (".", "../schema-registry", "../kafka-rest", "../ksqldb", "../ksql")


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Return a cluster for each service that is auditable alone."""
    return Reading(clusters=[cluster for file in files for cluster in _clusters(file, workspace)])


def _clusters(file: SourceFile, workspace: Workspace) -> Iterator[Cluster]:
    """Yield a cluster without brokers for the service that the file configures.

    Yield nothing unless it can be audited alone or sets a replication factor.
    """
    program = service(file.path, workspace)
    if program and (is_auditable_alone(program) or _sets_replication_factor(program)):
        yield Cluster(
            program.name,
            program.anchor,
            id=file.path,
            related_services=(program,),
            gaps=Gaps(unknown_nodes_reason=phrase("unknown.brokers-elsewhere")),
            files=(file.path,),
        )


def _sets_replication_factor(program: RelatedService) -> bool:
    """Return whether a service with several bootstrap servers sets a replication factor."""
    servers = program.settings.get("bootstrap.servers", absent()).or_else("")
    return "," in servers and any(
        key.endswith("replication.factor") and not value.is_default
        for key, value in program.settings.items()
    )


def services(directories: Iterable[str], workspace: Workspace) -> Iterator[RelatedService]:
    """Yield the services configured near the broker directories `directories`."""
    places = dict.fromkeys(
        normpath(join(directory, near)) for directory in directories for near in _NEAR
    )
    for path in (path for place in places for path in workspace.list(place)):
        if related := service(path, workspace):
            yield related


def service(path: str, workspace: Workspace) -> RelatedService | None:
    """Parse a service's property file, or return None if its name is not recognised."""
    if not (role := role_of(path)):
        return None
    try:
        text = workspace.read(path)
        file = read_settings(text, workspace) if text is not None else None
    except InputError:
        return None
    if text is None or file is None or not file.settings:
        return None
    settings = dict(file.settings)
    if role == "connect" and not file.incomplete_reason:
        add_connector_protocols(settings)
        # The start script selects the mode; Kafka's sample for it is connect-standalone.properties.
        if "standalone" not in path:
            add_worker_defaults(settings, file.anchor)
    return RelatedService(basename(path), file.anchor, role=role, settings=settings)
