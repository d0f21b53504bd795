"""Compare kafkalint's validation of topic settings with a real broker's CreateTopics."""

from collections.abc import Iterator
from concurrent.futures import Future
from dataclasses import replace
from pathlib import Path

import pytest
from confluent_kafka import KafkaError, KafkaException
from confluent_kafka.admin import NewTopic
from harness.auditing import parse_cluster
from harness.cluster import TIMEOUT, Cluster
from harness.installation import Kafka
from harness.pytest_support import add_to_summary
from harness.topologies import one_node
from value_cases import topic_configs

from kafkalint.checks.topics import invalid_definition
from kafkalint.core.values import Value, known
from kafkalint.model import Cluster as Model
from kafkalint.model import Topic
from kafkalint.model.facts import topics

VALIDATION_ERRORS = {KafkaError.INVALID_CONFIG, KafkaError.INVALID_REQUEST}


@pytest.fixture(scope="module")
def cluster(kafka: Kafka, directory: Path) -> Iterator[Cluster]:
    with one_node(kafka, directory / str(kafka.release)) as cluster:
        yield cluster


@pytest.fixture(scope="module")
def model(cluster: Cluster) -> Model:
    return parse_cluster([cluster.nodes[1].file], cluster.kafka)


def validate_topic(cluster: Cluster, settings: dict[str, str]) -> Future[None]:
    topic = NewTopic("orders", 1, 1, config=settings)
    futures = cluster.admin.create_topics([topic], validate_only=True, request_timeout=TIMEOUT)
    return futures["orders"]


def kafka_error(future: Future[None]) -> str:
    """Return Kafka's error message, or "" if Kafka would create the topic."""
    try:
        future.result(timeout=TIMEOUT)
    except KafkaException as error:
        assert error.args[0].code() in VALIDATION_ERRORS, error
        return str(error)
    return ""


def predicted_error(model: Model, settings: dict[str, str]) -> str:
    values = {key: Value(text, (model.anchor,)) for key, text in settings.items()}
    topic = Topic("orders", model.anchor, partitions=known(1), replicas=known(1), settings=values)
    with_topic = replace(model, declared_topics=(topic,))
    result = invalid_definition(topics.topics(with_topic)[0])
    return ", ".join(result.codes) or ("unknown" if result.unknown else "")


def test_predicted_topic_rejections_match_kafka(cluster: Cluster, model: Model) -> None:
    release = cluster.kafka.release
    rejected = 0
    disagreements = []
    requests = [
        (settings, validate_topic(cluster, settings)) for settings in topic_configs(release)
    ]
    for settings, future in requests:
        actual = kafka_error(future)
        predicted = predicted_error(model, settings)
        rejected += bool(actual)
        if bool(actual) != bool(predicted):
            disagreements.append(
                f"{settings}: {actual or 'accepted'}; kafkalint: {predicted or 'valid'}"
            )
    add_to_summary(
        f"Kafka {release}: {rejected} of {len(requests)} topics are rejected; "
        f"kafkalint agrees on {len(requests) - len(disagreements)}"
    )
    assert disagreements == []
