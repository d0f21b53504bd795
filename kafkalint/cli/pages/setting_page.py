"""The pages of `kafkalint explain` for a setting and for an image's environment variable."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.values import HIDDEN, Value
from kafkalint.engine.rules.rule import Rule
from kafkalint.knowledge import images, platforms, versions
from kafkalint.knowledge.definitions import settings, unknown_keys, zookeeper
from kafkalint.knowledge.definitions.settings import Definition
from kafkalint.knowledge.definitions.unknown_keys import is_per_listener
from kafkalint.knowledge.definitions.validation import RANGE, choices
from kafkalint.knowledge.images import defaults, naming
from kafkalint.knowledge.images import defaults as image_defaults
from kafkalint.knowledge.images.defaults import ImageDefault
from kafkalint.knowledge.images.family import Family
from kafkalint.knowledge.platforms import Platform
from kafkalint.knowledge.roles import SERVER_ROLES, ServerRole
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.model.facts.storage.amounts import format_bytes, format_duration
from kafkalint.reporters.text.paint import Paint, columns

_LISTENER = "listener.name."

_COMMA = regex(r",(?=\S)")
_VERSION = regex(r"\d+\.\d+(\.\d+)?-IV\d+")
_SIMPLE = {"non-empty string": "not empty", "non-null string": "", "non-empty list": "not empty"}
_UPDATES = {
    "read-only": "after a restart",
    "per-broker": "without a restart, per broker",
    "cluster-wide": "without a restart, per broker or cluster-wide",
}
_MILLISECONDS = {"ms": 1, "seconds": 1000, "secs": 1000, "minutes": 60_000, "hours": 3_600_000}
_LARGEST = {str((1 << bits) - 1) for bits in (31, 63)}

_VARIABLE = regex("[A-Z][A-Z0-9]*(_[A-Za-z0-9]+|_)*_[A-Za-z0-9_]*")


class Aspect(NamedTuple):
    """A setting's definition as shared by `scopes`, the primary scope first.

    `definition` is of Kafka `version`: the requested one, or the nearest that has the setting.
    `rows` are the versions that changed it and what each changed.
    """

    scopes: tuple[str, ...]
    version: str
    definition: Definition
    rows: tuple[tuple[str, tuple[str, ...]], ...]

    @property
    def scope(self) -> str:
        """The primary scope."""
        return self.scopes[0]

    @property
    def readers(self) -> str:
        """The scopes as display text, such as "brokers and controllers, topics"."""
        return ", ".join(settings.READERS[scope] for scope in self.scopes)


def _aspects(key: str, version: str) -> list[Aspect]:
    """Return the definitions of `key`, grouping scopes that share a definition."""
    by_definition: dict[object, Aspect] = {}
    for scope in settings.readers(key):
        aspect = _aspect(key, version or versions.NEWEST, scope)
        definition = aspect.definition
        same = (
            describe_type(definition),
            describe_default(definition),
            definition.deprecated,
            aspect.version,
        )
        if same in by_definition:
            aspect = by_definition[same]._replace(scopes=(*by_definition[same].scopes, scope))
        by_definition[same] = aspect
    return list(by_definition.values())


def _aspect(key: str, wanted: str, scope: str) -> Aspect:
    version = _nearest_version(key, wanted, scope)
    definition = settings.definition(key, version, scope)
    assert definition is not None  # some version has it
    return Aspect((scope,), version, definition, tuple(_rows(key, scope)))


def _nearest_version(key: str, wanted: str, scope: str) -> str:
    """Return `wanted` if it has `key`, otherwise the nearest version that does."""
    if settings.definition(key, wanted, scope) is not None:
        return wanted
    having = [v for v in versions.released() if settings.definition(key, v, scope) is not None]
    if first_patch := settings.adding_patch(key, wanted, scope):
        return first_patch
    limit = versions.parts(wanted) or versions.FIRST
    before = [v for v in having if (versions.parts(v) or limit) < limit]
    return before[-1] if before else having[0]


def _rows(key: str, scope: str) -> Iterator[tuple[str, tuple[str, ...]]]:
    before: Definition | None = None
    for version, now in settings.history(key, scope).items():
        changes = _describe_changes(before, now)
        if changes:
            yield version, tuple(changes)
        before = now


def _status(aspect: Aspect, wanted: str) -> Iterator[tuple[str, str]]:
    """Yield table rows for the setting's introduction, deprecation, removal and replacement."""
    key = aspect.definition.key
    scope = aspect.scope
    gone = settings.removed_in(key, scope)
    deprecated = unknown_keys.deprecated_in(key, scope)
    since = settings.since(key, scope)
    advice = unknown_keys.replacement_advice(key, scope)
    if wanted and aspect.version != wanted:
        added = settings.added_after(key, wanted, scope)
        yield "in " + wanted, f"not yet: added in Kafka {added}" if added else "no longer"
    if since:
        first_releases = settings.adding_patches(key, scope) or (since,)
        yield "since", f"Kafka {', '.join(first_releases)}"
    if deprecated:
        yield "deprecated", f"since Kafka {deprecated}"
    if gone:
        left = f"; if left in, {advice.left_in}" if advice.left_in else ""
        yield "removed", f"in Kafka {gone}{left}"
    if advice.instead:
        yield "instead", advice.instead


def is_known(key: str) -> bool:
    """Return whether there is a page about `key`."""
    return (
        bool(settings.readers(key))
        or key in zookeeper.known_keys()
        or unknown_keys.predates_data(key)
    )


def names() -> list[str]:
    """Return every key that has a page, without prefixed ones."""
    keys = {key for scope in settings.READERS for key in settings.keys(scope)}
    return sorted(keys | zookeeper.known_keys())


def lines(key: str, version: str, rules: Sequence[Rule], paint: Paint) -> Iterator[str]:
    """Yield the page of a setting in Kafka `version`; "" selects the newest that has it."""
    all_aspects = _aspects(key, version)
    base = settings.base_key(key)
    yield from _heading(key, base, all_aspects, paint)
    if not all_aspects and key not in zookeeper.known_keys():
        yield from _legacy_page(key, paint)
        return
    for aspect in all_aspects:
        yield from _definition(aspect, version, paint, alone=len(all_aspects) == 1)
    yield from _deployments(key, base, all_aspects, version, paint)
    yield from _rules(base, rules, paint)


def _deployments(
    key: str, base: str, all_aspects: list[Aspect], wanted: str, paint: Paint
) -> Iterator[str]:
    """Yield the image and platform sections, if the version has the setting."""
    if not all_aspects:
        yield from _images(image_defaults.image_defaults(key, "", role="zookeeper"), "", paint)
    elif all_aspects[0].version == (wanted or all_aspects[0].version):
        version = all_aspects[0].version
        platform_lines = []
        if all_aspects[0].scope == "broker":
            yield from _images(
                image_defaults.image_defaults(key, version, bool(wanted)), version, paint
            )
            platform_lines = _platform_default_table(base, paint)
        elif all_aspects[0].scope == "topic":
            platform_lines = _topic_limits(base, paint)
        yield from paint.titled("On managed platforms", platform_lines)


def _heading(key: str, base: str, all_aspects: list[Aspect], paint: Paint) -> Iterator[str]:
    whose = "; ".join(aspect.readers for aspect in all_aspects) or (
        "ZooKeeper (zoo.cfg)" if key in zookeeper.known_keys() else "brokers"
    )
    version = f" · Kafka {all_aspects[0].version}" if all_aspects else ""
    yield paint(key, "bold")
    for line in paint.wrap(f"setting of {whose}{version}", 0):
        yield paint(line, "dim")
    sentences = [settings.meaning(base), _prefixed(key, base) if key != base else ""]
    if any(sentences):
        yield ""
        for sentence in sentences:
            yield from paint.wrap(sentence, 0)


def _prefixed(key: str, base: str) -> str:
    """Describe the effect of the key's listener or client prefix."""
    if key.startswith(_LISTENER):
        listener, *mechanism = key[len(_LISTENER) : -len(base) - 1].split(".", 1)
        whom = f"the listener {listener.upper()}"
        if not is_per_listener(base):
            return f"Kafka ignores {base} with a listener prefix."
        if mechanism:
            return f"This is {base} for {mechanism[0].upper()} logins on {whom}."
        return f"This is {base} for {whom} only. It overrides {base} itself."
    return f"This is {base} for clients that the program runs internally."


def _legacy_page(key: str, paint: Paint) -> Iterator[str]:
    """Yield the page of a setting removed before the oldest version with definitions."""
    advice = unknown_keys.replacement_advice(key)
    yield ""
    rows = [("removed", f"in Kafka {advice.gone}; if left in, {advice.left_in}")]
    if advice.instead:
        rows.append(("instead", advice.instead))
    yield from table(rows, paint)


def _definition(aspect: Aspect, wanted: str, paint: Paint, alone: bool) -> Iterator[str]:
    definition = aspect.definition
    yield ""
    if not alone:
        for line in paint.wrap(aspect.readers[0].upper() + aspect.readers[1:], 0):
            yield paint(line, "bold")
    rows = [
        ("type", describe_type(definition)),
        ("default", _default(aspect)),
        ("importance", definition.importance),
    ]
    if "broker" in aspect.scopes:
        rows.append(("changed", _describe_update(definition)))
    if definition.sensitive:
        rows.append(("secret", "yes: kafkalint never shows its value"))
    rows += _synonym_rows(aspect)
    rows += _status(aspect, wanted)
    yield from table([row for row in rows if row[1]], paint)
    yield from _history(aspect, wanted, paint)


def _default(aspect: Aspect) -> str:
    text = describe_default(aspect.definition)
    synonyms = settings.synonyms(aspect.definition.key) if aspect.scope == "topic" else ()
    return f"{text}, unless the broker sets it" if synonyms else text


def _synonym_rows(aspect: Aspect) -> Iterator[tuple[str, str]]:
    """Yield table rows that link topic settings to their broker synonyms."""
    key = aspect.definition.key
    if {"broker", "topic"} <= {*aspect.scopes} and settings.synonyms(key) == (key,):
        yield "topics", "can override it; the broker's value is their default"
        return
    if "topic" in aspect.scopes:
        broker_keys = [
            f"{broker}{_factor_suffix(key, broker)}" for broker in settings.synonyms(key)
        ]
        if len(broker_keys) == 1:
            yield "brokers", f"{broker_keys[0]} is the default for topics"
        elif broker_keys:
            first = f"the first one set of {', '.join(broker_keys)}"
            yield "brokers", f"{first} is the default for topics"
    if "broker" in aspect.scopes:
        for topic in settings.keys("topic"):
            if key in settings.synonyms(topic):
                unit = (
                    f" (1 here is {factor} there)"
                    if (factor := settings.factor(topic, key)) != 1
                    else ""
                )
                yield "topics", f"{topic} overrides it{unit}"


def _factor_suffix(topic: str, broker: str) -> str:
    """Format the conversion factor from the broker setting's unit to the topic setting's."""
    factor = settings.factor(topic, broker)
    return f" (× {factor})" if factor != 1 else ""


def _history(aspect: Aspect, wanted: str, paint: Paint) -> Iterator[str]:
    """Yield the changes by version, highlighting the row that applies to `wanted`."""
    rows = aspect.rows
    if len(rows) < 2:
        return
    yield ""
    yield "  by version"
    limit = versions.parts(wanted) or (999, 0)
    current = [version for version, _ in rows if (versions.parts(version) or limit) <= limit][-1:]
    for version, changes in rows:
        text = f"{version:<4}  {'; '.join(changes)}"
        marked = bool(wanted) and [version] == current
        for number, line in enumerate(paint.wrap(text, 4, 10)):
            shown = f"  › {line[4:]}" if marked and not number else line
            yield paint(shown, "bold") if marked else shown


def _images(defaults: list[ImageDefault], version: str, paint: Paint) -> Iterator[str]:
    default_table = _image_default_table(defaults, version, paint)
    yield from paint.titled("Image variables that set it", _variables_by_image(defaults, paint))
    yield from paint.titled("Defaults set by images", default_table)
    if defaults and not default_table:
        whose = "Kafka's" if version else "ZooKeeper's"
        yield ""
        yield from paint.wrap(f"No image changes it: {whose} default applies.", 0)


def _rules(key: str, rules: Sequence[Rule], paint: Paint) -> Iterator[str]:
    """Yield the rules that mention the setting or one of its synonyms."""
    topics = [topic for topic in settings.keys("topic") if key in settings.synonyms(topic)]
    keys = {key, *settings.synonyms(key), *topics}
    rows = [(rule.id, rule.title) for rule in rules if any(map(rule.mentions, keys))]
    yield from paint.titled("Related rules", table(rows, paint))


def _variables_by_image(defaults: Iterable[ImageDefault], paint: Paint) -> list[str]:
    """Render a table of the variables that control a setting, with their images."""
    rows: dict[str, list[str]] = {}
    for default in defaults:
        rows.setdefault(default.variable, []).append(_image_title(default.family))
    none = rows.pop("", [])
    shown = list(rows.items())
    if none and shown:
        shown.append(("no variable", none))
    return table([(name, ", ".join(images)) for name, images in shown], paint)


def _image_default_table(defaults: Iterable[ImageDefault], version: str, paint: Paint) -> list[str]:
    """Render a table of a setting's defaults in images that start Kafka themselves."""
    rows: dict[tuple[str, str], list[str]] = {}
    for default in defaults:
        if default.text is not None and default.family.starts:
            note = "only if no variable sets a Kafka setting" if default.until_configured else ""
            rows.setdefault((_shown(default), note), []).append(_dated(default, version))
    cells = []
    for (text, note), image_names in rows.items():
        suffix = f" ({note})" if note else ""
        cells.append((text, ", ".join(image_names) + suffix))
    return table(cells, paint)


def _shown(default: ImageDefault) -> str:
    return (
        HIDDEN if is_sensitive(default.key) else _describe_amount(default.key, default.text or "")
    )


def _dated(default: ImageDefault, version: str) -> str:
    of_another = default.version and default.version != versions.minor(version)
    return _image_title(default.family) + (f" with Kafka {default.version}" if of_another else "")


def _image_title(family: Family) -> str:
    """Return the short name of an image family, such as "cp-kafka"."""
    return family.title.removeprefix("the ").removesuffix(" image")


def table(rows: list[tuple[str, str]], paint: Paint) -> list[str]:
    """Render names and descriptions in two columns; a long name gets its own line."""
    rows = [row for row in rows if row[1]]
    widest = max(
        (columns(name) for name, _ in rows if columns(name) <= _max_name_width(paint)), default=0
    )
    lines = []
    for name, text in rows:
        hanging = widest + 4
        if columns(name) > _max_name_width(paint):
            lines += paint.wrap(name, 2, 4)
            lines += paint.wrap(text, hanging)
            continue
        first, *more = paint.wrap(text, hanging) or [""]
        padding = " " * (widest - columns(name))
        lines += [f"  {name}{padding}{first[hanging - 2 :]}", *more]
    return lines


def _max_name_width(paint: Paint) -> int:
    return paint.page // 2


def _platform_default_table(key: str, paint: Paint) -> list[str]:
    """Render the defaults and restrictions of managed platforms for a broker setting."""
    return table(
        [(known.title, "; ".join(_platform_notes(known, key))) for known in _platforms()], paint
    )


def _topic_limits(key: str, paint: Paint) -> list[str]:
    """Render the platforms that forbid or limit a topic setting."""
    rows = []
    for known in _platforms():
        if known.topic_keys and key not in known.topic_keys:
            rows.append((known.title, "cannot be set on topics"))
        else:
            limits = zip(("at least", "at most"), known.topic_ranges.get(key, ()), strict=False)
            amounts = [f"{w} {_describe_amount(key, str(limit))}" for w, limit in limits if limit]
            rows += [(known.title, ", ".join(amounts))] if amounts else []
    return table(rows, paint)


def _platforms() -> list[Platform]:
    return sorted(platforms.all_platforms(), key=lambda known: known.title)


def _platform_notes(known: Platform, key: str) -> Iterator[str]:
    if key in known.fixed:
        yield f"fixed to {_describe_amount(key, known.fixed[key])}"
        return
    if key in known.by_zones:
        by_number = known.by_zones[key].items()
        yield ", ".join(f"{text} over {number} zones" for number, text in by_number)
    elif key in known.defaults:
        yield _describe_amount(key, known.defaults[key])
    if key in known.tiered:
        yield f"{known.tiered[key]} with tiered storage"
    if key in known.managed_keys:
        yield "managed by the platform"
    elif known.keys and key not in known.keys:
        yield "cannot be set"


def describe_default(definition: Definition) -> str:
    """Format a setting's default: "604800000 (7 days)", "none", "empty" or "required"."""
    if not definition.has_default:
        return "required"
    if definition.default is None:
        return "none"
    return _describe_amount(definition.key, definition.default) if definition.default else "empty"


def _describe_amount(key: str, text: str) -> str:
    """Format a value, adding a larger unit ("604800000 (7 days)") or spaces after commas."""
    more = _larger(key, text)
    return f"{text} ({more})" if more else _COMMA.sub(", ", text)


def _larger(key: str, text: str) -> str:
    if text in _LARGEST:
        return "no limit"
    if not text.isdigit() or text == "0":
        return ""
    unit = key.rpartition(".")[2]
    number = int(text)
    if unit in _MILLISECONDS:
        duration = format_duration(number * _MILLISECONDS[unit])
        return "" if duration.rstrip("s").endswith(unit.rstrip("s")) else duration
    is_round = number >= 1024 and number % 512 == 0
    return format_bytes(number, is_short=True) if unit == "bytes" and is_round else ""


def describe_type(definition: Definition) -> str:
    """Describe a setting's type and valid values, such as "int, 1 or more"."""
    values = _values(definition)
    if not values:
        return definition.type
    if not choices(definition.valid):
        return f"{definition.type}, {values}"
    return (
        f"{definition.type} of {values}"
        if definition.type == "list"
        else f"{definition.type}: {values}"
    )


def _values(definition: Definition) -> str:
    """Describe the valid values; "" if they are unrestricted."""
    valid = _SIMPLE.get(definition.valid, definition.valid)
    bounds = RANGE.fullmatch(valid)
    if bounds:
        low, high, other = bounds.groups()
        between = f"{low} to {high}" if high else f"{low} or more"
        return f"{between}{' (or -1)' if other else ''}"
    if choices(definition.valid):
        return ", ".join(choices(definition.valid))
    if ", ..., " in valid:
        return valid.strip("[]").replace(", ..., ", " to ")
    return valid.replace("...", "…")


def _describe_update(definition: Definition) -> str:
    """Describe whether a change needs a restart; "" for non-broker settings."""
    if definition.update and settings.is_read_once(definition.key):
        return _UPDATES["read-only"]
    return _UPDATES.get(definition.update, "")


def _describe_changes(before: Definition | None, now: Definition | None) -> list[str]:
    """Describe the differences between two definitions; None means that the setting is absent."""
    if now is None:
        return ["removed"]
    new = _words(now)
    if before is None:
        default_ = f"default {new['default']}" if now.has_default else new["default"]
        return [text for text in (new[""], default_, new["changes apply"]) if text]
    old = _words(before)
    changed = [
        f"{label} {old[label]} → {text}".strip()
        for label, text in new.items()
        if old[label] != text
    ]
    return changed + ["deprecated"] * (now.deprecated and not before.deprecated)


def _words(definition: Definition) -> dict[str, str]:
    """Return the attributes to compare, ignoring defaults that only track the release."""
    is_own = bool(_VERSION.fullmatch(definition.default or ""))
    return {
        "": definition.type if is_own else describe_type(definition),
        "default": "its own version" if is_own else describe_default(definition),
        "changes apply": _describe_update(definition),
        "importance": definition.importance,
    }


def looks_like_variable(name: str) -> bool:
    """Return whether `name` has the form of an environment variable."""
    return bool(_VARIABLE.fullmatch(name))


def is_known_variable(name: str) -> bool:
    """Return whether any image maps the variable to a setting or uses it internally."""
    return looks_like_variable(name) and bool(_variable_keys(name, "") or _internal_users(name))


def _internal_users(name: str) -> list[Family]:
    """Return the image families that use the variable internally."""
    return [family for family in _families() if name in family.own | family.excluded]


def variable_candidates() -> list[str]:
    """Return the variable names of the common images, for spelling suggestions."""
    variables = {f"KAFKA_{_written(key)}" for key in settings.keys("broker")}
    variables |= {f"KAFKA_CFG_{_written(key)}" for key in settings.keys("broker")}
    for family in defaults.known_families("zookeeper"):
        variables |= family.keys.keys()
    return sorted(variables)


def _written(key: str) -> str:
    return key.replace("_", "__").replace("-", "___").replace(".", "_").upper()


def _variable_keys(name: str, version: str) -> list[str]:
    """Return the settings that images map the variable to, the most common first."""
    candidates = [key for family in _families() if (key := _mapped_key(family, name, version))]
    return sorted(set(candidates), key=lambda key: (-candidates.count(key), key))


def _families() -> list[Family]:
    return [family for role in SERVER_ROLES for family in defaults.known_families(role)]


def _mapped_key(family: Family, name: str, version: str) -> str:
    """Return the known setting that the image maps the variable to, or ""."""
    key = images.property_of(family, name, Value(version or versions.NEWEST)) or ""
    if family.role == "zookeeper":
        return key if key in zookeeper.known_keys() else ""
    return key if settings.exists_in_any_version(key) else ""


def variable_lines(name: str, version: str, rules: Sequence[Rule], paint: Paint) -> Iterator[str]:
    """Yield the variable's mapping per image, then the pages of those settings."""
    setting_keys = _variable_keys(name, version)
    yield paint(name, "bold")
    yield paint("environment variable of container images", "dim")
    rows: dict[str, list[str]] = {key: [] for key in setting_keys}
    if setting_keys:
        role: ServerRole = "zookeeper" if setting_keys[0] in zookeeper.known_keys() else "broker"
        for family in defaults.known_families(role):
            setting = _mapped_key(family, name, version) or _alternative(
                family, name, setting_keys[0], version
            )
            rows.setdefault(setting, []).append(_image_title(family))
    else:
        rows["not a Kafka setting: read by the image itself"] = list(
            map(_image_title, _internal_users(name))
        )
    yield ""
    yield from table([(key, ", ".join(who)) for key, who in rows.items()], paint)
    for key in setting_keys:
        yield ""
        yield paint.rule()
        yield from lines(key, version, rules, paint)


def _alternative(family: Family, name: str, key: str, version: str) -> str:
    """Describe how to set `key` in an image that does not map the variable."""
    variable = naming.variable_of(family, key, Value(version or versions.NEWEST))
    if name in family.own | family.excluded:
        return "not a Kafka setting; read by the image itself"
    return f"ignored; use {variable}" if variable else "ignored"
