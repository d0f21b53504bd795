"""Whitespace around Jinja tags is kept or removed as ansible-core does it."""

import os
import subprocess
from pathlib import Path
from typing import NamedTuple

import javaproperties
import pytest
from directories import write
from invocation import Audit
from tools import require

from kafkalint.audit import Options, read_clusters
from kafkalint.model import Node

pytestmark = pytest.mark.usefixtures("tree")

BROKER = "broker.id=1\nlog.dirs=/data/mq\nzookeeper.connect=zk:2181\n"
BROKER_KEYS = ("broker.id", "log.dirs", "zookeeper.connect")
INVENTORY = {"hosts": "[kafka]\nmq1\n", "site.yml": "- hosts: kafka\n  roles: [kafka]\n"}
RACK = "broker.rack={% if true %}a{% endif %}\nnum.partitions=6\n"
JOINED = {"broker.rack": "anum.partitions=6"}
SEPARATE = {"broker.rack": "a", "num.partitions": "6"}
INCLUDE = "{% include 'rack.j2' %}\nnum.partitions=6\n"
INDENTED = "broker.rack={% for name in ['a', 'b'] %}\n{{ name }}{# #}\n  {% endfor %}\n\n"


class Sample(NamedTuple):
    """A test case: the end of a broker's template, and the settings that it must render to.

    `header` is the template's `#jinja2:` line, and `options` are those of the `template` task.
    """

    body: str
    settings: dict[str, str]
    header: str = ""
    options: str = ""


SAMPLES = {
    "endif": Sample(RACK, JOINED),
    "endfor": Sample(
        "broker.rack={% for name in ['a'] %}{{ name }}{% endfor %}\nnum.partitions=6\n", JOINED
    ),
    "comment-tag": Sample("broker.rack=a{# zone #}\nnum.partitions=6\n", JOINED),
    "crlf": Sample(RACK.replace("\n", "\r\n"), JOINED),
    "minus": Sample(RACK.replace("endif %}\n", "endif -%}\n\n  "), JOINED),
    "plus": Sample(RACK.replace("endif %}", "endif +%}"), SEPARATE),
    "blank-line": Sample(RACK.replace("%}\n", "%}\n\n"), SEPARATE),
    "trailing-space": Sample(RACK.replace("%}\n", "%} \n"), SEPARATE),
    "expression": Sample("broker.rack={{ 'a' }}\nnum.partitions=6\n", SEPARATE),
    "own-lines": Sample("{% if true %}\nbroker.rack=a\n{% endif %}\nnum.partitions=6\n", SEPARATE),
    "empty-line": Sample(
        "{% if false %}broker.rack=a{% endif %}\nnum.partitions=6\n", {"num.partitions": "6"}
    ),
    "joined-to-comment": Sample("# {% if true %}a{% endif %}\nnum.partitions=6\n", {}),
    "comment-joined": Sample("broker.rack=a{# #}\n# zone\n", {"broker.rack": "a# zone"}),
    "last-line": Sample("broker.rack={% if true %}a{% endif %}\n", {"broker.rack": "a"}),
    "header": Sample(RACK, SEPARATE, header="#jinja2: lstrip_blocks: True, trim_blocks: False\n"),
    "task": Sample(RACK, SEPARATE, options="trim_blocks: no"),
    "header-over-task": Sample(RACK, JOINED, "#jinja2:trim_blocks:True\n", "trim_blocks: false"),
    "indented": Sample(INDENTED, {"broker.rack": "a  b"}),
    "lstrip": Sample(INDENTED, {"broker.rack": "ab"}, options="lstrip_blocks: yes"),
    "include": Sample(INCLUDE, JOINED),
    "include-blank-line": Sample(INCLUDE.replace("%}\n", "%}\n\n"), SEPARATE),
    "include-header": Sample(INCLUDE, SEPARATE, header="#jinja2: keep_trailing_newline: True\n"),
}


def role(
    sample: Sample, name: str = "kafka", target: str = "/etc/server.properties"
) -> dict[str, str]:
    task = f"- template: {{src: server.properties.j2, dest: {target}, {sample.options}}}\n"
    files = {
        f"roles/{name}/tasks/main.yml": task,
        f"roles/{name}/templates/server.properties.j2": sample.header + BROKER + sample.body,
    }
    if "include" in sample.body:
        files[f"roles/{name}/templates/rack.j2"] = "broker.rack=a\n"
    return files


def read_node(files: dict[str, str]) -> Node:
    write(Path(), files)
    (cluster,) = read_clusters(["."], Options())[0]
    (node,) = cluster.nodes
    return node


def settings_of(node: Node) -> dict[str, str | None]:
    return {
        key: value.or_else(None) for key, value in node.settings.items() if key not in BROKER_KEYS
    }


@pytest.mark.slow
@pytest.mark.parametrize("project", [{}, INVENTORY], ids=["role", "inventory"])
@pytest.mark.parametrize("name", SAMPLES)
def test_template_has_the_settings_that_ansible_writes(name: str, project: dict[str, str]) -> None:
    assert settings_of(read_node(role(SAMPLES[name]) | project)) == SAMPLES[name].settings


@pytest.mark.parametrize("project", [{}, INVENTORY], ids=["role", "inventory"])
@pytest.mark.parametrize(("name", "lines"), [("endif", [5]), ("plus", []), ("own-lines", [])])
def test_notice_locates_a_setting_that_is_joined_to_the_previous_line(
    audit: Audit, name: str, lines: list[int], project: dict[str, str]
) -> None:

    notices = audit(role(SAMPLES[name]) | project, select=("guide",)).notices

    assert [notice.line for notice in notices if notice.find("template.joined-setting")] == lines


@pytest.mark.parametrize(
    ("before", "partitions"),
    [
        ("{% if ansible_local.zoned %}broker.rack=a{% endif %}\n", None),
        ("broker.rack=a{% if ansible_local.zoned %}\n\n{% endif %}\n", None),
        ("{% if ansible_local.zoned %}\nbroker.rack=a\n{% endif %}\n", "6"),
        ("broker.rack={% if ansible_local.zoned %}a\n{% else %}b\n{% endif %}\n", "6"),
    ],
)
def test_setting_is_unknown_if_a_condition_decides_whether_it_starts_a_line(
    before: str, partitions: str | None
) -> None:
    node = read_node(role(Sample(f"{before}num.partitions=6\n", {})))

    assert settings_of(node)["num.partitions"] == partitions


@pytest.mark.parametrize(
    "files",
    [
        pytest.param(
            role(Sample(RACK, {}, options="trim_blocks: '{{ ansible_local.trim }}'")), id="option"
        ),
        pytest.param({"templates/server.properties.j2": BROKER + RACK}, id="renderer"),
    ],
)
def test_setting_is_unknown_if_the_line_break_may_be_removed(files: dict[str, str]) -> None:
    assert settings_of(read_node(files)) == {"broker.rack": "a", "num.partitions": None}


@pytest.mark.conformance
def test_ansible_writes_the_settings_of_the_samples() -> None:
    require("ansible-playbook")
    directory = Path.cwd()
    for name, sample in SAMPLES.items():
        write(directory, role(sample, name, str(directory / f"{name}.properties")))
    play = f"- {{hosts: localhost, gather_facts: false, roles: [{', '.join(SAMPLES)}]}}\n"
    write(directory, {"site.yml": play})

    subprocess.run(
        ["ansible-playbook", "site.yml"],
        env=os.environ | {"ANSIBLE_HOME": str(directory / ".ansible"), "LC_ALL": "C.UTF-8"},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        check=True,
    )

    for name, sample in SAMPLES.items():
        written = javaproperties.loads(Path(f"{name}.properties").read_text())
        trimmed = {key: value.strip() for key, value in written.items()}  # as Kafka does
        assert trimmed == javaproperties.loads(BROKER) | sample.settings, name
