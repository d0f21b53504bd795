"""Checks on both sides of the number or the condition that decides them."""

import pytest
from directories import Tree
from invocation import Audit
from ready_clusters import example, unmet_requirements

NODE = """\
process.roles=broker,controller
node.id={id}
controller.quorum.voters={voters}
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://mq{id}.example.com:9092,CONTROLLER://{controller_host}:9093
log.dirs=/srv/kafka
"""
AUTHORIZER = """\
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
allow.everyone.if.no.acl.found=true
"""


def node(id_: int, voters: int, controller_host: str = "") -> str:
    entries = ",".join(f"{n}@mq{n}.example.com:9093" for n in range(1, voters + 1))
    host = controller_host or f"mq{id_}.example.com"
    return NODE.format(id=id_, voters=entries, controller_host=host)


@pytest.mark.parametrize(("voters", "is_reported"), [(1, False), (3, True)])
def test_only_a_voter_with_peers_must_not_advertise_localhost(
    audit: Audit, voters: int, is_reported: bool
) -> None:
    files = {"server.properties": node(1, voters, "localhost")}

    report = audit(files, select=("quorum-config-invalid",))

    codes = [finding.code for finding in report.findings]
    assert ("controller-advertises-localhost" in codes) is is_reported


@pytest.mark.parametrize(("accepting", "is_reported"), [(2, True), (3, False)])
def test_half_of_the_voters_cannot_elect_a_leader(
    audit: Audit, accepting: int, is_reported: bool
) -> None:
    files = {}
    for id_ in range(1, 5):
        super_user = "User:ANONYMOUS" if id_ <= accepting else "User:admin"
        settings = AUTHORIZER + f"super.users={super_user}\n"
        files[f"mq{id_}/server.properties"] = node(id_, voters=4) + settings

    report = audit(files, select=("inter-broker-principal-unauthorized",))

    assert bool(report.findings) is is_reported


@pytest.mark.parametrize(("value", "unmet"), [("false", {}), ("${OPEN}", {"acls": "unknown"})])
def test_dedicated_controller_also_decides_the_default_access(
    tree: Tree, value: str, unmet: dict[str, str]
) -> None:
    files = example("vms")
    controller = files["kafka-3/server.properties"].replace("broker,controller", "controller")
    files["kafka-3/server.properties"] = f"{controller}\nallow.everyone.if.no.acl.found={value}\n"
    tree(files)

    statuses = unmet_requirements()

    assert {name: status for name, status in statuses.items() if name == "acls"} == unmet
