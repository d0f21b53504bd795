"""A changed file that no model used needs a review if it may steer a production cluster."""

import pytest
from deployed_examples import APPLY, BUS, CHART, INSTALL, STACK
from ready_clusters import example

MANIFESTS = example("strimzi", "kafka")
IN_ROOT = example("strimzi")
HOST = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    network_mode: host
    environment:
      KAFKA_NODE_ID: ID
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@192.0.2.1:9093,2@192.0.2.2:9093,3@192.0.2.3:9093
"""
HOSTS = {
    f"prod/host-{number}/compose.yml": HOST.replace(": ID", f": {number}") for number in (1, 2, 3)
}
WITH_UNUSED_VARIABLE = STACK | {"infra/bus/owner.tf": 'variable "owner" { default = "a" }\n'}
APPLICATION = {"pom.xml": "<project/>\n"}
WORKFLOW = ".github/workflows/deploy.yml"


def job(command, directory="infra/bus", name="deploy", action="v3"):
    return (
        f"jobs:\n  {name}:\n    defaults: {{run: {{working-directory: {directory}}}}}\n"
        f"    steps:\n      - uses: hashicorp/setup-terraform@{action}\n      - run: {command}\n"
    )


REVIEWED = {
    "script inside": (MANIFESTS, "kafka/apply.sh", "kubectl apply -f .\n", "kubectl delete -f .\n"),
    "added file inside": (MANIFESTS, "kafka/hooks/after.sh", "", "./purge\n"),
    "removed file inside": (MANIFESTS, "kafka/settings.cue", "a: 1\n", ""),
    "key store inside": (MANIFESTS, "kafka/broker.jks", "\0\1", "\0\2"),
    "reordered lines": (MANIFESTS, "kafka/run.sh", "stop\nstart\n", "start\nstop\n"),
    "root without an application": (IN_ROOT, "bin/up.sh", "up\n", "down\n"),
    "inherited": (STACK, "infra/common.hcl", "a = 1\n", "a = 2\n"),
    "names the directory": (MANIFESTS, "ops/x.sh", "ls\n", "kubectl delete -f $ROOT/kafka/\n"),
    "names an input": (MANIFESTS, "ops/x.sh", "ls\n", "kubectl delete -f kafka/kafka.yaml\n"),
    "names the release": (CHART, "ops/x.sh", "ls\n", "helm uninstall bus\n"),
    "setting": (STACK, "atlantis.yaml", "projects: []\n", "projects:\n- dir: infra/bus\n"),
    "working directory": (STACK, WORKFLOW, job("terraform apply"), job("terraform destroy")),
    "entered directory": (
        STACK,
        "ops/x.sh",
        "cd infra\ncd bus\nterraform apply\n",
        "cd infra\ncd bus\nterraform apply -target=a.b\n",
    ),
    "passes an input": (
        STACK,
        "ops/x.sh",
        f"export TF_WORKSPACE=a\n{APPLY}\n",
        f"export TF_WORKSPACE=b\n{APPLY}\n",
    ),
    "beside an evaluated value": (
        CHART,
        f"{BUS}/deploy.sh",
        f"{INSTALL} --set threads=8\n",
        f"kubectl delete pvc --all\n{INSTALL} --set threads=8\n",
    ),
    "option beside an evaluated value": (
        STACK,
        "ops/x.sh",
        f"{APPLY} -var copies=3\n",
        f"{APPLY} -var copies=3 -replace=aws_msk_cluster.orders\n",
    ),
    "workflow that also tests": (
        STACK,
        ".github/workflows/build-test-deploy.yml",
        job("terraform apply"),
        job("terraform destroy"),
    ),
    "compose": (MANIFESTS, WORKFLOW, job("ls", "kafka"), job("docker compose down -v", "kafka")),
    "names the cluster": (MANIFESTS, "ops/x.sh", "a\n", "kubectl -n kafka delete kafka events\n"),
    "operand named like a subcommand": (
        example("strimzi", "config"),
        "ops/x.sh",
        "a\n",
        "kubectl delete --filename config\n",
    ),
    "windows script": (MANIFESTS, "kafka/up.ps1", "a\n", "b\n"),
    "list of what is applied": (MANIFESTS, ".sourceignore", "/*\n!/kafka/\n", "/*\n!/web/\n"),
    "variable file": (STACK, "settings/live.tfvars", "copies = 3\n", "copies = 1\n"),
    "used variable beside an unused one": (
        WITH_UNUSED_VARIABLE,
        "settings/live.tfvars",
        'copies = 3\nowner = "a"\n',
        'copies = 1\nowner = "b"\n',
    ),
    "beside the directories of the nodes": (HOSTS, "prod/roll.sh", "up\n", "down\n"),
}
PASSED = {
    "comment": (MANIFESTS, "kafka/apply.sh", "apply\n", "# Run it twice.\n\napply # now\n"),
    "line ends": (MANIFESTS, "kafka/apply.sh", "a \\\n b\nc\n", "a \\\r\n b\r\nc\r\n"),
    "documentation": (MANIFESTS, "kafka/README.md", "a\n", "kubectl delete -f kafka/\n"),
    "test": (MANIFESTS, "kafka/tests/run.sh", "a\n", "b\n"),
    "source code": (MANIFESTS, "kafka/producer.py", "a = 1\n", "a = 2\n"),
    "another environment": (MANIFESTS, "kafka/apply-staging.sh", "a\n", "b\n"),
    "root of an application": (IN_ROOT | APPLICATION, "bin/up.sh", "up\n", "down\n"),
    "hidden file in the root": (IN_ROOT, ".prettierrc", "a\n", "b\n"),
    "another directory": (MANIFESTS, "web/apply.sh", "a\n", "kubectl delete -f web/\n"),
    "a word, not a path": (MANIFESTS, "ops/x.sh", "a\n", "echo kafka is up\n"),
    "a namespace": (CHART, "ops/x.sh", "a\n", "helm uninstall web -n kafka\n"),
    "reads the cluster": (MANIFESTS, "ops/x.sh", "a\n", "kubectl -n kafka get kafka events\n"),
    "a path elsewhere": (MANIFESTS, "ops/x.sh", "a\n", "ls /etc/kafka\n"),
    "tool version": (STACK, WORKFLOW, job("terraform apply"), job("terraform apply", action="v4")),
    "reading command": (STACK, WORKFLOW, job("terraform fmt"), job("terraform fmt -check")),
    "job for staging": (
        STACK,
        WORKFLOW,
        job("terraform apply", name="staging"),
        job("terraform destroy", name="staging"),
    ),
    "another root module": (
        STACK,
        WORKFLOW,
        job("terraform apply", "infra/web"),
        job("terraform destroy", "infra/web"),
    ),
    "evaluated value": (
        CHART,
        f"{BUS}/deploy.sh",
        f"{INSTALL} --set threads=8\n",
        f"{INSTALL} --set threads=16\n",
    ),
    "variables of another module": (STACK, "settings/live.tfvars", "size = 3\n", "size = 1\n"),
    "unused variable": (
        WITH_UNUSED_VARIABLE,
        "settings/live.tfvars",
        'copies = 3\nowner = "a"\n',
        'copies = 3\nowner = "b"\n',
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize(("files", "path", "before", "after"), REVIEWED.values(), ids=REVIEWED)
def test_edit_needs_a_review(check_change, files, path, before, after):
    result = check_change(files | ({path: before} if before else {}), {path: after})
    assert result.status == 0
    assert [effect for effect, _ in result.effects] == ["unchecked"]
    assert f"changing `{path}` does" in result.comment


@pytest.mark.slow
@pytest.mark.parametrize(("files", "path", "before", "after"), PASSED.values(), ids=PASSED)
def test_edit_keeps_its_tick(check_change, files, path, before, after):
    result = check_change(files | {path: before}, {path: after})
    assert "✅" in result.comment
    assert "other scripts are not covered" in result.comment


def test_review_points_at_the_first_edit_and_shows_no_value(check_change):
    path = "kafka/apply.sh"
    result = check_change(MANIFESTS | {path: "a\nb\n"}, {path: "a\nb\nlogin hunter2\n"})
    (change,) = result.changes
    assert (change["locations"][0]["path"], change["locations"][0]["line"]) == (path, 3)
    assert "hunter2" not in result.comment


def test_moving_a_deployment_with_its_script_changes_nothing(check_change):
    base = MANIFESTS | {"kafka/apply.sh": "kubectl apply -f .\n"}
    moved = {f"infra/{path}": text for path, text in base.items()}
    assert "✅" in check_change(base, dict.fromkeys(base, "") | moved).comment


def test_cluster_outside_production_has_no_such_review(check_change):
    files = example("strimzi", "staging") | {"staging/apply.sh": "a\n"}
    assert "✅" in check_change(files, {"staging/apply.sh": "b\n"}).comment


def test_edit_that_a_finding_explains_needs_no_review(check_change):
    kafka = MANIFESTS["kafka/kafka.yaml"]
    setting = "min.insync.replicas: 2"
    head = kafka.replace(setting, "min.insync.replicas: 1\n      log.flush.interval.ms: 5")
    result = check_change(MANIFESTS, {"kafka/kafka.yaml": head})
    assert "min-isr-too-low" in result.new_rules
    assert "cannot tell what adding `log.flush.interval.ms` does" in result.comment
