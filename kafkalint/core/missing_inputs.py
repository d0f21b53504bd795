"""The variables and files that would make an unknown value known."""

from dataclasses import dataclass
from enum import Enum, auto


class InputKind(Enum):
    """The kind of an input. The platform decides whether a placeholder can be supplied."""

    PARAMETER = auto()  # declared by a Terraform root module or a CloudFormation template
    SHELL_VARIABLE = auto()
    JINJA_VARIABLE = auto()
    WORKSPACE = auto()  # the name of the Terraform workspace
    HELM_VALUES = auto()
    DEPENDENCY = auto()  # the outputs of another Terragrunt unit, by the label of its block
    FILE = auto()  # or a resource such as a ConfigMap
    RENDERED_FILE = auto()  # the result of a template; it has no name
    VALID_VALUE = auto()  # a replacement for an invalid value, by the key of its setting


@dataclass(frozen=True)
class MissingInput:
    """A variable or file.

    Helm values also have their local `chart` and all its `values` files, with "" for missing ones.
    A variable has the `path:line` at which a script or a CI job sets it as `set_at`, and a
    `digest` of that value, by which a comparison notices an edit.
    """

    kind: InputKind
    name: str
    chart: str = ""
    values: tuple[str, ...] = ()
    set_at: str = ""
    digest: str = ""
