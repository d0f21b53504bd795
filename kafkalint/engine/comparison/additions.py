"""The clusters and listeners that a pull request adds, which have no clients to migrate."""

from dataclasses import replace

from kafkalint.core.comparison import differs
from kafkalint.core.phrases import NO_REASON
from kafkalint.engine.comparison import Comparison
from kafkalint.engine.findings import Finding
from kafkalint.engine.rules.fix_template import Addition
from kafkalint.model import Cluster, Listener
from kafkalint.model.facts.authentication import requires_authentication
from kafkalint.model.facts.encryption import uses_tls
from kafkalint.model.facts.listeners.resolution import all_listeners


def with_direct_fix(comparison: Comparison, finding: Finding) -> Finding:
    """Return a finding of the head without migration steps, if its subject does not run yet."""
    members = tuple(with_direct_fix(comparison, member) for member in finding.members)
    finding = finding._replace(members=members)
    additions = {member.comparison.addition for member in members}
    additions = additions or {_addition(comparison, finding)}
    if None in additions:
        return finding

    addition: Addition = "listener" if "listener" in additions else "cluster"
    finding = finding._replace(comparison=replace(finding.comparison, addition=addition))
    template = finding.fix_template
    if not template.is_direct:
        return finding
    finding = finding._replace(
        fix=template.render(finding.subjects),
        short_fix=template.short(finding.subjects),
        assignment=NO_REASON,
    )
    return comparison.head.hide_finding(finding)


def _addition(comparison: Comparison, finding: Finding) -> Addition | None:
    if not finding.new or not finding.subjects:
        return None
    base = comparison.base_of(finding.cluster)
    if base is None:
        return None if _may_be_unread(comparison, finding.cluster) else "cluster"
    if base.enabled_by:
        return "cluster"
    # The listeners of one line share a finding, which one added listener makes new.
    if all(_may_have_clients(listener, base) for listener in finding.entities("listener")):
        return None
    return "listener"


def _may_be_unread(comparison: Comparison, head: Cluster) -> bool:
    """Return whether the base may describe a cluster in a file that could not be read."""
    paths = set(map(comparison.base_path, head.files))
    unread = (notice for notice in comparison.base.notices if notice.kind in ("unreadable", "bug"))
    return any(notice.path in paths for notice in unread)


def _may_have_clients(listener: Listener, base: Cluster) -> bool:
    """Return whether the fix of a listener of the head may disconnect clients of the base."""
    base_listeners = list(all_listeners(base))
    if base.managed is not None and not uses_tls(listener).is_false:
        # One switch of the platform allows anonymous clients on all listeners.
        return not all(requires_authentication(other).is_true for other in base_listeners)
    return any(_may_be_same(listener, other) for other in base_listeners)


def _may_be_same(head: Listener, base: Listener) -> bool:
    """Return whether two listeners may have the same security, and the same name or port."""
    for security in (uses_tls, requires_authentication):
        if differs(security(head), security(base)):
            return False
    return head.name == base.name or not differs(head.port, base.port)
