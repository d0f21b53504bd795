"""If an Ansible task may create a topic with too low an RF or min ISR, durability is unknown."""

import pytest
from ready_clusters import DURABILITY_UNKNOWN, MIN_ISR_UNKNOWN, example, unmet_requirements

pytestmark = pytest.mark.slow

TASK = "kafka_topic: {name: orders, replica_factor: '{{ copies }}'}"
VARIABLES = "{one: 1, listed: [{copies: 3}, {copies: 1}], named: {orders: 3}}"


def playbook(task: str, hosts: str = "localhost") -> str:
    return f"- hosts: {hosts}\n  vars: {VARIABLES}\n  tasks:\n    - {{{task}}}\n"


@pytest.mark.parametrize(
    ("task", "expected"),
    [
        ("a.b.kafka_topic: {replica_factor: '{{ one }}'}", DURABILITY_UNKNOWN),
        ("kafka_topic: name=orders replica_factor=1", DURABILITY_UNKNOWN),
        ("kafka_topics: {topics: [{replica_factor: 3}, {replica_factor: 1}]}", DURABILITY_UNKNOWN),
        ("kafka_topics: {topics: '{{ undefined }}'}", DURABILITY_UNKNOWN),
        ("kafka_lib: {resource: topic, replica_factor: 2}", MIN_ISR_UNKNOWN),
        ("kafka_topic: {replica_factor: 3, options: {min.insync.replicas: 1}}", MIN_ISR_UNKNOWN),
        (
            "kafka_topic: {replica_factor: '{{ item.copies }}'}, loop: '{{ listed }}'",
            DURABILITY_UNKNOWN,
        ),
        (TASK, DURABILITY_UNKNOWN),
        ("kafka_topic: {replica_factor: '{{ item.value }}'}, with_dict: '{{ named }}'", {}),
        ("kafka_topic: {replica_factor: '{{ copies | default(3) }}'}", {}),
        ("kafka_topic: {replica_factor: 3, options: '{{ options | default(omit) }}'}", {}),
        ("kafka_topic: {replica_factor: 3, options: {retention.ms: '{{ undefined }}'}}", {}),
        ("kafka_topic: {replica_factor: 1, state: absent}", {}),
        ("kafka_topic: {replica_factor: 1}, when: one == 2", {}),
        ("set_fact: {kafka_topic: {replica_factor: 1}}", {}),
    ],
)
def test_only_a_violating_or_unresolved_value_costs_its_requirement(tree, task, expected):
    tree(example("vms") | {"topics.yml": playbook(task)})
    assert unmet_requirements() == expected


@pytest.mark.parametrize("copies", [1, 3])
@pytest.mark.parametrize("play", ["", "- {hosts: localhost, roles: [kafka-topics]}"])
def test_role_gets_its_defaults_with_or_without_a_play(tree, copies, play):
    files = {
        "site.yml": play,
        "roles/kafka-topics/tasks/main.yml": f"- {TASK}",
        "roles/kafka-topics/defaults/main.yml": f"copies: {copies}",
    }
    tree(example("vms") | files)
    assert unmet_requirements() == (DURABILITY_UNKNOWN if copies == 1 else {})


def test_each_inventory_supplies_the_variables_for_its_own_cluster(tree):
    files = {"topics.yml": playbook(TASK, "admin[0]")}
    for name, copies in (("east", 1), ("west", 3)):
        files |= example("vms", name)
        files[f"{name}/hosts.ini"] = "[admin]\nadmin-1\n"
        files[f"{name}/group_vars/admin.yml"] = f"copies: {copies}"
    tree(files)
    assert unmet_requirements("east") == DURABILITY_UNKNOWN
    assert unmet_requirements("west") == {}


def test_tasks_of_a_test_do_not_count(tree):
    tree(example("vms") | {"molecule/default/verify.yml": playbook(TASK)})
    assert unmet_requirements() == {}
