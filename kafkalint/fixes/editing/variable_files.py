"""Masking of the values in tfvars and env files, for their diffs.

These files are where secrets are kept, under any name and in any form. So a value that the edits
do not change is shown only if it is known to be no secret.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial

from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.core.values import MASK, Value
from kafkalint.fixes.editing.source_text import SourceText
from kafkalint.knowledge.definitions import settings
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.model import Cluster
from kafkalint.readers.terraform.layout import TFVARS_ENDINGS
from kafkalint.readers.terraform.module_files import read_variables
from kafkalint.syntax import dotenv
from kafkalint.syntax.hcl import tree
from kafkalint.syntax.text import Text

_OTHER_FORMATS = (".yaml", ".yml", ".json", ".tf", ".tofu", ".hcl")
_ENV_FILE_NAME = regex(r"(?:\A|[/._-])env(?:[._-][^/]*)?\Z")
_ENV_ASSIGNMENT = regex(r"(?m)^[ \t]*+(?:export[ \t]+)?[A-Z][A-Z\d_]*+[ \t]*[=:]")
_PROPERTY = regex(r"(?m)^[a-z]++\.[\w.]++[ \t]*=")
_JVM_TUNING = regex(r"(?:\s*+-(?:X[\w:+-]++(?:=[\d.]++[kmgKMG]?)?|server))+")
_NUMBER_OR_BOOLEAN = regex(r"(?i)-?\d+(?:\.\d+)?|true|false|null|")
_COMMENTED_VALUE = regex(
    r"(?:#|(?<!:)//)"
    r"""(?:[^="\r\n]{0,200}?"?(?P<name>\w[\w-]{0,200}+)"?[ \t]*+=(?!=)|[ \t]*+(?="))"""
    r"(?P<value>.*)"
)
"""An assignment or a quoted list item that is commented out."""
_TRAILING_COMMENT = regex(r"""["'\]}, \t]*+(?:#|//)[^\r\n]*""")
_BLOCK_COMMENT = regex(r"(?s)(?<!\S)/\*(?P<text>.*?)(?:\*/|\Z)")
_LINE = regex(r"\S[^\r\n]*")


@dataclass(frozen=True)
class _Item:
    """A scalar, or one line of it. It equals its counterpart in another version of the file.

    Attributes:
        variable: The name of the variable whose value contains it, or "" if there is none.
        start: The offset of `text` in the file.
        lines: The line numbers of the variable's whole assignment.
    """

    variable: str
    text: str
    start: int = field(compare=False)
    lines: range = field(compare=False)


type _Parser = Callable[[SourceText], Iterator[_Item]]


def mask_unchanged_values(
    old: SourceText,
    new: SourceText,
    clusters: Sequence[Cluster],
    sensitive_variables: Collection[str],
) -> tuple[str, str]:
    """Return the old and the new content with MASK for each character of a possible secret.

    Args:
        old: The file before the edits. Nothing is masked unless it is a tfvars or env file.
        new: The file after the edits.
        clusters: The models that were read from `old`.
        sensitive_variables: The names of the Terraform variables that are declared as secrets.
    """
    if _is_tfvars(old.path, clusters):
        parse: _Parser = partial(_tfvars_items, sensitive_variables)
    elif _is_env_file(old):
        parse = _env_items
    else:
        return old.content, new.content
    old_items = _items(old, parse)
    new_items = _items(new, parse)
    unchanged = set(old_items).intersection(new_items)
    public_settings = _public_settings(clusters, old.path)
    hidden = set()
    for item in old_items:
        is_declared_secret = item.variable.removeprefix("TF_VAR_") in sensitive_variables
        if is_declared_secret or (item in unchanged and not _is_public(item, public_settings)):
            hidden.add(item)
    return _masked(old, old_items, hidden), _masked(new, new_items, hidden)


def _is_tfvars(path: str, clusters: Sequence[Cluster]) -> bool:
    units = [cluster.unit for cluster in clusters if cluster.unit]
    return path.endswith(TFVARS_ENDINGS) or any(path in unit.var_files for unit in units)


def _is_env_file(source: SourceText) -> bool:
    if source.path.endswith(_OTHER_FORMATS):
        return False
    if _ENV_FILE_NAME.search(source.path):
        return True
    # Compose and systemd load env files of any name.
    return len(_ENV_ASSIGNMENT.findall(source.content)) > len(_PROPERTY.findall(source.content))


def _masked(source: SourceText, items: Iterable[_Item], hidden: Collection[_Item]) -> str:
    characters = list(source.content)
    for item in items:
        if item in hidden:
            end = item.start + len(item.text)
            if comment := _TRAILING_COMMENT.match(source.content, end):
                end = comment.end()  # It may hold the previous secret.
            characters[item.start : end] = MASK * (end - item.start)
    return "".join(characters)


# The values in a file


def _items(source: SourceText, parse: _Parser) -> list[_Item]:
    try:
        items = list(parse(source))
    except InputError:  # Any line may be a value.
        return list(_split(source, (0, len(source.content))))
    for comment in _COMMENTED_VALUE.finditer(source.content):
        items += _split(source, comment.span("value"), comment["name"] or "")
    return items


def _env_items(source: SourceText) -> Iterator[_Item]:
    for entry in dotenv.read(Text(source.path, source.content)):
        # A line of unquoted Base64 parses as a name without a value.
        is_variable = entry.key.isupper() or entry.value.strip("=")
        span = entry.value_origin.span if is_variable else entry.origin.span
        assert span is not None
        lines = range(span.line, span.end_line + 1)
        yield from _split(source, source.offsets(span), entry.key, lines)


def _tfvars_items(sensitive_variables: Collection[str], source: SourceText) -> Iterator[_Item]:
    body = read_variables(Text(source.path, source.content))
    for name, attribute in body.attributes.items():
        lines = range(attribute.span.line, attribute.span.end_line + 1)
        # The keys of a sensitive map are secrets too.
        parts = [attribute.value] if name in sensitive_variables else _scalars(attribute.value)
        for part in parts:
            yield from _split(source, (part.start, part.end), name, lines)
    for comment in _BLOCK_COMMENT.finditer(source.content):
        yield from _split(source, comment.span("text"))


def _scalars(expression: tree.Expression) -> Iterator[tree.Piece]:
    if isinstance(expression, tree.List):
        for item in expression.items:
            yield from _scalars(item)
    elif isinstance(expression, tree.Object):
        for element in expression.elements:
            yield from _scalars(element.value)
    elif isinstance(expression, tree.Template) and expression.is_heredoc:
        yield from expression.parts
    else:
        yield expression


def _split(
    source: SourceText, offsets: tuple[int, int], variable: str = "", lines: range = range(0)
) -> Iterator[_Item]:
    for line in _LINE.finditer(source.content, *offsets):
        yield _Item(variable, line[0], line.start(), lines)


# The values that are no secrets


def _is_public(item: _Item, public_settings: Mapping[int, set[str]]) -> bool:
    text = _without_spaces(item.text).strip('"')
    if _NUMBER_OR_BOOLEAN.fullmatch(text):
        return True
    # An item can be a part of a setting, such as the host of a listener.
    for line, assignments in public_settings.items():
        if line in item.lines and any(text in assignment for assignment in assignments):
            return True
    return False


def _public_settings(clusters: Sequence[Cluster], path: str) -> dict[int, set[str]]:
    """Return the settings that are no secrets as "key=value", by their line numbers in a file."""
    by_line: dict[int, set[str]] = {}
    for cluster in clusters:
        for key, value in _settings(cluster):
            if not value.is_known or value.sensitive or is_sensitive(key):
                continue
            assignment = _without_spaces(f"{key}={value.data}")
            for origin in value.origins:
                if origin.path == path:
                    by_line.setdefault(origin.line, set()).add(assignment)
    return by_line


def _settings(cluster: Cluster) -> Iterator[tuple[str, Value[object]]]:
    """Yield the values whose meaning the model knows, with their Kafka key or ""."""
    configurations = [node.settings for node in cluster.nodes]
    configurations += [topic.settings for topic in cluster.declared_topics]
    for configuration in configurations:
        for key, value in configuration.items():
            if settings.readers(key):  # An image turns any KAFKA_* variable into a key.
                yield key, value
    for setting in _platform_settings(cluster):
        yield "", setting


def _platform_settings(cluster: Cluster) -> Iterator[Value[object]]:
    for node in cluster.nodes:
        if node.container and node.container.image:
            yield node.container.image.reference
        for options in node.jvm_options:
            if _JVM_TUNING.fullmatch(options.or_else("")):  # System properties can be secrets.
                yield options
    if cluster.managed:
        for argument in vars(cluster.managed).values():
            if isinstance(argument, Value):
                yield argument
    if cluster.provisioned:
        yield from cluster.provisioned.arguments.values()


def _without_spaces(text: str) -> str:
    return "".join(text.split())
