"""Recognition of the piped output of other tools."""

from __future__ import annotations

from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.core.values import PIPED
from kafkalint.workspace.workspace import as_utf8

_FORMATS = (
    "expected the output of `terraform show -json`, `pulumi preview --json`, "
    "`pulumi stack export`, `cdk synth`, `helm template`, `helmfile template`, `kustomize build`, "
    "`docker compose config` or `kubectl get -o yaml`, or a JSON array of manifests; "
    "for any other file, pass --stdin-filename"
)
_JSON = regex(
    rb'\s*[\[{][\s\S]*?"(?:apiVersion"|Resources"|format_version"|terraform[_.]|urn:pulumi:)'
)
_YAML = regex(rb'(?m)^[ -]{0,9}(?:apiVersion|services|Resources):|"services"\s*:')


def split(content: bytes) -> dict[str, bytes]:
    """Return piped content as virtual files, under names that the readers of its format claim.

    Raises:
        InputError: The content is empty or has no known format.
    """
    content = as_utf8(content)  # PowerShell adds a byte order mark
    if _JSON.match(content):
        return {f"{PIPED}.json": content}
    if _YAML.search(content):
        return {f"{PIPED}.yaml": content}
    problem = "has an unknown format" if content.strip() else "is empty"
    raise InputError(f"the input {problem}: {_FORMATS}", path=PIPED)
