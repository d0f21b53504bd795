"""The obstacle of an overlay that was not fully built."""

from collections.abc import Iterator, Sequence

from kafkalint.core import paths as local_paths
from kafkalint.core import render_commands
from kafkalint.core.obstacles import RenderObstacle
from kafkalint.knowledge.broker_markers import has_strimzi_cluster
from kafkalint.readers.kustomize.kustomizations import Kustomization, Loader
from kafkalint.readers.kustomize.resources import Build
from kafkalint.syntax.text import Text

_UNSUPPORTED_FEATURES = (
    "kustomize.openapi",
    "kustomize.missing-component",
    "kustomize.missing-transformer",
    "kustomize.remote-file",
    "kustomize.plugin",
    "kustomize.unsupported-pattern",
    "kustomize.too-complex",
)
"""The reasons that do not stop Kustomize if all local files exist. It rejects the other gaps."""


def of_build(
    entry_point: Kustomization, build: Build, texts: Sequence[Text], loader: Loader
) -> RenderObstacle:
    """Return the obstacle of a build, given the texts of its inputs."""
    layers = list(loader.closure(entry_point))
    missing_file = next(_missing_paths(layers, loader), "")
    broken_files = (
        gap.path or entry_point.root.path
        for gap in build.gaps
        if not any(map(gap.reason.find, _UNSUPPORTED_FEATURES))
    )
    broken_file = next((path for path in loader.invalid if _uses(layers, path)), "")
    # Kustomize alone does not apply the options of Flux or Argo CD.
    command = ""
    if entry_point.source is None:
        command = render_commands.kustomize_command(entry_point.directory, _flags(layers, build))
    return RenderObstacle(
        missing_file=missing_file,
        broken_file=broken_file or next(broken_files, ""),
        tool_command=command,
        uses_strimzi=any(has_strimzi_cluster(text.plain) for text in texts),
    )


def _uses(layers: Sequence[Kustomization], path: str) -> bool:
    return any(path in layer.includes or path in layer.files for layer in layers)


def _missing_paths(layers: Sequence[Kustomization], loader: Loader) -> Iterator[str]:
    """Yield the files, and the kustomizations of directories, that are named but do not exist."""
    for layer in layers:
        schema = layer.root.word("openapi", "path")
        schemas = [layer.resolve(schema)] if schema else []
        for path in (*layer.includes, *layer.files, *schemas):
            if loader.is_file(path) or loader.kustomization(path):
                continue
            is_directory = bool(loader.workspace.list(path))
            yield f"{path}/kustomization.yaml" if is_directory else path


def _flags(layers: Sequence[Kustomization], build: Build) -> Iterator[str]:
    """Yield the options without which Kustomize rejects charts, plugins and files of others."""
    if any("helmCharts" in layer.root for layer in layers):
        yield "--enable-helm"
    has_generators = any("generators" in layer.root for layer in layers)
    if has_generators or any(gap.reason.find("kustomize.plugin") for gap in build.gaps):
        yield "--enable-alpha-plugins"
    for layer in layers:
        files = [
            path for path in (*layer.includes, *layer.files) if path.endswith((".yaml", ".yml"))
        ]
        if any(local_paths.relative(path, layer.directory).startswith("../") for path in files):
            yield "--load-restrictor LoadRestrictionsNone"
            return
