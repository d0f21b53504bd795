"""What the files that kafkalint cannot evaluate mean for a pull request.

Only what the change adds makes its check incomplete. The rest is a notice, which says so if the
change edits those files.
"""

from collections.abc import Callable, Iterator, Sequence
from pathlib import PurePath

from kafkalint.core.notices import UNCHECKED_EDIT, Notice
from kafkalint.core.phrases import joined, phrase
from kafkalint.core.regex import regex
from kafkalint.engine.comparison import Comparison, input_paths
from kafkalint.engine.comparison.coverage import counterparts_in_base, is_used, selecting_files
from kafkalint.engine.comparison.pairing import unread_release
from kafkalint.engine.findings import FOR_PRODUCTION
from kafkalint.workspace.environment_files import (
    development_directory,
    environment_of_file,
    environment_word,
)

_DOCUMENTATION = regex(
    r"(?i)\.(?:md|mdx|markdown|rst|adoc|asciidoc|png|jpe?g|gif|svg|pdf|drawio)\Z"
    r"|(?:^|/)(?:readme|changelog|contributing|licen[cs]e|notice|notes|codeowners)(?:\.txt)?\Z"
    r"|(?:^|/)docs?/.*\.(?:txt|html)\Z"
)
"""Prose and pictures. Any other file, even in `docs`, may be an input of a deployment."""

type ChangedPaths = Callable[[], Sequence[str] | None]
"""Returns the added, edited and deleted files, or None if Git cannot list them."""


def revised_notices(comparison: Comparison, changed_paths: ChangedPaths) -> list[Notice]:
    """Return the notices of the head as they apply to the change, and those on what it removes."""
    notices = [_revised(comparison, notice, changed_paths) for notice in comparison.head.notices]
    return [*notices, *_removals(comparison, changed_paths), *_raised_pins(comparison)]


def _revised(comparison: Comparison, notice: Notice, changed_paths: ChangedPaths) -> Notice:
    if notice.kind == "unreadable" and _is_outgrown_pin(comparison, notice):
        return _about_edit(notice)
    if _is_old_read_error(comparison, notice):
        paths = changed_paths()
        if paths is None or _may_hide_change(comparison, notice, paths):
            return _about_edit(notice)
        remark = phrase("comparison.unread-in-base", revision=comparison.revision)
        return notice._replace(
            kind="skipped", text=phrase("list.with-remark", text=notice.text, remark=remark)
        )
    if notice.deployment and not _may_be_production(comparison, notice):
        return _about_edit(notice)
    if _is_part_of_old_deployment(comparison, notice):
        return _about_edit(notice)
    is_passed_over = notice.kind == "skipped" and _unread_format(notice)
    if is_passed_over and notice.path in comparison.changes:
        return _about_edit(notice)  # such as a program whose saved output was checked instead
    return notice


def _is_outgrown_pin(comparison: Comparison, notice: Notice) -> bool:
    """Return whether a local chart stood in for the chart of an unchanged release in the base."""
    release = unread_release(notice)
    if not release or release in comparison.changes:
        return False
    return any(release in base.files for base in comparison.pairing.not_removed)


def _unread_format(notice: Notice) -> str:
    """Return what a notice about an unread kind of deployment shares with others of it, or ""."""
    return str(notice.find("input.unread-format")) or notice.find("machine.unread").key


def _about_edit(notice: Notice) -> Notice:
    # A comment shows the results of the comparison, but not what is skipped.
    return notice._replace(kind="compared", text=joined(": ", (UNCHECKED_EDIT, notice.text)))


def _may_be_production(comparison: Comparison, notice: Notice) -> bool:
    if comparison.head.environment in FOR_PRODUCTION:
        return True
    path = notice.deployment  # Several environments can share a script.
    if not environment_word(path):
        path = notice.path
    if environment := environment_of_file(path):
        return environment in FOR_PRODUCTION
    return not development_directory(path)


def _is_part_of_old_deployment(comparison: Comparison, notice: Notice) -> bool:
    """Return whether a file joins a deployment that the base has in the same unread format."""
    kind = _unread_format(notice)
    if not kind or not notice.deployment:
        return False
    return any(
        old.deployment == notice.deployment and _unread_format(old) == kind
        for old in comparison.base.notices
    )


def _is_further_user(comparison: Comparison, notice: Notice) -> bool:
    """Return whether a new deployment uses a file that others have used in the base."""
    users = {old.deployment for old in counterparts_in_base(comparison, notice)}
    if not notice.deployment or notice.deployment in users:
        return False
    # If a previous user is gone, this may be the same one in another directory.
    return bool(users) and users <= comparison.head.unchecked_deployments


def _removals(comparison: Comparison, changed_paths: ChangedPaths) -> Iterator[Notice]:
    """Yield a notice for each deployment that was not checked, and that the head does not show."""
    for notice in comparison.base.notices:
        if not _is_gone(comparison, notice):
            continue
        if notice.path in (changed_paths() or ()):
            removal = phrase("comparison.unchecked-removal", revision=comparison.revision)
            yield _about_edit(Notice("compared", notice.path, 0, removal))


def _raised_pins(comparison: Comparison) -> Iterator[Notice]:
    """Yield a notice for each release that only the head can evaluate, because of its version."""
    files = set().union(*(cluster.files for cluster in comparison.pairing.repinned))
    for path in sorted(files.intersection(map(unread_release, comparison.base.notices))):
        reason = phrase("comparison.unread-chart-version", revision=comparison.revision)
        yield _about_edit(Notice("compared", path, 0, reason))


def _is_gone(comparison: Comparison, notice: Notice) -> bool:
    """Return whether the head neither reports nor reads what a notice of the base is about."""
    head = comparison.head
    remaining = {other.path for other in head.notices}
    # The file with a module's call may declare other clusters, which prove nothing about it.
    if not notice.find("terraform.module-not-evaluated"):
        if not notice.deployment or notice.deployment in head.unchecked_deployments:
            return False
        remaining.update(*(cluster.used_files for cluster in head.clusters))
    return notice.path not in map(comparison.base_path, remaining)


def _is_old_read_error(comparison: Comparison, notice: Notice) -> bool:
    """Return whether a notice of the head is about a file that the base could not read either."""
    if notice.kind != "unreadable" or not notice.path:
        return False
    if _unread_format(notice) and _is_further_user(comparison, notice):
        return False
    counterparts = counterparts_in_base(comparison, notice)
    base_path = comparison.base_path(notice.path)
    was_partly_read = is_used(comparison.base, base_path)
    if base_path in comparison.base.used_paths and not was_partly_read:
        return bool(counterparts)
    # Such a file can have several errors: the configuration has one for each missing cluster.
    return any(counterpart.message == notice.message for counterpart in counterparts)


def _may_hide_change(comparison: Comparison, notice: Notice, changed_paths: Sequence[str]) -> bool:
    """Return whether a file that neither revision can evaluate may concern the change.

    That is so if the change edits its directory, its project or a cluster that uses it. Its other
    inputs are unknown, so a changed file that is named after Kafka and belongs to no cluster counts
    too. Documentation does not, and neither do the values of another deployment.
    """
    clusters = comparison.head.clusters
    for cluster in clusters:
        if notice.path in input_paths(cluster) and comparison.is_edited(cluster):
            return True

    areas = [PurePath(notice.path).parent, PurePath(notice.deployment or notice.path)]
    attributed = set().union(*map(input_paths, (*comparison.base.clusters, *clusters)))
    alternatives = selecting_files(comparison.head)
    if notice.path not in alternatives:
        alternatives = set()
    for path in changed_paths:
        if path != notice.path and (path in alternatives or _DOCUMENTATION.search(path)):
            continue
        if any(map(PurePath(path).is_relative_to, areas)):
            return True
        if "kafka" in path.lower() and path not in attributed:
            return True
    return False
