"""The outputs whose names are in the table, with their parsed values."""

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Literal

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent, known
from kafkalint.model import Topic
from kafkalint.model.addresses import servers
from kafkalint.model.facts.listeners.resolution import PROTOCOLS
from kafkalint.readers.cloud.outputs import properties, vocabulary
from kafkalint.readers.cloud.outputs.document import WITHHELD, Document, KeyPath, is_map_of_data
from kafkalint.readers.cloud.outputs.vocabulary import Form, Meaning, Term

type _SingleValueForm = Literal[
    Form.NUMBER, Form.ADDRESSES, Form.ZONES, Form.BOOLEAN, Form.SWITCH, Form.PROTOCOL
]

_COUNT = regex(r"(?a)\s*(\d{1,4})(?:\.0)?\s*")
_HOST = regex(r"(?a)\[?[\da-zA-Z:][\w.:\]-]*")
_ZONE = regex(r"(?a)\w[\w.:/ -]*")
_NETWORKS = frozenset({"private", "public", "internal", "external"})
_MAX_ZONES = 30  # our choice: no region has as many, and the model of MSK has a node for each
_BOOLEANS = {"true": True, "false": False}


@dataclass(frozen=True, eq=False)
class Name:
    """An output, or a member of one, whose name is in the table and whose value has its type.

    Attributes:
        form: The type of its value; None for a collection.
        data: A count, the state of a switch or a security protocol; "" for properties. It may be
            printed even if the output is sensitive.
        hosts: The hosts that `data` counts, only for comparisons.
        settings: The broker settings, for properties.
        is_uneven: Whether it lists the zone of each broker, and the zones differ by several.
        topics: The members of a collection of topics.
    """

    meaning: Meaning
    form: Form | None
    path: KeyPath
    origin: Origin
    data: int | bool | str
    hosts: frozenset[str] = frozenset()
    settings: properties.Settings = field(default_factory=dict)
    is_uneven: bool = False
    topics: tuple[Topic, ...] = ()

    @property
    def key(self) -> str:
        """Its own name, without those of the objects around it."""
        return str(self.path[-1])

    @property
    def number(self) -> int:
        """The count that it states."""
        return int(self.data)

    @property
    def has_kafka_prefix(self) -> bool:
        """Whether it or an object around it starts with `kafka` or `msk`."""
        return any(map(vocabulary.has_kafka_prefix, self.path))

    @property
    def belongs_to_kafka(self) -> bool:
        """Whether no other product can own it."""
        return self.has_kafka_prefix or vocabulary.is_always_kafka(self.meaning)


@dataclass(frozen=True)
class Ignored:
    """An output that has a known name, but does not count.

    `name` is set if it may still apply, because its cluster or topic is unknown.
    """

    origin: Origin
    reason: Reason
    name: Name | None = None


@dataclass(frozen=True)
class Names:
    """The names that describe one cluster, and those that were ruled out."""

    used: tuple[Name, ...] = ()
    ignored: tuple[Ignored, ...] = ()

    def __add__(self, other: Names) -> Names:
        return Names(self.used + other.used, self.ignored + other.ignored)

    def of(self, *meanings: Meaning) -> list[Name]:
        """Return the used names with any of the meanings."""
        return [name for name in self.used if name.meaning in meanings]

    def on(self, *meanings: Meaning) -> list[Name]:
        """Return the switches that are on."""
        return [name for name in self.of(*meanings) if name.data is True]

    def off(self, *meanings: Meaning) -> list[Name]:
        """Return the switches that are off."""
        return [name for name in self.of(*meanings) if name.data is False]

    def count(self, *meanings: Meaning) -> Value[int]:
        """Return the highest count that the names state; absent if there is none."""
        names = self.of(*meanings)
        if not names:
            return absent()
        highest = max(names, key=lambda name: name.number)
        return known(highest.number, highest.origin)

    def without(self, names: Iterable[Name], reason: Reason = NO_REASON) -> Names:
        """Rule out some names. Without a reason they are redundant, and no notice lists them."""
        excluded = set(names)
        used = tuple(name for name in self.used if name not in excluded)
        if not reason:
            return Names(used, self.ignored)
        ignored = (Ignored(name.origin, reason) for name in self.used if name in excluded)
        return Names(used, (*self.ignored, *ignored))


def find(document: Document) -> Names:
    """Return all names of the table at any depth, except those inside another one's value."""
    used = []
    ignored = []
    for path, value in document.items():
        term = vocabulary.term_at(path)
        if term is None or any(map(_holds_data, path[:-1])):
            continue
        if name := parse_name(term, path, value):
            used.append(name)
        elif _is_malformed(term, path, value):
            ignored.append(Ignored(value.origins[0], _expected(term.form)))
    return Names(tuple(used), tuple(ignored))


def _holds_data(key: str | int) -> bool:
    """Return whether the keys below this one are those of a map of hosts, or of MSK's blocks."""
    return is_map_of_data(str(key)) or vocabulary.is_msk_argument(key)


def parse_name(term: Term, path: KeyPath, value: Value[object]) -> Name | None:
    """Return the name with its value, or None if the value does not have the term's form."""
    data: int | bool | str | None
    hosts: frozenset[str] = frozenset()
    settings: properties.Settings = {}
    if term.form is Form.HOSTS:
        hosts = _hosts(value)
        data = len(hosts) or None
    elif term.form is Form.PROPERTIES:
        settings = properties.broker_settings(value)
        data = "" if settings else None
    else:
        data = _stated_data(term.form, value)

    if data is None or (term.meaning is Meaning.ZONES and int(data) > _MAX_ZONES):
        return None
    is_uneven = term.form is Form.ZONES and _is_uneven(value)
    return Name(term.meaning, term.form, path, value.origins[0], data, hosts, settings, is_uneven)


def _stated_data(form: _SingleValueForm, value: Value[object]) -> int | bool | str | None:
    """Return the count, the state of the switch or the protocol that a value states."""
    match form:
        case Form.NUMBER:
            return _count(value.data)
        case Form.ADDRESSES:
            return _address_count(value.data)
        case Form.ZONES:
            return _count(value.data) or _zone_count(value)
        case Form.BOOLEAN | Form.SWITCH:
            return _BOOLEANS.get(_scalar_text(value.data).lower())
        case Form.PROTOCOL:
            protocol = _scalar_text(value.data).upper()
            return protocol if protocol in PROTOCOLS else None


def _is_uneven(zones: Value[object]) -> bool:
    if not isinstance(zones.data, dict | tuple):
        return False
    sizes = Counter(str(zone).lower() for zone in _flattened(zones)).values()
    return max(sizes) - min(sizes) > 1


def _scalar_text(data: object) -> str:
    return str(data).strip() if isinstance(data, str | int | float) else ""


def _count(data: object) -> int | None:
    match = _COUNT.fullmatch(_scalar_text(data))
    if match is None:
        return None
    return int(match[1]) or None


def _address_count(data: object) -> int | None:
    if not isinstance(data, str):
        return None
    addresses, _ = servers(data)
    hosts = {address.host for address in addresses}
    if not hosts or not all(map(_HOST.fullmatch, hosts)):
        return None
    return len(hosts)


def _hosts(value: Value[object]) -> frozenset[str]:
    """Return the hosts in a list or map; none if one member is not a host."""
    if not isinstance(value.data, dict | tuple):
        return frozenset()
    hosts = _flattened(value)
    for host in hosts:
        if not isinstance(host, str) or host in WITHHELD or not _HOST.fullmatch(host):
            return frozenset()
    return frozenset(str(host).lower() for host in hosts)


def _zone_count(value: Value[object]) -> int | None:
    if not isinstance(value.data, dict | tuple):
        return None
    zones = _flattened(value)
    # In a map, numbers are more likely to count the brokers of each zone than to be zones.
    allowed_types = (str, int) if isinstance(value.data, tuple) else (str,)
    for zone in zones:
        if type(zone) not in allowed_types or not _ZONE.fullmatch(str(zone)):
            return None
    return len({str(zone).lower() for zone in zones})


def _flattened(value: Value[object]) -> list[object]:
    """Return the scalars in nested lists and maps, with None for an empty list or map."""
    if not isinstance(value.data, dict | tuple):
        return [value.data]
    if not value.data:
        return [None]
    if isinstance(value.data, tuple):
        return list(_concatenated(value.data))
    if all(_NETWORKS.intersection(vocabulary.words(key)) for key in value.data):
        # These are the addresses of the same machines in several networks.
        return max(map(_flattened, value.data.values()), key=len)
    return list(_concatenated(value.data.values()))


def _concatenated(members: Iterable[Value[object]]) -> Iterator[object]:
    for member in members:
        yield from _flattened(member)


def _is_malformed(term: Term, path: KeyPath, value: Value[object]) -> bool:
    """Return whether a value that could not be parsed was probably meant to have the form."""
    data = value.data
    if not data or data in (*WITHHELD, "0"):
        return False
    if term.form is Form.PROPERTIES:
        return not isinstance(data, dict) or any("." in key for key in data)
    if term.form in (Form.HOSTS, Form.ZONES):
        return True
    is_bootstrap_string = vocabulary.words(str(path[-1]))[-1] == "brokers"
    return not is_bootstrap_string and not isinstance(data, dict | tuple)


def _expected(form: Form) -> Reason:
    match form:
        case Form.NUMBER:
            return phrase("outputs.needs-number")
        case Form.HOSTS | Form.ADDRESSES:
            return phrase("outputs.needs-hosts")
        case Form.ZONES:
            return phrase("outputs.needs-zones")
        case Form.BOOLEAN | Form.SWITCH:
            return phrase("outputs.needs-boolean")
        case Form.PROTOCOL:
            return phrase("outputs.needs-protocol")
        case Form.PROPERTIES:
            return phrase("outputs.needs-properties")
