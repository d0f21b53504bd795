"""The page of `kafkalint explain REQUIREMENT`."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from kafkalint.engine.rule import Rule
from kafkalint.reporters import _language, _readiness
from kafkalint.reporters._language import say
from kafkalint.reporters.text.paint import Paint


def lines(name: str, rules: Sequence[Rule], paint: Paint) -> Iterator[str]:
    """Yield why the requirement `name` matters, when it is met, and the rules that check it."""
    requirement = next(item for item in _readiness.all_requirements() if item.id == name)
    sections = ", ".join(f"§{section}" for section in requirement.guide)
    yield f"{paint(name, 'bold')}  {paint(say(f'readiness requirement, guide {sections}'), 'dim')}"
    yield from paint.wrap(requirement.why, 0)
    yield from paint.titled("Met", paint.wrap(requirement.met, 2))
    yield from paint.titled("Not met", paint.wrap(requirement.not_met, 2))
    unknown = say(
        "Anything else. The report says how to decide it, and .kafkalint.yaml can declare it:"
    )
    example = f'    declared: {{{name}: "REASON"}}'
    yield from paint.titled("Unknown", [*paint.wrap(unknown, 2), example])
    titles = {rule.id: rule.problem(language=_language.current()).title for rule in rules}
    width = max(map(len, requirement.rules))
    listed = (f"{rule:{width}}  {titles[rule]}" for rule in requirement.rules)
    yield from paint.titled("Rules", [x for line in listed for x in paint.wrap(line, 2, width + 4)])
