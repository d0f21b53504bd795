"""The settings with which a repository narrows its audit.

A *statement*, such as `exclude`, is one that kafkalint cannot verify. So it counts even under a
policy, and reviewers and auditors must see it. Of `variables`, which may be secret, only the names
are shown.
"""

from collections.abc import Iterable, Iterator
from typing import Any

from kafkalint.audit.configuration import Configuration
from kafkalint.audit.declarations import is_within
from kafkalint.core.environments import environment_named
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.visible import visible
from kafkalint.engine.findings import FOR_PRODUCTION
from kafkalint.engine.register import Row
from kafkalint.syntax import checked_yaml

_STATEMENTS = "exclude discover environments declared zones kafka-version policy".split()
_CLUSTER_STATEMENTS = ("declared", "kafka-version", "variables", "environment")
_RULE_SETTINGS = ("select", "ignore", "severity", "fail-on", "min-isr")
_GUARDS = ("environments", "environment", "policy")
"""The statements without which less may be checked: a guess could demote a cluster."""


def register_rows(configuration: Configuration) -> list[Row]:
    """Return a row for each statement and each setting of rules, in the order of the file."""
    locations: list[checked_yaml.Path] = []
    locations += ((key,) for key in _RULE_SETTINGS if key in configuration.written)
    for where, value in _statements(configuration).items():
        if not _is_production(where, value):
            locations.append(where)
    rows = []
    for where in sorted(locations, key=configuration.source.line):
        line = configuration.source.line(where)
        value = _shown_value(configuration, where)
        rows.append(Row("setting", None, None, _name(where), configuration.path, line, value=value))
    return rows


def _shown_value(configuration: Configuration, where: checked_yaml.Path) -> object:
    value: Any = configuration.written
    for key in where:
        value = value[key]
    return list(value) if where[-1] == "variables" else value


def changes(base: Configuration, head: Configuration) -> Iterator[Notice]:
    """Yield a notice for each statement that a pull request adds or changes."""
    before = _statements(base)
    after = _statements(head)
    for where, value in after.items():
        # A change that promotes a cluster is still checked for its former environment.
        versions = (before.get(where, value), value)
        is_only_production = all(_is_production(where, version) for version in versions)
        if value != before.get(where) and not is_only_production:
            yield _notice(head, where, head.source.line(where))
    for where in before:
        if where not in after and where[-1] in _GUARDS:
            yield _notice(head, where, line=0)


def policy_changes(policy: Configuration, changed_paths: Iterable[str]) -> Iterator[Notice]:
    """Yield a notice for each file of the policy and its rules that a pull request changes."""
    for path in changed_paths:
        if is_within(path, (policy.path, *policy.rule_directories)):
            yield Notice("compared", path, 0, phrase("policy.statement", key="policy"))


def _statements(configuration: Configuration) -> dict[checked_yaml.Path, object]:
    """Return the values of the statements, and the environments of all declared clusters."""
    statements: dict[checked_yaml.Path, object] = {}
    for key, value in configuration.written.items():
        if key == "environments":  # The first that matches counts, so their order is a value too.
            statements[key,] = list(configuration.values.environments.items())
        elif key in _STATEMENTS:
            statements[key,] = value
    for name, entry in configuration.values.clusters.items():
        for key, value in entry.items() if isinstance(entry, dict) else ():
            if key in _CLUSTER_STATEMENTS:
                statements["clusters", name, key] = value
    return statements


def _is_production(where: checked_yaml.Path, value: object) -> bool:
    return where[-1] == "environment" and environment_named(str(value)) in FOR_PRODUCTION


def _name(where: checked_yaml.Path) -> str:
    return visible(".".join(map(str, where)))


def _notice(head: Configuration, where: checked_yaml.Path, line: int) -> Notice:
    return Notice("compared", head.path, line, phrase("policy.statement", key=_name(where)))
