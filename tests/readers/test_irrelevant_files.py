"""kafkalint's readers skip files that contain only CRDs, and compiled programs."""

from kafkalint import readers
from kafkalint.readers import alerts

DEFINITION = b"""\
kind: CustomResourceDefinition
spec:
  names: {kind: PrometheusRule}
  versions:
    - schema:
        openAPIV3Schema:
          properties: {alert: {type: string}, expr: {type: string}}
"""
RULE = (
    b"kind: PrometheusRule\nspec: {groups: [{rules: [{alert: Down, expr: kafka_brokers < 3}]}]}\n"
)
SCRIPT = b"#!/bin/sh\n/opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/server.properties\n"


def test_definitions_are_alerts_only_together_with_other_resources() -> None:
    assert not alerts.claims("bundle.yaml", DEFINITION)
    assert alerts.claims("bundle.yaml", DEFINITION + b"---\n" + RULE)


def test_compiled_program_is_no_script() -> None:
    claims = readers.claims([])

    assert claims("bin/start", SCRIPT)
    assert not claims("bin/start", b"\x7fELF\x02\x01\x01\x00\n" + SCRIPT)
