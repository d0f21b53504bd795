"""Default behaviour of container orchestrators."""

from __future__ import annotations

from typing import NamedTuple


class Orchestrator(NamedTuple):
    """The defaults of one orchestrator.

    Attributes:
        restart_options: The `model.Container` fields that control restarts, by precedence.
        spans_machines: Whether containers on different hosts connect without published ports.
    """

    title: str
    stop_seconds: float  # from SIGTERM to SIGKILL
    stop_reason: str
    restarts: bool
    restart_reason: str
    restart_options: tuple[str, ...] = ()
    spans_machines: bool = False
    memory_units: tuple[str, str] = ("m", "g")  # for MiB and GiB


ORCHESTRATORS = {
    "compose": Orchestrator(
        "Docker Compose",
        stop_seconds=10.0,
        stop_reason="Docker defaults to stop_grace_period: 10s",
        restarts=False,
        restart_reason="Docker defaults to restart: no",
        restart_options=("restart", "restart_policy"),
    ),
    "vm": Orchestrator(
        "Docker",
        stop_seconds=10.0,
        stop_reason="Docker defaults to --stop-timeout 10",
        restarts=False,
        restart_reason="Docker defaults to restart: no",
        restart_options=("restart",),
    ),
    "swarm": Orchestrator(
        "Docker Swarm",
        stop_seconds=10.0,
        stop_reason="Docker defaults to stop_grace_period: 10s",
        restarts=True,
        restart_reason="Swarm restarts tasks",
        restart_options=("restart_policy",),
        spans_machines=True,
    ),
    "kubernetes": Orchestrator(
        "Kubernetes",
        stop_seconds=30.0,
        stop_reason="Kubernetes defaults to terminationGracePeriodSeconds: 30",
        restarts=True,
        restart_reason="Kubernetes restarts containers",
        restart_options=("restart_policy",),
        spans_machines=True,
        memory_units=("Mi", "Gi"),
    ),
}
"""By the platform of a cluster. Compose reference: `stop_grace_period`, `restart`, `deploy`;
Kubernetes API reference, PodSpec: `terminationGracePeriodSeconds`, `restartPolicy`."""

_ON_KUBERNETES = frozenset({"strimzi", "helm", "cfk", "koperator"})


def orchestrator(platform: str) -> Orchestrator:
    """Return the orchestrator that runs a platform's containers."""
    return ORCHESTRATORS["kubernetes" if platform in _ON_KUBERNETES else platform]
