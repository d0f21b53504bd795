"""Which modules Terragrunt calls, and with what. All else in its units is not evaluated.

One unit may make what another one's cluster needs, and units include files with more variables. So
no default of such a module is taken, and what is missing in it may be made elsewhere.
https://terragrunt.gruntwork.io/docs/reference/hcl/
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from kafkalint.cloud.supplied_values import Values
from kafkalint.errors import InputError
from kafkalint.findings import Notice
from kafkalint.formats import hcl
from kafkalint.regex import regex
from kafkalint.source_interface import SourceFile
from kafkalint.sources.terraform import module_calls
from kafkalint.sources.terraform.evaluation.evaluator import evaluate_or_unknown
from kafkalint.sources.terraform.evaluation.expression_scope import Scope
from kafkalint.sources.terraform.terraform_files import UNIT, speaks_of_kafka

_UNREAD = "Terragrunt units are not evaluated: check the output of `terragrunt show -json`"
_MODULE = regex(
    r'^[^#\n]*(?:source|module)[^\n]*/([\w.-]+)/*(?:\?[^"\n]*)?"', re.MULTILINE | re.IGNORECASE
)
_LOCAL = regex(r'"(?:\$\{get_terragrunt_dir\(\)\}/+)?(\.\.?(?:/[^"\n$]*)?)"')


class Unit(NamedTuple):
    """A deployment of the module in the folder `module`, by the file at `path`."""

    path: str
    module: str
    inputs: Values

    @property
    def name(self) -> str:
        """Its folder, or the file where that is one of several there."""
        folder, file = posixpath.split(self.path)
        return (folder or ".") if file == UNIT else self.path


def modules(unit: SourceFile) -> set[str]:
    """Names of the folders whose modules `unit` may call, its own folder's among them.

    Units that share a file with others often put the module's name together of their folder's.
    """
    return {*_MODULE.findall(unit.text.content), *_folder(unit)}


def units(files: Iterable[SourceFile]) -> Iterator[Unit]:
    """The units that write out the folder of their module, or lie in it."""
    for file in files:
        try:
            body = hcl.read(file.text)
        except InputError:
            continue
        here = posixpath.dirname(file.path)
        written = [block.body.expression("source") for block in body.of_type("terraform")]
        source = _LOCAL.fullmatch(written[0].source) if written and written[0] else None
        if source or _folder(file):
            module = module_calls.folder(here, source[1] if source else ".")
            attribute = body.attributes.get("inputs")
            inputs = evaluate_or_unknown(attribute.value, Scope()).data if attribute else None
            yield Unit(file.path, module, inputs if isinstance(inputs, dict) else {})


def notices(files: Iterable[SourceFile]) -> Iterator[Notice]:
    """One for each unit that calls a module of Kafka's."""
    for unit in files:
        calls = [match[0] for match in _MODULE.finditer(unit.text.content)]
        if speaks_of_kafka(" ".join([*calls, *_folder(unit)]).encode()):
            yield Notice("unresolved", unit.path, 1, _UNREAD)


def _folder(unit: SourceFile) -> list[str]:
    """The name of the folder of a unit; none for a file that units include."""
    folder, name = posixpath.split(unit.path)
    return [posixpath.basename(folder)] if name == UNIT else []
