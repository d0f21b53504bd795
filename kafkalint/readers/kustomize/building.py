"""The steps of `kustomize build`, in Kustomize's order."""

from collections.abc import Iterator
from dataclasses import dataclass

from kafkalint.core.errors import InputError
from kafkalint.core.phrases import phrase, verbatim
from kafkalint.core.unknown_reasons import because
from kafkalint.readers.kustomize import patches, resources, transformers, variables
from kafkalint.readers.kustomize.kustomizations import Kustomization, Loader, is_remote
from kafkalint.readers.kustomize.resources import Build, BuildError, Resource
from kafkalint.readers.kustomize.transformers import FieldSpec, field_specs
from kafkalint.syntax import tree_node, yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence
from kafkalint.workspace.access import read_or_none

_MAX_DEPTH = 40
_STEPS_PER_KUSTOMIZATION = 100


def run(
    kustomization: Kustomization,
    loader: Loader,
    build: Build,
    find_objects: variables.ObjectFinder = variables.no_objects,
) -> None:
    """Fill `build` with the result of a kustomization. Raises InputError and BudgetExceeded."""
    _Layer(kustomization, loader, build).run()
    transformers.update_references(build)
    transformers.expand_variables(build)
    if post_build := kustomization.root.mapping("postBuild"):
        variables.substitute(build, post_build, find_objects)
    local = ("metadata", "annotations", "config.kubernetes.io/local-config")
    build.resources = [item for item in build.resources if item.root.word(*local) in ("", "false")]


@dataclass(frozen=True)
class _Layer:
    """The application of one kustomization to a build."""

    kustomization: Kustomization
    loader: Loader
    build: Build
    users: tuple[Kustomization, ...] = ()

    def run(self) -> None:
        root = self.kustomization.root
        build = self.build
        if self.kustomization.error:
            raise self.kustomization.error
        if self.kustomization in self.users or len(self.users) > _MAX_DEPTH:
            raise BuildError(phrase("kustomize.circular-bases"), root)
        build.budget.spend(_STEPS_PER_KUSTOMIZATION)
        for item in resources.items(root, "resources", "bases"):
            build.include(self._resources(item))
        for item in resources.items(root, "configurations"):
            build.configurations += _objects(self._documents(item))
        build.variables += resources.items(root, "vars")
        build.unread += resources.items(root, "generators", "helmCharts")
        if schema := root.get("openapi", "path"):
            build.gaps.append(BuildError(phrase("kustomize.openapi"), schema))
        for key, kind in transformers.GENERATOR_KINDS.items():
            for item in resources.items(root, key):
                transformers.generate(build, kind, item, root.get("generatorOptions"), self._text)
        for item in resources.items(root, "components"):
            if not self._include(item, build):
                build.gaps.append(BuildError(phrase("kustomize.missing-component"), item))
        self._transform()
        files = {*filter(self.loader.is_file, self.kustomization.files), *self._run_plugins()}
        build.budget.spend(len(build.resources))
        build.resources = [item.with_files(files) for item in build.resources]

    def _text(self, name: str) -> Text | None:
        return read_or_none(self.loader.workspace, self.kustomization.resolve(name))

    def _include(self, item: Node, build: Build) -> bool:
        name = tree_node.text_of(item)
        is_local = name and not is_remote(name)
        inner = self.loader.kustomization(self.kustomization.resolve(name)) if is_local else None
        if inner:
            _Layer(inner, self.loader, build, (*self.users, self.kustomization)).run()
        return inner is not None

    def _resources(self, item: Node) -> Build:
        result = Build(self.build.budget)
        name = tree_node.text_of(item)
        if is_remote(name) and "\n" not in name:
            result.unread.append(item)
        elif name and not self._include(item, result):
            try:
                result.resources += map(Resource, _objects(self._documents(item)))
            except InputError as error:
                result.unread.append(item)
                if not self.loader.workspace.is_ignored(self.kustomization.resolve(name)):
                    reason = error.reason
                    if error.path:
                        reason = because(verbatim(error.path), reason)
                    result.gaps.append(BuildError(reason, item))
        result.budget.spend(1 + len(result.resources))
        return result

    def _documents(self, item: Node) -> list[Node]:
        """Return the documents that an item holds inline or names by their path."""
        name = tree_node.text_of(item) or item.word("path")
        inline = item if "\n" in name else item.get("patch") or item.get("jsonOp")
        if isinstance(inline, Scalar):
            self.build.budget.write(len(inline.text))
            documents = yaml.read(inline.embedded_text())
            return [document.root for document in documents if document.root is not None]
        if is_remote(name):
            raise BuildError(phrase("kustomize.remote-file"), item)
        return self.loader.documents(self.kustomization.resolve(name))

    def _transform(self) -> None:
        root = self.kustomization.root
        build = self.build

        def configured(key: str) -> list[FieldSpec]:
            return field_specs(key, *build.configurations)

        self._patch(resources.items(root, "patchesStrategicMerge", "patches"))
        if (namespace := root.scalar("namespace")) and root.word("namespace"):
            transformers.set_namespace(build, namespace)
        name = FieldSpec("metadata/name")
        transformers.rename(build, root.word("namePrefix"), "", [name, *configured("namePrefix")])
        transformers.rename(build, "", root.word("nameSuffix"), [name, *configured("nameSuffix")])
        transformers.add_metadata(build, root)
        self._patch(resources.items(root, "patchesJson6902"), is_legacy=True)
        for item in resources.items(root, "replicas"):
            transformers.set_replicas(build, item, configured("replicas"))
        if images := resources.items(root, "images", "imageTags"):
            transformers.set_images(build, images, configured("images"))
        self._replace(root)

    def _patch(self, items: list[Node], *, is_legacy: bool = False) -> None:
        targets = resources.Targets(self.build)
        for item in items:
            for patch in self._documents(item):
                patches.apply_patch(self.build, targets, patch, item, is_legacy=is_legacy)

    def _replace(self, parent: Node) -> None:
        for item in resources.items(parent, "replacements"):
            for replacement in _objects(self._documents(item) if item.word("path") else [item]):
                patches.apply_replacement(self.build, replacement)

    def _run_plugins(self) -> Iterator[str]:
        """Apply the items of `transformers`, and yield the files that configure them."""
        for item in resources.items(self.kustomization.root, "transformers"):
            plugins = self._resources(item)
            if plugins.unread:
                raise BuildError(phrase("kustomize.missing-transformer"), item)
            for plugin in plugins.resources:
                self._run_plugin(plugin.root)
                yield plugin.root.path
                if name := plugin.root.word("path"):
                    yield self.kustomization.resolve(name)

    def _run_plugin(self, plugin: Mapping) -> None:
        build = self.build
        specs = field_specs("fieldSpecs", plugin)
        is_builtin = plugin.word("apiVersion") == "builtin"
        match plugin.word("kind").removesuffix("Transformer") if is_builtin else "":
            case "Patch" | "PatchJson6902":
                self._patch([plugin])
            case "PatchStrategicMerge":
                self._patch(
                    [*resources.items(plugin, "paths"), *filter(None, [plugin.get("patches")])]
                )
            case "Replacement":
                self._replace(plugin)
            case "Prefix" | "Suffix" | "PrefixSuffix":
                transformers.rename(build, plugin.word("prefix"), plugin.word("suffix"), specs)
            case "Label" | "Annotations":
                if pairs := plugin.mapping("labels") or plugin.mapping("annotations"):
                    transformers.change_fields(build, specs, transformers.add_entries(pairs))
            case "Namespace" if namespace := plugin.scalar("metadata", "namespace"):
                transformers.set_namespace(build, namespace, plugin.word("unsetOnly") == "true")
            case "ImageTag" if image := plugin.mapping("imageTag"):
                transformers.set_images(build, [image], specs)
            case "ReplicaCount" if replica := plugin.mapping("replica"):
                transformers.set_replicas(build, replica, specs)
            case _:
                raise BuildError(phrase("kustomize.plugin", plugin=plugin.word("kind")), plugin)


def _objects(nodes: list[Node]) -> Iterator[Mapping]:
    for node in nodes:
        inner = node.get("items") if node.word("kind").endswith("List") else node
        if isinstance(inner, Sequence):
            yield from _objects(inner.items)
        elif isinstance(node, Mapping):
            yield node
