"""Messages and advice for connection failures."""

import errno
import re
import ssl
from collections.abc import Collection
from itertools import count
from typing import Literal

from kafkalint.core.visible import visible
from kafkalint.network import offered_tls
from kafkalint.network.client.single_connection import Address, UnresolvedError
from kafkalint.readers.live.snapshot import CONNECTION_TIMEOUT

# OpenSSL's X509_V_ERR_* verification codes.
EXPIRED = 10
NOT_YET_VALID = 9
WRONG_NAME = (62, 63, 64)
_UNREACHABLE = (errno.EHOSTUNREACH, errno.ENETUNREACH, errno.ENETDOWN, errno.EHOSTDOWN)
_LABEL = r"[a-z0-9][a-z0-9-]*"
_HOST = re.compile(r"\w[\w.-]*", re.ASCII)
_KUBERNETES_HOST = re.compile(rf"(?:({_LABEL})\.)?({_LABEL})\.({_LABEL})\.svc(?:\..*)?")
_FIRST_LOCAL_PORT = 19092


type ConnectionFailure = Literal["timeout", "unavailable", "error"]


class ConnectionProblem(Exception):
    """A connection failure with advice; `kind` is as in `snapshot.Refusal`.

    The message is escaped to one line, so that server text cannot pose as advice.
    """

    def __init__(self, message: str, remedy: str = "", kind: ConnectionFailure = "error") -> None:
        super().__init__(message)
        self.message = visible(message)
        self.remedy = remedy
        self.kind = kind


def socket_problem(address: Address, problem: OSError) -> ConnectionProblem:
    """Convert a socket error to a connection problem with advice."""
    if address.via:
        cause = socket_problem(address.via, problem)
        return ConnectionProblem(
            f"{cause.message} (--connect-to for {address})",
            "Check that the port-forward or tunnel is running.",
            cause.kind,
        )
    if isinstance(problem, UnresolvedError):
        return ConnectionProblem(
            f"cannot resolve {address.host} ({problem})",
            "Check the spelling, and that DNS on this machine knows the name.",
        )
    if isinstance(problem, ConnectionRefusedError):
        return ConnectionProblem(
            f"{address} refuses connections: nothing listens on this port",
            "Check the port, and that the broker is running and listens on this address.",
            "unavailable",
        )
    if isinstance(problem, TimeoutError):
        return ConnectionProblem(
            f"{address}: {CONNECTION_TIMEOUT}",
            "Check the address, firewalls and security groups.",
            "timeout",
        )
    if problem.errno in _UNREACHABLE:
        return ConnectionProblem(
            f"cannot reach {address}: {problem.strerror}",
            "Check routes and VPN on this machine.",
        )
    reason = problem.strerror or str(problem) or type(problem).__name__
    return ConnectionProblem(f"cannot connect to {address}: {reason}")


def no_response_problem(address: Address) -> ConnectionProblem:
    """Return the problem for a server that accepts connections but does not respond."""
    return ConnectionProblem(
        f"{address} accepts connections but does not answer",
        "Check the broker's log: it may hang or be overloaded, or another program may use this "
        "port. If it is only slow, raise --timeout, for example to 300.",
        "timeout",
    )


def certificate_problem(
    address: Address, seconds: float, problem: ssl.SSLCertVerificationError
) -> ConnectionProblem:
    """Convert a certificate verification error to a connection problem with advice."""
    code = problem.verify_code
    certificate = next(iter(offered_tls.chain(address, seconds) or ()), None)
    if code in WRONG_NAME or "ostname mismatch" in str(problem):
        names = (
            f": it is valid for {', '.join(certificate.names or (certificate.subject,))}"
            if certificate
            else ""
        )
        tunnel = (
            f" Check that {address.via} leads to this broker."
            if address.via
            else f" Through a port-forward, add --connect-to ADVERTISED_HOST:PORT={address}."
        )
        return ConnectionProblem(
            f"the certificate of {address} is not valid for {address.host}{names}",
            f"Check that {address} is your broker: another server may be impersonating it. If it "
            f"is, reissue its certificate for {address.host}.{tunnel}",
        )
    if code == EXPIRED:
        ended = f" on {certificate.not_after[:10]}" if certificate else ""
        return ConnectionProblem(
            f"the certificate of {address}, or one in its chain, has expired{ended}",
            "Renew it. If it should still be valid, check this machine's clock.",
        )
    if code == NOT_YET_VALID:
        return ConnectionProblem(
            f"the certificate of {address} is not valid yet", "Check this machine's clock."
        )
    issuer = f", signed by {certificate.issuer}," if certificate else ""
    return ConnectionProblem(
        f"the certificate of {address}{issuer} is not trusted: {problem.verify_message}",
        "Add the certificate of your CA to ssl.truststore.location (PEM, PKCS12 or JKS) or "
        "ssl.ca.location. Get it from the CA's operators, not from this connection.",
    )


def forwarding_advice(advertised: Collection[Address]) -> str:
    """Return the commands and options that reach brokers from outside their network."""
    taken = {address.via.port for address in advertised if address.via}
    ports = (port for port in count(_FIRST_LOCAL_PORT) if port not in taken)
    commands = []
    options = []
    namespace = ""
    # Servers choose these names, and users paste the commands into a shell.
    for address in sorted({address for address in advertised if _HOST.fullmatch(address.host)}):
        local = address.via or Address("localhost", next(ports))
        options.append(f"--connect-to {address}={local}")
        if match := _KUBERNETES_HOST.fullmatch(address.host):
            pod, service, namespace = match.groups()
            resource = f"pod/{pod}" if pod else f"service/{service}"
            commands.append(
                f"  kubectl port-forward -n {namespace} {resource} {local.port}:{address.port} &"
            )
    lines = ["Check advertised.listeners, and run kafkalint on a machine where clients run."]
    if options:
        how = "" if len(commands) == len(options) else " (kubectl port-forward, ssh -L)"
        lines += [f"Or forward a local port to each broker{how}", *commands, "and add the options"]
        lines.append("  " + " \\\n    ".join(options))
    if namespace:
        kinds = "kafka,kafkanodepool,kafkatopic,kafkauser"
        lines += [
            "To check only the configuration (without Strimzi, get statefulset,configmap):",
            f"  kubectl get {kinds} -n {namespace} -o yaml | kafkalint check -",
        ]
    return "\n  ".join(lines)
