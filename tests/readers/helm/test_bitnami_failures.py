"""Older versions of bitnami/kafka accept ports and security contexts that break their pods."""

import pytest
from invocation import Audit

RELEASE = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: orders}
spec:
  chart: {spec: {chart: kafka, version: VERSION, sourceRef: {kind: HelmRepository, name: bitnami}}}
  values: {VALUES}
"""
CLIENT = "service: {ports: {client: 9000}}"
INTERNAL = "service: {ports: {internal: 9000}}"
CONTROLLER = "service: {ports: {controller: 9000}}"
READ_ONLY = "containerSecurityContext: {readOnlyRootFilesystem: true}"


def fixes(audit: Audit, rule: str, version: str, values: str) -> list[str]:
    release = RELEASE.replace("VERSION", version).replace("VALUES", values)
    report = audit({"release.yaml": release}, select=(rule,))
    assert report.clusters
    return [finding.fix for finding in report.findings]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("version", "values", "advice"),
    [
        ("14.9.3", "service: {port: 9000}", "`service.port` to 9092"),
        ("20.0.2", f"{CLIENT}, containerPorts: {{client: 9000}}", "`service.ports.client` to 9092"),
        ("20.x.x", CLIENT, "`service.ports.client` to 9092"),
        ("20.0.3", INTERNAL, "`service.ports.internal` to 9093"),
        ("23.0.7", INTERNAL, "`service.ports.internal` to 9094"),
        ("23.0.7", "containerPorts: {client: 9000}", "`service.ports.client` to 9000"),
        ("22.1.2", CONTROLLER, "`service.ports.controller` to 9093"),
    ],
)
def test_advertised_port_is_not_bound(audit: Audit, version: str, values: str, advice: str) -> None:
    (fix,) = fixes(audit, "advertised-listener-unusable", version, values)

    assert advice in fix


@pytest.mark.slow
@pytest.mark.parametrize(
    ("version", "values"),
    [
        ("20.0.2", INTERNAL),
        ("20.x.x", INTERNAL),
        ("24.0.3", CLIENT),
        ("'>=22'", CLIENT),
        ("22.1.1", CONTROLLER),
        ("23.0.7", f"{CLIENT}, containerPorts: {{client: 9000}}"),
        ("23.0.7", f"{CLIENT}, containerPorts: {{client: '${{PORT}}'}}"),
        ("23.0.7", f"{CLIENT}, advertisedListeners: ['CLIENT://kafka:9000']"),
        ("23.0.7", f"{CLIENT}, listeners: ['CLIENT://:9000', 'INTERNAL://:9094']"),
        ("23.0.7", f"{CLIENT}, extraEnvVars: [{{name: KAFKA_CFG_ADVERTISED_LISTENERS, value: a}}]"),
        ("23.0.7", f"{CLIENT}, sidecars: [{{name: proxy}}]"),
        ("23.0.7", "service: {ports: {external: 9000}}, externalAccess: {enabled: true}"),
        ("23.0.7", f"{CONTROLLER}, kraft: {{enabled: false}}"),
        ("23.0.7", f"{CONTROLLER}, kraft: {{controllerQuorumVoters: '0@kafka-0:9093'}}"),
    ],
)
def test_advertised_port_may_be_bound(audit: Audit, version: str, values: str) -> None:
    assert not fixes(audit, "advertised-listener-unusable", version, values)


@pytest.mark.parametrize(
    ("version", "values"),
    [
        ("15.0.0", READ_ONLY),
        ("23.0.7", f"{READ_ONLY}, extraVolumeMounts: [{{mountPath: /tmp}}]"),
        ("20.1.1", f"zookeeper: {{{READ_ONLY}}}"),
        ("26.11.4", f"zookeeper: {{enabled: true, {READ_ONLY}}}"),
    ],
)
def test_read_only_root_stops_the_image(audit: Audit, version: str, values: str) -> None:
    (fix,) = fixes(audit, "image-refuses-to-start", version, values)

    assert "containerSecurityContext.readOnlyRootFilesystem` to `false`" in fix


@pytest.mark.parametrize(
    ("version", "values"),
    [
        ("14.9.3", READ_ONLY),
        ("24.0.3", f"controller: {{{READ_ONLY}}}"),
        ("27.0.0", f"zookeeper: {{enabled: true, {READ_ONLY}}}"),
        ("23.0.7", f"zookeeper: {{{READ_ONLY}}}"),
        ("23.0.7", "containerSecurityContext: {enabled: false, readOnlyRootFilesystem: true}"),
        ("23.0.7", f"{READ_ONLY}, extraVolumeMounts: [{{mountPath: /opt/bitnami/kafka/config/}}]"),
        ("23.0.7", f"{READ_ONLY}, extraVolumeMounts: '{{{{ include \"mounts\" . }}}}'"),
        ("23.0.7", f"{READ_ONLY}, command: [/start.sh]"),
        ("23.0.7", f"{READ_ONLY}, image: {{repository: example/hardened-kafka}}"),
        ("20.1.1", f"zookeeper: {{{READ_ONLY}, existingConfigmap: zookeeper}}"),
    ],
)
def test_read_only_root_may_work(audit: Audit, version: str, values: str) -> None:
    assert not fixes(audit, "image-refuses-to-start", version, values)
