"""Revision of the notices about files whose cluster another reader has audited."""

import re
from collections.abc import Iterable, Iterator, Sequence

from kafkalint.core.notices import Notice
from kafkalint.core.paths import directory_of
from kafkalint.core.phrases import Argument
from kafkalint.core.prefixes import common_prefix
from kafkalint.core.regex import regex
from kafkalint.model import Cluster
from kafkalint.readers.unsupported_formats.catalogue import FORMATS, USER_DATA
from kafkalint.readers.unsupported_formats.format import PROPERTY_FILES, SETS_UP_BROKER, Format

_NODE_TEMPLATE = regex(r"\.(?:properties|ya?ml)\.\w+\Z")


def revise_notices(notices: Iterable[Notice], clusters: Sequence[Cluster]) -> Iterator[Notice]:
    """Yield the notices, except those of this reader about the sources of audited clusters."""
    forms: dict[Argument, Format] = {form.title: form for form in FORMATS}
    own: list[tuple[Format, Notice]] = []
    of_machines: list[Notice] = []
    for notice in notices:
        reason = notice.find("input.unread-format")
        if reason and reason.value("title") in forms:
            own.append((forms[reason.value("title")], notice))
        elif notice.find("machine.unread"):
            of_machines.append(notice)
        else:
            yield notice

    of_machines = _without_repeats(of_machines, clusters)
    own = list(_without_evaluated(own, of_machines, clusters))
    own += [(USER_DATA, notice) for notice in of_machines]
    remaining = list(_without_audited(own, clusters))
    for form, notice in remaining:
        if form.is_spread_over_files:
            paths = [other.path for other_form, other in remaining if other_form is form]
            notice = notice._replace(deployment=_common_directory(paths))
        yield notice


def _without_repeats(of_machines: Sequence[Notice], clusters: Sequence[Cluster]) -> list[Notice]:
    """Drop the notices of plans and states that withhold a script which the sources show."""
    withheld = [notice for notice in of_machines if notice.find("machine.may-run")]
    shown = [notice for notice in of_machines if notice not in withheld]
    directories = {notice.deployment for notice in shown}
    for cluster in clusters:
        if cluster.source.scripts:
            directories.update(stack.path for stack in cluster.source.stacks)
    return shown + [notice for notice in withheld if directory_of(notice.path) not in directories]


def _without_evaluated(
    notices: Iterable[tuple[Format, Notice]],
    of_machines: Sequence[Notice],
    clusters: Sequence[Cluster],
) -> Iterator[tuple[Format, Notice]]:
    """Yield the notices, except those about scripts that the reader of machines has evaluated."""
    scripts = {notice.path for notice in of_machines}
    directories = {*map(directory_of, scripts), *(notice.deployment for notice in of_machines)}
    for cluster in clusters:
        scripts |= cluster.source.scripts
        if cluster.source.scripts and cluster.source.reader == "terraform-json":
            directories.add(directory_of(cluster.anchor.path))  # A plan supersedes its sources.

    for form, notice in notices:
        is_evaluated = (form.sets_up_machines or form.is_script) and notice.path in scripts
        is_in_stack = form.sets_up_machines and notice.deployment in directories
        if not is_evaluated and not is_in_stack:
            yield form, notice


def _common_directory(paths: Iterable[str]) -> str:
    return "/".join(common_prefix([path.split("/")[:-1] for path in paths])) or "."


def _without_audited(
    notices: Iterable[tuple[Format, Notice]], clusters: Sequence[Cluster]
) -> Iterator[tuple[Format, Notice]]:
    inputs = {path for cluster in clusters if cluster.unit for path in cluster.unit.files}
    node_files = {node.anchor.path for cluster in clusters for node in cluster.nodes}
    for form, notice in notices:
        is_read = notice.path in node_files
        if is_read and _NODE_TEMPLATE.search(notice.path):
            continue  # a template of properties or of a Compose file that another reader evaluated
        if notice.path.startswith(tuple(_covered_directories(form, notice, clusters))):
            yield form, notice._replace(kind="skipped")  # the output may be incomplete or outdated
        elif notice.path not in inputs:
            yield form, notice


def _covered_directories(
    form: Format, notice: Notice, clusters: Sequence[Cluster]
) -> Iterator[str]:
    for reader, pattern in form.outputs:
        if (reader, pattern) == PROPERTY_FILES and notice.find(SETS_UP_BROKER.key):
            continue
        paths = (
            path
            for cluster in clusters
            if cluster.source.reader == reader
            for path in cluster.files
        )
        yield from (path[: match.start()] for path in paths if (match := re.search(pattern, path)))
