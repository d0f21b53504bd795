"""kafkalint derives a cluster's zones, size and storage from Terraform or CloudFormation VMs."""

from collections.abc import Mapping

import pytest
from checklists import statuses_of
from directories import Tree
from invocation import Audit, Cli, audit_files
from machine_stacks import SCRIPT, TEMPLATE, ZONE, boot_script, instance_values, plan, terraform

from kafkalint.core.notices import Notice
from kafkalint.model.facts.listeners.container_ports import exposure
from kafkalint.model.facts.listeners.resolution import listeners

pytestmark = pytest.mark.usefixtures("tree")

NETWORK = """
variable "subnet" {}
variable "subnets" {}
data "aws_availability_zones" "here" {}
resource "aws_subnet" "listed" {
  count             = 3
  availability_zone = data.aws_availability_zones.here.names[count.index]
}
resource "aws_subnet" "anywhere" {
  count = 3
}
"""
LISTED = "aws_subnet.listed[count.index]"
NUMBERED = '"rack-${count.index}"'


@pytest.mark.slow
@pytest.mark.parametrize(
    ("placement", "rack", "status"),
    [
        (f"subnet_id = {LISTED}.id", f"{LISTED}.availability_zone", "met"),
        (f"subnet_id = {LISTED}.id", f"{LISTED}.availability_zone_id", "met"),
        (f"subnet_id = {LISTED}.id", NUMBERED, "met"),
        (f"subnet_id = {LISTED}.id", "aws_subnet.listed[0].availability_zone", "unknown"),
        (f"subnet_id = {LISTED}.id", "var.subnet", "unknown"),
        (f"subnet_id = {LISTED}.id", '"a"', "not-met"),
        ("subnet_id = aws_subnet.listed[count.index % 2].id", NUMBERED, "not-met"),
        ("subnet_id = aws_subnet.anywhere[count.index].id", NUMBERED, "unknown"),
        ("subnet_id = aws_subnet.anywhere[0].id", NUMBERED, "not-met"),
        ("subnet_id = var.subnet", NUMBERED, "not-met"),
        ("subnet_id = var.subnets[count.index]", NUMBERED, "unknown"),
        ('subnet_id = "subnet-0${count.index}"', NUMBERED, "unknown"),
        ('subnet_id = "subnet-xxxx"', NUMBERED, "unknown"),
        ("", ZONE, "unknown"),
    ],
)
def test_zones_follow_the_machines(placement: str, rack: str, status: str) -> None:
    assert statuses_of(terraform(placement=placement, rack=rack, rest=NETWORK))["zones"] == status


def test_voters_do_not_come_from_the_number_of_machines() -> None:
    script = SCRIPT.replace("quorum.voters=1@", "quorum.bootstrap.servers=")
    script = script.replace("2@", "").replace("3@", "")

    statuses = statuses_of(terraform(script=script))

    assert (statuses["quorum"], statuses["zones"]) == ("unknown", "unknown")


def test_unknown_count_leaves_the_settings_known() -> None:
    statuses = statuses_of(terraform(count="var.size", rest='variable "size" {}'))

    assert (statuses["quorum"], statuses["zones"], statuses["tls"]) == ("unknown", "unknown", "met")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("instance_type", "directory", "status"),
    [
        ("i4i.large", "/var/lib/kafka", "met"),
        ("i4i.large", "/mnt/kafka", "unknown"),
        ("m6id.large", "/data/kafka", "unknown"),
        ("m3.large", "/data/kafka", "unknown"),
        ("m6i.large", "/data/kafka", "met"),
        ("t3a.large", "/mnt/kafka", "met"),
    ],
)
def test_mounted_disk_may_be_local(instance_type: str, directory: str, status: str) -> None:
    script = SCRIPT.replace("cat >", "mount /dev/nvme1n1 /data\ncat >")
    script = script.replace("/var/lib/kafka", directory)

    assert statuses_of(terraform(instance_type=instance_type, script=script))["storage"] == status


def test_launch_template_has_unknown_size_and_storage() -> None:
    main = 'resource "aws_launch_template" "node" {\n  user_data = filebase64("boot.sh")\n}\n'

    statuses = statuses_of({"main.tf": main, "boot.sh": boot_script(1, "a")})

    assert statuses["quorum"] == statuses["storage"] == "unknown"
    assert statuses["tls"] == "met"


def machines(*scripts: str) -> dict[str, str]:
    files = {"main.tf": ""}
    for index, script in enumerate(scripts):
        resource = f'resource "aws_instance" "n{index}" {{\n  user_data = file("n{index}.sh")\n}}\n'
        files["main.tf"] += resource
        files[f"n{index}.sh"] = script
    return files


def test_resources_are_grouped_by_their_quorum(audit: Audit) -> None:
    other = boot_script(1, "a").replace("10.0.0.", "10.9.0.")

    clusters = audit(machines(boot_script(1, "a"), other, boot_script(2, "b"))).clusters

    assert [len(cluster.nodes) for cluster in clusters] == [2, 1]


def only_notice(files: Mapping[str, str]) -> Notice:
    report = audit_files(files)
    assert not report.clusters
    (notice,) = [notice for notice in report.notices if notice.kind != "hint"]
    assert notice.deployment
    assert notice.find("advice.use-outputs")
    return notice


def test_no_node_is_read_if_one_of_its_quorum_is_not() -> None:
    replaced = boot_script(2, "b").replace("EOF\n/opt", "EOF\n/usr/local/bin/tune\n/opt")

    notice = only_notice(machines(boot_script(1, "a"), replaced, boot_script(3, "c")))

    assert (notice.path, notice.line) == ("n1.sh", 16)


REMOTE = 'provisioner "remote-exec" {\n  inline = ["true"]\n}'
CONNECTED = 'resource "terraform_data" "tune" {{\nconnection {{\nhost = {}\n}}\n{}\n}}\n'
PLAYBOOK = 'provisioner "local-exec" {\n  command = "ansible-playbook site.yml"\n}'
MULTIPART = f"""
data "cloudinit_config" "boot" {{
  count = 3
  part {{
    content = {TEMPLATE.replace("RACK", ZONE)}
  }}
}}
"""
DIRECTIVE = SCRIPT.replace("replicas=2", "replicas=2%{ if rack == 1 }\nlisteners=A%{ endif }")
UNREAD = {
    "own provisioner": (terraform(placement=REMOTE), "machine.provisioner"),
    "connection": (
        terraform(rest=CONNECTED.format("aws_instance.node[0].public_ip", REMOTE)),
        "machine.provisioner",
    ),
    "playbook": (terraform(rest=CONNECTED.format('""', PLAYBOOK)), "machine.ansible"),
    "provider": (terraform(rest='resource "ansible_playbook" "site" {}'), "machine.ansible"),
    "directive": (
        terraform(script=DIRECTIVE, rack="var.rack", rest='variable "rack" {}'),
        "machine.directive",
    ),
    "cloud-config": (
        terraform(script="#cloud-config\nruncmd:\n  - systemctl start kafka\n"),
        "machine.format",
    ),
    "multipart": (
        terraform(user_data="data.cloudinit_config.boot[count.index].rendered", rest=MULTIPART),
        "machine.format",
    ),
    "hash": (plan([{"user_data": "0a" * 20}]), "machine.hash"),
    "provisioner in a plan": (
        plan(instance_values(), provisioners=[{"type": "file"}]),
        "machine.provisioner",
    ),
}


@pytest.mark.parametrize(("files", "reason"), UNREAD.values(), ids=list(UNREAD))
def test_unread_machines_get_one_notice(files: dict[str, str], reason: str) -> None:
    assert only_notice(files).find(reason)


def test_provisioner_of_another_machine_changes_nothing() -> None:
    bastion = f'resource "aws_instance" "bastion" {{\n{REMOTE}\n}}\n'
    rest = bastion + CONNECTED.format("aws_instance.bastion.public_ip", REMOTE)

    assert statuses_of(terraform(rest=rest))["zones"] == "met"


def test_machine_with_client_tools_gets_no_notice(audit: Audit) -> None:

    report = audit(machines("tar xf kafka_2.13-3.9.1.tgz\necho acks=all > client.properties\n"))

    assert not report.clusters
    assert {notice.kind for notice in report.notices} <= {"hint"}


def test_file_that_an_unread_script_edits_loses_its_findings(audit: Audit) -> None:
    properties = "broker.id=_NUMBER\nzookeeper.connect=z1:2181,z2:2181,z3:2181\nlog.dirs=/srv/k\n"
    script = "sed -i s/_NUMBER/1/ /opt/kafka/config/server.properties\nsystemctl start kafka\n"
    lost = {"invalid-value", "broker-rack-missing"}

    files = {"image/server.properties": properties}
    assert lost <= {finding.rule.id for finding in audit(files).findings}

    files = {f"aws/{path}": text for path, text in machines(script).items()}
    assert not lost & {finding.rule.id for finding in audit(files).findings}


def test_same_index_into_the_lists_of_several_modules_is_no_other_zone() -> None:
    module = terraform(
        count="1",
        placement="availability_zone = data.aws_availability_zones.here.names[0]",
        user_data='templatefile("${path.module}/boot.sh", { id = var.id, rack = var.id })',
        rest='variable "id" {}\ndata "aws_availability_zones" "here" {}',
    )
    call = 'module "node" {\n  source = "./node"\n  count = 3\n  id = count.index + 1\n}\n'
    files = {"main.tf": call, **{f"node/{path}": text for path, text in module.items()}}

    statuses = statuses_of(files)

    assert (statuses["quorum"], statuses["zones"]) == ("met", "unknown")


def test_hash_in_a_plan_is_not_reported_beside_its_source(audit: Audit) -> None:

    report = audit({**terraform(), **plan([{"user_data": "0a" * 20}])})

    assert len(report.clusters) == 1
    assert not report.notices


@pytest.mark.slow
@pytest.mark.parametrize(
    ("count", "status"),
    [
        ("3", "met"),
        ("2", "not-met"),
        ("1", "not-met"),
        ("var.on ? var.size : 0", "not-met"),
        ("var.on ? 1 : 0", "unknown"),
        ("length(var.on ? [1] : [1, 2, 3])", "not-met"),
        ("length(var.on ? [1] : [])", "unknown"),
        ("local.switch", "unknown"),
    ],
)
def test_count_creates_all_brokers_unless_it_is_a_switch(cli: Cli, count: str, status: str) -> None:
    inputs = 'variable "on" { default = true }\nvariable "size" { default = 1 }\n'
    inputs += "locals { switch = var.on ? 1 : 0 }"

    assert statuses_of(terraform(count=count, rest=inputs))["quorum"] == status
    assert ("writes continue" in cli("check", ".").stdout) == (status == "met")


def test_constant_count_of_a_plan_creates_all_brokers() -> None:
    text = plan(instance_values()[:1])["plan.json"]
    count = '"count_expression": {"constant_value": 1}, "provisioners"'

    assert statuses_of({"plan.json": text})["quorum"] == "unknown"
    assert statuses_of({"plan.json": text.replace('"provisioners"', count)})["quorum"] == "not-met"


@pytest.mark.parametrize(
    ("name", "notices"),
    [("kafka", 1), ("prod_kafka_nodes", 1), ("kafka_clients", 0), ("mqtt_broker", 0)],
)
def test_machines_without_a_script_are_mentioned(audit: Audit, name: str, notices: int) -> None:

    report = audit({"main.tf": terraform(user_data="null")["main.tf"].replace("node", name)})

    found = [notice for notice in report.notices if "3 machines in 3 zones" in notice.message]
    assert [(notice.kind, notice.deployment) for notice in found] == [("skipped", "")] * notices


def test_cloudformation_machine_without_a_script_is_mentioned(audit: Audit) -> None:
    files = {"stack.yaml": "Resources:\n  KafkaNode1:\n    Type: AWS::EC2::Instance\n"}

    assert any("(1 machine)" in notice.message for notice in audit(files).notices)


MONITORING = {
    "prometheus.yml": """\
rule_files: [rules.yml]
scrape_configs:
  - {job_name: kafka-exporter, static_configs: [{targets: ["lag:9308"]}]}
  - job_name: kafka
    static_configs: [{targets: ["10.0.0.1:9404", "10.0.0.2:9404", "10.0.0.3:9404"]}]
""",
    "rules.yml": """\
groups:
  - name: kafka
    rules:
      - {alert: A, expr: kafka_server_replicamanager_underreplicatedpartitions > 0}
      - {alert: B, expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0}
      - {alert: C, expr: kafka_consumergroup_lag > 9000}
""",
}
START = SCRIPT.splitlines()[-1]
AGENT = "export KAFKA_OPTS=-javaagent:/opt/jmx.jar=9404:/opt/jmx.yml"


@pytest.mark.parametrize(
    ("start", "status"),
    [
        (f"{AGENT}\n{START}", "met"),
        (f"# {AGENT}\n{START}", "unknown"),
        ("systemctl start kafka", "met"),
    ],
)
def test_start_that_the_script_shows_must_emit_metrics(start: str, status: str) -> None:
    files = terraform(script=SCRIPT.replace(START, start)) | MONITORING

    assert statuses_of(files)["monitoring"] == status


def test_published_port_is_as_exposed_as_its_machine(audit: Audit) -> None:
    start = "docker run -p 9092:9092 -p 9093:9093 -v /etc/kafka:/mnt/shared/config apache/kafka"
    files = terraform(script=SCRIPT.replace(START, start).replace(":SSL\n", ":PLAINTEXT\n"))

    report = audit(files)

    assert {exposure(item).data for item in listeners(report.clusters[0].nodes[0])} == {"network"}
    assert "control-port-exposed" not in {finding.rule.id for finding in report.active}


FILL_IN = "sed -i s/NUMBER_HERE/7/ /etc/kafka/server.properties"


@pytest.mark.parametrize(
    ("files", "is_reported"),
    [
        ({"vm/Vagrantfile": 'c.vm.provision "shell", path: "up.sh"', "vm/up.sh": FILL_IN}, False),
        ({"vm/a.yml": f"#cloud-config\nruncmd:\n- {FILL_IN}\n- systemctl start kafka\n"}, False),
        ({"vm/up.sh": FILL_IN}, True),
    ],
)
def test_script_of_an_unevaluated_machine_fills_in_tokens(
    tree: Tree, audit: Audit, files: dict[str, str], is_reported: bool
) -> None:
    settings = "broker.id=NUMBER_HERE\nzookeeper.connect=zk:2181\nlog.dirs=/data\n"
    tree(files | {"ami/server.properties": settings})

    rules = {finding.rule.id for finding in audit().active}

    assert rules.isdisjoint({"invalid-value", "broker-rack-missing"}) != is_reported


@pytest.mark.parametrize(
    ("start", "is_production"),
    [("docker-compose -f /srv/mq.yml up -d", True), ("systemctl start kafka", False)],
)
def test_compose_that_a_machine_starts_is_production(
    audit: Audit, start: str, is_production: bool
) -> None:
    script = f"#cloud-config\nruncmd:\n- docker pull apache/kafka:4.1.1\n- {start}\n"
    compose = "services:\n  kafka:\n    image: apache/kafka:4.1.1\n"

    report = audit(terraform(script=script) | {"compose.yml": compose}, environment="auto")

    assert report.environment_of(report.clusters[0]).is_production == is_production
