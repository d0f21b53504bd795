"""The options of Ansible's container modules as a Compose service.

Source: the documentation of community.docker.docker_container and
containers.podman.podman_container.
"""

from kafkalint.core.regex import regex
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar, Sequence

_EXPRESSION = regex(r"\{\{[^{}]*\}\}")
_NOT_IN_NAME = regex(r"[^\w.-]")
_OPTIONS = {
    **dict.fromkeys(("image", "hostname", "ports", "command", "entrypoint", "tmpfs"), ""),
    **dict.fromkeys(("user", "network_mode", "ulimits", "labels"), ""),
    **dict.fromkeys(("published_ports", "publish"), "ports"),
    "env": "environment",
    "env_file": "env_file",
    "restart_policy": "restart",
    "memory": "mem_limit",
}
"""The Compose name of each module option, or "" if it is the same."""
_MOUNT_OPTIONS = ("volumes", "volume", "mounts", "mount")
_MOUNT_FIELDS = {"src": "source", "dst": "target", "destination": "target"}


def task_service(options: Mapping) -> MappingEntry | None:
    """Translate the options of a container task; return None if it starts no container."""
    name = options.scalar("name")
    if name is None or "image" not in options or options.word("state") == "absent":
        return None

    service = Mapping(options.path, options.span)
    for key, entry in options.entries.items():
        if key in _OPTIONS:
            service.entries[_OPTIONS[key] or key] = entry
        elif key in _MOUNT_OPTIONS:
            _add_volumes(service, entry)
        elif key in ("network", "net") and len(networks := _items(entry.value)) == 1:
            service.entries["network_mode"] = MappingEntry(entry.key, networks[0])
    if timeout := options.scalar("stop_timeout"):
        duration = Scalar(timeout.path, timeout.span, f"{timeout.text}s")
        service.entries["stop_grace_period"] = MappingEntry(name, duration)

    literal_part = _EXPRESSION.sub("", name.text).strip("-_.")
    service_name = literal_part or _NOT_IN_NAME.sub("", name.text)
    return MappingEntry(Scalar(name.path, name.span, service_name), service)


def _add_volumes(service: Mapping, option: MappingEntry) -> None:
    volumes = service.sequence("volumes")
    if volumes is None:
        volumes = Sequence(option.value.path, option.value.span)
        service.entries["volumes"] = MappingEntry(option.key, volumes, option.via)
    volumes.items += map(_volume, _items(option.value))


def _items(node: Node) -> list[Node]:
    """Return the items of a list. An expression that stands for a list is one unknown item."""
    if isinstance(node, Scalar) and node.is_null:
        return []
    return node.items if isinstance(node, Sequence) else [node]


def _volume(item: Node) -> Node:
    """Convert Podman's `type=bind,src=…,dst=…` to the long syntax, and keep any other volume."""
    if not isinstance(item, Scalar) or not item.text.startswith("type="):
        return item
    volume = Mapping(item.path, item.span)
    for field in item.text.split(","):
        name, _, text = field.partition("=")
        key = Scalar(item.path, item.span, _MOUNT_FIELDS.get(name, name))
        volume.entries[key.text] = MappingEntry(key, Scalar(item.path, item.span, text or "true"))
    return volume
