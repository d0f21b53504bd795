"""The effects of moving Strimzi's brokers into a first node pool, and of upgrading to 1.0."""

import pytest
from checked_changes import CheckChange
from invocation import Cli

VOLUME = "type: persistent-claim, size: 100Gi"
WITHOUT_POOLS = f"""\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {{name: orders, annotations: {{strimzi.io/node-pools: disabled}}}}
spec:
  kafka:
    replicas: 3
    listeners: [{{name: tls, port: 9093, type: internal, tls: true}}]
    storage: {{{VOLUME}}}
  zookeeper: {{replicas: 3, storage: {{type: persistent-claim, size: 1Gi}}}}
"""
IN_V1 = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: operator}
spec: {chart: {spec: {chart: strimzi-kafka-operator, version: OPERATOR}}}
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    version: 4.2.0
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: main, labels: {strimzi.io/cluster: orders}}
spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 1Gi}}
"""


def with_pool(name: str, storage: str) -> str:
    return WITHOUT_POOLS.replace("disabled", "enabled") + (
        "---\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaNodePool\n"
        f"metadata: {{name: {name}, labels: {{strimzi.io/cluster: orders}}}}\n"
        f"spec: {{replicas: 3, roles: [broker], storage: {{{storage}}}}}\n"
    )


def with_operator(release: str) -> dict[str, str]:
    return {"prod/kafka.yaml": IN_V1.replace("OPERATOR", release)}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "storage", "expected"),
    [
        ("kafka", VOLUME, set()),
        ("kafka", VOLUME.replace("100", "200"), {"irreversible"}),
        ("kafka", VOLUME.replace("100", "50"), {"refused"}),
        ("kafka", f"{VOLUME}, class: fast", {"refused"}),
        ("kafka", f"type: jbod, volumes: [{{id: 0, {VOLUME}}}]", {"refused"}),
        ("kafka", "type: ephemeral", {"refused"}),
        ("brokers", VOLUME, {"deletes-data"}),
    ],
)
def test_only_a_first_pool_named_kafka_keeps_the_storage(
    check_change: CheckChange, name: str, storage: str, expected: set[str]
) -> None:
    base = {"prod/kafka.yaml": WITHOUT_POOLS}

    result = check_change(base, {"prod/kafka.yaml": with_pool(name, storage)})

    assert {effect for effect, _ in result.effects} - {"unchecked"} == expected


def test_upgrade_to_strimzi_1_may_be_refused_or_restart(check_change: CheckChange) -> None:
    result = check_change(with_operator("0.51.0"), with_operator("1.0.0"))

    effects = {(change["effect"], change["possible"]) for change in result.changes}
    assert effects == {("refused", True), ("restarts", False)}


@pytest.mark.parametrize(("release", "needs_conversion"), [("0.51.0", True), ("1.0.0", False)])
def test_upgrade_advice_names_the_conversion(
    cli: Cli, release: str, needs_conversion: bool
) -> None:
    result = cli(
        "check", "--full", "--select=kafka-version-unsupported", files=with_operator(release)
    )

    assert "Strimzi to 1." in result.stdout or "to Strimzi 1." in result.stdout
    assert ("crd-upgrade" in result.stdout) == needs_conversion
