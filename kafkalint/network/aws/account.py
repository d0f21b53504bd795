"""`kafkalint live --msk`: an account's MSK clusters, their resources and reachable brokers."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from typing import Any, NamedTuple

import msgspec

from kafkalint.assembly import supplements
from kafkalint.core.errors import InputError, UsageError
from kafkalint.core.notices import Notice, NoticeKind
from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase, verbatim
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import Origin, unknown
from kafkalint.core.visible import visible
from kafkalint.interpreters.stacks.resource import Resource, Stack
from kafkalint.knowledge import versions
from kafkalint.knowledge.platforms import MSK_UNUSABLE_STATES, platform
from kafkalint.model import Cluster
from kafkalint.model.facts.managed import accepts_iam
from kafkalint.model.inputs import Caveat
from kafkalint.network.aws import cloudwatch
from kafkalint.network.aws.calls import AwsProblem, ClientOf, Refused, Region, Session
from kafkalint.network.client.connection_settings import Sasl, Settings, Tokens
from kafkalint.readers.alerts.assignment.monitoring import attach_alerts
from kafkalint.readers.cloud import aws_responses, platforms
from kafkalint.readers.cloud import aws_responses as api
from kafkalint.readers.live import model
from kafkalint.readers.live.model.metrics import with_metrics
from kafkalint.readers.live.notices import metric_notices, snapshot_notices
from kafkalint.readers.live.snapshot import Snapshot

_OTHER_PARTITIONS = ("cn-", "eu-isoe-", "eusc-", "us-gov-", "us-iso")
FIRST_REGION = "us-east-1"
_METHODS = {"PLAINTEXT": "", "SSL": "Tls", "SASL_SSL": "SaslScram"}
_ROUTES = ("{}", "Public{}", "VpcConnectivity{}", "{}Ipv6")
"""The suffixes of GetBootstrapBrokers' strings around the method, in the order of preference."""

Take = Callable[[Settings], Snapshot]
"""Reads a running cluster; raises InputError where none of it can be reached."""

_ALL = "all"
REGIONS_AT_ONCE = 12
CLUSTERS_AT_ONCE = 8
TOPICS_AT_ONCE = 8
_TOPIC_API_SINCE = (3, 6)

NO_GUARD = phrase("aws.no-deletion-protection")
_KAFKA = regex(r"(?i)AWS/(Kafka|MSK)\b")


class ClusterChoice(NamedTuple):
    """A selection of clusters (an ARN, a name or "all"), with the AWS region, profile and role."""

    wanted: str
    region: str = ""
    profile: str = ""
    role: str = ""

    @property
    def named_region(self) -> str:
        """The region in the ARN, else the chosen one, else "". Raises UsageError."""
        return _region_of(self.wanted) if self.wanted.startswith("arn:") else self.region


class AuditedClusters(NamedTuple):
    """The MSK clusters, the notices from reading them, and snapshots of brokers or metrics."""

    clusters: tuple[Cluster, ...]
    notices: tuple[Notice, ...]
    snapshots: tuple[Snapshot, ...]


class Topics(NamedTuple):
    """The topics according to the AWS API, and why the list is unknown, if it is.

    The `notices` apply only if the brokers are not read.
    """

    resources: tuple[Resource, ...] = ()
    notices: tuple[Notice, ...] = ()
    unknown_reason: Reason = NO_REASON


class DescribedCluster(NamedTuple):
    """An MSK cluster with its resources, notices of failed calls and broker addresses.

    `bootstrap` is GetBootstrapBrokers' answer, empty where it was refused.
    """

    name: str
    region: Region
    stack: Stack
    notices: tuple[Notice, ...]
    bootstrap: dict[str, str]
    state: str
    topics: Topics
    unknown_policy_reason: Reason


def audit_account(
    choice: ClusterChoice,
    client: Settings | None,
    take: Take,
    session: Session,
    *,
    reads_metrics: bool = True,
) -> AuditedClusters:
    """Read the selected MSK clusters, using IAM authentication if `client` is None.

    With `reads_metrics`, CloudWatch supplies the state of clusters whose brokers are not read.

    Raises UsageError if none matches, and AwsProblem if AWS is inaccessible.
    """
    regions, notices = _regions(choice, session)
    listed, more = _find_clusters(choice.wanted, regions, session.client_of)
    notices += more
    clusters = []
    snapshots = []
    for described in listed:
        reading = platforms.clusters(described.stack)
        notices += [*described.notices, *reading.notices]
        for cluster in attach_alerts(reading.clusters, reading.alerts):
            snapshot = None
            if len(listed) == 1:
                snapshot, broker_notices = _read_brokers(described, choice, client, take)
                notices += broker_notices
            if snapshot:
                cluster = _joined(cluster, model.readable_cluster(snapshot, notices))
            if cluster.running is None:
                cluster = _with_unread_parts(cluster, described.topics)
                notices += described.topics.notices
            cluster = _with_unread_policy(cluster, described.unknown_policy_reason)
            if reads_metrics and cluster.running is None:
                snapshot = cloudwatch.take(
                    described.region, described.name, described.state, cluster
                )
                cluster = with_metrics(cluster, snapshot)
            if snapshot:
                snapshots.append(snapshot)
                notices += metric_notices(snapshot)
            identity = f"{described.region.name}/{described.name}"
            clusters.append(replace(cluster, id=identity, files=()))
    return AuditedClusters(tuple(clusters), tuple(notices), tuple(snapshots))


def _regions(choice: ClusterChoice, session: Session) -> tuple[list[str], list[Notice]]:
    if choice.named_region:
        return [choice.named_region], []
    if choice.wanted == _ALL:
        return _enabled_regions(session.client_of, session.region or FIRST_REGION)
    if not session.region:
        raise UsageError(
            f"the AWS region of '{choice.wanted}' is unknown",
            remedy="Set --region NAME or AWS_REGION",
        )
    return [session.region], []


def _with_unread_parts(cluster: Cluster, topics: Topics) -> Cluster:
    """Return a cluster whose brokers were not read, with what the AWS API does not show."""
    gaps = replace(
        cluster.gaps,
        unknown_topics_reason=topics.unknown_reason,
        unknown_acls_reason=phrase("aws.acls-unknown"),
    )
    return replace(cluster, gaps=gaps)


def _with_unread_policy(cluster: Cluster, reason: Reason) -> Cluster:
    """Leave `acls` unknown if a cluster policy that was not read may admit everybody."""
    if not reason or accepts_iam(cluster).is_false:
        return cluster
    advice = phrase("aws.allow-policy-call")
    caveat = Caveat("policy", cluster.anchor, ("acls",), cause=reason, advice=advice)
    return replace(cluster, gaps=replace(cluster.gaps, caveats=(*cluster.gaps.caveats, caveat)))


def _read_brokers(
    listed: DescribedCluster, choice: ClusterChoice, client: Settings | None, take: Take
) -> tuple[Snapshot | None, list[Notice]]:
    """Return a snapshot through the first route that reaches the brokers, or None."""
    if listed.state in MSK_UNUSABLE_STATES:
        return None, [_unread_brokers(listed, phrase("aws.in-state", state=listed.state))]
    failures = []
    for bootstrap in _addresses(listed, client):
        try:
            snapshot = take(_client_settings(listed, choice, client, bootstrap))
        except InputError as problem:
            failures.append(problem.reason.sanitized(_first_cause))
        else:
            return snapshot, [*snapshot_notices(snapshot)]
    why = joined("; ", dict.fromkeys(failures)) or phrase("aws.no-fitting-address")
    return None, [_unread_brokers(listed, why)]


def _first_cause(text: str) -> str:
    """Return the first line, or the second if the first only introduces a list of brokers."""
    first, _, others = text.partition("\n")
    return others.strip().partition("\n")[0] or first


def _unread_brokers(msk: DescribedCluster, why: Reason) -> Notice:
    text = phrase("aws.brokers-unread", name=msk.name, reason=why)
    return Notice("skipped", "", 0, text)


def _addresses(cluster: DescribedCluster, client: Settings | None) -> list[tuple[str, ...]]:
    """Return the bootstrap servers of each route that serves the client's protocol."""
    protocol = client.protocol if client else "SASL_SSL"
    if protocol not in _METHODS:
        return []
    is_iam = protocol == "SASL_SSL" and (client is None or client.uses_iam)
    method = "SaslIam" if is_iam else _METHODS[protocol]
    names = ["BootstrapBrokerString" + route.format(method) for route in _ROUTES]
    return [tuple(text.split(",")) for name in names if (text := cluster.bootstrap.get(name))]


def _client_settings(
    cluster: DescribedCluster,
    choice: ClusterChoice,
    client: Settings | None,
    bootstrap: tuple[str, ...],
) -> Settings:
    if client is not None and not client.uses_iam:
        return msgspec.structs.replace(client, bootstrap=bootstrap)
    client = client or Settings(bootstrap, "SASL_SSL")
    tokens = client.sasl.tokens if client.sasl else None
    if tokens is None or not (tokens.profile or tokens.role):
        tokens = Tokens("msk", profile=choice.profile, role=choice.role)
    sasl = Sasl("OAUTHBEARER", tokens=msgspec.structs.replace(tokens, region=cluster.region.name))
    return msgspec.structs.replace(client, bootstrap=bootstrap, sasl=sasl)


def _joined(managed: Cluster, running: Cluster) -> Cluster:
    """Merge the brokers' settings and state with the fields that only AWS reports."""
    if not running.nodes:
        return managed
    return replace(
        running,
        name=managed.name,
        platform=managed.platform,
        managed=managed.managed,
        nodes=supplements.completed_nodes(running, managed),
        ingress=managed.ingress,
        monitoring=replace(
            running.monitoring,
            alerts=managed.monitoring.alerts,
            unknown_alerts_reason=managed.monitoring.unknown_alerts_reason,
        ),
        related_services=managed.related_services,
    )


def _find_clusters(
    wanted: str, regions: Sequence[str], client_of: ClientOf
) -> tuple[list[DescribedCluster], list[Notice]]:
    """Describe the clusters in `regions` that match `wanted`: an ARN, a name or "all".

    Raises UsageError if none matches, and AwsProblem if AWS is inaccessible.
    """
    if wanted.startswith("arn:"):
        region = Region(regions[0], client_of)
        try:
            info = region.fetch("cluster", ClusterArn=wanted)["ClusterInfo"]
        except Refused as refused:
            reason = phrase("aws.cannot-describe", name=wanted, reason=refused.text)
            raise AwsProblem(reason, remedy=refused.remedy) from None
        return [ClusterReader(region, info).read()], []
    listed, refusals = _listed(wanted, regions, client_of)
    notices = [
        _notice(refused, phrase("aws.region-not-audited", region=name))
        for name, refused in refusals.items()
    ]
    if not listed:
        if refusals:
            first = next(iter(refusals.values()))
            raise AwsProblem(notices[0].text, remedy=first.remedy)
        where = ", ".join(regions)
        what = (
            phrase("aws.no-cluster")
            if wanted == _ALL
            else phrase("aws.no-cluster-of-name", name=wanted)
        )
        raise UsageError(f"{what} in {where}", remedy="--region names another region")
    with ThreadPoolExecutor(CLUSTERS_AT_ONCE) as pool:
        clusters = list(pool.map(lambda pair: ClusterReader(*pair).read(), listed))
    return clusters, notices


def _enabled_regions(client_of: ClientOf, first: str) -> tuple[list[str], list[Notice]]:
    """Return the account's enabled regions, or only `first` if listing them fails."""
    try:
        answer = Region(first, client_of).pages("regions")
    except Refused as refused:
        # An opt-in region may reject credentials that the others of its partition accept.
        if refused.remedy and first != FIRST_REGION and not first.startswith(_OTHER_PARTITIONS):
            regions, notices = _enabled_regions(client_of, FIRST_REGION)
            if not notices:
                return regions, []
        return [first], [_notice(refused, phrase("aws.only-first-region", region=first))]
    return sorted(str(region["RegionName"]) for region in answer), []


def _region_of(arn: str) -> str:
    parts = arn.split(":")
    if len(parts) < 6 or parts[2] != "kafka" or not parts[3]:
        raise UsageError(f"{arn} is not the ARN of an MSK cluster")
    return parts[3]


def _listed(
    wanted: str, regions: Sequence[str], client_of: ClientOf
) -> tuple[list[tuple[Region, dict[str, Any]]], dict[str, Refused]]:
    """Return the matching clusters, and the failures by region."""

    def fetch(name: str) -> tuple[Region, list[dict[str, Any]], Refused | None]:
        region = Region(name, client_of)
        try:
            arguments = {} if wanted == _ALL else {"ClusterNameFilter": wanted}
            return region, region.pages("clusters", **arguments), None
        except Refused as refused:
            return region, [], refused

    with ThreadPoolExecutor(REGIONS_AT_ONCE) as pool:
        answers = list(pool.map(fetch, regions))
    listed = [
        (region, info)
        for region, clusters, _ in answers
        for info in clusters
        if wanted in (_ALL, info.get("ClusterName"))
    ]
    return listed, {region.name: refused for region, _, refused in answers if refused}


def _notice(refused: Refused, consequence: Reason) -> Notice:
    kind: NoticeKind = "permission" if refused.is_permission else "unreadable"
    return Notice(kind, "", 0, because(refused.text, consequence).sanitized(visible))


class ClusterReader:
    """Reads the resources of one cluster, continuing after failed calls."""

    def __init__(self, region: Region, info: dict[str, Any]) -> None:
        self.region = region
        self.info = info
        self.arn = str(info["ClusterArn"])
        self.name = str(info.get("ClusterName", self.arn))
        self.state = str(info.get("State", "ACTIVE"))
        self.notices: list[Notice] = []
        self._unknown_policy_reason = NO_REASON

    def read(self) -> DescribedCluster:
        """Fetch the cluster's resources and bootstrap addresses."""
        provisioned = self.info.get("Provisioned") or {}
        resources = [_cluster_resource(self.info, self._keys(provisioned))]
        resources += self._network(provisioned)
        resources += self._configuration(provisioned)
        resources += self._secrets(provisioned)
        resources += self._policy()
        topics = self._topics(provisioned)
        resources += topics.resources
        resources += self._watched()
        stack = Stack(
            f"{self.region.name}",
            _logical_origin(self.name),
            tuple(resources),
            incomplete_reason=joined("; ", (notice.text for notice in self.notices)),
        )
        bootstrap = {} if self.state in MSK_UNUSABLE_STATES else self._bootstrap()
        return DescribedCluster(
            name=self.name,
            region=self.region,
            stack=stack,
            notices=tuple(self.notices),
            bootstrap=bootstrap,
            state=self.state,
            topics=topics,
            unknown_policy_reason=self._unknown_policy_reason,
        )

    def _try(self, fetch: Callable[[], Any], lost: Reason) -> Any:
        """Return the result of `fetch`; on failure, record a notice and return None."""
        try:
            return fetch()
        except Refused as refused:
            self.notices.append(_notice(refused, because(verbatim(self.name), lost)))
            return None

    def _keys(self, provisioned: dict[str, Any]) -> dict[str, str]:
        """Return the manager of the disk encryption key: the API also reports AWS's default key."""
        at_rest = (provisioned.get("EncryptionInfo") or {}).get("EncryptionAtRest") or {}
        key = at_rest.get("DataVolumeKMSKeyId")
        if not key:
            return {}
        lost = phrase("aws.disk-key-unknown")
        answer = self._try(lambda: self.region.fetch("key", KeyId=key), lost)
        return {key: answer["KeyMetadata"].get("KeyManager", "")} if answer else {}

    def _network(self, provisioned: dict[str, Any]) -> Iterable[Resource]:
        group = provisioned.get("BrokerNodeGroupInfo") or {}
        subnets = group.get("ClientSubnets") or []
        groups = group.get("SecurityGroups") or []
        for network in (self.info.get("Serverless") or {}).get("VpcConfigs") or ():
            subnets = [*subnets, *(network.get("SubnetIds") or ())]
            groups = [*groups, *(network.get("SecurityGroupIds") or ())]
        resources: list[Resource] = []
        if subnets:
            lost = phrase("aws.zones-unknown")
            answer = self._try(lambda: self.region.pages("subnets", SubnetIds=subnets), lost)
            resources += [
                api.subnet(subnet, self._place(subnet, "SubnetId")) for subnet in answer or ()
            ]
        if groups:
            lost = phrase("aws.security-groups-unknown")
            answer = self._try(lambda: self.region.pages("groups", GroupIds=groups), lost)
            resources += [
                api.security_group(item, self._place(item, "GroupId")) for item in answer or ()
            ]
        return resources

    def _configuration(self, provisioned: dict[str, Any]) -> Iterable[Resource]:
        software = provisioned.get("CurrentBrokerSoftwareInfo") or {}
        arn = software.get("ConfigurationArn")
        revision = software.get("ConfigurationRevision")
        if not arn:
            return ()
        answer = self._try(
            lambda: self.region.fetch("configuration", Arn=arn, Revision=revision),
            phrase("aws.settings-unknown"),
        )
        if answer is None:
            return ()
        name = arn.split("/")[1] if "/" in arn else arn
        described = {"Arn": arn, "Name": name}
        return (api.configuration(described, answer, _logical_origin(f"configuration {name}")),)

    def _secrets(self, provisioned: dict[str, Any]) -> Iterable[Resource]:
        sasl = (provisioned.get("ClientAuthentication") or {}).get("Sasl") or {}
        if not (sasl.get("Scram") or {}).get("Enabled"):
            return ()
        listed = self._try(
            lambda: self.region.pages("secrets", ClusterArn=self.arn),
            phrase("aws.users-unknown"),
        )
        if listed is None:
            return ()
        lost = phrase("aws.secret-key-unknown")
        described = [
            self._try(lambda arn=arn: self.region.fetch("secret", SecretId=arn), lost)  # type: ignore[misc]
            for arn in listed
        ]
        secret_resources = [
            api.secret(secret, self._place(secret, "Name"))
            for secret in described
            if secret is not None
        ]
        return [api.scram_secrets(self.arn, listed, _logical_origin(self.name)), *secret_resources]

    def _policy(self) -> Iterable[Resource]:
        try:
            answer = self.region.fetch("policy", ClusterArn=self.arn)
        except Refused as refused:
            if "NotFound" not in str(refused.reason):
                lost = phrase("aws.accounts-unknown", name=self.name)
                self.notices.append(_notice(refused, lost))
                self._unknown_policy_reason = refused.text
            return ()
        return (api.cluster_policy(self.arn, answer, _logical_origin(f"policy of {self.name}")),)

    def _topics(self, provisioned: dict[str, Any]) -> Topics:
        if obstacle := _topic_api_obstacle(provisioned, self.state):
            reason = phrase("aws.topics-not-listed", reason=obstacle)
            notice = Notice("skipped", "", 0, because(verbatim(self.name), reason))
            return Topics(notices=(notice,), unknown_reason=reason)
        try:
            listed = self.region.pages("topics", ClusterArn=self.arn)
        except Refused as refused:
            lost = phrase("aws.topics-denied" if refused.is_permission else "aws.topics-unknown")
            notice = _notice(refused, because(verbatim(self.name), lost))
            return Topics(notices=(notice,), unknown_reason=refused.text)

        listed = [seen for seen in listed if not platform("msk").owns(seen.get("TopicName", ""))]
        with ThreadPoolExecutor(TOPICS_AT_ONCE) as pool:
            answers = list(pool.map(self._topic, listed))
        resources = tuple(resource for resource, _ in answers)
        refusals = [refusal for _, refusal in answers if refusal]
        if not refusals:
            return Topics(resources)
        lost = phrase(
            "aws.topic-settings-denied" if refusals[0].is_permission else "aws.topic-settings",
            count=len(refusals),
            total=len(listed),
        )
        return Topics(resources, (_notice(refusals[0], because(verbatim(self.name), lost)),))

    def _topic(self, seen: dict[str, Any]) -> tuple[Resource, Refused | None]:
        """Fetch a topic's settings, marking the resource as partial on failure."""
        name = str(seen.get("TopicName", ""))
        here = _logical_origin(f"topic {name}")
        try:
            seen = self.region.fetch("topic", ClusterArn=self.arn, TopicName=name)
        except Refused as refused:
            return replace(api.topic(self.arn, seen, here), incomplete_reason=refused.text), refused
        return api.topic(self.arn, seen, here), None

    def _watched(self) -> Iterable[Resource]:
        alarms = self._try(lambda: _alarms(self.region), phrase("aws.alarms-unknown"))
        scaling = self._try(self._scaling, phrase("aws.auto-scaling-unknown"))
        return [*(alarms or ()), *(scaling or ())]

    def _scaling(self) -> list[Resource]:
        def for_cluster(call: str) -> list[Any]:
            answers = self.region.pages(call, ServiceNamespace="kafka")
            return [answer for answer in answers if answer.get("ResourceId") == self.arn]

        here = _logical_origin(self.arn)
        targets = [api.scalable_target(answer, here) for answer in for_cluster("targets")]
        policies = for_cluster("policies") if targets else []
        return [*targets, *(api.scaling_policy(answer, here) for answer in policies)]

    def _place(self, answer: dict[str, Any], name: str) -> Origin:
        return _logical_origin(str(answer.get(name, "")))

    def _bootstrap(self) -> dict[str, str]:
        answer = self._try(
            lambda: self.region.fetch("brokers", ClusterArn=self.arn),
            phrase("aws.addresses-unknown"),
        )
        return {
            name: text
            for name, text in (answer or {}).items()
            if name.startswith("BootstrapBrokerString") and isinstance(text, str)
        }


def _topic_api_obstacle(provisioned: dict[str, Any], state: str) -> Reason:
    """Return why ListTopics is unavailable (Amazon MSK developer guide, "Topic Operations")."""
    if not provisioned:
        return phrase("aws.is-serverless")
    release = (provisioned.get("CurrentBrokerSoftwareInfo") or {}).get("KafkaVersion", "")
    if (versions.parts(release) or _TOPIC_API_SINCE) < _TOPIC_API_SINCE:
        return phrase("aws.is-before-topic-api")
    if state != "ACTIVE":
        return phrase("aws.in-state", state=state)
    return NO_REASON


def _alarms(region: Region) -> list[Resource]:
    """Fetch the alarms on Kafka metrics and all composite alarms."""
    single = region.pages("alarms", AlarmTypes=["MetricAlarm"])
    composite = region.pages("composite alarms", AlarmTypes=["CompositeAlarm"])
    watching = [alarm for alarm in single if _KAFKA.search(str(alarm))]
    return [
        *(api.alarm(alarm, _alarm_origin(alarm)) for alarm in watching),
        *(api.composite_alarm(alarm, _alarm_origin(alarm)) for alarm in composite),
    ]


def _alarm_origin(alarm: dict[str, Any]) -> Origin:
    return _logical_origin(f"alarm {alarm.get('AlarmName')}")


def _logical_origin(owner: str) -> Origin:
    """Return the logical origin of an AWS resource."""
    return Origin("", None, owner)


def _cluster_resource(info: dict[str, Any], keys: dict[str, str]) -> Resource:
    """Convert a DescribeClusterV2 response; `keys` maps KMS keys to their managers."""
    resource = aws_responses.cluster(info, _logical_origin(str(info.get("ClusterName", ""))), keys)
    resource.guards["prevent_destroy"] = unknown(NO_GUARD, resource.anchor)
    return resource
