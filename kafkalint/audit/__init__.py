"""The Python interface of kafkalint: paths and options in, a report out.

Example:
    >>> from kafkalint.audit import Options, audit_paths, find_configuration
    >>> options = Options(environment="auto", configuration=find_configuration(["infra"]))
    >>> report = audit_paths(["infra"], options)
    >>> verdicts = {cluster.id: report.verdict_of(cluster) for cluster in report.kafka_clusters}

Paths are relative to the working directory. The findings and notices of a report are redacted.
For verified edits, pass the result of `audit_with_sources` to `with_edits`.
"""

from kafkalint.audit.configuration import find as find_configuration
from kafkalint.audit.drift import audit_against
from kafkalint.audit.evaluation import load_rules
from kafkalint.audit.merging import merge_reports
from kafkalint.audit.options import Inputs, Options
from kafkalint.audit.pipeline import (
    audit_clusters,
    audit_paths,
    audit_with_sources,
    read_clusters,
)
from kafkalint.audit.solutions import with_edits
from kafkalint.fixes.solver import Audit, Sources

__all__ = [
    "Audit",
    "Inputs",
    "Options",
    "Sources",
    "audit_against",
    "audit_clusters",
    "audit_paths",
    "audit_with_sources",
    "find_configuration",
    "load_rules",
    "merge_reports",
    "read_clusters",
    "with_edits",
]
