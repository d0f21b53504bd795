"""Reuse the JVMs of finished clusters for later nodes.

A new JVM spends most of its processor time on loading and compiling Kafka's classes. A later node
has its own settings, ports, data and log. The JVM's own warnings still go to the first node's log.
"""

import contextlib
from collections.abc import Iterable
from pathlib import Path

from harness.installation import Kafka
from harness.jvm import HarnessError, Jvm

DISCARD_SECONDS = 20  # The leader of a quorum waits five seconds for a successor.

_idle_jvms: list[Jvm] = []


def acquire(kafka: Kafka, log: Path, *options: str) -> Jvm:
    """Return an idle JVM that logs to `log`, or start one if none is idle or it needs options."""
    jvm = next((idle for idle in _idle_jvms if idle.kafka == kafka and idle.is_running), None)
    if jvm is None or options:
        return Jvm(kafka, log, *options)
    _idle_jvms.remove(jvm)
    jvm.execute("log", log)
    jvm.log = log
    return jvm


def release(jvms: Iterable[Jvm]) -> None:
    """End the KRaft servers of JVMs in parallel, and keep each JVM in which nothing went wrong."""
    stopping = []
    for jvm in jvms:
        if jvm.is_running and not (jvm.options or jvm.has_failed or jvm.unread_replies):
            jvm.send("discard", DISCARD_SECONDS)
            stopping.append(jvm)
        else:
            jvm.kill()
    for jvm in stopping:
        if _has_stopped(jvm):
            _idle_jvms.append(jvm)
        else:
            jvm.kill()


def _has_stopped(jvm: Jvm) -> bool:
    with contextlib.suppress(HarnessError):
        return not jvm.read_reply(DISCARD_SECONDS + 5)
    return False
