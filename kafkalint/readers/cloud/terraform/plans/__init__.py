"""Reader for the JSON plans and states of Terraform and OpenTofu."""

from __future__ import annotations

from kafkalint.readers.cloud.terraform.plans.files import PLAN_FILE, is_plan_file, may_be_terraform
from kafkalint.readers.interface import reader

NAME = "terraform-json"


def claims(path: str, content: bytes) -> bool:
    """Return whether a file may be a Kafka-related plan or state, or is a binary plan."""
    return may_be_terraform(path, content) or is_plan_file(content)


def refusal(content: bytes) -> tuple[str, str]:
    """Return the notice kind and message for a binary plan, or empty strings.

    The plan counts as skipped because it may be unrelated to Kafka.
    """
    return ("skipped", PLAN_FILE) if is_plan_file(content) else ("", "")


read = reader("kafkalint.readers.cloud.terraform.plans.clusters")
