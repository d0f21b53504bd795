"""Values with their locations and provenance, and three-valued logic on them.

A value is in one of three states:

* known: it has data, which a file, a running cluster or a default supplies;
* absent: it is not set and has no default;
* unknown: it refers to something that the inputs do not resolve, or it may be set in a file that
  is not among them.
"""

from collections.abc import Callable, Iterable, Sequence
from enum import Enum
from typing import Any, Generic, NamedTuple, Never, TypeVar, overload

from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase

# Declared, because the `__replace__` of a dataclass makes the inferred parameter invariant.
T_co = TypeVar("T_co", covariant=True)

HIDDEN = "‹hidden›"
"""The text that replaces a secret."""
MASK = "\ue000"
"""Replaces each character of a secret where columns must be preserved."""
_MAX_QUOTED_LENGTH = 60


def quotable(text: str, otherwise: str) -> str:
    """Return `text` if it is short, else `otherwise`: a truncated secret escapes redaction."""
    if len(text) > _MAX_QUOTED_LENGTH:
        return otherwise
    return text


class Span(NamedTuple):
    """A stretch of text: lines and columns from 1, in code points; the end is exclusive."""

    line: int
    column: int
    end_line: int
    end_column: int


PIPED = "<stdin>"
"""The name, without its extension, of the virtual file that holds another tool's output."""
# Our choice: handwritten files rarely have a value this far along their first line.
_MINIFIED_COLUMN = 100
# Our limit: an untrusted file can pass a value through any number of variables.
_MAX_INPUTS = 12


def is_piped(path: str) -> bool:
    """Return whether a path stands for piped output rather than for a file."""
    return path.startswith(PIPED)


class Origin(NamedTuple):
    """The location of a value: a span in a file, or a logical location in a running cluster.

    In rendered output, `address` identifies the resource if `logical` does not. It is only shown,
    whereas `logical` is part of a finding's fingerprint.

    Attributes:
        inputs: The variables, module inputs and chart values that supply the whole value, in the
            order in which they pass it on. A variable that supplies only a part is not among them.
        uses: The locations that receive the value from here, the nearest first.
        calls: The calls of the Terraform modules through which it is deployed, innermost first.
    """

    path: str
    span: Span | None = None
    logical: str = ""
    address: str = ""
    inputs: tuple[Origin, ...] = ()
    uses: tuple[Origin, ...] = ()
    calls: tuple[Origin, ...] = ()

    @property
    def plain(self) -> Origin:
        """The location alone, which is the same for every caller of a module or template."""
        if self.inputs or self.uses or self.calls:
            return Origin(self.path, self.span, self.logical, self.address)
        return self

    @property
    def chain(self) -> tuple[Origin, ...]:
        """The locations through which the value passes, from its `source` to its last use."""
        return (*self.inputs, self.plain, *self.uses)

    @property
    def source(self) -> Origin:
        """The location at which the value is written."""
        return self.inputs[0] if self.inputs else self.plain

    def supplied_by(self, origins: Sequence[Origin]) -> Origin:
        """Return it as the use of the value with `origins`, if that is written elsewhere."""
        if not origins or origins[0].span is None:
            return self
        inputs = tuple(origin for origin in origins[0].chain if not self.contains(origin))
        return self._replace(inputs=inputs[:_MAX_INPUTS])

    def passed_to(self, use: Origin) -> Origin:
        """Return it with another use, unless the value is written there."""
        if use.contains(self) or len(self.uses) >= _MAX_INPUTS:
            return self
        return self._replace(uses=(*self.uses, use.plain))

    def contains(self, other: Origin) -> bool:
        """Return whether another location lies within its span."""
        if self.path != other.path or self.span is None or other.span is None:
            return False
        return self.span[:2] <= other.span[:2] and other.span[2:] <= self.span[2:]

    @property
    def is_generated(self) -> bool:
        """Whether it is in piped output or one-line JSON, where reports omit the position."""
        if is_piped(self.path):
            return True
        if self.span is None:
            return False
        return self.span.line == 1 and self.span.column >= _MINIFIED_COLUMN

    @property
    def line(self) -> int:
        """The first line, or 0 where only the file is known."""
        return self.span.line if self.span else 0


class Provenance(Enum):
    """The source of a value."""

    EXPLICIT = "explicit"
    IMAGE = "image default"
    PLATFORM = "platform default"
    KAFKA = "Kafka default"
    SUPPLIED = "supplied by the user's config"
    DERIVED = "derived"
    ABSENT = "absent"
    UNKNOWN = "unknown"


# Looking up a member of an enum is slow, and these are needed for every access to a value.
_ABSENT = Provenance.ABSENT
_UNKNOWN = Provenance.UNKNOWN
_DEFAULTS = (Provenance.KAFKA, Provenance.IMAGE, Provenance.PLATFORM)

# Passed in place of the data of an absent or unknown value. `Value.data` is not optional, because
# a type checker cannot narrow it by `is_known`.
_NO_DATA: Any = None


class Undecided(Exception):
    """A fact needs a value that is not known, which makes the fact unknown for the same reason."""

    def __init__(self, reason: Reason, *origins: Origin) -> None:
        super().__init__(reason)
        self.value = unknown(reason, *origins)


class Value(Generic[T_co]):  # noqa: UP046
    """Data with its locations and provenance. Values are shared, so never modify one.

    Attributes:
        data: Raises AttributeError unless `is_known`, so that a missing check cannot pass for a
            value. `or_else`, `get` and `need` check that.
        partial: What is known of an unknown value, or None: a text with `${placeholders}` for
            its unknown parts, or some of the members of a list.
        origins: The locations that determine the value. The first one is the primary location.
        provenance: The source of the data, or the state of a value without data.
        reason: Why the value is unknown, or the source of a default.
        sensitive: Whether reports show `HIDDEN` instead of the data.
    """

    __slots__ = ("data", "origins", "partial", "provenance", "reason", "sensitive")

    def __init__(
        self,
        data: T_co,
        origins: tuple[Origin, ...] = (),
        provenance: Provenance = Provenance.EXPLICIT,
        reason: Reason = NO_REASON,
        sensitive: bool = False,
        partial: T_co | None = None,
    ) -> None:
        if provenance is not _UNKNOWN and provenance is not _ABSENT:
            self.data = data
        self.origins = origins
        self.provenance = provenance
        self.reason = reason
        self.sensitive = sensitive
        self.partial = partial

    @property
    def is_known(self) -> bool:
        """Whether it has data."""
        return self.provenance is not _UNKNOWN and self.provenance is not _ABSENT

    @property
    def is_absent(self) -> bool:
        """Whether it is not set and has no default."""
        return self.provenance is _ABSENT

    @property
    def is_unknown(self) -> bool:
        """Whether the inputs do not determine it."""
        return self.provenance is _UNKNOWN

    @property
    def known_part(self) -> T_co | None:
        """The data if it is known, and otherwise the partial data, for code that handles both."""
        if self.provenance is _UNKNOWN or self.provenance is _ABSENT:
            return self.partial
        return self.data

    @property
    def is_default(self) -> bool:
        """Whether it is a default: an image, a platform or Kafka itself supplies it."""
        return self.provenance in _DEFAULTS

    @property
    def is_true(self: Value[bool]) -> bool:
        """Whether it is known to be true."""
        return self.is_known and self.data is True

    @property
    def is_false(self: Value[bool]) -> bool:
        """Whether it is known to be false."""
        return self.is_known and self.data is False

    def equals(self, other: Value[object]) -> bool:
        """Return whether both values are known and have the same data."""
        return self.is_known and other.is_known and self.data == other.data

    def exceeds(self: Value[int], other: Value[int]) -> bool:
        """Return whether both numbers are known and this one is greater."""
        return self.is_known and other.is_known and self.data > other.data

    def is_replaced_by(self, other: Value[object]) -> bool:
        """Return whether both values are explicit and their data differs."""
        return (
            self.provenance is Provenance.EXPLICIT
            and other.provenance is Provenance.EXPLICIT
            and self.data != other.data
        )

    @overload
    def or_else(self, default: None) -> T_co | None: ...
    @overload
    def or_else[T](self: Value[T], default: T) -> T: ...
    def or_else(self, default: object) -> object:
        """Return the data, or `default` if the value is absent or unknown."""
        if self.provenance is _UNKNOWN or self.provenance is _ABSENT:
            return default
        return self.data

    def need(self) -> T_co:
        """Return the data. Raises Undecided if it is absent or unknown."""
        if not self.is_known:
            raise Undecided(self.reason or phrase("unknown.not-set"), *self.origins)
        return self.data

    def get(self) -> T_co | None:
        """Return the data, or None if it is absent. Raises Undecided if it is unknown."""
        if self.is_absent:
            return None
        return self.need()

    def at(self, origins: tuple[Origin, ...]) -> Value[T_co]:
        """Return a copy with other origins."""
        return self._copy(origins, self.sensitive)

    def with_data[T](self, data: T) -> Value[T]:
        """Return a copy of a known value with other data."""
        return Value(data, self.origins, self.provenance, self.reason, self.sensitive)

    def with_known_part[T](self, data: T) -> Value[T]:
        """Return a copy with other data, which is only partial if the value is not known."""
        if self.is_known:
            return self.with_data(data)
        return Value(_NO_DATA, self.origins, self.provenance, self.reason, self.sensitive, data)

    def propagate(self: Value[Any]) -> Value[Never]:
        """Return an absent or unknown value as a value of any type, to pass it on as a result."""
        return self

    def as_secret(self) -> Value[T_co]:
        """Return a copy that is marked as sensitive."""
        return self._copy(self.origins, sensitive=True)

    def as_public(self) -> Value[T_co]:
        """Return a copy that is not marked as sensitive."""
        return self._copy(self.origins, sensitive=False)

    def _copy(self, origins: tuple[Origin, ...], sensitive: bool) -> Value[T_co]:
        data = self.data if self.is_known else _NO_DATA
        return Value(data, origins, self.provenance, self.reason, sensitive, self.partial)

    def map[T](self, function: Callable[[T_co], T]) -> Value[T]:
        """Apply `function` to known data. An absent or unknown value stays absent or unknown."""
        if not self.is_known:
            return self.propagate()
        return self.with_data(function(self.data))

    def __repr__(self) -> str:
        description = self.provenance.value
        if self.is_known:
            data = HIDDEN if self.sensitive else repr(self.data)
            description = f"{data} ({description})"
        if self.reason:
            description += f": {self.reason}"
        locations = ", ".join(f"{origin.path}:{origin.line}" for origin in self.origins)
        return f"<{description} @ {locations}>"


def known[T](
    data: T,
    *origins: Origin,
    provenance: Provenance = Provenance.DERIVED,
    reason: Reason = NO_REASON,
) -> Value[T]:
    """Return a known value that is derived from the text at `origins`."""
    return Value(data, origins, provenance, reason)


def absent(*origins: Origin, reason: Reason = NO_REASON) -> Value[Never]:
    """Return a value that is not set and has no default, located at its closest parent."""
    return Value(_NO_DATA, origins, Provenance.ABSENT, reason)


def unknown(reason: Reason, *origins: Origin) -> Value[Never]:
    """Return a value that the inputs do not determine.

    Reports show `reason` to the user, so it must not contain a secret.
    """
    return Value(_NO_DATA, origins, Provenance.UNKNOWN, reason)


@overload
def derive[T1, T](function: Callable[[T1], T], first: Value[T1], /) -> Value[T]: ...
@overload
def derive[T1, T2, T](
    function: Callable[[T1, T2], T], first: Value[T1], second: Value[T2], /
) -> Value[T]: ...
@overload
def derive[T1, T2, T3, T](
    function: Callable[[T1, T2, T3], T], first: Value[T1], second: Value[T2], third: Value[T3], /
) -> Value[T]: ...
def derive[T](function: Callable[..., T], *values: Value[object]) -> Value[T]:
    """Apply `function` to the data of `values`, and keep all their origins.

    The result is unknown if any value is absent or unknown. A single default stays a default, so
    that messages can state its source.
    """
    return collect(values).map(lambda arguments: function(*arguments))


def collect[T](values: Iterable[Value[T]]) -> Value[list[T]]:
    """Return the data of any number of values as one value, in the same way as `derive`."""
    operands = list(values)
    for value in operands:
        if value.is_unknown:
            return value.propagate()
        if value.is_absent:
            return unknown(phrase("unknown.not-set"), *value.origins)

    provenance = Provenance.DERIVED
    if len(operands) == 1:
        provenance = operands[0].provenance
    data = [value.data for value in operands]
    reasons = [value.reason for value in operands if value.reason]
    if len(reasons) > 1:
        reasons = [joined("; ", dict.fromkeys(reasons))]
    reason = reasons[0] if reasons else NO_REASON
    is_sensitive = any(value.sensitive for value in operands)
    return Value(data, all_origins(operands), provenance, reason, is_sensitive)


def all_origins(values: Iterable[Value[object]]) -> tuple[Origin, ...]:
    """Return the distinct origins of `values`, in order."""
    origins: list[Origin] = []
    for value in values:
        origins.extend(value.origins)
    return tuple(dict.fromkeys(origins))


def all_of(values: Iterable[Value[bool]]) -> Value[bool]:
    """Return the three-valued AND. A false result has only the origins of the false values."""
    return _quantify(values, decisive=False)


def any_of(values: Iterable[Value[bool]]) -> Value[bool]:
    """Return the three-valued OR. A true result has only the origins of the true values."""
    return _quantify(values, decisive=True)


def negate(value: Value[bool]) -> Value[bool]:
    """Return the three-valued NOT."""
    return value.map(lambda data: not data)


def _quantify(values: Iterable[Value[bool]], decisive: bool) -> Value[bool]:
    seen = list(values)
    deciding = [value for value in seen if value.is_known and value.data is decisive]
    if deciding:
        reasons = dict.fromkeys(value.reason for value in deciding if value.reason)
        return Value(decisive, all_origins(deciding), Provenance.DERIVED, joined("; ", reasons))
    for value in seen:
        if not value.is_known:
            return unknown(value.reason or phrase("unknown.not-set"), *value.origins)
    return Value(not decisive, all_origins(seen), Provenance.DERIVED)
