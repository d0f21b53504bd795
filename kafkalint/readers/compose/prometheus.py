"""The Prometheus servers of a Compose project."""

from collections.abc import Iterator, Sequence
from posixpath import basename, normpath

from kafkalint.core.regex import regex
from kafkalint.interpreters.containers.files import ContainerFiles
from kafkalint.model import Container
from kafkalint.model.prometheus import PrometheusContainer
from kafkalint.readers.compose import services
from kafkalint.readers.compose.project import Project
from kafkalint.readers.compose.services import Reader
from kafkalint.readers.compose.volumes import ProjectFiles

_RULER = regex(r"thanos|vmalert|mimir|cortex")
_CONFIG_OPTION = regex(r"""--config\.file[= ]["']?([^\s"']+)""")
# From the Dockerfiles of the images.
_BITNAMI_CONFIGURATION = "/opt/bitnami/prometheus/conf/prometheus.yml"
_DEFAULT_CONFIGURATION = "/etc/prometheus/prometheus.yml"


def containers(project: Project) -> Iterator[PrometheusContainer]:
    """Yield the services that run Prometheus's image with a mounted configuration."""
    readers = [Reader(project, service) for service in project.services.values()]
    has_ruler = any(_RULER.search(services.repository(reader)) for reader in readers)
    for reader in readers:
        is_changed = "build" in reader.node or "entrypoint" in reader.node
        if is_changed or reader.name in project.missing:
            continue
        repository = services.repository(reader)
        if basename(repository) != "prometheus":
            continue
        container = services.container(reader, services.image(reader), reader.mounts)
        target = _configuration_path(container, repository)
        if source := target and ContainerFiles(ProjectFiles(project), reader.mounts).source(target):
            isolated = _isolated_names(container, readers)
            yield PrometheusContainer(container, source, target, isolated, has_ruler)


def _configuration_path(server: Container, repository: str) -> str:
    """Return the absolute path of its configuration in the container, or "" if that is unknown."""
    if server.command.is_absent:
        return _BITNAMI_CONFIGURATION if "bitnami" in repository else _DEFAULT_CONFIGURATION
    # A command replaces the image's options, and the working directory differs between images.
    option = _CONFIG_OPTION.search(server.command.or_else(""))
    return normpath(option[1]) if option and option[1].startswith("/") else ""


def _isolated_names(server: Container, readers: Sequence[Reader]) -> frozenset[str]:
    if server.resolves is None:
        return frozenset()
    names = {name.lower() for reader in readers for name in services.network_names(reader)}
    # A name with dots may also be in DNS.
    undotted = frozenset(name for name in names if name and "." not in name)
    return undotted - server.resolves - set(server.other_hosts)
