"""Edits are written at the right location of a file, and follow the file's existing style."""

import json
import re
from collections.abc import Callable, Mapping
from difflib import ndiff
from pathlib import Path
from unittest import mock

import pytest
from directories import Tree
from invocation import Cli
from reports_with_edits import audit_with_edits

from kafkalint import audit
from kafkalint.engine.solutions import Solution
from kafkalint.fixes import proof, rounds, solver

from ..deployments import EVERYTHING

type Fix = Callable[..., dict[str, str]]

RULE = """\
id: house-rule
title: Something that the house does not want
severity: {{production: high, test: high, development: high}}
for: {kind}
require: {require}
message: "{{{variable}.name}} is not as the house wants it"
references: [https://kafka.apache.org/documentation/]
why: The house has had an outage because of it, and does not want another one.
fix:
  summary: Do as the house wants it
{fix}
examples:
  - good: server.properties
    text: broker.id=1
  - bad: server.properties
    text: broker.id=2
"""

TWO_BROKERS = """\
x-broker: &broker
  KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3  # agreed in May
services:
  kafka1:
    image: confluentinc/cp-kafka:7.9.1
    environment:
      <<: *broker
      KAFKA_BROKER_ID: 1
  kafka2:
    image: confluentinc/cp-kafka:7.9.1
    environment:
      <<: *broker
      KAFKA_BROKER_ID: 2
"""


@pytest.fixture
def fix(tree: Tree, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Fix:
    """Return a function that fixes files with a custom rule, and returns each file's changed lines.

    The function takes the files, the rule's `require` expression and the YAML of its fix. These
    tests are about syntax, so the safety review, which rejects many of their edits, is disabled.
    """
    monkeypatch.setattr("kafkalint.fixes.batches.guesses", lambda *_: iter(()))
    monkeypatch.setattr("kafkalint.fixes.review.Reviewer.review", lambda *_: Solution())

    def fix_files(
        files: Mapping[str, str | bytes], require: str, change: str, kind: str = "broker"
    ) -> dict[str, str]:
        rules = tmp_path / "rules" / "house"
        rules.mkdir(parents=True, exist_ok=True)
        text = RULE.format(kind=kind, variable=kind.replace("-", "_"), require=require, fix=change)
        (rules / "house-rule.yaml").write_text(text)
        for path, content in files.items():
            Path(path).parent.mkdir(parents=True, exist_ok=True)
            data = content if isinstance(content, bytes) else content.encode()
            Path(path).write_bytes(data)
        options = {"select": ("house-rule",), "rules_dirs": (str(rules),), "writes": True}
        fixed = rounds.fix(
            lambda contents: audit.audit_with_sources(
                ["."], audit.Options(contents=contents, **options)
            ),
            EVERYTHING,
        )
        return {path: changed_lines(files[path], fixed.contents[path]) for path in fixed.contents}

    return fix_files


def changed_lines(old: str | bytes, new: bytes) -> str:
    """Return the added lines, and the removed lines with a leading "-"."""
    before = old.decode("latin-1") if isinstance(old, bytes) else old.encode().decode("latin-1")
    lines = ndiff(before.splitlines(), new.decode("latin-1").splitlines())
    return "\n".join(line[:1].strip() + line[2:] for line in lines if line[0] in "+-").replace(
        "+", ""
    )


SET_ISR = "  set: {min.insync.replicas: 2}"
WANTS_ISR = 'broker["min.insync.replicas"] == 2'


@pytest.mark.parametrize(
    ("value", "rest", "is_edited"),
    [
        ("&isr 1", "", True),
        ("&isr 1", "  web:\n    image: web:1\n    environment: {REQUIRE_LOGIN: *isr}\n", False),
        ("1", "sops:\n  mac: ENC[AES256_GCM,data:abcd,type:str]\n", False),
    ],
    ids=["anchor", "alias", "signed"],
)
def test_value_stays_where_more_depends_on_it_than_kafka(
    fix: Fix, value: str, rest: str, is_edited: bool
) -> None:
    text = "services:\n  kafka:\n    image: confluentinc/cp-kafka:7.9.1\n    environment:\n"
    text += f"      KAFKA_ZOOKEEPER_CONNECT: zk:2181\n      KAFKA_MIN_INSYNC_REPLICAS: {value}\n"
    assert bool(fix({"compose.yml": text + rest}, WANTS_ISR, SET_ISR)) is is_edited


def test_cluster_wide_setting_is_added_to_shared_block(fix: Fix) -> None:
    text = TWO_BROKERS.replace("      KAFKA_BROKER_ID: 1\n", "").replace(
        "      KAFKA_BROKER_ID: 2\n", ""
    )

    assert fix({"compose.yml": text}, WANTS_ISR, SET_ISR) == {
        "compose.yml": "  KAFKA_MIN_INSYNC_REPLICAS: 2"
    }


def test_editing_one_broker_preserves_shared_settings(fix: Fix) -> None:
    require = 'broker.name != "kafka2" || broker["default.replication.factor"] == 2'
    change = "  set: {default.replication.factor: 2}"

    changed = fix({"compose.yml": TWO_BROKERS}, require, change)

    assert changed == {"compose.yml": "      KAFKA_DEFAULT_REPLICATION_FACTOR: 2"}


def test_new_setting_never_depends_on_a_condition_of_a_template(fix: Fix) -> None:
    text = (
        "{{% if kafka_enable_tls %}}\nssl.client.auth=required\n{}broker.id=1\nlog.dirs=/data\n{}"
    )
    path = "roles/kafka/templates/server.properties.j2"

    outside = fix({path: text.format("{% endif %}\n", "")}, WANTS_ISR, SET_ISR)
    within = fix({path: text.format("", "{% endif %}\n")}, WANTS_ISR, SET_ISR)

    assert (outside, within) == ({path: "min.insync.replicas=2"}, {})


def test_setting_of_brokers_may_reach_controllers_that_share_their_settings(fix: Fix) -> None:
    text = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    listeners: []
    config:
      offsets.topic.replication.factor: 2
"""
    pool = """\
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {{name: {role}s, labels: {{strimzi.io/cluster: orders}}}}
spec: {{replicas: 3, roles: [{role}]}}
"""
    pools = pool.format(role="broker") + pool.format(role="controller")
    change = "  set: {offsets.topic.replication.factor: 3}"

    changed = fix(
        {"kafka.yaml": text + pools}, 'broker["offsets.topic.replication.factor"] == 3', change
    )

    assert changed["kafka.yaml"].splitlines()[1:] == ["      offsets.topic.replication.factor: 3"]


@pytest.mark.slow
def test_first_settings_of_a_kafka_resource_share_a_new_block(fix: Fix) -> None:
    text = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    listeners: []
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: brokers, labels: {strimzi.io/cluster: orders}}
spec: {replicas: 3, roles: [broker, controller]}
"""
    change = "  set: {min.insync.replicas: 2, num.partitions: 3}"

    assert fix({"kafka.yaml": text}, WANTS_ISR, change) == {
        "kafka.yaml": "    config:\n      min.insync.replicas: 2\n      num.partitions: 3"
    }


@pytest.mark.slow
@pytest.mark.parametrize(
    ("chart", "block"),
    [
        ("32.1.3", "  overrideConfiguration:\n    min.insync.replicas: 2"),
        ("26.0.0", "  extraConfig: |\n    min.insync.replicas=2"),
    ],
)
def test_first_chart_setting_uses_version_specific_block(fix: Fix, chart: str, block: str) -> None:
    dependency = f"{{name: kafka, version: {chart}, repository: oci://example.com/bitnamicharts}}"
    files = {
        "Chart.yaml": f"apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies: [{dependency}]\n",
        "values.yaml": "kafka:\n  controller:\n    replicaCount: 3\n  listeners: {}\n",
    }

    assert fix(files, WANTS_ISR, SET_ISR) == {"values.yaml": block}


POD = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  replicas: 1
  serviceName: kafka
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      containers:
        - name: kafka
          image: confluentinc/cp-kafka:7.9.0
          env:
            - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zk:2181"}
            VARIABLE
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("variable", "added"),
    [
        (
            '- name: KAFKA_BROKER_ID\n              value: "1"',
            '            - name: KAFKA_MIN_INSYNC_REPLICAS\n              value: "2"',
        ),
        (
            '- {name: KAFKA_BROKER_ID, value: "1"}',
            '            - {name: KAFKA_MIN_INSYNC_REPLICAS, value: "2"}',
        ),
    ],
)
def test_variable_of_a_pod_is_an_element_with_name_and_value(
    fix: Fix, variable: str, added: str
) -> None:
    text = POD.replace("VARIABLE", variable)

    assert fix({"kafka.yaml": text}, WANTS_ISR, SET_ISR) == {"kafka.yaml": added}


def test_pod_variable_is_removed_with_its_name(fix: Fix) -> None:
    text = POD.replace("VARIABLE", '- name: KAFKA_NUM_PARTITIONS\n              value: "3"')

    changed = fix(
        {"kafka.yaml": text}, 'broker["num.partitions"] == 1', "  unset: [num.partitions]"
    )

    assert changed["kafka.yaml"].split() == [
        *("-", "-", "name:", "KAFKA_NUM_PARTITIONS"),
        *("-", "value:", '"3"'),
    ]


def test_value_in_an_env_file_is_changed_there(fix: Fix) -> None:
    files = {
        "compose.yml": "services: {kafka: {image: apache/kafka:3.9.1, env_file: kafka.env}}",
        "kafka.env": "KAFKA_ZOOKEEPER_CONNECT=zk:2181\nKAFKA_MIN_INSYNC_REPLICAS=1\n",
    }

    assert fix(files, WANTS_ISR, SET_ISR) == {
        "kafka.env": "-KAFKA_MIN_INSYNC_REPLICAS=1\nKAFKA_MIN_INSYNC_REPLICAS=2"
    }


def test_variable_in_a_list_stays_a_variable(fix: Fix) -> None:
    text = TWO_BROKERS + "      KAFKA_LISTENERS: IN://${HOST}:9092,OUT://${HOST}:9093\n"
    change = "  set: {listeners: 'IN://${HOST}:9092,OUT://${HOST}:9094'}"
    require = "broker.name == 'kafka1' || broker.listeners.exists(each, each.port == 9094)"

    changed = fix({"compose.yml": text}, require, change)

    assert changed["compose.yml"].splitlines()[1:] == [
        "      KAFKA_LISTENERS: IN://${HOST}:9092,OUT://${HOST}:9094"
    ]


def test_false_is_quoted_among_the_variables_of_compose(fix: Fix) -> None:
    change = "  set: {auto.create.topics.enable: false}"

    changed = fix(
        {"compose.yml": TWO_BROKERS}, 'broker["auto.create.topics.enable"] == false', change
    )

    assert changed["compose.yml"].split() == ["KAFKA_AUTO_CREATE_TOPICS_ENABLE:", '"false"'] * (
        len(changed["compose.yml"].splitlines())
    )


@pytest.mark.parametrize(
    "text",
    [
        b"\xef\xbb\xbf# A broker\r\nbroker.id=1\r\nzookeeper.connect=zk:2181\r\n",
        b"# caf\xe9\nbroker.id=1\nzookeeper.connect=zk:2181",
    ],
)
def test_byte_order_mark_line_ends_and_old_encodings_stay(fix: Fix, text: bytes) -> None:
    changed = fix({"server.properties": text}, WANTS_ISR, SET_ISR)

    assert changed == {"server.properties": "min.insync.replicas=2"}


MSK = """\
resource "aws_msk_cluster" "orders" {
  cluster_name           = "orders"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
}
"""
STACK = """\
Resources:
  Orders:
    Type: AWS::MSK::Cluster
    Properties:
      ClusterName: orders
      KafkaVersion: 3.9.x
      NumberOfBrokerNodes: 3
"""
PROGRAM = """\
name: orders
runtime: yaml
resources:
  orders:
    type: aws:msk:Cluster
    properties:
      clusterName: orders
      kafkaVersion: 3.9.x
      numberOfBrokerNodes: 3
"""


@pytest.mark.parametrize(
    ("path", "text", "lines"),
    [
        (
            "main.tf",
            MSK,
            """\

  open_monitoring {
    prometheus {
      jmx_exporter {
        enabled_in_broker = true
      }
    }
  }""",
        ),
        (
            "stack.yaml",
            STACK,
            """\
      OpenMonitoring:
        Prometheus:
          JmxExporter:
            EnabledInBroker: true""",
        ),
        (
            "Pulumi.yaml",
            PROGRAM,
            """\
      openMonitoring:
        prometheus:
          jmxExporter:
            enabledInBroker: true""",
        ),
    ],
)
def test_argument_is_added_with_parent_blocks_in_file_syntax(
    fix: Fix, path: str, text: str, lines: str
) -> None:
    change = "  argument: {open_monitoring.prometheus.jmx_exporter.enabled_in_broker: true}"

    assert fix({path: text}, "cluster.managed.open_monitoring", change, "cluster") == {path: lines}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "text", "lines"),
    [
        ("main.tf", MSK, "\n  lifecycle {\n    prevent_destroy = true\n  }"),
        (
            "main.tf",
            MSK.replace("}", "  lifecycle {\n    ignore_changes = [tags]\n  }\n}"),
            "    prevent_destroy = true",
        ),
        ("stack.yaml", STACK, "    DeletionPolicy: Retain\n    UpdateReplacePolicy: Retain"),
        ("Pulumi.yaml", PROGRAM, "    options:\n      protect: true"),
    ],
)
def test_protection_against_deletion_is_written_as_the_tool_has_it(
    fix: Fix, path: str, text: str, lines: str
) -> None:
    change = "  argument: {lifecycle.prevent_destroy: true}"

    assert fix({path: text}, "cluster.managed.deletion_protection", change, "cluster") == {
        path: lines
    }


def test_template_in_json_stays_json(fix: Fix) -> None:
    cluster = {"Type": "AWS::MSK::Cluster", "Properties": {"NumberOfBrokerNodes": 3}}
    text = json.dumps({"Resources": {"Orders": cluster}}, indent=2)
    text = text.replace('": 3', '": 3,\n        "KafkaVersion": "3.9.x"')
    change = "  argument: {enhanced_monitoring: PER_BROKER}"
    require = 'cluster.managed.monitoring_level == "PER_BROKER"'

    changed = fix({"stack.json": text}, require, change, "cluster")

    assert changed == {
        "stack.json": '-        "KafkaVersion": "3.9.x"\n'
        '        "KafkaVersion": "3.9.x",\n'
        '        "EnhancedMonitoring": "PER_BROKER"'
    }


def test_new_volume_is_declared(fix: Fix) -> None:
    text = "services:\n  kafka:\n    image: apache/kafka:3.9.1\n"
    change = '  service: {volumes: "kafka-data:/var/lib/kafka/data"}'

    changed = fix({"compose.yml": text}, "size(broker.container.mounts) > 0", change)

    assert changed["compose.yml"] == (
        "    volumes:\n      - kafka-data:/var/lib/kafka/data\n\nvolumes:\n  kafka-data:"
    )


def test_new_volumes_of_several_brokers_share_a_section(fix: Fix) -> None:
    change = '  service: {volumes: "{broker.name}-data:/var/lib/kafka/data"}'

    changed = fix({"compose.yml": TWO_BROKERS}, "size(broker.container.mounts) > 0", change)

    assert changed["compose.yml"].endswith("\nvolumes:\n  kafka1-data:\n  kafka2-data:")


def test_brokers_that_share_an_anchor_get_volumes_of_their_own(fix: Fix) -> None:
    text = """\
x-kafka: &kafka
  image: apache/kafka:3.9.1
  environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181"}
services:
  kafka1:
    <<: *kafka
  kafka2:
    <<: *kafka
"""
    change = '  service: {volumes: "{broker.name}:/var/lib/kafka/data"}'

    changed = fix({"compose.yml": text}, "size(broker.container.mounts) > 0", change)

    mounts = "    volumes:\n      - kafka{}:/var/lib/kafka/data\n"
    declared = "\nvolumes:\n  kafka1:\n  kafka2:"
    assert changed["compose.yml"] == mounts.format(1) + mounts.format(2) + declared


def test_volume_is_declared_in_braces_too(fix: Fix) -> None:
    text = "services:\n  kafka:\n    image: apache/kafka:3.9.1\nvolumes: {zk: {}}\n"
    change = '  service: {volumes: "kafka-data:/var/lib/kafka/data"}'

    changed = fix({"compose.yml": text}, "size(broker.container.mounts) > 0", change)

    assert changed["compose.yml"].endswith("\nvolumes: {kafka-data: {}, zk: {}}")


def test_named_volume_takes_the_place_of_an_anonymous_one(fix: Fix) -> None:
    text = """\
services:
  kafka:
    image: apache/kafka:3.9.1
    volumes:
      - /var/lib/kafka/data
"""
    change = '  service: {volumes: "kafka-data:/var/lib/kafka/data"}'

    changed = fix({"compose.yml": text}, 'broker.container.mounts[0].kind == "volume"', change)

    assert changed["compose.yml"].startswith(
        "-      - /var/lib/kafka/data\n      - kafka-data:/var/lib/kafka/data"
    )


def test_data_does_not_move_without_its_volume(fix: Fix) -> None:
    """`log.dirs` is not edited if a shared YAML anchor prevents adding a volume per broker."""
    text = TWO_BROKERS.replace("image: confluentinc/cp-kafka:7.9.1", "<<: *service")
    shared = (
        "x-service: &service\n  image: confluentinc/cp-kafka:7.9.1\n  volumes: [./keys:/keys]\n"
    )
    change = """\
  set: {log.dirs: /srv/kafka}
  service: {volumes: "{broker.name}:/srv/kafka"}"""

    assert (
        fix({"compose.yml": shared + text}, 'broker["log.dirs"][0] == "/srv/kafka"', change) == {}
    )


@pytest.mark.slow
def test_brokers_with_one_list_of_volumes_get_none_of_their_own(fix: Fix) -> None:
    text = TWO_BROKERS.replace("image: confluentinc/cp-kafka:7.9.1", "<<: *service")
    shared = (
        "x-service: &service\n  image: confluentinc/cp-kafka:7.9.1\n  volumes: [./keys:/keys]\n"
    )
    change = '  service: {volumes: "{broker.name}:/srv/kafka"}'

    for volumes in ("[./keys:/keys]", "\n    - ./keys:/keys"):
        files = {"compose.yml": shared.replace("[./keys:/keys]", volumes) + text}
        assert fix(files, "size(broker.container.mounts) > 1", change) == {}


def test_edits_variables_that_are_not_settings(fix: Fix) -> None:
    change = '  service: {environment: {KAFKA_HEAP_OPTS: "-Xms4g -Xmx4g"}}'

    require = 'broker.container.variables.exists(v, v.name == "KAFKA_HEAP_OPTS")'

    changed = fix({"compose.yml": TWO_BROKERS}, require, change)

    assert changed == {"compose.yml": '  KAFKA_HEAP_OPTS: "-Xms4g -Xmx4g"'}


def test_setting_of_a_connect_worker_is_its_own_variable(fix: Fix) -> None:
    worker = """\
  connect:
    image: confluentinc/cp-kafka-connect:7.9.1
    environment:
      CONNECT_BOOTSTRAP_SERVERS: kafka1:9092
      CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR: 1
"""
    change = '  set: {"{auxiliary_topic.key}": "{auxiliary_topic.needed}"}'
    require = "auxiliary_topic.replicas >= auxiliary_topic.needed"

    changed = fix({"compose.yml": TWO_BROKERS + worker}, require, change, "auxiliary-topic")

    assert changed["compose.yml"].splitlines()[1:] == [
        "      CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR: 3"
    ]


def test_argument_of_one_pool_is_not_changed_in_another(fix: Fix) -> None:
    pool = """\
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {{name: {role}s, labels: {{strimzi.io/cluster: orders}}}}
spec:
  replicas: 3
  roles: [{role}]
  storage:
    type: persistent-claim
    size: 10Gi
    deleteClaim: {deleted}  # {role}
"""
    kafka = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: orders}
spec: {kafka: {listeners: []}}
"""
    files = {
        "kafka.yaml": kafka,
        "a.yaml": pool.format(role="controller", deleted="true"),
        "b.yaml": pool.format(role="broker", deleted="true"),
    }
    require = 'directory.node.name != "pool brokers" || !directory.is_deleted_with_cluster'

    changed = fix(files, require, "  argument: {deleteClaim: false}", "directory")

    assert changed == {
        "b.yaml": "-    deleteClaim: true  # broker\n    deleteClaim: false  # broker"
    }


def test_large_report_names_the_command_that_shows_the_edits(
    tree: Tree, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(solver, "MAX_RELOAD_BYTES", -1)
    tree({"compose.yml": TWO_BROKERS})
    report = audit_with_edits(["."], audit.Options(select=("auto-create-topics-enabled",)))
    assert report.findings[0].solution.lines() == [
        "manual: `kafkalint fix compose.yml` shows the lines to change"
    ]


@pytest.mark.slow
@pytest.mark.parametrize("writes", [False, True])
def test_only_fix_keeps_verifying_edits_beyond_the_budget(
    tree: Tree, monkeypatch: pytest.MonkeyPatch, writes: bool
) -> None:
    monkeypatch.setattr(solver, "MAX_WASTED_BYTES", 1)
    proves = mock.Mock(return_value=(False, frozenset()))
    monkeypatch.setattr("kafkalint.fixes.proof.verify", proves)
    tree({"compose.yml": TWO_BROKERS})
    options = audit.Options(select=("auto-create-topics-enabled",), writes=writes)
    assert not audit_with_edits(["."], options).findings[0].solution.edits
    assert (proves.call_count > 1) is writes


def test_one_edit_that_fails_among_many_is_found_without_halving(
    tree: Tree, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(proof, "verify", verify := mock.Mock(wraps=proof.verify))
    broker = "broker.id=1\nzookeeper.connect=zk:2181\nadvertised.listeners=PLAINTEXT://a:9092\n"
    broker += "advertised.host.name=a\n{{ key }}={{ value }}\n"
    appender = "log4j.appender.a{0}=org.apache.log4j.DailyRollingFileAppender\n"
    appender += "log4j.appender.a{0}.File=/var/log/kafka/{0}.log\n"
    tree({"server.properties": broker})
    root = "log4j.rootLogger=INFO" + "".join(f", a{number}" for number in range(8)) + "\n"
    tree({"log4j.properties": root + "".join(map(appender.format, range(8)))})
    findings = audit_with_edits(["."], audit.Options(pedantic=True)).findings
    edited = {edit.path for finding in findings for edit in finding.solution.edits}
    assert "log4j.properties" in edited
    assert 1 < verify.call_count <= 4


@pytest.mark.slow
def test_full_report_has_the_edits_of_all_brokers_as_one_set(tree: Tree, cli: Cli) -> None:
    """The report shows one diff, because a diff per broker would repeat Compose's `volumes` key."""
    broker = """\
  kafka{0}:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_NODE_ID: {0}
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@kafka2:9093
      KAFKA_LOG_DIRS: /var/lib/kafka/data
"""
    tree({"compose.yml": "services:\n" + broker.format(1) + broker.format(2)})
    result = cli("check", "--full", "--env", "production", "--select", "data-not-persistent")

    added = re.findall(r"(?m)^ +\+ (.+)", result.stdout)
    assert added[-3:] == ["volumes:", "  kafka1-data:", "  kafka2-data:"]
    assert added.count("volumes:") == 1

    result = cli("check", "--format=html", "--env=production", "--select=data-not-persistent")

    assert re.findall(r'"new">\+ (.+)</', result.stdout) == added
