"""The model and the findings of Amazon MSK clusters, built from in-memory resources."""

from typing import Any

import pytest
from cloud_stacks import (
    COMPLIANT_PROPERTIES,
    compliant_msk,
    only_cluster,
    ref,
    stack,
    supporting_resources,
    var,
)

from kafkalint.checks.settings.keys import written_settings
from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Origin, Provenance, Span, Value, known, unknown
from kafkalint.engine import evaluation
from kafkalint.engine.rules import catalogue, vocabulary
from kafkalint.interpreters.stacks.assembled_text import LocatedText
from kafkalint.model import Cluster, Node
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import broker_count
from kafkalint.model.facts.racks import rack, zone_count, zone_sizes
from kafkalint.model.facts.settings import effective, is_set
from kafkalint.model.facts.topics import topics
from kafkalint.readers.cloud.platforms import clusters

vocabulary.load()

SECRET_VERSION = (
    "aws_secretsmanager_secret_version",
    "app",
    {
        "secret_id": ref("aws_secretsmanager_secret.app", "id"),
        "secret_string": '{"username": "app", "password": "hunter2horse"}',
    },
)


def msk(properties: str | None = COMPLIANT_PROPERTIES, **changes: Any) -> Cluster:
    return only_cluster(stack(*supporting_resources(properties), compliant_msk(**changes)))


def msk_with(*resources: tuple[str, str, dict[str, Any]]) -> Cluster:
    return only_cluster(stack(*supporting_resources(), compliant_msk(), *resources))


def evaluate(cluster: Cluster, environment: str = "production") -> evaluation.Evaluation:
    return evaluation.evaluate([cluster], catalogue.load((), (), ()), environment)


def rule_ids(result: evaluation.Evaluation) -> set[str]:
    return {finding.rule.id for finding in result.findings}


def listener_protocols(node: Node) -> dict[str, str]:
    return {listener.name: listener.protocol.or_else("?") for listener in listeners(node)}


class TestCompliantCluster:
    """An MSK cluster that follows all recommendations has no findings or undecided checks."""

    def test_has_no_findings(self) -> None:
        assert rule_ids(evaluate(msk())) <= {"alert-missing-recommended"}

    def test_everything_is_decided(self) -> None:
        left = [item for item in evaluate(msk()).undecided if not item.rule.id.startswith("alert-")]
        assert left == []

    @pytest.mark.parametrize("environment", ["production", "test", "development", "large-scale"])
    def test_in_every_environment(self, environment: str) -> None:
        assert not any(f.severity.name == "CRITICAL" for f in evaluate(msk(), environment).findings)

    def test_express_brokers_need_no_more(self) -> None:
        group = {
            "instance_type": "express.m7g.large",
            "client_subnets": [ref(f"aws_subnet.{zone}", "id") for zone in "abc"],
        }
        cluster = msk(None, broker_node_group_info=[group], configuration_info=None)
        assert cluster.platform == "msk-express"
        assert rule_ids(evaluate(cluster)) <= {"alert-missing-recommended"}


class TestBrokers:
    def test_broker_zone_follows_its_subnet(self) -> None:
        cluster = msk(number_of_broker_nodes=6)
        assert [node.name for node in cluster.nodes] == [f"broker {n}" for n in range(1, 7)]
        zones = [rack(node).data for node in cluster.nodes]
        assert zones == ["eu-central-1a", "eu-central-1b", "eu-central-1c"] * 2

    def test_brokers_run_on_separate_hosts(self) -> None:
        hosts = {node.host.data for node in msk().nodes}
        assert len(hosts) == 3

    def test_external_subnet_counts_as_a_zone(self) -> None:
        group = {"client_subnets": [var("first"), var("second"), var("third")]}
        cluster = msk(broker_node_group_info=[group])
        assert zone_count(cluster).data == 3

    def test_two_brokers_span_two_zones(self) -> None:
        group = {"client_subnets": var("subnets")}
        cluster = msk(broker_node_group_info=[group], number_of_broker_nodes=2)
        assert zone_count(cluster).data == 2

    def test_empty_subnet_list_counts_as_unknown(self) -> None:
        group = {"client_subnets": (), "instance_type": "kafka.m7g.large"}
        two = msk(number_of_broker_nodes=2, broker_node_group_info=[group])
        six = msk(number_of_broker_nodes=6, broker_node_group_info=[group])
        assert zone_count(two).data == 2
        assert zone_count(six).is_unknown

    @pytest.mark.parametrize(
        ("name", "zones"),
        [("subnet-xxxxxxxx", 3), ("<your subnet>", 3), ("subnet-...", 3), ("subnet-0a1b2c3d", 1)],
    )
    def test_names_that_are_to_be_filled_in_are_not_the_same_subnet(
        self, name: str, zones: int
    ) -> None:
        group = {"client_subnets": tuple(known(name) for _ in range(3))}
        assert zone_count(msk(broker_node_group_info=[group])).data == zones

    def test_six_brokers_may_span_two_or_three_zones(self) -> None:
        group = {"client_subnets": var("subnets")}
        cluster = msk(broker_node_group_info=[group], number_of_broker_nodes=6)
        assert str(zone_count(cluster).reason) == "var.subnets has no value"

    def test_unknown_broker_count_gives_one_group_per_zone(self) -> None:
        cluster = msk(number_of_broker_nodes=var("brokers"))
        assert len(cluster.nodes) == 3
        assert str(broker_count(cluster).reason) == "var.brokers has no value"
        assert zone_sizes(cluster).is_unknown
        assert "cannot-lose-one-zone" not in rule_ids(evaluate(cluster))

    def test_large_broker_count_is_grouped_by_zone(self) -> None:
        cluster = msk(number_of_broker_nodes=90)
        assert len(cluster.nodes) == 3
        assert zone_sizes(cluster).data == {f"eu-central-1{zone}": 30 for zone in "abc"}

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("written", "minor"), [("3.8.x", "3.8"), ("3.7.x.kraft", "3.7"), ("2.8.2.tiered", "2.8")]
    )
    def test_version(self, written: str, minor: str) -> None:
        assert msk(kafka_version=written).nodes[0].version.data == minor

    def test_invalid_version_is_unknown(self) -> None:
        assert msk(kafka_version="String").nodes[0].version.is_unknown


class TestSettings:
    def test_explicit_settings_keep_their_lines(self) -> None:
        node = msk("# ours\nmin.insync.replicas = 2\nnum.partitions=3").nodes[0]
        first = node.settings["min.insync.replicas"].origins[0].line
        assert node.settings["num.partitions"].origins[0].line == first + 1

    def test_omitted_settings_use_msk_defaults(self) -> None:
        value = msk("num.partitions=3").nodes[0].settings["unclean.leader.election.enable"]
        assert (value.data, value.provenance) == ("true", Provenance.PLATFORM)

    def test_replication_defaults_follow_the_zones(self) -> None:
        pair = {"client_subnets": [ref("aws_subnet.a", "id"), ref("aws_subnet.b", "id")]}
        two = msk(None, configuration_info=None, broker_node_group_info=[pair])
        three = msk(None, configuration_info=None)
        for cluster, replicas, least in ((two, "2", "1"), (three, "3", "2")):
            settings = cluster.nodes[0].settings
            assert settings["default.replication.factor"].data == replicas
            assert settings["min.insync.replicas"].data == least

    def test_tiered_storage_elects_no_unclean_leaders(self) -> None:
        settings = msk(None, configuration_info=None, storage_mode="TIERED").nodes[0].settings
        assert settings["unclean.leader.election.enable"].data == "false"

    def test_express_brokers_fix_replication_whatever_is_written(self) -> None:
        group = {"instance_type": "express.m7g.large"}
        cluster = msk("min.insync.replicas=1", broker_node_group_info=[group])
        assert cluster.nodes[0].settings["min.insync.replicas"].data == "2"
        assert cluster.managed is not None
        assert "min.insync.replicas" in cluster.managed.overridden_settings

    def test_external_configuration_makes_keys_unknown(self) -> None:
        cluster = msk(configuration_info=[{"arn": var("arn"), "revision": 1}])
        node = cluster.nodes[0]
        assert effective(node, "min.insync.replicas").is_unknown
        assert effective(node, "inter.broker.listener.name").is_absent

    def test_msk_managed_settings_are_not_explicit(self) -> None:
        group = {"client_subnets": var("subnets"), "instance_type": "kafka.m7g.large"}
        cluster = msk(
            "auto.create.topics.enable=false\n",
            client_authentication=var("how"),
            broker_node_group_info=[group],
            number_of_broker_nodes=var("brokers"),
        )
        node = cluster.nodes[0]
        unclear = {key for key, value in node.settings.items() if value.is_unknown}
        assert {"listener.name.client_secure.ssl.client.auth", "default.replication.factor"} <= (
            unclear
        )
        assert [setting.name for setting in written_settings(cluster)] == [
            "auto.create.topics.enable"
        ]
        assert not is_set(node, "default.replication.factor")
        result = evaluate(cluster)
        assert "msk-config-key-unsupported" not in rule_ids(result)
        assert "msk-config-key-unsupported" not in {item.rule.id for item in result.undecided}

    def test_unknown_value_in_one_line_leaves_the_others_known(self) -> None:
        text = "min.insync.replicas=2\ndefault.replication.factor=${var.rf}\n"
        origins = tuple(Origin("main.tf", Span(n, 1, n, 9)) for n in (40, 41))
        properties: Value[Any] = unknown(verbatim("var.rf has no value"), origins[0])
        properties = properties.with_known_part(LocatedText(text, origins))
        parts = [part for part in supporting_resources(None) if part[0] != "aws_msk_configuration"]
        configuration = ("aws_msk_configuration", "this", {"server_properties": properties})
        settings = only_cluster(stack(*parts, configuration, compliant_msk())).nodes[0].settings
        assert settings["min.insync.replicas"].data == "2"
        assert settings["min.insync.replicas"].origins[0].line == 40
        assert str(settings["default.replication.factor"].reason).endswith("${var.rf} is not known")

    def test_a_map_is_as_good_as_a_text(self) -> None:
        parts = [part for part in supporting_resources(None) if part[0] != "aws_msk_configuration"]
        properties = {
            "server_properties": {"min.insync.replicas": 2, "auto.create.topics.enable": False}
        }
        cluster = only_cluster(
            stack(*parts, ("aws_msk_configuration", "this", properties), compliant_msk())
        )
        settings = cluster.nodes[0].settings
        assert settings["min.insync.replicas"].data == "2"
        assert settings["auto.create.topics.enable"].data == "false"


class TestListeners:
    def test_iam_alone(self) -> None:
        assert listener_protocols(msk().nodes[0]) == {
            "CLIENT_IAM": "SASL_SSL",
            "REPLICATION_SECURE": "SSL",
        }

    def test_default_is_unauthenticated_tls(self) -> None:
        cluster = msk(client_authentication=None, encryption_info=None)
        assert listener_protocols(cluster.nodes[0])["CLIENT_SECURE"] == "SSL"
        assert "tls-listener-without-client-auth" in rule_ids(evaluate(cluster))
        assert "client-listener-plaintext" not in rule_ids(evaluate(cluster))

    def test_empty_block_has_no_effect(self) -> None:
        cluster = msk(client_authentication=[{}])
        assert "tls-listener-without-client-auth" in rule_ids(evaluate(cluster))

    def test_mutual_tls_requires_certificates(self) -> None:
        authorities = {"certificate_authority_arns": ["arn:aws:acm-pca:eu-central-1:1:ca/1"]}
        cluster = msk(client_authentication=[{"tls": [authorities]}])
        assert listener_protocols(cluster.nodes[0])["CLIENT_SECURE"] == "SSL"
        assert "tls-listener-without-client-auth" not in rule_ids(evaluate(cluster))

    @pytest.mark.parametrize("how", ["PLAINTEXT", "TLS_PLAINTEXT"])
    def test_plaintext_clients(self, how: str) -> None:
        transit = {"client_broker": how, "in_cluster": True}
        cluster = msk(encryption_info=[{"encryption_in_transit": [transit]}])
        found = evaluate(cluster)
        assert {"client-listener-plaintext", "no-client-authentication"} <= rule_ids(found)
        assert "inter-broker-plaintext" not in rule_ids(found)

    def test_plaintext_between_brokers(self) -> None:
        transit = {"client_broker": "TLS", "in_cluster": False}
        found = rule_ids(evaluate(msk(encryption_info=[{"encryption_in_transit": [transit]}])))
        assert "inter-broker-plaintext" in found
        assert "client-listener-plaintext" not in found

    def test_public_access_adds_listeners(self) -> None:
        group = {"connectivity_info": [{"public_access": [{"type": "SERVICE_PROVIDED_EIPS"}]}]}
        cluster = msk(broker_node_group_info=[group])
        assert "CLIENT_IAM_PUBLIC" in listener_protocols(cluster.nodes[0])
        assert "msk-public-access" in rule_ids(evaluate(cluster))

    def test_unknown_encryption_is_undecided(self) -> None:
        transit = {"client_broker": var("how")}
        result = evaluate(msk(encryption_info=[{"encryption_in_transit": [transit]}]))
        assert "client-listener-plaintext" not in rule_ids(result)
        assert "client-listener-plaintext" in {item.rule.id for item in result.undecided}


class TestRelatedResources:
    def test_topics(self) -> None:
        topic = (
            "aws_msk_topic",
            "orders",
            {
                "name": "orders",
                "cluster_arn": ref("aws_msk_cluster.this"),
                "partition_count": 6,
                "replication_factor": 2,
                "configs": '{"min.insync.replicas": "2"}',
            },
        )
        cluster = msk_with(topic)
        (declared,) = cluster.declared_topics
        assert (declared.name, declared.partitions.data, declared.replicas.data) == ("orders", 6, 2)
        reported = rule_ids(evaluate(cluster))
        assert {"replication-factor-below-three", "min-isr-blocks-writes"} <= reported
        assert len(topics(cluster)) > 1

    def test_a_topic_of_another_cluster_is_not_its_own(self) -> None:
        other = ("aws_msk_cluster", "other", {"cluster_name": "other", "number_of_broker_nodes": 3})
        topic = ("aws_msk_topic", "t", {"name": "t", "cluster_arn": ref("aws_msk_cluster.other")})
        found = clusters(stack(*supporting_resources(), compliant_msk(), other, topic)).clusters
        owners = [cluster.name for cluster in found if cluster.declared_topics]
        assert owners == ["other"]

    def test_a_password_in_a_secret_is_seen(self) -> None:
        secret = ("aws_secretsmanager_secret", "app", {"name": "AmazonMSK_app", "kms_key_id": "k"})
        cluster = msk_with(secret, SECRET_VERSION)
        assert "secret-in-plaintext" in rule_ids(evaluate(cluster))

    def test_unrelated_secrets_are_ignored(self) -> None:
        secret = ("aws_secretsmanager_secret", "app", {"name": "database"})
        cluster = msk_with(secret, SECRET_VERSION)
        assert cluster.related_services == ()

    def test_alarms(self) -> None:
        alarm = (
            "aws_cloudwatch_metric_alarm",
            "offline",
            {
                "alarm_name": "offline",
                "namespace": "AWS/Kafka",
                "metric_name": "OfflinePartitionsCount",
                "statistic": "Maximum",
                "comparison_operator": "GreaterThanThreshold",
                "threshold": 0,
                "period": 60,
                "evaluation_periods": 1,
                "dimensions": {"Cluster Name": ref("aws_msk_cluster.this", "cluster_name")},
                "alarm_actions": [ref("aws_sns_topic.pager")],
            },
        )
        (alert,) = msk_with(alarm).monitoring.alerts
        assert alert.metric.data == "OfflinePartitionsCount"
        assert (alert.comparison.data, alert.threshold.data) == ("gt", 0.0)
        assert alert.actions.data == ("aws_sns_topic.pager",)

    def test_another_services_alarm_is_not_its_own(self) -> None:
        alarm = (
            "aws_cloudwatch_metric_alarm",
            "cpu",
            {"namespace": "AWS/EC2", "metric_name": "CPU"},
        )
        assert msk_with(alarm).monitoring.alerts == ()


class TestResourcesOfExternalClusters:
    def test_topics_of_a_cluster_that_is_not_here(self) -> None:
        topic = (
            "aws_msk_topic",
            "t",
            {"name": "t", "cluster_arn": var("arn"), "replication_factor": 1},
        )
        cluster = only_cluster(stack(topic))
        assert cluster.nodes == ()
        assert "replication-factor-below-two" in rule_ids(evaluate(cluster))
        assert "no-deletion-protection" not in rule_ids(evaluate(cluster))

    def test_a_policy_for_other_services_makes_no_cluster(self) -> None:
        policy = (
            "aws_iam_policy",
            "s3",
            {"policy": '{"Statement": [{"Effect": "Allow", "Action": "s3:*", "Resource": "*"}]}'},
        )
        assert clusters(stack(policy)).clusters == []

    def test_policy_among_several_clusters_is_reported_once(self) -> None:
        allowed = '{"Statement": [{"Effect": "Allow", "Principal": "*", "Action": "kafka:*"}]}'
        of_one = {"cluster_arn": ref("aws_msk_cluster.this"), "policy": allowed}
        of_any = {"cluster_arn": "arn:aws:kafka:eu-central-1:1:cluster/x/1", "policy": allowed}
        reading = clusters(
            stack(
                compliant_msk(),
                ("aws_msk_serverless_cluster", "other", {"cluster_name": "other"}),
                ("aws_msk_cluster_policy", "one", of_one),
                ("aws_msk_cluster_policy", "any", of_any),
            )
        )
        grants = {
            cluster.name: [grant.name.rpartition(".")[2] for grant in cluster.managed.grants]
            for cluster in reading.clusters
            if cluster.managed
        }
        assert grants == {"orders": ["one"], "other": [], "what these MSK clusters share": ["any"]}


class TestServerless:
    def test_serverless_configuration_is_fixed(self) -> None:
        serverless = (
            "aws_msk_serverless_cluster",
            "this",
            {
                "cluster_name": "orders",
                "client_authentication": [{"sasl": [{"iam": [{"enabled": True}]}]}],
                "guards": {"prevent_destroy": Value(True)},
            },
        )
        result = evaluate(only_cluster(stack(serverless)))
        assert rule_ids(result) == set()
        assert [item.rule.id for item in result.undecided] == ["alert-missing-consumer-lag"]


@pytest.mark.slow
def test_malformed_values_do_not_crash() -> None:
    odd: list[Any] = [None, "text", 7, True, [], {}, [[]], [{"client_broker": {}}], var("x")]
    for argument in compliant_msk()[2]:
        for value in odd:
            if argument != "guards":
                malformed = stack(*supporting_resources(), compliant_msk(**{argument: value}))
                for cluster in clusters(malformed).clusters:
                    evaluate(cluster)


def doubted_by_revision(revision: object, latest: int | None = None, **changes: Any) -> set[str]:
    resources = supporting_resources()
    for resource_type, _, arguments in resources:
        if resource_type == "aws_msk_configuration" and latest:
            arguments["latest_revision"] = latest
    info = [{"arn": ref("aws_msk_configuration.this"), "revision": revision}]
    cluster = only_cluster(stack(*resources, compliant_msk(configuration_info=info, **changes)))
    return {name for caveat in cluster.gaps.caveats for name in caveat.requirements}


@pytest.mark.parametrize(
    ("revision", "latest", "is_doubted"),
    [
        (1, None, False),
        (2, None, True),
        ("3", None, True),
        (ref("aws_msk_configuration.this", "latest_revision"), None, False),
        (4, 4, False),
        (1, 4, True),
    ],
)
def test_revision_may_have_other_settings(
    revision: object, latest: int | None, is_doubted: bool
) -> None:
    expected = {"replication", "min-isr"} if is_doubted else set()
    assert doubted_by_revision(revision, latest) - {"acls"} == expected


@pytest.mark.parametrize(("method", "is_doubted"), [("iam", False), ("scram", True)])
def test_revision_affects_acls_except_with_iam(method: str, is_doubted: bool) -> None:
    doubted = doubted_by_revision(2, client_authentication=[{"sasl": [{method: True}]}])
    assert ("acls" in doubted) is is_doubted
