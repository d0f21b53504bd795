"""The logging, restarts and tasks of a broker, as Log4j files and playbooks declare them."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from kafkalint.core.values import Origin, Value, all_origins


class Task(NamedTuple):
    """One run of an Ansible task or handler on a host. No report may show its values.

    Attributes:
        arguments: The scalars of its module's arguments, by dotted path.
        keywords: The same for what decides when and how it runs, also if it inherits that.
    """

    module: str
    name: str
    origin: Origin
    arguments: Mapping[str, Value[str]]
    keywords: Mapping[str, Value[str]]


@dataclass(frozen=True)
class HostSetup:
    """The declarations of one file that are not key-value settings.

    Attributes:
        rolling_files: The `filePattern` of each Log4j 2 appender without a Delete action, by name.
        parallel_hosts: The `hosts` of each Ansible play that restarts all brokers at once.
        default_log4j: The task that installs Kafka, if no file replaces its Log4j configuration.
    """

    rolling_files: Mapping[str, Value[str]] = field(default_factory=dict)
    parallel_hosts: tuple[Value[str], ...] = ()
    default_log4j: Origin | None = None

    @property
    def origins(self) -> tuple[Origin, ...]:
        """The locations of all declarations."""
        values = (*self.rolling_files.values(), *self.parallel_hosts)
        return (
            *all_origins(values),
            *filter(None, [self.default_log4j]),
        )
