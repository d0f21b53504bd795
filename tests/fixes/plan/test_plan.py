"""`kafkalint plan` places replicas, orders its steps and writes its output directory safely."""

import json
import random
import re
import shlex
import subprocess
import sys
from collections import Counter
from collections.abc import Sequence
from itertools import combinations
from pathlib import Path
from typing import Any

import plans
import pytest
from directories import Tree
from fake_cluster import cluster_factory
from invocation import Cli, run_cli

from kafkalint.cli.running_cluster import ConnectionOptions
from kafkalint.fixes.plan.placement import place
from kafkalint.readers.live import model
from kafkalint.readers.live.snapshot import Snapshot, from_json

pytestmark = pytest.mark.usefixtures("tree")

OUT = Path("out")
MIN_ISR = "min.insync.replicas"
UNCLEAN = "unclean.leader.election.enable"
GIB = 1024**3
type Json = dict[str, Any]


def topic(name: str, *replicas: list[int], min_isr: int = 0, **state: Any) -> Json:
    own = {MIN_ISR: {"value": str(min_isr), "source": "DYNAMIC_TOPIC_CONFIG"}} if min_isr else {}
    partitions = [
        {"id": n, "leader": ids[0], "replicas": ids, "isr": ids, **state}
        for n, ids in enumerate(replicas)
    ]
    return {"name": name, "configs": own, "partitions": partitions}


def snapshot(racks: Sequence[str | None], *topics: Json, min_isr: int = 2, rf: int = 3) -> Json:
    configs = {
        key: {"value": str(value), "source": "STATIC_BROKER_CONFIG"}
        for key, value in {MIN_ISR: min_isr, "default.replication.factor": rf}.items()
    }
    brokers = [
        {"id": n, "host": f"k{n}", "port": 9092, "rack": rack, "configs": configs}
        for n, rack in enumerate(racks, 1)
    ]
    return {"version": 1, "brokers": brokers, "topics": topics, "reassignments": []}


def plan(cluster: Json, *options: str, status: int = 0) -> str:
    Path("cluster.json").write_text(json.dumps(cluster))
    result = run_cli("plan", "--from-snapshot=cluster.json", f"--out={OUT}", *options)
    assert result.status == status
    return (OUT / "README.md").read_text("utf-8")


def actions(label: str = "Run") -> list[str]:
    pattern = r"--entity-(?:name )?(\S+) --alter --(\w+)-config [a-z.]+=?(\w*)|(\S+).json --execute"
    matches = re.findall(pattern, "\n".join(plans.scripts(OUT, label)))
    return [" ".join(filter(None, match)) for match in matches]


@pytest.mark.slow
def test_copies_match_brute_force() -> None:
    generator = random.Random(1)
    for _ in range(300):
        racks = generator.choices("abcde"[: generator.randint(1, 5)], k=generator.randint(1, 7))
        ids = range(1, len(racks) + 1)
        parts = [generator.sample(ids, generator.randint(1, len(ids))) for _ in range(8)]
        data = json.dumps(snapshot(racks, topic("t", *parts))).encode()
        moves = {m.partition.id: m.target for m in place(model.cluster(from_json(data, ""))).moves}
        for number, old in enumerate(parts):
            costs = {
                new: (-len({racks[n - 1] for n in new}), len({*new} - {*old}))
                for new in combinations(ids, max(len(old), min(3, len(ids))))
            }
            best = min(costs.values())
            assert costs[tuple(sorted(moves.get(number, old)))] == best
            assert (number in moves) == (best[1] > 0)


def test_batches_balance_brokers_and_have_exact_rollbacks() -> None:
    parts = [[2, 1], [1], [2]] * 150
    plan(snapshot("aabbcc", topic("__consumer_offsets", *parts)))
    targets = plans.assignment(OUT).values()
    assert {*Counter(n for ids in targets for n in ids).values()} == {225}
    leaders = Counter(ids[0] for ids in targets)
    assert all(abs(leaders[n] - 75) <= 1 for n in range(1, 7))
    assert [ids for _, ids in sorted(plans.assignment(OUT, "rollback").items())] == parts
    assert actions()[1:-1] == ["reassign-001", "reassign-002", "reassign-003"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("replicas", "own", "default", "forward", "back"),
    [
        ([1], 0, 2, "t add 1, reassign-001, t delete", "t add 1, rollback-001, t delete"),
        ([1, 2], 3, 2, "t add 2, reassign-001", "rollback-001, t add 3"),
        ([1, 2], 0, 2, "reassign-001", "rollback-001"),
        ([1], 1, 2, "reassign-001, t add 2", "t add 1, rollback-001"),
        ([1], 0, 1, "reassign-001, default add 2", "default delete, rollback-001"),
        ([1, 2, 3, 4], 3, 2, "t add 2", "t add 3"),
        ([1, 2, 3, 4, 5], 0, 3, "t add 3, default add 2", "default delete, t delete"),
        ([1, 2, 3], 0, 2, "", ""),
    ],
)
def test_min_isr_order(
    replicas: list[int], own: int, default: int, forward: str, back: str
) -> None:
    plan(snapshot("abcab", topic("t", replicas, min_isr=own), min_isr=default))
    assert ", ".join(actions()) == forward
    assert ", ".join(reversed(actions("Roll back"))) == back


def test_min_isr_is_not_raised_without_a_spare_replica() -> None:
    readme = plan(snapshot("abc", topic("t", [1, 2, 3], isr=[1, 2]), min_isr=1))
    assert "Too few in-sync replicas" in readme
    assert f"{MIN_ISR}=2" not in readme


@pytest.mark.slow
@pytest.mark.parametrize(
    ("cordon", "is_cordoned"), [("*", True), ("/a,/b", True), ("/a", False), ("", False)]
)
def test_no_assignment_has_a_cordoned_broker(cordon: str, is_cordoned: bool) -> None:
    cluster = snapshot("abac", topic("t", [1], [4]))
    cluster["brokers"][3]["configs"] = cluster["brokers"][3]["configs"] | {
        "log.dirs": {"value": "/a,/b", "source": "STATIC_BROKER_CONFIG"},
        "cordoned.log.dirs": {"value": cordon, "source": "DYNAMIC_BROKER_CONFIG"},
    }

    readme = plan(cluster)

    targets = list(plans.assignment(OUT).values())
    assert [4 in target for target in targets] == ([False] if is_cordoned else [True, True])
    assert ("A replica is on a cordoned broker" in readme) == is_cordoned
    assert "(down)" not in readme


def test_unknown_racks_cause_no_moves() -> None:
    readme = plan(snapshot(["a", None, None, None], topic("t", [2, 3, 4])))
    assert not plans.assignment(OUT)
    assert "kafkalint explain zones" in readme


def test_unavailable_brokers_and_partitions_are_left_out() -> None:
    offline, hostile = topic("offline", [9], leader=-1), topic("$(id)\n```sh", [1])
    cluster = snapshot(
        "abcc", topic("t", [1, 9], isr=[1]), topic("moving", [1, 2]), offline, hostile
    )
    cluster["brokers"][2]["fenced"] = True
    cluster["reassignments"] = [
        {"topic": "moving", "partition": 0, "replicas": [1, 2], "adding": [2]}
    ]
    readme = plan(cluster)
    assert {key: sorted(ids) for key, ids in plans.assignment(OUT).items()} == {("t", 0): [1, 2, 4]}
    assert "Wait for running reassignments" in readme
    assert "$(id)" not in "".join(plans.scripts(OUT, "Run", "Verify", "Roll back"))
    assert re.findall(r"(?m)^(.).* (?:unclean|unregister) ", readme) == ["#", "#"]


def test_broker_that_is_down_is_reported_without_moves() -> None:
    cluster = snapshot("aabc", topic("t", [1, 2, 3]))
    cluster["brokers"][3]["fenced"] = True
    assert "Start them and plan again: `4`" in plan(cluster)
    assert not plans.assignment(OUT)


def test_early_leader_choices_are_revised() -> None:
    plan(
        snapshot(
            "abcd",
            topic(
                "t", [4, 1], [3], [2, 1], [3, 2], [4], [1, 3], [3, 1], [3, 1], [4], [2], [3], [3]
            ),
        )
    )
    targets = plans.assignment(OUT).values()
    leaders = Counter(ids[0] for ids in targets)
    assert all(leaders[ids[0]] - leaders[n] <= 1 for ids in targets for n in ids)


def test_copies_fit_on_the_disks() -> None:
    cluster = snapshot("abcc", topic("t", [1, 2], [1, 2], [1, 2]))
    for broker, free in zip(cluster["brokers"], (10, 10, 39, 75), strict=True):
        broker["log_dirs"] = [{"path": "/data", "total": 100 * GIB, "usable": free * GIB}]
    cluster["brokers"][0]["log_dirs"][0].update(size=90 * GIB, replicas=3, sizes={"t-0": 30 * GIB})
    readme = plan(cluster)
    assert [sorted(ids) for ids in plans.assignment(OUT).values()] == [[1, 2, 4]] * 2
    assert "Add space and plan again: `t-2`" in readme
    assert "| about 60.0 GiB | about 21 min |" in readme


@pytest.mark.slow
@pytest.mark.parametrize(
    ("domain", "advice"),
    [
        (".kafka.eu-west-1.amazonaws.com", "MSK configuration"),
        (".main-kafka-brokers.kafka.svc", "spec.kafka.config"),
    ],
)
def test_platforms_own_broker_settings(domain: str, advice: str) -> None:
    cluster = snapshot("abc", topic("t", [1]), min_isr=1)
    for broker in cluster["brokers"]:
        broker["host"] += domain
    assert advice in plan(cluster)
    assert actions() == ["reassign-001", "t add 2"]


def test_managed_topics_are_changed_in_their_files() -> None:
    Path("main.tf").write_text(
        'resource "kafka_topic" "t" {\nname = "t"\npartitions = 1\nreplication_factor = 1\n}\n'
    )
    readme = plan(snapshot("abc", topic("t", [1])), "--against=main.tf")
    assert actions() == ["reassign-001"]
    assert "Set `min.insync.replicas` to 1 in" in readme
    assert "`t` in `main.tf:1`: from 1 to 3" in readme


def test_unread_topics_make_the_plan_incomplete() -> None:
    assert "incomplete" in plan({**snapshot("abc", min_isr=1), "topics": None}, status=3)
    assert not actions()


@pytest.mark.slow
def test_earlier_plan_is_moved_aside_unless_identical() -> None:
    topics = [topic("t", [1]), topic("u", [2])]
    assert plan(snapshot("abca", *topics)) == plan(snapshot("abca", *reversed(topics)))
    (OUT / "notes.txt").touch()
    plan(snapshot("abc"))
    assert sorted(path.name for path in OUT.iterdir()) == ["README.md", "notes.txt", "previous-1"]
    assert plans.assignment(OUT / "previous-1", "rollback") == {("t", 0): [1], ("u", 0): [2]}


@pytest.mark.slow
@pytest.mark.parametrize("name", ["README.md", "my-reassignment.json"])
def test_unrelated_files_are_not_replaced(name: str) -> None:
    plan(snapshot("abc"))
    (OUT / name).write_text("mine")
    plan(snapshot("abc", topic("t", [1])), status=2)
    assert (OUT / name).read_text() == "mine"


def in_zookeeper_mode(**settings: str) -> Json:
    cluster = snapshot([None, None, None], topic("orders", [1, 2, 3], min_isr=2))
    settings = {"zookeeper_connect": "z1,z2,z3", "listeners": "PLAINTEXT://:9092", **settings}
    for key, value in settings.items():
        config = {"value": value, "source": "STATIC_BROKER_CONFIG"}
        cluster["brokers"][0]["configs"][key.replace("_", ".")] = config  # shared by all brokers
    return cluster | {"authorizer": False}


def security_command(readme: str) -> str:
    (command,) = re.findall(r"Follow `([^`]*explain (?:tls|authentication|acls)[^`]*)`", readme)
    return str(command)


@pytest.mark.slow
@pytest.mark.parametrize("option", ["--against=infra", "--cluster=orders"])
def test_security_step_prints_the_procedure_from_the_directory_of_the_plan(
    tree: Tree, cli: Cli, option: str
) -> None:
    broker = "broker.id=1\nzookeeper.connect=zk:2181\nlisteners=PLAINTEXT://k1:9092\n"
    tree({"infra/server.properties": broker})
    with cluster_factory() as make:
        address = make(size=3, versions={"DescribeQuorum": None}).bootstrap[0]
        declaration = {"path": "infra", "live": {"bootstrap": address}}
        Path(".kafkalint.yaml").write_text(json.dumps({"clusters": {"orders": declaration}}))
        source = ["--bootstrap", address] if "against" in option else []
        cli("plan", *source, option, f"--out={OUT}")
    command = security_command((OUT / "README.md").read_text("utf-8"))
    function = f'kafkalint() {{ {shlex.quote(sys.executable)} -m kafkalint "$@"; }}'

    steps = subprocess.check_output(["sh", "-c", f"{function}; {command}"], cwd=OUT, text=True)

    assert "Add secure listeners" in steps
    assert "Enable the authorizer" in steps


def test_plan_without_files_says_which_to_copy() -> None:
    readme = plan(in_zookeeper_mode())

    assert security_command(readme) == "kafkalint explain tls cluster-files"
    assert "copy the `server.properties` of every broker" in readme


def test_files_without_brokers_do_not_supply_the_manual_steps() -> None:
    arguments = 'name = "orders"\npartitions = 1\nreplication_factor = 3'
    Path("topics.tf").write_text(f'resource "kafka_topic" "orders" {{\n{arguments}\n}}\n')

    readme = plan(in_zookeeper_mode(), "--against=topics.tf")

    assert security_command(readme) == "kafkalint explain tls cluster-files"


def test_manual_steps_are_for_the_running_release() -> None:
    cluster = in_zookeeper_mode()
    cluster["brokers"][0]["configs"]["inter.broker.protocol.version"] = {"value": "2.4-IV1"}

    assert security_command(plan(cluster)).endswith(" --kafka-version 2.4")


def test_no_step_is_safe_while_zookeeper_does_not_respond() -> None:
    timeout = {"call": "DescribeClientQuotas", "scope": "cluster", "kind": "timeout", "error": ""}

    readme = plan(in_zookeeper_mode() | {"refusals": [timeout]}, status=3)

    assert "stop no broker" in readme.partition("## ")[0]


@pytest.mark.slow
def test_racks_come_with_a_warning_only_in_zookeeper_mode() -> None:
    warning = "no topic can be created while only some brokers have a rack"

    assert warning in plan(in_zookeeper_mode())
    assert warning not in plan(in_zookeeper_mode(zookeeper_connect="", process_roles="broker"))


def test_settings_of_internal_topics_are_raised_although_the_topics_exist() -> None:
    cluster = in_zookeeper_mode(
        offsets_topic_replication_factor="2", transaction_state_log_min_isr="1"
    )
    cluster["topics"] += (topic("__consumer_offsets", [1, 2, 3], min_isr=2),)

    (settings,) = re.findall(r"```properties\n(.*?)```", plan(cluster), re.DOTALL)

    assert settings.split() == [
        "offsets.topic.replication.factor=3",
        "transaction.state.log.min.isr=2",
    ]


def uncovered_rules(readme: str) -> list[str]:
    section = readme.partition("## Not covered")[2].partition("\n## ")[0]
    return re.findall(r"kafkalint explain ([a-z-]+)", section)


@pytest.mark.slow
def test_unclean_election_is_disabled_where_it_is_set() -> None:
    cluster = snapshot("abc", topic("own", [1, 2, 3]), topic("inherits", [1, 2, 3]))
    cluster["topics"][0]["configs"][UNCLEAN] = {"value": "true", "source": "DYNAMIC_TOPIC_CONFIG"}
    shared = cluster["brokers"][0]["configs"]
    shared[UNCLEAN] = {"value": "true", "source": "STATIC_BROKER_CONFIG"}
    assert not uncovered_rules(plan(cluster))
    assert actions() == ["own add false", "default add false"]
    assert actions("Roll back") == ["own add true", "default delete"]

    shared[UNCLEAN]["source"] = "DYNAMIC_BROKER_CONFIG"
    assert uncovered_rules(plan(cluster)) == ["unclean-leader-election-enabled"]


def test_findings_of_probes_are_listed(monkeypatch: pytest.MonkeyPatch) -> None:
    def take(options: ConnectionOptions, _: object) -> Snapshot:
        cluster = snapshot("abc", topic("t", [1, 2, 3]))
        if options.probe:
            port = {"host": "k1", "port": 2181, "service": "zookeeper", "answers": True}
            cluster["open_ports"] = [port]
        return from_json(json.dumps(cluster).encode(), "cluster.json")

    monkeypatch.setattr(ConnectionOptions, "take", take)

    assert run_cli("plan", "--bootstrap=k1:9092", f"--out={OUT}").status == 0
    assert uncovered_rules((OUT / "README.md").read_text("utf-8")) == ["operator-port-open"]


@pytest.mark.slow
def test_only_findings_without_a_step_are_not_covered() -> None:
    cluster = snapshot("abca", topic("t", [1]), topic("wide", [1, 2, 3, 4], min_isr=3))
    assert not uncovered_rules(plan(cluster))

    for broker in cluster["brokers"]:
        broker["log_dirs"] = [{"path": "/data", "total": 100 * GIB, "usable": GIB}]
    rules = uncovered_rules(plan(cluster))
    assert "replication-factor-below-two" in rules
    assert any("full" in rule for rule in rules)


def test_titles_are_distinct_and_the_bootstrap_list_appears_once() -> None:
    topics = topic("t", [1]), topic("u", [1], min_isr=2), topic("v", [1], min_isr=1)
    readme = plan({**snapshot("abc", *topics), "bootstrap": ["k1:9092", "k2:9092"]})
    titles = re.findall(r"(?m)^## \d+\. (.*)", readme)
    assert len(titles) == len({*titles}) > 5
    assert plans.scripts(OUT, "Set up") == ["BOOTSTRAP=k1:9092,k2:9092"]
    assert not re.search(r'--bootstrap-server (?!"\$BOOTSTRAP")', readme)


def titles(cluster: Json) -> list[str]:
    plan(cluster)
    return [step.partition("\n")[0].removesuffix(" (manual)") for step in plans.steps(OUT)]


@pytest.mark.slow
@pytest.mark.parametrize(("brokers", "placement"), [(3, []), (4, ["Place the replicas by rack"])])
def test_one_restart_follows_the_copies(brokers: int, placement: list[str]) -> None:
    cluster = snapshot([None] * brokers, topic("t", [1]), min_isr=1, rf=1)
    cluster["features"] = {"eligible.leader.replicas.version": {"finalized": 1}}
    cluster["brokers"][0]["log_dirs"] = [{"path": "/tmp/kafka-logs"}]
    assert titles(cluster) == [
        "Copy replicas, batch 1 of 1",
        "Wait until all replicas are in sync",
        "Set min ISR to 2 by default",
        "Restart each node once: storage, zones, topic defaults",
        *placement,
        "Secure the cluster",
    ]


def test_replicas_in_one_rack_need_no_restart() -> None:
    steps = titles(snapshot("aaabc", topic("t", [1, 2, 3])))
    assert "Copy replicas, batch 1 of 1" in steps
    assert not [title for title in steps if title.startswith("Restart")]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("level", "observers", "position", "advice"),
    [
        (1, [102, 103], 0, "of controller 102, and then of 103"),
        (1, [102], 0, "First prepare 1 more node,"),
        (0, [], 1, "plan a maintenance window"),
    ],
)
def test_voters_come_first_unless_they_need_restarts(
    level: int, observers: list[int], position: int, advice: str
) -> None:
    cluster = snapshot("abc", topic("t", [1, 2]))
    members = {"voters": [{"id": 101}], "observers": [{"id": number} for number in observers]}
    cluster["quorum"] = {"leader": 101, "epoch": 1, "high_watermark": 9, **members}
    cluster["features"] = {"kraft.version": {"finalized": level}}
    plan(cluster)
    assert advice in plans.steps(OUT)[position]


def test_no_node_is_restarted_during_an_outage() -> None:
    cluster = snapshot([None] * 3, topic("t", [1, 2, 3], isr=[1, 2]))
    cluster["brokers"][2]["fenced"] = True
    assert titles(cluster) == ["End the outage"]


@pytest.mark.slow
def test_plan_ends_with_the_new_brokers_and_lists_what_follows() -> None:
    cluster = snapshot("ab", topic("t", [1]))

    assert titles(cluster) == ["Run at least three brokers"]
    assert not plans.assignment(OUT)
    readme = plan(cluster)
    assert "replication-factor-below-two" in readme.partition("## Left to the next plan")[2]
    assert "replication-factor-below-two" not in uncovered_rules(readme)


def test_accepted_number_of_brokers_does_not_end_the_plan() -> None:
    entry = {"rule": "broker-count-below-three", "reason": "a third host is on order"}
    Path(".kafkalint.yaml").write_text(json.dumps({"suppress": [entry]}))

    assert titles(snapshot("ab", topic("t", [1])))[-1] == "Secure the cluster"


def test_only_moves_off_a_dead_broker_run_without_a_throttle() -> None:
    plan(snapshot("abc", topic("healthy", [1]), topic("degraded", [1, 9], isr=[1])))

    batches = [script for script in plans.scripts(OUT, "Run") if "--execute" in script]

    assert ["--throttle" in script for script in batches] == [False, True]
    assert list(plans.assignment(OUT, "reassign-001")) == [("degraded", 0)]


def test_first_zookeeper_plan_gives_new_brokers_no_rack_and_mentions_the_ensemble() -> None:
    cluster = in_zookeeper_mode(zookeeper_connect="localhost:2181")

    readme = plan(cluster | {"brokers": cluster["brokers"][:1], "topics": []})

    assert "Leave `broker.rack` unset" in readme
    assert "`dataDir`" in readme


@pytest.mark.slow
@pytest.mark.parametrize(
    ("address", "is_certain"), [("k1,k2", True), ("k1", False), ("localhost", False)]
)
def test_small_ensemble_gets_the_settings_of_three_servers(address: str, is_certain: bool) -> None:
    plan(in_zookeeper_mode(zookeeper_connect=address))

    step, *later_steps = plans.steps(OUT)

    assert all(word in step for word in ("initLimit=", "syncLimit=", "myid", "dataDir"))
    assert not re.search("voter|controller", step)
    assert ("Count the `server.N` lines" not in step) == is_certain
    assert (not later_steps) == is_certain


@pytest.mark.parametrize("command", ["plan --out=out", "live --format=json --fail-on=never"])
def test_grant_commands_have_lines_of_their_own(cli: Cli, command: str) -> None:
    denial = {"call": "DescribeAcls", "scope": "cluster", "kind": "permission", "error": ""}
    denial["needs"] = "Describe on the cluster"
    cluster = snapshot("abc") | {"principal": "audit", "refusals": [denial]}
    Path("cluster.json").write_text(json.dumps(cluster))

    result = cli(*command.split(), "--from-snapshot=cluster.json")

    assert "runs:\n  $ kafka-acls.sh" in result.stderr
