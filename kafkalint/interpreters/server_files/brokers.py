"""Nodes and clusters built from broker and controller property files."""

from collections import ChainMap, Counter
from collections.abc import Hashable, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from itertools import chain
from posixpath import dirname, splitext

from kafkalint.core.errors import InputError, UnreadableError
from kafkalint.core.hosts import is_loopback
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Provenance, Value, absent, known, unknown
from kafkalint.interpreters.property_files import broker_keys
from kafkalint.interpreters.property_files.file import PropertyFile
from kafkalint.interpreters.property_files.recognition import is_named_properties
from kafkalint.interpreters.property_files.zookeeper_keys import is_zookeeper
from kafkalint.interpreters.server_files import file_grouping
from kafkalint.interpreters.server_files.file_grouping import (
    Footprint,
    Member,
    mask_node_id,
    mask_numbers,
)
from kafkalint.interpreters.server_files.host_files import (
    HostFiles,
    memory_limit,
    record_script_edits,
    release_of,
    restart_policy,
)
from kafkalint.interpreters.server_files.settings import read_settings
from kafkalint.interpreters.server_files.terraform_templates import passed_variables
from kafkalint.interpreters.server_files.zookeeper import Server, read_server
from kafkalint.interpreters.systemd import effective_directives, zookeeper_directives
from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Gaps, Node, RelatedService, Source
from kafkalint.model.addresses import (
    MEMBERSHIP_KEYS,
    QUORUM_KEYS,
    host_of,
    split_address,
    voter_host,
)
from kafkalint.model.cluster import Surroundings
from kafkalint.syntax import failures
from kafkalint.syntax.placeholders import no_value, placeholder, split_list
from kafkalint.syntax.text import Text
from kafkalint.workspace.access import Workspace

MAX_NODES = 500
"""Maximum nodes per cluster, since the rules take milliseconds per node."""

_ANYWHERE = frozenset({"", "0.0.0.0", "::", "[::]"})
_PER_NODE_KEY = regex(
    r"(?:broker|node)\.id$|broker\.rack$|(?:advertised\.)?(?:listeners|host\.name|port)$"
    r"|log\.dirs?$|zookeeper\.connect$|controller\.quorum\."
)
"""Settings that may differ between the nodes of a cluster."""
_ENDPOINT = regex(r"\s*([^:/,]+)://(\[[^\]]*\]|(?:\$\{[^{}]*\}|[^:,])*+)(?::|$)")
_VOTER = regex(r"\s*(\d{1,10})@(\[[^\]]+\]|[^:@]+):\d+\s*")


def broker_files(
    path: str, text: Text, workspace: Workspace, notices: list[Notice]
) -> Iterator[BrokerFile]:
    """Yield the parsed file if it configures a broker, with a notice if a likely one is skipped."""
    try:
        settings = read_settings(text, workspace)
    except InputError as problem:
        if broker_keys.looks_like_broker(text):
            at = problem.path or path  # The error may be in an included template.
            notices.append(Notice("unreadable", at, problem.line, problem.reason))
            if path == path and not isinstance(problem, UnreadableError):
                failures.report(text, problem)
        return
    if broker_keys.is_fully_generated(settings, text):
        message = phrase("template.only-generated")
        notices.append(Notice("unreadable", path, 1, message))
        return
    classification = broker_keys.classify(settings)
    if classification.reason:
        notices.append(Notice("skipped", path, 0, classification.reason))
    if classification.is_broker:
        notices.extend(settings.notices)
        record_script_edits(settings, workspace)
        settings.passed_variables |= passed_variables(settings, workspace)
        yield BrokerFile(settings)


def cluster(
    members: Sequence[BrokerFile],
    zookeepers: Sequence[Node],
    host: HostFiles,
    programs: Iterable[RelatedService] = (),
) -> Cluster:
    """Build a cluster from the broker files `members` and the ZooKeeper nodes `zookeepers`."""
    _doubt_shared_default_ids(members)
    name, names = file_grouping.names(members)
    nodes = [member.node(node_name, host) for member, node_name in zip(members, names, strict=True)]
    shared_ids = file_grouping.duplicate_ids(members)
    for index, member in enumerate(members):
        if member.id in shared_ids and not member.has_only_local_voters:
            # The voter with this ID is at most one of these nodes.
            nodes[index] = replace(nodes[index], host=member.listener_host())
    property_files = [member.file for member in members]
    zookeepers = [_with_unit(node, members[0], host) for node in zookeepers]
    related_services = (*host.services(property_files), *programs)
    topics = host.topics(property_files)
    files = sorted(member.path for member in members)
    files += [path for node in (*nodes, *zookeepers) for path in node.files]
    files += [subject.anchor.path for subject in (*related_services, *topics)]
    return Cluster(
        name=name.removeprefix("#"),
        anchor=nodes[0].anchor,
        id=name,
        unit=members[0].file.unit,
        source=Source(other_products=members[0].file.other_products),
        nodes=(*nodes, *zookeepers),
        declared_topics=topics,
        related_services=related_services,
        gaps=Gaps(
            unknown_nodes_reason=_unknown_nodes_reason(members),
            commands=host.command_effects(property_files),
            placeholders=dict(ChainMap(*(file.passed_variables for file in property_files))),
        ),
        files=tuple(dict.fromkeys(files)),
        surroundings=surroundings_of(property_files),
    )


def _with_unit(zookeeper: Node, broker: BrokerFile, host: HostFiles) -> Node:
    units = host.units_near(zookeeper.anchor.path, broker.path)
    return replace(zookeeper, directives=zookeeper_directives(units))


def _doubt_shared_default_ids(members: Sequence[BrokerFile]) -> None:
    """Mark an ID as unknown if several templates get it from a default, which hosts override."""
    templates = [member.file for member in members if member.file.is_rendered and not member.id]
    for key in ("node.id", "broker.id"):
        counts = Counter(file.text(key) for file in templates)
        for file in templates:
            text = file.text(key)
            if text.isdecimal() and counts[text] > 1:
                origins = file.settings[key].origins
                file.settings[key] = unknown(phrase("template.per-node"), *origins)


def surroundings_of(files: Iterable[PropertyFile]) -> Surroundings:
    """Return what the property files of a cluster show about how they are deployed."""
    templates = (file.path for file in files if file.is_deployed_by_tool)
    return Surroundings(template=next(templates, ""))


def _unknown_nodes_reason(members: Sequence[BrokerFile]) -> Reason:
    """Return why the cluster may have more nodes, which property files never rule out."""
    if len(members) > 1:
        return phrase("quorum.some-files", count=len(members))
    if members[0].file.is_rendered:
        return phrase("template.node-count")
    return phrase("quorum.one-file")


class NearbyZooKeeper:
    """Cached access to the ZooKeeper files next to broker files."""

    def __init__(self, members: Sequence[BrokerFile], workspace: Workspace) -> None:
        self.brokers = {member.path for member in members}
        self.workspace = workspace
        self.servers: dict[str, tuple[Server, ...]] = {}

    def local_zookeeper(self, members: Sequence[BrokerFile]) -> tuple[Node, ...]:
        """Return the adjacent ZooKeeper server on the localhost port that all `members` use.

        The result is empty if several files match or the server belongs to an ensemble.
        """
        ports = {_local_port(member) for member in members}
        port = ports.pop() if len(ports) == 1 else ""
        if not port:
            return ()
        directories = dict.fromkeys(member.directory for member in members)
        servers = [
            server
            for directory in directories
            for server in self._servers_in(directory)
            if not server.peers and server.file.text("clientPort") == port
        ]
        return (servers[0].node(servers[0].name),) if len(servers) == 1 else ()

    def _servers_in(self, directory: str) -> tuple[Server, ...]:
        if directory not in self.servers:
            self.servers[directory] = tuple(self._read(directory))
        return self.servers[directory]

    def _read(self, directory: str) -> Iterator[Server]:
        for path in self.workspace.list(directory):
            if path in self.brokers or not is_named_properties(path):
                continue
            try:
                text = self.workspace.read(path)
                server = None if text is None else read_server(text, self.workspace)
            except InputError:
                continue
            if server is not None and is_zookeeper(path, server.file.settings):
                yield server


def _local_port(member: BrokerFile) -> str:
    *addresses, _chroot = member.zookeeper or ("",)
    if len(addresses) != 1:
        return ""
    host, port = split_address(addresses[0])
    return port if is_loopback(host) else ""


class BrokerFile(Member):
    """The file of a broker or a controller."""

    @cached_property
    def id(self) -> str:
        """The literal node or broker ID, or an empty string.

        A template variable's default does not count, because each node overrides it.
        """
        value = self.file.settings.get("node.id") or self.file.settings.get("broker.id")
        if value is None or value.provenance is not Provenance.EXPLICIT:
            return ""
        text = value.data
        return str(int(text)) if text.isdecimal() and text.isascii() and len(text) < 12 else ""

    @cached_property
    def kind(self) -> bool:
        """Whether one process has both roles."""
        roles = {role.strip() for role in self.file.text("process.roles").split(",")}
        return roles >= {"broker", "controller"}

    @cached_property
    def peers(self) -> tuple[str, ...]:
        """The sorted entries of controller.quorum.voters, if literal."""
        return self._literal_list("controller.quorum.voters")

    @cached_property
    def bootstrap(self) -> tuple[str, ...]:
        """The sorted entries of controller.quorum.bootstrap.servers, if literal."""
        return self._literal_list("controller.quorum.bootstrap.servers")

    @cached_property
    def controllers(self) -> frozenset[str]:
        """The addresses of its static voters, or else of its bootstrap servers."""
        return frozenset([voter.partition("@")[2] for voter in self.peers] or self.bootstrap)

    @cached_property
    def zookeeper(self) -> tuple[str, ...]:
        """The addresses of zookeeper.connect, sorted, the chroot last."""
        text = self.file.text("zookeeper.connect")
        if not text or placeholder(text):
            return ()
        hosts, slash, chroot = text.partition("/")
        return (*_entries(hosts), slash + chroot.strip("/ "))

    @property
    def quorum(self) -> tuple[str, ...]:
        """The static voters, or else several remote controllers or ZooKeeper servers."""
        if self.peers:
            return self.peers
        if _is_distinctive(self.zookeeper):
            *servers, chroot = self.zookeeper
            return tuple(server + chroot for server in servers)
        return self.bootstrap if _is_distinctive(self.bootstrap) else ()

    @property
    def footprint(self) -> Footprint:
        """The listener addresses, the log directories and the listeners' host."""
        address_keys = ("advertised.listeners", "listeners", "port", "host.name")
        addresses = " ".join(filter(None, map(self.file.text, address_keys)))
        directories = self.file.text("log.dirs") or self.file.text("log.dir")
        return Footprint(addresses, directories, self.listener_host().or_else(""))

    def _literal_list(self, key: str) -> tuple[str, ...]:
        text = self.file.text(key)
        return () if not text or placeholder(text) else _entries(text)

    def links(self) -> Iterator[Hashable]:
        """Yield keys that files of the same cluster share.

        A list of several voters is unique. A single address such as localhost may match by chance,
        so it links only adjacent files.
        """
        cluster_id = self.file.text("cluster.id")
        if cluster_id:
            yield ("cluster.id", cluster_id)
        if len(self.peers) > 1:
            yield ("voters", self.peers)
            for voter in self.peers:  # one list may have a typing error
                if not is_loopback(voter_host(voter)):
                    yield ("voter", voter, "directory", self.directory)
                    yield ("voter", voter, "numbered", mask_numbers(self.path))
        if not self.id:
            return
        masked_path = mask_node_id(self.path, self.id)
        if masked_path and any(map(_is_distinctive, (self.peers, self.zookeeper))):
            yield ("alike", masked_path, self._shared)
        for kind, addresses in (
            ("voters", self.peers),
            ("bootstrap", self.bootstrap),
            ("zookeeper", self.zookeeper),
        ):
            if addresses:
                yield (kind, addresses, "directory", self.directory)
                yield (kind, addresses, "numbered", mask_numbers(self.path))
                if _is_distinctive(addresses):
                    yield (kind, addresses, "beside", self.directory.rpartition("/")[0], self.name)
                    if masked_path:
                        yield (kind, "of brokers", masked_path, *map(_mask_host_number, addresses))

    def role_links(self) -> Iterator[Hashable]:
        """Yield the text of a template's quorum, which means the same throughout its role."""
        if not self.file.is_rendered or not self.file.role:
            return
        for key in QUORUM_KEYS:
            if text := self.file.text(key) or self.file.source_lines.get(key):
                yield (self.file.role, key, text)

    @property
    def is_unresolved(self) -> bool:
        """Whether it is the file of one node, whose ID or quorum is supplied elsewhere."""
        values = (self.file.settings.get(key) for key in ("node.id", "broker.id", *MEMBERSHIP_KEYS))
        return not self.file.is_rendered and not all(map(_is_literal, filter(None, values)))

    def may_join(self, group: Sequence[BrokerFile]) -> bool:
        """Return whether it may be a further node of a cluster whose files are beside it."""
        if self.id and any(self.id == other.id for other in group):
            return False
        return any(self.is_sibling(other) and self._may_share_quorum(other) for other in group)

    def is_sibling(self, other: BrokerFile) -> bool:
        """Return whether the paths look like those of two nodes of one cluster."""
        if mask_numbers(self.path) == mask_numbers(other.path):
            return True
        if not self.id and placeholder(self.footprint.address):
            return False  # It is probably the template of the others.
        if self.directory == other.directory:
            is_distinct = bool(self.id) or self.footprint.address not in (
                "",
                other.footprint.address,
            )
            return is_distinct and splitext(self.name)[1] == splitext(other.name)[1]
        return self.name == other.name and dirname(self.directory) == dirname(other.directory)

    def _may_share_quorum(self, other: BrokerFile) -> bool:
        quorum = (self.peers, self.bootstrap, self.zookeeper)
        if any(quorum):
            return quorum == (other.peers, other.bootstrap, other.zookeeper)
        return any(
            key in self.file.settings and key in other.file.settings for key in MEMBERSHIP_KEYS
        )

    @property
    def _shared(self) -> frozenset[tuple[str, str]]:
        """The cluster-wide settings, except the quorum, which may be misconfigured."""
        settings = self.file.settings
        return frozenset(
            (key, self.file.text(key)) for key in settings if not _PER_NODE_KEY.match(key)
        )

    def node(self, name: str, host_files: HostFiles) -> Node:
        """Build the node that this file configures."""
        unit = host_files.unit(self.file)
        release = self._release(release_of(unit.setting("ExecStart")))
        jvm_options = host_files.jvm_options(self.directory, self.file)
        overrides = host_files.commands(self.file).overrides()
        replaced = dict(self.file.replaced)
        for key in sorted(overrides.keys() & self.file.settings.keys()):
            replaced[key] = (*replaced.get(key, ()), self.file.settings[key])
        unread = [
            replace(item, edited=item.edited.difference(overrides)) for item in self.file.unread
        ]
        node = Node(
            name=name,
            anchor=self.file.anchor,
            settings=self.file.settings | overrides,
            command_line_keys=frozenset(overrides),
            scripted_keys=frozenset(overrides),
            replaced=replaced,
            switched_off=self.file.switched_off,
            version=versions.minor_of(release),
            patch_release=release,
            incomplete_reason=self.file.incomplete_reason,
            open_keys=None if self._is_completed_elsewhere else self.file.open_keys,
            unread=tuple(unread),
            host=self._host(),
            replicas=self._replicas(),
            jvm_options=jvm_options,
            has_all_jvm_options=host_files.has_all_jvm_options(self.file),
            jaas=host_files.jaas(self.directory, jvm_options),
            memory_limit=memory_limit(unit),
            restart=restart_policy(unit),
            starts_at_boot=self.file.starts_at_boot,
            directives=effective_directives(host_files.files_of_host(self.file), unit),
            tasks=self.file.tasks,
            certificates=host_files.certificates(self.file.settings, self.directory),
            files=(self.path, *self.file.included),
        )
        container_node = self.file.container_node
        return _in_container(node, container_node) if container_node else node

    @property
    def _is_completed_elsewhere(self) -> bool:
        """Whether the required node ID is missing, so any setting may be added at deployment."""
        settings = self.file.settings
        return "process.roles" in settings and not settings.keys() & {"node.id", "broker.id"}

    def _release(self, started: Value[str]) -> Value[str]:
        """Return the Kafka release from the Ansible role, the installation path or `started`.

        Beside a ZooKeeper-mode template, a variable of 4 or more may be a vendor's version, or
        select another template. It counts if the tasks install both that release and the template.
        """
        if self.file.release.is_absent:
            unpacked = release_of(known(self.path, self.file.anchor))
            return started if unpacked.is_absent else unpacked
        is_kraft = "process.roles" in self.file.settings
        is_for_zookeeper = self.file.text("zookeeper.connect") and not is_kraft
        is_kafka_4 = versions.at_least(self.file.release, "4.0").or_else(False)
        # A role's variable is supplied, unlike the release of an archive or of cp-ansible.
        is_from_role = self.file.release.provenance is Provenance.SUPPLIED
        if not (is_from_role and is_for_zookeeper and is_kafka_4):
            return self.file.release
        release = self.file.release.data
        is_installed = release in self.file.installed_releases or release == started.or_else("")
        return self.file.release if is_installed and not self.file.is_conditional else absent()

    def _replicas(self) -> Value[int]:
        """Return unknown for a template rendered per node, otherwise absent (one node)."""
        key = "node.id" if "node.id" in self.file.settings else "broker.id"
        value = self.file.settings.get(key)
        if self.id or not (self.file.is_rendered or (value and not _is_literal(value))):
            return absent(self.file.anchor)
        return unknown(phrase("template.per-node"), self.file.anchor)

    @cached_property
    def _voter_hosts(self) -> dict[str, str]:
        """The host of each voter, by ID."""
        matches = (_VOTER.fullmatch(entry) for entry in self.peers)
        return {str(int(match[1])): match[2] for match in matches if match}

    @property
    def has_only_local_voters(self) -> bool:
        """Whether several voters are all on loopback, so that the nodes share one machine."""
        hosts = self._voter_hosts.values()
        return len(hosts) > 1 and all(map(is_loopback, hosts))

    def _host(self) -> Value[str]:
        """Return the node's host from its voter entry or its listeners."""
        return self._first_host(chain(self._voter_addresses(), self._listener_addresses()))

    def listener_host(self) -> Value[str]:
        """Return the node's host from its listeners; absent if they show none."""
        return self._first_host(self._listener_addresses())

    def _first_host(self, addresses: Iterable[tuple[str, Value[str]]]) -> Value[str]:
        for host, value in addresses:
            unresolved = placeholder(host)
            if unresolved is not None:
                return unknown(no_value(unresolved), *value.origins)
            if host.lower() not in _ANYWHERE:
                return Value(host.strip("[]").lower(), value.origins, Provenance.DERIVED)
        return absent(self.file.anchor)

    def _voter_addresses(self) -> Iterator[tuple[str, Value[str]]]:
        host = self._voter_hosts.get(self.id)
        if host and self.has_only_local_voters:
            yield "localhost", self.file.settings["controller.quorum.voters"]
        elif host and not is_loopback(host):
            yield host, self.file.settings["controller.quorum.voters"]

    def _listener_addresses(self) -> Iterator[tuple[str, Value[str]]]:
        for key in ("advertised.listeners", "listeners"):
            if host := self._agreed_host(self.file.text(key)):
                yield host, self.file.settings[key]
        for key in ("advertised.host.name", "host.name"):
            if (host := self.file.text(key)) and not is_loopback(host):
                yield host, self.file.settings[key]

    def _agreed_host(self, text: str) -> str:
        """Return the host of the inter-broker listener, or the one that all listeners share."""
        hosts_by_listener = {
            match[1].strip().upper(): match[2].strip()
            for entry in split_list(text)
            if (match := _ENDPOINT.match(entry)) and not is_loopback(match[2])
        }
        inter_broker_listener = self.file.text("inter.broker.listener.name").upper()
        if inter_broker_listener in hosts_by_listener:
            return hosts_by_listener[inter_broker_listener]
        hosts = set(hosts_by_listener.values()) - _ANYWHERE
        return hosts.pop() if len(hosts) == 1 else ""


def _in_container(of_file: Node, of_container: Node) -> Node:
    """Return the node of a container, with what only its file and its host show."""
    incomplete = max((of_file, of_container), key=_openness)
    return replace(
        of_container,
        name=of_file.name,
        settings_anchor=of_file.anchor,
        replaced=of_file.replaced | of_container.replaced,
        switched_off=of_file.switched_off,
        incomplete_reason=incomplete.incomplete_reason,
        open_keys=incomplete.open_keys,
        unread=(*of_file.unread, *of_container.unread),
        unknown_jvm_options_reason=phrase("machine.other-programs"),
        tasks=of_file.tasks,
        host=of_file.host,
        replicas=of_file.replicas,
        certificates=of_file.certificates,
        files=(*of_file.files, *of_container.files),
    )


def _openness(node: Node) -> tuple[bool, bool]:
    return bool(node.incomplete_reason), node.open_keys is None


def _mask_host_number(address: str) -> str:
    """Normalise the numbers in the first DNS label, so that zk-4 matches zk-1."""
    host, dot, domain = address.partition(".")
    return mask_numbers(host) + dot + domain


def _is_distinctive(addresses: Sequence[str]) -> bool:
    hosts = [address for address in addresses if ":" in address]
    return len(hosts) > 1 and not all(is_loopback(host_of(address)) for address in hosts)


def _entries(text: str) -> tuple[str, ...]:
    return tuple(sorted({entry.strip() for entry in text.split(",") if entry.strip()}))


def _is_literal(value: Value[str]) -> bool:
    return value.is_known and placeholder(value.data) is None
