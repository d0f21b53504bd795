"""CloudWatch alarms for the required signals and the disks of an MSK cluster."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator

from kafkalint.checks.monitoring.alerts import working_alerts
from kafkalint.checks.msk import has_unwatched_disks
from kafkalint.fixes.editing import hcl_edits
from kafkalint.fixes.editing.draft import Draft, EditError
from kafkalint.fixes.targets.terraform_module import (
    Module,
    identifier,
    is_shared_with_skipped,
    with_arguments,
)
from kafkalint.knowledge.msk_alarms import ALARMS, alarm_resource
from kafkalint.knowledge.targets import fragment, instruction
from kafkalint.model import Alert, Cluster, platform_of
from kafkalint.model.facts.managed import managed_settings
from kafkalint.model.facts.monitoring import notifies, watches

_TYPE = "aws_cloudwatch_metric_alarm"
_DISK_SIGNAL = "disk space"
_TOPIC_VARIABLE = "msk_alarm_topic_arn"


def add_actions(cluster: Cluster, draft: Draft) -> None:
    """Add an action to the alarms that have none."""
    silent = [
        alert.anchor
        for alert in _alerts_in_stack(cluster)
        if alert.system == "cloudwatch" and not notifies(alert).or_else(True)
    ]
    if not silent:
        return
    if is_shared_with_skipped(cluster, draft):  # Its other calls would lack the new variable.
        draft.ask(instruction("msk", "alarm_actions", cluster=cluster.name))
        return
    module = Module.of(cluster, draft)
    target = fragment("msk", "alarm_actions")
    for labels in dict.fromkeys(module.blocks_around(origin)[0].labels for origin in silent):
        for block in module.blocks("resource", *labels):
            actions = block.body.expression("alarm_actions")
            if actions is None or actions.source == "[]":
                module.set_member(block, ["alarm_actions"], target)
    if draft.contents:
        prefix, _ = _prefix_and_key(cluster, module)
        _write(module, prefix, [], target)


def add_alarms(cluster: Cluster, draft: Draft) -> None:
    """Write the missing alarms to a file of their own."""
    signals = [*_missing_signals(cluster)]
    if _needs_disk_alarm(cluster, adds_others=bool(signals)):
        signals.append(_DISK_SIGNAL)
    if not signals and not _has_unset_variable(cluster):
        return
    module = Module.of(cluster, draft)
    if module.caller and is_shared_with_skipped(cluster, draft):
        _write_beside_call(cluster, module, signals)
        return
    prefix, key = _prefix_and_key(cluster, module)
    _write(module, prefix, [_resource(module, signal, prefix, key) for signal in signals], "")
    _pass_variables(Module.of(cluster, draft), prefix)


def _pass_variables(module: Module, prefix: str) -> None:
    """Pass the alarms' variables through every call from the root module."""
    ours = (_TOPIC_VARIABLE, f"{prefix}_consumer_group", f"{prefix}_consumer_topic")
    names = [name for name in ours if module.blocks("variable", name)]
    while caller := module.caller:
        passed = caller.cluster.body.attributes
        inputs = [f"{name} = var.{name}" for name in names if name not in passed]
        for line in inputs:
            caller.add(caller.cluster, line)
        _write(caller, prefix, [], "".join(inputs))
        names = [name for name in names if _is_forwarded(caller, name)]
        module = caller


def _is_forwarded(caller: Module, name: str) -> bool:
    return caller.cluster.body.attributes[name].value.source == f"var.{name}"


def _write_beside_call(cluster: Cluster, module: Module, signals: list[str]) -> None:
    """Write the alarms to the root module, so that other calls need no new variables."""
    root = module.root
    name = cluster.source.deployed_name
    brokers = managed_settings(cluster).brokers
    may_be_elsewhere = module.shared_arguments() or "providers" in root.cluster.body.attributes
    if signals and (not name or brokers.is_unknown or may_be_elsewhere):
        raise EditError(f"add the alarms for module {root.cluster.labels[0]} manually")
    prefix = identifier(f"msk_{name}")
    resources = []
    for signal in signals:
        alarm = ALARMS[signal]
        count = str(brokers.data) if alarm.is_per_broker else ""
        label = root.free_name(_TYPE, f"{prefix}_{alarm.name}")
        resources.append(alarm_resource(alarm, f'"{name}"', count, label=label, prefix=prefix))
    _write(root, prefix, resources, "")


def _alerts_in_stack(cluster: Cluster) -> list[Alert]:
    return [alert for alert in cluster.monitoring.alerts if alert.shares_stack_with(cluster)]


def _prefix_and_key(cluster: Cluster, module: Module) -> tuple[str, str]:
    """Return the prefix for new names, and the cluster's instance key, such as `[0]`."""
    address = cluster.provisioned.address if cluster.provisioned else ""
    key = "" if module.is_call else address.rpartition(".".join(module.cluster.labels))[2]
    prefix = identifier(f"msk_{module.cluster.labels[-1]}{key.removesuffix('[0]')}")
    return prefix.removesuffix("_this").removesuffix("_msk"), key


def _has_unset_variable(cluster: Cluster) -> bool:
    """Return whether the alarms may have been written for another call of a shared module."""
    return any("?" in alert.actions.or_else(()) for alert in _alerts_in_stack(cluster))


def _write(module: Module, prefix: str, resources: list[str], edited: str) -> None:
    """Write resources, and declare the variables that they or the edited text refer to."""
    variables = []
    for kind, name in (("alarm_topic", _TOPIC_VARIABLE), ("consumer", f"{prefix}_consumer_group")):
        if f"var.{name}" in "".join([edited, *resources]) and not module.blocks("variable", name):
            variables.append(fragment("msk", kind, prefix=prefix))
            module.draft.ask(instruction("msk", kind, prefix=prefix))
    if text := "\n".join([*variables, *resources]):
        path = posixpath.join(module.directory, f"{prefix}_alarms.tf")
        if module.draft.exists(path):
            old = module.draft.source(path)
            module.draft.replace([old.inserted(len(old.starts), ["", *text.splitlines()])])
        else:
            module.draft.create(path, text.replace("\n", module.text(module.cluster).line_break()))


def _missing_signals(cluster: Cluster) -> Iterator[str]:
    for signal, works in working_alerts(cluster).items():
        is_watched = works.data if works.is_known else _may_be_watched(cluster, signal)
        if not is_watched:
            yield signal


def _needs_disk_alarm(cluster: Cluster, *, adds_others: bool) -> bool:
    if _DISK_SIGNAL not in platform_of(cluster).alarms or _may_be_watched(cluster, _DISK_SIGNAL):
        return False
    has_fixed_size = managed_settings(cluster).storage_autoscaling.is_false
    return adds_others or (has_fixed_size and has_unwatched_disks(cluster))


def _may_be_watched(cluster: Cluster, signal: str) -> bool:
    return any(
        watches(alert, signal).or_else(alert.shares_stack_with(cluster))
        for alert in cluster.monitoring.alerts
    )


def _resource(module: Module, signal: str, prefix: str, key: str) -> str:
    arguments = module.cluster.body.attributes
    address = ".".join(module.cluster.labels)
    name = f"{address}{key}.cluster_name"
    brokers = f"{address}{key}.number_of_broker_nodes"
    if module.is_call:
        inputs = ("name", "number_of_broker_nodes")
        meta_arguments = arguments.keys() & {"count", "for_each", "providers"}
        if meta_arguments or not arguments.keys() >= set(inputs):
            raise EditError(f"add the alarms for the instances of module {address} manually")
        name, brokers = (hcl_edits.value_source(arguments[argument]) for argument in inputs)
    alarm = ALARMS[signal]
    count = brokers if alarm.is_per_broker else ""
    if "count" in arguments:
        count = f"length({address}) > {key.strip('[]')} ? {count or 1} : 0"
    label = module.free_name(_TYPE, f"{prefix}_{alarm.name}")
    resource = alarm_resource(alarm, name, count, label=label, prefix=prefix)
    return with_arguments(resource, module.shared_arguments())
