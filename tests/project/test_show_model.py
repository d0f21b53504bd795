"""`maintenance/show_model.py` prints each value of the model with its origin and its maker."""

import subprocess
import sys
from pathlib import Path

from directories import Tree

from kafkalint.core.record import Record

COMPOSE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    command: [/etc/kafka/docker/run, --override, ssl.key.password=tr0ub4dor-in-command]
    environment:
      KAFKA_DEFAULT_REPLICATION_FACTOR: 1
      KAFKA_MIN_INSYNC_REPLICAS: ${MIN_ISR}
      KAFKA_SSL_KEYSTORE_PASSWORD: tr0ub4dor-in-variable
      DB_PASS: tr0ub4dor-of-another-program
    healthcheck: {test: "curl -u admin:tr0ub4dor-in-probe localhost"}
"""
TERRAFORM = """\
variable "hours" {
  default   = "tr0ub4dor-declared-sensitive"
  sensitive = true
}
resource "aws_msk_configuration" "orders" {
  server_properties = "log.retention.hours=${var.hours}"
}
resource "aws_msk_cluster" "orders" {
  configuration_info { arn = aws_msk_configuration.orders.arn }
}
"""


def test_values_have_origins_and_makers_but_no_secrets(tree: Tree, checkout: Path) -> None:
    tree({"compose.yml": COMPOSE, "main.tf": TERRAFORM})
    command = [sys.executable, "-X", "utf8", checkout / "maintenance/show_model.py", "--trace", "."]

    output = subprocess.run(command, capture_output=True, encoding="utf-8", check=True).stdout

    settings = [line for line in output.splitlines() if " = " in line]
    lines = dict(line.strip().split(" = ", 1) for line in settings)
    assert "factor = <'1' (explicit) @ compose.yml:6>  # knowledge/images/" in output
    assert any("min.insync.replicas" in line and "compose.yml:7" in line for line in settings)
    assert {"ssl.keystore.password", "log.retention.hours"} <= lines.keys()
    assert "tr0ub4dor" not in output


def test_record_shows_its_fields_without_their_values() -> None:
    class Login(Record):
        user: str
        password: str

    assert repr(Login("admin", "tr0ub4dor")) == "Login(user, password)"
