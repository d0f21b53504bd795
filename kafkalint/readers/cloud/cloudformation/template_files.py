"""Which files may be templates of CloudFormation that matter here, by name and bytes alone."""

from __future__ import annotations

from kafkalint.core.regex import regex
from kafkalint.syntax.tree_node import Node

_NAMED = regex(r"\.(?:ya?ml|json|template|cfn|cform)(?:[.\-_][\w.-]+)?$")
_OURS = (b"AWS::MSK::", b"AWS::KafkaConnect::", b"AWS/Kafka", b"kafka-cluster:")
_NAMES_KAFKA = regex(rb"(?m)^[ \t]+\"?[Kk]afka\w*\"?:")
"""A resource that is called after Kafka: a machine, or its firewall."""
_NESTED = (b"AWS::CloudFormation::Stack", b"AWS::Serverless::Application")


def may_be_template(path: str, content: bytes) -> bool:
    """Whether the name and the bytes leave room for a template that has to do with Kafka."""
    if b"AWS::" not in content or b"Resources" not in content:
        return False
    if _NAMED.search(path.lower()) is None:
        return False
    if b"AWS::EC2::" in content and _NAMES_KAFKA.search(content):
        return True
    return any(mark in content for mark in (*_OURS, *_NESTED))


def is_template(root: Node | None) -> bool:
    """Whether it is a template: resources, each of a type of AWS, SAM or the user's own."""
    return any(
        entry.key.text.startswith("Fn::") or "::" in entry.value.word("Type")
        for entry in (root.mapping("Resources") if root else None) or ()
    )


def is_json(content: str) -> bool:
    """Whether a template is written in JSON, whatever its name says."""
    return content.lstrip("\ufeff \t\r\n").startswith("{")
