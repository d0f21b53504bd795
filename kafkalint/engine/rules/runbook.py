"""The `runbook` of a rule: the remaining steps to a secure cluster.

Conditions and templates are evaluated for each Kafka node, with the variables `cluster`, `plan`
(its `SecurityPlan`), `node` and `change` (its `NodePlan`).
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from kafkalint.advice.security_plan import security_plan
from kafkalint.core.visible import visible
from kafkalint.engine.expression.expression import environment
from kafkalint.engine.expression.tree import Environment
from kafkalint.engine.rules import rule_file
from kafkalint.engine.rules.fix_template import Paragraph, image_defaults_note
from kafkalint.engine.rules.rule import Rule
from kafkalint.engine.rules.rule_file import Field
from kafkalint.model import Cluster


@dataclass(frozen=True)
class RunbookStep:
    """One step of a runbook. Its paragraphs are prose, or indented settings and commands.

    Attributes:
        stops: Whether it only asks for the input that the other steps need.
        restarts: Whether it restarts the nodes.
    """

    title: str
    paragraphs: tuple[str, ...]
    stops: bool
    restarts: bool


def steps(rule: Rule, cluster: Cluster, language: str = "en") -> Iterator[RunbookStep]:
    """Yield the steps that a cluster has yet to take; none if the rule has no runbook for it."""
    if "runbook" not in rule.prose or (plan := security_plan(cluster)) is None:
        return
    scopes = [
        environment(cluster=cluster, plan=plan, node=node, change=change)
        for node, change in plan.nodes.items()
    ]
    body = Field(rule_file.translated(rule.prose, rule.prose.get(language)), rule.error)
    prerequisite = image_defaults_note(cluster, language)
    for step in body["runbook"]:
        if subjects := _paragraph(step, language).subjects(scopes):
            notes = (
                _render(_paragraph(note, language), subjects, len(scopes)) for note in step["note"]
            )
            paragraphs = [text for note in notes for text in note]
            if prerequisite:
                paragraphs.append(prerequisite)
                prerequisite = ""
            stops = step["stop"].text == "true"
            restarts = step["restarts"].text == "true"
            yield RunbookStep(step["title"].text, tuple(paragraphs), stops=stops, restarts=restarts)
            if stops:
                return


def _paragraph(field: Field, language: str) -> Paragraph:
    return Paragraph(
        (field if field.text else field["text"]).template(language=language),
        field["settings"].template(),
        field["code"].template(),
        field["when"].expression() if field["when"] else None,
    )


def _render(paragraph: Paragraph, scopes: Sequence[Environment], total: int) -> Iterator[str]:
    """Yield the text, then each distinct block. Settings for only some nodes list these."""
    if not (scopes := paragraph.subjects(scopes)):
        return
    yield paragraph.text.render(scopes).strip()
    blocks: dict[str, list[str]] = {}
    for scope in scopes:
        if block := paragraph.block([scope]):
            blocks.setdefault(block, []).append(visible(scope["node"].name))
    for block, names in blocks.items():
        is_partial = paragraph.settings.text and len(names) < total
        yield f"    # {', '.join(names)}\n{block}" if is_partial else block
