"""A ready chart and a ready root module, whose input `copies` is the replication factor."""

from ready_clusters import example

STRIMZI = example("strimzi")
CHART = {
    "platform/charts/data/bus/Chart.yaml": "apiVersion: v2\nname: bus\nversion: 1.0.0\n",
    "platform/charts/data/bus/values.yaml": "copies: 3\nthreads: 8\n",
    "platform/charts/data/bus/templates/monitoring.yaml": STRIMZI["monitoring.yaml"].replace(
        "{{", "(("
    ),
    "platform/charts/data/bus/templates/kafka.yaml": STRIMZI["kafka.yaml"].replace(
        "default.replication.factor: 3",
        "default.replication.factor: {{ .Values.copies }}\n"
        "      num.io.threads: {{ .Values.threads }}",
    ),
}
BUS = "platform/charts/data/bus"
INSTALL = f"helm upgrade --install bus {BUS}"

STACK = example("msk", "infra/bus")
STACK["infra/bus/main.tf"] = STACK["infra/bus/main.tf"].replace("factor=3", "factor=${var.copies}")
STACK["infra/bus/copies.tf"] = 'provider "aws" {}\nvariable "copies" { default = 3 }\n'
APPLY = "terraform -chdir=infra/bus apply"
