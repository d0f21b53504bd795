"""Reader for Ansible inventories, with the roles or the Confluent collection that they apply."""

from kafkalint.core.regex import regex
from kafkalint.interpreters.jinja.ansible_files import is_inventory, is_server_template
from kafkalint.readers.interface import reader

NAME = "ansible"

_CONFLUENT = regex(rb"confluent\.(?:platform\.)?kafka_broker\b|_(?:custom|final)_properties\b")
_VARIABLES = regex(r"(?:^|/)(?:group|host)_vars/")


def is_confluent_file(path: str, content: bytes) -> bool:
    """Return whether a file is a part of cp-ansible, or a playbook or variables for it."""
    is_candidate = b"kafka_broker" in content or b"_final_properties" in content
    return (
        is_candidate
        and path.endswith((".yml", ".yaml", ".j2"))
        and bool(_CONFLUENT.search(content))
    )


def claims(path: str, content: bytes) -> bool:
    """Return whether a file is an inventory, its Kafka variables or a server's template."""
    if "_vars/" in path and _VARIABLES.search(path):
        return "kafka" in path or b"kafka" in content
    return any(
        test(path, content) for test in (is_inventory, is_server_template, is_confluent_file)
    )


read = reader("kafkalint.readers.ansible.servers")
