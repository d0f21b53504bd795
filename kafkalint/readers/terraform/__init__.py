"""Terraform and OpenTofu: root modules with the modules that they call."""

from __future__ import annotations

from kafkalint.core.regex import regex
from kafkalint.knowledge.platforms import keywords
from kafkalint.readers.interface import Traits, reader
from kafkalint.readers.terraform.layout import CONFIGURATION_ENDINGS, TerraformConventions
from kafkalint.syntax.escapes import has_keyword

NAME = "terraform"
TRAITS = Traits(conventions=TerraformConventions())
UNIT = "terragrunt.hcl"
"""The file name of a Terragrunt unit."""

_KAFKA_MARKERS = (*map(str.encode, keywords()), b"eventhub")
_LOCAL_CALL = regex(rb"source[\"']?\s*[=:]\s*\"(\.\.?(?:/[^\"\n]*)?)\"")
_COMMENT = regex(rb"(?m)(?:^|\s)(?:#|//).*")
_CALLER = regex(rb"\b(?:terraform|unit|stack)\b")
_SOURCE = regex(rb"\bsource\s*=")


def is_configuration(path: str) -> bool:
    """Return whether the path is a non-hidden Terraform or OpenTofu configuration file."""
    return path.endswith(CONFIGURATION_ENDINGS) and not is_hidden(path)


def is_hidden(path: str) -> bool:
    """Return whether the file name begins with a dot."""
    return path.rpartition("/")[2].startswith(".")


def is_unit(path: str) -> bool:
    """Return whether the path may be a Terragrunt unit or a file that units include."""
    return path.endswith(".hcl")


def is_override(path: str) -> bool:
    """Return whether the path is a Terraform override file."""
    name = path.rpartition("/")[2].removesuffix(".json").rpartition(".")[0]
    return name == "override" or name.endswith("_override")


def is_variables(path: str) -> bool:
    """Return whether the path is a variable file that Terraform loads automatically."""
    name = path.rpartition("/")[2]
    return name in ("terraform.tfvars", "terraform.tfvars.json") or name.endswith(
        (".auto.tfvars", ".auto.tfvars.json")
    )


def claims(path: str, content: bytes) -> bool:
    """Return whether a Terraform or Terragrunt file mentions Kafka or calls modules that may."""
    if is_unit(path):
        caller = _CALLER.search(content)
        calls = caller is not None and _SOURCE.search(content, caller.end()) is not None
        return calls or path.rpartition("/")[2] == UNIT
    if not is_configuration(path):
        return False
    return mentions_kafka(content) or _LOCAL_CALL.search(content) is not None


def mentions_kafka(content: bytes) -> bool:
    """Return whether the content mentions Kafka or a managed Kafka service."""
    return has_keyword(content, _KAFKA_MARKERS)


def local_calls(content: bytes) -> list[str]:
    """Return the relative `source` paths of the local modules that a file may call."""
    code = _COMMENT.sub(b"", content) if b'".' in content else b""
    return [source.decode("utf-8", "replace") for source in _LOCAL_CALL.findall(code)]


read = reader("kafkalint.readers.terraform.stacks")
