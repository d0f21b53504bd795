"""The pages of `kafkalint explain` for the subjects of custom rules and the types of their fields.

Their text comes from the model's docstrings: the summary of a fact or a property, and the entry of
an attribute under "Attributes:".
"""

import inspect
import re
from collections.abc import Iterator, Mapping
from functools import cache

from kafkalint.core.regex import regex
from kafkalint.engine.expression import checker, field_access
from kafkalint.engine.expression.checker import Type
from kafkalint.engine.rules import vocabulary
from kafkalint.model import facts
from kafkalint.reporters.text.paint import Paint

_ATTRIBUTES = "Attributes:"
_ATTRIBUTE = regex(r"(?m)^    (\w+): (.*(?:\n {8}.*)*)")

_GENERAL = "Fields"
_OTHER = "Other fields"
_SECTIONS = {
    "Nodes, quorum and platform": ("nodes", "quorum", "zookeeper", "controller_discovery"),
    "Zones and failures": ("availability", "racks", "recommendations"),
    "Topics and replication": ("topics", "durability"),
    "Storage": ("storage",),
    "Listeners": ("listeners", "listener_migration", "exporter_connections"),
    "Security": (
        *("encryption", "authentication", "authorization", "authorizer", "effective_access"),
        *("secrets", "security_target"),
    ),
    "Monitoring": ("monitoring", "lag_exporter"),
    "Settings": ("settings", "drift"),
    "Releases": ("releases", "kafka_release", "offered_versions"),
    "Containers and processes": ("containers", "kubernetes", "orchestrators", "swarm", "runtime"),
    "Managed services": ("managed", "msk", "confluent_cloud"),
    "Running cluster": ("health",),
    "Commands": ("tool_options", "compose_commands"),
    "Inputs": ("source", "configured", "gaps"),
}
"""The headings of a page, by the packages, modules and field groups that define the fields."""


def find_kind(name: str) -> type | None:
    """Return the class of a subject kind ("listener") or field type ("Container")."""
    vocabulary.load()
    subject = checker.subject_type(name)
    return subject.entity_class if subject is not None else reachable_classes().get(name)


def reachable_classes() -> dict[str, type]:
    """Return every class that a rule can reach from some subject, by name."""
    by_name: dict[str, type] = {}
    waiting = [subject for kind in kinds() if (subject := checker.subject_type(kind)) is not None]
    while waiting:
        reached: Type = waiting.pop()
        waiting += reached.of
        if reached.entity_class is not None and reached.entity_class.__name__ not in by_name:
            by_name[reached.entity_class.__name__] = reached.entity_class
            waiting += checker.field_types(reached.entity_class).values()
    return by_name


def kinds() -> list[str]:
    """Return the names of all subject kinds."""
    vocabulary.load()
    return checker.kinds()


def kind_lines(name: str, subject_class: type, paint: Paint) -> Iterator[str]:
    """Yield the description of the subject kind `name`, and its fields in sections."""
    yield paint(name, "bold")
    lister = facts.SUBJECTS.get(name)
    if lister:
        yield f"what a rule can check, with `for: {name}`"
    else:
        yield "part of the model that rules read"
    summary = _paragraphs(lister)[:1] if lister else []
    for paragraph in (*summary, *_paragraphs(subject_class)):
        yield ""
        yield from paint.wrap(paragraph, 0)

    field_types = checker.field_types(subject_class)
    width = max(map(len, field_types), default=0)
    for heading, fields in _fields_by_section(subject_class).items():
        yield ""
        yield paint(heading, "bold")
        for field in fields:
            text = f"{field:<{width}}  {_describe(subject_class, field, field_types[field])}"
            yield from paint.wrap(text, 2, 4 + width)


def _fields_by_section(subject_class: type) -> dict[str, list[str]]:
    by_section: dict[str, list[str]] = {heading: [] for heading in (_GENERAL, *_SECTIONS, _OTHER)}
    for field in sorted(checker.field_types(subject_class)):
        by_section[_section(subject_class, field)].append(field)
    return {heading: fields for heading, fields in by_section.items() if fields}


def _section(subject_class: type, field: str) -> str:
    if field in field_access.attributes(subject_class):
        owner = _owner(subject_class, field)
        if owner is subject_class:
            return _GENERAL
        names = [owner.__name__.lower()]
    else:
        names = vocabulary.find(subject_class, field).__module__.split(".")
    for name in names:
        for heading, sources in _SECTIONS.items():
            if name in sources:
                return heading
    return _OTHER


def _owner(subject_class: type, field: str) -> type:
    """Return the field group that has an attribute, or else the class itself."""
    for group in field_access.groups(subject_class).values():
        if field in field_access.attributes(group):
            return group
    return subject_class


def _describe(subject_class: type, field: str, field_type: Type) -> str:
    meaning = meaning_of(subject_class, field)
    if members := field_type.members or field_type.item.members:
        quoted = ", ".join(f'"{member}"' for member in members)
        meaning = f"{meaning} Values: {quoted}.".lstrip()
    return f"{field_type}: {meaning}" if meaning else str(field_type)


def meaning_of(subject_class: type, field: str) -> str:
    """Return the description of a field, or "" if it has none."""
    owner = _owner(subject_class, field)
    member = vocabulary.find(subject_class, field) or getattr(owner, field, None)
    if inspect.isroutine(member) or isinstance(member, property):
        return next(iter(_paragraphs(member)), "")
    return _documented_attributes(owner).get(field, "")


@cache
def _documented_attributes(owner: type) -> Mapping[str, str]:
    meanings = {}
    for base in reversed(owner.__mro__):
        _, _, section = inspect.cleandoc(base.__doc__ or "").partition(_ATTRIBUTES)
        for name, text in _ATTRIBUTE.findall(section):
            meanings[name] = " ".join(text.split())
    return meanings


def _paragraphs(documented: object) -> list[str]:
    """Return the unwrapped paragraphs of a docstring, without its list of attributes."""
    text, _, _ = (inspect.getdoc(documented) or "").partition(_ATTRIBUTES)
    return [_as_description(paragraph) for paragraph in text.split("\n\n") if paragraph.strip()]


def _as_description(paragraph: str) -> str:
    """Unwrap a docstring paragraph and turn "Return the size" into "The size"."""
    text = " ".join(paragraph.split())
    text = re.sub(r"^Count (?:the )?", "The number of ", text)
    return re.sub(r"^(?:Return|Yield) ([a-z]+ )?", lambda m: (m[1] or "").capitalize(), text)
