"""Commands that render a deployment which kafkalint cannot evaluate, and check the result.

They run in the working directory. A word in capitals stands for what the files do not show.
"""

import posixpath
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from kafkalint.core import shell_words
from kafkalint.core.notices import Notice
from kafkalint.core.paths import directory_of
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex

PIPE_TO_CHECK = " | kafkalint check -"
STRIMZI_KINDS = "kafka,kafkanodepool,kafkatopic,kafkauser"
WORKLOAD_KINDS = "statefulset,deployment,configmap,service"
KUBECTL = f"kubectl get {STRIMZI_KINDS} -A -o yaml"
KUBECTL_WORKLOADS = f"kubectl get {WORKLOAD_KINDS} -A -o yaml"
PULUMI_PREVIEW = "pulumi preview --json --show-sames"
TF_WORKSPACE = "TF_WORKSPACE"
ANY_WORKSPACE = "NAME"
ANY_STACK = "STACK"
CDK = "cdk synth --quiet"
CDK8S = "cdk8s synth --stdout"
COMPOSE = "docker compose --profile '*' config"
HELM = "helm template CHART -f VALUES"
KUSTOMIZE_WITH_HELM = "kustomize build --enable-helm {directory}"
JSONNET = "jsonnet {file}"
JSONNET_LIBRARY = "jsonnet MAIN_FILE"
CUE = "cue export {directory}/*.cue"  # The files of a package refer to each other.

CHECK_COMMAND = regex(r"`(?:[^`]+ (?:\||&&) kafkalint check|kafkalint check [^`]+ --values) [^`]+`")
"""A result of `pipeline` or `check_chart` in backticks."""
_SEPARATORS = regex(r"\W+")
_LITERAL = regex(r"(?!-)[\w ./:+,=~^*<>()'-]+")
"""Excludes options, templates, credentials in URLs, and backticks, which end the command."""


@dataclass(frozen=True)
class HelmPrerequisites:
    """What `helm template` needs besides a chart and its values.

    Attributes:
        repositories: The URLs of the chart repositories to register.
        unbuilt_charts: The directories whose dependencies must be fetched, in order.
        api_versions: The APIs without which the templates omit resources.
        switches: The values that must be true, because their defaults disable Kafka.
    """

    repositories: tuple[str, ...] = ()
    unbuilt_charts: tuple[str, ...] = ()
    api_versions: tuple[str, ...] = ()
    switches: tuple[str, ...] = ()


def word(text: str, placeholder: str) -> str:
    """Quote untrusted text as one argument, or return `placeholder` if it is not literal."""
    return shell_words.quote(text) if _LITERAL.fullmatch(text) else placeholder


def for_path(command: str, path: str) -> str:
    """Return a command with `{file}` and `{directory}` replaced by those of `path`."""
    directory = directory_of(path)
    return command.format(file=word(path, "FILE"), directory=word(directory, "DIR"))


def run(command: str, directory: str = "") -> Reason:
    """Return the advice to check the output of a command that must run in `directory`."""
    return phrase("advice.run", pipeline=pipeline(command, directory))


def advised_pipeline(advice: Reason | Notice) -> str:
    """Return the command line of the result of `run` in a hint or notice, or "" if it has none."""
    part = advice.find("advice.run")
    return str(part.value("pipeline")) if part else ""


def pipeline(command: str, directory: str = "") -> str:
    """Return the command line that runs `command` in `directory` and checks its output."""
    writes_files = command == CDK  # It would print a template only for a single stack.
    if directory not in ("", "."):
        command = f"(cd {word(directory, 'DIR')} && {command})"
    elif " && " in command:
        command = f"({command})"
    if not writes_files:
        return command + PIPE_TO_CHECK
    path = posixpath.normpath(posixpath.join(directory, "cdk.out"))
    return f"{command} && kafkalint check {word(path, 'DIR/cdk.out')}"


def split_pipeline(message: str) -> tuple[str, str]:
    """Split a rendered message for layout: its text, and its final pipeline in backticks or ""."""
    text, _, rest = message.rpartition(" `")
    command = f"`{rest}"
    return (text, command) if CHECK_COMMAND.fullmatch(command) else (message, "")


def in_workspace(command: str, workspace: str) -> str:
    """Return a simple command with the variable that names a Terraform workspace, if any."""
    if not workspace:
        return command
    return f"{TF_WORKSPACE}={word(workspace, ANY_WORKSPACE)} {command}"


def plan_command(
    program: str = "terraform", var_files: Iterable[str] = (), workspace: str = ""
) -> str:
    """Return the command that prints a plan as JSON.

    Only `plan` gets the workspace: with it, `init` of a backend can select it for later commands.
    """
    options = "".join(f" -var-file={word(path, 'FILE')}" for path in var_files)
    planning = in_workspace(f"{program} plan{options} -out=tfplan", workspace)
    command = f"{planning} >&2 && {program} show -json tfplan"
    if program == "terragrunt":  # It initializes the module by itself.
        return command
    return f"{program} init >&2 && {command}"


def cdktf_command() -> str:
    """Return the command that prints the plan of a stack of CDK for Terraform."""
    return f"cdktf synth >&2 && cd cdktf.out/stacks/STACK && {plan_command()}"


def plan(directory: str, program: str = "terraform") -> Reason:
    """Return the advice for a root module or a Terragrunt unit."""
    return run(plan_command(program), directory)


def check_in_workspace(path: str, workspace: str) -> str:
    """Return the command that checks a root module or its variable file in a workspace."""
    return in_workspace(f"kafkalint check {word(path, 'PATH')} --tf-var-env", workspace)


def preview_command(stack: str) -> str:
    """Return the command that previews a Pulumi stack, or the selected one if `stack` is ""."""
    return PULUMI_PREVIEW + _options(stack=stack)


def check_chart(chart: str, values: Iterable[str]) -> Reason:
    """Return the advice to check a local chart with values files."""
    options = "".join(f" --values {word(path, 'FILE')}" for path in values)
    return phrase("advice.run", pipeline=f"kafkalint check {word(chart, 'CHART')}{options}")


def kubectl_command(kinds: str, namespace: str = "") -> str:
    """Return the command that prints the deployed resources of a namespace, or of all."""
    scope = f"-n {word(namespace, 'NAMESPACE')}" if namespace else "-A"
    return f"kubectl get {kinds} {scope} -o yaml"


def kustomize_command(directory: str, flags: Iterable[str] = ()) -> str:
    """Return the command that builds an overlay."""
    return " ".join(("kustomize build", *flags, word(directory or ".", "DIR")))


def helmfile_command(path: str, environment: str, variables: Mapping[str, str]) -> str:
    """Return the command that renders a helmfile. The value of a variable is "" if unknown."""
    assignments = "".join(f"{name}={word(text, 'VALUE')} " for name, text in variables.items())
    options = _options(environment=environment)
    return f"{assignments}helmfile -f {word(path, 'FILE')}{options} template"


def helm_command(
    chart: str,
    values: Iterable[str] = (),
    name: str = "",
    needs: HelmPrerequisites | None = None,
    **options: str,
) -> str:
    """Return the command that renders a chart. `chart` is "" if it is unknown."""
    needs = needs or HelmPrerequisites()
    steps = [_add_repository(url) for url in needs.repositories]
    for directory in needs.unbuilt_charts:
        steps.append(f"helm dependency build {word(directory or '.', 'CHART')} >&2")
    words = [word(name, ""), word(chart, "CHART")]
    words += [f"-f {word(path, 'VALUES')}" for path in values]
    words += [f"--set {word(f'{key}=true', 'KEY=true')}" for key in needs.switches]
    words += [f"--api-versions {word(api, 'API')}" for api in needs.api_versions]
    steps.append(f"helm template {' '.join(filter(None, words))}{_options(**options)}")
    return " && ".join(steps)


def _add_repository(url: str) -> str:
    if not _LITERAL.fullmatch(url):
        return "helm repo add NAME URL >&2"
    name = _SEPARATORS.sub("-", url.partition("://")[2]).strip("-")
    return f"helm repo add {word(name, 'NAME')} {word(url, 'URL')} >&2"


def helm_archive(path: str) -> Reason:
    """Return the advice for a chart archive: its parent chart, if it is a dependency."""
    parent, separator, _ = f"./{path}".rpartition("/charts/")
    return run(helm_command(parent.removeprefix("./") if separator else path))


def _options(**options: str) -> str:
    return "".join(f" --{key} {word(text, key.upper())}" for key, text in options.items() if text)
