"""A single-node cluster with TLS, SASL and ACLs, and users with different permissions."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

from confluent_kafka.admin import AclOperation

from harness.acls import ALL_RESOURCES, allow
from harness.certificates import CertificateAuthority
from harness.cluster import FAST_SETTINGS, Cluster, Node
from harness.installation import Kafka
from harness.ports import LOOPBACK, free_port
from harness.topologies import NO_SETTINGS, Settings, running, single_node_settings

PASSWORD = "kept-out-of-every-report"


class SecuredCluster(NamedTuple):
    """A cluster, and a confluent-kafka client config for each of its users.

    `admin` (SCRAM) and `operator` (PLAIN) are super users. `application` (mTLS) has no permissions.
    `auditor` (SCRAM) may only describe the cluster, topics and groups.
    """

    cluster: Cluster
    admin: dict[str, str]
    operator: dict[str, str]
    application: dict[str, str]
    auditor: dict[str, str]


@contextmanager
def secured_cluster(
    kafka: Kafka,
    directory: Path,
    settings: Settings = NO_SETTINGS,
    internal: tuple[str, int] | None = None,
    java_options: tuple[str, ...] = (),
) -> Iterator[SecuredCluster]:
    """Run one combined node with SASL_SSL (SCRAM, PLAIN), mutual TLS and StandardAuthorizer.

    `internal` adds a TLS listener: the "host:port" that it advertises, and the port that it binds.
    """
    directory.mkdir(parents=True, exist_ok=True)
    authority = CertificateAuthority(directory)
    sasl_port, mtls_port, controller_port = free_port(), free_port(), free_port()
    defaults = {
        **_node_settings(controller_port, {"SASL": sasl_port, "MUTUAL": mtls_port}),
        **_tls_settings(authority, "broker"),
        **_sasl_settings(),
        **FAST_SETTINGS,
        "transaction.state.log.replication.factor": "1",
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "super.users": "User:CN=broker;User:admin;User:operator",
    }
    if internal:
        client_listeners = defaults["listeners"].partition(",CONTROLLER")[0]
        defaults["advertised.listeners"] = f"{client_listeners},INTERNAL://{internal[0]}"
        defaults["listeners"] += f",INTERNAL://{LOOPBACK}:{internal[1]}"
        defaults["listener.security.protocol.map"] += ",INTERNAL:SSL"
    users = [f"SCRAM-SHA-512=[name={name},password={PASSWORD}]" for name in ("admin", "auditor")]
    node = Node(1, {**defaults, **settings}, directory / "node-1", sasl_port, tuple(users))
    node.java_options = java_options
    trust = {"ssl.ca.location": str(authority.certificate)}
    admin = _sasl_client("SCRAM-SHA-512", "admin", trust)
    with running(Cluster(kafka, [node], admin)) as cluster:
        _allow_to_describe(cluster, "User:auditor")
        sasl_bootstrap = {"bootstrap.servers": f"{LOOPBACK}:{sasl_port}"}
        pem = str(authority.issue("application"))
        certificate = {"ssl.certificate.location": pem, "ssl.key.location": pem}
        yield SecuredCluster(
            cluster,
            admin={**sasl_bootstrap, **admin},
            operator={**sasl_bootstrap, **_sasl_client("PLAIN", "operator", trust)},
            application={
                "bootstrap.servers": f"{LOOPBACK}:{mtls_port}",
                "security.protocol": "SSL",
                **trust,
                **certificate,
            },
            auditor={**sasl_bootstrap, **_sasl_client("SCRAM-SHA-512", "auditor", trust)},
        )


def _node_settings(controller_port: int, listeners: Mapping[str, int]) -> dict[str, str]:
    endpoints = [f"{name}://{LOOPBACK}:{port}" for name, port in listeners.items()]
    return {
        **single_node_settings(controller_port),
        "listeners": ",".join([*endpoints, f"CONTROLLER://{LOOPBACK}:{controller_port}"]),
        "listener.security.protocol.map": "SASL:SASL_SSL,MUTUAL:SSL,CONTROLLER:SSL",
        "inter.broker.listener.name": "MUTUAL",
    }


def _tls_settings(authority: CertificateAuthority, name: str) -> dict[str, str]:
    return {
        "ssl.keystore.type": "PEM",
        "ssl.keystore.location": str(authority.issue(name)),
        "ssl.truststore.type": "PEM",
        "ssl.truststore.location": str(authority.certificate),
        "listener.name.mutual.ssl.client.auth": "required",
        "listener.name.controller.ssl.client.auth": "required",
    }


def _sasl_settings() -> dict[str, str]:
    plain = "org.apache.kafka.common.security.plain.PlainLoginModule"
    scram = "org.apache.kafka.common.security.scram.ScramLoginModule"
    return {
        "sasl.enabled.mechanisms": "SCRAM-SHA-512,PLAIN",
        "listener.name.sasl.scram-sha-512.sasl.jaas.config": f"{scram} required;",
        "listener.name.sasl.plain.sasl.jaas.config": (
            f'{plain} required user_operator="{PASSWORD}";'
        ),
    }


def _sasl_client(mechanism: str, user: str, trust: Settings) -> dict[str, str]:
    return {
        "security.protocol": "SASL_SSL",
        "sasl.mechanism": mechanism,
        "sasl.username": user,
        "sasl.password": PASSWORD,
        **trust,
    }


def _allow_to_describe(cluster: Cluster, principal: str) -> None:
    cluster.create_acls(
        allow(principal, AclOperation.DESCRIBE, *resource) for resource in ALL_RESOURCES
    )
