"""A pull request passes without a remark only if each of its edits is a safe operation."""

from collections.abc import Callable, Mapping

import pytest
from checked_changes import CheckChange

type Review = Callable[[Mapping[str, str], str, str], str]
EXPLAINED = "a possible effect"
SAFE = ""


@pytest.fixture
def review(check_change: CheckChange) -> Review:
    """Return a function that replaces a text in the files, and returns what needs a review."""

    def edits_to_review(files: Mapping[str, str], old: str, new: str) -> str:
        edited = {path: text.replace(old, new, 1) for path, text in files.items() if old in text}
        assert len(edited) == 1
        result = check_change(files, edited)
        messages = [
            str(item["message"]) for item in result.changes if item["effect"] == "unchecked"
        ]
        edits = "".join(messages).partition("cannot tell what ")[2].partition(" does")[0]
        if not edits and "⚠️" in result.comment:
            return EXPLAINED
        assert ("✅" in result.comment) is (not edits), result.comment
        return edits.replace("`", "")

    return edits_to_review


STRIMZI = {
    "prod/bus/kafka.yaml": """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus, namespace: streams}
spec:
  kafka:
    version: 3.9.1
    replicas: 3
    listeners:
      - name: tls
        port: 9093
        type: internal
        tls: true
        authentication: {type: scram-sha-512}
        configuration:
          brokerCertChainAndKey: {secretName: bus-tls, certificate: tls.crt, key: tls.key}
    authorization: {type: simple}
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
      group.min.session.timeout.ms: 6000
      log.retention.hours: 72
    jvmOptions: {-Xmx: 4096m}
    logging: {type: inline, loggers: {rootLogger.level: WARN}}
    metricsConfig: {type: jmxPrometheusExporter, valueFrom: {configMapKeyRef: {name: jmx, key: a}}}
    storage: {type: persistent-claim, size: 100Gi}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
  entityOperator: {topicOperator: {}, userOperator: {}}
""",
    "prod/bus/members.yaml": """\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: orders, namespace: streams, labels: {strimzi.io/cluster: bus}}
spec: {partitions: 6, replicas: 3, config: {retention.ms: 86400000, segment.bytes: 536870912}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaUser
metadata: {name: shop, namespace: streams, labels: {strimzi.io/cluster: bus}}
spec:
  authentication: {type: scram-sha-512}
  quotas: {producerByteRate: 1048576}
  authorization:
    type: simple
    acls:
      - {resource: {type: topic, name: orders}, operations: [Read]}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnector
metadata: {name: archive, namespace: streams, labels: {strimzi.io/cluster: workers}}
spec: {class: S3SinkConnector, tasksMax: 2, config: {topics: orders, flush.size: 1000}}
""",
    "prod/bus/access.yaml": """\
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: brokers, namespace: streams}
spec:
  podSelector: {matchLabels: {strimzi.io/cluster: bus}}
  ingress:
    - from:
        - namespaceSelector: {matchLabels: {team: shop}}
        - podSelector: {matchLabels: {role: client}}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: brokers, namespace: streams}
spec: {secretName: bus-tls, dnsNames: [bus.example.com], issuerRef: {name: own-ca, kind: Issuer}}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: own-ca, namespace: streams}
spec: {ca: {secretName: root-2024}}
---
apiVersion: gateway.networking.k8s.io/v1alpha2
kind: TLSRoute
metadata: {name: outside, namespace: streams}
spec: {hostnames: [events.example.com], rules: [{backendRefs: [{name: bus-kafka-bootstrap}]}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: jmx, namespace: streams}
data: {a: "lowercaseOutputName: true"}
""",
    "prod/bus/web.yaml": """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: streams}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: "shop/web:2.0.0", envFrom: [{secretRef: {name: web}}]}]
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: streams}
spec: {selector: {app: web}, ports: [{port: 8080}]}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: web, namespace: streams}
spec: {secretName: web, dnsNames: [www.example.com], issuerRef: {name: own-ca, kind: Issuer}}
""",
    "prod/flux/bus.yaml": """\
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: bus, namespace: flux-system}
spec: {path: ./prod/bus, prune: true, interval: 10m}
""",
    "prod/bus/operator.yaml": """\
apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata: {name: operator, namespace: streams}
spec: {url: "oci://example.com/charts/strimzi-kafka-operator", ref: {tag: 0.45.1}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: operator, namespace: streams}
spec: {chartRef: {kind: OCIRepository, name: operator}}
""",
}
READ_ORDERS = "      - {resource: {type: topic, name: orders}, operations: [Read]}\n"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "edits"),
    [
        ("-Xmx: 4096m", "-Xmx: 6g", SAFE),
        ("-Xmx: 4096m", "-Xmx: 2g", "lowering jvmOptions.-Xmx"),
        ("version: 3.9.1", "version: 3.9.0", "changing version"),
        ("userOperator: {}", "userOperator: {resources: {requests: {cpu: 1}}}", SAFE),
        ("level: WARN", "level: INFO", SAFE),
        ("level: WARN", "level: DEBUG", "changing logging.loggers.rootLogger.level"),
        ("log.retention.hours: 72", "log.retention.ms: 604800000", SAFE),
        ("hours: 72", "hours: 72000", "raising log.retention.hours more than tenfold"),
        ("timeout.ms: 6000", "timeout.ms: 30000", EXPLAINED),
        ("ms: 86400000", "ms: 172800000", SAFE),
        ("bytes: 536870912", "bytes: 268435456", "changing segment.bytes (topic orders)"),
        ("Rate: 1048576", "Rate: 2097152", SAFE),
        ("Rate: 1048576", "Rate: 1024", EXPLAINED),
        (READ_ORDERS, READ_ORDERS + READ_ORDERS.replace("orders", "prices"), SAFE),
        ("[Read]", "[Read, Delete]", "adding allow User:shop delete topic orders (ACL)"),
    ],
)
def test_edit_of_a_strimzi_cluster(review: Review, old: str, new: str, edits: str) -> None:
    assert review(STRIMZI, old, new) == edits


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "edits"),
    [
        ("tasksMax: 2", "tasksMax: 4", SAFE),
        ("size: 1000", "size: 2000", "changing config.flush.size (KafkaConnector archive)"),
        ("name: archive", "name: archive-v2", "removing KafkaConnector archive"),
        (
            "team: shop",
            "team: till",
            "changing ingress.from.namespaceSelector.matchLabels.team (NetworkPolicy brokers)",
        ),
        ("- podSelector", "  podSelector", "changing ingress.from (NetworkPolicy brokers)"),
        ("[bus.example.com]", "[bus.example.org]", "changing dnsNames (Certificate brokers)"),
        ("root-2024", "root-2027", "changing ca.secretName (Issuer own-ca)"),
        ("events.example", "bus.example", "changing hostnames (TLSRoute outside)"),
        ("lowercaseOutputName: true", "lowercaseOutputName: false", SAFE),
        ("interval: 10m", "interval: 1h", SAFE),
        ("interval: 10m", "interval: 10m, force: true", "adding force (Kustomization bus)"),
        ("tag: 0.45.1", "tag: 0.45.2", SAFE),
        ("example.com/charts", "example.org/charts", "changing url (OCIRepository operator)"),
    ],
)
def test_edit_around_a_strimzi_cluster(review: Review, old: str, new: str, edits: str) -> None:
    assert review(STRIMZI, old, new) == edits


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new"),
    [("web:2.0.0", "web:1.0.0"), ("port: 8080", "port: 80"), ("www.example", "shop.example")],
    ids=["workload", "service", "certificate of the same issuer"],
)
def test_application_beside_the_cluster_is_not_covered(review: Review, old: str, new: str) -> None:
    assert review(STRIMZI, old, new) == SAFE


STATEFUL_SET = {
    "prod/kafka.yaml": """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  replicas: 1
  serviceName: kafka
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka, tier: data}}
    spec:
      containers:
        - name: kafka
          image: bitnamilegacy/kafka:4.0.0
          env:
            - {name: KAFKA_HEAP_OPTS, value: -Xms2g -Xmx2g}
            - {name: KAFKA_CFG_NODE_ID, value: "1"}
            - {name: KAFKA_CFG_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_CFG_CONTROLLER_QUORUM_VOTERS, value: "1@localhost:9093"}
            - {name: KAFKA_CFG_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_CFG_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
          envFrom: [{configMapRef: {name: tuning}}]
          volumeMounts:
            - {name: data, mountPath: /bitnami/kafka}
            - {name: keys, mountPath: /keys}
        - name: proxy
          image: shop/proxy:1.0.0
          env: [{name: UPSTREAM, value: "localhost:9092"}]
      volumes: [{name: keys, secret: {secretName: keys}}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: {requests: {storage: 9Gi}}}}]
""",
    "prod/others.yaml": """\
apiVersion: v1
kind: ConfigMap
metadata: {name: tuning}
data:
  KAFKA_CFG_NUM_IO_THREADS: "8"
---
apiVersion: v1
kind: Secret
metadata: {name: keys}
stringData: {store: first-key}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: data}
spec: {maxUnavailable: 1, selector: {matchLabels: {tier: data}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: cache}
spec: {minAvailable: 1, selector: {matchLabels: {tier: data, app: redis}}}
""",
}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "edits"),
    [
        ("-Xms2g -Xmx2g", "-Xms4g -Xmx4g", SAFE),
        ("-Xms2g -Xmx2g", "-Xms1g -Xmx1g", "lowering KAFKA_HEAP_OPTS"),
        ("-Xms2g -Xmx2g", "-Xmx4g -XX:+UseSerialGC", "changing KAFKA_HEAP_OPTS"),
        ('THREADS: "8"', 'THREADS: "16"', SAFE),
        ('THREADS: "8"', 'THREADS: "4"', "lowering num.io.threads"),
        ("localhost:9092", "localhost:9094", "changing containers.env.UPSTREAM"),
        ("first-key", "second-key", "changing stringData.store (Secret keys)"),
        (
            "maxUnavailable: 1",
            "maxUnavailable: 2",
            "changing maxUnavailable (PodDisruptionBudget data)",
        ),
        ("      volumes:", "      terminationGracePeriodSeconds: 120\n      volumes:", SAFE),
        (
            "      volumes:",
            "      terminationGracePeriodSeconds: 5\n      volumes:",
            "adding terminationGracePeriodSeconds",
        ),
        (
            "kafka:4.0.0",
            "kafka:4.0.0\n          imagePullPolicy: Never",
            "adding containers.imagePullPolicy",
        ),
        ("minAvailable: 1", "minAvailable: 2", SAFE),
        ("kafka, tier: data}", "kafka, tier: data, team: shop}", SAFE),
        ("kafka, tier: data}", "kafka, tier: queue}", "changing metadata.labels.tier"),
    ],
)
def test_edit_of_a_stateful_set(review: Review, old: str, new: str, edits: str) -> None:
    assert review(STATEFUL_SET, old, new) == edits


MSK = {
    "prod/main.tf": """\
resource "aws_msk_cluster" "bus" {
  cluster_name           = "bus"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  enhanced_monitoring    = "DEFAULT"
  broker_node_group_info {
    instance_type  = "kafka.m5.xlarge"
    client_subnets = var.subnets
  }
  client_authentication {
    sasl {
      iam   = false
      scram = true
    }
  }
  lifecycle { prevent_destroy = true }
}
resource "aws_msk_scram_secret_association" "bus" {
  cluster_arn     = aws_msk_cluster.bus.arn
  secret_arn_list = [aws_secretsmanager_secret.shop.arn]
}
resource "aws_secretsmanager_secret" "shop" { name = "AmazonMSK_shop" }
resource "aws_secretsmanager_secret_version" "shop" {
  secret_id     = aws_secretsmanager_secret.shop.id
  secret_string = jsonencode({ username = "shop", password = random_password.shop.result })
}
resource "random_password" "shop" {
  length  = 24
  special = false
  lifecycle { ignore_changes = [special] }
}
resource "random_password" "database" { length = 16 }
resource "aws_iam_policy" "shop" {
  policy = jsonencode({
    Statement = [
      { Effect = "Allow", Action = ["s3:GetObject"], Resource = ["arn:aws:s3:::prices/*"] },
      {
        Effect   = "Allow"
        Action   = ["kafka-cluster:DescribeTopic", "kafka-cluster:ReadData"]
        Resource = ["arn:aws:kafka:eu-west-1:123456789012:topic/bus/*/orders"]
      },
    ]
  })
}
resource "aws_lambda_function" "report" {
  memory_size = 512
  environment { variables = { BROKERS = aws_msk_cluster.bus.bootstrap_brokers_sasl_scram } }
}
provider "aws" { region = "eu-west-1" }
"""
}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "edits"),
    [
        ("m5.xlarge", "m5.2xlarge", SAFE),
        ("m5.xlarge", "m5.large", "lowering broker_node_group_info.instance_type"),
        ('"DEFAULT"', '"PER_BROKER"', SAFE),
        ("iam   = false", "iam   = true", "changing client_authentication.sasl.iam"),
        ("destroy = true", "destroy = false", "removing aws_msk_cluster.bus.prevent_destroy"),
        ("length  = 24", "length  = 32", "changing random_password.shop.length"),
        ("special = false", "special = true", SAFE),
        ("length = 16", "length = 8", SAFE),
        ("memory_size = 512", "memory_size = 128", SAFE),
        ("s3:GetObject", "s3:*", SAFE),
        ('ReadData"]', 'ReadData", "kafka-cluster:WriteData"]', SAFE),
        (
            'Data"]',
            'Data", "kafka-cluster:*"]',
            "changing aws_iam_policy.shop.policy.Statement.Action",
        ),
        ('Data"]', 'Data", "*"]', "changing aws_iam_policy.shop.policy.Statement.Action"),
        ("*/orders", "*/*", "changing aws_iam_policy.shop.policy.Statement.Resource"),
    ],
)
def test_edit_of_a_stack(review: Review, old: str, new: str, edits: str) -> None:
    assert review(MSK, old, new) == edits


CONFLUENT = """\
resource "confluent_kafka_topic" "orders" {
  kafka_cluster { id = "lkc-prod1" }
  topic_name = "orders"
}
"""
PROVIDER = 'provider "confluent" { cloud_api_key = var.key }\n'


@pytest.mark.slow
@pytest.mark.parametrize(
    ("role", "topic", "edits"),
    [
        ("DeveloperRead", "orders", SAFE),
        ("DeveloperRead", "*", "adding confluent_role_binding.shop"),
        ("DeveloperManage", "orders", "adding confluent_role_binding.shop"),
    ],
)
def test_added_role_binding(review: Review, role: str, topic: str, edits: str) -> None:
    binding = f"""\
resource "confluent_role_binding" "shop" {{
  principal   = "User:sa-shop"
  role_name   = "{role}"
  crn_pattern = "${{var.crn}}/kafka=lkc-prod1/topic={topic}"
}}
"""
    assert review({"prod/main.tf": CONFLUENT}, "resource", f"{binding}resource") == edits


def test_moving_a_provider_block_is_no_difference(check_change: CheckChange) -> None:
    base = {"prod/main.tf": PROVIDER + CONFLUENT}

    result = check_change(base, {"prod/main.tf": CONFLUENT, "prod/providers.tf": PROVIDER})

    assert "✅" in result.comment


@pytest.mark.slow
def test_comment_asks_for_a_review_and_shows_no_value(check_change: CheckChange) -> None:
    others = STATEFUL_SET["prod/others.yaml"].replace("first-key", "second-key")

    result = check_change(STATEFUL_SET, {"prod/others.yaml": others})

    assert "passed, with an edit that needs a review" in result.comment
    assert "review this: kafkalint cannot tell what changing `stringData.store`" in result.comment
    assert "-key" not in result.comment


def test_tick_says_what_it_does_not_cover(check_change: CheckChange) -> None:
    others = STATEFUL_SET["prod/others.yaml"].replace('"8"', '"16"')

    result = check_change(STATEFUL_SET, {"prod/others.yaml": others})

    assert (
        "no known harm found\n\nApplications and other scripts are not covered." in result.comment
    )


def test_no_rule_decides_an_edit_that_is_not_resolved(review: Review) -> None:
    topic = CONFLUENT.replace('"orders"\n', '"orders"\n  config = var.long_retention\n')

    edits = review({"prod/main.tf": topic}, "long_retention", "short_retention")

    assert edits == "changing confluent_kafka_topic.orders.config"


@pytest.mark.slow
@pytest.mark.parametrize(("prefix", "is_safe"), [("order-", True), ("order", False)])
def test_owner_of_an_added_topic(check_change: CheckChange, prefix: str, is_safe: bool) -> None:
    members = STRIMZI["prod/bus/members.yaml"]
    topic = members.partition("---")[0].replace("orders", "order-returns")
    acl = READ_ORDERS.replace("orders", f"{prefix}, patternType: prefix").replace("Read", "All")
    edited = f"{topic}---\n{members.replace(READ_ORDERS, READ_ORDERS + acl)}"

    result = check_change(STRIMZI, {"prod/bus/members.yaml": edited})

    assert ("✅" in result.comment) is is_safe


def test_expressions_of_the_base_come_from_its_own_files(check_change: CheckChange) -> None:
    route = 'resource "aws_route" "peer" { destination_cidr_block = data.a_network.b.cidrs[0] }\n'
    base = {"prod/main.tf": CONFLUENT, "prod/routes.tf": route}

    result = check_change(base, {"prod/main.tf": CONFLUENT + route, "prod/routes.tf": ""})

    assert "✅" in result.comment


def test_denial_gains_an_action(review: Review) -> None:
    denying = {
        path: text.replace('Effect   = "Allow"', 'Effect = "Deny"') for path, text in MSK.items()
    }

    edits = review(denying, 'ReadData"]', 'ReadData", "kafka-cluster:WriteData"]')

    assert edits == "changing aws_iam_policy.shop.policy.Statement"


def test_application_that_installs_the_chart(review: Review) -> None:
    application = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: bus, namespace: argocd}
spec:
  destination: {server: "https://kubernetes.default.svc", namespace: streams}
  source:
    repoURL: https://charts.bitnami.com/bitnami
    chart: kafka
    targetRevision: 32.4.2
    helm: {valuesObject: {controller: {replicaCount: 3}}}
  syncPolicy: {syncOptions: [CreateNamespace=true]}
"""

    edits = review({"prod/bus.yaml": application}, "CreateNamespace=true", "Replace=true")

    assert edits == "changing syncPolicy.syncOptions (Application argocd/bus)"


def test_heap_of_connect_in_compose(review: Review) -> None:
    services = """\
services:
  kafka:
    image: apache/kafka:4.0.0
  connect:
    image: confluentinc/cp-kafka-connect:7.9.2
    environment:
      CONNECT_BOOTSTRAP_SERVERS: kafka:9092
      KAFKA_HEAP_OPTS: -Xmx4g
"""

    edits = review({"prod/compose.yaml": services}, "-Xmx4g", "-Xmx64m")

    assert edits == "lowering KAFKA_HEAP_OPTS (connect)"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("deploy", "edits"),
    [
        ("{}", SAFE),
        ("{placement: {constraints: [node.hostname == a]}}", "lowering healthcheck.retries"),
    ],
    ids=["compose", "swarm"],
)
def test_health_check_only_observes_outside_swarm(review: Review, deploy: str, edits: str) -> None:
    service = f"""\
services:
  kafka:
    image: apache/kafka:4.0.0
    volumes: [data:/tmp/kraft-combined-logs]
    healthcheck: {{test: nc -z localhost 9092, retries: 30}}
    deploy: {deploy}
volumes: {{data: {{}}}}
"""

    assert review({"prod/compose.yaml": service}, "retries: 30", "retries: 3") == edits
