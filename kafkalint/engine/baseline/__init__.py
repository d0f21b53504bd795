"""Baselines: files of accepted findings.

A finding matches by problem, file and subject, never by line. It is new if it does not match, is
more severe, or occurs more often. A new file with the findings of a deleted one counts as renamed.
The file may be that of the input which supplies the offending value, or that of its use.

Clusters can share a file, so an entry also records the unit and the declared name of its cluster.
Entries outlast a change in the grouping of files: `former_clusters` covers clusters that have been
joined, `derived_names` those that were renamed by it, and `fragments` an audit of only some files.

An entry is removed only if an audit proves that its finding is gone. `proof` decides that for the
notice about stale entries, for pruning and for rewriting alike.
"""

from kafkalint.engine.baseline.accepting import Baseline, mark_known
from kafkalint.engine.baseline.entries import NO_INPUTS
from kafkalint.engine.baseline.scope import Scope
from kafkalint.engine.baseline.storage import ChangedError, empty, read, read_for_update, write
from kafkalint.engine.baseline.updating import known, pruned, undecided_part, with_entries_of

__all__ = [
    "NO_INPUTS",
    "Baseline",
    "ChangedError",
    "Scope",
    "empty",
    "known",
    "mark_known",
    "pruned",
    "read",
    "read_for_update",
    "undecided_part",
    "with_entries_of",
    "write",
]
