"""A rule file: the subjects that it applies to, how it checks them, and its problem types.

A built-in rule is parsed on demand: the keys that its evaluation needs when there is a cluster
to check, and the rest when it finds a problem. Its check is imported when it applies.
"""

import copy
import re
from functools import cached_property
from typing import Any, Literal, NamedTuple

from kafkalint import __version__, checks
from kafkalint.core.closed_sets import find_member
from kafkalint.core.environments import ENVIRONMENT_CHOICES, ENVIRONMENTS, EnvironmentChoice
from kafkalint.core.errors import FileError
from kafkalint.core.visible import visible
from kafkalint.engine import requirements
from kafkalint.engine.expression import Expression
from kafkalint.engine.rules import rule_file
from kafkalint.engine.rules.problem_type import (
    IMPACTS,
    SEVERITIES,
    Impact,
    ProblemType,
    Severities,
    Severity,
    severities,
)
from kafkalint.engine.rules.rule_file import Field
from kafkalint.engine.rules.selection import Selection, Selectors
from kafkalint.syntax import checked_yaml

LANGUAGES = ("en", "ko")
SECURITY_GROUPS = frozenset({"encryption", "authentication", "authorization"})


class Example(NamedTuple):
    """A deployment in a rule file, with the verdict "good", "bad" or "undecided".

    Attributes:
        files: The content of each file. A `finding:` comment precedes each expected finding.
        check: The file to audit, or "" for all.
        finds: The logical locations of the expected findings in a running cluster.
        by_hand: The reason why no edit fixes it, if none does.
    """

    verdict: str
    files: dict[str, str]
    check: str = ""
    environment: EnvironmentChoice = "production"
    kafka_version: str = ""
    name: str = ""
    finds: tuple[str, ...] = ()
    by_hand: str = ""
    upgrade_to: str = ""


class Rule:
    """A rule file. Expressions are compiled on first use.

    Built-in rules are shared by all audits of a process, so never modify a rule.

    Attributes:
        group: The name of its directory.
        text: The content of the file.
        selection: The user's choice of rules, which decides the codes that it reports and
            their severities. See `with_selection`.
    """

    def __init__(self, path: str, group: str, text: str, built_in: bool = True) -> None:
        """Take the content `text` of the file `path`. Raises FileError for a custom rule."""
        self.path = path
        self.group = group
        self.built_in = built_in
        self.text = text
        stem = path.rpartition("/")[2].removesuffix(".yaml")
        self.id = stem if built_in else rule_file.text(self._head, "id")
        self.selection = Selection(pedantic=True)
        # By code, language and configured severity, so that all selections can share them.
        self._problems: dict[tuple[str, str, str], ProblemType] = {}

    def __repr__(self) -> str:
        return f"Rule({self.id})"

    @cached_property
    def _head(self) -> checked_yaml.Mapping:
        return rule_file.head(self.text) if self.built_in else self.prose

    @cached_property
    def kind(self) -> str:
        """The kind of subject, from `for`."""
        return rule_file.text(self._head, "for")

    @cached_property
    def impact(self) -> Impact:
        """The default impact of its problems."""
        return find_member(rule_file.text(self._head, "impact"), IMPACTS) or "upkeep"

    @property
    def severity(self) -> Severities:
        """The default severities of its problems; one that the user sets applies everywhere."""
        by_environment = self._declared_severity
        if word := self.configured_severity(self.id):
            by_environment = dict.fromkeys(ENVIRONMENTS, SEVERITIES[word])
        if minimum := self.minimum_severity(self.id):
            return {
                name: max(minimum, by_environment.get(name) or minimum) for name in ENVIRONMENTS
            }
        return by_environment

    @cached_property
    def _declared_severity(self) -> Severities:
        return severities(self._field("severity"))

    @cached_property
    def has_variable_severity(self) -> bool:
        """Whether a problem can have other severities than the default ones."""
        return "escalate" in self._head or "check" in self._head

    @cached_property
    def yields_to(self) -> tuple[str, ...]:
        """The ids of rules whose findings replace its own."""
        return rule_file.texts(self._head, "yields-to")

    @cached_property
    def yields_unless(self) -> Expression | None:
        """The condition under which `yields_to` does not apply to a subject, if any."""
        field = self._field("yields-unless")
        return field.expression() if field else None

    @property
    def is_about_release(self) -> bool:
        """Whether its findings are defects of a Kafka release, which an upgrade can inherit."""
        return "about-release" in self._head

    def release_rules_preferred_to(self, code: str) -> tuple[str, ...]:
        """Return `yields_to` for the mildest code of a rule about releases, otherwise nothing."""
        if self.is_about_release and code in self.codes[:1]:
            return self.yields_to
        return ()

    @cached_property
    def is_about_files(self) -> bool:
        """Whether only a deployment's files can show that the rule passes."""
        return "about-files" in self._head

    @cached_property
    def anonymous_access(self) -> str:
        """When its findings mean that anyone can connect: "if-external", "if-serious" or ""."""
        return self._field("anonymous-access").text

    @property
    def advises_deploying(self) -> bool:
        """Whether its fix is to deploy the files as they are."""
        return bool(self._field("advises-deploying"))

    @cached_property
    def permits(self) -> Expression | None:
        """The list of unsafe things that a subject allows, which a baseline records."""
        field = self._field("permits")
        return field.expression() if field else None

    def _field(self, key: str) -> Field:
        return Field(self._head, self.error)[key]

    def selectors(self, code: str = "", violated: tuple[str, ...] = ()) -> Selectors:
        """Return the names of a finding with a problem code that violates these requirements."""
        return Selectors(f"{self.id}/{code or self.id}", self.id, self.group, violated)

    @property
    def is_pedantic(self) -> bool:
        """Whether the whole rule only runs on request. A default rule can have pedantic codes."""
        # Searching the text first keeps most rules unparsed until there is a cluster to check.
        return "pedantic" in self.text and "pedantic" in self._head

    @property
    def tier(self) -> Literal["default", "pedantic"]:
        """The tier, as lists and pages show it."""
        return "pedantic" if self.is_pedantic else "default"

    @property
    def is_selected(self) -> bool:
        """Whether the selection includes any of its findings."""
        if self.selection.names_code_of(self.id):
            if any(map(self.reports, self.codes)):
                return True
        elif self.selection.includes(self.selectors(), self.is_pedantic):
            return True
        return any(
            self.selection.includes(self.selectors("", (requirement.id,)), is_pedantic=False)
            for requirement in requirements.of_rule(self.id)
        )

    def reports(self, code: str, violated: tuple[str, ...] = ()) -> bool:
        """Return whether the selection includes a finding that violates these requirements."""
        names = self.selectors(code, violated)
        return self.selection.includes(names, self.problem(code).is_pedantic)

    def with_selection(self, selection: Selection) -> Rule:
        """Return a copy that follows the user's selection, and shares the compiled parts."""
        selected = copy.copy(self)
        selected.selection = selection
        return selected

    def configured_severity(self, code: str, violated: tuple[str, ...] = ()) -> str:
        """Return the user's severity for a finding as a key of `SEVERITIES`; "" without one."""
        if not self.selection.severities:
            return ""
        return self.selection.severity(self.selectors(code, violated))

    def minimum_severity(self, code: str, violated: tuple[str, ...] = ()) -> Severity | None:
        """Return the severity to which a repository under a policy raises a finding, or None."""
        if not self.selection.minimums:
            return None
        return SEVERITIES.get(self.selection.minimum(self.selectors(code, violated)))

    @property
    def codes(self) -> tuple[str, ...]:
        """Its problem codes. A rule with `require` has one, which is its id."""
        return tuple(self._body["problems"]) if "check" in self._head else (self.id,)

    def problem(self, code: str = "", language: str = "en") -> ProblemType:
        """Return the problem type for a code; without a code, the rule's own texts and severity.

        Raises:
            KeyError: If the rule file does not define the code.
        """
        code = code or self.id
        key = code, language, self.configured_severity(code)
        if key not in self._problems:
            self._problems[key] = self.parse_problem(code, language)
        return self._problems[key]

    def parse_problem(self, code: str, language: str, is_lenient: bool = False) -> ProblemType:
        """Return a problem type that is not cached. For `is_lenient`, see `Field`."""
        body = self._body
        root: checked_yaml.Path = ()
        if language != "en":
            body = rule_file.translated(body, self.prose.get(language))
            root = (language,)
        overrides = {} if code == self.id else body["problems"][code]
        if word := self.configured_severity(code):
            overrides = {**overrides, "severity": word, "escalate": []}
        return ProblemType(
            code,
            language,
            Field(overrides, self.error, (*root, "problems", code), is_lenient),
            Field(body, self.error, root, is_lenient),
        )

    @cached_property
    def variable(self) -> str:
        """The name of the subject in expressions."""
        return self.kind.replace("-", "_")

    @property
    def written_in(self) -> str:
        """The path of a custom rule, or "" for a built-in one."""
        return "" if self.built_in else visible(self.path)

    @cached_property
    def is_preview(self) -> bool:
        """Whether it is new in this minor version, and therefore fails no check yet."""
        return rule_file.text(self._head, "since") == __version__.rpartition(".")[0]

    @cached_property
    def title(self) -> str:
        """The English title."""
        return rule_file.text(self._head, "title") or self.problem().title

    @cached_property
    def when(self) -> Expression | None:
        """The condition under which it applies, if any."""
        return self._field("when").expression() if "when" in self._head else None

    @cached_property
    def require(self) -> Expression:
        """The condition that a subject of a simple rule must meet."""
        return self._field("require").expression()

    @cached_property
    def check(self) -> checks.Check[Any] | None:
        """The check that finds its problems, or None for a rule with `require`."""
        field = self._field("check")
        check = checks.find(field.text) if field else None
        if field and check is None:
            raise field.error(f"unknown check '{field.text}'")
        return check

    @property
    def _body(self) -> checked_yaml.Mapping:
        return rule_file.body(self.text) if self.built_in else self.prose

    @cached_property
    def prose(self) -> checked_yaml.Mapping:
        """The whole file as plain mappings, lists and texts."""
        return (
            rule_file.parse_packaged(self.text)
            if self.built_in
            else checked_yaml.load_mapping(self.path, self.text)
        )

    @property
    def why(self) -> str:
        """The consequence of violating it, in English; "" if a custom rule omits it."""
        return self.problem().why

    @property
    def guide(self) -> str:
        """The section of the guide that asks for it, "" where none does."""
        return rule_file.text(self._head, "guide")

    @property
    def references(self) -> tuple[str, ...]:
        """Links to documentation."""
        return rule_file.texts(self._body, "references")

    @property
    def peers(self) -> tuple[str, ...]:
        """Ids of the same check elsewhere: "strimzi/…"."""
        return rule_file.texts(self.prose, "peers")

    @cached_property
    def examples(self) -> tuple[Example, ...]:
        """The deployments that test it."""
        return tuple(_example(entry) for entry in rule_file.entries(self.prose, "examples"))

    def mentions(self, setting: str) -> bool:
        """Return whether the rule file contains a setting outside its examples."""
        text = rule_file.without_keys(self.text, ("examples:",))
        return re.search(rf"(?<![A-Za-z\d.]){re.escape(setting)}(?!\.?\w)", text) is not None

    def error(
        self, path: checked_yaml.Path, message: str, start: int = 0, end: int = 0
    ) -> FileError:
        """Return an error that points at offsets in the value at `path` of the rule file."""
        return checked_yaml.error(self.path, self.text, path, message, start, end)


_FILE_NAMES = {
    "compose": "compose.yml",
    "swarm": "stack.yml",
    "strimzi": "kafka.yaml",
    "kubernetes": "manifest.yaml",
    "helm": "values.yaml",
}
_VERDICTS = ("good", "bad", "undecided")


def _example(entry: checked_yaml.Mapping) -> Example:
    verdict = next(word for word in _VERDICTS if word in entry)
    kind = str(entry[verdict])
    files = entry.get("files")
    texts = (
        {name: str(text) for name, text in files.items()}
        if isinstance(files, dict)
        else {_FILE_NAMES.get(kind, kind): rule_file.text(entry, "text")}
    )
    return Example(
        verdict,
        texts,
        rule_file.text(entry, "check"),
        find_member(rule_file.text(entry, "environment"), ENVIRONMENT_CHOICES) or "production",
        rule_file.text(entry, "kafka-version"),
        rule_file.text(entry, "name"),
        rule_file.texts(entry, "finds"),
        rule_file.text(entry, "by-hand"),
        rule_file.text(entry, "upgrade-to"),
    )
