"""Checks of SASL mechanisms, JAAS configurations and users.

Kafka: KafkaConfig.validateValues and JaasContext.loadServerContext.
"""

from collections.abc import Iterable
from itertools import product
from posixpath import basename
from typing import Final

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, all_origins, known
from kafkalint.knowledge import jaas, versions
from kafkalint.knowledge.jaas import LoginModule
from kafkalint.model import Container, Listener, Node, RelatedService
from kafkalint.model.facts import fact
from kafkalint.model.facts.authentication import (
    CONTROLLER_MECHANISM,
    HANDLER,
    INTER_BROKER_MECHANISM,
    jaas_file,
    lists_users_in_jaas,
    login_modules,
    mechanisms,
    rejected_user,
)
from kafkalint.model.facts.listeners.resolution import controller_listener_names, listeners
from kafkalint.model.facts.nodes import brokers, controllers, is_fully_described, is_kraft, runs
from kafkalint.model.facts.quorum import has_static_voters, quorum
from kafkalint.model.facts.settings import effective, effective_for, is_set
from kafkalint.syntax import shell
from kafkalint.syntax.placeholders import is_placeholder, may_set_option, placeholder

_KAFKA_TOOL = regex(
    r"kafka-(?:acls|broker-api-versions|cluster|configs|console-(?:consumer|producer)"
    r"|metadata-quorum|server-start|storage|topics)(?:\.sh)?"
)
_PASSWORD_LOGIN_MODULES = frozenset({"PlainLoginModule", "ScramLoginModule"})
_MECHANISM_PREFIXES = ("SCRAM", "OAUTH", "SASL")
_LOGIN_MODULES = {
    "GSSAPI": "Krb5LoginModule",
    "OAUTHBEARER": "OAuthBearerLoginModule",
    "PLAIN": "PlainLoginModule",
    "SCRAM-SHA-256": "ScramLoginModule",
    "SCRAM-SHA-512": "ScramLoginModule",
}
_QUOTED_OPTION = regex(r"""=\s*+(?:"[^"]*+"|'[^']*+')""")
# Keys with other prefixes configure the clients of plugins, such as a metrics reporter.
_BROKER_JAAS_PREFIXES = ("listener", "sasl.", *map(str.lower, _LOGIN_MODULES))

_FORMATTING_IMAGES = ("cp-kafka", "cp-server", "apache-kafka", "apache-kafka-native")
"""Images that format the storage of a KRaft node at its first start."""
_START_SCRIPT_DIRECTORY = "/docker"

_CLIENT_AUTH: Final = "ssl.client.auth"

_KNOWN_MECHANISMS = frozenset(_LOGIN_MODULES)


@check
def sasl_config(listener: Listener) -> Problems:
    """Yield the errors that prevent SASL authentication, except on managed platforms."""
    if listener.node.cluster.managed is not None:
        return
    misspelt = list(_misspelt_mechanisms(listener))
    invalid = list(_invalid_jaas(listener))
    yield from misspelt
    yield from invalid
    if misspelt:
        return
    disabled = [
        *_disabled_mechanism(listener, listener.is_inter_broker, INTER_BROKER_MECHANISM),
        *_disabled_mechanism(listener, listener.is_controller, CONTROLLER_MECHANISM),
    ]
    yield from disabled
    yield from _scram_credentials(listener)
    if invalid:
        return
    yield from _plain_users(listener)
    # Mechanisms that are about to be replaced need no JAAS configuration.
    has_disabled_mechanism = any(isinstance(result, Problem) for result in disabled)
    is_replaced = has_disabled_mechanism and _fix_replaces_mechanisms(listener)
    if not runs(listener.node) and not is_replaced:
        yield from _missing_jaas(listener)


def _fix_replaces_mechanisms(listener: Listener) -> bool:
    if mechanisms(listener).is_default:
        return True
    return bool(_mechanisms_to_enable(listener) or _mechanism_of_jaas_entry(listener))


def _mechanism_problem(
    code: str, origins: Iterable[Origin], listener: Listener, mechanism: object, item: str = ""
) -> Problem:
    """Return a problem with the settings that make the mechanisms match the JAAS configuration."""
    return Problem(
        code,
        origins,
        item,
        mechanism=mechanism,
        for_listener=_mechanisms_to_enable(listener),
        for_node=_mechanism_of_jaas_entry(listener),
        for_brokers=_corrected_inter_broker_mechanism(listener),
    )


def _misspelt_mechanisms(listener: Listener) -> Problems:
    enabled = mechanisms(listener)
    for name in enabled.or_else(()):
        if name in _KNOWN_MECHANISMS:
            continue
        # Names unlike those of Kafka may belong to a plugin.
        if name.upper() in _KNOWN_MECHANISMS or name.upper().startswith(_MECHANISM_PREFIXES):
            yield _mechanism_problem("mechanism-unknown", enabled.origins, listener, name, name)


def _disabled_mechanism(listener: Listener, is_used: Value[bool], key: str) -> Problems:
    """Yield a problem if nodes connect to the listener with a mechanism that it does not enable.

    Args:
        listener: The listener that accepts the connections.
        is_used: Whether nodes use the listener for the connections that `key` configures.
        key: The setting with the inter-broker or the controller mechanism.
    """
    if not is_used.is_known:
        yield is_used
        return
    if not is_used.data:
        return
    used = effective(listener.node, key)
    enabled = mechanisms(listener)
    if used.is_unknown:
        yield used
    elif enabled.is_unknown:
        yield enabled
    elif used.is_known and used.data not in enabled.data:
        explicit = [value for value in (used, enabled) if not value.is_default]
        origins = all_origins(explicit or (used, enabled))
        yield _mechanism_problem("mechanism-not-enabled", origins, listener, used, key)


def _invalid_jaas(listener: Listener) -> Problems:
    for key, value in listener.node.settings.items():
        is_for_listener = key.startswith(listener.prefix) and key.endswith("sasl.jaas.config")
        if is_for_listener and value.is_known and _has_syntax_error(value.data):
            yield Problem("jaas-invalid", value.origins, key)

    file = jaas_file(listener.node)
    if file.is_known and _is_sasl(listener):
        for section, body in jaas.bodies(file.data):
            if _has_syntax_error(body):
                yield Problem("jaas-invalid", file.origins, section)


def _has_syntax_error(jaas_entry: str) -> bool:
    # A placeholder in a quoted option supplies only that value. Any other may supply syntax.
    if not jaas_entry.strip() or placeholder(_QUOTED_OPTION.sub("=", jaas_entry)):
        return False
    return not jaas.is_valid(jaas_entry)


def _is_sasl(listener: Listener) -> bool:
    return str(listener.protocol.or_else("")).startswith("SASL")


def _missing_jaas(listener: Listener) -> Problems:
    """Yield the enabled mechanisms that have no JAAS entry, or one for another mechanism."""
    enabled = mechanisms(listener)
    if configured := _mechanisms_to_enable(listener):
        origins = all_origins([*_listener_jaas_settings(listener).values(), enabled])
        yield _mechanism_problem("jaas-mechanism-differs", origins, listener, configured)
        return
    for mechanism in enabled.need():
        modules = login_modules(listener, mechanism)
        if modules.is_absent:
            yield _missing_jaas_entry(listener, mechanism)
        elif modules.is_unknown:
            yield _ignored_jaas_entry(listener, mechanism) or modules
        elif mechanism == "GSSAPI" and _are_for_passwords(modules.data):
            settings = listener.node.settings.items()
            intended = [value for key, value in settings if key.startswith("sasl.enabled.")]
            origins = all_origins([*intended, enabled])
            module_name = modules.data[0].short
            yield _mechanism_problem("jaas-mechanism-differs", origins, listener, module_name)


def _missing_jaas_entry(listener: Listener, mechanism: str) -> Problem:
    enabled = mechanisms(listener)
    file = jaas_file(listener.node)
    sections = tuple(jaas.sections(file.or_else("")))
    if sections:
        return Problem("jaas-section-missing", all_origins([file, enabled]), sections=sections)
    key = _jaas_key(listener, mechanism)
    return Problem("jaas-missing", enabled.origins, mechanism, key=key, enabled=enabled)


def _ignored_jaas_entry(listener: Listener, mechanism: str) -> Problem | None:
    """Return a problem if the only visible entry for a mechanism has a key that Kafka ignores."""
    node = listener.node
    expected_key = _jaas_key(listener, mechanism)
    if expected_key in node.settings or node.incomplete_reason or _refers_to_jaas_file(node):
        return None
    if mechanism not in _LOGIN_MODULES:
        return None
    for key in _ignored_jaas_keys(node):
        entry = node.settings[key]
        text = entry.or_else("")
        if _LOGIN_MODULES[mechanism] in text or is_placeholder(text):
            return Problem("jaas-key-ignored", entry.origins, key, key=expected_key)
    return None


def _ignored_jaas_keys(node: Node) -> list[str]:
    """Return the JAAS keys that lack the lower-case names of a listener and of a mechanism."""
    names = [listener.name for listener in listeners(node)]
    if "?" in names or any(map(placeholder, names)):
        return []
    names += controller_listener_names(node).or_else(())
    valid_keys = {
        f"listener.name.{name}.{mechanism}.sasl.jaas.config".lower()
        for name, mechanism in product(names, _KNOWN_MECHANISMS)
    }
    keys = [key for key in node.settings if key.endswith("jaas.config") and key not in valid_keys]
    return [key for key in keys if key.lower().startswith(_BROKER_JAAS_PREFIXES)]


def _refers_to_jaas_file(node: Node) -> bool:
    may_be_in_options = any(may_set_option(option, "login.config") for option in node.jvm_options)
    return may_be_in_options or not node.jaas.is_absent


def _are_for_passwords(modules: tuple[LoginModule, ...]) -> bool:
    return bool(modules) and all(module.short in _PASSWORD_LOGIN_MODULES for module in modules)


def _jaas_key(listener: Listener, mechanism: str) -> str:
    return f"{listener.prefix}{mechanism.lower()}.sasl.jaas.config"


def _mechanism_of_jaas_entry(listener: Listener) -> str:
    """Return PLAIN if only GSSAPI is enabled but its JAAS entry is for PLAIN, else ""."""
    if _listener_jaas_settings(listener) or mechanisms(listener).or_else(()) != ("GSSAPI",):
        return ""
    module_names = {module.short for module in login_modules(listener, "GSSAPI").or_else(())}
    return "PLAIN" if module_names == {"PlainLoginModule"} else ""


def _listener_jaas_settings(listener: Listener) -> dict[str, Value[str]]:
    """Return the listener's `sasl.jaas.config` settings by mechanism."""
    by_mechanism = {}
    for mechanism in sorted(_KNOWN_MECHANISMS):
        key = _jaas_key(listener, mechanism)
        if key in listener.node.settings:
            by_mechanism[mechanism] = listener.node.settings[key]
    return by_mechanism


def _may_have_jaas_file(node: Node, enabled: Value[tuple[str, ...]]) -> bool:
    """Return whether a JAAS file may configure the enabled mechanisms."""
    if node.container is not None or node.incomplete_reason or not node.jaas.is_absent:
        return not jaas_file(node).is_absent
    # Outside containers, some JVM options are not visible. A JAAS entry in the settings is assumed
    # to be the intended one, unless an option refers to a file or Kerberos is enabled explicitly.
    if _refers_to_jaas_file(node):
        return True
    return not enabled.is_default and "GSSAPI" in enabled.data


def _mechanisms_to_enable(listener: Listener) -> tuple[str, ...]:
    """Return the mechanisms with a JAAS configuration, if no enabled mechanism has one."""
    configured = tuple(_listener_jaas_settings(listener))
    enabled = mechanisms(listener)
    if not enabled.is_known or any(name in enabled.data for name in configured):
        return ()
    if _may_have_jaas_file(listener.node, enabled):
        return ()
    return configured


def _corrected_inter_broker_mechanism(listener: Listener) -> str:
    """Return a replacement for an inter-broker mechanism that is not enabled, or ""."""
    used = effective(listener.node, INTER_BROKER_MECHANISM)
    enabled = _mechanisms_to_enable(listener) or mechanisms(listener).or_else(())
    if not listener.is_inter_broker.is_true or not used.is_known or used.data in enabled:
        return ""
    return next((name for name in _listener_jaas_settings(listener) if name in enabled), "")


def _scram_credentials(listener: Listener) -> Problems:
    """Yield the reason why the listener can never have SCRAM credentials."""
    if problem := _controller_scram(listener) or _unsupported_scram(listener):
        yield problem
    elif _starts_without_users(listener.node):
        broker_listeners = [
            other for other in listeners(listener.node) if not other.is_controller.is_true
        ]
        if broker_listeners and all(map(_has_only_scram, broker_listeners)):
            yield Problem("scram-user-missing", mechanisms(listener).origins)


def _controller_scram(listener: Listener) -> Problem | None:
    """Return a problem if the voters of a static quorum authenticate each other with SCRAM."""
    node = listener.node
    if not listener.is_controller.is_true:
        return None
    used = effective(node, CONTROLLER_MECHANISM)
    if not _is_built_in_scram(listener, str(used.known_part)):
        return None
    # A dynamic quorum can start with one voter, which then passes the credentials on.
    if not has_static_voters(node):
        return None
    voters = quorum(node.cluster)
    if voters is None or voters.size.or_else(1) <= 1:
        return None
    return Problem("controller-scram", used.origins, mechanism=used.known_part)


def _unsupported_scram(listener: Listener) -> Problem | None:
    """Return a problem if the listener depends on SCRAM, which KRaft mode supports since 3.5."""
    node = listener.node
    enabled = mechanisms(listener)
    lacks_scram = versions.at_least(node.version, "3.5").is_false and is_kraft(node).is_true
    if not lacks_scram or not enabled.or_else(()):
        return None

    inter_broker = effective(node, INTER_BROKER_MECHANISM)
    is_explicit = not inter_broker.is_default and listener.is_controller.is_false
    needed = enabled.data
    if listener.is_inter_broker.is_true or is_explicit:
        needed = (str(inter_broker.known_part),)
    if not all(_is_built_in_scram(listener, name) for name in needed):
        return None
    origins = inter_broker.origins if enabled.is_default and is_explicit else enabled.origins
    return Problem(
        "scram-unsupported", origins, mechanism=needed[0], version=node.version.or_else(None)
    )


def _starts_without_users(node: Node) -> bool:
    """Return whether the node has no SCRAM users, which its controllers store, at first start."""
    cluster = node.cluster
    has_all_nodes = not cluster.gaps.unknown_nodes_reason or is_fully_described(cluster)
    if not has_all_nodes or not controllers(cluster):
        return False
    return all(map(_is_formatted_without_users, (node, *controllers(cluster))))


def _is_formatted_without_users(node: Node) -> bool:
    container = node.container
    if container is None or container.image is None or not is_kraft(node).is_true:
        return False
    if container.image.family not in _FORMATTING_IMAGES or _may_customize_start(container):
        return False
    return not _may_add_users(node)


def _may_customize_start(container: Container) -> bool:
    if container.is_built or not container.command.is_absent or not container.entrypoint.is_absent:
        return True
    for mount in container.mounts:
        if not mount.target.is_known or _START_SCRIPT_DIRECTORY in mount.target.data:
            return True
    return False


def _may_add_users(node: Node) -> bool:
    # The other services run a known program, which at most logs in.
    jobs = [service for service in node.cluster.related_services if service.role == "init"]
    owners: list[Node | RelatedService] = [*node.cluster.nodes, *jobs]
    for owner in owners:
        if owner.container is None:
            continue
        parts = (owner.container.entrypoint, owner.container.command)
        if any(part.is_unknown for part in parts):
            return True
        commands = shell.commands(" ".join(part.or_else("") for part in parts))
        if any(map(_may_add_user, commands)):
            return True
        if isinstance(owner, RelatedService) and any(map(_runs_custom_program, commands)):
            return True
    return False


def _runs_custom_program(command: shell.Command) -> bool:
    is_file = "/" in command.program and not command.program.startswith(("/bin/", "/usr/bin/"))
    return is_file and not _KAFKA_TOOL.fullmatch(basename(command.program))


def _may_add_user(command: shell.Command) -> bool:
    """Return whether a command may pass SCRAM credentials to a tool, or runs an unknown script.

    Kafka: `--add-scram` or `-S` of StorageTool, and `--add-config` of ConfigCommand.
    """
    names = [basename(word) for word in command.words]
    if any(name.endswith((".sh", ".py")) and not _KAFKA_TOOL.fullmatch(name) for name in names):
        return True
    options = {word.partition("=")[0] for word in command.words}
    if "format" in options and not options.isdisjoint(("--add-scram", "-S")):
        return True
    if "--add-config" in options:
        return "SCRAM-SHA-" in command.text or "$" in command.text
    return "--add-config-file" in options or command.is_unparsed


def _has_only_scram(listener: Listener) -> bool:
    enabled = mechanisms(listener).or_else(())
    if not _is_sasl(listener) or not enabled:
        return False
    return all(_is_built_in_scram(listener, name) for name in enabled)


def _is_built_in_scram(listener: Listener, mechanism: str) -> bool:
    """Return whether the mechanism is SCRAM without a custom callback handler."""
    if not mechanism.startswith("SCRAM"):
        return False
    handler = effective_for(listener, HANDLER, mechanism)
    return handler.is_absent or handler.or_else(None) == ""


def _plain_users(listener: Listener) -> Problems:
    """Yield a problem if the listener's list of PLAIN users is empty or rejects the brokers."""
    if effective_for(listener, HANDLER, "PLAIN").get():
        return
    modules = login_modules(listener, "PLAIN")
    has_only_plain = (
        mechanisms(listener).or_else(()) == ("PLAIN",)
        and modules.is_known
        and all(module.short == "PlainLoginModule" for module in modules.data)
    )
    if has_only_plain and lists_users_in_jaas(listener).is_false:
        yield Problem("plain-users-missing", modules.origins)
    else:
        yield from _rejected_broker_user(listener, modules)


def _rejected_broker_user(listener: Listener, modules: Value[tuple[LoginModule, ...]]) -> Problems:
    node = listener.node
    uses_plain = effective(node, INTER_BROKER_MECHANISM).or_else("") == "PLAIN"
    if not uses_plain or not listener.is_inter_broker.is_true:
        return
    # One JAAS entry has both the broker's credentials and the users that it accepts.
    rejected = rejected_user(client=modules.or_else(()), server=modules.or_else(()))
    if rejected is None:
        return
    # A single KRaft broker connects to itself only for transactions.
    if is_kraft(node).is_false or len(brokers(node.cluster)) != 1:
        user, is_listed = rejected
        yield Problem("broker-user-rejected", modules.origins, user=user, is_listed=is_listed)


@fact
def ignores_client_auth(node: Node) -> Value[bool]:
    """Return whether ssl.client.auth is set but ignored, as all TLS listeners use SASL_SSL."""
    if not is_set(node, _CLIENT_AUTH):
        return known(False, node.anchor)
    client_auth = effective(node, _CLIENT_AUTH)
    is_enabled = str(client_auth.get()).lower() in ("required", "requested")
    has_ssl_listener = any(listener.protocol.or_else("") == "SSL" for listener in listeners(node))
    if not is_enabled or has_ssl_listener:
        return known(False, node.anchor)

    sasl_listeners = [
        listener for listener in listeners(node) if listener.protocol.need() == "SASL_SSL"
    ]
    has_listener_setting = any(
        listener.prefix + _CLIENT_AUTH in node.settings for listener in sasl_listeners
    )
    return known(bool(sasl_listeners) and not has_listener_setting, *client_auth.origins)
