"""kafkalint reports a file that deploys Kafka in an unsupported format as not checked."""

from pathlib import Path

import pytest
from directories import write
from invocation import Audit, audit_files

pytestmark = pytest.mark.usefixtures("tree")

RUN = "docker run -d -e KAFKA_BROKER_ID=1 confluentinc/cp-kafka:7.6.1\n"
UNITS = "systemd units without their property files"
RESOURCE = "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata: {name: orders}\n"


@pytest.mark.parametrize(
    ("path", "text", "form"),
    [
        ("Dockerfile", "FROM apache/kafka:4.1.0\nENV KAFKA_NODE_ID=1\n", "Dockerfiles"),
        ("kafka.container", "Image=docker.io/apache/kafka:4.1.0\n", "Podman units"),
        ("kafka.service", "ExecStart=/opt/kafka/bin/kafka-server-start.sh x\n", UNITS),
        ("kafka-service.j2", "ExecStart={{ d }}/kafka-server-start.sh x\n", UNITS),
        (
            "tasks.yml",
            "- vars: {run: 'apache/kafka:4.1.0'}\n  docker_container: {image: '{{ run }}'}\n",
            "images in variables of Ansible",
        ),
        (
            "roles/k/defaults/main.yml",
            "image: docker.io/apache/kafka:4.1.0\n",
            "images in variables of Ansible",
        ),
        ("roles/k/vars/main.yml", "owner: cp-kafka\nmirror: https://a.org/apache/kafka\n", ""),
        (
            "site.yml",
            "- roles: [confluent.platform.kafka_broker]\n",
            "cp-ansible playbooks without their inventory",
        ),
        ("start.sh", "bin/kafka-server-start.sh config/server.properties\n", "scripts"),
        ("start.sh", "# kafka-server-start.sh config/server.properties\n", ""),
        ("run.sh", RUN, "scripts with docker run"),
        ("connect.sh", RUN.replace("cp-kafka", "cp-kafka-connect"), ""),
        ("topics.sh", "docker run confluentinc/cp-kafka kafka-topics --list\n", ""),
        ("apply.sh", f"kubectl apply -f - <<EOF\n{RESOURCE}EOF\n", "resources in scripts"),
        (
            "apps.yaml",
            "kind: ApplicationSet\nspec: {template: {spec: {source: {chart: kafka}}}}\n",
            "charts of Argo CD ApplicationSets",
        ),
        ("apps.yaml", "kind: ApplicationSet\nchart: kafka-ui\n", ""),
        ("kustomization.yaml", "helmCharts:\n- name: kafka\n", "Kustomize's helmCharts"),
        (
            "kafka.tf",
            'resource "kubernetes_manifest" "kafka" {\n  manifest = {\n'
            '    apiVersion = "kafka.strimzi.io/v1"\n    kind = "Kafka"\n  }\n}\n',
            "Kubernetes manifests within Terraform",
        ),
        ("Dockerfile", "FROM python:3.12\nRUN pip install apache/kafka\n", ""),
    ],
)
def test_broker_in_an_unsupported_format_is_reported(
    audit: Audit, path: str, text: str, form: str
) -> None:
    report = audit({path: text})
    expected = [(path, f"runs Kafka, but {form} are not read")] if form else []
    assert [
        (notice.path, notice.message.partition(";")[0]) for notice in report.notices
    ] == expected


def test_template_of_topics_is_reported(audit: Audit) -> None:
    topic = "---\napiVersion: kafka.jikkou.io/v1beta2\nkind: KafkaTopic\n"
    files = {"topics.jinja": "{% for name in values.names %}\n" + topic + "{% endfor %}"}
    (notice,) = audit(files).notices
    assert (notice.kind, notice.line) == ("unreadable", 4)
    assert notice.message.startswith("declares topics, but Jikkou templates")


def test_unit_beside_the_settings_of_its_broker_is_checked(audit: Audit) -> None:
    unit = "[Service]\nExecStart=/opt/kafka/bin/kafka-server-start.sh server.properties\n"
    broker = "broker.id=1\nlog.dirs=/srv/kafka\nzookeeper.connect=zk:2181\n"
    assert not audit({"kafka.service": unit, "server.properties": broker}).notices


def test_packed_chart_is_reported_unless_its_parent_chart_is_audited(audit: Audit) -> None:
    known = "{name: kafka, version: 26.8.5, repository: 'https://charts.bitnami.com/bitnami'}"
    for directory, chart in (("own", "name: own\n"), ("known", f"dependencies: [{known}]\n")):
        archives = dict.fromkeys(("kafka-1.0.0.tgz", "kafka-ui-1.0.0.tgz"), "")
        write(Path(directory), {"Chart.yaml": chart})
        write(Path(directory, "charts"), archives)
    (notice,) = audit().notices
    assert notice.path == "own/charts/kafka-1.0.0.tgz"
    assert "helm template" in notice.message


LOCAL = "services:\n  kafka: {image: 'apache/kafka:4.1.0', ports: ['127.0.0.1:9092:9092']}\n"
CDK = "from aws_cdk import aws_msk as msk\nmsk.CfnCluster(self, 'Orders', **props)\n"
NOMAD = 'job "bus" {\n  task "kafka" {\n    config { image = "apache/kafka:4.1.0" }\n  }\n}\n'
PULUMI = 'import * as aws from "@pulumi/aws";\nnew aws.msk.Cluster("orders", args);\n'
DATABASE = 'resource "digitalocean_database_cluster" "kafka" {\n  engine = "kafka"\n}\n'
OPENSHIFT = "apiVersion: template.openshift.io/v1\nkind: Template\nobjects:\n"
STRIMZI_ITEM = "- apiVersion: kafka.strimzi.io/v1\n  kind: Kafka\n"
MSK = "apiVersion: kafka.{}/v1\nkind: Cluster\n"
JINJA = (
    "services:\n{% for id in ids %}\n  bus{{ id }}:\n"
    "    environment: [KAFKA_ADVERTISED_LISTENERS=a]\n    image: bus\n{% endfor %}\n"
)
OPTIONAL = (
    'variable "on" { default = false }\n'
    'resource "azurerm_eventhub_namespace" "kafka" { count = var.on ? 1 : 0 }\n'
)
WRAPPER = 'module "a" {\n  source = "acme/release/helm"\n  release = { chart = "kafka" }\n}\n'
RELEASE = 'resource "helm_release" "a" {\n  chart = "oci://example.net/kafka-cluster"\n}\n'
EVENT_HUBS = 'module "kafka" {\n  source = "acme/eventhub/azurerm"\n}\n'
TERRAGRUNT = 'terraform { source = "tfr:///acme/release/helm" }\ninputs = { chart = "kafka" }\n'
BICEP = "resource c 'Microsoft.HDInsight/clusters@2021-06-01' = {\n  kind: 'kafka'\n}\n"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "text", "line", "harmless"),
    [
        ("site.pp", "# Bus\ninclude ::kafka::broker\n", 2, ("broker", "producer")),
        ("site.pp", "class { 'kafka::server': }\n", 1, ("class", "# class")),
        ("bus/recipes/default.rb", "service 'kafka' do\nend\n", 1, ("kafka", "kafka-exporter")),
        ("bus.sls", "kafka:\n  service.running: []\n", 1, ("service.running", "pip.installed")),
        ("host.nix", "{ services.apache-kafka.enable = true; }\n", 1, ("true", "false")),
        ("bus.hcl", NOMAD, 3, ('"kafka"', '"create-topics"')),
        ("app/lib/orders.py", CDK, 2, ("CfnCluster", "Cluster.from_cluster_arn")),
        ("infra/index.ts", PULUMI, 2, ("new aws.msk.Cluster", "aws.msk.getCluster")),
        ("main.bicep", BICEP, 2, ("'kafka'", "'spark' // reads from kafka")),
        ("main.tf", DATABASE, 1, ('= "kafka"', '= "pg"')),
        ("main.tf", 'resource "yandex_mdb_kafka_cluster" "a" {}\n', 1, ("resource", "data")),
        ("bus.yaml", "apiVersion: aiven.io/v1alpha1\nkind: Kafka\n", 2, ("Kafka", "KafkaConnect")),
        ("bus.jsonnet", "object('kafka.strimzi.io/v1', 'Kafka')", 1, ("'Kafka", "'KafkaUser")),
        ("bus.libsonnet", "{ image: 'apache/kafka:4.1.0' }", 1, ("}", ", cmd: 'kafka-topics' }")),
        ("bus.jsonnet", "helm.template('a', './charts/kafka', {})", 1, ("kafka", "kafka-ui")),
        ("bus.jsonnet", "strimzi.kafka.v1.kafka.new('a')", 1, (".new", "Connect.new")),
        ("bus.yaml", OPENSHIFT + STRIMZI_ITEM, 5, ("Kafka", "KafkaConnect")),
        ("bus.yaml", OPENSHIFT + "- image: strimzi/kafka:1\n", 4, ("image", "STRIMZI_IMAGE")),
        ("bus.yaml", MSK.format("services.k8s.aws"), 2, ("Cluster", "Configuration")),
        ("bus.yaml", MSK.format("aws.upbound.io"), 2, ("Cluster", "ClusterPolicy")),
        ("compose.yml.j2", JINJA, 4, ("ADVERTISED_LISTENERS", "BROKERS")),
        ("main.tf", OPTIONAL, 2, ("resource", "data")),
        ("main.tf", WRAPPER, 1, ('chart = "kafka', 'chart = "kafka-ui')),
        ("main.tf", RELEASE, 1, ("kafka-cluster", "strimzi-kafka-operator")),
        ("main.tf", EVENT_HUBS, 2, ("kafka", "amqp")),
        ("terragrunt.hcl", TERRAGRUNT, 2, ("kafka", "kafka-exporter")),
        ("helmfile.yaml", "releases: [{name: a, chart: b/kafka-kraft}]", 1, ("kraft", "ui")),
        ("tasks.yml", "- helm: {chart_ref: bitnami/kafka}\n", 1, ("kafka", "kafka-ui")),
        ("up.sh", "helm install kafka \\\n  bitnami/kafka\n", 1, ("/kafka", "/kafka-ui")),
    ],
)
def test_only_a_deployment_makes_the_audit_incomplete(
    audit: Audit, path: str, text: str, line: int, harmless: tuple[str, str]
) -> None:
    report = audit({path: text, "dev/compose.yml": LOCAL, "app/cdk.json": "{}"})
    assert report.incomplete
    assert [notice[:3] for notice in report.notices] == [("unreadable", path, line)]
    assert not audit(exclude=(path,)).incomplete
    assert not audit({path: text.replace(*harmless)}).notices


@pytest.mark.parametrize(
    "text",
    [
        "services: {bus: {image: redpandadata/redpanda}}\n",
        "apiVersion: cluster.redpanda.com/v1alpha2\nkind: Redpanda\n",
        "apiVersion: v1\nkind: Pod\nspec: {containers: [{image: redpandadata/redpanda}]}\n",
    ],
)
def test_redpanda_is_listed(audit: Audit, text: str) -> None:
    report = audit({"bus.yaml": text})
    (notice,) = report.notices
    assert (notice.kind, "Redpanda" in notice.message, report.clusters) == ("skipped", True, ())


@pytest.mark.parametrize("text", [MSK.format("aws.upbound.io"), OPENSHIFT + STRIMZI_ITEM])
@pytest.mark.parametrize(
    "unit",
    [
        {"kustomization.yaml": "resources: [templates/bus.yaml]\n"},
        {"Chart.yaml": "apiVersion: v2\nname: bus\nversion: 1.0.0\n"},
    ],
)
def test_resource_in_an_overlay_or_chart_is_listed(
    audit: Audit, unit: dict[str, str], text: str
) -> None:
    notices = audit({**unit, "templates/bus.yaml": text + "metadata: {name: bus}\n"}).notices
    assert [notice[:2] for notice in notices] == [("unreadable", "templates/bus.yaml")]


def test_synthesized_template_covers_only_its_own_project(audit: Audit) -> None:
    for project in ("orders", "billing"):
        write(Path(project), {"cdk.json": "{}", "app.py": CDK})
    template = '{"Resources": {"Orders": {"Type": "AWS::MSK::Cluster", "Properties": {}}}}'
    files = {"orders/cdk.out/Orders.template.json": template}
    kinds = {notice.path: notice.kind for notice in audit(files).notices}
    assert kinds == {"orders/app.py": "skipped", "billing/app.py": "unreadable"}


def unreadable_paths(files: dict[str, str]) -> list[str]:
    return [notice.path for notice in audit_files(files).notices if notice.kind == "unreadable"]


@pytest.mark.parametrize(
    ("container", "is_broker"),
    [
        ("{name: main, image: '${REGISTRY}/${IMAGE}:${TAG}'}", True),
        ("{name: '${IMAGE}', image: ' '}", True),
        ("{name: main, image: '${KAFKA_IMAGE}', ports: [{containerPort: 9092}]}", True),
        ("{image: apache/kafka, readinessProbe: {exec: {command: [kafka-topics.sh]}}}", True),
        ("{name: main, image: '${IMAGE}', command: [connect-distributed.sh]}", False),
        ("{name: shop, image: shop, env: [{name: KAFKA_BROKERS, value: 'kafka:9092'}]}", False),
    ],
)
def test_openshift_template_is_listed_if_a_container_is_a_broker(
    container: str, is_broker: bool
) -> None:
    template = (
        f"{OPENSHIFT}- kind: DeploymentConfig\n"
        f"  spec: {{template: {{spec: {{containers: [{container}]}}}}}}\n"
        "parameters: [{name: IMAGE, value: kafka}]\n"
    )
    assert unreadable_paths({"bus.yaml": template}) == (["bus.yaml"] if is_broker else [])


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("a.yaml", OPENSHIFT + "- apiVersion: kafka.strimzi.io/v1\n  labels: {KEY: Kafka}\n"),
        ("a.yaml", OPENSHIFT + "- labels:\n    KEY: KafkaTopic\n"),
        ("a.jsonnet", "{ apiVersion: 'kafka.strimzi.io/v1', labels: { 'KEY': 'Kafka' } }"),
        ("a.sh", "kubectl get users.kafka.strimzi.io/app\nkubectl get pods -l KEY=Kafka\n"),
    ],
)
@pytest.mark.parametrize("key", ["kind", "strimzi.io/kind", "owner-kind"])
def test_label_is_not_the_kind_of_a_resource(path: str, text: str, key: str) -> None:
    paths = unreadable_paths({path: text.replace("KEY", key)})
    assert paths == ([path] if key == "kind" else [])


INSTANCE = 'resource "aws_instance" "bus" {{\n  user_data = {}\n}}\n'
EC2 = "Resources:\n  Bus:\n    Type: AWS::EC2::Instance\n    Properties:\n      UserData: COMMAND\n"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "is_broker"),
    [
        ("/opt/kafka/bin/kafka-server-start.sh -daemon /etc/bus.properties", True),
        ("systemctl enable --now kafka", True),
        ("docker run -d -p 9092:9092 --env-file /etc/bus apache/kafka", True),
        ("tar xf kafka_2.13-3.9.1.tgz && systemctl start kafka-connect", False),
    ],
)
@pytest.mark.parametrize(
    "files",
    [
        {"main.tf": INSTANCE.format("<<EOF\nCOMMAND\nEOF")},
        {"files/boot.tftpl": "COMMAND\n", "main.tf": INSTANCE.format('file("files/boot.tftpl")')},
        {"bin/boot.sh": "COMMAND\n", "aws/main.tf": INSTANCE.format('file("../bin/boot.sh")')},
        {"boot.sh": "COMMAND\n", "Vagrantfile": 'config.vm.provision "shell", path: "boot.sh"\n'},
        {"user-data.sh": "COMMAND\n"},
        {"node.yaml": "#cloud-config\nruncmd:\n  - COMMAND\n"},
        {"stack.yaml": EC2},
    ],
)
def test_machine_is_listed_if_its_provisioning_starts_a_broker(
    files: dict[str, str], command: str, is_broker: bool
) -> None:
    with_command = {path: text.replace("COMMAND", command) for path, text in files.items()}
    script = next(iter(files))
    assert unreadable_paths(with_command) == ([script] if is_broker else [])


START = "systemctl start kafka"
PULUMI_PROGRAM = f"""\
import * as aws from "@pulumi/aws";
new aws.ec2.Instance("bus", {{ userData: "{START}" }});
"""
PULUMI_YAML = f"""\
name: bus
runtime: yaml
resources:
  bus:
    type: aws:ec2:Instance
    properties: {{userData: {START}}}
"""


@pytest.mark.parametrize(
    ("files", "command"),
    [
        ({"main.tf": INSTANCE.format(f'"{START}"')}, "terraform output -json"),
        (
            {"boot.sh": START, "main.tf": INSTANCE.format('file("boot.sh")')},
            "terraform output -json",
        ),
        (
            {"index.ts": PULUMI_PROGRAM, "Pulumi.yaml": "runtime: nodejs"},
            "pulumi stack output --json",
        ),
        ({"Pulumi.yaml": PULUMI_YAML}, "pulumi stack output --json"),
        (
            {"boot.sh": START, "index.ts": PULUMI_PROGRAM.replace(f'"{START}"', 'read("boot.sh")')},
            "pulumi stack output --json",
        ),
        ({"stack.yaml": EC2.replace("COMMAND", START)}, ""),
        ({"boot.sh": START, "Vagrantfile": 'config.vm.provision "shell", path: "boot.sh"\n'}, ""),
    ],
)
def test_notice_offers_outputs_for_the_machines_of_a_stack(
    audit: Audit, files: dict[str, str], command: str
) -> None:
    notices = audit(files).notices
    (notice,) = [notice for notice in notices if notice.kind == "unreadable"]
    advice = notice.find("advice.use-outputs")
    assert (advice.value("command") if advice else "") == command


def test_outputs_make_the_audit_of_machines_complete(audit: Audit) -> None:
    outputs = '{"kafka_replication_factor": {"sensitive": false, "value": 3}}'
    report = audit({"main.tf": INSTANCE.format(f'"{START}"'), "outputs.json": outputs})
    assert [notice.kind for notice in report.notices] == ["skipped"]


def test_script_that_no_machine_uses_is_not_a_deployment() -> None:
    files = {"boot.sh": "systemctl start kafka\n", "main.tf": INSTANCE.format('file("reboot.sh")')}
    assert unreadable_paths(files) == []


def test_broker_container_in_terraform_is_listed() -> None:
    container = 'resource "docker_container" "bus" {\n  env = ["KAFKA_PROCESS_ROLES=broker"]\n}\n'
    assert unreadable_paths({"main.tf": container}) == ["main.tf"]
