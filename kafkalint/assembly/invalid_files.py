"""The effect of a file that cannot be loaded or parsed on the clusters that it may be a part of.

Such a file has no model, so its path and keywords decide. A wrong guess only makes results unknown.
"""

from collections.abc import Sequence
from dataclasses import replace
from posixpath import basename, dirname, join

from kafkalint.core import paths
from kafkalint.core.errors import SyntaxProblem
from kafkalint.core.paths import directory_of
from kafkalint.core.regex import regex
from kafkalint.interpreters.commands import (
    ADMIN_REQUIREMENTS,
    ADMIN_TOOLS,
    SERVER,
    SERVER_FILES,
    TOPIC_TASK,
    is_illustration,
    shared_depth,
)
from kafkalint.interpreters.commands.files import may_be_pipeline
from kafkalint.interpreters.property_files.broker_keys import may_be_broker
from kafkalint.interpreters.property_files.zookeeper_keys import may_be_zookeeper
from kafkalint.model import Cluster, platform_of
from kafkalint.model.addresses import MEMBERSHIP_KEYS
from kafkalint.model.facts.listeners.client_connections import mentions_broker
from kafkalint.model.inputs import Caveat, UnreadInput, repair_advice
from kafkalint.readers import alerts, ansible, terraform
from kafkalint.readers.kubernetes import helm_files
from kafkalint.readers.properties import brokers, zookeeper
from kafkalint.syntax.manifest_files import has_source_path, is_kustomization
from kafkalint.workspace.environment_files import (
    environment_of,
    environment_of_file,
    environment_word,
)
from kafkalint.workspace.workspace import InvalidFile

_KIND = regex(r"(?m)^kind:\W{0,9}(\w+)")
_MEMBER_KIND = regex(r'\bkind"?\s*+[:=]\W{0,9}Kafka(?:Topic|User)\b')
_NAMESPACE = regex(r"\bnamespace:[ \t\"']*[\w-]+")
_NAME = regex(r"[\w./-]+")
"""A whole name, so that `kafka` is not found in `kafka.strimzi.io` or in an image."""
_RELATIVE_PATH = regex(r"(?<![\w.])\.\.?/[\w./-]+")
_TOPIC_OR_ACL = regex(r'resource "\w{0,30}(?:kafka|msk)_(?:topic|acl)"')
_CLUSTER_RESOURCE = regex(r'resource "\w{0,30}_(?:kafka|(?:kafka|msk)\w{0,20}_cluster)"')
_KAFKA_TASK = regex(r"kafka[-_](?:topic|acl|config)s?\b|server\.properties")
_ADMIN_COMMAND = regex(rf"(?:{'|'.join(ADMIN_TOOLS)})(?:\.sh)?\s|(?<!\w){TOPIC_TASK.pattern}")
_HELM_INSTALL = regex(r"\bhelm (?:install|upgrade|template)\b")
_TERRAFORM_VARIABLE = regex(r"\s-var\b|\bTF_VAR_")
_COMPOSE_SERVICES = regex(r"(?m)^services:")
_ADDRESS = regex(r"(?<![\w.-])[\w.-]++:\d+")
_PROPERTY_READERS = (brokers.NAME, zookeeper.NAME)
_NODE_KINDS = frozenset({"Kafka", "KafkaNodePool", "KRaftController", "Zookeeper", "StatefulSet"})
_GITOPS_KINDS = frozenset({"Application", "ApplicationSet", "Kustomization"})
_DEPLOYMENT_KINDS = _GITOPS_KINDS | {"Kafka", "StatefulSet", "HelmRelease"}


def affected_clusters(file: InvalidFile, clusters: Sequence[Cluster]) -> list[Cluster]:
    """Return the clusters that use a file, or else the nearest ones that it may extend."""
    users = [cluster for cluster in clusters if _is_used(file, cluster)]
    if users:
        return users
    depths = {}
    for cluster in clusters:
        if not _is_for_environment(file, cluster):
            continue
        if _may_extend(file, cluster) or _has_admin_commands(file):
            files = (cluster.anchor.path, *cluster.files)
            depths[cluster] = max(shared_depth(file.path, path) for path in files)
    nearest = max(depths.values(), default=0)
    return [
        cluster
        for cluster in clusters
        if depths.get(cluster) == nearest or _manages_topics_of(file, cluster)
    ]


def with_invalid_file(cluster: Cluster, file: InvalidFile) -> Cluster:
    """Return a cluster in which everything that a file may declare is unknown."""
    caveat = Caveat(basename(file.path), file.origin, kind="invalid-file")
    if _has_only_monitoring(file, cluster):
        return cluster.with_caveats([replace(caveat, requirements=("monitoring",))])
    if _kinds(file) == {"KafkaTopic"}:  # No topic repairs what the other files break.
        return cluster.with_caveats([caveat])
    if _has_only_commands(file, cluster):
        return cluster.with_caveats([replace(caveat, requirements=ADMIN_REQUIREMENTS)])

    overridden_files = _input_files(cluster) if terraform.is_override(file.path) else ()
    unread = UnreadInput(
        caveat.reason, repair_advice(caveat.reason), default_files=frozenset(overridden_files)
    )
    gaps = replace(cluster.gaps, unread=(unread, *cluster.gaps.unread))
    if _kinds(file) & _NODE_KINDS or _may_be_sibling(file, cluster):
        gaps = replace(gaps, unknown_nodes_reason=caveat.reason, has_all_brokers=False)
    nodes = cluster.nodes
    if _may_set_up_nodes(file, cluster) and not _may_be_sibling(file, cluster):
        nodes = tuple(replace(node, unread=(*node.unread, unread)) for node in nodes)
    return replace(cluster, nodes=nodes, gaps=gaps).with_caveats([caveat])


def is_beside_or_above(file: InvalidFile, clusters: Sequence[Cluster]) -> bool:
    """Return whether a file's directory holds a file of a cluster, at any depth.

    Monitoring does not count, because `affected_clusters` decides whether it concerns one.
    """
    if alerts.has_rules(file.content.encode(errors="replace")):
        return False
    directory = directory_of(file.path)
    return any(paths.is_within(path, directory) for cluster in clusters for path in cluster.files)


def _kinds(file: InvalidFile) -> set[str]:
    return set(_KIND.findall(file.content))


def _has_own_cluster(file: InvalidFile) -> bool:
    return _CLUSTER_RESOURCE.search(file.content) is not None


def _input_files(cluster: Cluster) -> set[str]:
    files = cluster.used_files.union(*(stack.files for stack in cluster.source.stacks))
    return files.union(cluster.unit.invalid_files) if cluster.unit else files


def _is_used(file: InvalidFile, cluster: Cluster) -> bool:
    if file.path in _input_files(cluster):
        return True
    chart, templates, _ = f"/{file.path}".partition("/templates/")
    if templates and f"{chart}/Chart.yaml"[1:] in cluster.files:
        return True
    return _is_for_environment(file, cluster) and _may_apply(file, cluster)


def _may_apply(file: InvalidFile, cluster: Cluster) -> bool:
    """Return whether a file names the directory of a cluster, to deploy it or to depend on it."""
    entry = paths.absolute(cluster.entry_point)
    directory = dirname(entry) if cluster.entry_point in cluster.files else entry
    own_directory = dirname(paths.absolute(file.path))
    name = basename(file.path)
    if name.startswith(".argocd-source"):
        return own_directory == directory
    if is_kustomization(file.path):
        is_applied = directory == own_directory or directory in _referenced_paths(file)
        return is_applied and platform_of(cluster).runs_on_kubernetes
    if "argoproj.io/" in file.content or "toolkit.fluxcd.io/" in file.content:
        return platform_of(cluster).runs_on_kubernetes and has_source_path(file.content, directory)
    return _may_depend_on(file, cluster, directory)


def _may_depend_on(file: InvalidFile, cluster: Cluster, directory: str) -> bool:
    """Return whether a chart, a helmfile or a stack refers to the chart or stack of a cluster."""
    charts = [paths.absolute(dirname(path)) for path in cluster.files if _is_chart_file(path)]
    if _is_chart_file(file.path):
        return not set(map(basename, charts)).isdisjoint(_NAME.findall(file.content))
    if helm_files.is_helmfile(file.path):
        targets = charts
    else:
        is_stack = file.path.endswith((".hcl", ".tf", ".tofu"))
        targets = [directory] if is_stack and cluster.source.reader == terraform.NAME else []
    return bool(targets) and not _referenced_paths(file).isdisjoint(targets)


def _referenced_paths(file: InvalidFile) -> set[str]:
    directory = dirname(paths.absolute(file.path))
    return {paths.absolute(join(directory, path)) for path in _RELATIVE_PATH.findall(file.content)}


def _is_chart_file(path: str) -> bool:
    return basename(path) in ("Chart.yaml", "requirements.yaml")


def _is_for_environment(file: InvalidFile, cluster: Cluster) -> bool:
    if is_illustration(file.path, cluster.anchor.path):
        return False
    environment = environment_of_file(file.path)
    cluster_path = cluster.unit.path if cluster.unit else cluster.path
    return environment in ("", environment_of(environment_word(cluster_path)) or "production")


def _may_extend(file: InvalidFile, cluster: Cluster) -> bool:
    """Return whether a file may hold topics, users, nodes or monitoring of a cluster."""
    if _has_only_monitoring(file, cluster):
        return file.mentions_kafka or (cluster.managed is None and _is_beside(file, cluster))
    if _TOPIC_OR_ACL.search(file.content):
        return cluster.source.reader == terraform.NAME and not _has_own_cluster(file)
    if "hosts:" in file.content and _KAFKA_TASK.search(file.content):
        return cluster.source.reader == ansible.NAME
    if basename(file.path) == ".env" and "COMPOSE_FILE" in file.content:
        return cluster.platform in ("compose", "swarm") and _is_beside(file, cluster)
    if _may_be_sibling(file, cluster) or _may_set_up_nodes(file, cluster):
        return True
    return _may_pass_values(file, cluster) or _may_add_resources(file, cluster)


def _manages_topics_of(file: InvalidFile, cluster: Cluster) -> bool:
    """Return whether Terraform's topics or ACLs are for a cluster that another tool deploys."""
    if not _TOPIC_OR_ACL.search(file.content) or not _is_for_environment(file, cluster):
        return False
    if platform_of(cluster).runs_on_kubernetes and _refers_to(file, cluster):
        return True
    return mentions_broker(file.content, cluster)


def _may_add_resources(file: InvalidFile, cluster: Cluster) -> bool:
    """Return whether a manifest may hold Kubernetes resources of a cluster."""
    kinds = _kinds(file)
    if kinds & _DEPLOYMENT_KINDS or not platform_of(cluster).runs_on_kubernetes:
        return False
    if _has_nested_members(file) and _refers_to(file, cluster):
        return True
    if not kinds:
        return False
    if any(kind.startswith("Kafka") for kind in kinds):
        # A connector belongs to a Connect cluster.
        return kinds != {"KafkaConnector"} and _refers_to(file, cluster)
    return file.mentions_kafka and _is_beside(file, cluster)


def _has_nested_members(file: InvalidFile) -> bool:
    """Return whether a file has topics or users other than as YAML documents."""
    return not _kinds(file) - {"List"} and _MEMBER_KIND.search(file.content) is not None


def _may_be_sibling(file: InvalidFile, cluster: Cluster) -> bool:
    """Return whether a file may configure another node of a cluster of lone property files."""
    if cluster.source.reader not in _PROPERTY_READERS:
        return False
    content = file.content.encode(errors="replace")
    if may_be_zookeeper(file.path, content) and "zookeeper.connect" not in file.content:
        is_ensemble = cluster.source.reader == zookeeper.NAME
        return is_ensemble or any("zookeeper.connect" in node.settings for node in cluster.nodes)
    if not may_be_broker(file.path, content):
        return False
    addresses = _quorum_addresses(cluster)
    return not addresses or not addresses.isdisjoint(_ADDRESS.findall(file.content))


def _quorum_addresses(cluster: Cluster) -> set[str]:
    addresses: set[str] = set()
    for node in cluster.nodes:
        for key in node.settings.keys() & MEMBERSHIP_KEYS:
            addresses.update(_ADDRESS.findall(node.settings[key].or_else("")))
    return addresses


def _may_set_up_nodes(file: InvalidFile, cluster: Cluster) -> bool:
    """Return whether a script, a unit or a Dockerfile may start the nodes or edit their files."""
    if isinstance(file.problem, SyntaxProblem):  # Its commands are still read line by line.
        return False
    if cluster.platform not in ("vm", "compose", "swarm") or _is_deployment(file):
        return False
    return any(name in file.content for name in (SERVER, *SERVER_FILES))


def _may_pass_values(file: InvalidFile, cluster: Cluster) -> bool:
    """Return whether a script may install the chart or apply the root module of a cluster."""
    if isinstance(file.problem, SyntaxProblem) or not may_be_pipeline(file.path):
        return False
    if cluster.source.reader == terraform.NAME:
        return _TERRAFORM_VARIABLE.search(file.content) is not None
    if not _HELM_INSTALL.search(file.content):
        return False
    charts = {basename(dirname(path)) for path in cluster.files if _is_chart_file(path)}
    names = {basename(name.rstrip("/")) for name in _NAME.findall(file.content)}
    is_at_root = "" in charts  # Its directory has no name here.
    return is_at_root or not charts.isdisjoint(names)


def _is_deployment(file: InvalidFile) -> bool:
    if _kinds(file) & _DEPLOYMENT_KINDS or _has_own_cluster(file):
        return True
    return _COMPOSE_SERVICES.search(file.content) is not None


def _has_admin_commands(file: InvalidFile) -> bool:
    return _ADMIN_COMMAND.search(file.content) is not None and not _is_deployment(file)


def _has_only_commands(file: InvalidFile, cluster: Cluster) -> bool:
    if not _has_admin_commands(file):
        return False
    return not _is_used(file, cluster) and not _may_extend(file, cluster)


def _refers_to(file: InvalidFile, cluster: Cluster) -> bool:
    """Return whether a file has the name of a cluster, or that of its bootstrap Service."""
    names = _NAME.findall(_NAMESPACE.sub("", file.content))
    services = (basename(name).partition(".")[0] for name in names)
    return cluster.name in names or f"{cluster.name}-kafka-bootstrap" in services


def _is_beside(file: InvalidFile, cluster: Cluster) -> bool:
    return dirname(file.path) in map(dirname, cluster.files)


def _has_only_monitoring(file: InvalidFile, cluster: Cluster) -> bool:
    if terraform.is_configuration(file.path):
        is_part = file.path in _input_files(cluster) or _TOPIC_OR_ACL.search(file.content)
        return not is_part and "AWS/Kafka" in file.content and not _has_own_cluster(file)
    if any(kind.startswith("Kafka") or kind in _DEPLOYMENT_KINDS for kind in _kinds(file)):
        return False
    return alerts.claims(file.path, file.content.encode(errors="replace"))
