"""kafkalint checks a dedicated controller's settings for the `acls` requirement.

They matter because the active controller authorizes the requests that brokers forward to it.
"""

import pytest
from checklists import statuses_of

NODE = """\
controller.quorum.voters=9@voter:9093
controller.listener.names=CONTROLLER
listener.security.protocol.map=CONTROLLER:SSL,SSL:SSL
ssl.client.auth=required
log.dirs=/data
"""
AUTHORIZER = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\n"
BROKER = "process.roles=broker\nnode.id=1\nlisteners=SSL://:9092\n"
CONTROLLER = "process.roles=controller\nnode.id=9\nlisteners=CONTROLLER://:9093\n"


@pytest.mark.usefixtures("tree")
@pytest.mark.parametrize(
    ("allows", "status"), [("false", "met"), ("true", "not-met"), ("${OPEN}", "unknown")]
)
def test_default_of_a_dedicated_controller(allows, status):
    default = f"allow.everyone.if.no.acl.found={allows}\n"
    files = {
        "broker.properties": NODE + AUTHORIZER + BROKER,
        "controller.properties": NODE + AUTHORIZER + CONTROLLER + default,
    }
    assert statuses_of(files)["acls"] == status
