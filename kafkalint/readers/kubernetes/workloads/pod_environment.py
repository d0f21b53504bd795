"""The variables of a container, from `env`, `envFrom` and shell commands that use the pod name.

Semantics: the Kubernetes API reference, EnvVar, and k8s.io/kubernetes/third_party/forked/golang/
expansion: a reference to what is not defined before it stays as it is written.

In commands, only assignments and common ways to extract the ordinal are evaluated. Other text
is left unchanged, and values that depend on it are unknown.
"""

import re
from collections.abc import Collection, Mapping
from typing import NamedTuple

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import missing_file, unrendered
from kafkalint.core.values import Origin, Value, known, unknown
from kafkalint.interpreters.containers.roles import UNRENDERED_VARIABLES
from kafkalint.model.kubernetes.objects import Field
from kafkalint.readers.kubernetes.workloads.pods import GENERATED_NAME_REASON, Pod, Resources
from kafkalint.syntax import shell
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.scalar import whole_number
from kafkalint.syntax.tree_node import Scalar

_REFERENCE = regex(r"\$(?:(\$)|\(([^()]*)\))")
_SERVICE_LINK = regex(r"_SERVICE_(?:HOST|PORT)|_PORT(?:_|\Z)")
"""Variables that Kubernetes sets for each Service."""
_SHELL_REFERENCE = regex(r"\$(?:\{(\w+)(?:[#%:/^,][^{}]*)?\}|(\w+))")
"""A reference that only a shell replaces."""
_MAX_TEXT = 200_000
"""Maximum characters that references may expand to, as expansion can be exponential."""
_MAX_SHARED = 3_000
"""Maximum variables that one container imports through `envFrom`."""
_POD_INDEX = "metadata.labels['apps.kubernetes.io/pod-index']"
_SOURCES = (("ConfigMap", "configMap"), ("Secret", "secret"))

_MAX_SCRIPT = 100_000

_ASSIGNMENT = regex(
    r"(?P<export>(?:export\s+)?)"
    r"(?P<name>[A-Za-z_]\w*)=(?P<text>\"[^\"]*\"|'[^']*'|\S*)(?P<command>\s+\S.*)?\s*\Z",
    re.DOTALL,
)
_HOST = r"hostname(?:\s+-s)?"
_COMMAND = regex(rf"\$\(\s*{_HOST}\s*\)|`\s*{_HOST}\s*`")
_PIPED = regex(
    rf"\$\(\s*(?:{_HOST}|echo\s+\"?\$\{{?(?P<name>\w+)\}}?\"?)\s*\|(?P<program>(?:'[^']*'|[^()'])*)\)"
)
_LAST_PART = regex(
    r"awk\s+-F\s*['\"]?-['\"]?\s+'\{\s*print\s+\$NF;?\s*\}'|grep\s+-\w*o\w*\s+['\"]\[0-9\][*+]\$?['\"]"
    r"|sed\s+(?:-\w+\s+)?['\"]s/\.\*-//g?['\"]|rev\s*\|\s*cut\s+-d\s*['\"]?-['\"]?\s+-f\s*1\s*\|\s*rev"
    r"|tail\s+-c\s*2"
)
_PART = regex(r"\s*cut\s+-d\s*['\"]?-['\"]?\s+-f\s*(\d)\s*\Z")
_VARIABLE = regex(
    r"(?<!\\)\$(?:(?P<plain>[A-Za-z_]\w*)"
    r"|\{(?P<name>[A-Za-z_]\w*)(?P<cut>##\*-|##\*\[\^0-9\]|%-\*)?\})"
)
_QUOTING = regex(r"""(?s)'[^']*+'|(?P<expanded>(?:\\.|"(?:\\.|[^"\\])*+"|[^'])++)""")
"""Text in single quotes, or all text up to the next ones."""
_SUM = regex(r"\$\(\(\s*\$?(?P<one>\w+)\s*(?P<sign>[+-])\s*\$?(?P<other>\w+)\s*\)\)")


class Environment(NamedTuple):
    """The environment variables of a container, in order.

    `missing` explains why there may be more, or is empty. `shared` lists those from `envFrom`,
    which other programs may also use, and `unresolved` those with a reference that Kubernetes
    does not expand.
    """

    variables: dict[str, Value[str]]
    missing: Reason = NO_REASON
    shared: frozenset[str] = frozenset()
    unresolved: tuple[tuple[str, Value[str]], ...] = ()


def written_text(field: Field) -> Value[str]:
    """Return a field's raw text with placeholders, or unknown if it is conditional."""
    node = field.node
    if not isinstance(node, Scalar) or node.is_null:
        return field.text()
    if node.span.line in field.owner.conditional:
        return unknown(unrendered(phrase("template.conditional-value")), field.place)
    return Value(node.text, (field.place,))


def expand(
    value: Value[str], variables: Mapping[str, Value[str]], longest: int = _MAX_TEXT
) -> Value[str]:
    """Expand the `$(NAME)` references to known variables in `value`.

    The result is unknown if the substituted text exceeds `longest` characters.
    """
    if not value.is_known or "$" not in value.data:
        return value
    origins: list[Origin] = []
    length = 0
    is_sensitive = value.sensitive

    def fill(match: re.Match[str]) -> str:
        nonlocal length, is_sensitive
        if match[1]:
            return "$"
        variable = variables.get(match[2])
        if variable is None or not variable.is_known:
            return match[0]
        length += len(variable.data)
        if length > longest:
            return ""
        is_sensitive = is_sensitive or variable.sensitive
        origins.extend(variable.origins)
        return variable.data

    text = _REFERENCE.sub(fill, value.data)
    if length > longest:
        return unknown(phrase("pod.variables-too-long"), *value.origins)
    return Value(text, tuple(dict.fromkeys((*value.origins, *origins))), sensitive=is_sensitive)


def read(container: Field, pod: Pod, resources: Resources) -> Environment:
    """Return the environment that a container's `envFrom` and `env` define."""
    variables, missing = _env_from(container.get("envFrom"), pod, resources)
    shared = set(variables)
    unresolved: list[tuple[str, Value[str]]] = []
    listed = container.get("env")
    known_to_shell = {"HOSTNAME", *(item.get("name").word for item in listed.items())}
    room = _MAX_TEXT
    if listed.is_open:
        missing = UNRENDERED_VARIABLES
    for item in listed.items():
        name = item.node.word("name").strip() if item.node else ""
        if placeholder(name):
            missing = UNRENDERED_VARIABLES
        elif name:
            value = _value(item, pod, resources)
            if item.reason:  # a condition leaves the variable out, or gives it another value
                value = unknown(item.reason, item.place)
            variables[name] = expand(value, variables, room)
            if variables[name] is not value:
                room -= len(variables[name].or_else(""))
            shared.discard(name)
            reference = "" if missing else _undefined(variables[name], variables)
            if reference := reference or _shell_reference(value, known_to_shell):
                unresolved.append((name, Value(reference, value.origins)))
    return Environment(variables, missing, frozenset(shared), tuple(unresolved))


def _undefined(value: Value[str], variables: Mapping[str, Value[str]]) -> str:
    """Return the first `$(NAME)` reference to an undefined variable, if any."""
    for match in _REFERENCE.finditer(value.or_else("")):
        name = match[2]
        if name and name not in variables and not _SERVICE_LINK.search(name):
            return match[0]
    return ""


def _shell_reference(value: Value[str], names: Collection[str]) -> str:
    """Return the first reference to one of `names` that only a shell would expand."""
    references = _SHELL_REFERENCE.finditer(value.or_else(""))
    return next((match[0] for match in references if (match[1] or match[2]) in names), "")


def _env_from(field: Field, pod: Pod, resources: Resources) -> tuple[dict[str, Value[str]], Reason]:
    variables: dict[str, Value[str]] = {}
    missing = phrase("template.adds-sources") if field.is_open else NO_REASON
    room = _MAX_SHARED
    for item in field.items():
        prefix = item.get("prefix").word
        for kind, key in _SOURCES:
            reference = item.get(f"{key}Ref")
            if reference.is_absent:
                continue
            name = reference.get("name").word
            entries = resources.data(kind, name, pod.namespace)
            if entries is None:
                missing = missing_file(f"the {kind} {name}".strip())
                continue
            room -= len(entries)
            if room < 0:
                return variables, phrase("pod.too-many-variables", limit=_MAX_SHARED)
            for variable, entry in entries.items():
                value = entry.value
                variables[prefix + variable] = value.at((*value.origins, reference.place))
    return variables, missing


def _value(item: Field, pod: Pod, resources: Resources) -> Value[str]:
    source = item.get("valueFrom")
    if source.is_absent:
        value = item.get("value")
        return Value("", (value.place,)) if value.is_absent else written_text(value)
    for kind, key in _SOURCES:
        reference = source.get(f"{key}KeyRef")
        if not reference.is_absent:
            return _entry(kind, reference, pod, resources)
    field = source.get("fieldRef", "fieldPath")
    if field.is_absent:
        return unknown(phrase("pod.at-runtime"), source.place)
    return _downward_api_value(field, pod)


def _entry(kind: str, reference: Field, pod: Pod, resources: Resources) -> Value[str]:
    name = reference.get("name").word
    key = reference.get("key").word
    entries = resources.data(kind, name, pod.namespace)
    if entries is None:
        return unknown(missing_file(f"the {kind} {name}"), reference.place)
    if key not in entries:
        return unknown(phrase("pod.entry-missing", kind=kind, name=name, key=key), reference.place)
    value = entries[key].value
    return value.at((*value.origins, reference.place))


def _downward_api_value(field: Field, pod: Pod) -> Value[str]:
    path = field.word
    if path == "metadata.name":
        is_stable = pod.workload.is_stateful
        return (
            pod.hostname.at((field.place,))
            if is_stable
            else unknown(GENERATED_NAME_REASON, field.place)
        )
    if path == "metadata.namespace" and pod.namespace:
        return known(pod.namespace, field.place)
    if path == _POD_INDEX and pod.workload.is_stateful:
        return known(str(pod.ordinal), field.place)
    label = path.removeprefix("metadata.labels['").removesuffix("']")
    if label != path and label in pod.workload.labels:
        return known(pod.workload.labels[label], field.place)
    return unknown(phrase("pod.field-at-runtime", path=path), field.place)


class Shell:
    """The variables of a container's shell during startup.

    `exported` holds those passed to the final program, and `unset` those removed.
    """

    def __init__(self, variables: dict[str, str], hostname: str) -> None:
        self._known = dict(variables)
        self._hostname = hostname
        if hostname:
            self._known.setdefault("HOSTNAME", hostname)
        self._from_outside = frozenset(variables)
        self._room = _MAX_SCRIPT  # remaining characters for variable expansion
        self.exported: dict[str, str] = {}
        self.unset: set[str] = set()

    def run(self, script: str) -> str:
        """Return the script with known expansions substituted, and record its assignments."""
        if len(script) > _MAX_SCRIPT or ("$" not in script and "unset" not in script):
            return script
        pieces = []
        end = 0
        for command in shell.commands(script):
            if not command.is_substituted and command.start >= end:
                pieces += [self._expand(script[end : command.start]), self._step(command)]
                end = command.start + len(command.text)
        return "".join(pieces) + self._expand(script[end:])

    def _step(self, command: shell.Command) -> str:
        # The quoted argument of another program may be a script for a further shell.
        text = self._expand(command.text, keeps_quoted=command.program == "sed")
        if assignment := _ASSIGNMENT.match(text):
            self._assign(assignment, command.is_conditional)
        elif command.program == "unset" and not command.is_conditional:
            self.unset.update(filter(str.isidentifier, text.split()[1:]))
        return text

    def _assign(self, assignment: re.Match[str], is_conditional: bool) -> None:
        name = assignment["name"]
        text = assignment["text"]
        value = text.strip("\"'")
        if is_conditional or "$" in value or "`" in value:
            self._known.pop(name, None)
            self.exported.pop(name, None)
            return
        self._known[name] = value
        if "export" in assignment["export"] or assignment["command"] or name in self._from_outside:
            self.exported[name] = value

    def _expand(self, piece: str, *, keeps_quoted: bool = False) -> str:
        if "$" not in piece and "`" not in piece:
            return piece
        if self._hostname:
            piece = _COMMAND.sub(lambda _: self._hostname, piece)
        piece = _PIPED.sub(self._piped, piece)
        piece = _SUM.sub(self._sum, piece)
        if keeps_quoted:
            return _QUOTING.sub(self._unless_quoted, piece)
        return _VARIABLE.sub(self._variable, piece)

    def _unless_quoted(self, match: re.Match[str]) -> str:
        return _VARIABLE.sub(self._variable, match[0]) if match["expanded"] else match[0]

    def _piped(self, match: re.Match[str]) -> str:
        text = self._known.get(match["name"], "") if match["name"] else self._hostname
        part = _PART.match(match["program"])
        if not text:
            return match[0]
        if part:
            parts = text.split("-")
            return parts[int(part[1]) - 1] if 0 < int(part[1]) <= len(parts) else ""
        return _ordinal(text) if _LAST_PART.search(match["program"]) else match[0]

    def _sum(self, match: re.Match[str]) -> str:
        left = whole_number(self._known.get(match["one"], match["one"]))
        right = whole_number(self._known.get(match["other"], match["other"]))
        if left is None or right is None:
            return match[0]
        return str(left + right if match["sign"] == "+" else left - right)

    def _variable(self, match: re.Match[str]) -> str:
        text = self._known.get(match["plain"] or match["name"])
        if text is None or len(text) > self._room:
            return match[0]
        self._room -= len(text)
        if not match["cut"]:
            return text
        return text.rpartition("-")[0] if match["cut"] == "%-*" else _ordinal(text)


def _ordinal(name: str) -> str:
    return name.rpartition("-")[2]
