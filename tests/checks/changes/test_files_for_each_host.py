"""A play that copies a property file to each host belongs to the nodes of those files."""

import pytest
from checked_changes import CheckChange

SETTINGS = """\
process.roles=broker
node.id={id}
controller.quorum.voters=100@controller.example.com:9093
controller.listener.names=CONTROLLER
listeners=SSL://:9092
inter.broker.listener.name=SSL
listener.security.protocol.map=SSL:SSL,CONTROLLER:SSL
log.dirs=/data/kafka
"""
SERIAL = "  serial: 1\n"
PLAY = f"""\
- hosts: kafka
{SERIAL}  tasks:
    - copy: {{src: "SOURCE", dest: /etc/kafka/server.properties, mode: "0640"}}
    - systemd: {{name: kafka, state: restarted}}
"""
SOURCE = "{{ inventory_hostname }}/server.properties"
UNIT = """\
[Service]
User=kafka
ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
"""


def nodes(path: str = "HOST/server.properties") -> dict[str, str]:
    return {path.replace("HOST", f"kafka-{id}"): SETTINGS.format(id=id) for id in (1, 2, 3)}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "playbook", "source"),
    [
        ("HOST/server.properties", "site.yml", SOURCE),
        ("files/HOST/server.properties", "site.yml", SOURCE),
        ("hosts/HOST/server.properties", "site.yml", f"{{{{ playbook_dir }}}}/hosts/{SOURCE}"),
        ("hosts/HOST/server.properties", "ansible/site.yml", f"../hosts/{SOURCE}"),
        ("config/HOST.properties", "site.yml", "config/{{ inventory_hostname_short }}.properties"),
    ],
)
def test_play_without_serial_restarts_all_nodes(
    check_change: CheckChange, path: str, playbook: str, source: str
) -> None:
    play = PLAY.replace("SOURCE", source)
    result = check_change(nodes(path) | {playbook: play}, {playbook: play.replace(SERIAL, "")})
    assert result.new_rules == {"brokers-restarted-together"}
    assert [effect for effect, _ in result.effects] == ["unchecked"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "old", "new", "is_safe"),
    [
        (SOURCE, "0640", "0600", False),
        (SOURCE, "  tasks:\n", "  tasks:\n    - debug: {msg: Starting}\n", True),
        (f"other/{SOURCE}", SERIAL, "", True),
    ],
)
def test_tasks_are_compared_only_if_they_install_the_files(
    check_change: CheckChange, source: str, old: str, new: str, is_safe: bool
) -> None:
    play = PLAY.replace("SOURCE", source)
    result = check_change(nodes() | {"site.yml": play}, {"site.yml": play.replace(old, new)})
    assert not result.new_rules
    assert ("cannot tell what changing `copy.mode`" not in result.comment) == is_safe


@pytest.mark.slow
def test_play_for_each_host_needs_no_serial(check_change: CheckChange) -> None:
    plays = "".join(
        PLAY.replace("hosts: kafka", f"hosts: {host}").replace("SOURCE", path)
        for path in nodes()
        for host in path.split("/")[:1]
    )
    result = check_change(nodes() | {"site.yml": plays}, {"site.yml": plays.replace(SERIAL, "")})
    assert not result.new_rules


def test_unit_that_the_play_does_not_install_still_counts(check_change: CheckChange) -> None:
    base = nodes() | {"site.yml": PLAY.replace("SOURCE", SOURCE), "kafka-1/kafka.service": UNIT}
    result = check_change(base, {"kafka-1/kafka.service": UNIT.replace("=kafka", "=app")})
    assert "changing `User`" in result.comment
