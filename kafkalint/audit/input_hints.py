"""Commands that give readable input, for files in which no cluster was found.

Unlike those in `unsupported_formats`, these files need not show any sign of Kafka. So they are
mentioned only if the whole audit finds nothing.
"""

import posixpath
import re
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass

from kafkalint.core import render_commands as commands
from kafkalint.core.notices import Notice, hint
from kafkalint.core.phrases import Reason, joined, phrase, verbatim
from kafkalint.core.regex import regex
from kafkalint.core.values import PIPED
from kafkalint.readers.cloud import outputs
from kafkalint.readers.helm.dependencies import ChartIndex
from kafkalint.readers.helm.prerequisites import prerequisites
from kafkalint.readers.pulumi import omits_unchanged_resources
from kafkalint.readers.terraform.plans import is_plan_file
from kafkalint.workspace.discovery import looks_like_kafka
from kafkalint.workspace.exclusion import TEST_DATA
from kafkalint.workspace.pulumi_previews import production_preview


@dataclass(frozen=True)
class _Tool:
    """A deployment tool whose sources may create a cluster that kafkalint cannot see.

    Attributes:
        file_name: The pattern of the names of its entry points.
        command: The command that renders one, with `{file}` or `{directory}` for its path.
            Without either, it runs in the directory of the file.
        may_show_more: Whether that command may show a cluster which kafkalint could not see.
    """

    name: str
    file_name: str
    command: str
    may_show_more: Callable[[str, ChartIndex], bool] = lambda path, charts: True

    def pipeline(self, path: str, charts: ChartIndex) -> str:
        """Return the command line that checks the entry point at `path`."""
        if self.command == commands.HELM:
            directory = posixpath.dirname(path)
            needs = prerequisites(directory, charts)
            return commands.pipeline(commands.helm_command(directory or ".", needs=needs))
        if self.command == commands.PULUMI_PREVIEW:
            directory = posixpath.dirname(path)
            return commands.pipeline(production_preview(charts.listed(directory)), directory)
        command = commands.for_path(self.command, path)
        has_path = command != self.command
        return commands.pipeline(command, "" if has_path else posixpath.dirname(path))


def _chart_may_fetch_kafka(path: str, charts: ChartIndex) -> bool:
    directory = posixpath.dirname(path)
    if not _mentions_kafka(directory, charts):
        return False
    return any(dependency.directory is None for dependency in charts.dependencies(directory))


def _overlay_may_fetch_kafka(path: str, charts: ChartIndex) -> bool:
    text = charts.scan(path)
    if text is None or not _FETCHES.search(text.plain):
        return False
    return _mentions_kafka(posixpath.dirname(path), charts)


def _mentions_kafka(directory: str, charts: ChartIndex) -> bool:
    texts = (charts.scan(path) for path in charts.below(directory) if path.endswith(_YAML))
    return any(text and "kafka" in text.plain.lower() for text in texts)


_YAML = (".yaml", ".yml", "Kustomization")
_FETCHES = regex(r"(?m)^helmCharts:|^ *+- +[\"']?(?:\w+://|git[@:]|github\.com/)")
"""The parts of a kustomization that only Kustomize can build."""
_COMPOSE_FILE = regex(r"(?:docker-)?compose\.ya?ml")
_PLAN = commands.plan_command()
_TOOLS = (
    _Tool("Terragrunt", r"terragrunt\.hcl", commands.plan_command("terragrunt")),
    _Tool("Terraform", r".+\.tf(?:\.json)?", _PLAN),
    _Tool("OpenTofu", r".+\.tofu(?:\.json)?", commands.plan_command("tofu")),
    _Tool("Pulumi", r"Pulumi\.ya?ml", commands.PULUMI_PREVIEW),
    _Tool("CDK", r"cdk\.json", commands.CDK),
    _Tool("CDK for Terraform", r"cdktf\.json", commands.cdktf_command()),
    _Tool("cdk8s", r"cdk8s\.yaml", commands.CDK8S),
    _Tool("Helmfile", r"helmfile\.ya?ml(?:\.gotmpl)?", "helmfile -f {file} template"),
    _Tool("Helm", r"Chart\.yaml", commands.HELM, _chart_may_fetch_kafka),
    _Tool(
        "Kustomize",
        r"kustomization\.ya?ml|Kustomization",
        commands.KUSTOMIZE_WITH_HELM,
        _overlay_may_fetch_kafka,
    ),
    _Tool("Compose", _COMPOSE_FILE.pattern, commands.COMPOSE),
    _Tool("Jsonnet", r".+\.jsonnet", commands.JSONNET),
    _Tool("CUE", r".+\.cue", commands.CUE),
)
_REUSED = regex(r"(?:^|/)(?:modules|bases?|components|examples?)/")
"""Directories whose sources are usually not entry points."""


def unreported_sources(paths: Iterable[str], reported: Collection[str]) -> Iterator[str]:
    """Yield the paths that are not part of a project which already has a notice.

    The files of a directory form one project, and a chart includes its templates. A Compose file
    is a project by itself.
    """
    directories = {posixpath.dirname(path) for path in reported}
    for path in paths:
        directory, name = posixpath.split(path)
        if _COMPOSE_FILE.fullmatch(name):
            is_reported = path in reported
        elif name == "Chart.yaml":
            templates = posixpath.join(directory, "templates/")
            has_template = any(other.startswith(templates) for other in reported)
            is_reported = has_template or directory in directories
        else:
            is_reported = directory in directories
        if not is_reported:
            yield path


def source_hints(paths: Sequence[str], charts: ChartIndex) -> Iterator[Notice]:
    """Yield one hint for each tool with sources among `paths`, at its likeliest entry point."""
    for tool in _TOOLS:
        pattern = re.compile(tool.file_name)
        sources = [path for path in paths if pattern.fullmatch(path.rpartition("/")[2])]
        sources = [path for path in sources if tool.may_show_more(path, charts)]
        if not sources:
            continue
        path = min(sources, key=_entry_point_rank)
        others = len({posixpath.dirname(source) for source in sources}) - 1
        if others:
            seen = phrase("nothing.sources-elsewhere", tool=tool.name, count=others)
        else:
            seen = phrase("nothing.sources", tool=tool.name)
        yield _with_command(path, seen, tool.pipeline(path, charts))


def _entry_point_rank(path: str) -> tuple[bool, bool, int, str]:
    is_reused = bool(_REUSED.search(path) or TEST_DATA.match(path))
    return is_reused, not looks_like_kafka(path), path.count("/"), path


@dataclass(frozen=True)
class _Output:
    """Something that a tool prints or saves.

    Attributes:
        explanation: Why it shows no cluster. The command follows it.
        matches: A test of the content, without colour codes.
        command: The command to use instead.
        path: The pattern of its paths, if other files may have the same content.
    """

    explanation: Reason
    matches: Callable[[bytes], bool]
    command: str
    path: str = ""


def _has(*patterns: bytes) -> Callable[[bytes], bool]:
    return lambda content: all(re.search(pattern, content, re.MULTILINE) for pattern in patterns)


_COLOUR = regex(rb"\x1b\[[\d;]{0,20}m")
_JSON_OBJECT = rb"\A\s*\{"
_ONLY_PIPED = rf"\A{PIPED}\Z"
_OUTPUTS = (
    _Output(phrase("nothing.binary-plan"), is_plan_file, "terraform show -json PLANFILE"),
    _Output(phrase("nothing.unchanged-stack"), omits_unchanged_resources, commands.PULUMI_PREVIEW),
    _Output(
        phrase("nothing.other-stack"),
        _has(_JSON_OBJECT, rb"::pulumi:pulumi:Stack::"),
        commands.preview_command(commands.ANY_STACK),
    ),
    _Output(
        phrase("nothing.events"),
        _has(_JSON_OBJECT, rb'"@module": ?"(?:terraform|tofu)\.ui"'),
        _PLAN,
    ),
    _Output(
        phrase("nothing.empty-state"), _has(rb'\A\s*\{\s*"format_version": ?"[\d.]+"\s*\}'), _PLAN
    ),
    _Output(
        phrase("nothing.other-module"),
        _has(_JSON_OBJECT, rb'"terraform_version":', rb'"(?:format_version|lineage)":'),
        _PLAN,
    ),
    _Output(
        phrase("nothing.text"),
        _has(rb'Apply complete! Resources:|^# \S{1,500}:\s{1,3}(?:resource|data) "'),
        "terraform show -json",
    ),
    _Output(
        phrase("nothing.text"),
        _has(
            rb"(?:Terraform|OpenTofu) (?:will perform the following|used the selected providers)"
            rb"|Plan: \d+ to (?:add|import)|No changes\. Your infrastructure|Changes to Outputs:"
        ),
        _PLAN,
    ),
    _Output(
        phrase("nothing.text"),
        _has(rb'\A\s*(?:Outputs:\s+)?[\w-]+ = (?:["\[{<\d]|to(?:list|map|set)\(|true|false)'),
        "terraform output -json",
        rf"{_ONLY_PIPED}|output[^/.]*\Z|\.(?:txt|out|log)\Z",
    ),
    _Output(
        phrase("nothing.text"),
        _has(rb"\A\s*Current stack outputs \("),
        "pulumi stack output --json",
    ),
    _Output(
        phrase("nothing.text"),
        _has(rb"^Previewing update \(| pulumi:pulumi:Stack:? "),
        commands.PULUMI_PREVIEW,
    ),
    _Output(
        phrase("nothing.text"),
        _has(rb"\A(?:NAMESPACE +)?NAME  .*\b(?:READY|AGE)\b|^API Version: +kafka\.strimzi\.io"),
        commands.KUBECTL,
    ),
    _Output(phrase("nothing.chart"), _has(rb"^# Source: "), commands.HELM, _ONLY_PIPED),
    _Output(phrase("nothing.manifests"), _has(rb'apiVersion"?:'), commands.KUBECTL, _ONLY_PIPED),
    _Output(phrase("nothing.profiles"), _has(rb"^services:"), commands.COMPOSE, _ONLY_PIPED),
    _Output(
        phrase("nothing.all-stacks"),
        _has(rb"AWS::CDK::Metadata|/cdk-bootstrap/|Supply a stack id"),
        commands.CDK,
        _ONLY_PIPED,
    ),
)
_SAVED_OUTPUT = regex(r"(?:\.(?:json|txt|out|tfstate)|(?:plan|preview|output)[^/.]*)\Z")


def may_be_output(path: str) -> bool:
    """Return whether a file in a directory is named like the saved output of a tool."""
    return _SAVED_OUTPUT.search(path) is not None and not TEST_DATA.match(path)


def output_hint(path: str, content: bytes, is_named: bool = False) -> Notice | None:
    """Return the hint for piped or saved content, if it is the output of a known tool."""
    if path == PIPED and not content.strip():
        return hint(phrase("nothing.empty-input"), path)
    plain = _COLOUR.sub(b"", content)
    tool = outputs.tool_of(path, plain)
    if tool == "terraform":
        return _stack_outputs_hint(path, tool)
    for output in _OUTPUTS:
        if re.search(output.path, path) and output.matches(plain):
            return _with_command(path, output.explanation, commands.pipeline(output.command))
    is_source = any(re.fullmatch(source.file_name, posixpath.basename(path)) for source in _TOOLS)
    if tool and not is_source and (is_named or outputs.is_named_as_outputs(path)):
        return _stack_outputs_hint(path, tool)
    return None


def _stack_outputs_hint(path: str, tool: str) -> Notice:
    explanation = phrase("nothing.outputs")
    if tool != "terraform":  # Terraform prints plain JSON too, for a single output and for none.
        explanation = phrase("nothing.plain-outputs")
    return _with_command(path, explanation, commands.pipeline(outputs.STATE_COMMANDS[tool]))


def _with_command(path: str, explanation: Reason, pipeline: str) -> Notice:
    return hint(joined(" ", [explanation, verbatim(f"`{pipeline}`")]), path)
