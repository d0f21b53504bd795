"""Terraform topics belong to the cluster that a data source finds in another root module."""

import pytest
from ready_clusters import example, unmet_requirements

pytestmark = pytest.mark.slow

NOT_MET = {"replication": "not-met", "min-isr": "not-met"}
LOOKUP = """\
variable "cluster" { default = "orders" }
data "aws_msk_cluster" "it" { cluster_name = var.cluster }
data "aws_msk_bootstrap_brokers" "it" { cluster_arn = data.aws_msk_cluster.it.arn }
"""
TOPIC = 'name = "clicks"\nreplication_factor = 1\n'
ARN = "data.aws_msk_cluster.it.arn"
MSK_TOPIC = f'resource "aws_msk_topic" "it" {{\n{TOPIC}cluster_arn = {ARN}\n}}'


def provider_topic(servers: str) -> str:
    provider = f'provider "kafka" {{ bootstrap_servers = {servers} }}'
    return f'{provider}\nresource "kafka_topic" "it" {{\n{TOPIC}}}\n'


@pytest.mark.parametrize(
    ("topics", "expected"),
    [
        (MSK_TOPIC, NOT_MET),
        (provider_topic('split(",", data.aws_msk_cluster.it.bootstrap_brokers_tls)'), NOT_MET),
        (provider_topic("[data.aws_msk_bootstrap_brokers.it.bootstrap_brokers_tls]"), NOT_MET),
        (provider_topic('["kafka.example.com:9092"]'), {}),
    ],
)
def test_topics_belong_to_the_cluster_that_supplies_their_address(tree, topics, expected):
    tree(example("msk", "cluster") | {"topics/main.tf": LOOKUP + topics})
    assert unmet_requirements("cluster") == expected


def test_cluster_of_another_name_is_not_affected(tree):
    lookup = LOOKUP.replace("orders", "billing")
    tree(example("msk", "cluster") | {"topics/main.tf": lookup + MSK_TOPIC})
    assert unmet_requirements("cluster") == {}


@pytest.mark.parametrize(
    ("topics", "owner", "other"),
    [
        ("east/topics", "east/cluster", "west/cluster"),
        ("topics/prod", "cluster/prod", "cluster/staging"),
    ],
)
def test_environment_and_directory_choose_among_clusters_of_one_name(tree, topics, owner, other):
    tree(example("msk", owner) | example("msk", other) | {f"{topics}/main.tf": LOOKUP + MSK_TOPIC})
    assert unmet_requirements(owner) == NOT_MET
    assert unmet_requirements(other) == {}


def test_topics_of_another_environment_stay_separate(tree):
    tree(example("msk", "prod/cluster") | {"dev/topics/main.tf": LOOKUP + MSK_TOPIC})
    assert unmet_requirements("prod") == {}
