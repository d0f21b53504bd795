"""SASL of listeners: mechanisms, JAAS configurations, OAuth tokens.

Kafka: KafkaConfig.validateValues (inter-broker mechanism), JaasContext.loadServerContext (where
a server's JAAS configuration comes from), SaslChannelBuilder.createServerCallbackHandlers.
"""

from __future__ import annotations

from collections.abc import Iterable

from kafkalint.facts import Problems, fact, problem
from kafkalint.facts.listeners.resolved_listeners import listeners
from kafkalint.facts.nodes.node_roles import brokers, is_kraft, runs
from kafkalint.facts.quorum.voters import quorum
from kafkalint.facts.settings.effective_settings import effective, effective_for
from kafkalint.formats.placeholders import placeholder
from kafkalint.kafka import jaas, versions
from kafkalint.kafka.jaas import LoginModule
from kafkalint.model import Container, Listener, Node, RelatedService
from kafkalint.regex import regex
from kafkalint.values import Value, absent, all_of, all_origins, any_of, known, negate, unknown

KNOWN = frozenset({"GSSAPI", "PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER"})
_HANDLER = "sasl.server.callback.handler.class"
_UNSECURED = "OAuthBearerUnsecured"
_PASSWORDS = frozenset({"PlainLoginModule", "ScramLoginModule"})
_VALIDATOR = "OAuthBearerValidatorCallbackHandler"
_OPTION = regex(r"""=\s*("[^"]*"|'[^']*'|\$\{[^}]*\}|\{\{.*?\}\})""")
_FAMILIES = ("SCRAM", "OAUTH", "SASL")
_FORMATTING = ("cp-kafka", "cp-server", "apache-kafka", "apache-kafka-native")
"""Images that format the storage of a KRaft node at its first start."""
_SCRIPTS = "/docker"  # the folder where they have their start scripts
_BETWEEN_BROKERS = "sasl.mechanism.inter.broker.protocol"
_BETWEEN_CONTROLLERS = "sasl.mechanism.controller.protocol"
_OPTIONS = "some of Java's options are not known"
_ONLY_SENT = (
    "the broker's own login: clients cannot log in as that user, and transactions never end"
)
_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls"


@fact
def mechanisms(listener: Listener) -> Value[tuple[str, ...]]:
    """The enabled SASL mechanisms, even if the listener does not use SASL."""
    return effective_for(listener, "sasl.enabled.mechanisms").map(
        lambda names: tuple(str(name) for name in names if name)
    )


def login(listener: Listener, mechanism: str) -> Value[tuple[LoginModule, ...]]:
    """The login modules of one mechanism; absent if none are configured.

    They are in `sasl.jaas.config` or in the JAAS file, for the listener or for all (KafkaServer).
    """
    node, key = listener.node, f"{listener.prefix}{mechanism.lower()}.sasl.jaas.config"
    own = node.settings.get(key)
    if own is not None:
        if placeholder(_OPTION.sub("=x", own.or_else(""))):
            return unknown(f"{key} has no value in these files", *own.origins)
        return own.map(jaas.modules)
    if node.partial:
        return unknown(f"the JAAS configuration is not known: {node.partial}", node.anchor)
    file = jaas_file(node)
    if placeholder(_OPTION.sub("=x", file.or_else(""))):
        return unknown("a part of the JAAS file has no value in these files", *file.origins)
    sections = jaas.sections(file.or_else(""))
    section = sections.get(f"{listener.name.lower()}.KafkaServer") or sections.get("KafkaServer")
    return (
        absent(*file.origins) if file.is_known and section is None else file.map(lambda _: section)
    )


def jaas_file(node: Node) -> Value[str]:
    """The text of the JAAS file that Java's options name; absent if they name none."""
    container = node.container
    if not node.jaas.is_absent:
        return node.jaas
    if container is None:
        return unknown("Java's options are not known and may name a JAAS file", node.anchor)
    if node.partial:
        return unknown(f"the JAAS file is not known: {node.partial}", node.anchor)
    if container.image is None or not container.image.family or container.is_built:
        return unknown("the image may contain a JAAS file", node.anchor)
    return absent(node.anchor)


@fact
def lists_users_in_jaas(listener: Listener) -> Value[bool]:
    """Whether its JAAS configuration lists the users and passwords of PLAIN."""
    modules = login(listener, "PLAIN")
    if effective_for(listener, _HANDLER, "PLAIN").get() or modules.is_absent:
        return known(False, *modules.origins)
    return modules.map(
        lambda some: any(
            option.startswith("user_")
            for module in some
            if module.short == "PlainLoginModule"
            for option in module.options
        )
    )


def unknown_user(client: Iterable[LoginModule], server: Iterable[LoginModule]) -> str:
    """Why a server with the users of PLAIN in its login refuses a client's; "" if it may not."""
    users = {key: text for module in server for key, text in module.options.items()}
    for module in client:
        name, password = (module.options.get(key, "") for key in ("username", "password"))
        expected = users.get(f"user_{name}")
        if (
            name
            and expected != password
            and not any(map(placeholder, (name, password, *users.values())))
        ):
            fault = "has a different password for user" if expected else "does not know user"
            return f"{fault} {name}"
    return ""


@problem
def sasl_problem(listener: Listener) -> Problems:
    """Why SASL on it cannot work; "" if it can, or if a platform manages it."""
    node, offered = listener.node, mechanisms(listener)
    if node.cluster.managed is not None:
        return
    names: tuple[str, ...] = offered.or_else(())
    wrong = [name for name in names if name not in KNOWN]
    wrong = [each for each in wrong if each.upper() in KNOWN or each.upper().startswith(_FAMILIES)]
    if wrong:  # other unknown names may belong to a plugin
        yield known(f"Kafka has no SASL mechanism {', '.join(wrong)}", *offered.origins)
    yield from _not_offered(listener, listener.is_inter_broker, _BETWEEN_BROKERS)
    used = effective(node, _BETWEEN_CONTROLLERS)
    is_early = versions.at_least(node.version, "4.0").or_else(True) is False
    is_scram = listener.is_controller.or_else(False) and str(used.data).startswith("SCRAM")
    votes = quorum(node.cluster) if is_early and is_scram else None
    if votes is not None and votes.size.or_else(1) > 1:
        text = f"controllers cannot log in to each other with {used.data}: the credentials are in"
        yield known(
            f"{text} the metadata log, which they only get from an elected leader", *used.origins
        )
    yield from _not_offered(listener, listener.is_controller, _BETWEEN_CONTROLLERS)
    yield from _without_credentials(listener, names)
    yield from _without_first_user(listener)
    yield from _unreadable_login(listener)
    yield from _without_users(listener, names)
    yield from _without_own_user(listener)
    yield from _without_users_of_clients(listener)
    if not runs(node):
        yield from _without_login(listener)


def _without_credentials(listener: Listener, offered: tuple[str, ...]) -> Problems:
    """Nothing but SCRAM in KRaft mode before 3.5, which has no place for its credentials."""
    node = listener.node
    is_early = versions.at_least(node.version, "3.5").or_else(True) is False
    if is_early and is_kraft(node).or_else(False):
        used = effective(node, _BETWEEN_BROKERS)
        is_chosen = not used.is_default and listener.is_controller.or_else(True) is False
        is_between = listener.is_inter_broker.or_else(False) or is_chosen
        needed = (str(used.data),) if is_between else offered
        is_kept = [effective_for(listener, _HANDLER, name).data for name in needed]
        if offered and all(name.startswith("SCRAM") for name in needed) and not any(is_kept):
            text = f"in KRaft mode, Kafka {node.version.data} cannot store SCRAM credentials"
            places = mechanisms(listener)
            origins = used.origins if places.is_default and is_chosen else places.origins
            yield known(f"{text} (3.5 can), so logins with {needed[0]} fail", *origins)


def _without_first_user(listener: Listener) -> Problems:
    """Nothing but SCRAM in KRaft mode, where the image formats the storage without any user."""
    node, container = listener.node, listener.node.container
    if container is None or container.image is None or not is_kraft(node).or_else(False):
        return
    family, targets = container.image.family, [each.target for each in container.mounts]
    has_own_start = not (container.command.is_absent and container.entrypoint.is_absent)
    if container.is_built or has_own_start or family not in _FORMATTING or _adds_users(node):
        return
    if any(_SCRIPTS in str(target.or_else(_SCRIPTS)) for target in targets):
        return
    shown = [each for each in listeners(node) if not each.is_controller.or_else(False)]
    if shown and all(map(_has_only_scram, shown)):
        text = "every listener needs a SCRAM user, but a new cluster has none"
        text = f"{text} (only kafka-storage format --add-scram can create the first)"
        yield known(text, *mechanisms(listener).origins)


def _adds_users(node: Node) -> bool:
    """Whether another container may create users."""
    owners: list[Node | RelatedService] = [*node.cluster.nodes, *node.cluster.related_services]
    containers = [each.container for each in owners]
    commands = [each.command for each in containers if isinstance(each, Container)]
    return any(each.is_unknown or "scram" in str(each.data).lower() for each in commands)


def _has_only_scram(listener: Listener) -> bool:
    names: tuple[str, ...] = mechanisms(listener).or_else(()) or ()
    is_sasl = str(listener.protocol.or_else("")).startswith("SASL")
    handlers = (effective_for(listener, _HANDLER, name).data for name in names)
    return is_sasl and bool(names) and all(map(_is_scram, names)) and not any(handlers)


def _is_scram(mechanism: str) -> bool:
    return mechanism.startswith("SCRAM")


def _without_users(listener: Listener, offered: tuple[str, ...]) -> Problems:
    """Nothing but PLAIN, with a login that lists no user: `username` is what the broker sends."""
    handler = effective_for(listener, _HANDLER, "PLAIN").get()
    modules = login(listener, "PLAIN")
    if offered != ("PLAIN",) or handler or not modules.is_known:
        return
    is_own = all(module.short == "PlainLoginModule" for module in modules.data)
    if is_own and not lists_users_in_jaas(listener).or_else(True):
        text = 'every login with PLAIN fails: the JAAS configuration has no user_NAME="PASSWORD"'
        yield known(text, *modules.origins)


def _without_own_user(listener: Listener) -> Problems:
    """Brokers that log in to each other as a user whom their own login does not list.

    A single one in KRaft mode only connects to itself for transactions, but then the name and
    password were most probably meant for clients.
    """
    used, cluster = effective(listener.node, _BETWEEN_BROKERS), listener.node.cluster
    is_alone = is_kraft(listener.node).or_else(True) and len(brokers(cluster)) == 1
    handler = effective_for(listener, _HANDLER, "PLAIN").get()
    if used.data != "PLAIN" or not listener.is_inter_broker.or_else(False) or handler:
        return
    modules = login(listener, "PLAIN")
    fault = unknown_user(modules.or_else(()), modules.or_else(()))
    if fault and not is_alone:
        yield known(f"brokers cannot log in to each other: the listener {fault}", *modules.origins)
    elif fault.startswith("does not know"):
        yield known(f"the listener {fault}, {_ONLY_SENT}", *modules.origins)


def _without_users_of_clients(listener: Listener) -> Problems:
    """A client beside the broker whose user no listener knows, if their users are all listed."""
    accepted = [
        login(each, "PLAIN")
        for each in listeners(listener.node)
        if str(each.protocol.or_else("SASL")).startswith("SASL")
        and "PLAIN" in mechanisms(each).or_else(("PLAIN",))
    ]
    if not accepted or effective_for(listener, _HANDLER, "PLAIN").get():
        return
    for written in listener.node.client_logins:
        client = [each for each in jaas.modules(written.data) if each.short == "PlainLoginModule"]
        faults = [unknown_user(client, each.or_else(())) for each in accepted if each.or_else(())]
        if len(faults) == len(accepted) and all(faults):
            text = f"the listener {faults[0]}, which a client in this deployment logs in as"
            yield known(text, *written.origins, *all_origins(accepted))


def _not_offered(listener: Listener, is_used: Value[bool], key: str) -> Problems:
    """The mechanism with which nodes log in over this listener, if it is not enabled there."""
    used, offered = effective(listener.node, key), mechanisms(listener)
    if not is_used.is_known:
        yield is_used
    elif is_used.data and (used.is_unknown or offered.is_unknown):
        yield used if used.is_unknown else offered
    elif is_used.data and not used.is_absent and used.data not in offered.data:
        names = ", ".join(offered.data) or "an empty list of mechanisms"
        written = [value for value in (used, offered) if not value.is_default]
        text = f"nodes cannot log in with {used.data} ({key}): the listener offers only {names}"
        yield known(text, *all_origins(written or (used, offered)))


def _without_login(listener: Listener) -> Problems:
    offered = mechanisms(listener)
    names = ", ".join(offered.need())
    if idle := mechanisms_to_enable(listener):
        text = f"the JAAS login is for {', '.join(idle)}, but sasl.enabled.mechanisms is {names}"
        yield known(text, *all_origins([*_own_logins(listener).values(), offered]))
    for mechanism in offered.data:
        modules = login(listener, mechanism)
        file = jaas_file(listener.node)
        if modules.is_absent and (others := jaas.sections(file.or_else("") or "")):
            text = f"{mechanism} has no login: the JAAS file has a section {next(iter(others))}"
            yield known(f"{text}, but none called KafkaServer", *file.origins, *offered.origins)
        elif modules.is_absent:
            key = f"{listener.prefix}{mechanism.lower()}.sasl.jaas.config"
            name = "Kerberos (GSSAPI)" if mechanism == "GSSAPI" else mechanism
            text = f"Kafka does not start without a JAAS configuration for {name}, such as {key}"
            yield known(text, *offered.origins)
        elif modules.is_unknown:
            yield modules
        elif mechanism == "GSSAPI" and {each.short for each in modules.data} <= _PASSWORDS:
            text = f"the login uses {modules.data[0].short}, but sasl.enabled.mechanisms is GSSAPI"
            yield known(f"{text} (Kerberos)", *all_origins([*_misspelt(listener), offered]))


def _misspelt(listener: Listener) -> list[Value[str]]:
    """The values of keys that were meant to hold the mechanisms."""
    written = listener.node.settings.items()
    return [value for key, value in written if key.startswith("sasl.enabled.")]


@fact
def mechanism_of_password(listener: Listener) -> str:
    """What to enable for a login with passwords where only Kerberos is; "" if that is not clear."""
    modules = () if _own_logins(listener) else login(listener, "GSSAPI").or_else(None) or ()
    is_plain = {each.short for each in modules} == {"PlainLoginModule"}
    return "PLAIN" if is_plain and mechanisms(listener).or_else(()) == ("GSSAPI",) else ""


def _own_logins(listener: Listener) -> dict[str, Value[str]]:
    """The mechanisms for which settings of its own hold a login."""
    keys = {name: f"{listener.prefix}{name.lower()}.sasl.jaas.config" for name in sorted(KNOWN)}
    settings = listener.node.settings
    return {name: settings[key] for name, key in keys.items() if key in settings}


def _may_have_file(node: Node, offered: Value[tuple[str, ...]]) -> bool:
    """Whether a JAAS file may hold the logins of the enabled mechanisms.

    Outside containers not all JVM options are visible, but a login in the settings is then
    the one that was meant; explicitly enabled Kerberos has its login in a file.
    """
    if node.container is not None or node.partial or not node.jaas.is_absent:
        return not jaas_file(node).is_absent
    is_named = any("login.config" in option.or_else("login.config") for option in node.jvm_options)
    return is_named or (not offered.is_default and "GSSAPI" in offered.data)


@fact
def mechanisms_to_enable(listener: Listener) -> tuple[str, ...]:
    """The mechanisms that have a login, if none of them is enabled and no other has one."""
    own, offered = _own_logins(listener), mechanisms(listener)
    is_idle = offered.is_known and own.keys().isdisjoint(offered.data)
    return tuple(own) if is_idle and not _may_have_file(listener.node, offered) else ()


@fact
def mechanism_between_brokers(listener: Listener) -> str:
    """One with a login, if brokers use the listener with a mechanism that is not enabled."""
    used = effective(listener.node, _BETWEEN_BROKERS)
    enabled = mechanisms_to_enable(listener) or mechanisms(listener).or_else(())
    if not listener.is_inter_broker.or_else(False) or not used.is_known or used.data in enabled:
        return ""
    return next((name for name in _own_logins(listener) if name in enabled), "")


def _unreadable_login(listener: Listener) -> Problems:
    """A login that Java cannot parse, in a setting or in the JAAS file that all listeners share."""
    file = jaas_file(listener.node)
    texts = [
        (key, value.data, value)
        for key, value in listener.node.settings.items()
        if key.startswith(listener.prefix) and key.endswith("sasl.jaas.config") and value.is_known
    ]
    if file.is_known and (listener.protocol.or_else("") or "").startswith("SASL"):
        texts += [(f"{name} in the JAAS file", body, file) for name, body in jaas.bodies(file.data)]
    for key, text, value in texts:
        if text.strip() and not placeholder(text) and not jaas.is_valid(text):
            yield known(f"{key} cannot be read: {jaas.FORM}", *value.origins)


@fact
def accepts_unsigned_tokens(listener: Listener) -> Value[bool]:
    """Whether OAuth tokens are accepted unsigned, by Kafka's handler for tests."""
    handler = effective_for(listener, _HANDLER, "OAUTHBEARER")
    if not handler.get():
        return known(True, *mechanisms(listener).origins)
    return handler.map(lambda name: _UNSECURED in str(name))


@fact
def cannot_fetch_signing_keys(listener: Listener) -> Value[bool]:
    """Whether Kafka (since 4.0) may not fetch the signing keys: no Java option allows the URL."""
    node, handler = listener.node, effective_for(listener, _HANDLER, "OAUTHBEARER")
    endpoint = effective_for(listener, "sasl.oauthbearer.jwks.endpoint.url")
    if not str(handler.data).endswith(_VALIDATOR) or not str(endpoint.data).startswith("http"):
        return known(False, *handler.origins)
    allowed = any_of([option.map(lambda text: _URLS in text) for option in node.jvm_options])
    if node.container is None or node.partial or node.container.is_built:
        allowed = allowed if allowed.or_else(False) else unknown(_OPTIONS, node.anchor)
    return all_of([endpoint.map(bool), versions.at_least(node.version, "4.0"), negate(allowed)])


@problem
def oauth_problem(listener: Listener) -> Problems:
    """Why OAuth tokens are not verified; "" if they are."""
    unsigned, blocked = accepts_unsigned_tokens(listener), cannot_fetch_signing_keys(listener)
    if unsigned.need():
        text = "unsigned OAuth tokens are accepted, so clients can log in as any user"
        yield known(text, *unsigned.origins)
    text = f"Kafka cannot fetch the signing keys because {_URLS} does not allow their URL"
    yield blocked.map(lambda is_blocked: text if is_blocked else "")
