"""kafkalint links an alert to the cluster that it selects, even across stacks or directories."""

import json
from textwrap import indent

import pytest
from directories import Tree
from monitored_strimzi import KAFKA, RULES, monitoring_status, statuses

TOPIC_ELSEWHERE = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: orders, labels: {strimzi.io/cluster: orders}}
spec: {partitions: 3, replicas: 3}
"""
SERVERLESS = 'resource "aws_msk_serverless_cluster" "main" { cluster_name = "orders" }\n'
EXPRESS = """
resource "aws_msk_cluster" "main" {
  cluster_name           = "orders"
  number_of_broker_nodes = 3
  broker_node_group_info { instance_type = "express.m7g.large" }
}
"""
CONFLUENT = 'resource "confluent_kafka_cluster" "main" { display_name = "orders" }\n'
VARIABLE = 'variable "name" {}\n'
ALARM = """
resource "aws_cloudwatch_metric_alarm" "lag" {
  comparison_operator = "GreaterThanThreshold"
  threshold           = 500
  alarm_actions       = ["arn:aws:sns:us-east-1:111122223333:on-call"]
  %s
}
"""
LAG_METRIC = """
  namespace   = "AWS/Kafka"
  metric_name = "SumOffsetLag"
  dimensions  = { "Cluster Name" = %s, "Consumer Group" = "mail", Topic = "orders" }
"""
LAG_ALARM = ALARM % LAG_METRIC
LAG_QUERY = 'SELECT MAX(SumOffsetLag) FROM "AWS/Kafka"'
DATADOG = """
resource "datadog_monitor" "lag" {
  type  = "query alert"
  query = "avg(last_5m):max:%s > 500"
}
"""
TEMPLATE = """\
Resources:
  Main: {Type: "AWS::MSK::ServerlessCluster", Properties: {ClusterName: orders}}
"""
TEMPLATE_ALARM = """\
  Lag:
    Type: AWS::CloudWatch::Alarm
    Properties:
      Namespace: AWS/Kafka
      MetricName: SumOffsetLag
      AlarmActions: [on-call]
      Dimensions:
        - {Name: Cluster Name, Value: %s}
        - {Name: Consumer Group, Value: mail}
        - {Name: Topic, Value: orders}
"""


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("aws_msk_serverless_cluster.main.cluster_name", "met"),
        ("aws_msk_serverless_cluster.main.arn", "not-met"),
        ('"arn:aws:kafka:us-east-1:111122223333:cluster/orders/1"', "not-met"),
        ('"Orders"', "unknown: no-lag-alert"),
        ("var.name", "unknown: var.name"),
    ],
)
def test_alarm_selects_its_cluster_by_name(tree: Tree, name: str, expected: str) -> None:
    tree({"main.tf": VARIABLE + SERVERLESS + LAG_ALARM % name})
    assert monitoring_status().startswith(expected)


@pytest.mark.parametrize("name", ["var.name", "aws_msk_serverless_cluster.main.cluster_name"])
def test_alarm_with_the_same_unknown_name_selects_the_cluster(tree: Tree, name: str) -> None:
    cluster = SERVERLESS.replace('"orders"', "var.name")
    tree({"main.tf": VARIABLE + cluster + LAG_ALARM % name})
    assert monitoring_status() == "met"


@pytest.mark.parametrize(
    ("directory", "name", "expected"),
    [
        ("teams/mail/infra/aws/alarms", '"orders"', "met"),
        ("mail", "var.name", "unknown: var.name"),
        ("mail", '"${var.name}-stock"', "unknown: no-lag-alert"),
        ("staging", '"orders"', "unknown: no-lag-alert"),
        ("modules/alarms", '"orders"', "unknown: nothing in these files deploys"),
    ],
)
def test_alarm_counts_from_another_root_module(
    tree: Tree, directory: str, name: str, expected: str
) -> None:
    tree({"msk/main.tf": SERVERLESS, f"{directory}/main.tf": VARIABLE + LAG_ALARM % name})
    assert monitoring_status().startswith(expected)


def test_alarm_beside_a_cluster_does_not_count_for_its_namesake(tree: Tree) -> None:
    tree({"eu/main.tf": SERVERLESS + LAG_ALARM % '"orders"', "us/main.tf": SERVERLESS})
    assert statuses("monitoring") == ["met", "unknown"]


def test_each_declaration_of_a_root_module_has_its_own_alarms(tree: Tree) -> None:
    alarm = ALARM % ("count = var.alarms" + LAG_METRIC % '"orders"')
    entries = "clusters: {a: {path: msk}, b: {path: msk, variables: {alarms: 0}}}"
    module = 'variable "alarms" { default = 1 }\n' + SERVERLESS + alarm
    tree({"msk/main.tf": module, ".kafkalint.yaml": entries})
    assert statuses("monitoring") == ["met", "unknown"]


def test_module_that_is_not_installed_may_have_the_alarms(tree: Tree) -> None:
    call = 'module "msk_alarms" { source = "example/alarms/aws" }'
    tree({"msk/main.tf": SERVERLESS, "alarms/main.tf": call})
    assert "not installed" in monitoring_status()


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        (LAG_QUERY, "met"),
        (f"{LAG_QUERY} where \"Cluster Name\" = 'orders' GROUP BY Topic", "met"),
        (f"{LAG_QUERY} WHERE \"Cluster Name\" != 'orders'", "unknown: no-lag-alert"),
        (f"{LAG_QUERY} WHERE \"Cluster Name\" = '${{var.name}}'", "unknown: ${var.name}"),
        (f"{LAG_QUERY} WHERE ClusterName = 'orders'", "not-met"),
        ('SELECT MAX(SumOffsetLag) FROM SCHEMA("AWS/Kafka", "Cluster Name")', "not-met"),
        (f"{LAG_QUERY} WHERE tag.team = 'mail'", "unknown: the query"),
    ],
)
def test_metrics_insights_query(tree: Tree, query: str, expected: str) -> None:
    alarm = ALARM % f"metric_query {{ expression = {json.dumps(query)} }}"
    tree({"main.tf": VARIABLE + EXPRESS + alarm})
    assert monitoring_status().startswith(expected)


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("!Ref Main", "not-met"),
        ("!GetAtt Main.Arn", "not-met"),
        ('!Select [1, !Split ["/", !Ref Main]]', "met"),
    ],
)
def test_ref_of_a_cluster_is_its_arn(tree: Tree, name: str, expected: str) -> None:
    tree({"msk.yaml": TEMPLATE + TEMPLATE_ALARM % name})
    assert monitoring_status() == expected


def test_alarm_counts_from_another_template(tree: Tree) -> None:
    tree({"msk.yaml": TEMPLATE, "alarms.yaml": "Resources:\n" + TEMPLATE_ALARM % "orders"})
    assert monitoring_status() == "met"


def test_alarms_in_a_loop_are_unknown(tree: Tree) -> None:
    loop = "Resources:\n  Fn::ForEach::Groups:\n    - Group\n    - [mail]\n    -\n"
    alarms = loop + indent(TEMPLATE_ALARM % "orders", "    ")
    tree({"msk.yaml": TEMPLATE, "alarms.yaml": alarms})
    assert "Fn::ForEach at alarms.yaml:2" in monitoring_status()


@pytest.mark.parametrize(
    ("tags", "expected"),
    [
        ("*", "met"),
        ("cluster_name:ord* AND topic:${var.name}", "met"),
        ("cluster_name IN (stock, orders)", "met"),
        ("cluster_name:stock", "unknown: no-lag-alert"),
        ("!cluster_name:orders", "unknown: no-lag-alert"),
        ("env:staging", "unknown: its alerts select env staging"),
        ("cluster_name:${var.name}", "unknown: ${var.name}"),
        ("${var.name}", "unknown: ${var.name}"),
    ],
)
def test_datadog_monitor_selects_by_tags(tree: Tree, tags: str, expected: str) -> None:
    monitor = DATADOG % f"aws.kafka.sum_offset_lag{{{tags}}}"
    tree({"main.tf": VARIABLE + SERVERLESS + monitor})
    assert monitoring_status().startswith(expected)


@pytest.mark.parametrize(
    ("cluster_id", "expected"),
    [("${confluent_kafka_cluster.main.id}", "met"), ("lkc-1", "unknown: its alerts select lkc-1")],
)
def test_confluent_cloud_is_selected_by_id(tree: Tree, cluster_id: str, expected: str) -> None:
    metric = f"confluent_cloud.kafka.consumer_lag_offsets{{resource_id:{cluster_id}}}"
    tree({"main.tf": CONFLUENT + DATADOG % metric})
    assert monitoring_status().startswith(expected)


def test_metric_of_another_platform_does_not_count(tree: Tree) -> None:
    tree({"main.tf": CONFLUENT + DATADOG % "aws.kafka.sum_offset_lag{*}"})
    assert monitoring_status() == "unknown: no-lag-alert"


def test_rule_beside_one_cluster_can_select_another(tree: Tree) -> None:
    rules = RULES.replace("expr: ", "expr: '").replace(" > ", '{strimzi_io_cluster="stock"} > ')
    files = {
        "a/kafka.yaml": KAFKA,
        "a/rules.yaml": rules.replace("0}", "0'}"),
        "b/kafka.yaml": KAFKA.replace("orders", "stock"),
    }
    tree(files)
    assert statuses("monitoring") == ["unknown", "met"]


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ('"priority": 1', "met"),
        ('"priority": ${var.name}', "unknown: query is not set here"),
        ('"draft_status": "draft"', "unknown: no-lag-alert"),
    ],
)
def test_datadog_monitor_in_json(tree: Tree, fields: str, expected: str) -> None:
    query = "avg(last_5m):max:aws.kafka.sum_offset_lag{cluster_name:orders} > 500"
    document = f'{{"type": "query alert", "query": "{query}", {fields}}}'
    monitor = f'resource "datadog_monitor_json" "lag" {{\nmonitor = <<EOT\n{document}\nEOT\n}}\n'
    tree({"msk/main.tf": SERVERLESS, "alerts/main.tf": VARIABLE + monitor})
    assert monitoring_status().startswith(expected)


@pytest.mark.slow
@pytest.mark.parametrize("neighbour", [TOPIC_ELSEWHERE, KAFKA], ids=["topics", "clusters"])
def test_alerts_count_for_the_cluster_in_their_directory_among_many(
    tree: Tree, neighbour: str
) -> None:
    others = {
        f"kafka/apps/app{index}/kafka.yaml": neighbour.replace("orders", f"app{index}")
        for index in range(21)
    }
    tree({"kafka/kafka.yaml": KAFKA, "kafka/rules.yaml": RULES, **others})
    *of_others, own = statuses("monitoring")
    assert own == "met"
    assert "met" not in of_others
