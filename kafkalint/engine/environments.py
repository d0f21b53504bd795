"""Detection of a cluster's environment for `--env auto`.

The strictest environment with evidence wins. Evidence is a word in the path, in a variable such as
`environment` or in the workspace (`workspace.environment_files` lists the words), a cluster's name
without `kafka`, `msk` and `cluster` (so `kafka-dev` counts, and `dev-tools` does not), and signs
that containers run on servers. The paths of alerts and topics are no evidence.
"""

import posixpath
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from kafkalint.core.environments import EnvironmentName
from kafkalint.core.hosts import is_local
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.engine.findings import Environment
from kafkalint.model import Cluster, platform_of
from kafkalint.model.facts.listeners.container_ports import advertised_listeners
from kafkalint.model.facts.nodes import brokers
from kafkalint.workspace.environment_files import (
    cluster_name_word,
    development_directory,
    environment_of,
    environment_word,
    is_for_ci,
    name_words,
)

_STRICTEST_FIRST: tuple[EnvironmentName, ...] = ("production", "test", "development")

DEVELOPMENT_COMPOSE = Environment(
    "development", phrase("detection.compose-beside"), is_assumed=True, is_compose_default=True
)
"""The assumption for Compose without evidence beside a production cluster (guide, section 7)."""
PRODUCTION_COMPOSE = Environment(
    "production",
    phrase("detection.compose-alone"),
    is_assumed=True,
    is_compose_default=True,
    is_fallback=True,
)
"""The assumption for Compose without evidence if nothing else is checked for production."""


@dataclass(frozen=True)
class Choice:
    """The environments of the clusters of one run, and its assumption for Compose."""

    by_cluster: dict[Cluster, Environment]
    compose_default: Environment


def choose(
    clusters: Sequence[Cluster],
    configured: Callable[[Cluster], Environment | None] = lambda cluster: None,
    env_files: Sequence[str] = (),
    compose_default: Environment | None = None,
    unchecked: Sequence[str] = (),
) -> Choice:
    """Choose the environment of every cluster of a run.

    Args:
        clusters: All clusters of the run.
        configured: Returns the environment that the user chose, which outranks detection.
        env_files: The paths given to `--var-file`.
        compose_default: The environment of Compose without evidence. If None, it is development
            beside a production cluster, and otherwise production.
        unchecked: The paths of the machines and cloud programs that make the run incomplete. They
            count like a production cluster, unless the path shows another environment.
    """
    decided: dict[Cluster, Environment] = {}
    for cluster in clusters:
        if environment := of_workflow(cluster) or configured(cluster):
            decided[cluster] = environment
        elif environment := detect(cluster, env_files):
            decided[cluster] = environment._replace(is_assumed=True)
    if compose_default is None:
        production = (cluster for cluster in decided if decided[cluster].is_production)
        has_production = any(map(_is_deployment, production))
        has_production |= any(map(may_be_for_production, unchecked))
        compose_default = DEVELOPMENT_COMPOSE if has_production else PRODUCTION_COMPOSE
    by_cluster = {cluster: decided.get(cluster, compose_default) for cluster in clusters}
    return Choice(by_cluster, compose_default)


def likely_local_compose(
    chosen: Mapping[Cluster, Environment], notices: Iterable[Notice]
) -> list[Cluster]:
    """Return the Compose clusters without evidence of their environment, beside another deployment.

    That deployment may be in any environment, and need not be checked. `check` may assume that
    these clusters are for production, but that is too weak a reason for `fix --new` to edit them.
    """
    others = (cluster for cluster in chosen if cluster.platform != "compose")
    unchecked = (posixpath.basename(notice.deployment) for notice in notices)
    has_other_kind = any(map(_is_deployment, others))
    has_other_kind |= any(name and "compose" not in name.lower() for name in unchecked)
    if not has_other_kind:
        return []
    return [
        cluster for cluster in chosen if cluster.is_kafka and chosen[cluster].is_compose_default
    ]


def detect(cluster: Cluster, env_files: Sequence[str] = ()) -> Environment | None:
    """Return the strictest environment for which there is evidence.

    Without evidence, return None for Compose and production for everything else. The `env_files`
    of `--var-file` apply to every project, so their names count only if nothing else does.
    """
    if cluster.running is not None:
        return Environment("production", phrase("detection.running"))
    if evidence := [*_named_environments(cluster), *_compose_in_production(cluster)]:
        return min(evidence, key=lambda hint: _STRICTEST_FIRST.index(hint.name))
    if not platform_of(cluster).is_single_host:
        return Environment("production", phrase("detection.default"), is_fallback=True)
    for word in map(environment_word, env_files):
        if name := environment_of(word):
            return Environment(name, phrase("detection.var-file", word=word))
    return None


def may_be_for_production(path: str) -> bool:
    """Return False if the path of a deployment that was not checked shows another environment."""
    environment = environment_of(environment_word(f"{path}/"))
    return environment in ("", "production") and not development_directory(f"{path}/")


def _is_deployment(cluster: Cluster) -> bool:
    """Return whether a cluster is more than a lone property file, outputs or only topics."""
    if cluster.source.outputs:
        return False
    nodes = [node for node in cluster.nodes if node.software == "kafka"]
    if cluster.source.reader == "server.properties" and cluster.unit is None:
        return len(nodes) > 1
    return bool(nodes)


def of_workflow(cluster: Cluster) -> Environment | None:
    """Return development for a service container of a CI job, otherwise None."""
    reason = phrase("detection.workflow")
    return Environment("development", reason) if cluster.source.is_job_service else None


def _named_environments(cluster: Cluster) -> Iterator[Environment]:
    """Yield the environments that the cluster's unit declares, or its paths or name contain."""
    unit = cluster.unit
    for declared in (unit.environment, unit.workspace) if unit else ():
        word = environment_word(declared)
        if name := environment_of(word):
            name = "test" if word.lower() == "test" else name
            yield Environment(name, phrase("detection.unit", word=word))
    yield from _environments_in_path(cluster)
    word = cluster_name_word(cluster.source.deployed_name)
    if name := environment_of(word):
        yield Environment(name, phrase("detection.name", word=word))
    if _is_ci_deployment(cluster):
        yield Environment("development", phrase("detection.path", word="ci"))
    if _is_vagrant_inventory(cluster):
        yield Environment("development", phrase("detection.path", word="vagrant"))
    for path in dict.fromkeys(_defining_files(cluster)):
        word = environment_word(posixpath.basename(path))
        if environment_of(word) == "production":
            yield Environment("production", phrase("detection.path", word=word))


def _environments_in_path(cluster: Cluster) -> Iterator[Environment]:
    unit = cluster.unit
    word = environment_word(unit.path if unit else "") or environment_word(cluster.path)
    if cluster.source.inventory_copy:  # A copy of the sample may deploy the roles anywhere.
        word = environment_word(cluster.source.inventory_copy)
    if name := environment_of(word):
        # An overlay or inventory called "test" is a shared environment, not a test fixture.
        is_shared = unit and not unit.uses_defaults and not platform_of(cluster).is_single_host
        name = "test" if is_shared and word.lower() == "test" else name
        yield Environment(name, phrase("detection.path", word=word))
    if directory := development_directory(unit.path if unit else cluster.path):
        yield Environment("development", phrase("detection.path", word=directory))


def _is_ci_deployment(cluster: Cluster) -> bool:
    """Return whether the Compose or values file that selects the cluster is meant for CI."""
    unit = cluster.unit
    if unit and unit.values:
        return is_for_ci(unit.path, chart=unit.entry)
    path = unit.path if unit else cluster.path
    is_file = path in cluster.files
    return cluster.source.reader in ("compose", "helm") and is_file and is_for_ci(path)


def _is_vagrant_inventory(cluster: Cluster) -> bool:
    if cluster.source.reader != "ansible" or cluster.unit is None:
        return False
    inventory = cluster.unit.path
    return "vagrant" in name_words(inventory) | name_words(posixpath.dirname(inventory))


def _defining_files(cluster: Cluster) -> Iterator[str]:
    """Yield the entry point and the files that configure nodes.

    Attached files, such as alerts and topics, can be shared between environments.
    """
    yield from cluster.unit.files[:1] if cluster.unit else ()
    yield cluster.anchor.path
    for node in cluster.nodes:
        yield node.anchor.path
        yield from (origin.path for value in node.settings.values() for origin in value.origins)


def _compose_in_production(cluster: Cluster) -> Iterator[Environment]:
    """Yield the evidence that containers run on servers rather than on a developer's machine."""
    if cluster.platform == "swarm":
        path = cluster.unit.path if cluster.unit else cluster.path
        if name_words(path).isdisjoint(("dev", "develop", "development")):
            yield Environment("production", phrase("detection.swarm"))
    elif platform_of(cluster).runs_on_hosts and cluster.source.reader == "compose":
        yield Environment("production", phrase("detection.ansible"))
    elif platform_of(cluster).is_single_host:
        yield from _remote_addresses(cluster)


def _remote_addresses(cluster: Cluster) -> Iterator[Environment]:
    """Yield the advertised hosts that are neither local nor the name of a container."""
    containers = [node.container for node in cluster.nodes if node.container]
    names = {
        name.lower()
        for container in containers
        for name in (*container.names, *(container.resolves or ()))
    }
    for broker in brokers(cluster):
        for listener in advertised_listeners(broker):
            host = listener.advertised_host
            if host.is_known and not is_local(host.data) and host.data.lower() not in names:
                origin = next(iter(host.origins), None)
                yield Environment(
                    "production", phrase("detection.advertised", host=host.data), origin
                )
