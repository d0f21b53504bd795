"""The variables that Terraform's `templatefile` passes to a template of properties."""

import re
from collections.abc import Iterator

from kafkalint.core.missing_inputs import InputKind
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.interpreters.property_files.file import PropertyFile
from kafkalint.syntax.placeholders import variables_in
from kafkalint.syntax.text import Text
from kafkalint.workspace.access import Workspace
from kafkalint.workspace.nearby_files import mention_of, referring_files

_TERRAFORM_FILE = regex(r"\.(?:tf|tofu)\Z")
_CALL = regex(r"(?m)^(?![ \t]*(?:#|//)).*?\btemplatefile\(\s*(?P<path>[^,]{1,500}),\s*")


def passed_variables(file: PropertyFile, workspace: Workspace) -> dict[str, Reason]:
    """Return the call that passes each `${variable}` in the settings of a file, as a reason."""
    names = set()
    for key in file.settings:
        for variable in variables_in(file.text(key)):
            if variable.kind is InputKind.SHELL_VARIABLE:  # Terraform has the same syntax.
                names.add(variable.name)
    if not names:
        return {}

    passed: dict[str, Reason] = {}
    for text in referring_files(file.path, _TERRAFORM_FILE.search, workspace):
        for call, variables in _calls(text, file.path):
            for name in sorted(names):
                # Variables that are not a literal object may have any name.
                if not variables or re.search(rf"\b{name}\"?\s*[=:]", variables):
                    token = "${" + name + "}"
                    reason = phrase(
                        "unknown.passed-by-terraform", name=token, path=call.path, line=call.line
                    )
                    passed.setdefault(token, reason)
    return passed


def _calls(text: Text, template: str) -> Iterator[tuple[Origin, str]]:
    """Yield the location of each call for a template, and its literal object of variables or ""."""
    for call in _CALL.finditer(text.code):
        if mention_of(template).search(call["path"]):
            line = text.content.count("\n", 0, call.start()) + 1
            yield text.origin(line, 1, line, 1), _leading_object(text.content[call.end() :])


def _leading_object(code: str) -> str:
    depth = 0
    for index, character in enumerate(code if code.startswith("{") else ""):
        if character == "{":
            depth += 1
        elif character == "}":
            depth -= 1
        if depth == 0:
            return code[: index + 1]
    return ""
