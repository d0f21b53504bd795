"""The stacks of values files with which a local chart may be installed."""

import posixpath
from collections.abc import Sequence

from kafkalint.core import paths as local_paths
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.model import Unit
from kafkalint.readers.helm import releases
from kafkalint.readers.helm.dependencies import ChartIndex
from kafkalint.readers.helm.known_dependencies import KnownCharts
from kafkalint.readers.helm.releases import ChartReference, Layer, Release
from kafkalint.readers.helm.units.chart_search import ChartSearch
from kafkalint.readers.helm.units.output import Output
from kafkalint.readers.interface import Selection
from kafkalint.workspace.environment_files import environment_of, environment_word, is_for_ci
from kafkalint.workspace.workspace import Files


class ValueStacks:
    """Finds the values files of local charts, and creates a release from a stack of them.

    A stack is the layers of one release, in the order in which Helm merges them.
    """

    def __init__(
        self,
        *,
        selection: Selection,
        files: Files,
        index: ChartIndex,
        known: KnownCharts,
        chart_search: ChartSearch,
        output: Output,
    ) -> None:
        self._selection = selection
        self._files = files
        self._index = index
        self._known = known
        self._chart_search = chart_search
        self._output = output
        self._notices = output.reading.notices
        self._report = output.reading.cut_short
        self._values_files = releases.ValuesFiles(files)

    def conventional(self, directory: str) -> list[tuple[Layer, ...]]:
        """Return the stacks of values files that a chart has by convention or from installers."""
        defaults = self._known.defaults(directory)
        chart_keys = self._known.keys(directory)
        fixtures = self.test_fixtures(directory)

        def are_alternatives(base: str, path: str) -> bool:
            passing = [item for item in self._output.installers if item.passes(path, directory)]
            for text in filter(None, (self._index.read(item.path) for item in passing)):
                if posixpath.basename(base) in text.code:  # A variable may pass it too.
                    return False
            return bool(passing) and all(item.chooses_between(base, path) for item in passing)

        stacks = self._values_files.stacks(
            directory, defaults, chart_keys, fixtures, are_alternatives
        )
        return stacks + self._installed_stacks(directory, stacks)

    def _installed_stacks(
        self, directory: str, known: Sequence[tuple[Layer, ...]]
    ) -> list[tuple[Layer, ...]]:
        """Return the values files that installers pass to a chart, beyond the `known` stacks."""
        defaults = posixpath.join(directory, "values.yaml")
        used = {defaults, *releases.layer_files([layer for stack in known for layer in stack])}
        stacks = []
        for installer in self._output.installers:
            if not installer.may_deploy_production(directory):
                continue
            paths = installer.resolved_files(directory, self._files)
            if paths and paths[-1] not in used:
                used.add(paths[-1])
                overrides = (path for path in paths if path != defaults)
                stacks.append(tuple(releases.load_layer(path, self._files) for path in overrides))
        return stacks

    def test_fixtures(self, directory: str) -> set[str]:
        """Return the files below a chart's tests, unless the user or a script passes them."""
        tests = tuple(posixpath.join(directory, name) for name in ("test/", "tests/"))
        if any(f"{path}/".startswith(tests) for path in self._selection.paths):
            return set()
        outside = [item for item in self._output.installers if not item.path.startswith(tests)]
        fixtures = set()
        for path in self._index.below(directory):
            if path.startswith(tests) and not any(item.passes(path, directory) for item in outside):
                fixtures.add(path)
        return fixtures

    def for_this_version(
        self, directory: str, stacks: list[tuple[Layer, ...]], used: set[str]
    ) -> list[tuple[Layer, ...]]:
        """Return the stacks without those for another version of the chart, which get a notice."""
        selection = self._selection
        requested = {*used, *selection.paths, *selection.values}
        kept = []
        for stack in stacks:
            path = stack[-1].name
            version = releases.directory_version(path, directory)
            is_current = not version or self._index.may_have_version(directory, version)
            is_passed = any(item.passes(path, directory) for item in self._output.installers)
            if is_current or is_passed or path in requested:
                kept.append(stack)
            elif selection.includes(path):
                reason = phrase("chart.other-version", version=version)
                self._notices.append(Notice("skipped", path, 0, reason))
        return kept

    def supplied_layers(self, directory: str) -> list[Layer]:
        """Load the user's values files for a chart, and report any declared variables."""
        self._output.values_files.update(self._selection.values)
        if self._files.declared.variables or self._files.declared.var_files:
            self._report(directory, phrase("chart.variables-declared"))
        return [releases.load_layer(path, self._files) for path in self._selection.values]

    def installs_defaults_beside_files(self, directory: str) -> bool:
        """Return whether one script installs a chart both with and without values files."""
        has_files: dict[str, set[bool]] = {}
        for installer in self._output.installers:
            paths = installer.resolved_files(directory, self._files)
            if paths is not None and installer.may_deploy_production(directory):
                has_files.setdefault(installer.path, set()).add(bool(paths))
        return {True, False} in has_files.values()

    def valid(
        self, directory: str, stacks: list[tuple[Layer, ...]]
    ) -> tuple[list[tuple[Layer, ...]], bool]:
        """Return the selected stacks that parse, and whether the defaults may still be deployed."""
        valid = []
        may_use_defaults = True
        for stack in stacks:
            if self.report_invalid_values(directory, stack):
                is_production = values_environment(stack[-1].name, directory) == "production"
                if is_production or self._known.needs_values(directory):
                    may_use_defaults = False
            elif self._chart_search.is_selected(self.release(directory, stack)):
                valid.append(stack)
        return valid, may_use_defaults

    def report_invalid_values(self, directory: str, stack: Sequence[Layer]) -> bool:
        """Report an error in a selected release's values; return whether there is one."""
        error = self._values_files.error(stack)
        if error is None:
            return False
        self._output.values_files.add(error.path)
        is_selected = self._selection.includes(stack[-1].name)
        if is_selected or self._chart_search.is_selected(self.release(directory, stack)):
            self._files.leave_out(error.path, error)
        return True

    def release(self, directory: str, stack: Sequence[Layer]) -> Release:
        """Return the release of a local chart with a stack of values, or with its defaults."""
        chart = directory or posixpath.basename(local_paths.working_directory())
        files = releases.layer_files(stack, *self._known.files(directory))
        has_defaults = posixpath.join(directory, "values.yaml") in self._index.below(directory)
        unit = Unit(chart, directory or ".", files, uses_defaults=True, has_defaults=has_defaults)
        if stack:
            path = stack[-1].name
            passing = (item for item in self._output.installers if item.passes(path, directory))
            unit = Unit(
                f"{chart} + {path.removeprefix(posixpath.join(directory, ''))}",
                path,
                files,
                entry=directory or ".",
                values=tuple(layer.name for layer in stack),
                origin=next((installer.origin for installer in passing), None),
            )
        origin = self._known.defaults(directory).origin
        return Release(ChartReference(directory=directory), origin, tuple(stack), unit)


def values_environment(path: str, directory: str) -> str:
    """Return the kind of environment that the path of a values file indicates, or ""."""
    if word := environment_word(path.removeprefix(posixpath.join(directory, ""))):
        return environment_of(word)
    return "development" if is_for_ci(path, directory) else ""
