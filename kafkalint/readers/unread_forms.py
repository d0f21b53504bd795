"""Notices for files that deploy Kafka in an unsupported format."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from kafkalint.core.notices import Notice
from kafkalint.core.regex import regex
from kafkalint.readers.interface import Reading

if TYPE_CHECKING:
    from kafkalint.readers.interface import SourceFile, Workspace

NAME = "unread forms"

_IMAGE = (
    r"(?<![\w-])(?:cp-kafka|cp-server|(?:apache|bitnami\w{0,10}|wurstmeister|strimzi)/kafka)"
    r"(?![\w/-])"
)
_CHART = r"[\"']?(?:kafka|cp-helm-charts|cp-kafka)(?![\w-])"
_FORMATS = tuple(
    (regex(name), tuple(regex(part.encode()) for part in parts), title)
    for name, parts, title in (
        (
            r"(?:^|/)(?:Docker|Container)file(?:\.[\w.-]+)?\Z",
            (rf"(?m)^FROM\s[^\n]{{0,300}}{_IMAGE}",),
            "Dockerfiles",
        ),
        (r"\.nomad(?:\.hcl)?\Z", (_IMAGE,), "Nomad jobs"),
        (r"\.container\Z", (_IMAGE,), "Podman units"),
        (
            r"[._-]service(?:\.(?:j2|erb|tpl|template))?\Z",
            (rf"kafka-server-start|{_IMAGE}",),
            "systemd units",
        ),
        (
            r"\.ya?ml\Z",
            (r"docker_container:", r"\bimage:\s*[\"']?\{\{", _IMAGE),
            "images in variables of Ansible",
        ),
        (r"(?:^|/)(?:defaults|(?:\w+_)?vars)/.+\.ya?ml\Z", (_IMAGE,), "Ansible files"),
        (r"\.ya?ml\Z", (r"confluent\.(?:platform\.)?kafka_broker\b",), "Ansible files"),
        (
            r"\.ya?ml\Z",
            (r"kind[\"']?:\s*[\"']?ApplicationSet\b", rf"\bchart[\"']?:\s*{_CHART}"),
            "charts of Argo CD ApplicationSets",
        ),
        (
            r"(?:^|/)(?:kustomization\.ya?ml|Kustomization)\Z",
            (r"\bhelmCharts[\"']?:", rf"\bname[\"']?:\s*{_CHART}"),
            "Kustomize's helmCharts",
        ),
        (
            r"\.t(?:f|ofu)\Z",
            (
                r"\bapiVersion\b[\"']?\s*[=:]\s*[\"']?kafka\.strimzi\.io/",
                r"\bkind\b[\"']?\s*[=:]\s*[\"']?Kafka\b",
            ),
            "Kubernetes manifests within Terraform",
        ),
        (r"\.(?:ba)?sh\Z", (r"(?m)^[^#\n]*kafka-server-start(?:\.sh)?[\"']?\s+\S",), "scripts"),
        (
            r"\.(?:ba)?sh\Z|(?:^|/)(?:Makefile|justfile)\Z",
            (r"\bapiVersion:\s{0,9}kafka\.strimzi\.io/", r"(?m)^\s{0,99}kind:\s{0,9}Kafka\s{0,9}$"),
            "resources in scripts",
        ),
        (
            r"\.(?:ba)?sh\Z|(?:^|/)(?:Makefile|justfile)\Z",
            (r"(?:docker|podman)\s+run\s", r"-e\s+KAFKA_", _IMAGE),
            "scripts with docker run",
        ),
    )
)
"""For each format: a path pattern, the required content patterns and a display name."""


def claims(path: str, content: bytes) -> bool:
    """Return whether the file deploys Kafka in an unsupported format."""
    return bool(_format_name(path, content))


def read(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Return one notice for each unsupported format among the files."""
    by_form: dict[str, list[str]] = {}
    for file in files:
        form = _format_name(file.path, file.text.plain.encode(errors="replace"))
        if form and file.named:
            by_form.setdefault(form, []).append(file.path)
    reading = Reading()
    for form, paths in by_form.items():
        more = f" ({len(paths) - 1} more)" if len(paths) > 1 else ""
        message = f"runs Kafka, but {form} are not checked{more}"
        reading.notices.append(Notice("skipped", sorted(paths)[0], 0, message))
    return reading


def _format_name(path: str, content: bytes) -> str:
    return next(
        (
            title
            for name, parts, title in _FORMATS
            if name.search(path) and all(part.search(content) for part in parts)
        ),
        "",
    )
