"""Checks whose result depends on Kafka's patch release, such as 4.2.1 against 4.2.2."""

from pathlib import Path
from typing import Any

import pytest
import yaml
from invocation import Cli, run_cli

from kafkalint.knowledge import versions

pytestmark = pytest.mark.usefixtures("tree")

LIMIT = {"KAFKA_MAX_DECOMPRESSED_MESSAGE_BYTES": "8388608"}
PACKAGE = "org.apache.kafka.common.security.oauthbearer"
OAUTH = {
    "KAFKA_SASL_ENABLED_MECHANISMS": "OAUTHBEARER",
    "KAFKA_LISTENER_NAME_CLIENTS_OAUTHBEARER_SASL_SERVER_CALLBACK_HANDLER_CLASS": (
        f"{PACKAGE}.OAuthBearerValidatorCallbackHandler"
    ),
    "KAFKA_OPTS": "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=https://idp.example.com/jwks",
}
KEYS = {"KAFKA_SASL_OAUTHBEARER_JWKS_ENDPOINT_URL": "https://idp.example.com/jwks"}
VALIDATOR = {"KAFKA_SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS": f"{PACKAGE}.BrokerJwtValidator"}

type Report = dict[str, Any]


def write_compose(image: str, variables: dict[str, str]) -> None:
    environment = {
        "KAFKA_NODE_ID": "10",
        "KAFKA_PROCESS_ROLES": "broker",
        "KAFKA_CONTROLLER_QUORUM_VOTERS": "1@c1.example.com:9093",
        "KAFKA_CONTROLLER_LISTENER_NAMES": "CONTROLLER",
        "KAFKA_LISTENERS": "CLIENTS://:9092",
        "KAFKA_ADVERTISED_LISTENERS": "CLIENTS://kafka:9092",
        "KAFKA_INTER_BROKER_LISTENER_NAME": "CLIENTS",
        "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP": "CLIENTS:SASL_SSL,CONTROLLER:SSL",
    }
    service = {"image": image, "environment": environment | variables}
    Path("compose.yml").write_text(yaml.safe_dump({"services": {"kafka": service}}))


def json_report(rule: str, *options: str) -> Report:
    report: Report = run_cli("check", "--select", rule, "--format=json", *options).json
    assert report["clusters"]
    return report


def verdict(report: Report) -> str:
    """Return the only finding's problem code; without a finding, return "unknown" or "pass"."""
    if report["findings"]:
        (finding,) = report["findings"]
        return str(finding["problem"])
    return "unknown" if report["undecided"] else "pass"


def authentication(report: Report) -> Report:
    (cluster,) = report["clusters"]
    return next(item for item in cluster["requirements"] if item["id"] == "authentication")


@pytest.mark.parametrize(
    ("image", "expected"),
    [
        ("apache/kafka:4.1.2", "too-new"),
        ("apache/kafka:4.2.1", "too-new"),
        ("apache/kafka:4.2.2", "pass"),
        ("apache/kafka:4.3.1", "too-new"),
        ("apache/kafka:4.3.2", "pass"),
        ("apache/kafka:4.4.0", "pass"),
        ("apache/kafka:latest", "pass"),
        ("apache/kafka:4.1.9", "unknown"),
        ("confluentinc/cp-kafka:8.1.4", "unknown"),
    ],
)
def test_backported_setting_exists_from_its_patch_release(image: str, expected: str) -> None:
    write_compose(image, LIMIT)
    assert verdict(json_report("key-not-in-version")) == expected


def test_upgrade_for_a_newer_setting_skips_releases_that_lose_data() -> None:
    write_compose("apache/kafka:4.2.1", LIMIT)
    (finding,) = json_report("key-not-in-version")["findings"]
    assert "upgrade to Kafka 4.3.2" in finding["fix"]


def test_backported_setting_needs_the_nearest_release_and_is_never_removed(cli: Cli) -> None:
    write_compose("apache/kafka:4.3.1", LIMIT)
    before = Path("compose.yml").read_text()

    (finding,) = json_report("key-not-in-version")["findings"]
    cli("fix", "--select", "key-not-in-version", "--unsafe", "--write")

    assert "needs Kafka 4.3.2 or later, not 4.3.1" in finding["message"]
    assert Path("compose.yml").read_text() == before


@pytest.mark.parametrize(
    ("release", "expected"),
    [("4.3.1", "key-unsupported"), ("4.3.2", "pass"), ("4.3", "unknown"), ("4.1.9", "unknown")],
)
def test_topic_setting_exists_from_its_patch_release(release: str, expected: str) -> None:
    metadata = {"name": "orders", "labels": {"strimzi.io/cluster": "orders"}}
    storage = {"type": "persistent-claim", "size": "100Gi"}
    listener = {"name": "tls", "port": 9093, "type": "internal", "tls": True}
    specs = {
        "Kafka": {"kafka": {"version": "4.0.0", "listeners": [listener]}},
        "KafkaNodePool": {"replicas": 3, "roles": ["broker", "controller"], "storage": storage},
        "KafkaTopic": {"config": {"max.decompressed.message.bytes": 8388608}},
    }
    resources = [
        {"apiVersion": "kafka.strimzi.io/v1", "kind": kind, "metadata": metadata, "spec": spec}
        for kind, spec in specs.items()
    ]
    Path("kafka.yaml").write_text("---\n".join(map(yaml.safe_dump, resources)))

    assert verdict(json_report("topic-definition-invalid", "--kafka-version", release)) == expected


@pytest.mark.parametrize(
    ("tag", "option", "expected"),
    [
        ("4.4.0", "4.2.1", "too-new"),
        ("4.2.1", "4.2.2", "pass"),
        ("4.2.1", "4.2", "too-new"),
        ("4.2.1", "4.3", "unknown"),
    ],
)
def test_option_overrides_the_patch_level_of_the_image(
    tag: str, option: str, expected: str
) -> None:
    write_compose(f"apache/kafka:{tag}", LIMIT)
    assert verdict(json_report("key-not-in-version", "--kafka-version", option)) == expected


@pytest.mark.parametrize(("release", "expected"), [("4.2.1", "vulnerable"), ("4.2.2", "pass")])
def test_configured_patch_level_decides_vulnerabilities(release: str, expected: str) -> None:
    write_compose("apache/kafka:latest", {})
    Path(".kafkalint.yaml").write_text(f"kafka-version: {release}\n")
    assert verdict(json_report("kafka-version-vulnerable")) == expected


@pytest.mark.parametrize("language", ["en", "ko"])
def test_full_report_describes_every_vulnerability_in_its_language(cli: Cli, language: str) -> None:
    write_compose("apache/kafka:4.2.1", {})

    result = cli("check", "--select", "kafka-version-vulnerable", "--full", "--lang", language)

    text = " ".join(result.stdout.split())
    for defect in versions.known_vulnerabilities():
        assert (defect.description.render(language) in text) == defect.affects("4.2.1")


def test_message_describes_one_vulnerability_and_counts_all() -> None:
    write_compose("apache/kafka:4.2.1", {})
    (finding,) = json_report("kafka-version-vulnerable")["findings"]
    assert finding["message"] == (
        "Kafka 4.2.1 has 5 known vulnerabilities, and can run out of memory on a crafted request "
        "header (CVE-2026-111115)."
    )


def test_settings_were_generated_from_every_release_that_fixes_a_defect() -> None:
    for defect in (*versions.known_vulnerabilities(), *versions.known_bugs()):
        assert not [release for release in defect.fixed if versions.is_unread_patch(release)]


@pytest.mark.parametrize(
    ("image", "variables", "expected", "status"),
    [
        ("apache/kafka:4.1.1", KEYS, "signing-keys-ignored", "not-met"),
        ("apache/kafka:4.1.1", KEYS | VALIDATOR, "pass", "met"),
        ("apache/kafka:4.1.1", {}, "signing-keys-missing", "not-met"),
        ("apache/kafka:4.2.1", {}, "signing-keys-missing", "not-met"),
        ("apache/kafka:4.2.1", KEYS, "pass", "met"),
        ("apache/kafka:4.2.1", dict.fromkeys(KEYS, "${JWKS_URL}"), "pass", "met"),
        ("apache/kafka:4.2.1", KEYS | dict.fromkeys(VALIDATOR, "${CLASS}"), "unknown", "unknown"),
        ("apache/kafka:4.2.1", dict.fromkeys(VALIDATOR, "com.example.Validator"), "pass", "met"),
        ("confluentinc/cp-kafka:8.1.0", KEYS, "unknown", "unknown"),
        ("confluentinc/cp-kafka:8.1.0", KEYS | VALIDATOR, "pass", "met"),
    ],
)
def test_authentication_is_met_only_if_the_validator_verifies_signatures(
    image: str, variables: dict[str, str], expected: str, status: str
) -> None:
    write_compose(image, OAUTH | variables)
    report = json_report("oauthbearer-unsecured")
    assert (verdict(report), authentication(report)["status"]) == (expected, status)


def test_hint_for_an_unknown_release_decides_authentication() -> None:
    write_compose("apache/kafka:latest", OAUTH | KEYS)

    undecided = authentication(json_report("oauthbearer-unsecured"))
    decided = authentication(json_report("oauthbearer-unsecured", "--kafka-version", "4.3.2"))

    assert "--kafka-version" in undecided["hint"]
    assert decided["status"] == "met"
