"""The number, placement and volumes of the pods of bitnami/kafka.

A role is the prefix of its values: "controller." or "broker.", or "" before chart 24.

Source: statefulset.yaml and hpa.yaml of each role; common.labels.standard and
common.affinities.pods of Bitnami's common chart.
"""

import posixpath
from collections.abc import Iterator, Mapping
from dataclasses import replace
from pathlib import PurePosixPath

from kafkalint.core.hosts import is_zone_label
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, absent, known, unknown
from kafkalint.model import ZonePlacement
from kafkalint.model.inputs import Caveat
from kafkalint.model.kinds import Separation, StorageKind
from kafkalint.model.kubernetes.objects import Field
from kafkalint.readers.helm.chart_values import ChartValues
from kafkalint.readers.kubernetes import node_parts
from kafkalint.readers.kubernetes.node_parts import DirectorySpec

_DATA_MOUNT = "/bitnami/kafka"
_LOG_MOUNT = "/opt/bitnami/kafka/logs"
_DATA = f"{_DATA_MOUNT}/data"
_KAFKA_DEFAULT_DIRECTORY = "/tmp/kafka-logs"

_PRESETS: dict[str, Separation] = {"soft": "preferred", "hard": "required", "": "none"}
_COMPONENTS = {"": "kafka", "broker.": "broker", "controller.": "controller-eligible"}
_RACK_PROVIDERS = ("aws-az", "azure")
_AUTOSCALER_SINCE = (28, 1, 0)
_TOPOLOGY_KEY_SINCE = (32, 2, 0)


def replicas(values: ChartValues, role: str) -> Value[int]:
    """Return the number of a role's pods; with an autoscaler, the lowest that it allows."""
    count = values.number(f"{role}replicaCount")
    if count.or_else(None) == 0:  # The chart then omits the role's StatefulSet or its ConfigMap.
        return count
    autoscaler = values.field(f"{role}autoscaling.hpa")
    is_enabled = autoscaler.get("enabled").boolean()
    if is_enabled.is_absent or is_enabled.is_false or values.chart.newest < _AUTOSCALER_SINCE:
        return count
    if is_enabled.is_unknown:
        return is_enabled.propagate()
    if values.written(f"{role}autoscaling.hpa.minReplicas"):
        return autoscaler.get("minReplicas").integer().map(lambda minimum: max(minimum, 1))
    return known(1, *is_enabled.origins)  # the default of Kubernetes


def directories(
    values: ChartValues, role: str, settings: Mapping[str, Value[str]]
) -> Iterator[DirectorySpec]:
    """Yield the log directories. Only those on one of the chart's volumes are persistent."""
    volume = values.directory(role, _DATA)
    paths = _log_dirs(values, role, settings)
    if paths.is_unknown and volume.kept_by.or_else(None) != "pod":
        yield volume._replace(kept_by=paths.propagate())
        return
    if not paths.is_known:
        yield volume
        return
    for path in filter(None, map(str.strip, paths.data.split(","))):
        kept_by = _storage(values, role, paths.with_data(path), volume)
        yield volume._replace(name=path, place=paths.origins[0], kept_by=kept_by)


def _log_dirs(values: ChartValues, role: str, settings: Mapping[str, Value[str]]) -> Value[str]:
    """Return the comma-separated log directories; absent if they follow the data volume."""
    if configured := settings.get("log.dirs") or settings.get("log.dir"):
        return configured
    for path in (f"{role}config", "config"):
        if values.properties(path):  # It replaces the file in which the chart sets log.dir.
            return known(_KAFKA_DEFAULT_DIRECTORY, values.field(path).place)
    if role:
        return absent()

    paths = values.written("logsDirs") or values.text("logsDirs")
    if paths.is_unknown and values.written("logsDirs"):
        return paths
    if paths.or_else(_DATA) != _DATA:
        return paths
    mount = values.written("persistence.mountPath")
    if mount and mount.or_else("") != _DATA_MOUNT:
        return mount.map(lambda _: _DATA)
    return absent()


def _storage(
    values: ChartValues, role: str, path: Value[str], volume: DirectorySpec
) -> Value[StorageKind]:
    directory = PurePosixPath(posixpath.normpath(path.data))
    if directory.is_relative_to(values.field(f"{role}persistence.mountPath").word or _DATA_MOUNT):
        return volume.kept_by
    if directory.is_relative_to(values.field(f"{role}logPersistence.mountPath").word or _LOG_MOUNT):
        has_claim = values.flag(f"{role}logPersistence.enabled").at(path.origins)
        return has_claim.map(lambda is_enabled: "volume" if is_enabled else "pod")
    for key in (f"{role}extraVolumeMounts", "extraVolumeMounts"):
        for mount in values.field(key).items():
            if directory.is_relative_to(mount.get("mountPath").word or "/"):
                return unknown(Caveat(key, mount.place).reason, mount.place)
    outside: StorageKind = "pod" if volume.kept_by.or_else(None) == "pod" else "container"
    return known(outside, *path.origins)


def zone_placement(values: ChartValues, role: str) -> ZonePlacement:
    """Return the constraints on the zones of a role's pods."""
    pod = _pod(values, role)
    placement = node_parts.zone_placement(pod, pod_labels(values, role), _rack_label(values))
    if _preset_separates_zones(values, pod):
        is_spread = known(True, pod.get("topologyKey").place)
        return replace(placement, is_spread=is_spread, spread_constraints=())
    return placement


def _preset_separates_zones(values: ChartValues, pod: Field) -> bool:
    if values.chart.newest < _TOPOLOGY_KEY_SINCE:
        return False
    affinity = pod.get("affinity")
    if affinity.is_filled or affinity.word or affinity.reason:  # It replaces the presets.
        return False
    is_required = pod.get("podAntiAffinityPreset").word == "hard"
    return is_required and is_zone_label(pod.get("topologyKey").word)


def separation(values: ChartValues, role: str) -> Value[Separation]:
    """Return the anti-affinity of a role's pods: "required", "preferred" or "none"."""
    preset = values.text(f"{role}podAntiAffinityPreset")
    pod = _pod(values, role)
    configured = node_parts.separation(pod, pod_labels(values, role))
    if configured.is_unknown or configured.data != "none":
        return configured
    for constraint in (pod.get("affinity"), pod.get("topologySpreadConstraints")):
        if constraint.is_known and constraint.is_filled:
            return unknown(phrase("chart.labels"), constraint.place)
    return configured if preset.is_absent else preset.map(lambda text: _PRESETS.get(text, "none"))


def _pod(values: ChartValues, role: str) -> Field:
    return values.field(role.removesuffix(".")) if role else values.root


def pod_labels(values: ChartValues, role: str) -> dict[str, str]:
    """Return the labels of a role's pods, with placeholders for those that are unknown."""
    # The alias of a dependency becomes the name of its chart.
    chart_name = "kafka" if values.key in ("", "kafka") else "{{ .Chart.Name }}"
    labels = {
        "app.kubernetes.io/name": values.field("nameOverride").word or chart_name,
        "app.kubernetes.io/instance": values.name or "{{ .Release.Name }}",
        "app.kubernetes.io/managed-by": "Helm",
    }
    # Older charts put `commonLabels` on the StatefulSet only.
    paths = ("commonLabels", f"{role}podLabels") if role else ("podLabels",)
    for path in paths:
        for name, label in values.field(path).texts().items():
            labels[name] = label.or_else("${label}")
    labels["app.kubernetes.io/component"] = _COMPONENTS[role]
    if role:
        labels["app.kubernetes.io/part-of"] = "kafka"
    return labels


def _rack_label(values: ChartValues) -> Value[str]:
    """Return the zone label if the chart asks the cloud for the zone of each pod's machine."""
    sources = {
        "brokerRackAwareness": values.flag("brokerRackAwareness.enabled").is_true,
        "brokerRackAssignment": values.field("brokerRackAssignment").word in _RACK_PROVIDERS,
    }
    for key, is_enabled in sources.items():
        if is_enabled and not values.chart.ignores(key):
            return known(node_parts.ZONE_LABEL, values.place)
    return absent(values.place)
