"""The resources of one MSK cluster, as the APIs of AWS describe them."""

from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from typing import Any, NamedTuple

from kafkalint.core.notices import Notice, NoticeKind
from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase, verbatim
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import Origin, unknown
from kafkalint.core.visible import visible
from kafkalint.interpreters.stacks.resource import Resource, Stack
from kafkalint.knowledge import versions
from kafkalint.knowledge.platforms import MSK_UNUSABLE_STATES, platform
from kafkalint.network.aws.calls import Refused, Region
from kafkalint.readers.cloud import aws_responses
from kafkalint.readers.cloud import aws_responses as api

TOPICS_AT_ONCE = 8
_TOPIC_API_SINCE = (3, 6)

NO_GUARD = phrase("aws.no-deletion-protection")
_KAFKA = regex(r"(?i)AWS/(Kafka|MSK)\b")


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


def refusal_notice(refused: Refused, consequence: Reason) -> Notice:
    """Return the notice for a call that AWS rejected, with its consequence for the audit."""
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
            self.notices.append(refusal_notice(refused, because(verbatim(self.name), lost)))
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
                self.notices.append(refusal_notice(refused, lost))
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
            notice = refusal_notice(refused, because(verbatim(self.name), lost))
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
        return Topics(resources, (refusal_notice(refusals[0], because(verbatim(self.name), lost)),))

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
