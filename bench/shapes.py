"""Repositories that grow in one dimension. Each function returns the files for a given size.

Every tenth topic has one replica, and every fifth has `min.insync.replicas=1`.
"""

from collections.abc import Callable
from typing import NamedTuple

type Files = dict[str, str]

MSK = """\
resource "aws_msk_cluster" "shop" {
  cluster_name           = "shop"
  kafka_version          = "3.9.x.kraft"
  number_of_broker_nodes = 3
  broker_node_group_info {
    instance_type   = "kafka.m7g.large"
    client_subnets  = ["subnet-1", "subnet-2", "subnet-3"]
    security_groups = ["sg-1"]
  }
}

provider "kafka" {
  bootstrap_servers = split(",", aws_msk_cluster.shop.bootstrap_brokers_tls)
}
"""
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: shop
spec:
  kafka:
    listeners:
      - name: tls
        port: 9093
        type: internal
        tls: true
        authentication: {type: tls}
    authorization: {type: simple}
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
      unclean.leader.election.enable: true
  entityOperator: {topicOperator: {}, userOperator: {}}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: nodes
  labels: {strimzi.io/cluster: shop}
spec:
  replicas: 3
  roles: [broker, controller]
  storage: {type: persistent-claim, size: 500Gi}
"""


def _replicas(number: int) -> int:
    return 3 if number % 10 else 1


def _min_isr(number: int) -> int:
    return 2 if number % 5 else 1


def _terraform_topic(label: str, name: str, replicas: object, min_isr: object) -> str:
    return f"""
resource "kafka_topic" "{label}" {{
  name               = {name}
  partitions         = 6
  replication_factor = {replicas}
  config = {{
    "min.insync.replicas" = {min_isr}
  }}
}}
"""


def _strimzi_topic(number: int) -> str:
    return f"""\
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: events-{number}
  labels:
    strimzi.io/cluster: shop
spec:
  partitions: {3 + number % 4}
  replicas: {_replicas(number)}
  config:
    min.insync.replicas: {_min_isr(number)}
"""


def terraform_resources(size: int) -> Files:
    """Return a resource for each topic, in one file."""
    topics = (
        _terraform_topic(f"events_{n}", f'"events-{n}"', _replicas(n), _min_isr(n))
        for n in range(size)
    )
    return {"main.tf": MSK, "topics.tf": "".join(topics)}


def terraform_for_each(size: int) -> Files:
    """Return one resource for a map of topics."""
    resource = _terraform_topic("all", "each.key", "each.value.replicas", "each.value.min_isr")
    resource = resource.replace("{\n", "{\n  for_each           = var.topics\n", 1)
    rows = (
        f"  events-{n} = {{ replicas = {_replicas(n)}, min_isr = {_min_isr(n)} }}\n"
        for n in range(size)
    )
    return {
        "main.tf": f'{MSK}\nvariable "topics" {{}}\n{resource}',
        "terraform.tfvars": f"topics = {{\n{''.join(rows)}}}\n",
    }


def terraform_yaml(size: int) -> Files:
    """Return one resource for the topics in a YAML file."""
    main = terraform_for_each(0)["main.tf"].replace('variable "topics" {}\n', "")
    rows = (
        f"events-{n}:\n  replicas: {_replicas(n)}\n  min_isr: {_min_isr(n)}\n" for n in range(size)
    )
    return {
        "main.tf": main.replace("var.topics", 'yamldecode(file("topics.yaml"))'),
        "topics.yaml": "".join(rows),
    }


def terraform_modules(size: int) -> Files:
    """Return a module call for each topic."""
    variables = "".join(f'variable "{name}" {{}}\n' for name in ("name", "replicas", "min_isr"))
    resource = _terraform_topic("this", "var.name", "var.replicas", "var.min_isr")
    calls = (
        f'module "events_{n}" {{\n  source   = "./topic"\n  name     = "events-{n}"\n'
        f"  replicas = {_replicas(n)}\n  min_isr  = {_min_isr(n)}\n}}\n"
        for n in range(size)
    )
    return {"main.tf": MSK, "topics.tf": "".join(calls), "topic/main.tf": variables + resource}


def strimzi_files(size: int) -> Files:
    """Return a file for each topic."""
    topics = {f"topics/events-{n}.yaml": _strimzi_topic(n) for n in range(size)}
    return {"kafka.yaml": STRIMZI, **topics}


def strimzi_documents(size: int) -> Files:
    """Return a document for each topic, in one file."""
    return {"kafka.yaml": STRIMZI, "topics.yaml": "---\n".join(map(_strimzi_topic, range(size)))}


def strimzi_users(size: int) -> Files:
    """Return users that may each read one topic."""
    users = (
        f"""\
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: service-{n}
  labels:
    strimzi.io/cluster: shop
spec:
  authentication: {{type: tls}}
  authorization:
    type: simple
    acls:
      - resource: {{type: topic, name: events-{n}}}
        operations: [Describe, Read]
      - resource: {{type: group, name: service-{n}}}
        operations: [Read]
"""
        for n in range(size)
    )
    return {"kafka.yaml": STRIMZI, "users.yaml": "---\n".join(users)}


def overlays(size: int) -> Files:
    """Return Kustomize overlays of one cluster with ten topics."""
    files = {f"base/{path}": text for path, text in strimzi_documents(10).items()}
    files["base/kustomization.yaml"] = "resources: [kafka.yaml, topics.yaml]\n"
    for n in range(size):
        overlay = f"namespace: region-{n}\nresources: [../../base]\n"
        files[f"overlays/prod-{n}/kustomization.yaml"] = overlay
    return files


def clusters(size: int) -> Files:
    """Return clusters of three `server.properties` each."""
    files = {}
    for n in range(size):
        hosts = [f"kafka-{node}.site-{n}.example.org" for node in range(3)]
        voters = ",".join(f"{node}@{host}:9093" for node, host in enumerate(hosts))
        for node, host in enumerate(hosts):
            files[f"site-{n}/kafka-{node}/server.properties"] = f"""\
process.roles=broker,controller
node.id={node}
controller.quorum.voters={voters}
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://{host}:9092,CONTROLLER://{host}:9093
log.dirs=/var/lib/kafka
default.replication.factor=3
unclean.leader.election.enable=true
"""
    return files


def environments(size: int) -> Files:
    """Return two root modules with half of the topics each."""
    files = terraform_for_each(size // 2)
    return {f"{name}/{path}": files[path] for name in ("prod", "staging") for path in files}


class Shape(NamedTuple):
    """A generator of repositories, and a size that users commonly have."""

    files: Callable[[int], Files]
    usual_size: int


SHAPES = {
    "terraform-resources": Shape(terraform_resources, 200),
    "terraform-for-each": Shape(terraform_for_each, 200),
    "terraform-yaml": Shape(terraform_yaml, 200),
    "terraform-modules": Shape(terraform_modules, 200),
    "strimzi-files": Shape(strimzi_files, 200),
    "strimzi-documents": Shape(strimzi_documents, 200),
    "strimzi-users": Shape(strimzi_users, 100),
    "environments": Shape(environments, 2000),
    "overlays": Shape(overlays, 4),
    "clusters": Shape(clusters, 5),
}
