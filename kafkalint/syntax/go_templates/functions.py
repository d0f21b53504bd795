"""The functions of Go's templates, of the Sprig library and of Helm that charts use."""

import base64
import hashlib
import json
import math
from collections.abc import Callable, Iterable, Iterator
from functools import lru_cache, reduce
from itertools import zip_longest
from typing import Any

from kafkalint.core.errors import InputError
from kafkalint.core.limits import Budget
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.syntax import yaml
from kafkalint.syntax.go_templates import map_functions as maps
from kafkalint.syntax.go_templates import number_functions as numbers
from kafkalint.syntax.go_templates import path_functions as paths
from kafkalint.syntax.go_templates import text_functions as texts
from kafkalint.syntax.go_templates.data import (
    UNKNOWN,
    UNRESOLVED,
    DependencyValues,
    Function,
    first_unresolved,
    from_node,
    is_true,
    is_unresolved,
    text_of,
    unknown_function,
    unknown_result,
)
from kafkalint.syntax.go_templates.syntax import RefusedError, TemplateError
from kafkalint.syntax.go_templates.yaml_output import to_pretty_yaml, to_yaml
from kafkalint.syntax.source_map import Marks, without_marks
from kafkalint.syntax.text import Text


def is_supported(name: str) -> bool:
    """Return whether a built-in function is implemented."""
    return name in _WITH_MARKS or name in _FUNCTIONS


def blocking_function(name: str, arguments: list[object], budget: Budget) -> str:
    """Return the function of Helm whose unknown result makes that of a call unknown, or ""."""
    if name in _UNIMPLEMENTED:
        return name
    needed: Iterable[object]
    if _without_must(name) in _INSPECTING:
        needed = _strings(arguments, budget)
    elif name in _CARRYING:
        needed = arguments[_STRUCTURAL_ARGUMENTS.get(name, slice(0))]
    else:
        needed = arguments
    return next(filter(None, map(unknown_function, needed)), "")


def call(name: str, arguments: list[Any], budget: Budget) -> Any:
    """Call a supported function. Raises TemplateError if it fails."""
    if name not in _CARRYING and (unresolved := next(filter(is_unresolved, arguments), None)):
        return first_unresolved(unresolved) if name in _ENCODING else unresolved
    result = _apply(name, arguments, budget)
    for argument in arguments:
        if isinstance(argument, DependencyValues):
            return _with_unknown_entries(name, result, argument)
    return result


def _with_unknown_entries(name: str, result: object, values: DependencyValues) -> object:
    """Adjust the result of a function that has seen only the known entries of `values`."""
    if name in _ENCODING or name in ("keys", "values"):
        return values.placeholder
    if name in ("toYaml", "toYamlPretty"):
        return f"{result}\n{values.placeholder}" if values else values.placeholder
    if name in _COMBINING and isinstance(result, dict):
        return DependencyValues(result, values.path, values.unset)
    return result


def _apply(name: str, arguments: list[object], budget: Budget) -> object:
    function = _WITH_MARKS.get(name)
    if function is None:
        function = _FUNCTIONS[name]
        arguments = [_unmarked_argument(argument) for argument in arguments]
    base_name = _without_must(name)
    if base_name in _LITERAL_ONLY and any(map(_has_placeholder, arguments)):
        return unknown_result(base_name)
    if base_name in _ASCII_ONLY:
        strings = "".join(argument for argument in arguments if isinstance(argument, str))
        if UNKNOWN in strings or not strings.isascii():
            return f"{UNRESOLVED}{base_name}}}"
    try:
        if name not in _SHALLOW:
            measure(arguments, budget)
        if base_name in _GROWING:
            budget.write(_GROWING[base_name](*arguments))
        result = function(*arguments)
        if isinstance(result, list):
            budget.spend(len(result))
        return result
    except TypeError, ValueError, LookupError, AttributeError, ArithmeticError, StopIteration:
        raise TemplateError(phrase("go-template.invalid-arguments", name=name)) from None


@lru_cache(maxsize=512)
def _without_must(name: str) -> str:
    base_name = name.removeprefix("must")
    return f"{base_name[:1].lower()}{base_name[1:]}"


def _has_placeholder(argument: object) -> bool:
    return isinstance(argument, str) and "${" in argument


def _unmarked_argument(argument: object) -> object:
    return without_marks(argument) if isinstance(argument, str) else argument


def measure(data: Any, budget: Budget) -> None:
    """Charge the budget for copying or printing data, counting shared parts each time.

    Charts pass their whole context to functions, so the parts are added up and charged together.
    The count stops where the budget would end, because a map can contain itself.
    """
    steps = 0
    characters = 0
    pending = [data]
    while pending and steps <= budget.steps and characters <= budget.characters:
        part = pending.pop()
        if isinstance(part, str):
            characters += len(part)
        elif isinstance(part, dict):
            steps += len(part)
            pending += part.values()
        elif isinstance(part, list):
            steps += len(part)
            pending += part
    budget.spend(steps)
    budget.write(characters)


def _strings(data: object, budget: Budget) -> Iterator[str]:
    pending = [data]
    while pending:
        part = pending.pop()
        if isinstance(part, str):
            yield part
        elif isinstance(part, (dict, list)):
            budget.spend(len(part))
            pending.extend(part.values() if isinstance(part, dict) else part)


_FIRST_LETTER = regex(r"(?<!\w)[a-z]")
_WORDS = regex(r"[A-Z]+(?![a-z])|[A-Z]?[a-z0-9]+|[0-9]+")


# Documents


def _from_yaml(text: str) -> Any:
    return maps.copied(_parsed_yaml(text))


@lru_cache(maxsize=256)  # Named templates can return a map only as YAML, so texts repeat.
def _parsed_yaml(text: str) -> object:
    try:
        documents = yaml.read(Text("", text))
    except InputError:
        return {"Error": "no YAML"}
    return _unmarked(from_node(documents[0].root if documents else None, Marks()))


def _unmarked(data: Any) -> Any:
    """Strip source marks from data that was parsed from rendered text."""
    if isinstance(data, dict):
        return {str(key): _unmarked(value) for key, value in data.items()}
    if isinstance(data, list):
        return [_unmarked(item) for item in data]
    if isinstance(data, str):
        return str.__str__(data)[:]
    return float(data) if isinstance(data, float) else data


def _to_json(data: Any, indent: int | None) -> str:
    text = json.dumps(
        _whole_numbers(data),
        sort_keys=True,
        indent=indent,
        separators=(",", ": " if indent else ":"),
        ensure_ascii=False,
    )
    return text.replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026")


def _whole_numbers(data: Any) -> Any:
    if isinstance(data, dict):
        return {key: _whole_numbers(value) for key, value in data.items()}
    if isinstance(data, list):
        return [_whole_numbers(item) for item in data]
    return int(data) if isinstance(data, float) and data.is_integer() else data


# Chart validation and random values


def _fail(message: Any) -> Any:
    raise RefusedError(phrase("go-template.fail"))


def _random(*_: Any) -> str:
    return UNKNOWN


def _certificate(*_: Any) -> dict[str, str]:
    return {"Cert": UNKNOWN, "Key": UNKNOWN}


def _first_true(*values: Any) -> Any:
    return next((value for value in values if is_true(value)), None)


def _is_empty(value: Any) -> bool:
    return not is_true(value)


def _ternary(one: Any, other: Any, condition: Any) -> Any:
    return one if condition else other


def _indented_on_new_line(width: Any, text: Any) -> str:
    return f"\n{texts.indented(width, text)}"


_WITH_MARKS: dict[str, Function] = {
    "default": lambda other, *values: values[0] if values and is_true(values[0]) else other,
    "coalesce": _first_true,
    "ternary": _ternary,
    "toString": text_of,
    "print": texts.printed,
    "indent": texts.indented,
    "nindent": _indented_on_new_line,
    "quote": texts.quoted,
    "trim": texts.trimmed,
    "toYaml": to_yaml,
    "toYamlPretty": to_pretty_yaml,
    "tuple": lambda *items: list(items),
    "not": _is_empty,
    "empty": _is_empty,
    "list": lambda *items: list(items),
    "dict": lambda *pairs: {
        str(key): value for key, value in zip_longest(pairs[::2], pairs[1::2], fillvalue="")
    },
    "set": maps.set_key,
}
"""Functions that preserve the source marks of their arguments."""

_FUNCTIONS: dict[str, Function] = {
    "fail": _fail,
    "eq": numbers.is_equal,
    "ne": lambda one, other: not numbers.is_equal(one, other),
    "lt": numbers.comparing(lambda one, other: one < other),
    "le": numbers.comparing(lambda one, other: one <= other),
    "gt": numbers.comparing(lambda one, other: one > other),
    "ge": numbers.comparing(lambda one, other: one >= other),
    "deepEqual": maps.is_deep_equal,
    "len": len,
    "kindOf": maps.kind_of,
    "kindIs": lambda kind, data: maps.kind_of(data) == kind,
    "typeOf": maps.type_name,
    "typeIs": lambda name, data: maps.type_name(data) == name,
    "typeIsLike": lambda name, data: maps.type_name(data) == name,
    "all": lambda *values: all(map(is_true, values)),
    "any": lambda *values: any(map(is_true, values)),
    # text
    "printf": texts.printf,
    "println": lambda *values: " ".join(map(texts.plain, values)) + "\n",
    "squote": lambda *values: " ".join(
        f"'{texts.plain(value)}'" for value in values if value is not None
    ),
    "upper": lambda text: text.upper(),
    "lower": lambda text: text.lower(),
    "title": lambda text: _FIRST_LETTER.sub(lambda letter: letter[0].upper(), text),
    "untitle": lambda text: text[:1].lower() + text[1:],
    "trimAll": lambda characters, text: text.strip(characters),
    "trimPrefix": lambda prefix, text: text.removeprefix(prefix),
    "trimSuffix": lambda suffix, text: text.removesuffix(suffix),
    "trunc": lambda length, text: text[length:] if length < 0 else text[:length],
    "substr": lambda start, end, text: text[max(start, 0) : end if end >= 0 else None],
    "replace": lambda old, new, text: text.replace(old, new),
    "contains": lambda part, text: part in text,
    "hasPrefix": lambda prefix, text: text.startswith(prefix),
    "hasSuffix": lambda suffix, text: text.endswith(suffix),
    "repeat": lambda count, text: text * int(count),
    "nospace": lambda text: "".join(text.split()),
    "cat": lambda *values: " ".join(texts.plain(value) for value in values if value is not None),
    "camelcase": lambda text: "".join(word.title() for word in _WORDS.findall(text)),
    "kebabcase": lambda text: "-".join(_WORDS.findall(text)).lower(),
    "snakecase": lambda text: "_".join(_WORDS.findall(text)).lower(),
    "join": texts.joined,
    "split": lambda separator, text: texts.numbered_parts(separator, -1, text),
    "splitn": texts.numbered_parts,
    "splitList": lambda separator, text: text.split(separator),
    "regexMatch": texts.has_match,
    "regexFind": texts.first_match,
    "regexFindAll": texts.all_matches,
    "regexReplaceAll": texts.replaced,
    "regexReplaceAllLiteral": lambda pattern, text, new: texts.pattern_of(pattern, text).sub(
        lambda _: new, text
    ),
    "regexSplit": texts.split,
    "b64enc": texts.unless_unknown(lambda data: base64.b64encode(data).decode()),
    "b64dec": lambda text: (
        UNKNOWN if UNKNOWN in text else base64.b64decode(text).decode("utf-8", "replace")
    ),
    "sha256sum": texts.unless_unknown(lambda data: hashlib.sha256(data).hexdigest()),
    "sha1sum": texts.unless_unknown(
        lambda data: hashlib.sha1(data, usedforsecurity=False).hexdigest()
    ),
    # paths and URLs
    "base": paths.base,
    "dir": paths.directory,
    "clean": paths.clean,
    "ext": paths.extension,
    "urlParse": paths.url_parts,
    # numbers
    "int": numbers.whole,
    "int64": numbers.whole,
    "atoi": numbers.whole,
    "float64": numbers.to_float,
    "add": lambda *values: sum(map(numbers.whole, values)),
    "add1": lambda value: numbers.whole(value) + 1,
    "sub": lambda one, other: numbers.whole(one) - numbers.whole(other),
    "mul": lambda *values: reduce(
        lambda one, other: one * other % 2**63, map(numbers.whole, values)
    ),
    "div": lambda one, other: int(numbers.whole(one) / numbers.whole(other)),
    "mod": lambda one, other: int(math.fmod(numbers.whole(one), numbers.whole(other))),
    "addf": numbers.float_sum,
    "add1f": lambda value: numbers.float_sum(value, 1),
    "subf": numbers.float_difference,
    "mulf": numbers.float_product,
    "divf": numbers.float_quotient,
    "maxf": lambda *values: max(map(numbers.to_float, values)),
    "minf": lambda *values: min(map(numbers.to_float, values)),
    "max": lambda *values: max(map(numbers.whole, values)),
    "min": lambda *values: min(map(numbers.whole, values)),
    "ceil": lambda value: float(math.ceil(numbers.to_float(value))),
    "floor": lambda value: float(math.floor(numbers.to_float(value))),
    "round": numbers.rounded,
    "until": lambda count: list(range(0, int(count), 1 if count > 0 else -1)),
    "untilStep": lambda first, last, step: list(range(first, last, step)),
    "seq": numbers.sequence,
    "semverCompare": numbers.semver_compare,
    "semver": numbers.semver_numbers,
    # lists
    "first": lambda items: items[0] if items else None,
    "last": lambda items: items[-1] if items else None,
    "rest": lambda items: items[1:],
    "initial": lambda items: items[:-1],
    "append": lambda items, item: [*(items or ()), item],
    "prepend": lambda items, item: [item, *(items or ())],
    "concat": lambda *lists: [item for items in lists for item in items or ()],
    "reverse": lambda items: items[::-1],
    "slice": lambda items, start=0, end=None: items[start:end],
    "has": maps.has,
    "without": lambda items, *others: [item for item in items if not maps.has(item, others)],
    "compact": lambda items: [item for item in items if is_true(item)],
    "uniq": maps.unique,
    "sortAlpha": lambda items: sorted(map(texts.plain, items)),
    "toStrings": lambda items: list(map(texts.plain, items)),
    # maps
    "index": maps.index,
    "get": lambda data, key: data.get(key, ""),
    "dig": maps.dig,
    "hasKey": maps.has_key,
    "keys": lambda *maps: [key for data in maps for key in sorted(data)],
    "values": lambda *maps: [data[key] for data in maps for key in sorted(data)],
    "pluck": lambda key, *maps: [data[key] for data in maps if key in data],
    "pick": lambda data, *keys: {key: data[key] for key in data if key in keys},
    "omit": lambda data, *keys: {key: data[key] for key in data if key not in keys},
    "unset": maps.unset_key,
    "merge": maps.merging(overwrite=False),
    "mergeOverwrite": maps.merging(overwrite=True),
    "deepCopy": maps.copied,
    # documents
    "fromYaml": lambda text: _from_yaml(text) or {},
    **dict.fromkeys(("fromYamlArray", "fromJsonArray"), lambda text: _from_yaml(text) or []),
    "fromJson": _from_yaml,
    "toJson": lambda data: _to_json(data, None),
    "toPrettyJson": lambda data: _to_json(data, 2),
    "toRawJson": lambda data: json.dumps(
        _whole_numbers(data), sort_keys=True, separators=(",", ":"), ensure_ascii=False
    ),
    # random values and times
    **dict.fromkeys(
        ("randAlphaNum", "randAlpha", "randNumeric", "randAscii", "uuidv4", "now", "date"), _random
    ),
    **dict.fromkeys(("genPrivateKey", "derivePassword", "htpasswd", "bcrypt"), _random),
    **dict.fromkeys(
        ("genCA", "genSelfSignedCert", "genSignedCert", "genCAWithKey", "buildCustomCert"),
        _certificate,
    ),
}
_UNIMPLEMENTED = frozenset(
    "abbrev abbrevboth adler32sum ago b32dec b32enc biggest call chunk dateInZone dateModify"
    " date_in_zone date_modify decryptAES duration durationRound encryptAES fromToml"
    " genSelfSignedCertWithKey genSignedCertWithKey getHostByName hello html htmlDate"
    " htmlDateInZone initials isAbs js mustChunk mustDateModify mustPush mustToDate mustToToml"
    " must_date_modify osBase osClean osDir osExt osIsAbs plural push randBytes randInt"
    " regexQuoteMeta sha512sum shuffle swapcase toDate toDecimal toToml trimall unixEpoch urlJoin"
    " urlquery wrap wrapWith".split()
)
"""The other functions of Helm 4.2 (pkg/engine/funcs.go), Sprig 3.3 and Go's text/template."""

_CARRYING = frozenset(
    "default coalesce print printf cat indent nindent quote squote trim tuple list dict set append"
    " prepend fail".split()
)
"""Functions that pass an unresolved argument on. The result of any other is unresolved."""

_STRUCTURAL_ARGUMENTS = {
    "append": slice(1),
    "prepend": slice(1),
    "set": slice(2),
    "dict": slice(0, None, 2),
}
"""The positions of the collections and keys that the functions in `_CARRYING` need to know."""

_INSPECTING = frozenset("has without compact uniq sortAlpha deepEqual".split())
"""Functions whose result depends on every member of their arguments."""

_ENCODING = frozenset(
    "sha256sum sha1sum b64enc len toJson toRawJson toPrettyJson deepEqual".split()
)
"""Functions whose result does not contain the known parts of a text as they are."""

_COMBINING = frozenset("merge mergeOverwrite mustMerge mustMergeOverwrite pick omit".split())
"""Functions that build a map from the entries of others."""

_SHALLOW = frozenset(
    "default coalesce ternary not empty list dict set len kindOf kindIs typeOf typeIs all"
    " any tuple first last rest initial append prepend concat slice index get dig hasKey keys"
    " values pluck pick omit unset".split()
)
"""Functions that do not traverse their arguments."""

_ASCII_ONLY = frozenset(
    "len trunc substr upper lower title untitle camelcase kebabcase snakecase int int64 atoi"
    " float64 lt le gt ge regexMatch regexFind semverCompare semver".split()
)
"""Functions that match Go's results only for known ASCII text."""

_LITERAL_ONLY = frozenset(
    "base dir clean ext urlParse splitn regexFindAll deepEqual addf add1f subf mulf divf maxf"
    " minf".split()
)
"""Functions whose result is unknown for text with any placeholder, also helmfile's or Argo CD's."""

_GROWING: dict[str, Callable[..., int]] = {
    "until": lambda count: abs(int(count)),
    "untilStep": lambda first, last, step: abs(last - first),
    "seq": lambda *limits: int(max(map(abs, limits))),
    "repeat": lambda count, text: int(count) * len(text),
    "indent": lambda width, text: int(width) * (text_of(text).count("\n") + 1),
    "nindent": lambda width, text: int(width) * (text_of(text).count("\n") + 1),
    "replace": lambda old, new, text: text.count(old) * len(new),
    "regexReplaceAll": lambda pattern, text, new: len(text) * len(new),
    "regexReplaceAllLiteral": lambda pattern, text, new: len(text) * len(new),
    "join": lambda separator, items: len(separator) * len(items),
}
"""Output size estimates for functions whose output can exceed their input."""

_FUNCTIONS |= {
    f"must{name[0].upper()}{name[1:]}": function
    for name, function in [*_FUNCTIONS.items(), *_WITH_MARKS.items()]
}
