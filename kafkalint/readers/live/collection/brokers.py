"""Every broker: its settings with their sources, and its log directories."""

from __future__ import annotations

from heapq import nlargest
from typing import Any

import kafka.errors as kafka_errors
import kafka.protocol.admin as messages

from kafkalint.readers.live.collection import query_brokers
from kafkalint.readers.live.collection.config_requests import (
    BROKER,
    configs_request,
    described_setting,
)
from kafkalint.readers.live.read_only_client import Reader
from kafkalint.readers.live.refused_calls import check, refusal
from kafkalint.readers.live.snapshot import Broker, Config, LogDir, Snapshot

LARGEST = 1000  # replicas of a log directory whose sizes are kept, beside those of Kafka's topics


def fetch_configs(reader: Reader, cluster: Snapshot) -> Snapshot:
    """Fetch each broker's settings and the dynamic cluster-wide defaults."""
    brokers, refusals = query_brokers(
        reader,
        cluster.brokers or (),
        "DescribeConfigs",
        lambda broker: configs_request(BROKER, [str(broker.id)], include_synonyms=True),
        lambda broker, answer: Broker(broker.id, configs=_only(answer)),
    )
    common = None
    try:
        common = _only(reader.fetch(configs_request(BROKER, [""], include_synonyms=True)))
    except Exception as error:
        refusals += (refusal("DescribeConfigs", "cluster", error),)
    return Snapshot(brokers=tuple(brokers), broker_defaults=common, refusals=refusals)


def _only(answer: Any) -> dict[str, Config]:
    (result,) = answer.results
    check(result.error_code, result.error_message)
    return {entry.name: described_setting(entry) for entry in result.configs}


def fetch_log_dirs(reader: Reader, cluster: Snapshot) -> Snapshot:
    """Fetch each broker's log directories and replica sizes."""
    request = messages.DescribeLogDirsRequest(topics=None)

    def read(broker: Broker, answer: Any) -> Broker:
        if answer.API_VERSION >= 3:
            check(answer.error_code)
        elif not answer.results:  # before version 3, an empty result means access denied
            raise kafka_errors.ClusterAuthorizationFailedError
        log_dirs = tuple(_log_dir(result, answer.API_VERSION >= 4) for result in answer.results)
        return Broker(broker.id, log_dirs=log_dirs)

    brokers, refusals = query_brokers(
        reader, cluster.brokers or (), "DescribeLogDirs", lambda _: request, read
    )
    return Snapshot(brokers=tuple(brokers), refusals=refusals)


def _log_dir(answer: Any, has_disk_sizes: bool) -> LogDir:
    error = kafka_errors.for_code(answer.error_code) if answer.error_code else None
    name = getattr(error, "message", "") or (error.__name__ if error else "")
    disk = (answer.total_bytes, answer.usable_bytes) if has_disk_sizes else (-1, -1)
    total, usable = (size if size >= 0 else None for size in disk)
    if name:
        return LogDir(answer.log_dir, name, total, usable)
    sizes = {
        f"{topic.name}-{partition.partition_index}": partition.partition_size
        for topic in answer.topics
        for partition in topic.partitions
    }
    largest = {*nlargest(LARGEST, sizes, key=sizes.__getitem__)}
    kept = {
        folder: size for folder, size in sizes.items() if folder in largest or folder[:2] == "__"
    }
    return LogDir(answer.log_dir, name, total, usable, sum(sizes.values()), len(sizes), kept)
