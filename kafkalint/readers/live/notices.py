"""Notices for failed and denied requests."""

from collections.abc import Iterable, Iterator, Sequence

from msgspec.structs import replace

from kafkalint.core.notices import Notice, NoticeKind
from kafkalint.core.phrases import Reason, joined, phrase, verbatim
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.knowledge.config_commands import ADMIN_FILE
from kafkalint.readers.live import grants, model
from kafkalint.readers.live.model.services import service_of, with_service_limits
from kafkalint.readers.live.model.topics import TOPIC_CALLS
from kafkalint.readers.live.permissions import (
    IAM_ACTIONS,
    NEEDS,
    hidden_topics_reason,
    missing_rights,
)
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
    snapshot = with_service_limits(snapshot)
    forbidden = [refusal for refusal in snapshot.refusals if refusal.kind == "permission"]
    others: dict[tuple[NoticeKind, Reason], list[str]] = {}
    for refusal in snapshot.refusals:
        if refusal.kind not in ("permission", "unsupported"):
            kind = _KINDS.get(refusal.kind, "unreadable")
            others.setdefault((kind, _failure_text(refusal)), []).append(_subject(refusal))
    if forbidden:
        result.append(Notice("permission", "", 0, _forbidden(forbidden, snapshot)))
    for (kind, failure), subjects in others.items():
        result.append(_failure_notice(kind, [*dict.fromkeys(subjects)], failure))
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
    if any(refusal.kind == "permission" for refusal in snapshot.refusals):
        return [Notice("permission", "", 0, text)]  # The notice about denials has the advice.
    if _uses_iam(snapshot):
        actions = _listed(map(verbatim, _missing_actions(snapshot)))
        text = phrase("live.needs-permissions", denial=text, permissions=actions)
    else:
        text = _with_grants(text, snapshot)
    return [Notice("permission", "", 0, text)]


def _controller_notices(snapshot: Snapshot) -> list[Notice]:
    """Return the failures of controllers, where the principal may differ from the brokers'."""
    if snapshot.controllers is None:
        return []
    scopes: dict[tuple[NoticeKind, Reason], list[str]] = {}
    for refusal in snapshot.controllers.refusals:
        kind: NoticeKind = "permission" if refusal.kind == "permission" else "unreadable"
        failure = _failure_text(refusal)
        if refusal.call == "Connect" and refusal.kind == "error":
            failure = joined("; ", (failure, phrase("live.check-controller-options")))
        scopes.setdefault((kind, failure), []).append(refusal.scope)
    return [_failure_notice(kind, names, failure) for (kind, failure), names in scopes.items()]


def metric_notices(snapshot: Snapshot) -> list[Notice]:
    """Return the notices for failed CloudWatch requests, which leave the audit complete."""
    cloudwatch = snapshot.cloudwatch
    if cloudwatch is None:
        return []
    name = visible(cloudwatch.cluster)
    denied = set()
    texts: list[Reason] = []
    for refusal in cloudwatch.refusals:
        if refusal.kind == "permission":
            denied.add(visible(refusal.call))
        else:
            texts.append(verbatim(visible(f"{name}: {refusal.call}: {refusal.error}")))
    if denied:
        texts.append(phrase("metrics.allow", cluster=name, actions=", ".join(sorted(denied))))
    return [Notice("skipped", "", 0, text) for text in dict.fromkeys(texts)]


def _other_server(snapshot: Snapshot) -> Notice:
    text = phrase("live.only-responses", reason=model.NOT_KAFKA)
    if calls := sorted({r.call for r in snapshot.refusals if r.kind == "unsupported"}):
        text = joined(
            "; ", (text, phrase("live.unsupported-calls", calls=_listed(map(verbatim, calls))))
        )
    return Notice("skipped", "", 0, text.sanitized(visible))


def _unfinished(snapshot: Snapshot) -> Iterator[Notice]:
    if not snapshot.complete and not snapshot.refusals:
        yield Notice("unreadable", "", 0, phrase("unknown.cluster"))


def _failure_notice(kind: NoticeKind, subjects: Sequence[str], failure: Reason) -> Notice:
    names = verbatim(", ".join(subjects[:_MAX_SUBJECTS]))
    if len(subjects) > _MAX_SUBJECTS:
        names = phrase("list.truncated", names=names, count=len(subjects) - _MAX_SUBJECTS)
    # The text comes from the brokers, and must stay on one line.
    return Notice(kind, "", 0, joined("", (names, failure)).sanitized(visible))


def _subject(refusal: Refusal) -> str:
    """Return the scope of a failure, or the request name if it is cluster-wide."""
    if refusal.kind == "limit":
        return ""
    is_of_cluster = refusal.scope == "cluster" and refusal.call != "Connect"
    return refusal.call if is_of_cluster else refusal.scope


def _failure_text(refusal: Refusal) -> Reason:
    """Describe a failure without its subject, so that equal failures can be grouped."""
    if refusal.kind == "limit":
        return verbatim(refusal.error)
    if refusal.call == "Connect":
        return verbatim(f": {_ADDRESS.sub('', refusal.error)}")
    call = "" if _subject(refusal) == refusal.call else f": {refusal.call}"
    return joined(" ", (verbatim(call), refusal.outcome))


def _forbidden(refusals: Sequence[Refusal], snapshot: Snapshot) -> Reason:
    """Describe the missing permissions and the commands that grant them."""
    answers = dict.fromkeys(NEEDS[r.call].answer for r in refusals if r.call in NEEDS)
    subjects = [phrase(f"answer.{answer}") for answer in answers]
    unread = _listed(subjects or [phrase("live.everything")])
    if not _can_grant(snapshot):
        denial = phrase("live.may-not-read", user=phrase("live.this-user"), subjects=unread)
        needs = dict.fromkeys(visible(refusal.needs) for refusal in refusals if refusal.needs)
        if _uses_iam(snapshot):
            needs = dict.fromkeys(_missing_actions(snapshot))
        if not needs:
            return denial
        permissions = _listed(map(verbatim, needs))
        denial = phrase("live.needs-permissions", denial=denial, permissions=permissions)
        return denial if _uses_iam(snapshot) else _with_grants(denial, snapshot)

    user = visible(f"User:{snapshot.principal}")
    denial = phrase("live.may-not-read", user=user, subjects=unread)
    if not missing_rights(snapshot):
        return phrase("live.check-deny-acl", denial=denial)
    return _with_grants(denial, snapshot)


def _can_grant(snapshot: Snapshot) -> bool:
    """Return whether the user name is known to be a principal for kafka-acls.sh.

    In Confluent Cloud it is an API key, whereas ACLs name its owner. MSK Serverless has no ACLs.
    """
    service = service_of(snapshot)
    return bool(snapshot.principal) and not (service and service.hides_settings)


def _uses_iam(snapshot: Snapshot) -> bool:
    """Return whether the audit authenticated to MSK with SASL, but not as a SCRAM user."""
    service = service_of(snapshot)
    has_token = snapshot.security_protocol == "SASL_SSL" and not snapshot.principal
    return service is not None and service.is_aws_service and has_token


def _missing_actions(snapshot: Snapshot) -> list[str]:
    rights = missing_rights(replace(snapshot, acls=()))  # ACLs do not apply to IAM clients.
    return [IAM_ACTIONS[right] for right in rights if right in IAM_ACTIONS]


def _with_grants(denial: Reason, snapshot: Snapshot) -> Reason:
    """Return a denial with the commands that end it, and why they may omit `*`."""
    commands = grants.grant_commands(snapshot) if _can_grant(snapshot) else []
    advice = [denial]
    if grants.may_lock_out(snapshot):
        advice += _lockout_advice(snapshot)
    if commands:
        lines = "\n".join(f"$ {visible(command)}" for command in commands)
        advice.append(phrase("live.grant-permissions", file=ADMIN_FILE, commands=lines))
    return joined(". ", advice)


def _lockout_advice(snapshot: Snapshot) -> list[Reason]:
    advice = []
    if snapshot.acls is None and NEEDS["DescribeAcls"].permission in missing_rights(snapshot):
        advice.append(phrase("live.cluster-first"))
    advice.append(phrase("live.wildcard-may-lock-out"))
    service = service_of(snapshot)
    if service and service.is_aws_service:
        advice.append(phrase("live.audit-through-iam"))
    return advice


def _listed(texts: Iterable[Reason]) -> Reason:
    *others, last = texts
    if not others:
        return last
    return phrase("list.complete", names=joined(", ", others), last=last)
