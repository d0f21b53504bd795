"""`kafkalint upgrade` finds the phase and the next step, and claims no more than it can prove."""

import json
from functools import partial
from pathlib import Path

import pytest
from directories import CHECKOUT, write
from invocation import run_cli

pytestmark = pytest.mark.usefixtures("tree")

VOTERS = (
    "controller.quorum.voters=3000@c0:9093,3001@c1:9093\ncontroller.listener.names=CONTROLLER\n"
)
FLAG = "zookeeper.metadata.migration.enable=true\n"
ZOOKEEPER = "zookeeper.connect=zk:2181\n"
OLD = "broker.id={id}\nlog.dirs=/data\n" + ZOOKEEPER
JOINED = OLD + FLAG + VOTERS
KRAFT = "process.roles=broker\nnode.id={id}\nlog.dirs=/data\n" + VOTERS
FINAL = "process.roles=controller\nnode.id={id}\nlisteners=CONTROLLER://:9093\n" + VOTERS
MIGRATING = FINAL + FLAG + ZOOKEEPER

STRIMZI = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: orders
  annotations: {strimzi.io/node-pools: enabled, strimzi.io/kraft: MODE}
spec:
  kafka:
    version: RELEASE
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    authorization: {type: simple}
ZOOKEEPER---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: kafka, labels: {strimzi.io/cluster: orders}}
spec: {replicas: 3, roles: [broker], storage: {type: ephemeral}}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: strimzi}
spec:
  source:
    repoURL: https://strimzi.io/charts/
    chart: strimzi-kafka-operator
    targetRevision: PIN
"""
CONTROLLER_POOL = """---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: controller, labels: {strimzi.io/cluster: orders}}
spec: {replicas: 3, roles: [controller], storage: {type: ephemeral}}
"""
MSK = """\
resource "aws_msk_cluster" "this" {
  cluster_name           = "orders"
  kafka_version          = "RELEASE"
  number_of_broker_nodes = 3
}
"""
COMBINED = """\
services:
  kafka:
    image: IMAGE
    environment:
      KAFKA_CFG_PROCESS_ROLES: broker,controller
      KAFKA_CFG_NODE_ID: 1
      KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
"""


def write_nodes(brokers, controllers=()):
    files = {}
    for number, text in enumerate(brokers, start=1):
        files[f"prod/kafka-{number}/server.properties"] = text.replace("{id}", str(number))
    for number, text in enumerate(controllers, start=3000):
        files[f"prod/c{number}/controller.properties"] = text.replace("{id}", str(number))
    write(Path(), files)


def write_strimzi(mode, release, operator):
    has_zookeeper = mode != "enabled"
    zookeeper = "  zookeeper: {replicas: 3, storage: {type: ephemeral}}\n" if has_zookeeper else ""
    text = STRIMZI.replace("MODE", mode).replace("RELEASE", release).replace("PIN", operator)
    text = text.replace("ZOOKEEPER", zookeeper)
    write(Path(), {"kafka.yaml": text if mode == "disabled" else text + CONTROLLER_POOL})


def upgrade(options="--kafka-version 3.9"):
    """Return the exit status, the only cluster and the findings."""
    result = run_cli("upgrade", "--format=json", *options.split())
    [cluster] = result.json["clusters"]
    return result.status, cluster, result.json["findings"]


def printed(cluster):
    return "\n".join(line for edit in cluster["edits"] for line in (edit["text"], *edit["set"]))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("brokers", "controllers", "phase", "step", "status"),
    [
        ([OLD, OLD], [], "zookeeper", "controllers", 1),
        ([OLD + "inter.broker.protocol.version=3.8", OLD], [], "zookeeper", "protocol-3.9", 1),
        ([OLD + "inter.broker.protocol.version=${X}", OLD], [], "zookeeper", None, 1),
        ([OLD, OLD], [MIGRATING] * 2, "controllers-waiting", "copy-metadata", 1),
        ([JOINED, OLD], [MIGRATING] * 2, "controllers-waiting", "copy-metadata", 1),
        ([JOINED, JOINED], [MIGRATING] * 2, "hybrid", "brokers-to-kraft", 1),
        ([KRAFT, JOINED], [MIGRATING] * 2, "hybrid", "brokers-to-kraft", 1),
        ([JOINED + "inter.broker.protocol.version=3.6"] * 2, [MIGRATING] * 2, "hybrid", None, 1),
        ([JOINED, JOINED], [MIGRATING, FINAL], "conflict", None, 1),
        ([JOINED, OLD + VOTERS + FLAG.replace("true", "${X}")], [MIGRATING], "unknown", None, 1),
        ([JOINED.replace("2181", "2181/kafka")] * 2, [MIGRATING] * 2, "conflict", None, 1),
        ([OLD + FLAG] * 2, [], "hybrid", "controllers", 1),
        ([JOINED, OLD + FLAG], [MIGRATING] * 2, "hybrid", "copy-metadata", 1),
        ([KRAFT, KRAFT], [MIGRATING] * 2, "dual-write", "finalize", 1),
        ([KRAFT, KRAFT], [MIGRATING, FINAL], "dual-write", "finalize", 1),
        ([KRAFT, KRAFT], [FINAL] * 2, "kraft", "release", 0),
        ([KRAFT, KRAFT], [FINAL], "unknown", None, 3),
        ([KRAFT, KRAFT], [], "unknown", None, 3),
    ],
)
def test_phase_decides_the_next_step(brokers, controllers, phase, step, status):
    write_nodes(brokers, controllers)

    actual_status, cluster, _ = upgrade()

    assert (cluster["phase"], cluster["next"], actual_status) == (phase, step, status)


@pytest.mark.parametrize(
    ("release", "numbers"), [("3.2", [1, 2, 7, 8]), ("3.7", [7, 8]), ("4.4", [8])]
)
def test_kraft_cluster_skips_the_migration(release, numbers):
    write_nodes([KRAFT], [FINAL] * 2)

    _, cluster, _ = upgrade(f"--kafka-version {release} --to 4.4")

    assert [step["number"] for step in cluster["steps"]] == numbers


@pytest.mark.parametrize(("release", "installed"), [("2.3", "Kafka 3.5"), ("2.8", "Kafka 3.9")])
def test_protocol_is_pinned_before_the_release_changes(release, installed):
    write_nodes([OLD])

    _, cluster, _ = upgrade(f"--kafka-version {release}")

    pin, install, *_ = cluster["edits"]
    assert pin["set"] == [f"inter.broker.protocol.version={release}"]
    assert installed in install["text"]


def write_releases(**releases):
    """Write a unit that starts a release for each directory."""
    for directory, release in releases.items():
        [file] = Path("prod", directory.replace("_", "-")).glob("*.properties")
        start = f"/opt/kafka_2.13-{release}/bin/kafka-server-start.sh /etc/kafka/{file.name}"
        file.with_name("kafka.service").write_text(f"[Service]\nExecStart={start}\n")


@pytest.mark.parametrize(
    ("broker", "release", "of_controller", "step", "problems"),
    [
        (JOINED, "3.6.2", "3.9.1", None, ["old-protocol"]),
        (JOINED, "3.9.1", "4.1.0", None, ["phases-conflict"]),
        (OLD, "3.3.2", "3.9.1", "release-3.9", []),
        (JOINED, "3.7.2", "3.7.2", "brokers-to-kraft", []),
    ],
)
def test_metadata_is_copied_only_between_equal_releases(
    broker, release, of_controller, step, problems
):
    write_nodes([broker], [MIGRATING])
    write_releases(kafka_1=release, c3000=of_controller)

    _, cluster, findings = upgrade("")

    assert (cluster["next"], [finding["problem"] for finding in findings]) == (step, problems)


def test_no_node_is_downgraded():
    write_nodes([KRAFT], [FINAL])
    write_releases(kafka_1="3.9.1", c3000="4.2.0")

    assert run_cli("upgrade", "--to=4.1").status == 2


def test_strimzi_finalizes_only_what_it_could_migrate():
    write_strimzi("migration", "3.9.0", "0.45.0")
    file = Path("kafka.yaml")
    file.write_text(file.read_text().removesuffix(CONTROLLER_POOL))

    assert upgrade("")[1]["next"] == "migrate"


def test_unknown_release_asks_for_the_option():
    write_nodes([KRAFT], [FINAL] * 2)

    status, cluster, _ = upgrade("")

    assert (status, cluster["next"]) == (3, None)
    assert "--kafka-version" in cluster["unknown"][0]


def test_only_what_a_later_release_rejects_blocks():
    faults = "port=9092\nnum.io.threads=many\nlog.message.timestamp.difference.max.ms=5000\n"
    write_nodes([KRAFT + faults + "zookeeper.set.acl=true\n"], [FINAL] * 2)

    status, _, findings = upgrade()

    [blocker] = (finding for finding in findings if finding["blocks"])
    assert (status, blocker["step"]) == (1, "release")
    assert "timestamp.difference" in blocker["message"]


def test_blocker_is_listed_under_the_first_release_that_has_it():
    write_nodes([OLD + "advertised.host.name=kafka\nlog.message.timestamp.difference.max.ms=5\n"])

    _, _, findings = upgrade("--kafka-version 2.8")

    assert [finding["step"] for finding in findings] == ["release-3.9", "release"]


def test_configuration_and_comments_hide_no_blocker():
    setting = "log.message.timestamp.difference.max.ms=5000\n"
    write_nodes(
        [KRAFT + "# kafkalint: ignore key-not-in-version -- later\n" + setting], [FINAL] * 2
    )
    write(Path(), {".kafkalint.yaml": "ignore: [key-not-in-version, upgrade-blocked]\n"})

    assert upgrade("--kafka-version 3.9 --env dev")[0] == 1


@pytest.mark.parametrize("setting", ["authorizer.class.name=${X}", "log.segment.bytes=${X}"])
def test_unresolved_value_that_the_target_may_reject_is_not_ready(setting):
    write_nodes([f"{KRAFT}{setting}\nnum.io.threads=${{Y}}\n"], [FINAL] * 2)

    status, cluster, _ = upgrade()

    [doubt] = cluster["unknown"]
    assert (status, "${X}" in doubt) == (3, True)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("home", "status"),
    [
        ("/usr/lib/jvm/java-11-openjdk-amd64", 1),
        ("/opt/jdk1.8.0_202", 1),
        ("/usr/lib/jvm/zulu11", 1),
        ("/usr/lib/jvm/java-1.17.0-openjdk-amd64", 0),
        ("/opt/java8/jdk-21.0.2", 0),
        ("/usr/lib/jvm/default-java", 0),
    ],
)
def test_java_home_shows_the_java_release(home, status):
    write_nodes([KRAFT], [FINAL] * 2)
    start = "ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties"
    unit = f"[Service]\nEnvironment=JAVA_HOME={home}\n{start}\n"
    write(Path(), {"prod/kafka-1/kafka.service": unit})

    assert upgrade()[0] == status


def test_broken_file_withholds_the_irreversible_step():
    write_nodes([KRAFT, JOINED + "comment=\\u00zz\n"], [MIGRATING] * 2)

    result = run_cli("upgrade", "--kafka-version=3.9")

    assert result.status == 3
    assert "kafka-2/server.properties" in result.stdout
    assert "Next" not in result.stdout


@pytest.mark.parametrize(
    ("brokers", "controllers", "step", "is_offered"),
    [
        ([OLD], [], "controllers", True),
        ([OLD + "inter.broker.protocol.version=3.8"], [], "protocol-3.9", False),
        ([OLD], [MIGRATING] * 2, "copy-metadata", True),
        ([JOINED], [MIGRATING] * 2, "brokers-to-kraft", False),
        ([KRAFT], [MIGRATING] * 2, "finalize", False),
        ([KRAFT], [FINAL] * 2, "release", False),
    ],
)
def test_unread_file_leaves_only_steps_that_can_be_undone(brokers, controllers, step, is_offered):
    write_nodes(brokers, controllers)
    assert upgrade()[1]["next"] == step
    write(Path(), {"prod/compose.yml": "services:\n  kafka: {image: apache/kafka:3.9.1\n"})

    status, cluster, _ = upgrade()

    assert (status, cluster["result"]) == (3, "unknown")
    assert cluster["next"] == (step if is_offered else None)
    assert bool(cluster["edits"]) == is_offered


def test_unread_file_withholds_only_the_step_of_the_nearest_cluster():
    write_nodes([KRAFT], [FINAL] * 2)
    files = {
        "other/compose.yml": COMBINED.replace("IMAGE", "bitnamilegacy/kafka:3.9.0"),
        "other/compose.kafka.yml": "services:\n  kafka: {image: apache/kafka:3.9.1\n",
    }
    write(Path(), files)

    clusters = run_cli("upgrade", "--kafka-version=3.9", "--format=json").json["clusters"]

    assert sorted((cluster["result"], cluster["next"] or "") for cluster in clusters) == [
        ("unknown", ""),
        ("unknown", "release"),
    ]


def test_script_that_may_change_the_quorum_withholds_the_step():
    write_nodes([KRAFT], [FINAL] * 2)
    assert upgrade()[1]["next"] == "release"
    command = "kafka-storage.sh format --standalone -t $ID -c controller.properties\n"
    write(Path(), {f"prod/c{number}/format.sh": command for number in (3000, 3001)})

    _, cluster, _ = upgrade()

    assert (cluster["result"], cluster["next"]) == ("unknown", None)


def test_broker_that_is_down_withholds_the_step():
    stored = json.loads((CHECKOUT / "tests/stored/0.3.0/migration-snapshot.json").read_bytes())
    del stored["brokers"][0]
    write(Path(), {"cluster.json": json.dumps(stored)})

    _, cluster, _ = upgrade("--from-snapshot cluster.json")

    assert cluster["next"] is None
    assert "broker 1" in " ".join(cluster["unknown"])


@pytest.mark.parametrize(("release", "result"), [("3.9.0", "unknown"), ("4.0.0", "ready")])
def test_unread_settings_matter_until_the_target_is_installed(release, result):
    compose = COMBINED.replace("IMAGE", f"bitnamilegacy/kafka:{release}")
    write(Path(), {"compose.yml": compose + "    env_file: missing.env\n"})

    _, cluster, _ = upgrade("")

    is_installed = result == "ready"
    assert cluster["result"] == result
    assert ("missing.env" in str(cluster["unknown"])) != is_installed
    assert (cluster["not_checked"] == []) == is_installed


@pytest.mark.parametrize(
    ("name", "release", "step"),
    [
        ("authorizer.AclAuthorizer", "3.9", "brokers-to-kraft"),
        ("auth.SimpleAclAuthorizer", "2.8", "release-3.9"),
    ],
)
def test_old_authorizer_is_listed_under_the_step_that_replaces_it(name, release, step):
    write_nodes([f"{OLD}authorizer.class.name=kafka.security.{name}\n"])

    _, _, [finding] = upgrade(f"--kafka-version {release}")

    assert (finding["rule"], finding["step"]) == ("authorizer-misplaced", step)


def test_topics_without_brokers_have_no_upgrade():
    write_nodes([KRAFT], [FINAL] * 2)
    topic = (
        'provider "kafka" { bootstrap_servers = ["elsewhere.example.org:9092"] }\n'
        'resource "kafka_topic" "a" {\nname = "a"\npartitions = 1\nreplication_factor = 3\n}\n'
    )
    write(Path(), {"other/main.tf": topic})

    _, cluster, _ = upgrade()

    assert cluster["id"].startswith("prod")


def test_old_release_in_kraft_mode_is_blocked():
    write_nodes([KRAFT], [FINAL] * 2)

    assert upgrade("--kafka-version 3.2")[1]["result"] == "blocked"


@pytest.mark.parametrize("output", ["--format=text", "--format=json", "--lang=ko"])
def test_no_secret_is_printed(output):
    secrets = (
        "ssl.keystore.password=kafka-ks\nssl.keystore.type=JKS # was hunter2x\n"
        "zookeeper.ssl.keystore.password=zkpw\nconfig.providers.vault.param.login=opensesame\n"
    )
    write_nodes([OLD + secrets])

    text = run_cli("upgrade", "--kafka-version=3.9", output).stdout

    assert "ssl.keystore.password=<" in text
    assert [word for word in ("kafka-ks", "hunter2x", "zkpw", "opensesame") if word in text] == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("mode", "release", "operator", "step", "edit"),
    [
        ("disabled", "3.7.0", "0.41.0", "release-3.9", "CRDs to 0.44"),
        ("disabled", "3.7.0", "0.44.0", "release-3.9", 'inter.broker.protocol.version: "3.7"'),
        ("disabled", "3.9.0", "0.45.0", "migrate", "strimzi.io/kraft: migration"),
        ("migration", "3.9.0", "0.45.0", "finalize", "strimzi.io/kraft: enabled"),
        ("enabled", "3.9.0", "0.47.0", "release", 'metadataVersion: "3.9"'),
        ("enabled", "4.1.0", "0.48.0", "release", "CRDs to 0.51"),
        ("enabled", "4.2.0", "0.51.0", "release", "v1-api-conversion.sh"),
    ],
)
def test_strimzi_takes_one_turn_at_a_time(mode, release, operator, step, edit):
    write_strimzi(mode, release, operator)

    _, cluster, findings = upgrade("--to 4.4")

    assert cluster["next"] == step
    assert edit in printed(cluster)
    assert [finding["problem"] for finding in findings] == ["operator"]


@pytest.mark.parametrize(
    ("release", "options", "edit", "status"),
    [
        ("3.6.0", "", "3.9.x.", 1),
        ("3.9.x", "", "3.9.x.kraft", 1),
        ("3.9.x.kraft", "--to 4.0", "4.0.x.kraft", 0),
        ("3.9.x.kraft", "--to 4.4", "4.4.x.kraft", 3),
    ],
)
def test_msk_changes_its_version(release, options, edit, status):
    write(Path(), {"main.tf": MSK.replace("RELEASE", release)})

    actual_status, cluster, _ = upgrade(options)

    assert edit in printed(cluster)
    assert actual_status == status


@pytest.mark.parametrize(("options", "target", "status"), [("", "4.0", 0), ("--to 4.1", "4.1", 1)])
def test_discontinued_image_ends_at_its_last_release(options, target, status):
    write(Path(), {"compose.yml": COMBINED.replace("IMAGE", "bitnamilegacy/kafka:3.9.0")})

    actual_status, cluster, _ = upgrade(options)

    assert (cluster["target"], actual_status) == (target, status)


@pytest.mark.parametrize("target", ["3.9", "4.99", "latest", "4.0"])
def test_target_must_be_a_known_later_release(target):
    write_nodes([KRAFT], [FINAL] * 2)

    result = run_cli("upgrade", "--kafka-version=4.1", "--to", target)

    assert result.status == 2
    assert "4.1, 4.2" in result.stderr


def test_files_without_a_cluster_are_unknown():
    result = run_cli("upgrade")

    assert result.status == 3
    assert "UNKNOWN" in result.stdout


def test_snapshot_excludes_paths():
    write(Path(), {"cluster.json": json.dumps({"version": 1})})

    assert run_cli("upgrade", ".", "--from-snapshot=cluster.json").status == 2


ACLS = "authorizer.class.name=kafka.security.authorizer.AclAuthorizer\nsuper.users=User:admin\n"
TLS = "listeners=CONTROLLER://:9093\nlistener.security.protocol.map=CONTROLLER:SSL\n"
TLS += "inter.broker.listener.name=CONTROLLER\nssl.keystore.location=/etc/kafka/{id}.p12\n"
IN_COMPOSE = """\
services:
  kafka:
    image: confluentinc/cp-kafka:7.9.0
    environment: {KAFKA_BROKER_ID: 1, KAFKA_ZOOKEEPER_CONNECT: "zk:2181"}
"""


def nodes(brokers, controllers=(), release="3.9"):
    return partial(write_nodes, brokers, controllers), f"--kafka-version {release} --to 4.4"


def strimzi(mode, release, operator):
    return partial(write_strimzi, mode, release, operator), "--to 4.4"


def file(name, text):
    return partial(write, Path(), {name: text}), ""


SITUATIONS = {
    "Kafka 0.10": nodes([OLD], release="0.10.2"),
    "Kafka 2.8": nodes([OLD, OLD + "inter.broker.protocol.version=2.8"], release="2.8"),
    "old protocol": nodes([OLD + "inter.broker.protocol.version=3.8"]),
    "ZooKeeper": nodes([OLD + ACLS] * 2),
    "taken name, port and ID": nodes([OLD + TLS, (OLD + TLS).replace("{id}", "3001")]),
    "controllers wait": nodes([JOINED, OLD], [MIGRATING] * 2),
    "hybrid": nodes([KRAFT, JOINED + ACLS], [MIGRATING] * 2),
    "dual write": nodes([KRAFT], [MIGRATING, FINAL]),
    "unread controllers": nodes([KRAFT]),
    "KRaft 3.9": nodes([KRAFT], [FINAL] * 2),
    "leftover of ZooKeeper": nodes([KRAFT + "zookeeper.set.acl=true\n"], [FINAL] * 2),
    "unresolved list": nodes([KRAFT + "log.cleanup.policy=${POLICY}\n"], [FINAL] * 2),
    "KRaft 4.4": nodes([KRAFT], [FINAL] * 2, "4.4"),
    "Compose": file("compose.yml", IN_COMPOSE),
    "MSK 3.6": file("main.tf", MSK.replace("RELEASE", "3.6.0")),
    "MSK 3.9": file("main.tf", MSK.replace("RELEASE", "3.9.x")),
    "Strimzi 0.41": strimzi("disabled", "3.7.0", "0.41.0"),
    "Strimzi 0.44": strimzi("disabled", "3.7.0", "0.44.0"),
    "Strimzi 0.45": strimzi("disabled", "3.9.0", "0.45.0"),
    "Strimzi migrates": strimzi("migration", "3.9.0", "0.45.0"),
    "Strimzi 0.47": strimzi("enabled", "3.9.0", "0.47.0"),
    "Strimzi 0.51": strimzi("enabled", "4.2.0", "0.51.0"),
    "Strimzi without a pin": strimzi("enabled", "3.9.0", "main"),
}


def instructions(cluster, findings):
    yield f"{cluster['result']}, next: {cluster['next']}"
    for finding in findings:
        kind = "blocks" if finding["blocks"] else "note for"
        yield f"{kind} {finding['step']}: {finding['message']}"
    for edit in cluster["edits"]:
        yield edit["text"]
        yield from (f"  at {item['path']}:{item['line']}" for item in edit["locations"])
        yield from (f"  + {line}" for line in edit["set"])
        yield from (f"  - {key}" for key in edit["remove"])
    yield from (f"unknown: {text}" for text in cluster["unknown"])
    yield from (f"not checked: {text}" for text in cluster["not_checked"])


@pytest.mark.slow
def test_instructions_are_the_expected_ones(update, tmp_path, monkeypatch):
    lines = []
    for name, (write_files, options) in SITUATIONS.items():
        (tmp_path / name).mkdir()
        monkeypatch.chdir(tmp_path / name)
        write_files()
        _, cluster, findings = upgrade(options)
        lines += [f"# {name}", *instructions(cluster, findings), ""]

    expected = Path(__file__).with_name("upgrade_instructions.txt")
    if update:
        expected.write_text("\n".join(lines), encoding="utf-8", newline="")
    assert "\n".join(lines) == expected.read_text(encoding="utf-8")
