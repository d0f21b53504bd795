"""The resources of a build, their selection, and edits of their YAML trees.

Every edit returns a copy, because overlays share their bases.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, replace
from functools import cached_property

from kafkalint.core.bounded_patterns import PatternError, compile_bounded
from kafkalint.core.errors import InputError
from kafkalint.core.limits import Budget
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar, Sequence

type Change = Callable[[Node | None], Node | None]
"""Returns the new value of a field; None stands for a missing field."""

_SLASH = regex(r"(?<!\\)/")

_LITERAL = regex(r"[\w-]*")
_TERM = regex(r"(?:[^,(]|\([^()]*+\))++")
_REQUIREMENT = regex(r"(!?)([\w./-]++)\s*+(==?|!=|in\b|notin\b|)[\s(]*+([^()]*+)\)?")
_MAX_NAME = 253


class BuildError(InputError):
    """Kustomize rejects the input at a node."""

    def __init__(self, message: Reason, node: Node) -> None:
        super().__init__(message, path=node.path, line=node.span.line)


def items(node: Node | None, *keys: str) -> list[Node]:
    """Return the items of the lists under each of `keys`."""
    return [item for key in keys if node is not None for item in node.sequence(key) or ()]


def is_missing(node: Node | None) -> bool:
    """Return whether a field is unset or null."""
    return node is None or (isinstance(node, Scalar) and node.is_null)


def string(text: str, at: Node) -> Scalar:
    """Return a string with the position of another node."""
    return Scalar(at.path, at.span, text, '"')


def entry(key: str, value: Node) -> MappingEntry:
    """Return an entry with the position of its value."""
    return MappingEntry(Scalar(value.path, value.span, key), value)


def mapping(at: Node, entries: Iterable[MappingEntry] = ()) -> Mapping:
    """Return a mapping with the position of another node. The last entry of a key wins."""
    result = Mapping(at.path, at.span)
    result.entries = {item.key.text: item for item in entries}
    return result


def copy_of(original: Mapping) -> Mapping:
    """Return a shallow copy. It keeps the duplicate keys, which Kustomize's edits do too."""
    result = mapping(original, original)
    result.duplicates = original.duplicates
    result.removed = dict(original.removed)
    return result


def sequence(at: Node, nodes: Iterable[Node]) -> Sequence:
    """Return a list with the position of another node."""
    result = Sequence(at.path, at.span)
    result.items = list(nodes)
    return result


def with_field(parent: Mapping, key: str, value: Node | None) -> Mapping:
    """Set a field, or remove it if `value` is None."""
    old = parent.entries.get(key)
    if value is (old.value if old else None):
        return parent
    result = copy_of(parent)
    if value is None:
        del result.entries[key]
    elif old and old.value.origin == value.origin:
        result.entries[key] = MappingEntry(old.key, value, old.via)
    else:
        result.entries[key] = entry(key, value)
    return result


def update(root: Mapping, path: str, change: Change, create: bool = False) -> Mapping:
    """Change the fields at a path such as `spec/volumes[]/name`, in every item of each list."""
    keys = [key.replace("\\/", "/") for key in _SLASH.split(path.lstrip("/"))]
    result = _update(root, keys, change, create)
    return result if isinstance(result, Mapping) else root


def put(root: Mapping, path: str, value: Node | None, create: bool = True) -> Mapping:
    """Set the fields at a path."""
    return update(root, path, lambda _: value, create)


def _update(node: Node, keys: list[str], change: Change, create: bool) -> Node:
    if isinstance(node, Sequence):
        changed = [_update(item, keys, change, create) for item in node]
        return node if changed == node.items else sequence(node, changed)
    if not isinstance(node, Mapping):
        return node
    key = keys[0].removesuffix("[]")
    child = node.get(key)
    if is_missing(child):
        if not create or key != keys[0]:
            return node
        child = None
    if len(keys) == 1:
        return with_field(node, key, change(child))
    child = mapping(node) if child is None else child
    return with_field(node, key, _update(child, keys[1:], change, create))


def map_scalars(node: Node, change: Callable[[Scalar], Node]) -> Node:
    """Change every scalar value at or below a node."""
    if isinstance(node, Mapping):
        for item in node:
            node = with_field(node, item.key.text, map_scalars(item.value, change))
    elif isinstance(node, Sequence):
        return sequence(node, (map_scalars(item, change) for item in node))
    return change(node) if isinstance(node, Scalar) else node


@dataclass(frozen=True)
class Resource:
    """A resource during a build.

    Attributes:
        former: Its earlier names with their namespaces, by which overlays may still refer to it.
        affixes: The prefixes and suffixes that its name got, innermost first.
        files: The kustomizations that include it, with their patches, generator inputs and
            variables.
        is_patched: Whether an entry of `patches` has applied a JSON patch to it.
    """

    root: Mapping
    former: tuple[tuple[str, str], ...] = ()
    affixes: tuple[str, ...] = ()
    files: frozenset[str] = frozenset()
    is_patched: bool = False

    @cached_property
    def kind(self) -> str:
        """The kind."""
        return self.root.word("kind")

    @cached_property
    def name(self) -> str:
        """The current name."""
        return self.root.word("metadata", "name")

    @cached_property
    def namespace(self) -> str:
        """The current namespace; Kustomize equates a missing one with "default"."""
        return self.root.word("metadata", "namespace") or "default"

    @cached_property
    def type(self) -> dict[str, str]:
        """The kind, group and version, under the keys that selectors use."""
        group, _, version = self.root.word("apiVersion").rpartition("/")
        return {"kind": self.kind, "group": group, "version": version}

    @property
    def names(self) -> tuple[tuple[str, str], ...]:
        """All names with their namespaces, from the original to the current one."""
        return (*self.former, (self.name, self.namespace))

    @cached_property
    def selectable_names(self) -> tuple[str, str]:
        """The original and the current name, by which a patch can select it."""
        return self.names[0][0], self.name

    def changed(self, root: Mapping) -> Resource:
        """Return the resource with new content, remembering its name if that changes."""
        if root is self.root:
            return self
        new = replace(self, root=root)
        return new if new.names == self.names else replace(new, former=self.names)

    def with_files(self, paths: Iterable[str]) -> Resource:
        """Return the resource with more files that contribute to it."""
        return replace(self, files=self.files.union(paths))

    def is_same(self, other: Resource) -> bool:
        """Return whether a patch or a generated resource denotes this resource."""
        return self.type == other.type and other.names[-1] in self.names

    def has_id(self, selector: Node) -> bool:
        """Return whether it has or had the literal type, name and namespace of a selector."""
        return all(selector.word(key) in ("", word) for key, word in self.type.items()) and any(
            selector.word("name") in ("", name) and selector.word("namespace") in ("", namespace)
            for name, namespace in self.names
        )

    def is_target(self, selector: Node) -> bool:
        """Return whether the target of a patch, whose fields are patterns, selects it."""
        return (
            all(_matches(selector, key, word) for key, word in self.type.items())
            and _matches(selector, "name", *self.selectable_names)
            and _matches(selector, "namespace", self.names[0][1], self.namespace)
            and self.has_labels(selector)
        )

    def has_labels(self, selector: Node) -> bool:
        """Return whether it satisfies `labelSelector` and `annotationSelector`."""
        return all(
            _satisfies(self.root.get("metadata", f"{key}s"), term.strip(), selector)
            for key in ("label", "annotation")
            for term in _TERM.findall(selector.word(f"{key}Selector"))
        )


@dataclass
class Build:
    """The state of a build.

    Attributes:
        configurations: Documents that add fields to those which transformers change.
        variables: The items of `vars`.
        unread: The nodes that name unavailable resources, such as remote bases.
        unmatched: The changes whose targets may be among those resources.
        gaps: The inputs that are left out although they may change the result.
    """

    budget: Budget
    resources: list[Resource] = field(default_factory=list)
    configurations: list[Mapping] = field(default_factory=list)
    variables: list[Node] = field(default_factory=list)
    unread: list[Node] = field(default_factory=list)
    unmatched: list[Node] = field(default_factory=list)
    gaps: list[InputError] = field(default_factory=list)

    def include(self, base: Build) -> None:
        """Add the result of a base."""
        self.resources += base.resources
        self.configurations += base.configurations
        self.variables += base.variables
        self.unread += base.unread
        self.unmatched += base.unmatched
        self.gaps += base.gaps

    def find(self, is_selected: Callable[[Resource], bool]) -> list[int]:
        """Return the indexes of the selected resources."""
        self.budget.spend(1 + len(self.resources) // 8)
        return [index for index, resource in enumerate(self.resources) if is_selected(resource)]

    def set(self, index: int, root: Mapping) -> None:
        """Replace the content of a resource."""
        self.budget.spend()
        self.resources[index] = self.resources[index].changed(root)

    def miss(self, message: Reason, change: Node) -> None:
        """Raise BuildError for a change without a target, unless that may be unread."""
        if not self.unread:
            raise BuildError(message, change)
        self.unmatched.append(change)


class Targets:
    """Finds the targets of successive patches, of which an overlay can have one for each topic.

    Call `forget` after a resource is deleted or renamed.
    """

    def __init__(self, build: Build) -> None:
        self._build = build
        self._indexes: dict[str, list[int]] | None = None

    def selected_by(self, selector: Node) -> list[int]:
        """Return the indexes of the resources that the target of a patch selects."""
        name = selector.word("name")
        if not name or not _LITERAL.fullmatch(name):
            return self._build.find(lambda resource: resource.is_target(selector))
        return self.named(name, lambda resource: resource.is_target(selector))

    def named(self, name: str, is_selected: Callable[[Resource], bool]) -> list[int]:
        """Return the indexes of the selected resources that have or had a name."""
        resources = self._build.resources
        if self._indexes is None:
            self._build.budget.spend(len(resources) // 8)
            self._indexes = {}
            for index, resource in enumerate(resources):
                for known in {known for known, _ in resource.names}:
                    self._indexes.setdefault(known, []).append(index)
        indexes = self._indexes.get(name, [])
        self._build.budget.spend(1 + len(indexes) // 8)
        return [index for index in indexes if is_selected(resources[index])]

    def forget(self) -> None:
        """Drop the index of names."""
        self._indexes = None


def _matches(selector: Node, key: str, *words: str) -> bool:
    pattern = selector.word(key)
    if not pattern or pattern in words:
        return True
    if _LITERAL.fullmatch(pattern):
        return False
    try:
        compiled = compile_bounded(f"^(?:{pattern})$").regex
    except PatternError:
        raise BuildError(phrase("kustomize.unsupported-pattern", key=key), selector) from None
    return any(compiled.search(word[:_MAX_NAME]) for word in words)


def _satisfies(labels: Node | None, term: str, selector: Node) -> bool:
    requirement = _REQUIREMENT.fullmatch(term)
    if requirement is None:
        raise BuildError(phrase("kustomize.invalid-selector"), selector)
    negation, key, operator, values = requirement.groups()
    label = labels.scalar(key) if labels else None
    if not operator:
        return (label is None) == bool(negation)
    is_listed = label is not None and label.text in map(str.strip, values.split(","))
    return is_listed != (operator in ("!=", "notin"))
