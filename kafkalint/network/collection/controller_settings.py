"""Requests for the settings of dedicated controllers (KIP-919, Kafka 3.7).

Kafka's tools discover the controllers with DescribeCluster, for which a controller demands Alter on
the cluster (ControllerApis.handleDescribeCluster, as of 4.4). A read-only user lacks that, so the
IDs and addresses come from the brokers instead, and DescribeConfigs is the only request.
"""

from collections.abc import Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from itertools import islice

import kafka.errors as kafka_errors
from msgspec.structs import replace

from kafkalint.model.addresses import QUORUM_KEYS, voters
from kafkalint.network import connection
from kafkalint.network.client.address_policy import MAX_UNCONFIRMED, THREADS, is_link_local
from kafkalint.network.client.connection_settings import Settings
from kafkalint.network.client.single_connection import Address
from kafkalint.network.collection import BROKER, configs_request, described_setting
from kafkalint.network.connection_problems import ConnectionProblem
from kafkalint.network.credential_redaction import redact_error
from kafkalint.network.read_only_client import check, refusal
from kafkalint.readers.live.model.liveness import listed_voters, voter_ids
from kafkalint.readers.live.snapshot import (
    Config,
    Controllers,
    QuorumMember,
    Refusal,
    Snapshot,
    storable,
)

type _Configs = Mapping[str, Config]


@dataclass(frozen=True)
class _Target:
    """An address to ask, and the IDs that the controller there may have."""

    address: Address
    ids: Sequence[int]
    is_advertised: bool

    @property
    def scope(self) -> str:
        """Its name in a refusal."""
        if self.is_advertised:
            return f"controller {self.ids[0]}"
        return f"controller at {self.address}"


def fetch_controllers(settings: Settings, cluster: Snapshot, seconds: float) -> Snapshot:
    """Fetch the settings of the voters that are not brokers.

    Args:
        settings: The addresses of some controllers, and the credentials for all of them.
        cluster: The brokers with their settings, and the quorum.
        seconds: The time limit for one controller.
    """
    ids = list(islice(sorted(voter_ids(cluster)), MAX_UNCONFIRMED))
    if not ids:
        error = "the brokers report no KRaft quorum, so the IDs of the controllers are unknown"
        failure = Refusal("Connect", "controllers", "unavailable", error)
        return Snapshot(controllers=Controllers(refusals=(failure,)))

    given = [Address.of_bootstrap(text, settings) for text in settings.bootstrap]
    advertised = _advertised_addresses(cluster, settings, given)
    collector = _Collector(settings, cluster, seconds)
    collector.ask(_given_target(address, advertised, ids) for address in given)

    broker_ids = {broker.id for broker in cluster.brokers or ()}
    remaining = []
    for number in ids:
        if number in broker_ids or number in collector.configs:
            continue
        address = advertised.get(number)
        if address is None:
            collector.skip(number, "its address is unknown: add it to --bootstrap-controller")
        elif is_link_local(address, seconds) and not is_link_local(given[0], seconds):
            collector.skip(number, "it has a link-local address: not contacted")
        elif address not in given:
            remaining.append(_Target(address, [number], is_advertised=True))
    collector.ask(remaining)

    dedicated = sorted(collector.configs.keys() - broker_ids)
    configs = {number: collector.configs[number] for number in dedicated}
    return Snapshot(controllers=Controllers(configs, tuple(collector.refusals)))


def _advertised_addresses(
    cluster: Snapshot, settings: Settings, given: Sequence[Address]
) -> dict[int, Address]:
    """Return the address of each voter, on the listener of a given address if it has several."""
    addresses = {}
    for number, (host, port) in listed_voters(cluster).items():
        addresses[number] = Address(host, port).mapped(settings)

    by_listener: dict[str, dict[int, Address]] = {}
    for voter in _reported_voters(cluster):
        for endpoint in voter.endpoints:
            address = Address(endpoint.host, endpoint.port).mapped(settings)
            by_listener.setdefault(endpoint.listener, {})[voter.id] = address
    for of_listener in by_listener.values():
        if any(address in given for address in of_listener.values()):
            return addresses | of_listener
    return addresses | next(iter(by_listener.values()), {})


def _reported_voters(cluster: Snapshot) -> Sequence[QuorumMember]:
    return cluster.quorum.voters if cluster.quorum else ()


def _given_target(
    address: Address, advertised: Mapping[int, Address], ids: Sequence[int]
) -> _Target:
    for number, advertised_address in advertised.items():
        if address == advertised_address:
            return _Target(address, [number], is_advertised=True)
    return _Target(address, ids, is_advertised=False)  # such as a tunnel or a load balancer


class _Collector:
    """Collects the settings of controllers by their ID, and the failures."""

    def __init__(self, settings: Settings, cluster: Snapshot, seconds: float) -> None:
        self.configs: dict[int, dict[str, Config]] = {}
        self.refusals: list[Refusal] = []
        self._settings = settings
        self._seconds = seconds
        self._quorum_addresses = _quorum_addresses(cluster)

    def skip(self, number: int, reason: str) -> None:
        """Record why a controller is not asked."""
        self.refusals.append(Refusal("Connect", f"controller {number}", "error", reason))

    def ask(self, targets: Iterable[_Target]) -> None:
        """Ask the controllers concurrently."""
        with ThreadPoolExecutor(THREADS) as pool:
            responses = [(target, pool.submit(self._fetch, target)) for target in targets]
        for target, response in responses:
            try:
                number, configs = response.result()
            except ConnectionProblem as problem:
                self._record(Refusal("Connect", target.scope, problem.kind, problem.message))
            except Exception as error:  # malformed responses can raise any exception
                self._record(refusal("DescribeConfigs", target.scope, error))
            else:
                self.configs[number] = configs

    def _record(self, failure: Refusal) -> None:
        error = redact_error(failure.error, self._settings)
        self.refusals.append(replace(failure, error=error))

    def _fetch(self, target: _Target) -> tuple[int, dict[str, Config]]:
        """Return the ID and the settings of a controller. It rejects every ID but its own."""
        names = [str(number) for number in target.ids]
        request = configs_request(BROKER, names, include_synonyms=True)
        with connection.to_controller(self._settings, target.address, self._seconds) as wire:
            response = wire.fetch(request)

        for result in response.results:
            if result.error_code == kafka_errors.InvalidRequestError.errno:
                continue
            check(result.error_code, result.error_message)
            configs = {entry.name: described_setting(entry) for entry in result.configs}
            storable(Controllers({0: configs}))  # Otherwise it would discard the others too.
            is_of_cluster = target.is_advertised or self._shares_quorum(configs)
            if is_of_cluster and _has_controller_role(configs) and result.resource_name in names:
                return int(result.resource_name), configs
        raise ConnectionProblem(f"{target.address} is not the expected voter of this cluster")

    def _shares_quorum(self, configs: _Configs) -> bool:
        # Another cluster is likely to use the same IDs, and its cluster ID cannot be read.
        return not self._quorum_addresses.isdisjoint(_configured_addresses(configs))


def _has_controller_role(configs: _Configs) -> bool:
    roles = configs.get("process.roles", Config(None))
    return "controller" in (roles.value or "")


def _quorum_addresses(cluster: Snapshot) -> set[tuple[str, str]]:
    """Return every host and port by which the brokers know a controller."""
    addresses = set()
    for broker in cluster.brokers or ():
        addresses |= _configured_addresses(broker.configs or {})
    for voter in _reported_voters(cluster):
        addresses |= {(endpoint.host, str(endpoint.port)) for endpoint in voter.endpoints}
    return addresses


def _configured_addresses(configs: _Configs) -> set[tuple[str, str]]:
    addresses = set()
    for key in configs.keys() & QUORUM_KEYS:
        for voter in voters(configs[key].value or ""):
            addresses.add((voter.host, voter.port))
    return addresses
