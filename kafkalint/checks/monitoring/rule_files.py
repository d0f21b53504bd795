"""Whether the Prometheus that scrapes a cluster loads the file of an alert.

Prometheus resolves `rule_files` against the directory of its configuration, and expands them with
Go's `filepath.Glob`. It starts without complaint if a pattern matches nothing.
"""

from collections.abc import Iterator
from fnmatch import fnmatchcase
from posixpath import basename, dirname, join, normpath

from kafkalint.core import paths
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, any_of, known, unknown
from kafkalint.model import Alert, Container, Mount
from kafkalint.model.prometheus import PrometheusConfiguration, PrometheusContainer
from kafkalint.syntax.placeholders import placeholder

_TEMPLATE_SUFFIX = regex(r"\.(?:j2|tpl|tmpl|template)\Z")


def is_loaded(alert: Alert) -> Value[bool]:
    """Return whether a configuration with the cluster's jobs loads it; true if there is none."""
    if alert.system != "prometheus" or alert.resource is not None:
        return known(True)
    servers = {}
    for target in alert.cluster.monitoring.scrape_targets:
        if target.address.or_else("") == "localhost":
            continue  # Promtail has jobs of the same form for log files.
        if target.configuration is None:
            return known(True)  # These files do not show how that server gets its rules.
        servers[target.configuration] = target.service
    if not servers:
        return known(True)
    return any_of(_loads(alert, configuration, server) for configuration, server in servers.items())


def _loads(
    alert: Alert, configuration: PrometheusConfiguration, server: PrometheusContainer | None
) -> Value[bool]:
    patterns = configuration.rule_files.data
    origin = configuration.rule_files.origins[0]
    if any(map(placeholder, patterns)):
        return known(True)

    if server is None:
        is_listed = any(_may_match(pattern, alert, origin.path) for pattern in patterns)
    else:
        absolute = [normpath(join(dirname(server.target), pattern)) for pattern in patterns]
        is_listed = _is_listed_in_container(alert, absolute, server)
        is_evaluated_here = not server.has_ruler and not configuration.forwards_samples
        if not is_listed and is_evaluated_here and not _may_load_copy(alert, absolute, server):
            return known(False, origin)
    if is_listed:
        return known(True)
    reason = phrase(
        "monitoring.rule-file", path=origin.path, line=origin.line, name=alert.anchor.path
    )
    return unknown(reason, origin)


def _rendered_path(alert: Alert) -> str:
    return _TEMPLATE_SUFFIX.sub("", alert.anchor.path)


def _is_listed_in_container(alert: Alert, patterns: list[str], server: PrometheusContainer) -> bool:
    if mounted := list(_mounted_paths(_rendered_path(alert), server.container)):
        return any(_matches(target, pattern) for target in mounted for pattern in patterns)
    # A volume, or a directory of the host, gets its files as a machine does.
    return any(
        _may_match(pattern, alert, server.source)
        for pattern in patterns
        if not all(map(_is_in_repository, _mounts_for(pattern, server)))
    )


def _may_load_copy(alert: Alert, patterns: list[str], server: PrometheusContainer) -> bool:
    """Return whether its file is not mounted, but another is, which a script may make from it."""
    if any(_mounted_paths(_rendered_path(alert), server.container)):
        return False
    return any(_mounts_for(pattern, server) for pattern in patterns)


def _mounts_for(pattern: str, server: PrometheusContainer) -> list[Mount]:
    """Return the mounts that may supply a file for a pattern, other than the configuration."""
    others = (item for item in server.container.mounts if item.source.or_else("") != server.source)
    return [mount for mount in others if _may_be_below(pattern, mount.target.or_else("/"))]


def _is_in_repository(mount: Mount) -> bool:
    source = mount.source.or_else("/")
    return mount.kind == "bind" and not source.startswith(("/", "~")) and not placeholder(source)


def _mounted_paths(path: str, container: Container) -> Iterator[str]:
    for mount in container.mounts:
        if mount.kind == "volume" or not mount.source.is_known or not mount.target.is_known:
            continue
        if paths.is_within(path, mount.source.data):
            yield normpath(join(mount.target.data, paths.relative(path, mount.source.data)))


def _may_be_below(pattern: str, directory: str) -> bool:
    """Return whether a pattern may match a path or something below it."""
    parts = normpath(directory).rstrip("/").split("/")
    return _matches("/".join(parts), "/".join(pattern.split("/")[: len(parts)]))


def _matches(path: str, pattern: str) -> bool:
    """Match as Go does, whose wildcards do not cross directories."""
    return path.count("/") == pattern.count("/") and fnmatchcase(path, pattern.replace("[^", "[!"))


def _may_match(pattern: str, alert: Alert, configuration_path: str) -> bool:
    """Return whether a pattern may match the alert's file once that is installed."""
    path = _rendered_path(alert)
    if alert.is_embedded:
        return True  # A chart or a ConfigMap names the file.
    if _matches(path, normpath(join(dirname(configuration_path), pattern))):
        return True
    # Files that lie together are installed together, unless a tool renders each of them.
    is_beside = dirname(path) == dirname(configuration_path)
    if (
        is_beside
        and not pattern.startswith("/")
        and not _TEMPLATE_SUFFIX.search(configuration_path)
    ):
        return False
    return _matches(basename(path), basename(pattern))
