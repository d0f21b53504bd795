"""Decides whether a change adds a password to a text that already has one, such as a JAAS entry.

The passwords of both revisions are compared in memory. Nothing that is derived from them is stored.
"""

from collections.abc import Mapping
from dataclasses import replace
from typing import NamedTuple

from kafkalint.engine.expression.expression import reset_budget
from kafkalint.engine.findings import Finding
from kafkalint.model import Entity
from kafkalint.model.settings import Secret


class _Credential(NamedTuple):
    user: str
    password: str


def adds_password(before: Mapping[Entity, Finding], after: Mapping[Entity, Finding]) -> bool:
    """Return whether secrets have a further password with the problem of their findings.

    A rotated password is no further one, and neither is that of a renamed user.

    Args:
        before: The secrets of the base that have the problem, with their findings.
        after: The corresponding secrets of the head.
    """
    if not before:
        return False
    old = _offending_credentials(before)
    new = _offending_credentials(after)
    if len(new) > len(old):
        return True
    users = {credential.user for credential in old}
    passwords = {credential.password for credential in old}
    return any(user not in users and password not in passwords for user, password in new)


def _offending_credentials(secrets: Mapping[Entity, Finding]) -> set[_Credential]:
    credentials = set()
    for secret, finding in secrets.items():
        if not isinstance(secret, Secret) or finding.rule.check:
            continue
        for part in secret.parts:
            if _fails(replace(secret, parts=(part,)), finding):
                credentials.add(_Credential(*part))
    return credentials


def _fails(secret: Secret, finding: Finding) -> bool:
    """Return whether another secret would fail the rule of a finding."""
    scope = {**finding.subjects[0], finding.rule.variable: secret}
    reset_budget(scope)
    return finding.rule.require.run(scope) is False
