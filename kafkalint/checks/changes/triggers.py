"""Finds the edits that replace a resource through Terraform's `replace_triggered_by`.

A whole resource fires if it is updated or replaced, and an attribute if its value changes. One that
is only created or deleted does not (`EvaluateReplaceTriggeredBy` in Terraform's source).
"""

from collections.abc import Iterator
from typing import NamedTuple

from kafkalint.checks.changes.keys import Fields, differing_keys, without_indexes
from kafkalint.checks.changes.surroundings import META_ARGUMENTS, paired_blocks
from kafkalint.core.values import Origin
from kafkalint.knowledge.resource_updates import update_behaviours
from kafkalint.model.fingerprint import UNKNOWN_PART, Block
from kafkalint.model.provisioning import Provisioned, Trigger, is_ignored, is_within, without_keys

_IDENTIFIERS = ("id", "arn")


class TriggeringEdit(NamedTuple):
    """An edited argument of another resource, with its name in reports."""

    name: str
    origins: tuple[Origin, ...]
    is_certain: bool


def triggering_edits(old: Provisioned, new: Provisioned) -> Iterator[TriggeringEdit]:
    """Yield the edits that fire, or may fire, the triggers that a resource has in the head."""
    if not new.triggers:
        return
    before, after = paired_blocks(old.stack, new.stack)
    pending = list(new.triggers)
    for trigger in pending:  # grows while it runs
        address = trigger.address.removesuffix("[0]")
        if address not in before or address not in after:
            continue
        is_direct = trigger in new.triggers
        for edit in _edits(trigger, before[address], after[address]):
            yield edit._replace(is_certain=edit.is_certain and is_direct)
        suppliers = (Trigger(used, "id") for used in sorted(after[address].uses))
        pending += [supplier for supplier in suppliers if supplier not in pending]


def _edits(trigger: Trigger, old: Block, new: Block) -> Iterator[TriggeringEdit]:
    before = {**old.fields, **old.tags}
    after = {**new.fields, **new.tags}
    attribute = trigger.attribute
    is_argument = any(is_within(without_indexes(path), attribute) for path in (*before, *after))
    for path in differing_keys(before, after):
        key = without_indexes(path)
        argument = key.partition(".")[0]  # The keys of a map are values, which no report may show.
        if is_ignored(key, new.ignored) or argument in META_ARGUMENTS:
            continue
        is_watched = not attribute or is_within(key, attribute)
        if not is_watched and (is_argument or not _may_compute(new.kind, key, attribute)):
            continue
        origins = after[path].origins if path in after else (new.anchor,)
        may_be_reordered = path != key and new.kind != "terraform_data"  # Most lists are sets.
        is_certain = is_watched and not may_be_reordered and _is_known(path, before, after)
        yield TriggeringEdit(f"{without_keys(trigger.address)}.{argument}", origins, is_certain)


def _is_known(path: str, *revisions: Fields) -> bool:
    return all(path in fields and UNKNOWN_PART not in fields[path].data for fields in revisions)


def _may_compute(kind: str, path: str, attribute: str) -> bool:
    """Return whether an argument may change an attribute that the provider computes."""
    rows = update_behaviours(kind)
    if attribute not in _IDENTIFIERS or not rows:
        return True
    return any(is_within(path, row.argument) for row in rows if row.actions == "replace")
