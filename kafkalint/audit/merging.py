"""One report for running clusters that were audited separately."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from itertools import chain

from kafkalint.audit.options import Options
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, verbatim
from kafkalint.core.unknown_reasons import because
from kafkalint.engine.findings import Environment
from kafkalint.engine.report import Report


def merge_reports(reports: Mapping[str, Report], options: Options) -> Report:
    """Return one report with the results of all `reports`.

    Args:
        reports: At least one report, by the name of its declared cluster. No baseline or base
            revision may have been applied to it.
        options: The options that the audits have in common.
    """
    parts = list(reports.values())

    def concatenated[T](field: Callable[[Report], Iterable[T]]) -> tuple[T, ...]:
        return tuple(chain.from_iterable(map(field, parts)))

    # Every field is listed, even with its default: a test fails if a new one is missing here.
    return Report(
        environment=options.environment,
        chosen_by=options.environment_chosen_by,
        is_fleet=True,
        rules=max((part.rules for part in parts), key=len),
        clusters=concatenated(lambda part: part.clusters),
        unread=concatenated(lambda part: part.unread),
        findings=concatenated(lambda part: part.findings),
        deselected=concatenated(lambda part: part.deselected),
        implied=concatenated(lambda part: part.implied),
        changes=concatenated(lambda part: part.changes),
        undecided=concatenated(lambda part: part.undecided),
        passed=concatenated(lambda part: part.passed),
        hints=concatenated(lambda part: part.hints),
        excludable=frozenset(),
        optional=frozenset(),
        notices=_notices(reports),
        environments=_union(map(_environments, parts)),
        checklists=_union(part.checklists for part in parts),
        histories=_union(part.histories for part in parts),
        inputs=_union(part.inputs for part in parts),
        used_paths=frozenset(concatenated(lambda part: part.used_paths)),
        texts=_quotable_texts(parts),
        configuration_file=options.configuration.file,
        matching_entries=parts[0].matching_entries,
        register=parts[0].register,
        is_in_repository=parts[0].is_in_repository,
        hide=partial(_apply_all, [part.hide for part in parts]),
        hide_prose=partial(_apply_all, [part.hide_prose for part in parts]),
        hide_finding=partial(_apply_all, [part.hide_finding for part in parts]),
        is_secret=lambda value: any(part.is_secret(value) for part in parts),
        hide_line=partial(_hide_line, parts),
        # These serve comparisons with a baseline or a base revision.
        compose_default=None,
        has_base=False,
        commit_state="none",
        untracked_paths=(),
        affected=None,
        unchecked_parts=(),
        known_from=NO_REASON,
        unconfigured_baseline="",
    )


def _notices(reports: Mapping[str, Report]) -> list[Notice]:
    """Return each notice once, with the name of its cluster unless it is about a file."""
    notices = []
    for name, report in reports.items():
        for notice in report.notices:
            if not notice.path:
                notice = notice._replace(text=because(verbatim(name), notice.text))
            notices.append(notice)
    return list(dict.fromkeys(notices))


def _environments(report: Report) -> dict[int, Environment]:
    return {id(cluster): report.environment_of(cluster) for cluster in report.clusters}


def _quotable_texts(reports: Sequence[Report]) -> dict[str, str]:
    """Return the masked files, except those in which the reports found different secrets."""
    texts = _union(report.texts for report in reports)
    for report in reports:
        for path, text in report.texts.items():
            if texts.get(path) != text:
                texts.pop(path, None)
    return texts


def _hide_line(reports: Sequence[Report], path: str, line: str) -> str:
    for report in reports:
        line = report.hide_line(path, line)
    return line


def _apply_all[T](functions: Sequence[Callable[[T], T]], value: T) -> T:
    for function in functions:
        value = function(value)
    return value


def _union[K, T](mappings: Iterable[Mapping[K, T]]) -> dict[K, T]:
    result: dict[K, T] = {}
    for mapping in mappings:
        result.update(mapping)
    return result
