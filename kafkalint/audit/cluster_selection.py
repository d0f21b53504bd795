"""The meaning of `--cluster`: declared names, and all clusters of an environment."""

from collections.abc import Sequence
from typing import NamedTuple

from kafkalint.core.closed_sets import find_member
from kafkalint.core.environments import ENVIRONMENTS, SHORT_NAMES, EnvironmentName
from kafkalint.core.errors import UsageError
from kafkalint.core.visible import visible
from kafkalint.engine.findings import FOR_PRODUCTION
from kafkalint.model import Cluster

ENVIRONMENT_PREFIX = "env:"


class Retained(NamedTuple):
    """The clusters that either revision of a pull request selects, so that both audit them.

    Attributes:
        ids: Their ids in both revisions.
        paths: The files that they use.
    """

    ids: frozenset[str] = frozenset()
    paths: frozenset[str] = frozenset()


class ClusterSelection(NamedTuple):
    """The values of `--cluster`. Without any, all clusters are audited."""

    names: tuple[str, ...] = ()
    environments: tuple[EnvironmentName, ...] = ()

    @property
    def has_only_names(self) -> bool:
        """Whether only the named clusters are audited, so that no other needs an environment."""
        return bool(self.names) and not self.environments

    @property
    def environment_values(self) -> tuple[str, ...]:
        """The environments as values of `--cluster`."""
        return tuple(ENVIRONMENT_PREFIX + name for name in self.environments)

    def includes(self, cluster: Cluster, environment: EnvironmentName) -> bool:
        """Return whether one of the values matches a cluster that is checked for `environment`."""
        if cluster.configured.declaration in self.names or environment in self.environments:
            return True
        return environment in FOR_PRODUCTION and "production" in self.environments


def parse_selection(values: str | Sequence[str]) -> ClusterSelection:
    """Parse one value of `--cluster`, or several. Raises UsageError for an unknown environment."""
    if isinstance(values, str):
        values = [values]
    names = []
    environments = []
    for value in values:
        if value.startswith(ENVIRONMENT_PREFIX):
            environments.append(_environment(value.removeprefix(ENVIRONMENT_PREFIX)))
        elif value:
            names.append(value)
    return ClusterSelection(tuple(dict.fromkeys(names)), tuple(dict.fromkeys(environments)))


def _environment(word: str) -> EnvironmentName:
    name = find_member(SHORT_NAMES.get(word, word), ENVIRONMENTS)
    if name is None:
        message = f"unknown environment in --cluster '{ENVIRONMENT_PREFIX}{visible(word)}'"
        raise UsageError(message, remedy=f"choose from {', '.join(ENVIRONMENTS)}")
    return name
