"""Volume mounts of a container, and the ConfigMap and Secret files in them.

From version 24, bitnami/kafka (templates/_init_containers.tpl) copies server.properties
from a ConfigMap and fills in only node IDs, addresses and passwords.
"""

import posixpath
import re
from collections.abc import Iterable, Iterator, Mapping
from types import MappingProxyType
from typing import NamedTuple

from kafkalint.core.errors import InputError
from kafkalint.core.hosts import is_host_constraint
from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import missing_file
from kafkalint.core.values import Origin, Value, absent, known, unknown
from kafkalint.interpreters.containers.command_lines import is_property_file
from kafkalint.interpreters.containers.written_files import command_source
from kafkalint.interpreters.scripts.evaluation import Evaluator
from kafkalint.interpreters.scripts.files import File, FileStep, FileTable
from kafkalint.interpreters.scripts.settings import unknown_line
from kafkalint.interpreters.words import UNKNOWN_DIRECTORY, Variables, Word
from kafkalint.model import Mount
from kafkalint.model.kinds import MountKind
from kafkalint.model.kubernetes.objects import Field
from kafkalint.readers.kubernetes.node_parts import claim_capacity, required_machine_labels
from kafkalint.readers.kubernetes.workloads import pod_environment
from kafkalint.readers.kubernetes.workloads.pods import DataEntry, Pod, Resources, command_words
from kafkalint.syntax import properties
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.properties import Property
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Scalar

_READ_ONLY_KINDS: tuple[MountKind, ...] = ("config", "secret")
"""Kinds of mounts that Kubernetes makes read-only."""
_EMPTY_KINDS: tuple[MountKind, ...] = ("pod", "tmpfs")
"""Kinds of mounts that are empty when the pod starts."""
_CONFIGURATION = regex(r"\.(?:properties|cfg)(?:\.[\w-]+)?\Z")
_FILES = {"configMap": "ConfigMap", "secret": "Secret"}


class PodFiles:
    """The `MountedFiles` of a pod, with keys of the form volume/path."""

    def __init__(self) -> None:
        self.entries: dict[str, DataEntry] = {}

    def has(self, source: str) -> bool:
        """Return whether the file is available."""
        return source in self.entries

    def lacks(self, source: str) -> bool:
        """Return whether the file is known not to exist."""
        return False  # a Secret may get its entries from elsewhere

    def text(self, source: str) -> Text | None:
        """Return the text of the file, or None if it is unavailable."""
        entry = self.entries.get(source)
        return entry.text if entry else None

    def properties(self, source: str) -> list[Property] | None:
        """Parse the file as Java properties, or return None if it is unavailable or invalid."""
        text = self.text(source)
        if text is None:
            return None
        try:
            entries = properties.read(text)
        except InputError:
            return None
        if self.entries[source].value.sensitive:  # a bare secret would be reported as a key
            return [entry for entry in entries if entry.value.strip("=")]
        return entries


class Volumes(NamedTuple):
    """The mounts and files of a container.

    `missing` maps mount paths to the reason that their files are unavailable. `shared` lists
    the mount paths to which an init container can write a configuration that is not read.
    `written` has the key in `files` and the path of each file that init containers write, and
    `unknown_edits` their commands that are not evaluated, by the path of the file.
    """

    mounts: tuple[Mount, ...]
    files: PodFiles
    missing: dict[str, Reason]
    shared: tuple[str, ...]
    written: tuple[tuple[str, str], ...]
    unknown_edits: dict[str, Origin]


class _Volume(NamedTuple):
    """A volume of a pod.

    Attributes:
        files: Its known files, with keys of the form volume/path.
        missing: Why it may have other files or settings than those.
        unknown_edits: The command that is not evaluated, for each configuration that one changes.
    """

    kind: MountKind
    source: Value[str]
    file_server: Value[str] = absent()
    size: Value[int] = absent()
    is_read_only: bool = False
    is_per_host: bool = False
    has_unknown_kind: bool = False
    files: Mapping[str, DataEntry] = MappingProxyType({})
    missing: Reason = NO_REASON
    unknown_edits: Mapping[str, Origin] = MappingProxyType({})


class _Writer(NamedTuple):
    """A container that may copy files to a volume.

    Attributes:
        directory: Where it mounts that volume.
        files: Its ConfigMap and Secret files, by their paths in the container.
        command: The words of its command, one on each line.
    """

    container: Field
    directory: str
    files: dict[str, DataEntry]
    command: str


def read(container: Field, pod: Pod, resources: Resources) -> Volumes:
    """Return the mounts of `container` and the files in them."""
    declared = _declared_volumes(pod)
    claim_templates = _claim_templates(pod)
    mounted_by_others = {
        volume_mount.get("name").word
        for other in _other_containers(container, pod)
        for volume_mount in other.get("volumeMounts").items()
    }
    files = PodFiles()
    missing: dict[str, Reason] = {}
    mounts = []
    shared = []
    written = []
    unknown_edits = {}
    for volume_mount in container.get("volumeMounts").items():
        name = volume_mount.get("name").word
        if name in claim_templates:
            volume = _claimed_volume(name, claim_templates[name], pod, resources)
        elif name in declared:
            volume = _declared_volume(name, declared[name], pod, resources)
        else:
            reason = volume_mount.get("name").reason or phrase("volume.missing", name=name)
            volume = _unknown_volume(reason, volume_mount.place)
        if volume.kind in _EMPTY_KINDS:
            writers = _writers(name, container, pod, resources)
            volume = _with_copies(volume, volume_mount, writers, pod)

        mount = _mount(volume_mount, volume)
        mounts.append(mount)
        files.entries.update(volume.files)
        missing.update(_unavailable_files(mount, volume))
        if not mount.target.is_known:
            continue
        for relative, origin in volume.unknown_edits.items():
            unknown_edits[posixpath.join(mount.target.data, relative)] = origin
        if name not in mounted_by_others or volume.kind not in _EMPTY_KINDS:
            continue
        written += [(key, mount.target.data.rstrip("/") + key[len(name) :]) for key in volume.files]
        if not any(map(_CONFIGURATION.search, volume.files)):
            shared.append(mount.target.data)
    return Volumes(tuple(mounts), files, missing, tuple(shared), tuple(written), unknown_edits)


def _unavailable_files(mount: Mount, volume: _Volume) -> dict[str, Reason]:
    """Return why a mount's files cannot be read, by its path, or by their names without one."""
    if not mount.target.is_known:
        return dict.fromkeys(map(posixpath.basename, volume.files), mount.target.reason)
    if volume.missing:
        return {mount.target.data: volume.missing}
    if volume.files and mount.source.is_unknown:
        return {mount.target.data: mount.source.reason}
    return {}


def _declared_volumes(pod: Pod) -> dict[str, Field]:
    return {volume.get("name").word: volume for volume in pod.workload.pod.get("volumes").items()}


def _claim_templates(pod: Pod) -> dict[str, Field]:
    if not pod.workload.is_stateful:
        return {}
    templates = pod.workload.root.get("spec", "volumeClaimTemplates").items()
    return {template.get("metadata", "name").word: template for template in templates}


def _unknown_volume(reason: Reason, origin: Origin) -> _Volume:
    return _Volume("volume", unknown(reason, origin), has_unknown_kind=True)


def _claimed_volume(name: str, template: Field, pod: Pod, resources: Resources) -> _Volume:
    storage_class = template.get("spec", "storageClassName")
    request = template.get("spec", "resources", "requests", "storage")
    return _Volume(
        "volume",
        known(f"{name}-{pod.name}", template.place),
        file_server=resources.storage_file_server(storage_class.text()),
        size=claim_capacity(request, storage_class, resources.objects),
    )


def _declared_volume(name: str, declaration: Field, pod: Pod, resources: Resources) -> _Volume:
    files, missing = _volume_files(name, declaration, pod, resources)
    volume = _storage(name, declaration, pod)
    is_read_only = volume.kind in _READ_ONLY_KINDS
    claim = declaration.get("persistentVolumeClaim", "claimName").word
    candidates = resources.claimed_volumes(claim, pod.namespace) if claim else []
    is_per_host = bool(candidates) and all(map(_is_per_host, candidates))
    return volume._replace(
        is_read_only=is_read_only, is_per_host=is_per_host, files=files, missing=missing
    )


def _is_per_host(spec: Field) -> bool:
    """Return whether a PersistentVolume is a path on whichever of several nodes runs the pod."""
    if spec.get("hostPath").is_absent and spec.get("local").is_absent:
        return False
    labels = required_machine_labels(spec.get("nodeAffinity", "required"))
    return not any(is_host_constraint(label.data) for label in labels)


def _mount(volume_mount: Field, volume: _Volume) -> Mount:
    source = volume.source
    sub_path = volume_mount.get("subPath")
    if sub_path.reason and source.is_known:
        source = unknown(sub_path.reason, sub_path.place)
    elif sub_path.word and source.is_known:
        source = source.with_data(posixpath.join(source.data, sub_path.word))
    return Mount(
        volume.kind,
        source,
        volume_mount.get("mountPath").text(),
        volume_mount.place,
        read_only=volume_mount.get("readOnly").boolean().is_true or volume.is_read_only,
        is_per_host=volume.is_per_host,
        file_server=volume.file_server,
        size=volume.size,
        has_unknown_kind=volume.has_unknown_kind,
    )


def _other_containers(container: Field, pod: Pod) -> list[Field]:
    spec = pod.workload.pod
    containers = spec.get("containers").items()
    siblings = [other for other in containers if other.node is not container.node]
    return [*spec.get("initContainers").items(), *siblings]


def _writers(name: str, reader: Field, pod: Pod, resources: Resources) -> Iterator[_Writer]:
    """Yield the containers other than `reader` that mount the volume `name`."""
    declared = _declared_volumes(pod)
    for container in _other_containers(reader, pod):
        directories = {
            mount.get("name").word: mount.get("mountPath").word.rstrip("/")
            for mount in container.get("volumeMounts").items()
        }
        if name not in directories:
            continue
        files = {}
        for mounted in directories.keys() & declared.keys():
            entries, _ = _volume_files(mounted, declared[mounted], pod, resources)
            for source, entry in entries.items():
                volume_name, path = source.split("/", 1)
                files[f"{directories[volume_name]}/{path}"] = entry
        command = "\n".join(word.text for _, word in command_words(container))
        yield _Writer(container, directories[name], files, command)


def _with_copies(
    volume: _Volume, volume_mount: Field, writers: Iterable[_Writer], pod: Pod
) -> _Volume:
    """Return an empty volume with the files that other containers write to it."""
    name = volume_mount.get("name").word
    if sub_path := volume_mount.get("subPath").word:
        entry = _copy_of_file(sub_path, writers)
        if entry is None:
            return volume
        source = known(name, volume_mount.place)
        return volume._replace(kind="config", source=source, files={f"{name}/{sub_path}": entry})

    written = _written_files(writers, pod)
    entries = {}
    unknown_edits = {}
    for relative, file in written.items():
        is_configuration = _CONFIGURATION.search(relative) is not None
        if not file.lines or not (file.is_whole or is_configuration):
            continue
        text = file.as_text()
        entries[f"{name}/{relative}"] = DataEntry(text, Value(text.content))
        if is_configuration and (origin := _unknown_edit(file)):
            unknown_edits[relative] = origin
    return volume._replace(files=entries, unknown_edits=unknown_edits)


def _unknown_edit(configuration: File) -> Origin | None:
    obstacle = (
        configuration.unknown_edit or configuration.unread_code or unknown_line(configuration)
    )
    if obstacle is not None:
        return obstacle.origin
    return configuration.lines[0].origin if configuration.has_unknown_start else None


def _copy_of_file(file_name: str, writers: Iterable[_Writer]) -> DataEntry | None:
    """Return the copied file with this name. Settings that a script sets become placeholders."""
    for writer in writers:
        contents = (entry.text.content for entry in writer.files.values())
        script = "\n".join([writer.command, *contents])
        for source, entry in writer.files.items():
            if posixpath.basename(source) == file_name and f"cp {source}" in script:
                return _completed(entry, script)
    return None


def _written_files(writers: Iterable[_Writer], pod: Pod) -> dict[str, File]:
    """Return the files that the writers leave in their volume, by their paths within it."""
    files: dict[str, File] = {}
    for writer in writers:
        try:
            files = _run_writer(writer, files, pod)
        except BudgetExceeded:
            return {}
    return files


def _run_writer(writer: _Writer, earlier: Mapping[str, File], pod: Pod) -> dict[str, File]:
    literals = _literals(writer.container, pod)
    expander = pod_environment.Shell(literals, pod.name)

    def provided(path: str) -> Text | None:
        entry = writer.files.get(path)
        if entry is None:  # The volume starts empty.
            return Text(path, "") if path.startswith(f"{writer.directory}/") else None
        is_configuration = _CONFIGURATION.search(path) or is_property_file(entry.text.content)
        if path in writer.command and not is_configuration:  # a script
            return entry.text._replace(content=expander.run(entry.text.content))
        return entry.text

    location = writer.container.place
    table = FileTable(provided, {posixpath.basename(path) for path in writer.files})
    table.make_directory(writer.directory)
    for relative, file in earlier.items():
        table.write(f"{writer.directory}/{relative}", file, FileStep(location))

    words = [word for _, word in command_words(writer.container)]
    line = expander.run(" ".join(word.text for word in words))
    values = {name: Word(text, location) for name, text in literals.items()}
    variables = Variables(values, set(values), is_complete=False)
    source = command_source(line, words, location)
    Evaluator(table).run(source, variables, UNKNOWN_DIRECTORY)
    return {
        relative: table.read(f"{writer.directory}/{relative}")
        for relative in table.paths_below(writer.directory)
    }


def _literals(container: Field, pod: Pod) -> dict[str, str]:
    """Return the container's variables that are literal or hold the pod name."""
    texts = {}
    for variable in container.get("env").items():
        is_name = variable.get("valueFrom", "fieldRef", "fieldPath").word == "metadata.name"
        text = pod.name if is_name else variable.get("value").word
        if text:
            texts[variable.get("name").word] = text
    return texts


def _storage(name: str, declaration: Field, pod: Pod) -> _Volume:
    """Return a volume with its kind, source and file server, but without its files."""
    origin = declaration.place
    if declaration.is_open or any(source.is_open for _, source in declaration.entries()):
        # a template or an overlay chooses between a claim and an empty directory
        return _unknown_volume(phrase("volume.templated"), origin)

    empty_dir = declaration.get("emptyDir")
    if isinstance(empty_dir.node, Scalar) and placeholder(empty_dir.node.text):
        reason = phrase("volume.variable", text=empty_dir.node.text)
        return _unknown_volume(reason, origin)
    if not empty_dir.is_absent or declaration.node is None:
        is_in_memory = empty_dir.get("medium").word == "Memory"
        source = known("", origin if empty_dir.is_absent else empty_dir.place)
        return _Volume("tmpfs" if is_in_memory else "pod", source)
    if not declaration.get("ephemeral").is_absent:
        return _Volume("pod", known("", origin))

    host_path = declaration.get("hostPath", "path")
    if not host_path.is_absent:
        return _Volume("bind", _host_source(host_path, pod))
    if any(not declaration.get(key).is_absent for key in (*_FILES, "projected", "downwardAPI")):
        return _Volume("config", known(name, origin))

    claim = declaration.get("persistentVolumeClaim", "claimName")
    source = known(name, origin) if claim.is_absent else claim.text()
    nfs_server = declaration.get("nfs", "server").text()
    return _Volume("volume", source, file_server=nfs_server.map(lambda _: "nfs"))


def _host_source(host_path: Field, pod: Pod) -> Value[str]:
    if pod.workload.replicas.or_else(None) == 1:
        return host_path.text()
    return unknown(phrase("placement.pod-may-move"), host_path.place)


def is_written_by_command(name: str, pod: Pod) -> bool:
    """Return whether the command of any container or init container mentions `name`."""
    spec = pod.workload.pod
    containers = [*spec.get("initContainers").items(), *spec.get("containers").items()]
    return any(name in word.text for item in containers for _, word in command_words(item))


def _volume_files(
    name: str, declaration: Field, pod: Pod, resources: Resources
) -> tuple[dict[str, DataEntry], Reason]:
    """Return a volume's files, and the reason if one of its ConfigMaps or Secrets is missing."""
    files = {}
    reason = NO_REASON
    for projection in declaration.get("projected", "sources").items() or [declaration]:
        for field_name, kind in _FILES.items():
            source = projection.get(field_name)
            if source.is_absent:
                continue
            secret_name = source.get("secretName").word if kind == "Secret" else ""
            resource_name = secret_name or source.get("name").word
            entries = resources.data(kind, resource_name, pod.namespace)
            if entries is None:
                reason = missing_file(f"the {kind} {resource_name}")
                continue
            for path, entry in _projected_entries(source, entries).items():
                files[posixpath.normpath(f"{name}/{path}")] = entry
    return files, reason


def _projected_entries(source: Field, entries: dict[str, DataEntry]) -> dict[str, DataEntry]:
    """Return the entries that `items` selects by their paths, or else all by their keys."""
    keys = {item.get("path").word: item.get("key").word for item in source.get("items").items()}
    if not keys:
        return entries
    return {path: entries[key] for path, key in keys.items() if key in entries}


_SET = regex(r"conf_set\s+(?:\"\$\w+\"\s+)?\"([a-z][\w.]*)\"")
_NO_SETTING = regex(r"(?m)^logs\.dir=.*$")
"""The application log directory, which the charts write among the settings."""
_REPLACED = regex(r"replace_(?:in_file\s+\"\$\w+\"|placeholder)\s+\"([a-z][\w.-]{5,})")

_MAX_PLACEHOLDERS = 100
"""Maximum placeholders per file, since each requires a full scan."""


def _completed(entry: DataEntry, script: str) -> DataEntry:
    content = _NO_SETTING.sub("", entry.text.content)
    for word in list(dict.fromkeys(_REPLACED.findall(script)))[:_MAX_PLACEHOLDERS]:
        content = re.sub(rf"(?<![\w-]){re.escape(word)}\w*", f"${{{word.strip('-')}}}", content)
    added = dict.fromkeys(_SET.findall(script))
    lines = "".join(f"\n{key}=${{{key}}}" for key in added)
    return entry._replace(text=entry.text._replace(content=content + lines))
