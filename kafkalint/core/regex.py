"""Regular expressions that are compiled on first use, which shortens the start-up."""

import re
from typing import Any, cast

_METHODS = ("search", "match", "fullmatch", "split", "findall", "finditer", "sub", "subn")


class _LazyPattern:
    """A proxy that compiles its pattern when an attribute is first accessed."""

    def __init__(self, text: str | bytes, flags: int) -> None:
        self._text = text
        self._flags = flags

    def __getattr__(self, name: str) -> Any:
        compiled: re.Pattern[Any] = re.compile(self._text, self._flags)
        self.__dict__.update((method, getattr(compiled, method)) for method in _METHODS)
        return getattr(compiled, name)


def regex[AnyStr: (bytes, str)](text: AnyStr, flags: int = 0) -> re.Pattern[AnyStr]:
    """Return a lazy `re.compile(text, flags)`. An invalid pattern raises on first use."""
    return cast("re.Pattern[AnyStr]", _LazyPattern(text, flags))
