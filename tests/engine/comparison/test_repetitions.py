"""A pull request passes with a note if a new topic or listener only repeats an existing problem."""

import pytest
from checked_changes import CheckChange

KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus}
spec:
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
  entityOperator: {topicOperator: {}}
  kafka:
    replicas: BROKERS
    storage: {type: persistent-claim, size: 100Gi}
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
"""
TOPIC = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: refunds, labels: {strimzi.io/cluster: bus}}
spec: {partitions: 3, replicas: 1, config: {min.insync.replicas: MIN_ISR}}
"""
REPEATS = "an addition that repeats an existing problem"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("brokers", "min_isr", "status"), [("1", "1", 0), ("1", "2", 1), ("2", "1", 1), ("3", "1", 1)]
)
def test_added_topic_with_one_replica(
    check_change: CheckChange, brokers: str, min_isr: str, status: int
) -> None:
    base = {"kafka.yaml": KAFKA.replace("BROKERS", brokers)}

    result = check_change(base, {"topic.yaml": TOPIC.replace("MIN_ISR", min_isr)})

    assert result.status == status
    if status == 0:
        assert REPEATS in result.comment
        assert "adds topic refunds" in result.comment


@pytest.mark.slow
@pytest.mark.parametrize(
    ("authentication", "kind", "status"),
    [
        ("", "internal", 0),
        ("", "loadbalancer", 1),
        (", authentication: {type: scram-sha-512}", "internal", 1),
    ],
)
def test_added_anonymous_listener(
    check_change: CheckChange, authentication: str, kind: str, status: int
) -> None:
    base = KAFKA.replace("BROKERS", "3").replace("tls: false", f"tls: false{authentication}")
    listener = f"      - {{name: tls, port: 9093, type: {kind}, tls: true}}\n"

    result = check_change({"kafka.yaml": base}, {"kafka.yaml": base + listener})

    assert result.status == status
    assert (REPEATS in result.comment) is (status == 0)


@pytest.mark.slow
@pytest.mark.parametrize(("directory", "is_mentioned"), [("prod", True), ("dev", False)])
def test_heading_mentions_a_new_medium_finding_in_production(
    check_change: CheckChange, directory: str, is_mentioned: bool
) -> None:
    path = f"{directory}/kafka.yaml"
    base = KAFKA.replace("BROKERS", "3") + "    jvmOptions: {-Xmx: 3g}\n"

    result = check_change({path: base}, {path: base + "    resources: {limits: {memory: 3Gi}}\n"})

    assert ("1 new medium finding" in result.comment.splitlines()[0]) is is_mentioned


def test_site_called_base_is_no_layer_of_the_other_sites(check_change: CheckChange) -> None:
    template = KAFKA.replace("BROKERS", "3").replace("100Gi", '{{ .Values.size | default "9Gi" }}')
    files = {
        "bus/Chart.yaml": "name: bus\nversion: 1.0.0\n",
        "bus/templates/kafka.yaml": template.replace("}}}", "}} }"),
        "bus/values-base.yaml": "site: base\nsize: 20Gi\n",
        "bus/values-prod.yaml": "site: north\n",
        "deploy.sh": 'helm upgrade --install bus ./bus -f "bus/values-$SITE.yaml"\n',
    }

    result = check_change(files, {"bus/values-base.yaml": "site: base\nsize: 30Gi\n"})

    assert result.status == 0
    assert "values-prod" not in result.comment


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old_host", "host", "status"),
    [
        ("10.0.0.1", "10.0.0.2", 0),
        ("10.0.0.1", "bus.internal", 0),
        ("bus.example.com", "bus.example.com", 0),
        ("10.0.0.1", "52.1.2.3", 1),
        ("10.0.0.1", "[2a05:d014::1]", 1),
        ("10.0.0.1", "bus.example.com", 1),
        ("10.0.0.1", "${PUBLIC_HOST}", 1),
        ("10.0.0.1", "", 1),
    ],
)
def test_added_plaintext_listener_of_a_machine(
    check_change: CheckChange, old_host: str, host: str, status: int
) -> None:
    base = "broker.id=1\nzookeeper.connect=zk:2181\ninter.broker.listener.name=A\n"
    base += "listener.security.protocol.map=A:PLAINTEXT,B:PLAINTEXT\n"
    base += f"listeners=A://{old_host}:9092"

    result = check_change(
        {"server.properties": base}, {"server.properties": f"{base},B://{host}:9094"}
    )

    assert result.status == status


@pytest.mark.slow
@pytest.mark.parametrize(("address", "status"), [("10.0.0.2", 0), ("52.1.2.3", 1)])
def test_added_listener_is_as_private_as_its_bound_address(
    check_change: CheckChange, address: str, status: int
) -> None:
    base = "broker.id=1\nzookeeper.connect=zk:2181\ninter.broker.listener.name=A\n"
    base += "listener.security.protocol.map=A:PLAINTEXT,B:PLAINTEXT\nlisteners=A://:9092"
    head = f"{base},B://{address}:9094\nadvertised.listeners=A://:9092,B://:9094"

    result = check_change({"server.properties": base}, {"server.properties": head})

    assert result.status == status


def test_added_topic_must_not_cost_a_met_requirement(check_change: CheckChange) -> None:
    settings = "    config: {default.replication.factor: 2, offsets.topic.replication.factor: 2}\n"
    base = {"kafka.yaml": KAFKA.replace("BROKERS", "2") + settings, ".kafkalint.yaml": "min-isr: 1"}
    topic = TOPIC.replace("replicas: 1", "replicas: 2").replace("MIN_ISR", "2")

    result = check_change(base, {"topic.yaml": topic})

    assert result.status == 1
    assert REPEATS not in result.comment
