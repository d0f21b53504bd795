"""kafkalint reports the Strimzi resources that a real API server with Strimzi's CRDs rejects."""

import subprocess
import textwrap
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
import yaml
from harness.java import UnavailableError
from harness.kubernetes import PROGRAMS, ApiServer, Manifest, api_server
from harness.pytest_support import add_to_summary, skip_or_fail
from harness.releases import STRIMZI
from harness.strimzi import custom_resource_definitions
from invocation import Cli, audit_files
from tools import require
from unready_strimzi import UNREADY_DEPLOYMENTS, fix

from kafkalint.engine.rules.problem_type import Severity
from kafkalint.knowledge import targets

GROUP = "kafka.strimzi.io"
RESOURCES = list(yaml.safe_load_all(Path(__file__).with_name("strimzi_resources.yaml").read_text()))
RULES = ("strimzi-field-misplaced", "strimzi-api-removed", "strimzi-resource-refused")
REPLACEMENTS = (None, "wrong", "", "3", -1, 100_000, 1.5, True, [], {})
OPERATOR_PROBLEMS = {
    "listener-needs-tls",
    "pool-without-roles",
    "quantity-invalid",
    "role-without-nodes",
    "setting-not-scalar",
    "setting-null",
    "storage-field-missing",
}
"""Finding codes for resources that Kubernetes accepts but Strimzi's operator cannot apply."""
UNDETECTED = {("v1", ".kafka.rack.topologyKey = ''")}
"""Resource edits that only a CRD's CEL validation rule rejects. kafkalint does not evaluate CEL."""

pytestmark = pytest.mark.usefixtures("tree")


@pytest.fixture(scope="module")
def servers(tmp_path_factory: pytest.TempPathFactory) -> Iterator[dict[str, ApiServer]]:
    """Yield a Kubernetes API server per Strimzi API version, because their CRD names collide."""
    for program in PROGRAMS:
        require(program)
    try:
        definitions = {api: custom_resource_definitions(api) for api in STRIMZI}
    except UnavailableError as reason:
        skip_or_fail(f"Strimzi's CRDs were not generated, because {reason}")
    with ExitStack() as stack:
        running = {}
        for api in STRIMZI:
            running[api] = stack.enter_context(api_server(tmp_path_factory.mktemp("kubernetes")))
            running[api].install(definitions[api])
        yield running


def rendered_manifests(fixed: dict[str, str]) -> str:
    if "prod/kustomization.yaml" not in fixed:
        return "---\n".join(fixed.values())
    require("kustomize")
    return subprocess.check_output(["kustomize", "build", "prod"], text=True)


def test_overlay_is_ready_after_the_real_build(cli: Cli) -> None:
    files = {"built.yaml": rendered_manifests(fix(UNREADY_DEPLOYMENTS["overlay"]))}
    result = cli("check", "built.yaml", "--env", "production", "--require-ready", files=files)
    assert result.status == 0, result.stdout


def assert_accepted(servers: dict[str, ApiServer], text: str) -> None:
    manifests = filter(None, yaml.safe_load_all(text))
    resources = [manifest for manifest in manifests if manifest["apiVersion"].startswith(GROUP)]
    assert resources
    for resource in resources:
        server = servers[resource["apiVersion"].removeprefix(f"{GROUP}/")]
        resource["metadata"].pop("namespace", None)
        assert server.rejection(resource, is_strict=True) == ""


@pytest.mark.parametrize("name", UNREADY_DEPLOYMENTS)
def test_result_of_fix_is_accepted(servers: dict[str, ApiServer], name: str) -> None:
    acls = targets.instruction("strimzi", "acls")
    user = textwrap.dedent(
        targets.instruction("strimzi", "users", acls=acls).render().partition("\n")[2]
    )

    assert_accepted(servers, f"{rendered_manifests(fix(UNREADY_DEPLOYMENTS[name]))}---\n{user}")


def test_example_is_accepted(servers: dict[str, ApiServer]) -> None:
    example = Path(__file__).parents[2] / "examples/strimzi/kafka.yaml"

    assert_accepted(servers, example.read_text())


def variations(data: Any) -> Iterator[tuple[str, Any]]:
    """Yield copies in which one field is removed, replaced or added, each with a description."""
    for replacement in REPLACEMENTS:
        yield f" = {replacement!r}", replacement
    if isinstance(data, dict):
        yield ".unheardOf added", data | {"unheardOf": 1}
        for key, child in data.items():
            yield f".{key} removed", {name: data[name] for name in data if name != key}
            for change, varied in variations(child):
                yield f".{key}{change}", data | {key: varied}
    elif isinstance(data, list):
        for change, varied in variations(data[0]):
            yield f"[0]{change}", [varied, *data[1:]]


def subscription(api: str) -> Manifest:
    """Return an OLM Subscription that pins the Strimzi release whose CRDs are used for `api`."""
    release = STRIMZI[api].version.removeprefix("strimzi-").rpartition(".")[0]
    return {
        "apiVersion": "operators.coreos.com/v1alpha1",
        "kind": "Subscription",
        "metadata": {"name": "strimzi"},
        "spec": {"name": "strimzi-kafka-operator", "channel": f"strimzi-{release}.x"},
    }


def disagreement(server: ApiServer, resource: Manifest, others: list[Manifest]) -> str:
    """Describe how kafkalint and the Kubernetes API server disagree on `resource`, or return ""."""
    files = {"kafka.yaml": yaml.dump_all([resource, *others], Dumper=yaml.CSafeDumper)}
    report = audit_files(files, paths=["kafka.yaml"], select=RULES)
    failures = {
        finding.name.partition("/")[2]
        for finding in report.findings
        if finding.severity >= Severity.HIGH
    }
    if rejection := server.rejection(resource, is_strict=False):
        # A Kafka without listeners counts as a patch, so no cluster is reported as ready.
        is_patch = not any(cluster.nodes for cluster in report.clusters)
        return "" if failures or is_patch else f"missed: {rejection}"
    if false_alarms := failures - OPERATOR_PROBLEMS:
        return f"accepted despite {sorted(false_alarms)}"
    has_unknown_field = bool(server.rejection(resource, is_strict=True))
    is_reported = any(finding.severity is Severity.MEDIUM for finding in report.findings)
    return "" if is_reported == has_unknown_field else "disagrees about an unknown field"


@pytest.mark.source_comparison
@pytest.mark.parametrize("api", STRIMZI)
@pytest.mark.parametrize("kind", [resource["kind"] for resource in RESOURCES])
def test_findings_agree_with_a_dry_run(servers: dict[str, ApiServer], kind: str, api: str) -> None:
    resources = {item["kind"]: {"apiVersion": f"{GROUP}/{api}", **item} for item in RESOURCES}
    original = resources.pop(kind)
    others = [*resources.values(), subscription(api)]
    assert servers[api].rejection(original, is_strict=True) == ""
    specs = {" unchanged": original["spec"], **dict(variations(original["spec"]))}

    disagreements = [
        f"spec{change}: {difference}"
        for change, spec in specs.items()
        if (api, change) not in UNDETECTED
        if (difference := disagreement(servers[api], original | {"spec": spec}, others))
    ]

    assert not disagreements, "\n".join(disagreements)
    add_to_summary(f"Kubernetes agrees about {len(specs)} variations of a {kind} in {api}")
