"""Values as they may be printed."""

import math
from dataclasses import dataclass, replace
from functools import cache
from typing import Any, Literal

from kafkalint.core.phrases import Reason
from kafkalint.core.regex import regex
from kafkalint.core.sentences import default_label
from kafkalint.core.values import HIDDEN, Origin, Provenance, Value
from kafkalint.engine.report import Report
from kafkalint.knowledge.definitions.settings import exists_in_any_version
from kafkalint.knowledge.secrets.detection import random_words
from kafkalint.knowledge.secrets.printable import (
    is_password,
    is_plain_list,
    is_printable,
    may_print_reason,
)
from kafkalint.model import Cluster, platform_of
from kafkalint.model.facts.nodes import is_operated
from kafkalint.reporters._locations import location
from kafkalint.reporters.localization import localize, say

_KEY = regex(r"[a-z][a-z\d_-]{0,40}(?:\.[a-zA-Z\d_-]{1,60}){1,12}")


@dataclass(frozen=True)
class Cell:
    """A value that is safe to print.

    Attributes:
        source: Where it is written, or whose default it is.
        reason: Why it is unknown, or a remark on a known one.
    """

    state: Literal["known", "not-set", "unknown", "hidden"]
    value: int | float | bool | str | None = None
    source: str = ""
    reason: str = ""

    @property
    def content(self) -> tuple[str, object]:
        """What it shows, whatever its source."""
        return self.state, self.value


NOT_SET = Cell("not-set")


class Cells:
    """Turns the values of one cluster into cells, in the report language."""

    def __init__(self, report: Report, cluster: Cluster) -> None:
        self.report = report
        self.cluster = cluster
        self.setting = cache(self._setting)  # Many topics inherit the same value.

    def fact(self, value: Value[Any]) -> Cell:
        """Return the cell of a count, a version or another property that is no setting."""
        is_plain = not value.is_known or is_plain_list(_text(value.data))
        return self._cell(value, is_plain)

    def _setting(self, key: str, value: Value[Any], scope: str) -> Cell:
        """Return the cell of a "broker" or "topic" setting. A plugin's value may be anything."""
        if self.key(key) == HIDDEN:
            return self._cell(value, is_allowed=False)
        if value.is_known:
            return self._cell(value, is_printable(key, _text(value.data), scope))
        if value.is_absent or may_print_reason(key, scope):
            return self._cell(value, is_allowed=True)
        cell = self._cell(value, is_allowed=not is_password(key, scope))
        # The real reason may quote the value.
        return replace(cell, reason=say("show.undetermined")) if cell.state == "unknown" else cell

    def _cell(self, value: Value[Any], is_allowed: bool) -> Cell:
        if value.is_absent:
            return NOT_SET
        source = self._source(value)
        if not is_allowed or self.report.is_secret(value):
            return Cell("hidden", source=source)
        if value.is_unknown:
            return Cell("unknown", source=source, reason=self.reason(value.reason))
        is_finite = isinstance(value.data, float) and math.isfinite(value.data)  # JSON has no NaN.
        if is_finite or isinstance(value.data, int):
            return Cell("known", value.data, source)
        text = _text(value.data)
        if self.report.hide(text) != text:
            return Cell("hidden", source=source)
        return Cell("known", text, source)

    def key(self, key: str) -> str:
        """Return a key, unless it may be a part of a secret that was broken over two lines."""
        if self.report.hide(key) != key:
            return HIDDEN
        if exists_in_any_version(key, "topic") or exists_in_any_version(key):
            return key
        return key if _KEY.fullmatch(key) and not any(random_words(key)) else HIDDEN

    def reason(self, reason: Reason) -> str:
        """Return why a value is unknown."""
        return localize(self.cluster.gaps.explained(reason).sanitized(self.report.hide))

    def location(self, origin: Origin) -> str:
        """Return "path:line" for where a value is written, or its resource."""
        source = origin.source
        text = location(source, with_column=False)
        is_path = bool(source.path) and not source.address and not source.is_generated
        return text if is_path else self.report.hide(text)

    def _source(self, value: Value[Any]) -> str:
        if not value.is_default:
            return self.location(value.origins[0]) if value.origins else ""
        label = default_label(value.reason)
        if label != value.reason:
            return self.report.hide(localize(label))
        if value.provenance is Provenance.KAFKA:
            return say("default.label", source="Kafka")
        if value.provenance is Provenance.IMAGE:
            return say("default.label-of-image")
        if self.cluster.managed is not None or is_operated(self.cluster):
            return say("default.label", source=platform_of(self.cluster).title)
        return self.reason(value.reason)


def _text(data: object) -> str:
    return ",".join(map(str, data)) if isinstance(data, tuple) else str(data)
