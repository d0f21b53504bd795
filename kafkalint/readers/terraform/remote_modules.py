"""Remote Terraform modules: bundled models of published ones, and the inputs of others.

The source of a published module is never shown. Values from it are module defaults, reported
at the module call.
"""

import json
from collections.abc import Iterable, Iterator
from functools import cache
from typing import Any

from kafkalint.core.package_data import read_data
from kafkalint.core.phrases import phrase, verbatim
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Value, all_origins, unknown
from kafkalint.interpreters.stacks.assembled_text import LocatedText
from kafkalint.interpreters.stacks.resource import Resource
from kafkalint.interpreters.stacks.typed_arguments import read_settings
from kafkalint.knowledge.definitions.settings import exists_in_any_version
from kafkalint.knowledge.version_boundaries import VersionRange
from kafkalint.model import Cluster, Gaps, Node
from kafkalint.model.provisioning import ModuleRelease
from kafkalint.readers.terraform.module_files import Configuration
from kafkalint.syntax import hcl
from kafkalint.syntax.text import Text

_BUNDLED_DIRECTORY = "modules"
FETCHED = ".terraform/modules"
"""Where `terraform init` puts the modules that it fetches, below the root's directory."""

_BUNDLED_PREFIX = "<"
_REPOSITORY = regex(
    r"(?:git::)?(?:https://|ssh://git@|git@)?github\.com[/:]([\w.-]+)/terraform-([a-z]+)-([\w.-]+?)"
    r"(?:\.git)?(//[\w./-]+)?(?:\?.*)?"
)
_VERSION = regex(r"[?&](?:ref|version)=(?:tags/)?v?(\d+\.[\w.-]+)")
_REGISTRY = regex(
    r"(?:tfr:///|(?:tfr://)?registry\.(?:terraform\.io|opentofu\.org)/)?([\w./-]+?)(?:\?.*)?"
)

_WORD = regex(r"[a-z]+")
_KAFKA = frozenset({"kafka", "msk", "confluent"})
_CLIENTS = frozenset(
    "connect connector connectors ui exporter lambda client consumer producer proxy registry "
    "schema schemas flink ksql ksqldb replicator alarm alarms alerts monitor monitors monitoring "
    "dashboard iam role policy secret secrets security sg network privatelink account key".split()
)
"""Words in the names of modules that only use or support a cluster."""
_CLUSTER_INPUTS = frozenset({"kafka_version", "number_of_broker_nodes", "broker_per_zone"})
_OTHER_SCOPES = ("topic", "producer", "consumer")
_UNAVAILABLE = phrase("terraform.module-missing")


@cache
def _bundled_index() -> dict[str, str]:
    index: dict[str, str] = json.loads(
        read_data("schemas", "data", _BUNDLED_DIRECTORY, "index.json")
    )
    return index


@cache
def _bundled_overrides() -> dict[str, dict[str, str]]:
    """Return the override files of each model, by the constraint on the module's version."""
    content = read_data("schemas", "data", _BUNDLED_DIRECTORY, "overrides.json")
    overrides: dict[str, dict[str, str]] = json.loads(content)
    return overrides


@cache
def _load_bundled(name: str, overrides: tuple[str, ...]) -> Configuration:
    configuration = Configuration(f"{_BUNDLED_PREFIX}{name}>")
    for file in (name, *overrides):
        content = read_data("schemas", "data", _BUNDLED_DIRECTORY, file).decode()
        body = hcl.read(Text(f"{_BUNDLED_PREFIX}{file}>", content))
        configuration.declare(body, is_override=file in overrides)
    return configuration


def registry_address(source: str) -> str:
    """Return the registry's address of a module, however its source is written."""
    repository = _REPOSITORY.fullmatch(source)
    if repository is not None:
        owner, provider, name, subdirectory = repository.groups()
        return f"{owner}/{name}/{provider}{subdirectory or ''}"
    registry = _REGISTRY.fullmatch(source)
    return registry[1] if registry else source


def module_release(source: str, origin: Origin, version: str = "") -> ModuleRelease:
    """Return a module with its version, which a Git or Terragrunt source has in its query."""
    match = _VERSION.search(source)
    text = match[1] if match else version
    return ModuleRelease(registry_address(source).partition("?")[0], Value(text, (origin,)))


def find_published(release: ModuleRelease) -> tuple[Configuration, str] | None:
    """Return the bundled model and the registry address of a module, or None."""
    model = _bundled_index().get(release.address)
    if model is None:
        return None
    allowed = VersionRange.parse(release.version.or_else(""))
    candidates = _bundled_overrides().get(model, {})
    overrides = tuple(file for versions, file in candidates.items() if allowed.meets(versions))
    return _load_bundled(model, overrides), release.address


def relocate_to_call(value: Value[Any], module: str, call: tuple[Origin, ...]) -> Value[Any]:
    """Drop origins inside a published module; values without others become defaults at `call`."""
    user_origins = tuple(
        _in_user_source(origin) for origin in value.origins if is_user_source(origin)
    )
    origins = user_origins or call
    data = _relocated_data(value.known_part, module, origins)
    is_scalar = data is not None and not isinstance(data, (dict, tuple))
    if is_scalar and not user_origins and value.provenance is Provenance.EXPLICIT:
        reason = phrase("platform.set-by", name=module)
        return Value(data, origins, Provenance.PLATFORM, reason, value.sensitive)
    return value.at(origins).with_known_part(data)


def _relocated_data(data: object, module: str, origins: tuple[Origin, ...]) -> object:
    """Relocate the members of a collection or the lines of a text, falling back to `origins`."""
    if isinstance(data, dict):
        return {key: relocate_to_call(item, module, origins) for key, item in data.items()}
    if isinstance(data, tuple):
        return type(data)(relocate_to_call(item, module, origins) for item in data)
    if isinstance(data, LocatedText):
        lines = data.lines
        if origins:
            lines = tuple(_relocated_line(line, origins[0]) for line in lines)
        return data.at_lines(lines)
    return data


def _relocated_line(line: Origin, fallback: Origin) -> Origin:
    """Return a line's origin in the user's files: itself, its nearest input, or `fallback`."""
    line = _in_user_source(line)
    if is_user_source(line):
        return line
    if line.inputs:
        return line.inputs[-1]._replace(inputs=line.inputs[:-1])
    return fallback


def _in_user_source(origin: Origin) -> Origin:
    """Drop the inputs and uses inside a published module."""
    inputs = tuple(filter(is_user_source, origin.inputs))
    uses = tuple(filter(is_user_source, origin.uses))
    return origin._replace(inputs=inputs, uses=uses)


def is_user_source(origin: Origin) -> bool:
    """Return whether an origin is in the user's files, not in a bundled or downloaded module."""
    return not origin.path.startswith(_BUNDLED_PREFIX) and f"/{FETCHED}/" not in f"/{origin.path}"


def deploys_kafka(source: str, inputs: Iterable[str]) -> bool:
    """Return whether a module's source or input names indicate a cluster or its topics.

    Remote modules are not fetched, so these names are the only evidence.
    """
    address = source.partition("?")[0].lower().rpartition("//")[2]
    words = set(_WORD.findall(" ".join(address.split("/")[-2:])))
    is_kafka = bool(words & _KAFKA) or not _CLUSTER_INPUTS.isdisjoint(inputs)
    return is_kafka and words.isdisjoint(_CLIENTS)


def clusters(stack: str, calls: Iterable[Resource]) -> Iterator[Cluster]:
    """Yield a cluster for each call that passes broker settings; all else about it is unknown."""
    for call in calls:
        settings = dict(_broker_settings(call))
        if not settings:
            continue
        origins = (*call.places, *all_origins(settings.values()))
        files = tuple(dict.fromkeys(origin.path for origin in origins))
        node = Node(
            name="the brokers",
            anchor=call.anchor,
            settings=settings,
            incomplete_reason=_UNAVAILABLE,
            version=unknown(_UNAVAILABLE, call.anchor),
            replicas=unknown(_UNAVAILABLE, call.anchor),
            explicit_directories=(),
            files=files,
        )
        yield Cluster(
            name=call.address,
            anchor=call.anchor,
            id=f"{stack}#{call.address}",
            platform="kafka",
            nodes=(node,),
            gaps=Gaps(unknown_nodes_reason=_UNAVAILABLE),
            files=files,
        )


def _broker_settings(call: Resource) -> Iterator[tuple[str, Value[str]]]:
    """Yield the settings of each map or properties text that can only be meant for brokers."""
    for name, value in call.arguments.items():
        settings = read_settings(value, verbatim(name)).settings
        keys = [key for key in settings if "." in key and exists_in_any_version(key)]
        if name.endswith("server_properties") or any(map(_is_only_for_brokers, keys)):
            yield from ((key, settings[key]) for key in keys)


def _is_only_for_brokers(key: str) -> bool:
    return not any(exists_in_any_version(key, scope) for scope in _OTHER_SCOPES)
