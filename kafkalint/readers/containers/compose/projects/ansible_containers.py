"""Translate Ansible container tasks into Compose services.

Source: the documentation of community.docker.docker_container.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from kafkalint.core.regex import regex
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Scalar, Sequence

_TEMPLATE, _OTHER = regex(r"\{\{[^{}]*\}\}"), regex(r"[^\w.-]")
_MODULES = ("docker_container", "community.docker.docker_container")
_OPTIONS = {
    **dict.fromkeys(("image", "hostname", "volumes", "ports", "command", "entrypoint"), ""),
    **dict.fromkeys(("user", "network_mode", "ulimits", "labels"), ""),
    "env": "environment",
    "env_file": "env_file",
    "published_ports": "ports",
    "restart_policy": "restart",
    "memory": "mem_limit",
}
"""The Compose name of each module option, or "" if it is the same."""


def services(roots: Iterable[Node | None]) -> Mapping | None:
    """Return a Compose document for the containers that Ansible tasks start, or None."""
    tasks = list(_services([root for root in roots if isinstance(root, Sequence)]))
    if not tasks:
        return None
    place, named = tasks[0].value, dict[str, Entry]()
    for entry in tasks:  # Tasks with the same container name are alternatives.
        named.setdefault(entry.key.text, entry)
    return _section(place, {"services": Entry(tasks[0].key, _section(place, named))})


def _services(pending: list[Node]) -> Iterator[Entry]:
    """Yield a service per container task, with unknown scale because each host runs one."""
    while pending:
        node = pending.pop()
        if isinstance(node, Sequence):
            pending += reversed(list(node))
        elif isinstance(node, Mapping):
            pending += reversed([entry.value for entry in node])
            for module in _MODULES:
                options = node.mapping(module)
                name = options.scalar("name") if options else None
                if options is None or name is None or "image" not in options:
                    continue
                if (state := options.scalar("state")) and state.text == "absent":
                    continue
                entries = {
                    _OPTIONS[key] or key: entry
                    for key, entry in options.entries.items()
                    if key in _OPTIONS
                }
                if wait := options.scalar("stop_timeout"):
                    seconds = Scalar(wait.path, wait.span, f"{wait.text}s")
                    entries["stop_grace_period"] = Entry(name, seconds)
                hosts = Scalar(name.path, name.span, "{{ ansible_play_hosts }}")
                entries["scale"] = Entry(name, hosts)
                known = _TEMPLATE.sub("", name.text).strip("-_.") or _OTHER.sub("", name.text)
                yield Entry(Scalar(name.path, name.span, known), _section(options, entries))


def _section(place: Node, entries: dict[str, Entry]) -> Mapping:
    section = Mapping(place.path, place.span)
    section.entries = entries
    return section
