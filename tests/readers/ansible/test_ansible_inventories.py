"""Each Ansible inventory is a deployment, whose broker template is rendered for each host."""

from pathlib import Path

import pytest
from directories import write

from kafkalint.audit import Options, read_clusters
from kafkalint.model.facts.quorum import quorum

pytestmark = pytest.mark.usefixtures("tree")

HOSTS = "inventories/prod/hosts"
TASKS = "roles/kafka/tasks/main.yml"
TEMPLATE = "roles/kafka/templates/server.properties.j2"
RENDER = "- template: src=server.properties.j2 dest=/etc/kafka/server.properties\n"
ROLE = {
    TASKS: RENDER,
    "roles/kafka/defaults/main.yml": "partitions: 1\nextra: {}\npeers: kafka\n",
    TEMPLATE: """\
process.roles=broker,controller
node.id={{ groups[peers].index(inventory_hostname) + 1 }}
controller.quorum.voters={% for host in groups[peers] %}
{{ loop.index }}@{{ host }}:9093{% if not loop.last %},{% endif %}
{% endfor %}

listeners=PLAINTEXT://{{ ansible_fqdn }}:9092,CONTROLLER://:9093
num.partitions={{ partitions }}
{% if rack is defined %}
broker.rack={{ rack }}
{% endif %}
{% for key, value in extra.items() %}
{{ key }}={{ value }}
{% endfor %}
""",
}
PROJECT = ROLE | {
    "site.yml": "- hosts: kafka\n  roles: [kafka]\n",
    HOSTS: "[east]\nk[01:02] rack=a\n[west]\nk03:2222\n[kafka:children]\neast\nwest\n",
}
CONFLUENT = """\
all:
  vars:
    ssl_enabled: true
    sasl_protocol: scram
    confluent_package_version: 7.9.1
    kafka_broker_custom_properties: {min.insync.replicas: 2}
    kafka_broker_custom_listeners:
      legacy: {name: LEGACY, port: 9095, ssl_enabled: false, sasl_protocol: none}
kafka_controller:
  hosts:
    c[1:3]:
kafka_broker:
  hosts:
    b1:
      kafka_broker_custom_properties: {broker.rack: a}
    b2:
"""


def read(files, path="."):
    """Write a Git repository, and return the clusters and reader warnings for `path`."""
    write(Path(), files | {".git/HEAD": "ref: refs/heads/main\n"})
    return read_clusters([path], Options())[:2]


def first_node_settings(files):
    (cluster,), notices = read(files)
    assert not notices
    return cluster.nodes[0].settings


def test_file_with_the_extension_inventory_is_one():
    files = dict(PROJECT)
    files["inventories/prod/main.inventory"] = files.pop(HOSTS)
    (cluster,), _ = read(files)
    assert "inventories/prod/main.inventory" in cluster.files


@pytest.mark.parametrize("path", [".", "inventories/prod", HOSTS, "roles/kafka"])
def test_template_is_rendered_for_each_host(path):
    (cluster,), _ = read(PROJECT, path)
    first, _, last = (node.settings for node in cluster.nodes)
    assert cluster.unit.name == "inventories/prod"
    assert not cluster.gaps.unknown_nodes_reason
    assert last["node.id"].data == "3"
    assert last["controller.quorum.voters"].data == "1@k01:9093,2@k02:9093,3@k03:9093"
    assert "broker.rack" not in last
    assert [(x.path, x.line) for x in first["broker.rack"].origins] == [(TEMPLATE, 10), (HOSTS, 2)]


def test_each_inventory_is_a_unit():
    lab = "all:\n  vars: {env: dev}\n  children:\n    kafka:\n      hosts:\n        lab-[a:b]:\n"
    clusters, _ = read(PROJECT | {"inventories/lab/hosts.yml": lab})
    assert [(x.unit.environment, len(x.nodes)) for x in clusters] == [("dev", 2), ("", 3)]


def test_groups_with_separate_quorums_are_separate_clusters():
    variables = {f"group_vars/{name}": f"peers: {name}\n" for name in ("east", "west")}
    clusters, _ = read(PROJECT | variables)
    assert [(x.name, len(x.nodes)) for x in clusters] == [("east", 2), ("west", 1)]


PRECEDENCE = [
    (HOSTS, PROJECT[HOSTS] + "[east:vars]\npartitions=N\n"),
    ("inventories/prod/group_vars/all.yml", "partitions: N"),
    ("group_vars/all/main.yml", "partitions: N"),
    ("inventories/prod/group_vars/kafka.yml", "partitions: N"),
    ("inventories/prod/group_vars/east", "partitions: N"),
    ("inventories/prod/host_vars/k01.yml", "partitions: N"),
    ("site.yml", PROJECT["site.yml"] + "  vars: {partitions: N}\n"),
    ("roles/kafka/vars/main.yml", "partitions: N"),
    (TASKS, "- set_fact: partitions=N\n" + RENDER),
    ("site.yml", "- hosts: kafka\n  roles: [{role: kafka, partitions: N}]\n"),
    ("inventories/prod/extra.yml", "partitions: N"),
]


@pytest.mark.slow
@pytest.mark.parametrize("count", range(1, len(PRECEDENCE) + 1))
def test_variable_precedence(count):
    layers = enumerate(PRECEDENCE[:count], 11)
    files = {path: text.replace("N", str(number)) for number, (path, text) in layers}
    assert first_node_settings(PROJECT | files)["num.partitions"].data == str(count + 10)


@pytest.mark.parametrize(
    ("task", "expected"),
    [
        ("set_fact: {partitions: '{{ partitions + item }}'}\n  loop: [2, 3]", "6"),
        ("set_fact: {partitions: 9}\n  when: rack == 'b'", "1"),
        ("set_fact: {partitions: 9}\n  when: ansible_memtotal_mb > 9", "{{ partitions }}"),
        ("include_vars: '{{ rack }}.yml'", "7"),
        ("include_vars: '{{ ansible_os_family }}.yml'", "{{ partitions }}"),
        ("include_tasks: main.yml", "1"),
    ],
)
def test_tasks_set_variables(task, expected):
    files = {TASKS: f"- {task}\n{RENDER}", "roles/kafka/vars/a.yml": "partitions: 7\n"}
    assert first_node_settings(PROJECT | files)["num.partitions"].data == expected


def test_setting_from_a_dictionary_points_at_its_entry():
    files = {"group_vars/kafka.yml": "extra:\n  log.dirs: /data\n  min.insync.replicas: 2\n"}
    value = first_node_settings(PROJECT | files)["min.insync.replicas"]
    assert (value.data, [origin.line for origin in value.origins]) == ("2", [13, 3])


def test_role_without_inventory_uses_its_defaults_and_facts():
    (cluster,), _ = read(ROLE | {TASKS: "- set_fact: {partitions: 5}\n" + RENDER})
    assert cluster.unit.uses_defaults
    assert cluster.nodes[0].settings["num.partitions"].data == "5"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "reason"),
    [
        ({HOSTS: "[kafka]\nk[0:999999999]\n"}, "too many hosts"),
        ({HOSTS: "[kafka]\nk1\n[kafka:children]\nkafka\n"}, "circular"),
        ({TASKS: "- lineinfile: path=/opt/kafka/server.properties line=a=1\n"}, "edits"),
        ({TASKS: "- lineinfile: {dest: '{{ config }}', line: log.dirs=/data}\n"}, "edits"),
        ({"site.yml": "- hosts: kafka\n  roles: [acme.apache-kafka]\n"}, "not in these files"),
    ],
)
def test_inventory_that_cannot_be_evaluated_is_reported(files, reason):
    _, notices = read(PROJECT | files)
    assert [(x.kind, x.path) for x in notices if reason in x.message] == [("unreadable", HOSTS)]


def test_unrelated_inventory_is_ignored():
    files = {"hosts": "[web]\nw1 kafka=k1:9092\n", "site.yml": "- hosts: web\n  roles: [nginx]\n"}
    assert read(files) == ((), ())


def test_confluent_inventory_overrides_the_defaults_of_the_collection():
    found = first_node_settings({"hosts.yml": CONFLUENT})
    expected = {
        "listeners": "INTERNAL://:9092,BROKER://:9091,LEGACY://:9095",
        "listener.security.protocol.map": "INTERNAL:SASL_SSL,BROKER:SASL_SSL,LEGACY:PLAINTEXT,"
        "CONTROLLER:SASL_SSL",
        "controller.quorum.voters": "9991@c1:9093,9992@c2:9093,9993@c3:9093",
        "sasl.mechanism.inter.broker.protocol": "SCRAM-SHA-512",
        "offsets.topic.replication.factor": "2",
        "min.insync.replicas": "2",
        "broker.rack": "a",
    }
    assert {key: found[key].data for key in expected} == expected
    assert found["min.insync.replicas"].origins[0].line == 6


def test_copy_of_the_collection_changes_its_defaults():
    role = "collections/ansible_collections/confluent/platform/roles/variables"
    found = first_node_settings(
        {
            "hosts.yml": CONFLUENT,
            "site.yml": "- hosts: kafka_broker\n  roles: [confluent.platform.kafka_broker]\n",
            f"{role}/defaults/main.yml": "kafka_broker_configure_multiple_listeners: false\n",
            f"{role}/vars/main.yml": "kafka_broker_properties: {a: {num.io.threads: 16}}\n",
        }
    )
    assert found["listeners"].data == "INTERNAL://:9092"
    assert found["num.io.threads"].is_known
    assert found["inter.broker.listener.name"].is_unknown


def test_sample_inventories_of_the_collection_are_ignored():
    assert read({"docs/sample_inventories/tls.yml": CONFLUENT})[0] == ()


@pytest.mark.parametrize(
    "hosts",
    [
        "[kafka_broker]\n<first ip>\n<second ip>\nk3.<domain>\n",
        "[kafka_broker]\n<ip>\n<ip>\n<ip>\n",
        "kafka_broker:\n  hosts:\n    <ip>:\n    <ip>:\n    <other ip>:\n",
    ],
)
def test_each_placeholder_is_a_host_with_an_unknown_address(hosts):
    (cluster,), _ = read({HOSTS: hosts})
    assert [node.host.is_unknown for node in cluster.nodes] == [True] * 3


@pytest.mark.parametrize(
    ("target", "is_rendered"),
    [("/etc/kafka/server.properties", True), ("{{ config }}", True), ("/srv/notes.txt", False)],
)
def test_template_is_recognized_by_its_destination(target, is_rendered):
    files = PROJECT | {
        TASKS: f"- template: src=node.j2 dest={target}\n",
        "roles/kafka/vars/main.yml": "config: /etc/kafka/broker.properties\n",
    }
    files["roles/kafka/templates/node.j2"] = files.pop(TEMPLATE)
    clusters, _ = read(files)
    assert ([len(cluster.nodes) for cluster in clusters] == [3]) is is_rendered


def test_voters_with_placeholder_hosts_are_counted():
    (cluster,), _ = read(PROJECT | {HOSTS: "[kafka]\n<a>\n<b>\n<c>\n"})
    assert quorum(cluster).size.data == 3


@pytest.mark.parametrize(("version", "broker_id"), [("7.9.1", "1"), ("8.1.0", "7"), ("", None)])
def test_confluent_collection_gives_node_id_to_brokers_since_8_1(version, broker_id):
    line = f"confluent_package_version: {version}" if version else ""
    hosts = CONFLUENT.replace("confluent_package_version: 7.9.1", line)
    hosts = hosts.replace("    b1:\n", "    b1:\n      node_id: 7\n")

    (cluster,), _ = read({"hosts.yml": hosts})

    broker = next(node for node in cluster.nodes if node.name == "b1")
    assert broker.settings["broker.id"].or_else(None) == broker_id
