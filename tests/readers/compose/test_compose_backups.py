"""A renamed Compose file is checked only if something selects it."""

from pathlib import Path

import pytest
from directories import write

from kafkalint.audit import Options, read_clusters

pytestmark = pytest.mark.usefixtures("tree")

BROKER = "services:\n  kafka:\n    image: apache/kafka:3.9.1\n"
OLD = "compose.yml.old"


def read(files, path="."):
    write(Path(), files)
    clusters, notices = read_clusters([path], Options())[:2]
    return [cluster.anchor.path for cluster in clusters], [(n.kind, n.path) for n in notices]


@pytest.mark.parametrize("content", [BROKER, BROKER + "  - broken\n"])
@pytest.mark.parametrize(
    "name",
    [
        "compose.override.yml.disabled",
        "compose.disabled.yml",
        "compose.yml.bak",
        "kafka.yaml.backup-2024-01-05",
    ],
)
def test_backup_is_skipped(name, content):
    files = {"compose.yml": BROKER, name: content, "on.sh": f"[ -f {name} ] && mv {name} a.yml\n"}
    assert read(files) == (["compose.yml"], [("skipped", name)])


@pytest.mark.parametrize(
    ("files", "path"),
    [
        ({}, OLD),
        ({".env": f"COMPOSE_FILE={OLD}\n"}, "."),
        ({"up.sh": f"docker compose \\\n  -f {OLD} up\n"}, "."),
        ({"up.sh": f'RUN="docker compose"\n$RUN -f {OLD} up\n'}, "."),
        ({"compose.yml": f"include: [{OLD}]\n"}, "."),
    ],
)
def test_selected_backup_is_checked(files, path):
    assert read(files | {OLD: BROKER}, path) == ([OLD], [])


@pytest.mark.parametrize("name", ["compose.yml.prod", "compose.backup.yml", "compose.yml.office"])
def test_variant_is_no_backup(name):
    assert read({name: BROKER}) == ([name], [])
