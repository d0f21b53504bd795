"""The effects of new voters and of ephemeral storage give their cause."""

import pytest
from checked_changes import CheckChange

RELEASE = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {{name: orders}}
spec:
  source:
    repoURL: https://charts.bitnami.com/bitnami
    chart: kafka
    targetRevision: "{version}"
    helm:
      valuesObject:
        controller: {{replicaCount: {count}}}
        {values}
"""
STATEFUL_SET = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  replicas: 1
  template:
    spec:
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          env: [{name: KAFKA_LOG_DIRS, value: /data}]
          volumeMounts: [{name: data, mountPath: /data}]
      volumes:
        - name: data
          emptyDir: {}
"""


def added_voters(
    check_change: CheckChange, version: str, values: str = "", before: int = 1
) -> tuple[object, str]:
    """Add two controllers, and return whether the effect is only possible, and its message."""
    base, head = (
        {"app.yaml": RELEASE.format(version=version, count=count, values=values)}
        for count in (before, before + 2)
    )
    changes = check_change(base, head).changes
    (change,) = (change for change in changes if change["effect"] == "stops-clients")
    return change["possible"], str(change["message"])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("version", "values", "is_static"),
    [
        ("31.5.0", "", True),
        ("32.4.3", "kraftVersion: 0", True),
        ("32.4.3", "", False),
        ("32.2.0", "kraftVersion: 0", False),  # The value exists since 32.3.0.
        ("*", "", False),
        ("31.5.0", "kraft: {controllerQuorumVoters: '0@voter:9093'}", False),
    ],
)
def test_new_majority_of_a_static_quorum_can_lose_the_metadata(
    check_change: CheckChange, version: str, values: str, is_static: bool
) -> None:
    is_possible, message = added_voters(check_change, version, values)

    assert is_possible is not is_static
    assert ("2 of the 3 voters" in message and "without the metadata" in message) is is_static


def test_new_minority_only_changes_the_voters(check_change: CheckChange) -> None:
    expected = (False, "The set of voters in the controller quorum changes.")

    assert added_voters(check_change, "31.5.0", before=3) == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("4.1.0", "4.1.1", "kafka.yaml:15,"),
        ("4.1.0", "4.1.1\n          # The storage moves down.", "kafka.yaml:16,"),
        ("replicas: 1", "replicas: 0", "kafka.yaml:15,"),
    ],
)
def test_possible_loss_has_the_line_of_the_ephemeral_storage(
    check_change: CheckChange, old: str, new: str, expected: str
) -> None:
    result = check_change(
        {"kafka.yaml": STATEFUL_SET}, {"kafka.yaml": STATEFUL_SET.replace(old, new)}
    )

    assert f"deletes the data on the ephemeral storage at {expected}" in result.comment
