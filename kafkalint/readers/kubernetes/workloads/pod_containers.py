"""Conversion of pod containers, with their probes and lifecycle, to the shared container model."""

import re
from collections.abc import Iterator
from dataclasses import replace
from typing import NamedTuple

from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent, known, unknown
from kafkalint.interpreters.commands import STORAGE_TOOL, jobs
from kafkalint.interpreters.commands.effects import script_effects
from kafkalint.interpreters.containers import command_lines, exports, members, roles
from kafkalint.interpreters.containers.files import ContainerFiles
from kafkalint.interpreters.containers.image_references import parse_image
from kafkalint.interpreters.containers.jobs import ContainerCommand
from kafkalint.interpreters.containers.members import ContainerMember
from kafkalint.interpreters.containers.roles import DescribedContainer
from kafkalint.knowledge.images.family import Family
from kafkalint.model import Container, Image, Node
from kafkalint.model import Pod as NodePod
from kafkalint.model.addresses import QUORUM_KEYS
from kafkalint.model.container import Definition, PortProbe
from kafkalint.model.kinds import SOFTWARE, DefinitionKind
from kafkalint.model.kubernetes.objects import Field, root
from kafkalint.readers.kubernetes import node_parts
from kafkalint.readers.kubernetes.node_parts import machine_labels
from kafkalint.readers.kubernetes.workloads import pod_environment, pod_network, pod_volumes
from kafkalint.readers.kubernetes.workloads.pod_environment import (
    Environment,
    Shell,
    expand,
    written_text,
)
from kafkalint.readers.kubernetes.workloads.pod_volumes import Volumes
from kafkalint.readers.kubernetes.workloads.pods import (
    Pod,
    Resources,
    command_words,
    selects,
    texts,
)
from kafkalint.syntax.tree_node import Sequence

_KAFKA_VARIABLE = regex(
    r"KAFKA|ZOO|CLUSTER_ID|CONFLUENT|BITNAMI|ALLOW_|JMX|LOG4J|JVM|CONNECT_|SCHEMA_REGISTRY|KSQL"
    r"|BOOTSTRAP"
)
"""Variables that Kafka's images read, among those of a ConfigMap for several programs."""
_TAG = regex(r"\{\{[^{}]*\}\}")
_BARE_VARIABLE = regex(r"\$(\w+)")
_SINGLE_VALUE = regex(r"""(?<!OPTS)(?<!ARGS)(?<!OVERRIDES)="?\$\((?:cat |< ?)[\w./"-]+\)""")
"""The text of a file as the value of one variable or setting, other than a list of options."""
_LINKS = frozenset({"zookeeper.connect", *QUORUM_KEYS})
"""Settings that determine which cluster a node belongs to."""
_PORT_VARIABLE = "KAFKA_PORT"
_MAX_CONTAINERS = 20
"""Maximum containers audited per pod."""
_KAFKA_PORT_FAMILIES = ("cp-", "confluent", "wurstmeister")
"""Name prefixes of the image families that treat KAFKA_PORT as the broker port."""

_PROBED_SERVER = regex(
    r"--(?:zookeeper|bootstrap-server)[ =][\"']?(?!localhost|127\.|0\.0|\$)([\w.-]+):\d"
)
"""The host in a probe's command, if it is not the pod itself."""
_PROBED_PORT = regex(
    r"(?:kafka-(?:topics|broker-api-versions|configs)\b.*?:|\bnc\s(?:-\w+\s+)*[\w.$-]+\s+)(\d{2,5})\b"
)


class _RelatedContainer(NamedTuple):
    """A container that runs Kafka, ZooKeeper or a related service; `spec` is its field."""

    described: DescribedContainer
    spec: Field
    environment: Environment


def read(pod: Pod, resources: Resources) -> Iterator[ContainerMember]:
    """Yield the pod's containers that run Kafka, ZooKeeper or a related service."""
    specs = pod.workload.pod.get("containers").items()
    if len(specs) > _MAX_CONTAINERS:
        origin = specs[_MAX_CONTAINERS].place
        message = phrase("limit.first-containers", limit=_MAX_CONTAINERS)
        resources.notices.append(Notice("unreadable", origin.path, origin.line, message))
        del specs[_MAX_CONTAINERS:]

    containers = []
    for spec in specs:
        if container := _describe(spec, pod, resources, is_only_container=len(specs) == 1):
            containers.append(container)
    server_count = sum(container.described.role in SOFTWARE for container in containers)
    for container in containers:
        yield _member(container, pod, resources, has_several_servers=server_count > 1)


def _initial_formats(pod: Pod) -> Iterator[ContainerCommand]:
    """Yield the commands with which the init containers start a quorum."""
    containers = pod.workload.pod.get("initContainers").node
    if containers is None:
        return
    for script in jobs.document_scripts(containers, lambda text: STORAGE_TOOL in text):
        for effect in script_effects(script):
            if effect.is_standalone:
                yield ContainerCommand(effect, None, "")


def _member(
    related: _RelatedContainer, pod: Pod, resources: Resources, *, has_several_servers: bool
) -> ContainerMember:
    described = related.described
    container = _container(described, related.spec, pod, resources)
    if has_several_servers:  # they reach each other on localhost
        described = described._replace(name=f"{pod.name}/{related.spec.get('name').word}")
        container = replace(container, network_mode=known(f"pod:{pod.name}", described.anchor))
    workload = pod.workload
    host = unknown(phrase("placement.by-kubernetes"), described.anchor)
    files = (workload.resource.root.path,)
    member = members.member(described, container, files, host)

    if member.node is not None and not pod.namespace:  # a mounted file may show the namespace
        configured = (*described.environment.values(), *member.node.settings.values())
        names = pod_network.names(pod, resources, configured)
        if names != container.names:
            virtual_names = pod_network.virtual_names(pod, resources, names)
            container = replace(container, names=names, virtual_names=virtual_names)
            member = members.member(described, container, files, host)
    if member.node is None:
        return member

    node = replace(
        _as_on_kubernetes(member.node),
        pod=_read_lifecycle(related.spec, pod, related.environment, resources, container.names),
        pod_labels=workload.labels,
        definition=lambda: _definition(pod, resources),
        separation=node_parts.separation(workload.pod, workload.labels),
        zone_placement=node_parts.zone_placement(workload.pod, workload.labels),
        reserves_memory=node_parts.reserves_memory(related.spec.get("resources")),
    )
    return member._replace(
        node=node,
        commands=(*member.commands, *_initial_formats(pod)),
        workload=f"{workload.resource.kind} {workload.resource.name}",
        incomplete=NO_REASON if _LINKS & node.settings.keys() else described.missing,
        metadata=_metadata(member, pod),
    )


def _metadata(member: ContainerMember, pod: Pod) -> dict[str, Value[str]]:
    """Return a node's metadata with its namespace. A `myid` that a command writes is unknown."""
    metadata = dict(member.metadata)
    namespace = pod.workload.root.get("metadata", "namespace").text()
    if not namespace.is_absent:
        metadata["namespace"] = namespace
    if "myid" in metadata and pod_volumes.is_written_by_command("myid", pod):
        metadata["myid"] = unknown(phrase("pod.command-writes"), pod.workload.root.place)
    return metadata


def _definition(pod: Pod, resources: Resources) -> Definition:
    workload = pod.workload
    parts = {"spec": workload.root.get("spec")}
    for name in workload.pod.find("volumes[].persistentVolumeClaim.claimName"):
        if claim := resources.named("PersistentVolumeClaim", name.word, pod.namespace):
            parts[f"claims.{name.word}.spec"] = root(claim).get("spec")
    kind: DefinitionKind = "StatefulSet" if workload.is_stateful else "workload"
    return node_parts.definition(kind, workload.resource, parts)


def _as_on_kubernetes(node: Node) -> Node:
    """Return the node with only those image volumes that shadow part of a mount."""
    assert node.container is not None
    mount_prefixes = tuple(
        f"{mount.target.or_else('?').rstrip('/')}/" for mount in node.container.mounts
    )
    shadowing = tuple(
        path for path in node.container.volumes_from_image if path.startswith(mount_prefixes)
    )
    container = replace(node.container, volumes_from_image=shadowing)
    return replace(node, container=container)


def _describe(
    spec: Field, pod: Pod, resources: Resources, *, is_only_container: bool
) -> _RelatedContainer | None:
    """Describe a container, or return None if it is unrelated to Kafka."""
    reference = written_text(spec.get("image"))
    image = None if reference.is_absent else parse_image(reference)
    if not _may_concern_kafka(spec, image):
        return None
    environment = pod_environment.read(spec, pod, resources)
    described = _with_role(spec, pod, image, environment, pod_volumes.read(spec, pod, resources))
    if described is None:
        return None

    _inject_ports(described, pod, resources)
    is_main_container = is_only_container or described.role in SOFTWARE
    name = pod.name if is_main_container else f"{pod.name}/{described.name}"
    described = described._replace(name=name, written_image=reference.or_else(""))
    unresolved = tuple(_unresolved_at_start(environment, described))
    return _RelatedContainer(described, spec, environment._replace(unresolved=unresolved))


def _may_concern_kafka(spec: Field, image: Image | None) -> bool:
    name = spec.get("name").word
    if spec.get("envFrom").is_filled and roles.is_called_kafka(name):
        return True
    repository = image.repository if image else ""
    variable_names = [variable.get("name").word for variable in spec.get("env").items()]
    words = [word.text for _, word in command_words(spec)]
    return roles.may_concern_kafka(name, repository, variable_names, words)


def _unresolved_at_start(
    environment: Environment, described: DescribedContainer
) -> Iterator[tuple[str, Value[str]]]:
    """Yield the variables that still contain an unresolved reference when the program starts."""
    exported = exports.read(described)  # variables that the command sets again
    is_known_image = described.family is not None and described.family.is_known
    for variable, reference in environment.unresolved:
        if variable in exported:
            continue
        if not is_known_image and not reference.data.startswith("$("):
            continue  # Other images may expand it with a shell.
        if reference.data in described.environment.get(variable, reference).or_else(""):
            yield variable, reference


def _with_role(
    spec: Field, pod: Pod, image: Image | None, environment: Environment, volumes: Volumes
) -> DescribedContainer | None:
    """Determine a container's command and role, or return None if it is unrelated to Kafka."""
    family = roles.family_of(image)
    shell = _shell(environment, pod)
    directory = spec.get("workingDir").word
    files = ContainerFiles(volumes.files, volumes.mounts, volumes.written, directory)
    start = _read_start(spec, environment.variables, shell, files, family)
    variables = _variables_at_start(environment, shell, start)

    name = pod.workload.resource.name
    container_name = spec.get("name").word
    if pod.workload.is_stateful and roles.is_called_kafka(container_name):
        name = container_name
        if start.runs == "one_off" and not command_lines.starts_no_server(start):
            start = start._replace(runs="unknown")  # setup.sh may do more than its name says
    role = roles.assign(name, image, variables, start, family, is_awaited=pod.workload.is_job)
    if role.name is None or role.name == "redpanda":
        return None

    config_files = role.family.config_files if role.family else ()
    script = start.text.or_else("")
    file_references = " ".join((script, *config_files, *_property_files(script, files)))
    return DescribedContainer(
        container_name,
        pod.workload.root.place,
        role.name,
        image,
        role.family,
        start,
        variables,
        volumes.mounts,
        files,
        hostname=pod.hostname,
        expand=lambda value: Value(shell.run(value.data), value.origins),
        command_line=tuple(command_words(spec)),
        missing=environment.missing or _missing_file(volumes, file_references),
        read_only=spec.get("securityContext", "readOnlyRootFilesystem").boolean(),
        unknown_edit=_unknown_edit(volumes, file_references),
    )


def _shell(environment: Environment, pod: Pod) -> Shell:
    variables = environment.variables
    literals = {name: _as_word(value.data) for name, value in variables.items() if value.is_known}
    return Shell(literals, _as_word(pod.hostname.or_else("")))


def _read_start(
    spec: Field,
    variables: dict[str, Value[str]],
    shell: Shell,
    files: ContainerFiles,
    family: Family | None,
) -> command_lines.Start:
    """Run the container's command and its scripts in `shell`, and return what they start."""
    entrypoint = _line(spec.get("command"), variables, shell)
    command = _line(spec.get("args"), variables, shell)

    def script(path: str) -> str | None:
        text = files.script(path)
        return shell.run(text) if text is not None else None

    start = command_lines.read(entrypoint, command, family, script)
    if entrypoint.is_unknown and start.runs == "image" and not (family and family.is_known):
        return command_lines.Start("unknown", entrypoint, "the command")
    return start


def _variables_at_start(
    environment: Environment, shell: Shell, start: command_lines.Start
) -> dict[str, Value[str]]:
    """Return the variables after `shell` ran the command, without those for other programs."""
    variables = dict(environment.variables)
    for name, text in shell.exported.items():
        variables[name] = Value(text, start.text.origins)
    for name in shell.unset:
        variables[name] = Value("", start.text.origins)
    for name in environment.shared:
        if not _KAFKA_VARIABLE.search(name):
            del variables[name]
    return variables


def _line(field: Field, variables: dict[str, Value[str]], shell: Shell) -> Value[str]:
    """Return a command as one line, with Kubernetes and shell variables expanded."""
    if field.is_absent:
        return absent(field.place)
    words = [expand(written_text(item), variables) for item in field.items()]
    if not isinstance(field.node, Sequence) or any(word.is_unknown for word in words):
        return unknown(phrase("template.command"), field.place)
    line = _as_word(" ".join(word.or_else("") for word in words))
    return Value(shell.run(line), (field.place,))


def _as_word(text: str) -> str:
    """Replace template tags with a placeholder that the shell does not split."""
    return _TAG.sub("{{template}}", text)


def _property_files(script: str, files: ContainerFiles) -> Iterator[str]:
    """Yield the absolute paths of the property files that a script may name in another way."""
    for word in dict.fromkeys(script.split()):
        path = word.strip("\"';")
        if path.endswith(".properties") and not path.startswith("/"):
            yield from files.locations(_BARE_VARIABLE.sub(r"${\1}", path.replace('"', "")))


def _missing_file(volumes: Volumes, line: str) -> Reason:
    """Return why a configuration file in `line` is unavailable, or an empty string."""
    for target, reason in volumes.missing.items():
        if _mentions(line, target):
            return reason
    for path in volumes.unknown_edits:
        if _mentions(line, path):
            return phrase("pod.init-adds", path=path)
    # Neither a file that is read nor one that holds a single value can hide a setting.
    other_uses = _SINGLE_VALUE.sub("", line)
    for _, path in volumes.written:
        other_uses = other_uses.replace(path, "")
    for target in volumes.shared:
        if _mentions(other_uses, target):
            return phrase("pod.init-writes", path=target)
    return NO_REASON


def _unknown_edit(volumes: Volumes, line: str) -> Origin | None:
    for path, origin in volumes.unknown_edits.items():
        if _mentions(line, path):
            return origin
    return None


def _mentions(line: str, path: str) -> bool:
    """Return whether a line has a path, other than as the end of a longer one."""
    return re.search(rf"(?<![a-z\d.]){re.escape(path.rstrip('/'))}", line) is not None


def _inject_ports(described: DescribedContainer, pod: Pod, resources: Resources) -> None:
    """Add the Service link variable KAFKA_PORT if the broker image reads it as its port."""
    variables = described.environment
    family = described.family
    if family is None or family.role != "broker":
        return
    if not family.name.startswith(_KAFKA_PORT_FAMILIES):
        return
    port = variables.get(_PORT_VARIABLE)
    if port is not None:
        if port.or_else(None) == "":  # set to keep Kubernetes from setting it
            del variables[_PORT_VARIABLE]
        return
    if described.missing:
        return
    service = pod_network.service_with_port(_PORT_VARIABLE, pod, resources)
    if service is not None:
        variables[_PORT_VARIABLE] = Value("tcp://CLUSTER-IP:9092", (root(service).place,))


def _container(
    described: DescribedContainer, spec: Field, pod: Pod, resources: Resources
) -> Container:
    pod_spec = pod.workload.pod
    uses_host_network = pod_spec.get("hostNetwork").boolean()
    names = pod_network.names(pod, resources, described.environment.values())
    service_ports = pod_network.service_ports(pod, resources, described.environment)
    if described.role not in SOFTWARE:
        service_ports |= pod_network.closed_loopback_ports(pod)
    return Container(
        service=described.name,
        image=described.image,
        mounts=described.mounts,
        ports=tuple(pod_network.published_ports(pod, spec, resources)),
        names=names,
        virtual_names=pod_network.virtual_names(pod, resources, names),
        service_ports=service_ports,
        replicas=pod.replicas,
        hostname=pod.hostname,
        command=described.start.text,
        constraints=tuple(machine_labels(pod_spec)),
        restart_policy=pod_spec.get("restartPolicy").text(),
        stop_grace=pod_spec.get("terminationGracePeriodSeconds").integer().map(float),
        memory_limit=spec.get("resources", "limits", "memory").quantity(),
        network_mode=uses_host_network.map(lambda shares: "host" if shares else ""),
        user=_owner(spec, pod),
    )


def _owner(spec: Field, pod: Pod) -> Value[str]:
    """Return root or the fsGroup if it lets the container write to new volumes."""
    pod_context = pod.workload.pod.get("securityContext")
    container_user = spec.get("securityContext", "runAsUser").text()
    group = pod_context.get("fsGroup").text()
    user = pod_context.get("runAsUser").text() if container_user.is_absent else container_user
    if user.is_unknown or user.or_else(None) == "0":
        return user
    if not group.is_absent:
        return group
    is_prepared = any(pod_volumes.is_written_by_command(tool, pod) for tool in ("chown", "chmod"))
    return unknown(phrase("volume.from-command"), spec.place) if is_prepared else absent()


# Probes, update strategy and disruption budget.


def _read_lifecycle(
    container: Field,
    pod: Pod,
    environment: Environment,
    resources: Resources,
    names: tuple[str, ...],
) -> NodePod:
    """Return the lifecycle settings of a container's pod, whose DNS names are `names`."""
    workload = pod.workload
    spec = workload.root.get("spec")
    policy = spec.get("podManagementPolicy")
    is_ordered = known(workload.is_stateful, policy.place)
    if workload.is_stateful and not policy.is_absent:
        is_ordered = policy.text().map(lambda text: text != "Parallel")
    return NodePod(
        workload=known(workload.resource.kind, workload.root.place),
        update=spec.get("strategy", "type").text(),
        evictable=_evictable(pod, resources),
        ready_port=_probed_port(container, "readinessProbe"),
        startup_probe=_startup_probe(container),
        probes=node_parts.probe_commands(map(container.get, node_parts.PROBES)),
        starts_one_by_one=is_ordered,
        late_names=dict(_late_names(pod, resources, names)),
        unresolved=environment.unresolved,
        undeclared_service=_undeclared_service(pod, resources),
        headless_services=tuple(
            known(service.name, root(service).place)
            for service in pod_network.services(pod, resources)
            if pod_network.is_headless(service)
        ),
        selector=texts(spec.get("selector", "matchLabels")) or workload.labels,
    )


def _evictable(pod: Pod, resources: Resources) -> Value[int]:
    for selector in resources.selectors("PodDisruptionBudget", pod.namespace):
        spec = root(selector.owner).get("spec")
        if selects(selector.labels, pod.workload.labels):
            max_unavailable = spec.get("maxUnavailable").text()
            min_available = spec.get("minAvailable").text()
            return node_parts.evictable(max_unavailable, min_available, pod.workload.replicas)
        if selector.has_expressions:
            reason = phrase("pod.budget-by-expressions")
            return unknown(reason, spec.get("selector").place)
    return absent(pod.workload.root.place)


def _probed_port(container: Field, name: str) -> Value[int]:
    """Return the port that the probe called `name` connects to, if any."""
    probe = container.get(name)
    match = _PROBED_PORT.search(" ".join(word.text for _, word in command_words(probe.get("exec"))))
    if match:
        return known(int(match[1]), probe.place)
    port = probe.get("tcpSocket", "port")
    for declared in container.get("ports").items():
        if port.word and declared.get("name").word == port.word:
            return declared.get("containerPort").integer().at((probe.place, port.place))
    return port.integer()


def _startup_probe(container: Field) -> PortProbe | None:
    """Return the probe that limits the time to start, if it dials a port of its own pod."""
    name = "livenessProbe" if container.get("startupProbe").is_absent else "startupProbe"
    probe = container.get(name)
    port = _probed_port(container, name)
    command = " ".join(word.text for _, word in command_words(probe.get("exec")))
    if port.is_absent or _PROBED_SERVER.search(command):
        return None
    return PortProbe(port, node_parts.probe_timeout(probe))


def _late_names(
    pod: Pod, resources: Resources, names: tuple[str, ...]
) -> Iterator[tuple[str, Value[str]]]:
    """Yield the DNS names that resolve only once the pod is ready, with their Services.

    Kubernetes writes the full name of a StatefulSet pod to that pod's /etc/hosts.
    """
    for service in pod_network.services(pod, resources):
        publishes_unready = root(service).get("spec", "publishNotReadyAddresses").boolean()
        if publishes_unready.is_absent or publishes_unready.is_false:
            hosts = (service.name, f"{pod.hostname.or_else('')}.{service.name}")
            for name in names:
                if name in hosts or name.startswith(tuple(f"{host}." for host in hosts)):
                    yield name, known(service.name, root(service).place)


def _undeclared_service(pod: Pod, resources: Resources) -> Value[str]:
    name = pod.governing_service
    field = pod.workload.root.get("spec", "serviceName")
    if name and resources.named("Service", name, pod.namespace) is None:
        return known(name, field.place)
    return absent(field.place)
