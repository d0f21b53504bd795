"""What stacks are created with: files of parameters of the AWS CLI, CodePipeline and SAM.

https://docs.aws.amazon.com/cli/latest/reference/cloudformation/deploy/
https://docs.aws.amazon.com/serverless-application-model/latest/developerguide/serverless-sam-cli-config.html
"""

from __future__ import annotations

import posixpath
from collections.abc import Iterator

from kafkalint.cloud import supplied_values
from kafkalint.cloud.supplied_values import Values
from kafkalint.errors import InputError
from kafkalint.formats import yaml
from kafkalint.formats.text import Lines, Text
from kafkalint.formats.tree_node import Mapping, Node, Scalar, Sequence
from kafkalint.regex import regex
from kafkalint.source_interface import Workspace
from kafkalint.sources.cloudformation.template_sections import scalar_text
from kafkalint.values import Origin, Value

_SAM = "samconfig"
_SETS = regex(r"Parameter|template-file-path|\[\s*\"\w+=")
_ENVIRONMENT = regex(r"(?m)^[ \t]*\[\s*([\w-]+)\.")
_OVERRIDES = regex(
    r"parameter_overrides[\"']?\s*[:=]\s*"
    r"(\"{3}(?:[^\"]|\"(?!\"\"))*+|\[[^\]]*\]|.*(?:\n[ \t]*+(?:- .*|\w+=\S.*))*+)"
)
_COMMENT = regex(r"(?m)^[ \t]*+#.*")
_PAIR = regex(
    r"(?<!\w)(?:ParameterKey=)?(\w+)(?:,ParameterValue)?=(?:\\?[\"']([^\"'\\]*)\\?[\"']|([^\s\"',]+))"
)


def parameter_values(folder: str, workspace: Workspace) -> Values:
    """The values of the files around a template, those for production before the others."""

    def read(path: str) -> dict[str, Values]:
        if not path.endswith((".json", ".yaml", ".yml", ".toml")):
            return {}
        try:
            text = workspace.read(path)
            if text is None:
                return {}
            if posixpath.basename(path).startswith(_SAM):
                return _of_sam(text)
            return {path: dict(_parameters(text))} if _SETS.search(text.content) else {}
        except InputError as problem:
            workspace.leave_out(path, problem)
            return {}

    supplied = supplied_values.beside(folder, workspace.list, read)
    return {**supplied.others, **supplied.production}


def _parameters(text: Text) -> Iterator[tuple[str, Value[str]]]:
    """The entries of a list of parameters, or of a mapping with one in it."""
    root: Node | None = next((each.root for each in yaml.read(text)), None)
    if isinstance(root, Mapping) and "Resources" not in root:
        root = root.get("parameters" if "template-file-path" in root else "Parameters")  # Git sync
    if isinstance(root, Mapping):
        for entry in root:
            if isinstance(entry.value, Scalar):
                yield entry.key.text, Value(scalar_text(entry.value), (entry.origin,))
    for item in root if isinstance(root, Sequence) else ():
        if isinstance(item, Scalar):
            name, equals, value = item.text.partition("=")
            if equals:
                yield name, Value(value, (_at(item),))
        elif isinstance(item, Mapping):
            key, written = item.scalar("ParameterKey"), item.scalar("ParameterValue")
            if key is not None and written is not None:
                yield key.text, Value(scalar_text(written), (_at(written),))


def _at(node: Node) -> Origin:
    return Origin(node.path, node.span)


def _of_sam(text: Text) -> dict[str, Values]:
    """The overrides of each environment of a configuration of SAM, as if it were a file."""
    files: dict[str, Values] = {}
    lines, environments = Lines(text), list(_ENVIRONMENT.finditer(text.content))
    content = _COMMENT.sub(lambda comment: " " * len(comment[0]), text.content)
    for overrides in _OVERRIDES.finditer(content):
        names = [match[1] for match in environments if match.start() < overrides.start()]
        name = names[-1] if names else ""
        values = files.setdefault(f"{text.path}/{name}", {})
        for pair in _PAIR.finditer(content, overrides.start(1), overrides.end(1)):
            values[pair[1]] = Value(pair[2] or pair[3], (lines.origin(pair.start(), pair.end()),))
    return files
