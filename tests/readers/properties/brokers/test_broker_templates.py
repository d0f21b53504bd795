"""Templates of properties files: literal settings are known, and unresolved ones are unknown."""

import pytest

from kafkalint.core.values import Provenance

ROLE = "roles/kafka/templates/server.properties.j2"
DEFAULTS = "roles/kafka/defaults/main.yml"
CERTAIN = "broker.id=1\nlog.dirs=/data\n"


def only_node(reading):
    (cluster,) = reading.clusters
    (node,) = cluster.nodes
    return node


def settings(read, template, beside=None, variables=None):
    files = {ROLE: CERTAIN + template, **(beside or {})}
    return only_node(read(files, variables)).settings


def shown(value):
    return "unknown" if value.is_unknown else value.data


def test_literals_in_a_template_are_literals(read):
    found = settings(read, "ssl.keystore.password=changeit\nnum.partitions={{ partitions }}\n")
    assert found["ssl.keystore.password"].data == "changeit"
    assert found["num.partitions"].data == "{{ partitions }}"


def test_statements_and_comments_are_not_settings(read):
    template = "{% if tls is defined %}\nssl.client.auth=required\n{% endif %}\n{#\nport=1\n#}\n"
    assert set(settings(read, template)) == {"broker.id", "log.dirs", "ssl.client.auth"}


def test_tag_in_a_comment_of_a_plain_file_is_a_comment(read):
    content = f"{CERTAIN}# {{% if x %}}\n\nnum.partitions=3\n# {{% else %}}\n\nnum.partitions=6\n"
    content += "# {% endif %}\n\na={{ b }}\n"
    assert only_node(read({"server.properties": content})).settings["num.partitions"].data == "6"
    assert settings(read, content.removeprefix(CERTAIN))["num.partitions"].is_unknown


def test_positions_survive_the_statements(read):
    found = settings(read, "{# a\nb #}\n{% if x %}\n  num.partitions=3\n{% endif %}\n")
    assert found["num.partitions"].origins[0].span == (6, 3, 6, 19)


def test_a_setting_on_one_line_with_its_condition(read):
    found = settings(read, "{% if x %}num.partitions=3{% endif %}\n")
    assert (
        str(found["num.partitions"].reason)
        == "num.partitions depends on conditions of the template"
    )


def test_a_setting_with_a_value_for_each_branch_is_unknown(read):
    found = settings(
        read, "{% if x %}\nnum.partitions=3\n{% else %}\nnum.partitions=6\n{% endif %}\n"
    )
    assert found["num.partitions"].is_unknown
    assert [origin.line for origin in found["num.partitions"].origins] == [4, 6]


def test_branches_that_agree_are_known(read):
    found = settings(
        read, "{% if x %}\nnum.partitions=3\n{% else %}\nnum.partitions=3\n{% endif %}\n"
    )
    assert found["num.partitions"].data == "3"


def test_loop_in_one_branch_keeps_other_branch_unknown(read):
    found = settings(
        read,
        "{% if all is defined %}\nlisteners={% for l in all %}{{ l }},{% endfor %}\n\n"
        "{% else %}\nlisteners=PLAINTEXT://:9092\n{% endif %}\n",
    )
    assert found["listeners"].is_unknown


def test_alternative_values_are_unknown(read):
    found = settings(
        read,
        "{% if dynamic %}\ncontroller.quorum.bootstrap.servers=a:9093\n{% else %}\n"
        "controller.quorum.voters=1@a:9093\n{% if x %}\nport=1\n{% endif %}\n{% endif %}\n",
    )
    assert {key for key, value in found.items() if value.is_unknown} == {
        "controller.quorum.bootstrap.servers",
        "controller.quorum.voters",
        "port",
    }


def test_a_secret_in_a_branch_is_a_secret(read):
    found = settings(
        read,
        "{% if x %}\nssl.key.password=changeit\n{% else %}\nssl.key.password=secret1\n"
        "{% endif %}\n",
    )
    assert found["ssl.key.password"].is_known
    assert [origin.line for origin in found["ssl.key.password"].origins] == [4, 6]


def test_conditional_value_may_override_earlier_value(read):
    found = settings(read, "num.partitions=3\n{% if x %}\nnum.partitions=6\n{% endif %}\n")
    assert found["num.partitions"].is_unknown


def test_later_value_overrides_conditional_value(read):
    found = settings(read, "{% if x %}\nnum.partitions=6\n{% endif %}\nnum.partitions=3\n")
    assert found["num.partitions"].data == "3"


def test_a_value_with_a_loop_in_it_is_unknown(read):
    found = settings(
        read,
        "zookeeper.connect={% for h in groups['zk'] %}{{ h }}:2181,{% endfor %}\n\n"
        "num.partitions=3\n",
    )
    assert found["zookeeper.connect"].is_unknown
    assert found["num.partitions"].data == "3"


def test_lines_that_whitespace_control_glues_to_a_value_are_part_of_it(read):
    found = settings(
        read,
        "listeners={% set text = '' %}\n{%- for l in all %}\n{%- set text = text ~ l %}"
        "{{ text }}\n{%- endfor %}\n\nnum.partitions=3\n",
    )
    assert found["listeners"].is_unknown
    assert found["num.partitions"].data == "3"


def test_ansible_drops_the_line_end_behind_a_statement(read):
    template = "zookeeper.connect={% for h in hosts %}{{ h }}{% endfor %}\n{{ chroot }}\nport=1\n"
    node = only_node(read({ROLE: CERTAIN + template}))
    assert node.settings["zookeeper.connect"].is_unknown
    assert node.settings["port"].data == "1"
    assert str(node.incomplete_reason) == ""
    elsewhere = only_node(read({"server.properties.jinja": CERTAIN + template}))
    assert (
        str(elsewhere.incomplete_reason)
        == "line 4 is a placeholder for settings that are not in these files"
    )


def test_whitespace_control_between_statements_glues_nothing(read):
    found = settings(read, "{% for a in b -%}\n{% if c -%}\nport=1\n{% endif -%}\n{% endfor -%}\n")
    assert str(found["port"].reason) == "port depends on conditions of the template"


def test_continued_value_with_statements_is_unknown(read):
    template = (
        "sasl.jaas.config=PlainLoginModule required \\\n{% if user %}\n"
        '    username="{{ user }}" \\\n{% endif %}\n    serviceName="kafka";\nnum.partitions=3\n'
    )
    found = settings(read, template)
    assert set(found) == {"broker.id", "log.dirs", "sasl.jaas.config", "num.partitions"}
    assert found["sasl.jaas.config"].is_unknown


@pytest.mark.parametrize(
    "line",
    [
        "{% for k, v in extra.items() %}\n{{ k }}={{ v }}\n{% endfor %}\n",
        "{{ extra_settings }}\n",
        "listener.name.{{ name | lower }}.ssl.client.auth=required\n",
        "{% include 'common.j2' %}\n",
    ],
)
def test_lines_that_may_set_anything_make_a_template_partial(read, line):
    node = only_node(read({ROLE: CERTAIN + line}))
    assert str(node.incomplete_reason).startswith(("line 3 ", "line 4 "))
    assert set(node.settings) == {"broker.id", "log.dirs"}


def test_ansible_managed_line_sets_nothing(read):
    node = only_node(read({ROLE: "{{ ansible_managed | comment }}\n" + CERTAIN}))
    assert str(node.incomplete_reason) == ""


def test_a_template_without_them_is_complete(read):
    node = only_node(read({ROLE: CERTAIN + "{% if a %}\nport={{ b }}\n{% endif %}\n"}))
    assert str(node.incomplete_reason) == ""


def test_a_template_is_filled_in_for_an_unknown_number_of_nodes(read):
    reading = read({ROLE: "broker.id={{ id }}\nlog.dirs=/data\n"})
    assert only_node(reading).replicas.is_unknown
    assert "unknown number of nodes" in str(reading.clusters[0].gaps.unknown_nodes_reason)


def test_go_templates_are_read_like_jinja(read):
    template = "{{ if .tls }}\nport=1\n{{ else }}\nport=2\n{{ end }}\nnum.partitions=3\n"
    found = settings(read, template)
    assert {key: shown(value) for key, value in found.items()} == {
        "broker.id": "1",
        "log.dirs": "/data",
        "port": "unknown",
        "num.partitions": "3",
    }


@pytest.mark.parametrize(
    "template",
    [
        "<% if @tls -%>\nport=1\n<% else -%>\nport=2\n<% end -%>\n",
        "<#if tls>\nport=1\n<#else>\nport=2\n</#if>\n",
        "{{#tls}}\nport=1\n{{/tls}}\n{{^tls}}\nport=2\n{{/tls}}\n",
    ],
    ids=["erb", "freemarker", "mustache"],
)
def test_templates_in_other_languages_are_reported_as_unread(read, template):
    reading = read({ROLE: CERTAIN + template})

    assert reading.clusters == []
    (notice,) = reading.notices
    assert (notice.kind, notice.line) == ("unreadable", 3)
    assert "check the rendered file" in notice.message


def test_template_with_other_signs_for_comments_is_reported_as_unread(read):
    header = "#jinja2: trim_blocks: True, comment_start_string:'((('\n"
    assert read({ROLE: f"{header}{CERTAIN}{{#\nport=1\n#}}\n"}).clusters == []
    assert read({ROLE: f"#jinja2: trim_blocks: True\n{CERTAIN}{{#\nport=1\n#}}\n"}).clusters
    task = "- template: {src: server.properties.j2, dest: /etc/a, comment_start_string: '((('}\n"
    template = f"{CERTAIN}{{#\nport=1\n#}}\n"
    assert read({ROLE: template, "roles/kafka/tasks/main.yml": task}).clusters == []


def test_placeholders_of_erb_are_unknown_values(read):
    node = only_node(read({ROLE: "broker.id=<%= @id %>\nlog.dirs=/data\nport=<%= @port %>\n"}))

    assert node.settings["log.dirs"].data == "/data"
    assert node.replicas.is_unknown


class TestVariables:
    """Template variables are resolved from nearby files, unless something may override them."""

    LINE = "num.partitions={{ partitions }}\n"

    def value(self, read, line=LINE, **beside):
        files = {path.replace("__", "/") + ".yml": text for path, text in beside.items()}
        found = settings(read, line, files)
        (key,) = set(found) - {"broker.id", "log.dirs"}
        return found[key]

    def test_a_roles_default_is_supplied_from_there(self, read):
        value = self.value(read, roles__kafka__defaults__main="partitions: 12\n")
        assert (value.data, value.provenance) == ("12", Provenance.SUPPLIED)
        assert [(o.path, o.line) for o in value.origins] == [(ROLE, 3), (DEFAULTS, 1)]

    def test_role_vars_beat_defaults(self, read):
        value = self.value(
            read,
            roles__kafka__defaults__main="partitions: 12\n",
            roles__kafka__vars__main="partitions: 24\n",
        )
        assert value.data == "24"

    def test_group_vars_of_all_hosts_beat_defaults(self, read):
        value = self.value(
            read, roles__kafka__defaults__main="partitions: 12\n", group_vars__all="partitions: 6\n"
        )
        assert value.data == "6"

    def test_a_variable_that_only_one_group_has_is_for_that_group(self, read):
        assert self.value(read, group_vars__kafka="partitions: 6\n").data == "6"

    @pytest.mark.parametrize("group", ["all", "kafka"])
    def test_production_inventory_variables_apply(self, read, group):
        found = self.value(
            read,
            **{f"inventories__production__group_vars__{group}": "partitions: 6\n"},
            inventories__dev__group_vars__all="partitions: 1\n",
        )
        assert found.data == "6"

    def test_defaults_may_be_a_directory(self, read):
        assert self.value(read, roles__kafka__defaults__main__10="partitions: 12\n").data == "12"

    @pytest.mark.parametrize(
        "path", ["group_vars__east", "host_vars__kafka1", "roles__kafka__vars__debian"]
    )
    def test_host_specific_variable_is_unknown(self, read, path):
        beside = {"roles__kafka__defaults__main": "partitions: 12\n", path: "partitions: 6\n"}
        assert self.value(read, **beside).data == "{{ partitions }}"

    def test_the_same_value_for_some_hosts_changes_nothing(self, read):
        value = self.value(
            read, roles__kafka__defaults__main="partitions: 12\n", host_vars__a="partitions: 12\n"
        )
        assert value.data == "12"

    def test_playbook_variable_is_unknown(self, read):
        value = self.value(
            read,
            roles__kafka__defaults__main="partitions: 12\n",
            site="- hosts: kafka\n  roles:\n    - role: kafka\n      partitions: 3\n",
        )
        assert value.data == "{{ partitions }}"

    @pytest.mark.parametrize(
        ("task", "text"),
        [
            ("- set_fact:\n    partitions: '{{ brokers * 4 }}'\n", "{{ partitions }}"),
            ("- debug:\n  when: partitions == 12\n", "12"),
        ],
    )
    def test_task_assignment_makes_variable_unknown_but_comparison_does_not(self, read, task, text):
        value = self.value(
            read, roles__kafka__defaults__main="partitions: 12\n", roles__kafka__tasks__main=task
        )
        assert value.data == text

    def test_user_can_supply_variables(self, read):
        found = settings(read, self.LINE, {DEFAULTS: "partitions: 12\n"}, {"partitions": "8"})
        assert found["num.partitions"].data == "8"

    @pytest.mark.parametrize(
        ("written", "text"),
        [
            ("true", "True"),
            ("yes", "True"),
            ('"true"', "true"),
            ("0644", "420"),
            ("3.10", "3.1"),
            ("null", ""),
            ("a b", "a b"),
        ],
    )
    def test_values_are_written_as_ansible_writes_them(self, read, written, text):
        value = self.value(read, roles__kafka__defaults__main=f"partitions: {written}\n")
        assert value.data == text

    @pytest.mark.parametrize(
        ("expression", "text"),
        [
            ("{{ n | default(3) }}", "3"),
            ("{{ n|default('a')|upper }}", "A"),
            ("{{ flag | bool | lower }}", "true"),
            ("{{ hosts | join(',') }}", "a:1,b:1"),
            ("{{ tls.port }}", "9093"),
            ("{{ 'SSL' if flag else 'PLAINTEXT' }}", "SSL"),
            ("SSL://{{ host }}:{{ tls.port }}", "SSL://{{ host }}:9093"),
            ("{{ nested }}/x", "/data/kafka/x"),
        ],
    )
    def test_expressions_that_pick_and_join(self, read, expression, text):
        defaults = (
            "flag: yes\nhosts: [a:1, b:1]\ntls: {port: 9093}\nbase: /data\n"
            'nested: "{{ base }}/kafka"\n'
        )
        value = self.value(read, f"x={expression}\n", roles__kafka__defaults__main=defaults)
        assert value.data == text

    @pytest.mark.parametrize(
        "expression",
        [
            "{{ ansible_fqdn | default('a') }}",
            "{{ hostvars[inventory_hostname].id }}",
            "{{ lookup('env', 'HOME') }}",
            "{{ base * 1000000000 }}",
            "{{ base.__class__ }}",
            "{{ base | default(boolean=1, boolean=2) }}",
            "{{ base.zfill(999999999) }}",
            "{{ loop_a }}",
            "{{ vaulted }}",
            "{{ " + "(" * 800 + "1" + ")" * 800 + " }}",
            "{{ base" + " and base" * 210 + " }}",
        ],
    )
    def test_expressions_that_need_more_stay_as_they_are(self, read, expression):
        defaults = (
            "base: /data\nloop_a: '{{ loop_b }}'\nloop_b: '{{ loop_a }}'\nvaulted: !vault x\n"
        )
        value = self.value(read, f"x={expression}\n", roles__kafka__defaults__main=defaults)
        assert value.data == expression

    def test_variables_that_multiply_each_other_are_given_up(self, read):
        levels = "".join(f"v{n}: '{f'{{{{ v{n + 1} }}}}' * 40}'\n" for n in range(7))
        value = self.value(read, "x={{ v0 }}\n", roles__kafka__defaults__main=levels + "v7: long\n")
        assert value.data == "{{ v0 }}"

    def test_variables_of_a_malformed_file_are_unknown(self, read):
        value = self.value(read, roles__kafka__defaults__main="partitions: [1\n  : :")
        assert value.data == "{{ partitions }}"

    def test_a_name_that_the_template_sets_is_its_own(self, read):
        found = settings(
            read,
            "{% set partitions = groups['kafka'] | length %}\n" + self.LINE,
            {DEFAULTS: "partitions: 12\n"},
        )
        assert found["num.partitions"].data == "{{ partitions }}"

    def test_a_default_id_is_not_every_nodes(self, read):
        reading = read(
            {ROLE: "broker.id={{ id }}\nlog.dirs=/data\n", DEFAULTS: "id: 0\n"},
        )
        assert only_node(reading).replicas.is_unknown


class TestConditions:
    """Template conditions are evaluated if nearby files define their variables."""

    TEMPLATE = (
        "{% if tls | bool %}\nsecurity.inter.broker.protocol=SSL\n"
        "{% elif sasl %}\nsecurity.inter.broker.protocol=SASL_PLAINTEXT\n"
        "{% else %}\nsecurity.inter.broker.protocol=PLAINTEXT\n{% endif %}\n"
    )

    @pytest.mark.parametrize(
        ("defaults", "protocol"),
        [
            ("tls: true\nsasl: true\n", "SSL"),
            ("tls: 'no'\nsasl: true\n", "SASL_PLAINTEXT"),
            ("tls: false\nsasl: false\n", "PLAINTEXT"),
            ("tls: false\n", "unknown"),
            ("sasl: false\n", "unknown"),
            ("tls: true\n", "SSL"),
        ],
    )
    def test_the_branch_that_holds_is_written(self, read, defaults, protocol):
        found = settings(read, self.TEMPLATE, {DEFAULTS: defaults})
        assert shown(found["security.inter.broker.protocol"]) == protocol

    def test_false_branch_sets_nothing(self, read):
        found = settings(
            read, "{% if tls %}\nssl.client.auth=required\n{% endif %}\n", {DEFAULTS: "tls: no\n"}
        )
        assert "ssl.client.auth" not in found

    def test_branch_nested_in_false_branch_sets_nothing(self, read):
        found = settings(
            read,
            "{% if tls %}\n{% if true %}\nport=1\n{% endif %}\n{% endif %}\n",
            {DEFAULTS: "tls: no\n"},
        )
        assert "port" not in found

    def test_a_loop_over_nothing_writes_nothing(self, read):
        template = "{% for k, v in extra.items() %}\n{{ k }}={{ v }}\n{% endfor %}\n"
        node = only_node(read({ROLE: CERTAIN + template, DEFAULTS: "extra: {}\n"}))
        assert str(node.incomplete_reason) == ""

    def test_undefined_variable_may_be_defined_elsewhere(self, read):
        found = settings(read, "{% if rack is defined %}\nbroker.rack=a\n{% endif %}\n")
        assert found["broker.rack"].is_unknown


def test_settings_of_listeners_that_are_filled_in_leave_all_others_known(read):
    template = (
        CERTAIN
        + "{% for l in listeners %}\nlistener.name.{{ l.name }}.ssl.client.auth={{ l.auth }}\n"
        + "{% endfor %}\n"
    )
    node = only_node(read({ROLE: template}))
    assert "listener.name.ssl.ssl.client.auth" in node.open_keys
    assert "min.insync.replicas" not in node.open_keys


def test_a_template_that_gives_a_kraft_node_no_id_is_completed_elsewhere(read):
    template = (
        "process.roles={{ roles }}\nlisteners={{ listeners }}\n"
        "{% for l in names %}\nlistener.name.{{ l }}.ssl.client.auth=required\n{% endfor %}\n"
    )
    assert only_node(read({ROLE: template})).open_keys is None
    assert only_node(read({ROLE: template + "node.id={{ id }}\n"})).open_keys is not None


@pytest.mark.parametrize(
    ("template", "version", "found"),
    [
        ("", "3.9.1", "3.9"),
        ("process.roles=broker\n", "4.1.0", "4.1"),
        ("zookeeper.connect=zk:2181\n", "4.1.0", None),  # the role has another template for it
        ("", "latest", None),
    ],
)
def test_version_that_the_role_installs(read, template, version, found):
    template += "num.partitions={{ partitions }}\n"
    files = {ROLE: CERTAIN + template, DEFAULTS: f"kafka_version: {version}\n"}
    assert only_node(read(files)).version.or_else(None) == found


def test_joined_texts_are_measured_before_they_are_made(read):
    variables = {DEFAULTS: f"a: {'a' * 100}\nb: [x, y]\n"}
    found = settings(read, "p={{ b|join(':') }}\nq={{ a|join(a)|join(a)|length }}\n", variables)
    assert found["p"].data == "x:y"
    assert found["q"].data == "{{ a|join(a)|join(a)|length }}"
