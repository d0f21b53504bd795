"""Parsed Kubernetes resources, and their fields: written, absent, or decided by a template."""

import math
import posixpath
from collections.abc import Callable, Iterable, Iterator
from decimal import Decimal
from typing import NamedTuple

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import unrendered
from kafkalint.core.values import Origin, Value, absent, unknown
from kafkalint.model.inputs import Unit
from kafkalint.syntax.placeholders import MORE_ENTRIES, placeholder
from kafkalint.syntax.scalar import boolean, integer
from kafkalint.syntax.scalar import text as scalar_text
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar, Sequence

SYNC_OPTIONS = "argocd.argoproj.io/sync-options"

_CONDITION = unrendered(phrase("template.conditional-value"))
_QUANTITY = regex(
    r"(\+?(?:[0-9]{1,30}(?:\.[0-9]{0,30})?|\.[0-9]{1,30}))"
    r"(?:([eE][-+]?[0-9]{1,2})|([numkMGTPE]|[KMGTPE]i))?"
)
_FRACTIONAL_UNITS = ("n", "u", "m")
_UNITS = {
    **{unit: Decimal(1000) ** power for power, unit in enumerate(_FRACTIONAL_UNITS, -3)},
    **{unit: Decimal(1000) ** power for power, unit in enumerate("kMGTPE", 1)},
    **{f"{unit}i": Decimal(1024) ** power for power, unit in enumerate("KMGTPE", 1)},
}


def keeps_in_argo_cd(sync_options: Iterable[str]) -> bool:
    """Return whether Argo CD does not prune with these options, or only after a confirmation."""
    return any(option.strip() in ("Prune=false", "Prune=confirm") for option in sync_options)


def disables_pruning(document: Node) -> bool:
    """Return whether a label or an annotation exempts an object from Flux's garbage collection."""
    key = "kustomize.toolkit.fluxcd.io/prune"
    return any(
        document.word("metadata", part, key) == "disabled" for part in ("labels", "annotations")
    )


class KubernetesObject(NamedTuple):
    """A resource as written in a manifest.

    `name` and `namespace` are "" where the file leaves them out: Kustomize, Argo CD or
    `kubectl -n` sets the namespace then. In a Helm template they may hold placeholders, and
    lines in `conditional` may be left out, repeated, or replaced by any number of others.
    """

    api_version: str
    kind: str
    name: str
    namespace: str
    labels: dict[str, str]
    annotations: dict[str, str]
    root: Mapping
    conditional: frozenset[int] = frozenset()
    unit: Unit | None = None  # the unit that built it

    @property
    def group(self) -> str:
        """The API group: "apps" of "apps/v1", "" for Kubernetes' core."""
        return self.api_version.rpartition("/")[0]

    @property
    def version(self) -> str:
        """The version within the group: "v1" of "apps/v1"."""
        return self.api_version.rpartition("/")[2]

    @property
    def is_kept(self) -> bool:
        """Whether Helm, Argo CD or Flux leaves it in Kubernetes when its manifest is removed."""
        return (
            self.annotations.get("helm.sh/resource-policy") == "keep"
            or keeps_in_argo_cd(self.annotations.get(SYNC_OPTIONS, "").split(","))
            or disables_pruning(self.root)
        )

    @property
    def deployed_name(self) -> str:
        """Its name; "" if that is unknown, or the default values of a chart may supply it."""
        field = root(self).get("metadata", "name")
        name = field.text().or_else("")
        if field.node is None or "templates" not in self.root.path.split("/"):
            return name
        # Rendered text shows the source of a name only if one value supplies all of it.
        source = field.node.origin.path
        is_supplied = source != self.root.path and posixpath.basename(source) != "values.yaml"
        span = field.node.span
        # The source map gives a value in a template an extent only if it contains an action.
        is_literal = source == self.root.path and span[:2] == span[2:]
        return name if is_supplied or is_literal else ""

    def has(self, *keys: str) -> bool:
        """Return whether `spec` has all `keys`. A patch may omit required fields."""
        return all(self.root.entry("spec", key) for key in keys)


class Field(NamedTuple):
    """A field of a resource, which may be absent or unknown.

    `node` is None where it is absent; `place` is then the line that removes it, or else the closest
    field that exists.
    `reason` says why it is not known whether or with what it is set.
    """

    owner: KubernetesObject
    node: Node | None
    place: Origin
    reason: Reason = NO_REASON

    @property
    def is_absent(self) -> bool:
        """Whether the field is unset and no template can add it."""
        return not self.reason and (
            self.node is None or (isinstance(self.node, Scalar) and self.node.is_null)
        )

    @property
    def is_known(self) -> bool:
        """Whether the field is set and does not depend on a template."""
        return self.node is not None and not self.reason and not self.is_absent

    @property
    def is_filled(self) -> bool:
        """Whether the field is a non-empty mapping or list."""
        return bool(getattr(self.node, "entries", None) or getattr(self.node, "items", None))

    def get(self, *keys: str) -> Field:
        """Return the field at a key path; children of an unknown field are unknown."""
        field = self
        for key in keys:
            field = field._child(key)
        return field

    def find(self, path: str) -> list[Field]:
        """Return the fields at a dotted path, in which `listeners[]` stands for every item."""
        fields = [self]
        for key in path.split("."):
            fields = [field.get(key.removesuffix("[]")) for field in fields]
            if key.endswith("[]"):
                fields = [item for field in fields for item in field.items()]
        return fields

    def _child(self, key: str) -> Field:
        if self.reason or not isinstance(self.node, Mapping):
            return Field(self.owner, None, self.place, self.reason)
        entry = self.node.entries.get(key)
        if entry is None:
            place = self.node.removed.get(key, self.place)
            return Field(self.owner, None, place, _CONDITION if self.is_open else NO_REASON)
        return self._of(entry)

    def _of(self, entry: MappingEntry) -> Field:
        reason = NO_REASON
        line = entry.key.span.line
        conditional = self.owner.conditional
        is_empty = isinstance(entry.value, Scalar) and entry.value.is_null
        if line in conditional or (is_empty and line + 1 in conditional):
            reason = _CONDITION
        elif _is_unrendered(entry.value):
            reason = phrase("template.sets-value")
        elif isinstance(entry.value, Scalar) and (hole := placeholder(entry.value.text)):
            reason = unrendered(phrase("unknown.no-value", name=hole))
        return Field(self.owner, entry.value, entry.origin, reason)

    def entries(self) -> Iterator[tuple[str, Field]]:
        """Yield the keys and fields of a mapping in order."""
        if isinstance(self.node, Mapping):
            for entry in self.node:
                if entry.key.text == MORE_ENTRIES:
                    continue
                field = self._of(entry)
                yield entry.key.text, field._replace(reason=self.reason or field.reason)

    def items(self) -> list[Field]:
        """Return the items of a list, in order; none where it is absent or unknown."""
        if not isinstance(self.node, Sequence):
            return []
        return [self._item(node) for node in self.node]

    def _item(self, node: Node) -> Field:
        reason = self.reason
        if not reason and (node.span.line in self.owner.conditional or _is_unrendered(node)):
            reason = _CONDITION
        return Field(self.owner, node, node.origin, reason)

    @property
    def is_open(self) -> bool:
        """Whether a template may add keys or items."""
        conditional = self.owner.conditional
        node = self.node
        if isinstance(node, Mapping) and MORE_ENTRIES in node.entries:
            return True
        if isinstance(node, Sequence) and any(map(_is_unrendered, node)):
            return True
        if self.reason or not conditional or not isinstance(node, (Mapping, Sequence)):
            return bool(self.reason)
        first_line = node.span.line
        if self.place.path == node.path and self.place.line:  # A tag may precede the first entry.
            first_line = min(first_line, self.place.line)
        return any(line in conditional for line in range(first_line, node.span.end_line + 2))

    def texts(self) -> dict[str, Value[str]]:
        """Return the texts of a mapping by their keys, without those that are null."""
        return {key: field.text() for key, field in self.entries() if not field.is_absent}

    @property
    def removed(self) -> dict[str, Origin]:
        """The location that removes each absent key of a mapping."""
        return self.node.removed if isinstance(self.node, Mapping) else {}

    @property
    def word(self) -> str:
        """The text of a scalar, "" where it is absent or unknown."""
        return str(self.text().or_else(""))

    def text(self) -> Value[str]:
        """Return the text of a scalar, trimmed; a mapping or list is unknown as one."""
        return self._value(scalar_text, phrase("value.text"))

    def integer(self) -> Value[int]:
        """Return the value as an integer."""
        return self._value(integer, phrase("value.whole-number"))

    def boolean(self) -> Value[bool]:
        """Return the value as a boolean."""
        return self._value(boolean, phrase("value.boolean"))

    def quantity(self) -> Value[int]:
        """Return a quantity of Kubernetes ("1400Mi", "2G") in bytes."""
        return self._value(_bytes, phrase("value.memory-quantity"))

    def _value[T](self, convert: Callable[[Scalar], T | None], expected: Reason) -> Value[T]:
        if self.reason:
            return unknown(self.reason, self.place)
        if self.is_absent:
            return absent(self.place)
        data = convert(self.node) if isinstance(self.node, Scalar) else None
        if data is None:
            return unknown(phrase("value.wrong-type", expected=expected), self.place)
        return Value(data, (self.place,))


def _is_unrendered(node: Node) -> bool:
    if isinstance(node, Mapping):
        return len(node.entries) == 1 and MORE_ENTRIES in node.entries
    return isinstance(node, Scalar) and node.text == MORE_ENTRIES


def _bytes(scalar: Scalar) -> int | None:
    return in_bytes(scalar.text)


def in_bytes(quantity: str) -> int | None:
    """Parse a Kubernetes quantity into bytes, rounded up as by Kubernetes; None if invalid."""
    number = amount(quantity)
    return None if number is None else math.ceil(number)


def amount(quantity: str) -> Decimal | None:
    """Parse a Kubernetes quantity ("500m", "8Gi", "1e9"); None if it is invalid or negative."""
    match = _QUANTITY.fullmatch(quantity.strip())
    if match is None:
        return None
    number, exponent, unit = match.groups("")
    return Decimal(number + exponent) * _UNITS.get(unit, 1)


def root(owner: KubernetesObject) -> Field:
    """Return the root field of a resource, located at its name."""
    name = owner.root.entry("metadata", "name")
    return Field(owner, owner.root, name.origin if name else owner.root.origin)
