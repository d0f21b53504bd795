"""Audits of previews and exports that the Pulumi 3.277 CLI printed for one MSK stack.

The recordings used a fake AWS plugin. Steps that were not recorded are derived from the recorded
ones, following Pulumi's source.
"""

import json
from copy import deepcopy
from pathlib import Path
from typing import Any

import pytest
from invocation import audit_files

from kafkalint.engine.report import Report

pytestmark = pytest.mark.usefixtures("tree")

RECORDED = Path(__file__).parent / "recorded"
type Json = dict[str, Any]


def recorded(name: str) -> Json:
    document: Json = json.loads((RECORDED / f"{name}.json").read_text())
    return document


def audit_document(document: Json) -> Report:
    return audit_files(paths=["-"], stdin=json.dumps(document, indent=1).encode())


def steps_of(document: Json, name: str) -> list[Json]:
    return [step for step in document["steps"] if step["urn"].endswith(f"::{name}")]


def min_isr(document: Json) -> str:
    report = audit_document(document)
    (cluster,) = report.clusters
    return report.checklist_of(cluster)["min-isr"].status.value


def effects(document: Json) -> list[str]:
    findings = audit_document(document).findings
    return [finding.name for finding in findings if finding.effect is not None]


def without_unchanged(document: Json) -> Json:
    """Return the preview as it is printed without --show-sames."""
    stack, *others = document["steps"]
    return {**document, "steps": [stack, *(step for step in others if step["op"] != "same")]}


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("preview-first", "met"),
        ("export", "met"),
        ("preview-unchanged", "met"),
        ("preview-new-name", "met"),
        ("preview-min-isr-1", "not-met"),
        ("preview-refresh-min-isr-1", "not-met"),
    ],
)
def test_one_cluster_has_the_settings_after_the_update(name: str, expected: str) -> None:
    assert min_isr(recorded(name)) == expected


def test_unchanged_stack_is_audited_like_its_export() -> None:
    preview, export = (audit_document(recorded(name)) for name in ("preview-unchanged", "export"))
    assert [item.name for item in preview.findings] == [item.name for item in export.findings]


def test_new_name_replaces_the_cluster() -> None:
    assert effects(recorded("preview-new-name")) == ["resource-replaced/argument"]


@pytest.mark.parametrize(
    "operations",
    ["create-replacement replace delete-replaced", "delete-replaced replace create-replacement"],
)
def test_replacement_steps_are_one_replacement(operations: str) -> None:
    preview = recorded("preview-new-name")
    replacement = preview["steps"].pop()
    for operation in operations.split():
        new_state = None if operation == "delete-replaced" else replacement["newState"]
        preview["steps"].append({**replacement, "op": operation, "newState": new_state})
    assert effects(preview) == ["resource-replaced/argument"]
    assert min_isr(preview) == "met"


def test_retained_cluster_keeps_its_data() -> None:
    preview = recorded("preview-new-name")
    preview["steps"][-1]["oldState"]["retainOnDelete"] = True
    assert effects(preview) == []
    assert "resource-replaced/retained" in [
        change.name for change in audit_document(preview).changes
    ]


def test_replacing_a_namesake_does_not_replace_the_cluster() -> None:
    preview = recorded("preview-unchanged")
    steps_of(preview, "settings")[0]["op"] = "replace"
    assert effects(json.loads(json.dumps(preview).replace("::settings", "::orders"))) == []


def test_leftover_of_an_interrupted_replacement_is_not_the_cluster() -> None:
    preview = recorded("preview-unchanged")
    leftover = {**preview["steps"][-1]["oldState"], "delete": True}
    preview["steps"].append({"op": "delete-replaced", "oldState": leftover})
    assert (effects(preview), min_isr(preview)) == ([], "met")


@pytest.mark.parametrize(("operation", "deletes"), [("read", False), ("replace", True)])
def test_cluster_that_is_only_read_from_now_on(operation: str, deletes: bool) -> None:
    preview = recorded("preview-unchanged")
    preview["steps"][-1]["op"] = operation
    preview["steps"][-1]["newState"]["external"] = True
    assert bool(effects(preview)) == deletes


def test_refreshed_cluster_that_the_program_drops_is_deleted() -> None:
    preview = recorded("preview-refresh-min-isr-1")
    preview["steps"][-1].update(op="delete", newState=None)
    assert effects(preview)
    assert not any(cluster.nodes for cluster in audit_document(preview).clusters)


def test_cluster_that_a_refresh_finds_gone_is_only_created() -> None:
    preview = recorded("preview-refresh-min-isr-1")
    refresh, update = steps_of(preview, "orders")
    refresh.update(op="delete", newState=None)
    update.update(op="create", oldState=None)
    assert (effects(preview), min_isr(preview)) == ([], "not-met")


def test_alias_after_a_refresh_is_the_same_cluster() -> None:
    preview = recorded("preview-refresh-min-isr-1")
    preview["steps"][-1]["newState"]["urn"] += "-renamed"
    assert (effects(preview), min_isr(preview)) == ([], "not-met")


def test_output_of_a_removed_input_is_outdated() -> None:
    preview = recorded("preview-min-isr-1")
    del steps_of(preview, "orders")[0]["newState"]["inputs"]["clientAuthentication"]
    report = audit_document(preview)
    assert report.checklist_of(report.clusters[0])["authentication"].status.value != "met"


def test_output_that_the_update_leaves_alone_still_counts() -> None:
    preview = recorded("preview-min-isr-1")
    steps_of(preview, "orders")[0]["oldState"]["outputs"]["enhancedMonitoring"] = "PER_BROKER"
    (cluster,) = audit_document(preview).clusters
    assert cluster.managed is not None
    assert cluster.managed.monitoring_level.data == "PER_BROKER"


def test_known_revision_beside_a_changed_configuration_is_pinned() -> None:
    preview = recorded("preview-min-isr-1")
    assert effects(preview) == []
    (step,) = steps_of(preview, "orders")
    step.update(op="same", diffReasons=[])
    step["newState"]["inputs"] = deepcopy(step["oldState"]["inputs"])
    assert effects(preview) == ["managed-cluster-update/revision-pinned"]


def test_preview_without_unchanged_resources_is_incomplete() -> None:
    report = audit_document(without_unchanged(recorded("preview-min-isr-1")))
    assert report.incomplete
    assert "--show-sames" in report.notices[0].message


@pytest.mark.parametrize(("severity", "is_incomplete"), [("error", True), ("warning", False)])
def test_failed_preview_is_incomplete(severity: str, is_incomplete: bool) -> None:
    diagnostics = [{"message": "the program stopped", "severity": severity}]
    report = audit_document({**recorded("preview-unchanged"), "diagnostics": diagnostics})
    assert report.incomplete is is_incomplete


def test_refresh_shows_the_unchanged_resources() -> None:
    preview = without_unchanged(recorded("preview-refresh-min-isr-1"))
    assert not audit_document(preview).incomplete
    assert min_isr(preview) == "not-met"
