"""Authorizers, super users and ACLs."""
