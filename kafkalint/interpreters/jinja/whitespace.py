"""The options with which Ansible removes whitespace around the tags of a template.

Ansible: TemplateOverrides and the `template` action of ansible-core 2.19.
"""

from dataclasses import dataclass, fields, replace

_HEADER = "#jinja2:"
_HEADER_BOOLEANS = {"True": True, "1": True, "False": False, "0": False}
"""The values of a header are Python literals."""


@dataclass(frozen=True)
class Whitespace:
    """Jinja's options with Ansible's defaults. An option is None if it is unknown.

    Attributes:
        trim_blocks: Whether the line break after a statement or comment is removed.
        lstrip_blocks: Whether the indentation before one is removed.
        keep_trailing_newline: Whether an included template keeps its last line break.
    """

    trim_blocks: bool | None = True
    lstrip_blocks: bool | None = False
    keep_trailing_newline: bool | None = False

    def with_header(self, content: str) -> Whitespace:
        """Apply a template's first line, such as `#jinja2: trim_blocks: False`."""
        if not content.startswith(_HEADER):
            return self
        line, _, _ = content.removeprefix(_HEADER).partition("\n")
        names = {field.name for field in fields(self)}
        overrides = {}
        for pair in line.split(","):
            name, _, literal = map(str.strip, pair.partition(":"))
            if name in names:
                overrides[name] = _HEADER_BOOLEANS.get(literal)
        return replace(self, **overrides)


ANSIBLE_DEFAULTS = Whitespace()
UNKNOWN_OPTIONS = Whitespace(None, None, None)
