"""Audits of the examples in built-in rule files, for their pages and tests."""

from __future__ import annotations

import contextlib
import json
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

import yaml

from kafkalint import audit
from kafkalint.core import log
from kafkalint.core.regex import regex
from kafkalint.engine.comparison import Comparison, effects
from kafkalint.engine.comparison.transitions import cluster_changes
from kafkalint.engine.findings import Report
from kafkalint.engine.rules.rule import Example, Rule
from kafkalint.model import Cluster

SNAPSHOT = "snapshot.yaml"
"""The file of an example that describes a running cluster, like `kafkalint live --snapshot`."""

BEFORE = "before/"
"""The directory of an example with the deployed version of its files."""

_MARKER = regex(r"^\s*(?:#|//|;)\s*finding:\s*([a-z0-9-]*)\s*$")


class Marker(NamedTuple):
    """An expected finding: its line in the text without markers, from 1, and its problem code."""

    line: int
    code: str


class MarkedText(NamedTuple):
    """The text to audit, and the findings that are expected in it."""

    text: str
    markers: list[Marker]


def without_markers(text: str) -> MarkedText:
    """Separate a file of an example from its markers.

    A marker is a comment `finding: code` above the line. A rule with `require` needs no code.
    """
    kept: list[str] = []
    markers = []
    for line in text.split("\n"):
        if comment := _MARKER.match(line):
            markers.append(Marker(line=len(kept) + 1, code=comment[1]))
        else:
            kept.append(line)
    return MarkedText("\n".join(kept), markers)


def failing_example(rule: Rule, code: str) -> Example | None:
    """Return the first bad example of a problem code, or None if the rule has none."""
    for example in rule.examples:
        if example.verdict != "bad":
            continue
        if rule.check is None or code in _expected_codes(example):
            return example
    return None


def _expected_codes(example: Example) -> set[str]:
    codes = set()
    for text in example.files.values():
        for marker in without_markers(text).markers:
            codes.add(marker.code)
    for entry in example.finds:
        _subject, _, code = entry.removesuffix("]").partition(" [")
        codes.add(code)
    return codes


def demonstrate(rule: Rule, code: str) -> Report | None:
    """Return the report for the first bad example of a problem code.

    Returns None for a custom rule, because the file names of its examples are not trusted.
    """
    if not rule.built_in:
        return None
    example = failing_example(rule, code)
    if example is None:
        return None
    with tempfile.TemporaryDirectory() as directory, contextlib.chdir(directory), log.muted():
        return audit_example(example, [rule])


def audit_example(example: Example, rules: Sequence[Rule], edits: bool = False) -> Report:
    """Write the files of an example to the working directory and audit them.

    Args:
        example: Its files below `BEFORE` are the base of a change. The others replace them, or
            delete them if they are empty.
        rules: The rules to run.
        edits: Whether the findings get verified edits. Changes and snapshots get none.
    """
    base_files = {}
    changed_files = {}
    for path, text in example.files.items():
        if path.startswith(BEFORE):
            base_files[path.removeprefix(BEFORE)] = text
        else:
            changed_files[path] = text
    if not base_files:
        return _audit_files(example, rules, edits)

    head_files = {path: text for path, text in (base_files | changed_files).items() if text}
    with tempfile.TemporaryDirectory() as directory, contextlib.chdir(directory):
        base = _audit_files(example._replace(files=base_files), rules)
    head = _audit_files(example._replace(files=head_files), rules)
    transitions = cluster_changes(Comparison(base, head, "the base", {}))
    return effects.with_effects(head, transitions, rules, base.hide_finding)


def _audit_files(example: Example, rules: Sequence[Rule], edits: bool = False) -> Report:
    files = dict(example.files)
    snapshot = files.pop(SNAPSHOT, None)
    for path, text in files.items():
        Path(path).parent.mkdir(parents=True, exist_ok=True)
        Path(path).write_bytes(without_markers(text).text.encode())
    options = audit.Options(example.environment, kafka_version=example.kafka_version or None)

    if snapshot is not None:
        running = _running_cluster(snapshot)
        if files:
            return audit.audit_against(running, (), ["."], options, rules)
        return audit.audit_clusters([running], (), options, rules)

    result = audit.audit_with_sources([example.check or "."], options, rules)
    if files and not result.report.clusters and not example.check:
        # ZooKeeper, alerts and consoles without a cluster are audited only by name.
        result = audit.audit_with_sources(list(files), options, rules)
    if edits:
        return audit.with_edits(result.report, result.sources)
    return result.report


def _running_cluster(snapshot_yaml: str) -> Cluster:
    from kafkalint.readers.live import model, snapshot

    data = {"version": snapshot.VERSION, "complete": True} | yaml.safe_load(snapshot_yaml)
    content = json.dumps(data).encode()
    return model.cluster(snapshot.from_json(content, SNAPSHOT))
