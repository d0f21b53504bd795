"""kafkalint reads a broker's Java options and JAAS file from the systemd unit that starts it."""

import pytest
from directories import Tree
from invocation import Audit

from kafkalint.audit import Options, read_clusters

BROKER = """\
broker.id=1
zookeeper.connect=zk1:2181
listeners=PLAINTEXT://:9092,SASL_PLAINTEXT://:9093
sasl.enabled.mechanisms=SCRAM-SHA-512
"""
UNIT = (
    "[Service]\n{}\nExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties\n"
)
OPTION = 'Environment="KAFKA_OPTS=-Djava.security.auth.login.config=/etc/kafka/jaas.conf"'
MODULE = " {\n  org.apache.kafka.common.security.scram.ScramLoginModule required;\n};\n"


@pytest.mark.parametrize(
    ("line", "section", "codes"),
    [
        (OPTION, "KafkaServer", []),
        (OPTION, "KafkaClient", ["jaas-section-missing"]),
        ("User=kafka", "KafkaServer", ["jaas-missing"]),
        ("EnvironmentFile=/etc/kafka/options", "KafkaServer", []),
    ],
)
def test_broker_uses_only_the_jaas_file_that_its_unit_passes(
    audit: Audit, line: str, section: str, codes: list[str]
) -> None:
    files = {
        "server.properties": BROKER,
        "kafka.service": UNIT.format(line),
        "jaas.conf": section + MODULE,
    }

    report = audit(files, select=("sasl-mechanism-mismatch",))

    assert [finding.code for finding in report.findings] == codes


@pytest.mark.parametrize(
    ("argument", "applies"),
    [
        ("/etc/kafka/broker-1.properties", True),
        ("-daemon /etc/kafka/broker-%i.properties", True),
        ("/etc/kafka/server.properties", True),
        ("${UNKNOWN}", True),
        ("${CONTROLLER}", False),
        ("/etc/kafka/controller.properties", False),
    ],
)
def test_unit_applies_to_the_file_that_it_starts(tree: Tree, argument: str, applies: bool) -> None:
    unit = (
        "[Service]\nEnvironment=KAFKA_HEAP_OPTS=-Xmx3g CONTROLLER=/etc/controller.properties\n"
        f"MemoryMax=4G\nExecStart=/opt/kafka/bin/kafka-server-start.sh {argument}\n"
    )
    tree({"broker-1.properties": BROKER, "mq.service": unit})

    (node,) = read_clusters(["."], Options())[0][0].nodes

    assert any(option.data == "-Xmx3g" for option in node.jvm_options) == applies
    assert node.memory_limit.is_known == applies
    assert node.restart.is_known == applies
