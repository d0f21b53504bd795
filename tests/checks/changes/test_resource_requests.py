"""Kubernetes rejects a container whose request is above its limit."""

import pytest
from checked_changes import CheckChange

HELMFILE = """\
releases:
  - name: events
    chart: oci://registry-1.docker.io/bitnamicharts/kafka
    version: 32.4.3
    values: [values.yaml]
"""
STATEFUL_SET = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  template:
    spec:
      containers:
        - name: kafka
          image: confluentinc/cp-kafka:7.9.0
          env: [{name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}]
          resources: RESOURCES
"""
CFK = """\
apiVersion: platform.confluent.io/v1beta1
kind: Kafka
metadata: {name: kafka}
spec:
  replicas: 3
  image: {application: confluentinc/cp-server:7.9.0}
  podTemplate: {resources: RESOURCES}
"""
KOPERATOR = """\
apiVersion: kafka.banzaicloud.io/v1beta1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  brokerConfigGroups: {default: {resourceRequirements: RESOURCES}}
  brokers: [{id: 0, brokerConfigGroup: default}]
"""
CONNECT = """\
---
apiVersion: platform.confluent.io/v1beta1
kind: Connect
metadata: {name: connect}
spec: {replicas: 1, podTemplate: {resources: RESOURCES}}
"""
VALID = "{requests: {cpu: 500m, memory: 4Gi}, limits: {cpu: 2, memory: 4Gi}}"
TOO_MUCH = VALID.replace("4Gi", "8Gi", 1)


def chart(values: str) -> dict[str, str]:
    image = "image: {repository: bitnamilegacy/kafka}"
    return {"helmfile.yaml": HELMFILE, "values.yaml": f"{image}\n{values}\n"}


CHART = chart("controller: {resources: RESOURCES}")


def effects(check_change: CheckChange, files: dict[str, str], old: str, new: str) -> set[str]:
    base = {path: text.replace("RESOURCES", old) for path, text in files.items()}
    head = {path: text.replace("RESOURCES", new) for path, text in files.items()}
    return {effect for effect, _ in check_change(base, head).effects}


@pytest.mark.slow
@pytest.mark.parametrize(
    "files", [CHART, *({"kafka.yaml": text} for text in (STATEFUL_SET, CFK, KOPERATOR))]
)
def test_request_above_its_limit_is_refused(
    check_change: CheckChange, files: dict[str, str]
) -> None:
    assert effects(check_change, files, VALID, TOO_MUCH) == {"refused"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "effect"),
    [
        (VALID, VALID.replace("500m", "2001m"), "refused"),
        (VALID, VALID.replace("4Gi}}", "4G}}"), "refused"),
        ("{limits: {memory: 4Gi}}", "{requests: {memory: 5Gi}, limits: {memory: 4Gi}}", "refused"),
        (VALID, VALID.replace("500m", "2000m"), "restarts"),
        (VALID, VALID.replace("4Gi", "8Gi"), "restarts"),
        (TOO_MUCH, VALID.replace("4Gi", "8Gi"), "restarts"),
        # Any `resources` replace the whole preset, with its limits.
        ("{}", "{requests: {memory: 8Gi}}", "restarts"),
    ],
)
def test_amounts_are_compared_in_any_unit(
    check_change: CheckChange, old: str, new: str, effect: str
) -> None:
    assert effects(check_change, CHART, old, new) == {effect}


@pytest.mark.parametrize(
    "files",
    [
        chart("metrics: {jmx: {resources: RESOURCES}}"),
        chart("resources: RESOURCES"),
        {"kafka.yaml": CFK.replace("RESOURCES", "{}") + CONNECT},
    ],
)
def test_request_of_another_container_is_unchecked(
    check_change: CheckChange, files: dict[str, str]
) -> None:
    assert effects(check_change, files, VALID, TOO_MUCH) - {"restarts"} == {"unchecked"}
