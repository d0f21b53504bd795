"""Write rules/README.md from the rule files and the requirements."""

from collections.abc import Iterable, Iterator
from itertools import groupby
from pathlib import Path

from kafkalint.engine import requirements
from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.rule import Rule

_PAGE = Path(__file__).parents[1] / "rules/README.md"
_INTRODUCTION = """\
<!-- To update this page: python maintenance/rules_readme.py -->

# Rules

Each file has a rule's reason, fix and examples, which `kafkalint explain RULE` prints.
The severity is the usual one in production. Pedantic rules run only on request.
You can also [write your own](../docs/writing-a-rule.md).

## Rules of the nine requirements"""


def page() -> str:
    """Return the rules of each requirement, and then all others by group."""
    rules = {rule.id: rule for rule in catalogue.load()}
    lines = [_INTRODUCTION]
    for requirement in requirements.load().values():
        lines += _table(requirement.title, (rules[name] for name in requirement.rules))

    lines.append("\n## Other rules")
    others = [rule for rule in rules.values() if not requirements.of_rule(rule.id)]
    others.sort(key=lambda rule: (rule.group, rule.id))
    for group, members in groupby(others, lambda rule: rule.group):
        lines += _table(f"`{group}`", members)
    return "\n".join(lines) + "\n"


def _table(heading: str, rules: Iterable[Rule]) -> Iterator[str]:
    yield f"\n### {heading}\n"
    yield "| rule | what it finds | tier | severity |"
    yield "|---|---|---|---|"
    for rule in rules:
        severity = rule.severity["production"]
        word = severity.word if severity else "off"
        yield f"| [{rule.id}]({rule.group}/{rule.id}.yaml) | {rule.title} | {rule.tier} | {word} |"


if __name__ == "__main__":
    _PAGE.write_text(page(), encoding="utf-8")
