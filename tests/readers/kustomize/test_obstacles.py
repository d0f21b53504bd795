"""If kafkalint cannot build an overlay, it suggests `kustomize build` only if that would work."""

import subprocess

import pytest
from invocation import Audit, audit_files
from tools import require

from kafkalint.core.notices import Notice
from kafkalint.core.render_commands import PIPE_TO_CHECK, advised_pipeline

pytestmark = pytest.mark.usefixtures("tree")


KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: events}
spec:
  kafka:
    replicas: 3
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    storage: {type: ephemeral}
  zookeeper: {replicas: 3, storage: {type: ephemeral}}
"""
REMOTE = "https://git.acme.example/bases/kafka"
PATCH = "patches: [{target: {kind: Kafka}, patch: '[{op: remove, path: /spec/cruiseControl}]'}]"


def notice_for(kustomization: str) -> Notice:
    files = {"eu/kafka.yaml": KAFKA, "shared/kafka.yaml": KAFKA, "eu/schema.json": "{}"}
    report = audit_files(files | {"eu/kustomization.yaml": kustomization})
    (notice,) = (item for item in report.notices if item.kind != "skipped")
    return notice


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kustomization", "advice"),
    [
        ("resources: [kafka.yaml, portal.yaml]", "create or generate eu/portal.yaml"),
        (f"resources: [{REMOTE}, kafka.yaml, portal.yaml]", "create or generate eu/portal.yaml"),
        ("resources: [kafka.yaml]\ncomponents: [../tls]", "create or generate tls"),
        ("resources: [kafka.yaml, ../shared]", "create or generate shared/kustomization.yaml"),
        ("resources: [kafka.yaml]\nopenapi: {path: api.json}", "create or generate eu/api.json"),
        (f"resources: [kafka.yaml]\n{PATCH}", "repair eu/kustomization.yaml"),
    ],
    ids=["file", "file beside a remote base", "component", "kustomization", "schema", "patch"],
)
def test_what_stops_kustomize_too_gets_no_command(kustomization: str, advice: str) -> None:
    notice = notice_for(kustomization)
    assert advice in notice.message
    assert not advised_pipeline(notice)


@pytest.mark.parametrize(
    ("kustomization", "options"),
    [
        (f"resources: [{REMOTE}]", ""),
        (f"resources: [kafka.yaml]\ncomponents: [{REMOTE}]", ""),
        (f"resources: [{REMOTE}]\nhelmCharts: [{{name: redis}}]", "--enable-helm "),
        (f"resources: [{REMOTE}, ../shared/kafka.yaml]", "--load-restrictor LoadRestrictionsNone "),
    ],
)
def test_command_has_the_options_that_the_overlay_needs(kustomization: str, options: str) -> None:
    command = advised_pipeline(notice_for(kustomization))
    assert command == f"kustomize build {options}eu{PIPE_TO_CHECK}"


@pytest.mark.conformance
def test_real_kustomize_builds_what_kafkalint_cannot(audit: Audit) -> None:
    require("kustomize")
    notice = notice_for("resources: [../shared/kafka.yaml]\nopenapi: {path: schema.json}")
    renderer = advised_pipeline(notice).removesuffix(PIPE_TO_CHECK)
    output = subprocess.check_output(["sh", "-c", renderer])
    assert audit(paths=["-"], stdin=output).clusters
