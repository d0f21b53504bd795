"""Checks of Amazon MSK."""
