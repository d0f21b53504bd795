"""Each command's class of arguments has the same fields and types as its click parameters."""

import inspect
from functools import partial
from typing import Any, Literal, get_type_hints

import click
import pytest

from kafkalint.cli.group import kafkalint

COMMANDS = kafkalint.list_commands(click.Context(kafkalint))


def item_type(param: click.Parameter) -> Any:
    match param.type:
        case click.Choice():
            return Literal[tuple(param.type.choices)]
        case click.types.BoolParamType():
            return bool
        case click.types.IntParamType():
            return int
        case click.types.FloatParamType():
            return float
        case click.types.StringParamType() | click.Path():
            return str
    raise AssertionError(f"{param.name} has a type that this test does not know: {param.type}")


def declared_type(param: click.Parameter) -> Any:
    """Return the type of the value that click passes for a parameter."""
    if isinstance(param.callback, partial):
        return get_type_hints(param.callback.func)["return"]
    if param.callback:
        return get_type_hints(param.callback)["return"]
    item = item_type(param)
    if param.multiple or param.nargs == -1:
        return tuple[item, ...]
    if item is bool or param.required or param.to_info_dict()["default"] is not None:
        return item
    return item | None


def field_types(command: click.Command) -> dict[str, Any]:
    """Return the field types of a command's `args`, or nothing if it has no parameters."""
    assert command.callback is not None
    function = inspect.unwrap(command.callback)
    if not inspect.signature(function).parameters:
        return {}
    return get_type_hints(get_type_hints(function)["args"])


@pytest.mark.parametrize("name", COMMANDS)
def test_record_matches_the_declared_parameters(name: str) -> None:
    command = kafkalint.get_command(click.Context(kafkalint), name)
    assert command is not None

    declared = {param.name: declared_type(param) for param in command.params if param.expose_value}

    assert field_types(command) == declared
