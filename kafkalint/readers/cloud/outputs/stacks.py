"""Clusters from files of outputs, and the notices about the names that do not count."""

import logging
from collections.abc import Iterable, Iterator, Sequence

from kafkalint.core import log
from kafkalint.core.errors import InputError
from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import joined, phrase
from kafkalint.core.values import Value, is_piped
from kafkalint.readers.cloud import json_documents, outputs
from kafkalint.readers.cloud.outputs import (
    descriptions,
    managed,
    self_managed,
    statements,
    vocabulary,
)
from kafkalint.readers.cloud.outputs.descriptions import Description, OutputsFile
from kafkalint.readers.cloud.outputs.document import parse
from kafkalint.readers.cloud.outputs.names import Ignored
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.workspace.access import Workspace
from kafkalint.workspace.environment_files import environment_of_file

_MAX_LISTED_NAMES = 20

_logger = logging.getLogger(__name__)


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Load the clusters that outputs describe, with notices for unreadable files."""
    reading = Reading()
    requested: list[OutputsFile] = []
    for file in files:
        try:
            content = _read_file(file, workspace)
        except InputError as problem:
            reading.notices.append(Notice("unreadable", file.path, problem.line, problem.reason))
        except BudgetExceeded as problem:
            reading.cut_short(file.path, problem.reason)
        else:
            if content is not None and file.named:
                requested.append(content)
            elif content is not None:
                # A file that nobody asked for must not change the result for its neighbour.
                reading.add(_clusters([content], workspace))
    reading.add(_clusters(requested, workspace))
    return reading


def _read_file(file: SourceFile, workspace: Workspace) -> OutputsFile | None:
    data = json_documents.load(file.text)
    is_requested = file.path in workspace.named_files or outputs.is_named_as_outputs(file.path)
    if not is_requested and not outputs.is_from_terraform(data):
        return None
    has_envelopes = outputs.has_envelopes(data)
    document = parse(file.text, has_envelopes)
    return descriptions.describe(file.path, document, "terraform" if has_envelopes else "pulumi")


def _clusters(files: Sequence[OutputsFile], workspace: Workspace) -> Reading:
    clusters = []
    ignored = [name for file in files for name in file.ignored]
    separate = [description for file in files for description in file.descriptions]
    for description in descriptions.join(separate):
        if description.identified is None:
            cluster, names = self_managed.build(description)
            if cluster:
                clusters.append(cluster)
        else:
            configurations = list(_configurations(description, files))
            built = managed.build(description, description.identified, configurations)
            names = built.names
            clusters.extend(built.clusters)
            ignored = [name for name in ignored if name.origin not in built.used_properties]
            if built.sensitive_texts:
                workspace.conceal(*(built.sensitive_texts - _public_texts(files)))
        ignored += names.ignored

    reading = Reading()
    for cluster in clusters:
        reading.clusters.append(statements.with_caveats(cluster, ignored))
        reading.consumed.update(cluster.files)
    for file in files:
        if _gets_notices(file, workspace):
            reading.notices.extend(_notices(file.path, ignored))
        _log_other_outputs(file)
    return reading


def _gets_notices(file: OutputsFile, workspace: Workspace) -> bool:
    """Return False for the stack of another product, unless the user requested this file."""
    return file.is_about_kafka or is_piped(file.path) or file.path in workspace.named_files


def _configurations(
    description: Description, files: Iterable[OutputsFile]
) -> Iterator[Value[object]]:
    """Yield the MSK configurations that a cluster may use, starting with those of its files."""
    for file in sorted(files, key=lambda file: file.path not in description.files):
        environments = {environment_of_file(file.path), *description.environments} - {""}
        if len(environments) <= 1:
            yield from file.configurations


def _public_texts(files: Iterable[OutputsFile]) -> set[str]:
    texts = set()
    for file in files:
        for value in file.document.values():
            if isinstance(value.data, str) and not value.sensitive:
                texts.add(value.data)
    return texts


def _notices(path: str, ignored: Iterable[Ignored]) -> list[Notice]:
    """Return one notice with the ignored names of a file, or none if it has no such names."""
    in_file = [name for name in ignored if name.origin.path == path]
    in_file.sort(key=lambda name: name.origin.span or ())
    entries = (
        phrase("outputs.ignored", name=name.origin.logical, reason=name.reason) for name in in_file
    )
    listed = list(dict.fromkeys(entries))
    if not listed:
        return []
    if len(listed) > _MAX_LISTED_NAMES:
        remainder = phrase("outputs.more-ignored", count=len(listed) - _MAX_LISTED_NAMES)
        listed[_MAX_LISTED_NAMES:] = [remainder]
    return [Notice("skipped", path, 0, phrase("outputs.not-used", names=joined(", ", listed)))]


def _log_other_outputs(file: OutputsFile) -> None:
    """Log the outputs that have no known name and identify no cluster."""
    if not log.is_enabled():
        return
    recognised = _recognised_outputs(file)
    others = []
    for path, value in file.document.items():
        if len(path) != 1 or path[0] in recognised or value in file.configurations:
            continue
        is_ignored = any(name.origin == value.origins[0] for name in file.ignored)
        if not is_ignored and not vocabulary.is_msk_argument(path[0]):
            others.append(str(path[0]))
    if others:
        _logger.debug("%s: other outputs: %s", file.path, ", ".join(others))


def _recognised_outputs(file: OutputsFile) -> set[str | int]:
    """Return the outputs that hold a known name, an address or a mention of a cluster."""
    paths = []
    for description in file.descriptions:
        paths += [name.path for name in description.names.used]
        paths += [address.path for address in description.addresses]
        if description.identified is not None:
            paths += [mention.path for mention in description.identified.mentions]
    return {path[0] for path in paths if path}
