"""Run Kafka's command-line tools through a shell, as an operator would."""

import os
import shlex
import subprocess
from pathlib import Path

from harness.installation import Kafka

TIMEOUT = 120
_PROGRAMS = {
    "kafka-acls.sh": "AclCommand",
    "kafka-cluster.sh": "ClusterTool",
    "kafka-configs.sh": "ConfigCommand",
    "kafka-console-producer.sh": "ConsoleProducer",
    "kafka-features.sh": "FeatureCommand",
    "kafka-leader-election.sh": "LeaderElectionCommand",
    "kafka-metadata-quorum.sh": "MetadataQuorumCommand",
    "kafka-reassign-partitions.sh": "reassign.ReassignPartitionsCommand",
    "kafka-topics.sh": "TopicCommand",
}


class Tools:
    """Wrappers named like Kafka's `bin/*.sh` scripts, which the Maven artifacts do not include."""

    def __init__(self, kafka: Kafka, directory: Path) -> None:
        self._directory = directory
        programs = {name: f"org.apache.kafka.tools.{main}" for name, main in _PROGRAMS.items()}
        for name, program in (programs | {"kafka-storage.sh": "kafka.tools.StorageTool"}).items():
            script = directory / name
            command = shlex.join(kafka.command(program))
            script.write_text(f'#!/bin/sh\nexec {command} "$@"\n')
            script.chmod(0o755)

    def run(self, line: str, directory: Path | None = None) -> str:
        """Run a shell command in `directory`, assert that it succeeds, and return its output."""
        result = subprocess.run(
            line,
            shell=True,
            cwd=directory,
            env={**os.environ, "PATH": f"{self._directory}{os.pathsep}{os.environ['PATH']}"},
            capture_output=True,
            text=True,
            timeout=TIMEOUT,
        )
        assert result.returncode == 0, f"{line}\n{result.stdout}{result.stderr}"
        return result.stdout


def java_properties(client: dict[str, str]) -> str:
    """Convert a confluent-kafka SCRAM config to a client.properties for Kafka's tools."""
    module = "org.apache.kafka.common.security.scram.ScramLoginModule"
    user, password = client["sasl.username"], client["sasl.password"]
    return (
        f"security.protocol={client['security.protocol']}\n"
        f"sasl.mechanism={client['sasl.mechanism']}\n"
        f'sasl.jaas.config={module} required username="{user}" password="{password}";\n'
        f"ssl.truststore.type=PEM\nssl.truststore.location={client['ssl.ca.location']}\n"
        # On a busy machine a handshake takes longer than the 10 seconds that Java waits.
        f"socket.connection.setup.timeout.ms={TIMEOUT * 1000}\n"
        f"socket.connection.setup.timeout.max.ms={TIMEOUT * 1000}\n"
        f"request.timeout.ms={TIMEOUT * 1000}\ndefault.api.timeout.ms={TIMEOUT * 1000}\n"
    )
