"""The argument of `kafkalint live` is a declared cluster or a list of brokers."""

import pytest
from directories import Tree
from invocation import Cli

from kafkalint.cli.running_cluster import ConnectionOptions
from kafkalint.core.errors import InputError
from kafkalint.core.phrases import verbatim
from kafkalint.network.client.connection_settings import Settings


@pytest.fixture(autouse=True)
def attempted_addresses(tree: Tree, monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Make every connection fail, and return the list of the attempted addresses."""
    addresses: list[str] = []

    def take(self: ConnectionOptions, settings: Settings) -> None:
        addresses.extend(settings.bootstrap)
        raise InputError(verbatim("unreachable"))

    monkeypatch.setattr(ConnectionOptions, "take", take)
    return addresses


@pytest.mark.parametrize(
    ("argument", "addresses"),
    [
        ("kafka-1:9093", ["kafka-1:9093"]),
        ("kafka-1:9093, 10.0.0.2:9094", ["kafka-1:9093", "10.0.0.2:9094"]),
        ("[2001:db8::1]:9093", ["[2001:db8::1]:9093"]),
        ("PLAINTEXT://kafka-1:9093", ["kafka-1:9093"]),
    ],
)
def test_addresses_are_brokers(
    cli: Cli, attempted_addresses: list[str], argument: str, addresses: list[str]
) -> None:
    assert cli("live", argument).status == 3
    assert attempted_addresses == addresses


def test_declared_cluster_wins(tree: Tree, cli: Cli, attempted_addresses: list[str]) -> None:
    tree({".kafkalint.yaml": "clusters: {'eu:1': {live: {bootstrap: 'kafka-1:9092'}}}"})
    cli("live", "eu:1")
    cli("live", "eu:2")
    assert attempted_addresses == ["kafka-1:9092", "eu:2"]


def test_address_overrides_environment(
    cli: Cli, attempted_addresses: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("KAFKALINT_BOOTSTRAP", "other:9092")
    cli("live", "kafka-1:9092")
    assert attempted_addresses == ["kafka-1:9092"]


@pytest.mark.parametrize("option", ["--bootstrap=b:1", "--msk=eu", "--from-snapshot=a", "--all"])
def test_second_source_is_rejected(cli: Cli, option: str) -> None:
    result = cli("live", "kafka-1:9092", option)
    assert result.status == 2
    assert f"HOST:PORT and {option.partition('=')[0]} both" in result.stderr


@pytest.mark.parametrize("name", ["orders", "2001:db8::1", "me:hunter2@kafka:9092"])
def test_name_without_configuration_lists_the_alternatives(cli: Cli, name: str) -> None:
    result = cli("live", name)
    assert result.status == 2
    assert "--bootstrap HOST:PORT" in result.stderr
    assert "--msk NAME" in result.stderr
    assert name not in result.stderr


def test_stray_password_is_neither_dialled_nor_printed(
    cli: Cli, attempted_addresses: list[str]
) -> None:
    result = cli("live", "-X", "sasl.password", "hunter:22")
    assert result.status == 2
    assert not attempted_addresses
    assert "hunter" not in result.stderr
