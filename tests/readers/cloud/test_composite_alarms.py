"""An alarm without actions notifies only through a composite alarm that has an enabled action."""

import pytest
from invocation import audit_files

pytestmark = pytest.mark.usefixtures("tree")

STACK = """
variable "x" {}
resource "aws_msk_cluster" "shop" { cluster_name = "shop" }
resource "aws_cloudwatch_metric_alarm" "offline" {
  alarm_name  = "%s"
  namespace   = "AWS/Kafka"
  metric_name = "OfflinePartitionsCount"
  dimensions  = { "Cluster Name" = "shop" }
  %s
}
"""
ACTION = 'alarm_actions = ["arn:aws:sns:us-east-1:1:ops"]'
DISABLED = f"{ACTION}\nactions_enabled = false"
ALARM = "aws_cloudwatch_metric_alarm.offline"


def composite(name: str, rule: str, more: str = "") -> str:
    return (
        f'resource "aws_cloudwatch_composite_alarm" "{name}" {{\n'
        f'alarm_name = "{name}"\nalarm_rule = "{rule}"\n{more}\n}}\n'
    )


def outcome(files: dict[str, str]) -> str:
    report = audit_files(files, select=("alert-without-action",))
    assert report.clusters
    if report.findings:
        return "silent"
    return "unknown" if report.undecided else "notifies"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rule", "more", "expected"),
    [
        ("ALARM(offline)", ACTION, "notifies"),
        ("ALARM(offline)", "", "silent"),
        ("ALARM(offline)", "alarm_actions = []", "silent"),
        ("ALARM(offline)", DISABLED, "silent"),
        ("ALARM(offline)", ACTION.replace("alarm_", "ok_"), "silent"),
        ("ALARM(offline)", "alarm_actions = var.x", "unknown"),
        ("ALARM(offline)", f"{ACTION}\nactions_enabled = var.x", "unknown"),
        ("ALARM(offline)", f"{ACTION}\ncount = var.x ? 1 : 0", "unknown"),
        ("ALARM(offline)", f"{ACTION}\ncount = 0", "silent"),
        ("ALARM(offline-eu)", ACTION, "silent"),
        (r"(ALARM(cpu) OR ALARM( \"offline\" )) AND NOT ALARM(deploy)", ACTION, "notifies"),
        ("NOT ALARM(offline)", ACTION, "silent"),
        ("OK(offline)", ACTION, "silent"),
        ("ALARM(cpu) AND NOT (ALARM(deploy) OR ALARM(offline))", ACTION, "silent"),
        ("NOT (ALARM(deploy) OR ALARM(cpu)) AND ALARM(offline)", ACTION, "notifies"),
        ("NOT (OK(cpu) AND OK(offline))", ACTION, "notifies"),
        ("OK(offline) OR ALARM(offline))", ACTION, "notifies"),
        ("AT_LEAST(1, OK, (cpu, offline))", ACTION, "silent"),
        ("AT_LEAST(1, NOT OK, (cpu, offline))", ACTION, "notifies"),
        ("AT_LEAST(1, ALARM, (cpu, offline))", ACTION, "notifies"),
        ("ALARM(arn:aws:cloudwatch:${var.x}:1:alarm:offline)", ACTION, "notifies"),
        (f"ALARM(${{{ALARM}.arn}})", ACTION, "notifies"),
        (f"ALARM(${{{ALARM}.alarm_name}})", ACTION, "notifies"),
        (f"ALARM(${{{ALARM}.arn}})", "", "silent"),
        (f"%{{ for alarm in [{ALARM}] }}ALARM(${{alarm.arn}})%{{ endfor }}", ACTION, "notifies"),
        ("ALARM(${var.x}-cpu)", ACTION, "silent"),
        ("${var.x}", ACTION, "unknown"),
        ("${var.x}", "", "silent"),
    ],
)
def test_composite_alarm_must_include_and_notify(rule: str, more: str, expected: str) -> None:
    text = STACK % ("offline", "") + composite("all", rule, more)

    assert outcome({"main.tf": text}) == expected


@pytest.mark.parametrize("rule", ["ALARM(offline)", "ALARM(offline) OR ALARM(top)"])
@pytest.mark.parametrize(("top", "expected"), [(ACTION, "notifies"), (DISABLED, "silent")])
def test_parents_are_followed_even_in_a_cycle(rule: str, top: str, expected: str) -> None:
    parents = composite("low", rule, DISABLED) + composite("middle", "ALARM(low)")
    text = STACK % ("offline", "") + parents + composite("top", "ALARM(middle)", top)

    assert outcome({"main.tf": text}) == expected


@pytest.mark.parametrize(("own", "parent"), [(ACTION, ""), (DISABLED, ACTION)])
def test_one_enabled_action_is_enough(own: str, parent: str) -> None:
    text = STACK % ("offline", own) + composite("all", "ALARM(offline)", parent)

    assert outcome({"main.tf": text}) == "notifies"


@pytest.mark.parametrize(
    ("operand", "expected"),
    [("${var.x}-offline", "notifies"), ("eu-offline", "unknown"), ("cpu", "silent")],
)
def test_name_with_an_unknown_part(operand: str, expected: str) -> None:
    text = STACK % ("${var.x}-offline", "") + composite("all", f"ALARM({operand})", ACTION)

    assert outcome({"main.tf": text}) == expected


def test_reference_within_a_module() -> None:
    module = STACK % ("offline", "") + composite("all", f"ALARM(${{{ALARM}.arn}})", ACTION)
    call = 'module "kafka" {\nsource = "./kafka"\nfor_each = { "a.b" = 1 }\nx = 1\n}\n'

    assert outcome({"main.tf": call, "kafka/main.tf": module}) == "notifies"


CLOUDFORMATION = """
Resources:
  Shop: {Type: AWS::MSK::Cluster, Properties: {ClusterName: shop}}
  Offline:
    Type: AWS::CloudWatch::Alarm
    Properties:
      Namespace: AWS/Kafka
      MetricName: OfflinePartitionsCount
      Dimensions: [{Name: Cluster Name, Value: shop}]
  All:
    Type: AWS::CloudWatch::CompositeAlarm
    Properties: {AlarmRule: !Sub "ALARM(${Offline})", AlarmActions: [ops], ActionsEnabled: %s}
"""
PULUMI = """
name: shop
runtime: yaml
resources:
  shop: {type: "aws:msk:Cluster", properties: {clusterName: shop}}
  offline:
    type: aws:cloudwatch:MetricAlarm
    properties:
      namespace: AWS/Kafka
      metricName: OfflinePartitionsCount
      dimensions: {Cluster Name: shop}
  all:
    type: aws:cloudwatch:CompositeAlarm
    properties: {alarmRule: "ALARM(${offline.name})", alarmActions: [ops], actionsEnabled: %s}
"""


@pytest.mark.parametrize(("path", "text"), [("msk.yaml", CLOUDFORMATION), ("Pulumi.yaml", PULUMI)])
@pytest.mark.parametrize(("enabled", "expected"), [("true", "notifies"), ("false", "silent")])
def test_alarm_with_a_generated_name(path: str, text: str, enabled: str, expected: str) -> None:
    assert outcome({path: text % enabled}) == expected
