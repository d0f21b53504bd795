"""CloudWatch alarms for the required signals and the disks of an MSK cluster."""

import posixpath
from collections.abc import Iterator

from kafkalint.checks.monitoring.alerts import working_alerts
from kafkalint.checks.msk import has_unwatched_disks
from kafkalint.core.paths import directory_of
from kafkalint.fixes.editing import hcl_edits
from kafkalint.fixes.editing.draft import Draft, EditError
from kafkalint.fixes.targets.terraform_module import (
    Module,
    identifier,
    skipped_instances,
    with_arguments,
)
from kafkalint.knowledge.msk_alarms import ALARMS, alarm_resource
from kafkalint.knowledge.targets import fragment, instruction
from kafkalint.model import Alert, Cluster, platform_of
from kafkalint.model.facts.managed import managed_settings
from kafkalint.model.facts.monitoring import notifies, watches
from kafkalint.model.provisioning import without_keys
from kafkalint.workspace import disk

_TYPE = "aws_cloudwatch_metric_alarm"
_UNKNOWN_KEY = "[*]"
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
    module = Module.of(cluster, draft)
    if _is_shared(cluster, module):  # Other deployments would lack the new variable.
        draft.ask(instruction("msk", "alarm_actions", cluster=cluster.name))
        return
    target = fragment("msk", "alarm_actions")
    for labels in dict.fromkeys(module.blocks_around(origin)[0].labels for origin in silent):
        for block in module.blocks("resource", *labels):
            actions = block.body.expression("alarm_actions")
            if actions is None or actions.source == "[]":
                module.set_member(block, ["alarm_actions"], target)
    if draft.contents:
        prefix, _ = _prefix_and_key(cluster, module)
        _write(module, prefix, [], target, is_optional=False)


def add_alarms(cluster: Cluster, draft: Draft) -> None:
    """Write the missing alarms to a file of their own. In a shared module they are optional."""
    signals = [*_missing_signals(cluster)]
    if _needs_disk_alarm(cluster, adds_others=bool(signals)):
        signals.append(_DISK_SIGNAL)
    if not signals:
        return
    module = Module.of(cluster, draft)
    prefix, key = _prefix_and_key(cluster, module)
    is_optional = _is_shared(cluster, module)
    if module.blocks("variable", _switch(prefix)):  # Another deployment already has the alarms.
        labels = {block.labels[-1] for block in module.blocks("resource", _TYPE)}
        signals = [signal for signal in signals if _label(prefix, signal) not in labels]
    resources = [
        _resource(module, signal, prefix, key, is_optional=is_optional) for signal in signals
    ]
    _write(module, prefix, resources, "", is_optional=is_optional)
    _enable(cluster, Module.of(cluster, draft), prefix)


def _switch(prefix: str) -> str:
    return f"{prefix}_alarms_enabled"


def _label(prefix: str, signal: str) -> str:
    return f"{prefix}_{ALARMS[signal].name}"


def _is_shared(cluster: Cluster, module: Module) -> bool:
    """Return whether a deployment that needs no alarms may use a module."""
    if module.caller or module.draft.var_files:  # The other deployments may not be in this run.
        return True
    has_defaults = all("default" in block.body.attributes for block in module.blocks("variable"))
    if has_defaults and cluster.unit and cluster.unit.var_files:
        return True  # It can also be deployed without a variable file.
    assert cluster.provisioned is not None
    stack = cluster.provisioned.stack
    directory = disk.real_path(module.directory or ".")
    for other in module.draft.skipped:
        if other.provisioned is None or other.provisioned.stack.id == stack.id:
            continue
        directories = {disk.real_path(directory_of(path)) for path in other.files}
        if other.provisioned.stack.path == stack.path or directory in directories:
            return True
    return False


def _shares_call(cluster: Cluster, draft: Draft) -> bool:
    """Return whether `count` or `for_each` also creates a skipped cluster from its declaration."""
    siblings = skipped_instances(cluster, draft)
    return any(without_keys(other.id) == without_keys(cluster.id) for other in siblings)


def _enable(cluster: Cluster, module: Module, prefix: str) -> None:
    """Pass the alarms' variables through every call, and enable the alarms or ask the user to."""
    switch = _switch(prefix)
    variables = (switch, _TOPIC_VARIABLE, f"{prefix}_consumer_group", f"{prefix}_consumer_topic")
    names = [name for name in variables if module.blocks("variable", name)]
    is_disabled = switch in names
    while caller := module.caller:
        is_optional = _is_shared(cluster, caller)
        passed = caller.cluster.body.attributes
        inputs = {name: f"var.{name}" for name in names if name not in passed}
        if switch in inputs and not is_optional:
            inputs[switch] = "false" if _shares_call(cluster, module.draft) else "true"
        for name, value in inputs.items():
            caller.add(caller.cluster, f"{name} = {value}")
        _write(caller, prefix, [], " ".join(inputs.values()), is_optional=is_optional)
        if switch in names:
            is_disabled = _argument(caller, switch) != "true"
        names = [name for name in names if _argument(caller, name) == f"var.{name}"]
        module = caller
    if is_disabled:
        module.draft.ask(instruction("msk", "alarm_switch", prefix=prefix, cluster=cluster.label))


def _argument(caller: Module, name: str) -> str:
    return caller.cluster.body.attributes[name].value.source


def _alerts_in_stack(cluster: Cluster) -> list[Alert]:
    return [alert for alert in cluster.monitoring.alerts if alert.shares_stack_with(cluster)]


def _prefix_and_key(cluster: Cluster, module: Module) -> tuple[str, str]:
    """Return the prefix for new names, and the cluster's instance key, such as `[0]`."""
    address = cluster.provisioned.address if cluster.provisioned else ""
    key = "" if module.is_call else address.rpartition(".".join(module.cluster.labels))[2]
    prefix = identifier(f"msk_{module.cluster.labels[-1]}{key.removesuffix('[0]')}")
    return prefix.removesuffix("_this").removesuffix("_msk"), key


def _write(
    module: Module, prefix: str, resources: list[str], edited: str, *, is_optional: bool
) -> None:
    """Write resources, and declare the variables that they or the edited text refer to."""
    variables = []
    used = "".join([edited, *resources])
    switch = _switch(prefix)
    if f"var.{switch}" in used and not module.blocks("variable", switch):
        variables.append(fragment("msk", "alarm_switch", prefix=prefix))
    default = fragment("msk", "optional") if is_optional else ""
    for kind, name in (("alarm_topic", _TOPIC_VARIABLE), ("consumer", f"{prefix}_consumer_group")):
        if f"var.{name}" in used and not module.blocks("variable", name):
            variables.append(fragment("msk", kind, prefix=prefix, default=default))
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


def _resource(module: Module, signal: str, prefix: str, key: str, *, is_optional: bool) -> str:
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
    if key == _UNKNOWN_KEY:
        raise EditError(
            f"the instances of {address} are unknown; pass the inputs of its count or for_each "
            "with --var-file, or add the alarms manually"
        )
    alarm = ALARMS[signal]
    count = brokers if alarm.is_per_broker else ""
    conditions = [f"var.{_switch(prefix)}"] if is_optional else []
    if "count" in arguments:
        conditions.append(f"length({address}) > {key.strip('[]')}")
    if conditions:
        count = f"{' && '.join(conditions)} ? {count or 1} : 0"
    label = module.free_name(_TYPE, _label(prefix, signal))
    resource = alarm_resource(alarm, name, count, label=label, prefix=prefix)
    return with_arguments(resource, module.shared_arguments())
