"""Pulumi: programs in YAML, previews, and exported stacks."""

from collections.abc import Iterable, Iterator, Sequence

from kafkalint.core.notices import Notice
from kafkalint.core.paths import directory_of
from kafkalint.core.regex import regex
from kafkalint.model import Cluster
from kafkalint.readers.cloud import mentions_kafka
from kafkalint.readers.interface import Traits, reader
from kafkalint.readers.machines import KAFKA_IN_BASE64

NAME = "pulumi"
_PROJECT = regex(r"(?:^|/)Pulumi(?:\.[\w-]+)?\.ya?ml$")
_STATE_MARKS = (b'"urn:pulumi:', b'"pulumi:pulumi:Stack"')
_UNCHANGED_COUNT = regex(rb'"changeSummary":\s*\{[^{}]{0,999}"same":\s*(\d{1,9})')
_UNCHANGED_STEP = regex(rb'"op":\s*"(?:same|refresh)"')


def claims(path: str, content: bytes) -> bool:
    """Return whether a file is a Pulumi project, stack configuration or Kafka-related export.

    The first two match by name alone, since only the adjacent program may mention Kafka.
    """
    if "Pulumi" in path and _PROJECT.search(path):
        return True
    head = content[:64].lstrip(b"\xef\xbb\xbf \t\r\n")
    if head[:1] != b"{" or not any(mark in content for mark in _STATE_MARKS):
        return False
    return mentions_kafka(content) or any(word in content for word in KAFKA_IN_BASE64)


def is_project(path: str) -> bool:
    """Return whether the path is a Pulumi project file rather than a stack configuration."""
    return path.rpartition("/")[2] in ("Pulumi.yaml", "Pulumi.yml")


def _without_second_notices(
    notices: Iterable[Notice], audited: Sequence[Cluster]
) -> Iterator[Notice]:
    """Drop the remark that a project mentions Kafka if a notice says that it deploys Kafka."""
    all_notices = list(notices)
    deployments = {notice.deployment for notice in all_notices}
    for notice in all_notices:
        is_remark = notice.kind == "skipped" and is_project(notice.path) and not notice.deployment
        if not is_remark or (directory_of(notice.path)) not in deployments:
            yield notice


def omits_unchanged_resources(content: bytes) -> bool:
    """Return whether a preview counts more unchanged resources than it has steps for.

    The stack itself always has a step (`ShowPreviewDigest` in pkg/backend/display/json.go), and
    with `--refresh` every deployed resource has one.
    """
    summary = _UNCHANGED_COUNT.search(content)
    return summary is not None and int(summary[1]) > len(_UNCHANGED_STEP.findall(content))


read = reader("kafkalint.readers.pulumi.stacks")
TRAITS = Traits(revise_notices=_without_second_notices)
