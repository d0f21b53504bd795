"""Check the AWS rows of `changes/resources.json` against the AWS provider and CloudFormation.

    micromamba create --prefix TOOLS --channel conda-forge opentofu terraform-provider-aws
    pip install cfn-lint
    PATH=TOOLS/bin:$PATH python maintenance/resource_updates.py TOOLS/plugins

For each row, it writes a state with the resource of `resource_updates.yaml`, and plans another
value of the argument without a refresh, so nothing connects to AWS. For CloudFormation, it looks
the property up in the `createOnlyProperties` that cfn-lint ships.

Both show only whether a resource is replaced, not what the service does with an update in place.
It prints the rows that it could not confirm, and then exits with status 1.
"""

import copy
import importlib
import json
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from kafkalint.core.package_data import json_table
from kafkalint.interpreters.stacks.resource import wrap
from kafkalint.knowledge.resource_updates import UpdateBehaviour, update_behaviours
from kafkalint.model.provisioning import is_within
from kafkalint.readers.cloud import aws_shapes

SAMPLES = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text(encoding="utf-8"))
SOURCE = "registry.terraform.io/hashicorp/aws"
REGION = "eu-west-1"
PROVIDER = {
    "region": REGION,
    "access_key": "unused",
    "secret_key": "unused",
    "skip_credentials_validation": True,
    "skip_metadata_api_check": True,
    "skip_requesting_account_id": True,
    "max_retries": 1,
    "endpoints": [{"ec2": "http://127.0.0.1:1"}],
}

type Arguments = dict[str, Any]


class Trial(NamedTuple):
    """Two versions of a resource, and the action that the table predicts for the step."""

    title: str
    type: str
    before: Arguments
    after: Arguments
    expected: str


def aws_rows(tool: str) -> Iterator[tuple[str, UpdateBehaviour]]:
    """Yield the rows for AWS that apply to a tool, each with its resource type."""
    for resource_type in json_table("changes", "resources.json"):
        for row in update_behaviours(resource_type):
            if resource_type.startswith("aws_") and row.is_for(tool):
                yield resource_type, row


def with_value(arguments: Arguments, path: str, value: object) -> Arguments:
    """Return a copy of the arguments with a value at a path. None omits the argument."""
    result = block = copy.deepcopy(arguments)
    *parents, name = path.split(".")
    for parent in parents:
        block = block.setdefault(parent, [{}])[0]
    block[name] = value
    return result


def trials(resource_type: str, row: UpdateBehaviour) -> Iterator[Trial]:
    """Yield the steps that test a row: another value, and the omission of the argument."""
    sample = SAMPLES[resource_type]
    values = sample["values"].get(row.argument, ())
    steps = [(old, new) for old in values for new in values if old != new]
    steps = [step for step in steps if _is_first_match(resource_type, row, *map(_text, step))]
    if not steps:
        return
    arguments = sample["arguments"] | sample.get("blocks", {}).get(row.argument.split(".")[0], {})
    if row.switch:
        arguments = with_value(arguments, row.switch, True)
    before, after = (with_value(arguments, row.argument, value) for value in steps[0])
    title = f"{resource_type}.{row.argument}"
    action = "replace" if row.actions == "replace" else "update"
    yield Trial(title, resource_type, before, after, action)
    if row.is_computed:
        omitted = with_value(arguments, row.argument, None)
        yield Trial(f"{title}, omitted", resource_type, before, omitted, "no-op")


def _is_first_match(resource_type: str, row: UpdateBehaviour, before: str, after: str) -> bool:
    for other in update_behaviours(resource_type):
        is_alike = (other.argument, other.switch) == (row.argument, row.switch)
        if is_alike and other.matches("terraform", before, after):
            return other is row
    return False


def _text(value: object) -> str:
    if value == []:
        return "false"  # A block that switches something on is missing.
    return value if isinstance(value, str) else json.dumps(value)


def _tofu(directory: Path, *arguments: str) -> str:
    command = ["tofu", f"-chdir={directory}", *arguments]
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout


def _configure(directory: Path, resources: Sequence[tuple[str, Arguments]]) -> None:
    configuration = {
        "terraform": {"required_providers": {"aws": {"source": SOURCE}}},
        "provider": {"aws": PROVIDER},
        "resource": [
            {resource_type: {f"trial{number}": arguments}}
            for number, (resource_type, arguments) in enumerate(resources)
        ],
    }
    (directory / "main.tf.json").write_text(json.dumps(configuration, indent=1), encoding="utf-8")


def _plan(directory: Path) -> Any:
    _tofu(directory, "plan", "-no-color", "-refresh=false", "-out=tfplan")
    return json.loads(_tofu(directory, "show", "-json", "tfplan"))


def _write_state(directory: Path, plan: Any) -> None:
    """Write the state that applying a first plan would leave, without its computed attributes."""
    resources = []
    for resource in plan["planned_values"]["root_module"]["resources"]:
        computed = SAMPLES[resource["type"]].get("computed", {})
        attributes = {"id": resource["name"], **computed, **resource["values"]}
        instance = {"schema_version": resource["schema_version"], "attributes": attributes}
        names = {key: resource[key] for key in ("mode", "type", "name")}
        resources.append({**names, "provider": f'provider["{SOURCE}"]', "instances": [instance]})
    state = {"version": 4, "serial": 1, "lineage": "written", "resources": resources}
    (directory / "terraform.tfstate").write_text(json.dumps(state), encoding="utf-8")


def _actions(plan: Any) -> dict[str, str]:
    actions = {change["name"]: change["change"]["actions"] for change in plan["resource_changes"]}
    return {name: "replace" if "delete" in words else words[0] for name, words in actions.items()}


def unconfirmed_by_provider(plugins: Path) -> Iterator[str]:
    """Yield the rows for Terraform that the provider's plans do not confirm."""
    steps: list[Trial] = []
    for resource_type, row in aws_rows("terraform"):
        of_row = list(trials(resource_type, row))
        if not of_row:
            yield f"{resource_type}.{row.argument} ({row.actions or 'harmless'}): no sample"
        steps += of_row

    with tempfile.TemporaryDirectory() as name:
        directory = Path(name)
        _configure(directory, [(trial.type, trial.before) for trial in steps])
        _tofu(directory, "init", f"-plugin-dir={plugins.resolve()}")
        _write_state(directory, _plan(directory))
        unchanged = _actions(_plan(directory))
        _configure(directory, [(trial.type, trial.after) for trial in steps])
        changed = _actions(_plan(directory))

    for number, trial in enumerate(steps):
        control = unchanged[f"trial{number}"]
        action = changed[f"trial{number}"]
        if control == "replace":
            yield f"{trial.title}: the written state is replaced even without a change"
        elif (action == "replace") != (trial.expected == "replace"):
            yield f"{trial.title}: expected {trial.expected}, planned {action}"


def _argument_path(cloudformation_type: str, pointer: str) -> str:
    """Return the Terraform path of a property such as "/properties/EncryptionInfo"."""
    data: Any = "value"
    for name in reversed(pointer.split("/")[2:]):
        data = {name: data}
    names = []
    data = aws_shapes.arguments(cloudformation_type, wrap(data))
    while isinstance(data, dict):
        ((name, value),) = data.items()
        names.append(name)
        blocks = value.or_else(None)
        data = blocks[0].data if isinstance(blocks, tuple) else None
    return ".".join(names)


def unconfirmed_by_schemas() -> Iterator[str]:
    """Yield the rows for CloudFormation that its resource schemas do not confirm."""
    schemas = importlib.import_module("cfnlint.schema").PROVIDER_SCHEMA_MANAGER
    types = {shape["type"]: name for name, shape in aws_shapes.shapes().items()}
    for resource_type, row in aws_rows("cloudformation"):
        name = types[resource_type]
        pointers = schemas.get_resource_schema(REGION, name).schema["createOnlyProperties"]
        paths = [_argument_path(name, pointer) for pointer in pointers]
        is_create_only = any(is_within(row.argument, path) for path in paths)
        if is_create_only != (row.actions == "replace"):
            state = "create-only" if is_create_only else "not create-only"
            yield f"{name} {row.argument} ({row.actions or 'harmless'}): {state}"


def main(plugins: str) -> int:
    """Print the unconfirmed rows, and return the exit status."""
    unconfirmed = {
        "terraform": list(unconfirmed_by_provider(Path(plugins))),
        "cloudformation": list(unconfirmed_by_schemas()),
    }
    for tool, lines in unconfirmed.items():
        print(f"{tool}: {len(list(aws_rows(tool)))} rows, {len(lines)} not confirmed")
        for line in lines:
            print(f"  {line}")
    return int(any(unconfirmed.values()))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]) if len(sys.argv) == 2 else __doc__)
