"""DNS names, Services and published ports of pods."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Provenance, Value, absent, all_origins, known, unknown
from kafkalint.model import Port
from kafkalint.model.addresses import find_addresses
from kafkalint.model.kubernetes.objects import Field, KubernetesObject, root
from kafkalint.readers.kubernetes.workloads import pods as workloads
from kafkalint.readers.kubernetes.workloads.pods import WORKLOADS, Pod, Resources, selects, texts

_DOMAINS = ("", ".svc", ".svc.cluster.local")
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

    If the manifest has no namespace, it is inferred from the addresses in `configured`.
    """
    governing = pod.governing_service
    host = pod.hostname.or_else("")
    # The Service may be in files that are not here, and mostly has the name of the workload.
    hosts = [service.name for service in services(pod, resources)] or [pod.workload.resource.name]
    subdomain = pod.workload.pod.get("subdomain").word or governing
    hosts += [governing, f"{host}.{subdomain}" if host and subdomain else ""]
    spaces = [pod.namespace]
    if not pod.namespace:
        texts = (value.data for value in configured if value.is_known and ".svc" in value.data)
        spaces = [space for text in texts for space in _NAMESPACE.findall(text)]
    hosts = [name for name in hosts if name]
    full = (f"{name}.{space}{end}" for name in hosts for space in spaces for end in _DOMAINS)
    return tuple(dict.fromkeys(name for name in (host, *hosts, *full) if name))


def virtual_names(pod: Pod, resources: Resources, names: Iterable[str]) -> frozenset[str]:
    """Return the `names` that resolve to a Service IP rather than the pod IP."""
    addressed = {service.name for service in services(pod, resources) if not is_headless(service)}
    host = pod.hostname.or_else("")  # in /etc/hosts
    return frozenset(name for name in names if name.partition(".")[0] in addressed and name != host)


_LOOPBACK = ("localhost", "127.0.0.1")


def service_ports(
    pod: Pod, resources: Resources, variables: Mapping[str, Value[str]]
) -> dict[str, Value[tuple[int, ...]]]:
    """Return the ports of the Services that the variables refer to, by host.

    A Service that selects no pod has no ports. Other headless Services are omitted because
    they do not restrict ports. The value is absent for an unqualified host without a Service
    if this pod has Services, or if the Service is in another namespace, which is then the
    `namespace` of the value's reason.
    """
    written = {name: str(value.or_else("") or "") for name, value in variables.items()}
    hosts = {address.host for text in written.values() for address in find_addresses(text)}
    hosts |= {text for name, text in written.items() if name.endswith("HOST_NAME") and text}
    by_host: dict[str, Value[tuple[int, ...]]] = {}
    is_served = bool(services(pod, resources)) and pod.workload.pod.get("hostAliases").is_absent
    for host in hosts:
        service = resources.named("Service", host.partition(".")[0], pod.namespace)
        spec = root(service).get("spec") if service else None
        selector = spec.get("selector") if spec else None
        if service is None and "." not in host:
            if (other := resources.named("Service", host, "")) and pod.namespace:
                place = root(other).place
                reason = phrase("unknown.other-namespace", namespace=other.namespace)
                by_host[host] = Value((), (place,), Provenance.ABSENT, reason)
            elif is_served:
                by_host[host] = absent(pod.workload.resource.root.origin)
        if service is None or spec is None or selector is None or not selector.is_filled:
            continue
        started = (
            workloads.read_workload(item) for item in resources.objects if item.kind in WORKLOADS
        )
        pods = (replica for workload in started for replica in workloads.pods(workload))
        ports = [item.get("port").integer() for item in spec.get("ports").items()]
        if not any(selects(texts(selector), replica.labels) for replica in pods):
            by_host[host] = known((), selector.place)
        elif not is_headless(service) and ports and all(port.is_known for port in ports):
            by_host[host] = known(tuple(port.data for port in ports), *all_origins(ports))
    return by_host


def closed_loopback_ports(pod: Pod) -> dict[str, Value[tuple[int, ...]]]:
    """Map the loopback hosts to an empty port list if the pod has only one container."""
    itself = pod.workload.pod
    is_alone = len(itself.get("containers").items()) == 1 and itself.get("hostNetwork").is_absent
    return {host: known((), itself.place) for host in _LOOPBACK if is_alone}


def published_ports(pod: Pod, container: Field, resources: Resources) -> Iterator[Port]:
    """Yield the container's ports that are reachable from outside Kubernetes."""
    declared = container.get("ports").items()
    numbers = {
        name: port.get("containerPort").integer()
        for port in declared
        if (name := port.get("name").word)
    }
    shares_machine = pod.workload.pod.get("hostNetwork").boolean().or_else(False)
    for item in declared:
        outside = item.get("containerPort" if shares_machine else "hostPort").integer()
        if not outside.is_absent:
            reach = known(item.get("hostIP").word, item.place)
            yield _port(item, item.get("containerPort").integer(), outside, reach)
    for service in services(pod, resources):
        spec = root(service).get("spec")
        kind = spec.get("type").word
        has_addresses = spec.get("externalIPs").is_filled
        for item in spec.get("ports").items() if kind in _EXTERNAL or has_addresses else ():
            number = item.get("port").integer()
            target = item.get("targetPort")
            inside = number if target.is_absent else target.integer()
            if target.word in numbers:
                inside = numbers[target.word]
            elif inside.is_unknown and target.word:
                continue  # the port of another container of the pod
            if has_addresses:
                yield _port(item, inside, number, known("", item.place))
            elif kind == "LoadBalancer":
                reach = unknown(phrase("port.load-balancer"), item.place)
                yield _port(item, inside, number, reach)
            else:
                picked = item.get("nodePort").integer()
                outside = unknown("Kubernetes picks a port") if picked.is_absent else picked
                yield _port(item, inside, outside, known("", item.place))


def _port(item: Field, target: Value[int], published: Value[int], address: Value[str]) -> Port:
    protocol = item.get("protocol").word or "TCP"
    return Port(target, published, address, item.place, protocol.lower())


def service_with_port(variable: str, pod: Pod, resources: Resources) -> KubernetesObject | None:
    """Return the Service for which Kubernetes injects `variable` (KAFKA_PORT), if any.

    Every Service with a cluster IP in the pod's namespace gets such variables (Kubernetes API
    reference, PodSpec.enableServiceLinks).
    """
    if pod.workload.pod.get("enableServiceLinks").boolean().or_else(True) is False:
        return None
    name = variable.removesuffix("_PORT").replace("_", "-").lower()
    service = resources.named("Service", name, pod.namespace)
    if service is None or is_headless(service):
        return None
    kind = root(service).get("spec", "type").word
    return None if kind == "ExternalName" else service
