"""The service containers of a workflow on GitHub, as the services of a Compose file.

Source: docs.github.com, "Workflow syntax", jobs.<job_id>.services.
"""

from __future__ import annotations

from collections.abc import Iterable

from kafkalint.syntax.tree_node import Entry, Mapping, Node

_OPTIONS = {"image": "image", "env": "environment", "ports": "ports", "volumes": "volumes"}


def services(roots: Iterable[Node | None]) -> Mapping | None:
    """Those of the first job with Kafka among them; each job has a machine of its own."""
    for root in roots:
        for entry in (root.mapping("jobs") if isinstance(root, Mapping) else None) or ():
            job = entry.value
            if not isinstance(job, Mapping):
                continue
            named = {
                each.key.text: Entry(each.key, _as_compose(each.value, "container" in job))
                for each in job.mapping("services") or ()
                if isinstance(each.value, Mapping)
            }
            if any("kafka" in each.value.word("image") for each in named.values()):
                return _section(job, {"services": Entry(entry.key, _section(job, named))})
    return None


def _as_compose(service: Mapping, is_among_containers: bool) -> Mapping:
    """The service; nothing uses its ports on the machine if the job runs in a container as well."""
    known = {_OPTIONS[key]: each for key, each in service.entries.items() if key in _OPTIONS}
    if is_among_containers:
        known.pop("ports", None)
    return _section(service, known)


def _section(place: Node, entries: dict[str, Entry]) -> Mapping:
    section = Mapping(place.path, place.span)
    section.entries = entries
    return section
