"""The entries that an earlier cluster of the text report has in the same words."""

from collections.abc import Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import NamedTuple

from kafkalint.engine.rules.problem_type import Severity
from kafkalint.model import Cluster
from kafkalint.reporters import Style
from kafkalint.reporters._entries import Entry
from kafkalint.reporters._locations import location
from kafkalint.reporters._outline import Section, consequences


class Copies(NamedTuple):
    """Entries whose words are printed under the cluster `original`."""

    original: Cluster
    entries: tuple[Entry, ...]


@dataclass(frozen=True)
class SectionWithCopies:
    """The entries of one cluster, divided into its own and the repeated ones.

    Attributes:
        own: Those that are printed as usual. It may be empty.
        copies: The others. No medium or low one stands above a high or critical one.
    """

    own: Section
    copies: tuple[Copies, ...] = ()

    @property
    def printed_entries(self) -> list[Entry]:
        """The entries that have a line with their severity."""
        repeated = (entry for group in self.copies for entry in group.entries)
        return [*self.own.all_entries, *(line for entry in repeated for line in copy_lines(entry))]


class _Copy(NamedTuple):
    original: Cluster
    entry: Entry


def text_sections(sections: Iterable[Section], style: Style) -> list[SectionWithCopies]:
    """Return the sections of the text report. Only the default one shortens its copies."""
    if style.full or style.quiet:
        return list(map(SectionWithCopies, sections))
    return list(_with_copies(sections))


def copy_lines(entry: Entry) -> Iterator[Entry]:
    """Yield a copy, then its steps and what it resolves at other locations."""
    yield entry
    position = _position(entry)
    elsewhere = [other for other in entry.also if _position(other) != position]
    for other in (*elsewhere, *entry.steps):
        yield from copy_lines(other)


def _position(entry: Entry) -> str:
    return location(entry.lead.locations[0], with_column=False) or entry.lead.subject


def _with_copies(sections: Iterable[Section]) -> Iterator[SectionWithCopies]:
    """Yield the sections in order, each with the entries that repeat an earlier one set apart."""
    printed_under: dict[Hashable, Cluster] = {}
    for section in sections:
        copies: list[_Copy] = []
        whole: list[Entry] = []
        minor: list[Entry] = []
        for entries, own in ((section.entries, whole), (section.minor_entries, minor)):
            for entry in entries:
                original = section.cluster
                if _may_be_shortened(entry):
                    key = (_words(entry), own is minor)  # A minor entry is printed without its fix.
                    original = printed_under.setdefault(key, section.cluster)
                if original is section.cluster:
                    own.append(entry)
                else:
                    copies.append(_Copy(original, entry))
        own_section = Section(section.cluster, tuple(whole), tuple(minor))
        yield SectionWithCopies(own_section, tuple(_by_original(copies)))


def _by_original(copies: Sequence[_Copy]) -> Iterator[Copies]:
    originals = list(dict.fromkeys(copy.original for copy in copies))

    def position(copy: _Copy) -> tuple[bool, int]:
        index = originals.index(copy.original)
        is_mild = copy.entry.severity < Severity.HIGH
        # In reverse, so that the first mild copies continue the last block of serious ones.
        return is_mild, -index if is_mild else index

    for original, run in groupby(sorted(copies, key=position), lambda copy: copy.original):
        yield Copies(original, tuple(copy.entry for copy in run))


def _may_be_shortened(entry: Entry) -> bool:
    for finding in entry.all_findings:
        does_not_work = finding.impact == "broken" and finding.severity >= Severity.HIGH
        if finding.effect or does_not_work or not finding.is_active:
            return False
    return True


def _words(entry: Entry) -> Hashable:
    """Return all that an entry reports, apart from its locations."""
    lead = entry.lead
    problem = (entry.severity, lead.name, lead.message, entry.other_subjects)
    advice = (*consequences(entry), *entry.short_fixes, entry.note)
    also = tuple((other.lead.name, other.lead.message) for other in entry.also)
    return problem, advice, also, tuple(map(_words, entry.steps))
