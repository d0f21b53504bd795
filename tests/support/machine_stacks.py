"""Terraform files and plans for EC2 instances whose user data sets up Kafka with TLS."""

import json
from collections.abc import Mapping, Sequence

SCRIPT = """\
#!/bin/bash
cat > /etc/kafka/server.properties <<EOF
process.roles=broker,controller
node.id=${id}
broker.rack=${rack}
controller.quorum.voters=1@10.0.0.1:9093,2@10.0.0.2:9093,3@10.0.0.3:9093
controller.listener.names=CONTROLLER
listeners=SSL://:9092,CONTROLLER://:9093
listener.security.protocol.map=SSL:SSL,CONTROLLER:SSL
inter.broker.listener.name=SSL
ssl.keystore.location=/etc/kafka/node.jks
log.dirs=/var/lib/kafka
default.replication.factor=3
min.insync.replicas=2
EOF
/opt/kafka/bin/kafka-server-start.sh -daemon /etc/kafka/server.properties
"""
ZONES = ("eu-west-1a", "eu-west-1b", "eu-west-1c")
ZONE = f"{json.dumps(ZONES)}[count.index]"
TEMPLATE = 'templatefile("${path.module}/boot.sh", { id = count.index + 1, rack = RACK })'


def terraform(
    *,
    placement: str = f"availability_zone = {ZONE}",
    rack: str = ZONE,
    user_data: str = TEMPLATE,
    count: str = "3",
    instance_type: str = "m6i.large",
    rest: str = "",
    script: str = SCRIPT,
) -> dict[str, str]:
    """Return the files of a root module. `rest` is HCL to append after the `aws_instance`."""
    main = f"""\
resource "aws_instance" "node" {{
  count         = {count}
  instance_type = "{instance_type}"
  user_data     = {user_data.replace("RACK", rack)}
  {placement}
}}
{rest}
"""
    return {"main.tf": main, "boot.sh": script}


def boot_script(number: int, rack: str) -> str:
    """Return the EC2 user data that configures and starts Kafka with this node ID and rack."""
    return SCRIPT.replace("${id}", str(number)).replace("${rack}", rack)


def instance_values(zones: Sequence[str] = ZONES) -> list[dict[str, str]]:
    """Return the attributes of one `aws_instance` in each zone."""
    return [
        {"availability_zone": zone, "user_data": boot_script(number, zone)}
        for number, zone in enumerate(zones, 1)
    ]


def plan(
    after: Sequence[Mapping[str, object]],
    before: Sequence[Mapping[str, object]] = (),
    actions: Sequence[str] = ("update",),
    provisioners: Sequence[object] = (),
) -> dict[str, str]:
    """Return a Terraform plan file, given the attributes of each `aws_instance.kafka`."""

    def instance(index: int) -> dict[str, object]:
        names = {"mode": "managed", "type": "aws_instance", "name": "kafka", "index": index}
        return {"address": f"aws_instance.kafka[{index}]", **names}

    planned = [{**instance(index), "values": values} for index, values in enumerate(after)]
    changes = []
    for index, values in enumerate(before):
        change = {"actions": actions if index < len(after) else ["delete"], "before": values}
        changes.append({**instance(index), "change": change})
    block = {"address": "aws_instance.kafka", "type": "aws_instance", "provisioners": provisioners}
    document = {
        "format_version": "1.2",
        "planned_values": {"root_module": {"resources": planned}},
        "resource_changes": changes,
        "configuration": {"root_module": {"resources": [block]}},
    }
    return {"plan.json": json.dumps(document, indent=1)}
