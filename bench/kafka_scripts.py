"""Kafka's command-line tools, started with the same JVM options as the scripts in `bin/`."""

import os
import shutil
import subprocess
import tempfile
from pathlib import Path

from harness.installation import Kafka
from harness.locks import cache_directory
from harness.releases import COPY_PLUGIN

RELEASE = "4.3.0"  # the newest whose tools are published beside the server
OPTIONS = (
    # what kafka-run-class.sh gives: KAFKA_HEAP_OPTS and KAFKA_JVM_PERFORMANCE_OPTS
    "-Xmx256M",
    "-server",
    "-XX:+UseG1GC",
    "-XX:MaxGCPauseMillis=20",
    "-XX:InitiatingHeapOccupancyPercent=35",
    "-XX:+ExplicitGCInvokesConcurrent",
    "-Djava.awt.headless=true",
)
SCRIPTS = {
    "kafka-topics --describe": ("org.apache.kafka.tools.TopicCommand", "--describe"),
    "kafka-configs, brokers": (
        "kafka.admin.ConfigCommand",
        *("--describe", "--all", "--entity-type", "brokers"),
    ),
    "kafka-configs, topics": (
        "kafka.admin.ConfigCommand",
        *("--describe", "--all", "--entity-type", "topics"),
    ),
    "kafka-acls --list": ("org.apache.kafka.tools.AclCommand", "--list"),
    "kafka-consumer-groups": (
        "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
        *("--describe", "--all-groups"),
    ),
}
OUTPUT_MARKERS = {
    "kafka-topics --describe": "PartitionCount:",
    "kafka-configs, brokers": "All configs for broker",
    "kafka-configs, topics": "All configs for topic",
    "kafka-acls --list": "principal=",
    "kafka-consumer-groups": "GROUP ",
}
"""The text that each script prints once per topic, broker, ACL or group."""


def jars(maven_seconds: int = 600) -> Path:
    """Return the directory of the tools' jars, downloading them if they are not cached."""
    directory = cache_directory() / f"kafka-tools-{RELEASE}"
    if directory.is_dir():
        return directory
    maven = shutil.which("mvn")
    if maven is None:
        raise SystemExit("Kafka's tools are not in the cache, and Maven (mvn) is not installed")
    dependencies = "".join(
        "<dependency><groupId>org.apache.kafka</groupId>"
        f"<artifactId>{artifact}</artifactId><version>{RELEASE}</version></dependency>"
        for artifact in ("kafka-tools", "kafka_2.13")
    )
    with tempfile.TemporaryDirectory(dir=directory.parent) as temporary:
        Path(temporary, "pom.xml").write_text(
            "<project><modelVersion>4.0.0</modelVersion><groupId>kafkalint</groupId>"
            f"<artifactId>tools</artifactId><version>1</version><dependencies>{dependencies}"
            "</dependencies></project>",
            encoding="utf-8",
        )
        downloaded = Path(temporary, "jars")
        command = [maven, "-B", "-q", "-C", f"{COPY_PLUGIN}:copy-dependencies"]
        command += ["-DincludeScope=runtime", f"-DoutputDirectory={downloaded}"]
        subprocess.run(command, cwd=temporary, check=True, timeout=maven_seconds)
        downloaded.rename(directory)
    return directory


def commands(kafka: Kafka, bootstrap: str) -> dict[str, list[str]]:
    """Return the command lines that read the same facts as `kafkalint live`, by script name."""
    class_path = os.pathsep.join(str(path) for path in sorted(jars().glob("*.jar")))
    start = [str(kafka.java.program), *OPTIONS, "-cp", class_path]
    return {
        name: [*start, main, "--bootstrap-server", bootstrap, *arguments]
        for name, (main, *arguments) in SCRIPTS.items()
    }
