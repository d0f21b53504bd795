"""The notice that the security steps disconnect the clients which they do not configure."""

from collections.abc import Iterable

from kafkalint.fixes.editing.draft import Draft
from kafkalint.knowledge.targets import instruction
from kafkalint.model import Cluster


def ask_for_client_credentials(cluster: Cluster, draft: Draft, referrers: Iterable[str]) -> None:
    """State that all other clients need credentials, and list the likely ones, `referrers`."""
    names = ", ".join(dict.fromkeys(referrers))
    listed = instruction("clients", "referrers", names=names) if names else ""
    draft.ask(instruction("clients", "credentials", cluster=cluster.label, referrers=listed))
