"""kafkalint derives the pods' number, zones, volumes and settings from bitnami/kafka's values."""

import pytest
from checklists import statuses_of
from invocation import Audit

pytestmark = pytest.mark.usefixtures("tree")

RELEASE = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: orders}
spec:
  chart: {spec: {chart: kafka, version: VERSION, sourceRef: {kind: HelmRepository, name: bitnami}}}
  values: {VALUES}
"""
ZONE = "topologyKey: topology.kubernetes.io/zone"
DURABLE = "overrideConfiguration: {default.replication.factor: 3, min.insync.replicas: 2}"


def statuses(values: str, version: str = "32.4.3") -> dict[str, str]:
    release = RELEASE.replace("VERSION", version).replace("VALUES", values)
    return statuses_of({"release.yaml": release})


def spread(label: str) -> str:
    selector = f"labelSelector: {{matchLabels: {{{label}}}}}"
    return f"topologySpreadConstraints: [{{maxSkew: 1, {ZONE}, {selector}}}]"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("version", "values", "status"),
    [
        ("23.0.7", "logsDirs: /bitnami/kafka/partitions", "met"),
        ("23.0.7", "logsDirs: /var/kafka", "not-met"),
        ("23.0.7", "logsDirs: '${DIRS}'", "unknown"),
        ("23.0.7", "persistence: {mountPath: /data}", "not-met"),
        ("23.0.7", "persistence: {mountPath: /data}, logsDirs: /data/kafka", "met"),
        ("23.0.7", "logsDirs: /disk/a, extraVolumeMounts: [{mountPath: /disk}]", "unknown"),
        ("18.1.0", "replicaCount: 3", "not-met"),
        ("18.1.0", "logPersistence: {enabled: true}", "met"),
        ("32.4.3", "controller: {persistence: {mountPath: /data}}", "met"),
        ("32.4.3", "config: {num.partitions: 3}", "not-met"),
        (
            "32.4.3",
            "config: {log.dirs: /bitnami/kafka/a}, overrideConfiguration: {log.dirs: /b}",
            "not-met",
        ),
    ],
)
def test_log_directories_must_be_on_a_volume(version: str, values: str, status: str) -> None:
    assert statuses(values, version)["storage"] == status


@pytest.mark.parametrize(
    ("autoscaler", "status"),
    [
        ("enabled: false, minReplicas: 1", "met"),
        ("enabled: true, minReplicas: 3", "met"),
        ("enabled: true, minReplicas: 2", "not-met"),
        ("enabled: true, maxReplicas: 5", "not-met"),
    ],
)
def test_autoscaler_minimum_replaces_the_replica_count(autoscaler: str, status: str) -> None:
    assert statuses(f"controller: {{autoscaling: {{hpa: {{{autoscaler}}}}}}}")["quorum"] == status


@pytest.mark.slow
@pytest.mark.parametrize(
    ("pod", "status"),
    [
        (spread("app.kubernetes.io/instance: orders"), "met"),
        (spread("app.kubernetes.io/instance: billing"), "unknown"),
        (spread("app.kubernetes.io/component: controller-eligible"), "met"),
        (spread("app.kubernetes.io/component: broker"), "unknown"),
        (spread("tier: bus") + ", podLabels: {tier: bus}", "met"),
        (f"podAntiAffinityPreset: hard, {ZONE}", "met"),
        (f"podAntiAffinityPreset: soft, {ZONE}", "unknown"),
        (f"podAntiAffinityPreset: hard, {ZONE}, affinity: {{nodeAffinity: {{}}}}", "unknown"),
        (
            f"podAntiAffinityPreset: hard, {ZONE}, schedulerName: packer",
            "unknown: controller.schedulerName",
        ),
    ],
)
def test_zones_need_a_constraint_that_selects_the_pods(pod: str, status: str) -> None:
    racks = "brokerRackAwareness: {enabled: true, cloudProvider: aws-az}"
    assert statuses(f"{DURABLE}, {racks}, controller: {{{pod}}}")["zones"] == status


@pytest.mark.parametrize(
    ("variables", "status"),
    [
        ("[{name: TZ, value: UTC}]", "met"),
        ("[{name: KAFKA_CFG_MIN_INSYNC_REPLICAS, value: '2'}]", "met"),
        (
            "[{name: KAFKA_CFG_MIN_INSYNC_REPLICAS, value: '1'}]",
            "unknown: KAFKA_CFG_MIN_INSYNC_REPLICAS",
        ),
        ("[{name: KAFKA_EXTRA_FLAGS, value: --override=a=b}]", "unknown: KAFKA_EXTRA_FLAGS"),
        ("'{{ toYaml .Values.site }}'", "unknown: extraEnvVars"),
    ],
)
def test_variables_must_not_contradict_the_settings(variables: str, status: str) -> None:
    assert statuses(f"{DURABLE}, extraEnvVars: {variables}")["min-isr"] == status


def test_setting_from_a_config_map_is_unknown() -> None:
    variable = "{name: KAFKA_CFG_LOG_DIRS, valueFrom: {configMapKeyRef: {name: site, key: dirs}}}"
    assert statuses(f"extraEnvVars: [{variable}]", "23.0.7")["storage"] == "unknown"


def test_placeholder_in_a_text_of_settings_hides_only_its_own_setting() -> None:
    settings = '"default.replication.factor=3\\nlog.dirs=/var/kafka\\nmin.insync.replicas=${ISR}"'
    result = statuses(f"extraConfig: {settings}", "31.5.0")
    assert (result["replication"], result["storage"], result["min-isr"]) == (
        "met",
        "not-met",
        "unknown",
    )


def test_chart_validates_oauth_tokens() -> None:
    assert statuses("sasl: {enabledMechanisms: 'PLAIN,OAUTHBEARER'}")["authentication"] == "met"


@pytest.mark.parametrize(("tag", "status"), [("4.1.1", "not-met"), ("4.2.1", "met")])
def test_chart_supplies_the_jwks_url_of_a_chosen_handler(tag: str, status: str) -> None:
    handler = "org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler"
    key = "listener.name.client.oauthbearer.sasl.server.callback.handler.class"
    oauth = "{jwksEndpointUrl: 'https://idp.example.com/jwks'}"
    values = (
        f"image: {{tag: {tag}}}",
        f"sasl: {{enabledMechanisms: 'PLAIN,OAUTHBEARER', oauthbearer: {oauth}}}",
        f"overrideConfiguration: {{{key}: {handler}}}",
    )
    assert statuses(", ".join(values), "32.4.3")["authentication"] == status


def test_template_in_a_text_of_settings_can_set_anything() -> None:
    result = statuses("extraConfig: '{{ .Values.site }}'", "31.5.0")
    assert (result["replication"], result["storage"]) == ("unknown", "unknown: extraConfig")


@pytest.mark.parametrize(
    ("version", "values", "is_reported"),
    [
        ("24.0.0", "", True),
        ("31.5.0", "", True),
        ("32.4.3", "kraftVersion: 0", True),
        ("32.4.3", "", False),
        ("32.2.0", "kraftVersion: 0", False),
        ("31.5.0", "controller: {replicaCount: 1}", False),
        ("31.5.0", "listeners: {controller: {protocol: SSL}}", False),
    ],
)
def test_static_voters_cannot_authenticate_with_scram(
    audit: Audit, version: str, values: str, is_reported: bool
) -> None:
    values = f"sasl: {{controllerMechanism: scram-sha-256}}, {values}"
    files = {"release.yaml": RELEASE.replace("VERSION", version).replace("VALUES", values)}

    findings = audit(files).findings

    fixes = [finding.fix for finding in findings if finding.code == "controller-scram"]
    assert bool(fixes) == is_reported
    assert all("controllerMechanism: PLAIN" in fix for fix in fixes)
