"""The names of Terraform's files, and the conventional locations of its variable files.

Variable files are in the module's directory or below it, or in a directory such as `environments`
beside the module or beside its parent.
"""

import posixpath
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial

from kafkalint.core.regex import regex
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.conventions import FileConventions

CONFIGURATION_ENDINGS = (".tf", ".tofu", ".tf.json", ".tofu.json")
TFVARS_ENDINGS = (".tfvars", ".tfvars.json")
TFVARS_DIRECTORIES = frozenset(
    "env envs environment environments vars tfvars variables config configs params parameters "
    "values stages workspaces deployments accounts".split()
)
_MODULE_FILES = (".tf", ".tofu", "terragrunt.hcl")
# Our choices: deep enough for envs/prod/eu/, but too near to reach most unrelated projects.
_MAX_DEPTH = 3
_MAX_PARENTS = 2
_DEFAULT_NAME = regex(r"(?i)(?:^|/)(?:terragrunt\.hcl|[^/]+\.(?:tf|tofu))\Z")


class TerraformConventions(FileConventions):
    """The file conventions of Terraform, OpenTofu and Terragrunt."""

    def is_loaded_by_name(self, path: str) -> bool:
        """Return whether the file is part of a module, or a Terragrunt unit."""
        return _DEFAULT_NAME.search(path) is not None

    def has_own_format(self, path: str) -> bool:
        """Return whether it is a .tf file."""
        return path.endswith(".tf")

    def takes_values_from_directory(self, path: str) -> bool:
        """Return whether it is a configuration file, which joins the module that links to it."""
        return path.endswith(CONFIGURATION_ENDINGS)

    def input_files_below(self, directory: str, boundary: Boundary) -> Iterable[str]:
        """Return the variable files below a directory."""
        return _layout_on_disk(boundary).below(directory)

    def directories_using(self, path: str, boundary: Boundary) -> Iterable[str]:
        """Return the modules that a variable file may belong to."""
        if not path.endswith(TFVARS_ENDINGS):
            return ()
        return _layout_on_disk(boundary).modules(path)


def _layout_on_disk(boundary: Boundary) -> TfvarsLayout:
    return TfvarsLayout(boundary.files_in, partial(boundary.files_in, or_directories=True))


@dataclass(frozen=True)
class TfvarsLayout:
    """A directory tree, given by functions that list a directory's files and subdirectories."""

    files: Callable[[str], Sequence[str]]
    directories: Callable[[str], Sequence[str]]

    def below(self, directory: str, depth: int = _MAX_DEPTH) -> Iterator[str]:
        """Yield the variable files in and below a directory, except those of other modules."""
        yield from (path for path in self.files(directory) if path.endswith(TFVARS_ENDINGS))
        if not depth:
            return
        for subdirectory in self._visible_subdirectories(directory):
            if not self._is_module(subdirectory):
                yield from self.below(subdirectory, depth - 1)

    def beside(self, module: str) -> Iterator[str]:
        """Yield the variable files that a module may share with its neighbors."""
        for parent in _parents(module, _MAX_PARENTS):
            if self._is_module(parent):
                return
            for directory in self.directories(parent):
                contains_module = f"{module}/".startswith(f"{directory}/")
                is_conventional = posixpath.basename(directory) in TFVARS_DIRECTORIES
                if is_conventional and not contains_module and not self._is_module(directory):
                    yield from self.below(directory, _MAX_DEPTH - 1)

    def modules(self, path: str) -> Iterator[str]:
        """Yield the directories of the modules that a variable file may belong to."""
        parents = list(_parents(path, _MAX_DEPTH + 1))
        if owners := list(filter(self._is_module, parents)):
            yield owners[0]
            return
        for parent in parents:
            if posixpath.basename(parent) in TFVARS_DIRECTORIES:
                for directory in self._visible_subdirectories(posixpath.dirname(parent)):
                    yield from filter(
                        self._is_module, (directory, *self._visible_subdirectories(directory))
                    )

    def _visible_subdirectories(self, directory: str) -> list[str]:
        return [path for path in self.directories(directory) if posixpath.basename(path)[0] != "."]

    def _is_module(self, directory: str) -> bool:
        return any(path.endswith(_MODULE_FILES) for path in self.files(directory))


def _parents(path: str, count: int) -> Iterator[str]:
    for _ in range(count):
        if posixpath.basename(path) in ("", ".."):
            return
        path = posixpath.dirname(path)
        yield path
