"""The YAML that `toYaml` and `toYamlPretty` write.

Helm uses version 2 of go.yaml.in/yaml for the first and version 3 for the second. The style of a
string matters because `tpl` may parse the output as a template. Unlike in Helm, long lines are not
folded and digits in keys are sorted as text, which does not change the data.
"""

import json
from functools import lru_cache
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.values import Span
from kafkalint.syntax.go_templates.data import text_of
from kafkalint.syntax.scalar import is_text
from kafkalint.syntax.source_map import without_marks
from kafkalint.syntax.tree_node import Scalar

_NEEDS_ESCAPE = regex(r"[^\t\n -~\xa0-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd]")
_YAML_SYNTAX = regex(r"""\A(?:[ #,\[\]{}&*!|>'"%@`]|[-?](?: |\Z)|---|\.\.\.)|: | #|[: ]\Z""")
_TRAILING_SPACE = regex(r" (?:\n|\Z)")
_OTHER_TYPE = regex(
    r"[-+]?\.(?:inf|Inf|INF)|\.(?:nan|NaN|NAN)|[-+]?0[bB][01_]+"
    r"|[-+]?[0-9][0-9_]*+(?::[0-5]?[0-9])+(?:\.[0-9_]*)?"
    r"|[-+]?(?:[0-9]++\.?|\.[0-9])[0-9]*+(?:[eE][-+]?[0-9]+)?"
    r"|[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}(?:[Tt][0-9:.]+(?:Z|[-+][0-9:]+)| [0-9]+:[0-9:.]+)?"
)
"""Numbers and timestamps of YAML 1.1, which Helm quotes although `is_text` may accept them."""


def to_yaml(data: object) -> str:
    """Serialise a value like `toYaml`, keeping source marks."""
    return _Writer(is_pretty=False).node(data, 0)


def to_pretty_yaml(data: object) -> str:
    """Serialise a value like `toYamlPretty`, keeping source marks."""
    return _Writer(is_pretty=True).node(data, 0)


class _Writer(NamedTuple):
    is_pretty: bool

    def node(self, data: object, indent: int) -> str:
        """Serialise a value that starts in column `indent`; the first line is not indented."""
        line_break = "\n" + " " * indent
        if isinstance(data, dict) and data:
            return line_break.join(self._entry(key, data[key], indent) for key in sorted(data))
        if isinstance(data, list) and data:
            return line_break.join(f"- {self.node(item, indent + 2)}" for item in data)
        if isinstance(data, str) and self._fits_block(without_marks(data)):
            return _block(data, max(indent, 2))
        return self._scalar(data)

    def _entry(self, key: str, data: object, indent: int) -> str:
        name = _inline(key)
        if not data or not isinstance(data, dict | list):
            mark = getattr(key, "flag_mark", "") if isinstance(data, bool) else ""
            return f"{name}: {mark}{self.node(data, indent + 2)}"
        if isinstance(data, dict) or self.is_pretty:
            indent += 2
        return f"{name}:\n{' ' * indent}{self.node(data, indent)}"

    def _fits_block(self, text: str) -> bool:
        if "\n" not in text or _NEEDS_ESCAPE.search(text) or _TRAILING_SPACE.search(text):
            return False
        return self.is_pretty or "\t" not in text

    def _scalar(self, data: object) -> str:
        """Serialise a scalar or an empty collection on one line."""
        if data is None:
            return "null"
        if isinstance(data, dict):
            return "{}"
        if isinstance(data, str):
            return _inline(data)
        # Only `toYaml` converts to JSON first, where a whole number has no exponent.
        if isinstance(data, float) and data.is_integer() and not self.is_pretty:
            mark = getattr(data, "marked", "")[:1]
            return f"{mark}{int(data)}"
        return text_of(data)


def _inline(data: str) -> str:
    text = without_marks(data)
    marked = text_of(data)
    mark = marked.removesuffix(text) if marked.endswith(text) else ""
    return mark + _quoted_if_needed(text)


@lru_cache(maxsize=16_384)
def _quoted_if_needed(text: str) -> str:
    if "\n" in text or "\t" in text or _NEEDS_ESCAPE.search(text):
        return _double_quoted(text)
    if _YAML_SYNTAX.search(text):
        escaped = text.replace("'", "''")
        return f"'{escaped}'"
    if _OTHER_TYPE.fullmatch(text) or not is_text(Scalar("", Span(1, 1, 1, 1), text)):
        return _double_quoted(text)
    return text


def _double_quoted(text: str) -> str:
    quoted = json.dumps(text, ensure_ascii=False)
    return _NEEDS_ESCAPE.sub(lambda match: f"\\U{ord(match[0]):08X}", quoted)


def _block(data: str, indent: int) -> str:
    text = without_marks(data)
    indentation_indicator = "2" if text[0] in " \n" else ""
    lines = [f"|{indentation_indicator}{_chomping_indicator(text)}"]
    for line in text_of(data).split("\n"):
        lines.append(" " * indent + line if without_marks(line) else "")
    if text.endswith("\n"):
        lines.pop()
    return "\n".join(lines)


def _chomping_indicator(text: str) -> str:
    if text == "\n" or text.endswith("\n\n"):
        return "+"
    if text.endswith("\n"):
        return ""
    return "-"
