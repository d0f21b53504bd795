"""The certificates and passwords of the security plan: their locations and their commands."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import partial
from textwrap import indent

from kafkalint.core import shell_words
from kafkalint.knowledge.targets import fragment
from kafkalint.model import Node, RelatedService

NODE_USER = "kafka-node"
ADMIN_USER = "kafka-admin"
CREATED_ADMIN_FILE = "tls/admin.properties"
"""The administrator's client settings, which exist only if the plan adds SCRAM."""
HOST_CLIENT_FILE = "host.properties"
"""The client settings beside each certificate, for the machine on which it was issued."""
ADMIN_FILE_PLACEHOLDER = "<admin-properties>"
PASSWORD_VARIABLE = "TLS_STORE_PASSWORD"  # Images would turn a name with KAFKA_ into a setting.
_fragment = partial(fragment, "brokers")


@dataclass(frozen=True)
class CredentialFiles:
    """The locations at which a process finds its stores and passwords.

    Attributes:
        is_bitnami: Whether they need the names without which Bitnami's image does not start.
        uses_variable: Whether Compose supplies the password, instead of a config provider.
    """

    is_bitnami: bool
    uses_variable: bool

    @property
    def directory(self) -> str:
        """The directory of all files, on the node or in the container."""
        return "/opt/bitnami/kafka/config/certs" if self.is_bitnami else "/etc/kafka/tls"

    @property
    def client_file(self) -> str:
        """The file with which Kafka's tools connect with mutual TLS."""
        return f"{self.directory}/client.properties"

    def path(self, store: str) -> str:
        """Return the path of the "keystore" or the "truststore"."""
        return f"{self.directory}/{self._name(store)}"

    def password(self, name: str) -> str:
        """Return a reference to the password of the "store" or the "node"."""
        if self.uses_variable:
            return f"${{{PASSWORD_VARIABLE}:?}}"
        return f"${{file:{self.directory}/secrets.properties:{name}}}"

    def settings(self, stores: Iterable[str]) -> dict[str, str]:
        """Return the settings that open these stores."""
        return {
            f"ssl.{store}.{key}": value
            for store in stores
            for key, value in (
                ("type", "PKCS12"),
                ("location", self.path(store)),
                ("password", self.password("store")),
            )
        }

    def client_settings(self) -> dict[str, str]:
        """Return the settings of a Java client with mutual TLS."""
        return {"security.protocol": "SSL"} | self.settings(("keystore", "truststore"))

    def mount(self, process: Node | RelatedService) -> str:
        """Return the Compose volume with the files of a process."""
        return f"./{local_directory(process)}:{self.directory}:ro"

    def setup_commands(
        self,
        password_files: Sequence[str],
        *,
        has_certificates: bool,
        has_scram: bool,
        has_tracked_env_file: bool,
    ) -> str:
        """Return the shell commands that create the passwords and the CA under ./tls, or "".

        Args:
            password_files: The directories of the nodes that read passwords from a file.
            has_certificates: Whether a node needs a keystore.
            has_scram: Whether the nodes and the administrator authenticate with SCRAM.
            has_tracked_env_file: Whether .env must not get the password.
        """
        names = [*(["store"] if has_certificates else []), *(["node"] if has_scram else [])]
        if not names:
            return ""
        parts = [_fragment("directory"), *(_fragment("password", name=name) for name in names)]
        if has_scram:
            parts += [_fragment("password", name="admin"), _fragment("admin-file")]
        if self.uses_variable and not has_tracked_env_file:
            parts.append(_fragment("password-variable", variable=PASSWORD_VARIABLE))
        if password_files:
            parts += [_fragment("password-entry", name=name) for name in names]
            parts += [_fragment("password-file", directory=path) for path in password_files]
        if has_certificates:
            stores = {store: self._name(store) for store in ("keystore", "truststore")}
            client_file = "" if has_scram else indent(self._client_file_command(), "  ")
            parts.append(_fragment("authority", client_file=client_file, **stores))
        return "".join(parts)

    def _client_file_command(self) -> str:
        pairs = " \\\n  ".join(f"{key} {text}" for key, text in self.client_settings().items())
        pairs = pairs.replace(self.password("store"), '"$(cat tls/store.secret)"')
        for store in ("keystore", "truststore"):
            pairs = pairs.replace(self.path(store), f'"$1/{self._name(store)}"')
        values = {"directory": self.directory, "host_file": HOST_CLIENT_FILE}
        return _fragment("client-file", pairs=indent(pairs, "  ").lstrip(), **values)

    def _name(self, store: str) -> str:
        return f"kafka.{store}.jks" if self.is_bitnami else f"kafka-{store}.p12"


def local_directory(process: Node | RelatedService) -> str:
    """Return the directory in which the files of a process are prepared."""
    name = process.name.removesuffix(".properties").removesuffix("/server")
    if isinstance(process, Node) and process.container and process.pod is None:
        name = _distinct_service_name(process, process.container.service)
    return "tls/" + re.sub(r"[^A-Za-z0-9_-]", "-", name).strip("-")


def _distinct_service_name(node: Node, service: str) -> str:
    """Return the name of a service, with a number if the files of several hosts use it."""
    nodes = node.cluster.nodes
    namesakes = [other for other in nodes if other.container and other.container.service == service]
    return f"{service}-{namesakes.index(node) + 1}" if len(namesakes) > 1 else service


def certificate_command(directory: str, user: str, *hosts: str) -> str:
    """Return the call of the shell function that `CredentialFiles.setup_commands` defines."""
    return _fragment("certificate", arguments=shell_words.join((directory, user, *hosts)))


def scram_user_commands(connection: str) -> str:
    """Return the commands that create the users of the nodes and the administrator.

    `connection` holds the connection options of kafka-configs, such as "--zookeeper host:2181".
    """
    return "".join(
        _fragment("scram-user", name=user, connection=connection) for user in ("node", "admin")
    )
