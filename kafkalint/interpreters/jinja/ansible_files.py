"""Recognition of Ansible's inventories, and of its templates for servers."""

from functools import lru_cache

from kafkalint.core.regex import regex
from kafkalint.core.word_patterns import OnLinesWith
from kafkalint.interpreters.property_files.broker_keys import may_be_broker
from kafkalint.interpreters.property_files.recognition import has_other_format_name
from kafkalint.interpreters.property_files.zookeeper_keys import may_be_zookeeper
from kafkalint.syntax.comments import without_comments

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
_INI_HOST = regex(
    rb"(?m)\[(?<![^\n]\[)[\w.-]+\]\s*+(?:[#;].*\s*+)*+(?>%b)[ \t]*+(?:\r?$|#|\w+=)" % _HOST
)
_GAP = rb"\s*+(?:(?:#.*|&\S++)\s*+)*+(?:\{\s*+)?[\"']?"
"""What may precede the first key of a mapping: comments, anchors, a brace and a quote."""
_YAML_HOST = OnLinesWith([b" hosts:"], rb"(?m:^) ++hosts:%b(?:%b[\"']?|<<):\s" % (_GAP, _HOST))
_YAML_ROOT = OnLinesWith([b"all:"], rb"(?m:^)all:%b(?:children|hosts|vars)[\"']?:" % _GAP)
"""The group `all`, which identifies an inventory however it spells its hosts."""


def may_be_inventory(path: str) -> bool:
    """Return whether a path may be that of an inventory other than a role's test or sample."""
    name = path.rpartition("/")[2]
    return bool(_INVENTORY_NAME.fullmatch(name)) and not _NO_INVENTORY.search(path)


def is_inventory(path: str, content: bytes) -> bool:
    """Return whether a file lists hosts in the syntax of an inventory."""
    is_yaml = b" hosts:" in content or b"{hosts:" in content
    if not is_yaml and (path.endswith((".yml", ".yaml")) or b"[" not in content):
        return False
    if not may_be_inventory(path):
        return False
    patterns = (_YAML_HOST, _YAML_ROOT) if is_yaml else (_INI_HOST,)
    has_hosts = any(pattern.search(content) for pattern in patterns)
    return has_hosts and not _is_manifest(path, content)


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
