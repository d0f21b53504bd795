"""What to do after an audit that found no cluster."""

from collections.abc import Iterator, Sequence

from kafkalint.audit import input_hints
from kafkalint.audit.options import Options
from kafkalint.audit.reading import Parts
from kafkalint.core import paths as local_paths
from kafkalint.core.errors import InputError
from kafkalint.core.notices import Notice, hint
from kafkalint.core.phrases import phrase
from kafkalint.core.render_commands import advised_pipeline
from kafkalint.core.values import PIPED
from kafkalint.readers.helm.dependencies import chart_index
from kafkalint.workspace import disk
from kafkalint.workspace.workspace import as_utf8, report_path

_MAX_OPENED_FILES = 200
_MAX_PARENTS = 3


def hints(
    units: Sequence[Parts], notices: Sequence[Notice], options: Options
) -> tuple[Notice, ...]:
    """Return the commands for the files that were seen, and what kafkalint looks for.

    Files whose notice has a command get no second one. If something could not be read, that is the
    likely cause, so only the sources of other deployments get a hint.

    Args:
        units: The parts of all units of the audit.
        notices: The notices from reading and linking them.
        options: The options of the audit.
    """
    advised = {notice.path for notice in notices if advised_pipeline(notice)}
    failures = [notice for notice in notices if notice.kind in ("unreadable", "bug")]
    reported = advised | {notice.path for notice in failures}
    requested = [parts for parts in units if parts.unit.is_requested]

    result: list[Notice] = []
    for parts in requested:
        output_hints = list(_output_hints(parts, advised, options))
        result += output_hints
        searches_parents = not output_hints and not reported
        result += _source_hints(parts, reported, searches_parents)
    if not requested:
        result.append(hint(phrase("nothing.undeclared"), options.configuration.path))
    elif not failures:
        result += [hint(phrase("nothing.looks-for")), hint(phrase("nothing.running-cluster"))]
    return tuple(dict.fromkeys(result))


def _output_hints(parts: Parts, advised: set[str], options: Options) -> Iterator[Notice]:
    for path, content in _possible_outputs(parts, options):
        names = {path}
        if path == PIPED:
            # Readers know piped input under a name with an extension.
            names.update(parts.unit.contents)
        if not advised.isdisjoint(names):
            continue
        is_named = path in parts.named_files
        found = input_hints.output_hint(path, as_utf8(content), is_named)
        if found:
            yield found


def _possible_outputs(parts: Parts, options: Options) -> Iterator[tuple[str, bytes]]:
    """Yield the path and content of each file that may hold the output of a tool."""
    if parts.unit.is_piped:
        piped = options.stdin or b""
        if len(piped) <= disk.size_limit(piped):
            yield PIPED, piped
        return
    yield from parts.unit.contents.items()
    named = [path for path in parts.seen_files if path in parts.named_files]
    saved = sorted(filter(input_hints.may_be_output, parts.seen_files), key=len)
    candidates = list(dict.fromkeys(named + saved))
    for path in candidates[:_MAX_OPENED_FILES]:
        try:
            yield path, parts.boundary.content(path)
        except InputError, OSError:
            continue


def _source_hints(parts: Parts, reported: set[str], searches_parents: bool) -> list[Notice]:
    """Return the hints for the unit's files, or else for the project that contains them."""
    paths = list(input_hints.unreported_sources(parts.seen_files, reported))
    charts = chart_index(parts.files)
    found = list(input_hints.source_hints(paths, charts))
    if found or not searches_parents or not parts.unit.paths:
        return found

    first_path = report_path(parts.unit.paths[0])
    for parent in local_paths.parents(first_path)[:_MAX_PARENTS]:
        directory = "" if parent == "." else parent
        siblings = parts.boundary.files_in(directory)
        included = [path for path in siblings if not parts.excluded.ignores(path)]
        found = list(input_hints.source_hints(included, charts))
        if found:
            return found
    return []
