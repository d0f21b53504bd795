"""An included Compose file gets the variables that `docker compose config` gives it."""

import pytest

BROKER = """\
services:
  kafka:
    image: apache/kafka:4.1.1
    environment:
      KAFKA_DEFAULT_REPLICATION_FACTOR: ${RF:-1}
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "files", "expected"),
    [
        ("env_file: a.env", {"a.env": "RF=3"}, "3"),
        ("env_file: a.env", {"a.env": "RF=3", ".env": "RF=2"}, "2"),
        ("env_file: a.env", {"a.env": "RF=3", "other.env": "RF=2"}, "3"),
        ("env_file: a.env", {"a.env": "A=3", "kafka/.env": "RF=4"}, "1"),
        ("env_file: [a.env, b.env]", {"a.env": "RF=3", "b.env": "RF=4"}, "4"),
        ("env_file: [a.env, b.env]", {"a.env": "N=3", "b.env": "RF=${N}"}, "3"),
        ('env_file: "${SITE:-a}.env"', {"a.env": "RF=3"}, "3"),
        ("env_file: missing.env", {}, "${RF}"),
        ("env_file: /dev/null", {"kafka/.env": "RF=4"}, "1"),
        ('project_directory: "${HERE:-kafka}"', {"kafka/.env": "RF=4"}, "4"),
        ("}, {path: web.yml, env_file: prod.env", {"prod.env": "RF=3"}, "${RF}"),
        (
            "env_file: a.env}, {path: web.yml, env_file: prod.env",
            {"a.env": "RF=2", "prod.env": "RF=3"},
            "2",
        ),
    ],
)
def test_variables_of_an_included_file(audit, options, files, expected):
    project = {
        "compose.yml": f"include: [{{path: kafka/broker.yml, {options}}}]\n",
        "kafka/broker.yml": BROKER,
        "web.yml": "services: {web: {image: nginx}}\n",
    }
    (cluster,) = audit(project | files).clusters
    assert cluster.nodes[0].settings["default.replication.factor"].data == expected


def test_env_file_of_an_include_may_serve_the_including_project_too(audit):
    files = {
        "compose.yml": "include: [{path: web.yml, env_file: prod.env}]\n" + BROKER,
        "web.yml": "services: {web: {image: nginx}}\n",
        "prod.env": "RF=3",
    }
    (cluster,) = audit(files).clusters
    assert cluster.nodes[0].settings["default.replication.factor"].data == "3"
