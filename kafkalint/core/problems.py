"""Problems: the data that checks return. Their wording is in the rule files."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from kafkalint.core.values import Origin


@dataclass(frozen=True, init=False, eq=False)
class Problem:
    """One problem of one subject.

    Attributes:
        code: The key of the problem under `problems:` in its rule file.
        origins: The locations that decide it, the primary one first. If empty, the finding points
            at the subject.
        item: The name that distinguishes problems of one subject with the same code, such as a
            setting or a listener. It is part of the finding's identity, so it must not contain
            counts, line numbers or secrets. Templates can use it as `{item}`.
        values: Variables for the templates and conditions of the rule file: names, numbers, lists,
            entities and `Value`s, but no phrases. A sensitive `Value` is hidden, and the source of
            a default `Value` is appended to the message.
    """

    code: str
    origins: tuple[Origin, ...]
    item: str
    values: Mapping[str, object]

    def __init__(
        self, code: str, /, origins: Iterable[Origin] = (), item: str = "", **values: object
    ) -> None:
        distinct = tuple(dict.fromkeys(origins))
        vars(self).update(code=code, origins=distinct, item=item, values=values)
