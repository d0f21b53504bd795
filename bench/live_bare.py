"""Send only the admin requests that `kafkalint live` needs, with kafka-python and no audit.

Usage: python bench/live_bare.py HOST:PORT

The responses are decoded, counted and dropped. Independent requests are sent concurrently, two per
broker at a time.
"""

import json
import sys
from collections import Counter
from typing import Any

import kafka.protocol.admin as messages
from kafka.admin import KafkaAdminClient
from kafka.protocol.consumer import ListOffsetsRequest, OffsetFetchRequest
from kafka.protocol.metadata import ApiVersionsRequest

REQUESTS_PER_BROKER = 2
BATCH = 100
BROKER, TOPIC, ANY = 4, 2, 1
LATEST, EARLIEST, NEWEST = -1, -2, -3
MILLISECONDS = 60_000


class Calls:
    """Sends the requests of one run, and counts the requests and the objects in the responses."""

    def __init__(self, bootstrap: str) -> None:
        self.client = KafkaAdminClient(
            bootstrap_servers=bootstrap.split(","),
            request_timeout_ms=MILLISECONDS,
            max_in_flight_requests_per_connection=1000,
            metadata_max_age_ms=3_600_000,
        )
        self.manager = self.client._manager
        self.requests: Counter[str] = Counter()
        self.counts: Counter[str] = Counter()
        self.brokers: list[int] = []
        self.topics: list[Any] = []
        self.groups: dict[int, list[str]] = {}
        self.committed: dict[str, set[int]] = {}

    def run(self) -> None:
        self.manager.run(self._run)

    async def _run(self) -> None:
        response = await self._send(
            messages.DescribeClusterRequest(
                include_cluster_authorized_operations=True, include_fenced_brokers=True
            )
        )
        self.brokers = [broker.broker_id for broker in response.brokers]
        await self._run_concurrently(
            [self._placement, self._groups, self._brokers, self._quorum_acls_and_quotas]
        )
        await self._run_concurrently([self._topic_configs, self._offsets])

    async def _run_concurrently(self, coroutines: Any) -> None:
        tasks = [self.manager.call_soon(coroutine) for coroutine in coroutines]
        for task in tasks:
            await task

    async def _send(self, request: Any, broker: int | None = None) -> Any:
        self.requests[type(request).__name__.removesuffix("Request")] += 1
        future = self.manager.send(request, broker, request_timeout_ms=MILLISECONDS)
        response = await self.manager.wait_for(future, MILLISECONDS)
        if getattr(response, "error_code", 0):
            raise SystemExit(f"{request} failed: {response}")
        return response

    async def _send_all(self, requests: list[tuple[int, Any]]) -> list[Any]:
        responses: list[Any] = [None] * len(requests)
        lanes: dict[tuple[int, int], list[int]] = {}
        for index, (broker, _) in enumerate(requests):
            slot = index // len(self.brokers) % REQUESTS_PER_BROKER
            lanes.setdefault((broker, slot), []).append(index)

        async def send_lane(indexes: list[int]) -> None:
            for index in indexes:
                broker, request = requests[index]
                responses[index] = await self._send(request, broker)

        tasks = [self.manager.call_soon(send_lane, lane) for lane in lanes.values()]
        for lane in tasks:
            await lane
        return responses

    async def _placement(self) -> None:
        request = messages.DescribeTopicPartitionsRequest
        cursor = None
        while True:
            response = await self._send(
                request(topics=[], response_partition_limit=2000, cursor=cursor)
            )
            self.topics += response.topics
            self.counts["partitions"] += sum(len(topic.partitions) for topic in response.topics)
            if response.next_cursor is None:
                break
            cursor = request.Cursor(
                topic_name=response.next_cursor.topic_name,
                partition_index=response.next_cursor.partition_index,
            )
        self.counts["topics"] = len({topic.name for topic in self.topics})

    async def _groups(self) -> None:
        requests = [(broker, messages.ListGroupsRequest()) for broker in self.brokers]
        responses = await self._send_all(requests)
        for broker, response in zip(self.brokers, responses, strict=True):
            self.groups[broker] = [group.group_id for group in response.groups]
        self.counts["groups"] = sum(map(len, self.groups.values()))
        requests = [
            (broker, messages.DescribeGroupsRequest(groups=names[start : start + BATCH]))
            for broker, names in self.groups.items()
            for start in range(0, len(names), BATCH)
        ]
        await self._send_all(requests)

    async def _brokers(self) -> None:
        versions = ApiVersionsRequest(
            client_software_name="bare", client_software_version="1", min_version=0
        )
        requests: list[tuple[int, Any]] = [(broker, versions) for broker in self.brokers]
        directories = messages.DescribeLogDirsRequest(topics=None)
        requests += [(broker, directories) for broker in self.brokers]
        requests += [(self.brokers[0], _configs(BROKER, [""], True))]
        requests += [(broker, _configs(BROKER, [str(broker)], True)) for broker in self.brokers]
        await self._send_all(requests)

    async def _quorum_acls_and_quotas(self) -> None:
        topic = messages.DescribeQuorumRequest.TopicData
        quorum = topic(
            topic_name="__cluster_metadata", partitions=[topic.PartitionData(partition_index=0)]
        )
        await self._send(messages.DescribeQuorumRequest(topics=[quorum]))
        acls = await self._send(
            messages.DescribeAclsRequest(
                resource_type_filter=ANY,
                resource_name_filter=None,
                pattern_type_filter=ANY,
                principal_filter=None,
                host_filter=None,
                operation=ANY,
                permission_type=ANY,
            )
        )
        self.counts["acls"] = sum(len(resource.acls) for resource in acls.resources)
        await self._send(messages.DescribeClientQuotasRequest(components=[], strict=False))
        await self._send(
            messages.ListPartitionReassignmentsRequest(timeout_ms=MILLISECONDS, topics=None)
        )

    async def _topic_configs(self) -> None:
        names = sorted({topic.name for topic in self.topics})
        requests = [
            (
                self.brokers[start // BATCH % len(self.brokers)],
                _configs(TOPIC, names[start : start + BATCH], False),
            )
            for start in range(0, len(names), BATCH)
        ]
        for response in await self._send_all(requests):
            self.counts["topic settings"] += sum(len(result.configs) for result in response.results)

    async def _offsets(self) -> None:
        group_request = OffsetFetchRequest.OffsetFetchRequestGroup
        requests = [
            (
                broker,
                OffsetFetchRequest(
                    groups=[
                        group_request(group_id=name, topics=None)
                        for name in names[start : start + BATCH]
                    ],
                    min_version=8,
                    max_version=8,
                ),
            )
            for broker, names in self.groups.items()
            for start in range(0, len(names), BATCH)
        ]
        for response in await self._send_all(requests):
            for group in response.groups:
                for topic in group.topics:
                    self.counts["offsets"] += len(topic.partitions)
                    numbers = self.committed.setdefault(topic.name, set())
                    numbers |= {partition.partition_index for partition in topic.partitions}
        leaders = self._leaders(self.committed).items()
        times = (LATEST, EARLIEST, NEWEST)
        await self._send_all(
            [
                (leader, _offsets(partitions, time))
                for time in times
                for leader, partitions in leaders
            ]
        )

    def _leaders(self, selected: dict[str, set[int]]) -> dict[int, dict[str, list[int]]]:
        by_leader: dict[int, dict[str, list[int]]] = {}
        for topic in self.topics:
            for partition in topic.partitions:
                if partition.partition_index in selected.get(topic.name, ()):
                    partitions = by_leader.setdefault(partition.leader_id, {})
                    partitions.setdefault(topic.name, []).append(partition.partition_index)
        return by_leader


def _configs(kind: int, names: list[str], synonyms: bool) -> Any:
    resource = messages.DescribeConfigsRequest.DescribeConfigsResource
    return messages.DescribeConfigsRequest(
        resources=[
            resource(resource_type=kind, resource_name=name, configuration_keys=None)
            for name in names
        ],
        include_synonyms=synonyms,
        include_documentation=False,
    )


def _offsets(partitions: dict[str, list[int]], time: int) -> Any:
    topic = ListOffsetsRequest.ListOffsetsTopic
    partition = topic.ListOffsetsPartition
    return ListOffsetsRequest(
        replica_id=-1,
        isolation_level=0,
        topics=[
            topic(
                name=name,
                partitions=[
                    partition(partition_index=number, current_leader_epoch=-1, timestamp=time)
                    for number in numbers
                ],
            )
            for name, numbers in partitions.items()
        ],
        min_version=7 if time == NEWEST else 1,
    )


def main() -> None:
    calls = Calls(sys.argv[1])
    calls.run()
    print(json.dumps({"counts": calls.counts, "requests": calls.requests}))
    calls.client.close()


if __name__ == "__main__":
    main()
