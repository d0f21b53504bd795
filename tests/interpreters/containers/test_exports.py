"""The variables that a start command exports to Kafka match those that bash exports."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from directories import write
from invocation import Audit

pytestmark = pytest.mark.usefixtures("tree")

NAME = "KAFKA_NUM_PARTITIONS"
SCRIPTS = {"set.sh": "export VAR=2", "wrap.sh": 'export VAR=2\nexec "$@"'}
# The container sets the variable to 1. The result is "" if it is unset.
KNOWN = {
    "export 'VAR'=2; RUN": "2",
    "export VAR=2; if [ -e /large ]; then RUN; else RUN; fi": "2",
    "export VAR=2; exec RUN": "2",
    "export A=1 'VAR=2' && RUN": "2",
    "declare -x VAR='2'; RUN": "2",
    "VAR=2; RUN": "2",
    "# export VAR=2\nRUN": "1",
    "true # export VAR=2\nRUN": "1",
    "echo export VAR=2; echo 'VAR=3' >&2; RUN": "1",
    "(export VAR=2); RUN": "1",
    "(export VAR=2; RUN)": "2",
    "A=$(export VAR=2); RUN": "1",
    "sh -c 'export VAR=2'; RUN": "1",
    "sh -c 'export VAR=2; RUN'": "2",
    "export VAR=2 | cat; RUN": "1",
    "export VAR=2 & RUN": "1",
    "VAR=2 RUN": "2",
    "VAR=2 uname; RUN": "1",
    "exec env VAR=2 RUN": "2",
    "env VAR=2 uname; RUN": "1",
    "env -u VAR RUN": "",
    "unset VAR; RUN": "",
    "export VAR=2; unset -v A VAR; RUN": "",
    "unset VAR; VAR=2; export VAR; RUN": "2",
    "unset VAR; set -ea; VAR=2; RUN": "2",
    "RUN & export VAR=2; wait": "1",
    "f() { export VAR=2; }; f; RUN": "2",
    "f() { RUN; }; export VAR=2; f": "2",
    ". DIR/set.sh; RUN": "2",
    ". DIR/set.sh; export VAR=3; RUN": "3",
    "bash DIR/set.sh; RUN": "1",
    "bash DIR/wrap.sh RUN": "2",
}
UNKNOWN = [
    "large() { [ -e /large ]; }; large && export VAR=2; RUN",
    "export $(cat /run/settings); RUN",
    "[ -e /large ] && export VAR=2; RUN",
    "[ -e /large ] || unset VAR; RUN",
    "if [ -e /large ]; then VAR=2 RUN; else RUN; fi",
    "export VAR+=2; RUN",
    "export VAR=2; export -n VAR; RUN",
    "export $(echo VAR=2); RUN",
    "eval 'export VAR=2'; RUN",
    "echo 'export VAR=2' >> /etc/confluent/docker/bash-config; RUN",
    "cat >> /etc/confluent/docker/bash-config <<EOF\nexport VAR=2\nEOF\nRUN",
    "f() { local VAR=2; }; f; RUN",
    "f() { [ -e /small ] && return; export VAR=2; }; f; RUN",
    "f() { f; f; f; f; }; export VAR=2; f; RUN",
]


def prepared(script: str, server: str, directory: str) -> str:
    write(Path(), {path: text.replace("VAR", NAME) for path, text in SCRIPTS.items()})
    return script.replace("VAR", NAME).replace("RUN", server).replace("DIR", directory)


@pytest.mark.slow
@pytest.mark.parametrize("script", [*KNOWN, *UNKNOWN])
def test_server_gets_the_variable(audit: Audit, script: str) -> None:
    command = prepared(script, "/etc/confluent/docker/run", "/custom")
    service = {
        "image": "confluentinc/cp-kafka:7.8.0",
        "command": ["bash", "-c", command.replace("$", "$$")],
        "environment": {NAME: "1", "KAFKA_ZOOKEEPER_CONNECT": "zk:2181"},
        "volumes": [f"./{path}:/custom/{path}" for path in SCRIPTS],
    }

    (cluster,) = audit({"compose.yml": yaml.safe_dump({"services": {"kafka": service}})}).clusters

    value = cluster.nodes[0].settings.get("num.partitions")
    assert ("" if value is None else value.or_else(None)) == KNOWN.get(script)


@pytest.mark.conformance
@pytest.mark.skipif(sys.platform != "linux", reason="needs bash")
@pytest.mark.parametrize("script", KNOWN)
def test_bash_passes_the_same_value(script: str) -> None:
    write(Path(), {"server": f'printf %s "${NAME}" > seen'})
    command = prepared(script, "sh server", ".")

    subprocess.run(["bash", "-c", command], env=os.environ | {NAME: "1"}, check=True)

    assert Path("seen").read_text() == KNOWN[script]
