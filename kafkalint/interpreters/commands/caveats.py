"""The requirements of a cluster that commands may break."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from itertools import product
from posixpath import basename, dirname, join, normpath

from kafkalint.core.paths import parents
from kafkalint.core.prefixes import common_prefix
from kafkalint.core.regex import regex
from kafkalint.core.requirement_ids import REQUIREMENT_IDS, RequirementId
from kafkalint.core.values import all_origins
from kafkalint.interpreters.commands import SERVER, SERVER_FILES, STORAGE_TOOL, shared_depth
from kafkalint.interpreters.commands.calls import is_resolved
from kafkalint.interpreters.commands.topics import MIN_ISR
from kafkalint.model import Cluster
from kafkalint.model.commands import CommandEffect, ResourceName
from kafkalint.model.facts import once
from kafkalint.model.facts.nodes import controllers, process_count
from kafkalint.model.facts.quorum import has_static_voters
from kafkalint.model.facts.storage.data_directories import all_directories, path_on_machine
from kafkalint.model.facts.topics import common_broker_value, replication_factor, topics_by_name
from kafkalint.model.inputs import Caveat, CaveatKind
from kafkalint.syntax.placeholders import may_stand_for

_OPERATOR_KINDS = ("kafka", "kafkanodepool", "kafkacluster", "kraftcontroller", "kafkatopic")
_WORKLOAD_KINDS = ("statefulset", "deployment", "configmap", "helmrelease")
# Charts and people derive the names of a cluster's resources from its own with these words.
_ROLE_WORDS = frozenset({"kafka", "broker", "controller"})
_CONTENT_WORDS = frozenset({"config", "configuration", "env", "server", "properties"})
_WORD = regex(r"[a-z]+")


def caveats_of(effects: Mapping[CommandEffect, bool], cluster: Cluster) -> Iterator[Caveat]:
    """Yield a caveat for each command that may break a requirement.

    Args:
        effects: The commands of the cluster, and whether each is in the cluster's own files.
        cluster: The cluster with its configured thresholds.
    """
    public_operations: set[str] = set()
    for effect in effects:
        public_operations |= effect.public_operations
    is_open = public_operations >= {"read", "write"}
    is_split = _may_split_quorum(effects, cluster)

    for effect, is_own in effects.items():
        kind = _kind(is_own)
        broken = {*effect.breaks, *_broken_durability(effect, cluster)}
        if is_open and effect.public_operations:
            broken.add("acls")
        if (is_split and effect.starts_quorum) or _may_leave_static_quorum(effect, cluster):
            name = f"{effect.program} format --standalone"
            yield Caveat(name, effect.origin, ("quorum",), kind)
        if is_own and effect.memory_path and _may_hold_logs(effect, cluster):
            broken.add("storage")
        if edits(effect, cluster):
            broken.update(_broken_by_edit(effect))
        if broken:
            requirements = tuple(name for name in REQUIREMENT_IDS if name in broken)
            yield Caveat(effect.program, effect.origin, requirements, kind)


def _kind(is_own: bool) -> CaveatKind:
    """Return the kind for a command. One outside the cluster's files fails no pull request."""
    return "unevaluated" if is_own else "minor"


def started_file(start: CommandEffect, files: Iterable[str]) -> str:
    """Return the one file that a start command names, or "" if it may mean none or several.

    Its working directory is unknown, so the longest common ending wins, then the nearest file.
    """
    names = normpath(start.server_file).split("/")[::-1]
    # Any file may be installed under one of Kafka's own names.
    is_installed = start.server_file.startswith("/") and names[0] in SERVER_FILES
    shortest = 2 if is_installed else 1
    by_rank: dict[tuple[int, int], list[str]] = {}
    for file in files:
        ending = common_prefix([names, file.split("/")[::-1]])
        if len(ending) >= shortest:
            rank = len(ending), shared_depth(start.origin.path, file)
            by_rank.setdefault(rank, []).append(file)
    best = by_rank[max(by_rank)] if by_rank else []
    return best[0] if len(best) == 1 else ""


def override_caveats(starts: Mapping[CommandEffect, str], cluster: Cluster) -> Iterator[Caveat]:
    """Yield a caveat for each `--override` of a key that a node lacks, and may not get from it.

    Args:
        starts: The unread commands that may start the nodes, each with its `started_file`.
        cluster: A cluster of lone property files.
    """
    supplied = {(file, key) for start, file in starts.items() for key in start.overridden_keys}
    nodes = [node for node in cluster.nodes if node.software == "kafka"]
    for start in starts:
        for node, key in product(nodes, start.overridden_keys):
            file = node.anchor.path.removesuffix(".j2")
            if key not in node.settings and (file, key) not in supplied:
                name = f"{SERVER} --override"
                yield Caveat(name, start.origin, ("quorum",), kind="minor")
                break


def _may_split_quorum(effects: Collection[CommandEffect], cluster: Cluster) -> bool:
    """Return whether several controllers may each be formatted as the only voter."""
    formats = [effect for effect in effects if effect.program == STORAGE_TOOL]
    runners = {effect.runner for effect in formats if effect.starts_quorum}
    if not runners:
        return False
    members = controllers(cluster)
    if process_count(members).or_else(1) <= 1:
        return False
    if known_runners := runners - {""}:
        is_replicated = len(members) == 1
        return is_replicated or len(known_runners) > 1
    if cluster.managed or any(map(has_static_voters, members)):
        return False
    # Any node may run the command, unless there is another one for the nodes that join.
    return all(effect.starts_quorum for effect in formats)


def _may_leave_static_quorum(effect: CommandEffect, cluster: Cluster) -> bool:
    """Return whether one of several static voters may be formatted as a quorum of its own.

    The voters in its log then take precedence over controller.quorum.voters (KIP-853).
    """
    if not effect.is_standalone or cluster.managed:
        return False
    members = controllers(cluster)
    if process_count(members).or_else(2) <= 1 or not any(map(has_static_voters, members)):
        return False
    names_own_file = basename(effect.server_file) in map(basename, broker_files(cluster))
    return bool(effect.runner) or names_own_file


def _may_hold_logs(mount: CommandEffect, cluster: Cluster) -> bool:
    """Return whether a memory file system may be the innermost mount above a log directory."""
    mount_point = normpath(mount.memory_path)
    for directory in all_directories(cluster):
        path = path_on_machine(directory)
        if directory.node.software != "kafka" or not path:
            continue
        for parent in (normpath(path), *parents(path)):
            if parent == mount_point or may_stand_for(mount_point, parent):
                return True
            if parent in mount.bound_paths:
                break
    return False


def _broken_durability(effect: CommandEffect, cluster: Cluster) -> tuple[RequirementId, ...]:
    if effect.replicas is None and effect.min_isr is None:
        return ()
    if effect.replicas == 1:
        return ("replication", "min-isr")
    required = cluster.configured.required_min_isr
    min_isr = effect.min_isr or common_broker_value(cluster, MIN_ISR).or_else(required)
    replicas = effect.replicas or _present_replicas(effect.topic, cluster)
    lacks_spare_replica = replicas is not None and replicas <= min_isr
    return ("min-isr",) if min_isr < required or lacks_spare_replica else ()


def _present_replicas(topic_name: str, cluster: Cluster) -> int | None:
    topic = topics_by_name(cluster).get(topic_name)
    if topic is not None and not topic.incomplete_reason and not topic.is_from_loose_script:
        return replication_factor(topic).or_else(None)
    return common_broker_value(cluster, "default.replication.factor").or_else(None)


def _broken_by_edit(effect: CommandEffect) -> tuple[RequirementId, ...]:
    if effect.edited_resource and effect.edited_resource.kind == "kafkatopic":
        return ("replication", "min-isr")
    return REQUIREMENT_IDS


def edits(effect: CommandEffect, cluster: Cluster) -> bool:
    """Return whether a command changes a file or a resource of the cluster's brokers."""
    if effect.edited_resource:
        return _is_broker_resource(effect.edited_resource, cluster)
    if effect.copied_file and _may_install_broker_file(effect.copied_file, cluster):
        return False
    paths = effect.edited_files
    if effect.may_add_host and cluster.source.reader == "ansible" and cluster.unit:
        inventory = basename(cluster.unit.path)
        paths = tuple(path for path in paths if basename(path) != inventory)
    return any(_is_broker_file(path, effect.origin.path, cluster) for path in paths)


@once
def broker_files(cluster: Cluster) -> frozenset[str]:
    """Return the files that define the brokers and controllers, or hold their settings."""
    paths: set[str] = set()
    for node in cluster.nodes:
        if node.software == "kafka":
            origins = (node.anchor, *all_origins(node.settings.values()))
            paths.update(origin.path.removesuffix(".j2") for origin in origins)
    return frozenset(filter(None, paths))


def _may_install_broker_file(source: str, cluster: Cluster) -> bool:
    name = basename(source)
    return not is_resolved(name) or name in map(basename, broker_files(cluster))


def _is_broker_file(path: str, script: str, cluster: Cluster) -> bool:
    name = basename(path)
    files = broker_files(cluster)
    if name.endswith(".properties"):  # It is installed in another directory.
        is_on_hosts = cluster.platform == "vm"
        return name in map(basename, files) or (is_on_hosts and name in SERVER_FILES)
    if normpath(path) == name and "kafka" not in name:
        # Many files are called values.yaml. A script usually runs in or above its own directory.
        directories = [dirname(file) for file in files if basename(file) == name]
        return any(script.startswith(join(directory, "")) for directory in directories)
    names = [part for part in normpath(path).split("/") if part != ".." and is_resolved(part)]
    ending = "/" + "/".join(names)
    return any(f"/{file}".endswith(ending) for file in files)


def _is_broker_resource(resource: ResourceName, cluster: Cluster) -> bool:
    if resource.kind == "msk":
        return cluster.platform in ("msk", "msk-express")
    if cluster.managed or cluster.platform in ("vm", "compose", "swarm"):
        return False
    has_operator = cluster.platform not in ("kubernetes", "helm")
    if resource.kind == "kafkatopic" or not resource.name:
        return has_operator and resource.kind in _OPERATOR_KINDS

    names = [cluster.name, *(part.name for part in (*cluster.nodes, *cluster.resources))]
    known_words = set(_WORD.findall(" ".join(names).lower()))
    words = set(_WORD.findall(resource.name))
    if has_operator:
        return resource.kind in _OPERATOR_KINDS and words <= known_words
    words -= _CONTENT_WORDS
    return resource.kind in _WORKLOAD_KINDS and bool(words) and words <= known_words | _ROLE_WORDS
