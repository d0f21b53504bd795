"""Ansible's `copy`, `lineinfile` and `replace` give the same settings as in ansible-core."""

import os
import subprocess
from pathlib import Path

import javaproperties
import pytest
from directories import write
from invocation import Cli
from tools import require

from kafkalint.audit import Options, read_clusters
from kafkalint.model import Node

pytestmark = pytest.mark.usefixtures("tree")

TASKS = "roles/kafka/tasks/main.yml"
DEFAULTS = "roles/kafka/defaults/main.yml"
PATH = "/etc/kafka/server.properties"
ISR = "min.insync.replicas"
CONTENT = """\
broker.id=1
log.dirs=/data/mq
zookeeper.connect=zk:2181
num.partitions=2
num.partitions=3
#broker.rack=none
min.insync.replicas=1"""
BASE = javaproperties.loads(CONTENT)
COPY = (
    f"- copy:\n    dest: {PATH}\n    content: |-\n      " + CONTENT.replace("\n", "\n      ") + "\n"
)
UNPACK = "- unarchive: {src: 'https://example.org/kafka_2.13-3.9.1.tgz', dest: /opt}\n"
SAMPLE = "/opt/kafka_2.13-3.9.1/config/server.properties"
UNKNOWN_CONDITION = "  when: ansible_local.large\n"


def edit(arguments: str, path: str = PATH) -> str:
    return f"- lineinfile: {{path: '{path}', {arguments}}}\n"


def substitute(pattern: str, replacement: str, options: str = "") -> str:
    return f"- replace: {{path: {PATH}, regexp: '{pattern}', replace: '{replacement}'{options}}}\n"


SET_ISR = f"regexp: '^{ISR}=', line: {ISR}=2"
EDITS: dict[str, tuple[str, dict[str, str | None]]] = {
    "regexp": (edit(SET_ISR), {ISR: "2"}),
    "replace": (substitute(rf"^{ISR}\s*=\s*.*$", f"{ISR}={{{{ 1 + 1 }}}}"), {ISR: "2"}),
    "replace-part": (substitute("/data/", "/srv/"), {"log.dirs": "/srv/mq"}),
    "replace-group": (substitute(r"^#(broker\.rack)=.*", r"\1=a"), {"broker.rack": "a"}),
    "replace-all": (substitute("(?m)^num.partitions=.*", ""), {"num.partitions": None}),
    "replace-key": (substitute("^log.*", "broker.rack=a"), {"log.dirs": None, "broker.rack": "a"}),
    "replace-nothing": (substitute("^num.io.threads=.*", "num.io.threads=4"), {}),
    "append": (edit(f"line: {ISR}=2"), {ISR: "2"}),
    "no-match": (edit("regexp: ^num.io, line: num.io.threads=4"), {"num.io.threads": "4"}),
    "present-earlier": (edit("line: num.partitions=2"), {}),
    "last-match": (edit("regexp: ^num.part, line: num.partitions=9"), {"num.partitions": "9"}),
    "first-match": (edit("regexp: ^num.part, line: num.partitions=9, firstmatch: yes"), {}),
    "comment": (
        edit(r"regexp: '^#?\s*broker\.rack\s*=.*$', line: broker.rack=a"),
        {"broker.rack": "a"},
    ),
    "comment-out": (edit(f"regexp: ^min, line: '#{ISR}=1'"), {ISR: None}),
    "search-string": (edit(f"search_string: replicas=, line: {ISR}=2"), {ISR: "2"}),
    "literal-search": (edit("search_string: 'min.*', state: absent"), {}),
    "absent": (edit("regexp: ^num.part, state: absent"), {"num.partitions": None}),
    "absent-line": (edit("line: num.partitions=3, state: absent"), {"num.partitions": "2"}),
    "backrefs": (edit(r"regexp: '^(min.*)=1$', line: '\1=2', backrefs: yes"), {ISR: "2"}),
    "backrefs-no-match": (edit("regexp: ^x, line: broker.rack=a, backrefs: yes"), {}),
    "position": (edit("line: broker.rack=a, insertbefore: BOF"), {"broker.rack": "a"}),
    "order": (edit(SET_ISR) + edit(SET_ISR.replace("=2", "=3")), {ISR: "3"}),
    "written-again": (edit(SET_ISR) + COPY, {}),
    "skipped": (edit(SET_ISR) + "  when: false\n", {}),
    "other-file": (edit(f"{SET_ISR}, create: yes", "/etc/kafka/old/server.properties"), {}),
    "free-form": (f"- lineinfile: dest={PATH} regexp=^min line='{ISR}=2'\n", {ISR: "2"}),
    "loop": (
        edit("regexp: '^{{ item.key }}=', line: '{{ item.key }}={{ item.value }}'")
        + f"  with_dict: {{{ISR}: 2, broker.rack: a}}\n",
        {ISR: "2", "broker.rack": "a"},
    ),
    "link": (
        "- file: {src: /etc/kafka/., dest: /etc/kafka/current, state: link}\n"
        + edit(SET_ISR, "/etc/kafka/current/server.properties"),
        {ISR: "2"},
    ),
    "statements": (
        COPY + "      {% if false %}\n      broker.rack=a\n      {% endif %}\n",
        {},
    ),
}


def expected(changes: dict[str, str | None]) -> dict[str, str]:
    return {key: text for key, text in (BASE | changes).items() if text is not None}


def project(tasks: str) -> dict[str, str]:
    return {
        "hosts": "[kafka]\nmq1\n",
        "site.yml": "- hosts: kafka\n  roles: [kafka]\n",
        TASKS: tasks,
    }


def read_node(tasks: str, files: dict[str, str] | None = None) -> Node:
    write(Path(), project(tasks) | (files or {}))
    (cluster,) = read_clusters(["."], Options())[0]
    (node,) = cluster.nodes
    return node


def unknown_keys(node: Node) -> set[str]:
    return {key for key, value in node.settings.items() if value.is_unknown}


@pytest.mark.slow
@pytest.mark.parametrize("name", EDITS)
def test_file_has_the_settings_that_ansible_writes(name: str) -> None:
    tasks, changes = EDITS[name]

    settings = read_node(COPY + tasks).settings

    assert {key: value.or_else(None) for key, value in settings.items()} == expected(changes)


@pytest.mark.conformance
def test_ansible_writes_the_settings_of_the_edits() -> None:
    require("ansible-playbook")
    for name, (tasks, _) in EDITS.items():
        Path(name).mkdir()
        local_tasks = (COPY + tasks).replace("/etc/kafka", str(Path.cwd() / name))
        write(Path(), {f"roles/{name}/tasks/main.yml": local_tasks})
    play = f"- {{hosts: localhost, gather_facts: false, roles: [{', '.join(EDITS)}]}}\n"
    write(Path(), {"site.yml": play})

    subprocess.run(
        ["ansible-playbook", "site.yml"],
        env=os.environ | {"ANSIBLE_HOME": str(Path.cwd() / ".ansible"), "LC_ALL": "C.UTF-8"},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        check=True,
    )

    for name, (_, changes) in EDITS.items():
        written = javaproperties.loads(Path(name, "server.properties").read_text())
        assert written == expected(changes), name


@pytest.mark.parametrize(
    ("module", "source"),
    [("template", "templates/server.properties.j2"), ("copy", "files/server.properties")],
)
def test_line_is_edited_in_a_file_of_the_role(module: str, source: str) -> None:
    install = f"- {module}: {{src: {Path(source).name}, dest: {PATH}}}\n"

    node = read_node(install + edit(SET_ISR), {f"roles/kafka/{source}": CONTENT})

    assert node.settings[ISR].data == "2"
    assert node.settings["log.dirs"].origins[0].path == f"roles/kafka/{source}"


@pytest.mark.parametrize(
    ("unpack", "path"),
    [
        (UNPACK, SAMPLE),
        (
            UNPACK.replace("/opt", "/opt/mq, extra_opts: [--strip-components=1]"),
            "/opt/mq/config/server.properties",
        ),
        (
            "- get_url: {url: 'https://example.org/kafka_2.13-3.9.1.tgz', dest: /tmp/mq.tgz}\n"
            "- unarchive: {src: /tmp/mq.tgz, dest: /opt}\n",
            SAMPLE,
        ),
    ],
)
def test_line_is_edited_in_the_sample_of_a_release(unpack: str, path: str) -> None:
    node = read_node(unpack + edit(SET_ISR, path))

    assert node.settings[ISR].data == "2"
    assert node.settings["log.dirs"].data == "/tmp/kafka-logs"
    assert node.patch_release.data == "3.9.1"


@pytest.mark.parametrize(
    "earlier",
    [
        "- package: name=kafka\n",
        UNPACK.replace("3.9.1", "{{ ansible_local.release }}"),
        UNPACK + f"- get_url: {{url: 'https://example.org/mq', dest: {SAMPLE}}}\n",
        UNPACK + "- copy: {src: config/, dest: /opt/kafka_2.13-3.9.1/config}\n",
    ],
)
def test_edit_of_a_file_that_is_not_shown_is_not_checked(earlier: str) -> None:
    write(Path(), project(earlier + edit(SET_ISR, SAMPLE)))

    clusters, notices = read_clusters(["."], Options())[:2]

    assert not clusters
    assert ["edits server.properties" in notice.message for notice in notices] == [True]


@pytest.mark.slow
@pytest.mark.parametrize(
    "tasks",
    [
        edit(SET_ISR) + UNKNOWN_CONDITION,
        substitute("replicas=1", "replicas=2") + UNKNOWN_CONDITION,
        substitute("replicas=1", "replicas=2", ", before: zookeeper"),
        edit("regexp: ^min, state: absent") + UNKNOWN_CONDITION,
        f"      {{% if ansible_local.large %}}\n      {ISR}=3\n      {{% endif %}}\n"
        + edit("regexp: replicas=1, state: absent"),
        edit(SET_ISR) + "  run_once: true\n",
        edit(SET_ISR, "{{ ansible_local.home }}/server.properties"),
        edit(f"line: {ISR}=2, insertbefore: BOF"),
        edit(f"regexp: '^(min.+)+=', line: {ISR}=2"),
        "- command: ln -s /etc/kafka /opt/mq\n" + edit(SET_ISR, "/opt/mq/server.properties"),
        f"- blockinfile: {{path: {PATH}, block: {ISR}=3}}\n"
        + edit(f"regexp: 'replicas=1', line: {ISR}=2"),
    ],
)
def test_uncertain_edit_makes_only_its_setting_unknown(tasks: str) -> None:
    assert unknown_keys(read_node(COPY + tasks)) == {ISR}


def test_replace_edits_a_partly_unknown_line() -> None:
    listeners = edit("line: 'listeners=PLAINTEXT://{{ ansible_local.host }}:1'")
    node = read_node(COPY + listeners + substitute("^listeners=.*", "listeners=SSL://:1"))
    assert node.settings["listeners"].data == "SSL://:1"
    assert not unknown_keys(node)


@pytest.mark.parametrize(
    "tasks",
    [
        edit("line: '{{ ansible_local.line }}'"),
        substitute("^log.dirs=[^#]*", ""),
        substitute(r"^log.dirs=.*\s.*", ""),
        substitute("^log.dirs=.*", "{{ ansible_local.line }}"),
        edit("regexp: '{{ ansible_local.key }}', state: absent"),
        f"- ini_file: {{path: {PATH}, option: {ISR}, value: 2}}\n",
        f"- copy: {{src: /tmp/new, remote_src: yes, dest: {PATH}}}\n",
    ],
)
def test_edit_of_any_line_makes_all_settings_unknown(tasks: str) -> None:
    assert unknown_keys(read_node(COPY + tasks)) == set(BASE)


def test_partly_unknown_line_is_selected_by_its_key() -> None:
    listeners = "      listeners=PLAINTEXT://{{ ansible_fqdn }}:9092\n"
    advertise = edit("regexp: ^advertised.listeners=, line: 'advertised.listeners=SSL://a:1'")
    replace = edit("regexp: ^listeners=, line: 'listeners=SSL://:1'")

    node = read_node(COPY + listeners + advertise + replace)

    assert not unknown_keys(node)
    assert node.settings["listeners"].data == "SSL://:1"


@pytest.mark.parametrize(
    ("tasks", "location"),
    [
        ("", (TASKS, 10)),
        (edit(SET_ISR), (TASKS, 11)),
        (edit(f"line: '{ISR}={{{{ in_sync }}}}'"), (DEFAULTS, 1)),
        (edit("line: '{{ item }}'") + f"  loop:\n  - broker.rack=a\n  - {ISR}=2\n", (TASKS, 14)),
        (edit(f"line: '{ISR}={{{{ item.n }}}}'") + "  loop:\n  - n: 3\n  - n: 2\n", (TASKS, 14)),
    ],
)
def test_value_is_located_where_it_was_last_set(tasks: str, location: tuple[str, int]) -> None:
    node = read_node(COPY + tasks, {DEFAULTS: "in_sync: 2\n"})

    source = node.settings[ISR].origins[0].source

    assert (source.path, source.line) == location


def test_fix_does_not_edit_a_line_that_a_task_overwrites(cli: Cli) -> None:
    source = "roles/kafka/files/server.properties"
    tasks = f"- copy: {{src: server.properties, dest: {PATH}}}\n"
    tasks += edit("regexp: ^log.dirs, line: log.dirs=/tmp/mq")

    cli("fix", ".", "--new", "--write", files=project(tasks) | {source: CONTENT})

    assert "log.dirs=/data/mq" in Path(source).read_text()


@pytest.mark.parametrize(
    "tasks",
    [
        "- template: {src: other.j2, dest: '/etc/kafka/{{ item }}.properties'}\n  loop: [server]\n",
        "- template: {src: other.j2, dest: '/etc/kafka/{{ item }}'}\n  loop: [server.properties]\n",
        "- template: {src: server.properties, dest: /etc/kafka}\n",
        f"- file: {{src: {PATH}, dest: /etc/mq.ini, state: link}}\n"
        "- template: {src: other.j2, dest: /etc/mq.ini, follow: true}\n",
    ],
    ids=["extension", "name", "directory", "link"],
)
def test_another_template_that_replaces_the_file_makes_it_unknown(tasks: str) -> None:
    assert ISR in unknown_keys(read_node(COPY + tasks))
