"""Generation of an initial `.kafkalint.yaml` from an audit."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.engine.findings import ENVIRONMENTS, Report
from kafkalint.readers.assembly.brokerless import UNATTACHED
from kafkalint.workspace.exclusion import TEST_DATA

BASELINE = "kafkalint-baseline.json"
"""The default name of the baseline file."""

_SPECIAL = regex(r"([\\*?\[\]!#])")
_PLAIN = regex(r"/[\w./-]*")


class Guess(NamedTuple):
    """The inferred environment of the clusters at a path, with the reason."""

    path: str  # of a folder, it ends with "/"
    environment: str
    reason: str


def text(report: Report) -> str:
    """Render an initial `.kafkalint.yaml` for the clusters and findings of `report`."""
    lines = ["# What holds for every check with kafkalint. Correct what is marked as a guess.", ""]
    lines += _section("environments", _environments(report))
    folders = sorted({match[1] for path in _paths(report) if (match := TEST_DATA.match(path))})
    lines += _section("exclude", [f"  - {_pattern(path)}/  # guess: test data" for path in folders])
    if any(cluster.nodes for cluster in report.clusters):
        alerts = [x.path for x in report.notices if x.message == UNATTACHED.format("alerts")]
        lines += _section("alerts", [f"  - {json.dumps(path)}  # guess" for path in alerts])
    lines += ["fail-on: high  # lowest severity that fails a check", ""]
    if report.active:
        lines += ["# Findings that are accepted; --write-baseline writes them."]
        lines += [f"baseline: {BASELINE}", ""]
    lines += [
        "# severity:",
        "#   image-unpinned: low",
        "# zones:  # the machines of each zone, if no broker.rack names it",
        "#   a: [kafka-1.example.com]",
        "# live:  # for `kafkalint live orders`",
        "#   orders: {bootstrap: 'kafka-1:9092', command-config: client.properties}",
    ]
    return "\n".join(lines) + "\n"


def guesses(report: Report) -> list[Guess]:
    """Return the inferred environments, merged per top-level directory if they agree."""
    by_folder: defaultdict[str, list[Guess]] = defaultdict(list)
    for cluster in report.clusters:
        chosen = report.environment_of(cluster)
        if cluster.path and cluster.nodes and not TEST_DATA.match(cluster.path):
            folder, slash, _ = cluster.path.partition("/")
            by_folder[folder + slash].append(Guess(cluster.path, chosen.name, chosen.reason))
    result = []
    for folder, inside in sorted(by_folder.items()):
        if len({guess.environment for guess in inside}) == 1 and len(inside) > 1:
            result.append(inside[0]._replace(path=folder))
        else:
            result += sorted(set(inside))
    return result


def _environments(report: Report) -> Iterator[str]:
    all_guesses = guesses(report)
    for name in ENVIRONMENTS:
        matching = [guess for guess in all_guesses if guess.environment == name]
        if matching:
            yield f"  {name}:"
        for guess in matching:
            reason = report.hide(visible(guess.reason))  # an address from a file, for example
            yield f"    - {_pattern(guess.path)}  # guess: {reason}"


def _paths(report: Report) -> Iterator[str]:
    return (cluster.path for cluster in report.clusters)


def _section(key: str, lines: Iterable[str]) -> list[str]:
    lines = list(lines)
    return [f"{key}:", *lines, ""] if lines else []


def _pattern(path: str) -> str:
    """Return a YAML scalar with a pattern that matches only this path."""
    pattern = "/" + _SPECIAL.sub(r"\\\1", path)
    return pattern if _PLAIN.fullmatch(pattern) else json.dumps(pattern)
