"""How to decide an unknown requirement. Hints are keys of `hints` in requirements.yaml."""

import json
import posixpath
from collections.abc import Container, Iterable, Sequence
from dataclasses import replace

from kafkalint.core import paths as local_paths
from kafkalint.core import render_commands
from kafkalint.core.missing_inputs import InputKind, MissingInput
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.requirement_ids import RequirementId
from kafkalint.core.values import is_piped
from kafkalint.engine.readiness.sources import as_code
from kafkalint.engine.requirements import Assessment, Checklist, Status
from kafkalint.model import Cluster, Unit, platform_of
from kafkalint.model.facts import racks
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.quorum import node_id, quorum
from kafkalint.model.facts.settings import text_of
from kafkalint.model.inputs import repair_advice
from kafkalint.syntax.placeholders import REASON

_MAX_VARIABLES = 10
_PLAIN_SCALAR = regex(r"(?i)(?!(?:true|false|yes|no|on|off|null)\Z)(?:[a-z_/][\w./-]*|\.)")
_HIDDEN_FROM_LIVE = {"storage": "declare-storage", "monitoring": "alerts"}
"""The hints that replace `declare` for the requirements that a running cluster does not show."""
_OFFER_LIVE = ("brokers", "files", "plan")
"""The general hints that offer `kafkalint live`, apart from `declare`."""


def general_hint(cluster: Cluster) -> str:
    """Return the key of the hint for an unknown value whose cause suggests no better one."""
    if cluster.running is not None:
        return _running_cluster_hint(cluster, cluster.running.failures)
    if cluster.published_metrics:
        return "reach-brokers"
    if not brokers(cluster) and cluster.managed is None:
        return "brokers"
    if cluster.source.scripts:
        return "declare"
    if platform_of(cluster).runs_on_hosts and not _is_container_task(cluster):
        return "files"
    if cluster.platform == "msk" and cluster.anchor.path.endswith((".tf", ".tofu")):
        return "plan"
    return "declare"


def _running_cluster_hint(cluster: Cluster, failures: Container[str]) -> str:
    if cluster.published_metrics:
        return "only-metrics"
    if "permission" in failures:
        return "permissions"
    if "timeout" in failures or "unavailable" in failures:
        return "retry"
    if any(broker.is_up.is_false for broker in brokers(cluster)):
        return "retry"
    return "not-reported"


def with_specific_hints(checklist: Checklist, cluster: Cluster, directory: str) -> Checklist:
    """Return the checklist with the input, correction or command that decides each unknown.

    Each hint lists the variables of all requirements, so that one entry in the configuration file
    is enough.

    Args:
        checklist: The assessments with their general hints.
        cluster: The cluster that was assessed.
        directory: The directory of the configuration file. Paths in entries are relative to it.
    """
    variables = _missing_variables(checklist, cluster)
    result = {}
    for requirement_id, assessment in checklist.items():
        hinted = _with_repair_hint(assessment)
        if hinted is None:
            hinted = _with_one_cluster_hint(assessment, cluster, directory)
        if hinted is None:
            hinted = _with_exact_inputs_hint(assessment, cluster, directory)
        if hinted is None:
            hinted = _with_running_cluster_hint(assessment, cluster)
        if hinted is None:
            hinted = _with_validator_hint(assessment, cluster)
        if hinted is None:
            hinted = _with_outputs_hint(requirement_id, assessment, cluster)
        if hinted is None:
            hinted = _with_input_hint(assessment, cluster, variables, directory)
        if hinted is None:
            hinted = _with_tool_hint(requirement_id, assessment, cluster)
        result[requirement_id] = hinted
    return _with_declarations(result)


def distant_alerts_hint(paths: Sequence[str], directory: str) -> Assessment:
    """Return the status of `monitoring`, with the entry that attaches the alerts at `paths`."""
    values = {"paths": ", ".join(paths), "entry": _yaml_paths("alerts", paths, directory)}
    return Assessment(Status.UNKNOWN, "distant-alerts", values, "attach-alerts")


def _with_declarations(checklist: Checklist) -> Checklist:
    """Return the checklist with the `declared` entry that a hint may offer.

    Requirements with the same hint share one entry, so that a report gives it only once.
    """
    items_by_hint: dict[str, list[str]] = {}
    for requirement_id, assessment in checklist.items():
        items_by_hint.setdefault(assessment.hint, []).append(f"{requirement_id}: {REASON}")

    result = dict(checklist)
    for requirement_id, assessment in checklist.items():
        if assessment.hint:
            entry = _yaml_mapping("declared", items_by_hint[assessment.hint])
            result[requirement_id] = _with_hint(assessment, assessment.hint, declaration=entry)
    return result


def _with_repair_hint(assessment: Assessment) -> Assessment | None:
    reason = assessment.values.get("reason")
    if isinstance(reason, Reason) and (advice := repair_advice(reason)):
        return _with_hint(assessment, "advice", advice=advice)
    if isinstance(reason, Reason) and reason.find("msk.too-many-subnets"):
        return _with_hint(assessment, "advice", advice=phrase("advice.three-subnets"))
    return None


def _with_one_cluster_hint(
    assessment: Assessment, cluster: Cluster, directory: str
) -> Assessment | None:
    """Return the assessment with the entry that joins a cluster and its topics, if that helps."""
    caveat = assessment.caveat
    has_foreign_topic = caveat is not None and caveat.reason.find("unknown.unattached-topic")
    if not cluster.source.paths_as_one or not (has_foreign_topic or assessment.hint == "brokers"):
        return None
    items = [_yaml_paths("path", cluster.source.paths_as_one, directory)]
    if cluster.unit:
        items.append(_yaml_paths("var-files", cluster.unit.var_files, directory))
    name = _yaml_scalar(cluster.configured.declaration or "NAME")
    entry = _yaml_mapping("clusters", [_yaml_mapping(name, items)])
    return _with_hint(assessment, "one-cluster", entry=entry)


def _with_running_cluster_hint(assessment: Assessment, cluster: Cluster) -> Assessment | None:
    """Return the assessment with what to change in the cluster, or None if nothing is known."""
    reason = assessment.values.get("reason")
    if cluster.running is None or not assessment.hint or not isinstance(reason, Reason):
        return None
    if cluster.running.has_hidden_topics and reason == cluster.gaps.unknown_topics_reason:
        return _with_hint(assessment, "describe-topics")
    can_add_files = platform_of(cluster).is_aws_service and cluster.described is None
    if reason.find("live.omitted-setting") and can_add_files:
        return _with_hint(assessment, "against")
    if reason.find("live.unapplied-setting"):
        return _with_hint(assessment, "static-setting")
    return None


def _with_validator_hint(assessment: Assessment, cluster: Cluster) -> Assessment | None:
    """Return the assessment with a hint if the release decides whether tokens are verified."""
    reason = assessment.values.get("reason")
    if cluster.running is not None or not isinstance(reason, Reason):
        return None
    if reason.find("security.signatures-by-release"):
        return _with_hint(assessment, "validator")
    return None


def _with_outputs_hint(
    requirement_id: RequirementId, assessment: Assessment, cluster: Cluster
) -> Assessment | None:
    """Return the assessment with the output or command that decides it, or None if none does."""
    outputs = cluster.source.outputs
    if outputs is None or not assessment.hint or requirement_id == "monitoring":
        return None
    if assessment.hint in ("bug", "review"):
        return None
    names = as_code(outputs.missing.get(requirement_id, ()))
    if requirement_id == "storage":
        hint = "output-storage"
    elif not names:
        hint = "state-or-live" if outputs.state_command else "live"
    else:
        hint = "output-state-or-live" if outputs.state_command else "output-or-live"
    values: dict[str, Reason | str] = {
        "reason": _omitted_by_outputs(requirement_id, cluster),
        "names": names,
        "state": outputs.state_command,
        "live": outputs.live_command,
    }
    return Assessment(assessment.status, "unresolved", values, hint)


def _omitted_by_outputs(requirement_id: RequirementId, cluster: Cluster) -> Reason:
    zones = cluster.layout.zones
    if (
        requirement_id == "zones"
        and zones.is_known
        and racks.brokers_without_rack(cluster).is_unknown
    ):
        return phrase("outputs.zones-without-racks", count=zones.data)
    return phrase("unknown.not-in-outputs")


def _missing_variables(checklist: Checklist, cluster: Cluster) -> list[str]:
    names = []
    for assessment in checklist.values():
        for missing in _missing_inputs(assessment):
            if _is_variable(missing, cluster):
                names.append(missing.name)
    distinct_names = list(dict.fromkeys(names))
    return distinct_names[:_MAX_VARIABLES]


def _missing_inputs(assessment: Assessment) -> tuple[MissingInput, ...]:
    reason = assessment.values.get("reason")
    return reason.inputs if isinstance(reason, Reason) else ()


def _is_container_task(cluster: Cluster) -> bool:
    """Return whether it is Ansible's `docker_container`, which is parsed without variables."""
    return platform_of(cluster).runs_on_hosts and cluster.source.reader == "compose"


def _is_variable(missing: MissingInput, cluster: Cluster) -> bool:
    if _is_container_task(cluster):
        return False
    if missing.kind is InputKind.PARAMETER:
        return True
    return not cluster.source.scripts and missing.kind.name == platform_of(cluster).placeholders


def _with_hint(assessment: Assessment, hint: str, **values: Reason | str) -> Assessment:
    return replace(assessment, hint=hint, values={**assessment.values, **values})


def _with_exact_inputs_hint(
    assessment: Assessment, cluster: Cluster, directory: str
) -> Assessment | None:
    """Return the assessment with the entry which states that a command passes nothing else."""
    if assessment.caveat is None or not assessment.caveat.reason.find("command.open-word"):
        return None
    entry = _cluster_entry(
        cluster, cluster.entry_point, directory, _input_files(cluster, directory)
    )
    return _with_hint(assessment, "exact-inputs", entry=entry)


def _input_files(cluster: Cluster, directory: str) -> list[str]:
    unit = cluster.unit
    if unit is None:
        return []
    var_files = _yaml_paths("var-files", unit.var_files, directory)
    return [var_files, _yaml_paths("values", unit.values, directory)]


def _with_input_hint(
    assessment: Assessment, cluster: Cluster, variables: Sequence[str], directory: str
) -> Assessment | None:
    """Return the assessment with the input to supply or correct, or None if there is none."""
    if cluster.unit and _depends_on_workspace(assessment):
        return _with_workspace_hint(assessment, cluster, cluster.unit)

    inputs = _missing_inputs(assessment)
    if any(_is_variable(missing, cluster) for missing in inputs):
        return _with_variables_hint(assessment, cluster, variables, directory)

    for missing in inputs:
        if missing.kind is InputKind.VALID_VALUE:
            return _with_hint(assessment, "correct", input=missing.name)
        if missing.kind is InputKind.FILE and cluster.running is None:
            name = phrase("subject.generated", subject=missing.name)
            return _with_hint(assessment, "file", input=name)
        if missing.kind is InputKind.HELM_VALUES:
            values_files = _yaml_paths("values", missing.values, directory)
            entry = _cluster_entry(cluster, missing.chart, directory, [values_files])
            return _with_hint(assessment, "values", input=missing.name, entry=entry)
    return None


def _depends_on_workspace(assessment: Assessment) -> bool:
    """Return whether any cause is the workspace. A plan would silently use `default` for it."""
    reason = assessment.values.get("reason")
    causes = reason.walk() if isinstance(reason, Reason) else ()
    return any(missing.kind is InputKind.WORKSPACE for cause in causes for missing in cause.inputs)


def _with_workspace_hint(assessment: Assessment, cluster: Cluster, unit: Unit) -> Assessment:
    """Return the assessment with the command or the configuration that names the workspace."""
    workspace = unit.suggested_workspace or render_commands.ANY_WORKSPACE
    if declaration := cluster.configured.declaration:
        entry = f"workspace: {_yaml_scalar(workspace)}"
        return _with_hint(assessment, "more-variables", entry=entry, cluster=declaration)
    command = render_commands.check_in_workspace(unit.path, workspace)
    return _with_hint(assessment, "workspace", command=command)


def _with_variables_hint(
    assessment: Assessment, cluster: Cluster, variables: Sequence[str], directory: str
) -> Assessment:
    """Return the assessment with the option or the configuration that sets the variables."""
    declaration = cluster.configured.declaration
    if is_piped(cluster.anchor.path):  # It has no path to declare.
        lines = ", ".join(f"`{name}=VALUE`" for name in variables)
        return _with_hint(assessment, "var-file", entry=lines, cluster=declaration)

    assignments = [f"{_yaml_scalar(name)}: VALUE" for name in variables]
    variables_item = _yaml_mapping("variables", assignments)
    if declaration:
        return _with_hint(assessment, "more-variables", entry=variables_item, cluster=declaration)

    items = [*_input_files(cluster, directory), variables_item]
    entry = _cluster_entry(cluster, cluster.entry_point, directory, items)
    return _with_hint(assessment, "variables", entry=entry, cluster=declaration)


def _with_tool_hint(
    requirement_id: RequirementId, assessment: Assessment, cluster: Cluster
) -> Assessment:
    """Return the assessment with the tool whose output shows what the files do not."""
    if cluster.running is not None and assessment.hint in _OFFER_LIVE:
        # The proof was about the cluster's files.
        return _with_hint(assessment, _HIDDEN_FROM_LIVE.get(requirement_id, "not-reported"))
    if assessment.hint == "plan":
        return _with_hint(assessment, "plan", command=_plan_pipeline(cluster))

    asks_for_quorum_files = assessment.hint == "files" and requirement_id == "quorum"
    if asks_for_quorum_files and not _files_can_show_quorum(cluster):
        return _with_hint(assessment, "declare")

    if assessment.hint != "declare":
        return assessment
    if command := _render_pipeline(assessment, cluster):
        return _with_hint(assessment, "render", command=command)
    if _needs_rendered_templates(assessment, cluster):
        return _with_hint(assessment, "templates")
    usual_hint = "declare" if cluster.running is None else "not-reported"
    return _with_hint(assessment, _HIDDEN_FROM_LIVE.get(requirement_id, usual_hint))


def _needs_rendered_templates(assessment: Assessment, cluster: Cluster) -> bool:
    if is_piped(cluster.anchor.path) or _is_container_task(cluster) or cluster.source.scripts:
        return False
    return any(missing.kind is InputKind.RENDERED_FILE for missing in _missing_inputs(assessment))


def _files_can_show_quorum(cluster: Cluster) -> bool:
    """Return whether the files of all hosts would show the numbers of brokers and voters."""
    voters = quorum(cluster)
    if voters is not None and voters.kind == "kraft-dynamic":  # Its voters are in its own log.
        return False
    for broker in brokers(cluster):
        if node_id(broker).is_absent:  # Files without IDs may be alternatives for one broker.
            return False
        addresses = text_of(broker, "zookeeper.connect").or_else("")
        if addresses and "," not in addresses:  # One address may stand for a whole ensemble.
            return False
    return True


def _render_pipeline(assessment: Assessment, cluster: Cluster) -> str:
    """Return the command line that the reader offers for an unevaluated chart, or ""."""
    unread = list(cluster.gaps.unread)
    reason = assessment.values.get("reason")
    causes = list(reason.walk()) if isinstance(reason, Reason) else []
    for node in cluster.nodes:
        unread += [item for item in node.unread if item.reason in causes]
    pipelines = (render_commands.advised_pipeline(item.hint) for item in unread)
    return next(filter(None, pipelines), "")


def _plan_pipeline(cluster: Cluster) -> str:
    """Return the command line that checks the Terraform plan of a cluster."""
    directory = posixpath.dirname(cluster.anchor.path)
    var_files = []
    workspace = ""
    if unit := cluster.unit:
        workspace = unit.workspace
        # Run as printed, a placeholder would create a workspace of that name.
        if unit.suggested_workspace not in ("", render_commands.ANY_WORKSPACE):
            workspace = unit.suggested_workspace
        directory = cluster.entry_point
        for path in unit.var_files:
            var_files.append(local_paths.relative(path, directory))
    command = render_commands.plan_command(_plan_program(cluster), var_files, workspace)
    return render_commands.pipeline(command, directory)


def _plan_program(cluster: Cluster) -> str:
    if unit := cluster.unit:
        terragrunt_file = posixpath.join(cluster.entry_point, "terragrunt.hcl")
        if posixpath.normpath(terragrunt_file) in unit.files:
            return "terragrunt"
    if cluster.anchor.path.endswith(".tofu"):
        return "tofu"
    return "terraform"


def _cluster_entry(cluster: Cluster, path: str, directory: str, inputs: Iterable[str]) -> str:
    """Return the declaration of a cluster in one line: `clusters: {NAME: {path: PATH, ...}}`."""
    name = _yaml_scalar(cluster.configured.declaration or "NAME")
    path_item = f"path: {yaml_path(path, directory)}"
    declaration = _yaml_mapping(name, [path_item, *inputs])
    return _yaml_mapping("clusters", [declaration])


def _yaml_mapping(key: str, items: Iterable[str]) -> str:
    """Return `key: {item, ...}`, without the empty items."""
    content = ", ".join(filter(None, items))
    return key + ": {" + content + "}"


def _yaml_paths(key: str, paths: Sequence[str], directory: str) -> str:
    """Return `key: [path, ...]`, or "" without paths. An empty path becomes a placeholder."""
    if not paths:
        return ""
    items = []
    for path in paths:
        if path:
            items.append(yaml_path(path, directory))
        else:
            items.append("FILE")
    return f"{key}: [{', '.join(items)}]"


def yaml_path(path: str, directory: str) -> str:
    """Return a path as a value for the configuration file in `directory`."""
    return _yaml_scalar(local_paths.relative(path, directory))


def _yaml_scalar(text: str) -> str:
    if _PLAIN_SCALAR.fullmatch(text):
        return text
    return json.dumps(text, ensure_ascii=False)
