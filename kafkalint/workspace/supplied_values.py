"""The placeholders that replace the values of user-supplied variables in reports."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from typing import NamedTuple

from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.syntax.text import Text

_VARIABLE = regex(r"""(?ms)^\s{0,8}"?([\w-]+)"?\s*[:=]\s*(.*?)(?=^\s{0,8}"?[\w-]+"?\s*[:=]|\Z)""")
"""The name and the whole value of a variable in a .tfvars file."""
_QUOTED = regex(r'"((?:[^"\\\n]|\\.)++)"?')
# Our choice: redacting words of fewer than five characters would garble unrelated text.
_WORD = regex(r"""[^\s"'\\/:=,;@?&\[\]{}]{5,}""")


class SuppliedValues(NamedTuple):
    """The values that the user supplied, which reports must not show.

    Attributes:
        variables: The name and the unmasked value of each variable.
        var_files: The paths of the Terraform variable files.
        load: Returns the text of a variable file, or None. Raises InputError.
        is_private: Returns whether a variable file is private to the CI job of a pull request.
    """

    variables: Sequence[tuple[str, str]]
    var_files: Sequence[str]
    load: Callable[[str], Text | None]
    is_private: Callable[[str], bool]

    def placeholders(self, *, only_private: bool = False) -> dict[str, str]:
        """Map each value, and each string within it, to the placeholder of its variable.

        `only_private` omits unmodified tracked files, which anyone can read.
        """
        variables = list(self.variables)
        for path in self.var_files:
            with suppress(InputError):
                text = self.load(path)
                if text and (not only_private or self.is_private(path)):
                    variables += _VARIABLE.findall(text.content)

        placeholders = {}
        for name, value in variables:
            for string in (value, *_QUOTED.findall(value)):
                placeholders[string] = f"‹{name}›"
        return placeholders


def word_placeholders(
    placeholders: Mapping[str, str], public_files: Iterable[Text]
) -> dict[str, str]:
    """Map each word of the values, also in lower and upper case, to the placeholder of its value.

    An untrusted file can have a value split up as a path, a mount or a listener. Words that also
    occur in `public_files` or their paths are omitted.
    """
    public_texts = [f"{file.path}\n{file.content}".lower() for file in public_files]
    by_word = {}
    for value, placeholder in placeholders.items():
        for word in _WORD.findall(value):
            if any(word.lower() in text for text in public_texts):
                continue
            for spelling in (word, word.lower(), word.upper()):
                by_word[spelling] = placeholder
    return by_word
