"""The options of an audit, and the loading of the variables that the user supplies."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable, Mapping, Sequence

from kafkalint.audit.configuration import Configuration
from kafkalint.core.environments import EnvironmentChoice
from kafkalint.core.errors import InputError, UsageError
from kafkalint.core.record import Record, field, replace
from kafkalint.engine.findings import Environment
from kafkalint.knowledge.secrets.detection import describes_deployment, placeholder_for
from kafkalint.readers.cloud.terraform.module_files import read_variables
from kafkalint.syntax import dotenv
from kafkalint.syntax.text import Text
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.environment_files import TFVARS_ENDINGS as TERRAFORM
from kafkalint.workspace.workspace import Files

TF_VAR = "TF_VAR_"


class Inputs(Record):
    """Values that are supplied from outside the audited files.

    Attributes:
        variables: The supplied variables, except for those in `var_files`.
        var_files: The paths of Terraform variable files.
        env_files: The paths of the files that supplied `variables`.
        values: The paths of Helm values files, in increasing precedence.
    """

    variables: Mapping[str, str] = field(default_factory=dict)
    var_files: tuple[str, ...] = ()
    env_files: tuple[str, ...] = ()
    values: tuple[str, ...] = ()


class Options(Record):
    """The options of an audit.

    Attributes:
        environment: The environment of all clusters, or "auto".
        environment_chosen_by: The source of `environment`, as the report shows it.
        compose_default: The environment that "auto" assumes for Compose without evidence. If None,
            the other clusters of the run decide.
        select: The rule ids and groups to run.
        ignore: The rule ids and groups to skip.
        pedantic: Whether to run the pedantic rules too.
        cluster: The name of the only declared cluster to audit.
        exclude: Patterns in .gitignore syntax, relative to the working directory.
        gitignore: Whether to skip the files that Git ignores.
        suppressions_from: The trusted revision, which also supplies the custom rules.
        stdin: The content of the path "-".
        stdin_filename: The file that `stdin` stands for; without one, it is the output of a tool.
        contents: Unsaved contents to audit instead of the files at these paths.
        writes: Whether edits will be written, which lifts the limits on verifying them.
        is_new: Whether the clusters do not run yet, so that edits have no effects to review.
        progress: Receives a description of each step.
    """

    environment: EnvironmentChoice = "production"
    environment_chosen_by: str = "default"
    compose_default: Environment | None = None
    select: tuple[str, ...] = ()
    ignore: tuple[str, ...] = ()
    pedantic: bool = False
    rules_dirs: tuple[str, ...] = ()
    kafka_version: str | None = None
    cluster: str = ""
    exclude: tuple[str, ...] = ()
    gitignore: bool = True
    suppressions: bool = True
    suppressions_from: str = ""
    inputs: Inputs = Inputs()
    stdin: bytes | None = None
    stdin_filename: str = ""
    contents: Mapping[str, bytes] = field(default_factory=dict)
    writes: bool = False
    is_new: bool = False
    configuration: Configuration = Configuration()
    progress: Callable[[str], None] = lambda step: None


def with_variables(options: Options, paths: Sequence[str], tf_var_env: bool = False) -> Options:
    """Return the options with the variables of files and of `TF_VAR_*`. Raises UsageError."""
    variables = environment_variables(options.suppressions_from) if tf_var_env else {}
    inputs = Inputs(
        variables | read_var_file(paths, options.suppressions_from),
        tuple(path for path in paths if path.endswith(TERRAFORM)),
        tuple(path for path in paths if not path.endswith(TERRAFORM)),
        options.inputs.values,
    )
    return replace(options, inputs=inputs)


def read_var_file(paths: Iterable[str], base: str = "") -> dict[str, str]:
    """Load variables from files, later files taking precedence.

    Terraform files are only validated here. With a `base` revision, links to untracked files
    are rejected and untracked text is withheld. Raises UsageError for an unreadable file.
    """
    variables: dict[str, str] = {}
    for path in paths:
        try:
            files = Files(boundary=Boundary(files=[path], base=base))
            text = files.var_file(path)
            if text is None:
                raise UsageError("file of --var-file does not exist", path=path)
            supplied = _assignments(text)
            variables |= _withheld(supplied) if files.is_withheld(path) else supplied
        except InputError as problem:
            raise UsageError(problem.message, path=path, line=problem.line) from None
    return variables


def _assignments(text: Text) -> dict[str, str]:
    """Return the NAME=value lines of a file; none if it is in Terraform's syntax."""
    if text.path.endswith(TERRAFORM):
        read_variables(text)
        return {}
    return {entry.key: entry.value for entry in dotenv.read(text) if entry.is_set}


def is_tfvars(path: str) -> bool:
    """Return whether a file of any name is a valid Terraform variable file."""
    try:
        text = Files(boundary=Boundary(files=[path])).var_file(path)
        return text is not None and read_variables(text) is not None
    except InputError:
        return False


def environment_variables(base: str = "") -> dict[str, str]:
    """Return the `TF_VAR_*` environment variables, with their prefix."""
    supplied = {name: value for name, value in os.environ.items() if name.startswith(TF_VAR)}
    return _withheld(supplied) if base else supplied


def _withheld(supplied: Mapping[str, str]) -> dict[str, str]:
    """Replace possible secrets with placeholders: an untrusted template could leak them."""
    return {
        name: text if describes_deployment(text) else placeholder_for(name)
        for name, text in supplied.items()
    }
