"""Reader for Ansible inventories, with the roles or the Confluent collection that they apply."""

from __future__ import annotations

from functools import lru_cache

from kafkalint.core.regex import regex
from kafkalint.interpreters.server_files.file_grouping import has_other_format_name
from kafkalint.readers.interface import reader
from kafkalint.readers.properties.brokers import may_be_broker
from kafkalint.readers.properties.zookeeper import may_be_zookeeper
from kafkalint.syntax.comments import without_comments

NAME = "ansible"

# Ansible accepts any file as an inventory (`-i`), so these are conventional names.
_INVENTORY_NAME = regex(
    r"(?s)[^.]+|(?:hosts|inventory)\.[\w-]+|.*\.(?:ini|inv|inventory|hosts|ya?ml)"
)
_NO_INVENTORY = regex(
    r"(?:^|/)(?:molecule|roles|templates|sample_inventories|(?:group|host)_vars)/"
    r"|ansible_collections/[^/]+/[^/]+/(?:docs|tests)/|hosts_example|\.(?:j2|te?m?pl|tftpl)\Z"
)
_HOST = rb"(?:\w|<\w[\w .-]*+>)(?:[\w.:\[\]-]|<[\w .-]++>)*"
"""A host name, range or address, with any placeholders such as `<broker-1>`."""
_INI_HOST = regex(rb"(?m)^\[[\w.-]+\]\s*+(?:[#;].*\s*+)*+(?>%b)[ \t]*+(?:\r?$|#|\w+=)" % _HOST)
_YAML_HOST = regex(rb"(?m)^ ++hosts:\s*+(?:#.*\s*+)*+(?:\{ ?)?[\"']?%b[\"']?:\s" % _HOST)
_CONFLUENT = regex(rb"confluent\.(?:platform\.)?kafka_broker\b|_(?:custom|final)_properties\b")
_VARIABLES = regex(r"(?:^|/)(?:group|host)_vars/")


def may_be_inventory(path: str) -> bool:
    """Return whether a path may be that of an inventory other than a role's test or sample."""
    name = path.rpartition("/")[2]
    return bool(_INVENTORY_NAME.fullmatch(name)) and not _NO_INVENTORY.search(path)


def is_inventory(path: str, content: bytes) -> bool:
    """Return whether a file lists hosts in the syntax of an inventory."""
    is_yaml = b" hosts:" in content
    if not is_yaml and (path.endswith((".yml", ".yaml")) or b"[" not in content):
        return False
    if not may_be_inventory(path) or _is_manifest(path, content):
        return False
    return bool((_YAML_HOST if is_yaml else _INI_HOST).search(content))


def _is_manifest(path: str, content: bytes) -> bool:
    if b"apiVersion" not in content:
        return False
    return "apiVersion" in without_comments(content.decode(errors="replace"), path)


def is_server_template(path: str, content: bytes) -> bool:
    """Return whether a file may be an Ansible template for a broker or a ZooKeeper server."""
    is_template = path.endswith(".j2") or ("roles/" in path and "/templates/" in path)
    if not is_template or has_other_format_name(path.removesuffix(".j2")):
        return False
    return _has_server_keys(path, content)


@lru_cache(maxsize=4096)  # Two readers search a project's templates, and again to verify each edit.
def _has_server_keys(path: str, content: bytes) -> bool:
    rendered = f"{path}.properties"  # its task chooses the name
    return may_be_broker(rendered, content) or may_be_zookeeper(rendered, content)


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
