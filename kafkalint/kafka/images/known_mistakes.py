"""Mistakes in the configuration of programs beside the brokers, each known by its text.

`schemas/images/mistakes.json` lists them. Patterns look at variables ("NAME=value"), at mounted
files (the path and a line break before the text), at the command ("$ ksql"), at where
something is mounted ("> /data"), and at the options of its service ("& restart=always") and of the
others in its project ("+ image=postgres:16").
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import lru_cache, partial
from re import Match
from typing import NamedTuple

from kafkalint.files.package_data import json_table
from kafkalint.formats import flat_settings
from kafkalint.formats.text import Text
from kafkalint.kafka import versions
from kafkalint.model import Image
from kafkalint.regex import regex
from kafkalint.values import Origin, Value

_NEWEST = (99, 0)
_SETTING = regex(r"[a-z][a-zA-Z0-9]*(?:[.-][\w.-]+)?(?==)")
"""The name of one in a file, in front of its value."""
_OTHERS = regex(r"\{own\}[A-Z_]+")
"""The name of another variable, in what a mistake says."""
Places = Callable[[Match[str]], tuple[Origin, ...]]
"""Where a match in a text is written; `place` is its group that matters."""
Texts = Callable[[], Iterable[tuple[str, Places]]]


class Mistake(NamedTuple):
    """A text that a program refuses (`stops`) or ignores; `place` in it is what is wrong.

    `says` may name the variable {name} and its {value}. It is no mistake if another text matches
    `unless`, or none matches `also`.
    """

    image: str
    text: str
    says: str
    stops: bool = False
    since: str = ""
    before: str = ""
    unless: str = ""
    also: str = ""


def of_file(
    image: Image, name: str, text: Text, around: Texts = tuple
) -> Iterator[tuple[Mistake, Value[str]]]:
    """Those in the settings of a file, which what is `around` it may excuse.

    Of several documents in a file, one may have what another lacks.
    """
    documents = flat_settings.read(text, name)
    for settings in documents if len(documents) == 1 else ():
        yield from of_settings(image, settings, around)


def of_settings(
    image: Image, settings: Mapping[str, Value[str]], around: Texts = tuple
) -> Iterator[tuple[Mistake, Value[str]]]:
    """Those in settings by their keys."""
    own = [(f"{key}={value.data}", partial(_where, value)) for key, value in settings.items()]
    yield from read(image, own.copy, around)


def _where(value: Value[str], _: Match[str]) -> tuple[Origin, ...]:
    return value.origins


def read(image: Image, texts: Texts, around: Texts = tuple) -> Iterator[tuple[Mistake, Value[str]]]:
    """Those of one container, each with what is wrong where it is written.

    What is true of the variable SASL_MECHANISM is so of the setting sasl.mechanism.
    """
    tag = "" if image.tag.is_unknown else image.tag.data or "latest"
    mistakes = _of_image(image.repository, tag)
    written = list(texts()) if mistakes else []
    forms = [(form, text, places) for text, places in written for form in _forms(text)]
    others = [form for form, *_ in forms] + [text for text, _ in around()] if forms else []
    for mistake, pattern in mistakes:
        for form, text, places in forms:
            match = pattern.search(form)
            if match and _is_one(mistake, match, others):
                name, _, value = text.partition("=")
                says = mistake.says if form == text else _OTHERS.sub(_as_setting, mistake.says)
                groups = {key: text[slice(*match.span(key))] for key in match.groupdict()}
                yield mistake, Value(says.format(name=name, value=value, **groups), places(match))


def _forms(text: str) -> Iterator[str]:
    """The text, and the variable that a setting in a file would be."""
    yield text
    if setting := _SETTING.match(text):
        yield re.sub("[.-]", "_", setting[0]).upper() + text[setting.end() :]


def _as_setting(other: Match[str]) -> str:
    return other[0][:5] + other[0][5:].lower().replace("_", ".")


def _is_one(mistake: Mistake, match: Match[str], texts: Iterable[str]) -> bool:
    """Whether the other texts make it one; "{own}" in their patterns is what that group has."""
    own = re.escape(match.groupdict().get("own") or "")
    unless, also = (each.replace("{own}", own) for each in (mistake.unless, mistake.also))
    is_excused = unless and any(re.search(unless, text) for text in texts)
    return not is_excused and any(re.search(also, text) for text in texts)


@lru_cache(maxsize=256)
def _of_image(repository: str, tag: str) -> list[tuple[Mistake, re.Pattern[str]]]:
    """Its mistakes with their patterns; `tag` is "" where it is not known."""
    table = json_table("images", "mistakes.json")
    mistakes = (Mistake(**each) for each in table["mistakes"])
    own = (each for each in mistakes if _concerns(each, repository, tag, table["programs"]))
    return [(each, regex(each.text)) for each in own]


def _concerns(mistake: Mistake, repository: str, tag: str, programs: dict[str, str]) -> bool:
    """Whether it is one of the image, in its version; several images may have one name."""
    if not re.search(programs.get(mistake.image, mistake.image), f"/{repository}"):
        return False
    if not (mistake.since or mistake.before):
        return True
    version = _NEWEST if tag == "latest" else versions.parts(tag)
    lowest, end = versions.parts(mistake.since) or (0, 0), versions.parts(mistake.before)
    return version is not None and lowest <= version < (end or (*_NEWEST, 0))
