"""Bounded evaluation of Jinja syntax trees over plain data.

No code is compiled or run. An unknown part of a text stays in it as a `{{ placeholder }}`.
Such a text can be written, joined and concatenated; any other use is unresolved.
"""

import operator
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Any

from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.values import Origin
from kafkalint.interpreters.jinja import confluent_filters

MAX_EXPRESSION = 2_000
MAX_RESULT = 20_000
"""Maximum characters in a result; longer than any listener list observed."""
MAX_DEPTH = 50
UNDEFINED: Any = object()
_UNKNOWN_ITEM = object()


class UnresolvedError(Exception):
    """An expression needs an unknown variable or an unsupported operation."""


class Key(str):
    """A dictionary key with the locations of its value."""

    origins: tuple[Origin, ...] = ()


@dataclass(frozen=True)
class Lazy:
    """A dictionary such as `hostvars` whose members are computed on access."""

    member: Callable[[str], Any]
    names: Collection[str] | None = None


def certain(data: Any) -> Any:
    """Return `data`, or raise UnresolvedError if it is undefined or a partly unknown text."""
    if data is UNDEFINED or isinstance(data, Lazy) or (isinstance(data, str) and "{{" in data):
        raise UnresolvedError
    return data


def as_text(data: Any) -> str:
    """Convert a scalar for output as Ansible does; raise UnresolvedError for anything else."""
    if data is not None and not isinstance(data, (str, int, float)):
        raise UnresolvedError
    return "" if data is None else str(data)


def combine(base: Any, *others: Any, recursive: bool = False) -> dict[Any, Any]:
    """Merge dictionaries like Ansible's filter, keeping the locations of the winning keys."""
    entries = {key: (key, data) for key, data in base.items()}
    for key, data in (item for other in others for item in other.items()):
        before = entries.get(key, (key, None))[1]
        merges = recursive and isinstance(before, dict) and isinstance(data, dict)
        entries[key] = key, combine(before, data, recursive=True) if merges else data
    return dict(entries.values())


def iterations(names: Sequence[str], data: Any) -> list[dict[str, Any]]:
    """Return the local variables of each pass of a loop. Raises UnresolvedError."""
    if not isinstance(data, (list, dict)):
        raise UnresolvedError
    passes = []
    for index, item in enumerate(data):
        values = [item] if len(names) == 1 else item
        if not isinstance(values, list) or len(values) != len(names):
            raise UnresolvedError
        loop = {"index": index + 1, "index0": index, "length": len(data)}
        loop |= {"first": index == 0, "last": index == len(data) - 1}
        passes.append({**dict(zip(names, values, strict=True)), "loop": loop})
    return passes


def _join(items: Any, separator: Any = "") -> str:
    texts = [as_text(item) for item in certain(items)]
    separator = as_text(separator)
    if sum(map(len, texts)) + len(separator) * len(texts) > MAX_RESULT:
        raise UnresolvedError
    return str(separator.join(texts))


def _default(data: Any, fallback: Any = "", boolean: bool = False) -> Any:
    return fallback if data is UNDEFINED or (boolean and not certain(data)) else data


def _difference(items: list[object], others: list[object]) -> list[object]:
    excluded = set(others)
    return [item for item in dict.fromkeys(items) if item not in excluded]


def _items(data: Any) -> list[list[Any]]:
    return [list(item) for item in data.items()]


def _compare_versions(left: object, right: object, relation: str = "eq") -> bool:
    return bool(_COMPARISONS[relation](_version_numbers(left), _version_numbers(right)))


def _version_numbers(version: object) -> list[int]:
    return [int(part) for part in str(version).split(".")]


type _Functions = Mapping[str, Callable[..., Any]]
_STRUCTURAL: _Functions = {
    **confluent_filters.FILTERS,
    "combine": combine,
    "count": lambda data: len(certain(data)),
    "d": _default,
    "default": _default,
    "dict2items": lambda data: [{"key": key, "value": item} for key, item in data.items()],
    "dictsort": lambda data: sorted(_items(data), key=lambda item: item[0].lower()),
    "first": lambda data: [*certain(data)][0],  # noqa: RUF015
    "get": lambda data, key, fallback=None: data.get(certain(key), fallback),
    "items": _items,
    "iteritems": _items,
    "join": _join,
    "keys": lambda data: list(data.keys()),
    "last": lambda data: certain(data)[-1],
    "length": lambda data: len(certain(data)),
    "list": lambda data: list(certain(data)),
    "mandatory": lambda data: data,
    "string": as_text,
    "ternary": lambda data, yes, no: yes if certain(data) else no,
    "values": lambda data: list(data.values()),
}
"""Filters and methods that accept partly unknown arguments."""
_EXACT: _Functions = {
    "bool": lambda data: str(data).lower() in ("yes", "on", "1", "true"),
    "difference": _difference,
    "endswith": str.endswith,
    "float": float,
    "index": lambda data, item: data.index(item),
    "int": int,
    "lower": lambda data: as_text(data).lower(),
    "max": max,
    "min": min,
    "replace": lambda data, old, new: _join(as_text(data).split(old), new),
    "sort": sorted,
    "split": str.split,
    "startswith": str.startswith,
    "trim": lambda data: as_text(data).strip(),
    "unique": lambda data: list(dict.fromkeys(data)),
    "upper": lambda data: as_text(data).upper(),
}
_ARITHMETIC: _Functions = {
    "+": operator.add,
    "-": operator.sub,
    "*": operator.mul,
    "/": operator.truediv,
    "//": operator.floordiv,
    "%": operator.mod,
}
_MEMBERSHIP: _Functions = {
    "in": lambda item, items: item in items,
    "notin": lambda item, items: item not in items,
}
_COMPARISONS: _Functions = {
    **dict.fromkeys(("eq", "equalto", "==", "="), operator.eq),
    **dict.fromkeys(("ne", "!="), operator.ne),
    **dict.fromkeys(("lt", "<"), operator.lt),
    **dict.fromkeys(("gt", ">"), operator.gt),
    **dict.fromkeys(("lteq", "le", "<="), operator.le),
    **dict.fromkeys(("gteq", "ge", ">="), operator.ge),
    **_MEMBERSHIP,
}
_TESTS: _Functions = {
    "boolean": lambda data: isinstance(data, bool),
    "false": lambda data: data is False,
    "mapping": lambda data: isinstance(data, dict),
    "none": lambda data: data is None,
    "number": lambda data: isinstance(data, (int, float)),
    "string": lambda data: isinstance(data, str),
    "true": lambda data: data is True,
    "version": _compare_versions,
}
_SELECTIONS = ("select", "reject", "selectattr", "rejectattr")
_ERRORS = (TypeError, ValueError, AttributeError, ArithmeticError, LookupError, RecursionError)


@lru_cache(maxsize=1024)
def _parse(source: str) -> list[Any]:
    from jinja2 import Environment, TemplateError

    if len(source) > MAX_EXPRESSION:
        raise UnresolvedError
    try:
        tree = Environment(trim_blocks=True, keep_trailing_newline=True).parse(source)
    except TemplateError as error:
        raise UnresolvedError from error
    level = tree.body
    for _ in range(MAX_DEPTH):
        level = [child for node in level for child in node.iter_child_nodes()]
    if level:
        raise UnresolvedError
    return tree.body


def _has_unsupported_arguments(call: Any) -> bool:
    """Return whether a call has `*args`, `**kwargs` or a repeated keyword."""
    keywords = {option.key for option in call.kwargs}
    return bool(call.dyn_args or call.dyn_kwargs) or len(keywords) < len(call.kwargs)


def passes_value(source: str) -> bool:
    """Return whether a text is one expression that takes its whole value from a variable.

    The variables of a comparison or of a composed text are not where the value is changed.
    """
    from jinja2.nodes import Add, Compare, Concat, Output

    try:
        body = _parse(source)
    except UnresolvedError:
        return False
    if len(body) != 1 or not isinstance(body[0], Output) or len(body[0].nodes) != 1:
        return False
    return next(body[0].find_all((Add, Compare, Concat)), None) is None


@dataclass(frozen=True)
class Evaluator:
    """An interpreter for Jinja.

    Attributes:
        lookup: Returns a variable's value or UNDEFINED, or raises UnresolvedError.
        local: The variables of loops and `set` statements.
        used: Collects the locations of each dictionary member that is read.
        is_strict: Whether an undefined variable is unknown, unless `default` gives it a value.
    """

    lookup: Callable[[str], Any]
    local: dict[str, Any]
    used: list[tuple[Origin, ...]]
    budget: Budget
    is_strict: bool = False

    def render(self, source: str) -> Any:
        """Render a text; a lone expression keeps its type. Raises UnresolvedError."""
        try:
            body = _parse(source)
            if len(body) == 1 and len(parts := getattr(body[0], "nodes", [])) == 1:
                return self._value(parts[0])
            return _join(self._output(body))
        except (*_ERRORS, BudgetExceeded) as error:
            raise UnresolvedError from error

    def _output(self, body: Sequence[Any]) -> Iterator[str]:
        for node in body:
            kind = type(node).__name__
            if kind == "Output":
                yield from map(self._text, node.nodes)
            elif kind == "If":
                taken = (part.body for part in (node, *node.elif_) if self._holds(part.test))
                yield from self._output(next(taken, node.else_))
            elif kind == "For" and not (node.test or node.else_):
                names = [name.name for name in getattr(node.target, "items", [node.target])]
                for local in iterations(names, self._value(node.iter)):
                    yield from replace(self, local=self.local | local)._output(node.body)
            elif kind == "Assign" and type(node.target).__name__ == "Name":
                data = self._value(node.node)
                # `append` must not change the list of another variable.
                self.local[node.target.name] = list(data) if isinstance(data, list) else data
            else:
                raise UnresolvedError

    def _text(self, node: Any) -> str:
        from jinja2.nodes import Name

        try:
            return as_text(self._value(node))
        except UnresolvedError:
            variable = node if isinstance(node, Name) else node.find(Name)
            return f"{{{{ {variable.name if variable else 'expression'} }}}}"

    def _holds(self, node: Any) -> bool:
        return bool(certain(self._value(node)))

    def _value(self, node: Any) -> Any:
        try:
            data = _NODES[type(node).__name__](self, node)
        except _ERRORS as error:
            raise UnresolvedError from error
        is_long = isinstance(data, (str, list)) and len(data) > MAX_RESULT
        if is_long or (isinstance(data, int) and data.bit_length() > 64):
            raise UnresolvedError
        for leaf in self._leaves(data):
            self.budget.write(len(leaf) if isinstance(leaf, str) else 0)
        if isinstance(data, Key):
            self.used.append(data.origins)
        return data

    def _leaves(self, data: Any) -> Iterator[Any]:
        self.budget.spend()
        if data is _UNKNOWN_ITEM:
            raise UnresolvedError
        if not isinstance(data, (list, dict)):
            yield data
            return
        items = data.values() if isinstance(data, dict) else data
        for item in items:
            yield from self._leaves(item)

    def _exact(self, data: Any) -> Any:
        for leaf in self._leaves(data):
            certain(leaf)
        return data

    def _name(self, node: Any) -> Any:
        data = self.local[node.name] if node.name in self.local else self.lookup(node.name)
        if data is UNDEFINED and self.is_strict:
            raise UnresolvedError
        return data

    def _access(self, node: Any) -> Any:
        key = node.attr if hasattr(node, "attr") else self._value(node.arg)
        return self._member(self._value(node.node), key)

    def _member(self, data: Any, key: Any) -> Any:
        certain(key)
        if isinstance(data, Lazy):
            return data.member(key)
        if not isinstance(data, dict):
            return data if data is UNDEFINED else certain(data)[key]
        if not isinstance(data.get(key), dict):
            stored_key = next((name for name in data if name == key), None)
            self.used.append(stored_key.origins if isinstance(stored_key, Key) else ())
        return data.get(key, UNDEFINED)

    def _call(self, node: Any) -> Any:
        is_filter = hasattr(node, "name")
        name = node.name if is_filter else node.node.attr
        subject = node.node if is_filter else node.node.node
        if _has_unsupported_arguments(node):
            raise UnresolvedError
        if name == "append" and not is_filter:
            return self._append(subject.name, *node.args)
        is_default = name in ("d", "default")
        evaluator = replace(self, is_strict=False) if is_default else self
        data = evaluator._value(subject)
        if is_default and data is not UNDEFINED and len(node.args + node.kwargs) < 2:
            return data
        arguments = [data, *map(self._value, node.args)]
        if name == "join" and not is_filter:
            arguments.reverse()
        options = {option.key: self._exact(self._value(option.value)) for option in node.kwargs}
        return self._apply(name.removeprefix("ansible.builtin."), arguments, options)

    def _append(self, name: str, item: Any) -> None:
        """Append to a local list. If the item is unknown, so is the list."""
        items = self.local[name]
        try:
            items.append(self._value(item))
        except UnresolvedError:
            items.append(_UNKNOWN_ITEM)
            raise

    def _apply(self, name: str, arguments: list[Any], options: dict[str, Any]) -> Any:
        """Apply a filter or method; the first argument is its subject."""
        data, *rest = arguments
        if name == "map":
            return self._map(certain(data), rest, options)
        if name in _SELECTIONS:
            return self._select(name, certain(data), rest)
        if name == "get" and isinstance(data, Lazy):
            return _default(self._member(data, rest[0]), *(rest[1:] or [None]))
        if name == "extract":
            return self._extract(data, *rest)
        if name == "product":
            return self._product(data, *rest)

        function = _STRUCTURAL.get(name) or _EXACT[name]
        if name in _EXACT:
            self._exact(arguments)
        result = function(*arguments, **options)
        self.budget.write(len(result) if isinstance(result, (str, list, dict)) else 0)
        return result

    def _map(self, items: Any, arguments: list[Any], options: dict[str, Any]) -> list[Any]:
        """Return an attribute of each item, or the result of the filter named in `arguments`."""
        if options.keys() == {"attribute"}:
            return [self._member(item, options["attribute"]) for item in items]
        return [self._apply(arguments[0], [item, *arguments[1:]], options) for item in items]

    def _extract(self, key: Any, container: Any, *more_keys: Any) -> Any:
        """Look up `key` and then `more_keys`, which may be passed as one list."""
        data = self._member(container, key)
        path = more_keys[0] if more_keys and isinstance(more_keys[0], list) else more_keys
        for inner_key in path:
            data = self._member(data, inner_key)
        return data

    def _product(self, items: Any, others: Any) -> list[list[Any]]:
        self.budget.spend(len(items) * len(others))
        return [[item, other] for item in certain(items) for other in certain(others)]

    def _select(self, name: str, items: Any, arguments: list[Any]) -> list[Any]:
        """Apply one of the filters that keep or drop the items which pass a test."""
        tested = list(items)
        if name.endswith("attr"):
            attribute, *arguments = arguments
            if "." in attribute:
                raise UnresolvedError
            tested = [self._member(item, attribute) for item in items]
        selected = []
        for item, data in zip(items, tested, strict=True):
            passes = self._passes(data, *arguments) if arguments else bool(certain(data))
            if passes == name.startswith("select"):
                selected.append(item)
        return selected

    def _test(self, node: Any) -> Any:
        if node.kwargs:
            raise UnresolvedError
        return self._passes(self._value(node.node), node.name, *map(self._value, node.args))

    def _passes(self, data: Any, test: str, *arguments: Any) -> bool:
        if test in ("defined", "undefined"):
            if isinstance(data, str) and data.startswith("{{"):
                raise UnresolvedError
            return (data is UNDEFINED) == (test == "undefined")
        if test in _COMPARISONS:
            return bool(_COMPARISONS[test](*self._exact([data, *arguments])))
        return bool(_TESTS[test](certain(data), *self._exact(list(arguments))))

    def _compare(self, node: Any) -> Any:
        (operand,) = node.ops
        left = self._value(node.expr)
        right = self._value(operand.expr)
        if isinstance(right, Lazy) and right.names is not None:
            right = [*right.names]
        return _COMPARISONS[operand.op](*self._exact([left, right]))

    def _logic(self, node: Any) -> Any:
        left = certain(self._value(node.left))
        return left if bool(left) == (node.operator == "or") else self._value(node.right)

    def _choice(self, node: Any) -> Any:
        branch = node.expr1 if self._holds(node.test) else node.expr2
        return "" if branch is None else self._value(branch)

    def _arithmetic(self, node: Any) -> Any:
        sides = self._value(node.left), self._value(node.right)
        if node.operator != "+" and not all(isinstance(side, (int, float)) for side in sides):
            raise UnresolvedError
        return _ARITHMETIC[node.operator](*sides)


_NODES: Mapping[str, Callable[[Evaluator, Any], Any]] = {
    **dict.fromkeys(("Add", "Sub", "Mul", "Div", "FloorDiv", "Mod"), Evaluator._arithmetic),
    **dict.fromkeys(("And", "Or"), Evaluator._logic),
    **dict.fromkeys(("Call", "Filter"), Evaluator._call),
    **dict.fromkeys(("Getattr", "Getitem"), Evaluator._access),
    **dict.fromkeys(("List", "Tuple"), lambda self, node: [*map(self._value, node.items)]),
    "Compare": Evaluator._compare,
    "Concat": lambda self, node: _join(map(self._text, node.nodes)),
    "CondExpr": Evaluator._choice,
    "Const": lambda self, node: node.value,
    "Dict": lambda self, node: {
        certain(self._value(pair.key)): self._value(pair.value) for pair in node.items
    },
    "Name": Evaluator._name,
    "Neg": lambda self, node: -self._value(node.node),
    "Not": lambda self, node: not self._holds(node.node),
    "TemplateData": lambda self, node: node.data,
    "Test": Evaluator._test,
}
