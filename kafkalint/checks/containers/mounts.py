"""Checks that an image reads the configuration files that are mounted into it."""

from __future__ import annotations

import posixpath
import re

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.regex import regex
from kafkalint.model import Node
from kafkalint.model.facts.containers.mounted_files import NamedMount, target_path
from kafkalint.model.facts.settings.resolution import image_family

_SETTINGS = regex(r"/(?:(?:server|kafka|broker|controller|zookeeper)\.properties|zoo\.cfg)\Z")
_LOGGING = regex(r"/log4j(?:2\.yaml|\.properties)\Z")
_READ = ("replaces", "joins")


@check
def mounted_settings(mount: NamedMount) -> Problems:
    """Yield a problem if the start script overwrites or ignores a mounted file."""
    node, path = mount.owner, target_path(mount)
    if not isinstance(node, Node) or node.container is None or node.refusals:
        return
    container, family = node.container, image_family(node)
    is_default_start = container.command.is_absent and container.entrypoint.is_absent
    if family is None or not family.config_files or container.is_built or not is_default_start:
        return
    if _LOGGING.search(path) and any(re.fullmatch(pattern, path) for pattern in family.writes):
        yield Problem("logging-overwritten", image=family.title)
    read_paths = [file for file, use in family.config_files.items() if use in _READ]
    if not _SETTINGS.search(path) or path in read_paths or node.partial:
        return
    directory = posixpath.dirname(path)
    if any(directory in str(variable.value.or_else(directory)) for variable in container.variables):
        return
    if read_paths:
        yield Problem("wrong-path", image=family.title, path=read_paths[0])
    else:
        yield Problem("variables-only", image=family.title)
