"""The paths and markers that formats share with the search for their users."""

import re
from functools import cache

from kafkalint.core.regex import regex
from kafkalint.core.word_patterns import OnLinesWith
from kafkalint.knowledge.broker_markers import MARKER_WORDS


@cache
def compiled_marker(marker: str) -> re.Pattern[bytes] | OnLinesWith[bytes]:
    """Compile a marker, to search the bytes of a file line by line."""
    if words := MARKER_WORDS.get(marker):
        return OnLinesWith(words, marker.encode(), re.MULTILINE)
    return re.compile(marker.encode(), re.MULTILINE)


SCRIPT_PATH = r"\.(?:sh|bash|(?:tf)?tpl|tmpl|template|txt|sh\.\w+)\Z|(?:^|/)[^./]+\Z"
"""The paths of files that may be user data."""
PULUMI_YAML = r"(?:^|/)(?:Pulumi|Main)\.ya?ml\Z"
PROGRAM = r"\.(?:ts|[cm]?js|py|go|java|kt|cs)\Z"
PROVISIONING = (
    r"[uU]ser[_-]?[dD]ata|custom_?[dD]ata|startup[_-]script|cloud_?init|CloudFormation::Init"
    r"|provisioners?[ \"]|vm\.provision|commandToExecute|template_?file"
)
"""The arguments by which Terraform, CloudFormation, Azure, Packer and Vagrant set up a machine."""
MACHINE_DEFINITION = regex(r"\.(?:tf|tofu|tfvars|hcl|bicep)\Z|(?:^|/)Vagrantfile\Z")
TERRAFORM_FILE = regex(r"\.(?:tf|tofu)\Z")
COMMENT = regex(rb"(?m)^[ \t]*(?:#|//|/?\*).*")
