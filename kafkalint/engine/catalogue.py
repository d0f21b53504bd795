"""Loading and selection of built-in and custom rules."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from functools import cache
from pathlib import Path

from kafkalint.core.errors import UsageError, did_you_mean
from kafkalint.core.package_data import data_dir
from kafkalint.engine import custom_rules, requirements
from kafkalint.engine.rule import Rule
from kafkalint.engine.selection import Selection


def load(
    directories: Sequence[str] = (),
    select: Sequence[str] = (),
    ignore: Sequence[str] = (),
    configure: Callable[[Sequence[Rule]], None] = lambda rules: None,
    base: str = "",
    *,
    pedantic: bool = True,
    requested: Iterable[str] = (),
) -> list[Rule]:
    """Load the built-in rules and those in `directories`, filtered by `select` and `ignore`.

    `configure` is applied to all rules before they are filtered. `base` is passed to `Boundary`.
    Without `pedantic`, a pedantic rule or code has to be in `select` or `requested`.

    Raises:
        FileError: With the errors of all invalid custom rules.
        UsageError: If a directory or selector does not exist.
    """
    rules = built_in()
    rules += custom_rules.load(directories, rules, base)
    configure(rules)
    known = selectors(rules, (*select, *ignore))
    for name in (*select, *ignore):
        if name not in known:
            raise unknown_selector(name, known)
    selection = Selection(
        select=frozenset(select),
        ignore=frozenset(ignore),
        requested=frozenset((*select, *requested)),
        pedantic=pedantic,
    )
    for rule in rules:
        rule.selection = selection
    return [rule for rule in rules if rule.is_selected]


def with_requirement_rules(selected: Sequence[Rule]) -> list[Rule]:
    """Add the other rules that decide a requirement, deselected, so that no status changes."""
    present = {rule.id for rule in selected}
    needed = {name for requirement in requirements.load().values() for name in requirement.rules}
    return [*selected, *map(_deselected, sorted(needed - present))]


@cache
def _deselected(rule_id: str) -> Rule:
    rule = _built_in_rule(next(data_dir("rules").glob(f"*/{rule_id}.yaml")))
    rule.selection = Selection(ignore=frozenset({rule_id}))
    return rule


def selectors(rules: Sequence[Rule], names: Iterable[str]) -> set[str]:
    """Return all valid selectors; `rule/code` only for rules that `names` refer to that way."""
    qualified = {name.partition("/")[0] for name in names if "/" in name}
    codes = {f"{rule.id}/{code}" for rule in rules if rule.id in qualified for code in rule.codes}
    return codes.union(requirements.selectors(), *((rule.id, rule.group) for rule in rules))


def find(name: str, rules: Iterable[Rule]) -> Rule | None:
    """Return the rule with an id, or None."""
    return next((rule for rule in rules if rule.id == name), None)


def built_in() -> list[Rule]:
    """Load the built-in rules, sorted by group and id."""
    groups = sorted(entry.name for entry in data_dir("rules").iterdir() if entry.is_dir())
    return [rule for group in groups for rule in built_in_group(group)]


def built_in_group(group: str) -> list[Rule]:
    """Load the built-in rules of one group, sorted by id."""
    return [_built_in_rule(path) for path in sorted((data_dir("rules") / group).glob("*.yaml"))]


def _built_in_rule(path: Path) -> Rule:
    group = path.parent.name
    return Rule(f"rules/{group}/{path.name}", group, path.read_text(encoding="utf-8"))


def unknown_selector(name: str, known: Iterable[str]) -> UsageError:
    """Return the usage error for an unknown selector, with a suggestion from `known`."""
    remedy = did_you_mean(name, known) or "`kafkalint rules` lists them"
    return UsageError(f"unknown rule or group '{name}'", remedy=remedy)
