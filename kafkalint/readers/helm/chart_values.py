"""Recognition of known charts and those that bundle them, and their values with defaults."""

from typing import Any, NamedTuple

from kafkalint.core.package_data import json_table
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.sentences import input_defaults_to
from kafkalint.core.values import Origin, Provenance, Span, Value, absent, collect, known, unknown
from kafkalint.interpreters.containers.image_references import parse_image
from kafkalint.knowledge import charts
from kafkalint.knowledge.charts import Chart
from kafkalint.model import Image, Unit
from kafkalint.model.container import Definition, flatten
from kafkalint.model.inputs import Caveat, UnreadInput
from kafkalint.model.kinds import StorageKind
from kafkalint.model.kubernetes.objects import Field, in_bytes
from kafkalint.readers.kubernetes import node_parts
from kafkalint.readers.kubernetes.node_parts import DirectorySpec
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar, Sequence

_KNOWN = {
    charts.BITNAMI: regex(r"(?is)\A(?>.*?bitnami)\S*/kafka/?\Z|soldevelo/kafka-chart\Z"),
    charts.CONFLUENT: regex(r"(?i)cp-helm-charts/?\Z"),
}
_INDEXED_KEY = regex(r"(?P<name>[^\[]+)\[(?P<index>\d{1,3})\]")

_SUBCHARTS = ("zookeeper.", "cp-")
_ROLES = ("controller.", "broker.", *_SUBCHARTS)

BUNDLE_KEY = "kafka"
"""The key of the Kafka values in the parent chart."""


def merged(base: Mapping, overrides: Mapping) -> Mapping:
    """Merge values as Helm does: mappings recursively, anything else by replacement."""
    result = Mapping(overrides.path, overrides.span)
    result.entries = dict(base.entries)
    result.removed = base.removed | overrides.removed
    for key, entry in overrides.entries.items():
        overridden = result.entries.get(key)
        if (
            overridden
            and isinstance(overridden.value, Mapping)
            and isinstance(entry.value, Mapping)
        ):
            entry = MappingEntry(
                overridden.key, merged(overridden.value, entry.value), overridden.via
            )
        result.entries[key] = entry
    return result


def with_indexed_items(values: Mapping) -> Mapping:
    """Return values in which a key such as `topics[0]`, from `--set`, changes that list item."""
    result = Mapping(values.path, values.span)
    result.removed = values.removed
    for key, entry in values.entries.items():
        if indexed := _INDEXED_KEY.fullmatch(key):
            name = indexed["name"]
            items = _with_item(result.sequence(name), int(indexed["index"]), entry.value)
            result.entries[name] = MappingEntry(Scalar(entry.key.path, entry.key.span, name), items)
        elif isinstance(entry.value, Mapping):
            result.entries[key] = MappingEntry(
                entry.key, with_indexed_items(entry.value), entry.via
            )
        else:
            result.entries[key] = entry
    return result


def _with_item(items: Sequence | None, index: int, item: Node) -> Sequence:
    result = Sequence(item.path, item.span)
    result.items.extend(items or ())
    while len(result) <= index:
        result.items.append(Scalar(item.path, item.span, "null"))
    previous = result.items[index]
    if isinstance(item, Mapping):
        if isinstance(previous, Mapping):
            item = merged(previous, item)
        item = with_indexed_items(item)
    result.items[index] = item
    return result


def with_globals(values: Mapping, parent: Mapping | None) -> Mapping:
    """Return a subchart's values with the `global` values of its parent, which take precedence."""
    if parent is None or parent.mapping("global") is None:
        return values
    shared = Mapping(values.path, values.span)
    shared.entries["global"] = parent.entries["global"]
    return merged(values, shared)


class ChartValues(NamedTuple):
    """The values of one Helm release.

    `root` holds the values set in `files`. `unseen` explains why there may be more, or is
    empty. `outside` holds values that have no effect because they are next to the subchart's
    `key` instead of below it. `parent_keys` lead to `root` from the top of the user's values.
    """

    chart: Chart
    root: Field
    files: tuple[str, ...]
    unseen: Reason = NO_REASON
    key: str = ""
    outside: tuple[MappingEntry, ...] = ()
    unit: Unit | None = None
    ensemble: Field | None = None  # the values of a ZooKeeper chart installed next to it
    name: str = ""  # of the release; this and its namespace are empty if unknown
    namespace: str = ""
    replaced_templates: frozenset[str] = frozenset()  # of a local chart that does not render fully
    caveats: tuple[Caveat, ...] = ()  # those of the release, as opposed to its values
    parent_keys: tuple[str, ...] = ()
    advice: Reason = NO_REASON  # how to check what the templates of a chart without data render

    def below(self, key: str) -> ChartValues:
        """Return them as a parent chart sets them, under `key`."""
        return self._replace(parent_keys=(key, *self.parent_keys))

    def field(self, path: str) -> Field:
        """Return the field at a dotted path such as "controller.replicaCount"."""
        return self.root.get(*path.split("."))

    def anchor(self, path: str) -> Origin:
        """Return a location that is unique to the value at `path`."""
        return self.field(path).place._replace(logical=path)

    def text(self, path: str) -> Value[str]:
        """Return the text at `path`, or the chart's default."""
        return self._or_default(path, self.field(path).text()).map(_as_written)

    def written(self, path: str) -> Value[str] | None:
        """Return the text set at `path`, or None if it is absent or empty."""
        text = self.field(path).text()
        return text if text.is_unknown or text.or_else("") else None

    def number(self, path: str) -> Value[int]:
        """Return the integer at `path`, or the chart's default."""
        return self._or_default(path, self.field(path).integer())

    def flag(self, path: str) -> Value[bool]:
        """Return the boolean at `path`, or the chart's default, or else False."""
        value = self._or_default(path, self.field(path).boolean())
        return value.map(bool) if not value.is_absent else Value(False, value.origins)

    def _or_default[T](self, path: str, value: Value[T]) -> Value[T]:
        if not value.is_absent:
            return value
        if self.unseen:
            return unknown(self.unseen, *value.origins)
        defaults = [default for default in self.chart.defaults(path) if default is not None]
        if len(defaults) > 1:
            reason = phrase("chart.default-by-version", source=self.chart.title)
            return unknown(reason, *value.origins)
        if not defaults:
            return absent(*value.origins)
        reason = input_defaults_to(self.chart.title, path, _as_written(defaults[0]))
        return Value(defaults[0], value.origins, Provenance.PLATFORM, reason)

    def properties(self, *paths: str) -> dict[str, Value[str]]:
        """Return the Kafka settings in the mappings or properties text at `paths`."""
        return dict(node_parts.written_settings(*map(self.field, paths)))

    def removed_settings(self, *paths: str) -> dict[str, Origin]:
        """Return where a patch removed each Kafka setting from the mappings at `paths`."""
        return {key: origin for path in paths for key, origin in self.field(path).removed.items()}

    def image(self, repository: str, tag: str) -> Image:
        """Return the image defined by the values at the paths `repository` and `tag`."""
        parts = self.text(repository), self.text(tag)
        return parse_image(collect(parts).map(":".join))

    def elsewhere(self, *paths: str) -> tuple[UnreadInput, ...]:
        """Return the ConfigMaps and Secrets with settings that the values at `paths` name."""
        return tuple(
            UnreadInput(phrase("chart.external-settings", key=path))
            for path in paths
            if self.written(path)
        )

    def directory(self, role: str, path: str) -> DirectorySpec:
        """Return the data directory of a role, given as a prefix such as "broker." or ""."""
        enabled = f"{role}persistence.enabled"
        keeps = self.flag(enabled)
        if not self.chart.defaults(enabled) and self.field(enabled).is_absent:
            keeps = known(True, *keeps.origins)  # the subcharts enable persistence by default
        kept_by: Value[StorageKind] = keeps.map(lambda is_kept: "volume" if is_kept else "pod")
        volume = self.field(f"{role}persistence")
        origin = self.field(enabled).place
        size = volume.get("size").quantity()
        storage_class = volume.get("storageClass").text()
        if size.is_absent:
            default_size = self.text(f"{role}persistence.size")
            size = default_size.map(lambda quantity: in_bytes(quantity) or 0)
        claim = volume.get("existingClaim").text()
        claim = claim if claim.or_else("") else absent(claim.origins[0])
        if kept_by.or_else(None) == "pod" or not claim.is_absent:
            size = absent(origin)  # It only applies to the claims that the chart creates.
        return DirectorySpec(path, origin, kept_by, size, storage_class, claim=claim)

    @property
    def place(self) -> Origin:
        """The location of the values."""
        return self.root.place


def _as_written(data: Any) -> str:
    """Format a value as YAML text, without the "_" that prevents Helm's float conversion."""
    if isinstance(data, bool):
        return str(data).lower()
    text = str(data)
    number = text.replace("_", "")
    return number if text[:1] == "_" and number.lstrip("-").isdigit() else text


def recognise(repository: str, name: str, version: str = "") -> Chart | None:
    """Return the known chart that a reference identifies, or None."""
    reference = f"{repository.rstrip('/')}/{name}" if name else repository
    for chart, pattern in _KNOWN.items():
        if pattern.search(reference):
            return charts.chart(chart, version)
    return None


def role_definition(values: ChartValues, role: str) -> Definition:
    """Return the shared values and those of `role`, a prefix such as "broker." or ""."""
    subchart = role if role.startswith(_SUBCHARTS) else ""
    fields = _with_storage(_changed_values(values, role), values.directory(role, ""), role)
    if values.chart.oldest == values.chart.newest:
        fields["version"] = known(values.chart.title, values.place)
    name = _full_name(values, subchart)
    return Definition("chart", name, values.namespace, fields, bool(values.unseen), role)


def _changed_values(values: ChartValues, role: str) -> dict[str, Value[str]]:
    """Return the values that apply to a role and differ from the chart's default, by path."""
    is_subchart = role.startswith(_SUBCHARTS)
    fields = {}
    for path, value in flatten(values.root.node).items():
        is_for_role = bool(role) and path.startswith(role)
        is_shared = path.startswith("global.") or not (is_subchart or path.startswith(_ROLES))
        if not is_for_role and not is_shared:
            continue
        text = value.or_else("")
        defaults = [str(default).lower() for default in values.chart.defaults(path)]
        if text and defaults != [text.lower()]:
            fields[path] = value
    return fields


def _with_storage(
    fields: dict[str, Value[str]], volume: DirectorySpec, role: str
) -> dict[str, Value[str]]:
    """Return the fields with the storage values that take effect, all under "persistence."."""
    fields = dict(fields)
    has_template = volume.kept_by.or_else("volume") != "pod" and volume.claim.is_absent
    # The chart renders these values into a claim template only if it creates the volumes.
    persistence_paths = [path for path in fields if path.startswith(f"{role}persistence.")]
    for path in persistence_paths:
        value = fields.pop(path)
        if has_template or path.endswith((".existingClaim", ".mountPath")):
            fields[path.removeprefix(role)] = value
    fields["persistence.enabled"] = volume.kept_by.map(lambda _: str(has_template))
    if has_template and volume.size.is_known:
        fields["persistence.size"] = volume.size.map(str)
    for path in ("global.storageClass", "global.defaultStorageClass"):
        storage_class = fields.pop(path, None)
        if storage_class and has_template:
            fields.setdefault("persistence.storageClass", storage_class)
    return fields


def _full_name(values: ChartValues, subchart: str) -> str:
    """Return the name of the resources of a chart or subchart; "" if the release's is unknown."""
    if full_name := values.field(f"{subchart}fullnameOverride").word:
        return full_name
    chart_name = values.field(f"{subchart}nameOverride").word or subchart.rstrip(".") or "kafka"
    if not values.name or chart_name in values.name:
        return values.name
    return f"{values.name}-{chart_name}"


class Bundle(NamedTuple):
    """A Kafka subchart and the values that its parent chart sets."""

    chart: Chart
    values: dict[str, Any]

    def complete(
        self, parent_values: Mapping | None, parent_origin: Origin
    ) -> tuple[Mapping, Origin]:
        """Return the merged Kafka values and their location, given the parent's values."""
        entry = parent_values.entries.get(BUNDLE_KEY) if parent_values else None
        origin = entry.origin if entry else parent_origin
        defaults = _to_node(self.values, origin)
        assert isinstance(defaults, Mapping)
        kafka_values = entry.value if entry else None
        values = merged(defaults, kafka_values) if isinstance(kafka_values, Mapping) else defaults
        return with_globals(values, parent_values), origin


def find_bundle(repository: str, name: str, version: str) -> Bundle | None:
    """Return the Kafka subchart of a known third-party chart, or None."""
    for bundle in json_table("charts", "bundles.json")["bundles"]:
        if name == bundle["name"] and bundle["repository"] in repository:
            parent = charts.chart(charts.BITNAMI, version)
            rows = bundle["versions"]
            reached = [row for row in rows if charts.parts(row["since"]) <= parent.newest]
            if not reached:
                continue
            chart = charts.chart(charts.BITNAMI, reached[-1]["kafka"])
            if parent.oldest[0] > bundle["last_major"]:
                chart = chart._replace(later_parent=f"{name} {version}")
            return Bundle(chart, reached[-1]["values"])
    return None


def _to_node(data: Any, origin: Origin) -> Node:
    """Convert plain data to a YAML node located at `origin`."""
    span = origin.span or Span(1, 1, 1, 1)
    if not isinstance(data, dict):
        return Scalar(origin.path, span, str(data).lower() if isinstance(data, bool) else str(data))
    mapping = Mapping(origin.path, span)
    for key, item in data.items():
        mapping.entries[key] = MappingEntry(Scalar(origin.path, span, key), _to_node(item, origin))
    return mapping
