"""The Python interface of kafkalint: paths and options in, a report out.

Example:
    >>> from kafkalint.audit import Options, audit_paths, find_configuration
    >>> from kafkalint.engine.outcome import verdict_of
    >>> options = Options(environment="auto", configuration=find_configuration(["infra"]))
    >>> report = audit_paths(["infra"], options)
    >>> verdicts = {cluster.id: verdict_of(report, cluster) for cluster in report.kafka_clusters}

Paths are relative to the working directory. The findings and notices of a report are redacted.
For verified edits, pass the result of `audit_with_sources` to `with_edits`.

An audit has four stages:

1. `units` discovers an `AuditUnit` (paths, inputs, context) for each declared cluster, for piped
   input and for the other files.
2. `reading` reads the `Parts` of one unit, from a workspace of its own that records the files used.
3. `linking`, `commands` and `observers` join them into clusters with their nodes, ensembles,
   topics, mirrors and alerts. Declared clusters replace discovered ones.
4. `evaluation` produces the redacted report, of the clusters that `environment_filter` leaves.

No stage names a reader. The units are not fully independent:

- **Undeclared files are one unit.** Whether a module, base, chart or property file is an entry
  point depends on whether another one uses it, which readers learn only by evaluating that one. So
  they find their entry points while they read.
- **Kubernetes resources refer to each other by name**, from any directory, and so do brokers and
  ZooKeeper. A declared unit gets those files as its explicit `context` (`Traits.context`).
- **Linking needs every unit of a revision**, because an alert can select a cluster of any unit and
  a declaration hides what it covers. It also attaches parts to their cluster, so two revisions
  cannot share the parts of a unit.

`policy` puts an organisation's policy above the configuration. `statements` lists what a
repository still decides, and `unknown_results` what the policy needs, but the files do not show.

`addresses` locates findings in rendered input (docs/reference/rendered.md) by their resource.
`drift` compares a running cluster with its files, and `pull_requests` the working tree with a base
revision. `merging` combines the reports of `live --all`. `unselected` finds the clusters that
`fix --new` must leave alone.

`base_revision` audits a commit without a checkout: `disk.showing` puts its files
(`workspace/commits.py`) in place of the working tree's. That works only because all access to
audited files goes through `workspace/disk.py`. The whole base is audited, unless no changed file
was used by the head or claimed in the base.

If there is no cluster, `hints` fills `Report.hints` from the files that discovery saw
(`audit/input_hints.py`). Hints are printed like notices, but are kept apart because they affect
neither the exit status nor a comparison.

To verify an edit, only the declared units and the discovered clusters with the edited files are
read again. The language server reads the open file with its siblings, and the declared units at its
path.
"""

from kafkalint.audit.drift import audit_against, audit_running
from kafkalint.audit.evaluation import load_rules
from kafkalint.audit.merging import merge_reports
from kafkalint.audit.options import Inputs, Options
from kafkalint.audit.pipeline import audit_clusters, audit_paths, audit_with_sources, read_clusters
from kafkalint.audit.policy import find_configuration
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
    "audit_running",
    "audit_with_sources",
    "find_configuration",
    "load_rules",
    "merge_reports",
    "read_clusters",
    "with_edits",
]
