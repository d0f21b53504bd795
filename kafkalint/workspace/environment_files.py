"""Environments that paths name, and the conventional locations of Terraform variable files.

They are in the module's directory or below it, or in a directory such as `environments` beside
the module or beside its parent.
"""

from __future__ import annotations

import posixpath
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Literal

from kafkalint.core.environments import EnvironmentName
from kafkalint.core.regex import regex

PRODUCTION_NAMES = ("prod", "production")
"""The words for production proper, which excludes staging."""
# Files seldom declare their environment, so these are our lists of conventional names. Examples
# count as development because nobody depends on their availability.
PRODUCTION = frozenset({*PRODUCTION_NAMES, "prd"})
STAGING = frozenset("staging stage stg qa uat preprod preproduction nonprod nonproduction".split())
DEVELOPMENT = frozenset(
    "local dev develop development test tests testing example examples sample samples "
    "demo demos sandbox minikube poc playground quickstart tutorial tutorials "
    "e2e benchmark benchmarks".split()
)
_ENVIRONMENTS: dict[str, EnvironmentName] = {
    **dict.fromkeys(PRODUCTION, "production"),
    **dict.fromkeys(STAGING, "test"),
    **dict.fromkeys(DEVELOPMENT, "development"),
}
_WORDS = regex(
    r"(?i:(?:non|pre)[-_.]?prod(?:uction)?)|(?<!\d)(?i:e2e)(?![a-f\d])"  # not within a hash
    r"|[A-Z]?[a-z]+|[A-Z]+(?![a-z])"
)
# Conventional names; the real location is an argument of the deployment command.
_DIRECTORIES = (
    "",
    "environments",
    "envs",
    "env",
    "vars",
    "tfvars",
    "params",
    "parameters",
    "config",
    "values",
)
_List = Callable[[str], Sequence[str]]
_OWNERS = (".tf", "/Chart.yaml")
"""Files that make a directory a module or chart of its own."""

TFVARS_ENDINGS = (".tfvars", ".tfvars.json")
TFVARS_DIRECTORIES = frozenset(
    "env envs environment environments vars tfvars variables config configs params parameters "
    "values stages workspaces deployments accounts".split()
)
_MODULE_FILES = (".tf", ".tofu", "terragrunt.hcl")
# Our choices: deep enough for envs/prod/eu/, but too near to reach most unrelated projects.
_MAX_DEPTH = 3
_MAX_PARENTS = 2


@lru_cache(maxsize=4096)
def environment_word(path: str) -> str:
    """Return the word of `path` that names production, else its last environment name, or "".

    Directories above the working directory are ignored: they only locate the checkout.
    """
    if path.startswith(("/", "..")):
        path = path.rpartition("/")[2]
    words = [word for word in reversed(_WORDS.findall(path)) if environment_of(word)]
    # Production wins, because mistaking it for development would hide findings.
    return max(words, key=lambda word: word.lower() in PRODUCTION, default="")


def environment_of(word: str) -> Literal[EnvironmentName, ""]:
    """Return the environment that a word such as "staging" names, otherwise ""."""
    name = word.lower()
    letters = "".join(filter(str.isalpha, name))
    return _ENVIRONMENTS.get(name) or _ENVIRONMENTS.get(letters) or ""


def is_for_ci(path: str, chart: str | None = None) -> bool:
    """Return whether a Compose or values file is named for CI, or is in `ci/` of its `chart`.

    Other directories called `ci` often hold what a pipeline deploys to production.
    """
    directory, name = posixpath.split(path)
    if chart is not None and directory == posixpath.normpath(posixpath.join(chart, "ci")):
        return True
    return "ci" in map(str.lower, _WORDS.findall(name))


def candidate_files(directory: str, listed: _List, directories: _List) -> Iterator[str]:
    """Yield the files in `directory` and in its usual subdirectories for per-environment values."""
    present = {"", *(posixpath.basename(path).lower() for path in directories(directory))}
    for group in (group for group in _DIRECTORIES if group in present):
        for own in ("", *PRODUCTION_NAMES):
            within = posixpath.join(directory, group, own).rstrip("/")
            paths = listed(within)
            if within == directory or not any(path.endswith(_OWNERS) for path in paths):
                yield from paths


def for_production(paths: Iterable[str], directory: str) -> list[str]:
    """Return the paths that are named for production, relative to `directory`."""
    return [path for path, word in _words(paths, directory).items() if word in PRODUCTION_NAMES]


def without_environment(paths: Iterable[str], directory: str) -> list[str]:
    """Return the paths that name no environment, relative to `directory`."""
    return [path for path, word in _words(paths, directory).items() if not word]


def _words(paths: Iterable[str], directory: str) -> dict[str, str]:
    """Map each path to the environment word in its part below `directory`."""
    start = posixpath.join(directory, "")
    return {path: environment_word(path.removeprefix(start)).lower() for path in paths}


@dataclass(frozen=True)
class TfvarsLayout:
    """A directory tree, given by functions that list a directory's files and subdirectories."""

    files: Callable[[str], Sequence[str]]
    directories: Callable[[str], Sequence[str]]

    def below(self, directory: str, depth: int = _MAX_DEPTH) -> Iterator[str]:
        """Yield the variable files in and below a directory, except those of other modules."""
        yield from (path for path in self.files(directory) if path.endswith(TFVARS_ENDINGS))
        for inner in self._visible(directory) if depth else ():
            if not self._is_module(inner):
                yield from self.below(inner, depth - 1)

    def beside(self, module: str) -> Iterator[str]:
        """Yield the variable files that a module may share with its neighbors."""
        for parent in _parents(module, _MAX_PARENTS):
            if self._is_module(parent):
                return
            for directory in self.directories(parent):
                is_around = f"{module}/".startswith(f"{directory}/")
                is_usual = posixpath.basename(directory) in TFVARS_DIRECTORIES
                if is_usual and not is_around and not self._is_module(directory):
                    yield from self.below(directory, _MAX_DEPTH - 1)

    def modules(self, path: str) -> Iterator[str]:
        """Yield the directories of the modules that a variable file may belong to."""
        parents = list(_parents(path, _MAX_DEPTH + 1))
        if owners := list(filter(self._is_module, parents)):
            yield owners[0]
            return
        for parent in parents:
            if posixpath.basename(parent) in TFVARS_DIRECTORIES:
                for directory in self._visible(posixpath.dirname(parent)):
                    yield from filter(self._is_module, (directory, *self._visible(directory)))

    def _visible(self, directory: str) -> list[str]:
        return [path for path in self.directories(directory) if posixpath.basename(path)[0] != "."]

    def _is_module(self, directory: str) -> bool:
        return any(path.endswith(_MODULE_FILES) for path in self.files(directory))


def _parents(path: str, count: int) -> Iterator[str]:
    for _ in range(count):
        if posixpath.basename(path) in ("", ".."):
            return
        path = posixpath.dirname(path)
        yield path
