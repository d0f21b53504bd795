"""A contract for `lint-imports`: only its own package imports a module such as `_outline`.

The built-in contracts match no part of a name, and ruff's PLC2701 ignores imports within a project.
"""

from collections.abc import Iterator

from grimp import ImportGraph
from importlinter import Contract, ContractCheck, output


class PrivateModules(Contract):
    """Rejects each import of a private module from outside the package that contains it."""

    def check(self, graph: ImportGraph, verbose: bool, **kwargs: object) -> ContractCheck:
        """Return the result, with a line for each import that is not allowed."""
        violations = sorted(_violations(graph))
        return ContractCheck(kept=not violations, metadata={"violations": violations})

    def render_broken_contract(self, check: ContractCheck) -> None:
        """Print the imports that are not allowed."""
        for violation in check.metadata["violations"]:
            output.print_error(violation)


def _violations(graph: ImportGraph) -> Iterator[str]:
    for module in graph.modules:
        package, separator, name = module.rpartition("._")
        if not separator or name.startswith("_"):
            continue
        for importer in graph.find_modules_that_directly_import(module):
            if not f"{importer}.".startswith(f"{package}."):
                yield f"{importer} -> {module}"
