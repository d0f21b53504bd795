"""Notices for files that deploy Kafka in an unsupported format.

`catalogue` lists each `Format` with the markers that identify it. `references` finds the stack,
machine or container that uses a script, and `coverage` drops the notices about files whose cluster
another reader has audited. This module is the reader, and answers the queries of other readers.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from kafkalint.core.notices import Notice
from kafkalint.core.phrases import Reason, joined, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.knowledge.broker_markers import KEYWORDS
from kafkalint.model.provisioning import StackState
from kafkalint.readers.interface import Reading, SourceFile, Traits
from kafkalint.readers.unsupported_formats.catalogue import (
    COMPOSE_TEMPLATE,
    FORMATS,
    MANIFEST_TEMPLATE,
    USER_DATA,
    with_brokers,
)
from kafkalint.readers.unsupported_formats.coverage import revise_notices
from kafkalint.readers.unsupported_formats.format import (
    RUNS_KAFKA,
    SETS_UP_BROKER,
    USE_LIVE,
    Format,
)
from kafkalint.readers.unsupported_formats.patterns import compiled_marker
from kafkalint.readers.unsupported_formats.references import (
    OUTPUTS_ADVICE,
    deploys_broker,
    has_own_broker,
    machine_definitions,
    provisions_machine,
    starts_compose,
)
from kafkalint.syntax.escapes import has_keyword
from kafkalint.syntax.text import Text
from kafkalint.workspace.access import Workspace
from kafkalint.workspace.exclusion import is_program

NAME = "unsupported formats"


_CLOUD_TITLES = (
    USER_DATA.title,
    phrase("format.cdk"),
    phrase("format.cdktf"),
    phrase("format.pulumi"),
)
_NOT_DEPLOYED = regex(r"(?:^|/)(?:__tests__|cdk\.out|\.gen)/|[._](?:test|spec|d)\.\w+\Z")
"""Unit tests and generated code."""


def claims(path: str, content: bytes) -> bool:
    """Return whether the file may deploy Kafka in an unsupported format."""
    if not _may_deploy(path, content):
        return False
    return any(form.matching_line(path, content) for form in FORMATS)


def read(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Return the notices for the requested files."""
    reading = Reading()
    for file in files:
        if file.named:
            reading.notices.extend(_notices(FORMATS, file.text, workspace))
    return reading


def sets_up_machine(text: Text, workspace: Workspace) -> bool:
    """Return whether a file is the script of a machine, or defines a machine with one."""
    content = text.plain.encode(errors="replace")
    for form in FORMATS:
        if form.sets_up_machines and not form.confirm and form.matching_line(text.path, content):
            return True
    return provisions_machine(text.path, workspace)


def is_loose_deployment(path: str, workspace: Workspace) -> bool:
    """Return whether a script deploys a broker, and no nearby machine or container runs it."""
    return deploys_broker(path, workspace) and not any(machine_definitions(path, workspace))


def machine_notice(
    name: str, script: str, stack: StackState, reason: Reason, origin: Origin
) -> Notice:
    """Return the notice for the machines called `name`, whose `script` is not read."""
    action = SETS_UP_BROKER if has_own_broker(Text("user-data.sh", script)) else RUNS_KAFKA
    if not script:
        action = phrase("machine.may-run")
    problem = phrase("machine.unread", name=name, action=action, reason=reason)
    message = joined("; ", (problem, OUTPUTS_ADVICE.get(stack.tool, USE_LIVE)))
    return Notice(
        "unreadable",
        origin.path,
        origin.line,
        message,
        deployment=stack.path,
        starts_compose=starts_compose(script.encode(errors="replace")),
    )


def is_unchecked_in_cloud(notice: Notice) -> bool:
    """Return whether a notice reports machines or a cloud program as not checked.

    Machines that start Compose do not count, because a Compose file may be that deployment.
    """
    if notice.kind != "unreadable" or not notice.deployment or notice.starts_compose:
        return False
    reason = notice.find("input.unread-format")
    if not reason:
        return bool(notice.find("machine.unread"))
    return reason.value("title") in _CLOUD_TITLES


def broker_template(text: Text) -> Notice | None:
    """Return the notice for a template that is not valid YAML, if it runs a broker."""
    is_manifest = compiled_marker("^apiVersion:").search(text.plain.encode(errors="replace"))
    template = MANIFEST_TEMPLATE if is_manifest else COMPOSE_TEMPLATE
    return next(iter(_notices(with_brokers(template), text)), None)


def has_brokers(text: Text) -> bool:
    """Return whether text that cannot be parsed has a cluster resource or a broker's container."""
    return bool(_notices(with_brokers(replace(MANIFEST_TEMPLATE, markers=())), text))


def _may_deploy(path: str, content: bytes) -> bool:
    is_test_or_generated = is_program(path) and _NOT_DEPLOYED.search(path)
    return has_keyword(content, KEYWORDS) and not is_test_or_generated


def _notices(
    forms: Iterable[Format], text: Text, workspace: Workspace | None = None
) -> list[Notice]:
    """Return the notices of the first format that a file has."""
    content = text.plain.encode(errors="replace")
    return next(filter(None, (form.notices(text, content, workspace) for form in forms)), [])


TRAITS = Traits(revise_notices=revise_notices, claims_programs=True)
