"""kafkalint knows the default settings of managed Kafka platforms, and cites their sources."""

import pytest

from kafkalint.core.missing_inputs import InputKind
from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Provenance, Value, absent, known, unknown
from kafkalint.knowledge import platforms
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.knowledge.platforms import platform

NAMES = platforms.names()
EXEMPT_KEYS = {
    "custom.advertised.listeners",
    "allow.everyone.if.no.acl.found",
    "super.users",
    "fetch.max.bytes",
}


@pytest.mark.parametrize("name", NAMES)
def test_platform_with_settings_or_guarantees_has_date_and_sources(name: str) -> None:
    found = platform(name)
    if found.provides or found.defaults or found.fixed or found.keys:
        assert len(found.as_of) == len("2026-08")
        assert found.sources
    assert all(source.startswith("https://") for source in found.sources)


@pytest.mark.parametrize("name", NAMES)
def test_every_key_is_kafkas(name: str) -> None:
    found = platform(name)
    named = {
        *found.defaults,
        *found.by_zones,
        *found.tiered,
        *found.fixed,
        *found.keys,
        *found.ranges,
    }
    known_keys = kafka_settings.exists_in_any_version
    assert {key for key in named if not known_keys(key)} <= EXEMPT_KEYS


@pytest.mark.parametrize("name", NAMES)
def test_platform_record_is_consistent(name: str) -> None:
    found = platform(name)
    assert found.resource_prefix or not (found.cluster_types or found.keyword)
    assert found.family in ("", *NAMES)
    assert found.placeholders in ("", *InputKind.__members__)


def test_default_records_its_origin() -> None:
    value = platforms.settings(platform("msk"), known(3), absent())[
        "unclean.leader.election.enable"
    ]
    assert value.provenance is Provenance.PLATFORM
    assert str(value.reason) == "MSK defaults to unclean.leader.election.enable=true"


@pytest.mark.parametrize(("zones", "replicas"), [(2, "2"), (3, "3")])
def test_msk_replicates_over_its_zones(zones: int, replicas: str) -> None:
    settings = platforms.settings(platform("msk"), known(zones), absent())
    assert settings["default.replication.factor"].data == replicas


def test_unknown_zones_leave_replication_unknown() -> None:
    zones: Value[int] = unknown(verbatim("var.subnets has no value"))
    value = platforms.settings(platform("msk"), zones, absent())["default.replication.factor"]
    assert value.is_unknown
    assert "var.subnets has no value" in str(value.reason)


def test_unknown_tiering_leaves_elections_unknown() -> None:
    tiered: Value[bool] = unknown(verbatim("var.mode has no value"))
    settings = platforms.settings(platform("msk"), known(3), tiered)
    assert settings["unclean.leader.election.enable"].is_unknown


def test_express_shares_msks_dates_and_not_its_defaults() -> None:
    express = platform("msk-express")
    assert express.end_of_support == platform("msk").end_of_support
    assert express.fixed["min.insync.replicas"] == "2"
    assert "min.insync.replicas" not in express.keys
