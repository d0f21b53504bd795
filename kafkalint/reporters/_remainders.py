"""Withholding of the text that follows the quotable part of a setting's value.

Rules quote values whole, split into items, or in upper case as Kafka reads a listener's name. So
the text is removed from finished messages, and no rule has to do it. The value keeps its beginning
and the separator, which show what is wrong with it: "num.io.threads=8 # ‹hidden›".
"""

from collections.abc import Callable, Iterable, Iterator, Sequence

from kafkalint.core.quoting import SplitValue, split_value
from kafkalint.core.record import Record
from kafkalint.core.regex import regex
from kafkalint.core.values import HIDDEN, Value
from kafkalint.core.visible import visible
from kafkalint.knowledge.secrets.detection import is_distinct
from kafkalint.knowledge.secrets.own_wording import is_own_wording
from kafkalint.model import Managed, Node, RelatedService, Topic

_WORD = regex(r"\w(?:[^\s,;:/=?&#\"'‹›]*\w)?")
_SPACES = regex(r"\s+")
_SPELLINGS: tuple[Callable[[str], str], ...] = (
    str.upper,
    str.lower,
    visible,
    lambda text: _SPACES.sub(" ", text),
    str,
)


def replacements(
    records: Sequence[Record], names: str, hide: Callable[[str], str]
) -> dict[str, str]:
    """Map each text that must not be quoted from a setting's value to its replacement.

    Args:
        records: All records of the model.
        names: The names that a report prints anyway.
        hide: Redacts known secrets, which happens to a message first.
    """
    settings = set(_settings(records))
    texts = {text for _, text in settings if split_value(text).remainder}
    if not texts:
        return {}
    quotable = (f"{key}={split_value(text).quotable}" for key, text in settings)
    printed_anyway = "\n".join([names, *quotable]).lower()

    def is_public(text: str) -> bool:
        return text.lower() in printed_anyway or is_own_wording(text)

    found = {}
    for text in sorted(texts | set(map(hide, texts))):
        for original, kept in _withheld(split_value(text), is_public):
            for spell in _SPELLINGS:
                found[spell(original)] = spell(kept) + HIDDEN
    return found


def _settings(records: Iterable[Record]) -> Iterator[tuple[str, str]]:
    """Yield the key and the text of each setting, including those that a later line replaces."""
    for record in records:
        values: list[tuple[str, Value[str]]] = []
        if isinstance(record, Node | Topic | RelatedService):
            values += record.settings.items()
        if isinstance(record, Node):
            values += [(key, old) for key, olds in record.replaced.items() for old in olds]
        if isinstance(record, Managed):
            values += record.overridden_settings.items()
        for key, value in values:
            is_own_text = value.is_default  # such as the name that stands for an unknown zone
            if isinstance(value.known_part, str) and not value.sensitive and not is_own_text:
                yield key, str(value.known_part)


def _withheld(value: SplitValue, is_public: Callable[[str], bool]) -> Iterator[tuple[str, str]]:
    """Yield the parts of a remainder that a message can have, each with the text to keep."""
    # With what precedes it, even an ordinary word is recognizable as a part of this value.
    context = value.quotable[-1:] + value.separator
    is_comment = bool(value.quotable) and "#" in value.separator
    first_item = value.remainder.partition(",")[0].rstrip()
    for part in filter(None, (value.remainder, first_item)):
        if is_comment or not is_public(part):
            yield context + part, context
    for word in _WORD.findall(value.remainder):
        if is_distinct(word) and not is_public(word):
            yield word, ""
