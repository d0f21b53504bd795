"""Reader for AWS CloudFormation templates, including CDK and SAM output."""

from kafkalint.core.regex import regex
from kafkalint.knowledge.broker_markers import may_run_broker
from kafkalint.readers.interface import reader
from kafkalint.syntax.tree_node import Node

NAME = "cloudformation"
_TEMPLATE_NAME = regex(r"\.(?:ya?ml|json|template|cfn|cform)(?:[.\-_][\w.-]+)?$")
_KAFKA_MARKERS = (b"AWS::MSK::", b"AWS::KafkaConnect::", b"AWS/Kafka", b"kafka-cluster:")
_KAFKA_MACHINE = regex(
    rb"[Kk]afka\w{0,99}+\"?\s?:[\s{\"]{1,99}Type[\s:\"']{1,9}AWS::EC2::(?:Instance|LaunchTemplate)\b"
)
_NESTED = (b"AWS::CloudFormation::Stack", b"AWS::Serverless::Application")


def claims(path: str, content: bytes) -> bool:
    """Return whether a file may be a CloudFormation template related to Kafka."""
    if b"AWS::" not in content or b"Resources" not in content:
        return False
    if _TEMPLATE_NAME.search(path.lower()) is None:
        return False
    if any(mark in content for mark in (*_KAFKA_MARKERS, *_NESTED)) or _KAFKA_MACHINE.search(
        content
    ):
        return True
    return b"UserData" in content and may_run_broker(content)


def is_template(root: Node | None) -> bool:
    """Return whether a document declares AWS, SAM or custom CloudFormation resources."""
    resources = root.mapping("Resources") if root else None
    if resources is None:
        return False
    return any(
        entry.key.text.startswith("Fn::") or "::" in entry.value.word("Type") for entry in resources
    )


def is_json(content: str) -> bool:
    """Return whether the content starts like a JSON object."""
    return content.lstrip("\ufeff \t\r\n").startswith("{")


read = reader("kafkalint.readers.cloudformation.stacks")
