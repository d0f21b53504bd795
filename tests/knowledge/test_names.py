"""Classifying unknown broker keys as another component's settings or as misspellings."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from kafkalint.knowledge.definitions import settings, unknown_keys


@pytest.mark.parametrize(
    ("key", "meant"),
    [
        ("min.insync.replica", "min.insync.replicas"),
        ("min_insync_replicas", "min.insync.replicas"),
        ("minInsyncReplicas", "min.insync.replicas"),
        ("MIN.INSYNC.REPLICAS", "min.insync.replicas"),
        ("insync.min.replicas", "min.insync.replicas"),
        ("mni.insync.replicas", "min.insync.replicas"),
        ("advertised.hostname", "advertised.host.name"),
        ("advertised.host", "advertised.host.name"),
        ("auto.create.topics", "auto.create.topics.enable"),
        ("auto.create.topics.enabled", "auto.create.topics.enable"),
        ("replication.factor", "default.replication.factor"),
        ("replica.max.fetch.bytes", "replica.fetch.max.bytes"),
        ("ssl.enabled.mechanisms", "sasl.enabled.mechanisms"),
        ("listeners.security.protocol.map", "listener.security.protocol.map"),
        ("listener.name.client.ssl.client.atuh", "listener.name.client.ssl.client.auth"),
        ("rakc", ""),
        ("broker.colour", ""),
        ("broker.port", ""),
        ("log.retention", ""),
        ("log.retention.days", ""),
        ("host", ""),
        ("", ""),
        ("..", ""),
        ("listener.name.client", ""),
    ],
)
def test_suggests_closest_name(key: str, meant: str) -> None:
    assert unknown_keys.nearest(key) == meant


def test_topics_have_keys_of_their_own() -> None:
    assert unknown_keys.nearest("retention.msec", "topic") == "retention.ms"
    assert unknown_keys.nearest("cleanup.polices", "topic") == "cleanup.policy"


@pytest.mark.parametrize(
    ("key", "whose"),
    [
        ("confluent.balancer.enable", "Confluent Platform"),
        ("rsm.config.chunk.size", "the remote storage manager"),
        ("config.providers.file.class", "config providers"),
        ("ranger.plugin.kafka.service.name", "Apache Ranger"),
        ("com.example.reporter.interval", "the code that uses this name"),
        ("listener.name.internal.ssl.keystore.filename", "Confluent's images, which derive"),
        ("ssl.keystore.credentials", "Confluent's images, which derive"),
        ("min.insync.replica", ""),
        ("confluentinc", ""),
    ],
)
def test_finds_owner_of_a_foreign_key(key: str, whose: str) -> None:
    assert unknown_keys.owner(key).startswith(whose)
    assert bool(unknown_keys.owner(key)) == bool(whose)


def test_settings_of_other_programs() -> None:
    assert {"producers", "consumers"} <= {*unknown_keys.clients("security.protocol")}
    assert unknown_keys.clients("max.request.size") == ("producers",)
    assert unknown_keys.clients("connect.rest.port") == ("Connect workers",)
    assert "producers" in unknown_keys.clients("listener.name.internal.sasl.mechanism")
    assert unknown_keys.clients("broker.colour") == ()


@pytest.mark.parametrize(
    ("one", "other", "far"),
    [("kafka", "kafka", 0), ("kafka", "kakfa", 1), ("kafka", "kafkas", 1), ("kafka", "fka", 2)],
)
def test_edit_distance(one: str, other: str, far: int) -> None:
    assert (
        unknown_keys.edit_distance(one, other, 2)
        == unknown_keys.edit_distance(other, one, 2)
        == far
    )


def test_words_too_far_apart_are_not_measured() -> None:
    assert unknown_keys.edit_distance("kafka", "zookeeper", 2) == 3


@pytest.mark.slow
@given(st.text(alphabet=st.characters(categories=("L", "N", "P", "Z")), max_size=60))
def test_any_text_gives_a_key_or_none(text: str) -> None:
    near = unknown_keys.nearest(text)
    assert not near or settings.exists_in_any_version(near)
