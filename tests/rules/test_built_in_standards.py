"""Built-in rules satisfy stricter constraints than the schema imposes on custom rules."""

import pytest
from jsonschema import Draft202012Validator

from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.rule import Rule
from kafkalint.syntax import checked_yaml

STRICTER = {
    "else": {"required": ["require", "message", "fix"]},
    "properties/title": {"minLength": 8, "maxLength": 100},
    "properties/require": {"maxLength": 100},
    "properties/message": {"minLength": 10, "maxLength": 300},
    "properties/references": {"minItems": 1},
    "properties/references/items": {"pattern": r"^https://\S+$"},
    "properties/why": {"minLength": 40},
    "properties/fix/then": {"minLength": 10},
    "properties/examples": {
        "allOf": [{"contains": {"required": ["good"]}}, {"contains": {"required": ["bad"]}}]
    },
    "$defs/expression": {"maxLength": 200},
    "$defs/levels": {"type": "object"},
    "$defs/fix/properties/summary": {"minLength": 10},
    "$defs/fix/properties/alert": {"minLength": 3},
    "$defs/fix/properties/by-hand": {"minLength": 10},
    "$defs/example/properties/name": {"minLength": 3, "maxLength": 80},
    "$defs/example/properties/by-hand": {"minLength": 10},
}
"""The constraints that only built-in rules must satisfy, by their path in the rule schema."""


@pytest.fixture(scope="module")
def validator() -> Draft202012Validator:
    schema = checked_yaml.schema("rule")
    schema["required"] += ["title", "severity", "references", "why", "examples"]
    for path, constraints in STRICTER.items():
        part = schema
        for key in path.split("/"):
            part = part[key]
        part.update(constraints)
    return Draft202012Validator(schema)


@pytest.mark.slow
@pytest.mark.parametrize("rule", catalogue.built_in(), ids=lambda rule: rule.id)
def test_built_in_rule_is_complete(rule: Rule, validator: Draft202012Validator) -> None:
    validator.validate(rule.prose)


def test_minimal_rule_cannot_be_built_in(validator: Draft202012Validator) -> None:
    rule = {"id": "small", "for": "topic", "require": "topic.partitions > 2", "message": "Small."}

    assert not validator.is_valid(rule)
