"""Containers that tasks of Ansible start, as the services of a Compose file.

Source: docs of community.docker.docker_container, whose options are Docker's own as well.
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
"""Options of the module, by what Compose calls them, if that is something else."""


def services(roots: Iterable[Node | None]) -> Mapping | None:
    """The services that playbooks or lists of tasks start; None where there are none."""
    tasks = list(_services([root for root in roots if isinstance(root, Sequence)]))
    if not tasks:
        return None
    place, named = tasks[0].value, dict[str, Entry]()
    for entry in tasks:  # the first of several tasks for one name, of which conditions choose one
        named.setdefault(entry.key.text, entry)
    return _section(place, {"services": Entry(tasks[0].key, _section(place, named))})


def _services(pending: list[Node]) -> Iterator[Entry]:
    """Every host of a play has its own container, so their number is not known."""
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
