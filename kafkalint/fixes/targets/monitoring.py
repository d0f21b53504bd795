"""Exporters, scrape jobs and alerting rules for self-managed clusters."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from fnmatch import fnmatchcase
from functools import partial
from posixpath import basename, commonpath, dirname, join, normpath

import yaml

from kafkalint.advice import lag_exporter
from kafkalint.advice.credential_files import ADMIN_FILE_PLACEHOLDER, CREATED_ADMIN_FILE
from kafkalint.advice.lag_exporter import Connection, host_of
from kafkalint.advice.security_plan import compose_tool
from kafkalint.checks.monitoring.alerts import is_monitored
from kafkalint.checks.monitoring.controllers import unscraped_controllers, working_expression
from kafkalint.checks.monitoring.emission import runs_exporter
from kafkalint.core import paths as local_paths
from kafkalint.core import shell_words
from kafkalint.core.paths import directory_of
from kafkalint.core.shell_words import quote
from kafkalint.fixes.editing.draft import Draft, EditError, Phase, TargetStep
from kafkalint.fixes.editing.edits import alerting_rule
from kafkalint.fixes.editing.yaml_edits import YamlDocument
from kafkalint.fixes.targets import certificate_script
from kafkalint.knowledge import signals, targets
from kafkalint.model import Cluster, Node, exporter_options, platform_of
from kafkalint.model.facts.authorization import is_authorizing, may_allow_everyone
from kafkalint.model.facts.monitoring import agent_port, exporters, watched_signals
from kafkalint.model.facts.nodes import kafka_nodes
from kafkalint.model.facts.settings import text_of
from kafkalint.workspace import disk

fragment = partial(targets.fragment, "prometheus")
instruction = partial(targets.instruction, "prometheus")

JMX = "jmx"
LAG_EXPORTER = exporter_options.EXPORTER
JMX_PORT = 7071
LAG_EXPORTER_PORT = exporter_options.DEFAULT_PORT
AGENT_FILE = "kafka-jmx-exporter.yml"
RULE_FILE = "kafka-alerts.yml"
SERVER_ARGUMENTS = "-name kafkaServer -loggc"
"""The default of EXTRA_ARGS in kafka-server-start.sh."""

REQUIRED_SIGNALS = ("under-replicated partitions", "offline partitions", "consumer lag")

_EXPORTER_ADDRESS = f"localhost:{LAG_EXPORTER_PORT}"
"""The exporter runs beside Prometheus, so that it outlives any broker and needs no new machine."""
_UNIT = f"{lag_exporter.NAME}.service"


def entry_directory(cluster: Cluster) -> str:
    """Return the directory of the root module, overlay, chart or file that deploys a cluster."""
    entry = cluster.entry_point
    return entry if disk.is_directory(entry) else dirname(entry)


def check_alert_system(cluster: Cluster, draft: Draft, directory: str) -> None:
    """Raise EditError if the alerts are kept where Prometheus rules would duplicate them."""
    if {alert.system for alert in cluster.monitoring.alerts} == {"datadog"}:
        raise EditError("its alerts are Datadog monitors, so add the missing ones there")
    path = join(directory, RULE_FILE)
    if not cluster.monitoring.alerts and draft.exists(path):
        raise EditError(f"{path} exists, but was not checked with the cluster. Pass both paths")


def _may_add_agent(cluster: Cluster, draft: Draft) -> bool:
    """Return whether the cluster is new, and its alerts fit the names of the agent's metrics.

    A running broker would not restart without the jar, and kafka_exporter serves the three alerts.
    """
    return draft.is_new and _uses_agent_names(cluster)


def _uses_agent_names(cluster: Cluster) -> bool:
    signal = signals.load()["offline partitions"]
    return signal.expression(JMX, exporters(cluster).get(JMX, "")) == signal.expression(JMX)


def needs_lag_exporter(cluster: Cluster, planned: Collection[str]) -> bool:
    """Return whether no exporter publishes one of the required signals."""
    is_expected = LAG_EXPORTER in exporters(cluster) and LAG_EXPORTER not in planned
    if is_expected and not runs_exporter(cluster, LAG_EXPORTER).is_true:
        return True
    required = ("consumer lag", "offline partitions")
    return not all(working_expression(cluster, signal, planned) for signal in required)


def exporter_connection(cluster: Cluster) -> Connection:
    """Return how kafka_exporter connects. Raises EditError."""
    connection = lag_exporter.connection(cluster)
    if connection is None:
        raise EditError(
            "kafka_exporter needs a listener with a known address other than localhost, which "
            "uses SCRAM, PLAIN or no SASL"
        )
    return connection


def ask_for_credentials(
    connection: Connection,
    draft: Draft,
    *,
    variable: str,
    file: str,
    has_script: bool = False,
    **locations: str,
) -> None:
    """List the exporter's certificates, password and ACLs.

    Args:
        connection: How the exporter connects.
        draft: The step that gets the instructions.
        variable: The variable with its password.
        file: The quoted path of the file that sets the variable; "" if the user's shell does.
        has_script: Whether a script issues its certificate.
        locations: The other values of the wording.
    """
    user = lag_exporter.NAME
    listener = connection.listener
    has_certificate = "cert-file" in connection.files
    if connection.mechanism:
        principal = user
    elif has_certificate:
        principal = f"CN={user}"
    else:
        principal = "ANONYMOUS"
    location_key = "password-in-file" if file else "password-in-shell"
    values = {
        **locations,
        "variable": variable,
        "location": instruction(location_key, variable=variable, file=file),
        "load": f". {file}\n    " if file else "",
        "user": user,
        "principal": f"User:{principal}",
        "listener": listener.name,
        "mechanism": connection.mechanism,
        "configs": _admin_command(connection, "kafka-configs", draft),
        "acls": _admin_command(connection, "kafka-acls", draft),
    }
    has_scram = connection.mechanism.startswith("SCRAM")
    for key, is_needed in (
        ("exporter-ca", bool(connection.files) and not has_certificate),
        ("exporter-certificate", has_certificate and not has_script),
        ("exporter-scram", has_scram),
        ("exporter-plain", connection.mechanism == "PLAIN"),
    ):
        if is_needed:
            draft.ask(instruction(key, **values))
    if has_scram:
        draft.ask(instruction("exporter-user", **values), Phase.RUNNING)
    cluster = listener.node.cluster
    if is_authorizing(cluster).or_else(True):
        key = "exporter-acls-by-pattern" if may_allow_everyone(cluster) else "exporter-acls"
        draft.ask(instruction(key, **values), Phase.RUNNING)


def _admin_command(connection: Connection, tool: str, draft: Draft) -> str:
    """Return the start of a command, with the client settings that the security steps create."""
    node = connection.listener.node
    file = ADMIN_FILE_PLACEHOLDER
    if node.container:
        directory = dirname(text_of(node, "ssl.keystore.location").or_else(""))
        if directory and not connection.mechanism and draft.has_written(directory):
            file = join(directory, "client.properties")
    elif certificate_script.creates_admin_file(node.cluster, draft):
        file = CREATED_ADMIN_FILE
    options = ["--bootstrap-server", connection.servers[0], "--command-config", file]
    return f"{compose_tool(node, tool)} \\\n      {shell_words.join(options)}"


def write_alerts(
    cluster: Cluster, draft: Draft, directory: str, planned: Collection[str]
) -> list[str]:
    """Add the missing alerts to a group about Kafka or to a new file, and return the rule files."""
    alerts = missing_alerts(cluster, planned)
    paths = dict.fromkeys(
        alert.anchor.path for alert in cluster.monitoring.alerts if alert.system == "prometheus"
    )
    groups = []
    for path in paths:
        document = YamlDocument(draft, path)
        for index, group in enumerate(document.get(("groups",), [])):
            if signals.is_about_kafka(str(group)):
                groups.append((document, index))
    if not groups:
        return [draft.create(join(directory, RULE_FILE), rule_groups(alerts))] if alerts else []
    document, index = groups[-1]
    for signal, expression in alerts.items():
        (item,) = yaml.safe_load("\n".join(alerting_rule(signal, expression)))
        document.append(("groups", index, "rules"), item)
    return [*dict.fromkeys(document.file for document, _ in groups)]


def prometheus_configuration(cluster: Cluster, draft: Draft, directory: str) -> YamlDocument:
    """Return the cluster's Prometheus configuration, which is created if there is none."""
    kafka_first = sorted(
        cluster.monitoring.scrape_targets,
        key=lambda target: not signals.is_about_kafka(target.name),
    )
    for target in kafka_first:
        document = YamlDocument(draft, target.anchor.path)
        if document.get(("scrape_configs",)):
            return document
    path = draft.create(join(directory, "prometheus.yml"), fragment("prometheus-configuration"))
    return YamlDocument(draft, path)


def add_jobs(config: YamlDocument, addresses: Mapping[str, Sequence[str]]) -> None:
    """Scrape the addresses of each exporter, in a job that is named after it."""
    for exporter in addresses:
        if not addresses[exporter]:
            continue
        taken = [job.get("job_name") for job in config.get(("scrape_configs",), [])]
        name = unused_name("kafka" if exporter == JMX else exporter.replace("_", "-"), taken)
        job = {"job_name": name, "static_configs": [{"targets": [*addresses[exporter]]}]}
        config.append(("scrape_configs",), job)


def load_rules(config: YamlDocument, config_path: str, rule_path: str) -> None:
    """Add a rule file unless a pattern matches it. The paths are those that Prometheus sees."""
    directory = directory_of(config_path)
    patterns = (normpath(join(directory, str(entry))) for entry in config.get(("rule_files",), []))
    if not any(fnmatchcase(rule_path, pattern) for pattern in patterns):
        config.append(("rule_files",), local_paths.relative(rule_path, directory))


def ask_for_prometheus(config: YamlDocument, rule_files: Sequence[str], draft: Draft) -> None:
    """Hand the files to a Prometheus that the repository does not start."""
    is_loading = bool(config.get(("rule_files",)))
    for path in rule_files:
        # The user's own rule files may be installed under other paths.
        if not is_loading or path.endswith(RULE_FILE):
            load_rules(config, config.file, path)
    draft.ask(instruction("prometheus", files=", ".join([config.file, *rule_files])))


def ask_for_receiver(config: YamlDocument, draft: Draft) -> None:
    """Ask for an Alertmanager, unless the configuration has one."""
    if not config.get(("alerting",)):
        draft.ask(instruction("receiver", path=config.file))


def unused_name(name: str, taken: Collection[str]) -> str:
    """Return the name, with a number if it is taken."""
    numbered = (f"{name}-{number}" for number in range(2, len(taken) + 2))
    return next(candidate for candidate in (name, *numbered) if candidate not in taken)


def missing_alerts(cluster: Cluster, planned: Collection[str] = ()) -> dict[str, str]:
    """Return a PromQL expression for each required signal without an alert.

    Signals that neither its exporters nor the `planned` ones publish are omitted.
    """
    watched = watched_signals(cluster)
    existing = {
        alert.expression.or_else("") for alert in cluster.monitoring.alerts if not alert.is_omitted
    }
    return {
        signal: expression
        for signal in REQUIRED_SIGNALS
        if not watched[signal].or_else(False)
        and (expression := working_expression(cluster, signal, planned))
        and expression not in existing
    }


def rule_groups(alerts: Mapping[str, str]) -> str:
    """Render `missing_alerts` as a rule file, which is also the `spec` of a PrometheusRule."""
    lines = ["groups:", "  - name: kafka", "    rules:"]
    lines += [
        f"      {line}" for signal in alerts for line in alerting_rule(signal, alerts[signal])
    ]
    return "".join(f"{line}\n" for line in lines)


def applies_to_vms(cluster: Cluster) -> bool:
    """Return whether property files describe the cluster, and no container mounts them."""
    if cluster.surroundings.mounted_by or cluster.source.scripts:
        return False
    is_plain = cluster.unit is None and all(node.container is None for node in cluster.nodes)
    return platform_of(cluster).runs_on_hosts and is_plain and bool(cluster.nodes)


def _write(cluster: Cluster, draft: Draft) -> None:
    nodes = kafka_nodes(cluster)
    jobs_or_nodes = cluster.monitoring.scrape_targets[:1] or nodes
    directory = commonpath([dirname(part.anchor.path) for part in jobs_or_nodes])
    # Prometheus may load all files beside the alerts, so only another rule file goes there.
    rule_directory = directory
    if cluster.monitoring.alerts and not cluster.monitoring.scrape_targets:
        rule_directory = dirname(cluster.monitoring.alerts[0].anchor.path)
    # An earlier run may have left the start of its exporter to this one.
    is_continued = draft.is_new and draft.exists(join(directory, _UNIT))
    if is_monitored(cluster) and not is_continued:
        return
    check_alert_system(cluster, draft, directory)
    jobs = {}
    if addresses := _agents(cluster, nodes, draft, directory):
        jobs[JMX] = addresses
    if needs_lag_exporter(cluster, jobs):
        _lag_exporter(cluster, draft, directory)
        jobs[LAG_EXPORTER] = [_EXPORTER_ADDRESS]
    elif draft.is_new and LAG_EXPORTER in exporters(cluster):
        _lag_exporter(cluster, draft, directory if is_continued else None)
    rule_files = write_alerts(cluster, draft, rule_directory, jobs)
    if jobs or cluster.monitoring.scrape_targets:
        config = prometheus_configuration(cluster, draft, directory)
        add_jobs(config, jobs)
        ask_for_prometheus(config, rule_files, draft)
        ask_for_receiver(config, draft)


def _agents(cluster: Cluster, nodes: Sequence[Node], draft: Draft, directory: str) -> list[str]:
    """Configure the JMX exporter where it is missing, and return the addresses to scrape."""
    if not all(map(host_of, nodes)):
        return []
    scraped = {target.name for target in cluster.monitoring.scrape_targets}
    if all(map(agent_port, nodes)):
        addresses = (f"{host_of(node)}:{agent_port(node)}" for node in nodes)
        return [address for address in addresses if address not in scraped]
    is_set_up = JMX in exporters(cluster) and bool(scraped)
    is_set_up = is_set_up or f"{host_of(nodes[0])}:{JMX_PORT}" in scraped
    if is_set_up:
        return _add_controller_agents(cluster, draft, directory)
    if not _may_add_agent(cluster, draft):
        return []
    return _add_agents(nodes, draft, directory)


def _add_controller_agents(cluster: Cluster, draft: Draft, directory: str) -> list[str]:
    """Extend the brokers' JMX exporter to the controllers, which report offline partitions."""
    names = unscraped_controllers(cluster).data
    if not names or not _uses_agent_names(cluster):
        return []
    return _add_agents([node for node in cluster.nodes if node.name in names], draft, directory)


def _add_agents(nodes: Sequence[Node], draft: Draft, directory: str) -> list[str]:
    """Create the JMX exporter's configuration, ask to install it, and return its addresses."""
    path = draft.create(join(directory, AGENT_FILE), fragment("agent-configuration"))
    file = basename(path)
    by_port: dict[int, list[Node]] = {}
    per_host: Counter[str] = Counter()
    for node in nodes:  # A broker and a controller can share a machine.
        by_port.setdefault(JMX_PORT + per_host[host_of(node)], []).append(node)
        per_host[host_of(node)] += 1
    for port, members in by_port.items():
        arguments = fragment("agent-arguments", arguments=SERVER_ARGUMENTS, port=port, file=file)
        is_everywhere = len(members) == len(kafka_nodes(members[0].cluster))
        names = ", ".join(node.name for node in members)
        hosts = instruction("every-node") if is_everywhere else names
        draft.ask(
            instruction("agent-vm", hosts=hosts, path=quote(path), file=file, arguments=arguments)
        )
    return [f"{host_of(node)}:{port}" for port in by_port for node in by_port[port]]


def _lag_exporter(cluster: Cluster, draft: Draft, directory: str | None) -> None:
    """Write a systemd unit into the directory, or list the arguments for an existing exporter."""
    connection = exporter_connection(cluster)
    arguments = " \\\n    ".join(connection.arguments)
    home = lag_exporter.DIRECTORY
    is_installed = directory is None or draft.exists(join(directory, _UNIT))
    if directory is None or is_installed:
        draft.ask(instruction("exporter-arguments", arguments=arguments))
    else:
        unit = fragment(
            "exporter-unit", arguments=arguments, directory=home, address=_EXPORTER_ADDRESS
        )
        path = draft.create(join(directory, _UNIT), unit)
        draft.ask(instruction("exporter-vm", path=quote(path)))
    ask_for_credentials(
        connection,
        draft,
        directory=home,
        authority="tls",
        owner=lag_exporter.NAME,
        variable=lag_exporter.PASSWORD_VARIABLE,
        file=f"{home}/environment",
    )
    if not is_installed or (directory is not None and draft.is_new):
        draft.ask(instruction("exporter-start"), Phase.RUNNING)


VM_STEPS = (TargetStep(("monitoring",), applies_to_vms, _write),)
