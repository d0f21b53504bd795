"""The stack, machine or container that uses a script, and whether the script starts a broker."""

import posixpath
from collections.abc import Iterator

from kafkalint.core.paths import directory_of
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.interpreters.commands import is_test_or_documentation
from kafkalint.knowledge.broker_markers import BROKER_VARIABLE, COMMAND_TEXT
from kafkalint.readers.unsupported_formats.patterns import (
    COMMENT,
    MACHINE_DEFINITION,
    PROGRAM,
    PROVISIONING,
    PULUMI_YAML,
    TERRAFORM_FILE,
    compiled_marker,
)
from kafkalint.syntax.text import Text
from kafkalint.workspace.access import Workspace, read_or_none
from kafkalint.workspace.environment_files import is_for_ci
from kafkalint.workspace.exclusion import is_program
from kafkalint.workspace.nearby_files import mention_of, referring_files

OUTPUTS_ADVICE = {
    "terraform": phrase(
        "advice.use-outputs", example="kafka_broker_ips", command="terraform output -json"
    ),
    "pulumi": phrase(
        "advice.use-outputs", example="kafkaBrokerIps", command="pulumi stack output --json"
    ),
}


def provisions_machine(path: str, workspace: Workspace) -> bool:
    """Return whether a script is user data by its path, or a nearby machine definition uses it."""
    return bool(_USER_DATA_PATH.search(path) or any(machine_definitions(path, workspace)))


def machine_definitions(path: str, workspace: Workspace) -> Iterator[str]:
    """Yield the nearby files that set up a machine with a script."""
    for text in referring_files(path, _MACHINE_DEFINITION_OR_PULUMI.search, workspace):
        code = COMMENT.sub(b"", text.content.encode(errors="replace"))
        is_other_program = is_program(text.path) and b"pulumi" not in code
        if is_other_program or not mention_of(path).search(code.decode()):
            continue
        if compiled_marker(PROVISIONING).search(code):
            yield text.path


def stack_sources(path: str, workspace: Workspace) -> list[str]:
    """Return the file itself if it defines machines, or else the nearby ones that use it."""
    if _STACK_SOURCE.search(path):
        return [path]
    definitions = list(machine_definitions(path, workspace))
    # Each stack may have a script of its own with the same name.
    return [file for file in definitions if not _has_namesake(file, path, workspace)] or definitions


def _has_namesake(definition: str, script: str, workspace: Workspace) -> bool:
    """Return whether the directory of a machine's definition holds another script of that name."""
    directory = directory_of(definition)
    files = list(workspace.list(directory))
    for subdirectory in workspace.directories(directory):
        files += workspace.list(subdirectory)
    name = posixpath.basename(script)
    return script not in files and name in map(posixpath.basename, files)


def has_own_broker(text: Text) -> bool:
    """Return whether a script configures a broker itself, rather than using a property file."""
    from kafkalint.interpreters.commands import broker_setup  # only if there is such a script

    content = COMMENT.sub(b"", text.plain.encode(errors="replace"))
    return bool(compiled_marker(_OWN_SETTINGS).search(content)) or broker_setup.has_own_broker(text)


def deploys_broker(path: str, workspace: Workspace) -> bool:
    """Return whether a script sets up and starts a broker, but not for tests, CI or an image."""
    from kafkalint.interpreters.commands import broker_setup

    text = read_or_none(workspace, path)
    if text is None or is_test_or_documentation(path) or _is_for_tooling(path):
        return False
    if not broker_setup.configures_and_starts_broker(text):
        return False
    return not any(referring_files(path, _CONTAINER_DEFINITION.search, workspace))


def starts_compose(content: bytes) -> bool:
    """Return whether a script runs `docker compose up`, or the same with Podman."""
    command = rf"\b(?:docker|podman)[-, \"']{{1,4}}compose[, \"']{COMMAND_TEXT}\bup\b"
    return compiled_marker(command).search(COMMENT.sub(b"", content)) is not None


def _is_for_tooling(path: str) -> bool:
    return is_for_ci(path) or not _TOOLING_DIRECTORIES.isdisjoint(path.split("/"))


def outputs_advice(path: str, workspace: Workspace) -> Reason:
    """Return how outputs can describe the machines that a file sets up, if a stack creates them."""
    definition = next(iter(stack_sources(path, workspace)), "")
    if definition.endswith((".tf", ".tofu", ".tfvars")):
        return OUTPUTS_ADVICE["terraform"]
    return OUTPUTS_ADVICE["pulumi"] if _STACK_SOURCE.search(definition) else NO_REASON


_OWN_SETTINGS = (
    rf"{BROKER_VARIABLE}|^[ \t-]{{0,40}}(?:path: )?[\"']?/\S{{0,200}}/server\.properties[\"']?:?$"
)
"""A container's variables, or a file that cloud-init or cfn-init writes."""
_TOOLING_DIRECTORIES = frozenset({".buildkite", ".circleci", ".devcontainer", ".github", ".gitlab"})
"""A broker that their scripts start lasts for one job of CI, or as long as an editor is open."""
_CONTAINER_DEFINITION = regex(
    r"(?i)(?:docker|container)file[^/]*\Z|(?:compose|kustomization)[^/]*\Z"
)
_STACK_SOURCE = regex(rf"{TERRAFORM_FILE.pattern}|{PULUMI_YAML}|{PROGRAM}")
_MACHINE_DEFINITION_OR_PULUMI = regex(
    rf"{MACHINE_DEFINITION.pattern}|{PULUMI_YAML}|(?:^|/)(?:index\.[jt]s|__main__\.py|main\.go)\Z"
)
_USER_DATA_PATH = regex(r"(?i)(?:user[_-]?data|cloud[_-]?init)[^/]*(?:/[^/]+)?\Z")
