"""Clusters from files of outputs, each with the commands that show the rest of it."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence

from kafkalint.core import render_commands
from kafkalint.core.errors import InputError
from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.notices import Notice
from kafkalint.core.record import replace
from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.knowledge.platforms import platform
from kafkalint.model import Cluster
from kafkalint.model.managed import Outputs
from kafkalint.readers.cloud import json_documents, outputs, platforms
from kafkalint.readers.cloud.outputs import resources
from kafkalint.readers.cloud.outputs.document import ATTRIBUTE_NAME, Document, KeyPath, parse
from kafkalint.readers.cloud.outputs.identification import (
    Identified,
    Kind,
    Mention,
    identify,
    subject_of,
)
from kafkalint.readers.cloud.resource import Resource, Stack, walk_values
from kafkalint.readers.cloud.typed_arguments import read_settings
from kafkalint.readers.interface import Reading, SourceFile, Workspace

_HOSTS = (Kind.MSK_HOST, Kind.SERVERLESS_HOST, Kind.CONFLUENT_HOST)
_REST_PORT = 443
_ONLY_TARGETS = regex(r"arn:[\w:/-]+|(?:(?:\w+://)?[\w.-]++:\d++,?)+")


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Load the clusters that outputs identify, with notices for unreadable files."""
    reading = Reading()
    for file in files:
        try:
            reading.add(_read_file(file, workspace))
        except InputError as problem:
            reading.notices.append(Notice("unreadable", file.path, problem.line, problem.text))
        except BudgetExceeded as problem:
            reading.cut_short(file.path, str(problem))
    return reading


def _read_file(file: SourceFile, workspace: Workspace) -> Reading:
    is_terraform = outputs.is_from_terraform(json_documents.load(file.text))
    is_requested = file.path in workspace.named_files or outputs.is_named_as_outputs(file.path)
    if not is_terraform and not is_requested:
        return Reading()
    document = parse(file.text, has_envelopes=is_terraform)
    tool = "terraform" if is_terraform else "pulumi"
    clusters = list(_clusters(file.path, document, tool, workspace))
    return Reading(clusters, consumed={file.path} if clusters else set())


def _clusters(path: str, document: Document, tool: str, workspace: Workspace) -> Iterator[Cluster]:
    public = {value.data for value in _texts(document[()]) if not value.sensitive}
    for identified, objects in _objects_by_cluster(document).items():
        resource, *parts = resources.build(identified, objects, document)
        for part in (resource, *parts):
            workspace.concealed.update(set(_sensitive_texts(part)) - public)
        names = _names(identified, resource)
        resource = _named(resource, names)
        stack = Stack(path, resource.anchor, (resource, *parts), (path,), resources.OMITTED)
        source = Outputs(
            tool,
            state_command=render_commands.pipeline(outputs.STATE_COMMANDS[tool]),
            live_command=f"kafkalint live {_live_options(identified, resource)}",
            cluster_name=names[0].data if names else "",
            is_name_from_host=identified.first.kind is Kind.MSK_HOST,
        )
        for cluster in platforms.clusters(stack).clusters:
            yield replace(cluster, source=replace(cluster.source, outputs=source))


def _texts(value: Value[object]) -> Iterator[Value[str]]:
    return (inner for inner in walk_values(value) if isinstance(inner.data, str))


def _sensitive_texts(resource: Resource) -> Iterator[str]:
    """Yield the sensitive arguments, and the parts of properties that a message can quote."""
    yield from (value.data for value in _texts(Value(resource.arguments)) if value.sensitive)
    properties = resource.value("server_properties")
    if not any(value.sensitive for value in walk_values(properties)):
        return
    for key, value in read_settings(properties, "server_properties").settings.items():
        yield value.data
        if key not in platform("msk").keys:
            yield key


def _objects_by_cluster(document: Document) -> dict[Identified, list[KeyPath]]:
    """Return the objects that describe each cluster, the innermost first."""
    clusters = identify(document)
    objects: dict[Identified, list[KeyPath]] = {cluster: [] for cluster in clusters}
    msk = [cluster for cluster in clusters if cluster.first.kind is not Kind.CONFLUENT_HOST]
    for path in sorted(document, key=len, reverse=True):
        if not isinstance(document[path].data, dict):
            continue
        # All arguments that count at the top level are those of MSK.
        if subject := subject_of(path, clusters if path else msk):
            objects[subject].append(path)
    for cluster, paths in objects.items():  # Objects that only lie beside it come last.
        paths.sort(key=cluster.enclosing.__contains__, reverse=True)
    return objects


def _names(cluster: Identified, resource: Resource) -> list[Value[str]]:
    """Return the names that the outputs give to a cluster, the most exact first."""
    names = [mention.value.with_data(mention.name) for mention in cluster.mentions if mention.name]
    display_name = resource.value("display_name")
    if cluster.first.kind is Kind.CONFLUENT_HOST and isinstance(display_name.data, str):
        names.insert(0, display_name)
    return names


def _named(resource: Resource, names: Sequence[Value[str]]) -> Resource:
    """Name a resource. If all names are sensitive, reports use the name of its output."""
    arguments = dict(resource.arguments)
    arguments.pop("cluster_name", None)
    arguments.pop("display_name", None)
    for name in names:
        if not name.sensitive:
            arguments |= {"cluster_name": name, "display_name": name}
            return replace(resource, address=name.data, arguments=arguments)
    if names:
        return replace(resource, arguments=arguments)
    enclosing_object = resource.address.rpartition(".")[0]
    return replace(resource, address=enclosing_object or "msk", arguments=arguments)


def _live_options(cluster: Identified, resource: Resource) -> str:
    if arn := _shell_word(cluster.of_kind(Kind.ARN)):
        return f"--msk {arn}"
    hosts = [host for host in cluster.of_kind(*_HOSTS) if host.port not in (0, _REST_PORT)]
    if resource.endpoints.plaintext:
        plaintext = [host for host in hosts if host.port in resources.PLAINTEXT_PORTS]
        return f"--bootstrap {_shell_word(plaintext) or 'HOST:PORT'}"
    if hosts or cluster.first.kind is Kind.CONFLUENT_HOST:
        return f"--bootstrap {_shell_word(hosts) or 'HOST:PORT'} --command-config client.properties"
    return "--msk ARN"


def _shell_word(mentions: Sequence[Mention]) -> str:
    """Return an ARN or address, a command substitution if all are sensitive, or ""."""
    for mention in mentions:
        if not mention.value.sensitive:
            return mention.text
    for mention in sorted(mentions, key=lambda mention: len(mention.path)):
        is_safe = all(ATTRIBUTE_NAME.fullmatch(str(step)) for step in mention.path)
        if not is_safe or not _ONLY_TARGETS.fullmatch(str(mention.value.data)):
            continue
        name, *steps = mention.path
        if not steps:
            return f"$(terraform output -raw {name})"
        query = "".join(json.dumps([step]) for step in steps)
        return f"$(terraform output -json {name} | jq -r '.{query}')"
    return ""
