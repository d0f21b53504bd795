"""A disk alert for a Strimzi cluster must match the claims of its pools of brokers."""

import pytest
from invocation import audit_files
from ready_strimzi import resource, write_example_with

pytestmark = pytest.mark.usefixtures("tree")

OLD_EXAMPLE = "data(-[0-9]+)?-(.+)-kafka-[0-9]+"
SINGLE = {"type": "persistent-claim", "size": "200Gi"}
JBOD = {"type": "jbod", "volumes": [{"id": 0, **SINGLE}]}


def missed_claims(pool: str, storage: object, *selectors: str) -> list[str]:
    rules = []
    for index, selector in enumerate(selectors):
        labels = f'{{persistentvolumeclaim=~"{selector}"}}' if selector else ""
        ratio = f"kubelet_volume_stats_used_bytes{labels} / kubelet_volume_stats_capacity_bytes"
        rules.append({"alert": f"Disk{index}", "expr": f"{ratio}{labels} > 0.85"})
    prometheus_rule = resource("PrometheusRule")
    group = prometheus_rule["spec"]["groups"][0]
    group["rules"] = group["rules"][:3] + rules
    node_pool = resource("KafkaNodePool", {"metadata.name": pool, "spec.storage": storage})
    write_example_with(prometheus_rule, node_pool)
    findings = audit_files().findings
    return [finding.message for finding in findings if finding.code == "claims-not-selected"]


@pytest.mark.parametrize(
    ("pool", "storage", "selector", "claims"),
    [
        ("nodes", SINGLE, OLD_EXAMPLE, "data-events-nodes-N"),
        ("brokers-on-large-arm-machines-eu", JBOD, OLD_EXAMPLE, "data-0-events-brokers-on"),
        ("nodes", JBOD, "data-events-nodes-.*", "data-0-events-nodes-N"),
    ],
)
def test_unmatched_pool_is_reported(pool: str, storage: object, selector: str, claims: str) -> None:
    (message,) = missed_claims(pool, storage, selector)
    assert claims in message


@pytest.mark.slow
@pytest.mark.parametrize(
    ("pool", "storage", "selectors"),
    [
        ("kafka", JBOD, [OLD_EXAMPLE]),
        ("nodes", SINGLE, ["data-events-nodes-(20|21|22)"]),
        ("nodes", SINGLE, ["data-(.+)-zookeeper-[0-9]+", "data-postgres-.*"]),
        ("nodes", SINGLE, ["data-other-kafka-.*"]),
        ("nodes", SINGLE, [OLD_EXAMPLE, "data-events-nodes-.*"]),
        ("nodes", SINGLE, [OLD_EXAMPLE, ""]),
        ("nodes", {"type": "ephemeral"}, [OLD_EXAMPLE]),
    ],
)
def test_other_selectors_are_accepted(pool: str, storage: object, selectors: list[str]) -> None:
    assert missed_claims(pool, storage, *selectors) == []
