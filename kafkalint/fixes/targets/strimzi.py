"""The target configuration of a Strimzi cluster."""

import posixpath
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import reduce
from itertools import takewhile
from operator import getitem
from typing import Any

import yaml

from kafkalint.checks.monitoring.collection import (
    has_strimzi_port,
    may_scrape,
    may_select,
    strimzi_lag_exporter,
    strimzi_pods,
)
from kafkalint.checks.monitoring.controllers import unscraped_controllers
from kafkalint.checks.monitoring.selection import required_labels
from kafkalint.core.hosts import is_zone_label
from kafkalint.core.regex import regex
from kafkalint.core.requirement_ids import RequirementId
from kafkalint.core.values import known
from kafkalint.fixes.changes import REPLICAS
from kafkalint.fixes.editing.draft import Draft, EditError, Phase, TargetStep
from kafkalint.fixes.editing.yaml_edits import KeyPath, Style, YamlDocument, documents, plain_value
from kafkalint.fixes.targets.monitoring import missing_alerts, rule_groups
from kafkalint.fixes.targets.other_clients import ask_for_client_credentials
from kafkalint.knowledge import signals, targets
from kafkalint.model import Alert, Cluster, Node
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.racks import possible_zones, spread_over_both_roles
from kafkalint.model.facts.storage.data_directories import directories
from kafkalint.model.facts.storage.disk_capacity import needed_bytes
from kafkalint.model.facts.storage.volumes import is_ephemeral
from kafkalint.model.facts.topics import replication_factor, topics
from kafkalint.model.kinds import Software
from kafkalint.model.kubernetes.objects import Field, KubernetesObject, in_bytes, root
from kafkalint.model.kubernetes.strimzi import (
    Pool,
    StrimziClient,
    StrimziKafka,
    StrimziListener,
    StrimziResource,
    share_namespace,
    volumes,
)
from kafkalint.syntax import tree_node
from kafkalint.syntax.manifest_files import is_kustomization

_SCRAM = "scram-sha-512"
_CLIENT_CREDENTIALS = {_SCRAM: "client_scram", "tls": "client_certificate"}
"""The fragment for a client, by the authentication types that a KafkaUser provides."""
_CONSTRAINTS = ("template", "pod", "topologySpreadConstraints")
_ALLOW_EVERYONE = ("config", "allow.everyone.if.no.acl.found")
_DEFAULTS_TO_ONE = ("default.replication.factor", "min.insync.replicas")

_FILE_NAME = regex(r"[\w.-]+")


class _Deployment:
    """A cluster's resources, with the draft in which a step edits them."""

    def __init__(self, cluster: Cluster, draft: Draft) -> None:
        self.cluster = cluster
        self.described = next(
            resource.kafka for resource in cluster.resources if isinstance(resource, StrimziKafka)
        )
        self.spec = self.described.spec
        self.kafka = self.described.kafka
        self.manifests = Manifests(draft, self.described.resource)
        self._draft = draft
        self.is_new = draft.is_new
        resource = self.described.resource
        label = self.kafka.get("rack", "topologyKey").word
        values = {
            "name": resource.name,
            "namespace": resource.namespace,
            "api_version": resource.api_version,
            "zone_label": label if is_zone_label(label) else "",
        }
        self._values = {key: value for key, value in values.items() if value}

    def target(self, key: str, **values: object) -> Any:
        """Return a fragment as data. Raises EditError."""
        try:
            return yaml.safe_load(targets.fragment("strimzi", key, **self._values, **values))
        except yaml.YAMLError:
            raise EditError("the name of a resource is not a literal Kubernetes name") from None

    def ask(self, key: str, phase: Phase = Phase.PREPARATION, /, **values: object) -> None:
        self._draft.ask(self.instruction(key, **values), phase)

    def instruction(self, key: str, **values: object) -> targets.Instruction:
        return targets.instruction("strimzi", key, **self._values, **values)

    def ask_for_client_credentials(self) -> None:
        referrers = self.cluster.surroundings.find_referrers()
        ask_for_client_credentials(self.cluster, self._draft, referrers)

    def specs(self, kind: str) -> list[Field]:
        return [
            resource.get("spec")
            for resource in self.cluster.resources
            if isinstance(resource, StrimziResource) and resource.manifest.kind == kind
        ]

    def pools(self) -> list[tuple[Pool, Node]]:
        """Return the pools with their nodes; ZooKeeper has the controller role."""
        if self.cluster.gaps.unknown_nodes_reason:
            raise EditError(str(self.cluster.gaps.unknown_nodes_reason))
        pools = [*self.described.pools] or [Pool("Kafka", self.kafka, known(("broker",)), {})]
        if not self.described.is_kraft:
            pools.append(Pool("ZooKeeper", self.spec.get("zookeeper"), known(("controller",)), {}))
        return [*zip(pools, self.cluster.nodes, strict=True)]

    def clients(self, listener: StrimziListener) -> Iterator[StrimziClient]:
        for client in self.cluster.resources:
            if isinstance(client, StrimziClient):
                address = client.target.get("bootstrapServers").word.partition(",")[0]
                if address.endswith(f":{listener.port.or_else(0)}"):
                    yield client


def _quorum(deployment: _Deployment) -> None:
    required = deployment.target("controllers")["spec"]["replicas"]
    pools = deployment.pools()
    counts = {pool.name: pool.replicas.or_else(required) for pool, _ in pools}
    for role in ("controller", "broker"):
        members = [(pool, node) for pool, node in pools if role in pool.roles.or_else(())]
        missing = required - sum(counts[pool.name] for pool, _ in members)
        if not members or missing <= 0:
            continue
        pool, node = min(members, key=lambda member: len(member[0].roles.data))
        if _is_pinned(node):
            raise EditError(f"{pool.name} is pinned to its zones; add a pool in another zone")
        counts[pool.name] += missing
        deployment.manifests.set(pool.field, ("replicas",), counts[pool.name])
        deployment.ask("capacity", pool=pool.name, replicas=counts[pool.name])


def _replication(deployment: _Deployment) -> None:
    """Raise the values that the rules cannot edit: in a Kustomize base, or in a missing block."""
    target = deployment.target("replication")["spec"]["kafka"]["config"]
    factor = target["default.replication.factor"]
    min_isr = target["min.insync.replicas"]
    is_relaxed = deployment.cluster.configured.required_min_isr < min_isr
    if is_relaxed or deployment.described.broker_count.or_else(0) < factor:
        return

    if any(replication_factor(topic).is_unknown for topic in topics(deployment.cluster)):
        target = {key: value for key, value in target.items() if key.endswith(REPLICAS)}
    for key, value in target.items():
        field = deployment.kafka.get("config", key)
        if _is_below(field, value) or (field.is_absent and key in _DEFAULTS_TO_ONE):
            deployment.manifests.set(deployment.kafka, ("config", key), value)

    minimums: dict[tuple[str, ...], int] = {("replicas",): factor}
    if "min.insync.replicas" in target:
        minimums["config", "min.insync.replicas"] = min_isr
    deployment.manifests.replace_numbers(
        (topic, keys, minimum)
        for topic in deployment.specs("KafkaTopic")
        for keys, minimum in minimums.items()
        if _is_below(topic.get(*keys), minimum)
    )


def _is_below(field: Field, minimum: int) -> bool:
    return field.integer().or_else(minimum) < minimum


def _zones(deployment: _Deployment) -> None:
    rack = deployment.kafka.get("rack")
    if rack.is_absent or rack.get("topologyKey").word == "kubernetes.io/hostname":
        label = deployment.target("rack")["spec"]["kafka"]["rack"]["topologyKey"]
        deployment.manifests.set(deployment.kafka, ("rack", "topologyKey"), label)
        deployment.ask("zones")
    for pool, node in deployment.pools():
        spreads = []
        if not _is_pinned(node) and _lacks_zone_spread(deployment, pool, node):
            spreads.append("zone_spread")
            deployment.ask("zones")
        shares_zone = pool.replicas.or_else(0) > (1 if _is_pinned(node) else 3)
        if shares_zone and node.separation.or_else("required") == "none":
            spreads.append("host_spread")
        if spreads:
            _spread(deployment, pool, node.software, spreads)
    zones = possible_zones(brokers(deployment.cluster)).or_else(())
    if 0 < len(zones) < 3:
        deployment.ask("third_zone", zones=", ".join(zones))


def _lacks_zone_spread(deployment: _Deployment, pool: Pool, node: Node) -> bool:
    if node.zone_placement.is_spread.is_false or spread_over_both_roles(node):
        return True
    return node.software == "kafka" and deployment.described.may_hide_pod_template(pool)


def _is_pinned(node: Node) -> bool:
    allowed = node.zone_placement.allowed
    return not allowed.is_absent and len(allowed.or_else(())) < 3


def _spread(deployment: _Deployment, pool: Pool, software: Software, fragments: list[str]) -> None:
    """Add spread constraints to the pod template that applies to a pool."""
    shared = deployment.spec.get(software)
    operator = deployment.described.operator
    owner = shared if pool.field.get("template").is_absent else pool.field
    pod = deployment.described.pod_template(pool, software)
    if pod.is_filled and owner.get("template", "pod").is_absent:
        deployment.manifests.set(owner, ("template", "pod"), _data_of(pod.node))
    # Kubernetes allows one constraint for each of these pairs.
    pairs = [
        (item.get("topologyKey").word, item.get("whenUnsatisfiable").word)
        for item in pod.get("topologySpreadConstraints").items()
    ]
    for fragment in fragments:
        template = deployment.target(fragment, software=software)["spec"][software]["template"]
        (constraint,) = template["pod"]["topologySpreadConstraints"]
        roles = {other.roles.or_else(None) for other in deployment.described.pools}
        if len(roles) < 2:
            del constraint["matchLabelKeys"]
        elif {("controller",), ("broker", "controller")} <= roles:
            constraint["matchLabelKeys"].append("strimzi.io/broker-role")
        if operator.is_at_most("0.30"):  # Its CRD lacks the field.
            constraint.pop("minDomains", None)
        pair = constraint["topologyKey"], constraint["whenUnsatisfiable"]
        if pair not in pairs:
            pairs.append(pair)
        for key, value in constraint.items():
            deployment.manifests.set(owner, (*_CONSTRAINTS, pairs.index(pair), key), value)


def _storage(deployment: _Deployment) -> None:
    target = deployment.target("storage")["spec"]["storage"]
    manifests = deployment.manifests
    for pool, node in deployment.pools():
        needed = needed_bytes(node).or_else(0) if "broker" in pool.roles.or_else(()) else 0
        sizes = target["size"], f"{(needed >> 30) + 1}Gi"
        for volume in volumes(pool.field.get("storage")):
            if volume.get("type").word != "ephemeral":
                continue
            size = max(*sizes, volume.get("sizeLimit").word, key=lambda text: in_bytes(text) or 0)
            manifests.set(volume, ("type",), target["type"])
            manifests.set(volume, ("size",), size)
            if not volume.get("sizeLimit").is_absent:
                manifests.set(volume, ("sizeLimit",), None)
            deployment.ask("storage", size=size)


def _tls(deployment: _Deployment) -> None:
    for listener in deployment.described.listeners:
        if listener.tls.is_unknown or listener.tls.or_else(False):
            continue
        deployment.manifests.set(listener.field, ("tls",), True)
        deployment.ask_for_client_credentials()
        deployment.ask("trust", Phase.RUNNING)
        for client in deployment.clients(listener):
            _configure_client(deployment, client, "client_trust")


def _authentication(deployment: _Deployment) -> None:
    listeners = deployment.described.listeners
    offered = [listener.authentication.or_else("") for listener in listeners]
    users = [user.get("authentication", "type").word for user in deployment.specs("KafkaUser")]
    needed = [kind.removesuffix("-external") for kind in users if kind]
    for listener in (listener for listener in listeners if listener.authentication.is_absent):
        if not listener.tls.or_else(True):
            raise EditError(f"listener {listener.identifier} needs TLS first")
        clients = [*deployment.clients(listener)]
        kind = _preferred_authentication(
            *(client.target.get("authentication", "type").word for client in clients),
            *sorted(needed, key=offered.count),
            *offered,
            *(["tls"] if clients else []),  # Strimzi's own clients get their certificates mounted.
        )
        offered.append(kind)
        (target,) = deployment.target("listener", authentication=kind)["spec"]["kafka"]["listeners"]
        deployment.manifests.complete(listener.field, target, "authentication")
        _require_users(deployment, _preferred_authentication(*offered))
        for client in clients:
            if _configure_client(deployment, client, _CLIENT_CREDENTIALS[kind]):
                user = client.manifest.name
                deployment.ask("client_user", user=user, client=client.name, authentication=kind)


def _preferred_authentication(*kinds: str) -> str:
    return next((kind for kind in kinds if kind in _CLIENT_CREDENTIALS), _SCRAM)


def _configure_client(deployment: _Deployment, client: StrimziClient, fragment: str) -> bool:
    if not share_namespace(client.manifest, deployment.described.resource):
        deployment.ask("client_secrets", Phase.RUNNING, client=client.name)
    target = deployment.target(fragment, user=client.manifest.name)["spec"]
    return deployment.manifests.complete(client.target, target, *target)


def _require_users(deployment: _Deployment, authentication: str) -> None:
    if deployment.spec.get("entityOperator", "userOperator").is_absent:
        deployment.manifests.set(deployment.spec, ("entityOperator", "userOperator"), {})
    deployment.ask_for_client_credentials()
    lacks_operations = deployment.described.operator.is_before("0.32")
    acls = deployment.instruction("single_operation_acls" if lacks_operations else "acls")
    deployment.ask("users", authentication=authentication, acls=acls)


def _acls(deployment: _Deployment) -> None:
    kinds = [listener.authentication for listener in deployment.described.listeners]
    target = deployment.target("authorization")["spec"]
    manifests = deployment.manifests
    kafka = deployment.kafka
    was_open = manifests.complete(deployment.spec, target, "kafka", "authorization")
    if kafka.get(*_ALLOW_EVERYONE).word.lower() == "true":
        manifests.set(kafka, _ALLOW_EVERYONE, False)
        was_open = True
    for user in reversed(kafka.find("authorization.superUsers[]")):
        if user.word == "ANONYMOUS":
            manifests.set(user, (), None)
            was_open = True
    if was_open:
        if any(kind.is_absent for kind in kinds):
            raise EditError("an authorizer would deny the clients of unauthenticated listeners")
        offered = (kind.or_else("") for kind in kinds)
        _require_users(deployment, _preferred_authentication(*offered))


def _first_write(cluster: Cluster, draft: Draft) -> None:
    deployment = _Deployment(cluster, draft)
    lacks_operator = deployment.spec.get("entityOperator", "topicOperator").is_absent
    operator = deployment.instruction("topic_operator") if lacks_operator else ""
    write = _test_write(deployment)
    draft.first_write = deployment.instruction("first_topic", operator=operator, write=write)


def _test_write(deployment: _Deployment) -> targets.Instruction:
    listener = next(filter(_uses_operator_secrets, deployment.described.listeners), None)
    if listener is None:
        return deployment.instruction("write_from_client")
    authentication = listener.authentication.data
    return deployment.instruction(
        "write_from_pod",
        authentication=authentication,
        credentials=deployment.instruction(f"write_with_{authentication}"),
        port=listener.port.map(str).or_else("PORT"),
    )


def _uses_operator_secrets(listener: StrimziListener) -> bool:
    """Return whether a pod can connect with only the Secrets that Strimzi creates."""
    if listener.kind.or_else("") != "internal" or not listener.port.is_known:
        return False
    if not listener.tls.or_else(False):
        return False
    uses_cluster_ca = listener.field.get("configuration", "brokerCertChainAndKey").is_absent
    return uses_cluster_ca and listener.authentication.or_else("") in _CLIENT_CREDENTIALS


def _monitoring(deployment: _Deployment) -> None:
    name = deployment.described.resource.name
    file_name = f"{name}-monitoring.yaml"
    for alert in deployment.cluster.monitoring.alerts:
        if alert.is_omitted and posixpath.basename(alert.anchor.path) == file_name:
            raise EditError(f"list {alert.anchor.path} in the kustomization that deploys it")
    resources = []
    if config_map := _enable_metrics(deployment):
        resources.append(config_map)
    if monitor := _pod_monitor(deployment):
        resources.append(monitor)
    if monitor := _controller_monitor(deployment):
        resources.append(monitor)
    # The Strimzi Metrics Reporter uses the same names for these metrics.
    if alerts := missing_alerts(deployment.cluster, ("jmx", "kafka_exporter")):
        rule = _resource("monitoring.coreos.com/v1", "PrometheusRule", f"{name}-readiness")
        resources.append(rule | {"spec": yaml.safe_load(rule_groups(alerts))})

    for resource in resources:
        if labels := required_labels(deployment.cluster, resource["kind"]):
            resource["metadata"].setdefault("labels", {}).update(labels)
    if resources:
        path = deployment.manifests.add(file_name, resources)
        deployment.ask("prometheus", path=path)
    if alerts:
        deployment.ask("alerts")
        if deployment.kafka.get("metricsConfig", "type").word == "strimziMetricsReporter":
            deployment.ask("allow_list")


def _enable_metrics(deployment: _Deployment) -> dict[str, Any] | None:
    """Add the missing exporters, and return the ConfigMap that a new JMX exporter needs."""
    manifests = deployment.manifests
    lag_exporter = strimzi_lag_exporter(deployment.cluster).key
    snippet = targets.fragment("strimzi", lag_exporter)
    target = deployment.target("metrics", lag_exporter=snippet)["spec"]
    reference = target["kafka"]["metricsConfig"]["valueFrom"]["configMapKeyRef"]
    config_map = _resource("v1", "ConfigMap", reference["name"])
    reference["name"] = manifests.deployed_name(reference["name"])
    adds_jmx_exporter = manifests.complete(deployment.spec, target, "kafka", "metricsConfig")
    if adds_jmx_exporter and not deployment.is_new:
        if _has_ephemeral_data(deployment.cluster):
            raise EditError("metricsConfig restarts the nodes, which deletes ephemeral data")
        deployment.ask("restart")
    manifests.complete(deployment.spec, target, lag_exporter)

    if not adds_jmx_exporter:
        return None
    rules = targets.fragment("prometheus", "agent-configuration")
    return config_map | {"data": {reference["key"]: rules}}


def _has_ephemeral_data(cluster: Cluster) -> bool:
    return any(is_ephemeral(directory) for node in cluster.nodes for directory in directories(node))


def _pod_monitor(deployment: _Deployment) -> dict[str, Any] | None:
    """Return a PodMonitor for the components that are not scraped, or None if all are."""
    components = ("kafka", strimzi_lag_exporter(deployment.cluster).component)
    unscraped = [name for name in components if not _is_scraped(deployment.cluster, name)]
    if not unscraped:
        return None
    monitor: dict[str, Any] = deployment.target("pod_monitor")
    if len(unscraped) == 1:  # A second scrape of the others would double their sums.
        pod_name = f"{deployment.described.resource.name}-{unscraped[0]}"
        monitor["metadata"]["name"] = pod_name
        monitor["spec"]["selector"]["matchLabels"]["strimzi.io/name"] = pod_name
    return monitor


def _controller_monitor(deployment: _Deployment) -> dict[str, Any] | None:
    """Return a PodMonitor for the dedicated controllers, if only the brokers are scraped."""
    cluster = deployment.cluster
    if not _is_scraped(cluster, "kafka") or not unscraped_controllers(cluster).or_else(None):
        return None
    monitor: dict[str, Any] = deployment.target("pod_monitor")
    monitor["metadata"]["name"] = f"{deployment.described.resource.name}-controllers"
    monitor["spec"]["selector"]["matchLabels"]["strimzi.io/broker-role"] = "false"
    return monitor


def _metric_names(cluster: Cluster, draft: Draft) -> None:
    """Give the metrics in PrometheusRules the names that the JMX exporter's rules produce."""
    for alert in cluster.monitoring.alerts:
        if not alert.reported_as.is_known or alert.is_shared or "name" in alert.dimensions:
            continue
        for document in documents(draft, alert.anchor.path):
            for group_index, group in enumerate(document.get(("spec", "groups"), [])):
                for index, rule in enumerate(group.get("rules") or ()):
                    if rule.get("alert") == alert.name:
                        path = ("spec", "groups", group_index, "rules", index, "expr")
                        document.set(path, _with_exported_name(str(rule.get("expr")), alert))


def _with_exported_name(expression: str, alert: Alert) -> str:
    name = alert.reported_as.data
    if not name.endswith("{name}"):
        return re.sub(rf"\b{re.escape(alert.metric.data)}\b", lambda _: name, expression)
    proposed = (
        signal for signal in signals.load().values() if signal.expression("jmx") == expression
    )
    return next((signal.expression("jmx", name) for signal in proposed), expression)


def _resource(api_version: str, kind: str, name: str) -> dict[str, Any]:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}}


def _is_scraped(cluster: Cluster, component: str) -> bool:
    for target in cluster.monitoring.scrape_targets:
        if target.is_omitted or not has_strimzi_port(target) or not may_scrape(target, component):
            continue
        if any(may_select(target, labels) for labels in strimzi_pods(cluster, component)):
            return True
    return False


def _step(write: Callable[[_Deployment], None], *requirements: RequirementId) -> TargetStep:
    def write_if_harmless(cluster: Cluster, draft: Draft) -> None:
        if draft.is_new or write is _monitoring:
            write(_Deployment(cluster, draft))

    return TargetStep(requirements, _has_kafka_resource, write_if_harmless)


def _has_kafka_resource(cluster: Cluster) -> bool:
    return any(isinstance(resource, StrimziKafka) for resource in cluster.resources)


def is_template(cluster: Cluster, draft: Draft) -> bool:
    """Return whether a cluster has a Kafka resource that can be neither edited nor patched."""
    return _has_kafka_resource(cluster) and not _Deployment(cluster, draft).manifests.is_editable()


STEPS = (
    _step(_quorum, "quorum", "zones", "replication", "min-isr"),
    _step(_replication, "replication", "min-isr"),
    _step(_storage, "storage"),
    _step(_zones, "zones"),
    _step(_tls, "tls", "authentication", "acls"),
    _step(_authentication, "authentication", "acls"),
    _step(_acls, "acls"),
    TargetStep(("acls",), _has_kafka_resource, _first_write, only_asks=True),
    _step(_monitoring, "monitoring"),
    TargetStep(("monitoring",), _has_kafka_resource, _metric_names),
)


def _data_of(node: tree_node.Node | None) -> Any:
    """Return a parsed value as the data that the YAML editor takes."""
    if isinstance(node, tree_node.Mapping):
        return {entry.key.text: _data_of(entry.value) for entry in node}
    if isinstance(node, tree_node.Sequence):
        return [*map(_data_of, node)]
    if isinstance(node, tree_node.Scalar):
        return node.text if node.style else plain_value(node.text)
    return None


class Manifests:
    """The manifests that are deployed with `resource`. All methods raise EditError.

    A field is edited where it is written. If that is a shared base, or a patch that is not a
    partial resource, the overlay gets a merge patch.
    """

    def __init__(self, draft: Draft, resource: KubernetesObject) -> None:
        self._draft = draft
        self._resource = resource
        paths = filter(is_kustomization, resource.unit.files if resource.unit else ())
        path = next(paths, None)
        self._kustomization = YamlDocument(draft, path) if path else None
        self._documents: dict[str, dict[tuple[str, str], list[YamlDocument]]] = {}
        self._directory = posixpath.dirname(path or resource.root.path)

    def is_editable(self) -> bool:
        """Return whether the resource is a plain document, or an overlay can patch it."""
        if self._kustomization is not None:
            return True
        try:
            return self._written_in(self._resource.root.path, self._resource) is not None
        except EditError:
            return False

    def set(self, parent: Field, path: KeyPath, value: object) -> None:
        """Set a value below a field that exists. None removes it."""
        owner = parent.owner
        path = (*_path_of(parent), *path)
        # A merge patch replaces a whole list, so the list decides where the edit goes.
        keys = tuple(map(str, takewhile(lambda key: isinstance(key, str), path)))
        field = root(owner).get(*keys)
        if field.reason:
            raise EditError(f"{'.'.join(keys)} is unknown: {field.reason}")
        document = self._written_in(field.place.path, owner) or self._patch(owner)
        if keys != path and document.get(keys) is None and field.is_filled:
            document.set(keys, _data_of(field.node))
        if value is None and (keys != path or document.file == owner.root.path):
            document.remove(path)
        else:
            document.set(path, value)

    def replace_numbers(self, numbers: Iterable[tuple[Field, tuple[str, ...], int]]) -> None:
        """Replace existing numbers like `set`, but those in plain documents all at once."""
        replacements = []
        others = []
        for parent, keys, number in numbers:
            document = self._written_in(parent.get(*keys).place.path, parent.owner)
            if document and (edit := document.replacement((*_path_of(parent), *keys), number)):
                replacements.append(edit)
            else:
                others.append((parent, keys, number))
        self._draft.replace(replacements)
        for parent, keys, number in others:
            self.set(parent, keys, number)

    def complete(self, parent: Field, source: Any, *keys: str) -> bool:
        """Copy the value at `keys` of `source` if `parent` has none, and return whether it did."""
        if is_missing := parent.get(*keys).is_absent:
            self.set(parent, keys, reduce(getitem, keys, source))
        return is_missing

    def add(self, file_name: str, resources: Sequence[dict[str, Any]]) -> str:
        """Create a file that is deployed to the same namespace, and return its path."""
        if self._kustomization is None:
            documents(self._draft, self._resource.root.path)  # A template has no fixed names.
        if self._resource.namespace and not self._setting("namespace"):
            namespace = {"namespace": self._resource.namespace}
            resources = [{**new, "metadata": new["metadata"] | namespace} for new in resources]
        path = self._create(file_name, resources)
        if self._kustomization is not None:
            self._kustomization.append(("resources",), posixpath.basename(path))
        return path

    def deployed_name(self, name: str) -> str:
        """Return the name that an added resource has after the build."""
        return f"{self._setting('namePrefix')}{name}{self._setting('nameSuffix')}"

    def _setting(self, key: str) -> str:
        return str(self._kustomization.get((key,), "")) if self._kustomization else ""

    def _written_in(self, file: str, owner: KubernetesObject) -> YamlDocument | None:
        if owner.unit and file in owner.unit.inherited:
            return None
        matching = self._documents_by_name(file).get((owner.kind, owner.name), [])
        if len(matching) > 1:
            matching = [
                document
                for document in matching
                if document.get(("metadata", "namespace")) == owner.namespace
            ]
        return matching[0] if len(matching) == 1 else None

    def _documents_by_name(self, file: str) -> dict[tuple[str, str], list[YamlDocument]]:
        """Return the documents of a file by kind and deployed name, which no edit changes."""
        if file not in self._documents:
            by_name: dict[tuple[str, str], list[YamlDocument]] = {}
            for document in documents(self._draft, file):
                name = self.deployed_name(document.get(("metadata", "name")))
                by_name.setdefault((str(document.get(("kind",))), name), []).append(document)
            self._documents[file] = by_name
        return self._documents[file]

    def _patch(self, owner: KubernetesObject) -> YamlDocument:
        if self._kustomization is None:
            raise EditError(
                f"{owner.kind} {owner.name} is not a plain document of {owner.root.path}"
            )
        name = owner.name.removeprefix(self._setting("namePrefix"))
        name = name.removesuffix(self._setting("nameSuffix"))
        target = {"kind": owner.kind, "name": name}
        for patch in reversed(self._kustomization.get(("patches",), [])):
            selected = patch.get("target", target)
            if selected == target and "path" in patch:
                file = posixpath.normpath(posixpath.join(self._directory, patch["path"]))
                if document := self._written_in(file, owner):
                    return document
            if all(selected.get(key, value) == value for key, value in target.items()):
                break  # It may override the patches before it.
        header = {"apiVersion": owner.api_version, "kind": owner.kind, "metadata": {"name": name}}
        path = self._create(f"{name}-{owner.kind.lower()}-patch.yaml", [header])
        entry = {"path": posixpath.basename(path), "target": target}
        self._kustomization.append(("patches",), entry)
        return YamlDocument(self._draft, path)

    def _create(self, file_name: str, resources: Sequence[dict[str, Any]]) -> str:
        if not _FILE_NAME.fullmatch(file_name):
            raise EditError("the name of the resource is not a literal Kubernetes name")
        texts = ("\n".join([*Style().lines(resource), ""]) for resource in resources)
        return self._draft.create(posixpath.join(self._directory, file_name), "---\n".join(texts))


def _path_of(field: Field) -> KeyPath:
    pending: list[tuple[KeyPath, Field]] = [((), root(field.owner))]
    for path, candidate in pending:
        if candidate.node is field.node and candidate.place == field.place:
            return path
        pending += [((*path, key), child) for key, child in candidate.entries()]
        pending += [((*path, index), item) for index, item in enumerate(candidate.items())]
    raise EditError(f"{field.owner.kind} {field.owner.name} is incomplete")
