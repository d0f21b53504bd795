"""List the values of bitnami/kafka that schemas/data/keys/bitnami-kafka.yaml does not account for.

    python maintenance/unlisted_chart_values.py CLONE_OF_BITNAMI_CHARTS

It reads values.yaml and the templates of every supported version in the history of the clone.
The exit status is 1 if a value is missing from the table.
"""

import re
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import replace

import yaml

from kafkalint.core.values import Span
from kafkalint.interpreters.key_tables import key_table
from kafkalint.knowledge import charts
from kafkalint.syntax.tree_node import Scalar, nested

CHART = "bitnami/kafka"


def git(clone: str, *arguments: str) -> str:
    """Return the output of a Git command, which is empty if it finds nothing."""
    command = ["git", "-C", clone, *arguments]
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout


def dotted_paths(values: object, prefix: str = "") -> Iterator[str]:
    """Yield the path of every key in nested mappings."""
    if isinstance(values, dict):
        for key, value in values.items():
            yield f"{prefix}{key}"
            yield from dotted_paths(value, f"{prefix}{key}.")


def chart_values(clone: str) -> set[str]:
    """Return the values that any supported version defines or uses."""
    paths: set[str] = set()
    for commit in git(clone, "log", "--format=%H", "--", f"{CHART}/Chart.yaml").split():
        version = re.search(
            r"(?m)^version: *(\S+)", git(clone, "show", f"{commit}:{CHART}/Chart.yaml")
        )
        if version is None or not charts.chart(charts.BITNAMI, version[1]).is_covered:
            continue
        defaults = git(clone, "show", f"{commit}:{CHART}/values.yaml")
        paths.update(dotted_paths(yaml.load(defaults, yaml.CSafeLoader)))
        uses = git(clone, "grep", "-h", "Values", commit, "--", f"{CHART}/templates")
        paths.update(re.findall(r"\.Values\.([\w.]*\w)", uses))
    return paths


def main(clone: str) -> int:
    """Print the unlisted values, and return the exit status."""
    table = replace(key_table(charts.BITNAMI), ignores_unlisted=False)
    paths = chart_values(clone)
    unlisted = set()
    for path in paths:
        values = nested(path.split("."), Scalar("", Span(1, 1, 1, 1), "value"))
        for caveat in table.caveats(values):
            if not caveat.blocks_pull_request:
                unlisted.add(caveat.name)
    print(*sorted(unlisted), f"{len(unlisted)} of {len(paths)} values are unlisted", sep="\n")
    return 1 if unlisted or not paths else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
