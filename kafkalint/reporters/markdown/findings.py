"""Findings as list items with their message, location, rule and fix."""

import os
from collections.abc import Iterator, Sequence
from urllib.parse import quote

from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.reporters import _outline
from kafkalint.reporters._entries import Entry
from kafkalint.reporters._locations import Repository, address, origins
from kafkalint.reporters._outline import Outline
from kafkalint.reporters.localization import listed, plural, say
from kafkalint.reporters.markdown.escaping import escaped, escaped_prose, escaped_with_links
from kafkalint.workspace import disk

_MAX_LOCATIONS = 3
_MAX_UNFOLDED_ITEMS = 10
_LIST_ROOM = 4000
"""Characters for a nested list, so that one item cannot displace the others."""


def sublist(texts: Sequence[str], noun: str, max_unfolded: int = _MAX_UNFOLDED_ITEMS) -> str:
    """Return a nested list of escaped texts, which is folded if it is long."""
    items = ""
    for index, text in enumerate(texts):
        if len(items) > _LIST_ROOM:
            items += f"\n  - {say('finding.more', count=len(texts) - index)}"
            break
        items += f"\n  - {escaped_with_links(text)}"
    if len(texts) <= max_unfolded:
        return items
    return f"\n  <details><summary>{plural(len(texts), noun)}</summary>\n{items}\n  </details>\n"


def _message(entry: Entry) -> str:
    return f"- **{entry.severity.word}**: {escaped_prose(entry.lead.message)}"


def _fixes(entry: Entry) -> list[str]:
    return [escaped_prose(short_fix) for short_fix in entry.short_fixes]


class FindingList:
    """Writes the entries of one outline."""

    def __init__(self, report: Report, outline: Outline) -> None:
        self._report = report
        self._outline = outline
        self._repository = Repository()

    def sections(self) -> Iterator[str]:
        """Yield the heading and the entries of each cluster."""
        for section in self._outline.sections:
            title = [say("heading.findings")]
            if self._outline.needs_titles:
                description = _outline.short_description(self._report, section.cluster)
                title = [self._outline.names[section.cluster], *description]
            yield f"\n#### {escaped(self._report.hide(' · '.join(title)))}\n"
            yield from map(self._item, section.entries)
            yield from map(self._minor_item, section.minor_entries)

    def _item(self, entry: Entry) -> str:
        """Return the worst finding's message, the locations, the rule and the fix."""
        lead = entry.lead
        # The offered entries accept all of them, but the message is only about the worst.
        subjects = list(dict.fromkeys(finding.subject for finding in entry.findings))
        lists_subjects = lead.comparison.suppression_entry and not lead.effect and len(subjects) > 1

        lines = [_message(entry), self._details(entry)]
        if not lists_subjects:
            lines += self._other_subjects(entry)
        lines += self._also(entry)
        lines += [f"Fix: {fix}" for fix in _fixes(entry)]
        if entry.note:
            lines.append(escaped_prose(entry.note))
        item = "<br>".join([*lines, *self._steps(entry)])
        return item + sublist(subjects, "subject") if lists_subjects else item

    def _minor_item(self, entry: Entry) -> str:
        head = f"{_message(entry)} · {self._details(entry)}"
        return "<br>".join(
            [head, *self._other_subjects(entry), *self._also(entry), *self._steps(entry)]
        )

    def _other_subjects(self, entry: Entry) -> list[str]:
        names = self._report.hide(entry.other_subjects)
        return [f"Also for: {escaped(names)}"] if names else []

    def _also(self, entry: Entry) -> Iterator[str]:
        for other in entry.also:
            message = escaped_prose(other.lead.message)
            if clusters := _outline.step_clusters(other, entry, self._outline.names):
                message += f" ({escaped(self._report.hide(clusters))})"
            yield f"Also: {message} `{other.lead.name}`"

    def _steps(self, entry: Entry) -> Iterator[str]:
        for step in entry.steps:
            problem = escaped_prose(step.lead.message)
            fixes = " ".join(_fixes(step))
            where = self._locations(step)
            if clusters := _outline.step_clusters(step, entry, self._outline.names):
                where += f" · {escaped(self._report.hide(clusters))}"
            yield f"Then: {fixes} · {where}: {problem} `{step.lead.name}`"
            yield from self._other_subjects(step)
            yield from self._also(step)
            if step.note:
                yield escaped_prose(step.note)

    def _locations(self, entry: Entry) -> str:
        return listed(map(self._location, entry.findings), _MAX_LOCATIONS - 1)

    def _details(self, entry: Entry) -> str:
        locations = self._locations(entry)
        if entry.extent:
            locations += f" ({entry.extent})"
        details = map(self._report.hide, _outline.entry_details(entry, self._outline.names))
        return " · ".join([locations, f"`{entry.lead.name}`", *map(escaped, details)])

    def _location(self, finding: Finding) -> str:
        """Format the finding's location, as a link when running in GitHub Actions."""
        origin = origins(finding)[0]
        if not finding.locations[0].path:
            return escaped(finding.locations[0].logical or finding.subject)
        position = f"{origin.path}:{origin.line}" if origin.line else origin.path
        shown = escaped(address(origin) or position)
        path = self._repository.path(origin.path)
        server, name, commit = (
            os.environ.get(f"GITHUB_{key}", "") for key in ("SERVER_URL", "REPOSITORY", "SHA")
        )
        is_deleted = finding.effect is not None and not disk.exists(origin.path)
        if is_deleted or not (server and name and commit and path):
            return shown
        anchor = f"#L{origin.line}" if origin.line else ""
        return f"[{shown}]({server}/{name}/blob/{commit}/{quote(os.fsencode(path))}{anchor})"
