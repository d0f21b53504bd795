"""The words that kafkalint prints itself.

Masking a weak password that is one of them would garble every sentence that has it, and each such
sentence would give the password away.
"""

from functools import cache

from kafkalint.core.package_data import data_dir
from kafkalint.core.regex import regex

_DATA_FILES = ("phrases.yaml", "requirements.yaml")
WORD = regex(r"[^\W_]+")


def is_own_wording(text: str) -> bool:
    """Return whether text occurs, in exactly this spelling, in a built-in rule, phrase or step."""
    return text.encode(errors="replace") in _wording()


def is_own_word(word: str) -> bool:
    """Return whether a word occurs there on its own, in any case."""
    return word.lower() in _words()


@cache
def _words() -> frozenset[str]:
    return frozenset(WORD.findall(_wording().decode().lower()))


@cache
def _wording() -> bytes:
    paths = [data_dir("schemas") / "data" / name for name in _DATA_FILES]
    paths += data_dir("schemas").glob("data/targets/*.yaml")
    paths += data_dir("rules").glob("*/*.yaml")
    # The examples of a rule come last. They have passwords, and no report prints them.
    return b"\n".join(path.read_bytes().partition(b"\nexamples:")[0] for path in paths)
