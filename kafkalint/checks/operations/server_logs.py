"""Checks that a broker's application logs have a size limit."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, absent, all_origins
from kafkalint.model import RelatedService

_ENDLESS = ("org.apache.log4j.DailyRollingFileAppender", "org.apache.log4j.FileAppender")
"""Log4j 1 never deletes what these write: only RollingFileAppender has a MaxBackupIndex."""
_ROOT = "log4j.rootLogger"
_APPENDED = regex(r"\A(?:append|file|truncate):(?P<file>\S+)")
_REDIRECTED = regex(r"\s{0,9}(?:1|&)?>>?\s*(?P<file>/(?!dev/)[^\s'\";&]+)(?:\s*2>&1)?")
_DAEMON = regex(r" -daemon(?= )")
"""Kafka's start script then sends all output to kafkaServer.out."""


@check
def unbounded_logs(service: RelatedService) -> Problems:
    """Yield the log files that a Log4j configuration, unit or Ansible task lets grow forever."""
    setup = service.host_setup
    if setup.default_log4j:
        yield Problem("default-log4j", [setup.default_log4j])
    if keys := tuple(_unbounded_appenders(service)):
        origins = all_origins(service.settings[key] for key in keys)
        names = tuple(key.rpartition(".")[2] for key in keys)
        yield Problem("log4j-appender", origins, appenders=names, keys=keys)
    # Log4j 2 limits the number of files per date only.
    if dated := {name: file for name, file in setup.rolling_files.items() if "%d" in file.data}:
        yield Problem("log4j2-appender", all_origins(dated.values()), appenders=tuple(dated))
    yield from _redirected_output(service)


def _redirected_output(unit: RelatedService) -> Problems:
    console = _console_logger(unit.cluster.related_services)
    if console is None or unit.host_setup.may_be_rotated:
        return
    output, start = (unit.settings.get(key, absent()) for key in ("StandardOutput", "ExecStart"))
    if match := _APPENDED.search(output.or_else("") or ""):
        yield Problem("standard-output", (*output.origins, *console), file=match["file"])
    command = start.or_else("") or ""
    redirect, is_daemon = _REDIRECTED.search(command), bool(_DAEMON.search(command))
    if redirect or is_daemon:
        yield Problem(
            "redirected-output",
            (*start.origins, *console),
            file=redirect["file"] if redirect else "kafkaServer.out",
            command=start.with_data(_DAEMON.sub("", _REDIRECTED.sub("", command))),
            is_daemon=is_daemon,
        )


def _unbounded_appenders(service: RelatedService) -> Iterator[str]:
    used = {
        name.strip()
        for key, value in service.settings.items()
        if value.is_known and key.startswith(("log4j.rootLogger", "log4j.logger."))
        for name in value.data.split(",")[1:]
    }
    for key, value in service.settings.items():
        prefix, _, name = key.rpartition(".")
        if prefix == "log4j.appender" and name in used and value.or_else("") in _ENDLESS:
            yield key


def _console_logger(services: Iterable[RelatedService]) -> tuple[Origin, ...] | None:
    """Where Log4j is set to write to standard output, as it does by default; None if not."""
    for service in services:
        if root := service.settings.get(_ROOT):
            names = (root.or_else("") or "").split(",")[1:]
            kinds = (service.settings.get(f"log4j.appender.{name.strip()}") for name in names)
            is_printed = any(kind and "ConsoleAppender" in kind.or_else("") for kind in kinds)
            return root.origins if is_printed else None
    return ()
