"""Parsing of broker, controller and ZooKeeper property files into settings."""

import re

from kafkalint.core.errors import LimitExceeded, UnreadableError
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.interpreters.jinja.templates import is_template, unsupported_syntax_line
from kafkalint.interpreters.jinja.variables import Variables
from kafkalint.interpreters.property_files.file import (
    SED_MARK,
    PropertyFile,
    explicit,
    has_placeholder_in_key,
)
from kafkalint.interpreters.server_files.templates import read_template
from kafkalint.syntax import properties
from kafkalint.syntax.properties import Property
from kafkalint.syntax.text import Text
from kafkalint.workspace.access import Workspace

MAX_LENGTH = 50_000
"""Maximum characters without comments; ten times the longest file observed."""
_TEMPLATES = regex(r"(?i)(?:^|/)templates/|\.(?:j2|jinja2?|tmpl|tpl|template|gotmpl)$")
"""Names of templates: in any other file, a tag within a comment is part of the comment."""
_COMMENTS = regex(r"(?:^|(?<=[\r\n]))[ \t\f]*[#!][^\r\n]*")


def read_settings(
    text: Text, workspace: Workspace, variables: Variables | None = None
) -> PropertyFile:
    """Parse a property file or template into settings, by default with its role's variables.

    Raises SyntaxProblem if Java would reject the file, LimitExceeded if it is implausibly
    long, and UnreadableError if its template language is unsupported.
    """
    properties.check_byte_order_mark(text)  # rendering preserves a byte order mark
    if len(text.content) > MAX_LENGTH and len(_COMMENTS.sub("", text.content)) > MAX_LENGTH:
        message = phrase("limit.length", limit=MAX_LENGTH)
        raise LimitExceeded(message, path=text.path)
    if line := unsupported_syntax_line(text.content):
        message = phrase("template.unsupported-language")
        raise UnreadableError(message, path=text.path, line=text.line + line - 1)
    if SED_MARK in text.content:
        text = _with_sed_marks_open(text)
    template = text
    if variables is None and _TEMPLATES.search(text.path) is None:
        template = text._replace(content=_COMMENTS.sub("#", text.content))
    file = PropertyFile(text.path, text.origin(1, 1, 1, 1), is_template(template.content))
    entries = (
        read_template(template, workspace, file, variables)
        if file.is_rendered
        else _plain(text, file)
    )
    if entries:
        file.anchor = entries[0].origin.plain
    return file


def _plain(text: Text, file: PropertyFile) -> list[Property]:
    entries = properties.read(text)
    for entry in entries:
        if has_placeholder_in_key(entry):
            file.record_placeholder(entry.line, entry.key)
        else:
            value = explicit(entry)
            before = file.settings.get(entry.key)
            if before is not None:
                file.replaced[entry.key] = (*file.replaced.get(entry.key, ()), before)
            file.settings[entry.key] = value
    return entries


def _with_sed_marks_open(text: Text) -> Text:
    """Uncomment lines such as `#init#broker.id=#init#`, as an init script would.

    Their values remain unknown, because the script may not exist.
    """
    marked = rf"(?m)^([ \t]*){SED_MARK}([\w.][^\r\n]*)"
    return text._replace(content=re.sub(marked, rf"\1      \2{SED_MARK}", text.content))
