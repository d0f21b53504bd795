"""Checks for values that are rejected, contradict each other or lack their config provider.

Providers: AbstractConfig.resolveConfigVariables and ConfigTransformer, for brokers and Connect
alike. What no provider of `config.providers` resolves stays as it is, and the program takes the
reference itself for the value. Other tools fill in `${NAME}` and `${NAME:-default}`, and Spring
`${name:default}`, so only what none of them writes counts as a reference.
"""

from collections.abc import Iterable, Iterator
from dataclasses import field

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.settings.validity import (
    address_typo,
    conflict,
    version_origins,
    versions_since_added,
)
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import (
    Provenance,
    Undecided,
    Value,
    absent,
    all_origins,
    known,
    quotable,
    unknown,
)
from kafkalint.core.visible import named_character
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import corrections, validation
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.knowledge.images.family import recognise
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.model import Cluster, Entity, Node, RelatedService, Setting
from kafkalint.model.entity import EntityIdentity
from kafkalint.model.facts import fact, subject
from kafkalint.model.facts.broker_differences import INTER_BROKER, ConfigMismatch, origin_of
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import combine_version_results, possible_versions
from kafkalint.model.facts.releases import possible_versions_for
from kafkalint.model.facts.settings import effective, is_set
from kafkalint.syntax.placeholders import placeholder

# Deployment scripts replace markers of these two forms, so they are unknown rather than invalid.
_TOKEN = regex(r"[A-Z][A-Z0-9]+(?:_[A-Z0-9]+)*")
_SPECIAL_SPACE = regex(r"[^\S\x00-\x7f]")
_STRUCTURED_KEYS = (
    "listeners",
    "advertised.listeners",
    "listener.security.protocol.map",
    "inter.broker.listener.name",
    "controller.listener.names",
    "controller.quorum.voters",
)
"""Texts that KafkaConfig parses itself, and rejects with such a space (Kafka 4.4)."""
_NUMBERS = ("int", "short", "long", "double")
_TO_BE_REPLACED = regex(
    r"(?i)\b(to be (overrid|replac|fill|set|defin)|override|(replace|change).?me|fixme|todo)\w*"
)

_UNITS = {
    "log.retention": ("ms", "minutes", "hours"),
    "log.roll": ("ms", "hours"),
    "log.roll.jitter": ("ms", "hours"),
}
"""KafkaConfig.getLogRetentionTimeMillis, logRollTimeMillis and logRollTimeJitterMillis."""
_MECHANISMS = "sasl.enabled.mechanisms"
_MILLISECONDS = {"ms": 1, "minutes": 60_000, "hours": 3_600_000}

_PROVIDERS_KEY = "config.providers"
_MANUAL_KEYS = (INTER_BROKER, "zookeeper.connect", "principal.builder.class", "super.users")
"""Keys that, like authorizer and SASL keys, are unsafe to copy between brokers."""
_REFERENCE = regex(r"\$\{([a-z][\w-]*):(?![-=?+])([^{}:]*)(:[^{}]+)?\}")
_PACKAGE = "org.apache.kafka.common.config.provider"
_BUILT_IN_PROVIDERS = {
    "file": ("FileConfigProvider", "2.3"),
    "directory": ("DirectoryConfigProvider", "2.7"),
    "env": ("EnvVarConfigProvider", "3.5"),
}
"""The usual names of Kafka's own providers, their classes and the versions that brought these."""


@check
def invalid_value(setting: Setting) -> Problems:
    """Yield why Kafka rejects the value. An unknown version is assumed to have the setting."""
    key = setting.name
    value = setting.value
    unresolved = placeholder(value.or_else(""))
    if not value.is_known or unresolved:
        if any(
            validation.is_restricted(key, version) for version in possible_versions(setting.node)
        ):
            part = phrase("part.of-value") if value.sensitive else unresolved
            yield unknown(
                value.reason or phrase("unknown.no-value", name=part or key), *value.origins
            )
    elif _is_read(setting):
        text = str(value.data)
        is_token = _TOKEN.fullmatch(text) and kafka_settings.type_of(key) in _NUMBERS
        if is_token or _TO_BE_REPLACED.search(text):  # as in broker.id=BROKER_ID
            reason = phrase("unknown.placeholder", text=text)
            yield unknown(reason, *value.origins)
        else:
            yield from _literal_value(setting, text)


def _literal_value(setting: Setting, text: str) -> Problems:
    key = setting.name
    possible = possible_versions_for(setting.node, key)
    if (space := _SPECIAL_SPACE.search(text)) and _is_parsed(key, text, possible[-1]):
        special = validation.Rejection("special-space", (named_character(space[0]),))
        yield _rejected(setting, special, " ".join(text.split()))
        return
    code, intended = address_typo(key, text)
    if code:
        yield _rejected(setting, validation.Rejection(code), intended)
        return
    recent = versions_since_added(key, possible)
    rejections = [validation.rejection_of(key, text, version) for version in recent]
    verdict = combine_version_results(list(map(_rejection_code, rejections)), setting.node)
    if verdict.is_unknown:
        yield verdict.at(version_origins(setting))
    elif rejection := rejections[-1]:
        intended = corrections.suggest_value(key, text, possible[-1])
        if intended and corrections.is_commented(text):
            rejection = validation.Rejection("trailing-comment")
        yield _rejected(setting, rejection, intended)
    elif (conflicting := conflict(setting)).is_known:
        code, key, value, expected = conflicting.data
        shown = Value(value, conflicting.origins, sensitive=setting.value.sensitive)
        yield Problem(code, conflicting.origins, key, value=shown, expected=expected, intended="")
    elif conflicting.is_unknown:
        yield conflicting


def _is_parsed(key: str, text: str, version: str) -> bool:
    """Return whether Kafka rejects a value for no other reason than a space outside ASCII."""
    if validation.rejection_of(key, " ".join(text.split()), version):
        return False
    return key in _STRUCTURED_KEYS or validation.rejection_of(key, text, version) is not None


def _rejection_code(rejection: validation.Rejection | None) -> str:
    return rejection.code if rejection else ""


def _rejected(setting: Setting, rejection: validation.Rejection, intended: str) -> Problem:
    text = quotable(" ".join(str(setting.value.data).split()) or '""', "…")
    return Problem(
        rejection.code,
        (setting.anchor,),
        setting.name,
        value=Value(text, setting.value.origins, sensitive=setting.value.sensitive),
        expected=rejection.expected,
        intended="" if setting.value.sensitive else intended,
    )


def _is_read(setting: Setting) -> bool:
    """Return whether Kafka reads the key. It ignores those for a listener that the node lacks."""
    if not setting.name.startswith("listener.name."):
        return True
    name, _, rest = setting.name.removeprefix("listener.name.").partition(".")
    newest = possible_versions(setting.node)[-1]
    names = [listener.name.lower() for listener in listeners(setting.node)]
    return name in names and kafka_settings.definition(rest, newest) is not None


@check
def config_drift(mismatch: ConfigMismatch) -> Problems:
    """Yield the rarest value of a setting that differs between brokers, with the other values."""
    value, *other_values = (text or '""' for text, _ in mismatch.sides)
    yield Problem(
        "values-differ",
        (origin_of(mismatch.name, nodes[0]) for _, nodes in mismatch.sides),
        mismatch.name,
        value=value,
        nodes=mismatch.sides[0][1],
        other_values=other_values,
        other_nodes=[node for _, nodes in mismatch.sides[1:] for node in nodes],
    )


@check
def outranked_settings(node: Node) -> Problems:
    """Yield the settings that are set again, in a smaller unit, or for no listener."""
    for key, earlier in node.replaced.items():
        new = node.settings[key]
        old = next((value for value in reversed(earlier) if value.is_replaced_by(new)), None)
        if old is None:
            continue
        is_secret = old.sensitive or new.sensitive
        first = Value(old.data or '""', old.origins, sensitive=is_secret)
        last = Value(new.data or '""', new.origins, sensitive=is_secret)
        yield Problem("set-twice", all_origins((old, new)), key, value=first, winner=last)
    yield from _unused_mechanisms(node)
    if node.defaults is None:  # a running node reports every unit
        for stem, units in _UNITS.items():
            yield from _coarser_units(
                node, {f"{stem}.{unit}": _MILLISECONDS[unit] for unit in units}
            )


def _coarser_units(node: Node, factors: dict[str, int]) -> Problems:
    values = {key: effective(node, key) for key in factors if _is_written(node, key)}
    if not values or not all(value.is_known for value in values.values()):
        return
    (finest, winner), *others = values.items()
    for key, value in others:
        if value.data * factors[key] != winner.data * factors[finest]:
            origins = all_origins((value, winner))
            yield Problem("finer-unit-set", origins, key, value=value, other=finest, winner=winner)


def _unused_mechanisms(node: Node) -> Problems:
    mechanisms = node.settings.get(_MECHANISMS, absent())
    protocols = [str(listener.protocol.or_else("SASL")) for listener in listeners(node)]
    is_chosen = mechanisms.provenance is Provenance.EXPLICIT and mechanisms.data != "GSSAPI"
    if node.cluster.platform == "helm" or placeholder(mechanisms.or_else("")):
        return  # the chart writes its own values, or a template others
    if is_chosen and protocols and not any("SASL" in protocol for protocol in protocols):
        yield Problem("sasl-unused", mechanisms.origins, value=mechanisms)


def _is_written(node: Node, key: str) -> bool:
    value = node.settings.get(key)
    return value is not None and value.provenance is Provenance.EXPLICIT


@check
def undefined_provider(reference: ConfigReference) -> Problems:
    """Yield the first missing part of the provider's definition, whose fix adds the rest."""
    owner = reference.owner
    name = reference.name
    origins = all_origins(reference.values.values())
    for key, code in (
        (_PROVIDERS_KEY, "not-listed"),
        (f"{_PROVIDERS_KEY}.{name}.class", "class-missing"),
    ):
        value = owner.settings.get(key)
        if value is None:
            if reason := _unknown_settings_reason(owner):
                raise Undecided(phrase("unknown.not-set-here", key=key, reason=reason), *origins)
            yield Problem(code, origins, name)
            return
        if placeholder(value.need()):
            raise Undecided(phrase("unknown.no-value", name=key), *value.origins)
        if key == _PROVIDERS_KEY and name not in _listed_providers(owner):
            yield Problem(code, (*origins, *value.origins), name)
            return


def _unknown_settings_reason(owner: Node | RelatedService) -> Reason:
    """Return why the process may have settings that the files do not show."""
    container = owner.container
    incomplete_reason = owner.incomplete_reason if isinstance(owner, Node) else NO_REASON
    if incomplete_reason or container is None:
        return incomplete_reason
    family = recognise(container.image.repository) if container.image else None
    is_unknown_image = family is None or not family.name or container.is_built
    return container.incomplete_reason or (
        phrase("image.may-set") if is_unknown_image else NO_REASON
    )


@fact
def common_value(config_mismatch: ConfigMismatch) -> Value[str]:
    """Return the majority value, or the only explicit value; absent if there is neither.

    For unclean leader election, which can lose records, the value is always "false".
    """
    key = config_mismatch.name
    if key == "unclean.leader.election.enable":
        return known("false", config_mismatch.anchor)
    if key in _MANUAL_KEYS or key.startswith(("sasl.", "authorizer.", "allow.")):
        return absent(config_mismatch.anchor)
    text = _prevailing_text(config_mismatch)
    if not text:
        return absent(config_mismatch.anchor)
    _, largest_group = config_mismatch.sides[-1]
    replicas = effective(largest_group[0], "default.replication.factor").or_else(3)
    if key == "min.insync.replicas" and int(text) >= replicas:
        return absent(config_mismatch.anchor)  # It would leave no spare replica for writes.
    return known(text, config_mismatch.anchor)


def _prevailing_text(mismatch: ConfigMismatch) -> str:
    """Return the value of most brokers, or else the only explicit value, or else ""."""
    most_common, largest_group = mismatch.sides[-1]
    _, second_group = mismatch.sides[-2]
    if len(largest_group) > len(second_group):
        return most_common
    explicit = [text for text, nodes in mismatch.sides if is_set(nodes[0], mismatch.name)]
    return explicit[0] if len(explicit) == 1 else ""


class ConfigReference(Entity):
    """A config provider that settings of a process refer to; `name` is the provider's."""

    owner: Node | RelatedService = field(kw_only=True)
    values: dict[str, Value[str]] = field(default_factory=dict)  # the settings that refer to it

    @property
    def keys(self) -> tuple[str, ...]:
        """The settings that refer to it."""
        return tuple(self.values)

    @property
    def title(self) -> str:
        """The name of the provider in messages."""
        return f"config provider {self.name} of {self.owner.name}"

    @property
    def identity(self) -> EntityIdentity:
        """The provider, and the process that refers to it."""
        return EntityIdentity(self.name, self.owner.name)


@subject("config-reference")
def config_references(cluster: Cluster) -> Iterable[ConfigReference]:
    """Yield the config providers to which settings of brokers, controllers and Connect refer."""
    if cluster.managed is not None:
        return
    for node in cluster.nodes:
        if node.software == "kafka":
            yield from _references(node)
    for service in cluster.related_services:
        if service.role == "connect":
            yield from _references(service)


def _references(owner: Node | RelatedService) -> Iterator[ConfigReference]:
    by_provider: dict[str, dict[str, Value[str]]] = {}
    for key, value in owner.settings.items():
        if value.is_known and "${" in value.data and not key.startswith(_PROVIDERS_KEY):
            for name, path, rest in _REFERENCE.findall(value.data):
                is_defined = f"{_PROVIDERS_KEY}.{name}.class" in owner.settings
                is_clear = rest and ("/" in path or is_sensitive(key))
                if name in _BUILT_IN_PROVIDERS or is_defined or is_clear:
                    by_provider.setdefault(name, {})[key] = value
    for name, values in by_provider.items():
        location = next(iter(all_origins(values.values())), owner.anchor)
        yield ConfigReference(name, location, owner=owner, values=values)


def _listed_providers(owner: Node | RelatedService) -> list[str]:
    """Return the names in config.providers."""
    names = owner.settings.get(_PROVIDERS_KEY, absent()).or_else("").split(",")
    return [name.strip() for name in names if name.strip()]


@fact
def provider_class(config_reference: ConfigReference) -> str:
    """Return Kafka's class for a provider of this name; "" if it is set, or Kafka has none."""
    owner = config_reference.owner
    name = config_reference.name
    if name not in _BUILT_IN_PROVIDERS or f"{_PROVIDERS_KEY}.{name}.class" in owner.settings:
        return ""
    class_name, since = _BUILT_IN_PROVIDERS[name]
    if isinstance(owner, Node) and versions.at_least(owner.version, since).is_false:
        return ""
    return f"{_PACKAGE}.{class_name}"


@fact
def needed_providers(config_reference: ConfigReference) -> str:
    """Return config.providers extended by every referenced provider that has a class.

    The result is empty if the provider of `config_reference` itself has no class.
    """
    owner = config_reference.owner
    usable = [
        reference.name
        for reference in _references(owner)
        if provider_class(reference) or f"{_PROVIDERS_KEY}.{reference.name}.class" in owner.settings
    ]
    wanted = dict.fromkeys([*_listed_providers(owner), *usable])
    return ",".join(wanted) if config_reference.name in usable else ""
