"""Volume mounts of a container, and the ConfigMap and Secret files in them.

From version 24, bitnami/kafka (templates/_init_containers.tpl) copies server.properties
from a ConfigMap and fills in only node IDs, addresses and passwords.
"""

from __future__ import annotations

import posixpath
import re
from typing import NamedTuple

from kafkalint.core.errors import InputError
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import missing_file
from kafkalint.core.values import Value, absent, known, unknown
from kafkalint.model import Mount
from kafkalint.model.kinds import MountKind
from kafkalint.model.kubernetes.objects import Field
from kafkalint.readers.containers.files import (
    copied_file,
    copy_targets,
    created_links,
    is_appended_to,
    with_moves_applied,
)
from kafkalint.readers.kubernetes.workloads import pod_environment
from kafkalint.readers.kubernetes.workloads.pods import DataEntry, Pod, Resources, command_words
from kafkalint.syntax import properties
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.properties import Property
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Scalar

_READ_ONLY_KINDS: tuple[MountKind, ...] = ("config", "secret")
"""Kinds of mounts that Kubernetes makes read-only."""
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
    the mount paths that an init container can write to.
    """

    mounts: tuple[Mount, ...]
    files: PodFiles
    missing: dict[str, Reason]
    shared: tuple[str, ...]


def read(container: Field, pod: Pod, resources: Resources) -> Volumes:
    """Return the mounts of `container` and the files in them."""
    spec = pod.workload.pod
    volumes = {item.get("name").word: item for item in spec.get("volumes").items()}
    claims = pod.workload.root.get("spec", "volumeClaimTemplates").items()
    claimed = {item.get("metadata", "name").word: item for item in claims}
    prepared = {  # the volumes that other containers have too
        mount.get("name").word
        for other in _other_containers(container, pod)
        for mount in other.get("volumeMounts").items()
    }
    files = PodFiles()
    missing: dict[str, Reason] = {}
    mounts = []
    shared = []
    for item in container.get("volumeMounts").items():
        name = item.get("name").word
        inside = item.get("subPath").word
        target = item.get("mountPath").text()
        volume = volumes.get(name)
        size: Value[int] = absent()
        is_fixed = item.get("readOnly").boolean().or_else(False) or False
        if name in claimed and pod.workload.is_stateful:
            claim = claimed[name].get("spec")
            kind: MountKind = "volume"
            source = known(f"{name}-{pod.name}", claimed[name].place)
            storage_class = claim.get("storageClassName").text()
            server = resources.storage_file_server(storage_class)
            size = claim.get("resources", "requests", "storage").quantity()
        elif volume is None:
            kind = "volume"
            server = absent()
            source = unknown(phrase("volume.missing", name=name), item.place)
        else:
            reason = _add_files(files, name, volume, pod, resources)
            if reason and target.is_known:
                missing[target.data] = reason
            kind, source, server = _kind(volume, name, pod)
            is_fixed = is_fixed or kind in _READ_ONLY_KINDS
            is_empty = kind in ("pod", "tmpfs")
            copies, is_extended = (
                _copies(name, inside, container, pod, resources) if is_empty else ({}, False)
            )
            if is_extended and target.is_known:
                missing[target.data] = phrase("pod.init-adds", path=target.data)
            if copies:
                kind = "config"
                source = known(name, item.place)
                files.entries.update(copies)
        if inside and source.is_known:
            source = source.with_data(posixpath.join(source.data, inside))
        where = (kind, source, target, item.place, is_fixed)
        mounts.append(Mount(*where, file_server=server, size=size))
        if name in prepared and kind in ("pod", "tmpfs") and target.is_known:
            shared.append(target.data)
    return Volumes(tuple(mounts), files, missing, tuple(shared))


def _other_containers(container: Field, pod: Pod) -> list[Field]:
    spec = pod.workload.pod
    beside = (other for other in spec.get("containers").items() if other.node is not container.node)
    return [*spec.get("initContainers").items(), *beside]


def _copies(
    volume: str, path: str, owner: Field, pod: Pod, resources: Resources
) -> tuple[dict[str, DataEntry], bool]:
    """Return the ConfigMap files that other containers copy to an empty volume.

    A non-empty `path` selects one file. Settings that a script fills in become placeholders.
    The second result is whether a script appends further settings.
    """
    is_extended = False
    spec = pod.workload.pod
    copies = dict[str, DataEntry]()
    volumes = {item.get("name").word: item for item in spec.get("volumes").items()}
    for container in _other_containers(owner, pod):
        mounts = container.get("volumeMounts").items()
        directories = {x.get("name").word: x.get("mountPath").word.rstrip("/") for x in mounts}
        if volume not in directories:
            continue
        held = PodFiles()
        for name in directories.keys() & volumes.keys():
            _add_files(held, name, volumes[name], pod, resources)
        named = ((source.split("/", 1), entry) for source, entry in held.entries.items())
        at = {f"{directories[name]}/{inside}": entry for (name, inside), entry in named}
        script = "\n".join(word.text for _, word in command_words(container))
        if path:
            script = "\n".join([script, *(entry.text.content for entry in at.values())])
            for source, entry in at.items():
                if posixpath.basename(source) == path and f"cp {source}" in script:
                    return {f"{volume}/{path}": _completed(entry, script)}, False
            continue
        texts = {source: entry.text for source, entry in at.items()}
        called = [text.content for source, text in texts.items() if source in script]
        script = with_moves_applied("\n".join([script, *called]))
        script = pod_environment.Shell(_literals(container, pod), pod.name).run(script)
        for target in copy_targets(script, texts):
            text = copied_file(script, target, texts.get)
            if text is not None and target.startswith(f"{directories[volume]}/"):
                relative = target.removeprefix(directories[volume])
                copies[volume + relative] = DataEntry(text, Value(text.content))
                is_extended |= is_appended_to(script, target)
        for present, other in created_links(script):
            if copy := copies.get(present.replace(directories[volume], volume, 1)):
                copies[other.replace(directories[volume], volume, 1)] = copy
    return copies, is_extended


def _literals(container: Field, pod: Pod) -> dict[str, str]:
    """Return the container's variables that are literal or hold the pod name."""
    texts = {}
    for variable in container.get("env").items():
        is_name = variable.get("valueFrom", "fieldRef", "fieldPath").word == "metadata.name"
        if text := pod.name if is_name else variable.get("value").word:
            texts[variable.get("name").word] = text
    return texts


def _kind(volume: Field, name: str, pod: Pod) -> tuple[MountKind, Value[str], Value[str]]:
    """Return a volume's mount kind, source and file server. The kind "pod" is ephemeral."""
    nothing = known("", volume.place)
    place = volume.place
    scratch = volume.get("emptyDir")
    host = volume.get("hostPath", "path")
    if volume.is_open or any(kind.is_open for _, kind in volume.entries()):
        # a template or an overlay chooses between a claim and an empty directory
        return "volume", unknown(phrase("volume.templated"), place), absent()
    if isinstance(scratch.node, Scalar) and placeholder(scratch.node.text):
        return "volume", unknown(phrase("volume.variable", text=scratch.node.text), place), absent()
    if not scratch.is_absent or volume.node is None:
        return "tmpfs" if scratch.get("medium").word == "Memory" else "pod", nothing, absent()
    if not volume.get("ephemeral").is_absent:
        return "pod", nothing, absent()
    if not host.is_absent:
        is_alone = pod.workload.replicas.or_else(2) == 1
        elsewhere = unknown(phrase("placement.pod-may-move"), host.place)
        return "bind", host.text() if is_alone else elsewhere, absent()
    if any(not volume.get(key).is_absent for key in (*_FILES, "projected", "downwardAPI")):
        return "config", known(name, place), absent()
    server = volume.get("nfs", "server").text()
    claim = volume.get("persistentVolumeClaim", "claimName")
    source = known(name, place) if claim.is_absent else claim.text()
    return "volume", source, server.map(lambda _: "nfs")


def is_written_by_command(name: str, pod: Pod) -> bool:
    """Return whether the command of any container or init container mentions `name`."""
    spec = pod.workload.pod
    containers = [*spec.get("initContainers").items(), *spec.get("containers").items()]
    return any(name in word.text for item in containers for _, word in command_words(item))


def _add_files(files: PodFiles, name: str, volume: Field, pod: Pod, resources: Resources) -> Reason:
    """Add a volume's files, and return the reason if its ConfigMap or Secret is missing."""
    reason = NO_REASON
    sources = volume.get("projected", "sources").items()
    for part in sources or [volume]:
        for key, kind in _FILES.items():
            source = part.get(key)
            if source.is_absent:
                continue
            wanted = (key == "secret" and source.get("secretName").word) or source.get("name").word
            entries = resources.data(kind, wanted, pod.namespace)
            if entries is None:
                reason = missing_file(f"the {kind} {wanted}")
                continue
            items = source.get("items").items()
            chosen = {item.get("path").word: item.get("key").word for item in items}
            for path, entry in (chosen or {entry: entry for entry in entries}).items():
                if entry in entries:
                    files.entries[posixpath.normpath(f"{name}/{path}")] = entries[entry]
    return reason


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
