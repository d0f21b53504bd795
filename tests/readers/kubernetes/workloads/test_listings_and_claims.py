"""Owned pods in a saved listing count once, and a claim is shared only where its volume is."""

from collections.abc import Callable

import pytest
from invocation import Audit
from pod_manifests import stateful_set

from kafkalint.model import Cluster
from kafkalint.readers.interface import Reading

POD = """\
apiVersion: v1
kind: Pod
metadata: {name: kafka-0, ownerReferences: [{kind: %s, name: %s}]}
spec:
  containers:
    - {name: kafka, image: "apache/kafka:4.1.0"}
"""
REPLICA_SET = stateful_set(kind="ReplicaSet", replicas=1).replace(
    "{name: kafka}", "{name: kafka-5d8f, ownerReferences: [{kind: Deployment, name: kafka}]}"
)
DEPLOYMENT = stateful_set(kind="Deployment", replicas=1)


@pytest.mark.parametrize(
    ("owner", "others", "count"),
    [
        (("StatefulSet", "kafka"), [stateful_set()], 3),
        (("ReplicaSet", "kafka-5d8f"), [DEPLOYMENT], 1),
        (("ReplicaSet", "kafka-5d8f"), [REPLICA_SET], 1),
        (("ReplicaSet", "kafka-5d8f"), [REPLICA_SET, DEPLOYMENT], 1),
        (("StatefulSet", "kafka"), [], 1),
    ],
)
def test_pod_counts_once(
    read_one: Callable[..., Cluster], owner: tuple[str, str], others: list[str], count: int
) -> None:
    files = {f"owner-{index}.yaml": text for index, text in enumerate(others)}
    assert len(read_one(POD % owner, files).nodes) == count


def test_pod_of_strimzi_is_skipped_with_a_notice(read: Callable[..., Reading]) -> None:
    reading = read({"pods.yaml": POD % ("StrimziPodSet", "events-kafka")})
    assert not reading.clusters
    assert [notice.kind for notice in reading.notices] == ["skipped"]


VOLUME = """\
apiVersion: v1
kind: PersistentVolume
metadata: {name: kafka-volume}
spec: {storageClassName: manual, %s}
"""
CLAIM = "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: kafka}\nspec: {%s}\n"
HOST_PATH = "hostPath: {path: /srv/kafka}"
LOCAL = (
    "local: {path: /srv/kafka}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions:"
    " [{key: kubernetes.io/hostname, operator: In, values: [%s]}]}]}}"
)
BY_CLASS = "storageClassName: manual"
APART = (
    "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution:"
    " [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: kafka}}}]}}"
)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("volume", "claim", "placement", "is_shared"),
    [
        (HOST_PATH, "volumeName: kafka-volume", APART, False),
        (HOST_PATH, BY_CLASS, APART, False),
        (HOST_PATH + ", claimRef: {name: kafka}", "", APART, False),
        (LOCAL % "n1, n2, n3", BY_CLASS, APART, False),
        (HOST_PATH, BY_CLASS, "", False),
        (HOST_PATH, BY_CLASS, "nodeName: n1", True),
        (HOST_PATH, BY_CLASS, "nodeSelector: {kubernetes.io/hostname: n1}", True),
        (LOCAL % "n1", BY_CLASS, "", True),
        (HOST_PATH, "storageClassName: efs", APART, True),
        ("nfs: {server: files, path: /kafka}", BY_CLASS, APART, True),
    ],
)
def test_claim_is_shared_unless_each_node_has_its_own_path(
    audit: Audit, volume: str, claim: str, placement: str, is_shared: bool
) -> None:
    brokers = stateful_set(
        container="volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]",
        pod=f"volumes: [{{name: data, persistentVolumeClaim: {{claimName: kafka}}}}]\n{placement}",
    )
    files = {"kafka.yaml": brokers, "volume.yaml": VOLUME % volume, "claim.yaml": CLAIM % claim}
    report = audit(files, select=("storage-shared-between-brokers",))
    assert bool(report.findings) is is_shared
