"""The results in a rendered template that only Helm can compute."""

import re

from kafkalint.core.errors import InputError
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.syntax import yaml
from kafkalint.syntax.go_templates.data import FUNCTION_RESULT, unknown_function
from kafkalint.syntax.placeholders import MORE_ENTRIES, mask_tags
from kafkalint.syntax.source_map import without_marks
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence

_KEY = regex(r"(?m)^( *+(?:- ++)?)(\S+)(?=:(?: |$))")
_IDENTIFYING_KEYS = frozenset("apiVersion kind items spec kafka template containers image".split())
"""The keys that lead from a document to the values by which a broker is recognised."""


def with_open_keys(marked: str) -> str:
    """Replace each key that contains an unknown result with MORE_ENTRIES."""

    def replace(match: re.Match[str]) -> str:
        return match[1] + MORE_ENTRIES if FUNCTION_RESULT in match[2] else match[0]

    return _KEY.sub(replace, marked) if FUNCTION_RESULT in marked else marked


def hidden_resources_reason(output: str, manifest: str) -> Reason:
    """Return a reason if an unknown result may hide a resource or a broker, not only a setting.

    Args:
        output: The marked output of a template.
        manifest: That output with MORE_ENTRIES for its unknown entries.
    """
    function = unknown_function(output)
    if not function:
        return NO_REASON
    reason = phrase("go-template.unsupported-function", name=function)
    try:
        documents = yaml.read(mask_tags(Text("", without_marks(manifest))))
    except InputError:
        return reason
    return reason if any(_is_unidentified(document.root) for document in documents) else NO_REASON


def _is_unidentified(node: Node | None) -> bool:
    if isinstance(node, Sequence):
        return any(map(_is_unidentified, node))
    if isinstance(node, Mapping):
        values = [entry.value for entry in node if entry.key.text in _IDENTIFYING_KEYS]
        return MORE_ENTRIES in node.entries or any(map(_is_unidentified, values))
    if not isinstance(node, Scalar):
        return False
    before, placeholder, _ = node.text.partition(FUNCTION_RESULT)
    is_image_tag = ":" in before.rpartition("/")[2]
    return node.text == MORE_ENTRIES or (bool(placeholder) and not is_image_tag)
