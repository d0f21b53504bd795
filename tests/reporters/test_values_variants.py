"""The report's summary merges Helm values files that render the same topics and no brokers."""

import re

import pytest
from directories import Tree, commit
from invocation import Cli

TOPIC = """\
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: invoices
  labels: {strimzi.io/cluster: events}
spec:
  partitions: {{ .Values.partitions }}
  replicas: 1
"""
ASIA = "billing/values/asia.yaml"
EUROPE = "billing/values/europe.yaml"
CHART = {
    "billing/Chart.yaml": "apiVersion: v2\nname: billing\nversion: 2.1.0\n",
    "billing/values.yaml": "currency: USD\npartitions: 12\n",
    "billing/templates/topic.yaml": TOPIC,
    ASIA: "currency: JPY\n",
    EUROPE: "currency: EUR\n",
}


def test_same_topics_are_one_row(cli: Cli) -> None:
    text = " ".join(cli("check", files=CHART).stdout.split())
    assert "production clusters" not in text
    assert re.search(r"Same topics as [^:]*asia.yaml: [^:]*europe.yaml", text)


@pytest.mark.parametrize(
    "files",
    [{EUROPE: "partitions: 24\n"}, {"billing/values/dev.yaml": "currency: XTS\n"}],
    ids=["topics", "environment"],
)
def test_different_values_files_stay_separate(cli: Cli, files: dict[str, str]) -> None:
    result = cli("check", files={**CHART, **files})

    assert len(re.findall(r"^[✗·] billing", result.stdout, re.M)) == 2


def test_suppression_in_one_file_does_not_hide_the_finding_of_another(cli: Cli, tree: Tree) -> None:
    topic = TOPIC.replace("replicas: 1", "replicas: {{ .Values.replicas }}")
    suppression = "# kafkalint: ignore[replication] only a cache\n"
    values = {ASIA: f"{suppression}replicas: 1\n", EUROPE: "replicas: 1\n"}
    values["billing/values.yaml"] = "partitions: 12\nreplicas: 3\n"
    tree({**CHART, **values, "billing/templates/topic.yaml": topic})

    result = cli("check")
    assert result.status == 1
    assert f"--> {EUROPE}:1" in result.stdout


@pytest.mark.parametrize("path", [ASIA, EUROPE])
def test_change_of_a_merged_file_is_compared(cli: Cli, tree: Tree, path: str) -> None:
    tree(CHART)
    base = commit()
    result = cli("check", "--since", base, "--format", "json", files={path: "partitions: 6\n"})

    (change,) = result.json["changes"]
    assert result.status == 1
    assert change["rule"] == "topic-deleted-or-resized"
