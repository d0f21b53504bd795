"""Checks of authorizers, super users and the access that ACLs grant.

Rule files name the checks as `authorization.NAME`, so this module imports them all.
"""

from kafkalint.checks.authorization.acl_principals import consumer_permissions
from kafkalint.checks.authorization.acls import breadth, resource_name
from kafkalint.checks.authorization.authorizers import authorizer_placement
from kafkalint.checks.authorization.node_access import broker_access
from kafkalint.checks.authorization.super_users import super_user_list

__all__ = [
    "authorizer_placement",
    "breadth",
    "broker_access",
    "consumer_permissions",
    "resource_name",
    "super_user_list",
]
