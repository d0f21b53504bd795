"""Which Kafka servers a VM's boot script starts, and why some scripts cannot be evaluated."""

import pytest

from kafkalint.core.values import Origin
from kafkalint.interpreters.scripts.source import ScriptSource
from kafkalint.readers.machines.servers import Setup, read_setup
from kafkalint.syntax.text import Text

FILE = "/opt/kafka/config/server.properties"
WRITE = f"cat > {FILE} <<EOF\nbroker.id=1\nmin.insync.replicas=2\nEOF\n"
START = f"/opt/kafka/bin/kafka-server-start.sh -daemon {FILE}\n"
UNIT = f"""\
cat > /etc/systemd/system/stream.service <<'EOF'
[Service]
Environment=COPIES=1
ExecStart=/opt/kafka/bin/kafka-server-start.sh {FILE} \\
  --override min.insync.replicas=${{COPIES}}
Restart=always
EOF
"""
DOCKER = "docker run -d -e KAFKA_NODE_ID=1 -e KAFKA_PROCESS_ROLES=broker,controller"
IMAGE = "apache/kafka:4.1.1"


def read(script: str) -> Setup:
    return read_setup(ScriptSource.of_text(Text("boot.sh", script)), "node", Origin("main.tf"))


def min_isr(script: str):
    (node,) = read(script).nodes
    return node.settings["min.insync.replicas"]


@pytest.mark.parametrize(
    "start",
    [
        START,
        f"cd /opt/kafka || exit\nnohup sudo -u kafka bin/kafka-server-start.sh {FILE} >log 2>&1 &",
        f"su - kafka -c '{START}'",
        f"source /etc/profile.d/java.sh\n[ -e /usr/bin/java ] || exit 1\n{START}",
        f"chown -R kafka /opt/kafka\naws s3 cp s3://b/key /opt/kafka/config/key.pem\n{START}",
        "systemctl enable --now kafka",
        "service kafka start",
        f'main() {{\n{START}}}\nmain "$@"',
        f'aws ssm get-parameter --region "$REGION" --name /mq/ssl.key.password\n{START}',
        f'register "$(lookup)" mq.example.org\n{START}',
        f"tar xzf /tmp/node_exporter-1.8.2.tar.gz -C /opt; lookup | jq .\n{START}",
        f"T=$(mktemp); lookup > $T\n{START}pgrep -f kafka-server-start",
    ],
)
def test_server_gets_the_written_file(start):
    value = min_isr(WRITE + start)
    assert (value.data, value.origins[0].line) == ("2", 3)


def test_unit_overrides_the_file():
    (node,) = read(f"{WRITE}{UNIT}systemctl start stream").nodes
    assert node.settings["min.insync.replicas"].data == "1"
    assert node.restart.data == "always"


def test_setting_is_located_at_the_variable_that_supplies_it():
    value = min_isr("N=2\n" + WRITE.replace("=2", "=$N") + START)
    assert [origin.line for origin in value.origins[0].chain] == [1, 4]


def test_edit_counts_only_after_a_restart():
    script = f"{WRITE}systemctl start kafka\nsed -i s/=2/=1/ {FILE}\n"
    assert min_isr(script).is_unknown
    assert min_isr(script + "systemctl restart sshd; systemctl start kafka").is_unknown
    assert min_isr(script + "systemctl restart kafka").data == "1"


def test_arithmetic_makes_its_variables_unknown():
    assert min_isr("N=2; ((N--))\n" + WRITE.replace("=2", "=$N") + START).is_unknown


def test_unread_code_is_blamed_rather_than_the_unit():
    obstacle = read(f"{UNIT}/opt/tune\n{WRITE}systemctl start stream").obstacle
    assert (obstacle.reason.key, obstacle.origin.line) == ("script.unread-code", 8)


def test_removed_container_is_no_node():
    run = f"{DOCKER} --name kafka {IMAGE}\n"
    assert len(read(f"{run}docker rm -f kafka\n{run}").nodes) == 1


@pytest.mark.parametrize(
    "steps",
    [
        "mount -t tmpfs tmpfs /data",
        "echo 'tmpfs /data tmpfs defaults 0 0' >> /etc/fstab",
        "ln -s /tmp/records /data",
    ],
)
def test_directory_is_temporary(steps):
    assert read(f"{steps}\n{WRITE}{START}").temporary_paths == ("/data",)


def test_edit_of_an_unknown_path_leaves_its_setting_in_doubt():
    assert min_isr(f"{WRITE}sed -i s/=2/=1/ $DIR/server.properties\n{START}").is_unknown
    assert min_isr(f"{WRITE}sed -i s/=2/=1/ $DIR/client.properties\n{START}").data == "2"


def test_pattern_may_match_the_unknown_part_of_a_line():
    write = WRITE.replace("=2", "=1$SUFFIX")
    assert min_isr(f"{write}sed -i s/replicas=10/replicas=2/ {FILE}\n{START}").is_unknown


@pytest.mark.parametrize(
    ("steps", "reason"),
    [
        (f"if [ -e /data ]; then {START}fi", "uncertain-start"),
        ("systemctl enable kafka", "uncertain-start"),
        (f"screen -dm {START}", "uncertain-start"),
        (f"[ -e /done ] && exit 0\n{START}", "early-exit"),
        (f"aws s3 sync s3://b /opt/kafka/config\n{START}", "unknown-edit"),
        (f"tar xzf /tmp/settings.tgz -C /opt/kafka\n{START}", "unknown-edit"),
        (f"crudini --set {FILE} '' a b\n{START}", "unknown-edit"),
        (f"sed -i /replicas/d {FILE}\n{START}", "unknown-edit"),
        (f"sed -i 's/\\(a*\\)*b/c/' {FILE}\n{START}", "unknown-edit"),
        (f"cat /etc/extra >> {FILE}\n{START}", "unknown-edit"),
        (f"[ -e /small ] && echo broker.id=2 > {FILE}\n{START}", "conditional-write"),
        (f'echo "$EXTRA" >> {FILE}\n{START}', "unknown-line"),
        (f"cd /opt/kafka; unzip -o /tmp/settings.zip\n{START}", "unknown-edit"),
        (f"edit() {{ awk -i inplace 1 $1; }}; edit {FILE}\n{START}", "unknown-edit"),
        (f"test -e /done && exit\n{START}", "early-exit"),
        ("systemctl start kafka; systemctl stop kafka", "stopped"),
        (f'eval "$STEP"\n{START}', "unread-code"),
        (f"/opt/tune\n{START}", "unread-code"),
        (f"curl -s https://example.org/tune | bash\n{START}", "unread-code"),
        (f"${{var.extra_steps}}\n{START}", "unread-code"),
        (f"{START.strip()} $OPTIONS", "unknown-arguments"),
        (f"{DOCKER} --env-file /etc/kafka.env {IMAGE}", "container-input"),
        (f"{DOCKER} -v /etc/kafka:/mnt/shared/config {IMAGE}", "container-input"),
        (f"{DOCKER} {IMAGE} /start.sh", "container-input"),
        (f"{DOCKER} $OPTIONS {IMAGE}", "container-input"),
    ],
)
def test_machine_is_not_read(steps, reason):
    setup = read(WRITE + steps)
    assert setup.nodes == ()
    assert (setup.obstacle.reason.key, setup.obstacle.origin.line) == (f"script.{reason}", 5)


def test_edits_of_a_file_from_the_image_name_their_keys():
    setup = read(f"sed -i 's/^broker\\.rack=.*/broker.rack=a/' {FILE}\n{START}")
    assert setup.obstacle.reason.key == "script.file-not-written"
    assert setup.edits == {"server.properties"}


def test_client_tools_are_no_broker():
    script = f"""\
tar xzf /tmp/kafka_2.13-4.1.1.tgz -C /opt/kafka --strip-components 1
echo 'run bin/kafka-server-start.sh to try it' > /etc/motd
docker run --rm {IMAGE} /opt/kafka/bin/kafka-topics.sh --list
"""
    assert read(script) == Setup()


def test_container_gets_its_variables_volumes_and_written_file():
    script = f"{WRITE}{DOCKER} -p 9092:9092 -v /opt/kafka/config:/mnt/shared/config {IMAGE}"
    (node,) = read(script).nodes
    assert node.settings["node.id"].data == "1"
    assert node.settings["min.insync.replicas"].origins[0].line == 3
    assert [port.published.data for port in node.container.ports] == [9092]


def test_topics_and_mount_points_belong_to_the_machine():
    create = "kafka-topics.sh --create --topic orders --replication-factor 1"
    setup = read(f"mount /dev/nvme1n1 /data -o noatime\n{WRITE}{START}{create}")
    assert "/data" in setup.mount_points
    assert [(topic.name, topic.replicas.data) for topic in setup.topics] == [("orders", 1)]


@pytest.mark.slow
@pytest.mark.parametrize(
    "steps",
    [
        "A=x\n" + "A=$A$A\n" * 40,
        f"cat {FILE} {FILE} > /x; cp /x {FILE}\n" * 40,
        "f() { f; f; }\nf\n",
        pytest.param("E=env\n" + 'E="$E $E"\n' * 12 + "$E true\n", id="wrappers"),
        pytest.param(
            f"P={'a*' * 1000}\n" + "".join(f"echo > /{number}$P\n" for number in range(99)),
            id="wildcards",
        ),
        "echo 'sh /x' > /x; sh /x\n",
    ],
)
def test_hostile_script_meets_a_limit(steps):
    assert read(WRITE + steps + START).obstacle.reason.key == "script.too-large"


@pytest.mark.parametrize(
    "command",
    [
        'setprop "$(lookup)" allow.everyone.if.no.acl.found true',
        "setprop --file=$DIRECTORY/$NAME listeners=PLAINTEXT://:1",
        "ed $TARGET <<< '/min.insync.replicas/d'",
        'put() { setprop $TARGET "$1" "$2"; }; put min.insync.replicas 1',
    ],
)
def test_program_with_an_unknown_path_and_a_key_may_edit_the_file(command):
    assert read(f"{WRITE}{command}\n{START}").obstacle.reason.key == "script.unknown-edit"


def test_exit_in_a_function_ends_the_script():
    script = f"quit() {{ exit 0; }}\n[ -e /done ] && quit\n{WRITE}{START}"
    assert read(script).obstacle.reason.key == "script.early-exit"


def test_misparsed_test_command_is_an_obstacle():
    assert read(f"{WRITE}[ -e / ] && setprop; {START}").obstacle is not None


def test_file_with_an_unknown_path_is_no_system_file():
    script = f'{WRITE}echo "$(hostname -i) mq" | tee -a /etc/hosts\n{START}'
    assert min_isr(script.replace(FILE, "$SETTINGS")).data == "2"


def test_written_mount_unit_is_a_memory_file_system():
    unit = "cat > /etc/systemd/system/data.mount <<END\n[Mount]\nWhere=/data\nType=tmpfs\nEND\n"
    assert "/data" in [effect.memory_path for effect in read(unit + WRITE + START).commands]
