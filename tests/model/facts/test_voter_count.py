"""Counting the voters of a static quorum whose list has placeholders."""

import pytest
from model_builders import cluster, kafka

from kafkalint.model.facts.quorum import quorum


def size(voters: str) -> int | None:
    node = kafka("kafka", process__roles="broker,controller", controller__quorum__voters=voters)
    found = quorum(cluster(node))
    assert found is not None
    return found.size.or_else(None)


@pytest.mark.parametrize(
    ("voters", "count"),
    [
        ("{{ kafka_id }}@{{ inventory_hostname }}:9093", 1),
        ("${ID}@localhost:${PORT}", 1),
        ("10{{ index }}@[::1]:9093", 1),
        ("{{ a.id }}@{{ a.host }}:9093, {{ b.id }}@{{ b.host }}:9093, 3@kafka-3:9093", 3),
    ],
)
def test_voters_with_unknown_parts_are_counted(voters: str, count: int) -> None:
    assert size(voters) == count


@pytest.mark.parametrize(
    "voters",
    [
        "{{ voters }}",
        "1@{{ addresses }}",
        "{{ id }}@kafka:9093,{{ others }}",
        "{{ others }}{{ id }}@kafka:9093",
        "{{ id }}@kafka:{{ port }}{{ others }}",
        "{{ id }}@{{ hosts | join(':9093,') }}:9093",
        "<% hosts.each do |host| %><%= host.id %>@<%= host.name %>:9093",
    ],
)
def test_placeholder_that_may_be_a_list_leaves_the_size_unknown(voters: str) -> None:
    assert size(voters) is None
