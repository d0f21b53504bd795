"""The destinations of a client's bootstrap addresses."""

from __future__ import annotations

from kafkalint.core.record import Record
from kafkalint.core.values import Value


class BootstrapService(Record):
    """The bootstrap Service of a Strimzi cluster, as one client addresses it.

    Attributes:
        omitted_namespace: The cluster's namespace, if the host name needs it and omits it.
        ports: The ports of the Service.
        missing_security: "TLS" or the authentication type that the listener requires and the client
            certainly does not use.
    """

    host: Value[str]
    port: int
    omitted_namespace: str
    ports: tuple[int, ...]
    missing_security: str

    @property
    def is_usable(self) -> bool:
        """Whether the client may be able to connect."""
        return self.port in self.ports and not (self.omitted_namespace or self.missing_security)


class Routes(Record):
    """The destinations of a client that are not nodes of its cluster in the model.

    Attributes:
        mixed_brokers: The brokers of each address list that spans several clusters.
    """

    mixed_brokers: tuple[Value[tuple[str, ...]], ...] = ()
    service: BootstrapService | None = None
