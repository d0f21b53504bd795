"""Strimzi's CRDs, produced by its own generator from the model classes of a release."""

import subprocess
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import yaml

from harness.installation import fetch_jars
from harness.java import find_java
from harness.releases import STRIMZI

_PACKAGES = {
    "Kafka": "kafka",
    "KafkaNodePool": "nodepool",
    "KafkaTopic": "topic",
    "KafkaUser": "user",
    "KafkaBridge": "bridge",
}


@cache
def custom_resource_definitions(api: str) -> list[dict[str, Any]]:
    """Generate the CRDs of an API version as Strimzi's api/pom.xml does.

    Raises UnavailableError if the generator's jars or Java 21+ are not available.
    """
    jars = fetch_jars(STRIMZI[api], find_java())
    java = find_java(oldest=21)
    command = [str(java.program), "-XX:TieredStopAtLevel=1", "-cp", f"{jars}/*"]
    command += ["io.strimzi.crdgenerator.CrdGenerator"]
    command += ["--target-kube", "1.16+", "--crd-api-version", "v1", "--yaml"]
    command += ["--api-versions", api, "--storage-version", api]
    with TemporaryDirectory() as directory:
        for kind, package in _PACKAGES.items():
            command.append(f"io.strimzi.api.kafka.model.{package}.{kind}={directory}/{kind}")
        subprocess.run(command, check=True, timeout=120)
        paths = sorted(Path(directory).iterdir())
        return [yaml.load(path.read_bytes(), yaml.CSafeLoader) for path in paths]
