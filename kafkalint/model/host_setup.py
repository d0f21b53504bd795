"""The setup of a broker's host, as files such as fstab, crontabs and playbooks declare it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from kafkalint.core.values import Origin, Value, all_origins


@dataclass(frozen=True)
class CleanupJob:
    """A job that deletes the files below `directory` whose names match the glob `pattern`."""

    directory: str
    pattern: str
    origin: Origin


@dataclass(frozen=True)
class HostSetup:
    """The declarations of one file that are not key-value settings.

    Attributes:
        file_systems: The type of each mounted file system, by mount point.
        cleanup_jobs: The jobs of cron, logrotate and tmpfiles.d that delete files.
        rolling_files: The `filePattern` of each Log4j 2 appender without a Delete action, by name.
        parallel_hosts: The `hosts` of each Ansible play for brokers that has no `serial`.
        restart_task: The Ansible task that restarts Kafka without `throttle`.
        default_log4j: The task that installs Kafka, if no file replaces its Log4j configuration.
        logrotate: The start of the file, if it configures logrotate.
    """

    file_systems: Mapping[str, Value[str]] = field(default_factory=dict)
    cleanup_jobs: tuple[CleanupJob, ...] = ()
    rolling_files: Mapping[str, Value[str]] = field(default_factory=dict)
    parallel_hosts: tuple[Value[str], ...] = ()
    restart_task: Origin | None = None
    default_log4j: Origin | None = None
    logrotate: Origin | None = None

    @property
    def origins(self) -> tuple[Origin, ...]:
        """The locations of all declarations."""
        values = (*self.file_systems.values(), *self.rolling_files.values(), *self.parallel_hosts)
        return (
            *all_origins(values),
            *filter(None, (self.logrotate, self.default_log4j, self.restart_task)),
            *(job.origin for job in self.cleanup_jobs),
        )
