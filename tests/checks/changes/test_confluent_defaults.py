"""An omitted argument or setting of a topic on Confluent Cloud has that service's default."""

import pytest
from checked_changes import CheckChange

EXTERNAL = """\
resource "confluent_kafka_topic" "orders" {
  kafka_cluster { id = "lkc-abc123" }
  topic_name = "orders"
  ARGUMENT
}
"""
DESCRIBED = EXTERNAL.replace('"lkc-abc123"', "confluent_kafka_cluster.main.id") + (
    'resource "confluent_kafka_cluster" "main" {\n  standard {}\n}\n'
)


def config(key: str, value: int) -> str:
    return f'config = {{ "{key}" = "{value}" }}'


@pytest.mark.slow
@pytest.mark.parametrize("stack", [EXTERNAL, DESCRIBED], ids=["external", "described"])
@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        ("partitions_count = 12", "", ["deletes-data"]),
        ("", "partitions_count = 3", ["deletes-data"]),
        ("partitions_count = 4", "", ["irreversible"]),
        ("partitions_count = 6", "", []),
        ("", config("max.message.bytes", 1048588), ["stops-clients"]),
        (config("max.message.bytes", 4194304), "", ["stops-clients"]),
        (config("max.message.bytes", 2097164), "", []),
        ("", config("max.message.bytes", 4194304), []),
        ("", config("message.timestamp.after.max.ms", 3600000), ["stops-clients"]),
        ("", config("segment.bytes", 104857600), []),
        ("", config("min.insync.replicas", 2), []),
        ("", config("segment.bytes", 52428800), ["unchecked"]),
    ],
)
def test_omitted_value(
    check_change: CheckChange, stack: str, before: str, after: str, expected: list[str]
) -> None:
    result = check_change(
        {"prod/main.tf": stack.replace("ARGUMENT", before)},
        {"prod/main.tf": stack.replace("ARGUMENT", after)},
    )

    assert [effect for effect, _ in result.effects] == expected
