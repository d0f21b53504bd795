"""Which files hold commands, and in which language."""

from posixpath import basename
from typing import Literal

from kafkalint.core.regex import regex
from kafkalint.workspace.exclusion import is_script_program

type Language = Literal["shell", "make", "program", "text", "other"]
"""`text` is for people or is data. `other` is configuration, whose strings may be commands."""

_TEMPLATE_SUFFIX = regex(r"\.(?:j2|tpl|tmpl|tftpl|template|erb|gotmpl)\Z")
_MAKEFILE = regex(r"(?i)\A(?:(?:gnu)?makefile|\.?justfile)|\.(?:mk|make|just)\Z")
_TEXT = regex(r"\.(?:txt|text|org|out|patch|diff|properties|tfstate|tgz)\Z|\A[A-Z_]{5,}\Z")
_SECRETS = regex(r"(?i)secret|vault|passw|credential")
_SHELL = regex(r"\.(?:ba|z|k)?sh\Z")


def language(path: str, content: str = "") -> Language:
    """Return the language of a file, or of the file that a template becomes."""
    name = _TEMPLATE_SUFFIX.sub("", basename(path))
    if _MAKEFILE.search(name):
        return "make"
    if is_script_program(name) or "Jenkinsfile" in name:
        return "program"
    if _SHELL.search(name) or content.startswith("#!"):
        return "shell"
    return "text" if _TEXT.search(name) else "other"


def is_for_secrets(path: str) -> bool:
    """Return whether a file is named for secrets, so that it is taken to hold only credentials."""
    return _SECRETS.search(basename(path)) is not None


def is_script(path: str) -> bool:
    """Return whether a file is named like a shell script or a Makefile."""
    return language(path) in ("shell", "make")


def may_be_pipeline(path: str) -> bool:
    """Return whether a file is named like a script, a Makefile or the definition of a CI job."""
    if language(path) != "other":
        return language(path) != "text"
    return path.endswith((".yaml", ".yml")) or "." not in basename(path)
