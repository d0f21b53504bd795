"""AWS sessions and read-only API calls, with pagination and error classification."""

import json
import logging
import threading
import time
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from kafkalint.core import log
from kafkalint.core.phrases import Reason, phrase, verbatim
from kafkalint.core.unknown_reasons import because
from kafkalint.network.aws.credentials import AwsProblem, checked_set_up, known_problem
from kafkalint.readers.live.permissions import IAM_ACTIONS, IAM_CONNECT

__all__ = ["CALLS", "AwsProblem", "ClientOf", "Refused", "Region", "Session", "policy"]

_logger = logging.getLogger(__name__)

_CONNECT_SECONDS = 3
_READ_SECONDS = 15
_CALL_SECONDS = 60
_ATTEMPTS = 8
_DENIED = ("AccessDenied", "UnauthorizedOperation", "NotAuthorized", "Forbidden")
_NO_CREDENTIALS = frozenset(
    {
        "UnrecognizedClientException",
        "InvalidClientTokenId",
        "InvalidSignatureException",
        "SignatureDoesNotMatch",
        "ExpiredToken",
        "ExpiredTokenException",
        "InvalidAccessKeyId",
        "AuthFailure",
    }
)
_THROTTLED = ("Throttling", "TooManyRequests", "RequestLimitExceeded")

type ClientOf = Callable[[str, str], Any]
"""The client of a service ("kafka") in a region."""


class Refused(Exception):
    """One call was refused; `action` is the permission that it needs ("kafka:ListNodes")."""

    def __init__(self, action: str, reason: Reason, is_permission: bool, remedy: str = "") -> None:
        self.text = because(verbatim(action), reason)
        super().__init__(self.text)
        self.action = action
        self.reason = reason
        self.is_permission = is_permission
        self.remedy = remedy


class Call(NamedTuple):
    """An operation: service, botocore's name of it, the list in its answer, and its permission."""

    service: str
    operation: str
    member: str = ""
    permission: str = ""

    @property
    def action(self) -> str:
        """The IAM action, such as "kafka:ListClustersV2"."""
        if self.permission:
            return self.permission
        words = "".join(part.capitalize() for part in self.operation.split("_"))
        return f"{self.service}:{words}"


CALLS = {
    "clusters": Call("kafka", "list_clusters_v2", "ClusterInfoList"),
    "cluster": Call("kafka", "describe_cluster_v2"),
    "configuration": Call("kafka", "describe_configuration_revision"),
    "brokers": Call("kafka", "get_bootstrap_brokers"),
    "secrets": Call("kafka", "list_scram_secrets", "SecretArnList"),
    "policy": Call("kafka", "get_cluster_policy"),
    "topics": Call("kafka", "list_topics", "Topics"),
    "topic": Call("kafka", "describe_topic"),
    "secret": Call("secretsmanager", "describe_secret"),
    "key": Call("kms", "describe_key"),
    "subnets": Call("ec2", "describe_subnets", "Subnets"),
    "groups": Call("ec2", "describe_security_groups", "SecurityGroups"),
    "regions": Call("ec2", "describe_regions", "Regions"),
    "alarms": Call("cloudwatch", "describe_alarms", "MetricAlarms"),
    "composite alarms": Call("cloudwatch", "describe_alarms", "CompositeAlarms"),
    "metrics": Call("cloudwatch", "list_metrics", "Metrics"),
    "metric data": Call("cloudwatch", "get_metric_data", "MetricDataResults"),
    "targets": Call("application-autoscaling", "describe_scalable_targets", "ScalableTargets"),
    "policies": Call("application-autoscaling", "describe_scaling_policies", "ScalingPolicies"),
}
"""All API calls of an audit; the minimal IAM policy is derived from them."""


class Region:
    """Runs the calls of `CALLS` in one region."""

    def __init__(self, name: str, client_of: ClientOf) -> None:
        self.name = name
        self._client_of = client_of
        self._clients: dict[str, Any] = {}

    def fetch(self, name: str, **arguments: Any) -> dict[str, Any]:
        """Return the response of one call. Raises Refused or AwsProblem."""
        call = CALLS[name]

        def read() -> Any:
            return getattr(self._client(call.service), call.operation)(**arguments)

        answer: dict[str, Any] = _checked_call(call, self.name, read)
        return answer

    def pages(self, name: str, **arguments: Any) -> list[Any]:
        """Return the items of all response pages. Raises Refused or AwsProblem."""
        call = CALLS[name]

        def read() -> list[Any]:
            client = self._client(call.service)
            if not client.can_paginate(call.operation):
                return list(getattr(client, call.operation)(**arguments).get(call.member, ()))
            pages = client.get_paginator(call.operation).paginate(**arguments)
            return [item for page in pages for item in page.get(call.member, ())]

        items: list[Any] = _checked_call(call, self.name, read)
        return items

    def _client(self, service: str) -> Any:
        if service not in self._clients:
            self._clients[service] = self._client_of(service, self.name)
        return self._clients[service]


def _checked_call(call: Call, region: str, fetch: Callable[[], Any]) -> Any:
    """Return the result of `fetch`. Raises Refused or AwsProblem."""
    from botocore import exceptions

    try:
        with log.timed(_logger, f"request {call.action} to AWS {region}".rstrip()):
            return fetch()
    except exceptions.ClientError as problem:
        raise _classify_error(call, problem) from None
    except (exceptions.BotoCoreError, OSError) as problem:
        refused = Refused(call.action, verbatim(_short(problem)), False)
        raise known_problem(problem) or refused from None
    except Exception as error:  # Signing a request may run the `credential_process` again.
        if set_up_problem := known_problem(error):
            raise set_up_problem from None
        raise


def _classify_error(call: Call, problem: Any) -> Refused:
    error = problem.response.get("Error", {})
    code = str(error.get("Code", ""))
    message = str(error.get("Message", ""))
    if code in _NO_CREDENTIALS:
        # Other regions may accept them: an opt-in region rejects tokens of STS's global endpoint.
        reason = phrase("aws.credentials-rejected", code=code)
        remedy = "Check AWS_PROFILE and the region, or run `aws login` or `aws sso login` again."
        return Refused(call.action, reason, False, remedy)
    if any(word in code for word in _DENIED):
        return Refused(call.action, phrase("aws.permission-missing"), True)
    if any(word in code for word in _THROTTLED):
        return Refused(call.action, phrase("aws.throttled", code=code), False)
    return Refused(call.action, verbatim(f"{code}: {message}".rstrip(": ")), False)


def _short(problem: BaseException) -> str:
    return str(problem).splitlines()[0] if str(problem) else type(problem).__name__


def _actions() -> Iterator[str]:
    """Yield the IAM actions that a complete audit needs."""
    yield from sorted({call.action for call in CALLS.values()})
    yield IAM_CONNECT
    yield from IAM_ACTIONS.values()


def policy() -> str:
    """Return the minimal IAM policy as JSON. It grants no writes, records or secret values."""
    return json.dumps(
        {
            "Version": "2012-10-17",
            "Statement": [
                {
                    "Sid": "KafkalintAudit",
                    "Effect": "Allow",
                    "Action": list(_actions()),
                    "Resource": "*",
                }
            ],
        },
        indent=2,
    )


class Session:
    """An AWS session, which assumes `role` with the profile's credentials, through STS in `region`.

    `seconds` is the time limit for one call with its retries.

    Raises AwsProblem if the profile cannot be loaded or the role cannot be assumed.
    """

    def __init__(
        self,
        profile: str = "",
        role: str = "",
        region: str = "",
        name: str = "",
        seconds: float = _CALL_SECONDS,
    ) -> None:
        import boto3

        self._seconds = seconds
        self._lock = threading.Lock()
        with checked_set_up():
            self._session = boto3.session.Session(profile_name=profile or None)
        if role:
            keys = self._assume(role, region or self.region, name or "kafkalint")
            self._session = boto3.session.Session(
                keys["AccessKeyId"],
                keys["SecretAccessKey"],
                keys["SessionToken"],
                self.region or None,
                profile_name=profile or None,
            )

    def _assume(self, role: str, region: str, name: str) -> Any:
        def request() -> Any:
            return self.client_of("sts", region).assume_role(RoleArn=role, RoleSessionName=name)

        try:
            return _checked_call(Call("sts", "assume_role"), region, request)["Credentials"]
        except Refused as refused:
            remedy = "Check the role's trust policy, and that the caller may assume it."
            raise AwsProblem(
                phrase("aws.cannot-assume-role", role=role, reason=refused.text),
                remedy=refused.remedy or remedy,
            ) from None

    @property
    def credentials(self) -> Any:
        """The loaded botocore credentials, or None. Raises AwsProblem."""
        with checked_set_up():
            credentials = self._session.get_credentials()
            if credentials is not None:
                credentials.get_frozen_credentials()  # Roles and sessions load on first use.
        return credentials

    @property
    def region(self) -> str:
        """The region from the profile or the environment, or ""."""
        return str(self._session.region_name or "")

    @property
    def client_of(self) -> ClientOf:
        """A factory for clients with timeouts and adaptive retries."""
        from botocore.config import Config
        from botocore.exceptions import NoCredentialsError

        scale = max(1, self._seconds / _CALL_SECONDS)
        config = Config(
            connect_timeout=min(_CONNECT_SECONDS * scale, self._seconds),
            read_timeout=min(_READ_SECONDS * scale, self._seconds),
            retries={"max_attempts": _ATTEMPTS, "mode": "adaptive"},
            user_agent_extra="kafkalint",
        )

        session: Any = self._session  # the type stubs require literal service names

        def make(service: str, region: str) -> Any:
            with self._lock, checked_set_up():  # A boto3 session is not thread-safe.
                client = session.client(service, region_name=region or None, config=config)
                if self.credentials is None:
                    raise NoCredentialsError
            client.meta.events.register("request-created", self._check_deadline)
            return client

        return make

    def _check_deadline(self, request: Any, **_: Any) -> None:
        # botocore limits only the number of attempts, which share the context.
        now = time.monotonic()
        if now >= request.context.setdefault("kafkalint_deadline", now + self._seconds):
            raise TimeoutError("the time limit was reached (--timeout)")
