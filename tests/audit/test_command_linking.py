"""A script's unsafe admin command makes a requirement unknown, because the script may never run.

The command affects only the cluster that is nearest to the script in the directory tree.
"""

from pathlib import Path

import pytest
from directories import commit
from ready_clusters import (
    ALL_UNKNOWN,
    CREATE,
    DURABILITY_UNKNOWN,
    LOWER_MIN_ISR,
    MIN_ISR_UNKNOWN,
    ONE_REPLICA,
    example,
    unmet_requirements,
)

pytestmark = pytest.mark.slow

ALLOW = "kafka-acls --add --allow-principal 'User:*'"
ACLS_UNKNOWN = {"acls": "unknown"}
UNIT = "[Service]\nExecStart=/bin/kafka-server-start /etc/server.properties\n"


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        (ONE_REPLICA, DURABILITY_UNKNOWN),
        (f"{CREATE} --replication-factor 2", MIN_ISR_UNKNOWN),
        (f"{CREATE} --config min.insync.replicas=3", MIN_ISR_UNKNOWN),
        (LOWER_MIN_ISR, MIN_ISR_UNKNOWN),
        (f"ssh -i key kafka-1 <<EOF\n{LOWER_MIN_ISR}\nEOF", MIN_ISR_UNKNOWN),
        (f'ARGS=(--replication-factor 1)\n{CREATE} "${{ARGS[@]}}"', DURABILITY_UNKNOWN),
        (f"{ALLOW} --producer --consumer --topic '*' --group '*'", ACLS_UNKNOWN),
        (f"for o in Read Write; do {ALLOW} --operation $o --topic=\\*; done", ACLS_UNKNOWN),
        (f"{ALLOW} --cluster", ACLS_UNKNOWN),
        (f"{ALLOW} --cluster --operation ClusterAction", ACLS_UNKNOWN),
        ("sed -i s/a/b/ /etc/kafka/server.properties", ALL_UNKNOWN),
        (f"{CREATE} --replication-factor 3 --config min.insync.replicas=2", {}),
        (f"{CREATE} --replication-factor $COPIES", {}),
        (f"{ALLOW} --consumer --topic '*' --group '*'", {}),
        (f"{ALLOW} --topic orders", {}),
        (f"{ALLOW} --cluster --allow-host 10.0.0.1", {}),
        (f"{ALLOW} --cluster --operation Describe", {}),
        ("sed -i s/a/b/ /etc/kafka/client.properties", {}),
        ("cp kafka-1/server.properties /etc/kafka/server.properties", {}),
    ],
)
def test_only_a_violating_value_costs_its_requirement(tree, script, expected):
    tree(example("vms") | {"admin.sh": script})
    assert unmet_requirements() == expected


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("kubectl -n kafka patch kafka events --type merge --patch-file a.json", ALL_UNKNOWN),
        ("kubectl scale kafkanodepools.kafka.strimzi.io/nodes --replicas 1", ALL_UNKNOWN),
        ("yq -i 'del(.spec.kafka.authorization)' ../kafka.yaml", ALL_UNKNOWN),
        ("kubectl patch kafka billing -p '{}'", {}),
        ("kubectl scale deployment shop --replicas 1", {}),
        ("""kubectl patch kafka events -p '{"metadata": {"finalizers": null}}'""", {}),
        ("sed -i 's/{{ host }}/a.example.com/g' kafka.yaml", {}),
        ("yq -i '.spec.kafka.image = env(IMAGE)' kafka.yaml", {}),
        ("kubectl apply -f kafka.yaml", {}),
    ],
)
def test_edit_of_the_brokers_resource_costs_all_requirements(tree, script, expected):
    tree(example("strimzi") | {"ops/deploy.sh": script})
    assert unmet_requirements() == expected


@pytest.mark.parametrize("path", ["tests/a.sh", "smoke-test.sh", "examples/a.sh", "README"])
def test_tests_examples_and_documentation_do_not_count(tree, path):
    tree(example("vms") | {path: ONE_REPLICA})
    assert unmet_requirements() == {}


def test_command_belongs_to_the_nearest_cluster(tree):
    tree(example("vms", "eu") | example("msk", "us") | {"us/bin/tune.sh": LOWER_MIN_ISR})
    assert unmet_requirements("eu") == {}
    assert unmet_requirements("us") == MIN_ISR_UNKNOWN


def test_script_in_chart_values_counts(audit):
    values = (
        "controller: {replicaCount: 3}\nimage: {repository: bitnami/kafka}\n"
        "overrideConfiguration: {default.replication.factor: 3, min.insync.replicas: 2}\n"
        f"provisioning:\n  enabled: true\n  postScript: {LOWER_MIN_ISR}\n"
    )
    (cluster,) = audit({"kafka/values.yaml": values}).clusters
    caveats = {caveat.name: caveat for caveat in cluster.gaps.caveats}
    assert caveats["kafka-configs"].blocks_pull_request


def test_lone_script_is_no_cluster(audit):
    report = audit({"topics.sh": ONE_REPLICA})
    assert not report.clusters
    assert not report.notices


def test_configured_threshold_applies(tree, cli):
    tree(example("vms") | {"tune.sh": LOWER_MIN_ISR, ".kafkalint.yaml": "min-isr: 1\n"})
    assert cli("check", "--require-ready").status == 0


@pytest.mark.parametrize("path", ["topics.sh", "ops/once/topics.sh"])
def test_pull_request_that_only_adds_a_script_gets_a_notice(tree, cli, path):
    tree(example("vms"))
    base = commit()
    tree({path: f"{ONE_REPLICA} --password hunter2"})
    commit()
    result = cli("check", "--since", base, "--full")
    assert result.status == 0
    output = result.stdout + result.stderr
    assert "`kafka-topics` is not evaluated" in output
    assert "hunter2" not in output


def test_pull_request_that_adds_a_command_to_a_unit_is_incomplete(tree, cli):
    tree(example("vms") | {"kafka.service": UNIT})
    base = commit()
    tree({"kafka.service": f"{UNIT}ExecStartPost=/bin/{LOWER_MIN_ISR}\n"})
    commit()
    result = cli("check", "--since", base)
    assert result.status == 3
    assert "Kafkalint-Accept: incomplete" in result.stdout + result.stderr


def test_pull_request_that_removes_a_script_affects_the_cluster(tree, cli):
    tree(example("vms") | {"ops/tune.sh": LOWER_MIN_ISR})
    base = commit()
    Path("ops/tune.sh").unlink()
    commit()
    result = cli("check", "--since", base, "--format", "json")
    assert result.status == 0
    assert '"affected": true' in result.stdout


def test_backup_of_the_brokers_file_is_no_edit(tree):
    script = "ssh kafka-1 cat /etc/kafka/server.properties > backup/server.properties"
    tree(example("vms") | {"ops/support/bundle.sh": script})
    assert unmet_requirements() == {}
