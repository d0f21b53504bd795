"""The resources of a build, and their selection by patches and replacements."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from functools import cached_property

from kafkalint.core.bounded_patterns import PatternError, compile_bounded
from kafkalint.core.budget import Budget
from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.readers.kubernetes.kustomize.trees import BuildError
from kafkalint.syntax.tree_node import Mapping, Node

_LITERAL = regex(r"[\w-]*")
_TERM = regex(r"(?:[^,(]|\([^()]*+\))++")
_REQUIREMENT = regex(r"(!?)([\w./-]++)\s*+(==?|!=|in\b|notin\b|)[\s(]*+([^()]*+)\)?")
_MAX_NAME = 253


@dataclass(frozen=True)
class Resource:
    """A resource during a build.

    Attributes:
        former: Its earlier names with their namespaces, by which overlays may still refer to it.
        affixes: The prefixes and suffixes that its name got, innermost first.
        files: The kustomizations that include it, with their patches and generator inputs.
    """

    root: Mapping
    former: tuple[tuple[str, str], ...] = ()
    affixes: tuple[str, ...] = ()
    files: frozenset[str] = frozenset()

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

    def changed(self, root: Mapping) -> Resource:
        """Return the resource with new content, remembering its name if that changes."""
        if root is self.root:
            return self
        new = replace(self, root=root)
        return new if new.names == self.names else replace(new, former=self.names)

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
            and _matches(selector, "name", self.names[0][0], self.name)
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

    def miss(self, message: str, change: Node) -> None:
        """Raise BuildError for a change without a target, unless that may be unread."""
        if not self.unread:
            raise BuildError(message, change)
        self.unmatched.append(change)


def _matches(selector: Node, key: str, *words: str) -> bool:
    pattern = selector.word(key)
    if not pattern or pattern in words:
        return True
    if _LITERAL.fullmatch(pattern):
        return False
    try:
        compiled = compile_bounded(f"^(?:{pattern})$").regex
    except PatternError:
        raise BuildError(f"the {key} of a target is not a supported pattern", selector) from None
    return any(compiled.search(word[:_MAX_NAME]) for word in words)


def _satisfies(labels: Node | None, term: str, selector: Node) -> bool:
    requirement = _REQUIREMENT.fullmatch(term)
    if requirement is None:
        raise BuildError("a label selector is invalid", selector)
    negation, key, operator, values = requirement.groups()
    label = labels.scalar(key) if labels else None
    if not operator:
        return (label is None) == bool(negation)
    is_listed = label is not None and label.text in map(str.strip, values.split(","))
    return is_listed != (operator in ("!=", "notin"))
