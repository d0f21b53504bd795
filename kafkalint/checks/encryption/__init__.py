"""Checks of the encryption rules."""
