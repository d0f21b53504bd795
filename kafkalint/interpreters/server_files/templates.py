"""The settings of a property file that is a template."""

from kafkalint.core.errors import UnreadableError
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Provenance, Value, absent
from kafkalint.interpreters.jinja.role_variables import RoleVariables
from kafkalint.interpreters.jinja.templates import render
from kafkalint.interpreters.jinja.variables import Variables
from kafkalint.interpreters.property_files.file import PropertyFile, has_placeholder_in_key
from kafkalint.syntax.properties import Property
from kafkalint.syntax.text import Text
from kafkalint.workspace.access import Workspace

_NAMED_TEMPLATE = regex(r"\.(?:j2|jinja2?|te?mpl(?:ate)?|tpl|gotmpl)\Z|(?:^|/)templates/")
# Conventional variable names in Ansible roles; a property file does not state its Kafka version.
_VERSIONS = ("kafka_version", "apache_kafka_version", "kafka_release", "kafka_pkg_version")
_NUMBERS = regex(r"v?(\d\.\d{1,2}(?:\.\d{1,2}){0,2})")


def read_template(
    text: Text, workspace: Workspace, file: PropertyFile, variables: Variables | None
) -> list[Property]:
    """Return the entries of a template and store their settings in `file`.

    Values that depend on rendering become unknown. Raises SyntaxProblem if Java would reject
    any output, and UnreadableError if an Ansible task overrides the delimiters.
    """
    is_certainly_template = variables is not None or _NAMED_TEMPLATE.search(text.path)
    if variables is None:
        variables = role = RoleVariables(text.path, workspace)
        if role.has_other_delimiters:
            message = phrase("template.other-delimiters")
            raise UnreadableError(
                phrase("template.check-rendered", problem=message), path=text.path
            )
        role.run_tasks()
        file.unit = role.unit
        file.played_for = role.played_for
    template = render(text, variables, may_be_plain=not is_certainly_template)
    file.included = tuple(dict.fromkeys(template.included))
    file.notices = tuple(template.notices)
    file.switched_off = template.switched_off
    file.release = _release(variables)
    if template.adds_lines:
        origin = template.adds_lines
        name = "the template" if origin.path == text.path else origin.path
        file.incomplete_reason = phrase("template.include", line=origin.line, source=name)
        file.is_open = True
    lines = text.content.split("\n")
    entries = []
    for setting in template.settings:
        entry = setting.entry
        if entry.origin.path == text.path:
            entries.append(entry)
            if span := entry.origin.span:
                first = span.line - text.line
                last = span.end_line - text.line
                file.source_lines[entry.key] = tuple(lines[first : last + 1])
        if has_placeholder_in_key(entry):
            file.record_placeholder(entry.line, entry.key)
        elif setting.is_generated:
            file.doubt(entry.key, phrase("template.generated-value"), entry)
        elif setting.is_certain:
            file.write(entry.key, setting.value)
        else:
            file.set_conditionally(entry.key, setting.value)
    if isinstance(variables, RoleVariables):
        file.passed_variables = variables.left_to_hosts(" ".join(map(file.text, file.settings)))
    return entries


def _release(variables: Variables) -> Value[str]:
    """Return the Kafka release that the Ansible variables specify."""
    for name in _VERSIONS:
        resolved = variables.resolve(f"{{{{ {name} }}}}")
        numbers = _NUMBERS.fullmatch(resolved.data) if resolved else None
        if resolved is not None and numbers:
            return Value(numbers[1], resolved.origins, Provenance.SUPPLIED)
    return absent()
