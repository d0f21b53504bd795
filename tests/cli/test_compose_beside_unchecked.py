"""kafkalint treats a Compose cluster as development beside a deployment that it cannot check.

The Compose cluster stays production if that deployment does not make the check fail.
"""

import pytest

COMPOSE = "services: {kafka: {image: 'apache/kafka:4.1.1'}}\n"
MACHINES = """\
resource "aws_instance" "broker" {
  user_data = "#!/bin/sh\\n/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties"
}
"""
PROGRAM = 'import * as aws from "@pulumi/aws";\nnew aws.msk.Cluster("orders", {});\n'
PULUMI = {"infra/Pulumi.yaml": "name: orders\nruntime: nodejs\n", "infra/index.ts": PROGRAM}


@pytest.mark.parametrize(
    ("files", "options", "environment"),
    [
        ({"infra/main.tf": MACHINES}, [], "development"),
        (PULUMI, [], "development"),
        ({"infra/main.tf": MACHINES}, ["--allow-incomplete"], "production"),
        ({"infra/staging/main.tf": MACHINES}, [], "production"),
    ],
)
def test_environment_of_compose(cli, files, options, environment):
    result = cli("check", ".", "--format=json", *options, files={"compose.yml": COMPOSE, **files})
    (cluster,) = result.json["clusters"]
    assert cluster["environment"] == environment
    assert result.status != 0
