"""Notices for files that deploy Kafka in an unsupported format."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from kafkalint.core.notices import Notice
from kafkalint.core.regex import regex
from kafkalint.readers.interface import Reading
from kafkalint.syntax.escapes import has_keyword
from kafkalint.workspace.exclusion import is_program

if TYPE_CHECKING:
    from kafkalint.model import Cluster
    from kafkalint.readers.interface import SourceFile, Workspace

NAME = "unread forms"


@dataclass(frozen=True)
class _Format:
    """A way to deploy Kafka that no reader evaluates.

    Attributes:
        title: Its name in the plural.
        path: The pattern of its paths.
        markers: Patterns that must all occur outside comments. The first locates the notice.
            The last is searched first, which is fastest if it begins with a rare literal.
        kind: "skipped" for files that usually only help to run a cluster described elsewhere.
        outputs: Readers with a path pattern for the files that describe the same cluster. They
            cover the sources below the directory that precedes the match.
    """

    title: str
    path: str
    markers: tuple[str, ...]
    way_out: str = "use `kafkalint live`"
    kind: str = "unreadable"
    outputs: tuple[tuple[str, str], ...] = ()
    action: str = "runs Kafka"

    @property
    def message(self) -> str:
        return f"{self.action}, but {self.title} are not read; {self.way_out}"


_YAML = r"\.ya?ml\Z"
_SCRIPT = r"\.(?:ba)?sh\Z|(?:^|/)(?:Makefile|justfile)\Z"
_PROGRAM = r"\.(?:ts|[cm]?js|py|go|java|kt|cs)\Z"

_IMAGE = (
    r"(?<![\w-])(?:cp-(?:enterprise-)?kafka|cp-server"
    r"|(?:apache|bitnami\w{0,10}|wurstmeister|strimzi)/kafka)(?![\w/-])"
)
_CHART = r"[\"']?(?:kafka|cp-helm-charts|cp-kafka)(?![\w-])"
_BROKER = (
    r"kafka-server-start|\bKAFKA_(?:CFG_)?(?:ADVERTISED_LISTENERS|PROCESS_ROLES)\b"
    r"|(?i:kafka)[^\n]{0,99}(?<![\w.-])server\.properties"
)
_SERVICE = r"[\"']?(?:confluent-)?kafka(?:-server|-broker)?(?![\w-])"
_STRIMZI = (r"\b[kK]ind\b[\"']?\s{0,99}[=:] {0,9}[\"']?Kafka\b", r"kafka\.strimzi\.io/")
_CONSTRUCTOR = (
    r"(?:(?i:msk(?:_?alpha)?|managedkafka)\.(?:New)?(?:Cfn)?(?:Serverless)?Cluster"
    r"|\b(?:New)?Msk(?:Serverless)?Cluster"
    r"|(?i:confluent(?:cloud)?|hdinsight)\.(?:New)?KafkaCluster|(?i:aiven)\.(?:New)?Kafka)"
    r"(?:\(|\.Builder)"
    r"|\b(?i:broker_?node_?group_?info|number_?of_?broker_?nodes)[ ]?[:=(]|\bKafkaVersion\.(?:V|of)"
    r"|\bCfnServerlessCluster(?:\(|\.Builder)|\.KafkaSpecKafkaArgs\b"
    r"|\b[kK]ind[\"']? ?[=:] {0,20}(?:pulumi\.String\()?[\"']Kafka[\"']"
    r"|\b[cC]hart ?[=:] {0,20}(?:pulumi\.String\()?[\"'](?:[\w:./-]{0,99}/)?kafka[\"']"
    rf"|{_BROKER}"
)
_PIPE = "pipe the manifests to `kafkalint check --stdin-filename kafka.yaml -`"

_FORMATS = (
    _Format(
        "Puppet manifests",
        r"\.pp\Z",
        (
            r"(?:\b(?:class|include|contain|require)[\s{('\"]{1,20})[\w:]{0,99}"
            rf"kafka(?:::|_)(?:broker|server)(?!\w|::)|\bservice\s?\{{\s{{0,20}}{_SERVICE}"
            r"|kafka-server-start|\bfile\s?\{[^\n]{0,99}/server\.properties",
        ),
    ),
    _Format(
        "Chef recipes",
        r"(?:^|/)(?:recipes|resources|providers)/[^/]+\.rb\Z",
        (
            r"\binclude_recipe[ (][\"'](?:[\w-]{0,40}kafka(?:-cluster)?"
            r"(?:::(?:default|server|broker))?|confluent[\w-]{0,20}::kafka)[\"']"
            rf"|(?:service|systemd_unit)[ (]{_SERVICE}|\bkafka_service\b|{_BROKER}"
            r"|[\"'/]server\.properties",
        ),
    ),
    _Format(
        "Salt states",
        r"\.sls\Z",
        (rf"{_BROKER}|^kafka(?:[-_](?:service|server|broker))?:\s{{1,20}}service\.running",),
    ),
    _Format("Salt states", r"\.sls\Z", (rf"service\.running:\s{{1,20}}- name: {_SERVICE}",)),
    _Format(
        "Nix modules",
        r"\.nix\Z",
        (
            r"\bapache-kafka(?:\.enable = (?!false)| = (?:(?:lib\.)?mkIf [^{;]{1,99})?\{"
            r"(?!\s{0,99}enable = false))",
            r"\bservices\b",
        ),
    ),
    _Format(
        "Nomad jobs",
        r"\.(?:nomad|hcl)(?:\.(?:j2|tpl|tmpl|tftpl))?\Z",
        (
            rf"{_IMAGE}|{_BROKER}",
            r"^[ \t]{0,9}job\s",
            rf"{_BROKER}|\b(?:task|group) \"(?:kafka|broker|kafka[-_]broker)[-_\d]{{0,4}}\"",
        ),
    ),
    _Format(
        "CDK for Terraform programs",
        _PROGRAM,
        (_CONSTRUCTOR, r"(?i:cdktf)"),
        "run `cdktf synth` and check cdktf.out",
        outputs=(("terraform", r"cdktf\.out/"),),
    ),
    _Format(
        "CDK programs",
        _PROGRAM,
        (_CONSTRUCTOR, r"aws[-_]?cdk|Amazon\.CDK"),
        "run `cdk synth` and check cdk.out",
        outputs=(("cloudformation", r"cdk\.out/"),),
    ),
    _Format(
        "Pulumi programs",
        _PROGRAM,
        (_CONSTRUCTOR, r"[pP]ulumi"),
        "check the output of `pulumi preview --json`, or use `kafkalint live`",
        outputs=(("pulumi", r"(?<![^/])[^/]*\.json\Z"),),
    ),
    _Format("cdk8s programs", _PROGRAM, (_CONSTRUCTOR, "cdk8s"), _PIPE),
    _Format("Jsonnet and CUE files", r"\.(?:jsonnet|libsonnet|cue)\Z", _STRIMZI, _PIPE),
    _Format(
        "Bicep and ARM templates",
        r"\.(?:bicep|json)\Z",
        (
            r"\bkind\"?: ?[\"'](?i:kafka)[\"']|\bkafkaEnabled\"?: ?true",
            r"Microsoft\.(?:HDInsight/clusters|EventHub/namespaces)[@\"]",
        ),
    ),
    _Format(
        "the resources of this operator",
        _YAML,
        (
            r"^kind: {1,9}[\"']?(?:Managed)?Kafka(?:Cluster)?\b",
            r"^apiVersion: {1,9}[\"']?(?:aiven\.io|kafka\.stackable\.tech|kubedb\.com"
            r"|managedkafka\.cnrm\.cloud\.google\.com|clusters\.instaclustr\.com)/",
            r"kind: {1,9}[\"']?(?:Managed)?Kafka",
        ),
    ),
    _Format(
        "Jikkou templates",
        r"\.jinja2?\Z",
        (r"^kind: {1,9}[\"']?KafkaTopic", r"kafka\.jikkou\.io/"),
        "check the output of `jikkou prepare`",
        action="declares topics",
    ),
    _Format(
        "ECS task definitions",
        r"\.json\Z",
        (_BROKER, r"^\s{0,4}\"containerDefinitions\"", "containerDefinitions"),
    ),
    _Format("Podman units", r"\.container\Z", (_IMAGE,)),
    _Format(
        "systemd units without their property files",
        r"[._-]service(?:\.(?:j2|erb|tpl|template))?\Z",
        (rf"kafka-server-start|{_IMAGE}",),
        outputs=(("server.properties", ""),),
    ),
    _Format(
        "charts of Argo CD ApplicationSets",
        _YAML,
        (rf"\bchart[\"']?:\s*{_CHART}", r"kind[\"']?:\s*[\"']?ApplicationSet\b"),
        _PIPE,
    ),
    _Format(
        "Kustomize's helmCharts",
        r"(?:^|/)(?:kustomization\.ya?ml|Kustomization)\Z",
        (r"\bhelmCharts[\"']?:", rf"\bname[\"']?:\s*{_CHART}"),
        _PIPE,
    ),
    _Format("Kubernetes manifests within Terraform", r"\.t(?:f|ofu)\Z", _STRIMZI, _PIPE),
    _Format("resources in scripts", _SCRIPT, _STRIMZI, _PIPE),
    _Format(
        "images in variables of Ansible",
        _YAML,
        (_IMAGE, r"\bimage:\s*[\"']?\{\{", r"docker_container:"),
    ),
    _Format(
        "Ansible files", r"(?:^|/)(?:defaults|(?:\w+_)?vars)/.+\.ya?ml\Z", (_IMAGE,), kind="skipped"
    ),
    _Format("Ansible files", _YAML, (r"confluent\.(?:platform\.)?kafka_broker\b",), kind="skipped"),
    _Format(
        "Dockerfiles",
        r"(?:^|/)(?:Docker|Container)file(?:\.[\w.-]+)?\Z",
        (rf"^FROM\s[^\n]{{0,300}}{_IMAGE}",),
        kind="skipped",
    ),
    _Format(
        "scripts", r"\.(?:ba)?sh\Z", (r"kafka-server-start(?:\.sh)?[\"']?\s+\S",), kind="skipped"
    ),
    _Format(
        "scripts with docker run",
        _SCRIPT,
        (_IMAGE, r"(?:docker|podman)\s+run\s", r"-e\s+KAFKA_"),
        kind="skipped",
    ),
)
_PATTERNS = tuple(
    (form, regex(form.path), [regex(marker.encode(), re.MULTILINE) for marker in form.markers])
    for form in _FORMATS
)
_KEYWORDS = (b"kafka", b"msk", b"cp-server", b"cp-helm-charts")
_COMMENT = regex(rb"(?m)^[ \t]*(?:#|//|/?\*).*")
_NOT_DEPLOYED = regex(r"(?:^|/)(?:__tests__|cdk\.out|\.gen)/|[._](?:test|spec|d)\.\w+\Z")
"""Unit tests and generated code."""


def claims(path: str, content: bytes) -> bool:
    """Return whether the file deploys Kafka in an unsupported format."""
    return _notice(path, content) is not None


def read(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Return a notice for each requested file."""
    notices = (
        _notice(file.path, file.text.plain.encode(errors="replace")) for file in files if file.named
    )
    return Reading(notices=[notice for notice in notices if notice])


def without_audited(notices: Iterable[Notice], clusters: Sequence[Cluster]) -> Iterator[Notice]:
    """Yield the notices, except those of this reader about the sources of audited clusters."""
    forms = {form.message: form for form in _FORMATS}
    inputs = {path for cluster in clusters if cluster.unit for path in cluster.unit.files}
    for notice in notices:
        form = forms.get(notice.message)
        if form is None:
            yield notice
        elif notice.path.startswith(tuple(_covered_directories(form, clusters))):
            yield notice._replace(kind="skipped")  # the output may be incomplete or outdated
        elif notice.path not in inputs:
            yield notice


def _covered_directories(form: _Format, clusters: Sequence[Cluster]) -> Iterator[str]:
    for reader, pattern in form.outputs:
        paths = (path for cluster in clusters if cluster.reader == reader for path in cluster.files)
        yield from (path[: match.start()] for path in paths if (match := re.search(pattern, path)))


def _notice(path: str, content: bytes) -> Notice | None:
    if not has_keyword(content, _KEYWORDS):
        return None
    if is_program(path) and _NOT_DEPLOYED.search(path):
        return None
    for form, name, markers in _PATTERNS:
        if name.search(path) and all(marker.search(content) for marker in reversed(markers)):
            code = _COMMENT.sub(b"", content)
            first, *others = (marker.search(code) for marker in markers)
            if first and all(others):
                line = code.count(b"\n", 0, first.start()) + 1
                return Notice(form.kind, path, line, form.message)
    return None
