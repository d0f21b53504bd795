"""The files and directories that discovery skips.

The built-in exclusions do not apply to command-line paths. `build`, `target` and `vendor` are
skipped only next to a build file, because people also keep deployments under these names.
"""

import re
from collections.abc import Container, Iterable, Sequence
from typing import TYPE_CHECKING, Protocol

from kafkalint.core import paths
from kafkalint.core.errors import InputError, UsageError
from kafkalint.core.regex import regex
from kafkalint.workspace import disk

if TYPE_CHECKING:
    from pathspec import GitIgnoreSpec

_DIRECTORIES = frozenset(
    {
        # version control
        *(".git", ".hg", ".svn", ".bzr", ".jj", "CVS"),
        # what package managers fetch
        *("node_modules", "bower_components", "site-packages", ".terraform", ".terragrunt-cache"),
        *(".eggs", ".gradle", ".m2", ".ivy2", ".cargo", ".bundle", ".yarn", ".pnpm-store"),
        # what tools keep for themselves
        *("__pycache__", ".venv", ".tox", ".nox", ".mypy_cache", ".pytest_cache", ".ruff_cache"),
        *(".hypothesis", ".cache", ".idea", ".settings", ".metals", ".bloop", ".next", ".nuxt"),
    }
)
_FILLED_BY = {
    "build": ("build.gradle", "build.gradle.kts"),
    "target": ("pom.xml", "build.sbt", "Cargo.toml"),
    "vendor": ("go.mod", "composer.json", "Gemfile", "jsonnetfile.json"),
}
"""Generated directories, with the sibling files that identify their build tool."""

BUILT = frozenset({"build", "target"})
"""Directories of build output, which are skipped only if Git does not track them."""

_MARKERS = {
    "CACHEDIR.TAG": regex(rb"\ASignature: 8a477f597d28d172789f06886806bc55"),
    "pyvenv.cfg": regex(rb"(?m)^\s*home\s*="),
}
"""The marker files of a cache (bford.info/cachedir) and of a virtualenv (PEP 405)."""

_PROGRAMS = """
    java kt kts scala groovy clj go py pyi pyx ipynb js jsx mjs cjs ts tsx vue svelte c h cc cpp
    hpp cs fs vb rs rb php swift m mm lua pl pm r jl ex exs erl hs elm dart zig asm s sql proto
    thrift avdl graphql css scss sass less bat cmd ps1 psm1 map snap
"""
_PAGES = "md markdown mdx rst adoc asciidoc tex html htm xhtml pdf doc docx xls xlsx ppt pptx odt"
_PICTURES = """
    png jpg jpeg gif svg ico webp bmp tif tiff psd mp3 mp4 wav ogg webm mov avi woff woff2 ttf otf
    eot drawio excalidraw
"""
_BINARIES = """
    zip tar gz tgz bz2 xz zst 7z rar jar war ear class so dll dylib exe o a lib pyc pyo wasm bin
    dat db sqlite parquet avro orc arrow csv tsv npy npz pkl onnx iso img deb rpm whl gem
"""
_KEYS_AND_LOGS = "pem crt cer der key p12 pfx jks keystore truststore asc sig lock sum swp log git"
_SUFFIXES = frozenset(f"{_PROGRAMS} {_PAGES} {_PICTURES} {_BINARIES} {_KEYS_AND_LOGS}".split())

_PROJECT_FILES = frozenset(
    "cdk.json cdktf.json cdk8s.yaml Pulumi.yaml Pulumi.yml sst.config.ts metadata.rb".split()
)
# Conventional names for infrastructure code. Other source code is out of scope and not opened.
_PROJECT_DIRECTORY = regex(
    r"(?i)(?:^|[/_-])(?:cdk|pulumi|iac|infra|infrastructure|constructs|stacks|recipes)[/_-]"
)
_LANGUAGES = (".ts", ".js", ".mjs", ".cjs", ".py", ".go", ".java", ".kt", ".cs", ".rb")
_SCRIPT_LANGUAGES = (".ps1", ".psm1", ".bat", ".cmd", ".groovy", ".py", ".rb", ".js", ".mjs", ".ts")
TEST_DATA = regex(
    r"(?i)^((?:.+/)?(?:__)?(?:fixtures?|test[-_]?data|snapshots?|src/test/resources)(?:__)?)/"
)
"""Matches a path in a directory of test inputs, which is the first group.

Such files are not deployed, and are often invalid on purpose.
"""

# `helm package` names archives NAME-VERSION.tgz; the version excludes charts such as kafka-ui.
_KAFKA_ARCHIVE = regex(r"[/-]kafka-v?\d[^/]*\Z")
_PACKED_CHART = regex(r"(?:^|/)charts/[^\W_][\w.+-]*\.tgz\Z")

_ANY = r"\[\^/\]\*"
_FIXED = rf"(?:(?!{_ANY})(?:\[\^?\]?(?:\\.|[^]\\])*\]|\\.|[^][/()\\]))+"
_BELOW = r"\(\?:/\.\+\)\?"
_ABOVE = r"\(\?:\.\+/\)\?"
_WILDCARDS = (
    (regex(f"(?:{_ANY}){{2,}}"), "[^/]*"),
    (regex(f"{_ANY}({_FIXED})(?={_ANY})"), r"(?>[^/]*?\1)"),
    (regex(f"{_BELOW}(.+?)(?={_BELOW})"), r"(?>(?:/.+?)??\1(?=/))"),
    (regex(rf"{_ABOVE}(.+?)(?={_BELOW}|\(\?>\(\?:/)"), r"(?>(?:.+?/)??\1(?=/))"),
)
"""Rewrites of pathspec's regexes for repeated `*` and `**` into atomic groups, so that untrusted
patterns cannot backtrack. They are equivalent: the earliest match leaves the most for the rest.
"""


def skips_directory(name: str, beside: Container[str]) -> bool:
    """Return whether to skip the directory `name`, given the names of its siblings."""
    return name in _DIRECTORIES or any(tool in beside for tool in _FILLED_BY.get(name, ()))


def is_cache(prefix: str, names: Container[str]) -> bool:
    """Return whether the directory `prefix` ("a/b/") with `names` is a cache or a virtualenv."""
    return any(
        name in names and pattern.search(_own_content(prefix + name))
        for name, pattern in _MARKERS.items()
    )


def skips_file(name: str) -> bool:
    """Return whether a file's extension rules out configuration, as for code and images."""
    return name.rpartition(".")[2].lower() in _SUFFIXES and "." in name


def is_program(path: str) -> bool:
    """Return whether the file is source code in a language of CDK, Pulumi or Chef."""
    return path.endswith(_LANGUAGES)


def is_script_program(path: str) -> bool:
    """Return whether the file is source code in a language in which people script deployments."""
    return path.endswith(_SCRIPT_LANGUAGES)


def is_infrastructure_project(prefix: str, names: Iterable[str]) -> bool:
    """Return whether programs below the directory `prefix` with `names` may deploy something."""
    return not _PROJECT_FILES.isdisjoint(names) or _PROJECT_DIRECTORY.search(prefix) is not None


def is_packed_chart(path: str) -> bool:
    """Return whether `path` is the archive of a subchart."""
    return path.endswith(".tgz") and _PACKED_CHART.search(path) is not None


def is_kafka_archive(path: str) -> bool:
    """Return whether the archive of a subchart is named like a chart of Kafka."""
    return _KAFKA_ARCHIVE.search(path) is not None


class PathMatcher(Protocol):
    """A set of files and directories."""

    def match(self, path: str) -> bool:
        """Return whether a report path is in the set. A directory's path ends with "/"."""


class Excluded:
    """The user's exclusions, in .gitignore syntax."""

    def __init__(self, patterns: Iterable[str] = (), others: Sequence[PathMatcher] = ()) -> None:
        """Compile `patterns` relative to the working directory. Raises UsageError if invalid."""
        lines = [line for line in patterns if line.strip()]
        self._patterns = [*others, *([PathPatterns(lines)] if lines else [])]

    def ignores(self, path: str) -> bool:
        """Return whether `path` or a parent is excluded. A directory's path ends with "/"."""
        return bool(self._patterns) and any(patterns.match(path) for patterns in self._patterns)


class PathPatterns:
    """Patterns as in the .gitignore file of `directory`, the working directory by default.

    Raises UsageError for one that is broken.
    """

    def __init__(self, lines: Iterable[str], directory: str = "") -> None:
        lines = list(lines)
        for line in lines:
            if not _is_pattern(line):
                raise UsageError(
                    f"'{line}' is not a valid path pattern", remedy="use .gitignore syntax"
                )
        self._spec = _spec(map(paths.composed, lines))
        self._directory = "" if directory == paths.working_directory() else directory
        self._lines = lines

    def __str__(self) -> str:
        return ", ".join(self._lines)

    def includes(self, other: PathPatterns) -> bool:
        """Return whether the lines alone show that it matches every path that `other` does."""
        if self._directory != other._directory:
            return False
        if any(line.startswith("!") for line in self._lines):
            return self._lines == other._lines
        return set(other._lines) <= set(self._lines)

    def match(self, path: str) -> bool:
        """Return whether the patterns match a report path or one of its parents."""
        if self._directory:
            end = "/" if path.endswith("/") else ""
            path = paths.relative(path, self._directory) + end
        return self._spec.match_file(paths.composed(path))


def _own_content(path: str) -> bytes:
    """Read a file; return no bytes if it is unreadable or a link."""
    try:
        return b"" if disk.is_link(path) else disk.content(path)
    except OSError, InputError:
        return b""


def _is_pattern(line: str) -> bool:
    try:
        return any(pattern.include is not None for pattern in _spec([line]).patterns)
    except ValueError, re.error:
        return False


def _spec(lines: Iterable[str]) -> GitIgnoreSpec:
    """Compile patterns without catastrophic backtracking. Raises ValueError or re.error."""
    from pathspec import GitIgnoreSpec

    patterns = []
    for pattern in GitIgnoreSpec.from_lines(lines).patterns:
        if pattern.regex is not None:
            text = pattern.regex.pattern
            for wildcards, bounded in _WILDCARDS:
                text = wildcards.sub(bounded, text)
            pattern = type(pattern)(re.compile(text), pattern.include)
        patterns.append(pattern)
    return GitIgnoreSpec(patterns)
