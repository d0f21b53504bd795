"""Generators of ConfigMaps and Secrets.

Names get no hash of the content, so that findings keep their identity when it changes.
"""

from __future__ import annotations

import posixpath
from base64 import b64encode
from collections.abc import Callable, Iterator

from kafkalint.core.values import Span
from kafkalint.readers.kubernetes.kustomize import trees
from kafkalint.readers.kubernetes.kustomize.resources import Build, Resource
from kafkalint.readers.kubernetes.kustomize.transformers import add_entries
from kafkalint.readers.kubernetes.kustomize.trees import BuildError
from kafkalint.syntax.text import Text, split_lines
from kafkalint.syntax.tree_node import Content, Entry, Mapping, Node, Scalar

KINDS = {"configMapGenerator": "ConfigMap", "secretGenerator": "Secret"}


def inputs(item: Node) -> list[str]:
    """Return the relative paths of the files that a generator reads."""
    files = (trees.text_of(file).rpartition("=")[2] for file in trees.items(item, "files"))
    return [*_env_files(item), *files]


def generate(
    build: Build, kind: str, item: Node, options: Node | None, load: Callable[[str], Text | None]
) -> None:
    """Add a generated resource, or merge it into that of a base.

    Input files are often kept out of Git. Without them the resource is left out, which makes
    its values unknown.
    """
    new = Resource(_header(kind, item))
    located = build.find(lambda resource: resource.is_same(new))
    texts = {name: text for name in inputs(item) if (text := load(name)) is not None}
    if texts.keys() != set(inputs(item)):
        build.unread.append(item)
        for index in reversed(located):
            del build.resources[index]
        return
    behavior = item.word("behavior")
    if behavior not in ("merge", "replace"):
        if located:
            raise BuildError(f"{kind} {new.name} exists, so its generator needs a behavior", item)
        located = [len(build.resources)]
        build.resources.append(new)
    elif not located:
        build.miss(f"there is no {kind} {new.name} to {behavior}", item)
        return
    build.budget.write(sum(len(texts[name].content) for name in inputs(item)))
    root = build.resources[located[0]].root
    data = [_encoded(entry) if kind == "Secret" else entry for entry in _data(item, texts)]
    if behavior == "merge":
        data = [*(root.mapping("data") or ()), *data]
    root = trees.with_field(root, "data", trees.mapping(item, data) if data else None)
    for source in filter(None, (options, item.get("options"))):
        for key in ("labels", "annotations"):
            if pairs := source.mapping(key):
                root = trees.update(root, f"metadata/{key}", add_entries(pairs), create=True)
        if source.word("immutable") == "true":
            root = trees.with_field(root, "immutable", source.get("immutable"))
    build.set(located[0], root)


def _header(kind: str, item: Node) -> Mapping:
    words = {"apiVersion": "v1", "kind": kind}
    if kind == "Secret":
        words["type"] = item.word("type") or "Opaque"
    fields = [trees.entry(key, trees.string(word, item)) for key, word in words.items()]
    metadata = trees.mapping(item, filter(None, map(item.entry, ("name", "namespace"))))
    return trees.mapping(item, [*fields, trees.entry("metadata", metadata)])


def _env_files(item: Node) -> list[str]:
    return [*filter(None, map(trees.text_of, (*trees.items(item, "envs"), item.get("env"))))]


def _data(item: Node, texts: dict[str, Text]) -> Iterator[Entry]:
    for name in _env_files(item):
        for number, line in enumerate(split_lines(texts[name].content), 1):
            key, _, value = line.lstrip().partition("=")
            if key and not key.startswith("#"):
                span = Span(number, 1, number, len(line) + 1)
                yield trees.entry(key, Scalar(texts[name].path, span, value, '"'))
    for literal in trees.items(item, "literals"):
        key, _, value = trees.text_of(literal).partition("=")
        is_quoted = len(value) > 1 and value[0] == value[-1] and value[0] in "\"'"
        yield trees.entry(key, trees.string(value[1:-1] if is_quoted else value, literal))
    for file in trees.items(item, "files"):
        key, _, name = trees.text_of(file).rpartition("=")
        content = Scalar(texts[name].path, Span(1, 1, 1, 1), texts[name].content, "|")
        content.content = Content(line=1, indent=0)
        yield Entry(trees.string(key or posixpath.basename(name), file), content)


def _encoded(entry: Entry) -> Entry:
    text = b64encode(trees.text_of(entry.value).encode(errors="replace")).decode()
    return Entry(entry.key, trees.string(text, entry.key))
