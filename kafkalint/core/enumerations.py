"""Lists of names within a sentence: "a, b and c", "brokers 1 to 3"."""

from collections.abc import Container, Sequence

from kafkalint.core.generated_names import GeneratedName, korean_name, parse_name
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.sentences import ALL_BROKERS

MOST_SHOWN = 5
"""A longer list is shortened to `SHOWN_OF_MANY` names and a count."""
SHOWN_OF_MANY = 3

_KINDS = ("broker", "controller", "pool", "topic", "listener", "setting", "secret", "port", "user")
"""The nouns with which the name of an entity can start: "broker 1", "pool main"."""
_NUMBERED_NAME = regex(r"([A-Za-z][\w-]{0,99}?)(0|[1-9]\d{0,8})")
_NUMBER = regex(r"()(0|[1-9]\d{0,8})")
_OWNER_SEPARATOR = " of "
_BROKERS_IN_ZONE = f"{ALL_BROKERS} in "


def enumeration(names: Sequence[str], *, shorten: bool = False) -> str:
    """Join distinct names in English, stating once what they have in common.

    Args:
        names: Texts such as "kafka-1", "broker 1" or "log.dirs of broker 1".
        shorten: Whether a range or a count may replace some of the names.
    """
    if len(names) < 2:
        return "".join(names)
    if split := _split_owners(names):
        parts, owners = (enumeration(texts, shorten=shorten) for texts in split)
        return f"{parts}{_OWNER_SEPARATOR}{owners}"

    if all(name.startswith(_BROKERS_IN_ZONE) for name in names):
        zones = [name.removeprefix(_BROKERS_IN_ZONE) for name in names]
        return _BROKERS_IN_ZONE + enumeration(zones, shorten=shorten)

    kind = names[0].partition(" ")[0]
    if kind not in _KINDS or not all(name.startswith(f"{kind} ") for name in names):
        return _joined(names, shorten, has_kind=False).render()
    bare_names = [name.removeprefix(f"{kind} ") for name in names]
    listed = _joined(bare_names, shorten, has_kind=True).render()
    return f"{plural_of(kind)} {listed}"


def korean_enumeration(names: Sequence[str], verbatim: Container[str], *, shorten: bool) -> str:
    """Join distinct names in Korean, translating those that kafkalint generated: "브로커 1~3".

    Args:
        names: Texts such as "kafka-1", "broker 1" or "log.dirs of broker 1".
        verbatim: The texts that are kept even if they look like a generated name.
        shorten: Whether a range or a count may replace some of the names.
    """
    parsed = [parse_name(name) for name in names if name not in verbatim]
    generated = [name for name in parsed if name is not None]
    if len(generated) == len(names) and (field := _only_difference(generated)):
        first = generated[0]
        values = [name.fields[field] for name in generated]
        listed = _joined(values, shorten, has_kind=True).render("ko")
        return first.form.format_map({**first.fields, field: listed})

    texts = []
    for name in names:
        texts.append(name if name in verbatim else korean_name(name))
    if len(texts) < 2:
        return "".join(texts)
    return _joined(texts, shorten, has_kind=False).render("ko")


def _only_difference(names: Sequence[GeneratedName]) -> str:
    """Return the one field in which names of the same form differ, or "" if there is none."""
    if len({name.form for name in names}) != 1:
        return ""
    differing = []
    for field, value in names[0].fields.items():
        if any(name.fields[field] != value for name in names):
            differing.append(field)
    return differing[0] if len(differing) == 1 else ""


def _split_owners(names: Sequence[str]) -> tuple[list[str], list[str]] | None:
    """Split names of the form "PART of OWNER" into their distinct parts and owners.

    Returns None unless every owner has every part.
    """
    triples = [name.partition(_OWNER_SEPARATOR) for name in names]
    parts = list(dict.fromkeys(part for part, _, _ in triples))
    owners = list(dict.fromkeys(owner for _, _, owner in triples))
    if "" in owners or len(parts) * len(owners) != len(names):
        return None
    return parts, owners


def is_plural(names: Sequence[str]) -> bool:
    """Return whether their enumeration is plural. "log.dirs of brokers 1 and 2" is not."""
    split = _split_owners(names)
    return len(split[0] if split else names) > 1


def plural_of(noun: str) -> str:
    """Return the plural of a regular English noun."""
    if noun.endswith("y") and not noun.endswith("ey"):
        return f"{noun[:-1]}ies"
    return f"{noun}es" if noun.endswith(("s", "ch")) else f"{noun}s"


def _joined(names: Sequence[str], shorten: bool, has_kind: bool) -> Reason:
    if shorten and _is_series(names, has_kind):
        return phrase("list.range", first=names[0], last=names[-1])
    if shorten and len(names) > MOST_SHOWN:
        shown = ", ".join(names[:SHOWN_OF_MANY])
        return phrase("list.truncated", names=shown, count=len(names) - SHOWN_OF_MANY)
    return phrase("list.complete", names=", ".join(names[:-1]), last=names[-1])


def _is_series(names: Sequence[str], has_kind: bool) -> bool:
    """Return whether three or more names are consecutive. Paths, addresses and values are not."""
    first = _NUMBERED_NAME.fullmatch(names[0])
    if first is None and has_kind:
        first = _NUMBER.fullmatch(names[0])
    if first is None or len(names) < 3:
        return False
    stem, start = first.groups()
    return all(name == f"{stem}{number}" for number, name in enumerate(names, int(start)))
