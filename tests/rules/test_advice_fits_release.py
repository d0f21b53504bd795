"""Fixes mention only versions, settings and resource kinds that the installed release supports."""

import re

import pytest
import yaml
from invocation import audit_files

from kafkalint.engine.findings import Finding
from kafkalint.knowledge import charts, strimzi_operator

pytestmark = pytest.mark.usefixtures("tree")

VERSION_RULES = ("kafka-version-unsupported", "kafka-version-vulnerable")
REJECTIONS = (
    "strimzi-resource-refused",
    "strimzi-api-removed",
    "msk-size-refused",
    "msk-express-conflict",
    "image-withdrawn",
    "image-refuses-to-start",
)
KAFKA_RELEASE = re.compile(r"\b[2-9]\.\d+\.\d+\b")


def findings(files: dict[str, str], *rules: str) -> list[Finding]:
    report = audit_files(files, select=rules, pedantic=True)
    assert report.clusters
    return list(report.findings)


def version_advice(files: dict[str, str]) -> str:
    """Return the first sentence of the only finding about the Kafka version."""
    (finding,) = findings(files, *VERSION_RULES)
    return re.split(r"\.(?:\s|$)", finding.fix)[0]


def assert_accepted(files: dict[str, str]) -> None:
    remaining = findings(files, *VERSION_RULES, *REJECTIONS)
    assert [finding.message for finding in remaining] == []


def strimzi(operator: str, kafka: str, config: dict[str, str] | None = None) -> dict[str, str]:
    """Return the files of a one-broker cluster: ZooKeeper up to Strimzi 0.45, otherwise KRaft."""
    api = f"kafka.strimzi.io/{strimzi_operator.releases()[operator].apis[-1]}"
    pods = {"replicas": 1, "storage": {"type": "ephemeral"}}
    listener = {"name": "plain", "port": 9092, "type": "internal", "tls": False}
    brokers = {"version": kafka, "listeners": [listener], "config": config or {}}
    annotations = {"strimzi.io/kraft": "enabled", "strimzi.io/node-pools": "enabled"}
    resources: list[dict[str, object]] = []
    if strimzi_operator.Operator((operator,)).needs_node_pools:
        metadata = {"name": "orders", "annotations": annotations}
        resources.append({"kind": "Kafka", "metadata": metadata, "spec": {"kafka": brokers}})
        pool = {"name": "all", "labels": {"strimzi.io/cluster": "orders"}}
        spec = {**pods, "roles": ["broker", "controller"]}
        resources.append({"kind": "KafkaNodePool", "metadata": pool, "spec": spec})
    else:
        inline = {"kafka": {**brokers, **pods}, "zookeeper": {**pods}}
        resources.append({"kind": "Kafka", "metadata": {"name": "orders"}, "spec": inline})
    release = {"name": "op", "chart": "strimzi/strimzi-kafka-operator", "version": f"{operator}.0"}
    return {
        "helmfile.yaml": yaml.safe_dump({"releases": [release]}),
        "kafka.yaml": yaml.safe_dump_all({"apiVersion": api, **item} for item in resources),
    }


def bitnami(chart: str) -> dict[str, str]:
    values: dict[str, object] = {"persistence": {"enabled": False}, "pdb": {"create": False}}
    if charts.parts(chart) >= (24,):
        values = {"controller": {"replicaCount": 1, **values}}
    release = {"name": "kafka", "chart": "bitnami/kafka", "version": chart, "values": [values]}
    return {"helmfile.yaml": yaml.safe_dump({"releases": [release]})}


def compose(image: str, *, is_kraft: bool = True) -> dict[str, str]:
    environment = {
        "KAFKA_ADVERTISED_LISTENERS": "PLAINTEXT://kafka:9092",
        "KAFKA_ZOOKEEPER_CONNECT": "zk.example.com:2181",
    }
    if is_kraft:
        del environment["KAFKA_ZOOKEEPER_CONNECT"]
        environment |= {
            "CLUSTER_ID": "MkU3OEVBNTcwNTJENDM2Qg",
            "KAFKA_NODE_ID": "1",
            "KAFKA_PROCESS_ROLES": "broker,controller",
            "KAFKA_CONTROLLER_QUORUM_VOTERS": "1@kafka:9093",
            "KAFKA_CONTROLLER_LISTENER_NAMES": "CONTROLLER",
            "KAFKA_LISTENERS": "PLAINTEXT://:9092,CONTROLLER://:9093",
        }
    service = {"image": image, "environment": environment}
    return {"compose.yml": yaml.safe_dump({"services": {"kafka": service}})}


def confluent_operator(tag: str) -> dict[str, str]:
    kafka = {
        "apiVersion": "platform.confluent.io/v1beta1",
        "kind": "Kafka",
        "metadata": {"name": "kafka"},
        "spec": {
            "replicas": 3,
            "image": {"application": f"confluentinc/cp-server:{tag}"},
            "dependencies": {"kRaftController": {"clusterRef": {"name": "quorum"}}},
        },
    }
    return {"kafka.yaml": yaml.safe_dump(kafka)}


def msk(instance_type: str, version: str) -> dict[str, str]:
    resource = f"""
        resource "aws_msk_cluster" "orders" {{
          cluster_name           = "orders"
          kafka_version          = "{version}"
          number_of_broker_nodes = 3
          broker_node_group_info {{
            instance_type  = "{instance_type}"
            client_subnets = ["subnet-1", "subnet-2", "subnet-3"]
          }}
        }}
    """
    return {"main.tf": resource}


def installation_findings(name: str) -> list[Finding]:
    """Return the version findings of a broker that is installed in `/opt/<name>`."""
    unit = f"[Service]\nExecStart=/opt/{name}/bin/kafka-server-start /etc/kafka/server.properties\n"
    settings = "node.id=1\nprocess.roles=broker\ncontroller.quorum.voters=9@quorum:9093\n"
    files = {"kafka.service": unit, "server.properties": f"{settings}log.dirs=/var/lib/kafka\n"}
    return findings(files, *VERSION_RULES)


class TestVersions:
    @pytest.mark.slow
    @pytest.mark.parametrize("operator", strimzi_operator.releases())
    def test_advised_strimzi_and_kafka_run_together(self, operator: str) -> None:
        oldest = strimzi_operator.releases()[operator].kafka[0]

        advice = version_advice(strimzi(operator, oldest))

        (kafka,) = KAFKA_RELEASE.findall(advice)
        named_operators = re.findall(r"Strimzi (?:to )?(\d+\.\d+)", advice)
        assert_accepted(strimzi([operator, *named_operators][-1], kafka))

    def test_operator_comes_first_only_if_it_runs_the_present_version(self) -> None:
        assert version_advice(strimzi("1.2", "4.3.1")).startswith("Upgrade Strimzi to 1.3.1 first")
        assert findings(strimzi("1.3", "4.3.1"), *REJECTIONS) == []
        assert "in turns" in version_advice(strimzi("1.0", "4.1.1"))

    def test_advice_names_the_operator_patch_that_added_the_version(self) -> None:
        advice = version_advice(strimzi("1.3", "4.3.1"))
        assert advice.startswith("Upgrade Strimzi to 1.3.1 if it is older")

    def test_operator_beyond_the_data_gets_no_version(self) -> None:
        files = strimzi("1.3", "4.3.1")
        files["helmfile.yaml"] = files["helmfile.yaml"].replace("1.3.0", "7.0.0")
        assert not re.search(r"\d", version_advice(files))

    @pytest.mark.parametrize(
        ("instance_type", "version", "offered"),
        [
            ("express.m7g.large", "3.6.0", "3.8.x, 3.9.x"),
            ("kafka.m7g.large", "3.6.0", "3.8.x, 3.9.x"),
            (
                "kafka.m7g.large",
                "3.7.x.kraft",
                "3.8.x.kraft, 3.9.x.kraft, 4.0.x.kraft, 4.1.x.kraft",
            ),
        ],
    )
    def test_msk_accepts_each_advised_version(
        self, instance_type: str, version: str, offered: str
    ) -> None:
        assert version_advice(msk(instance_type, version)).endswith(f"({offered})")
        for advised in offered.split(", "):
            assert_accepted(msk(instance_type, advised))

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("image", "is_kraft", "advice", "tag"),
        [
            ("apache/kafka:4.2.2", True, "Kafka 4.3.2", "4.3.2"),
            ("apache/kafka:3.9.1", True, "Kafka 4.3.2", "4.3.2"),
            ("confluentinc/cp-kafka:7.5.0", True, "Confluent Platform 8.4", "8.4.0"),
            ("confluentinc/cp-server:7.2.0", True, "Confluent Platform 7.9", "7.9.0"),
            ("confluentinc/cp-kafka:6.2.0", False, "Confluent Platform 7.9", "7.9.0"),
            ("confluentinc/cp-enterprise-kafka:7.5.0", True, "Confluent Platform 7.9", "7.9.0"),
        ],
    )
    def test_image_has_the_advised_version(
        self, image: str, is_kraft: bool, advice: str, tag: str
    ) -> None:
        assert version_advice(compose(image, is_kraft=is_kraft)) == f"Upgrade to {advice}"
        repository, _, _ = image.partition(":")
        assert_accepted(compose(f"{repository}:{tag}", is_kraft=is_kraft))

    def test_confluent_operator_follows_confluent_platform(self) -> None:
        assert "Confluent Platform 8.4" in version_advice(confluent_operator("7.4.0"))
        assert_accepted(confluent_operator("8.4.0"))
        assert_accepted(confluent_operator("7.9.0"))

    @pytest.mark.parametrize(
        ("old", "advice", "new"),
        [
            ("kafka_2.13-3.9.1", "Kafka 4.3.2", "kafka_2.13-4.3.2"),
            ("confluent-7.4.0", "Confluent Platform 8.4", "confluent-8.4.0"),
        ],
    )
    def test_host_keeps_its_distribution(self, old: str, advice: str, new: str) -> None:
        (finding,) = installation_findings(old)
        assert finding.fix.startswith(f"Upgrade to {advice}")
        assert installation_findings(new) == []

    @pytest.mark.parametrize(
        "files",
        [
            compose("bitnamilegacy/kafka:3.9.0"),
            compose("wurstmeister/kafka:2.13-2.8.1", is_kraft=False),
            compose("quay.io/debezium/kafka:2.5", is_kraft=False),
            bitnami("32.4.3"),
        ],
    )
    def test_no_version_is_named_without_a_known_fix(self, files: dict[str, str]) -> None:
        assert not re.search(r"\d", version_advice(files))

    def test_newer_setting_needs_a_newer_operator(self) -> None:
        files = strimzi("0.33", "3.4.0", {"log.message.timestamp.after.max.ms": "3600000"})
        (finding,) = findings(files, "key-not-in-version")
        assert "upgrade to Strimzi 0.38 and then to Kafka 3.6.0" in finding.fix


class TestKeysAndKinds:
    @pytest.mark.slow
    @pytest.mark.parametrize(
        "chart", ["11.8.0", "14.9.3", "18.0.4", "22.1.5", "26.8.5", "31.5.0", "32.4.3"]
    )
    def test_chart_has_every_advised_value(self, chart: str) -> None:
        installed = charts.chart(charts.BITNAMI, chart)
        advice = "\n".join(finding.fix for finding in findings(bitnami(chart)))

        top_level_values = set(re.findall(r"^    (\w+):", advice, re.MULTILINE))

        assert len(top_level_values) > 2
        assert [value for value in top_level_values if installed.ignores(value)] == []
        assert ("SASL_SSL" in advice) == (installed.newest >= (24,))
        assert ("allowInsecureImages" in advice) == (installed.newest >= (31, 1))

    def test_advised_protocol_encrypts_the_listener_of_an_old_chart(self) -> None:
        rule = "client-listener-plaintext"
        (finding,) = findings(bitnami("18.0.4"), rule)
        values = yaml.safe_load(finding.fix.split("\n\n")[1])
        release = {"name": "kafka", "chart": "bitnami/kafka", "version": "18.0.4"}
        helmfile = yaml.safe_dump({"releases": [{**release, "values": [values]}]})

        assert values == {"auth": {"clientProtocol": "sasl_tls"}}
        assert findings({"helmfile.yaml": helmfile}, rule) == []

    def test_old_operator_is_advised_nothing_that_its_crds_lack(self) -> None:
        files = strimzi("0.26", "3.0.0", {"log.dirs": "/data"})
        files["kafka.yaml"] = files["kafka.yaml"].replace("replicas: 1", "replicas: 2")

        advice = "\n".join(finding.fix for finding in findings(files))

        assert "spec.kafka.replicas" in advice
        assert "spec.kafka.storage" in advice
        assert not re.search(r"KafkaNodePool|node pool|matchLabelKeys|metadataVersion", advice)
