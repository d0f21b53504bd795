"""Compose files that expand exponentially are read within limits, and the limit is reported."""

import pytest

from kafkalint.core import limits
from kafkalint.readers.compose import kafka_services, project

pytestmark = pytest.mark.conformance

BROKER = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n"


def expanding_variables(name: str, levels: int) -> str:
    """Return an env file in which each variable is ten times as long as the previous one."""
    lines = [f"{name}0=xxxxxxxxxx"]
    lines += [f"{name}{n}=" + f"${{{name}{n - 1}}}" * 10 for n in range(1, levels)]
    return "\n".join(lines) + "\n"


def unreadable(reading):
    return [(n.path, n.line) for n in reading.notices if n.kind == "unreadable"]


def nodes(reading):
    return [node for cluster in reading.clusters for node in cluster.nodes]


def test_variables_that_repeat_each_other_end_at_the_budget(read):
    files = {
        "compose.yml": BROKER + "    environment:\n      KAFKA_LOG_DIRS: ${A9}\n",
        ".env": expanding_variables("A", 10),
        "other/compose.yml": BROKER,
    }
    reading = read(files)
    assert unreadable(reading) == [(".env", 7)]
    assert len(nodes(reading)) == 2
    written = sum(len(str(v.data)) for node in nodes(reading) for v in node.settings.values())
    assert written < limits.MAX_CHARACTERS


def test_an_env_file_that_hides_the_image_behind_the_budget_is_reported(read):
    content = "services:\n  q:\n    image: ${A9}\n"
    files = {"compose.yml": content, ".env": expanding_variables("A", 10)}
    assert unreadable(read(files)) == [(".env", 7)]


def test_a_dockerfile_that_hides_the_image_behind_a_limit_is_reported(read):
    variables = expanding_variables("A", 10).replace("A", "ENV A", 1).replace("\nA", "\nENV A")
    files = {
        "compose.yml": "services:\n  q:\n    build: .\n",
        "Dockerfile": f"FROM apache/kafka:4.1.0\n{variables}",
    }
    assert [path for path, _ in unreadable(read(files))] == ["Dockerfile"]


def test_accumulated_origins_count_towards_limit(read):
    chain = "A0=x\n" + "".join(f"A{n}=${{A{n - 1}}}\n" for n in range(1, 2_000))
    assert unreadable(read({"compose.yml": BROKER, ".env": chain})) == [(".env", 892)]


def test_an_env_file_for_thousands_of_services_ends_at_the_budget(read):
    services = "".join(f"  app{n}:\n    image: acme/app\n    env_file: a.env\n" for n in range(500))
    variables = "".join(f"KAFKA_{n}=1\n" for n in range(1_000))
    reading = read({"compose.yml": BROKER + services, "a.env": variables})
    assert [path for path, _ in unreadable(reading)] == ["compose.yml"]


def test_services_that_extend_each_other_end_at_the_budget(read):
    listed = "".join(f"      - /data/{n}\n" for n in range(300))
    services = "".join(
        f"  s{n}:\n    extends: s{n - 1}\n    volumes:\n{listed}" for n in range(1, 90)
    )
    content = f"{BROKER}  s0:\n    image: apache/kafka:4.1.0\n{services}"
    assert [path for path, _ in unreadable(read({"compose.yml": content}))][:1] == ["compose.yml"]


@pytest.mark.parametrize(
    ("option", "item"),
    [
        ("ports", '- "{n}:9092"'),
        ("volumes", "- ./{n}:/data/{n}"),
        ("environment", "KAFKA_X_{n}: a"),
    ],
)
def test_lines_per_service_are_limited(read, option, item):
    count = project.MAX_ITEMS + 500
    lines = "".join(f"      {item.format(n=n)}\n" for n in range(1, count))
    reading = read({"compose.yml": f"{BROKER}    {option}:\n{lines}"})
    (node,) = nodes(reading)
    fields = {"ports": "ports", "volumes": "mounts", "environment": "variables"}
    assert len(getattr(node.container, fields[option])) == project.MAX_ITEMS
    assert unreadable(reading) == [("compose.yml", 5)]


def test_ranges_of_ports_count_by_their_ports(read):
    lines = "".join(f'      - "{n}000-{n}999:{n}000-{n}999"\n' for n in range(1, 9))
    (node,) = nodes(read({"compose.yml": f"{BROKER}    ports:\n{lines}"}))
    assert len(node.container.ports) == project.MAX_ITEMS


def test_broker_count_is_limited(read):
    services = "".join(f"  b{n}:\n    image: apache/kafka:4.1.0\n" for n in range(300))
    reading = read({"compose.yml": f"services:\n{services}"})
    assert len(nodes(reading)) == kafka_services.MAX_SERVERS
    assert unreadable(reading) == [("compose.yml", 2 + 2 * kafka_services.MAX_SERVERS)]
