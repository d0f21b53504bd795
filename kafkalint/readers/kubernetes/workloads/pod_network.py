"""DNS names, Services and published ports of pods."""

from collections.abc import Iterable, Iterator, Mapping
from itertools import product

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, all_origins, known, unknown
from kafkalint.model import Port
from kafkalint.model.addresses import find_addresses
from kafkalint.model.kubernetes.objects import Field, KubernetesObject, root
from kafkalint.readers.kubernetes.workloads import pods as workloads
from kafkalint.readers.kubernetes.workloads.pods import WORKLOADS, Pod, Resources, texts
from kafkalint.syntax.placeholders import placeholder

_DOMAINS = ("", ".svc", ".svc.cluster.local")
_LOOPBACK = ("localhost", "127.0.0.1", "::1")
_EXTERNAL = frozenset({"NodePort", "LoadBalancer"})
_NAMESPACE = regex(r"\.([a-z0-9][a-z0-9-]{0,62})\.svc\b")


def services(pod: Pod, resources: Resources) -> list[KubernetesObject]:
    """Return the Services that select the pod."""
    return resources.services(pod.labels, pod.namespace)


def is_headless(service: KubernetesObject) -> bool:
    """Return whether the Service has no cluster IP."""
    return bool(root(service).get("spec", "clusterIP").word == "None")


def names(pod: Pod, resources: Resources, configured: Iterable[Value[str]]) -> tuple[str, ...]:
    """Return every DNS name under which other pods may reach the pod.

    If the manifest has no namespace, it is that of the release or of an address in `configured`.
    """
    short_names = _short_names(pod, resources)
    namespaces = [pod.namespace] if pod.namespace else _namespaces_in(configured)
    if resources.release_namespace and not pod.namespace:
        namespaces.append(resources.release_namespace)
    qualified_names = (
        f"{name}.{namespace}{domain}"
        for name, namespace, domain in product(short_names, namespaces, _DOMAINS)
    )
    all_names = (pod.hostname.or_else(""), *short_names, *qualified_names)
    return tuple(dict.fromkeys(name for name in all_names if name))


def _short_names(pod: Pod, resources: Resources) -> list[str]:
    """Return the names that Services give to the pod within its namespace."""
    hosts = [service.name for service in services(pod, resources)]
    if not hosts:  # The Service may be in other files, and usually has the name of the workload.
        hosts.append(pod.workload.resource.name)
    governing_service = pod.governing_service
    hosts.append(governing_service)
    hostname = pod.hostname.or_else("")
    subdomain = pod.workload.pod.get("subdomain").word or governing_service
    if hostname and subdomain:
        hosts.append(f"{hostname}.{subdomain}")
    return [host for host in hosts if host]


def _namespaces_in(values: Iterable[Value[str]]) -> list[str]:
    texts = (value.data for value in values if value.is_known and ".svc" in value.data)
    return [namespace for text in texts for namespace in _NAMESPACE.findall(text)]


def virtual_names(pod: Pod, resources: Resources, names: Iterable[str]) -> frozenset[str]:
    """Return the `names` that resolve to a Service IP rather than the pod IP."""
    with_cluster_ip = {
        service.name for service in services(pod, resources) if not is_headless(service)
    }
    host = pod.hostname.or_else("")  # in /etc/hosts
    return frozenset(
        name for name in names if name.partition(".")[0] in with_cluster_ip and name != host
    )


def service_ports(
    pod: Pod, resources: Resources, variables: Mapping[str, Value[str]]
) -> dict[str, Value[tuple[int, ...]]]:
    """Return the ports of the Services that the variables refer to, by host.

    A Service that selects no pod has no ports. Other headless Services are omitted because
    they do not restrict ports. The value is absent for an unqualified host without a Service
    if this pod has Services, or if the Service is in another namespace, which is then the
    `namespace` of the value's reason.
    """
    has_services = bool(services(pod, resources))
    expects_service = has_services and pod.workload.pod.get("hostAliases").is_absent
    by_host: dict[str, Value[tuple[int, ...]]] = {}
    for host in _referenced_hosts(variables):
        if service := resources.named("Service", host.partition(".")[0], pod.namespace):
            if (ports := _open_ports(service, resources)) is not None:
                by_host[host] = ports
        elif "." in host:
            continue
        elif pod.namespace and (other := resources.named("Service", host, "")):
            reason = phrase("unknown.other-namespace", namespace=other.namespace)
            by_host[host] = absent(root(other).place, reason=reason)
        elif expects_service:
            by_host[host] = absent(pod.workload.resource.root.origin)
    return by_host


def _referenced_hosts(variables: Mapping[str, Value[str]]) -> set[str]:
    hosts: set[str] = set()
    for name, value in variables.items():
        text = value.or_else("")
        hosts.update(address.host for address in find_addresses(text))
        if name.endswith("HOST_NAME") and text:
            hosts.add(text)
    return hosts


def _open_ports(service: KubernetesObject, resources: Resources) -> Value[tuple[int, ...]] | None:
    """Return the ports that a Service forwards, or None if it is not known to restrict them."""
    spec = root(service).get("spec")
    selector = spec.get("selector")
    if not selector.is_filled:
        return None
    if not _may_select_any_pod(texts(selector), resources):
        return known((), selector.place)
    ports = [entry.get("port").integer() for entry in spec.get("ports").items()]
    if is_headless(service) or not ports or not all(port.is_known for port in ports):
        return None
    return known(tuple(port.data for port in ports), *all_origins(ports))


def _may_select_any_pod(selector: Mapping[str, str], resources: Resources) -> bool:
    for resource in resources.objects:
        if resource.kind in WORKLOADS:
            pods = workloads.pods(workloads.read_workload(resource))
            if any(_may_select(selector, pod.labels) for pod in pods):
                return True
    return False


def _may_select(selector: Mapping[str, str], labels: Mapping[str, str]) -> bool:
    for key, wanted in selector.items():
        actual = labels.get(key)
        if actual is None or not (actual == wanted or placeholder(actual) or placeholder(wanted)):
            return False
    return True


def closed_loopback_ports(pod: Pod) -> dict[str, Value[tuple[int, ...]]]:
    """Map the loopback hosts to an empty port list if the pod has only one container."""
    spec = pod.workload.pod
    is_alone = len(spec.get("containers").items()) == 1 and spec.get("hostNetwork").is_absent
    return {host: known((), spec.place) for host in _LOOPBACK if is_alone}


def published_ports(pod: Pod, container: Field, resources: Resources) -> Iterator[Port]:
    """Yield the container's ports that are reachable from outside Kubernetes."""
    uses_host_network = pod.workload.pod.get("hostNetwork").boolean().or_else(False)
    named_ports = {}
    for entry in container.get("ports").items():
        container_port = entry.get("containerPort").integer()
        if name := entry.get("name").word:
            named_ports[name] = container_port
        host_port = container_port if uses_host_network else entry.get("hostPort").integer()
        if not host_port.is_absent:
            address = known(entry.get("hostIP").word, entry.place)
            yield _port(entry, container_port, host_port, address)
    for service in services(pod, resources):
        yield from _external_ports(service, named_ports)


def _external_ports(
    service: KubernetesObject, named_ports: Mapping[str, Value[int]]
) -> Iterator[Port]:
    """Yield the ports that a Service publishes for a container with these named ports."""
    spec = root(service).get("spec")
    service_type = spec.get("type").word
    has_external_ips = spec.get("externalIPs").is_filled
    if service_type not in _EXTERNAL and not has_external_ips:
        return

    for entry in spec.get("ports").items():
        service_port = entry.get("port").integer()
        target = entry.get("targetPort")
        container_port = service_port if target.is_absent else target.integer()
        if target.word in named_ports:
            container_port = named_ports[target.word]
        elif container_port.is_unknown and target.word:
            continue  # the port of another container of the pod

        if has_external_ips:
            yield _port(entry, container_port, service_port, known("", entry.place))
        elif service_type == "LoadBalancer":
            address = unknown(phrase("port.load-balancer"), entry.place)
            yield _port(entry, container_port, service_port, address)
        else:
            node_port = entry.get("nodePort").integer()
            if node_port.is_absent:
                node_port = unknown(phrase("port.chosen-by-kubernetes"))
            yield _port(entry, container_port, node_port, known("", entry.place))


def _port(entry: Field, target: Value[int], published: Value[int], address: Value[str]) -> Port:
    protocol = entry.get("protocol").word or "TCP"
    return Port(target, published, address, entry.place, protocol.lower())


def service_with_port(variable: str, pod: Pod, resources: Resources) -> KubernetesObject | None:
    """Return the Service for which Kubernetes injects `variable` (KAFKA_PORT), if any.

    Every Service with a cluster IP in the pod's namespace gets such variables (Kubernetes API
    reference, PodSpec.enableServiceLinks).
    """
    if pod.workload.pod.get("enableServiceLinks").boolean().is_false:
        return None
    name = variable.removesuffix("_PORT").replace("_", "-").lower()
    service = resources.named("Service", name, pod.namespace)
    if service is None or is_headless(service):
        return None
    service_type = root(service).get("spec", "type").word
    return None if service_type == "ExternalName" else service
