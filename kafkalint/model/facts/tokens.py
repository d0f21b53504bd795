"""Whether a listener verifies the signatures of OAUTHBEARER tokens.

Kafka: OAuthBearerValidatorCallbackHandler, DefaultJwtValidator and BrokerJwtValidator.
`maintenance/startup_boundaries.yaml` records what the releases do with each configuration.
"""

from typing import Final, Literal

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Provenance, Value, all_origins, known, unknown
from kafkalint.knowledge import versions
from kafkalint.model import Listener
from kafkalint.model.facts import fact
from kafkalint.model.facts.authentication import HANDLER, mechanisms
from kafkalint.model.facts.encryption import uses_sasl
from kafkalint.model.facts.releases import exact_release, possible_releases
from kafkalint.model.facts.settings import effective_for

JWKS_URL: Final = "sasl.oauthbearer.jwks.endpoint.url"
VALIDATOR_KEY: Final = "sasl.oauthbearer.jwt.validator.class"

_PACKAGE = "org.apache.kafka.common.security.oauthbearer"
JWT_HANDLER = f"{_PACKAGE}.OAuthBearerValidatorCallbackHandler"
OLD_JWT_HANDLER = f"{_PACKAGE}.secured.OAuthBearerValidatorCallbackHandler"
CLIENT_VALIDATOR = f"{_PACKAGE}.ClientJwtValidator"
_DEFAULT_VALIDATOR = f"{_PACKAGE}.DefaultJwtValidator"
_BROKER_VALIDATOR = f"{_PACKAGE}.BrokerJwtValidator"
_UNSECURED_HANDLER = "OAuthBearerUnsecured"

_OLD_HANDLER_REMOVED_IN = (4, 0)
_VALIDATOR_KEY_SINCE = (4, 1)
_DEFAULT_NEVER_VERIFIES = "CVE-2026-33557"
_DEFAULT_NEEDS_URL = "CVE-2026-110985"

type Validation = Literal["verified", "unverified", "url-missing", "handler-missing", "custom"]
"""What a release does with tokens. With "url-missing" and "handler-missing", it fails to start."""


def token_handler(listener: Listener) -> Value[str]:
    """Return the class name of the listener's OAUTHBEARER handler; absent for Kafka's default."""
    return effective_for(listener, HANDLER, "OAUTHBEARER")


def has_jwt_handler(listener: Listener) -> bool:
    """Return whether the listener uses Kafka's own handler for signed tokens."""
    return token_handler(listener).or_else("") in (JWT_HANDLER, OLD_JWT_HANDLER)


def oauth_setting(listener: Listener, key: str) -> Value[object]:
    """Return a setting of the handler, which prefers the mechanism's key to the listener's."""
    listener_value: Value[object] = effective_for(listener, key, "OAUTHBEARER")
    if listener_value.is_absent or listener_value.provenance is Provenance.KAFKA:
        return effective_for(listener, key)
    return listener_value


def is_given(listener: Listener, key: str) -> bool:
    """Return whether a setting of the handler is written, even with an unresolved value.

    Raises:
        Undecided: Something that was not evaluated may set it.
    """
    names = (f"{listener.prefix}oauthbearer.{key}", f"{listener.prefix}{key}", key)
    if any(name in listener.node.settings for name in names):
        return True
    return bool(oauth_setting(listener, key).get())


def validator_class(listener: Listener) -> Value[str]:
    """Return the listener's token validator. Kafka ignores this key after a mechanism's prefix."""
    return effective_for(listener, VALIDATOR_KEY)


def token_validation(listener: Listener, release: str) -> Validation:
    """Return what Kafka's handler for signed tokens does on a release such as "4.1.1".

    Raises:
        Undecided: The validator is unknown, or whether there is a JWKS URL.
    """
    numbers = versions.release_numbers(release)
    if (
        token_handler(listener).or_else(None) == OLD_JWT_HANDLER
        and numbers >= _OLD_HANDLER_REMOVED_IN
    ):
        return "handler-missing"

    validator = _BROKER_VALIDATOR
    if numbers >= _VALIDATOR_KEY_SINCE:
        validator = validator_class(listener).get() or _DEFAULT_VALIDATOR
    if validator == CLIENT_VALIDATOR:
        return "unverified"
    if validator not in (_DEFAULT_VALIDATOR, _BROKER_VALIDATOR):
        return "custom"

    is_default = validator == _DEFAULT_VALIDATOR
    if is_default and versions.vulnerability(_DEFAULT_NEVER_VERIFIES).affects(release):
        return "unverified"
    if is_given(listener, JWKS_URL):
        is_empty = oauth_setting(listener, JWKS_URL).or_else(None) == ""
        return "url-missing" if is_empty else "verified"
    if is_default and versions.vulnerability(_DEFAULT_NEEDS_URL).affects(release):
        return "unverified"
    return "url-missing"


@fact
def accepts_unsigned_tokens(listener: Listener) -> Value[bool]:
    """Return whether the listener offers OAUTHBEARER without verifying signatures.

    That is so with Kafka's handler for tests, the default, and with some validators of Kafka 4.1
    and later. A listener whose mechanisms are unknown may offer it only if it has settings for it.
    """
    if listener.node.cluster.managed is not None:
        return known(False)  # The service chooses the handler.
    offered = mechanisms(listener)
    prefix = f"{listener.prefix}oauthbearer."
    may_offer = offered.is_unknown and any(key.startswith(prefix) for key in listener.node.settings)
    if not (may_offer or "OAUTHBEARER" in offered.or_else(())) or not uses_sasl(listener).need():
        return known(False)
    offered.need()
    handler = token_handler(listener)
    if not handler.get():
        return known(True, *offered.origins)
    if has_jwt_handler(listener):
        return _skips_signatures(listener)
    return known(_UNSECURED_HANDLER in handler.data, *handler.origins)


def _skips_signatures(listener: Listener) -> Value[bool]:
    node = listener.node
    handler = token_handler(listener)
    validations: set[Validation] = set()
    for release in possible_releases(node):
        # Earlier releases verify or do not start, so an unknown JWKS URL changes nothing.
        is_affected = versions.release_numbers(release) >= _VALIDATOR_KEY_SINCE
        validations.add(token_validation(listener, release) if is_affected else "verified")
    if node.is_up.is_true:
        validations.discard("url-missing")

    if "unverified" not in validations:
        return known(False, *handler.origins)
    if len(validations) > 1:
        return unknown(phrase("security.signatures-by-release"), *handler.origins)
    validator = validator_class(listener)
    if validator.or_else(None) == CLIENT_VALIDATOR:
        return known(True, *validator.origins)
    return known(True, *all_origins([handler, exact_release(node)]))
