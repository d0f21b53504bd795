"""A topic, an ACL or a user belongs to the cluster that its declaration selects."""

from collections.abc import Callable

import pytest
from checked_changes import ChangeResult, CheckChange

EU = '"lkc-eu111"'
US = '"lkc-us222"'
ARN = '"arn:aws:kafka:eu-west-1:111111111111:cluster/{}/1-2"'
VARIABLES = 'variable "eu" {}\nvariable "us" {}\n'
DATA_ID = "data.confluent_kafka_cluster.main.id"
DELETED = [("deletes-data", "topic orders", False)]
KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: events, namespace: eu}
spec:
  kafka:
    replicas: 3
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    storage: {type: persistent-claim, size: 100Gi}
  zookeeper:
    replicas: 3
    storage: {type: persistent-claim, size: 10Gi}
  entityOperator: {topicOperator: {}, userOperator: {}}
"""


def block(header: str, *lines: str) -> str:
    return "\n".join((f"{header} {{", *lines, "}\n"))


def confluent_topic(cluster_id: str, *lines: str, label: str = "orders") -> str:
    selection = f"kafka_cluster {{ id = {cluster_id} }}"
    header = f'resource "confluent_kafka_topic" "{label}"'
    return block(header, selection, 'topic_name = "orders"', "partitions_count = 6", *lines)


def confluent_acl(cluster_id: str, label: str = "read", permission: str = "ALLOW") -> str:
    return block(
        f'resource "confluent_kafka_acl" "{label}"',
        f"kafka_cluster {{ id = {cluster_id} }}",
        'resource_type = "TOPIC"\nresource_name = "orders"\npattern_type = "LITERAL"',
        f'principal = "User:shop"\nhost = "*"\noperation = "READ"\npermission = "{permission}"',
    )


def confluent_cluster(label: str) -> str:
    return block(f'resource "confluent_kafka_cluster" "{label}"', f'display_name = "{label}"')


def lookup(argument: str) -> str:
    return block('data "confluent_kafka_cluster" "main"', argument)


def aiven_topic(project: str, service: str) -> str:
    lines = (f'project = "{project}"', f'service_name = "{service}"', 'topic_name = "orders"')
    return block('resource "aiven_kafka_topic" "orders"', *lines)


def msk_topic(arn: str) -> str:
    return block('resource "aws_msk_topic" "orders"', f"cluster_arn = {arn}", 'name = "orders"')


def provider(alias: str, host: str) -> str:
    return block('provider "kafka"', f'alias = "{alias}"', f'bootstrap_servers = ["{host}:9093"]')


def kafka_topic(label: str, alias: str, name: str = "orders") -> str:
    lines = (f"provider = kafka.{alias}", f'name = "{name}"', "replication_factor = 3")
    return block(f'resource "kafka_topic" "{label}"', *lines)


def moved(source: str, target: str) -> str:
    return block("moved", f"from = {source}", f"to = {target}")


def manifest(kind: str, name: str, namespace: str, cluster: str, spec: str) -> str:
    labels = f"{{strimzi.io/cluster: {cluster}}}"
    metadata = f"{{name: {name}, namespace: '{namespace}', labels: {labels}}}"
    return (
        f"---\napiVersion: kafka.strimzi.io/v1beta2\nkind: {kind}\nmetadata: {metadata}\n{spec}\n"
    )


def topic(namespace: str, name: str = "orders", cluster: str = "events") -> str:
    return manifest("KafkaTopic", name, namespace, cluster, "spec: {partitions: 6, replicas: 3}")


def user(namespace: str, name: str = "shop", cluster: str = "events") -> str:
    return manifest("KafkaUser", name, namespace, cluster, "spec: {authentication: {type: tls}}")


PROVIDERS = provider("eu", "eu.example.com") + provider("us", "us.example.com")
CLUSTERS = confluent_cluster("old") + confluent_cluster("new")


def effects(result: ChangeResult) -> list[tuple[str, str, bool]]:
    return [
        (item["effect"], item["subject"], bool(item.get("possible"))) for item in result.changes
    ]


def check_stack(check_change: CheckChange, base: str, head: str) -> ChangeResult:
    return check_change({"prod/main.tf": base}, {"prod/main.tf": head})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("base", "head"),
    [
        pytest.param(confluent_topic(EU), confluent_topic(US), id="cluster ID"),
        pytest.param(
            CLUSTERS + confluent_topic("confluent_kafka_cluster.old.id"),
            CLUSTERS + confluent_topic("confluent_kafka_cluster.new.id"),
            id="cluster of the stack",
        ),
        pytest.param(aiven_topic("shop", "a"), aiven_topic("shop", "b"), id="service"),
        pytest.param(aiven_topic("shop", "a"), aiven_topic("bank", "a"), id="project"),
        pytest.param(msk_topic(ARN.format("a")), msk_topic(ARN.format("b")), id="ARN"),
        pytest.param(
            VARIABLES + confluent_topic("var.eu") + confluent_topic("var.us", label="us"),
            VARIABLES + confluent_topic("var.eu"),
            id="one of two unknown clusters",
        ),
        pytest.param(
            confluent_topic("each.key", f"for_each = toset([{EU}, {US}])"),
            confluent_topic("each.key", f"for_each = toset([{EU}])"),
            id="one of two instances",
        ),
        pytest.param(
            PROVIDERS + kafka_topic("eu", "eu") + kafka_topic("us", "us"),
            PROVIDERS + kafka_topic("us", "us"),
            id="one of two providers",
        ),
        pytest.param(confluent_topic(EU), confluent_topic(US, label="us"), id="and its address"),
    ],
)
def test_topic_that_leaves_its_cluster_is_deleted(
    check_change: CheckChange, base: str, head: str
) -> None:
    result = check_stack(check_change, base, head)

    assert effects(result) == DELETED
    assert "moved {" not in result.comment


@pytest.mark.parametrize(
    ("base", "head"),
    [
        pytest.param(confluent_topic(EU), VARIABLES + confluent_topic("var.eu"), id="variable"),
        pytest.param(
            lookup('display_name = "a"') + confluent_topic(DATA_ID),
            lookup('display_name = "b"') + confluent_topic(DATA_ID),
            id="data source",
        ),
    ],
)
def test_unresolved_target_possibly_deletes_the_topic(
    check_change: CheckChange, base: str, head: str
) -> None:
    result = check_stack(check_change, base, head)

    assert effects(result)[0] == ("deletes-data", "topic orders", True)
    assert "by changing its `kafka_cluster.id` (possible)" in result.comment


def test_possible_deletion_does_not_hide_that_of_a_namesake(check_change: CheckChange) -> None:
    result = check_stack(
        check_change,
        VARIABLES + confluent_topic("var.eu") + confluent_topic(US, label="us"),
        VARIABLES + confluent_topic("var.us") + confluent_topic(EU, label="us"),
    )

    assert DELETED[0] in effects(result)


def test_protected_topic_cannot_get_another_cluster(check_change: CheckChange) -> None:
    guard = "lifecycle { prevent_destroy = true }"

    result = check_stack(check_change, confluent_topic(EU, guard), confluent_topic(US, guard))

    assert result.effects == [("refused", "topic orders")]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("base", "head"),
    [
        pytest.param(
            confluent_topic(EU),
            confluent_topic(EU) + confluent_topic(US, label="us"),
            id="second cluster",
        ),
        pytest.param(
            VARIABLES + confluent_topic("var.eu"),
            VARIABLES + "locals { id = var.eu }\n" + confluent_topic("local.id"),
            id="local",
        ),
        pytest.param(
            confluent_topic(EU), lookup(f"id = {EU}") + confluent_topic(DATA_ID), id="lookup by ID"
        ),
        pytest.param(
            CLUSTERS + confluent_topic("confluent_kafka_cluster.old.id"),
            CLUSTERS + lookup('display_name = "old"') + confluent_topic(DATA_ID),
            id="lookup of a cluster of the stack",
        ),
        pytest.param(
            msk_topic(ARN.format("a")),
            block('data "aws_msk_cluster" "a"', 'cluster_name = "a"')
            + msk_topic("data.aws_msk_cluster.a.arn"),
            id="lookup by the name in the ARN",
        ),
        pytest.param(
            confluent_topic(EU) + confluent_topic(US, label="us"),
            confluent_topic(EU, label="eu")
            + confluent_topic(US, label="us")
            + moved("confluent_kafka_topic.orders", "confluent_kafka_topic.eu"),
            id="moved",
        ),
        pytest.param(
            confluent_topic(EU),
            confluent_topic(US, "lifecycle { ignore_changes = [kafka_cluster] }"),
            id="ignored",
        ),
    ],
)
def test_topic_that_stays_on_its_cluster_has_no_effect(
    check_change: CheckChange, base: str, head: str
) -> None:
    assert check_stack(check_change, base, head).effects == []


def test_moved_block_connects_the_resources_of_one_cluster(check_change: CheckChange) -> None:
    result = check_stack(
        check_change,
        PROVIDERS + kafka_topic("a", "eu") + kafka_topic("b", "us"),
        PROVIDERS + kafka_topic("c", "eu") + kafka_topic("b", "us"),
    )

    assert "from `kafka_topic.a` to `kafka_topic.c`" in result.comment


def test_no_moved_block_starts_at_an_address_that_remains(check_change: CheckChange) -> None:
    result = check_stack(
        check_change,
        PROVIDERS + kafka_topic("a", "eu"),
        PROVIDERS + kafka_topic("a", "eu", name="audit") + kafka_topic("b", "eu"),
    )

    assert effects(result) == DELETED
    assert "`moved`" not in result.comment


@pytest.mark.slow
@pytest.mark.parametrize(
    ("base", "head"),
    [
        pytest.param(confluent_acl(EU), confluent_acl(US), id="another cluster"),
        pytest.param(
            confluent_acl(EU) + confluent_acl(US, "us"), confluent_acl(EU), id="one of two"
        ),
    ],
)
def test_acl_on_another_cluster_replaces_none(
    check_change: CheckChange, base: str, head: str
) -> None:
    result = check_stack(check_change, base, head)

    assert [effect for effect, _ in result.effects] == ["stops-clients"]
    assert "revoked access" in result.comment


def test_denial_on_another_cluster_does_not_hide_a_new_one(check_change: CheckChange) -> None:
    base = confluent_acl(EU, "eu", "DENY") + confluent_acl(US)

    result = check_stack(check_change, base, base + confluent_acl(US, "us", "DENY"))

    assert [effect for effect, _ in result.effects] == ["stops-clients"]


@pytest.mark.parametrize("base", [topic("eu"), topic("eu") + topic("us")])
def test_topic_that_leaves_its_namespace_is_deleted(check_change: CheckChange, base: str) -> None:
    result = check_change({"prod/topics.yaml": base}, {"prod/topics.yaml": topic("us")})

    assert effects(result) == DELETED


@pytest.mark.slow
@pytest.mark.parametrize("declare", [topic, user])
def test_retained_resource_stays_in_its_former_namespace(
    check_change: CheckChange, declare: Callable[[str], str]
) -> None:
    def retained(namespace: str) -> dict[str, str]:
        annotations = "annotations: {helm.sh/resource-policy: keep}"
        return {"prod/app.yaml": declare(namespace).replace("labels:", f"{annotations}, labels:")}

    result = check_change(retained("eu"), retained("us"))

    assert [effect for effect, _ in result.effects] == ["unchecked"]


@pytest.mark.slow
@pytest.mark.parametrize("base", [user("eu"), user("eu") + user("us")])
def test_user_that_leaves_its_namespace_is_removed(check_change: CheckChange, base: str) -> None:
    result = check_change({"prod/users.yaml": base}, {"prod/users.yaml": user("us")})

    assert [effect for effect, _ in result.effects] == ["stops-clients"]


def test_omitted_namespace_is_that_of_the_cluster(check_change: CheckChange) -> None:
    base = {"prod/kafka.yaml": KAFKA, "prod/topics.yaml": topic("")}

    assert check_change(base, {"prod/topics.yaml": topic("eu")}).effects == []


def test_topic_that_moves_to_a_namesake_cluster_is_deleted(check_change: CheckChange) -> None:
    base = {"prod/a/kafka.yaml": KAFKA, "prod/b/kafka.yaml": KAFKA, "prod/a/t.yaml": topic("eu")}

    result = check_change(base, {"prod/a/t.yaml": "", "prod/b/t.yaml": topic("eu")})

    assert effects(result) == DELETED


@pytest.mark.slow
@pytest.mark.parametrize("kafka", [KAFKA, "# The cluster is defined elsewhere.\n"])
@pytest.mark.parametrize(("listed", "expected"), [("", DELETED), (", orders.yaml", [])])
def test_topic_in_a_new_file_is_pruned_unless_it_is_listed(
    check_change: CheckChange, kafka: str, listed: str, expected: list[tuple[str, str, bool]]
) -> None:
    kept = kafka + topic("eu", "audit")
    base = {"prod/all.yaml": kept + topic("eu"), "prod/kustomization.yaml": "resources: [all.yaml]"}
    head = {
        "prod/all.yaml": kept,
        "prod/orders.yaml": topic("eu"),
        "prod/kustomization.yaml": f"resources: [all.yaml{listed}]",
    }

    assert effects(check_change(base, head)) == expected


@pytest.mark.parametrize(
    "head",
    [
        pytest.param(PROVIDERS + kafka_topic("orders", "us"), id="alias"),
        pytest.param(provider("eu", "new.example.com") + kafka_topic("orders", "eu"), id="address"),
    ],
)
def test_another_provider_is_unchecked(check_change: CheckChange, head: str) -> None:
    result = check_stack(check_change, PROVIDERS + kafka_topic("orders", "eu"), head)

    assert [effect for effect, _ in result.effects] == ["unchecked"]


def test_another_cluster_label_is_unchecked(check_change: CheckChange) -> None:
    clusters = KAFKA + "---\n" + KAFKA.replace("events", "audit")
    base = {"prod/kafka.yaml": clusters, "prod/parts.yaml": topic("eu") + user("eu")}
    head = {"prod/parts.yaml": topic("eu", cluster="audit") + user("eu", cluster="audit")}

    result = check_change(base, head)

    assert [effect for effect, _ in result.effects] == ["unchecked"]
