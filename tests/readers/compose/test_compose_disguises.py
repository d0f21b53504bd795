"""A broker is detected however its Compose file, image or variables are written."""

import pytest

SERVICE = "  queue:\n    image: apache/kafka:4.1.0\n"
VARIABLES = "    environment:\n      KAFKA_NODE_ID: 1\n      KAFKA_PROCESS_ROLES: broker\n"


def brokers(reading):
    return [node.name for cluster in reading.clusters for node in cluster.nodes]


@pytest.mark.parametrize(
    "content",
    [
        'name: x\n"\\x73ervices":\n' + SERVICE,
        'name: x\n"\\u0073ervices":\n' + SERVICE,
        "name: x\n!!str services:\n" + SERVICE,
        "name: x\n&all services:\n" + SERVICE,
        "name: x\n? services\n:\n" + SERVICE,
        "x-name: &s services\n*s :\n" + SERVICE,
        "name: x\n---\n  services:\n    queue:\n      image: apache/kafka:4.1.0\n",
        "# a licence, again and again\n" * 12_000 + "services:\n" + SERVICE,
        "name: x # \\\nservices:\n" + SERVICE,
        "name: x\rservices:\r" + SERVICE.replace("\n", "\r"),
        'services:\n  queue:\n    image: "apache/k\\x61fka:4.1.0"\n',
    ],
    ids="hex unicode tag anchor question alias document comments backslash CR image".split(),
)
def test_services_are_found_however_yaml_spells_them(read, content):
    assert brokers(read({"compose.yml": content})) == ["queue"]


@pytest.mark.parametrize(
    "image",
    [
        "apache/${NAME}",
        "apache/${NONE:-ka}${NONE:-fka}",
        "apache/kafka@sha256:" + "a" * 64,
    ],
)
def test_image_is_recognised_after_interpolation(read, image):
    files = {"compose.yml": f"services:\n  queue:\n    image: {image}\n", ".env": "NAME=kafka\n"}
    assert brokers(read(files)) == ["queue"]


@pytest.mark.parametrize("image", ["${IMAGE}", "registry.example.com/team/queue:1", "sha256:0a1b"])
@pytest.mark.parametrize("more", ["", "      CONNECT_GROUP_ID: x\n"])
def test_a_brokers_variables_make_a_broker_of_any_image(read, image, more):
    content = f"services:\n  queue:\n    image: {image}\n{VARIABLES}{more}"
    assert brokers(read({"compose.yml": content})) == ["queue"]


BUILDS = {
    "base": ("build: .", "Dockerfile", "FROM apache/kafka:4.1.0\n"),
    "argument": (
        "build: {context: deploy, dockerfile: Queue, args: {BASE: apache/kafka}}",
        "deploy/Queue",
        "ARG BASE=alpine\nFROM ${BASE}:4.1.0\n",
    ),
    "stages": (
        "build: .",
        "Dockerfile",
        "FROM alpine AS tools\nFROM apache/kafka:4.1.0 AS base\nFROM base\n",
    ),
    "inline": ('build: {dockerfile_inline: "FROM apache/kafka:4.1.0"}', "README", ""),
    "copied": (
        "build: .",
        "Dockerfile",
        "FROM eclipse-temurin:21\nCOPY --from=apache/kafka:4.1.0 /opt/kafka /opt/kafka\n"
        'CMD ["/opt/kafka/bin/kafka-server-start.sh", "/opt/kafka/config/server.properties"]\n',
    ),
}


@pytest.mark.parametrize(("build", "path", "dockerfile"), BUILDS.values(), ids=BUILDS)
def test_service_built_on_broker_image_is_a_broker(read, build, path, dockerfile):
    reading = read({"compose.yml": f"services:\n  queue:\n    {build}\n", path: dockerfile})
    assert brokers(reading) == ["queue"]


@pytest.mark.parametrize(
    "dockerfile",
    [
        'FROM apache/kafka:4.1.0\nCMD ["/opt/kafka/bin/connect-distributed.sh", "/c.properties"]\n',
        'FROM apache/kafka:4.1.0\nCMD ["/opt/kafka/bin/kafka-topics.sh", "--list"]\n',
        "FROM python:3\nENV KAFKA_BOOTSTRAP_SERVERS=kafka:9092\n",
        "FROM python:3\nENV broken\n",
    ],
)
def test_broker_image_with_other_command_is_not_a_broker(read, dockerfile):
    reading = read({"compose.yml": "services:\n  app:\n    build: .\n", "Dockerfile": dockerfile})
    assert (brokers(reading), reading.notices) == ([], [])


def test_rejected_disguised_broker_is_reported(read):
    content = 'services:\n  q:\n    image: "apache/\\x6bafka:4.1.0"\nx-a: ' + "[" * 250 + "]" * 250
    (notice,) = read({"compose.yml": content}).notices
    assert (notice.kind, notice.line) == ("unreadable", 4)


def test_an_option_among_the_services_is_named(read):
    content = f"services:\n{SERVICE}  environment:\n    - KAFKA_NODE_ID=1\n"
    reading = read({"compose.yml": content})
    (notice,) = reading.notices
    assert (brokers(reading), notice.kind, notice.line) == (["queue"], "unreadable", 4)
