"""Decides whether a tool fails to replace the MSK configuration that a cluster uses.

MSK neither deletes such a configuration, nor creates a second one with its name. Terraform deletes
a resource before it updates those that refer to it, unless one of them has `create_before_destroy`
(docs/destroying.md in its source). CloudFormation deletes it last.
"""

from kafkalint.checks import Problem
from kafkalint.core.comparison import differs
from kafkalint.core.values import Value, absent
from kafkalint.model import Transition
from kafkalint.model.managed import Managed
from kafkalint.model.provisioning import REFERENCE, UNRESOLVED, Provisioned, is_ignored

_TYPE = "aws_msk_configuration"
_ARN = "configuration_info.arn"


def refused_configuration(transition: Transition) -> Problem | None:
    """Return the problem, if there is one.

    The table of version boundaries covers the public modules, whose releases differ in this.
    """
    old = transition.base.managed
    new = transition.head.managed
    deployed = transition.base.provisioned
    resource = transition.head.provisioned
    infrastructure = transition.head.source.infrastructure
    if not (old and new and deployed and resource and infrastructure):
        return None
    former = _address(deployed)
    if not former or old.is_configured_by_module or old.configuration_name.is_absent:
        return None
    if resource.stack.destination(former) == _address(resource).removesuffix("[0]"):
        return _refused_edit(old, new, resource)

    keeps_name = new.configuration_name.equals(old.configuration_name)
    is_deleted = infrastructure.deletes(Provisioned(deployed.stack, _TYPE, former))
    # The state has the lifecycle of a removed block, and a command may remove it from there.
    if is_deleted and (keeps_name or _deletes_first(deployed, former)):
        return _problem(_ARN, resource.arguments.get(_ARN, absent()), is_possible=not keeps_name)
    return None


def _refused_edit(old: Managed, new: Managed, cluster: Provisioned) -> Problem | None:
    address = _address(cluster)
    edits = _replacing_edits(old, new)
    block = cluster.stack.blocks().get(address) if edits else None
    applied = [name for name in edits if block and not is_ignored(name, block.ignored)]
    if "name" in applied:
        is_refused = _deletes_first(cluster, address)
    else:
        is_refused = bool(applied) and new.configuration_name.equals(old.configuration_name)
    return _problem(applied[0], edits[applied[0]]) if is_refused else None


def _problem(argument: str, value: Value[object], *, is_possible: bool = False) -> Problem:
    return Problem(
        "configuration-replaced", value.origins, argument=argument, is_possible=is_possible
    )


def _address(cluster: Provisioned) -> str:
    """Return the address of the resource that has the configuration of a cluster, or ""."""
    items = cluster.arguments.get(_ARN, absent()).or_else(())
    return items[0].removeprefix(REFERENCE) if items and items[0].startswith(REFERENCE) else ""


def _replacing_edits(old: Managed, new: Managed) -> dict[str, Value[object]]:
    edits: dict[str, Value[object]] = {}
    if differs(old.configuration_name, new.configuration_name):
        edits["name"] = new.configuration_name
    before = old.configuration_versions.or_else((UNRESOLVED,))
    after = new.configuration_versions.or_else((UNRESOLVED,))
    if before != after and UNRESOLVED not in (*before, *after):
        edits["kafka_versions"] = new.configuration_versions
    return edits


def _deletes_first(cluster: Provisioned, configuration: str) -> bool:
    stack = cluster.stack
    own = stack.lifecycle(configuration)
    is_deferred = own.creates_first or stack.lifecycle(cluster.address).creates_first
    return stack.tool == "terraform" and not is_deferred and not own.forgets
