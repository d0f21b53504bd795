"""The Terraform module that declares a cluster, as an editable syntax tree."""

import posixpath
import re
from collections.abc import Container, Iterator, Sequence
from itertools import chain, count

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.fixes.editing import hcl_edits
from kafkalint.fixes.editing.draft import Draft, EditError
from kafkalint.fixes.editing.source_text import SourceText
from kafkalint.knowledge.module_inputs import module_inputs
from kafkalint.knowledge.targets import instruction
from kafkalint.model import Cluster
from kafkalint.model.provisioning import Provisioned, without_keys
from kafkalint.syntax.hcl import tree
from kafkalint.workspace import disk

_REFERENCE = regex(r"(var|local)\.([\w-]+)")
_INPUT = regex(r"(?:var|each)\.[\w-]+")
_ASSIGNED_WORD = regex(r'(?<![A-Za-z])([A-Za-z]+)"?\s*=')
_MAX_REFERENCES = 10
"""The longest chain of locals and variables that is followed; a cycle would never end."""
_OPPOSITES = {"true": "false", "false": "true"}
_SECURITY_PREFIXES = ("client_authentication", "encryption_in")
"""How the blocks and module inputs for authentication and encryption begin."""
_UNPARSED_SUFFIXES = (".tf.json", ".tofu", ".tofu.json")
_PUBLISHED_MODULE = "terraform-aws-modules/msk-kafka-cluster/aws"


class Module:
    """The files in the directory of a cluster. Each edit invalidates earlier syntax elements.

    Attributes:
        is_call: Whether a call of the published module declares the cluster, not a resource.
        caller: The module that calls this one; None for the root module.
        keeps_defaults: Whether a called module's default is overridden in the call, not edited.
    """

    def __init__(self, draft: Draft, directory: str, var_files: Sequence[str]) -> None:
        self.draft = draft
        self.directory = directory
        self.caller: Module | None = None
        self.is_call = False
        self.keeps_defaults = False
        self._paths = draft.files_in(directory)
        self._var_files = var_files
        self._parsed: dict[tuple[str, str], tree.Body] = {}
        self._header: tuple[str, ...] = ()
        self._sources: dict[str, Origin] = {}

    @classmethod
    def of(cls, cluster: Cluster, draft: Draft) -> Module:
        """Return the module that declares a cluster. Raises EditError."""
        assert cluster.provisioned is not None
        own_files = cluster.unit.var_files if cluster.unit else ()
        var_files = (*draft.var_files, *own_files)
        directory = posixpath.dirname(cluster.anchor.path)
        root = cluster.provisioned.stack.path
        is_root = (directory or ".") == root
        module = cls(draft, directory, var_files if is_root else ())
        block = module.blocks_around(cluster.anchor)[0]
        module._header = (block.type, *block.labels)
        module._sources = _input_locations(cluster.provisioned)
        module.keeps_defaults = bool(skipped_instances(cluster, draft))
        module.is_call = block.type == "module"
        source = block.body.expression("source")
        if source and not source.source.endswith(f'{_PUBLISHED_MODULE}"'):
            raise EditError(f"set the inputs of module {block.labels[0]} manually")
        if not is_root:
            root_module = cls(draft, "" if root == "." else root, var_files)
            call_names = without_keys(cluster.provisioned.address).split(".")[1:-2:2]
            module.caller = root_module._caller_of(directory, call_names)
        return module

    def _caller_of(self, directory: str, call_names: Sequence[str]) -> Module:
        """Follow nested calls, and return the module that makes the last. Raises EditError."""
        if not call_names or not self.blocks("module", call_names[0]):
            raise EditError(f"{directory} is called indirectly; fix that directory by itself")
        self._header = ("module", call_names[0])
        if len(call_names) == 1:
            return self
        source = self.cluster.body.expression("source")
        if source is None or not source.source.startswith('".'):
            raise EditError(f"set the inputs of module {call_names[0]} manually")
        path = posixpath.normpath(posixpath.join(self.directory, source.source.strip('"')))
        called = Module(self.draft, "" if path == "." else path, ())
        called.caller = self
        return called._caller_of(directory, call_names[1:])

    @property
    def root(self) -> Module:
        """The root module, which may be this one."""
        return self.caller.root if self.caller else self

    @property
    def cluster(self) -> tree.Block:
        """The resource or module call that declares the cluster."""
        return self.blocks(*self._header)[0]

    def blocks(self, *header: str) -> list[tree.Block]:
        """Return the top-level blocks whose type and labels start with `header`."""
        return [
            block
            for path in self._paths
            if path.endswith(".tf")
            for block in self._body(path).blocks
            if (block.type, *block.labels)[: len(header)] == header
        ]

    def blocks_around(self, origin: Origin) -> list[tree.Block]:
        """Return the blocks that contain a location, outermost first. Raises EditError."""
        if origin.span and origin.path.endswith(".tf"):
            start, _ = self.draft.source(origin.path).offsets(origin.span)
            pieces = hcl_edits.descendants(self._body(origin.path))
            blocks = (piece for piece in pieces if isinstance(piece, tree.Block))
            if around := [block for block in blocks if block.start <= start < block.body_end]:
                return around
        raise EditError(f"{origin.path} has no Terraform block that could be edited")

    def references(self) -> Iterator[tree.GetAttribute]:
        """Yield all attribute accesses, except those in the validation of variables."""
        blocks = [block for block in self.blocks() if block.type != "variable"]
        pieces = hcl_edits.descendants(blocks)
        return (piece for piece in pieces if isinstance(piece, tree.GetAttribute))

    def text(self, piece: tree.Piece) -> SourceText:
        """Return the file of a syntax element."""
        return self.draft.source(piece.lines.text.path)

    def free_name(self, resource_type: str, wanted: str, taken: Container[str] = ()) -> str:
        """Return a name that no resource of a type has."""
        names = chain([wanted], (f"{wanted}_{number}" for number in count(2)))
        return next(
            name
            for name in names
            if name not in taken and not self.blocks("resource", resource_type, name)
        )

    def shared_arguments(self, *names: str) -> list[str]:
        """Return the cluster's provider, region and given arguments, for a related resource."""
        arguments = self.cluster.body.attributes
        shared = (name for name in (*names, "provider", "region") if name in arguments)
        return [f"{name} = {hcl_edits.value_source(arguments[name])}" for name in shared]

    def written_values(self, path: Sequence[str]) -> set[str]:
        """Return the source of each value that the resource gives an argument in nested blocks.

        Dynamic blocks count, whether or not they are enabled.
        """
        *parents, name = path
        blocks = [self.cluster]
        for parent in parents:
            blocks = [inner for block in blocks for inner in _nested_blocks(block, parent)]
        values = (block.body.expression(name) for block in blocks)
        return {self.resolve(value).source for value in values if value is not None}

    def set_argument(self, path: Sequence[str], value: str) -> None:
        """Set an argument of the cluster, given by its path in the resource."""
        argument = ".".join(path)
        if self.is_call:
            module_input = module_inputs(_PUBLISHED_MODULE).arguments.get(argument)
            path = module_input.split(".") if module_input else path
        try:
            self.set_member(self.cluster, path, value)
        except EditError as error:
            source = self._sources.get(argument)
            if source is None:
                raise
            hint = instruction("general", "source", location=f"{source.path}:{source.line}")
            step = error.message.removesuffix(".")
            raise EditError(f"{step}. {hint.render(self.draft.language)}") from error

    def set_member(self, container: hcl_edits.Container, path: Sequence[str], value: str) -> None:
        """Set a nested value, and create the blocks or objects around it. Raises EditError."""
        name, *rest = path
        if entry := hcl_edits.entries(container).get(name):
            if not rest:
                return self.assign(entry.value, value)
            inner = self.resolve(entry.value)
            if not isinstance(inner, tree.Object):
                raise EditError(f"{name} is computed; set {'.'.join(rest)} = {value} in it")
            return self.set_member(inner, rest, value)
        nested_blocks = container.body.blocks if isinstance(container, tree.Block) else []
        for block in nested_blocks:
            if block.type == name:
                return self.set_member(block, rest, value)
            if block.labels == (name,):
                return self._set_in_dynamic(block, rest, value)
        as_objects = isinstance(container, tree.Object) or container.type == "module"
        return self.add(container, hcl_edits.nested(path, value, as_objects))

    def _set_in_dynamic(self, block: tree.Block, path: Sequence[str], value: str) -> None:
        """Set a value in a block with `for_each = var.enabled ? [1] : []`, and enable it."""
        loop = block.body.expression("for_each")
        contents = block.body.of_type("content")
        switch = (
            loop.condition
            if isinstance(loop, tree.Conditional) and loop.no.source == "[]"
            else None
        )
        if not contents or switch is None or not _REFERENCE.fullmatch(switch.source):
            name = block.labels[0]
            raise EditError(f"{name} is a dynamic block; set {'.'.join(path)} = {value} in it")
        self.set_member(contents[0], path, value)
        if self.resolve(switch) is switch:
            raise EditError(f"set {switch.source} to true")
        self.assign(switch, "true")

    def add(self, container: hcl_edits.Container, member: str) -> None:
        """Add an argument or block."""
        self.draft.replace([hcl_edits.add_member(self.text(container), container, member)])

    def assign(
        self, expression: tree.Expression, value: str, use: tree.Piece | None = None
    ) -> None:
        """Change a value where it is defined, or the boolean that selects it.

        `use` is the interpolation around the expression, which a literal replaces with it.

        Raises:
            EditError: Only replacing a variable or changing unrelated arguments would set it.
        """
        steps, final_value = self._trace(expression, value)
        if final_value in _OPPOSITES:
            if not self._set_switch(steps, final_value):
                location = f"{expression.origin.path}:{expression.origin.line}"
                step = instruction("general", "switch", location=location, value=value)
                raise EditError(step.render(self.draft.language))
            return

        shared = (step for step in steps if not self._owner(step)._has_one_purpose(step))
        target = next(shared, steps[-1])
        if inputs := self._owner(target)._inputs(target):
            raise self._manual_step(target, value, inputs)

        self._replace(use if use and target is expression else target, value)

    def _replace(self, old: tree.Piece, value: str) -> None:
        if old.source.startswith('"') and value.isalnum():
            value = f'"{value}"'
        if self.keeps_defaults and self._owner(old)._override_default(old, value):
            return
        self.draft.replace([hcl_edits.replacement(self.text(old), old.start, old.end, value)])

    def _override_default(self, old: tree.Piece, value: str) -> bool:
        """Pass an edited copy of the default around `old`. Return False if it is in no default."""
        if self.caller is None:
            return False
        for variable in self.blocks("variable"):
            default = variable.body.expression("default")
            if default and default.origin.contains(old.origin):
                content = self.text(default).content
                copy = content[default.start : old.start] + value + content[old.end : default.end]
                copy = copy.replace("\n  ", "\n")  # `add` indents it again.
                self.caller.add(self.caller.cluster, f"{variable.labels[0]} = {copy}")
                return True
        return False

    def _trace(self, expression: tree.Expression, value: str) -> tuple[list[tree.Expression], str]:
        """Return the definitions and conditions behind a value, and the value the last needs."""
        steps = list(self._definitions(expression))
        while len(steps) < _MAX_REFERENCES and (switch := _switch_for(steps[-1], value)):
            condition, value = switch
            steps += self._definitions(condition)
        return steps, value

    def _set_switch(self, steps: Sequence[tree.Expression], value: str) -> bool:
        """Set the literal that ends `steps`. Return False if there is none or it has other uses."""
        literal = steps[-1]
        if not isinstance(literal, tree.Literal):
            return False
        if literal.source.strip('"') == value:
            return True
        allowed = {step.origin for step in steps}
        security = {piece.origin for piece in hcl_edits.descendants(self._security_arguments())}
        if steps[0].origin in security:
            allowed |= security
        references = (step for step in steps if isinstance(step, tree.GetAttribute))
        if not all(self._owner(step)._is_used_only_at(step, allowed) for step in references):
            return False
        self._replace(literal, value)
        return True

    def _security_arguments(self) -> list[tree.Piece]:
        body = self.cluster.body
        members: list[tuple[str, tree.Piece]] = list(body.attributes.items())
        for block in body.blocks:
            name = block.labels[0] if block.labels else block.type
            members.append((name, block))
        return [member for name, member in members if name.startswith(_SECURITY_PREFIXES)]

    def _is_used_only_at(self, reference: tree.Expression, allowed: Container[Origin]) -> bool:
        """Return whether every use of a value, or of an object that contains it, is allowed."""
        if any(path.endswith(_UNPARSED_SUFFIXES) for path in self._paths):
            return False
        path = _attribute_path(reference)
        uses = list(self.references())
        parents = {use.of.origin for use in uses}
        for use in uses:
            if use.origin in parents or use.origin in allowed:
                continue
            used_path = _attribute_path(use)
            if path[: len(used_path)] == used_path:
                return False
        return True

    def _inputs(self, expression: tree.Expression) -> list[str]:
        """Return the variables on which an expression depends, also through local values."""
        references: set[str] = set()
        pending = [expression]
        while pending:
            for piece in hcl_edits.descendants(pending.pop()):
                if not isinstance(piece, tree.GetAttribute) or piece.source in references:
                    continue
                references.add(piece.source)
                if piece.of.source == "local" and (definition := self._definition(piece)):
                    pending.append(definition)
        return sorted(filter(_INPUT.fullmatch, references))

    def _manual_step(self, target: tree.Piece, value: str, inputs: Sequence[str]) -> EditError:
        location = f"{target.origin.path}:{target.origin.line}"
        step = instruction(
            "general", "input", inputs=", ".join(inputs), location=location, value=value
        )
        return EditError(step.render(self.draft.language))

    def resolve(self, expression: tree.Expression) -> tree.Expression:
        """Return the expression behind any locals and variables."""
        return [*self._definitions(expression)][-1]

    def _definitions(self, expression: tree.Expression | None) -> Iterator[tree.Expression]:
        for _ in range(_MAX_REFERENCES):
            if expression is not None:
                yield expression
                expression = self._owner(expression)._definition(expression)

    def _owner(self, piece: tree.Piece) -> Module:
        if self.caller and piece.origin.path not in self._paths:
            return self.caller._owner(piece)
        return self

    def _definition(self, expression: tree.Expression) -> tree.Expression | None:
        if isinstance(expression, tree.Template):
            return expression.wraps
        if isinstance(expression, tree.GetAttribute) and _REFERENCE.match(expression.of.source):
            parent = self._definition(expression.of)
            members = hcl_edits.entries(parent) if isinstance(parent, tree.Object) else {}
            return members[expression.name].value if expression.name in members else None
        if not (match := _REFERENCE.fullmatch(expression.source)):
            return None
        namespace, name = match.groups()
        if namespace == "local":
            values = [block.body.expression(name) for block in self.blocks("locals")]
        else:
            values = self._variable_values(name)
        return next(filter(None, reversed(values)), None)

    def _variable_values(self, name: str) -> list[tree.Expression | None]:
        """Return what each source assigns to a variable, in order of increasing precedence."""
        values = [block.body.expression("default") for block in self.blocks("variable", name)]
        values += [self._body(path).expression(name) for path in self._variable_files()]
        if self.caller:
            return [*values[:1], self.caller.cluster.body.expression(name)]
        return values

    def _variable_files(self) -> list[str]:
        files = [path for path in self._paths if posixpath.basename(path) == "terraform.tfvars"]
        files += [path for path in self._paths if path.endswith(".auto.tfvars")]
        files += [path for path in self._var_files if path.endswith(".tfvars")]
        return files

    def _has_one_purpose(self, expression: tree.Expression) -> bool:
        """Return whether all uses of a variable set keys with one last word, such as "factor"."""
        uses = (use for use in self.references() if use.source == expression.source)
        lines = (self.text(use).line(use.span.line - 1) for use in uses)
        return len({tuple(_ASSIGNED_WORD.findall(line)) for line in lines}) <= 1

    def _body(self, path: str) -> tree.Body:
        text = self.draft.source(path)
        if (path, text.content) not in self._parsed:
            self._parsed[path, text.content] = hcl_edits.parse(text)
        return self._parsed[path, text.content]


def _nested_blocks(parent: tree.Block, name: str) -> Iterator[tree.Block]:
    for block in parent.body.blocks:
        if block.type == name:
            yield block
        elif block.labels == (name,):
            yield from block.body.of_type("content")


def _input_locations(resource: Provisioned) -> dict[str, Origin]:
    """Return where each argument's value is written, if that is outside the argument."""
    locations = {}
    for argument, value in resource.arguments.items():
        if not value.is_unknown and value.origins and len(value.origins[0].chain) > 1:
            locations[argument] = value.origins[0].source
    return locations


def _attribute_path(expression: tree.Expression) -> list[str]:
    if isinstance(expression, tree.GetAttribute):
        return [*_attribute_path(expression.of), expression.name]
    return [expression.source]


def _switch_for(expression: tree.Expression, value: str) -> tuple[tree.Expression, str] | None:
    """Return the condition within an expression, and the boolean with which it yields a value."""
    if isinstance(expression, tree.Unary) and value in _OPPOSITES:
        return expression.operand, _OPPOSITES[value]
    if isinstance(expression, tree.Conditional):
        for branch, state in ((expression.yes, "true"), (expression.no, "false")):
            is_switch = isinstance(expression.condition, tree.GetAttribute | tree.Unary)
            if is_switch and branch.source.strip('"') == value.strip('"'):
                return expression.condition, state
    return None


def skipped_instances(cluster: Cluster, draft: Draft) -> list[Cluster]:
    """Return the skipped clusters that the file of a cluster also declares."""
    path = disk.real_path(cluster.anchor.path)
    return [other for other in draft.skipped if disk.real_path(other.anchor.path) == path]


def with_arguments(resource: str, arguments: Sequence[str]) -> str:
    """Return the text of a resource with meta-arguments as its first paragraph."""
    header, _, body = resource.partition("\n")
    lines = [*(f"  {argument}" for argument in arguments), ""] if arguments else []
    return "\n".join([header, *lines, body])


def identifier(text: str) -> str:
    """Return a text as a part of a Terraform name."""
    return re.sub(r"\W+", "_", text).strip("_").lower()
