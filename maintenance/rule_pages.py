"""A hook of mkdocs: the pages that are made from the rules."""

from collections.abc import Iterator
from itertools import groupby
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

from kafkalint.cli.pages.rule_page import example_texts
from kafkalint.core.environments import ENVIRONMENTS
from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.rule import Rule
from kafkalint.reporters.prose import markdown

BESIDE = (
    "schemas/report.schema.json",
    "schemas/config.schema.json",
    "CONTRIBUTING.md",
    "SECURITY.md",
    "CHANGELOG.md",
)
"""Files of the repository that pages link to."""
_SYNTAX = {"yml": "yaml", "tf": "hcl"}


def on_files(files: Files, config: MkDocsConfig) -> Files:
    """Add what is no file in docs/."""
    rules = sorted(catalogue.load(), key=lambda rule: (rule.group, rule.id))
    for rule in rules:
        page = "\n\n".join(_page(rule))
        files.append(File.generated(config, f"rules/{rule.id}.md", content=page))
    files.append(File.generated(config, "rules/index.md", content="\n".join(_list(rules))))
    for name in BESIDE:
        path = str(Path(config.config_file_path).parent / name)
        files.append(File.generated(config, name, abs_src_path=path))
    return files


def on_page_markdown(markdown: str, page: Page, **_: object) -> str:
    """Point links into and out of docs/ at this site."""
    if page.file.src_uri in BESIDE:
        markdown = markdown.replace("](docs/", "](")
    markdown = markdown.replace("../rules/README.md", "rules/index.md")
    for name in BESIDE:
        markdown = markdown.replace(f"../{name}", name)
    # GitHub renders the Markdown inside this element; Python-Markdown needs the attribute.
    return markdown.replace("<details>", "<details markdown>")


def _list(rules: list[Rule]) -> Iterator[str]:
    yield "# Rules\n"
    for group, members in groupby(rules, lambda rule: rule.group):
        yield f"\n## {group.replace('-', ' ').capitalize()}\n"
        yield "| rule | what it finds | tier | in production |"
        yield "|---|---|---|---|"
        for rule in members:
            severity = rule.severity["production"]
            word = severity.word if severity else "off"
            yield f"| [{rule.id}]({rule.id}.md) | {rule.title} | {rule.tier} | {word} |"


def _page(rule: Rule) -> Iterator[str]:
    yield f"# {rule.title}"
    severities = [
        f"{name} {severity.word}" for name in ENVIRONMENTS if (severity := rule.severity[name])
    ]
    new = " · preview: fails no check in this version" if rule.is_preview else ""
    yield f"`{rule.id}` · {rule.tier} · {', '.join(severities)}{new}"
    yield f"## Why\n\n{markdown(rule.why)}"
    for code in rule.codes:
        problem, (message, fix) = rule.problem(code), example_texts(rule, code)
        heading = "##"
        if len(rule.codes) > 1:
            yield f"## {problem.title}\n\n`{rule.id}/{code}`"
            heading = "###"
        if problem.is_pedantic and not rule.is_pedantic:
            yield "This problem is [pedantic](../reference/configuration.md#pedantic-rules)."
        if problem.why != rule.why:
            yield markdown(problem.why)
        if message:
            yield f"{heading} Finding\n\nFor example:\n\n> {message}"
        yield f"{heading} Fix\n\n{markdown(fix)}"
    yield "## Examples"
    for example in rule.examples:
        yield f"**{example.verdict.capitalize()}**" + (f": {example.name}" if example.name else "")
        for path, text in example.files.items():
            ending = path.rpartition(".")[2]
            syntax = _SYNTAX.get(ending, ending)
            yield f'```{syntax} title="{path}"\n{text.rstrip()}\n```'
    if rule.references:
        yield "## References\n\n" + "\n".join(f"- <{link}>" for link in rule.references)
