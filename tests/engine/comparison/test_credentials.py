"""A further password in a text that already has one is a new finding, and is never printed."""

from pathlib import Path

import pytest
from checked_changes import CheckChange
from directories import Tree, commit
from invocation import run_cli

type Files = dict[str, str]

MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required"
SERVER = """\
broker.id={id}
zookeeper.connect=zk.example.com:2181
log.dirs=/srv/kafka
listeners=SASL_SSL://10.0.0.{id}:9092
security.inter.broker.protocol=SASL_SSL
sasl.enabled.mechanisms=PLAIN
sasl.mechanism.inter.broker.protocol=PLAIN
listener.name.sasl_ssl.plain.sasl.jaas.config={module} {options};
"""
COMPOSE = """\
services:
  kafka:
    image: confluentinc/cp-kafka:7.6.1
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zk:2181
      KAFKA_ADVERTISED_LISTENERS: SASL_PLAINTEXT://kafka:9092
      KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/jaas.conf
    volumes: ["./jaas.conf:/etc/kafka/jaas.conf"]
"""
SHOP = 'user_shop="Walnutharbor11"'
BILLING = 'user_billing="Mapleriver22"'
GUESSABLE = 'user_admin="admin-secret"'
PLAINTEXT = "secret-in-plaintext"
DEFAULT = "default-credentials"


def setting(options: str, number: int = 1) -> Files:
    return {
        f"k{number}/server.properties": SERVER.format(id=number, module=MODULE, options=options)
    }


def jaas_file(options: str) -> Files:
    return {
        "prod/compose.yml": COMPOSE,
        "prod/jaas.conf": f"KafkaServer {{{MODULE} {options};}};\n",
    }


EDITS = {
    "second user": (SHOP, f"{SHOP} {BILLING}", {PLAINTEXT}),
    "second user with the same password": (SHOP, f'{SHOP} user_b="Walnutharbor11"', {PLAINTEXT}),
    "one user for another": (SHOP, BILLING, {PLAINTEXT}),
    "second guessable password": (GUESSABLE, f'{GUESSABLE} user_bob="bob"', {DEFAULT}),
    "strong password beside a guessable one": (GUESSABLE, f"{GUESSABLE} {SHOP}", {PLAINTEXT}),
    "password becomes guessable": (
        f"{GUESSABLE} {SHOP}",
        f'{GUESSABLE} user_shop="shop"',
        {DEFAULT},
    ),
    "rotation": (SHOP, 'user_shop="Mapleriver22"', set()),
    "renamed user": (SHOP, 'user_store="Walnutharbor11"', set()),
    "other order": (f"{SHOP} {BILLING}", f"{BILLING} {SHOP}", set()),
    "removed user": (f"{SHOP} {BILLING}", SHOP, set()),
    "reference": (SHOP, SHOP + ' user_billing="${env:BILLING}"', set()),
    "same credential twice": (SHOP, f'{SHOP} username="shop" password="Walnutharbor11"', set()),
    "guessable password is replaced": (GUESSABLE, 'user_admin="Mapleriver22"', set()),
}


@pytest.mark.slow
@pytest.mark.parametrize(("before", "after", "expected"), EDITS.values(), ids=EDITS)
def test_edited_setting(
    check_change: CheckChange, before: str, after: str, expected: set[str]
) -> None:
    result = check_change(setting(before), setting(after))

    assert result.new_rules & {PLAINTEXT, DEFAULT} == expected


def test_second_user_in_a_jaas_file(check_change: CheckChange) -> None:
    assert PLAINTEXT in check_change(jaas_file(SHOP), jaas_file(f"{SHOP} {BILLING}")).new_rules


@pytest.mark.slow
@pytest.mark.parametrize(("options", "is_new"), [(SHOP, False), (f"{SHOP} {BILLING}", True)])
def test_added_node_inherits_only_the_passwords_of_its_peers(
    check_change: CheckChange, options: str, is_new: bool
) -> None:
    result = check_change(setting(SHOP, 1) | setting(SHOP, 2), setting(options, 3))

    assert (PLAINTEXT in result.new_rules) is is_new


@pytest.mark.slow
@pytest.mark.parametrize("before", [SHOP, f"{GUESSABLE} {SHOP}"])
def test_no_report_has_a_password(tree: Tree, before: str) -> None:
    formats = ("text", "json", "markdown", "html", "sarif", "junit", "gitlab", "github")
    tree(setting(before))
    revision = commit()
    tree(setting(f"{before} {BILLING}"))

    options = (f"--format={name}=report.{name}" for name in formats)
    result = run_cli("check", "--since", revision, "--full", *options)

    assert result.status == 1
    for name in formats:
        report = Path(f"report.{name}").read_text(encoding="utf-8")
        assert PLAINTEXT in report.replace("\\", "")
        assert "Mapleriver22" not in report
        assert "Walnutharbor11" not in report
