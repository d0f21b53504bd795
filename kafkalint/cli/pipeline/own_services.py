"""Services that a project writes itself for the pods of Strimzi's, and that open them to others.

They are looked for in the text, as they may be in templates and scripts, too.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator

from kafkalint.core.regex import regex

_NEXT_DOCUMENT = regex(r"(?m)^(?=---)")
_COMMENT = regex(r"(?<!\S)#.*")
_OPENS = regex(r"LoadBalancer|NodePort|externalIPs")
_SELECTOR = regex(r"""selector["']?\s{0,9}:""")
_LABEL = regex(r"""(strimzi\.io|app\.kubernetes\.io)/[\w-]{1,63}["']?\s{0,9}:\W{1,9}([\w.-]+)""")
_PORT = regex(r"""[Pp]ort["']?:\W{1,9}(\w+)""")
_LABELS = 400  # characters of a selector


def first_new(text: str, earlier: str, clusters: Collection[str]) -> int:
    """The line of one for the `clusters` that `earlier` does not have so; 0 where none is."""
    known = {opening for _, opening in _services(earlier, clusters)}
    return next((line for line, opening in _services(text, clusters) if opening not in known), 0)


def _services(text: str, clusters: Collection[str]) -> Iterator[tuple[int, tuple[str, ...]]]:
    """The line that opens each, and its type, ports and pods."""
    names = {"kafka", *clusters, *(f"strimzi-{name}" for name in clusters)}
    line = 1
    for document in _NEXT_DOCUMENT.split(_COMMENT.sub("", text)) if clusters else ():
        opens = _OPENS.search(document)
        pods = [
            name
            for selector in (_SELECTOR.finditer(document) if opens else ())
            for owner, name in _LABEL.findall(document, selector.end(), selector.end() + _LABELS)
            if owner == "strimzi.io" or name in names
        ]
        if opens and pods:
            opening = (*_OPENS.findall(document), *_PORT.findall(document), *pods)
            yield line + document.count("\n", 0, opens.start()), opening
        line += document.count("\n")
