"""A CloudWatch alarm counts as monitoring only with a unique name and in its cluster's region."""

import json

import pytest
from checklists import checklists_of

pytestmark = pytest.mark.usefixtures("tree")

CLUSTER = """
variable "home" {}
variable "away" {}
provider "aws" { region = "us-east-1" }
provider "aws" {
  alias  = "west"
  region = "us-west-2"
}
resource "aws_msk_cluster" "shop" {
  cluster_name           = "shop"
  kafka_version          = "3.8.x"
  number_of_broker_nodes = 3
  %s
}
"""
ALARM = """
resource "aws_cloudwatch_metric_alarm" "{metric}" {{
  count               = {count}
  alarm_name          = "{metric}-{suffix}"
  namespace           = "AWS/Kafka"
  metric_name         = "{metric}"
  dimensions          = {{ "Cluster Name" = "shop", {dimensions} }}
  statistic           = "Maximum"
  comparison_operator = "GreaterThanThreshold"
  threshold           = 0
  alarm_actions       = ["arn:aws:sns:us-east-1:1:ops"]
  {location}
}}
"""
METRICS = (
    {"metric": "UnderReplicatedPartitions", "count": 3, "dimensions": '"Broker ID"=count.index+1'},
    {"metric": "OfflinePartitionsCount", "count": 1, "dimensions": ""},
    {"metric": "SumOffsetLag", "count": 1, "dimensions": '"Consumer Group" = "a", Topic = "b"'},
)
WEST = "provider = aws.west"
OTHER_REGION = "monitoring.other-region"
SHARED_NAME = "monitoring.shared-name"


def stack(cluster="", alarm="", suffix="${count.index}"):
    alarms = [ALARM.format(**metric, location=alarm, suffix=suffix) for metric in METRICS]
    return {"main.tf": CLUSTER % cluster + "".join(alarms)}


def monitoring(files):
    """Return the message key of the monitoring requirement's reason, or else its status."""
    (checklist,) = checklists_of(files)
    assessment = checklist["monitoring"]
    reason = assessment.values.get("reason")
    return reason.key if reason else assessment.status.value


@pytest.mark.parametrize(
    ("cluster", "alarm", "expected"),
    [
        (WEST, "", OTHER_REGION),
        ("", WEST, OTHER_REGION),
        ("", 'region = "us-west-2"', OTHER_REGION),
        ("region = var.home", "region = var.away", OTHER_REGION),
        ("region = var.home", "region = var.home", "met"),
        ('region = "us-west-2"', WEST, "met"),
        ("region = null", "", "met"),
    ],
)
def test_region(cluster, alarm, expected):
    assert monitoring(stack(cluster, alarm)) == expected


@pytest.mark.parametrize(
    ("suffix", "expected"),
    [
        ("all", SHARED_NAME),
        ("${var.home}", SHARED_NAME),
        ("${count.index % 2}", SHARED_NAME),
        ("${var.home}-${count.index}", "met"),
        ('${format("%s-%d", var.home, count.index)}', "met"),
    ],
)
def test_name(suffix, expected):
    assert monitoring(stack(suffix=suffix)) == expected


def test_name_in_cloudformation():
    resources = {"Shop": {"Type": "AWS::MSK::Cluster", "Properties": {"ClusterName": "shop"}}}
    for metric in ("OfflinePartitionsCount", "ActiveControllerCount"):
        properties = {
            "AlarmName": {"Fn::Sub": "${AWS::StackName}-kafka"},
            "Namespace": "AWS/Kafka",
            "MetricName": metric,
            "Dimensions": [{"Name": "Cluster Name", "Value": "shop"}],
        }
        resources[metric] = {"Type": "AWS::CloudWatch::Alarm", "Properties": properties}
    assert monitoring({"stack.json": json.dumps({"Resources": resources})}) == SHARED_NAME
