"""The steps of a Pulumi preview, reduced to one for each resource.

Sources: pkg/resource/deploy/step.go and step_generator.go, and `ShowPreviewDigest` in
pkg/backend/display/json.go of Pulumi 3.
"""

from dataclasses import dataclass
from typing import Any

from kafkalint.readers.cloud.json_documents import as_list, get_path

_REPLACING = ("replace", "create-replacement")
_AUXILIARY = (
    "delete-replaced",
    "diff",
    "discard-replaced",
    "import-replacement",
    "read-replacement",
    "remove-pending-replace",
)
"""The operations that accompany a `replace`, or clean up after an earlier one."""


@dataclass(frozen=True)
class Step:
    """What an update does with one resource.

    Attributes:
        old: The JSON of its deployed state, which alone has its ID and outputs; empty if the step
            creates it.
        new: The JSON of its planned state; empty if the step removes it from the stack.
        differences: The properties in which the provider found a difference.
    """

    operation: str
    old: dict[str, Any]
    new: dict[str, Any]
    differences: frozenset[str]

    @property
    def replaces(self) -> bool:
        """Whether another resource takes the place of the deployed one."""
        return self.operation in _REPLACING

    @property
    def releases(self) -> bool:
        """Whether the stack only reads a resource that it has managed so far."""
        return self.operation == "read" and bool(self.old) and not self.old.get("external")

    @property
    def changed_properties(self) -> frozenset[str]:
        """The inputs that the step sets, changes or removes."""
        before = _object(self.old.get("inputs"))
        after = _object(self.new.get("inputs"))
        changed = (name for name in before | after if before.get(name) != after.get(name))
        return self.differences.union(changed)


def final_steps(document: object) -> list[Step]:
    """Return the last step of each resource, or nothing if the document is not a preview.

    With `--refresh`, a resource first has a `refresh` step, which is printed as `update` if it
    has drifted and as `delete` if it is gone. Its next step starts from the refreshed state.
    """
    by_urn: dict[str, Step] = {}
    for step in map(_parse, as_list(get_path(document, "steps"))):
        # Outside a replacement, the mark is on a copy that an interrupted update left behind.
        is_leftover = step.old.get("delete") and not step.replaces
        if step.operation in _AUXILIARY or is_leftover:
            continue
        by_urn.pop(str(step.old.get("urn")), None)  # An alias changes the URN.
        by_urn[str((step.new or step.old).get("urn"))] = step
    return list(by_urn.values())


def has_failed(document: object) -> bool:
    """Return whether a preview ended with an error, so that its later steps are missing."""
    diagnostics = as_list(get_path(document, "diagnostics"))
    return any(get_path(diagnostic, "severity") == "error" for diagnostic in diagnostics)


def _parse(step: object) -> Step:
    return Step(
        operation=str(get_path(step, "op")),
        old=_object(get_path(step, "oldState")),
        new=_object(get_path(step, "newState")),
        differences=frozenset(map(str, as_list(get_path(step, "diffReasons")))),
    )


def _object(data: object) -> dict[str, Any]:
    return data if isinstance(data, dict) else {}
