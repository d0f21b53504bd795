"""Checks of how brokers verify OAuth tokens."""

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Origin, Value, all_of, any_of, negate, unknown
from kafkalint.knowledge import versions
from kafkalint.model import Listener, Node
from kafkalint.model.facts import tokens
from kafkalint.model.facts.nodes import depends_on_version
from kafkalint.model.facts.releases import exact_release, possible_releases
from kafkalint.syntax.placeholders import may_set_option

_CLAIMS = ("issuer", "audience")
_CLAIMS_REQUIRED_SINCE = (4, 4)
"""The first version whose BrokerJwtValidator needs the expected claims (CVE-2026-110952)."""
_UNKNOWN_JVM_OPTIONS = phrase("security.jvm-options-unknown")
_ALLOWED_URLS_PROPERTY = "org.apache.kafka.sasl.oauthbearer.allowed.urls"


@check
def token_verification(listener: Listener) -> Problems:
    """Yield a problem if the listener accepts unsigned tokens or its validator cannot start."""
    accepts_unsigned = tokens.accepts_unsigned_tokens(listener)
    if accepts_unsigned.need():
        yield _unsigned_tokens(listener, accepts_unsigned.origins)
        return
    # A platform that chooses the handler also writes its settings.
    is_chosen_by_user = not tokens.token_handler(listener).is_default
    if tokens.has_jwt_handler(listener) and is_chosen_by_user and not listener.node.is_up.is_true:
        yield from _validator_startup_errors(listener)


def _unsigned_tokens(listener: Listener, origins: tuple[Origin, ...]) -> Problem:
    if not tokens.has_jwt_handler(listener):
        return Problem("unsigned-tokens", origins)
    if tokens.validator_class(listener).or_else(None) == tokens.CLIENT_VALIDATOR:
        return Problem("client-validator", origins)
    release = exact_release(listener.node).map(versions.plain_release)
    url = tokens.oauth_setting(listener, tokens.JWKS_URL)
    code = "signing-keys-ignored" if url.is_unknown or url.get() else "signing-keys-missing"
    return Problem(code, origins, release=release)


def _validator_startup_errors(listener: Listener) -> Problems:
    node = listener.node
    origins = tokens.token_handler(listener).origins
    releases = possible_releases(node)
    validations = {tokens.token_validation(listener, release) for release in releases}
    if validations == {"handler-missing"}:
        yield Problem("handler-removed", origins)
        return

    missing = [_missing_oauth_settings(listener, release) for release in releases]
    if all(missing):
        yield Problem("settings-missing", origins, keys=missing[0])
    elif any(missing) or "handler-missing" in validations:
        yield depends_on_version(node).at(origins)
    if "verified" in validations:
        yield from _blocked_key_url(listener)


def _missing_oauth_settings(listener: Listener, release: str) -> list[str]:
    """Return the keys without which Kafka's validator does not start on a release."""
    validation = tokens.token_validation(listener, release)
    if validation not in ("verified", "url-missing"):
        return []
    missing = [tokens.JWKS_URL] if validation == "url-missing" else []
    if versions.release_numbers(release) < _CLAIMS_REQUIRED_SINCE:
        return missing
    for claim in _CLAIMS:
        key = f"sasl.oauthbearer.expected.{claim}"
        expected = tokens.oauth_setting(listener, key)
        is_expected = tokens.is_given(listener, key) if expected.is_unknown else expected.get()
        waiver = tokens.oauth_setting(listener, f"sasl.oauthbearer.allow.unverified.{claim}")
        if not is_expected and not waiver.get():
            missing.append(key)
    return missing


def _blocked_key_url(listener: Listener) -> Problems:
    """Yield a problem if the JWKS URL lacks the system property that allows it since Kafka 4.0."""
    node = listener.node
    url = tokens.oauth_setting(listener, tokens.JWKS_URL)
    if not str(url.known_part).startswith("http"):
        return
    needs_property = versions.at_least(node.version, "4.0")
    is_blocked = all_of([url.map(bool), needs_property, negate(_has_allowed_urls(node))])
    if is_blocked.need():
        yield Problem("jwks-url-not-allowed", is_blocked.origins)


def _has_allowed_urls(node: Node) -> Value[bool]:
    has_property = any_of(
        [option.map(lambda text: _ALLOWED_URLS_PROPERTY in text) for option in node.jvm_options]
    )
    if has_property.is_true:
        return has_property
    for option in node.jvm_options:
        if may_set_option(option, _ALLOWED_URLS_PROPERTY):
            return unknown(_UNKNOWN_JVM_OPTIONS, *option.origins)
    has_all_options = not node.container.is_built if node.container else node.has_all_jvm_options
    if node.incomplete_reason or not has_all_options:
        return unknown(_UNKNOWN_JVM_OPTIONS, node.anchor)
    return has_property
