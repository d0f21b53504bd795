"""A deployment outside production that gets a production cluster's target may harm it."""

import pytest
from checked_changes import CheckChange

type Files = dict[str, str]

MSK = 'resource "aws_msk_cluster" "orders" {\n  cluster_name = "orders"\n}\n'
TOPIC = 'resource "kafka_topic" "carts" {\n  name = "carts"\n  replication_factor = 3\n}\n'
KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    replicas: 3
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    storage: {type: persistent-claim, size: 10Gi}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 1Gi}}
"""
HELMFILE = """\
repositories: [{name: bitnami, url: "https://charts.bitnami.com/bitnami"}]
releases:
  - {name: orders, chart: bitnami/kafka, version: 32.4.3, FIELDS}
"""


def backend(directory: str, arguments: str, resource: str = MSK, kind: str = "s3") -> Files:
    block = f'backend "{kind}" {{\n{arguments}\n}}'
    return {f"{directory}/main.tf": f"terraform {{\n{block}\n}}\n{resource}"}


def state(directory: str, key: str, bucket: str = "shop", resource: str = MSK) -> Files:
    return backend(directory, f'bucket = "{bucket}"\nkey = "{key}"', resource)


def workspace(directory: str, selection: str) -> Files:
    return backend(directory, f'organization = "shop"\nworkspaces {{ {selection} }}', kind="remote")


def terragrunt(directory: str, key: str) -> Files:
    config = f'config = {{ bucket = "shop", key = "{key}" }}'
    text = f'terraform {{ source = "../module" }}\nremote_state {{\nbackend = "s3"\n{config}\n}}\n'
    return {f"{directory}/terragrunt.hcl": text, "module/main.tf": MSK}


def provider(directory: str, servers: str) -> Files:
    block = f'provider "kafka" {{ bootstrap_servers = [{servers}] }}\n'
    return {f"{directory}/main.tf": f'variable "server" {{}}\n{block}{TOPIC}'}


def confluent(directory: str, cluster_id: str) -> Files:
    body = f'kafka_cluster {{ id = "{cluster_id}" }}\ntopic_name = "carts"'
    return {f"{directory}/main.tf": f'resource "confluent_kafka_topic" "carts" {{\n{body}\n}}\n'}


def overlay(directory: str, namespace: str) -> Files:
    text = f"resources: [../base]\nnamespace: '{namespace}'\n"
    base = {"base/kustomization.yaml": "resources: [kafka.yaml]\n", "base/kafka.yaml": KAFKA}
    return base | {f"{directory}/kustomization.yaml": text}


def topic_overlay(directory: str, namespace: str) -> Files:
    return {
        f"{directory}/kustomization.yaml": f"resources: [topic.yaml]\nnamespace: {namespace}\n",
        f"{directory}/topic.yaml": "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\n"
        "metadata: {name: carts, labels: {strimzi.io/cluster: orders}}\nspec: {replicas: 3}\n",
    }


def argo(directory: str, server: str) -> Files:
    return overlay(directory, "shop") | {
        f"apps/{directory}.yaml": "apiVersion: argoproj.io/v1alpha1\nkind: Application\n"
        f"metadata: {{name: {directory}}}\nspec:\n  destination: {{name: {server}}}\n"
        f"  source: {{repoURL: 'https://git.example.com/shop.git', path: {directory}}}\n"
    }


def flux(directory: str, cluster: str) -> Files:
    return overlay(directory, "shop") | {
        f"clusters/{cluster}/{directory}.yaml": "apiVersion: kustomize.toolkit.fluxcd.io/v1\n"
        f"kind: Kustomization\nmetadata: {{name: {directory}}}\nspec: {{path: ./{directory}}}\n"
    }


def helmfile(directory: str, fields: str) -> Files:
    return {f"{directory}/helmfile.yaml": HELMFILE.replace("FIELDS", fields)}


def inventory(directory: str, host: str) -> Files:
    return {f"{directory}/hosts.ini": f"[kafka_broker]\n{host}\n"}


SERVER = '"a.example.com:9093"'
SERVICE = '"kafka.shop.svc:9092"'
FULL_SERVICE = '"kafka.shop.svc.cluster.local:9092"'
TAKEOVERS = {
    "state": (state("prod", "a") | state("staging", "b"), state("staging", "a")),
    "state of an added stack": (state("prod", "a"), state("dev", "a")),
    "state with a final slash": (state("prod", "a"), state("staging", "a/")),
    "short host name": (provider("prod", '"bus-prod:9093"'), provider("qa", '"bus-prod:9093"')),
    "host name in capitals": (provider("prod", SERVER), provider("qa", SERVER.upper())),
    "state, by topics": (state("prod", "a"), state("staging", "a", resource=TOPIC)),
    "remote workspace": (workspace("prod", 'name = "a"'), workspace("staging", 'name = "a"')),
    "terragrunt": (terragrunt("prod", "a") | terragrunt("qa", "b"), terragrunt("qa", "a")),
    "one of the servers": (
        provider("prod", f'{SERVER}, "b.example.com:9093"') | provider("staging", "var.server"),
        provider("staging", SERVER),
    ),
    "cluster ID": (
        confluent("prod", "lkc-aaa11") | confluent("staging", "lkc-bbb22"),
        confluent("staging", "lkc-aaa11"),
    ),
    "cluster ID in an added stack": (
        confluent("prod", "lkc-aaa11"),
        confluent("staging", "lkc-aaa11"),
    ),
    "namespace": (overlay("prod", "shop") | overlay("dev", "trial"), overlay("dev", "shop")),
    "added overlay": (overlay("prod", "shop"), overlay("staging", "shop")),
    "namespace of topics": (
        overlay("prod", "shop") | topic_overlay("staging", "trial"),
        topic_overlay("staging", "shop"),
    ),
    "Argo CD server": (argo("prod", "east") | argo("staging", "west"), argo("staging", "east")),
    "one Flux cluster": (flux("prod", "main"), flux("staging", "main")),
    "release": (helmfile("prod", "namespace: shop"), helmfile("staging", "namespace: shop")),
    "host": (inventory("prod", "a.example.com"), inventory("staging", "a.example.com")),
    "host under an alias": (
        inventory("prod", "a ansible_host=10.0.0.1") | inventory("qa", "b ansible_host=10.0.1.1"),
        inventory("qa", "b ansible_host=10.0.0.1"),
    ),
}
SEPARATE = {
    "added Kubernetes cluster": (overlay("clusters/prod", "shop"), overlay("clusters/qa", "shop")),
    "already shared": (
        state("prod", "a") | state("staging", "a"),
        state("staging", "a", resource=MSK + TOPIC),
    ),
    "cluster ID already shared": (
        confluent("prod", "lkc-aaa11") | confluent("staging", "lkc-aaa11"),
        {"staging/variables.tf": 'variable "size" {}\n'},
    ),
    "second production stack": (confluent("prod", "lkc-aaa11"), confluent("carts", "lkc-aaa11")),
    "no production": (state("qa", "a"), state("staging", "a")),
    "other bucket": (state("prod", "a"), state("staging", "a", bucket="trial")),
    "partial backend": (backend("prod", 'bucket = "shop"'), backend("staging", 'bucket = "shop"')),
    "workspace prefix": (workspace("prod", 'prefix = "a"'), workspace("staging", 'prefix = "a"')),
    "variable files": (
        state("stack", "a", resource=f'variable "size" {{}}\n{MSK}')
        | {"stack/prod.tfvars": "size = 3\n"},
        {"stack/staging.tfvars": "size = 1\n"},
    ),
    "unknown address": (provider("prod", "var.server"), provider("staging", "var.server")),
    "loopback": (provider("prod", '"127.0.0.1:9092"'), provider("staging", '"127.0.0.1:9092"')),
    "service": (provider("prod", '"kafka:9092"'), provider("staging", '"kafka:9092"')),
    "service with its namespace": (provider("prod", SERVICE), provider("staging", SERVICE)),
    "service with its domain": (provider("prod", FULL_SERVICE), provider("staging", FULL_SERVICE)),
    "no namespace": (overlay("prod", ""), overlay("staging", "")),
    "local overlay": (overlay("prod", "shop"), overlay("local", "shop")),
    "repeated name": (overlay("prod", "shop") | overlay("qa", "shop"), overlay("staging", "shop")),
    "other Argo CD server": (argo("prod", "east"), argo("staging", "west")),
    "other Flux cluster": (flux("prod", "east"), flux("staging", "west")),
    "other context": (
        helmfile("prod", "namespace: shop, kubeContext: east"),
        helmfile("staging", "namespace: shop, kubeContext: west"),
    ),
    "same alias": (
        inventory("prod", "a ansible_host=10.0.0.1"),
        inventory("staging", "a ansible_host=10.0.1.1"),
    ),
    "other port": (
        inventory("prod", "a.example.com"),
        inventory("staging", "a.example.com ansible_port=2222"),
    ),
    "unknown host": (
        inventory("prod", "a ansible_host='{{ address }}'"),
        inventory("staging", "a ansible_host='{{ address }}'"),
    ),
    "localhost": (inventory("prod", "localhost"), inventory("staging", "localhost")),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", TAKEOVERS)
def test_takeover_is_a_possible_harm_to_production(check_change: CheckChange, name: str) -> None:
    result = check_change(*TAKEOVERS[name])

    (takeover,) = (item for item in result.changes if "not for production" in item["message"])
    assert (takeover["effect"], takeover["possible"]) == ("deletes-data", True)
    # An added deployment may fail the check with findings of its own.
    assert "### ⚠️ kafkalint: this change may" in result.comment or result.new_rules


@pytest.mark.slow
@pytest.mark.parametrize("name", SEPARATE)
def test_separate_deployment_is_no_takeover(check_change: CheckChange, name: str) -> None:
    result = check_change(*SEPARATE[name])

    assert not [item for item in result.changes if "not for production" in item["message"]]
