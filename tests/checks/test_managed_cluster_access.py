"""Access checks for MSK: IAM policies, cluster policies, security groups and SCRAM secrets."""

import pytest

from kafkalint.checks import CheckResult
from kafkalint.checks.listeners.ports import exposes_brokers, port_range
from kafkalint.checks.msk import scram_secret, wildcards
from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Origin, Value, absent, known, unknown
from kafkalint.engine.rules.vocabulary import load
from kafkalint.model.managed import Credential, Grant, Ingress

load()
HERE = Origin("main.tf")
TOPIC = "arn:aws:kafka:eu-central-1:1:topic/orders/0f/"


def grant(*actions: str, resources: tuple[str, ...] = ("*",), **other: object) -> Grant:
    return Grant("statement 1", HERE, actions=known(actions), resources=known(resources), **other)


class TestPolicies:
    @pytest.mark.parametrize("action", ["*", "kafka-cluster:*", "kafka-cluster:WriteData"])
    def test_wildcard_grant_is_reported_as_broad_access(self, action: str) -> None:
        assert wildcards(grant(action)).codes == ["broad-access"]

    @pytest.mark.parametrize("action", ["kafka-cluster:Connect", "kafka-cluster:DescribeTopic"])
    def test_restrictive_policies_are_accepted(self, action: str) -> None:
        assert wildcards(grant(action)) == CheckResult()

    def test_the_control_plane_has_no_other_resource(self) -> None:
        assert wildcards(grant("kafka:GetBootstrapBrokers")) == CheckResult()

    def test_a_prefix_of_topics_is_narrow(self) -> None:
        assert (
            wildcards(grant("kafka-cluster:ReadData", resources=(f"{TOPIC}orders-*",)))
            == CheckResult()
        )

    def test_every_topic_of_a_cluster_is_wide(self) -> None:
        statement = grant("kafka-cluster:ReadData", resources=(f"{TOPIC}*",))
        assert wildcards(statement).codes == ["broad-in-cluster"]

    def test_every_topic_of_every_cluster_is_wider(self) -> None:
        statement = grant(
            "kafka-cluster:ReadData", resources=("arn:aws:kafka:eu-central-1:1:topic/*",)
        )
        assert wildcards(statement).codes == ["broad-access"]

    def test_unknown_resources_are_undecided(self) -> None:
        statement = Grant(
            "s", HERE, actions=known(("kafka-cluster:*",)), resources=unknown(verbatim("var.x"))
        )
        assert wildcards(statement).unknown


class TestClusterPolicies:
    def policy(self, *principals: str, condition: bool = False) -> Grant:
        return Grant(
            "policy",
            HERE,
            kind="cluster-policy",
            principals=known(principals),
            actions=known(("kafka:CreateVpcConnection",)),
            has_condition=known(condition),
        )

    def test_wildcard_principal_is_reported(self) -> None:
        assert wildcards(self.policy("*")).codes == ["any-principal"]

    def test_everybody_of_an_organisation(self) -> None:
        assert wildcards(self.policy("*", condition=True)) == CheckResult()

    def test_one_account(self) -> None:
        assert wildcards(self.policy("arn:aws:iam::123456789012:root")) == CheckResult()


class TestFirewalls:
    def rule(self, cidr: str, first: int, last: int) -> Ingress:
        return Ingress("i", HERE, range=known(cidr), from_port=known(first), to_port=known(last))

    @pytest.mark.parametrize(
        ("cidr", "first", "last", "is_open"),
        [
            ("0.0.0.0/0", 9092, 9092, True),
            ("::/0", 0, 65535, True),
            ("0.0.0.0/0", 443, 443, False),
            ("10.0.0.0/8", 9092, 9098, False),
        ],
    )
    def test_broker_exposure_depends_on_cidr_and_port_range(
        self, cidr: str, first: int, last: int, is_open: bool
    ) -> None:
        assert exposes_brokers(self.rule(cidr, first, last)).data is is_open

    def test_an_unknown_range_matters_only_at_brokers_ports(self) -> None:
        unknown_range: Value[str] = unknown(verbatim("var.cidr"))
        at_brokers = Ingress(
            "i", HERE, range=unknown_range, from_port=known(9092), to_port=known(9092)
        )
        elsewhere = Ingress("i", HERE, range=unknown_range, from_port=known(22), to_port=known(22))
        assert exposes_brokers(at_brokers).is_unknown
        assert exposes_brokers(elsewhere).data is False

    @pytest.mark.parametrize(
        ("zookeeper", "is_open"),
        [(known(True), True), (known(False), False), (absent(), False)],
    )
    def test_zookeeper_ports_matter_only_with_zookeeper(
        self, zookeeper: Value[bool], is_open: bool
    ) -> None:
        rule = Ingress(
            "i",
            HERE,
            range=known("0.0.0.0/0"),
            from_port=known(2181),
            to_port=known(2182),
            zookeeper=zookeeper,
        )
        assert exposes_brokers(rule).data is is_open

    def test_zookeeper_presence_may_be_unknown(self) -> None:
        port, of_unknown = known(2181), unknown(verbatim("var.version has no value"))
        rule = Ingress(
            "i", HERE, range=known("::/0"), from_port=port, to_port=port, zookeeper=of_unknown
        )
        assert str(exposes_brokers(rule).reason) == "var.version has no value"

    @pytest.mark.parametrize(
        ("first", "last", "text"),
        [(0, 65535, "0-65535"), (9094, 9094, "9094"), (9092, 9098, "9092-9098")],
    )
    def test_port_range_is_formatted(self, first: int, last: int, text: str) -> None:
        assert port_range(self.rule("0.0.0.0/0", first, last)) == text


class TestSecrets:
    def secret(self, name: Value[str], key: Value[str]) -> Credential:
        return Credential("s", HERE, label=name, encryption_key=key)

    def test_secret_with_msk_prefix_and_customer_key_passes(self) -> None:
        assert scram_secret(self.secret(known("AmazonMSK_app"), known("key"))) == CheckResult()

    def test_secret_without_msk_prefix_is_reported(self) -> None:
        problem = scram_secret(self.secret(known("app"), unknown(verbatim("var.key"))))
        assert problem.codes == ["name-prefix-missing"]

    def test_missing_customer_managed_key(self) -> None:
        assert scram_secret(self.secret(unknown(verbatim("var.name")), absent())).codes == [
            "default-kms-key"
        ]

    def test_independent_problems_are_all_reported(self) -> None:
        result = scram_secret(self.secret(known("app"), absent()))
        assert result.codes == ["name-prefix-missing", "default-kms-key"]

    def test_unresolved_secret_name_is_unknown(self) -> None:
        assert scram_secret(self.secret(unknown(verbatim("var.name")), known("key"))).unknown
