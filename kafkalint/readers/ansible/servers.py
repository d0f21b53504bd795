"""Clusters built from Ansible inventories, with one node for each server on each host."""

from collections.abc import Collection, Hashable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from posixpath import basename, dirname, splitext
from typing import Literal, NamedTuple

from kafkalint.core import shell_words
from kafkalint.core.errors import InputError, LimitExceeded, SyntaxProblem
from kafkalint.core.graphs import connected_components
from kafkalint.core.hosts import is_local, is_loopback, is_same_host
from kafkalint.core.notices import NO_CLUSTER, Notice
from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import absent, known, unknown
from kafkalint.interpreters.jinja.ansible_files import is_inventory, is_server_template
from kafkalint.interpreters.jinja.ansible_projects import Projects
from kafkalint.interpreters.jinja.ansible_tasks import EDITS, Step
from kafkalint.interpreters.jinja.variables import definitions
from kafkalint.interpreters.property_files.broker_keys import classify
from kafkalint.interpreters.property_files.file import PropertyFile
from kafkalint.interpreters.property_files.recognition import is_named_properties
from kafkalint.interpreters.property_files.zookeeper_keys import is_zookeeper
from kafkalint.interpreters.server_files.brokers import MAX_NODES, BrokerFile, surroundings_of
from kafkalint.interpreters.server_files.host_files import HostFiles
from kafkalint.interpreters.server_files.zookeeper import Server
from kafkalint.interpreters.systemd import zookeeper_directives
from kafkalint.model import Cluster, Gaps, Node, Source, Unit, addresses
from kafkalint.model.addresses import Address, first_host, zookeeper_server
from kafkalint.model.target import DeploymentTarget
from kafkalint.readers.ansible import confluent, is_confluent_file
from kafkalint.readers.ansible.host_services import (
    attach_inventory_services,
    mount_effects,
    run_playbooks,
)
from kafkalint.readers.ansible.hosts import Host, Layer, Site
from kafkalint.readers.ansible.inventory import Inventory
from kafkalint.readers.ansible.started_files import files_only_for_formatting, may_start_zookeeper
from kafkalint.readers.ansible.task_definitions import inventory_tasks
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.syntax import yaml
from kafkalint.syntax.placeholders import literal, placeholder, variables_in
from kafkalint.syntax.text import Text
from kafkalint.workspace.access import Workspace, read_or_none

_KAFKA = regex(r"(?i)kafka|broker|zookeeper")
_KAFKA_GROUP = regex(r"(?im)^\[kafka|^ *+kafka[\w-]*:\s++(?:&\S++\s++)?\{?(?:hosts|children|vars):")
# Only its name shows whether a missing role deploys brokers; "kafka-exporter" does not.
_KAFKA_ROLE = regex(r"(?i)kafka(?:[-_](?:broker|server|cluster|kraft|role))?\Z")
_BROKER_SETTING = regex(r"(?m)^(?:broker\.id|log\.dirs|advertised\.listeners|process\.roles)\b")
# Conventional variable names; `environment` itself is an Ansible keyword.
_ENVIRONMENT_VARIABLES = ("env", "deploy_env", "env_name", "environment_name", "stage")
_WORKAROUND = phrase("ansible.workaround")

type _ServerKind = Literal["broker", "controller", "zookeeper"]

_CONNECTION_VARIABLES = ("host", "ssh_host", "port", "ssh_port", "ssh_common_args", "connection")
_SSH_PLUGINS = ("ssh", "smart", "paramiko", "paramiko_ssh")


class _HostedServer(NamedTuple):
    """A host and the file of a server on it."""

    host: str
    file: PropertyFile


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Evaluate the inventories among `files`, or else those nearest to them."""
    reading = Reading()
    projects = Projects(workspace)
    host_files = HostFiles(workspace)
    contents = {file.path: file.text.content.encode(errors="replace") for file in files}
    inventories = [path for path, content in contents.items() if is_inventory(path, content)]
    has_kafka_files = len(inventories) < len(files)
    for path in inventories or _nearest_inventories(files, projects):
        text = read_or_none(workspace, path)
        if text is None or not (has_kafka_files or _KAFKA.search(text.code)):
            continue
        try:
            reading.add(_read_inventory(text, projects, host_files, workspace))
        except InputError as problem:
            if _may_hide_kafka(problem, text, has_kafka_files):
                reading.notices.append(_unreadable_notice(path, problem))

    reading.notices.extend(_dynamic_inventories(contents, reading.consumed, projects))
    if reading.clusters:
        reading.consumed.update(
            path for path in contents if is_confluent_file(path, contents[path])
        )
    reading.consumed.update(host_files.units())
    return reading


def _read_inventory(
    text: Text, projects: Projects, host_files: HostFiles, workspace: Workspace
) -> Reading:
    """Evaluate an inventory, with a notice if its Kafka group gets no server. Raises InputError."""
    reading = Reading()
    inventory = Inventory(text)
    if inventory.hosts:
        extra = _extra_variables(text.path, projects, workspace)
        site = Site(inventory, projects.around(text.path), extra)
        source = Source(inventory_copy=projects.copy_of_sample(site.project, text.path))
        reading = _read_site(site, host_files, source)
        reading.notices.extend(_unloaded_variables(site, reading.clusters, projects))
    if not reading.clusters and not reading.notices and _has_kafka_hosts(inventory):
        reading.notices.append(Notice("skipped", text.path, 0, phrase("ansible.no-servers")))
    return reading


def _has_kafka_hosts(inventory: Inventory) -> bool:
    """Return whether a group named for Kafka has hosts, or no host at all could be parsed."""
    groups = [name for name in inventory.groups if name.lower().startswith("kafka")]
    return any(inventory.members[name] or not inventory.hosts for name in groups)


def _may_hide_kafka(problem: InputError, inventory: Text, has_kafka_files: bool) -> bool:
    if has_kafka_files and isinstance(problem, SyntaxProblem):
        return True
    return _KAFKA_GROUP.search(inventory.code) is not None


def _dynamic_inventories(
    contents: Mapping[str, bytes], applied: Collection[str], projects: Projects
) -> Iterator[Notice]:
    """Yield the dynamic inventories near the templates that no static inventory has `applied`."""
    paths: set[str] = set()
    for path, content in contents.items():
        if path not in applied and is_server_template(path, content):
            paths.update(projects.dynamic_inventories_near(path))
    for path in sorted(paths):
        command = shell_words.join(["ansible-inventory", "-i", path, "--list", "--yaml"])
        yield Notice("skipped", path, 0, phrase("ansible.dynamic-inventory", command=command))


def _unloaded_variables(
    site: Site, clusters: Iterable[Cluster], projects: Projects
) -> Iterator[Notice]:
    """Yield the group variables that settings lack, in files that do not apply to their hosts."""
    missing: set[str] = set()
    for cluster in clusters:
        for node in cluster.nodes:
            texts = " ".join(value.or_else("") for value in node.settings.values())
            missing.update(variable.name for variable in variables_in(texts))
    missing &= site.undefined
    for path in projects.group_variable_files(site.project, site.inventory.path) if missing else ():
        with suppress(InputError):
            defined = definitions(site.project.tasks.load(path))
            if names := sorted(missing.intersection(defined)):
                inventory = site.inventory.path
                message = phrase("ansible.not-loaded", name=", ".join(names), inventory=inventory)
                yield Notice("skipped", path, defined[names[0]].span.line, message)


def _nearest_inventories(files: Iterable[SourceFile], projects: Projects) -> list[str]:
    paths: set[str] = set()
    for file in files:
        paths.update(projects.inventories_near(file.path))
    return sorted(paths)


def _extra_variables(inventory: str, projects: Projects, workspace: Workspace) -> list[Layer]:
    layers = []
    for path in projects.extra_variable_files(inventory):
        text = read_or_none(workspace, path)
        documents = yaml.read(text) if text else []
        layers.append(definitions(documents[0].root if documents else None))
    return layers


def _unreadable_notice(inventory: str, problem: InputError) -> Notice:
    message = joined("; ", (problem.reason, _WORKAROUND))
    return Notice("unreadable", problem.path or inventory, problem.line, message)


def _read_site(site: Site, host_files: HostFiles, source: Source) -> Reading:
    reading = Reading()
    rendered, unstarted = _started_servers(site)
    servers = _distinct(rendered)
    if not servers and confluent.is_confluent(site):
        servers = _distinct(
            _HostedServer(host, file) for host, file in confluent.server_files(site)
        )
    if site.budget.steps < 0 or site.budget.characters < 0:
        raise LimitExceeded(phrase("limit.steps"), path=site.inventory.path)
    if all(_kind(file) == "zookeeper" for _, file in servers):
        reading.notices.extend(_unevaluated(site))
    groups = _grouped(site, servers)
    reading.add(_left_out(site, [*unstarted, *servers], groups))
    for group in groups:
        unit = _unit(site, group[0].host)
        name = _group_name(site.inventory, group) if len(groups) > 1 else "kafka"
        with_hosts = replace(source, inventory_hosts=tuple(_connections(site, group)))
        cluster = replace(_cluster(site, name, group, host_files), source=with_hosts)
        reading.clusters.append(cluster.in_unit(unit))
        directories = {dirname(file.path) for _, file in group}
        reading.consumed.update(
            path for path in site.project.templates if dirname(path) in directories
        )
        for _, file in group:
            reading.consumed.update(file.included)
            if is_named_properties(file.path):  # Other readers need the file of a task.
                reading.consumed.add(file.path)
            reading.notices.extend(file.notices)
        reading.consumed.add(site.inventory.path)
    return reading


def _started_servers(site: Site) -> tuple[list[_HostedServer], list[_HostedServer]]:
    """Return the servers that may be started, and the files that only format a directory."""
    started: list[_HostedServer] = []
    unstarted: list[_HostedServer] = []
    for host, files in _rendered_files(site):
        kafka = [file for file in files if _kind(file) != "zookeeper"]
        for_formatting = files_only_for_formatting(site, host, kafka)
        for file in files:
            is_unstarted = any(file is other for other in for_formatting)
            (unstarted if is_unstarted else started).append(_HostedServer(host, file))
    return started, unstarted


def _left_out(
    site: Site, servers: Iterable[_HostedServer], groups: Sequence[list[_HostedServer]]
) -> Reading:
    """Report the files that are no node on any host, and keep them from other readers."""
    reading = Reading()
    used_paths = {file.path for group in groups for _, file in group}
    unused = {file.path: file for _, file in servers if file.path not in used_paths}
    for path, file in unused.items():
        if _kind(file) != "zookeeper":
            reason = phrase("ansible.only-formatted", inventory=site.inventory.path)
        elif file.other_products:
            reason = phrase("input.unmatched-zookeeper")
        elif all(_needs_no_zookeeper(used) for group in groups for _, used in group):
            # A finalized migration leaves the role behind, which hides no part of the cluster.
            cause = phrase("ansible.zookeeper-unused", inventory=site.inventory.path)
            reason = because(NO_CLUSTER, cause)
        elif unread := site.inventory.hosts.keys() - _host_names(site, ()).keys():
            reason = phrase("ansible.unread-address", host=min(unread))
        else:
            reason = phrase("ansible.other-ensemble", inventory=site.inventory.path)
        reading.notices.append(Notice("skipped", path, 0, reason))
        if not path.endswith((".yml", ".yaml")):  # Other readers need the file of a task.
            reading.undeployed.add(path)
    return reading


def _needs_no_zookeeper(file: PropertyFile) -> bool:
    is_kraft = bool(file.text("process.roles"))
    return is_kraft and "zookeeper.connect" not in file.settings and not file.is_open


def _rendered_files(site: Site) -> Iterator[tuple[str, list[PropertyFile]]]:
    """Yield each host of each playbook with its files for Kafka and ZooKeeper."""
    for playbook in site.project.playbooks:
        if any(play.may_write_servers for play in playbook):
            plays = [(play, site.hosts(play)) for play in playbook]
            hosts = (host for play, hosts in plays if play.may_write_servers for host in hosts)
            for host in dict.fromkeys(hosts):
                files = Host(site, host, dirname(playbook[0].node.path)).run(plays)
                yield host, list(filter(_is_server, files))


def _is_server(file: PropertyFile) -> bool:
    return _kind(file) == "zookeeper" or classify(file).is_broker


def _unevaluated(site: Site) -> Iterator[Notice]:
    for play in (play for playbook in site.project.playbooks for play in playbook):
        if not site.hosts(play):
            continue
        for step in play.steps:
            name = step.argument("")
            if step.action == "missing_role" and _KAFKA_ROLE.search(name):
                message = phrase("ansible.missing-role", name=name, workaround=_WORKAROUND)
                yield Notice("unreadable", site.inventory.path, 0, message)
            if step.action in EDITS and _edits_broker(step):
                message = phrase(
                    "ansible.edits-on-hosts", path=step.task.path, workaround=_WORKAROUND
                )
                yield Notice("unreadable", site.inventory.path, 0, message)


def _edits_broker(step: Step) -> bool:
    target = step.argument("path", "dest")
    if "{{" in basename(target):
        return bool(_BROKER_SETTING.search(step.argument("line", "block", "replace", "option")))
    return target.endswith("/server.properties") and "kafka" in target + step.task.path


def _kind(file: PropertyFile) -> _ServerKind:
    if is_zookeeper(file.path, file.settings):
        return "zookeeper"
    return "controller" if file.text("process.roles") == "controller" else "broker"


def _distinct(servers: Iterable[_HostedServer]) -> list[_HostedServer]:
    """Merge the alternative files of each server; settings that differ become unknown."""
    distinct: dict[Hashable, _HostedServer] = {}
    for host, file in servers:
        node_id = file.text("node.id") or file.text("broker.id")
        identity = host, _kind(file), node_id if node_id.isdecimal() else ""
        first = distinct.setdefault(identity, _HostedServer(host, file)).file
        for key, value in (file.settings | first.settings).items():
            if first.text(key) != file.text(key) or key not in first.settings:
                reason = phrase("ansible.depends-on-task", key=key)
                first.settings[key] = unknown(reason, *value.origins)
        if file.incomplete_reason and file.incomplete_reason != first.incomplete_reason:
            first.incomplete_reason = file.incomplete_reason
            first.is_open = True
        if len(distinct) > MAX_NODES:
            raise LimitExceeded(phrase("limit.servers", limit=MAX_NODES))
    return [*distinct.values()]


def _quorum_addresses(server: _HostedServer) -> list[str]:
    member = BrokerFile(server.file)
    controllers = [voter.rpartition("@")[2] for voter in (*member.peers, *member.bootstrap)]
    return controllers + [address + member.zookeeper[-1] for address in member.zookeeper[:-1]]


def _grouped(site: Site, servers: Sequence[_HostedServer]) -> list[list[_HostedServer]]:
    """Split the servers into clusters by the quorum that they use."""
    ensemble = [server for server in servers if _kind(server.file) == "zookeeper"]
    kafka = [server for server in servers if _kind(server.file) != "zookeeper"]
    if not kafka:
        return [ensemble] if ensemble else []

    clusters = []
    groups = _by_quorum(kafka, ensemble)
    for group in groups:
        if not ensemble or not any("zookeeper.connect" in server.file.settings for server in group):
            clusters.append(group)
        elif len(groups) == 1:
            clusters.append(group + _possible_servers(site, group, ensemble))
        else:
            clusters.append(group + _addressed_servers(group, ensemble))
    return clusters


def _by_quorum(
    kafka: list[_HostedServer], ensemble: Iterable[_HostedServer]
) -> list[list[_HostedServer]]:
    """Group the Kafka servers that share a quorum; one group if any has no quorum address."""
    # Brokers that each use their local server still share the ensemble.
    peers: dict[str, set[str]] = {}
    for host, file in ensemble:
        lines = {line for line in Server(file).peers.values() if _is_remote(line)}
        for name in (host, *_peer_hosts(file)):
            peers.setdefault(name, set()).update(lines)

    def quorums(server: _HostedServer) -> Iterator[Hashable]:
        for address in _quorum_addresses(server):
            host = first_host(address).strip("[]")
            chroot = address.partition("/")[2]
            yield from ((peer, chroot) for peer in peers.get(host) or [address])

    if not all(_quorum_addresses(server) for server in kafka):
        return [kafka]
    return connected_components(kafka, quorums)


def _addressed_servers(
    kafka: Iterable[_HostedServer], ensemble: Iterable[_HostedServer]
) -> list[_HostedServer]:
    """Return the ZooKeeper servers of which the Kafka servers address the host or a peer."""
    hosts: set[str] = set()
    for server in kafka:
        hosts.update(first_host(address).strip("[]") for address in _quorum_addresses(server))
    return [server for server in ensemble if hosts & {server.host, *_peer_hosts(server.file)}]


def _possible_servers(
    site: Site, kafka: Sequence[_HostedServer], ensemble: Sequence[_HostedServer]
) -> list[_HostedServer]:
    """Return the ZooKeeper servers that the only Kafka cluster may use.

    An address that matches no host may be an alias of any server, provided that the addresses of
    all hosts are read and the server is not named after another product. Even so, a standalone file
    on a broker's host needs something that starts it: Kafka's distribution has one, which roles
    copy.
    """
    dialled = {address for server in kafka for address in _zookeeper_addresses(server)}
    candidates = _without_other_products(ensemble, kafka[0].file)
    if not all(address.is_literal for address in dialled):
        return candidates

    names = _host_names(site, kafka)
    hosts = {host for host in names for address in dialled if _is_among(address, names[host])}
    addressed = [server for server in ensemble if server.host in hosts]
    peers = {host for _, file in addressed for host in _peer_hosts(file)}
    known_names = peers.union(*names.values())
    are_all_read = len(names) == len(site.inventory.hosts)
    has_alias = are_all_read and not _are_among(dialled, known_names)
    aliased = candidates if has_alias else []
    kafka_hosts = {server.host for server in kafka}

    def may_be_used(server: _HostedServer) -> bool:
        own_peers = _peer_hosts(server.file)
        is_peer = own_peers & peers or any(_is_among(address, own_peers) for address in dialled)
        if server.host in hosts or is_peer:
            return True
        if server not in aliased:
            return False
        is_sample = not own_peers and server.host in kafka_hosts
        return not is_sample or may_start_zookeeper(site, server.host)

    return list(filter(may_be_used, ensemble))


def _without_other_products(
    ensemble: Iterable[_HostedServer], broker: PropertyFile
) -> list[_HostedServer]:
    return [server for server in ensemble if server.file.other_products <= broker.other_products]


def _zookeeper_addresses(server: _HostedServer) -> list[Address]:
    """Return the addresses of zookeeper.connect, with the server's host in place of loopback."""
    listed, _ = addresses.servers(server.file.text("zookeeper.connect") or "{{ unknown }}")
    return [item._replace(host=server.host) if is_loopback(item.host) else item for item in listed]


def _host_names(site: Site, kafka: Iterable[_HostedServer]) -> dict[str, set[str]]:
    """Return the names and addresses of each host of the inventory whose variables load."""
    separate_site = site.separate()
    names = {}
    for host in site.inventory.hosts:
        with suppress(InputError):  # Ansible loads the variables only for the plays of this host.
            variables = Host(separate_site, host, dirname(site.inventory.path))
            names[host] = {host, variables.text("{{ ansible_host }}")}
    for host, file in kafka:
        names.setdefault(host, {host}).add(BrokerFile(file).listener_host().or_else(host))
    return names


def _connections(site: Site, servers: Iterable[_HostedServer]) -> Iterator[DeploymentTarget]:
    """Yield the address, port and SSH options of each remote host for which they are known."""
    separate_site = site.separate()
    for host in dict.fromkeys(server.host for server in servers):
        variables = _connection_variables(separate_site, host)
        address = variables.get("host") or variables.get("ssh_host", host)
        port = variables.get("port") or variables.get("ssh_port", "22")
        options = variables.get("ssh_common_args", "")  # A jump host may lead to another network.
        is_remote = variables.get("connection", "ssh") in _SSH_PLUGINS and not is_local(address)
        is_known = not placeholder(address) and not placeholder(port)
        if is_known and is_remote:
            origin = site.inventory.hosts[host].origin
            yield DeploymentTarget("host", (address.lower(), port, options), origin)


def _connection_variables(site: Site, host: str) -> dict[str, str]:
    """Return the connection variables that the inventory sets, without the prefix `ansible_`."""
    directory = dirname(site.inventory.path)
    variables = Host(site, host, directory)
    defined = {name for layer in site.layers(host, directory) for name in layer}
    names = (name for name in _CONNECTION_VARIABLES if f"ansible_{name}" in defined)
    return {name: variables.text(f"{{{{ ansible_{name} }}}}") for name in names}


def _are_among(listed: Iterable[Address], hosts: Collection[str]) -> bool:
    return all(_is_among(address, hosts) for address in listed)


def _is_among(address: Address, hosts: Iterable[str]) -> bool:
    return any(is_same_host(address.host, host) for host in hosts)


def _peer_hosts(file: PropertyFile) -> set[str]:
    """Return the hosts of the `server.N` lines, without those that stand for the own machine."""
    lines = filter(_is_remote, Server(file).peers.values())
    return {zookeeper_server(line).bare_host for line in lines}


def _is_remote(server_line: str) -> bool:
    host = zookeeper_server(server_line).bare_host
    return host not in ("0.0.0.0", "::") and not is_loopback(host)


def _group_name(inventory: Inventory, servers: Sequence[_HostedServer]) -> str:
    hosts = {host for host, file in servers if _kind(file) == "broker"}
    names = (name for name, members in inventory.members.items() if {*members} == hosts)
    return next(names, servers[0].host)


def _unit(site: Site, host: str) -> Unit:
    path = site.inventory.path
    variables = Host(site, host, dirname(path))
    texts = (variables.text(f"{{{{ {name} }}}}") for name in _ENVIRONMENT_VARIABLES)
    environment = next((text for text in texts if "{{" not in text), "")
    is_generic = splitext(basename(path))[0] in ("hosts", "inventory")
    name = (
        dirname(path) if is_generic and path.endswith((".ini", ".yml", ".yaml", "/hosts")) else ""
    )
    variable_files = (
        file for file in site.files if file.startswith(dirname(path)) and "roles/" not in file
    )
    return Unit(name or path, path, tuple(dict.fromkeys((path, *variable_files))), environment)


def _cluster(
    site: Site, name: str, servers: Sequence[_HostedServer], host_files: HostFiles
) -> Cluster:
    from_templates = [
        (host, file)
        for host, file in servers
        if file.path != site.inventory.path and _kind(file) != "zookeeper"
    ]
    modelled = [host for host, file in servers if file.path == site.inventory.path]
    task_services = attach_inventory_services(site, from_templates, host_files)
    nodes = _nodes(site, servers, host_files)
    templates = [path for _, file in servers for path in (file.path, *file.included)]
    kafka_files = [file for _, file in from_templates]
    services = (*host_files.services(kafka_files), *task_services)
    topics = host_files.topics(kafka_files)
    other_paths = (subject.anchor.path for subject in (*services, *topics))
    return Cluster(
        name=name,
        id=name,
        anchor=site.inventory.hosts[servers[0].host].origin,
        nodes=tuple(nodes),
        related_services=services,
        declared_topics=topics,
        gaps=Gaps(
            unknown_nodes_reason=_unknown_nodes_reason([file for _, file in servers]),
            has_all_brokers=_has_all_brokers(servers),
            commands=(*host_files.command_effects(kafka_files), *mount_effects(site, modelled)),
        ),
        files=tuple(dict.fromkeys((site.inventory.path, *templates, *site.files, *other_paths))),
        surroundings=surroundings_of(kafka_files),
    )


def _nodes(site: Site, servers: Iterable[_HostedServer], host_files: HostFiles) -> list[Node]:
    """Build the nodes, named after their hosts, with a suffix where a host has several."""
    nodes: list[Node] = []
    for host, file in servers:
        kind = _kind(file)
        taken_names = {node.name for node in nodes}
        names = host, f"{host} ({kind})", f"{host} ({kind} {len(nodes) + 1})"
        name = next(name for name in names if name not in taken_names)
        if kind == "zookeeper":
            directives = zookeeper_directives(run_playbooks(site.separate(), host).files)
            node = replace(Server(file).node(name), directives=directives)
        else:
            node = BrokerFile(file).node(name, host_files)

        origin = site.inventory.hosts[host].origin
        files = tuple(dict.fromkeys((*node.files, site.inventory.path, *site.files)))
        machine = literal(known(host, origin))
        tasks = tuple(inventory_tasks(site, host, file))
        nodes.append(replace(node, host=machine, replicas=absent(origin), files=files, tasks=tasks))
    return nodes


def _has_all_brokers(servers: Sequence[_HostedServer]) -> bool:
    """Return whether an inventory lists the brokers, even if their quorum is set up elsewhere."""
    brokers = [file for _, file in servers if _kind(file) == "broker"]
    for file in brokers:
        roles = file.settings.get("process.roles", absent())
        if not roles.is_absent and roles.or_else("") != "broker":
            return False  # The missing voters may be brokers too.
    # With ansible-pull, localhost stands for any number of machines.
    return bool(brokers) and not any(is_loopback(server.host) for server in servers)


def _unknown_nodes_reason(files: Sequence[PropertyFile]) -> Reason:
    roles = [file.text("process.roles") for file in files]
    voters = sum("controller" in role for role in roles)
    voters += sum(_kind(file) == "zookeeper" for file in files)
    if voters < max(1, *(len(BrokerFile(file).peers) for file in files)):
        return phrase("ansible.some-voters")
    return phrase("ansible.no-broker") if {*roles} == {"controller"} else NO_REASON
