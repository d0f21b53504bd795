"""Problems, which checks return as data, and the effects that a change can have."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from enum import StrEnum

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
            entities, `Value`s and `Reason`s, but no wording. A sensitive `Value` is hidden, and the
            source of a default `Value` is appended to the message.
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


class Effect(StrEnum):
    """What applying a change does, from the most to the least serious."""

    DELETES_DATA = "deletes-data"
    STOPS_CLIENTS = "stops-clients"
    REFUSED = "refused"
    IRREVERSIBLE = "irreversible"
    UNCHECKED = "unchecked"
    RESTARTS = "restarts"

    @property
    def is_harmful(self) -> bool:
        """Whether it is reported as a finding. The other effects are only listed."""
        return self not in (Effect.IRREVERSIBLE, Effect.UNCHECKED, Effect.RESTARTS)

    @property
    def rank(self) -> int:
        """The position in reports, 0 for the most serious."""
        return list(Effect).index(self)
