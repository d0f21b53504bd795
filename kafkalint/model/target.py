"""How a topic, an ACL or a user selects its cluster, and a deployment what it is applied to."""

from typing import Literal, NamedTuple

from kafkalint.core.values import Origin
from kafkalint.model.fingerprint import Fingerprint, digest
from kafkalint.syntax.placeholders import placeholder

NAMESPACE = "metadata.namespace"


class Selector(NamedTuple):
    """An argument, a provider setting or a label that selects a cluster.

    Attributes:
        key: Its name in reports: "kafka_cluster.id", "provider", "metadata.namespace".
        value: Its value, without locations.
        is_known: Whether the value is a literal or a reference to a cluster of the same stack.
        replaces: Whether the tool deletes the resource and creates another if the value changes.
        follows_cluster: Whether the cluster that the files define has the same value.
        cluster_name: The name of the MSK cluster that it denotes, if known. A name is unique
            within an account and a region.
        variable: The variable whose default supplies the value, or that has no value in the files.
        literals: The known texts of a stack's value, such as each of its bootstrap servers.
    """

    key: str
    value: Fingerprint
    location: Origin
    is_known: bool
    replaces: bool = False
    follows_cluster: bool = False
    cluster_name: str = ""
    variable: str = ""
    literals: frozenset[str] = frozenset()

    def with_text(self, text: str) -> Selector:
        """Return it with a text as its value, which is unknown if empty or with a placeholder."""
        is_known = bool(text) and not placeholder(text)
        return self._replace(value=Fingerprint(digest(text)), is_known=is_known)

    @property
    def is_omitted(self) -> bool:
        """Whether a manifest leaves the value to its installer."""
        return self.value == _OMITTED


type Target = tuple[Selector, ...]
"""The selectors of one declaration; none if its source does not select a cluster."""

_OMITTED = Fingerprint(digest(""))


class DeploymentTarget(NamedTuple):
    """What a tool changes when it applies a deployment.

    Attributes:
        identity: Equal for two deployments that change the same thing. No report may show it.
    """

    kind: Literal["state", "namespace", "address", "host"]
    identity: tuple[str, ...]
    origin: Origin


class Takeover(NamedTuple):
    """A production cluster's target, as the deployment at `path` newly declares it."""

    path: str
    target: DeploymentTarget


def text_selector(
    key: str, text: str, location: Origin, *, of_cluster: str | None, replaces: bool = False
) -> Selector:
    """Return a selector of a manifest; `of_cluster` is None if the files define no cluster."""
    omitted = Selector(
        key,
        _OMITTED,
        location,
        is_known=False,
        replaces=replaces,
        follows_cluster=text == of_cluster,
    )
    return omitted.with_text(text)
