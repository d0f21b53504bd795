"""Pull requests that change a cluster through a script, or through OpenTofu's `enabled`."""

import pytest
from checked_changes import CheckChange
from ready_clusters import example

pytestmark = pytest.mark.slow

KAFKA = example("strimzi")["kafka.yaml"]
CHART = {
    "bus/Chart.yaml": "apiVersion: v2\nname: bus\nversion: 1.0.0\n",
    "bus/values.yaml": "copies: 3\nthreads: 8\n",
    "bus/templates/kafka.yaml": KAFKA.replace(
        "default.replication.factor: 3",
        "default.replication.factor: {{ .Values.copies }}\n"
        "      num.io.threads: {{ .Values.threads }}",
    ),
}
INSTALL = "helm upgrade --install bus ./bus"
MSK = example("msk")["main.tf"]


def with_lifecycle(enabled: str) -> dict[str, str]:
    header = "  lifecycle {\n"
    assert header in MSK
    return {"main.tf": MSK.replace(header, f"{header}    enabled = {enabled}\n")}


def test_added_override_makes_the_check_incomplete(check_change: CheckChange) -> None:
    result = check_change({**CHART, "up.sh": INSTALL}, {"up.sh": f"{INSTALL} --set copies=$N"})

    assert result.status == 3
    assert "kafkalint check bus --values FILE" in result.comment
    assert "--var-file" not in result.comment


def test_edited_override_is_not_called_checked(check_change: CheckChange) -> None:
    script = f"{INSTALL}\n{INSTALL} --set copies=1"

    result = check_change({**CHART, "up.sh": script}, {"up.sh": f"{script} --set threads=1"})

    assert "this edit was not checked" in result.comment


def test_edited_variable_is_not_called_checked(check_change: CheckChange) -> None:
    main = MSK.replace("factor=3", "factor=${var.copies}") + 'variable "copies" { default = 3 }\n'
    base = {"main.tf": main, "up.sh": "TF_VAR_copies=4 terraform apply"}

    result = check_change(base, {"up.sh": "TF_VAR_copies=1 terraform apply"})

    assert "this edit was not checked" in result.comment


@pytest.mark.parametrize(("enabled", "status"), [("false", 1), ("true", 0)])
def test_disabled_cluster_is_deleted(check_change: CheckChange, enabled: str, status: int) -> None:
    result = check_change({"main.tf": MSK}, with_lifecycle(enabled))

    assert result.status == status
    assert [effect for effect, _ in result.effects] == ["deletes-data"] * status


def test_default_that_disables_a_cluster_deletes_it(check_change: CheckChange) -> None:
    switch = 'variable "with_kafka" { default = true }\n'
    base = {**with_lifecycle("var.with_kafka"), "switch.tf": switch}

    result = check_change(base, {"switch.tf": switch.replace("true", "false")})

    assert [effect for effect, _ in result.effects] == ["deletes-data"]
