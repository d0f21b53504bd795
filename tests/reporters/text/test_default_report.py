"""The default text report shows each finding with its fix, a readiness checklist and a verdict."""

import re
import shutil
from pathlib import Path

import pytest
from invocation import Cli, run_cli

pytestmark = pytest.mark.usefixtures("tree")

BROKER = """\
broker.id=1
zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
listeners=SSL://:9093
security.inter.broker.protocol=SSL
ssl.client.auth=required
ssl.keystore.location=/etc/kafka/broker.jks
log.dirs=/srv/kafka
default.replication.factor=3
"""
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus}
spec:
  zookeeper: {replicas: 3, storage: {type: ephemeral}}
  kafka:
    replicas: 3
    config: {default.replication.factor: 3}
    storage: {type: ephemeral}
    listeners:
      - {name: inside, port: 9092, type: internal, tls: false}
"""
COMPOSE = "services: {kafka: {image: 'apache/kafka:4.1.0', ports: ['9092:9092']}}\n"


def stdout_of(*arguments: str, files: dict[str, str] | None = None) -> str:
    """Run kafkalint, assert that it exits with 0 or 1, and return its standard output."""
    result = run_cli(*arguments, files=files)
    assert result.status in (0, 1)
    return result.stdout


def check_output(files: dict[str, str], *arguments: str) -> str:
    """Write the files, and return the output of `check --env auto`."""
    return stdout_of("check", "--env", "auto", *arguments, files=files)


def rules(text: str) -> list[str]:
    return re.findall(r"\w+\[([a-z-]+)[/\]]", text)


def row(text: str, requirement: str) -> str:
    """Return a requirement's row of the checklist, joined into one line."""
    match = re.search(rf"^[✓✗?] {requirement} .*(\n .*)*", text, re.M)
    assert match
    return " ".join(match[0].split())


def entry(text: str, rule: str) -> str:
    """Return the report's only entry for the rule, joined into one line."""
    (match,) = re.finditer(rf"^\w+\[{rule}[/\]].*(\n .*)*", text, re.M)
    return " ".join(match[0].split())


def test_entry_has_message_location_setting_and_fix() -> None:
    text = check_output({"server.properties": f"{BROKER}min.insync.replicas=1\n"})

    assert (
        "high[min-isr-too-low]: min.insync.replicas is 1.\n"
        "  --> server.properties:9 · fails min-isr\n"
        "    9 | min.insync.replicas=1\n"
        "  fix: Set `min.insync.replicas=2` once the topics have 3 in-sync replicas.\n"
    ) in text
    assert row(text, "min-isr") == "✗ min-isr min.insync.replicas is 1."


def test_every_entry_has_a_fix_and_precedes_the_summary() -> None:
    text = check_output({"server.properties": PLAIN}, "--fail-on", "medium")
    entries, _, summary = text.partition("\nserver.properties · ")

    assert len(rules(entries)) == entries.count("\n  --> ") == entries.count("\n  fix: ") > 5
    assert rules(summary) == []


def test_entries_stand_under_their_cluster() -> None:
    text = check_output({"vm/server.properties": PLAIN, "k8s/kafka.yaml": STRIMZI})

    _, *sections = text.partition("Quorum")[0].split("── ")
    assert len(sections) == 2
    for section in sections:
        name = section.partition(" · ")[0]
        assert set(re.findall(r"--> ([^:]+)", section)) == {name}
        assert "fails tls" in entry(section, "no-client-authentication")


@pytest.mark.slow
def test_every_entry_has_its_fix_however_many_there_are() -> None:
    files = {f"{name}/kafka.yaml": STRIMZI.replace("inside", name) for name in "abcdefghijkl"}

    text = check_output(files)

    assert text.count("\n  fix: ") == text.count("\n  --> ") > len(files)


def test_medium_finding_takes_one_line_while_others_fail_the_run() -> None:
    text = check_output({"server.properties": BROKER})

    assert entry(text, "zookeeper-mode-deprecated").endswith("removed. (server.properties:2)")
    assert text.rindex("\n  fix: ") < text.index("medium[")


@pytest.mark.parametrize("option", ["--fail-on=never", "--fail-on=medium", "--full"])
def test_medium_finding_has_its_fix_unless_only_others_fail(option: str) -> None:
    text = check_output({"server.properties": BROKER}, option)

    assert "fix: " in entry(text, "zookeeper-mode-deprecated")


TOPIC_WITH_TYPOS = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: orders, labels: {strimzi.io/cluster: bus}}
spec:
  config:
    retention.mss: 1000
    min.insync.replica: 2
"""


@pytest.mark.parametrize(
    ("files", "rule", "key"),
    [
        (
            {"server.properties": f"{BROKER}num.partitons=3\nmin.insync.replica=2\n"},
            "unknown-key",
            "min.insync.replica",
        ),
        (
            {"kafka.yaml": f"{STRIMZI}---\n{TOPIC_WITH_TYPOS}"},
            "topic-definition-invalid",
            "min.insync.replica",
        ),
        (
            {"kafka.yaml": f"{STRIMZI}    rak: {{}}\n    authorisation: {{}}\n"},
            "strimzi-field-misplaced",
            "spec.kafka.authorisation",
        ),
    ],
)
def test_entry_names_each_misspelt_key(files: dict[str, str], rule: str, key: str) -> None:
    assert f"also for: {key} fix:" in entry(check_output(files), rule)


def test_entry_names_a_mistyped_variable_without_its_value() -> None:
    variables = "environment: ['KAFKA_NUM_PARTITIONS:3', 'KAFKA_SSL_KEY_PASSWORD:hunter2']"

    text = check_output({"compose.yml": COMPOSE.replace("ports:", f"{variables}, ports:")})

    assert "also for: KAFKA_SSL_KEY_PASSWORD fix:" in entry(text, "env-var-not-mapped")


def test_medium_finding_without_its_fix_names_the_other_keys() -> None:
    fields = "    colour: red\n    flavour: mild\n"

    text = check_output({"kafka.yaml": STRIMZI + fields})

    assert entry(text, "strimzi-field-misplaced").endswith("also for: spec.kafka.flavour")


def test_anonymous_public_tls_listener_has_an_entry_in_development() -> None:
    kafka = STRIMZI.replace("type: internal, tls: false", "type: route, tls: true")

    text = stdout_of("check", "--env", "development", files={"kafka.yaml": kafka})

    assert "medium[tls-listener-without-client-auth]" in text


def test_other_row_has_the_worst_message_and_counts_the_rest() -> None:
    settings = f"{BROKER}unclean.leader.election.enable=true\nnum.io.threads=none\n"

    other = row(check_output({"server.properties": settings}), "other")

    assert "num.io.threads" in other
    assert other.endswith("(and 1 more)")


@pytest.mark.slow
def test_matrix_has_a_column_for_other_findings_only_if_one_needs_it(checkout: Path) -> None:
    for name in ("eu", "us"):
        shutil.copytree(checkout / "examples/vms", name)
    assert "Other" not in check_output({})
    broker = Path("eu/kafka-1/server.properties")
    broker.write_text(f"{broker.read_text()}unclean.leader.election.enable=true\n")

    text = check_output({})

    assert re.search(r" Other\n.*\n✗ eu\S*( +✓){9} +✗\n✓ us\S*( +✓){9}\n", text)
    assert " | Other |" in stdout_of("check", "--format", "markdown")


@pytest.mark.parametrize("replicas", [1, 2])
def test_written_min_isr_is_reported_beside_too_few_replicas(replicas: int) -> None:
    settings = BROKER.replace("factor=3", f"factor={replicas}")
    settings += f"offsets.topic.replication.factor={replicas}\n"
    assert "min-isr-too-low" not in rules(check_output({"server.properties": settings}))

    text = check_output({"server.properties": f"{settings}min.insync.replicas=1\n"})

    assert "server.properties:10" in entry(text, "min-isr-too-low")
    assert row(text, "min-isr") == "✗ min-isr min.insync.replicas is 1."


def test_outside_production_each_requirement_has_one_sentence() -> None:
    text = check_output({"dev/server.properties": BROKER})

    assert "fix: " not in text
    assert "to decide" not in text
    assert re.search(r"\n\d+ findings \(.*\d+ low not shown\)", text)
    assert "authorizer" in row(text, "acls")


def test_outside_production_a_high_violation_has_its_entry() -> None:
    files = {
        "dev/server.properties": BROKER,
        ".kafkalint.yaml": "severity: {authorizer-missing: high}\n",
    }

    assert "fails acls fix: " in entry(check_output(files), "authorizer-missing")


def test_verdict_outside_production_gives_the_findings_as_its_reason() -> None:
    text = check_output({"dev/server.properties": f"{BROKER}num.io.threads=none\n"})

    assert re.search(r"\nNOT FIT FOR DEVELOPMENT: 1 (high|critical) finding\n\Z", text)


def test_last_line_counts_what_is_only_declared(checkout: Path) -> None:
    brokers = (checkout / "examples/vms").glob("kafka-*/server.properties")
    files = {f"{path.parent.name}/{path.name}": path.read_text() for path in brokers}

    text = check_output(
        {**files, ".kafkalint.yaml": "declared: {monitoring: Datadog monitor 4711}"}
    )

    assert text.endswith("\nREADY: 9 of 9 requirements met; 1 requirement only declared\n")


def test_long_hint_is_printed_once() -> None:
    msk = """\
variable "brokers" {}
variable "subnets" {}
resource "aws_msk_cluster" "orders" {
  kafka_version          = "3.9.x"
  number_of_broker_nodes = var.brokers
  broker_node_group_info {
    client_subnets = var.subnets
  }
}
"""
    text = check_output({"main.tf": msk})

    assert "brokers: VALUE" in row(text, "quorum")
    assert "to decide" not in row(text, "zones")


def test_hint_names_the_configuration_that_exists() -> None:
    text = check_output({"server.properties": BROKER, ".kafkalint.yml": "pedantic: false\n"})

    assert row(text, "monitoring").endswith(" in .kafkalint.yml")


def test_unknown_loss_is_left_out() -> None:
    text = check_output({"server.properties": f"{BROKER}min.insync.replicas=2\nbroker.rack=a\n"})

    assert "Losing" not in text  # One file does not show that there are enough brokers.


def test_verdict_names_the_findings_if_all_requirements_are_met(checkout: Path) -> None:
    shutil.copytree(checkout / "examples/vms", "vms")
    for path in Path("vms").glob("kafka-1/server.properties"):
        path.write_text(f"{path.read_text()}unclean.leader.election.enable=true\n")

    text = check_output({})

    assert row(text, "other") == "✗ other Unclean leader election is on by default."
    assert text.splitlines()[-1] == "NOT READY: 1 high finding (all 9 requirements are met)"


def test_quiet_report_has_only_the_lines_that_fail_the_run() -> None:
    text = check_output(
        {"server.properties": BROKER.replace("factor=3", "factor=1")}, "-q", "--fail-on", "critical"
    )

    message, location, blank, total, verdict = text.splitlines()
    assert message.startswith("critical[replication-factor-below-two]: ")
    assert (location, blank) == ("  --> server.properties:8 · fails replication, min-isr", "")
    assert re.fullmatch(r"1 problem \(1 critical\) · \d+ findings", total)
    assert verdict.startswith("NOT READY: ")


def test_quiet_report_keeps_the_notices_that_make_it_incomplete() -> None:
    files = {"server.properties": BROKER, "k8s/kafka.yaml": f"{STRIMZI}  - [\n"}

    assert "\nnot checked: k8s/kafka.yaml" in check_output(files, "--quiet")


def test_requirement_stays_unmet_if_it_is_suppressed_or_not_selected() -> None:
    settings = f"{BROKER}# kafkalint: ignore[min-isr] only metrics\nmin.insync.replicas=1\n"
    text = check_output({"server.properties": settings}, "--ignore", "acls")
    assert re.fullmatch(r"✗ min-isr .+ \(suppressed\)", row(text, "min-isr"))
    assert re.fullmatch(r"✗ acls .+ \(not selected\)", row(text, "acls"))


def replicated_broker(replicas: int, min_isr: int) -> dict[str, str]:
    settings = BROKER.replace("factor=3", f"factor={replicas}")
    settings += f"min.insync.replicas={min_isr}\noffsets.topic.replication.factor={replicas}\n"
    return {"server.properties": settings}


def test_how_to_accept_two_replicas_is_said_once_and_works() -> None:
    assert check_output(replicated_broker(2, min_isr=1)).count("`min-isr: 1`") == 1

    accepted = check_output({".kafkalint.yaml": "min-isr: 1\n"})

    assert row(accepted, "min-isr").startswith("✓")
    assert "`min-isr: 1`" not in accepted


@pytest.mark.parametrize(("replicas", "min_isr"), [(1, 1), (3, 1), (2, 2)])
def test_other_violations_of_min_isr_get_no_such_offer(replicas: int, min_isr: int) -> None:
    text = check_output(replicated_broker(replicas, min_isr))

    assert row(text, "min-isr").startswith("✗")
    assert "`min-isr: 1`" not in text


def test_what_does_not_work_comes_first() -> None:
    text = check_output({"server.properties": f"{BROKER}num.io.threads=none\n"})

    assert rules(text)[0] == "invalid-value"
    assert "server.properties:9 · does not work as written" in entry(text, "invalid-value")


def test_entry_shows_the_most_exposed_listener_and_names_the_others() -> None:
    assert "from outside" not in check_output({"kafka.yaml": STRIMZI})
    listener = "      - {name: vendors, port: 9095, type: nodeport, tls: false}\n"
    text = check_output({"kafka.yaml": STRIMZI + listener})
    anonymous = entry(text, "no-client-authentication")
    assert re.search(r'"vendors" accepts .* kafka.yaml:12 · ', anonymous)
    assert "also for: inside also: " in anonymous
    assert "Listener vendors is reachable from outside." in text


def test_lone_property_file_does_not_show_the_number_of_brokers() -> None:
    text = check_output({"server.properties": BROKER})
    (heading,) = re.findall(r"^server.properties · .*", text, re.M)
    assert "broker" not in heading


@pytest.mark.slow
def test_sound_cluster_without_alerts_is_good_news(checkout: Path) -> None:
    brokers = (checkout / "examples/vms").glob("kafka-*/server.properties")
    text = check_output({f"{path.parent.name}/{path.name}": path.read_text() for path in brokers})
    assert text.endswith(
        "No findings\nUNCONFIRMED: 8 of 9 requirements met; monitoring is not in these files\n"
    )
    assert "to decide: " in row(text, "monitoring")
    assert "to decide: " in check_output({"dev/compose.yml": COMPOSE}, "--full")


@pytest.mark.slow
def test_development_clusters_have_rows_up_to_ten() -> None:
    text = check_output({f"dev/{number}/compose.yml": COMPOSE for number in range(12)})
    assert "\ndevelopment (assumed: its path contains 'dev'; see --env)\n" in text
    assert len(re.findall(r"\n· dev/\d+/compose.yml +✗", text)) == 10
    assert "\n  2 more clusters\n" in text
    assert "\nCHECKED ONLY FOR DEVELOPMENT: 12 of 12 clusters" in text


def test_shared_file_does_not_fail_a_development_cluster() -> None:
    overlays = {f"{name}/kustomization.yaml": "resources: [../base]" for name in ("dev", "prod")}
    base = {"base/kafka.yaml": STRIMZI, "base/kustomization.yaml": "resources: [kafka.yaml]"}
    text = check_output(overlays | base, "--select", "data-not-persistent")
    assert "\n· dev " in text
    assert "kafka.yaml:9 · fails storage · also in dev" in entry(text, "data-not-persistent")


def test_report_ends_with_the_total_and_the_verdict() -> None:
    text = check_output({"my vm/server.properties": BROKER}, "my vm", "--select", "zones")
    assert text.splitlines()[-3:] == [
        "How to meet zones:  kafkalint explain zones 'my vm'",
        "1 problem (1 high) · details: --full",
        "NOT READY: 3 of 9 requirements not met, 2 unknown",
    ]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("form", "name"),
    [
        ("text", "✗ eu/kafka.yaml "),
        ("markdown", "eu/kafka.yaml |"),
        ("html", ">eu/kafka.yaml<"),
        ("json", '"name": "eu/kafka.yaml"'),
        ("sarif", '"name":"eu/kafka.yaml"'),
        ("junit", 'name="eu/kafka.yaml"'),
    ],
)
def test_cluster_has_one_name_in_every_format(form: str, name: str) -> None:
    assert name in check_output(
        {"eu/kafka.yaml": STRIMZI, "compose.yml": COMPOSE}, "--format", form
    )


PLAIN = """\
broker.id=1
zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
listeners=PEERS://:9093,APPS://:9092
inter.broker.listener.name=PEERS
listener.security.protocol.map=PEERS:PLAINTEXT,APPS:PLAINTEXT
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "rule", "quoted"),
    [
        ("log.dirs = /tmp/logs", "log-dirs-in-tmp", ["log.dirs = /tmp/logs"]),
        ("log.dirs=/tmp/logs # and more", "log-dirs-in-tmp", []),
        ("min.insync.replica=2", "unknown-key", []),
        ("", "authorizer-missing", []),
    ],
    ids=["plain", "comment", "unknown-key", "absent"],
)
def test_only_a_known_key_with_a_plain_value_is_quoted(
    line: str, rule: str, quoted: list[str]
) -> None:
    text = check_output({"server.properties": f"{PLAIN}{line}\n"}, "--full", "--select", rule)

    assert rules(text) == [rule]
    assert re.findall(r"^ +\d+ \| (.*)", text, re.M) == quoted


def test_neighbours_on_the_line_are_not_quoted() -> None:
    manifest = STRIMZI.replace("factor: 3}", "factor: 1, vendor.hook: harbourviolin}")

    text = check_output({"kafka.yaml": manifest}, "--select", "replication-factor-below-two")

    assert "\n    8 | default.replication.factor: 1\n" in text
    assert "harbourviolin" not in text


def test_full_report_prints_a_shared_block_once_for_each_cluster() -> None:
    files = {f"{name}/server.properties": PLAIN.replace("zk", name) for name in ("eu", "us")}
    text = check_output(files, "--full", "--select", "tls,authentication")
    assert text.count("ssl.keystore.location=") == 2
    assert len(re.findall(r"Same configuration, steps[^.]*\sno-client-", text)) == 6


def test_full_report_refers_to_a_repeated_warning() -> None:
    compose = """\
services:
  kafka:
    image: confluentinc/cp-kafka:7.9.0
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_LOG_DIRS: /data
      KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: "true"
"""
    text = check_output({"compose.yml": compose}, "--full", "--env", "prod")
    assert text.count("deletes-data: ") == 1
    assert "warning (deletes-data)" in text


def test_critical_and_high_have_different_colours() -> None:
    text = check_output({"server.properties": PLAIN}, "--full", "--color", "always")
    colours = {word: code for code, word in re.findall(r"(\d+)m(critical|high)\[", text)}
    assert colours["critical"] != colours["high"]


def test_code_in_a_fix_is_coloured() -> None:
    files = {"server.properties": f"{BROKER}min.insync.replicas=1\n"}

    text = check_output(files, "--color", "always")

    assert "fix:\x1b[0m Set \x1b[36m`min.insync.replicas=2`\x1b[0m once the topics" in text


def test_remark_on_a_default_precedes_what_is_needed() -> None:
    text = check_output({"compose.yml": COMPOSE}, "--select", "quorum-too-small")

    assert "has 1 voter (the image's default), but needs 3." in entry(text, "quorum-too-small")


def test_cluster_of_several_files_is_named_after_its_directory() -> None:
    check_output(
        {f"vm/server-{n}.properties": BROKER.replace("id=1", f"id={n}") for n in (1, 2, 3)}
    )
    assert re.search(r"(?m)^vm: met", stdout_of("explain", "storage", "vm"))


def test_missing_field_is_not_shown_at_a_sibling() -> None:
    manifest = STRIMZI.replace("config: {", "config:\n      {")
    text = check_output({"kafka.yaml": manifest}, "--full", "--select", "no-metrics-pipeline")
    assert "[no-metrics-pipeline]" in text
    assert "| config:" not in text


@pytest.mark.parametrize(("environment", "style"), [("production", 31), ("development", 2)])
def test_unmet_requirement_is_red_only_if_it_is_required(environment: str, style: int) -> None:
    text = check_output({"server.properties": BROKER}, "--env", environment, "--color", "always")

    assert f"\x1b[{style}m✗\x1b[0m \x1b[1mmin-isr" in text


def test_full_report_has_one_fix_for_a_finding(cli: Cli) -> None:
    compose = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_DEFAULT_REPLICATION_FACTOR: 1
      KAFKA_MIN_INSYNC_REPLICAS: 1
"""
    options = ("--full", "--env=production", "--select=min-isr-too-low")

    result = cli("check", *options, files={"compose.yml": compose})

    assert result.stdout.count("  fix: ") == 1
    assert "KAFKA_MIN_INSYNC_REPLICAS: 2" in result.stdout.replace('"', "")
