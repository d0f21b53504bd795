"""Loading and selection of built-in and custom rules."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cache
from pathlib import Path

from kafkalint.core.errors import FileError, InputError, UsageError, did_you_mean
from kafkalint.core.package_data import data_dir
from kafkalint.engine import requirements
from kafkalint.engine.rule import Rule
from kafkalint.engine.selection import Selection
from kafkalint.syntax.checked_yaml import validate
from kafkalint.workspace import disk
from kafkalint.workspace.boundary import Boundary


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
        FileError: If a rule is invalid.
        UsageError: If a directory or selector does not exist.
    """
    rules = built_in()
    for directory in directories:
        rules += custom_rules(directory, {rule.id: rule for rule in rules}, base)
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


def custom_rules(directory: str, taken: dict[str, Rule], base: str = "") -> list[Rule]:
    """Load and validate the custom rules below a directory. Raises FileError or UsageError."""
    root = Path(directory)
    try:
        boundary = Boundary([directory], base=base)  # symbolic links must not lead outside
        paths = sorted(_rule_files(root, boundary))
    except OSError:
        raise UsageError(f"rules directory '{directory}' does not exist") from None
    if not paths:
        raise UsageError(f"no rules in '{directory}'", remedy="rules are files named <id>.yaml")
    rules: list[Rule] = []
    for path in paths:
        group = path.parent.name if path.parent != root else root.resolve().name
        rule = _custom_rule(path, group, boundary)
        if rule.id in taken:
            raise rule.error(
                ("id",), f"rule id '{rule.id}' is already used by {taken[rule.id].path}"
            )
        taken[rule.id] = rule
        rules.append(rule)
    for rule in rules:
        for index, name in enumerate(rule.yields_to):
            if name not in taken:
                raise rule.error(("yields-to", index), f"unknown rule '{name}'")
    return rules


def _rule_files(directory: Path, boundary: Boundary) -> Iterator[Path]:
    for entry in boundary.entries(str(directory)):
        if entry.is_directory and not entry.is_link:
            yield from _rule_files(directory / entry.name, boundary)
        elif entry.name.endswith((".yaml", ".yml")):
            yield directory / entry.name


def _custom_rule(path: Path, group: str, boundary: Boundary) -> Rule:
    """Load a custom rule and validate it against the schema and the model. Raises FileError."""
    try:
        text = boundary.content(str(path)).decode()
    except UnicodeDecodeError:
        raise FileError("cannot be read: not UTF-8 text", path=str(path)) from None
    except OSError as problem:
        raise FileError(f"cannot be read: {disk.error_message(problem)}", path=str(path)) from None
    except InputError as problem:
        raise FileError(problem.message, path=str(path)) from None
    validate(str(path), text, "rule")
    rule = Rule(str(path), group, text, built_in=False)
    if path.stem != rule.id:
        raise rule.error(("id",), f"the file of rule '{rule.id}' must be named {rule.id}.yaml")
    rule.validate()
    return rule


def unknown_selector(name: str, known: Iterable[str]) -> UsageError:
    """Return the usage error for an unknown selector, with a suggestion from `known`."""
    remedy = did_you_mean(name, known) or "`kafkalint rules` lists them"
    return UsageError(f"unknown rule or group '{name}'", remedy=remedy)
