"""The configuration for each revision of a pull request.

The settings come from the trusted revision, so that a change cannot relax its own check. Each
revision supplies its clusters and its suppressions.
"""

from collections.abc import Set
from dataclasses import replace

from kafkalint.audit.configuration import Configuration, parse
from kafkalint.audit.declarations import Declaration, is_within
from kafkalint.workspace import disk
from kafkalint.workspace.tracked_files import TrackedFiles


def for_base(trusted: Configuration, content: bytes) -> Configuration:
    """Return the trusted settings with the clusters and suppressions of the base's `content`.

    Raises:
        FileError: That version is invalid.
    """
    base = parse(trusted.path, trusted.directory, content)
    values = trusted.values
    if base.discovers:
        values = replace(values, discover="true")
    return replace(
        trusted, values=values, entries=base.clusters, revision_suppressions=base.suppressions
    )


def first_entries(
    head: Configuration, base: Configuration, passed: Set[str]
) -> dict[str, Declaration]:
    """Return the added entries with inputs for files that `base` leaves to discovery.

    They describe what is already deployed. Their environments and declarations are new, and so are
    the inputs that the change `passed`: the names of variables and workspaces, and paths.
    """
    if not base.discovers:
        return {}
    declared_in_base: list[str] = []
    for entry in base.clusters.values():
        declared_in_base += entry.paths

    entries = {}
    for name, entry in head.clusters.items():
        has_inputs = bool(entry.variables or entry.input_files or entry.workspace)
        if name in base.clusters or entry.patterns or not has_inputs:
            continue
        if any(is_within(path, declared_in_base) for path in entry.paths):
            continue
        if all(map(disk.exists, entry.files)):
            entries[name] = replace(_without(entry, passed), environment=None, declared={})
    return entries


def _without(entry: Declaration, inputs: Set[str]) -> Declaration:
    return replace(
        entry,
        variables={name: value for name, value in entry.variables.items() if name not in inputs},
        var_files=tuple(path for path in entry.var_files if path not in inputs),
        values=tuple(path for path in entry.values if path not in inputs),
        workspace="" if entry.workspace in inputs else entry.workspace,
    )


def for_head(trusted: Configuration, content: bytes) -> Configuration:
    """Return the trusted settings with the paths, inputs and suppressions of the head.

    A cluster whose entry is deleted is audited for as long as its files exist.

    Raises:
        FileError: That version is invalid, or adds a file that Git does not track.
    """
    head = parse(trusted.path, trusted.directory, content)
    _reject_untracked_files(trusted, head)
    deleted = [entry for name, entry in trusted.clusters.items() if name not in head.clusters]
    entries = {}
    for name, entry in head.clusters.items():
        base = trusted.clusters.get(name) or _pop_renamed(deleted, entry)
        if base is None:
            entries[name] = replace(entry, declared={})
        else:
            entries[name] = replace(
                entry,
                environment=base.environment,
                kafka_version=base.kafka_version,
                declared=base.declared,
            )
    for entry in deleted:
        if all(path in entry.patterns or disk.exists(path) for path in entry.files):
            entries[entry.name] = entry
    return with_suppressions_of(replace(trusted, entries=entries), head)


def with_suppressions_of(trusted: Configuration, head: Configuration) -> Configuration:
    """Return the trusted settings with the suppressions of the file that replaces them."""
    return replace(trusted, revision_suppressions=head.suppressions, head=head)


def head_only_suppresses(trusted: Configuration) -> bool:
    """Return whether the head's version differs in nothing but `suppress`."""
    if trusted.head is None:
        return False
    trusted_values = replace(trusted.values, suppress=())
    head_values = replace(trusted.head.values, suppress=())
    return vars(trusted_values) == vars(head_values)


def _reject_untracked_files(trusted: Configuration, head: Configuration) -> None:
    """Raise FileError if `head` adds an untracked file, which can hold the CI job's secrets."""
    trusted_files: set[str] = set()
    for entry in trusted.clusters.values():
        trusted_files.update(entry.files, entry.alerts)
    tracked = TrackedFiles()
    root = disk.real_path(trusted.directory)
    for name, entry in head.clusters.items():
        added = {*entry.files, *entry.alerts} - trusted_files
        for path in filter(disk.exists, added):
            real_path = disk.real_path(path)
            if real_path != root and not tracked.holds(real_path):
                raise head.source.error(("clusters", name), f"Git does not track {path}", key=name)


def _pop_renamed(deleted: list[Declaration], added: Declaration) -> Declaration | None:
    """Remove and return the deleted entry that has the files and the workspace of an added one."""
    for entry in deleted:
        if entry.files == added.files and entry.workspace == added.workspace:
            deleted.remove(entry)
            return entry
    return None
