"""kafkalint evaluates Jinja includes, filters and loops in an Ansible role with no inventory."""

from pathlib import Path

import pytest
from directories import write

from kafkalint.audit import Options, read_clusters
from kafkalint.model.facts.settings import effective
from kafkalint.reporters.readiness import member_counts

pytestmark = pytest.mark.usefixtures("tree")

PART = "roles/mq/templates/common.properties.j2"
INCLUDE = "{% include 'common.properties.j2' %}\n"
BROKER = "broker.id={{ number }}\nlog.dirs=/data/mq\nzookeeper.connect={{ ensemble }}\n"
SWITCH = "{% if is_large | default(false) %}\nnum.partitions=9\n{% endif %}\n"


def read_role(template, files):
    """Return the cluster of a role whose broker template ends with `template`."""
    role = {
        "roles/mq/defaults/main.yml": "unused: 1\n",
        "roles/mq/templates/server.properties.j2": BROKER + template,
    }
    write(Path(), role | files)
    (cluster,) = read_clusters(["."], Options())[0]
    return cluster


def test_included_settings_keep_their_location_and_are_no_second_node():
    part = "broker.rack=a\nnum.io.threads={{ count }}\n{% set count = 2 %}\n"
    template = "{% set count = 6 %}\n" + INCLUDE + "num.partitions={{ count }}\n"
    (node,) = read_role(template, {PART: part}).nodes

    threads = node.settings["num.io.threads"]
    assert (threads.data, threads.origins[0].path, threads.origins[0].line) == ("6", PART, 2)
    assert node.settings["num.partitions"].data == "6"
    assert not node.incomplete_reason


def test_include_can_supply_a_value():
    (node,) = read_role(f"num.partitions={INCLUDE}", {PART: "12\n"}).nodes

    assert node.settings["num.partitions"].data == "12"


def test_include_under_an_unknown_condition_gives_unknown_values():
    template = "{% if ansible_local.large %}\n" + INCLUDE + "{% endif %}\n"
    (node,) = read_role(template, {PART: "num.partitions=9\n"}).nodes

    assert node.settings["num.partitions"].is_unknown


def test_circular_include_may_set_anything():
    assert read_role(INCLUDE, {PART: INCLUDE}).nodes[0].incomplete_reason


def test_default_filter_decides_a_condition():
    assert "num.partitions" not in read_role(SWITCH, {}).nodes[0].settings


def test_default_filter_does_not_decide_what_a_host_overrides():
    (node,) = read_role(SWITCH, {"host_vars/mq1.yml": "is_large: true\n"}).nodes

    assert node.settings["num.partitions"].is_unknown


@pytest.mark.parametrize(("role", "expected"), [("mq", 2), ("{role: mq, count: 3}", None)])
def test_role_var_is_known_unless_a_role_parameter_may_override_it(role, expected):
    files = {
        "roles/mq/vars/main.yml": "count: 2\n",
        "site.yml": f"- hosts: kafka\n  roles: [{role}]\n",
    }
    (node,) = read_role("num.partitions={{ count }}\n", files).nodes

    assert effective(node, "num.partitions").or_else(None) == expected


@pytest.mark.parametrize(
    ("listener", "protocol"),
    [("{}", "PLAINTEXT"), ("{ssl_enabled: true, sasl_protocol: scram}", "SASL_SSL")],
)
def test_cp_ansible_filter_chooses_the_protocol(listener, protocol):
    template = "listeners={{ main | kafka_protocol_defaults(false, 'none') }}://:9092\n"
    (node,) = read_role(template, {"roles/mq/defaults/main.yml": f"main: {listener}\n"}).nodes

    assert node.settings["listeners"].data == f"{protocol}://:9092"


def test_zookeeper_template_is_not_counted_as_one_server():
    files = {
        "roles/zk/defaults/main.yml": "unused: 1\n",
        "roles/zk/templates/zoo.cfg.j2": "dataDir=/data/zk\nclientPort=2181\n{{ servers }}\n",
    }
    cluster = read_role(
        "zookeeper.connect={% for host in groups.zk %}{{ host }},{% endfor %}", files
    )

    assert len(cluster.nodes) == 2
    assert member_counts(cluster) == []


LISTENERS = {
    "roles/mq/defaults/main.yml": """\
endpoints:
  - {name: DATA, port: 9092, roles: [broker]}
  - {name: QUORUM, port: 9093, roles: [controller]}
"""
}


def collecting(statement, loop="endpoints"):
    """Return a template that runs `statement` in a loop, then joins `names` into a setting."""
    return (
        f"{{% set names = [] %}}\n{{% for endpoint in {loop} %}}\n{statement}\n{{% endfor %}}\n"
        "early.start.listeners={{ names | join(',') }}\nnum.partitions=6\n"
    )


@pytest.mark.parametrize(
    "statement",
    [
        "{% set _ = names.append(endpoint.name) %}",
        "{%- do names.append(endpoint.name) -%}",
        "{% if names.append(endpoint.name) %}{% endif %}",
        "{{ names.append(endpoint.name) }}",
    ],
)
def test_items_that_a_loop_appends_outlast_it(statement):
    (node,) = read_role(collecting(statement), LISTENERS).nodes

    assert node.settings["early.start.listeners"].data == "DATA,QUORUM"
    assert not node.incomplete_reason


@pytest.mark.parametrize(
    ("loop", "names"),
    [
        ("endpoints | selectattr('port', 'equalto', 9093)", "QUORUM"),
        ("endpoints | rejectattr('port', '>', 9092)", "DATA"),
        ("endpoints | rejectattr('zone', 'defined')", "DATA,QUORUM"),
    ],
)
def test_items_are_selected_by_a_test(loop, names):
    (node,) = read_role(collecting("{% do names.append(endpoint.name) %}", loop), LISTENERS).nodes

    assert node.settings["early.start.listeners"].data == names


@pytest.mark.parametrize(
    "template",
    [
        collecting("{% if ansible_local.on %}{% do names.append(endpoint.name) %}{% endif %}"),
        collecting("{% do names.append(lookup('env', endpoint.name)) %}"),
        collecting("{{ names.append(endpoint) }}", loop="groups.kafka"),
        collecting("{% do names.insert(0, endpoint.name) %}"),
    ],
    ids=["condition", "item", "loop", "method"],
)
def test_list_with_an_unknown_change_makes_only_its_setting_unknown(template):
    (node,) = read_role(template, LISTENERS).nodes

    reason = str(node.settings["early.start.listeners"].reason)
    assert reason == "early.start.listeners: template statements generate the value"
    assert node.settings["num.partitions"].data == "6"
    assert not node.incomplete_reason


@pytest.mark.parametrize(("item", "is_known"), [("port", True), ("lookup('env', port)", False)])
def test_variable_can_append_to_its_own_list(item, is_known):
    loop = f"{{% for port in [1, 2] %}}{{% set _ = ports.append({item}) %}}{{% endfor %}}"
    defaults = f'count: "{{% set ports = [] %}}{loop}{{{{ ports | length }}}}"\n'
    (node,) = read_role(
        "num.partitions={{ count }}\n", {"roles/mq/defaults/main.yml": defaults}
    ).nodes

    assert (node.settings["num.partitions"].data == "2") is is_known


def test_lines_that_an_unknown_loop_joins_are_one_setting():
    template = """\
advertised.listeners={% for endpoint in ansible_local.endpoints %}
{{- endpoint.name }}://
{{- endpoint.address }}{% endfor %}

"""
    (node,) = read_role(template, {}).nodes

    assert node.settings["advertised.listeners"].is_unknown
    assert not node.incomplete_reason
