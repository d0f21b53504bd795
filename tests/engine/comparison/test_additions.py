"""A new listener or cluster has no clients yet, so its findings' fixes have no migration steps."""

from collections.abc import Mapping
from pathlib import Path

import pytest
from directories import commit, write
from invocation import run_cli

pytestmark = pytest.mark.usefixtures("tree")

type Files = Mapping[str, str]

RULE = "client-listener-plaintext"
MSK = """\
resource "aws_msk_cluster" "orders" {{
  cluster_name           = "orders"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  encryption_info {{
    encryption_in_transit {{ client_broker = "{}" }}
  }}
}}
"""


def broker(*listeners: str) -> Files:
    """Return a broker's properties file, with client listeners given as "NAME PROTOCOL PORT"."""
    parts = [listener.split() for listener in ("NODES SSL 9091", *listeners)]
    addresses = ",".join(f"{name}://kafka-1.example.com:{port}" for name, _, port in parts)
    protocols = ",".join(f"{name}:{protocol}" for name, protocol, _ in parts)
    lines = (
        "broker.id=1",
        "zookeeper.connect=zk.example.com:2181",
        "log.dirs=/srv/kafka",
        "inter.broker.listener.name=NODES",
        f"listeners={addresses}",
        f"listener.security.protocol.map={protocols}",
    )
    return {"kafka/server.properties": "\n".join(lines)}


def new_fixes(base: Files, head: Files, rule: str = RULE) -> list[str]:
    """Commit the files `base`, then the edits `head`; return the fixes of `rule`'s new findings."""
    write(Path(), base)
    revision = commit()
    write(Path(), head)
    commit()
    report = run_cli("check", "--since", revision, "--select", rule, "--format=json").json
    return [finding["fix"] for finding in report["findings"] if finding["new"]]


@pytest.mark.parametrize(
    "base",
    [["APPS SSL 9093"], ["APPS SSL 9093", "DEBUG SSL 9095"]],
    ids=["added", "opened"],
)
def test_listener_without_plaintext_clients_is_secured_at_once(base: list[str]) -> None:
    (fix,) = new_fixes(broker(*base), broker(base[0], "DEBUG PLAINTEXT 9095"))
    assert fix == "Use `SASL_SSL` or mutual TLS for the new listener, or do not add it."


def test_renamed_listener_keeps_its_clients() -> None:
    (fix,) = new_fixes(broker("APPS PLAINTEXT 9092"), broker("CLIENTS PLAINTEXT 9092"))
    assert "On a running cluster" in fix


def test_plaintext_that_msk_did_not_accept_has_no_clients() -> None:
    (fix,) = new_fixes({"main.tf": MSK.format("TLS")}, {"main.tf": MSK.format("TLS_PLAINTEXT")})
    assert fix == "Accept only TLS from clients."


def test_tls_beside_anonymous_plaintext_on_msk_is_not_new() -> None:
    base = {"main.tf": MSK.format("PLAINTEXT")}
    head = {"main.tf": MSK.format("TLS_PLAINTEXT")}
    assert new_fixes(base, head, "tls-listener-without-client-auth") == []


@pytest.mark.slow
@pytest.mark.parametrize("rule", [RULE, "no-client-authentication", "authorizer-missing"])
def test_new_cluster_gets_only_the_final_configuration(rule: str) -> None:
    (fix,) = new_fixes({"README.md": "Kafka\n"}, broker("APPS PLAINTEXT 9092"), rule)
    assert "\n\n    " in fix
    assert "running cluster" not in fix


def test_repaired_file_is_no_new_cluster() -> None:
    text = MSK.format("PLAINTEXT")
    (fix,) = new_fixes({"main.tf": text.removesuffix("}\n")}, {"main.tf": text})
    assert "On a running cluster" in fix
