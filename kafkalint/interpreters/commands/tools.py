"""The programs that deploy Kafka with inputs from their command lines."""

import re

from kafkalint.core.regex import regex
from kafkalint.interpreters.commands.index import MAKE, OTHER_TOOLS, Tool
from kafkalint.workspace.exclusion import is_script_program, skips_file
from kafkalint.workspace.workspace import as_utf8

_END = r"(?![\w./-]|:\s)"
_ARGO_APP = "argocd app (?:create|set) "
"""It passes values to Helm, so one search finds the files of both."""
_GAP = r"[\s\"'=,\\-]{1,200}+"
"""What separates an option from its value, also in a list of strings."""
_PAIRS = r"((?:\S*=\S*(?: +|\Z))+)"


def _signs(*patterns: str) -> tuple[re.Pattern[str], ...]:
    return tuple(map(regex, patterns))


HELM = Tool(
    regex(r"helm3?(?::\S+)?|\$\{HELM(?:_?(?:BIN|CMD|BINARY|3))?\}"),
    _signs(
        _ARGO_APP,
        rf"helm(?:3|\.exe)?{_END}",
        r"HELM(?:_?(?:BIN|CMD|BINARY|3))?[)}\"]* ",
        rf"--set(?:-\w{{1,9}})?{_GAP}[^\s=]{{1,200}}+=",
    ),
    ("install", "upgrade", "template"),
    regex(r"--set(?:-\w+)?[ =]+(\S+)"),
    regex(r"(?i)helm(?!/)|deploy"),
)
HELMFILE = Tool(regex(r"helmfile(?::\S+)?|\$\{HELMFILE\}"), _signs(rf"helmfile{_END}"), ("apply",))
ARGO_CD = Tool(regex("argocd"), _signs(_ARGO_APP))
TERRAFORM = Tool(
    regex(
        r"(?:terraform|(?:open)?tofu|terragrunt)(?::\S+)?|\$\{(?:TF|TERRAFORM)(?:_?(?:BIN|CMD))?\}"
    ),
    _signs(
        rf"terra(?:form|grunt)(?:\.exe)?{_END}(?! *[{{=])",
        r"terraform-(?:apply|github)",
        f"tofu{_END}",
        r"TF(?:_VAR_|_CLI_ARGS|_WORKSPACE|(?:_?(?:BIN|CMD))?[)}\"]* )",
        r"TERRAFORM(?:_?(?:BIN|CMD))?[)}\"]* ",
        rf"-var{_GAP}[\w-]{{1,200}}+=",
    ),
    ("apply", "plan"),
    regex(r"(?:(?<![\w-])--?var[ =]+|(?=TF_VAR_))([\w-]{1,200}+=\S*)"),
    regex(r"(?i)terraform|tofu|terragrunt|apply"),
)
ANSIBLE = Tool(
    regex(r"ansible-playbook|\$\{ANSIBLE(?:_PLAYBOOK)?\}"),
    _signs("ansible-playbook", r"ANSIBLE(?:_PLAYBOOK)?[)}\"]* ", "--extra-vars"),
    (),
    regex(rf"{OTHER_TOOLS}.*()|(?:--extra-vars[ =]+|(?<![\w-])-e +){_PAIRS}"),
    shared_option=regex(r"-e +[\"']?\w+="),
)
CLOUDFORMATION = Tool(
    regex(r"aws|sam|\$\{AWS\}"),
    _signs("cloudformation (?:deploy|create-|update-)", "sam deploy", "parameter.overrides"),
    ("cloudformation", "deploy"),
    regex(rf"parameter.overrides[ =]+{_PAIRS}"),
)
DEPLOYING = (HELM, HELMFILE, ARGO_CD, TERRAFORM, ANSIBLE, CLOUDFORMATION)


def may_deploy(path: str, content: bytes) -> bool:
    """Return whether a file may call one of these tools, or pass inputs to it."""
    if skips_file(path) and not is_script_program(path):
        return False
    text = as_utf8(content).decode(errors="replace")
    return any(tool.is_mentioned(text) for tool in (*DEPLOYING, MAKE))
