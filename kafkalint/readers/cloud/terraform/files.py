"""Which files may describe Kafka with Terraform or OpenTofu, by their names and bytes alone."""

from __future__ import annotations

import re

from kafkalint.core.regex import regex

UNIT = "terragrunt.hcl"
"""What Terragrunt calls a module with."""

_CONFIGURATION = (".tf", ".tofu", ".tf.json", ".tofu.json")
_SPEAKS = regex(rb"kafka|msk|confluent|eventhub", re.IGNORECASE)
_LOCAL_CALL = regex(rb"[\"']?source[\"']?\s*[=:]\s*\"(\.\.?(?:/[^\"\n]*)?)\"")
_COMMENT = regex(rb"(?m)(?:^|\s)(?:#|//).*")
_CALLER = regex(rb"\b(?:terraform|unit|stack)\b")
_SOURCE = regex(rb"\bsource\s*=")


def is_configuration(path: str) -> bool:
    """Whether a file of this name is part of the module in its folder; no hidden one is."""
    return path.endswith(_CONFIGURATION) and not is_hidden(path)


def is_hidden(path: str) -> bool:
    """Whether its name begins with a dot."""
    return path.rpartition("/")[2].startswith(".")


def is_unit(path: str) -> bool:
    """Whether it is a unit of Terragrunt's, or what units include."""
    return path.endswith(".hcl")


def is_override(path: str) -> bool:
    """Whether it changes what the other files declare."""
    name = path.rpartition("/")[2].removesuffix(".json").rpartition(".")[0]
    return name == "override" or name.endswith("_override")


def is_variables(path: str) -> bool:
    """Whether it gives values to variables without being asked for."""
    name = path.rpartition("/")[2]
    return name in ("terraform.tfvars", "terraform.tfvars.json") or name.endswith(
        (".auto.tfvars", ".auto.tfvars.json")
    )


def may_be_terraform(path: str, content: bytes) -> bool:
    """Whether the file may matter: it speaks of Kafka, or calls modules that may do so."""
    if is_unit(path):
        caller = _CALLER.search(content)
        calls = caller is not None and _SOURCE.search(content, caller.end()) is not None
        return calls or path.rpartition("/")[2] == UNIT
    if not is_configuration(path):
        return False
    return speaks_of_kafka(content) or _LOCAL_CALL.search(content) is not None


def speaks_of_kafka(content: bytes) -> bool:
    """Whether anything in it sounds like Kafka or a service that is one."""
    return _SPEAKS.search(content) is not None


def local_calls(content: bytes) -> list[str]:
    """The folders of the modules that a file may call, as it names them."""
    code = _COMMENT.sub(b"", content)
    return [source.decode("utf-8", "replace") for source in _LOCAL_CALL.findall(code)]
