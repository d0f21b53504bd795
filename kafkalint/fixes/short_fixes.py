"""The change of a one-line fix, spelled with the key and syntax of the user's file.

Unlike an edit, it is not verified: it follows from the rule and the origins of the present value.
"""

import posixpath
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from kafkalint.core.phrases import NO_REASON, Reason, phrase, verbatim
from kafkalint.core.regex import regex
from kafkalint.core.sentences import code_span, overriding_input
from kafkalint.core.values import HIDDEN, Origin, Value
from kafkalint.engine.findings import Finding
from kafkalint.engine.rules.fix_template import platform_tags
from kafkalint.engine.settings_syntax import OVERRIDE, settings_syntax
from kafkalint.fixes.changes import REPLICAS, Change, Process, resolve_entries
from kafkalint.fixes.editing import argument_edits, hcl_edits
from kafkalint.fixes.editing.source_text import SourceText
from kafkalint.fixes.editing.written_entry import LITERAL, TextRange, WrittenEntry, text_ranges
from kafkalint.fixes.review import discards_image_defaults, guesses
from kafkalint.knowledge.module_inputs import module_inputs
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.model import Cluster, Node, Topic

_MAX_SUBJECTS = 20
"""The subjects of a finding share one location, so a few show what has to change there."""
_MAX_ASSIGNMENTS = 2
_YAML_ENTRY = WrittenEntry(
    around="", name_quote="", name="NAME", separator=": ", quote="", value="x"
)
_PARAMETER_ENTRY = _YAML_ENTRY._replace(separator="=")
_REFERENCE = regex(r"(?:\$\{|\{\{ *)([\w.]+)(?:\}| *\}\})")
"""A variable of Terraform, CloudFormation, Compose or Ansible."""
_LEADING_NAME = regex(r"""["']?([A-Za-z_][\w.-]*)["']?[ \t]*(?:=|:(?!\S))""")
_PARAMETER = "Parameters."
"""The start of the logical location of a CloudFormation parameter."""
_ARGUMENT_STYLES = {"cloudformation": "PascalCase", "pulumi": "camelCase"}


@dataclass(frozen=True)
class _Assignment:
    """A key with its new value; `location` is another file, or the field to add it to."""

    text: Reason
    location: str = ""


class Speller:
    """Spells the changes of short fixes, given the audited texts by path."""

    def __init__(self, texts: Mapping[str, str]) -> None:
        self._texts = texts
        self._sources: dict[str, SourceText] = {}

    def assignment(self, finding: Finding) -> Reason:
        """Return the unredacted change, such as "`KAFKA_NUM_PARTITIONS: 3`", or NO_REASON."""
        wanted = _distinct_changes(finding)
        spelled = [self._spell(change, finding) for change in wanted]
        assignments = [assignment for assignment in spelled if assignment is not None]
        if not assignments or len(assignments) < len(wanted):
            return NO_REASON
        locations = {assignment.location for assignment in assignments}
        if len(locations) > 1:
            return NO_REASON
        text, *second = dict.fromkeys(assignment.text for assignment in assignments)
        if second:
            text = phrase("list.complete", names=text, last=second[0])
        if location := locations.pop():
            return phrase("fix.assignment-in", assignment=text, location=location)
        return text

    def supplier(self, finding: Finding) -> Reason:
        """Return the input that supplies the offending value, unredacted, or NO_REASON.

        An example is "`in_sync` in prod/main.tf:3".
        """
        origin = finding.origin
        source = origin.source
        is_primary = source[:2] == finding.locations[0][:2]
        if is_primary and not origin.inputs and not origin.uses:
            return NO_REASON
        if finding.problem.is_about_key or (not origin.inputs and origin in _anchors(finding)):
            return NO_REASON  # The value at this location is not what has to change.
        name = self._input_name(source)
        if is_primary and not origin.inputs and origin.logical.endswith(name):
            return NO_REASON  # The advice already has this key, as in a map of settings.
        location = f"{source.path}:{source.line}"
        if not name:
            return verbatim(location)
        return phrase("fix.input", name=code_span(name), location=location)

    def _spell(self, change: Change, finding: Finding) -> _Assignment | None:
        new = change.new
        if new is None or "\n" in new or HIDDEN in new or is_sensitive(change.key):
            return None
        if change.target == "argument":
            return None if change.old else self._argument(change.key, new, finding)
        owner = _owner(change, finding)
        if owner is None:
            return None
        replaced = self._replaced_setting(owner, change.key, new, _reference_point(finding))
        return replaced or self._added_setting(owner, change.key, new)

    def _replaced_setting(
        self, owner: Process | Topic, key: str, new: str, shown: Origin
    ) -> _Assignment | None:
        """Rewrite the entry that supplies the present value, which may be a variable's."""
        present = owner.settings.get(key)
        if isinstance(owner, Topic) and key == REPLICAS:
            present = owner.replicas.map(str)
        if present is None or not present.is_known:
            return None
        if present.is_default:
            chart_value = overriding_input(present.reason)
            return _Assignment(_like(_YAML_ENTRY, chart_value, new)) if chart_value else None
        if isinstance(owner, Node) and key in owner.command_line_keys:
            return None
        if present.origins and present.origins[0].inputs:
            return self._supplied_setting(owner, key, present, new, shown)
        return self._written_setting(owner, key, present, new, shown)

    def _supplied_setting(
        self, owner: Process | Topic, key: str, present: Value[str], new: str, shown: Origin
    ) -> _Assignment:
        """Change a setting through its input, so that other users of its line are not affected."""
        use = present.origins[0]
        result = _code(f"{key}={new}")
        entry = self._entries([use]).get(use)
        if entry is not None and _is_spelling_of(entry.name, key):
            result = _like(entry, entry.name, new)
        if _sets_other_keys(use.source, key, owner.settings):
            name = self._input_label(use.source, shown)
            return _Assignment(phrase("fix.separate-input", assignment=result, input=name))
        return self._changed_input(use.source, present.data, new, result, shown)

    def _written_setting(
        self, owner: Process | Topic, key: str, present: Value[str], new: str, shown: Origin
    ) -> _Assignment | None:
        entries = self._entries(present.origins)
        for origin, entry in entries.items():
            if entry.lacks_quotes(new):
                return _Assignment(phrase("fix.quoted", assignment=_code(f'{entry.name}: "{new}"')))
            is_source = entry.value.strip().lower() == present.data.lower()
            if is_source and not _sets_other_keys(origin, key, owner.settings):
                return self._rewritten(entry, new, origin, shown)
        for entry in entries.values():
            if not _is_spelling_of(entry.name, key):
                continue
            text = _like(entry, entry.name, new)
            # No file has the value of this variable: the user supplies it.
            if reference := _REFERENCE.fullmatch(entry.value):
                text = phrase("fix.through-input", assignment=text, input=_code(reference[1]))
            return _Assignment(text)
        return None

    def _changed_input(
        self, source: Origin, present: str, new: str, result: Reason, shown: Origin
    ) -> _Assignment:
        """Rewrite an input, or state the `result` to reach if the value is computed from it."""
        entry = self._entries([source]).get(source)
        if entry is not None and entry.lacks_quotes(new):
            return _Assignment(phrase("fix.quoted", assignment=_code(f'{entry.name}: "{new}"')))
        if entry is not None and entry.name == "ParameterValue":  # Its name is another member.
            entry = _PARAMETER_ENTRY._replace(name=self._input_name(source), value=entry.value)
        if entry is not None and entry.value.strip().lower() == present.lower():
            return self._rewritten(entry, new, source, shown)
        name = self._input_label(source, shown)
        return _Assignment(phrase("fix.through-input", assignment=result, input=name))

    def _input_label(self, source: Origin, shown: Origin) -> Reason:
        """Return the name of an input, with its file unless that is the one of `shown`."""
        name = self._input_name(source)
        if not name:
            return verbatim(f"{source.path}:{source.line}")
        if source.path == shown.path:
            return _code(name)
        return phrase("fix.input", name=code_span(name), location=source.path)

    def _input_name(self, source: Origin) -> str:
        """Return the name of the variable, parameter or key at a location, or ""."""
        if source.logical.startswith(_PARAMETER):
            return source.logical.removeprefix(_PARAMETER)
        name = ""
        for text_range in text_ranges([source], self._source):
            # The location of a chart value or an Ansible variable is only that of its value.
            match = _LEADING_NAME.fullmatch(text_range.before.strip(" \t-"))
            if match := match or _LEADING_NAME.match(text_range.content):
                name = match[1]
        if name == "default":
            return self._terraform_variable(source) or name
        return name

    def _added_setting(self, owner: Process | Topic, key: str, new: str) -> _Assignment | None:
        """Spell a setting as the platform expects it."""
        if isinstance(owner, Topic):
            return None if key == REPLICAS else _Assignment(_code(f"{key}={new}"))
        if not isinstance(owner, Node):
            return _Assignment(_code(f"{key}={new}"))
        syntax = settings_syntax([key], owner.cluster, owner)
        name = syntax.names[key]
        field = syntax.field and code_span(syntax.field)
        if syntax.form == OVERRIDE or owner.cluster.module:
            return _Assignment(_code(syntax.line(key, new)), field)
        if syntax.field == "environment":
            return _Assignment(_like(self._variable_style(owner), name, new))
        if syntax.form.startswith("{key}: "):
            style = _YAML_ENTRY._replace(name=key)
            return _Assignment(_like(style, name, new), field)
        return _Assignment(_code(f"{name}={new}"), field)

    def _variable_style(self, node: Node) -> WrittenEntry:
        if node.container is None:
            return _YAML_ENTRY
        for variable in node.container.variables:
            for entry in self._entries(variable.value.origins[:1]).values():
                if entry.name == variable.name:
                    return entry
        return _YAML_ENTRY

    def _argument(self, key: str, new: str, finding: Finding) -> _Assignment | None:
        """Rewrite a resource's argument, or the variable or module input that supplies it."""
        cluster = finding.source_cluster
        path = module_inputs(cluster.module.address).arguments.get(key) if cluster.module else key
        parent, _, name = (path or key).rpartition(".")
        shown = _reference_point(finding)
        for value in argument_edits.explicit_values(cluster):
            if assignment := self._replaced_argument(name, value, new, shown):
                return assignment
        if not cluster.module:
            return _added_argument(name, new, cluster)
        if not path:
            return None
        return _Assignment(_terraform_argument(name, new), code_span(parent) if parent else "")

    def _replaced_argument(
        self, name: str, present: Value[object], new: str, shown: Origin
    ) -> _Assignment | None:
        """Rewrite the entry that supplies a value, if that is the value of the argument `name`."""
        entries = self._entries(present.origins)
        if not any(_is_spelling_of(entry.name, name) for entry in entries.values()):
            return None
        present_text = str(present.known_part)
        use = present.origins[0]
        argument = entries.get(use)
        if use.inputs and argument is not None and _is_spelling_of(argument.name, name):
            result = _literal_argument(argument, new)
            return self._changed_input(use.source, present_text, new, result, shown)

        literals = [origin for origin in entries if argument_edits.is_literal(entries[origin])]
        if len(literals) != 1:
            return None
        origin = literals[0]
        entry = entries[origin]
        is_source = entry.value.lower() == present_text.lower()
        if is_source or _is_spelling_of(entry.name, name):
            return self._rewritten(entry, new, origin, shown)
        return None

    def _rewritten(
        self, entry: WrittenEntry, new: str, origin: Origin, shown: Origin
    ) -> _Assignment:
        text = _like(entry, entry.name, new)
        directory, name = posixpath.split(origin.path)
        path = name if directory == posixpath.dirname(shown.path) else origin.path
        if entry.name.lower() != "default":
            return _Assignment(text, "" if origin.path == shown.path else path)
        location = f"{path}:{origin.line}"
        if variable := self._terraform_variable(origin):
            location = f"variable {code_span(variable)} ({location})"
        return _Assignment(text, location)

    def _terraform_variable(self, origin: Origin) -> str:
        """Return the name of the variable whose block contains a location, or ""."""
        source = self._source(origin.path)
        if source is None or origin.span is None or not origin.path.endswith((".tf", ".tofu")):
            return ""
        start, _ = source.offsets(origin.span)
        for block in hcl_edits.parse(source).of_type("variable"):
            if block.labels and block.start <= start < block.body_end:
                return block.labels[0]
        return ""

    def _entries(self, origins: Iterable[Origin]) -> dict[Origin, WrittenEntry]:
        """Return the one-line entries at the origins that show the name of their value."""
        entries = {}
        for origin in origins:
            if origin.is_generated:
                continue
            for text_range in text_ranges([origin], self._source):
                entry = text_range.entry or _entry_of_value(text_range)
                # A Kubernetes variable has its name on another line.
                if entry is not None and entry.name != "value":
                    entries[origin] = entry
        return entries

    def _source(self, path: str) -> SourceText | None:
        if path not in self._sources and path in self._texts:
            self._sources[path] = SourceText(path, self._texts[path].encode(errors="replace"))
        return self._sources.get(path)


def _distinct_changes(finding: Finding) -> Sequence[Change]:
    """Return one change for each key, or none if a short fix cannot show them all."""
    line = finding.fix_template.short_line(finding.subjects)
    if line is None or not line.entries:
        return ()
    sample = finding._replace(subjects=finding.subjects[:_MAX_SUBJECTS])
    by_key: dict[tuple[str, str], Change] = {}
    entries = resolve_entries(sample, line.changes)
    path = finding.locations[0].path
    for change in sorted(entries, key=lambda change: change.anchor.path != path):
        if by_key.setdefault((change.key, change.old), change).new != change.new:
            return ()
    wanted = list(by_key.values())
    if len(wanted) > _MAX_ASSIGNMENTS:
        return ()
    if any(discards_image_defaults(change, finding.source_cluster) for change in wanted):
        return ()
    # A line with changes of its own states their precondition.
    if not line.has_own_entries and any(guesses(finding, wanted)):
        return ()
    return wanted


def _reference_point(finding: Finding) -> Origin:
    """Return the location whose file an assignment need not name: that of the value's use."""
    return finding.origin if finding.origin.inputs else finding.locations[0]


def _anchors(finding: Finding) -> list[Origin]:
    """Return the locations that stand in for what its subjects, nodes or cluster lack."""
    cluster = finding.source_cluster
    subjects = finding.entities(finding.rule.kind)
    return [entity.anchor for entity in (cluster, *cluster.nodes, *subjects[:_MAX_SUBJECTS])]


def _owner(change: Change, finding: Finding) -> Process | Topic | None:
    cluster = finding.source_cluster
    candidates: Iterable[Process | Topic] = ()
    if change.target == "topic":
        candidates = (scope[finding.rule.variable] for scope in finding.subjects)
    elif change.target == "set":
        candidates = (*cluster.nodes, *cluster.related_services)
    for candidate in candidates:
        if candidate.anchor == change.anchor and candidate.name == change.name:
            return candidate
    return None


def _entry_of_value(value: TextRange) -> WrittenEntry | None:
    """Return the entry on a line if the range is only its value, as for an Ansible variable."""
    key_length = len(value.before.lstrip(" \t-"))
    entry = value._replace(start=value.start - key_length).entry
    if entry is not None and entry.value == value.content.strip("\"'"):
        return entry
    return None


def _sets_other_keys(origin: Origin, key: str, settings: Mapping[str, Value[str]]) -> bool:
    """Return whether an entry also supplies a setting that must not get the same value."""
    others = []
    for name, value in settings.items():
        positions = {location[:2] for used in value.origins for location in used.chain}
        if name != key and origin[:2] in positions:
            others.append(name)
    if key.endswith(REPLICAS):
        return not all(name.endswith(REPLICAS) for name in others)
    return bool(others)


def _is_spelling_of(name: str, key: str) -> bool:
    """Return whether a name ends with the key, ignoring case and separators."""
    return _letters(name).endswith(_letters(key))


def _letters(name: str) -> str:
    return "".join(filter(str.isalnum, name)).lower()


def _code(text: str) -> Reason:
    return verbatim(code_span(text))


def _like(entry: WrittenEntry, name: str, value: str) -> Reason:
    """Return an assignment in the style of an entry, without its alignment."""
    return _code(" ".join(next(entry._replace(around="").like(name, value)).split()))


def _added_argument(name: str, new: str, cluster: Cluster) -> _Assignment | None:
    tags = platform_tags(cluster)
    for tool, style in _ARGUMENT_STYLES.items():
        if tool in tags:
            return _Assignment(_code(f"{'.'.join(argument_edits.path_like(style, [name]))}: {new}"))
    if "terraform" not in tags:
        return None
    return _Assignment(_terraform_argument(name, new))


def _literal_argument(argument: WrittenEntry, value: str) -> Reason:
    """Return an argument with a literal value in place of its expression."""
    if "=" in argument.separator:
        return _terraform_argument(argument.name, value)
    return _like(argument, argument.name, value)


def _terraform_argument(name: str, value: str) -> Reason:
    literal = value if LITERAL.fullmatch(value) else f'"{value}"'
    return _code(f"{name} = {literal}")
