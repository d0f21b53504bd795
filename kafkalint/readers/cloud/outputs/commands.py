"""The `kafkalint live` command for a cluster of outputs, without any sensitive text."""

import json
from collections.abc import Sequence

from kafkalint.core.regex import regex
from kafkalint.readers.cloud.outputs import resources
from kafkalint.readers.cloud.outputs.addresses import BrokerAddress
from kafkalint.readers.cloud.outputs.identification import HOSTS, Identified, Kind, Mention
from kafkalint.readers.cloud.outputs.names import Names
from kafkalint.readers.cloud.outputs.precedence import AUTHENTICATION
from kafkalint.readers.cloud.outputs.vocabulary import Meaning

_REST_PORT = 443
_ONLY_TARGETS = regex(r"arn:[\w:/-]+|(?:(?:\w+://)?[\w.-]++:\d++,?)+")
_OUTPUT_NAME = regex(r"(?a)\w[\w-]*")
_CLIENT_SETTINGS = "--command-config client.properties"


def for_managed(cluster: Identified) -> str:
    """Return the command for an MSK or Confluent Cloud cluster."""
    if arn := _shell_word(cluster.of_kind(Kind.ARN)):
        return f"kafkalint live --msk {arn}"
    hosts = [host for host in cluster.of_kind(*HOSTS) if host.port not in (0, _REST_PORT)]
    msk_hosts = cluster.of_kind(Kind.MSK_HOST)
    if plaintext := [host for host in msk_hosts if host.port in resources.PLAINTEXT_PORTS]:
        return _with_bootstrap(plaintext)
    if hosts or cluster.first.kind is Kind.CONFLUENT_HOST:
        return f"{_with_bootstrap(hosts)} {_CLIENT_SETTINGS}"
    return "kafkalint live --msk ARN"


def for_self_managed(addresses: Sequence[BrokerAddress], names: Names) -> str:
    """Return the command for a self-managed cluster."""
    brokers = [address for address in addresses if address.is_certain and address.host]
    if names.on(Meaning.TLS, *AUTHENTICATION):
        return f"{_with_bootstrap(brokers)} {_CLIENT_SETTINGS}"
    return _with_bootstrap(brokers)


def _with_bootstrap(targets: Sequence[Mention | BrokerAddress]) -> str:
    return f"kafkalint live --bootstrap {_shell_word(targets) or 'HOST:PORT'}"


def _shell_word(targets: Sequence[Mention | BrokerAddress]) -> str:
    """Return an ARN or address, a command substitution if all are sensitive, or ""."""
    for target in targets:
        if not target.value.sensitive:
            return target.text
    for target in sorted(targets, key=lambda target: len(target.path)):
        name, *steps = target.path
        spelled = "".join(f".{step}" if isinstance(step, str) else f"[{step}]" for step in steps)
        has_hidden_key = target.value.origins[0].logical != f"{name}{spelled}"
        if has_hidden_key or not _OUTPUT_NAME.fullmatch(str(name)):
            continue
        if not _ONLY_TARGETS.fullmatch(str(target.value.data)):
            continue
        if not steps:
            return f"$(terraform output -raw {name})"
        query = "".join(json.dumps([step]) for step in steps)
        return f"$(terraform output -json {name} | jq -r '.{query}')"
    return ""
