"""One cluster gets the same findings as manifests, Compose, properties, Strimzi or Helm values."""

from pathlib import Path
from textwrap import indent

import pytest
from invocation import Audit
from pod_manifests import ADVERTISED, HEADLESS, POD_INDEX, POD_NAME, VARIABLES, stateful_set

from kafkalint.engine.report import Report

SHARED = {
    "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR": "2",
    "KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE": "true",
    "KAFKA_NUM_PARTITION": "6",
}
POD_RULES = {"disruption-budget-missing", "log-dir-is-volume-root"}
"""The rules whose findings for the plain manifests differ from those for every other format."""
DIFFERING_RULES = {
    "compose": {
        *(*POD_RULES, "pods-not-spread", "broker-rack-missing"),
        *("no-restart-or-healthcheck", "single-host-deployment", "stop-grace-period-short"),
        "memory-misconfigured",  # Docker reserves no memory
        "retention-without-size",  # only Compose services share a disk
    },
    "server.properties": {  # it has no image, JVM options or hosts
        *(*POD_RULES, "pods-not-spread", "no-metrics-pipeline", "future-timestamps-accepted"),
        "memory-misconfigured",
    },
    "strimzi": {  # the operator protects its own listeners
        *(*POD_RULES, "controller-listener-plaintext", "inter-broker-plaintext"),
        "future-timestamps-accepted",
    },
    "bitnami": {  # another image
        *(*POD_RULES, "image-withdrawn"),
        "kafka-version-unsupported",
        "retention-exceeds-capacity",  # its volumes have 8 GiB
    },
}


def compose() -> str:
    voters = ",".join(f"{number}@kafka-{number}:9093" for number in range(3))
    services = []
    for number in range(3):
        variables = {
            "CLUSTER_ID": "q1Sh-9_ISia_zwGINzRvyQ",
            "KAFKA_PROCESS_ROLES": "broker,controller",
            "KAFKA_LISTENERS": "PLAINTEXT://:9092,CONTROLLER://:9093",
            "KAFKA_CONTROLLER_LISTENER_NAMES": "CONTROLLER",
            "KAFKA_CONTROLLER_QUORUM_VOTERS": voters,
            "KAFKA_ADVERTISED_LISTENERS": f"PLAINTEXT://kafka-{number}:9092",
            "KAFKA_NODE_ID": str(number),
            **SHARED,
        }
        lines = "".join(f'      {name}: "{text}"\n' for name, text in variables.items())
        services.append(
            f"  kafka-{number}:\n    image: confluentinc/cp-kafka:7.9.0\n"
            f"    volumes: [data{number}:/var/lib/kafka/data]\n    environment:\n{lines}"
        )
    return f"services:\n{''.join(services)}volumes: {{data0: {{}}, data1: {{}}, data2: {{}}}}\n"


def manifests() -> str:
    own = "".join(f'- {{name: {name}, value: "{text}"}}\n' for name, text in SHARED.items())
    return (
        stateful_set(
            VARIABLES + POD_NAME + ADVERTISED + POD_INDEX + own,
            container="volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]",
            pod="securityContext: {fsGroup: 1000}",
            spec="volumeClaimTemplates: [{metadata: {name: data}}]",
        )
        + HEADLESS
    )


def properties(number: int) -> str:
    """Return the server.properties of one broker of the cluster."""
    voters = ",".join(f"{other}@kafka-{other}:9093" for other in range(3))
    return (
        f"process.roles=broker,controller\nnode.id={number}\nlog.dirs=/var/lib/kafka/data\n"
        f"listeners=PLAINTEXT://:9092,CONTROLLER://:9093\ncontroller.listener.names=CONTROLLER\n"
        f"advertised.listeners=PLAINTEXT://kafka-{number}:9092\n"
        f"controller.quorum.voters={voters}\n{settings('=')}"
    )


def strimzi() -> str:
    """Return the cluster as Strimzi resources; the operator secures the internal listeners."""
    return (
        "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata: {name: kafka}\nspec:\n  kafka:\n"
        "    listeners: [{name: plain, port: 9092, type: internal, tls: false}]\n"
        f"    config:\n{indent(settings(': '), ' ' * 6)}"
        "---\napiVersion: kafka.strimzi.io/v1\nkind: KafkaNodePool\n"
        "metadata: {name: nodes, labels: {strimzi.io/cluster: kafka}}\nspec:\n  replicas: 3\n"
        "  roles: [broker, controller]\n  storage: {type: persistent-claim, size: 100Gi}\n"
    )


def chart_values() -> str:
    """Return the cluster as an Argo CD Application that installs bitnami/kafka."""
    listeners = ", ".join(
        f"{name}: {{protocol: PLAINTEXT}}" for name in ("client", "controller", "interbroker")
    )
    return (
        "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: kafka}\nspec:\n"
        "  source:\n    repoURL: https://charts.bitnami.com/bitnami\n    chart: kafka\n"
        "    targetRevision: 31.5.0\n    helm:\n      valuesObject:\n"
        f"        listeners: {{{listeners}}}\n"
        f"        extraConfig: |\n{indent(settings('='), ' ' * 10)}"
    )


def settings(separator: str) -> str:
    """Return the variables in `SHARED` as Kafka settings, one `key<separator>value` per line."""
    keys = {name.removeprefix("KAFKA_").replace("_", ".").lower(): SHARED[name] for name in SHARED}
    return "".join(f"{key}{separator}{text}\n" for key, text in keys.items())


def findings(report: Report) -> set[tuple[str, str]]:
    return {(finding.rule.id, finding.severity.word) for finding in report.findings}


FORMS = {
    "compose": {"compose.yml": compose()},
    "server.properties": {f"{n}/server.properties": properties(n) for n in range(3)},
    "strimzi": {"kafka.yaml": strimzi()},
    "bitnami": {"kafka.yaml": chart_values()},
}


@pytest.mark.parametrize("form", FORMS)
def test_manifests_give_the_findings_of_the_same_cluster_in_another_form(
    audit: Audit, form: str
) -> None:
    manifest_findings = findings(audit({"kafka.yaml": manifests()}, pedantic=True))
    Path("kafka.yaml").unlink()
    form_findings = findings(audit(FORMS[form], pedantic=True))

    assert {rule for rule, _ in form_findings ^ manifest_findings} == DIFFERING_RULES[form]
    assert len(form_findings & manifest_findings) > 8
