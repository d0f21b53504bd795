"""Standard AWS credential and region resolution."""

from __future__ import annotations

from typing import Any

from kafkalint.readers.live.aws.calls import (
    ATTEMPTS,
    CONNECT_SECONDS,
    READ_SECONDS,
    AwsProblem,
    ClientOf,
)


class Session:
    """An AWS session. Raises AwsProblem if the profile does not exist."""

    def __init__(self, profile: str = "") -> None:
        import boto3
        from botocore import exceptions

        try:
            self._session = boto3.session.Session(profile_name=profile or None)
        except exceptions.ProfileNotFound:
            known = ", ".join(boto3.session.Session().available_profiles) or "none"
            raise AwsProblem(
                f"AWS profile '{profile}' does not exist", remedy=f"Available profiles: {known}"
            ) from None

    @property
    def region(self) -> str:
        """The region from the profile or the environment, or ""."""
        return str(self._session.region_name or "")

    @property
    def client_of(self) -> ClientOf:
        """A factory for clients with timeouts and adaptive retries."""
        from botocore.config import Config

        config = Config(
            connect_timeout=CONNECT_SECONDS,
            read_timeout=READ_SECONDS,
            retries={"max_attempts": ATTEMPTS, "mode": "adaptive"},
            user_agent_extra="kafkalint",
        )

        session: Any = self._session  # the type stubs require literal service names

        def make(service: str, region: str) -> Any:
            return session.client(service, region_name=region, config=config)

        return make
