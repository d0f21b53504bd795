"""How Strimzi resources are combined into a cluster, and which values stay unknown."""

import pytest
from invocation import Audit

from kafkalint.engine.report import Report
from kafkalint.model import Cluster
from kafkalint.model.facts.listeners.container_ports import exposure
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import broker_count
from kafkalint.model.facts.quorum import quorum
from kafkalint.readers import strimzi

KAFKA = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: orders
spec:
  kafka:
    version: 4.3.1
    listeners:
      - name: secure
        port: 9093
        type: internal
        tls: true
        authentication:
          type: scram-sha-512
    authorization:
      type: simple
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
  entityOperator:
    topicOperator: {}
    userOperator: {}
"""
POOL = """\
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: nodes
  labels:
    strimzi.io/cluster: orders
spec:
  replicas: 3
  roles: [broker, controller]
  storage:
    type: persistent-claim
    size: 100Gi
"""


def rules(report: Report) -> set[str]:
    return {finding.rule.id for finding in report.findings}


def only_cluster(report: Report) -> Cluster:
    (cluster,) = report.clusters
    return cluster


def test_node_pools_of_other_files_belong_to_the_cluster(audit: Audit) -> None:
    brokers = POOL.replace("name: nodes", "name: brokers").replace(
        "[broker, controller]", "[broker]"
    )
    controllers = POOL.replace("[broker, controller]", "[controller]")
    files = {"kafka.yaml": KAFKA, "pools/brokers.yaml": brokers, "pools/quorum.yaml": controllers}
    cluster = only_cluster(audit(files))
    voters = quorum(cluster)
    assert broker_count(cluster).data == 3
    assert voters is not None and voters.size.data == 3


def test_single_file_is_audited_with_the_pools_beside_it(audit: Audit) -> None:
    report = audit({"kafka.yaml": KAFKA, "pool.yaml": POOL}, paths=["kafka.yaml"])
    assert broker_count(only_cluster(report)).data == 3


def test_cluster_without_its_pools_has_an_unknown_number_of_brokers(audit: Audit) -> None:
    report = audit({"kafka.yaml": KAFKA})
    assert broker_count(only_cluster(report)).is_unknown
    assert "strimzi-resource-refused" not in rules(report)


def test_alternatives_with_one_name_keep_their_own_pools(audit: Audit) -> None:
    single = POOL.replace("replicas: 3", "replicas: 1")
    files = {"small.yaml": f"{single}---\n{KAFKA}", "large.yaml": f"{POOL}---\n{KAFKA}"}
    report = audit(files)
    counts = {
        cluster.id.rpartition("/")[2]: broker_count(cluster).data for cluster in report.clusters
    }
    assert counts == {"small.yaml#orders": 1, "large.yaml#orders": 3}


def test_last_pool_of_a_name_in_a_file_counts(audit: Audit) -> None:
    single = POOL.replace("replicas: 3", "replicas: 1")
    cluster = only_cluster(audit({"all.yaml": f"{KAFKA}---\n{POOL}---\n{single}"}))
    assert broker_count(cluster).data == 1


def test_namespaces_keep_pools_apart(audit: Audit) -> None:
    kafka = KAFKA.replace("name: orders", "name: orders\n  namespace: shop", 1)
    pool = POOL.replace("name: nodes", "name: nodes\n  namespace: bank", 1)
    cluster = only_cluster(audit({"all.yaml": f"{kafka}---\n{pool}"}))
    assert broker_count(cluster).is_unknown


def test_overlay_replaces_the_values_of_its_base(audit: Audit) -> None:
    overlay = """\
resources: [../../base]
patches:
  - path: replicas.yaml
  - target: {kind: Kafka, name: orders}
    patch: |-
      - op: replace
        path: /spec/kafka/config/min.insync.replicas
        value: 2
"""
    patch = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaNodePool\nmetadata: {name: nodes}\n"
    files = {
        "base/kafka.yaml": KAFKA.replace("replicas: 2", "replicas: 1"),
        "base/pool.yaml": POOL.replace("replicas: 3", "replicas: 1"),
        "base/kustomization.yaml": "resources: [kafka.yaml, pool.yaml]\n",
        "overlays/production/kustomization.yaml": overlay,
        "overlays/production/replicas.yaml": f"{patch}spec: {{replicas: 3}}\n",
    }
    report = audit(files)
    count = broker_count(only_cluster(report))
    assert count.data == 3
    assert not {"broker-count-below-three", "min-isr-too-low"} & rules(report)


def test_overlay_changes_nothing_but_its_own_base(audit: Audit) -> None:
    patch = "{op: replace, path: /spec/replicas, value: 5}"
    overlay = (
        f"resources: [../base]\npatches:\n- target: {{kind: KafkaNodePool}}\n  patch: '[{patch}]'\n"
    )
    files = {
        "other/kafka.yaml": f"{KAFKA}---\n{POOL}",
        "base/kafka.yaml": "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n",
        "overlay/kustomization.yaml": overlay,
    }
    assert broker_count(only_cluster(audit(files))).data == 3


def test_value_of_a_helm_template_is_unknown(audit: Audit) -> None:
    template = (
        KAFKA.replace("    authorization:\n      type: simple\n", "")
        .replace("name: orders", "name: {{ .Release.Name }}")
        .replace(
            "    config:",
            "    {{- with .Values.extra }}\n    {{- toYaml . | nindent 4 }}\n    {{- end }}\n"
            "    config:",
        )
        .replace("tls: true", "tls: {{ .Values.tls }}")
    )
    report = audit({"templates/kafka.yaml": template})
    assert only_cluster(report).name == "{{ .Release.Name }}"
    assert not {"client-listener-plaintext", "broker-rack-missing"} & rules(report)


def test_role_that_a_helm_template_fills_in_leaves_the_mode_undecided(audit: Audit) -> None:
    pool = POOL.replace("[broker, controller]", "\n    - {{ .Values.role }}")
    report = audit({"templates/kafka.yaml": f"{KAFKA}---\n{pool}"})
    assert "zookeeper-mode-deprecated" in {each.rule.id for each in report.undecided}


@pytest.mark.parametrize(
    "inserted", ["{{ toYaml .Values.config | indent 6 }}", "      {{ .Values.config }}"]
)
def test_settings_that_a_helm_template_inserts_are_unknown(audit: Audit, inserted: str) -> None:
    template = KAFKA[: KAFKA.index("    config:")] + f"    config:\n{inserted}\n"
    report = audit({"templates/kafka.yaml": f"{template}---\n{POOL}"})
    undecided = {each.rule.id for each in report.undecided}
    assert {"replication-factor-below-two", "unclean-leader-election-enabled"} <= undecided


def test_user_has_its_acls_by_the_name_that_its_listener_gives_it(audit: Audit) -> None:
    user = """\
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: billing
  labels: {strimzi.io/cluster: orders}
spec:
  authentication: {type: TYPE}
  authorization:
    type: simple
    acls:
      - resource: {type: topic, name: orders, patternType: prefix}
        operations: [Read, DescribeConfigs]
"""
    for kind, principal in (("tls", "User:CN=billing"), ("scram-sha-512", "User:billing")):
        text = f"{KAFKA}---\n{POOL}---\n{user.replace('TYPE', kind)}"
        acls = only_cluster(audit({"kafka.yaml": text})).acls
        assert {acl.principal.data for acl in acls} == {principal}
        assert [acl.operation.data for acl in acls] == ["read", "describe_configs"]
        assert {acl.pattern.data for acl in acls} == {"prefixed"}


def test_cluster_of_zookeeper_times_is_read_from_the_kafka_resource(audit: Audit) -> None:
    old = (
        KAFKA.replace("strimzi.io/v1", "strimzi.io/v1beta2")
        .replace(
            "version: 4.3.1", "version: 3.8.0\n    replicas: 3\n    storage: {type: ephemeral}"
        )
        .replace(
            "  entityOperator:",
            "  zookeeper:\n    replicas: 1\n    storage: {type: ephemeral}\n  entityOperator:",
        )
    )
    report = audit({"kafka.yaml": old})
    assert broker_count(only_cluster(report)).data == 3
    found = rules(report)
    assert {"quorum-too-small", "data-not-persistent", "zookeeper-mode-deprecated"} <= found
    assert not any(rule.startswith("zk-") for rule in found)


def test_broken_manifest_is_reported_with_its_line(audit: Audit) -> None:
    files = {"kafka.yaml": KAFKA, "topic.yaml": "kind: [\napiVersion: kafka.strimzi.io/v1\n"}
    report = audit(files)
    (notice,) = [each for each in report.notices if each.kind == "unreadable"]
    assert notice.path.endswith("topic.yaml") and notice.line


def test_misspelt_cluster_label_is_found(audit: Audit) -> None:
    topic = """\
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: refunds
  labels: {strimz.io/cluster: orders}
spec: {partitions: 12, replicas: 3}
"""
    report = audit({"kafka.yaml": f"{KAFKA}---\n{POOL}", "topics.yaml": topic})
    assert "strimzi-resource-without-effect" in rules(report)
    labels = "commonLabels: {strimzi.io/cluster: orders}\n"
    customized = {"kustomization.yaml": f"resources: [kafka.yaml, topics.yaml]\n{labels}"}
    assert "strimzi-resource-without-effect" not in rules(audit(customized))


def test_connect_with_default_topics_needs_three_brokers(audit: Audit) -> None:
    connect = """\
apiVersion: kafka.strimzi.io/v1
kind: KafkaConnect
metadata: {name: exports}
spec:
  replicas: 1
  bootstrapServers: orders-kafka-bootstrap.shop.svc:9093
  tls: {}
  authentication: {type: tls}
  config: {CONFIG}
"""
    single = f"{KAFKA}---\n{POOL.replace('replicas: 3', 'replicas: 1')}---\n"
    written = ", ".join(
        f"{name}.storage.replication.factor: -1" for name in ("config", "offset", "status")
    )
    for config, is_found in (("", True), (written, False)):
        report = audit({"all.yaml": single + connect.replace("CONFIG", config)})
        assert ("strimzi-resource-without-effect" in rules(report)) is is_found


def test_annotation_that_turns_internal_encryption_off_is_found(audit: Audit) -> None:
    security = '\'{"encryption": {"type": "none"}, "authentication": {"type": "none"}}\''
    annotation = f"annotations: {{strimzi.io/internal-cluster-security: {security}}}"
    text = f"{KAFKA}---\n{POOL}"
    between = {"inter-broker-plaintext", "controller-listener-plaintext"}
    assert not between & rules(audit({"kafka.yaml": text}))
    open_text = text.replace("name: orders", f"name: orders\n  {annotation}", 1)
    assert between <= rules(audit({"kafka.yaml": open_text}))


def test_super_user_with_a_prefix_of_its_own_has_no_effect(audit: Audit) -> None:
    for name, is_found in (("User:admin", True), ("admin", False)):
        users = f"type: simple\n      superUsers: ['{name}']"
        text = f"{KAFKA}---\n{POOL}".replace("type: simple", users)
        found = rules(audit({"kafka.yaml": text}))
        assert ("strimzi-resource-without-effect" in found) is is_found


def test_definitions_of_resources_are_not_read() -> None:
    definition = b"kind: CustomResourceDefinition\nspec:\n  group: kafka.strimzi.io\n"
    assert not strimzi.claims("install/crd-kafka.yaml", definition)
    assert strimzi.claims("kafka.yaml", KAFKA.encode())


def test_operator_managed_settings_are_not_reported(audit: Audit) -> None:
    old = KAFKA.replace("/v1\n", "/v1beta2\n").replace("4.3.1", "2.7.0")
    old = old.replace("scram-sha-512", "oauth")
    old = old.replace(
        "  entityOperator", "    replicas: 3\n  zookeeper: {replicas: 3}\n  entityOperator"
    )

    assert "kafka-version-unsupported" in (found := rules(audit({"kafka.yaml": old})))
    assert not {"key-not-in-version", "oauthbearer-unsecured"} & found


@pytest.mark.parametrize(
    ("port", "problem"),
    [("9092", "port-without-listener"), ("9093", "security-missing")],
)
def test_console_in_another_file_finds_no_listener_for_it(
    audit: Audit, port: str, problem: str
) -> None:
    console = f"""\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: console
spec:
  template:
    spec:
      containers:
        - name: console
          image: kafbat/kafka-ui:v1.3.0
          env:
            - name: KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS
              value: orders-kafka-bootstrap:{port}
"""
    files = {"kafka.yaml": f"{KAFKA}---\n{POOL}", "console.yaml": console}
    report = audit(files)
    (finding,) = (x for x in report.findings if x.rule.id == "related-service-misconfigured")
    assert finding.code == problem
    assert finding.locations[0].path.endswith("console.yaml")


_ANNOTATED = "annotations: {service.beta.kubernetes.io/aws-load-balancer-internal: 'true'}"


@pytest.mark.parametrize(
    ("configuration", "expected"),
    [
        ("{}", "public"),
        ("{loadBalancerSourceRanges: [10.0.0.0/8]}", "network"),
        ("{loadBalancerSourceRanges: [10.0.0.0/8, 0.0.0.0/0]}", "public"),
        (f"{{bootstrap: {{{_ANNOTATED}}}}}", "public"),
        (f"{{bootstrap: {{{_ANNOTATED}}}, brokers: [{{broker: 0, {_ANNOTATED}}}]}}", "public"),
    ],
)
def test_load_balancer_of_a_private_network_is_not_public(
    audit: Audit, configuration: str, expected: str
) -> None:
    balanced = f"type: loadbalancer\n        configuration: {configuration}\n"
    kafka = KAFKA.replace("type: internal\n", balanced)
    cluster = only_cluster(audit({"kafka.yaml": f"{kafka}---\n{POOL}"}))
    own = next(each for each in listeners(cluster.nodes[0]) if each.name == "SECURE-9093")
    assert exposure(own).data == expected
