"""Cheap detection of Terraform plans and states by name and content."""

from __future__ import annotations

from kafkalint.core.regex import regex

_MARKS = (b'"format_version"', b'"terraform_version"', b'"@module":"terraform.ui"')
_KAFKA_MARKERS = (b"kafka", b"aws_msk", b"confluent_", b"AWS/Kafka", b"eventhub")
_HEAD = 4096
_ARCHIVE = b"PK\x03\x04"

PLAN_FILE = "a binary Terraform plan: check the output of `terraform show -json PLANFILE`"
_BACKUP = regex(r"\.backup$|\.tfstate\.\d+\.backup$")


def may_be_terraform(path: str, content: bytes) -> bool:
    """Return whether a file is Terraform JSON that mentions Kafka and is not a state backup."""
    head = content[:_HEAD]
    start = head.lstrip(b"\xef\xbb\xbf \t\r\n")[:1]
    if start != b"{" or not any(mark in head for mark in _MARKS):
        return False
    if _BACKUP.search(path):
        return False
    return any(word in content for word in _KAFKA_MARKERS)


def is_plan_file(content: bytes) -> bool:
    """Return whether the content is a binary plan archive from `terraform plan -out`."""
    return content.startswith(_ARCHIVE) and content[30:36] == b"tfplan"
