"""Evaluation of Terraform expressions.

Expressions that Terraform rejects raise EvaluationError; unknown inputs give unknown
values.
"""

import math
import operator
from collections.abc import Callable, Iterable, Iterator
from typing import Any

from kafkalint.core.errors import InputError, LimitExceeded
from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.phrases import phrase, verbatim
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import Origin, Value
from kafkalint.interpreters.stacks.assembled_text import (
    UndecidedLines,
    is_key_or_blank,
    map_locations,
)
from kafkalint.interpreters.stacks.resource import (
    Reference,
    merge_alternatives,
    plain,
    supplied_to,
    used_at,
    walk_values,
    wrap,
)
from kafkalint.readers.terraform.evaluation import functions
from kafkalint.readers.terraform.evaluation import values as tf
from kafkalint.readers.terraform.evaluation.functions import (
    LIBRARY,
    Function,
    TextPart,
    read_file,
    text_part,
)
from kafkalint.readers.terraform.evaluation.scope import Scope
from kafkalint.readers.terraform.evaluation.values import (
    ANYTHING,
    BOOL,
    NUMBER,
    STRING,
    Field,
    Type,
    TypeKind,
)
from kafkalint.syntax import hcl
from kafkalint.syntax.hcl import tree
from kafkalint.syntax.text import Text

MAX_DEPTH = 1_000
_STEPS_PER_ARGUMENT = 4

_NONSENSITIVE = frozenset({"nonsensitive", "length"})
_ACCESSORS = frozenset({"element", "length", "lookup"})
"""Functions whose cost does not depend on the size of their first argument."""
_SERIALIZERS = frozenset({"jsonencode", "yamlencode", "join", "format", "templatefile"})
"""Functions that serialize nested arguments into one string."""
_DEFEATS_REDACTION = frozenset(
    {
        *("basename", "dirname", "format", "jsondecode", "lower", "regex", "regexall"),
        *("replace", "split", "startswith", "trimspace", "upper", "yamldecode"),
        *("trimprefix", "trimsuffix"),
        *("jsonencode", "yamlencode"),  # where they escape a character
    }
)
"""Functions that transform a secret so that it can no longer be redacted."""
_COMPOSERS = frozenset({"format", "jsonencode", "replace", "templatefile", "yamlencode"})
"""Functions whose arguments each supply only a part of the result."""
_COMPARISONS = frozenset({"==", "!=", "<", "<=", ">", ">="})
_SIMPLE_TYPES = {"string": STRING, "number": NUMBER, "bool": BOOL}
_COLLECTION_KINDS: dict[str, TypeKind] = {"list": "list", "set": "set", "map": "map"}


def evaluate(expression: tree.Expression, scope: Scope) -> Value[Any]:
    """Evaluate an expression.

    Raises EvaluationError if it is invalid and BudgetExceeded if it is too expensive.
    """
    budget = scope.world.budget
    budget.spend()
    budget.depth += 1
    if budget.depth > MAX_DEPTH:
        budget.depth = 0
        raise BudgetExceeded(phrase("limit.expression-depth"))
    try:
        value = _BY_TYPE[type(expression)](expression, scope)
        if type(expression) in _COLLECTION_BUILDERS:
            budget.spend(budget.weigh(value) // 16)
        return value
    except tf.NotKnown as stopped:
        return stopped.value
    finally:
        budget.depth -= 1


def evaluate_or_unknown(expression: tree.Expression, scope: Scope) -> Value[Any]:
    """Evaluate an expression, returning unknown if it is invalid. Raises BudgetExceeded."""
    try:
        return evaluate(expression, scope)
    except tf.EvaluationError as failure:
        return tf.unknown_from(failure.reason).at((expression.origin,))


def located(value: Value[Any], expression: tree.Expression, use: Origin) -> Value[Any]:
    """Return the value of an expression at its use, linked to the input that supplies it."""
    if _composes(expression):
        return used_at(value, use)
    return supplied_to(value, use)


def as_argument(value: Value[Any], attribute: tree.Attribute, scope: Scope) -> Value[Any]:
    """Return the value of an argument, which is also a use of its members and lines.

    That copies the value. Raises BudgetExceeded.
    """
    budget = scope.world.budget
    budget.spend(_STEPS_PER_ARGUMENT + budget.weigh(value))
    use = attribute.origin

    def passed(origin: Origin) -> Origin:
        budget.spend()
        return origin.passed_to(use)

    with_use = map_locations(value, passed)
    return located(with_use.at(value.origins), attribute.value, use)


def _composes(expression: tree.Expression) -> bool:
    """Return whether an expression builds a new value rather than passing one on.

    `"PLAINTEXT://${var.host}"` and `var.tier == "gold"` are not changed through their variables.
    """
    if isinstance(expression, tree.Template):
        if expression.wraps:
            return _composes(expression.wraps)
        return not _is_assignment(expression.parts)
    if isinstance(expression, tree.Call):
        return expression.name in _COMPOSERS or any(map(_composes, expression.arguments))
    if isinstance(expression, tree.Binary):
        operands = (expression.left, expression.right)
        return expression.operator in _COMPARISONS or any(map(_composes, operands))
    if isinstance(expression, tree.Unary):
        return _composes(expression.operand)
    if isinstance(expression, tree.Conditional):
        return _composes(expression.yes) or _composes(expression.no)
    return isinstance(expression, tree.List) and len(expression.items) > 1


def _is_assignment(parts: list[tree.Part]) -> bool:
    """Return whether a template has the form `"key=${value}"`."""
    match parts:
        case [tree.Chunk() as key, tree.Interpolation() as value]:
            return is_key_or_blank(key.text) and not _composes(value.expression)
    return False


def _literal(expression: tree.Literal, scope: Scope) -> Value[Any]:
    return Value(expression.value)


def _name(expression: tree.Name, scope: Scope) -> Value[Any]:
    if expression.name in scope.names:
        return scope.names[expression.name]
    raise tf.EvaluationError(phrase("hcl.undefined", name=expression.name))


def _item(expression: tree.Item, scope: Scope) -> Value[Any]:
    return scope.names["*"]


# Members.


def _get_attribute(expression: tree.GetAttribute, scope: Scope) -> Value[Any]:
    of = expression.of
    name = expression.name
    if isinstance(of, tree.Name) and of.name not in scope.names:
        return scope.world.name(of.name, name)
    root = of.of if isinstance(of, tree.GetAttribute) else None
    if isinstance(of, tree.GetAttribute) and isinstance(root, tree.Name) and root.name == "data":
        return scope.world.data(of.name, name)
    return _member(evaluate(of, scope), name, scope)


def _member(value: Value[Any], name: str, scope: Scope) -> Value[Any]:
    if value.is_unknown:
        return value
    data = value.known_part
    if isinstance(data, Reference):
        if not data.attribute:
            return scope.world.attribute(data, name)
        return tf.unknown_from(tf.deferred_reason(Reference(f"{data}", name)), value)
    if not isinstance(data, dict):
        raise tf.EvaluationError(phrase("hcl.missing-member", type=tf.kind(data), name=name))
    if name not in data:
        raise tf.EvaluationError(phrase("hcl.missing-key", name=name))
    member: Value[Any] = data[name]
    return member


def _index(expression: tree.Index, scope: Scope) -> Value[Any]:
    collection = evaluate(expression.of, scope)
    key = evaluate(expression.key, scope)
    if collection.is_unknown:
        return _with_operands(collection, key)
    data = collection.known_part
    if isinstance(data, Reference):
        return _index_reference(collection, key, scope)
    if (unknown_key := tf.find_unknown(key)) is not None:
        scope.world.budget.spend(scope.world.budget.weigh(collection) // 16)
        return _with_operands(_any_item(data, unknown_key), collection)
    if not isinstance(data, tuple):
        return _member(collection, tf.to_text(key.data), scope)
    number = tf.to_integer(key.data)
    if isinstance(data, tf.Set) or not 0 <= number < len(data):
        raise tf.EvaluationError(phrase("hcl.missing-item", index=number))
    item: Value[Any] = data[number]
    return item


def _with_operands(result: Value[Any], *operands: Value[Any]) -> Value[Any]:
    """Add the origins of its operands to an unknown result, so that an edit of them is noticed."""
    if not result.is_unknown or result.partial is not None:
        return result
    return result.at(tf.places((result, *operands)))


def _index_reference(value: Value[Reference], key: Value[Any], scope: Scope) -> Value[Any]:
    """Index a resource, a module or a list of availability zones."""
    reference = value.data
    if tf.is_any_instance(reference):
        return value
    index = key.or_else(None)
    if isinstance(index, str) and not reference.attribute:
        return scope.world.attribute(reference, index)
    if isinstance(index, int) and tf.are_zones(reference):
        return tf.zone(value, index)
    return tf.unknown_from(tf.deferred_reason(reference), value)


def _any_item(collection: object, unknown_key: Value[Any]) -> Value[Any]:
    """Return the item at an unknown key, which is known only if all items are equal."""
    items = tuple(collection.values()) if isinstance(collection, dict) else tf.to_list(collection)
    if items and all(tf.equal(items[0], other) for other in items):
        return items[0]
    return tf.unknown_from(unknown_key.reason, unknown_key)


def _splat(expression: tree.Splat, scope: Scope) -> Value[Any]:
    source = evaluate(expression.of, scope)
    if source.is_unknown:
        return source
    if isinstance(source.data, Reference) and tf.is_any_instance(source.data):
        reason = phrase("terraform.instances", name=str(source.data))
        if cause := tf.missing_count_input(source):
            reason = because(reason, cause)
        return tf.unknown_from(reason, source)
    items = _splat_items(source)
    scope.world.budget.spend(len(items))
    return tf.known_from(
        tuple(evaluate(expression.each, scope.with_(**{"*": item})) for item in items), source
    )


def _splat_items(value: Value[Any]) -> tuple[Value[Any], ...]:
    """Return the items of a list, none for null, and any other value as the only item."""
    data = value.known_part
    if isinstance(data, tuple):
        return data
    return () if data is None else (value,)


# Lists and objects.


def _list(expression: tree.List, scope: Scope) -> Value[Any]:
    items = [located(evaluate(item, scope), item, item.origin) for item in expression.items]
    return Value(tuple(items))


def _object(expression: tree.Object, scope: Scope) -> Value[Any]:
    entries: dict[str, Value[Any]] = {}
    for element in expression.elements:
        key = evaluate(element.key, scope)
        tf.require_known(key)
        value = evaluate(element.value, scope)
        entries[tf.to_text(key.data)] = located(value, element.value, element.origin)
    return Value(entries)


def _for(expression: tree.For, scope: Scope) -> Value[Any]:
    collection = evaluate(expression.loop.collection, scope)
    tf.require_known(collection)
    items: list[Value[Any]] = []
    entries: dict[str, list[Value[Any]]] = {}
    for names in loop(expression.loop, collection, scope):
        if expression.condition is not None:
            condition = evaluate(expression.condition, names)
            tf.require_known(condition)
            if not tf.to_bool(condition.data):
                continue
        if expression.key is not None:
            key = evaluate(expression.key, names)
            tf.require_known(key)
            items = entries.setdefault(tf.to_text(key.data), [])
        items.append(evaluate(expression.value, names))
    if expression.key is None:
        return tf.known_from(tuple(items), collection)
    if expression.groups:
        grouped = {key: tf.known_from(tuple(values), *values) for key, values in entries.items()}
        return tf.known_from(grouped, collection)
    if any(len(values) > 1 for values in entries.values()):
        raise tf.EvaluationError(phrase("hcl.duplicate-key"))
    return tf.known_from({key: values[0] for key, values in sorted(entries.items())}, collection)


def loop(head: tree.Loop, collection: Value[Any], scope: Scope) -> list[Scope]:
    """Return a scope per item of a known collection. Raises EvaluationError for other types."""
    data = collection.data
    if isinstance(data, dict):
        pairs = [(tf.known_from(key, data[key]), data[key]) for key in sorted(data)]
    elif isinstance(data, tf.Set):
        pairs = [(item, item) for item in data]
    else:
        pairs = [(Value(number), item) for number, item in enumerate(tf.to_list(data))]
    scope.world.budget.spend(len(pairs))
    if head.key:
        return [scope.with_(**{head.key: key, head.item: item}) for key, item in pairs]
    return [scope.with_(**{head.item: item}) for _, item in pairs]


# Operators.


def _unary(expression: tree.Unary, scope: Scope) -> Value[Any]:
    operand = evaluate(expression.operand, scope)
    tf.require_known(operand)
    if expression.operator == "!":
        return tf.known_from(not tf.to_bool(operand.data), operand)
    return tf.known_from(-tf.to_number(operand.data), operand)


def _binary(expression: tree.Binary, scope: Scope) -> Value[Any]:
    sign = expression.operator
    if sign in ("&&", "||"):
        return _logical(expression, scope, decisive=sign == "||")
    left = evaluate(expression.left, scope)
    right = evaluate(expression.right, scope)
    budget = scope.world.budget
    budget.spend((budget.weigh(left) + budget.weigh(right)) // 4)
    if sign in ("==", "!="):
        same = tf.equal(left, right)
        if same is None:
            undecided = tf.find_unknown(left, right)
            reason = undecided.reason if undecided else phrase("terraform.comparison")
            return tf.unknown_from(reason, left, right)
        return tf.known_from(same is (sign == "=="), left, right)
    tf.require_known(left, right)
    one = tf.to_number(left.data)
    other = tf.to_number(right.data)
    is_exact = isinstance(one, int) and isinstance(other, int) and sign not in ("/", "%")
    if max(abs(one), abs(other)) > (1e100 if is_exact else 2**53):  # float precision
        raise tf.EvaluationError(phrase("hcl.number-too-large"))
    if sign in ("/", "%") and not other:
        raise tf.EvaluationError(phrase("value.division-by-zero"))
    result = _COMPUTE[sign](one, other)
    return tf.known_from(
        tf.normalize_number(result) if isinstance(result, float) else result, left, right
    )


def _logical(expression: tree.Binary, scope: Scope, decisive: bool) -> Value[Any]:
    """Evaluate logical AND or OR; an operand equal to `decisive` settles the result."""
    sides = []
    for side in (expression.left, expression.right):
        value = evaluate(side, scope)
        if tf.find_unknown(value) is None and tf.to_bool(value.data) is decisive:
            return tf.known_from(decisive, value)
        sides.append(value)
    tf.require_known(*sides)
    return tf.known_from(not decisive, *sides)


def _conditional(expression: tree.Conditional, scope: Scope) -> Value[Any]:
    condition = evaluate(expression.condition, scope)
    undecided = tf.find_unknown(condition)
    if undecided is None:
        chosen = expression.yes if tf.to_bool(condition.data) else expression.no
        value = evaluate(chosen, scope)
        if not value.origins and condition.origins and _composes(expression.condition):
            # Unlike a switch, a compared variable such as the environment does not set the value.
            value = value.at((chosen.origin,))
        value = value.at(tf.places((value, condition)))
        return value.as_secret() if condition.sensitive else value
    try:
        return merge_alternatives(
            evaluate(expression.yes, scope), evaluate(expression.no, scope), undecided
        )
    except tf.EvaluationError:
        return tf.unknown_from(undecided.reason, undecided)


def _divide(one: float, other: float) -> float:
    are_whole = isinstance(one, int) and isinstance(other, int)
    return one // other if are_whole and one % other == 0 else one / other


# String templates.


def _template(expression: tree.Template, scope: Scope) -> Value[Any]:
    wrapped = expression.wraps
    if wrapped:
        return evaluate(wrapped, scope)
    return functions.join_parts(_template_parts(expression.parts, scope), scope, expression.origin)


def _template_parts(parts: list[tree.Part], scope: Scope) -> Iterator[TextPart]:
    for piece in parts:
        scope.world.budget.spend()
        if isinstance(piece, tree.Chunk):
            yield Value(piece.text, (piece.line_origin,)), ""
            continue
        if isinstance(piece, tree.Interpolation):
            expression = piece.expression
        elif isinstance(piece, tree.IfDirective):
            expression = piece.condition
        else:
            expression = piece.loop.collection
        value = evaluate(expression, scope)
        undecided = tf.find_unknown(value)
        if undecided is not None or isinstance(piece, tree.Interpolation):
            source = " ".join(expression.source.split()).replace("}", ")").replace("{", "(")
            filled, placeholder = text_part(value, f"${{{source}}}")
            if not isinstance(piece, tree.Interpolation) and "\n" in piece.source:
                filled = filled.with_known_part(UndecidedLines(placeholder))
            yield located(filled, expression, piece.origin), placeholder
        elif isinstance(piece, tree.IfDirective):
            yield from _template_parts(piece.yes if tf.to_bool(value.data) else piece.no, scope)
        else:
            for iteration in loop(piece.loop, value, scope):
                yield from _template_parts(piece.parts, iteration)


# Function calls.


def _call(expression: tree.Call, scope: Scope) -> Value[Any]:
    """Evaluate a function call. Raises EvaluationError for invalid arguments."""
    name = expression.name.removeprefix("core::")
    if name in ("try", "can"):
        return _attempt(expression, scope, only_test=name == "can")
    arguments = _arguments(expression, scope)
    budget = scope.world.budget
    traversed = arguments[1:] if name in _ACCESSORS else arguments
    budget.spend(1 + sum(map(budget.weigh, traversed)) // 4)
    if name not in FUNCTIONS:
        custom = scope.world.function(name, arguments)
        return custom or tf.unknown_from(phrase("terraform.function", name=name), *arguments)

    value = _with_operands(_result(name, arguments, scope), *arguments)
    if name in _DEFEATS_REDACTION and _alters_secret(arguments, value, scope):
        return tf.unknown_from(phrase("terraform.secret"), *arguments)
    if name == "base64encode" and _alters_secret(arguments, value, scope):
        scope.world.conceal(value)
    budget.spend(budget.weigh(value) // 4)
    text = value.known_part
    budget.write(len(text) if isinstance(text, str) else 0)
    return value.as_secret() if _returns_secret(name, arguments) else value


def _arguments(call: tree.Call, scope: Scope) -> list[Value[Any]]:
    """Evaluate the arguments of a call, expanding a final `list...`."""
    arguments = [evaluate(argument, scope) for argument in call.arguments]
    if call.expands:
        last = arguments.pop()
        tf.require_known(last)
        arguments += tf.to_list(last.data)
    return arguments


def _result(name: str, arguments: list[Value[Any]], scope: Scope) -> Value[Any]:
    """Apply a built-in function. Plain data gets the origins and sensitivity of the arguments."""
    try:
        result = _apply(FUNCTIONS[name], arguments, scope)
    except tf.NotKnown as stopped:
        result = stopped.value
    except LookupError, TypeError, ValueError, OverflowError:
        raise tf.EvaluationError(phrase("hcl.invalid-arguments", name=name)) from None
    if name in ("min", "max"):  # The chosen argument supplies the result.
        arguments = sorted(arguments, key=lambda argument: argument.known_part != result)
    is_sensitive = name not in _NONSENSITIVE and any(argument.sensitive for argument in arguments)
    return wrap(result, *tf.places(arguments), sensitive=is_sensitive)


def _alters_secret(arguments: list[Value[Any]], result: Value[Any], scope: Scope) -> bool:
    """Return whether a secret in the arguments is missing from any string of the result."""
    secrets = scope.world.secrets_in(_texts(arguments))
    if not secrets:
        return False
    texts = _texts([result]) or [""]
    return any(secret not in text for secret in secrets for text in texts)


def _returns_secret(name: str, arguments: list[Value[Any]]) -> bool:
    if name in _NONSENSITIVE:
        return False
    if name in _SERIALIZERS:
        return any(part.sensitive for argument in arguments for part in walk_values(argument))
    return any(argument.sensitive for argument in arguments)


def _texts(values: Iterable[Value[Any]]) -> list[str]:
    return [
        part.known_part
        for value in values
        for part in walk_values(value)
        if isinstance(part.known_part, str)
    ]


def _apply(function: Function, arguments: list[Value[Any]], scope: Scope) -> object:
    argument_kind, implementation = function
    if argument_kind == "any":
        return implementation(scope, *arguments)
    if argument_kind == "data":
        for argument in arguments:
            undecided = tf.unknown_inside(argument)
            if undecided is not None:
                raise tf.NotKnown(tf.unknown_from(undecided.reason, undecided))
        return implementation(*map(plain, arguments))
    tf.require_known(*arguments)
    if argument_kind == "texts":
        return implementation(*[tf.to_text(argument.data) for argument in arguments])
    return implementation(*arguments)


def _attempt(expression: tree.Call, scope: Scope, only_test: bool) -> Value[Any]:
    """Evaluate `try`, or `can` if `only_test` is set."""
    last_error = phrase("hcl.empty-try")
    for argument in expression.arguments:
        try:
            value = evaluate(argument, scope)
        except tf.EvaluationError as failure:
            last_error = failure.reason
            continue
        return value if value.is_unknown or not only_test else tf.known_from(True, value)
    if only_test:
        return tf.known_from(False)
    raise tf.EvaluationError(last_error)


def _templatefile(scope: Scope, path: Value[Any], variables: Value[Any]) -> Value[Any]:
    return render_template(read_file(path, scope), variables, scope)


def render_template(text: Text, variables: Value[Any], scope: Scope) -> Value[Any]:
    """Render a template that sees only `variables`. Raises EvaluationError and NotKnown."""
    tf.require_known(variables)
    try:
        template = hcl.read_template(text)
    except LimitExceeded as problem:
        raise functions.over_limit(problem) from None
    except InputError as problem:
        location = verbatim(f"{problem.path}:{problem.line}")
        raise tf.EvaluationError(because(location, problem.reason)) from None
    return evaluate(template, Scope(scope.world, tf.to_map(variables.data)))


# Type constraints.


def type_constraint(expression: tree.Expression | None) -> Type:
    """Parse a type constraint, falling back to `any` if it is invalid."""
    if isinstance(expression, tree.Literal) and isinstance(expression.value, str):
        try:  # legacy syntax: `type = "map"`
            expression = hcl.read_expression(Text("", expression.value))
        except InputError:
            return ANYTHING
    if isinstance(expression, tree.Name):
        if kind := _COLLECTION_KINDS.get(expression.name):
            return Type(kind, ANYTHING)
        return _SIMPLE_TYPES.get(expression.name, ANYTHING)
    if not isinstance(expression, tree.Call) or not expression.arguments:
        return ANYTHING
    argument = expression.arguments[0]
    if kind := _COLLECTION_KINDS.get(expression.name):
        return Type(kind, type_constraint(argument))
    if expression.name == "object" and isinstance(argument, tree.Object):
        return Type("object", fields=_type_fields(argument))
    if expression.name == "tuple" and isinstance(argument, tree.List):
        return Type("tuple", items=tuple(type_constraint(item) for item in argument.items))
    return ANYTHING


def _type_fields(declaration: tree.Object) -> dict[str, Field]:
    return {
        str(element.key.value): _type_field(element.value)
        for element in declaration.elements
        if isinstance(element.key, tree.Literal)
    }


def _type_field(expression: tree.Expression) -> Field:
    if isinstance(expression, tree.Call) and expression.name == "optional" and expression.arguments:
        inner, *rest = expression.arguments
        default = (lambda: evaluate(rest[0], Scope())) if rest else None
        return Field(type_constraint(inner), True, default)
    return Field(type_constraint(expression))


FUNCTIONS = {**LIBRARY, "templatefile": Function("any", _templatefile)}


_COMPUTE: dict[str, Callable[[Any, Any], Any]] = {
    "<": operator.lt,
    "<=": operator.le,
    ">": operator.gt,
    ">=": operator.ge,
    "+": operator.add,
    "-": operator.sub,
    "*": operator.mul,
    "/": _divide,
    "%": math.fmod,
}
_COLLECTION_BUILDERS = frozenset({tree.List, tree.Object, tree.For, tree.Splat, tree.Conditional})
_BY_TYPE: dict[type, Callable[[Any, Scope], Value[Any]]] = {
    tree.Literal: _literal,
    tree.Name: _name,
    tree.Item: _item,
    tree.GetAttribute: _get_attribute,
    tree.Index: _index,
    tree.Splat: _splat,
    tree.List: _list,
    tree.Object: _object,
    tree.Unary: _unary,
    tree.Binary: _binary,
    tree.Conditional: _conditional,
    tree.For: _for,
    tree.Call: _call,
    tree.Template: _template,
}
