"""The Python interface of kafkalint: paths and options in, a report out.

Example:
    >>> from kafkalint.audit import Options, audit_paths, find_configuration
    >>> options = Options(environment="auto", configuration=find_configuration(["infra"]))
    >>> report = audit_paths(["infra"], options)
    >>> verdicts = {cluster.id: report.verdict_of(cluster) for cluster in report.kafka_clusters}

Paths are relative to the working directory. The findings and notices of a report are redacted.
"""

from kafkalint.audit.configuration import find as find_configuration
from kafkalint.audit.evaluation import load_rules
from kafkalint.audit.options import Inputs, Options
from kafkalint.audit.pipeline import audit_against, audit_clusters, audit_paths, read_clusters

__all__ = [
    "Inputs",
    "Options",
    "audit_against",
    "audit_clusters",
    "audit_paths",
    "find_configuration",
    "load_rules",
    "read_clusters",
]
