"""Terraform and OpenTofu: root modules with the modules that they call."""

from kafkalint.core.regex import regex
from kafkalint.readers.cloud import mentions_kafka
from kafkalint.readers.interface import Traits, reader
from kafkalint.readers.machines import is_broker_script
from kafkalint.readers.terraform.layout import CONFIGURATION_ENDINGS, TerraformConventions

NAME = "terraform"
TRAITS = Traits(conventions=TerraformConventions())
UNIT = "terragrunt.hcl"
"""The file name of a Terragrunt unit."""

_USER_DATA_ARGUMENTS = (b"user_data", b"custom_data", b"startup_script", b"startup-script")
# It tolerates wrong quotes and brackets, so that a caller with such an error is still reported.
_LOCAL_CALL = regex(rb"source[\"']?\s*[=:][\s\[\"']*+(\.\.?(?:/[^\"'\r\n]*)?)[\"'\r\n]")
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
    """Return whether a file mentions Kafka, or has modules or user data that may.

    A script that may be user data is claimed too, so that it is checked with the module beside it.
    """
    if is_unit(path):
        caller = _CALLER.search(content)
        calls = caller is not None and _SOURCE.search(content, caller.end()) is not None
        return calls or path.rpartition("/")[2] == UNIT
    if not is_configuration(path):
        return is_broker_script(path, content)
    return (
        mentions_kafka(content) or _LOCAL_CALL.search(content) is not None or has_user_data(content)
    )


def has_user_data(content: bytes) -> bool:
    """Return whether a file may pass a script to a machine."""
    return any(argument in content for argument in _USER_DATA_ARGUMENTS)


def local_calls(content: bytes) -> list[str]:
    """Return the relative `source` paths of the local modules that a file may call."""
    code = _COMMENT.sub(b"", content) if _LOCAL_CALL.search(content) else b""
    return [source.decode("utf-8", "replace") for source in _LOCAL_CALL.findall(code)]


read = reader("kafkalint.readers.terraform.stacks")
