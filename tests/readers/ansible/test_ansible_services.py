"""kafkalint finds broker restarts, systemd units and Kafka downloads in Ansible tasks."""

import pytest

from kafkalint.audit import Options, read_clusters

TASKS = "roles/mq/tasks/main.yml"
HANDLERS = "roles/mq/handlers/main.yml"
PLAY = "- hosts: queue\n  roles: [mq]\n"
WRITE = "- template: {src: node.properties.j2, dest: /etc/mq/server.properties}\n"
NOTIFY = WRITE + "  notify: apply\n"
RESTART = "service: {name: '{{ mq_service }}', state: restarted}\n"
HANDLER = f"- name: apply\n  {RESTART}"
INSTALL = "- template: {src: unit.j2, dest: /etc/systemd/system/mq.service}\n"
UNIT = """\
[Service]
Environment=KAFKA_HEAP_OPTS=-Xmx5g
LimitNOFILE=2048
ExecStart=/opt/mq/bin/kafka-server-start.sh /etc/mq/server.properties
"""
PROJECT = {
    ".git/HEAD": "ref: refs/heads/main\n",
    "rollout.yml": PLAY,
    TASKS: NOTIFY,
    HANDLERS: HANDLER,
    "roles/mq/defaults/main.yml": "mq_service: mq\nmay_restart: false\n",
    "roles/mq/templates/unit.j2": UNIT,
    "roles/mq/templates/node.properties.j2": (
        "broker.id={{ number }}\nlog.dirs=/data/mq\nzookeeper.connect=zk1:2181\n"
    ),
}


@pytest.fixture(params=[{}, {"hosts.ini": "[queue]\nmq[1:3]\n"}], ids=["role", "inventory"])
def read(tree, request):
    def reader(files):
        tree(PROJECT | request.param | files)
        (cluster,) = read_clusters(["."], Options())[0]
        return cluster

    return reader


def restarting_playbooks(cluster):
    services = cluster.related_services
    return [service.name for service in services if service.host_setup.parallel_hosts]


@pytest.mark.slow
@pytest.mark.parametrize(
    "files",
    [
        {},
        {"rollout.yml": PLAY + "  serial: 100%\n"},
        {HANDLERS: HANDLER + "  when: not first_start.changed\n"},
        {HANDLERS: f"- listen: apply\n  {RESTART}"},
        {HANDLERS: "- name: apply\n  command: systemctl restart mq.service\n"},
        {HANDLERS: "- {name: apply, include_tasks: a.yml}", "roles/mq/tasks/a.yml": f"- {RESTART}"},
        {TASKS: f"{INSTALL}{WRITE}  register: written\n- {RESTART}  when: written is changed\n"},
    ],
)
def test_play_restarts_all_brokers(read, files):
    assert restarting_playbooks(read(files)) == ["rollout.yml"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "files",
    [
        {"rollout.yml": PLAY + "  serial: 1\n- hosts: queue\n  tasks: [{ping: }]\n"},
        {"rollout.yml": PLAY.replace("queue", "queue[0]")},
        {"rollout.yml": PLAY + "  handlers: [{name: apply, debug: {msg: restart it later}}]\n"},
        {TASKS: WRITE + INSTALL},
        {HANDLERS: HANDLER + "  throttle: 1\n"},
        {HANDLERS: HANDLER + "  run_once: true\n"},
        {HANDLERS: HANDLER + "  when: may_restart\n"},
        {HANDLERS: HANDLER + "  when: ansible_facts.services.mq.state != 'running'\n"},
        {HANDLERS: "- name: [\n"},
        {TASKS: WRITE + "- service: name=kafka-exporter state=restarted\n"},
    ],
)
def test_no_play_is_proven_to_restart_all_brokers(read, files):
    assert restarting_playbooks(read(files)) == []


def test_another_playbook_restarts_the_installed_unit(read):
    files = {
        TASKS: WRITE + INSTALL,
        "bounce.yml": "- hosts: queue\n  tasks:\n    - systemd: name=mq state=restarted\n",
        "other.yml": "- hosts: web\n  tasks:\n    - systemd: name=mq state=restarted\n",
    }

    assert restarting_playbooks(read(files)) == ["bounce.yml"]


@pytest.mark.parametrize(
    ("task", "counts"),
    [
        (INSTALL, True),
        ("- copy: src=kafka.service dest=/etc/systemd/system\n", True),
        (INSTALL + "  when: false\n", False),
        ("", False),
    ],
)
def test_only_an_installed_unit_counts(read, task, counts):
    cluster = read({TASKS: WRITE + task, "roles/mq/files/kafka.service": UNIT})

    assert any(option.data == "-Xmx5g" for option in cluster.nodes[0].jvm_options) == counts
    assert any("LimitNOFILE" in service.settings for service in cluster.related_services) == counts


@pytest.mark.parametrize(
    "edit",
    [
        "- lineinfile: {path: /etc/systemd/system/mq.service, line: Restart=always}\n",
        "- ini_file: path=/etc/systemd/system/mq.service.d/a.conf option=Restart value=always\n",
    ],
)
def test_directive_that_a_task_edits_is_unknown(read, edit):
    assert read({TASKS: WRITE + INSTALL + edit}).nodes[0].restart.is_unknown


@pytest.mark.parametrize(
    ("name", "is_kafka"), [("kafka_2.13-4.1.0.tgz", True), ("kafka_exporter-1.8.0.tgz", False)]
)
def test_archive_is_identified_by_its_download(read, name, is_kafka):
    download = f"- get_url: url=https://mirror.example.com/{name} dest=/tmp/kafka.tgz\n"
    cluster = read({TASKS: f"{download}- unarchive: src=/tmp/kafka.tgz dest=/opt\n{WRITE}"})

    assert any(service.host_setup.default_log4j for service in cluster.related_services) == is_kafka


@pytest.mark.parametrize("item", ["mq", "units/mq"])
def test_unit_that_a_loop_installs_counts(read, item):
    arguments = "src: '{{ item }}.service.j2', dest: /etc/systemd/system/mq.service"
    task = f"- template: {{{arguments}}}\n  loop: [{item}]\n"

    cluster = read({TASKS: WRITE + task, f"roles/mq/templates/{item}.service.j2": UNIT})

    assert "-Xmx5g" in [option.data for option in cluster.nodes[0].jvm_options]


@pytest.mark.slow
def test_loops_of_unrelated_templates_leave_the_budget_to_the_brokers(tree):
    unrelated = "- template: {src: '{{ item.a }}.ini.j2', dest: '/etc/{{ item.a }}.ini'}\n"
    unrelated += "  loop: '{{ sites }}'\n"
    files = {
        "hosts.ini": "[queue]\nmq[1:3]\n",
        TASKS: unrelated * 300 + WRITE + INSTALL,
        "roles/mq/vars/main.yml": "sites:\n" + "- {a: 'web', b: 'on', c: 'off'}\n" * 200,
        "roles/mq/templates/web.ini.j2": "[web]\nport=80\n",
    }
    tree(PROJECT | files)

    (cluster,) = read_clusters(["."], Options())[0]

    heaps = [[option.data for option in node.jvm_options] for node in cluster.nodes]
    assert heaps == [["-Xmx5g"]] * 3


START = "- service: {name: mq, state: started}\n"
STARTED = WRITE + INSTALL + START


@pytest.mark.slow
@pytest.mark.parametrize(
    "tasks",
    [
        STARTED,
        STARTED + "- service: {name: firewalld, enabled: true}\n",
        NOTIFY + INSTALL,
        WRITE + INSTALL + "- command: systemctl start mq.service\n",
    ],
)
def test_unit_that_is_only_started_stays_down_after_a_reboot(read, tasks):
    assert read({TASKS: tasks}).nodes[0].starts_at_boot.is_false


@pytest.mark.slow
@pytest.mark.parametrize(
    "files",
    [
        {TASKS: WRITE + START},
        {TASKS: WRITE + INSTALL},
        {TASKS: STARTED + "- systemd: name={{ mq_service }}.service enabled=yes\n"},
        {TASKS: STARTED + "- service: {name: '{{ unset }}', enabled: true}\n"},
        {TASKS: STARTED + "- service: {name: mq, enabled: '{{ unset }}'}\n"},
        {TASKS: STARTED + "  args: {enabled: true}\n"},
        {TASKS: STARTED + "- shell: systemctl --now enable mq\n"},
        {TASKS: STARTED + "- file: {dest: /a/default.target.wants/mq.service, state: link}\n"},
        {TASKS: STARTED, "boot.yml": "- hosts: all\n  tasks: [service: name=mq enabled=yes]\n"},
        {TASKS: STARTED, "image/setup.sh": "systemctl enable mq\n"},
        {TASKS: STARTED, "roles/app/files/app.service": "[Unit]\nWants=mq.service\n"},
    ],
)
def test_unit_may_be_enabled_elsewhere(read, files):
    assert read(files).nodes[0].starts_at_boot.is_absent


def test_installed_mount_unit_is_a_memory_file_system(read):
    files = {
        TASKS: WRITE + "- template: {src: disk.j2, dest: /etc/systemd/system/data.mount}\n",
        "roles/mq/templates/disk.j2": "[Mount]\nWhat=none\nWhere=/data\nType=tmpfs\n",
    }
    assert [caveat.name for caveat in read(files).gaps.caveats] == ["Type=tmpfs"]
