"""The values of a Terraform `helm_release` are audited like a values file, with locations."""

import pytest
from checklists import statuses_of
from invocation import Audit

RELEASE = """\
variable "replicas" {}

resource "helm_release" "kafka" {
  repository = "https://charts.bitnami.com/bitnami"
  chart      = "kafka"
  version    = "26.11.2"
  values = [
    file("values.yaml"),
    yamlencode({ controller = { replicaCount = var.replicas, persistence = { size = "8Gi" } } }),
    <<-EOT
      extraConfig: |
        min.insync.replicas=1
    EOT
  ]
  set {
    name  = "controller.persistence.enabled"
    value = "false"
  }
}

resource "helm_release" "other" {
  chart = "redis"
}
"""


def test_values_of_a_release_are_those_of_its_chart(audit: Audit) -> None:
    values = "extraConfig: x=1\ncontroller:\n  heapOpts: -Xmx2g -Xms2g\n"
    (cluster,) = audit({"main.tf": RELEASE, "values.yaml": values}, paths=["main.tf"]).clusters
    (node,) = cluster.nodes
    settings = node.settings["min.insync.replicas"]
    (directory,) = node.explicit_directories or ()

    assert node.replicas.is_unknown
    assert (settings.data, settings.origins[0].line) == ("1", 12)
    assert (directory.kept_by.data, directory.kept_by.origins[0].line) == ("pod", 17)
    assert "-Xmx2g -Xms2g" in {option.data for option in node.jvm_options}


UNPINNED = """\
variable "site" {}

resource "helm_release" "kafka" {
  repository = "https://charts.bitnami.com/bitnami"
  chart      = "kafka"
  values     = [VALUES]
  ARGUMENT
}
"""
FILE = 'file("${path.module}/kafka.yaml")'
PLAINTEXT = '[{ name = "listeners.client.protocol", value = "PLAINTEXT" }]'


@pytest.mark.slow
@pytest.mark.usefixtures("tree")
@pytest.mark.parametrize(
    ("values", "argument", "status"),
    [
        (FILE, 'version = "32.4.3"', "met"),
        (FILE, f"set = {PLAINTEXT}", "not-met"),
        ('templatefile("kafka.yaml", {})', f"set = {PLAINTEXT}", "not-met"),
        (f"yamlencode(yamldecode({FILE}))", f"set = {PLAINTEXT}", "not-met"),
        (f'{FILE}, "# nothing yet"', "", "met"),
        (f"{FILE}, var.site", "", "unknown"),
        (FILE, f"set_sensitive = {PLAINTEXT}", "unknown: set_sensitive"),
        (FILE, 'set_sensitive = [{ name = "sasl.client.passwords[0]", value = var.site }]', "met"),
        (FILE, 'set_list = [{ name = "superUsers", value = ["a"] }]', "unknown: set_list"),
        (FILE, 'set_wo = [{ name = "extraEnvVarsSecret", value = "a" }]', "unknown: set_wo"),
        (FILE, 'postrender { binary_path = "./patch" }', "unknown: postrender"),
    ],
)
def test_release_and_its_values_file_are_one_cluster(
    values: str, argument: str, status: str
) -> None:
    release = UNPINNED.replace("VALUES", values).replace("ARGUMENT", argument)
    files = {"main.tf": release, "kafka.yaml": "controller:\n  replicaCount: 3\n"}
    assert statuses_of(files)["authentication"] == status
