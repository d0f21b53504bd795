"""The groups, hosts and variables of an Ansible inventory."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from functools import cached_property

from kafkalint.core.errors import LimitExceeded
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Span
from kafkalint.interpreters.jinja.variables import definitions
from kafkalint.readers.ansible import ini_variables
from kafkalint.syntax import yaml
from kafkalint.syntax.placeholders import blank_to_fill_in
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Node, Scalar

_MAX_ENTRIES = 20_000
_MAX_DEPTH = 20
_SECTION = regex(r"\s*\[([^\s:\]]+)(?::(vars|children))?\]\s*(?:[#;].*)?")
_WORD = regex(r"(?:<[\w .-]{1,64}>|\S)+")
_RANGE = regex(r"\[(?:(\d{1,9}):(\d{1,9})|([a-zA-Z]):([a-zA-Z]))(?::([1-9]\d{0,8}))?\]")
_PATTERN = regex(r"([!&]?)([^\s,:\[\]]+)(?:\[(\d{1,9})(:\d{0,9})?\])?")


@dataclass(frozen=True)
class Member:
    """A host or a group, with its inline variables and a group's direct members."""

    origin: Origin
    variables: dict[str, Node] = field(default_factory=dict)
    hosts: list[str] = field(default_factory=list)
    children: list[str] = field(default_factory=list)


class Inventory:
    """The hosts and groups of an inventory file. Raises InputError if it is invalid."""

    def __init__(self, text: Text) -> None:
        self.path = text.path
        self.hosts: dict[str, Member] = {}
        self.groups = {"all": Member(text.origin(1, 1, 1, 1))}
        self._remaining_entries = _MAX_ENTRIES
        lines = text.content.splitlines()
        if any(map(_SECTION.fullmatch, lines)) and not self.path.endswith((".yml", ".yaml")):
            self._parse_ini(lines)
        else:
            for document in yaml.read(text):
                for name, node in definitions(document.root).items():
                    self._parse_group(name, node)

    @cached_property
    def members(self) -> dict[str, list[str]]:
        """The hosts of each group and its descendants, in the order of Ansible's `groups`."""
        members = {}
        for name in self.groups:
            groups = (self.groups[group] for level in self._levels([name]) for group in level)
            members[name] = [*dict.fromkeys(host for group in groups for host in group.hosts)]
            self._spend(len(members[name]) // 10)
        return members | {"all": [*self.hosts]}

    def groups_of(self, host: str) -> list[str]:
        """Return the groups of a host by rising precedence: depth, priority, then name."""
        return [name for name in self._ranked if host in self.members[name]]

    def match(self, pattern: str) -> list[str]:
        """Return the hosts that the `hosts` pattern of a play selects."""
        selected: dict[str, list[list[str]]] = {"": [], "&": [], "!": []}
        for sign, name, first, last in _PATTERN.findall(pattern)[:_MAX_DEPTH]:
            groups = (hosts for group, hosts in self.members.items() if fnmatchcase(group, name))
            hosts = [host for group in groups for host in group]
            hosts += [host for host in self.hosts if fnmatchcase(host, name)]
            if first:
                hosts = hosts[int(first) : None if last == ":" else int(last[1:] or first) + 1]
            selected[sign].append(hosts)
        allowed = {*self.hosts}.intersection(*selected["&"]).difference(*selected["!"])
        return [*dict.fromkeys(host for hosts in selected[""] for host in hosts if host in allowed)]

    @cached_property
    def _ranked(self) -> list[str]:
        levels = self._levels(name for name in self.groups if name != "all")
        depths = {name: depth for depth, level in enumerate(levels, 1) for name in level}

        def rank(name: str) -> tuple[int, int, str]:
            node = self.groups[name].variables.get("ansible_group_priority")
            text = node.text[:9] if isinstance(node, Scalar) else ""
            return depths.get(name, 0), int(text) if text.isdecimal() else 1, name

        return sorted(self.groups, key=rank)

    def _levels(self, names: Iterable[str]) -> Iterator[list[str]]:
        level = [*names]
        for _ in range(_MAX_DEPTH):
            self._spend(len(level))
            yield level
            children = [child for name in level for child in self.groups[name].children]
            level = [*dict.fromkeys(children)]
            if not level:
                return
        raise LimitExceeded(phrase("ansible.group-depth"), path=self.path)

    def _spend(self, entries: int) -> None:
        self._remaining_entries -= entries
        if self._remaining_entries < 0:
            raise LimitExceeded(phrase("limit.inventory-size"), path=self.path)

    def _parse_group(self, name: str, node: Node) -> None:
        self._spend(1)
        group = self.groups.setdefault(name, Member(node.origin))
        group.variables.update(definitions(node.get("vars")))
        if hosts := node.mapping("hosts"):
            repeated = [entry for entry in hosts.duplicates if blank_to_fill_in(entry.key.text)]
            for entry in (*repeated, *hosts):
                self._add(group, entry.key.text, entry.key.origin, definitions(entry.value))
        if host := node.word("hosts"):
            self._add(group, host, node.origin, {})
        for child, content in definitions(node.get("children")).items():
            group.children.append(child)
            self._parse_group(child, content)

    def _parse_ini(self, lines: Iterable[str]) -> None:
        group = self.groups["all"]
        section_type = None
        for number, line in enumerate(lines, 1):
            if line.strip()[:1] in "#;":
                continue
            name = _WORD.findall(line)[0]
            origin = Origin(self.path, Span(number, 1, number, line.index(name) + len(name) + 1))
            if section := _SECTION.fullmatch(line):
                group = self.groups.setdefault(section[1], Member(origin))
                section_type = section[2]
            elif section_type == "children":
                group.children.append(name)
                self.groups.setdefault(name, Member(origin))
            elif section_type == "vars":
                group.variables.update(ini_variables.of_group(self.path, number, line))
            else:
                self._add(group, name, origin, ini_variables.of_host(self.path, number, line))

    def _add(self, group: Member, pattern: str, origin: Origin, variables: dict[str, Node]) -> None:
        for address in self._expand(pattern[:255]):
            name = address.partition(":")[0] if address.count(":") == 1 else address
            if blank_to_fill_in(name) and name in group.hosts:  # each entry is another host
                name = f"{name}-{len(group.hosts) + 1}"
            self.hosts.setdefault(name, Member(origin)).variables.update(variables)
            group.hosts.append(name)

    def _expand(self, pattern: str) -> Iterator[str]:
        self._spend(1)
        match = _RANGE.search(pattern)
        if match is None:
            yield pattern
            return
        first, last = map(int, match.group(1, 2)) if match[1] else map(ord, match.group(3, 4))
        for index in range(first, last + 1, int(match[5] or 1)):
            part = str(index).zfill(len(match[1])) if match[1] else chr(index)
            yield from self._expand(pattern[: match.start()] + part + pattern[match.end() :])
