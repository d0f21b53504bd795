"""How to decide an unknown requirement. Hints are keys of `hints` in requirements.yaml."""

from __future__ import annotations

import json
import os
import posixpath
from collections.abc import Iterable, Sequence
from dataclasses import replace

from kafkalint.core import render_commands
from kafkalint.core.missing_inputs import InputKind, MissingInput
from kafkalint.core.phrases import Reason
from kafkalint.core.regex import regex
from kafkalint.core.values import is_piped
from kafkalint.engine.requirements import Assessment, Checklist
from kafkalint.model import Cluster, platform_of
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.quorum import node_id
from kafkalint.model.facts.settings import text_of

_MAX_VARIABLES = 10
_PLAIN_SCALAR = regex(r"(?i)(?!(?:true|false|yes|no|on|off|null)\Z)(?:[a-z_/][\w./-]*|\.)")
_HIDDEN_FROM_LIVE = {"storage": "declare-storage", "monitoring": "alerts"}
"""The hints that replace `declare` for the requirements that a running cluster does not show."""


def general_hint(cluster: Cluster) -> str:
    """Return the hint for an unknown value whose cause suggests no better one."""
    if cluster.running is not None:
        if cluster.published_metrics:
            return "only-metrics"
        if "permission" in cluster.running.failures:
            return "permissions"
        is_down = any(not node.is_up.or_else(True) for node in brokers(cluster))
        is_silent = cluster.running.failures & {"timeout", "unavailable"}
        return "retry" if is_down or is_silent else "not-reported"
    if not brokers(cluster) and cluster.managed is None:
        return "brokers"
    if platform_of(cluster).runs_on_hosts and not _is_container_task(cluster):
        return "files"
    if cluster.platform == "msk" and cluster.anchor.path.endswith((".tf", ".tofu")):
        return "plan"
    return "declare"


def with_specific_hints(checklist: Checklist, cluster: Cluster, directory: str) -> Checklist:
    """Return the checklist with the input, correction or command that decides each unknown.

    Each hint lists the variables of all requirements, so that one entry is enough. The paths of
    that entry are relative to `directory`.
    """
    inputs = (missing for item in checklist.values() for missing in _missing_inputs(item))
    names = (missing.name for missing in inputs if _is_variable(missing, cluster))
    variables = tuple(dict.fromkeys(names))[:_MAX_VARIABLES]
    result = {}
    for name, assessment in checklist.items():
        hinted = _with_input_hint(assessment, cluster, variables, directory)
        result[name] = hinted or _with_tool_hint(name, assessment, cluster)
    return result


def _missing_inputs(assessment: Assessment) -> tuple[MissingInput, ...]:
    reason = assessment.values.get("reason")
    return reason.inputs if isinstance(reason, Reason) else ()


def _is_container_task(cluster: Cluster) -> bool:
    """Return whether it is Ansible's `docker_container`, which is parsed without variables."""
    return platform_of(cluster).runs_on_hosts and cluster.source.reader == "compose"


def _is_variable(missing: MissingInput, cluster: Cluster) -> bool:
    if _is_container_task(cluster):
        return False
    return missing.kind.name in (InputKind.PARAMETER.name, platform_of(cluster).placeholders)


def _with_hint(assessment: Assessment, hint: str, **values: str) -> Assessment:
    return replace(assessment, hint=hint, values={**assessment.values, **values})


def _with_input_hint(
    assessment: Assessment, cluster: Cluster, variables: Sequence[str], directory: str
) -> Assessment | None:
    """Return the assessment with the input to supply or correct, or None if there is none."""
    inputs = _missing_inputs(assessment)
    if any(_is_variable(missing, cluster) for missing in inputs):
        hint, entry = _variables_hint(cluster, variables, directory)
        return _with_hint(assessment, hint, entry=entry, cluster=cluster.configured.declaration)
    for missing in inputs:
        if missing.kind is InputKind.VALID_VALUE:
            return _with_hint(assessment, "correct", input=missing.name)
        if missing.kind is InputKind.FILE:
            return _with_hint(assessment, "file", input=missing.name)
        if missing.kind is InputKind.HELM_VALUES:
            keys = _paths_entry("values", missing.values, directory)
            entry = _entry(cluster, missing.chart, directory, keys)
            return _with_hint(assessment, "values", input=missing.name, entry=entry)
    return None


def _with_tool_hint(name: str, assessment: Assessment, cluster: Cluster) -> Assessment:
    """Return the assessment with the tool whose output shows what the files do not."""
    if assessment.hint == "plan":
        return _with_hint(assessment, "plan", command=_plan_pipeline(cluster))
    if assessment.hint == "files" and name == "quorum" and not _files_can_show_quorum(cluster):
        return _with_hint(assessment, "declare")
    if assessment.hint != "declare":
        return assessment
    if command := _render_pipeline(assessment, cluster):
        return _with_hint(assessment, "render", command=command)
    kinds = {missing.kind for missing in _missing_inputs(assessment)}
    can_be_rendered = not is_piped(cluster.anchor.path) and not _is_container_task(cluster)
    if InputKind.RENDERED_FILE in kinds and can_be_rendered:
        return _with_hint(assessment, "templates")
    return _with_hint(assessment, _HIDDEN_FROM_LIVE.get(name, "declare"))


def _files_can_show_quorum(cluster: Cluster) -> bool:
    """Return whether the files of all hosts would show the numbers of brokers and voters."""
    for broker in brokers(cluster):
        if node_id(broker).is_absent:  # Files without IDs may be alternatives for one broker.
            return False
        addresses = text_of(broker, "zookeeper.connect").or_else("")
        if addresses and "," not in addresses:  # One address may stand for a whole ensemble.
            return False
    return True


def _render_pipeline(assessment: Assessment, cluster: Cluster) -> str:
    """Return the command line that checks the output of an unevaluated chart, or ""."""
    for unread in cluster.gaps.unread:
        command = render_commands.advised_pipeline(unread.hint)
        if command:
            return command
    for missing in _missing_inputs(assessment):
        if missing.kind is InputKind.CHART:
            return render_commands.pipeline(render_commands.helm_command("", [missing.name]))
    return ""


def _plan_pipeline(cluster: Cluster) -> str:
    unit = cluster.unit
    program = "tofu" if cluster.anchor.path.endswith(".tofu") else "terraform"
    directory = cluster.entry_point if unit else posixpath.dirname(cluster.anchor.path)
    if unit and posixpath.normpath(posixpath.join(directory, "terragrunt.hcl")) in unit.files:
        program = "terragrunt"
    var_files = unit.var_files if unit else ()
    relative = [posixpath.relpath(path, directory or ".") for path in var_files]
    return render_commands.pipeline(render_commands.plan_command(program, relative), directory)


def _variables_hint(cluster: Cluster, names: Iterable[str], directory: str) -> tuple[str, str]:
    if is_piped(cluster.anchor.path):  # it has no path to declare
        return "var-file", ", ".join(f"`{name}=VALUE`" for name in names)
    assignments = ", ".join(f"{_scalar(name)}: VALUE" for name in names)
    keys = [f"variables: {{{assignments}}}"]
    if cluster.configured.declaration:
        return "more-variables", keys[0]
    if unit := cluster.unit:
        keys[:0] = (
            _paths_entry("var-files", unit.var_files, directory),
            _paths_entry("values", unit.values, directory),
        )
    return "variables", _entry(cluster, cluster.entry_point, directory, *keys)


def _entry(cluster: Cluster, path: str, directory: str, *inputs: str) -> str:
    keys = ", ".join(filter(None, (f"path: {_path(path, directory)}", *inputs)))
    return f"clusters: {{{_scalar(cluster.configured.declaration or 'NAME')}: {{{keys}}}}}"


def _paths_entry(key: str, paths: Sequence[str], directory: str) -> str:
    items = (_path(path, directory) if path else "FILE" for path in paths)
    return f"{key}: [{', '.join(items)}]" if paths else ""


def _path(path: str, directory: str) -> str:
    return _scalar(os.path.relpath(path or ".", directory or ".").replace(os.sep, "/"))


def _scalar(text: str) -> str:
    return text if _PLAIN_SCALAR.fullmatch(text) else json.dumps(text, ensure_ascii=False)
