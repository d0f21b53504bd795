"""A fake AWS account: real boto3 clients that return prepared responses without a network.

Each response is validated against botocore's model of the service, so a test cannot rely on a
response that AWS could not send.
"""

from collections.abc import Callable, Mapping
from types import SimpleNamespace
from typing import Any

import boto3
from botocore.exceptions import ClientError
from botocore.stub import validate_parameters

from kafkalint.core.errors import InputError
from kafkalint.core.phrases import verbatim
from kafkalint.network.client.connection_settings import Settings
from kafkalint.readers.live.snapshot import Snapshot

type Answer = Mapping[str, Any] | Exception | Callable[[dict[str, Any]], Mapping[str, Any]]

NOT_FOUND_CODES = {"kafka": "NotFoundException"}


def client_error(
    code: str = "AccessDeniedException", message: str = "not authorized"
) -> ClientError:
    """Return the error that boto3 raises when AWS rejects a request."""
    return ClientError({"Error": {"Code": code, "Message": message}}, "Operation")


def unreachable_brokers(settings: Settings) -> Snapshot:
    """Raise the error for brokers that cannot be reached, instead of taking a snapshot."""
    raise InputError(verbatim(f"{settings.bootstrap[0]}: no answer"))


def security_groups(port: int, cidr: str) -> dict[str, Any]:
    """Return a DescribeSecurityGroups response in which "sg-1" opens `port` to `cidr`."""
    rule = {
        "IpProtocol": "tcp",
        "FromPort": port,
        "ToPort": port,
        "IpRanges": [{"CidrIp": cidr}],
    }
    group = {"GroupId": "sg-1", "GroupName": "kafka", "IpPermissions": [rule]}
    return {"SecurityGroups": [group]}


class FakeAccount:
    """A fake AWS session, which returns the same responses in every region.

    Attributes:
        region: The region that the user chose.
        answers: The responses by service and operation, such as ("kafka", "ListClustersV2").
        requests: The region, service and operation of each request, in order.
    """

    def __init__(self, region: str, answers: Mapping[tuple[str, str], Answer]) -> None:
        self.region = region
        self.answers = dict(answers)
        self.requests: list[tuple[str, str, str]] = []

    def client_of(self, service: str, region: str) -> Any:
        client = boto3.client(
            service,
            region_name=region,
            aws_access_key_id="AKIAEXAMPLE",
            aws_secret_access_key="kept-out-of-every-report",
        )
        client.meta.events.register(
            "before-call", lambda model, params, **_: self._answer(service, region, model, params)
        )
        return client

    def _answer(
        self, service: str, region: str, model: Any, params: dict[str, Any]
    ) -> tuple[Any, dict[str, Any]]:
        self.requests.append((region, service, model.name))
        answer = self.answers.get((service, model.name))
        if answer is None:
            raise client_error(
                NOT_FOUND_CODES.get(service, "AccessDenied"), f"no answer for {model.name}"
            )
        if isinstance(answer, Exception):
            raise answer
        response = dict(answer(params) if callable(answer) else answer)
        validate_parameters(response, model.output_shape)
        return SimpleNamespace(status_code=200), response
