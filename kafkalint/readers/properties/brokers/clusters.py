"""Clusters from the broker and controller files that no deployment uses."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import chain
from posixpath import basename

from kafkalint.core.graphs import connected_components
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.interpreters.commands import is_illustration
from kafkalint.interpreters.property_files import broker_keys
from kafkalint.interpreters.server_files import file_grouping
from kafkalint.interpreters.server_files.brokers import (
    MAX_NODES,
    BrokerFile,
    NearbyZooKeeper,
    broker_files,
    cluster,
)
from kafkalint.interpreters.server_files.file_grouping import mask_numbers
from kafkalint.interpreters.server_files.host_files import HostFiles
from kafkalint.knowledge.upgrade_steps import MIGRATION_KEY
from kafkalint.readers.ansible.host_services import RoleServices
from kafkalint.readers.ansible.playbooks import installing_playbook
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.readers.properties.brokers.msk_uploads import MskUploads
from kafkalint.readers.properties.clients import services
from kafkalint.syntax.comments import without_comments
from kafkalint.workspace import file_search
from kafkalint.workspace.access import Workspace, read_or_none

_IN_ROLE = regex(r"(?<![^/])(?:files|templates)/")
_SOURCE = regex(r"""\bsrc(?:=|: +)["']?([\w./-]+)""")
_COPY_ENDING = regex(
    r"(?i)\.properties[._-](?:ref(?:erence)?|orig(?:inal)?|ba?k|backup|bkp|old|saved?|copy|sample"
    r"|example|dist|defaults?|rpm(?:new|save)|dpkg-\w+|20\d\d-?\d\d)[\d._-]*\Z"
)


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Parse broker and controller files and group them into clusters."""
    reading = Reading()
    members: list[BrokerFile] = []
    for file in files:
        content = file.text.content.encode(errors="replace")
        if not broker_keys.may_be_broker(file.path, content):
            continue
        if template := _replacing_template(file.path, workspace):
            message = phrase("ansible.replaced-by-template", template=template)
            reading.notices.append(Notice("skipped", file.path, 0, message))
        else:
            members += broker_files(file.path, file.text, workspace, reading.notices)
    included = {path for member in members for path in member.file.included}
    members = [member for member in members if member.path not in included]
    members = list(_without_msk_uploads(members, workspace, reading.notices))
    members = list(_without_unused_copies(members, workspace, reading.notices))
    reading.consumed.update(included)
    nearby_zookeeper = NearbyZooKeeper(members, workspace)
    host = HostFiles(workspace)
    roles = RoleServices(workspace, host)
    groups = _with_earlier_voters_joined(_with_templates_joined(file_grouping.grouped(members)))
    for group in _with_unresolved_joined(_with_migrating_controllers_joined(groups)):
        if len(group) > MAX_NODES:
            message = phrase("limit.first-nodes-of-cluster", limit=MAX_NODES)
            reading.notices.append(Notice("unreadable", group[MAX_NODES].path, 0, message))
            del group[MAX_NODES:]
        ensemble = nearby_zookeeper.local_zookeeper(group)
        programs = [*services.services((member.directory for member in group), workspace)]
        task_services = roles.attach(group)
        built = cluster(group, ensemble, host, [*programs, *task_services])
        find_playbook = partial(installing_playbook, [member.path for member in group], workspace)
        surroundings = replace(built.surroundings, find_playbook=find_playbook)
        reading.clusters.append(replace(built, surroundings=surroundings))
        reading.consumed.update(path for node in ensemble for path in node.files)
        reading.consumed.update(program.anchor.path for program in programs)
    reading.consumed.update(host.units())
    return reading


def _without_unused_copies(
    members: Sequence[BrokerFile], workspace: Workspace, notices: list[Notice]
) -> Iterator[BrokerFile]:
    for member in members:
        if _is_unused_copy(member, workspace):
            notices.append(Notice("skipped", member.path, 0, phrase("input.unused-copy")))
        else:
            yield member


def _is_unused_copy(member: BrokerFile, workspace: Workspace) -> bool:
    """Return whether a file is named as a copy, such as server.properties.ref, and has no use.

    Kafka starts with any name, so another ending may be that of a site or a node.
    """
    if not _COPY_ENDING.search(member.path) or member.path in workspace.named_files:
        return False

    name = basename(member.path)
    top = file_search.repository_root(member.path, workspace)
    for path in workspace.below(top):
        may_use = path != member.path and not is_illustration(path, member.path)
        if may_use and file_search.mentions(path, partial(_has_in_code, name), workspace):
            return False
    return not installing_playbook([member.path], workspace)


def _has_in_code(name: str, text: str) -> bool:
    return name in text and name in without_comments(text)


def _without_msk_uploads(
    members: Iterable[BrokerFile], workspace: Workspace, notices: list[Notice]
) -> Iterator[BrokerFile]:
    uploads = MskUploads(workspace)
    for member in members:
        if uploader := uploads.uploader(member.file):
            cause = phrase("input.uploaded-to-msk", path=uploader)
        elif stack := uploads.stack(member.file):
            cause = phrase("input.beside-msk", path=stack)
        else:
            yield member
            continue
        message = phrase("input.not-checked-as-broker", cause=cause)
        notices.append(Notice("skipped", member.path, 0, message))


def _with_templates_joined(groups: list[list[BrokerFile]]) -> list[list[BrokerFile]]:
    """Join the templates of an Ansible role that have the same quorum text.

    Templates for the same ID, or without one for the same process.roles, are alternatives,
    such as one with TLS and one without. Nothing shows which is used, so they stay apart.
    """
    joined = []
    for linked in connected_components(groups, lambda group: group[0].role_links()):
        members = list(chain.from_iterable(linked))
        identities = {member.id or member.file.text("process.roles") for member in members}
        if len(identities) == len(members):
            joined.append(members)
        else:
            joined.extend(linked)
    return joined


def _with_earlier_voters_joined(groups: list[list[BrokerFile]]) -> list[list[BrokerFile]]:
    """Join the files of a quorum that is growing, whose first nodes still list fewer voters."""
    dynamic = [group for group in groups if group[0].bootstrap and not group[0].peers]
    kept = []
    for group in groups:
        matches = [later for later in dynamic if _is_grown_from(later, group)]
        if len(matches) == 1:
            matches[0][:0] = group
            group.clear()
        else:
            kept.append(group)
    return kept


def _is_grown_from(later: Sequence[BrokerFile], earlier: Sequence[BrokerFile]) -> bool:
    """Return whether adjacent files are for other nodes, which list these voters and more."""
    if not later or not earlier[0].controllers:
        return False
    ids = [member.id for member in (*earlier, *later)]
    if not earlier[0].controllers < later[0].controllers or len({*ids} - {""}) < len(ids):
        return False
    is_numbered = mask_numbers(earlier[0].path) == mask_numbers(later[0].path)
    return is_numbered or (len(later) > 1 and earlier[0].is_sibling(later[0]))


def _with_migrating_controllers_joined(groups: list[list[BrokerFile]]) -> list[list[BrokerFile]]:
    """Add controllers in migration mode to the only brokers of their ZooKeeper, whatever the ID."""
    migrating = [group for group in groups if all(map(_is_migrating_controller, group))]
    kept = [group for group in groups if group not in migrating]
    broker_groups = [group for group in kept if not any(map(_is_controller, group))]
    for controllers in migrating:
        zookeeper = controllers[0].zookeeper
        matches = [
            group for group in broker_groups if any(file.zookeeper == zookeeper for file in group)
        ]
        has_alternative = sum(group[0].zookeeper == zookeeper for group in migrating) > 1
        if zookeeper and len(matches) == 1 and not has_alternative:
            matches[0].extend(controllers)
        else:
            kept.append(controllers)
    return kept


def _is_controller(member: BrokerFile) -> bool:
    return "controller" in member.file.text("process.roles")


def _is_migrating_controller(member: BrokerFile) -> bool:
    return _is_controller(member) and member.file.text(MIGRATION_KEY).lower() == "true"


def _with_unresolved_joined(groups: list[list[BrokerFile]]) -> list[list[BrokerFile]]:
    """Add each lone file whose ID or quorum is unresolved to the only cluster that it fits."""
    clusters = [group for group in groups if len(group) > 1]
    kept = []
    for group in groups:
        candidates = clusters if len(group) == 1 and group[0].is_unresolved else []
        matches = list(filter(group[0].may_join, candidates))
        if len(matches) == 1:
            matches[0].extend(group)
        else:
            kept.append(group)
    return kept


def _replacing_template(path: str, workspace: Workspace) -> str:
    """Return the template that the tasks of a role use instead of its static file, or ""."""
    match = _IN_ROLE.search(path)
    if match is None:
        return ""
    role = path[: match.start()]
    name = basename(path)
    tasks = filter(None, (read_or_none(workspace, task) for task in workspace.list(f"{role}tasks")))
    sources = {basename(source) for task in tasks for source in _SOURCE.findall(task.code)}
    return f"{name}.j2" if f"{name}.j2" in sources and name not in sources else ""
