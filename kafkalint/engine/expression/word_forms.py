"""The singular and plural that a template spells out: `{node.name} {has|have} no rack`.

`{one|several}` follows the placeholder before it, which is a name or else a count.
`{PLACEHOLDER:one|several}` follows the length of the list in any placeholder of the text.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from kafkalint.core.enumerations import is_plural
from kafkalint.core.regex import regex
from kafkalint.core.sentences import ALL_BROKERS

WORD_FORMS = regex(
    r"\{(?:(?P<placeholder>[\w.]{1,99}):)?"
    r"(?P<one>[A-Za-z][A-Za-z ]{0,99})\|(?P<several>[A-Za-z][A-Za-z ]{0,99})\}"
)


@dataclass(frozen=True, slots=True)
class ShownValue:
    """The value of a placeholder as text.

    Attributes:
        items: Its only text, or the elements of its list.
        is_name: Whether the placeholder is a name, like `{node.name}`.
    """

    items: Sequence[str]
    is_name: bool = False

    @property
    def is_several(self) -> bool:
        """Whether it takes the plural."""
        return is_plural(self.items) or any(item.startswith(ALL_BROKERS) for item in self.items)


def with_forms_chosen(text: str, previous: ShownValue, values: Mapping[str, ShownValue]) -> str:
    """Return the words between two placeholders, with one of each pair of forms.

    Args:
        text: The words.
        previous: The value that stands before them.
        values: The value of every placeholder of the template, by its expression.
    """

    def chosen(forms: re.Match[str]) -> str:
        if forms["placeholder"]:
            is_several = values[forms["placeholder"]].is_several
        elif previous.is_name:
            is_several = previous.is_several
        else:
            is_several = list(previous.items) != ["1"]
        return forms["several" if is_several else "one"]

    return WORD_FORMS.sub(chosen, text)
