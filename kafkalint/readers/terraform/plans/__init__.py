"""Reader for the JSON plans and states of Terraform and OpenTofu."""

from kafkalint.core import render_commands
from kafkalint.core.notices import NoticeKind
from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase
from kafkalint.core.regex import regex
from kafkalint.knowledge.platforms import all_platforms
from kafkalint.readers.interface import Traits, reader
from kafkalint.readers.machines import KAFKA_IN_BASE64

NAME = "terraform-json"
_MARKS = (
    b'"format_version"',
    b'"terraform_version"',
    b'"@module":"terraform.ui"',
    b'"root_module"',
    b'"resource_changes"',
)
_KAFKA_MARKERS = (
    b"kafka",
    b"AWS/Kafka",
    b"eventhub",
    *KAFKA_IN_BASE64,
    *{platform.resource_prefix.encode() for platform in all_platforms() if platform.keyword},
)
_HEAD = 4096
_ARCHIVE = b"PK\x03\x04"

_BACKUP = regex(r"\.backup$|\.tfstate\.\d+\.backup$")


def claims(path: str, content: bytes) -> bool:
    """Return whether a file is a binary plan, or JSON about Kafka other than a state backup."""
    head = content[:_HEAD]
    start = head.lstrip(b"\xef\xbb\xbf \t\r\n")
    has_conflict = start.startswith(b"<<<<<<< ") and path.endswith((".json", ".tfstate"))
    if not (start.startswith(b"{") or has_conflict) or not any(mark in head for mark in _MARKS):
        return is_plan_file(content)
    return not _BACKUP.search(path) and any(word in content for word in _KAFKA_MARKERS)


def is_plan_file(content: bytes) -> bool:
    """Return whether the content is a binary plan archive from `terraform plan -out`."""
    return content.startswith(_ARCHIVE) and content[30:36] == b"tfplan"


def refusal(path: str, content: bytes) -> tuple[NoticeKind | None, Reason]:
    """Return the notice kind and message for a binary plan, or empty strings.

    The plan counts as skipped because it may be unrelated to Kafka.
    """
    directory, _, name = path.rpartition("/")
    plan_file = render_commands.word(name, "PLANFILE")
    command = f"terraform init >&2 && terraform show -json {plan_file}"
    message = joined(
        ": ", (phrase("terraform.binary-plan"), render_commands.run(command, directory))
    )
    return ("skipped", message) if is_plan_file(content) else (None, NO_REASON)


read = reader("kafkalint.readers.terraform.plans.stacks")
TRAITS = Traits(binary_notice=refusal, may_be_outdated=True)
