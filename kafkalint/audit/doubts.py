"""What the inputs that commands may pass to a root module, a playbook or a template would change.

Each cluster is read again, alone, with some of the doubts about its inputs applied.
"""

import posixpath
from bisect import bisect_left
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import cache, partial

from kafkalint.audit.answers import (
    Answers,
    answers_of,
    is_production,
    narrowed_caveat,
    withdrawing,
)
from kafkalint.audit.linking import Linked, link
from kafkalint.audit.options import Options
from kafkalint.audit.reading import Parts, Trial, read
from kafkalint.core import crashes, log
from kafkalint.core.missing_inputs import InputKind, MissingInput
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.model import Cluster
from kafkalint.model.inputs import Caveat, contradiction_caveat, notices_of, open_word_caveat
from kafkalint.workspace.doubts import Doubt, DoubtKind

_MAX_TRIALS = 8
"""Our limit on the doubts that are tried one by one, since each costs a reading."""

_MODULES = (".tf", ".tofu", ".tf.json", ".hcl")
_DEFERRED: tuple[DoubtKind, ...] = ("deferred", "contradicting")
type _Trial = Callable[[frozenset[Doubt]], Answers | None]


def with_doubts(linked: Linked, units: Sequence[Parts], options: Options) -> Linked:
    """Give the clusters a caveat for each doubt that changes an answer.

    The audit is incomplete if a doubt withdraws a high or critical finding in production.
    """
    clusters = []
    notices = list(linked.notices)
    for cluster in linked.clusters:
        caveats: list[Caveat] = []
        for parts in units:
            doubts = [doubt for doubt in parts.files.doubts.found if _concerns(doubt, cluster)]
            declaration = parts.unit.declaration.name if parts.unit.declaration else ""
            if not doubts or declaration != cluster.configured.declaration:
                continue
            trial = cache(partial(_answers, cluster, parts, options))
            with crashes.contained(notices, "checking it with other values", cluster.anchor.path):
                caveats += _caveats([doubt for doubt in doubts if doubt.kind in _DEFERRED], trial)
                caveats += _open_word_caveats(doubts, trial)
                if is_production(cluster, options):
                    notices += _withdrawals(cluster, doubts, trial)
        clusters.append(cluster.with_caveats(caveats))
    return linked._replace(clusters=tuple(clusters), notices=tuple(dict.fromkeys(notices)))


def _concerns(doubt: Doubt, cluster: Cluster) -> bool:
    modules = (posixpath.dirname(path) or "." for path in cluster.files if path.endswith(_MODULES))
    paths = {*cluster.files, *modules}
    return cluster.is_kafka and doubt.deployment in paths


def _open_word_caveats(doubts: Sequence[Doubt], trial: _Trial) -> Iterator[Caveat]:
    named = frozenset(doubt for doubt in doubts if doubt.kind != "open")
    if open_word := next((doubt for doubt in doubts if doubt.kind == "open"), None):
        caveat = open_word_caveat(open_word.origin)
        if narrowed := narrowed_caveat(caveat, trial(named), trial(frozenset(doubts))):
            yield replace(narrowed, problems=frozenset())


def _withdrawals(cluster: Cluster, doubts: Sequence[Doubt], trial: _Trial) -> list[Notice]:
    """Return the notice for the first doubt that withdraws a high or critical finding."""
    named = [doubt for doubt in doubts if doubt.kind != "open"]
    trusting = trial(frozenset()) if named else None
    if trusting is None or not trusting.serious_problems:
        return []

    def withdraws(count: int) -> bool:
        doubting = trial(frozenset(named[:count]))
        return doubting is None or not trusting.serious_problems <= doubting.problems

    if not withdraws(len(named)):
        return []
    count = bisect_left(range(len(named)), True, 1, key=withdraws)
    caveat = _named_caveat(named[count - 1 : count])
    # The cluster does not get it, because the values that the doubt names are unknown already.
    return list(notices_of([withdrawing(caveat, cluster)]))


def _caveats(doubts: Sequence[Doubt], trial: _Trial) -> Iterator[Caveat]:
    """Yield the caveat of each doubt that changes an answer, or else that of all together."""
    together = _caveat(doubts, trial) if doubts else None
    if together is None:
        return
    explained: set[object] = set()
    for doubt in doubts[:_MAX_TRIALS]:
        if caveat := _caveat([doubt], trial):
            yield caveat
            explained.update(caveat.requirements, caveat.problems)
        if explained.issuperset((*together.requirements, *together.problems)):
            return
    yield together


def _caveat(doubts: Sequence[Doubt], trial: _Trial) -> Caveat | None:
    return narrowed_caveat(_named_caveat(doubts), trial(frozenset()), trial(frozenset(doubts)))


def _named_caveat(doubts: Sequence[Doubt]) -> Caveat:
    origin = doubts[-1].origin
    if doubts[-1].kind == "contradicting":
        return contradiction_caveat(origin)
    names = sorted({doubt.name for doubt in doubts})
    cause = phrase("command.passes-values", path=origin.path, line=origin.line)
    if len(names) == 1 and names != ["*"]:
        cause = phrase("command.sets-input", path=origin.path, line=origin.line, name=names[0])
    kinds = (InputKind.PARAMETER, InputKind.JINJA_VARIABLE)
    inputs = [MissingInput(kind, name) for name in names if name != "*" for kind in kinds]
    return Caveat(
        names[0] if len(names) == 1 and inputs else posixpath.basename(origin.path),
        origin,
        cause=cause.with_inputs(inputs),
        digest=doubts[-1].digest,
    )


def _answers(
    cluster: Cluster, parts: Parts, options: Options, doubts: frozenset[Doubt]
) -> Answers | None:
    """Check a cluster with exactly some doubts; None if its files then show no such cluster."""
    unit = parts.narrowed(sorted(cluster.used_files)) or parts.unit
    with log.muted():
        again = read(unit, options, parts.boundary.tracked, trial=Trial(parts.files, doubts))
        clusters = link([again], options).clusters
    return next((answers_of(other) for other in clusters if other.id == cluster.id), None)
