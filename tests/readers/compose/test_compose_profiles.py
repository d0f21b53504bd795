"""A server behind a profile counts only if it starts together with the others."""

import pytest
from yaml import safe_dump


def project(profiles: list[list[str]]) -> str:
    services = {}
    for number, names in enumerate(profiles, 1):
        services[f"kafka-{number}"] = {
            "image": "apache/kafka:4.1.0",
            "profiles": names,
            "environment": {
                "KAFKA_NODE_ID": number,
                "KAFKA_PROCESS_ROLES": "broker,controller" if number <= 3 else "broker",
                "KAFKA_CONTROLLER_QUORUM_VOTERS": "1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093",
                "KAFKA_CONTROLLER_LISTENER_NAMES": "CONTROLLER",
                "KAFKA_LISTENERS": "PLAINTEXT://:9092,CONTROLLER://:9093",
                "KAFKA_ADVERTISED_LISTENERS": f"PLAINTEXT://kafka-{number}:9092",
            },
        }
    return safe_dump({"services": services})


@pytest.mark.parametrize(
    ("profiles", "enabled", "status"),
    [
        ([[], [], ["full"]], "", "unknown"),
        ([[], [], ["full"]], "tools", "unknown"),
        ([["a"], ["a"], ["b"]], "", "unknown"),
        ([["a"], ["a"], ["b"]], "a", "unknown"),
        ([[], [], ["full"]], "tools,full", "met"),
        ([[], [], ["full"]], "*", "met"),
        ([[], [], ["full"]], '"tools, full"', "met"),
        ([[], [], [], ["spare"]], "", "met"),
        ([["kafka"], ["kafka"], ["kafka", "full"]], "", "met"),
    ],
)
def test_quorum_needs_the_profiles_of_all_servers(audit, profiles, enabled, status) -> None:
    report = audit({"compose.yml": project(profiles), ".env": f"COMPOSE_PROFILES={enabled}\n"})

    (cluster,) = report.kafka_clusters
    assert report.checklist_of(cluster)["quorum"].status.value == status
