"""Configuration of servers whose command bypasses the image's start script."""

from __future__ import annotations

from kafkalint.core.errors import InputError
from kafkalint.core.values import Value
from kafkalint.knowledge.images import Family, ImageConfiguration, distribution, jvm
from kafkalint.readers.containers import command_lines
from kafkalint.readers.containers.copied_files import copied
from kafkalint.readers.containers.described_container import DescribedContainer
from kafkalint.syntax import properties
from kafkalint.syntax.properties import Property

_SHIPPED = ("kraft/server.properties", "server.properties", "zookeeper.properties")


def apply(
    described: DescribedContainer, environment: dict[str, Value[str]], version: Value[str]
) -> ImageConfiguration:
    """Load settings from the command's properties file instead of the environment variables."""
    family = described.family or Family("", described.role.replace("kafka", "broker"), "its image")
    draft = ImageConfiguration(
        family, environment, version, {}, described.hostname, described.anchor
    )
    draft.ignores_environment = True
    path = command_lines.properties_file(described.start.text.data or "")
    entries = described.files.properties(path) if path else None
    if path and entries is None:
        entries = _copied(described, path)
    if entries is not None:
        draft.copy(entries)
    elif any(_is_below(path, mount.target.or_else("")) for mount in described.mounts):
        draft.partial = f"its configuration {path} is not in these files"
    else:
        uses_zookeeper = "zookeeper.connect" in dict(command_lines.overrides(described.start))
        draft.partial = _load_distribution_file(draft, path, uses_zookeeper)
    jvm.read(draft)
    return draft.finish()


def _is_below(path: str, target: str) -> bool:
    return bool(target) and f"{path}/".startswith(f"{target.rstrip('/')}/")


def _copied(described: DescribedContainer, path: str) -> list[Property] | None:
    """Parse the properties file that the command copies to `path` from a project file."""
    text = copied(described.start.text.data or "", path, described.files.text)
    try:
        return properties.read(text) if text is not None else None
    except InputError:
        return None


def _load_distribution_file(draft: ImageConfiguration, path: str, uses_zookeeper: bool) -> str:
    """Load a file of the Kafka distribution into `draft`; return the reason on failure, or ""."""
    for name in _SHIPPED:
        if path.endswith(f"config/{name}") and draft.family.role in ("broker", "zookeeper"):
            try:
                distribution.load_sample(draft, name, uses_zookeeper=uses_zookeeper)
            except KeyError:
                break
            return ""
    what = f"its configuration {path}" if path else "the configuration file it starts with"
    return f"{what} is not in these files"
