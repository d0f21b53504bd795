"""kafkalint ignores Ansible input that sets no broker setting, and warns if it may matter."""

import pytest
from checklists import statuses_of
from invocation import audit_files

pytestmark = pytest.mark.usefixtures("tree")

TEMPLATE = "roles/kafka/templates/server.properties.j2"
PROJECT = {
    "site.yml": "- hosts: brokers\n  roles: [kafka]\n",
    "inventory/hosts": "[brokers]\nk1 node_id=1\nk2 node_id=2\nk3 node_id=3\n",
    "roles/kafka/defaults/main.yml": "uses_acls: true\n",
    "roles/kafka/tasks/main.yml": "- template: {src: server.properties.j2, dest: /etc/kafka/}\n",
    TEMPLATE: """\
broker.id={{ node_id }}
zookeeper.connect=z1:2181,z2:2181,z3:2181
default.replication.factor=3
min.insync.replicas={{ in_sync }}
{% if uses_acls %}
authorizer.class.name=kafka.security.authorizer.AclAuthorizer
{% endif %}
""",
}
VARIABLES = {"inventory/group_vars/brokers.yml": "in_sync: 2\n"}


def notices(files):
    return {notice.path: notice.message for notice in audit_files(files).notices}


@pytest.mark.parametrize("path", ["inventory/group_vars/kafka.yml", "vars/group_vars/all/main.yml"])
def test_variable_in_a_file_that_ansible_does_not_load_gets_a_notice(path):
    message = notices({**PROJECT, path: "in_sync: 2\n"})[path]
    assert message.startswith("sets in_sync, but Ansible does not load this file")


def test_variables_of_other_groups_get_no_notice_if_nothing_is_missing():
    assert not notices({**PROJECT, **VARIABLES, "group_vars/web.yml": "in_sync: 1\n"})


def test_dynamic_inventory_gets_a_notice():
    files = {**PROJECT, "inventory/aws_ec2.yml": "plugin: amazon.aws.aws_ec2\n"}
    del files["inventory/hosts"]
    assert "ansible-inventory -i inventory/aws_ec2.yml" in notices(files)["inventory/aws_ec2.yml"]


def test_omitted_setting_is_located_at_the_variable_that_omits_it(audit):
    files = {**PROJECT, "site.yml": PROJECT["site.yml"] + "  vars:\n    uses_acls: false\n"}
    findings = audit(files).findings
    (finding,) = (finding for finding in findings if finding.rule.id == "authorizer-missing")
    lines = [(origin.path, origin.line) for origin in finding.locations]
    assert lines[:2] == [("site.yml", 4), (TEMPLATE, 6)]


def test_comment_includes_nothing():
    template = PROJECT[TEMPLATE] + "{# from the sizing review #}\n"
    assert statuses_of({**PROJECT, **VARIABLES, TEMPLATE: template})["min-isr"] == "met"


@pytest.mark.parametrize(
    ("line", "status"),
    [("$1 node_id=$2", "met"), ("k4 node_id=4", "met"), ("k4 in_sync=1", "unknown: echo")],
)
def test_script_that_adds_a_host_changes_no_setting(line, status):
    files = {
        **PROJECT,
        **VARIABLES,
        "add.sh": f'echo "{line}" >> inventory/hosts\nkafka-topics.sh --list\n',
    }
    assert statuses_of(files)["min-isr"] == status


TASKS = "roles/kafka/tasks/main.yml"
STORED = {**PROJECT, **VARIABLES, TEMPLATE: f"{PROJECT[TEMPLATE]}log.dirs=/srv/a,/mnt/bus/logs\n"}


def storage_after(task):
    return statuses_of({**STORED, TASKS: f"{PROJECT[TASKS]}- {task}\n"})["storage"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "task",
    [
        "ansible.posix.mount: {path: /mnt/bus/, src: tmpfs, fstype: tmpfs, state: mounted}",
        "mount: name=/mnt/bus/logs src=none fstype=ramfs state=present",
        "{mount: {path: '{{ item }}', fstype: tmpfs}, loop: [/var/cache, /srv]}",
        "{mount: {path: /mnt, fstype: tmpfs}, when: ansible_memtotal_mb > 9000}",
        "mount: {path: '{{ ram_disk }}', fstype: tmpfs}",
        "command: mount -t tmpfs -o size=8g tmpfs /mnt/bus",
        "shell: mkdir -p /srv && sudo mount tmpfs /srv -t tmpfs -o size=8g",
        "lineinfile: {path: /etc/fstab, line: 'tmpfs /mnt/bus tmpfs size=8g 0 0'}",
    ],
)
def test_memory_file_system_over_the_logs_leaves_storage_unknown(task):
    assert storage_after(task).startswith("unknown: mount")


@pytest.mark.slow
@pytest.mark.parametrize(
    "task",
    [
        "mount: {path: /mnt/bus, src: /dev/sdb, fstype: xfs}",
        "mount: {path: /mnt/bus-cache, fstype: tmpfs}",
        "mount: {path: /mnt/bus/secrets, fstype: tmpfs}",
        "mount: {path: '/home/{{ user }}', fstype: tmpfs}",
        "mount: {path: /mnt/bus, fstype: tmpfs, state: absent}",
        "{mount: {path: /mnt/bus, fstype: tmpfs}, when: not uses_acls}",
        "shell: mount | grep tmpfs",
        "command: mount -t tmpfs",
        "lineinfile: {path: /etc/fstab, line: '# tmpfs /mnt/bus tmpfs size=8g 0 0'}",
    ],
)
def test_other_mounts_leave_storage_met(task):
    assert storage_after(task) == "met"


@pytest.mark.parametrize(("hosts", "status"), [("all", "unknown: mount -t tmpfs"), ("web", "met")])
def test_mount_in_another_playbook_counts_on_the_same_hosts(hosts, status):
    playbook = f"- hosts: {hosts}\n  tasks:\n    - mount: {{path: /srv, fstype: tmpfs}}\n"
    assert statuses_of({**STORED, "disks.yml": playbook})["storage"] == status


def test_mount_counts_for_a_role_without_an_inventory():
    role = {path: text for path, text in STORED.items() if path.startswith("roles/")}
    role[TASKS] += "- mount: {path: /srv, fstype: tmpfs}\n"
    assert statuses_of(role)["storage"] == "unknown: mount -t tmpfs"


@pytest.mark.parametrize(
    ("path", "status"), [("/var/lib/kafka", "unknown: mount -t tmpfs"), ("/var/cache", "met")]
)
def test_mount_counts_beside_the_confluent_collection(path, status):
    files = {
        "hosts.yml": "kafka_controller:\n  hosts:\n    c1:\nkafka_broker:\n  hosts:\n    k1:\n",
        "site.yml": (
            f"- hosts: all\n  tasks:\n    - mount: {{path: {path}, fstype: tmpfs}}\n"
            "- import_playbook: confluent.platform.all\n"
        ),
    }
    assert statuses_of(files)["storage"] == status
