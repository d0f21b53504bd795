"""A cluster's heading in the text report shows the number of brokers if it is known."""

import pytest

from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Origin, Value, absent, known, unknown
from kafkalint.engine.report import Report
from kafkalint.model import Cluster, Managed, Node
from tests.reporters.reports import render

HERE = Origin("main.tf")


@pytest.mark.parametrize(
    ("replicas", "expected"),
    [
        (absent(), "2 brokers"),
        (known(3, HERE), "6 brokers"),
        (
            unknown(verbatim("var.brokers has no value"), HERE),
            "main.tf · self-managed · production",
        ),
    ],
)
def test_brokers_are_counted_with_their_copies(replicas: Value[int], expected: str) -> None:
    nodes = tuple(
        Node(name, HERE, settings={"broker.id": known("1", HERE)}, replicas=replicas)
        for name in ("one", "other")
    )
    report = Report("production", "default", (Cluster("orders", HERE, nodes=nodes),))
    assert expected in render(report, "text").splitlines()[0]


@pytest.mark.parametrize(
    ("brokers", "is_shown"),
    [(absent(), False), (known(1, HERE), True)],
    ids=["the platform's", "asked"],
)
def test_broker_count_is_omitted_if_the_platform_chooses_it(
    brokers: Value[int], is_shown: bool
) -> None:
    node = Node("the brokers", HERE, settings={"broker.id": known("1", HERE)})
    managed = Managed("aiven", brokers=brokers)
    cluster = Cluster("orders", HERE, platform="aiven", nodes=(node,), managed=managed)
    report = Report("production", "default", (cluster,))
    assert ("1 broker" in render(report, "text").splitlines()[0]) is is_shown
