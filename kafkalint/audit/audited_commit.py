"""The Git commit that a report is about."""

import posixpath
from collections.abc import Sequence
from dataclasses import replace

from kafkalint.audit import policy
from kafkalint.audit.options import Options
from kafkalint.core import paths
from kafkalint.core.errors import InputError
from kafkalint.engine.report import Report
from kafkalint.workspace import disk, git


def with_commit(report: Report, checked: Sequence[str], options: Options) -> Report:
    """Return the report with the commit of the checked paths, if one repository has them all.

    The ID ends in "-dirty" if a file that was read differs from that commit, or is not in it. A
    policy or a rule in another repository does not count.
    """
    repositories = {disk.repository(disk.real_path(path)) for path in checked}
    if len(repositories) != 1 or "" in repositories:
        return report
    (repository,) = repositories
    settings = [file.path for file in policy.files(options.configuration)]
    settings.append(report.register.baseline)
    settings += (rule.path for rule in report.rules if not rule.built_in)
    files = set(map(disk.real_path, report.used_paths))
    for path in map(disk.real_path, filter(disk.exists, settings)):
        if disk.repository(path) == repository:
            files.add(path)

    try:
        commit = git.commit("HEAD", repository)
        date = commit and git.commit_date(commit, repository)
        if commit and not all(_is_committed(path, repository, commit) for path in files):
            commit += "-dirty"
    except InputError:
        return report
    return replace(report, register=report.register._replace(commit=commit, commit_date=date))


def _is_committed(path: str, repository: str, commit: str) -> bool:
    """Return whether a commit, or a submodule in it, has a file with its present content."""
    tree = git.tree(repository, commit)
    directory = ""
    for name in paths.relative(path, repository).split("/"):
        entry = tree.get(directory, {}).get(name)
        if entry is None:
            return False
        directory = posixpath.join(directory, name)
        if entry.mode == git.SUBMODULE:
            return _is_committed(path, paths.join(repository, directory), entry.object_id)
    try:
        return entry is not None and git.is_blob(disk.content(path), entry.object_id)
    except InputError, OSError:
        return False
