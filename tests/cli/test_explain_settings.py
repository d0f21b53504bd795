"""`kafkalint explain KEY` describes a Kafka setting or a container image's variable."""

import re

import pytest
from invocation import Cli

from kafkalint.cli.pages import setting_page
from kafkalint.engine.rules import catalogue
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import settings
from kafkalint.knowledge.definitions.settings import Definition
from kafkalint.reporters import Style
from kafkalint.reporters.text.paint import Paint, columns

RULES = catalogue.built_in()
PLAIN = Paint(Style(False, 80, frozenset()))
EXPECTED_PAGE = """\
unclean.leader.election.enable
setting of brokers and controllers, topics · Kafka 3.9

Whether an out-of-sync replica can become leader if no in-sync replica is left:
the partition stays available, but acknowledged records are lost.

  type        boolean
  default     false
  importance  high
  changed     without a restart, per broker or cluster-wide
  topics      can override it; the broker's value is their default

  by version
    0.10  boolean; default true; after a restart
    0.11  default true → false
  › 1.1   changes apply after a restart → without a restart, per broker or
          cluster-wide

Image variables that set it
  KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE      cp-kafka, cp-server,
                                            cp-enterprise-kafka,
                                            confluent-local, apache/kafka,
                                            apache/kafka-native, debezium/kafka,
                                            fast-data-dev
  KAFKA_CFG_UNCLEAN_LEADER_ELECTION_ENABLE  bitnami/kafka
  no variable                               solsson/kafka, strimzi/kafka

No image changes it: Kafka's default applies.
"""


def page(key: str, version: str = "", rules: tuple[str, ...] = ()) -> str:
    chosen = [rule for rule in RULES if rule.id in rules]
    return "\n".join(setting_page.lines(key, version, chosen, PLAIN)) + "\n"


def section(text: str, title: str) -> str:
    """Return the paragraph of `text` below the line `title`, with its whitespace collapsed."""
    body = text.split(f"\n{title}\n")[1].split("\n\n")[0]
    return " ".join(body.split())


def row(text: str, label: str) -> str:
    """Return the value of the table row with this label, joined into one line."""
    lines = iter(text.split("\n"))
    found = next(line for line in lines if line.startswith(f"  {label}  "))
    rest = found[2 + len(label) :]
    indent = len(found) - len(rest.lstrip())
    for line in lines:
        if line[:indent].strip() or not line.strip():
            break
        rest += f" {line.strip()}"
    return rest.strip()


def test_a_page() -> None:
    assert page("unclean.leader.election.enable", "3.9").startswith(EXPECTED_PAGE)


class TestDefinitions:
    def test_large_numbers_are_shown_with_units(self) -> None:
        assert row(page("log.retention.hours"), "default") == "168 (7 days)"
        assert row(page("log.segment.bytes"), "default") == "1073741824 (1 GiB)"
        assert row(page("fetch.max.wait.ms"), "default") == "500"
        assert row(page("log.flush.interval.messages"), "default").endswith("(no limit)")

    def test_shows_valid_values(self) -> None:
        assert row(page("min.insync.replicas"), "type") == "int, 1 or more"
        assert row(page("ssl.client.auth"), "type") == "string: required, requested, none"
        assert row(page("process.roles"), "type") == "list of broker, controller"
        assert row(page("log.cleaner.enable"), "type") == "boolean"

    def test_distinguishes_required_settings_from_empty_defaults(self) -> None:
        assert row(page("zookeeper.connect", "2.7"), "default") == "required"
        assert row(page("broker.rack"), "default") == "none"
        assert row(page("super.users"), "default") in ("none", "empty")

    def test_secret_setting_is_labelled(self) -> None:
        assert row(page("ssl.keystore.password"), "secret").startswith("yes")
        assert "secret  " not in page("ssl.keystore.location")

    def test_differing_definitions_are_shown_separately(self) -> None:
        text = page("compression.type")
        assert "setting of brokers and controllers, topics; producers" in text
        of_brokers, of_producers = text.index("\nBrokers and"), text.index("\nProducers\n")
        assert of_brokers < of_producers
        assert row(text[of_producers:], "type") == "string: none, gzip, snappy, lz4, zstd"

    def test_identical_definitions_are_merged(self) -> None:
        head = page("ssl.keystore.location").split("\n\n")[0].replace("\n", " ")
        assert "brokers and controllers, producers, consumers, admin clients" in head

    def test_topics_and_brokers_with_their_units(self) -> None:
        of_topics = row(page("retention.ms"), "brokers")
        assert "log.retention.ms, log.retention.minutes (× 60000)" in of_topics
        assert "log.retention.hours (× 3600000)" in of_topics
        of_brokers = row(page("log.retention.hours"), "topics")
        assert of_brokers.startswith("retention.ms overrides it")
        assert "3600000" in of_brokers


class TestVersions:
    def test_without_a_version_it_is_the_newest_that_has_it(self) -> None:
        assert f"Kafka {versions.NEWEST}" in page("min.insync.replicas")
        assert "· Kafka 3.9\n" in page("zookeeper.connect")

    def test_shows_default_of_requested_version(self) -> None:
        assert row(page("acks", "2.8"), "default") == "1"
        assert row(page("acks", "3.0"), "default") == "all"

    def test_removed_setting_shows_its_replacement(self) -> None:
        text = page("advertised.host.name")
        assert row(text, "removed").startswith("in Kafka 3.0; if left in, the broker")
        assert row(text, "instead") == "advertised.listeners"

    def test_a_version_that_no_longer_has_it(self) -> None:
        text = page("zookeeper.connect", "4.1")
        assert row(text, "in 4.1") == "no longer"
        assert "  › 4.0   removed" in text
        assert "Image variables that set it" not in text

    def test_a_version_that_does_not_have_it_yet(self) -> None:
        text = page("process.roles", "2.7")
        assert row(text, "in 2.7") == "not yet: added in Kafka 2.8"

    def test_explains_setting_removed_before_oldest_known_version(self) -> None:
        assert "removed  in Kafka 0.8" in page("zk.connect")
        assert "instead  zookeeper.connect" in page("zk.connect")

    def test_shows_deprecation(self) -> None:
        assert row(page("log.message.format.version"), "deprecated") == "since Kafka 3.0"

    def test_version_valued_default_is_not_listed_as_a_change(self) -> None:
        text = page("inter.broker.protocol.version")
        assert "0.10  string; default its own version; after a restart" in text
        assert "3.5" not in section(text, "  by version")
        assert row(text, "default") == "3.9-IV0"

    def test_versions_that_changed_nothing_are_left_out(self) -> None:
        assert "by version" not in page("authorizer.class.name")


class TestDeployments:
    def test_the_variable_of_each_image(self) -> None:
        text = section(page("zookeeper.connect"), "Image variables that set it")
        assert "KAFKA_CFG_ZOOKEEPER_CONNECT bitnami/kafka" in text
        assert "ZOOKEEPER_CONNECT debezium/kafka" in text
        assert "no variable spotify/kafka, solsson/kafka, strimzi/kafka" in text

    def test_shows_image_defaults(self) -> None:
        text = section(page("log.dirs"), "Defaults set by images")
        assert "/var/lib/kafka/data cp-kafka, cp-server" in text
        assert "/bitnami/kafka/data bitnami/kafka" in text
        assert "apache/kafka-native (only if no variable sets a Kafka setting)" in text
        assert "strimzi" not in text, "its image has no start script"

    def test_an_image_whose_last_kafka_is_older(self) -> None:
        text = section(page("log.dirs"), "Defaults set by images")
        assert "wurstmeister/kafka with Kafka 2.8" in text
        assert "wurstmeister" not in page("log.dirs", "3.9")
        assert "apache/kafka" not in page("log.dirs", "3.6"), "the image did not exist yet"

    def test_the_images_own_secrets_stay_hidden(self) -> None:
        assert "fastdata" not in page("ssl.keystore.password")

    def test_shows_platform_behaviour(self) -> None:
        text = section(page("min.insync.replicas"), "On managed platforms")
        assert "MSK 1 over 2 zones, 2 over 3 zones" in text
        assert "MSK Express fixed to 2" in text
        text = section(page("min.compaction.lag.ms"), "On managed platforms")
        assert "MSK Serverless cannot be set on topics" in text


class TestPrefixes:
    def test_a_listener(self) -> None:
        text = page("listener.name.internal.ssl.client.auth")
        assert "This is ssl.client.auth for the listener INTERNAL only" in " ".join(text.split())
        assert "KAFKA_LISTENER_NAME_INTERNAL_SSL_CLIENT_AUTH" in text
        assert "producers" not in text

    def test_setting_without_per_listener_override(self) -> None:
        text = " ".join(page("listener.name.internal.num.partitions").split())
        assert "Kafka ignores num.partitions with a listener prefix" in text
        for key in ("num.network.threads", "max.connections", "ssl.protocol"):
            assert "overrides" in page(f"listener.name.internal.{key}")
        assert "Kafka ignores" in page("listener.name.x.max.connections.per.ip")

    def test_a_mechanism_of_a_listener(self) -> None:
        text = page("listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config")
        assert "for SCRAM-SHA-512 logins on the listener SASL_SSL" in " ".join(text.split())
        assert "KAFKA_LISTENER_NAME_SASL__SSL_SCRAM___SHA___512_SASL_JAAS_CONFIG" in text
        assert "no variable" in text
        assert (
            "bitnami/kafka" in section(text, "Image variables that set it").split("no variable")[1]
        )

    def test_clients_inside_connect(self) -> None:
        text = page("producer.acks")
        assert "setting of Connect workers" in text
        assert row(text, "type") == "string: all, -1, 0, 1"


def test_zookeeper_setting() -> None:
    text = page("autopurge.purgeInterval", rules=("zk-autopurge-disabled",))
    assert "setting of ZooKeeper (zoo.cfg)" in text
    assert "ZOO_AUTOPURGE_INTERVAL bitnami/zookeeper" in " ".join(text.split())
    assert "zk-autopurge-disabled" in text


RELATED_RULES = {
    "min.insync.replicas": ("min-isr-too-low", "cannot-lose-one-broker"),
    "auto.create.topics.enable": ("auto-create-topics-enabled",),
    "unclean.leader.election.enable": ("unclean-leader-election-enabled",),
    "log.dirs": ("log-dirs-in-tmp",),
    "offsets.topic.replication.factor": ("internal-topic-durability",),
    "controller.quorum.voters": ("quorum-config-invalid",),
    "listener.security.protocol.map": ("client-listener-plaintext",),
    "log.retention.minutes": ("retention-unbounded",),
    "listener.name.client.ssl.keystore.location": ("tls-material-missing",),
    "autopurge.purgeInterval": ("zk-autopurge-disabled",),
}


class TestRules:
    @pytest.mark.slow
    @pytest.mark.parametrize("key", RELATED_RULES)
    def test_page_lists_the_rules_about_a_setting(self, key: str) -> None:
        rules = section(page(key, rules=tuple(rule.id for rule in RULES)), "Related rules")

        assert all(rule in rules for rule in RELATED_RULES[key])
        assert "msk-public-access" not in rules

    def test_longer_keys_do_not_count(self) -> None:
        assert "Related rules" not in page("replica.lag.time", rules=("min-isr-too-low",))
        assert "Related rules" not in page("zookeeper.connection", rules=("zk-connect-incomplete",))


@pytest.mark.slow
def test_every_setting_that_a_rule_is_about_is_explained() -> None:
    keys = {key for scope in ("broker", "topic") for key in settings.keys(scope)}
    unexplained = sorted(key for key in keys - {*settings.known_keys()} if "." in key)

    assert [key for key in unexplained if any(rule.mentions(key) for rule in RULES)] == []


class TestVariables:
    def text(self, name: str) -> str:
        return "\n".join(setting_page.variable_lines(name, "", [], PLAIN))

    def test_variable_is_explained_per_image(self) -> None:
        text = " ".join(self.text("KAFKA_MIN_INSYNC_REPLICAS").split())
        assert "min.insync.replicas cp-kafka, cp-server" in text
        assert "ignored; use KAFKA_CFG_MIN_INSYNC_REPLICAS bitnami/kafka" in text
        assert "setting of brokers and controllers, topics" in text

    def test_shows_differing_image_mappings(self) -> None:
        text = " ".join(self.text("KAFKA_LISTENER_NAME_SASL__SSL_SSL_CLIENT_AUTH").split())
        assert "listener.name.sasl_ssl.ssl.client.auth cp-kafka" in text

    def test_explains_image_specific_variable(self) -> None:
        assert "not a Kafka setting: read by the image itself" in self.text("KAFKA_HEAP_OPTS")


BROKER = """\
broker.id=1
zookeeper.connect=zk1:2181
listeners=PLAINTEXT://kafka-1:9092
log.dirs=/tmp/kafka-logs
"""


class TestCommand:
    def test_a_setting(self, cli: Cli) -> None:
        result = cli("explain", "acks", "--kafka-version", "2.8.1")
        assert result.status == 0
        assert "setting of producers · Kafka 2.8" in result.stdout

    def test_rule_name_takes_precedence(self, cli: Cli) -> None:
        result = cli("explain", "min-isr-too-low", "--kafka-version", "4.1")
        assert result.status == 0
        assert result.stdout.startswith("min-isr-too-low  durability")

    @pytest.mark.slow
    @pytest.mark.parametrize("paths", [(), (".",)], ids=["alone", "with a path"])
    def test_synonym_shows_its_requirement(self, cli: Cli, paths: tuple[str, ...]) -> None:
        result = cli("explain", "sasl", *paths, files={"server.properties": BROKER})
        assert result.status == 0
        assert result.stdout == cli("explain", "authentication", *paths).stdout

    @pytest.mark.parametrize("name", ["log-dirs-in-tmp", "no-client-authentication"])
    def test_comment_on_a_rule_page_suppresses_its_finding(self, cli: Cli, name: str) -> None:
        (comment,) = re.findall(r"# kafkalint: .*", cli("explain", name).stdout)
        check = ("check", "--select", name, "--format=json")
        (finding,) = cli(*check, files={"server.properties": BROKER}).json["findings"]
        lines = BROKER.splitlines()
        lines.insert(finding["locations"][0]["line"] - 1, comment.replace("REASON", "a cache"))

        result = cli(*check, files={"server.properties": "\n".join(lines)})

        assert [finding["suppressed"] for finding in result.json["findings"]] == ["a cache"]

    def test_rule_about_changes_offers_no_comment(self, cli: Cli) -> None:
        assert "# kafkalint:" not in cli("explain", "cluster-removed").stdout

    @pytest.mark.parametrize(
        ("name", "meant"),
        [
            ("min.insync.replica", "min.insync.replicas"),
            ("auto.create.topic.enable", "auto.create.topics.enable"),
            ("Retention.ms", "retention.ms"),
            ("min-isr-to-low", "min-isr-too-low"),
            ("KAFKA_MIN_INSYNC_REPLICA", "KAFKA_MIN_INSYNC_REPLICAS"),
            ("KAFKA_CFG_NUM_PARTITION", "KAFKA_CFG_NUM_PARTITIONS"),
        ],
    )
    def test_suggests_similar_names(self, cli: Cli, name: str, meant: str) -> None:
        result = cli("explain", name)
        assert result.status == 2
        assert f"did you mean '{meant}'?" in result.stderr

    def test_unknown_name_is_rejected(self, cli: Cli) -> None:
        for name in ("zzz", "confluent.balancer.enable", "listener.name.x.zzz", "PATH", "KAFKA_"):
            result = cli("explain", name)
            assert result.status == 2, name
            assert "Traceback" not in result.stdout + result.stderr

    def test_foreign_key_shows_its_owner(self, cli: Cli) -> None:
        result = cli("explain", "confluent.balancer.enable")
        assert "Apache Kafka has no setting 'confluent.balancer.enable'" in result.stderr
        assert "belong to Confluent Platform" in result.stderr

    def test_nonexistent_version_is_rejected(self, cli: Cli) -> None:
        result = cli("explain", "acks", "--kafka-version", "9.9")
        assert result.status == 2
        assert "not a known Apache Kafka version" in result.stderr


@pytest.mark.slow
@pytest.mark.parametrize("version", ["", "2.8", "4.4"])
@pytest.mark.parametrize("width", [60, 80, 120])
def test_every_setting_has_a_page_that_fits(version: str, width: int) -> None:
    paint = Paint(Style(True, width, frozenset()))
    for key in setting_page.names():
        for line in setting_page.lines(key, version, [], paint):
            plain = line.replace("\x1b[1m", "").replace("\x1b[2m", "").replace("\x1b[0m", "")
            assert "\x1b" not in plain
            if columns(plain) > width:
                # A long word, alone or beside its label, with the arrow that may not begin a line.
                words = plain[2:].removesuffix(" →").split()
                assert len(words) == 1 or (plain[2] != " " and len(words) == 2), f"{key}: {plain}"


def test_definitions_avoid_kafka_range_notation() -> None:
    for scope in settings.READERS:
        for key in settings.keys(scope):
            for version in settings.history(key, scope):
                definition = settings.definition(key, version, scope)
                assert definition is None or "..." not in setting_page.describe_type(definition), (
                    setting_page.describe_type(definition)
                )


def test_units() -> None:
    def default(key: str, text: str) -> str:
        return setting_page.describe_default(Definition(key, "long", text, has_default=True))

    assert default("a.ms", "60000") == "60000 (1 minute)"
    assert default("a.ms", "1500") == "1500"
    assert default("a.seconds", "3600") == "3600 (1 hour)"
    assert default("a.hours", "1") == "1"
    assert default("a.bytes", "524288") == "524288 (512 KiB)"
    assert default("a.bytes", "1000") == "1000"
    assert default("a.bytes", "-1") == "-1"
    assert default("a.ms", "9223372036854775807") == "9223372036854775807 (no limit)"
