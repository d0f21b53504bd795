"""Stack outputs that kafkalint recognises by their name, such as `broker_count`."""

import json
import runpy
from collections.abc import Mapping
from pathlib import Path

import pytest
from directories import Tree
from invocation import Cli, run_cli
from stack_outputs import (
    CONFLUENT,
    SERVERLESS,
    arn,
    audit_outputs,
    audit_stdin,
    hosts,
    terraform,
    with_status,
)

from kafkalint.core.requirement_ids import REQUIREMENT_IDS
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status

pytestmark = pytest.mark.usefixtures("tree")

type Values = Mapping[str, object]

IPS = ["10.4.1.7", "10.4.2.7", "10.4.3.7"]
ZONES = ["us-east-2a", "us-east-2b", "us-east-2c"]
MSK = {"bus": arn()}
SECURE_PROPERTIES = """\
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@heron-1.corp.test:9093,2@heron-2.corp.test:9093,3@heron-3.corp.test:9093
listeners=HERON://heron-1.corp.test:9094,EGRET://heron-1.corp.test:9093
listener.security.protocol.map=HERON:SASL_SSL,EGRET:SSL
inter.broker.listener.name=HERON
controller.listener.names=EGRET
sasl.enabled.mechanisms=SCRAM-SHA-512
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
allow.everyone.if.no.acl.found=false
broker.rack=heron
log.dirs=/srv/heron
default.replication.factor=3
offsets.topic.replication.factor=3
min.insync.replicas=2
"""


def ignored(report: Report) -> set[str]:
    """Return the names of the stack outputs that the report warns were not used."""
    names = set()
    for notice in report.notices:
        assert notice.kind == "skipped"
        for reason in notice.find("outputs.not-used").walk():
            if reason.key == "outputs.ignored":
                names.add(str(reason.value("name")))
    return names


def assert_result(values: Values, met: str, not_met: str, not_used: str = "") -> None:
    report = audit_stdin(terraform(values))
    assert with_status(report, Status.MET) == set(met.split())
    assert with_status(report, Status.NOT_MET) == set(not_met.split())
    assert ignored(report) == set(not_used.split())


def requirements() -> dict[str, dict[str, str]]:
    (cluster,) = run_cli("check", "--format=json").json["clusters"]
    return {row["id"]: row for row in cluster["requirements"]}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("values", "met", "not_met"),
    [
        ({"broker_count": 1}, "", "quorum zones"),
        ({"numBrokers": "2"}, "", "quorum zones"),
        ({"cluster-number-of-brokers": 2.0}, "", "quorum zones"),
        ({"brokers": 3, "controller_count": 3}, "quorum", ""),
        ({"brokerPrivateIPs": IPS, "zooKeeperCount": 3}, "quorum", ""),
        ({"kafka_ips": {"a": IPS[:1], "b": IPS[1:]}, "zookeeper_ips": IPS[:2]}, "", "quorum"),
        ({"broker_private_ips": IPS[:2], "broker_public_ips": ["3.8.0.1"]}, "", "quorum zones"),
        ({"broker_ips": {"private": IPS[:2], "public": ["3.8.0.1"]}}, "", "quorum zones"),
        ({"brokers": 3, "zookeeper_connect": "a:2181,b:2181,c:2181/kafka"}, "quorum", ""),
        ({"controller_ip_addresses": IPS[:1]}, "", "quorum"),
        ({"azs": ZONES[:1] * 3}, "", "zones"),
        ({"broker_az_count": 2}, "", "zones"),
        ({"multi_az": "false"}, "", "zones"),
        ({"enable_rack_awareness": False}, "", "zones"),
        ({"brokers": 3, "zones": ZONES, "rack_awareness": True}, "zones", ""),
        ({"brokers": 3, "zones": ZONES, "broker_config": {"broker.rack": "a"}}, "zones", ""),
        ({"brokers": 3, "zones": ZONES, "controller_count": 3}, "quorum", ""),
        ({"replication_factor": 1}, "", "replication min-isr"),
        ({"default_replication_factor": 2}, "replication", "min-isr"),
        ({"replication_factor": 3}, "replication", ""),
        ({"minISR": 1}, "", "min-isr"),
        ({"min_in_sync_replicas": 3, "replication_factor": 3}, "replication", "min-isr"),
        ({"min_insync_replicas": 2, "replication_factor": 3}, "replication min-isr", ""),
        ({"ssl": False}, "", "tls"),
        ({"auth_enabled": False}, "", "authentication"),
        ({"tls": False, "sasl": False}, "", "tls authentication"),
        ({"tls": False, "sasl": True}, "authentication", "tls"),
        ({"tls": True, "auth": False}, "tls", "authentication"),
        ({"enableTLS": "True", "sasl": True, "acl": True}, "tls authentication acls", ""),
        ({"acls_enabled": False}, "", "acls"),
        ({"acls": True, "allow_everyone_if_no_acl_found": True}, "", "acls"),
        ({"security_protocol": "PLAINTEXT"}, "", "tls authentication"),
        ({"security_protocol": "SASL_PLAINTEXT"}, "", "tls"),
        ({"kafka_config": {"listeners": "PLAINTEXT://:9092"}}, "", "tls authentication"),
        (
            {"broker_properties": "listeners=PLAINTEXT://:9092,SSL://:9093"},
            "",
            "tls authentication",
        ),
        ({"kafka_properties": "log.dirs=/tmp/kafka-logs"}, "", "storage"),
        (
            {"server_properties": SECURE_PROPERTIES, "broker_count": 3, "zones": ZONES},
            "quorum zones replication min-isr tls authentication acls storage",
            "",
        ),
    ],
)
def test_names_describe_a_self_managed_cluster(values: Values, met: str, not_met: str) -> None:
    assert_result({"kafka": values}, met, not_met)


def test_zones_stay_unknown_if_one_of_them_may_hold_most_replicas() -> None:
    values = {"brokers": 5, "zones": list("aaabc"), "rack_awareness": True, "replication_factor": 5}

    assert_result({"kafka": values}, "replication", "", "kafka.zones")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("values", "met", "not_met", "not_used"),
    [
        ({"broker_count": 3}, "quorum zones", "", ""),
        ({"broker_count": 6}, "quorum", "", ""),
        ({"broker_count": 6, "azs": ZONES}, "quorum zones", "", ""),
        ({"broker_count": 3, "azs": ZONES[:2]}, "quorum", "zones", ""),
        ({"broker_count": 2, "azs": ZONES}, "", "quorum zones", "azs"),
        ({"brokers": hosts(9096), "azs": ZONES}, "quorum zones", "", ""),
        ({"azs": ZONES}, "", "", "azs"),
        ({"multi_az": True}, "", "", "multi_az"),
        ({"multi_az": False}, "", "zones", ""),
        ({"zookeeper_count": 1, "rack_awareness": False}, "", "", "zookeeper_count rack_awareness"),
        ({"replication_factor": 3, "min_isr": 2}, "replication min-isr", "", ""),
        ({"kafka_config": {"min.insync.replicas": 1}}, "", "min-isr", ""),
        ({"kafka_config": {"default.replication.factor": 3}}, "replication", "", ""),
        ({"tls": False}, "", "tls", ""),
        ({"auth": False}, "", "authentication", ""),
        ({"tls": True, "sasl": True}, "tls authentication", "", ""),
        ({"security_protocol": "PLAINTEXT"}, "", "tls authentication", ""),
        ({"security_protocol": "SASL_SSL"}, "", "", "security_protocol"),
        ({"acls": False}, "", "acls", ""),
        ({"allow_everyone_if_no_acl_found": True}, "", "acls", ""),
        ({"acls": True}, "", "", "acls"),
        ({"acls": True, "allow_everyone_if_no_acl_found": False}, "acls", "", ""),
        ({"summary": {"number_of_broker_nodes": 2}}, "", "quorum zones", ""),
        ({"stack": {"kafka": {"number_of_broker_nodes": 2}}}, "", "quorum zones", ""),
    ],
)
def test_names_complete_an_msk_cluster(
    values: Values, met: str, not_met: str, not_used: str
) -> None:
    assert_result({**MSK, **values}, f"storage {met}", not_met, not_used)


@pytest.mark.parametrize("values", [{"multi_az": False}, {"broker_count": 4, "azs": ZONES}])
def test_names_do_not_prove_that_msk_rejects_a_cluster(values: Values) -> None:
    report = audit_stdin(terraform({**MSK, **values}))
    assert [finding.name for finding in report.findings if finding.impact == "broken"] == []


@pytest.mark.parametrize(
    ("values", "not_used"),
    [
        ({"broker_count": 0, "min_isr": None, "tls": "", "broker_ips": [], "acls": "[secret]"}, ""),
        ({"node_count": 1, "brokers_count": 1, "brokers_per_zone": 1, "kafka_ip": IPS[0]}, ""),
        ({"old_broker_count": 1, "broker_count_max": 1, "brokers": "bus.corp.test:9094"}, ""),
        ({"broker_ips": [IPS[0], ""], "zones": [ZONES[0], None]}, "broker_ips zones"),
        ({"broker_count": True, "tls": "off", "azs": ZONES[0]}, "broker_count tls azs"),
        ({"kafka_config": {"bootstrap.servers": "a:1", "min.insync.replicas": 1}}, "kafka_config"),
        ({"broker_properties": "motd=Welcome\nmax-players=20"}, "broker_properties"),
    ],
)
def test_other_names_and_types_say_nothing(values: Values, not_used: str) -> None:
    assert_result({**MSK, **values}, "storage", "", not_used)


class TestEnclosingObject:
    @pytest.mark.parametrize(
        "key", ["kafka", "mskCluster", "cluster_info", "kafka-security-config", "settings"]
    )
    def test_names_count_in_objects_about_the_cluster(self, key: str) -> None:
        assert_result({**MSK, key: {"min_isr": 1}}, "storage", "min-isr")

    @pytest.mark.parametrize("config", ["min.insync.replicas=1", {"min.insync.replicas": 1}])
    def test_config_in_an_object_called_kafka_holds_properties(self, config: object) -> None:
        assert_result({"kafka": {"config": config}}, "", "min-isr")
        assert not audit_stdin(terraform({"cluster": {"config": config}})).clusters

    def test_config_of_kafka_may_hold_names_instead(self) -> None:
        assert_result({"kafka": {"config": {"broker_count": 1}}}, "", "quorum zones")

    def test_config_of_a_client_holds_no_broker_settings(self) -> None:
        config = {"bootstrap.servers": "a:9094", "min.insync.replicas": 1}
        assert_result({"kafka": {"brokers": 3, "config": config}}, "", "", "kafka.config")

    def test_names_do_not_count_in_other_objects(self) -> None:
        values = {**MSK, "topics": {"audit": {"replication_factor": 1}}}
        assert_result(values, "storage", "", "topics.audit.replication_factor")

    def test_names_describe_the_nearest_cluster(self) -> None:
        values = {
            "east": {"arn": arn("east"), "config": {"min_isr": 1}},
            "west": {"arn": arn("west")},
            "summary": {"cluster_name": "west", "broker_count": 2},
            "replication_factor": 1,
        }
        report = audit_stdin(terraform(values))
        violations = {(x.cluster.name, name) for x in report.findings for name in x.requirements}
        assert violations == {("east", "min-isr"), ("west", "quorum"), ("west", "zones")}
        assert ignored(report) == {"replication_factor"}

    def test_object_with_another_name_is_another_cluster(self) -> None:
        values = {**MSK, "kafka_info": {"cluster_name": "legacy", "broker_count": 1}}
        report = audit_stdin(terraform(values))
        assert {cluster.name for cluster in report.clusters} == {"parcel-scans", "legacy"}
        assert {finding.cluster.name for finding in report.findings} == {"legacy"}

    @pytest.mark.parametrize(
        "cluster",
        [
            SERVERLESS,
            CONFLUENT,
            arn(suffix="s1"),
            {"arn": arn(), "instance_type": "express.m7g.large"},
        ],
    )
    def test_names_do_not_count_for_a_platform_that_fixes_them(self, cluster: object) -> None:
        report = audit_stdin(terraform({"bus": cluster, "kafka_replication_factor": 1}))
        assert not report.findings
        assert ignored(report) == {"kafka_replication_factor"}

    @pytest.mark.parametrize(
        "address",
        [
            "depot.servicebus.windows.net:9093",
            "depot-prod.a.aivencloud.com:12693",
            "bootstrap.depot.us-east1.managedkafka.shop.cloud.goog:9092",
        ],
    )
    def test_names_do_not_count_for_an_unknown_platform(self, address: str) -> None:
        report = audit_stdin(terraform({"kafka_bootstrap": address, "kafka_broker_count": 1}))
        assert not report.clusters
        assert ignored(report) == {"kafka_broker_count"}


class TestOutputsOfOtherServices:
    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("values", "not_met", "not_used"),
        [
            ({"rabbitMqUrl": "x", "broker_count": 1, "min_isr": 1}, "min-isr", "broker_count"),
            ({"pulsar_url": "x", "msk_broker_count": 2}, "quorum zones", ""),
            ({"pulsar_url": "x", "kafka": {"config": {"tls": False}}}, "tls", ""),
            (
                {"cassandra": {"config": {"replication_factor": 1}}},
                "",
                "cassandra.config.replication_factor",
            ),
            ({"id": "arn:aws:rds:us-east-2:1:db:a", "multi_az": False}, "", "multi_az"),
            ({"redis_host": "x", "tls": False, "brokers": 2}, "quorum zones", "tls"),
            ({"eks_name": "x", "summary": {"azs": ZONES[:1]}}, "", "summary.azs"),
            ({"vpc_id": "x", "azs": ZONES[:1], "tls": False}, "tls", "azs"),
            ({"vpc_id": "x", "broker_azs": ZONES[:1]}, "zones", ""),
            ({"bootstrap_brokers_vpc_connectivity_tls": "", "azs": ZONES[:1]}, "zones", ""),
        ],
    )
    def test_name_without_a_prefix_may_have_another_owner(
        self, values: Values, not_met: str, not_used: str
    ) -> None:
        assert_result({**MSK, **values}, "storage", not_met, not_used)

    def test_notice_suggests_a_name_in_the_same_style(self) -> None:
        report = audit_stdin(json.dumps({**MSK, "rabbitmqUrl": "x", "brokerCount": 1}))
        assert [notice.message for notice in report.notices] == [
            "not used: brokerCount (may belong to rabbitmqUrl; call it kafkaBrokerCount)"
        ]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("values", "met", "not_met", "not_used"),
    [
        ({"a": hosts(9096), "broker_count": 1}, "quorum", "", "broker_count"),
        ({"number_of_broker_nodes": 3, "brokers": 2, "azs": 1}, "quorum zones", "", "brokers azs"),
        ({"number_of_broker_nodes": 6, "broker_count": 6}, "quorum", "", ""),
        ({"a": hosts(9094, count=1), "tls": False}, "", "", "tls"),
        ({"client_broker": "TLS", "tls": False}, "", "", "tls"),
        ({"a": hosts(9098, count=1), "acls": False}, "", "", "acls"),
        ({"server_properties": "min.insync.replicas=1", "min_isr": 2}, "", "min-isr", "min_isr"),
        ({"min_isr": 1, "min_insync_replicas": 2}, "", "", "min_isr min_insync_replicas"),
        ({"tls": False, "ssl": True}, "", "", "tls ssl"),
        ({"tls": False, "security_protocol": "SSL"}, "", "", "tls security_protocol"),
        ({"auth": False, "sasl": True}, "", "", "auth sasl"),
        ({"multi_az": False, "azs": ZONES}, "", "", "multi_az azs"),
        ({"sasl": False}, "", "", "sasl"),
        ({"a": hosts(9092, count=1), "tls": True}, "", "tls authentication", "tls"),
        ({"a": hosts(9094, count=1), "tls": True, "auth": True}, "tls", "", "auth"),
        ({"a": hosts(9096), "b": hosts(9098), "auth": True}, "quorum authentication", "", ""),
    ],
)
def test_stronger_evidence_outranks_names_on_msk(
    values: Values, met: str, not_met: str, not_used: str
) -> None:
    assert_result({**MSK, **values}, f"storage {met}", not_met, not_used)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("values", "met", "not_met", "not_used"),
    [
        ({"bootstrap_servers": "a:9094,b:9094,c:9094", "brokers": 1}, "", "", "brokers"),
        ({"broker_ips": IPS, "brokers": 1, "controller_count": 3}, "quorum", "", "brokers"),
        ({"broker_ips": IPS[:1], "brokers": 3}, "", "", "broker_ips brokers"),
        ({"zookeeper_connect": "a:2181", "brokers": 3}, "", "", "zookeeper_connect"),
        ({"zookeeper_connect": "a:1,b:1,c:1", "zookeeper_count": 1}, "", "", "zookeeper_count"),
        ({"allow_everyone_if_no_acl_found": False}, "", "", "allow_everyone_if_no_acl_found"),
        ({"bootstrap_servers": "a:9092", "tls": True, "acls": True}, "acls", "", "tls"),
        ({"kafka_port": 9092, "auth": True}, "", "", "auth"),
        ({"brokers": "a:9093", "brokers_internal": ["a:9094"], "tls": True}, "", "", "tls"),
        ({"brokers": "a:9093", "kafka_ui": "a:8080", "zk": "a:2181", "tls": True}, "tls", "", ""),
        ({"brokers": "PLAINTEXT://a:9093", "tls": True}, "", "", "tls"),
        ({"security_protocol": "SASL_PLAINTEXT", "tls": True}, "", "tls", "tls"),
        ({"broker_config": "listeners=SSL://:9094", "tls": False}, "tls", "", "tls"),
    ],
)
def test_stronger_evidence_outranks_self_managed_names(
    values: Values, met: str, not_met: str, not_used: str
) -> None:
    report = audit_stdin(terraform({"kafka_replication_factor": 3, "kafka": values}))
    assert with_status(report, Status.MET) == {"replication", *met.split()}
    assert with_status(report, Status.NOT_MET) == set(not_met.split())
    assert ignored(report) == {f"kafka.{name}" for name in not_used.split()}


class TestWithoutAnIdentifier:
    @pytest.mark.parametrize(
        "values",
        [
            {"brokerCount": 2, "replicationFactor": 1},
            {"min_isr": 1},
            {"bootstrap_servers": "a:9092", "broker_count": 1},
            {"kafka_zookeeper_count": 1},
            {"kafka_ips": IPS, "zookeeper_count": 1},
        ],
    )
    def test_names_about_kafka_form_a_cluster(self, values: Values) -> None:
        files = {"outputs.json": json.dumps(values)}
        assert [cluster.platform for cluster in audit_outputs(files).clusters] == ["vm"]

    @pytest.mark.parametrize("values", [{"kafka_broker_ips": IPS}, {"kafkaBrokerCount": 3}])
    def test_three_brokers_alone_are_a_cluster_with_unknown_requirements(
        self, values: Values
    ) -> None:
        report = audit_stdin(terraform(values))
        assert with_status(report, Status.UNKNOWN) == set(REQUIREMENT_IDS)
        assert not ignored(report)

    @pytest.mark.parametrize(
        "values",
        [
            {"broker_count": 1},
            {"replication_factor": 1, "tls_enabled": False},
            {"broker_ips": IPS},
            {"kafka_controller_count": 3},
            {"min_isr": 2},
            {"kafka_ip": IPS[0], "zookeeper_count": 1, "azs": ZONES[:1], "tls_enabled": False},
            {"pulsar_url": "x", "broker_count": 1, "replication_factor": 1},
        ],
    )
    def test_other_names_leave_the_audit_incomplete(self, cli: Cli, values: Values) -> None:
        result = cli("check", "--format=json", files={"outputs.json": terraform(values)})

        assert result.status == 3
        report = result.json
        assert not report["clusters"]
        assert any("docs/reference/outputs.md" in x["message"] for x in report["notices"])

    def test_value_alone_is_an_envelope_only_in_requested_files(self) -> None:
        content = json.dumps({"kafka_broker_count": {"value": 1}})
        assert not audit_outputs({"settings.json": content}).clusters
        report = audit_outputs(path="settings.json")
        assert with_status(report, Status.NOT_MET) == {"quorum", "zones"}


class TestReport:
    def test_evidence_cites_names(self, tree: Tree) -> None:
        values = {"kafkaReplicationFactor": 2, "kafkaTlsEnabled": True, "kafkaAcls": False}
        tree({"outputs.json": json.dumps(values)})
        rows = requirements()
        assert rows["tls"]["evidence"] == "stated by `kafkaTlsEnabled`"
        assert "kafkaReplicationFactor" in rows["replication"]["evidence"]
        assert "kafkaReplicationFactor" in rows["min-isr"]["evidence"]
        assert "kafkaAcls" in rows["acls"]["evidence"]

    @pytest.mark.parametrize("start", [MSK, {"kafka_tls": True}])
    def test_following_the_hints_decides_the_requirements(self, tree: Tree, start: Values) -> None:
        answers = {
            "kafka_broker_count": 6,
            "kafka_controller_count": 3,
            "kafka_broker_zones": ZONES,
            "kafka_rack_awareness": True,
            "kafka_replication_factor": 3,
            "kafka_min_insync_replicas": 2,
            "kafka_tls_enabled": True,
            "kafka_authentication_enabled": True,
            "kafka_acls_enabled": True,
            "kafka_allow_everyone_if_no_acl_found": False,
            "kafka_server_properties": "log.dirs=/srv/kafka",
        }
        tree({"outputs.json": terraform(start)})
        hints = " ".join(row["hint"] or "" for row in requirements().values())
        added = {name: value for name, value in answers.items() if f"`{name}`" in hints}
        report = audit_outputs({"outputs.json": terraform({**start, **added})})
        assert with_status(report, Status.UNKNOWN) == {"monitoring"}
        assert not report.findings
        assert not report.notices

    def test_hint_refers_to_a_sensitive_address(self, tree: Tree) -> None:
        values = {"kafka_bootstrap": "heron.corp.test:9092", "min_isr": 1}
        tree({"outputs.json": terraform(values, sensitive=True)})
        hint = requirements()["quorum"]["hint"]
        assert "live --bootstrap $(terraform output -raw kafka_bootstrap)" in hint
        assert "show -json" not in hint

    def test_verbose_lists_other_outputs_by_name(self, cli: Cli) -> None:
        files = {"outputs.json": terraform({**MSK, "min_isr": 2, "login": "heron"})}
        log = cli("check", "--verbose", files=files).stderr
        assert "outputs.json: other outputs: login\n" in log
        assert "heron" not in log


class TestSeveralFiles:
    @pytest.mark.parametrize(
        ("one", "other", "clusters"),
        [
            (arn(), arn(), 1),
            (hosts(9098), arn(), 1),
            (hosts(9098), hosts(9096), 1),
            (CONFLUENT, CONFLUENT, 1),
            (arn(), arn(suffix="5"), 2),
            (arn("depot"), hosts(9098), 2),
            (arn().replace("us-east-2", "us-west-2"), hosts(9098), 2),
            ([arn(), hosts(9098)], hosts(9098).replace("w8r2kd", "k3m9xa"), 2),
        ],
    )
    def test_files_join_by_arn_or_hosts(self, one: object, other: object, clusters: int) -> None:
        files = {"a.json": terraform({"bus": one}), "b.json": terraform({"bus": other})}
        assert len(audit_outputs(files).clusters) == clusters

    def test_files_of_different_environments_stay_separate(self) -> None:
        files = {"dev/a.json": terraform(MSK), "prod/a.json": terraform({"bus": hosts(9098)})}
        assert len(audit_outputs(files).clusters) == 2

    @pytest.mark.slow
    @pytest.mark.parametrize("name", ["broker_count", "number_of_broker_nodes"])
    def test_what_files_state_differently_is_unknown(self, name: str) -> None:
        one = terraform({**MSK, name: 2, "min_isr": 2})
        other = terraform({**MSK, name: 3, "replication_factor": 3})
        report = audit_outputs({"a.json": one, "b.json": other})
        assert with_status(report, Status.MET) == {"storage", "replication", "min-isr"}
        assert not report.findings
        assert ignored(report) == {name}

    def test_third_file_does_not_settle_a_difference(self) -> None:
        counts = {"a.json": 2, "b.json": 3, "c.json": 2}
        files = {
            path: terraform({**MSK, "number_of_broker_nodes": n}) for path, n in counts.items()
        }
        report = audit_outputs(files)
        assert not report.findings
        assert ignored(report) == {"number_of_broker_nodes"}

    def test_configuration_joins_from_another_file(self) -> None:
        configuration = arn().replace(":cluster/", ":configuration/")
        cluster = {"arn": arn(), "configuration_info": {"arn": configuration}}
        exported = {"arn": configuration, "server_properties": "min.insync.replicas=1"}
        report = audit_outputs(
            {"a.json": terraform({"bus": cluster}), "b.json": terraform({"settings": exported})}
        )
        assert with_status(report, Status.NOT_MET) == {"min-isr"}
        assert not report.texts
        assert not report.notices

    def test_configuration_alone_is_no_cluster(self) -> None:
        configuration = arn().replace(":cluster/", ":configuration/")
        values = {"configuration_arn": configuration, "server_properties": "min.insync.replicas=1"}
        report = audit_stdin(terraform(values))
        assert not report.clusters
        assert ignored(report) == {"server_properties"}

    def test_declared_file_is_not_discovered_again(self) -> None:
        declaration = "clusters: {scans: {path: b.json}}"
        files = {"a.json": terraform(MSK), "b.json": terraform(MSK), ".kafkalint.yaml": declaration}
        assert [cluster.id for cluster in audit_outputs(files).clusters] == ["scans"]

    @pytest.mark.parametrize(
        ("address", "readers"),
        [
            ({"kafka_bootstrap_servers": "10.4.1.7:9092"}, ["server.properties"]),
            ({"kafka_ips": IPS}, ["server.properties"]),
            ({"kafka_bootstrap_servers": "10.4.9.9:9092"}, ["outputs", "server.properties"]),
            ({"kafka_bootstrap_servers": "localhost:9093"}, ["outputs", "server.properties"]),
        ],
    )
    def test_broker_file_replaces_outputs_with_its_address(
        self, address: Values, readers: list[str]
    ) -> None:
        broker = "broker.id=1\nlisteners=PLAINTEXT://10.4.1.7:9092,SSL://localhost:9093\n"
        files = {"server.properties": broker, "outputs.json": terraform({**address, "min_isr": 1})}
        assert sorted(cluster.source.reader for cluster in audit_outputs(files).clusters) == readers

    def test_self_managed_outputs_join_by_address(self) -> None:
        one = terraform({"kafka_ips": IPS, "min_isr": 2})
        other = terraform({"kafka_brokers": f"{IPS[0]}:9094", "kafka_replication_factor": 3})
        files = {"a.json": one, "b.json": other}
        assert with_status(audit_outputs(files), Status.MET) == {"replication", "min-isr"}


INSECURE_PROPERTIES = (
    SECURE_PROPERTIES.replace("HERON:SASL_SSL,EGRET:SSL", "HERON:PLAINTEXT,EGRET:PLAINTEXT")
    .replace("/srv/heron", "/tmp/heron")
    .replace("org.apache.kafka.metadata.authorizer.Standard", "test.heron.")
    + "super.users=User:heron;User:ANONYMOUS\nheron=1\ncompression.type=heron\n"
    + "listener.name.heron.ssl.client.auth=none\nssl.key.password=heron\n"
)


class TestSensitiveOutputs:
    @pytest.mark.parametrize("properties", [SECURE_PROPERTIES, INSECURE_PROPERTIES])
    def test_properties_decide_the_same(self, properties: str) -> None:
        values = {"server_properties": properties, "kafka_ips": IPS, "kafka_zones": ZONES}
        public = audit_stdin(terraform(values))
        sensitive = audit_stdin(terraform(values, sensitive=True))
        for status in Status:
            assert with_status(sensitive, status) == with_status(public, status)

    @pytest.mark.slow
    @pytest.mark.parametrize(
        "values",
        [
            {"server_properties": INSECURE_PROPERTIES},
            {"server_properties": SECURE_PROPERTIES, "kafka_brokers": 2},
            {"broker_config": {"zookeeper.connect": "heron:2181/egret", "log.dirs": "egret"}},
            {
                "kafka": {
                    "cluster_name": "heron",
                    "broker_ips": {"heron": "heron.corp.test", "egret": "egret.corp.test"},
                    "zones": ["heron", "egret"],
                    "bootstrap": {"heron": "heron.corp.test:9092"},
                    "tls": "heron",
                    "egret": {"min_isr": 1},
                }
            },
            {"a": {"heron": {"arn": arn("egret"), "heron_redis": 1, "tls": False, "min_isr": 1}}},
            {"a": hosts(9092, "heron"), "kafka_config": INSECURE_PROPERTIES},
            {"a": arn("egret"), "server_properties": INSECURE_PROPERTIES},
            {
                "a": {
                    "cluster_arn": arn(),
                    "name": "heron",
                    "partition_count": 1,
                    "replication_factor": 1,
                }
            },
        ],
    )
    def test_no_format_prints_their_text(self, tree: Tree, cli: Cli, values: Values) -> None:
        tree({"outputs.json": terraform(values, sensitive=True)})
        formats = ("text", "json", "sarif", "markdown", "html")
        options = [f"--format={name}={name}.report" for name in formats]
        options += ["--full", "--edits", "--pedantic", "--show=passed,unknown", "--verbose"]
        result = cli("check", *options)

        assert result.status in (0, 1)
        reports = [Path(f"{name}.report").read_text() for name in formats]
        texts = [result.stdout, result.stderr, *reports]
        lines = "\n".join(texts).lower().splitlines()
        assert [line for line in lines if "heron" in line or "egret" in line] == []


def test_reference_shows_the_table_of_names(checkout: Path) -> None:
    script = runpy.run_path(str(checkout / "maintenance/outputs_page.py"))
    page = (checkout / "docs/reference/outputs.md").read_text(encoding="utf-8")
    assert script["with_tables"](page) == page
