"""Extraction of metrics and thresholds from Datadog monitor queries.

docs.datadoghq.com/api/latest/monitors, section on the syntax of queries.
"""

from kafkalint.core.errors import SyntaxProblem
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.syntax.placeholders import mask, placeholder, unmask
from kafkalint.syntax.promql import COMPARISONS, FILLED_IN, MAX_LENGTH, Label, Term

ANY_TAG = "?"
"""The name of a label for a placeholder that may stand for any tags."""
METRIC_MONITOR_TYPES = ("query alert", "metric alert")

_MASKED = r"\ue000-\ue07f"
_WORD = rf"[\w{_MASKED}]{{1,200}}"
_QUERY = regex(rf"{_WORD}\({_WORD}\): ?(.{{1,2000}}?)([<>=!]=?) ?(\S{{1,200}})")
_METRIC = regex(
    rf"\b(avg|sum|min|max):([\w.{_MASKED}]{{1,200}})"
    r"\{([^{}]{0,500})\}(?: ?by ?\{([^{}]{0,200})\})?"
)
_TAG = regex(
    r"(?i)(?P<negation>!|\bNOT \(?)?(?P<name>[^\s,:()!]+)"
    r"(?::(?P<value>[^\s,()]+)| (?P<list_negation>NOT )?IN ?\((?P<list>[^()]*)\))?"
)
_HARMLESS = regex(r"default_zero|[()\s]")


def read(text: str) -> tuple[Term, ...]:
    """Parse a query into one term per metric. Raises SyntaxProblem.

    A placeholder becomes FILLED_IN in the threshold, and stays in metrics and tag values. The
    alternative values of a tag are separated by "|".
    """
    if len(text) > MAX_LENGTH:
        raise SyntaxProblem(phrase("query.too-long"))
    text = " ".join(text.split())
    while (tag := placeholder(text)) and mask(tag) != tag:
        text = text.replace(tag, mask(tag))
    match = _QUERY.fullmatch(text)
    if match is None or match[2] not in COMPARISONS or not _METRIC.search(match[1]):
        raise SyntaxProblem(phrase("query.unsupported"))
    expression, sign, limit = match.groups()
    try:
        threshold = FILLED_IN if placeholder(unmask(limit)) else float(limit)
    except ValueError:
        raise SyntaxProblem(phrase("query.threshold-not-number")) from None
    is_combined = _HARMLESS.sub("", _METRIC.sub("", expression)) != ""
    return tuple(
        Term(
            unmask(metric),
            tuple(_labels(tags)),
            functions=(function,),
            by=_group_names(groups),
            comparison=COMPARISONS[sign],
            threshold=threshold,
            is_combined=is_combined,
        )
        for function, metric, tags, groups in _METRIC.findall(expression)
    )


def _group_names(groups: str) -> tuple[str, ...]:
    return tuple(unmask(name.strip()) for name in groups.split(",") if name.strip())


def _labels(tags: str) -> list[Label]:
    values: dict[tuple[str, str], list[str]] = {}
    for tag in _TAG.finditer(tags):
        name = unmask(tag["name"])
        operator = "!=" if tag["negation"] or tag["list_negation"] else "="
        if placeholder(name):
            values[ANY_TAG, "="] = [name]
        elif alternatives := tag["value"] or tag["list"]:
            for value in alternatives.split(","):
                values.setdefault((name, operator), []).append(unmask(value.strip(' "')))
    return [Label(name, operator, "|".join(texts)) for (name, operator), texts in values.items()]
