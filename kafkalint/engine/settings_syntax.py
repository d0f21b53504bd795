"""The names and the syntax with which the files of a deployment set Kafka settings."""

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from kafkalint.core import shell_words
from kafkalint.core.regex import regex
from kafkalint.knowledge import charts
from kafkalint.knowledge.definitions.settings import exists_in_any_version
from kafkalint.knowledge.module_inputs import module_inputs
from kafkalint.knowledge.platforms import Platform
from kafkalint.model import Cluster, Node, platform_of
from kafkalint.model.facts.nodes import brokers, chart_of, helm_release_of
from kafkalint.model.facts.settings import has_mounted_config, variable_of

OVERRIDE = "--override {key}={value}"
"""The form of a setting on the command line of kafka-server-start."""

_DOCKER_OPTION = "-e {key}={value}"
_VARIABLE_ITEM = "- {{name: {key}, value: {quoted}}}"
_DOTTED_KEY = regex(r"(?<![\w./=-])[a-z]+(?:\.[a-z]+)+(?![\w/-]|\.\w)")
_VALUE_PATH = regex(r"(?<![\w./=-])[a-z][\w-]*+(?:\.\w++)*+")
_RESTATED_DEFAULTS = ("num.", "socket.", "log.retention.", "log.segment.")
"""The settings in Kafka's sample files that a node needs neither to start nor to find its data."""


@dataclass(frozen=True)
class SettingsSyntax:
    """How a platform's files contain Kafka settings.

    Attributes:
        parents: The lines above the settings, the outermost first.
        form: The format of one setting, from {key} and {value} or {quoted}.
        names: The key or variable to write for each setting.
        closing: The lines below the settings.
    """

    parents: Sequence[str]
    form: str
    names: Mapping[str, str]
    closing: Sequence[str] = ()

    @property
    def field(self) -> str:
        """The dotted path of the field that holds the settings, or ""."""
        return ".".join(parent.split()[0].removesuffix(":") for parent in self.parents)

    def line(self, key: str, value: str) -> str:
        """Return the line that sets one of its keys."""
        quoted = json.dumps(value, ensure_ascii=False)
        if self.form in (OVERRIDE, _DOCKER_OPTION):
            value = shell_words.quote(value)
        return self.form.format(key=self.names[key], value=value, quoted=quoted)


def settings_syntax(keys: Sequence[str], cluster: Cluster, node: Node | None) -> SettingsSyntax:
    """Return the syntax in which a node, or else the brokers, are configured."""
    names = {key: key for key in keys}
    chart = chart_of(cluster)
    platform = platform_of(cluster)
    if map_input := _settings_input(cluster):
        return SettingsSyntax((f"{map_input} = {{",), '"{key}" = {quoted}', names, closing=("}",))
    if chart and chart.name == charts.BITNAMI:
        parents, form = _bitnami_field(chart)
        if form == _VARIABLE_ITEM:
            names = {key: f"KAFKA_CFG_{key.upper().replace('.', '_')}" for key in keys}
        return SettingsSyntax((*_dependency_lines(cluster), *parents), form, names)
    if chart and chart.name == charts.CONFLUENT:
        parents = (*_dependency_lines(cluster), "cp-kafka:", "configurationOverrides:")
        return SettingsSyntax(parents, "{key}: {quoted}", names)
    if platform.settings_path and not chart:
        return SettingsSyntax(platform.settings_path, platform.setting_format, names)
    return _syntax_of_node(keys, node or next(iter(brokers(cluster)), None), platform)


def _syntax_of_node(keys: Sequence[str], node: Node | None, platform: Platform) -> SettingsSyntax:
    """Return the syntax of a node that no chart or operator configures."""
    names = {key: key for key in keys}
    properties = SettingsSyntax((), "{key}={value}", names)
    if node is not None and _needs_overrides(node, keys):
        return SettingsSyntax((), OVERRIDE, names)
    if node is None or node.ignores_environment or has_mounted_config(node):
        return properties
    variables = {key: variable_of(node, key) for key in keys}
    if not all(variables.values()):
        return properties
    if node.machine is not None:
        return SettingsSyntax((), _DOCKER_OPTION, variables)
    if platform.has_plain_pods:
        return SettingsSyntax(("env:",), _VARIABLE_ITEM, variables)
    return SettingsSyntax(("environment:",), "{key}: {quoted}", variables)


def format_settings(lines: Sequence[str], cluster: Cluster, node: Node | None) -> list[str]:
    """Convert `key=value` lines to the syntax of the platform, and keep comments."""
    keys = [line.partition("=")[0] for line in lines if not line.startswith("#")]
    syntax = settings_syntax(keys, cluster, node)
    result = []
    for line in lines:
        key, _, value = line.partition("=")
        result.append(syntax.line(key, value) if key in syntax.names else line)
    return [*_nested(syntax.parents, result), *syntax.closing]


def with_dependency_key(code: Sequence[str], cluster: Cluster) -> list[str]:
    """Nest a block of chart values under the key of the dependency, and keep any other code."""
    chart = chart_of(cluster)
    if code and chart and chart.is_value(code[0].partition(":")[0]):
        return _nested(_dependency_lines(cluster), code)
    return list(code)


def omitted_dependency_key(advice: str, cluster: Cluster) -> str:
    """Return the dependency's dotted key if `advice` names a chart value without it, or ""."""
    release = helm_release_of(cluster)
    if release is None or not release.parent_keys:
        return ""
    for path in _VALUE_PATH.findall(advice):
        is_plain_word = path.isalpha() and path.islower()  # "image" or "listeners" in a sentence
        if is_plain_word or exists_in_any_version(path):
            continue
        if release.chart.is_value(path.partition(".")[0]):
            return ".".join(release.parent_keys)
    return ""


def fragile_defaults(node: Node) -> dict[str, str]:
    """Return the image's settings that must be written together with a node's first variable.

    The result is empty if the node keeps its settings when it gets another one.
    """
    if not node.has_fragile_defaults or _needs_overrides(node, ()):
        return {}
    settings = {}
    for key, value in node.settings.items():
        if value.is_default and not key.startswith(_RESTATED_DEFAULTS):
            settings[key] = value.data
    return settings


def node_with_fragile_defaults(cluster: Cluster) -> Node | None:
    """Return the first node that would lose its image's settings to a single variable."""
    return next(filter(fragile_defaults, cluster.nodes), None)


def mentions_setting(advice: str) -> bool:
    """Return whether a sentence contains the key of a broker setting."""
    return any(map(exists_in_any_version, _DOTTED_KEY.findall(advice)))


def with_variable_names(advice: str, node: Node) -> str:
    """Replace the broker keys in a sentence by the variables that set them for a node.

    Keys are kept if one such variable alone would stop the node from starting.
    """
    if node.software != "kafka" or node.container is None or fragile_defaults(node):
        return advice
    existing = {variable.key: variable.name for variable in node.container.variables}

    def variable_name(match: re.Match[str]) -> str:
        key = match[0]
        if key not in node.settings and not exists_in_any_version(key):
            return key
        name = settings_syntax([key], node.cluster, node).names[key]
        return key if name == key else existing.get(key, name)

    return _DOTTED_KEY.sub(variable_name, advice)


def _dependency_lines(cluster: Cluster) -> list[str]:
    """Return the YAML lines above the values of a chart that is a dependency of another."""
    release = helm_release_of(cluster)
    return [f"{key}:" for key in release.parent_keys] if release else []


def _nested(parents: Sequence[str], lines: Sequence[str]) -> list[str]:
    headers = ["  " * depth + parent for depth, parent in enumerate(parents)]
    return headers + ["  " * len(parents) + line for line in lines]


def _settings_input(cluster: Cluster) -> str:
    if cluster.module and cluster.managed and cluster.managed.is_configured_by_module:
        return module_inputs(cluster.module.address).settings
    return ""


def _needs_overrides(node: Node, keys: Sequence[str]) -> bool:
    """Return whether the command line outranks other sources of the keys, or is the only one."""
    if not node.command_line_keys.isdisjoint(keys):
        return True
    explicit_keys = {key for key, value in node.settings.items() if not value.is_default}
    return bool(node.command_line_keys) and explicit_keys <= node.command_line_keys


def _bitnami_field(chart: charts.Chart) -> tuple[Sequence[str], str]:
    if not chart.ignores("overrideConfiguration"):
        return ("overrideConfiguration:",), "{key}: {quoted}"
    if not chart.ignores("extraConfig"):
        return ("extraConfig: |",), "{key}={value}"
    return ("extraEnvVars:",), _VARIABLE_ITEM
