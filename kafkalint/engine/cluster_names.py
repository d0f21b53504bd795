"""The names of clusters in reports and commit trailers."""

from collections import Counter
from collections.abc import Sequence

from kafkalint.core.values import is_piped
from kafkalint.core.visible import visible_name
from kafkalint.model import Cluster


def display_names(clusters: Sequence[Cluster]) -> dict[Cluster, str]:
    """Return the name of each cluster in all formats: its path, or its own if that is shared."""
    candidates = {cluster: _candidate_names(cluster) for cluster in clusters}
    uses = Counter(name for options in candidates.values() for name in set(options))
    names = {}
    for cluster, options in candidates.items():
        unique = (name for name in options if uses[name] == 1)
        names[cluster] = visible_name(next(unique, cluster.id))
    return names


def _candidate_names(cluster: Cluster) -> list[str]:
    if cluster.configured.declaration:
        return [cluster.label]
    path = cluster.unit.name if cluster.unit else cluster.path
    name = cluster.name
    is_configured = cluster.id == name and "#" not in name
    if cluster.running is not None or is_configured or not path:
        return [name]
    if is_piped(path):
        namespace = cluster.metadata.get("namespace")
        return [name, f"{namespace.data}/{name}"] if namespace and namespace.is_known else [name]
    if name == path or name.startswith(f"{path}#"):
        return [path, name]
    own_names = [name, f"{path} ({name})"]
    # The saved output of a tool is not where its cluster is defined.
    is_generated = cluster.anchor.is_generated or cluster.source.outputs is not None
    is_path_useful = path != "." and not is_generated
    return [path, *own_names] if is_path_useful else own_names
