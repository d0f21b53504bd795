"""Environments that paths name, and the conventional locations of their values files."""

import posixpath
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import lru_cache
from typing import Literal

from kafkalint.core import paths as local_paths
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
    "demo demos sandbox sbx minikube poc playground quickstart tutorial tutorials "
    "e2e devenv benchmark benchmarks".split()
)
_ENVIRONMENTS: dict[str, EnvironmentName] = {
    **dict.fromkeys(PRODUCTION, "production"),
    **dict.fromkeys(STAGING, "test"),
    **dict.fromkeys(DEVELOPMENT, "development"),
}
# These words have other meanings in the name of a file, so only a whole directory counts.
_DEVELOPMENT_DIRECTORIES = frozenset({"doc", "docs", "documentation", "kind"})
# A cluster may be named after a team or a product, so fewer words count than in a path.
_CLUSTER_NAMES = frozenset({"dev", "development", "staging", "stg", "qa", "uat"})
_GENERIC_NAMES = frozenset({"kafka", "msk", "cluster"})
_NAME_WORDS = regex(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])|[^\W_]+")
_WORDS = regex(
    r"(?i:(?:non|not|pre)[-_.]?prod(?:uction)?)|(?<!\d)(?i:e2e)(?![a-f\d])"  # not within a hash
    r"|(?i:dev(?:sec)?ops)"  # a team, not an environment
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
type _List = Callable[[str], Sequence[str]]
_OWNERS = (".tf", "/Chart.yaml")
"""Files that make a directory a module or chart of its own."""


@lru_cache(maxsize=4096)
def environment_word(path: str) -> str:
    """Return the word of `path` that names production, else its last environment name, or "".

    Directories above the working directory are ignored: they only locate the checkout.
    """
    if local_paths.is_absolute(path) or path.startswith(".."):
        path = path.rpartition("/")[2]
    words = [word for word in reversed(_WORDS.findall(path)) if environment_of(word)]
    # Production wins, because mistaking it for development would hide findings.
    return max(words, key=lambda word: word.lower() in PRODUCTION, default="")


def environment_of(word: str) -> Literal[EnvironmentName, ""]:
    """Return the environment that a word such as "staging" names, otherwise ""."""
    name = word.lower()
    letters = "".join(filter(str.isalpha, name))
    return _ENVIRONMENTS.get(name) or _ENVIRONMENTS.get(letters) or ""


def development_directory(path: str) -> str:
    """Return the directory in `path` that holds documentation or a kind cluster, or "".

    Directories above the working directory are ignored: they only locate the checkout.
    """
    names = path.split("/")
    if local_paths.is_absolute(path) or path.startswith(".."):
        names = names[-1:]
    return next((name for name in names if name.lower() in _DEVELOPMENT_DIRECTORIES), "")


def cluster_name_word(name: str) -> str:
    """Return the environment's word if it is a cluster's whole name, as in "kafka-dev", or ""."""
    words = [word for word in _NAME_WORDS.findall(name) if word.lower() not in _GENERIC_NAMES]
    if len(words) == 1 and words[0].lower() in _CLUSTER_NAMES:
        return str(words[0])
    return ""


def is_for_ci(path: str, chart: str | None = None) -> bool:
    """Return whether a Compose or values file is named for CI, or is in `ci/` of its `chart`.

    Other directories called `ci` often hold what a pipeline deploys to production.
    """
    directory = posixpath.dirname(path)
    if chart is not None and directory == posixpath.normpath(posixpath.join(chart, "ci")):
        return True
    return "ci" in name_words(path)


def name_words(path: str) -> set[str]:
    """Return the words of the last name in a path, in lower case."""
    return {word.lower() for word in _WORDS.findall(posixpath.basename(path))}


def candidate_files(directory: str, listed: _List, directories: _List) -> Iterator[str]:
    """Yield the files in `directory` and in its usual subdirectories for per-environment values."""
    present = {"", *(posixpath.basename(path).lower() for path in directories(directory))}
    for group in (group for group in _DIRECTORIES if group in present):
        for environment in ("", *PRODUCTION_NAMES):
            within = posixpath.join(directory, group, environment).rstrip("/")
            paths = listed(within)
            if within == directory or not any(path.endswith(_OWNERS) for path in paths):
                yield from paths


def for_production(paths: Iterable[str], directory: str) -> list[str]:
    """Return the paths that are named for production, relative to `directory`."""
    return [path for path, word in _words(paths, directory).items() if word in PRODUCTION_NAMES]


def production_name(names: Iterable[str], placeholder: str) -> str:
    """Return the workspace or stack for production, `placeholder` for several, or "" for none."""
    candidates = {name for name in names if environment_word(name).lower() in PRODUCTION}
    if len(candidates) > 1:
        return placeholder
    return candidates.pop() if candidates else ""


def without_environment(paths: Iterable[str], directory: str) -> list[str]:
    """Return the paths that name no environment, relative to `directory`."""
    return [path for path, word in _words(paths, directory).items() if not word]


def _words(paths: Iterable[str], directory: str) -> dict[str, str]:
    """Map each path to the environment word in its part below `directory`."""
    start = posixpath.join(directory, "")
    return {path: environment_word(path.removeprefix(start)).lower() for path in paths}


def environment_of_file(path: str) -> str:
    """Return the environment that a path names, or ""."""
    return environment_of(environment_word(path))
