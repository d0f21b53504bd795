"""Checks of the authentication rules."""
