"""Discovery of an account's MSK clusters and their related resources."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any, NamedTuple

from kafkalint.core.errors import UsageError
from kafkalint.core.notices import Notice
from kafkalint.core.record import replace
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, unknown
from kafkalint.core.visible import visible
from kafkalint.readers.cloud import aws_responses
from kafkalint.readers.cloud import aws_responses as api
from kafkalint.readers.cloud.resource import Resource, Stack
from kafkalint.readers.live.aws.calls import AwsProblem, ClientOf, Refused, Region

ALL = "all"
REGIONS_AT_ONCE, CLUSTERS_AT_ONCE, TOPICS_AT_ONCE = 12, 8, 8


class DescribedCluster(NamedTuple):
    """An MSK cluster with its resources, notices of failed calls and broker addresses.

    `bootstrap` is GetBootstrapBrokers' answer, empty where it was refused.
    """

    name: str
    region: str
    stack: Stack
    notices: tuple[Notice, ...]
    bootstrap: dict[str, str]


def find(
    wanted: str, regions: Sequence[str], client_of: ClientOf
) -> tuple[list[DescribedCluster], list[Notice]]:
    """Describe the clusters in `regions` that match `wanted`: an ARN, a name or "all".

    Raises UsageError if none matches, and AwsProblem if AWS is inaccessible.
    """
    if wanted.startswith("arn:"):
        region = Region(_region_of(wanted), client_of)
        try:
            info = region.fetch("cluster", ClusterArn=wanted)["ClusterInfo"]
        except Refused as refused:
            raise AwsProblem(f"{wanted} cannot be described: {refused}") from None
        return [ClusterReader(region, info).read()], []
    listed, notices = _listed(wanted, regions, client_of)
    if not listed:
        if notices:
            raise AwsProblem(notices[0].message)
        where = ", ".join(regions)
        what = "no MSK cluster" if wanted == ALL else f"no MSK cluster called '{wanted}'"
        raise UsageError(f"{what} in {where}", remedy="--region names another region")
    with ThreadPoolExecutor(CLUSTERS_AT_ONCE) as pool:
        clusters = list(pool.map(lambda pair: ClusterReader(*pair).read(), listed))
    return clusters, notices


def enabled_regions(client_of: ClientOf, first: str) -> tuple[list[str], list[Notice]]:
    """Return the account's enabled regions, or only `first` if listing them fails."""
    try:
        answer = Region(first, client_of).pages("regions")
    except Refused as refused:
        return [first], [_notice(refused, f"only {first} is audited")]
    return sorted(str(region["RegionName"]) for region in answer), []


def _region_of(arn: str) -> str:
    parts = arn.split(":")
    if len(parts) < 6 or parts[2] != "kafka" or not parts[3]:
        raise UsageError(f"{arn} is not the ARN of an MSK cluster")
    return parts[3]


def _listed(
    wanted: str, regions: Sequence[str], client_of: ClientOf
) -> tuple[list[tuple[Region, dict[str, Any]]], list[Notice]]:
    def fetch(name: str) -> tuple[Region, list[dict[str, Any]], Notice | None]:
        region = Region(name, client_of)
        try:
            arguments = {} if wanted == ALL else {"ClusterNameFilter": wanted}
            return region, region.pages("clusters", **arguments), None
        except Refused as refused:
            return region, [], _notice(refused, f"clusters in {name} were not audited")

    with ThreadPoolExecutor(REGIONS_AT_ONCE) as pool:
        answers = list(pool.map(fetch, regions))
    listed = [
        (region, info)
        for region, clusters, _ in answers
        for info in clusters
        if wanted in (ALL, info.get("ClusterName"))
    ]
    return listed, [notice for _, _, notice in answers if notice is not None]


def _notice(refused: Refused, consequence: str) -> Notice:
    kind = "permission" if refused.is_permission else "unreadable"
    return Notice(kind, "", 0, visible(f"{refused}: {consequence}"))


class ClusterReader:
    """Reads the resources of one cluster, continuing after failed calls."""

    def __init__(self, region: Region, info: dict[str, Any]) -> None:
        self.region = region
        self.info = info
        self.arn = str(info["ClusterArn"])
        self.name = str(info.get("ClusterName", self.arn))
        self.notices: list[Notice] = []

    def read(self) -> DescribedCluster:
        """Fetch the cluster's resources and bootstrap addresses."""
        provisioned = self.info.get("Provisioned") or {}
        resources = [cluster(self.info, self._keys(provisioned))]
        resources += self._network(provisioned)
        resources += self._configuration(provisioned)
        resources += self._secrets(provisioned)
        resources += self._policy()
        resources += self._topics()
        resources += self._watched()
        stack = Stack(
            f"{self.region.name}",
            logical_origin(self.name),
            tuple(resources),
            partial="; ".join(notice.message for notice in self.notices),
        )
        return DescribedCluster(
            self.name, self.region.name, stack, tuple(self.notices), self._bootstrap()
        )

    def _try(self, fetch: Callable[[], Any], lost: str) -> Any:
        """Return the result of `fetch`; on failure, record a notice and return None."""
        try:
            return fetch()
        except Refused as refused:
            self.notices.append(_notice(refused, f"{self.name}: {lost}"))
            return None

    def _keys(self, provisioned: dict[str, Any]) -> dict[str, str]:
        """Return the manager of the disk encryption key: the API also reports AWS's default key."""
        held = (provisioned.get("EncryptionInfo") or {}).get("EncryptionAtRest") or {}
        key = held.get("DataVolumeKMSKeyId")
        if not key:
            return {}
        lost = "the key that encrypts its disks is unknown"
        answer = self._try(lambda: self.region.fetch("key", KeyId=key), lost)
        return {key: answer["KeyMetadata"].get("KeyManager", "")} if answer else {}

    def _network(self, provisioned: dict[str, Any]) -> Iterable[Resource]:
        group = provisioned.get("BrokerNodeGroupInfo") or {}
        subnets, groups = group.get("ClientSubnets") or [], group.get("SecurityGroups") or []
        for network in (self.info.get("Serverless") or {}).get("VpcConfigs") or ():
            subnets = [*subnets, *(network.get("SubnetIds") or ())]
            groups = [*groups, *(network.get("SecurityGroupIds") or ())]
        resources: list[Resource] = []
        if subnets:
            lost = "the zones of its subnets are unknown"
            answer = self._try(lambda: self.region.pages("subnets", SubnetIds=subnets), lost)
            resources += [
                api.subnet(subnet, self._place(subnet, "SubnetId")) for subnet in answer or ()
            ]
        if groups:
            lost = "the rules of its security groups are unknown"
            answer = self._try(lambda: self.region.pages("groups", GroupIds=groups), lost)
            resources += [
                api.security_group(item, self._place(item, "GroupId")) for item in answer or ()
            ]
        return resources

    def _configuration(self, provisioned: dict[str, Any]) -> Iterable[Resource]:
        software = provisioned.get("CurrentBrokerSoftwareInfo") or {}
        arn, revision = software.get("ConfigurationArn"), software.get("ConfigurationRevision")
        if not arn:
            return ()
        answer = self._try(
            lambda: self.region.fetch("configuration", Arn=arn, Revision=revision),
            "its broker settings are unknown",
        )
        if answer is None:
            return ()
        name = arn.split("/")[1] if "/" in arn else arn
        described = {"Arn": arn, "Name": name}
        return (api.configuration(described, answer, logical_origin(f"configuration {name}")),)

    def _secrets(self, provisioned: dict[str, Any]) -> Iterable[Resource]:
        sasl = (provisioned.get("ClientAuthentication") or {}).get("Sasl") or {}
        if not (sasl.get("Scram") or {}).get("Enabled"):
            return ()
        listed = self._try(
            lambda: self.region.pages("secrets", ClusterArn=self.arn),
            "its users are unknown",
        )
        if listed is None:
            return ()
        lost = "the key of a secret is unknown"
        described = [
            self._try(lambda arn=arn: self.region.fetch("secret", SecretId=arn), lost)  # type: ignore[misc]
            for arn in listed
        ]
        held = [
            api.secret(secret, self._place(secret, "Name"))
            for secret in described
            if secret is not None
        ]
        return [api.scram_secrets(self.arn, listed, logical_origin(self.name)), *held]

    def _policy(self) -> Iterable[Resource]:
        try:
            answer = self.region.fetch("policy", ClusterArn=self.arn)
        except Refused as refused:
            if "NotFound" not in refused.reason:
                lost = f"{self.name}: the accounts that can connect are unknown"
                self.notices.append(_notice(refused, lost))
            return ()
        return (api.cluster_policy(self.arn, answer, logical_origin(f"policy of {self.name}")),)

    def _topics(self) -> Iterable[Resource]:
        lost = "its topics are unknown"
        listed = self._try(lambda: self.region.pages("topics", ClusterArn=self.arn), lost) or ()
        with ThreadPoolExecutor(TOPICS_AT_ONCE) as pool:
            return list(pool.map(self._topic, listed))

    def _topic(self, seen: dict[str, Any]) -> Resource:
        """Fetch a topic's settings, marking the resource as partial on failure."""
        name = str(seen.get("TopicName", ""))
        here = logical_origin(f"topic {name}")
        try:
            seen = self.region.fetch("topic", ClusterArn=self.arn, TopicName=name)
        except Refused as refused:
            return replace(api.topic(self.arn, seen, here), partial=str(refused))
        return api.topic(self.arn, seen, here)

    def _watched(self) -> Iterable[Resource]:
        alarms = self._try(lambda: _alarms(self.region), "its alarms are unknown")
        scaling = self._try(self._scaling, "storage auto scaling is unknown")
        return [*(alarms or ()), *(scaling or ())]

    def _scaling(self) -> list[Resource]:
        def for_cluster(call: str) -> list[Any]:
            answers = self.region.pages(call, ServiceNamespace="kafka")
            return [answer for answer in answers if answer.get("ResourceId") == self.arn]

        here = logical_origin(self.arn)
        targets = [api.scalable_target(answer, here) for answer in for_cluster("targets")]
        policies = for_cluster("policies") if targets else []
        return [*targets, *(api.scaling_policy(answer, here) for answer in policies)]

    def _place(self, answer: dict[str, Any], name: str) -> Origin:
        return logical_origin(str(answer.get(name, "")))

    def _bootstrap(self) -> dict[str, str]:
        answer = self._try(
            lambda: self.region.fetch("brokers", ClusterArn=self.arn),
            "its broker addresses are unknown",
        )
        return {
            name: text
            for name, text in (answer or {}).items()
            if name.startswith("BootstrapBrokerString") and isinstance(text, str)
        }


def _alarms(region: Region) -> list[Resource]:
    """Fetch the alarms on Kafka metrics and all composite alarms."""
    single = region.pages("alarms", AlarmTypes=["MetricAlarm"])
    composite = region.pages("composite alarms", AlarmTypes=["CompositeAlarm"])
    watching = [alarm for alarm in single if _KAFKA.search(str(alarm))]
    alarms = [
        api.alarm(alarm, logical_origin(f"alarm {alarm.get('AlarmName')}")) for alarm in watching
    ]
    return [*alarms, *map(composite_alarm, composite)]


NO_GUARD = (
    "AWS has no deletion protection for MSK; `prevent_destroy` in Terraform is not visible here"
)
_KAFKA = regex(r"(?i)AWS/(Kafka|MSK)\b")


def logical_origin(owner: str) -> Origin:
    """Return the logical origin of an AWS resource."""
    return Origin("", None, owner)


def cluster(info: dict[str, Any], keys: dict[str, str]) -> Resource:
    """Convert a DescribeClusterV2 response; `keys` maps KMS keys to their managers."""
    resource = aws_responses.cluster(info, logical_origin(str(info.get("ClusterName", ""))), keys)
    resource.guards["prevent_destroy"] = unknown(NO_GUARD, resource.anchor)
    return resource


def composite_alarm(answer: dict[str, Any]) -> Resource:
    """Convert a CloudWatch composite alarm to a resource with only its name and rule."""
    name = str(answer.get("AlarmName", ""))
    here = logical_origin(f"alarm {name}")
    rule = str(answer.get("AlarmRule", ""))
    arguments = {"alarm_name": Value(name, (here,)), "alarm_rule": Value(rule, (here,))}
    return Resource("aws_cloudwatch_composite_alarm", name, here, arguments)
