"""A project that Docker rejects is evaluated, but meets no requirement, and is incomplete."""

import compose_loader
import pytest
from directories import Tree
from invocation import Audit, Cli

from kafkalint.engine.report import Report

BASE = "compose.yml"
OVERRIDE = "compose.override.yml"
KAFKA = """\
services:
  kafka:
    image: apache/kafka:4.1.0
"""
DATA = "volumes: ['data:/var/lib/kafka/data']"
DECLARED = "volumes: {data: }\n"
STACK = "deploy: {placement: {constraints: [node.role == worker]}}"


def kafka(*options: str) -> str:
    return KAFKA + "".join(f"    {option}\n" for option in options)


def app(*options: str, name: str = "app") -> str:
    return f"  {name}: {{{', '.join(('image: nginx', *options))}}}\n"


def override(option: str) -> str:
    return f"services:\n  kafka:\n    {option}\n"


REJECTED: dict[str, tuple[str | dict[str, str], str]] = {
    "volume": (kafka(DATA), "kafka refers to data, which is not in the top-level `volumes`"),
    "long volume": (kafka("volumes: [{type: volume, source: data, target: /d}]"), "to data"),
    "path without a dot": (kafka("volumes: ['data/kafka:/d']"), "to data/kafka"),
    "volume of another service": (kafka() + app(DATA), "app refers to data"),
    "default of a variable": (kafka("volumes: ['${DIR:-data}:/d']"), "to data"),
    "anchor": (f"x-a: &a {{{DATA}}}\n" + kafka("<<: *a"), "to data"),
    "network": (kafka("networks: [back]"), "`networks`"),
    "network with options": (kafka("networks: {back: {aliases: [b]}}"), "to back"),
    "secret": (kafka("secrets: [key]"), "`secrets`"),
    "config": (kafka("configs: [{source: jaas, target: /j}]"), "`configs`"),
    "dependency": (kafka("depends_on: [db]"), "`services`"),
    "optional dependency": (
        kafka("depends_on: {db: {condition: service_started, required: false}}"),
        "to db",
    ),
    "link": (kafka("links: ['db:alias']"), "to db"),
    "volumes_from": (kafka("volumes_from: ['db:ro']"), "to db"),
    "network_mode": (kafka("network_mode: 'service:db'"), "to db"),
    "pid": (kafka("pid: 'service:db'"), "to db"),
    "profile of the broker": (kafka("profiles: [a]") + app("profiles: [a, b]", DATA), "profile a`"),
    "active profile": (
        {BASE: kafka() + app("profiles: [a]", DATA), ".env": "COMPOSE_PROFILES=a\n"},
        "to data",
    ),
    "reset declaration": (
        {BASE: kafka(DATA) + DECLARED, OVERRIDE: "volumes: !reset null\n"},
        "to data",
    ),
    "declaration in an extended file": (
        {
            BASE: kafka("extends: {file: lib/a.yml, service: app}"),
            "lib/a.yml": "services:\n" + app(DATA) + DECLARED,
        },
        "to data",
    ),
    "container name": (kafka("container_name: one") + app("container_name: one"), "kafka and app"),
    "duplicate key": (kafka("restart: always", "restart: always"), "`restart` is repeated"),
    "duplicate merge": ("x-a: &a {init: true}\n" + kafka("<<: *a", "<<: *a"), "`<<`"),
    "duplicate in an override": (
        {BASE: kafka(), OVERRIDE: override("labels: {a: b, a: c}")},
        "`a` is repeated",
    ),
    "list of networks": (kafka() + "networks: [back]\n", "`networks` must be a mapping"),
    "empty section": (kafka() + "volumes:\n", "`volumes` must be a mapping"),
    "unindented driver": (kafka() + "networks: {back: , driver: bridge}\n", "`networks.driver`"),
    "network as text": (kafka("networks: back") + "networks: {back: }\n", "list of names"),
    "no networks": (kafka("networks:"), "list of names"),
    "options in a list": (kafka("networks: [default: {aliases: [b]}]"), "list of names"),
    "aliases without their key": (kafka("networks: {default: [b]}"), "networks.default`"),
    "mode and networks": (kafka("network_mode: host", "networks: [default]"), "both"),
}
ACCEPTED: dict[str, str | dict[str, str]] = {
    "declared volume": kafka(DATA) + DECLARED,
    "other mounts": kafka(
        "volumes: [/a, './b:/b', '~/c:/c', '/d:/d:ro', 'C:/e:/e', {type: tmpfs, target: /f},",
        "  {type: bind, source: g, target: /g}, {type: volume, target: /h}]",
    ),
    "default network": kafka("networks: [default]"),
    "empty collections": kafka("network_mode: host", "networks: []") + "volumes: {}\n",
    "containers": kafka("network_mode: 'container:db'", "volumes_from: ['container:db']"),
    "path from a variable": {BASE: kafka("volumes: ['${DIR:-data}:/d']"), ".env": "DIR=/d\n"},
    "name from a variable": kafka("networks: ['${NET:-back}']") + "networks: {back: }\n",
    "declaration in the override": {BASE: kafka(DATA), OVERRIDE: DECLARED},
    "replaced mount": {BASE: kafka(DATA), OVERRIDE: override(DATA.replace("'", "'./", 1))},
    "reset mounts": {BASE: kafka(DATA), OVERRIDE: override("volumes: !reset []")},
    "overridden networks": {
        BASE: kafka("networks: [back]"),
        OVERRIDE: override("networks: !override [default]"),
    },
    "empty section in the override": {BASE: kafka(DATA) + DECLARED, OVERRIDE: "volumes:\n"},
    "included declaration": {BASE: "include: [lib/a.yml]\n" + kafka(DATA), "lib/a.yml": DECLARED},
    "declaration in a later document": f"{kafka(DATA)}---\n{DECLARED}",
    "merged declaration": "x-a: &a {data: }\n" + kafka(DATA) + "volumes: {<<: *a}\n",
    "key that replaces a merged one": "x-a: &a {init: true}\n" + kafka("<<: *a", "init: false"),
    "repeated item of a list": kafka("environment: [A=1, A=2]"),
    "service that is not extended": {
        BASE: kafka("extends: {file: lib/a.yml, service: app}"),
        "lib/a.yml": "services:\n" + app() + app(DATA, name="other"),
    },
    "names in other profiles": kafka()
    + app("profiles: [a]", "container_name: one")
    + app("profiles: [b]", "container_name: one", name="other"),
}
NOT_CERTAIN: dict[str, str | dict[str, str]] = {
    "inactive profile": kafka() + app("profiles: [a]", DATA),
    "unresolved variable": kafka("volumes: ['${DIR}:/d']", "networks: ['${NET}']"),
    "missing include": "include: [lib/a.yml]\n" + kafka(DATA),
    "missing listed file": {BASE: kafka(DATA), ".env": "COMPOSE_FILE=compose.yml:a.yml\n"},
    "format 1": f"kafka:\n  image: apache/kafka:4.1.0\n  {DATA}\n",
    "option that Swarm ignores": kafka(STACK, "depends_on: [db]", "container_name: one")
    + app("container_name: one"),
    "template": {"compose.yml.j2": kafka(DATA) + "volumes: {{ volumes }}\n"},
    "Ansible task": {
        "play.yml": "- docker_container:\n    name: kafka\n    image: apache/kafka:4.1.0\n"
        f"    {DATA}\n"
    },
    "separate project": {
        "kafka.yml": kafka("container_name: one"),
        "app.yml": "services:\n" + app(DATA, "container_name: one", "command: kafka:9092"),
    },
}


def as_files(project: str | dict[str, str]) -> dict[str, str]:
    return {BASE: project} if isinstance(project, str) else project


def rejections(report: Report) -> list[str]:
    assert report.kafka_clusters
    return [notice.message for notice in report.notices if notice.find("compose.rejected")]


@pytest.mark.slow
@pytest.mark.parametrize("name", REJECTED)
def test_rejected_project_is_incomplete(audit: Audit, name: str) -> None:
    project, expected = REJECTED[name]

    report = audit(as_files(project), select=("log-dirs-in-tmp",))

    (message,) = rejections(report)
    assert expected in message
    assert report.incomplete


@pytest.mark.slow
@pytest.mark.parametrize("name", [*ACCEPTED, *NOT_CERTAIN])
def test_project_that_may_start_is_not_rejected(audit: Audit, name: str) -> None:
    files = as_files((ACCEPTED | NOT_CERTAIN)[name])

    assert rejections(audit(files, select=("log-dirs-in-tmp",))) == []


def test_stack_needs_its_volumes_too(audit: Audit) -> None:
    assert rejections(audit({BASE: kafka(STACK, DATA)}))


def test_rejected_project_meets_no_requirement(cli: Cli) -> None:
    storage = "environment: {KAFKA_LOG_DIRS: /var/lib/kafka/data}"
    accepted = cli("check", files={BASE: kafka(DATA, storage) + DECLARED})
    rejected = cli("check", files={BASE: kafka(DATA, storage)})

    assert "✓ storage" in accepted.stdout
    assert "✓" not in rejected.stdout
    assert "because of compose.yml:4" in " ".join(rejected.stdout.split())


FRAGMENTS = {"kafka.yml": kafka(DATA, "depends_on: [app]"), "app.yml": "services:\n" + app()}


@pytest.mark.slow
@pytest.mark.parametrize(
    "arguments",
    [("kafka.yml", "app.yml", "shared/volumes.yml"), ("--config", "declared.yaml")],
    ids=["named", "declared"],
)
def test_fragment_is_merged_with_the_other_given_files(cli: Cli, arguments: list[str]) -> None:
    files = FRAGMENTS | {
        "shared/volumes.yml": DECLARED,
        "declared.yaml": "clusters:\n  main: [app.yml, kafka.yml, shared/volumes.yml]\n",
    }

    assert "reject" in cli("check", "kafka.yml", files=files).stdout
    output = cli("check", *arguments).stdout
    assert "1 broker" in output
    assert "reject" not in output


@pytest.mark.parametrize("other", ["other/compose.yml", "alternative.yml"])
def test_fragment_is_not_merged_with_another_cluster(cli: Cli, other: str) -> None:
    service = "broker" if "/" in other else "kafka"
    files = {"kafka.yml": kafka(DATA), other: kafka().replace(" kafka:", f" {service}:") + DECLARED}

    assert "kafka.yml:4: Docker would reject" in cli("check", *files, files=files).stdout


def test_file_that_is_only_extended_needs_no_definitions(cli: Cli) -> None:
    extension = "services: {kafka: {extends: {file: common.yml, service: kafka}}}\n"
    files = {"common.yml": kafka(DATA), BASE: extension + DECLARED}

    assert "reject" not in cli("check", files=files).stdout


def test_container_name_is_repeated_in_an_active_profile(cli: Cli) -> None:
    services = kafka("container_name: one") + app("profiles: [a]", "container_name: one")

    assert "reject" in cli("check", files={BASE: services, ".env": "COMPOSE_PROFILES=a"}).stdout


# Compose compares the container names after it has loaded the project.
LOADED = {name: REJECTED[name][0] for name in REJECTED if name != "container name"} | ACCEPTED


@pytest.mark.conformance
@pytest.mark.parametrize("name", LOADED)
def test_compose_agrees(tree: Tree, name: str) -> None:
    files = as_files(LOADED[name])
    directory = tree(files)

    (error,) = compose_loader.load_errors(
        [[directory / path for path in (BASE, OVERRIDE) if path in files]]
    )

    assert bool(error) is (name in REJECTED), error
