"""`kafkalint live --msk`: an account's MSK clusters, their resources and reachable brokers."""

from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from typing import Any, NamedTuple

import msgspec

from kafkalint.assembly import supplements
from kafkalint.core.errors import InputError, UsageError
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import Reason, joined, phrase
from kafkalint.knowledge.platforms import MSK_UNUSABLE_STATES
from kafkalint.model import Cluster
from kafkalint.model.facts.managed import accepts_iam
from kafkalint.model.inputs import Caveat
from kafkalint.network.aws import cloudwatch
from kafkalint.network.aws.calls import AwsProblem, ClientOf, Refused, Region, Session
from kafkalint.network.aws.descriptions import (
    ClusterReader,
    DescribedCluster,
    Topics,
    refusal_notice,
)
from kafkalint.network.client.connection_settings import Sasl, Settings, Tokens
from kafkalint.readers.alerts.assignment.monitoring import attach_alerts
from kafkalint.readers.cloud import platforms
from kafkalint.readers.live import model
from kafkalint.readers.live.model.metrics import with_metrics
from kafkalint.readers.live.notices import metric_notices, snapshot_notices
from kafkalint.readers.live.snapshot import Snapshot

_OTHER_PARTITIONS = ("cn-", "eu-isoe-", "eusc-", "us-gov-", "us-iso")
FIRST_REGION = "us-east-1"
_METHODS = {"PLAINTEXT": "", "SSL": "Tls", "SASL_SSL": "SaslScram"}
_ROUTES = ("{}", "Public{}", "VpcConnectivity{}", "{}Ipv6")
"""The suffixes of GetBootstrapBrokers' strings around the method, in the order of preference."""

type Take = Callable[[Settings], Snapshot]
"""Reads a running cluster; raises InputError where none of it can be reached."""

_ALL = "all"
REGIONS_AT_ONCE = 12
CLUSTERS_AT_ONCE = 8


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
        refusal_notice(refused, phrase("aws.region-not-audited", region=name))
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
        return [first], [refusal_notice(refused, phrase("aws.only-first-region", region=first))]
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
