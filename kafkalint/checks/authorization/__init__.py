"""Checks of the authorization rules."""
