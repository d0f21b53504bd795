"""Finds all errors in the expressions and placeholders of a rule file.

The file need not fit its schema. Values of the wrong type are skipped: the schema reports them.
"""

from collections.abc import Iterator
from difflib import get_close_matches

from kafkalint import checks
from kafkalint.core.errors import FileError, did_you_mean, raise_all
from kafkalint.engine.expression import Expression, ExpressionError, checker
from kafkalint.engine.expression.message_template import compile_placeholders
from kafkalint.engine.rules import fix_template, vocabulary
from kafkalint.engine.rules.rule import LANGUAGES, Rule
from kafkalint.engine.rules.rule_file import Field


def validate(rule: Rule) -> None:
    """Raise a FileError with everything that `errors` finds."""
    raise_all(errors(rule))


def errors(rule: Rule) -> Iterator[FileError]:
    """Yield the syntax errors, unknown names and type errors of a rule.

    The variables of a check's problems are only known when it runs, so only the syntax of their
    templates is checked here.
    """
    vocabulary.load()
    root = Field(rule.prose, rule.error)
    if rule.kind and rule.kind not in checker.kinds():
        yield root["for"].error(_unknown_name("kind", rule.kind, checker.kinds()))

    scope = _scope(rule)
    yield from _expression_errors(root["when"], scope, "bool")
    yield from _expression_errors(root["require"], scope, "bool")
    yield from _expression_errors(root["permits"], scope, "any")
    yield from _expression_errors(root["yields-unless"], scope, "bool")

    check = root["check"]
    if not check:
        yield from _problem_errors(rule, rule.id, scope)
    elif check.text and checks.find(check.text) is None:
        yield check.error(f"unknown check '{check.text}'; write a condition under 'require'")
    for code, _ in root["problems"].items():
        yield from _problem_errors(rule, code, scope=None)


def _scope(rule: Rule) -> checker.Scope | None:
    """Return the variables of a rule. A misspelt kind has those of the closest one, if any."""
    if scope := checker.scope(rule.kind, rule.variable):
        return scope
    closest = get_close_matches(rule.kind, checker.kinds(), n=1)
    if not closest:
        return None
    return checker.scope(closest[0], closest[0].replace("-", "_"))


def _problem_errors(rule: Rule, code: str, scope: checker.Scope | None) -> Iterator[FileError]:
    english = rule.parse_problem(code, "en", is_lenient=True)
    for selector, variant in english.platform_variants:
        yield from _platform_errors(selector, variant)
    for condition in english.conditions():
        yield from _expression_errors(condition, scope, "bool")

    english_fields = set()
    for template in english.templates():
        english_fields.add((template.path, template.text))
        yield from _template_errors(template, scope)

    for language in LANGUAGES:
        if language not in rule.prose:
            continue
        for template in rule.parse_problem(code, language, is_lenient=True).templates():
            english_path = template.path[1:]
            is_translated = (english_path, template.text) not in english_fields
            if is_translated:
                yield from _template_errors(template, scope)


def _platform_errors(selector: str, variant: Field) -> Iterator[FileError]:
    for tags in fix_template.parse_selector(selector):
        for tag in sorted(tags - fix_template.PLATFORM_TAGS):
            if fix_template.RELEASE_BOUND.fullmatch(tag):
                continue
            message = _unknown_name("platform", tag, sorted(fix_template.PLATFORM_TAGS))
            yield variant.error(message, start=-len(selector))


def _unknown_name(noun: str, name: str, choices: list[str]) -> str:
    advice = did_you_mean(name, choices) or f"choose from: {', '.join(choices)}"
    return f"unknown {noun} '{name}'; {advice}"


def _expression_errors(
    field: Field, scope: checker.Scope | None, expected_type: checker.TypeKind
) -> Iterator[FileError]:
    """Yield the errors of an expression. Without a scope, only its syntax is checked."""
    if not field.text:
        return
    try:
        expression = Expression(field.text)
    except ExpressionError as error:
        yield field.expression_error(error)
        return
    if scope is not None:
        for type_error in checker.errors(expression.tree, scope, expected_type):
            yield field.expression_error(type_error)


def _template_errors(field: Field, scope: checker.Scope | None) -> Iterator[FileError]:
    """Yield the errors of all placeholders. Without a scope, only their syntax is checked."""
    for placeholder in compile_placeholders(field.text):
        if isinstance(placeholder, ExpressionError):
            yield field.expression_error(placeholder)
            continue
        expression = placeholder.expression
        is_assignment = expression.text == fix_template.ASSIGNMENT and "short" in field.path
        if scope is None or is_assignment:
            continue
        for error in checker.errors(expression.tree, scope):
            yield field.expression_error(error.shifted(placeholder.match.start(1)))
