"""What a cluster did not tell, as notices of the report."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from kafkalint.core import shell_words
from kafkalint.core.notices import Notice
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.readers.live.required_permissions import NEEDS
from kafkalint.readers.live.snapshot import Refusal, Snapshot

NAMED = 6  # subjects of one notice
ADMIN = "admin.properties"
"""What the settings of someone who may change ACLs are called in a command."""
_KINDS = {"version": "skipped", "limit": "skipped"}
_ADDRESS = regex(r"(?<!\S)\S+:\d+(:)?(?!\S) ?")


def of(snapshot: Snapshot) -> tuple[Notice, ...]:
    """What was refused or failed, which makes the audit incomplete: alike things as one notice."""
    forbidden = [each for each in snapshot.refusals if each.kind == "permission"]
    others: dict[tuple[str, str], list[str]] = {}
    for refusal in snapshot.refusals:
        if refusal.kind != "permission":
            kind = _KINDS.get(refusal.kind, "unreadable")
            others.setdefault((kind, _words(refusal)), []).append(_subject(refusal))
    result = [Notice("permission", "", 0, _forbidden(forbidden, snapshot))] if forbidden else []
    for (kind, words), subjects in others.items():
        message = visible(_named([*dict.fromkeys(subjects)]) + words)  # brokers' own, on one line
        result.append(Notice(kind, "", 0, message))
    return (*result, *_unfinished(snapshot))


def _unfinished(snapshot: Snapshot) -> Iterator[Notice]:
    if not snapshot.complete and not snapshot.refusals:
        yield Notice("unreadable", "", 0, "the cluster was not read completely")


def _named(subjects: Sequence[str]) -> str:
    more = f" and {len(subjects) - NAMED} more" if len(subjects) > NAMED else ""
    return ", ".join(subjects[:NAMED]) + more


def _subject(refusal: Refusal) -> str:
    """What is named before the words: a broker, or the request if no single broker failed it."""
    if refusal.kind == "limit":
        return ""
    is_of_cluster = refusal.scope == "cluster" and refusal.call != "Connect"
    return refusal.call if is_of_cluster else refusal.scope


def _words(refusal: Refusal) -> str:
    """What follows the subject, the same for all to which the same happened."""
    if refusal.kind == "limit":
        return refusal.error
    if refusal.call == "Connect":
        return f": {_ADDRESS.sub('', refusal.error)}"
    call = "" if _subject(refusal) == refusal.call else f": {refusal.call}"
    return f"{call} {refusal.outcome}"


def _forbidden(refusals: Sequence[Refusal], snapshot: Snapshot) -> str:
    """What the user may not read, and the command with which an administrator allows it."""
    user = visible(f"User:{snapshot.principal}") if snapshot.principal else "this user"
    answers = dict.fromkeys(NEEDS[each.call].answer for each in refusals if each.call in NEEDS)
    text = f"{user} may not read {_listed([*answers] or ['all of it'])}"
    if not snapshot.principal:
        needs = dict.fromkeys(visible(each.needs) for each in refusals if each.needs)
        return f"{text}; it needs {_listed([*needs])}" if needs else text
    commands = "\n".join(f"$ {visible(each)}" for each in _grants(user, snapshot))
    return f"{text}; an administrator, with settings in {ADMIN}, allows it by\n{commands}"


def _grants(user: str, snapshot: Snapshot) -> Iterator[str]:
    """The commands that let a user read all that is read here, and change nothing."""
    reach = ["--bootstrap-server", ",".join(snapshot.bootstrap)]
    reach += ["--command-config", ADMIN] if snapshot.principal else []
    program = shell_words.join(["kafka-acls.sh", *reach, "--add", "--allow-principal", user])
    both = "--operation Describe --operation DescribeConfigs --cluster --topic '*'"
    # Before Kafka 4.0, which tells what is fenced, groups have no settings to describe.
    if any(broker.fenced is not None for broker in snapshot.brokers or ()):
        yield f"{program} {both} --group '*'"
    else:
        yield f"{program} {both}"
        yield f"{program} --operation Describe --group '*'"


def _listed(texts: Iterable[str]) -> str:
    *others, last = texts
    return f"{', '.join(others)} and {last}" if others else last
