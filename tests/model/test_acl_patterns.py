"""For an ACL that matches no resource, kafkalint suggests the intended name and pattern type."""

import pytest
from invocation import Cli

KAFKA_PROVIDER = """\
resource "kafka_topic" "fares" {
  name               = "fares-eu.daily"
  partitions         = 3
  replication_factor = 3
}
resource "kafka_acl" "billing" {
  resource_name                = "%s"
  resource_type                = "Topic"
  resource_pattern_type_filter = "%s"
  acl_principal                = "User:billing"
  acl_operation                = "Describe"
  acl_permission_type          = "Allow"
}
"""
CONFLUENT = """\
resource "confluent_kafka_acl" "billing" {
  resource_type = "TOPIC"
  resource_name = "%s"
  pattern_type  = "%s"
  principal     = "User:sa-1"
  operation     = "DESCRIBE"
  permission    = "ALLOW"
}
"""
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata: {name: billing, labels: {strimzi.io/cluster: main}}
spec:
  authentication: {type: tls}
  authorization:
    type: simple
    acls:
      - resource: {type: topic, name: "%s", patternType: %s}
        operations: [Describe]
"""
FILES = {"kafka.tf": KAFKA_PROVIDER, "confluent.tf": CONFLUENT, "user.yaml": STRIMZI}


@pytest.mark.parametrize(
    ("file", "name", "pattern", "advice"),
    [
        ("kafka.tf", "trips.*", "Literal", "`trips.` with the pattern type `Prefixed`"),
        ("kafka.tf", "fares.*", "Literal", "`fares` with the pattern type `Prefixed`"),
        ("kafka.tf", "trips-.*", "Prefixed", "`trips-` with the pattern type `Prefixed`"),
        ("kafka.tf", ".*", "Literal", "`*` with the pattern type `Literal`"),
        ("kafka.tf", "*.daily", "Match", "one `Literal` ACL each for fares-eu.daily"),
        ("confluent.tf", "trips", "ANY", "`trips` with the pattern type `LITERAL`"),
        ("confluent.tf", "trips*", "MATCH", "`trips` with the pattern type `PREFIXED`"),
        ("confluent.tf", "a.*.b", "MATCH", "one `LITERAL` ACL for each full name"),
        ("user.yaml", "^trips.*", "literal", "`trips` with the pattern type `prefix`"),
        ("user.yaml", "trips*", "match", "`trips` with the pattern type `prefix`"),
    ],
)
def test_fix_gives_name_and_pattern_type(
    cli: Cli, file: str, name: str, pattern: str, advice: str
) -> None:
    result = cli("check", "--env", "production", files={file: FILES[file] % (name, pattern)})

    assert advice in " ".join(result.stdout.split())
