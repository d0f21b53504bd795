"""The values file that a script or Terraform passes to a local chart counts."""

import pytest
from directories import Tree
from monitored_strimzi import statuses

TEMPLATE = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: events}
spec:
  kafka:
    listeners:
      - {name: apps, port: 9093, type: internal, tls: {{ .Values.encrypted }} }
"""
CHART = {
    "services/events/Chart.yaml": "apiVersion: v2\nname: events\nversion: 1.0.0\n",
    "services/events/values.yaml": "encrypted: true\n",
    "services/events/templates/kafka.yaml": TEMPLATE,
    "site/plant.yaml": "encrypted: false\n",
    "site/unrelated.yaml": "owner: data\n",
}
TERRAFORM = """\
resource "helm_release" "events" {
  name   = "events"
  chart  = "${path.module}/services/events"
  values = [VALUES]
}
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "text", "status"),
    [
        ("up.sh", "helm upgrade --install ev services/events -f site/plant.yaml", "not-met"),
        ("site/up.sh", "helm install ev ../services/events --values=plant.yaml", "not-met"),
        ("Makefile", "up:\n\t$(HELM) upgrade ev ./services/events -f site/plant.yaml", "not-met"),
        (
            "main.tf",
            TERRAFORM.replace("VALUES", 'file("${path.module}/site/plant.yaml")'),
            "not-met",
        ),
        ("main.tf", TERRAFORM.replace("VALUES", 'templatefile("site/plant.yaml", {})'), "unknown"),
        ("up.sh", "helm $action ev services/events -f site/plant.yaml", "unknown"),
        ("up.sh", 'helm upgrade ev services/events -f "$SITE"', "unknown"),
        ("up.sh", "helm upgrade events ./build/umbrella -f site/nested.yaml", "unknown"),
        ("up.sh", "helm upgrade ev services/events -f site/unrelated.yaml", "met"),
        ("up.sh", "helm upgrade shop ./shop -f site/plant.yaml", "met"),
        ("up.sh", "helm -n bus $action ev services/events -f site/plant.yaml", "unknown"),
        ("up.sh", "C=services/events\nhelm upgrade ev $C -f site/plant.yaml", "not-met"),
        (
            "up.sh",
            "cp -r services/events all/charts\nhelm install a ./all -f site/nested.yaml",
            "unknown",
        ),
        ("up.sh", "helm install a services/events -f site/plant.yaml --set encrypted=true", "met"),
        ("up.sh", "helm upgrade mon prom/stack -n events -f $EXTRA", "met"),
        ("up.sh", "echo usage: helm install ev services/events -f my.yaml", "met"),
        ("up.sh", "kind create cluster\nhelm install a services/events -f site/plant.yaml", "met"),
        ("dev/up.sh", "helm upgrade ev services/events -f site/plant.yaml", "met"),
        ("tests/up.sh", "helm upgrade ev services/events -f site/plant.yaml", "met"),
    ],
)
def test_passed_values_decide(tree: Tree, path: str, text: str, status: str) -> None:
    # A section for the chart counts even if nothing passes its file.
    nested = {"site/nested.yaml": "events: {encrypted: false}\n"} if "nested" in text else {}
    tree({**CHART, **nested, path: f"{text}\n"})

    assert statuses("tls") == [status]


def test_script_that_also_installs_the_defaults_has_two_releases(tree: Tree) -> None:
    script = "helm install a services/events -f site/plant.yaml\nhelm install b services/events\n"
    tree({**CHART, "up.sh": script})

    assert sorted(statuses("tls")) == ["met", "not-met"]


INSTALL = "helm upgrade --install ev services/events -f site/plant.yaml"
WORKFLOW = ".github/workflows/chart.yml"


def workflow(**jobs: list[str]) -> str:
    lines = ["jobs:"]
    for name, steps in jobs.items():
        lines += [f"  {name}:", "    steps:", *(f"      - {step}" for step in steps)]
    return "\n".join(lines)


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("Makefile", f"# Try it on minikube first.\nup:\n\t{INSTALL}"),
        ("up.sh", f"{INSTALL} # or after kind create cluster, with --dry-run"),
        ("up.sh", f'echo "Try it on minikube first."\n{INSTALL}'),
        ("Jenkinsfile", f"// not for k3d\nsh '{INSTALL}' // but tried on minikube"),
        ("up.sh", "helm template ev services/events -f site/plant.yaml | kubectl apply -f -"),
    ],
)
def test_comment_or_message_does_not_hide_an_installation(tree: Tree, path: str, text: str) -> None:
    tree({**CHART, path: f"{text}\n"})

    assert statuses("tls") == ["not-met"]


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("up.sh", f"true # {INSTALL}"),
        ("up.sh", "helm template ev services/events -f site/plant.yaml | less"),
        ("up.sh", f"minikube start \\\n  --kubernetes-version v1.34.0\n{INSTALL}"),
        ("Makefile", f"try:\n\t@k3d cluster create\n\t{INSTALL}"),
        (WORKFLOW, workflow(lint=["uses: helm/kind-action@v1", f"run: {INSTALL}"])),
        (WORKFLOW, workflow(lint=[f"run: |\n          kind create cluster\n          {INSTALL}"])),
    ],
)
def test_values_that_reach_no_real_cluster_do_not_count(tree: Tree, path: str, text: str) -> None:
    tree({**CHART, path: f"{text}\n"})

    assert statuses("tls") == ["met"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("up.sh", f'if [ "$1" = laptop ]; then minikube start; else {INSTALL}; fi'),
        ("up.sh", f"case $1 in\n  laptop) kind create cluster;;\nesac\n{INSTALL}"),
        ("up.sh", f"laptop() {{\n  kind create cluster\n}}\n{INSTALL}"),
        ("up.sh", f"{INSTALL}\nkind create cluster"),
        ("up.sh", f"kind create cluster\nkubectl config use-context seoul\n{INSTALL}"),
        ("up.sh", f"kind create cluster\nkind delete cluster\n{INSTALL}"),
        ("up.sh", f"kind create cluster\n{INSTALL} --kube-context seoul"),
        ("up.sh", f"minikube start --keep-context\n{INSTALL}"),
        ("up.sh", f"k3d cluster create --kubeconfig-switch-context=false\n{INSTALL}"),
        ("up.sh", f"KUBECONFIG=scratch kind create cluster\n{INSTALL}"),
        ("up.sh", f"kind create cluster\n./connect.sh\n{INSTALL}"),
        (
            WORKFLOW,
            workflow(
                up=[
                    "uses: helm/kind-action@v1",
                    "uses: azure/aks-set-context@v4",
                    f"run: {INSTALL}",
                ]
            ),
        ),
        ("Makefile", f"laptop:\n\tminikube start\n\nup:\n\t{INSTALL}"),
        (
            WORKFLOW,
            workflow(lint=["run: |\n          kind create cluster"], up=[f"run: {INSTALL}"]),
        ),
        (WORKFLOW, workflow(up=["{run: kind create cluster, if: inputs.try}", f"run: {INSTALL}"])),
        (
            WORKFLOW,
            workflow(lint=["uses: helm/kind-action@v1", f"run: {INSTALL}"], up=[f"run: {INSTALL}"]),
        ),
    ],
)
def test_local_cluster_of_another_branch_leaves_the_values_unknown(
    tree: Tree, path: str, text: str
) -> None:
    tree({**CHART, path: f"{text}\n"})

    assert statuses("tls") == ["unknown"]
