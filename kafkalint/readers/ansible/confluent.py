"""The property files that cp-ansible (the collection confluent.platform) generates.

The defaults are those of its role `variables` in releases 7 and 8.
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from posixpath import dirname, join
from typing import Any

from kafkalint.core.errors import UnreadableError
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Provenance, Value, unknown
from kafkalint.interpreters.jinja.ansible_tasks import RoleDirectory
from kafkalint.interpreters.jinja.expressions import UNDEFINED, Key, combine
from kafkalint.interpreters.jinja.variables import Locals, Resolved, definitions, unresolved
from kafkalint.interpreters.property_files.file import PropertyFile
from kafkalint.interpreters.server_files.host_files import release_of
from kafkalint.interpreters.systemd import Line
from kafkalint.knowledge import versions
from kafkalint.knowledge.secrets.detection import is_secret
from kafkalint.readers.ansible.hosts import Host, Site
from kafkalint.syntax.tree_node import Node, Scalar

BROKERS = "kafka_broker"
CONTROLLERS = "kafka_controller"
ZOOKEEPER = "zookeeper"

_SECURITY = ("ssl_enabled", "ssl_mutual_auth_enabled", "ssl_client_authentication", "sasl_protocol")
_DEFAULTS = {
    "ssl_enabled": "false",
    "ssl_mutual_auth_enabled": "false",
    "ssl_client_authentication": "'none'",
    "sasl_protocol": "'none'",
    "rbac_enabled": "false",
    "kafka_broker_metrics_reporter_enabled": "'control_center' in groups",
    "oauth_enabled": "false",
    "auth_mode": "'ldap' if rbac_enabled | bool else 'oauth' if oauth_enabled | bool else 'none'",
    "default_internal_replication_factor": "3",
    "kafka_broker_configure_multiple_listeners": "kafka_broker_configure_additional_brokers"
    " | default(true)",
    "kafka_broker_inter_broker_listener_name": "'broker'"
    " if kafka_broker_configure_multiple_listeners | bool else 'internal'",
    "kafka_broker_listeners": "kafka_broker_default_listeners"
    " | combine(kafka_broker_custom_listeners | default({}, true), recursive=true)"
    " if kafka_broker_configure_multiple_listeners | bool else kafka_broker_default_listeners",
    "kafka_broker_default_listeners": "{'internal': {'name': 'INTERNAL', 'port': 9092,"
    " 'sasl_protocol': sasl_protocol if auth_mode in ('none', 'mtls') else 'oauth'}} | combine("
    "{'broker': {'name': 'BROKER', 'port': 9091}}"
    " if kafka_broker_configure_multiple_listeners | bool else {})",
    "kafka_controller_listeners": "{'controller':"
    " {'name': 'CONTROLLER', 'port': kafka_controller_port | default(9093)}}",
    "zookeeper_ssl_enabled": "ssl_enabled",
    "zookeeper_client_port": "2182 if zookeeper_ssl_enabled | bool else 2181",
    **{f"{CONTROLLERS}_{name}": name for name in _SECURITY},
    **{
        f"{group}_default_internal_replication_factor": f"[groups.{group} | length,"
        " default_internal_replication_factor | int] | min"
        for group in (BROKERS, CONTROLLERS)
    },
}
"""Jinja expressions for the variables that the inventory does not set."""
_ADDRESS = (
    "(peer.hostname | default(peer.ansible_host)"
    " if peer.hostname_aliasing_enabled | default(false) else peer.inventory_hostname)"
)
_KAFKA = {
    "num.io.threads": "16",
    "num.network.threads": "8",
    "num.recovery.threads.per.data.dir": "2",
    "offsets.topic.replication.factor": "{{ factor }}",
    "transaction.state.log.replication.factor": "{{ factor }}",
    "transaction.state.log.min.isr": "{{ [2, factor | int] | min }}",
    "inter.broker.listener.name": "{{ listener.name }}",
}
_ZOOKEEPER = {
    "dataDir": "/var/lib/zookeeper",
    "initLimit": "5",
    "syncLimit": "2",
    "maxClientCnxns": "0",
    "autopurge.snapRetainCount": "10",
    "autopurge.purgeInterval": "1",
    "admin.enableServer": "false",
    "myid": "{{ zookeeper_id | default(groups.zookeeper.index(inventory_hostname) + 1) }}",
}
_MECHANISMS = {
    "kerberos": "GSSAPI",
    "scram": "SCRAM-SHA-512",
    "scram256": "SCRAM-SHA-256",
    "plain": "PLAIN",
    "oauth": "OAUTHBEARER",
}
_PROTOCOL = (
    "{{ ('' if listener.sasl_protocol | lower == 'none' else 'SASL_')"
    " + ('SSL' if listener.ssl_enabled | bool else 'PLAINTEXT') }}"
)
_CLIENT_AUTH = (
    "{{ listener.ssl_client_authentication if listener.ssl_client_authentication != 'none'"
    " else 'required' if listener.ssl_mutual_auth_enabled | bool else 'none' }}"
)
_STORES = [f"ssl.{x}store.{y}" for x in ("key", "trust") for y in ("location", "password")]
_COPIES = ("", *(f"{x}ansible_collections/confluent/platform" for x in ("", "collections/")))
_REMOVABLE = frozenset({*_KAFKA, "advertised.listeners", "listener.security.protocol.map"})
_GENERATED = phrase("ansible.generated")
_FIRST_CONTROLLER_ID = 9991


def is_confluent(site: Site) -> bool:
    """Return whether the inventory is written for cp-ansible."""
    brokers = site.inventory.members.get(BROKERS)
    if not brokers:
        return False
    layers = site.layers(brokers[0], dirname(site.inventory.path))
    is_marked = any(name.startswith("kafka_broker_custom_") for layer in layers for name in layer)
    project = site.project
    return is_marked or project.mentions_confluent or not (project.playbooks or project.templates)


def server_files(site: Site) -> Iterator[tuple[str, PropertyFile]]:
    """Yield the host and the generated file of each server. Raises InputError."""
    site = replace(site, project=replace(site.project, merges_dictionaries=True))  # required
    for group in (BROKERS, CONTROLLERS, ZOOKEEPER):
        for name in site.inventory.members.get(group, ()):
            yield name, _Server(site, name, group).build()


def _copied_variables(site: Site, directory: RoleDirectory) -> dict[str, Node]:
    """Return the `defaults` or `vars` of the project's copy of the collection, if it has one."""
    for root in (dirname(site.inventory.path), site.project.directory):
        for copy in _COPIES:
            path = join(root, copy, "roles/variables", directory)
            if layers := site.project.tasks.variable_set(path, "main"):
                return layers[0]
    return {}


class _Server(Host):
    def __init__(self, site: Site, name: str, group: str) -> None:
        super().__init__(site, name, site.project.directory or dirname(site.inventory.path))
        self._group = group
        self._copied = _copied_variables(site, "defaults")
        self._file = PropertyFile(site.inventory.path, site.inventory.hosts[name].origin)

    def definition(self, name: str) -> Resolved:
        value = super().definition(name)
        copied = self._copied.get(name)
        if value.data is UNDEFINED and isinstance(copied, Scalar) and "{" not in copied.text:
            return Resolved(self.convert(name, copied).data)
        if value.data is UNDEFINED and name in _DEFAULTS:
            return self.evaluate(f"{{{{ {_DEFAULTS[name]} }}}}") or unresolved(name)
        return value

    def build(self) -> PropertyFile:
        if self._group == ZOOKEEPER:
            self._zookeeper()
        else:
            self._kafka()
        custom = self._dictionary(
            f"{self._group}_custom_properties | default({self._group}.properties)"
            " | default({}, true)"
        )
        for key in custom:
            self._set(
                str(key), "{{ data }}", data=Resolved(custom[key], getattr(key, "origins", ()))
            )
        self._file.service_files = {"kafka.service.d/override.conf": self._java_overrides()}
        return self._file

    def _java_overrides(self) -> list[Line]:
        """Return the variables for JMX and the heap that the inventory adds to the service."""
        overrides = self.evaluate(f"{{{{ {self._group}_service_environment_overrides }}}}")
        if overrides is None or not isinstance(overrides.data, dict):
            return []
        lines = []
        for name, data in overrides.data.items():
            if name in ("JMX_PORT", "KAFKA_JMX_OPTS", "KAFKA_HEAP_OPTS") or "jmxremote" in str(
                data
            ):
                value = Value(f'"{name}={data}"', getattr(name, "origins", overrides.origins))
                lines.append(Line("Environment", value))
        if lines:
            # cp-ansible sets a heap of its own, so that Kafka's default does not apply.
            heap = Value("KAFKA_HEAP_OPTS=$KAFKA_HEAP_OPTS", (self._file.anchor,))
            lines.insert(0, Line("Environment", heap))
        return lines

    def _dictionary(self, expression: str) -> dict[str, Any]:
        result = self.evaluate(f"{{{{ {expression} }}}}")
        if result is None or not isinstance(result.data, dict):
            name = expression.partition(" ")[0]
            raise UnreadableError(phrase("ansible.unresolved", name=name), path=self._file.path)
        return result.data

    def _rendered(self, source: str, local: Locals) -> Value[str]:
        result = self.resolve(source, local)
        if result is None:
            return unknown(phrase("ansible.variables"), self._file.anchor)
        if result.origins:
            return Value(result.data, result.origins, Provenance.SUPPLIED)
        return Value(
            result.data,
            (self._file.anchor,),
            Provenance.PLATFORM,
            phrase("ansible.default"),
        )

    def _set(self, key: str, source: str, **local: Resolved) -> None:
        value = self._rendered(source, local)
        value.sensitive = value.is_known and is_secret(key, value.data)
        self._file.settings[key] = value

    def _set_list(self, key: str, item: str, items: list[Any]) -> None:
        source = "{% for listener in items %}" + item + "{{ ',' if not loop.last }}{% endfor %}"
        self._set(key, source, items=Resolved(items), peer=self._peer(self.name))

    def _generated(self, *keys: str) -> None:
        self._file.settings.update(dict.fromkeys(keys, unknown(_GENERATED, self._file.anchor)))

    def _peer(self, host: str) -> Resolved:
        return Resolved(self.value("hostvars").data.member(host))

    def _zookeeper(self) -> None:
        for key, source in _ZOOKEEPER.items():
            self._set(key, source)
        is_plain = self.decide("zookeeper_ssl_enabled | bool") is False
        self._set("clientPort" if is_plain else "secureClientPort", "{{ zookeeper_client_port }}")
        for index, host in enumerate(self.site.inventory.members[ZOOKEEPER], 1):
            peer = self._peer(host)
            number = self.text(f"{{{{ peer.zookeeper_id | default({index}) }}}}", {"peer": peer})
            ports = ":{{ zookeeper_peer_port | d(2888) }}:{{ zookeeper_leader_port | d(3888) }}"
            self._set(f"server.{number}", f"{{{{ {_ADDRESS} }}}}{ports}", peer=peer)
        self._file.incomplete_reason, self._file.is_open = (
            phrase("ansible.adds-security"),
            True,
        )

    def _listeners(self, group: str) -> dict[str, dict[str, Any]]:
        prefix = f"{group}_" if group == CONTROLLERS else ""
        inherited = {}
        for name in _SECURITY:
            key = Key(name)
            inherited[key], key.origins = self.value(prefix + name)
        listeners = {}
        for name, listener in self._dictionary(f"{group}_listeners").items():
            if not isinstance(listener, dict):
                raise UnreadableError(
                    phrase("ansible.unresolved-listener", name=name), path=self._file.path
                )
            # A listener's own choice of mutual TLS overrides both spellings of the global one.
            off = {"ssl_mutual_auth_enabled": False, "ssl_client_authentication": "none"}
            listeners[name] = combine(inherited, off if off.keys() & listener else {}, listener)
        return listeners

    def _kafka(self) -> None:
        is_broker = self._group == BROKERS
        of_brokers = self._listeners(BROKERS)
        internal = of_brokers.get(self.text("{{ kafka_broker_inter_broker_listener_name }}"), {})
        factor = self.value(f"{self._group}_default_internal_replication_factor")
        for key, source in _KAFKA.items():
            self._set(key, source, factor=factor, listener=Resolved(internal))
        self._set("log.dirs", f"/var/lib/{'kafka' if is_broker else 'controller'}/data")
        self._file.release = release_of(
            self._rendered("/confluent-{{ confluent_package_version }}/", {})
        )
        of_controllers = self._quorum()
        bound = [*of_brokers.values()] if is_broker else of_controllers
        used = [*bound, *of_controllers] if is_broker else [*bound, internal]
        endpoint = "{{ listener.name }}://{{ HOST }}:{{ listener.port }}"
        self._set_list("listeners", endpoint.replace("HOST", "listener.ip | default('')"), bound)
        self._set_list("listener.security.protocol.map", "{{ listener.name }}:" + _PROTOCOL, used)
        if is_broker:
            advertised = endpoint.replace("HOST", f"listener.hostname | default({_ADDRESS})")
            self._set_list("advertised.listeners", advertised, bound)
        self._security(used, internal, of_controllers)
        if self.decide("kafka_broker_metrics_reporter_enabled | bool"):
            self._set("confluent.metrics.reporter.topic.replicas", "{{ factor }}", factor=factor)
        if copied := _copied_variables(self.site, "vars").get(f"{self._group}_properties"):
            for key in _REMOVABLE.difference(*map(definitions, copied.all())):
                if key in self._file.settings:
                    reason = phrase("ansible.modified-copy")
                    self._file.settings[key] = unknown(reason, self._file.anchor)

    def _broker_id(self, default: int) -> None:
        """Set the ID, for which `node_id` counts since 8.1 (`enable_node_id` of the collection)."""
        reads_node_id = versions.at_least(versions.minor_of(self._file.release), "4.1")
        if reads_node_id.is_false or self.decide("node_id is defined") is False:
            self._set("broker.id", f"{{{{ broker_id | default({default}) }}}}")
        elif reads_node_id.is_true or self.decide("broker_id is defined"):
            self._set("broker.id", "{{ broker_id | default(node_id) }}")
        else:
            self._generated("broker.id")

    def _quorum(self) -> list[dict[str, Any]]:
        """Set the node's identity and its quorum, and return the controller listeners."""
        members = self.site.inventory.members
        index = members[self._group].index(self.name)
        if self._group == BROKERS:
            self._broker_id(default=index + 1)
        else:
            self._set("node.id", f"{{{{ node_id | default({index + _FIRST_CONTROLLER_ID}) }}}}")
        if not members.get(CONTROLLERS):
            self._set(
                "zookeeper.connect",
                "{% for host in groups.zookeeper %}{% set peer = hostvars[host] %}"
                f"{{{{ {_ADDRESS} }}}}:{{{{ zookeeper_client_port }}}}"
                "{{ ',' if not loop.last }}{% endfor %}{{ zookeeper_chroot | default('') }}",
            )
            self._generated("zookeeper.set.acl")
            if self.decide("zookeeper_ssl_enabled | bool") is not False:
                self._generated("zookeeper.ssl.client.enable", "zookeeper.clientCnxnSocket")
            return []
        listeners = [*self._listeners(CONTROLLERS).values()]
        port = self.text("{{ kafka_controller_listeners.controller.port }}")
        numbered = enumerate(members[CONTROLLERS], _FIRST_CONTROLLER_ID)
        voters = Resolved(",".join(f"{number}@{host}:{port}" for number, host in numbered))
        source = "{{ kafka_controller_quorum_voters | default(voters) }}"
        self._set("controller.quorum.voters", source, voters=voters)
        self._set("process.roles", self._group.removeprefix("kafka_"))
        self._set_list("controller.listener.names", "{{ listener.name }}", listeners)
        return listeners

    def _security(
        self, used: list[dict[str, Any]], internal: Mapping[str, Any], of_controllers: list[Any]
    ) -> None:
        enabled: list[str] = []
        for listener in used:
            prefix = f"listener.name.{str(listener.get('name')).lower()}."
            local = {"listener": Resolved(listener)}
            if self.decide("listener.ssl_enabled | bool", local) is not False:
                self._set(f"{prefix}ssl.client.auth", _CLIENT_AUTH, **local)
                self._generated(*_STORES)
            text, origins = self.resolve("{{ listener.sasl_protocol }}", local) or unresolved(
                "sasl"
            )
            if text.lower() == "none":
                continue
            names = [
                _MECHANISMS.get(entry.strip().lower(), entry.strip()) for entry in text.split(",")
            ]
            enabled += names
            values = {f"{prefix}sasl.enabled.mechanisms": names, "sasl.enabled.mechanisms": enabled}
            if listener is internal:
                values["sasl.mechanism.inter.broker.protocol"] = names[:1]
            if listener in of_controllers:
                values["sasl.mechanism.controller.protocol"] = names[:1]
            for key, items in values.items():
                self._set(key, "{{ items | unique | join(',') }}", items=Resolved(items, origins))
            self._generated(*(f"{prefix}{name.lower()}.sasl.jaas.config" for name in names))
            if "OAUTHBEARER" in names:
                self._generated(f"{prefix}oauthbearer.sasl.server.callback.handler.class")
        if "GSSAPI" in enabled:
            self._generated("sasl.kerberos.service.name")
        if self.decide("rbac_enabled | bool") is not False:
            authorizer = "io.confluent.kafka.security.authorizer.ConfluentServerAuthorizer"
            self._set("authorizer.class.name", f"{{{{ '{authorizer}' if rbac_enabled | bool }}}}")
            self._generated("super.users")
