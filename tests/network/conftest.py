"""Fixtures for the tests of network access."""

from collections.abc import Iterator

import pytest
from fake_cluster import Make, making


@pytest.fixture
def cluster() -> Iterator[Make]:
    """Return a function that starts a fake Kafka cluster, which is closed after the test."""
    with making() as make:
        yield make
