"""The lines of `--verbose` that describe the options of an audit and the results of its stages."""

import logging
from collections.abc import Iterable, Sequence

from kafkalint.audit.options import Options
from kafkalint.audit.reading import Parts
from kafkalint.audit.units import AuditUnit
from kafkalint.core import log
from kafkalint.engine.report import Report
from kafkalint.model import Cluster
from kafkalint.workspace.exclusion import is_packed_chart
from kafkalint.workspace.walk import EXCLUDED, IGNORED

_logger = logging.getLogger(__name__)


def log_options(options: Options) -> None:
    """Log the options that select files and rules, whatever has set them."""
    _log_list("option select", options.select)
    _log_list("option ignore", options.ignore)
    _log_list("option rules", options.rules_dirs)
    _log_list("option exclude", (*options.configuration.values.exclude, *options.exclude))
    if options.pedantic:
        _logger.debug("option pedantic: true")
    if kafka_version := options.kafka_version or options.stated_kafka_version:
        _logger.debug("option kafka-version: %s", kafka_version)


def log_unit(unit: AuditUnit) -> None:
    """Log the paths and inputs of a unit. Variables are only counted, as they may be secrets."""
    label = f"input {unit.name}"
    var_files = [*unit.inputs.env_files, *unit.inputs.var_files]
    if unit.declaration:
        var_files += unit.declaration.var_files
    _log_list(label, (*unit.paths, *unit.contents))
    _log_list(f"{label}, variable files", var_files)
    _log_list(f"{label}, values files", unit.inputs.values)
    if unit.inputs.variables:
        _logger.debug("%s, supplied variables: %d", label, len(unit.inputs.variables))
    if not unit.is_requested:
        _logger.debug("%s: not audited, because of PATH, --cluster or `discover: false`", label)


def log_files(units: Sequence[Parts], audited: Iterable[Cluster], options: Options) -> None:
    """Log one line for each file that was read, and for each skipped file and directory.

    This follows reading, because a reader may load a file that discovery has skipped.

    Args:
        units: The parts of all units.
        audited: The linked clusters, which show whether a file contributes to the report.
        options: The options of the audit.
    """
    if not log.is_enabled():
        return
    skipped = {}
    for parts in units:
        skipped.update(parts.skipped)
    uses = _uses_of_files(units, _contributing_files(audited))
    if options.configuration.path:
        uses[options.configuration.path] = "as the configuration"
    for path in sorted({*skipped, *uses}):
        if path not in uses:
            _logger.debug("skipped %s: %s", path, skipped[path])
        elif skipped.get(path) in (EXCLUDED, IGNORED):
            _logger.debug("read %s: %s; not discovered: %s", path, uses[path], skipped[path])
        else:
            _logger.debug("read %s: %s", path, uses[path])


def _uses_of_files(units: Sequence[Parts], contributing: set[str]) -> dict[str, str]:
    """Describe how each file was read. A chart archive stands for all files in it."""
    uses: dict[str, str] = {}
    for parts in units:
        for text in parts.files.cache.texts():
            uses.setdefault(text.path, "as context or input of another file")
        for path, readers in parts.readers_by_path().items():
            uses[path] = f"as {', '.join(sorted(readers))}"
            if path in contributing:
                continue
            if parts.is_context(path):
                uses[path] += "; only as context, because it is outside PATH"
            else:
                uses[path] += "; it defines no part of an audited cluster"

    for path in list(uses):
        stem, is_member, _ = path.partition(".tgz/")
        archive = f"{stem}.tgz"
        if is_member and is_packed_chart(archive):
            del uses[path]
            uses[archive] = "as a chart archive"
    return uses


def _contributing_files(clusters: Iterable[Cluster]) -> set[str]:
    paths: set[str] = set()
    for cluster in clusters:
        paths |= cluster.used_files
        for observer in (*cluster.monitoring.alerts, *cluster.monitoring.scrape_targets):
            paths.add(observer.anchor.path)
    return paths


def log_report(report: Report) -> None:
    """Log the units and environments of a redacted report, and its notices about files."""
    if not log.is_enabled():
        return
    lines = []
    for cluster in report.clusters:
        label = f"cluster {cluster.id}"
        if cluster.unit is not None:
            lines.append(f"{label}: deployed from {cluster.unit.name}")
        if cluster.files:
            lines.append(f"{label}: files {', '.join(cluster.files)}")
        environment = report.environment_of(cluster)
        lines.append(f"{label}: environment {environment.name} ({environment.reason})")
    for notice in report.notices:
        if notice.path:
            lines.append(f"notice for {notice.path} ({notice.kind}): {notice.message}")
    for line in lines:
        _logger.debug("%s", report.hide(line))


def _log_list(label: str, items: Sequence[str]) -> None:
    if items:
        _logger.debug("%s: %s", label, ", ".join(items))
