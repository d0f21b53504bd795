"""Kafka on virtual machines that a stack creates and a script sets up. Nothing is run.

`user_data` renders the script of a resource, and `servers` evaluates it. `instances` adds what the
stack shows of each machine, `zones` locates them, and `clusters` groups them. `loose_scripts` reads
the scripts that no machine runs.

Only a script makes a machine a node: names, tags and ports prove nothing. If one node of a cluster
is not read, none is, and a notice gives the reason.
"""

from kafkalint.core.regex import regex
from kafkalint.knowledge.broker_markers import may_run_broker
from kafkalint.readers.unsupported_formats.patterns import SCRIPT_PATH

LAUNCH_TYPES = frozenset({"aws_launch_configuration", "aws_launch_template"})
"""The resource types that stand for any number of machines."""
MACHINE_TYPES = LAUNCH_TYPES | {
    "aws_instance",
    "azurerm_linux_virtual_machine",
    "google_compute_instance",
}
KAFKA_IN_BASE64 = (b"a2Fma2", b"thZmth", b"rYWZrY")
"""The word "kafka" at each of the three possible offsets."""
ANSIBLE = "Ansible"

_SCRIPT_PATH = regex(SCRIPT_PATH)
_RUNS_ANSIBLE = regex(r"\bansible(?:-playbook)?\s")


def is_broker_script(path: str, content: bytes) -> bool:
    """Return whether a file may be a script, or its template, that sets up a broker."""
    return _SCRIPT_PATH.search(path) is not None and may_run_broker(content)


def provisioner_name(provisioner_type: str, command: str) -> str:
    """Return the name of a Terraform provisioner in reports, or "" if it changes no machine."""
    if provisioner_type == "local-exec":
        return ANSIBLE if _RUNS_ANSIBLE.search(command) else ""
    return provisioner_type
