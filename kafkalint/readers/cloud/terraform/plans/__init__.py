"""What Terraform and OpenTofu say in JSON: plans, states, and streams of a plan's events."""

from __future__ import annotations

from kafkalint.readers.cloud.terraform.plans.files import PLAN_FILE, is_plan_file, may_be_terraform
from kafkalint.readers.interface import reader

NAME = "terraform-json"


def claims(path: str, content: bytes) -> bool:
    """Whether this may be a plan or a state that has to do with Kafka, or a plan's own file."""
    return may_be_terraform(path, content) or is_plan_file(content)


def refusal(content: bytes) -> tuple[str, str]:
    """What to say of a plan's own file, which only Terraform reads; it may not concern Kafka."""
    return ("skipped", PLAN_FILE) if is_plan_file(content) else ("", "")


read = reader("kafkalint.readers.cloud.terraform.plans.clusters")
