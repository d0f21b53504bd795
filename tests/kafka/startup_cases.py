"""Node configurations that may fail to start: valid ones with one or a few settings changed."""

import random
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from harness.cluster import properties_text
from harness.releases import Release

type Settings = Mapping[str, str]

COMBINATIONS = 300

_VOTERS = "controller.quorum.voters"
_BOOTSTRAP_SERVERS = "controller.quorum.bootstrap.servers"
_CONTROLLER_NAMES = "controller.listener.names"
_LISTENERS = "listeners"
_ADVERTISED = "advertised.listeners"
_PROTOCOL_MAP = "listener.security.protocol.map"
_INTER_BROKER = "inter.broker.listener.name"
_PROTOCOL = "security.inter.broker.protocol"

BASES: dict[str, Settings] = {
    "combined": {
        "process.roles": "broker,controller",
        "node.id": "1",
        _VOTERS: "1@127.0.0.1:9093",
        _CONTROLLER_NAMES: "CONTROLLER",
        _LISTENERS: "PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093",
        "log.dirs": "/var/lib/kafka",
    },
    "broker": {
        "process.roles": "broker",
        "node.id": "11",
        _VOTERS: "1@c1.example:9093,2@c2.example:9093,3@c3.example:9093",
        _CONTROLLER_NAMES: "CONTROLLER",
        _LISTENERS: "INSIDE://:9092,OUTSIDE://:9094",
        _ADVERTISED: "INSIDE://k1.example:9092,OUTSIDE://kafka.example:9094",
        _PROTOCOL_MAP: "INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT",
        _INTER_BROKER: "INSIDE",
        "log.dirs": "/var/lib/kafka",
    },
    "controller": {
        "process.roles": "controller",
        "node.id": "2",
        _VOTERS: "1@c1.example:9093,2@c2.example:9093,3@c3.example:9093",
        _CONTROLLER_NAMES: "CONTROLLER",
        _LISTENERS: "CONTROLLER://:9093",
        "log.dirs": "/var/lib/kafka",
    },
    "dynamic quorum": {
        "process.roles": "broker,controller",
        "node.id": "1",
        _BOOTSTRAP_SERVERS: "c1.example:9093,c2.example:9093",
        _CONTROLLER_NAMES: "CONTROLLER",
        _LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:9093",
        _ADVERTISED: "PLAINTEXT://k1.example:9092,CONTROLLER://k1.example:9093",
        "log.dirs": "/var/lib/kafka",
    },
    "zookeeper": {
        "broker.id": "3",
        "zookeeper.connect": "zk1.example:2181,zk2.example:2181/kafka",
        _LISTENERS: "PLAINTEXT://:9092",
        _ADVERTISED: "PLAINTEXT://k3.example:9092",
        "log.dirs": "/var/lib/kafka",
    },
    "sasl": {
        "process.roles": "broker,controller",
        "node.id": "1",
        _VOTERS: "1@127.0.0.1:9093",
        _CONTROLLER_NAMES: "CONTROLLER",
        _LISTENERS: "STAFF://:9092,CONTROLLER://:9093",
        _PROTOCOL_MAP: "STAFF:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT",
        _ADVERTISED: "STAFF://k1.example:9092",
        _INTER_BROKER: "STAFF",
        "sasl.enabled.mechanisms": "SCRAM-SHA-512",
        "sasl.mechanism.inter.broker.protocol": "SCRAM-SHA-512",
        "sasl.mechanism.controller.protocol": "SCRAM-SHA-512",
        "log.dirs": "/var/lib/kafka",
    },
}
"""A valid configuration for each kind of node, in the releases that support its mode."""

UNSET = "(unset)"

CHANGES: dict[str, tuple[str, ...]] = {
    "process.roles": (
        UNSET, "", "broker", "controller", "controller,broker", "broker, controller",
        "broker,broker", "Broker", "worker", "broker,controller,zookeeper",
    ),
    "node.id": (UNSET, "", "1", "2", "5", "-1", "-2", "one", "2147483648", " 1 "),
    "broker.id": ("1", "2", "3", "11", "9", "-1", "abc"),
    "broker.id.generation.enable": ("false",),
    "reserved.broker.max.id": ("2", "100"),
    _VOTERS: (
        UNSET, "", "1@127.0.0.1:9093", "2@c2.example:9093", "1@c1.example", "c1.example:9093",
        "1@c1.example:port", "one@c1.example:9093", "1@c1.example:9093,1@c2.example:9093",
        "1@c1.example:9093,2@c2.example:9093,11@c3.example:9093", "1@c1.example:9093,",
        "1@c1.example:9093 , 2@c2.example:9093", "1@[::1]:9093", "1@0.0.0.0:0", "1:c1:9093",
        "1@c1_internal:9093", "1@c1.example:9093;2@c2.example:9093",
    ),
    _BOOTSTRAP_SERVERS: (UNSET, "", "c1.example:9093", "127.0.0.1:9093", "c1.example", "c1:port"),
    _CONTROLLER_NAMES: (
        UNSET, "", "CONTROLLER", "controller", "CONTROLLER,OTHER", "OTHER", "PLAINTEXT",
        "CONTROLLER,PLAINTEXT", "INSIDE", "CONTROLLER, OTHER",
    ),
    _LISTENERS: (
        UNSET, "", "PLAINTEXT://:9092", "CONTROLLER://:9093", "PLAINTEXT://", "localhost:9092",
        "PLAINTEXT://:9092,CONTROLLER://:9092", "PLAINTEXT://:9092,PLAINTEXT://:9094",
        "PLAINTEXT://:9092,CONTROLLER://:9093,PLAINTEXT://:9095",
        "PLAINTEXT://:0,CONTROLLER://:9093", "PLAINTEXT://:0,CONTROLLER://:0",
        "PLAINTEXT://:70000,CONTROLLER://:9093", "PLAINTEXT://:-1,CONTROLLER://:9093",
        "plaintext://:9092,controller://:9093", "PLAINTEXT://[::1]:9092,CONTROLLER://[::1]:9093",
        "PLAINTEXT://127.0.0.1:9092,CONTROLLER://[::1]:9092",
        " PLAINTEXT://:9092 , CONTROLLER://:9093 ", "PLAINTEXT://:9092,CONTROLLER://:9093,",
        "PLAINTEXT:9092,CONTROLLER:9093", "PLAINTEXT//:9092,CONTROLLER//:9093",
        "CONTROLLER://:9093,PLAINTEXT://k1_internal:9092", "CLIENTS://:9092,CONTROLLER://:9093",
        "INSIDE://:9092,OUTSIDE://:9094,CONTROLLER://:9093", "INSIDE://:9092,INSIDE://:9094",
        "INSIDE://:9092,OUTSIDE://:9092", "SSL://:9092,CONTROLLER://:9093", "OUTSIDE://:9094",
        "PLAINTEXT://0.0.0.0:9092,CONTROLLER://0.0.0.0:9093", "STAFF://:9092", "CONTROLLER://:9093,",
        "CONTROLLER://:9093,CONTROLLER://:9095", "PLAINTEXT://:9092,CONTROLLER://:9093,SSL://:9094",
        "PLAINTEXT:// :9092,CONTROLLER://:9093", "PLAINTEXT://:9092;CONTROLLER://:9093",
    ),
    _ADVERTISED: (
        UNSET, "", "PLAINTEXT://k1.example:9092", "PLAINTEXT://0.0.0.0:9092",
        "PLAINTEXT://:9092", "OTHER://k1.example:9092", "CONTROLLER://k1.example:9093",
        "PLAINTEXT://k1.example:9092,CONTROLLER://k1.example:9093",
        "PLAINTEXT://k1.example:9092,PLAINTEXT://k1.example:9094",
        "PLAINTEXT://k1.example:9092,OTHER://k1.example:9094", "INSIDE://0.0.0.0:9092",
        "INSIDE://k1.example:9092", "OUTSIDE://k1.example:9094", "PLAINTEXT://k1.example:0",
        "INSIDE://k1.example:9092,OUTSIDE://k1.example:9092", "plaintext://k1.example:9092",
        "PLAINTEXT://k1.example", "k1.example:9092", "PLAINTEXT://[::]:9092",
        "PLAINTEXT://k1.example:9092,CONTROLLER://0.0.0.0:9093", "SSL://k1.example:9092",
        "INSIDE://k1.example:9092,OUTSIDE://0.0.0.0:9094", "PLAINTEXT://k1.example:kafka",
    ),
    _PROTOCOL_MAP: (
        UNSET, "", "PLAINTEXT:PLAINTEXT", "CONTROLLER:PLAINTEXT", "INSIDE:PLAINTEXT",
        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT", "plaintext:plaintext,controller:plaintext",
        "PLAINTEXT:PLAINTEXT,CONTROLLER:TLS", "PLAINTEXT:PLAINTEXT,CONTROLLER",
        "INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT", "INSIDE:SSL,OUTSIDE:SSL,CONTROLLER:SSL",
        "INSIDE:PLAINTEXT,OUTSIDE:SASL_TLS,CONTROLLER:PLAINTEXT", "PLAINTEXT,CONTROLLER",
        " PLAINTEXT : PLAINTEXT , CONTROLLER : PLAINTEXT ", "PLAINTEXT:PLAINTEXT,",
        "PLAINTEXT:PLAINTEXT,PLAINTEXT:SSL,CONTROLLER:PLAINTEXT",
        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SPARE:SASL_SSL",
    ),
    _INTER_BROKER: (
        UNSET, "", "PLAINTEXT", "INSIDE", "OUTSIDE", "inside", "CONTROLLER", "OTHER", "SSL",
        "REPLICATION",
    ),
    _PROTOCOL: ("PLAINTEXT", "plaintext", "SSL", "SASL_PLAINTEXT", "TLS", ""),
    "zookeeper.connect": (UNSET, "", "zk1.example:2181", "zk1.example:2181,zk2.example:2181/a"),
    "control.plane.listener.name": ("CONTROLLER", "PLAINTEXT", "OUTSIDE", "OTHER"),
    "early.start.listeners": ("CONTROLLER", "PLAINTEXT", "OTHER"),
    "inter.broker.protocol.version": ("3.9", "3.0", "2.8", "9.9"),
    "log.message.format.version": ("2.8", "3.0", "new"),
    "sasl.enabled.mechanisms": (UNSET, "", "PLAIN", "SCRAM-SHA-512,PLAIN", "scram-sha-512"),
    "sasl.mechanism.inter.broker.protocol": (UNSET, "PLAIN", "SCRAM-SHA-256"),
    "sasl.mechanism.controller.protocol": (UNSET, "PLAIN"),
    "host.name": ("k1.example",),
    "port": ("9092",),
    "advertised.host.name": ("k1.example",),
    "metadata.log.dir": ("/var/lib/kafka/metadata",),
    "log.dirs": (UNSET, ""),
}  # fmt: skip
"""The values to try for each key, which replace or extend a base configuration."""


class Case(NamedTuple):
    """A configuration, named after its base and its changes."""

    name: str
    settings: Settings

    def text(self) -> str:
        return properties_text(self.settings)


def startup_cases(release: Release) -> Iterator[Case]:
    """Yield the valid base configurations, and variants with one or several changed settings.

    A Kafka release whose nodes the tests never start gets only a third of the cases.
    """
    rng = random.Random(str(release))
    for case in _single_changes():
        if release.is_startable or rng.random() < 1 / 3:
            yield case
    yield from _multiple_changes(COMBINATIONS if release.is_startable else COMBINATIONS // 3, rng)


def _single_changes() -> Iterator[Case]:
    for kind, base in BASES.items():
        yield Case(kind, base)
        for key, values in CHANGES.items():
            for value in values:
                changed = _with_setting(base, key, value)
                if changed != base:
                    yield Case(f"{kind}; {key}={value}", changed)


def _multiple_changes(combinations: int, rng: random.Random) -> Iterator[Case]:
    kinds, keys = list(BASES), list(CHANGES)
    for _ in range(combinations):
        kind = rng.choice(kinds)
        settings, names = BASES[kind], [kind]
        for key in rng.sample(keys, rng.choice((2, 2, 3))):
            value = rng.choice(CHANGES[key])
            settings = _with_setting(settings, key, value)
            names.append(f"{key}={value}")
        yield Case("; ".join(names), settings)


def _with_setting(settings: Settings, key: str, value: str) -> Settings:
    changed = {**settings, key: value}
    if value == UNSET:
        del changed[key]
    return changed
