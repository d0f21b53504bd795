"""`kafkalint fix`: its diff, the edits that it writes, and the manual steps that it lists."""

import subprocess
from pathlib import Path

import pytest
from directories import Tree
from invocation import Cli

from kafkalint.cli import run
from kafkalint.core.values import HIDDEN
from kafkalint.workspace import writing

BROKER = """\
broker.id=1
zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
log.dirs=/srv/kafka
default.replication.factor=3
ssl.key.password=hunter2-is-no-password
min.insync.replicas=1
"""
SELECT = ("--select", "min-isr-too-low,auto-create-topics-enabled")


@pytest.fixture
def broker(tree: Tree) -> Path:
    return tree({"server.properties": BROKER}) / "server.properties"


def test_diff_masks_a_secret_below_an_edit_and_changes_nothing(cli: Cli, broker: Path) -> None:
    content = f"{BROKER}ssl.keystore.password=hunter2-is-no-password\n"
    broker.write_text(content)
    result = cli("fix", "--unsafe", "--select", "min-isr-too-low")
    assert result.status == 1

    assert result.stdout == (
        "--- a/server.properties\n"
        "+++ b/server.properties\n"
        "@@ -6,2 +6,2 @@\n"
        "-min.insync.replicas=1\n"
        "+min.insync.replicas=2\n"
        f"!ssl.keystore.password={HIDDEN}\n"
    )
    assert (
        "server.properties:6: min-isr-too-low\n    Effect stops-clients (possible)" in result.stderr
    )
    assert "kafka-reassign-partitions" in result.stderr
    assert "Use --write" in result.stderr
    diff = result.stdout.encode()
    assert subprocess.run(["git", "apply"], input=diff, capture_output=True).returncode
    assert broker.read_text() == content


@pytest.mark.slow
@pytest.mark.parametrize("tool", ["git apply", "patch -p1"])
@pytest.mark.parametrize(
    "content",
    [
        BROKER,
        BROKER.replace("min.insync.replicas=1\n", ""),
        BROKER.replace("default.", "auto.create.topics.enable=true\ndefault.") + "# End\n",
    ],
    ids=["replaced", "appended", "between-edits"],
)
def test_diff_applies_without_the_secret_above_an_edit(
    cli: Cli, broker: Path, tool: str, content: str
) -> None:
    broker.write_text(content)
    diff = cli("fix", "--unsafe", *SELECT).stdout
    cli("fix", "--unsafe", "--write", *SELECT)
    written = broker.read_text()
    broker.write_text(content)
    subprocess.run(tool.split(), input=diff.encode(), check=True)
    assert broker.read_text() == written
    assert "hunter2" not in diff


WITHOUT_SECRET = BROKER.replace("ssl.key.password=hunter2-is-no-password", "# Zürich")


@pytest.mark.slow
@pytest.mark.parametrize("tool", ["git apply", "patch -p1 --binary"])
@pytest.mark.parametrize(
    "content",
    [
        pytest.param(f"{WITHOUT_SECRET}\nnum.io.threads=8\n".encode(), id="UTF-8"),
        pytest.param(WITHOUT_SECRET.replace("\n", "\r\n").encode(), id="CRLF"),
        pytest.param(WITHOUT_SECRET.encode("latin-1"), id="Latin-1"),
        pytest.param(WITHOUT_SECRET.rstrip().encode(), id="no final newline"),
    ],
)
def test_applying_the_diff_gives_the_same_file_as_write(
    broker: Path, capsysbinary: pytest.CaptureFixture[bytes], tool: str, content: bytes
) -> None:
    Path("node 1").mkdir()
    broker = broker.rename("node 1/server.properties")
    broker.write_bytes(content)
    run(["fix", "--unsafe", *SELECT])
    subprocess.run(tool.split(), input=capsysbinary.readouterr().out, check=True)
    patched = broker.read_bytes()

    broker.write_bytes(content)
    run(["fix", "--unsafe", "--write", *SELECT])

    assert patched == broker.read_bytes() != content


def test_diff_masks_a_secret_that_continues_into_its_context(cli: Cli, broker: Path) -> None:
    broker.write_text(BROKER.replace("hunter2-is-no-password", "\\\n  correct\\\n  h0rse-battery"))

    out = cli("fix", "--unsafe", *SELECT).stdout
    assert "+min.insync.replicas=2" in out
    assert "correct" not in out and "h0rse" not in out


def test_write_alone_makes_only_harmless_edits(cli: Cli, broker: Path) -> None:
    broker.write_text(f"{BROKER}unclean.leader.election.enable=true\n")

    result = cli("fix", "--write")

    assert broker.read_text() == f"{BROKER}unclean.leader.election.enable=false\n"
    withheld = result.stderr.partition("Needs --unsafe, ")[2].partition("\n\n")[0]
    assert "min-isr-too-low" in withheld


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "configured", "is_written"),
    [
        (["--unsafe"], "", False),
        (["--select", "retention-unbounded"], "", False),
        (["--unsafe", "--select", "storage"], "", False),
        (["--unsafe"], "select: [retention-unbounded]", False),
        (["--unsafe", "--select", "retention-unbounded"], "", True),
    ],
)
def test_edit_that_deletes_records_needs_unsafe_and_its_rule(
    cli: Cli, broker: Path, options: list[str], configured: str, is_written: bool
) -> None:
    broker.write_text(f"{BROKER}log.retention.ms=-1\n")
    Path(".kafkalint.yaml").write_text(configured)

    result = cli("fix", "--write", *options)

    assert ("log.retention.ms=-1" not in broker.read_text()) is is_written
    assert ("Effect deletes-data" in result.stderr) is is_written


@pytest.mark.slow
@pytest.mark.parametrize(("volumes", "is_written"), [("[]", False), ("[data:/data]", True)])
def test_container_that_holds_its_data_is_not_recreated(
    cli: Cli, volumes: str, is_written: bool
) -> None:
    Path("compose.yml").write_text(f"""\
services:
  kafka:
    image: confluentinc/cp-kafka:7.9.1
    volumes: {volumes}
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zk:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_LOG_DIRS: /data/kafka
volumes:
  data:
""")

    cli("fix", "--write", "--env", "production")

    assert ("restart: unless-stopped" in Path("compose.yml").read_text()) is is_written


def test_all_steps_are_only_shown_for_selected_rules(cli: Cli, broker: Path) -> None:
    short = cli("fix").stderr
    steps = cli("fix", "--select", "zookeeper-mode-deprecated").stderr

    (line,) = (line for line in short.splitlines() if "zookeeper-mode-deprecated" in line)
    assert line.endswith("Brokers use ZooKeeper, which Kafka 4.0 does not support")
    assert "kafkalint upgrade" not in short
    assert "kafkalint upgrade" in steps


def test_diff_marks_a_last_line_without_a_break(cli: Cli, broker: Path) -> None:
    broker.write_text(BROKER.rstrip())

    result = cli("fix", "--unsafe", "--select", "min-isr-too-low")

    mark = "\\ No newline at end of file\n"
    changed = f"-min.insync.replicas=1\n{mark}+min.insync.replicas=2\n{mark}"
    assert result.stdout.endswith(changed)


def test_write_changes_the_file_and_leaves_nothing_to_fix(cli: Cli, broker: Path) -> None:
    broker.chmod(0o640)

    assert cli("fix", "--write", "--unsafe", *SELECT).status == 0

    lines = set(broker.read_text().splitlines()) - set(BROKER.splitlines())
    assert lines == {"min.insync.replicas=2", "auto.create.topics.enable=false"}
    assert broker.stat().st_mode & 0o777 == 0o640
    assert cli("fix", "--write", "--unsafe", *SELECT).status == 0


def test_secret_on_a_changed_line_is_hidden(tree: Tree, cli: Cli) -> None:
    variables = "KAFKA_ZOOKEEPER_CONNECT: zk:2181, KAFKA_SSL_KEY_PASSWORD: hunter2-is-no-password"
    text = f"services:\n  kafka: {{image: apache/kafka:3.9.1, environment: {{{variables}}}}}\n"
    tree({"compose.prod.yml": text})

    out = cli("fix", "--unsafe", "--select", "auto-create-topics-enabled").stdout
    assert "KAFKA_AUTO_CREATE_TOPICS_ENABLE" in out
    assert "hunter2" not in out


def test_rest_of_a_secret_from_the_line_above_is_hidden(tree: Tree, cli: Cli) -> None:
    secret = 'KAFKA_SSL_KEY_PASSWORD: "hunter2\n      is-no-password-x7"'
    variables = f"KAFKA_ZOOKEEPER_CONNECT: zk:2181, {secret}, KAFKA_NUM_PARTITIONS: 3"
    text = f"services:\n  kafka: {{image: apache/kafka:3.9.1, environment: {{{variables}}}}}\n"
    tree({"compose.prod.yml": text})

    for command in ("fix", "--unsafe"), ("check", "--full"):
        out = cli(*command, "--select", "auto-create-topics-enabled").stdout
        assert "KAFKA_AUTO_CREATE_TOPICS_ENABLE" in out
        assert "is-no-password" not in out


def test_link_is_never_written_through(broker: Path) -> None:
    checked = broker.parent / "checked"
    checked.mkdir()
    (checked / "server.properties").symlink_to(broker)

    with pytest.raises(OSError, match="a link leads to it"):
        writing.Transaction().rewrite("checked/server.properties", b"", ["checked"])

    assert broker.read_text() == BROKER


def test_manual_steps_are_printed_once(tree: Tree, cli: Cli) -> None:
    text = """\
services:
  kafka:
    image: confluentinc/cp-kafka:7.9.1
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zk:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
"""
    tree({"compose.yml": text})
    select = "data-not-persistent,client-listener-plaintext,no-client-authentication"

    err = cli("fix", "--unsafe", "--env", "production", "--select", select).stderr
    assert err.count("The new location starts empty") == 1
    assert err.count("Add the secure listeners") == 1


def test_low_violation_outside_production_gets_no_edit(cli: Cli, broker: Path) -> None:
    result = cli("fix", "--unsafe", "--env", "development")

    assert "min.insync.replicas" not in result.stdout
    assert "min-isr-too-low" in result.stderr.partition("Required only in production")[2]


@pytest.mark.slow
@pytest.mark.parametrize(
    "option", ["--select=min-isr-too-low", "--select=min-isr", "--select=guide", "--new"]
)
def test_low_violation_is_edited_on_request(cli: Cli, broker: Path, option: str) -> None:
    cli("fix", "--write", "--unsafe", "--env", "development", option)
    assert "min.insync.replicas=2" in broker.read_text()


@pytest.mark.parametrize(("name", "creates_alerts"), [("monitoring", True), ("guide", False)])
def test_unknown_monitoring_is_fixed_only_by_its_name(
    cli: Cli, broker: Path, name: str, creates_alerts: bool
) -> None:
    broker.write_text(f"{BROKER}listeners=PLAINTEXT://kafka-1.example.com:9092\n")
    result = cli("fix", "--select", name)
    assert ("- alert:" in result.stdout) is creates_alerts


def test_explain_guide_covers_the_requirements_and_nothing_else(cli: Cli, broker: Path) -> None:
    result = cli("explain", "guide")
    assert result.status == 0
    assert "\nmin-isr\n" in result.stdout

    result = cli("explain", "guide", ".")
    assert result.status == 0
    page = result.stdout
    assert "+min.insync.replicas=2" in page
    assert "auto.create.topics.enable" not in page


@pytest.mark.parametrize(
    ("below", "applies"),
    [
        ("ldap.bind=Quartzmeadow4471", False),
        ("# ops: Quartzmeadow4471", False),
        ("ldap.port=1", True),
    ],
)
def test_diff_masks_a_possible_credential_in_its_context(
    cli: Cli, below: str, applies: bool
) -> None:
    settings = f"broker.id=1\nlog.dirs=/data\nunclean.leader.election.enable=true\n{below}\n"

    result = cli(
        "fix",
        "--unsafe",
        "--select=unclean-leader-election-enabled",
        files={"server.properties": settings},
    )

    assert "+unclean.leader.election.enable=false" in result.stdout
    assert "Quartzmeadow4471" not in result.stdout + result.stderr
    assert ("does not apply" not in result.stderr) == applies
