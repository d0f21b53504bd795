"""Broker configurations to start Kafka with: the files in properties/, and random settings."""

import random
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import NamedTuple

from harness.ports import free_port

from kafkalint.knowledge.definitions import settings

PROPERTIES_DIRECTORY = Path(__file__).parent / "properties"

type Accepts = Callable[[str], bool]

_IDENTITY_KEYS = frozenset(
    """
    advertised.listeners broker.id broker.id.generation.enable controller.listener.names
    controller.quorum.bootstrap.servers controller.quorum.voters inter.broker.listener.name
    listener.security.protocol.map listeners log.dir log.dirs metadata.log.dir node.id
    process.roles security.inter.broker.protocol zookeeper.connect
    """.split()
)
"""The keys that identify the node and its addresses, which are never randomized."""

_EXCLUDED_KEYS = {
    "remote.log.storage.system.enable": "needs a plug-in",
    "zookeeper.metadata.migration.enable": "needs another quorum",
    "zookeeper.ssl.client.enable": "needs a ZooKeeper with TLS",
    "zookeeper.set.acl": "needs a ZooKeeper that authenticates",
    "group.coordinator.new.enable": "needs unreleased API versions",
    "unstable.api.versions.enable": "enables unreleased versions",
    "unstable.feature.versions.enable": "enables unreleased versions",
}


class RenderedConfig(NamedTuple):
    """The text of a configuration with its placeholders filled in, and its client port."""

    text: str
    port: int


def sample_names(mode: str) -> list[str]:
    """Return the names of the sample files in properties/`mode` ("kraft" or "zookeeper")."""
    return sorted(path.stem for path in (PROPERTIES_DIRECTORY / mode).glob("*.properties"))


def load_sample(mode: str, name: str, data: Path, zookeeper: str) -> RenderedConfig:
    """Load a handwritten file, and fill in its placeholders."""
    return render(
        (PROPERTIES_DIRECTORY / mode / f"{name}.properties").read_text(encoding="ascii"),
        data,
        zookeeper,
    )


def render(
    text: str, data: Path, zookeeper: str = "", ports: tuple[int, int, int] | None = None
) -> RenderedConfig:
    """Replace placeholders such as @PORT@ and @DATA@ with free ports and the given locations."""
    port, second, controller = ports or (free_port(), free_port(), free_port())
    for placeholder, value in (
        ("@PORT@", port),
        ("@SECOND@", second),
        ("@CONTROLLER@", controller),
        ("@DATA@", data),
        ("@ZOOKEEPER@", f"{zookeeper}/{data.name}"),
    ):
        text = text.replace(placeholder, str(value))
    return RenderedConfig(text, port)


def with_random_settings(base: str, seed: int, version: str, accepts: Accepts) -> str:
    """Return `base` with dozens of random settings appended, each of which Kafka accepts."""
    rng = random.Random(seed)
    text = base
    keys = sorted(set(settings.keys()) - _IDENTITY_KEYS - _EXCLUDED_KEYS.keys())
    for key in rng.sample(keys, 80):
        definition = settings.definition(key, version)
        if definition is None or definition.internal:
            continue
        for value in _candidate_values(definition, rng):
            extended = f"{text}{key}{rng.choice(_SEPARATORS)}{value}\n"
            if accepts(extended):
                text = extended
                break
    return text


_SEPARATORS = ("=", " = ", ": ", " ")


def _candidate_values(definition: settings.Definition, rng: random.Random) -> Iterator[str]:
    """Yield values to try for a setting, starting with harmless ones near its default."""
    default = definition.default or ""
    if definition.type == "boolean":
        yield rng.choice(("true", "false", "TRUE", "False "))
    elif definition.type in ("int", "long", "short"):
        number = int(default) if default else 1000
        yield str(number + rng.randint(1, 9))
        yield str(number - 1)
        yield f"+{abs(number) + 2}"
    elif definition.type == "double":
        yield rng.choice(("0.5", "1e-1", ".75", "2"))
    elif definition.type == "list" and default:
        yield f"{default} , {default}"
        yield default
    elif definition.type == "string" and definition.valid.startswith("["):
        choices = definition.valid.strip("[]").split(", ")
        yield rng.choice(choices)
