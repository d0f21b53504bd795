"""The exceptions by which a finding of the head is not new, each at its limit."""

import pytest
from checked_changes import CheckChange

SERVER = """\
broker.id={id}
zookeeper.connect=zk.example.com:2181
log.dirs=/srv/kafka
listeners=PLAINTEXT://10.0.0.{id}:9092
"""
UNIT = "[Service]\nExecStart=/opt/kafka/bin/kafka-server-start.sh server.properties\n"
COMPOSE = """\
services:
  kafka:
    image: apache/kafka:{version}
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: A:PLAINTEXT,B:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: A
      KAFKA_LISTENERS: A://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: A://kafka:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    volumes: ["/srv/kafka:/var/lib/kafka/data"]
"""
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus}
spec:
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
  entityOperator: {topicOperator: {}}
  kafka:
    replicas: 3
    storage: {type: persistent-claim, size: 100Gi}
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    config: {default.replication.factor: 3, min.insync.replicas: 2, log.retention.hours: 48}
"""
TOPIC = """\
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: NAME, labels: {strimzi.io/cluster: bus}}
spec: {partitions: 3}
"""


def compose(version: str = "4.4.0", more: str = "") -> dict[str, str]:
    return {"prod/compose.yml": COMPOSE.format(version=version) + more}


def machine(number: int) -> dict[str, str]:
    return {
        f"k{number}/server.properties": SERVER.format(id=number),
        f"k{number}/kafka.service": UNIT,
    }


def custom_rule(kind: str, when: str, require: str, impact: str = "outage") -> dict[str, str]:
    """Return a configuration with the rule `house-rule`."""
    rule = f"id: house-rule\nimpact: {impact}\nfor: {kind}\nmessage: It breaks the convention.\n"
    rule += f"when: '{when}'\nrequire: '{require}'\n"
    return {".kafkalint.yaml": "rules: [house]\n", "house/house-rule.yaml": rule}


class TestAddedTopics:
    IS_DECLARED = 'topic.kind == "declared"'
    KEEPS_A_WEEK = "topic.retention_ms >= 604800000"

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("impact", "hours", "is_new"),
        [("outage", "48", False), ("outage", "72", True), ("broken", "48", True)],
    )
    def test_topic_inherits_only_a_working_and_unchanged_setting(
        self, check_change: CheckChange, impact: str, hours: str, is_new: bool
    ) -> None:
        rule = custom_rule("topic", self.IS_DECLARED, self.KEEPS_A_WEEK, impact)
        head = {
            "kafka.yaml": STRIMZI.replace("48", hours),
            "topic.yaml": TOPIC.replace("NAME", "a"),
        }

        result = check_change({"kafka.yaml": STRIMZI, **rule}, head)

        assert ("house-rule" in result.new_rules) is is_new

    def test_swapped_values_are_changed_settings(self, check_change: CheckChange) -> None:
        rule = custom_rule("topic", self.IS_DECLARED, self.KEEPS_A_WEEK)
        base = STRIMZI.replace("hours: 48", "hours: 48, num.io.threads: 24")
        head = STRIMZI.replace("hours: 48", "hours: 24, num.io.threads: 48")

        result = check_change(
            {"kafka.yaml": base, **rule},
            {"kafka.yaml": head, "topic.yaml": TOPIC.replace("NAME", "a")},
        )

        assert "house-rule" in result.new_rules


class TestTopicsOfOneResource:
    TOPICS = """\
provider "kafka" { bootstrap_servers = ["kafka.example.com:9093"] }
resource "kafka_topic" "all" {
  for_each           = toset([NAMES])
  name               = each.value
  partitions         = 3
  replication_factor = 3
}
"""
    IS_DECLARED = 'topic.kind == "declared"'
    HAS_PREFIX = 'topic.name.startsWith("shop.")'

    def topics(self, *names: str) -> dict[str, str]:
        quoted = ", ".join(f'"{name}"' for name in names)
        return {"prod/main.tf": self.TOPICS.replace("NAMES", quoted)}

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("when", "require", "added", "is_new"),
        [
            (IS_DECLARED, HAS_PREFIX, "scratch", True),
            (IS_DECLARED, HAS_PREFIX, "shop.returns", False),
            (IS_DECLARED, '["shop."].exists(team, topic.name.startsWith(team))', "scratch", True),
            (IS_DECLARED, f"{HAS_PREFIX} || topic.partitions == 1", "scratch", True),
            (IS_DECLARED, f"{HAS_PREFIX} && topic.partitions >= 6", "scratch", True),
            (IS_DECLARED, f"{HAS_PREFIX} && topic.partitions >= 6", "shop.returns", False),
            (HAS_PREFIX, "topic.partitions >= 6", "shop.returns", False),
            (IS_DECLARED, 'is_set(topic["retention.ms"])', "scratch", False),
        ],
    )
    def test_topic_inherits_shared_values_but_no_name(
        self, check_change: CheckChange, when: str, require: str, added: str, is_new: bool
    ) -> None:
        base = self.topics("shop.carts", "orders") | custom_rule("topic", when, require)

        result = check_change(base, self.topics("shop.carts", "orders", added))

        assert ("house-rule" in result.new_rules) is is_new

    def test_second_invalid_name_is_new(self, check_change: CheckChange) -> None:
        result = check_change(self.topics("a b"), self.topics("a b", "c d"))

        assert "topic-definition-invalid" in result.new_rules

    def test_second_topic_without_an_acl_is_new(self, check_change: CheckChange) -> None:
        acl = """\
resource "kafka_acl" "reader" {
  resource_name       = "carts"
  resource_type       = "Topic"
  acl_principal       = "User:shop"
  acl_host            = "*"
  acl_operation       = "Read"
  acl_permission_type = "Allow"
}
"""
        rule = custom_rule("topic", self.IS_DECLARED, "topic.is_named_by_acl")
        base = self.topics("orders") | rule | {"prod/acls.tf": acl}

        result = check_change(base, self.topics("orders", "returns"))

        assert "house-rule" in result.new_rules


class TestCopiesOnEachHost:
    RULE = custom_rule("related-service", 'related_service.role == "host"', "false")

    def test_added_machine_brings_one_copy(self, check_change: CheckChange) -> None:
        result = check_change(machine(1) | machine(2) | self.RULE, machine(3))

        assert "house-rule" not in result.new_rules

    def test_copy_without_an_added_machine_is_new(self, check_change: CheckChange) -> None:
        base = machine(1) | machine(2) | self.RULE
        unit = base.pop("k2/kafka.service")

        result = check_change(base, {"k2/kafka.service": unit})

        assert "house-rule" in result.new_rules


class TestReleases:
    def test_vulnerability_after_a_supported_release_is_new(
        self, check_change: CheckChange
    ) -> None:
        result = check_change(compose("4.2.2"), compose("4.3.0"))

        assert "kafka-version-vulnerable" in result.new_rules

    @pytest.mark.slow
    def test_setting_that_opens_a_bug_of_the_same_release_is_new(
        self, check_change: CheckChange
    ) -> None:
        base = compose("3.9.2")
        tiered = "      KAFKA_REMOTE_LOG_STORAGE_SYSTEM_ENABLE: true\n    volumes:"
        head = {path: text.replace("    volumes:", tiered) for path, text in base.items()}

        assert "kafka-version-unsupported" in check_change(base, head).new_rules
        assert "kafka-version-unsupported" not in check_change(head, base).new_rules


class TestListeners:
    def test_listener_that_becomes_private_is_not_new(self, check_change: CheckChange) -> None:
        public = STRIMZI.replace("type: internal", "type: loadbalancer")

        result = check_change({"kafka.yaml": public}, {"kafka.yaml": STRIMZI})

        assert "client-listener-plaintext" not in result.new_rules

    @pytest.mark.slow
    @pytest.mark.parametrize(("ports", "status"), [("", 0), ('    ports: ["9094:9094"]\n', 1)])
    def test_network_of_a_compose_project_is_private(
        self, check_change: CheckChange, ports: str, status: int
    ) -> None:
        head = compose(more=ports)["prod/compose.yml"]
        head = head.replace(",CONTROLLER://:9093", ",B://:9094,CONTROLLER://:9093")
        head = head.replace("A://kafka:9092", "A://kafka:9092,B://${HOST}:9094")

        assert check_change(compose(), {"prod/compose.yml": head}).status == status


def test_further_subject_is_new_even_without_an_added_line(check_change: CheckChange) -> None:
    has_limit = '"LimitNOFILE" in related_service.settings'
    rule = custom_rule("related-service", 'related_service.role == "host"', has_limit)
    base = machine(1) | machine(2) | rule | {"k2/kafka.service": f"{UNIT}LimitNOFILE=200000\n"}

    result = check_change(base, {"k2/kafka.service": UNIT})

    assert "house-rule" in result.new_rules


def test_wider_suppression_accepts_even_an_inherited_finding(check_change: CheckChange) -> None:
    rule = custom_rule("topic", TestAddedTopics.IS_DECLARED, TestAddedTopics.KEEPS_A_WEEK)
    configuration = rule[".kafkalint.yaml"] + "suppress:\n"
    entry = '  - {{rule: house-rule, subject: "topic {}", reason: agreed with the team}}\n'
    base = {"kafka.yaml": STRIMZI, "a.yaml": TOPIC.replace("NAME", "a"), **rule}
    base[".kafkalint.yaml"] = configuration + entry.format("a")
    head = {"b.yaml": TOPIC.replace("NAME", "b")}
    head[".kafkalint.yaml"] = base[".kafkalint.yaml"] + entry.format("b")

    assert "with an accepted finding" in check_change(base, head).comment


@pytest.mark.slow
@pytest.mark.parametrize(
    ("published", "added", "is_new"),
    [
        ("0.0.0.0:9093:9093", "[::]:9093:9093", False),
        ("9093:9093", "[::]:9093:9093", False),
        ("[::]:9093:9093", "0.0.0.0:9093:9093", False),
        ("127.0.0.1:9093:9093", "[::]:9093:9093", True),
        ("10.0.0.5:9093:9093", "[::]:9093:9093", True),
        ("0.0.0.0:9093:9093", "[::]:19093:9093", True),
    ],
)
def test_open_port_is_not_new_in_the_other_address_family(
    check_change: CheckChange, published: str, added: str, is_new: bool
) -> None:
    base = COMPOSE.format(version="4.1.0") + f'    ports:\n      - "{published}"\n'

    result = check_change(
        {"prod.compose.yml": base}, {"prod.compose.yml": f'{base}      - "{added}"\n'}
    )

    assert ("control-port-exposed" in result.new_rules) is is_new


@pytest.mark.slow
def test_further_binding_on_loopback_stops_no_clients(check_change: CheckChange) -> None:
    service = COMPOSE.format(version="4.1.0").replace("A://kafka", "A://bus.example.com")
    base = f'{service}    ports:\n      - "0.0.0.0:9092:9092"\n'

    result = check_change(
        {"prod.compose.yml": base}, {"prod.compose.yml": f'{base}      - "[::1]:9092:9092"\n'}
    )

    assert "stops-clients" not in dict(result.effects)
