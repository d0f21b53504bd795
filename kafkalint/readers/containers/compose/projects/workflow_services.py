"""The service containers of a workflow on GitHub, as the services of a Compose file.

Source: docs.github.com, "Workflow syntax", jobs.<job_id>.services.
"""

from __future__ import annotations

from collections.abc import Iterable

from kafkalint.syntax.tree_node import Entry, Mapping, Node

_OPTIONS = {"image": "image", "env": "environment", "ports": "ports", "volumes": "volumes"}


def services(roots: Iterable[Node | None]) -> Mapping | None:
    """Return a Compose document for the first job with a Kafka service; jobs share no host."""
    for root in roots:
        for entry in (root.mapping("jobs") if isinstance(root, Mapping) else None) or ():
            job = entry.value
            if not isinstance(job, Mapping):
                continue
            named = {
                service.key.text: Entry(service.key, _as_compose(service.value, "container" in job))
                for service in job.mapping("services") or ()
                if isinstance(service.value, Mapping)
            }
            if any("kafka" in service.value.word("image") for service in named.values()):
                return _section(job, {"services": Entry(entry.key, _section(job, named))})
    return None


def _as_compose(service: Mapping, is_container_job: bool) -> Mapping:
    """Translate a workflow service, dropping its unused ports if the job runs in a container."""
    known = {_OPTIONS[key]: entry for key, entry in service.entries.items() if key in _OPTIONS}
    if is_container_job:
        known.pop("ports", None)
    return _section(service, known)


def _section(place: Node, entries: dict[str, Entry]) -> Mapping:
    section = Mapping(place.path, place.span)
    section.entries = entries
    return section
