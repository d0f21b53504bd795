"""Each cluster declared in `.kafkalint.yaml` is audited with only the inputs of its entry.

Input from a pipe is audited without the files of the working directory.
"""

from pathlib import Path
from unittest import mock

import pytest
from directories import commit, write
from invocation import Cli, audit_files

from kafkalint.audit import (
    Options,
    audit_paths,
    audit_with_sources,
    find_configuration,
    pipeline,
    with_edits,
)
from kafkalint.engine.report import Report

pytestmark = pytest.mark.usefixtures("tree")


MODULE = """\
variable "brokers" { default = 2 }
variable "transport" { default = "TLS" }
variable "wanted" { default = true }
resource "aws_msk_cluster" "bus" {
  count                  = var.wanted == true ? 1 : 0
  cluster_name           = "bus"
  number_of_broker_nodes = var.brokers
  encryption_info {
    encryption_in_transit {
      client_broker = var.transport
    }
  }
}
"""
TERRAFORM = {"msk/main.tf": MODULE, "eu.vars": "brokers = 3\n"}
KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus}
spec:
  kafka:
    replicas: 3
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    config:
      default.replication.factor: 3
      unclean.leader.election.enable: true
"""
TOPIC = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: clicks, labels: {strimzi.io/cluster: bus}}
spec: {partitions: 1, replicas: 1}
"""
BROKER = "broker.id=1\nzookeeper.connect=zk:2181\nunclean.leader.election.enable=true\n"
BROKERS = {"a/server.properties": BROKER, "b/server.properties": BROKER}
ALERTS = "groups:\n- name: a\n  rules:\n  - {alert: Lag, expr: kafka_consumergroup_lag > 9}\n"
RULE = "unclean-leader-election-enabled"


def declare(files: dict[str, str], clusters: str, rest: str = "") -> None:
    write(Path(), {**files, ".kafkalint.yaml": f"clusters: {{{clusters}}}\n{rest}"})


def audit_declared(path: str = ".", cluster: str = "") -> Report:
    return audit_files(paths=[path], environment="auto", cluster=cluster)


def statuses(requirement: str, report: Report) -> dict[str, str]:
    return {x.id: report.checklist_of(x)[requirement].status for x in report.clusters}


def test_each_entry_has_only_its_own_inputs() -> None:
    declare(
        TERRAFORM,
        "eu: {path: msk, var-files: [eu.vars]}, plain: {path: msk}, "
        "small: {path: msk, var-files: [eu.vars], variables: {brokers: 2, wanted: true}}",
    )

    assert statuses("quorum", audit_declared()) == {
        "eu": "met",
        "plain": "not-met",
        "small": "not-met",
    }


def test_chart_gets_its_values_and_is_not_discovered_again() -> None:
    chart = {
        "chart/Chart.yaml": "apiVersion: v2\nname: bus\n",
        "chart/values.yaml": "copies: 1\n",
        "chart/templates/kafka.yaml": KAFKA.replace("factor: 3", "factor: {{ .Values.copies }}"),
    }
    declare({**chart, "site/eu.yaml": "copies: 3\n"}, "eu: {path: chart, values: [site/eu.yaml]}")

    assert statuses("replication", audit_declared()) == {"eu": "met"}


def test_topics_in_another_directory_count() -> None:
    declare({"infra/kafka.yaml": KAFKA, "apps/topic.yaml": TOPIC}, "eu: {path: infra}")

    assert statuses("replication", audit_declared()) == {"eu": "not-met"}


def test_alerts_and_declarations_count_only_for_their_entry() -> None:
    declare(
        {**BROKERS, "ops/lag.yml": ALERTS},
        "a: {path: a, alerts: [ops]}, b: {path: b, declared: {monitoring: Datadog}}",
    )

    report = audit_declared()

    assert [len(cluster.monitoring.alerts) for cluster in report.clusters] == [1, 0]
    assert [report.checklist_of(x)["monitoring"].status for x in report.clusters] == [
        "not-met",
        "met",
    ]


@pytest.mark.parametrize(("rest", "option"), [("discover: false", ""), ("", "a")])
def test_alerts_of_a_cluster_that_is_left_out_count_for_no_other(rest: str, option: str) -> None:
    declare({**BROKERS, "b/lag.yml": ALERTS}, "a: {path: a}", rest)

    assert [(x.id, x.monitoring.alerts) for x in audit_declared(cluster=option).clusters] == [
        ("a", ())
    ]


@pytest.mark.parametrize("path", ["msk", "msk/main.tf", "eu.vars"])
def test_a_path_selects_the_entries_that_use_it(path: str) -> None:
    declare(TERRAFORM | BROKERS, "eu: {path: msk, var-files: [eu.vars]}, a: {path: a}")

    assert statuses("quorum", audit_declared(str(Path.cwd() / path))) == {"eu": "met"}


def test_paths_are_relative_to_the_configuration(monkeypatch: pytest.MonkeyPatch) -> None:
    declare(TERRAFORM, "eu: {path: msk, var-files: [eu.vars]}")
    commit()
    monkeypatch.chdir("msk")

    assert statuses("quorum", audit_declared()) == {"eu": "met"}


@pytest.mark.slow
@pytest.mark.parametrize(
    "entry",
    [
        "{path: gone}",
        "{path: a, var-files: [broken.env]}",
        "[gone/*.properties]",
        "{path: msk, var-files: [gone.tfvars]}",
        "{path: msk, var-files: [broken.vars]}",
        "{path: msk, variables: {wanted: false}}",
    ],
)
def test_entry_that_cannot_be_read_as_declared_makes_the_audit_incomplete(entry: str) -> None:
    declare(
        {**TERRAFORM, **BROKERS, "broken.env": 'A="b\n', "broken.vars": "brokers = [\n"},
        f"eu: {entry}",
    )

    assert audit_declared().incomplete


@pytest.mark.parametrize(
    "entry", ["{environment: test}", "{path: ../x}", "{path: a, values: [/etc/x]}", "{paths: a}"]
)
def test_invalid_entry_is_a_usage_error(cli: Cli, entry: str) -> None:
    declare(BROKERS, f"eu: {entry}")

    result = cli("check")
    assert result.status == 2
    assert ".kafkalint.yaml:1:" in result.stderr


@pytest.mark.slow
def test_fix_edits_and_verifies_only_the_selected_cluster(cli: Cli) -> None:
    declare(BROKERS, "a: {path: a}, b: {path: b}")
    options = Options(select=(RULE,), cluster="a", configuration=find_configuration(["."]))
    report, sources = audit_with_sources(["."], options)

    with mock.patch.object(pipeline, "read", wraps=pipeline.read) as read:
        assert with_edits(report, sources).findings[0].solution.edits
    cli("fix", "--write", "--cluster", "a")

    assert {path[0] for call in read.call_args_list for path in call.args[0].paths} == {"a"}
    assert ["=true" in Path(path).read_text() for path in BROKERS] == [False, True]


@pytest.mark.parametrize("command", [["explain", RULE], ["fix"]])
def test_commands_reject_an_unknown_cluster(cli: Cli, command: list[str]) -> None:
    declare(BROKERS, "a: {path: a}")

    result = cli(*command, "--cluster", "c")
    assert result.status == 2
    assert "no cluster 'c'" in result.stderr


@pytest.mark.slow
def test_change_of_a_declared_input_is_compared_with_the_base(cli: Cli) -> None:
    declare(TERRAFORM, "eu: {path: msk, var-files: [eu.vars]}")
    base = commit()
    arguments = ["check", "--since", base, "--suppressions-from", base]
    Path("eu.vars").write_text("brokers = 3  # one in each zone\n")
    commit()
    assert cli(*arguments).status == 0

    Path("eu.vars").write_text("brokers = 2\n")
    commit()
    assert cli(*arguments).status == 1


def test_piped_input_does_not_see_the_working_directory() -> None:
    declare({"topic.yaml": TOPIC, **BROKERS}, "a: {path: a}", "discover: false")

    report = audit_paths(["-"], Options(stdin=KAFKA.encode(), configuration=find_configuration([])))

    assert [*statuses("replication", report).values()] == ["met"]


def test_start_script_of_a_declared_cluster_does_not_make_the_audit_incomplete() -> None:
    script = "#!/bin/sh\nexec /opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties\n"
    declare({"a/server.properties": BROKER, "bin/start.sh": script}, "a: {path: a}")

    assert audit_declared().notices == audit_paths(["."], Options()).notices != []


def test_variable_file_that_no_entry_lists_is_still_discovered() -> None:
    files = {"msk/dev.tfvars": "brokers = 1\n", "msk/prod.tfvars": "brokers = 3\n"}
    declare(TERRAFORM | files, "dev: {path: msk, var-files: [msk/dev.tfvars]}")

    assert [x.id.partition("#")[0] for x in audit_declared().clusters] == ["msk/prod.tfvars", "dev"]


def test_variable_files_apply_to_a_module_below_the_path() -> None:
    files = {
        "aws/msk/main.tf": MODULE,
        "eu.vars": 'zones = [\n  "a",\n]\ntransport = "PLAINTEXT"\n',
    }
    declare(files, "eu: {path: aws, var-files: [eu.vars]}")

    assert statuses("tls", audit_declared()) == {"eu": "not-met"}


def test_change_of_a_declared_env_file_is_compared_with_the_base(cli: Cli) -> None:
    service = "image: apache/kafka:4.1.0\n    environment: ['KAFKA_NUM_PARTITIONS=${COUNT}']"
    files = {"app/compose.yml": f"services:\n  kafka:\n    {service}\n", "eu.env": "COUNT=1\n"}
    declare(files, "eu: {path: app, var-files: [eu.env]}")
    base = commit()
    Path("eu.env").write_text("COUNT=0\n")

    assert cli("check", "--since", base, "--select", "invalid-value").status == 1
