"""Helm values and their defaults are interpreted for the installed version of the chart."""

import pytest
from directories import Tree
from invocation import Audit
from reports_with_edits import audit_with_edits

from kafkalint.audit import Options
from kafkalint.engine.report import Report
from kafkalint.model import Cluster
from kafkalint.model.facts.listeners.container_ports import all_ports, is_broker_port
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import broker_count
from kafkalint.model.facts.quorum import quorum


def chart(version: str, name: str = "kafka", repository: str = "bitnami") -> str:
    """Return a Chart.yaml that depends on a Kafka chart."""
    url = f"https://charts.{repository}.com/{repository}"
    dependency = f"{{name: {name}, version: {version}, repository: {url}}}"
    return f"apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies: [{dependency}]\n"


def only_cluster(report: Report) -> Cluster:
    assert [cluster.platform for cluster in report.clusters] == ["helm"]
    return report.clusters[0]


def protocols(cluster: Cluster) -> dict[str, str]:
    return {each.name: each.protocol.data for node in cluster.nodes for each in listeners(node)}


def test_a_chart_without_values_has_its_own_defaults(audit: Audit) -> None:
    cluster = only_cluster(audit({"Chart.yaml": chart("32.4.3")}))

    assert broker_count(cluster).data == 3
    assert set(protocols(cluster).values()) == {"SASL_PLAINTEXT"}
    assert {node.version.data for node in cluster.nodes} == {"4.0"}


def test_version_range_uses_values_common_to_its_versions(audit: Audit) -> None:
    cluster = only_cluster(audit({"Chart.yaml": chart('">=31.0.0"')}))

    assert broker_count(cluster).data == 3
    assert all(node.version.is_unknown for node in cluster.nodes)


def test_defaults_of_very_old_chart_are_unknown(audit: Audit) -> None:
    report = audit({"Chart.yaml": chart("7.0.0")})

    assert broker_count(only_cluster(report)).is_unknown
    assert not report.notices


def test_old_charts_start_one_broker_with_zookeeper(audit: Audit) -> None:
    cluster = only_cluster(audit({"Chart.yaml": chart("18.5.0")}))

    assert broker_count(cluster).data == 1
    assert [node.software for node in cluster.nodes] == ["kafka", "zookeeper"]
    assert set(protocols(cluster).values()) == {"PLAINTEXT"}


def test_brokers_beside_controllers_are_a_node_of_their_own(audit: Audit) -> None:
    values = "kafka:\n  controller: {controllerOnly: true}\n  broker: {replicaCount: 4}\n"
    cluster = only_cluster(audit({"Chart.yaml": chart("31.5.0"), "values.yaml": values}))

    assert broker_count(cluster).data == 4
    votes = quorum(cluster)
    assert votes is not None
    assert votes.size.data == 3


@pytest.mark.slow
@pytest.mark.parametrize(
    ("version", "values", "is_exposed"),
    [
        ("32.4.3", "service: {type: NodePort}", True),
        (
            "32.4.3",
            "externalAccess: {enabled: true, controller: {service: {type: NodePort}}}",
            True,
        ),
        ("32.4.3", "externalAccess: {controller: {service: {type: NodePort}}}", False),
        ("18.5.0", "externalAccess: {enabled: true, service: {type: NodePort}}", True),
        ("18.5.0", "externalAccess: {enabled: true}", False),  # a load balancer
    ],
)
def test_ports_of_machines_lead_to_listeners(
    audit: Audit, version: str, values: str, is_exposed: bool
) -> None:
    open_to_all = "listeners: {client: {protocol: PLAINTEXT}, external: {protocol: PLAINTEXT}}"
    files = {
        "Chart.yaml": chart(version),
        "values.yaml": f"kafka:\n  {open_to_all}\n  {values}\n",
    }

    ports = all_ports(only_cluster(audit(files)))

    assert any(is_broker_port(port).or_else(False) for port in ports) is is_exposed


def test_environment_values_override_chart_values(audit: Audit) -> None:
    report = audit(
        {
            "Chart.yaml": chart("32.4.3"),
            "values.yaml": "kafka:\n  controller:\n    replicaCount: 1\n",
            "values-prod.yaml": "kafka:\n  controller:\n    replicaCount: 5\n",
        }
    )

    assert broker_count(only_cluster(report)).data == 5


@pytest.mark.parametrize(
    ("version", "key", "text"),
    [
        ("26.11.2", "extraConfig", "|\n      min.insync.replicas=2"),
        ("32.4.3", "overrideConfiguration", "\n      min.insync.replicas: 2"),
    ],
)
def test_settings_keep_their_location(audit: Audit, version: str, key: str, text: str) -> None:
    values = f"kafka:\n  controller:\n    {key}: {text}\n"
    cluster = only_cluster(audit({"Chart.yaml": chart(version), "values.yaml": values}))

    written = cluster.nodes[0].settings["min.insync.replicas"]
    assert (written.data, written.origins[0].line) == ("2", 4)


def test_values_of_an_exporter_beside_a_copied_chart_are_not_its_own(audit: Audit) -> None:
    copy = "name: kafka\nversion: 26.11.2\nhome: https://charts.bitnami.com/bitnami/kafka\n"
    image = "image: {{repository: {}, tag: {}}}\n"
    values = "controller: {replicaCount: 5}\n"
    exporter = image.format("danielqsj/kafka-exporter", "v1.4.2") + "replicaCount: 1\n"
    files = {"values.yaml": image.format("bitnami/kafka", "3.6.1") + values, "kafka.yaml": exporter}
    cluster = only_cluster(audit({"Chart.yaml": copy, **files}))

    assert {node.version.data for node in cluster.nodes} == {"3.6"}


def test_install_script_supplies_version_and_values(audit: Audit) -> None:
    script = (
        "VERSION=18.3.1\n"
        "helm repo add bitnami https://charts.bitnami.com/bitnami\n"
        "helm upgrade --install kafka bitnami/kafka -f values.yaml \\\n"
        "  --set persistence.enabled=false --version $VERSION\n"
    )
    values = "replicaCount: 3\ncontroller:\n  replicaCount: 0\n"
    report = audit({"kafka/install.sh": script, "kafka/values.yaml": values})

    assert broker_count(only_cluster(report)).data == 3
    assert "data-not-persistent" in {finding.rule.id for finding in report.findings}


@pytest.mark.parametrize(
    "values",
    [
        "helm:\n      valuesObject:\n        controller: {replicaCount: 5}",
        "helm:\n      values: |\n        controller:\n          replicaCount: 5",
    ],
)
def test_values_within_an_argo_cd_application(audit: Audit, values: str) -> None:
    application = (
        "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: kafka}\nspec:\n"
        "  source:\n    repoURL: registry-1.docker.io/bitnamicharts\n    chart: kafka\n"
        f"    targetRevision: 32.4.3\n    {values}\n"
    )

    assert broker_count(only_cluster(audit({"kafka.yaml": application}))).data == 5


def test_values_within_a_flux_release(audit: Audit) -> None:
    release = (
        "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: kafka}\nspec:\n"
        "  chart:\n    spec:\n      chart: kafka\n      version: 29.x.x\n"
        "      sourceRef: {kind: HelmRepository, name: bitnami}\n"
        "  values:\n    controller: {replicaCount: 5}\n"
    )

    assert broker_count(only_cluster(audit({"kafka.yaml": release}))).data == 5


def test_keys_of_two_generations_are_for_the_newer_chart(audit: Audit) -> None:
    values = "offsetsTopicReplicationFactor: 1\noverrideConfiguration: {}\n"
    (ignored,) = (
        finding
        for finding in audit({"kafka/values.yaml": values}).findings
        if finding.rule.id == "helm-values-ignored"
    )

    assert (ignored.code, ignored.item) == ("value-moved", "offsetsTopicReplicationFactor")


@pytest.mark.parametrize(
    "files",
    [
        {"Chart.yaml": "name: kafka\nversion: 1.0.0\n", "values.yaml": "replicaCount: 1\n"},
        {"values.yaml": "kafka: true\nreplicaCount: 1\nimage: {tag: latest}\n"},
        {
            "Chart.yaml": chart("26.1.0").replace("[{", "[{condition: kafka.enabled, "),
            "values.yaml": "kafka: {}\n",
            "values-prod.yaml": "kafka:\n  enabled: false\n",
        },
    ],
    ids=["a chart of one's own", "no key of Kafka's", "switched off"],
)
def test_values_for_an_unknown_chart_are_not_audited(audit: Audit, files: dict[str, str]) -> None:
    assert audit(files).clusters == ()


@pytest.mark.parametrize("versions", [">=20.0.0,<21.0.0", ">= 20.0.0, < 21", ">=20.0.0 <21.0.0"])
def test_range_of_a_chart_keeps_both_bounds(audit: Audit, versions: str) -> None:
    files = {"Chart.yaml": chart(f"'{versions}'"), "values.yaml": "kafka: {}\n"}
    cluster = only_cluster(audit(files))

    assert [release.name for release in cluster.resources] == ["bitnami/kafka 20"]


@pytest.mark.parametrize(
    ("password", "is_secret"),
    [
        ("interbroker-password-placeholder", False),
        ("controller-client-secret-placeholder", False),
        ("password-placeholder-0", False),
        ("7hd-Kq2x-password-placeholder", True),
    ],
)
def test_tokens_that_the_chart_replaces_are_not_secrets(
    audit: Audit, password: str, is_secret: bool
) -> None:
    jaas = (
        f'org.apache.kafka.common.security.plain.PlainLoginModule required password="{password}";'
    )
    values = f"kafka:\n  overrideConfiguration:\n    sasl.jaas.config: {jaas}\n"
    files = {"Chart.yaml": chart("32.4.3"), "values.yaml": values}
    report = audit(files, select=("secret-in-plaintext",))

    assert bool(report.findings) is is_secret


def test_passwords_in_values_are_readable_secrets(audit: Audit) -> None:
    values = "kafka:\n  sasl:\n    client:\n      users: [app]\n      passwords: 7hd-Kq2x\n"
    files = {"Chart.yaml": chart("32.4.3"), "values.yaml": values}
    report = audit(files, select=("secret-in-plaintext",))

    assert [finding.locations[0].line for finding in report.findings] == [5]


@pytest.mark.parametrize(
    ("version", "values", "new"),
    [
        ("18.5.0", "  autoCreateTopicsEnable: true", "  autoCreateTopicsEnable: false"),
        (
            "26.11.2",
            "  extraConfig: |\n    auto.create.topics.enable=true",
            "    auto.create.topics.enable=false",
        ),
        (
            "32.4.3",
            "  overrideConfiguration:\n    num.partitions: 6",
            "    auto.create.topics.enable: false",
        ),
    ],
)
def test_fixes_are_written_into_the_values(tree: Tree, version: str, values: str, new: str) -> None:
    tree({"Chart.yaml": chart(version), "values.yaml": f"kafka:\n{values}\n"})
    (finding,) = audit_with_edits(["."], Options(select=("auto-create-topics-enabled",))).findings

    (edit,) = finding.solution.edits
    assert edit.path == "values.yaml"
    assert new in edit.new


@pytest.mark.parametrize(
    ("line", "rule"),
    [("storageClass: nfs-csi", "network-file-system"), ("size: 5Gi", "retention-exceeds-capacity")],
)
def test_volumes_of_a_chart_are_checked(audit: Audit, line: str, rule: str) -> None:
    limit = "logRetentionBytes: _4_000_000_000"
    values = f"kafka:\n  {limit}\n  persistence:\n    {line}\n"
    report = audit({"Chart.yaml": chart("20.0.0"), "values.yaml": values}, select=(rule,))

    assert [finding.rule.id for finding in report.findings] == [rule]


def test_no_fix_writes_a_quantity_in_the_place_of_a_preset(tree: Tree) -> None:
    values = "kafka: {controller: {resourcesPreset: small, heapOpts: -Xmx1G}}\n"
    tree({"Chart.yaml": chart("29.3.4"), "values.yaml": values})
    report = audit_with_edits(["."], Options(select=("memory-misconfigured",)))

    assert not report.findings[0].solution.edits


@pytest.mark.parametrize("version", ["20.0.0", "26.0.0"])
def test_default_is_labelled_and_its_key_is_in_the_fix(audit: Audit, version: str) -> None:
    values = "kafka: {replicaCount: 3, controller: {replicaCount: 3}}\n"
    files = {"Chart.yaml": chart(version), "values.yaml": values}
    report = audit(files, select=("pods-not-spread",))

    assert report.findings[0].message.endswith("(the chart's default).")
    assert "podAntiAffinityPreset: hard" in report.findings[0].fix


SENTRY = "https://sentry-kubernetes.github.io/charts"


@pytest.mark.slow
@pytest.mark.parametrize(
    "files",
    [
        {
            "Chart.yaml": chart("17.10.1", "sentry").replace(
                "https://charts.bitnami.com/bitnami", SENTRY
            ),
            "values.yaml": "sentry:\n  kafka: {logRetentionHours: 72}\n",
        },
        {
            "sentry.yaml": "apiVersion: argoproj.io/v1alpha1\nkind: Application\nspec:\n  source:\n"
            f"    repoURL: {SENTRY}\n    chart: sentry\n    targetRevision: 17.10.1\n"
            "    helm:\n      valuesObject: {kafka: {logRetentionHours: 72}}\n"
        },
        {
            "main.tf": f'resource "helm_release" "sentry" {{\n  repository = "{SENTRY}"\n'
            '  chart = "sentry"\n  version = "17.10.1"\n'
            "  values = [yamlencode({ kafka = { logRetentionHours = 72 } })]\n}\n"
        },
    ],
    ids=["dependency", "Argo CD", "Terraform"],
)
def test_chart_of_another_program_brings_kafka_with_its_values(
    audit: Audit, files: dict[str, str]
) -> None:
    cluster = only_cluster(audit(files))

    broker = cluster.nodes[0]
    assert (broker.version.data, broker_count(cluster).data) == ("3.1", 3)
    assert broker.settings["log.retention.hours"].data == "72"


def test_existing_claim_is_shared_by_all_brokers(audit: Audit) -> None:
    values = "kafka:\n  replicaCount: 3\n  persistence: {existingClaim: data}\n"
    files = {"Chart.yaml": chart("16.2.0"), "values.yaml": values}
    report = audit(files, select=("storage-shared-between-brokers",))

    (finding,) = report.findings
    assert finding.locations[0].line == 3


def test_existing_claim_of_a_single_broker_is_not_shared(audit: Audit) -> None:
    values = "kafka:\n  replicaCount: 1\n  persistence: {existingClaim: data}\n"
    files = {"Chart.yaml": chart("16.2.0"), "values.yaml": values}
    report = audit(files, select=("storage-shared-between-brokers",))

    assert report.clusters
    assert not report.findings


@pytest.mark.parametrize(("directory", "expected"), [("/bitnami/kafka/logs", 0), ("/srv/kafka", 1)])
def test_data_outside_the_volume_is_lost(audit: Audit, directory: str, expected: int) -> None:
    values = f"kafka: {{overrideConfiguration: {{log.dirs: {directory}}}}}\n"
    files = {"Chart.yaml": chart("32.4.3"), "values.yaml": values}
    assert len(audit(files, select=("data-not-persistent",)).findings) == expected


def test_startup_probe_has_the_failure_threshold_of_the_chart(audit: Audit) -> None:
    values = "kafka: {startupProbe: {enabled: true}}\n"
    cluster = only_cluster(audit({"Chart.yaml": chart("15.5.1"), "values.yaml": values}))

    assert cluster.nodes[0].pod.startup_probe.timeout.data == 180
