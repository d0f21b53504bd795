"""Checks that an image maps environment variables to the intended settings."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.values import absent, unknown
from kafkalint.knowledge import images
from kafkalint.knowledge.images import Family
from kafkalint.model.facts.containers.image_variables import (
    EnvironmentVariable,
    configuration_file_origins,
    conventional_key,
    correct_name,
    corrected_spelling,
    family_of,
    intended_key,
    is_console_producer_limit,
    is_kafka_setting,
)
from kafkalint.model.facts.containers.misnamed_variables import COLON
from kafkalint.model.facts.settings.resolution import image_family


@check
def variable_mapping(variable: EnvironmentVariable) -> Problems:
    """Yield the reason why a variable does not become the intended setting."""
    node, family, origins = variable.node, family_of(variable.node), variable.value.origins
    if corrected_spelling(variable) is not None:
        yield from _misspelled(variable)
    elif family is not None and node.ignores_environment:
        yield from _overridden_by_file(variable, family)
    elif family is not None and intended_key(variable):
        key = images.property_of(family, variable.name, node.version)
        if is_console_producer_limit(variable, family):
            yield Problem("producer-setting", origins)
        elif not correct_name(variable):
            yield Problem("unsupported", origins, image=family.title)
        elif key is None:
            yield Problem("ignored", origins, image=family.title)
        else:
            yield Problem("wrong-key", origins, image=family.title, key=key)


def _misspelled(variable: EnvironmentVariable) -> Problems:
    origins = variable.value.origins
    if COLON.match(variable.name):
        yield Problem("colon-separator", origins)
    elif variable.name.endswith(" "):
        yield Problem("trailing-space", origins)
    elif family := image_family(variable.node):
        yield Problem(
            "ignored" if correct_name(variable) else "unsupported", origins, image=family.title
        )


def _overridden_by_file(variable: EnvironmentVariable, family: Family) -> Problems:
    node, key = variable.node, conventional_key(variable, family)
    if not is_kafka_setting(key, node.version):
        return
    in_file = node.settings.get(key, absent())
    intended, actual = ((value.get() or "").strip() for value in (variable.value, in_file))
    if in_file.is_absent and node.partial:
        yield unknown(node.partial, node.anchor)
    elif in_file.is_absent or intended != actual:
        origins = (*configuration_file_origins(node, family), *variable.value.origins)
        yield Problem("file-takes-precedence", origins, key=key)
