"""A role's default counts only if nothing with a higher precedence replaces it."""

import pytest

from kafkalint.audit import Options, read_clusters

KEY = "default.replication.factor"
TEMPLATE = "common/roles/kafka/templates/server.properties.j2"
ROLE = {
    ".git/HEAD": "ref: refs/heads/main\n",
    "common/roles/kafka/tasks/main.yml": "- template: src=server.properties.j2 dest=/a.properties",
    "common/roles/kafka/defaults/main.yml": "copies: 3\n",
    TEMPLATE: f"broker.id={{{{ id }}}}\nlog.dirs=/a\nzookeeper.connect=z\n{KEY}={{{{ copies }}}}\n",
}
SITE = "ops/app/site.yml"
HOSTS = {"ops/app/hosts": "[kafka]\nk1 id=1\n"}
PATH = "../../common/roles/kafka"
PLAY = "- hosts: kafka\n"
RUN = f"{PLAY}  roles: [{PATH}]\n"
FACT = "- hosts: all\n  tasks: [set_fact: {copies: 1}]\n"
ONE = "copies: 1\n"
BEFORE = f"{PLAY}  roles: [base, {PATH}]\n"
BASE = "ops/app/roles/base"

REPLACED = {
    "fact": {SITE: FACT + RUN},
    "parameter": {SITE: f"{PLAY}  roles: [{{role: {PATH}, copies: 1}}]"},
    "include": {SITE: f"{PLAY}  tasks: [{{include_role: {{name: {PATH}}}, vars: {{copies: 1}}}}]"},
    "block": {SITE: f"{PLAY}  tasks: [{{block: [import_role: name={PATH}], vars: {{copies: 1}}}}]"},
    "vars file": {SITE: RUN + "  vars_files: [vars/a.yml]", "ops/app/vars/a.yml": ONE},
    "group": {SITE: RUN, "ops/app/group_vars/all.yml": ONE},
    "fact of a role": {SITE: BEFORE, f"{BASE}/tasks/main.yml": "- set_fact: copies=1"},
    "vars of a role": {SITE: BEFORE, f"{BASE}/vars/main.yml": ONE},
    "included by a role": {
        SITE: BEFORE,
        f"{BASE}/tasks/main.yml": "- include_vars: a.yml",
        f"{BASE}/vars/a.yml": ONE,
    },
    "dependency": {
        SITE: f"{PLAY}  roles: [base]",
        "ops/app/ansible.cfg": "[defaults]\nroles_path = roles:../../common/roles\n",
        f"{BASE}/meta/main.yml": "dependencies: [{role: kafka, copies: 1}]",
    },
    "fact over an import": {
        SITE: f"{FACT}{PLAY}  tasks: [{{import_role: {{name: {PATH}}}, vars: {{copies: 3}}}}]"
    },
}


@pytest.fixture
def replicas(tree):
    def read(files):
        tree(ROLE | files)
        (cluster,) = read_clusters(["."], Options())[0]
        return cluster.nodes[0].settings[KEY].or_else("{{ copies }}")

    return read


@pytest.mark.slow
@pytest.mark.parametrize("files", REPLACED.values(), ids=REPLACED)
def test_replaced_default_is_unknown_without_an_inventory(replicas, files):
    assert replicas(files) == "{{ copies }}"


@pytest.mark.parametrize("files", REPLACED.values(), ids=REPLACED)
def test_replaced_default_is_evaluated_with_an_inventory(replicas, files):
    assert replicas(files | HOSTS) == "1"


@pytest.mark.parametrize("hosts", [{}, HOSTS], ids=["role", "inventory"])
@pytest.mark.parametrize(
    ("files", "expected"),
    [
        ({SITE: RUN, "ops/web/site.yml": FACT}, "3"),
        ({SITE: RUN, f"{BASE}/tasks/main.yml": "- set_fact: copies=1"}, "3"),
        ({SITE: BEFORE, f"{BASE}/defaults/main.yml": ONE}, "3"),
        ({SITE: BEFORE, f"{BASE}/tasks/main.yml": "- {ping: , register: copies}"}, "{{ copies }}"),
        ({SITE: RUN, "ops/app/all.yml": FACT + "- import_playbook: site.yml"}, "{{ copies }}"),
    ],
)
def test_only_the_run_of_the_role_counts(replicas, hosts, files, expected):
    assert replicas(files | hosts) == expected


@pytest.mark.parametrize(
    "inventory",
    [
        "kafka:\n  hosts: &nodes\n    k1: {copies: 1}\nzookeeper:\n  hosts: *nodes\n",
        "all:\n  vars: {a: &a {k1: {copies: 1}}}\n  children:\n    kafka:\n      hosts: *a\n",
        "web:\n  vars: &a {k1: {copies: 1}}\nkafka:\n  hosts:\n    <<: *a\n",
        "all: {children: {kafka: {hosts: {k1: {copies: 1}}}}}\n",
    ],
)
def test_inventory_in_any_yaml_style_is_read(replicas, inventory):
    assert replicas({SITE: RUN, "ops/app/hosts.yml": inventory}) == "1"


def test_inventory_that_no_play_selects_gets_a_notice(tree):
    tree(ROLE | HOSTS | {SITE: RUN.replace("hosts: kafka", "hosts: '{{ target }}'")})
    (notice,) = read_clusters(["."], Options())[1]
    assert notice.path in HOSTS


@pytest.mark.slow
@pytest.mark.parametrize(
    ("value", "expression"),
    [
        ("[1, 2]", "copies | length"),
        ("{prod: 2}", "copies.prod"),
        ("false", "1 if copies else 2"),
        ("3", "copies - 1"),
    ],
)
def test_variable_of_the_configuration_keeps_its_type(tree, cli, value, expression):
    configuration = f"clusters:\n  main:\n    path: .\n    variables:\n      copies: {value}\n"
    template = ROLE[TEMPLATE].replace("copies", expression) + "min.insync.replicas=2\n"
    tree(ROLE | {TEMPLATE: template, ".kafkalint.yaml": configuration})
    assert "2 replicas" in cli("check").stdout
