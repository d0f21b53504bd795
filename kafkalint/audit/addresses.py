"""Addresses for locations in rendered manifests, whose lines are in no file that people edit."""

from bisect import bisect_right
from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Span
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.readers.kubernetes import objects
from kafkalint.syntax.text import Text, split_lines
from kafkalint.syntax.tree_node import Mapping, Node, Sequence

_TEMPLATE = regex(r"# Source: (\S+/(?:templates|crds)/\S+)")


def with_addresses(report: Report) -> Report:
    """Add the resource and Helm template to the locations in rendered manifests.

    The report must not be redacted yet, because its texts are parsed.
    """
    locator = _Locator(report)
    findings = tuple(map(locator.locate_finding, report.findings))
    undecided = []
    for check in report.undecided:
        undecided.append(check._replace(locations=locator.locate(check.locations)))
    return replace(report, findings=findings, undecided=tuple(undecided))


class _Locator:
    """Adds addresses to the locations of one report, parsing each file at most once."""

    def __init__(self, report: Report) -> None:
        self._texts = report.texts
        self._manifests: dict[str, _Manifests] = {}
        self._helm_outputs = {path for path, text in report.texts.items() if _TEMPLATE.search(text)}

    def locate_finding(self, finding: Finding) -> Finding:
        members = tuple(map(self.locate_finding, finding.members))
        return finding._replace(locations=self.locate(finding.locations), members=members)

    def locate(self, origins: Iterable[Origin]) -> tuple[Origin, ...]:
        return tuple(map(self._with_address, origins))

    def _with_address(self, origin: Origin) -> Origin:
        path = origin.path
        is_rendered = origin.is_generated or path in self._helm_outputs
        if origin.span is None or not is_rendered:
            return origin
        if path not in self._manifests:
            self._manifests[path] = _Manifests(Text(path, self._texts.get(path, "")))
        address = self._manifests[path].address(origin.span)
        return origin._replace(address=address or origin.address)


class _Manifests:
    """The Kubernetes resources of one file, in the order of their positions."""

    def __init__(self, text: Text) -> None:
        resources = objects.read(text).objects if "apiVersion" in text.content else []
        self._resources = sorted(resources, key=lambda resource: resource.root.span)
        self._starts = [_start(resource.root.span) for resource in self._resources]
        self._templates: list[str] = []
        if resources:
            self._templates = _templates_by_line(text.content)

    def address(self, span: Span) -> str:
        """Return "shop/templates/topics.yaml: KafkaTopic/orders spec.replicas", or ""."""
        index = bisect_right(self._starts, _start(span))
        if index == 0:
            return ""
        resource = self._resources[index - 1]
        name = "/".join(filter(None, (resource.kind, resource.namespace, resource.name)))
        address = f"{name} {_field_path(resource.root, span)}".rstrip()
        last_line = len(self._templates) - 1
        template = self._templates[min(span.line, last_line)]
        if template:
            return f"{template}: {address}"
        return address


def _templates_by_line(content: str) -> list[str]:
    """Return the Helm template of each line, or "", indexed by line number."""
    templates = [""]  # Line numbers start at 1.
    template = ""
    for line in split_lines(content):
        if line.startswith("---"):
            template = ""
        elif not template and (comment := _TEMPLATE.match(line)):
            template = comment[1]
        templates.append(template)
    return templates


class _Field(NamedTuple):
    """An entry of a mapping or an item of a list."""

    span: Span
    accessor: str  # ".replicas" or "[0]"
    value: Node


def _field_path(node: Node, span: Span) -> str:
    """Return the path of the innermost field that starts at or before `span`."""
    path = ""
    while True:
        preceding = [field for field in _fields(node) if _start(field.span) <= _start(span)]
        if not preceding:
            break
        nearest = max(preceding, key=lambda field: field.span)
        path += nearest.accessor
        if isinstance(node, Sequence) and nearest.value.origin.span == span:
            break  # The whole item is meant, although its first key starts at the same position.
        node = nearest.value
    return path.removeprefix(".")


def _fields(node: Node) -> Iterator[_Field]:
    if isinstance(node, Mapping):
        for entry in node:
            yield _Field(entry.key.span, f".{entry.key.text}", entry.value)
    elif isinstance(node, Sequence):
        for index, item in enumerate(node):
            yield _Field(item.span, f"[{index}]", item)


def _start(span: Span) -> tuple[int, int]:
    return span.line, span.column
