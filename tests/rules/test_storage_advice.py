"""Following the advice of a storage finding resolves the finding without causing a new one."""

import re

import pytest
import yaml
from invocation import audit_files

STATEFUL_SET = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  template:
    spec:
      containers:
        - name: kafka
          image: apache/kafka:4.4.0
          env:
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data}
          volumeMounts:
            - {name: data, mountPath: /var/lib/kafka}
  volumeClaimTemplates:
    - metadata: {name: data}
"""
RELEASE = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {{name: kafka}}
spec:
  chart:
    spec: {{chart: kafka, version: {version}, sourceRef: {{kind: HelmRepository, name: bitnami}}}}
  values: {values}
"""

pytestmark = pytest.mark.usefixtures("tree")


def short_fixes(manifest: str) -> list[str]:
    report = audit_files({"kafka.yaml": manifest}, select=("storage",))
    assert report.clusters
    return [finding.short_fix for finding in report.findings]


def test_moved_mount_keeps_lost_and_found_out_of_the_log_directory() -> None:
    (fix,) = short_fixes(STATEFUL_SET)
    path, subdirectory = re.findall(r"`(\w+Path: \S+)`", fix)

    moved = STATEFUL_SET.replace("mountPath: /var/lib/kafka", path)

    assert short_fixes(moved)
    assert not short_fixes(moved.replace(path, f"{path}, {subdirectory}"))


@pytest.mark.parametrize(
    "more", ["", "            - {name: KAFKA_LOG_DIR, value: /var/lib/kafka}\n"]
)
def test_moved_log_directory_is_not_the_root_of_the_volume(more: str) -> None:
    manifest = STATEFUL_SET.replace("/var/lib/kafka/data}\n", "/tmp/logs}\n" + more)

    (path,) = set(re.findall(r"`KAFKA_LOG_DIRS=(\S+)`", " ".join(short_fixes(manifest))))

    assert not short_fixes(manifest.replace("/tmp/logs", path))


@pytest.mark.parametrize(
    ("version", "section"),
    [("20.0.6", ""), ("20.0.6", "zookeeper"), ("32.4.3", "controller"), ("32.4.3", "broker")],
)
def test_fix_names_the_chart_value_that_disables_persistence(version: str, section: str) -> None:
    values: dict[str, object] = {"replicaCount": 3, "persistence": {"enabled": False}}
    if section:
        values = {section: values}
    release = RELEASE.format(version=version, values=yaml.dump(values, default_flow_style=True))

    (fix,) = short_fixes(release)

    key = f"{section}.persistence.enabled".lstrip(".")
    assert fix.startswith(f"Copy the data out, then set `{key}: true`.")
    assert not short_fixes(release.replace("false", "true"))
