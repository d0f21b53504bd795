"""Removal of secrets and control characters from reports.

A known secret is masked wherever it occurs, unless it is a number, kafkalint's own wording, or a
word or name that the files also have in public. Their context would give those away, so they are
hidden only where a message quotes the sensitive value or its key.
Messages also lose what `_remainders` withholds; the lines of a diff do not, so that it applies.
"""

import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import is_dataclass, replace
from functools import cache, cached_property, partial
from itertools import groupby
from operator import itemgetter
from typing import Any

from kafkalint.core.notices import Notice
from kafkalint.core.phrases import Reason
from kafkalint.core.quoting import split_value
from kafkalint.core.record import Record
from kafkalint.core.regex import regex
from kafkalint.core.values import HIDDEN, MASK, Origin, Span, Value, all_origins
from kafkalint.core.visible import visible
from kafkalint.engine.findings import ComparisonDetails, Environment, Finding
from kafkalint.engine.report import Report, UndecidedRule
from kafkalint.engine.requirements import Assessment, Checklist
from kafkalint.knowledge import jaas
from kafkalint.knowledge.secrets import lines as secret_lines
from kafkalint.knowledge.secrets.detection import (
    CREDENTIALS,
    URL_PASSWORD,
    is_distinct,
    random_words,
    resembles_sensitive,
)
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.knowledge.secrets.own_wording import WORD, is_own_word, is_own_wording
from kafkalint.knowledge.secrets.places import SecretPlaces
from kafkalint.model import Cluster, Container, Node, RelatedService, Topic, Variable
from kafkalint.reporters import _remainders
from kafkalint.syntax.crd_schemas import without_schemas
from kafkalint.syntax.text import split_lines

_KEY = regex(r'(?<![\w.-])([\w.-]{1,200})( {1,9}= {0,9}|=|: ?|\\?": ?)')
_VALUE = regex(r""""[^"\n]*"|'[^'\n]*'|[^\s"']\S*""")
_REFERENCE = regex(
    r"""["']?(?:[‹…]|\?\}|\{\{|\{\w+\}|<[^<>]*>|%\w+%|%\{|\.\.\.|/[\w.-]+/|(?:var|local|data)\."""
    r"|\${1,2}(?:[{(‹]|(?:[A-Z\d_]++|[a-z_]++)\b)|VALUE\Z)"
)
_EXTERNAL = r"\$\{(?:\w{1,200}(?::?\?)?|(?:file|directory|env):[\w./:-]{1,400})\}"
_ASSIGNED_REFERENCE = regex(
    r"""(?:\A[ \t-]{0,80}|(?<=[,\[{]) ?)(?P<around>["']?)[\w.-]{1,200}(?: ?= ?|: {1,80})"""
    rf"""(?P<quote>["']?)(?:{_EXTERNAL}|[\w.]{{1,200}}LoginModule required"""
    rf"""(?: username="[\w-]{{1,80}}"| [\w-]{{1,80}}="{_EXTERNAL}"){{1,40}};)"""
    r"""(?P=quote)(?P=around)(?:\Z|(?<=["'])(?=,| ?[\]}]))"""
)
"""An entry whose whole secret is a variable without a default, or comes from a config provider."""
_OF_HIDDEN_KEY = regex(rf"({HIDDEN}[\w.-]{{0,200}}+=)[^\s‹]\S*")
_NOT_LINE_BREAK = regex(r"[^\r\n]")
_MASKED = regex(f"{MASK}+")
_WORD = regex(r"\w{4,}")
_SHORT_WORD = regex(r"(?!\d+\Z)[^\W_]{3,11}")
_JOINED = regex(r"\w[\w-]{3,}")
_PIECE = regex(r"""[^\s"',;{}\[\]\\]{3,}""")
_SEPARATOR = regex(r"[:=]\s*")
_COMMAND = regex(r"\bkafka-[a-z-]{1,40}\.sh .*")
_PASTED = regex(r"(?m)^([ \t]*+(?:\$ )?)kafka-[a-z-]{1,40}\.sh .*")
"""A line that is a command."""
_EXCERPT = regex(r"(?m)^ {4}.*(?=\n +\^)")
_PROMPT = regex(r"\s*+(?:→ )?\$ ")
_NOTHING = r"\A(?!)"  # never matches; anchored to fail fast
_SHORTEST_KEY = 64  # characters of an encoded key, where its path should be
_LONGEST = 10_000  # characters of a message


CLASS = regex(r"(?:[a-z]\w*\.)+[A-Z]\w*;?")
_PATH = regex(r"\.{0,2}(?:/[a-z\d_.-]+)+/?")
_NAME_AND_VALUE = regex(r"([\w.-]++)[\s:=]+(.+)")
_ENCODED = regex(r"[A-Za-z0-9+/]{40,}")
_NAMING_KEYS = (
    "listeners",
    "advertised.listeners",
    "controller.quorum.voters",
    "zookeeper.connect",
    "super.users",
)
"""The settings with the names of listeners, hosts and users."""
_LEAVES = frozenset({str, bool, int, type(None), Origin, Reason})
"""Common field types that need no search for sensitive values."""


class Redaction:
    """Redacts the secrets of model entities, and applies the replacements in `others`.

    `content` returns the text of a loaded file. `contents` has the text of all files that a message
    may quote: it may quote too little of a URL or a key for the secret to be recognizable.
    The values of the entities that come from `places` are marked as sensitive.
    """

    def __init__(
        self,
        entities: Iterable[Record],
        others: Mapping[str, str],
        content: Callable[[str], str | None] = lambda path: None,
        contents: Sequence[str] = (),
        places: Collection[Origin] = (),
    ) -> None:
        self._content = content
        self._contents = contents
        self.hide = cache(self._hide)  # the same text recurs across findings and formats
        self.source = cache(self._masked_source)
        self._line = cache(self._lone_line)
        self._lines_of: dict[str, list[tuple[str, str]]] = {}
        self._fragments: dict[str, list[str]] = {}
        self._url_passwords = _url_password_pattern(contents)

        self._is_secret = SecretPlaces(places).is_secret
        self._records: list[Record] = []
        sensitive_values = []
        for item in records_and_secrets(entities, self._is_secret):
            if isinstance(item, Value):
                item.sensitive = True  # in place, as every record that shares it must hide it
                sensitive_values.append(item)
            else:
                self._records.append(item)
        self._spans = _spans_by_path([*places, *all_origins(sensitive_values)])

        supplied = _supplied_replacements(others)
        self._names = {
            text: name
            for text, name in supplied.items()
            if name != HIDDEN and not is_own_wording(text)
        }
        self._supplied = _any_of(self._names)
        names = "\n".join(_printed_names(self._records))
        secrets = set(_secret_texts_of(contents, sensitive_values))
        secrets = {secret for secret in secrets if not self._is_public_name(secret, names)}
        replacements = supplied | dict.fromkeys(secrets, HIDDEN)
        self._replacements = {
            text: replacement
            for text, replacement in replacements.items()
            if not is_own_wording(text)
        }
        # Supplied values are replaced first, also within a secret, which must still match then.
        for secret in self._replacements.keys() - self._names:
            self._replacements[self._named(secret)] = HIDDEN
        self._secrets = _any_of(self._replacements)
        self._words = self._private_words(others, sensitive_values)
        self._withheld = _remainders.replacements(self._records, names, self._without_recognized)
        self._remainders = _any_of(self._withheld)

        for record in self._records:
            if isinstance(record, Cluster):  # rules still need the other records' names
                self._hide_name(record)

    def _is_public_name(self, secret: str, names: str) -> bool:
        """Return whether a secret is part of a name, and also written where it is no secret.

        A name that a variable makes of a secret is written nowhere else, and stays hidden.
        """
        return secret in names and secret in self._public_text

    def _private_words(
        self, others: Mapping[str, str], values: Iterable[Value[object]]
    ) -> set[str]:
        """Return the secrets that are ordinary words and occur nowhere else, in lower case."""
        texts = [text for text, replacement in others.items() if replacement == HIDDEN]
        texts += [text for value in values for text in secret_texts(value.known_part)]
        items = {item.strip().lower() for text in texts for item in text.split(",")}
        words = {item for item in items if _SHORT_WORD.fullmatch(item) and not is_own_word(item)}
        return words and words.difference(WORD.findall(self._public_text.lower()))

    @cached_property
    def _public_text(self) -> str:
        """The paths and the contents of the clusters' files, without the places of secrets."""
        clusters = (record for record in self._records if isinstance(record, Cluster))
        paths = {path for cluster in clusters for path in cluster.files}
        texts = []
        for path in paths:
            text = self._content(path) or ""
            texts += [path, self._masked_places(path, text, text)]
        return "\n".join(texts)

    def _hide_name(self, record: Record) -> None:
        """Redact secrets in a record's name and ID."""
        for field in ("name", "id"):
            text = vars(record).get(field)
            if isinstance(text, str) and (self._words or self._secrets.search(text)):
                # In place, so that no reference to the record can still show the secret.
                object.__setattr__(record, field, self._without_secrets(text))

    def _without_secrets(self, text: str) -> str:
        """Replace the known secrets that are distinguishable from the rest of a report."""
        shown = self._secrets.sub(lambda match: self._replacements[match[0]], self._named(text))
        if not self._words:
            return shown
        return WORD.sub(lambda word: HIDDEN if word[0].lower() in self._words else word[0], shown)

    def _named(self, text: str) -> str:
        """Replace user-supplied values with their variable names.

        This comes first: a file could declare a secret that overlaps the beginning of such a value.
        """
        return self._supplied.sub(lambda match: self._names[match[0]], text)

    def _without_recognized(self, text: str) -> str:
        """Redact known secrets, values of sensitive keys and credentials."""
        shown = self._url_passwords.sub(HIDDEN, self._without_secrets(text))
        shown = _without_assigned(_OF_HIDDEN_KEY.sub(rf"\1{HIDDEN}", shown))
        shown = CREDENTIALS.sub(_hide_credential, shown)
        return secret_lines.COMMENT.sub(lambda comment: _without_random(comment[0]), shown)

    def _without_remainders(self, text: str) -> str:
        return self._remainders.sub(lambda match: self._withheld[match[0]], text)

    def _hide(self, text: str) -> str:
        """Redact secrets, and the parts of settings' values that a message must not quote."""
        return _with_whole_commands(text, self._without_remainders(self._without_recognized(text)))

    def _source_line(self, masked: str) -> str:
        """Return a masked line of a file as it is shown, which keeps its comment."""
        text = _MASKED.sub(HIDDEN, masked)
        return visible(_with_whole_commands(text, self._without_recognized(text)), keep="\n\t")

    def text(self, text: str) -> str:
        """Redact secrets and escape control characters in a message."""
        return visible(self.hide(text), keep="\n\t")

    def _prose(self, text: str) -> str:
        """Redact a person's text, which can repeat secrets that never reach the model."""
        return self._written_secrets.sub(HIDDEN, self.hide(text))

    @cached_property
    def _written_secrets(self) -> re.Pattern[str]:
        pieces = {
            part
            for lines in map(split_lines, self._contents)
            for number, start, end in secret_lines.find(lines)
            for secret in [lines[number][start:end].strip("\"', ")]
            for piece in _PIECE.findall(secret)
            for part in (secret, piece, piece.partition("=")[2])
        }
        distinct = filter(is_distinct, pieces)
        return _any_of(piece for piece in distinct if not is_own_wording(piece))

    def _sentence(self, text: str) -> str:
        """Redact and truncate a message, which may quote a very long command."""
        if len(text) > _LONGEST:
            text = self._url_passwords.sub(HIDDEN, self._without_secrets(text))
            text = self._without_remainders(text)[:_LONGEST] + "…"
        return self.text(text)

    def _evidence(self, text: Reason | str) -> Reason | str:
        if isinstance(text, Reason):
            return text.sanitized(self._sentence)
        return self._sentence(text)

    def line(self, path: str, text: str) -> str:
        """Redact an original or edited line of the file `path`, or a line of advice for ""."""
        rest = _ASSIGNED_REFERENCE.sub("", text)
        if rest != text and self._masked_line(path, rest) == rest:
            return text  # A diff with a masked line does not apply.
        return self._masked_line(path, text)

    def _masked_line(self, path: str, text: str) -> str:
        masked = self.source("", text)  # first, as a fragment may be a part of a secret's key
        for piece in self._secret_fragments(path):
            masked = masked.replace(piece, MASK * len(piece))
        return self._source_line(masked) if path else self.text(_MASKED.sub(HIDDEN, masked))

    def _lone_line(self, text: str) -> str:
        return self._source_line(self.source("", text))

    def _secret_fragments(self, path: str) -> list[str]:
        """Return the file's secret fragments that cannot be detected from their line alone."""
        if path not in self._fragments:
            pieces = {
                piece
                for line, shown in self._lines(path)
                if MASK in shown and self._line(line) != self._source_line(shown)
                for match in _MASKED.finditer(shown)
                for piece in _PIECE.findall(line[match.start() : match.end()])
            }
            self._fragments[path] = sorted(pieces, key=len, reverse=True)
        return self._fragments[path]

    def _masked_source(self, path: str, text: str) -> str:
        """Replace each secret character of a file with MASK and normalize line breaks."""
        masked = self._secrets.sub(lambda match: _masked(match[0]), text)
        return self._masked_places(path, text, masked)

    def _masked_places(self, path: str, text: str, masked: str) -> str:
        """Return `masked` with MASK at the places where `text` has a secret."""
        lines = split_lines(masked)
        original_lines = split_lines(text)  # a known secret may be a part of another one's key
        ranges = [*secret_lines.find(original_lines), *self._sensitive_ranges(path, lines)]
        for number, line_ranges in groupby(sorted(ranges), itemgetter(0)):
            line = lines[number]
            pieces = []
            position = 0
            for _, start, end in line_ranges:
                pieces += [line[position:start], MASK * (end - max(start, position))]
                position = max(position, end)
            lines[number] = "".join([*pieces, line[position:]])
        return "\n".join(lines)

    def _sensitive_ranges(self, path: str, lines: list[str]) -> Iterator[secret_lines.Place]:
        """Yield the line and columns of the model's sensitive values in a file."""
        for span in self._spans.get(path, ()):
            for number in range(span.line, min(span.end_line, len(lines)) + 1):
                start, end = _columns(span, number, lines[number - 1])
                if start < end:
                    yield number - 1, start, end

    def report(self, report: Report) -> Report:
        """Return the report with secrets redacted from all its parts."""
        for record in self._records:
            self._hide_name(record)
        return replace(
            report,
            hide=self.hide,
            hide_prose=self._prose,
            hide_line=cache(self.line),
            hide_finding=self._finding,
            is_secret=self._is_secret,
            findings=tuple([self._finding(finding) for finding in report.findings]),
            deselected=tuple(map(self._finding, report.deselected)),
            undecided=tuple([self._undecided(undecided) for undecided in report.undecided]),
            checklists={key: self._checklist(items) for key, items in report.checklists.items()},
            environments={key: self._environment(it) for key, it in report.environments.items()},
            notices=[self._notice(notice) for notice in report.notices],
            texts=_Sources(report.texts, self.source),
        )

    def _finding(self, finding: Finding) -> Finding:
        return finding._replace(
            locations=self._locations(finding.locations),
            subject=self._sentence(finding.subject),
            message=self._sentence(finding.message),
            fix=self._sentence(_COMMAND.sub(self._whole_command, finding.fix)),
            assignment=finding.assignment and finding.assignment.sanitized(self._sentence),
            supplier=finding.supplier and finding.supplier.sanitized(self._sentence),
            short_fix=self._sentence(finding.short_fix),
            suppressed=finding.suppressed and self._sentence(self._prose(finding.suppressed)),
            item=self._sentence(finding.item),
            comparison=self._comparison(finding.comparison),
            marks=tuple(map(self._sentence, finding.marks)),
            members=tuple(map(self._finding, finding.members)),
        )

    def _comparison(self, details: ComparisonDetails) -> ComparisonDetails:
        if not details.outcome:
            return details
        return replace(details, outcome=self._sentence(details.outcome))

    def _environment(self, environment: Environment) -> Environment:
        return environment._replace(reason=environment.reason.sanitized(self._sentence))

    def _whole_command(self, command: re.Match[str]) -> str:
        """Return a command intact or hide it entirely: partial redaction could break quoting."""
        is_whole = len(command[0]) < _LONGEST // 2 and self.hide(command[0]) == command[0]
        return command[0] if is_whole else HIDDEN

    def _checklist(self, checklist: Checklist) -> Checklist:
        return {name: self._assessment(assessment) for name, assessment in checklist.items()}

    def _assessment(self, assessment: Assessment) -> Assessment:
        values = dict(assessment.values)
        for name, value in values.items():
            if isinstance(value, tuple):
                values[name] = tuple(map(self._evidence, value))
            elif isinstance(value, str | Reason):
                values[name] = self._evidence(value)
        return replace(assessment, values=values)

    def _undecided(self, undecided: UndecidedRule) -> UndecidedRule:
        return undecided._replace(
            locations=self._locations(undecided.locations),
            subject=self._sentence(undecided.subject),
            reason=undecided.reason.sanitized(self._sentence),
        )

    def _locations(self, origins: Iterable[Origin]) -> tuple[Origin, ...]:
        return tuple(
            [
                origin._replace(
                    logical=self.hide(origin.logical),
                    address=origin.address and self.hide(origin.address),
                )
                for origin in origins
            ]
        )

    def _notice(self, notice: Notice) -> Notice:
        """Redact a notice, including words from secrets on the line that it refers to."""
        words = self._secret_words(notice.path, notice.line)
        quoted = [word for word in words if word in notice.message]
        if quoted:
            notice = notice.sanitized(partial(_quoted_words(quoted).sub, HIDDEN))
        is_read = self._content(notice.path) is not None  # else a variable may have named it
        path = notice.path if is_read else self._named(notice.path)
        deployment = notice.deployment if is_read else self._named(notice.deployment)
        return notice._replace(path=path, deployment=deployment).sanitized(self._sentence)

    def _secret_words(self, path: str, line_number: int) -> set[str]:
        if not line_number or line_number > len(self._lines(path)):
            return set()
        line, masked_line = self._lines(path)[line_number - 1]
        words: set[str] = set()
        for match in _MASKED.finditer(masked_line):
            secret = line[match.start() : match.end()]
            words.update(_WORD.findall(secret), _JOINED.findall(secret))
        return words

    def _lines(self, path: str) -> list[tuple[str, str]]:
        """Return the original and masked form of each line of a file."""
        if path not in self._lines_of:
            text = self._content(path) or ""
            shown = self.source(path, text).split("\n")
            self._lines_of[path] = list(zip(split_lines(text), shown, strict=True))
        return self._lines_of[path]


class _Sources(Mapping[str, str]):
    """File contents, masked lazily on access."""

    def __init__(self, texts: Mapping[str, str], source: Callable[[str, str], str]) -> None:
        self._texts = texts
        self._source = source

    def __getitem__(self, path: str) -> str:
        return self._source(path, self._texts[path])

    def __iter__(self) -> Iterator[str]:
        return iter(self._texts)

    def __len__(self) -> int:
        return len(self._texts)


def _printed_names(records: Iterable[Record]) -> Iterator[str]:
    """Yield the names of files, clusters, services, hosts, listeners, users and topics."""
    for record in records:
        if isinstance(record, Cluster | Node | RelatedService | Topic):
            yield record.name
        if isinstance(record, Cluster):
            yield from record.files
        elif isinstance(record, Container):
            yield from record.names
        elif isinstance(record, Node):
            values = (record.settings[key] for key in _NAMING_KEYS if key in record.settings)
            yield from (split_value(str(value.or_else(""))).quotable for value in values)


def _quoted_words(words: Sequence[str]) -> re.Pattern[str]:
    """Return a pattern for words of a secret; for kafkalint's own words, only as quotations."""
    own = _any_of(filter(is_own_wording, words))
    others = _any_of(word for word in words if not is_own_wording(word))
    return re.compile(rf"""{others.pattern}|(?<=["'*&!${{(])(?:{own.pattern})\b""")


def _with_whole_commands(text: str, shown: str) -> str:
    """Return `shown`, the redacted `text`, with each command whole or not at all.

    Hiding a part of a command could take a quote with it.
    """
    if shown == text:
        return text
    if prompt := _PROMPT.match(text):
        return f"{prompt[0]}{HIDDEN}"
    whole = {*text.split("\n")}
    return _PASTED.sub(lambda line: line[0] if line[0] in whole else line[1] + HIDDEN, shown)


def _url_password_pattern(contents: Iterable[str]) -> re.Pattern[str]:
    """Return a pattern for the literal passwords in the URLs of files, where "@" follows them."""
    passwords: set[str] = set()
    for text in contents:
        if "@" in text:
            passwords.update(URL_PASSWORD.findall(text))
    literals = "|".join(re.escape(text) for text in passwords if not _REFERENCE.match(text))
    return re.compile(f"(?:{literals})(?=@)" if literals else _NOTHING)


def _spans_by_path(origins: Iterable[Origin]) -> dict[str, list[Span]]:
    """Return where values are written, including the variables that supply them."""
    spans: dict[str, list[Span]] = {}
    for origin in origins:
        for location in (*origin.inputs, origin):
            if location.span is not None:
                spans.setdefault(location.path, []).append(location.span)
    return spans


def _supplied_replacements(supplied: Mapping[str, str]) -> dict[str, str]:
    """Extend the replacements of whole texts to their lines, which a message may quote alone."""
    replacements = {}
    for whole, replacement in supplied.items():
        texts = [*whole.splitlines(), whole]
        if replacement == HIDDEN:
            texts += _values(whole)
        for text in filter(is_distinct, texts):
            replacements[text] = replacement
    return replacements


def _secret_texts_of(contents: Iterable[str], values: Iterable[Value[object]]) -> Iterator[str]:
    """Yield the misplaced secrets of files, and the secrets of the model in all their forms."""
    for text in dict.fromkeys(contents):  # Repositories hold many copies.
        yield from filter(is_distinct, secret_lines.misplaced(without_schemas(text)))
    for value in values:
        for secret in secret_texts(value.known_part):
            for line in _with_lines(secret):
                yield from _printed_forms(line)


def _printed_forms(secret: str) -> Iterator[str]:
    """Yield the ways in which a message can spell a secret."""
    # Kafka changes the case of the names of listeners and of roles.
    for text in filter(is_distinct, (secret, secret.upper(), secret.lower())):
        yield text
        yield visible(text)
        yield " ".join(text.split())
        yield repr(text)[1:-1]


def _any_of(texts: Iterable[str]) -> re.Pattern[str]:
    """Return a pattern for the longest of the non-empty `texts`.

    `re` tries every alternative at every position, so they are grouped by their first character.
    """
    branches = []
    for first, group in groupby(sorted(filter(None, texts), reverse=True), itemgetter(0)):
        endings = "|".join(re.escape(text[1:]) for text in group)
        branches.append(f"{re.escape(first)}(?:{endings})")
    return re.compile("|".join(branches) or _NOTHING)


def _with_lines(secret: str) -> list[str]:
    """Return a secret and its lines, also without Base64 padding, as Kafka parses keys."""
    return [secret, *(form for line in secret.splitlines() for form in (line, line.rstrip("=")))]


def _values(properties: str) -> Iterator[str]:
    """Return the values in a secret that is a whole property file."""
    return (line.partition("=")[2].strip() for line in properties.splitlines())


def _without_assigned(text: str) -> str:
    """Redact values assigned to sensitive keys, keeping references to external secrets.

    The value of another key may start with such an assignment: `a=password=…`.
    """
    if "=" not in text and "_" not in text and '":' not in text:
        return text
    pieces = []
    position = 0
    for assignment in _KEY.finditer(text):
        key, separator = assignment.groups()
        if assignment.start() < position or not _assigns_secret(key, separator):
            continue
        value = _VALUE.match(text, assignment.end())
        if value and not _REFERENCE.match(value[0]) and not CLASS.fullmatch(value[0]):
            pieces += [text[position : assignment.end()], HIDDEN]
            position = value.end()
    return "".join([*pieces, text[position:]])


def _assigns_secret(key: str, separator: str) -> bool:
    is_variable = key.isupper() and "_" in key
    if separator.strip() == ":" and not is_variable:
        return False  # a colon in a sentence
    return is_sensitive(key) or resembles_sensitive(key)


def _without_random(text: str, shortest: int = 0) -> str:
    for word in {match[0] for match in random_words(text) if len(match[0]) >= shortest}:
        text = text.replace(word, HIDDEN)
    return text


def _hide_credential(match: re.Match[str]) -> str:
    start, end = match.span(match.lastindex or 0)
    text = match[0]
    start = start - match.start()
    end = end - match.start()
    return text if _REFERENCE.match(text[start:]) else text[:start] + HIDDEN + text[end:]


def _masked(text: str) -> str:
    return _NOT_LINE_BREAK.sub(MASK, text)


def _columns(span: Span, line: int, text: str) -> secret_lines.Columns:
    """Return the columns that a sensitive value occupies on a line, excluding its key."""
    end = len(text.rstrip()) if span.end_line > line else span.end_column - 1
    if line > span.line:
        return (len(text) - len(text.lstrip()), end)
    start = span.column - 1
    separator = _SEPARATOR.search(text, start, end)
    if separator is None and text[end : end + 1] == ":":
        return (end, end)  # the span is only a key: its value is nested or an image default
    return (separator.end() if separator else start, end)


def without_credentials(text: str) -> str:
    """Redact possible secrets from a line that is not part of a report."""
    return Redaction((), {}).line("", text)


def redact_error(error: Exception) -> str:
    """Format an error with secrets redacted from its message and source excerpt."""
    text = _EXCERPT.sub(lambda match: without_credentials(match[0]), str(error))
    return Redaction((), {}).hide(_without_random(text, _SHORTEST_KEY))


def secret_texts(data: object) -> Iterator[str]:
    """Yield the secret strings in a value, including JAAS options but not class names."""
    if isinstance(data, str):
        if "=" in data or not CLASS.match(data):
            yield data
        if "=" in data:
            yield from _jaas_secrets(data)
    elif isinstance(data, (tuple, list)):
        for item in data:
            yield from secret_texts(item.known_part if isinstance(item, Value) else item)
    elif isinstance(data, dict):
        yield from secret_texts(tuple(data.values()))


def _jaas_secrets(configuration: str) -> Iterator[str]:
    for module in jaas.modules(configuration):
        for name, text in module.options.items():
            if name.startswith("user_") or is_sensitive(name) or resembles_sensitive(name):
                yield text


def records_and_secrets(
    entities: Iterable[Record], is_secret: Callable[[Value[object]], bool]
) -> Iterator[Any]:
    """Return every record of the model, and every secret value that one holds."""
    seen: set[int] = set()
    pending: list[Any] = [*entities]
    while pending:
        item = pending.pop()
        kind = type(item)
        if kind in _LEAVES:
            continue
        if kind is Value:
            if is_secret(item):
                yield item
        elif kind is dict:
            pending += item.values()
            yield from _secrets_in_names(item)
        elif isinstance(item, (tuple, list)):
            pending += item
        elif is_dataclass(item) and id(item) not in seen:
            seen.add(id(item))
            yield item
            yield from _secrets_in_names([vars(item).get("name")])
            if isinstance(item, Variable) and _holds_secret(item):
                yield item.value.as_secret()
            pending += [value for name, value in vars(item).items() if name != "memo"]


def _holds_secret(variable: Variable) -> bool:
    """Return whether a variable has a sensitive name and a value that is not a path."""
    text = variable.value.or_else("")
    return is_sensitive(variable.name) and bool(text) and not _PATH.fullmatch(text)


def _secrets_in_names(names: Iterable[object]) -> Iterator[Value[str]]:
    """Yield secrets that became part of a name through a typo.

    The typo is a wrong separator (`- KAFKA_SSL_KEY_PASSWORD: text`), or a line break in a private
    key, whose further lines are then read as names.
    """
    for name in (item for item in names if isinstance(item, str)):
        parts = _NAME_AND_VALUE.match(name)
        if parts and (is_sensitive(parts[1]) or resembles_sensitive(parts[1])):
            yield Value(parts[2], sensitive=True)
        if any(any(random_words(encoded)) for encoded in _ENCODED.findall(name)):
            yield Value(name, sensitive=True)
