"""The versions of a chart that `helm_release` resources install."""

import posixpath
from collections.abc import Iterator

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Origin, Value, known, unknown
from kafkalint.interpreters.stacks.typed_arguments import text
from kafkalint.readers.interface import SourceFile
from kafkalint.readers.terraform.stacks import read_stacks
from kafkalint.syntax.hcl import reader, tree
from kafkalint.workspace.access import Workspace


def chart_versions(chart: str, file: SourceFile, workspace: Workspace) -> Iterator[Value[str]]:
    """Yield the version of each release of a chart in a file, for each set of variables.

    In a reusable module only a literal is known, because its callers can set the variables.
    Raises InputError if the file is not valid HCL.
    """
    for block in reader.read(file.text).of_type("resource"):
        if block.labels[:1] != ("helm_release",):
            continue
        if posixpath.basename(_literal(block, "chart")) != chart:
            continue
        attribute = block.body.attributes.get("version")
        origin = Origin(file.path, attribute.span if attribute else block.span)
        if version := _literal(block, "version"):
            yield known(version, origin)
            continue
        versions = list(_evaluated_versions(".".join(block.labels), file, workspace))
        yield from versions or [unknown(phrase("terraform.chosen-by-callers"), origin)]


def _literal(block: tree.Block, name: str) -> str:
    attribute = block.body.attributes.get(name)
    if attribute is None or not isinstance(attribute.value, tree.Literal):
        return ""
    return str(attribute.value.value)


def _evaluated_versions(
    address: str, file: SourceFile, workspace: Workspace
) -> Iterator[Value[str]]:
    for root, stack in read_stacks([file], workspace):
        if stack is None or (root.configuration.is_reusable and root.takes_defaults):
            continue
        for release in stack.of_type("helm_release"):
            if release.address.partition("[")[0] == address:
                version = text(release.value("version"))
                yield version.at(version.origins or (release.anchor,))
