"""The variables of a Flux Kustomization's `postBuild`.

Source: kustomize/kustomize_varsub.go in fluxcd/pkg. `substitute` overrides `substituteFrom`, in
which a later object overrides an earlier one. All objects are in the Kustomization's namespace.
"""

import re
from collections.abc import Callable, Sequence
from functools import cache

from kafkalint.core.regex import regex
from kafkalint.readers.kustomize.resources import Build, items, map_scalars
from kafkalint.syntax.manifest_files import FLUX_API
from kafkalint.syntax.tree_node import Mapping, Node, Scalar

type ObjectFinder = Callable[[Node], Sequence[Mapping]]
"""Returns the object that an item of `substituteFrom` names, once for each Kubernetes cluster.

The result is empty unless the files show the object in every one of them.
"""

_VARIABLE = regex(r"(?<!\$)\$\{(\w++)(?::?[=-]([^${}]*+))?\}")


def no_objects(reference: Node) -> Sequence[Mapping]:
    """Find no object, which leaves the variables of `substituteFrom` unknown."""
    return ()


def substitute(build: Build, post_build: Mapping, find_objects: ObjectFinder) -> None:
    """Replace the variables whose values are known. Raises BudgetExceeded."""
    find_objects = cache(find_objects)
    supplier_paths: set[str] = set()

    @cache
    def value_of(name: str) -> Scalar | None:
        return _value(name, post_build, find_objects)

    def text(match: re.Match[str]) -> str:
        result = match[0]
        if value := value_of(match[1]):
            default = match[0] if match[2] is None else match[2]
            result = _text(value) or default
            supplier_paths.add(value.path)
        build.budget.write(len(result))
        return result

    def expand(old: Scalar) -> Scalar:
        build.budget.spend()
        new = _VARIABLE.sub(text, old.text)
        whole = _VARIABLE.fullmatch(old.text)
        value = value_of(whole[1]) if whole else None
        at = value if value and _text(value) else old
        return old if new == old.text else Scalar(at.path, at.span, new, old.style)

    for index in build.find(lambda resource: resource.kind != "CustomResourceDefinition"):
        root = build.resources[index].root
        keys = ("labels", "annotations")
        if all(root.word("metadata", key, f"{FLUX_API}substitute") != "disabled" for key in keys):
            supplier_paths.clear()
            changed = map_scalars(root, expand)
            build.set(index, changed if isinstance(changed, Mapping) else root)
            build.resources[index] = build.resources[index].with_files(supplier_paths)


def _value(name: str, post_build: Mapping, find_objects: ObjectFinder) -> Scalar | None:
    """Return the value of a variable, which is empty if it is unset; None if it is unknown."""
    if value := post_build.scalar("substitute", name):
        return value
    for reference in reversed(items(post_build, "substituteFrom")):
        objects = find_objects(reference)
        if not objects:
            return None  # Even an optional object may be created outside these files.
        if any(root.get("data", name) or root.get("stringData", name) for root in objects):
            return _common_value(name, objects)
    return Scalar(post_build.path, post_build.span, "")


def _common_value(name: str, objects: Sequence[Mapping]) -> Scalar | None:
    """Return the value on which all objects agree, unless it is secret or encrypted."""
    if any(root.word("kind") != "ConfigMap" or "sops" in root for root in objects):
        return None
    if len({root.word("data", name) for root in objects}) > 1:
        return None
    return objects[0].scalar("data", name)


def _text(value: Scalar) -> str:
    return "" if value.is_null else value.text.replace("\n", "")
