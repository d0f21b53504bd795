"""The environment variables without which helmfile fails, or renders another environment.

They are searched in the source, because they matter most where that cannot be rendered.
"""

import posixpath
from collections.abc import Callable, Sequence

from kafkalint.core.regex import regex
from kafkalint.workspace.environment_files import environment_of, environment_word
from kafkalint.workspace.file_search import resolve

_REQUIRED = regex(r'\brequiredEnv +"(\w{1,99})"')
_VARIABLE = regex(r'\b(?:env|requiredEnv) +"(\w{1,99})"')
_ASSIGNMENT = regex(r"\{\{-? *(\$\w{1,99}) *:=([^{}]{1,200})\}\}")
_COMPUTED_PATH = regex(
    r"(?<![\w./}-])([\w./-]{0,200}+)\{\{([^{}]{1,200}+)\}\}([\w./-]{0,200}\.ya?ml(?:\.gotmpl)?)"
)

type Variables = dict[str, tuple[str, ...]]
"""The values that the files show for each variable, by its name."""


def find(source: str, directory: str, glob: Callable[[str], Sequence[str]]) -> Variables:
    """Return the variables of `requiredEnv`, and those that select one of several values files.

    Args:
        source: The text of a helmfile.
        directory: The directory to which its paths are relative.
        glob: Returns the files that match a pattern in that directory.
    """
    variables: Variables = dict.fromkeys(_REQUIRED.findall(source), ())
    assignments = dict(_ASSIGNMENT.findall(source))
    for start, expression, end in _COMPUTED_PATH.findall(source):
        variable = _VARIABLE.search(assignments.get(expression.strip(" -"), expression))
        if variable is None:
            continue
        prefix, _, suffix = resolve(directory, f"{start}*{end}").partition("*")
        paths = map(posixpath.normpath, glob(f"{start}*{end}"))
        if values := tuple(path.removeprefix(prefix).removesuffix(suffix) for path in paths):
            variables[variable[1]] = values
    return variables


def for_environment(names: Sequence[str], word: str) -> str:
    """Return the name with an environment's word, or else one for production, or else ""."""
    for name in names:
        if word and word in (name, environment_word(name)):
            return name
    for name in names:
        if environment_of(environment_word(name)) == "production":
            return name
    return ""
