"""Build the node and effective configuration of a Kafka or ZooKeeper container."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from posixpath import dirname

from kafkalint.core import paths as local_paths
from kafkalint.core.closed_sets import parse_member
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import invalid_value
from kafkalint.core.values import Origin, Value, absent, all_origins, unknown
from kafkalint.interpreters.containers import command_lines, exports, startup_errors
from kafkalint.interpreters.containers import files as container_files
from kafkalint.interpreters.containers.files import ContainerFiles
from kafkalint.interpreters.containers.roles import UNRENDERED_VARIABLES, DescribedContainer
from kafkalint.interpreters.containers.server_file import WrittenFile
from kafkalint.knowledge import certificates, images, jaas, versions
from kafkalint.knowledge.definitions.validation import rejection_of
from kafkalint.knowledge.images import Family, ImageConfiguration, distribution, jvm
from kafkalint.knowledge.images.configuration import RANDOM_ID, conceal
from kafkalint.knowledge.roles import ServerRole
from kafkalint.knowledge.startup import StartupError
from kafkalint.model import Container, Image, Node, Variable
from kafkalint.model.inputs import UnreadInput
from kafkalint.model.kinds import SOFTWARE, MountKind
from kafkalint.syntax.placeholders import literal, placeholder
from kafkalint.syntax.properties import Property
from kafkalint.syntax.text import Lines

_CONFIG = {
    "broker": r"/(?:server|kafka|broker|controller)\.properties\Z",
    "zookeeper": r"/(?:zoo\.cfg|zookeeper\.properties)\Z",
}
_PERSISTENT_MOUNTS: tuple[MountKind, ...] = ("volume", "bind")
"""Kinds of mounts that outlive the container."""
# A volume with such a name suggests that the image keeps its data there, not in the assumed
# default.
_FOR_DATA = regex(r"(?:data|kafka|zookeeper)[^/.]*\Z")
_RANDOM_ID = regex(r"\bformat\b[^\n]*(?:\$\(|`)[^\n)`]*\brandom-uuid\b")
_NUMBERS = regex(r"([0-4]\.\d{1,2})(?:\.\d+)*\Z")
_IN_DIRECTORIES = {"broker": "server.properties", "zookeeper": "zoo.cfg"}
_ALTERNATIVE_FILES = ("kraft/server.properties", "broker.properties", "controller.properties")
"""Files in Kafka's own configuration directory; which one an image reads is unknown."""
_NEEDED_AT_START = frozenset(
    "process.roles node.id controller.listener.names controller.quorum.voters listeners "
    "controller.quorum.bootstrap.servers inter.broker.listener.name zookeeper.connect".split()
)
"""Settings that Kafka may need to start, and that an unidentified image may set itself."""
_METRICS_OPTION = regex(r"-javaagent:|jmxremote\.port=|JMX_PORT=")
_BITNAMI_JAAS_FILES = (
    "/opt/bitnami/kafka/config/kafka_jaas.conf",
    "/opt/bitnami/kafka/conf/kafka_jaas.conf",
)
"""bitnami/kafka, scripts/kafka/run.sh: where this file exists, Java is pointed to it."""

_DISTRIBUTION_FILES = ("kraft/server.properties", "server.properties", "zookeeper.properties")

type _MountedConfiguration = dict[str, list[Property] | None]
"""The entries of each mounted configuration file, or None if they cannot be determined."""


def build(
    described: DescribedContainer,
    container: Container,
    written: WrittenFile,
    files: tuple[str, ...],
    host: Value[str],
) -> tuple[Node, ImageConfiguration]:
    """Return a container's node and the configuration that its image generates.

    The image's variables and volumes are added to the runtime options in `container`. `written` is
    what its start command does to the server's file.
    """
    described = _identified(described)
    version = _version(described)
    applied = _image_configuration(described, version, written)
    family_volumes = described.family.volumes if described.family else ()
    container = replace(
        container,
        variables=tuple(Variable(*mapped) for mapped in applied.variables),
        emptied=tuple(map(described.expand, container_files.deleted_directories(described.start))),
        volumes_from_image=tuple(dict.fromkeys((*family_volumes, *described.image_volumes))),
    )
    image_settings = _without_rejected_values(described, applied.settings)
    image_settings = _without_assumed_data_directory(described, image_settings)
    settings = _with_command_line(described, image_settings, written)
    if format_origins := _random_id(described):
        applied.metadata.setdefault("cluster.id", unknown(RANDOM_ID, *format_origins))
    jaas_text = _jaas(described, applied)
    incomplete_reason = described.missing or applied.incomplete_reason
    open_keys = None
    if not incomplete_reason and not _shows_dockerfile(described) and _is_guessed(described.family):
        incomplete_reason = phrase(
            "image.unknown-may-set", image=described.written_image or "its image"
        )
        open_keys = _NEEDED_AT_START
    node = Node(
        described.name,
        described.anchor,
        software=parse_member(described.role, SOFTWARE),
        settings=settings,
        settings_anchor=_start_of_only_file(applied),
        command_line_keys=frozenset(key for key, _ in command_lines.overrides(described.start)),
        replaced={
            key: (value,)
            for key, value in image_settings.items()
            if value.origins != settings[key].origins
        },
        incomplete_reason=incomplete_reason,
        open_keys=open_keys,
        scripted_keys=_scripted_keys(described, container, written),
        unread=tuple(_unread_inputs(described, written)),
        version=version,
        container=container,
        host=host,
        replicas=container.replicas,
        jvm_options=tuple(applied.jvm_options),
        unknown_jvm_options_reason=_unknown_jvm_options_reason(described),
        certificates=certificates.load(settings, described.files.text),
        jaas=jaas_text,
        refusals=_startup_errors(described, applied, jaas_text),
        not_found=_not_found(described, applied),
        discards_defaults=applied.discards_defaults,
        has_fragile_defaults=applied.has_fragile_defaults and not incomplete_reason,
        ignores_environment=applied.ignores_environment,
        files=files,
    )
    return node, applied


def _scripted_keys(
    described: DescribedContainer, container: Container, written: WrittenFile
) -> frozenset[str]:
    exported = exports.read(described)
    keys = [variable.key for variable in container.variables if variable.name in exported]
    keys += written.scripted_keys
    keys += (key for key, _ in command_lines.overrides(described.start))
    return frozenset(filter(None, keys))


def _start_of_only_file(applied: ImageConfiguration) -> Origin | None:
    """Return the location for new settings if one mounted file has all of them, or None."""
    file = applied.mounted_file or applied.mounted_as("fallback")
    if not file:
        return None
    first = file[0].origin
    paths = {origin.path for origin in all_origins(applied.settings.values())}
    return first if paths == {first.path} else None


def _unread_inputs(described: DescribedContainer, written: WrittenFile) -> Iterator[UnreadInput]:
    start = described.start
    files = described.files
    sourced = command_lines.sourced_files(start)
    for script in (start.script, *(path for path in sourced if not files.has(path))):
        if script:
            yield UnreadInput(phrase("container.script-missing", path=script))
    # An image's start script writes the configuration after any custom script has run, so these
    # matter only if the command starts the server itself.
    if start.runs in ("kafka", "zookeeper"):
        for script in command_lines.custom_scripts(start):
            if files.script(script) is None:
                yield UnreadInput(phrase("container.script-missing", path=script))
    if written.unknown_edit:
        yield UnreadInput(phrase("container.command-edits"))
    if described.missing:
        keys = None if described.missing == UNRENDERED_VARIABLES else frozenset[str]()
        yield UnreadInput(described.missing, phrase("advice.check-manifest"), keys)


def _unknown_jvm_options_reason(described: DescribedContainer) -> Reason:
    """Return why Java may get options that the variables do not show, or NO_REASON if it cannot."""
    if described.is_built and not described.dockerfile:
        return phrase("image.dockerfile-unread")
    for script in command_lines.custom_scripts(described.start):
        if not command_lines.is_image_script(script) and described.files.script(script) is None:
            return phrase("container.script-missing", path=script)
    commands = (described.dockerfile, described.start.text.or_else(""))
    if any(map(_METRICS_OPTION.search, commands)):
        return phrase("image.may-add-options")
    return NO_REASON


def _random_id(described: DescribedContainer) -> tuple[Origin, ...]:
    """Return where the command or its scripts format storage with a random cluster ID."""
    line = described.start.text.or_else("")
    if not _RANDOM_ID.search(line):  # The text includes the called scripts.
        return ()
    scripts = (described.files.text(path) for path in described.files.named(r"\.sh\Z"))
    for text in filter(None, scripts):
        if match := _RANDOM_ID.search(text.code):
            return (Lines(text).origin(*match.span()),)
    return described.start.text.origins


def _startup_errors(
    described: DescribedContainer, applied: ImageConfiguration, jaas_text: Value[str]
) -> tuple[StartupError, ...]:
    errors = [
        *startup_errors.mount_errors(described),
        *startup_errors.secret_file_errors(described),
    ]
    if not applied.incomplete_reason:
        errors += applied.refusals
        errors += startup_errors.missing_store_errors(described, applied.needed_files)
        errors += startup_errors.zookeeper_jaas_errors(described, applied.settings, jaas_text)
    return tuple(errors) if startup_errors.starts_unmodified(described) else ()


def _not_found(
    described: DescribedContainer, applied: ImageConfiguration
) -> tuple[StartupError, ...]:
    missing = [*startup_errors.jvm_file_errors(described)]
    if not applied.incomplete_reason:
        missing += startup_errors.missing_class_errors(described, applied.settings)
    return tuple(missing) if startup_errors.starts_unmodified(described) else ()


def _identified(described: DescribedContainer) -> DescribedContainer:
    """Infer the image family from variables and mounts if the image name is inconclusive."""
    family = described.family
    image = described.image
    name = image.repository.rpartition("/")[2] if image else ""
    is_named = name not in ("", "kafka", "zookeeper") or bool(family and family.is_known)
    if is_named or _shows_dockerfile(described):
        return described
    role = _server_role(described)
    targets = (mount.target.or_else("") for mount in described.mounts)
    identified = images.identify(role, described.environment, targets)
    return described._replace(family=identified or family)


def _server_role(described: DescribedContainer) -> ServerRole:
    return "broker" if described.role == "kafka" else "zookeeper"


def _shows_dockerfile(described: DescribedContainer) -> bool:
    return described.is_built and described.image is not None


def _is_guessed(family: Family | None) -> bool:
    """Return whether the family is inferred only from variables or a part of the image name."""
    return family is None or not family.repository or not family.is_known


def _without_rejected_values(
    described: DescribedContainer, settings: dict[str, Value[str]]
) -> dict[str, Value[str]]:
    """Mark the values that Kafka rejects as unknown if an unidentified image may replace them."""
    if described.role != "kafka" or not _is_guessed(described.family):
        return settings
    result = dict(settings)
    for key, value in settings.items():
        if not value.is_known or value.is_default or placeholder(value.data):
            continue
        if rejection_of(key, value.data, versions.NEWEST):
            reason = invalid_value(phrase("image.may-replace", key=key), key)
            result[key] = unknown(reason, *value.origins)
    return result


def _without_assumed_data_directory(
    described: DescribedContainer, settings: dict[str, Value[str]]
) -> dict[str, Value[str]]:
    """Mark an inferred image's default data directory as unknown if a data volume is elsewhere."""
    family = described.family
    key = "log.dirs" if described.role == "kafka" else "dataDir"
    directory = settings.get(key, absent())
    if family is None or family.repository or not directory.is_default:
        return settings

    targets = [
        mount.target.or_else("").rstrip("/")
        for mount in described.mounts
        if mount.kind in _PERSISTENT_MOUNTS
    ]
    has_data_volume = any(map(_FOR_DATA.search, targets))
    is_mounted = any(f"{directory.data}/".startswith(f"{target}/") for target in targets)
    if is_mounted or not has_data_volume:
        return settings
    reason = phrase("volume.image-directory", image=described.written_image or "its image")
    return {**settings, key: unknown(reason, described.anchor)}


def _with_command_line(
    described: DescribedContainer, settings: dict[str, Value[str]], written: WrittenFile
) -> dict[str, Value[str]]:
    """Return the settings with the command's appended lines and `--override` options applied."""
    overrides = _resolved(described, command_lines.overrides(described.start))
    return {**settings, **written.appended, **overrides}


def _image_configuration(
    described: DescribedContainer, version: Value[str], written: WrittenFile
) -> ImageConfiguration:
    start = described.start
    environment = _server_environment(described)
    if start.runs in ("kafka", "zookeeper"):
        return _manual_configuration(described, environment, version, written)

    family = described.family or _generic_family(described)
    tag = described.image.tag.or_else("") if described.image else ""
    effects = family.config_paths(environment, tag)
    mounted: _MountedConfiguration = dict.fromkeys(_mounted_from_elsewhere(described, effects))
    mounted |= _mounted(described.files, family, effects)
    applied = images.apply(
        family,
        environment,
        version=version,
        anchor=described.anchor,
        mounted={path: entries or [] for path, entries in mounted.items()},
        hostname=described.hostname,
        tag=tag,
    )
    _mark_unread_files(applied, mounted, effects)
    if start.runs == "unknown" and not applied.incomplete_reason:
        applied.incomplete_reason = phrase("container.script-missing", path=start.script)
    return applied


def _mark_unread_files(
    applied: ImageConfiguration, mounted: _MountedConfiguration, effects: dict[str, str]
) -> None:
    """Make the configuration partial and drop its defaults if the image uses an unread file."""
    unread = [path for path, entries in mounted.items() if entries is None]
    if applied.discards_defaults:
        unread = [path for path in unread if effects.get(path) != "fallback"]
    if unread:
        applied.incomplete_reason = phrase("container.mount-unreadable", path=unread[0])
        applied.settings = {
            key: value for key, value in applied.settings.items() if not value.is_default
        }


def _mounted(
    files: ContainerFiles, family: Family, effects: dict[str, str]
) -> _MountedConfiguration:
    """Parse the mounted configuration files by path; an invalid file or template maps to None."""
    paths: Iterable[str] = effects
    if not family.is_known:
        paths = files.named(_CONFIG[family.role])
        paths = paths or files.in_directories(_IN_DIRECTORIES[family.role], _ALTERNATIVE_FILES)
    mounted: _MountedConfiguration = {}
    for path in paths:
        entries = None if effects.get(path) == "template" else files.properties(path)
        if entries is not None or files.text(path) or files.has(path):
            mounted[path] = entries
    return mounted


def _mounted_from_elsewhere(
    described: DescribedContainer, effects: dict[str, str]
) -> Iterator[str]:
    """Yield the image's configuration files that come from an absolute or unresolved host path."""
    targets = {
        mount.target.or_else("").rstrip("/")
        for mount in described.mounts
        if mount.kind == "bind" and _is_outside_project(literal(mount.source).or_else("/"))
    }
    for path, effect in effects.items():
        if effect != "overwritten" and targets & {path, dirname(path)}:
            yield path


def _is_outside_project(source: str) -> bool:
    return local_paths.is_absolute(source) or source.startswith("~")


def _server_environment(described: DescribedContainer) -> dict[str, Value[str]]:
    """Return the variables after the start command, with computed values marked unknown."""
    environment = dict(described.environment)
    for name, value in exports.read(described).items():
        if value.is_absent:
            environment.pop(name, None)
        else:
            environment[name] = _shell_text(value, name)
    return environment


def _shell_text(value: Value[str], name: str, keeps_placeholders: bool = False) -> Value[str]:
    """Return a value of the start command, with the parts that the shell computes unknown."""
    text = value.or_else("")
    if "$" not in text and "`" not in text:
        return value
    if listeners := command_lines.computed_listeners(text):
        return value.with_data(listeners)
    if keeps_placeholders and placeholder(text):
        return value
    return unknown(phrase("image.variable-computed", name=name), *value.origins)


def _resolved(
    described: DescribedContainer, assignments: Iterable[tuple[str, Value[str]]]
) -> dict[str, Value[str]]:
    """Expand the container's environment variables in command-line settings."""
    settings = {}
    for key, value in assignments:
        expanded = described.expand(value) if value.is_known else value
        settings[key] = conceal(key, _shell_text(expanded, key, keeps_placeholders=True))
    return settings


def _generic_family(described: DescribedContainer) -> Family:
    """Return a generic family for an unknown or unresolved image."""
    reference = described.written_image
    role = _server_role(described)
    return Family("", role, f"the image {reference}" if reference else "its image")


def _version(described: DescribedContainer) -> Value[str]:
    family = described.family
    image = described.image
    if family is not None and not (family.is_known and _uses_family_tags(image, family)):
        family = None
    if family is None:
        variable = described.environment.get("KAFKA_VERSION")  # Such images install this version.
        numbers = _NUMBERS.match(variable.data) if variable and variable.is_known else None
        if variable is not None and numbers and described.role == "kafka":
            return Value(numbers[1], variable.origins)
    if image is None:
        return unknown(phrase("image.missing"))
    if image.tag.is_unknown:
        return image.tag
    if family is None:
        return unknown(phrase("image.unknown"), *image.tag.origins)
    return _tag_version(family, image)


def _tag_version(family: Family, image: Image) -> Value[str]:
    origins = image.tag.origins
    version = images.kafka_version(family, image.tag.or_else("latest"))
    if version is not None:
        return Value(version, origins)
    if image.tag.is_absent:
        return unknown(phrase("image.no-tag"), *origins)
    later = images.later_kafka_version(family, image.tag, f"{image.repository}:{image.tag.data}")
    if later is not None:
        return later
    return unknown(phrase("version.not-in-tag", tag=image.tag.data), *origins)


def _uses_family_tags(image: Image | None, family: Family) -> bool:
    """Return whether the tag follows the family's versioning, which a derived image may not."""
    return bool(family.repository) or image is None or not image.repository


def _jaas(described: DescribedContainer, applied: ImageConfiguration) -> Value[str]:
    """Return the JAAS file's text: absent if there is none, unknown if it cannot be loaded."""
    from_options = jaas.logins_from_options(applied.jvm_options, described.files.text)
    if not from_options.is_absent:
        return from_options
    for option in applied.jvm_options:
        if option.is_unknown or placeholder(option.data):
            is_private = option.is_known and "password" in option.data.lower()  # with a $ in it
            part = phrase("part.of-java-options") if is_private else placeholder(option.or_else(""))
            reason = option.reason or phrase("unknown.no-value", name=part or "")
            return unknown(reason, *option.origins)
    if described.family is not None and described.family.name == "bitnami-kafka":
        for path in _BITNAMI_JAAS_FILES:
            if described.files.source(path):
                anchor = Value(path, (described.anchor,))
                return jaas.jaas_text(described.files.text, path, anchor)
    return absent(described.anchor)


def _manual_configuration(
    described: DescribedContainer,
    environment: dict[str, Value[str]],
    version: Value[str],
    written: WrittenFile,
) -> ImageConfiguration:
    """Load settings from the command's properties file instead of the environment variables."""
    role = _server_role(described)
    family = described.family or Family("", role, "its image")
    draft = ImageConfiguration(
        family, environment, version, {}, described.hostname, described.anchor
    )
    draft.ignores_environment = True
    path = written.path
    entries = described.files.properties(path) if path else None
    if written.settings is not None:
        draft.settings.update(written.settings)
    elif entries is not None:
        draft.copy(entries)
    elif any(_is_below(path, mount.target.or_else("")) for mount in described.mounts):
        draft.incomplete_reason = phrase("container.configuration-missing", path=path)
    else:
        uses_zookeeper = "zookeeper.connect" in dict(command_lines.overrides(described.start))
        draft.incomplete_reason = _load_distribution_file(draft, path, uses_zookeeper)
    jvm.read(draft)
    return draft.finish()


def _is_below(path: str, target: str) -> bool:
    return bool(target) and f"{path}/".startswith(f"{target.rstrip('/')}/")


def _load_distribution_file(draft: ImageConfiguration, path: str, uses_zookeeper: bool) -> Reason:
    """Load a file of the Kafka distribution into `draft`; return why that failed, if it did."""
    for name in _DISTRIBUTION_FILES:
        if path.endswith(f"config/{name}") and draft.family.role in ("broker", "zookeeper"):
            try:
                distribution.load_sample(draft, name, uses_zookeeper=uses_zookeeper)
            except KeyError:
                break
            return NO_REASON
    if path:
        subject = phrase("container.configuration", path=path)
    else:
        subject = phrase("container.start-configuration")
    return phrase("unknown.file-missing", subject=subject)
