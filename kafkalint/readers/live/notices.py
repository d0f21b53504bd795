"""Notices for failed and denied requests."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby

from kafkalint.core import shell_words
from kafkalint.core.notices import Notice, NoticeKind
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.knowledge.config_commands import ADMIN_FILE
from kafkalint.readers.live import model
from kafkalint.readers.live.model.topics import TOPIC_CALLS
from kafkalint.readers.live.permissions import NEEDS, hidden_topics_reason, missing_rights
from kafkalint.readers.live.snapshot import Refusal, Snapshot

_MAX_SUBJECTS = 6  # in one notice
_KINDS: dict[str, NoticeKind] = {"version": "skipped", "limit": "skipped"}
_ADDRESS = regex(r"(?<!\S)\S+:\d+(:)?(?!\S) ?")


def snapshot_notices(snapshot: Snapshot) -> tuple[Notice, ...]:
    """Return the notices for a snapshot's failed requests, grouping equal failures."""
    result = []
    if model.is_other_server(snapshot):
        snapshot = model.without_kafka_assumptions(snapshot)
        result.append(_other_server(snapshot))
    forbidden = [refusal for refusal in snapshot.refusals if refusal.kind == "permission"]
    others: dict[tuple[NoticeKind, str], list[str]] = {}
    for refusal in snapshot.refusals:
        if refusal.kind not in ("permission", "unsupported"):
            kind = _KINDS.get(refusal.kind, "unreadable")
            others.setdefault((kind, _failure_text(refusal)), []).append(_subject(refusal))
    if forbidden:
        result.append(Notice("permission", "", 0, _forbidden(forbidden, snapshot)))
    for (kind, failure), subjects in others.items():
        # The text comes from the brokers, and must stay on one line.
        message = visible(_subject_list([*dict.fromkeys(subjects)]) + failure)
        result.append(Notice(kind, "", 0, message))
    result += _hidden_topic_notices(snapshot)
    result += _controller_notices(snapshot)
    if snapshot.cloudwatch:
        result.append(Notice("skipped", "", 0, phrase("metrics.only-in-snapshot")))
        result += metric_notices(snapshot)
    return (*result, *_unfinished(snapshot))


def _hidden_topic_notices(snapshot: Snapshot) -> list[Notice]:
    is_reported = any(refusal.call in TOPIC_CALLS for refusal in snapshot.refusals)
    if snapshot.topics is None or is_reported:
        return []
    evidence = hidden_topics_reason(snapshot)
    if not evidence:
        return []
    text = phrase("live.allow-describe", evidence=evidence.sanitized(visible))
    return [Notice("permission", "", 0, text)]


def _controller_notices(snapshot: Snapshot) -> list[Notice]:
    """Return the failures of controllers, where the principal may differ from the brokers'."""
    if snapshot.controllers is None:
        return []
    scopes: dict[tuple[NoticeKind, str], list[str]] = {}
    for refusal in snapshot.controllers.refusals:
        kind: NoticeKind = "permission" if refusal.kind == "permission" else "unreadable"
        failure = _failure_text(refusal)
        if refusal.call == "Connect" and refusal.kind == "error":
            failure += "; check --bootstrap-controller and --controller-command-config"
        scopes.setdefault((kind, failure), []).append(refusal.scope)
    return [
        Notice(kind, "", 0, visible(_subject_list(names) + failure))
        for (kind, failure), names in scopes.items()
    ]


def metric_notices(snapshot: Snapshot) -> list[Notice]:
    """Return the notices for failed CloudWatch requests, which leave the audit complete."""
    cloudwatch = snapshot.cloudwatch
    if cloudwatch is None:
        return []
    name = visible(cloudwatch.cluster)
    denied = set()
    texts: list[Reason | str] = []
    for refusal in cloudwatch.refusals:
        if refusal.kind == "permission":
            denied.add(visible(refusal.call))
        else:
            texts.append(visible(f"{name}: {refusal.call}: {refusal.error}"))
    if denied:
        texts.append(phrase("metrics.allow", cluster=name, actions=", ".join(sorted(denied))))
    return [Notice("skipped", "", 0, text) for text in dict.fromkeys(texts)]


def _other_server(snapshot: Snapshot) -> Notice:
    text = f"{model.NOT_KAFKA}, so only its responses were checked, without any defaults"
    if calls := sorted({r.call for r in snapshot.refusals if r.kind == "unsupported"}):
        text += f"; it does not support {_listed(calls)}"
    return Notice("skipped", "", 0, visible(text))


def _unfinished(snapshot: Snapshot) -> Iterator[Notice]:
    if not snapshot.complete and not snapshot.refusals:
        yield Notice("unreadable", "", 0, phrase("unknown.cluster"))


def _subject_list(subjects: Sequence[str]) -> str:
    more = f" and {len(subjects) - _MAX_SUBJECTS} more" if len(subjects) > _MAX_SUBJECTS else ""
    return ", ".join(subjects[:_MAX_SUBJECTS]) + more


def _subject(refusal: Refusal) -> str:
    """Return the scope of a failure, or the request name if it is cluster-wide."""
    if refusal.kind == "limit":
        return ""
    is_of_cluster = refusal.scope == "cluster" and refusal.call != "Connect"
    return refusal.call if is_of_cluster else refusal.scope


def _failure_text(refusal: Refusal) -> str:
    """Describe a failure without its subject, so that equal failures can be grouped."""
    if refusal.kind == "limit":
        return refusal.error
    if refusal.call == "Connect":
        return f": {_ADDRESS.sub('', refusal.error)}"
    call = "" if _subject(refusal) == refusal.call else f": {refusal.call}"
    return f"{call} {refusal.outcome}"


def _forbidden(refusals: Sequence[Refusal], snapshot: Snapshot) -> str:
    """Describe the missing permissions and the commands that grant them."""
    user = visible(f"User:{snapshot.principal}") if snapshot.principal else "this user"
    answers = dict.fromkeys(NEEDS[r.call].answer for r in refusals if r.call in NEEDS)
    text = f"{user} may not read {_listed([*answers] or ['all of it'])}"
    if not snapshot.principal:
        needs = dict.fromkeys(visible(refusal.needs) for refusal in refusals if refusal.needs)
        return f"{text}; it needs {_listed([*needs])}" if needs else text
    commands = "\n".join(f"$ {visible(command)}" for command in _grants(user, snapshot))
    if not commands:
        return f"{text}; if any exist, check for a Deny ACL"
    return f"{text}; an administrator, with settings in {ADMIN_FILE}, allows it by\n{commands}"


def _grants(user: str, snapshot: Snapshot) -> Iterator[str]:
    """Yield a kafka-acls.sh command for each operation that the user lacks."""
    reach = ["--bootstrap-server", ",".join(snapshot.bootstrap), "--command-config", ADMIN_FILE]
    program = shell_words.join(["kafka-acls.sh", *reach, "--add", "--allow-principal", user])
    for operation, rights in groupby(missing_rights(snapshot), lambda right: right.operation):
        resources = (_resource_option(right.resource_type) for right in rights)
        yield f"{program} --operation {operation} {' '.join(resources)}"


def _resource_option(resource_type: str) -> str:
    return "--cluster" if resource_type == "cluster" else f"--{resource_type} '*'"


def _listed(texts: Iterable[str]) -> str:
    *others, last = texts
    return f"{', '.join(others)} and {last}" if others else last
