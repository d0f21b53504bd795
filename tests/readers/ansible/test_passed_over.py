"""kafkalint ignores Ansible input that sets no broker setting, and warns if it may matter."""

from __future__ import annotations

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
