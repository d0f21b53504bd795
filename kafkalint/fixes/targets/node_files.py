"""Edits of the settings, variables and mounts of processes in property files and Compose files."""

from collections.abc import Iterable, Mapping

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Value
from kafkalint.fixes.changes import Process
from kafkalint.fixes.editing.draft import Draft, EditError
from kafkalint.fixes.editing.edits import delete_lines
from kafkalint.fixes.editing.written_entry import text_ranges
from kafkalint.fixes.editing.yaml_edits import KeyPath, YamlDocument
from kafkalint.interpreters.jinja.templates import is_template
from kafkalint.model import Cluster, Node
from kafkalint.model.facts.settings import has_mounted_config, variable_of
from kafkalint.syntax import dotenv, properties
from kafkalint.syntax.text import Text

type Values = Mapping[str, str | None]
"""New values by key or variable name. None removes one."""

_BLANK = regex(r"<[a-z][a-z-]*>")
"""A part that advice leaves to the reader, such as <authorizer-class>."""
_YAML = (".yml", ".yaml", ".json")


class Service:
    """The Compose service of a process. All methods raise EditError.

    Args:
        origins: The locations of a value. If an override file has it, that file is edited.
    """

    def __init__(self, draft: Draft, process: Process, origins: Iterable[Origin] = ()) -> None:
        self.name = process.container.service if process.container else process.name
        self.path: KeyPath = ("services", self.name)
        files = [origin.path for origin in origins if origin.path.endswith(_YAML)]
        if unit := process.cluster.unit:  # Other projects may extend the same base.
            files = [file for file in files if file in unit.files]
        for file in (*files, process.anchor.path):
            self.document = YamlDocument(draft, file)
            if self.document.get(self.path):
                return
        raise EditError(f"{process.anchor.path} does not define the service {self.name}")

    @classmethod
    def with_variable(cls, draft: Draft, process: Process, name: str) -> Service:
        """Return the service in the file that sets a variable, or else in its main file."""
        origins = (origin for value in _values_of(process, name) for origin in value.origins)
        return cls(draft, process, origins)

    def variable(self, name: str) -> str:
        """Return a variable as it is written under `environment`, or ""."""
        path = self._path_of(name)
        text = str(self.document.get(path, ""))
        return text.partition("=")[2] if isinstance(path[-1], int) else text

    def set_variable(self, name: str, value: str | None) -> None:
        """Set or remove a variable of this service."""
        path = self._path_of(name)
        if value is not None:
            self.document.set(path, f"{name}={value}" if isinstance(path[-1], int) else value)
        else:
            self.document.remove(path)

    def mount(self, volume: str) -> None:
        """Add `SOURCE:TARGET[:MODE]`, in place of a mount with that target, and its volume."""
        source, target = volume.split(":")[:2]
        targets = [_mount_target(item) for item in self.document.get((*self.path, "volumes"), [])]
        index = targets.index(target) if target in targets else len(targets)
        self.document.set((*self.path, "volumes", index), volume)
        if "/" not in source and source not in self.document.get(("volumes",), {}):
            self.document.set(("volumes", source), {})

    def command(self, key: KeyPath) -> str:
        """Return a command as it is written, with a null character between the items of a list."""
        command = self.document.get((*self.path, *key), "")
        return "\0".join(map(str, command)) if isinstance(command, list) else str(command)

    def set_command(self, key: KeyPath, text: str) -> None:
        """Write an edited `command`, in its anchor if it has one. Items cannot be removed."""
        if text != self.command(key):
            path = self.document.definition((*self.path, *key))
            is_list = isinstance(self.document.get(path), list)
            for index, item in enumerate(text.split("\0")):
                self.document.set((*path, index) if is_list else path, item)

    def _path_of(self, name: str) -> KeyPath:
        path = (*self.path, "environment")
        if not isinstance(items := self.document.get(path), list):
            return (*path, name)
        indexes = {str(item).partition("=")[0]: index for index, item in enumerate(items)}
        return (*path, indexes.get(name, len(items)))


def _mount_target(mount: object) -> object:
    if isinstance(mount, dict):
        return mount.get("target")
    parts = str(mount).split(":")
    return parts[1] if len(parts) > 1 else parts[0]


def _values_of(process: Process, name: str) -> list[Value[str]]:
    if process.container is None:
        return []
    return [variable.value for variable in process.container.variables if variable.name == name]


def require_files_in_place(cluster: Cluster) -> None:
    """Raise EditError if files beside its own would not be there at the start."""
    if template := cluster.surroundings.template:
        raise EditError(
            f"{template} is a template or part of a role, and its tool would not deploy the files "
            "that this needs; run `kafkalint fix --new` on the rendered file to see them"
        )
    if playbook := cluster.surroundings.find_playbook():
        raise EditError(
            f"{playbook} installs its settings, but would not deploy the key stores that this "
            "needs; follow `kafkalint explain no-client-authentication PATH` instead"
        )


def write_settings(draft: Draft, settings: Mapping[Node, Values]) -> None:
    """Write the settings of nodes to their property files or variables. Raises EditError."""
    variables: dict[Process, Values] = {}
    files: dict[str, Values] = {}
    for node, values in settings.items():
        if not values:
            continue
        _require_writable(node, values)
        if node.container and not (node.ignores_environment or has_mounted_config(node)):
            variables[node] = {variable_name(node, key): text for key, text in values.items()}
        elif files.setdefault(path := _property_file(node), values) != values:
            raise EditError(f"the nodes that share {path} need different settings")
    for path, values in files.items():
        _write_properties(draft, path, values)
    write_variables(draft, variables)


def _require_writable(node: Node, values: Values) -> None:
    if unknown := ", ".join(key for key, text in values.items() if _BLANK.search(text or "")):
        raise EditError(f"the files do not show enough to set {unknown} on {node.name}")
    if scripted := ", ".join(key for key in values if key in node.scripted_keys):
        raise EditError(f"the start command of {node.name} sets {scripted}; change it there")


def variable_name(node: Node, key: str) -> str:
    """Return the variable that sets a key now, or else the image's usual one. Raises EditError."""
    variables = node.container.variables if node.container else ()
    names = (variable.name for variable in variables if variable.key == key)
    name = next(names, "") or variable_of(node, key)
    if not name:
        raise EditError(f"the image of {node.name} has no variable for {key}")
    return name


def write_variables(draft: Draft, variables: Mapping[Process, Values]) -> None:
    """Set variables, in a YAML anchor if all of its users get the same value. Raises EditError."""
    writer = _VariableWriter(draft, variables)
    for process, values in variables.items():
        for name, value in values.items():
            writer.write(process, name, value)


class _VariableWriter:
    """Writes each variable to a shared `env_file` or anchor if its users agree on the value."""

    def __init__(self, draft: Draft, variables: Mapping[Process, Values]) -> None:
        self._draft = draft
        self._by_process = variables
        self._by_service = {
            Service(draft, process).name: values for process, values in variables.items()
        }
        self._users_by_file: dict[str, dict[KeyPath, set[str]]] = {}

    def write(self, process: Process, name: str, value: str | None) -> None:
        """Set or remove one variable of a process."""
        service = Service.with_variable(self._draft, process, name)
        document = service.document
        if document.file not in self._users_by_file:
            self._users_by_file[document.file] = _environment_users(document)

        present = service.variable(name)
        if not present and (file := self._agreed_env_file(process, name, value)):
            _write_env_file(self._draft, file, name, value)
            return
        if present == (value or ""):
            return
        if anchor := self._agreed_anchor(service, name, value):
            if value is None:
                document.remove((*anchor, name))
            else:
                document.set((*anchor, name), value)
        service.set_variable(name, value)

    def _agreed_env_file(self, process: Process, name: str, value: str | None) -> str:
        """Return the file that sets a variable if all of its users get the value, else ""."""
        file = _env_file(process, name)
        if not file:
            return ""
        for user, values in self._by_process.items():
            if _env_file(user, name) == file and values.get(name, "") != value:
                return ""
        return file

    def _agreed_anchor(self, service: Service, name: str, value: str | None) -> KeyPath:
        """Return the most used mapping of a service whose users all get the value, or ()."""
        document = service.document
        for path, users in self._users_by_file[document.file].items():
            if service.name not in users:
                continue
            if any(self._by_service.get(user, {}).get(name, "") != value for user in users):
                continue
            if name in document.get(path) or not service.variable(name):
                return path
        return ()


def written_variable(draft: Draft, process: Process, name: str) -> str:
    """Return a variable with its references unresolved, or "". Raises EditError."""
    text = Service.with_variable(draft, process, name).variable(name)
    if text or not (file := _env_file(process, name)):
        return text
    entries = dotenv.read(Text(file, draft.source(file).content))
    return {entry.key: entry.value for entry in entries}.get(name, "")


def _env_file(process: Process, name: str) -> str:
    paths = (value.origins[0].path for value in _values_of(process, name) if value.origins)
    return next((path for path in paths if not path.endswith(_YAML)), "")


def _write_env_file(draft: Draft, path: str, name: str, value: str | None) -> None:
    replacements = []
    for entry in dotenv.read(Text(path, draft.source(path).content)):
        if entry.key != name:
            continue
        for line in text_ranges([entry.origin], draft.source):
            if value is None:
                replacements.append(delete_lines(line))
            else:
                replacements.append(line.replacement(f"{name}={entry.quote}{value}{entry.quote}"))
    draft.replace(replacements)


def _environment_users(document: YamlDocument) -> dict[KeyPath, set[str]]:
    """Return the services that take variables from each mapping, the most used mapping first."""
    users: dict[KeyPath, set[str]] = {}
    for service in document.get(("services",)):
        path = ("services", service, "environment")
        environment = document.get(path)
        if not isinstance(environment, dict):
            continue
        for name in environment:
            definition = document.definition((*path, name))
            if definition[-1] == name:
                users.setdefault(definition[:-1], set()).add(service)
    return dict(sorted(users.items(), key=lambda item: -len(item[1])))


def _property_file(node: Node) -> str:
    explicit = (
        value for value in node.settings.values() if value.provenance is Provenance.EXPLICIT
    )
    paths = {origin.path for value in explicit for origin in value.origins[:1]}
    files = [path for path in paths if path.endswith((".properties", ".cfg", ".conf"))]
    # An Ansible task that edits the installed file would overwrite the new value.
    has_task = not node.container and any(path.endswith((".yml", ".yaml")) for path in paths)
    if len(files) != 1 or has_task:
        raise EditError(f"the settings of {node.name} are not in one plain property file")
    return files[0]


def _write_properties(draft: Draft, path: str, values: Values) -> None:
    source = draft.source(path)
    entries = properties.read(Text(path, source.content))
    for entry in entries:
        # A new value derives from the rendered one, and would replace its variables by literals.
        if entry.key in values and is_template(entry.value):
            raise EditError(f"{entry.key} in {path} has a variable; change it manually")
    replacements = []
    separator = "="
    for entry in entries:
        whole, old = text_ranges([entry.origin, entry.value_origin], draft.source)
        separator = " = " if old.before.endswith(" = ") else "="
        value = values.get(entry.key, entry.value)
        if value is None:
            replacements.append(delete_lines(whole))
        elif value != entry.value:
            replacements.append(old.replacement(_escaped(value)))
    present = {entry.key for entry in entries}
    added = [
        f"{key}{separator}{_escaped(value)}"
        for key, value in values.items()
        if key not in present and value is not None
    ]
    if added:
        end = len(source.starts) if source.lines()[-1] else len(source.starts) - 1
        replacements.append(source.paragraph(end, added))
    draft.replace(replacements)


def _escaped(value: str) -> str:
    return value.replace("\\", "\\\\")
