"""Deployment units: an entry point with its inputs, applied as a whole."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Unit:
    """An overlay, a chart with values, a root module with variables, an inventory or a project.

    Attributes:
        name: Its name in reports: "overlays/prod", "chart + values/eu-prod.yaml".
        path: The file or directory that distinguishes it from other units with the same base.
        files: The files that select it: kustomizations, values files, tfvars or the inventory.
        environment: The environment that it declares, as written: a variable such as
            `environment = "dev"`, or the name of a helmfile environment; "" if there is none.
        uses_defaults: Whether it is a base, module, role or chart that nothing in the repository
            uses. Its users may override the defaults with which it is audited.
        inherited: The files of its bases. Its fixes do not edit them, because that would change
            other units, which may not even be part of the audit.
        enabled_by: The variables or values whose defaults disable its cluster. It is audited as if
            they enabled it.
        entry: Its entry point, where `path` is one of its inputs instead.
        var_files: The Terraform variable files that are passed with `entry`, in order.
        values: The Helm values files that are passed with `entry`, in order.
    """

    name: str
    path: str
    files: tuple[str, ...] = ()
    environment: str = ""
    uses_defaults: bool = False
    inherited: tuple[str, ...] = ()
    enabled_by: tuple[str, ...] = ()
    entry: str = ""
    var_files: tuple[str, ...] = ()
    values: tuple[str, ...] = ()
