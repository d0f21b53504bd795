"""What a walk leaves out: folders and files that hold no deployment.

A path that the user names is never left out. Folders go by their names alone where the name
has no other use; `build`, `target`, `vendor` only where the tool that fills them is
seen beside them, because people keep deployments in folders of those names too.
"""

from __future__ import annotations

import os
import re
from collections.abc import Container, Iterable, Sequence
from typing import TYPE_CHECKING

from kafkalint.core.errors import InputError, UsageError
from kafkalint.core.regex import regex
from kafkalint.workspace import disk

if TYPE_CHECKING:
    from pathspec import GitIgnoreSpec

_FOLDERS = frozenset(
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
    "vendor": ("go.mod", "composer.json", "Gemfile"),
}
"""A folder's name, and the files beside it of which any shows that a tool fills it."""

BUILT = frozenset({"build", "target"})
"""Build output of a project: it is not committed, so a folder that Git tracks does not count."""

_MARKERS = {
    "CACHEDIR.TAG": re.compile(rb"\ASignature: 8a477f597d28d172789f06886806bc55"),
    "pyvenv.cfg": re.compile(rb"(?m)^\s*home\s*="),
}
"""Files that say of the folder they are in what it is, and what they begin with or hold: a cache
(bford.info/cachedir), a virtualenv (PEP 405)."""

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

_PACKED_CHART = regex(r"(?:^|/)charts/(?:[\w.-]*-)?kafka-v?\d[\w.+-]*\.tgz\Z")

_ANY = r"\[\^/\]\*"
_FIXED = rf"(?:(?!{_ANY})(?:\[\^?\]?(?:\\.|[^]\\])*\]|\\.|[^][/()\\]))+"
_BELOW, _ABOVE = r"\(\?:/\.\+\)\?", r"\(\?:\.\+/\)\?"
_WILDCARDS = (
    (regex(f"(?:{_ANY}){{2,}}"), "[^/]*"),
    (regex(f"{_ANY}({_FIXED})(?={_ANY})"), r"(?>[^/]*?\1)"),
    (regex(f"{_BELOW}(.+?)(?={_BELOW})"), r"(?>(?:/.+?)??\1(?=/))"),
    (regex(rf"{_ABOVE}(.+?)(?={_BELOW}|\(\?>\(\?:/)"), r"(?>(?:.+?/)??\1(?=/))"),
)
"""What pathspec makes of `*` and `**` where another one follows, and the same without a way back:
the first place that fits leaves the most for what follows. A stranger may have written them."""


def skips_folder(name: str, beside: Container[str]) -> bool:
    """Whether the folder `name` holds no deployment; `beside` are the names next to it."""
    return name in _FOLDERS or any(tool in beside for tool in _FILLED_BY.get(name, ()))


def is_cache(prefix: str, names: Container[str]) -> bool:
    """Whether the folder `prefix` ("a/b/"), which holds `names`, is a cache or a virtualenv."""
    return any(
        name in names and pattern.search(_own_content(prefix + name))
        for name, pattern in _MARKERS.items()
    )


def skips_file(name: str) -> bool:
    """Whether a file of this name is no configuration: a program, a picture, an archive…"""
    return name.rpartition(".")[2].lower() in _SUFFIXES and "." in name


def is_packed_chart(path: str) -> bool:
    """Whether it is an archive of a Helm chart for Kafka that another chart installs."""
    return _PACKED_CHART.search(path) is not None


class Excluded:
    """What the user leaves out: patterns as in a .gitignore file, each with its folder."""

    def __init__(self, patterns: Iterable[str] = (), others: Sequence[PathPatterns] = ()) -> None:
        """`patterns` start from the working directory. Raises UsageError for a broken one."""
        lines = [line for line in patterns if line.strip()]
        self._patterns = [*others, *([PathPatterns(lines)] if lines else [])]

    def ignores(self, path: str) -> bool:
        """Whether `path` or a folder around it is left out; that of a folder ends with "/"."""
        return any(patterns.match(path) for patterns in self._patterns)


class PathPatterns:
    """Patterns as in the .gitignore file of `folder`, the working directory by default.

    Raises UsageError for one that is broken.
    """

    def __init__(self, lines: Iterable[str], folder: str = "") -> None:
        lines = list(lines)
        for line in lines:
            if not _is_pattern(line):
                raise UsageError(
                    f"'{line}' is not a valid path pattern", remedy="use .gitignore syntax"
                )
        self._spec = _spec(lines)
        self._folder = "" if folder == os.getcwd() else folder
        self._lines = lines

    def __str__(self) -> str:
        return ", ".join(self._lines)

    def match(self, path: str) -> bool:
        """Whether they match `path`, as it is in the report, or a folder around it."""
        if self._folder:
            end = "/" if path.endswith("/") else ""
            path = os.path.relpath(path, self._folder).replace(os.sep, "/") + end
        return self._spec.match_file(path)


def _own_content(path: str) -> bytes:
    """The content of the file `path`; empty where there is none, or a link, as Git has it."""
    try:
        return b"" if disk.is_link(path) else disk.content(path)
    except (OSError, InputError):
        return b""


def _is_pattern(line: str) -> bool:
    try:
        return any(pattern.include is not None for pattern in _spec([line]).patterns)
    except (ValueError, re.error):
        return False


def _spec(lines: Iterable[str]) -> GitIgnoreSpec:
    """The patterns of `lines`, which take little time on any path. Raises ValueError, re.error."""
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
