"""Ensembles from the ZooKeeper files that no deployment uses."""

from collections.abc import Sequence
from dataclasses import replace

from kafkalint.core.errors import InputError, UnreadableError
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import absent
from kafkalint.interpreters.property_files.zookeeper_keys import is_zookeeper, may_be_zookeeper
from kafkalint.interpreters.server_files import file_grouping
from kafkalint.interpreters.server_files.host_files import HostFiles
from kafkalint.interpreters.server_files.zookeeper import Server, read_server
from kafkalint.interpreters.systemd import zookeeper_directives
from kafkalint.model import Cluster, Gaps, Source
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.syntax import failures
from kafkalint.workspace.access import Workspace


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Build a cluster without brokers for each ensemble that the files configure."""
    reading = Reading()
    servers = []
    for file in files:
        if not may_be_zookeeper(file.path, file.text.content.encode(errors="replace")):
            continue
        try:
            server = read_server(file.text, workspace)
        except InputError as problem:
            notice = Notice("unreadable", file.path, problem.line, problem.reason)
            if "zoo" in file.path.rsplit("/", 1)[-1].lower():
                reading.notices.append(notice)
                if not isinstance(problem, UnreadableError):
                    failures.report(file.text, problem)
            continue
        if is_zookeeper(file.path, server.file.settings):
            servers.append(server)
            reading.consumed.update(server.files[1:])
    included = {path for server in servers for path in server.file.included}
    servers = [server for server in servers if server.path not in included]
    host_files = HostFiles(workspace)
    reading.clusters.extend(
        _ensemble(group, host_files) for group in file_grouping.grouped(servers)
    )
    return reading


def _ensemble(servers: Sequence[Server], host_files: HostFiles) -> Cluster:
    name, names = file_grouping.names(servers)
    shared_ids = file_grouping.duplicate_ids(servers)
    nodes = []
    for server, label in zip(servers, names, strict=True):
        directives = zookeeper_directives(host_files.units_near(server.path))
        node = replace(server.node(label), directives=directives)
        # The `server.N` line of a shared ID has the host of at most one of these servers.
        nodes.append(replace(node, host=absent(node.anchor)) if server.id in shared_ids else node)
    return Cluster(
        name=name,
        anchor=nodes[0].anchor,
        id=name,
        unit=servers[0].file.unit,
        source=Source(other_products=servers[0].file.other_products),
        nodes=tuple(nodes),
        gaps=Gaps(unknown_nodes_reason=_unknown_nodes_reason(servers)),
        files=tuple(path for server in servers for path in server.files),
    )


def _unknown_nodes_reason(servers: Sequence[Server]) -> Reason:
    if servers[0].file.is_rendered:
        return phrase("template.server-count")
    if len(servers[0].peers) <= len(servers):
        return NO_REASON
    return phrase("quorum.some-servers", count=len(servers), total=len(servers[0].peers))
