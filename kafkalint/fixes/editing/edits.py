"""Candidate text edits for changes, in the style of the surrounding file.

Candidates are heuristic and ordered best first. `proof` rejects any that has side effects.
"""

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from itertools import zip_longest
from math import isclose
from typing import NamedTuple

from kafkalint.core.prefixes import common_prefix
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Value
from kafkalint.fixes.changes import REPLICAS, Change, Process
from kafkalint.fixes.editing import argument_edits, service_edits, yaml_additions, yaml_edits
from kafkalint.fixes.editing.source_text import CandidateEdit, Replacement, SourceText, indent_of
from kafkalint.fixes.editing.written_entry import Source, TextRange, text_ranges
from kafkalint.knowledge import signals
from kafkalint.knowledge.definitions import unknown_keys
from kafkalint.model import Cluster, Entity, Node, Topic
from kafkalint.model.facts.settings import variable_of
from kafkalint.syntax.placeholders import conditional_lines
from kafkalint.syntax.text import Text

_MAX_SIBLINGS = 4
"""The number of existing entries that are tried as insertion points."""
_EXPRESSION = regex(r"\{[{%]|\$[{(]|<%")
_BRACE = regex(r"[$%]?\{|\}")
_JINJA_BLOCK = regex(r"\{%[-+]?\s{0,20}((?:end)?(?:if|for))\b")

_CHART_HEADINGS = {"overrideConfiguration:": ": ", "extraConfig: |": "="}
"""Settings headings of bitnami/kafka (since chart 32, and before) and their separators."""
_CHART_SECTIONS = ("controller", "broker", "provisioning")
"""Top-level values of bitnami/kafka that define nodes or topics."""

_TRAILING = regex(r"(?<![ \t])[ \t]++(?:#|//|/\*(?=.*\*/\s*\Z)).*")
_WORD = regex(r"-?\w+(?:[./:]\w+)*")
_NUMBERS = {"a": 1, "an": 1, "one": 1, "single": 1, "two": 2, "three": 3, "four": 4, "five": 5}
_QUANTITY = regex(rf"(?<![\w.])(\d{{1,20}}(?:\.\d+)?|(?:{'|'.join(_NUMBERS)})\b)[ -]?([^\W\d]*)")
_SECONDS = {"ms millisecond": 0.001, "s sec second 초": 1, "m min minute 분": 60}
_BYTES = {f"{p} {p}b {p}i {p}ib": 1024**power for power, p in enumerate("kmgt", 1)}
_SYNONYMS = {
    "-1": ("forever", "ever", "unlimited", "infinite", "indefinitely", "never"),
    "true": ("enabled", "allowed"),
    "false": ("disabled",),
}


class _Sibling(NamedTuple):
    key: str
    value: Value[str]


type IsShared = Callable[[Origin], bool]
"""A test whether a location also gives a value to a topic that must stay as it is."""


def never_shared(origin: Origin) -> bool:
    """Leave it to the verification to find the other users of a location."""
    return False


def possible_edits(
    change: Change, entity: Entity, source: Source, is_shared: IsShared = never_shared
) -> Iterator[CandidateEdit]:
    """Yield candidate edits that apply a change to `entity`, best first.

    None of them replaces a template expression or keeps a comment that states the old value.
    """
    for edit in _candidates(change, entity, source, is_shared):
        parts = [(part, text) for part in edit if part.text and (text := source(part.path))]
        if change.instance and any(_is_in_interpolation(*part) for part in parts):
            continue
        if not any(_EXPRESSION.search(text.content, part.start, part.end) for part, text in parts):
            yield (*edit, *(gap for part in parts for gap in stale_comment_removals(*part)))


def _is_in_interpolation(part: Replacement, text: SourceText) -> bool:
    """Return whether a replacement is inside `${...}` or `%{...}` in a file of `templatefile`."""
    if part.path.endswith((".tf", ".tofu")):
        return False
    before = TextRange(text, part.start, part.end).before
    depth = 0
    for brace in _BRACE.findall(before):
        if depth or brace in ("${", "%{"):
            depth += -1 if brace == "}" else 1
    return depth > 0


def _candidates(
    change: Change, entity: Entity, source: Source, is_shared: IsShared
) -> Iterator[CandidateEdit]:
    if isinstance(entity, Node | Topic) and entity.cluster.source.scripts:
        return  # A script's later commands may depend on the exact text of a line.
    if change.target == "service" and isinstance(entity, Process):
        yield from service_edits.possible_edits(change, entity, source)
    elif change.target == "alert" and isinstance(entity, Cluster):
        yield from _possible_alert_edits(change, entity, source)
    elif change.target == "argument" and isinstance(entity, Cluster | Node):
        yield from argument_edits.possible_edits(change, entity, source)
    elif isinstance(entity, Process | Topic):
        yield from _setting_edits(change, entity, source, is_shared)


def _setting_edits(
    change: Change, entity: Process | Topic, source: Source, is_shared: IsShared
) -> Iterator[CandidateEdit]:
    settings = _own_settings(entity, change.key, is_shared)
    present = settings.get(change.key)
    if present is not None and change.new is not None and _has_input(present):
        # An edit of the use would hard-code the value for every caller.
        for location in text_ranges([present.origins[0].source], source):
            yield from location.with_value(present.data, change.new)
    elif present is not None and _is_written(present):
        duplicates = _duplicate_edits(change, entity, source)
        for edit in _value_edits(present, change.new, source):
            if duplicates:
                yield (*edit, *duplicates)
            yield edit
        if len(present.origins) > 1:  # The value may be shared, so try a local override.
            yield from _add_setting(change, entity, settings, source)
    elif change.new is not None:
        yield from _add_setting(change, entity, settings, source)


def _own_settings(entity: Process | Topic, key: str, is_shared: IsShared) -> dict[str, Value[str]]:
    """Return the settings at which an edit of `key` leaves other topics alone.

    Its value is replaced where it is written, but it is added where another setting is used.
    """
    settings = dict(entity.settings)
    if isinstance(entity, Topic):
        settings[REPLICAS] = entity.replicas.map(str)
    return {
        name: value
        for name, value in settings.items()
        if not any(is_shared(use.source if name == key else use) for use in value.origins[:1])
    }


def _value_edits(present: Value[str], new: str | None, source: Source) -> Iterator[CandidateEdit]:
    for location in text_ranges(present.origins, source):
        if new is None:
            yield (delete_lines(location),)
        else:
            yield from location.with_value(present.data, new)


def _duplicate_edits(change: Change, entity: Process | Topic, source: Source) -> CandidateEdit:
    """Return the edits of a key's earlier declarations, which would contradict the new value."""
    earlier = entity.replaced.get(change.key, ()) if isinstance(entity, Node) else ()
    stale = (value for value in earlier if _is_written(value) and value.data != change.new)
    edits = (next(_value_edits(value, change.new, source), ()) for value in stale)
    return tuple(part for edit in edits for part in edit)


def _has_input(value: Value[str]) -> bool:
    return (
        value.is_known
        and not value.is_default
        and any(origin.inputs for origin in value.origins[:1])
    )


def _is_written(value: Value[str]) -> bool:
    return value.provenance is Provenance.EXPLICIT and any(origin.span for origin in value.origins)


def delete_lines(location: TextRange) -> Replacement:
    """Return the replacement that removes the lines of an entry."""
    text = location.text
    first = location.line
    last = location.text.line_of(max(location.start, location.end - 1))
    is_named = text.line(first).lstrip().startswith("value:") and first > 0
    if is_named and text.line(first - 1).lstrip().startswith("- name:"):  # as Kubernetes has it
        first -= 1
    return Replacement(text.path, text.start_of(first), text.start_of(last + 1), "")


def _add_setting(
    change: Change, entity: Process | Topic, settings: dict[str, Value[str]], source: Source
) -> Iterator[CandidateEdit]:
    """Yield edits that add a setting next to similar ones, or as the first of its entity."""
    if isinstance(entity, Node):
        yield from _add_settings_block(change, entity, source)
    if change.new is None:
        return

    siblings = _ranked_siblings(settings, change.key)
    variable = variable_of(entity, change.key) if isinstance(entity, Node) else ""
    for sibling in siblings[:_MAX_SIBLINGS]:
        for location in text_ranges(sibling.value.origins[:1], source):
            entry = location.entry
            if entry is None or _is_conditional(location.text.content[: location.start]):
                continue
            if name := _named_like(entry.name, sibling.key, change.key, variable):
                yield from location.with_entry(name, change.new)

    if isinstance(entity, Topic):
        yield from _add_to_topic(change.key, change.new, entity, source)
    elif isinstance(entity, Node):
        if variable and not siblings:
            yield from service_edits.variable(variable, entity, change.new, source)
        if entity.cluster.platform == "helm":
            yield from _add_block_to_release(change, entity, source)


def _ranked_siblings(settings: dict[str, Value[str]], new_key: str) -> list[_Sibling]:
    """Return the insertion points for a key, best first, alternating local and shared ones."""
    siblings = [_Sibling(key, value) for key, value in settings.items() if _is_written(value)]
    siblings.sort(key=lambda sibling: _closeness(sibling, new_key), reverse=True)
    fewest = min((len(sibling.value.origins) for sibling in siblings), default=0)
    local = [sibling for sibling in siblings if len(sibling.value.origins) == fewest]
    shared = [sibling for sibling in siblings if len(sibling.value.origins) > fewest]
    return [sibling for pair in zip_longest(local, shared) for sibling in pair if sibling]


def _add_to_topic(key: str, new: str, topic: Topic, source: Source) -> Iterator[CandidateEdit]:
    """Yield edits that add a value to a KafkaTopic, or to a topic in a chart's values."""
    value = yaml_edits.plain_value(new)
    config: dict[str, object] = {"config": {key: value}}
    spec = {"replicas": value} if key == REPLICAS else config
    item = {"replicationFactor": value} if key == REPLICAS else config
    for location in text_ranges([topic.anchor], source):
        if topic.manager.startswith("strimzi"):
            yield from yaml_additions.additions(location, "spec", {"spec": spec})
        elif topic.cluster.platform == "helm":
            yield from yaml_additions.additions(location, "name", item)


def _add_settings_block(change: Change, node: Node, source: Source) -> Iterator[CandidateEdit]:
    """Yield edits that create the settings block of a Strimzi resource or Helm chart."""
    for location in text_ranges([node.settings_anchor] if node.settings_anchor else (), source):
        text = location.text
        number = location.line + 1
        heading_indent = indent_of(text.line(number - 1))
        body_indent = indent_of(text.line(number))
        platform = node.cluster.platform
        is_heading = text.line(number - 1).strip() == "kafka:"
        if platform == "strimzi" and is_heading and body_indent:
            yield _block(text, number, body_indent, "config:", f"{change.key}: {change.new}")
        if platform == "helm" and not any(name in text.content for name in _CHART_HEADINGS):
            for line_number, indent in ((number - 1, heading_indent), (number, body_indent)):
                for heading, separator in _CHART_HEADINGS.items():
                    yield _block(
                        text, line_number, indent, heading, f"{change.key}{separator}{change.new}"
                    )


def _add_block_to_release(change: Change, node: Node, source: Source) -> Iterator[CandidateEdit]:
    """Yield edits that create the settings block beside the values that a release already has."""
    anchors = [node.anchor, *(topic.anchor for topic in node.cluster.declared_topics[:1])]
    locations = text_ranges(anchors, source)
    keys = (
        yaml_additions.enclosing_key(location, key)
        for location in locations
        for key in _CHART_SECTIONS
    )
    section = next(filter(None, keys), None)
    if section is None:
        return
    for heading, separator in _CHART_HEADINGS.items():
        entry = f"{change.key}{separator}{change.new}"
        yield _block(section.text, section.line, section.before, heading, entry)


def _block(text: SourceText, number: int, indent: str, heading: str, entry: str) -> CandidateEdit:
    """Insert a heading and an entry as separate replacements, so edits can share the heading."""
    lines = f"{indent}{heading}", f"{indent}  {entry}"
    return tuple(text.inserted(number, [line]) for line in lines)


def _closeness(sibling: _Sibling, key: str) -> tuple[bool, int, int, int]:
    """Rank an insertion point: replaced by `key`, not shared, similar name, late in the file."""
    is_replaced = key in unknown_keys.replacement_advice(sibling.key).instead.split(" and ")
    words = sibling.key.split("."), key.split(".")
    shared = len(common_prefix(words)) + len(common_prefix([parts[::-1] for parts in words]))
    return (is_replaced, -len(sibling.value.origins), shared, sibling.value.origins[0].line)


def _is_conditional(above: str) -> bool:
    """Return whether the text ends inside a Jinja `if` or `for` block."""
    opened = Counter(tag[1] for tag in _JINJA_BLOCK.finditer(above))
    return any(opened[name] > opened[f"end{name}"] for name in ("if", "for"))


def _named_like(sibling_name: str, sibling_key: str, key: str, variable: str) -> str:
    """Return `key` spelled as a sibling's name spells its key, or as the image's variable."""
    if sibling_name == sibling_key:
        return key
    if variable:
        return variable
    suffix = _as_variable(sibling_key)
    if not sibling_name.endswith(suffix):
        return ""
    return sibling_name.removesuffix(suffix) + _as_variable(key)


def _as_variable(key: str) -> str:
    return key.replace(".", "_").upper()


_SETTING_SECONDS = (0.001, 1, 60, 3600)
"""The time units of settings, in seconds."""
_NUMBERS |= {"six": 6, "seven": 7, "ten": 10, "twelve": 12, "thirty": 30}
_SECONDS |= {"h hr hour 시간": 3600, "d day 일": 86400, "w week 주": 604800}
_SECONDS |= {"month 개월": 2592000, "y year 년": 31536000}


def stale_comment_removals(edit: Replacement, text: SourceText) -> Iterator[Replacement]:
    """Yield removals of the comments after and directly above a replaced value that state it."""
    old = text.content[edit.start : edit.end].lower()
    number = text.line_of(edit.start)
    if not old or "\n" in old:
        return
    end = text.start_of(number) + len(text.line(number))
    if (comment := _TRAILING.search(text.content, edit.end, end)) and _states(comment[0], old):
        yield Replacement(text.path, comment.start(), end, "")
    if number and text.line(number - 1).lstrip().startswith("- name:"):  # a Kubernetes variable
        number -= 1
    above = _comment_line(text, number - 1)
    # In a longer text, a single digit is more likely part of an explanation.
    is_explanation = len(old) == 1 and bool(_comment_line(text, number - 2))
    if above and not is_explanation and _states(above, old):
        yield Replacement(text.path, text.start_of(number - 1), text.start_of(number), "")


def _comment_line(text: SourceText, number: int) -> str:
    """Return a line without its indentation if it is a comment, else ""."""
    if number < 0:
        return ""
    line = text.line(number).lstrip()
    return line if line.startswith(("#", "//")) else ""


def _states(comment: str, old: str) -> bool:
    comment = comment.lower()
    if "kafkalint" in comment:
        return False
    if {old, *_SYNONYMS.get(old, ())}.intersection(_WORD.findall(comment)):
        return True
    old_values = _readings(*match.groups()) if (match := _QUANTITY.fullmatch(old)) else []
    stated = (value for match in _QUANTITY.findall(comment) for value in _readings(*match))
    # Comments round their values: "1 GB" is 7% less than 1073741824 bytes.
    return any(
        isclose(stated_value, old_value, rel_tol=0.1)
        for stated_value in stated
        for old_value in old_values
    )


def _readings(amount: str, unit: str) -> list[float]:
    """Return a quantity in every unit that a setting can have."""
    number = float(_NUMBERS.get(amount, amount))
    names = {unit, unit.removesuffix("s")}
    factors: list[float] = []
    for spellings, seconds in _SECONDS.items():
        if names.intersection(spellings.split()):
            factors += [seconds / setting_unit for setting_unit in _SETTING_SECONDS]
    for spellings, size in _BYTES.items():
        if names.intersection(spellings.split()):
            factors.append(size)
    if factors:
        return [number * factor for factor in factors]
    is_article = amount in ("a", "an")
    return [] if is_article else [number]


def _possible_alert_edits(
    change: Change, cluster: Cluster, source: Source
) -> Iterator[CandidateEdit]:
    """Yield edits that insert an alert after an existing Kafka alert, the last one first."""
    on_kafka = [
        alert.anchor
        for alert in reversed(cluster.monitoring.alerts)
        if alert.system == "prometheus" and signals.is_kafka_metric(alert.metric.or_else(""))
    ]
    for location in text_ranges(on_kafka, source):
        text = location.text
        lines = location.text.lines()
        number = location.line
        if number + 1 in conditional_lines(Text(text.path, text.content)):
            continue  # The new alert would depend on a condition of the template.

        while number and not lines[number].lstrip().startswith("- "):
            number -= 1
        indent = indent_of(lines[number])
        end = _end_of_list_item(lines, number)
        new = [indent + line for line in alerting_rule(change.key, change.new or "")]
        is_apart = not lines[number - 1].strip()
        yield (text.paragraph(end, new) if is_apart else text.inserted(end, new),)


def alerting_rule(signal: str, expression: str) -> list[str]:
    """Return the YAML lines of a Prometheus alerting rule for a signal."""
    definition = signals.load()[signal]
    return [
        f"- alert: {definition.alert}",
        f"  expr: {expression}",
        f"  for: {definition.duration}",
        "  labels:",
        f"    severity: {definition.severity}",
        "  annotations:",
        f"    summary: {definition.summary}",
    ]


def _end_of_list_item(lines: Sequence[str], first: int) -> int:
    """Return the number of the line after the list element that begins on line `first`."""
    end = first + 1
    for number in range(first + 1, len(lines)):
        if lines[number].strip():
            if len(indent_of(lines[number])) <= len(indent_of(lines[first])):
                break
            end = number + 1
    return end
