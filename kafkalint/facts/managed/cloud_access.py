"""Access to managed clusters: firewall rules, policies, role bindings, credentials."""

from __future__ import annotations

from collections.abc import Iterable
from fnmatch import fnmatchcase
from ipaddress import ip_network

from kafkalint.facts import Problems, fact, problem
from kafkalint.model import Cluster
from kafkalint.model.managed import Connector, Credential, Grant, Ingress
from kafkalint.regex import regex
from kafkalint.values import Undecided, Value, all_of, all_origins, any_of, derive, known

_SMALLEST_NETWORK = 8  # bits: no organisation owns a larger network
_BROKER_PORTS = (9092, 9094, 9096, 9098)
_PUBLIC_PORTS = (9194, 9196, 9198)  # of MSK's public access; the others stay private
_ZOOKEEPER_PORTS = (2181, 2182)


def _exposes(ingress: Ingress, ports: Iterable[int]) -> Value[bool]:
    """Whether it opens one of the ports to any address."""
    is_open = derive(
        lambda first, last: any(first <= port <= last for port in ports),
        ingress.from_port,
        ingress.to_port,
    )
    return all_of([ingress.range.map(_is_for_strangers), is_open])


def _is_for_strangers(network: str) -> bool:
    """Whether it is the internet, or a part of it such as 0.0.0.0/1."""
    try:
        return ip_network(network.strip(), strict=False).prefixlen < _SMALLEST_NETWORK
    except ValueError:  # the name of a prefix list or of another group
        return False


@fact
def exposes_brokers(ingress: Ingress) -> Value[bool]:
    """Whether it opens a port of brokers or of their ZooKeeper to any address."""
    of_zookeeper = all_of([_exposes(ingress, _ZOOKEEPER_PORTS), ingress.zookeeper.map(bool)])
    if ingress.zookeeper.is_absent:
        return _exposes(ingress, _BROKER_PORTS)
    return any_of([_exposes(ingress, _BROKER_PORTS), of_zookeeper])


@fact
def exposes_public_listeners(ingress: Ingress) -> Value[bool]:
    """Whether it opens a port to any address on which MSK serves clients outside AWS."""
    return _exposes(ingress, _PUBLIC_PORTS)


@fact
def shown_ports(ingress: Ingress) -> str:
    """The opened ports: "port 9094", "ports 9092 to 9098", "all ports"."""
    first, last = ingress.from_port.or_else(0), ingress.to_port.or_else(_LAST_PORT)
    if first <= 1 and last >= _LAST_PORT:
        return "all ports"
    return f"port {first}" if first == last else f"ports {first} to {last}"


_LAST_PORT = 65535
_KIND_OF_ACTION = {
    **dict.fromkeys(
        ("connect", "describecluster", "altercluster", "writedataidempotently"), "cluster"
    ),
    **dict.fromkeys(("createtopic", "describetopic", "altertopic", "deletetopic"), "topic"),
    **dict.fromkeys(("readdata", "writedata"), "topic"),
    **dict.fromkeys(("describegroup", "altergroup", "deletegroup"), "group"),
    **dict.fromkeys(("describetransactionalid", "altertransactionalid"), "transactional-id"),
}
"""IAM actions at the brokers, to the kind of resource that their statement has to name."""
_READ, _JOIN = "kafka-cluster:readdata", "kafka-cluster:altergroup"
_PART = r"(?:[^:]|::)*"  # of an ARN, such as ${AWS::Region}
_ARN = regex(rf"arn:{_PART}:kafka:{_PART}:{_PART}:(cluster|topic|group|transactional-id)/")
_CLUSTER = regex(r"\$\{aws_msk_(?:serverless_)?cluster\.[\w\[\]\".-]+\.arn\}")
_RESOURCES = {"topic": "topics", "group": "groups", "transactional-id": "transactional IDs"}
_HARMLESS = ("connect", "describe")
"""Prefixes of IAM actions that give no access to records or settings."""


@problem
def excessive_access(grant: Grant) -> Problems:
    """What it allows beyond the needs of a service, as a verb phrase; "" if it is narrow."""
    if grant.kind == "cluster-policy":
        principals = grant.principals.get() or ()
        if "*" in principals and not grant.has_condition.get():
            text = "allows access from any AWS account: no condition limits who calls"
            yield known(text, *grant.principals.origins)
        return
    actions, resources = grant.actions.get() or (), grant.resources.get() or ()
    risky = [action for action in actions if _is_risky(action)]
    wide = [scope for resource in resources if (scope := _scope(resource))]
    if risky and (wide or not {"*", "kafka-cluster:*"}.isdisjoint(map(str.lower, risky))):
        names = ", ".join(risky[:3]) + (f" and {len(risky) - 3} more" if len(risky) > 3 else "")
        text = f"allows {names} on {wide[0] if wide else 'the listed resources'}"
        yield known(text, *grant.actions.origins, *grant.resources.origins)


def _is_risky(action: str) -> bool:
    service, _, name = action.lower().partition(":")
    return service == "*" or (service == "kafka-cluster" and not name.startswith(_HARMLESS))


def _scope(resource: str) -> str:
    """What a wide resource pattern covers, "all resources", "all topics of a cluster"; else ""."""
    is_whole = resource == "*" or resource.endswith(":*")
    if is_whole or resource.startswith(("arn:aws:kafka:*:*:*", "arn:*")):
        return "all resources"
    kind, _, rest = resource.rpartition(":")[2].partition("/")
    parts = rest.split("/")
    if kind not in _RESOURCES or parts[-1] != "*" or (len(parts) == 2 and parts[0] != "*"):
        return ""
    return f"all {_RESOURCES[kind]} of {'all clusters' if parts[0] == '*' else 'a cluster'}"


def _kind_of(resource: str) -> str:
    """The kind of resource that an ARN names; "" where it may be any."""
    if arn := _ARN.match(resource):
        return arn[1]
    return "cluster" if _CLUSTER.fullmatch(resource) else ""


@fact
def is_broad_within_a_cluster(grant: Grant) -> bool:
    """Whether its wildcards are limited to one cluster."""
    scopes = [_scope(resource) for resource in grant.resources.or_else(())]
    return grant.kind == "iam-policy" and not any(
        scope.endswith(("all resources", "of all clusters")) for scope in scopes
    )


@problem
def scram_problem(credential: Credential) -> Problems:
    """Why MSK does not accept the secret for SCRAM; "" if it does."""
    label, key = credential.label, credential.encryption_key
    if credential.rival.or_else(""):
        text = (
            f"{credential.rival.data} sets the cluster's whole list of secrets and omits this one"
        )
        yield known(text, *credential.rival.origins)
    if not label.or_else("AmazonMSK_").startswith("AmazonMSK_"):
        yield known("the name does not start with AmazonMSK_", *label.origins)
    if credential.missing.or_else(""):
        text = (
            f"the key {credential.missing.data} is missing, but MSK requires username and password"
        )
        yield known(text, *credential.missing.origins)
    if key.is_absent or key.or_else("") == "alias/aws/secretsmanager":
        text = "MSK requires encryption with a customer managed key (kms_key_id)"
        yield known(text, *(key.origins or (credential.anchor,)))
    if not label.is_known:
        raise Undecided(label.reason or "the name is not known", *label.origins)
    key.need()


@problem
def connector_problem(connector: Connector) -> Problems:
    """Its missing encryption or logs; "" if it has both."""
    if connector.encryption.or_else("").upper() == "PLAINTEXT":
        yield known("traffic to the cluster is unencrypted", *connector.encryption.origins)
    if connector.logs_delivered.or_else(True) is False:
        yield known("no log delivery is configured", connector.anchor)
    connector.encryption.get()
    connector.logs_delivered.get()


@fact
def actions_without_connection(cluster: Cluster) -> Value[str]:
    """What IAM policies allow at the brokers where none of them allows to connect; "" otherwise."""
    grants = cluster.managed.grants if cluster.managed else ()
    actions = [each.actions for each in grants if each.kind == "iam-policy"]
    names = [name for each in actions for name in each.or_else(())]
    if any(each.is_unknown for each in actions) or any(
        fnmatchcase("kafka-cluster:connect", name.lower()) for name in names
    ):
        return known("", cluster.anchor)
    return known(", ".join(names[:3]), *all_origins(actions))


@problem
def missing_permission(cluster: Cluster) -> Problems:
    """What clients with these IAM policies may not do, although it seems to be meant."""
    grants = cluster.managed.grants if cluster.managed else ()
    policies = [each for each in grants if each.kind == "iam-policy"]
    usable, idle = set[str](), dict[str, Grant]()
    for policy in policies:
        kinds = {_kind_of(resource) for resource in policy.resources.need()}
        for action in policy.actions.need():
            wanted = _KIND_OF_ACTION.get(action.lower().removeprefix("kafka-cluster:"), "")
            if not wanted or kinds & {wanted, ""}:
                usable.add(action.lower())
            else:
                idle.setdefault(action, policy)
    for action, policy in idle.items():
        if not any(fnmatchcase(action.lower(), other) for other in usable):
            wanted = _KIND_OF_ACTION[action.lower().removeprefix("kafka-cluster:")]
            text = f"{action} is allowed, but not on any {wanted}"
            yield known(text, *policy.resources.origins, *policy.actions.origins)
    if _READ in usable and not any(fnmatchcase(_JOIN, other) for other in usable):
        readers = [each for each in policies if _READ in map(str.lower, each.actions.need())]
        text = "no policy allows kafka-cluster:AlterGroup, which consumers need to join their group"
        yield known(text, *readers[0].actions.origins)
