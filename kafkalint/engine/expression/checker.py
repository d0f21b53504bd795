"""Static checks of the names, fields and types in an expression.

Values of type `any` are checked at run time.
"""

from annotationlib import ForwardRef
from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from typing import Any, Literal, TypeAliasType, Union, get_args, get_origin

from kafkalint.core import bounded_patterns
from kafkalint.core.phrases import Reason
from kafkalint.core.values import Value
from kafkalint.engine.expression import field_access
from kafkalint.engine.expression import tree as syntax
from kafkalint.engine.expression.builtin_functions import FUNCTIONS, METHODS
from kafkalint.engine.expression.operations import OPERATORS
from kafkalint.engine.expression.tree import ExpressionError, suggest_name
from kafkalint.knowledge.definitions import settings
from kafkalint.model import Cluster, facts

type TypeKind = Literal["int", "double", "string", "bool", "null", "list", "map", "entity", "any"]

_ORDERED: frozenset[TypeKind] = frozenset({"int", "double"})


@dataclass(frozen=True)
class Type:
    """The static type of an expression.

    Attributes:
        of: The type of the items of a list or the values of a map, if it is known.
        entity_class: The class in the model, for the kind "entity".
        members: The possible values of a string from a closed set. They only document it.
    """

    kind: TypeKind
    of: tuple[Type, ...] = ()
    entity_class: type | None = None
    members: tuple[str, ...] = field(default=(), compare=False)

    def __str__(self) -> str:
        if self.entity_class is not None:
            return self.entity_class.__name__
        return f"{self.kind}({self.item})" if self.of else self.kind

    @property
    def item(self) -> Type:
        """The type of the items of a list or map; `any` if that is unknown."""
        return self.of[0] if self.of else ANY


ANY = Type("any")
INT = Type("int")
DOUBLE = Type("double")
STRING = Type("string")
BOOL = Type("bool")
NULL = Type("null")
_PLAIN: dict[Any, Type] = {int: INT, float: DOUBLE, str: STRING, bool: BOOL, None: NULL}
_PLAIN |= {type(None): NULL, object: ANY, Reason: STRING}


def _list_of(item: Type) -> Type:
    """Return the type of a list with elements of type `item`."""
    return Type("list", (item,))


def entity_type(kind: type) -> Type:
    """Return the type of instances of a model class."""
    return Type("entity", (), kind)


@cache
def field_types(kind: type) -> dict[str, Type]:
    """Return the types of the attributes, properties and facts of a class."""
    annotations = dict(field_access.attributes(kind))
    # The fields of named tuples are checked at run time. A static check could reject stored rules.
    annotations |= dict.fromkeys(getattr(kind, "_fields", ()) & annotations.keys(), Any)
    for base in reversed(kind.__mro__):
        for name, function in facts.FACTS.get(base.__name__, {}).items():
            annotations[name] = field_access.return_annotation(function)
    return {name: annotation_type(annotation) for name, annotation in annotations.items()}


def subject_type(kind: str) -> Type | None:
    """Return the type of a kind of subject, or None if the kind is unknown."""
    function = facts.SUBJECTS.get(kind)
    if function is None:
        return None
    return annotation_type(field_access.return_annotation(function)).item


def annotation_type(annotation: Any) -> Type:
    """Convert a Python annotation to a type.

    Raises:
        NameError: It has a name, other than `Cluster`, that its module does not import.
    """
    if isinstance(annotation, ForwardRef):
        # The parts of a cluster cannot import it.
        return annotation_type(annotation.evaluate(locals={"Cluster": Cluster}))
    if isinstance(annotation, TypeAliasType):
        return annotation_type(annotation.__value__)
    origin = get_origin(annotation) or annotation
    if origin is Literal:
        return Type("string", members=get_args(annotation))
    arguments = [annotation_type(item) for item in get_args(annotation) if item is not ...]
    if origin is Union:
        choices = {choice for choice in arguments if choice is not NULL}
        return choices.pop() if len(choices) == 1 else ANY
    if origin in _PLAIN or origin is Any or not isinstance(origin, type):
        return _PLAIN.get(origin, ANY)
    return _class_type(origin, arguments)


def _class_type(python_class: type, arguments: Sequence[Type]) -> Type:
    if python_class is Value and arguments:
        return arguments[0]
    if issubclass(python_class, Mapping):
        return Type("map", (arguments[1],) if len(arguments) == 2 else ())
    is_named_tuple = hasattr(python_class, "_fields")
    if issubclass(python_class, (Container, Iterable)) and not is_named_tuple:
        return _list_of(arguments[0] if arguments else ANY)
    return entity_type(python_class)


type Scope = dict[str, Type]


def kinds() -> list[str]:
    """Return the sorted kinds of subjects."""
    return sorted(facts.SUBJECTS)


def scope(kind: str, variable: str) -> Scope | None:
    """Return the variables of a rule for a kind of subject, or None if the kind is unknown."""
    subject = subject_type(kind)
    if subject is None:
        return None
    return {
        variable: subject,
        "cluster": entity_type(Cluster),
        "environment": STRING,
        "may_be_local": BOOL,
    }


def check(tree: syntax.Tree, names: Scope, wanted: TypeKind = "any") -> Type:
    """Return the type of an expression. Raises ExpressionError for a type error."""
    actual = _type(tree, names)
    if wanted != "any":
        _expect(actual, wanted, tree)
    return actual


def errors(tree: syntax.Tree, names: Scope, wanted: TypeKind = "any") -> list[ExpressionError]:
    """Return the type errors of all operands of an expression, or else its own."""
    try:
        check(tree, names, wanted)
    except ExpressionError as error:
        return _operand_errors(tree, names) or [error]
    return []


def _operand_errors(tree: syntax.Tree, names: Scope) -> list[ExpressionError]:
    found = []
    if isinstance(tree, syntax.Logic):
        for operand in tree.operands:
            found += errors(operand, names, "bool")
    elif isinstance(tree, syntax.Call):
        for argument in tree.arguments:
            found += errors(argument, names)
    elif isinstance(tree, syntax.Conditional):
        found += errors(tree.condition, names, "bool")
        found += errors(tree.yes, names)
        found += errors(tree.no, names)
    elif isinstance(tree, syntax.Macro) and not errors(tree.target, names):
        target = _type(tree.target, names)
        if target.kind == "list" and tree.variable not in names:
            found += errors(tree.body, {**names, tree.variable: target.item})
    return found


def _type(tree: syntax.Tree, names: Scope) -> Type:
    return _TYPE[type(tree)](tree, names)


def _literal(tree: syntax.Literal, names: Scope) -> Type:
    by_type = {int: INT, float: DOUBLE, str: STRING, bool: BOOL}
    return by_type.get(type(tree.value), NULL)


def _name(tree: syntax.Name, names: Scope) -> Type:
    if tree.name not in names:
        known = ", ".join(sorted(names))
        raise ExpressionError(
            f"unknown name '{tree.name}'; available: {known}", tree.start, tree.end
        )
    return names[tree.name]


def _select(tree: syntax.Select, names: Scope) -> Type:
    owner = _type(tree.target, names)
    if owner.kind == "any":
        return ANY
    if owner.kind == "map":
        return owner.item
    start = tree.end - len(tree.field)
    if owner.entity_class is None:
        raise ExpressionError(f"a {owner} has no fields", start, tree.end)
    fields = field_types(owner.entity_class)
    if tree.field not in fields:
        remedy = f"`kafkalint explain {owner}` lists the fields."
        if str(owner) in ("Node", "Topic") and isinstance(tree.target, syntax.Name):
            remedy += f' A setting is written as {tree.target.name}["min.insync.replicas"].'
        raise ExpressionError(suggest_name(str(owner), tree.field, fields), start, tree.end, remedy)
    return fields[tree.field]


def _index(tree: syntax.Index, names: Scope) -> Type:
    owner = _type(tree.target, names)
    key = _type(tree.key, names)
    if owner.kind == "list":
        _expect(key, "int", tree.key)
        return owner.item
    if owner.kind == "any":
        return ANY
    _expect(key, "string", tree.key)
    if owner.kind == "map":
        return owner.item
    if owner.entity_class is None or "settings" not in field_types(owner.entity_class):
        raise ExpressionError(f"a {owner} has no elements", tree.start, tree.end)
    return _setting(tree, owner.entity_class)


def _setting(tree: syntax.Index, owner: type) -> Type:
    """Return the type of a setting, which must exist in some version of Kafka."""
    scope = {"Node": "broker", "Topic": "topic"}.get(owner.__name__)
    if scope is None or not isinstance(tree.key, syntax.Literal):
        return STRING if scope is None else ANY
    key = tree.key.value
    if not settings.exists_in_any_version(key, scope):
        if scope == "broker" and not _looks_like_kafka(key):
            return STRING
        hint = suggest_name("Kafka", key, settings.keys(scope))
        raise ExpressionError(hint, tree.key.start, tree.key.end)
    return _KAFKA_TYPES.get(settings.type_of(key, scope).upper(), ANY)


_KAFKA_TYPES = {
    **dict.fromkeys(("INT", "LONG", "SHORT"), INT),
    **dict.fromkeys(("STRING", "CLASS", "PASSWORD"), STRING),
    "DOUBLE": DOUBLE,
    "BOOLEAN": BOOL,
    "LIST": _list_of(STRING),
}


def _looks_like_kafka(key: str) -> bool:
    """Return False for ZooKeeper's keys, which are in camel case or have no dot."""
    return "." in key and key == key.lower() and not key.startswith("server.")


def _expect(actual: Type, wanted: TypeKind, tree: syntax.Tree) -> None:
    if actual.kind in (wanted, "any"):
        return
    remedy = ""
    if wanted == "bool":
        remedy = "Write a condition, such as a comparison with == or >=."
    raise ExpressionError(f"expected {wanted}, got {actual}", tree.start, tree.end, remedy)


def _operation(tree: syntax.Call, types: list[Type]) -> Type:
    """Return the result type of an operator or a list literal."""
    sign = tree.function
    if sign == "[]":
        items = {*types} - {NULL}
        return _list_of(items.pop() if len(items) == 1 else ANY)
    if sign == "!":
        _expect(types[0], "bool", tree.arguments[0])
        return BOOL
    if sign == "-x":
        if types[0].kind not in ("int", "double", "any"):
            raise ExpressionError(f"'-' does not work on a {types[0]}", tree.start, tree.end)
        return types[0]
    left, right = types
    if sign in ("==", "!="):
        fits = _comparable(left, right)
    elif sign == "in":
        fits = right.kind in ("any", "map") or (
            right.kind == "list" and _comparable(left, right.item)
        )
    elif sign in ("<", "<=", ">", ">="):
        fits = _orderable(left, right)
    else:
        return _arithmetic(tree, left, right)
    if not fits:
        message = f"'{sign}' does not work on {left} and {right}"
        remedy = "Compare values of one type: quote texts, but not numbers, true or false."
        raise ExpressionError(message, tree.start, tree.end, remedy)
    return BOOL


def _comparable(left: Type, right: Type) -> bool:
    if "any" in (left.kind, right.kind) or "null" in (left.kind, right.kind):
        return True
    if left.kind in _ORDERED and right.kind in _ORDERED:
        return True
    if left.kind == right.kind == "list":
        return _comparable(left.item, right.item)
    return left.kind == right.kind


def _orderable(left: Type, right: Type) -> bool:
    kinds = {left.kind, right.kind} - {"any"}
    return kinds <= _ORDERED or kinds == {"string"} or kinds == {"bool"}


def _arithmetic(tree: syntax.Call, left: Type, right: Type) -> Type:
    allowed = {"+": ("int", "double", "string", "list"), "%": ("int",)}
    kinds = {left.kind, right.kind} - {"any"}
    if not kinds:
        return ANY
    kind = kinds.pop()
    if kinds or kind not in allowed.get(tree.function, ("int", "double")):
        raise ExpressionError(
            f"'{tree.function}' does not work on {left} and {right}", tree.start, tree.end
        )
    if kind == "list":
        same = left.item == right.item and left.kind == right.kind
        return _list_of(left.item if same else ANY)
    return left if left.kind == kind else right


def _logic(tree: syntax.Logic, names: Scope) -> Type:
    for operand in tree.operands:
        _expect(_type(operand, names), "bool", operand)
    return BOOL


def _conditional(tree: syntax.Conditional, names: Scope) -> Type:
    _expect(_type(tree.condition, names), "bool", tree.condition)
    yes = _type(tree.yes, names)
    no = _type(tree.no, names)
    if yes == NULL:
        return no
    return yes if no in (yes, NULL) else ANY


def _call(tree: syntax.Call, names: Scope) -> Type:
    argument_types = [_type(argument, names) for argument in tree.arguments]
    if tree.function in OPERATORS:
        return _operation(tree, argument_types)
    function = (METHODS if tree.method else FUNCTIONS)[tree.function]
    for argument, actual, wanted in zip(
        tree.arguments, argument_types, function.parameters, strict=True
    ):
        if wanted == "sized":
            fits = actual.kind in ("string", "list", "map", "any")
        else:
            fits = wanted == "any" or actual.kind in (wanted, "any")
        if not fits:
            raise ExpressionError(
                f"'{tree.function}' does not work on a {actual}", argument.start, argument.end
            )
    if tree.function == "matches" and isinstance(tree.arguments[1], syntax.Literal):
        try:
            bounded_patterns.compile_bounded(tree.arguments[1].value)
        except bounded_patterns.PatternError as error:
            pattern = tree.arguments[1]
            raise ExpressionError(str(error), pattern.start, pattern.end) from None
    if function.result == "same":
        return argument_types[0]
    if function.result == "element":
        return argument_types[0].item
    return Type(function.result)


def _macro(tree: syntax.Macro, names: Scope) -> Type:
    target = _type(tree.target, names)
    if target.kind not in ("list", "map", "any"):
        raise ExpressionError(
            f"'{tree.kind}' needs a list, not a {target}", tree.target.start, tree.target.end
        )
    if tree.variable in names:
        raise ExpressionError(
            f"'{tree.variable}' is already defined; choose another name", tree.start, tree.end
        )
    item = STRING if target.kind == "map" else target.item
    body = _type(tree.body, {**names, tree.variable: item})
    if tree.kind == "map":
        return _list_of(body)
    _expect(body, "bool", tree.body)
    return _list_of(item) if tree.kind == "filter" else BOOL


_TYPE: dict[type[syntax.Tree], Callable[[Any, Scope], Type]] = {
    syntax.Literal: _literal,
    syntax.Name: _name,
    syntax.Select: _select,
    syntax.Index: _index,
    syntax.Logic: _logic,
    syntax.Conditional: _conditional,
    syntax.Call: _call,
    syntax.Macro: _macro,
}
