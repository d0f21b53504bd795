"""Reads and writes baseline files."""

from collections.abc import Container, Iterable
from dataclasses import replace

import msgspec

from kafkalint.core import paths as local_paths
from kafkalint.core.errors import EncodingError, InputError, UsageError
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.visible import visible_json
from kafkalint.engine.baseline.accepting import Baseline
from kafkalint.engine.baseline.entries import Known
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.syntax.text import UNDECODED, Text
from kafkalint.workspace import commits, disk, locks, writing
from kafkalint.workspace.text_cache import decode_file

VERSION = 1


class ChangedError(UsageError):
    """A baseline file has changed since it was read."""


class _File(msgspec.Struct):
    """The JSON structure of a baseline file."""

    version: int
    files: frozenset[str]
    findings: tuple[Known, ...]
    units: frozenset[str] = frozenset()
    clusters: frozenset[str] = frozenset()


def empty(path: str, mandatory: Container[str] = ()) -> Baseline:
    """Return a baseline without findings for the file at `path`."""
    directory = local_paths.parent(path) or "."
    return Baseline(
        source=phrase("finding.in-baseline", path=path),
        directory=directory,
        path=path,
        mandatory=mandatory,
    )


def write(baseline: Baseline) -> None:
    """Write a baseline to its file, one entry per line.

    Raises:
        ChangedError: The file no longer holds what was read from it, and is left as it is.
        UsageError: It cannot be written.
    """
    sections = {
        "version": str(VERSION),
        "files": _listed(sorted(baseline.files)),
        "units": _listed(sorted(baseline.units)),
        "clusters": _listed(sorted(baseline.clusters)),
        "findings": _listed(baseline.findings),
    }
    members = ",\n".join(f'"{name}": {value}' for name, value in sections.items())
    text = f"{{\n{members}\n}}\n"
    try:
        with locks.locked(baseline.path):
            if _stored_content(baseline.path) != baseline.stored:
                raise ChangedError(
                    "changed while it was being updated",
                    path=baseline.path,
                    remedy="run the command again",
                )
            writing.write(baseline.path, text)
    except OSError as problem:
        raise UsageError(
            f"cannot be written: {disk.error_message(problem)}", path=baseline.path
        ) from None


def _listed(items: Iterable[object]) -> str:
    lines = [visible_json(msgspec.json.encode(item).decode()) for item in items]
    return "[\n" + ",\n".join(lines) + "\n]" if lines else "[]"


def read(path: str, revision: str = "", mandatory: Container[str] = ()) -> Baseline:
    """Load a baseline file, from a Git `revision` if given. Raises UsageError if it is invalid."""
    known = empty(path, mandatory)
    content = _content(path)
    if revision:
        committed = commits.committed(revision, path)
        if committed != content:
            message = phrase("comparison.baseline-changes-ignored", revision=revision)
            known = replace(known, notices=(Notice("suppression", known.path, 0, message),))
        content = committed
    elif content is None:
        message = phrase("suppression.baseline-missing", path=known.path)
        known = replace(known, notices=(Notice("suppression", known.path, 0, message),))
    if content is None:
        return known
    return _parsed(content, known)


def read_for_update(path: str, mandatory: Container[str] = ()) -> Baseline:
    """Load the baseline that is about to be overwritten. The file may be missing or blank.

    Raises:
        UsageError: The file is invalid, so that writing it would lose what it holds.
    """
    known = empty(path, mandatory)
    try:
        content = _stored_content(path)
        if content and content.strip():
            return _parsed(content, known)
        return replace(known, stored=content)
    except UsageError as problem:
        remedy = problem.remedy or "repair the file to keep its entries, or delete it"
        raise UsageError(problem.message, path=path, remedy=remedy) from None


def _stored_content(path: str) -> bytes | None:
    if writing.is_stream(path):  # Reading a device such as /dev/stdout could block.
        return None
    return _content(path)


def _content(path: str) -> bytes | None:
    try:
        return disk.content(path)
    except FileNotFoundError:
        return None
    except InputError as problem:
        raise UsageError(problem.message, path=path) from None


def _check_encoding(text: Text) -> None:
    if byte := UNDECODED.search(text.content):
        line = text.content.count("\n", 0, byte.start()) + 1
        raise EncodingError(text.path, line)


def _parsed(content: bytes, empty: Baseline) -> Baseline:
    try:
        text = decode_file(empty.path, content)
        _check_encoding(text)
        file = msgspec.json.decode(text.content, type=_File)
        severities = {known.severity for known in file.findings}
        if not severities <= {severity.word for severity in Severity}:
            raise msgspec.DecodeError("unknown severity")
    except InputError as problem:
        raise UsageError(f"is not a baseline: {problem.message}", path=empty.path) from None
    except msgspec.DecodeError as problem:
        raise UsageError(f"is not a baseline: {problem}", path=empty.path) from None
    if file.version != VERSION:
        raise UsageError(
            "was written by another version of kafkalint",
            path=empty.path,
            remedy="use that version, or delete the file and write it again",
        )
    return replace(
        empty,
        findings=file.findings,
        files=file.files,
        units=file.units,
        clusters=file.clusters,
        stored=content,
    )
