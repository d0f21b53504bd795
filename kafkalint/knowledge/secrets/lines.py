"""Location of secrets in source lines of any format, valid or not.

A secret key covers the rest of its line and all continuation lines.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from itertools import pairwise, takewhile
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.word_patterns import OnLinesWith
from kafkalint.knowledge.secrets.detection import (
    CREDENTIALS,
    UUID,
    is_secret,
    random_words,
    resembles_sensitive,
)
from kafkalint.knowledge.secrets.key_names import SENSITIVE_WORDS, is_sensitive

type Columns = tuple[int, int]
"""A start column and an exclusive end column, counted from 0."""
type Place = tuple[int, int, int]
"""A line number, counted from 0, and its `Columns`."""

_KEY = regex(r"""(?<![\w.-])(user_[\w.@+-]{1,200}|[\w.-]{1,200})\\{0,7}["']?\s*(?:=>|[:=])\s*""")
_OPTION = regex(
    r"""(?<![\w.-])--?([A-Za-z][\w.-]{1,80})(?:\\{0,7}["'])?(?:\s*,\s*|\s+)(?!-)["']?(?=\S)"""
)
_OF_DOCKERFILE = regex(r"(?i)^[\s#]{0,80}ENV\s{1,80}([\w.-]{1,200})\s+")
_USER_OPTION = regex(
    r"""(?<![\w-])(?:-[a-zA-Z]{0,5}u|--user|addauth digest)["']?[\s=,]{0,9}+["']?"""
    r"""[^\s:"']{1,200}:(\S++(?:(?<!["',]) [^"'\n]{1,200}(?=["'](?!\w)))?)"""
    r"|\b(?:sshpass|login|mysql|mariadb)\b[^\n;&|]{0,200}? -p ?(\S+)"
    r"|\b(?:echo|printf) ([^\n;&|>]{1,200}+)[|>][^\n;&]{0,200}?(?i:passw|cred(?:ential)?s\b)"
)
_LAST_OPTION = regex(r"""(?<![\w.-])--?([A-Za-z][\w.-]{1,80})["']?,?\s*$""")
_NAME = regex(
    r"""(?i)\b(?:(?:name|key|parameterkey)\\?["']?\s*[:=]|variable\b)\s*\\?["']?([\w.-]{1,200})"""
)
_VALUE = regex(r"""(?i)\b(?:\w*value|default)\\?["']?\s*[:=]\s*""")
_DEFAULT = regex(r"""(?i)\bdefault["']?\s*[:=]\s*""")
_SEALED = regex(r"""(?i)\b(?:noecho|sensitive|ephemeral)["']?\s*[:=]\s*["']?true\b""")
_SEALING = regex(r"""\bsensitive\(\s*""")
_PRIVATE_KEY = regex(r"-----BEGIN [A-Z ]*PRIVATE KEY")
_HEREDOC = regex(r"<<[-~]?\s*[\"']?(\w+)")
_ENTRY = regex(r"""\s*(-\s|[}\])]|["']?[\w.$-]+["']?\s*[:=])""")
_SECRET = regex(r"""\bkind["']?\s*:\s*["']?Secret\b""")
_DATA = regex(r"""(?<![\w.-])["']?(?:data|stringData)["']?\s*:\s*""")
_DATA_KEY = regex(r"""\s*["']?[\w.-]+["']?\s*:\s*""")
_VARIABLE = regex(r"^(?:export )?([A-Z][A-Z0-9_]{0,200})=(\S+)\Z")
"""A line of an env file, whose value may be used as a secret whatever it is called here."""
_SETTING = regex(
    r"""(?<![\w./-])([a-z][\w-]{0,80}\.[\w.-]{1,200}|[A-Z][A-Z0-9_]{2,200})"""
    r"""["']?(?:: {1,9}|=)["']?(?!-)([^\s"',}@]{8,}+)(?!@)"""
)
"""A setting or variable in YAML, JSON or a sentence, which Kafka may not know."""
_PROPERTY = regex(r"""(?<![\w-])-D([\w.-]{1,200})=["']?([^\s"'@]{8,}+)(?!@)""")
"""A setting that is passed as a Java system property."""
_JVM_OPTION = regex(r"(?<![\w-])-(?:D[\w.-]{1,200}=|agent(?:path|lib):|javaagent:)(\S+)")
_TOKEN = regex(
    r"(?<![A-Za-z\d])(?:(?=[A-Za-z]*+\d|[a-z]*+(?:[A-Z]++[a-z]{1,2}+){4})[A-Za-z\d]{16,}"
    rf"|{UUID})"
)
"""Tokens of monitoring agents, under any option name."""
_KEY_BLOCK = regex(r"-----BEGIN [A-Z ]{0,40}PRIVATE KEY-----((?:[^-]|-(?!----)){0,20000}+)")
_BASE64 = regex(r"(?m)^[ \t]{0,80}([A-Za-z0-9+/]{5,200})={0,2}[ \t\r\\]{0,9}$")
_ESCAPED_BREAK = regex(r"\\{1,2}[nr]")
_DETACHED_VALUE = regex(
    r"""(?m)^[ \t"'-]{0,80}(?P<key>[\w.-]{1,200})"""
    r"""(?=(?:[ \t]{0,9}[=:][ \t]{0,9}\r?\n[ \t]{0,80}|[ \t]{1,9})"""
    r"""(?P<value>[^\s#!\[\]{}<=:"'$|>-][^\s"']{0,200})["']?[ \t]{0,9}\r?$)"""
)
"""A value on the line after its key, or without an equals sign before it.

A match consumes only the key, because the next line can itself be the key of a secret.
"""
_GLUED = OnLinesWith(
    [".password"], r"(?m:^)[\w.-]{1,200}?\.password(?![\w.-]{0,200}[ \t]{0,9}[=:])(\S{4,200})"
)
"""A value without anything between it and its key."""
_TRAILING_SECRET = OnLinesWith(
    ("password:", "secret:", "token:", "pw:", "pwd:", "pass:"),
    r"(?m:^)[ \t-]{0,80}[\w.-]{1,200}(?: ?=|: )[^\n]{1,200}?[ \t#]"
    r"[\w.-]{0,200}(?i:password|secret|token|\bpwd?|\bpass): ?([^\s\"',]{1,200})",
)
"""A secret behind another setting, as in a comment, which is a part of that one's value."""
_DOLLAR = OnLinesWith(
    [f"{word}{end}" for word in ("password", "secret") for end in "s=:'\""],
    r"""(?i:password|secret)s?["']?[=:] ?["']?[\w!@#%^&*+.-]{1,80}\$(\w{1,200})""",
)
"""The end of a password, which Compose takes for the name of a variable."""
_NEXT_SETTING = regex(r"(?:[a-z]\w*(?:\.[\w-]+)+|[A-Z][A-Z0-9_]*|[a-z][A-Za-z_]*)[=:]")
_SEPARATORS = regex(r"[=:]")
_FREE_TEXT = regex(
    r"""(?<![\w.-])["']?(?:command|entrypoint|args|test|value)["']?\s*:"""
    r"|^(?:RUN|CMD|ENTRYPOINT|HEALTHCHECK)\s"
)
"""Keys and instructions whose texts can contain a secret without a key."""
COMMENT = regex(r"(?<!\S)(?:#|//).*")
"""A comment, which can also contain a secret without a key."""
_PASSWORDS = regex(r"""(?i)(?<![\w.-])[\w.-]{0,80}passwords["']?\s*:\s*$""")
_CLUSTER_ID = regex(r"(?i)cluster.?id|kafka-storage")
# A cluster ID is a UUID in unpadded Base64: it looks random, but is not a secret.
_ID_LENGTH = 22
_OPTION_ENDS = ("storepass", "keypass", "passin", "passout", "token")
"""Suffixes of the secret options of keytool, OpenSSL and Java agents."""
_NEAR = 3
"""The maximum lines between a name and its value, if they are separate entries."""
_FAR = 20
"""The maximum lines between the declaration of a secret and its default."""

type Continues = Callable[[str], bool]
"""A test whether the next line continues a secret. It may keep state between lines."""


class _KeyedValue(NamedTuple):
    """The start columns of a secret value and of its key."""

    start: int
    key_column: int


def find(lines: Sequence[str]) -> Iterator[Place]:
    """Yield the spans that may contain secrets. Spans can overlap."""
    text = "\n".join(lines)
    if _SEALED.search(text) or _SEALING.search(text):
        yield from _declared_sensitive(lines)
    if _SECRET.search(text):
        yield from _secret_data(lines)
    yield from _below_keys(lines)
    yield from _secret_values(lines, text)


def _secret_values(lines: Sequence[str], text: str) -> Iterator[Place]:
    """Yield the spans of the values of secret keys, options and names, with their continuations."""
    # Most files match none of these, which saves a search in every line.
    rare_patterns = [pattern for pattern in (CREDENTIALS, _USER_OPTION) if pattern.search(text)]
    has_private_key = _PRIVATE_KEY.search(text) is not None

    continues: Continues | None = None
    name_line = -_NEAR - 1  # the last line with the name of a secret
    for number, line in enumerate(lines):
        end = len(line.rstrip())
        if continues is not None and continues(line):
            yield number, _indent(line), end
            continue

        values = list(_keyed_values(line))
        for value in values:
            yield number, value.start, end
        yield from _inline_secrets(number, line, rare_patterns)

        if _names_secret(line, values):
            name_line = number
        elif line.lstrip().startswith("#") and number - name_line <= _NEAR:
            name_line += 1  # A comment does not count towards the distance from the name.
        is_named = number - name_line <= _NEAR or _is_named_later(lines, number)
        if is_named and (value_key := _VALUE.search(line)):
            yield number, value_key.end(), end
            values.append(_KeyedValue(value_key.end(), key_column=value_key.start()))
        continues = _continuation_of_line(line, values, has_private_key)


def _names_secret(line: str, values: Sequence[_KeyedValue]) -> bool:
    """Return whether a line names a secret whose value follows under a key such as `value`."""
    if any(not line[value.start :].strip(" {") for value in values):
        return True
    return any(_is_secret_key(match[1]) for match in _NAME.finditer(line))


def _continuation_of_line(
    line: str, values: Sequence[_KeyedValue], has_private_key: bool
) -> Continues | None:
    """Return a predicate for the lines that continue a secret of this line, if it has one."""
    last_option = _LAST_OPTION.search(line)
    if last_option is not None and _is_secret_key(last_option[1]):
        return _next_while(lambda _: False)  # Its argument is the next line.
    if has_private_key and _PRIVATE_KEY.search(line):
        return _next_while(lambda following: "-----END" not in following)
    if not values:
        return None
    last_value = values[-1]
    return _continuation(line[last_value.start :].strip(), last_value.key_column)


def _inline_secrets(number: int, line: str, patterns: Sequence[re.Pattern[str]]) -> Iterator[Place]:
    for pattern in (_VARIABLE, _SETTING, _PROPERTY):
        secrets = (match for match in pattern.finditer(line) if is_secret(*match.groups()))
        yield from ((number, *match.span(2)) for match in secrets)
    for option in _JVM_OPTION.finditer(line):
        yield from ((number, *token.span()) for token in _TOKEN.finditer(line, *option.span(1)))
    for pattern in patterns:
        for match in pattern.finditer(line):
            yield number, *match.span(match.lastindex or 0)


def _is_named_later(lines: Sequence[str], number: int) -> bool:
    """Return whether a list item starts with `value` here and has a secret's name below."""
    if not lines[number].lstrip().startswith("- value"):
        return False
    later = lines[number + 1 : number + _FAR]
    item = takewhile(lambda line: _indent(line) > _indent(lines[number]), later)
    return any(_is_secret_key(match[1]) for line in item for match in _NAME.finditer(line))


def _below_keys(lines: Sequence[str]) -> Iterator[Place]:
    """Yield the spans of password list items and of random words in free text and comments."""
    key_column: int | None = None  # of the enclosing key for free text or passwords
    is_password_list = False
    for number, line in enumerate(lines):
        column = _indent(line)
        is_item = line.startswith("- ", column)
        start = 0
        if key_column is None or (line.strip() and column + is_item <= key_column):
            passwords_key = _PASSWORDS.search(line)
            is_password_list = passwords_key is not None
            key_column = None
            if key := _FREE_TEXT.search(line) or passwords_key:
                key_column, start = key.span()
        elif is_password_list and is_item:
            yield number, column + len("- "), len(line.rstrip())

        if key_column is not None:
            yield from _random_word_spans(lines, number, start)
        elif comment := COMMENT.search(line):
            yield from _random_word_spans(lines, number, comment.start())


def _random_word_spans(lines: Sequence[str], number: int, start: int) -> Iterator[Place]:
    """Yield the spans of the random words in a line from column `start`, except cluster IDs."""
    for word in random_words(lines[number], start):
        context = lines[max(0, number - 1) : number + 2]
        is_cluster_id = len(word[0]) == _ID_LENGTH and any(map(_CLUSTER_ID.search, context))
        if not is_cluster_id:
            yield number, *word.span()


def misplaced(text: str) -> Iterator[str]:
    """Yield secrets that are parsed as keys by mistake and could thus appear in messages.

    These are private key lines without continuation backslashes, and passwords after a typo. Line
    breaks may be escaped, as in a quoted YAML string.
    """
    if "PRIVATE KEY" in text:
        for variant in _with_unescaped_breaks(text):
            for block in _KEY_BLOCK.findall(variant):
                yield from _BASE64.findall(block)
    for variant in _with_unescaped_breaks(_near_secret_words(text)):
        yield from _misplaced_passwords(variant)


def _with_unescaped_breaks(text: str) -> set[str]:
    return {text, _ESCAPED_BREAK.sub("\n", text)} if "\\" in text else {text}


def _misplaced_passwords(text: str) -> Iterator[str]:
    for pattern in (_GLUED, _TRAILING_SECRET, _DOLLAR):
        yield from (match[1] for match in pattern.finditer(text))
    for match in _DETACHED_VALUE.finditer(text):
        is_setting = "." in match["key"] or match["key"].isupper()
        if is_setting and is_sensitive(match["key"]) and not _NEXT_SETTING.match(match["value"]):
            for part in _SEPARATORS.split(match["value"]):
                yield from (part, part.lower().replace("_", "."))


def _near_secret_words(text: str) -> str:
    """Return the lines that may contain a sensitive key, each with the line after it."""
    folded = text.casefold()
    # One search for each word is several times as fast as an alternation.
    offsets: list[int] = []
    for word in SENSITIVE_WORDS:
        offsets += [match.start() for match in re.finditer(word, folded)]
    numbers = set[int]()
    number = 0
    for previous, offset in pairwise([0, *sorted(offsets)]):
        number += folded.count("\n", previous, offset)
        numbers.update((number, number + 1))
    lines = [*text.split("\n"), ""]
    return "\n".join(lines[number] for number in sorted(numbers))


def _secret_data(lines: Sequence[str]) -> Iterator[Place]:
    """Yield the spans of the values in Kubernetes Secrets."""
    start = 0
    for end in range(1, len(lines) + 1):
        if end < len(lines) and not lines[end].startswith("---"):
            continue
        if any(_SECRET.search(lines[number]) for number in range(start, end)):
            yield from _below_data(lines, start, end)
        start = end


def _below_data(lines: Sequence[str], start: int, end: int) -> Iterator[Place]:
    margin = -1  # the column of `data`; -1 outside of it
    key_column = 0
    for number in range(start, end):
        line = lines[number]
        column = _indent(line)
        if margin >= 0 and (column > margin or not line.strip()):
            key_column = key_column or column
            key = _DATA_KEY.match(line) if column == key_column else None
            yield number, key.end() if key else column, len(line.rstrip())
            continue
        data = _DATA.search(line)
        margin = column if data else -1
        key_column = 0
        if data:
            yield number, data.end(), len(line.rstrip())


def _keyed_values(line: str) -> Iterator[_KeyedValue]:
    for pattern in (_KEY, _OPTION, _OF_DOCKERFILE):
        for match in pattern.finditer(line):
            if _is_secret_key(match[1]):
                yield _KeyedValue(match.end(), key_column=match.start(1))
                break  # the rest of the line is hidden


def _is_secret_key(key: str) -> bool:
    """Return whether a key introduces a secret, including JAAS options such as `user_alice`."""
    is_known = key.startswith("user_") or key.endswith(_OPTION_ENDS)
    return is_known or is_sensitive(key) or resembles_sensitive(key)


def _declared_sensitive(lines: Sequence[str]) -> Iterator[Place]:
    """Yield the spans of sensitive parameters' defaults and of `sensitive()` arguments."""
    previous = (-_NEAR, 0)
    for number, line in enumerate(lines):
        for match in _SEALING.finditer(line):
            yield number, match.end(), len(line.rstrip())
        if not _SEALED.search(line):
            continue
        margin = _indent(line)
        if number - previous[0] < _NEAR and margin == previous[1]:
            continue  # the same block
        previous = (number, margin)
        for neighbour in (*_block(lines, number, margin, -1), *_block(lines, number, margin, 1)):
            default = _DEFAULT.search(lines[neighbour])
            if default is not None and (neighbour == number or _indent(lines[neighbour]) == margin):
                yield neighbour, default.end(), len(lines[neighbour].rstrip())
                continues = _continuation(lines[neighbour][default.end() :].strip(), margin)
                for later in range(neighbour + 1, len(lines)):
                    if not continues(lines[later]):
                        break
                    yield later, _indent(lines[later]), len(lines[later].rstrip())


def _block(lines: Sequence[str], number: int, margin: int, step: int) -> Iterator[int]:
    """Yield the numbers of adjacent lines that are indented by at least `margin`."""
    for neighbour in range(number, number + step * _FAR, step):
        if not 0 <= neighbour < len(lines):
            return
        line = lines[neighbour]
        if line.strip() and _indent(line) < margin:
            return
        yield neighbour


def _continuation(value: str, column: int) -> Continues:
    """Return a predicate for the continuation lines of a value whose key is at `column`."""
    heredoc = _HEREDOC.match(value)
    quote = value[:1]
    if heredoc is not None:
        return _next_while(lambda line: line.strip() != heredoc[1])
    if quote in ("'", '"') and quote not in value[1:].replace(f"\\{quote}", ""):
        return _next_while(lambda line: quote not in line)
    if value.endswith("\\"):
        return _next_while(lambda line: line.rstrip().endswith("\\"))
    if not value:  # nested keys and items are checked separately
        return lambda line: _indent(line) > column and not _ENTRY.match(line)
    return lambda line: not line.strip() or _indent(line) > column


def _next_while(goes_on: Callable[[str], bool]) -> Continues:
    """Return a predicate that accepts lines up to and including the first to fail `goes_on`."""
    is_open = True

    def continues(line: str) -> bool:
        nonlocal is_open
        was_open = is_open
        is_open = goes_on(line)
        return was_open

    return continues


def _indent(line: str) -> int:
    return len(line) - len(line.lstrip())
