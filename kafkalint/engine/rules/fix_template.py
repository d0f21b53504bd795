"""The `fix` of a problem: instructions, and the changes that `fixes` writes into the files."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from copy import copy
from dataclasses import dataclass
from functools import cache
from typing import Literal, NamedTuple

from kafkalint.advice.compose_commands import command_for, compose_command
from kafkalint.advice.listener_migration import secure_alternative
from kafkalint.checks.listeners.repairs import loopback_ports
from kafkalint.core import shell_words
from kafkalint.core.package_data import read_data
from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.core.visible import visible
from kafkalint.engine.expression import Expression, Template
from kafkalint.engine.expression.expression import reset_budget
from kafkalint.engine.expression.tree import Environment
from kafkalint.engine.rules import rule_file
from kafkalint.engine.rules.rule_file import Field
from kafkalint.engine.settings_syntax import (
    format_settings,
    fragile_defaults,
    mentions_setting,
    node_with_fragile_defaults,
    omitted_dependency_key,
    with_dependency_key,
    with_variable_names,
)
from kafkalint.knowledge import charts, platforms
from kafkalint.model import Cluster, Entity, Listener, Node, RelatedService, Topic, platform_of
from kafkalint.model.facts import once
from kafkalint.model.facts.listeners.container_ports import exposure
from kafkalint.model.facts.nodes import (
    broker_count,
    chart_name,
    chart_of,
    has_zookeeper_brokers,
    helm_release_of,
    operator_of,
    process_of,
)
from kafkalint.model.facts.orchestrators import lacks_node_pools
from kafkalint.model.facts.topics import topic_setting
from kafkalint.syntax import checked_yaml

type FixTarget = Literal[
    "set",  # a setting of a process
    "override",  # a topic's own setting
    "service",  # an attribute of a container
    "argument",  # an argument of a resource
    "alert",  # an alert on a signal
]
"""What a rule's fix changes: a key of its `fix:`."""

type Addition = Literal["cluster", "listener", "value"]
"""What a pull request adds, or a value that only the files of a running cluster have.

Nothing depends on it yet, so its fix needs no migration.
"""

CHANGES: tuple[FixTarget, ...] = ("set", "override", "service", "argument")
"""The targets that map keys to their new values."""
_LISTS: dict[FixTarget, str] = {"alert": "alert", "set": "unset"}
"""The keys of `fix:` that only list names, by their target."""

_TOOLS = {
    "terraform": "terraform",
    "terraform-json": "terraform",
    "cloudformation": "cloudformation",
    "pulumi": "pulumi",
}
_MODULE_CALL = "terraform-module"
PRODUCTION = "production"
"""The tag of a variant for the environments in which all requirements apply."""
WITH_SECURE_LISTENER = "with-secure-listener"
"""The tag of a variant for listeners whose clients can move to one that is already secure."""
DEVELOPMENT = "development"
"""The tag of a variant for that environment."""
LOCAL_CLIENTS = "local-clients"
"""The tag of a variant for published listeners whose clients are all on the same machine."""
BETWEEN_NODES = "between-nodes"
"""The tag of a variant for listeners that no client uses."""
_CHARTS = (charts.BITNAMI, charts.CONFLUENT)
_WITHOUT_POOLS = "without-node-pools"
PLATFORM_TAGS = frozenset(
    {
        *platforms.names(),
        *_TOOLS.values(),
        *_CHARTS,
        "zookeeper",
        _MODULE_CALL,
        _WITHOUT_POOLS,
        PRODUCTION,
        DEVELOPMENT,
        WITH_SECURE_LISTENER,
        LOCAL_CLIENTS,
        BETWEEN_NODES,
    }
)
RELEASE_BOUND = regex(r"<(\d{1,4}(?:\.\d{1,4}){0,2})")
"""A tag such as "<24", for the releases of a chart or an operator before that one."""

ASSIGNMENT = "assignment"
"""The variable of a `short` text that holds the change in the syntax of the user's file."""


class RequestedChange(NamedTuple):
    """A requested change of one key; `old` is the list element that `new` replaces.

    For the target "alert", `key` is the signal that needs an alert.
    """

    target: FixTarget
    key: str
    new: str | None  # None removes it
    old: str = ""


class _Pattern(NamedTuple):
    """An entry before its expressions are filled in."""

    target: FixTarget
    key: Template
    new: Template | None
    old: Template | None = None


@dataclass(frozen=True)
class Paragraph:
    """A text followed by Kafka settings and a block of code, shown only if `when` holds."""

    text: Template
    settings: Template
    code: Template
    when: Expression | None = None

    def subjects(self, scopes: Sequence[Environment]) -> Sequence[Environment]:
        """Return the scopes to which it may apply: an unknown must not hide a warning."""
        return _possible_subjects(self.when, scopes)

    def render(self, scopes: Sequence[Environment]) -> str:
        """Return the text and its block, or "" if it applies to no subject."""
        if not (scopes := self.subjects(scopes)):
            return ""
        return _joined(self.text.render(scopes).strip(), self.block(scopes))

    def block(self, scopes: Sequence[Environment]) -> str:
        """Return the indented settings and code of the first subject."""
        scope = scopes[0]
        if lines := _known_lines(self.settings, scope):
            lines = format_settings(lines, scope["cluster"], _node_of(scope))
        lines += with_dependency_key(_known_lines(self.code, scope), scope["cluster"])
        return _indented(lines)


@dataclass(frozen=True)
class ShortLine:
    """One wording of the fix in a line, used if `when` may hold.

    Attributes:
        entries: The changes that it shows: its own, or else those of the fix.
    """

    text: Template
    entries: tuple[_Pattern, ...] = ()
    has_own_entries: bool = False
    when: Expression | None = None

    def applies(self, scopes: Sequence[Environment]) -> bool:
        """Return whether its condition may hold for one of the subjects."""
        return any(_possible_subjects(self.when, [scope]) for scope in scopes)

    def changes(self, scope: Environment) -> tuple[RequestedChange, ...]:
        """Return the changes that it shows for one subject."""
        return _filled_entries(self.entries, scope)


class FixTemplate:
    """The fix of a problem on one platform.

    Args:
        variant: The platform's variant. It inherits every key of `general` that it omits, except
            that a variant with `settings` or `code` replaces both, and `code` is never inherited.
            A variant with its own summary does not inherit `short`.
        general: The `fix` field.

    Attributes:
        templates: The fields that contain a template.
        conditions: The fields that contain a boolean expression.
        is_direct: Whether it is the result of `for_addition`, which omits the migration.

    Raises:
        FileError: If a template or condition is invalid.
    """

    def __init__(self, variant: Field, general: Field, language: str) -> None:
        self.templates: list[Field] = []
        self.conditions: list[Field] = []
        self._variant = variant
        self._general = general
        self._language = language
        self.effect = self._field("effect").text
        self.is_unsafe = self._field("unsafe").text == "true"
        self.commands = tuple(map(self._template, self._field("command")))
        self._harm = self._template(self._field("harm"))
        self.entries = tuple(self._patterns(self._field))
        self.stages = tuple(map(self._paragraph, self._field("stages")))
        self._notes = tuple(map(self._paragraph, self._field("note")))
        summary = variant if variant.text else self._field("summary")
        conditional = [entry for entry in summary if entry["when"]]
        self._special_summaries = tuple(map(self._paragraph, conditional))
        usual_summary = next((entry for entry in summary if entry.text), summary)
        self._head = Paragraph(
            self._template(usual_summary),
            self._template(variant["settings"] if variant["code"] else self._field("settings")),
            self._template(variant["code"]),
        )
        has_summary = variant.text or variant["summary"]
        short = variant["short"] if has_summary else self._field("short")
        self._short_lines = tuple(map(self._short_line, short))
        self.is_direct = False
        self._new: Template | None = None
        if self._field("new"):
            uses_summary = has_summary and not variant["new"]
            self._new = self._head.text if uses_summary else self._template(self._field("new"))

    def for_addition(self, addition: Addition) -> FixTemplate:
        """Return the fix without migration steps: its `new` text, or for a value its summary."""
        if self._new is None and addition != "value":
            return self
        direct = copy(self)
        direct.is_direct = True
        direct._short_lines = ()
        if self._new is None:
            return direct
        direct._special_summaries = ()
        direct._head = Paragraph(self._new, self._head.settings, self._head.code)
        if addition == "listener":
            # The configuration is for the whole cluster, whose other listeners have clients.
            direct._head = Paragraph(self._new, Template(""), Template(""))
        return direct

    @property
    def is_text(self) -> bool:
        """Whether it has neither changes nor commands."""
        return not (self.entries or self.commands)

    @property
    def raw_summary(self) -> str:
        """The opening sentence without a condition, with its placeholders."""
        return self._head.text.text

    @property
    def shows_configuration(self) -> bool:
        """Whether its text states the change in the syntax of the platform."""
        head = self._head
        return bool(head.settings.text or head.code.text) or self._variant is not self._general

    def _field(self, key: str) -> Field:
        return self._variant[key] or self._general[key]

    def _template(self, field: Field) -> Template:
        self.templates.append(field)
        return field.template(language=self._language)

    def _paragraph(self, field: Field) -> Paragraph:
        self.conditions.extend(field["when"])
        return Paragraph(
            self._template(field if field.text else field["text"]),
            self._template(field["settings"]),
            self._template(field["code"]),
            field["when"].expression() if field["when"] else None,
        )

    def _short_line(self, field: Field) -> ShortLine:
        self.conditions.extend(field["when"])
        when = field["when"].expression() if field["when"] else None
        text = self._template(field if field.text else field["text"])
        if not _shows_assignment(text):
            return ShortLine(text, when=when)
        line_patterns = tuple(self._patterns(field.__getitem__))
        return ShortLine(text, line_patterns or self.entries, bool(line_patterns), when)

    def _patterns(self, field_of: Callable[[str], Field]) -> Iterator[_Pattern]:
        for target in CHANGES:
            for _, value in field_of(target).items():
                key = self._template(value.key)
                if not isinstance(value.value, dict):
                    yield _Pattern(target, key, self._template(value))
                for _, new in value.items():
                    yield _Pattern(target, key, self._template(new), self._template(new.key))
        for target, name in _LISTS.items():
            for field in field_of(name):
                yield _Pattern(target, self._template(field), None)

    def is_staged(self, scopes: Sequence[Environment]) -> bool:
        """Return whether the final state must not be written in one step for these subjects."""
        return any(stage.subjects(scopes) for stage in self.stages)

    def has_block(self, scopes: Sequence[Environment]) -> bool:
        """Return whether its instructions for these subjects contain settings or code."""
        for paragraph in (self._head, *self.stages, *self._notes):
            subjects = paragraph.subjects(scopes)
            if subjects and paragraph.block(subjects):
                return True
        return False

    def summary(self, scopes: Sequence[Environment]) -> str:
        """Return the opening sentence for the subjects of a finding; "" if there is no fix."""
        if not self.raw_summary:
            return ""
        fitting = (summary for summary in self._special_summaries if summary.subjects(scopes))
        template = next(fitting, self._head).text
        text = _spelled_for_node(template.render(scopes).strip(), scopes)
        return text if text.endswith((".", ":")) or "\n" in text else f"{text}."

    def render(self, scopes: Sequence[Environment], remark: str = "") -> str:
        """Return the instructions: the final configuration, then the migration, then notes.

        `remark` is a sentence that accompanies the opening one.
        """
        cluster = scopes[0]["cluster"]
        if self.is_direct:
            summary = self.summary(scopes)
            summary = _with_remark(summary, self._dependency_remark(summary, scopes))
            text = _joined(summary, self._head.block(scopes))
            return self._with_image_defaults(text, cluster)
        stages = [text for stage in self.stages if (text := stage.render(scopes))]
        key = "staged" if stages else self._effect_on(cluster, scopes)
        effect = _effects()[key][self._language] if key else ""
        effect = effect.format(
            platform=platform_of(cluster).full_title, compose=_compose_command(scopes)
        )
        summary = self.summary(scopes)
        notes = [note.render(scopes) for note in self._notes]
        dependency = self._dependency_remark(_joined(summary, *stages, *notes), scopes)
        summary = _with_remark(_with_remark(summary, remark), dependency)
        block = self._head.block(scopes)
        text = _joined(
            *((summary, block, effect) if block else (f"{summary} {effect}".rstrip(),)),
            *(f"{number}. {stage}" for number, stage in enumerate(stages, 1)),
            *notes,
        )
        return self._with_image_defaults(text, cluster)

    def _dependency_remark(self, advice: str, scopes: Sequence[Environment]) -> str:
        """Return the sentence with the key under which the chart values in `advice` belong."""
        key = _dependency_key(advice, scopes)
        remark: str = _effects()["dependency"][self._language]
        return remark.format(key=key) if key else ""

    def _with_image_defaults(self, advice: str, cluster: Cluster) -> str:
        """Add the image's settings to advice that would make the image discard them."""
        note = image_defaults_note(cluster, self._language)
        if not note:
            return advice
        paragraphs = (self._head, *self.stages, *self._notes)
        shows_settings = any(paragraph.settings.text for paragraph in paragraphs)
        if shows_settings or self._changes_settings or mentions_setting(advice):
            return _joined(advice, note)
        return advice

    @property
    def _changes_settings(self) -> bool:
        """Whether it changes a node's settings in one step, which its short line may lead to."""
        has_entries = any(entry.target == "set" for entry in self.entries)
        return has_entries or bool(self._head.settings.text and not self.stages)

    def short_line(self, scopes: Sequence[Environment]) -> ShortLine | None:
        """Return the first `short` line that applies."""
        return next((line for line in self._short_lines if line.applies(scopes)), None)

    def short(self, scopes: Sequence[Environment], assignment: str = "") -> str:
        """Return the fix as an instruction: the first `short` line that applies, or the summary.

        `assignment` spells the changes of `short_line`. Without it, lines that need it are skipped.
        """
        text = self._short_text(scopes, assignment).rstrip(".:")
        if not text:
            return ""
        text += "."
        if key := _dependency_key(text, scopes):
            text = _effects()["dependency-short"][self._language].format(fix=text, key=key)
        if node_with_fragile_defaults(scopes[0]["cluster"]) is None:
            return text
        if self._changes_settings or mentions_setting(text):
            with_warning: str = _effects()["image-defaults-short"][self._language]
            return with_warning.format(fix=text)
        return text

    def _short_text(self, scopes: Sequence[Environment], assignment: str) -> str:
        for line in self._short_lines:
            is_complete = assignment or not _shows_assignment(line.text)
            if is_complete and line.applies(scopes):
                text = line.text.render([{**scope, ASSIGNMENT: assignment} for scope in scopes])
                return text if _shows_assignment(line.text) else _spelled_for_node(text, scopes)
        return " ".join(self.summary(scopes).split())

    def warning(self, scopes: Sequence[Environment]) -> str:
        """Return the notes, except those that only spell out the settings."""
        return _joined(*(note.render(scopes) for note in self._notes if not note.settings.text))

    def _effect_on(self, cluster: Cluster, scopes: Sequence[Environment]) -> str:
        """Return a key of `effects.yaml`: platforms restart brokers, and commands need none."""
        if self.effect not in ("restart", "rolling-restart"):
            return self.effect
        if platform_of(cluster).hides_settings:
            return ""  # Its users see no brokers.
        if cluster.platform != "compose" and all(map(self._changes_only_topic, scopes)):
            return ""
        if self.effect == "restart" and _is_about_related_service(cluster, scopes):
            return "compose-restart" if cluster.platform == "compose" else "restart"
        return self._restart_of_brokers(cluster)

    def _restart_of_brokers(self, cluster: Cluster) -> str:
        is_single = broker_count(cluster).or_else(0) == 1
        effect = "restart" if is_single else self.effect
        if cluster.platform == "compose":
            return f"compose-{effect}"
        if self.entries and effect == self.effect:
            is_only_topics = cluster.platform == "kafka" and not cluster.nodes
            if cluster.running is not None or is_only_topics:
                return ""
            if cluster.managed is not None or platform_of(cluster).rolls_brokers:
                return "managed-restart"
        return effect

    def _changes_only_topic(self, scope: Environment) -> bool:
        """Return whether the subject is a declared topic that sets all the keys that change."""
        topic = scope.get("topic")
        if not isinstance(topic, Topic) or topic.kind != "declared":
            return False
        topic_keys = {"replication.factor", *topic.settings}
        for change in self.changes(scope):
            if change.key in topic_keys:
                continue
            if str(topic_setting(topic, change.key).or_else("")) != change.new:
                return False
        return True

    def changes(self, environment: Environment) -> tuple[RequestedChange, ...]:
        """Return the changes for one subject, omitting those with an empty or unknown value."""
        return _filled_entries(self.entries, environment)

    def commands_for(self, environment: Environment) -> tuple[str, ...]:
        """Return the commands for one subject of a running cluster, with values shell-quoted.

        Commands with an unknown value are omitted. A template that is a single expression supplies
        whole commands, one per line, which must already be quoted.
        """
        lines: list[str] = []
        for command in self.commands:
            text = _text(command, environment)
            if text and any(isinstance(piece, str) and piece for piece in command.pieces):
                lines.append(_quoted(command, environment))
            else:
                lines += text.splitlines()
        return tuple(lines)

    def harm_for(self, environment: Environment) -> str:
        """Return the name of the harm that the commands for one subject can do, or ""."""
        return _text(self._harm, environment)


@cache
def _effects() -> checked_yaml.Mapping:
    return rule_file.parse_packaged(read_data("schemas", "data", "effects.yaml").decode())


def image_defaults_note(cluster: Cluster, language: str = "en") -> str:
    """Return the settings to add with a node's first variable, as a paragraph; usually ""."""
    node = node_with_fragile_defaults(cluster)
    if node is None:
        return ""
    settings = [f"{key}={value}" for key, value in fragile_defaults(node).items()]
    block = _indented(format_settings(settings, cluster, node))
    return _joined(_effects()["image-defaults"][language], block)


def _indented(lines: Iterable[str]) -> str:
    return "\n".join(f"    {visible(line)}" for line in lines)


def _node_of(scope: Environment) -> Node | None:
    owners = (getattr(value, "node", value) for value in scope.values())
    return next((owner for owner in owners if isinstance(owner, Node)), None)


def _spelled_for_node(advice: str, scopes: Sequence[Environment]) -> str:
    node = _node_of(scopes[0])
    return with_variable_names(advice, node) if node else advice


def _dependency_key(advice: str, scopes: Sequence[Environment]) -> str:
    cluster = scopes[0]["cluster"]
    release = helm_release_of(cluster)
    if release is None or any(subject is release for subject in scopes[0].values()):
        return ""  # Advice about a misplaced or renamed value is relative to that value's line.
    prose = (line for line in advice.splitlines() if not line.startswith(" "))
    return visible(omitted_dependency_key(" ".join(prose), cluster))


def _with_remark(summary: str, remark: str) -> str:
    if not summary or not remark:
        return summary
    is_open = summary.endswith(":") or "\n" in summary
    return f"{remark} {summary}" if is_open else f"{summary} {remark}"


def _joined(*paragraphs: str) -> str:
    return "\n\n".join(filter(None, paragraphs))


def _known_lines(template: Template, scope: Environment) -> list[str]:
    """Return the non-empty lines of a block, or none if one of its values is not known."""
    return [line for line in _text(template, scope).split("\n") if line.strip()]


def _possible_subjects(
    condition: Expression | None, scopes: Sequence[Environment]
) -> Sequence[Environment]:
    if condition is None:
        return scopes
    for scope in scopes:
        reset_budget(scope)
    return [scope for scope in scopes if condition.run(scope) is not False]


def _shows_assignment(text: Template) -> bool:
    return any(expression.text == ASSIGNMENT for expression, _ in text.expressions)


def _filled_entries(
    patterns: Iterable[_Pattern], scope: Environment
) -> tuple[RequestedChange, ...]:
    entries: list[RequestedChange] = []
    for pattern in patterns:
        if entry := _fill(pattern, scope):
            entries += [entry._replace(key=key.strip()) for key in entry.key.split(",")]
    return tuple(dict.fromkeys(entries))


def _fill(pattern: _Pattern, environment: Environment) -> RequestedChange | None:
    key = _text(pattern.key, environment)
    if not key or pattern.new is None:
        return RequestedChange(pattern.target, key, None) if key else None
    new = _text(pattern.new, environment)
    old = _text(pattern.old, environment) if pattern.old else ""
    if not new or (pattern.old is not None and not old):
        return None
    return RequestedChange(pattern.target, key, new, old)


def _text(template: Template, environment: Environment) -> str:
    """Render a template, or return "" if one of its values is absent or unknown."""
    for expression, _ in template.expressions:
        reset_budget(environment)
        result = expression.run(environment)
        if result is None or (type(result) is Value and not result.is_known):
            return ""
    return template.render([environment]).strip()


def _quoted(command: Template, environment: Environment) -> str:
    """Render a command with its values quoted for the shell."""
    texts = []
    for piece in command.pieces:
        if isinstance(piece, str):
            texts.append(piece)
        else:
            texts.append(shell_words.quote(piece(environment)))
    return "".join(texts)


@once
def platform_tags(cluster: Cluster) -> frozenset[str]:
    """Return the cluster's platform, family, provisioning tool and chart.

    A running cluster also has "live", and a self-managed one in ZooKeeper mode "zookeeper".
    The call of a remote module also has "terraform-module", and a Strimzi cluster whose `Kafka`
    resource defines the brokers "without-node-pools".
    """
    platform = platform_of(cluster)
    live = "live" if cluster.running else None
    mode = "zookeeper" if has_zookeeper_brokers(cluster) and not cluster.managed else None
    reader = cluster.source.outputs.tool if cluster.source.outputs else cluster.source.reader
    module_call = _MODULE_CALL if cluster.module else None
    names = (platform.name, platform.family, _TOOLS.get(reader), module_call, live, mode)
    pools = _WITHOUT_POOLS if lacks_node_pools(cluster) else None
    return frozenset(filter(None, (*names, pools, chart_name(cluster))))


def has_tag(cluster: Cluster, tag: str) -> bool:
    """Return whether a cluster has a platform tag, or meets a `RELEASE_BOUND`.

    Of a range of releases, the newest counts, because that is the one which gets installed.
    """
    bound = RELEASE_BOUND.fullmatch(tag)
    if bound is None:
        return tag in platform_tags(cluster)
    if chart := chart_of(cluster):
        return chart.newest < charts.parts(bound[1])
    operator = operator_of(cluster)
    return operator is not None and operator.is_before(bound[1])


def are_between_nodes(scopes: Sequence[Environment]) -> bool:
    """Return whether the subjects of a finding are all listeners that no client uses."""
    subjects = [scope.get("listener") for scope in scopes]
    return all(isinstance(subject, Listener) and subject.is_client.is_false for subject in subjects)


def have_local_clients(scopes: Sequence[Environment]) -> bool:
    """Return whether each subject is a published listener that other machines cannot use."""
    subjects = [scope.get("listener") for scope in scopes]
    return bool(subjects) and all(map(_is_published_needlessly, subjects))


def _is_published_needlessly(subject: object) -> bool:
    if not isinstance(subject, Listener) or exposure(subject).or_else(None) != "public":
        return False
    return loopback_ports(subject).is_known


def has_secure_alternatives(scopes: Sequence[Environment]) -> bool:
    """Return whether each subject is a listener with a `secure_alternative`."""
    subjects = [scope.get("listener") for scope in scopes]
    return bool(subjects) and all(
        isinstance(subject, Listener) and secure_alternative(subject) for subject in subjects
    )


def parse_selector(selector: str) -> list[frozenset[str]]:
    """Parse "msk terraform, strimzi" into alternatives, each with the tags that it requires."""
    return [frozenset(alternative.split()) for alternative in selector.split(",")]


def _is_about_related_service(cluster: Cluster, scopes: Sequence[Environment]) -> bool:
    subjects = (subject for subject in scopes[0].values() if isinstance(subject, Entity))
    return any(isinstance(process_of(subject, cluster), RelatedService) for subject in subjects)


def _compose_command(scopes: Sequence[Environment]) -> str:
    """Return the command for the services that a finding is about, or else for its cluster."""
    subjects = (subject for scope in scopes for subject in scope.values())
    processes = [subject for subject in subjects if isinstance(subject, Node | RelatedService)]
    return command_for(processes) if processes else compose_command(scopes[0]["cluster"])
