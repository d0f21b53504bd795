"""kafkalint evaluates the variables, interpolations and resources of Pulumi YAML programs."""

from collections.abc import Callable

import pytest
from pulumi_reading import program_with_name
from stacks import ReadStacks, plain_data

from kafkalint.readers import pulumi

type Read = Callable[..., ReadStacks]

VARIABLES = """
variables:
  stage: prod
  full: kafka-${stage}
  names: [orders, payments]
  nested: {inner: {name: orders}}
  circular: ${circular}
  vpc:
    fn::aws:ec2:getVpc: {default: true}
"""


@pytest.mark.parametrize(
    ("path", "content"),
    [
        ("Pulumi.yaml", "name: kafka\n"),
        ("infra/Pulumi.yaml", "name: x\nresources: {k: {type: aws:msk:Cluster}}\n"),
        ("Pulumi.prod.yaml", "config: {}\n"),
        ("preview.json", '{"steps": [{"urn": "urn:pulumi:p::s::aws:msk/cluster:Cluster::k"}]}'),
    ],
)
def test_pulumis_files_are_claimed(path: str, content: str) -> None:
    assert pulumi.claims(path, content.encode())


@pytest.mark.parametrize(
    ("path", "content"),
    [
        ("pulumi.yaml.md", "name: kafka\n"),
        ("compose.yml", "services: {kafka: {image: apache/kafka}}\n"),
        ("stack.json", '{"deployment": "urn:pulumi:x", "of": "a website"}'),
        ("package.json", '{"name": "kafka"}'),
    ],
)
def test_unrelated_files_are_not_claimed(path: str, content: str) -> None:
    assert not pulumi.claims(path, content.encode())


@pytest.mark.parametrize(
    ("expression", "expected"),
    [
        ("orders", "orders"),
        ("${stage}", "prod"),
        ("kafka-${stage}-3", "kafka-prod-3"),
        ("$${stage}", "${stage}"),
        ("${full}", "kafka-prod"),
        ("${names[1]}", "payments"),
        ("${nested.inner.name}", "orders"),
        ('${nested["inner"].name}', "orders"),
        ("{'fn::secret': orders}", "orders"),
        ("${kafka.arn}", "→kafka.arn"),
        ("${kafka.latestRevision}", "→kafka.latest_revision"),
    ],
)
def test_static_values_are_known(read: Read, expression: str, expected: object) -> None:
    assert plain_data(read(program_with_name(expression, VARIABLES)).name()) == expected


@pytest.mark.parametrize(
    ("expression", "reason"),
    [
        ("${pulumi.stack}", "known only after deployment"),
        ("${nowhere}", "nowhere is set by the stack's configuration"),
        ("${circular}", "circular depends on itself"),
        ("${names[5]}", "does not exist"),
        ("${vpc.id}", "is evaluated at deployment"),
        ("{'fn::stackReference': x}", "stackReference is evaluated at deployment"),
        ("${}", "is not a valid reference"),
    ],
)
def test_deploy_time_values_are_unknown(read: Read, expression: str, reason: str) -> None:
    name = read(program_with_name(expression, VARIABLES)).name()

    assert name.is_unknown
    assert reason in str(name.reason)


def test_value_points_at_its_line_and_inputs(read: Read) -> None:
    name = read(program_with_name("${stage}", "variables:\n  stage: prod")).name()

    assert [(origin.line, origin.logical) for origin in name.origins] == [
        (9, "resources.kafka.properties.clusterName"),
        (4, "variables.stage"),
    ]


def test_a_secret_that_is_written_out_is_marked(read: Read) -> None:
    name = read(program_with_name("{'fn::secret': hunter2}")).name()

    assert name.sensitive
    assert "hunter2" not in repr(name)


KAFKA = """
name: shop
runtime: {name: yaml}
resources:
  configuration:
    type: aws:msk/configuration:Configuration
    properties:
      serverProperties: |
        min.insync.replicas=2
        default.replication.factor=${nowhere}
  cluster:
    type: aws:msk:Cluster
    properties:
      brokerNodeGroupInfo:
        storageInfo:
          ebsStorageInfo: {volumeSize: 100}
      tags: {Owner: me, costCenter: "42"}
    options: {protect: true}
  alarm:
    type: aws:cloudwatch:MetricAlarm
    properties:
      name: offline
      dimensions: {Cluster Name: "${cluster.clusterName}"}
      metricQueries:
        - id: m1
          metric: {metricName: OfflinePartitionsCount}
  secrets:
    type: aws:msk:ScramSecretAssociation
    properties: {secretArnLists: [arn]}
  topic:
    type: kafka:Topic
    properties: {name: orders, replicationFactor: 1, config: {min.insync.replicas: 1}}
  acl:
    type: kafka:index/acl:Acl
    properties: {aclResourceName: "*", aclResourceType: Topic}
  confluent:
    type: confluentcloud:KafkaCluster
    properties: {displayName: x, availability: SINGLE_ZONE, basic: {}}
  existing:
    type: aws:msk:Cluster
    get: {id: arn}
  bucket:
    type: aws:s3:Bucket
"""


def test_resources_have_terraforms_names_and_shapes(read: Read) -> None:
    resources = read(KAFKA).resources

    assert {name: resource.type for name, resource in resources.items()} == {
        "configuration": "aws_msk_configuration",
        "cluster": "aws_msk_cluster",
        "alarm": "aws_cloudwatch_metric_alarm",
        "secrets": "aws_msk_scram_secret_association",
        "topic": "kafka_topic",
        "acl": "kafka_acl",
        "confluent": "confluent_kafka_cluster",
    }
    cluster, alarm = resources["cluster"], resources["alarm"]
    storage = ("broker_node_group_info", "storage_info", "ebs_storage_info", "volume_size")
    assert plain_data(cluster.value(*storage)) == 100
    assert plain_data(cluster.value("tags")) == {"Owner": "me", "costCenter": "42"}
    assert plain_data(alarm.value("alarm_name")) == "offline"
    assert plain_data(alarm.value("dimensions")) == {"Cluster Name": "→cluster.cluster_name"}
    assert (
        plain_data(alarm.value("metric_query", "metric", "metric_name")) == "OfflinePartitionsCount"
    )
    assert plain_data(resources["secrets"].value("secret_arn_list")) == ["arn"]
    assert plain_data(resources["topic"].value("config")) == {"min.insync.replicas": 1}
    assert plain_data(resources["acl"].value("resource_name")) == "*"
    assert plain_data(resources["confluent"].value("basic")) == [{}]


def test_protection_is_a_guard(read: Read) -> None:
    guard = read(KAFKA).resources["cluster"].guards["protect"]

    assert (guard.data, guard.origins[0].line) == (True, 18)


def test_properties_know_their_lines(read: Read) -> None:
    text = read(KAFKA).resources["configuration"].value("server_properties")

    assert text.is_unknown
    assert text.known_part == "min.insync.replicas=2\ndefault.replication.factor=${nowhere}\n"
    assert [origin.line for origin in text.known_part.lines] == [9, 10]


LANGUAGES = {
    "nodejs": ("index.ts", 'new aws.msk.Cluster("events", {});'),
    "python": ("__main__.py", 'aws.msk.Cluster("events")'),
    "{name: go}": ("main.go", 'msk.NewCluster(ctx, "events", nil)'),
}


@pytest.mark.parametrize("runtime", LANGUAGES)
def test_program_in_a_language_names_the_command_to_run(read: Read, runtime: str) -> None:
    name, program = LANGUAGES[runtime]
    stack = read({"Pulumi.yaml": f"name: shop\nruntime: {runtime}\n", name: program})

    assert stack.stacks == []
    (notice,) = stack.notices
    assert notice.kind == "skipped"
    assert "pulumi preview --json" in notice.message


def test_program_without_kafka_gives_no_notice(read: Read) -> None:
    files = {"Pulumi.yaml": "name: site\nruntime: nodejs\n", "index.ts": "new aws.s3.Bucket();"}

    assert read(files).notices == []


def test_preview_beside_a_program_replaces_the_notice(read: Read) -> None:
    preview = '{"steps": [{"urn": "urn:pulumi:p::s::aws:msk/cluster:Cluster::events"}]}'

    assert (
        read({"Pulumi.yaml": "name: kafka\nruntime: go\n", "preview.json": preview}).notices == []
    )


@pytest.mark.parametrize(
    "content",
    [
        "kafka\n",
        "name: kafka\nruntime: yaml\nresources: x\n",
        "name: kafka\nresources: {a: 1, b: {type: [x]}, c: {type: 'aws:msk:Cluster'}}\n",
        "name: kafka\nruntime: yaml\nvariables: x\nresources: {c: {type: 'aws:msk:Cluster'}}\n",
        "name: [kafka]\nruntime: [x]\nconfig: x\nresources: {c: {type: 'aws:msk:Cluster'}}\n",
    ],
)
def test_unexpected_program_structure_does_not_crash(read: Read, content: str) -> None:
    assert read(content).notices == []


def test_malformed_program_is_reported_with_its_line(read: Read) -> None:
    (notice,) = read("name: kafka\nresources: [\n").notices

    assert (notice.kind, notice.path) == ("unreadable", "Pulumi.yaml")
    assert notice.line in (2, 3)


def test_program_with_an_alias_bomb_is_rejected(read: Read) -> None:
    bomb = "x0: &x0 [a, a, a, a, a, a, a, a, a]\n" + "".join(
        f"x{n}: &x{n} [{', '.join([f'*x{n - 1}'] * 9)}]\n" for n in range(1, 7)
    )

    assert [notice.kind for notice in read(program_with_name("*x6", bomb)).notices] == [
        "unreadable"
    ]


def test_empty_key_of_a_map_is_looked_up(read: Read) -> None:
    stack = read(program_with_name('${names[""]}', 'variables: {names: {"": orders}}'))
    assert plain_data(stack.name()) == "orders"
