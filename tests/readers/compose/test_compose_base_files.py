"""kafkalint merges a Compose base file with the overlay file that it needs to be valid."""

import pytest

from kafkalint.audit import Options, read_clusters

BASE = """\
services:
  log{id}:
    image: confluentinc/cp-kafka:7.6.1
    environment: {{KAFKA_BROKER_ID: {id}, {quorum}}}
    {usage}
"""
OVERLAY = "services:\n  log{id}: {{restart: always}}\n{section}:\n  data: {{}}\n"
ZOOKEEPER = "KAFKA_ZOOKEEPER_CONNECT: 'zk.internal:2181'"
KRAFT = "KAFKA_PROCESS_ROLES: broker, KAFKA_CONTROLLER_QUORUM_VOTERS: '9@voter.internal:9093'"
VOLUME = "volumes: ['data:/data']"


def files_by_cluster(path="."):
    clusters = read_clusters([path], Options()).clusters
    return sorted(sorted(cluster.files) for cluster in clusters)


@pytest.mark.parametrize(
    ("usage", "needs_overlay"),
    [
        (VOLUME, True),
        ("volumes: [{type: volume, source: data, target: /data}]", True),
        ("networks: {data: {}, default: {}}", True),
        ("secrets: [data]", True),
        ("volumes: ['./data:/data']", False),
        ("volumes: ['other:/data']", False),
    ],
)
def test_base_is_checked_alone_unless_an_overlay_completes_it(tree, usage, needs_overlay):
    overlay = OVERLAY.format(id=1, section=usage.partition(":")[0])
    tree({"base.yml": BASE.format(id=1, quorum=ZOOKEEPER, usage=usage), "site.yml": overlay})
    assert files_by_cluster() == [["base.yml", "site.yml"] if needs_overlay else ["base.yml"]]
    assert files_by_cluster("base.yml") == [["base.yml"]]


@pytest.mark.parametrize("quorum", [ZOOKEEPER, KRAFT])
def test_overlays_of_one_environment_are_one_cluster(tree, quorum):
    files = {}
    for number in (1, 2):
        files[f"{number}.base.yml"] = BASE.format(id=number, quorum=quorum, usage=VOLUME)
        for environment in ("dev", "prod"):
            files[f"{number}.{environment}.yml"] = OVERLAY.format(id=number, section="volumes")
    tree(files)
    assert files_by_cluster() == [
        ["1.base.yml", "1.dev.yml", "2.base.yml", "2.dev.yml"],
        ["1.base.yml", "1.prod.yml", "2.base.yml", "2.prod.yml"],
    ]
