"""Notices for files that deploy Kafka in an unsupported format."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache, cached_property

from kafkalint.core import paths as local_paths
from kafkalint.core import render_commands
from kafkalint.core.notices import Notice, NoticeKind
from kafkalint.core.phrases import NO_REASON, Argument, Reason, joined, phrase
from kafkalint.core.prefixes import common_prefix
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.interpreters.commands import is_test_or_documentation
from kafkalint.knowledge.broker_markers import (
    BROKER,
    BROKER_SETTING,
    BROKER_VARIABLE,
    CHART,
    CHART_ARGUMENT,
    CHART_NAME,
    COMMAND_TEXT,
    IMAGE,
    IMAGE_REFERENCE,
    KEYWORDS,
    RUNS_BROKER,
    SERVICE,
)
from kafkalint.model import Cluster
from kafkalint.model.cluster import StackState
from kafkalint.readers.interface import Reading, SourceFile, Traits
from kafkalint.syntax.escapes import has_keyword
from kafkalint.syntax.text import Text
from kafkalint.workspace.access import Workspace, read_or_none
from kafkalint.workspace.environment_files import is_for_ci
from kafkalint.workspace.exclusion import is_program
from kafkalint.workspace.nearby_files import mention_of, referring_files
from kafkalint.workspace.pulumi_previews import production_preview

NAME = "unsupported formats"

_RUNS_KAFKA = phrase("input.runs", product="Kafka")
_SETS_UP_BROKER = phrase("input.sets-up-broker")
_USE_LIVE = phrase("advice.use-live")
_OUTPUTS_ADVICE = {
    "terraform": phrase(
        "advice.use-outputs", example="kafka_broker_ips", command="terraform output -json"
    ),
    "pulumi": phrase(
        "advice.use-outputs", example="kafkaBrokerIps", command="pulumi stack output --json"
    ),
}


@dataclass(frozen=True)
class _Format:
    """A way to deploy Kafka that no reader evaluates.

    Attributes:
        title: Its name in the plural.
        path: The pattern of its paths.
        markers: Patterns that must all occur outside comments. The first locates the notice.
            The last is searched first, which is fastest if it begins with a rare literal.
        command: The command that renders it, with `{file}` or `{directory}` for its path.
        project: The name of the file in whose directory the command must run. All sources below
            that directory are one deployment.
        way_out: The advice if there is no command.
        kind: "skipped" for files that usually only help to run a cluster described elsewhere.
        outputs: Readers with a path pattern for the files that describe the same cluster. They
            cover the sources below the directory that precedes the match. Property files do not
            cover a script with a broker of its own.
        unless: A pattern that shows that the markers have another purpose.
        confirm: A test of the path that needs to parse the file or to read others. It runs only
            if the markers match.
        sets_up_machines: Whether the outputs of the stack that uses it can describe the cluster.
        is_spread_over_files: Whether a deployment usually has several such files, which then count
            as one.
        is_script: Whether the reader of machines may evaluate such a file.
    """

    title: Reason
    path: str
    markers: tuple[str, ...]
    command: str = ""
    project: str = ""
    way_out: Reason = _USE_LIVE
    kind: NoticeKind = "unreadable"
    outputs: tuple[tuple[str, str], ...] = ()
    action: Reason = _RUNS_KAFKA
    unless: str = ""
    confirm: Callable[[str, Workspace], bool] | None = None
    sets_up_machines: bool = False
    is_spread_over_files: bool = False
    is_script: bool = False

    def _reason(self, text: Text) -> Reason:
        has_own_broker = _PROPERTY_FILES in self.outputs and _has_own_broker(text)
        action = _SETS_UP_BROKER if has_own_broker else self.action
        return phrase("input.unread-format", action=action, title=self.title)

    def _advice(self, path: str, workspace: Workspace | None) -> Reason:
        if self.sets_up_machines and workspace is not None:
            return _outputs_advice(path, workspace) or self.way_out
        if not self.command:
            return self.way_out
        command = render_commands.for_path(self.command, path)
        if not self.project or workspace is None:
            return render_commands.run(command)
        directory = _project_directory(path, self.project, workspace)
        if command == render_commands.PULUMI_PREVIEW:
            command = production_preview(workspace.list(directory))
        return render_commands.run(command, directory)

    def _deployments(self, path: str, workspace: Workspace | None) -> list[str]:
        """Return the directories of the project or stacks that use a file, or else the file."""
        if workspace is None:
            return [path]
        if self.project:
            return [_project_directory(path, self.project, workspace)]
        if self.sets_up_machines and (sources := _stack_sources(path, workspace)):
            return sorted({posixpath.dirname(source) or "." for source in sources})
        if _TERRAFORM_FILE.search(path):
            return [_directory(path)]
        return [path]

    @cached_property
    def _path(self) -> re.Pattern[str]:
        return re.compile(self.path)

    def matching_line(self, path: str, content: bytes) -> int:
        """Return the line of the first marker if a file has the path and all markers, or else 0."""
        if not self._path.search(path):
            return 0
        if not all(_compiled(marker).search(content) for marker in reversed(self.markers)):
            return 0
        code = _COMMENT.sub(b"", content)
        first, *others = (_compiled(marker).search(code) for marker in self.markers)
        if not first or not all(others) or (self.unless and _compiled(self.unless).search(code)):
            return 0
        return code.count(b"\n", 0, first.start()) + 1

    def notices(self, text: Text, content: bytes, workspace: Workspace | None) -> list[Notice]:
        """Return a notice for each deployment of a file in this format. `content` is its text."""
        path = text.path
        line = self.matching_line(path, content)
        if not line or (self.confirm and workspace and not self.confirm(path, workspace)):
            return []
        message = joined("; ", (self._reason(text), self._advice(path, workspace)))
        notice = Notice(self.kind, path, line, message, starts_compose=_starts_compose(content))
        return [
            notice._replace(deployment=deployment)
            for deployment in self._deployments(path, workspace)
        ]


def _project_directory(path: str, project_file: str, workspace: Workspace) -> str:
    for parent in local_paths.parents(path):
        if local_paths.normalize(local_paths.join(parent, project_file)) in workspace.list(parent):
            return parent
    return posixpath.dirname(path) or "."


@cache
def _compiled(marker: str) -> re.Pattern[bytes]:
    return re.compile(marker.encode(), re.MULTILINE)


_YAML = r"\.ya?ml\Z"
SCRIPT_PATH = r"\.(?:sh|bash|(?:tf)?tpl|tmpl|template|txt|sh\.\w+)\Z|(?:^|/)[^./]+\Z"
"""The paths of files that may be user data."""
_SCRIPT = r"\.(?:ba)?sh\Z|(?:^|/)(?:Makefile|justfile)\Z"
_PULUMI_YAML = r"(?:^|/)(?:Pulumi|Main)\.ya?ml\Z"
_PROGRAM = r"\.(?:ts|[cm]?js|py|go|java|kt|cs)\Z"

_KIND_KEY = r"(?<![\w/-])[kK]ind"
"""The key `kind`, as opposed to the end of a label such as `strimzi.io/kind`."""
_STRIMZI = (rf"{_KIND_KEY}[\"']?\s{{0,99}}[=:] {{0,9}}[\"']?Kafka\b", r"kafka\.strimzi\.io/")
_MANAGED_CONSTRUCTOR = (
    r"(?:(?i:msk(?:_?alpha)?|managedkafka)\.(?:New)?(?:Cfn)?(?:Serverless)?Cluster"
    r"|\b(?:New)?Msk(?:Serverless)?Cluster"
    r"|(?i:confluent(?:cloud)?|hdinsight)\.(?:New)?KafkaCluster|(?i:aiven)\.(?:New)?Kafka)"
    r"(?:\(|\.Builder)"
)
_CONSTRUCTOR = (
    rf"{_MANAGED_CONSTRUCTOR}"
    r"|\b(?i:broker_?node_?group_?info|number_?of_?broker_?nodes)[ ]?[:=(]|\bKafkaVersion\.(?:V|of)"
    r"|\bCfnServerlessCluster(?:\(|\.Builder)|\.KafkaSpecKafkaArgs\b"
    rf"|{_KIND_KEY}[\"']? ?[=:] {{0,20}}(?:pulumi\.String\()?[\"']Kafka[\"']"
    r"|\b[cC]hart ?[=:] {0,20}(?:pulumi\.String\()?[\"'](?:[\w:./-]{0,99}/)?kafka[\"']"
    rf"|{BROKER}"
)
_OPERATOR_API = r"(?:kafka\.strimzi|platform\.confluent|kafka\.banzaicloud)\.io/"
_KIND = (
    rf"(?:{_KIND_KEY}[\"']?: {{0,9}}[\"']?|[(,]\s{{0,40}}[\"'])"
    r"Kafka(?:Cluster)?(?=[\"',}]|\s{0,9}$)"
)
"""The kind of a cluster resource, as a field or as the argument of a function."""
_OTHER_USE_OF_IMAGE = (
    r"kafka-(?:topics|console|configs|acls)|connect-distributed|mirror-maker|STRIMZI_|KafkaConnect"
)


def _with_brokers(form: _Format) -> Iterator[_Format]:
    """Yield a format for each sign of a broker in a language that can deploy anything."""
    for markers in ((_KIND, _OPERATOR_API), (BROKER,), (CHART_ARGUMENT,)):
        yield replace(form, markers=(*markers, *form.markers))
    yield replace(form, markers=(IMAGE, *form.markers), unless=_OTHER_USE_OF_IMAGE)


def _jsonnet_formats(path: str, command: str) -> Iterator[_Format]:
    form = _Format(phrase("format.jsonnet"), path, (), command)
    yield from _with_brokers(form)
    yield replace(form, markers=(r"\bkafka\.new\(", "strimzi"))
    yield replace(form, markers=(rf"\bhelm\.template\([^()]{{0,200}}/{CHART_NAME}[\"']",))


def _has_broker_container(path: str, workspace: Workspace) -> bool:
    from kafkalint.interpreters.containers import openshift_templates  # only if there is a template

    text = read_or_none(workspace, path)
    return text is not None and openshift_templates.has_broker(text)


def _provisions_machine(path: str, workspace: Workspace) -> bool:
    """Return whether a script is user data by its path, or a nearby machine definition uses it."""
    return bool(_USER_DATA_PATH.search(path) or any(_machine_definitions(path, workspace)))


def _machine_definitions(path: str, workspace: Workspace) -> Iterator[str]:
    """Yield the nearby files that set up a machine with a script."""
    for text in referring_files(path, _MACHINE_DEFINITION_OR_PULUMI, workspace):
        code = _COMMENT.sub(b"", text.content.encode(errors="replace"))
        is_other_program = is_program(text.path) and b"pulumi" not in code
        if is_other_program or not mention_of(path).search(code.decode()):
            continue
        if _compiled(_PROVISIONING).search(code):
            yield text.path


def _stack_sources(path: str, workspace: Workspace) -> list[str]:
    """Return the file itself if it defines machines, or else the nearby ones that use it."""
    if _STACK_SOURCE.search(path):
        return [path]
    definitions = list(_machine_definitions(path, workspace))
    # Each stack may have a script of its own with the same name.
    return [file for file in definitions if not _has_namesake(file, path, workspace)] or definitions


def _has_namesake(definition: str, script: str, workspace: Workspace) -> bool:
    """Return whether the directory of a machine's definition holds another script of that name."""
    directory = posixpath.dirname(definition) or "."
    files = list(workspace.list(directory))
    for subdirectory in workspace.directories(directory):
        files += workspace.list(subdirectory)
    name = posixpath.basename(script)
    return script not in files and name in map(posixpath.basename, files)


def _has_own_broker(text: Text) -> bool:
    from kafkalint.interpreters.commands import broker_setup  # only if there is such a script

    content = _COMMENT.sub(b"", text.plain.encode(errors="replace"))
    return bool(_compiled(_OWN_SETTINGS).search(content)) or broker_setup.has_own_broker(text)


def _deploys_broker(path: str, workspace: Workspace) -> bool:
    """Return whether a script sets up and starts a broker, but not for tests, CI or an image."""
    from kafkalint.interpreters.commands import broker_setup

    text = read_or_none(workspace, path)
    if text is None or is_test_or_documentation(path) or _is_for_tooling(path):
        return False
    if not broker_setup.configures_and_starts_broker(text):
        return False
    return not any(referring_files(path, _CONTAINER_DEFINITION, workspace))


def _starts_compose(content: bytes) -> bool:
    command = rf"\b(?:docker|podman)[-, \"']{{1,4}}compose[, \"']{COMMAND_TEXT}\bup\b"
    return _compiled(command).search(_COMMENT.sub(b"", content)) is not None


def _is_for_tooling(path: str) -> bool:
    return is_for_ci(path) or not _TOOLING_DIRECTORIES.isdisjoint(path.split("/"))


def _outputs_advice(path: str, workspace: Workspace) -> Reason:
    """Return how outputs can describe the machines that a file sets up, if a stack creates them."""
    definition = next(iter(_stack_sources(path, workspace)), "")
    if definition.endswith((".tf", ".tofu", ".tfvars")):
        return _OUTPUTS_ADVICE["terraform"]
    return _OUTPUTS_ADVICE["pulumi"] if _STACK_SOURCE.search(definition) else NO_REASON


_OPENSHIFT = _Format(
    phrase("format.openshift"),
    r"\.(?:ya?ml|json|template|tm?pl|j2)\Z",
    (r"\bobjects\"? ?:", r"kind\"? ?: {0,9}[\"']?Template\b"),
    "oc process --local -o yaml -f {file}",
)
_OWN_SETTINGS = (
    rf"{BROKER_VARIABLE}|^[ \t-]{{0,40}}(?:path: )?[\"']?/\S{{0,200}}/server\.properties[\"']?:?$"
)
"""A container's variables, or a file that cloud-init or cfn-init writes."""
_PROVISIONING = (
    r"[uU]ser[_-]?[dD]ata|custom_?[dD]ata|startup[_-]script|cloud_?init|CloudFormation::Init"
    r"|provisioners?[ \"]|vm\.provision|commandToExecute|template_?file"
)
"""The arguments by which Terraform, CloudFormation, Azure, Packer and Vagrant set up a machine."""
_TOOLING_DIRECTORIES = frozenset({".buildkite", ".circleci", ".devcontainer", ".github", ".gitlab"})
"""A broker that their scripts start lasts for one job of CI, or as long as an editor is open."""
_MACHINE_DEFINITION = regex(r"\.(?:tf|tofu|tfvars|hcl|bicep)\Z|(?:^|/)Vagrantfile\Z")
_CONTAINER_DEFINITION = regex(
    r"(?i)(?:docker|container)file[^/]*\Z|(?:compose|kustomization)[^/]*\Z"
)
_TERRAFORM_FILE = regex(r"\.(?:tf|tofu)\Z")
_STACK_SOURCE = regex(rf"{_TERRAFORM_FILE.pattern}|{_PULUMI_YAML}|{_PROGRAM}")
_MACHINE_DEFINITION_OR_PULUMI = regex(
    rf"{_MACHINE_DEFINITION.pattern}|{_PULUMI_YAML}|(?:^|/)(?:index\.[jt]s|__main__\.py|main\.go)\Z"
)
_PULUMI_MACHINE = (
    r"(?i:ec2|compute)[./:](?:\w{1,30}:|New)?(?:Instance|LaunchTemplate|\w{0,9}VirtualMachine)\b"
    r"|(?i:digitalocean)[.:](?:New)?Droplet\b|(?i:hcloud)[.:](?:New)?Server\b"
)
_USER_DATA_PATH = regex(r"(?i)(?:user[_-]?data|cloud[_-]?init)[^/]*(?:/[^/]+)?\Z")
_JSON_FILE = r"(?<![^/])[^/]*\.json\Z"
_CLOUD_TEMPLATE = r"\.(?:ya?ml|json|template)\Z"
_AWS_RESOURCE = r"\bType[\"']?\s{0,9}:\s{0,40}[\"']?AWS::"
"""The declaration of a resource. CDK's metadata files repeat its type under other keys."""
_PROPERTY_FILES = ("server.properties", "")
_USER_DATA = _Format(
    phrase("format.provisioning-scripts"),
    "",
    (),
    outputs=(_PROPERTY_FILES, ("outputs", _JSON_FILE)),
    sets_up_machines=True,
)
_COMPOSE_TEMPLATE = _Format(
    phrase("format.compose-templates"),
    "",
    (r"^[\"']?services[\"']?:|^[ \t]{1,9}(?:environment|image):",),
    "docker compose -f RENDERED_FILE config",
)
_MANIFEST_TEMPLATE = replace(
    _COMPOSE_TEMPLATE,
    title=phrase("format.manifest-templates"),
    command="",
    way_out=phrase("input.render-and-pipe"),
)
_FORMATS = (
    _Format(
        phrase("format.puppet"),
        r"\.pp\Z",
        (
            r"(?:\b(?:class|include|contain|require)[\s{('\"]{1,20})[\w:]{0,99}"
            rf"kafka(?:::|_)(?:broker|server)(?!\w|::)|\bservice\s?\{{\s{{0,20}}{SERVICE}"
            r"|kafka-server-start|\bfile\s?\{[^\n]{0,99}/server\.properties",
        ),
        is_spread_over_files=True,
    ),
    _Format(
        phrase("format.chef"),
        r"(?:^|/)(?:recipes|resources|providers)/[^/]+\.rb\Z",
        (
            r"\binclude_recipe[ (][\"'](?:[\w-]{0,40}kafka(?:-cluster)?"
            r"(?:::(?:default|server|broker))?|confluent[\w-]{0,20}::kafka)[\"']"
            rf"|(?:service|systemd_unit)[ (]{SERVICE}|\bkafka_service\b|{BROKER}"
            r"|[\"'/]server\.properties",
        ),
        is_spread_over_files=True,
    ),
    _Format(
        phrase("format.salt"),
        r"\.sls\Z",
        (rf"{BROKER}|^kafka(?:[-_](?:service|server|broker))?:\s{{1,20}}service\.running",),
        is_spread_over_files=True,
    ),
    _Format(
        phrase("format.salt"),
        r"\.sls\Z",
        (rf"service\.running:\s{{1,20}}- name: {SERVICE}",),
        is_spread_over_files=True,
    ),
    _Format(
        phrase("format.nix"),
        r"\.nix\Z",
        (
            r"\bapache-kafka(?:\.enable = (?!false)| = (?:(?:lib\.)?mkIf [^{;]{1,99})?\{"
            r"(?!\s{0,99}enable = false))",
            r"\bservices\b",
        ),
        is_spread_over_files=True,
    ),
    _Format(
        phrase("format.nomad"),
        r"\.(?:nomad|hcl)(?:\.(?:j2|tpl|tmpl|tftpl))?\Z",
        (
            rf"{IMAGE}|{BROKER}",
            r"^[ \t]{0,9}job\s",
            rf"{BROKER}|\b(?:task|group) \"(?:kafka|broker|kafka[-_]broker)[-_\d]{{0,4}}\"",
        ),
    ),
    _Format(
        phrase("format.cdktf"),
        _PROGRAM,
        (_CONSTRUCTOR, r"(?i:cdktf)"),
        render_commands.cdktf_command(),
        "cdktf.json",
        outputs=(("terraform", r"cdktf\.out/"),),
    ),
    _Format(
        phrase("format.cdk"),
        _PROGRAM,
        (_CONSTRUCTOR, r"aws[-_]?cdk|Amazon\.CDK"),
        render_commands.CDK,
        "cdk.json",
        outputs=(("cloudformation", r"cdk\.out/"),),
    ),
    replace(
        _USER_DATA,
        path=_PROGRAM,
        markers=(RUNS_BROKER, _PULUMI_MACHINE, r"[pP]ulumi"),
        unless=_MANAGED_CONSTRUCTOR,
    ),
    replace(_USER_DATA, path=_PULUMI_YAML, markers=(RUNS_BROKER, _PULUMI_MACHINE)),
    _Format(
        phrase("format.pulumi"),
        _PROGRAM,
        (_CONSTRUCTOR, r"[pP]ulumi"),
        render_commands.PULUMI_PREVIEW,
        "Pulumi.yaml",
        outputs=(("pulumi", _JSON_FILE),),
    ),
    _Format(
        phrase("format.cdk8s"),
        _PROGRAM,
        (_CONSTRUCTOR, "cdk8s"),
        render_commands.CDK8S,
        "cdk8s.yaml",
    ),
    *_jsonnet_formats(r"\.jsonnet\Z", render_commands.JSONNET),
    *_jsonnet_formats(r"\.libsonnet\Z", render_commands.JSONNET_LIBRARY),
    *_with_brokers(_Format(phrase("format.cue"), r"\.cue\Z", (), render_commands.CUE)),
    *_with_brokers(_OPENSHIFT),
    replace(_OPENSHIFT, markers=(BROKER_SETTING, *_OPENSHIFT.markers)),
    replace(_OPENSHIFT, confirm=_has_broker_container),
    replace(
        _OPENSHIFT,
        markers=(rf"{_KIND_KEY}\"? ?: {{0,9}}[\"']?KafkaTopic\b", *_OPENSHIFT.markers),
        action=phrase("input.declares-topics"),
        unless="CustomResourceDefinition",
    ),
    _Format(
        phrase("format.ack-and-crossplane"),
        _YAML,
        (
            rf"{_KIND_KEY}: {{1,9}}[\"']?(?:Serverless)?Cluster\b",
            r"kafka\.(?:services\.k8s\.aws|aws\.(?:m\.)?(?:upbound|crossplane)\.io)/",
        ),
        way_out=phrase("input.use-live-msk"),
    ),
    _Format(
        phrase("format.other-product"),
        _YAML,
        (
            r"^kind: Redpanda\s|\bchart: [\"']?(?:redpanda/)?redpanda(?![\w/-])"
            r"|(?:redpandadata|vectorized)/redpanda(?![\w/-])",
            r"^(?:apiVersion|releases):",
            "redpanda",
        ),
        way_out=phrase("input.only-apache-kafka"),
        kind="skipped",
        action=phrase("input.runs", product="Redpanda"),
        unless="CustomResourceDefinition",
    ),
    _Format(
        phrase("format.event-hubs"),
        r"\.t(?:f|ofu)\Z",
        (r"\bsource {0,40}= \"[^\"\n]{0,200}event[_-]?hubs?(?:[_-]namespace)?[\"?/]", "(?i:kafka)"),
    ),
    _Format(
        phrase("format.terragrunt-charts"),
        r"(?:^|/)terragrunt\.hcl\Z",
        (CHART_ARGUMENT, r"\bsource {0,40}= \"(?:tfr:|git|https:)"),
        render_commands.KUBECTL_WORKLOADS,
    ),
    _Format(
        phrase("format.helm-tool"),
        _YAML,
        # Ansible, Skaffold, Fleet, Helmsman and K3s
        (
            CHART_ARGUMENT,
            r"\bchart_ref:|\bremoteChart:|^helm(?:Repos)?:|helm\.cattle\.io/",
            "hart",
        ),
        render_commands.KUBECTL_WORKLOADS,
    ),
    _Format(
        phrase("format.helm-commands"),
        _SCRIPT,
        (
            rf"helm (?:install|upgrade)\b{COMMAND_TEXT}\s"
            rf"(?!(?:helm|charts?)/)(?=\S{{1,99}}/){CHART}",
        ),
        render_commands.KUBECTL_WORKLOADS,
        unless=rf"kafka{COMMAND_TEXT}\s(?:-f|--values)\b|\s(?:-f|--values)\b{COMMAND_TEXT}kafka",
    ),
    _Format(
        phrase("format.bicep"),
        r"\.(?:bicep|json)\Z",
        (
            rf"{_KIND_KEY}\"?: ?[\"'](?i:kafka)[\"']|\bkafkaEnabled\"?: ?true",
            r"Microsoft\.(?:HDInsight/clusters|EventHub/namespaces)[@\"]",
        ),
    ),
    _Format(
        phrase("format.other-operator"),
        _YAML,
        (
            r"^kind: {1,9}[\"']?(?:Managed)?Kafka(?:Cluster)?\b",
            r"^apiVersion: {1,9}[\"']?(?:aiven\.io|kafka\.stackable\.tech|kubedb\.com"
            r"|managedkafka\.cnrm\.cloud\.google\.com|clusters\.instaclustr\.com)/",
            r"kind: {1,9}[\"']?(?:Managed)?Kafka",
        ),
    ),
    _Format(
        phrase("format.jikkou"),
        r"\.jinja2?\Z",
        (r"^kind: {1,9}[\"']?KafkaTopic", r"kafka\.jikkou\.io/"),
        "jikkou prepare -f {file}",
        action=phrase("input.declares-topics"),
    ),
    _Format(
        phrase("format.ecs"),
        r"\.json\Z",
        (BROKER, r"^\s{0,4}\"containerDefinitions\"", "containerDefinitions"),
    ),
    _Format(phrase("format.podman"), r"\.container\Z", (IMAGE,)),
    _Format(
        phrase("format.systemd"),
        r"[._-]service(?:\.(?:j2|erb|tpl|template))?\Z",
        (rf"kafka-server-start|{IMAGE}",),
        outputs=(_PROPERTY_FILES,),
    ),
    _Format(
        phrase("format.application-sets"),
        _YAML,
        (rf"\bchart[\"']?:\s*{CHART}", r"kind[\"']?:\s*[\"']?ApplicationSet\b"),
        render_commands.KUBECTL_WORKLOADS,
    ),
    _Format(
        phrase("format.kustomize-charts"),
        r"(?:^|/)(?:kustomization\.ya?ml|Kustomization)\Z",
        (r"\bhelmCharts[\"']?:", rf"\bname[\"']?:\s*{CHART}"),
        render_commands.KUSTOMIZE_WITH_HELM,
    ),
    _Format(
        phrase("format.terraform-manifests"),
        r"\.t(?:f|ofu)\Z",
        _STRIMZI,
        render_commands.KUBECTL,
    ),
    _Format(
        phrase("format.cloud-containers"),
        rf"\.t(?:f|ofu)\Z|{_CLOUD_TEMPLATE}",
        (
            BROKER_VARIABLE,
            rf"{_AWS_RESOURCE}ECS::TaskDefinition"
            r"|resource \"(?:aws_ecs_task_definition|docker_container"
            r"|azurerm_container_(?:app|group)|kubernetes_(?:stateful_set|deployment))",
        ),
    ),
    replace(_USER_DATA, path=_MACHINE_DEFINITION.pattern, markers=(RUNS_BROKER, _PROVISIONING)),
    replace(
        _USER_DATA,
        path=_CLOUD_TEMPLATE,
        markers=(
            RUNS_BROKER,
            _PROVISIONING,
            rf"{_AWS_RESOURCE}(?:EC2|AutoScaling)::|OS::Nova::|Microsoft\.Compute/|\"builders\"",
        ),
    ),
    replace(_USER_DATA, markers=(RUNS_BROKER, r"\n(?:runcmd|bootcmd|write_files):")),
    replace(
        _USER_DATA,
        path=SCRIPT_PATH,
        markers=(RUNS_BROKER,),
        confirm=_provisions_machine,
    ),
    _Format(phrase("format.resources-in-scripts"), _SCRIPT, _STRIMZI, render_commands.KUBECTL),
    _Format(
        phrase("format.ansible-images"),
        _YAML,
        (IMAGE, r"\bimage:\s*[\"']?\{\{", r"docker_container:"),
    ),
    _Format(
        phrase("format.ansible-images"),
        r"(?:^|/)(?:defaults|(?:\w+_)?vars)/.+\.ya?ml\Z",
        (IMAGE_REFERENCE,),
        kind="skipped",
    ),
    _Format(
        phrase("format.cp-ansible"),
        _YAML,
        (r"confluent\.(?:platform\.)?kafka_broker\b",),
        kind="skipped",
    ),
    _Format(
        phrase("format.dockerfiles"),
        r"(?:^|/)(?:Docker|Container)file(?:\.[\w.-]+)?\Z",
        (rf"^FROM\s[^\n]{{0,300}}{IMAGE}",),
        kind="skipped",
    ),
    _Format(
        phrase("format.installation-scripts"),
        r"\.(?:ba)?sh\Z",
        (RUNS_BROKER, r"\.properties"),
        outputs=(_PROPERTY_FILES,),
        confirm=_deploys_broker,
        is_script=True,
    ),
    _Format(
        phrase("format.scripts"),
        r"\.(?:ba)?sh\Z",
        (r"kafka-server-start(?:\.sh)?[\"']?\s+\S",),
        kind="skipped",
        is_script=True,
    ),
    _Format(
        phrase("format.docker-run"),
        _SCRIPT,
        (IMAGE, r"(?:docker|podman)\s+run\s", r"-e\s+KAFKA_"),
        kind="skipped",
        is_script=True,
    ),
)
_CLOUD_TITLES = (
    _USER_DATA.title,
    phrase("format.cdk"),
    phrase("format.cdktf"),
    phrase("format.pulumi"),
)
_COMMENT = regex(rb"(?m)^[ \t]*(?:#|//|/?\*).*")
_NODE_TEMPLATE = regex(r"\.(?:properties|ya?ml)\.\w+\Z")
_NOT_DEPLOYED = regex(r"(?:^|/)(?:__tests__|cdk\.out|\.gen)/|[._](?:test|spec|d)\.\w+\Z")
"""Unit tests and generated code."""


def claims(path: str, content: bytes) -> bool:
    """Return whether the file may deploy Kafka in an unsupported format."""
    if not _may_deploy(path, content):
        return False
    return any(form.matching_line(path, content) for form in _FORMATS)


def read(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Return the notices for the requested files."""
    reading = Reading()
    for file in files:
        if file.named:
            reading.notices.extend(_notices(_FORMATS, file.text, workspace))
    return reading


def sets_up_machine(text: Text, workspace: Workspace) -> bool:
    """Return whether a file is the script of a machine, or defines a machine with one."""
    content = text.plain.encode(errors="replace")
    for form in _FORMATS:
        if form.sets_up_machines and not form.confirm and form.matching_line(text.path, content):
            return True
    return _provisions_machine(text.path, workspace)


def is_loose_deployment(path: str, workspace: Workspace) -> bool:
    """Return whether a script deploys a broker, and no nearby machine or container runs it."""
    return _deploys_broker(path, workspace) and not any(_machine_definitions(path, workspace))


def machine_notice(
    name: str, script: str, stack: StackState, reason: Reason, origin: Origin
) -> Notice:
    """Return the notice for the machines called `name`, whose `script` is not read."""
    action = _SETS_UP_BROKER if _has_own_broker(Text("user-data.sh", script)) else _RUNS_KAFKA
    if not script:
        action = phrase("machine.may-run")
    problem = phrase("machine.unread", name=name, action=action, reason=reason)
    message = joined("; ", (problem, _OUTPUTS_ADVICE.get(stack.tool, _USE_LIVE)))
    starts_compose = _starts_compose(script.encode(errors="replace"))
    return Notice(
        "unreadable",
        origin.path,
        origin.line,
        message,
        deployment=stack.path,
        starts_compose=starts_compose,
    )


def is_unchecked_in_cloud(notice: Notice) -> bool:
    """Return whether a notice reports machines or a cloud program as not checked.

    Machines that start Compose do not count, because a Compose file may be that deployment.
    """
    if notice.kind != "unreadable" or not notice.deployment or notice.starts_compose:
        return False
    reason = notice.find("input.unread-format")
    if not reason:
        return bool(notice.find("machine.unread"))
    return reason.value("title") in _CLOUD_TITLES


def broker_template(text: Text) -> Notice | None:
    """Return the notice for a template that is not valid YAML, if it runs a broker."""
    is_manifest = _compiled("^apiVersion:").search(text.plain.encode(errors="replace"))
    template = _MANIFEST_TEMPLATE if is_manifest else _COMPOSE_TEMPLATE
    return next(iter(_notices(_with_brokers(template), text)), None)


def has_brokers(text: Text) -> bool:
    """Return whether text that cannot be parsed has a cluster resource or a broker's container."""
    return bool(_notices(_with_brokers(replace(_MANIFEST_TEMPLATE, markers=())), text))


def revise_notices(notices: Iterable[Notice], clusters: Sequence[Cluster]) -> Iterator[Notice]:
    """Yield the notices, except those of this reader about the sources of audited clusters."""
    forms: dict[Argument, _Format] = {form.title: form for form in _FORMATS}
    own: list[tuple[_Format, Notice]] = []
    of_machines: list[Notice] = []
    for notice in notices:
        reason = notice.find("input.unread-format")
        if reason and reason.value("title") in forms:
            own.append((forms[reason.value("title")], notice))
        elif notice.find("machine.unread"):
            of_machines.append(notice)
        else:
            yield notice

    of_machines = _without_repeats(of_machines, clusters)
    own = list(_without_evaluated(own, of_machines, clusters))
    own += [(_USER_DATA, notice) for notice in of_machines]
    remaining = list(_without_audited(own, clusters))
    for form, notice in remaining:
        if form.is_spread_over_files:
            paths = [other.path for other_form, other in remaining if other_form is form]
            notice = notice._replace(deployment=_common_directory(paths))
        yield notice


def _without_repeats(of_machines: Sequence[Notice], clusters: Sequence[Cluster]) -> list[Notice]:
    """Drop the notices of plans and states that withhold a script which the sources show."""
    withheld = [notice for notice in of_machines if notice.find("machine.may-run")]
    shown = [notice for notice in of_machines if notice not in withheld]
    directories = {notice.deployment for notice in shown}
    for cluster in clusters:
        if cluster.source.scripts:
            directories.update(stack.path for stack in cluster.source.stacks)
    return shown + [notice for notice in withheld if _directory(notice.path) not in directories]


def _without_evaluated(
    notices: Iterable[tuple[_Format, Notice]],
    of_machines: Sequence[Notice],
    clusters: Sequence[Cluster],
) -> Iterator[tuple[_Format, Notice]]:
    """Yield the notices, except those about scripts that the reader of machines has evaluated."""
    scripts = {notice.path for notice in of_machines}
    directories = {*map(_directory, scripts), *(notice.deployment for notice in of_machines)}
    for cluster in clusters:
        scripts |= cluster.source.scripts
        if cluster.source.scripts and cluster.source.reader == "terraform-json":
            directories.add(_directory(cluster.anchor.path))  # A plan supersedes its sources.

    for form, notice in notices:
        is_evaluated = (form.sets_up_machines or form.is_script) and notice.path in scripts
        is_in_stack = form.sets_up_machines and notice.deployment in directories
        if not is_evaluated and not is_in_stack:
            yield form, notice


def _directory(path: str) -> str:
    return posixpath.dirname(path) or "."


def _common_directory(paths: Iterable[str]) -> str:
    return "/".join(common_prefix([path.split("/")[:-1] for path in paths])) or "."


def _without_audited(
    notices: Iterable[tuple[_Format, Notice]], clusters: Sequence[Cluster]
) -> Iterator[tuple[_Format, Notice]]:
    inputs = {path for cluster in clusters if cluster.unit for path in cluster.unit.files}
    node_files = {node.anchor.path for cluster in clusters for node in cluster.nodes}
    for form, notice in notices:
        is_read = notice.path in node_files
        if is_read and _NODE_TEMPLATE.search(notice.path):
            continue  # a template of properties or of a Compose file that another reader evaluated
        if notice.path.startswith(tuple(_covered_directories(form, notice, clusters))):
            yield form, notice._replace(kind="skipped")  # the output may be incomplete or outdated
        elif notice.path not in inputs:
            yield form, notice


def _covered_directories(
    form: _Format, notice: Notice, clusters: Sequence[Cluster]
) -> Iterator[str]:
    for reader, pattern in form.outputs:
        if (reader, pattern) == _PROPERTY_FILES and notice.find(_SETS_UP_BROKER.key):
            continue
        paths = (
            path
            for cluster in clusters
            if cluster.source.reader == reader
            for path in cluster.files
        )
        yield from (path[: match.start()] for path in paths if (match := re.search(pattern, path)))


def _may_deploy(path: str, content: bytes) -> bool:
    is_test_or_generated = is_program(path) and _NOT_DEPLOYED.search(path)
    return has_keyword(content, KEYWORDS) and not is_test_or_generated


def _notices(
    forms: Iterable[_Format], text: Text, workspace: Workspace | None = None
) -> list[Notice]:
    """Return the notices of the first format that a file has."""
    content = text.plain.encode(errors="replace")
    return next(filter(None, (form.notices(text, content, workspace) for form in forms)), [])


TRAITS = Traits(revise_notices=revise_notices, claims_programs=True)
