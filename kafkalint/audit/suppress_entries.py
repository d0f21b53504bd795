"""The entries of `suppress` in a configuration file or a policy."""

from collections.abc import Iterator, Sequence

from kafkalint.audit.configuration_types import SuppressEntry
from kafkalint.core.environments import environment_named
from kafkalint.engine.findings import FOR_PRODUCTION
from kafkalint.engine.suppression import ConfiguredSuppression
from kafkalint.syntax import checked_yaml
from kafkalint.workspace.exclusion import PathPatterns


def parse(entry: SuppressEntry, line: int, files: PathPatterns | None) -> ConfiguredSuppression:
    """Return the suppression for a validated entry, whose `files` are already compiled."""
    reason = entry["reason"]
    if "until" in entry:
        reason += f" until {entry['until']}"
    environments = set(map(environment_named, _one_or_several(entry.get("environment", ()))))
    if "production" in environments:
        environments |= FOR_PRODUCTION
    return ConfiguredSuppression(
        number=line,
        rules=_one_or_several(entry["rule"]),
        subject=entry.get("subject", "*"),
        files=files,
        reason=reason,
        clusters=frozenset(_one_or_several(entry.get("cluster", ()))),
        environments=frozenset(environments),
        owner=entry.get("owner", ""),
    )


def selectors(entries: Sequence[SuppressEntry]) -> Iterator[tuple[checked_yaml.Path, str]]:
    """Yield the rule selectors of the entries, each with its location in the file."""
    for index, entry in enumerate(entries):
        where = ("suppress", index, "rule")
        if isinstance(entry["rule"], str):
            yield where, entry["rule"]
            continue
        for position, selector in enumerate(entry["rule"]):
            yield (*where, position), selector


def _one_or_several(value: str | Sequence[str]) -> tuple[str, ...]:
    return (value,) if isinstance(value, str) else tuple(value)
