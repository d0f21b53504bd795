"""Checks of broker settings with invalid values, or with unknown, removed or deprecated keys."""

import pytest
from model_builders import cluster, kafka

from kafkalint.checks import CheckResult
from kafkalint.checks.settings.keys import (
    deprecated_key,
    is_unknown_key,
    may_be_read_elsewhere,
    missing_in_version,
    nearest_key,
    successor,
    unknown_key,
)
from kafkalint.checks.settings.validity import (
    invalid_settings,
    is_harmless_leftover,
    is_of_minor_importance,
)
from kafkalint.checks.settings.values import invalid_value
from kafkalint.core.phrases import NO_REASON, Reason, phrase, verbatim
from kafkalint.core.values import Origin, Provenance, Span, Value, unknown
from kafkalint.engine.expression.builtin_functions import show
from kafkalint.model import Node, Setting
from kafkalint.model.facts.nodes import possible_versions


def node(version: str = "4.1", incomplete_reason: Reason = NO_REASON, **settings: str) -> Node:
    roles = {} if "zookeeper__connect" in settings else {"process__roles": "broker"}
    broker = kafka("kafka", version, incomplete_reason, **roles, **settings)
    cluster(broker)
    return broker


def setting(
    version: str = "4.1", incomplete_reason: Reason = NO_REASON, **settings: str
) -> Setting:
    """Build a node with all of `settings`, and return the `Setting` for the first one."""
    broker = node(version, incomplete_reason, **settings)
    key = next(iter(settings)).replace("__", ".")
    return Setting(key, broker.settings[key].origins[0], node=broker, value=broker.settings[key])


class TestSettingSelection:
    def test_valid_settings_are_skipped(self) -> None:
        plain = {"num__partitions": "3", "log__retention__hours": "168", "broker__rack": "a"}
        assert invalid_settings(node(**plain)) == ()

    def test_invalid_unknown_and_obsolete_settings_are_selected(self) -> None:
        invalid = {
            "num__partitions": "three",
            "min__insync__replica": "2",
            "log__message__format__version": "2.8",
            "log__cleaner__enable": "true",
            "retention__ms": "1",
            "confluent__license": "x",
            "log__retention__ms": "0",
        }
        found = [one.key for one in invalid_settings(node(**invalid))]
        assert found == [
            "num.partitions",
            "min.insync.replica",
            "log.message.format.version",
            "log.cleaner.enable",
            "retention.ms",
            "log.retention.ms",
        ]

    def test_image_generated_settings_are_skipped(self) -> None:
        broker = node(num__partitions="three")
        value = broker.settings["num.partitions"]
        broker.settings["num.partitions"] = Value("three", value.origins, Provenance.IMAGE)
        assert invalid_settings(broker) == ()

    def test_undisclosed_platform_settings_are_not_explicit(self) -> None:
        broker = node()
        broker.settings["num.partitions"] = unknown(verbatim("nobody documents it"), broker.anchor)
        reason = phrase("default.by-zones", platform="MSK", key="min.insync.replicas")
        zones = Origin("main.tf", Span(7, 1, 7, 9))
        broker.settings["min.insync.replicas"] = unknown(reason, zones)
        assert invalid_settings(broker) == ()


class TestVersions:
    def test_known_version_is_the_only_possible_version(self) -> None:
        assert possible_versions(node("3.9.1")) == ("3.9",)

    def test_zookeeper_mode_ends_with_3_9(self) -> None:
        possible = possible_versions(node("", zookeeper__connect="zk:2181"))
        assert (possible[0], possible[-1]) == ("2.8", "3.9")

    def test_unknown_kraft_version_includes_the_newest_release(self) -> None:
        assert possible_versions(node(""))[-1] == "4.4"


class TestKeysThatTheVersionDoesNotHave:
    def test_removed_key_is_reported_with_its_replacement(self) -> None:
        removed = setting(log__message__timestamp__difference__max__ms="1")
        assert missing_in_version(removed).codes == ["replaced"]
        assert missing_in_version(removed).problems[0].values["version"] == "4.0"
        assert successor(removed).startswith("log.message.timestamp.before.max.ms and")
        assert not is_harmless_leftover(removed)

    def test_removed_key_with_replacement_set(self) -> None:
        old = setting(
            "3.5",
            advertised__host__name="k1",
            advertised__listeners="PLAINTEXT://k1:9092",
        )
        assert missing_in_version(old).codes
        assert is_harmless_leftover(old)

    def test_key_from_a_newer_version(self) -> None:
        early = setting("3.5", log__message__timestamp__before__max__ms="1")
        assert missing_in_version(early).codes == ["too-new"]
        assert missing_in_version(early).problems[0].values["since"] == "3.6"
        assert successor(early) == "log.message.timestamp.difference.max.ms"

    def test_unknown_version_is_not_treated_as_too_old(self) -> None:
        assert (
            missing_in_version(setting("", log__message__timestamp__before__max__ms="1"))
            == CheckResult()
        )
        assert missing_in_version(
            setting("", log__message__timestamp__difference__max__ms="1")
        ).unknown
        assert missing_in_version(setting("", zk__connect="zk:2181")).codes

    def test_zookeeper_connect_is_not_reported_as_a_removed_key(self) -> None:
        assert missing_in_version(setting("4.1", zookeeper__connect="zk:2181")) == CheckResult()

    def test_security_settings_are_not_of_minor_importance(self) -> None:
        assert not is_of_minor_importance(setting(delegation__token__master__key="x"))
        assert not is_of_minor_importance(setting("3.9", ssl__cipher__suites="x"))
        assert is_of_minor_importance(setting(log__message__downconversion__enable="true"))


class TestDeprecatedKeys:
    def test_key_is_reported_from_the_version_that_deprecates_it(self) -> None:
        assert (
            deprecated_key(setting("4.1", log__cleaner__enable="true")).problems[0].values["since"]
            == "4.1"
        )
        assert deprecated_key(setting("4.0", log__cleaner__enable="true")) == CheckResult()

    def test_removed_key_is_not_reported_as_deprecated(self) -> None:
        assert deprecated_key(setting("4.1", log__message__format__version="3.0")) == CheckResult()

    def test_deprecated_key_with_unknown_version(self) -> None:
        result = deprecated_key(setting("", advertised__host__name="k1"))
        assert (result.problems[0].values["since"], result.problems[0].values["removed"]) == (
            "0.10",
            "3.0",
        )
        assert deprecated_key(setting("", log__cleaner__enable="true")).unknown


class TestUnknownKeys:
    def test_misspelt_key_suggests_the_intended_key(self) -> None:
        misspelt = setting(min__insync__replica="2")
        assert is_unknown_key(misspelt)
        assert may_be_read_elsewhere(misspelt).data is False
        assert unknown_key(misspelt).problems[0].values == {"intended": ["min.insync.replicas"]}

    def test_misspelt_removed_key_suggests_its_replacement(self) -> None:
        assert nearest_key(setting("4.1", advertised__hostname="k1")) == "advertised.listeners"
        assert nearest_key(setting("2.8", advertised__hostname="k1")) == "advertised.host.name"

    def test_a_clients_setting(self) -> None:
        assert unknown_key(setting(max__request__size="1")).problems[0].values["broker_keys"] == [
            "message.max.bytes"
        ]

    @pytest.mark.parametrize(
        "key", ["confluent__license", "retention__ms", "zk__connect", "cfg__listeners"]
    )
    def test_key_referenced_by_other_settings(self, key: str) -> None:
        assert not is_unknown_key(setting(**{key: "x"}))

    def test_a_plug_in_may_read_it(self) -> None:
        custom = setting(house__rules="x", authorizer__class__name="com.example.Authorizer")
        assert str(may_be_read_elsewhere(custom).reason) == (
            "the plug-in com.example.Authorizer (authorizer.class.name) may read this setting"
        )
        own = "org.apache.kafka.metadata.authorizer.StandardAuthorizer"
        assert (
            may_be_read_elsewhere(setting(house__rules="x", authorizer__class__name=own)).data
            is False
        )

    def test_unknown_key_in_a_partial_file_may_be_used_elsewhere(self) -> None:
        assert may_be_read_elsewhere(
            setting(incomplete_reason=verbatim("an overlay without its base"), house__rules="x")
        ).is_unknown


class TestValues:
    def test_reports_values_that_kafka_rejects(self) -> None:
        invalid = setting(min__insync__replicas="2 # of three")
        assert invalid_value(invalid).codes == ["trailing-comment"]
        assert invalid_value(invalid).problems[0].values["intended"] == "2"

    def test_secrets_are_not_shown(self) -> None:
        invalid = setting(offsets__topic__segment__bytes="mN4wq")
        hidden = Value("mN4wq", invalid.value.origins, sensitive=True)
        secret = Setting(invalid.key, invalid.anchor, node=invalid.node, value=hidden)
        assert "mN4wq" not in show([*invalid_value(secret).problems[0].values.values()])
        assert invalid_value(secret).problems[0].values["intended"] == ""

    def test_a_placeholder(self) -> None:
        assert invalid_value(setting(num__partitions="${PARTITIONS}")).unknown
        assert invalid_value(setting(num__partitions="to be overridden")).unknown
        assert invalid_value(setting(broker__rack="${RACK}")) == CheckResult()

    @pytest.mark.parametrize(
        ("key", "text", "is_token"),
        [
            ("broker__id", "MYID", True),
            ("num__partitions", "NUM_PARTITIONS", True),
            ("num__partitions", "three", False),
            ("num__partitions", "6X", False),
            ("log__cleanup__policy", "DELETE", False),
        ],
    )
    def test_a_word_for_a_script_to_replace(self, key: str, text: str, is_token: bool) -> None:
        assert bool(invalid_value(setting(**{key: text})).unknown) is is_token

    def test_validity_depends_on_the_version(self) -> None:
        assert invalid_value(setting("", log__segment__bytes="1000")).unknown
        assert invalid_value(setting("", log__segment__bytes="10")).codes

    def test_values_for_existing_listeners(self) -> None:
        key = "listener__name__internal__ssl__client__auth"
        there = setting(**{key: "yes"}, listeners="INTERNAL://:9092")
        assert invalid_value(there).codes
        assert invalid_value(setting(**{key: "yes"}, listeners="OTHER://:9092")) == CheckResult()


class TestValuesTogether:
    def test_conflict_with_a_default_is_reported(self) -> None:
        invalid = setting(replica__fetch__wait__max__ms="40000")
        assert invalid_value(invalid).problems[0].values["expected"] == (
            "replica.socket.timeout.ms=30000",
        )

    def test_conflict_between_two_settings_is_reported_once(self) -> None:
        both = {"replica__fetch__wait__max__ms": "9000", "replica__lag__time__max__ms": "8000"}
        assert [one.key for one in invalid_settings(node(**both))] == ["replica.fetch.wait.max.ms"]

    def test_the_first_unit_that_is_set_decides(self) -> None:
        assert invalid_value(setting(log__retention__hours="0")).codes
        assert (
            invalid_value(setting(log__retention__hours="0", log__retention__ms="-1"))
            == CheckResult()
        )

    def test_omitted_values_of_partial_config_are_assumed_valid(self) -> None:
        part = setting(
            incomplete_reason=verbatim("an overlay without its base"),
            replica__lag__time__max__ms="10",
        )
        assert invalid_value(part) == CheckResult()
