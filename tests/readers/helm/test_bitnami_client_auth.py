"""bitnami/kafka writes a listener's own sslClientAuth only if any listener uses SASL.

The expected values are those that `helm template` renders for charts 24.0.0 to 32.4.3.
"""

import json

import pytest
from invocation import Audit, Cli

from kafkalint.model.facts.encryption import client_auth
from kafkalint.model.facts.listeners.resolution import listeners

TLS = {"protocol": "SSL"}
SASL = {"protocol": "SASL_SSL"}
OPEN = {**TLS, "sslClientAuth": "none"}
EXTRA = {"name": "MORE", "containerPort": 9099}


def release(own: dict[str, object], version: str = "32.4.3", **others: object) -> dict[str, str]:
    values = {"listeners": {"client": TLS, "interbroker": TLS, "controller": TLS, **own}, **others}
    item = {"name": "bus", "chart": "bitnami/kafka", "version": version, "values": [values]}
    return {"helmfile.yaml": json.dumps({"releases": [item]}, indent=2)}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("version", "own", "name", "mode"),
    [
        ("32.4.3", {"client": OPEN}, "CLIENT", "required"),
        ("31.0.0", {"client": OPEN}, "CLIENT", "required"),
        ("32.4.3", {"client": OPEN, "interbroker": SASL}, "CLIENT", "none"),
        ("32.4.3", {"controller": OPEN}, "CONTROLLER", "required"),
        ("31.0.0", {"controller": OPEN}, "CONTROLLER", "none"),
        (">=31.0.0", {"controller": OPEN}, "CONTROLLER", None),
        ("32.4.3", {"client": OPEN, "interbroker": {"protocol": "${KIND}"}}, "CLIENT", None),
        ("32.4.3", {"client": SASL, "extraListeners": [EXTRA | OPEN]}, "MORE", "none"),
        (
            "32.4.3",
            {"client": OPEN, "interbroker": SASL, "extraListeners": [EXTRA | TLS]},
            "MORE",
            "required",
        ),
    ],
)
def test_effective_value(audit: Audit, version, own, name, mode) -> None:
    (cluster,) = audit(release(own, version)).clusters

    (listener,) = (item for item in listeners(cluster.nodes[0]) if item.name == name)
    assert client_auth(listener).or_else(None) == mode


def test_sasl_on_another_role_counts(audit: Audit) -> None:
    roles = {"controller": {"controllerOnly": True}, "broker": {"replicaCount": 3}}
    files = release({"client": OPEN, "controller": SASL}, **roles)

    assert audit(files, select=("tls-listener-without-client-auth",)).findings


@pytest.mark.parametrize(
    ("files", "is_reported"),
    [
        (release({"client": OPEN}), True),
        (release({"client": OPEN}, tls={"sslClientAuth": "none"}), False),
        (release({"client": OPEN, "controller": SASL}), False),
        (release({"controller": OPEN}, "31.0.0"), False),
        (release({"external": OPEN}), False),
        (release({"client": OPEN}, config={"num.partitions": 3}), False),
    ],
)
def test_ignored_value_is_reported_if_it_differs(audit: Audit, files, is_reported) -> None:
    assert bool(audit(files, select=("helm-values-ignored",)).findings) == is_reported


@pytest.mark.parametrize(
    ("files", "advice"),
    [
        (release({"client": OPEN}, tls={"sslClientAuth": "none"}), "`tls.sslClientAuth: required`"),
        (
            release({"client": OPEN, "controller": SASL}),
            "`listeners.client.sslClientAuth: required`",
        ),
        (
            release({}, overrideConfiguration={"ssl.client.auth": "none"}),
            "ssl.client.auth",
        ),
    ],
)
def test_advice_names_the_deciding_value(cli: Cli, files, advice) -> None:
    result = cli("check", "--select", "tls-listener-without-client-auth", files=files)

    _, _, fix = " ".join(result.stdout.split()).partition(" fix: ")
    assert advice in fix
