"""Addresses for locations in rendered manifests, whose lines are in no file that people edit."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterable
from functools import cache

from kafkalint.core.record import replace
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Span
from kafkalint.engine.findings import Finding, Report
from kafkalint.readers.kubernetes import objects
from kafkalint.syntax.text import Text, split_lines
from kafkalint.syntax.tree_node import Mapping, Node, Sequence

_TEMPLATE = regex(r"# Source: (\S+/(?:templates|crds)/\S+)")


def with_addresses(report: Report) -> Report:
    """Add the resource and Helm template to locations in rendered manifests, before redaction."""
    manifests = cache(lambda path: _Manifests(Text(path, report.texts.get(path, ""))))
    is_from_helm = cache(lambda path: _TEMPLATE.search(report.texts.get(path, "")) is not None)

    def located(origins: Iterable[Origin]) -> tuple[Origin, ...]:
        return tuple(
            origin._replace(address=manifests(origin.path).address(origin.span) or origin.address)
            if origin.span and (origin.is_generated or is_from_helm(origin.path))
            else origin
            for origin in origins
        )

    def addressed(finding: Finding) -> Finding:
        members = tuple(map(addressed, finding.members))
        return finding._replace(locations=located(finding.locations), members=members)

    return replace(
        report,
        findings=tuple(map(addressed, report.findings)),
        undecided=tuple(u._replace(locations=located(u.locations)) for u in report.undecided),
    )


class _Manifests:
    def __init__(self, text: Text) -> None:
        resources = objects.read(text).objects if "apiVersion" in text.content else []
        self._resources = sorted(resources, key=lambda resource: resource.root.span)
        self._starts = [resource.root.span[:2] for resource in self._resources]
        self._templates = [""]  # by line number
        for line in split_lines(text.content) if resources else ():
            template = "" if line.startswith("---") else self._templates[-1]
            match = None if template else _TEMPLATE.match(line)
            self._templates.append(match[1] if match else template)

    def address(self, span: Span) -> str:
        """Return "shop/templates/topics.yaml: KafkaTopic/orders spec.replicas", or ""."""
        index = bisect_right(self._starts, span[:2])
        if not index:
            return ""
        resource = self._resources[index - 1]
        name = "/".join(filter(None, (resource.kind, resource.namespace, resource.name)))
        address = f"{name} {_field_path(resource.root, span)}".rstrip()
        template = self._templates[min(span.line, len(self._templates) - 1)]
        return f"{template}: {address}" if template else address


def _field_path(node: Node, span: Span) -> str:
    """Return the path of the innermost field that starts at or before `span`."""
    path = ""
    while True:
        children: list[tuple[Span, str, Node]] = []
        if isinstance(node, Mapping):
            children = [(entry.key.span, f".{entry.key.text}", entry.value) for entry in node]
        elif isinstance(node, Sequence):
            children = [(item.span, f"[{index}]", item) for index, item in enumerate(node)]
        before = [child for child in children if child[0][:2] <= span[:2]]
        if not before:
            return path.removeprefix(".")
        _, step, node = max(before, key=lambda child: child[0])
        path += step
        if step.startswith("[") and node.origin.span == span:  # an item starts at its first key
            return path.removeprefix(".")
