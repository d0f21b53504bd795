"""The interface through which readers tell discovery how their platform arranges its files."""

from collections.abc import Iterable

from kafkalint.workspace.boundary import Boundary


class FileConventions:
    """The file conventions of one platform. A subclass overrides those that the platform has."""

    def is_loaded_by_name(self, path: str) -> bool:
        """Return whether the platform's tool loads a file of this name by default."""
        return False

    def has_own_format(self, path: str) -> bool:
        """Return whether the file's extension is that of the platform's configuration language."""
        return False

    def takes_values_from_directory(self, path: str) -> bool:
        """Return whether a link at `path` gets values from its own directory, not its target's."""
        return False

    def input_files_below(self, directory: str, boundary: Boundary) -> Iterable[str]:
        """Return the files below a directory that supply values to deployments elsewhere."""
        return ()

    def directories_using(self, path: str, boundary: Boundary) -> Iterable[str]:
        """Return the directories of the deployments to which a file may supply values."""
        return ()
