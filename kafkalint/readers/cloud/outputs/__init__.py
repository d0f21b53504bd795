"""Reader for `terraform output -json` and `pulumi stack output --json`.

Reading them (docs/reference/outputs.md) takes three steps:

1. `descriptions` assigns the values (`identification`) and names (`names`, `collections`,
   `subjects`) of each file to its clusters, and joins the files.
2. `managed` and `self_managed` build a model from values, arguments and properties. `precedence`
   compares the names with that model, and keeps those that count.
3. `statements` adds them as settings and listeners. A self-managed cluster has one node, and its
   size in `Cluster.layout`. A switch that is on changes no value: like a declaration, it only
   decides an unknown requirement.

`Source.outputs` marks these clusters: linking drops one that other files describe, its files are
never quoted or edited, and it has no transition.
"""

import json
import posixpath
from collections.abc import Mapping

from kafkalint.core.regex import regex
from kafkalint.core.values import is_piped
from kafkalint.readers.cloud.outputs import vocabulary
from kafkalint.readers.interface import reader

NAME = "outputs"
STATE_COMMANDS = {"terraform": "terraform show -json", "pulumi": "pulumi stack export"}

_OBJECT = regex(rb'(?:\xef\xbb\xbf)?\s*+(?:<{7} .*+\s++)?\{\s*+(?:["}]|[<=]{7})')
"""The start of a JSON object, also within a merge conflict."""
_FIRST_TERRAFORM_OUTPUT = regex(rb'[^{]*+\{[^{]*+\{[^"{]*+"sensitive"')
_CLUSTER_MARKS = (b":kafka:", b".kafka", b".confluent.cloud", b"_broker_nodes", b"BrokerNodes")
_KEY = regex(rb'"([a-z][\w-]{2,80}+)"\s*+:')
_OTHER_FILES = (".tf.json", ".tofu.json", ".tfvars.json", ".backup")
_OTHER_FORMATS = (
    ("format_version",),  # terraform show
    ("terraform_version", "resources"),  # a state file
    ("terraform_version", "modules"),
    ("@module",),  # Terraform's log
    ("changeSummary",),  # pulumi preview
    ("version", "deployment"),  # pulumi stack export
    ("version", "checkpoint"),
    ("Resources",),  # CloudFormation
    ("Parameters",),
    ("kind", "items"),  # a list of Kubernetes resources
    ("tool", "findings"),  # kafkalint's reports
    ("version", "runs"),
)
"""The top-level keys of JSON documents that can mention a cluster, but are not outputs."""


def claims(path: str, content: bytes) -> bool:
    """Return whether a file can be outputs; `read` skips plain JSON that nobody asked for."""
    if not _OBJECT.match(content):
        return False
    may_have_cluster = any(mark in content for mark in _CLUSTER_MARKS) or _has_known_name(content)
    return may_have_cluster and bool(tool_of(path, content))


def _has_known_name(content: bytes) -> bool:
    if not vocabulary.may_be_about_kafka(content):
        return False
    keys = {key.decode() for key in _KEY.findall(content)}
    return vocabulary.has_known_name(keys)


def tool_of(path: str, content: bytes) -> str:
    """Return "terraform", "pulumi" for any plain JSON object, or "" if it cannot be outputs."""
    if not _OBJECT.match(content) or path.endswith(_OTHER_FILES):
        return ""
    try:
        document = json.loads(content)
        if is_from_terraform(document):
            return "terraform"
        if _is_other_format(document):
            return ""
        return "terraform" if has_envelopes(document) and is_named_as_outputs(path) else "pulumi"
    except ValueError, RecursionError:
        return _tool_of_invalid(path, content)


def _tool_of_invalid(path: str, content: bytes) -> str:
    if _FIRST_TERRAFORM_OUTPUT.match(content):
        return "terraform"
    is_saved = path.endswith(".json") and not is_piped(path) and is_named_as_outputs(path)
    is_log = b"}\n{" in content  # one object in each line
    return "pulumi" if is_saved and not is_log else ""


def is_named_as_outputs(path: str) -> bool:
    """Return whether plain JSON at this path is read without being requested."""
    return is_piped(path) or "output" in posixpath.basename(path).lower()


def is_from_terraform(document: Mapping[str, object]) -> bool:
    """Return whether every member has the envelope that Terraform puts around an output."""
    return bool(document) and all(
        _has_keys(output, "sensitive", "value") for output in document.values()
    )


def has_envelopes(document: Mapping[str, object]) -> bool:
    """Return whether every member has a `value`, as in the outputs that a state file holds."""
    return bool(document) and all(_has_keys(output, "value") for output in document.values())


def _is_other_format(document: Mapping[str, object]) -> bool:
    if any(_has_keys(document, *keys) for keys in _OTHER_FORMATS):
        return True
    steps = document.get("steps")  # pulumi preview
    if isinstance(steps, list) and all(isinstance(step, dict) for step in steps):
        return True
    if _is_compose_file(document) or _is_shortened_plan(document):
        return True
    if _has_keys(document.get("config", document), "connector.class"):
        return True
    return _has_keys(document, "apiVersion", "kind") or _holds_manifests(document)


def _is_shortened_plan(document: Mapping[str, object]) -> bool:
    values = document.get("planned_values", document.get("values"))
    return _has_keys(values, "root_module") or isinstance(document.get("resource_changes"), list)


def _is_compose_file(document: Mapping[str, object]) -> bool:
    services = document.get("services")
    if not isinstance(services, dict):
        return False
    return any(
        _has_keys(service, "image") or _has_keys(service, "build") for service in services.values()
    )


def _holds_manifests(data: object) -> bool:
    """Return whether the data is a manifest, or a tree of them as jsonnet prints it."""
    if _has_keys(data, "apiVersion", "kind", "metadata"):
        return True
    members = list(data.values()) if isinstance(data, dict) else data
    if not isinstance(members, list) or any(isinstance(member, str) for member in members):
        return False
    return any(map(_holds_manifests, members))


def _has_keys(data: object, *keys: str) -> bool:
    return isinstance(data, dict) and all(key in data for key in keys)


read = reader("kafkalint.readers.cloud.outputs.stacks")
