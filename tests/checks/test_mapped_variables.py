"""For each image, `env-var-not-mapped` reports ignored variables and suggests the right name."""

from collections.abc import Iterable

import pytest
from invocation import audit_files

from kafkalint.core.values import Value
from kafkalint.engine.findings import Finding
from kafkalint.knowledge import images
from kafkalint.knowledge.definitions import settings
from kafkalint.knowledge.images import naming

IMAGES = {
    "confluentinc/cp-kafka:7.9.1": "3.9",
    "confluentinc/cp-server:8.0.0": "4.0",
    "apache/kafka:4.1.0": "4.1",
    "apache/kafka-native:3.9.0": "3.9",
    "bitnami/kafka:3.7.0": "3.7",
    "bitnamilegacy/kafka:4.0.0": "4.0",
    "wurstmeister/kafka:2.13-2.8.1": "2.8",
    "debezium/kafka:2.7": "3.7",
    "lensesio/fast-data-dev:3.6.1": "3.6",
}
RULE = "env-var-not-mapped"
pytestmark = [pytest.mark.parametrize("image", IMAGES), pytest.mark.usefixtures("tree")]


def findings_by_variable(image: str, variables: Iterable[str]) -> dict[str, Finding]:
    """Audit a container with these variables, and return the findings by variable name."""
    lines = [f"services:\n  kafka:\n    image: {image}\n    environment:"]
    names = sorted(set(variables))
    lines += [f"      {name}: value" for name in names]
    report = audit_files({"compose.yml": "\n".join(lines)}, paths=["compose.yml"], select=(RULE,))
    assert report.clusters
    return {names[finding.locations[0].line - 5]: finding for finding in report.findings}


def keys(image: str) -> list[str]:
    """Return the keys of all broker settings in the image's Kafka version."""
    version = IMAGES[image]
    return [key for key in settings.keys("broker") if settings.definition(key, version)]


def correct_name(image: str, key: str) -> str:
    family = images.recognise(image.partition(":")[0])
    assert family is not None
    return naming.variable_of(family, key, Value(IMAGES[image]))


@pytest.mark.slow
def test_correct_variable_names_produce_no_findings(image: str) -> None:
    names = {correct_name(image, key) for key in keys(image)} - {""}
    assert len(names) > 200
    assert findings_by_variable(image, names) == {}


@pytest.mark.slow
def test_the_names_of_another_image_are_found(image: str) -> None:
    """Bitnami's image maps variables with the prefix KAFKA_CFG_; the other images use KAFKA_."""
    is_bitnami = "bitnami" in image
    prefix = "KAFKA_" if is_bitnami else "KAFKA_CFG_"
    wrong: dict[str, str] = {}
    family = images.recognise(image.partition(":")[0])
    assert family is not None
    for key in keys(image):
        name = prefix + key.replace(".", "_").upper()
        mapped_key = images.property_of(family, name, Value(IMAGES[image]))
        if mapped_key != key and name not in family.own and correct_name(image, key):
            wrong[name] = key
    found = findings_by_variable(image, wrong)
    camel = {name for name, key in wrong.items() if key != key.lower()}
    assert found.keys() >= wrong.keys() - camel
    for name, finding in found.items():
        right = correct_name(image, wrong[name])
        assert f"{right}" in finding.fix, name


def test_image_specific_variables_are_not_reported(image: str) -> None:
    family = images.recognise(image.partition(":")[0])
    assert family is not None
    version = Value(IMAGES[image])
    older = {name for name in family.keys if images.property_of(family, name, version)}
    assert findings_by_variable(image, {*family.own, *family.excluded, *older, "PATH"}) == {}
