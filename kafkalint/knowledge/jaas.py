"""Java's login configuration: the modules of a `sasl.jaas.config`, the sections of a JAAS file.

Source: JaasConfig of Kafka (a StreamTokenizer: words, quoted texts, // and /* */ comments) and
the syntax of com.sun.security.auth.login.ConfigFile, which adds `Section { … };` around it.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, unknown
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.text import Lines, Text

_PLACEHOLDER = r"\$\{(?:[^{}\n]|\{[^{}\n]*+\})*+\}|\{\{[^{}\n]*+\}\}"
"""Config providers and templates replace these before the text is parsed, even without quotes."""
_TOKEN = regex(
    r"//[^\n]*|/\*.*?\*/"
    r"""|"((?:\\.|[^"\\])*)(?:"|\Z)|'((?:\\.|[^'\\])*)(?:'|\Z)"""
    rf"|(?!{_PLACEHOLDER})([{{}};=])"
    rf"""|((?:{_PLACEHOLDER}|[^\s{{}};="'\\])++)""",
    re.DOTALL,
)
_FLAGS = frozenset({"required", "requisite", "sufficient", "optional"})
_ESCAPE = regex(r"\\(?:([0-3][0-7]{2}|[0-7]{1,2})|(.))", re.DOTALL)
_CONTROLS = {"a": "\a", "b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v"}

_LOGIN_CONFIG = regex(r"-Djava\.security\.auth\.login\.config==?[\"']?([^\s\"']+)")
_FIRST_SECRET = regex(r"\b(password|user_\w+)\s*=")


class LoginModule(NamedTuple):
    """A JAAS login module with its options."""

    name: str
    options: dict[str, str]

    @property
    def short(self) -> str:
        """The class without its package."""
        return self.name.rpartition(".")[2]


def modules(text: str) -> tuple[LoginModule, ...]:
    """Parse the login modules of a `sasl.jaas.config`, skipping anything else."""
    login_modules = []
    for statement in _statements(text):
        words: list[str] = []
        options: dict[str, str] = {}
        tokens = iter(statement)
        for token, quoted in tokens:
            if token == "=" and not quoted and words:
                options[words.pop()] = next(tokens, ("", True))[0]
            else:
                words.append(token)
        if words:
            login_modules.append(LoginModule(words[0], options))
    return tuple(login_modules)


def is_valid(text: str) -> bool:
    """Return whether every module has a class, a flag, valid options and a final semicolon."""
    *statements, remainder = _statements(text)
    return not remainder and all(map(_is_valid_module, statements))


def _is_valid_module(statement: list[tuple[str, bool]]) -> bool:
    if len(statement) < 2:
        return False
    class_name, flag, *options = (token for token, _ in statement)
    if class_name == "=" or flag.lower() not in _FLAGS:
        return False
    # JaasConfig.parseAppConfigurationEntry (Kafka 4.1) requires `key=value` for every option.
    # Only the first one is checked here.
    return len(options) < 2 or options[1] == "="


def _statements(text: str) -> list[list[tuple[str, bool]]]:
    """Split the text at semicolons into lists of (token, is quoted), including the remainder."""
    statements: list[list[tuple[str, bool]]] = [[]]
    for match in _TOKEN.finditer(text):
        quoted = match[1] if match[1] is not None else match[2]
        if match[3] == ";":
            statements.append([])
        elif quoted is not None:
            statements[-1].append((_ESCAPE.sub(_unescaped, quoted), True))
        elif match[3] or match[4]:
            statements[-1].append((match[3] or match[4], False))
    return statements


def _unescaped(escape: re.Match[str]) -> str:
    octal, character = escape.groups()
    return chr(int(octal, 8)) if octal else _CONTROLS.get(character, character)


def sections(text: str) -> dict[str, tuple[LoginModule, ...]]:
    """Return the modules of every `Name { … };` of a JAAS file, by its name."""
    by_name: dict[str, tuple[LoginModule, ...]] = {}
    for name, body in bodies(text):
        by_name.setdefault(name, modules(body))
    return by_name


def bodies(text: str) -> Iterator[tuple[str, str]]:
    """Yield the name and body of each section of a JAAS file."""
    name = ""
    start = -1
    for match in _TOKEN.finditer(text):
        if match[3] == "{" and start < 0:
            start = match.end()
        elif match[3] == "}" and start >= 0:
            yield name, text[start : match.start()]
            start = -1
        elif start < 0 and (match[4] or match[1] is not None):
            name = match[4] or match[1]


def passwords(text: str) -> Iterator[str]:
    """Yield the values of the secret options of a JAAS file, except placeholders."""
    for _, body in bodies(text):
        for module in modules(body):
            for option, value in module.options.items():
                if (option.startswith("user_") or is_sensitive(option)) and not placeholder(value):
                    yield value


def logins_from_options(
    options: Iterable[Value[str]], read: Callable[[str], Text | None]
) -> Value[str]:
    """Return the text of the JAAS file that Java options refer to; absent if they refer to none.

    `read` loads a file by its path in the options, or returns None if it is missing.
    """
    for option in options:
        if option.is_known and (match := _LOGIN_CONFIG.search(option.data)):
            return jaas_text(read, match[1].removeprefix("file:"), option)
    return absent()


def jaas_text(read: Callable[[str], Text | None], path: str, named: Value[str]) -> Value[str]:
    """Return the text of a JAAS file, or an unknown value if it is missing.

    Args:
        read: Loads a file by path, or returns None.
        path: The file's path, which may contain placeholders.
        named: The setting or option that refers to the file; it supplies the origins.
    """
    unresolved = placeholder(path)
    if unresolved:
        return unknown(phrase("unknown.no-value", name=unresolved), *named.origins)
    text = read(path)
    if text is None:
        return unknown(phrase("security.jaas-file-missing", path=path), *named.origins)
    login = _FIRST_SECRET.search(text.content)
    origin_in_file = Lines(text).origin(*login.span(1)) if login else text.origin(1, 1, 1, 1)
    return Value(text.content, (*named.origins, origin_in_file), sensitive=True)
