"""The hosts of a Strimzi listener are compared with the names of its cert-manager Certificate."""

import pytest
import yaml
from invocation import Audit
from ready_strimzi import resource

RULE = ("certificate-host-mismatch",)
TEMPLATE = {"advertisedHostTemplate": "b{nodeId}.kafka.example.com"}


def brokers(*hosts: str, key: str = "advertisedHost") -> dict[str, object]:
    return {"brokers": [{"broker": node_id, key: host} for node_id, host in enumerate(hosts)]}


def names(*dns_names: str) -> dict[str, object]:
    return {"dnsNames": list(dns_names)}


def cluster(kind: str, configuration: dict[str, object]) -> str:
    chain = {"secretName": "public", "certificate": "tls.crt", "key": "tls.key"}
    changes: dict[str, object] = {
        "metadata.namespace": "kafka",
        "spec.kafka.listeners.0.type": kind,
        "spec.kafka.listeners.0.configuration": {"brokerCertChainAndKey": chain, **configuration},
    }
    pool = resource("KafkaNodePool", {"metadata.namespace": "kafka", "spec.replicas": 1})
    return yaml.safe_dump_all([resource("Kafka", changes), pool])


def certificate(spec: dict[str, object], namespace: str = "kafka") -> str:
    document = {
        "apiVersion": "cert-manager.io/v1",
        "kind": "Certificate",
        "metadata": {"name": "public", "namespace": namespace},
        "spec": {"secretName": "public", "issuerRef": {"name": "ca"}, **spec},
    }
    return yaml.safe_dump(document)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "configuration", "spec", "findings", "unknown"),
    [
        ("nodeport", brokers("b0.kafka.example.com"), names("*.example.com"), 1, 0),
        ("nodeport", brokers("example.com"), names("*.example.com"), 1, 0),
        ("nodeport", brokers("b0.example.com"), names("B0.Example.com"), 0, 0),
        ("nodeport", brokers("b0.example.com"), names("b0.${DOMAIN}"), 0, 1),
        ("nodeport", brokers("b0.${DOMAIN}"), names("b0.example.com"), 0, 1),
        ("nodeport", brokers("b0.example.com", "spare.example.com"), names("b0.example.com"), 0, 0),
        ("nodeport", brokers("10.0.0.1"), names("10.0.0.1"), 1, 0),
        ("nodeport", brokers("10.0.0.1"), {"ipAddresses": ["10.0.0.1"]}, 0, 0),
        ("nodeport", brokers("a.io"), {"commonName": "a.io"}, 0, 0),
        ("nodeport", brokers("a.io"), {"commonName": "a.io", **names("b.io")}, 0, 1),
        ("nodeport", brokers("a.io"), {"secretName": "other", **names("b.io")}, 0, 0),
        ("nodeport", TEMPLATE, names("b7.kafka.example.com"), 0, 0),
        ("nodeport", TEMPLATE, names("kafka.example.com"), 1, 0),
        ("nodeport", TEMPLATE | brokers("a.io"), names("a.io"), 0, 0),
        ("loadbalancer", {}, names("a.io"), 0, 0),
        ("ingress", brokers("a.io", key="host"), names("b.io"), 1, 0),
        ("ingress", TEMPLATE | brokers("a.io", key="host"), names("*.kafka.example.com"), 0, 0),
        ("ingress", {"bootstrap": {"host": "a.io"}, **brokers("b.io")}, names("b.io"), 1, 0),
        ("internal", {}, names("*.events-kafka-brokers.kafka.svc"), 0, 0),
        ("internal", {}, names("*.kafka.svc"), 1, 0),
        ("internal", {"useServiceDnsDomain": True}, names("*.kafka.svc"), 0, 1),
    ],
)
def test_hosts_are_compared_with_names(
    audit: Audit,
    kind: str,
    configuration: dict[str, object],
    spec: dict[str, object],
    findings: int,
    unknown: int,
) -> None:
    files = {"kafka.yaml": cluster(kind, configuration), "tls.yaml": certificate(spec)}

    report = audit(files, select=RULE)

    assert (len(report.findings), len(report.undecided)) == (findings, unknown)


@pytest.mark.parametrize(
    ("path", "namespace", "findings"),
    [
        ("prod/certs/tls.yaml", "kafka", 1),
        ("prod/tls.yaml", "web", 0),
        ("dev/tls.yaml", "kafka", 0),
    ],
)
def test_certificate_must_belong_to_the_cluster(
    audit: Audit, path: str, namespace: str, findings: int
) -> None:
    files = {
        "prod/kafka/kafka.yaml": cluster("nodeport", brokers("a.io")),
        path: certificate(names("b.io"), namespace),
    }

    assert len(audit(files, select=RULE).findings) == findings
