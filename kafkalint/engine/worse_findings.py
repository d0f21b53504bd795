"""Whether a finding is worse than an earlier one of the same rule and subject."""

from __future__ import annotations

from collections.abc import Iterator
from fnmatch import fnmatchcase

from kafkalint.engine.findings import Finding
from kafkalint.model.facts.encryption import weak_tls
from kafkalint.model.facts.listeners.published_ports import exposure
from kafkalint.model.facts.msk import risky_msk_defaults


def excuses(earlier: Finding, finding: Finding, has_grown: bool) -> bool:
    """Whether a finding is no worse; a single broker's may be so for being a single one."""
    is_worse = earlier.severity < finding.severity and (
        _values(earlier) != _values(finding) or finding.impact == "exposure"
    )
    if is_worse and not has_grown:
        return False
    return _exposed(earlier) >= _exposed(finding) and not _opens_more(earlier, finding)


def _values(finding: Finding) -> set[tuple[str, ...]]:
    return {finding.problem.message.values(scope) for scope in finding.subjects}


def openings(finding: Finding) -> tuple[str, ...]:
    """What it lets in, as texts that can be kept: "public", ranges of ports, actions, weak TLS."""
    ports = (f"{low}-{high}" for low, high in _ports(finding))
    return tuple(sorted({*_opened(finding), *ports, *(["public"] if _exposed(finding) else [])}))


def _exposed(finding: Finding) -> bool:
    """Whether it is about a listener that may be reached from outside."""
    listeners = (subject.get("listener") for subject in finding.subjects)
    return any(
        exposure(each).or_else("public") == "public" for each in listeners if each is not None
    )


def _opens_more(earlier: Finding, finding: Finding) -> bool:
    ranges = [*_ports(earlier)]
    for low, high in _ports(finding):
        if not any(first <= low and high <= last for first, last in ranges):
            return True
    known = {*_opened(earlier)}
    patterns = [each for each in known if "*" in each]
    return not all(
        any(fnmatchcase(each, pattern) for pattern in patterns)
        for each in {*_opened(finding)} - known
    )


def _ports(finding: Finding) -> Iterator[tuple[int, int]]:
    """The ranges of ports that it is about."""
    for subject in finding.subjects:
        if ingress := subject.get("ingress"):
            yield ingress.from_port.or_else(0) or 0, ingress.to_port.or_else(0) or 0


def _opened(finding: Finding) -> Iterator[str]:
    """The actions and the kinds of weak encryption that it lets in, and unsafe defaults."""
    for subject in finding.subjects:
        if grant := subject.get("grant"):
            yield from grant.actions.or_else(()) or ()
        if finding.rule.id == "msk-implicit-default-config":
            yield from risky_msk_defaults(finding.cluster).or_else(())
        if finding.rule.id == "tls-weak-protocol":
            yield from weak_tls(subject["listener"]).or_else(()) or ()
