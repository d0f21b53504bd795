"""kafkalint applies the edits that start commands and init containers make to broker settings."""

import pytest
import yaml
from checklists import statuses_of

pytestmark = pytest.mark.usefixtures("tree")

FILE = """\
process.roles=broker
node.id=4
controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092
default.replication.factor=3
offsets.topic.replication.factor=3
min.insync.replicas=2
"""
COPY = "cp /seed/server.properties /config/server.properties"
START = "exec /opt/kafka/bin/kafka-server-start.sh /config/server.properties"
EDITS = [
    ("echo min.insync.replicas=1 >> /config/topic.properties", "met"),
    ("echo broker.rack=$(cat /zone) >> /config/server.properties", "met"),
    ("cd /config; echo min.insync.replicas=1 >> server.properties", "not-met"),
    ("sed -i 's/^min.insync.*/min.insync.replicas=1/' /config/server.properties", "not-met"),
    ("[ -e /small ] && echo min.insync.replicas=1 >> /config/server.properties", "unknown"),
    ("cat /extra >> /config/server.properties", "unknown"),
    ("sed -i /insync/d /config/server.properties", "unknown"),
]


def stateful_set(init: str, start: str, **environment: str) -> str:
    mounts = [{"name": "config", "mountPath": "/config"}]
    broker = {
        "name": "kafka",
        "image": "apache/kafka:4.1.1",
        "command": ["sh", "-c", start],
        "env": [{"name": name, "value": value} for name, value in environment.items()],
        "volumeMounts": mounts,
    }
    writer = {
        "name": "prepare",
        "image": "busybox",
        "command": ["sh", "-c", init],
        "volumeMounts": [*mounts, {"name": "seed", "mountPath": "/seed"}],
    }
    volumes = [{"name": "config", "emptyDir": {}}, {"name": "seed", "configMap": {"name": "seed"}}]
    pod = {"initContainers": [writer], "containers": [broker], "volumes": volumes}
    workload = {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {"name": "kafka"},
        "spec": {"replicas": 3, "template": {"spec": pod}},
    }
    seed = {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": "seed"},
        "data": {"server.properties": FILE},
    }
    return yaml.safe_dump_all([workload, seed])


@pytest.mark.slow
@pytest.mark.parametrize(("edit", "status"), EDITS)
def test_edit_of_a_start_command(edit, status):
    service = {
        "image": "apache/kafka:4.1.1",
        "volumes": ["./seed.txt:/seed/server.properties"],
        "command": ["sh", "-c", f"{COPY}\n{edit}\n{START}".replace("$", "$$")],
    }
    files = {"compose.yml": yaml.safe_dump({"services": {"kafka": service}}), "seed.txt": FILE}
    assert statuses_of(files)["min-isr"].startswith(status)


@pytest.mark.slow
@pytest.mark.parametrize(("edit", "status"), EDITS)
def test_edit_of_an_init_container(edit, status):
    manifest = stateful_set(f"{COPY}\n{edit}", START)
    assert statuses_of({"kafka.yaml": manifest})["min-isr"].startswith(status)


@pytest.mark.parametrize(
    ("init", "use", "status"),
    [
        ("lookup > /config/zone", "export KAFKA_BROKER_RACK=$(cat /config/zone)", "not-met"),
        ("echo export KAFKA_BROKER_RACK=$(lookup) > /config/env", ". /config/env", "not-met"),
        ("lookup > /config/env", ". /config/env", "unknown"),
        ("lookup > /config/env", "export $(cat /config/env)", "unknown"),
    ],
)
def test_defaults_hold_if_an_init_container_saves_one_value(init, use, status):
    manifest = stateful_set(init, f"{use}\n/etc/kafka/docker/run", KAFKA_PROCESS_ROLES="broker")
    assert statuses_of({"kafka.yaml": manifest})["acls"].startswith(status)


TEMPLATE = "# Filled in at start\n" + FILE.replace("id=4", "id=${NODE}").replace(
    "replicas=2", "replicas=${ISR}"
)
FILLS_NODE = r'-e "s/\${NODE}/${HOSTNAME##*-}/"'


def with_template(command: str, in_init: bool) -> dict[str, str]:
    steps = f"{command} /seed/kafka.in > /config/server.properties"
    manifest = stateful_set(steps, START) if in_init else stateful_set("", f"{steps}\n{START}")
    workload, seed = yaml.safe_load_all(manifest)
    seed["data"] = {"kafka.in": TEMPLATE}
    pod = workload["spec"]["template"]["spec"]
    writer = pod["initContainers"][0]
    if not in_init:
        pod["containers"][0]["volumeMounts"] = writer["volumeMounts"]
        del pod["initContainers"]
    return {"kafka.yaml": yaml.safe_dump_all([workload, seed])}


@pytest.mark.slow
@pytest.mark.parametrize("in_init", [False, True])
@pytest.mark.parametrize(
    ("command", "replication", "min_isr"),
    [
        (rf'ISR=2; sed {FILLS_NODE} -e "s|\${{ISR}}|$ISR|g"', "met", "met"),
        (r"""ISR=2; sed 's|${ISR}|'"$ISR"'|;s|${NODE}|4|'""", "met", "met"),
        (r"ISR=2; sed 's/\${ISR}/1/'", "met", "not-met"),
        (r"sed -E 's/\$\{ISR\}/2/'", "met", "met"),
        (r'ISR=$(lookup); sed "s/\${ISR}/$ISR/"', "met", "unknown"),
        (rf'ISR=2; sed {FILLS_NODE} -e "s/\${{UNUSED}}/1/"', "met", "unknown"),
        (rf'sed {FILLS_NODE} -e "s/${{ISR}}/2/"', "unknown", "unknown"),
        (rf'sed {FILLS_NODE} -e "s/$(lookup)/2/"', "unknown", "unknown"),
        (rf"sed {FILLS_NODE} -e 's/${{FROM_A_PIPELINE}}/1/'", "unknown", "unknown"),
        (rf"sed {FILLS_NODE} -e '/\${{ISR}}/d'", "unknown", "unknown"),
        (rf'sed {FILLS_NODE} -e "$EDITS"', "unknown", "unknown"),
    ],
)
def test_sed_fills_the_placeholders_of_a_template(command, replication, min_isr, in_init):
    statuses = statuses_of(with_template(command, in_init))
    assert statuses["replication"].startswith(replication)
    assert statuses["min-isr"].startswith(min_isr)


def started_from(path: str, mounts: list[str], edit: str = "", **keys: str) -> dict[str, str]:
    command = f"{edit}\nexec bin/kafka-server-start.sh {path}".replace("$", "$$")
    service = {"image": "acme/kafka:4.1.1", "volumes": mounts, "command": ["sh", "-c", command]}
    return {
        "compose.yml": yaml.safe_dump({"services": {"kafka": {**service, **keys}}}),
        "home/config/server.properties": FILE,
        "low/server.properties": FILE.replace("replicas=2", "replicas=1"),
    }


SETTINGS = "./home/config:/srv/kafka/config"
OWN = "./home/config:/opt/kafka/config"
LOW = "./low:/etc/other/config"
RELATIVE = "config/server.properties"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "status"),
    [
        (started_from(RELATIVE, [SETTINGS]), "met"),
        (started_from(f"./{RELATIVE}", [f"./home/{RELATIVE}:/srv/{RELATIVE}"]), "met"),
        (started_from(f"../{RELATIVE}", [SETTINGS]), "met"),
        (started_from(f"$KAFKA_HOME/{RELATIVE}", [SETTINGS]), "met"),
        (started_from(RELATIVE, ["./home:/srv/kafka"]), "met"),
        (started_from(RELATIVE, [SETTINGS], image="apache/kafka:4.1.1"), "unknown"),
        (started_from(RELATIVE, [OWN, LOW], image="apache/kafka:4.1.1"), "met"),
        (started_from(RELATIVE, [SETTINGS, LOW]), "unknown"),
        (started_from(RELATIVE, ["/srv/settings:/srv/kafka/config"]), "unknown"),
        (started_from(RELATIVE, [SETTINGS, LOW], working_dir="/srv/kafka"), "met"),
        (started_from(RELATIVE, [SETTINGS, LOW], working_dir="/etc/other"), "not-met"),
        (started_from(RELATIVE, [SETTINGS], working_dir="/opt/kafka"), "not-met"),
        (started_from(RELATIVE, ["./home/config:/srv/myconfig"]), "not-met"),
        (started_from(RELATIVE, [SETTINGS], f"sed -i s/as=2/as=1/ {RELATIVE}"), "not-met"),
        (
            started_from(RELATIVE, [SETTINGS], f"sed -i s/as=2/as=1/ /srv/kafka/{RELATIVE}"),
            "not-met",
        ),
        (started_from(RELATIVE, ["./home:/seed"], f"cp /seed/{RELATIVE} /opt/{RELATIVE}"), "met"),
    ],
)
def test_file_below_the_working_directory(audit, files, status):
    report = audit(files)
    (cluster,) = (cluster for cluster in report.clusters if cluster.platform == "compose")
    assert report.checklist_of(cluster)["min-isr"].status.value == status


@pytest.mark.slow
@pytest.mark.parametrize("container", [{"image": "acme/kafka:4.1.1"}, {"workingDir": "/"}])
@pytest.mark.parametrize(("edit", "status"), EDITS)
def test_edit_of_an_init_container_for_a_relative_path(edit, status, container):
    manifest = stateful_set(f"{COPY}\n{edit}", START.replace(" /config", " config"))
    workload, seed = yaml.safe_load_all(manifest)
    workload["spec"]["template"]["spec"]["containers"][0].update(container)
    files = {"kafka.yaml": yaml.safe_dump_all([workload, seed])}
    assert statuses_of(files)["min-isr"].startswith(status)
