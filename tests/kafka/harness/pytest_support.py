"""Provide Kafka to tests, skip them if it is unavailable, and add lines to pytest's summary."""

import os
from functools import cache
from pathlib import Path
from typing import NoReturn

import pytest
import real_kafka_summary

from harness.archive import create_class_archive
from harness.installation import Kafka, fetch_jars, install
from harness.java import UnavailableError
from harness.releases import JMX_EXPORTER, Release

_REQUIRING_VARIABLES = ("KAFKALINT_REQUIRE_KAFKA", "CI")


def require_kafka(release: Release) -> Kafka:
    """Install and return a Kafka release, or skip the test if the release is unavailable."""
    kafka_or_reason = _try_to_install(release)
    if isinstance(kafka_or_reason, str):
        real_kafka_summary.skipped_releases[str(release)] = kafka_or_reason
        skip_or_fail(f"real Kafka {release} was not run, because {kafka_or_reason}")
    return kafka_or_reason


@cache
def _try_to_install(release: Release) -> Kafka | str:
    try:
        kafka = install(release)
    except UnavailableError as reason:
        return str(reason)
    if release.is_startable:
        create_class_archive(kafka)
    return kafka


def require_jmx_exporter(kafka: Kafka) -> Path:
    """Return the jar of the Prometheus JMX exporter, or skip the test if it is unavailable."""
    try:
        (jar,) = fetch_jars(JMX_EXPORTER, kafka.java).glob("*.jar")
    except UnavailableError as reason:
        skip_or_fail(f"the JMX exporter was not run, because {reason}")
    return jar


def skip_or_fail(reason: str) -> NoReturn:
    """Skip the test, or fail it if `CI` or `KAFKALINT_REQUIRE_KAFKA` is set."""
    if any(os.environ.get(name) for name in _REQUIRING_VARIABLES):
        pytest.fail(reason, pytrace=False)
    pytest.skip(reason)


def add_to_summary(line: str) -> None:
    """Add a line to the "real Kafka" section that pytest prints at the end of the run."""
    real_kafka_summary.lines.append(line)
