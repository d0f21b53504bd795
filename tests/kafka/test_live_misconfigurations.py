"""kafkalint reports each misconfiguration that is injected into a real, hardened cluster.

They are injected in groups, and no unrelated finding may change. A group has at most one for each
rule, because one finding lists all affected brokers or topics. No rule of a group supersedes
another rule of that group.
"""

import time
from collections.abc import Callable, Container, Iterable, Iterator
from contextlib import ExitStack, closing, contextmanager
from itertools import chain
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

import pytest
from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import (
    AclBinding,
    AclOperation,
    ConfigResource,
    NewTopic,
    ResourcePatternType,
    ResourceType,
)
from harness import topologies
from harness.acls import allow
from harness.auditing import (
    FindingKey,
    audit_running,
    audit_snapshot,
    connection_settings,
    finding_keys,
    findings_of,
    snapshot_of,
    take_snapshot,
)
from harness.cluster import TIMEOUT, Cluster, Node
from harness.hardened import PASSWORD, HardenedCluster, hardened_cluster, hardened_node
from harness.installation import Kafka
from harness.ports import LOOPBACK, free_port
from harness.pytest_support import add_to_summary
from harness.tools import Tools, java_properties
from kafka.admin import KafkaAdminClient
from kafka.protocol.admin import IncrementalAlterConfigsRequest
from msgspec.structs import replace

from kafkalint.engine.report import Report
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.model.facts.nodes import kafka_version

WAIT_SECONDS = 120
TOPIC, BROKER = ConfigResource.Type.TOPIC, ConfigResource.Type.BROKER
ANY_USER = "User:*"
SCRAM_JAAS = "org.apache.kafka.common.security.scram.ScramLoginModule required;"

type Injector = Callable[[HardenedCluster], Iterator[None]]
"""A generator function that injects a misconfiguration, yields, and then undoes it."""


class Misconfiguration(NamedTuple):
    """A misconfiguration or failure, how to inject it, and the findings that it must cause.

    `expected` maps each rule id to prefixes of the resources ("broker 3") that it must report.
    `manual_reason` explains why no command can fix it. If that is empty, the report's commands
    must fix it.
    """

    name: str
    inject: Injector
    expected: dict[str, tuple[str, ...]]
    manual_reason: str = ""


def extra_topic(name: str, partitions: int = 3, replicas: int = 3, **config: str) -> Injector:
    """Return an injector that creates a topic. Underscores in `config` keys stand for dots."""

    def inject(hardened: HardenedCluster) -> Iterator[None]:
        settings = {key.replace("_", "."): text for key, text in config.items()}
        topic = NewTopic(name, partitions, replicas, config=settings)
        hardened.cluster.create_topics(topic)
        yield
        hardened.cluster.delete_topic(name)

    return inject


def dynamic_setting(kind: ConfigResource.Type, name: str, key: str, value: str) -> Injector:
    """Return an injector that sets a dynamic topic or broker setting."""

    def inject(hardened: HardenedCluster) -> Iterator[None]:
        hardened.cluster.configure(kind, name, key, value)
        yield
        hardened.cluster.configure(kind, name, key, None)

    return inject


def cluster_default(key: str, value: str, original: str | None = None) -> Injector:
    """Return an injector that sets a cluster-wide default, which confluent-kafka cannot do."""

    def inject(hardened: HardenedCluster) -> Iterator[None]:
        with closing(_kafka_python_admin(hardened)) as admin:
            _set_cluster_default(admin, key, value)
            hardened.cluster.wait_for_metadata()
            yield
            _set_cluster_default(admin, key, original)
            hardened.cluster.wait_for_metadata()

    return inject


def _set_cluster_default(admin: KafkaAdminClient, key: str, value: str | None) -> None:
    resource = IncrementalAlterConfigsRequest.AlterConfigsResource
    change = resource.AlterableConfig(name=key, config_operation=int(value is None), value=value)
    every_broker = resource(resource_type=4, resource_name="", configs=[change])
    request = IncrementalAlterConfigsRequest(resources=[every_broker], validate_only=False)
    [response] = _send(admin, request).responses
    assert not response.error_code, response.error_message


def _send(admin: KafkaAdminClient, request: Any) -> Any:
    """Send a request that the admin client has no suitable method for, and return the response."""
    manager = admin._manager

    async def fetch() -> object:
        return await manager.wait_for(manager.send(request, None), TIMEOUT * 1000)

    return manager.run(fetch)


def _kafka_python_admin(hardened: HardenedCluster) -> KafkaAdminClient:
    return KafkaAdminClient(
        bootstrap_servers=hardened.admin["bootstrap.servers"].split(","),
        security_protocol="SASL_SSL",
        sasl_mechanism=hardened.admin["sasl.mechanism"],
        sasl_plain_username=hardened.admin["sasl.username"],
        sasl_plain_password=hardened.admin["sasl.password"],
        ssl_cafile=hardened.admin["ssl.ca.location"],
    )


def extra_acls(*bindings: AclBinding) -> Injector:
    def inject(hardened: HardenedCluster) -> Iterator[None]:
        hardened.cluster.create_acls(bindings)
        yield
        hardened.cluster.delete_acls(bindings)

    return inject


def nodes_down(*node_ids: int) -> Injector:
    """Return an injector that kills nodes, and restarts them afterwards."""

    def inject(hardened: HardenedCluster) -> Iterator[None]:
        hardened.cluster.kill(*node_ids)
        yield
        hardened.cluster.start_nodes(node_ids)
        hardened.cluster.wait_until_in_sync()

    return inject


def edit_properties(**changes: str | None) -> Injector:
    """Return an injector that edits broker 3's properties; `__` is a dot, and None removes a key.

    `injected` restarts the broker with the edits, and reverts them afterwards.
    """

    def inject(hardened: HardenedCluster) -> Iterator[None]:
        properties = hardened.cluster.nodes[3].properties
        placeholders = _placeholders(properties, hardened)
        for name, text in changes.items():
            key = name.replace("__", ".")
            if text is None:
                properties.pop(key, None)
            else:
                properties[key] = text.format(**placeholders)
        yield

    return inject


def _placeholders(properties: dict[str, str], hardened: HardenedCluster) -> dict[str, object]:
    return {
        "listeners": properties["listeners"],
        "advertised": properties.get("advertised.listeners", properties["listeners"]),
        "map": properties["listener.security.protocol.map"],
        "port": free_port(),
        "directory": hardened.cluster.nodes[3].directory,
        "data": properties["log.dirs"],
    }


def temporary_log_directory(hardened: HardenedCluster) -> Iterator[None]:
    with TemporaryDirectory(prefix="kafkalint-fault-", dir="/tmp") as directory:
        yield from edit_properties(log__dirs=f"{{data}},{directory}")(hardened)


def _restart_broker_3(hardened: HardenedCluster) -> None:
    hardened.cluster.restart(3)
    hardened.cluster.wait_until_in_sync()


def lagging_group(hardened: HardenedCluster) -> Iterator[None]:
    """Keep a consumer in the group while its committed offset is far behind."""
    _produce(hardened, 10_500)
    with _billing_consumer(hardened) as consumer:
        consumer.commit(offsets=[TopicPartition("orders", 0, 0)], asynchronous=False)
        yield
    _commit_end_offsets(hardened)


def abandoned_group(hardened: HardenedCluster) -> Iterator[None]:
    _produce(hardened, 50)
    yield
    _commit_end_offsets(hardened)


def _produce(hardened: HardenedCluster, records: int) -> None:
    producer = Producer({**hardened.admin, "log_level": "0"})
    for number in range(records):
        producer.produce("orders", f"order {number}".encode(), partition=0)
        producer.poll(0)
    assert producer.flush(TIMEOUT) == 0


@contextmanager
def _billing_consumer(hardened: HardenedCluster) -> Iterator[Consumer]:
    """Yield a consumer of the group `billing` once it has been assigned partitions."""
    consumer = Consumer(
        {
            **hardened.admin,
            "group.id": "billing",
            "enable.auto.commit": "false",
            "auto.offset.reset": "earliest",
            "log_level": "0",
        }
    )
    assigned: list[object] = []
    consumer.subscribe(["orders"], on_assign=lambda _, partitions: assigned.extend(partitions))
    deadline = time.monotonic() + WAIT_SECONDS
    while not assigned:
        assert time.monotonic() < deadline, "the consumer gets no partitions"
        consumer.poll(0.1)
    with closing(consumer):
        yield consumer


def _commit_end_offsets(hardened: HardenedCluster) -> None:
    with _billing_consumer(hardened) as consumer:
        end_offsets = []
        for number in range(3):
            _, end = consumer.get_watermark_offsets(TopicPartition("orders", number))
            end_offsets.append(TopicPartition("orders", number, end))
        consumer.commit(offsets=end_offsets, asynchronous=False)


def broken_disk(hardened: HardenedCluster) -> Iterator[None]:
    """Make broker 3's second log directory unwritable by replacing it with a file."""
    node = hardened.cluster.nodes[3]
    log_directory = node.directory / "second"
    original = dict(node.properties)
    node.properties["log.dirs"] += f",{log_directory}"
    node.properties["log.flush.offset.checkpoint.interval.ms"] = "500"
    _restart_broker_3(hardened)
    node.properties = original
    hardened.cluster.create_topics(NewTopic("faulty.disk", 6, 3))
    backup = log_directory.rename(node.directory / "backup")
    log_directory.write_text("not a directory")
    yield
    hardened.cluster.delete_topic("faulty.disk")
    log_directory.unlink()
    backup.rename(log_directory)
    _restart_broker_3(hardened)


def listener_with_certificate(listener: str, **options: Any) -> Injector:
    """Return an injector that adds a listener with its own certificate to broker 3."""

    def inject(hardened: HardenedCluster) -> Iterator[None]:
        name = listener.lower()
        keystore = hardened.authority.issue("broker", file=name, **options)
        settings = {
            f"listener.name.{name}.ssl.keystore.location": str(keystore),
            f"listener.name.{name}.scram-sha-512.sasl.jaas.config": SCRAM_JAAS,
        }
        yield from edit_properties(
            listeners=f"{{listeners}},{listener}://127.0.0.1:{{port}}",
            advertised__listeners=f"{{advertised}},{listener}://127.0.0.1:{{port}}",
            listener__security__protocol__map=f"{{map}},{listener}:SASL_SSL",
            **settings,
        )(hardened)

    return inject


def expiring_certificate(hardened: HardenedCluster) -> Iterator[None]:
    """Dynamically switch broker 1's client listener to a certificate that expires in six days."""
    keystore = hardened.authority.issue("broker", days=6, file="expiring")
    key = "listener.name.clients.ssl.keystore.location"
    yield from dynamic_setting(BROKER, "1", key, str(keystore))(hardened)


def allow_acl(
    principal: str, operation: str, kind: str, name: str, pattern: str = "LITERAL", host: str = "*"
) -> AclBinding:
    pattern_type = ResourcePatternType[pattern]
    return allow(principal, AclOperation[operation], ResourceType[kind], name, pattern_type, host)


NEEDS_REASSIGNMENT = "adding replicas needs a reassignment file"
NEEDS_ACL_DESIGN = "only the operator knows which permissions each service needs"
NEEDS_CONSUMERS = "the consumers must be started or scaled"
NEEDS_REPAIR = "a process must be started or a disk replaced"
NEEDS_FILE_EDIT = "the broker's file must be edited and the broker restarted"
NEEDS_CERTIFICATE = "a CA must issue a new certificate"

MISCONFIGURATION_GROUPS = {
    "settings, topics and ACLs": [
        Misconfiguration(
            "a topic with one replica",
            extra_topic("faulty.one", replicas=1),
            {"replication-factor-below-two": ("topic faulty.one",)},
            NEEDS_REASSIGNMENT,
        ),
        Misconfiguration(
            "a topic with two replicas",
            extra_topic("faulty.two", replicas=2, min_insync_replicas="1"),
            {"replication-factor-below-three": ("topic faulty.two",)},
            NEEDS_REASSIGNMENT,
        ),
        Misconfiguration(
            "a topic without ACLs",
            extra_topic("bare"),
            {"topic-without-acl": ("topic bare",)},
            NEEDS_ACL_DESIGN,
        ),
        Misconfiguration(
            "min ISR equal to the replication factor",
            dynamic_setting(TOPIC, "orders", "min.insync.replicas", "3"),
            {"min-isr-blocks-writes": ("topic orders",)},
        ),
        Misconfiguration(
            "unclean elections of a topic",
            dynamic_setting(TOPIC, "orders", "unclean.leader.election.enable", "true"),
            {"unclean-leader-election-enabled": ("topic orders",)},
        ),
        Misconfiguration(
            "unlimited retention",
            dynamic_setting(TOPIC, "orders", "retention.ms", "-1"),
            {"retention-unbounded": ("topic orders",)},
        ),
        Misconfiguration(
            "segments that outlive the retention",
            extra_topic("faulty.slow", retention_ms="86400000", segment_ms="172800000"),
            {"topic-segment-retention-mismatch": ("topic faulty.slow",)},
        ),
        Misconfiguration(
            "a dynamic override on one broker",
            dynamic_setting(BROKER, "1", "num.io.threads", "4"),
            {"dynamic-config-shadows-static": ("broker 1",)},
        ),
        Misconfiguration(
            "everybody may read",
            extra_acls(allow_acl(ANY_USER, "READ", "TOPIC", "orders")),
            {"acl-wildcard-principal": ("acl allow User:* read topic orders",)},
            NEEDS_ACL_DESIGN,
        ),
        Misconfiguration(
            "an ACL for a host name",
            extra_acls(allow_acl("User:shop", "WRITE", "TOPIC", "orders", host="shop.test")),
            {"acl-ineffective-host": ("acl allow User:shop write topic orders from shop.test",)},
        ),
        Misconfiguration(
            "a consumer that may join no group",
            extra_acls(allow_acl("User:shop", "READ", "TOPIC", "orders")),
            {"acl-consumer-without-group": ("principal User:shop",)},
            NEEDS_ACL_DESIGN,
        ),
        Misconfiguration(
            "a group that lags",
            lagging_group,
            {"consumer-group-behind": ("group billing",)},
            NEEDS_CONSUMERS,
        ),
    ],
    "settings of all brokers": [
        Misconfiguration(
            "unclean elections as a dynamic default",
            cluster_default("unclean.leader.election.enable", "true"),
            {
                "unclean-leader-election-enabled": (
                    "topic orders, topic payments and topics using broker defaults",
                )
            },
        ),
        Misconfiguration(
            "unlimited retention as a dynamic default",
            cluster_default("log.retention.ms", "-1"),
            {
                "retention-unbounded": (
                    "topic orders, topic payments and topics using broker defaults",
                )
            },
        ),
        Misconfiguration(
            "a dynamic min ISR below that of the files",
            cluster_default("min.insync.replicas", "1", original="2"),
            {
                "min-isr-too-low": (
                    "topic __consumer_offsets, topic orders, topic payments and "
                    "topics using broker defaults",
                ),
                "dynamic-config-shadows-static": ("brokers 1, 2 and 3",),
            },
        ),
        Misconfiguration(
            "everybody may change the cluster",
            extra_acls(allow_acl(ANY_USER, "ALTER", "BROKER", "kafka-cluster")),
            {"acl-wildcard-principal": ("acl allow User:* alter cluster kafka-cluster",)},
            NEEDS_ACL_DESIGN,
        ),
        Misconfiguration(
            "a one-letter prefix",
            extra_acls(allow_acl("User:shop", "WRITE", "TOPIC", "o", pattern="PREFIXED")),
            {"acl-overbroad-resource": ("acl allow User:shop write topic prefix o",)},
            NEEDS_ACL_DESIGN,
        ),
    ],
    "low min ISR and broad ACLs": [
        Misconfiguration(
            "one replica in sync is enough",
            dynamic_setting(TOPIC, "orders", "min.insync.replicas", "1"),
            {"min-isr-too-low": ("topic orders",)},
        ),
        Misconfiguration(
            "a broker with a different retention",
            dynamic_setting(BROKER, "1", "log.retention.ms", "1209600000"),
            {"config-drift": ("log.retention.ms of",)},
        ),
        Misconfiguration(
            "a service that may write every topic",
            extra_acls(allow_acl("User:shop", "WRITE", "TOPIC", "*")),
            {"acl-overbroad-resource": ("acl allow User:shop write topic *",)},
            NEEDS_ACL_DESIGN,
        ),
        Misconfiguration(
            "a service that has all cluster permissions",
            extra_acls(allow_acl("User:shop", "ALL", "BROKER", "kafka-cluster")),
            {"acl-overbroad-resource": ("acl allow User:shop all cluster kafka-cluster",)},
            NEEDS_ACL_DESIGN,
        ),
        Misconfiguration(
            "a group without members",
            abandoned_group,
            {"consumer-group-abandoned": ("group billing",)},
            NEEDS_CONSUMERS,
        ),
        Misconfiguration(
            "a certificate that expires in a week",
            expiring_certificate,
            {"certificate-expiring": ("endpoint 127.0.0.1:",)},
            NEEDS_CERTIFICATE,
        ),
    ],
    "the file of a broker": [
        Misconfiguration(
            "a broker that gives new topics one replica",
            edit_properties(default__replication__factor="1"),
            {
                "replication-factor-below-two": ("topics using broker defaults",),
                "config-drift": ("default.replication.factor of",),
            },
            NEEDS_FILE_EDIT,
        ),
        Misconfiguration(
            "a broker without a rack",
            edit_properties(broker__rack=None),
            {"broker-rack-missing": ("cluster ",)},
            NEEDS_FILE_EDIT,
        ),
        Misconfiguration(
            "a broker without hostname verification",
            edit_properties(ssl__endpoint__identification__algorithm=""),
            {"tls-hostname-verification-disabled": ("broker 3",)},
            NEEDS_FILE_EDIT,
        ),
        Misconfiguration(
            "a listener with optional client certificates",
            edit_properties(listener__name__brokers__ssl__client__auth="requested"),
            {"tls-listener-without-client-auth": ("listener BROKERS of broker 3",)},
            NEEDS_FILE_EDIT,
        ),
        Misconfiguration(
            "a weak TLS version",
            edit_properties(listener__name__clients__ssl__enabled__protocols="TLSv1.2,TLSv1.1"),
            {"tls-weak-protocol": ("listener CLIENTS of broker 3",)},
            NEEDS_FILE_EDIT,
        ),
        Misconfiguration(
            "a listener that is open to everybody",
            edit_properties(
                listeners="{listeners},OPEN://0.0.0.0:{port}",
                advertised__listeners="{advertised},OPEN://127.0.0.1:{port}",
                listener__security__protocol__map="{map},OPEN:PLAINTEXT",
            ),
            {
                "client-listener-plaintext": ("listener OPEN of broker 3",),
                "no-client-authentication": ("listener OPEN of broker 3",),
            },
            NEEDS_FILE_EDIT,
        ),
        Misconfiguration(
            "SASL without encryption",
            edit_properties(
                listeners="{listeners},LOGIN://0.0.0.0:{port}",
                advertised__listeners="{advertised},LOGIN://127.0.0.1:{port}",
                listener__security__protocol__map="{map},LOGIN:SASL_PLAINTEXT",
                **{"listener.name.login.scram-sha-512.sasl.jaas.config": SCRAM_JAAS},
            ),
            {"sasl-over-plaintext": ("listener LOGIN of broker 3",)},
            NEEDS_FILE_EDIT,
        ),
        Misconfiguration(
            "a certificate for another host",
            listener_with_certificate("HOST", host="kafka.example.com"),
            {"certificate-host-mismatch": ("endpoint 127.0.0.1:",)},
            NEEDS_CERTIFICATE,
        ),
        Misconfiguration(
            "data in /tmp",
            temporary_log_directory,
            {"log-dirs-in-tmp": ("directory /tmp/kafkalint-fault",)},
            NEEDS_FILE_EDIT,
        ),
    ],
    "other edits of the broker's file": [
        Misconfiguration(
            "a broker that auto-creates topics",
            edit_properties(auto__create__topics__enable="true"),
            {
                "auto-create-topics-enabled": ("broker 3",),
                "config-drift": ("auto.create.topics.enable of",),
            },
            NEEDS_FILE_EDIT,
        ),
        Misconfiguration(
            "two brokers in one rack",
            edit_properties(broker__rack="rack-1"),
            {"brokers-in-too-few-zones": ("cluster ",), "cannot-lose-one-zone": ("cluster ",)},
            NEEDS_FILE_EDIT,
        ),
        Misconfiguration(
            "an anonymous super user",
            edit_properties(
                listeners="{listeners},OPEN://127.0.0.1:{port}",
                listener__security__protocol__map="{map},OPEN:PLAINTEXT",
                super__users="User:CN=broker;User:CN=controller;User:admin;User:ANONYMOUS",
            ),
            {
                "anonymous-may-administer": ("cluster ",),
                "client-listener-plaintext": ("listener OPEN of broker 3",),
                "no-client-authentication": ("listener OPEN of broker 3",),
            },
            NEEDS_FILE_EDIT,
        ),
    ],
    "a broker and a controller are down": [
        Misconfiguration(
            "a broker and a controller that are down",
            nodes_down(3, 103),
            {"broker-down": ("broker 3",), "quorum-voter-behind": ("voter 103",)},
            NEEDS_REPAIR,
        ),
    ],
    "two brokers are down": [
        Misconfiguration(
            "two brokers that are down",
            nodes_down(2, 3),
            {
                "broker-down": ("brokers 2 and 3",),
                "partition-unhealthy": ("refusing partitions",),
            },
            NEEDS_REPAIR,
        ),
    ],
    "a disk is broken": [
        Misconfiguration(
            "a disk that is broken",
            broken_disk,
            {"log-directory-offline": ("directory ",)},
            NEEDS_REPAIR,
        ),
    ],
}


@pytest.fixture(scope="module")
def hardened(newest_kafka: Kafka, persistent_directory: Path) -> Iterator[HardenedCluster]:
    with hardened_cluster(newest_kafka, persistent_directory) as hardened:
        _commit_end_offsets(hardened)
        yield hardened
    count = sum(map(len, MISCONFIGURATION_GROUPS.values()))
    add_to_summary(
        f"Kafka {newest_kafka.release}: a hardened cluster, with {count} injected misconfigurations"
    )


@pytest.fixture(scope="module")
def baseline(hardened: HardenedCluster) -> frozenset[FindingKey]:
    hardened.cluster.wait_until_in_sync()
    return findings_of(hardened.admin)


def test_hardened_cluster_has_no_serious_findings(hardened: HardenedCluster) -> None:
    report = audit_running(hardened.admin)
    serious = [finding.rule.id for finding in report.active if finding.severity >= Severity.MEDIUM]
    assert serious == []
    assert [notice for notice in report.notices if notice.kind != "skipped"] == []


@pytest.mark.parametrize("user", ["billing", "shop"])
def test_limited_permissions_cause_no_false_findings(hardened: HardenedCluster, user: str) -> None:
    report = audit_running({**hardened.admin, "sasl.username": user})
    assert finding_keys(report) == set()
    assert report.incomplete


def test_snapshot_contains_no_secret(hardened: HardenedCluster) -> None:
    assert PASSWORD not in repr(snapshot_of(hardened.admin))


@pytest.mark.parametrize(
    "misconfigurations", MISCONFIGURATION_GROUPS.values(), ids=MISCONFIGURATION_GROUPS
)
def test_misconfigurations_are_found_and_fixed_without_side_effects(
    hardened: HardenedCluster,
    baseline: frozenset[FindingKey],
    misconfigurations: list[Misconfiguration],
    tools: Tools,
) -> None:
    manual_misconfigurations = [
        misconfiguration for misconfiguration in misconfigurations if misconfiguration.manual_reason
    ]
    with injected(misconfigurations, hardened):
        report = audit_until(hardened, lambda keys: is_expected(keys - baseline, misconfigurations))
        findings = finding_keys(report)
        fix_commands = {
            misconfiguration.name: printed_commands(
                report, caused_by(misconfiguration, findings - baseline)
            )
            for misconfiguration in misconfigurations
        }
        for command in dict.fromkeys(chain.from_iterable(fix_commands.values())):
            tools.run(command)
        hardened.cluster.wait_for_metadata()
        fixed = audit_until(
            hardened, lambda keys: is_expected(keys - baseline, manual_misconfigurations)
        )
    undone = audit_until(hardened, lambda keys: keys == baseline)

    assert is_expected(findings - baseline, misconfigurations), sorted(findings - baseline)
    assert baseline <= findings
    without_commands = {name for name, commands in fix_commands.items() if not commands}
    assert without_commands == {
        misconfiguration.name for misconfiguration in manual_misconfigurations
    }
    remaining = finding_keys(fixed) - baseline
    assert is_expected(remaining, manual_misconfigurations), (fix_commands, sorted(remaining))
    assert finding_keys(undone) == baseline


@contextmanager
def injected(
    misconfigurations: list[Misconfiguration], hardened: HardenedCluster
) -> Iterator[None]:
    """Inject all misconfigurations, restarting broker 3 if any of them edits its properties."""
    node = hardened.cluster.nodes[3]
    original = dict(node.properties)
    with ExitStack() as stack:
        for misconfiguration in misconfigurations:
            stack.enter_context(contextmanager(misconfiguration.inject)(hardened))
        needs_restart = node.properties != original
        if needs_restart:
            _restart_broker_3(hardened)
        yield
        if needs_restart:
            node.properties = original
            _restart_broker_3(hardened)


def printed_commands(report: Report, findings: Container[FindingKey]) -> list[str]:
    """Return the report's fix commands for the findings, except read-only `describe` commands."""
    commands = [
        command.text
        for finding in report.active
        if FindingKey(finding.rule.id, finding.subject) in findings
        for command in finding.solution.commands
    ]
    return [command for command in dict.fromkeys(commands) if "describe" not in command]


def caused_by(
    misconfiguration: Misconfiguration, findings: Iterable[FindingKey]
) -> frozenset[FindingKey]:
    """Return the findings that a misconfiguration is expected to cause."""
    return frozenset(
        finding
        for finding in findings
        if finding.subject.startswith(misconfiguration.expected.get(finding.rule, ()))
    )


def is_expected(
    findings: frozenset[FindingKey], misconfigurations: Iterable[Misconfiguration]
) -> bool:
    """Return whether the findings are exactly those that the misconfigurations must cause."""
    is_complete = all(
        any(finding.rule == rule and finding.subject.startswith(prefix) for finding in findings)
        for misconfiguration in misconfigurations
        for rule, prefixes in misconfiguration.expected.items()
        for prefix in prefixes
    )
    explained = frozenset().union(
        *(caused_by(misconfiguration, findings) for misconfiguration in misconfigurations)
    )
    return is_complete and findings == explained


def audit_until(
    hardened: HardenedCluster, condition: Callable[[frozenset[FindingKey]], bool]
) -> Report:
    """Audit until the findings satisfy a condition or time runs out; return the last report."""
    settings = hardened.directory / "admin.properties"
    settings.write_text(java_properties(hardened.admin))
    connection = replace(connection_settings(hardened.admin), file=str(settings))
    deadline = time.monotonic() + WAIT_SECONDS
    while True:
        report = audit_snapshot(take_snapshot(connection))
        if condition(finding_keys(report)) or time.monotonic() > deadline:
            return report
        time.sleep(0.3)


@pytest.fixture(scope="module")
def fourth_broker(hardened: HardenedCluster) -> None:
    """Add broker 4 to the rack of broker 1."""
    node = hardened_node(4, hardened.directory, hardened.authority, hardened.controllers)
    node.properties["broker.rack"] = "rack-1"
    hardened.cluster.nodes[4] = node
    hardened.cluster.start_nodes([4])


class TestAFourthBroker:
    """These tests must use the shared cluster last: broker 4 stays registered after its kill."""

    def test_replicas_that_share_a_rack_are_found(
        self, hardened: HardenedCluster, baseline: frozenset[FindingKey], fourth_broker: None
    ) -> None:
        topic = NewTopic("faulty.crowded", 2, replica_assignment=[[1, 4, 2], [2, 3, 1]])
        hardened.cluster.create_topics(topic)
        hardened.cluster.wait_until_in_sync()
        findings = findings_of(hardened.admin)
        hardened.cluster.delete_topic("faulty.crowded")
        assert findings - baseline == {("topic-replicas-not-rack-spread", "topic faulty.crowded")}

    def test_a_broker_without_replicas_that_is_gone_is_found(
        self, hardened: HardenedCluster, baseline: frozenset[FindingKey], fourth_broker: None
    ) -> None:
        hardened.cluster.kill(4)
        findings = finding_keys(audit_until(hardened, lambda keys: bool(keys - baseline)))
        assert findings - baseline == {("broker-down", "broker 4")}


def test_an_anonymous_super_user(newest_kafka: Kafka, tmp_path: Path) -> None:
    settings = {
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "super.users": "User:ANONYMOUS",
    }
    with topologies.one_node(newest_kafka, tmp_path, settings) as cluster:
        findings = findings_of(cluster.client_config)
    assert "anonymous-may-administer" in {finding.rule for finding in findings}


def unsecured_node(directory: Path, release: str = "") -> Node:
    """Return a combined node without security that listens on all interfaces."""
    port, controller = free_port(), free_port()
    settings = {
        **topologies.single_node_settings(controller),
        "listeners": f"PLAINTEXT://0.0.0.0:{port},CONTROLLER://{LOOPBACK}:{controller}",
        "advertised.listeners": f"PLAINTEXT://{LOOPBACK}:{port}",
    }
    return Node(1, settings, directory, port, release=release)


def test_unsecured_cluster_is_reported(newest_kafka: Kafka, tmp_path: Path) -> None:
    with topologies.running(Cluster(newest_kafka, [unsecured_node(tmp_path / "node")])) as cluster:
        report = audit_running(cluster.client_config)
    critical = {
        finding.rule.id for finding in report.active if finding.severity is Severity.CRITICAL
    }
    assert critical >= {
        "authorizer-missing",
        "broker-count-below-three",
        "no-client-authentication",
        "quorum-too-small",
        "replication-factor-below-two",
    }
    assert "metadata-version-behind" not in {finding.rule.id for finding in report.active}


def test_unfinalized_upgrade_is_reported(newest_kafka: Kafka, tmp_path: Path) -> None:
    node = unsecured_node(tmp_path / "node", release="4.1")
    with topologies.running(Cluster(newest_kafka, [node])) as cluster:
        report = audit_running(cluster.client_config)
    assert "metadata-version-behind" in {finding.rule.id for finding in report.active}
    assert kafka_version(report.clusters[0]).data == newest_kafka.release.minor
