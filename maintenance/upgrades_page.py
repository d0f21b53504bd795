"""Print docs/reference/upgrades.md from the table of version boundaries."""

import re
from collections.abc import Iterator

from kafkalint.core.package_data import json_table
from kafkalint.engine.rules import catalogue
from kafkalint.knowledge.version_boundaries import artifacts

_INTRODUCTION = """\
<!-- Generated: python maintenance/upgrades_page.py > docs/reference/upgrades.md -->

# Version steps in pull requests

kafkalint reports these version steps when it checks [a change](changes.md). Any other change of the
major version of a chart, module, operator or image has the effect `unchecked`: it is listed, and
fails no check. The rows for Apache Kafka also apply to the Kafka in an image, chart or operator.
To plan the way from ZooKeeper, see [Upgrading to Kafka 4](../guides/kafka-4.md)."""


def _paragraphs() -> Iterator[str]:
    rule = next(rule for rule in catalogue.load() if rule.id == "version-step-unsafe")
    conditions = json_table("changes", "versions.json")["conditions"]
    yield _INTRODUCTION
    for artifact in dict.fromkeys(artifacts().values()):
        majors = ", ".join(map(str, artifact.majors)) or "none"
        yield f"## {artifact.title}"
        yield f"[Upgrade notes]({artifact.notes}). Recorded steps to major versions: {majors}."
        for row in artifact.boundaries:
            texts = {**rule.prose, **rule.prose["problems"][row.problem]}
            before, after = (f"`{x}`" if x else "any version" for x in (row.before, row.after))
            summary = texts["fix"]["summary"] if isinstance(texts["fix"], dict) else texts["fix"]
            fix = re.sub(r"`?\{(\w+)\}`?", lambda match: f"`{match[1].upper()}`", summary)
            possible = " (possible)" if texts.get("possible") == "true" else ""
            yield f"### {texts['title']}"
            yield (
                f"- **Step:** from {before} to {after}, {conditions[row.condition]}.\n"
                f"- **Effect:** `{row.effect}`{possible}. {texts['why']} ([Source]({row.source}))\n"
                f"- **Fix:** {fix}"
            )


if __name__ == "__main__":
    print("\n\n".join(_paragraphs()))
