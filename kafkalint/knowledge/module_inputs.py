"""The inputs through which published Terraform modules configure a cluster."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from kafkalint.core.package_data import json_table


@dataclass(frozen=True)
class ModuleInputs:
    """The inputs of one module. Those that are not known are omitted.

    Attributes:
        settings: The input with the map of broker settings.
        arguments: The dotted path of the input that sets each resource argument, by its path.
        forced: The blocks that the module writes whatever its inputs are.
    """

    settings: str = ""
    arguments: Mapping[str, str] = field(default_factory=dict)
    forced: Sequence[str] = ()


def module_inputs(address: str) -> ModuleInputs:
    """Return the inputs of the module with a registry address."""
    model = json_table("modules", "index.json").get(address, "")
    return ModuleInputs(**json_table("modules", "inputs.json").get(model, {}))
