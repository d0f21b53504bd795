"""Checks of Kafka clients in containers, such as consoles: truststores and credentials."""

import pytest
from model_builders import HERE, explicit_value

from kafkalint.engine.rules.vocabulary import load
from kafkalint.model import Container, Image, Mount, Variable
from kafkalint.model.clients import client_settings, is_unsecured

load()

STORE = "KAFKA_CLUSTERS_0_PROPERTIES_SSL_TRUSTSTORE_LOCATION"


def container(image: str, variables: dict[str, str], *mounts: str) -> Container:
    repository, _, tag = image.partition(":")
    return Container(
        "program",
        Image(explicit_value(image), repository, explicit_value(tag)),
        variables=tuple(Variable(name, explicit_value(text)) for name, text in variables.items()),
        mounts=tuple(
            Mount("bind", explicit_value(source), explicit_value(target), HERE)
            for source, _, target in (mount.partition(":") for mount in mounts)
        ),
    )


@pytest.mark.parametrize(
    ("path", "mount", "code"),
    [
        ("/certs/trust.jks", "/tmp/certs:/certs", ""),
        ("/certs/trust.jks", "/tmp/trust:/certs/trust.jks", ""),
        ("/certs/trust.jks", "/tmp/certs:/others", "store-not-mounted"),
        ("/certs", "/tmp/certs:/certs", ""),
        ("/etc/ssl/certs/java/cacerts", "/tmp/certs:/certs", ""),
        ("trust.jks", "/tmp/certs:/certs", ""),
        ("${STORE}", "/tmp/certs:/certs", ""),
    ],
)
def test_a_truststore_has_to_be_there(path: str, mount: str, code: str) -> None:
    found = client_settings(container("provectuslabs/kafka-ui:v0.7.2", {STORE: path}, mount))
    assert [(problem.code, problem.item) for problem in found] == ([(code, path)] if code else [])


def test_custom_image_may_contain_the_truststore() -> None:
    assert not list(client_settings(container("example/orders:1.0", {STORE: "/certs/trust.jks"})))


@pytest.mark.parametrize(
    ("variables", "mounts", "unsecured"),
    [
        ({"KAFKA_BROKERCONNECT": "kafka:9092"}, [], True),
        ({"KAFKA_PROPERTIES": "c2VjdXJpdHk="}, [], False),
        ({"KAFKA_BROKERCONNECT": "kafka:9092"}, ["/tmp/k:/kafka.properties"], False),
    ],
)
def test_a_program_without_any_login(
    variables: dict[str, str], mounts: list[str], unsecured: bool
) -> None:
    program = container("obsidiandynamics/kafdrop:4.0.1", variables, *mounts)
    assert is_unsecured(program) == unsecured
