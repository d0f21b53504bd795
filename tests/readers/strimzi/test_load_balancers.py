"""kafkalint treats a Strimzi listener as private only if all its load balancers are internal."""

from pathlib import Path

import pytest
import yaml
from directories import commit
from invocation import Audit
from ready_strimzi import resource, write_example_with
from transcripts import output_of

from kafkalint.model.facts.listeners.resolution import listeners

pytestmark = pytest.mark.usefixtures("tree")

INTERNAL = {"networking.gke.io/load-balancer-type": "Internal"}
TEMPLATE = {"metadata": {"annotations": INTERNAL}}
BOOTSTRAP = {"bootstrap": {"annotations": INTERNAL}}


def brokers(count: int, annotations: dict[str, str] = INTERNAL) -> dict[str, object]:
    return {
        "brokers": [{"broker": node_id, "annotations": annotations} for node_id in range(count)]
    }


def write_cluster(
    configuration: dict[str, object], template: object = None, replicas: int = 3
) -> None:
    changes: dict[str, object] = {
        "spec.kafka.listeners.0.type": "loadbalancer",
        "spec.kafka.listeners.0.configuration": configuration,
        "spec.kafka.template": template or {},
    }
    write_example_with(
        resource("Kafka", changes), resource("KafkaNodePool", {"spec.replicas": replicas})
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("configuration", "template", "is_public"),
    [
        ({**BOOTSTRAP, **brokers(3)}, {}, False),
        ({**BOOTSTRAP, **brokers(2)}, {}, True),
        (brokers(3), {}, True),
        ({**brokers(3), "createBootstrapService": False}, {}, False),
        ({}, {"externalBootstrapService": TEMPLATE, "perPodService": TEMPLATE}, False),
        (BOOTSTRAP, {"perPodService": TEMPLATE}, False),
        ({}, {"perPodService": TEMPLATE}, True),
        ({**BOOTSTRAP, "perBrokerAnnotationsTemplate": INTERNAL}, {}, False),
        (
            {**BOOTSTRAP, "perBrokerAnnotationsTemplate": INTERNAL, **brokers(1, {"a": "b"})},
            {},
            True,
        ),
    ],
)
def test_every_service_needs_an_internal_annotation(
    audit: Audit, configuration: dict[str, object], template: object, is_public: bool
) -> None:
    write_cluster(configuration, template)

    (cluster,) = audit().kafka_clusters
    assert listeners(cluster.nodes[0])[0].is_external.data == is_public


@pytest.mark.slow
def test_fix_adds_no_broker_with_a_public_load_balancer() -> None:
    write_cluster({**BOOTSTRAP, **brokers(1)}, replicas=1)

    output = output_of("fix --new --write")

    assert "replicas: 1" in Path("kafka.yaml").read_text()
    assert "public load balancers" in " ".join(output.split())


@pytest.mark.slow
def test_pull_request_that_adds_such_a_broker_says_so() -> None:
    write_cluster({**BOOTSTRAP, **brokers(3)})
    commit()
    added = {"metadata.name": "more", "spec.roles": ["broker"]}
    Path("more.yaml").write_text(yaml.safe_dump(resource("KafkaNodePool", added)))

    comment = output_of("check --since HEAD --format markdown")

    assert "public LoadBalancer" in comment
    assert "✅" not in comment


def test_node_ids_that_a_new_cluster_lacks_prove_nothing(audit: Audit) -> None:
    listed = [{"broker": node_id, "annotations": INTERNAL} for node_id in (1, 2, 3)]
    write_cluster({**BOOTSTRAP, "brokers": listed})

    (cluster,) = audit().kafka_clusters
    assert listeners(cluster.nodes[0])[0].is_external.is_unknown
