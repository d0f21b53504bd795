"""Checks of the rule group operations."""
