"""The reading order of findings."""

from kafkalint.engine.findings import Finding
from kafkalint.engine.rules.problem_type import IMPACTS, Severity
from kafkalint.model import platform_of
from kafkalint.model.facts.listeners.container_ports import exposure

_BROADEST = ("cluster", "partition-problem")
_READING_ORDER = (IMPACTS[0], "anonymous-access", *IMPACTS[1:])


def sort_key(finding: Finding) -> tuple[object, ...]:
    """Return the key for reading order: `priority`, explicit before default, then location.

    In a running cluster, cluster-wide findings come first.
    """
    origin = finding.locations[0]
    kind = finding.rule.kind
    breadth = 0 if origin.path or kind not in _BROADEST else _BROADEST.index(kind) - 2
    return (
        *priority(finding),
        finding.is_default,
        origin.path,
        origin.line,
        breadth,
        finding.rule.id,
    )


def priority(finding: Finding) -> tuple[bool, int, int]:
    """Return a key that puts serious breakage first, then orders by severity and consequence."""
    consequence = "anonymous-access" if _is_anonymous_access(finding) else finding.impact
    is_urgent = finding.impact == "broken" and finding.severity >= Severity.HIGH
    return not is_urgent, -finding.severity, _READING_ORDER.index(consequence)


def has_external_listener(finding: Finding) -> bool:
    """Return whether it is about a listener that no container network or VPC confines."""
    external = (
        ("public", "network") if platform_of(finding.cluster).has_open_network else ("public",)
    )
    return any(
        exposure(listener).or_else(None) in external for listener in finding.entities("listener")
    )


def _is_anonymous_access(finding: Finding) -> bool:
    if finding.rule.anonymous_access == "if-serious":
        return finding.severity >= Severity.HIGH
    return finding.rule.anonymous_access == "if-external" and has_external_listener(finding)
