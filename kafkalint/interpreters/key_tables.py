"""The tables in `schemas/data/keys`, which account for every key of a resource or a service.

A table lists dotted paths, in which `*` matches any text and lists add no level:

- `read`: a reader evaluates the key. That does not cover its children.
- `irrelevant`: neither the key nor its children can break a requirement.
- `open`: the key is not evaluated, and may break the requirements listed with it, or `all`.
- `harmless`: the values of an open key that change nothing, such as its default. Each is given as
  the words of all its scalars, or as `sha256:` and their digest.
- `repeated-below`: the keys below which the whole table applies again.

An unlisted key is open for all requirements, unless it begins with `x-`. The table of a chart has
`ignores-unlisted`, because Helm ignores the values that no template uses.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase
from functools import cache, lru_cache
from hashlib import sha256

import yaml

from kafkalint.core.closed_sets import parse_member
from kafkalint.core.package_data import read_data
from kafkalint.core.requirement_ids import REQUIREMENT_IDS, RequirementId
from kafkalint.model.inputs import Caveat
from kafkalint.syntax import tree_node
from kafkalint.syntax.tree_node import MappingEntry, Node, Scalar


@dataclass(frozen=True)
class _Patterns:
    """Dotted paths, divided so that most lookups need no matching."""

    exact: frozenset[str]
    wildcards: tuple[str, ...]

    @classmethod
    def of(cls, patterns: Sequence[str]) -> _Patterns:
        return cls(frozenset(patterns), tuple(pattern for pattern in patterns if "*" in pattern))

    def find(self, path: str) -> str:
        """Return the pattern that matches a path, or ""."""
        if path in self.exact:
            return path
        return _first_match(path, self.wildcards)


@lru_cache(maxsize=4096)  # Thousands of topics have the same few keys.
def _first_match(path: str, patterns: tuple[str, ...]) -> str:
    return next((pattern for pattern in patterns if fnmatchcase(path, pattern)), "")


@dataclass(frozen=True)
class KeyTable:
    """The keys of one kind of object, in all its versions.

    Attributes:
        settled: The keys that need no further look: irrelevant ones, and read ones with a wildcard.
        parents: The keys whose children are looked up in turn.
        requirements: The requirements that each of the `open` keys may break.
    """

    settled: _Patterns
    parents: _Patterns
    open: _Patterns
    requirements: Mapping[str, tuple[RequirementId, ...]]
    harmless: Mapping[str, Sequence[str]]
    repeated_below: Sequence[str]
    ignores_unlisted: bool

    def caveats(self, root: Node | None) -> tuple[Caveat, ...]:
        """Return a caveat for each open key of an object that is neither empty nor harmless."""
        return tuple(self._caveats_below(root, prefix=""))

    def _caveats_below(self, node: Node | None, prefix: str) -> Iterator[Caveat]:
        for key, entry in _entries(node):
            name = prefix + key
            path = self._listed_path(name)
            if pattern := self.open.find(path):
                if has_effect(entry.value, self.harmless.get(pattern, ())):
                    yield Caveat(name, entry.origin, self.requirements[pattern])
            elif key.startswith("x-") or self.settled.find(path):
                continue
            elif self.parents.find(path):
                yield from self._caveats_below(entry.value, f"{name}.")
            elif not self.ignores_unlisted and has_effect(entry.value):
                yield Caveat(name, entry.origin, kind="minor")

    def _listed_path(self, name: str) -> str:
        for parent in self.repeated_below:
            name = name.removeprefix(f"{parent}.")
        return name


@cache
def key_table(name: str) -> KeyTable:
    """Load `schemas/data/keys/<name>.yaml`. Raises FileNotFoundError."""
    table = yaml.load(read_data("schemas", "data", "keys", f"{name}.yaml"), yaml.CSafeLoader)
    read = _Patterns.of(table.get("read", ()))
    irrelevant = table.get("irrelevant", ())
    repeated_below = table.get("repeated-below", ())
    requirements = {path: _requirement_ids(ids) for path, ids in table["open"].items()}
    ancestors = _ancestors([*read.exact, *irrelevant, *requirements])
    return KeyTable(
        settled=_Patterns.of([*irrelevant, *read.wildcards]),
        parents=_Patterns.of([*read.exact, *ancestors, *repeated_below]),
        open=_Patterns.of(list(requirements)),
        requirements=requirements,
        harmless=table.get("harmless", {}),
        repeated_below=repeated_below,
        ignores_unlisted=table.get("ignores-unlisted", False),
    )


def has_effect(value: Node, harmless: Sequence[str] = ()) -> bool:
    """Return whether a value is neither empty nor one of `harmless`."""
    words = []
    for node in value.all():
        if isinstance(node, Scalar) and not node.is_null:
            words += node.text.split()
    text = " ".join(words)
    digest = sha256(text.encode(errors="replace")).hexdigest()
    return text not in ("", *harmless) and f"sha256:{digest}" not in harmless


def _requirement_ids(listed: str | list[str]) -> tuple[RequirementId, ...]:
    if listed == "all":
        return REQUIREMENT_IDS
    return tuple(parse_member(name, REQUIREMENT_IDS) for name in listed)


def _ancestors(paths: Iterable[str]) -> set[str]:
    ancestors = set()
    for path in paths:
        while path := path.rpartition(".")[0]:
            ancestors.add(path)
    return ancestors


def _entries(node: Node | None) -> Iterator[tuple[str, MappingEntry]]:
    """Yield the entries of a mapping, or those of the mappings in a list."""
    items = node.items if isinstance(node, tree_node.Sequence) else [node]
    for item in items:
        if isinstance(item, tree_node.Mapping):
            yield from item.entries.items()
