"""Fixtures that provide real Kafka releases, Kafka's command-line tools and a shared cluster."""

import time
from collections.abc import Iterator
from pathlib import Path

import pytest
import real_kafka_summary
from harness.data_directory import non_temporary_directory
from harness.installation import Kafka
from harness.java import UnavailableError
from harness.pytest_support import require_kafka, skip_or_fail
from harness.releases import LAST_WITH_ZOOKEEPER, NEWEST, TOOLS, Release
from harness.secured import SecuredCluster, secured_cluster
from harness.tools import Tools

HERE = Path(__file__).parent
SLOWEST_FILES = (
    "test_fixing_running_clusters.py",
    "test_fixed_examples.py",
    "test_live_misconfigurations.py",
    "test_startup_validation.py",
)


@pytest.hookimpl(tryfirst=True)  # The marks must exist before `-m` selects by them.
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Mark the tests in tests/kafka, and run the slowest files first, so that none ends alone."""
    for item in items:
        if item.path.is_relative_to(HERE):
            item.add_marker(pytest.mark.kafka)
            item.add_marker(pytest.mark.conformance)
    items.sort(key=_run_order)


def _run_order(item: pytest.Item) -> int:
    if not item.path.is_relative_to(HERE):
        return len(SLOWEST_FILES) + 1
    if item.path.name in SLOWEST_FILES:
        return SLOWEST_FILES.index(item.path.name)
    return len(SLOWEST_FILES)


@pytest.fixture(scope="session")
def newest_kafka() -> Kafka:
    """Return the newest supported Kafka release."""
    return require_kafka(NEWEST)


@pytest.fixture(scope="session")
def kafka39() -> Kafka:
    """Return Kafka 3.9, the last release that supports ZooKeeper."""
    return require_kafka(LAST_WITH_ZOOKEEPER)


@pytest.fixture(scope="session")
def tools(newest_kafka: Kafka, tmp_path_factory: pytest.TempPathFactory) -> Tools:
    """Return a runner for Kafka's command-line tools."""
    return Tools(newest_kafka.with_jars_of(require_kafka(TOOLS)), tmp_path_factory.mktemp("bin"))


@pytest.fixture(scope="session")
def shared_secured(
    newest_kafka: Kafka, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[SecuredCluster]:
    """Yield a secured cluster that the whole session shares. Tests must not modify it."""
    with secured_cluster(newest_kafka, tmp_path_factory.mktemp("secured")) as secured:
        yield secured


@pytest.fixture(params=[NEWEST, LAST_WITH_ZOOKEEPER], ids=str, scope="module")
def kafka(request: pytest.FixtureRequest) -> Kafka:
    """Run the test once with the newest Kafka release and once with Kafka 3.9."""
    release: Release = request.param
    return require_kafka(release)


@pytest.fixture(scope="module")
def directory(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a temporary directory for the files and logs of one test module's clusters."""
    return tmp_path_factory.mktemp("kafka")


@pytest.fixture(scope="module")
def persistent_directory() -> Iterator[Path]:
    """Yield a data directory outside /tmp, so that kafkalint does not report it as temporary."""
    try:
        with non_temporary_directory() as directory:
            yield directory
    except UnavailableError as reason:
        skip_or_fail(f"the cluster was not run, because {reason}")


@pytest.fixture(autouse=True)
def _record_duration() -> Iterator[None]:
    start_time = time.monotonic()
    yield
    real_kafka_summary.seconds += time.monotonic() - start_time
