"""A Prometheus server that a configuration file sets up, rather than the Prometheus Operator."""

from kafkalint.core.record import Record
from kafkalint.core.values import Value
from kafkalint.model.container import Container


class PrometheusConfiguration(Record):
    """The parts of a prometheus.yml that decide which alerts are evaluated.

    Attributes:
        rule_files: Its patterns, located at that key or else at `scrape_configs`.
        forwards_samples: Whether it has `remote_write`, whose receiver may evaluate the rules.
    """

    rule_files: Value[tuple[str, ...]]
    forwards_samples: bool


class PrometheusContainer(Record):
    """A Compose service that runs Prometheus with a configuration from the repository.

    Attributes:
        source: The path of its configuration in the repository.
        target: The path of that file in the container.
        isolated: The lower-case names of the services of its project that it cannot resolve.
        has_ruler: Whether another service, such as Thanos or vmalert, may evaluate rules.
    """

    container: Container
    source: str
    target: str
    isolated: frozenset[str]
    has_ruler: bool
