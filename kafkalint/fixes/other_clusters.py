"""The clusters that a run of `fix` was not given, but whose files it may edit."""

from collections.abc import Mapping, Sequence

from kafkalint.model import Cluster


class OtherClusters:
    """The clusters outside the selected paths and names. This base class knows none.

    `audit/unselected.py` finds them.
    """

    @property
    def clusters(self) -> Sequence[Cluster]:
        """All of them, whether or not they share a file with a selected cluster."""
        return ()

    @property
    def protected(self) -> Sequence[Cluster]:
        """Those that no edit may change."""
        return ()

    def users_of(self, path: str) -> list[str]:
        """Return the names of the protected clusters that read a file."""
        return []

    def harmful_edits(self, contents: Mapping[str, bytes]) -> list[str]:
        """Return the edited or new files through which a protected cluster changes, if one does."""
        return []
