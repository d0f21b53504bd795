"""The hosts of Strimzi's listeners, compared with the certificates that cert-manager issues.

The operator adds no names to the certificate of `brokerCertChainAndKey`. Names match as in Java's
HostnameChecker: a wildcard stands for one label, and an IP address needs an entry of its own kind.
"""

from collections.abc import Iterator, Sequence
from fnmatch import fnmatchcase

from kafkalint.core.hosts import parsed_ip
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, known, unknown
from kafkalint.model import Certificate, Endpoint
from kafkalint.model.kubernetes.objects import Field, root
from kafkalint.model.kubernetes.strimzi import DescribedKafka, StrimziKafka, StrimziListener

_TYPES_WITH_HOST = ("ingress", "route", "tlsroute")
_NODE_VARIABLE = regex(r"\{node(?:Id|PodName)\}")
_NAME = regex(r"[a-z0-9*.:-]+")
"""A name without a marker that a deployment script replaces."""


def declared_endpoints(resource: StrimziKafka) -> Iterator[Endpoint]:
    """Yield the hosts of each listener whose `Certificate` is in the files."""
    for listener in resource.kafka.listeners:
        secret = listener.field.get("configuration", "brokerCertChainAndKey", "secretName").word
        certificates = resource.index.certificates(resource.manifest, secret)
        if secret and len(certificates) == 1 and listener.tls.is_true:
            spec = root(certificates[0]).get("spec")
            yield from _listener_endpoints(resource.kafka, listener, spec)


def _listener_endpoints(
    cluster: DescribedKafka, listener: StrimziListener, spec: Field
) -> Iterator[Endpoint]:
    names = [*_dns_names(spec), *spec.get("ipAddresses").items()]
    certificate = Certificate("", "", tuple(name.word for name in names))
    for host in _hosts(cluster, listener, spec):
        yield Endpoint(
            host.or_else(listener.identifier),
            host.origins[0],
            listener=listener.identifier,
            chain=known((certificate,), spec.place),
            matches_host=_covers(spec, host),
        )


def _hosts(cluster: DescribedKafka, listener: StrimziListener, spec: Field) -> Iterator[Value[str]]:
    """Yield the hosts, and the templates of hosts, to which clients certainly connect.

    Source: ListenersUtils.brokerAdvertisedHost and KafkaListenersReconciler, Strimzi 1.2.
    """
    configuration = listener.field.get("configuration")
    sources = [("advertisedHost", configuration.get("advertisedHostTemplate").text())]
    if listener.kind.or_else("") in _TYPES_WITH_HOST:
        sources.append(("host", configuration.get("hostTemplate").text()))
        if not (bootstrap := configuration.get("bootstrap", "host")).is_absent:
            yield bootstrap.text()
    elif listener.kind.or_else("") == "internal" and not configuration.get("brokers").is_filled:
        sources.append(("host", _pod_host(cluster, listener)))

    addresses = configuration.get("brokers").items()
    hosts: list[Value[str]] = []
    for key, template in sources:
        hosts += [item.get(key).text() for item in addresses if not item.get(key).is_absent]
        addresses = [item for item in addresses if item.get(key).is_absent]
        if not template.is_absent:
            lacks_hosts = len(hosts) < cluster.broker_count.or_else(1)
            if lacks_hosts and not configuration.get("brokers").is_open:
                yield template
            break
    if not _may_be_spare(cluster, hosts, spec):
        yield from hosts


def _pod_host(cluster: DescribedKafka, listener: StrimziListener) -> Value[str]:
    """Return the template of the brokers' names in their headless Service."""
    metadata = root(cluster.resource).get("metadata")
    name = metadata.get("name").word
    namespace = metadata.get("namespace").word
    uses_domain = listener.field.get("configuration", "useServiceDnsDomain").boolean()
    if not name or not namespace or not (uses_domain.is_absent or uses_domain.is_false):
        return unknown(phrase("operator.pod-domain"), listener.field.place)
    return known(f"{{nodePodName}}.{name}-kafka-brokers.{namespace}.svc", listener.field.place)


def _may_be_spare(cluster: DescribedKafka, hosts: Sequence[Value[str]], spec: Field) -> bool:
    """Return whether the hosts that the certificate lacks may all be for future brokers."""
    others = [host for host in hosts if not _covers(spec, host).is_false]
    return len(hosts) > len(others) >= cluster.broker_count.or_else(1)


def _dns_names(spec: Field) -> list[Field]:
    """Return `dnsNames`, or else the common name, which clients ignore beside them."""
    common_name = spec.get("commonName")
    return spec.get("dnsNames").items() or ([] if common_name.is_absent else [common_name])


def _covers(spec: Field, host: Value[str]) -> Value[bool]:
    pattern = _NODE_VARIABLE.sub("*", host.or_else(""))
    is_address = _address(pattern.replace("*", "0")) != ""
    field = spec.get("ipAddresses" if is_address else "dnsNames")
    names = [name.word for name in (field.items() if is_address else _dns_names(spec))]
    origins = (*host.origins, field.place)
    if not _NAME.fullmatch(pattern):
        return unknown(host.reason or phrase("unknown.placeholder", text=pattern), *host.origins)
    if any(may_match(name, pattern) for name in names):
        return known(True, *origins)
    is_complete = not field.is_open and all(map(_NAME.fullmatch, names))
    # Some issuers add the common name to the alternative names.
    may_get_name = may_match(spec.get("commonName").word, pattern)
    if not is_complete or may_get_name or not spec.get("literalSubject").is_absent:
        return unknown(phrase("security.issued-names"), field.place)
    return known(False, *origins)


def _address(text: str) -> str:
    return str(parsed_ip(text) or "")


def may_match(name: str, host: str) -> bool:
    """Return whether a name may match a host, in which `*` stands for a part that names a node."""
    name_labels = (_address(name) or name.lower()).split(".")
    host_labels = (_address(host) or host.rstrip(".")).split(".")
    if len(name_labels) != len(host_labels):
        return False
    return all(map(_may_match_label, name_labels, host_labels, strict=False))


def _may_match_label(name: str, host: str) -> bool:
    if "*" in host:
        return "*" in name or fnmatchcase(name, host)
    return fnmatchcase(host, name)
