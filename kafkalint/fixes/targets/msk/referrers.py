"""The Terraform blocks that receive the addresses of an MSK cluster's brokers."""

from collections.abc import Callable

from kafkalint.fixes.editing import hcl_edits
from kafkalint.fixes.targets.terraform_module import Module
from kafkalint.syntax.hcl import tree


def address_referrers(module: Module) -> list[str]:
    """Return the names of the blocks that use the addresses, in the module and in its caller."""
    blocks = _users(module, lambda attribute: attribute.startswith("bootstrap_brokers"))
    if module.caller is not None:
        outputs = {_name(block) for block in blocks if block.type == "output"}
        blocks += _users(module.caller, lambda attribute: f"output.{attribute}" in outputs)
    return [_name(block) for block in blocks if block.type not in ("locals", "output")]


def _users(module: Module, holds_address: Callable[[str], bool]) -> list[tree.Block]:
    """Return the blocks that read such an attribute of the cluster, also through local values."""
    cluster = _name(module.cluster)
    derived_locals: set[str] = set()

    def uses_address(piece: tree.Piece) -> bool:
        for read in hcl_edits.descendants(piece):
            if not isinstance(read, tree.GetAttribute):
                continue
            owner = read.of.source.partition("[")[0]
            if owner == cluster and holds_address(read.name):
                return True
            if owner == "local" and read.name in derived_locals:
                return True
        return False

    values: dict[str, tree.Attribute] = {}
    for block in module.blocks("locals"):
        values |= block.body.attributes
    while added := {name for name in values.keys() - derived_locals if uses_address(values[name])}:
        derived_locals.update(added)
    return [block for block in module.blocks() if uses_address(block)]


def _name(block: tree.Block) -> str:
    prefix = () if block.type == "resource" else (block.type,)
    return ".".join((*prefix, *block.labels))
