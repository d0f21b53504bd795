"""Checks that listeners verify OAuth tokens."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.values import all_of, any_of, negate, unknown
from kafkalint.knowledge import versions
from kafkalint.model import Listener
from kafkalint.model.facts.authentication.sasl import HANDLER, mechanisms
from kafkalint.model.facts.settings.resolution import effective_for

_UNSECURED = "OAuthBearerUnsecured"
_VALIDATOR = "OAuthBearerValidatorCallbackHandler"
_OPTIONS = "some of Java's options are not known"
_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls"


@check
def token_verification(listener: Listener) -> Problems:
    """Yield a problem if the listener accepts unsigned tokens or cannot fetch signing keys."""
    handler = effective_for(listener, HANDLER, "OAUTHBEARER")
    if not handler.get():
        yield Problem("unsigned-tokens", mechanisms(listener).origins)
    elif _UNSECURED in str(handler.data):
        yield Problem("unsigned-tokens", handler.origins)
    elif str(handler.data).endswith(_VALIDATOR):
        yield from _blocked_key_url(listener)


def _blocked_key_url(listener: Listener) -> Problems:
    node, endpoint = listener.node, effective_for(listener, "sasl.oauthbearer.jwks.endpoint.url")
    if not str(endpoint.data).startswith("http"):
        return
    allowed = any_of([option.map(lambda text: _URLS in text) for option in node.jvm_options])
    is_complete = not node.container.is_built if node.container else node.has_all_jvm_options
    if node.partial or not is_complete:
        allowed = allowed if allowed.or_else(False) else unknown(_OPTIONS, node.anchor)
    blocked = all_of([endpoint.map(bool), versions.at_least(node.version, "4.0"), negate(allowed)])
    if blocked.need():
        yield Problem("jwks-url-not-allowed", blocked.origins)
