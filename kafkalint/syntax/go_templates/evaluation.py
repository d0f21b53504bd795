"""Rendering of parsed templates. Unsupported operations raise TemplateError."""

from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from functools import lru_cache
from typing import Any, NamedTuple

from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.phrases import Reason, phrase
from kafkalint.syntax.go_templates import functions, syntax, undecided_blocks
from kafkalint.syntax.go_templates.data import (
    DEPENDENCY_VALUE,
    UNKNOWN,
    DependencyValues,
    UnknownMap,
    first_unresolved,
    flag_mark,
    is_true,
    is_unresolved,
    text_of,
    unknown_function,
    unknown_result,
    unresolved,
)
from kafkalint.syntax.go_templates.include_cache import IncludeCache
from kafkalint.syntax.go_templates.sharing import Sharing
from kafkalint.syntax.source_map import without_marks

MAX_DEPTH = 60
"""The maximum combined nesting of includes, blocks and parentheses."""
_MUTATING = frozenset("set unset merge mergeOverwrite mustMerge mustMergeOverwrite".split())
_ABSENT_DEPENDENCY = phrase("go-template.absent-dependency")


class _Undecided(syntax.TemplateError):
    """A condition or a loop depends on an unresolved value."""

    def __init__(self, reason: Reason, placeholder: str = "") -> None:
        super().__init__(reason)
        self.placeholder = placeholder


class _Break(Exception):
    """A `break` or `continue` action."""

    def __init__(self, is_continue: bool) -> None:
        self.is_continue = is_continue


class Evaluator:
    """Renderer of templates that share their definitions.

    `lookup` finds every Kubernetes object if `finds_all` is set, and none otherwise. A missing
    template, function or required value yields a placeholder; `missing` has the reasons for those
    of the last template. A function of Helm that is not implemented is not missing: its result is
    an unknown value.

    With `sharing`, the data of all renderings must be equal except for its `watched` maps.
    """

    def __init__(
        self,
        definitions: Mapping[str, tuple[Any, ...]],
        budget: Budget,
        finds_all: bool = False,
        sharing: Sharing | None = None,
    ) -> None:
        self._definitions = dict(definitions)
        self._budget = budget
        self._finds_all = finds_all
        self._sharing = sharing or Sharing()
        if sharing is None:
            self._sharing.record_change()
        self.depth = 0
        self.undecided_depth = 0  # the enclosing blocks that may not run
        self.missing: list[Reason] = []
        self._includes = IncludeCache(None, budget)
        self._special: dict[str, Callable[..., Any]] = {
            "include": self._include,
            "required": self._required,
            "tpl": self._tpl,
            "lookup": self._lookup,
        }

    def render(self, template: syntax.Template, data: Any) -> str:
        """Render a template with source marks. Raises TemplateError and BudgetExceeded."""
        self.depth = 0
        self.missing = []
        self._includes = IncludeCache(data, self._budget)
        return _Scope(self, data, is_manifest=True).text(template.body)

    def enter(self) -> None:
        """Enter a nesting level, enforcing the step and depth limits."""
        self._budget.spend()
        self.depth += 1
        if self.depth > MAX_DEPTH:
            raise BudgetExceeded(phrase("limit.template-depth"))

    def leave(self) -> None:
        """Leave the current nesting level."""
        self.depth -= 1

    def call(self, name: str, arguments: list[Any]) -> Any:
        """Call a template function by name.

        Raises:
            TemplateError: The function fails or rejects its arguments.
            BudgetExceeded: The evaluation exceeds its limits.
        """
        self._budget.spend()
        if self.undecided_depth and name in _MUTATING:
            raise _Undecided(_ABSENT_DEPENDENCY)
        if name in self._special:
            try:
                return self._special[name](*arguments)
            except TypeError, AttributeError:
                raise syntax.TemplateError(
                    phrase("go-template.invalid-arguments", name=name)
                ) from None
        blocking = functions.blocking_function(name, arguments, self._budget)
        if blocking and name in _MUTATING and isinstance(arguments[0], dict):
            raise _Undecided(_unsupported(blocking))  # The map would keep outdated entries.
        if blocking:
            return unknown_result(blocking)
        if not functions.is_supported(name):
            return self._unresolved(name, phrase("go-template.undefined-function", name=name))
        result = functions.call(name, arguments, self._budget)
        if name in _MUTATING and self._includes.record_change(arguments[0]):
            self._sharing.record_change()
        return result

    def defined(self, name: str, data: Any) -> str:
        """Render a named template definition."""
        if data is not self._includes.context or self.undecided_depth:
            return self._render_definition(name, data)
        sharing = self._sharing
        if name in sharing.outputs:
            return sharing.outputs[name]
        outputs = self._includes.outputs
        if name in outputs:
            sharing.record_read()  # It has read something, or else it would be shared.
            return outputs[name]
        reads = sharing.reads
        problems = len(self.missing)
        outputs[name] = self._render_definition(name, data)
        if sharing.is_common_since(reads) and len(self.missing) == problems:
            sharing.outputs[name] = outputs[name]
        return outputs[name]

    def _lookup(self, *_: object) -> dict[str, Any]:
        self._sharing.record_read()
        return UnknownMap(data=UnknownMap(any=UNKNOWN)) if self._finds_all else {}

    def _render_definition(self, name: str, data: object) -> str:
        if name not in self._definitions:
            return self._unresolved(
                name, phrase("go-template.undefined-template", name=repr(name[:80]))
            )
        depth = self.depth
        try:
            return _Scope(self, data).text(self._definitions[name])
        except _Undecided as problem:
            self.depth = depth
            self.missing.append(problem.reason)
            return problem.placeholder or unresolved(name)

    def _unresolved(self, name: str, reason: Reason) -> str:
        self.missing.append(reason)
        return unresolved(name)

    def _required(self, message: str, value: Any) -> Any:
        if value is None or value == "":
            return self._unresolved("required", phrase("go-template.required-value"))
        return value

    def printed(self, data: Any) -> str:
        """Format a value for output and charge its size to the budget."""
        if type(data) is str:
            self._budget.write(len(data))
            return data
        functions.measure(data, self._budget)
        return text_of(data)

    def _include(self, name: str, data: Any = None) -> str:
        return self.defined(without_marks(name), data)

    def _tpl(self, text: Any, data: Any) -> str:
        template = _parsed(text_of(text))
        if template.definitions:
            self._definitions.update(template.definitions)
            self._includes.clear()
            self._sharing.record_change()
        return _Scope(self, data).text(template.body)


_parsed = lru_cache(maxsize=256)(syntax.parse)


def _unsupported(function: str) -> Reason:
    return phrase("go-template.unsupported-function", name=function)


class _Flag(NamedTuple):
    """The entry of a map that holds a boolean."""

    entries: dict[str, Any]
    key: str


class _Scope:
    """The variables and output of one template run. Later variables shadow earlier ones."""

    def __init__(self, evaluator: Evaluator, data: Any, is_manifest: bool = False) -> None:
        self._evaluator = evaluator
        self._is_manifest = is_manifest
        self._variables: list[tuple[str, Any]] = [("$", data)]
        self._dot = data
        self._output: list[str] = []
        self._flags: list[_Flag] = []  # the booleans that the current action has read
        self._loop_flags: dict[str, _Flag] = {}  # by the variable of a loop over a map

    def text(self, parts: Iterable[Any]) -> str:
        """Execute the parts of a template and return their output."""
        try:
            self._run(parts)
        except _Break:
            raise syntax.TemplateError(phrase("go-template.jump-outside-loop")) from None
        return "".join(self._output)

    def _run(self, parts: Iterable[Any]) -> None:
        """Run a block; the variables that it declares end with it."""
        self._evaluator.enter()
        outer_variable_count = len(self._variables)
        for part in parts:
            if isinstance(part, syntax.Written):
                self._output.append(self._evaluator.printed(part.text))
            else:
                self._act(part)
        del self._variables[outer_variable_count:]
        self._evaluator.leave()

    def _act(self, action: syntax.Action) -> None:
        keyword = action.keyword
        names = action.names
        if keyword in ("break", "continue"):
            raise _Break(keyword == "continue")
        self._flags.clear()
        value = self._value(action.value)
        if keyword in ("range", "if", "with") and is_unresolved(value):
            self._undecided_block(action, value)
        elif keyword == "range":
            self._range(action, value)
            if isinstance(value, DependencyValues):
                with suppress(_Undecided):  # More resources do not change the rendered ones.
                    self._undecided_block(action, value.placeholder)
        elif keyword in ("if", "with"):
            outer_variable_count = len(self._variables)
            self._variables += zip(names, (value,), strict=False)
            if keyword == "with" and is_true(value):
                self._with(value, action.body)
            else:
                self._run(action.body if is_true(value) else action.otherwise)
            del self._variables[outer_variable_count:]
        elif keyword == ":=":
            self._variables.append((names[0], value))
        elif keyword == "=":
            self._assign(names[0], value)
        else:
            evaluator = self._evaluator
            is_template = keyword == "template"
            shown = evaluator.defined(names[0], value) if is_template else value
            self._output += action.mark, self._with_flag_mark(evaluator.printed(shown))

    def _with_flag_mark(self, output: str) -> str:
        """Mark a printed boolean with the only one that the action has read."""
        if len(self._flags) != 1 or output.strip("\"'") not in ("true", "false"):
            return output
        return flag_mark(*self._flags[0]) + output

    def _undecided_block(self, action: syntax.Action, condition: str) -> None:
        """Write a placeholder for a block that depends on a value of an absent dependency."""
        if function := unknown_function(condition):
            raise _Undecided(_unsupported(function))
        placeholder = first_unresolved(condition)
        if not placeholder.startswith(DEPENDENCY_VALUE):
            raise _Undecided(phrase("go-template.unresolved-condition"))
        if not self._is_manifest:  # The whole result of a named template is unresolved.
            raise _Undecided(_ABSENT_DEPENDENCY, placeholder)
        dot = self._dot if action.keyword == "if" else placeholder
        outer_variable_count = len(self._variables)
        self._variables += [(name, placeholder) for name in action.names]
        branches = [
            self._possible_output(action.body, dot, placeholder),
            self._possible_output(action.otherwise, self._dot, placeholder),
        ]
        del self._variables[outer_variable_count:]
        preceding = self._evaluator.printed("".join(self._output))
        line_start = without_marks(preceding.rpartition("\n")[2])
        text = undecided_blocks.stand_in(branches, line_start, placeholder)
        if text is None:
            raise _Undecided(_ABSENT_DEPENDENCY)
        if placeholder in text:
            self._evaluator.missing.append(_ABSENT_DEPENDENCY)
        self._output.append(text.replace(placeholder, action.mark + placeholder))

    def _possible_output(self, parts: Iterable[object], dot: object, placeholder: str) -> str:
        """Render a branch that may not run. The variables that it assigns become unresolved."""
        evaluator = self._evaluator
        branch = _Scope(evaluator, dot, is_manifest=True)
        branch._variables = list(self._variables)
        depth = evaluator.depth
        evaluator.undecided_depth += 1
        try:
            output = branch.text(parts)
        except syntax.RefusedError:  # No installed release takes this branch.
            return ""
        finally:
            evaluator.depth = depth
            evaluator.undecided_depth -= 1
        for index, (name, value) in enumerate(self._variables):
            _, assigned = branch._variables[index]
            if assigned is not value:
                self._variables[index] = (name, placeholder)
        return output

    def _assign(self, name: str, value: Any) -> None:
        for index in range(len(self._variables) - 1, -1, -1):
            if self._variables[index][0] == name:
                self._variables[index] = (name, value)
                return
        raise syntax.TemplateError(phrase("unknown.variable-not-set", name=name))

    def _with(self, dot: Any, body: tuple[Any, ...]) -> None:
        outer = self._dot
        self._dot = dot
        self._run(body)
        self._dot = outer

    def _range(self, action: syntax.Action, items: Any) -> None:
        if not items:
            self._run(action.otherwise)
            return
        if isinstance(items, dict):
            pairs = [(key, items[key]) for key in sorted(items)]
        elif isinstance(items, (int, float)):
            pairs = [(number, number) for number in self._evaluator.call("until", [items])]
        elif isinstance(items, list):
            pairs = list(enumerate(items))
        else:
            raise syntax.TemplateError(phrase("go-template.loop-without-list"))
        outer_variable_count = len(self._variables)
        outer_dot = self._dot
        outer_depth = self._evaluator.depth
        for key, item in pairs:
            # A single variable gets the item; two get the key and the item.
            loop_values = (key, item)[2 - len(action.names) :]
            self._variables += zip(action.names, loop_values, strict=False)
            if action.names and isinstance(items, dict):
                self._loop_flags[action.names[-1]] = _Flag(items, key)
            try:
                self._with(item, action.body)
            except _Break as stop:
                self._dot = outer_dot
                self._evaluator.depth = outer_depth
                if not stop.is_continue:
                    break
            finally:
                del self._variables[outer_variable_count:]
                for name in action.names:
                    self._loop_flags.pop(name, None)

    def _value(self, expression: Any) -> Any:
        if isinstance(expression, syntax.Literal):
            return expression.data
        value = self._operand(expression)
        return value() if callable(value) else value

    def _operand(self, expression: Any) -> Any:
        if isinstance(expression, syntax.Variable):
            if expression.name == ".":
                return self._dot
            for name, value in reversed(self._variables):
                if name == expression.name:
                    if isinstance(value, bool) and name in self._loop_flags:
                        self._flags.append(self._loop_flags[name])
                    return value
            raise syntax.TemplateError(phrase("unknown.variable-not-set", name=expression.name))
        self._evaluator.enter()
        if isinstance(expression, syntax.Chain):
            value = self._chain_value(expression)
        else:
            value = self._call_result(expression)
        self._evaluator.leave()
        return value

    def _chain_value(self, chain: syntax.Chain) -> Any:
        value = self._value(chain.base)
        if value is None:
            return None
        for position, field in enumerate(chain.fields):
            parent = value
            if parent is None:
                missing = "".join(f".{name}" for name in chain.fields[:position])
                raise syntax.TemplateError(phrase("go-template.missing-value", name=missing))
            value = _field(parent, field)
            if isinstance(value, bool):
                self._flags.append(_Flag(parent, field))
        return value

    def _call_result(self, call: syntax.Call) -> Any:
        name = call.function
        if name in ("and", "or"):
            value = None
            for argument in call.arguments:
                value = self._value(argument)
                if is_unresolved(value) or is_true(value) is (name == "or"):
                    break
            return value
        arguments = [self._value(argument) for argument in call.arguments]
        if isinstance(name, str):
            return self._evaluator.call(name, arguments)
        method = self._operand(name)
        if not callable(method):
            raise syntax.TemplateError(phrase("go-template.value-called"))
        if function := next(filter(None, map(unknown_function, arguments)), ""):
            return unknown_result(function)
        return method(*arguments)


def _field(value: Any, name: str) -> Any:
    if isinstance(value, dict):
        return value.get(name)
    if is_unresolved(value) or value == UNKNOWN:
        return value
    raise syntax.TemplateError(phrase("go-template.field-of-scalar", name=name))
