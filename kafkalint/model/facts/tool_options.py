"""The options with which Kafka's command-line tools connect to a cluster."""

from collections.abc import Iterable
from typing import NamedTuple

from kafkalint.core import shell_words
from kafkalint.core.visible import visible
from kafkalint.knowledge.config_commands import ADMIN_FILE, CLIENT_FILE
from kafkalint.model import Cluster, Running
from kafkalint.model.authorizer import CLUSTER_RESOURCE, EVERY_CLIENT, Resource
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.authorization import ANONYMOUS, sets_allow_everyone
from kafkalint.model.facts.effective_access import operations_by_host

_CLUSTER = Resource("cluster", CLUSTER_RESOURCE)


class Permission(NamedTuple):
    """An operation on a resource, in the lower case of `Acl`."""

    operation: str
    resource: Resource = _CLUSTER


ALTER_CLUSTER = Permission("alter")
"""Needed for ACLs, reassignments, elections, features, voters and the registration of brokers."""
ALTER_BROKER_SETTINGS = Permission("alter_configs")


def alter_topic_settings(name: str) -> Permission:
    """Return the permission to change the settings of a topic."""
    return Permission("alter_configs", Resource("topic", name))


def bootstrap_argument(cluster: Cluster) -> str:
    """Return the audit's bootstrap servers as one shell word, or a placeholder."""
    servers = cluster.running.bootstrap if cluster.running else ()
    return shell_words.quote(",".join(servers) or "HOST:9092")


def client_file(cluster: Cluster, needed: Iterable[Permission] = ()) -> str:
    """Return the file with the client settings for a command; "" if it needs none.

    It is the file of the audit only if its user is known to have the `needed` permissions.
    """
    running = cluster.running
    if running is None:
        return ""
    is_anonymous = not running.command_config and running.protocol in ("", "PLAINTEXT")
    if is_anonymous and not running.authorizer.is_true:
        return ""
    if not all(_is_allowed(cluster, running, permission) for permission in needed):
        return ADMIN_FILE
    if is_anonymous:
        return ""
    return running.command_config or CLIENT_FILE  # The audit got its settings from -X.


@fact
def admin_options(cluster: Cluster) -> str:
    """Return the connection options for a tool that alters the cluster, such as kafka-acls.sh."""
    return _options(cluster, client_file(cluster, [ALTER_CLUSTER]))


@fact
def describe_options(cluster: Cluster) -> str:
    """Return the connection options for a tool that only describes the cluster."""
    return _options(cluster, client_file(cluster))


@fact
def add_controller_command(cluster: Cluster) -> str:
    """Return the commands that make a controller a voter, in the directory of its properties.

    The tool reads the node's ID, directories and listeners from the same file as its own client
    settings (MetadataQuorumCommand.handleAddController).
    """
    file = client_file(cluster, [ALTER_CLUSTER])
    if not file:
        return f"kafka-metadata-quorum.sh {_options(cluster, 'server.properties')} add-controller"
    merged = "add-controller.properties"
    # The node's own credentials can conflict with the client's, such as the password of its
    # truststore with a PEM file. The result has passwords.
    node_settings = "grep -Ev '^ *(ssl|sasl)[.]' server.properties"
    merge = visible(f"(umask 077; {node_settings} | cat - {shell_words.quote(file)} > {merged})")
    add = f"kafka-metadata-quorum.sh {_options(cluster, merged)} add-controller"
    return f"{merge}\n{add}\nrm {merged}"


def _options(cluster: Cluster, file: str) -> str:
    options = f"--bootstrap-server {bootstrap_argument(cluster)}"
    if file:
        options += f" --command-config {shell_words.quote(file)}"
    return visible(options)


def _is_allowed(cluster: Cluster, running: Running, permission: Permission) -> bool:
    if running.authorizer.is_false:
        return True
    if permission.resource == _CLUSTER:
        return permission.operation in running.operations.or_else(())
    if cluster.gaps.unknown_acls_reason:
        return False
    if _is_super_user(cluster):
        return True
    user = _principal(running)
    if user == EVERY_CLIENT:
        return False  # Any Deny ACL may be for this user.
    by_host = operations_by_host(cluster, user, permission.resource)
    return all(permission.operation in operations for operations in by_host.values())


def _principal(running: Running) -> str:
    if running.protocol == "PLAINTEXT":
        return ANONYMOUS
    return running.principal or EVERY_CLIENT  # The broker derives the name from a certificate.


@once
def _is_super_user(cluster: Cluster) -> bool:
    """Return whether the user may act as a broker, although no ACL or default can allow that."""
    running = cluster.running or Running()
    if "cluster_action" not in running.operations.or_else(()):
        return False
    cluster_acls = [acl for acl in cluster.acls if acl.resource_type.data == _CLUSTER.type]
    if not cluster_acls:
        return not any(map(sets_allow_everyone, cluster.nodes))

    user = _principal(running)
    for acl in cluster_acls:
        may_be_for_user = user == EVERY_CLIENT or acl.principal.data in (user, EVERY_CLIENT)
        if may_be_for_user and acl.operation.data in ("all", "cluster_action"):
            return False
    return True
