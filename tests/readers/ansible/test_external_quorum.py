"""kafkalint counts an Ansible inventory's brokers even if their quorum runs on unlisted hosts."""

import pytest
from checklists import statuses_of

pytestmark = pytest.mark.usefixtures("tree")

VOTERS = "controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093"
ZOOKEEPER = "zookeeper.connect=z1:2181,z2:2181,z3:2181"


def project(hosts, settings):
    return {
        "hosts.ini": f"[kafka]\nlog-[1:{hosts}].internal\n",
        "site.yml": "- hosts: kafka\n  roles: [kafka]\n",
        "roles/kafka/tasks/main.yml": "- template: src=server.j2 dest=/etc/server.properties\n",
        "roles/kafka/templates/server.j2": (
            f"{settings}\nlisteners=SSL://:9092\nlog.dirs=/data\ndefault.replication.factor=3\n"
        ),
    }


@pytest.mark.parametrize("settings", [ZOOKEEPER, f"process.roles=broker\n{VOTERS}"])
@pytest.mark.parametrize(("hosts", "is_met"), [(1, False), (2, False), (3, True)])
def test_three_replicas_need_three_hosts(settings, hosts, is_met):
    statuses = statuses_of(project(hosts, settings))
    assert (statuses["replication"] == "met") is is_met
    assert statuses["quorum"] == ("met" if is_met else "not-met")


def test_missing_voter_may_be_a_broker():
    statuses = statuses_of(project(2, f"process.roles=broker,controller\n{VOTERS}"))
    assert statuses["quorum"] == "unknown"
