"""Fixtures for the tests of network access."""

from collections.abc import Iterator

import pytest
from fake_cluster import ClusterFactory, cluster_factory


@pytest.fixture
def cluster() -> Iterator[ClusterFactory]:
    """Return a function that starts a fake Kafka cluster, which is closed after the test."""
    with cluster_factory() as make:
        yield make
