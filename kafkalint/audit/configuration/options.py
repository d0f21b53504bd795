"""The defaults that a configuration file sets for options of the command line."""

from kafkalint.audit.configuration import NAME, Configuration
from kafkalint.audit.configuration_types import OptionDefaults
from kafkalint.core import paths as local_paths
from kafkalint.core.errors import FileError, UsageError

_LIVE_EXAMPLE = "live: {bootstrap: HOST:PORT}"

OPTIONS = {
    "select": "select",
    "ignore": "ignore",
    "pedantic": "pedantic",
    "fail-on": "fail_on",
    "kafka-version": "kafka_version",
    "rules": "rules_dirs",
    "baseline": "baseline",
    "bootstrap": "bootstrap",
    "command-config": "command_config",
    "bootstrap-controller": "bootstrap_controller",
    "controller-command-config": "controller_command_config",
    "connect-to": "connect_to",
    "msk": "msk",
    "region": "region",
    "profile": "profile",
    "environment": "environment",
}
"""Keys that set an option of the command line, and the name of its parameter. Those from
`bootstrap` on belong to a running cluster."""


def option_defaults(configuration: Configuration, cluster: str = "") -> OptionDefaults:
    """Return the command-line defaults that the file sets.

    Args:
        configuration: The file.
        cluster: The name of a running cluster, whose connection options are included.

    Raises:
        UsageError: The file has no running cluster of that name.
        FileError: A path is outside the repository.
    """
    values = configuration.values
    options = OptionDefaults()
    if cluster:
        options = _running_cluster_options(configuration, cluster)
    if values.select:
        options["select"] = values.select
    if values.ignore:
        options["ignore"] = values.ignore
    if values.pedantic is not None:
        options["pedantic"] = values.pedantic
    if values.fail_on is not None:
        options["fail_on"] = values.fail_on
    if values.kafka_version is not None:
        options["kafka_version"] = values.kafka_version
    if values.rules:
        options["rules_dirs"] = configuration.rule_directories
    if values.baseline is not None:
        options["baseline"] = configuration.source.resolve(("baseline",), values.baseline)
    return options


def option_error(configuration: Configuration, option: str, message: str) -> FileError:
    """Return an error located at the key that sets the parameter named `option`."""
    keys = {parameter: key for key, parameter in OPTIONS.items()}
    return configuration.source.error((keys[option],), message)


def _running_cluster_options(configuration: Configuration, name: str) -> OptionDefaults:
    if name not in configuration.running:
        raise _unknown_running_cluster(configuration, name)
    entry = configuration.clusters[name]
    live = entry.live
    options = OptionDefaults()
    if "bootstrap" in live:
        options["bootstrap"] = [live["bootstrap"]]
    if "command-config" in live:
        path = local_paths.join(configuration.directory, live["command-config"])
        options["command_config"] = local_paths.relative(path)
    if "bootstrap-controller" in live:
        options["bootstrap_controller"] = [live["bootstrap-controller"]]
    if "controller-command-config" in live:
        path = local_paths.join(configuration.directory, live["controller-command-config"])
        options["controller_command_config"] = local_paths.relative(path)
    if "connect-to" in live:
        options["connect_to"] = ["=".join(pair) for pair in live["connect-to"].items()]
    if "msk" in live:
        options["msk"] = live["msk"]
    if "region" in live:
        options["region"] = live["region"]
    if "profile" in live:
        options["profile"] = live["profile"]
    if entry.environment:
        options["environment"] = entry.environment
    return options


def _unknown_running_cluster(configuration: Configuration, name: str) -> UsageError:
    # Do not echo the name: `-X sasl.password PASSWORD` passes a password here.
    others = "use --bootstrap HOST:PORT (IPv6: [::1]:9092), or --msk NAME for Amazon MSK"
    declare = f"declare it as `clusters: {{NAME: {{{_LIVE_EXAMPLE}}}}}`, or {others}"
    if not configuration.path:
        message = f"a cluster name needs a `live:` entry in {NAME}, but no such file is in use"
        return UsageError(message, remedy=declare)
    if name in configuration.clusters:
        remedy = f"add `{_LIVE_EXAMPLE}` to its entry"
    elif configuration.running:
        remedy = f"it has {', '.join(configuration.running)}; for another cluster, {others}"
    else:
        remedy = declare
    return UsageError(f"{configuration.path} has no running cluster of that name", remedy=remedy)
