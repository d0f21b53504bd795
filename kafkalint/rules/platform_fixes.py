"""Fixes in the language of Kubernetes, where a rule's own speaks of property files or Docker."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache

from kafkalint.expression import Template
from kafkalint.facts.nodes.node_roles import OPERATORS
from kafkalint.files.package_data import read_data
from kafkalint.rules import rule_file
from kafkalint.rules.rule import Rule

_PLATFORMS = (*OPERATORS, "kubernetes")


def fix_for(platform: str, rule: Rule) -> Template | None:
    """What to change on `platform` to satisfy a rule; None where the rule's own fix holds."""
    return (
        fixes(platform).get(rule.id) if platform in _PLATFORMS and "ko" not in rule._body else None
    )


@cache
def fixes(platform: str) -> Mapping[str, Template]:
    """The fixes of a platform, by rule."""
    written = rule_file.ours(read_data("schemas", "operators", f"{platform}-fixes.yaml").decode())
    return {rule: Template(str(text)) for rule, text in written.items()}
